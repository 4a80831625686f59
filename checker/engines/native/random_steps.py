"""The hot loop of `simulate`: random walks by the compiled functions of a spec.

First an action is chosen among those that are possible, by weight, then one of its steps.  So an action with many parameters is
not more frequent.  Steps that change nothing are left out.  The walk with number n depends on the seed and n alone.
"""

import numpy as np
from numba import njit

from .instructions import call2, call3, call5, load, lowest, store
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
from .table import HALF, HELPER, LOW, PART, copy, scatter, unlike
from .table import SEED as GOLDEN

ATTEMPTS = 64  # to find a step that changes something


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


@njit(**PART)
def successor(q, drawn):
    """The index of a random successor; -1 if the bound has cut all steps.  Counts the step for its action."""
    stats, weights = q[STATS], q[WEIGHTS]
    total = np.int64(0)
    for i in range(q[ACTIONS]):
        if load(stats, i):
            total += load(weights, i)
    if total == 0:
        return np.int64(-1)
    left, first = below(drawn >> HALF, total), np.int64(0)
    for i in range(q[ACTIONS]):
        steps = load(stats, i)
        if steps:
            left -= load(weights, i)
            if left < 0:
                store(q[TAKEN], i, load(q[TAKEN], i) + 1)
                return first + below(drawn & LOW, steps)
            first += steps
    return np.int64(-1)


@njit(**PART)
def change(q, n):
    """The index of a random successor that differs from the state; -1 if none was found."""
    width = 8 * q[WORDS]
    for attempt in range(ATTEMPTS if n else 0):
        drawn = scatter(np.uint64(q[DRAWN]) + GOLDEN)
        q[DRAWN] = np.int64(drawn)
        chosen = successor(q, drawn)
        if chosen < 0 or unlike(q[ROW], q[OUT] + width * chosen, q[WORDS]):
            return chosen
        if attempt == 0:
            other = np.int64(0)
            while other < n and not unlike(q[ROW], q[OUT] + width * other, q[WORDS]):
                other += 1
            if other == n:
                break
    return np.int64(-1)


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
        for i in range(q[ACTIONS]):
            store(stats, i, 0)
        for i in range(4):
            store(event, i, 0)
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
        chosen = change(q, n)
        if chosen < 0:
            q[AT], q[WALK] = -1, q[WALK] + 1
            continue
        copy(row, q[BEFORE], words)
        copy(out + 8 * words * chosen, row, words)
        q[AT] += 1
        q[STEPS] += 1
        if q[AT] > q[LONGEST]:
            q[LONGEST] = q[AT]
