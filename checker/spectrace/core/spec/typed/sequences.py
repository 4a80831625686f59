"""Finds the common prefix of two sequences, without comparing all items.

Sequences are immutable tuples, so appending to a log makes a new one. Code that runs a spec in
Python needs to know what a step has changed in it. Logs grow at their end, and the cost of that
should depend only on the number of new items.

So code that makes a sequence from an old one calls `record_prefix`. `common_prefix_length` uses
these records, and caches its latest results. Both refer to sequences by `id`, so the entries keep
the sequences alive, and their ids cannot be reused. A missing record only costs time.
"""

from __future__ import annotations

import threading
from typing import Any

Items = tuple[Any, ...]

MIN_TRACKED_LENGTH = 32  # shorter sequences are compared each time
MAX_ANSWERS = 16  # cached results of `common_prefix_length`
MAX_RECORDS = 512  # the most records that `record_prefix` keeps
MAX_ITEMS = 1 << 20  # about the most items in all recorded sequences

# (id(a), id(b)) -> (a, b, the length of their common prefix)
RECENT_ANSWERS: dict[tuple[int, int], tuple[Items, Items, int]] = {}
# id(new) -> the arguments of `record_prefix`, the oldest record first
PREFIX_RECORDS: dict[int, tuple[Items, Items, int]] = {}
_RECORDS_LOCK = threading.Lock()  # for writers


def record_prefix(new: Items, old: Items, keep: int) -> None:
    """Records that the first `keep` items of a new sequence are those of an old one."""
    # A subclass of tuple (SharedSequence in logs/compiled/shared.py) tracks its own prefix.
    if type(new) is tuple and len(new) >= MIN_TRACKED_LENGTH:
        with _RECORDS_LOCK:
            while len(PREFIX_RECORDS) >= min(MAX_RECORDS, MAX_ITEMS // len(new) + 1):
                del PREFIX_RECORDS[next(iter(PREFIX_RECORDS))]
            PREFIX_RECORDS.pop(id(new), None)
            PREFIX_RECORDS[id(new)] = new, old, keep


def common_prefix_length(a: Items, b: Items) -> int:
    """The length of the common prefix."""
    if record := PREFIX_RECORDS.get(id(b)):
        _, old, keep = record
        if old is a and keep == min(len(a), len(b)):
            return keep
    if len(a) < MIN_TRACKED_LENGTH or len(b) < MIN_TRACKED_LENGTH:
        return _common(a, b, 0)
    cached = RECENT_ANSWERS.get((id(a), id(b)))
    if cached is None:
        if len(RECENT_ANSWERS) >= MAX_ANSWERS:
            RECENT_ANSWERS.clear()
        cached = RECENT_ANSWERS[id(a), id(b)] = a, b, _common(a, b, _known_prefix(a, b))
    return cached[2]


def _known_prefix(old: Items, new: Items) -> int:
    """A lower bound for the common prefix, from the records of the last steps."""
    length = min(len(old), len(new))
    # Follow the records back from `new` for a few steps, in the hope of reaching `old`.
    for _ in range(4):
        if new is old:
            return length
        record = PREFIX_RECORDS.get(id(new))
        if record is None:
            return 0
        _, new, keep = record
        length = min(length, keep)
    return 0


def _common(a: Items, b: Items, low: int) -> int:
    """The length of the common prefix, which is at least `low`: binary search over slices."""
    high = min(len(a), len(b))
    if low == high or a[low:high] == b[low:high]:
        return high
    while low + 1 < high:  # the first `low` items are equal, the first `high` are not
        middle = (low + high) // 2
        if a[low:middle] == b[low:middle]:
            low = middle
        else:
            high = middle
    return low
