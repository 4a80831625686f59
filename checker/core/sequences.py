"""The common prefix of two sequences, without comparing all items.  Logs grow at their end, and a step should cost as much as the
items that are new.

`made` records that a new sequence starts with items of an old one.  `common` uses these records, and caches its latest answers.
Both refer to sequences by identity, so the sequences are kept alive as long as the records.
"""

from __future__ import annotations

from typing import Any

Items = tuple[Any, ...]

MIN_TRACKED_LENGTH = 32  # shorter sequences are compared each time
MAX_ANSWERS = 16  # cached results of `common`
MAX_RECORDS = 512  # of `made`
MAX_ITEMS = 1 << 20  # in all recorded sequences, approximately

RECENT: dict[tuple[int, int], tuple[Items, Items, int]] = {}
MADE: dict[int, tuple[Items, Items, int]] = {}


def made(new: Items, old: Items, keep: int) -> None:
    """Records that the first `keep` items of a new sequence are those of an old one."""
    if type(new) is tuple and len(new) >= MIN_TRACKED_LENGTH:  # `Shared` sequences track their own prefix
        while len(MADE) >= min(MAX_RECORDS, MAX_ITEMS // len(new) + 1):
            del MADE[next(iter(MADE))]
        MADE.pop(id(new), None)
        MADE[id(new)] = new, old, keep


def common(a: Items, b: Items) -> int:
    """The length of the common prefix."""
    if (known := MADE.get(id(b))) and known[1] is a and known[2] == min(len(a), len(b)):
        return known[2]
    if len(a) < MIN_TRACKED_LENGTH or len(b) < MIN_TRACKED_LENGTH:
        return _common(a, b, 0)
    found = RECENT.get((id(a), id(b)))
    if found is None:
        if len(RECENT) >= MAX_ANSWERS:
            RECENT.clear()
        found = RECENT[id(a), id(b)] = a, b, _common(a, b, _sure(a, b))
    return found[2]


def _sure(old: Items, new: Items) -> int:
    """A lower bound for the common prefix, from the records of the last steps."""
    sure = min(len(old), len(new))
    for _ in range(4):
        if new is old:
            return sure
        if id(new) not in MADE:
            return 0
        _, new, keep = MADE[id(new)]
        sure = min(sure, keep)
    return 0


def _common(a: Items, b: Items, low: int) -> int:
    """The length of the common prefix, which is at least `low`: binary search over slices."""
    high = min(len(a), len(b))
    if low == high or a[low:high] == b[low:high]:
        return high
    while low + 1 < high:  # the first `low` items are equal, the first `high` are not
        middle = (low + high) // 2
        low, high = (middle, high) if a[low:middle] == b[low:middle] else (low, middle)
    return low


__all__ = ["common", "made"]
