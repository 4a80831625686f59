"""Zeroed address space that never moves, and takes memory only where it is used.

The native search does not know how many states it will store. So it reserves huge areas up front,
which fill up while their addresses stay valid.

Linux and macOS provide a page when it is first touched. Windows wants it to be committed before,
and counts all committed pages against its memory. So callers `commit` what they know they need, and
an exception handler (windows.ll) commits what machine code touches beyond that. A system call
raises no such exception: it must get only pages that were committed or touched.
"""

from __future__ import annotations

import ctypes
import mmap
import os
import sys
from contextlib import suppress
from mmap import PAGESIZE as PAGESIZE
from pathlib import Path

from spectrace.core.system import native

Area = mmap.mmap  # on Windows, a ctypes array
HUGE_PAGE = 2 << 20

if sys.platform == "win32":
    from spectrace.core.system import windows

    RELEASE_ADVICE = 0
else:
    # For `madvise`, if the pages need not be zeroed. On macOS, MADV_DONTNEED frees nothing.
    RELEASE_ADVICE = getattr(mmap, "MADV_FREE_REUSABLE", mmap.MADV_DONTNEED)
    MAP_NORESERVE = getattr(mmap, "MAP_NORESERVE", 0)  # lets a reservation exceed the memory
    MAP_FIXED = 0x10
    ANONYMOUS = mmap.MAP_PRIVATE | mmap.MAP_ANONYMOUS | MAP_NORESERVE
    MMAP = ctypes.CFUNCTYPE(*[ctypes.c_int64] * 7)(("mmap", native.LIBC))


def reserve(size: int) -> Area | None:
    """Reserves `size` bytes of address space; None if the system refuses."""
    try:
        if sys.platform == "win32":
            native.load_windows_functions()
            return windows.reserve(size)
        return mmap.mmap(-1, size, flags=ANONYMOUS)
    except OSError, ValueError, OverflowError:
        return None


def address_of(area: Area) -> int:
    return ctypes.addressof(ctypes.c_char.from_buffer(area))


def commit(area: Area, start: int, size: int) -> None:
    """Backs a part of a reserved area with memory, as Windows requires. Raises MemoryError."""
    if sys.platform == "win32" and not windows.commit(address_of(area) + start, size):
        raise MemoryError


def release(area: Area, start: int, size: int) -> bool:
    """Frees and zeroes whole pages. Returns whether that has worked."""
    if sys.platform == "win32":
        return bool(
            windows.call("VirtualFree", address_of(area) + start, size, windows.MEM_DECOMMIT)
        )
    return _map_over(address_of(area) + start, size, ANONYMOUS)  # macOS would ignore an advice


def advise_huge_pages(area: Area) -> None:
    """Asks the system to use huge pages for an area.

    The first pages stay small, in case the area remains nearly empty.
    """
    if len(area) > HUGE_PAGE:
        with suppress(AttributeError, OSError):  # the system has none; small ones will do
            area.madvise(mmap.MADV_HUGEPAGE, HUGE_PAGE)


def _map_over(address: int, size: int, flags: int, file: int = -1) -> bool:
    """Replaces the pages at an address by a new mapping. Returns whether that has worked."""
    access = mmap.PROT_READ | mmap.PROT_WRITE
    return bool(MMAP(address, size, access, flags | MAP_FIXED, file, 0) == address)


# pages in files, on Linux


def map_sparse_file(descriptor: int, size: int) -> Area:
    """Maps a sparse file of `size` bytes into memory.

    Raises OSError, also if the file system cannot make holes.
    """
    os.ftruncate(descriptor, size)
    area = mmap.mmap(descriptor, size)
    area.madvise(mmap.MADV_REMOVE)  # fails if the file system cannot make holes
    area.madvise(mmap.MADV_RANDOM)  # reading ahead would push out what is needed
    return area


def back_with_file(area: Area, start: int, size: int, descriptor: int) -> None:
    """Replaces pages by those of an empty file, whose space it reserves. Raises OSError."""
    os.posix_fallocate(descriptor, 0, size)
    if not _map_over(address_of(area) + start, size, mmap.MAP_SHARED, descriptor):
        raise OSError


def evict(area: Area, start: int, size: int) -> None:
    """Removes pages of a mapped file from this process. Their content stays in the file."""
    area.madvise(mmap.MADV_DONTNEED, start, size)


def is_in_memory(folder: Path) -> bool:
    """Is the folder on a tmpfs, whose files take memory instead of disk space?"""
    device = folder.stat().st_dev
    number = f"{os.major(device)}:{os.minor(device)}".encode()
    mounts = Path("/proc/self/mountinfo").read_bytes().splitlines()
    return any(line.split()[2] == number and b" - tmpfs " in line for line in mounts)
