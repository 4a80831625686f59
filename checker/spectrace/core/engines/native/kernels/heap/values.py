"""Reads ids and the objects that they name (heap_fields.py)."""

import numpy as np

from ..instructions import fold_multiply, get32, load, lowest_bit, put32, store
from ..table import MULTIPLIER, SEED, inlined
from . import heap_fields as fields
from .intrinsics import SCAN_IDS, match_id

OTHER_SEED = np.uint64(0xA0761D6478BD642F)


@inlined
def raise_doubt(context):
    """Leaves the current unit to the reference evaluator. Returns the id that is no value."""
    store(context, fields.STATUS, load(context, fields.STATUS) | fields.DOUBT)
    return np.int64(0)


@inlined
def is_set(value):
    return value & 7 == fields.SET


@inlined
def is_function(value):
    return value & 7 == fields.FUNCTION


@inlined
def is_string(value):
    return value & fields.CLASS_MASK == fields.STRING


@inlined
def class_of(value):
    if (value & 1 != 0) | (value & fields.CLASS_MASK == fields.BIG_NUMBER):
        return np.int64(fields.NUMBER)
    return value & (fields.CLASS_MASK if value & 2 else fields.FUNCTION)


@inlined
def are_comparable(first_class, second_class):
    return (
        (first_class == second_class)
        | (first_class == fields.MODEL_VALUE)
        | (second_class == fields.MODEL_VALUE)
    )


@inlined
def to_number(value):
    return np.int64(np.int32(value)) >> 1


@inlined
def from_number(number):
    return (number << 1 | 1) & fields.ID_MASK


@inlined
def content_of(context, table_field, atom):
    """The address and the number of the words that a table of atoms has for an id."""
    entry = load(load(load(context, fields.HEAP), table_field), -1 - (atom >> fields.RANK_SHIFT))
    return entry + 4 * fields.ATOM_CONTENT, get32(entry, fields.ATOM_LENGTH)


@inlined
def any_number(context, value):
    """The number that an id stands for, be it small, big, or an intermediate result."""
    if value & 1:
        return to_number(value)
    if value >> 32:
        return value >> 32
    return np.int64(np.int32(get32(content_of(context, fields.BIG_NUMBERS, value)[0], 0)))


@inlined
def operate(operation, left, right):
    """The result for two plain numbers. It has more than 32 bits if this is no usual case."""
    if operation == fields.ADD:
        return left + right
    if operation == fields.SUBTRACT:
        return left - right
    if operation == fields.MULTIPLY:
        return left * right
    if operation == fields.DIVIDE and right > 0:
        return left // right
    if operation == fields.MODULO and right > 0:
        return left % right
    if operation == fields.AND:
        return left & right
    if operation == fields.OR:
        return left | right
    if operation == fields.XOR:
        return left ^ right
    if operation == fields.SHIFT_RIGHT:
        return np.int64(np.int32((left & fields.ID_MASK) >> (right & 31)))
    return np.int64(1 << 32)


@inlined
def address_of(context, value):
    return load(context, fields.HEAP) + 2 * value


@inlined
def items_of(context, value):
    """The address of the items of a set or function."""
    return address_of(context, value) + fields.ITEMS


@inlined
def length_of(context, value):
    return get32(address_of(context, value), 0) >> fields.LENGTH_SHIFT


@inlined
def domain_of(context, function):
    return get32(address_of(context, function), 1)


@inlined
def element_class(context, elements):
    """The class of the elements of a set; MODEL_VALUE if it is empty."""
    return get32(address_of(context, elements), 1)


@inlined
def is_sequence(context, value):
    return is_function(value) and get32(address_of(context, value), 0) & fields.SEQUENCE != 0


@inlined
def refuses(context, left, right):
    """A record refuses any other function, and a sequence one of its size over other keys."""
    keys = domain_of(context, right)
    if length_of(context, keys) == 0:
        return False
    if is_sequence(context, left):
        return (
            length_of(context, left) == length_of(context, keys)
            and get32(items_of(context, keys), 0) & 1 == 0
        )
    first_key = get32(
        items_of(context, domain_of(context, left)), 0
    )  # model values would come first
    return class_of(first_key) == fields.STRING and element_class(context, keys) != fields.STRING


@inlined
def have_clashing_domains(context, left, right):
    """For two functions. Nearly always both are records."""
    if (
        element_class(context, domain_of(context, left))
        == element_class(context, domain_of(context, right))
        == fields.STRING
    ):
        return False
    return refuses(context, left, right) or refuses(context, right, left)


@inlined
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


@inlined
def push_id(context, value):
    top = load(context, fields.STACK)
    put32(top, 0, value)
    store(context, fields.STACK, top + 4)


@inlined
def hash_words(first, second):
    return np.int64(fold_multiply(np.uint64(first) ^ SEED, np.uint64(second) ^ MULTIPLIER))


@inlined
def hash_four_words(first, second, third, fourth):
    rest = fold_multiply(np.uint64(third) ^ OTHER_SEED, np.uint64(fourth) ^ SEED)
    return hash_words(first, second) ^ np.int64(rest)


@inlined
def upper_id(word):
    return word >> 32 & fields.ID_MASK


@inlined
def unit_record(context, unit):
    return context + fields.UNITS + fields.UNIT_BYTES * unit


@inlined
def memo_entry(context, record, hashed):
    """The address of an entry of a memo: its keys, and the value in its last 32 bits."""
    return context + load(record, fields.TABLE) + (hashed & load(record, fields.MASK))
