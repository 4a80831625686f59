"""Converts between TLA+ values and the plain Python values of the code that `drive` tests.

Without types, a value of the code does not say which TLA+ value it stands for. But it is only
needed for a comparison. So `from_plain` gets the expected value, `like`, and returns that if the
two match, and otherwise a `Different`, which equals nothing.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from spectrace.core.interface.machine import show_plain
from spectrace.core.interface.tla import (
    Evaluator,
    Function,
    PlainReader,
    TlaDisplay,
    Value,
    is_record,
    to_python,
)
from spectrace.core.interface.tla import expand_shown as expand
from spectrace.drivers.models.shapes import Record


@dataclass(frozen=True, eq=False)
class Different:
    """A value of the code that is not the expected one."""

    given: Any


class TlaShape:
    """Implements `Shape` for every value of one model."""

    def __init__(self, display: TlaDisplay, evaluator: Evaluator) -> None:
        self._display = display
        self.reader = PlainReader(evaluator, is_strict=True)

    def show(self, value: Value) -> str:
        return (
            show_plain(value.given) if isinstance(value, Different) else self._display.value(value)
        )

    def from_plain(self, given: Any, like: Value = None) -> Value:
        return like if self.reader.matches(given, like) else Different(given)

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
