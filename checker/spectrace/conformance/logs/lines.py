"""Lines of a log file: NDJSON or another layout, plain or compressed, or standard input.

Files are streamed, once for each pass; standard input is first copied to a temporary file.
Invariant: every LogLine knows its location, `file:number`.
"""

from __future__ import annotations

import io
import json
import os
import shutil
import sys
import tempfile
import time
from collections.abc import Iterator
from contextvars import ContextVar
from dataclasses import dataclass
from pathlib import Path
from typing import Any, BinaryIO

import msgspec

from spectrace.base.errors import UsageError
from spectrace.base.exits import not_a_file
from spectrace.conformance.logs.encodings import DAMAGED, LATIN, encoding_of, open_decompressed
from spectrace.conformance.logs.layouts import FRAME, array_items, pandas_rows, parse_literal
from spectrace.conformance.logs.tables import CsvTable, log_rows, read_table

Raw = bytes
BOM = b"\xef\xbb\xbf"  # UTF-8 byte order mark
WORKBOOKS = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")  # the first bytes of .xlsx, .ods and .xls
DECODER = msgspec.json.Decoder()
POLL_SECONDS = 0.1  # seconds between two reads of a log that is followed


@dataclass(slots=True)
class LogLine:
    """One line of a log; `number` counts from 1."""

    file: str
    number: int
    data: dict[str, Any]

    @property
    def place(self) -> str:
        return f"{self.file}:{self.number}"


def wait_for(name: str) -> None:
    """Waits until a log that is followed exists and has a line."""
    while not Path(name).exists() or (
        Path(name).is_file() and b"\n" not in Path(name).read_bytes()[:1_000_000]
    ):
        time.sleep(POLL_SECONDS)


_LATEST_LOG: ContextVar[Log | None] = ContextVar("latest_log", default=None)


class _LogType(type):
    """Gives each thread its own `Log.latest`."""

    @property
    def latest(cls) -> Log | None:
        return _LATEST_LOG.get()

    @latest.setter
    def latest(cls, log: Log | None) -> None:
        _LATEST_LOG.set(log)


