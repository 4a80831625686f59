"""Extracts events from text logs, with the regular expressions in a TOML file (`extract_rules`).

This is `spectrace extract`, which prepares plain text for `validate`. With suitable rules,

    2026-03-04T10:00:01Z INFO order a: hold

becomes

    {"i":2,"ts":1772618401.0,"ev":"hold","order_id":"a","at":"server.log:1"}

1. Each log is cut into records, usually single lines, and each record into named groups: those
   of a regular expression, or the fields of JSON or logfmt (line_groups.py).
2. The first rule that matches the groups computes the fields of the event (`give`). It may also
   store values in tables for later lines (`learn`).
3. Sends are paired with their receipts, and the logs are merged. Each log belongs to one node and
   is in order. Between logs, messages come before their receipts; otherwise time decides.

A line that is silently left out could hide a bug. So `ExtractionReport` counts whatever is left
out, and lines that almost match a rule are reported.

Invariant: the result is never empty; mismatch.py explains why no line is an event.
"""

from __future__ import annotations

import gzip
import io
import json
import os
import re
from collections import defaultdict, deque
from collections.abc import Container, Iterator
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from itertools import chain, pairwise, permutations
from math import inf, nextafter
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import UsageError, describe_error
from spectrace.core.interface.machine import WrittenFloat
from spectrace.core.interface.reports import escape_controls
from spectrace.logs.events.cut_lines import RotatedLines, WholeLine
from spectrace.logs.events.expression_errors import ExpressionError
from spectrace.logs.events.expressions import MISSING, key_of
from spectrace.logs.events.extract_report import ExtractionReport
from spectrace.logs.events.extract_rules import ExtractionRule, ExtractionRules, widen_groups
from spectrace.logs.events.line_groups import (
    ANY_LETTER,
    COLOUR,
    JOINING_MARK,
    LineGroups,
    PlainLine,
    TextRecord,
    TextRecords,
    as_text,
    join_document,
    lookup,
)
from spectrace.logs.events.loss_notices import PROBLEM
from spectrace.logs.events.mismatch import NoLineMatches
from spectrace.logs.events.regex import WATCHDOG, TooCostly, limit_search_time
from spectrace.logs.events.rotation import (
    MAX_OVERLAP,
    LogFile,
    group_by_name,
    group_by_time,
    list_doubts,
)
from spectrace.logs.files.encodings import (
    DAMAGED,
    UNDECODED,
    UNREADABLE,
    LineCleaner,
    encoding_error,
    open_clean,
)
from spectrace.logs.files.lines import GIVEN, NO_LOSSES, NOT_EXTRACTED, TIED_LOGS, Log, json_text
from spectrace.logs.files.times import DAY, FIRST_DATE, MAX_JITTER, ZONE_NAME, tiebreak

CAUSAL = ("vc", "mid")  # vector clock and message id: the fields that order events without times
SEVERE_LEVEL = re.compile(r"\b(WARN(ING)?|ERROR|CRITICAL|FATAL|warn(ing)?|error)\b")
REPEATED = re.compile(r"message repeated \d+ times: \[ ?(.*)\]")  # by rsyslog
FOREIGN_KEY = "logs with an event that needs a key which only another log has learned"
STAMP_LENGTH = 6  # so many first characters change seldom from line to line
FRACTION = re.compile(r"(?:^(?=\d+[.,]\d+$)|:)\d+[.,](\d+)")  # of a second


@dataclass(eq=False)
class ExtractedEvent:
    """An event with its fields and time."""

    fields: dict[str, Any]
    time: float
    after: tuple[ExtractedEvent, ...] = ()  # the events that sent the messages it receives
    done: bool = False  # it has been merged
    written_time: Any = None  # its time with all digits, as the log has it
    tick: float = 0  # the precision of its log's clock, in seconds

    @cached_property
    def moment(self) -> tuple[float, Decimal]:
        """The key by which events are ordered in time."""
        return self.time, tiebreak(self.written_time)


