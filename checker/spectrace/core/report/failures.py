"""How the command line reports an exception: as text or JSON, and by its exit code."""

from __future__ import annotations

import os
import re
import sys
from ctypes import ArgumentError
from dataclasses import dataclass, field
from typing import Any

from spectrace.core.base.command_result import CommandResult, fit_to_page
from spectrace.core.base.errors import BindError, Diagnostic, Error, SpecErrors
from spectrace.core.base.escaping import one_line, printable, shorten_lines
from spectrace.core.base.exits import Exit, system_error
from spectrace.core.base.stops import describe_bug
from spectrace.core.report.output import print_json
from spectrace.core.system.files import is_terminal

MAX_BRIEF_DIAGNOSTICS = 10  # in the JSON of `--brief`
LIMIT_KINDS = ("time", "memory")  # these failures have the verdict `unknown`


@dataclass
class CommandFailure(CommandResult):
    """Why a command has no result."""

    code: int
    """The exit code."""
    kind: str
    """The kind of error, as the JSON names it."""
    message: str
    hint: str | None = None
    place: str | None = None
    """The location of the error, as `file:line`."""
    marked: str = ""
    """The source line at that location, with carets below it."""
    diagnostics: list[Diagnostic] = field(default_factory=list)
    """The errors in a spec. If there are any, `message` is their summary."""

    @property
    def verdict_exit(self) -> int:
        return self.code

    @property
    def verdict(self) -> str:  # type: ignore[override]
        return "unknown" if self.kind in LIMIT_KINDS else "error"

    def format_message(self) -> str:
        """It may have several lines, but none begins within a quotation, or as a command to CI."""
        return re.sub(r"`[^`]*`|\n[ \t]*::", lambda found: one_line(found[0]), self.message)

    def text(self) -> str:
        """The text for stderr."""
        message = self.format_message()
        if self.diagnostics:
            return "\n\n".join([*(d.render() for d in self.diagnostics), message]) + "\n"
        hint = f"  hint: {self.hint}\n" if self.hint else ""
        return shorten_lines(f"{self.verdict}: {message}\n{self.marked}{hint}")

    def lines(self) -> list[str]:
        return self.text().removesuffix("\n").split("\n")

    def brief(self) -> list[str]:
        """One line for each diagnostic, without quotes from the source."""
        if not self.diagnostics:
            return fit_to_page(self.lines())
        lines = [
            f"{d.source.name}:{d.span.line}:{d.span.column}: {d.message}" for d in self.diagnostics
        ]
        return fit_to_page([one_line(line) for line in (*lines, self.message)])

    def data(self, brief: bool = False) -> dict[str, Any]:
        """The object that `--json` prints; with `brief`, only the first diagnostics."""
        diagnostics = self.diagnostics[:MAX_BRIEF_DIAGNOSTICS] if brief else self.diagnostics
        data: dict[str, Any] = {}
        if self.kind in LIMIT_KINDS:
            data = {"verdict": "unknown", "stopped_by": self.kind, "exhaustive": False}
        data["error"] = {
            "kind": self.kind,
            "exit": self.exit,
            "message": self.message,
            "hint": self.hint,
            "place": self.place,
            "diagnostics": _diagnostics_data(diagnostics),
        }
        return data

    def draw(self, form: str = "html") -> str:
        from spectrace.core.report.diagrams.diagram import Diagram
        from spectrace.core.report.diagrams.formats import render_diagram

        return render_diagram(Diagram(self.message, self.verdict), form, self)


def wrap_for_terminal(text: str, columns: int) -> str:
    """Wraps a text to the width of a terminal, except for quoted source lines."""
    from spectrace.core.base.styled_text import Text
    from spectrace.core.report.text.terminal import wrap_lines

    return "\n".join(map(str, wrap_lines(map(Text, text.split("\n")), columns - 1)))


def failure_from(error: BaseException) -> CommandFailure:
    """Converts any exception to the failure that reports it."""
    match error:
        case Error():
            return _from_error(error)
        case KeyboardInterrupt():
            return CommandFailure(Exit.INTERRUPTED, "interrupted", "interrupted")
        case ArgumentError() if "KeyboardInterrupt" in str(error):
            # ctypes keeps only the text of an exception raised while it converts an argument.
            return CommandFailure(Exit.INTERRUPTED, "interrupted", "interrupted")
        case MemoryError():
            hint = "in `check` and `validate`, --max-memory stops the search before that happens"
            return CommandFailure(Exit.UNKNOWN, "memory", "out of memory", hint)
        case OSError():
            return _from_error(system_error(error))
    return _from_bug(error)


def _from_error(error: Error) -> CommandFailure:
    failure = CommandFailure(error.exit, error.kind, error.text, error.hint, error.place)
    if isinstance(error, BindError) and error.source and error.span:
        from spectrace.core.report.text import format_source_span

        quote = format_source_span(error.source, error.span)
        failure.marked = "".join(f"{line.plain}\n" for line in quote)
    if isinstance(error, SpecErrors):
        failure.diagnostics = error.diagnostics
    return failure


def _from_bug(error: BaseException) -> CommandFailure:
    hint = "please report it, with the spec; SPECTRACE_DEBUG=1 shows where it happened"
    return CommandFailure(Exit.BUG, "internal", describe_bug(error), hint)


def _diagnostics_data(diagnostics: list[Diagnostic]) -> list[dict[str, Any]]:
    """Diagnostics as JSON. `fix` is the replacement text that corrects one, if there is any."""
    if not diagnostics:
        return []
    from spectrace.core.spec.language.fixes import (
        suggest_fixes,  # other errors do not need the parser
    )

    return [
        {
            "file": diagnostic.source.name,
            "line": diagnostic.span.line,
            "column": diagnostic.span.column,
            "end_line": diagnostic.span.end_line,
            "end_column": diagnostic.span.end_column,
            "code": diagnostic.code,
            "severity": diagnostic.severity,
            "message": diagnostic.message,
            "expected": diagnostic.expected,
            "hint": diagnostic.hint,
            "fix": fix,
        }
        for diagnostic, fix in zip(diagnostics, suggest_fixes(diagnostics), strict=True)
    ]


def print_failure(error: BaseException, json: bool, brief: bool) -> int:
    """Reports the error that has ended a command, and returns its exit code."""
    failure = failure_from(error)
    if json:
        print_json(failure.data(brief=brief))
        return failure.exit
    text = "".join(f"{line}\n" for line in failure.brief()) if brief else failure.text()
    text = printable(text)
    if is_terminal(sys.stderr):
        columns = os.get_terminal_size(sys.stderr.fileno()).columns or 80
        text = wrap_for_terminal(text, columns)
    sys.stderr.write(text)
    return failure.exit
