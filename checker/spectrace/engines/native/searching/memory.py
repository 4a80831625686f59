"""Memory for the search: address space that grows in place, and how much the machine can spare.

Invariant: bytes of a region that were never written are zero, and growing keeps every byte written.
"""

from __future__ import annotations

import ctypes
import mmap
import os
import resource
import sys
from contextlib import suppress
from contextvars import ContextVar
from itertools import product
from pathlib import Path
from typing import Any, Protocol

import numpy as np
from numpy.typing import NDArray

from spectrace.base.cores import list_cgroups

LIBC = ctypes.CDLL(None)
MMAP = ctypes.CFUNCTYPE(*[ctypes.c_int64] * 7)(("mmap", LIBC))

HUGE_PAGE = 2 << 20  # size from which a randomly accessed region uses huge pages
CACHE_LINE = 64
# lets a reservation exceed the memory; Python has it from 3.13 on
MAP_NORESERVE = getattr(mmap, "MAP_NORESERVE", 0x4000 if sys.platform == "linux" else 0)
MAP_FIXED = 0x10
ANONYMOUS = mmap.MAP_PRIVATE | mmap.MAP_ANONYMOUS | MAP_NORESERVE
UNLIMITED = 1 << 62  # cgroup v1 reports "no limit" as a number above this
UNPAGED_SHARE = 1 / 16  # of the memory, for the beginning of each region that continues in files
HOT_FACTOR = 8
MEMORY_SHARE = 0.85  # fraction of the available memory that is used if no limit is given
UNCOUNTED_BYTES = 192 << 20  # for what a search does not count: compilers, the audit, freed blocks


class Backing(Protocol):
    """See `Pager` in paging.py."""

    memory: int
    room: int

    def back(self, area: mmap.mmap, start: int, end: int) -> None: ...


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
        self.reserved = max(mmap.PAGESIZE, reserve)
        self.size = 0
        self._map = _reserve(self.reserved)
        self._is_scattered = scattered
        self._advise_huge_pages()
        self._bytes = (
            _allocate_aligned(0) if self._map is None else np.frombuffer(self._map, np.uint8)
        )
        self._pager = PAGER.get() if scattered else None
        share = UNPAGED_SHARE * (HOT_FACTOR if is_hot else 1)
        unpaged = int(self._pager.memory * share) if self._pager else 0
        self._backed = unpaged - unpaged % mmap.PAGESIZE  # where the next file begins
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
        if self._pager and self._map and size > self._backed:
            end = max(size, self._backed * 9 // 8)  # so that the files are few
            end = min(end + -end % mmap.PAGESIZE, self.reserved)
            self._pager.back(self._map, self._backed, end)
            self._backed = end
        self.size = max(self.size, size)

    def release(self, start: int, end: int) -> None:
        """Frees the pages from that of `start` on, up to the last whole one before `end`."""
        start -= start % mmap.PAGESIZE
        end = min(end, self.reserved)
        end -= end % mmap.PAGESIZE
        if self._map is None or start >= end:
            return
        if self._pager:  # they must stay in their files
            self._map.madvise(mmap.MADV_DONTNEED, start, end - start)
        elif map_over(self.address + start, end - start, ANONYMOUS):  # macOS ignores that advice
            self._advise_huge_pages()
        else:
            raise MemoryError

    def _advise_huge_pages(self) -> None:
        if self._map and self._is_scattered and self.reserved > HUGE_PAGE:
            with suppress(AttributeError, OSError):  # the system has none; small ones will do
                self._map.madvise(mmap.MADV_HUGEPAGE, HUGE_PAGE)

    def clear(self, start: int, end: int) -> None:
        """Zeroes a range, and gives its pages back to the system if that zeroes them."""
        first = start + -start % mmap.PAGESIZE
        last = end - end % mmap.PAGESIZE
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
    """Zeroed words for one thread. They share no cache line with what another one writes."""
    return _allocate_aligned(8 * count).view(np.int64)


def _allocate_aligned(size: int) -> NDArray[np.uint8]:
    """Zeroed bytes in cache lines of their own."""
    padded = np.zeros(size + 2 * CACHE_LINE, np.uint8)
    start = -int(padded.ctypes.data) % CACHE_LINE
    return padded[start : start + size]


def _reserve(size: int) -> mmap.mmap | None:
    """Reserves address space without committing it, or returns None."""
    try:
        return mmap.mmap(-1, size, flags=ANONYMOUS)
    except (OSError, ValueError, OverflowError):
        return None


def map_over(address: int, size: int, flags: int, file: int = -1) -> bool:
    """Replaces pages by those of a file, or by zeroed ones. Returns whether that has worked."""
    access = mmap.PROT_READ | mmap.PROT_WRITE
    return bool(MMAP(address, size, access, flags | MAP_FIXED, file, 0) == address)


# what the machine can spare


def available_memory() -> int:
    """The bytes that this process may still allocate, on this machine and in its cgroups."""
    return max(0, min([_machine_memory(), *_group_memory()]))


def choose_budget(available: int) -> int:
    """The limit for a search whose process can have so many more bytes."""
    return min(int(available * MEMORY_SHARE), max(available - UNCOUNTED_BYTES, available // 3))


def address_space_left() -> int:
    """The bytes that this process may still reserve under `ulimit -v`; UNLIMITED without that."""
    limit = resource.getrlimit(resource.RLIMIT_AS)[0]
    if limit == resource.RLIM_INFINITY:
        return UNLIMITED
    with suppress(OSError):
        limit -= int(Path("/proc/self/statm").read_text().split()[0]) * mmap.PAGESIZE
    return max(0, limit)


def _machine_memory() -> int:
    with suppress(OSError, KeyError, ValueError):
        fields = dict(line.split(":", 1) for line in Path("/proc/meminfo").read_text().splitlines())
        return int(fields["MemAvailable"].split()[0]) << 10
    with suppress(AttributeError, OSError, ValueError):  # not Linux: half of the physical memory
        return os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") // 2
    return 4 << 30


_GROUP_FILES = (  # limit, usage, reclaimable part of the usage: cgroup v2, then v1
    ("memory.max", "memory.current", "inactive_file"),
    ("memory.limit_in_bytes", "memory.usage_in_bytes", "total_inactive_file"),
)


def _group_memory() -> list[int]:
    """The memory left in each cgroup that contains this process."""
    groups = product(list_cgroups("memory"), _GROUP_FILES)
    return [free for group, names in groups if (free := _free_in_group(group, *names)) is not None]


def _free_in_group(group: Path, limit: str, usage: str, reclaimable: str) -> int | None:
    try:
        if (max_bytes := int((group / limit).read_text())) >= UNLIMITED:
            return None
        used = int((group / usage).read_text())
        stat = dict(line.split() for line in (group / "memory.stat").read_text().splitlines())
        return max_bytes - used + int(stat.get(reclaimable, 0))
    except (OSError, ValueError):  # no such group, or its limit is "max"
        return None


def address_of(array: NDArray[Any]) -> int:
    return int(array.ctypes.data)
