"""Decides by measurement how large each memo of a TLA+ model is. This never affects a result.

A *unit* is a term that has machine code of its own. Its *memo* is a direct-mapped cache from the
ids of the values that it reads to its result. No one size suits all: a large table misses the
processor's caches, and a lookup then costs more than many units do. So `remember` in steps.py,
which handles a miss, collects two samples in the unit's `record` (heap_fields.py):

- Some misses are timed, which gives the cost of running the unit.
- Some keys that miss leave a fingerprint. If the same key misses again, a larger table would
  probably have had it.

After enough misses, `review_memo` compares the time that a larger table would save with what its
slower lookups would cost, and perhaps lets the memo grow. A memo that costs more than it saves
*rests*: it uses only its first entry for a while.

Each thread has its own memos. Behind them is one *shared* table for all threads and units, so that
a thread need not compute what another has, and its own tables can stay small. A unit uses that
table while its *credit*, the time that it has lately saved there, is not negative.
"""

import numpy as np

from ..instructions import acquire, call_at, compare_and_swap, get32, load, put32, store
from ..table import called, inlined
from . import heap_fields as fields
from .intrinsics import release
from .values import hash_words, lower_id, pack_ids, upper_id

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
STAMP, SHARED_KEYS, SHARED_RESULT = 0, 1, 4  # three words of keys; then the last key and the value
WRITING = fields.MAX_UNITS
ONE_WRITE = 2 * WRITING  # the unit of that count

# Where each decision takes its bits from the hash of a key. The lowest ones choose the entry.
FINGERPRINT_SLOT_SHIFT, SHARED_SAMPLE_SHIFT, MISS_SAMPLE_SHIFT = 32, 52, 58


@inlined
def lookup_nanoseconds(size):
    """About what it costs to read a table of this many bytes.

    The tables share the processor's caches with each other, with the heap and with the states.
    """
    if size <= 1 << 15:
        return 12
    if size <= 1 << 17:
        return 30
    return 90 if size <= 1 << 19 else 180


@inlined
def read_clock(context):
    heap = load(context, fields.HEAP)
    call_at(load(heap, fields.CLOCK), load(heap, fields.CLOCK_ID), context + 8 * fields.SECONDS)
    return load(context, fields.SECONDS) * 1_000_000_000 + load(context, fields.NANOSECONDS)


@inlined
def grow_memo(context, record, entries, entry_bytes):
    """Gives a memo an empty table, if there is room. The fingerprints follow the entries.

    The pages of a large old table go back to the system, but its addresses are not used again.
    """
    heap = load(context, fields.HEAP)
    old = load(record, fields.TABLE)
    old_bytes = load(record, fields.MASK) + entry_bytes
    size = entries * entry_bytes
    alignment = min(size, PAGE_BYTES)
    start = load(context, fields.MEMO_TOP) + alignment - 1 & -alignment
    end = start + size + 4 * entries // ENTRIES_PER_FINGERPRINT
    if entries > MAX_ENTRIES or end > load(context, fields.MEMO_END):
        return
    store(context, fields.MEMO_TOP, end)
    store(context, fields.MEMO_BYTES, load(context, fields.MEMO_BYTES) + end - start)
    store(record, fields.TABLE, start)
    store(record, fields.MASK, size - entry_bytes)
    if old_bytes >= PAGE_BYTES:
        call_at(
            load(heap, fields.RELEASE), context + old, old_bytes, load(heap, fields.RELEASE_ADVICE)
        )
        store(context, fields.MEMO_BYTES, load(context, fields.MEMO_BYTES) - old_bytes)


@inlined
def is_over_budget(context):
    return load(context, fields.MEMO_BYTES) >= load(context, fields.MEMO_BUDGET)


@inlined
def needs_review(context, record, entry_bytes):
    """Has a memo had enough misses since its last review? MASK is about its size in bytes.

    A memo without a table, or one that rests, has the MASK 0. It is due once MISSES is positive.
    """
    misses = load(record, fields.MISSES)
    if misses * entry_bytes <= MISSES_PER_ENTRY * load(record, fields.MASK):
        return False
    return misses >= THRIFTY_MISSES or load(record, fields.MASK) == 0 or not is_over_budget(context)


