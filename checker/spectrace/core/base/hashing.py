"""The hash of a map, in a form that can be adjusted when one entry of a large map changes."""

from __future__ import annotations

from collections.abc import Collection, Hashable
from functools import reduce
from operator import xor

MIN_LAYERED_KEYS = 256  # from this size on, a map may be stored as the changes of another


def hash_items(items: Collection[Hashable]) -> int:
    """Hashes pairs in any order. From MIN_LAYERED_KEYS on, it is the XOR of their hashes."""
    if len(items) < MIN_LAYERED_KEYS:
        return hash(frozenset(items))
    return reduce(xor, map(hash, items))
