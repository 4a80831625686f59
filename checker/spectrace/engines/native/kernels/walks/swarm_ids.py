"""A TLA+ model with rows of ids, as swarm walks see it (EXPAND, JUDGE, DESCRIBE and COMPARE).

Ids depend on the order in which threads build values, so facts are hashes of contents.
"""

import numpy as np
from numba import njit

from ..heap import heap_fields as h
from ..heap.values import domain_of, is_function, is_sequence, is_set, items_of, length_of
from ..instructions import call_at, get32, load, lowest_bit, store
from ..kernel_code import kernel
from ..table import CALLED, INLINED, differ
from . import swarm_fields as f
from .swarm_calls import add_fact, mix


@njit(**INLINED)
def is_halted(c):
    heap = load(c, h.HEAP)
    return load(heap, h.HALT) != 0 or load(heap, h.FULL) != 0


@njit(**INLINED)
def sort_by_action(q, row, n):
    """Fills COUNTS and ORDER with those of the n successors that change the state."""
    c = q[f.CONTEXT]
    heap = load(c, h.HEAP)
    labels = q[f.LABELS]
    counts = q[f.COUNTS]
    key_bytes = 8 * load(heap, h.KEY_WORDS)
    # If the model reads the level, every step changes something.
    may_stutter = not (load(heap, h.SKIPS_STUTTERING) or load(heap, h.HAS_LEVEL))
    for action in range(q[f.ACTIONS]):
        store(counts, action, 0)
    for index in range(n):
        successor = q[f.OUT] + 8 * q[f.WORDS] * index
        action = load(labels, index) - 1
        if may_stutter and is_same(c, row + key_bytes, successor + key_bytes):
            action = -1
        store(labels, index, action)
        if action >= 0:
            store(counts, action, load(counts, action) + 1)
    starts = load(c, h.FIRED) + 8  # its counters are not needed after this loop
    total = 0
    for action in range(q[f.ACTIONS]):
        if load(starts, action) and not load(counts, action):  # it stutters, or is cut
            store(q[f.STUTTERED], action, 1)
        store(starts, action, total)
        total += load(counts, action)
    for index in range(n):
        action = load(labels, index)
        if action >= 0:
            store(q[f.ORDER], load(starts, action), index)
            store(starts, action, load(starts, action) + 1)


