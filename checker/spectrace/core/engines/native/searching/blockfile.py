"""The files of the search from disk: sorted states, in compressed blocks that are only appended.

A state is a *row* of 64-bit words. `put` packs sorted rows into *blocks*, which can be read
independently (../kernels/search/blocks.py has the format). It returns their *index*, an array with
a line for each block: its first and last row, its offset, its size and its number of rows. The
caller keeps that in memory, and passes it back to read the rows, or to `mark` those of its own rows
that are stored already. Only blocks whose range can contain one are read for that.

An index that `put` returned stays valid. Several threads may read and add at the same time. The
index has a checksum of each block, which is verified whenever the block is read.
"""

from __future__ import annotations

import errno
import os
import shutil
import threading
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.kernels.search import block_fields as b
from spectrace.core.engines.native.searching.checksums import damage_error
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.system.files import open_descriptor, read_at, write_at

BLOCK_KERNELS = get_kernels("search/blocks")

BLOCK_ROWS = 1 << 11  # rows of a block; fewer if they are wide
BLOCK_BYTES = 1 << 20  # upper limit on the unpacked size of a block
READ_BYTES = 4 << 20  # bytes that are read at once
MAX_GAP = 1 << 16  # a gap of up to this many bytes between two blocks is read, not skipped
PADDING = 8  # bytes after the last of the blocks packed together, which kernels may read and write

Index = NDArray[np.uint64]  # an entry for each block
# Blocks in memory, as the kernels take them: the address of their bytes, the offset of these in the
# file, the address of their index, their number, and the words of a row.
Span = tuple[int, int, int, int, int]


