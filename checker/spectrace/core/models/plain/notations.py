"""Reads two notations that programs use in logs for values that JSON lacks.

One is a string in TLA+ syntax, as TLC prints it, such as `"<<1, 2>>"` or `"{a}"`. The other is an
object that stands for a set, such as `{"a": true}`. Both become *plain* values, made of Python's
lists, tuples, dicts and scalars, which `spectrace validate` then reads like any other field.
"""

from __future__ import annotations

import re
from typing import Any

from spectrace.core.base.errors import UsageError
from spectrace.core.report.trace.tla import parse_tla_value

MAX_DEPTH = 100  # of a value, which is compared by recursion
# A word or a number by itself needs no parser.
TLA_START = re.compile(r'\s*(<<|[{\[("]|TRUE\b|FALSE\b|-?\w+\s*(:>|\.\.))')


class ListedSet(list[Any]):
    """The elements of a set, which need not be hashable."""


def read_tla_text(text: str) -> Any:
    """The plain form of a value in TLA+ syntax. Raises ValueError.

    A sequence is a tuple. A function is a dict, or a list of pairs if it has compound keys.
    """
    try:
        return _from_itf(parse_tla_value(text), MAX_DEPTH)
    except UsageError, RecursionError:
        raise ValueError("it is no value in TLA+ syntax") from None


def find_tla_value(given: Any) -> Any:
    """Returns the plain form of a string in TLA+ syntax.

    Returns None for a lone word or number, and for whatever is no such string.
    """
    try:
        return read_tla_text(given) if type(given) is str and TLA_START.match(given) else None
    except ValueError:
        return None


def _from_itf(value: Any, depth: int) -> Any:
    """Converts a value from ITF, the JSON encoding that the parser returns, to its plain form."""
    if not depth:
        raise RecursionError
    match value:
        case {"#bigint": digits}:
            return int(digits)
        case {"#tup": items}:
            return tuple(_from_itf(x, depth - 1) for x in items)
        case {"#set": items}:
            return ListedSet(_from_itf(x, depth - 1) for x in items)
        case {"#map": entries}:
            # Of two entries for one key, `@@` takes the first.
            pairs = [[_from_itf(x, depth - 1) for x in entry] for entry in reversed(entries)]
            return dict(pairs) if all(type(key) in (int, str) for key, _ in pairs) else pairs
        case dict():
            return {field: _from_itf(x, depth - 1) for field, x in value.items()}
    return value


def find_members(given: Any) -> list[Any] | None:
    """The elements of a set that is written as `{"a": {}}` or `{"a": true, "b": false}`."""
    if type(given) is not dict:
        return None
    if all(x == {} or x is None or type(x) is bool for x in given.values()):
        return [key for key, x in given.items() if x is not False]
    return None
