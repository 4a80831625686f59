"""The memory in which the machine code of a TLA+ model keeps its values, as Python sees it.

Values are interned: equal values have the same 32-bit id, so comparing them is comparing ids, and
a state is a short array of ids. The low bits of an id give its kind
(../kernels/heap/heap_fields.py):

    ...1    a small number, shifted left: 3 has the id 7
    ..10    an atom: a Boolean, string, model value or big number. The id holds its class and
            its rank, which is its index in an `AtomTable`, and also gives the order of strings
    .000    a set, and .100 a function. These objects are in the `Heap`, at twice their id

The id 0 is no value. Objects are added by kernels, which are precompiled functions, through a
hash table with a lock for each shard. All threads share the heap, and each has a `Context` for its
stack and caches. Python allocates all this, and converts between ids and the values of the
reference evaluator.

The heap's memory never moves, since machine code holds its address. It is reserved at its full
size, and may be paged: backed by files, if it does not fit in memory.

The heap and each context begin with 64-bit fields that kernels read, as `words[h.NAME]`. TOP is the
heap's bytes in use, and LIMIT the most that it may have. An object is a header with its length, a
word for the domain or the class of its elements, and the ids of its items.
"""

from __future__ import annotations

import codecs
import ctypes
from array import array
from collections.abc import Callable, Sequence
from functools import cache

import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.base.exits import Error, Exit
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.searching.memory import (
    PAGER,
    Region,
    address_of,
    allocate_private,
)
from spectrace.core.system.memory import address_space_left
from spectrace.core.system.native import (
    MONOTONIC_CLOCK,
    find_c_function,
    initialise_mutexes,
    measure_stack,
)
from spectrace.core.system.pages import RELEASE_ADVICE
from spectrace.core.tla.semantics.order import Order
from spectrace.core.tla.semantics.values import (
    FALSE,
    MAX_SET_SIZE,
    TRUE,
    Function,
    LazyFunction,
    LazySet,
    ModelValue,
    Value,
)

ACCESS = get_kernels("heap/access")
OPERATORS = get_kernels("heap/operators")
PARTS = get_kernels("heap/parts")
SCALARS = get_kernels("heap/scalars")
SEQUENTIAL = get_kernels("heap/sequential")
STEPS = get_kernels("heap/steps")
SYMMETRY = get_kernels("heap/symmetry")

MIN_HEAP_BYTES = 1 << 20
PAGED_HEADROOM = 1 / 64  # of the disk: the least that a paged heap can grow within a kernel
SLACK_BYTES = 1 << 20  # kernels read a little beyond the last object
ATOM_BYTES = 128  # of address space for each atom, on average
ATOM_SHARE = 1 / 2  # of the memory, for strings and big numbers: they never move to disk
ATOM_ADDRESS_SHARE = 64  # under `ulimit -v`, a table of atoms gets one part in this many
STACK_BYTES = 1 << 26  # from here on no unit starts; a running one may need several times as much
STACK_SLACK_BYTES = 32 * h.MAX_ITEMS
CONTEXT_BYTES = h.MEMOS + STACK_BYTES + STACK_SLACK_BYTES  # its address space without memos
MAX_FRAME_BYTES = 1 << 21
THRIFTY_MEMO_BYTES = 1 << 19
MAX_CONVERTED = 1 << 17  # entries in each cache of conversions
TOO_MANY_ATOMS = "strings and numbers from 2^30 on stay in memory, and have filled half of it"


class NotCompilable(Error):
    """The machine code cannot explore this model, but the reference evaluator can."""

    exit = Exit.SPEC


class Unrepresentable(Exception):
    """A value has no id, because it is infinite or huge."""


@cache
def _operator(name: str) -> Callable[..., int]:
    """Returns a kernel with three arguments. It keeps the GIL, which is faster for short calls."""
    return ctypes.PYFUNCTYPE(*[ctypes.c_int64] * 4)(OPERATORS.address(name))


def reserve(size: int, huge_pages: bool = True) -> Region:
    """Zeroed memory that never moves, and costs nothing until it is used."""
    region = Region(size, scattered=huge_pages)
    if not region.fixed:
        raise MemoryLimitExceeded
    return region


