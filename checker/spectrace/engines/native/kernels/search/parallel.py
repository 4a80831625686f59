"""The inner loops of the search with several threads (../../searching/parallel.py).

All threads share one table, which they fill by compare-and-swap (Laarman, van de Pol and Weber,
2010). A new row is first *staged* as a record: a word with its parent and its slot, and then the
row. If an earlier parent reaches the same state, its record takes the slot, and the other one gets
NO_PARENT. So a slot keeps its tag and its state, and ends with the first step to that state.

A thread takes chunks of sources in increasing order, and writes records to pages that belong to one
chunk. So its caches of recent rows only drop steps that come after an equal one.
"""

import numpy as np
from numba import njit

from .. import fields as f
from ..event_fields import CUT
from ..instructions import (
    acquire,
    compare_and_swap,
    fetch_add,
    get,
    get32,
    load,
    lowest_bit,
    match_tag_or_vacant,
    prefetch,
    put32,
    store,
)
from ..kernel_code import kernel
from ..table import CALLED, INLINED, copy, differ, hash_row, home_group
from . import round_fields as s
from .expansion import expand_batch
from .insertion import (
    MASK_ROWS,
    W1,
    W2,
    W3,
    evaluate,
    hash_all,
    is_state,
    mask_if_less,
    match_compressed,
)

NUMBER = (1 << 32) - 1  # the lower half of an entry
TAG = ~NUMBER
AHEAD = 16  # records, for prefetches


@njit(**INLINED)
def copy_store_fields(p, r):
    for field in range(f.WANT, f.QUOTA + 1):
        p[field] = load(load(r, s.STORE), field)


@njit(**INLINED)
def page_of(r, record):
    return load(r, s.PAGE_TABLE) + 8 * s.PAGE_WORDS * (record >> load(r, s.PAGE_BITS))


@njit(**INLINED)
def next_slot(p, slot):
    return p[f.TABLE] + (slot + 8 - p[f.TABLE] & (f.GROUP_BYTES << p[f.BITS]) - 1)


@njit(**INLINED)
def update_max_probe(p, slot, tag):
    offset = slot - p[f.TABLE] - home_group(np.uint64(tag), p[f.BITS])
    distance = (offset & (f.GROUP_BYTES << p[f.BITS]) - 1) // f.GROUP_BYTES
    p[f.MAX_PROBE] = max(p[f.MAX_PROBE], distance)


# staging


