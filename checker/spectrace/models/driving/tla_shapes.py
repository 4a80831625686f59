"""Converts between TLA+ values and plain Python values.

There are no types to say what a list or a string of the code stands for. So a value of the code is
compared with the one that the spec expects, by the rules of drivers of typed specs.
"""

from __future__ import annotations

import enum
import re
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from functools import lru_cache, partial
from typing import Any

from spectrace.models.driving.shapes import Record
from spectrace.models.plain.reader import is_collection, is_sequence
from spectrace.models.plain.scalars import (
    find_name,
    is_bool,
    read_integer,
    read_whole_number,
    show_plain,
)
from spectrace.report.tla.display import TlaDisplay
from spectrace.report.tla.values import expand, to_python
from spectrace.tla.semantics.values import Boolean, Function, ModelValue, Value, is_record

STRING = re.compile(r'"([^"\n]*)"')

Fits = Callable[[Any, Value], bool]


@dataclass(frozen=True, eq=False)
class Different:
    """A value of the code that is not the expected one."""

    text: str


class TlaShape:
    """Implements `Shape` for every value of one model."""

    def __init__(self, display: TlaDisplay) -> None:
        self._display = display
        model = display.model
        literals = (literal for text in model.texts for literal in STRING.findall(text))
        self._strings = frozenset([*literals, *model.model_values])

    def show(self, value: Value) -> str:
        return value.text if isinstance(value, Different) else self._display.value(value)

    def from_plain(self, given: Any, like: Value = None) -> Value:
        return like if stands_for(given, like, self._strings) else Different(show_plain(given))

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


def stands_for(given: Any, value: Value, strings: frozenset[str] = frozenset()) -> bool:
    """Is a value of the code a usual form of this one? `...` stands for anything.

    `strings`: those of the model. Raises ConversionError for an ambiguous member of an enum.
    """
    if given is ...:
        return True
    value = expand(value)
    if isinstance(given, enum.Enum):
        if isinstance(value, str | ModelValue):
            name = _find_string(given, strings) or find_name(given, [to_python(value)])
            return bool(name == to_python(value))
        given = given.value
    fits = partial(stands_for, strings=strings)
    match value:
        case Boolean():
            return is_bool(given) and bool(given) is bool(value)
        case int():
            return read_integer(given) == value
        case str() | ModelValue():
            return isinstance(given, str) and given == to_python(value)
        case frozenset():
            return is_collection(given) and _can_pair(given, value, fits)
        case tuple() if is_sequence(given):
            return len(given) == len(value) and all(map(fits, given, value))
        case tuple():
            return _is_function(given, dict(enumerate(value, 1)), fits)
        case Function():
            return _is_function(given, value, fits)
    return False


@lru_cache(maxsize=1024, typed=True)
def _find_string(member: enum.Enum, strings: frozenset[str]) -> str | None:
    """The string of the model that a member stands for.

    The strings of all purposes are mixed, so `COMMIT = "committed"` is no doubt about "Commit".
    """
    value = member.value
    if not isinstance(value, str) or value not in strings:
        return member.name if member.name in strings else None
    names_another = any(value.lower() == name.lower() for name in type(member).__members__)
    return find_name(member, strings if names_another else strings & {member.name, value})


def _is_function(given: Any, function: Mapping[Value, Value], fits: Fits) -> bool:
    if isinstance(given, Mapping):
        items: Collection[Any] = given.items()
        if all(type(key) is int for key in function):  # in JSON, keys are strings
            items = [(read_whole_number(k) if type(k) is str else k, x) for k, x in items]
        return _can_pair(items, function.items(), fits)
    if is_record(function) and all(hasattr(given, field) for field in function):
        return all(fits(getattr(given, field), item) for field, item in function.items())
    return is_sequence(given) and _can_pair(given, function.items(), fits)


def _can_pair(given: Collection[Any], values: Collection[Value], fits: Fits) -> bool:
    """Does each element of the code stand for a value of its own, with none left over?"""
    if len(given) != len(values):
        return False
    partners: dict[Value, Any] = {}

    def find_partner(element: Any, tried: set[Value]) -> bool:
        # With `...` inside, an element may fit several values, so earlier choices are revised.
        for value in values:
            if value not in tried and fits(element, value):
                tried.add(value)
                if value not in partners or find_partner(partners[value], tried):
                    partners[value] = element
                    return True
        return False

    return all(find_partner(element, set()) for element in given)
