"""Prints the result of a command in the form that its flags ask for."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path
from typing import NamedTuple

from spectrace.core.base.command_result import CommandResult, StyledLine
from spectrace.core.report.output import (
    is_stdout,
    print_json,
    print_lines,
    process_seconds,
    write_output,
)
from spectrace.core.report.text import ProgressLine


class Printer(NamedTuple):
    """The flags that decide how a result is shown."""

    json: bool = False
    brief: bool = False
    verbose: bool = False
    html: Path | None = None

    def check_streams(self) -> None:
        """Raises UsageError for `--html -` with --json, which should not wait for the result."""
        is_stdout(self.html, self.json)

    def relay_prints(self, aside: bool = False) -> Callable[[str], None]:
        """A function that prints a spec's own output; on stderr, if stdout must stay clean."""
        aside = aside or self.json or self.brief or is_stdout(self.html)
        return lambda line: print_lines([line], aside)

    def run(
        self,
        function: Callable[[ProgressLine], CommandResult],
        context: AbstractContextManager[None] | None = None,
    ) -> int:
        """Calls a function in the context, with a progress line, and then does as `print`."""
        progress = ProgressLine()
        progress.first_run()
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
            print_json(result.data())
        else:
            if self.brief:
                lines = result.brief()
            elif lines is None:
                lines = result.verbose() if self.verbose else result.lines()
            styled = [line.styled if isinstance(line, StyledLine) else line for line in lines]
            print_lines(styled[:1], aside)  # unbroken, so that the verdict is the second line
            print_lines(styled[1:], aside, wrap=result.is_prose and not self.brief)
        return int(result.exit)
