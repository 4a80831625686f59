"""What `spectrace.drive` returns with `threads`, and how it shows a failing interleaving.

A failure is a table with a column (`lane`) for each thread, in which time runs downwards.
`describe_events` turns the events of the schedule into its entries, and `format_lanes` draws them.

A schedule may have thousands of events, of which the reader needs those near a switch of threads.
So the events inside a library are *folded* into the line of the application that has called it, and
further steps on one line are merged. Of a long *stretch*, in which one thread runs without a
switch, the middle is left out.

An `Event` (schedules.py) is something that a thread does in a schedule. The application is the
user's own code. Events differ in how they say where they happen:

    a lock, a traced line    `place` is its file and line, which may be in a library
    a statement            an SQL statement or other I/O. It has no `place`; `text` is the SQL.
    a request              a web request that the test sends. It has no `place` either.

The `origin` of an event is the stack of the application's lines that led to it, outermost first.
"""

from __future__ import annotations

import linecache
import os
import re
import sys
import textwrap
import threading
from collections.abc import Callable, Iterator, Sequence
from dataclasses import asdict, dataclass, field
from itertools import groupby
from typing import Any

from spectrace.core.interface.reports import format_count, format_seconds, text
from spectrace.drivers.result import DriveResult, Failure
from spectrace.races.events import HIDDEN, classify_file, find_package, is_standard
from spectrace.races.schedules import RETURN, Event, Kind, Origin, Place
from spectrace.races.tasks import FIRST_BACKGROUND

TEXT_WIDTH = 100
MIN_LANE_WIDTH = 30
MAX_STRETCH = 16  # lines of one thread in a row; of more, the middle is left out
MAX_LINES = 400
# The list of columns in a SELECT, such as `t.a AS x, t.b` in `SELECT t.a AS x, t.b FROM t`.
COLUMNS = re.compile(r'(?<=SELECT )(?:[\w".]+(?: AS [\w"]+)?, )+[\w".]+(?: AS [\w"]+)?(?= FROM )')
GAP = re.compile(r"… ([\d,]+) more")  # the entry that `_abridge` leaves, such as "… 1,200 more"
MAX_COLUMNS_WIDTH = 40  # a longer list of SQL columns is shown as "…"
CLIENTS = ("redis", "psycopg", "psycopg2", "asyncpg")  # their statements say more than their lines
LANE_KINDS = {Kind.CALL: "call", Kind.END: "end"}
TABLE_PREFIX = re.compile(r'"\w+"\.(?=")')  # the `"users".` of `"users"."id"`


@dataclass(frozen=True)
class LaneEntry:
    thread: str
    kind: str
    """"call", "step", "wait" or "end"."""
    text: str
    source: str | None = None
    """For an event without a place, such as a statement, the lines of the application that have
    led to it. They are shown in a row above `text`."""


def describe_events(events: Sequence[Event]) -> list[LaneEntry]:
    """Returns the entries of the lanes for a schedule's events, folded, merged and abridged."""
    entries = []
    events = [event for event in events if event.thread != HIDDEN and not _is_chore(event)]
    for number, stretch in groupby(_fold_libraries(events), key=lambda event: event.thread):
        thread = name_lane(number)
        for series, group in groupby(_merge(list(stretch)), key=_find_series):
            own = [_make_entry(thread, event) for event in group]
            entries += _abridge(own, MAX_STRETCH) if series else own
    return _abridge(entries, MAX_LINES)


def name_lane(number: int) -> str:
    """Returns the heading of a lane. A background thread is one that the code under test starts."""
    if number < FIRST_BACKGROUND:
        return f"thread {number}"
    return f"background {number - FIRST_BACKGROUND + 1}"


def find_source(file: str) -> str:
    """Returns the file of a module, also of a frozen standard one, whose code does not name it."""
    if file.startswith("<frozen "):
        return getattr(sys.modules.get(file.removeprefix("<frozen ")[:-1]), "__file__", file)
    return file