@called
def review_memo(context, record, entry_bytes):
    """Lets a memo grow if that would save time, and rest if it costs more than it saves."""
    size = load(record, fields.MASK) + entry_bytes
    entries = size // entry_bytes
    misses = load(record, fields.MISSES)
    hits = load(record, fields.HITS) - load(record, fields.EARLIER_HITS)
    # Scale the samples up: the nanoseconds of one miss, and the misses that a larger table would
    # have avoided. `gain` and `loss` are the nanoseconds that such a table would save and cost.
    duration = load(record, fields.DURATION) * TIMING // max(misses, 1)
    avoidable = min(load(record, fields.REPEATED) * SAMPLING, misses)
    slowed = misses + hits // HITS_PER_SLOWED_HIT
    gain = avoidable * duration
    loss = slowed * lookup_nanoseconds(GROWTH * size)
    if is_over_budget(context):
        is_too_small = gain >= THRIFT * loss
    else:
        is_too_small = gain >= loss or entries < MEASURED_ENTRIES
    store(record, fields.MISSES, 0)
    store(record, fields.REPEATED, 0)
    store(record, fields.DURATION, 0)
    store(record, fields.EARLIER_HITS, load(record, fields.HITS))
    # The four cases: the memo has no table yet, has rested long enough, should grow, or should
    # rest. A negative count of misses puts off the next review.
    if load(record, fields.TABLE) == 0:
        grow_memo(context, record, FIRST_ENTRIES, entry_bytes)
    elif load(record, fields.RESTING_MASK):
        store(record, fields.MASK, load(record, fields.RESTING_MASK))
        store(record, fields.RESTING_MASK, 0)
    elif is_too_small:
        grow_memo(context, record, GROWTH * entries, entry_bytes)
    elif hits * duration < (hits + misses) * lookup_nanoseconds(size):
        store(record, fields.RESTING_MASK, load(record, fields.MASK))
        store(record, fields.MASK, 0)
        store(record, fields.MISSES, -REST_FACTOR * misses)


@inlined
def sample_miss(context, record, entry_bytes, hashed):
    """Notes whether a key that has missed did so before."""
    if hashed >> MISS_SAMPLE_SHIFT & SAMPLING - 1 == 0:
        size = load(record, fields.MASK) + entry_bytes
        fingerprints = context + load(record, fields.TABLE) + size
        slot = (
            hashed >> FINGERPRINT_SLOT_SHIFT & size // (entry_bytes * ENTRIES_PER_FINGERPRINT) - 1
        )
        if get32(fingerprints, slot) == lower_id(hashed):
            store(record, fields.REPEATED, load(record, fields.REPEATED) + 1)
        put32(fingerprints, slot, hashed)


@inlined
def note_duration(record, nanoseconds, has_run):
    """Records the time of a miss. It counts for the unit's COST only if its code `has_run`."""
    duration = min(max(nanoseconds, 1), MAX_DURATION)
    store(record, fields.DURATION, load(record, fields.DURATION) + duration)
    if has_run:
        store(record, fields.COST, (3 * (load(record, fields.COST) or duration) + duration) // 4)


# the shared memo


@inlined
def choose_shared_entry(context, record, unit, hashed):
    """The address of the entry for a key; 0 if it is not worth reading.

    A sample of the keys is always looked up, which shows when that begins to pay.
    """
    entries = load(context, fields.SHARED_ENTRIES)
    is_left_out = hashed >> SHARED_SAMPLE_SHIFT & SAMPLING - 1
    if entries == 0 or (load(record, fields.CREDIT) < 0 and is_left_out):
        return np.int64(0)
    slot = lower_id(hash_words(hashed, unit)) * entries >> fields.ID_BITS  # below `entries`
    return load(context, fields.SHARED_MEMO) + fields.SHARED_ENTRY_BYTES * slot


@inlined
def read_shared(entry, record, unit, key):
    """Returns the value for a key, or 0 if the entry has none, and updates the unit's credit.

    It takes no lock. If the stamp has no WRITING and is the same before and after, the words
    between are those of one write.
    """
    stamp = acquire(entry, STAMP)
    last = acquire(entry, SHARED_RESULT)
    different = (stamp & ONE_WRITE - 1 ^ unit) | (lower_id(last) ^ key[3])
    different |= acquire(entry, SHARED_KEYS) ^ key[0]
    different |= acquire(entry, SHARED_KEYS + 1) ^ key[1]
    different |= acquire(entry, SHARED_KEYS + 2) ^ key[2]
    different |= acquire(entry, STAMP) ^ stamp
    if load(record, fields.COST):
        saved = (0 if different else load(record, fields.COST)) - SHARED_NANOSECONDS
        store(
            record,
            fields.CREDIT,
            min(max(load(record, fields.CREDIT) + saved, -MAX_CREDIT), MAX_CREDIT),
        )
    return np.int64(0) if different else upper_id(last)


@inlined
def write_shared(entry, unit, key, value):
    """Writes a key and its value to an entry, unless another thread is writing there."""
    stamp = acquire(entry, STAMP) & ~WRITING
    if compare_and_swap(entry, STAMP, stamp, stamp | WRITING) == stamp:
        release(entry, SHARED_KEYS, key[0])
        release(entry, SHARED_KEYS + 1, key[1])
        release(entry, SHARED_KEYS + 2, key[2])
        release(entry, SHARED_RESULT, pack_ids(key[3], value))
        release(entry, STAMP, (stamp & -WRITING) + ONE_WRITE | unit)
