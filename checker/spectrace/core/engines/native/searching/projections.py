"""Measures how much each variable adds to the number of states, for `check --profile`.

For each variable, it counts its different values, and the states that still differ if it is
ignored. A variable without which few states remain is what makes the search large.

A stored state is a *row* of packed words, and a variable is a mask of its bits. So both numbers are
counts of different rows under a mask. Sets of these rows would take as much memory as the search,
so only the least hashes are kept, which give an estimate. The hash of a row is a sum over its
words, so that for a variable only the words with its bits are hashed again.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

import numpy as np

from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.profiles import VariableShare

KEPT_HASHES = 1 << 16  # up to this many values a count is exact; beyond, its error is 0.4%
CHUNK = 1 << 15  # rows that are hashed at once, so that the hashes stay in the processor's cache
MULTIPLIER = np.uint64(0xD6E8FEB86659FD93)
ALL_BITS = (1 << 64) - 1


class DistinctCounter:
    """Estimates the number of different hashes from the least ones (Bar-Yossef et al., 2002).

    Hashes are spread evenly. So if the k-th least is the fraction x of their range, there are about
    (k - 1) / x.
    """

    def __init__(self) -> None:
        self._least: Rows = np.empty(0, np.uint64)

    @property
    def is_exact(self) -> bool:
        return len(self._least) < KEPT_HASHES

    def add(self, hashes: Rows) -> None:
        if not self.is_exact:
            hashes = hashes[hashes < self._least[-1]]
        merged = np.sort(np.concatenate([self._least, hashes]))
        is_first = np.ones(len(merged), np.bool_)
        is_first[1:] = merged[1:] != merged[:-1]
        self._least = merged[is_first][:KEPT_HASHES]

    def count(self) -> int:
        if self.is_exact:
            return len(self._least)
        return round((KEPT_HASHES - 1) * ALL_BITS / int(self._least[-1]))


def share_variables(
    blocks: Iterable[Rows], masks: Mapping[str, Sequence[int]], distinct: int
) -> tuple[tuple[VariableShare, ...], bool]:
    """The shares of the variables with these masks, and whether all numbers are exact."""
    counters = count_projections(blocks, list(masks.values()))
    shares = [
        VariableShare(name, min(within.count(), distinct), min(without.count(), distinct))
        for name, (within, without) in zip(masks, counters, strict=True)
    ]
    shares.sort(key=lambda share: (share.states_without, -share.values))
    return tuple(shares), all(counter.is_exact for pair in counters for counter in pair)


def count_projections(
    blocks: Iterable[Rows], masks: Sequence[Sequence[int]]
) -> list[tuple[DistinctCounter, DistinctCounter]]:
    """For each mask, counts the rows that differ within it, and those that differ in the others.

    A mask has a number for each word of a row.
    """
    counters = [(DistinctCounter(), DistinctCounter()) for _ in masks]
    used = [0] * len(masks[0]) if masks else []
    for mask in masks:
        used = [a | b for a, b in zip(used, mask, strict=True)]
    for block in blocks:
        for first in range(0, len(block), CHUNK):
            columns = block[first : first + CHUNK].T
            hashes = [_hash_word(columns, word, bits) for word, bits in enumerate(used)]
            whole = sum(hashes[1:], hashes[0])
            for mask, (within, without) in zip(masks, counters, strict=True):
                own = np.zeros_like(whole)
                others = whole.copy()
                for word, bits in enumerate(mask):
                    if bits:
                        own += _hash_word(columns, word, bits)
                        others += _hash_word(columns, word, used[word] & ~bits) - hashes[word]
                within.add(own)
                without.add(others)
    return counters


def _hash_word(columns: Rows, word: int, bits: int) -> Rows:
    """For each row, a hash of these bits of one word. The hash of a row is a sum of such."""
    hashes: Rows = (columns[word] & np.uint64(bits)) + np.uint64(
        (word + 1) * 0x9E3779B97F4A7C15 & ALL_BITS
    )
    for _ in range(2):
        hashes ^= hashes >> np.uint64(32)
        hashes *= MULTIPLIER
    return hashes ^ (hashes >> np.uint64(32))
