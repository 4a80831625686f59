"""Inserts a batch of rows into a partition, and evaluates the properties in the new ones.

The kernels in bfs.py call these functions; `p` holds the fields of the partition (fields.py).
"""

import numpy as np
from numba import njit

from . import fields as f
from .instructions import (
    BLOCK_WORDS,
    call2,
    call4,
    differ_block,
    get,
    get32,
    load,
    lowest,
    prefetch,
    put,
    put32,
    store,
    tagged,
    tagged_or_vacant,
    vacant,
)
from .table import CALLED, HIGH, INLINED, LOW, copy, differ, digest, group_of, less

# Common row sizes, for which the innermost loop is specialised.  Typed, or Numba would compile a
# function for each literal.
W1, W2, W3, W4 = (np.int64(n) for n in (1, 2, 3, 4))

MASK_ROWS = 60  # rows of a batch that are handled together, with one bit each in a mask


# events


@njit(**INLINED)
def record_event(p, place, state):
    """Record an event.

    The least row of a level represents it, so the result does not depend on the order of the
    search.
    """
    words = p[f.WORDS]
    arena = p[f.ARENA]
    best = p[f.EVENT_STATES]
    kept = load(best, place) - 1
    if kept < 0 or less(arena + 8 * words * state, arena + 8 * words * kept, words):
        store(best, place, state + 1)
    p[f.HAS_EVENT] = 1


@njit(**INLINED)
def record_events(p, place, bits, state):
    while bits:
        if bits & 1:
            record_event(p, place, state)
        bits >>= 1
        place += 1


@njit(**CALLED)
def record_expansion(p, source, successors, cut):
    """Record the events of one expansion: violated step properties, a fault, or a deadlock."""
    event = p[f.EVENT]
    fault = load(event, 1)
    record_events(p, f.STEPS, load(event, 2), source)
    if fault:
        record_event(
            p, f.FAULTS + (fault - 1 if fault <= f.MAX_FAULTS else f.MAX_FAULTS - 1), source
        )
    elif successors == 0 and cut == 0 and load(event, 3) == 0 and p[f.DEADLOCK]:
        record_event(p, f.DEADLOCKS, source)


# new states


@njit(**INLINED)
def parent_row(p, parent):
    """The address of a parent's row; 0 if there is none, or if symmetry hides what the step
    changed.

    No wanted predicate is true in the parent, or the search would have ended there.
    """
    if p[f.TOUCHED] == 0 or parent == f.NO_PARENT:
        return np.int64(0)
    if p[f.PARTS] == 1:  # without a division
        return p[f.ARENA] + np.int64(parent) * 8 * p[f.WORDS]
    arena = load(p[f.ARENAS], np.int64(parent) % p[f.PARTS])
    return arena + np.int64(parent) // p[f.PARTS] * 8 * p[f.WORDS] if arena else np.int64(0)


@njit(**INLINED)
def hash_all(p, rows, n, words, compared):
    """Puts the hashes of `n` rows into HASHES, and prefetches their groups."""
    hashes = p[f.HASHES]
    table = p[f.TABLE]
    bits = p[f.BITS]
    # here LLVM removes the branches and loops of `digest`
    if f.NARROW_WORDS < compared <= BLOCK_WORDS:
        for j in range(n):
            put(hashes, j, digest(rows + j * 8 * words, compared))
    else:
        for j in range(n):
            put(hashes, j, digest(rows + j * 8 * words, compared))
    for j in range(n):
        prefetch(table + group_of(get(hashes, j), bits))


@njit(**CALLED)
def prefetch_rows(p, n):
    """For each of the `n` hashes in HASHES, put into SLOTS the first slot of its group that has its
    tag or is vacant, and into PLACES the address of that slot's row (of the arena, if the slot is
    vacant).

    The caller has prefetched the groups; this prefetches the rows.  Prefetches belong in short
    loops: each waits for the translation of its address, and the processor translates several at
    once only if they follow each other closely.
    """
    arena = p[f.ARENA]
    table = p[f.TABLE]
    hashes = p[f.HASHES]
    bits = p[f.BITS]
    width = 8 * p[f.WORDS]
    places = p[f.PLACES]
    slots = p[f.SLOTS]
    for j in range(n):
        mixed = get(hashes, j)
        group = table + group_of(mixed, bits)
        at = lowest(tagged_or_vacant(group, mixed) | 1 << f.GROUP)
        prefetch(group + 8 * at)  # in the next group, if this one has overflowed
        slot = group + 8 * (at & f.GROUP - 1)
        number = np.int64(get(slot, 0) & LOW)
        store(slots, j, slot)
        row = arena + (number - np.int64(number != 0)) * width
        store(places, j, row)
        prefetch(row)  # a row may span several cache lines
        prefetch(row + (width >> 1))
        prefetch(row + width - 8)


