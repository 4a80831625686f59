"""Finds from the text of a spec which steps `--reduce` may postpone or take at once.

internals/reduction.md has the conditions, the terms and the argument. This module decides the
static part: which actions are local, which variables and messages are observed, and which
statements make a step visible. Whether a step runs such a statement or changes such a variable is
tested during the search. So in

    on Vote from s
        votes += {s}
        if votes in Majority
            role := leader

only the deciding vote is visible, if the properties read `role` but not `votes`.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from math import prod
from typing import NamedTuple

from spectrace.core.engines.reduction.local import bind_discard_condition, find_queried
from spectrace.core.engines.reduction.residue import subexpressions
from spectrace.core.spec.lower.total import TotalExpressions
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.traversal import (
    Block,
    assigned_variables,
    expressions_of,
    free_names,
    is_local,
    parts,
    reads,
    statements,
    without_assignments,
)
from spectrace.core.spec.typed.values import Value

MAX_DISCARD_CASES = 4096  # the most messages on which a step compares a `discard` condition


class Process(NamedTuple):
    kind: str
    me: Value  # None for a single process


class Access(NamedTuple):
    """A read of a variable, or an assignment to it."""

    var: str
    is_own: bool  # is it `x[self]`, or in a single process?


NETWORKS = ("set", "bag", "fifo")  # the kinds that the reduction knows


def find_network_obstacle(instance: Instance) -> str | None:
    return None if instance.network in NETWORKS else f"a {instance.network} network is not reduced"


class Discard(NamedTuple):
    """The condition under which a handler discards a message."""

    handler: Transition
    message: str
    condition: ir.Expr
    fields: dict[str, types.Type]  # its free names, other than `self`


class Independence:
    """What the steps of an instance can do to each other. `deadlock`: deadlocks must be kept."""

    def __init__(self, instance: Instance, deadlock: bool) -> None:
        self.instance = instance
        self.deadlock = deadlock
        self.networks = {m.var for m in instance.messages.values()}
        self._total = TotalExpressions(instance)
        self.actions = [self._simplify(action) for action in instance.actions]
        # by their indices in `actions`
        self.local = {i: a for i, a in enumerate(self.actions) if self._is_local(a)}
        self._global = [a for i, a in enumerate(self.actions) if i not in self.local]
        self.identities = {
            str(action.process): dict(action.params).get("self") for action in self.local.values()
        }
        self.processes = [
            Process(kind, me)
            for kind, t in self.identities.items()
            for me in ([None] if t is None else types.values(t))
        ]
        self.owners = self._find_owners()
        # These two have a place in the spec that is the reason.
        self.visible: dict[str, ir.Node] = {}  # the variables that an invisible step must keep
        self.observed: dict[str, ir.Node] = {}  # the types of message that must stay as they are
        self._observe_properties()
        self._observe_actions()
        if instance.network != "set":
            self._observe_competition()
        self._discards = list(self._list_discards())
        self.compared_discards = list(filter(self._can_compare, self._discards))
        for discard in self._discards:
            if discard not in self.compared_discards:
                self._observe(discard.condition, discard.handler)

    @property
    def obstacle(self) -> str | None:
        """Why no step at all may be reduced."""
        model = self.instance.model
        if obstacle := find_network_obstacle(self.instance):
            return obstacle
        if self.instance.network == "set" and model.limited:
            return "the network has a declared capacity"
        for handler, _, condition, _ in self._discards:
            if self._total.uncertain(condition) or self._reads_network(condition):
                return f"the `discard` at {model.place(handler)} may fail, or reads the network"
        return None if len(self.processes) > 1 else "there are no two independent processes"

    @property
    def has_unobserved_sends(self) -> bool:
        """Could saturation do anything, if deadlocks allow it?"""
        body = tuple(s for action in self.local.values() for s in action.body)
        sent = {s.message for s in statements(body) if isinstance(s, ir.Send)}
        return self.instance.network == "set" and bool(sent - self.observed.keys())

    def takes_observed(self, action: Transition) -> bool:
        """Does it remove a message from the network in a way that others can notice?"""
        if action.receive is None or self.instance.network == "set":
            return False
        return action.receive.message in self.observed

    def find_shared(self, action: Transition, s: ir.Stmt) -> list[str]:
        """The variables that a statement uses, and that others can change."""
        # Only a process's own step stops it, and a crash is visible since it is counted.
        is_guard = isinstance(s, ir.Require) and all(a.kind != "stop" for a in self._global)
        return [
            var
            for var, is_own in self.list_accesses(action, s)
            if var in self.owners and not (is_own and self.owners[var] == action.process)
            if not (is_guard and var == f"stopped {action.process}")
        ]

    def list_accesses(self, action: Transition, s: ir.Stmt) -> Iterator[Access]:
        """What a statement reads and assigns, without the blocks inside it."""
        if isinstance(s, ir.Assign):
            yield self._describe_access(action, s.var, *s.path[:1])
        for e in expressions_of(s):
            yield from self._list_reads(action, e)

    def _list_reads(self, action: Transition, e: ir.Expr) -> Iterator[Access]:
        match e:
            case ir.Apply(op="index", args=(ir.Read(var=var), ir.Local() as index)):
                yield self._describe_access(action, var, index)
            case ir.Read():
                yield self._describe_access(action, e.var)
            # A definition of a process is called for another identity.
            case ir.Let(name="self") if not is_local(e.value, "self"):
                yield from (self._describe_access(action, var) for var in sorted(reads(e)))
            case _:
                for part in parts(e):
                    yield from self._list_reads(action, part)

    def _describe_access(self, action: Transition, var: str, index: ir.Expr | str = "") -> Access:
        identity = dict(action.params).get("self")
        t = self.instance.vars[var].type
        has_cells = isinstance(t, types.MapOf) and t.key == identity
        is_cell = has_cells and isinstance(index, ir.Expr) and is_local(index, "self")
        return Access(var, is_cell or identity is None)

    # actions

    def _simplify(self, action: Transition) -> Transition:
        """Drops the removal of discarded messages, and the guards against idle forging."""
        if self.instance.network != "set":
            return action
        body = without_assignments(action.body, self.networks)
        is_forgery = action.kind == "byzantine" and isinstance(body[-1], ir.Send)
        # A forgery cannot be repeated, so after an early one a step property would miss that step.
        checks_steps = any(prop.kind == "step" for prop in self.instance.properties)
        if is_forgery and not (self.deadlock or checks_steps):
            body = tuple(s for s in body if not self._prevents_stuttering(s))
        return replace(action, body=body)

    def _prevents_stuttering(self, s: ir.Stmt) -> bool:
        """Is it a guard of a forgery that asks whether the message is new, or discarded?"""
        if not isinstance(s, ir.Require):
            return False
        hidden = {self.instance.vars[var].hidden for var in reads(s.cond)}
        return bool(find_queried(s.cond) or hidden - {"fault"})

    def _is_local(self, action: Transition) -> bool:
        if action.process is None or any(map(self._reads_network, _list_expressions(action.body))):
            return False
        return not (self.instance.model.limited and _has_guard_after_send(action.body))

    def _reads_network(self, e: ir.Expr) -> bool:
        return bool(find_queried(e) or reads(e) & self.networks)

    def _find_owners(self) -> dict[str, str | None]:
        """For each variable that can change, the kind of process that owns it, or None."""
        owners: dict[str, str | None] = {}
        for action in self.local.values():
            for s in statements(action.body):
                if isinstance(s, ir.Assign):
                    access = self._describe_access(action, s.var, *s.path[:1])
                    owner = action.process if access.is_own else None
                    owners[s.var] = owner if owners.get(s.var, owner) == owner else None
        return owners | {var: None for a in self._global for var in assigned_variables(a.body)}

    # observers

    def _observe(self, e: ir.Expr, reader: ir.Node) -> None:
        for var in reads(e) - self.networks:
            self.visible.setdefault(var, reader)
        queried = find_queried(e)
        for name, message in self.instance.messages.items():
            if name in queried or message.var in reads(e):
                self.observed.setdefault(name, reader)

    def _observe_properties(self) -> None:
        instance = self.instance
        for prop in instance.properties:
            self._observe(prop.expr, prop)
        if instance.bound is not None:
            self._observe(instance.bound, _find_located(instance.bound))
        if self._total.uncertain(instance.terminal):
            self._observe(instance.terminal, _find_located(instance.terminal))

    def _observe_actions(self) -> None:
        for action in self._global:
            if not self._commutes_with_receiving(action):
                for e in _list_expressions(action.body):
                    self._observe(e, action)
        for action in self.local.values():
            for s in statements(action.body):
                for var in self.find_shared(action, s):
                    self.visible.setdefault(var, s if s.span else action)

    def _commutes_with_receiving(self, action: Transition) -> bool:
        """What can be lost or duplicated after a receipt could be before it, if there is room."""
        # A bound with primes adds statements that read more.
        variables = self.instance.vars
        if any(variables[var].hidden == "bound" for var in assigned_variables(action.body)):
            return False
        has_room = not self.instance.model.limited
        return action.kind == "loss" or (action.kind == "duplication" and has_room)

    def _observe_competition(self) -> None:
        """Marks the messages whose bag or channel has other takers than one local process."""
        messages = self.instance.messages
        handlers = [(i, a, a.receive.message) for i, a in enumerate(self.actions) if a.receive]
        for _, handler, name in handlers:
            for i, other, other_name in handlers:
                is_same_queue = messages[name].var == messages[other_name].var
                meets = is_same_queue if self.instance.network == "fifo" else name == other_name
                if meets and (other.process != handler.process or i not in self.local):
                    self.observed.setdefault(name, other)

    def _list_discards(self) -> Iterator[Discard]:
        for action in self.instance.actions:
            condition = bind_discard_condition(self.instance, action)
            if action.receive and condition is not None:
                message = action.receive.message
                bound = self.instance.messages[message].bound_types(action.receive)
                fields = {name: t for name, t in bound.items() if name in free_names(condition)}
                yield Discard(action, message, condition, fields)

    def _can_compare(self, discard: Discard) -> bool:
        """May invisible steps change the condition, if they only make it true more often?"""
        if self.deadlock or discard.message in self.observed:
            return False
        if self.find_shared(discard.handler, ir.Require(discard.condition)):
            return False
        return prod(map(types.card, discard.fields.values())) <= MAX_DISCARD_CASES


def _list_expressions(body: Block) -> Iterator[ir.Expr]:
    return (e for s in statements(body) for e in expressions_of(s))


def _has_guard_after_send(body: Block) -> bool:
    has_sent = False
    for s in statements(body):
        # The sends of a loop come before the guards of its next round.
        runs = statements(s.body) if isinstance(s, ir.Loop) else (s,)
        has_sent |= any(isinstance(x, ir.Send) for x in runs)
        if has_sent and isinstance(s, ir.Require | ir.Choose):
            return True
    return False


def _find_located(e: ir.Expr) -> ir.Expr:
    return next((part for part in subexpressions(e) if part.span), e)
