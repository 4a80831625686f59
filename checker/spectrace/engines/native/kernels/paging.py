"""An allocator for NumPy that puts large arrays into a mapped file (../searching/paging.py).

In Python, Ctrl-C or a time limit could raise in the middle of it. Like NumPy's own allocator, it
relies on the GIL. Invariant: outside its extents the file has holes, which read as zero.
"""

from numba import njit

from . import paging_fields as f
from .instructions import call_at, load, store
from .kernel_code import kernel
from .table import CALLED

INT_MASK = 0xFFFFFFFF  # the defined bits of the result of a C function that returns an int


@njit(**CALLED)
def owns_file(p):
    """A forked process shares the file, and must leave it alone."""
    return call_at(load(p, f.GETPID), 0) & INT_MASK == load(p, f.PROCESS)


@njit(**CALLED)
def end_of_extents(p):
    return p + 8 * f.EXTENTS + 16 * load(p, f.COUNT)


@njit(**CALLED)
def find_extent(p, address):
    """The address of the entry of an array; 0 if it is not in the file."""
    if load(p, f.START) <= address < load(p, f.END):
        for entry in range(p + 8 * f.EXTENTS, end_of_extents(p), 16):
            if load(entry, 0) == address:
                return entry
    return 0


@njit(**CALLED)
def add_extent(p, wanted):
    """Takes the first gap that is large enough. Returns its address, or 0."""
    size = wanted + f.ALIGNMENT & -f.ALIGNMENT
    start = load(p, f.START)
    entry = p + 8 * f.EXTENTS
    while entry < end_of_extents(p) and load(entry, 0) - start < size:
        start = load(entry, 1)
        entry += 16
    offset = start - load(p, f.START)
    if (
        not 0 < size <= min(load(p, f.ROOM), load(p, f.END) - start)
        or call_at(load(p, f.FALLOCATE), load(p, f.FILE), 0, offset, size) & INT_MASK
    ):
        store(p, f.IS_FULL, 1)
        return 0
    call_at(load(p, f.MEMMOVE), entry + 16, entry, end_of_extents(p) - entry)
    store(entry, 0, start)
    store(entry, 1, start + size)
    store(p, f.COUNT, load(p, f.COUNT) + 1)
    store(p, f.ROOM, load(p, f.ROOM) - size)
    return start


@njit(**CALLED)
def remove_extent(p, entry):
    start = load(entry, 0)
    size = load(entry, 1) - start
    if owns_file(p) and not call_at(load(p, f.MADVISE), start, size, f.MADV_REMOVE) & INT_MASK:
        store(p, f.COUNT, load(p, f.COUNT) - 1)
        store(p, f.ROOM, load(p, f.ROOM) + size)
        call_at(load(p, f.MEMMOVE), entry, entry + 16, end_of_extents(p) - entry)


@njit(**CALLED)
def belongs_in_file(p, size):
    return size >= load(p, f.MIN_BYTES) and load(p, f.COUNT) < f.MAX_COUNT and owns_file(p)


@kernel("int64(int64, int64)")
def allocate(p, size):
    return add_extent(p, size) if belongs_in_file(p, size) else call_at(load(p, f.MALLOC), size)


@kernel("int64(int64, int64, int64)")
def allocate_zeroed(p, count, size):
    if belongs_in_file(p, count * size):
        return add_extent(p, count * size)
    return call_at(load(p, f.CALLOC), count, size)


@kernel("int64(int64, int64, int64)")
def reallocate(p, address, size):
    """This is rare, so the array just leaves the file."""
    entry = find_extent(p, address)
    if not entry:
        return call_at(load(p, f.REALLOC), address, size)
    moved = call_at(load(p, f.MALLOC), size)
    if moved:
        call_at(load(p, f.MEMMOVE), moved, address, min(size, load(entry, 1) - address))
        remove_extent(p, entry)
    return moved


@kernel("int64(int64, int64, int64)")
def deallocate(p, address, _size):
    entry = find_extent(p, address)
    if entry:
        remove_extent(p, entry)
    else:
        call_at(load(p, f.FREE), address)
    return 0
