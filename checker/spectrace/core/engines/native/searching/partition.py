"""The stored states of a search and their hash table, and how these grow within a memory limit.

A partition has three arrays: the arena, with the state vectors (`rows`) in the order found; the
parent of each; and a hash table of 2**bits groups of slots (../kernels/table.py). A search in
memory has one partition, and a search from disk has one for each thread.

The kernels (../kernels/search/bfs.py) fill these arrays, but cannot allocate. They return
ARENA_FULL at CAPACITY states, and `grow` then doubles the table. If a larger table would not fit,
it allows a higher load instead. Old states may be compressed (arena.py); those that are expanded
next are then restored in a window.

A partition is also a `Worker`, with the buffers of one thread. So `put(COUNT=...)` writes a field
that the kernels share (../kernels/fields.py), and `self.count` reads it.

Invariant: a partition stays within its memory limit, and keeps all states, parents and hash table
entries when it grows.
"""

from __future__ import annotations

from array import array
from itertools import pairwise

import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.engines.native.kernels import fields as k
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.searching.arena import Arena
from spectrace.core.engines.native.searching.memory import Region, address_of
from spectrace.core.engines.native.searching.pool import Pool
from spectrace.core.engines.native.searching.worker import Cells, Kernel, Rows, Worker

KERNELS = get_kernels("search/bfs")
TABLE_KERNELS = get_kernels("table")
FORGET_KERNELS = get_kernels("search/forget")

MAX_LOAD = 5 / 8  # load factor at which the hash table is doubled
MAX_COMPRESSED_LOAD = 13 / 16  # the same beside compressed states, which are smaller than the table
MAX_LAST_LOAD = 7 / 8  # maximum load factor if there is no memory for a larger table
MAX_ROUND_LOAD = 29 / 32  # until the end of a round of several threads
# log2 of the number of groups in the table
FIRST_BITS = 13
MAX_BITS = 29
SHARED_GROUPS = 1 << 13  # the least groups of the table that a thread gets when it is doubled
HELD_ENTRIES = 1 << 10  # entries set aside while the table is doubled; usually enough
WINDOW_BYTES = 1 << 21  # of compressed state vectors that are restored at once, to be expanded
MAX_IDS = k.NO_PARENT - 1
NO_LIMIT = (1 << 62) - 1


