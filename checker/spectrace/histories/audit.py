"""Audits an accepted history: replays its linearization on the plain object.

The search merges states, caches steps and skips operations that nobody can observe. The audit uses
none of that. It takes the order that was found, and confirms that it has every answered operation
once, respects real time, and gives the logged results. A spec runs in the reference interpreter, as
far as the budget allows. The store of transactions, and the objects that have an algorithm of their
own, are replayed in full by the few lines here.
"""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Callable, Iterator
from contextlib import suppress
from math import inf
from typing import Any

from spectrace.core.interface.runtime import (
    Budget,
    Meter,
    TimeLimitExceeded,
    WorkLimitExceeded,
    enforce_deadline,
    report_bug,
)
from spectrace.histories.isolation.audit import audit_cycle, audit_execution
from spectrace.histories.isolation_result import IsolationResult
from spectrace.histories.objects import results
from spectrace.histories.objects.decided import CollectionCall, DecidedKey
from spectrace.histories.objects.fields import is_drain, old_and_new, possible_actions
from spectrace.histories.objects.json_values import format_key, identity_name, value_text
from spectrace.histories.objects.linearize import Subhistory
from spectrace.histories.objects.operations import ClientOperation
from spectrace.histories.objects.spec_object import SpecObject
from spectrace.histories.objects.store import StoreObject
from spectrace.histories.objects.total_queue import TOTAL_QUEUE
from spectrace.histories.result import HistoryResult
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.validation.audit import MAX_UNITS, LogAudit

SECONDS_PER_OPERATION = 1e-4  # an estimate for the search, from which the budget follows
UNITS_PER_OPERATION = 30
MAX_SHOWN_ITEMS = 20

# For each operation: does the object give its result? The function describes the current state.
Outcomes = Iterator[tuple[bool, Callable[[], str]]]


def audit_history(
    result: HistoryResult | IsolationResult, budget: Budget, deadline: float | None
) -> LogAudit:
    """Returns how many of the answered operations were replayed. Raises AuditError."""
    if isinstance(result, IsolationResult):
        audit_execution(result.execution, result.transactions, result.isolation)
        return LogAudit(result.outcomes["ok"], result.outcomes["ok"], True, True, [])
    operations = result.history.operations
    replayed = 0
    meter = Meter(budget.units(SECONDS_PER_OPERATION * len(operations)))
    with suppress(TimeLimitExceeded), enforce_deadline(deadline):
        for key, part in result.all_parts.items():
            order = result.find_order(key)
            _check_order(part.operations, order)
            with suppress(WorkLimitExceeded):
                outcomes = _replay(result, part, order, meter)
                for operation, (fits, _) in zip(order, outcomes, strict=True):
                    _require(fits, operation, "cannot have its result at its place in the order")
                    replayed += operation.known
    total = len(operations) - result.history.unknown
    return LogAudit(replayed, total, replayed == total, replayed == total, [])


def audit_rejection(result: HistoryResult | IsolationResult) -> None:
    """Raises AuditError."""
    if result.anomaly:
        audit_cycle(result.anomaly)


def describe_states(result: HistoryResult) -> dict[int, str]:
    """The state of the object after each operation of the linearization, by the operation's id."""
    states = {}
    for key, part in result.all_parts.items():
        order = result.find_order(key)
        with suppress(WorkLimitExceeded):
            for operation, (_, describe) in zip(order, _replay(result, part, order, Meter(inf))):
                states[id(operation)] = describe() + format_key(operation.key)
    return states


def _require(holds: bool, operation: ClientOperation, otherwise: str) -> None:
    if not holds:
        finding = f"`{operation.title}` {otherwise}"
        raise report_bug(operation.at.place, "the search for a linearization", finding, [])


def _check_order(operations: list[ClientOperation], order: list[ClientOperation]) -> None:
    remaining = {id(operation): operation for operation in operations}
    latest_call = -1
    for operation in order:
        if not remaining.pop(id(operation), None) or operation.ret < latest_call:
            _require(False, operation, "is in the order twice, or too late")
        if operation.call > latest_call:
            latest_call = operation.call
    for operation in remaining.values():
        _require(not operation.known, operation, "is missing from the order")


