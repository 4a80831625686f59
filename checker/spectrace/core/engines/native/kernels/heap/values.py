"""The accessors for TLA+ values that all kernels of the heap use: tests of bits, and raw reads.

A value is an id of 32 bits, whose low bits give its kind (heap_fields.py has the layout):

    small    a number of up to 31 bits, which is in the id itself: 2 * n + 1
    atom     a Boolean, string, model value or bigger number; the id has its class and its index
    object   a set or function; the id is half its offset in the heap, where it is stored once

A *class* is a rough type, such as number, string or set. TLC compares only values of one class,
except that an *untyped* model value can be compared with all.

`context` is the address of the thread's data. That has the address of the heap, a status, a stack
of ids on which new values are built, and a record and a memo for each *unit*, which is a term with
machine code of its own. The functions check nothing: the caller must know the kind of a value
before it reads its parts.
"""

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
def is_small(value):
    """Is it a number that is its own id? The bitwise and of ids is small if all of them are."""
    return value & fields.SMALL_BIT != 0


@inlined
def are_small(left, right):
    return is_small(left & right)


@inlined
def is_atom(value):
    """Is the value an atom? It must be known not to be small."""
    return value & fields.ATOM_BIT != 0


@inlined
def is_object(value):
    """Is it a set, a function, or the id 0?"""
    return value & fields.SCALAR_BITS == 0


@inlined
def are_objects(left, right):
    return is_object(left | right)


@inlined
def is_untyped(value):
    """Is it an untyped model value, which can be compared with every value?"""
    return value & fields.CLASS_MASK == fields.MODEL_VALUE


@inlined
def are_sets(left, right):
    """One test suffices, since the bits of SET are 0."""
    return is_set(left | right)


@inlined
def is_set(value):
    return value & fields.KIND_BITS == fields.SET


@inlined
def is_function(value):
    return value & fields.KIND_BITS == fields.FUNCTION


@inlined
def is_string(value):
    return value & fields.CLASS_MASK == fields.STRING


@inlined
def class_of(value):
    if is_small(value) | (value & fields.CLASS_MASK == fields.BIG_NUMBER):
        return np.int64(fields.NUMBER)
    return value & (fields.CLASS_MASK if is_atom(value) else fields.FUNCTION)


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
def to_unsigned(value):
    """`to_number` without the sign: a negative number reads as 2**30 or more, above any length."""
    return value >> 1


@inlined
def from_number(number):
    """Returns the id of a small number. As signed 32-bit words, ids compare like their numbers."""
    return (number << 1 | fields.SMALL_BIT) & fields.ID_MASK


@inlined
def skip_ids(address, n):
    """The address after `n` ids, or after `n` other words of 32 bits."""
    return address + fields.ID_BYTES * n


@inlined
def count_ids(first, end):
    return (end - first) >> 2  # by ID_BYTES; `//` would add code for negative numbers


@inlined
def count_pushed(context, first):
    """The ids on the stack from this address on."""
    return count_ids(first, load(context, fields.STACK))


@inlined
def padded_bytes(n):
    """The size of `n` ids, rounded up to whole words of 64 bits."""
    return fields.ID_BYTES * n + 7 & -8


@inlined
def offset_of(value):
    """The offset of an object in the heap. It is a multiple of 8, so the id has no SCALAR_BITS."""
    return 2 * value


@inlined
def id_at(offset):
    return offset >> 1


@inlined
def word_of_rank(rank):
    """The word of a table of atoms that has the address of an entry. These precede the table."""
    return -1 - rank


@inlined
def content_of(context, table_field, atom):
    """The address and the number of the words that a table of atoms has for an id."""
    entry = load(
        load(load(context, fields.HEAP), table_field), word_of_rank(atom >> fields.RANK_SHIFT)
    )
    return skip_ids(entry, fields.ATOM_CONTENT), get32(entry, fields.ATOM_LENGTH)


@inlined
def any_number(context, value):
    """The number that an id stands for, be it small, big, or an intermediate result."""
    if is_small(value):
        return to_number(value)
    if value >> fields.ID_BITS:  # only an intermediate result has an upper half: its number
        return value >> fields.ID_BITS
    return np.int64(np.int32(get32(content_of(context, fields.BIG_NUMBERS, value)[0], 0)))


