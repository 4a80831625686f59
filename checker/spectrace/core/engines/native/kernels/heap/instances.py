"""The kernels that follow up to 64 instances of a TLA+ formula through a graph, a bit for each.

../../tla/safety.py calls them. Each state has a *mask*, with the bits of the instances that have
come that far. steps.py explains contexts and units.
"""

import numpy as np

from ..instructions import get32, load, lowest_bit, prefetch, store
from ..kernel_code import kernel
from ..table import copy, inlined
from . import heap_fields as fields
from .steps import begin, holds, use_states
from .values import hash_words

# The columns of the cache. An entry has the hash and the addresses of a state and its successor,
# the instances that were evaluated there, and those of them that are true.
HASH, SOURCE, TARGET, KNOWN, TRUE = range(5)
AHEAD = 16  # edges, for which the targets are fetched from memory in advance


@inlined
def find_entry(cache, places, source, target):
    """Returns the entry for all steps with these ids at the places, which is emptied if it is new.

    A negative place ~p is position p of the target.
    """
    hashed = np.int64(0)
    for place in places:
        hashed = hash_words(hashed, get32(source, place) if place >= 0 else get32(target, ~place))
    entry = hashed & len(cache) - 1
    is_same = cache[entry, HASH] == hashed and cache[entry, SOURCE] != 0
    for place in places:
        if is_same and place >= 0:
            is_same = get32(source, place) == get32(cache[entry, SOURCE], place)
        elif is_same:
            is_same = get32(target, ~place) == get32(cache[entry, TARGET], ~place)
    if not is_same:
        cache[entry, HASH] = hashed
        cache[entry, KNOWN] = cache[entry, TRUE] = 0
    cache[entry, SOURCE], cache[entry, TARGET] = source, target  # recent rows are faster to read
    return entry


@kernel(
    "int64(int64, int64, int64[::1], int64[:, ::1], int64[::1], int64[:, ::1], uint64[:, ::1], "
    "int64, int64, int64[::1], int64[::1], int32[::1], int64)"
)
def filter_masks(
    context, unit, words, values, places, cache, rows, first, last, masks, ends, targets, arrivals
):
    """Keeps in masks[first:last] the instances in which a formula is true. Evaluates no others.

    Returns the first state that is not done, which is less than `last` after an error.

    words: those of the context that hold the bound names. `values` has their ids in each instance.
    places: all that the formula reads of a step, as for `find_entry`.
    ends: empty for a state predicate. An action has to be true on some edge of the state.
    arrivals: as for `collect_edges` in steps.py.
    """
    heap = load(context, fields.HEAP)
    state_words = load(heap, fields.STATE_WORDS)
    states = np.int64(rows.ctypes.data) + 8 * load(heap, fields.KEY_WORDS)
    spare = load(context, fields.SPARE)
    begin(context)
    for state in range(first, last):
        source = target = states + 8 * rows.shape[1] * state
        low, high = (ends[state], ends[state + 1]) if len(ends) else (0, 1)
        found = np.int64(0)
        for edge in range(low, high):
            wanted = masks[state] & ~found
            if wanted == 0:
                break
            if len(ends):
                target = states + 8 * rows.shape[1] * targets[edge]
                prefetch(states + 8 * rows.shape[1] * targets[min(edge + AHEAD, len(targets) - 1)])
                if arrivals:
                    target = arrivals + 8 * state_words * edge
            entry = find_entry(cache, places, source, target)
            missing = wanted & ~cache[entry, KNOWN]
            while missing:
                instance = lowest_bit(missing)
                missing &= missing - 1
                for name in range(len(words)):
                    store(context, words[name], values[instance, name])
                use_states(context, source, spare)
                if len(ends):  # each time, since an ENABLED builds its steps there
                    copy(target, spare, state_words)
                is_true = holds(context, unit)
                if load(context, fields.STATUS):
                    return state
                cache[entry, KNOWN] |= 1 << instance
                cache[entry, TRUE] |= np.int64(is_true) << instance
            found |= wanted & cache[entry, TRUE]
        masks[state] = found
    return last


@kernel("int64(int64[::1], int32[::1], int64[::1], int32[::1], uint8[::1])")
def spread_masks(ends, targets, masks, queue, is_queued):
    """Adds to each mask those of all states from which its state is reachable.

    It visits the states in their order, which most edges follow, and then the earlier ones whose
    masks have grown. `queue` is a ring for these, with an entry for each state like `is_queued`,
    which must be zero. Only the states that have a mask belong to the graph.
    """
    count = len(masks)
    visited = head = tail = 0
    while visited < count or head < tail:
        if visited < count:
            state = visited
            visited += 1
        else:
            state = queue[head % count]
            head += 1
            is_queued[state] = 0
        mask = masks[state]
        for edge in range(ends[state], ends[state + 1] if mask else 0):
            target = targets[edge]
            if target >= count:
                continue
            old = masks[target]
            masks[target] = old | mask
            if target < visited and mask & ~old and not is_queued[target]:
                is_queued[target] = 1
                queue[tail % count] = target
                tail += 1
    return 0
