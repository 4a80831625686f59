"""Stored states with the buffers of a thread, and how they grow within a limit.

Invariant: a partition stays within its memory limit, and keeps all rows, parents and hash table
entries when it grows.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

import numpy as np
from numpy.typing import NDArray

from spectrace.base.fast_dataclass import dataclass
from spectrace.engines.native.kernels import fields as k
from spectrace.engines.native.kernels.event_fields import CUT, EVENT_WORDS
from spectrace.engines.native.kernels.kernel_code import get_kernels
from spectrace.engines.native.searching.arena import Arena
from spectrace.engines.native.searching.memory import Region, address_of, allocate_private
from spectrace.engines.native.searching.plan import CanonicalPlan
from spectrace.engines.native.searching.pool import Pool

KERNELS = get_kernels("search/bfs")
TABLE_KERNELS = get_kernels("table")
FORGET_KERNELS = get_kernels("search/forget")

Rows = NDArray[np.uint64]
Cells = NDArray[np.int64]

MAX_LOAD = 5 / 8  # load factor at which the hash table is doubled
MAX_COMPRESSED_LOAD = 13 / 16  # the same beside compressed rows, which are smaller than the table
MAX_LAST_LOAD = 7 / 8  # maximum load factor if there is no memory for a larger table
MAX_ROUND_LOAD = 29 / 32  # until the end of a round of several threads
# log2 of the number of groups in the table
FIRST_BITS = 13
MAX_BITS = 29
FIRST_CAP = 1 << 10  # initial capacity for the successors of one state
FIRST_BYTES = 1 << 20  # upper limit on the initial size of that buffer
BATCH_BYTES = 1 << 14  # upper limit on a batch, which should stay in the L1 cache
# upper limit on the cache of recent successors, which should stay in the CPU cache
RECENT_BYTES = 1 << 17
SHARED_GROUPS = 1 << 13  # the least groups of the table that a thread gets when it is doubled
HELD_ENTRIES = 1 << 10  # entries set aside while the table is doubled; usually enough
MAX_IDS = k.NO_PARENT - 1
MEMO_FILTERS = 2  # the word of a memo that has the address of the tables for filters
NO_LIMIT = (1 << 62) - 1
INDICES = {name.lower(): index for index, name in enumerate(k.FIELDS)}


@dataclass(frozen=True)
class Kernel:
    """A compiled spec as the search sees it. A function is given by its address; 0 if absent."""

    words: int
    """The length of a row."""
    actions: int
    """The number of actions."""
    expand: int
    """The function that writes the successors of a row."""
    initial: int
    """The function that writes the initial rows."""
    check: int
    """The function that evaluates the predicates of a row, as a mask."""
    stop: int
    """The mask of the predicates that end the search."""
    watch: int
    """The mask of the predicates whose first witness is recorded."""
    sorts: tuple[int, ...] = ()
    """The sizes of the symmetric sorts; empty without symmetry."""
    refine: int = 0
    """With `permute` and `key`, the functions that kernels/search/canon.py needs."""
    permute: int = 0
    key: int = 0
    forget: int = 0
    """The address of the tables for kernels/search/forget.py."""
    touched: int = 0
    """The function that returns the predicates that may differ between two rows."""
    check_deadlock: bool = True
    faults: int = 0
    """The number of error sites."""
    halts: tuple[int, ...] = ()
    """The addresses of the flags that make the functions return at once (halt.py)."""
    successors: int = 0
    """`expand` with a memo as its last argument (codegen/memos.py). It may leave out successors
    that equal their source, and writes their number to word 0 of the memo.
    """
    screen: int = 0
    """`check` with a memo as its last argument."""
    compared: int = 0
    """Rows that agree in this many leading words are one state, the first; 0 for all words."""
    suspects: int = 0
    """The function that selects the rows for which `screen` has to be called."""
    prepare_memo: Callable[[Worker], None] | None = None
    """Is called with a worker whose memo was just cleared."""

    @property
    def merges(self) -> bool:
        """Does one row stand for several states, by symmetry or by reduction?"""
        return bool(self.sorts or self.forget)


def first_cap(words: int) -> int:
    """The initial capacity of the successor buffer."""
    return max(16, min(FIRST_CAP, FIRST_BYTES // (8 * words)))


def recent_rows(words: int) -> int:
    """The size of the cache of recent successors: a power of 2, smaller for wide states."""
    return min(k.RECENT_ROWS, 1 << max(2, (RECENT_BYTES // (8 * words)).bit_length() - 1))


class Worker:
    """What one thread needs to expand states. `p`: the fields that describe it to the kernels.

    first: the worker whose tables for filters this one shares. It must get new functions first.
    """

    def __init__(self, kernel: Kernel, halt: Cells | None, first: Worker | None = None) -> None:
        self._first = first
        self.words = kernel.words
        self.p = allocate_private(len(k.FIELDS))
        self.stats = allocate_private(max(1, kernel.actions))
        self.event = allocate_private(EVENT_WORDS)
        self.event_states = np.zeros(k.FAULTS + min(kernel.faults, k.MAX_FAULTS) + 1, np.uint64)
        self.halt = allocate_private(1) if halt is None else halt
        self.batch = max(8, min(k.BATCH, BATCH_BYTES // (8 * self.words)))
        self.put(
            WORDS=kernel.words,
            COMPARED=kernel.compared or kernel.words,
            ACTIONS=len(self.stats),
            DEADLOCK=kernel.check_deadlock,
            BATCH_ROWS=self.batch,
            STATS=address_of(self.stats),
            EVENT=address_of(self.event),
            EVENT_STATES=address_of(self.event_states),
            HALT=address_of(self.halt),
        )
        self._set_functions(kernel)
        if kernel.merges:
            self.plan = CanonicalPlan(
                kernel.words, kernel.sorts, kernel.refine, kernel.permute, kernel.key, kernel.forget
            )
            self.put(CANON=get_kernels("search/canon").address("canonical"), PLAN=self.plan.address)
        self.recent = np.zeros((2, recent_rows(self.words), self.words), np.uint64)
        self.put(
            RECENT=address_of(self.recent[0]),
            RECENT_RAW=address_of(self.recent[1]),
            RECENT_MASK=len(self.recent[0]) - 1,
        )
        self.make_buffers(first_cap(self.words))

    def put(self, **fields: int) -> None:
        # the memo covers only the predicates wanted so far
        if fields.get("WANT", 0) & ~int(self.p[k.WANT]):
            self._reset_memo()
        for name, value in fields.items():
            self.p[getattr(k, name)] = value

    def use(self, kernel: Kernel) -> None:
        """Switches to other versions of the spec's functions, such as optimised ones."""
        self._set_functions(kernel)
        if kernel.merges:
            self.plan.use(kernel.refine, kernel.permute, kernel.key)

    def _set_functions(self, kernel: Kernel) -> None:
        """Sets the spec's functions.

        `touched` compares two stored rows, so it is right even if symmetry has renamed one.
        """
        self.put(EXPAND=kernel.expand, CHECK=kernel.check, TOUCHED=kernel.touched)
        self.put(
            SUCCESSORS=kernel.successors or kernel.expand,
            SCREEN=kernel.screen or kernel.check,
            SUSPECTS=kernel.suspects,
        )
        self._prepare_memo = kernel.prepare_memo
        self._reset_memo()

    def _reset_memo(self) -> None:
        size = k.FILTER_MEMO_BYTES
        self._filters: Region = self._first._filters if self._first else Region(size, size)
        self.memo = Region(8 * k.MEMO_WORDS, 8 * k.MEMO_WORDS)
        self.memo.view(np.int64, k.MEMO_WORDS)[MEMO_FILTERS] = self._filters.address
        self.put(MEMO=self.memo.address)
        if self._prepare_memo:
            self._prepare_memo(self)

    def __getattr__(self, name: str) -> int:
        """The fields, in lower case."""
        if name in INDICES:
            return int(self.p[INDICES[name]])
        raise AttributeError(name)

    def make_buffers(self, cap: int) -> None:
        """Allocates the buffers for states of up to `cap` successors."""
        rows = self.batch + cap
        self._buffers: dict[str, NDArray[Any]] = {
            "OUT": np.zeros((cap + 1) * self.words, np.uint64),
            "BATCH_BUFFER": np.zeros(rows * self.words, np.uint64),
            "BATCH_PARENTS": np.zeros(rows + k.PARENTS_AT_ONCE, np.uint32),
            **{name: np.zeros(rows, np.uint64) for name in ("HASHES", "PLACES", "SLOTS")},
        }
        self.put(CAP=cap, **{name: address_of(array) for name, array in self._buffers.items()})
        self.buffer_bytes: int = sum(x.nbytes for x in (self.recent, *self._buffers.values()))

    def enlarge_within(self, memory: int) -> bool:
        """Enlarges the buffers for a state with many successors, if they fit into `memory`."""
        cap = 2 * self.need
        if cap * (16 * self.words + 36) > memory:
            return False
        self.make_buffers(cap)
        return True

    def call(self, kernel: Callable[..., int], *arguments: int) -> int:
        """Calls a kernel. If the spec's functions are halted, the events of this call are void."""
        before = self.event_states.copy() if self.p[k.HAS_EVENT] else None
        status = kernel(self.p, *arguments)
        if self.halt[0]:
            self.event_states[:] = 0 if before is None else before
            self.put(HAS_EVENT=before is not None)
            self._reset_memo()
        return status

    @property
    def counters(self) -> Cells:
        """The numbers of transitions: all, those that the bound cut, and those of each action."""
        return np.array([self.transitions, self.event[CUT], *self.stats], np.int64)

    def take_events(self) -> dict[int, int]:
        """The new events: for each index in EVENT_STATES, the number of the state."""
        if not self.has_event:
            return {}
        indices = np.flatnonzero(self.event_states)
        events = {int(index): int(self.event_states[index]) - 1 for index in indices}
        self.event_states[indices] = 0
        self.put(HAS_EVENT=0)
        return events


