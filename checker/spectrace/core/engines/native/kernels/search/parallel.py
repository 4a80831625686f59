"""The inner loops of the search with several threads (../../searching/parallel.py).

States must get the numbers and parents that one thread would give them, so that counterexamples do
not depend on timing. So a *round* has two phases. In `expand_chunks`, the threads expand *chunks*
of consecutive states, and only *stage* the new successors. In `commit_chunks`, they move these to
the *arena*, the array of all states, in the order of their parents.

A state is a *row* of words. All threads share one hash table (../table.py), which they fill by
compare-and-swap (Laarman, van de Pol and Weber, 2010). A *slot* of it has a *tag*, the upper half
of the hash, and the number of a stored state + 1, or FIRST_RECORD + the number of a record. A
*record* is a staged row: a word with its parent and its slot, and then the row.

If an earlier parent reaches the same state, its record takes the slot, and the other one gets
NO_PARENT, so that it is not committed. For example, if state 1 has staged B, and state 0 then finds
B too, the record (0, B) replaces (1, B). So a slot keeps its tag and its state, and ends with the
first step to that state.

A thread takes chunks in increasing order, and writes records to *pages* that belong to one chunk.
So sorting the pages sorts the records, and a thread's caches of recent rows (expansion.py) only
drop steps that come after an equal one.

`search` has one thread's fields (../fields.py), and `shared` those of the round (round_fields.py).
As in insertion.py, a batch of rows is first compared without branches with the *candidates* in
PLACES, the rows that they probably equal.

Numba compiles this code, which works on raw addresses in bytes; a word has 8. `load(address, i)`
and `store` access word i, `acquire` reads it atomically, and `get32` and `put32` access the 32-bit
half-word i. `compare_and_swap(address, i, expected, new)` returns the word that it found. The
layouts are:

    a slot     half 0: 0 if vacant, state + 1, or FIRST_RECORD + record    half 1: the tag
    a record   half 0: its parent    half 1: the index of its slot    from byte 8 on: the row

A probe starts in the *home group* of a hash, a cache line of 8 slots, and goes on linearly. A
*batch* holds the successors that one call of `expand_batch` has made. A row has WORDS words, of
which the first COMPARED identify the state. The first COMPRESSED states have left the arena.
"""

import numpy as np

from .. import fields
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
from ..table import called, copy, differ, hash_row, home_group, inlined
from . import round_fields
from .edges import NUMBER, next_slot, note_edges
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

TAG = ~NUMBER
AHEAD = 16  # records, for prefetches


@inlined
def copy_store_fields(search, shared):
    """Copies the fields of the stored states from the first thread, as they may have grown."""
    for field in range(fields.WANT, fields.QUOTA + 1):
        search[field] = load(load(shared, round_fields.STORE), field)


@inlined
def page_of(shared, record):
    """Returns the address of the header (FILL, TARGET, ...) of the page with this record number."""
    return load(shared, round_fields.PAGE_TABLE) + 8 * round_fields.PAGE_WORDS * (
        record >> load(shared, round_fields.PAGE_BITS)
    )


@inlined
def update_max_probe(search, slot, tag):
    """Raises MAX_PROBE to the number of groups between a newly filled slot and its home group."""
    offset = slot - search[fields.TABLE] - home_group(np.uint64(tag), search[fields.BITS])
    distance = (offset & (fields.GROUP_BYTES << search[fields.BITS]) - 1) // fields.GROUP_BYTES
    search[fields.MAX_PROBE] = max(search[fields.MAX_PROBE], distance)


# staging


