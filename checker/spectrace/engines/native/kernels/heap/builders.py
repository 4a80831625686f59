"""The longer loops of operators.py, which build subsets and functions on the stack."""

import numpy as np
from numba import njit

from ..instructions import get32, load, put32, store
from ..table import CALLED, INLINED
from . import heap_fields as h
from .store import find_position, intern, push_items
from .values import domain_of, is_set, items_of, length_of, push_id, raise_doubt

NO_DOMAIN = np.int64(0)


@njit(**CALLED)
def push_subsets(c, elements, size):
    """Pushes the subsets of one size in TLC's order.

    With the first element as the highest bit, their masks descend in that order.
    """
    n = length_of(c, elements)
    absent = (1 << (n - size)) - 1
    while absent < 1 << n:
        subset = load(c, h.STACK)
        for position in range(n):
            if absent >> (n - 1 - position) & 1 == 0:
                push_id(c, get32(items_of(c, elements), position))
        push_id(c, intern(c, subset, NO_DOMAIN))
        if absent == 0:
            break
        lowest = absent & -absent  # the next mask with as many bits
        carried = absent + lowest
        absent = carried | ((absent ^ carried) >> 2) // lowest


@njit(**CALLED)
def enumerate_functions(c, first, domain):
    """All functions on a domain whose values are from the sets on the stack."""
    n = (load(c, h.STACK) - first) >> 2
    total = np.int64(1)
    for position in range(n):
        choices = get32(first, position)
        if not is_set(choices):
            raise_doubt(c)
            break
        total = min(total * length_of(c, choices), h.MAX_ITEMS + 1)
    if total > h.MAX_ITEMS or load(c, h.STATUS):
        store(c, h.STACK, first)
        return raise_doubt(c)
    functions = load(c, h.STACK)
    for number in range(total):
        values = load(c, h.STACK)
        rest = np.uint32(number)
        for position in range(n - 1, -1, -1):
            choices = get32(first, position)
            size = np.uint32(length_of(c, choices))
            put32(values, position, get32(items_of(c, choices), np.int64(rest % size)))
            rest = np.uint32(rest // size)
        store(c, h.STACK, values + 4 * n)
        push_id(c, intern(c, values, domain))
    result = intern(c, functions, NO_DOMAIN)
    store(c, h.STACK, first)
    return result


@njit(**INLINED)
def push_extended(c, function, single, domain):
    """Pushes the values of a function, and among them that of one new key."""
    position = find_position(c, domain, get32(items_of(c, domain_of(c, single)), 0))
    push_items(c, items_of(c, function), position)
    push_id(c, get32(items_of(c, single), 0))
    push_items(c, items_of(c, function) + 4 * position, length_of(c, function) - position)


@njit(**INLINED)
def push_merged(c, left, right, domain):
    in_left = np.int64(0)
    in_right = np.int64(0)
    for position in range(length_of(c, domain)):
        key = get32(items_of(c, domain), position)
        value = np.int64(0)
        if has_key_at(c, right, in_right, key):
            value = get32(items_of(c, right), in_right)
            in_right += 1
        if has_key_at(c, left, in_left, key):
            value = get32(items_of(c, left), in_left)
            in_left += 1
        push_id(c, value)


@njit(**INLINED)
def has_key_at(c, function, position, key):
    keys = items_of(c, domain_of(c, function))
    return position < length_of(c, function) and get32(keys, position) == key
