"""What `spectrace.drive` returns with `threads`. A failure is shown with a lane for each thread."""

from __future__ import annotations

import linecache
import os
import textwrap
from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, field
from itertools import groupby
from typing import Any

from spectrace.report.text import STOPS
from spectrace.report.units import format_count, format_seconds
from spectrace.testing.concurrent.scheduler import FIRST_BACKGROUND
from spectrace.testing.concurrent.schedules import Event
from spectrace.testing.result import DriveResult

TEXT_WIDTH = 100
MIN_LANE_WIDTH = 30
MAX_STRETCH = 16  # lines of one thread in a row; of more, the middle is left out
MAX_LINES = 200


@dataclass(frozen=True)
class LaneEntry:
    thread: str
    kind: str
    """"call", "step", "wait" or "end"."""
    text: str


def describe_events(events: Sequence[Event]) -> list[LaneEntry]:
    entries = []
    events = [event for event in events if not _is_around_statement(event)]
    for number, stretch in groupby(events, key=lambda event: event.thread):
        is_caller = number < FIRST_BACKGROUND
        thread = f"thread {number}" if is_caller else f"background {number - FIRST_BACKGROUND + 1}"
        own = [LaneEntry(thread, event.kind, _describe(event)) for event in _merge(list(stretch))]
        for is_step, group in groupby(own, key=lambda entry: entry.kind in ("step", "wait")):
            entries += _abridge(list(group), MAX_STRETCH if is_step else MAX_LINES)
    return _abridge(entries, MAX_LINES)


def _is_around_statement(event: Event) -> bool:
    """psycopg locks its connection for each statement, which would bury the statements."""
    if event.kind != "step" or event.text not in ("acquire", "release") or event.place is None:
        return False
    return os.path.basename(os.path.dirname(event.place[0])) == "psycopg"


def _merge(events: list[Event]) -> Iterator[Event]:
    """Leaves out the further steps of a thread on one line."""
    for previous, event in zip([None, *events], events):
        is_same_line = previous and event.place and previous.place == event.place
        if not (is_same_line and event.kind == "step"):
            yield event


def _abridge(entries: list[LaneEntry], most: int) -> list[LaneEntry]:
    if len(entries) <= most + 1:
        return entries
    half = most // 2
    gap = LaneEntry(entries[half].thread, "step", f"… {len(entries) - most:,} more")
    return [*entries[:half], gap, *entries[-half:]]


def _describe(event: Event) -> str:
    text = f"waits: {event.text}" if event.kind == "wait" else event.text
    if event.place is None:
        return text
    file, line = event.place
    source = f"{os.path.basename(file)}:{line}  {linecache.getline(file, line).strip()}"
    return f"{source}  ({text})" if text else source


def format_lanes(entries: Sequence[LaneEntry]) -> list[str]:
    """Time runs downwards."""
    lanes = _list_lanes(entries)
    width = max(MIN_LANE_WIDTH, TEXT_WIDTH // max(len(lanes), 1))
    rows = [lanes]
    for entry in entries:
        indent = "" if entry.kind == "call" else "  "
        wrapper = textwrap.TextWrapper(width - 3, indent, f"{indent}  ")
        for line in wrapper.wrap(entry.text):
            rows.append([line if lane == entry.thread else "" for lane in lanes])
    return [" │ ".join(cell.ljust(width - 3) for cell in row).rstrip() for row in rows]


def _list_lanes(entries: Sequence[LaneEntry]) -> list[str]:
    threads = {entry.thread for entry in entries}
    return sorted(threads, key=lambda name: (name.startswith("background"), len(name), name))


@dataclass(repr=False)
class ConcurrentResult(DriveResult):
    """`steps` counts calls. There is no `trace`, since no behaviour of the spec fits a failure."""

    threads: int = 0
    schedules: int = 0
    """How many were judged, up to the first failure."""
    overlapping: int = 0
    """Those in which calls overlapped."""
    switches: int = 0
    """How often another thread has run in the middle of a call."""
    lacks_lines: bool = False
    """Did threads run without `switch_in`?"""
    aborted_calls: int = 0
    lanes: list[LaneEntry] = field(default_factory=list)
    """What the threads do in the failure, in this order."""
    failure_switches: int = 0

    def _format_claim(self) -> str:
        if self.verdict == "accept":
            work = (
                f"{format_count(self.schedules, 'schedule')} with {_count_switches(self.switches)}"
            )
            return f"ACCEPT: {self.driver} agrees with the spec in {work}"
        if self.verdict == "reject" and self.inputs:
            calls = format_count(len(self.inputs), "call")
            size = f"{calls} and {_count_switches(self.failure_switches)}"
            return f"REJECT: {self.driver} differs from the spec after {size}"
        return super()._format_claim()

    def _list_details(self, verbose: bool) -> Iterator[str]:
        if self.failure:
            yield from self._describe_discovery()
        else:
            yield f"calls overlapped in {self.overlapping:,} of them; they are a random sample"
            yield f"compared: {', '.join(self._list_compared()) or 'no variable and no result'}"
            if self.not_compared:
                yield f"not compared: {', '.join(self.not_compared)}"
            if self.lacks_lines:
                yield "no switches at lines: `switch_in` names the modules for that"
            if self.unfinished_calls:
                calls = ", ".join(f"{name} {n:,}" for name, n in self.unfinished_calls.items())
                yield f"calls left waiting: {calls}"
            yield from self.coverage.lines()
        cost = [f"{self.threads} threads", format_count(self.steps, "call")]
        if self.failure:
            cost.append(format_count(self.schedules, "schedule"))
        if self.aborted_calls:
            cost.append(f"{self.aborted_calls:,} aborted")
        if self.seed or verbose:
            cost.append(f"seed {self.seed}")
        if self.stopped_by:
            cost.append(f"stopped by {STOPS[self.stopped_by]}")
        yield ", ".join([*cost, format_seconds(sum(self.seconds.values()))])

    def _format_failure(self, failure: Any) -> list[str]:
        lanes = ["", *format_lanes(self.lanes)] if self.lanes else []
        return [*lanes, *super()._format_failure(failure)]

    def data(self) -> dict[str, Any]:
        names = ("threads", "schedules", "overlapping", "switches", "failure_switches")
        own = {name: getattr(self, name) for name in (*names, "aborted_calls")}
        return {**super().data(), **own, "lanes": [asdict(entry) for entry in self.lanes]}

    def pictured(self) -> bool:
        return self.failure is not None

    def draw(self, form: str = "html") -> str:
        from spectrace.report.diagrams.diagram import Diagram, DrawnStep
        from spectrace.report.diagrams.formats import render_diagram
        from spectrace.report.trace.events import TraceEvent

        if self.failure is None:
            return super().draw(form)
        steps = [
            DrawnStep(f"{x.thread}: {x.text}", TraceEvent(x.thread, "action", x.text))
            for x in self.lanes
        ]
        diagram = Diagram(
            self.title,
            self._format_claim(),
            wrong=True,
            processes=_list_lanes(self.lanes),
            steps=steps,
            why=[*self.failure.lines(), *(self.failure.traceback or "").splitlines()],
        )
        return render_diagram(diagram, form)


def _count_switches(count: int) -> str:
    return f"{count:,} switch{'' if count == 1 else 'es'}"