@njit(**CALLED)
def prefetch_candidates(p, r, n):
    """As `prefetch_rows`, but a row may also be in a record; then its address in PLACES is odd."""
    arena = p[f.ARENA]
    table = p[f.TABLE]
    hashes = p[f.HASHES]
    places = p[f.PLACES]
    slots = p[f.SLOTS]
    bits = p[f.BITS]
    compressed = p[f.COMPRESSED]
    count = p[f.COUNT]
    width = 8 * p[f.WORDS]
    first_staged = load(r, s.RECORDS) + 8 + 1
    for j in range(n):
        hashed = get(hashes, j)
        group = table + home_group(hashed, bits)
        position = lowest_bit(match_tag_or_vacant(group, hashed) | 1 << f.GROUP)
        prefetch(group + 8 * position)
        slot = group + 8 * (position - position // f.GROUP)  # the last, if none was found
        number = acquire(slot, 0) & NUMBER
        stored = arena + (number - 1 & mask_if_less(compressed, number)) * width
        staged = first_staged + (number - s.FIRST_RECORD) * (width + 8)
        row = stored ^ (staged ^ stored) & mask_if_less(count, number)
        store(slots, j, slot)
        store(places, j, row)
        prefetch(row - 8 * (row & 1))
        prefetch(row + (width >> 1))
        prefetch(row + width - 8)


@njit(**CALLED)
def claim_slot(p, r, slot, record, entry):
    """Enters a record at this slot or a later one. False if an earlier step has its state."""
    while True:
        found = acquire(slot, 0)
        number = found & NUMBER
        put32(record, 1, slot - p[f.TABLE] >> 3)
        if found == 0:
            if compare_and_swap(slot, 0, 0, entry) == 0:
                update_max_probe(p, slot, entry)
                return True
            continue
        if (found ^ entry) & TAG == 0:
            rival = load(r, s.RECORDS) + 8 * (p[f.WORDS] + 1) * (number - s.FIRST_RECORD)
            if number < s.FIRST_RECORD:
                if is_state(p, number - 1, record + 8):
                    return False
            elif not differ(rival + 8, record + 8, p[f.COMPARED]):
                if get32(rival, 0) <= get32(record, 0):
                    return False
                if compare_and_swap(slot, 0, found, entry) != found:
                    continue
                put32(rival, 0, f.NO_PARENT)
                fetch_add(page_of(r, number - s.FIRST_RECORD), s.REPLACED, 1)
                return True
        slot = next_slot(p, slot)


@njit(**INLINED)
def stage(p, r, words, compared):
    """Stages the rows of the batch that no earlier step has reached, as far as is known."""
    arena = p[f.ARENA]
    rows = p[f.BATCH_BUFFER]
    parents = p[f.BATCH_PARENTS]
    places = p[f.PLACES]
    records = load(r, s.RECORDS)
    page_rows = 1 << load(r, s.PAGE_BITS)
    width = 8 * words
    number = p[f.NEXT_RECORD]  # -1 without a page
    for start in range(0, p[f.BATCH_FILL], MASK_ROWS):
        unknown = 0
        for j in range(start, min(start + MASK_ROWS, p[f.BATCH_FILL])):
            is_staged = load(places, j) & 1
            candidate = load(places, j) - is_staged
            is_earlier = is_staged & (get32(parents, j) < get32(candidate - 8 * is_staged, 0))
            differs = (candidate == arena) | (differ(candidate, rows + j * width, compared) != 0)
            unknown |= (is_earlier | differs) << (j - start)
        while unknown:
            j = start + lowest_bit(unknown)
            unknown &= unknown - 1
            if number < 0:
                number = fetch_add(r, s.PAGES, 1) * page_rows
                store(page_of(r, number), s.FIRST_PARENT, get32(parents, j))
            tag = load(p[f.HASHES], j) & TAG
            record = records + number * (width + 8)
            slot = load(p[f.SLOTS], j)
            prefetch(record + AHEAD * (width + 8))  # a compare-and-swap waits for earlier stores
            store(record, 0, (slot - p[f.TABLE] >> 3) << 32 | get32(parents, j))
            copy(rows + j * width, record + 8, words)
            entry = tag | s.FIRST_RECORD + number
            is_new = acquire(slot, 0) == 0 and compare_and_swap(slot, 0, 0, entry) == 0
            if is_new or claim_slot(p, r, slot, record, entry):
                number += 1
                if number & page_rows - 1 == 0:
                    store(page_of(r, number - 1), s.FILL, page_rows)
                    number = -1
    if number >= 0:
        store(page_of(r, number), s.FILL, number & page_rows - 1)
    p[f.NEXT_RECORD] = number


@njit(**CALLED)
def stage_batch(p, r):
    prefetch_candidates(p, r, p[f.BATCH_FILL])
    if p[f.COMPRESSED]:
        match_compressed(p, p[f.BATCH_BUFFER], p[f.BATCH_FILL])
    if p[f.WORDS] > 3 or p[f.COMPARED] < p[f.WORDS]:
        stage(p, r, p[f.WORDS], p[f.COMPARED])
    elif p[f.WORDS] == 1:
        stage(p, r, W1, W1)
    elif p[f.WORDS] == 2:
        stage(p, r, W2, W2)
    else:
        stage(p, r, W3, W3)


@kernel("int64(int64[::1], int64)")
def expand_chunks(p, r):
    """Expands the rest of this thread's chunk, SOURCE to END, and then further ones.

    Returns RUNNING if none is left to begin, or else why it has stopped within one.
    """
    copy_store_fields(p, r)
    while True:
        if p[f.SOURCE] == p[f.END]:
            if acquire(r, s.PAGES) > load(r, s.ENOUGH_PAGES):
                return f.RUNNING
            chunk = fetch_add(r, s.NEXT_CHUNK, 1)
            if chunk >= load(r, s.CHUNKS):
                return f.RUNNING
            p[f.SOURCE] = load(load(r, s.BOUNDS), chunk)
            p[f.END] = load(load(r, s.BOUNDS), chunk + 1)
            p[f.NEXT_RECORD] = -1
        if acquire(r, s.PAGES) > load(r, s.MAX_PAGES):
            return f.ARENA_FULL
        status = expand_batch(p)
        stage_batch(p, r)
        if status != f.RUNNING:
            return status


# storing


@njit(**CALLED)
def find_record(p, record, number):
    """The slot of a record, after the table was doubled."""
    slot = p[f.TABLE] + home_group(hash_row(record + 8, p[f.COMPARED]), p[f.BITS])
    while get32(slot, 0) != s.FIRST_RECORD + number:
        slot = next_slot(p, slot)
    return slot


@njit(**CALLED)
def commit_page(p, r, first):
    """Moves the rows of the page that begins at a record to the arena, and evaluates them."""
    words = p[f.WORDS]
    table = p[f.TABLE]
    arena = p[f.ARENA]
    parents = p[f.PARENTS]
    quota = p[f.QUOTA]
    records = load(r, s.RECORDS)
    width = 8 * (words + 1)
    live = p[f.PLACES]
    page = page_of(r, first)
    n = 0
    for number in range(first, first + load(page, s.FILL)):
        store(live, n, number)
        n += get32(records + width * number, 0) != f.NO_PARENT
    for i in range(min(n, AHEAD)):
        prefetch(table + 8 * get32(records + width * load(live, i), 1))
    target = load(page, s.TARGET)
    for i in range(n):
        if i + AHEAD < n:
            prefetch(table + 8 * get32(records + width * load(live, i + AHEAD), 1))
        state = target + i
        number = load(live, i)
        record = records + width * number
        slot = table + 8 * get32(record, 1)
        if get32(slot, 0) != s.FIRST_RECORD + number:
            slot = find_record(p, record, number)
        if state < quota:
            put32(slot, 0, state + 1)
            copy(record + 8, arena + 8 * words * state, words)
            put32(parents, state, get32(record, 0))
        else:  # a vacant slot would hide those behind it, but any other state does no harm
            put32(slot, 0, 1)
    if p[f.WANT] and not load(p[f.HALT], 0):
        evaluate(p, target, min(target + n, quota))


@kernel("int64(int64[::1], int64)")
def commit_chunks(p, r):
    """Stores the staged rows, also after a halt. A chunk is a range of ORDER."""
    copy_store_fields(p, r)
    bounds = load(r, s.BOUNDS)
    while True:
        chunk = fetch_add(r, s.NEXT_CHUNK, 1)
        if chunk >= load(r, s.CHUNKS):
            return f.RUNNING
        for position in range(load(bounds, chunk), load(bounds, chunk + 1)):
            commit_page(p, r, load(load(r, s.ORDER), position) << load(r, s.PAGE_BITS))


@kernel("int64(int64[::1], int64, int64, int64, int64, int64)")
def append(p, r, rows, parents, first, last):
    """Stores the rows first..last-1 of an array of distinct new states that follow COUNT."""
    copy_store_fields(p, r)
    words = p[f.WORDS]
    for start in range(first, last, p[f.BATCH_ROWS]):
        n = min(p[f.BATCH_ROWS], last - start)
        state = p[f.COUNT] + start
        hash_all(p, rows + 8 * words * start, n, words, p[f.COMPARED])
        copy(rows + 8 * words * start, p[f.ARENA] + 8 * words * state, n * words)
        for j in range(n):
            put32(p[f.PARENTS], state + j, get32(parents, start + j))
            hashed = get(p[f.HASHES], j)
            entry = np.int64(hashed) & TAG | state + j + 1
            slot = p[f.TABLE] + home_group(hashed, p[f.BITS])
            while acquire(slot, 0) or compare_and_swap(slot, 0, 0, entry):
                slot = next_slot(p, slot)
            update_max_probe(p, slot, entry)
    return f.RUNNING


@njit(**INLINED)
def move_count(source, target, index):
    store(target, index, load(target, index) + load(source, index))
    store(source, index, 0)


@kernel("int64(int64[::1], int64[::1])")
def collect_counters(first, p):
    """Moves the counters of a thread to the first one."""
    for field in (f.TRANSITIONS, f.COMPRESSED_READS):
        first[field] += p[field]
        p[field] = 0
    first[f.MAX_PROBE] = max(first[f.MAX_PROBE], p[f.MAX_PROBE])
    p[f.MAX_PROBE] = 0
    move_count(p[f.EVENT], first[f.EVENT], CUT)
    for action in range(p[f.ACTIONS]):
        move_count(p[f.STATS], first[f.STATS], action)
    return 0
