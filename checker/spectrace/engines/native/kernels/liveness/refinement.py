"""The kernel that checks refinement: does each step map to a step of the abstract spec?

The finished search has kept only states, so their successors are computed again. `p` describes the
states, and `q` the functions of both specs with their buffers. Abstract steps that were confirmed
are kept in a hash table.
"""

import numpy as np
from numba import njit

from ..fields import ARENA, HALT, WORDS
from ..instructions import call_at, get
from ..kernel_code import kernel
from ..table import CALLED, MULTIPLIER, copy, differ, hash_row
from . import refinement_fields as f


@njit(**CALLED)
def map_row(p, q, row, which):
    """Maps a row into slot `which` of IMAGES, and returns the address of its abstract row."""
    out = q[f.IMAGES] + 16 * q[f.WIDTH] * which
    copy(row, q[f.ROW], p[WORDS])
    call_at(q[f.MAP], q[f.ROW], out, 1, q[f.STATS], q[f.EVENT])
    return out + 8 * p[WORDS]


@njit(**CALLED)
def find_slot(q, slots, before, after, words):
    """The slot of an abstract step, or the empty one where it belongs."""
    hashed = hash_row(before, words) * MULTIPLIER ^ hash_row(after, words)
    slot = np.int64(hashed >> np.uint64(20)) & (len(slots) - 1)
    while slots[slot]:
        step = q[f.STEPS] + 16 * words * (slots[slot] - 1)
        if not differ(step, before, words) and not differ(step + 8 * words, after, words):
            break
        slot = (slot + 1) & (len(slots) - 1)
    return slot


@kernel("int64(int64[::1], int64[::1], int64[::1], int64)")
def images(p, q, states, out):
    """Writes the abstract rows of these states to the address `out`; returns how many."""
    words = q[f.WIDTH] - p[WORDS]
    for i in range(len(states)):
        if get(p[HALT], 0):
            return i
        copy(map_row(p, q, p[ARENA] + 8 * p[WORDS] * states[i], 0), out + 8 * words * i, words)
    return len(states)


@kernel("int64(int64[::1], int64[::1], int32[::1], int64[::1])")
def rehash(p, q, slots, progress):
    """Fills an empty hash table with all known abstract steps."""
    words = q[f.WIDTH] - p[WORDS]
    for i in range(progress[f.KNOWN_STEPS]):
        step = q[f.STEPS] + 16 * words * i
        slots[find_slot(q, slots, step, step + 8 * words, words)] = i + 1
    return progress[f.KNOWN_STEPS]


@kernel("int64(int64[::1], int64[::1], int32[::1], int64[::1])")
def check_steps(p, q, slots, progress):
    """Looks for a step that maps to no abstract step, and returns a status."""
    words = p[WORDS]
    width = q[f.WIDTH] - p[WORDS]
    for state in range(progress[f.NEXT_STATE], progress[f.STATES]):
        progress[f.NEXT_STATE] = state
        if get(p[HALT], 0):
            return f.HALTED
        row = p[ARENA] + 8 * words * state
        abstract_before = 0
        n = call_at(q[f.EXPAND], row, q[f.OUT], q[f.CAP], q[f.STATS], q[f.EVENT])
        if n > q[f.CAP]:
            progress[f.NEED] = n
            return f.BUFFER_FULL
        for i in range(n):
            after = q[f.OUT] + 8 * words * i
            changed = np.uint64(0)
            for word in range(words):
                changed |= (get(row, word) ^ get(after, word)) & get(q[f.READ], word)
            if changed == 0:
                continue
            if abstract_before == 0:
                abstract_before = map_row(p, q, row, 0)
            abstract_after = map_row(p, q, after, 1)
            if not differ(abstract_before, abstract_after, width):
                continue
            slot = find_slot(q, slots, abstract_before, abstract_after, width)
            if slots[slot]:
                continue
            if 2 * progress[f.KNOWN_STEPS] >= len(slots):
                return f.TABLE_FULL
            abstract_count = call_at(
                q[f.ABSTRACT],
                abstract_before,
                q[f.ABSTRACT_OUT],
                q[f.ABSTRACT_CAP],
                q[f.STATS],
                q[f.EVENT],
            )
            is_allowed = False
            if abstract_count > q[f.ABSTRACT_CAP]:
                progress[f.NEED] = abstract_count
                return f.ABSTRACT_FULL
            for j in range(abstract_count):
                is_allowed |= not differ(q[f.ABSTRACT_OUT] + 8 * width * j, abstract_after, width)
            if not is_allowed:
                return f.VIOLATED
            step = q[f.STEPS] + 16 * width * progress[f.KNOWN_STEPS]
            copy(abstract_before, step, width)
            copy(abstract_after, step + 8 * width, width)
            progress[f.KNOWN_STEPS] += 1
            slots[slot] = progress[f.KNOWN_STEPS]
    return f.DONE
