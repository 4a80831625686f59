"""Reads the bytes of a log as they are written: from a pipe, or from a file that is rotated.

This is `tail -F` for `validate --follow`, where a lost line could cause a false rejection. Rotation
either renames the file (`app.log.1`) or copies and truncates it. In both cases the rest of the old
content is read first, then any files that were rotated in the meantime, then the new file. If the
rest cannot be found, there is a warning.

A rename shows in the inode. A truncation need not show in the size, as the file may have grown
back. So each read repeats the last bytes that were read and compares them. The same bytes identify
the copy.

`Pipe` and `RotatingFile` have the same interface. `read` never waits for the writer, and `wait`
pauses until it is worth calling again. `has_ended` says that no more can come, `rotations` counts
the changes of file, and `warnings` has texts for the report.
"""

from __future__ import annotations

import io
import os
import re
import time
from contextlib import ExitStack
from pathlib import Path
from typing import BinaryIO, NamedTuple

from spectrace.core.interface.runtime import open_descriptor, read_at, wait_for_pipes
from spectrace.logs.files.encodings import is_compressed

POLL_SECONDS = 0.1  # between two reads of a log that has nothing new
CHUNK_BYTES = 1 << 18
OVERLAP_BYTES = 1024  # bytes that are read again, to notice a file that was truncated and has grown
STAMP = r"[._-](\d[\d._T:-]*)"  # the number or date in the name of a rotated file


class Chunk(NamedTuple):
    """Bytes of a log; none if there is nothing new."""

    data: bytes
    starts_file: bool = False  # they are the first of another file


class Pipe:
    """Standard input, or a named pipe.

    has_buffered_data: the caller has peeked into the stream. Bytes may then wait in its buffer
    although the pipe itself is empty.
    """

    def __init__(self, stream: BinaryIO, has_buffered_data: bool = False) -> None:
        self.has_ended = False
        self.rotations = 0
        self.warnings: list[str] = []
        self._stream = stream
        self._has_buffered_data = has_buffered_data

    def _is_ready(self, seconds: float) -> bool:
        try:
            pipe = self._stream.fileno()
        except io.UnsupportedOperation:  # a stream in memory
            return True
        return self._has_buffered_data or bool(wait_for_pipes([pipe], seconds))

    def wait(self) -> None:
        self._is_ready(POLL_SECONDS)

    def read(self) -> Chunk:
        if self.has_ended or not self._is_ready(0):
            return Chunk(b"")
        self._has_buffered_data = False
        data = self._stream.read1(CHUNK_BYTES)  # type: ignore[attr-defined]
        self.has_ended = not data
        return Chunk(data)

    def close(self) -> None:
        """Does nothing, as the stream belongs to the caller."""


class Rotated(NamedTuple):
    """A file that rotation has made. They sort from old to new."""

    modified: int  # in nanoseconds
    rank: tuple[int, str]  # orders files of the same time by their names: see `_list_rotated`
    inode: int
    path: Path


