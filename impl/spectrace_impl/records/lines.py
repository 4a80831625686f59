"""Reads the lines of a record, the NDJSON log of `spectrace run`, and skips truncated ones.

A node that is killed while writing leaves half a line, and after its restart it may continue on
the same line. All other lines must be JSON objects.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import msgspec

from spectrace.core.interface.errors import UsageError, describe_error
from spectrace.core.interface.files import TOO_DEEP, limit_json
from spectrace.logs.files.encodings import DAMAGED
from spectrace.logs.files.lines import Log, LogLine

RECORDER_START = b'{"n":1,"at":'  # the beginning of a recorder's first line


class RecordInMemory(Log):
    """A record that has no file of its own, such as the one inside an ITF trace."""

    def __init__(self, name: str, lines: list[LogLine]) -> None:
        self.name = name
        self.lines = lines

    def __iter__(self) -> Iterator[LogLine]:
        return iter(self.lines)


def last_object(raw: bytes) -> dict[str, Any] | None:
    """The JSON object in a line; if the line begins with a truncated object, the one after that.

    None if there is none.
    """
    restart = raw.rfind(RECORDER_START)
    for text in (raw, raw[restart:]) if restart > 0 else (raw,):
        try:
            value = msgspec.json.decode(limit_json(text))
        except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
            continue
        return value if isinstance(value, dict) else None
    return None


def read_record(log: Log) -> Iterator[LogLine]:
    """The lines of a record, without truncated ones. Raises UsageError."""
    if isinstance(log, RecordInMemory):
        yield from log
        return
    decode = msgspec.json.Decoder().decode
    try:
        with log.open() as file:
            for number, raw in enumerate(file, 1):
                try:
                    data = decode(limit_json(raw))
                except RecursionError:
                    raise UsageError(f"{log.name}:{number}: {TOO_DEEP}") from None
                except (msgspec.DecodeError, UnicodeDecodeError):
                    data = last_object(raw)
                if isinstance(data, dict):
                    yield LogLine(log.name, number, data)
                elif not raw.isspace() and not raw.startswith(b'{"'):
                    raise UsageError(f"{log.name}:{number}: this is not a line of a record")
    except DAMAGED as why:
        raise UsageError(f"{log.name}: {describe_error(why)}") from None
