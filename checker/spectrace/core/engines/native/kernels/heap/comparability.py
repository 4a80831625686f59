"""Tests whether a value that a set does not have can be compared with its elements.

For TLC it is an error if it cannot. A binary search decides that, but takes far longer than seeing
that the value is absent. Sets have many values and their elements few, so each thread collects
*families* of values that can all be compared with each other. If the value and the elements are in
one family, no search is needed.
"""

import numpy as np

from ..instructions import get32, load, put32, store
from ..table import called, inlined
from . import heap_fields as fields
from .store import MAX_SCANNED, compare, count_smaller, quick_entry, read_cache, write_cache
from .values import (
    are_comparable,
    class_of,
    domain_of,
    element_class,
    hash_words,
    is_function,
    is_object,
    items_of,
    length_of,
    raise_doubt,
)

# A family is a hash table of ids, which the number of its members follows.
SLOTS = fields.FAMILY_BYTES // fields.ID_BYTES - 1
MEMBERS = SLOTS
MAX_MEMBERS = SLOTS // 2
CLOSED = MAX_MEMBERS + 1  # that number once a value has been refused; the family is then not used


@called
def can_compare(context, left, right):
    """Leaves the status as it is."""
    status = load(context, fields.STATUS)
    store(context, fields.STATUS, 0)
    compare(context, left, right)
    is_comparable = load(context, fields.STATUS) == 0
    store(context, fields.STATUS, status)
    return is_comparable


@called
def add_member(context, family, slot, value):
    """Returns whether the family takes the value."""
    members = get32(family, MEMBERS)
    is_taken = members < MAX_MEMBERS
    for other in range(SLOTS):
        if is_taken and get32(family, other):
            is_taken = can_compare(context, get32(family, other), value)
    put32(family, MEMBERS, members + 1 if is_taken else CLOSED)
    put32(family, slot, value if is_taken else 0)
    return is_taken


@inlined
def enter_family(context, family, value):
    slot = (hash_words(value, 0) & fields.ID_MASK) * SLOTS >> fields.ID_BITS
    while get32(family, slot) != value:
        if get32(family, slot) == 0:
            return add_member(context, family, slot, value)
        slot = (slot or SLOTS) - 1
    return True


@inlined
def choose_family(context, value):
    """Values that begin alike are likely to be comparable."""
    keys = domain_of(context, value) if is_function(value) else 0
    first = class_of(get32(items_of(context, value), 0)) if length_of(context, value) else 0
    return hash_words(keys, first) & fields.FAMILY_COUNT - 1


@inlined
def share_family(context, elements, value):
    number = choose_family(context, value)
    family = context + fields.FAMILIES + fields.FAMILY_BYTES * number
    if get32(family, MEMBERS) == CLOSED or load(context, fields.STATUS):
        return False
    entry = quick_entry(context, elements, number, fields.IN_FAMILY)
    if not read_cache(entry, elements, number, fields.IN_FAMILY):
        for position in range(length_of(context, elements)):
            if not enter_family(context, family, get32(items_of(context, elements), position)):
                return False
        write_cache(context, entry, elements, number, fields.IN_FAMILY, fields.TRUE)
    return enter_family(context, family, value)


@called
def check_neighbours(context, elements, value):
    """If any element clashes with an object, one of its neighbours in the order does."""
    n = length_of(context, elements)
    if n > MAX_SCANNED or not share_family(context, elements, value):
        count_smaller(context, items_of(context, elements), n, value)
    return np.int64(0)


@inlined
def check_comparable(context, elements, value):
    """Raises a doubt if the value cannot be compared with the elements."""
    if not are_comparable(element_class(context, elements), class_of(value)):
        raise_doubt(context)
    elif is_object(value) and length_of(context, elements):
        check_neighbours(context, elements, value)