def choose_frames(events: Sequence[Event]) -> Callable[[str], bool]:
    """Returns a test of whether a traceback shows the frames of a file.

    If the schedule has web requests, those of frameworks, Python and spectrace are hidden.
    """
    has_requests = any(event.kind is Kind.REQUEST for event in events)
    return lambda file: not has_requests or classify_file(file) != "framework"


def _is_chore(event: Event) -> bool:
    """Is this an event in which a worker thread only fetches or finishes a job?

    All its frames are then in the module `threading`, and so is its `place`.
    """
    return event.place is not None and event.place.file == threading.__file__


def _is_statement(event: Event) -> bool:
    return event.kind in (Kind.STATEMENT, Kind.REQUEST) and not event.is_wait


def _fold_libraries(events: Sequence[Event]) -> Iterator[Event]:
    """Replaces what happens inside libraries by the line of the application that has called them.

    If there is no request and no statement, a library is itself under test, and nothing is folded.
    """
    # An event stays as it is if nothing is folded, if it has no place, or if its file is the
    # application's or has traced lines, unless those only carry out a client's statements. So does
    # a timeout or a cancellation. Any other event is a library's. It is dropped if it has no
    # origin, or if that is shown anyway: with a statement (`explained`), or with the thread's
    # previous event (`latest`). Otherwise it becomes the innermost line of its origin.
    explained = {event.origin for event in events if _is_statement(event)}
    traced = {event.place.file for event in events if event.place and event.kind is Kind.LINE}
    traced = {x for x in traced if not (is_standard(x) or find_package(x) in CLIENTS)}
    latest: dict[int, Origin] = {}
    for event in events:
        file = event.place.file if event.place and event.kind is not Kind.INTERRUPTION else None
        if not (explained and file) or file in traced or classify_file(file) == "project":
            yield event
        elif event.origin in ((), latest.get(event.thread)) or event.origin in explained:
            continue
        else:
            caller = event.origin[-1]
            yield Event(event.thread, Kind.LINE, "", Place(caller.file, caller.line))
        latest[event.thread] = event.origin


def _find_series(event: Event) -> object:
    """Returns the key by which neighbouring events form a series, whose middle may be left out.

    All events with a place have one key, and SELECTs have their origin. For other events, such as
    calls and writes to a database, the key is None, and a stretch keeps them all.
    """
    if event.place and event.kind is not Kind.INTERRUPTION:
        return "locks and lines"
    return event.origin if event.text.upper().startswith("SELECT") else None


def _merge(events: list[Event]) -> Iterator[Event]:
    """Drops the events of one stretch that tell the reader nothing.

    These are further steps on the same line, unless they wait, and steps that only return to native
    code (`RETURN`). The first event always stays, since it shows where the thread goes on.
    """
    events = events[:1] + [event for event in events[1:] if event.text != RETURN]
    for previous, event in zip([None, *events], events):
        is_same_line = previous and event.place and previous.place == event.place
        if not is_same_line or event.is_wait or event.kind is Kind.INTERRUPTION:
            yield event


def _abridge(entries: list[LaneEntry], most: int) -> list[LaneEntry]:
    """Replaces the middle of a long list by "… n more", where n includes earlier such gaps."""
    if len(entries) <= most + 1:
        return entries
    half = most // 2
    gaps = [GAP.fullmatch(entry.text) for entry in entries[half:-half]]
    count = sum(int(gap[1].replace(",", "")) if gap else 1 for gap in gaps)
    gap = LaneEntry(entries[half].thread, "step", f"… {count:,} more")
    return [*entries[:half], gap, *entries[-half:]]


def _make_entry(thread: str, event: Event) -> LaneEntry:
    """Returns the entry for an event.

    An event with a place shows that line of source code. One without has its origin in `source`, as
    in "app.py:8 in pay → db.py:20 in save".
    """
    if event.kind is Kind.REQUEST:
        return LaneEntry(thread, "step", event.text)
    kind = "wait" if event.is_wait else LANE_KINDS.get(event.kind, "step")
    text = f"waits: {event.text}" if event.is_wait else event.text
    origin = None
    if event.place is None or event.kind is Kind.INTERRUPTION:
        frames = [
            f"{_name_file(file)}:{line} in {name}" for file, line, name in event.origin if name
        ]
        if len(frames) > 4:
            frames[2:-1] = ["…"]
        origin = " → ".join(frames) or None
    if event.place is None:
        return LaneEntry(thread, kind, text, origin)
    file, line = find_source(event.place.file), event.place.line
    source = f"{os.path.basename(file)}:{line}  {linecache.getline(file, line).strip()}"
    return LaneEntry(thread, kind, f"{source}  ({text})" if text else source, origin)


