"""Recognises a *record*: the log that `spectrace run` writes when it executes a spec as a system.

`validate` needs no binding for it. Its lines are checked in `spectrace_impl.records`.
"""

from __future__ import annotations

from collections.abc import Iterable

from spectrace.core.interface.errors import UsageError
from spectrace.logs.files.lines import Log, LogLine


def is_record(log: Log) -> bool:
    """Is the log a record of `spectrace run`?"""
    try:
        first = first_line(log)
    except UsageError:
        return False
    data = first.data if first else {}
    return data.get("event") == "run" and {"spec", "sizes", "nodes"} <= data.keys()


def first_line(lines: Iterable[LogLine]) -> LogLine | None:
    """The first line after an optional header."""
    return next((line for line in lines if not is_header(line)), None)


def is_header(line: LogLine) -> bool:
    return "header" in line.data and "event" not in line.data
