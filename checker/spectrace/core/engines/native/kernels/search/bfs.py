"""The inner loops of the breadth-first search with one thread, which ../../searching/ calls.

A state is a *row* of `WORDS` words. `ARENA` holds all rows in breadth-first order, and is also the
queue: the rows from `SOURCE` to `END` are the rest of the current level. `PARENTS` holds the number
of each state's predecessor. `TABLE` finds rows (../table.py).

Every kernel takes an array `search` of the fields in ../fields.py: addresses, sizes and counters.
The spec is present only as the addresses of compiled functions, which `call_at` calls.

`explore` is the main loop. It fills a batch with successors (expansion.py) and inserts it
(insertion.py). It returns to Python when its budget of work is spent, it needs more memory, or a
level ends at which there is something to do, such as an *event*: a violation, an error or a
deadlock. The other kernels answer queries about stored states, and find the paths of
counterexamples.
"""

import numpy as np

from .. import fields
from ..event_fields import CUT
from ..instructions import call_at, get, load, store
from ..kernel_code import kernel
from ..table import LOW, called, differ, hash_row, inlined, is_less
from .edges import note_edges
from .expansion import canonise, expand_batch
from .insertion import find_slot, hash_all, insert_batch


@kernel("int64(int64[::1], int64, int64, int64, int64)")
def sweep(search, check, want, first, last):
    """Returns the mask of the predicates that are true in some of the states first..last-1.

    A *predicate* is a condition on a state, with one bit in a mask. `check` is the compiled
    function that evaluates those in `want`. It ends early once all of them are found.
    """
    hit = 0
    for state in range(first, last):
        if load(search[fields.HALT], 0):
            break
        hit |= call_at(
            check, search[fields.ARENA] + 8 * search[fields.WORDS] * state, 0, want & ~hit
        )
        if hit & want == want:
            break
    return hit


# the search


@inlined
def save_counters(search):
    """Saves the counts of transitions at the end of a level: all, the cut ones, and by action.

    A step is *cut* if the spec's constraint excludes it. A checkpoint needs these counts without
    those of an unfinished level.
    """
    counters = search[fields.LEVEL_COUNTERS]
    store(counters, 0, search[fields.TRANSITIONS])
    store(counters, 1, load(search[fields.EVENT], CUT))
    for action in range(search[fields.ACTIONS]):
        store(counters, 2 + action, load(search[fields.STATS], action))


@called
def next_level(search):
    """Starts the next level, unless Python has to act first. Returns a status.

    Python acts if the level is wide enough for several threads, after an event or a halt, at the
    end of the search or its depth limit, and if the list of finished levels is full.
    """
    if (
        search[fields.COUNT] - search[fields.END] >= search[fields.WIDE_LEVEL]
        or search[fields.HAS_EVENT]
        or search[fields.COUNT] == search[fields.END]
        or search[fields.DEPTH] == search[fields.LAST]
        or search[fields.ENDED] == fields.MAX_ENDS
        or load(search[fields.HALT], 0) != 0
    ):
        return fields.LEVEL_DONE
    save_counters(search)
    store(search[fields.ENDS], search[fields.ENDED], search[fields.COUNT])
    search[fields.ENDED] += 1
    search[fields.DEPTH] += 1
    search[fields.END] = search[fields.COUNT]
    return fields.RUNNING


@kernel("int64(int64[::1])")
def explore(search):
    """Expands states, and inserts their successors. Returns why it stopped."""
    status = fields.RUNNING
    while status == fields.RUNNING:
        if search[fields.SOURCE] == search[fields.END]:
            status = next_level(search)
        elif search[fields.BUDGET] <= 0 or load(search[fields.HALT], 0):
            status = fields.BUDGET_SPENT
        elif (
            search[fields.COUNT] + search[fields.BATCH_ROWS] + search[fields.CAP]
            > search[fields.CAPACITY]
        ):
            status = fields.ARENA_FULL
        else:
            first = search[fields.SOURCE]
            status = expand_batch(search)
            insert_batch(
                search,
                search[fields.BATCH_BUFFER],
                search[fields.BATCH_PARENTS],
                search[fields.BATCH_FILL],
            )
            if search[fields.EDGE_LOG]:
                note_edges(search, np.int64(0), first)
            if search[fields.FULL]:
                status = fields.STATE_LIMIT
    return status