def extract_events(
    rules: ExtractionRules, paths: list[Path], report: ExtractionReport | None = None
) -> Iterator[dict[str, Any]]:
    """The events of some logs in one order, after a header line.

    `-` is standard input.
    `report`: gets the counts and warnings. Raises UsageError.
    """
    report = report or ExtractionReport(rules)
    names = _log_names(paths)
    rules.encoding.check_shared(paths)
    with limit_search_time():
        # Standard input is copied to the disk, since a log may be read twice.
        stdin = Log("-") if "-" in map(str, paths) else None
        by_log = group_by_name(rules, list(map(LogFile, paths, names, paths)))
        readers = [_LogReader(rules, files, report, stdin) for files in by_log]
        logs = [reader.read() for reader in readers]
        by_time = [x for files in by_log for x in group_by_time(files)]
        if by_time != by_log:
            by_time.sort(key=lambda files: names.index(files[-1].name))
            report.clear()
            readers = [_LogReader(rules, files, report, stdin) for files in by_time]
            logs = [reader.read() for reader in readers]
        _list_halves(readers, report)
        _list_joins(readers, report)
        for reader in readers:
            reader.note_foreign_keys([x for x in readers if x is not reader])
        for subject, place in report.notices.list_losses():
            report.note(subject, PROBLEM, place)
        are_dated = _complete_dates(logs, report)
        logs = [_sort_events(events, report) for events in logs]
        if not are_dated:
            _align_days(logs, report)
        for events in logs if len(logs) > 1 else ():
            _note_repeated_hour(events, report)
        if not report.lines:
            raise UsageError(f"there is nothing in {', '.join(names)}")
        if not any(logs):
            raise NoLineMatches(rules, [x for r in readers for x in r.samples.items()]).error()
        for events in logs if rules.pairs else ():
            _set_ticks(events)
        all_events = [event for events in logs for event in events]
        try:
            _pair_messages(rules, all_events, report)
        except ExpressionError as why:
            raise UsageError(f"{why.fields['at']}: {why}", why.hint) from None
    untimed = (x.written_time is None and x.fields.keys().isdisjoint(CAUSAL) for x in all_events)
    if sum(map(bool, logs)) > 1 and all(untimed):
        report.note("order", "logs without times, which are taken to follow one another", names[0])
    # The header lists the nodes, and whatever was left out without the rules declaring it.
    named = {key_of(event.fields.get("node")) for event in all_events}
    nodes = sorted(named - {MISSING}, key=str)
    header = {"i": 1, "ev": "meta", **rules.meta, "nodes": nodes}
    if given := {"i", "ts"}.intersection(chain(rules.give, *(x.give for x in rules.events))):
        header[GIVEN] = sorted(given)
    if lost := [x for x in report.list_not_checked() if not x.is_excused]:
        file = Path(rules.name).name  # the output must not depend on the folder
        # `validate` repeats these in its report.
        header[NOT_EXTRACTED] = {x.subject: x.reason.replace(rules.name, file) for x in lost}
        if remarks := {x.subject for x in lost} - {x.subject for x in lost if x.is_gap}:
            header[NO_LOSSES] = sorted(remarks)
    if len(logs) > 1 and "ts" not in given:
        _keep_times_apart([event for event in all_events if event.written_time is not None])
        times = [{x.moment for x in log if x.written_time is not None} for log in logs]
        if len(set(chain(*times))) < sum(map(len, times)):
            header[TIED_LOGS] = sorted([file.name for file in files] for files in by_time)
    yield header
    for i, event in enumerate(_merge(logs), 2):
        yield {"i": i, **event.fields}


def _list_halves(readers: list[_LogReader], report: ExtractionReport) -> None:
    """Lists the parts of lines that could not be joined. Raises UsageError for another bad line."""
    halves = [place for reader in readers for place in reader.lines.halves]
    for one, other in permutations(readers, 2):
        if shared := one.lines.list_shared_halves(other.lines):
            halves += shared
            report.advise_one_log("cut", [x.name for x in one.files + other.files])
    for place in dict.fromkeys(halves):
        report.note("cut", "parts of lines that a rotation may have cut", place)
    for reader in readers:
        for place in (x for x in reader.errors if x not in halves):
            raise reader.errors[place]


def _list_joins(readers: list[_LogReader], report: ExtractionReport) -> None:
    """Lists the joins that change an event. They are gaps, unless the log's rotation cuts lines."""
    for subject, is_sure in ("glued", False), ("rejoined", True):
        lines = [x for r in readers if r.lines.has_sure_cut == is_sure for x in r.lines.changed]
        shown = ", ".join(f"{x.place} `{escape_controls(x.text.strip())}`" for x in lines)
        for line in lines:
            problem = f"lines joined from two files, though a half is an event too, as {shown}"
            report.note(subject, problem, line.place)


def _keep_times_apart(events: list[ExtractedEvent]) -> None:
    """Nanoseconds are lost in a float, but only equal times may leave the order open."""
    for earlier, later in pairwise(sorted(events, key=lambda event: event.moment)):
        time = earlier.fields["ts"]
        least = time if earlier.moment == later.moment else nextafter(time, inf)
        later.fields["ts"] = max(later.time, least)


def _sort_events(events: list[ExtractedEvent], report: ExtractionReport) -> list[ExtractedEvent]:
    """If a line holds a batch of events (`each` in the rules), sorts them by time.

    The rules may say otherwise. If they say nothing, the events that this moves are listed.
    """
    if report.rules.sort is False:
        return events
    if report.rules.each is not None and all(event.written_time is not None for event in events):
        for before, event in pairwise(events) if report.rules.sort is None else ():
            if event.moment < before.moment:
                problem = "events that are moved back to their time"
                report.note("sorted", problem, event.fields["at"])
        return sorted(events, key=lambda event: event.moment)
    for before, event in pairwise(events):
        if event.time < before.time:
            report.note(
                "earlier",
                "events that are earlier than the one before, and stay after it",
                event.fields["at"],
            )
    return events


