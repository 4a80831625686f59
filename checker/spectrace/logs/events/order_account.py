"""Finds what the clocks and times of a log leave open.

A log is accepted if any order of its events is. So a clock that says less than its author thinks
makes a pass easier: the lines of `b` may move anywhere if they have no clock, and nothing checks
the two events of `b` that `{"a": 2, "b": 2}` names if the file of `b` was not given.

Both classes see the events in the order of the search, and keep a few facts for each node.

Their findings are `NotChecked` entries, which the report of `validate` lists beside a pass.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from math import inf
from typing import Any

from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, format_count
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.tally import Tally


class ClockAccount:
    """Subtracts the events that the logs have from those that their vector clocks name."""

    def __init__(self) -> None:
        self._counts: dict[str, int] = {}  # node → its own count in its last event
        # node → the highest count that a clock named before the node reached it, and that event
        self._named: dict[str, tuple[int, LogEvent]] = {}
        self._gaps: dict[str, Tally] = {}  # by node, with the description of the first
        self._without_clock = Tally()
        self._uncounted = Counter[str]()  # node → its lines without a clock since the last with one
        self._first_counts: dict[str, int] = {}  # clocks may count from 0 or from 1
        self._has_order = False  # a clock names an event of another node

    def add_without_clock(self, event: LogEvent) -> None:
        self._without_clock.add(event.place)
        if str(event.node) in self._counts:  # a log may have any number of other names
            self._uncounted[str(event.node)] += len(event.lines)

    def add(self, event: LogEvent, clock: dict[str, int]) -> None:
        """Notes a gap in the node's own count, and the unseen events that the clock names."""
        counts = self._counts
        own = str(event.node)
        # Each line of a group may advance the clock.
        if clock[own] > counts.get(own, 0) + len(event.lines) + self._uncounted.pop(own, 0):
            before = " in its first line"
            if own in counts:
                before = f", but was {counts[own]} in its previous line"
            gap = f"{event.place}: the vector clock of {own} is {clock[own]}{before}"
            self._gaps.setdefault(own, Tally()).add(gap)
        counts[own] = clock[own]
        if not self._has_order:
            first = self._first_counts
            first.setdefault(own, clock[own])
            self._has_order = any(n >= first.get(x, 1) for x, n in clock.items() if x != own)
        for node, count in clock.items():
            if count > counts.get(node, 0) and count > self._named.get(node, (0,))[0]:
                self._named[node] = count, event

    def list_omissions(self, name: str, is_only_order: bool) -> Iterator[NotChecked]:
        """Yields what the clocks in the field `name` show to be missing, or leave unordered.

        `is_only_order`: neither the order of the lines nor their times count beside the clocks.
        """
        if is_only_order and len(self._counts) > 1 and not self._has_order:
            reason = "no clock names an event of another node, so the nodes may act in any order"
            remedy = "merge the clock of each received message"
            yield NotChecked(
                Unchecked.ORDER, "clocks", reason, remedy, Weight.REMARK, Cause.ASSUMED
            )
        remedy = "give the whole log of each node"
        for node, gaps in self._gaps.items():
            more = f" (and {gaps.count - 1:,} more such places)" if gaps.count > 1 else ""
            reason = gaps.first + more
            warning = f"{gaps.first}: are lines missing?{more}"
            yield NotChecked(
                Unchecked.CLOCK,
                f"gaps of {node}",
                reason,
                remedy,
                Weight.REMARK,
                Cause.LOST,
                warning=warning,
            )
        for node, (count, event) in self._named.items():
            if (missing := count - self._counts.get(node, 0) - self._uncounted[node]) > 0:
                reason = f"the clocks name {format_count(missing, 'event')} that no log has"
                yield NotChecked(
                    Unchecked.CLOCK,
                    f"end of {node}",
                    reason,
                    remedy,
                    Weight.REMARK,
                    Cause.LOST,
                    event.place,
                )
        if self._counts and (lines := self._without_clock).count:
            reason = f"no clock confirms the order of {format_count(lines.count, 'event')}"
            remedy = "give each line its node and its clock"
            yield NotChecked(
                Unchecked.CLOCK,
                f"lines without {name}",
                reason,
                remedy,
                Weight.REMARK,
                Cause.ASSUMED,
                lines.first,
            )


class TimeAccount:
    """Looks for two events of different nodes that their times put in order.

    That is the case if one is later than the other's deadline, its time plus the uncertainty.
    """

    def __init__(self) -> None:
        self._deadlines: dict[Any, float] = {}  # node → the earliest of its events
        self.has_order = False

    def add(self, event: LogEvent, own: Any) -> None:
        """Notes the time of an event. `own`: its node, or its file if files are merged."""
        if own is None:  # such as a header
            return
        deadlines = self._deadlines
        others = (deadline for node, deadline in deadlines.items() if node != own)
        self.has_order |= event.time > min(others, default=inf)
        deadlines[own] = min(event.deadline, deadlines.get(own, inf))
        if len(deadlines) > 2:  # the two earliest suffice, as one is of another node
            del deadlines[max(deadlines, key=deadlines.__getitem__)]

    def list_omissions(self, name: str) -> Iterator[NotChecked]:
        """Yields an entry if the times in the field `name` order no events of different nodes."""
        if len(self._deadlines) > 1 and not self.has_order:
            reason = "by their times, the events of different nodes may be in any order"
            remedy = f"give `uncertainty` in the unit of `{name}`, or log finer times"
            yield NotChecked(
                Unchecked.ORDER, "uncertainty", reason, remedy, Weight.REMARK, Cause.ASSUMED
            )
