"""Small hitting sets: sets of columns in which one row differs from each of many others.

One row has the literals of a bad state, the others those of reachable states. A set of columns is
a cover if every reachable row differs from the bad row in at least one of them. The negation of
the bad row's literals in a cover is then a lemma that excludes the bad state. The search branches
on the row that differs in the fewest columns.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property

import numpy as np
from numpy.typing import NDArray

from spectrace.proving.lemmas.samples import Bits


class Rows:
    """A growing Boolean matrix, also kept as packed rows and as one bit mask for each column."""

    def __init__(self, rows: Bits) -> None:
        self._set_rows(rows)

    def add(self, more: Bits) -> None:
        self._set_rows(np.concatenate([self.rows, more]))

    def _set_rows(self, rows: Bits) -> None:
        self.rows = rows
        self.packed = _pack(rows)
        self.all = (1 << len(rows)) - 1
        self._columns: list[int] | None = None

    @property
    def columns(self) -> list[int]:
        if self._columns is None:
            self._columns = [bits(c) for c in self.rows.T]
        return self._columns


ONES = np.array([n.bit_count() for n in range(1 << 16)], dtype=np.uint8)


def _pack(rows: Bits) -> NDArray[np.uint16]:
    """Each row packed into 16-bit words, which index the popcount table ONES."""
    row_bytes = np.packbits(rows, axis=1)
    wide = np.zeros((len(rows), (row_bytes.shape[1] + 1) // 2 * 2), dtype=np.uint8)
    wide[:, : row_bytes.shape[1]] = row_bytes
    return wide.view(np.uint16)


def bits(column: Bits) -> int:
    """A column as a number: row i is bit i."""
    return int.from_bytes(np.packbits(column, bitorder="little").tobytes(), "little")


class Covers:
    """Covers for one bad row. `weights`: what each column costs."""

    def __init__(self, reached: Rows, bad: Bits, weights: list[int]) -> None:
        self.reached = reached
        self.bad = bad
        self.weights = weights
        self.counts = ONES[reached.packed ^ _pack(bad[None, :])].sum(axis=1, dtype=np.int64)
        # the Hamming distances that occur, ascending
        self.levels = np.flatnonzero(np.bincount(self.counts)).tolist()
        self.possible = 0 not in self.levels
        self._masks: list[int] = []

    @cached_property
    def columns(self) -> list[int]:
        """For each column the rows that differ from the bad one there."""
        return [
            self.reached.all ^ c if b else c
            for c, b in zip(self.reached.columns, self.bad.tolist(), strict=True)
        ]

    def _mask(self, k: int) -> int:
        """The mask of the rows at Hamming distance `levels[k]` from the bad row."""
        while len(self._masks) <= k:
            self._masks.append(bits(self.counts == self.levels[len(self._masks)]))
        return self._masks[k]

    def within(self, max_columns: int, budget: int) -> Iterator[tuple[int, ...]]:
        """The covers with at most `max_columns` columns and a cost of at most `budget`."""
        if self.possible:
            yield from self._grow(self.reached.all, (), max_columns, budget, frozenset())

    def _grow(
        self,
        uncovered: int,
        chosen: tuple[int, ...],
        max_columns: int,
        budget: int,
        excluded: frozenset[int],
    ) -> Iterator[tuple[int, ...]]:
        if not uncovered:
            yield chosen
            return
        if not max_columns or budget < 1:
            return
        for column in np.flatnonzero(
            self.reached.rows[self._hardest(uncovered)] != self.bad
        ).tolist():
            if column not in excluded and self.weights[column] <= budget:
                rest = uncovered & ~self.columns[column]
                if not rest or max_columns > 1:
                    yield from self._grow(
                        rest,
                        (*chosen, column),
                        max_columns - 1,
                        budget - self.weights[column],
                        excluded,
                    )
                excluded = excluded | {column}

    def _hardest(self, uncovered: int) -> int:
        """The row among `uncovered` that differs from the bad one in the fewest columns."""
        closest = next(x for k in range(len(self.levels)) if (x := uncovered & self._mask(k)))
        return (closest & -closest).bit_length() - 1


__all__ = ["Covers", "Rows"]
