"""A view of the lines of a log by column, for reading long histories quickly.

A history is the log of clients' calls and replies that `spectrace linearizable` checks, and each
line is a dict. A field has many possible names, such as `op`, `f` or `method` for the operation, of
which a history uses one or two. Finding those once, and not for each line, makes long histories
several times faster to read. So `columns.first(("f", "op"))` gives the operation of every line.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from itertools import compress
from typing import Any

from spectrace.logs.events.expressions import MISSING
from spectrace.logs.files.lines import LogLine


def have_types(values: Iterable[Any], *types: type) -> bool:
    """Is each value null, missing, or of exactly one of these types?"""
    return set(map(type, values)) <= {*types, type(None), type(MISSING)}


class Columns:
    """Some lines of a log. `first`, `first_filled` and `derive` return an item for each line."""

    def __init__(self, lines: list[LogLine], names: set[str] | None = None) -> None:
        self.lines = lines
        self.rows = [line.data for line in lines]
        # the fields that are read; a line need not have all of them
        self.names = set[str]().union(*self.rows) if names is None else names

    def select(self, wanted: list[bool]) -> Columns:
        return self if all(wanted) else Columns(list(compress(self.lines, wanted)), self.names)

    def has_any(self, names: Iterable[str]) -> bool:
        return not self.names.isdisjoint(names)

    def first(self, names: Iterable[str], default: Any = None) -> list[Any]:
        """Returns, for each line, the value of the first of these fields that it has."""
        values = [default] * len(self.rows)
        for name in reversed([name for name in names if name in self.names]):
            values = list(map(dict.get, self.rows, [name] * len(values), values))
        return values

    def first_filled(self, names: Iterable[str]) -> list[Any]:
        """Returns, for each line, the first value of these fields that is not null.

        It is None if all that the line has are null, and MISSING if it has none of them.
        """
        present = [name for name in names if name in self.names]
        values = self.first(present[:1], MISSING)
        for name in present[1:]:
            pairs = zip(self.rows, values, strict=True)
            values = [row.get(name, x) if x is None or x is MISSING else x for row, x in pairs]
        return values

    def derive[T](self, names: Collection[str], compute: Callable[[LogLine], T]) -> list[T]:
        """Returns `compute(line)` for each line, where that depends only on the fields `names`.

        If possible, it is called just once for each distinct combination of their values.
        """
        columns = [self.first([name], MISSING) for name in names if name in self.names]
        if not columns:
            return list(map(compute, self.lines[:1])) * len(self.lines)
        if not all(have_types(x, str, int) or have_types(x, str, bool) for x in columns):
            return list(map(compute, self.lines))  # 1 and true would be taken for equal
        keys = columns[0] if len(columns) == 1 else list(zip(*columns, strict=True))
        first_lines = dict(zip(reversed(keys), reversed(self.lines), strict=True))
        results = {key: compute(first_lines[key]) for key in dict.fromkeys(keys)}
        return list(map(results.__getitem__, keys))
