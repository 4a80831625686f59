"""The least permutation of a state of ids.

A permutation is an interned function of model values. Variables are compared one by one, and only
the permutations that are still tied go on to the next. These are an interned set, so one
lookup in the cache handles a variable, however large the group is.
"""

import numpy as np
from numba import njit

from ..instructions import get32, load, put32, store
from ..table import CALLED, INLINED
from . import heap_fields as h
from .store import compare, find_position, first_difference, intern, intern_set, push_items
from .values import (
    domain_of,
    hash_words,
    is_sequence,
    is_set,
    items_of,
    length_of,
    push_id,
    scan,
    upper_id,
)

LENIENT = np.int64(1)
MAX_SMALL_LENGTH = 4  # longer values are likely to be new, so they are renamed last


@njit(**INLINED)
def rename_entry(c, value, permutation):
    """The address of an entry in the cache of `rename`: its arguments, and its result."""
    return c + h.RENAME_CACHE + (hash_words(value, permutation) & h.RENAME_CACHE_BYTES - 16)


@njit(**INLINED)
def recall_image(c, value, permutation):
    """The image of a value if it is at hand; else 0."""
    if value & 3:
        if value & 1 or value & h.CLASS_MASK < h.MODEL_VALUE:
            return value
        moved = domain_of(c, permutation)
        position = scan(items_of(c, moved), length_of(c, moved), value)
        return (
            get32(items_of(c, permutation), position) if position < length_of(c, moved) else value
        )
    entry = rename_entry(c, value, permutation)
    return load(entry, 1) if load(entry, 0) == value | permutation << 32 else np.int64(0)


@njit("int64(int64, int64, int64)", **CALLED)
def rename_object(c, value, permutation):
    if load(c, h.STATUS):
        return np.int64(0)
    first = load(c, h.STACK)
    items = items_of(c, value)
    n = length_of(c, value)
    if is_set(value):
        for index in range(n):
            item = get32(items, index)
            push_id(c, recall_image(c, item, permutation) or rename_object(c, item, permutation))
        is_same = first_difference(first, items, n) >= n
        result = value if is_same else intern_set(c, first, LENIENT)
    else:
        keys = domain_of(c, value)
        domain = recall_image(c, keys, permutation) or rename_object(c, keys, permutation)
        store(c, h.STACK, first + 4 * n)
        for index in range(n):
            key = get32(items_of(c, keys), index)
            key = recall_image(c, key, permutation) or rename_object(c, key, permutation)
            position = index
            if get32(items_of(c, domain), index) != key:
                position = max(find_position(c, domain, key), 0)
            item = get32(items, index)
            item = recall_image(c, item, permutation) or rename_object(c, item, permutation)
            put32(first, position, item)
        is_same = domain == keys and first_difference(first, items, n) >= n
        result = value if is_same or load(c, h.STATUS) else intern(c, first, domain)
    store(c, h.STACK, first)
    if load(c, h.STATUS):
        return np.int64(0)
    entry = rename_entry(c, value, permutation)
    store(entry, 0, value | permutation << 32)
    store(entry, 1, result)
    return result


@njit(**INLINED)
def rename(c, value, permutation):
    if permutation == load(load(c, h.HEAP), h.IDENTITY):
        return value
    return recall_image(c, value, permutation) or rename_object(c, value, permutation)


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
    if load(c, h.STACK) - first == 4 * length_of(c, tied):
        store(c, h.STACK, first)
        return least | tied << 32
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
    if length_of(c, tied) == 1:
        return rename(c, value, get32(items_of(c, tied), 0)) | tied << 32
    # A variable may have the value of an element, so its entries differ by the lowest bit.
    key = tied | 1
    entry = least_entry(c, value, key)
    if load(entry, 0) == value | key << 32:
        return load(entry, 1)
    if is_long(c, value) and not is_sequence(c, value):
        elements = value if is_set(value) else domain_of(c, value)
        tied = narrow_by_elements(c, elements, tied, is_exact)
    return remember_least(c, value, key, find_least(c, value, tied, is_exact))


@njit(**CALLED)
def canonicalise(c, state, out, is_exact):
    """Writes the same permutation of a state for every state of its orbit.

    Variables that the view does not read may be left out.

    is_exact: it must be the least in TLC's order. Otherwise ids are compared, and short values
        come first; a permutation changes no length.
    """
    heap = load(c, h.HEAP)
    tied = load(heap, h.GROUP)
    postponed = load(c, h.STACK)
    for rank in range(load(heap, h.RANKED_VARIABLES)):
        index = load(load(heap, h.VARIABLE_ORDER), rank)
        if index & h.HIDDEN and length_of(c, tied) == 1:
            continue
        index &= h.ID_MASK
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
