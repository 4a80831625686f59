"""Puts the events of a log in a linear extension of their partial order.

The logs of a distributed system seldom fix one order of their events, and `validate` accepts them
if the spec allows any order that is possible. An event is a line, or a group of lines that counts
as atomic. The binding's `[order]` says what is known:

    by = "file"    the order of the lines; with `merge`, files are merged by their times
    by = "clock"   vector clocks; with `shuffled`, even the lines of one node are out of order
    by = "pairs"   each node's own order, and each send before its receipt
    by = "time"    timestamps, less each node's offset, which may be off by an `uncertainty`

`Ordering.events` streams one possible order, and the search (../validation/orders.py) derives
others from it by postponing events. `may_wait(e, f)` says whether e, which came first, may also
happen after f. It defines the partial order: an order of the events is possible if it reverses only
such pairs. For that test, pairs are turned into vector clocks, and times into deadlines. With an
uncertainty of 2, an event at time 10 has the deadline 12, and only events of other nodes up to that
time may overtake it.

On the way, events are marked if they contradict their clocks, or an `[[agree]]` rule of the
binding. order_account.py collects what the clocks and times leave open, for the report.
"""

from __future__ import annotations

import heapq
import re
from collections import defaultdict, deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from decimal import Decimal
from functools import cached_property, partial
from itertools import chain, groupby, zip_longest
from math import inf, ulp
from operator import attrgetter
from typing import Any

from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.machine import to_decimal
from spectrace.logs.events.binding import BY_TIME, Binding, read_duration
from spectrace.logs.events.causality import CausalOrder, PairClocks
from spectrace.logs.events.event import Grouping, LogEvent, name_or_none
from spectrace.logs.events.expressions import MISSING, FieldCompiler, Fields, Getter, key_of
from spectrace.logs.events.order_account import ClockAccount, TimeAccount
from spectrace.logs.files.lines import Log, LogLine
from spectrace.logs.files.times import NUMBER, UNITS, TimeReader
from spectrace.logs.look_alikes import is_same
from spectrace.logs.numbers import parse_float

DECIMAL = re.compile(r"-?\d+(\.\d+)?", re.ASCII)
INTEGERS = frozenset([int, bool])
MAX_READ_AHEAD = 20_000  # events read ahead to find the next one


