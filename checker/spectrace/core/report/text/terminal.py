"""Writes text and the progress line to a terminal or a pipe."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterable, Iterator
from functools import cached_property
from itertools import pairwise
from typing import TYPE_CHECKING, TextIO

from spectrace.core.base.escaping import one_line, write_stderr
from spectrace.core.base.lazy import compile_on_use
from spectrace.core.base.styled_text import Text
from spectrace.core.engines.results import Progress
from spectrace.core.report.forecast import forecast
from spectrace.core.report.text.styles import COLUMNS
from spectrace.core.report.units import (
    format_bytes,
    format_count,
    format_large_number,
    format_seconds,
)
from spectrace.core.system.files import is_terminal

if TYPE_CHECKING:
    from rich.console import Console

# Environment variables that make Rich treat any stream as a terminal.
TERMINAL_OVERRIDES = {"FORCE_COLOR", "TTY_COMPATIBLE"}
WRAP_INDENT = 4  # the extra indentation of continuation lines
MIN_COLUMNS = 24  # lines are not wrapped to fewer columns
# Lines that are never wrapped: quoted source and locations, and the steps of a trace, which
# `spectrace scenario` reads back.
UNBROKEN = compile_on_use(
    r" *\d* \|| *--> |\S+:\d+: | *\d+  \w"
    r"| *(--|\\\* |instance default: )?not[-_]checked"  # a declaration to paste
)
# No line breaks within `seed 0`, a short piece of quoted code, or a comparison such as `x <= 3`.
# Nor before `::`, with which a user's text would become a command to GitHub Actions.
WORD = compile_on_use(
    r"(?:\(?(?:seed|step|line|depth|connection) (?=\d)|\(?`[^`]{1,24}(?=`))?"
    r"\S+(?: (?:[=!<>]=|[=<>→]) \S+)?(?:\s+::\S*)*"
)
PHRASE_END = compile_on_use(r"[,;:.—·] ")
CLEAR_LINE = "\r\x1b[2K"


class Printer:
    """Writes lines to a stream. On a terminal they are coloured and wrapped.

    wrap: also wrap them for a pipe or a file, at 80 columns or at $COLUMNS.
    """

    def __init__(self, stream: TextIO | None = None, wrap: bool = False) -> None:
        self.stream = stream or sys.stdout
        self.wrap = wrap

    @cached_property
    def console(self) -> Console:
        from rich.console import Console  # slow to import, and not needed for a pipe

        return Console(file=self.stream, highlight=False, markup=False, soft_wrap=True, emoji=False)

    def __call__(self, lines: Iterable[Text | str]) -> None:
        lines = map(_escape_line, lines)
        texts = (line if isinstance(line, Text) else Text(line) for line in lines)
        may_be_terminal = self.stream.isatty() or not TERMINAL_OVERRIDES.isdisjoint(os.environ)
        if may_be_terminal and self.console.is_terminal:
            for line in wrap_lines(texts, self.console.width):
                self.console.print(line)
        else:
            columns = os.environ.get("COLUMNS", "")
            width = int(columns) if columns.isdecimal() else COLUMNS
            for written in wrap_lines(texts, width) if self.wrap else lines:
                self.stream.write(str(written).rstrip() + "\n")
        self.stream.flush()


def _escape_line(line: Text | str) -> Text | str:
    """Escapes control characters, such as a line break in a name. Such a line loses its colours."""
    escaped = one_line(str(line))
    return line if escaped == str(line) else escaped


def wrap_lines(lines: Iterable[Text], width: int) -> Iterator[Text]:
    """Breaks long lines between phrases, or between words if half of a line would stay empty."""
    for line in lines:
        plain = line.plain
        indent = len(plain) - len(plain.lstrip())
        if len(plain) <= width or width < indent + MIN_COLUMNS or UNBROKEN.match(plain):
            yield line
            continue
        margin = " " * (indent + WRAP_INDENT)
        breaks = [indent]
        end = width  # of the present part, in the unbroken line
        phrase = 0  # the start of the latest one
        for word in WORD.finditer(plain):
            if PHRASE_END.match(plain, word.start() - 2):
                phrase = word.start()
            while word.end() > end and word.start() > breaks[-1]:
                is_near = phrase > max(breaks[-1], end - width // 2)
                breaks.append(phrase if is_near else word.start())
                end = breaks[-1] + width - len(margin)
        for start, end in pairwise([0, *breaks[1:], len(plain)]):
            part = line[start:end].rstrip()
            yield Text(margin) + part if start else part


class ProgressLine:
    """Shows the progress of a search on stderr, if that is a terminal."""

    def __init__(self) -> None:
        self.active = is_terminal(sys.stderr)
        self.shown = False
        self.found = ""  # the last failure of a random walk that was announced
        self._first: Progress | None = None
        self._last_seconds = 0.0

    def __call__(self, progress: Progress) -> None:
        if progress.note:
            self.done()
            write_stderr(progress.note + "\n")
            return
        if progress.found and progress.found != self.found:  # news, so also for a pipe
            self.found = progress.found
            self.done()
            write_stderr(
                f"found on a random walk: {progress.found}. The search for a shortest "
                "counterexample goes on; Ctrl-C shows this one.\n"
            )
        if self.active:
            # Only a line that has not wrapped can be overwritten.
            sys.stderr.write(CLEAR_LINE)
            write_stderr(
                _format_progress(progress, _stderr_columns() - 1, self._measure_rate(progress))
            )
            self.shown = True

    def _measure_rate(self, progress: Progress) -> float:
        """Returns the states per second since the first progress report.

        The total would mislead, since a resumed search starts with many states.
        """
        if self._first is None or progress.seconds < self._last_seconds:  # it has started again
            self._first = progress
        self._last_seconds = progress.seconds
        seconds = progress.seconds - self._first.seconds
        return max(0, progress.distinct - self._first.distinct) / seconds if seconds else 0.0

    def done(self) -> None:
        """Removes the line."""
        if self.shown:
            print(CLEAR_LINE, end="", file=sys.stderr, flush=True)
            self.shown = False


def _format_progress(progress: Progress, width: int, states_per_second: float = 0.0) -> str:
    """Returns the progress line, without its least useful figures if it would be too wide."""
    rate = progress.distinct / progress.seconds if progress.seconds else 0.0
    memory = format_bytes(progress.memory)
    if progress.disk:
        memory += f" + {format_bytes(progress.disk)} on disk"
    speed = f"{format_large_number(rate)}/s"
    frontier = f"frontier {progress.frontier:,}"
    parts = [
        format_count(progress.distinct, "state"),
        speed,
        frontier,
        f"depth {progress.depth}",
        memory,
        format_seconds(progress.seconds),
    ]
    beside = [f"with {', '.join(progress.methods)}"] if progress.methods else []
    if progress.nodes is not None:
        nodes = format_count(progress.nodes, "diagram node")
        return " · ".join([nodes, *parts[-2:], *beside])[:width]
    parts += beside
    # `forecast` estimates from the sizes of the finished levels how large the search will be.
    bytes_per_state = (progress.disk or progress.memory) / max(1, progress.distinct)
    dispensable = [frontier, speed, memory]
    if estimate := forecast(progress.levels, bytes_per_state, states_per_second):
        parts.append(estimate.short)
        if beside:  # one of them may end the check sooner
            dispensable.append(estimate.short)
    for part in dispensable:
        if len(" · ".join(parts)) > width:
            parts.remove(part)
    return " · ".join(parts)[:width]


def _stderr_columns() -> int:
    try:
        return os.get_terminal_size(sys.stderr.fileno()).columns or 80
    except OSError, ValueError:
        return 80
