r"""Finds the error that TLC reports if `x \in S` compares values that cannot be compared.

Values are interned, so a scan of the ids shows at once that x is not in S. But the answer is FALSE
only if x can be compared with the elements: `<<1>> \in {<<"a">>}` is an error for TLC. In that
case these functions *raise a doubt*, which has the reference evaluator in Python evaluate the term
again.

A binary search for x decides the question, but takes far longer than the scan. A model has many
different sets, but few different elements. So each thread collects *families* of values that can
all be compared with each other. If x and the elements of S are in one family, no search is needed.
A family that has refused a value is closed, and the binary search takes over.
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
    """Returns whether TLC can compare two values. It raises no doubt if it cannot."""
    status = load(context, fields.STATUS)
    store(context, fields.STATUS, 0)
    compare(context, left, right)
    is_comparable = load(context, fields.STATUS) == 0
    store(context, fields.STATUS, status)
    return is_comparable


@called
def add_member(context, family, slot, value):
    """Adds a value to a family, and returns True; or else closes the family.

    The value is refused if the family is full, or has a member that it cannot be compared with.
    """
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
    """Returns whether a value is in a family, to which it is added if possible."""
    slot = (hash_words(value, 0) & fields.ID_MASK) * SLOTS >> fields.ID_BITS
    while get32(family, slot) != value:
        if get32(family, slot) == 0:
            return add_member(context, family, slot, value)
        slot = (slot or SLOTS) - 1
    return True


@inlined
def choose_family(context, value):
    """Returns the number of the family to try. Values that begin alike are often comparable."""
    keys = domain_of(context, value) if is_function(value) else 0
    first = class_of(get32(items_of(context, value), 0)) if length_of(context, value) else 0
    return hash_words(keys, first) & fields.FAMILY_COUNT - 1


@inlined
def share_family(context, elements, value):
    """Tries to put a value and all elements of a set into one family; returns whether they are."""
    number = choose_family(context, value)
    family = context + fields.FAMILIES + fields.FAMILY_BYTES * number
    if get32(family, MEMBERS) == CLOSED or load(context, fields.STATUS):
        return False
    # Members never leave a family, so the cache can note that all elements of this set are in it.
    entry = quick_entry(context, elements, number, fields.IN_FAMILY)
    if not read_cache(entry, elements, number, fields.IN_FAMILY):
        for position in range(length_of(context, elements)):
            if not enter_family(context, family, get32(items_of(context, elements), position)):
                return False
        write_cache(context, entry, elements, number, fields.IN_FAMILY, fields.TRUE)
    return enter_family(context, family, value)


@called
def check_neighbours(context, elements, value):
    """Raises a doubt if a set or function cannot be compared with the elements of a set.

    If any element clashes with it, one of its neighbours in the order does. So it is enough to run
    a binary search, whose comparisons raise the doubt.
    """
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
