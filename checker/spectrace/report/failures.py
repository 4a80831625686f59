"""How the command line reports an exception: its text or JSON, and the exit code."""

from __future__ import annotations

import os
import re
from ctypes import ArgumentError
from dataclasses import dataclass, field
from textwrap import wrap
from typing import Any

from spectrace.base.command_result import CommandResult, shorten_lines
from spectrace.base.errors import BindError, Diagnostic, Error, SpecErrors
from spectrace.base.exits import Exit, system_error

BRIEF_MISTAKES = 10  # the most mistakes that a brief answer lists
LIMIT_KINDS = ("time", "memory")  # these kinds have the verdict `unknown`


@dataclass
class CommandFailure(CommandResult):
    """Why a command has no answer.  `marked` is the line of the spec with carets below it."""

    code: int
    kind: str
    message: str
    hint: str | None = None
    place: str | None = None
    marked: str = ""
    diagnostics: list[Diagnostic] = field(default_factory=list)

    @property
    def exit(self) -> int:
        return self.code

    @property
    def verdict(self) -> str:  # type: ignore[override]
        return "unknown" if self.kind in LIMIT_KINDS else "error"

    def lines(self) -> list[str]:
        return self.text().splitlines()

    def data(self, brief: bool = False) -> dict[str, Any]:
        """The object that `--json` prints.  brief: only the first mistakes."""
        d = {
            "kind": self.kind,
            "exit": self.exit,
            "message": self.message,
            "hint": self.hint,
            "place": self.place,
        }
        verdict = (
            {"verdict": "unknown", "stopped_by": self.kind, "exhaustive": False}
            if self.kind in LIMIT_KINDS
            else {}
        )
        return {
            **verdict,
            "error": {
                **d,
                "diagnostics": _diagnostics(
                    self.diagnostics[:BRIEF_MISTAKES] if brief else self.diagnostics
                ),
            },
        }

    def brief(self) -> list[str]:
        """One line for each of the first mistakes."""
        located = [
            f"{d.source.name}:{d.span.line}:{d.span.column}: {d.message}" for d in self.diagnostics
        ]
        return shorten_lines(
            [*located, *self.text().splitlines()[-1:]] if located else self.lines()
        )

    def draw(self, form: str = "html") -> str:
        from spectrace.report.diagrams.diagram import Diagram
        from spectrace.report.diagrams.formats import render_diagram

        return render_diagram(Diagram(self.message, self.verdict), form)

    def text(self) -> str:
        """The text for stderr."""
        if self.diagnostics:
            return "\n\n".join([*(d.render() for d in self.diagnostics), self.message]) + "\n"
        return f"{self.verdict}: {self.message}\n{self.marked}" + (
            f"  hint: {self.hint}\n" if self.hint else ""
        )


def wrap_for_terminal(text: str, columns: int) -> str:
    """Wraps a text for a terminal of this width.

    Quoted lines of specs and the carets below them are not wrapped.
    """
    lines = []
    for line in text.split("\n"):
        indent = " " * (len(line) - len(line.lstrip()) + 4)
        short = len(line) < columns or re.match(r" *\d* \|", line) or columns < 40
        lines += (
            [line]
            if short
            else wrap(
                line,
                columns - 1,
                subsequent_indent=indent,
                break_long_words=False,
                break_on_hyphens=False,
            )
        )
    return "\n".join(lines)


def failure_from(why: BaseException) -> CommandFailure:
    """The Failure that reports an exception."""
    match why:
        case Error():
            return _error(why)
        case KeyboardInterrupt():
            return CommandFailure(Exit.INTERRUPTED, "interrupted", "interrupted")
        # raised while ctypes converted an argument
        case ArgumentError() if "KeyboardInterrupt" in str(why):
            return CommandFailure(Exit.INTERRUPTED, "interrupted", "interrupted")
        case MemoryError():
            return CommandFailure(
                Exit.UNKNOWN, "memory", "out of memory", "--max-memory ends a check before that"
            )
        case OSError():
            return _error(system_error(why))
    return _bug(why)


def _error(why: Error) -> CommandFailure:
    marked = ""
    if isinstance(why, BindError) and why.source and why.span:
        from spectrace.report.text import format_source_span

        marked = "".join(f"{line.plain}\n" for line in format_source_span(why.source, why.span))
    diagnostics = why.diagnostics if isinstance(why, SpecErrors) else []
    return CommandFailure(why.exit, why.kind, why.text, why.hint, why.place, marked, diagnostics)


def _bug(why: BaseException) -> CommandFailure:
    if os.environ.get("SPECTRACE_DEBUG"):
        import traceback

        traceback.print_exception(why)
    text = f"a bug in spectrace: {type(why).__name__}: {why}".split("\n")[0]
    # by name, as its module is slow to import
    if any(base.__name__ == "Disagreement" for base in type(why).__mro__):
        return CommandFailure(
            Exit.DISAGREE, "disagreement", text, "please report it, with the spec and the command"
        )
    return CommandFailure(
        Exit.BUG,
        "internal",
        text,
        "please report it, with the spec; SPECTRACE_DEBUG=1 shows where it happened",
    )


def _diagnostics(found: list[Diagnostic]) -> list[dict[str, Any]]:
    """The diagnostics as data; `fix` is the replacement text that corrects one, if there is any."""
    if not found:
        return []
    from spectrace.language.fixes import suggest_fixes  # imported late: other errors do not need it

    return [
        {**_diagnostic(d), "fix": text} for d, text in zip(found, suggest_fixes(found), strict=True)
    ]


def _diagnostic(d: Diagnostic) -> dict[str, Any]:
    span = {n: getattr(d.span, n) for n in ("line", "column", "end_line", "end_column")}
    fields = {n: getattr(d, n) for n in ("code", "severity", "message", "expected", "hint")}
    return {"file": d.source.name, **span, **fields}
