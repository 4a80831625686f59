"""Converts TLA+ values to plain Python objects, to JSON, and to and from ITF.

The library's results have the first form, `--json` the second, and trace files the third: ITF is
the JSON format for traces of Apalache and Quint, which marks types by keys such as `#set`.

The evaluator represents a sequence as a tuple, a set as a frozenset, and any other function or
record as a `Function`. A *lazy* set or function is one whose elements it has not listed, perhaps
because they are infinitely many. `Order` sorts elements and keys for output.
"""

from __future__ import annotations

from typing import Any

from spectrace.core.base.errors import UsageError
from spectrace.core.tla.semantics.order import Order
from spectrace.core.tla.semantics.printing import show
from spectrace.core.tla.semantics.values import (
    Boolean,
    Function,
    LazyFunction,
    LazySet,
    ModelValue,
    Value,
    is_record,
    make_function,
)

MAX_LISTED = 10_000  # a larger lazy set is given by its form


def expand(value: Value) -> Value:
    """Lists the elements of a lazy value, unless there are too many."""
    if isinstance(value, LazySet) and value.is_finite() and value.max_size() <= MAX_LISTED:
        return value.expand()
    if isinstance(value, LazyFunction) and value.is_finite():
        return value.expand()
    return value


def to_python(value: Value) -> Any:
    """A value for users of the library: Booleans are `bool`, and model values are their names.

    Sets are frozensets, sequences are tuples, and records and other functions are dicts.
    """
    match value := expand(value):
        case Boolean():
            return bool(value)
        case ModelValue():
            return value.name
        case tuple():
            return tuple(map(to_python, value))
        case frozenset():
            return frozenset(map(to_python, value))
        case Function():
            return Function({to_python(key): to_python(item) for key, item in value.items()})
    return value


def to_json(value: Value, order: Order) -> Any:
    """Converts a value to JSON, with arrays for sets and sequences, and objects for functions.

    The keys of an object are the fields of a record, or else TLA+ text.
    """
    match value := expand(value):
        case tuple():
            return [to_json(item, order) for item in value]
        case frozenset():
            return [to_json(item, order) for item in order.sort(value)]
        case Function():
            format_key = str if is_record(value) else lambda key: show(key, order)
            return {format_key(key): to_json(item, order) for key, item in order.items(value)}
        case LazySet() | LazyFunction():
            return show(value, order)
    return to_python(value)


def to_itf(value: Value, order: Order) -> Any:
    match value := expand(value):
        case int():
            return {"#bigint": str(value)}
        case tuple():
            return [to_itf(item, order) for item in value]
        case frozenset():
            return {"#set": [to_itf(item, order) for item in order.sort(value)]}
        case Function() if is_record(value) and not any(key.startswith("#") for key in value):
            return {key: to_itf(item, order) for key, item in order.items(value)}
        case Function():
            return {"#map": [[to_itf(x, order) for x in entry] for entry in order.items(value)]}
        case LazySet() | LazyFunction():
            return {"#unserializable": show(value, order)}
    return to_python(value)


def from_itf(data: Any) -> Any:
    """An ITF value in the form that `to_python` gives. Raises UsageError."""
    match data:
        case bool() | int() | str():
            return data
        case {"#bigint": str(digits)} if digits.removeprefix("-").isdecimal() and len(digits) < 99:
            return int(digits)
        case [*items] | {"#tup": [*items]}:
            return tuple(map(from_itf, items))
        case {"#set": [*items]}:
            return frozenset(map(from_itf, items))
        case {"#map": [*entries]} if all(isinstance(x, list) and len(x) == 2 for x in entries):
            return make_function({from_itf(key): from_itf(item) for key, item in entries})
        case dict() if not any(key.startswith("#") for key in data):
            return make_function({key: from_itf(item) for key, item in data.items()})
    raise UsageError(f"the trace has something that is no value of TLA+: {str(data)[:60]}")


def states_from_itf(data: dict[str, Any]) -> list[dict[str, Any]]:
    """The states of an ITF object in plain Python values. Raises UsageError."""
    return [
        {name: from_itf(value) for name, value in state.items() if name != "#meta"}
        for state in data["states"]
    ]