@inlined
def operate(operation, left, right):
    """Applies an arithmetic operation to two plain numbers.

    The result has more than 32 bits if the caller has to take the slow path, as for a divisor that
    is not positive.
    """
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
    return load(context, fields.HEAP) + offset_of(value)


@inlined
def items_of(context, value):
    """The address of the items of a set or function."""
    return address_of(context, value) + fields.ITEMS


@inlined
def length_of(context, value):
    return get32(address_of(context, value), fields.HEADER) >> fields.LENGTH_SHIFT


@inlined
def domain_of(context, function):
    return get32(address_of(context, function), fields.DOMAIN)


@inlined
def element_class(context, elements):
    """Returns the class of a set's elements, or MIXED if they have several.

    Untyped model values do not count. A set with no other elements has their class, MODEL_VALUE.
    """
    return get32(address_of(context, elements), fields.ELEMENT_CLASS)


@inlined
def is_sequence(context, value):
    return (
        is_function(value)
        and get32(address_of(context, value), fields.HEADER) & fields.SEQUENCE != 0
    )


@inlined
def refuses(context, left, right):
    """Would TLC fail to compare the function `left` with `right`, because of their domains?

    A record refuses a nonempty function that is no record. A sequence refuses a function of its
    size whose least key is no small number.
    """
    keys = domain_of(context, right)
    if length_of(context, keys) == 0:
        return False
    if is_sequence(context, left):
        return length_of(context, left) == length_of(context, keys) and not is_small(
            get32(items_of(context, keys), 0)
        )
    # `left` is a record if its least key is a string, since model values would come before that.
    first_key = get32(items_of(context, domain_of(context, left)), 0)
    return class_of(first_key) == fields.STRING and element_class(context, keys) != fields.STRING


@inlined
def have_clashing_domains(context, left, right):
    """Do the domains of two functions make it an error to compare them?

    Nearly always both are records, and no record refuses another.
    """
    if (
        element_class(context, domain_of(context, left))
        == element_class(context, domain_of(context, right))
        == fields.STRING
    ):
        return False
    return refuses(context, left, right) or refuses(context, right, left)


@inlined
def scan(items, n, value):
    """The position of a value among `n` items; `n` or more if it is absent.

    It may read up to SCAN_IDS ids past the end. A match there comes after any true one, and its
    position is `n` or more.
    """
    start = np.int64(0)
    while True:
        matches = match_id(skip_ids(items, start), value)
        if matches:
            return start + lowest_bit(matches)
        start += SCAN_IDS
        if start >= n:
            return start


@inlined
def push_id(context, value):
    top = load(context, fields.STACK)
    put32(top, 0, value)
    store(context, fields.STACK, top + fields.ID_BYTES)


@inlined
def has_pushed_all(context, first, whole):
    """Are as many ids on the stack from this address on as an object has items?"""
    return load(context, fields.STACK) - first == fields.ID_BYTES * length_of(context, whole)


@inlined
def hash_words(first, second):
    return np.int64(fold_multiply(np.uint64(first) ^ SEED, np.uint64(second) ^ MULTIPLIER))


@inlined
def hash_four_words(first, second, third, fourth):
    rest = fold_multiply(np.uint64(third) ^ OTHER_SEED, np.uint64(fourth) ^ SEED)
    return hash_words(first, second) ^ np.int64(rest)


@inlined
def pack_ids(lower, upper):
    """Two ids as one word, so that one comparison tests both."""
    return lower | upper << fields.ID_BITS


@inlined
def lower_id(word):
    return word & fields.ID_MASK


@inlined
def upper_id(word):
    return word >> fields.ID_BITS & fields.ID_MASK


@inlined
def cache_offset(hashed, cache_bytes):
    """The offset of the entry for a hash in a cache whose size is a power of 2."""
    return hashed & cache_bytes - fields.CACHE_ENTRY_BYTES


@inlined
def unit_record(context, unit):
    return context + fields.UNITS + fields.UNIT_BYTES * unit


@inlined
def memo_entry(context, record, hashed):
    """The address of an entry of a memo: its keys, and the value in its last 32 bits."""
    return context + load(record, fields.TABLE) + (hashed & load(record, fields.MASK))