def _complete_dates(logs: list[list[ExtractedEvent]], report: ExtractionReport) -> bool:
    """Gives times without a year or day that of the other logs. Returns False if none has one.

    Such a log begins either before or after the first full date. It takes the reading that is
    nearer to the span of those dates, and is listed if the other is about as near.
    """
    times = report.rules.times
    timed = [[x for x in log if x.written_time is not None] for log in logs]
    dated = [x.time for log in timed for x in log if x.time > FIRST_DATE] or _find_autumn(
        timed, report
    )
    for log, events in zip(logs, timed, strict=True) if dated else ():
        if not (period := events and times.find_period(events[0].written_time)):
            continue
        first, last = min(dated), max(dated)
        readings = {
            tuple(_read_times(log, first + x, report)) for x in (-period / 2, 0, period / 2)
        }
        gaps = sorted((max(0, x[0] - last, first - x[-1]), abs(x[0] - first), x) for x in readings)
        if gaps[1:] and gaps[1][0] - gaps[0][0] < period / 4:
            problem = "logs without full dates that are taken to begin near the others"
            report.note("midnight", problem, log[0].fields["at"])
        for event, time in zip(log, gaps[0][2], strict=True):
            if event.fields.get("ts") == event.time:  # otherwise the rules give it
                event.fields["ts"] = time
            event.time = time
    return bool(dated)


def _find_autumn(logs: list[list[ExtractedEvent]], report: ExtractionReport) -> list[float]:
    """Where no log has a year, a jump back by less than an hour may show one that fits."""
    times = report.rules.times
    for one, other in chain.from_iterable(map(pairwise, logs)):
        earlier, later = one.written_time, other.written_time
        is_set_back = MAX_JITTER < one.time - other.time < 3600 and times.find_period(earlier) > DAY
        if is_set_back and (moment := times.find_repeated_hour(earlier, later)):
            return [moment]
    return []