class Ordering:
    """The order of events as the binding defines it, for a number of `files`.

    `node`, `clock`, `time` and the like are functions of an event's fields, which `reader` compiles
    from the binding's expressions. They return MISSING for an absent field.

    The cause of an event is one that its clock counts, or that sends the message that it
    receives. To put causes first, events are held back, but at most `max_read_ahead` of them. A
    caller that needs a certain order sets that to `inf`. Other callers look at `gave_up_waiting`
    and `misordered` after reading.
    """

    def __init__(self, binding: Binding, reader: FieldCompiler, files: int = 1) -> None:
        self.binding = binding
        self.reader = reader
        self.kind = binding.order.by
        if self.kind not in ("file", "clock", "time", "pairs"):
            raise binding.error(
                f"the order is by file, clock, time or pairs, not by `{self.kind}`", self.kind
            )
        # `OrderSection` in binding.py explains each of these.
        self.node = reader.read(binding.order.node)
        self.clock = reader.read(binding.order.clock)
        self.time = reader.read(binding.order.time)
        self.until = reader.read(binding.order.until)
        self.loose = reader.read(binding.order.loose)
        self.sent_id = reader.read(binding.order.sent)
        self.received_id = reader.read(binding.order.received)
        self.grouping = Grouping(binding, reader)
        self.agreement = Agreement(binding, reader)
        self.times = TimeReader()
        self._uncertainty = binding.order.uncertainty  # a text until the unit of the times is known
        self.offsets: dict[str, float] = {}  # by node, in that unit
        self.splits_nodes = bool(binding.order.offsets)  # the nodes are merged, and not the files
        for key in ("uncertainty", "offsets", "max_offset") if self.kind != "time" else ():
            if getattr(binding.order, key):
                what = f"`{key}` has no effect, as the order is by {self.kind}"
                raise binding.error(what, key, f"{BY_TIME}, or delete it")
        if binding.order.max_offset:  # ../validation/offsets.py replaces it by `offsets`
            what = "`max_offset` is only for `validate`, without --per and --follow"
            raise binding.error(what, "max_offset", "write the `offsets` that it finds instead")
        self.guesses: list[str] = []
        self.tables: set[int] = set()  # the numbers of the logs that are CSV
        self.by_time = False  # timestamps order the events that clocks leave concurrent
        self.ignore = [reader.read(x) for x in binding.ignore]
        merges = binding.order.merge and (
            self.kind == "file" or (self.kind == "clock" and not binding.order.shuffled)
        )
        # If files are merged, their times decide the order. All that stays open is the order of
        # events with equal times in different files.
        self.only_ties = merges
        self.reorders = files > 1 if merges else self.kind != "file"  # other orders may be possible
        if binding.order.tied_logs:
            self.only_ties = self.reorders = True
            self.guesses.append("lines of different logs with equal times may be in either order")
        # By pairs, these are the message ids that several nodes have sent so far. They order
        # nothing, as it is unknown which send was received.
        self.shared_ids: set[Any] = set()
        self.max_read_ahead: float = MAX_READ_AHEAD
        self.gave_up_waiting = False  # an event was yielded without its cause, which may come later
        self.misordered = False  # such a cause did come later
        self.clock_account = ClockAccount()
        self.time_account = TimeAccount()
        # A caller sets this if a restarted node may have forgotten the clocks of others. It turns
        # off the check that the entries of a node's clock only grow.
        self.forgets = False
        # By clock or pairs: the message ids of [send] and [receive]. In contrast, `sent_id` and
        # `received_id` are those of [order], for the order by time.
        self.sent: Callable[[Fields], list[Any]] | None = None
        self.received: Getter | None = None
        if self.kind == "pairs" and not (binding.send.id and binding.receive.id):
            raise binding.error(
                "an order by pairs needs the `id` of [send] and of [receive]", "pairs"
            )
        if self.kind in ("pairs", "clock") and binding.send.id and binding.receive.id:
            self.sent, self.received = self.message_ids

    def events(self, logs: Sequence[Iterable[LogLine]]) -> Iterator[LogEvent]:
        """Yields all events in one linear extension of the order.

        It is a pipeline of generators: read each log (`_events_of`), sort the events of each node
        if they are shuffled, merge the streams, and add the deadlines, clocks or clock errors that
        this kind of order needs. Last, each event gets its position `seq`, and is checked against
        `[[agree]]` and added to an account.
        """
        merge = self.binding.order.merge and len(logs) > 1
        # Are the files merged by their times alone?
        timed = self.kind == "time" or (merge and self.kind == "file")
        self.by_time = merge and self.kind == "clock" and not self.binding.order.shuffled
        streams = [self._events_of(log, n, timed, len(logs) > 1) for n, log in enumerate(logs)]
        if self.kind == "clock" and self.binding.order.shuffled:
            # The lines of a node may be in any file, so all files are read in turns, as one.
            streams = [
                self._sort_by_clocks(filter(None, chain.from_iterable(zip_longest(*streams))))
            ]
        if timed or self.kind != "file":
            ordered = self._merge(streams, timed)
        else:
            ordered = (e for stream in streams for e in stream)
        if self.kind == "time":
            ordered = self._with_deadlines(self._correct(ordered) if self.splits_nodes else ordered)
        elif self.kind == "pairs" and self.sent and self.received:
            ordered = map(PairClocks(self.sent, self.received, self.shared_ids).stamp, ordered)
        # This is set if the binding has no `by`, and a single log has vector clocks.
        elif self.binding.order.checks_clocks:
            ordered = self._with_clock_errors(ordered)
        elif self.binding.order.tied_logs:
            ordered = self._with_ties(ordered)
        statements: Statements = {}
        for n, e in enumerate(ordered):
            e.seq = n
            if self.agreement.rules and not self.is_ignored(e):
                e.conflict = self.agreement.conflict(e, statements)
            if self.only_ties:
                e.deadline = e.time
            if self.kind == "clock":
                self._count_clock(e, e.clock, may_move=len(logs) > 1)
            elif timed and not self.time_account.has_order and not self.is_ignored(e):
                self.time_account.add(e, e.source if self.only_ties else e.node)
            yield e

    def _correct(self, events: Iterator[LogEvent]) -> Iterator[LogEvent]:
        """Subtracts the offsets from the times, and merges the nodes by these."""
        by_node = defaultdict[Any, list[LogEvent]](list)
        given = self.binding.order.offsets
        for e in events:
            by_node[e.node].append(e)
            if self.is_ignored(e):
                e.time = -inf  # it must not hold back the later lines of its node
            elif e.node is None and e.time != -inf:
                what = f"{e.place}: this line has no `{self.binding.order.node}`"
                raise UsageError(what, "with offsets, `node` in [order] says whose clock it has")
            elif e.node is not None and abs(e.time) == inf:
                raise UsageError(f"{e.place}: with offsets, a time must be finite")
            elif e.node in given:
                if not self.offsets:
                    self.offsets = {node: self.to_unit(x, e) for node, x in given.items()}
                e.time = self._subtract_offset(e, e.time)
        for node in given.keys() - by_node.keys():
            what = f"no line is of the node `{node}`"
            raise self.binding.error(what, node, suggest_name(node, list(map(str, by_node))))
        return iter(heapq.merge(*by_node.values(), key=attrgetter("time")))

    def _subtract_offset(self, event: LogEvent, time: float) -> float:
        offset = self.offsets.get(event.node)
        return add_exactly(time, -to_decimal(offset)) if offset else time

    def check_nodes(self, logs: Sequence[Iterable[LogLine]]) -> None:
        """Raises UsageError if the binding has an `uncertainty`, but no line has a node."""
        order = self.binding.order
        events = chain.from_iterable(map(self.grouping.events, logs))
        if order.uncertainty and all(name_or_none(self.node(e.data)) is None for e in events):
            what = f"`uncertainty` has no effect, as no line has `{order.node}`"
            hint = "only lines of different nodes may swap; give their field as `node` in [order]"
            raise self.binding.error(what, "uncertainty", hint)

    def _with_ties(self, events: Iterator[LogEvent]) -> Iterator[LogEvent]:
        """Gives extracted events their logs, and equal times if they may be in either order.

        A paired line may receive what an earlier one has sent, so it gets a later time.
        """
        logs = self.binding.order.tied_logs
        moment = 0
        for _, tied in groupby(events, lambda e: e.data.get("ts", object())):
            moment += 1
            senders = set[int]()
            for e in tied:
                e.source = logs.get(e.origin.rpartition(":")[0], -1)
                if any("mid" in line.data or "sent_mid" in line.data for line in e.lines):
                    moment += bool(senders - {e.source})
                    senders.add(e.source)
                e.time = moment
                yield e

    def _count_clock(self, event: LogEvent, clock: dict[str, int], may_move: bool) -> None:
        """Adds an event to the account of clocks, which also lists the events that lack a clock.

        A line of no node, such as a header, is listed only if it `may_move`, that is, if other logs
        are merged with its own.
        """
        if clock:
            self.clock_account.add(event, clock)
        elif (may_move or event.node is not None) and not self.is_ignored(event):
            self.clock_account.add_without_clock(event)

    def _sort_by_clocks(self, events: Iterable[LogEvent]) -> Iterator[LogEvent]:
        """Sorts the events of each node of a shuffled log by the node's own entry in their clocks.

        The interleaving of the nodes stays: `a2 b1 a1` becomes `a1 b1 a2`. `places` has the nodes
        of the positions that are still to fill, and `held` a heap of the events of each node. A
        line without a clock stays after the previous line of its node.
        """
        places = deque[Any]()
        held: dict[Any, list[tuple[int, int, LogEvent]]] = defaultdict(list)
        # An event's count is its node's own entry in its clock. An entry of `held` is
        # (count, number in reading order, event).
        read: dict[Any, int] = {}  # node → its count in the line that was read last
        done: dict[Any, int] = {}  # and in the one that was yielded last

        def is_next(node: Any) -> bool:
            """Can the node's least event be yielded before more lines are read?

            It can if no count is missing before it, or if too many events are held. Without a limit
            on reading ahead, all lines are read first: clocks may count from 0 or from 1, so an
            event with the count 1 need not be the first.
            """
            follows = held[node][0][0] <= done.get(node, 0) + 1
            return self.max_read_ahead != inf and (follows or len(places) > self.max_read_ahead)

        def take() -> LogEvent:
            node = places.popleft()
            count, _, event = heapq.heappop(held[node])
            # A count that goes down shows that a later event of this node was yielded too early.
            self.gave_up_waiting |= count < done.get(node, count)
            done[node] = count
            return event

        for n, e in enumerate(events):
            read[e.node] = e.clock.get(str(e.node), read.get(e.node, 0))
            heapq.heappush(held[e.node], (read[e.node], n, e))
            places.append(e.node)
            while places and is_next(places[0]):
                yield take()
        while places:
            yield take()

    def _events_of(
        self, log: Iterable[LogLine], source: int, timed: bool, merged: bool
    ) -> Iterator[LogEvent]:
        """Yields the events of one log, with their nodes, clocks and times.

        `source` is the number of the log, and `merged` says that there are several. An ignored
        event needs no clock or time. `timed` says that times alone order the events.
        """
        last = -inf
        for e in self.grouping.events(log):
            e.node = name_or_none(self.node(e.data))
            e.source = source
            try:
                if self.kind == "clock":
                    e.clock = self._clock_of(e, merged)
                # The time of an ignored line must not hold back the lines after it in a merge.
                if (timed or self.by_time) and not (merged and self.is_ignored(e)):
                    last = self._time_of(e, last, log)
            except UsageError:
                if not self.is_ignored(e):
                    raise
            e.time = last if timed or self.by_time else 0.0
            yield e

    def list_uses(self, event: LogEvent) -> Iterator[Getter]:
        """Yields a getter for each value that the order takes from the fields of an event.

        The report of unread fields counts these as read.
        """
        yield self.grouping.read_keys
        yield lambda data: [x for x in self.agreement.content(data) if MISSING not in x]
        is_checked = self.binding.order.checks_clocks and self._read_own_clock(
            event.lines[-1].data, event.node
        )
        if is_checked or self.reorders:
            yield self.node
        if is_checked or (event.clock and self.kind == "clock"):
            # The clock of a group is that of its last line.
            yield lambda data: self.clock(data["last"] if len(event.lines) > 1 else data)
        if self.kind == "time":
            yield from (self.time, self.until, self.loose, self.sent_id, self.received_id)
        elif self.only_ties and self.reorders:
            yield self.time

    def _read_own_clock(self, data: Fields, node: Any) -> dict[str, int]:
        """The vector clock of a line; empty unless it is one, with an entry for the line's node."""
        clock = self.clock(data)
        is_clock = type(clock) is dict and INTEGERS.issuperset(map(type, clock.values()))
        return clock if is_clock and node in clock else {}

    def _with_clock_errors(self, events: Iterator[LogEvent]) -> Iterator[LogEvent]:
        """Marks the events of one file that happened before an earlier line, by their clocks."""
        own: dict[str, int] = {}  # node → its count in its last line
        known: dict[str, int] = {}  # node → its highest count in any line
        first: dict[str, LogEvent] = {}  # node → the first line with that count
        name = self.binding.order.clock
        for e in events:
            clock = self._read_own_clock(e.lines[-1].data, e.node)
            self._count_clock(e, clock, may_move=False)
            if clock:
                # The node's count differs from that in its last line, and yet an earlier line
                # already knew of it: b logs {"a": 2, "b": 1} before a logs {"a": 2}.
                is_early = own.get(e.node) != clock[e.node] <= known.get(e.node, -inf)
                # If the binding checks the clock's field, it may be a variable of the spec with
                # rules of its own, so it is not held against the order of the lines.
                if is_early and not any(name in log.checked_fields for log in self.reader.logs):
                    e.clock_error = (
                        f"its vector clock says that it happened before {first[e.node].place}; "
                        "if the lines are in order, as when clocks begin again after a restart, "
                        'write `by = "file"` in [order] of a binding; if they are not, '
                        "`shuffled = true`"
                    )
                own[e.node] = clock[e.node]
            for node, count in clock.items():
                if count > known.get(node, 0):
                    known[node] = count
                    first[node] = e
            yield e

    def is_ignored(self, e: LogEvent) -> bool:
        return any(condition(e.data) for condition in self.ignore)

    @cached_property
    def message_ids(self) -> tuple[Callable[[Fields], list[Any]], Getter]:
        """Two functions of an event's fields, for the ids of [send] and [receive] in the binding.

        The first returns the list of ids that the event sends. The second returns the id that it
        receives, or MISSING.
        """
        binding = self.binding
        reader = self.reader
        get_items = reader.read(binding.send.each)
        get_sent_id = reader.read(binding.send.id)
        get_received_id = reader.read(binding.receive.id)
        receives = reader.read(binding.receive.when)
        item_name = binding.send.as_

        def sent_ids(data: Fields) -> list[Any]:
            items = get_items(data)
            if not items or not isinstance(items, (list, tuple)):
                return []
            ids = []
            for item in items:
                sent_id = key_of(get_sent_id({**data, item_name: item}))
                if sent_id is not MISSING:
                    ids.append(sent_id)
            return ids

        def received_id(data: Fields) -> Any:
            return key_of(get_received_id(data)) if receives(data) else MISSING

        return sent_ids, received_id

    def _with_deadlines(self, events: Iterator[LogEvent]) -> Iterator[LogEvent]:
        """Sets the deadline of each event: how late it may have happened.

        An event is loose if it meets the condition `loose` of [order], which by default all do.
        It may then take effect up to the uncertainty after its end. Any other event may be late
        only because it has to follow the last loose event of its node, so it is bounded by that
        one's deadline too. If there is none, its deadline is -inf, and nothing overtakes it.
        """
        sent_ids: set[Any] = set()
        deadlines: dict[Any, float] = {}  # node → the deadline of its last loose event
        for event in events:
            sent_ids.add(key_of(self.sent_id(event.data)))
            received_id = key_of(self.received_id(event.data))
            # A receipt whose send has not been seen stays where it is.
            is_loose = self.loose(event.data) and (
                received_id is MISSING or received_id in sent_ids
            )
            own_deadline = self.find_deadline(event)
            if is_loose and not self.is_ignored(event):
                deadlines[event.node] = own_deadline
            event.deadline = min(own_deadline, deadlines.get(event.node, -inf))
            yield event

    def find_deadline(self, event: LogEvent) -> float:
        return _add_uncertainty(self.end_of(event), self.find_uncertainty(event))

    def find_uncertainty(self, event: LogEvent) -> float:
        """The uncertainty in the unit of the times, which the first event with a time decides."""
        if isinstance(self._uncertainty, str):
            if self.time(event.data) is MISSING or self.is_ignored(event):
                return 0
            self._uncertainty = self.to_unit(self._uncertainty, event, "uncertainty")
        return self._uncertainty

    def to_unit(self, duration: float | str, event: LogEvent, key: str = "offsets") -> float:
        """A duration in the unit of an event's time. Raises UsageError if that is unknown."""
        if not isinstance(duration, str):
            return duration
        name = self.binding.order.time
        if (unit := self.find_unit(event, event.time)) is None:
            what = f"{event.place}: the unit of `{name}` is unknown, as it is no date or Unix time"
            raise UsageError(what, f"give `{key}` as a number in that unit")
        is_guess = NUMBER.fullmatch(str(self.time(event.data)).strip()) and "UnixNano" not in name
        guess = f"for `{key}`, `{name}` is read as Unix time in {unit}"
        self.guesses += [guess] if is_guess and guess not in self.guesses else []
        scale: int = 10 ** UNITS[unit]
        return round((read_duration(duration) or 0) * scale, 9)

    def find_unit(self, event: LogEvent, time: float | None) -> str | None:
        """The unit of an event's time, if it is a date or a Unix time."""
        written = self.time(event.data)
        if time is None or (self.binding.order.time.endswith("UnixNano") and type(written) is int):
            return None if time is None else "ns"
        if not NUMBER.fullmatch(str(written).strip()):
            return "s"
        return next((x for x, n in UNITS.items() if 1e9 <= time / 10**n < 4e9), None)  # 2001-2096

    def end_of(self, event: LogEvent) -> float:
        """Returns the time by which an event had taken effect: its `until`, or else its time."""
        end = self.until(event.data)
        if end is MISSING or end is None or self.is_ignored(event):
            return event.time
        is_start_a_text = isinstance(self.time(event.data), str)
        end = self.read_time(end, keeps_unit=event.source in self.tables or not is_start_a_text)
        if end is None:
            raise UsageError(
                f"{event.place}: `{self.binding.order.until}` is neither a number nor a date"
            )
        return max(self._subtract_offset(event, end), event.time)

    def _clock_of(self, event: LogEvent, merged: bool) -> dict[str, int]:
        """Returns the vector clock of an event, which is empty if it has no clock or no node.

        `merged` says that there are several logs. Raises UsageError for a malformed clock.
        """
        clock = self.clock(event.lines[-1].data)
        if merged and clock and event.node is None:
            order = self.binding.order
            raise UsageError(
                f"{event.place}: the line has `{order.clock}`, but no `{order.node}`",
                "to order several logs, a line with a vector clock must name its node",
            )
        if clock is MISSING or event.node is None:
            return {}
        if not isinstance(clock, dict) or not INTEGERS.issuperset(map(type, clock.values())):
            raise UsageError(
                f"{event.place}: `{self.binding.order.clock}` is not a vector clock: "
                "an object with a number for each node"
            )
        if str(event.node) not in clock:
            raise UsageError(
                f"{event.place}: the vector clock has no entry for `{event.node}` itself"
            )
        return clock

    def _time_of(self, event: LogEvent, last: float, log: Iterable[LogLine]) -> float:
        """Returns the time of an event, and notes in `tables` whether its log is CSV.

        An event without a time gets `last`, that of its predecessor, if it has no node, like a
        header, or if times only order what clocks leave concurrent (`by_time`). Otherwise that is a
        UsageError.
        """
        if isinstance(log, Log) and log.columns:
            self.tables.add(event.source)
        written = self.time(event.data)
        t = self.read_time(written, keeps_unit=event.source in self.tables)
        is_absent = written is MISSING or (self.by_time and written is None)
        if is_absent and (self.by_time or event.node is None):
            return last
        if written is MISSING:
            what = f"{event.place}: this line has no `{self.binding.order.time}`"
            raise UsageError(what, "`time` in [order] names the field that orders the lines")
        if t is None:
            raise UsageError(
                f"{event.place}: `{self.binding.order.time}` is neither a number nor a date",
                "dates are written as in ISO 8601",
            )
        return t

    def read_time(self, t: Any, keeps_unit: bool) -> float | None:
        """Converts a logged time to a number, or returns None if it is none (NaN included).

        A number stays as it is. A text becomes seconds: it is a date, or a number whose unit
        `TimeReader` guesses from its size. With `keeps_unit`, a number in a text is not scaled,
        since it stands beside plain ones, as `1.50` and `1.5` do in a table.
        """
        if isinstance(t, str):
            is_number = keeps_unit and DECIMAL.fullmatch(t)
            return parse_float(t) if is_number else self.times.read_exactly(t)
        return t if isinstance(t, int | float) and type(t) is not bool and t == t else None

    def _merge(self, streams: list[Iterator[LogEvent]], timed: bool) -> Iterator[LogEvent]:
        """Merges streams of events into one, by their times if `timed`, and else with causes first.

        For the latter, `CausalOrder` (causality.py) holds the events that were read, in a queue for
        each file or node. An event is *ready* when it heads its queue and its causes were yielded.
        Each turn of the loop reads until `first` finds a ready event, and `take` removes that. If
        the streams end or `max_read_ahead` is reached before, `forced` picks one that is not ready.
        """
        if timed:
            yield from heapq.merge(*streams, key=attrgetter("time"))
            return
        causal = CausalOrder(self.kind, self.sent, self.received, self.forgets)
        live = list(enumerate(streams))  # the streams that have not ended, with their numbers
        by_node = self.kind == "pairs" or self.binding.order.shuffled
        while True:
            # A single stream bypasses the queues for as long as it is in causal order.
            if len(live) == 1 and not causal.waiting and not self.by_time:
                n, stream = live[0]
                for first in stream:
                    if not causal.take_at_once(first):
                        causal.add(first, first.node if by_node else n)
                        break
                    yield first
            if self.by_time:  # the next event of each file is needed to compare times
                for n, s in live:
                    if not causal.waits(n) and (head := next(s, None)) is not None:
                        causal.add(head, n)
            event = causal.first()
            # Read ahead until an event is ready. Failing that, one is taken without its cause.
            while event is None and live and causal.waiting < self.max_read_ahead:
                for n, s in list(live):
                    head = next(s, None)
                    if head is None:
                        live.remove((n, s))
                    else:
                        causal.add(head, head.node if by_node else n)
                event = causal.first()
            if event is None:
                event = causal.forced()
                if event is None:
                    return
                # The missing cause may be among the unread lines. If it turns up,
                # `causal.misordered` becomes true.
                if live:
                    self.gave_up_waiting = True
                    causal.note_skipped_causes(event)
            causal.take(event)
            self.misordered = causal.misordered
            yield event

    def may_swap(self, e: LogEvent, f: LogEvent) -> bool:
        return self.may_wait(e, f) if e.seq < f.seq else self.may_wait(f, e)

    def may_wait(self, e: LogEvent, f: LogEvent) -> bool:
        """May e, which was yielded before f, happen after f?"""
        # `unsent_id` is an id that e receives, although its clock knows no send of it. Such a
        # receipt must not wait for a later send of that id.
        if not self.reorders or f.is_end or f.time > e.deadline or e.unsent_id in f.sent_ids:
            return False
        # An event of no node keeps its place in its file, and by time also among all events.
        if e.node is None or f.node is None:
            if self.kind == "time" or e.source == f.source:
                return False
        elif e.node == f.node or (self.only_ties and e.source == f.source):
            return False
        # If the clock of f has reached the count that e has for its own node, e is a cause of f.
        return not e.clock or f.clock.get(str(e.node), -inf) < e.clock[str(e.node)]


