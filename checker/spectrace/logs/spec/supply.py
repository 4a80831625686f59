"""Finds a line that receives a message more often than it can have been sent, without a search.

With `network tcp`, any two events may conflict, so a complete search tries every order that the
clocks allow. But a connection makes no copies, and so counting is often enough:

    line 7    Forward(n = 3, m = a)    sends Deliver(3, a)
    line 9    on Deliver(3, b)         no line sends that, in any order

The count errs on the side of the log. A field that the sending line does not determine may have any
value, and a step that needs no line may send any number of messages.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from math import inf
from typing import NamedTuple

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.spec import (
    Env,
    EvaluationError,
    EvaluationScope,
    Transition,
    Value,
    evaluate,
    free_names,
    ir,
    statements,
)
from spectrace.logs.events.event import LogEvent
from spectrace.logs.files.lines import Log
from spectrace.logs.spec.search import SpecSearch
from spectrace.logs.validation.plans import ActionCall
from spectrace.logs.validation.rules import DecodedEvent, calls_in


class Demand(NamedTuple):
    """A kind of message, and the known fields of its payload by their positions."""

    name: str
    known: frozenset[tuple[int, Value]]


class Supply:
    """Counts with the rules of a search that has not run."""

    def __init__(self, search: SpecSearch) -> None:
        self._search = search
        self._rules = search.rules
        self._instance = search.instance

    def find_impossible(self, stuck: list[LogEvent], logs: list[Log]) -> LogEvent | None:
        """The first of these events for which no message is left, whatever the order."""
        binding, order = self._rules.binding, self._search.order
        if binding.receive.open or binding.request or self._search.machine.discard_guards:
            return None
        with suppress(UsageError):  # a line that cannot be read is left to the search
            hidden = self._list_hidden_actions()
            events = {event.seq: event for event in stuck}
            spare = {
                (decoded.event.seq, demand): 0.0
                for decoded in self._decode(stuck)
                for demand in self._list_demands(decoded)
                if not any(self._count(demand, action.body, {}) for action in hidden)
            }
            for other in self._decode(order.events(logs)) if spare else ():
                for position, demand in spare:
                    spare[position, demand] += self._count_surplus(demand, other, events[position])
            short = [position for (position, _), count in spare.items() if count < 0]
            if short and not (order.misordered or order.gave_up_waiting):
                return events[min(short)]
        return None

    def _decode(self, events: Iterable[LogEvent]) -> Iterator[DecodedEvent]:
        for event in events:
            if not event.is_end and (kind := self._rules.kind(event)):
                yield self._rules.decode(event, kind)

    def _list_hidden_actions(self) -> list[Transition]:
        rules = self._rules
        plans = [rule.plan for rule in rules.silent_rules]
        plans += rules.unlogged.plans if rules.unlogged else []
        hidden = [call.action.origin for call in calls_in(plans)]
        # After `receive?`, any handler may take the message later, without a line (refused.py).
        plans += [plan for kind in rules.kinds for plan in kind.plans]
        optional = calls_in([item for item in plan if not item.is_once] for plan in plans)
        if any(call.action.origin.receive for call in optional):
            hidden += [action for action in self._instance.actions if action.receive]
        return hidden

    def _list_demands(self, decoded: DecodedEvent) -> Iterator[Demand]:
        """The messages that an event certainly receives."""
        for item in decoded.kind.plans[0] if len(decoded.kind.plans) == 1 else ():
            if item.is_once and all(call.action.origin.receive for call in item.calls):
                demands = {x for call in item.calls for x in self._list_wanted(decoded, call)}
                yield from demands if len(demands) == 1 else ()

    def _list_wanted(self, decoded: DecodedEvent, call: ActionCall) -> list[Demand]:
        """The message of a handler fits one of these."""
        arguments = self._rules.read_arguments(decoded, call, 0)
        wanted = self._search.delivery.wanted_by(call, arguments, decoded.received)
        if wanted is None:
            return []
        size = len(wanted.kind.payload.fields)
        rows = [pattern.known for pattern in wanted.patterns] or [{}]
        payloads = (frozenset(x for x in row.items() if x[0] < size) for row in rows)
        return [Demand(wanted.kind.name, payload) for payload in payloads]

    def _count_surplus(self, demand: Demand, decoded: DecodedEvent, stuck: LogEvent) -> float:
        """The most that an event adds to these messages, by the end of the stuck one."""
        event, may_wait = decoded.event, self._search.order.may_wait
        if event.seq > stuck.seq and not may_wait(stuck, event):
            return 0
        has_happened = event.seq == stuck.seq or (
            event.seq < stuck.seq and not may_wait(event, stuck)
        )
        received = (x for x in self._list_demands(decoded) if x.name == demand.name)
        surplus = 0.0
        if has_happened and any(x.known >= demand.known for x in received):
            surplus -= 1
        for call in calls_in(decoded.kind.plans):
            if call.repeats:
                surplus += inf if self._count(demand, call.action.origin.body, {}) else 0
            else:
                surplus += self._count(
                    demand, call.action.origin.body, self._bind_names(decoded, call)
                )
        return surplus

    def _bind_names(self, decoded: DecodedEvent, call: ActionCall) -> Env:
        """The parameters, choices and received fields that an event gives to a step."""
        action = call.action.origin
        arguments = self._rules.read_arguments(decoded, call, 0)
        names = [name for name, _ in action.params]
        names += [x.name for x in statements(action.body) if isinstance(x, ir.Choose)]
        written = list(map(ir.base_name, names))
        pairs = zip(names, written, strict=True)
        env = {name: arguments[x] for name, x in pairs if x in arguments and written.count(x) == 1}
        if len(wanted := self._list_wanted(decoded, call)) == 1:
            fields = action.receive.fields
            env |= {fields[n]: value for n, value in wanted[0].known if n < len(fields)}
        return env

    def _count(self, demand: Demand, body: Iterable[ir.Stmt], env: Env) -> float:
        """How many such messages one run of a block sends at most."""
        count = 0.0
        for x in body:
            if isinstance(x, ir.IfStmt):
                count += max(self._count(demand, branch, env) for branch in (x.then, x.orelse))
            elif isinstance(x, ir.For) and self._count(demand, x.body, env):
                return inf
            elif isinstance(x, ir.Send) and x.message == demand.name and self._fits(demand, x, env):
                count += inf if x.to is None else 1
        return count

    def _fits(self, demand: Demand, send: ir.Send, env: Env) -> bool:
        world = EvaluationScope(self._instance, {})
        for place, value in demand.known:
            field = send.args[place]
            with suppress(EvaluationError):
                if free_names(field) <= env.keys() and evaluate(field, env, world) != value:
                    return False
        return True
