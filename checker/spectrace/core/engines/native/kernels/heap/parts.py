"""Splits a TLA+ set or function into the parts in which a state holds it, and joins them again.

Every value is stored once in a heap, and named by a 32-bit id. A set of messages has about as many
values as there are states, so it would fill the heap and miss every cache. Its messages of one kind
have far fewer values. So a state may hold such a variable as several ids, its *columns*, each for
one range of the elements or keys. ../../tla/partition.py says which variables these are.

The *pivots* are a sorted set. Part n has the elements, or the keys, from pivot n - 1 up to but
without pivot n, so the parts in their order are the whole in TLC's order. With the pivots {3, 7}:

    {1, 3, 4, 9}    has the columns    {1}      {3, 4}     {9}
    {"a"}           has the columns    {"a"}    UNSPLIT    UNSPLIT

A value *fits* if it is a set or function whose elements or keys can all be compared with the
pivots. Then those of different parts can be compared with each other. Any other value, like the
second above, is whole in the first column.

`by_prefix` is for models with SYMMETRY. The elements are then records or tuples, and a pivot counts
only up to its first entry that a permutation could change. So no permutation moves an element to
another part.

`compare` (store.py) *raises a doubt*, a flag in the thread's status, where TLC cannot compare two
values. `choose_part` uses that flag as a test. `equal_parts` leaves it set, so that the reference
evaluator reports the error.

These functions are compiled to machine code, so all arguments are integers. `context` is the
address of the thread's fields. An *object* is a set or function in the heap; its *items* are its
elements, or its values. To build one, code pushes ids on the thread's stack and calls `intern`,
which pops them from the address `first` on and returns the object's id. The id 0 is no value: it
results after a failure, which the status records. A `@kernel` can be called from outside; `@called`
and `@inlined` functions only from other compiled code.
"""

import numpy as np

from ..instructions import get32, load, put32, store
from ..kernel_code import kernel
from ..table import called, inlined
from . import heap_fields as fields
from .store import cache_entry, compare, find_position, intern, push_items, read_cache, write_cache
from .values import (
    class_of,
    domain_of,
    element_class,
    from_number,
    is_function,
    is_object,
    is_sequence,
    is_set,
    items_of,
    length_of,
    pack_ids,
    raise_doubt,
    skip_ids,
    to_number,
)

NO_DOMAIN = np.int64(0)  # makes `intern` build a set instead of a function


@inlined
def keys_of(context, value):
    return domain_of(context, value) if is_function(value) else value


@inlined
def is_moved(context, value):
    """Might a permutation of the symmetry change this value?"""
    identity = load(load(context, fields.HEAP), fields.IDENTITY)
    return is_object(value) or (
        identity != 0 and find_position(context, domain_of(context, identity), value) >= 0
    )


@called
def is_moved_string(context, value):
    return class_of(value) == fields.STRING and is_moved(context, value)


@called
def is_ordered_by_moved_string(context, element):
    """Is an element, or one of its keys, a string that `--reduce` permutes?"""
    if not is_function(element):
        return is_moved_string(context, element)
    keys = items_of(context, domain_of(context, element))
    is_found = False
    for position in range(length_of(context, element)):
        is_found |= is_moved_string(context, get32(keys, position))
    return is_found


@called
def compare_prefix(context, pivot, element):
    """Compares a pivot with an element, like `compare`, but only by what no permutation changes.

    The entries are compared in order, up to the pivot's first one that a permutation might change;
    of a set or sequence there, the length still counts. If that finds no difference, the result is
    0. It raises a doubt if the order could still depend on the permutation.
    """
    if not is_function(element):
        raise_doubt(context)
        return np.int64(0)
    keys = domain_of(context, element)
    if keys != domain_of(context, pivot):
        if element_class(context, keys) != fields.STRING and not is_sequence(context, element):
            raise_doubt(context)
        return compare(context, pivot, element)
    for position in range(length_of(context, pivot)):
        bound = get32(items_of(context, pivot), position)
        own = get32(items_of(context, element), position)
        if is_set(bound) or is_sequence(context, bound):  # no permutation changes its length
            if not (is_set(own) if is_set(bound) else is_sequence(context, own)):
                raise_doubt(context)
                break
            return length_of(context, bound) - length_of(context, own)
        if is_moved(context, bound):
            break
        if own != bound:
            is_among_model_values = class_of(bound) >= fields.MODEL_VALUE and is_moved(context, own)
            if is_among_model_values or is_moved_string(context, own):
                raise_doubt(context)
            return compare(context, bound, own)
    return np.int64(0)


