"""The kernel that looks for states in which TLA+ predicates are true (../../tla/witnesses.py).

That file explains gates, and steps.py units. A direct-mapped cache has results by the ids that a
formula reads. Its *keys* give for each word of a state with such ids the index, their mask, and a
random factor. An entry has these words, and then a result. No id is 0, so zeros are an empty cache.
"""

import numpy as np

from ..instructions import fold_multiply, load, lowest_bit, store
from ..kernel_code import kernel
from ..table import MULTIPLIER, inlined
from . import heap_fields as fields
from .steps import begin, holds, use_states
from .witness_fields import BITS, FIRST_KEY, GATE, LAST_KEY, MEMBERS, OFFSET, UNIT


@inlined
def enter_state(state, keys, plan, node, caches):
    """Enters a state into a cache. Returns the address of its result, and whether it is new."""
    first, last = plan[node, FIRST_KEY], plan[node, LAST_KEY]
    hashed = np.uint64(0)
    for key in range(first, last):
        ids = np.uint64(load(state, load(keys, 3 * key)) & load(keys, 3 * key + 1))
        hashed += fold_multiply(ids, np.uint64(load(keys, 3 * key + 2)))
    index = np.int64(hashed * MULTIPLIER >> np.uint64(64 - plan[node, BITS]))
    entry = caches + 8 * (plan[node, OFFSET] + index * (last + 1 - first) - first)
    different = np.int64(first == last)
    for key in range(first, last):
        own = load(state, load(keys, 3 * key)) & load(keys, 3 * key + 1)
        different |= load(entry, key) ^ own
        store(entry, key, own)
    return entry + 8 * last, different != 0


@inlined
def may_hold(context, unit, state):
    """Is a predicate true in a state, or has it an error?"""
    begin(context)
    use_states(context, state, load(context, fields.SPARE))
    return holds(context, unit) | (load(context, fields.STATUS) != 0)


@inlined
def examine_group(context, rows, plan, keys, caches, found):
    """The first row of `plan` is for the cache of the gates, and the others for the predicates."""
    states = np.int64(rows.ctypes.data) + 8 * load(load(context, fields.HEAP), fields.KEY_WORDS)
    wanted = 0
    for member in range(1, len(plan)):
        wanted |= np.int64(found[member] == 0) << member
    count = 0
    for row in range(len(rows) if wanted else 0):
        state = states + 8 * rows.shape[1] * row
        gates, is_new = enter_state(state, keys, plan, np.int64(0), caches)
        if is_new and (row == 0 or plan[0, FIRST_KEY] < plan[0, LAST_KEY]):  # or they are constant
            passed = 0
            for member in range(1, len(plan)):
                if wanted >> member & 1:
                    passed |= np.int64(may_hold(context, plan[member, GATE], state)) << member
            store(gates, 0, passed)
        left = load(gates, 0) & wanted
        while left:
            own = lowest_bit(left)
            left &= left - 1
            _, is_new = enter_state(state, keys, plan, own, caches)
            if is_new and may_hold(context, plan[own, UNIT], state):
                found[own] = row + 1
                wanted ^= 1 << own
                count += 1
    return count


@kernel("int64(int64, uint64[:, ::1], int64[:, ::1], int64, int64, int64[::1])")
def find_witnesses(context, rows, plan, keys, caches, found):
    """Gives each predicate 1 + the first row in which it is true or has an error, and counts these.

    A predicate is left out if it has a number in `found` already.
    """
    count = first = 0
    while first < len(plan):
        last = first + 1 + plan[first, MEMBERS]
        count += examine_group(context, rows, plan[first:last], keys, caches, found[first:last])
        first = last
    return count
