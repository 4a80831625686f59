"""One partition of the states: its memory and buffers, and how they grow within a limit.

Invariant: a partition stays within its memory limit, and keeps all rows, parents and hash table
entries when it grows.
"""

from __future__ import annotations

from collections.abc import Callable

import numpy as np
from numpy.typing import NDArray

from spectrace.base.fast_dataclass import dataclass
from spectrace.engines.native.kernels import fields as k
from spectrace.engines.native.kernels.event_fields import CUT, EVENT_WORDS
from spectrace.engines.native.kernels.kernel_code import get_kernels
from spectrace.engines.native.searching.memory import Region, address_of
from spectrace.engines.native.searching.plan import CanonicalPlan

KERNELS = get_kernels("search/bfs")
TABLE_KERNELS = get_kernels("table")
FORGET_KERNELS = get_kernels("search/forget")

Rows = NDArray[np.uint64]
Cells = NDArray[np.int64]

MAX_LOAD = 5 / 8  # load factor at which the hash table is doubled
MAX_LAST_LOAD = 7 / 8  # maximum load factor if there is no memory for a larger table
# log2 of the number of groups in the table
FIRST_BITS = 13
MAX_BITS = 29
FIRST_CAP = 1 << 10  # initial capacity for the successors of one state
FIRST_BYTES = 1 << 20  # upper limit on the initial size of that buffer
BATCH_BYTES = 1 << 14  # upper limit on a batch, which should stay in the L1 cache
# upper limit on the cache of recent successors, which should stay in the CPU cache
RECENT_BYTES = 1 << 17
LANE_BYTES = 1 << 20
HELD_ENTRIES = 1 << 10  # entries set aside while the table is doubled; usually enough
MAX_IDS = k.NO_PARENT - 1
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
    """Rows that agree in this many leading words are one state; 0 for all words. With several
    partitions, which of such rows is stored depends on the threads.
    """
    suspects: int = 0
    """The function that selects the rows for which `screen` has to be called."""
    prepare_memo: Callable[[Partition], None] | None = None
    """Is called with a partition whose memo was just cleared."""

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


