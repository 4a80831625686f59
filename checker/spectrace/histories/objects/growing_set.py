"""Decides linearizability for a set from which nothing is removed, in O(n log n).

The results alone say which operations precede which. Reads must form a chain under inclusion, and
an element enters the set after each operation that misses it and before each that sees it. So each
operation gets the earliest point that its call and its predecessors allow, and the history is
linearizable exactly if no point lies after the operation's response.

For example, `add(7)` runs from 0 to 5, and a read from 8 to 9 misses 7. The read's point is 8, so
that of the add is at least 8, which is too late: 7 was lost.
"""

from __future__ import annotations

from collections import defaultdict
from itertools import groupby
from operator import itemgetter

from spectrace.core.interface.machine import Value
from spectrace.histories.objects.decided import CollectionCall, NotLinearizable
from spectrace.histories.objects.operations import ClientOperation


def linearize_set(calls: list[CollectionCall]) -> list[CollectionCall] | None:
    """Returns a linearization, or None if there are removals. Raises NotLinearizable."""
    if any(call.action == "Remove" for call in calls):
        return None
    reads = []
    by_element = defaultdict(list)
    for call in calls:
        if call.action == "Read" and call.operation.known:
            reads.append(call)
        elif call.action == "Add" or call.operation.known:
            by_element[call.item].append(call)
    _check_not_lost(calls, reads)

    points = _Points()
    previous = None
    latest: list[ClientOperation] = []  # the last one called of all that precede the next read
    reads.sort(key=lambda read: len(read.result))
    for elements, group in groupby(reads, lambda read: read.result):
        equal = list(group)
        reader = equal[0].operation
        if previous and (missing := previous.result - elements):
            because = "it lacks {}, and the other read lacks some of its elements"
            raise NotLinearizable(reader, because, sorted(missing), [previous.operation])
        new = sorted(elements - previous.result if previous else elements)
        added = [points.insert(x, by_element.pop(x, []), latest, reader) for x in new]
        latest = _select_latest(latest + [operation for each in added for operation in each])
        latest = _select_latest([points.place(read, latest) for read in equal])
        previous = equal[0]
    for element, own in by_element.items():
        points.insert(element, own, latest, None)
    # The sort is stable, and predecessors were placed first.
    return [call for _, call in sorted(points.placed, key=itemgetter(0))]


def _check_not_lost(calls: list[CollectionCall], reads: list[CollectionCall]) -> None:
    """Names all acknowledged elements that the last read lacks, as Jepsen's checker does."""
    if not reads:
        return
    last = max(reads, key=lambda read: read.operation.call)
    adds = (x for x in calls if x.action == "Add" and x.operation.ret < last.operation.call)
    if lost := {add.item: add.operation for add in adds if add.item not in last.result}:
        because = "it has lost {}, added before it began"
        raise NotLinearizable(last.operation, because, [*lost], [*lost.values()], are_lost=True)


def _select_latest(operations: list[ClientOperation]) -> list[ClientOperation]:
    return sorted(operations, key=lambda operation: operation.call)[-1:]


class _Points:
    """The linearization points. Each is the time of a call, and is passed as that operation."""

    def __init__(self) -> None:
        self.placed: list[tuple[int, CollectionCall]] = []

    def place(self, call: CollectionCall, after: list[ClientOperation]) -> ClientOperation:
        """Gives an operation the first point after its call and these points, and returns it."""
        (point,) = _select_latest([call.operation, *after])
        if point.call > call.operation.ret:
            because = "the results put it before an operation that had ended when it began"
            raise NotLinearizable(point, because, [], [call.operation])
        self.placed.append((point.call, call))
        return point

    def insert(
        self,
        element: Value,
        calls: list[CollectionCall],
        after: list[ClientOperation],
        reader: ClientOperation | None,
    ) -> list[ClientOperation]:
        """Places the operations on one element. Returns the point at which it is added, if it is.

        reader: a read that has the element.
        """
        misses = [self.place(call, []) for call in calls if call.result is False]
        others = [call for call in calls if call.result is not False]
        # An add answers 1 if the element is new. Of those that do not say, the first will do.
        adds = [call for call in others if call.action == "Add" and call.result != 0]
        adds.sort(key=lambda add: (add.result != 1, add.operation.call))
        observer = reader or next((x.operation for x in others if x.operation.known), None)
        if observer is None:
            return []
        if not adds:
            raise NotLinearizable(observer, "it sees {}, which nobody has added", [element])
        if len(adds) > 1 and adds[1].result == 1:
            because = "{} cannot be new twice"
            raise NotLinearizable(adds[1].operation, because, [element], [adds[0].operation])
        point = self.place(adds[0], after + misses)
        for call in others:
            if call is not adds[0] and call.operation.known:
                self.place(call, [point])
        return [point]