def _name_file(file: str) -> str:
    folder, name = os.path.split(file)
    return f"{os.path.basename(folder)}/{name}" if name == "__init__.py" else name


def _shorten_sql(text: str) -> str:
    """Drops the long lists of columns and the table prefixes that an ORM writes."""
    if len(set(TABLE_PREFIX.findall(text))) == 1:
        text = TABLE_PREFIX.sub("", text)
    return COLUMNS.sub(lambda x: "…" if len(x[0]) > MAX_COLUMNS_WIDTH else x[0], text)


def _list_rows(entries: Sequence[LaneEntry]) -> Iterator[tuple[str, str, str]]:
    """Yields the lane, indentation and text of each row. Statements stand below their line."""
    previous = None
    for entry in entries:
        text = _shorten_sql(entry.text)
        if entry.source is None:
            yield entry.thread, "" if entry.kind == "call" else "  ", text
        else:
            if previous != (entry.thread, entry.source):
                yield entry.thread, "  ", entry.source
            yield entry.thread, "    ", text
        previous = (entry.thread, entry.source)


def format_lanes(entries: Sequence[LaneEntry]) -> list[str]:
    """The lines of a table with a column for each thread, in which time runs downwards."""
    lanes = _list_lanes(entries)
    width = max(MIN_LANE_WIDTH, TEXT_WIDTH // max(len(lanes), 1))
    rows = [lanes]
    for thread, indent, cell in _list_rows(entries):
        # The separator takes 3 of a lane's columns. Continuation lines are indented by 2 more.
        for line in textwrap.TextWrapper(width - 3, indent, f"{indent}  ").wrap(cell):
            rows.append([line if lane == thread else "" for lane in lanes])
    return [" │ ".join(cell.ljust(width - 3) for cell in row).rstrip() for row in rows]


def fit_lanes(entries: Sequence[LaneEntry], height: int) -> list[str]:
    """The lanes in at most `height` lines. What is next to a switch is left out last."""
    stretches = [list(group) for _, group in groupby(entries, key=lambda entry: entry.thread)]
    lines = format_lanes(entries)
    for most in range(MAX_STRETCH, 0, -2):
        if len(lines) > height:
            lines = format_lanes([entry for each in stretches for entry in _abridge(each, most)])
    return cut_middle(lines, height)


def cut_middle(lines: list[str], height: int) -> list[str]:
    if len(lines) <= height:
        return lines
    half = (height - 1) // 2
    return [*lines[:half], f"… {len(lines) - 2 * half:,} more lines", *lines[-half:]]


def _list_lanes(entries: Sequence[LaneEntry]) -> list[str]:
    """Returns the names of the lanes in the order of their numbers, background threads last."""
    threads = {entry.thread for entry in entries}
    return sorted(threads, key=lambda name: (name.startswith("background"), len(name), name))


@dataclass(repr=False)
class ConcurrentResult(DriveResult):
    """The result of `drive` with `threads`.

    `steps` counts calls. There is no `trace`, since no behaviour of the spec fits a failure.
    """

    threads: int = 0
    schedules: int = 0
    """How many schedules were judged, up to the first failure."""
    overlapping: int = 0
    """In how many of them calls overlapped."""
    switches: int = 0
    """How often another thread has run in the middle of a call."""
    lacks_lines: bool = False
    """Did threads run without a tracer, so that they could not switch at lines of Python?"""
    switched_at: dict[str, list[str]] = field(default_factory=dict)
    """For each kind of switch, such as "locks", the files and packages that have reached one."""
    extensions: list[str] = field(default_factory=list)
    """The native extensions that calls have used. No thread switches inside them."""
    aborted_calls: int = 0
    """How many calls raised an exception that the driver lists in `aborts`."""
    lanes: list[LaneEntry] = field(default_factory=list)
    """What the threads do in the failure, in this order."""
    failure_switches: int = 0
    """How many switches the failing schedule has."""
    observes_start: bool = True
    """Has `observe` run before the first call of the failure?"""
    excused: Failure | None = None
    """In an inconclusive run, a failure that the scheduler itself may have caused, as the inherited
    field `reason` explains (searching.py). `lanes` has its schedule."""

    def _format_claim(self) -> str:
        if self.provisional == "accept":
            work = (
                f"{format_count(self.schedules, 'schedule')} with {_count_switches(self.switches)}"
            )
            return f"ACCEPT: {self.driver} agrees with the spec in {work}"
        if self.provisional == "reject" and self.inputs:
            calls = format_count(len(self.inputs), "call")
            size = f"{calls} and {_count_switches(self.failure_switches)}"
            return f"REJECT: {self.driver} differs from the spec after {size}"
        return super()._format_claim()

    def _list_details(self, verbose: bool) -> Iterator[str]:
        if self.failure:
            yield from self._describe_discovery()
            if not self.observes_start:
                yield "in this schedule, `observe` does not run before the first call"
        else:
            yield from self._describe_extent()
            yield f"compared: {', '.join(self._list_compared()) or 'no variable and no result'}"
            for kind, places in self.switched_at.items():
                yield f"switches at {kind}: {', '.join(places)}"
            if self.unfinished_calls:
                calls = ", ".join(f"{name} {n:,}" for name, n in self.unfinished_calls.items())
                yield f"calls left waiting: {calls}"
            yield from self._describe_coverage()
        cost = [f"{self.threads} threads", format_count(self.steps, "call")]
        if self.failure:
            cost.append(format_count(self.schedules, "schedule"))
        if self.aborted_calls:
            cost.append(f"{self.aborted_calls:,} aborted")
        if self.seed or verbose:
            cost.append(f"seed {self.seed}")
        if self.stopped_by:
            cost.append(f"stopped by {text.STOPS[self.stopped_by]}")
        yield ", ".join([*cost, format_seconds(sum(self.seconds.values()))])

    def _describe_extent(self) -> Iterator[str]:
        yield f"calls overlapped in {self.overlapping:,} of them; they are a random sample"

    def _format(self, verbose: bool) -> list[str]:
        lines = super()._format(verbose)
        if self.excused:
            lines += ["", "this schedule has failed, perhaps only for that reason:"]
            lines += self._format_failure(self.excused)
        return lines

    @property
    def is_prose(self) -> bool:  # type: ignore[override]
        return not (self.failure or self.excused)

    def _format_failure(self, failure: Any) -> list[str]:
        lanes = ["", *format_lanes(self.lanes)] if self.lanes else []
        return [*lanes, *super()._format_failure(failure)]

    def data(self) -> dict[str, Any]:
        names = ("threads", "schedules", "overlapping", "switches", "failure_switches")
        own = {
            name: getattr(self, name)
            for name in (*names, "aborted_calls", "switched_at", "extensions")
        }
        return {**super().data(), **own, "lanes": [asdict(entry) for entry in self.lanes]}

    def pictured(self) -> bool:
        return self.failure is not None

    def draw(self, form: str = "html") -> str:
        from spectrace.core.interface.diagrams import Diagram, DrawnStep, TraceEvent, render_diagram

        if self.failure is None:
            return super().draw(form)
        steps = [
            DrawnStep(f"{thread}: {text}", TraceEvent(thread, "action", text))
            for thread, _, text in _list_rows(self.lanes)
        ]
        diagram = Diagram(
            self.title,
            self._format_claim(),
            wrong=True,
            processes=_list_lanes(self.lanes),
            steps=steps,
            why=[*self.failure.lines(), *(self.failure.traceback or "").splitlines()],
        )
        return render_diagram(diagram, form, self)


def _count_switches(count: int) -> str:
    return f"{count:,} switch{'' if count == 1 else 'es'}"
