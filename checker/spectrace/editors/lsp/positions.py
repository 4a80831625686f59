"""Converts between editor positions and parser positions.

An editor counts lines from 0, and characters in code units: in UTF-16, the default, an emoji is
two. The parser reads a text in which pasted characters are replaced
(core/spec/language/parsing/pasted.py) and tabs are expanded, and counts lines and columns from 1.

So a position is converted to an offset in its text, through one `Shift` for each pass of
replacements, and back to a line and column in the other text.
"""

from __future__ import annotations

import re
from bisect import bisect_right
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from spectrace.core.base.source import Span
from spectrace.core.spec.language.parsing.pasted import LINE_ENDS, PASTED, end_lines, replacement

EDITOR_LINE_ENDS = re.compile(r"\r\n?|\n")  # the ends of lines for an editor
TAB_WIDTH = 4


class Place(NamedTuple):
    """A position in an editor."""

    line: int
    character: int


class Shift:
    """Maps offsets between a text and the same text after replacements.

    `before` and `after` list corresponding offsets: 0, and both ends of each replacement that
    changes the length. If a tab at offset 0 becomes four spaces, they are [0, 0, 1] and [0, 0, 4].
    """

    def __init__(self) -> None:
        self.before = [0]
        self.after = [0]

    def old(self, offset: int) -> int:
        """The offset in the old text for one in the new text."""
        return _map_offset(offset, self.after, self.before)

    def new(self, offset: int) -> int:
        """The offset in the new text for one in the old text."""
        return _map_offset(offset, self.before, self.after)


def _map_offset(offset: int, source: list[int], target: list[int]) -> int:
    i = bisect_right(source, offset) - 1
    moved = target[i] + offset - source[i]
    return min(moved, target[i + 1]) if i + 1 < len(target) else moved


def apply_replacements(text: str, changes: Iterable[tuple[int, int, str]]) -> tuple[str, Shift]:
    """Applies the ordered replacements (start, end, new).

    Returns the new text and the mapping of offsets.
    """
    parts = []
    at = 0
    length = 0
    shift = Shift()
    for start, end, new in changes:
        parts += [text[at:start], new]
        length += start - at + len(new)
        if len(new) != end - start:
            shift.before += [start, end]
            shift.after += [length - len(new), length]
        at = end
    return "".join([*parts, text[at:]]), shift


def _expand_tabs(text: str) -> Iterator[tuple[int, int, str]]:
    """The replacements that `expandtabs` would make."""
    start = grown = 0
    for match in re.finditer(r"[\t\n]", text):
        if match.group() == "\n":
            start = match.end()
            grown = 0
        else:
            width = TAB_WIDTH - (match.start() - start + grown) % TAB_WIDTH
            grown += width - 1
            yield match.start(), match.end(), " " * width


class PositionConverter:
    """Converts positions in one text. `read`: the text as the parser sees it.

    is_verbatim: the parser's columns count the characters as they are, as for TLA+.
    """

    def __init__(self, text: str, encoding: str = "utf-16", is_verbatim: bool = False) -> None:
        self.text = text
        self.encoding = encoding
        # `starts` has the offsets of the lines in the editor's text, and `lines` those in `read`.
        self.starts = [0, *(m.end() for m in EDITOR_LINE_ENDS.finditer(text))]
        self.shifts: list[Shift] = []
        self.read = text
        if is_verbatim:
            self._replace((m.start(), m.end(), "\n") for m in re.finditer("\r\n?", text))
        elif not text.isascii() or re.search(r"[\r\x0b\x0c\t]", text):
            end_line = end_lines(text)
            self._replace((m.start(), m.end(), end_line(m)) for m in re.finditer(LINE_ENDS, text))
            self._replace(
                (m.start(), m.end(), replacement(m)) for m in re.finditer(PASTED, self.read)
            )
            self._replace(_expand_tabs(self.read))
        self.lines = [0, *(m.end() for m in re.finditer("\n", self.read))]

    def _replace(self, changes: Iterable[tuple[int, int, str]]) -> None:
        self.read, shift = apply_replacements(self.read, changes)
        self.shifts.append(shift)

    def offset(self, line: int, column: int) -> int:
        """The offset in the editor's text for a parser position."""
        offset = self.lines[min(line, len(self.lines)) - 1] + column - 1
        for shift in reversed(self.shifts):
            offset = shift.old(offset)
        return min(offset, len(self.text))

    def place(self, line: int, column: int) -> Place:
        """The editor position for a parser position."""
        return self.at(self.offset(line, column))

    def at(self, offset: int) -> Place:
        """The editor position for an offset."""
        number = bisect_right(self.starts, offset) - 1
        return Place(number, self._count_units(self.text[self.starts[number] : offset]))

    def range(self, span: Span) -> tuple[Place, Place]:
        return self.place(span.line, span.column), self.place(span.end_line, span.end_column)

    def parsed(self, place: Place) -> tuple[int, int]:
        """The parser's line and column, from 1, for an editor position."""
        number = min(place.line, len(self.starts) - 1)
        end = self.starts[number + 1] if number + 1 < len(self.starts) else len(self.text)
        line = EDITOR_LINE_ENDS.sub("", self.text[self.starts[number] : end])
        offset = self.starts[number] + self._count_characters(line, place.character)
        for shift in self.shifts:
            offset = shift.new(offset)
        row = bisect_right(self.lines, offset)
        return row, offset - self.lines[row - 1] + 1

    def _count_units(self, text: str) -> int:
        if self.encoding == "utf-8":
            return len(text.encode("utf-8", "surrogatepass"))
        if self.encoding == "utf-32" or text.isascii():
            return len(text)
        return len(text) + sum(char > "\uffff" for char in text)  # surrogate pairs

    def _count_characters(self, line: str, units: int) -> int:
        """The number of characters in the first `units` code units of a line."""
        if line.isascii() or self.encoding == "utf-32":
            return min(units, len(line))
        for i, char in enumerate(line):
            units -= self._count_units(char)
            if units < 0:
                return i
        return len(line)
