"""Gives 32-bit ids to the TLA+ strings and big numbers that machine code computes.

These *atoms* do not fit into an id, so each is stored once in a table, and its id holds its *rank*:
the number of atoms that entered the table before it. Equal atoms thus have equal ids. There is one
table for texts and one for the numbers that need all 32 bits. Atoms outlive the sets and functions
of the heap, since the states on disk name them by their ids.

An entry holds a list of 32-bit words: the code points of a string, or one number. The table is a
hash trie. Some bits of the hash choose a tree, and two more choose one of the four links of each
entry on the way. So entries never move, and only a thread that adds one takes the lock.
heap_fields.py has the layout.

A new atom is built on the thread's stack of ids, from the address `first` to the top. `raise_doubt`
leaves a case to the reference evaluator in Python, such as an error or a full table.
"""

import numpy as np

from ..instructions import acquire, compare_and_swap, get32, load, put32, store
from ..table import called, inlined
from . import heap_fields as fields
from .intrinsics import release
from .store import first_difference, hash_items, push_items
from .values import (
    content_of,
    count_pushed,
    from_number,
    padded_bytes,
    push_id,
    raise_doubt,
    skip_ids,
    word_of_rank,
)


@inlined
def add_atom(table, link, words, count):
    """Adds an entry at an empty link, unless another thread was faster or the table is full."""
    while compare_and_swap(table, fields.ATOM_LOCK, 0, 1):
        pass
    entry = load(table, fields.ATOM_TOP)
    rank = load(table, fields.ATOM_COUNT)
    end = entry + padded_bytes(fields.ATOM_CONTENT + count)
    has_room = end <= load(table, fields.ATOM_END) and rank < load(table, fields.ATOM_CAPACITY)
    if has_room and load(link, 0) == 0:
        put32(entry, fields.ATOM_RANK, rank)
        put32(entry, fields.ATOM_LENGTH, count)
        for position in range(count):
            put32(entry, fields.ATOM_CONTENT + position, get32(words, position))
        store(table, word_of_rank(rank), entry)
        store(table, fields.ATOM_TOP, end)
        release(table, fields.ATOM_COUNT, rank + 1)
        release(link, 0, entry)  # last, so a reader without the lock finds a complete entry
    release(table, fields.ATOM_LOCK, 0)


@called
def find_rank(table, words, count):
    """The rank of some words, which are added if they are new; -1 if the table is full."""
    hashed = hash_items(words, count, np.int64(0))
    link = table + 8 * (fields.ATOM_ROOTS + (hashed >> fields.ID_BITS - fields.ROOT_BITS))
    while True:
        if acquire(link, 0) == 0:
            add_atom(table, link, words, count)
        entry = acquire(link, 0)
        if entry == 0:
            return np.int64(-1)
        is_as_long = get32(entry, fields.ATOM_LENGTH) == count
        content = skip_ids(entry, fields.ATOM_CONTENT)
        if is_as_long and first_difference(content, words, count) >= count:
            return get32(entry, fields.ATOM_RANK)
        link = entry + 8 * (hashed & (1 << fields.LINK_BITS) - 1)
        hashed >>= fields.LINK_BITS


@inlined
def intern_atom(context, first, table_field, atom_class):
    """The id of the words on the stack, which it pops."""
    count = count_pushed(context, first)
    store(context, fields.STACK, first)
    if load(context, fields.STATUS):
        return np.int64(0)
    rank = find_rank(load(load(context, fields.HEAP), table_field), first, count)
    return rank << fields.RANK_SHIFT | atom_class if rank >= 0 else raise_doubt(context)


@inlined
def intern_number(context, number):
    if fields.MIN_NUMBER <= number <= fields.MAX_NUMBER:
        return from_number(number)
    first = load(context, fields.STACK)
    push_id(context, number)
    return intern_atom(context, first, fields.BIG_NUMBERS, fields.BIG_NUMBER)


@inlined
def intern_string(context, first):
    heap = load(context, fields.HEAP)
    if not load(heap, fields.HAS_MADE_STRINGS):  # a write would take the line from other cores
        store(heap, fields.HAS_MADE_STRINGS, 1)
    return intern_atom(context, first, fields.TEXTS, fields.STRING)


@called
def join_strings(context, left, right):
    first = load(context, fields.STACK)
    for string in (left, right):
        characters, count = content_of(context, fields.TEXTS, string)
        if count > fields.MAX_ITEMS:
            raise_doubt(context)
        else:
            push_items(context, characters, count)
    return intern_string(context, first)


@called
def cut_string(context, string, low, high):
    """`SubSeq`, with plain numbers."""
    characters, count = content_of(context, fields.TEXTS, string)
    first = load(context, fields.STACK)
    if low <= high:
        if low < 1 or high > min(count, fields.MAX_ITEMS):
            return raise_doubt(context)
        push_items(context, skip_ids(characters, low - 1), high - low + 1)
    return intern_string(context, first)
