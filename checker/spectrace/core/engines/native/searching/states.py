"""The stored states of a search, and the queries that later checks make of them.

After the search, other code needs its states: to print a counterexample, to check liveness or
refinement, or to warn of actions that were never enabled. `StateStore` is the base class of all
searches. It answers for a search in memory, and the one from disk overrides what differs.

In memory, a state's id is its position in breadth-first order. A `Partition` has the state vectors
and their hash table. A predicate is a compiled condition on a state, with one bit in a mask.
Queries run machine code, which only a flag can stop (halt.py). So long ones run within `halting()`,
and call `check_halt` before they trust a result.
"""

from __future__ import annotations

from array import array
from collections.abc import Callable, Iterable, Iterator, MutableSequence
from contextlib import AbstractContextManager, contextmanager
from functools import partial, reduce
from operator import or_

import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.engines.native.kernels import fields as k
from spectrace.core.engines.native.kernels.event_fields import EVENT_WORDS
from spectrace.core.engines.native.searching.halt import HaltFlag
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.partition import FORGET_KERNELS, KERNELS, Partition
from spectrace.core.engines.native.searching.sampling import sample_rows
from spectrace.core.engines.native.searching.worker import Cells, Kernel, Rows

SWEPT_ROWS = 1 << 14  # after so many, a thread looks at what the others have found


