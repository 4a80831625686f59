"""Encodes one step from a state with a few arbitrary messages, for the SAT solver.

A counterexample to induction needs only the received message and those of one lemma. So the
network is a short list of slots, in the order of sending, whatever its kind. A step may empty one
slot and append any number. So the size of the encoding does not depend on how many messages are
possible. With three slots, a handler may turn [Get, Put, -] into [-, Put, -, Got].
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from functools import cache
from itertools import pairwise, product

from spectrace.core.interface.spec import Instance, Lowering, Program, Transition, ir, lower, types
from spectrace.proofs.lemmas.states import SymbolicState
from spectrace.proofs.lemmas.steps import Step, select
from spectrace.proofs.lemmas.terms import OPERATIONS
from spectrace.proofs.lemmas.variables import find_channel, name_entry
from spectrace.proofs.smt.bits import Bit, all_of, any_of, both, either, negation
from spectrace.proofs.smt.expr import FiniteExpressions
from spectrace.proofs.smt.rules import ExecutionPath
from spectrace.proofs.smt.terms import Product, SlotList, Sym, equal

Slot = tuple[Bit, Sym, int]  # whether a message is there, its record, and the number of its slot
NETWORK_FAULTS = ("loss", "duplication")


class _KeepingSends(Lowering):
    def stmt(self, s: ir.Stmt) -> Iterator[ir.Stmt]:
        if isinstance(s, ir.Send):
            for part in filter(None, (*s.args, s.to)):
                yield from self.checks(part)
            yield replace(s, args=tuple(map(self.total, s.args)), to=s.to and self.total(s.to))
        elif not (isinstance(s, ir.Assign) and self.instance.vars[s.var].hidden == "network"):
            yield from super().stmt(s)


class SlotStep(Step):
    """A step of an instance with a set or bag network. is_ordered: the bag stands for channels."""

    def __init__(self, instance: Instance, number: int, size: int, is_ordered: bool) -> None:
        self._size = size
        self._is_ordered = is_ordered
        self._sent: list[tuple[Bit, Sym]] = []  # by the action that is being encoded
        self._appended: dict[tuple[int, str], list[tuple[Bit, Sym]]] = defaultdict(list)
        self._removals: list[Bit] = []  # the conditions under which the first slot is emptied
        super().__init__(instance, number)

    def _list_messages(self) -> list[Bit]:
        return self._used

    def _lower(self) -> Program:
        return lower(replace(self.instance, actions=()))

    def _declare_state(self) -> SymbolicState:
        self._used = [self._declare_choice(types.BOOL) for _ in range(self._size)]
        self.facts += [either(a, negation(b)) for a, b in pairwise(self._used)]
        self._slots = [x for position in range(self._size) for x in self._declare_slot(position)]
        stored = (x for x in self.instance.vars.values() if x.hidden != "network")
        return self._make_state({x.name: self._declare(x.type) for x in stored})

    def _declare_slot(self, position: int) -> Iterator[Slot]:
        kinds = self._declare_choice(types.Enum("kind", tuple(self.instance.messages))).cases
        # The kinds exclude each other, so their fields share the solver's variables.
        declare = cache(lambda t, _repetition: self._declare(t))
        for name, kind in self.instance.messages.items():
            fields = types.children(kind.full)
            parts = tuple(declare(t, fields[:i].count(t)) for i, t in enumerate(fields))
            yield both(self._used[position], kinds[name]), Product(name, parts), position

    def _make_state(self, variables: dict[str, Sym]) -> SymbolicState:
        """Adds the messages, as the actions that are encoded so far leave them."""
        instance = self.instance
        stays = negation(any_of(self._removals))
        slots = [(both(there, i > 0 or stays), x, i) for there, x, i in self._slots]
        slots += [(*select(cases), i) for (i, _), cases in self._appended.items()]
        # The spec's own expressions read the variables of the network.
        for name in {kind.var for kind in instance.messages.values()}:
            (stored,) = types.children(instance.vars[name].type)
            items = [
                (there, OPERATIONS.inject(stored, x) if isinstance(stored, types.Union) else x)
                for there, x, _ in slots
                if instance.messages[x.name].var == name
            ]
            variables[name] = SlotList(tuple(items), bag=True)
        messages = [(there, x, self._count_ahead(x, i, slots)) for there, x, i in slots]
        return SymbolicState(instance, self.number, variables, messages)

    def _count_ahead(self, message: Sym, slot: int, slots: list[Slot]) -> Sym:
        """Returns the position in its channel of the message in a slot."""
        model = self.instance.model

        def list_ends(x: Sym) -> tuple[Sym, ...]:
            return tuple(x.parts[len(model.messages[x.name].payload.fields) :])

        ahead = (
            all_of([there, *map(equal, list_ends(x), list_ends(message))])
            for there, x, i in (slots if self._is_ordered else ())
            if i < slot and find_channel(model, x.name) == find_channel(model, message.name) != ()
        )
        return OPERATIONS.length(SlotList(tuple((x, None) for x in ahead)))

    def _run_action(self, index: int, guard: Bit) -> Iterator[ExecutionPath]:
        instance = self.instance
        action = instance.actions[index]
        self._sent = []
        yield from self._run_body(action, guard)
        if action.kind == "loss" or (action.receive and instance.network != "set"):
            self._removals.append(guard)
            self.writes.append((guard, set(map(name_entry, instance.messages))))
        for position, (is_sent, record) in enumerate(self._sent, self._size):
            # In a channel, a copy stays next to its original, which is in the first slot.
            slot = -1 if action.kind == "duplication" else position
            self._appended[slot, record.name].append((is_sent, record))
            self.writes.append((is_sent, {name_entry(record.name)}))

    def _run_body(self, action: Transition, guard: Bit) -> Iterator[ExecutionPath]:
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
        return next((there, x) for there, x, _ in self._slots if x.name == name)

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
        else:
            yield from super()._step(s, path)