class Log(metaclass=_LogType):
    """A log that can be read several times.

    `latest`: the log that was read last; `at`: its last line number.
    """

    def __init__(self, name: str) -> None:
        self.follow = False  # wait for more lines at the end
        self.interrupted = False  # the user has interrupted that wait
        self.at = 0
        self.columns: list[str] = []  # of a table, once it is read
        self.table_rows: list[tuple[int, Any]] | None = None  # kept for the next pass
        self.decoder: msgspec.json.Decoder[Any] = DECODER
        self.truncated_line = 0  # number of a truncated last line: the writer was killed
        self.name = "<stdin>" if name == "-" else name
        self.path = self._spool_input() if name == "-" else Path(name)
        if not self.path.is_file():
            what = "is a directory" if self.path.is_dir() else "no such file"
            raise UsageError(
                f"{name}: {what}",
                "a trace is an NDJSON file (compressed, too), an ITF file, or `-`",
            ) from not_a_file(name)

    def _spool_input(self) -> Path:
        self.spool = tempfile.NamedTemporaryFile(prefix="spectrace-")  # noqa: SIM115  # lives as long as this object
        shutil.copyfileobj(sys.stdin.buffer, self.spool)
        self.spool.flush()
        return Path(self.spool.name)

    def open(self) -> BinaryIO:
        return open_decompressed(self.path)

    def bytes(self) -> bytes:
        """The whole content as UTF-8. Raises UsageError."""
        try:
            with self.open() as f:
                data = f.read().removeprefix(BOM)
            encoding = encoding_of(data[:64])
            return data if encoding == "utf-8" else data.decode(encoding).encode()
        except UnicodeError:
            raise UsageError(
                f"{self.name}: it begins as {encoding.upper()}, but later bytes are not"
            ) from None
        except DAMAGED as why:
            raise UsageError(f"{self.name}: {_reason(why)}") from None

    def table(self) -> CsvTable | None:
        """The content as a table (CSV); None if it is not one. Raises UsageError."""
        data = self.bytes()
        if data.startswith(WORKBOOKS):
            raise UsageError(
                f"{self.name}: this is a workbook or an archive", "save the table as CSV"
            )
        return read_table(data.decode("utf-8", LATIN), self.name)

    def _rows(self, f: BinaryIO) -> Iterator[Raw]:
        """The raw lines. If the log is followed, waits until a line is complete."""
        if not self.follow:
            yield from f
            return
        part = b""
        while not self.interrupted:
            part += f.readline()
            if part.endswith(b"\n"):
                yield part
                part = b""
            elif self.follow:
                self._check_unchanged(f)
                time.sleep(POLL_SECONDS)
            else:
                return

    def _check_unchanged(self, f: BinaryIO) -> None:
        """Raises OSError if a log that is followed was replaced or truncated."""
        try:
            now = self.path.stat()
            was = os.fstat(f.fileno())
        except FileNotFoundError:
            return  # perhaps it is being replaced
        if (now.st_dev, now.st_ino) != (was.st_dev, was.st_ino) or now.st_size < f.tell():
            raise OSError("it was replaced or truncated; a log that is followed may only grow")

    def __iter__(self) -> Iterator[LogLine]:
        number = 0
        Log.latest = self
        try:
            with self.open() as f:
                start = f.peek(4096)  # type: ignore[attr-defined]
                rows = self._rows(f)
                encoding = encoding_of(start[:64])
                if not self.follow and (not start.startswith(b"{") or FRAME.match(start)):
                    items = self._layout(
                        start.decode(encoding, "replace").removeprefix("\ufeff").lstrip()
                    )
                    if items is not None:
                        yield from (self._line(n, x) for n, x in items)
                        return
                if encoding not in ("utf-8", "utf-8-sig"):
                    rows = (line.encode() for line in io.TextIOWrapper(f, encoding, newline="\n"))
                for number, raw in enumerate(rows, 1):
                    if number == 1:
                        raw = raw.removeprefix(BOM)
                    if raw.isspace() or not raw:
                        continue
                    try:
                        data = decode_line(raw, self.decoder)
                    except msgspec.DecodeError:
                        if number == 1 or raw.endswith(b"\n"):
                            raise
                        self.truncated_line = number
                        return
                    if type(data) is not dict:
                        raise self._not_an_object_error(number, raw)
                    self.at = number
                    yield LogLine(self.name, number, data)
        except UnicodeError as why:
            problem = f"not {why.encoding.upper()}: {why.reason}"  # type: ignore[attr-defined]
            raise UsageError(f"{self.name}:{number + 1}: {problem}") from None
        except msgspec.DecodeError as why:
            raise UsageError(f"{self.name}:{number}: not JSON: {why}", self._hint(number)) from None
        except RecursionError:
            raise UsageError(f"{self.name}:{number}: nested too deeply") from None
        except DAMAGED as why:
            raise UsageError(f"{self.name}: after line {number}: {_reason(why)}") from None

    def _layout(self, start: str) -> Iterator[tuple[int, Any]] | None:
        """The rows of a JSON array or a table; None for NDJSON."""
        if start.startswith("{"):
            return pandas_rows(self.bytes())
        if start.startswith("["):
            data = self.bytes()
            try:
                return iter(list(array_items(data, self.decoder)))
            except msgspec.DecodeError:
                return None
        if self.table_rows is None:
            if (table := self.table()) is None:
                return None
            self.columns = table.columns
            self.table_rows = list(log_rows(table))
        return ((number, dict(row)) for number, row in self.table_rows)

    def _line(self, number: int, data: Any) -> LogLine:
        if type(data) is not dict:
            raise self._not_an_object_error(number, msgspec.json.encode(data))
        self.at = number
        return LogLine(self.name, number, data)

    def _not_an_object_error(self, number: int, raw: Raw) -> UsageError:
        return UsageError(
            f"{self.name}:{number}: not a JSON object: {_abbreviate(raw)}",
            "each line of a log is one object",
        )

    def _hint(self, number: int) -> str | None:
        """A hint for a line that is not JSON."""
        if number != 1:
            return (
                "`spectrace extract` leaves out lines that are not events: "
                "see `spectrace docs extract`"
            )
        with self.open() as f:
            first = f.readline(1000).strip()
        if first.startswith(b"```"):
            return "remove the code fence around the log"
        if first.startswith((b"{", b"[")):
            return "a log has one object per line; `jq -c .` converts indented JSON"
        return "`spectrace extract` converts text logs: see `spectrace docs extract`"


class MemoryLog(Log):
    """Lines in memory that stand in for the content of a log."""

    def __init__(self, log: Log, lines: list[LogLine]) -> None:
        vars(self).update(vars(log))
        self.lines = lines

    def __iter__(self) -> Iterator[LogLine]:
        return iter(self.lines)


def decode_line(raw: Raw, decoder: msgspec.json.Decoder[Any] = DECODER) -> Any:
    """Decodes a line.

    Also accepts NaN, Infinity and printed Python dicts, which some programs write instead of
    JSON.
    """
    try:
        return decoder.decode(raw)
    except msgspec.DecodeError:
        if raw.startswith(b"{'"):
            literal = parse_literal(raw.decode(errors="replace").strip())
            if isinstance(literal, dict):
                return literal
        if b"NaN" not in raw and b"Infinity" not in raw:
            raise
        try:
            return json.loads(raw)
        except ValueError:
            pass
        raise


def _abbreviate(raw: bytes) -> str:
    text = raw.decode(errors="replace").strip()
    return text if len(text) <= 60 else text[:58] + " …"


def _reason(why: Exception) -> str:
    return (getattr(why, "strerror", None) or str(why)).lower()