class StateStore:
    """The states found so far. The searches extend this class."""

    poll: Callable[[], None] | None = None  # lets the caller end later work, as Ctrl-C would

    def __init__(self, kernel: Kernel, memory: int) -> None:
        self.kernel = kernel
        self._halt = HaltFlag()
        self._halt.others.update(kernel.halts)
        self._end: float | None = None  # the time limit, as a time of perf_counter
        self._parts = [Partition(kernel, memory, self._halt.cell)]
        # The number of states up to the end of each finished level. A chain has millions.
        self._ends: MutableSequence[int] = array("q")

    @property
    def _distinct(self) -> int:
        return self.partition.count

    @property
    def level_sizes(self) -> list[int]:
        """States per level, an unfinished last level included."""
        unfinished = self._distinct - (self._ends[-1] if self._ends else 0)
        sizes = self.finished_levels
        if unfinished > 0:
            sizes.append(unfinished)
        return sizes

    def count_to_level(self, level: int) -> int:
        """The number of states in a level and before it."""
        return (
            self._ends[level]
            if 0 <= level < len(self._ends)
            else sum(self.level_sizes[: level + 1])
        )

    def path(self, state_id: int) -> Rows:
        """The state vectors of a shortest path from an initial state to this one, both included.

        With symmetry they are canonical.
        """
        raise NotImplementedError

    def row(self, state_id: int) -> Rows:
        """The stored vector of a state."""
        return np.array(self.partition.arena.read(range(state_id, state_id + 1))[0])

    def find(self, row: Rows) -> int | None:
        """The id of a state, or of its orbit's representative; None if it is not stored."""
        wanted = np.ascontiguousarray(self._canonical(np.array(row, np.uint64).reshape(1, -1)))
        state = KERNELS.lookup(self.partition.p, address_of(wanted))
        return state if state >= 0 else None

    def contains(self, rows: Rows) -> NDArray[np.bool_]:
        """For each of these canonical state vectors, whether it is stored."""
        rows = np.ascontiguousarray(rows)
        first = address_of(rows)
        addresses = range(first, first + rows.nbytes, 8 * rows.shape[1])
        p = self.partition.p
        return np.array([KERNELS.lookup(p, address) >= 0 for address in addresses], np.bool_)

    def sample(self, count: int) -> Rows:
        """Up to `count` stored states, the same for any number of threads and from disk."""
        sample = partial(sample_rows, words=self.kernel.words, count=count)
        return sample(self._scan(sample))

    def _scan[T](self, function: Callable[[Iterable[Rows]], T]) -> list[T]:
        """Divides the states among the threads, and calls a function with the blocks of each."""
        return [function(self.states())]

    def thin_out(self, stride: int) -> Iterator[Rows]:
        """One in every `stride` stored states, in blocks."""
        offset = 0
        for block in self.states():
            yield block[offset::stride]
            offset = (offset - len(block)) % stride

    def states(self) -> Iterator[Rows]:
        """All stored states in breadth-first order: one view, unless some are compressed."""
        for part in self._parts:
            yield from part.arena.read_pieces(range(part.count))

    def sweep(self, check_address: int, want: int) -> int:
        """The mask of the `want` predicates that `check` finds true in some stored state.

        Raises TimeLimitExceeded.
        """
        hits = [0]

        def sweep_blocks(blocks: Iterable[Rows]) -> None:
            for block in blocks:
                for first in range(0, len(block), SWEPT_ROWS):
                    if not (missing := want & ~reduce(or_, hits)):
                        return
                    rows = block[first : first + SWEPT_ROWS]
                    if hit := self.sweep_rows(check_address, missing, rows):
                        hits.append(hit)
                    self.check_halt(True)

        with self.halting():
            self._scan(sweep_blocks)
        return reduce(or_, hits)

    def sweep_rows(self, check_address: int, want: int, rows: Rows) -> int:
        """Runs `sweep` over any contiguous state vectors. Call it in a block that can be halted."""
        return KERNELS.sweep(self.describe_rows(rows), check_address, want, 0, len(rows))

    def describe_rows(self, rows: Rows) -> Cells:
        """The fields of a partition with only these contiguous states, for kernels that read."""
        fields = np.zeros(len(k.FIELDS), np.int64)
        fields[k.ARENA] = address_of(rows)
        fields[k.WORDS] = self.kernel.words
        fields[k.HALT] = address_of(self._halt.cell)
        return fields

    def has_deadlock(self, expand: int, terminal_address: int, depth: int | None) -> bool:
        """Is there an expanded state up to this depth that is not terminal, and can only stutter?

        `expand` is the address of the successor function without faults. Raises TimeLimitExceeded.
        """
        stats = np.zeros_like(self._parts[0].stats)
        event = np.zeros(EVENT_WORDS, np.int64)
        part = self.partition
        end = part.source
        if depth is not None and depth < len(self._ends):
            end = min(end, self._ends[depth])
        p = part.p.copy()  # the fields for the kernel, whose array of states is each piece in turn
        p[k.EXPAND] = expand
        with self.halting():
            for rows in part.arena.read_pieces(range(end)):
                p[k.ARENA] = address_of(rows)
                state = FORGET_KERNELS.first_stuck(
                    p, 0, len(rows), terminal_address, address_of(stats), address_of(event)
                )
                self.check_halt(state != -2)  # -2 if it was halted
                if state >= 0:
                    return True
        return False

    def canonical(self, rows: Rows) -> Rows:
        """How the search stores a state, or each of several: after symmetry and reduction."""
        return self._canonical(rows.reshape(-1, self.kernel.words)).reshape(rows.shape)

    def _canonical(self, rows: Rows) -> Rows:
        if not self._parts[0].canon:
            return rows
        canonical = np.array(rows, np.uint64, order="C")
        KERNELS.canonise_rows(self._parts[0].p, address_of(canonical), len(canonical))
        return canonical

    # -- used by code that loops over the states itself

    @property
    def plain_partition(self) -> Partition:
        """The partition, for kernels that read states directly. Raises MemoryLimitExceeded."""
        self.partition.decompress()
        return self.partition

    @property
    def used_bytes(self) -> int:
        """The memory that the states take now."""
        return sum(part.used_bytes for part in self._parts)

    @property
    def partition(self) -> Partition:
        """The states of a search in memory."""
        (part,) = self._parts
        return part

    @property
    def finished_levels(self) -> list[int]:
        """States per level, without an unfinished last level."""
        sizes: list[int] = np.diff(self._ends, prepend=0).tolist()
        return sizes

    def halting(self) -> AbstractContextManager[object]:
        """A block in which loops are halted at the time limit, or by Ctrl-C."""
        return self._halt(self._end)

    @contextmanager
    def halting_at(self, end: float | None) -> Iterator[None]:
        """A block that Ctrl-C can halt, with a time limit that is only for this block."""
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
        if self.poll:
            self.poll()
        if self._halt.interrupted:
            raise KeyboardInterrupt
        if not done or self._halt.cell[0]:
            raise TimeLimitExceeded

    def close(self) -> None:
        """Frees the memory, unless a view of it is still alive."""
        self._parts = []
