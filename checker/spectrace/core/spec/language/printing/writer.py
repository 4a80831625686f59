"""Writes the output of `spectrace fmt`, and restores the comments and blank lines of the source.

The syntax tree has no comments. So they are read from the source text, and merged into the output
by line number: every word of a document (pretty.py) records the source line that it came from.

Output is written in units: a declaration, a member, a statement, a line of an instance. A comment
on its own line stays before its unit. A trailing comment stays after the same words.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass

from spectrace.core.spec.language.printing.pretty import Doc, Line, lay_out

END_OF_FILE = 10**9  # a line number after every line


@dataclass(frozen=True)
class Comment:
    line: int
    column: int
    text: str
    on_own_line: bool


def find_comments(text: str) -> list[Comment]:
    """All comments, in source order."""
    comments = []
    for number, line in enumerate(text.split("\n"), 1):
        for match in re.finditer(r'"[^"]*"|#.*', line):  # a `#` in a string starts no comment
            if match[0].startswith("#"):
                on_own_line = not line[: match.start()].strip()
                comments.append(Comment(number, match.start(), match[0].rstrip(), on_own_line))
    return comments


def _has_code(line: str) -> bool:
    return bool(re.sub(r'"[^"]*"', '"', line).split("#")[0].strip())


def _append_comment(text: str, comment: Comment) -> str:
    """Appends a trailing comment, in its original column if the text is short enough."""
    return text.ljust(comment.column - 2) + "  " + comment.text


class LineWriter:
    """Collects the output for one source text."""

    def __init__(self, source_text: str) -> None:
        lines = source_text.split("\n")
        self._blank_lines = {n for n, line in enumerate(lines, 1) if not line.strip()}
        self._code_lines = [n for n, line in enumerate(lines, 1) if _has_code(line)]
        self._comments = find_comments(source_text)  # those that are not written yet
        self._output: list[str] = []
        self._last_source_line = 0  # of the code written so far
        self._header_end = 0  # the length of the output after the last block header

    def finish(self) -> str:
        """Writes the remaining comments and returns the whole text."""
        self._write_comments_before(END_OF_FILE, 0)
        return "".join(f"{line}\n" for line in self._output)

    def write(self, docs: Sequence[Doc], indent: int, line: int, separate: bool = False) -> None:
        """Writes a unit that began at this source line, after a blank line if `separate`."""
        has_comment = self._write_comments_before(line, indent, separate)
        if (separate and not has_comment) or line - 1 in self._blank_lines:
            self._write_blank_line()
        self._write_lines(lay_out(docs, indent))

    def open_block(
        self, docs: Sequence[Doc], indent: int, line: int, separate: bool = False
    ) -> None:
        """Like `write`, for the header of a block. No blank line will follow it."""
        self.write(docs, indent, line, separate)
        self._header_end = len(self._output)

    def close_block(self, indent: int, header_indent: int) -> None:
        """Writes the comments at the end of a block: those indented deeper than its header."""
        next_code = next((n for n in self._code_lines if n > self._last_source_line), END_OF_FILE)
        last = None
        for comment in self._comments:
            if not comment.on_own_line or comment.line >= next_code:
                break
            if comment.column <= header_indent:
                break
            last = comment
        if last:
            self._write_comments_before(last.line + 1, indent)

    def _write_lines(self, lines: list[Line]) -> None:
        """Writes the lines of one unit, with the comments between and after them."""
        for i, line in enumerate(lines):
            if i > 0:
                self._write_comments_before(min(line.sources, default=0), line.indent)
            last = max(line.sources, default=0)
            following = min((n for x in lines[i + 1 :] for n in x.sources), default=END_OF_FILE)
            text = " " * line.indent + line.text
            # If a source line was split, its comment goes after the last of the pieces.
            while self._has_trailing_comment(min(last, following - 1)):
                text = _append_comment(text, self._comments.pop(0))
            self._output.append(text)
            self._last_source_line = max(self._last_source_line, last)

    def _has_trailing_comment(self, last_line: int) -> bool:
        """Does the next comment follow code, on this source line or an earlier one?"""
        if not self._comments:
            return False
        return not self._comments[0].on_own_line and self._comments[0].line <= last_line

    def _write_comments_before(self, line: int, indent: int, separate: bool = False) -> bool:
        """Writes the comments above a source line. Returns whether one is directly above it.

        separate: put a blank line before the run of comments that ends directly above it.
        """
        above = []
        while self._comments and self._comments[0].line < line:
            above.append(self._comments.pop(0))
        # The first line of the unbroken run of comments directly above `line`.
        run_start = line
        for comment in reversed(above):
            if comment.line != run_start - 1:
                break
            run_start = comment.line
        for comment in above:
            if (separate and comment.line == run_start) or comment.line - 1 in self._blank_lines:
                self._write_blank_line()
            self._output.append(" " * indent + comment.text)
        return run_start < line

    def _write_blank_line(self) -> None:
        if len(self._output) > self._header_end and self._output[-1]:
            self._output.append("")
