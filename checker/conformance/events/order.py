"""Puts the events of a log in one order that agrees with what is known of it: one linear extension of a partial order.

`Ordering.events` streams such an order.  `may_wait(e, f)` says whether e, which came first, may also happen after f, so that the
search can try other orders.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any

from spectrace.checker.conformance.events.binding import Binding
from spectrace.checker.conformance.events.causality import CausalOrder
from spectrace.checker.conformance.events.event import Event, Grouping, hashable
from spectrace.checker.conformance.events.expressions import MISSING, Fields, Getter, Reader, key_of
from spectrace.checker.conformance.logs.lines import Line
from spectrace.checker.conformance.logs.times import Times
from spectrace.checker.settings import Mistake

MAX_READ_AHEAD = 20_000  # events read ahead to find the next one


class Ordering:
    """The order of events as the binding defines it."""

    def __init__(self, binding: Binding, reader: Reader) -> None:
        self.binding, self.kind = binding, binding.order.by
        if self.kind not in ("file", "clock", "time", "pairs"):
            raise binding.mistake(f"the order is by file, clock, time or pairs, not by `{self.kind}`", self.kind)
        self.node, self.clock, self.time = (reader.read(x) for x in (binding.order.node, binding.order.clock, binding.order.time))
        self.loose, self.sent_id, self.received_id = (
            reader.read(x) for x in (binding.order.loose, binding.order.sent, binding.order.received)
        )
        self.grouping, self.agreement = Grouping(binding, reader), Agreement(binding, reader)
        self.times = Times()
        self.by_time = False  # timestamps order the events that clocks leave concurrent
        self.slack: float | None = None  # the largest step back in time between events; None: unknown
        self.gaps: list[str] = []  # places where a node's clock skips a line
        self.forgets = False  # a restarted node may have forgotten the clocks of others
        self.sent: Callable[[Fields], list[Any]] | None = None
        self.received: Getter | None = None
        if self.kind == "pairs" and not (binding.send.id and binding.receive.id):
            raise binding.mistake("an order by pairs needs the `id` of [send] and of [receive]", "pairs")
        if self.kind in ("pairs", "clock") and binding.send.id and binding.receive.id:
            self.sent, self.received = _ids(binding, reader)

    def events(self, logs: Sequence[Iterable[Line]]) -> Iterator[Event]:
        """All events in one linear extension of the order."""
        merge = self.binding.order.merge and len(logs) > 1
        timed = self.kind == "time" or (merge and self.kind == "file")
        self.by_time = merge and self.kind == "clock" and not self.binding.order.shuffled
        streams = [self._events_of(log, timed) for log in logs]
        ordered = self._merged(streams, timed) if timed or self.kind != "file" else (e for s in streams for e in s)
        ids: set[Any] = set()
        statements: Statements = {}
        for n, e in enumerate(ordered):
            e.seq = n
            e.conflict = self.agreement.conflict(e, statements)
            if self.kind == "time":
                ids.add(key_of(self.sent_id(e.data)))
                got = key_of(self.received_id(e.data))
                e.fixed = not self.loose(e.data) or (got is not MISSING and got not in ids)
            yield e

    def _events_of(self, log: Iterable[Line], timed: bool) -> Iterator[Event]:
        """The events of one log, with their nodes, clocks and times."""
        last = 0.0
        for e in self.grouping.events(log):
            e.node = hashable(self.node(e.data))
            if self.kind == "clock":
                e.clock = self._clock_of(e)
                if self.by_time and (t := self._seconds(e)) is not None:
                    last = t
                e.time = last
            elif timed:
                e.time = last = self._time_of(e, last)
            yield e

    def _clock_of(self, e: Event) -> dict[str, int]:
        clock = self.clock(e.lines[-1].data)
        if clock is MISSING or e.node is None:
            return {}
        if not isinstance(clock, dict) or not all(isinstance(n, int) for n in clock.values()):
            raise Mistake(f"{e.place}: `{self.binding.order.clock}` is not a vector clock: an object with a number for each node")
        if str(e.node) not in clock:
            raise Mistake(f"{e.place}: the vector clock has nothing for `{e.node}` itself")
        return clock

    def _time_of(self, e: Event, last: float) -> float:
        """The time of an event.  An event of no node, such as a header, may have none: then it has that of its predecessor."""
        t = self._seconds(e)
        if t is None and e.node is None and self.time(e.data) is MISSING:
            return last
        if t is None:
            raise Mistake(
                f"{e.place}: `{self.binding.order.time}` is neither a number nor a date", "dates are written as in ISO 8601"
            )
        return t

    def _seconds(self, e: Event) -> float | None:
        """The time of an event, if it has one: a number as it is, a date in seconds."""
        t = self.time(e.data)
        if isinstance(t, str):
            return self.times.read(t)
        return t if isinstance(t, int | float) and t == t else None

    def _merged(self, streams: list[Iterator[Event]], timed: bool) -> Iterator[Event]:
        """Merges the queues of files or nodes, yielding each event as soon as it is ready."""
        if timed:
            yield from _by_time(streams)
            return
        causal, live = CausalOrder(self.kind, self.sent, self.received, self.forgets, self.gaps), list(enumerate(streams))
        by_node = self.kind == "pairs" or self.binding.order.shuffled
        while True:
            if self.by_time:  # the next event of each file is needed to compare times
                for n, s in live:
                    if not causal.waits(n) and (found := next(s, None)) is not None:
                        causal.add(found, n)
            e = causal.first()
            while e is None and live and causal.waiting < MAX_READ_AHEAD:
                for n, s in list(live):
                    found = next(s, None)
                    if found is None:
                        live.remove((n, s))
                    else:
                        causal.add(found, found.node if by_node else n)
                e = causal.first()
            if e is None:
                e = causal.forced()
                if e is None:
                    return
            causal.take(e)
            yield e

    def may_wait(self, e: Event, f: Event) -> bool:
        """May e, which was yielded before f, happen after f?"""
        if self.kind == "file" or e.node is None or f.node is None or e.node == f.node:
            return False
        if self.kind == "time":
            return f.time - e.time <= self.binding.order.uncertainty
        return self.kind == "pairs" or not e.clock or f.clock.get(str(e.node), 0) < e.clock[str(e.node)]

    def is_due(self, e: Event, f: Event) -> bool:
        """Must e have happened before all events from f on?"""
        return self.slack is not None and f.time - e.time > self.binding.order.uncertainty + self.slack

    def disorder(self, logs: Sequence[Iterable[Line]]) -> float:
        """The largest step back in time: the most by which the time of an event lies before that of one yielded earlier."""
        last = worst = 0.0
        for e in self.events(logs):
            worst, last = max(worst, last - e.time), max(last, e.time)
        return worst

    def may_follow(self, e: Event, f: Event) -> bool:
        """May f be postponed while e is postponed?  Within one node, only if f lies within the uncertainty of e."""
        return e.node != f.node or (self.kind == "time" and f.time - e.time <= self.binding.order.uncertainty)


Statements = dict[tuple[int, Any], tuple[Any, str]]  # (rule, key) → field and place


class Agreement:
    """[[agree]], compiled: lines with the same key must have the same value."""

    def __init__(self, binding: Binding, reader: Reader) -> None:
        self.rules = [(a, reader.read(a.of), reader.read(a.field)) for a in binding.agree]
        self.ignored = [reader.read(x) for x in binding.ignore] if self.rules else []

    def content(self, data: Fields) -> list[tuple[Any, Any]]:
        """The key and the value that each rule reads from a line."""
        return [(key_of(of(data)), field_(data)) for _, of, field_ in self.rules]

    def conflict(self, e: Event, statements: Statements) -> str:
        """How an event contradicts an earlier one, "" if it does not.  Adds what the event says to `statements`."""
        if not self.rules or any(x(e.data) is True for x in self.ignored):
            return ""
        for n, (key, value) in enumerate(self.content(e.data)):
            if key is MISSING or value is MISSING:
                continue
            before, place = statements.setdefault((n, key), (value, e.place))
            if before != value:
                rule = self.rules[n][0]
                return f"`{rule.field}` is {value} here, but {before} at {place}, where `{rule.of}` is the same"
        return ""


def _by_time(streams: list[Iterator[Event]]) -> Iterator[Event]:
    import heapq

    yield from heapq.merge(*streams, key=lambda e: e.time)


def _ids(binding: Binding, reader: Reader) -> tuple[Callable[[Fields], list[Any]], Getter]:
    """The ids that an event sends, and the one that it receives, as functions."""
    s, r = binding.send, binding.receive
    each, one, got, when = reader.read(s.each), reader.read(s.id), reader.read(r.id), reader.read(r.when)

    def sent(data: Fields) -> list[Any]:
        items = each(data)
        ids = [key_of(one({**data, s.as_: x})) for x in items] if isinstance(items, list) else []
        return [x for x in ids if x is not MISSING]

    return sent, lambda data: key_of(got(data)) if when(data) else MISSING
