"""The inner loops of the native search, over one partition of the states.

Every kernel takes an array `p` of the fields in fields.py: addresses, sizes and counters of a partition.  It returns to Python
when its budget is spent, a level ends, or it needs more memory.

A state is a row of `WORDS` words.  `ARENA` holds all rows in breadth-first order, and is also the queue.  `PARENTS` holds the
global number of each state's predecessor (local number * PARTS + partition).  `TABLE` finds rows (table.py).
"""

import numpy as np
from numba import njit

from .fields import (
    ACTIONS,
    ARENA,
    AT_ONCE,
    BITS,
    BUDGET,
    CANON,
    CAP,
    COMPARED,
    COUNT,
    CURSOR,
    DEPTH,
    END,
    ENDED,
    ENDS,
    ENLARGE,
    EVENT,
    EXPAND,
    FULL,
    GATHER,
    GOING,
    GROW,
    HALT,
    HASHES,
    KEPT,
    LANE,
    LANE_ROOM,
    LANES,
    LAST,
    LEVEL,
    MAX_ENDS,
    ME,
    MEMO,
    NARROW,
    NEED,
    NO_PARENT,
    NOTED,
    OUT,
    PARENTS,
    PARTS,
    PLACES,
    PLAN,
    RECENT,
    RECENT_RAW,
    RECENT_ROWS,
    REMEMBERED,
    ROOM,
    ROUTE,
    SLICE,
    SOURCE,
    STATES,
    STATS,
    SUCCESSORS,
    TABLE,
    TRANSITIONS,
    WORDS,
    WORK,
)
from .insertion import MASK_ROWS, W1, W2, W3, W4, hash_all, note_expansion, settle
from .instructions import (
    call3,
    call5,
    call6,
    fill32,
    fold,
    get,
    get32,
    load,
    lowest,
    prefetch,
    put,
    put32,
    store,
)
from .kernel_code import kernel
from .table import HELPER, MULTIPLIER, PART, SEED, copy, digest, group_of, less, owner, unlike

TOP = np.uint64(65 - RECENT_ROWS.bit_length())  # the shift that keeps the upper bits of a product, which are the best mixed


@kernel("int64(int64[::1], int64, int64, int64, int64)")
def sweep(p, check, want, first, last):
    """Union of what `check` hits in the states first..last-1; ends early when all wanted bits are hit."""
    hit = 0
    for state in range(first, last):
        if load(p[HALT], 0):
            break
        hit |= call3(check, p[ARENA] + 8 * p[WORDS] * state, 0, want & ~hit)
        if hit & want == want:
            break
    return hit


# -- the search ------------------------------------------------------------------------------------------------------------


@njit(**HELPER)
def place_of(recent, mask, row, words):
    """The place of a row in the cache `recent`, by a hash that is cheaper than `digest`.  `mask`: the greatest index."""
    mixed = get(row, words - 1) if words & 1 else SEED
    for i in range(0, words - 1, 2):
        mixed ^= fold(get(row, i) ^ MULTIPLIER, get(row, i + 1) ^ SEED + np.uint64(i))
    return recent + (np.int64(mixed * MULTIPLIER >> TOP) & mask) * 8 * words


@njit(**HELPER)
def is_new(place, row, words):
    """0 if the row is at this place of a cache, else 1; puts it there."""
    new = np.int64(unlike(row, place, words) != 0)
    copy(row, place, words)
    return new


@njit(**PART)
def canonise(p, out, n):
    """Replace the rows at `out` by canonical ones, without recent duplicates; returns how many are left."""
    words, mask, kept = p[WORDS], p[REMEMBERED], 0
    for k in range(n):
        if load(p[HALT], 0):
            break
        row = out + k * 8 * words
        if is_new(place_of(p[RECENT_RAW], mask, row, words), row, words):
            call3(p[CANON], row, out + kept * 8 * words, p[PLAN])
            kept += 1
    return kept


@njit(**HELPER)
def name_parent(parents, first, n, parent):
    """The parent of `n` rows of the batch, and of some beyond them: the end of a short loop could not be predicted."""
    fill32(parents, first, parent)
    for k in range(AT_ONCE, n, AT_ONCE):
        fill32(parents, first + k, parent)