class Partition(Worker):
    """Rows, their parents and their hash table, with the worker that fills them.

    pool: the threads that help to double the table and to compress rows.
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
        """As `enlarge_within`, with half of the memory."""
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
        """The rows that a round of several threads may add without a larger table."""
        return self._capacity_for(self.bits, MAX_ROUND_LOAD) - self.count

    @property
    def rows_left(self) -> int:
        """A lower bound of the rows that can be added before any limit is reached."""
        doubled = self._capacity_for(min(self.bits + 1, MAX_BITS), MAX_LAST_LOAD)
        fitting = max(doubled, self._capacity_for(self.bits, MAX_LAST_LOAD))
        return min(fitting, self.quota) - self.count

    @property
    def _row_bytes(self) -> int:
        return 8 * self.words + 4

    def _capacity_for(self, bits: int, load: float) -> int:
        """Rows that fit with a table of this size."""
        return min(int(load * (k.GROUP << bits)), self._max_rows(bits))

    def _max_rows(self, bits: int) -> int:
        """Rows that the memory and the range of state numbers allow with a table of this size."""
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
        """Compresses the rows before `end`. Kernels can then only look them up."""
        try:
            self.arena.compress(end, self.pool)
        finally:
            self.put(COMPRESSED=self.arena.compressed, BLOCKS=address_of(self.arena.directory))
        self._resize()

    def grow(self, rows: int) -> bool:
        """Makes space for more rows; False if the memory or the range of ids is exhausted."""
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
        """Drops all rows; new ones are stored from index `first` on.

        bits: log2 of the number of groups in the table.
        """
        self.table.view(np.uint8, k.GROUP_BYTES << self.bits)[:] = 0
        self.put(COUNT=first, MAX_PROBE=0, BITS=bits)
        self._resize()
        self.grow(self.batch + self.cap)

    def keep_rows(self) -> None:
        """Frees the hash table and the parents. From now on the rows can only be read."""
        del self.table, self.parents

    def keep_first_row(self) -> None:
        """Frees the other rows, after `keep_rows`."""
        kept = range(min(1, self.count))
        rows = self.arena.read(kept)
        self.arena = Arena(self.words, 1, rows.nbytes)
        self.arena.grow(rows.nbytes)
        self.arena.read(kept)[:] = rows
        self.put(ARENA=self.arena.address, COUNT=len(kept), COMPRESSED=0)

    def _double_table(self) -> None:
        """The threads move the upper half of the groups, then half of the rest, and so on."""
        groups = 1 << self.bits
        last_slots = self.table.view(np.uint64, k.GROUP * groups)[k.GROUP - 1 :: k.GROUP]
        split_groups = partial(TABLE_KERNELS.split_groups, self.p)
        distances = []
        while len(shares := self.pool.split(range(-(-groups // 2), groups), SHARED_GROUPS)) > 1:
            bounds = [
                next((g for g in range(share.start, groups) if not last_slots[g - 1]), groups)
                for share in shares
            ]
            if bounds[0] == groups:
                break
            distances += self.pool.map(split_groups, bounds, [*bounds[1:], groups])
            groups = bounds[0]
        held = np.zeros(HELD_ENTRIES, np.uint64)
        while need := TABLE_KERNELS.double_table(self.p, groups, address_of(held), len(held)):
            held = np.zeros(need, np.uint64)
        self.put(MAX_PROBE=max([self.max_probe, *distances]))

    def _may_double(self, want: int) -> bool:
        """Does a table of twice the size fit, and would it hold more rows than this one?"""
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
        while (status := self.call(KERNELS.explore)) == k.ARENA_FULL:
            if not self.grow(self.batch + self.cap):
                break
        return status

    def absorb(self, rows: Rows, parents: NDArray[np.uint32]) -> int:
        """Inserts contiguous rows."""
        self.put(CURSOR=0)
        arguments = address_of(rows), address_of(parents), len(rows)
        while (status := self.call(KERNELS.absorb, *arguments)) == k.ARENA_FULL:
            if not self.grow(self.batch):
                break
        return status

    # -- what it holds

    def rows(self) -> Rows:
        """A view of all rows."""
        assert not self.compressed
        return self.arena.view(np.uint64, self.count * self.words).reshape(-1, self.words)

    def parent_ids(self) -> NDArray[np.uint32]:
        return self.parents.view(np.uint32, self.count)

    def take_ends(self) -> list[int]:
        """Ends of the levels that the kernel finished by itself since the last call."""
        ends = [int(end) for end in self.ends[: self.ended]]
        self.put(ENDED=0)
        return ends
