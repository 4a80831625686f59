"""Inserts a batch of rows, and evaluates the properties in the new ones.

The kernels in bfs.py call these functions; `p` holds the fields in ../fields.py.
"""

import numpy as np
from numba import njit

from .. import fields as f
from ..event_fields import ERROR_SITE, NO_DEADLOCK, VIOLATED
from ..instructions import (
    BLOCK_WORDS,
    call_at,
    count_bits,
    differ_block,
    get,
    get32,
    load,
    lowest_bit,
    match_tag,
    match_tag_or_vacant,
    match_vacant,
    prefetch,
    put,
    put32,
    store,
)
from ..table import CALLED, HIGH, INLINED, LOW, copy, differ, hash_row, home_group, is_less
from .packed_rows import equals_packed, locate_row

# Common row sizes, for which the innermost loop is specialised. Typed, or Numba would compile a
# function for each literal.
W1, W2, W3, W4 = (np.int64(n) for n in (1, 2, 3, 4))

MASK_ROWS = 60  # rows of a batch that are handled together, with one bit each in a mask


# events


@njit(**INLINED)
def record_event(p, index, state):
    """Records an event in a state.

    The least row of a level represents it, so the result does not depend on the order of the
    search.
    """
    words = p[f.WORDS]
    arena = p[f.ARENA]
    representatives = p[f.EVENT_STATES]
    previous = load(representatives, index) - 1
    if previous < 0 or is_less(arena + 8 * words * state, arena + 8 * words * previous, words):
        store(representatives, index, state + 1)
    p[f.HAS_EVENT] = 1


@njit(**INLINED)
def record_events(p, index, bits, state):
    """Records event `index + i` for each bit i that is set."""
    while bits:
        if bits & 1:
            record_event(p, index, state)
        bits >>= 1
        index += 1


@njit(**CALLED)
def record_expansion(p, source, successors, cut):
    """Records the events of one expansion: violated step properties, an error, or a deadlock."""
    event = p[f.EVENT]
    error_site = load(event, ERROR_SITE)
    record_events(p, f.STEPS, load(event, VIOLATED), source)
    if error_site:
        record_event(
            p,
            f.FAULTS + (error_site - 1 if error_site <= f.MAX_FAULTS else f.MAX_FAULTS - 1),
            source,
        )
    elif successors == 0 and cut == 0 and load(event, NO_DEADLOCK) == 0 and p[f.DEADLOCK]:
        record_event(p, f.DEADLOCKS, source)


# new states


@njit(**INLINED)
def parent_row(p, parent):
    """The address of a parent's row; 0 if there is none, or if no predicate can be skipped.

    No wanted predicate is true in the parent, or the search would have ended there.
    """
    if p[f.TOUCHED] == 0 or parent == f.NO_PARENT:
        return np.int64(0)
    return p[f.ARENA] + np.int64(parent) * 8 * p[f.WORDS]


@njit(**INLINED)
def hash_all(p, rows, n, words, compared):
    """Puts the hashes of `n` rows into HASHES, and prefetches their groups."""
    hashes = p[f.HASHES]
    table = p[f.TABLE]
    bits = p[f.BITS]
    # here LLVM removes the branches and loops of `hash_row`
    if f.NARROW_WORDS < compared <= BLOCK_WORDS:
        for j in range(n):
            put(hashes, j, hash_row(rows + j * 8 * words, compared))
    else:
        for j in range(n):
            put(hashes, j, hash_row(rows + j * 8 * words, compared))
    for j in range(n):
        prefetch(table + home_group(get(hashes, j), bits))


@njit(**INLINED)
def mask_if_less(a, b):
    """-1 if a < b, else 0, for numbers of 32 bits.

    LLVM would turn a comparison, or a shift by 63, into a branch that is often mispredicted.
    """
    return a - b >> 32


@njit(**CALLED)
def prefetch_rows(p, n):
    """Finds and prefetches the stored row that each of the `n` hashes in HASHES probably matches.

    SLOTS gets the first slot of the hash's group that has its tag or is vacant. PLACES gets the
    address of that slot's row, or of the arena if the slot is vacant or the row is compressed.

    The caller has prefetched the groups. Prefetches belong in short loops: each waits for the
    translation of its address, and the processor translates several at once only if they follow
    each other closely.
    """
    arena = p[f.ARENA]
    table = p[f.TABLE]
    hashes = p[f.HASHES]
    bits = p[f.BITS]
    width = 8 * p[f.WORDS]
    places = p[f.PLACES]
    slots = p[f.SLOTS]
    compressed = p[f.COMPRESSED]
    for j in range(n):
        hashed = get(hashes, j)
        group = table + home_group(hashed, bits)
        position = lowest_bit(match_tag_or_vacant(group, hashed) | 1 << f.GROUP)
        prefetch(group + 8 * position)  # in the next group, if this one has overflowed
        slot = group + 8 * (position & f.GROUP - 1)
        number = np.int64(get(slot, 0) & LOW)
        store(slots, j, slot)
        row = arena + (number - 1 & mask_if_less(compressed, number)) * width
        store(places, j, row)
        prefetch(row)  # a row may span several cache lines
        prefetch(row + (width >> 1))
        prefetch(row + width - 8)


