"""Stores the values of a TLA+ search compactly, if its collections grow in every step.

A state is a *row* of ids, and the sets and functions behind the ids are in a *heap*, each as one
array, as machine code needs them. A spec that follows a recorded trace may add an element to a set
in each step. A heap with all of these sets is quadratic in the steps.

When a search finds that it stores such values, it starts an *archive*. That has long lists as trees
of shared chunks (../kernels/heap/archive.py), and from then on stored rows hold the archive's ids.
The heap is only a workspace: a row is *restored* into it before code reads the row, and it is
emptied whenever it has grown.

The objects that the heap had at the start stay there, and keep their ids in rows. So the rows that
are already stored remain valid, and each value still has one id.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace

import numpy as np

from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.engines.native.kernels.heap import archive_fields as a
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.worker import Kernel, Rows
from spectrace.core.engines.native.tla.heap import STEPS, Context, Heap, reserve
from spectrace.core.tla.semantics.order import Order

ARCHIVE = get_kernels("heap/archive")

WORKSPACE_BYTES = 1 << 23  # by which the heap may grow before it is emptied, at least


def adapt_kernel(kernel: Kernel) -> Kernel:
    """Returns the search's entry points, wrapped to work on rows with the ids of the archive."""
    return replace(
        kernel, successors=ARCHIVE.address("successors"), screen=ARCHIVE.address("screen")
    )


class Archive:
    """The archived values of one search, and the translation between their ids and the heap's.

    `make_room` and `restore` may be called only while no machine code is running.

    words: the length of a row, which must have nothing but ids.
    empty_heap: drops the objects of the heap from an offset on.
    """

    def __init__(
        self, heap: Heap, order: Order, words: int, empty_heap: Callable[[int], None]
    ) -> None:
        self.empty_heap = empty_heap
        self._heap = heap
        # The bytes of the objects that always stay, and the heap's size after it was last emptied.
        self._kept_bytes = self._emptied_top = heap.close_blocks()
        limit = heap.words[h.LIMIT]
        # The archive is itself a heap. TOP is the bytes in use, and LIMIT the most there may be.
        self._lists = Heap(order, limit)
        self._lists.words[h.TOP] = self._kept_bytes  # so that its ids differ from the kept ones
        self._own_context = Context(self._lists, 0, 0, 0, is_thrifty=True)
        self._context = Context(heap, 0, 0, 0, is_thrifty=True)
        # These cache the translation of ids: from the heap to the archive, and back.
        self._tables = [reserve(limit // 2, huge_pages=False) for _ in range(2)]
        self._fields = fields = np.zeros(a.WORDS, np.int64)
        fields[a.CONTEXT] = self._own_context.address
        fields[a.FIRST_ID] = self._kept_bytes // 2  # an object's id is half its offset
        fields[a.ARCHIVED_IDS], fields[a.RESTORED_IDS] = (table.address for table in self._tables)
        fields[a.ROW_IDS] = 2 * words  # a word holds two ids
        fields[a.SUCCESSORS] = STEPS.address("successors")
        fields[a.SCREEN] = STEPS.address("screen")
        self.address = address_of(fields)

    @property
    def used_bytes(self) -> int:
        return self._lists.used_bytes - self._kept_bytes

    @property
    def workspace_bytes(self) -> int:
        """The bytes by which the heap may grow before it is emptied again.

        They grow with the work of emptying it, as far as there is room: the objects that stay have
        to be indexed again, and the archived ones restored.
        """
        wanted = max(WORKSPACE_BYTES, self._emptied_top // 2, self.used_bytes // 2)
        return min(wanted, (self._heap.words[h.LIMIT] - self._emptied_top) // 4)

    def make_room(self) -> None:
        """Empties the heap if it has grown enough. Restored rows are then invalid."""
        if self._heap.words[h.TOP] <= self._emptied_top + self.workspace_bytes:
            return
        for table, heap in zip(self._tables, (self._heap, self._lists), strict=True):
            table.clear(0, (heap.words[h.TOP] - self._kept_bytes) // 2)
        self.empty_heap(self._kept_bytes)
        self._emptied_top = self._heap.words[h.TOP]

    def store(self, rows: Rows) -> None:
        """Archives the values of some rows, and replaces their ids. Raises MemoryLimitExceeded."""
        if len(rows):
            self._convert(a.ARCHIVED_IDS, rows, h.MAX_HEAP_BYTES)

    def restore(self, rows: Rows) -> Iterator[Rows]:
        """Yields the rows with the ids of the heap. Each piece is valid until the next is read.

        Raises MemoryLimitExceeded.
        """
        rest = np.array(rows, order="C")
        while len(rest):
            self.make_room()
            count = self._convert(a.RESTORED_IDS, rest, self._emptied_top + self.workspace_bytes)
            yield rest[:count]
            rest = rest[count:]

    def _convert(self, table: int, rows: Rows, max_top: int) -> int:
        """Translates the ids of the first rows in place, and returns how many rows it has done.

        table: the field with the cache for the wanted direction.
        max_top: the size of the heap beyond which it takes no further row.
        """
        count: int = ARCHIVE.convert_rows(self._context.address, self.address, table, rows, max_top)
        if not count:
            raise MemoryLimitExceeded
        return count
