"""The sizes, values and states of a small instance, in the terms of an encoding for any size.

If the axioms of an encoding excluded a real state, a proof would say nothing about it. So
consistency.py asks the solver whether they allow the states of a small instance, and this module
writes those down. A sort of three nodes gets three distinct constants and the fact that there are
no others. A set becomes "x is this element or that one", and a map a chain of conditionals.

An *instance* is the spec with fixed sizes and parameters. The `Theory` is the encoding: it has the
Z3 sorts and functions, and compares and merges symbolic values (terms/shapes.py). Its types have
symbolic sizes, and `binder.type` gives such a type the sizes of the instance. A `Formula` has a Z3
term for each polarity, of which `pos` is the one to assert. A *family* is a set of quorums, such as
all majorities, and is encoded as a sort with a membership relation.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from itertools import combinations, pairwise
from typing import Any

import z3

from spectrace.core.interface.errors import BindError
from spectrace.core.interface.spec import (
    Bag,
    Binder,
    EvaluationScope,
    Instance,
    Rec,
    Sparse,
    State,
    ir,
    messages_in_network,
    sort_elements,
    types,
)
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.smt.unbounded.messages import MessageKind
from spectrace.proofs.smt.unbounded.solving.expansion import Domain
from spectrace.proofs.smt.unbounded.terms import names, sequences
from spectrace.proofs.smt.unbounded.terms.formula import (
    FALSE,
    TRUE,
    Formula,
    all_of,
    any_of,
    equivalent,
    every,
    fresh_const,
    negation,
)
from spectrace.proofs.smt.unbounded.terms.network import Net
from spectrace.proofs.smt.unbounded.terms.shapes import (
    Members,
    Numeral,
    Opt,
    Parts,
    SymbolicMap,
    Term,
    Value,
)
from spectrace.proofs.smt.unbounded.theories.counting import CountedSets, add_up
from spectrace.proofs.smt.unbounded.theories.quorums import Family
from spectrace.proofs.smt.unbounded.theories.theory import Theory

MAX_ELEMENTS = 12  # of a sort or an ordered type that get a constant
MAX_COPIES = 3  # of a message, that are compared
MAX_KEYS = 64  # of a map
MAX_QUORUM_MEMBERS = 5  # the quorums among more values are not listed
MAX_COUNTED_MEMBERS = 2  # nor are the sets of more values than this


class Concrete:
    """Translates the values of one instance. Its methods raise TooLarge.

    The constructor collects `facts`, the Z3 terms that fix the sizes and list the elements of each
    sort. A family or a sort of counted sets that is too large is left to the axioms. `equals_state`
    then gives the conditions for one state.
    """

    def __init__(self, theory: Theory, instance: Instance) -> None:
        self.theory = theory
        self.model = theory.model
        self.instance = instance
        self.binder = Binder(instance.model, instance.sizes)
        self.domains: dict[str, Domain] = {}  # by the name of the sort
        self.facts: list[Any] = []  # about the sizes, and the elements of the domains
        # A cache, as most parts of states recur. A key is (symbolic value, concrete value), or
        # (network, kind of message, its messages).
        self._conditions: dict[tuple[Any, ...], Formula] = {}
        # Asking about n copies after a reception declares a relation for n + 1, so this is a copy.
        self._repeated = [key for key in theory.relations.repeated if key[-1] <= MAX_COPIES]
        self._sizes = []  # pairs of the Z3 symbol of a size or parameter, and its value
        for name, n in instance.sizes.items():
            if type(n) is int:
                symbol = names.size(name) if name in instance.sorts else names.param(name)
                self._sizes.append((z3.Int(symbol), z3.IntVal(n)))
        self.facts += [size == n for size, n in self._sizes]
        for name, n in instance.sorts.items():
            self._add_domain(theory.sort(types.Sort(name)), n)
        # In an encoding without integers (`theory.numbers` is false), each range is a sort with a
        # total order (terms/sorts.py). Its constants stand for the numbers in ascending order.
        for t, sort in theory.ordered.values():
            with suppress(BindError):  # a range in dead code may be empty
                elements = self._add_domain(sort, types.card(self.binder.type(t)))
                self.facts += [theory.order(sort)(x, y) for x, y in pairwise(elements)]
                self.facts.append(theory.least(sort) == elements[0])
        for name in sorted(theory.quorums.used):
            with suppress(BindError, TooLarge):
                self._add_quorums(theory.quorums.families[name])
        for sets in theory.counting.by_type.values():
            with suppress(BindError, TooLarge, types.Infinite):
                self._add_counted_sets(sets)

    def _add_domain(self, sort: Any, size: int) -> list[Any]:
        """Returns distinct constants for the first MAX_ELEMENTS elements of a sort, and records
        them.

        If these are all `size` elements, it adds the fact that there are no others.
        """
        elements = [fresh_const(sort, "element") for _ in range(min(size, MAX_ELEMENTS))]
        self.domains[sort.name()] = Domain(elements, size <= MAX_ELEMENTS)
        self.facts.append(z3.Distinct(elements))
        if size <= MAX_ELEMENTS:
            x = fresh_const(sort)
            self.facts.append(z3.ForAll([x], z3.Or([x == element for element in elements])))
        return elements

    def _add_quorums(self, family: Family) -> None:
        """Lists the real quorums, or the solver would choose some that satisfy the axioms."""
        theory = self.theory
        quorums = self._quorums(family)
        has_some = theory.quorums.nonempty(family.name)
        self.facts.append((has_some if quorums else negation(has_some)).pos)
        if quorums:
            elements = self._add_domain(theory.quorums.sort(family.name), len(quorums))
            for element, quorum in zip(elements, quorums, strict=False):
                members = self.value(types.Set(family.member), quorum)
                self.facts.append(
                    theory.equal(theory.quorums.members(family.name, element), members).pos
                )

    def _add_counted_sets(self, sets: CountedSets) -> None:
        """Lists all sets with their real sizes, for a type of which the spec takes `len`.

        The encoding has a sort for such sets (theories/counting.py). `outside(a, b)` is the size of
        `a - b`.
        """
        elem = self.binder.type(sets.elem)
        if not sets.is_finite or types.card(elem) > MAX_COUNTED_MEMBERS:
            raise TooLarge("too many sets")
        subsets = list(types.values(types.Set(elem)))
        listed = list(zip(self._add_domain(sets.sort, len(subsets)), subsets, strict=True))
        for element, subset in listed:
            members = self.value(types.Set(sets.elem), subset)
            self.facts.append(self.theory.equal(sets.members(element), members).pos)
            self.facts.append(sets.size(element) == len(subset))
            self.facts += [sets.outside(element, x) == len(subset - other) for x, other in listed]

    def _quorums(self, family: Family) -> list[Any]:
        """Lists the quorums of a declared family, or of one that stands for a size condition."""
        member = self.binder.type(family.member)
        if types.card(member) > MAX_QUORUM_MEMBERS:
            raise TooLarge("too many quorums")
        if family.name in self.model.quorums:
            call = ir.Call(types.Set(types.Set(family.member)), family.name, ())
            return sorted(map(sorted, self.binder.evaluate_constant(call)))
        # For a condition such as `total < 2 * size`, put in the instance's sizes and try each size.
        values = list(types.values(member))
        quorums: list[Any] = []
        for size in range(len(values) + 1):
            condition = z3.And(family.has_size(z3.IntVal(size)))
            is_quorum = z3.simplify(z3.substitute(condition, *self._sizes))
            if z3.is_true(is_quorum):
                quorums += combinations(values, size)
            elif not z3.is_false(is_quorum):
                raise TooLarge("the size of a quorum is not linear")
        return quorums

    def value(self, t: types.Type, v: Any) -> Value:
        """Translates a value of the interpreter, of the model's type t, to a symbolic one."""
        theory = self.theory
        match t:
            case types.Bool():
                return TRUE if v else FALSE
            case types.Int() if theory.numbers:
                return Term(z3.IntVal(v))
            case types.Int():
                return self._element(t, v - self.binder.type(t).lo)  # type: ignore[attr-defined]
            case types.Sort():
                return self._element(t, v.index)
            case types.Enum():
                return Term(theory.member(t, v))
            case types.Option(elem):
                return Opt(FALSE, None) if v is None else Opt(TRUE, self.value(elem, v))
            case types.Record():
                return Parts(tuple(map(self.value, types.children(t), v.values)), t.name)
            case types.Union(records):
                return self.value(records[t.index(v.name)], v)
            case types.Tuple(items):
                return Parts(tuple(map(self.value, items, v)))
            case types.Seq(elem):
                return sequences.literal(theory, elem, tuple(self.value(elem, x) for x in v))
            case types.MapOf():
                return self._map(t, v)
            case types.Set(elem):
                elements = [self.value(elem, x) for x in sort_elements(v)]
                return Members(elem, lambda x: any_of(theory.equal(x, y) for y in elements))
            case types.BagOf(elem):
                copies = [self.value(elem, x) for x, n in v.items() for _ in range(n)]

                def count(x: Value) -> Value:
                    return add_up(theory, copies, partial(theory.equal, x), lambda _: Numeral(1))

                return theory.bag(elem, count)
        raise AssertionError(t)

    def _element(self, t: types.Type, index: int) -> Term:
        if index >= MAX_ELEMENTS:
            raise TooLarge(f"{types.show(t)} has too many values")
        return Term(self.domains[self.theory.sort(t).name()].values[index])

    def _map(self, t: types.MapOf, entries: Any) -> SymbolicMap:
        if isinstance(entries, Sparse) or len(entries) > MAX_KEYS:
            raise TooLarge(f"{types.show(t)} has too many keys")
        # A map has every key of its type, so the last entry needs no test: it is the final `else`.
        *pairs, (_, last) = [
            (self.value(t.key, key), self.value(t.val, value)) for key, value in entries.items()
        ]

        def at(x: Value) -> Value:
            result = last
            for key, value in pairs:
                result = self.theory.merge(self.theory.equal(x, key), value, result)
            return result

        return SymbolicMap(t.key, at)

    def equals_state(
        self, variables: dict[str, Value], net: Net, state: State
    ) -> Iterator[Formula]:
        """Yields the conditions that symbolic variables and a network are those of a state."""
        for name, value in variables.items():
            yield self._equals(value, self.model.vars[name].type, state[name])
        # Which processes are Byzantine is part of the state: a set of identities, or a boolean for
        # a single process.
        for process, faulty in self.theory.byzantine.values.items():
            ident = self.model.processes[process].ident
            t = types.BOOL if ident is None else types.Set(ident)
            yield self._equals(faulty, t, state[f"byzantine {process}"])
        for message in self.model.messages:
            records = frozenset(messages_in_network(EvaluationScope(self.instance, state), message))
            key = net, message, records
            if key not in self._conditions:
                self._conditions[key] = self._has_messages(net, message, records)
            yield self._conditions[key]
            if message in self.theory.relations.counted:
                yield from self._has_copies(net, message, state)

    def _has_copies(self, net: Net, message: str, state: State) -> Iterator[Formula]:
        """Yields the conditions that the numbers which the proof uses are those of a state."""
        theory = self.theory
        relations = theory.relations
        kind = MessageKind(theory, message)
        records = messages_in_network(EvaluationScope(self.instance, state), message)
        if isinstance(bag := state[self.instance.messages[message].var], Bag):
            records = [record for record in records for _ in range(bag[record])]
        elif not self.model.messages[message].sender:  # only the channels know the senders
            records = [Rec(message, record.values[:-1]) for record in records]
        copies = Counter(records)
        rows = [(self._list_fields(kind, record), n) for record, n in copies.items()]
        for name, pattern, least in self._repeated:
            if name == message:
                terms = [fresh_const(sort) for sort in relations.sorts(message, pattern)]
                real = any_of(kind.matches(row, pattern, terms) for row, n in rows if n >= least)
                yield every(terms, equivalent(net.has_copies(message, pattern, terms, least), real))
        for pattern in [pattern for name, pattern in relations.counts if name == message]:
            terms = [fresh_const(sort) for sort in relations.sorts(message, pattern)]
            matches = partial(kind.matches, pattern=pattern, terms=terms)
            total = add_up(
                theory, [x for x, n in rows for _ in range(n)], matches, lambda _: Numeral(1)
            )
            yield every(terms, theory.equal(net.count(message, pattern, terms), total))

    def _list_fields(self, kind: MessageKind, record: Rec) -> list[Value]:
        """Returns those fields of a stored message that the encoding has."""
        declared = self.model.messages[kind.message]
        values = list(record.values[: len(declared.payload.fields) + bool(declared.to)])
        values += record.values[-1:] if declared.sender else ()
        return [self.value(t, value) for (_, t), value in zip(kind.fields, values, strict=True)]

    def _equals(self, symbolic: Value, t: types.Type, v: Any) -> Formula:
        if (symbolic, v) not in self._conditions:
            self._conditions[symbolic, v] = self.theory.equal(symbolic, self.value(t, v))
        return self._conditions[symbolic, v]

    def _has_messages(self, net: Net, message: str, records: frozenset[Rec]) -> Formula:
        """The condition that a network has exactly these messages of one kind."""
        theory = self.theory
        kind = MessageKind(theory, message)
        rows = [self._list_fields(kind, record) for record in sort_elements(records)]
        matchers = [kind.matcher(row) for row in rows]
        conditions = [kind.equals(net, lambda fields: any_of(x(fields) for x in matchers))]
        # No axiom says that the encoding has a value for each collection in a message, so that is
        # stated here.
        for row in rows:
            for (_, t), value in zip(kind.fields, row, strict=True):
                if not types.is_scalar(t):
                    conditions.append(theory.exists(t, partial(theory.equal, value)))
        return all_of(conditions)
