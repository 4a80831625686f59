"""Tries the possible orders of events that each took effect at an unknown moment in an interval.

`watch` and `validate --per` use this for tracing spans, with one timeline for each *key*, such as
an order. It is a check of linearizability, done as the spans arrive. A `Node` is the set of states
of the spec after some events, and `advance` gives the node after one more.

Intervals are *settled* in the order of their ends. By then an interval must have taken effect,
maybe after some of those that overlap it (just-in-time linearization: Lowe, *Testing for
linearizability*, 2017). Intervals that touch count as overlapping. For example:

    Ship    |--------|
    Pay         |---------|

To settle Ship, both "Ship" and "Pay, Ship" are tried. If the spec allows only the second, the one
*order* that remains is ({Pay}, the node after both): Pay is unsettled, but has taken effect. If no
order remains, the event is rejected.

The caller settles an interval once it knows all that start before its end. If one arrives after
all, the last few are undone and settled again.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator
from dataclasses import dataclass
from heapq import heappop, heappush
from math import inf
from operator import attrgetter
from typing import Any

from spectrace.logs.watching.automaton import Edge, Node

UNDO = 8  # settled spans of a key before which a late one can still be placed
MAX_ORDERS = 5_000  # outcomes of the orders of overlapping intervals

Advance = Callable[[Node, Any], Edge]


@dataclass(eq=False, slots=True)
class Interval:
    """An event with the times between which it took effect."""

    start: float
    end: float
    event: Hashable
    is_optional: bool = False  # it may have had no effect
    due: float = 0.0  # `time.monotonic()` until which earlier intervals may still arrive
    origin: Any = None  # where it was read
    # An interval that was undone is settled again, and must not be counted or reported twice.
    is_counted: bool = False  # it has been settled before
    is_reported: bool = False  # it has been rejected before

    def __lt__(self, other: Interval) -> bool:
        return self.start < other.start


# the unsettled intervals that have taken effect, and the node after them → their edges
Orders = dict[tuple[frozenset[Interval], Node], dict[Interval, Edge]]


class TooManyOrders(Exception):
    """Overlapping intervals have more than MAX_ORDERS outcomes."""

    def __init__(self) -> None:
        super().__init__(f"overlapping spans of a key have more than {MAX_ORDERS:,} outcomes")


class Timeline:
    """The intervals of one key. `undo`: how many settled ones are kept for late arrivals."""

    __slots__ = ("_future", "_horizon", "_settled", "_undo", "orders", "overlapping")

    def __init__(self, node: Node, undo: int) -> None:
        self.orders: Orders = {(frozenset(), node): {}}
        # The unsettled intervals are in two lists. After `first`, this one includes all that start
        # before the first one ends.
        self.overlapping: list[Interval] = []
        self._future: list[Interval] = []  # a heap of the others
        self._settled: list[tuple[Interval, Orders]] = []  # each with the orders before it
        self._horizon = -inf  # the latest end that cannot be undone
        self._undo = undo

    def __len__(self) -> int:
        """The number of intervals that are not settled."""
        return len(self.overlapping) + len(self._future)

    def nodes(self) -> list[Node]:
        return list(dict.fromkeys(node for _, node in self.orders))

    def add(self, interval: Interval) -> bool:
        """Adds an interval, unless it is too late for that."""
        if interval.start <= self._horizon:
            return False
        while self._settled and interval.start <= self._settled[-1][0].end:
            undone, self.orders = self._settled.pop()
            heappush(self._future, undone)
        heappush(self._future, interval)
        return True

    def first(self) -> Interval | None:
        """Returns the interval to settle next, which is the one that ends first."""
        first = min(self.overlapping, key=attrgetter("end"), default=None)
        while self._future and (first is None or self._future[0].start <= first.end):
            interval = heappop(self._future)
            self.overlapping.append(interval)
            if first is None or interval.end < first.end:
                first = interval
        return first

    def explain(self, first: Interval, advance: Advance) -> Orders:
        """Returns the orders in which `first` has taken effect. Raises TooManyOrders.

        It extends each order by overlapping intervals, breadth first, and stops once `first` is in
        it. Those that may follow `first` are left to their own turn.
        """
        explained: Orders = {}
        seen = set(self.orders)
        todo = list(self.orders.items())
        for (done, node), edges in todo:
            if first in done or first.is_optional:
                explained.setdefault((done - {first}, node), edges)
            if first in done:
                continue
            for interval in self._candidates(first, done):
                edge = advance(node, interval.event)
                if edge.target is None or (order := (done | {interval}, edge.target)) in seen:
                    continue
                seen.add(order)
                todo.append((order, {**edges, interval: edge}))
            if len(seen) > MAX_ORDERS:
                raise TooManyOrders
        return explained

    def _candidates(self, first: Interval, done: frozenset[Interval]) -> Iterator[Interval]:
        """The intervals that may be next. Of equal ones, it suffices to try the first to end."""
        best = {(first.event, first.is_optional): first}
        for interval in self.overlapping:
            if interval not in done and interval.start <= first.end:
                kind = interval.event, interval.is_optional
                if kind not in best or interval.end < best[kind].end:
                    best[kind] = interval
        return iter(best.values())

    def settle(self, first: Interval, orders: Orders) -> Edge | None:
        """Goes on with these orders. Returns an edge that `first` has taken in one of them."""
        self._settled.append((first, self.orders))
        if len(self._settled) > self._undo:
            self._horizon = self._settled.pop(0)[0].end
        self.overlapping.remove(first)
        self.orders = {
            order: {interval: edge for interval, edge in edges.items() if interval is not first}
            for order, edges in orders.items()
        }
        return next((edges[first] for edges in orders.values() if first in edges), None)
