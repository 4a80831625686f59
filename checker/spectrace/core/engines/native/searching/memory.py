"""Memory for the search: address space that grows in place, and how much of it to use.

The arrays of states may fill most of the memory, so they cannot be copied to grow, and machine code
holds their addresses. A `Region` therefore reserves address space for its greatest size, and takes
pages only as it grows. If a check runs with a *pager* (paging.py), a large region continues in
files that the system can page out.

Invariant: bytes of a region that were never written are zero, and growing keeps every byte written.
"""

from __future__ import annotations

from contextvars import ContextVar
from typing import Any, Protocol

import numpy as np
from numpy.typing import NDArray

from spectrace.core.system import pages

CACHE_LINE = 64
UNPAGED_SHARE = 1 / 16  # of the memory, for the beginning of each region that continues in files
HOT_FACTOR = 8  # a region that `is_hot` gets this many such shares
MEMORY_SHARE = 0.85  # fraction of the available memory that is used if no limit is given
UNCOUNTED_BYTES = 192 << 20  # for what a search does not count: compilers, the audit, freed blocks


class Backing(Protocol):
    """What a region needs of a pager, which provides files as its memory (`Pager` in paging.py).

    `memory` is the bytes that should stay resident, and `room` those that the disk has for the
    files.
    """

    memory: int
    room: int

    def back(self, area: pages.Area, start: int, end: int) -> None: ...


PAGER: ContextVar[Backing | None] = ContextVar("pager", default=None)


def is_paging() -> bool:
    """Is the memory of this thread's search in files? A fork would share it, and not copy it."""
    return PAGER.get() is not None


class Region:
    """A zeroed array of bytes that can grow.

    It never moves if the system can reserve address space. Otherwise `grow` copies it.

    reserve: its greatest size in bytes.
    scattered: accesses are random, so huge pages pay off once it is large. With a pager, such a
        region grows into files, so nothing may be written beyond its size before it grows.
    is_hot: all of it is written all the time, so more of it stays out of the files.
    """

    def __init__(
        self, reserve: int, size: int = 0, scattered: bool = False, is_hot: bool = False
    ) -> None:
        self.reserved = max(pages.PAGESIZE, reserve)
        self.size = 0
        self._map = pages.reserve(self.reserved)
        self._is_scattered = scattered
        self._advise_huge_pages()
        self._bytes = (
            _allocate_aligned(0) if self._map is None else np.frombuffer(self._map, np.uint8)
        )
        self._pager = PAGER.get() if scattered else None
        share = UNPAGED_SHARE * (HOT_FACTOR if is_hot else 1)
        unpaged = int(self._pager.memory * share) if self._pager else 0
        self._backed = unpaged - unpaged % pages.PAGESIZE  # where the next file begins
        self.grow(size)

    @property
    def fixed(self) -> bool:
        """Does its address never change?"""
        return self._map is not None

    @property
    def address(self) -> int:
        return int(self._bytes.ctypes.data)

    def grow(self, size: int) -> None:
        """Makes the first `size` bytes usable. Raises MemoryError beyond the reservation."""
        if size > self.reserved:
            raise MemoryError(f"{size} bytes wanted of {self.reserved} reserved")
        if self._map is None and size > self.size:
            grown = _allocate_aligned(size)
            grown[: self.size] = self._bytes[: self.size]
            self._bytes = grown
        elif self._map and size > self.size:
            pages.commit(self._map, self.size, size - self.size)
        if self._pager and self._map and size > self._backed:
            end = max(size, self._backed * 9 // 8)  # so that the files are few
            end = min(end + -end % pages.PAGESIZE, self.reserved)
            self._pager.back(self._map, self._backed, end)
            self._backed = end
        self.size = max(self.size, size)

    def release(self, start: int, end: int) -> None:
        """Frees the pages from that of `start` on, up to the last whole one before `end`."""
        start -= start % pages.PAGESIZE
        end = min(end, self.reserved)
        end -= end % pages.PAGESIZE
        if self._map is None or start >= end:
            return
        if self._pager:  # they must stay in their files
            pages.evict(self._map, start, end - start)
        elif pages.release(self._map, start, end - start):
            self._advise_huge_pages()
        else:
            raise MemoryError

    def _advise_huge_pages(self) -> None:
        if self._map and self._is_scattered:
            pages.advise_huge_pages(self._map)

    def clear(self, start: int, end: int) -> None:
        """Zeroes a range, and gives its pages back to the system if that zeroes them."""
        first = start + -start % pages.PAGESIZE
        last = end - end % pages.PAGESIZE
        if self.fixed and not self._pager and first < last:
            self.release(first, last)
            self._bytes[start:first] = 0
            start = last
        self._bytes[start:end] = 0

    def view(self, dtype: Any, count: int) -> NDArray[Any]:
        """The first `count` items as an array, which is stale after a `grow` that copies."""
        items: NDArray[Any] = self._bytes[: count * np.dtype(dtype).itemsize].view(dtype)
        return items


def allocate_private(count: int) -> NDArray[np.int64]:
    """Allocates zeroed words for one thread, which share no cache line with other data."""
    return _allocate_aligned(8 * count).view(np.int64)


def _allocate_aligned(size: int) -> NDArray[np.uint8]:
    """Zeroed bytes in cache lines of their own."""
    padded = np.zeros(size + 2 * CACHE_LINE, np.uint8)
    start = -int(padded.ctypes.data) % CACHE_LINE
    return padded[start : start + size]


def choose_budget(available: int) -> int:
    """The limit for a search whose process can have so many more bytes."""
    return min(int(available * MEMORY_SHARE), max(available - UNCOUNTED_BYTES, available // 3))


def address_of(array: NDArray[Any]) -> int:
    return int(array.ctypes.data)
