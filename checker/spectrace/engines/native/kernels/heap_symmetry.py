"""The least permutation of a state of ids.

A permutation is an interned function of model values. Variables are compared one by one, and only
the permutations that are still tied go on to the next. These are an interned set, so one
lookup in the cache handles a variable, however large the group is.
"""

import numpy as np
from numba import njit

from . import heap_fields as h
from .heap_store import (
    cache_entry,
    compare,
    find_position,
    intern,
    intern_set,
    push_items,
    read_cache,
    write_cache,
)
from .heap_values import (
    domain_of,
    hash_words,
    is_sequence,
    is_set,
    items_of,
    length_of,
    push_id,
    upper_id,
)
from .instructions import get32, load, put32, store
from .table import CALLED, INLINED

RENAMED = np.int64(2)  # the tag in the cache of operators
LENIENT = np.int64(1)
MAX_SMALL_LENGTH = 4  # longer values are likely to be new, so they are renamed last


@njit("int64(int64, int64, int64)", **CALLED)
def rename(c, value, permutation):
    if value & 3:
        if value & 1 or value & h.CLASS_MASK < h.MODEL_VALUE:
            return value
        position = find_position(c, domain_of(c, permutation), value)
        return get32(items_of(c, permutation), position) if position >= 0 else value
    entry = cache_entry(c, value, permutation, RENAMED)
    result = read_cache(entry, value, permutation, RENAMED)
    if result or load(c, h.STATUS):
        return result
    first = load(c, h.STACK)
    items = items_of(c, value)
    n = length_of(c, value)
    if is_set(value):
        for index in range(n):
            push_id(c, rename(c, get32(items, index), permutation))
        result = intern_set(c, first, LENIENT)
    else:
        keys = domain_of(c, value)
        domain = rename(c, keys, permutation)
        store(c, h.STACK, first + 4 * n)
        for index in range(n):
            key = rename(c, get32(items_of(c, keys), index), permutation)
            position = find_position(c, domain, key)
            put32(first, max(position, 0), rename(c, get32(items, index), permutation))
        result = intern(c, first, domain)
    return write_cache(c, entry, value, permutation, RENAMED, result)


@njit(**INLINED)
def precedes(c, left, right, is_exact):
    if not is_exact:
        return left < right
    status = load(c, h.STATUS)
    order = compare(c, left, right)
    store(c, h.STATUS, status)
    return order < 0


@njit(**INLINED)
def is_long(c, value):
    return value & 3 == 0 and length_of(c, value) > MAX_SMALL_LENGTH


@njit(**CALLED)
def find_least(c, value, tied, is_exact):
    """The least image of a value, and in the upper half the permutations that give it."""
    first = load(c, h.STACK)
    least = np.int64(0)
    for index in range(length_of(c, tied)):
        permutation = get32(items_of(c, tied), index)
        image = rename(c, value, permutation)
        if index == 0 or precedes(c, image, least, is_exact):
            least = image
            store(c, h.STACK, first)
        if image == least:
            push_id(c, permutation)
    return least | intern(c, first, np.int64(0)) << 32


@njit(**INLINED)
def least_entry(c, value, tied):
    """The address of an entry in the cache of `find_least`: its arguments, and its result."""
    return c + h.LEAST_CACHE + (hash_words(value, tied) & h.LEAST_CACHE_BYTES - 16)


@njit(**INLINED)
def remember_least(c, value, tied, result):
    if load(c, h.STATUS) == 0:
        store(least_entry(c, value, tied), 0, value | tied << 32)
        store(least_entry(c, value, tied), 1, result)
    return result


@njit(**CALLED)
def narrow_by_elements(c, elements, tied, is_exact):
    """The permutations that give a set the least possible first element.

    Elements recur far more often than sets, so this rarely has to rename anything.
    """
    first = load(c, h.STACK)
    least = np.int64(0)
    for index in range(length_of(c, elements)):
        element = get32(items_of(c, elements), index)
        entry = least_entry(c, element, tied)
        result = load(entry, 1)
        if load(entry, 0) != element | tied << 32:
            result = remember_least(c, element, tied, find_least(c, element, tied, is_exact))
        image = result & h.ID_MASK
        if index == 0 or precedes(c, image, least, is_exact):
            least = image
            store(c, h.STACK, first)
        if image == least:
            push_items(c, items_of(c, upper_id(result)), length_of(c, upper_id(result)))
    return intern_set(c, first, LENIENT)


@njit(**INLINED)
def minimise(c, value, tied, is_exact):
    """Like `find_least`, through the cache."""
    # A variable may have the value of an element, so its entries differ by the lowest bit.
    key = tied | 1
    entry = least_entry(c, value, key)
    if load(entry, 0) == value | key << 32:
        return load(entry, 1)
    if is_long(c, value) and length_of(c, tied) > 1 and not is_sequence(c, value):
        elements = value if is_set(value) else domain_of(c, value)
        tied = narrow_by_elements(c, elements, tied, is_exact)
    return remember_least(c, value, key, find_least(c, value, tied, is_exact))


@njit(**CALLED)
def canonicalise(c, state, out, is_exact):
    """Writes the same permutation of a state for every state of its orbit.

    is_exact: it must be the least in TLC's order. Otherwise ids are compared, and short values
        come first; a permutation changes no length.
    """
    heap = load(c, h.HEAP)
    tied = load(heap, h.GROUP)
    postponed = load(c, h.STACK)
    for rank in range(load(heap, h.VARIABLES)):
        index = load(load(heap, h.VARIABLE_ORDER), rank)
        value = get32(state, index)
        if not is_exact and is_long(c, value):
            push_id(c, index)
            continue
        result = minimise(c, value, tied, is_exact)
        put32(out, index, result)
        tied = upper_id(result)
    for address in range(postponed, load(c, h.STACK), 4):
        index = get32(address, 0)
        result = minimise(c, get32(state, index), tied, is_exact)
        put32(out, index, result)
        tied = upper_id(result)
    store(c, h.STACK, postponed)
    return 0
