"""The loops that build TLA+ values for `SUBSET`, `[S -> T]`, Cartesian products and `@@`.

The kernels of operators.py call them. A value is a 32-bit id. A set or function is built by pushing
the ids of its items on the thread's stack, from the address `first` on; `intern` (store.py) pops
them and returns the id of the whole. The elements of a set must be pushed in TLC's order, and the
values of a function in the order of its domain. Each loop here produces that order directly, so
nothing has to be sorted.

`raise_doubt` leaves an error, or a result that is too large, to the reference evaluator in Python.
"""

import numpy as np

from ..instructions import get32, load, put32, store
from ..table import called, inlined
from . import heap_fields as fields
from .store import find_position, intern, push_items
from .values import (
    count_pushed,
    domain_of,
    is_set,
    items_of,
    length_of,
    push_id,
    raise_doubt,
    skip_ids,
)

NO_DOMAIN = np.int64(0)


@called
def push_subsets(context, elements, size):
    """Pushes the subsets of one size in TLC's order.

    A bit mask says which elements are absent, with the first element as the highest bit. These
    masks ascend in TLC's order: for {a, b, c} and the size 2, the masks 001, 010 and 100 give {a,
    b}, {a, c} and {b, c}.
    """
    n = length_of(context, elements)
    absent = (1 << (n - size)) - 1
    while absent < 1 << n:
        subset = load(context, fields.STACK)
        for position in range(n):
            if absent >> (n - 1 - position) & 1 == 0:
                push_id(context, get32(items_of(context, elements), position))
        push_id(context, intern(context, subset, NO_DOMAIN))
        if absent == 0:
            break
        lowest = absent & -absent  # Gosper's hack: the next mask with as many bits
        carried = absent + lowest
        absent = carried | ((absent ^ carried) >> 2) // lowest


@called
def enumerate_functions(context, first, domain):
    """Returns the set of all functions on a domain whose i-th value is in the i-th pushed set."""
    n = count_pushed(context, first)
    total: int = np.int64(1)
    for position in range(n):
        choices = get32(first, position)
        if not is_set(choices):
            raise_doubt(context)
            break
        total = min(total * length_of(context, choices), fields.MAX_ITEMS + 1)
    if total > fields.MAX_ITEMS or load(context, fields.STATUS):
        store(context, fields.STACK, first)
        return raise_doubt(context)
    functions = load(context, fields.STACK)
    for number in range(total):
        values = load(context, fields.STACK)
        rest = np.uint32(number)
        for position in range(n - 1, -1, -1):
            choices = get32(first, position)
            size = np.uint32(length_of(context, choices))
            put32(values, position, get32(items_of(context, choices), np.int64(rest % size)))
            rest = np.uint32(rest // size)
        store(context, fields.STACK, skip_ids(values, n))
        push_id(context, intern(context, values, domain))
    # No sorting: the last value changes fastest, and each runs through a sorted set.
    result = intern(context, functions, NO_DOMAIN)
    store(context, fields.STACK, first)
    return result


@inlined
def push_extended(context, function, single, domain):
    """Pushes the values of `function`, and at its place the value of `single`.

    `single` is a function with one key, which `function` lacks. `domain` has the keys of both.
    """
    position = find_position(
        context, domain, get32(items_of(context, domain_of(context, single)), 0)
    )
    push_items(context, items_of(context, function), position)
    push_id(context, get32(items_of(context, single), 0))
    rest = skip_ids(items_of(context, function), position)
    push_items(context, rest, length_of(context, function) - position)


@inlined
def push_merged(context, left, right, domain):
    """Pushes the values of `left @@ right`, whose domain is given. `left` wins at a common key."""
    in_left = np.int64(0)
    in_right = np.int64(0)
    for position in range(length_of(context, domain)):
        key = get32(items_of(context, domain), position)
        value = np.int64(0)
        if has_key_at(context, right, in_right, key):
            value = get32(items_of(context, right), in_right)
            in_right += 1
        if has_key_at(context, left, in_left, key):
            value = get32(items_of(context, left), in_left)
            in_left += 1
        push_id(context, value)


@inlined
def has_key_at(context, function, position, key):
    keys = items_of(context, domain_of(context, function))
    return position < length_of(context, function) and get32(keys, position) == key
