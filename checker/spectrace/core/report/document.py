"""The result of the commands that produce a text, such as `export`, `fmt` and `show`."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, ClassVar

from spectrace.core.base.command_result import CommandResult, StyledLine
from spectrace.core.report.output import print_json, print_lines, write_output


@dataclass
class TextDocument(CommandResult):
    """A text that a command has produced."""

    text: str = field(repr=False)
    details: dict[str, Any] = field(repr=False)
    """What `--json` prints beside the verdict."""
    message: Sequence[str] | None = field(default=None, repr=False)
    """The lines that the command prints instead of the text, as when that went into a file."""
    verdict: str = "done"
    is_verbatim: ClassVar[bool] = False
    """Is the text the user's own, whose control characters must stay?"""

    def lines(self) -> list[str]:
        if self.message is not None:
            return list(self.message)
        return self.text.removesuffix("\n").split("\n") if self.text else []

    def data(self) -> dict[str, Any]:
        return {"verdict": self.verdict, **self.details}


class InterruptedFiles(dict[str, str]):
    """Generated texts by file name, whose generation Ctrl-C has cut short as a time limit would."""


def document_from_lines(lines: Sequence[str], details: dict[str, Any]) -> TextDocument:
    """Makes a document for people: its lines keep their colours, and a terminal wraps them."""
    return TextDocument("".join(f"{line}\n" for line in lines), details, lines)


def file_of(output: str | Path | None) -> Path | None:
    """The file that `output` names, or None for `-`, which stands for standard output."""
    return None if output is None or str(output) == "-" else Path(output)


def print_document(document: TextDocument, json: bool) -> int:
    """Prints a document with the bytes that a file would have, and returns the exit code."""
    if json:
        print_json(document.data())
    elif document.message is None:
        write_output(None, document.text, document.is_verbatim)
    else:
        lines = document.message
        print_lines([line.styled if isinstance(line, StyledLine) else line for line in lines])
    return int(document.exit)
