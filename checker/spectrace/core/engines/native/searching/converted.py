"""Converts the levels of a search from disk to a wider layout, so that they need no second search.

A state is packed into a *row* of words, with a fixed *capacity* for things such as the length of a
list. When a value exceeds one, the spec is compiled again with more room, and the new search takes
over the finished levels of the old one. ../carry.py does that for levels in memory, and this module
for those on disk.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

import numpy as np

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.native.searching.findings import SearchCounters
from spectrace.core.engines.native.searching.finished import PIECE_BYTES, CarryFailed, convert_rows
from spectrace.core.engines.native.searching.worker import Rows, Worker

if TYPE_CHECKING:
    from spectrace.core.engines.native.searching.levels import DiskLevels


@dataclass
class ConvertedLevels:
    """The finished levels of a search from disk, as rows in the new layout.

    `convert` is the address of the compiled function that converts a row, and `code` keeps that
    alive. `saved` has the counters at the end of the last level. The methods raise CarryFailed if a
    row cannot be converted.
    """

    levels: DiskLevels
    saved: SearchCounters
    convert: int
    code: object

    def read_counters(self, worker: Worker) -> SearchCounters:
        witnesses = {
            which: (self._convert(worker, np.array([row], np.uint64))[0].tolist(), depth)
            for which, (row, depth) in self.saved.witnesses.items()
        }
        return replace(self.saved, witnesses=witnesses)

    def read_levels(self, worker: Worker, memory: int) -> Iterator[Iterator[Rows]]:
        """The states of each level, in pieces. Large pieces are merged faster."""
        file = self.levels.file
        piece_bytes = min(memory // 4, 256 * PIECE_BYTES)
        blocks = max(1, piece_bytes // (8 * worker.words * file.block_rows))
        for index in map(self.levels.level, range(len(self.levels.sizes))):
            pieces = np.split(index, range(blocks, len(index), blocks))
            yield (self._convert(worker, file.rows(piece)) for piece in pieces)

    def _convert(self, worker: Worker, rows: Rows) -> Rows:
        out = np.empty((len(rows), worker.words), np.uint64)
        if not convert_rows(self.convert, worker, rows, out):
            raise CarryFailed
        return out
