"""Keeps the finished levels of a search in memory, so that one with a wider layout can go on there.

A state is packed into a *row* of words, with a provisional *capacity* for sizes that the spec
leaves open, such as the length of a sequence. If a value outgrows one, the spec is compiled again
with more room. Starting over would waste a long search, so the new search converts the rows of the
old one's finished levels, and *carries* them over. ../carry.py says why that is sound.

`FinishedLevels` is what the old search leaves behind, and `CarriedLevels` what the new one reads.
"""

from __future__ import annotations

from collections.abc import Iterator

import numpy as np

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.native.kernels import fields as k
from spectrace.core.engines.native.searching.arena import Arena
from spectrace.core.engines.native.searching.calls import wrap_function
from spectrace.core.engines.native.searching.checkpoint import Ids, SavedLevels
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.partition import Partition
from spectrace.core.engines.native.searching.pool import Pool
from spectrace.core.engines.native.searching.worker import Rows, Worker

PIECE_BYTES = 1 << 20  # size of the rows that a thread converts at once
# bytes for a state beside its row, at most: its parent, and its share of the table
OVERHEAD_BYTES = 40


class CarryFailed(Exception):
    """A search cannot continue from the states of the earlier one, so it has to start over."""


def convert_rows(convert: int, worker: Worker, rows: Rows, out: Rows) -> bool:
    """Converts rows with the function `CarriedLevels.convert`, and returns whether all were."""
    buffers = address_of(rows), len(rows), address_of(out)
    canonical = int(worker.p[k.CANON]), int(worker.p[k.PLAN])
    return wrap_function(convert, 6)(*buffers, *canonical, address_of(worker.halt)) == len(rows)


class FinishedLevels:
    """The rows and parents of a search, without their hash table.

    durations: the wall-clock and CPU seconds of the search.
    """

    def __init__(self, part: Partition, saved: SavedLevels, durations: tuple[float, float]) -> None:
        self.saved = saved
        self.durations = durations
        self.states: tuple[Arena, Ids] | None = part.arena, part.parent_ids()
        self.used_bytes = part.count * (8 * part.words + 4) - part.arena.saved_bytes

    def close(self) -> None:
        """Frees the memory, even if this object is still referenced."""
        self.states = None
        self.used_bytes = 0


@dataclass
class CarriedLevels:
    """Finished levels, and the machine code that converts them to the new layout."""

    levels: FinishedLevels
    saved: SavedLevels
    """Their counters, with the witnesses under the new predicate numbers."""
    convert: int
    """The address of a function (rows, n, out, canonical, plan, halt).

    It writes n rows to `out` in the new layout, and calls `canonical(row, row, plan)` on each
    unless `canonical` is 0. It returns n, or the number written so far if a value does not fit its
    new type or the flag `halt` is set.
    """
    code: object
    """Keeps that function alive."""
    has_other_parents: bool = True
    """Were the parents chosen in another layout, and so another order of states?"""
    is_complete: bool = False
    """Are these all states, from a search that has checked other properties?"""

    def fits(self, words: int, memory: int) -> bool:
        """Do the old rows, and new ones of `words` words, fit into `memory` bytes together?"""
        return self.levels.used_bytes + self.saved.ends[-1] * (8 * words + OVERHEAD_BYTES) < memory

    def pieces(self, pool: Pool, workers: list[Worker]) -> Iterator[tuple[Rows, Ids]]:
        """The converted rows and their parents. There is one worker, or one for each thread.

        Ends early on a halt. Raises CarryFailed.
        """
        assert self.levels.states
        arena, parents = self.levels.states
        words = workers[0].words
        halt = workers[0].halt

        def convert_share(worker: Worker, share: range, out: Rows) -> bool:
            return convert_rows(self.convert, worker, arena.read(share), out)

        step = len(workers) * max(1, PIECE_BYTES // (8 * words))
        for first in range(0, self.saved.ends[-1], step):
            piece = range(first, min(first + step, self.saved.ends[-1]))
            out = np.empty((len(piece), words), np.uint64)
            shares = pool.split(piece) if len(workers) > 1 else [piece]
            targets = [out[share.start - first :] for share in shares]
            completed = pool.map(convert_share, workers, shares, targets)
            if halt[0]:
                return
            if not all(completed):
                raise CarryFailed
            yield out, parents[first : piece.stop]
