"""Interleaves the events of nodes whose clocks may differ, keeping the order of each node.

`guess_offsets` follows one order at a time, and learns from the events that fail in it. That is
fast, but proves nothing. `narrow` tries all orders.
"""

from __future__ import annotations

import heapq
from collections import defaultdict, deque
from collections.abc import Hashable, Iterable, Iterator
from dataclasses import dataclass
from decimal import Decimal
from functools import reduce
from itertools import count
from math import inf
from statistics import median_low
from typing import Any, NamedTuple

from spectrace.core.interface.machine import to_decimal
from spectrace.logs.events.event import LogEvent
from spectrace.logs.validation.configs import Config
from spectrace.logs.validation.rules import DecodedEvent, EventRule
from spectrace.logs.validation.search import LogSearch
from spectrace.logs.validation.zones import Offsets, Zone

STEPS_PER_TRY = 30  # of the spec, on average, as silent steps may multiply
KEPT_POINTS = 4_096  # to which an event can be moved back
MAX_LAYER = 3_000  # cuts and states with the same number of events
PATIENCE = 2_000  # tries without progress, after which a single wrong clock is looked for
CONFIRMING_EVENTS = 500  # that its offset has to explain after the furthest failure
Cut = tuple[int, ...]  # how many events of each node have happened


class GaveUp(Exception):
    """The budget of work is used up."""


class Stamped(NamedTuple):
    """An event with its node and its times, as its log has them."""

    event: LogEvent
    kind: EventRule
    node: Any
    time: float
    deadline: float  # the time until which it may take effect


@dataclass(slots=True, eq=False)
class TimedEvent:
    """Its times are whole numbers of the finest unit that the log uses."""

    event: LogEvent
    kind: EventRule
    node: int
    time: int
    rank: int  # the latest time of its node so far, by which nodes are merged
    deadline: int
    decoded: DecodedEvent | None = None

    def restrict(self, zone: Zone, later: TimedEvent) -> Zone | None:
        """The offsets with which this event may precede one of another node."""
        return zone.restrict(later.node, self.node, later.deadline - self.time)

    def may_precede(self, later: TimedEvent, offsets: Offsets) -> bool:
        return self.time - offsets[self.node] <= later.deadline - offsets[later.node]


@dataclass(slots=True)
class Point:
    """The end of an order of some events."""

    cut: Cut
    configs: list[Config]
    last: TimedEvent | None = None
    previous: Point | None = None

    def walk_back(self) -> Iterator[tuple[TimedEvent, Point]]:
        """The events from the last to the first, each with the point before it."""
        point = self
        while point.last and point.previous:
            yield point.last, point.previous
            point = point.previous


