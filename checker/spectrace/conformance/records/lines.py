"""Reads the lines of a record, skipping truncated ones.

A node that is killed while writing leaves half a line, and after its restart it may continue on
the same line. All other lines must be JSON objects.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

import msgspec

from spectrace.base.errors import UsageError
from spectrace.conformance.logs.lines import Log, LogLine

RECORDER_START = b'{"n":1,"at":'  # the beginning of a recorder's first line


def last_object(raw: bytes) -> dict[str, Any] | None:
    """The JSON object in a line; if the line begins with a truncated object, the one after that.

    None if there is none.
    """
    restart = raw.rfind(RECORDER_START)
    for text in (raw, raw[restart:]) if restart > 0 else (raw,):
        try:
            value = msgspec.json.decode(text)
        except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
            continue
        return value if isinstance(value, dict) else None
    return None


class RecordLines:
    """The lines of a record, without truncated ones."""

    def __init__(self, log: Log) -> None:
        self.log = log

    def __iter__(self) -> Iterator[LogLine]:
        if not isinstance(self.log, Log):
            yield from self.log
            return
        decode = msgspec.json.Decoder().decode
        try:
            with self.log.open() as file:
                for number, raw in enumerate(file, 1):
                    try:
                        data = decode(raw)
                    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
                        data = last_object(raw)
                    if isinstance(data, dict):
                        yield LogLine(self.log.name, number, data)
                    elif not raw.isspace() and not raw.startswith(b'{"'):
                        raise UsageError(
                            f"{self.log.name}:{number}: this is not a line of a record"
                        )
        except (OSError, EOFError) as why:
            reason = str(getattr(why, "strerror", None) or why).lower()
            raise UsageError(f"{self.log.name}: {reason}") from None


def record_lines(logs: Iterable[Log]) -> list[RecordLines]:
    """The lines of several records, without truncated ones."""
    return [RecordLines(log) for log in logs]


__all__ = ["last_object", "record_lines"]
