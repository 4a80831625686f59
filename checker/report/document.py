"""The answer of the commands that make a text: `export`, `extract`, `fmt`, `new`, `show`, `docs` and `guide`."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from spectrace.checker.answer import Answer, Line
from spectrace.checker.report.output import emit, save, say


@dataclass
class Document(Answer):
    """A text that a command makes.

    details: what `--json` prints beside the verdict.  message: the lines that the command prints instead of the text, usually
    because the text went into a file."""

    text: str = field(repr=False)
    details: dict[str, Any] = field(repr=False)
    message: Sequence[str] | None = field(default=None, repr=False)
    verdict: str = "done"

    def lines(self) -> list[str]:
        if self.message is not None:
            return list(self.message)
        return self.text.removesuffix("\n").split("\n") if self.text else []

    def data(self) -> dict[str, Any]:
        return {"verdict": self.verdict, **self.details}


def of_lines(lines: Sequence[str], details: dict[str, Any]) -> Document:
    """A text for people.  The lines keep their colours, and a terminal wraps them."""
    return Document("".join(f"{line}\n" for line in lines), details, lines)


def file_of(output: str | Path | None) -> Path | None:
    """The file that `output` names.  `-` names none: the text stays in the answer, and the command prints it."""
    return None if output is None or str(output) == "-" else Path(output)


def printed(document: Document, json: bool) -> int:
    """Prints a document, and returns the exit code.  Its text is printed with the bytes that a file would have."""
    if json:
        emit(document.data())
    elif document.message is None:
        save(None, document.text)
    else:
        say([line.styled if isinstance(line, Line) else line for line in document.message])
    return int(document.exit)