class Interleaver:
    """Runs events in orders of its own choice. Its methods raise GaveUp after `allow` runs out."""

    def __init__(self, search: LogSearch, events: list[Stamped], limit: float) -> None:
        numbers = {x for e in events for x in (e.time, e.deadline)} | {limit}
        exact = {x: to_decimal(x) for x in numbers}
        self._places = max(0, *(-int(x.as_tuple().exponent) for x in exact.values()))
        ticks = {x: int(value.scaleb(self._places)) for x, value in exact.items()}
        by_node = defaultdict[Any, list[TimedEvent]](list)
        indexes: dict[Any, int] = {}
        for e in events:
            own, time = by_node[e.node], ticks[e.time]
            rank = max(time, own[-1].rank) if own else time
            node = indexes.setdefault(e.node, len(indexes))
            own.append(TimedEvent(e.event, e.kind, node, time, rank, max(rank, ticks[e.deadline])))
        self.nodes = list(by_node)
        self.queues = list(by_node.values())
        self.whole = Zone.up_to(ticks[limit], len(self.nodes))
        self.zero = (0,) * len(self.nodes)  # as a cut, and as offsets
        self.search = search
        self.furthest = 0, self.zero  # the most events that were explained, and by which offsets
        self.tries = 0
        self._max_tries = 0

    def to_time(self, ticks: int) -> Decimal:
        return Decimal(ticks).scaleb(-self._places)

    def allow(self, tries: int) -> None:
        search = self.search
        self._max_tries = self.tries + tries
        search.pause = lambda: self.spend(tries + 1)
        search.next_pause = search.rounds + search.enabled_steps + STEPS_PER_TRY * tries

    def spend(self, tries: int) -> None:
        self.tries += tries
        if self.tries > self._max_tries:
            raise GaveUp

    def take(self, configs: list[Config], e: TimedEvent) -> list[Config]:
        self.spend(1)
        self.search.position = e.event.seq
        e.decoded = e.decoded or self.search.decode(configs, e.event, e.kind)
        return self.search.take(configs, e.decoded) if e.decoded else []

    def list_next(self, cut: Cut) -> list[TimedEvent]:
        return [queue[n] for queue, n in zip(self.queues, cut) if n < len(queue)]

    def guess_offsets(self, initial: list[Config], last: float = inf) -> Zone | None:
        """A zone around offsets that explain the events up to the position `last`."""
        numbers = count()
        heap = [(0, next(numbers), self.whole, self.zero)]
        patience: float = PATIENCE
        while heap:
            rank, _, zone, offsets = heapq.heappop(heap)
            attempt = self.follow(initial, zone, offsets, last)
            self._note_progress(attempt.explained, offsets)
            if attempt.end:
                return zone
            # Offsets in a wide zone may fail early, although the zone is as promising as before.
            rank = min(rank, -attempt.explained)
            for part in attempt.alternatives:
                kept = offsets if part.contains(offsets) else part.choose()
                heapq.heappush(heap, (rank, next(numbers), part, kept))
            if self.tries > patience + 4 * self.furthest[0]:
                patience = inf
                until = min(last, self.furthest[0] + CONFIRMING_EVENTS)
                if found := self._find_single_offset(initial, until):
                    heapq.heappush(heap, (-self.tries, next(numbers), found, found.choose()))
        return None

    def _find_single_offset(self, initial: list[Config], last: float) -> Zone | None:
        """Lines that do not say what they follow, as those of a lock, mislead `follow`."""
        # A wrong clock shifts the start and the end of its log, so outliers are tried first.
        middles = [queue[0].rank + queue[-1].rank for queue in self.queues]
        usual = median_low(middles)
        for node in sorted(range(len(middles)), key=lambda n: -abs(middles[n] - usual)):
            if ends := self.narrow(initial, self.whole.around(node), last):
                return reduce(Zone.join, (x for _, x in ends))
        return None

    def _note_progress(self, explained: int, offsets: Offsets) -> None:
        if explained > self.furthest[0]:
            self.furthest = explained, offsets

    def narrow(
        self, initial: list[Config], zone: Zone, last: float = inf
    ) -> list[tuple[Config, Zone]]:
        """The configurations after the events up to `last`, with the offsets that may lead there.

        It searches breadth-first, and joins the zones of paths to the same cut and state. So these
        may have too many offsets, but never too few.
        """
        layer = [(self.zero, config, zone) for config in initial]
        ends = []
        while layer:
            reached: dict[Hashable, tuple[Cut, Config, Zone]] = {}
            for cut, config, zone in layer:
                heads = self.list_next(cut)
                if all(x.event.seq > last for x in heads):
                    ends.append((config, zone))
                    continue
                for e, left in _list_first(heads, zone):
                    next_cut = _add_event(cut, e)
                    for after in self.take([config], e):
                        key = next_cut, self.search.tracker.key(after), after.used
                        known = reached.get(key)
                        reached[key] = next_cut, after, left.join(known[2]) if known else left
            if len(reached) > MAX_LAYER:
                raise GaveUp
            if not reached:
                self._note_progress(sum(cut), zone.choose())
            layer = list(reached.values())
        return ends

    def follow(
        self, initial: list[Config], zone: Zone, offsets: Offsets | None, last: float
    ) -> Attempt:
        """Takes the events by their corrected times. One that fails waits, or is moved back.

        It stops at a move that `offsets` do not allow. Without them, any in the zone is allowed.
        """
        point = Point(self.zero, initial)
        shift = offsets or self.zero
        failed: dict[TimedEvent, Point] = {}  # where each waiting event has first failed
        moved = set[tuple[TimedEvent, TimedEvent]]()

        recent = deque[Point]()

        def is_allowed(first: TimedEvent, second: TimedEvent) -> bool:
            return offsets is None or first.may_precede(second, offsets)

        while (heads := self.list_next(point.cut)) and min(x.event.seq for x in heads) <= last:
            heads.sort(key=lambda x: (x.rank - shift[x.node], x.event.seq))
            alternatives: list[Zone | None] = []
            if after := self._advance(point, heads, zone, failed):
                assert after.last
                if not (after.last in failed and point.last) or is_allowed(point.last, after.last):
                    failed.pop(after.last, None)
                    recent.append(point := after)
                    if len(recent) > KEPT_POINTS:
                        recent.popleft().previous = None
                    continue
                # Either it has waited for that event, or for another one, as for any of a quorum.
                helper, e = point.last, after.last
                too_late = zone.restrict(helper.node, e.node, helper.time - e.deadline - 1)
                alternatives += helper.restrict(zone, e), too_late
            for e, overtaken, earlier in self._move_back(failed, zone):
                if not is_allowed(e, overtaken):
                    alternatives.append(e.restrict(zone, overtaken))
                elif (e, overtaken) not in moved:
                    moved.add((e, overtaken))
                    point, failed = earlier, {}
                    break
            else:
                explained = min(sum(x.cut) for x in failed.values())
                return Attempt(explained, None, list(filter(None, alternatives)))
        return Attempt(sum(point.cut), point, [])

    def _advance(
        self, point: Point, heads: list[TimedEvent], zone: Zone, failed: dict[TimedEvent, Point]
    ) -> Point | None:
        """Takes the first event that the spec and the zone allow."""
        for n, e in enumerate(heads):
            if all(e.restrict(zone, waiting) for waiting in heads[:n]):
                if after := self._extend(point, e):
                    return after
                failed.setdefault(e, point)
        return None

    def _extend(self, point: Point, e: TimedEvent) -> Point | None:
        configs = self.take(point.configs, e)
        return Point(_add_event(point.cut, e), configs, e, point) if configs else None

    def _move_back(
        self, failed: dict[TimedEvent, Point], zone: Zone
    ) -> Iterable[tuple[TimedEvent, TimedEvent, Point]]:
        """Each failed event with the latest one before which it passes, and the point after it."""
        for e, start in failed.items():
            for overtaken, before in start.walk_back():
                if overtaken.node == e.node or not e.restrict(zone, overtaken):
                    break
                if after := self._extend(before, e):
                    yield e, overtaken, after
                    break


class Attempt(NamedTuple):
    explained: int  # events
    end: Point | None  # None if it has failed
    alternatives: list[Zone]  # parts of the zone in which an event that has failed may pass


def _list_first(heads: list[TimedEvent], zone: Zone) -> Iterator[tuple[TimedEvent, Zone]]:
    """The events that may precede the others, each with the offsets that allow this."""
    for e in heads:
        left: Zone | None = zone
        for later in heads:
            left = left and (left if later is e else e.restrict(left, later))
        if left:
            yield e, left


def _add_event(cut: Cut, e: TimedEvent) -> Cut:
    return (*cut[: e.node], cut[e.node] + 1, *cut[e.node + 1 :])
