"""Replaces a row by the representative of all rows with the same future (core/typed/reduction.py).

For each process, a hash table maps its local state to a representative, and to the messages that it
can still use. Messages that no process can use are removed. The tables are built in
../../reduction_tables.py.
"""

import numpy as np
from numba import njit

from ..event_fields import CUT
from ..fields import ARENA, CANON, CAP, EXPAND, HALT, OUT, PLAN, WORDS
from ..instructions import call3, call5, get, load, put
from ..kernel_code import kernel
from ..table import INLINED, differ
from . import forget_fields as f

_HALF = np.uint64(32)
_MULTIPLIER = np.uint64(f.MULTIPLIER)
_ALL = np.uint64(0xFFFFFFFFFFFFFFFF)
_NONE = np.uint64(0)


@njit(**INLINED)
def filter_list(out, kept, record):
    """Removes the messages without a bit in `kept` from a network that is stored as a list."""
    per_word = load(record, f.PER_WORD)
    bits = load(record, f.ELEMENT_BITS)
    size = load(record, f.ELEMENT_WORDS)
    element_mask = _ALL >> np.uint64(64 - bits) if per_word else _ALL
    count = get(out, load(record, f.LENGTH_WORD)) >> np.uint64(load(record, f.LENGTH_SHIFT))
    new_length = 0
    n = np.int64(count & np.uint64((1 << load(record, f.LENGTH_BITS)) - 1))
    for k in range(n):
        word = load(record, f.FIRST_WORD) + (k // per_word if per_word else k * size)
        shift = np.uint64(load(record, f.FIRST_SHIFT) + k % per_word * bits) if per_word else _NONE
        hashed = _MULTIPLIER
        for w in range(size):
            hashed = (hashed ^ (get(out, word + w) >> shift & element_mask)) * _MULTIPLIER
            hashed ^= hashed >> _HALF
        slots = load(record, f.MESSAGE_SLOTS)
        slot = np.int64(hashed & np.uint64(slots - 1))
        stays = False
        while True:
            entry = load(record, f.MESSAGE_TABLE) + 8 * (1 + size) * slot
            number = load(entry, 0) - 1
            same = number >= 0
            for w in range(size):
                same = same and get(entry, 1 + w) == get(out, word + w) >> shift & element_mask
            if same:
                stays = get(kept, number >> 6) >> np.uint64(number & 63) & np.uint64(1) != 0
            if same or number < 0:
                break
            slot = (slot + 1) & (slots - 1)
        if stays:
            target_word = load(record, f.FIRST_WORD) + (
                new_length // per_word if per_word else new_length * size
            )
            target_shift = (
                np.uint64(load(record, f.FIRST_SHIFT) + new_length % per_word * bits)
                if per_word
                else _NONE
            )
            for w in range(size):
                moved = get(out, word + w) >> shift & element_mask
                put(
                    out,
                    target_word + w,
                    get(out, target_word + w) & ~(element_mask << target_shift)
                    | moved << target_shift,
                )
            new_length += 1
    for k in range(new_length, n):
        word = load(record, f.FIRST_WORD) + (k // per_word if per_word else k * size)
        shift = np.uint64(load(record, f.FIRST_SHIFT) + k % per_word * bits) if per_word else _NONE
        for w in range(size):
            put(out, word + w, get(out, word + w) & ~(element_mask << shift))
    removed = np.uint64(n - new_length) << np.uint64(load(record, f.LENGTH_SHIFT))
    put(out, load(record, f.LENGTH_WORD), get(out, load(record, f.LENGTH_WORD)) - removed)
    return 0


@kernel("int64(int64, int64, int64)")
def forget(row, out, tables):
    """Writes the representative of `row` to `out`, which is followed by scratch for a mask."""
    words = load(tables, f.WIDTH)
    kept = out + 8 * load(tables, f.WIDTH)
    mask_words = load(tables, f.MASK_WORDS)
    for w in range(words):
        put(out, w, get(row, w))
    for w in range(mask_words):
        put(kept, w, _NONE)
    all_known = True
    for i in range(load(tables, f.PROCESSES)):
        record = load(tables, f.PROCESS_RECORDS) + 8 * f.PROCESS_FIELDS * i
        n = load(record, f.KEY_SIZE)
        key_words = load(record, f.KEY_WORDS)
        masks = load(record, f.KEY_MASKS)
        hashed = _MULTIPLIER
        for k in range(n):
            hashed = (hashed ^ (get(row, load(key_words, k)) & get(masks, k))) * _MULTIPLIER
            hashed ^= hashed >> _HALF
        slots = load(record, f.LOCAL_SLOTS)
        slot = np.int64(hashed & np.uint64(slots - 1))
        while True:
            entry = load(record, f.LOCAL_TABLE) + 8 * (1 + 2 * n) * slot
            mask_number = load(entry, 0)
            same = mask_number != 0
            for k in range(n):
                same = same and get(entry, 1 + k) == get(row, load(key_words, k)) & get(masks, k)
            if same or mask_number == 0:
                break
            slot = (slot + 1) & (slots - 1)
        if mask_number == 0:  # not a state that the process can be in: keep everything
            for w in range(mask_words):
                put(kept, w, _ALL)
            all_known = False
            continue
        for k in range(n):
            put(out, load(key_words, k), get(out, load(key_words, k)) ^ get(entry, 1 + n + k))
        for w in range(mask_words):
            put(
                kept,
                w,
                get(kept, w)
                | get(load(tables, f.USEFUL_MASKS) + 8 * mask_words * (mask_number - 1), w),
            )
    for w in range(words):
        put(out, w, get(out, w) & (get(kept, w) | ~get(load(tables, f.REMOVABLE), w)))
    for i in range(load(tables, f.LISTS) if all_known else 0):
        filter_list(out, kept + 8 * words, load(tables, f.LIST_RECORDS) + 8 * f.LIST_FIELDS * i)
    return 0


@kernel("int64(int64[::1], int64, int64, int64, int64, int64)")
def first_stuck(p, first, last, terminal, stats, event):
    """The first of the states first..last-1 that no step changes and that is not terminal.

    Returns -1 if there is none, and -2 if the search was halted. The state is only a candidate for
    a deadlock: the reduction may have removed a stuttering step. `stats` and `event` are scratch
    for `expand`.
    """
    words = p[WORDS]
    out = p[OUT]
    form = p[OUT] + 8 * p[WORDS] * p[CAP]
    for state in range(first, last):
        if load(p[HALT], 0):
            return -2
        row = p[ARENA] + 8 * words * state
        cut = load(event, CUT)
        n = call5(p[EXPAND], row, out, p[CAP], stats, event)
        has_step = load(event, CUT) != cut
        for k in range(n):
            if has_step:
                break
            call3(p[CANON], out + 8 * words * k, form, p[PLAN])
            has_step = differ(form, row, words) != 0
        if not has_step and call3(terminal, row, 0, 1) == 0:
            return state
    return -1
