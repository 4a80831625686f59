"""Sizes the memos of units by measurement. This affects the speed, and never a result.

Each thread has its own memos. Behind them is one table for all threads and units, so that a thread
need not compute what another has, and its own tables can stay small.
"""

import numpy as np
from numba import njit

from ..instructions import acquire, call_at, compare_and_swap, get32, load, put32, store
from ..table import CALLED, INLINED
from . import heap_fields as h
from .intrinsics import release
from .values import hash_words, upper_id

FIRST_ENTRIES = 1 << 6  # of a memo
MAX_ENTRIES = 1 << 22
MEASURED_ENTRIES = 1 << 10  # a smaller memo has too few misses to judge it, and always grows
GROWTH = 4
HITS_PER_SLOWED_HIT = 16  # frequent keys stay in the processor's caches when their table grows
REST_FACTOR = 32  # a useless memo rests for this many times the misses that showed it
MISSES_PER_ENTRY = 2  # after which the size of a memo is considered
SAMPLING = 32  # one in this many keys that miss leaves a fingerprint
ENTRIES_PER_FINGERPRINT = 4  # so the fingerprints stand for a table of 8 times the size
TIMING = 64  # one in this many misses is timed
MAX_DURATION = 20_000  # nanoseconds; it may have been interrupted
PAGE_BYTES = 1 << 16  # a multiple of every page size
THRIFT = 4  # beyond the budget, a larger table must save this many times what it costs
THRIFTY_MISSES = 1 << 13  # and that is judged by at least so many misses

SHARED_NANOSECONDS = 80  # about what a lookup in the shared memo costs
MAX_CREDIT = 1 << 13
# An entry of the shared memo is a stamp, and then four words as in a memo. The stamp is a sequence
# lock: the number of the unit, a bit that is set during a write, and a count of the writes.
WRITING = h.MAX_UNITS


@njit(**INLINED)
def lookup_nanoseconds(size):
    """About what it costs to read a table of this many bytes.

    The tables share the processor's caches with each other, with the heap and with the states.
    """
    if size <= 1 << 15:
        return 12
    if size <= 1 << 17:
        return 30
    return 90 if size <= 1 << 19 else 180


@njit(**INLINED)
def read_clock(c):
    heap = load(c, h.HEAP)
    call_at(load(heap, h.CLOCK), load(heap, h.CLOCK_ID), c + 8 * h.SECONDS)
    return load(c, h.SECONDS) * 1_000_000_000 + load(c, h.NANOSECONDS)


@njit(**INLINED)
def grow_memo(c, record, entries, entry_bytes):
    """Gives a memo an empty table, if there is room. The fingerprints follow the entries."""
    heap = load(c, h.HEAP)
    old = load(record, h.TABLE)
    old_bytes = load(record, h.MASK) + entry_bytes
    size = entries * entry_bytes
    alignment = min(size, PAGE_BYTES)
    start = load(c, h.MEMO_TOP) + alignment - 1 & -alignment
    end = start + size + 4 * entries // ENTRIES_PER_FINGERPRINT
    if entries > MAX_ENTRIES or end > load(c, h.MEMO_END):
        return
    store(c, h.MEMO_TOP, end)
    store(c, h.MEMO_BYTES, load(c, h.MEMO_BYTES) + end - start)
    store(record, h.TABLE, start)
    store(record, h.MASK, size - entry_bytes)
    if old_bytes >= PAGE_BYTES:
        call_at(load(heap, h.RELEASE), c + old, old_bytes, load(heap, h.RELEASE_ADVICE))
        store(c, h.MEMO_BYTES, load(c, h.MEMO_BYTES) - old_bytes)


@njit(**INLINED)
def is_over_budget(c):
    return load(c, h.MEMO_BYTES) >= load(c, h.MEMO_BUDGET)


@njit(**INLINED)
def needs_review(c, record, entry_bytes):
    misses = load(record, h.MISSES)
    if misses * entry_bytes <= MISSES_PER_ENTRY * load(record, h.MASK):
        return False
    return misses >= THRIFTY_MISSES or load(record, h.MASK) == 0 or not is_over_budget(c)


