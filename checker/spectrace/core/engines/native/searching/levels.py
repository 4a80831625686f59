"""The finished levels of the search from disk (external.py), which are also its checkpoint.

A level is the states at one depth. Each is sorted and stored in compressed blocks (blockfile.py).
The *index* has a line for each block: its first and last state, its offset, its size and its number
of states. It stays in memory, so the search reads only the blocks that it needs.

Files: `sorted`, the blocks; `index`; and `checkpoint.json`, which records how much of both is
valid, and their checksums. The first two are append-only; the third is replaced atomically after
they have been synced. So `--resume` finds the last committed levels, however the search has ended.
"""

from __future__ import annotations

import os
import zlib
from typing import Any

import numpy as np

from spectrace.core.engines.native.kernels.search import block_fields as b
from spectrace.core.engines.native.searching.blockfile import (
    BlockFile,
    Index,
    block_rows,
    open_file,
    without_checksums,
    write,
)
from spectrace.core.engines.native.searching.checkpoint import SORTED, SearchFolder
from spectrace.core.engines.native.searching.checksums import (
    checksum_of_file,
    damage_error,
    verify_file,
)
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.files import flush

SYNC_SHARE = 0.05  # fraction of the time that may be spent on syncing to disk
FIRST_BLOCKS = 1 << 10  # initial capacity of the index


class DiskLevels:
    """The levels in an open folder. `sizes` has the number of states in each.

    saved: what `commit` wrote there before, if anything.
    """

    def __init__(
        self,
        folder: SearchFolder,
        words: int,
        layout_hash: str,
        saved: dict[str, Any] | None = None,
    ) -> None:
        self.folder = folder
        self.words = words
        self.layout_hash = layout_hash
        self.sizes: list[int] = list(saved["sizes"]) if saved else []
        # number of blocks up to the end of each level
        self._ends: list[int] = list(saved["blocks"]) if saved else []
        self._count = self._committed_count = self._ends[-1] if saved else 0
        self._index = np.empty((FIRST_BLOCKS + self._count, 2 * words + 3), np.uint64)
        folder.path.mkdir(parents=True, exist_ok=True)
        self._bytes = saved["bytes"] if saved else 0  # size of the finished levels in the file
        self._committed_bytes = self._bytes
        self._file_checksum = 0  # of the committed bytes of `sorted`
        self._index_checksums: list[int] = []  # of each level's part of `index`
        if saved:
            self._load(saved.get("checksums", {}))
        self._index_file = open_file(folder.path / "index")
        self.file = BlockFile(folder.path / "sorted", words, self._bytes, folder.spare)
        self.file.add_checksums(self.index)
        self.committed = saved is not None  # can a later search resume from here?
        self._last = perf_counter()
        self._pause = 0.0

    def _load(self, checksums: dict[str, Any]) -> None:
        """Reads the index, and verifies both files if their format has checksums.

        Raises CheckpointError, OSError.
        """
        path = self.folder.path / "index"
        entries = np.fromfile(path, np.uint64, self.index.size)
        if entries.size < self.index.size:
            raise damage_error(path, "it is shorter than it was")
        self.index[:] = entries.reshape(self.index.shape)
        self._index_checksums = [
            zlib.crc32(self.level(number).tobytes()) for number in range(len(self.sizes))
        ]
        if checksums and checksums["index"][: len(self.sizes)] != self._index_checksums:
            raise damage_error(path)
        offsets, sizes, rows = self.index[:, 2 * self.words :].T
        is_outside = (offsets > self._bytes) | (sizes > self._bytes - offsets)
        if is_outside.any() or (rows > block_rows(self.words)).any() or rows.sum() != self.distinct:
            raise damage_error(path, "it does not describe the saved levels")
        self._file_checksum = verify_file(
            self.folder.path / "sorted", self._bytes, checksums.get("sorted")
        )

    @property
    def index(self) -> Index:
        """The index of all blocks."""
        return self._index[: self._count]

    def level(self, number: int) -> Index:
        """The index of a level, in the order of its states."""
        return self._index[self._ends[number - 1] if number else 0 : self._ends[number]]

    @property
    def distinct(self) -> int:
        return sum(self.sizes)

    @property
    def used_bytes(self) -> int:
        """The bytes used on disk."""
        return self.file.size + self.index.nbytes

    def add(self, index: Index) -> None:
        """Adds a level whose blocks are already in the file."""
        if self._count + len(index) > len(self._index):
            grown = np.empty((2 * (self._count + len(index)), self._index.shape[1]), np.uint64)
            grown[: self._count] = self.index
            self._index = grown
        self._index[self._count : self._count + len(index)] = index
        self._count += len(index)
        self._ends.append(self._count)
        self.sizes.append(int(index[:, 2 * self.words + b.ROWS].sum()))
        self._index_checksums.append(zlib.crc32(without_checksums(index).tobytes()))
        self._bytes = self.file.size

    def due(self) -> bool:
        """Is it time to save?"""
        return perf_counter() - self._last > self._pause

    def commit(self, search: dict[str, Any]) -> None:
        """Writes a checkpoint with all levels and the search's own data. Raises OSError."""
        began = perf_counter()
        new = self._index[self._committed_count : self._count]
        write(
            self._index_file, without_checksums(new), self._committed_count * self._index[0].nbytes
        )
        flush(self.file.descriptor)
        flush(self._index_file)
        self.file.verify(new)
        self._file_checksum = checksum_of_file(
            self.file.path, self._committed_bytes, self._bytes, self._file_checksum
        )
        self._committed_bytes = self._bytes
        self._committed_count = self._count
        checksums = {"index": self._index_checksums, "sorted": self._file_checksum}
        extent = {
            "sizes": self.sizes,
            "blocks": self._ends,
            "bytes": self._bytes,
            "checksums": checksums,
        }
        self.folder.write(SORTED, self.layout_hash, {**extent, **search})
        self.committed = True
        for name in ("states", "parents"):  # left by the in-memory search that this one continues
            (self.folder.path / name).unlink(missing_ok=True)
        self._last = perf_counter()
        self._pause = (self._last - began) / SYNC_SHARE

    def drop_unfinished(self) -> None:
        """Removes what belongs to no finished level."""
        self.file.truncate(self._bytes)

    def close(self) -> None:
        self.file.close()
        os.close(self._index_file)
