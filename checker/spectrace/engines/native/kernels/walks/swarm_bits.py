"""A spec with packed states, as swarm walks see it (EXPAND, JUDGE, DESCRIBE and COMPARE)."""

import numpy as np
from numba import njit

from .. import event_fields as e
from ..instructions import call_at, get, load, lowest_bit, store
from ..kernel_code import kernel
from ..table import CALLED, INLINED, hash_row
from . import swarm_fields as f
from .swarm_calls import add_fact, mix


@kernel("int64(int64[::1], int64)")
def expand_bits(q, row):
    event = q[f.EVENT]
    counts = q[f.COUNTS]
    for word in range(e.EVENT_WORDS):
        store(event, word, 0)
    n = call_at(q[f.SUCCESSORS], row, q[f.OUT], q[f.CAP], counts, event)
    if n > q[f.CAP]:
        q[f.NEED] = n
        return f.BUFFER_FULL
    if load(event, e.ERROR_SITE):
        q[f.WHICH] = load(event, e.ERROR_SITE) - 1
        return f.OVERFLOWING_STEP if load(q[f.OVERFLOW_SITES], q[f.WHICH]) else f.FAULT
    if load(event, e.VIOLATED):
        q[f.WHICH] = lowest_bit(load(event, e.VIOLATED))
        return f.STEP
    if n == 0 and load(event, e.CUT) == 0 and load(event, e.NO_DEADLOCK) == 0 and q[f.DEADLOCK]:
        return f.DEADLOCKED
    stuttered = q[f.STUTTERED]
    for action in range(q[f.ACTIONS]):  # the upper half counts the stuttering steps
        store(stuttered, action, load(stuttered, action) | load(counts, action) >> 32)
        store(counts, action, load(counts, action) & 0xFFFFFFFF)
    return f.FINE


@njit(**CALLED)
def record_reached(q, hits):
    """Records that these predicates are true after AT steps."""
    least = q[f.LEAST_STEPS]
    q[f.UNREACHED] &= ~hits
    while hits:
        store(least, lowest_bit(hits), min(load(least, lowest_bit(hits)), q[f.AT]))
        hits &= hits - 1
    q[f.MAX_LEAST] = 0
    reached = q[f.WATCH] & ~q[f.UNREACHED]
    while reached:
        q[f.MAX_LEAST] = max(q[f.MAX_LEAST], load(least, lowest_bit(reached)))
        reached &= reached - 1


@njit(**INLINED)
def find_wanted(q):
    """The WATCH predicates that have not been reached in as few as AT steps."""
    wanted = q[f.UNREACHED]
    reached = q[f.WATCH] & ~wanted if q[f.AT] < q[f.MAX_LEAST] else 0
    while reached:
        bit = lowest_bit(reached)
        wanted |= np.int64(q[f.AT] < load(q[f.LEAST_STEPS], bit)) << bit
        reached &= reached - 1
    return wanted


@kernel("int64(int64[::1], int64, int64)")
def judge_bits(q, row, before):
    q[f.HASH] = mix(hash_row(row, q[f.WORDS]))
    wanted = q[f.STOP] | find_wanted(q)
    if before:
        wanted &= call_at(q[f.TOUCHED], row, before)
    hits = call_at(q[f.CHECK], row, before, wanted) if wanted else 0
    if hits & q[f.WATCH]:
        record_reached(q, hits & q[f.WATCH])
    if hits & q[f.OVERFLOWING]:
        q[f.WHICH] = lowest_bit(hits & q[f.OVERFLOWING])
        return f.OVERFLOWING_PREDICATE
    if hits & q[f.STOP]:
        q[f.WHICH] = lowest_bit(hits & q[f.STOP])
        return f.PREDICATE
    return f.FINE


@njit(**INLINED)
def read_part(part, row):
    """The bits of a part; if they are several words, a hash of these that is 0 if they all are."""
    word = load(part, f.PART_WORD)
    bits = load(part, f.PART_BITS)
    if bits <= 64:
        shifted = get(row, word) >> np.uint64(load(part, f.PART_SHIFT))
        return np.int64(shifted & ~np.uint64(0) >> np.uint64(64 - bits))
    value = np.int64(0)
    for index in range(word, word + bits // 64):
        value = (mix(value) if value else 0) + load(row, index) * (2 * (index - word) + 1)
    return value


@kernel("int64(int64[::1], int64, int64)")
def describe_bits(q, row, features):
    n = np.int64(0)
    while features:
        feature = lowest_bit(features)
        features &= features - 1
        for index in range(load(q[f.PART_ENDS], feature), load(q[f.PART_ENDS], feature + 1)):
            part = q[f.PARTS] + 8 * f.PART_WORDS * index
            place = feature << f.GROUP_BITS | load(part, f.PART_GROUP)
            salt = load(part, f.PART_SALT)
            value = read_part(part, row)
            if load(part, f.PART_KIND) == f.MASK:
                while value:
                    n = add_fact(q, n, place, mix(salt + lowest_bit(value)))
                    value &= value - 1
            elif value:  # so the size of a scalar says whether it has its first value
                n = add_fact(q, n, place, mix(salt + value))
    return n


@kernel("int64(int64[::1], int64, int64)")
def compare_bits(q, row, other):
    features = np.int64(0)
    groups = np.int64(0)
    ends = q[f.READER_ENDS]
    for word in range(q[f.WORDS]):
        changes = load(row, word) ^ load(other, word)
        if changes:
            for index in range(load(ends, word), load(ends, word + 1)):
                is_changed = -np.int64(changes & load(q[f.READERS], 3 * index) != 0)
                features |= is_changed & load(q[f.READERS], 3 * index + 1)
                groups |= is_changed & load(q[f.READERS], 3 * index + 2)
    q[f.CHANGED] = features
    return groups
