"""The kernel that checks refinement: does the mapping turn each step of an instance into a step of
the abstract one?

The finished search has kept only states, so their successors are computed again.  `p` describes the
states, and `q` the functions of both specs with their buffers.  Abstract steps that were confirmed
are kept in a hash table.
"""

import numpy as np
from numba import njit

from . import refinement_fields as f
from .fields import ARENA, HALT, WORDS
from .instructions import call5, get
from .kernel_code import kernel
from .table import CALLED, MULTIPLIER, copy, differ, digest


@njit(**CALLED)
def image(p, q, row, which):
    """Maps a row to its abstract row, and returns the address of that.

    `which`: the slot of IMAGES to use.
    """
    found = q[f.IMAGES] + 16 * q[f.WIDTH] * which
    copy(row, q[f.ROW], p[WORDS])
    call5(q[f.MAP], q[f.ROW], found, 1, q[f.STATS], q[f.EVENT])
    return found + 8 * p[WORDS]


@njit(**CALLED)
def slot_of(q, slots, before, after, words):
    """The slot of an abstract step, or the empty one where it belongs."""
    mixed = digest(before, words) * MULTIPLIER ^ digest(after, words)
    slot = np.int64(mixed >> np.uint64(20)) & (len(slots) - 1)
    while slots[slot]:
        step = q[f.STEPS] + 16 * words * (slots[slot] - 1)
        if not differ(step, before, words) and not differ(step + 8 * words, after, words):
            break
        slot = (slot + 1) & (len(slots) - 1)
    return slot


@kernel("int64(int64[::1], int64[::1], int64[::1], int64)")
def images(p, q, states, found):
    """Writes the abstract rows of these states to the address `found`; returns how many."""
    words = q[f.WIDTH] - p[WORDS]
    for i in range(len(states)):
        if get(p[HALT], 0):
            return i
        copy(image(p, q, p[ARENA] + 8 * p[WORDS] * states[i], 0), found + 8 * words * i, words)
    return len(states)


@kernel("int64(int64[::1], int64[::1], int32[::1], int64[::1])")
def rehash(p, q, slots, at):
    """Fills an empty hash table with all known abstract steps."""
    words = q[f.WIDTH] - p[WORDS]
    for i in range(at[1]):
        step = q[f.STEPS] + 16 * words * i
        slots[slot_of(q, slots, step, step + 8 * words, words)] = i + 1
    return at[1]


@kernel("int64(int64[::1], int64[::1], int32[::1], int64[::1])")
def check_steps(p, q, slots, at):
    """Looks for a step that maps to no abstract step; returns a status.  `at`: the next state, the
    number of known abstract steps, the buffer size needed, and the number of states.
    """
    words = p[WORDS]
    width = q[f.WIDTH] - p[WORDS]
    for state in range(at[0], at[3]):
        at[0] = state
        if get(p[HALT], 0):
            return f.HALTED
        row = p[ARENA] + 8 * words * state
        before = 0
        n = call5(q[f.EXPAND], row, q[f.OUT], q[f.CAP], q[f.STATS], q[f.EVENT])
        if n > q[f.CAP]:
            at[2] = n
            return f.BUFFER_FULL
        for i in range(n):
            after = q[f.OUT] + 8 * words * i
            changed = np.uint64(0)
            for word in range(words):
                changed |= (get(row, word) ^ get(after, word)) & get(q[f.READ], word)
            if changed == 0:
                continue
            if before == 0:
                before = image(p, q, row, 0)
            then = image(p, q, after, 1)
            if not differ(before, then, width):
                continue
            slot = slot_of(q, slots, before, then, width)
            if slots[slot]:
                continue
            if 2 * at[1] >= len(slots):
                return f.TABLE_FULL
            m = call5(
                q[f.ABSTRACT], before, q[f.ABSTRACT_OUT], q[f.ABSTRACT_CAP], q[f.STATS], q[f.EVENT]
            )
            same = False
            if m > q[f.ABSTRACT_CAP]:
                at[2] = m
                return f.ABSTRACT_FULL
            for j in range(m):
                same |= not differ(q[f.ABSTRACT_OUT] + 8 * width * j, then, width)
            if not same:
                return f.VIOLATED
            step = q[f.STEPS] + 16 * width * at[1]
            copy(before, step, width)
            copy(then, step + 8 * width, width)
            at[1] += 1
            slots[slot] = at[1]
    return f.DONE
