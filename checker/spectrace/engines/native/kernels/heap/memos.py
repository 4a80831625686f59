"""Sizes the memos of units by measurement. This affects the speed, and never a result."""

from numba import njit

from ..instructions import call_at, get32, load, put32, store
from ..table import CALLED, INLINED
from . import heap_fields as h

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
    is_too_small = avoidable * duration >= slowed * lookup_nanoseconds(GROWTH * size)
    store(record, h.MISSES, 0)
    store(record, h.REPEATED, 0)
    store(record, h.DURATION, 0)
    store(record, h.EARLIER_HITS, load(record, h.HITS))
    if load(record, h.TABLE) == 0:
        grow_memo(c, record, FIRST_ENTRIES, entry_bytes)
    elif load(record, h.RESTING_MASK):
        store(record, h.MASK, load(record, h.RESTING_MASK))
        store(record, h.RESTING_MASK, 0)
    elif entries < MEASURED_ENTRIES or is_too_small:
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
