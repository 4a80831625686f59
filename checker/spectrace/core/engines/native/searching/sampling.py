"""A sample of the stored states that depends only on which there are, and not on their order.

`check --profile` times the spec on it. A state is a *row* of words, and the sample is the rows with
the least hashes. So it is the same in memory and from disk, and samples of parts of the states can
be combined by sampling them again.
"""

from __future__ import annotations

from collections.abc import Iterable

import numpy as np

from spectrace.core.engines.native.searching.worker import Rows

CHUNK = 1 << 15  # rows that are hashed at once, so that the hashes stay in the processor's cache
MAX_NARROW_WORDS = 4
MULTIPLIER = np.uint64(0x9E3779B97F4A7C15)


def sample_rows(blocks: Iterable[Rows], words: int, count: int) -> Rows:
    """Returns the `count` rows with the least hashes, in the order of their hashes."""
    factors = np.cumprod(np.full(words, MULTIPLIER), dtype=np.uint64)
    chosen = np.empty((0, words), np.uint64)
    threshold = np.iinfo(np.uint64).max
    step = max(CHUNK, count)
    for block in blocks:
        for first in range(0, len(block), step):
            rows = block[first : first + step]
            candidates = rows[_hash_rows(rows, factors) <= threshold]
            if not len(candidates):
                continue
            chosen = np.concatenate([chosen, candidates])
            hashes = chosen @ factors
            if len(chosen) > count:
                threshold = np.partition(hashes, count - 1)[count - 1]
                chosen = chosen[hashes <= threshold]
    return chosen[np.lexsort((*chosen.T, chosen @ factors))[:count]]


def _hash_rows(rows: Rows, factors: Rows) -> Rows:
    """Computes `rows @ factors`. NumPy's matrix product of integers is slow for narrow rows."""
    if len(factors) > MAX_NARROW_WORDS:
        return rows @ factors
    hashes: Rows = rows[:, 0] * factors[0]
    for column in range(1, len(factors)):
        hashes += rows[:, column] * factors[column]
    return hashes
