"""Writes down the edges that a search finds, so that liveness need not take each step again.

After a batch of successors is inserted, their slots and rows are still in the processor's cache.
`note_edges` then copies the *entry* of each from the table to a log (edge_fields.py). That is the
number of a state + 1. In a round of several threads it may name a *record* instead, a new state
that has no number yet (parallel.py). After the slice or round, `place_edges` moves the entries to
the graph, in the order of their sources, and as numbers of states.

A target is accepted only after its row has been compared, here or by `match_compressed`.
"""

import numpy as np

from .. import fields
from ..instructions import acquire, fetch_add, get, get32, load, put32
from ..kernel_code import kernel
from ..table import called, differ, hash_row, inlined, seek
from . import edge_fields
from .packed_rows import equals_packed
from .round_fields import FIRST_RECORD

NUMBER = (1 << 32) - 1  # the lower half of a slot


@inlined
def next_slot(search, slot):
    """Returns the address of the following slot, wrapping around at the end of the table."""
    return search[fields.TABLE] + (
        slot + 8 - search[fields.TABLE] & (fields.GROUP_BYTES << search[fields.BITS]) - 1
    )


@inlined
def locate_entry(search, records, entry):
    """Returns the address of the row that an entry names. That of a record follows one word."""
    width = 8 * search[fields.WORDS]
    if entry < FIRST_RECORD:
        return search[fields.ARENA] + (entry - 1) * width
    return records + (entry - FIRST_RECORD) * (width + 8) + 8


@inlined
def find_entry(search, records, j):
    """Returns the entry of row j of the batch, or 0. Its insertion has begun at SLOTS[j] too."""
    row = search[fields.BATCH_BUFFER] + 8 * search[fields.WORDS] * j
    tag = np.int64(get(search[fields.HASHES], j)) & ~NUMBER
    slot = load(search[fields.SLOTS], j)
    if load(search[fields.PLACES], j) == row:  # it has been compared with a compressed row
        return get32(slot, 0)
    while True:
        found = acquire(slot, 0)
        entry = found & NUMBER
        if entry == 0:
            return entry
        if found - entry == tag and entry <= search[fields.COMPRESSED]:
            if equals_packed(search[fields.BLOCKS], entry - 1, row, search[fields.COMPARED]):
                return entry
        elif found - entry == tag:
            stored = locate_entry(search, records, entry)
            if not differ(stored, row, search[fields.COMPARED]):
                return entry
        slot = next_slot(search, slot)


@inlined
def changes_state(search, state, j):
    """Is row j of the batch, which has the key of its source, a permutation of that?"""
    words = load(search[fields.EDGE_LOG], edge_fields.PERMUTED_WORDS)
    width = 8 * search[fields.WORDS]
    row, source = search[fields.BATCH_BUFFER] + width * j, search[fields.ARENA] + width * state
    return differ(row + width - 8 * words, source + width - 8 * words, words) != 0


@called
def note_edges(search, records, first):
    """Logs the batch, which has the successors of the states from `first` to SOURCE.

    Stuttering steps are left out. A batch that does not fit is missing from SOURCES.
    """
    log = search[fields.EDGE_LOG]
    last = search[fields.SOURCE]
    n = search[fields.BATCH_FILL]
    base = load(log, edge_fields.FIRST)
    position = fetch_add(log, edge_fields.FILL, n)
    if max(position + n, last - base) > load(log, edge_fields.ROOM):
        return
    j = 0
    for state in range(first, last):
        start = position
        while j < n and get32(search[fields.BATCH_PARENTS], j) == state:
            entry = find_entry(search, records, j)
            put32(load(log, edge_fields.ENTRIES), position, entry)
            position += entry != state + 1 or changes_state(search, state, j)
            j += 1
        put32(load(log, edge_fields.STARTS), state - base, start)
        put32(load(log, edge_fields.DEGREES), state - base, position - start)
    fetch_add(log, edge_fields.SOURCES, last - first)


@inlined
def number_record(search, row):
    """Returns the number of the state that the row of a record has become, or -1.

    The record has the index of its slot, which is stale if the table has been doubled since.
    """
    table = search[fields.TABLE]
    arena = search[fields.ARENA]
    words = search[fields.WORDS]
    compared = search[fields.COMPARED]
    state = get32(table + 8 * get32(row - 8, 1), 0) - 1
    if state >= 0 and not differ(arena + 8 * words * state, row, compared):
        return state
    return seek(table, search[fields.BITS], arena, words, compared, row, hash_row(row, compared))


@kernel("int64(int64[::1], int64, int64, int64, int64, int64)")
def place_edges(search, records, ends, targets, first, last):
    """Writes the logged edges of the states first..last-1 to `targets`, from their `ends` on.

    Returns the number of edges whose target is not stored, as at the limit on states.
    """
    log = search[fields.EDGE_LOG]
    unknown = 0
    for state in range(first, last):
        start = get32(load(log, edge_fields.STARTS), state - load(log, edge_fields.FIRST))
        for i in range(load(ends, state + 1) - load(ends, state)):
            entry = get32(load(log, edge_fields.ENTRIES), start + i)
            target = entry - 1
            if entry >= FIRST_RECORD:
                target = number_record(search, locate_entry(search, records, entry))
            put32(targets, load(ends, state) + i, target)
            unknown += target < 0
    return unknown
