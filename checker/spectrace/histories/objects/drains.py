"""Reads `drain`, with which Jepsen's tests of queues end, as dequeues until the queue is empty.

A drain is not atomic, since several clients drain at once. So `drain → [6, 7]` becomes three
dequeues, which return 6, 7 and null. Each has the times of the drain, and `follows` the one before.
Some clients log the dequeues themselves, and then their drain only answers `exhausted`.
"""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter, defaultdict
from dataclasses import replace
from itertools import pairwise

from spectrace.core.interface.errors import UsageError
from spectrace.histories.objects import results
from spectrace.histories.objects.fields import EXHAUSTED, is_drain, possible_actions
from spectrace.histories.objects.json_values import identity_name, value_text
from spectrace.histories.objects.operations import ClientOperation, History, select_named
from spectrace.logs.files.edn import Members

NOT_DRAINED = "items {} were enqueued, but the drain did not return them"


def read_drains(history: History, initial_items: int, needs_order: bool) -> None:
    """Replaces each drain by its dequeues. Raises UsageError."""
    drains = select_named(history.operations, is_drain)
    if not drains:
        return
    for drain in drains if needs_order else ():
        logged = drain.done and drain.done.data.get("value")
        if isinstance(logged, Members) and len(logged) > 1:
            what = f"the result of `{drain.title}` is a set, which does not show the order"
            hint = "log a list, or check for lost items alone with --object total_queue"
            raise UsageError(f"{results.place_of(drain)}: {what}", hint)
    dequeues = {id(drain): _split(drain) for drain in drains}
    operations = [x for op in history.operations for x in dequeues.get(id(op), [op])]
    # The first drain without a reply may have taken all that nobody else has got.
    left = Counter(identity_name(op.key) for op in list_undelivered(operations))
    for drain in drains:
        if not drain.known:
            count = left.pop(identity_name(drain.key), 0) + initial_items
            operations += [replace(drain) for _ in range(count - 1)]
    history.operations[:] = sorted(operations, key=lambda op: op.call)
    history.guesses.append("`drain` read as dequeues until the queue is empty")


def _split(drain: ClientOperation) -> list[ClientOperation]:
    drain.rename("dequeue")
    if not drain.known:
        return [drain]
    items = [] if drain.answer in EXHAUSTED else drain.answer
    if not isinstance(items, list) or None in items:
        what = f"the result of `{drain.title}` is {value_text(items) or 'missing':.60}"
        hint = "it should be the list of the dequeued items, or `exhausted`"
        raise UsageError(f"{results.place_of(drain)}: {what}", hint)
    given = None if drain.has_result_as_argument else drain.given
    dequeues = [replace(drain, given=given, answer=x, explicit=True) for x in [*items, None]]
    for earlier, later in pairwise(dequeues):
        later.follows = earlier
    return dequeues


def list_undelivered(operations: list[ClientOperation]) -> list[ClientOperation]:
    """Returns the acknowledged enqueues whose items no dequeue has returned."""
    dequeues = select_named(operations, lambda f: "dequeue" in possible_actions(f))
    delivered = defaultdict(list)  # when each item has come out
    for op in sorted(dequeues, key=lambda op: op.ret):
        if op.known:
            delivered[identity_name(op.key), identity_name(op.answer)].append(op.ret)
    enqueues = select_named(operations, lambda f: "enqueue" in possible_actions(f))
    undelivered = []
    for enqueue in sorted(enqueues, key=lambda op: op.ret):
        times = delivered[identity_name(enqueue.key), identity_name(enqueue.given)]
        first = bisect_left(times, enqueue.call)  # an earlier one has delivered another copy
        if first < len(times):
            del times[first]
        elif enqueue.known:
            undelivered.append(enqueue)
    return undelivered