@called
def choose_part(context, pivots, by_prefix, element):
    """Returns an element's part: the number of pivots up to it, or -1 if it does not fit."""
    # The thread caches the answer by pivots and element. The tag tells the two modes apart, and
    # from other operations that use the cache.
    tag = fields.PART + 4 * by_prefix
    entry = cache_entry(context, pivots, element, tag)
    known = read_cache(entry, pivots, element, tag)
    if known:
        return to_number(known)
    # The status is cleared and later restored, so that a doubt here only means "does not fit".
    status = load(context, fields.STATUS)
    store(context, fields.STATUS, 0)
    part = np.int64(0)
    for position in range(length_of(context, pivots)):
        pivot = get32(items_of(context, pivots), position)
        if by_prefix:
            part += compare_prefix(context, pivot, element) <= 0
        else:
            part += compare(context, pivot, element) <= 0
    if load(context, fields.STATUS) or is_ordered_by_moved_string(context, element):
        part = np.int64(-1)
    store(context, fields.STATUS, status)
    write_cache(context, entry, pivots, element, tag, from_number(part))
    return part


@called
def cut_out(context, value, start, end):
    """The part of a set or function between two positions."""
    if end - start == length_of(context, value):
        return value
    first = load(context, fields.STACK)
    push_items(context, skip_ids(items_of(context, keys_of(context, value)), start), end - start)
    keys = intern(context, first, NO_DOMAIN)
    if not is_function(value) or keys == 0:
        return keys
    push_items(context, skip_ids(items_of(context, value), start), end - start)
    return intern(context, first, keys)


@called
def write_parts(context, pivots, by_prefix, value, columns):
    """Writes the parts of a value to the address `columns`, and returns whether the value fits."""
    if not is_object(value) or load(context, fields.STATUS):
        return False
    keys = items_of(context, keys_of(context, value))
    start = end = np.int64(0)
    for part in range(length_of(context, pivots) + 1):
        while end < length_of(context, value) and (
            choose_part(context, pivots, by_prefix, get32(keys, end)) == part
        ):
            end += 1
        put32(columns, part, cut_out(context, value, start, end))
        start = end
    # An element that does not fit is in no part, so `end` has stopped at it.
    return end == length_of(context, value)


@called
def join_parts(context, columns, count):
    """Returns the value whose `count` columns are at an address."""
    if get32(columns, 1) == fields.UNSPLIT:
        return get32(columns, 0)
    if load(context, fields.STATUS):  # the parts may be no values
        return np.int64(0)
    first = load(context, fields.STACK)
    for index in range(count):
        part = get32(columns, index)
        push_items(context, items_of(context, keys_of(context, part)), length_of(context, part))
    keys = intern(context, first, NO_DOMAIN)
    if not is_function(get32(columns, 0)) or keys == 0:
        return keys
    for index in range(count):
        part = get32(columns, index)
        push_items(context, items_of(context, part), length_of(context, part))
    return intern(context, first, keys)


@kernel("int64(int64, int64, int64, int64)")
def find_part(context, pivots, by_prefix, element):
    return choose_part(context, pivots, by_prefix, element)


@kernel("int64(int64, int64, int64, int64, int64)")
def split(context, pivots, by_prefix, value, columns):
    """Writes the columns of a value to an address."""
    if not write_parts(context, pivots, by_prefix, value, columns):
        for part in range(length_of(context, pivots) + 1):
            put32(columns, part, fields.UNSPLIT if part else value)
    return 0


@kernel("int64(int64, int64, int64, int64)")
def take_part(context, pivots, choice, value):
    """One part of a value; UNSPLIT if it does not fit. `choice` is 2 * part + by_prefix."""
    columns = load(context, fields.STACK)
    store(context, fields.STACK, skip_ids(columns, length_of(context, pivots) + 1))
    fits = write_parts(context, pivots, choice & 1, value, columns)
    store(context, fields.STACK, columns)
    return get32(columns, choice >> 1) if fits else fields.UNSPLIT