@njit(**INLINED)
def is_same(c, state, other):
    """Do two states agree, apart from their levels?"""
    heap = load(c, h.HEAP)
    variables = load(heap, h.VARIABLES)
    is_last_same = get32(state, variables - 1) == get32(other, variables - 1)
    return is_last_same and differ(state, other, variables // 2) == 0


@kernel("int64(int64[::1], int64)")
def expand_ids(q, row):
    c = q[f.CONTEXT]
    store(c, h.REPORTED, 0)
    store(c, h.UNCHECKED, 0)
    store(c, h.LABELS, q[f.LABELS])
    n = call_at(q[f.LIST_STEPS], c, row, q[f.OUT], q[f.CAP])
    store(c, h.LABELS, 0)
    if is_halted(c):
        return f.HALTED
    if n < 0:
        return f.FAULT
    if n > q[f.CAP]:
        q[f.NEED] = n
        return f.BUFFER_FULL
    if load(c, h.VIOLATED):
        return f.STEP
    if load(c, h.GENERATED) == 0 and q[f.DEADLOCK]:
        return f.DEADLOCKED
    sort_by_action(q, row, n)
    return f.FINE


@njit(**CALLED)
def compute_hash(q, value):
    """The sum of a hash of each atom and number in a value together with its position."""
    c = q[f.CONTEXT]
    stack = q[f.STACK]
    store(stack, 0, value)
    store(stack, 1, 0)
    pending = 1
    total = np.int64(0)
    while pending:
        pending -= 1
        value = load(stack, 2 * pending)
        position = load(stack, 2 * pending + 1)
        if value & 3:
            total += mix(position + value)
            continue
        total += mix(position + (value & h.FUNCTION))
        if is_function(value) and not is_sequence(c, value):
            store(stack, 2 * pending, domain_of(c, value))
            store(stack, 2 * pending + 1, mix(position + 1))
            pending += 1
        for index in range(min(length_of(c, value), f.MAX_PENDING - pending)):
            store(stack, 2 * pending, get32(items_of(c, value), index))
            store(stack, 2 * pending + 1, mix(position - index))
            pending += 1
    return total


@njit(**INLINED)
def hash_value(q, value):
    if value & 3:
        return value
    entry = q[f.HASHES] + 16 * (mix(value) & f.HASH_CACHE - 1)
    if load(entry, 0) != value:
        store(entry, 0, value)
        store(entry, 1, compute_hash(q, value))
    return load(entry, 1)


@kernel("int64(int64[::1], int64, int64)")
def judge_ids(q, row, _before):
    c = q[f.CONTEXT]
    heap = load(c, h.HEAP)
    q[f.HASH] = 0
    for variable in range(load(heap, h.VARIABLES)):
        value = np.int64(get32(row + 8 * load(heap, h.KEY_WORDS), variable))
        q[f.HASH] = mix(q[f.HASH] + hash_value(q, value))
    store(c, h.REPORTED, 0)
    is_violated = call_at(q[f.SCREEN], row, 0, 1, q[f.MEMO])
    if is_halted(c):
        return f.HALTED
    return f.PREDICATE if is_violated else f.FINE


@njit(**CALLED)
def describe_value(q, n, place, salt, value):
    """Appends a fact for each item of a collection, or else one for the value."""
    c = q[f.CONTEXT]
    if value & 3:
        return add_fact(q, n, place, mix(salt + value))
    has_keys = not is_set(value) and not is_sequence(c, value)
    for index in range(length_of(c, value)):
        hashed = mix(salt + hash_value(q, get32(items_of(c, value), index)))
        if has_keys:
            key = get32(items_of(c, domain_of(c, value)), index)
            hashed = mix(hashed + hash_value(q, key))
        n = add_fact(q, n, place, hashed)
    return n


@njit(**INLINED)
def follow(c, value, part, position):
    """The item at the path that starts at this position of a part, and the position of its end."""
    while load(part, position) >= 0:
        if is_function(value) and load(part, position) < length_of(c, value):
            value = np.int64(get32(items_of(c, value), load(part, position)))
        position += 1
    return value, position


@kernel("int64(int64[::1], int64, int64)")
def describe_ids(q, row, features):
    c = q[f.CONTEXT]
    state = row + 8 * load(load(c, h.HEAP), h.KEY_WORDS)
    n = np.int64(0)
    while features:
        feature = lowest_bit(features)
        features &= features - 1
        place = feature << f.GROUP_BITS
        for index in range(load(q[f.PART_ENDS], feature), load(q[f.PART_ENDS], feature + 1)):
            part = q[f.PARTS] + 8 * f.PART_WORDS * index
            salt = mix(index)
            value, position = follow(
                c, np.int64(get32(state, load(part, f.PART_VARIABLE))), part, 1
            )
            if load(part, position) == f.END or not is_function(value):
                n = describe_value(q, n, place | f.COMMON, salt, value)
                continue
            for item in range(length_of(c, value)):
                inner, _ = follow(c, np.int64(get32(items_of(c, value), item)), part, position + 1)
                n = describe_value(q, n, place | 1 + item % (q[f.GROUPS] - 1), salt, inner)
    return n


@njit(**INLINED)
def compare_part(q, part, state, other):
    """The mask of the groups in which a part differs."""
    c = q[f.CONTEXT]
    variable = load(part, f.PART_VARIABLE)
    if get32(state, variable) == get32(other, variable):
        return np.int64(0)
    old, position = follow(c, np.int64(get32(state, variable)), part, 1)
    new, _ = follow(c, np.int64(get32(other, variable)), part, 1)
    is_each = load(part, position) == f.EACH and is_function(old) and is_function(new)
    if not is_each or length_of(c, old) != length_of(c, new):
        return np.int64(old != new) << f.COMMON
    groups = np.int64(0)
    for item in range(length_of(c, old)):
        before, _ = follow(c, np.int64(get32(items_of(c, old), item)), part, position + 1)
        after, _ = follow(c, np.int64(get32(items_of(c, new), item)), part, position + 1)
        groups |= np.int64(before != after) << 1 + item % (q[f.GROUPS] - 1)
    return groups


@kernel("int64(int64[::1], int64, int64)")
def compare_ids(q, row, other):
    key_bytes = 8 * load(load(q[f.CONTEXT], h.HEAP), h.KEY_WORDS)
    groups = np.int64(0)
    q[f.CHANGED] = 0
    for feature in range(q[f.FEATURES]):
        for index in range(load(q[f.PART_ENDS], feature), load(q[f.PART_ENDS], feature + 1)):
            part = q[f.PARTS] + 8 * f.PART_WORDS * index
            changed = compare_part(q, part, row + key_bytes, other + key_bytes)
            groups |= changed
            q[f.CHANGED] |= np.int64(changed != 0) << feature
    return groups