@njit(**HELPER)
def drop_recent(p, rows, parents, n, first, last, words):
    """Drop recent duplicates among the `n` rows of the batch, and hash the others; returns how many are left.

    The sources first..last-1 are put into the cache before, so that a step that changes nothing is a duplicate.  There are three
    short loops, as a load may have to wait until the addresses of all earlier stores are known.
    """
    hashes, places, recent, mask = p[HASHES], p[PLACES], p[RECENT], p[REMEMBERED]
    width, arena, table, fill = 8 * words, p[ARENA], p[TABLE], 0
    bits = p[BITS] if p[PARTS] == 1 else 1  # or most requests would be for rows of other partitions
    for source in range(first, last):
        copy(arena + source * width, place_of(recent, mask, arena + source * width, words), words)
    for k in range(n):
        store(places, k, place_of(recent, mask, rows + k * width, words))
    for start in range(0, n, MASK_ROWS):
        new = 0
        for k in range(start, start + MASK_ROWS if start + MASK_ROWS < n else n):
            new |= is_new(load(places, k), rows + k * width, words) << (k - start)
        while new:
            k = start + lowest(new)
            new &= new - 1
            mixed = digest(rows + k * width, words)
            put(hashes, fill, mixed)
            prefetch(table + group_of(mixed, bits))
            copy(rows + k * width, rows + fill * width, words)
            put32(parents, fill, get32(parents, k))
            fill += 1
    return fill


@njit(**PART)
def sift(p, rows, parents, n, first, last):
    """`drop_recent`, for this size of rows."""
    if p[WORDS] == 1:
        return drop_recent(p, rows, parents, n, first, last, W1)
    if p[WORDS] == 2:
        return drop_recent(p, rows, parents, n, first, last, W2)
    if p[WORDS] == 3:
        return drop_recent(p, rows, parents, n, first, last, W3)
    if p[WORDS] == 4:
        return drop_recent(p, rows, parents, n, first, last, W4)
    return drop_recent(p, rows, parents, n, first, last, p[WORDS])


@njit(**PART)
def route(p, n):
    """Move the `n` rows of the batch to the lanes of their partitions; those of this partition stay, at the front."""
    words, hashes, lanes, parts, me = p[WORDS], p[HASHES], p[LANES], p[PARTS], p[ME]
    own = lanes + 8 * LANE * me
    rows, parents = load(own, 0), load(own, 1)
    for j in range(n):
        mixed = get(hashes, j)
        target = owner(mixed, parts)
        lane = lanes + 8 * LANE * target
        fill = load(lane, 2)
        put(hashes, load(own, 2), mixed)
        prefetch(p[TABLE] + (group_of(mixed, p[BITS]) & -np.int64(target == me)))
        copy(rows + j * 8 * words, load(lane, 0) + 8 * words * fill, words)
        put32(load(lane, 1), fill, get32(parents, j))
        store(lane, 2, fill + 1)
    fill = load(own, 2)
    store(own, 2, 0)
    return fill


@njit(**HELPER)
def keep_counters(p):
    """Remember the counters of this moment, the end of a level."""
    kept = p[KEPT]
    store(kept, 0, p[TRANSITIONS])
    store(kept, 1, load(p[EVENT], 0))
    for action in range(p[ACTIONS]):
        store(kept, 2 + action, load(p[STATS], action))


@njit(**PART)
def advance(p):
    """At the end of a level: start the next one, unless Python has to act first."""
    if p[PARTS] > 1 or p[NOTED] or p[COUNT] == p[END] or p[DEPTH] == p[LAST] or p[ENDED] == MAX_ENDS:
        return LEVEL
    keep_counters(p)
    store(p[ENDS], p[ENDED], p[COUNT])
    p[ENDED] += 1
    p[DEPTH] += 1
    p[END] = p[COUNT]
    return GOING


@njit(**PART)
def crowded(p):
    """Might the next batch overflow a lane to another partition?"""
    fullest = 0
    for part in range(p[PARTS]):
        fill = load(p[LANES], LANE * part + 2)
        if part != p[ME] and fill > fullest:
            fullest = fill
    return fullest + p[GATHER] + p[CAP] > p[LANE_ROOM]