def add_exactly(time: float, change: Decimal) -> float:
    """Adds without rounding, so that times which become equal are equal."""
    exact = to_decimal(time) + change
    return int(exact) if exact == exact.to_integral_value() else parse_float(str(exact))


def _add_uncertainty(time: float, uncertainty: float) -> float:
    """Adds an uncertainty to a time, rounding up, so that 1.002 is within 0.002 of 1.0.

    Whole numbers stay exact.
    """
    if type(time) is int and float(uncertainty).is_integer():
        return time + int(uncertainty)
    if not uncertainty:
        return time
    if type(time) is not float:  # it has more digits than a float
        return parse_float(str(to_decimal(time) + to_decimal(uncertainty)))
    latest = time + uncertainty
    return latest + ulp(latest) if time != -inf else latest


Statements = dict[tuple[int, Any], tuple[Any, str]]  # see `Agreement.conflict`


class Agreement:
    """Checks the [[agree]] rules of a binding: lines with the same key must have the same value."""

    def __init__(self, binding: Binding, reader: FieldCompiler) -> None:
        read = partial(reader.read_value, only_warns=True)  # these apply to every kind of line
        self.rules = [(a, read(a.of), read(a.field)) for a in binding.agree]
        self.applied: set[int] = set()  # the numbers of the rules that have compared two lines

    def content(self, data: Fields) -> list[tuple[Any, Any]]:
        """The key and the value that each rule reads from a line."""
        return [(key_of(of(data)), field_(data)) for _, of, field_ in self.rules]

    def conflict(self, event: LogEvent, statements: Statements) -> str:
        """Describes how an event contradicts an earlier one; returns "" if it does not.

        `statements` maps (number of a rule, key) to the value and the place of the first event with
        that key. This event is added to it where it is the first.
        """
        for n, (key, value) in enumerate(self.content(event.data)):
            if key is MISSING or value is MISSING:
                continue
            if (n, key) in statements:
                self.applied.add(n)
            before, place = statements.setdefault((n, key), (value, event.place))
            if not is_same(before, value):
                rule = self.rules[n][0]
                return (
                    f"`{rule.field}` is {value} here, but {before} at {place}, "
                    f"where `{rule.of}` is the same"
                )
        return ""
