"""The inner loops of the native search, over one partition of the states.

Every kernel takes an array `p` of the fields in fields.py: addresses, sizes and counters of a
partition. It returns to Python when its budget is spent, a level ends, or it needs more memory.

A state is a row of `WORDS` words. `ARENA` holds all rows in breadth-first order, and is also the
queue. `PARENTS` holds the global number of each state's predecessor (local number * PARTS +
partition). `TABLE` finds rows (table.py).
"""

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
from ..kernel_code import kernel
from ..table import (
    CALLED,
    INLINED,
    MULTIPLIER,
    SEED,
    copy,
    differ,
    find_owner,
    hash_row,
    home_group,
    is_less,
)
from .insertion import MASK_ROWS, W1, W2, W3, W4, hash_all, insert_batch, record_expansion

# keeps the upper bits of a product, which are the best mixed
TOP_SHIFT = np.uint64(65 - f.RECENT_ROWS.bit_length())


@kernel("int64(int64[::1], int64, int64, int64, int64)")
def sweep(p, check, want, first, last):
    """The mask of the predicates that `check` finds true in some of the states first..last-1.

    It ends early once all of `want` are found.
    """
    hit = 0
    for state in range(first, last):
        if load(p[f.HALT], 0):
            break
        hit |= call_at(check, p[f.ARENA] + 8 * p[f.WORDS] * state, 0, want & ~hit)
        if hit & want == want:
            break
    return hit


# the search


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
    # with several partitions, most prefetches would be wasted
    bits = p[f.BITS] if p[f.PARTS] == 1 else 1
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
def route(p, n):
    """Moves the `n` rows of the batch to the lanes of their partitions.

    Those of this partition stay, at the front. Returns their number.
    """
    words = p[f.WORDS]
    hashes = p[f.HASHES]
    lanes = p[f.LANES]
    parts = p[f.PARTS]
    me = p[f.ME]
    own = lanes + 8 * f.LANE_WORDS * me
    rows = load(own, f.LANE_ROWS)
    parents = load(own, f.LANE_PARENTS)
    for j in range(n):
        hashed = get(hashes, j)
        target = find_owner(hashed, parts)
        lane = lanes + 8 * f.LANE_WORDS * target
        fill = load(lane, f.LANE_FILL)
        put(hashes, load(own, f.LANE_FILL), hashed)
        prefetch(p[f.TABLE] + (home_group(hashed, p[f.BITS]) & -np.int64(target == me)))
        copy(rows + j * 8 * words, load(lane, f.LANE_ROWS) + 8 * words * fill, words)
        put32(load(lane, f.LANE_PARENTS), fill, get32(parents, j))
        store(lane, f.LANE_FILL, fill + 1)
    fill = load(own, f.LANE_FILL)
    store(own, f.LANE_FILL, 0)
    return fill


@njit(**INLINED)
def save_counters(p):
    """Saves the counters at the end of a level."""
    counters = p[f.LEVEL_COUNTERS]
    store(counters, 0, p[f.TRANSITIONS])
    store(counters, 1, load(p[f.EVENT], CUT))
    for action in range(p[f.ACTIONS]):
        store(counters, 2 + action, load(p[f.STATS], action))


@njit(**CALLED)
def next_level(p):
    """Starts the next level, unless Python has to act first. Returns a status."""
    if (
        p[f.PARTS] > 1
        or p[f.HAS_EVENT]
        or p[f.COUNT] == p[f.END]
        or p[f.DEPTH] == p[f.LAST]
        or p[f.ENDED] == f.MAX_ENDS
        or load(p[f.HALT], 0) != 0
    ):
        return f.LEVEL_DONE
    save_counters(p)
    store(p[f.ENDS], p[f.ENDED], p[f.COUNT])
    p[f.ENDED] += 1
    p[f.DEPTH] += 1
    p[f.END] = p[f.COUNT]
    return f.RUNNING


@njit(**CALLED)
def lane_may_overflow(p):
    """Might the next batch overflow a lane to another partition?"""
    fullest = 0
    for part in range(p[f.PARTS]):
        fill = load(p[f.LANES], f.LANE_WORDS * part + f.LANE_FILL)
        if part != p[f.ME] and fill > fullest:
            fullest = fill
    return fullest + p[f.BATCH_ROWS] + p[f.CAP] > p[f.LANE_CAPACITY]


