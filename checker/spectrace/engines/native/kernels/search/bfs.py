"""The inner loops of the native search with one thread.

Every kernel takes an array `p` of the fields in fields.py: addresses, sizes and counters. It
returns to Python when its budget is spent, a level ends, or it needs more memory.

A state is a row of `WORDS` words. `ARENA` holds all rows in breadth-first order, and is also the
queue. `PARENTS` holds the number of each state's predecessor. `TABLE` finds rows (table.py).
"""

import numpy as np
from numba import njit

from .. import fields as f
from ..event_fields import CUT
from ..instructions import call_at, get, load, store
from ..kernel_code import kernel
from ..table import CALLED, INLINED, LOW, differ, hash_row, is_less
from .expansion import canonise, expand_batch
from .insertion import find_slot, hash_all, insert_batch


@kernel("int64(int64[::1], int64, int64, int64, int64)")
def sweep(p, check, want, first, last):
    """The mask of the predicates that `check` finds true in some of the states first..last-1.

    It ends early once all of `want` are found.
    """
    hit = 0
    for state in range(first, last):
        if load(p[f.HALT], 0):
            break
        hit |= call_at(check, p[f.ARENA] + 8 * p[f.WORDS] * state, 0, want & ~hit)
        if hit & want == want:
            break
    return hit


# the search


@njit(**INLINED)
def save_counters(p):
    """Saves the counters at the end of a level."""
    counters = p[f.LEVEL_COUNTERS]
    store(counters, 0, p[f.TRANSITIONS])
    store(counters, 1, load(p[f.EVENT], CUT))
    for action in range(p[f.ACTIONS]):
        store(counters, 2 + action, load(p[f.STATS], action))


@njit(**CALLED)
def next_level(p):
    """Starts the next level, unless Python has to act first. Returns a status."""
    if (
        p[f.COUNT] - p[f.END] >= p[f.WIDE_LEVEL]
        or p[f.HAS_EVENT]
        or p[f.COUNT] == p[f.END]
        or p[f.DEPTH] == p[f.LAST]
        or p[f.ENDED] == f.MAX_ENDS
        or load(p[f.HALT], 0) != 0
    ):
        return f.LEVEL_DONE
    save_counters(p)
    store(p[f.ENDS], p[f.ENDED], p[f.COUNT])
    p[f.ENDED] += 1
    p[f.DEPTH] += 1
    p[f.END] = p[f.COUNT]
    return f.RUNNING


@kernel("int64(int64[::1])")
def explore(p):
    """Expands states, and inserts their successors. Returns why it stopped."""
    status = f.RUNNING
    while status == f.RUNNING:
        if p[f.SOURCE] == p[f.END]:
            status = next_level(p)
        elif p[f.BUDGET] <= 0 or load(p[f.HALT], 0):
            status = f.BUDGET_SPENT
        elif p[f.COUNT] + p[f.BATCH_ROWS] + p[f.CAP] > p[f.CAPACITY]:
            status = f.ARENA_FULL
        else:
            status = expand_batch(p)
            insert_batch(p, p[f.BATCH_BUFFER], p[f.BATCH_PARENTS], p[f.BATCH_FILL])
            if p[f.FULL]:
                status = f.STATE_LIMIT
    return status


@kernel("int64(int64[::1], int64, int64)")
def predecessor(p, n, target):
    """The first of the rows 0..n-1 with a step to the row `target`.

    Returns -1 if there is none or the search was halted, and -2 if the successor buffer is too
    small.
    """
    words = p[f.WORDS]
    out = p[f.OUT]
    cap = p[f.CAP]
    for state in range(n):
        if load(p[f.HALT], 0):
            break
        count = call_at(
            p[f.EXPAND], p[f.ARENA] + 8 * words * state, out, cap, p[f.STATS], p[f.EVENT]
        )
        if count > cap:
            p[f.NEED] = count
            return -2
        if p[f.CANON]:
            count = canonise(p, out, count)
        for i in range(count):
            if not differ(out + 8 * words * i, target, words):
                return state
    return -1


@kernel("int64(int64[::1], int64, int64, int64, int64)")
def least_predecessor(p, rows, count, target, least):
    """The least of the rows at an address that has a step to `target` and is less than `least`.

    -1 and -2 mean the same as for `predecessor`.
    """
    words = p[f.WORDS]
    out = p[f.OUT]
    best = -1
    for state in range(count):
        row = rows + 8 * words * state
        if not is_less(row, least, words):
            continue
        n = call_at(p[f.EXPAND], row, out, p[f.CAP], p[f.STATS], p[f.EVENT])
        if n > p[f.CAP]:
            p[f.NEED] = n
            return -2
        for i in range(n):
            after = out + 8 * words * i
            if p[f.CANON]:
                call_at(p[f.CANON], after, after, p[f.PLAN])
            if load(p[f.HALT], 0):
                return -1
            if not differ(after, target, words):
                best = state
                least = row
                break
    return best


@kernel("int64(int64[::1], int64, int64, int64)")
def absorb(p, rows, parents, count):
    """Inserts the rows at an address, from CURSOR on. Returns RUNNING when all are done."""
    batch = p[f.BATCH_ROWS]
    while p[f.CURSOR] < count:
        if load(p[f.HALT], 0):
            return f.BUDGET_SPENT
        if p[f.COUNT] + batch > p[f.CAPACITY]:
            return f.ARENA_FULL
        n = min(batch, count - p[f.CURSOR])
        first = rows + 8 * p[f.WORDS] * p[f.CURSOR]
        hash_all(p, first, n, p[f.WORDS], p[f.COMPARED])
        insert_batch(p, first, parents + 4 * p[f.CURSOR], n)
        p[f.CURSOR] += n
        if p[f.FULL]:
            return f.STATE_LIMIT
    return f.RUNNING


@kernel("int64(int64[::1], int64)")
def lookup(p, row):
    """The number of a row, or -1."""
    return np.int64(get(find_slot(p, row, hash_row(row, p[f.COMPARED])), 0) & LOW) - 1


@kernel("int64(int64[::1], int64, int64)")
def canonise_rows(p, rows, count):
    """Replaces the rows at an address by their canonical forms."""
    for i in range(count):
        if load(p[f.HALT], 0):
            break
        row = rows + 8 * p[f.WORDS] * i
        call_at(p[f.CANON], row, row, p[f.PLAN])
    return 0
