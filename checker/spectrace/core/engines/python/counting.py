"""Lets the Python code that is generated from a spec count items of a long sequence without a loop.

In `len({i for i in indices(log) if log[i].term <= t})`, a loop would make each step of a node
slower as its log grows. Instead, the terms are kept sorted, which costs only the items that have
changed since the last count, and a binary search gives the number. loops.py recognises the pattern.
It is used only in the code of a single process, such as that which a running node executes.
"""

from __future__ import annotations

import threading
from bisect import bisect_left, bisect_right, insort
from typing import Any

from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.sequences import common_prefix_length


def split_fields(e: ir.Expr) -> tuple[ir.Expr, tuple[int, ...]]:
    """For `x.a.b`, the expression `x` and the positions of the fields."""
    match e:
        case ir.Apply(op="field", args=(ir.Expr(type=types.Record(_, fields)) as record,)):
            root, path = split_fields(record)
            return root, (*path, [name for name, _ in fields].index(e.attr))
    return e, ()


class SortedField:
    """The sorted values of one field in the sequence that was counted last."""

    def __init__(self, path: tuple[int, ...]) -> None:
        self.path = path
        self.sequence: tuple[Any, ...] = ()
        self.keys: list[Any] = []
        self.lock = threading.Lock()  # runs in several threads share compiled code

    def count(self, sequence: tuple[Any, ...], op: str, value: Any) -> int:
        """The number of items whose field compares with `value` as `op` says."""
        with self.lock:
            if sequence is not self.sequence:
                self._update(sequence)
            less = bisect_left(self.keys, value)
            most = bisect_right(self.keys, value)
        n = len(sequence)
        return {"lt": less, "le": most, "eq": most - less, "ge": n - less, "gt": n - most}[op]

    def _update(self, sequence: tuple[Any, ...]) -> None:
        old, keys = self.sequence, self.keys
        self.sequence, self.keys = (), []  # consistent, if Ctrl-C interrupts the update
        kept = common_prefix_length(old, sequence)
        for item in reversed(old[kept:]):
            del keys[bisect_right(keys, self._read(item)) - 1]
        for item in sequence[kept:]:
            insort(keys, self._read(item))
        self.sequence, self.keys = sequence, keys

    def _read(self, item: Any) -> Any:
        for position in self.path:
            item = item.values[position]
        return item
