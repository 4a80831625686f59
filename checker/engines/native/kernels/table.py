"""Rows of words, and the hash table that finds them.

`TABLE` uses open addressing and maps rows to local numbers; an entry is (upper half of the hash | number + 1).  Entries are in
groups of eight, filled from the front, which one vector instruction compares; a full group overflows into the next one.  The
*upper* bits of the hash select the group, so a table can be doubled in place, in one pass, without reading the arena.
Invariant: each row is in the arena once, and the table finds it.  Rows are equal if their words are, not only their tags.
"""

import numpy as np
from numba import njit

from .fields import ARENA, BITS, COMPARED, FAR, GROUP, GROUP_BYTES, NARROW, TABLE, WORDS
from .instructions import BLOCK_WORDS, copy2, copy4, fold, get, hash_block, lowest, put, tagged, unlike2, unlike_block, vacant
from .kernel_code import kernel

HALF = np.uint64(32)
LOW = np.uint64(0xFFFFFFFF)
HIGH = np.uint64(0xFFFFFFFF00000000)
SEED = np.uint64(0x9E3779B97F4A7C15)
MULTIPLIER = np.uint64(0xD6E8FEB86659FD93)
TAGGED = np.uint64(1 << 32)
EMPTY = np.uint64(0)

# options of functions that kernels call
PART = {"no_cpython_wrapper": True, "no_cfunc_wrapper": True, "error_model": "numpy"}
HELPER = {"forceinline": True, **PART}


# -- rows ------------------------------------------------------------------------------------------------------------------


@njit(**HELPER)
def scatter(word):
    """A permutation of 64-bit words that spreads every bit over all (multiply, shift, xor)."""
    word = (word ^ (word >> HALF)) * MULTIPLIER
    word = (word ^ (word >> HALF)) * MULTIPLIER
    return word ^ (word >> HALF)


@njit(**HELPER)
def digest(row, words):
    """The hash of a row; its upper half, the tag, is never 0."""
    mixed = SEED
    if words > NARROW:
        last = words - BLOCK_WORDS if words > BLOCK_WORDS else 0  # the last block may overlap the one before
        i = 0
        while i < last:
            mixed = fold(mixed ^ hash_block(row + 8 * i, BLOCK_WORDS), MULTIPLIER)
            i += BLOCK_WORDS
        return fold(mixed ^ hash_block(row + 8 * last, words - last), MULTIPLIER) | TAGGED
    for i in range(0, words - 1, 2):
        mixed = fold(get(row, i) ^ MULTIPLIER, get(row, i + 1) ^ mixed)
    if words & 1:
        mixed ^= get(row, words - 1)
    return scatter(mixed) | TAGGED


@njit(**HELPER)
def owner(mixed, parts):
    """The partition of a hash, by its lower half: independent of the group in the table."""
    return np.int64(((mixed & LOW) * np.uint64(parts)) >> HALF)


@njit(**HELPER)
def unlike(a, b, words):
    """0 if two rows are equal."""
    different, i = np.int64(0), 0
    if words >= 4:
        last = words - BLOCK_WORDS if words > BLOCK_WORDS else 0  # the last block may overlap the one before
        while i < last:
            different |= unlike_block(a + 8 * i, b + 8 * i, BLOCK_WORDS)
            i += BLOCK_WORDS
        return different | unlike_block(a + 8 * last, b + 8 * last, words - last)
    if words & 2:
        different |= unlike2(a, b)
        i += 2
    if words & 1:
        different |= np.int64(get(a, i) != get(b, i))
    return different


@njit(**HELPER)
def copy(source, target, words):
    i = 0
    while i + 4 <= words:
        copy4(source + 8 * i, target + 8 * i)
        i += 4
    if words & 2:
        copy2(source + 8 * i, target + 8 * i)
        i += 2
    if words & 1:
        put(target, i, get(source, i))


@njit(**HELPER)
def less(a, b, words):
    for i in range(words):
        if get(a, i) != get(b, i):
            return get(a, i) < get(b, i)
    return False


