"""Rows of words, and the hash table that finds them.

`TABLE` uses open addressing and maps rows to local numbers; an entry is (upper half of the hash |
number + 1).  Entries are in groups of eight, filled from the front, which one vector instruction
compares; a full group overflows into the next one.  The *upper* bits of the hash select the group,
so a table can be doubled in place, in one pass, without reading the arena.  Invariant: each row is
in the arena once, and the table finds it.  Rows are equal if their words are, not only their tags.
"""

import numpy as np
from numba import njit

from .fields import ARENA, BITS, COMPARED, GROUP, GROUP_BYTES, MAX_PROBE, NARROW_WORDS, TABLE, WORDS
from .instructions import (
    BLOCK_WORDS,
    copy2,
    copy4,
    differ2,
    differ_block,
    fold,
    get,
    hash_block,
    lowest,
    put,
    tagged,
    vacant,
)
from .kernel_code import kernel

HALF = np.uint64(32)
LOW = np.uint64(0xFFFFFFFF)
HIGH = np.uint64(0xFFFFFFFF00000000)
SEED = np.uint64(0x9E3779B97F4A7C15)
MULTIPLIER = np.uint64(0xD6E8FEB86659FD93)
TAG_BIT = np.uint64(1 << 32)
EMPTY = np.uint64(0)

# Numba's options for functions that kernels call
CALLED = {"no_cpython_wrapper": True, "no_cfunc_wrapper": True, "error_model": "numpy"}
INLINED = {"forceinline": True, **CALLED}


# rows


@njit(**INLINED)
def mix_bits(word):
    """A bijection on 64-bit words in which each input bit affects all output bits (multiply, shift,
    xor).
    """
    word = (word ^ (word >> HALF)) * MULTIPLIER
    word = (word ^ (word >> HALF)) * MULTIPLIER
    return word ^ (word >> HALF)


@njit(**INLINED)
def digest(row, words):
    """The hash of a row; its upper half, the tag, is never 0."""
    mixed = SEED
    if words > NARROW_WORDS:
        # the last block may overlap the one before
        last = words - BLOCK_WORDS if words > BLOCK_WORDS else 0
        i = 0
        while i < last:
            mixed = fold(mixed ^ hash_block(row + 8 * i, BLOCK_WORDS), MULTIPLIER)
            i += BLOCK_WORDS
        return fold(mixed ^ hash_block(row + 8 * last, words - last), MULTIPLIER) | TAG_BIT
    for i in range(0, words - 1, 2):
        mixed = fold(get(row, i) ^ MULTIPLIER, get(row, i + 1) ^ mixed)
    if words & 1:
        mixed ^= get(row, words - 1)
    return mix_bits(mixed) | TAG_BIT


@njit(**INLINED)
def owner(mixed, parts):
    """The partition of a hash, by its lower half: independent of the group in the table."""
    return np.int64(((mixed & LOW) * np.uint64(parts)) >> HALF)


@njit(**INLINED)
def differ(a, b, words):
    """0 if two rows are equal."""
    different = np.int64(0)
    i = 0
    if words >= 4:
        # the last block may overlap the one before
        last = words - BLOCK_WORDS if words > BLOCK_WORDS else 0
        while i < last:
            different |= differ_block(a + 8 * i, b + 8 * i, BLOCK_WORDS)
            i += BLOCK_WORDS
        return different | differ_block(a + 8 * last, b + 8 * last, words - last)
    if words & 2:
        different |= differ2(a, b)
        i += 2
    if words & 1:
        different |= np.int64(get(a, i) != get(b, i))
    return different


@njit(**INLINED)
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


@njit(**INLINED)
def less(a, b, words):
    for i in range(words):
        if get(a, i) != get(b, i):
            return get(a, i) < get(b, i)
    return False


@njit(**INLINED)
def group_of(mixed, bits):
    """Offset in the table of the group where a search for this hash begins; the table has 2**bits
    groups.
    """
    return np.int64(mixed >> np.uint64(64 - bits)) * GROUP_BYTES


@njit(**CALLED)
def add_entry(table, bits, entry):
    """Adds the entry of a new row.  Returns how many groups it lies beyond its home group."""
    offset = group_of(entry, bits)
    mask = (GROUP_BYTES << bits) - 1
    away = 0
    free = vacant(table + offset)
    while free == 0:
        offset = (offset + GROUP_BYTES) & mask
        free = vacant(table + offset)
        away += 1
    put(table + offset, lowest(free), entry)
    return away


@njit(**INLINED)
def entry_count(group):
    """Entries in the group at this address."""
    return lowest(vacant(group) | 1 << GROUP)


@njit(**CALLED)
def split_group(table, bits, group):
    """Moves the entries of a group of the old table to two groups of the new one, which has 2**bits
    groups.  Returns the greatest probe distance.
    """
    farthest = 0
    old = table + group * GROUP_BYTES
    even = table + 2 * group * GROUP_BYTES
    in_even = entry_count(even)
    in_odd = entry_count(even + GROUP_BYTES)
    for i in range(GROUP):
        entry = get(old, i)
        if entry == 0:
            break
        put(old, i, EMPTY)
        odd = np.int64(entry >> np.uint64(64 - bits)) - 2 * group
        fill = in_even + (in_odd - in_even) * (odd & 1)  # a branch would be mispredicted
        if odd < 0 or odd > 1 or fill == GROUP:  # overflowed from another group, or into the next
            away = add_entry(table, bits, entry)
            farthest = away if away > farthest else farthest
            in_even = entry_count(even)
            in_odd = entry_count(even + GROUP_BYTES)
        else:
            put(even + odd * GROUP_BYTES, fill, entry)
            in_odd += odd
            in_even += 1 - odd
    return farthest


@kernel("int64(int64[::1], int64, int64)")
def double_table(p, held, room):
    """Doubles the table in place, from its end: an entry of group g moves to about 2g, which holds
    only moved entries.

    That fails only for g < 2 * MAX_PROBE, and for entries that wrapped around.  These are first
    moved to `held`, and
    inserted last.  Returns 0, or the words that `held` needs if its `room` is too small.
    """
    table = p[TABLE]
    bits = p[BITS]
    groups = 1 << bits
    far = p[MAX_PROBE]
    farthest = 0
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
            away = add_entry(table, bits + 1, get(held, slot))
            farthest = away if away > farthest else farthest
    p[BITS] = bits + 1
    p[MAX_PROBE] = farthest
    return 0


@njit(**CALLED)
def seek(table, bits, arena, words, compared, row, mixed):
    """The local number of the row with this hash, or -1."""
    mask = (GROUP_BYTES << bits) - 1
    offset = group_of(mixed, bits)
    while True:
        alike = tagged(table + offset, mixed)
        while alike:
            state = np.int64(get(table + offset, lowest(alike)) & LOW) - 1
            if not differ(arena + 8 * words * state, row, compared):
                return state
            alike &= alike - 1
        if vacant(table + offset):
            return -1
        offset = (offset + GROUP_BYTES) & mask


@njit(**CALLED)
def find(p, row):
    """The local number of a row, or -1."""
    return seek(p[TABLE], p[BITS], p[ARENA], p[WORDS], p[COMPARED], row, digest(row, p[COMPARED]))


@kernel("int64(int64[::1], int64)")
def lookup(p, row):
    """`find` as a kernel that Python can call."""
    return find(p, row)
