"""Reads the rotated files of a log as one text, in which the lines that were cut are joined.

A rotation by size may cut a line anywhere. But a file also lacks its last line end if its writer
was killed, and then the next file begins with a line of its own. A join that changes an event is
therefore listed.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Iterable, Iterator
from typing import Any, NamedTuple

from spectrace.logs.events.line_groups import is_closed_object, join_bytes
from spectrace.logs.events.rotation import LogFile, lacks_file
from spectrace.logs.files.times import DAY


class WholeLine(NamedTuple):
    """What the rules make of a text that could be a line by itself."""

    time: float  # -inf if it has none
    is_used: bool
    values: Any = None  # what its rule gives and learns


class Line(NamedTuple):
    file: LogFile
    number: int
    text: str

    @property
    def place(self) -> str:
        return f"{self.file.name}:{self.number}"


class RotatedLines:
    """The lines of a log, with their line ends.

    read_file: gives the lines of one file.
    parse: returns None for a text that is no whole line.
    is_untimed_line: whether a text has the format of rules without times.
    """

    def __init__(
        self,
        files: list[LogFile],
        read_file: Callable[[LogFile], Iterable[str]],
        parse: Callable[[str], WholeLine | None],
        is_untimed_line: Callable[[str], bool],
    ) -> None:
        self._files = files
        self._read_file = read_file
        self._parse = parse
        self._is_untimed_line = is_untimed_line
        self._starts: list[tuple[int, Line]] = []  # each file's first line, by its overall number
        self.count = 0
        self.open_end = 0  # the overall number of the last line, if it has no end
        self.first: Line | None = None
        self.open: Line | None = None  # the latest line, if it has no end
        self.tails: set[str] = set()  # the places of all lines without an end
        self.halves: list[str] = []  # the places of those that could not be joined
        self.changed: list[Line] = []  # joined lines, of which a half alone is another event
        self.has_sure_cut = False  # a join has made a line or an event of what was none

    def __iter__(self) -> Iterator[str]:
        has_cuts = False
        for file in self._files:
            for number, text in enumerate(self._read_file(file), 1):
                if number > 2 and text.endswith("\n"):
                    self.count += 1
                    yield text
                    continue
                line = Line(file, number, text)
                self.first = self.first or line
                if (tail := self.open) and self._can_join(tail, line):
                    line = tail._replace(text=join_bytes([tail.text, text]))
                    has_cuts = True
                    self._judge_join(tail.text, text, line)
                elif tail:
                    if not is_closed_object(tail.text):
                        self.halves.append(tail.place)
                        self.halves += [] if self._parse(text) else [line.place]
                    yield self._count(tail) + "\n"
                self.open = None if text.endswith(("\n", "\r")) else line
                if self.open:
                    self.tails.add(line.place)
                else:
                    yield self._count(line)
        if self.open:
            if self._files[-1].is_archived and not is_closed_object(self.open.text):
                self.halves.append(self.open.place)
            self.open_end = self.count + 1
            yield self._count(self.open)
        if has_cuts and self.first and self._is_half(self.first):
            self.halves.append(self.first.place)  # the file before it was deleted

    def _judge_join(self, tail: str, head: str, joined: Line) -> None:
        if not (whole := self._parse(joined.text)):
            return
        before, after = self._parse(tail), self._parse(head)
        changes_tail = before and before.is_used and before != whole
        if changes_tail or (after and after.is_used and after.values != whole.values):
            self.changed.append(joined)
        elif not before or before.is_used != whole.is_used:
            self.has_sure_cut = True

    def _count(self, line: Line) -> str:
        self.count += 1
        if not self._starts or self._starts[-1][1].file is not line.file:
            self._starts.append((self.count, line))
        return line.text

    def _is_half(self, first: Line) -> bool:
        return (
            first.text.endswith("\n") and bool(first.text.strip()) and not self._parse(first.text)
        )

    def is_at_edge(self, place: str) -> bool:
        """May a line be a half, or be joined wrongly while the files are not yet in order?"""
        return place.endswith(":1") or place in self.tails

    def locate(self, number: int) -> tuple[LogFile, str]:
        """The file and the place of a line, by its number in the whole log."""
        start, line = self._starts[bisect_right(self._starts, number, key=lambda x: x[0]) - 1]
        return line.file, f"{line.file.name}:{line.number + number - start}"

    def _can_join(self, tail: Line, head: Line) -> bool:
        """A join must not turn an event into a line that the rules skip."""
        if lacks_file(self._files, tail.file, head.file) or self._is_untimed_line(head.text):
            return False
        if not self._continues(tail, head):
            return False
        joined = join_bytes([tail.text, head.text])
        return self._is_used(joined) or not (self._is_used(tail.text) or self._is_used(head.text))

    def _continues(self, tail: Line, head: Line) -> bool:
        """Is `head` no line of its own? A number in a message is far too early to be its time."""
        if is_closed_object(tail.text):
            return False
        if (own := self._parse(head.text)) is None:
            return True
        before = self._parse(tail.text)
        is_complete = before and own.time >= before.time - 365 * DAY
        return not is_complete and self._parse(join_bytes([tail.text, head.text])) is not None

    def _is_used(self, text: str) -> bool:
        return bool((line := self._parse(text)) and line.is_used)

    def list_shared_halves(self, other: RotatedLines) -> list[str]:
        """The end of this log and the start of another, if they may be the halves of an event."""
        tail, head = self.open, other.first
        if not (tail and head and self._continues(tail, head)):
            return []
        joined = join_bytes([tail.text, head.text])
        is_event = self._is_used(joined) or (self._is_used(tail.text) and self._parse(joined))
        return [tail.place, head.place] if is_event else []
