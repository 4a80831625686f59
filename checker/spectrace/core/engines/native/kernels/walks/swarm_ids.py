"""Adapts a TLA+ model to swarm walks, the random walks that seek new coverage.

The walks (swarm_walks.py) know no language. They call these four kernels, or those of
swarm_bits.py:

    expand_ids      lists the successors of a state by action, and reports an error or a deadlock
    judge_ids       checks the invariants, and hashes the state
    describe_ids    lists the *facts* of a state: hashes of its details, which measure coverage
    compare_ids     finds the features and groups in which two states differ

A *feature* is a variable, or a field of one, and a *group* is what belongs to one process. A *part*
says where a feature is: a variable, and then a path of positions in nested functions. For the
second field of the record `node[n]`, that is (node, EACH, 1, END), where EACH stands for all n,
each in its own group. swarm_fields.py has the fields of `walker`, and the statuses.

A state is a *row* with a 32-bit id for each variable, perhaps after a key (../heap/heap_fields.py).
`value & 3` is true for a number or an atom, and false for a set or function. The ids of the latter
depend on the order in which threads build values, so facts are hashes of their contents. Otherwise
a seed would not reproduce its walks.
"""

import numpy as np

from ..heap import heap_fields
from ..heap.values import domain_of, is_function, is_sequence, is_set, items_of, length_of
from ..instructions import call_at, get32, load, lowest_bit, store
from ..kernel_code import kernel
from ..table import called, differ, inlined
from . import swarm_fields as fields
from .swarm_calls import add_fact, mix


@inlined
def is_halted(context):
    heap = load(context, heap_fields.HEAP)
    return load(heap, heap_fields.HALT) != 0 or load(heap, heap_fields.FULL) != 0


@inlined
def sort_by_action(walker, row, n):
    """Fills COUNTS and ORDER with the successors that change the state, by a counting sort."""
    context = walker[fields.CONTEXT]
    heap = load(context, heap_fields.HEAP)
    labels = walker[fields.LABELS]
    counts = walker[fields.COUNTS]
    key_bytes = 8 * load(heap, heap_fields.KEY_WORDS)
    # If the model reads the level, every step changes something.
    may_stutter = not (
        load(heap, heap_fields.SKIPS_STUTTERING) or load(heap, heap_fields.HAS_LEVEL)
    )
    for action in range(walker[fields.ACTIONS]):
        store(counts, action, 0)
    for index in range(n):
        successor = walker[fields.OUT] + 8 * walker[fields.WORDS] * index
        # LABELS has the action of each successor, from 1 on. It gets -1 here for a stuttering step.
        action = load(labels, index) - 1
        if may_stutter and is_same(context, row + key_bytes, successor + key_bytes):
            action = -1
        store(labels, index, action)
        if action >= 0:
            store(counts, action, load(counts, action) + 1)
    # FIRED has the steps of each action, after one other word. Once read, each counter is reused
    # for the action's start in ORDER.
    starts = load(context, heap_fields.FIRED) + 8
    total = 0
    for action in range(walker[fields.ACTIONS]):
        if load(starts, action) and not load(counts, action):  # it stutters, or is cut
            store(walker[fields.STUTTERED], action, 1)
        store(starts, action, total)
        total += load(counts, action)
    for index in range(n):
        action = load(labels, index)
        if action >= 0:
            store(walker[fields.ORDER], load(starts, action), index)
            store(starts, action, load(starts, action) + 1)


