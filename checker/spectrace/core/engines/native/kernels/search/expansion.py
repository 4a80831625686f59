"""The first half of the search's inner loop: expands states into a batch of hashed successors.

A state is a *row* of words, and `search` holds the fields in ../fields.py. A lookup in the table of
all states mostly misses the processor's caches. So `expand_batch` collects the successors of
several states, the *sources*, and prefetches their places in the table. bfs.py or parallel.py then
inserts the whole batch.

Commuting steps soon lead to the same state again. So two small direct-mapped caches of *recent*
rows drop many duplicates early. RECENT_RAW saves computing the canonical form under symmetry, and
RECENT saves the lookup, for narrow rows only. A row that they have forgotten is still found in the
table, so they affect only the speed.
"""

import numpy as np

from .. import fields
from ..event_fields import CUT, ERROR_SITE, NO_DEADLOCK, STUCK, VIOLATED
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
    MULTIPLIER,
    SEED,
    called,
    copy,
    differ,
    hash_row,
    home_group,
    inlined,
)
from .insertion import MASK_ROWS, W1, W2, W3, W4, hash_all, record_expansion

# keeps the upper bits of a product, which are the best mixed
TOP_SHIFT = np.uint64(65 - fields.RECENT_ROWS.bit_length())


@inlined
def cache_slot(recent, mask, row, words):
    """The address of a row's slot in the cache `recent`, whose greatest index is `mask`.

    The hash is cheaper than `hash_row`.
    """
    hashed = get(row, words - 1) if words & 1 else SEED
    for i in range(0, words - 1, 2):
        hashed ^= fold_multiply(get(row, i) ^ MULTIPLIER, get(row, i + 1) ^ SEED + np.uint64(i))
    return recent + (np.int64(hashed * MULTIPLIER >> TOP_SHIFT) & mask) * 8 * words


@inlined
def is_new(slot, row, words):
    """0 if this slot of a cache holds the row, else 1. Writes the row to the slot."""
    new = np.int64(differ(row, slot, words) != 0)
    copy(row, slot, words)
    return new


@called
def canonise(search, out, n):
    """Makes the rows at `out` canonical, drops recent duplicates, and returns how many are left."""
    words = search[fields.WORDS]
    mask = search[fields.RECENT_MASK]
    kept = 0
    for k in range(n):
        if load(search[fields.HALT], 0):
            break
        row = out + k * 8 * words
        if is_new(cache_slot(search[fields.RECENT_RAW], mask, row, words), row, words):
            call_at(search[fields.CANON], row, out + kept * 8 * words, search[fields.PLAN])
            kept += 1
    return kept


@inlined
def set_parents(parents, first, n, parent):
    """Sets the parent of `n` rows of the batch.

    It also writes beyond them, to avoid a short loop with an unpredictable end.
    """
    fill32(parents, first, parent)
    for k in range(fields.PARENTS_AT_ONCE, n, fields.PARENTS_AT_ONCE):
        fill32(parents, first + k, parent)


@inlined
def drop_recent(search, rows, parents, n, first, last, words):
    """Drops recent duplicates from the batch, hashes the others, and returns how many are left.

    The sources first..last-1 are put into the cache first, so that a stuttering step is a
    duplicate. The work is split into three short loops, because a load may have to wait until the
    addresses of all earlier stores are known.
    """
    hashes = search[fields.HASHES]
    cache_slots = search[fields.PLACES]
    recent = search[fields.RECENT]
    mask = search[fields.RECENT_MASK]
    width = 8 * words
    arena = search[fields.ARENA]
    table = search[fields.TABLE]
    fill = 0
    bits = search[fields.BITS]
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


@called
def drop_recent_sized(search, rows, parents, n, first, last):
    """Calls a version of `drop_recent` that is specialised for the row size."""
    if search[fields.WORDS] == 1:
        return drop_recent(search, rows, parents, n, first, last, W1)
    if search[fields.WORDS] == 2:
        return drop_recent(search, rows, parents, n, first, last, W2)
    if search[fields.WORDS] == 3:
        return drop_recent(search, rows, parents, n, first, last, W3)
    if search[fields.WORDS] == 4:
        return drop_recent(search, rows, parents, n, first, last, W4)
    return drop_recent(search, rows, parents, n, first, last, search[fields.WORDS])


@called
def expand_batch(search):
    """Expands states from SOURCE on until the batch is full, or up to END. Returns a status.

    The spec's function reports what else it has found in the words `event` (../event_fields.py): an
    evaluation error, a violated step property, or that a state without steps is no deadlock. After
    a halt its results are invalid, so the batch is dropped and SOURCE stays.
    """
    width = 8 * search[fields.WORDS]
    cap = search[fields.CAP]
    event = search[fields.EVENT]
    expand = search[fields.SUCCESSORS]
    memo = search[fields.MEMO]
    stats = search[fields.STATS]
    batch = search[fields.BATCH_ROWS]
    rows = search[fields.BATCH_BUFFER]
    parents = search[fields.BATCH_PARENTS]
    source = first = search[fields.SOURCE]
    end = search[fields.END]
    status = fields.RUNNING
    fill = np.int64(0)
    transitions = 0
    work = 0
    while source < end and fill < batch and work < fields.BATCH_WORK:
        row = search[fields.ARENA] + source * width
        out = rows + fill * width
        cut = load(event, CUT)
        store(event, ERROR_SITE, 0)
        store(event, VIOLATED, 0)
        store(event, NO_DEADLOCK, 0)
        n = call_at(expand, row, out, cap, stats, event, memo)
        if n > cap:
            search[fields.NEED] = n
            status = fields.BUFFER_FULL
            break
        cut = load(event, CUT) - cut
        # The first word of the memo counts steps that have no row, such as stuttering ones. `cut`
        # counts those that the spec's bound has excluded.
        steps = n + load(memo, 0)
        transitions += steps + cut
        work += steps + 1
        has_failed = load(event, ERROR_SITE) | load(event, VIOLATED)
        if steps == 0 or has_failed != 0 or load(event, NO_DEADLOCK) >= STUCK:
            record_expansion(search, source, steps, cut)
        if search[fields.CANON]:
            # With the source in the cache, a stuttering step is dropped as a duplicate.
            copy(
                row,
                cache_slot(
                    search[fields.RECENT_RAW], search[fields.RECENT_MASK], row, search[fields.WORDS]
                ),
                search[fields.WORDS],
            )
            n = canonise(search, out, n)
        set_parents(parents, fill, n, source)
        fill += n
        source += 1
        if load(search[fields.HALT], 0):
            break
    if load(search[fields.HALT], 0):
        search[fields.BATCH_FILL] = 0
        return fields.BUDGET_SPENT
    # RECENT is only for rows that are cheap to compare, and that are compared as a whole. If
    # COMPARED is less than WORDS, only so many leading words identify a state. A log of edges
    # needs the duplicates too.
    words = search[fields.WORDS]
    if search[fields.COMPARED] < words or words > fields.NARROW_WORDS or search[fields.EDGE_LOG]:
        hash_all(search, rows, fill, search[fields.WORDS], search[fields.COMPARED])
    else:
        # Optimised code drops stuttering steps itself, so the sources need not be cached.
        first_cached = first if expand == search[fields.EXPAND] or search[fields.CANON] else source
        fill = drop_recent_sized(search, rows, parents, fill, first_cached, source)
    search[fields.BATCH_FILL] = fill
    search[fields.SOURCE] = source
    search[fields.BUDGET] -= work
    search[fields.TRANSITIONS] += transitions
    return status
