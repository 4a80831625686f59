"""The hot loop of `simulate`: random walks by the compiled functions of a spec.

First an action is chosen among those that can change the state, by weight, then one of its steps that do.  So an action with many
parameters is not more frequent.  The walk with number n depends on the seed and n alone.
"""

import numpy as np
from numba import njit

from .instructions import call2, call3, call5, get, load, lowest, put, store
from .kernel_code import kernel
from .random_fields import (
    ACTIONS,
    AT,
    BEFORE,
    BEST,
    CAP,
    CHECK,
    DEADLOCK,
    DEPTH,
    DONE,
    DRAWN,
    EVENT,
    EVER,
    EXPAND,
    FAULT,
    HALT,
    HALTED,
    INITIAL,
    INITIALS,
    LONGEST,
    NARROW,
    NEED,
    OUT,
    PREDICATE,
    RECORD,
    ROW,
    SEED,
    STATS,
    STEP,
    STEPS,
    STOP,
    STUCK,
    SUMS,
    TAKEN,
    TOUCHED,
    UNREACHED,
    WALK,
    WATCH,
    WEIGHTS,
    WHICH,
    WORDS,
    WORST,
)
from .table import HALF, HELPER, LOW, PART, copy, scatter
from .table import SEED as GOLDEN


@njit(**HELPER)
def below(bits, n):
    """A number from 0 to n - 1, from 32 random bits."""
    return np.int64((bits * np.uint64(n)) >> HALF)


@njit(**PART)
def note_reached(q, seen):
    """Records predicates that this walk has reached, and in how few steps."""
    q[UNREACHED] &= ~seen
    while seen:
        k = lowest(seen)
        seen &= seen - 1
        if load(q[BEST], k) > q[AT]:
            store(q[BEST], k, q[AT])
    worst, rest = np.int64(0), q[WATCH]
    while rest:
        k = lowest(rest)
        rest &= rest - 1
        if load(q[BEST], k) > worst:
            worst = load(q[BEST], k)
    q[WORST] = worst


@njit(**HELPER)
def choose(q):
    """The index of a random successor; -1 if there is none, or all have the weight 0.  Counts the step for its action.

    No branch depends on which actions are possible: in a random walk the processor could not predict it."""
    actions, stats, weights, sums, ever = q[ACTIONS], q[STATS], q[WEIGHTS], q[SUMS], q[EVER]
    total = np.uint64(0)  # the sum of the weights in the upper half, of the successors in the lower one
    for i in range(actions):
        put(sums, i, total)
        put(ever, i, get(ever, i) | get(stats, i))
        steps = get(stats, i) & LOW
        total += steps | (get(weights, i) & ((np.uint64(0) - steps) >> HALF)) << HALF
    if total >> HALF == 0:
        return np.int64(-1)
    drawn = scatter(np.uint64(q[DRAWN]) + GOLDEN)
    q[DRAWN] = np.int64(drawn)
    point, action = np.uint64(below(drawn >> HALF, total >> HALF)) << HALF | LOW, np.int64(-1)
    for i in range(actions):
        action += np.int64(get(sums, i) <= point)
    store(q[TAKEN], action, load(q[TAKEN], action) + 1)
    return np.int64(get(sums, action) & LOW) + below(drawn & LOW, get(stats, action) & LOW)


@kernel("int64(int64[::1], int64)")
def wander(q, last):
    """Goes on with the current walk, and with the next ones up to number `last`.  Returns why it stopped."""
    words, row, out, event, stats = q[WORDS], q[ROW], q[OUT], q[EVENT], q[STATS]
    while True:
        if load(q[HALT], 0):
            return HALTED
        if q[AT] < 0:
            if q[WALK] == last:
                return DONE
            drawn = scatter(np.uint64(q[SEED]) + np.uint64(q[WALK] + 1) * GOLDEN)
            copy(q[INITIAL] + 8 * words * below(drawn >> HALF, q[INITIALS]), row, words)
            q[DRAWN], q[AT] = np.int64(drawn), 0
        if q[RECORD]:
            copy(row, q[RECORD] + 8 * words * q[AT], words)
        if q[AT]:  # the wanted predicates were false in the previous state
            wanted = q[STOP] | q[UNREACHED] if q[AT] < q[WORST] else q[STOP]
            seen = call2(q[TOUCHED], row, q[BEFORE]) & wanted
            seen = call3(q[CHECK], row, q[BEFORE], seen) if seen else seen
        else:
            q[UNREACHED] = q[WATCH]
            seen = call3(q[CHECK], row, 0, q[STOP] | q[WATCH])
        if seen & q[WATCH]:
            note_reached(q, seen & q[WATCH])
        if seen & q[STOP]:
            q[WHICH] = lowest(seen & q[STOP])
            return PREDICATE
        if q[AT] == q[DEPTH]:
            q[AT], q[WALK] = -1, q[WALK] + 1
            continue
        store(event, 0, 0)  # words 1 and 2 are 0 until something is found; word 3 is always written
        n = call5(q[EXPAND], row, out, q[CAP], stats, event)
        if n > q[CAP]:
            q[NEED] = n
            return NARROW
        if load(event, 1):
            q[WHICH] = load(event, 1) - 1
            return FAULT
        if load(event, 2):
            q[WHICH] = lowest(load(event, 2))
            return STEP
        if n == 0 and load(event, 0) == 0 and load(event, 3) == 0 and q[DEADLOCK]:
            return STUCK
        chosen = choose(q)
        if chosen < 0:
            q[AT], q[WALK] = -1, q[WALK] + 1
            continue
        copy(row, q[BEFORE], words)
        copy(out + 8 * words * chosen, row, words)
        q[AT] += 1
        q[STEPS] += 1
        if q[AT] > q[LONGEST]:
            q[LONGEST] = q[AT]
