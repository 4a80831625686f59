"""The visited set of the native search: packed states, and the hash table that finds them.

A *row* is a state packed into 64-bit words. All stored rows lie in one array, the *arena*, and a
row's number is its index there. Numba compiles these functions, which take raw addresses
(instructions.py). `search` is the array of fields that fields.py names.

The table uses open addressing and maps rows to their numbers. An entry is one word, or 0 if empty:

    upper half: the *tag*, which is the upper half of the hash | lower half: the number + 1

Entries are in groups of eight, filled from the front, whose tags one vector instruction compares; a
full group overflows into the next one. The *upper* bits of the hash select the group. They are in
the tag, so a table can be doubled in place, in one pass, without reading the arena: the entries of
group g go to the groups 2g and 2g + 1.

Invariant: each row is in the arena once, and the table finds it. Rows are equal if their words are,
not only their tags.
"""

from collections.abc import Callable
from typing import Any, cast

import numpy as np
from numba import njit

from .fields import BITS, GROUP, GROUP_BYTES, MAX_PROBE, NARROW_WORDS, TABLE
from .instructions import (
    BLOCK_WORDS,
    copy2,
    copy4,
    differ2,
    differ_block,
    fold_multiply,
    get,
    hash_block,
    lowest_bit,
    match_tag,
    match_vacant,
    put,
)
from .kernel_code import kernel

HALF = np.uint64(32)
LOW = np.uint64(0xFFFFFFFF)
HIGH = np.uint64(0xFFFFFFFF00000000)
SEED = np.uint64(0x9E3779B97F4A7C15)
MULTIPLIER = np.uint64(0xD6E8FEB86659FD93)
TAG_BIT = np.uint64(1 << 32)  # set in every hash, since the tag 0 marks an empty entry
EMPTY = np.uint64(0)

# Numba's options for functions that kernels call
CALLED: Any = {"no_cpython_wrapper": True, "no_cfunc_wrapper": True, "error_model": "numpy"}


def called[Function: Callable[..., Any]](function: Function) -> Function:
    """Declares a function for kernels to call. Unlike `njit`, it lets mypy check the calls."""
    return cast(Function, njit(**CALLED)(function))


def inlined[Function: Callable[..., Any]](function: Function) -> Function:
    """Like `called`, but the code is copied into each caller."""
    return cast(Function, njit(forceinline=True, **CALLED)(function))


# rows


@inlined
def mix_bits(word):
    """A bijection on 64-bit words in which each input bit affects all output bits."""
    word = (word ^ (word >> HALF)) * MULTIPLIER
    word = (word ^ (word >> HALF)) * MULTIPLIER
    return word ^ (word >> HALF)


@inlined
def hash_row(row, words):
    """The hash of a row; its upper half, the tag, is never 0."""
    hashed = SEED
    if words > NARROW_WORDS:
        # the last block may overlap the one before
        last = words - BLOCK_WORDS if words > BLOCK_WORDS else 0
        i = 0
        while i < last:
            hashed = fold_multiply(hashed ^ hash_block(row + 8 * i, BLOCK_WORDS), MULTIPLIER)
            i += BLOCK_WORDS
        return (
            fold_multiply(hashed ^ hash_block(row + 8 * last, words - last), MULTIPLIER) | TAG_BIT
        )
    for i in range(0, words - 1, 2):
        hashed = fold_multiply(get(row, i) ^ MULTIPLIER, get(row, i + 1) ^ hashed)
    if words & 1:
        hashed ^= get(row, words - 1)
    return mix_bits(hashed) | TAG_BIT


@inlined
def differ(a, b, words):
    """Returns 0 if two rows are equal, and another number if not."""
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


@inlined
def copy(source, target, words):
    """Copies a row, up to four words at a time."""
    i = 0
    while i + 4 <= words:
        copy4(source + 8 * i, target + 8 * i)
        i += 4
    if words & 2:
        copy2(source + 8 * i, target + 8 * i)
        i += 2
    if words & 1:
        put(target, i, get(source, i))


@inlined
def is_less(a, b, words):
    """Is row a lexicographically less than row b?"""
    for i in range(words):
        if get(a, i) != get(b, i):
            return get(a, i) < get(b, i)
    return False


@inlined
def home_group(hashed, bits):
    """The offset of the group where probing for a hash begins, in a table of 2**bits groups."""
    return np.int64(hashed >> np.uint64(64 - bits)) * GROUP_BYTES