def block_rows(words: int) -> int:
    """How many rows a block has at most."""
    return max(1, min(BLOCK_ROWS, BLOCK_BYTES // (8 * words)))


def sort(rows: Rows) -> None:
    """Sorts rows in place, lexicographically by word."""
    n, words = rows.shape
    if words == 1:
        rows[:, 0].sort()
        return
    spare = np.zeros(words, np.uint64)
    groups = np.zeros((2, b.DIGITS), np.int64)
    todo = np.empty((n // b.SHORT_RUN + 1, 3), np.int64)
    BLOCK_KERNELS.sort(address_of(rows), n, words, address_of(spare), groups, todo)


def merge_rows(pieces: Iterable[Rows], words: int) -> Rows:
    """Merges sorted lists and removes duplicates. The result may alias one of the inputs."""
    runs = sorted((rows for rows in pieces if len(rows)), key=len)
    while len(runs) > 1:
        first = runs.pop(0)
        second = runs.pop(0)
        out = np.empty((len(first) + len(second), words), np.uint64)
        n = BLOCK_KERNELS.merge(
            address_of(first), len(first), address_of(second), len(second), words, address_of(out)
        )
        runs.append(out[:n])
    return runs[0] if runs else np.empty((0, words), np.uint64)


def count_less(rows: Rows, row: Rows) -> int:
    """How many of the sorted rows are less than this one."""
    return BLOCK_KERNELS.count_less(address_of(rows), len(rows), rows.shape[1], address_of(row))


def open_file(path: Path) -> int:
    """Opens a file for reading and writing, creating it if necessary.

    Returns its descriptor. Raises OSError.
    """
    return open_descriptor(path, os.O_RDWR | os.O_CREAT)


def write(file: int, data: NDArray[Any], at: int) -> None:
    """Writes all of an array at an offset. Raises OSError."""
    rest = memoryview(data.reshape(-1).view(np.uint8).data)
    while rest:
        written = write_at(file, rest, at)
        rest = rest[written:]
        at += written


def pack_rows(rows: Rows) -> tuple[NDArray[np.uint8], Index]:
    """Packs sorted rows into blocks.

    Returns the bytes, and an index with offsets relative to their start.
    """
    n, words = rows.shape
    rows_per_block = block_rows(words)
    index = np.empty((-(-n // rows_per_block), 2 * words + 3), np.uint64)
    # At worst, each word takes all its bytes, and half a byte for its length.
    data = np.empty(n * words * 8 + n * words // 2 + len(index) + PADDING, np.uint8)
    size = PADDING + BLOCK_KERNELS.pack(
        address_of(rows), n, words, rows_per_block, address_of(data), address_of(index)
    )
    BLOCK_KERNELS.checksums(address_of(data), 0, address_of(index), len(index), words, True)
    data[size - PADDING : size] = 0
    return data[:size], index


def without_checksums(index: Index) -> Index:
    """Returns a copy of an index as it is stored in a file.

    In memory, a block's checksum shares a word with its size, among the last three of its line.
    """
    stored = index.copy()
    stored[:, b.BYTES - 3] &= np.uint64(b.SIZE_MASK)
    return stored


class AppendFile:
    """A file to which several threads may add. Raises OSError.

    size: its valid length in bytes; the rest is truncated.
    spare: the bytes to leave free on the disk.
    """

    def __init__(self, path: Path, size: int = 0, spare: int = 0) -> None:
        self.path = path
        self.size = size
        self.spare = spare
        self.descriptor = open_file(path)
        self._lock = threading.Lock()
        os.ftruncate(self.descriptor, size)

    def append(self, data: NDArray[Any]) -> int:
        """Adds data to the end of the file, and returns its offset."""
        if self.spare and shutil.disk_usage(self.path.parent).free < self.spare + data.nbytes:
            raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC), str(self.path))
        with self._lock:
            at = self.size
            write(self.descriptor, data, at)
            self.size += data.nbytes
        return at

    def read_bytes(self, start: int, end: int) -> NDArray[np.uint8]:
        data = read_at(self.descriptor, end - start, start)
        while start + len(data) < end:
            more = read_at(self.descriptor, end - start - len(data), start + len(data))
            if not more:
                raise damage_error(self.path, "it is shorter than it was")
            data += more
        return np.frombuffer(data, np.uint8)

    def truncate(self, size: int = 0) -> None:
        """Removes the data from an offset on."""
        self.size = size
        os.ftruncate(self.descriptor, size)

    def close(self) -> None:
        os.close(self.descriptor)


class BlockFile(AppendFile):
    """A file of blocks of sorted rows, each row with this many `words`."""

    def __init__(self, path: Path, words: int, size: int = 0, spare: int = 0) -> None:
        super().__init__(path, size, spare)
        self.words = words
        self.block_rows = block_rows(words)

    def put(self, rows: Rows) -> Index:
        """Adds sorted rows; returns the index of their blocks. Raises OSError."""
        return self.add(*pack_rows(rows))

    def add(self, data: NDArray[np.uint8], index: Index) -> Index:
        """Adds the result of `pack_rows`; returns the index of these blocks. Raises OSError."""
        placed = index.copy()
        placed[:, 2 * self.words + b.OFFSET] += np.uint64(self.append(data))
        return placed

    def rows(self, index: Index) -> Rows:
        """The rows of some blocks. Raises OSError."""
        rows = np.empty((int(index[:, 2 * self.words + b.ROWS].sum()), self.words), np.uint64)
        self.read(index, address_of(rows))
        return rows

    def read(self, index: Index, address: int) -> int:
        """Writes the rows of some blocks to an address; returns their number. Raises OSError."""
        n = 0
        for span in self._read_spans(index):
            n += BLOCK_KERNELS.unpack(*span, address + 8 * self.words * n)
        return n

    def mark(self, index: Index, rows: Rows, marks: NDArray[np.uint8]) -> None:
        """Sets `marks` for each of the sorted rows that occurs in these blocks. Raises OSError."""
        candidates = np.empty(len(index), np.int64)
        wanted = address_of(rows), len(rows)
        count = BLOCK_KERNELS.candidate_blocks(
            address_of(index), len(index), self.words, *wanted, address_of(candidates)
        )
        scratch = np.empty((self.block_rows, self.words), np.uint64)
        for span in self._read_spans(index[candidates[:count]]):
            BLOCK_KERNELS.mark_known(*span, *wanted, marks, address_of(scratch))

    def add_checksums(self, index: Index) -> None:
        """Completes an index that was read from a file. Raises OSError, CheckpointError."""
        for span in self._read_unverified_spans(index):
            BLOCK_KERNELS.checksums(*span, True)

    def verify(self, index: Index) -> None:
        """Raises CheckpointError if one of these blocks is damaged."""
        for _ in self._read_spans(index):
            pass

    def _read_spans(self, index: Index) -> Iterator[Span]:
        for span in self._read_unverified_spans(index):
            if BLOCK_KERNELS.checksums(*span, False):
                raise damage_error(self.path)
            yield span

    def _read_unverified_spans(self, index: Index) -> Iterator[Span]:
        """Reads nearby blocks together. A span is valid until the next one is read."""
        starts = index[:, 2 * self.words + b.OFFSET].astype(np.int64)
        ends = starts + (index[:, 2 * self.words + b.BYTES].astype(np.int64) & b.SIZE_MASK)
        apart = (starts[1:] < ends[:-1]) | (starts[1:] > ends[:-1] + MAX_GAP)
        first = 0
        for last in (*(np.flatnonzero(apart) + 1).tolist(), len(index)):
            while first < last:
                start = int(starts[first])
                stop = first + max(1, int(np.searchsorted(ends[first:last], start + READ_BYTES)))
                data = self.read_bytes(start, int(ends[stop - 1]) + PADDING)
                yield address_of(data), start, address_of(index[first:]), stop - first, self.words
                first = stop
