"""Finds out whether a line is rejected only because the clocks of the nodes may differ."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from decimal import Decimal
from itertools import dropwhile, islice, starmap, takewhile
from math import inf
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.logs.events.binding import Binding, format_toml
from spectrace.logs.events.event import LogEvent, name_or_none
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.events.rotation import remove_rotation
from spectrace.logs.files.lines import Log
from spectrace.logs.files.times import UNITS
from spectrace.logs.validation.interleavings import GaveUp, Interleaver, Point, Stamped
from spectrace.logs.validation.plan_runner import TooManyInstances
from spectrace.logs.validation.request import Request
from spectrace.logs.validation.results import StopPoint
from spectrace.logs.validation.rules import EventRule
from spectrace.logs.validation.single_pass import READ_AHEAD
from spectrace.logs.validation.turns import Turns
from spectrace.logs.validation.validate import Validation

NEARBY_SECONDS = 10
NEARBY_EVENTS = 3_000  # that are read after the rejected one, within that time
MAX_TRIES = 12_000
MANY_OVERTAKEN = 8  # with more events within an `uncertainty`, its search is slow
MANY_EVENTS = 100  # fewer may fit constant offsets by chance
CONFIRMING_EVENTS = 200  # after the rejected one, which offsets have to explain too


class OtherOrders:
    """Tries other orders of the lines near a rejected one, with the search that has failed."""

    def __init__(self, validation: Validation, stopped: StopPoint, logs: list[Log]) -> None:
        self._validation = validation
        self._stopped = stopped
        self._logs = logs
        self._order = stopped.search.order
        self._binding: Binding = validation.binding

    def advise(self) -> list[str]:
        """A sentence and an `[order]` block, or nothing if no other order was found to help."""
        stopped, order = self._stopped, self._order
        is_by_lines = order.kind == "file" and not self._binding.order.checks_clocks
        if not (order.kind == "time" or is_by_lines) or self._binding.per or stopped.event.is_end:
            return []
        is_node = {x: self._is_node(x) for x in self._list_node_fields()}
        for field in sorted(is_node, key=lambda x: not is_node[x]):
            with suppress(GaveUp, TooManyInstances, UsageError):
                if advice := self._try_nodes(field, is_node[field]):
                    return advice
        return []

    def _list_node_fields(self) -> list[str]:
        """If the binding does not say what the node is, each field of `[names]` may be it."""
        if self._stopped.event.node is not None:
            return [self._binding.order.node]
        names = self._binding.names
        texts = [names["self"]] if "self" in names else names.values()
        return [x for text in texts if (x := text.rpartition("=")[2].strip()).isidentifier()]

    def _is_node(self, field: str) -> bool:
        """Does the binding say so, or are there several logs, and one for each of its values?"""
        if self._stopped.event.node is not None or "self" in self._binding.names:
            return True
        get_node = self._order.reader.read_leniently(field)
        events = self._read(0, self._stopped.event.seq + NEARBY_EVENTS)
        files = {(name_or_none(get_node(e.data)), e.origin.rpartition(":")[0]) for e, _ in events}
        pairs = {(node, remove_rotation(file)) for node, file in files if node is not None}
        return 1 < len(pairs) == len(dict(pairs)) == len({log for _, log in pairs})

    def _try_nodes(self, field: str, is_node: bool) -> list[str]:
        stopped, order = self._stopped, self._order
        get_node = order.reader.read_leniently(field)
        has_times = order.time(stopped.event.data) is not MISSING
        unit = order.find_unit(stopped.event, self._read_time(stopped.event)) if has_times else None
        nearby = NEARBY_SECONDS * 10 ** UNITS[unit] if unit else None

        def stamp(e: LogEvent, kind: EventRule) -> Stamped | None:
            """Nothing may overtake a line without a node or a time."""
            node, time = name_or_none(get_node(e.data)), self._read_time(e) if has_times else e.seq
            return None if node is None or time is None else Stamped(e, kind, node, time, time)

        past = list(takewhile(lambda x: stamp(x.event, x.kind), reversed(stopped.past)))
        starts = [(x.event.seq, [c for c in x.before if not c.waiting]) for x in reversed(past)]
        if not stopped.past:
            starts.append((0, self._validation.start(stopped.search)))
        starts.append((stopped.event.seq, [] if order.reorders else stopped.before))
        first, configs = next((x for x in starts if x[1]), starts[-1])
        stamped = takewhile(bool, starmap(stamp, self._list_events(first, nearby)))
        events = list(filter(None, stamped))
        if len({x.node for x in events}) < 2 or events[-1].event.seq < stopped.event.seq:
            return []
        times = [x.time for x in events]
        steps = Interleaver(stopped.search, events, nearby or max(times) - min(times))
        steps.allow(MAX_TRIES)
        end = steps.follow(configs, steps.whole, None, stopped.event.seq).end
        if end is None:
            return []
        claim = f"this line passes in another order of nearby lines with different `{field}`"
        if not has_times:
            return [claim, "log times or message ids, and name them in [order]"]
        if not is_node:
            condition = f"that holds only if each `{field}` is a machine with its own clock"
            return [claim, f"{condition}; then name that field as `node` in [order]"]
        with suppress(GaveUp):  # the following lines may need more
            further = stopped.event.seq + CONFIRMING_EVENTS
            end = steps.follow(configs, steps.whole, None, further).end or end
        lag, overtaken = _measure_moves(end)
        keys = self._binding.data().get("order", {}) | {"by": "time", "node": field}
        keys.pop("merge", None)
        if lag and (skew := self._find_skew(get_node, nearby, overtaken)):
            keys["max_offset"] = _format_time(skew, unit)
        elif lag:
            keys["uncertainty"] = _format_time(steps.to_time(lag), unit)
        lines = [f"{key} = {format_toml(value)}" for key, value in keys.items()]
        how = "replace the binding's [order] by" if "order" in self._binding.data() else ""
        advice = f"if their clocks may differ, {how or 'write in the binding'}:"
        return [claim, advice, "[order]", *lines]

    def _read_time(self, e: LogEvent) -> Any:
        order = self._order
        time = e.time if order.kind == "time" else order.read_time(order.time(e.data), False)
        return time if time is not None and abs(time) < inf else None

    def _list_events(
        self, first: int, nearby: float | None
    ) -> Iterator[tuple[LogEvent, EventRule]]:
        """The events from a position on. Times of an unknown unit make only a few lines nearby."""
        stopped = self._stopped
        known = [*((x.event, x.kind) for x in stopped.past), (stopped.event, stopped.kind)]
        known += (x for x in stopped.later if not x[0].is_end)
        yield from (x for x in known if x[0].seq >= first)
        last, end = known[-1][0], self._read_time(stopped.event) + nearby if nearby else -inf
        if len(stopped.later) >= READ_AHEAD and (self._read_time(last) or inf) < end:
            later = self._read(last.seq + 1, last.seq + NEARBY_EVENTS)
            yield from takewhile(lambda x: (self._read_time(x[0]) or inf) <= end, later)

    def _read(self, first: int, last: int | None) -> Iterator[tuple[LogEvent, EventRule]]:
        self._validation.follow(False)
        with suppress(UsageError):
            events = islice(self._validation.search(False).order.events(self._logs), first, last)
            yield from ((e, kind) for e in events if (kind := self._stopped.search.rules.kind(e)))

    def _find_skew(self, get_node: Any, nearby: float | None, overtaken: int) -> Decimal | None:
        """A limit within which constant offsets explain the log's start, if one is found."""
        stopped = self._stopped
        if not nearby or stopped.event.seq > NEARBY_EVENTS or self._binding.order.offsets:
            return None
        request = Request(Turns(self._validation), postponed=[])
        search = self._validation.prepare(request)
        events = [
            Stamped(e, kind, node, time, time)
            for e, _ in self._read(0, stopped.event.seq + NEARBY_EVENTS)
            if (node := name_or_none(get_node(e.data))) is not None
            if (kind := search.rules.kind(e)) and (time := self._read_time(e)) is not None
        ]
        if len(events) < MANY_EVENTS and overtaken <= MANY_OVERTAKEN:
            return None
        steps = Interleaver(search, events, nearby)
        steps.allow(MAX_TRIES + MAX_TRIES)
        last = stopped.event.seq + CONFIRMING_EVENTS
        zone = None
        with suppress(GaveUp):
            zone = steps.guess_offsets(self._validation.start(search), last)
        if not zone or not self._has_nodes(get_node):
            return None
        return steps.to_time(-min(map(min, zone.bounds)))

    def _has_nodes(self, get_node: Any) -> bool:
        """With offsets, each line from the first one with a time on needs a node."""
        events = dropwhile(lambda x: self._read_time(x[0]) is None, self._read(0, None))
        return all(name_or_none(get_node(e.data)) is not None for e, _ in events)


def _measure_moves(end: Point) -> tuple[int, int]:
    """By how much time, and by how many lines, an event was overtaken at most."""
    lag = overtaken = 0
    earliest = first = inf
    for e, _ in end.walk_back():
        earliest, first = min(earliest, e.time), min(first, e.event.seq)
        lag, overtaken = max(lag, e.time - int(earliest)), max(overtaken, e.event.seq - int(first))
    return lag, overtaken


def _format_time(time: Decimal, unit: str | None) -> str | float:
    """The next larger round number, since the rest of the log may need a little more."""
    time = time.scaleb(-UNITS[unit]) if unit else time
    power = Decimal(1).scaleb(time.adjusted())
    rounded = next(x * power for x in (2, 5, 10, 20) if x * power >= time * Decimal("1.25"))
    if unit is None:
        return int(rounded) if rounded >= 1 else float(rounded)
    return f"{rounded.normalize():f}s" if rounded >= 1 else f"{(rounded * 1000).normalize():f}ms"