@called
def prefetch_candidates(search, shared, n):
    """Finds and prefetches the candidate of each row of the batch, like `prefetch_rows`.

    For row j, SLOTS[j] gets the first slot of its home group that has its tag or is vacant, or else
    the group's last slot. PLACES[j] gets the address of the row to which that slot refers:

        a state in the arena           its address
        a record                       the address of its row + 1, so that the odd bit marks it
        nothing, or a compressed row   the start of the arena, which means "no candidate"
    """
    arena = search[fields.ARENA]
    table = search[fields.TABLE]
    hashes = search[fields.HASHES]
    places = search[fields.PLACES]
    slots = search[fields.SLOTS]
    bits = search[fields.BITS]
    compressed = search[fields.COMPRESSED]
    count = search[fields.COUNT]
    width = 8 * search[fields.WORDS]
    first_staged = load(shared, round_fields.RECORDS) + 8 + 1
    for j in range(n):
        hashed = get(hashes, j)
        group = table + home_group(hashed, bits)
        position = lowest_bit(match_tag_or_vacant(group, hashed) | 1 << fields.GROUP)
        prefetch(group + 8 * position)
        slot = group + 8 * (position - position // fields.GROUP)  # the last, if none was found
        number = acquire(slot, 0) & NUMBER
        # `mask_if_less(a, b)` has all bits set if a < b, and is 0 otherwise.
        stored = arena + (number - 1 & mask_if_less(compressed, number)) * width
        staged = first_staged + (number - round_fields.FIRST_RECORD) * (width + 8)
        # This is `staged if number > count else stored`, without a branch.
        row = stored ^ (staged ^ stored) & mask_if_less(count, number)
        store(slots, j, slot)
        store(places, j, row)
        prefetch(row - 8 * (row & 1))
        prefetch(row + (width >> 1))
        prefetch(row + width - 8)


@called
def claim_slot(search, shared, slot, record, entry):
    """Enters a record into the table, as `entry`, at this slot or a later one.

    What happens depends on what each probed slot holds:

        nothing                                    the record takes it; returns True
        the same state, stored                     returns False
        the same state, staged by a later parent   the record replaces this `rival`; returns True
        the same state, staged by any other        returns False
        another state                              the next slot is probed

    A failed compare-and-swap means that another thread has changed the slot, so that is read again.
    """
    while True:
        found = acquire(slot, 0)
        number = found & NUMBER
        put32(record, 1, slot - search[fields.TABLE] >> 3)
        if found == 0:
            if compare_and_swap(slot, 0, 0, entry) == 0:
                update_max_probe(search, slot, entry)
                return True
            continue
        if (found ^ entry) & TAG == 0:
            rival = load(shared, round_fields.RECORDS) + 8 * (search[fields.WORDS] + 1) * (
                number - round_fields.FIRST_RECORD
            )
            if number < round_fields.FIRST_RECORD:
                if is_state(search, number - 1, record + 8):
                    return False
            elif not differ(rival + 8, record + 8, search[fields.COMPARED]):
                if get32(rival, 0) <= get32(record, 0):
                    return False
                if compare_and_swap(slot, 0, found, entry) != found:
                    continue
                put32(rival, 0, fields.NO_PARENT)
                fetch_add(
                    page_of(shared, number - round_fields.FIRST_RECORD), round_fields.REPLACED, 1
                )
                return True
        slot = next_slot(search, slot)


@inlined
def stage(search, shared, words, compared):
    """Stages the rows of the batch that no earlier step has reached, as far as is known.

    It takes MASK_ROWS rows at a time. A first loop sets a bit in `unknown` for each row that its
    candidate does not show to be a duplicate. A second one writes each such row to the record
    `number`, and tries to enter it into the table. If that fails, the next row overwrites the
    record.

    `words` and `compared` are WORDS and COMPARED. `stage_batch` passes the constants W1 to W3 for
    short rows, so that the compiler specialises the loops.
    """
    arena = search[fields.ARENA]
    rows = search[fields.BATCH_BUFFER]
    parents = search[fields.BATCH_PARENTS]
    places = search[fields.PLACES]
    records = load(shared, round_fields.RECORDS)
    page_rows = 1 << load(shared, round_fields.PAGE_BITS)
    width = 8 * words
    number = search[fields.NEXT_RECORD]  # -1 without a page
    for start in range(0, search[fields.BATCH_FILL], MASK_ROWS):
        unknown = 0
        for j in range(start, min(start + MASK_ROWS, search[fields.BATCH_FILL])):
            # A row needs the table if it differs from its candidate, if it has none (`arena`), or
            # if it has an earlier parent than the record that it equals.
            is_staged = load(places, j) & 1
            candidate = load(places, j) - is_staged
            is_earlier = is_staged & (get32(parents, j) < get32(candidate - 8 * is_staged, 0))
            differs = (candidate == arena) | (differ(candidate, rows + j * width, compared) != 0)
            unknown |= (is_earlier | differs) << (j - start)
        while unknown:
            j = start + lowest_bit(unknown)
            unknown &= unknown - 1
            if number < 0:
                number = fetch_add(shared, round_fields.PAGES, 1) * page_rows
                store(page_of(shared, number), round_fields.FIRST_PARENT, get32(parents, j))
            tag = load(search[fields.HASHES], j) & TAG
            record = records + number * (width + 8)
            slot = load(search[fields.SLOTS], j)
            prefetch(record + AHEAD * (width + 8))  # a compare-and-swap waits for earlier stores
            store(record, 0, (slot - search[fields.TABLE] >> 3) << 32 | get32(parents, j))
            copy(rows + j * width, record + 8, words)
            entry = tag | round_fields.FIRST_RECORD + number
            is_new = acquire(slot, 0) == 0 and compare_and_swap(slot, 0, 0, entry) == 0
            if is_new or claim_slot(search, shared, slot, record, entry):
                number += 1
                if number & page_rows - 1 == 0:  # the page is full
                    store(page_of(shared, number - 1), round_fields.FILL, page_rows)
                    number = -1
    if number >= 0:
        store(page_of(shared, number), round_fields.FILL, number & page_rows - 1)
    search[fields.NEXT_RECORD] = number


@called
def stage_batch(search, shared):
    prefetch_candidates(search, shared, search[fields.BATCH_FILL])
    if search[fields.COMPRESSED]:
        match_compressed(search, search[fields.BATCH_BUFFER], search[fields.BATCH_FILL])
    if search[fields.WORDS] > 3 or search[fields.COMPARED] < search[fields.WORDS]:
        stage(search, shared, search[fields.WORDS], search[fields.COMPARED])
    elif search[fields.WORDS] == 1:
        stage(search, shared, W1, W1)
    elif search[fields.WORDS] == 2:
        stage(search, shared, W2, W2)
    else:
        stage(search, shared, W3, W3)


@kernel("int64(int64[::1], int64)")
def expand_chunks(search, shared):
    """Expands the rest of this thread's chunk, SOURCE to END, and then further ones.

    Returns RUNNING if none is left to begin, or else why it has stopped within one.
    """
    copy_store_fields(search, shared)
    while True:
        if search[fields.SOURCE] == search[fields.END]:
            if acquire(shared, round_fields.PAGES) > load(shared, round_fields.ENOUGH_PAGES):
                return fields.RUNNING
            chunk = fetch_add(shared, round_fields.NEXT_CHUNK, 1)
            if chunk >= load(shared, round_fields.CHUNKS):
                return fields.RUNNING
            search[fields.SOURCE] = load(load(shared, round_fields.BOUNDS), chunk)
            search[fields.END] = load(load(shared, round_fields.BOUNDS), chunk + 1)
            search[fields.NEXT_RECORD] = -1
        # The caller makes more room, and this thread then goes on within its chunk.
        if acquire(shared, round_fields.PAGES) > load(shared, round_fields.MAX_PAGES):
            return fields.ARENA_FULL
        first = search[fields.SOURCE]
        status = expand_batch(search)
        stage_batch(search, shared)
        if search[fields.EDGE_LOG]:
            note_edges(search, load(shared, round_fields.RECORDS), first)
        if status != fields.RUNNING:
            return status


# storing


@called
def find_record(search, record, number):
    """Returns the slot of a record whose noted index is stale, since the table was doubled."""
    slot = search[fields.TABLE] + home_group(
        hash_row(record + 8, search[fields.COMPARED]), search[fields.BITS]
    )
    while get32(slot, 0) != round_fields.FIRST_RECORD + number:
        slot = next_slot(search, slot)
    return slot


@called
def commit_page(search, shared, first):
    """Moves the rows of the page that begins at a record to the arena, and checks the predicates.

    The *live* records, which were not replaced, become the states from the page's TARGET on. Those
    beyond QUOTA, the limit on states, are dropped. The predicates are those in the mask WANT.
    """
    words = search[fields.WORDS]
    table = search[fields.TABLE]
    arena = search[fields.ARENA]
    parents = search[fields.PARENTS]
    quota = search[fields.QUOTA]
    records = load(shared, round_fields.RECORDS)
    width = 8 * (words + 1)
    live = search[fields.PLACES]
    page = page_of(shared, first)
    n = 0
    # List the live records without a branch: a replaced one is overwritten by the next.
    for number in range(first, first + load(page, round_fields.FILL)):
        store(live, n, number)
        n += get32(records + width * number, 0) != fields.NO_PARENT
    for i in range(min(n, AHEAD)):
        prefetch(table + 8 * get32(records + width * load(live, i), 1))
    target = load(page, round_fields.TARGET)
    for i in range(n):
        if i + AHEAD < n:
            prefetch(table + 8 * get32(records + width * load(live, i + AHEAD), 1))
        state = target + i
        number = load(live, i)
        record = records + width * number
        slot = table + 8 * get32(record, 1)
        if get32(slot, 0) != round_fields.FIRST_RECORD + number:
            slot = find_record(search, record, number)
        if state < quota:
            put32(slot, 0, state + 1)
            copy(record + 8, arena + 8 * words * state, words)
            put32(parents, state, get32(record, 0))
        else:
            # The slot of a dropped record must not become vacant, which would end the probes for
            # the entries behind it. It refers to state 0 instead, as rows are compared anyway.
            put32(slot, 0, 1)
    if search[fields.WANT] and not load(search[fields.HALT], 0):
        evaluate(search, target, min(target + n, quota))


@kernel("int64(int64[::1], int64)")
def commit_chunks(search, shared):
    """Stores the staged rows, even if the flag HALT asks the search to stop at once.

    In this phase a chunk is a range of ORDER, the page numbers sorted by parent.
    """
    copy_store_fields(search, shared)
    bounds = load(shared, round_fields.BOUNDS)
    while True:
        chunk = fetch_add(shared, round_fields.NEXT_CHUNK, 1)
        if chunk >= load(shared, round_fields.CHUNKS):
            return fields.RUNNING
        for position in range(load(bounds, chunk), load(bounds, chunk + 1)):
            commit_page(
                search,
                shared,
                load(load(shared, round_fields.ORDER), position)
                << load(shared, round_fields.PAGE_BITS),
            )


@kernel("int64(int64[::1], int64, int64, int64, int64, int64)")
def append(search, shared, rows, parents, first, last):
    """Stores `rows[first:last]` and their parents as the states from COUNT + first on.

    The rows must be distinct and new, so each takes the first vacant slot without a comparison.
    Each thread gets its own range, and the caller raises COUNT afterwards.
    """
    copy_store_fields(search, shared)
    words = search[fields.WORDS]
    for start in range(first, last, search[fields.BATCH_ROWS]):
        n = min(search[fields.BATCH_ROWS], last - start)
        state = search[fields.COUNT] + start
        hash_all(search, rows + 8 * words * start, n, words, search[fields.COMPARED])
        copy(rows + 8 * words * start, search[fields.ARENA] + 8 * words * state, n * words)
        for j in range(n):
            put32(search[fields.PARENTS], state + j, get32(parents, start + j))
            hashed = get(search[fields.HASHES], j)
            entry = np.int64(hashed) & TAG | state + j + 1
            slot = search[fields.TABLE] + home_group(hashed, search[fields.BITS])
            while acquire(slot, 0) or compare_and_swap(slot, 0, 0, entry):
                slot = next_slot(search, slot)
            update_max_probe(search, slot, entry)
    return fields.RUNNING


@inlined
def move_count(source, target, index):
    store(target, index, load(target, index) + load(source, index))
    store(source, index, 0)


@kernel("int64(int64[::1], int64[::1])")
def collect_counters(first, search):
    """Moves the counters of a thread to the first one."""
    for field in (fields.TRANSITIONS, fields.COMPRESSED_READS):
        first[field] += search[field]
        search[field] = 0
    first[fields.MAX_PROBE] = max(first[fields.MAX_PROBE], search[fields.MAX_PROBE])
    search[fields.MAX_PROBE] = 0
    move_count(search[fields.EVENT], first[fields.EVENT], CUT)
    for action in range(search[fields.ACTIONS]):
        move_count(search[fields.STATS], first[fields.STATS], action)
    return 0
