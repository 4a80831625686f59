"""Reads the lines of a record, the NDJSON log of `spectrace run`, and counts them for its writers.

A node that is killed while writing leaves a *torn* line, and after its restart it may continue on
the same line. So only the last line, or one before a restart, may be torn. Any other is damage.

A file that has lost whole lines at its end would look like a shorter run. So its first line has
room for the number of lines, and for a word: the file is still "open", or "continued" by another.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Iterator
from itertools import islice
from typing import Any, BinaryIO

import msgspec

from spectrace.core.interface.errors import UsageError, describe_error
from spectrace.core.interface.files import TOO_DEEP, limit_json
from spectrace.logs.files.encodings import DAMAGED, SUFFIXES
from spectrace.logs.files.lines import Log, LogLine

RECORDER_START = b'{"n":1,"at":'  # the beginning of a recorder's first line
NO_COUNT = b"null".ljust(36)  # the first value of `lines`
COUNT = re.compile(rb'(?<=,"lines":)(?:null|(\d+)(?:,"(\w+)":true)?) +(?=}\n)')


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
        except msgspec.DecodeError, UnicodeDecodeError, RecursionError:
            continue
        return value if isinstance(value, dict) else None
    return None


def read_record(log: Log, torn: list[int] | None = None, start: int = 1) -> Iterator[LogLine]:
    """The lines from `start` on. Adds the numbers of torn ones to `torn`. Raises UsageError."""
    if isinstance(log, RecordInMemory):
        yield from (line for line in log if start == 1 or line.number >= start)
        return
    torn = [] if torn is None else torn
    decode = msgspec.json.Decoder().decode
    suspect = 0  # the number of the previous line, if that is unreadable
    try:
        with log.open(keeps_zeros=True) as file:
            for number, raw in islice(enumerate(file, 1), start - 1, None):
                try:
                    data = decode(limit_json(raw))
                except RecursionError:
                    raise UsageError(f"{log.name}:{number}: {TOO_DEEP}") from None
                except msgspec.DecodeError, UnicodeDecodeError:
                    if raw.isspace():
                        continue
                    data = last_object(raw)
                    torn.append(number)
                if suspect and not (isinstance(data, dict) and data.get("event") == "run"):
                    raise describe_damage(f"{log.name}:{suspect}")
                suspect = 0 if isinstance(data, dict) else number
                if not suspect:
                    yield LogLine(log.name, number, data)
                elif not raw.startswith((b"{", b"\0")):
                    raise UsageError(f"{log.name}:{number}: this is not a line of a record")
    except DAMAGED as why:
        raise UsageError(f"{log.name}: {describe_error(why)}") from None


def describe_damage(place: str, what: str = "this line cannot be read") -> UsageError:
    hint = "use a whole copy; a node whose record is removed begins a new one"
    return UsageError(f"{place}: the record is damaged: {what}", hint)


def write_count(
    file: BinaryIO, room: re.Match[bytes] | None, lines: int | None, state: bytes = b""
) -> None:
    """Fills in the number of lines, if the first one has room for it."""
    if room:
        text = b"null" if lines is None else b"%d" % lines
        file.seek(room.start())
        file.write((b'%s,"%s":true' % (text, state) if state else text).ljust(len(room[0])))


class CountingWriter:
    """Writes a record to a new file. Call `close` after its last line."""

    def __init__(self, file: BinaryIO) -> None:
        self._file = file
        self._header = b""
        self._lines = 0
        self._can_count = file is not getattr(sys.stdout, "buffer", None) and file.seekable()

    def write(self, text: bytes) -> None:
        if self._can_count and not self._lines:
            text = text.replace(b"}\n", b',"lines":%s}\n' % NO_COUNT, 1)
            self._header = text[: text.find(b"\n") + 1]
        self._lines += text.count(b"\n")
        self._file.write(text)

    def close(self) -> None:
        write_count(self._file, COUNT.search(self._header), self._lines)


def refuse_compressed_name(record: object) -> None:
    """Raises UsageError for the name of a new record, if other programs would decompress it."""
    if suffix := next(filter(str(record).endswith, SUFFIXES), None):
        raise UsageError(f"{record}: a record is not written compressed", f"leave out `{suffix}`")
