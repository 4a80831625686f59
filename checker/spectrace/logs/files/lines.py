"""Reads a log file as a sequence of lines, each a JSON object, whatever its format.

`validate` and the other commands on logs see only `LogLine`s. The format is told from the first
bytes:

    NDJSON        one object per line, perhaps after a text such as a logger's prefix
    OTLP JSON     OpenTelemetry's export requests; each span or log record is a line (otlp.py)
    other JSON    an array of objects, or a table from pandas (layouts.py)
    CSV           each row is a line (tables.py)

A file may be compressed, and `-` is standard input. A validation may make several passes over a
log. NDJSON is streamed in each pass; a pipe is first copied to a temporary file. A `Log` also
collects what reading has lost, such as a truncated last line, for the report.

Invariant: every LogLine knows its location, `file:number`.
"""

from __future__ import annotations

import codecs
import json
import re
import shutil
import sys
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from contextvars import ContextVar
from copy import copy
from dataclasses import dataclass
from pathlib import Path
from typing import Any, BinaryIO

import msgspec

from spectrace.core.interface.errors import UsageError, describe_error, not_a_file
from spectrace.core.interface.files import (
    MAX_NESTING,
    TOO_DEEP,
    NestingError,
    is_file,
    limit_json,
    spec_files,
)
from spectrace.core.interface.machine import WrittenFloat, to_decimal
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, truncate
from spectrace.core.interface.runtime import open_named_temporary
from spectrace.logs.files import otlp
from spectrace.logs.files.encodings import (
    DAMAGED,
    UNREADABLE,
    Encodings,
    LineCleaner,
    encoding_error,
    open_clean,
)
from spectrace.logs.files.layouts import FRAME, array_items, pandas_rows, parse_literal
from spectrace.logs.files.tables import (
    CsvTable,
    log_rows,
    match_columns,
    read_table,
    rename_fields,
)
from spectrace.logs.numbers import JSON_DECODER, parse_float

Raw = bytes
WORKBOOKS = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")  # the first bytes of .xlsx, .ods and .xls
# for `warn_of_repeated_fields`, which needs only the colons and not the digits
ROUNDING_ENCODER = msgspec.json.Encoder(enc_hook=float)
MAX_FIRST_LINE = 1 << 22  # bytes in which the end of a long first line is looked for
START_BYTES = 4096  # that tell the layout of a file
PREFIX = "prefix"  # the field for the text before the JSON of a line
NOT_EXTRACTED = "not_extracted"  # the field in which `extract` says what it has left out
NO_LOSSES = "no_losses"  # and that with the subjects for which it has lost no event
REMARKS = ("autumn", "earlier", "midnight", "order", "own at", "pair", "rejoined", "sorted")
MAY_LOSE = ("unreadable", "truncated")  # subjects that are a loss for only some lines
NO_EVENTS = "no events"  # narrows their declaration to the other lines
ADDED_FIELDS = frozenset(["i", "ts", "at"])  # by `extract`
GIVEN = "given"  # the field of its header that lists those of them which its rules give instead
TIED_LOGS = "tied_logs"  # and the one with the files of each log, if two logs share a time
WRONG_BYTE = "\ufffd"  # what a byte becomes that does not fit the encoding
FINAL_COLOURS = re.compile(rb"(?:\x1b\[[\d;]*m){1,8}(?=\s*$)")
OBJECT_START = re.compile(rb"""\{\s*["']""")


def is_remark(subject: str) -> bool:
    """Does this problem of `extract` never lose an event? "without NAME" loses only a field."""
    return subject in REMARKS or subject.startswith("without ")