@inlined
def is_same(context, state, other):
    """Do two states have the same values? The level, which may follow these, is ignored."""
    heap = load(context, heap_fields.HEAP)
    variables = load(heap, heap_fields.VARIABLES)
    is_last_same = get32(state, variables - 1) == get32(other, variables - 1)
    return is_last_same and differ(state, other, variables // 2) == 0


@kernel("int64(int64[::1], int64)")
def expand_ids(walker, row):
    context = walker[fields.CONTEXT]
    store(context, heap_fields.REPORTED, 0)
    store(context, heap_fields.UNCHECKED, 0)
    store(context, heap_fields.LABELS, walker[fields.LABELS])
    n = call_at(walker[fields.LIST_STEPS], context, row, walker[fields.OUT], walker[fields.CAP])
    store(context, heap_fields.LABELS, 0)
    if is_halted(context):
        return fields.HALTED
    if n < 0:
        return fields.FAULT
    if n > walker[fields.CAP]:
        walker[fields.NEED] = n
        return fields.BUFFER_FULL
    if load(context, heap_fields.VIOLATED):
        return fields.STEP
    if load(context, heap_fields.GENERATED) == 0 and walker[fields.DEADLOCK]:
        return fields.DEADLOCKED
    sort_by_action(walker, row, n)
    return fields.FINE


@called
def compute_hash(walker, value):
    """Returns a hash of a value's contents: a sum over its parts, each mixed with its position.

    A position is a hash of the path to the part. The stack has pairs of a value and its position.
    """
    context = walker[fields.CONTEXT]
    stack = walker[fields.STACK]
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
        total += mix(position + (value & heap_fields.FUNCTION))
        if is_function(value) and not is_sequence(context, value):
            store(stack, 2 * pending, domain_of(context, value))
            store(stack, 2 * pending + 1, mix(position + 1))
            pending += 1
        for index in range(min(length_of(context, value), fields.MAX_PENDING - pending)):
            store(stack, 2 * pending, get32(items_of(context, value), index))
            store(stack, 2 * pending + 1, mix(position - index))
            pending += 1
    return total


@inlined
def hash_value(walker, value):
    """Returns a hash that does not depend on the ids of sets and functions, through a cache."""
    if value & 3:
        return value
    entry = walker[fields.HASHES] + 16 * (mix(value) & fields.HASH_CACHE - 1)
    if load(entry, 0) != value:
        store(entry, 0, value)
        store(entry, 1, compute_hash(walker, value))
    return load(entry, 1)


@kernel("int64(int64[::1], int64, int64)")
def judge_ids(walker, row, _before):
    context = walker[fields.CONTEXT]
    heap = load(context, heap_fields.HEAP)
    walker[fields.HASH] = 0
    for variable in range(load(heap, heap_fields.VARIABLES)):
        value = np.int64(get32(row + 8 * load(heap, heap_fields.KEY_WORDS), variable))
        walker[fields.HASH] = mix(walker[fields.HASH] + hash_value(walker, value))
    store(context, heap_fields.REPORTED, 0)
    is_violated = call_at(walker[fields.SCREEN], row, 0, 1, walker[fields.MEMO])
    if is_halted(context):
        return fields.HALTED
    return fields.PREDICATE if is_violated else fields.FINE


@called
def describe_value(walker, n, place, salt, value):
    """Appends a fact for each item of a collection, or else one for the value.

    `n` facts are there, and their new number is returned. `place` has the feature and the group,
    and `salt` tells the facts of this part from those of others.
    """
    context = walker[fields.CONTEXT]
    if value & 3:
        return add_fact(walker, n, place, mix(salt + value))
    has_keys = not is_set(value) and not is_sequence(context, value)
    for index in range(length_of(context, value)):
        hashed = mix(salt + hash_value(walker, get32(items_of(context, value), index)))
        if has_keys:
            key = get32(items_of(context, domain_of(context, value)), index)
            hashed = mix(hashed + hash_value(walker, key))
        n = add_fact(walker, n, place, hashed)
    return n


@inlined
def follow(context, value, part, position):
    """Follows the path of a part from `position` on, until it meets EACH or END.

    Returns the item that is reached, and the position of that mark. A step that the value does not
    have is skipped, since a variable need not keep its shape.
    """
    while load(part, position) >= 0:
        if is_function(value) and load(part, position) < length_of(context, value):
            value = np.int64(get32(items_of(context, value), load(part, position)))
        position += 1
    return value, position


@kernel("int64(int64[::1], int64, int64)")
def describe_ids(walker, row, features):
    context = walker[fields.CONTEXT]
    state = row + 8 * load(load(context, heap_fields.HEAP), heap_fields.KEY_WORDS)
    n = np.int64(0)
    while features:
        feature = lowest_bit(features)
        features &= features - 1
        place = feature << fields.GROUP_BITS
        for index in range(
            load(walker[fields.PART_ENDS], feature), load(walker[fields.PART_ENDS], feature + 1)
        ):
            part = walker[fields.PARTS] + 8 * fields.PART_WORDS * index
            salt = mix(index)
            value, position = follow(
                context, np.int64(get32(state, load(part, fields.PART_VARIABLE))), part, 1
            )
            if load(part, position) == fields.END or not is_function(value):
                n = describe_value(walker, n, place | fields.COMMON, salt, value)
                continue
            # Group 0 is COMMON. If there are more items than groups, they share the others.
            for item in range(length_of(context, value)):
                inner, _ = follow(
                    context, np.int64(get32(items_of(context, value), item)), part, position + 1
                )
                n = describe_value(
                    walker, n, place | 1 + item % (walker[fields.GROUPS] - 1), salt, inner
                )
    return n


@inlined
def compare_part(walker, part, state, other):
    """The mask of the groups in which a part differs."""
    context = walker[fields.CONTEXT]
    variable = load(part, fields.PART_VARIABLE)
    if get32(state, variable) == get32(other, variable):
        return np.int64(0)
    old, position = follow(context, np.int64(get32(state, variable)), part, 1)
    new, _ = follow(context, np.int64(get32(other, variable)), part, 1)
    is_each = load(part, position) == fields.EACH and is_function(old) and is_function(new)
    if not is_each or length_of(context, old) != length_of(context, new):
        return np.int64(old != new) << fields.COMMON
    groups = np.int64(0)
    for item in range(length_of(context, old)):
        before, _ = follow(
            context, np.int64(get32(items_of(context, old), item)), part, position + 1
        )
        after, _ = follow(
            context, np.int64(get32(items_of(context, new), item)), part, position + 1
        )
        groups |= np.int64(before != after) << 1 + item % (walker[fields.GROUPS] - 1)
    return groups


@kernel("int64(int64[::1], int64, int64)")
def compare_ids(walker, row, other):
    key_bytes = 8 * load(load(walker[fields.CONTEXT], heap_fields.HEAP), heap_fields.KEY_WORDS)
    groups = np.int64(0)
    walker[fields.CHANGED] = 0
    for feature in range(walker[fields.FEATURES]):
        for index in range(
            load(walker[fields.PART_ENDS], feature), load(walker[fields.PART_ENDS], feature + 1)
        ):
            part = walker[fields.PARTS] + 8 * fields.PART_WORDS * index
            changed = compare_part(walker, part, row + key_bytes, other + key_bytes)
            groups |= changed
            walker[fields.CHANGED] |= np.int64(changed != 0) << feature
    return groups
