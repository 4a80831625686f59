"""A log that is read while it grows, for `validate --follow` and for pipes.

A search may read a log several times, each a *pass*, but a pipe or a rotated file can be read only
once. So the lines are copied to a temporary file, unless the reader needs only one pass. A pass
reads that copy first, and then pulls new bytes from the source (tail.py). The copy is in UTF-8 and
has only complete lines, with a marker where the source went on in another file.

In this file, a *row* is the bytes of one line, before it is parsed into a `LogLine`. OTLP is the
JSON format of OpenTelemetry, in which one line holds many spans or log records.
"""

from __future__ import annotations

import sys
import time
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, closing
from itertools import count
from pathlib import Path
from typing import BinaryIO

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import exists
from spectrace.core.interface.runtime import is_seekable, open_named_temporary
from spectrace.logs.files import otlp
from spectrace.logs.files.encodings import DECOMPRESSORS, ZSTD, LineCleaner
from spectrace.logs.files.layouts import FRAME
from spectrace.logs.files.lines import (
    START_BYTES,
    Log,
    LogLine,
    Raw,
    flatten_otlp,
    is_whole_line,
)
from spectrace.logs.files.tail import POLL_SECONDS, Pipe, RotatingFile

# This stands between the lines of two files. Other readers of the copy skip it as a blank line.
NEXT_FILE = b"\f\v\f\n"
CATCH_UP_SECONDS = 0.25  # a pass that does not follow reads a pipe for at most so long
RECENT_LINES = 256  # lines that are kept so that an error message can name its line


def is_stdin_ndjson() -> bool:
    """Is standard input a pipe that starts with a line of NDJSON? Waits for its first bytes."""
    stream = sys.stdin.buffer
    if is_seekable(stream) or not hasattr(stream, "peek"):
        return False
    start = stream.peek(START_BYTES)
    is_other = FRAME.match(start) or otlp.is_otlp(start.decode(errors="replace"))
    return start.startswith(b"{") and is_whole_line(start.partition(b"\n")[0]) and not is_other


