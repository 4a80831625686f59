"""Writes to the standard streams, which may be closed, full, or limited in their encoding.

With `--json`, stdout gets exactly one object. A failure to write ends the command with one line on
stderr, without a traceback.
"""

from __future__ import annotations

import codecs
import os
import re
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from spectrace.core.base.escaping import escape_controls, printable
from spectrace.core.base.exits import Exit, describe_error
from spectrace.core.system.files import is_broken_pipe

_started = time.monotonic()
ASCII_FORMS = str.maketrans(
    {
        "→": "->",
        "—": "-",
        "–": "-",
        "·": "-",
        "…": "...",
        "×": "x",
        "≤": "<=",
        "≥": ">=",
        "“": '"',
        "”": '"',
        "’": "'",
    }
)


def process_seconds() -> float:
    """The seconds since the command began. Its process may be older, as `exec` keeps a shell's."""
    return time.monotonic() - _started


# ── the streams ──


def prepare_streams() -> None:
    """Replaces closed standard streams, and substitutes characters that an encoding lacks.

    Otherwise the next file to be opened would get the descriptor of a closed stream, and with it
    its output. Writing to a replaced stdout fails, and output to a replaced stderr is dropped.
    """
    if sys.stdin is None:
        sys.stdin = open(os.open(os.devnull, os.O_RDONLY), encoding="utf-8")  # noqa: SIM115
    if sys.stdout is None:
        sys.stdout = open(os.open(os.devnull, os.O_RDONLY), "w", encoding="utf-8")  # noqa: SIM115
    if sys.stderr is None:
        sys.stderr = open(os.open(os.devnull, os.O_WRONLY), "w", encoding="utf-8")  # noqa: SIM115
    codecs.register_error("spectrace", _ascii_replacement)
    for stream in (sys.stdout, sys.stderr):
        if hasattr(stream, "reconfigure"):
            stream.reconfigure(errors="spectrace")


def _ascii_replacement(error: UnicodeError) -> tuple[str, int]:
    """A replacement for characters that an encoding lacks."""
    assert isinstance(error, UnicodeEncodeError)
    text = error.object[error.start : error.end].translate(ASCII_FORMS)
    return text.encode("ascii", "backslashreplace").decode(), error.end


class StdoutError(Exception):
    """Writing to stdout has failed. `closed` says that the reader of a pipe has gone."""

    def __init__(self, error: OSError) -> None:
        super().__init__(describe_error(error))
        self.closed = is_broken_pipe(error)


def run_and_flush(command: Callable[[], int]) -> int:
    """Runs a command, flushes its output, and returns the exit code."""
    global _started
    _started = time.monotonic()  # `--follow` runs many commands, in forks
    try:
        code = command()
        try:
            sys.stdout.flush()
        except OSError as error:
            raise StdoutError(error) from None
        return code
    except StdoutError as error:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        if not error.closed:  # a closed pipe needs no message
            sys.stderr.write(f"error: cannot write to standard output: {error}\n")
        return Exit.USAGE


# ── writing ──


def write_stdout(text: str) -> None:
    """Writes text to stdout, without control characters, and flushes it. Raises StdoutError."""
    try:
        sys.stdout.write(printable(text))
        sys.stdout.flush()
    except OSError as error:
        raise StdoutError(error) from None


def print_json(data: dict[str, Any]) -> None:
    """Prints one JSON object. It is escaped to ASCII if the encoding of stdout is not UTF-8."""
    import msgspec

    try:
        text = msgspec.json.encode(data, enc_hook=float).decode()  # logs have subclasses of float
    except UnicodeEncodeError:  # file names need not be valid text
        text = _to_ascii_json(data)
    if (sys.stdout.encoding or "utf-8").lower().replace("-", "") != "utf8":
        text = re.sub(r"[^\x00-\x7f]", lambda match: _to_ascii_json(match[0])[1:-1], text)
    write_stdout(escape_controls(text) + "\n")


def _to_ascii_json(data: Any) -> str:
    import json

    import msgspec

    return json.dumps(msgspec.to_builtins(data), separators=(",", ":"))


def print_lines(lines: Any, aside: bool = False, wrap: bool = False) -> None:
    """Prints lines on stdout, or with `aside` on stderr, for when stdout carries a file.

    wrap: break long lines even if that is no terminal.
    """
    from spectrace.core.report.text import Printer

    try:
        Printer(sys.stderr if aside else None, wrap)(lines)
    except OSError as error:
        raise StdoutError(error) from None


def is_stdout(output: Path | None, json: bool = False) -> bool:
    """Whether `-o` names standard output. Raises UsageError if `--json` needs that too."""
    if json and str(output) == "-":
        from spectrace.core.base.errors import UsageError

        raise UsageError(
            "`-` and --json both write to standard output", "name a file, or omit --json"
        )
    return str(output) == "-"


def write_output(output: Path | None, text: str, verbatim: bool = False) -> None:
    """Writes a page to a file, or any text to stdout. Raises UsageError and StdoutError.

    verbatim: as for `spec_files.write`, unless the text goes to a terminal.
    """
    from spectrace.core.base.output_kinds import OutputKind
    from spectrace.core.base.spec_files import write

    if output is None or is_stdout(output):
        if not verbatim or sys.stdout.isatty():
            text = escape_controls(text)
        try:
            sys.stdout.flush()
            sys.stdout.buffer.write(text.encode())
            sys.stdout.buffer.flush()
        except OSError as error:
            raise StdoutError(error) from None
    else:
        write(output, text, OutputKind.PAGE)
