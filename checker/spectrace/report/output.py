"""Writes to the standard streams, coping with closed streams, broken pipes, full disks and limited
encodings.

With `--json`, stdout gets exactly one object.  A failure to write ends the command with one line,
without a traceback.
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

from spectrace.base.exits import Exit

STARTED = time.time()
PLAIN = str.maketrans(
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
    """Seconds since this process started, from the system where possible."""
    try:
        with open("/proc/self/stat") as f:
            ticks = int(f.read().rsplit(")", 1)[1].split()[19])
        return time.clock_gettime(time.CLOCK_BOOTTIME) - ticks / os.sysconf("SC_CLK_TCK")
    except (OSError, ValueError, IndexError, AttributeError):
        return time.time() - STARTED


# the streams


def prepare_streams() -> None:
    """Prepares the standard streams.

    A closed stream is replaced; otherwise the next opened file would get its number and its output.
    Then reading stdin and writing stdout fail, and output to stderr is dropped.  Characters that an
    encoding lacks are replaced.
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
    text = error.object[error.start : error.end].translate(PLAIN)
    return text.encode("ascii", "backslashreplace").decode(), error.end


class StdoutError(Exception):
    """Writing to stdout failed.  `closed`: the reader of a pipe has gone."""

    def __init__(self, why: OSError) -> None:
        super().__init__((why.strerror or str(why)).lower())
        self.closed = isinstance(why, BrokenPipeError)


def run_and_flush(command: Callable[[], int]) -> int:
    """Runs a command, flushes its output, and returns the exit code."""
    try:
        code = command()
        try:
            sys.stdout.flush()
        except OSError as why:
            raise StdoutError(why) from None
        return code
    except StdoutError as why:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        if not why.closed:  # a closed pipe needs no message
            sys.stderr.write(f"error: cannot write to standard output: {why}\n")
        return Exit.USAGE


# writing


def write_stdout(text: str) -> None:
    """Text on stdout.  Raises StdoutError."""
    try:
        sys.stdout.write(text)
        sys.stdout.flush()
    except OSError as why:
        raise StdoutError(why) from None


def print_json(data: dict[str, Any]) -> None:
    """One JSON object on stdout; ASCII only if the encoding is not UTF-8."""
    import msgspec

    try:
        text = msgspec.json.encode(data).decode()
    except UnicodeEncodeError:  # file names need not be valid text
        text = _escaped(data)
    utf_8 = (sys.stdout.encoding or "utf-8").lower().replace("-", "") == "utf8"
    write_stdout(
        (text if utf_8 else re.sub(r"[^\x00-\x7f]", lambda c: _escaped(c[0])[1:-1], text)) + "\n"
    )


def _escaped(data: Any) -> str:
    import json

    import msgspec

    return json.dumps(msgspec.to_builtins(data), separators=(",", ":"))


def print_lines(lines: Any, aside: bool = False) -> None:
    """Prints lines of text on stdout, or with `aside` on stderr, which is for when stdout carries
    the result.
    """
    from spectrace.report.text import Printer

    try:
        Printer(sys.stderr if aside else None)(lines)
    except OSError as why:
        raise StdoutError(why) from None


def is_stdout(output: Path | None, json: bool = False) -> bool:
    """Does `-o` name standard output?  Raises UsageError if `--json` needs it, too."""
    if json and str(output) == "-":
        from spectrace.base.errors import UsageError

        raise UsageError(
            "`-` is standard output, and so is where --json writes",
            "name a file, or leave out --json",
        )
    return str(output) == "-"


def write_output(output: Path | None, text: str) -> None:
    """Writes a result to a file, or the same bytes to stdout.  Raises UsageError, StdoutError."""
    from spectrace.base.spec_files import write

    if output is None or is_stdout(output):
        try:
            sys.stdout.flush()
            sys.stdout.buffer.write(text.encode())
            sys.stdout.buffer.flush()
        except OSError as why:
            raise StdoutError(why) from None
    else:
        write(output, text)


__all__ = [
    "StdoutError",
    "is_stdout",
    "prepare_streams",
    "print_json",
    "print_lines",
    "process_seconds",
    "run_and_flush",
    "write_output",
    "write_stdout",
]