@called
def add_entry(table, bits, entry):
    """Adds the entry of a new row. Returns how many groups it lies beyond its home group."""
    offset = home_group(entry, bits)
    mask = (GROUP_BYTES << bits) - 1
    distance = 0
    free = match_vacant(table + offset)
    while free == 0:
        offset = (offset + GROUP_BYTES) & mask
        free = match_vacant(table + offset)
        distance += 1
    put(table + offset, lowest_bit(free), entry)
    return distance


@inlined
def entry_count(group):
    """Counts the entries in the group at this address."""
    return lowest_bit(match_vacant(group) | 1 << GROUP)


@called
def split_group(table, bits, group):
    """Moves the entries of an old group to two groups of the new table, which has 2**bits.

    Returns the greatest probe distance.
    """
    farthest = 0
    old = table + group * GROUP_BYTES
    even = table + 2 * group * GROUP_BYTES
    in_even = entry_count(even)
    in_odd = entry_count(even + GROUP_BYTES)
    # `in_even` and `in_odd` count the entries in the two new groups, which are adjacent.
    for i in range(GROUP):
        entry = get(old, i)
        if entry == 0:
            break
        put(old, i, EMPTY)
        # 0 or 1 if the entry's new home is one of the two groups.
        odd = np.int64(entry >> np.uint64(64 - bits)) - 2 * group
        fill = in_even + (in_odd - in_even) * (odd & 1)  # a branch would be mispredicted
        if odd < 0 or odd > 1 or fill == GROUP:  # overflowed from another group, or into the next
            distance = add_entry(table, bits, entry)
            farthest = distance if distance > farthest else farthest
            in_even = entry_count(even)
            in_odd = entry_count(even + GROUP_BYTES)
        else:
            put(even + odd * GROUP_BYTES, fill, entry)
            in_odd += odd
            in_even += 1 - odd
    return farthest


@kernel("int64(int64[::1], int64, int64)")
def split_groups(search, first, last):
    """Does the work of `double_table` for the groups first..last-1. Returns the greatest distance.

    If the group before each bound is not full, no entry crosses a bound, in the old table or in the
    new one. So threads can take such ranges at once, when the groups from 2 * first on have moved.
    """
    farthest = 0
    for group in range(first, last):
        farthest = max(farthest, split_group(search[TABLE], search[BITS] + 1, group))
    return farthest


@kernel("int64(int64[::1], int64, int64, int64)")
def double_table(search, groups, spill, spill_words):
    """Doubles the table in place, from its end. Only the first `groups` have yet to move.

    An entry of group g moves to about 2g, which holds only moved entries. That fails only for
    g < 2 * MAX_PROBE, and for entries that wrapped around. These are first moved to `spill`, and
    inserted last. Returns 0, or the words that `spill` needs if it is too small.
    """
    table = search[TABLE]
    bits = search[BITS]
    max_probe = search[MAX_PROBE]
    farthest = 0
    spilled_groups = 2 * max_probe + 2 if 2 * max_probe + 2 < groups else groups
    if spilled_groups * GROUP > spill_words:
        return spilled_groups * GROUP
    for slot in range(spilled_groups * GROUP):
        put(spill, slot, get(table, slot))
        put(table, slot, EMPTY)
    for group in range(groups - 1, spilled_groups - 1, -1):
        distance = split_group(table, bits + 1, group)
        farthest = distance if distance > farthest else farthest
    for slot in range(spilled_groups * GROUP):
        if get(spill, slot):
            distance = add_entry(table, bits + 1, get(spill, slot))
            farthest = distance if distance > farthest else farthest
    search[BITS] = bits + 1
    search[MAX_PROBE] = farthest
    return 0


@called
def seek(table, bits, arena, words, compared, row, hashed):
    """Returns the number of a stored row, or -1. Only its first `compared` words count."""
    mask = (GROUP_BYTES << bits) - 1
    offset = home_group(hashed, bits)
    while True:
        matches = match_tag(table + offset, hashed)
        while matches:
            state = np.int64(get(table + offset, lowest_bit(matches)) & LOW) - 1
            if not differ(arena + 8 * words * state, row, compared):
                return state
            matches &= matches - 1
        if match_vacant(table + offset):
            return -1
        offset = (offset + GROUP_BYTES) & mask
