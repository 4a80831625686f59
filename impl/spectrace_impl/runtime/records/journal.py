"""Keeps the record of a real cluster node in files of limited size, and mends them after a crash.

The *record* is the NDJSON log of the node's steps. It can be validated against the spec only if no
step is missing, but a file and the node's database cannot be written atomically. So the lines of a
step are committed in the same transaction as the step (../node/disk.py), as a `JournalChunk`, and
then written here. `open` completes the file from the last transaction, so a crash in between, or in
the middle of a line, loses nothing.

The record has two *pieces*: NAME.ndjson and the older NAME.ndjson.old. A piece that has grown to
half of the limit replaces the older one. Pieces are numbered in their first line, and a skipped
number means that steps are missing between them. Each piece begins with the state of the node, so
it may grow to a multiple of a large state: else little but that state would be written.

The file is never synced, and a step that persists nothing has no transaction. So a power cut may
cost the last lines. The node then says in its next header that there is a `gap`.

Invariant: apart from such gaps, a piece has every step of its node from its first line on, except
repeated ones that change nothing (../node/recording.py).
"""

from __future__ import annotations

import os
import re
import time
from contextlib import suppress
from pathlib import Path
from typing import BinaryIO, NamedTuple

import msgspec

from spectrace_impl.records.lines import COUNT, NO_COUNT, last_object, write_count

RECORD_BYTES = 100 << 20  # default limit of a node's record, both pieces together
MAX_CHUNK_BYTES = 16 << 20
MIN_STATES = 3  # a piece may grow to this multiple of the node's state


class JournalChunk(NamedTuple):
    """Lines of a record, the number of their piece, and their offset in it."""

    piece: int
    offset: int
    text: bytes


NO_LINES = JournalChunk(0, 0, b"")  # of a node that keeps no record


