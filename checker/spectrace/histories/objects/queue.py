"""Prunes the search for a linearization of a FIFO queue or a stack by looking ahead at the results.

The search (linearize.py) goes through the responses of a recorded history in order, and its *level*
is the number of those that it has processed. If a and b are enqueued concurrently, it would try
both orders, and notice a wrong one only when they are dequeued, perhaps much later. With many
concurrent enqueues, that is exponential.

But the whole history is known. If the dequeue of a has returned before that of b is called, b
cannot be ahead of a. And an item stays until the operation that dequeues it is called. `earliest`
states both rules, as the first level at which a change of the contents is allowed.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence

from spectrace.core.interface.machine import Value
from spectrace.histories.objects.json_values import identity_name
from spectrace.histories.objects.operations import ClientOperation
from spectrace.logs.events.expressions import MISSING

NEVER = 1 << 60  # a level that is not reached
Items = tuple[Value, ...]


class Queue:
    """Tells from which level on one content of a queue may follow another.

    `puts`: the enqueued items, in any order.
    `taken`: the dequeued items, with the levels at which their dequeues were called and answered.
    `first`: the initial items. Items that occur twice are not constrained.
    """

    def __init__(
        self, puts: Iterable[Value], taken: Sequence[tuple[Value, int, int]], first: Iterable[Value]
    ) -> None:
        added = Counter(puts)
        dequeued = Counter(x for x, _, _ in taken)
        added.update(first)
        self.taken = {
            x: (called, answered) for x, called, answered in taken if added[x] == dequeued[x] == 1
        }

    def earliest(self, items: Items, after: Items) -> int:
        """The first level at which the contents `items` may change to `after`."""
        if len(after) < len(items):
            called, _ = self.taken.get(items[0], (0, 0))
            return called
        if len(after) > len(items) and (new := self.taken.get(after[-1])):
            _, answered = new
            if any(answered < self.taken[x][0] for x in items if x in self.taken):
                return NEVER  # it is dequeued before an item that is ahead of it
        return 0


class Stack(Queue):
    """The rules of `Queue` for a stack, where an item is popped before all that lie below it."""

    def earliest(self, items: Items, after: Items) -> int:
        if len(after) < len(items):
            called, _ = self.taken.get(items[-1], (0, 0))
            return called
        if len(after) > len(items) and (new := self.taken.get(after[-1])):
            called, _ = new
            if any(self.taken[x][1] < called for x in items if x in self.taken):
                return NEVER
        return 0


def without_unobserved(operations: list[ClientOperation], puts: set[str]) -> list[ClientOperation]:
    """Drops the operations with an unknown outcome that nobody can have observed.

    These are enqueues whose item was never dequeued, and all dequeues if the completed ones account
    for every item. `puts`: the names of enqueue operations.
    """
    dequeued = Counter(
        identity_name(op.answer)
        for op in operations
        if op.f not in puts and op.known and op.answer is not MISSING
    )
    kept = [
        op
        for op in operations
        if op.known or op.f not in puts or identity_name(op.given) in dequeued
    ]
    enqueued = Counter(identity_name(op.given) for op in kept if op.f in puts)
    if enqueued <= dequeued:
        return [op for op in kept if op.known or op.f in puts]
    return kept
