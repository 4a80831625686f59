"""Replaces a row by the representative of all rows with the same future (see core/forgetting.py).

For each process, a hash table maps its local state to a representative, and to the messages that it can still use.  Messages that
no process can use are removed.  forget_tables.py builds the tables.
"""

import numpy as np
from numba import njit

from .fields import ARENA, CANON, CAP, EXPAND, HALT, OUT, PLAN, WORDS
from .forget_tables import (
    ELEMENT_BITS,
    ELEMENT_WORDS,
    FIRST_SHIFT,
    FIRST_WORD,
    KEY_MASKS,
    KEY_SIZE,
    KEY_WORDS,
    LENGTH_BITS,
    LENGTH_SHIFT,
    LENGTH_WORD,
    LIST_FIELDS,
    LIST_RECORDS,
    LISTS,
    LOCAL_SLOTS,
    LOCAL_TABLE,
    MASK_WORDS,
    MESSAGE_SLOTS,
    MESSAGE_TABLE,
    MULTIPLIER,
    PER_WORD,
    PROCESS_FIELDS,
    PROCESS_RECORDS,
    PROCESSES,
    REMOVABLE,
    USEFUL_MASKS,
    WIDTH,
)
from .instructions import call3, call5, get, load, put
from .kernel_code import kernel
from .table import HELPER, unlike

_HALF = np.uint64(32)
_MULTIPLIER = np.uint64(MULTIPLIER)
_ALL = np.uint64(0xFFFFFFFFFFFFFFFF)
_NONE = np.uint64(0)


@njit(**HELPER)
def shorten(out, kept, p):
    """Removes messages from a network that is a list: those without a bit in `kept`."""
    per, bits, size = load(p, PER_WORD), load(p, ELEMENT_BITS), load(p, ELEMENT_WORDS)
    ones = _ALL >> np.uint64(64 - bits) if per else _ALL
    count, left = get(out, load(p, LENGTH_WORD)) >> np.uint64(load(p, LENGTH_SHIFT)), 0
    n = np.int64(count & np.uint64((1 << load(p, LENGTH_BITS)) - 1))
    for k in range(n):
        word = load(p, FIRST_WORD) + (k // per if per else k * size)
        shift = np.uint64(load(p, FIRST_SHIFT) + k % per * bits) if per else _NONE
        mixed = _MULTIPLIER
        for w in range(size):
            mixed = (mixed ^ (get(out, word + w) >> shift & ones)) * _MULTIPLIER
            mixed ^= mixed >> _HALF
        slots = load(p, MESSAGE_SLOTS)
        slot = np.int64(mixed & np.uint64(slots - 1))
        stays = False
        while True:
            entry = load(p, MESSAGE_TABLE) + 8 * (1 + size) * slot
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
            to = load(p, FIRST_WORD) + (left // per if per else left * size)
            by = np.uint64(load(p, FIRST_SHIFT) + left % per * bits) if per else _NONE
            for w in range(size):
                moved = get(out, word + w) >> shift & ones
                put(out, to + w, get(out, to + w) & ~(ones << by) | moved << by)
            left += 1
    for k in range(left, n):
        word = load(p, FIRST_WORD) + (k // per if per else k * size)
        shift = np.uint64(load(p, FIRST_SHIFT) + k % per * bits) if per else _NONE
        for w in range(size):
            put(out, word + w, get(out, word + w) & ~(ones << shift))
    gone = np.uint64(n - left) << np.uint64(load(p, LENGTH_SHIFT))
    put(out, load(p, LENGTH_WORD), get(out, load(p, LENGTH_WORD)) - gone)
    return 0


@kernel("int64(int64, int64, int64)")
def forget(row, out, tables):
    """Writes the representative of `row` to `out`, which holds two rows and LIST_MASK_WORDS more words."""
    words, kept, room = load(tables, WIDTH), out + 8 * load(tables, WIDTH), load(tables, MASK_WORDS)
    for w in range(words):
        put(out, w, get(row, w))
    for w in range(room):
        put(kept, w, _NONE)
    sure = True
    for i in range(load(tables, PROCESSES)):
        p = load(tables, PROCESS_RECORDS) + 8 * PROCESS_FIELDS * i
        n, at, masks = load(p, KEY_SIZE), load(p, KEY_WORDS), load(p, KEY_MASKS)
        mixed = _MULTIPLIER
        for k in range(n):
            mixed = (mixed ^ (get(row, load(at, k)) & get(masks, k))) * _MULTIPLIER
            mixed ^= mixed >> _HALF
        slots = load(p, LOCAL_SLOTS)
        slot = np.int64(mixed & np.uint64(slots - 1))
        while True:
            entry = load(p, LOCAL_TABLE) + 8 * (1 + 2 * n) * slot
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
            put(kept, w, get(kept, w) | get(load(tables, USEFUL_MASKS) + 8 * room * (keep - 1), w))
    for w in range(words):
        put(out, w, get(out, w) & (get(kept, w) | ~get(load(tables, REMOVABLE), w)))
    for i in range(load(tables, LISTS) if sure else 0):
        shorten(out, kept + 8 * words, load(tables, LIST_RECORDS) + 8 * LIST_FIELDS * i)
    return 0


@kernel("int64(int64[::1], int64, int64, int64, int64, int64)")
def stuck(p, first, last, terminal, stats, event):
    """The first of the states first..last-1 that no step changes and that is not terminal; -1: there is none, -2: halted.

    It is only a candidate for a deadlock: the reduction may have removed a step that changes nothing.
    `stats`, `event`: scratch for `expand`.
    """
    words, out, form = p[WORDS], p[OUT], p[OUT] + 8 * p[WORDS] * p[CAP]
    for state in range(first, last):
        if load(p[HALT], 0):
            return -2
        row, cut = p[ARENA] + 8 * words * state, load(event, 0)
        n, moves = call5(p[EXPAND], row, out, p[CAP], stats, event), load(event, 0) != cut
        for k in range(n):
            if moves:
                break
            call3(p[CANON], out + 8 * words * k, form, p[PLAN])
            moves = unlike(form, row, words) != 0
        if not moves and call3(terminal, row, 0, 1) == 0:
            return state
    return -1