class FollowedLog(Log):
    """A file across its rotations, or a pipe. Line numbers start again in each file.

    While `follow` is true, a pass waits for more lines at the end, until the pipe ends or
    `interrupted` is set. Otherwise it ends with the lines that are there.
    """

    def __init__(self, name: str, has_peeked: bool = False) -> None:
        """Waits until the log exists and has a line. Raises UsageError.

        has_peeked: `is_stdin_ndjson` has run, so bytes wait in the buffer of standard input, where
        polling the pipe would not see them.
        """
        self._resources = ExitStack()
        self._copy = self._resources.enter_context(open_named_temporary())
        super().__init__(name)
        # Do new lines go into the copy? The reader may clear this if its next pass is the last.
        self.keeps_lines = True
        # The reader may set this. It is called while no new line is there, and ends the pass by
        # returning true.
        self.on_idle: Callable[[], bool | None] | None = None
        self._recent = deque[LogLine](maxlen=RECENT_LINES)
        self._most_rows = 0  # of any pass: Ctrl-C must not hide a line at which one has failed
        self._partial = b""  # the start of a line that goes on in the next file
        self._cleaner = LineCleaner(self.name, self._warn_of_hole, self.encoding)
        self._first_bytes = b""  # of the current file
        try:
            self.source = self._open_source(name, has_peeked)
            self._resources.enter_context(closing(self.source))
            while not (self._copy.tell() or self.source.has_ended):
                if self._pull() is None:
                    self.source.wait()
        except BaseException:
            self.close()
            raise

    def _locate(self, name: str) -> Path:
        """Makes the copy the `path` of this log, in place of the file that the user has named."""
        return Path(self._copy.name)

    def _open_source(self, name: str, has_peeked: bool) -> Pipe | RotatingFile:
        if name == "-":
            return Pipe(sys.stdin.buffer, has_peeked)
        path = Path(name)
        while not exists(path):
            time.sleep(POLL_SECONDS)
        if path.is_dir():
            raise UsageError(f"{name}: is a directory", "--follow takes one file, or `-`")
        if path.is_file():
            return RotatingFile(path)
        return Pipe(self._resources.enter_context(path.open("rb")))

    def open(self, keeps_zeros: bool = False) -> BinaryIO:
        """The copy is already clean."""
        return self.path.open("rb")

    def close(self) -> None:
        self._resources.close()

    def has_spans(self) -> bool:
        """May this be an OpenTelemetry log with spans?

        Spans may come later, so only a first line with log records rules them out.
        """
        return self.is_otlp() and otlp.find_signal(self.start()) != "logs"

    def reread(self) -> Iterable[LogLine]:
        """Returns only the most recent lines, since the earlier ones may not have been kept."""
        return self._recent

    def _lines(self) -> Iterator[LogLine]:
        for line in self._decode():
            self._recent.append(line)
            yield line

    def _decode(self) -> Iterator[LogLine]:
        """Returns the parsed lines of one pass, with a line of its own for each item of an OTLP
        line."""
        lines = self.decode_rows(self._numbered_rows())
        if not self.is_otlp():
            return lines
        # Line numbers repeat after a rotation, so a serial number tells the lines apart. `gaps`
        # counts what their items lack.
        serials = count()
        self.gaps.clear()
        reader = otlp.Reader(self.gaps)
        return (
            line for request in lines for line in flatten_otlp(request, reader, f".{next(serials)}")
        )

    def _numbered_rows(self) -> Iterator[tuple[int, Raw]]:
        number = 0
        for position, row in enumerate(self._rows()):
            if position >= self._most_rows and self.follow:
                if self.interrupted:
                    return
                self._most_rows = position + 1
            if row == NEXT_FILE:
                number = 0
            else:
                number += 1
                yield number, row

    def _rows(self) -> Iterator[Raw]:
        """Yields the rows of one pass: those in the copy, then new ones from the source.

        Each round reads the copy to its end, and then pulls once. The pass ends when the source has
        ended or the user interrupts. It also ends when the source is idle, unless `follow` is set
        and `on_idle` does not object. A pipe may never be idle, so without `follow` it is read for
        CATCH_UP_SECONDS at most.
        """
        deadline = None
        with self.path.open("rb") as copy:
            while True:
                yield from copy
                if self.source.has_ended or self.interrupted:
                    return
                is_pipe = isinstance(self.source, Pipe)
                if is_pipe and not self.follow:
                    deadline = deadline or time.monotonic() + CATCH_UP_SECONDS
                    if time.monotonic() > deadline:
                        return
                    self.source.wait()
                rows = self._pull()
                if rows is not None:
                    # Lines that went into the copy are read from there in the next round.
                    yield from () if self.keeps_lines else rows
                elif not self.follow or (self.on_idle and self.on_idle()):
                    return
                else:
                    self.source.wait()

    def _pull(self) -> list[Raw] | None:
        """Reads the source once, and returns the rows that this completes.

        They are also appended to the copy if `keeps_lines` is set. The list is empty if only a part
        of a line has come. None means that the source is idle: nothing has come, but it has not
        ended.
        """
        chunk = self.source.read()
        if not (chunk.data or self.source.has_ended):
            return None
        rows = self._end_file() if chunk.starts_file else []
        self._first_bytes += chunk.data[: START_BYTES - len(self._first_bytes)]
        if self._first_bytes.startswith((*ZSTD, *DECOMPRESSORS)):
            raise UsageError("--follow takes a file that is not compressed")
        data = self._cleaner.feed(chunk.data, self.source.has_ended)
        *lines, self._partial = (self._partial + data).split(b"\n")
        rows += [line + b"\n" for line in lines]
        if self.source.has_ended and self._partial:
            rows.append(self._partial)
            self._partial = b""
        if self.keeps_lines:
            self._copy.writelines(rows)
            self._copy.flush()
        return rows

    def _end_file(self) -> list[Raw]:
        """Returns the rows that end a rotated file.

        A last line without its newline is complete if it is JSON, and else goes on in the next
        file.
        """
        self._partial += self._cleaner.feed(b"", is_last=True)
        self._cleaner = LineCleaner(self.name, self._warn_of_hole, self.encoding)
        self._first_bytes = b""
        if not is_whole_line(self._partial):
            return [NEXT_FILE]
        last = self._partial
        self._partial = b""
        return [last + b"\n", NEXT_FILE]

    def _warn_of_hole(self, number: int) -> None:
        """Zeros before the first line only stand for what was read before a truncation."""
        if number > 1:
            self.warn_of_zeros(number)
