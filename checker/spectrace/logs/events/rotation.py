"""Finds the files that are rotations of one log, such as `app.log.2.gz`, `app.log.1` and `app.log`.

Names are not enough: `app.log.8081` and `app.log.8082` may be two processes. So the timestamps
decide, unless the rules have `one_log`.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import date as Date
from itertools import pairwise
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.logs.events.extract_rules import ExtractionRules
from spectrace.logs.files.encodings import SUFFIXES

DATE = r"[-._](?P<date>\d{4}-?\d\d-?\d\d(?:[_T-]\d\d[\d_-]*?)??)"
ROTATED = [
    re.compile(rf"(?P<log>.+?)(?:{DATE})?(?:(?P<sign>[-.])(?P<n>\d{{1,4}}))?(?P<ext>{extension})")
    for extension in ("", r"\.[A-Za-z]+")
]
MAX_ROTATIONS = 1000  # a larger number is a year, a port or a process
# Threads write slightly out of order, so the files of one log may overlap by so many seconds, and
# by so much of the longer one.
MAX_OVERLAP = 1.0
MAX_OVERLAP_SHARE = 0.1


@dataclass(eq=False)
class LogFile:
    """A file, with what its name and its times say about it."""

    path: Path  # `-` is standard input
    name: str  # in reports
    log: Path  # the current file of its log, whose name `file` of the rules reads
    number: int | None = None
    date: str = ""
    may_be_node: bool = False  # as `node.1` and `node.2.log` may
    is_doubtful: bool = False  # it is joined, although its name may be meant as that of a node
    is_archived: bool = False  # its name says that a newer file exists
    declared: tuple[int, int] | None = None  # the item of `one_log` and the pattern that match it
    span: tuple[float, float] | None = None  # the times of its first and last event, once read
    has_events: bool = False

    @property
    def is_current(self) -> bool:
        return self.number is None and not self.date

    def is_apart_from(self, other: LogFile, ends_at_one: bool) -> bool:
        """Do the dates or numbers show that a file is missing between this one and the next?"""
        if self.date != other.date:
            with suppress(ValueError):  # the current file has no date
                one, two = (Date.fromisoformat(x.date.replace("-", "")[:8]) for x in (self, other))
                return abs((two - one).days) > 1
            return False
        if self.number is None or self.number >= MAX_ROTATIONS:
            return False
        if other.number is None:
            return ends_at_one and self.number > 1
        return abs(self.number - other.number) > 1

    def read_groups(self, rules: ExtractionRules) -> dict[str, Any]:
        """The groups that `file` matches in the shortest matching suffix of the log's path."""
        if str(self.path) == "-":
            return dict.fromkeys(rules.file.groupindex)
        if match := _match_file(rules, self.log) or _match_file(rules, self.path):
            return match.groupdict()
        what = f"its name does not match `file` of {rules.name}: {rules.file.pattern}"
        raise UsageError(f"{self.path}: {what}")


def lacks_file(files: list[LogFile], first: LogFile, last: LogFile) -> bool:
    """Is a file missing between two of a log?"""
    numbers = [x.number for x in files if x.number is not None]
    ends_at_one = not first.date and numbers[:1] >= numbers[-1:]
    between = files[files.index(first) : files.index(last) + 1]
    return any(x.is_apart_from(y, ends_at_one) for x, y in pairwise(between))


def remove_rotation(name: str) -> Path:
    """The current file of the log, if this name is that of a rotated file."""
    path = _remove_compression(Path(name))
    matches = (x.fullmatch(path.name) for x in ROTATED)
    return next(
        (path.with_name(x["log"] + x["ext"]) for x in matches if x and (x["n"] or x["date"])), path
    )


def _match_file(rules: ExtractionRules, path: Path) -> re.Match[str] | None:
    parts = Path(os.path.abspath(path)).parts
    ends = ("/".join(parts[-n:]).replace("//", "/") for n in range(1, len(parts) + 1))
    return next(filter(None, map(rules.file.search, ends)), None)


def _remove_compression(path: Path) -> Path:
    return path.with_suffix("") if path.suffix in SUFFIXES else path


def group_by_name(rules: ExtractionRules, files: list[LogFile]) -> list[list[LogFile]]:
    """The files that may be one log, in the order that their names suggest, oldest first."""
    given = {x.path.absolute(): x for x in files}
    by_plain_name = {_remove_compression(x): x for x in given} | {x: x for x in given}
    logs: dict[Any, list[LogFile]] = {}
    for path, file in given.items():
        key: Any = path
        for match in (x.fullmatch(_remove_compression(path).name) for x in ROTATED):
            if not (match and (match["n"] or match["date"])):
                continue
            log = path.with_name(match["log"] + match["ext"])
            is_archive = match["date"] or (not match["ext"] and log.suffix[1:].isalpha())
            current = by_plain_name.get(log)
            if current and (is_archive or match["sign"] == "." or not rules.reads_file):
                key = file.log = current
                file.is_doubtful = bool(match["ext"] and not is_archive and rules.reads_file)
            elif is_archive or (match["sign"] == "." and not rules.reads_file):
                # `file` may tell two nodes apart. By default it only takes the whole name.
                own = _match_file(rules, path)
                key = log, *(x for x in (own.groups() if own else ()) if x != path.name)
                file.log, file.may_be_node = log, not is_archive
            else:
                break
            file.number, file.date = int(match["n"]) if match["n"] else None, match["date"] or ""
            file.is_archived = (
                bool(is_archive and not file.date) and int(match["n"]) < MAX_ROTATIONS
            )
            break
        if declared := _find_declaration(rules, path):
            key, file.declared = declared[0], declared
        logs.setdefault(key, []).append(file)
    return [_order(rules, x) for files in logs.values() for x in _split_nodes(rules, files)]


