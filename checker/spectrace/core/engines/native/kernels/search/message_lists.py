"""Selects and adds messages in networks that are stored as lists, for macro.py.

A `record` is the address of the fields that say where a list lies in a row (macro_fields.py). Sets
and bags are sorted by their packed elements, the last word first, and unused elements are zero.
"""

import numpy as np

from ..instructions import get, load, put
from ..table import called, inlined
from . import forget_fields as fields
from .forget import locate_element
from .macro_fields import CAPACITY, FIFO, IF_FULL, SET

_ALL = np.uint64(0xFFFFFFFFFFFFFFFF)
_NONE = np.uint64(0)


@inlined
def get_length(row, record):
    word = load(row, load(record, fields.LENGTH_WORD))
    return word >> load(record, fields.LENGTH_SHIFT) & (1 << load(record, fields.LENGTH_BITS)) - 1


@inlined
def add_to_length(row, record, more):
    word = load(record, fields.LENGTH_WORD)
    put(row, word, get(row, word) + np.uint64(more << load(record, fields.LENGTH_SHIFT)))


@inlined
def get_mask(record):
    """The mask of one word of an element."""
    bits = load(record, fields.ELEMENT_BITS)
    return _ALL if bits >= 64 else np.uint64((1 << bits) - 1)


@inlined
def read_word(row, record, k, w):
    """Word w of element k."""
    word, shift = locate_element(record, k)
    return get(row, word + w) >> shift & get_mask(record)


@called
def copy_element(source, i, target, k, record):
    """Sets element k of `target` to element i of `source`, or to zero if i is negative."""
    word, shift = locate_element(record, k)
    for w in range(load(record, fields.ELEMENT_WORDS)):
        value = read_word(source, record, i, w) if i >= 0 else _NONE
        put(target, word + w, get(target, word + w) & ~(get_mask(record) << shift) | value << shift)


@inlined
def compare_elements(first, i, second, k, record):
    """-1, 0 or 1 if element i of `first` is less than, equal to or above element k of `second`."""
    for w in range(load(record, fields.ELEMENT_WORDS) - 1, -1, -1):
        a = read_word(first, record, i, w)
        b = read_word(second, record, k, w)
        if a != b:
            return -1 if a < b else 1
    return 0


@inlined
def matches(row, record, k, patterns):
    """Does element k match a pattern? `patterns` has their number, then masks and values."""
    size = load(record, fields.ELEMENT_WORDS)
    word, shift = locate_element(record, k)
    for i in range(load(patterns, 0)):
        pattern = patterns + 8 + 16 * size * i
        difference = _NONE
        for w in range(size):
            difference |= get(row, word + w) >> shift & get(pattern, w) ^ get(pattern, size + w)
        if difference == 0:
            return True
    return False


@called
def select_messages(source, target, record, patterns, matching):
    """Sets the list of `target` to the messages of `source` that match, or to the others."""
    old_length = get_length(target, record)
    length = np.int64(0)
    for k in range(get_length(source, record)):
        if matches(source, record, k, patterns) == (matching != 0):
            copy_element(source, k, target, length, record)
            length += 1
    for k in range(length, old_length):
        copy_element(source, np.int64(-1), target, k, record)
    add_to_length(target, record, length - old_length)


@called
def add_messages(source, target, record, network):
    """Adds the list of `source` to that of `target`. Returns 0, or a failure if it is full."""
    place = np.int64(0)
    for i in range(get_length(source, record)):
        length = get_length(target, record)
        if network == FIFO:
            place = length
        order = 1
        while place < length:
            order = compare_elements(source, i, target, place, record)
            if order <= 0:
                break
            place += 1
        if order == 0 and network == SET:
            continue
        if length == load(record, CAPACITY):
            return load(record, IF_FULL)
        for k in range(length, place, -1):
            copy_element(target, k - 1, target, k, record)
        copy_element(source, i, target, place, record)
        add_to_length(target, record, np.int64(1))
    return 0