class Partition(Worker):
    """State vectors, their parents and their hash table, with the worker that fills them.

    pool: the threads that help to double the table and to compress state vectors.

    Of the kernels' fields, `count` is the number of stored states, and those from `source` to `end`
    are the level's frontier, still to be expanded. `capacity` states fit without growing, and
    `quota` is the limit on states. A batch of successors has at most `batch + cap` of them.
    """

    def __init__(self, kernel: Kernel, memory: int, halt: Cells | None = None) -> None:
        super().__init__(kernel, halt)
        self.memory = memory
        self.pool = Pool()
        self.ends = np.zeros(k.MAX_ENDS, np.uint64)
        self.level_counters = np.zeros(2 + len(self.stats), np.int64)
        self.arena = Arena(self.words, MAX_IDS, memory)
        self.parents = Region(min(memory, MAX_IDS * 4), scattered=True)
        first_bytes = k.GROUP_BYTES << FIRST_BITS
        max_bytes = max(min(memory, k.GROUP_BYTES << MAX_BITS), first_bytes)
        self.table = Region(max_bytes, first_bytes, scattered=True, is_hot=True)
        self.put(QUOTA=NO_LIMIT, BITS=FIRST_BITS, LAST=NO_LIMIT, WIDE_LEVEL=NO_LIMIT)
        self.put(ENDS=address_of(self.ends), LEVEL_COUNTERS=address_of(self.level_counters))
        self._resize()

    # -- memory

    def enlarge(self) -> bool:
        """Calls `enlarge_within` with half of the memory. Returns whether that was enough."""
        fits = self.enlarge_within(self.memory // 2)
        self._resize()
        return fits

    def set_aside(self, size: int) -> None:
        """Lowers the memory limit by so many bytes."""
        self.memory -= size
        self._resize()

    @property
    def used_bytes(self) -> int:
        rows = self.count * self._row_bytes - self.arena.saved_bytes
        return rows + (k.GROUP_BYTES << self.bits) + self.buffer_bytes

    @property
    def headroom(self) -> int:
        """The state vectors that a round of several threads may add without a larger table."""
        return self._capacity_for(self.bits, MAX_ROUND_LOAD) - self.count

    @property
    def rows_left(self) -> int:
        """A lower bound of the state vectors that can be added before any limit is reached."""
        doubled = self._capacity_for(min(self.bits + 1, MAX_BITS), MAX_LAST_LOAD)
        fitting = max(doubled, self._capacity_for(self.bits, MAX_LAST_LOAD))
        return min(fitting, self.quota) - self.count

    @property
    def _row_bytes(self) -> int:
        return 8 * self.words + 4  # with its parent

    def _capacity_for(self, bits: int, load: float) -> int:
        """State vectors that fit with a table of this size."""
        return min(int(load * (k.GROUP << bits)), self._max_rows(bits))

    def _max_rows(self, bits: int) -> int:
        """States that the memory and the range of state numbers allow with a table of this size."""
        memory = self.memory + self.arena.saved_bytes - self.buffer_bytes - (k.GROUP_BYTES << bits)
        reserved = self.arena.reserved // (8 * self.words)
        return max(0, min(memory // self._row_bytes, reserved, MAX_IDS))

    def _resize(self, load: float | None = None) -> None:
        """Resizes the arena and the parents to match the table, and updates their addresses."""
        load = load or (MAX_COMPRESSED_LOAD if self.compressed else MAX_LOAD)
        rows = self._capacity_for(self.bits, MAX_ROUND_LOAD)
        self.arena.grow(rows * 8 * self.words)
        self.parents.grow(rows * 4)
        self.put(
            ARENA=self.arena.address,
            PARENTS=self.parents.address,
            TABLE=self.table.address,
            CAPACITY=self._capacity_for(self.bits, load),
        )

    def compress(self, end: int) -> None:
        """Compresses the state vectors before `end`. To expand them, call `restore_sources`."""
        try:
            self.arena.compress(end, self.pool)
        finally:
            self.put(COMPRESSED=self.arena.compressed, BLOCKS=address_of(self.arena.directory))
        self._resize()

    def decompress(self) -> None:
        """Restores all compressed state vectors. Raises MemoryLimitExceeded."""
        if self.compressed:
            if self.used_bytes + self.arena.saved_bytes > self.memory:
                raise MemoryLimitExceeded
            self.arena.decompress(self.pool)
            self.put(COMPRESSED=0)

    def restore_sources(self, needed: int) -> int:
        """Restores at least so many of the next states to expand, if they are compressed.

        Returns the first state that kernels cannot read afterwards, or NO_LIMIT.
        """
        arena = self.arena
        first = self.source
        if first >= arena.compressed:
            return NO_LIMIT
        if first not in arena.window or min(first + needed, arena.compressed) > arena.window.stop:
            rows = max(needed, min(WINDOW_BYTES, self.memory // 32) // (8 * self.words))
            arena.move_window(range(first, first + rows), self.pool)
        return arena.window.stop if arena.window.stop < arena.compressed else NO_LIMIT

    def restore_events(self, workers: list[Worker]) -> None:
        """Restores the states of the workers' events, which kernels compare with later ones."""
        for worker in workers:
            if worker.has_event:
                numbers = worker.event_states[worker.event_states > 0].tolist()
                for number in numbers:
                    if number <= self.compressed:
                        self.arena.restore(range(number - 1, number))

    def grow(self, rows: int) -> bool:
        """Makes space for more states; False if the memory or the range of ids is exhausted."""
        want = self.count + rows
        while self.capacity < want and self._may_double(want):
            self.table.grow(2 * k.GROUP_BYTES << self.bits)
            self.put(TABLE=self.table.address)
            self._double_table()
            self._resize()
        if self.capacity < want:
            self._resize(MAX_LAST_LOAD)
        return self.capacity >= want

    def clear(self, first: int, bits: int) -> None:
        """Drops all state vectors; new ones are stored from index `first` on.

        bits: log2 of the number of groups in the table.
        """
        self.table.view(np.uint8, k.GROUP_BYTES << self.bits)[:] = 0
        self.put(COUNT=first, MAX_PROBE=0, BITS=bits)
        self._resize()
        self.grow(self.batch + self.cap)

    def keep_rows(self) -> None:
        """Frees the hash table and the parents. From now on the state vectors can only be read."""
        del self.table, self.parents

    def keep_first_row(self) -> None:
        """Frees the other state vectors, after `keep_rows`."""
        kept = range(min(1, self.count))
        rows = self.arena.read(kept)
        self.arena = Arena(self.words, 1, rows.nbytes)
        self.arena.grow(rows.nbytes)
        self.arena.read(kept)[:] = rows
        self.put(ARENA=self.arena.address, COUNT=len(kept), COMPRESSED=0)

    def _double_table(self) -> None:
        """Doubles the hash table in place.

        The threads move the upper half of the groups, then half of the rest, and so on. A share
        begins only after a group that is not full, since a full one may have overflowed into the
        next.
        """
        groups = 1 << self.bits
        last_slots = self.table.view(np.uint64, k.GROUP * groups)[k.GROUP - 1 :: k.GROUP]
        distances = []
        while len(shares := self.pool.split(range(-(-groups // 2), groups), SHARED_GROUPS)) > 1:
            bounds = [
                next((g for g in range(share.start, groups) if not last_slots[g - 1]), groups)
                for share in shares
            ]
            if bounds[0] == groups:
                break
            calls = [(self.p, *part) for part in pairwise([*bounds, groups])]
            distances += self.pool.call(TABLE_KERNELS.address("split_groups"), calls)
            groups = bounds[0]
        # One thread moves the remaining groups. It returns the size that `held` needs, if that is
        # more.
        held = np.zeros(HELD_ENTRIES, np.uint64)
        while need := TABLE_KERNELS.double_table(self.p, groups, address_of(held), len(held)):
            held = np.zeros(need, np.uint64)
        self.put(MAX_PROBE=max([self.max_probe, *distances]))

    def _may_double(self, want: int) -> bool:
        """Does a table of twice the size fit, and would it hold more states than this one?"""
        rows = self._max_rows(self.bits + 1)
        return (
            self.bits < MAX_BITS
            and rows >= want
            and rows > self._capacity_for(self.bits, MAX_LAST_LOAD)
        )

    # -- phases: each returns the kernel's code (ARENA_FULL only if the partition cannot grow)

    def explore(self, budget: int) -> int:
        """Expands states until the level ends, a buffer is full, or `budget` transitions pass."""
        self.put(BUDGET=budget)
        readable = self.restore_sources(1)
        self.restore_events([self])
        if readable == NO_LIMIT:
            return self._call_explore()
        # The kernel takes the end of the window for that of the last level.
        end = self.end
        self.put(END=min(end, readable), LAST=self.depth)
        try:
            status = self._call_explore()
        finally:
            self.put(END=end)
        return k.BUDGET_SPENT if status == k.LEVEL_DONE and self.source < end else status

    def _call_explore(self) -> int:
        while (status := self.call(KERNELS.explore)) == k.ARENA_FULL:
            if not self.grow(self.batch + self.cap):
                break
        return status

    def absorb(self, rows: Rows, parents: NDArray[np.uint32]) -> int:
        """Inserts contiguous state vectors."""
        self.put(CURSOR=0)
        arguments = address_of(rows), address_of(parents), len(rows)
        while (status := self.call(KERNELS.absorb, *arguments)) == k.ARENA_FULL:
            if not self.grow(self.batch):
                break
        return status

    # -- what it holds

    def rows(self) -> Rows:
        """A view of all state vectors."""
        assert not self.compressed
        return self.arena.view(np.uint64, self.count * self.words).reshape(-1, self.words)

    def parent_ids(self) -> NDArray[np.uint32]:
        return self.parents.view(np.uint32, self.count)

    def take_ends(self) -> array[int]:
        """Ends of the levels that the kernel finished by itself since the last call."""
        ends = array("q", self.ends[: self.ended].tobytes())
        self.put(ENDED=0)
        return ends
