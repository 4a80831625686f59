"""Decides linearizability for a FIFO queue whose items are distinct, in O(n log n).

Such a history is linearizable unless an item is dequeued before it is enqueued, or twice, or ahead
of one that was enqueued earlier, or the queue is found empty while it must hold something
(Henzinger, Sezgin and Vafeiadis, Aspect-oriented linearizability proofs, 2013). This module builds
the linearization, which fails exactly in those cases.

It sends the items through the queue one by one, and gives each operation its earliest point. The
next item is one whose enqueue real time allows to come next, and of those the one whose dequeue is
called first. For example, if a and b are enqueued concurrently, and b is dequeued from 10 to 12 and
a from 14 to 16, then b is next. A dequeue that finds nothing is placed as soon as no remaining item
has to be enqueued before it.

The dequeues of a drain have equal times and a fixed order, in which their items must have entered.
So each item enters no earlier than the one before it can, and no later than the next one must.
Within these narrower times, two items in the wrong order can always change places.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from heapq import heappop, heappush
from operator import itemgetter

from spectrace.histories.objects.decided import CollectionCall, NotLinearizable
from spectrace.histories.objects.drains import NOT_DRAINED
from spectrace.histories.objects.fields import is_drain
from spectrace.histories.objects.operations import NEVER, ClientOperation
from spectrace.logs.events.expressions import MISSING

MAX_CUTS = 4  # of a history, to find an earlier violation


@dataclass(slots=True)
class _Item:
    enqueue: CollectionCall
    dequeue: CollectionCall | None
    enters_from: int
    enters_by: int
    leaves_from: int  # NEVER if it stays


def linearize_queue(calls: list[CollectionCall]) -> list[CollectionCall] | None:
    """Returns a linearization, or None if an item is enqueued twice. Raises NotLinearizable.

    calls: in the order in which they begin.
    """
    enqueues = [call for call in calls if call.action == "Enqueue"]
    if len({call.item for call in enqueues}) < len(enqueues):
        return None
    try:
        items = _match(enqueues, [call for call in calls if call.action == "Dequeue"])
    except NotLinearizable as violation:
        raise _find_first(calls, violation) from None
    items, earliest = _order_drains(items, calls)
    empty = [call for call in calls if call.result is None]
    empty = sorted(empty, key=lambda call: earliest[id(call.operation)])[::-1]
    points: list[tuple[int, CollectionCall]] = []
    entered = left = -1  # the points of the last enqueue and dequeue
    blocker = None  # an item that cannot leave before `left`, and precedes whatever could

    def place_dequeue(call: CollectionCall, point: int) -> None:
        if point > call.operation.ret:
            assert blocker is not None
            raise _explain(call.operation, blocker, items, calls)
        points.append((point, call))

    candidates: list[tuple[int, int]] = []  # a heap of (leaves_from, index)
    called = 0
    done = set[int]()
    for urgent in sorted(range(len(items)), key=lambda i: items[i].enters_by):
        deadline = items[urgent].enters_by
        while urgent not in done:
            while empty and (point := max(left, earliest[id(empty[-1].operation)])) <= deadline:
                entered = left = point
                place_dequeue(empty.pop(), point)
            while called < len(items) and items[called].enters_from <= deadline:
                heappush(candidates, (items[called].leaves_from, called))
                called += 1
            _, index = heappop(candidates)
            done.add(index)
            item = items[index]
            entered = max(entered, item.enters_from)
            points.append((entered, item.enqueue))
            if item.leaves_from > left:
                left = item.leaves_from
                blocker = items[urgent]
            if item.dequeue:
                place_dequeue(item.dequeue, left)
    for call in reversed(empty):
        place_dequeue(call, max(left, earliest[id(call.operation)]))
    return [call for point, call in sorted(points, key=itemgetter(0)) if point != NEVER]


def _find_first(calls: list[CollectionCall], violation: NotLinearizable) -> NotLinearizable:
    """Looks before a violation: an item that has left too early is dequeued twice only later."""
    for _ in range(MAX_CUTS):
        try:
            linearize_queue(_cut(calls, violation.operation.ret))
            break
        except NotLinearizable as earlier:
            violation = earlier
            if earlier.are_lost:  # they may yet leave after the cut
                violation = replace(earlier, because="{} had to leave first", are_lost=False)
    return violation


def _cut(calls: list[CollectionCall], end: int) -> list[CollectionCall]:
    """The history before some time, at which the calls under way have no answer."""
    begun = [call for call in calls if call.operation.call < end]
    if any(call.operation.follows for call in begun):  # a drain cannot be cut
        return []
    for n, call in enumerate(begun):
        if call.operation.ret >= end:
            begun[n] = call._replace(operation=replace(call.operation, ret=NEVER), result=MISSING)
    return begun


def _match(enqueues: list[CollectionCall], dequeues: list[CollectionCall]) -> list[_Item]:
    """Pairs the enqueues with their dequeues, and drops unanswered ones that nobody has seen."""
    by_item = {call.item: call.operation for call in enqueues}
    taken: dict[object, CollectionCall] = {}
    for call in dequeues:
        if call.result is None or not call.operation.known:
            continue
        if call.result not in by_item or call.operation.ret < by_item[call.result].call:
            raise NotLinearizable(call.operation, "nobody had enqueued {}", [call.result])
        if (first := taken.setdefault(call.result, call)) is not call:
            because = "{} is dequeued twice"
            raise NotLinearizable(call.operation, because, [call.result], [first.operation])
    # Unanswered dequeues may have taken the other items. The first serves the oldest item best.
    unseen = [x for x in by_item if by_item[x].known and x not in taken]
    unseen.sort(key=lambda x: by_item[x].ret)
    taken.update(zip(unseen, (call for call in dequeues if not call.operation.known)))
    items = []
    for call in enqueues:
        put = call.operation
        if dequeue := taken.get(call.item):
            take = dequeue.operation
            items.append(
                _Item(call, dequeue, put.call, min(put.ret, take.ret), max(put.call, take.call))
            )
        elif put.known:
            items.append(_Item(call, None, put.call, put.ret, NEVER))
    return items


def _order_drains(
    items: list[_Item], calls: list[CollectionCall]
) -> tuple[list[_Item], dict[int, int]]:
    """Narrows the times of drained items. Raises NotLinearizable.

    Returns the items by `enters_from`, and the earliest point of each operation by its id.
    """
    earliest = {id(call.operation): call.operation.call for call in calls}
    by_dequeue = {id(x.dequeue.operation): x for x in items if x.dequeue}
    pairs = []
    latest: dict[int, _Item] = {}  # by dequeue, the item of its drain that was enqueued last so far
    for dequeue in [call.operation for call in calls if call.operation.follows]:
        previous = by_dequeue[id(dequeue.follows)]
        earliest[id(dequeue)] = previous.leaves_from
        if item := by_dequeue.get(id(dequeue)):
            ahead = latest.get(id(dequeue.follows), previous)
            if item.enters_by < ahead.enters_from:
                assert ahead.dequeue
                raise _explain(ahead.dequeue.operation, item, items, calls)
            latest[id(dequeue)] = max(ahead, item, key=lambda x: x.enters_from)
            item.enters_from = max(item.enters_from, previous.enters_from)
            item.leaves_from = max(item.leaves_from, previous.leaves_from)
            pairs.append((previous, item))
    for previous, item in reversed(pairs):
        previous.enters_by = min(previous.enters_by, item.enters_by)
    ranks = {id(item): n for n, (_, item) in enumerate(pairs, 1)}
    return sorted(items, key=lambda x: (x.enters_from, ranks.get(id(x), 0))), earliest


def _explain(
    dequeue: ClientOperation, blocker: _Item, items: list[_Item], calls: list[CollectionCall]
) -> NotLinearizable:
    """Says why a dequeue comes too early: `blocker` was still in the queue."""
    if blocker.dequeue and blocker.dequeue.operation.known:
        related = [blocker.enqueue.operation, blocker.dequeue.operation]
        return NotLinearizable(dequeue, "{} had to leave first", [blocker.enqueue.item], related)
    # Whatever had entered before a dequeued item, or before the queue was empty, must have left.
    later = [x.enqueue for x in items if x.dequeue and x.dequeue.operation.known]
    later += [call for call in calls if call.result is None]
    passed = max(blocker.enters_by, *(call.operation.call for call in later))
    unseen = [x for x in items if not (x.dequeue and x.dequeue.operation.known)]
    lost = [x.enqueue for x in unseen if x.enters_by <= passed]
    because = NOT_DRAINED if is_drain(dequeue.title) else "the queue has lost {}"
    if any(x.dequeue for x in unseen):
        because = "unanswered dequeues cannot have taken all of {} in time"
    operations = [call.operation for call in lost]
    return NotLinearizable(dequeue, because, [x.item for x in lost], operations, are_lost=True)
