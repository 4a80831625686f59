"""An allocator for NumPy that puts large arrays into a mapped file (../searching/paging.py).

A check that needs all states at once, as for liveness, may not fit in memory. Linux can page out
arrays that lie in a file. The four kernels at the end (functions that Numba compiles to C
functions) stand in for `malloc`, `calloc`, `realloc` and `free`, and pass small arrays on to those.
They are compiled because in Python, Ctrl-C or a time limit could raise in the middle of one. Like
NumPy's own allocator, they rely on the GIL.

`allocator` is the address of the allocator's words (paging_fields.py). They end with a sorted list
of *extents*, the address ranges that are in use, with an entry of 16 bytes for each: start and end.
A new array takes the first gap that is large enough. `fallocate` reserves its space on disk, and
`madvise(MADV_REMOVE)` gives that back.

Invariant: outside its extents the file has holes, which read as zero. So a new array needs no
clearing.
"""

from . import paging_fields as fields
from .instructions import call_at, load, store
from .kernel_code import kernel
from .table import called

INT_MASK = 0xFFFFFFFF  # the defined bits of the result of a C function that returns an int


@called
def owns_file(allocator):
    """Did this process make the file? A forked process shares it, and must leave it alone."""
    return call_at(load(allocator, fields.GETPID), 0) & INT_MASK == load(allocator, fields.PROCESS)


@called
def end_of_extents(allocator):
    return allocator + 8 * fields.EXTENTS + 16 * load(allocator, fields.COUNT)


@called
def find_extent(allocator, address):
    """The address of the entry of an array; 0 if it is not in the file."""
    if load(allocator, fields.START) <= address < load(allocator, fields.END):
        for entry in range(allocator + 8 * fields.EXTENTS, end_of_extents(allocator), 16):
            if load(entry, 0) == address:
                return entry
    return 0


@called
def add_extent(allocator, wanted):
    """Reserves `wanted` bytes in the first gap that has room. Returns their address, or 0."""
    # The next multiple of ALIGNMENT above `wanted`.
    size = wanted + fields.ALIGNMENT & -fields.ALIGNMENT
    start = load(allocator, fields.START)
    entry = allocator + 8 * fields.EXTENTS
    while entry < end_of_extents(allocator) and load(entry, 0) - start < size:
        start = load(entry, 1)
        entry += 16
    offset = start - load(allocator, fields.START)
    if (
        not 0 < size <= min(load(allocator, fields.ROOM), load(allocator, fields.END) - start)
        or call_at(load(allocator, fields.FALLOCATE), load(allocator, fields.FILE), 0, offset, size)
        & INT_MASK
    ):
        store(allocator, fields.IS_FULL, 1)
        return 0
    call_at(load(allocator, fields.MEMMOVE), entry + 16, entry, end_of_extents(allocator) - entry)
    store(entry, 0, start)
    store(entry, 1, start + size)
    store(allocator, fields.COUNT, load(allocator, fields.COUNT) + 1)
    store(allocator, fields.ROOM, load(allocator, fields.ROOM) - size)
    return start


@called
def remove_extent(allocator, entry):
    """Frees an extent, and makes it a hole again. If that fails, it stays in the list."""
    start = load(entry, 0)
    size = load(entry, 1) - start
    if (
        owns_file(allocator)
        and not call_at(load(allocator, fields.MADVISE), start, size, fields.MADV_REMOVE) & INT_MASK
    ):
        store(allocator, fields.COUNT, load(allocator, fields.COUNT) - 1)
        store(allocator, fields.ROOM, load(allocator, fields.ROOM) + size)
        call_at(
            load(allocator, fields.MEMMOVE), entry, entry + 16, end_of_extents(allocator) - entry
        )


@called
def belongs_in_file(allocator, size):
    return (
        size >= load(allocator, fields.MIN_BYTES)
        and load(allocator, fields.COUNT) < fields.MAX_COUNT
        and owns_file(allocator)
    )


@kernel("int64(int64, int64)")
def allocate(allocator, size):
    return (
        add_extent(allocator, size)
        if belongs_in_file(allocator, size)
        else call_at(load(allocator, fields.MALLOC), size)
    )


@kernel("int64(int64, int64, int64)")
def allocate_zeroed(allocator, count, size):
    if belongs_in_file(allocator, count * size):
        return add_extent(allocator, count * size)
    return call_at(load(allocator, fields.CALLOC), count, size)


@kernel("int64(int64, int64, int64)")
def reallocate(allocator, address, size):
    """Resizes an array. This is rare, so an array in the file simply moves to ordinary memory."""
    entry = find_extent(allocator, address)
    if not entry:
        return call_at(load(allocator, fields.REALLOC), address, size)
    moved = call_at(load(allocator, fields.MALLOC), size)
    if moved:
        call_at(
            load(allocator, fields.MEMMOVE), moved, address, min(size, load(entry, 1) - address)
        )
        remove_extent(allocator, entry)
    return moved


@kernel("int64(int64, int64, int64)")
def deallocate(allocator, address, _size):
    entry = find_extent(allocator, address)
    if entry:
        remove_extent(allocator, entry)
    else:
        call_at(load(allocator, fields.FREE), address)
    return 0