def _replay(
    result: HistoryResult, part: Subhistory | DecidedKey, order: list[ClientOperation], meter: Meter
) -> Outcomes:
    if isinstance(part, DecidedKey):
        if part.object and part.object.name == TOTAL_QUEUE:
            return _replay_deliveries(part.calls)
        if isinstance(part.object, StoreObject):
            return part.object.replay(order)
        if part.calls and part.object:
            return _replay_collection(part.object, part.calls)
        return _replay_register(order, part.initial, result.object.name == "append_register")
    if isinstance(part.object, StoreObject):
        return part.object.replay(order)
    assert isinstance(part.object, SpecObject)
    return _replay_spec(part.object, part.initial, order, meter)


def _replay_spec(
    obj: SpecObject, initial: list[int], order: list[ClientOperation], meter: Meter
) -> Outcomes:
    states = [obj.states[s] for s in initial]

    def describe() -> str:
        return " or ".join(map(obj.format_state, states))

    for operation in order:
        meter.spend(UNITS_PER_OPERATION * len(states))
        call = obj.read_call(operation)
        # Even `--audit full` cannot try a billion values of a choice that was not logged.
        own = Meter(min(meter.limit - meter.spent, MAX_UNITS))
        try:
            with own.running():
                after = [step.state for state in states for step in obj.interpret(state, *call)]
        finally:
            meter.spent += own.spent
            own.limit = inf  # the evaluator of TLA+ keeps its last meter
        distinct = {tuple(s[n] for n in obj.shown): s for s in after if s is not None}
        states = list(distinct.values())
        yield bool(states), describe


def _replay_collection(obj: SpecObject, calls: list[CollectionCall]) -> Outcomes:
    elements = set[Any]()
    queue = deque[Any]()

    def describe() -> str:
        if (size := len(elements or queue)) > MAX_SHOWN_ITEMS:
            return f"{size:,} elements"
        return ", ".join(sorted(map(obj.value, elements)) or map(obj.value, queue)) or "empty"

    for _, action, item, logged in calls:
        result: Any = MISSING
        match action:
            case "Add":
                result = int(item not in elements)
                elements.add(item)
            case "Contains":
                result = item in elements
            case "Read":
                result = elements
            case "Enqueue":
                queue.append(item)
            case "Dequeue":
                result = queue.popleft() if queue else None
        yield logged is MISSING or logged == result, describe


def _replay_deliveries(calls: list[CollectionCall]) -> Outcomes:
    unanswered = sum(x.action == "Dequeue" and x.result is MISSING for x in calls)
    enqueued = set[Any]()
    for operation, action, item, result in calls:
        fits = result is None or result is MISSING or result in enqueued
        if action == "Enqueue":
            enqueued.add(item)
        elif result is None and is_drain(operation.title):
            fits = _count_lost(calls, operation) <= unanswered
        yield fits, lambda: f"{len(enqueued):,} enqueued"


def _count_lost(calls: list[CollectionCall], drain: ClientOperation) -> int:
    due = Counter[Any]()
    for operation, action, item, result in calls:
        if action == "Enqueue":
            due[item] += operation.ret < drain.call
        elif due[result]:
            due[result] -= 1
    return due.total()


def _replay_register(order: list[ClientOperation], value: Any, is_text: bool) -> Outcomes:
    def is_value(other: Any) -> bool:
        if is_text:
            return (other or "") == (value or "")
        return other == value or identity_name(other) == identity_name(value)

    def describe() -> str:
        return value_text(value)

    for operation in order:
        actions = possible_actions(operation.f)
        if "read" in actions:
            fits = is_value(operation.answer)
        elif "cas" in actions:
            old, new = old_and_new(operation.given)
            fits = not operation.known or results.succeeded(operation) == is_value(old)
            value = new if is_value(old) else value
        else:
            appends = is_text and "append" in actions
            value = (value or "") + (operation.given or "") if appends else operation.given
            fits = True
        yield fits, describe
