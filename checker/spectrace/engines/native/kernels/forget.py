"""Replaces a row by the representative of all rows with the same future (see
core/typed/reduction.py).

For each process, a hash table maps its local state to a representative, and to the messages that it
can still use.  Messages that no process can use are removed.  The tables are built in
../reduction_tables.py.
"""

import numpy as np
from numba import njit

from . import forget_fields as f
from .fields import ARENA, CANON, CAP, EXPAND, HALT, OUT, PLAN, WORDS
from .instructions import call3, call5, get, load, put
from .kernel_code import kernel
from .table import INLINED, differ

_HALF = np.uint64(32)
_MULTIPLIER = np.uint64(f.MULTIPLIER)
_ALL = np.uint64(0xFFFFFFFFFFFFFFFF)
_NONE = np.uint64(0)


@njit(**INLINED)
def filter_list(out, kept, p):
    """Removes the messages without a bit in `kept` from a network that is stored as a list."""
    per = load(p, f.PER_WORD)
    bits = load(p, f.ELEMENT_BITS)
    size = load(p, f.ELEMENT_WORDS)
    ones = _ALL >> np.uint64(64 - bits) if per else _ALL
    count = get(out, load(p, f.LENGTH_WORD)) >> np.uint64(load(p, f.LENGTH_SHIFT))
    left = 0
    n = np.int64(count & np.uint64((1 << load(p, f.LENGTH_BITS)) - 1))
    for k in range(n):
        word = load(p, f.FIRST_WORD) + (k // per if per else k * size)
        shift = np.uint64(load(p, f.FIRST_SHIFT) + k % per * bits) if per else _NONE
        mixed = _MULTIPLIER
        for w in range(size):
            mixed = (mixed ^ (get(out, word + w) >> shift & ones)) * _MULTIPLIER
            mixed ^= mixed >> _HALF
        slots = load(p, f.MESSAGE_SLOTS)
        slot = np.int64(mixed & np.uint64(slots - 1))
        stays = False
        while True:
            entry = load(p, f.MESSAGE_TABLE) + 8 * (1 + size) * slot
            number = load(entry, 0) - 1
            same = number >= 0
            for w in range(size):
                same = same and get(entry, 1 + w) == get(out, word + w) >> shift & ones
            if same:
                stays = get(kept, number >> 6) >> np.uint64(number & 63) & np.uint64(1) != 0
            if same or number < 0:
                break
            slot = (slot + 1) & (slots - 1)
        if stays:
            to = load(p, f.FIRST_WORD) + (left // per if per else left * size)
            by = np.uint64(load(p, f.FIRST_SHIFT) + left % per * bits) if per else _NONE
            for w in range(size):
                moved = get(out, word + w) >> shift & ones
                put(out, to + w, get(out, to + w) & ~(ones << by) | moved << by)
            left += 1
    for k in range(left, n):
        word = load(p, f.FIRST_WORD) + (k // per if per else k * size)
        shift = np.uint64(load(p, f.FIRST_SHIFT) + k % per * bits) if per else _NONE
        for w in range(size):
            put(out, word + w, get(out, word + w) & ~(ones << shift))
    gone = np.uint64(n - left) << np.uint64(load(p, f.LENGTH_SHIFT))
    put(out, load(p, f.LENGTH_WORD), get(out, load(p, f.LENGTH_WORD)) - gone)
    return 0


@kernel("int64(int64, int64, int64)")
def forget(row, out, tables):
    """Writes the representative of `row` to `out`, which holds two rows and LIST_MASK_WORDS more
    words.
    """
    words = load(tables, f.WIDTH)
    kept = out + 8 * load(tables, f.WIDTH)
    room = load(tables, f.MASK_WORDS)
    for w in range(words):
        put(out, w, get(row, w))
    for w in range(room):
        put(kept, w, _NONE)
    sure = True
    for i in range(load(tables, f.PROCESSES)):
        p = load(tables, f.PROCESS_RECORDS) + 8 * f.PROCESS_FIELDS * i
        n = load(p, f.KEY_SIZE)
        at = load(p, f.KEY_WORDS)
        masks = load(p, f.KEY_MASKS)
        mixed = _MULTIPLIER
        for k in range(n):
            mixed = (mixed ^ (get(row, load(at, k)) & get(masks, k))) * _MULTIPLIER
            mixed ^= mixed >> _HALF
        slots = load(p, f.LOCAL_SLOTS)
        slot = np.int64(mixed & np.uint64(slots - 1))
        while True:
            entry = load(p, f.LOCAL_TABLE) + 8 * (1 + 2 * n) * slot
            keep = load(entry, 0)
            same = keep != 0
            for k in range(n):
                same = same and get(entry, 1 + k) == get(row, load(at, k)) & get(masks, k)
            if same or keep == 0:
                break
            slot = (slot + 1) & (slots - 1)
        if keep == 0:  # not a state that the process can be in: keep everything
            for w in range(room):
                put(kept, w, _ALL)
            sure = False
            continue
        for k in range(n):
            put(out, load(at, k), get(out, load(at, k)) ^ get(entry, 1 + n + k))
        for w in range(room):
            put(
                kept, w, get(kept, w) | get(load(tables, f.USEFUL_MASKS) + 8 * room * (keep - 1), w)
            )
    for w in range(words):
        put(out, w, get(out, w) & (get(kept, w) | ~get(load(tables, f.REMOVABLE), w)))
    for i in range(load(tables, f.LISTS) if sure else 0):
        filter_list(out, kept + 8 * words, load(tables, f.LIST_RECORDS) + 8 * f.LIST_FIELDS * i)
    return 0


@kernel("int64(int64[::1], int64, int64, int64, int64, int64)")
def first_stuck(p, first, last, terminal, stats, event):
    """The first of the states first..last-1 that no step changes and that is not terminal; -1:
    there is none, -2: halted.

    It is only a candidate for a deadlock: the reduction may have removed a step that changes
    nothing.
    `stats`, `event`: scratch for `expand`.
    """
    words = p[WORDS]
    out = p[OUT]
    form = p[OUT] + 8 * p[WORDS] * p[CAP]
    for state in range(first, last):
        if load(p[HALT], 0):
            return -2
        row = p[ARENA] + 8 * words * state
        cut = load(event, 0)
        n = call5(p[EXPAND], row, out, p[CAP], stats, event)
        moves = load(event, 0) != cut
        for k in range(n):
            if moves:
                break
            call3(p[CANON], out + 8 * words * k, form, p[PLAN])
            moves = differ(form, row, words) != 0
        if not moves and call3(terminal, row, 0, 1) == 0:
            return state
    return -1
