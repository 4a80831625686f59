"""The kernel that checks refinement: does each step map to a step of the abstract spec?

../../refinement.py calls it after a search. That has kept only states, each as a *row* of words, so
`check_steps` computes their successors again. The compiled refinement mapping gives the abstract
rows of both ends of a step. The step is fine if these are equal, or if the second is among the
abstract spec's successors of the first.

Two shortcuts save most of the work. A step that changes no bit that the mapping reads is skipped.
And many steps map to the same abstract step, so those that were confirmed are kept in a hash table,
`slots`.

`search` describes the stored states (../fields.py), and `specs` the functions of both specs with
their buffers (refinement_fields.py). A kernel cannot allocate. So it returns a status when a buffer
is full, and the next call resumes from `progress`.
"""

import numpy as np

from ..fields import ARENA, HALT, WORDS
from ..instructions import call_at, get
from ..kernel_code import kernel
from ..table import MULTIPLIER, called, copy, differ, hash_row
from . import refinement_fields as fields


@called
def map_row(search, specs, row, which):
    """Applies the refinement mapping to a row, and returns the address of its abstract row.

    IMAGES has two places, so that both ends of a step can be held at once: `which` is 0 or 1. MAP
    writes the row there, followed by its abstract row.
    """
    out = specs[fields.IMAGES] + 16 * specs[fields.WIDTH] * which
    copy(row, specs[fields.ROW], search[WORDS])
    call_at(specs[fields.MAP], specs[fields.ROW], out, 1, specs[fields.STATS], specs[fields.EVENT])
    return out + 8 * search[WORDS]


@called
def find_slot(specs, slots, before, after, words):
    """Returns the slot of an abstract step, or the empty one where it belongs.

    A slot has the number of a known step + 1. STEPS has the two rows of each, of `words` words.
    """
    hashed = hash_row(before, words) * MULTIPLIER ^ hash_row(after, words)
    slot = np.int64(hashed >> np.uint64(20)) & (len(slots) - 1)
    while slots[slot]:
        step = specs[fields.STEPS] + 16 * words * (slots[slot] - 1)
        if not differ(step, before, words) and not differ(step + 8 * words, after, words):
            break
        slot = (slot + 1) & (len(slots) - 1)
    return slot


@kernel("int64(int64[::1], int64[::1], int64[::1], int64)")
def images(search, specs, states, out):
    """Writes the abstract rows of these states to the address `out`; returns how many."""
    words = specs[fields.WIDTH] - search[WORDS]
    for i in range(len(states)):
        if get(search[HALT], 0):
            return i
        copy(
            map_row(search, specs, search[ARENA] + 8 * search[WORDS] * states[i], 0),
            out + 8 * words * i,
            words,
        )
    return len(states)


@kernel("int64(int64[::1], int64[::1], int32[::1], int64[::1])")
def rehash(search, specs, slots, progress):
    """Fills an empty hash table with all known abstract steps."""
    words = specs[fields.WIDTH] - search[WORDS]
    for i in range(progress[fields.KNOWN_STEPS]):
        step = specs[fields.STEPS] + 16 * words * i
        slots[find_slot(specs, slots, step, step + 8 * words, words)] = i + 1
    return progress[fields.KNOWN_STEPS]


@kernel("int64(int64[::1], int64[::1], int32[::1], int64[::1])")
def check_steps(search, specs, slots, progress):
    """Looks for a step that maps to no abstract step, and returns a status."""
    words = search[WORDS]
    width = specs[fields.WIDTH] - search[WORDS]  # the words of an abstract row
    for state in range(progress[fields.NEXT_STATE], progress[fields.STATES]):
        progress[fields.NEXT_STATE] = state
        if get(search[HALT], 0):
            return fields.HALTED
        row = search[ARENA] + 8 * words * state
        abstract_before = 0  # an address, once a step needs it
        n = call_at(
            specs[fields.EXPAND],
            row,
            specs[fields.OUT],
            specs[fields.CAP],
            specs[fields.STATS],
            specs[fields.EVENT],
        )
        if n > specs[fields.CAP]:
            progress[fields.NEED] = n
            return fields.BUFFER_FULL
        for i in range(n):
            after = specs[fields.OUT] + 8 * words * i
            changed = np.uint64(0)
            for word in range(words):
                changed |= (get(row, word) ^ get(after, word)) & get(specs[fields.READ], word)
            if changed == 0:
                continue
            if abstract_before == 0:
                abstract_before = map_row(search, specs, row, 0)
            abstract_after = map_row(search, specs, after, 1)
            if not differ(abstract_before, abstract_after, width):
                continue
            slot = find_slot(specs, slots, abstract_before, abstract_after, width)
            if slots[slot]:
                continue
            if 2 * progress[fields.KNOWN_STEPS] >= len(slots):
                return fields.TABLE_FULL
            abstract_count = call_at(
                specs[fields.ABSTRACT],
                abstract_before,
                specs[fields.ABSTRACT_OUT],
                specs[fields.ABSTRACT_CAP],
                specs[fields.STATS],
                specs[fields.EVENT],
            )
            is_allowed = False
            if abstract_count > specs[fields.ABSTRACT_CAP]:
                progress[fields.NEED] = abstract_count
                return fields.ABSTRACT_FULL
            for j in range(abstract_count):
                is_allowed |= not differ(
                    specs[fields.ABSTRACT_OUT] + 8 * width * j, abstract_after, width
                )
            if not is_allowed:
                return fields.VIOLATED
            step = specs[fields.STEPS] + 16 * width * progress[fields.KNOWN_STEPS]
            copy(abstract_before, step, width)
            copy(abstract_after, step + 8 * width, width)
            progress[fields.KNOWN_STEPS] += 1
            slots[slot] = progress[fields.KNOWN_STEPS]
    return fields.DONE
