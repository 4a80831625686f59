"""Converts between TLA+ values and plain Python values.

There are no types to say what a list or a string of the code stands for. So a value of the code is
compared with the one that the spec expects.
"""

from __future__ import annotations

import enum
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

from spectrace.core.untyped.values import Boolean, Function, ModelValue, Value, is_record
from spectrace.report.untyped.display import UntypedDisplay
from spectrace.report.untyped.values import expand, to_python
from spectrace.testing.shapes import COLLECTIONS, SEQUENCES
from spectrace.testing.values import Record, show_plain


@dataclass(frozen=True, eq=False)
class Different:
    """A value of the code that is not the expected one."""

    text: str


class UntypedShape:
    """Implements `Shape` for every value of one model."""

    def __init__(self, display: UntypedDisplay) -> None:
        self._display = display

    def show(self, value: Value) -> str:
        return value.text if isinstance(value, Different) else self._display.value(value)

    def from_plain(self, given: Any, like: Value = None) -> Value:
        return like if stands_for(given, like) else Different(show_plain(given))

    def to_plain(self, value: Value) -> Any:
        match value := expand(value):
            case tuple():
                return list(map(self.to_plain, value))
            case frozenset():
                return set(map(to_python, value))
            case Function():
                items = {to_python(key): self.to_plain(item) for key, item in value.items()}
                return Record(items) if is_record(value) else items
        return to_python(value)


def stands_for(given: Any, value: Value) -> bool:
    """Is a value of the code a usual form of this one? `...` stands for anything."""
    if given is ...:
        return True
    if isinstance(given, enum.Enum):
        return stands_for(given.name, value) or stands_for(given.value, value)
    match value := expand(value):
        case Boolean():
            return given is bool(value)
        case int():
            return isinstance(given, int) and not isinstance(given, bool) and given == value
        case str() | ModelValue():
            return isinstance(given, str) and given == to_python(value)
        case frozenset():
            return isinstance(given, COLLECTIONS) and _can_pair(given, value)
        case tuple() if isinstance(given, SEQUENCES):
            return len(given) == len(value) and all(map(stands_for, given, value))
        case tuple():
            return _is_function(given, dict(enumerate(value, 1)))
        case Function():
            return _is_function(given, value)
    return False


def _is_function(given: Any, function: Mapping[Value, Value]) -> bool:
    if isinstance(given, Mapping):
        has_numbers = all(type(key) is int for key in function)
        if has_numbers and all(type(key) is str for key in given):  # as in JSON
            function = {str(key): item for key, item in function.items()}
        return _can_pair(given.items(), function.items())
    if is_record(function) and all(hasattr(given, field) for field in function):
        return all(stands_for(getattr(given, field), item) for field, item in function.items())
    return isinstance(given, SEQUENCES) and _can_pair(given, function.items())


def _can_pair(given: Collection[Any], values: Collection[Value]) -> bool:
    """Does each element of the code stand for a value of its own, with none left over?"""
    if len(given) != len(values):
        return False
    partners: dict[Value, Any] = {}

    def find_partner(element: Any, tried: set[Value]) -> bool:
        # With `...` inside, an element may fit several values, so earlier choices are revised.
        for value in values:
            if value not in tried and stands_for(element, value):
                tried.add(value)
                if value not in partners or find_partner(partners[value], tried):
                    partners[value] = element
                    return True
        return False

    return all(find_partner(element, set()) for element in given)
