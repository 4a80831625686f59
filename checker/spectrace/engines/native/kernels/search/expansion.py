"""Expands states into a batch of hashed successors, for bfs.py and parallel.py."""

import numpy as np
from numba import njit

from .. import fields as f
from ..event_fields import CUT, ERROR_SITE, NO_DEADLOCK, VIOLATED
from ..instructions import (
    call_at,
    fill32,
    fold_multiply,
    get,
    get32,
    load,
    lowest_bit,
    prefetch,
    put,
    put32,
    store,
)
from ..table import (
    CALLED,
    INLINED,
    MULTIPLIER,
    SEED,
    copy,
    differ,
    hash_row,
    home_group,
)
from .insertion import MASK_ROWS, W1, W2, W3, W4, hash_all, record_expansion

# keeps the upper bits of a product, which are the best mixed
TOP_SHIFT = np.uint64(65 - f.RECENT_ROWS.bit_length())


@njit(**INLINED)
def cache_slot(recent, mask, row, words):
    """The address of a row's slot in the cache `recent`, whose greatest index is `mask`.

    The hash is cheaper than `hash_row`.
    """
    hashed = get(row, words - 1) if words & 1 else SEED
    for i in range(0, words - 1, 2):
        hashed ^= fold_multiply(get(row, i) ^ MULTIPLIER, get(row, i + 1) ^ SEED + np.uint64(i))
    return recent + (np.int64(hashed * MULTIPLIER >> TOP_SHIFT) & mask) * 8 * words


@njit(**INLINED)
def is_new(slot, row, words):
    """0 if this slot of a cache holds the row, else 1. Writes the row to the slot."""
    new = np.int64(differ(row, slot, words) != 0)
    copy(row, slot, words)
    return new


@njit(**CALLED)
def canonise(p, out, n):
    """Makes the rows at `out` canonical, drops recent duplicates, and returns how many are left."""
    words = p[f.WORDS]
    mask = p[f.RECENT_MASK]
    kept = 0
    for k in range(n):
        if load(p[f.HALT], 0):
            break
        row = out + k * 8 * words
        if is_new(cache_slot(p[f.RECENT_RAW], mask, row, words), row, words):
            call_at(p[f.CANON], row, out + kept * 8 * words, p[f.PLAN])
            kept += 1
    return kept


@njit(**INLINED)
def set_parents(parents, first, n, parent):
    """Sets the parent of `n` rows of the batch.

    It also writes beyond them, to avoid a short loop with an unpredictable end.
    """
    fill32(parents, first, parent)
    for k in range(f.PARENTS_AT_ONCE, n, f.PARENTS_AT_ONCE):
        fill32(parents, first + k, parent)


@njit(**INLINED)
def drop_recent(p, rows, parents, n, first, last, words):
    """Drops recent duplicates from the batch, hashes the others, and returns how many are left.

    The sources first..last-1 are put into the cache first, so that a stuttering step is a
    duplicate. The work is split into three short loops, because a load may have to wait until the
    addresses of all earlier stores are known.
    """
    hashes = p[f.HASHES]
    cache_slots = p[f.PLACES]
    recent = p[f.RECENT]
    mask = p[f.RECENT_MASK]
    width = 8 * words
    arena = p[f.ARENA]
    table = p[f.TABLE]
    fill = 0
    bits = p[f.BITS]
    for source in range(first, last):
        copy(arena + source * width, cache_slot(recent, mask, arena + source * width, words), words)
    for k in range(n):
        store(cache_slots, k, cache_slot(recent, mask, rows + k * width, words))
    for start in range(0, n, MASK_ROWS):
        new = 0
        for k in range(start, start + MASK_ROWS if start + MASK_ROWS < n else n):
            new |= is_new(load(cache_slots, k), rows + k * width, words) << (k - start)
        while new:
            k = start + lowest_bit(new)
            new &= new - 1
            hashed = hash_row(rows + k * width, words)
            put(hashes, fill, hashed)
            prefetch(table + home_group(hashed, bits))
            copy(rows + k * width, rows + fill * width, words)
            put32(parents, fill, get32(parents, k))
            fill += 1
    return fill


@njit(**CALLED)
def drop_recent_sized(p, rows, parents, n, first, last):
    """Calls a version of `drop_recent` that is specialised for the row size."""
    if p[f.WORDS] == 1:
        return drop_recent(p, rows, parents, n, first, last, W1)
    if p[f.WORDS] == 2:
        return drop_recent(p, rows, parents, n, first, last, W2)
    if p[f.WORDS] == 3:
        return drop_recent(p, rows, parents, n, first, last, W3)
    if p[f.WORDS] == 4:
        return drop_recent(p, rows, parents, n, first, last, W4)
    return drop_recent(p, rows, parents, n, first, last, p[f.WORDS])


@njit(**CALLED)
def expand_batch(p):
    """Expands states from SOURCE on until the batch is full, or up to END. Returns a status."""
    width = 8 * p[f.WORDS]
    cap = p[f.CAP]
    event = p[f.EVENT]
    expand = p[f.SUCCESSORS]
    memo = p[f.MEMO]
    stats = p[f.STATS]
    batch = p[f.BATCH_ROWS]
    rows = p[f.BATCH_BUFFER]
    parents = p[f.BATCH_PARENTS]
    source = first = p[f.SOURCE]
    end = p[f.END]
    status = f.RUNNING
    fill = np.int64(0)
    transitions = 0
    work = 0
    while source < end and fill < batch and work < f.BATCH_WORK:
        row = p[f.ARENA] + source * width
        out = rows + fill * width
        cut = load(event, CUT)
        store(event, ERROR_SITE, 0)
        store(event, VIOLATED, 0)
        store(event, NO_DEADLOCK, 0)
        n = call_at(expand, row, out, cap, stats, event, memo)
        if n > cap:
            p[f.NEED] = n
            status = f.BUFFER_FULL
            break
        cut = load(event, CUT) - cut
        steps = n + load(memo, 0)
        transitions += steps + cut
        work += steps + 1
        if steps == 0 or (load(event, ERROR_SITE) | load(event, VIOLATED)) != 0:
            record_expansion(p, source, steps, cut)
        if p[f.CANON]:
            copy(row, cache_slot(p[f.RECENT_RAW], p[f.RECENT_MASK], row, p[f.WORDS]), p[f.WORDS])
            n = canonise(p, out, n)
        set_parents(parents, fill, n, source)
        fill += n
        source += 1
        if load(p[f.HALT], 0):
            break
    if load(p[f.HALT], 0):
        p[f.BATCH_FILL] = 0
        return f.BUDGET_SPENT
    if p[f.COMPARED] < p[f.WORDS] or p[f.WORDS] > f.NARROW_WORDS:
        hash_all(p, rows, fill, p[f.WORDS], p[f.COMPARED])
    else:
        # Optimised code drops stuttering steps itself, so the sources need not be cached.
        first_cached = first if expand == p[f.EXPAND] or p[f.CANON] else source
        fill = drop_recent_sized(p, rows, parents, fill, first_cached, source)
    p[f.BATCH_FILL] = fill
    p[f.SOURCE] = source
    p[f.BUDGET] -= work
    p[f.TRANSITIONS] += transitions
    return status
