"""Writes values in TLA+ syntax as TLC prints them, for traces, `Print` and error messages.

A *lazy* set, such as `SUBSET S`, has not listed its elements (sets.py). If it is large or infinite,
it is shown by that form.
"""

from __future__ import annotations

import re

from spectrace.core.tla.semantics.order import Order
from spectrace.core.tla.semantics.values import (
    Function,
    LazyFunction,
    LazySet,
    Value,
    describe_kind,
)

_ESCAPES = str.maketrans(
    {'"': '\\"', "\\": "\\\\", "\n": "\\n", "\t": "\\t", "\r": "\\r", "\f": "\\f"}
)
_FIELD = re.compile(r"(?![WS]F_)\w*[A-Za-z]\w*", re.ASCII)
_LARGEST_LISTED = 64
"""A lazy set with more elements is shown by its form."""
_LONGEST_IN_MESSAGES = 200


class _Alphabetical(Order):
    def rank(self, text: str) -> str:  # type: ignore[override]
        return text


def show(value: Value, order: Order | None = None) -> str:
    """A value on one line. Without an order, strings are sorted alphabetically."""
    order = order or _Alphabetical()
    kind = type(value)
    if kind is str:
        return f'"{value.translate(_ESCAPES)}"'
    if kind is tuple:
        return f"<<{', '.join(show(item, order) for item in value)}>>"
    if kind is frozenset:
        return f"{{{', '.join(show(item, order) for item in order.sort(value))}}}"
    if kind is Function:
        items = [(key, show(item, order)) for key, item in order.items(value)]
        if all(type(key) is str and _FIELD.fullmatch(key) for key in value):
            return f"[{', '.join(f'{key} |-> {item}' for key, item in items)}]"
        return f"({' @@ '.join(f'{show(key, order)} :> {item}' for key, item in items)})"
    if kind is LazyFunction:
        if value.is_finite():
            return show(value.expand(), order)
        return f"[x \\in {show(value.domain, order)} |-> ...]"
    if isinstance(value, LazySet):
        # The form of a filter lacks its condition, which is good enough only for a message.
        must_list = value.has_condition and not isinstance(order, _Alphabetical)
        if value.is_finite() and (must_list or value.max_size() <= _LARGEST_LISTED):
            return show(value.expand(), order)
        return value.describe(lambda part: show(part, order))
    return repr(value)


def show_briefly(value: Value) -> str:
    text = show(value)
    return text if len(text) <= _LONGEST_IN_MESSAGES else f"{text[:_LONGEST_IN_MESSAGES]} ..."


def describe(value: Value) -> str:
    """A value with its kind, for messages: `the number 3`."""
    return f"{describe_kind(value)} {show_briefly(value)}"
