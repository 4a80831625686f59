"""Prepares the text of a file for the parser, and maps the parser's positions back.

Comments are blanked here, since the parser would read PlusCal inside them. Tabs are expanded,
since SANY aligns bulleted lists with tab stops of 8 columns.
"""

from __future__ import annotations

import re
from pathlib import Path

from spectrace.base.errors import UsageError
from spectrace.base.source import Source, Span, decode_text
from spectrace.base.spec_files import load_bytes
from spectrace.core.untyped.terms import Location
from spectrace.language.tla import errors

TAB_WIDTH = 8
STRING = r'"(?:[^"\\\n]|\\.)*"'
_HEADER = re.compile(r"-{4,}\s*MODULE\b\s*(\w*)")
_LANDMARK = re.compile(rf"{STRING}|\\\*.*|\(\*|-{{4,}}\s*MODULE\b|={{4,}}")
_COMMENT_MARK = re.compile(r"\(\*|\*\)")
_NOT_LAYOUT = re.compile(r"[^\n\t]")
_STRING_OR_TAB = re.compile(rf"{STRING}|\t")


def read_source(path: Path) -> Source:
    """The text of a file. Raises UsageError."""
    data = load_bytes(path)
    try:
        text = decode_text(data)
    except UnicodeDecodeError:
        # Old specs have Latin-1 in their comments. Anywhere else, it is a syntax error.
        text = decode_text(data, errors="replace")
    try:
        name = str(path.relative_to(Path.cwd()))
    except (ValueError, OSError):
        name = str(path)
    return make_source(name, text)


def make_source(name: str, text: str) -> Source:
    return Source(name, text.replace("\r\n", "\n").replace("\r", "\n"))


def locate_offset(source: Source, start: int, end: int) -> Location:
    """The location of characters in one line."""
    line = source.text.count("\n", 0, start) + 1
    column = start - source.text.rfind("\n", 0, start)
    return Location(source, Span(line, column, line, column + end - start))


def blank(text: str) -> str:
    return _NOT_LAYOUT.sub(" ", text)


def skip_comment(source: Source, start: int) -> int:
    """The end of the `(* ... *)` that begins at `start`."""
    depth = 0
    for mark in _COMMENT_MARK.finditer(source.text, start):
        depth += 1 if mark[0] == "(*" else -1
        if depth == 0:
            return mark.end()
    location = locate_offset(source, start, start + 2)
    hint = "comments nest, so each `(*` inside needs its own `*)`"
    raise errors.error(errors.SYNTAX, "this comment is never closed", location, hint)


def find_module(source: Source, name: str) -> int | None:
    """Where the module of this name begins, in a file with several."""
    headers = _HEADER.finditer(source.text)
    return next((header.start() for header in headers if header[1] == name), None)


def find_first_module(source: Source) -> int:
    if not source.text.strip():
        raise UsageError(f"{source.name} is empty")
    header = _HEADER.search(source.text)
    if header is None:
        hint = f"begin it with `---- MODULE {Path(source.name).stem} ----`, and end it with `====`"
        location = locate_offset(source, 0, 1)
        raise errors.error(errors.SYNTAX, "this file has no module", location, hint)
    return header.start()


def extract_module(source: Source, start: int) -> str:
    """The text up to the end of the module at `start`, with all but its code blanked."""
    text = source.text
    pieces = [blank(text[:start])]
    position = start
    depth = 0
    while landmark := _LANDMARK.search(text, position):
        pieces.append(text[position : landmark.start()])
        position = landmark.end()
        token = landmark[0]
        if token == "(*":
            position = skip_comment(source, landmark.start())
            token = blank(text[landmark.start() : position])
        elif token.startswith("\\"):
            token = ""
        elif token.startswith("-"):
            depth += 1
        elif token.startswith("="):
            depth -= 1
        pieces.append(token)
        if depth == 0:
            return "".join(pieces).replace("\f", " ")
    location = locate_offset(source, start, start + 4)
    hint = "end it with a line `====`"
    raise errors.error(errors.SYNTAX, "this module has no end", location, hint)


class Code:
    """What the parser reads of a source."""

    def __init__(self, source: Source, text: str, before: str = "", after: str = "") -> None:
        """`before` and `after` are whole lines that complete the text to a module."""
        self.source = source
        self._added_rows = before.count("\n")
        self.text = text
        self._columns: dict[int, list[int]] = {}
        """For lines with tabs or Unicode: the column in the source of each byte."""
        if "\t" in text or not text.isascii():
            lines = [self._expand_line(row, line) for row, line in enumerate(text.split("\n"))]
            text = "\n".join(lines)
        self.data = f"{before}{text}{after}\n".encode(errors="replace")

    def _expand_line(self, row: int, line: str) -> str:
        if "\t" not in line and line.isascii():
            return line
        tabs = {match.start() for match in _STRING_OR_TAB.finditer(line) if match[0] == "\t"}
        expanded = ""
        columns = []
        for column, character in enumerate(line):
            piece = " " * (TAB_WIDTH - len(expanded) % TAB_WIDTH) if column in tabs else character
            expanded += piece
            columns += [column] * len(piece.encode(errors="replace"))
        self._columns[row] = [*columns, len(line)]
        return expanded

    def span(self, start: tuple[int, int], end: tuple[int, int]) -> Span:
        """The span between two of the parser's positions."""
        row, column = start
        end_row, end_column = end
        if self._added_rows:
            row = max(0, row - self._added_rows)
            end_row = max(0, end_row - self._added_rows)
        if row in self._columns:
            column = self._columns[row][: column + 1][-1]
        if end_row in self._columns:
            end_column = self._columns[end_row][: end_column + 1][-1]
        return Span(row + 1, column + 1, end_row + 1, end_column + 1)