class RotatingFile:
    """A file, and those that take its name later. Its methods raise OSError."""

    has_ended = False

    def __init__(self, path: Path) -> None:
        self.path = path
        self.rotations = 0
        self.warnings: list[str] = []
        self._file: BinaryIO = _open_log(path)
        self._offset = 0
        self._last_bytes = b""  # those before the offset
        self._starts_file = False
        name = re.escape(path.name)
        stem = re.escape(path.stem)
        # For `app.log`, this matches names like `app.log.1` and `app-2024-05-01.log`.
        self._rotated_name = re.compile(f"{name}{STAMP}|{stem}{STAMP}{re.escape(path.suffix)}")

    def wait(self) -> None:
        time.sleep(POLL_SECONDS)

    def close(self) -> None:
        self._file.close()

    def read(self) -> Chunk:
        """Returns the next bytes, from the next file if the current one is finished.

        `_read_on` has three results. New bytes are returned. None means that the file was
        truncated, so reading goes on in its copy. No bytes mean the end of the file, which is left
        only if it has a successor and still has nothing new after that was opened.
        """
        while True:
            data = self._read_on(self._file)
            if data is None:
                self._recover_from_truncation()
                continue
            if not data:
                successor = self._open_successor()
                if successor is None:
                    return Chunk(b"")
                data = self._read_on(self._file)  # the writer may have added a last line
                if data == b"":
                    self._start(successor)
                    continue
                successor.close()
                if data is None:
                    continue
            self._offset += len(data)
            self._last_bytes = (self._last_bytes + data)[-OVERLAP_BYTES:]
            chunk = Chunk(data, self._starts_file)
            self._starts_file = False
            return chunk

    def _read_on(self, file: BinaryIO) -> bytes | None:
        """Returns the bytes of a file after the offset, without advancing that; b"" at its end.

        Returns None if the bytes before the offset are not those that were read last.
        """
        known = self._last_bytes
        data = read_at(file.fileno(), len(known) + CHUNK_BYTES, self._offset - len(known))
        return data[len(known) :] if data.startswith(known) else None

    def _start(self, file: BinaryIO) -> None:
        """Goes on at the beginning of a file, which may be the current one, and counts a
        rotation."""
        if file is not self._file:
            self._file.close()
        self._file = file
        self._offset = 0
        self._last_bytes = b""
        self._starts_file = True
        self.rotations += 1

    def _recover_from_truncation(self) -> None:
        """Goes on in the copy, if there is one, and else at the start of the file."""
        for rotated in reversed(self._list_rotated()):
            try:
                copy = _open_log(rotated.path)
            except FileNotFoundError:
                continue
            if self._read_on(copy) is not None:
                self._file.close()
                self._file = copy
                return
            copy.close()
        self._warn(
            f"{self.path} was truncated and no copy of it was found, so lines may be missing"
        )
        self._start(self._file)

    def _warn(self, text: str) -> None:
        if text not in self.warnings:
            self.warnings.append(text)

    def _open_successor(self) -> BinaryIO | None:
        """Opens the file that follows the current one; None until there is one with content."""
        while True:
            current = os.fstat(self._file.fileno())
            try:
                if os.path.samestat(self.path.stat(), current):
                    return None
            except FileNotFoundError:
                return None  # it is being replaced
            # The name belongs to another file by now. `own` is the current file among the rotated
            # ones, and `later` has those that must be read before the one with the name.
            rotated = self._list_rotated()
            own = next((r for r in rotated if r.inode == current.st_ino), None)
            if own is None:  # it was deleted, compressed or moved away
                later = [r for r in rotated if r.modified >= current.st_mtime_ns]
            else:
                later = rotated[rotated.index(own) + 1 :]
            with ExitStack() as stack:
                try:
                    path = later[0].path if later else self.path
                    file = stack.enter_context(_open_log(path))
                except FileNotFoundError:
                    return None
                if self._list_rotated() != rotated:  # it is being rotated again
                    continue
                if not later and not os.fstat(file.fileno()).st_size:
                    return None  # the writer may still use the old file
                if later and own is None:
                    self._warn(f"{self.path} was rotated faster than read, so files may be missing")
                stack.pop_all()  # the file stays open; on the other paths it is closed
                return file

    def _list_rotated(self) -> list[Rotated]:
        """Returns the rotated files beside the log, from old to new, without compressed ones."""
        rotated = []
        for name in os.listdir(self.path.parent):
            if not (match := self._rotated_name.fullmatch(name)):
                continue
            path = self.path.parent / name
            try:
                status = path.stat()
                if not path.is_file() or is_compressed(path):
                    continue
            except OSError:
                continue
            stamp = match[1] or match[2]
            # Clocks of file systems are coarse, so the names break ties. A short number is a
            # counter, and `.2` is older than `.1`. Any other stamp is a date, which sorts as text.
            rank = (-int(stamp), "") if stamp.isdigit() and len(stamp) < 6 else (0, stamp)
            rotated.append(Rotated(status.st_mtime_ns, rank, status.st_ino, path))
        return sorted(rotated)


def _open_log(path: Path) -> BinaryIO:
    return open(path, "rb", buffering=0, opener=open_descriptor)  # which does not hinder rotation
