"""Serialises the states of a compiled TLA+ model, for the searches on disk and on several machines.

In memory, a state is a *row* of ids, which mean something only in the current heap of values. Its
*record* spells the values out as bytes, so it stays valid when the heap is emptied. Equal values
have equal bytes, so records can be compared without reading them back.

To keep records short, a *dictionary* of limited size gives numbers to sets and functions, and only
grows. Serialisers that must write the same bytes share a *frozen* one. The work is done in machine
code; ../kernels/heap/serial.py describes the bytes.
"""

from __future__ import annotations

from base64 import b64decode, b64encode

import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.engines.native.kernels.heap import serial_fields as f
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.searching.blockfile import PADDING
from spectrace.core.engines.native.searching.calls import KernelArguments
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.records import Records
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.native.tla.heap import Context

SERIAL = get_kernels("heap/serial")

MEMORY_PER_ENTRY = 2048  # so the dictionary takes 3% of the memory
MIN_ENTRIES = 1 << 12
MAX_ENTRIES = 1 << 22


class Serialiser:
    """Converts between rows and records. Several threads may use it, each with its own context.

    memory: the bytes that the whole search may use.
    saved, count: the `entries` of an earlier dictionary, and their number.
    """

    def __init__(self, memory: int, saved: NDArray[np.uint8], count: int) -> None:
        self._memory = memory
        self._record_bytes = 64  # the mean size of the last records, or a first guess
        wanted = min(max(MIN_ENTRIES, memory // MEMORY_PER_ENTRY), MAX_ENTRIES)
        # The capacity is a power of 2, with room for the number and the bytes of the saved entries.
        capacity = 1 << (max(wanted, count, -(-len(saved) // f.MEAN_ENTRY_BYTES)) - 1).bit_length()
        self._data = np.zeros(f.MEAN_ENTRY_BYTES * capacity + PADDING, np.uint8)
        self._data[: len(saved)] = saved
        self._fields = fields = KernelArguments(f.FIELDS)
        fields.set({f.DATA: self._data, f.CAPACITY: capacity, f.COUNT: 1})
        fields.allocate({f.OFFSETS: capacity // 2, f.TABLE: 2 * capacity, f.SHAPE_COUNTS: f.SHAPES})
        fields.allocate({f.IDS: capacity, f.TOKENS: capacity})
        self._address = address_of(fields.q)
        self.used_bytes = sum(buffer.nbytes for buffer in fields.buffers.values())
        SERIAL.index_entries(self._address, len(saved))

    @staticmethod
    def of_frozen(memory: int, dictionary: tuple[str, int]) -> Serialiser:
        """Returns a serialiser that writes the same bytes as the one whose `freeze` gave this."""
        entries, count = dictionary
        serialiser = Serialiser(memory, np.frombuffer(b64decode(entries), np.uint8), count)
        serialiser.freeze()
        return serialiser

    def freeze(self) -> tuple[str, int]:
        """Lets no more objects into the dictionary, and returns it in a form that JSON can hold."""
        # The kernel admits only so many objects of each shape. This uses up every such quota.
        self._fields.buffers[f.SHAPE_COUNTS].fill(self._fields.q[f.CAPACITY])
        return b64encode(self.entries.data).decode(), self.count

    @property
    def entries(self) -> NDArray[np.uint8]:
        """The bytes of the dictionary, which only grow."""
        return self._data[: self._fields.q[f.SIZE]]

    @property
    def count(self) -> int:
        return int(self._fields.q[f.COUNT])

    def forget_ids(self) -> None:
        """Drops the cached links between entries and ids, which emptying the heap makes invalid."""
        self._fields.buffers[f.IDS].fill(0)
        self._fields.buffers[f.TOKENS].fill(0)

    def write(self, columns: Rows, context: Context) -> Records:
        """Returns a record for each row of a slice of columns. Raises MemoryLimitExceeded."""
        count, words = columns.shape
        ids = address_of(columns), 2 * words, columns.strides[0]
        bounds = np.zeros(count + 1, np.int64)
        size = 2 * self._record_bytes * count + 1
        while True:
            data = np.empty(size + PADDING, np.uint8)
            out = address_of(data), size, bounds
            if SERIAL.write_rows(context.address, self._address, *ids, *out):
                self._record_bytes = int(bounds[-1]) // count if count else self._record_bytes
                return Records.of(data, bounds)
            if size > self._memory // 8:
                raise MemoryLimitExceeded
            size *= 2

    def read(self, states: Records, rows: Rows, context: Context, with_keys: bool) -> None:
        """Fills a row for each state. Raises MemoryLimitExceeded, also if the code is halted.

        with_keys: also compute the *key* that identifies a row under VIEW or SYMMETRY.
        """
        data = address_of(states.data)
        if SERIAL.read_rows(context.address, self._address, data, rows, with_keys):
            raise MemoryLimitExceeded
