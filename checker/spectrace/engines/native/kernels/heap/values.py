"""Reads ids and the objects that they name (heap_fields.py). `c` is the address of a context."""

import numpy as np
from numba import njit

from ..instructions import fold_multiply, get32, load, lowest_bit, put32, store
from ..table import INLINED, MULTIPLIER, SEED
from . import heap_fields as h
from .intrinsics import SCAN_IDS, match_id

OTHER_SEED = np.uint64(0xA0761D6478BD642F)


@njit(**INLINED)
def raise_doubt(c):
    """Leaves the current unit to the reference evaluator. Returns the id that is no value."""
    store(c, h.STATUS, load(c, h.STATUS) | h.DOUBT)
    return np.int64(0)


@njit(**INLINED)
def is_set(value):
    return value & 7 == h.SET


@njit(**INLINED)
def is_function(value):
    return value & 7 == h.FUNCTION


@njit(**INLINED)
def is_string(value):
    return value & h.CLASS_MASK == h.STRING


@njit(**INLINED)
def class_of(value):
    if (value & 1 != 0) | (value & h.CLASS_MASK == h.BIG_NUMBER):
        return np.int64(h.NUMBER)
    return value & (h.CLASS_MASK if value & 2 else h.FUNCTION)


@njit(**INLINED)
def are_comparable(first_class, second_class):
    return (
        (first_class == second_class)
        | (first_class == h.MODEL_VALUE)
        | (second_class == h.MODEL_VALUE)
    )


@njit(**INLINED)
def to_number(value):
    return np.int64(np.int32(value)) >> 1


@njit(**INLINED)
def from_number(number):
    return (number << 1 | 1) & h.ID_MASK


@njit(**INLINED)
def content_of(context, table_field, atom):
    """The address and the number of the words that a table of atoms has for an id."""
    entry = load(load(load(context, h.HEAP), table_field), -1 - (atom >> h.RANK_SHIFT))
    return entry + 4 * h.ATOM_CONTENT, get32(entry, h.ATOM_LENGTH)


@njit(**INLINED)
def any_number(context, value):
    """The number that an id stands for, be it small, big, or an intermediate result."""
    if value & 1:
        return to_number(value)
    if value >> 32:
        return value >> 32
    return np.int64(np.int32(get32(content_of(context, h.BIG_NUMBERS, value)[0], 0)))


@njit(**INLINED)
def operate(operation, left, right):
    """The result for two plain numbers. It has more than 32 bits if this is no usual case."""
    if operation == h.ADD:
        return left + right
    if operation == h.SUBTRACT:
        return left - right
    if operation == h.MULTIPLY:
        return left * right
    if operation == h.DIVIDE and right > 0:
        return left // right
    if operation == h.MODULO and right > 0:
        return left % right
    if operation == h.AND:
        return left & right
    if operation == h.OR:
        return left | right
    if operation == h.XOR:
        return left ^ right
    if operation == h.SHIFT_RIGHT:
        return np.int64(np.int32((left & h.ID_MASK) >> (right & 31)))
    return np.int64(1 << 32)


@njit(**INLINED)
def address_of(c, value):
    return load(c, h.HEAP) + 2 * value


@njit(**INLINED)
def items_of(c, value):
    """The address of the items of a set or function."""
    return address_of(c, value) + h.ITEMS


@njit(**INLINED)
def length_of(c, value):
    return get32(address_of(c, value), 0) >> h.LENGTH_SHIFT


@njit(**INLINED)
def domain_of(c, function):
    return get32(address_of(c, function), 1)


@njit(**INLINED)
def element_class(c, elements):
    """The class of the elements of a set; MODEL_VALUE if it is empty."""
    return get32(address_of(c, elements), 1)


@njit(**INLINED)
def is_sequence(c, value):
    return is_function(value) and get32(address_of(c, value), 0) & h.SEQUENCE != 0


@njit(**INLINED)
def refuses(c, left, right):
    """A record refuses any other function, and a sequence one of its size over other keys."""
    keys = domain_of(c, right)
    if length_of(c, keys) == 0:
        return False
    if is_sequence(c, left):
        return length_of(c, left) == length_of(c, keys) and get32(items_of(c, keys), 0) & 1 == 0
    first_key = get32(items_of(c, domain_of(c, left)), 0)  # model values would come first
    return class_of(first_key) == h.STRING and element_class(c, keys) != h.STRING


@njit(**INLINED)
def have_clashing_domains(c, left, right):
    """For two functions. Nearly always both are records."""
    if element_class(c, domain_of(c, left)) == element_class(c, domain_of(c, right)) == h.STRING:
        return False
    return refuses(c, left, right) or refuses(c, right, left)


@njit(**INLINED)
def scan(items, n, value):
    """The position of a value among `n` items; `n` or more if it is absent."""
    start = np.int64(0)
    while True:
        matches = match_id(items + 4 * start, value)
        if matches:
            return start + lowest_bit(matches)
        start += SCAN_IDS
        if start >= n:
            return start


@njit(**INLINED)
def push_id(c, value):
    top = load(c, h.STACK)
    put32(top, 0, value)
    store(c, h.STACK, top + 4)


@njit(**INLINED)
def hash_words(first, second):
    return np.int64(fold_multiply(np.uint64(first) ^ SEED, np.uint64(second) ^ MULTIPLIER))


@njit(**INLINED)
def hash_four_words(first, second, third, fourth):
    rest = fold_multiply(np.uint64(third) ^ OTHER_SEED, np.uint64(fourth) ^ SEED)
    return hash_words(first, second) ^ np.int64(rest)


@njit(**INLINED)
def upper_id(word):
    return word >> 32 & h.ID_MASK


@njit(**INLINED)
def unit_record(c, unit):
    return c + h.UNITS + h.UNIT_BYTES * unit


@njit(**INLINED)
def memo_entry(c, record, hashed):
    """The address of an entry of a memo: its keys, and the value in its last 32 bits."""
    return c + load(record, h.TABLE) + (hashed & load(record, h.MASK))