class Partition:
    """One hash partition of the states. `p`: the fields that describe it to the kernels."""

    def __init__(
        self,
        kernel: Kernel,
        me: int,
        parts: int,
        memory: int,
        arenas: Cells | None = None,
        halt: Cells | None = None,
    ) -> None:
        self.words = kernel.words
        self.memory = memory
        # arena address of each partition; 0 if it may move
        self.arenas = np.zeros(parts, np.int64) if arenas is None else arenas
        self.p = np.zeros(len(k.FIELDS), np.int64)
        self.stats = np.zeros(max(1, kernel.actions), np.int64)
        self.event = np.zeros(EVENT_WORDS, np.int64)
        self.event_states = np.zeros(k.FAULTS + min(kernel.faults, k.MAX_FAULTS) + 1, np.uint64)
        self.ends = np.zeros(k.MAX_ENDS, np.uint64)
        self.level_counters = np.zeros(2 + len(self.stats), np.int64)
        ids = MAX_IDS // parts + 1
        self.arena = Region(min(memory, ids * 8 * self.words), scattered=True)
        self.parents = Region(min(memory, ids * 4), scattered=True)
        self.table = Region(
            max(min(memory, k.GROUP_BYTES << MAX_BITS), k.GROUP_BYTES << FIRST_BITS), scattered=True
        )
        self.halt = np.zeros(1, np.int64) if halt is None else halt
        self.batch = max(8, min(k.BATCH, BATCH_BYTES // (8 * self.words)))
        self.put(
            ME=me,
            PARTS=parts,
            WORDS=kernel.words,
            COMPARED=kernel.compared or kernel.words,
            ACTIONS=len(self.stats),
            DEADLOCK=kernel.check_deadlock,
            BATCH_ROWS=self.batch,
            QUOTA=NO_LIMIT,
            BITS=FIRST_BITS,
            LAST=NO_LIMIT,
            STATS=address_of(self.stats),
            EVENT=address_of(self.event),
            EVENT_STATES=address_of(self.event_states),
            ENDS=address_of(self.ends),
            ARENAS=address_of(self.arenas),
            LEVEL_COUNTERS=address_of(self.level_counters),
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
        self.table.grow(k.GROUP_BYTES << FIRST_BITS)
        self.make_buffers(first_cap(self.words))
        self._resize()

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
        size = 8 * k.MEMO_WORDS + k.FILTER_MEMO_BYTES
        self.memo = Region(size, size)
        self.put(MEMO=self.memo.address)
        if self._prepare_memo:
            self._prepare_memo(self)

    def __getattr__(self, name: str) -> int:
        """The fields, in lower case."""
        if name in INDICES:
            return int(self.p[INDICES[name]])
        raise AttributeError(name)

    # -- memory

    def make_lanes(self, parts: int, cap: int = 0) -> None:
        """Allocates an empty lane to each partition. The lane to this one is the batch."""
        self.lanes = np.zeros((parts, k.LANE_WORDS), np.int64)
        capacity = max(LANE_BYTES // self._row_bytes, 2 * (self.batch + cap))
        capacities = [self.batch + cap if cap and t == self.me else capacity for t in range(parts)]
        self.lane_rows = [np.zeros(n * self.words, np.uint64) for n in capacities]
        self.lane_parents = [np.zeros(n + k.PARENTS_AT_ONCE, np.uint32) for n in capacities]
        for t in range(parts):
            self.lanes[t] = address_of(self.lane_rows[t]), address_of(self.lane_parents[t]), 0
        self.put(LANES=address_of(self.lanes), LANE_CAPACITY=capacity)

    def make_buffers(self, cap: int) -> None:
        """Buffers for states of up to `cap` successors.

        Call it between rounds: it empties the lanes.
        """
        self.out = np.zeros((cap + 1) * self.words, np.uint64)
        self.hashes = np.zeros((3, self.batch + cap), np.uint64)
        hashes, places, slots = map(address_of, self.hashes)
        self.put(OUT=address_of(self.out), CAP=cap, HASHES=hashes, PLACES=places, SLOTS=slots)
        self.make_lanes(self.p[k.PARTS], cap)

    def enlarge(self) -> bool:
        """Enlarges the buffers for a state with many successors.

        False if the memory does not allow it.
        """
        cap = 2 * self.need
        if cap * self._buffer_row_bytes > self.memory // 2:
            return False
        self.make_buffers(cap)
        self._resize()
        return True

    @property
    def _buffer_row_bytes(self) -> int:
        """The approximate bytes that one more successor takes in the buffers."""
        return 16 * self.words + 36 + (len(self.lanes) - 1) * 2 * self._row_bytes

    @property
    def buffer_bytes(self) -> int:
        lanes = sum(rows.nbytes for rows in self.lane_rows)
        lanes += sum(ids.nbytes for ids in self.lane_parents)
        return self.out.nbytes + self.hashes.nbytes + self.recent.nbytes + lanes

    @property
    def used_bytes(self) -> int:
        return self.count * self._row_bytes + (k.GROUP_BYTES << self.bits) + self.buffer_bytes

    @property
    def _row_bytes(self) -> int:
        return 8 * self.words + 4

    def _capacity_for(self, bits: int, load: float) -> int:
        """Rows that fit with a table of this size."""
        return min(int(load * (k.GROUP << bits)), self._max_rows(bits))

    def _max_rows(self, bits: int) -> int:
        """Rows that the memory and the range of state numbers allow with a table of this size."""
        memory = self.memory - self.buffer_bytes - (k.GROUP_BYTES << bits)
        return max(0, min(memory // self._row_bytes, MAX_IDS // self.parts))

    def _resize(self, load: float = MAX_LOAD) -> None:
        """Resizes the arena and the parents to match the table, and updates their addresses."""
        capacity = self._capacity_for(self.bits, load)
        self.arena.grow(capacity * 8 * self.words)
        self.parents.grow(capacity * 4)
        self.arenas[self.me] = self.arena.address if self.arena.fixed or self.parts == 1 else 0
        self.put(
            ARENA=self.arena.address,
            PARENTS=self.parents.address,
            TABLE=self.table.address,
            CAPACITY=capacity,
        )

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

    def _double_table(self) -> None:
        held = np.zeros(HELD_ENTRIES, np.uint64)
        while need := TABLE_KERNELS.double_table(self.p, address_of(held), len(held)):
            held = np.zeros(need, np.uint64)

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
        before = self.event_states.copy(), self.has_event
        while (status := KERNELS.explore(self.p)) == k.ARENA_FULL:
            if not self.grow(self.batch + self.cap):
                break
        return self._drop_events_if_halted(status, *before)

    def absorb(self, lane: int) -> int:
        """Inserts the rows of the lane at this address."""
        before = self.event_states.copy(), self.has_event
        while (status := KERNELS.absorb(self.p, lane)) == k.ARENA_FULL:
            if not self.grow(self.batch):
                break
        return self._drop_events_if_halted(status, *before)

    def _drop_events_if_halted(self, status: int, event_states: Rows, has_event: int) -> int:
        """Returns `status`. If the spec's functions were halted, the events of this call are
        invalid, so the earlier `event_states` and `has_event` are restored.
        """
        if self.halt[0]:
            self.event_states[:] = event_states
            self.put(HAS_EVENT=has_event)
            self._reset_memo()
        return status

    def lane_to(self, part: int) -> int:
        return address_of(self.lanes[part])

    # -- what it holds

    @property
    def counters(self) -> Cells:
        """The numbers of transitions: all, those that the bound cut, and those of each action."""
        return np.array([self.transitions, self.event[CUT], *self.stats], np.int64)

    def rows(self) -> Rows:
        return self.arena.view(np.uint64, self.count * self.words).reshape(-1, self.words)

    def parent_ids(self) -> NDArray[np.uint32]:
        return self.parents.view(np.uint32, self.count)

    def take_ends(self) -> list[int]:
        """Ends of the levels that the kernel finished by itself since the last call."""
        ends = [int(end) for end in self.ends[: self.ended]]
        self.put(ENDED=0)
        return ends

    def put_event(self, index: int, state: int) -> None:
        self.event_states[index] = state + 1
        self.put(HAS_EVENT=1)

    def take_events(self) -> dict[int, int]:
        """The new events: for each index in EVENT_STATES, the local number of the state."""
        if not self.has_event:
            return {}
        indices = np.flatnonzero(self.event_states)
        events = {int(index): int(self.event_states[index]) - 1 for index in indices}
        self.event_states[indices] = 0
        self.put(HAS_EVENT=0)
        return events