@kernel("int64(int64[::1], int64, int64)")
def predecessor(search, n, target):
    """Returns the first of the rows 0..n-1 with a step to the row at the address `target`.

    The search from disk stores no parents, and finds its paths in this way. The result is -1 if
    there is none or the search was halted, and -2 if the buffer for successors is too small.
    """
    words = search[fields.WORDS]
    out = search[fields.OUT]
    cap = search[fields.CAP]
    for state in range(n):
        if load(search[fields.HALT], 0):
            break
        count = call_at(
            search[fields.EXPAND],
            search[fields.ARENA] + 8 * words * state,
            out,
            cap,
            search[fields.STATS],
            search[fields.EVENT],
        )
        if count > cap:
            search[fields.NEED] = count
            return -2
        if search[fields.CANON]:
            count = canonise(search, out, count)
        for i in range(count):
            if not differ(out + 8 * words * i, target, words):
                return state
    return -1


@kernel("int64(int64[::1], int64, int64, int64, int64)")
def least_predecessor(search, rows, count, target, least):
    """Finds the least of `count` rows that has a step to `target` and is less than `least`.

    Returns its position; -1 and -2 mean the same as for `predecessor`.
    """
    words = search[fields.WORDS]
    out = search[fields.OUT]
    best = -1
    for state in range(count):
        row = rows + 8 * words * state
        if not is_less(row, least, words):
            continue
        n = call_at(
            search[fields.EXPAND],
            row,
            out,
            search[fields.CAP],
            search[fields.STATS],
            search[fields.EVENT],
        )
        if n > search[fields.CAP]:
            search[fields.NEED] = n
            return -2
        for i in range(n):
            after = out + 8 * words * i
            if search[fields.CANON]:
                call_at(search[fields.CANON], after, after, search[fields.PLAN])
            if load(search[fields.HALT], 0):
                return -1
            if not differ(after, target, words):
                best = state
                least = row
                break
    return best


@kernel("int64(int64[::1], int64, int64, int64)")
def absorb(search, rows, parents, count):
    """Inserts given rows with their parents, such as the initial states, from number CURSOR on.

    Returns RUNNING when all are done, and else the reason why it has stopped.
    """
    batch = search[fields.BATCH_ROWS]
    while search[fields.CURSOR] < count:
        if load(search[fields.HALT], 0):
            return fields.BUDGET_SPENT
        if search[fields.COUNT] + batch > search[fields.CAPACITY]:
            return fields.ARENA_FULL
        n = min(batch, count - search[fields.CURSOR])
        first = rows + 8 * search[fields.WORDS] * search[fields.CURSOR]
        hash_all(search, first, n, search[fields.WORDS], search[fields.COMPARED])
        insert_batch(search, first, parents + 4 * search[fields.CURSOR], n)
        search[fields.CURSOR] += n
        if search[fields.FULL]:
            return fields.STATE_LIMIT
    return fields.RUNNING


@kernel("int64(int64[::1], int64)")
def lookup(search, row):
    """The number of a row, or -1."""
    return (
        np.int64(get(find_slot(search, row, hash_row(row, search[fields.COMPARED])), 0) & LOW) - 1
    )


@kernel("int64(int64[::1], int64, int64)")
def canonise_rows(search, rows, count):
    """Replaces the rows at an address by their canonical forms."""
    for i in range(count):
        if load(search[fields.HALT], 0):
            break
        row = rows + 8 * search[fields.WORDS] * i
        call_at(search[fields.CANON], row, row, search[fields.PLAN])
    return 0
