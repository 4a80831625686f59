"""The inner loops of an exact set of byte strings on disk (../../searching/keyset.py).

The TLA+ search from disk keeps the *keys* of its states there, to recognise those that it has seen.
One file has the keys, each after its number. An *entry* is the hash of a key and its offset in that
file. A lookup tries two places:

1. A hash table in memory, which has the latest entries.
2. The *index*, a file of the other entries, sorted by hash. For each *bucket* of hashes, memory has
   its start in the index and a Bloom filter of one word. So a new key mostly needs no read.

An entry with the right hash counts only if the file has the same bytes, so a collision cannot lose
a state.

Keys come as lists of *records* (../../searching/records.py): record i is the bytes from `bounds[i]`
to `bounds[i + 1]` at the address `data`. `keyset` has the fields of key_fields.py, and `buffer` is
the address of room for any of the keys with its number.
"""

import numpy as np

from ..instructions import acquire, call_at, fetch_add, load, prefetch, put_unaligned, store
from ..kernel_code import kernel
from ..table import inlined
from . import key_fields as fields
from .bytestrings import are_equal, copy_bytes, hash_bytes

AHEAD = 8  # keys whose slots are prefetched


@kernel("int64(int64, int64[::1], int64[::1])")
def hash_records(data, bounds, hashes):
    for i in range(len(hashes)):
        hashes[i] = hash_bytes(data + bounds[i], bounds[i + 1] - bounds[i])
    return 0


@kernel("int64(int64, int64[::1], int64[::1], int64, int64[::1])")
def select_records(data, bounds, chosen, out, out_bounds):
    for i in range(len(chosen)):
        size = bounds[chosen[i] + 1] - bounds[chosen[i]]
        copy_bytes(data + bounds[chosen[i]], out + out_bounds[i], size)
        out_bounds[i + 1] = out_bounds[i] + size
    return 0


@inlined
def locate(table, bits, hashed):
    """Returns the address of a hash's two words in the hash table, or among the buckets."""
    return table + fields.ENTRY_BYTES * (hashed >> fields.HASH_BITS - bits)


@inlined
def filter_bits(hashed):
    """The two bits that a hash sets in its bucket's Bloom filter. Bit 0 of a hash is always 1."""
    return 1 << (hashed >> 1 & 63) | 1 << (hashed >> 7 & 63)


@inlined
def is_stored_at(keyset, offset, key, size, buffer):
    """Does the file have this key at an offset? If so, `buffer` starts with the key's number.

    No key is a prefix of another, so the length of the stored one need not be known.
    """
    read = call_at(
        keyset[fields.READ], keyset[fields.KEY_FILE], buffer, fields.NUMBER_BYTES + size, offset
    )
    if read < 0:
        keyset[fields.FAILED] = 1
    return read == fields.NUMBER_BYTES + size and are_equal(key, buffer + fields.NUMBER_BYTES, size)


@inlined
def find_free_slot(keyset, hashed, key, size, buffer):
    """The address of the slot for a key; 0 if the table has the key."""
    slot = locate(keyset[fields.TABLE], keyset[fields.TABLE_BITS], hashed)
    while True:
        found = acquire(slot, 0)
        if found == 0:
            return slot
        if found == hashed and is_stored_at(keyset, load(slot, 1), key, size, buffer):
            return np.int64(0)
        slot += fields.ENTRY_BYTES
        if slot == keyset[fields.TABLE] + (fields.ENTRY_BYTES << keyset[fields.TABLE_BITS]):
            slot = keyset[fields.TABLE]


@inlined
def is_in_index(keyset, hashed, key, size, buffer, entries):
    """Does the index have a key? If so, `buffer` starts with its number. `entries` is scratch."""
    bucket = locate(keyset[fields.BUCKETS], keyset[fields.BUCKET_BITS], hashed)
    if filter_bits(hashed) & ~load(bucket, 1):
        return False
    end = load(bucket + fields.ENTRY_BYTES, 0)
    for first in range(load(bucket, 0), end, fields.READ_ENTRIES):
        wanted = fields.ENTRY_BYTES * min(end - first, fields.READ_ENTRIES)
        if (
            call_at(
                keyset[fields.READ],
                keyset[fields.INDEX_FILE],
                entries,
                wanted,
                fields.ENTRY_BYTES * first,
            )
            != wanted
        ):
            keyset[fields.FAILED] = 1
            return False
        for entry in range(entries, entries + wanted, fields.ENTRY_BYTES):
            if load(entry, 0) == hashed and is_stored_at(keyset, load(entry, 1), key, size, buffer):
                return True
    return False


@kernel("int64(int64[::1], int64, int64[::1], int64[::1], int64, int64, int64[::1])")
def find_keys(keyset, data, bounds, hashes, buffer, entries, numbers):
    """Writes the numbers of the keys that are stored. `entries` has room for READ_ENTRIES."""
    for i in range(len(hashes)):
        if i + AHEAD < len(hashes):
            prefetch(locate(keyset[fields.TABLE], keyset[fields.TABLE_BITS], hashes[i + AHEAD]))
            prefetch(locate(keyset[fields.BUCKETS], keyset[fields.BUCKET_BITS], hashes[i + AHEAD]))
        key = data + bounds[i]
        size = bounds[i + 1] - bounds[i]
        is_in_table = find_free_slot(keyset, hashes[i], key, size, buffer) == 0
        if is_in_table or is_in_index(keyset, hashes[i], key, size, buffer, entries):
            numbers[i] = load(buffer, 0)
    return 0


@kernel("int64(int64[::1], int64, int64[::1], int64[::1], int64, int64, int64, int64, uint8[::1])")
def add_keys(keyset, data, bounds, hashes, buffer, number, offset, out, is_new):
    """Enters the keys that the table lacks, and numbers them from `number` on.

    Writes to `out` what the file must get at `offset`, and returns its size.
    """
    written = np.int64(0)
    for i in range(len(hashes)):
        if i + AHEAD < len(hashes):
            prefetch(locate(keyset[fields.TABLE], keyset[fields.TABLE_BITS], hashes[i + AHEAD]))
        key = data + bounds[i]
        size = bounds[i + 1] - bounds[i]
        slot = find_free_slot(keyset, hashes[i], key, size, buffer)
        if slot:
            store(slot, 1, offset + written)
            fetch_add(slot, 0, hashes[i])  # atomically and last, for the threads that read
            put_unaligned(out + written, np.uint64(number))
            copy_bytes(key, out + written + fields.NUMBER_BYTES, size)
            written += fields.NUMBER_BYTES + size
            number += 1
            is_new[i] = 1
    return written


@kernel("int64(int64[:, ::1], int64[:, ::1], int64)")
def count_entries(entries, buckets, bits):
    """Adds entries to the filters of their buckets, and counts each in the bucket after its own.

    The running sum of these counts is then the start of each bucket in the index.
    """
    for i in range(len(entries)):
        bucket = entries[i, 0] >> fields.HASH_BITS - bits
        buckets[bucket, 1] |= filter_bits(entries[i, 0])
        buckets[bucket + 1, 0] += 1
    return 0
