"""Prunes the search for a FIFO queue by looking ahead at the answers: of two items, the one
dequeued first was enqueued first, and an item stays until the operation that dequeues it is called.
Without this, the search tries all orders of concurrent enqueues.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from typing import Any

from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.objects.histories import ClientOperation
from spectrace.core.typed.values import Value

NEVER = 1 << 60  # a level that is not reached
Items = tuple[Value, ...]


class Queue:
    """Which contents of a queue may follow which.

    `puts`: the enqueued items, in any order.
    `taken`: the dequeued items, with the levels at which their dequeues were called and answered.
    `first`: the initial items. Items that occur twice are not constrained.
    """

    def __init__(
        self, puts: Iterable[Value], taken: Sequence[tuple[Value, int, int]], first: Iterable[Value]
    ) -> None:
        added = Counter(puts)
        got = Counter(x for x, _, _ in taken)
        added.update(first)
        self.taken = {
            x: (called, answered) for x, called, answered in taken if added[x] == got[x] == 1
        }

    def earliest(self, items: Items, after: Items) -> int:
        """The first level at which the contents `items` may change to `after`."""
        if len(after) < len(items):
            called, _ = self.taken.get(items[0], (0, 0))
            return called
        if len(after) > len(items) and (new := self.taken.get(after[-1])):
            _, answered = new
            return (
                NEVER if any(answered < self.taken[x][0] for x in items if x in self.taken) else 0
            )
        return 0


def without_unobserved(
    operations: list[ClientOperation], puts: set[str], key: Any
) -> list[ClientOperation]:
    """Drops unanswered operations that nobody can have observed: enqueues whose item was never
    dequeued, and all dequeues if the answered ones account for every item. `puts`: the names of
    enqueue operations. `key`: makes items comparable.
    """
    out = Counter(
        key(operation.answer)
        for operation in operations
        if operation.f not in puts and operation.known and operation.answer is not MISSING
    )
    added = Counter(
        key(operation.given) for operation in operations if operation.f in puts and operation.known
    )
    left = [
        operation
        for operation in operations
        if operation.known or operation.f not in puts or key(operation.given) in out
    ]
    return [
        operation for operation in left if operation.known or operation.f in puts or added - out
    ]