@njit(**CALLED)
def review_memo(c, record, entry_bytes):
    """Lets a memo grow if that would save time, and rest if it costs more than it saves."""
    size = load(record, h.MASK) + entry_bytes
    entries = size // entry_bytes
    misses = load(record, h.MISSES)
    hits = load(record, h.HITS) - load(record, h.EARLIER_HITS)
    duration = load(record, h.DURATION) * TIMING // max(misses, 1)
    avoidable = min(load(record, h.REPEATED) * SAMPLING, misses)
    slowed = misses + hits // HITS_PER_SLOWED_HIT
    gain = avoidable * duration
    loss = slowed * lookup_nanoseconds(GROWTH * size)
    if is_over_budget(c):
        is_too_small = gain >= THRIFT * loss
    else:
        is_too_small = gain >= loss or entries < MEASURED_ENTRIES
    store(record, h.MISSES, 0)
    store(record, h.REPEATED, 0)
    store(record, h.DURATION, 0)
    store(record, h.EARLIER_HITS, load(record, h.HITS))
    if load(record, h.TABLE) == 0:
        grow_memo(c, record, FIRST_ENTRIES, entry_bytes)
    elif load(record, h.RESTING_MASK):
        store(record, h.MASK, load(record, h.RESTING_MASK))
        store(record, h.RESTING_MASK, 0)
    elif is_too_small:
        grow_memo(c, record, GROWTH * entries, entry_bytes)
    elif hits * duration < (hits + misses) * lookup_nanoseconds(size):
        store(record, h.RESTING_MASK, load(record, h.MASK))
        store(record, h.MASK, 0)
        store(record, h.MISSES, -REST_FACTOR * misses)


@njit(**INLINED)
def sample_miss(c, record, entry_bytes, hashed):
    """Notes whether a key that has missed did so before."""
    if hashed >> 58 & SAMPLING - 1 == 0:
        size = load(record, h.MASK) + entry_bytes
        fingerprints = c + load(record, h.TABLE) + size
        slot = hashed >> 32 & size // (entry_bytes * ENTRIES_PER_FINGERPRINT) - 1
        if get32(fingerprints, slot) == hashed & h.ID_MASK:
            store(record, h.REPEATED, load(record, h.REPEATED) + 1)
        put32(fingerprints, slot, hashed)


@njit(**INLINED)
def note_duration(record, nanoseconds, has_run):
    duration = min(max(nanoseconds, 1), MAX_DURATION)
    store(record, h.DURATION, load(record, h.DURATION) + duration)
    if has_run:
        store(record, h.COST, (3 * (load(record, h.COST) or duration) + duration) // 4)


# the shared memo


@njit(**INLINED)
def choose_shared_entry(c, record, unit, hashed):
    """The address of the entry for a key; 0 if it is not worth reading.

    A sample of the keys is always looked up, which shows when that begins to pay.
    """
    entries = load(c, h.SHARED_ENTRIES)
    if entries == 0 or (load(record, h.CREDIT) < 0 and hashed >> 52 & SAMPLING - 1):
        return np.int64(0)
    slot = (hash_words(hashed, unit) & h.ID_MASK) * entries >> 32
    return load(c, h.SHARED_MEMO) + h.SHARED_ENTRY_BYTES * slot


@njit(**INLINED)
def read_shared(entry, record, unit, key):
    """The value for a key; 0 if the entry has none."""
    stamp = acquire(entry, 0)
    last = acquire(entry, 4)
    different = (stamp & 2 * WRITING - 1 ^ unit) | (last & h.ID_MASK ^ key[3])
    different |= acquire(entry, 1) ^ key[0]
    different |= acquire(entry, 2) ^ key[1]
    different |= acquire(entry, 3) ^ key[2]
    different |= acquire(entry, 0) ^ stamp
    if load(record, h.COST):
        saved = (0 if different else load(record, h.COST)) - SHARED_NANOSECONDS
        store(record, h.CREDIT, min(max(load(record, h.CREDIT) + saved, -MAX_CREDIT), MAX_CREDIT))
    return np.int64(0) if different else upper_id(last)


@njit(**INLINED)
def write_shared(entry, unit, key, value):
    """Gives up if another thread is writing."""
    stamp = acquire(entry, 0) & ~WRITING
    if compare_and_swap(entry, 0, stamp, stamp | WRITING) == stamp:
        release(entry, 1, key[0])
        release(entry, 2, key[1])
        release(entry, 3, key[2])
        release(entry, 4, key[3] | value << 32)
        release(entry, 0, (stamp & -WRITING) + 2 * WRITING | unit)
