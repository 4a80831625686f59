"""Finds the next event of a log that is ordered by vector clocks, or by send/receive pairs.

There is one queue of events for each file or node. The head of a queue is either ready, or waits
for one thing: a message to be sent, or another node's clock to reach a count. So each event is
examined only a few times, however many queues there are.
"""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Callable
from heapq import heappop, heappush
from typing import Any

from spectrace.conformance.events.event import LogEvent
from spectrace.conformance.events.expressions import MISSING, Fields, Getter

Heap = list[tuple[Any, int, LogEvent]]


class CausalOrder:
    """What has happened so far (the last clock of each node, and the messages sent), and the queues
    of waiting events.

    `by`: "clock" or "pairs".
    `sent`, `received`: the message ids of an event.
    `forgets`: a restarted node may have forgotten the clocks of others.
    `gaps`: collects the places where a line of a node is missing.
    """

    def __init__(
        self,
        by: str,
        sent: Callable[[Fields], list[Any]] | None,
        received: Getter | None,
        forgets: bool,
        gaps: list[str],
    ) -> None:
        self.by = by
        self.sent = sent
        self.received = received
        self.forgets = forgets
        self.gaps = gaps
        # how many events are queued, and how many were ever added
        self.waiting = 0
        self.read = 0
        self.last: dict[str, int] = {}  # node → its own count in its last event
        self.clocks: dict[str, dict[str, int]] = {}
        self.ids: set[Any] = set()  # the ids of messages that were sent
        # by clock: the clock of each message in flight
        self.message_clocks: dict[Any, dict[str, int]] = {}
        self.queues: dict[Any, deque[LogEvent]] = {}
        self.ready: Heap = []  # events that can be next, by time
        self.heads: Heap = []  # the first event of each queue, in the order they were read
        self.for_id: dict[Any, list[LogEvent]] = defaultdict(list)  # events that wait for a message
        # events that wait for a node's clock to reach a count
        self.for_count: dict[str, Heap] = defaultdict(list)
        # the queued events of each node, by their own count
        self.own: dict[str, Heap] = defaultdict(list)
        # node → the count up to which it was not waited for
        self.skipped_counts: dict[str, int] = {}
        self.skipped_ids: set[Any] = set()  # messages that were not waited for
        self.misordered = False  # an event was taken before its cause, which was added later

    def waits(self, key: Any) -> bool:
        """Is there an event in this queue?"""
        return bool(self.queues.get(key))

    def add(self, e: LogEvent, key: Any) -> None:
        self.read += 1
        self.waiting += 1
        e.seq = self.read
        e.queue = key
        queue = self.queues.setdefault(key, deque())
        queue.append(e)
        if e.clock:
            heappush(self.own[str(e.node)], (e.clock[str(e.node)], e.seq, e))
        if len(queue) == 1:
            self._add_head(e)
        if self.skipped_counts or self.skipped_ids:
            self.misordered |= self._was_skipped(e)

    def note_skipped_causes(self, e: LogEvent) -> None:
        """Remembers what an event waits for, as it is taken although more events are to come."""
        if self.by == "pairs" and self.received:
            self.skipped_ids.add(self.received(e.data))
        for node, count in e.clock.items():
            if node != str(e.node):
                self.skipped_counts[node] = max(count, self.skipped_counts.get(node, count))

    def _was_skipped(self, e: LogEvent) -> bool:
        if self.by == "pairs" and self.sent:
            return not self.skipped_ids.isdisjoint(self.sent(e.data))
        node = str(e.node)
        return (
            node in e.clock
            and node in self.skipped_counts
            and e.clock[node] <= self.skipped_counts[node]
        )

    def _add_head(self, e: LogEvent) -> None:
        heappush(self.heads, (e.seq, e.seq, e))
        self._register(e)

    def _register(self, e: LogEvent) -> None:
        """Registers the head of a queue as ready, or under the message or count that it waits
        for.
        """
        if e.finished:  # it was forced while it waited
            return
        if self.by == "pairs" and self.received:
            got = self.received(e.data)
            if got is not MISSING and got not in self.ids:
                self.for_id[got].append(e)
                return
        else:
            for n, k in e.clock.items():
                if self.last.get(n, 0) < k and n != str(e.node):
                    heappush(self.for_count[n], (k, e.seq, e))
                    return
        heappush(self.ready, (e.time, e.seq, e))

    def take(self, e: LogEvent) -> None:
        """Takes an event from the head of its queue: it happens now."""
        self.waiting -= 1
        e.finished = True
        queue = self.queues[e.queue]
        queue.popleft()
        _top(self.heads)  # drops finished events
        if queue:
            self._add_head(queue[0])
        if e.clock:
            self._advance_clock(e)
        elif self.sent and self.by == "pairs":
            for mid in self.sent(e.data):
                self.ids.add(mid)
                for other in self.for_id.pop(mid, ()):
                    self._register(other)

    def _advance_clock(self, e: LogEvent) -> None:
        """Checks an event's clock against its node's previous clock and the received message's,
        then wakes the waiting events.
        """
        node = str(e.node)
        count = e.clock[str(e.node)]
        _top(self.own[node])
        if node in self.last and count <= self.last[node]:
            e.clock_error = (
                f"the vector clock of {node} does not advance: it is {count}, "
                f"and was {self.last[node]} before"
            )
        elif (before := self.last.get(node)) is not None and count > before + 1:
            self.gaps.append(
                f"{e.place}: the vector clock of {node} is {count}, "
                f"and was {before} in its line before"
            )
        if not self.forgets:
            e.clock_error = e.clock_error or _clock_behind(
                e.clock, self.clocks.get(node, {}), "as before"
            )
        self.last[node] = count
        self.clocks[node] = e.clock
        if self.sent and self.received:
            self._check_message_clock(e, self.received(e.data))
            e.sent_ids = tuple(self.sent(e.data))
            for mid in e.sent_ids:  # of several sends of one id, a receipt need only know the first
                if mid not in self.ids:
                    self.ids.add(mid)
                    self.message_clocks[mid] = e.clock
        waiting = self.for_count.get(node)
        while waiting and waiting[0][0] <= count:
            self._register(heappop(waiting)[2])

    def _check_message_clock(self, e: LogEvent, mid: Any) -> None:
        sent_at = self.message_clocks.pop(mid, {})
        e.clock_error = e.clock_error or _clock_behind(
            e.clock, sent_at, "as where the message was sent"
        )
        if mid is not MISSING and mid not in self.ids:
            e.unsent_id = mid

    def first(self) -> LogEvent | None:
        """The next event that is ready: the earliest, if there are times, else the one that was
        read first.
        """
        return _top(self.ready)

    def forced(self) -> LogEvent | None:
        """The next event when none is ready: the first that waits for no queued event (its
        predecessors are missing from the logs), else the first that was read. May set its
        `log_truncated` or `clock_error`.
        """
        first = _top(self.heads)
        passed = []
        candidate = None
        while candidate is None and (e := _top(self.heads)) is not None:
            passed.append(heappop(self.heads))
            if e.clock and not any(
                self._is_queued(n, k) for n, k in e.clock.items() if n != str(e.node)
            ):
                candidate = e
        for entry in passed:
            heappush(self.heads, entry)
        if candidate is not None:
            missing = [
                n
                for n, k in candidate.clock.items()
                if self.last.get(n, 0) < k and n != str(candidate.node)
            ]
            candidate.log_truncated = not any(_top(self.own[n]) for n in missing)
        elif first is not None and first.clock:
            first.clock_error = (
                f"its vector clock says that it happened after {self._queued_cause(first)}, "
                "which comes later in the log"
            )
        return candidate or first

    def _is_queued(self, node: str, count: int) -> bool:
        """Is an event of this node, up to this count, still queued?"""
        e = _top(self.own[node])
        return e is not None and e.clock[node] <= count

    def _queued_cause(self, e: LogEvent) -> str | None:
        """A queued event that happened before e."""
        before = (
            _top(self.own[n])
            for n, k in e.clock.items()
            if n != str(e.node) and self._is_queued(n, k)
        )
        return min(((f.seq, f.place) for f in before if f), default=(0, None))[1]