def _note_repeated_hour(log: list[ExtractedEvent], report: ExtractionReport) -> None:
    """Lists a log with times that autumn repeats, unless its jump back tells them apart."""

    def is_also(event: ExtractedEvent, shift: int) -> bool:
        other = report.rules.times.after(event.written_time, event.time + shift)
        return other is not None and round(other - event.time) == shift

    timed = (x for x in reversed(log) if x.written_time is not None)
    samples = {x.time // 1800: x for x in timed}.values()  # it is slow to read each time again
    unclear = [x for x in samples if is_also(x, 3600)]
    if unclear and not any(is_also(x, -3600) for x in samples):
        problem = "logs whose times in autumn's repeated hour are taken for the first"
        report.note("autumn", problem, unclear[-1].fields["at"])


def _read_times(log: list[ExtractedEvent], near: float, report: ExtractionReport) -> list[float]:
    """The times of a log whose first one is nearest to a moment."""
    times = report.rules.times
    first = next(x.written_time for x in log if x.written_time is not None)
    start = times.after(first, near) or near
    # Only a jump back within this log may choose the second of the hours that repeat in autumn.
    found = [times.after(first, start - 2 * 3600) or start]
    for event in log:
        found.append(times.after(event.written_time, found[-1]) or found[-1])
    return found[1:]


def _align_days(logs: list[list[ExtractedEvent]], report: ExtractionReport) -> None:
    """Lists each log without dates that may begin a day later than another, and perhaps moves it.

    Each log counts its own days. If one runs from 23:59 to 00:02, one that begins at 00:03 is moved
    to the next day. If no log shows that midnight has passed, none is moved. Years are alike.
    """
    times = report.rules.times
    timed = [(log, [x for x in log if x.written_time is not None]) for log in logs]
    timed = [(log, events) for log, events in timed if events]
    spans = [(x[0].time, x[-1].time, times.after(x[-1].written_time, 0)) for _, x in timed]
    for (log, events), (start, end, _) in zip(timed, spans, strict=True):
        period = times.find_period(events[0].written_time)
        is_doubtful = is_later = False
        for first, last, last_as_written in spans if period else ():
            passes_midnight = last != last_as_written
            gap_a_day_later = max(0, start + period - last)
            is_doubtful |= gap_a_day_later < first - start
            is_doubtful |= passes_midnight and last - end > period / 2
            is_later |= passes_midnight and gap_a_day_later < first - end
        if is_doubtful:
            day = "after the others' midnight" if is_later else "on the others' first day"
            problem = f"logs without full dates that are taken to begin {day}"
            report.note("midnight", problem, log[0].fields["at"])
        for event in log if is_later else ():
            if event.fields.get("ts") == event.time:  # otherwise the rules give it
                event.fields["ts"] += period
            event.time += period


def _log_names(paths: list[Path]) -> list[str]:
    """Returns the file names of the logs, with as many folders as are needed to make them unique.

    `x/a/app.log`, `x/b/app.log` and `x/db.log` give `a/app.log`, `b/app.log` and `db.log`.
    """
    split_paths = [Path(os.path.abspath(p)).parts for p in paths]
    max_depth = max(map(len, split_paths), default=1)
    different = len(set(split_paths))
    enough = (n for n in range(1, max_depth) if len({x[-n:] for x in split_paths}) == different)
    n = next(enough, max_depth)
    return [
        "/".join(x[-n:]) if len({y for y in split_paths if y[-1] == x[-1]}) > 1 else x[-1]
        for x in split_paths
    ]


class _LogReader:
    """Reads the events of one log, from its rotated files in order.

    A place is `file:line`. `report.note(subject, problem, place)` counts a problem for a warning.
    `WATCHDOG.pattern` is set while a regular expression of the user runs, so that a timer can end a
    search that takes too long with TooCostly.
    """

    def __init__(
        self,
        rules: ExtractionRules,
        files: list[LogFile],
        report: ExtractionReport,
        stdin: Log | None,
    ) -> None:
        self.rules = rules
        self.files = files
        self.file = files[0]  # that is being read
        self.lines = RotatedLines(files, self._read_file, self._parse, self._is_untimed_line)
        self.report = report
        self.stdin = stdin
        self.groups = LineGroups(rules)
        # each rule with its index, and its pairs of a group and the pattern for it
        self.kinds = [(i, rule, rule.match) for i, rule in enumerate(rules.events)]
        # The same with wider patterns (`widen_groups`), to find lines that a rule misses only
        # because of an odd value, such as the -1 that shows a bug.
        self.wide_kinds = [
            (i, rule, wide)
            for i, rule, parts in self.kinds
            if (wide := [(part, widen_groups(p)) for part, p in parts]) != parts
        ]
        self.tables: dict[str, Any] = defaultdict(dict)  # tables filled by `learn`
        self.time = 0.0  # of the last event
        self.samples: dict[str, list[tuple[int, str]]] = {}  # each file's first lines
        self.was_read = True  # a rule has read the record before, which may be in another file
        self.has_other_lines = False  # that no rule matches
        # Those of lines that may be halves, which is known only when all files have been read.
        self.errors: dict[str, UsageError] = {}
        self._named = {file: file.read_groups(rules) for file in files}
        self.events: list[ExtractedEvent] = []
        self.first_keys: set[tuple[str, Any]] | None = None  # that its first used line has learned
        self.lacks_values = False  # an event lacks a field, or a table an entry

    def read(self) -> list[ExtractedEvent]:
        own: dict[LogFile, list[ExtractedEvent]] = {file: [] for file in self.files}
        events = self.events
        for event in self._read_events():
            events.append(event)
            own[self.file].append(event)
        for file in self.files:
            timed = [x for x in own[file] if x.written_time is not None]
            if self.lines.tails:  # a cut may have garbled a time
                timed = [x for x in timed if not self.lines.is_at_edge(x.fields["at"])] or timed
            times = [x.time for x in timed]
            file.span = (times[0], times[-1]) if times else None
            file.has_events = bool(own[file])
        if events and events[-1].time > FIRST_DATE:  # the next program may count in another unit
            self.rules.times.forget_unit()
        if not events:
            self.report.empty_logs[self.files[-1].name] = self.has_other_lines
        for subject, problem in list_doubts(self.files):
            self.report.note(subject, problem, self.files[-1].name)
            if subject == "one log":
                self.report.advise_one_log(subject, [x.name for x in self.files])
        return events

    def note_foreign_keys(self, others: list[_LogReader]) -> None:
        """Lists an event that depends on a key which another log has learned.

        That log may be an older file of this one. A missing value would then match any. A default
        for an unknown key is the user's choice, unless the other log ends before this one. A key
        that the first used line learns is the log's own, as that of a running value is.
        """
        if place := self._find_foreign_key(others):
            self.report.note("learned", FOREIGN_KEY, place)
            other = next((x for x in others if self._find_foreign_key([x])), others[0])
            logs = sorted((other, self), key=lambda x: x.events[0].time if x.events else -inf)
            self.report.advise_one_log("learned", [x.name for log in logs for x in log.files])

    def _find_foreign_key(self, others: list[_LogReader]) -> str | None:
        before = {x.fields["at"]: x.fields | {"ts": 0} for x in self.events}
        start = self.events[0].time if self.events else inf
        older = [x for x in others if not x.events or x.events[-1].time <= start + MAX_OVERLAP]
        try:
            for x in self._read_again(others, ()) if self.lacks_values else ():
                if not x.fields.keys() <= before.get(x.fields["at"], {}).keys():
                    return str(x.fields["at"])
            again = (x.fields | {"ts": 0} for x in self._read_again(older, self.first_keys or ()))
            return next((str(x["at"]) for x in again if x != before.get(x["at"])), None)
        except UsageError:  # only a foreign key can have caused it
            return self.files[-1].name

    def _read_again(self, others: list[_LogReader], own: Container[Any]) -> list[ExtractedEvent]:
        """The events if the tables began with the keys of other logs, except those in `own`."""
        again = _LogReader(self.rules, self.files, ExtractionReport(self.rules), self.stdin)
        for name, table in (item for other in others for item in other.tables.items()):
            again.tables[name] |= {k: v for k, v in table.items() if (name, k) not in own}
        return again.read() if any(again.tables.values()) else []

    def _read_events(self) -> Iterator[ExtractedEvent]:
        records = TextRecords(self.rules)
        lines = self.lines
        try:
            for record in records.read(lines):
                self.file, place = lines.locate(record.number)
                self.report.lines += record.lines
                try:
                    yield from self._clean_record_events(record, place)
                except UsageError as error:
                    if isinstance(error, ExpressionError):
                        error = UsageError(f"{place}: {error}", error.hint)
                    if not lines.is_at_edge(place):
                        raise error from None
                    self.errors[place] = error
                WATCHDOG.pattern = ""
            is_cut = lines.open_end and lines.open_end == records.last_part
            for number in records.unfinished or [lines.count] * bool(is_cut):
                problem = "split lines whose end is missing"
                self.report.note("truncated", problem, lines.locate(number)[1])
        except TooCostly as why:
            place = lines.locate(records.number)[1]
            raise UsageError(f"{place}: {self._pattern_place()}{why}") from None
        except UsageError as error:
            raise next(iter(self.errors.values()), error) from None
        finally:
            WATCHDOG.pattern = ""

    def _clean_record_events(self, record: TextRecord, place: str) -> Iterator[ExtractedEvent]:
        if self.file.name not in self.samples:
            self.groups.encoding = self.rules.encoding.find(self.file.path)
        sample = self.samples.setdefault(self.file.name, [])
        context = {**self.tables, **self._named[self.file]}
        if not record.text.isascii() and UNDECODED.search(record.text):
            record = self._replace_undecoded(record, context)
        if len(sample) < 200:
            sample.append((int(place.rpartition(":")[2]), record.text))
        return self._record_events(record, context, place)

    def _parse(self, text: str) -> WholeLine | None:
        """A whole line has the format of the rules, and a time unless it is an event."""
        text = COLOUR.sub("", text.rstrip("\r\n"))
        groups = LineGroups(self.rules)
        with suppress(ExpressionError):
            for fields in groups.all(text, {**self.tables, **self._named[self.file]}):
                found = self._find_rule(fields)
                written = (
                    self.rules.time(found[1] if found else fields) if self.rules.time else MISSING
                )
                values = found and self._read_values(*found)
                if written is MISSING:
                    return WholeLine(-inf, True, values) if found else None
                # A reader of times remembers their format and unit.
                time = deepcopy(self.rules.times).after(written, self.time)
                return None if time is None else WholeLine(time, bool(found), values)
        return None

    def _read_values(self, index: int, fields: dict[str, Any]) -> Any:
        rule = self.rules.events[index]
        given = self.rules.give | rule.give if rule.give else {}
        try:
            return index, [get(fields) for get in chain(given.values(), *rule.learn.values())]
        except ExpressionError:
            return index

    def _is_untimed_line(self, text: str) -> bool:
        """A pattern of `line` that fits a single letter says nothing about a text."""
        split = LineGroups(self.rules).split
        has_format = self.rules.line and not self.rules.time and split("x") is None
        return bool(has_format) and split(COLOUR.sub("", text.rstrip("\r\n"))) is not None

    def _replace_undecoded(self, record: TextRecord, context: dict[str, Any]) -> TextRecord:
        """Raises UsageError unless no rule would use the line, whatever its wrong bytes mean."""
        texts = [UNDECODED.sub(x, record.text) for x in (ANY_LETTER, " ")]
        objects = (x for text in texts for x in self.groups.all(text, context))
        rules = [self.rules.events[x[0]] for x in map(self._find_rule, objects) if x]
        if not self.rules.is_ascii or any(x.give or x.learn for x in rules):
            raise self._encoding_error(record)
        return TextRecord(record.number, texts[0], self.groups.split(texts[0]))

    def _encoding_error(self, record: TextRecord) -> UsageError:
        place = self.lines.locate(record.number)[1]
        return encoding_error(
            place, self.groups.encoding, self.rules.encoding.advise(self.file.name)
        )

    def _record_events(
        self, record: TextRecord, context: dict[str, Any], start: str
    ) -> Iterator[ExtractedEvent]:
        """Yields the events in a record. What is left out is counted.

        context: what expressions can read besides the record: the tables of `learn`, and the groups
        from the name of the file. start: the place of the record.
        """
        place = start
        # `objects` has the groups once for each event that the record may hold, which is one unless
        # the rules have `each`. It is None if the record is not in the format of the rules.
        objects = None if record.groups is None else self.groups.objects(context | record.groups)
        if record.groups is not None and self.groups.has_broken_json:
            self.report.note("broken JSON", "lines with JSON that cannot be read", place)
        if record.groups is not None and self.groups.loss:
            self.report.note(*self.groups.loss, place)
        if objects is None:
            self.report.note_unreadable(place, record.text, record.lines)
        is_used = is_read = False
        for number, groups in enumerate(objects or (), 1):
            if objects and len(objects) > 1:
                place = f"{start}#{number}"
            applicable = self._find_rule(groups, place)
            if applicable is None:
                self.report.unmatched.add(place)
                self._note_near_match(groups, place)
                if any(map(self._find_rule, self.groups.list_inner_objects(groups))):
                    self.report.note("joined", "lines with other text before their JSON", place)
                continue
            is_used = True
            index, fields = applicable
            self.report.matches[index] += 1
            rule = self.rules.events[index]
            is_read |= bool(rule.give or rule.learn)  # other rules only ignore their lines
            if is_read:
                self.report.notices.note_used(record.text, groups)
            if event := self._apply_rule(rule, fields, groups, place):
                yield event
        if objects and self.groups.has_undecoded and (is_read or not self.rules.is_ascii):
            raise self._encoding_error(record)
        is_json = record.text.lstrip().startswith("{") and record.text.rstrip().endswith("}")
        is_open = self.lines.open_end == record.number + record.lines - 1
        if objects and is_open and not is_json:
            self.report.note_open_line(place, is_used)
        if is_used and (name := self.groups.repeated_name):
            problem = f"lines with two values of `{name}`, of which the last is read"
            self.report.note(f"repeated {name}", problem, place)

        def would_match(text: str) -> bool:
            return text != record.text and any(map(self._find_rule, self.groups.all(text, context)))

        has_mark = "\ufeff" in record.text and JOINING_MARK.search(record.text)
        if has_mark or would_match(self._find_second_line(record)):
            self.report.note("joined", "lines in the middle of which another one begins", place)
        if "message repeated" in record.text and would_match(REPEATED.sub(r"\1", record.text)):
            self.report.notices.add(place)
        elif "message" in record.text or "N_DROPPED" in record.text:
            self.report.notices.read(
                record.text, objects[0] if objects else {}, place, self.was_read
            )
        self.was_read = is_read
        self.has_other_lines |= not is_used
        if is_used:
            return
        # No rule applies. Report it if one would, after a small change of the line.
        if would_match(record.text.strip()):
            problem = "lines that match only without the spaces around them"
            self.report.note("spaces", problem, place)
        # A program may raise the level of an event just when something is wrong with it.
        if level := SEVERE_LEVEL.search(record.text):
            usual = ("INFO", "DEBUG") if level[0].isupper() else ("info", "debug")
            if any(would_match(SEVERE_LEVEL.sub(x, record.text, count=1)) for x in usual):
                self.report.note("level", "lines that match only at a lower level", place)

    def _find_second_line(self, record: TextRecord) -> str:
        """The text from where the start of its time stamp recurs, and otherwise all of it.

        A process that was killed in mid-line leaves that line for its successor to continue.
        """
        text, stamp = record.text, record.text[:STAMP_LENGTH]
        at = text.find(stamp, STAMP_LENGTH)
        if at < 0 or record.lines > 1 or not any(map(str.isdigit, stamp)):
            return text
        # Without `line`, nothing tells a time within a message from the start of a line.
        return text[at:] if self.rules.line or text[at - 1].isalnum() else text

    def _note_near_match(self, groups: dict[str, Any], place: str) -> None:
        """Reports a line that would match a rule if its numbers and words could be any text."""
        try:
            is_near = bool(self.wide_kinds and self._find_rule(groups, is_wide=True))
        except ExpressionError:  # `when` fails on such a value
            is_near = True
        if is_near:
            problem = "lines that match a rule except for the form of a number or word"
            self.report.note("form", problem, place)

    def _find_rule(
        self, groups: dict[str, Any], place: str = "", is_wide: bool = False
    ) -> tuple[int, dict[str, Any]] | None:
        """Returns the index of the first rule that applies, and `groups` with what its patterns
        have captured. Returns None if no rule applies.

        `place`: the line, if conditions without a value are to be reported.
        `is_wide`: find a rule that applies only with `widen_groups`.
        """
        # A `PlainLine` lacks the JSON or logfmt that the rules expect. Only some rules read those.
        is_text = type(groups) is PlainLine
        for index, rule, parts in self.wide_kinds if is_wide else self.kinds:
            if is_text and not rule.reads_text:
                continue
            fields = groups
            for part, pattern in parts:
                WATCHDOG.pattern = pattern.pattern
                text = groups.get(part)
                if type(text) is not str:
                    text = as_text(lookup(groups, part))
                if (match := pattern.search(text)) is None:
                    break
                fields = fields | {k: v for k, v in match.groupdict().items() if v is not None}
            else:
                if is_wide and all(p.search(as_text(lookup(groups, x))) for x, p in rule.match):
                    continue  # its `when` has refused the line
                holds = rule.when(fields)
                if holds:
                    return index, fields
                if holds is MISSING and place:
                    self.report.note(
                        "when",
                        f"{self.rules.place_of(rule)}: lines for which `when` has no value",
                        place,
                    )
        return None

    def _apply_rule(
        self, rule: ExtractionRule, fields: dict[str, Any], groups: dict[str, Any], place: str
    ) -> ExtractedEvent | None:
        """Stores what the rule learns from a line. Returns the event, if the rule gives fields."""
        getters = self.rules.give | rule.give if rule.give else {}
        given = {name: _copy(getter(fields)) for name, getter in getters.items()}
        # All entries are computed before any is stored.
        learned = [
            (table, key_of(get_key(fields)), _copy(get_value(fields)))
            for table, (get_key, get_value) in rule.learn.items()
        ]
        if self.first_keys is None:
            self.first_keys = {(table, key) for table, key, _ in learned}
        for table, key, value in learned:
            self.tables[table][key] = value
            self.lacks_values |= key is MISSING or _has_missing(value)
        if not rule.give:
            return None
        if str(self.file.path) == "-" and "node" in given and given["node"] in (None, MISSING):
            raise UsageError(
                "`node` comes from the file name, but standard input has none",
                "give the log as a file",
            )
        event = ExtractedEvent({}, self.time)
        if self.rules.time is not None:
            self._set_time(event, fields, groups, place)
        for name, value in given.items():
            if type(value) is not str and _has_missing(value):
                self.lacks_values = True
                self.report.note(
                    f"without {name}",
                    f"{self.rules.place_of(rule)}: events in which `{name}` has no value",
                    place,
                )
            elif name == "at":
                self.report.note(
                    "own at", "events whose `at` is replaced by their file and line", place
                )
            else:
                event.fields[name] = value
        event.fields["at"] = place
        return event

    def _set_time(
        self, event: ExtractedEvent, fields: dict[str, Any], groups: dict[str, Any], place: str
    ) -> None:
        """Gives an event the time of its line, or else that of the event before.

        `groups` are those of the line, and `fields` also has what the rule's patterns have
        captured. Raises UsageError for a time that cannot be read, or that is missing although the
        rules have a pattern for all lines (`line`).
        """
        rules = self.rules
        assert rules.time is not None
        is_text = type(groups) is PlainLine
        written = rules.time(groups)
        # The time may also be captured by the rule's `match`. `has_time_key` means that the rules
        # say where it is, and `rules.line` that a pattern splits the lines.
        may_be_in_rule = (is_text or rules.line) and (rules.has_time_key or "time" in fields)
        if written is MISSING and may_be_in_rule:
            written = rules.time(fields)  # a group of the rule's own patterns
        # Without such a pattern, lines differ in shape, so a missing time is no error.
        if written is MISSING and not rules.line:
            if not is_text or rules.has_time_key:
                event.fields["ts"] = self.time
                self.report.note(
                    "without time",
                    "events without a time, which get that of the event before",
                    place,
                )
            return
        seconds = rules.times.after(written, self.time)
        if seconds is None:
            how = f"the format {rules.times.format}" if rules.times.format else "a known format"
            hint = "`time` selects the group or expression, and `time_format` gives its format"
            if name := ZONE_NAME.search(str(written)):
                hint += f"; `zone` must be a place whose clocks showed {name[0]} at that time"
            raise UsageError(f"{place}: `{written}` is not a time in {how}", hint)
        self.time = event.time = event.fields["ts"] = seconds
        event.written_time = written

    def _read_file(self, file: LogFile) -> Iterator[str]:
        name, path, rules = file.name, file.path, self.rules

        def warn(number: int) -> None:
            self.report.note("zeros", UNREADABLE, f"{name}:{number}")

        cleaner = LineCleaner(name, warn, rules.encoding.find(path), rules.encoding.advise(name))
        newline = "" if rules.csv else None  # a line break may be part of a cell
        may_be_document = rules.each and rules.json and not (rules.line or rules.csv)
        try:
            data = open_clean(self.stdin.path if self.stdin and str(path) == "-" else path, cleaner)
            with io.TextIOWrapper(data, "utf-8", "surrogateescape", newline) as lines:
                yield from join_document(list(lines)) if may_be_document else lines
        except DAMAGED as why:
            raise UsageError(f"{path}: {describe_error(why)}") from None

    def _pattern_place(self) -> str:
        """The place of the current regular expression in the rules."""
        return self.rules.source.error("", WATCHDOG.pattern).text if WATCHDOG.pattern else ""


def _copy(x: Any) -> Any:
    """Copies a value, so that later lines do not change it through a table of `learn`."""
    if type(x) in (str, int):
        return x
    if isinstance(x, set):
        x = sorted(x, key=repr)
    if isinstance(x, dict):
        return {k: _copy(v) for k, v in x.items()}
    return [_copy(y) for y in x] if isinstance(x, list | tuple) else x


def _has_missing(x: Any) -> bool:
    """Is a value or a part of it missing, or not representable in JSON?"""
    if isinstance(x, dict):
        return any(k is MISSING or isinstance(k, tuple) or _has_missing(v) for k, v in x.items())
    return any(map(_has_missing, x)) if isinstance(x, list) else x is MISSING


def _set_ticks(events: list[ExtractedEvent]) -> None:
    """Takes the precision of a log's clock from its time with the most decimal places."""
    texts = (text for x in events for text in (f"{x.time:.6f}".rstrip("0"), str(x.written_time)))
    places = max((len(digits[1]) for digits in map(FRACTION.search, texts) if digits), default=0)
    for event in events:
        event.tick = 10.0**-places


def _pair_messages(
    rules: ExtractionRules, events: list[ExtractedEvent], report: ExtractionReport
) -> None:
    """Gives each send and its receipt the same `mid`, and makes the send the receipt's `after`.

    For each `[[pair]]` of the rules, `send` and `receive` select the events, and `sent` and
    `received` compute their keys. A receipt gets the oldest unpaired send with its key, unless that
    is certainly later.

    An event that both receives and sends has the id of its own message in `sent_mid`.
    """
    n = 0
    ids = defaultdict[tuple[ExtractedEvent, str], list[str]](list)

    def add_id(event: ExtractedEvent, name: str) -> None:
        own = ids[event, name]
        own.append(f"m{n}")
        event.fields[name] = own if own[1:] else own[0]

    for pair in rules.pairs:
        sent: dict[Any, deque[ExtractedEvent]] = defaultdict(deque)
        sends = [event for event in events if pair.send(event.fields)]
        receipts = [event for event in events if pair.receive(event.fields)]
        for event in sorted(sends, key=lambda event: event.moment):
            sent[key_of(pair.sent(event.fields))].append(event)
        sent.pop(MISSING, None)  # without an id, no receipt is known to be theirs
        for event in sorted(receipts, key=lambda event: event.moment):
            queue = sent[key_of(pair.received(event.fields))]
            send = next((x for x in queue if x is not event), None)
            if send and _may_precede(send, event):
                queue.remove(send)
                event.after += (send,)
                n += 1
                is_relay = any(x.receive(send.fields) for x in rules.pairs)
                add_id(event, "mid")
                add_id(send, "sent_mid" if is_relay else "mid")
    for event in events:
        if not event.after and any(pair.receive(event.fields) for pair in rules.pairs):
            problem = "receipts for which a [[pair]] finds no earlier send"
            report.note("pair", problem, event.fields["at"])


def _may_precede(send: ExtractedEvent, receipt: ExtractedEvent) -> bool:
    """A clock cuts off or rounds: a receipt at 10 may follow a send at 10.9, and 9.5 one at 10."""
    lead = round(send.time - receipt.time, 6)
    return lead < receipt.tick or lead <= send.tick / 2


def _merge(logs: list[list[ExtractedEvent]]) -> Iterator[ExtractedEvent]:
    """Merges the logs by time, keeping the order of each, and sends before their receipts."""
    if len(logs) == 1:
        yield from logs[0]
        return
    queues = [deque(events) for events in logs]
    while any(queues):
        by_time = sorted(filter(None, queues), key=lambda queue: queue[0].moment)
        ready = (queue for queue in by_time if all(x.done for x in queue[0].after))
        # Take the earliest event that waits for no send, or the earliest of all if each does.
        event = next(ready, by_time[0]).popleft()
        event.done = True
        yield event


def encode_events(events: list[dict[str, Any]], name: str) -> bytes:
    """The events as the content of a file: NDJSON, gzipped if the name ends in .gz."""
    text = "".join(_encode(event) + "\n" for event in events).encode()
    return gzip.compress(text, mtime=0) if name.endswith(".gz") else text


def _encode(event: dict[str, Any]) -> str:
    if _has_long_decimal(event):  # `json` would round it
        return escape_controls(json_text(event))
    return json.dumps(event, separators=(",", ":"), default=str)  # TOML has dates


def _has_long_decimal(x: Any) -> bool:
    if isinstance(x, dict | list):
        return any(map(_has_long_decimal, x.values() if isinstance(x, dict) else x))
    return type(x) is WrittenFloat and x != float(x)