@kernel("int64(int64, int64, int64)")
def join(context, columns, count):
    """The value whose columns are at an address."""
    return join_parts(context, columns, count)


@kernel("int64(int64, int64, int64)")
def join_pushed(context, first, count):
    """Pops `count` columns from the stack, where they begin at `first`, and returns their value."""
    value = join_parts(context, first, count)
    store(context, fields.STACK, first)
    return value


@inlined
def count_items(context, columns, count):
    total = np.int64(0)
    for index in range(count):
        total += length_of(context, get32(columns, index))
    return total


@inlined
def read_key(context, columns, part, position):
    """The element or key at a position of a part, or else in a later part."""
    while position >= length_of(context, get32(columns, part)):
        position -= length_of(context, get32(columns, part))
        part += 1
    return get32(items_of(context, keys_of(context, get32(columns, part))), position)


@called
def find_different_keys(context, left, right, count):
    """Finds the first elements or keys that differ in two split values of the same size.

    Returns them as a pair of ids in one word, or 0 if none differ.
    """
    for part in range(count):
        own, other = keys_of(context, get32(left, part)), keys_of(context, get32(right, part))
        if own != other:
            position = np.int64(0)
            while read_key(context, left, part, position) == read_key(
                context, right, part, position
            ):
                position += 1
            return pack_ids(
                read_key(context, left, part, position), read_key(context, right, part, position)
            )
    return np.int64(0)


@inlined
def has_plain_keys(context, columns, count):
    """Is a split value a set, an empty function, or a function whose keys are sets or functions?

    Records and sequences are not: TLC has further errors for comparing those.
    """
    if not is_function(get32(columns, 0)) or count_items(context, columns, count) == 0:
        return True
    return is_object(read_key(context, columns, 0, 0))


@kernel("int64(int64, int64, int64, int64)")
def equal_parts(context, left, right, count):
    """Returns whether two split values, whose columns are at `left` and `right`, are equal.

    The ids decide that. The rest of the code makes the comparison that `equal` would make of the
    whole values, so that it raises the same doubts, but mostly without joining them.
    """
    first = np.int64(0)
    while first < count and get32(left, first) == get32(right, first):
        first += 1
    if first == count:
        return 1
    # `compare` looks at the sizes, then at the first different keys, and then at the first
    # different values. Only where records or sequences have different keys are the whole values
    # needed.
    is_split = get32(left, 1) != fields.UNSPLIT and get32(right, 1) != fields.UNSPLIT
    if is_split and is_function(get32(left, 0)) == is_function(get32(right, 0)):
        is_plain = has_plain_keys(context, left, count) and has_plain_keys(context, right, count)
        if count_items(context, left, count) == count_items(context, right, count):
            keys = find_different_keys(context, left, right, count)
            if keys == 0:
                compare(context, get32(left, first), get32(right, first))
                return 0
            if is_plain:
                compare(context, keys & fields.ID_MASK, keys >> fields.ID_BITS & fields.ID_MASK)
                return 0
        elif is_plain:
            return 0
    compare(context, join_parts(context, left, count), join_parts(context, right, count))
    return 0


@kernel("int64(int64, int64, int64)")
def list_parts(context, first, buffer):
    """Pops the parts from the address `first` on, and lays out their items like those of one set.

    The copy is made in `buffer`, which has room for LISTED_ITEMS, and not in the heap. So the
    result is no value, but the operators `item` and `count_elements` can read it like one. It is 0
    if the buffer is too small.
    """
    top = load(context, fields.STACK)
    # The stack pointer is moved into the buffer for a while, so that `push_items` writes there.
    store(context, fields.STACK, buffer + fields.ITEMS)
    total = np.int64(0)
    for address in range(first, top, fields.ID_BYTES):
        part = get32(address, 0)
        total += length_of(context, part)
        if total <= fields.LISTED_ITEMS:
            push_items(context, items_of(context, part), length_of(context, part))
    store(context, fields.STACK, first)
    put32(buffer, fields.HEADER, total << fields.LENGTH_SHIFT)
    # Like the id of an object, the result is half the distance from the start of the heap.
    return buffer - load(context, fields.HEAP) >> 1 if total <= fields.LISTED_ITEMS else 0