@njit(**CALLED)
def free_slot(p, row, mixed):
    """The address of the slot for a new row; 0 if the table has the row."""
    table = p[f.TABLE]
    width = 8 * p[f.WORDS]
    mask = (f.GROUP_BYTES << p[f.BITS]) - 1
    offset = group_of(mixed, p[f.BITS])
    away = 0
    while True:
        alike = tagged(table + offset, mixed)
        while alike:
            if not differ(
                p[f.ARENA] + (np.int64(get(table + offset, lowest(alike)) & LOW) - 1) * width,
                row,
                p[f.COMPARED],
            ):
                return np.int64(0)
            alike &= alike - 1
        free = vacant(table + offset)
        if free:
            p[f.MAX_PROBE] = away if away > p[f.MAX_PROBE] else p[f.MAX_PROBE]
            return table + offset + 8 * lowest(free)
        offset = (offset + f.GROUP_BYTES) & mask
        away += 1


@njit(**INLINED)
def insert(p, rows, parents, n, words, compared):
    """Insert the `n` rows whose hashes are in HASHES, after `prefetch_rows`.

    Known rows are filtered out first, without branches, which would be mispredicted.  Groups fill
    from the front, so if the slot of a row is still vacant, its group has not changed and the row
    is new.
    """
    arena = p[f.ARENA]
    count = p[f.COUNT]
    quota = p[f.QUOTA]
    width = 8 * words
    hashes = p[f.HASHES]
    places = p[f.PLACES]
    slots = p[f.SLOTS]
    stored = p[f.PARENTS]
    for start in range(0, n, MASK_ROWS):
        new = 0
        last = (start + MASK_ROWS if start + MASK_ROWS < n else n) - 1
        if f.NARROW_WORDS < compared <= BLOCK_WORDS:  # the same, without the branches of `differ`
            for j in range(last, start - 1, -1):
                new += new + (
                    np.int64(load(places, j) == arena)
                    | differ_block(load(places, j), rows + j * width, compared)
                )
        else:
            for j in range(start, last + 1):
                likely = load(places, j)
                new |= np.int64(
                    (likely == arena) | (differ(likely, rows + j * width, compared) != 0)
                ) << (j - start)
        while new:
            j = start + lowest(new)
            new &= new - 1
            mixed = get(hashes, j)
            row = rows + j * width
            slot = load(slots, j)
            if load(slot, 0):
                slot = free_slot(p, row, mixed)
                if slot == 0:
                    continue
            if count == quota:
                p[f.FULL] = 1
                continue
            copy(row, arena + count * width, words)
            put32(stored, count, get32(parents, j))
            count += 1
            put(slot, 0, (mixed & HIGH) | np.uint64(count))
    p[f.COUNT] = count


@njit(**INLINED)
def evaluate(p, first):
    """Evaluates the wanted predicates in the states from `first` on.

    A SCREEN other than CHECK calls TOUCHED itself.
    """
    width = 8 * p[f.WORDS]
    for start in range(first, p[f.COUNT], MASK_ROWS):
        n = MASK_ROWS if start + MASK_ROWS < p[f.COUNT] else p[f.COUNT] - start
        suspects = (
            call4(p[f.SUSPECTS], p[f.ARENA] + start * width, n, p[f.WANT], p[f.MEMO])
            if p[f.SUSPECTS]
            else (1 << n) - 1
        )
        while suspects:
            state = start + lowest(suspects)
            suspects &= suspects - 1
            row = p[f.ARENA] + state * width
            old = parent_row(p, get32(p[f.PARENTS], state))
            want = (
                p[f.WANT] & call2(p[f.TOUCHED], row, old)
                if old and p[f.SCREEN] == p[f.CHECK]
                else p[f.WANT]
            )
            hits = call4(p[f.SCREEN], row, old, want, p[f.MEMO]) if want else 0
            if hits:
                record_events(p, f.PREDICATES, hits, state)


@njit(**CALLED)
def insert_batch(p, rows, parents, n):
    """Inserts a batch of rows, and evaluates the predicates in those that were new."""
    first = p[f.COUNT]
    prefetch_rows(p, n)
    if p[f.WORDS] > 3 or p[f.COMPARED] < p[f.WORDS]:
        insert(p, rows, parents, n, p[f.WORDS], p[f.COMPARED])
    elif p[f.WORDS] == 1:
        insert(p, rows, parents, n, W1, W1)
    elif p[f.WORDS] == 2:
        insert(p, rows, parents, n, W2, W2)
    else:
        insert(p, rows, parents, n, W3, W3)
    if p[f.WANT]:
        evaluate(p, first)