@dataclass(slots=True)
class LogLine:
    """One line of a log; `number` counts from 1."""

    file: str
    number: int
    data: dict[str, Any]
    written_names: tuple[str, ...] = ()  # if the fields of `data` were renamed

    @property
    def place(self) -> str:
        return f"{self.file}:{self.number}"

    @property
    def is_header(self) -> bool:
        """Is it the line with which `extract` begins its output?"""
        data = self.data
        return data.get("ev") == "meta" and data.get("i") == 1 and "nodes" in data

    def format_fields(self) -> str:
        """The names of the fields, as the file has them."""
        return ", ".join(f"`{name}`" for name in self.written_names or self.data)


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

    `at` is the number of the line that was read last. `Log.latest` is the log that was read last,
    so that a run which hits a limit can say how far it came.
    """

    def __init__(self, name: str) -> None:
        self.follow = False  # a `FollowedLog` then waits for more lines at its end
        self.interrupted = False  # the user has interrupted that wait
        self.flattens_otlp = True  # a line is a span, and not a whole request
        self.encoding = Encodings.from_option().find(name)
        # Is a line left out, whatever its wrong bytes mean? Any other line with some is refused.
        self.is_unused: Callable[[dict[str, Any]], bool] = lambda _: False
        self._has_wrong_cells = False
        self.at = 0
        # the last line of an earlier pass; warnings about the lines up to it were already made
        self._read_before = 0
        self.columns: list[str] = []  # of a table, once it is read
        # (line number, fields) for each row of a table, kept for the next pass
        self.table_rows: list[tuple[int, Any]] | None = None
        # The fields that the binding reads, and of those the ones that it checks. (A binding is the
        # user's file that maps lines to steps of the spec.) A table's columns are renamed to the
        # used fields if they differ only in spelling, as `ORDER ID` and `order_id` do.
        self.used_fields: set[str] = set()
        self.checked_fields: set[str] = set()
        self.has_types = True  # False once it is read as the table of a history
        self.truncated_line = 0  # number of a truncated last line: the writer was killed
        self.gaps = Counter[str]()  # what the spans and log records of OTLP lack
        self.warnings: dict[str, str] = {}  # about what was not compared: cause → its first report
        self.not_extracted: dict[str, Any] = {}  # from the headers of `extract`: subject → reason
        self._losses: set[str] = set()  # the subjects for which an event may have been lost
        self.added_fields = frozenset[str]()  # those that `extract` has added to each line
        self.name = "<stdin>" if name == "-" else name
        self.path = self._locate(name)
        if not is_file(self.path):
            what = "is a directory" if self.path.is_dir() else "no such file"
            raise UsageError(
                f"{name}: {what}",
                "give a log as NDJSON (compressed, too), a trace as ITF, or `-`",
            ) from not_a_file(name)

    def read_tied_logs(self) -> dict[str, int]:
        """The number of each file's log, if `extract` has merged logs with equal times."""
        with suppress(UsageError, TypeError):  # the validation reports an unreadable line
            first = next(iter(self), None) if '"meta"' in self.start() else None
            logs = first.data.get(TIED_LOGS, []) if first and first.is_header else []
            return {name: n for n, files in enumerate(logs) for name in files}
        return {}

    def list_not_extracted(self) -> Iterator[NotChecked]:
        """Yields what `spectrace extract` left out when it made this log, as its header says.

        A binding that declares the kind `rule` as not checked does not cover these entries.
        """
        remedy = "correct its rules"
        for subject, reason in self.not_extracted.items():
            text, gap = f"in `extract`, {reason}", subject in self._losses
            seen = (
                str(reason).split(": ", 1)[-1] if gap else NO_EVENTS if subject in MAY_LOSE else ""
            )
            weight = Weight.GAP if gap else Weight.REMARK
            yield NotChecked(
                Unchecked.EVENT, subject, text, remedy, weight, Cause.LOST, self.name, seen=seen
            )

    def _locate(self, name: str) -> Path:
        """The file with the content. A pipe is copied, as it can be read only once."""
        if name == "-":
            return self._spool_input(sys.stdin.buffer)
        spec_files.note_inputs(Path(name))
        if Path(name).is_fifo():
            with open(name, "rb") as pipe:
                return self._spool_input(pipe)
        return Path(name)

    def _spool_input(self, pipe: BinaryIO) -> Path:
        self.spool = open_named_temporary()
        shutil.copyfileobj(pipe, self.spool)
        self.spool.flush()
        return Path(self.spool.name)

    def open(self, keeps_zeros: bool = False) -> BinaryIO:
        """The content as UTF-8. Raises UsageError."""
        cleaner = LineCleaner(self.name, None if keeps_zeros else self.warn_of_zeros, self.encoding)
        return open_clean(self.path, cleaner)

    def warn_of_zeros(self, number: int) -> None:
        self.warnings.setdefault("zeros", f"{self.name}:{number}: {UNREADABLE}")

    def bytes(self) -> bytes:
        """The whole content as UTF-8. Raises UsageError."""
        try:
            with self.open() as f:
                return f.read()
        except DAMAGED as why:
            raise UsageError(f"{self.name}: {describe_error(why)}") from None

    def decode(self, data: Raw, first: int = 1) -> str:
        """Some lines as text, without a last character that is cut off. Raises UsageError."""
        try:
            return codecs.utf_8_decode(data)[0]
        except UnicodeDecodeError as why:
            number = first + data.count(b"\n", 0, why.start)
            raise encoding_error(f"{self.name}:{number}", self.encoding) from None

    def limit_json(self, content: Raw) -> Raw:
        """Returns the JSON content unchanged. Raises UsageError if it is nested too deeply."""
        try:
            return limit_json(content)
        except NestingError as error:
            raise error.locate(self.name) from None

    def table(self, replaces: bool = False) -> CsvTable | None:
        """The content as a table (CSV); None if it is not one. Raises UsageError.

        replaces: the caller refuses the rows with wrong bytes that it uses.
        """
        data = self.bytes()
        if data.startswith(WORKBOOKS):
            raise UsageError(
                f"{self.name}: this is a workbook or an archive", "save the table as CSV"
            )
        try:
            table = read_table(self.decode(data), self.name)
        except UsageError:
            table = read_table(data.decode(errors="replace"), self.name) if replaces else None
            if table is None or WRONG_BYTE in "".join(table.columns):
                raise
            self._has_wrong_cells = True
        self.truncated_line = table.truncated_line if table else 0
        return table

    def start(self) -> str:
        """The first characters. Raises UsageError."""
        try:
            with self.open() as f:
                first = f.read(START_BYTES)
        except DAMAGED as why:
            raise UsageError(f"{self.name}: {describe_error(why)}") from None
        return first.decode(errors="replace")

    def has_prefixes(self) -> bool:
        """Is the first line a text and then a JSON object? Raises UsageError."""
        start = self.start().lstrip()
        if "\n" not in start:
            with self.open() as f:
                start = f.readline(MAX_FIRST_LINE).decode(errors="replace")
        return bool(split_prefix(start.partition("\n")[0].encode())[0])

    def is_otlp(self) -> bool:
        """Is the log to be read as OpenTelemetry data? Raises UsageError."""
        return self.flattens_otlp and otlp.is_otlp(self.start())

    def has_spans(self) -> bool:
        """Is this OTLP JSON with spans? Raises UsageError."""
        return self.is_otlp() and otlp.SPANS.search(self.bytes()) is not None

    def __iter__(self) -> Iterator[LogLine]:
        Log.latest = self
        return self._read()

    def reread(self) -> Iterable[LogLine]:
        """The lines again, without disturbing a pass that is under way. Raises UsageError."""
        other = copy(self)
        other.gaps = Counter()
        return other._read()

    def _read(self) -> Iterator[LogLine]:
        self.at = 0
        try:
            yield from self._lines()
        except UnicodeError:
            raise encoding_error(f"{self.name}:{self.at + 1}", self.encoding) from None
        except RecursionError:
            raise UsageError(f"{self.name}:{self.at}: {TOO_DEEP}") from None
        except DAMAGED as why:
            raise UsageError(f"{self.name}: after line {self.at}: {describe_error(why)}") from None

    def _lines(self) -> Iterator[LogLine]:
        """Tells the format from the first bytes, and yields the lines.

        OTLP is tried first, then an array or a table. What is none of these is read as NDJSON,
        which also reports the error for content that is no log at all.
        """
        with self.open() as f:
            start = f.peek(START_BYTES)  # type: ignore[attr-defined]
            text = start[:START_BYTES].decode(errors="replace").lstrip()
            if self.flattens_otlp and otlp.is_otlp(text):
                yield from self._otlp_lines(f)
                return
            # It does not begin like NDJSON, or it begins like a data frame of pandas (FRAME).
            if not (start.startswith(b"{") or self.has_prefixes()) or FRAME.match(start):
                items = self._layout(text)
                if items is not None:
                    yield from (self._line(n, x) for n, x in items)
                    return
            yield from self.decode_rows(enumerate(f, 1))
            self._read_before = self.at

    def decode_rows(self, rows: Iterable[tuple[int, Raw]]) -> Iterator[LogLine]:
        """Parses the numbered rows of NDJSON.

        A last row that has no newline and is not JSON was cut off, and is skipped.
        """
        for number, raw in rows:
            if raw.isspace() or not raw:
                continue
            before = self.at
            self.at = number
            prefix = b""
            if not raw.isascii():
                raw = self._replace_wrong_bytes(raw, number)
            if not raw.startswith(b"{"):
                prefix, raw = split_prefix(raw)
            try:
                data = decode_line(raw)
            except (msgspec.DecodeError, UnicodeError) as why:
                if number == 1 or raw.endswith(b"\n"):
                    text = f"{self.name}:{number}: not JSON: {why}"
                    raise UsageError(text, self._hint(number)) from None
                self.truncated_line = number
                self.at = before
                return
            if type(data) is not dict:
                raise self._not_an_object_error(number, raw)
            # A flat object has one colon for each field, so most lines need no closer look.
            if number > self._read_before and raw.count(b":") != len(data):
                self.warn_of_repeated_fields(raw, data, number)
            if NOT_EXTRACTED in data and type(data[NOT_EXTRACTED]) is dict:
                self.not_extracted |= (left_out := data.pop(NOT_EXTRACTED))
                harmless = data.pop(NO_LOSSES) if type(data.get(NO_LOSSES)) is list else []
                self._losses.update(x for x in left_out if not (x in harmless or is_remark(x)))
            if prefix:
                name = f"_{PREFIX}" if PREFIX in data else PREFIX
                data[name] = prefix.decode()
            line = LogLine(self.name, number, data)
            if number == 1 and line.is_header:
                given = data.get(GIVEN)
                self.added_fields = ADDED_FIELDS - {*map(str, given if type(given) is list else ())}
            yield line

    def _replace_wrong_bytes(self, raw: Raw, number: int) -> Raw:
        """Raises UsageError if the row has any, unless it is an object that is not used."""
        try:
            self.decode(raw, number)
        except UsageError:
            raw = raw.decode(errors="replace").encode()
            prefix, rest = (b"", raw) if raw.startswith(b"{") else split_prefix(raw)
            with suppress(msgspec.DecodeError):
                if type(data := decode_line(rest)) is dict and not self.is_otlp():
                    name = f"_{PREFIX}" if PREFIX in data else PREFIX
                    if self.is_unused(data | ({name: prefix.decode()} if prefix else {})):
                        return raw
            raise
        return raw

    def warn_of_repeated_fields(self, raw: Raw, decoded: Any, number: int = 0) -> None:
        """Warns if an object in `raw` has two different values for one field.

        The decoder keeps the last value. If it has dropped one, `decoded` has fewer colons than
        `raw`, and only then is the text parsed again to find the field.
        """

        def check_object(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
            fields = dict(pairs)
            for name, value in pairs:
                if value is not fields[name] and repr(value) != repr(fields[name]):
                    what = f"`{truncate(name, 40)}` has two values, and only the last is read"
                    place = f"{self.name}:{number}" if number else self.name
                    self.warnings.setdefault(what, f"{place}: {what}")
            return fields

        try:
            if raw.count(b":") != ROUNDING_ENCODER.encode(decoded).count(b":"):
                json.loads(raw, object_pairs_hook=check_object)
        except ValueError:  # a printed dict of Python, which has each key once
            return

    def _otlp_lines(self, rows: Iterable[Raw]) -> Iterator[LogLine]:
        """The spans and log records, in the order of their starts."""
        content = self.bytes().lstrip()
        requests: Iterable[LogLine]
        if is_whole_line(content[: content.find(b"\n") + 1]):
            requests = self.decode_rows(enumerate(rows, 1))
        else:  # one request has the whole file
            try:
                requests = [self._line(1, JSON_DECODER.decode(self.limit_json(self.bytes())))]
            except msgspec.DecodeError as why:
                raise UsageError(f"{self.name}: not JSON: {why}") from None
        self.gaps.clear()
        reader = otlp.Reader(self.gaps)
        lines = [line for request in requests for line in flatten_otlp(request, reader)]
        for line in sorted(lines, key=lambda line: line.data[otlp.START]):
            self.at = line.number
            yield line

    def _layout(self, start: str) -> Iterator[tuple[int, Any]] | None:
        """Returns (number, object) for each row of a pandas table, a JSON array or a CSV table.

        `start` is the beginning of the text. Returns None if the content is none of these.
        """
        if start.startswith("{"):
            return pandas_rows(self.limit_json(self.bytes()))
        if start.startswith("["):
            data = self.limit_json(self.bytes())
            try:
                rows = list(array_items(data))
            except msgspec.DecodeError:
                return None
            self.warn_of_repeated_fields(data, rows)
            return iter(rows)
        if self.table_rows is None:
            if (table := self.table(replaces=True)) is None:
                return None
            self.columns = table.columns
            self.table_rows = list(log_rows(table))
            self.warnings |= table.warnings
        names = match_columns(self.columns, self.used_fields)
        return (self._check_row(n, rename_fields(row, names)) for n, row in self.table_rows)

    def _check_row(self, number: int, row: dict[str, Any]) -> tuple[int, Any]:
        if self._has_wrong_cells and WRONG_BYTE in repr(row) and not self.is_unused(row):
            raise encoding_error(f"{self.name}:{number}", self.encoding)
        return number, row

    def _line(self, number: int, data: Any) -> LogLine:
        if type(data) is not dict:
            raise self._not_an_object_error(number, json_text(data).encode())
        self.at = number
        return LogLine(self.name, number, data)

    def _not_an_object_error(self, number: int, raw: Raw) -> UsageError:
        what = f"not a JSON object: {truncate(raw.decode(errors='replace').strip(), 60)}"
        return UsageError(f"{self.name}:{number}: {what}", "each line of a log is one object")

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
        if b"}\r{" in first:
            return "its lines end with CR alone; `tr '\\r' '\\n'` converts them"
        if first.startswith((b"{", b"[")):
            return "a log has one object per line; `jq -c .` converts indented JSON"
        return "`spectrace extract` converts text logs: see `spectrace docs extract`"


class MemoryLog(Log):
    """Lines in memory that stand in for the content of a log."""

    def __init__(self, log: Log, lines: list[LogLine]) -> None:
        vars(self).update(vars(log))
        self.lines = lines

    def __iter__(self) -> Iterator[LogLine]:
        # The lines may have been read before the binding had set `used_fields`, and then still have
        # the table's own spelling of the columns.
        if names := match_columns(self.columns, self.used_fields):
            for line in self.lines:
                line.data = rename_fields(line.data, names)
        return iter(self.lines)


def preview_log(name: str) -> Log:
    """A log to look at before its binding applies, which decides about lines with wrong bytes."""
    log = Log(name)
    log.is_unused = lambda _: True
    return log


def flatten_otlp(request: LogLine, reader: otlp.Reader, serial: str = "") -> list[LogLine]:
    """The spans and log records in a line of OTLP JSON. Raises UsageError.

    `serial` is appended to the line's `file:number`, where that alone may not be unique, as in a
    log that is followed while it is written (following.py).
    """
    try:
        items = reader.flatten(request.data, request.place + serial)
    except otlp.NotOtlp as why:
        raise UsageError(f"{request.place}: not OTLP JSON: {why}") from None
    return [LogLine(request.file, request.number, item) for item in items]


def is_whole_line(raw: Raw) -> bool:
    """Are these bytes one complete JSON object?"""
    try:
        return isinstance(msgspec.json.decode(limit_json(raw)), dict)
    except msgspec.DecodeError, RecursionError, UnicodeError:
        return False


def split_prefix(raw: Raw) -> tuple[Raw, Raw]:
    """Splits a line such as `INFO {"a": 1}` into the text before its object, and the object.

    The prefix is empty unless the line has both. Only the first object counts, so a line that was
    cut off and continued remains an error.
    """
    start = OBJECT_START.search(raw)
    prefix = raw[: start.start()].strip() if start else b""
    is_within_json = b'":' in prefix or prefix in (b"[", b",")
    if start and prefix and not is_within_json:
        rest = FINAL_COLOURS.sub(b"", raw[start.start() :])
        with suppress(msgspec.DecodeError, RecursionError, UnicodeError):
            decode_line(rest)
            return prefix, rest
    return b"", raw


def decode_line(raw: Raw) -> Any:
    """Decodes a line.

    Also accepts NaN, Infinity and printed Python dicts, which some programs write instead of
    JSON.
    """
    try:
        return JSON_DECODER.decode(raw if len(raw) <= MAX_NESTING else limit_json(raw))
    except msgspec.DecodeError:
        if raw.startswith(b"{'"):
            literal = parse_literal(codecs.utf_8_decode(raw)[0].strip())
            if isinstance(literal, dict):
                return literal
        if b"NaN" not in raw and b"Infinity" not in raw:
            raise
        try:
            return json.loads(raw, parse_float=parse_float)
        except ValueError:
            pass
        raise


def json_text(x: Any) -> str:
    """A value of a line as JSON."""
    return msgspec.json.encode(x, enc_hook=_encode_other).decode()


def _encode_other(x: Any) -> Any:
    is_number = isinstance(x, WrittenFloat)
    return msgspec.Raw(str(to_decimal(x))) if is_number else repr(x)  # a part may be MISSING


def no_lines_error(logs: Iterable[Log]) -> UsageError:
    return UsageError(f"{', '.join(log.name for log in logs)}: there are no lines to read")