@njit(**HELPER)
def group_of(mixed, bits):
    """Offset in the table of the group where a search for this hash begins; the table has 2**bits groups."""
    return np.int64(mixed >> np.uint64(64 - bits)) * GROUP_BYTES


@njit(**PART)
def place(table, bits, entry):
    """Enter a new row; returns the distance to its group."""
    offset, mask, away = group_of(entry, bits), (GROUP_BYTES << bits) - 1, 0
    free = vacant(table + offset)
    while free == 0:
        offset = (offset + GROUP_BYTES) & mask
        free = vacant(table + offset)
        away += 1
    put(table + offset, lowest(free), entry)
    return away


@njit(**HELPER)
def fill_of(group):
    """Entries in the group at this address."""
    return lowest(vacant(group) | 1 << GROUP)


@njit(**PART)
def split_group(table, bits, group):
    """Move the entries of a group of the old table to the two groups of the new one, which has 2**bits; returns the
    greatest distance of an entry from its group."""
    farthest = 0
    old, even = table + group * GROUP_BYTES, table + 2 * group * GROUP_BYTES
    in_even, in_odd = fill_of(even), fill_of(even + GROUP_BYTES)
    for i in range(GROUP):
        entry = get(old, i)
        if entry == 0:
            break
        put(old, i, EMPTY)
        odd = np.int64(entry >> np.uint64(64 - bits)) - 2 * group
        fill = in_even + (in_odd - in_even) * (odd & 1)  # without a branch, which could not be predicted
        if odd < 0 or odd > 1 or fill == GROUP:  # overflowed from another group, or into the next
            away = place(table, bits, entry)
            farthest = away if away > farthest else farthest
            in_even, in_odd = fill_of(even), fill_of(even + GROUP_BYTES)
        else:
            put(even + odd * GROUP_BYTES, fill, entry)
            in_odd += odd
            in_even += 1 - odd
    return farthest


@kernel("int64(int64[::1], int64, int64)")
def widen(p, held, room):
    """Double the table in place, from its end: an entry of group g moves to about 2g, where only moved entries are.

    That fails only for g < 2 * (the greatest distance of an entry from its group), and for entries that wrapped around: these are
    first moved to `held`, and entered last.  Returns 0, or how many words `held` needs.
    """
    table, bits = p[TABLE], p[BITS]
    groups, far, farthest = 1 << bits, p[FAR], 0
    low = 2 * far + 2 if 2 * far + 2 < groups else groups
    if low * GROUP > room:
        return low * GROUP
    for slot in range(low * GROUP):
        put(held, slot, get(table, slot))
        put(table, slot, EMPTY)
    for group in range(groups - 1, low - 1, -1):
        away = split_group(table, bits + 1, group)
        farthest = away if away > farthest else farthest
    for slot in range(low * GROUP):
        if get(held, slot):
            away = place(table, bits + 1, get(held, slot))
            farthest = away if away > farthest else farthest
    p[BITS], p[FAR] = bits + 1, farthest
    return 0


@njit(**PART)
def seek(table, bits, arena, words, compared, row, mixed):
    """The local number of the row with this hash, or -1."""
    mask, offset = (GROUP_BYTES << bits) - 1, group_of(mixed, bits)
    while True:
        alike = tagged(table + offset, mixed)
        while alike:
            state = np.int64(get(table + offset, lowest(alike)) & LOW) - 1
            if not unlike(arena + 8 * words * state, row, compared):
                return state
            alike &= alike - 1
        if vacant(table + offset):
            return -1
        offset = (offset + GROUP_BYTES) & mask


@njit(**PART)
def find(p, row):
    """The local number of a row, or -1."""
    return seek(p[TABLE], p[BITS], p[ARENA], p[WORDS], p[COMPARED], row, digest(row, p[COMPARED]))


@kernel("int64(int64[::1], int64)")
def lookup(p, row):
    """`find`, for Python."""
    return find(p, row)
