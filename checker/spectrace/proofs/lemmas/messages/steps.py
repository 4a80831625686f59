"""Encodes one step from a state with a few arbitrary messages, for the SAT solver.

A counterexample to induction needs only the received message and those of one lemma. So the
network is a short list of slots, in the order of sending, whatever its kind. A step may empty one
slot and append any number. Its parameters and choices are symbolic, so the size of the encoding
does not depend on how many messages are possible.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from functools import cache, partial, reduce
from itertools import count, pairwise, product

import z3

from spectrace.core.interface.spec import (
    Binder,
    Instance,
    Lowering,
    Program,
    Rec,
    Transition,
    Value,
    ir,
    lower,
    types,
    walk_with_definitions,
)
from spectrace.proofs.lemmas.messages.samples import flatten
from spectrace.proofs.lemmas.messages.terms import (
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
from spectrace.proofs.lemmas.messages.variables import find_channel, name_entry
from spectrace.proofs.smt.bits import (
    Bit,
    all_of,
    any_of,
    both,
    either,
    exactly_one,
    is_true_in,
    negation,
)
from spectrace.proofs.smt.cells import declare_row
from spectrace.proofs.smt.expr import FiniteExpressions
from spectrace.proofs.smt.induction import CAPACITY_ERRORS
from spectrace.proofs.smt.rules import ExecutionPath, RuleBuilder
from spectrace.proofs.smt.terms import Mask, OneHot, Product, SlotList, Sym, equal, merge, plain

Slot = tuple[Bit, Sym, int]  # whether a message is there, its record, and the number of its slot
ERRORS = "#errors"  # the goal that nothing has an evaluation error
NETWORK_FAULTS = ("loss", "duplication")


class SymbolicState(Evaluator):
    """Evaluates terms and clauses to terms of the solver."""

    def __init__(
        self,
        instance: Instance,
        number: int,
        variables: dict[str, Sym],
        slots: list[Slot],
        is_ordered: bool,
    ) -> None:
        sizes = {name: OneHot({size: True}) for name, size in instance.sizes.items()}
        super().__init__({**sizes, INSTANCE: number, **variables})
        self.instance = instance
        self.variables = variables
        self.slots = slots
        self._placed = [
            (there, x, self._count_ahead(x, i) if is_ordered else ZERO) for there, x, i in slots
        ]
        self._exists: dict[Variable, list[Bit]] = {}
        # The spec's own expressions read the variables of the network.
        for name in {kind.var for kind in instance.messages.values()}:
            (stored,) = types.children(instance.vars[name].type)
            items = [
                (there, OPERATIONS.inject(stored, x) if isinstance(stored, types.Union) else x)
                for there, x, _ in slots
                if instance.messages[x.name].var == name
            ]
            self.snapshot[name] = SlotList(tuple(items), bag=True)

    def _count_ahead(self, message: Sym, slot: int) -> Sym:
        """Returns the position in its channel of the message in a slot."""
        model = self.instance.model

        def list_ends(x: Sym) -> tuple[Sym, ...]:
            return tuple(x.parts[len(model.messages[x.name].payload.fields) :])

        ahead = (
            all_of([there, *map(equal, list_ends(x), list_ends(message))])
            for there, x, i in self.slots
            if i < slot and find_channel(model, x.name) == find_channel(model, message.name) != ()
        )
        return OPERATIONS.length(SlotList(tuple((x, None) for x in ahead)))

    def test(self, atom: Term, at: Assignment) -> Bit:
        return all_of(self.evaluate(x, at) for x in (*atom.guards, atom))

    def satisfies(self, clause: Clause) -> Bit:
        cases = (self._list_failures(clause, at) for at in self.list_assignments(clause.variables))
        return negation(any_of(map(all_of, cases)))

    def _list_failures(self, clause: Clause, at: Assignment) -> Iterator[Bit]:
        yield from (self._exists[variable][i] for variable, i in at.items())
        for atom, sign in clause.literals:
            yield negation(self.test(atom, at)) if sign else self.test(atom, at)

    def decode(self, model: z3.ModelRef) -> Evaluator:
        holds = partial(is_true_in, model)
        snapshot = {name: plain(holds, value) for name, value in self.variables.items()}
        snapshot |= {name_entry(name): () for name in self.instance.messages}
        for there, record, position in self._placed:
            if plain(holds, there):
                message = flatten(self.instance, plain(holds, record), plain(holds, position))
                snapshot[name_entry(record.name)] += (message,)
        return Evaluator({**self.instance.sizes, INSTANCE: self.snapshot[INSTANCE], **snapshot})

    def _list_values(self, variable: Variable) -> list[tuple[Value, ...]]:
        if variable.message:
            found = [
                (there, flatten(self.instance, Rec(x.name, x.parts), position))
                for there, x, position in self._placed
                if x.name == variable.message
            ]
        elif variable.is_key:
            t = Binder(self.instance.model, self.instance.sizes).type(variable.parts[0].type)
            found = [(True, (OPERATIONS.constant(t, x),)) for x in types.values(t)]
        else:
            name = variable.source
            found = _list_elements(self.instance.vars[name].type, self.variables[name])
        self._exists[variable] = [there for there, _ in found]
        return [value for _, value in found]

    def _apply(self, applied: Operator, args: list[Value]) -> Value:
        return applied.encode(*args)

    def _count(self, term: Count, cases: list[Assignment]) -> Value:
        matches = [
            all_of([there, *(self.test(x, at) for x in term.conditions)])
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
        for is_match in matches:
            one, two = either(one, is_match), either(two, both(one, is_match))
        return make_count(one, two)


def _list_elements(t: types.Type, stored: Sym) -> list[tuple[Bit, tuple[Sym, ...]]]:
    if isinstance(t, types.MapOf):
        return [
            (there, (OPERATIONS.constant(t.key, key), *rest))
            for key, cell in stored.cells.items()
            for there, rest in _list_elements(t.val, cell)
        ]
    if isinstance(t, types.Seq):
        return [(stored.longer(i), (OneHot({i: True}),)) for i in range(len(stored.items))]
    return [(there, (x,)) for there, x in OPERATIONS.each(t, stored)]


class _KeepingSends(Lowering):
    def stmt(self, s: ir.Stmt) -> Iterator[ir.Stmt]:
        if isinstance(s, ir.Send):
            for part in filter(None, (*s.args, s.to)):
                yield from self.checks(part)
            yield replace(s, args=tuple(map(self.total, s.args)), to=s.to and self.total(s.to))
        elif not (isinstance(s, ir.Assign) and self.instance.vars[s.var].hidden == "network"):
            yield from super().stmt(s)


class Step(RuleBuilder):
    """The states `before` and `after` any step of an instance with a set or bag network.

    typing: that all unknowns are values of their types.
    choices: the unknowns other than the variables and the fields of messages.
    facts: what else holds, including the spec's invariants before the step.
    moves: the condition that the step is completed.
    goals: for each claim of the spec, the condition that it fails, and the entries that it reads.
    writes: the entries that the step may change, under each of some conditions.
    actions: the name of each, the condition that it is tried, and the entries that it reads.
    """

    def __init__(self, instance: Instance, number: int, size: int, is_ordered: bool) -> None:
        declared = {name: x for name, x in instance.vars.items() if x.hidden != "network"}
        super().__init__({name: x.type for name, x in declared.items()})
        self.instance = instance
        self._make_state = partial(SymbolicState, instance, number, is_ordered=is_ordered)
        self.typing: list[Bit] = []
        self.facts: list[Bit] = []
        self.choices: list[Sym] = []
        self.actions: list[tuple[str, Bit, set[str]]] = []
        self.writes: list[tuple[Bit, set[str]]] = []
        self._names = count()
        self._sent: list[tuple[Bit, Sym]] = []
        self.used = [self._declare_choice(types.BOOL) for _ in range(size)]
        self.facts += [either(a, negation(b)) for a, b in pairwise(self.used)]
        slots = [slot for position in range(size) for slot in self._declare_slot(position)]
        variables = {name: self._declare(t) for name, t in self.vars.items()}
        self.before = self._make_state(variables, slots)
        self.after, self.moves = self._run_actions()
        program = lower(replace(instance, actions=()))
        self.goals: dict[str, tuple[Bit, set[str]]] = defaultdict(lambda: (False, set()))
        for name, fails, reads in self._list_goals(program):
            self.goals[name] = either(self.goals[name][0], fails), self.goals[name][1] | reads

    def list_elements(self) -> Iterator[Bit]:
        """Yields for each possible element of a stored collection whether it is there."""
        for name, whole in self.vars.items():
            t = whole
            while isinstance(t, types.MapOf):
                t = t.val
            if isinstance(t, types.Seq) or (
                isinstance(t, types.Set) and not isinstance(t.elem, types.Sort)
            ):
                yield from (
                    there for there, _ in _list_elements(whole, self.before.variables[name])
                )

    def _declare(self, t: types.Type) -> Sym:
        row = declare_row({f"unknown {next(self._names)} ": t})
        (value,) = row.state.values()
        self.typing += row.rules
        return value

    def _declare_choice(self, t: types.Type) -> Sym:
        self.choices.append(self._declare(t))
        return self.choices[-1]

    def _declare_slot(self, position: int) -> Iterator[Slot]:
        kinds = self._declare_choice(types.Enum("kind", tuple(self.instance.messages))).cases
        # The kinds exclude each other, so their fields share the solver's variables.
        declare = cache(lambda t, _repetition: self._declare(t))
        for name, kind in self.instance.messages.items():
            fields = types.children(kind.full)
            parts = tuple(declare(t, fields[:i].count(t)) for i, t in enumerate(fields))
            yield both(self.used[position], kinds[name]), Product(name, parts), position

    def _run_actions(self) -> tuple[SymbolicState, Bit]:
        instance = self.instance
        variables = dict(self.before.variables)
        ends: list[Bit] = []
        removals: list[Bit] = []
        appended: dict[tuple[int, str], list[tuple[Bit, Sym]]] = defaultdict(list)
        for action in instance.actions:
            is_tried = self._declare_choice(types.BOOL)
            received = {name_entry(action.receive.message)} if action.receive else set()
            self.actions.append((action.name, is_tried, self._find_reads(*action.body) | received))
            self._sent = []
            for end in self._run_action(action, is_tried):
                ends.append(end.guard)
                self.writes.append((end.guard, set(end.written)))
                for name in sorted(end.written):
                    variables[name] = merge(end.guard, end.state[name], variables[name])
            if action.kind == "loss" or (action.receive and instance.network != "set"):
                removals.append(is_tried)
                self.writes.append((is_tried, set(map(name_entry, instance.messages))))
            for position, (guard, record) in enumerate(self._sent, len(self.used)):
                appended[position, record.name].append((guard, record))
                self.writes.append((guard, {name_entry(record.name)}))
        self.facts.append(exactly_one([is_tried for _, is_tried, _ in self.actions]))
        slots = [
            (both(there, negation(both(any_of(removals), i == 0))), record, i)
            for there, record, i in self.before.slots
        ]
        slots += [(*_select(cases), position) for (position, _), cases in appended.items()]
        return self._make_state(variables, slots), any_of(ends)

    def _run_action(self, action: Transition, guard: Bit) -> Iterator[ExecutionPath]:
        instance = self.instance
        if action.kind in NETWORK_FAULTS:
            faults = instance.model.instances[instance.name].faults
            targets = {fault.target for fault in faults if fault.kind == action.kind}
            for name in (x for x in instance.messages if targets & {None, x}):
                there, record = self._receive(name)
                if action.kind == "duplication":
                    self._sent.append((both(guard, there), record))
                yield ExecutionPath(both(guard, there), {}, {})
            return
        env = {name: self._declare_choice(t) for name, t in action.params}
        if action.receive:
            kind = instance.messages[action.receive.message]
            there, record = self._receive(kind.name)
            guard = both(guard, there)
            for name, field in kind.bound_fields(action.receive).items():
                env[name] = record.parts[kind.full.index(field)]
            if kind.to and "self" in env:
                guard = both(guard, equal(env["self"], record.parts[len(kind.payload.fields)]))
        body = _KeepingSends(instance).block(action.body)
        yield from self.run(body, ExecutionPath(guard, self.before.snapshot, env))

    def _receive(self, name: str) -> tuple[Bit, Sym]:
        """Returns whether the first slot has a message of this kind, and the message.

        Only the order within a channel matters, so the head of any channel can be the first slot.
        """
        return next((there, x) for there, x, _ in self.before.slots if x.name == name)

    def _step(self, s: ir.Stmt, path: ExecutionPath) -> Iterator[ExecutionPath]:
        here = FiniteExpressions(path.state)
        if isinstance(s, ir.Send):
            kind = self.instance.messages[s.message]
            choices = [[here.value(x, path.env)] for x in s.args]
            for t, address in (kind.to, s.to), (kind.sender, s.sender):
                if t and address:
                    choices.append([here.value(address, path.env)])
                elif t:
                    choices.append([here.constant(t, x) for x in types.values(t)])
            for parts in product(*choices):
                self._sent.append((path.guard, here.convert(Product(s.message, parts), kind.full)))
            yield path
        elif isinstance(s, ir.Choose):
            options = here.each(s.domain.type, here.value(s.domain, path.env))
            if options:
                picks = self._declare_choice(types.Int(0, len(options) - 1)).cases
                there, x = _select([(both(picks[i], g), x) for i, (g, x) in enumerate(options)])
                yield replace(path, guard=both(path.guard, there), env={**path.env, s.name: x})
        else:
            yield from super()._step(s, path)

    def _list_goals(self, program: Program) -> Iterator[tuple[str, Bit, set[str]]]:
        before = FiniteExpressions(self.before.snapshot, self.after.snapshot)
        after = FiniteExpressions(self.after.snapshot)
        claims = {x.name: x for x in self.instance.model.properties if x.kind != "reachable"}
        for check in program.predicates:
            if check.name in claims:
                self.facts.append(negation(before.value(check.expr, {})))
                fails = both(self.moves, after.value(check.expr, {}))
                yield check.name, fails, self._find_reads(claims[check.name].expr)
            elif check.site and check.site.kind not in CAPACITY_ERRORS:
                yield ERRORS, before.value(check.expr, {}), self._find_reads(check.expr)
        for step in program.steps:
            holds = all_of(before.value(x, {}) for x in (*(x.cond for x in step.checks), step.expr))
            yield step.name, both(self.moves, negation(holds)), self._find_reads(step.expr)
        faults = (bit for bit, site in self.faults if site.kind not in CAPACITY_ERRORS)
        yield ERRORS, any_of(faults), set()

    def _find_reads(self, *roots: ir.Node) -> set[str]:
        nodes = list(walk_with_definitions(self.instance.model, *roots))
        messages = {name_entry(x.message) for x in nodes if isinstance(x, ir.Sent)}
        return {INSTANCE, *messages, *(x.var for x in nodes if isinstance(x, ir.Read))}


def _select(cases: list[tuple[Bit, Sym]]) -> tuple[Bit, Sym]:
    """Returns whether one of some exclusive cases applies, and its value."""
    value = cases[0][1]
    for guard, other in cases[1:]:
        value = merge(guard, other, value)
    return any_of(guard for guard, _ in cases), value
