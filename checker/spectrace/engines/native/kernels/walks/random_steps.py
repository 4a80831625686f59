"""The hot loop of `simulate`: random walks by the compiled functions of a spec.

First an action is chosen among those that can change the state, by weight, then one of its steps
that do. So an action with many parameter values is not chosen more often. Walk number n depends
only on the seed and n.
"""

import numpy as np
from numba import njit

from ..event_fields import CUT, ERROR_SITE, NO_DEADLOCK, VIOLATED
from ..instructions import call_at, get, load, lowest_bit, put, store
from ..kernel_code import kernel
from ..table import CALLED, HALF, INLINED, LOW, copy, mix_bits
from ..table import SEED as GOLDEN
from . import random_fields as f


@njit(**INLINED)
def random_below(bits, n):
    """A number from 0 to n - 1, from 32 random bits."""
    return np.int64((bits * np.uint64(n)) >> HALF)


@njit(**CALLED)
def record_reached(q, hits):
    """Records predicates that this walk has reached, and in how few steps."""
    q[f.UNREACHED] &= ~hits
    while hits:
        k = lowest_bit(hits)
        hits &= hits - 1
        if load(q[f.LEAST_STEPS], k) > q[f.AT]:
            store(q[f.LEAST_STEPS], k, q[f.AT])
    worst = np.int64(0)
    rest = q[f.WATCH]
    while rest:
        k = lowest_bit(rest)
        rest &= rest - 1
        if load(q[f.LEAST_STEPS], k) > worst:
            worst = load(q[f.LEAST_STEPS], k)
    q[f.MAX_LEAST] = worst


@njit(**INLINED)
def choose(q):
    """Chooses a random successor, counts its step, and returns its index.

    Returns -1 if there is none, or if all have the weight 0.

    No branch depends on which actions are enabled: in a random walk it would be mispredicted.
    """
    actions = q[f.ACTIONS]
    stats = q[f.STATS]
    weights = q[f.WEIGHTS]
    sums = q[f.SUMS]
    stats_union = q[f.STATS_UNION]
    # the sum of the weights in the upper half, of the successors in the lower one
    total = np.uint64(0)
    for i in range(actions):
        put(sums, i, total)
        put(stats_union, i, get(stats_union, i) | get(stats, i))
        steps = get(stats, i) & LOW
        total += steps | (get(weights, i) & ((np.uint64(0) - steps) >> HALF)) << HALF
    if total >> HALF == 0:
        return np.int64(-1)
    drawn = mix_bits(np.uint64(q[f.RANDOM]) + GOLDEN)
    q[f.RANDOM] = np.int64(drawn)
    point = np.uint64(random_below(drawn >> HALF, total >> HALF)) << HALF | LOW
    action = np.int64(-1)
    for i in range(actions):
        action += np.int64(get(sums, i) <= point)
    store(q[f.TAKEN], action, load(q[f.TAKEN], action) + 1)
    return np.int64(get(sums, action) & LOW) + random_below(drawn & LOW, get(stats, action) & LOW)


@kernel("int64(int64[::1], int64)")
def run_walks(q, last):
    """Continues the current walk, and runs the following ones before number `last`.

    Returns a status.
    """
    words = q[f.WORDS]
    row = q[f.ROW]
    out = q[f.OUT]
    event = q[f.EVENT]
    stats = q[f.STATS]
    while True:
        if load(q[f.HALT], 0):
            return f.HALTED
        if q[f.AT] < 0:
            if q[f.WALK] == last:
                return f.DONE
            drawn = mix_bits(np.uint64(q[f.SEED]) + np.uint64(q[f.WALK] + 1) * GOLDEN)
            copy(q[f.INITIAL] + 8 * words * random_below(drawn >> HALF, q[f.INITIALS]), row, words)
            q[f.RANDOM] = np.int64(drawn)
            q[f.AT] = 0
        if q[f.RECORD]:
            copy(row, q[f.RECORD] + 8 * words * q[f.AT], words)
        if q[f.AT]:  # the wanted predicates were false in the previous state
            wanted = q[f.STOP] | q[f.UNREACHED] if q[f.AT] < q[f.MAX_LEAST] else q[f.STOP]
            hits = call_at(q[f.TOUCHED], row, q[f.BEFORE]) & wanted
            hits = call_at(q[f.CHECK], row, q[f.BEFORE], hits) if hits else hits
        else:
            q[f.UNREACHED] = q[f.WATCH]
            hits = call_at(q[f.CHECK], row, 0, q[f.STOP] | q[f.WATCH])
        if hits & q[f.WATCH]:
            record_reached(q, hits & q[f.WATCH])
        if hits & q[f.STOP]:
            q[f.WHICH] = lowest_bit(hits & q[f.STOP])
            return f.PREDICATE
        if q[f.AT] == q[f.DEPTH]:
            q[f.AT] = -1
            q[f.WALK] += 1
            continue
        store(event, CUT, 0)  # the other words are still 0, or are always written
        n = call_at(q[f.EXPAND], row, out, q[f.CAP], stats, event)
        if n > q[f.CAP]:
            q[f.NEED] = n
            return f.BUFFER_FULL
        if load(event, ERROR_SITE):
            q[f.WHICH] = load(event, ERROR_SITE) - 1
            return f.FAULT
        if load(event, VIOLATED):
            q[f.WHICH] = lowest_bit(load(event, VIOLATED))
            return f.STEP
        if n == 0 and load(event, CUT) == 0 and load(event, NO_DEADLOCK) == 0 and q[f.DEADLOCK]:
            return f.DEADLOCKED
        chosen = choose(q)
        if chosen < 0:
            q[f.AT] = -1
            q[f.WALK] += 1
            continue
        copy(row, q[f.BEFORE], words)
        copy(out + 8 * words * chosen, row, words)
        q[f.AT] += 1
        q[f.STEPS] += 1
        if q[f.AT] > q[f.LONGEST]:
            q[f.LONGEST] = q[f.AT]
