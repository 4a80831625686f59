"""Finds the next event of a log that is ordered by vector clocks, or by send/receive pairs.

`validate` needs the events of all nodes in one sequence in which causes come before their effects.
order.py reads events and adds them here, and takes them out in such a sequence. An event of `a`
with the clock `{"a": 3, "b": 2}` is *ready* once the second event of `b` was taken. By pairs, an
event that receives the message 7 is ready once an event that sends 7 was taken.

There is one queue of events for each file or node. The head of a queue is either ready, or waits
for one thing: a message to be sent, or another node's clock to reach a count. So each event is
examined only a few times, however many queues there are.

If no event is ready, because a log is truncated or the limit of reading ahead is reached, one is
*forced*: it is taken without its cause. If that cause turns up later, `misordered` tells the caller
that the sequence was wrong. Events that contradict their clocks are marked with a `clock_error`.
"""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Callable
from heapq import heappop, heappush
from typing import Any

from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import MISSING, Fields, Getter

# Entries are (sort key, number in reading order, event). Those of events that were taken are
# removed only when they reach the top (`_top`).
Heap = list[tuple[Any, int, LogEvent]]
SHUFFLED = "; if lines are written out of order, write `shuffled = true` in [order]"


class CausalOrder:
    """The queues of waiting events, and the clocks and messages of those that have happened.

    `by`: "clock" or "pairs".
    `sent`, `received`: given the fields of an event, these return the ids of the messages that it
    sends, and the id of the one that it receives or MISSING. By clock, they only serve for checks.
    `forgets`: a restarted node may have forgotten the clocks of others.

    The caller `add`s events, asks `first` or else `forced` for the next one, and passes that to
    `take`, which marks it `finished`. An event's *own count* is the entry of its clock for its own
    node. By pairs, the clocks of all events are empty.
    """

    def __init__(
        self,
        by: str,
        sent: Callable[[Fields], list[Any]] | None,
        received: Getter | None,
        forgets: bool,
    ) -> None:
        self.by = by
        self.sent = sent
        self.received = received
        self.forgets = forgets
        self.waiting = 0  # events that are queued
        self.read = 0  # events that were ever added
        self.last: dict[str, int] = {}  # node → its own count in its last event
        self.clocks: dict[str, dict[str, int]] = {}  # node → the clock of its last event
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
        # The causes that forced events have gone without. By clock, these are the events of each
        # node up to a count.
        self.skipped_counts: dict[str, int] = {}
        self.skipped_ids: set[Any] = set()  # messages that were not waited for
        self.misordered = False  # an event was taken before its cause, which was added later

    def waits(self, key: Any) -> bool:
        """Is there an event in this queue?"""
        return bool(self.queues.get(key))

    def add(self, event: LogEvent, key: Any) -> None:
        """Appends an event to the queue `key`, which is its node or the number of its file."""
        self.read += 1
        self.waiting += 1
        event.seq = self.read
        event.queue = key
        queue = self.queues.setdefault(key, deque())
        queue.append(event)
        if event.clock:
            heappush(self.own[str(event.node)], (event.clock[str(event.node)], event.seq, event))
        if len(queue) == 1:
            self._add_head(event)
        if self.skipped_counts or self.skipped_ids:
            self.misordered |= self._was_skipped(event)

    def take_at_once(self, event: LogEvent) -> bool:
        """Lets an event with a clock happen if it waits for nothing. No event may be queued.

        That is `add` and `take` without the queues, for logs that are in order. If it returns
        False, nothing has changed, and the event has to be added.
        """
        if not event.clock or self.skipped_counts:
            return False
        own = str(event.node)
        for node, count in event.clock.items():
            if self.last.get(node, 0) < count and node != own:
                return False
        self.read += 1
        event.finished = True
        self._advance_clock(event)
        return True

    def note_skipped_causes(self, event: LogEvent) -> None:
        """Remembers what an event waits for, as it is taken although more events are to come."""
        if self.by == "pairs" and self.received:
            self.skipped_ids.add(self.received(event.data))
        for node, count in event.clock.items():
            if node != str(event.node):
                self.skipped_counts[node] = max(count, self.skipped_counts.get(node, count))

    def _was_skipped(self, event: LogEvent) -> bool:
        """Is this new event the cause of one that was forced?"""
        if self.by == "pairs" and self.sent:
            return not self.skipped_ids.isdisjoint(self.sent(event.data))
        node = str(event.node)
        return (
            node in event.clock
            and node in self.skipped_counts
            and event.clock[node] <= self.skipped_counts[node]
        )

    def _add_head(self, event: LogEvent) -> None:
        heappush(self.heads, (event.seq, event.seq, event))
        self._register(event)

    def _register(self, event: LogEvent) -> None:
        """Registers the head of a queue as ready, or under what it waits for."""
        if event.finished:  # it was forced while it waited
            return
        if self.by == "pairs" and self.received:
            message_id = self.received(event.data)
            if message_id is not MISSING and message_id not in self.ids:
                self.for_id[message_id].append(event)
                return
        else:
            for n, k in event.clock.items():
                if self.last.get(n, 0) < k and n != str(event.node):
                    heappush(self.for_count[n], (k, event.seq, event))
                    return
        heappush(self.ready, (event.time, event.seq, event))

    def take(self, event: LogEvent) -> None:
        """Takes an event from the head of its queue: it happens now."""
        self.waiting -= 1
        event.finished = True
        queue = self.queues[event.queue]
        queue.popleft()
        _top(self.heads)  # drops finished events
        if queue:
            self._add_head(queue[0])
        if event.clock:
            self._advance_clock(event)
        elif self.sent and self.by == "pairs":
            for message_id in self.sent(event.data):
                self.ids.add(message_id)
                for other in self.for_id.pop(message_id, ()):
                    self._register(other)

    def _advance_clock(self, event: LogEvent) -> None:
        """Checks and records an event's clock, and wakes the events that wait for it."""
        node = str(event.node)
        clock = event.clock
        count = clock[node]
        if queued := self.own.get(node):
            _top(queued)  # drops finished events
        before = self.last.get(node)
        if before is not None and count <= before:
            event.clock_error = (
                f"the vector clock of {node} does not advance: it is {count}, after {before}"
            )
            event.clock_error += SHUFFLED if count < before else ""
        if before is not None and not self.forgets and not event.clock_error:
            reason = "as in the previous event of its node"
            event.clock_error = _clock_behind(clock, self.clocks[node], reason)
        self.last[node] = count
        self.clocks[node] = clock
        if self.sent and self.received:
            if (received_id := self.received(event.data)) is not MISSING:
                self._check_message_clock(event, received_id)
            if sent_ids := self.sent(event.data):
                self._note_sends(event, sent_ids)
        waiting = self.for_count.get(node)
        while waiting and waiting[0][0] <= count:
            self._register(heappop(waiting)[2])

    def _check_message_clock(self, event: LogEvent, message_id: Any) -> None:
        """Checks that a receipt knows the clock of its send, and marks it if there was no send."""
        sent_at = self.message_clocks.pop(message_id, None)
        if sent_at and not event.clock_error:
            reason = "as in the event that sent the message"
            event.clock_error = _clock_behind(event.clock, sent_at, reason)
        if message_id not in self.ids:
            event.unsent_id = message_id

    def _note_sends(self, event: LogEvent, message_ids: list[Any]) -> None:
        event.sent_ids = tuple(message_ids)
        for message_id in message_ids:
            if message_id not in self.ids:  # of several sends, a receipt need only know the first
                self.ids.add(message_id)
                self.message_clocks[message_id] = event.clock

    def first(self) -> LogEvent | None:
        """The next event that is ready: the earliest by time, then the first that was read."""
        return _top(self.ready)

    def forced(self) -> LogEvent | None:
        """Chooses the next event when none is ready. May set its `log_truncated` or `clock_error`.

        That is the first head of a queue whose causes are missing from the logs. If each waits for
        a queued event, the logs contradict their clocks. In that case, and by pairs, it is the head
        that was read first.
        """
        first = _top(self.heads)
        # The heads are popped to visit them in reading order, and are all put back afterwards.
        passed = []
        candidate = None
        while candidate is None and (event := _top(self.heads)) is not None:
            passed.append(heappop(self.heads))
            if event.clock and not any(
                self._is_queued(n, k) for n, k in event.clock.items() if n != str(event.node)
            ):
                candidate = event
        for entry in passed:
            heappush(self.heads, entry)
        if candidate is not None:
            missing = [
                n
                for n, k in candidate.clock.items()
                if self.last.get(n, 0) < k and n != str(candidate.node)
            ]
            # If such a node has later events, its log has a gap and is not truncated.
            candidate.log_truncated = not any(_top(self.own[n]) for n in missing)
        elif first is not None and first.clock:
            first.clock_error = (
                f"its vector clock says that it happened after {self._queued_cause(first)}, "
                f"which comes later in the log{SHUFFLED}"
            )
        return candidate or first

    def _is_queued(self, node: str, count: int) -> bool:
        """Is an event of this node, up to this count, still queued?"""
        event = _top(self.own[node])
        return event is not None and event.clock[node] <= count

    def _queued_cause(self, event: LogEvent) -> str | None:
        """Returns the location of a queued event that happened before this one."""
        before = (
            _top(self.own[n])
            for n, k in event.clock.items()
            if n != str(event.node) and self._is_queued(n, k)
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

    def stamp(self, event: LogEvent) -> LogEvent:
        """Sets the clock of an event, and returns it. The events must come with their causes
        first."""
        if event.node is None:
            return event
        node = str(event.node)
        clock = dict(self.clocks.get(node, {}))
        message_id = self.received(event.data)
        if message_id in self.first_sends and message_id not in self.shared_ids:
            for other, count in self.first_sends[message_id][1].items():
                clock[other] = max(count, clock.get(other, 0))
        clock[node] = clock.get(node, 0) + 1
        for message_id in self.sent(event.data):
            sender, _ = self.first_sends.setdefault(message_id, (node, clock))
            if sender != node:
                self.shared_ids.add(message_id)
        event.clock = clock
        self.clocks[node] = clock
        return event


def _top(heap: Heap) -> LogEvent | None:
    """Drops the finished events from the top of a heap, and returns the first other one, if any."""
    while heap and heap[0][2].finished:
        heappop(heap)
    return heap[0][2] if heap else None


def _clock_behind(clock: dict[str, int], earlier: dict[str, int], reason: str) -> str:
    """An error message if `clock` is behind `earlier` in some component, else ""."""
    for node, count in earlier.items():
        if clock.get(node, 0) < count:
            return (
                f"its vector clock has {clock.get(node, 0)} for {node}, "
                f"but must have at least {count}, {reason}"
            )
    return ""
