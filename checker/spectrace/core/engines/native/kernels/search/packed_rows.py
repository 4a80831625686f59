"""Reads states that are compressed in memory, so that the search can still compare with them.

To save memory, the search compresses its older states (../../searching/arena.py, packing.py). A
state is a *row* of 64-bit words, and a *block* has consecutive rows. For each column of words it
has a dictionary of the values that occur, and a row is its positions in these, with as few bits as
each needs. So the rows (A, X), (A, Y), (A, X) have the dictionaries [A] and [X, Y], and take one
bit each: 0, 1, 0. packed_fields.py has the layout, and that of the `directory` of blocks.

That pays because neighbours in breadth-first order share most of their words. Unlike the tables of
tree compression, blocks are independent, so threads write them without synchronisation and within
the processor's cache.
"""

import numpy as np

from ..instructions import get, get_unaligned, load
from ..table import inlined
from .packed_fields import (
    ADDRESSES,
    BLOCK_BITS,
    COLUMNS,
    DICTIONARY_SHIFT,
    POSITION_SHIFT,
    ROW_BYTES,
    ROWS,
)


@inlined
def locate_row(directory, state):
    """The addresses of a state's block, and of its row."""
    bits = load(directory, BLOCK_BITS)
    block = load(directory, ADDRESSES + (state >> bits))
    return block, block + load(block, ROWS) + (state & (1 << bits) - 1) * load(block, ROW_BYTES)


@inlined
def split_descriptor(block, column):
    """The mask of a column's codes, their first bit in a row, and the address of its dictionary."""
    descriptor = load(block, COLUMNS + column)
    bits = descriptor & (1 << POSITION_SHIFT) - 1
    position = (descriptor & (1 << DICTIONARY_SHIFT) - 1) >> POSITION_SHIFT
    return (1 << bits) - 1, position, block + 8 * (descriptor >> DICTIONARY_SHIFT)


@inlined
def read_word(block, row, column):
    mask, position, dictionary = split_descriptor(block, column)
    return get(dictionary, np.int64(get_unaligned(row + (position >> 3))) >> (position & 7) & mask)


@inlined
def equals_packed(directory, state, row, words):
    """Does a compressed state have the first words of this row?"""
    block, packed = locate_row(directory, state)
    difference = np.uint64(0)
    for column in range(words):  # without a branch, so that the cache misses overlap
        difference |= read_word(block, packed, column) ^ get(row, column)
    return difference == 0
