"""The finished levels of a search that has ended, for one that goes on with them and stores states in other rows.

States are numbered as in a checkpoint: level by level, and within a level partition by partition.
"""

from __future__ import annotations

import ctypes
from bisect import bisect_right
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from itertools import pairwise
from operator import itemgetter

import numpy as np

from spectrace.checker.engines.native.kernels import fields as k
from spectrace.checker.engines.native.searching.checkpoint import Ids, Saved
from spectrace.checker.engines.native.searching.memory import address_of
from spectrace.checker.engines.native.searching.partition import Partition, Rows

CONVERT = ctypes.CFUNCTYPE(ctypes.c_int64, *[ctypes.c_int64] * 6)
PIECE_BYTES = 1 << 22  # of the rows that are converted at once
OVERHEAD_BYTES = 40  # bytes for a state beside its row, at most: its parent, its share of the table, its new id


class NotCarried(Exception):
    """A search cannot go on with the states of the earlier one, so it has to begin again."""


class Finished:
    """The rows and parents of some partitions, without their tables.  shares: the states in each, up to the end of each level."""

    def __init__(self, parts: list[Partition], shares: list[list[int]], known: Saved, took: tuple[float, float]) -> None:
        """known: with the ids of the witnesses, without the ends of levels.  took: seconds, and those of the processor."""
        self.took = took
        self.rows, self.parents = [part.rows() for part in parts], [part.parent_ids() for part in parts]
        self.shares = shares
        witnesses = {which: (self._number(state), depth) for which, (state, depth) in known.witnesses.items()}
        self.saved = Saved(list(map(sum, shares)), known.transitions, known.stats, known.cut, known.outside, witnesses)

    @property
    def used_bytes(self) -> int:
        return sum(rows.nbytes + parents.nbytes for rows, parents in zip(self.rows, self.parents, strict=True))

    def close(self) -> None:
        """Gives the memory back, whoever still knows of these levels."""
        self.rows, self.parents = [], []

    def _offsets(self, level: int) -> list[int]:
        """For each partition, the number of one of its states in this level less its place."""
        lasts, firsts = self.shares[level], self.shares[level - 1] if level else [0] * len(self.rows)
        return [sum(lasts[:me]) + sum(firsts[me + 1 :]) for me in range(len(lasts))]

    def _number(self, state: int) -> int:
        place, me = divmod(state, len(self.rows))
        return place + self._offsets(bisect_right(self.shares, place, key=itemgetter(me)))[me]

    def pieces(self, most: int) -> Iterator[tuple[Rows, Ids]]:
        """All rows in the order of their numbers, with the numbers of their parents; in chunks of limited size."""
        n = len(self.rows)
        spans = self.shares if n > 1 else self.shares[-1:]  # in one partition, ids are numbers
        for level, (firsts, lasts) in enumerate(pairwise([[0] * n, *spans])):
            offsets = np.array(self._offsets(level - 1), np.uint32) if level else None
            for rows, parents, first, last in zip(self.rows, self.parents, firsts, lasts, strict=True):
                for at in range(first, last, most):
                    some = slice(at, min(last, at + most))
                    ids = parents[some]
                    yield rows[some], ids if offsets is None else ids // np.uint32(n) + offsets[ids % np.uint32(n)]


@dataclass
class Carried:
    """Finished levels as a later search takes them.  saved: theirs, with the witnesses under the new numbers of their predicates.

    convert(rows, n, out, canonical, plan, halt): writes n new rows, with `canonical(row, row, plan)` applied unless it is 0;
    returns how many it has written before one did not fit or the cell `halt` was set.  code: keeps that function alive."""

    levels: Finished
    saved: Saved
    convert: int
    code: object

    def fit(self, words: int, memory: int) -> bool:
        """Is there memory for the old and the new rows?"""
        return self.levels.used_bytes + self.saved.ends[-1] * (8 * words + OVERHEAD_BYTES) < memory

    def pieces(self, parts: list[Partition]) -> Iterator[tuple[Rows, Ids]]:
        """As those of the levels, converted by a thread for each of these partitions; fewer after a halt.  Raises NotCarried."""
        words, convert = parts[0].words, CONVERT(self.convert)

        def converted(part: Partition, rows: Rows, out: Rows) -> bool:
            canonical = int(part.p[k.CANON]), int(part.p[k.PLAN])
            return bool(convert(address_of(rows), len(rows), address_of(out), *canonical, address_of(part.halt)) == len(rows))

        with ThreadPoolExecutor(len(parts)) as pool:
            for rows, parents in self.levels.pieces(max(1, PIECE_BYTES // (8 * words))):
                out, n = np.empty((len(rows), words), np.uint64), 1 if len(rows) < 256 * len(parts) else len(parts)
                whole = list((pool.map if n > 1 else map)(converted, parts, np.array_split(rows, n), np.array_split(out, n)))
                if parts[0].halt[0]:
                    return
                if not all(whole):
                    raise NotCarried
                yield out, parents


__all__ = ["Carried", "Finished", "NotCarried"]