@kernel("int64(int64[::1])")
def explore(p):
    """Expands states, inserts the successors that this partition owns, and routes the others.

    Returns why it stopped.
    """
    width = 8 * p[f.WORDS]
    cap = p[f.CAP]
    event = p[f.EVENT]
    me = p[f.ME]
    parts = p[f.PARTS]
    expand = p[f.SUCCESSORS]
    memo = p[f.MEMO]
    stats = p[f.STATS]
    batch = p[f.BATCH_ROWS]
    skips_cache = p[f.COMPARED] < p[f.WORDS] or (parts == 1 and p[f.WORDS] > f.NARROW_WORDS)
    own = p[f.LANES] + 8 * f.LANE_WORDS * me
    rows = load(own, f.LANE_ROWS)
    parents = load(own, f.LANE_PARENTS)
    source = p[f.SOURCE]
    budget = p[f.BUDGET]
    status = f.RUNNING
    while status == f.RUNNING:
        if source == p[f.END]:
            status = next_level(p)
            continue
        if budget <= 0 or load(p[f.HALT], 0):
            status = f.BUDGET_SPENT
        elif p[f.COUNT] + batch + cap > p[f.CAPACITY]:
            status = f.ARENA_FULL
        elif parts > 1 and lane_may_overflow(p):
            status = f.LANE_FULL
        if status != f.RUNNING:
            break
        fill = np.int64(0)
        end = p[f.END]
        transitions = 0
        work = 0
        first = source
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
                copy(
                    row, cache_slot(p[f.RECENT_RAW], p[f.RECENT_MASK], row, p[f.WORDS]), p[f.WORDS]
                )
                n = canonise(p, out, n)
            set_parents(parents, fill, n, source * parts + me)
            fill += n
            source += 1
            if load(p[f.HALT], 0):
                break
        if load(p[f.HALT], 0):
            source = first
            status = f.BUDGET_SPENT
            break
        if skips_cache:
            hash_all(p, rows, fill, p[f.WORDS], p[f.COMPARED])
        else:
            # Optimised code drops stuttering steps itself, so the sources need not be cached.
            first_cached = first if expand == p[f.EXPAND] or p[f.CANON] else source
            fill = drop_recent_sized(p, rows, parents, fill, first_cached, source)
        if parts > 1:
            fill = route(p, fill)
        insert_batch(p, rows, parents, fill)
        budget -= work
        p[f.TRANSITIONS] += transitions
        if p[f.FULL]:
            status = f.STATE_LIMIT
    p[f.SOURCE] = source
    p[f.BUDGET] = budget
    return status


@kernel("int64(int64[::1], int64, int64)")
def predecessor(p, n, target):
    """The first of the rows 0..n-1 with a step to the row `target`.

    Returns -1 if there is none or the search was halted, and -2 if the successor buffer is too
    small.
    """
    words = p[f.WORDS]
    out = p[f.OUT]
    cap = p[f.CAP]
    for state in range(n):
        if load(p[f.HALT], 0):
            break
        count = call_at(
            p[f.EXPAND], p[f.ARENA] + 8 * words * state, out, cap, p[f.STATS], p[f.EVENT]
        )
        if count > cap:
            p[f.NEED] = count
            return -2
        if p[f.CANON]:
            count = canonise(p, out, count)
        for i in range(count):
            if not differ(out + 8 * words * i, target, words):
                return state
    return -1


@kernel("int64(int64[::1], int64, int64, int64, int64)")
def least_predecessor(p, first, last, target, least):
    """The least of the rows first..last-1 that has a step to `target` and is less than `least`.

    -1 and -2 mean the same as for `predecessor`.
    """
    words = p[f.WORDS]
    out = p[f.OUT]
    best = -1
    for state in range(first, last):
        row = p[f.ARENA] + 8 * words * state
        if not is_less(row, least, words):
            continue
        n = call_at(p[f.EXPAND], row, out, p[f.CAP], p[f.STATS], p[f.EVENT])
        if n > p[f.CAP]:
            p[f.NEED] = n
            return -2
        for i in range(n):
            after = out + 8 * words * i
            if p[f.CANON]:
                call_at(p[f.CANON], after, after, p[f.PLAN])
            if load(p[f.HALT], 0):
                return -1
            if not differ(after, target, words):
                best = state
                least = row
                break
    return best


@kernel("int64(int64[::1], int64)")
def absorb(p, lane):
    """Inserts the rows of an incoming lane, from CURSOR on.

    Returns RUNNING when the lane is empty.
    """
    width = 8 * p[f.WORDS]
    fill = load(lane, f.LANE_FILL)
    batch = p[f.BATCH_ROWS]
    while p[f.CURSOR] < fill:
        if load(p[f.HALT], 0):
            return f.BUDGET_SPENT
        if p[f.COUNT] + batch > p[f.CAPACITY]:
            return f.ARENA_FULL
        n = fill - p[f.CURSOR] if fill - p[f.CURSOR] < batch else batch
        rows = load(lane, f.LANE_ROWS) + p[f.CURSOR] * width
        hash_all(p, rows, n, p[f.WORDS], p[f.COMPARED])
        insert_batch(p, rows, load(lane, f.LANE_PARENTS) + 4 * p[f.CURSOR], n)
        p[f.CURSOR] += n
        if p[f.FULL]:
            return f.STATE_LIMIT
    store(lane, f.LANE_FILL, 0)
    p[f.CURSOR] = 0
    return f.RUNNING


@kernel("int64(int64[::1], int64, int64, int64[::1], int64)")
def distribute(p, first, last, counts, new_ids):
    """Distributes the states first..last-1 of the only partition to new partitions, in order.

    Returns `last`, or the first state whose lane was full.

    counts: the number of states in each new partition.
    new_ids: the address of an array with the new id of every old state.
    """
    words = p[f.WORDS]
    parts = len(counts)
    for state in range(first, last):
        row = p[f.ARENA] + 8 * words * state
        target = find_owner(hash_row(row, p[f.COMPARED]), parts)
        lane = p[f.LANES] + 8 * f.LANE_WORDS * target
        fill = load(lane, f.LANE_FILL)
        if fill == p[f.LANE_CAPACITY]:
            return state
        parent = get32(p[f.PARENTS], state)
        copy(row, load(lane, f.LANE_ROWS) + 8 * words * fill, words)
        put32(
            load(lane, f.LANE_PARENTS),
            fill,
            parent if parent == f.NO_PARENT else get32(new_ids, parent),
        )
        store(lane, f.LANE_FILL, fill + 1)
        put32(new_ids, state, counts[target] * parts + target)
        counts[target] += 1
    return last