def _make_locks() -> NDArray[np.int64]:
    """The record of each shard of the heap's table."""
    size = h.SHARDS * h.LOCK_BYTES
    region = reserve(size)
    initialise_mutexes(range(region.address + h.MUTEX, region.address + size, h.LOCK_BYTES))
    return region.view(np.int64, size // 8).reshape(h.SHARDS, -1)


def decode_text(words: bytes) -> str:
    return codecs.utf_32_le_decode(words, "surrogatepass", True)[0]  # no search for the codec


class AtomTable:
    """Gives each text or big number a rank, for Python and machine code (../kernels/heap/atoms.py).

    The table's fields are at `address`. Below it, growing downwards, is the address of the entry
    for each rank.
    """

    def __init__(self) -> None:
        capacity = min(h.MAX_RANK + 1, address_space_left() // (ATOM_ADDRESS_SHARE * ATOM_BYTES))
        self._memory = reserve(capacity * ATOM_BYTES + SLACK_BYTES, huge_pages=False)
        self.address = self._memory.address + 8 * capacity
        words = self._memory.view(np.int64, capacity + h.ATOM_ROOTS)
        # Reversed, so that `_entries[rank]` is the address of the entry with that rank.
        self._entries = words[:capacity][::-1]
        self._fields = words[capacity:].data
        self._first_entry = self.address + 8 * (h.ATOM_ROOTS + (1 << h.ROOT_BITS))
        self._fields[h.ATOM_TOP] = self._first_entry
        self._fields[h.ATOM_END] = self._memory.address + capacity * ATOM_BYTES
        self._fields[h.ATOM_CAPACITY] = capacity
        signature = ctypes.PYFUNCTYPE(*[ctypes.c_int64] * 2, ctypes.c_char_p, ctypes.c_int64)
        self._find_rank = signature(SCALARS.address("rank_atom"))
        self._surplus: dict[bytes, int] = {}  # the ranks of the atoms that did not fit

    @property
    def count(self) -> int:
        return self._fields[h.ATOM_COUNT]

    @property
    def used_bytes(self) -> int:
        return self._fields[h.ATOM_TOP] - self._first_entry + 8 * self.count

    def add(self, words: bytes) -> int:
        """Returns the rank of an atom, given as 32-bit words, and adds it if it is new.

        In a full table the rank is too great for an id, but still orders the atom.
        """
        # The kernel gets the padded content and its length in words. It returns a negative number
        # if the table is full.
        rank: int = self._find_rank(self.address, words + bytes(32), len(words) // 4)
        if rank < 0:
            return self._surplus.setdefault(words, h.MAX_RANK + 1 + len(self._surplus))
        return rank

    def read(self, rank: int) -> bytes:
        entry = int(self._entries[rank])
        length = ctypes.c_uint32.from_address(entry + 4 * h.ATOM_LENGTH).value
        return ctypes.string_at(entry + 4 * h.ATOM_CONTENT, 4 * length)

    def rank(self, text: str) -> int:
        return self.add(text.encode("utf-32-le", "surrogatepass"))

    def list_texts(self) -> list[str]:
        return [decode_text(self.read(rank)) for rank in range(self.count)]


def _share_texts(order: Order) -> AtomTable:
    """Returns the table of strings that an evaluator's order shares with all heaps that use it.

    `Order` is how the reference evaluator sorts values, and it sorts strings by their ranks. The
    first heap replaces its table by an `AtomTable` with the same strings in the same order, so that
    Python and machine code agree on the rank of every string that either adds.
    """
    if not isinstance(order.table, AtomTable):
        table = AtomTable()
        if any(table.rank(text) > h.MAX_RANK for text in order.list_texts()):
            raise NotCompilable("the model has too many strings")
        order.table = table
    return order.table


class Context:
    """What one thread needs to run machine code: its stack, memos and buffers.

    A unit is a compiled term, and its memo is a cache of its values. `_memory` holds, in this
    order, the 64-bit fields, the values of bound names, a record for each unit (from `h.UNITS`),
    the caches of operators (from `h.CACHE`), and the tables of memos (from `h.MEMOS`).

    state_words: the 64-bit words of one state.
    actions: the number of actions, including a pseudo-action 0 for the states in the middle of a
    composition of actions.
    is_thrifty: it is one of many, and keeps its memory small.
    """

    def __init__(
        self, heap: Heap, state_words: int, actions: int, memo_bytes: int, is_thrifty: bool = False
    ) -> None:
        # A memo that grows gets a new table, and the space of the old one is not reused. The old
        # tables add up to only a third of the size of those in use, so twice `memo_bytes` suffices.
        end = h.MEMOS + 2 * memo_bytes
        self._memory = reserve(end, huge_pages=not is_thrifty)
        self._stack = reserve(STACK_BYTES + STACK_SLACK_BYTES)
        self._states = allocate_private(2 * (state_words + 1)).reshape(2, -1)
        # There is a counter for each action. `fired` leaves out that of the pseudo-action 0.
        self._fired = allocate_private(actions + 4)  # they are cleared four at a time
        self.fired = self._fired[1:actions]
        """The steps of each action from the state that was expanded last."""
        self.samples = np.zeros((h.SAMPLED_STATES, state_words), np.uint64)
        """Some of the states that were expanded lately; unused state vectors are zeros."""
        self.address = self._memory.address
        self.words = self._memory.view(np.int64, h.UNITS // 8).data
        """The fields of heap_fields.py, and the bound names."""
        records = self._memory.view(np.int64, h.CACHE // 8)[h.UNITS // 8 :]
        self.records = records.reshape(h.MAX_UNITS, -1)
        """For each unit, where its memo is, and how often it has run and hit."""
        self.failures = 0
        """How many units in a row the reference evaluator has failed to evaluate."""
        fields = {
            h.HEAP: heap.address,
            h.STACK: self._stack.address,
            h.STACK_START: self._stack.address,
            h.STACK_END: self._stack.address + STACK_BYTES,
            h.RUN: STEPS.address("run"),
            h.REMEMBER: STEPS.address("remember"),
            h.SEARCH: OPERATORS.address("search"),
            h.CHECK_PAIR: OPERATORS.address("check_pair"),
            h.CHECK_ABSENT: OPERATORS.address("check_absent"),
            h.LOOK_UP: ACCESS.address("look_up"),
            h.CALCULATE: SCALARS.address("calculate_any"),
            h.MEMO_BUDGET: THRIFTY_MEMO_BYTES if is_thrifty else end,
            h.MEMO_TOP: h.MEMOS,
            h.MEMO_END: end,
            h.SUCCESSOR: address_of(self._states[0]),
            h.SPARE: address_of(self._states[1]),
            h.FIRED: address_of(self._fired),
            h.SAMPLES: address_of(self.samples),
        }
        for field, value in fields.items():
            self.words[field] = value

    def forget_ids(self, keeps_memos: bool = False) -> None:
        """Empties the caches and memos, which keep their sizes."""
        self._memory.clear(h.CACHE, h.MEMOS if keeps_memos else self.words[h.MEMO_TOP])
        self.samples[:] = 0

    def read_ids(self, field: int, count: int) -> Sequence[int]:
        """The ids at the address that a field holds."""
        return memoryview(ctypes.string_at(self.words[field], 4 * count)).cast("I")

    def write_ids(self, field: int, ids: Sequence[int]) -> None:
        ctypes.memmove(self.words[field], array("I", ids).tobytes(), 4 * len(ids))

    def intern(self, operator: str, ids: Sequence[int], argument: int = 0) -> int:
        """Returns the id of the value that a kernel builds from `ids`. Raises MemoryLimitExceeded.

        The ids are pushed on the thread's stack, and the kernel gets the address of the first.

        operator: "make_set", "make_sequence" or "make_function".
        argument: for "make_function" the id of the domain, in whose order `ids` must be; for
        "make_set", whether incomparable elements are allowed.
        """
        words = self.words
        first = words[h.STACK]
        self.write_ids(h.STACK, ids)
        words[h.STACK] = first + 4 * len(ids)
        words[h.STATUS] = 0
        value = _operator(operator)(self.address, first, argument)
        if words[h.STATUS]:
            raise MemoryLimitExceeded
        return value

    def fill(self, kernel: Callable[..., int], arguments: Sequence[int], count: int) -> list[int]:
        """Calls a kernel that writes so many ids to an address. Raises MemoryLimitExceeded."""
        ids = np.zeros(count, np.uint32)
        self.words[h.STATUS] = 0
        kernel(self.address, *arguments, address_of(ids))
        if self.words[h.STATUS]:
            raise MemoryLimitExceeded
        return list(ids.tolist())


class Heap:
    """The values of one search. Only one thread at a time may convert values.

    memory: the bytes that the objects and their table may take.
    """

    def __init__(self, order: Order, memory: int) -> None:
        self._order = order
        limit = max(MIN_HEAP_BYTES, min(memory, h.MAX_HEAP_BYTES - SLACK_BYTES))
        self._tables = Region(2 * limit + SLACK_BYTES, scattered=True)
        while not self._tables.fixed and limit > MIN_HEAP_BYTES:  # too little address space
            limit //= 2
            self._tables = Region(2 * limit + SLACK_BYTES, scattered=True)
        self._objects = reserve(limit + SLACK_BYTES)
        self._objects.grow(h.FIRST_OBJECT)
        self._big_numbers = AtomTable()
        self._texts = _share_texts(order)
        unpaged = min(memory, pager.memory) if (pager := PAGER.get()) else memory
        self._max_atom_bytes = max(MIN_HEAP_BYTES, ATOM_SHARE * unpaged)
        self.address = self._objects.address
        self.bytes = self._objects.view(np.uint8, limit)
        self.words = self._objects.view(np.int64, h.FIRST_OBJECT // 8).data
        """The shared fields of heap_fields.py."""
        self._ids = self._objects.view(np.uint32, limit // 4).data
        self._unused_flag = np.zeros(1, np.int64)  # until a search gives its own flag for halting
        self.words[h.SEARCH_HALT] = address_of(self._unused_flag)
        self.words[h.TABLES] = self._tables.address
        self.words[h.TABLE_BITS] = h.FIRST_TABLE_BITS
        self._shard_bits = np.full(h.SHARDS, h.FIRST_TABLE_BITS, np.int64)
        self._locks = _make_locks()
        self.words[h.SHARD_BITS] = address_of(self._shard_bits)
        self.words[h.LOCKS] = address_of(self._locks)
        self.words[h.LOCK] = find_c_function("pthread_mutex_lock")
        self.words[h.UNLOCK] = find_c_function("pthread_mutex_unlock")
        self.words[h.RELEASE] = find_c_function("madvise")
        self.words[h.RELEASE_ADVICE] = RELEASE_ADVICE
        self.words[h.FRAME_BYTES] = min(MAX_FRAME_BYTES, measure_stack() // 4)
        self.words[h.CLOCK] = find_c_function("clock_gettime")
        self.words[h.CLOCK_ID] = MONOTONIC_CLOCK
        self.words[h.BIG_NUMBERS] = self._big_numbers.address
        self.words[h.TEXTS] = self._texts.address
        self.words[h.TOP] = h.FIRST_OBJECT
        self.words[h.LIMIT] = limit
        self.make_room()
        # The atoms that Python has encoded, in both directions. They are never forgotten.
        self._atoms: dict[int, Value] = {h.FALSE: FALSE, h.TRUE: TRUE}
        self._atom_ids: dict[Value, int] = {FALSE: h.FALSE, TRUE: h.TRUE}
        # The class in the ids of each type of model values; "" is for untyped ones.
        self._classes = {"": h.MODEL_VALUE}
        # Caches of other conversions, which are emptied when they are full.
        self._encoded: dict[Value, int] = {}
        self._decoded: dict[int, Value] = {}

    @property
    def used_bytes(self) -> int:
        # The hash table grows shard by shard: each moves from a table of 2**n entries, of 8 bytes
        # each, to a larger one. So each size that some shard uses counts once.
        return self.words[h.TOP] + sum(8 << bits for bits in set(self._shard_bits.tolist()))

    def count_objects(self) -> int:
        """Returns the number of sets and functions. Each shard counts its own, beside its lock."""
        return int(self._locks[:, 0].sum())

    @property
    def atom_bytes(self) -> int:
        """The memory of strings and big numbers, which `truncate` does not free."""
        return self._texts.used_bytes + self._big_numbers.used_bytes

    @property
    def has_room(self) -> bool:
        """Is the heap empty enough for values that only serve optimisation?"""
        return 2 * self.used_bytes < self.words[h.LIMIT] and not self.words[h.FULL]

    @property
    def has_too_many_atoms(self) -> bool:
        return self.atom_bytes > self._max_atom_bytes

    def make_room(self, more: int = 0) -> None:
        """Keeps the files of a paged heap ahead of it, since the kernels cannot extend them."""
        if pager := PAGER.get():
            headroom = max(MIN_HEAP_BYTES, int(pager.room * PAGED_HEADROOM))
            limit = min(2 * (self.used_bytes + more) + headroom, len(self.bytes))
            self._objects.grow(limit + SLACK_BYTES)
            self._tables.grow(2 * limit + SLACK_BYTES)
            self.words[h.LIMIT] = limit

    def close_blocks(self) -> int:
        """Ends the blocks in which threads allocate, and returns the bytes in use.

        No thread will add an object within these bytes afterwards.
        """
        return OPERATORS.close_blocks(self.address)

    def truncate(self, end: int, context: Context, indexed: int | None = None) -> None:
        """Drops the objects from the offset `end` on. No thread may be running.

        Their ids will be reused, so the caller must empty the caches of all contexts with
        `forget_ids`. The hash table is cleared, and built again from the objects that remain.

        indexed: the table is kept, since it has exactly the objects up to this offset.
        """
        words = self.words
        self._objects.clear(end, self.close_blocks())
        if indexed is None:
            # The table of 2**n entries is at the offset 8 << n, so it ends at 16 << n.
            self._tables.clear(0, 16 << int(self._shard_bits.max()))
            self._shard_bits[:] = words[h.TABLE_BITS] = h.FIRST_TABLE_BITS
            self._locks[:, 0] = words[h.FULL] = 0
        words[h.TOP] = indexed or h.FIRST_OBJECT
        if not OPERATORS.index_objects(context.address, end):
            raise MemoryLimitExceeded
        self._encoded.clear()
        self._decoded.clear()

    def end_of(self, value: int) -> int:
        """Returns the offset up to which a value needs the heap.

        For a set or function that is the end of its object, since its items were added before it.
        """
        # Numbers, atoms and the id 0 have no object.
        if value & 3 or not value:
            return h.FIRST_OBJECT
        # The items take 4 bytes each, rounded up to a multiple of 8.
        return 2 * value + h.ITEMS + (4 * len(self.items(value)) + 7 & -8)

    def items(self, value: int) -> Sequence[int]:
        """The ids of the elements of a set, or of the values of a function."""
        # The object is at byte `2 * value`, so its header is the 32-bit word `value // 2`.
        start = (2 * value + h.ITEMS) // 4
        return self._ids[start : start + (self._ids[value // 2] >> h.LENGTH_SHIFT)]

    def domain_of(self, function: int) -> int:
        return self._ids[function // 2 + h.DOMAIN]

    def is_sequence(self, function: int) -> bool:
        return bool(self._ids[function // 2] & h.SEQUENCE)

    def encode(self, value: Value, context: Context) -> int:
        """The id of a value. Raises Unrepresentable, EvaluationError, MemoryLimitExceeded."""
        kind = type(value)
        if kind is int and h.MIN_NUMBER <= value <= h.MAX_NUMBER:
            return encode_number(value)
        if kind is LazyFunction or isinstance(value, LazySet):
            return self.encode(_expand(value), context)
        if kind is not frozenset and kind is not tuple and kind is not Function:
            return self.encode_atom(value)
        encoded = self._encoded.get(value)
        if encoded is None:
            if len(self._encoded) > MAX_CONVERTED:
                self._encoded.clear()
            encoded = self._encoded[value] = self._encode_object(value, context)
        return encoded

    def _encode_object(self, value: Value, context: Context) -> int:
        if type(value) is Function:
            by_key = {self.encode(key, context): self.encode(value[key], context) for key in value}
            domain = context.intern("make_set", list(by_key), True)
            values = [by_key[key] for key in self.items(domain)]
            return context.intern("make_function", values, domain)
        items = [self.encode(item, context) for item in value]
        return context.intern("make_sequence" if type(value) is tuple else "make_set", items, True)

    def encode_atom(self, value: Value) -> int:
        """The id of a Boolean, a string, a model value or a big number."""
        atom = self._atom_ids.get(value)
        if atom is not None:
            return atom
        if type(value) is str:
            rank = self._order.rank(value)
            atom_class = h.STRING
        elif type(value) is ModelValue:
            rank = self._order.rank(value.name)
            # Classes are 4 apart, as the two lowest bits of every atom are 10.
            unused_class = h.MODEL_VALUE + 4 * len(self._classes)
            atom_class = self._classes.setdefault(value.type, unused_class)
        else:
            rank = self._big_numbers.add(value.to_bytes(4, "little", signed=True))
            atom_class = h.BIG_NUMBER
        if rank > h.MAX_RANK or atom_class >= h.MIXED:
            raise NotCompilable("the model has too many strings, model values or big numbers")
        atom = self._atom_ids[value] = rank << h.RANK_SHIFT | atom_class
        self._atoms[atom] = value
        return atom

    def list_atoms(self) -> list[int]:
        """Returns the ids of all atoms that the heap may hold.

        A new heap that encodes their values in this order gives them the same ids.
        """
        ranks = {
            h.BIG_NUMBER: range(self._big_numbers.count),
            h.STRING: range(self._texts.count if self.words[h.HAS_MADE_STRINGS] else 0),
        }
        made = [rank << h.RANK_SHIFT | kind for kind in ranks for rank in ranks[kind]]
        encoded = [atom for atom in self._atoms.copy() if atom & h.CLASS_MASK != h.BIG_NUMBER]
        return list(dict.fromkeys(made + encoded))

    def decode(self, value: int) -> Value:
        if value & 1:
            return decode_number(value)
        if value in self._atoms:
            return self._atoms[value]
        decoded = self._decoded.get(value)
        if decoded is None:
            if len(self._decoded) > MAX_CONVERTED:
                self._decoded.clear()
            decoded = self._decoded[value] = self._decode_object(value)
        return decoded

    def _decode_object(self, value: int) -> Value:
        assert value, "the id 0 is no value"
        rank = value >> h.RANK_SHIFT
        if value & h.CLASS_MASK == h.STRING:
            return decode_text(self._texts.read(rank))
        if value & h.CLASS_MASK == h.BIG_NUMBER:
            return int.from_bytes(self._big_numbers.read(rank), "little", signed=True)
        items = [self.decode(item) for item in self.items(value)]
        if not value & h.FUNCTION:
            return frozenset(items)
        if self.is_sequence(value):
            return tuple(items)
        keys = [self.decode(key) for key in self.items(self.domain_of(value))]
        return Function(zip(keys, items, strict=True))


def encode_number(number: int) -> int:
    """The id of a number between MIN_NUMBER and MAX_NUMBER."""
    return (number << 1 | 1) & h.ID_MASK


def decode_number(value: int) -> int:
    """The number of a small id."""
    # The exclusive or and the subtraction extend the sign of the 32-bit id.
    return ((value ^ 1 << 31) - (1 << 31)) >> 1


def class_of(value: int) -> int:
    """Returns the kind of value that an id stands for, such as NUMBER, STRING, SET or FUNCTION."""
    if value & h.SMALL_BIT or value & h.CLASS_MASK == h.BIG_NUMBER:
        return h.NUMBER
    return value & (h.CLASS_MASK if value & h.ATOM_BIT else h.FUNCTION)


def _expand(value: LazySet | LazyFunction) -> Value:
    keys = value.domain if isinstance(value, LazyFunction) else value
    if isinstance(keys, LazySet) and (not keys.is_finite() or keys.max_size() > MAX_SET_SIZE):
        raise Unrepresentable
    return value.expand()