@njit(**CALLED)
def match_compressed(p, rows, n):
    """Makes each row its own candidate in PLACES if it equals the compressed row of its slot."""
    slots = p[f.SLOTS]
    places = p[f.PLACES]
    blocks = p[f.BLOCKS]
    for start in range(0, n, MASK_ROWS):
        compressed = 0
        for j in range(start, min(start + MASK_ROWS, n)):
            number = get32(load(slots, j), 0)
            compressed |= np.int64((number > 0) & (number <= p[f.COMPRESSED])) << (j - start)
        left = compressed
        while left:
            prefetch(locate_row(blocks, get32(load(slots, start + lowest_bit(left)), 0) - 1)[1])
            left &= left - 1
        p[f.COMPRESSED_READS] += count_bits(compressed)
        while compressed:
            j = start + lowest_bit(compressed)
            compressed &= compressed - 1
            row = rows + 8 * p[f.WORDS] * j
            if equals_packed(blocks, get32(load(slots, j), 0) - 1, row, p[f.COMPARED]):
                store(places, j, row)


@njit(**INLINED)
def is_state(p, state, row):
    """Is this the row of a stored state?"""
    if state >= p[f.COMPRESSED]:
        return not differ(p[f.ARENA] + 8 * p[f.WORDS] * state, row, p[f.COMPARED])
    p[f.COMPRESSED_READS] += 1
    return equals_packed(p[f.BLOCKS], state, row, p[f.COMPARED])


@njit(**CALLED)
def find_slot(p, row, hashed):
    """The address of a row's slot, which is vacant if the row is new."""
    table = p[f.TABLE]
    mask = (f.GROUP_BYTES << p[f.BITS]) - 1
    offset = home_group(hashed, p[f.BITS])
    distance = 0
    while True:
        matches = match_tag(table + offset, hashed)
        while matches:
            slot = table + offset + 8 * lowest_bit(matches)
            if is_state(p, np.int64(get(slot, 0) & LOW) - 1, row):
                return slot
            matches &= matches - 1
        free = match_vacant(table + offset)
        if free:
            p[f.MAX_PROBE] = distance if distance > p[f.MAX_PROBE] else p[f.MAX_PROBE]
            return table + offset + 8 * lowest_bit(free)
        offset = (offset + f.GROUP_BYTES) & mask
        distance += 1


@njit(**INLINED)
def insert(p, rows, parents, n, words, compared):
    """Inserts the `n` rows whose hashes are in HASHES, after `prefetch_rows`.

    Known rows are filtered out first, without branches, which would be mispredicted. Groups fill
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
    stored_parents = p[f.PARENTS]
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
                candidate = load(places, j)
                new |= np.int64(
                    (candidate == arena) | (differ(candidate, rows + j * width, compared) != 0)
                ) << (j - start)
        while new:
            j = start + lowest_bit(new)
            new &= new - 1
            hashed = get(hashes, j)
            row = rows + j * width
            slot = load(slots, j)
            if load(slot, 0):
                slot = find_slot(p, row, hashed)
                if load(slot, 0):
                    continue
            if count == quota:
                p[f.FULL] = 1
                continue
            copy(row, arena + count * width, words)
            put32(stored_parents, count, get32(parents, j))
            count += 1
            put(slot, 0, (hashed & HIGH) | np.uint64(count))
    p[f.COUNT] = count


@njit(**INLINED)
def evaluate(p, first, last):
    """Evaluates the wanted predicates in the states first..last-1.

    A SCREEN other than CHECK calls TOUCHED itself.
    """
    width = 8 * p[f.WORDS]
    for start in range(first, last, MASK_ROWS):
        n = MASK_ROWS if start + MASK_ROWS < last else last - start
        if p[f.SUSPECTS]:
            suspects = call_at(p[f.SUSPECTS], p[f.ARENA] + start * width, n, p[f.WANT], p[f.MEMO])
        else:
            suspects = (1 << n) - 1
        while suspects:
            state = start + lowest_bit(suspects)
            suspects &= suspects - 1
            row = p[f.ARENA] + state * width
            old = parent_row(p, get32(p[f.PARENTS], state))
            want = p[f.WANT]
            if old and p[f.SCREEN] == p[f.CHECK]:
                want &= call_at(p[f.TOUCHED], row, old)
            hits = call_at(p[f.SCREEN], row, old, want, p[f.MEMO]) if want else 0
            if hits:
                record_events(p, f.PREDICATES, hits, state)


@njit(**CALLED)
def insert_batch(p, rows, parents, n):
    """Inserts a batch of rows, and evaluates the predicates in those that were new."""
    first = p[f.COUNT]
    prefetch_rows(p, n)
    if p[f.COMPRESSED]:
        match_compressed(p, rows, n)
    if p[f.WORDS] > 3 or p[f.COMPARED] < p[f.WORDS]:
        insert(p, rows, parents, n, p[f.WORDS], p[f.COMPARED])
    elif p[f.WORDS] == 1:
        insert(p, rows, parents, n, W1, W1)
    elif p[f.WORDS] == 2:
        insert(p, rows, parents, n, W2, W2)
    else:
        insert(p, rows, parents, n, W3, W3)
    if p[f.WANT]:
        evaluate(p, first, p[f.COUNT])