@kernel("int64(int64[::1])")
def explore(p):
    """Expand sources of this partition, insert the successors it owns, route the others. Returns why it stopped."""
    width, cap, event, me, parts = 8 * p[WORDS], p[CAP], p[EVENT], p[ME], p[PARTS]
    expand, memo, stats, batch = p[SUCCESSORS], p[MEMO], p[STATS], p[GATHER]
    direct = parts == 1 and (p[WORDS] > NARROW or p[COMPARED] < p[WORDS])
    own = p[LANES] + 8 * LANE * me
    rows, parents = load(own, 0), load(own, 1)
    source, budget, status = p[SOURCE], p[BUDGET], GOING
    while status == GOING:
        if source == p[END]:
            status = advance(p)
            continue
        if budget <= 0 or load(p[HALT], 0):
            status = SLICE
        elif p[COUNT] + batch + cap > p[ROOM]:
            status = GROW
        elif parts > 1 and crowded(p):
            status = ROUTE
        if status != GOING:
            break
        fill, end, transitions, work, first = np.int64(0), p[END], 0, 0, source
        while source < end and fill < batch and work < WORK:
            row, out = p[ARENA] + source * width, rows + fill * width
            cut = load(event, 0)
            store(event, 1, 0)
            store(event, 2, 0)
            store(event, 3, 0)
            n = call6(expand, row, out, cap, stats, event, memo)
            if n > cap:
                p[NEED] = n
                status = ENLARGE
                break
            cut, steps = load(event, 0) - cut, n + load(memo, 0)
            transitions += steps + cut
            work += steps + 1
            if steps == 0 or (load(event, 1) | load(event, 2)) != 0:
                note_expansion(p, source, steps, cut)
            if p[CANON]:
                copy(row, place_of(p[RECENT_RAW], p[REMEMBERED], row, p[WORDS]), p[WORDS])
                n = canonise(p, out, n)
            name_parent(parents, fill, n, source * parts + me)
            fill += n
            source += 1
            if load(p[HALT], 0):
                break
        if load(p[HALT], 0):
            source, status = first, SLICE
            break
        if direct:
            hash_all(p, rows, fill, p[WORDS], p[COMPARED])
        else:  # optimised code leaves out the steps that change nothing
            fill = sift(p, rows, parents, fill, first if expand == p[EXPAND] or p[CANON] else source, source)
        if parts > 1:
            fill = route(p, fill)
        settle(p, rows, parents, fill)
        budget -= work
        p[TRANSITIONS] += transitions
        if p[FULL]:
            status = STATES
    p[SOURCE], p[BUDGET] = source, budget
    return status


@kernel("int64(int64[::1], int64, int64)")
def predecessor(p, n, target):
    """The first of the rows 0..n-1 with a step to the row `target`; -1: there is none, or the search was halted; -2: a state has
    more successors than fit."""
    words, out, cap = p[WORDS], p[OUT], p[CAP]
    for state in range(n):
        if load(p[HALT], 0):
            break
        found = call5(p[EXPAND], p[ARENA] + 8 * words * state, out, cap, p[STATS], p[EVENT])
        if found > cap:
            p[NEED] = found
            return -2
        if p[CANON]:
            found = canonise(p, out, found)
        for i in range(found):
            if not unlike(out + 8 * words * i, target, words):
                return state
    return -1


@kernel("int64(int64[::1], int64, int64, int64, int64)")
def least_predecessor(p, first, last, target, least):
    """The least of the rows first..last-1 that are less than the row `least` and have a step to the row `target`.  Otherwise as
    `predecessor`."""
    words, out, found = p[WORDS], p[OUT], -1
    for state in range(first, last):
        row = p[ARENA] + 8 * words * state
        if not less(row, least, words):
            continue
        n = call5(p[EXPAND], row, out, p[CAP], p[STATS], p[EVENT])
        if n > p[CAP]:
            p[NEED] = n
            return -2
        for i in range(n):
            after = out + 8 * words * i
            if p[CANON]:
                call3(p[CANON], after, after, p[PLAN])
            if load(p[HALT], 0):
                return -1
            if not unlike(after, target, words):
                found, least = state, row
                break
    return found


@kernel("int64(int64[::1], int64)")
def absorb(p, lane):
    """Insert the rows of a lane to this partition, from CURSOR on.  Returns GOING when the lane is empty."""
    width, fill, batch = 8 * p[WORDS], load(lane, 2), p[GATHER]
    while p[CURSOR] < fill:
        if load(p[HALT], 0):
            return SLICE
        if p[COUNT] + batch > p[ROOM]:
            return GROW
        n = fill - p[CURSOR] if fill - p[CURSOR] < batch else batch
        rows = load(lane, 0) + p[CURSOR] * width
        hash_all(p, rows, n, p[WORDS], p[COMPARED])
        settle(p, rows, load(lane, 1) + 4 * p[CURSOR], n)
        p[CURSOR] += n
        if p[FULL]:
            return STATES
    store(lane, 2, 0)
    p[CURSOR] = 0
    return GOING


@kernel("int64(int64[::1], int64, int64, int64[::1], int64)")
def deal(p, first, last, dealt, names):
    """Distribute the states first..last-1 of the only partition to `len(dealt)` new ones, in order.

    `dealt` counts the states of each new partition; `names` is the address of the new number of every old state.
    Returns the first state that was not moved, as its lane was full.
    """
    words, parts = p[WORDS], len(dealt)
    for state in range(first, last):
        row = p[ARENA] + 8 * words * state
        target = owner(digest(row, words), parts)
        lane = p[LANES] + 8 * LANE * target
        fill = load(lane, 2)
        if fill == p[LANE_ROOM]:
            return state
        parent = get32(p[PARENTS], state)
        copy(row, load(lane, 0) + 8 * words * fill, words)
        put32(load(lane, 1), fill, parent if parent == NO_PARENT else get32(names, parent))
        store(lane, 2, fill + 1)
        put32(names, state, dealt[target] * parts + target)
        dealt[target] += 1
    return last
