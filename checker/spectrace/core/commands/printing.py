"""Prints the result of a command in the form that its flags ask for.

A command such as `check` gets its flags `--json`, `--brief`, `--verbose` and `--html` as one
`Printer`. That also relays what a spec prints during the search, as with `Print` in TLA+. Output is
*aside* if it goes to stderr, because stdout is reserved for JSON or for a file.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext, suppress
from pathlib import Path
from typing import NamedTuple

from spectrace.core.base.command_result import CommandResult, StyledLine
from spectrace.core.base.escaping import one_line, write_stderr
from spectrace.core.report.output import (
    StdoutError,
    is_stdout,
    print_json,
    print_lines,
    process_seconds,
    write_output,
    write_stdout,
)
from spectrace.core.report.text import ProgressLine

PROMPT_LINES = 100  # this many lines of a spec's output per second are printed without delay
BATCH_LINES = 1_000  # further lines are written in batches of this size


class _Relay:
    """Prints a spec's output. A flood of lines is written in batches, and is not wrapped."""

    def __init__(self, aside: bool) -> None:
        self._aside = aside
        self._second_ends = 0.0
        self._prompt_lines = 0  # that are left in this second
        self._batch: list[str] = []

    def print_line(self, line: str) -> None:
        if time.monotonic() >= self._second_ends:
            self.flush()
            self._second_ends = time.monotonic() + 1
            self._prompt_lines = PROMPT_LINES
        if self._prompt_lines:
            self._prompt_lines -= 1
            print_lines([line], self._aside)
            return
        self._batch.append(one_line(line))
        if len(self._batch) >= BATCH_LINES:
            self.flush()

    def flush(self) -> None:
        lines, self._batch = self._batch, []
        write = write_stderr if self._aside else write_stdout
        try:
            if lines:
                write("\n".join(lines) + "\n")
        except OSError as error:
            raise StdoutError(error) from None


class Printer(NamedTuple):
    """The flags that decide how a result is shown."""

    json: bool = False
    brief: bool = False
    verbose: bool = False
    html: Path | None = None

    def check_streams(self) -> None:
        """Raises UsageError if `--html -` and `--json` both want stdout, before any work."""
        is_stdout(self.html, self.json)

    @contextmanager
    def relay_prints(self, aside: bool = False) -> Iterator[Callable[[str], None]]:
        """Gives a function that prints a spec's output; on stderr, if stdout must stay clean."""
        relay = _Relay(aside or self.json or self.brief or is_stdout(self.html))
        try:
            yield relay.print_line
        finally:
            relay.flush()

    def run(
        self,
        function: Callable[[ProgressLine], CommandResult],
        context: AbstractContextManager[None] | None = None,
    ) -> int:
        """Calls `function` with a progress line, inside `context`, and prints its result.

        Returns the exit code.
        """
        progress = ProgressLine()
        with context or nullcontext():
            try:
                result = function(progress)
            finally:
                progress.done()
        return self.print(result)

    def print(
        self, result: CommandResult, aside: bool = False, lines: Sequence[str] | None = None
    ) -> int:
        """Prints a result and returns the exit code.

        aside: print on stderr, because a file is written to stdout.
        lines: printed instead of `result.lines()`.
        """
        result.total = process_seconds()
        if self.html:
            aside = is_stdout(self.html) or aside
            write_output(self.html, result.html())
        if self.json and self.brief:
            page = result.brief()
            print_json({"verdict": result.verdict, "exit": int(result.exit), "lines": page})
        elif self.json:
            print_json(_outlast_interrupt(result.data))
        else:
            if self.brief:
                lines = result.brief()
            elif lines is None:
                lines = _outlast_interrupt(result.verbose if self.verbose else result.lines)
            styled = [line.styled if isinstance(line, StyledLine) else line for line in lines]
            print_lines(styled[:1], aside)  # unbroken, so that the verdict is the second line
            print_lines(styled[1:], aside, wrap=result.is_prose and not self.brief)
        return int(result.exit)


def _outlast_interrupt[T](render: Callable[[], T]) -> T:
    """Renders a result. That is known already, so only a second Ctrl-C discards it."""
    with suppress(KeyboardInterrupt):
        return render()
    return render()
