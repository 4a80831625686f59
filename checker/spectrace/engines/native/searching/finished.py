"""The finished levels of a search, for a later one that continues with another state layout.

States are numbered as in a checkpoint: level by level, and within a level partition by partition.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise
from operator import itemgetter

import numpy as np

from spectrace.base.fast_dataclass import dataclass
from spectrace.engines.native.kernels import fields as k
from spectrace.engines.native.searching.calls import start_pool, wrap_function
from spectrace.engines.native.searching.checkpoint import Ids, SavedLevels
from spectrace.engines.native.searching.memory import address_of
from spectrace.engines.native.searching.partition import Partition, Rows

PIECE_BYTES = 1 << 22  # size of the rows that are converted at once
# bytes for a state beside its row, at most: its parent, its share of the table, its new id
OVERHEAD_BYTES = 40


class CarryFailed(Exception):
    """A search cannot continue from the states of the earlier one, so it has to start over."""


class FinishedLevels:
    """The rows and parents of the partitions of a search, without their hash tables.

    ends: for each level, how many states each partition has at its end.
    counters: its witnesses name states by their ids, and its own `ends` is ignored.
    durations: the wall-clock and CPU seconds of the search.
    """

    def __init__(
        self,
        parts: list[Partition],
        ends: list[list[int]],
        counters: SavedLevels,
        durations: tuple[float, float],
    ) -> None:
        self.durations = durations
        self.rows = [part.rows() for part in parts]
        self.parents = [part.parent_ids() for part in parts]
        self.ends = ends
        witnesses = {
            which: (self._global_number(state), depth)
            for which, (state, depth) in counters.witnesses.items()
        }
        self.saved = replace(counters, ends=list(map(sum, ends)), witnesses=witnesses)

    @property
    def used_bytes(self) -> int:
        return sum(rows.nbytes for rows in self.rows) + sum(ids.nbytes for ids in self.parents)

    def close(self) -> None:
        """Frees the memory, even if this object is still referenced."""
        self.rows = []
        self.parents = []

    def _offsets(self, level: int) -> list[int]:
        """For each partition, the global minus the local number of its states in this level."""
        lasts = self.ends[level]
        firsts = self.ends[level - 1] if level else [0] * len(self.rows)
        return [sum(lasts[:me]) + sum(firsts[me + 1 :]) for me in range(len(lasts))]

    def _global_number(self, state: int) -> int:
        local, me = divmod(state, len(self.rows))
        return local + self._offsets(bisect_right(self.ends, local, key=itemgetter(me)))[me]

    def pieces(self, max_rows: int) -> Iterator[tuple[Rows, Ids]]:
        """All rows in the order of their numbers, with the numbers of their parents, in chunks."""
        n = len(self.rows)
        # with one partition, ids need no renumbering
        spans = self.ends if n > 1 else self.ends[-1:]
        for level, (firsts, lasts) in enumerate(pairwise([[0] * n, *spans])):
            offsets = np.array(self._offsets(level - 1), np.uint32) if level else None
            for rows, parents, first, last in zip(
                self.rows, self.parents, firsts, lasts, strict=True
            ):
                for at in range(first, last, max_rows):
                    chunk = slice(at, min(last, at + max_rows))
                    ids = parents[chunk]
                    if offsets is not None:
                        ids = ids // np.uint32(n) + offsets[ids % np.uint32(n)]
                    yield rows[chunk], ids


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

    def fits(self, words: int, memory: int) -> bool:
        """Do the old rows, and new ones of `words` words, fit into `memory` bytes together?"""
        return self.levels.used_bytes + self.saved.ends[-1] * (8 * words + OVERHEAD_BYTES) < memory

    def pieces(self, parts: list[Partition]) -> Iterator[tuple[Rows, Ids]]:
        """The pieces of `levels`, converted by one thread per partition.

        Ends early on a halt. Raises CarryFailed.
        """
        words = parts[0].words
        convert = wrap_function(self.convert, 6)

        def convert_rows(part: Partition, rows: Rows, out: Rows) -> bool:
            canonical = int(part.p[k.CANON]), int(part.p[k.PLAN])
            halt = address_of(part.halt)
            written = convert(address_of(rows), len(rows), address_of(out), *canonical, halt)
            return written == len(rows)

        with start_pool(len(parts)) as pool:
            for rows, parents in self.levels.pieces(max(1, PIECE_BYTES // (8 * words))):
                out = np.empty((len(rows), words), np.uint64)
                threads = 1 if len(rows) < 256 * len(parts) else len(parts)
                run_all = pool.map if threads > 1 else map
                sources = np.array_split(rows, threads)
                targets = np.array_split(out, threads)
                completed = list(run_all(convert_rows, parts, sources, targets))
                if parts[0].halt[0]:
                    return
                if not all(completed):
                    raise CarryFailed
                yield out, parents
