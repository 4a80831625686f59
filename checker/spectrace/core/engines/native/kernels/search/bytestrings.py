"""Hashes, compares and copies strings of bytes, such as the serialised states of a TLA+ search.

These functions work on whole words of 8 bytes. So they may read up to a word beyond the end of a
string, and `copy_bytes` may write there: a buffer needs that much padding. `n & -8` is the number
of bytes in whole words.
"""

import numpy as np

from ..instructions import fold_multiply, get_unaligned, put_unaligned
from ..table import MULTIPLIER, SEED, inlined


@inlined
def read_tail(address, n):
    """The last `n` % 8 of `n` bytes."""
    return get_unaligned(address + (n & -8)) & np.uint64((1 << 8 * (n & 7)) - 1)


@inlined
def hash_bytes(address, n):
    """Returns an odd, positive hash of `n` bytes. Saved searches also use it as a checksum."""
    hashed = fold_multiply(SEED ^ np.uint64(n), MULTIPLIER)
    for at in range(address, address + (n & -8), 8):
        hashed = fold_multiply(hashed ^ get_unaligned(at), MULTIPLIER)
    hashed = fold_multiply(hashed ^ read_tail(address, n), MULTIPLIER)
    return np.int64(fold_multiply(hashed, MULTIPLIER) >> np.uint64(1)) | 1


@inlined
def are_equal(left, right, n):
    for at in range(0, n & -8, 8):
        if get_unaligned(left + at) != get_unaligned(right + at):
            return False
    return read_tail(left, n) == read_tail(right, n)


@inlined
def copy_bytes(source, target, n):
    for at in range(0, n, 8):
        put_unaligned(target + at, get_unaligned(source + at))