class PairClocks:
    """Gives vector clocks to events that are ordered by pairs.

    `shared_ids`: collects the ids that several nodes send. These order nothing, as it is unknown
    which send was received.
    """

    def __init__(
        self, sent: Callable[[Fields], list[Any]], received: Getter, shared_ids: set[Any]
    ) -> None:
        self.sent = sent
        self.received = received
        self.shared_ids = shared_ids
        self.clocks: dict[str, dict[str, int]] = {}  # node → the clock of its last event
        self.first_sends: dict[Any, tuple[str, dict[str, int]]] = {}  # id → sender and clock

    def stamp(self, e: LogEvent) -> LogEvent:
        """Sets the clock of the next event."""
        if e.node is None:
            return e
        node = str(e.node)
        clock = dict(self.clocks.get(node, {}))
        message_id = self.received(e.data)
        if message_id in self.first_sends and message_id not in self.shared_ids:
            for other, count in self.first_sends[message_id][1].items():
                clock[other] = max(count, clock.get(other, 0))
        clock[node] = clock.get(node, 0) + 1
        for message_id in self.sent(e.data):
            sender, _ = self.first_sends.setdefault(message_id, (node, clock))
            if sender != node:
                self.shared_ids.add(message_id)
        e.clock = clock
        self.clocks[node] = clock
        return e


def _top(heap: Heap) -> LogEvent | None:
    """The first unfinished event of a heap."""
    while heap and heap[0][2].finished:
        heappop(heap)
    return heap[0][2] if heap else None


def _clock_behind(clock: dict[str, int], known: dict[str, int], how: str) -> str:
    """An error message if `clock` is behind `known` in some component, else ""."""
    for n, k in known.items():
        if clock.get(n, 0) < k:
            return (
                f"its vector clock has {clock.get(n, 0)} for {n}, and must have at least {k}, {how}"
            )
    return ""
