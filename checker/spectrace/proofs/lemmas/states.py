"""Evaluates terms and clauses in a state of the SAT solver, whose values are still unknown.

Each possible message or element has a bit that says whether it is there. So with two possible
messages, `forall m in sent Fill. m.token <= issued` becomes a conjunction of two implications.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial, reduce

import z3

from spectrace.core.interface.spec import Binder, Instance, Rec, Value, types
from spectrace.proofs.lemmas.samples import flatten
from spectrace.proofs.lemmas.terms import (
    INSTANCE,
    OPERATIONS,
    PLUS,
    WHEN,
    ZERO,
    Assignment,
    Clause,
    Count,
    Evaluator,
    Members,
    Operator,
    Term,
    Variable,
    make_count,
)
from spectrace.proofs.lemmas.variables import name_entry
from spectrace.proofs.smt.always import list_variants
from spectrace.proofs.smt.bits import Bit, all_of, any_of, both, either, is_true_in, negation, same
from spectrace.proofs.smt.terms import Mask, OneHot, Sym, plain

Message = tuple[Bit, Sym, Sym]  # whether it is there, its record, and its position in its channel


class SymbolicState(Evaluator):
    """messages: by default, they are read from the variables of the network."""

    def __init__(
        self,
        instance: Instance,
        number: int,
        variables: dict[str, Sym],
        messages: list[Message] | None = None,
    ) -> None:
        sizes = {name: OneHot({size: True}) for name, size in instance.sizes.items()}
        super().__init__({**sizes, INSTANCE: number, **variables})
        self.instance = instance
        self.variables = variables
        self.networks = {x.var: instance.vars[x.var].type for x in instance.messages.values()}
        self.messages = messages or [
            x for name, t in self.networks.items() for x in _list_messages(t, variables[name])
        ]
        self._failures: dict[tuple[object, ...], Bit] = {}  # each recurs for many assignments
        self._exists: dict[Variable, list[Bit]] = {}

    def test(self, atom: Term, at: Assignment) -> Bit:
        if not atom.guards:
            return self.evaluate(atom, at)
        return all_of(self.evaluate(x, at) for x in (*atom.guards, atom))

    def satisfies(self, clause: Clause) -> Bit:
        # What reads no state is often constant, and then saves building the rest.
        clause = clause._replace(
            literals=tuple(sorted(clause.literals, key=lambda x: bool(x[0].reads)))
        )
        cases = (self._list_failures(clause, at) for at in self.list_assignments(clause.variables))
        return negation(any_of(map(all_of, cases)))

    def _list_failures(self, clause: Clause, at: Assignment) -> Iterator[Bit]:
        yield from (self._exists[variable][i] for variable, i in at.items())
        for atom, sign in clause.literals:
            key = atom, sign, *map(at.get, atom.variables)
            if key not in self._failures:
                self._failures[key] = same(self.test(atom, at), not sign)
            yield self._failures[key]

    def decode(self, model: z3.ModelRef) -> Evaluator:
        holds = partial(is_true_in, model)
        snapshot = {name: plain(holds, value) for name, value in self.variables.items()}
        if self.instance.network == "set":
            snapshot |= {name: frozenset(snapshot[name]) for name in self.networks}
        snapshot |= {name_entry(name): () for name in self.instance.messages}
        for there, record, position in self.messages:
            if plain(holds, there):
                message = flatten(self.instance, plain(holds, record), plain(holds, position))
                snapshot[name_entry(record.name)] += (message,)
        return Evaluator({**self.instance.sizes, INSTANCE: self.snapshot[INSTANCE], **snapshot})

    def _list_values(self, variable: Variable) -> list[tuple[Value, ...]]:
        if variable.message:
            found = [
                (there, flatten(self.instance, Rec(x.name, x.parts), position))
                for there, x, position in self.messages
                if x.name == variable.message
            ]
        elif variable.is_key:
            t = Binder(self.instance.model, self.instance.sizes).type(variable.parts[0].type)
            found = [(True, (OPERATIONS.constant(t, x),)) for x in types.values(t)]
        else:
            name = variable.source
            found = list_elements(self.instance.vars[name].type, self.variables[name])
        if variable.variant:
            found = [
                (both(there, tag), (*keys, x))
                for there, (*keys, element) in found
                for tag, x in list_variants(element)
                if x.name == variable.variant
            ]
        self._exists[variable] = [there for there, _ in found]
        return [value for _, value in found]

    def _apply(self, applied: Operator, args: list[Value]) -> Value:
        return applied.encode(*args)

    def _count(self, term: Count, cases: list[Assignment]) -> Value:
        matches = [
            both(all_of(self.test(x, at) for x in term.conditions), there)
            for there, at in zip(self._exists[term.bound], cases, strict=True)
        ]
        if isinstance(term, Members):
            keys = (key for (x,) in self.get_domain(term.bound) for key in x.cases)
            return Mask(dict(zip(keys, matches, strict=True)))
        if term.weight:
            weights = (self.evaluate(term.weight, at) for at in cases)
            return reduce(PLUS.encode, map(WHEN.encode, weights, matches), ZERO)
        one: Bit = False
        two: Bit = False
        for is_match in (x for x in matches if x is not False):
            one, two = either(one, is_match), either(two, both(one, is_match))
        return make_count(one, two)


def list_elements(t: types.Type, stored: Sym) -> list[tuple[Bit, tuple[Sym, ...]]]:
    if isinstance(t, types.MapOf):
        return [
            (there, (OPERATIONS.constant(t.key, key), *rest))
            for key, cell in stored.cells.items()
            for there, rest in list_elements(t.val, cell)
        ]
    if types.is_dict(t):
        return list_elements(types.pairs_of(t), stored.parts[0])
    if isinstance(t, types.Seq):
        return [(stored.longer(i), (OneHot({i: True}),)) for i in range(len(stored.items))]
    return [(there, (x,)) for there, x in OPERATIONS.each(t, stored)]


def _list_messages(t: types.Type, network: Sym) -> Iterator[Message]:
    if isinstance(t, types.MapOf):
        for cell in network.cells.values():
            yield from _list_messages(t.val, cell)
        return
    if isinstance(t, types.Seq):
        placed = [(network.longer(i), x, OneHot({i: True})) for i, x in enumerate(network.items)]
    elif isinstance(t, types.BagOf):  # each copy counts
        placed = [(there, x, ZERO) for there, x in network.items]
    else:
        placed = [(there, x, ZERO) for there, x in OPERATIONS.each(t, network)]
    for there, stored, position in placed:
        yield from ((both(there, tag), x, position) for tag, x in list_variants(stored))
