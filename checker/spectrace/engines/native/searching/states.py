"""Queries of the stored states of a search, which has one partition or one for each thread.

A state's id is below 2**32: local number * number of partitions + number of its partition.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager
from itertools import pairwise

import numpy as np
from numpy.typing import NDArray

from spectrace.base.deadline import TimeLimitExceeded
from spectrace.engines.native.kernels import fields as k
from spectrace.engines.native.kernels.event_fields import EVENT_WORDS
from spectrace.engines.native.searching.halt import HaltFlag
from spectrace.engines.native.searching.memory import address_of
from spectrace.engines.native.searching.partition import (
    FORGET_KERNELS,
    KERNELS,
    TABLE_KERNELS,
    Cells,
    Kernel,
    Partition,
    Rows,
)
from spectrace.engines.native.searching.sampling import sample_rows


def _list_addresses(rows: Rows) -> range:
    """The address of each of these contiguous rows."""
    first = address_of(rows)
    return range(first, first + rows.nbytes, 8 * rows.shape[1])


class StateStore:
    """The states found so far. The searches extend this class."""

    def __init__(self, kernel: Kernel, memory: int) -> None:
        self.kernel = kernel
        self._halt = HaltFlag()
        self._halt.others.update(kernel.halts)
        self._end: float | None = None  # the time limit, as a time of perf_counter
        self._parts = [Partition(kernel, 0, 1, memory, halt=self._halt.cell)]
        self._ends: list[int] = []  # number of states up to the end of each finished level

    @property
    def _distinct(self) -> int:
        return sum(part.count for part in self._parts)

    @property
    def level_sizes(self) -> list[int]:
        """States per level, an unfinished last level included."""
        ends = [0, *self._ends]
        if self._distinct > ends[-1]:
            ends.append(self._distinct)
        return [b - a for a, b in pairwise(ends)]

    def path(self, state_id: int) -> Rows:
        """The rows of a shortest path from an initial state to this one, both included.

        With symmetry they are canonical.
        """
        raise NotImplementedError

    def row(self, state_id: int) -> Rows:
        """The row of a state."""
        local, owner = divmod(state_id, len(self._parts))
        return np.array(self._parts[owner].rows()[local])

    def find(self, row: Rows) -> int | None:
        """The id of a state, or of its orbit's representative; None if it is not stored."""
        wanted = np.ascontiguousarray(self._canonical(np.array(row, np.uint64).reshape(1, -1)))
        for part in self._parts:
            state = TABLE_KERNELS.lookup(part.p, address_of(wanted))
            if state >= 0:
                return state * len(self._parts) + part.me
        return None

    def contains(self, rows: Rows) -> NDArray[np.bool_]:
        """For each of these canonical rows, whether it is stored."""
        rows = np.ascontiguousarray(rows)
        return np.array(
            [
                any(TABLE_KERNELS.lookup(part.p, at) >= 0 for part in self._parts)
                for at in _list_addresses(rows)
            ],
            np.bool_,
        )

    def sample(self, count: int) -> Rows:
        """Up to `count` stored states, the same for any number of threads and from disk."""
        return sample_rows(self.states(), self.kernel.words, count)

    def thin_out(self, stride: int) -> Iterator[Rows]:
        """One in every `stride` stored states, in blocks."""
        offset = 0
        for block in self.states():
            yield block[offset::stride]
            offset = (offset - len(block)) % stride

    def states(self) -> Iterator[Rows]:
        """All stored states, as one view (n, words) per partition, each in breadth-first order."""
        for part in self._parts:
            yield part.rows()

    def sweep(self, check_address: int, want: int) -> int:
        """The mask of the `want` predicates that `check` finds true in some stored state.

        Raises TimeLimitExceeded.
        """
        hit = 0
        with self.halting():
            for rows in self.states():
                hit |= self.sweep_rows(check_address, want & ~hit, rows)
                self.check_halt(True)
                if hit & want == want:
                    break
        return hit

    def sweep_rows(self, check_address: int, want: int, rows: Rows) -> int:
        """As `sweep`, but for any contiguous rows. Call it in a block that can be halted."""
        return KERNELS.sweep(self.describe_rows(rows), check_address, want, 0, len(rows))

    def describe_rows(self, rows: Rows) -> Cells:
        """The fields of a partition that has only these contiguous rows, for kernels that read."""
        fields = np.zeros(len(k.FIELDS), np.int64)
        fields[k.ARENA] = address_of(rows)
        fields[k.WORDS] = self.kernel.words
        fields[k.HALT] = address_of(self._halt.cell)
        return fields

    def has_deadlock(self, terminal_address: int, depth: int | None) -> bool:
        """Does an expanded state up to this depth have only stuttering steps and is not terminal?

        Raises TimeLimitExceeded.
        """
        stats = np.zeros_like(self._parts[0].stats)
        event = np.zeros(EVENT_WORDS, np.int64)
        last = None
        if depth is not None and depth < len(self._ends) and len(self._parts) == 1:
            last = self._ends[depth]
        with self.halting():
            for part in self._parts:
                end = part.source if last is None else min(part.source, last)
                state = FORGET_KERNELS.first_stuck(
                    part.p, 0, end, terminal_address, address_of(stats), address_of(event)
                )
                self.check_halt(state != -2)
                if state >= 0:
                    return True
        return False

    def canonical(self, rows: Rows) -> Rows:
        """How the search stores a row, or each of several: after symmetry and reduction."""
        return self._canonical(rows.reshape(-1, self.kernel.words)).reshape(rows.shape)

    def _canonical(self, rows: Rows) -> Rows:
        if not self.kernel.merges:
            return rows
        canonical = np.array(rows, np.uint64, order="C")
        plan = self._parts[0].plan
        for address in _list_addresses(canonical):
            if self._halt.cell[0]:
                break
            plan.apply_at(address)
        return canonical

    # -- used by code that loops over the states itself

    @property
    def partitions(self) -> list[Partition]:
        """The partitions. With n of them, state i of partition k has the id i * n + k."""
        return self._parts

    @property
    def used_bytes(self) -> int:
        """The memory that the states take now."""
        return sum(part.used_bytes for part in self._parts)

    @property
    def partition(self) -> Partition:
        """The only partition, after a search with one thread."""
        (part,) = self._parts
        return part

    @property
    def finished_levels(self) -> list[int]:
        """States per level, without an unfinished last level."""
        return [b - a for a, b in pairwise([0, *self._ends])]

    def halting(self) -> AbstractContextManager[object]:
        """A block in which loops are halted at the time limit, or by Ctrl-C."""
        return self._halt(self._end)

    @contextmanager
    def halting_at(self, end: float | None) -> Iterator[None]:
        """As `halting`, but with a time limit that is only for this block."""
        try:
            with self._halt(end):
                yield
        finally:
            self._halt.clear()
        self.check_halt(True)

    def halt_with(self, cells: Iterable[int]) -> None:
        """Adds the halt flags of more compiled functions."""
        self._halt.others.update(cells)

    def check_halt(self, done: bool) -> None:
        """Raises KeyboardInterrupt after Ctrl-C, and TimeLimitExceeded at the time limit.

        done: false if a loop was cut short, which also counts as the time limit.
        """
        if self._halt.interrupted:
            raise KeyboardInterrupt
        if not done or self._halt.cell[0]:
            raise TimeLimitExceeded

    def close(self) -> None:
        """Frees the memory, unless a view of it is still alive."""
        self._parts = []