class Journal:
    """The two pieces of a record. `limit`: bytes of both together."""

    def __init__(self, path: Path, limit: int = RECORD_BYTES) -> None:
        self.path = path
        self.limit = limit
        self.piece = 0
        self.size = 0
        self.state_size = 0  # bytes of the node's state, as far as they are known
        self.lines = 0
        self.has_gap = False  # the piece may have lost lines before `open`
        self.file = -1
        self._start: BinaryIO | None = None  # the same file, to write the count in its first line
        self._room: re.Match[bytes] | None = None

    def open(self, last: JournalChunk | None) -> bool:
        """Opens the newest piece and completes it with `last`, the lines of the last transaction.

        If there is no such piece or steps are missing from it, begins a new one and returns False.
        """
        # A crash may have torn the first line, which has the number of the piece. If the last
        # transaction began the piece, it has that line and that number.
        begun = last is not None and last.offset == 0 and last.text
        self.piece = read_piece_number(self.path) or 0
        if not self.piece and last and begun and self.path.exists():
            self.piece = last.piece
        if last and self.piece and self._complete(last):
            self.file = os.open(self.path, os.O_WRONLY | os.O_APPEND)
            return True
        # skip a number, to show that the pieces are not contiguous
        self.piece = max(self.piece, last.piece if last else 0) + 1
        self.begin_piece()
        return False

    def _complete(self, last: JournalChunk) -> bool:
        """Appends what the file lacks of `last`, and returns whether the piece can be continued."""
        has_rebooted = self.path.stat().st_mtime < time.time() - time.monotonic()
        with self.path.open("r+b") as file:
            count = COUNT.search(file.readline())
            write_count(file, count, None)
            size = file.seek(0, os.SEEK_END)
            if last.piece == self.piece:
                file.seek(min(last.offset, size))
                there = file.read(len(last.text))
                if size < last.offset or not last.text.startswith(there):
                    return False  # after a power cut, earlier lines may be missing or damaged
                file.write(last.text[len(there) :])
            elif last.piece > self.piece:
                return False
            self.size = _cut_partial_line(file)
            file.seek(0)
            self.lines = sum(1 for _ in file)
        if count:  # a kill loses no line, unless the machine went down too
            stated = int(count[1] or 0)
            was_closed = stated == self.lines and not count[2]
            self.has_gap = stated > self.lines or (has_rebooted and not was_closed)
        return self.lines > 1  # the second line has the state of the node

    def begin_piece(self) -> None:
        """Moves the current piece to NAME.ndjson.old, and opens an empty one."""
        self.close(b"continued")
        if self.path.exists() and self.path.stat().st_size:
            os.replace(self.path, older_path(self.path))
        self.file = os.open(self.path, os.O_WRONLY | os.O_APPEND | os.O_CREAT | os.O_TRUNC, 0o666)
        self.piece += 1
        self.size = self.lines = 0
        self.has_gap = False

    @property
    def full(self) -> bool:
        return self.size > max(self.limit // 2, MIN_STATES * self.state_size)

    def describe(self) -> dict[str, object]:
        """The last keys of the next header."""
        count = None if self.size else msgspec.Raw(NO_COUNT)
        return {"piece": self.piece, "gap": self.has_gap or None, "lines": count}

    def make_chunk(self, text: bytes) -> JournalChunk:
        """Returns the next lines with their place in the file, to store in the transaction.

        Of a very long text, only the offset of its end is stored. After a crash within it, a new
        piece begins.
        """
        if len(text) > MAX_CHUNK_BYTES:
            return JournalChunk(self.piece, self.size + len(text), b"")
        return JournalChunk(self.piece, self.size, text)

    def write(self, text: bytes) -> None:
        """Appends lines. Raises OSError."""
        rest = memoryview(text)
        while rest:
            rest = rest[os.write(self.file, rest) :]
        self.size += len(text)
        self.lines += text.count(b"\n")
        self._write_count(b"open")

    def _write_count(self, state: bytes) -> None:
        if self._start is None:  # `file` can only append
            self._start = self.path.open("r+b", buffering=0)
            with self.path.open("rb") as file:
                self._room = COUNT.search(file.readline())
        write_count(self._start, self._room, self.lines, state)

    def close(self, state: bytes = b"") -> None:
        if self.file >= 0:
            with suppress(OSError):  # it then counts as still open
                self._write_count(state)
            os.close(self.file)
        if self._start:
            self._start.close()
        self.file, self._start = -1, None


def has_later_writes(path: Path, last: JournalChunk | None) -> bool:
    """Does a piece have a step that persisted something after the transaction of `last`?

    If `last` is the latest that the database has, the database has lost that step.
    """
    piece = read_piece_number(path)
    if last is None or piece is None or piece < last.piece:
        return False
    with path.open("rb") as file:
        file.seek(last.offset + len(last.text) if piece == last.piece else 0)
        return any((last_object(x) or {}).get("persisted") for x in file if b'"persisted":["' in x)


def older_path(path: Path) -> Path:
    """The path of the older piece."""
    return path.with_name(path.name + ".old")


def list_pieces(path: Path) -> list[Path]:
    """The contiguous pieces of a record, the older one first."""
    before = read_piece_number(older_path(path))
    now = read_piece_number(path)
    return [older_path(path), path] if before and now == before + 1 else [path]


def read_piece_number(path: Path) -> int | None:
    """The piece number in the first line of a file; None if there is none."""
    try:
        with path.open("rb") as file:
            first = file.readline()
        number = msgspec.json.decode(first).get("piece")
    except OSError, msgspec.DecodeError, AttributeError, UnicodeDecodeError:
        return None
    return number if type(number) is int else None


def _cut_partial_line(file: BinaryIO) -> int:
    """Removes an incomplete last line, and returns the new size of the file."""
    end = file.seek(0, os.SEEK_END)
    at = end
    while at:
        start = max(0, at - (1 << 16))
        file.seek(start)
        newline = file.read(at - start).rfind(b"\n")
        if newline >= 0:
            at = start + newline + 1
            break
        at = start
    if at < end:
        file.truncate(at)
    return at
