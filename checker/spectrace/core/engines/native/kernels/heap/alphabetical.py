"""Reorders a TLA+ value alphabetically, so that `TLCFP` can hash a text that depends only on it.

The heap keeps the elements of a set and the keys of a function in TLC's order, in which strings and
model values are ranked by when they were first seen. So `{"a", "b"}` may be stored as "b", "a".
`hash_value` in scalars.py needs the text that `printing.show` gives when it has no such ranking,
with these names in alphabetical order.

`alphabetise` builds that copy recursively, out of ordinary heap objects (values.py). The copy is
only for writing its text. It is no valid value, since all other operators rely on TLC's order.
"""

import numpy as np
from numba import njit

from ..instructions import get32, load, put32, store
from ..table import CALLED, called, inlined
from . import heap_fields as fields
from .intrinsics import frame_address
from .store import (
    BOOLEANS,
    FUNCTIONS,
    NUMBERS,
    cache_entry,
    compare,
    first_difference,
    intern,
    kind_rank,
    read_cache,
    write_cache,
)
from .values import (
    class_of,
    content_of,
    domain_of,
    is_function,
    is_object,
    items_of,
    length_of,
    raise_doubt,
    scan,
    skip_ids,
)

TAG = np.int64(fields.ALPHABETICAL)


@inlined
def compare_texts(context, left, right):
    first, first_length = content_of(context, fields.TEXTS, left)
    second, second_length = content_of(context, fields.TEXTS, right)
    shorter = min(first_length, second_length)
    position = first_difference(first, second, shorter)
    if position >= shorter:
        return first_length - second_length
    return get32(first, position) - get32(second, position)


@called
def compare_sorted(context, left, right):
    """Like `compare`, for two different results of `alphabetise`."""
    # A loop instead of recursion: two objects of one length are ordered like their domains if these
    # differ, and else like their first different items.
    while True:
        kind = kind_rank(class_of(left))
        if kind != kind_rank(class_of(right)):
            return kind - kind_rank(class_of(right))
        if BOOLEANS <= kind <= NUMBERS:
            return compare(context, left, right)
        if kind < FUNCTIONS:
            return compare_texts(context, left, right)
        n = length_of(context, left)
        if n != length_of(context, right):
            return n - length_of(context, right)
        if kind == FUNCTIONS and domain_of(context, left) != domain_of(context, right):
            left, right = domain_of(context, left), domain_of(context, right)
        position = first_difference(items_of(context, left), items_of(context, right), n)
        left = get32(items_of(context, left), position)
        right = get32(items_of(context, right), position)


@njit("int64(int64, int64)", **CALLED)
def alphabetise(context, value):
    """Returns the id of a copy of a value in which all sets and domains are sorted by text.

    If the value is nested too deeply, it raises a doubt, which leaves the work to the reference
    evaluator.
    """
    if not is_object(value) or load(context, fields.STATUS):
        return value
    entry = cache_entry(context, value, value, TAG)
    known = read_cache(entry, value, value, TAG)
    first, n = load(context, fields.STACK), length_of(context, value)
    is_deep = frame_address() < load(context, fields.FRAME_LIMIT)
    if known or is_deep or first > load(context, fields.STACK_END):
        return known or raise_doubt(context)
    keys = domain_of(context, value)
    domain = alphabetise(context, keys) if is_function(value) else np.int64(0)
    store(context, fields.STACK, skip_ids(first, n))
    # The items of a set (`domain` is 0) are sorted by insertion. A value of a function goes to the
    # position that its key has in the sorted domain.
    for index in range(n):
        position = index
        if domain and domain != keys:
            key = alphabetise(context, get32(items_of(context, keys), index))
            position = scan(items_of(context, domain), n, key)
        item = alphabetise(context, get32(items_of(context, value), index))
        if load(context, fields.STATUS):
            break
        while domain == 0 and position > 0:
            if compare_sorted(context, get32(first, position - 1), item) < 0:
                break
            put32(first, position, get32(first, position - 1))
            position -= 1
        put32(first, position, item)
    return write_cache(context, entry, value, value, TAG, intern(context, first, domain))