def _split_nodes(rules: ExtractionRules, files: list[LogFile]) -> list[list[LogFile]]:
    """One pattern of `one_log` may match the files of several nodes, which `file` tells apart."""
    if not (files[0].declared and rules.reads_file):
        return [files]
    nodes: dict[Any, list[LogFile]] = {}
    for file in files:
        match = _match_file(rules, file.log) or _match_file(rules, file.path)
        names = file.log.name, file.path.name  # by default, `file` takes the whole name
        key = tuple(x for x in match.groupdict().values() if x not in names) if match else None
        nodes.setdefault(key, []).append(file)
    pairs = {(x.declared, key) for key, own in nodes.items() if key is not None for x in own}
    return list(nodes.values()) if len(pairs) > len(dict(pairs)) else [files]


def _find_declaration(rules: ExtractionRules, path: Path) -> tuple[int, int] | None:
    items = enumerate(rules.one_log)
    return next(((i, n) for i, x in items for n, glob in enumerate(x) if path.match(glob)), None)


def _order(rules: ExtractionRules, files: list[LogFile]) -> list[LogFile]:
    if len(files) == 1:
        return [LogFile(x.path, x.name, x.path, is_archived=x.is_archived) for x in files]
    if not files[0].declared:
        return _order_by_name(files)
    files = _order_by_name(sorted(files, key=lambda x: x.name))
    files.sort(key=lambda x: x.declared or ())
    # All its lines are of one node, whose name must not depend on which older files are left.
    named = [x.log for x in files if _match_file(rules, x.log)] or [files[-1].path]
    for file in files:
        file.log, file.is_doubtful = min(reversed(named), key=lambda x: len(x.name)), False
    return files


def _has_declared_order(files: list[LogFile]) -> bool:
    return len({x.declared for x in files} - {None}) == len(files)


def _order_by_name(files: list[LogFile]) -> list[LogFile]:
    """Numbers count down to the current file, but up within a date."""
    return sorted(
        files, key=lambda x: (x.is_current, x.date, (x.number or 0) * (1 if x.date else -1))
    )


def _separate(files: list[LogFile]) -> list[list[LogFile]]:
    return [[LogFile(x.path, x.name, x.path)] for x in files]


def group_by_time(files: list[LogFile]) -> list[list[LogFile]]:
    """The logs that these files are, now that they have been read."""
    may_be_nodes = files[0].may_be_node and _is_undecided(files) and not files[0].declared
    if _has_declared_order(files) or (_follow(files) and not may_be_nodes):
        return [files]
    by_time = _sort_by_time(files)
    if not _is_undecided(files) and _follow(by_time):
        return [by_time]
    # If only some overlap, a clock may have been set back. `list_doubts` asks about that.
    pairs = pairwise(x for x in files if x.span)
    is_partly_rotated = files[-1].is_current and any(_follow([*pair]) for pair in pairs)
    return [files] if is_partly_rotated or files[0].declared else _separate(files)


def _sort_by_time(files: list[LogFile]) -> list[LogFile]:
    """A file without events may hold half a line, so it stays beside its neighbours in name."""
    timed = sorted((x for x in files if x.span), key=lambda x: x.span or ())
    is_reversed = timed[::-1] == [x for x in files if x.span]
    in_order = iter(timed)
    ordered = [next(in_order) if x.span else x for x in (files[::-1] if is_reversed else files)]
    return sorted(ordered, key=lambda x: x is files[-1] and not x.span)


def _follow(files: list[LogFile]) -> bool:
    """Does each file begin where the one before has ended, or later?"""
    return all(
        end - start <= min(MAX_OVERLAP, MAX_OVERLAP_SHARE * max(end - first, last - start))
        for (first, end), (start, last) in pairwise(x.span for x in files if x.span)
    )


def _is_undecided(files: list[LogFile]) -> bool:
    spans = [x.span for x in files if x.has_events]
    return any(not (x and y) or len({*x, *y}) == 1 for x, y in pairwise(spans))


def list_doubts(files: list[LogFile]) -> Iterator[tuple[str, str]]:
    """Yields the subject and the problem of each reason why these files may not be a whole log."""
    is_doubtful = _is_undecided(files) or not _follow(files) or any(x.is_doubtful for x in files)
    if is_doubtful and not _has_declared_order(files):
        yield "one log", "files that are joined by their names alone, since their times do not tell"
    for date in dict.fromkeys(x.date for x in files):
        numbers = [x.number for x in files if x.date == date and x.number is not None]
        if not numbers or max(numbers) >= MAX_ROTATIONS:
            continue
        # If the numbers rise with time, the lowest ones were deleted first.
        ends_at_one = not date and numbers[0] >= numbers[-1] and any(x.is_current for x in files)
        if gaps := set(range(1 if ends_at_one else min(numbers), max(numbers))) - set(numbers):
            yield "rotated", f"logs whose rotated file number {min(gaps)} is missing"
