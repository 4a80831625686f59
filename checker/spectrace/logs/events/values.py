"""Reads the JSON values of a log as values of the spec.

This is the base class for both languages, and decides whom to blame for a value of the wrong type.
If the field was readable on an earlier line, the log is rejected. If it never was, the binding (the
user's map from fields to the spec) is more likely wrong, which is a usage error.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import UnreadableValue, Value

FieldReader = Callable[[Any, Any], Value]


class ForeignValue(UsageError):
    """A value that no state of the spec can have, in a field that was readable on other lines.

    This means that the log contradicts the spec, not that the binding is wrong.
    """


class OutOfRange(ForeignValue):
    """A readable value that exceeds a range or a capacity of its type."""


class FieldDecoder(ABC):
    """Reads the fields of events, and tells a wrong binding from a wrong value."""

    def __init__(self) -> None:
        self.gives_hints = True  # in errors; they are slow to make
        # the fields that were readable at least once, each with the name of the type
        self.readable_fields: set[tuple[str, str | None]] = set()

    @abstractmethod
    def find_repeated_set(self) -> Any:
        """Returns a logged list that was read as a set but has an element twice, or None."""

    @abstractmethod
    def read(self, t: Any, given: Any) -> Value:
        """Converts a logged value to the type `t`. Raises UnreadableValue."""

    def check_range(self, event: Any, t: Any, value: Value, text: str) -> Value:
        """Returns a value that the spec is to compute with. Raises OutOfRange.

        Generated code relies on types. A value that is only compared needs no such check.
        """
        return value

    def _name_type(self, t: Any) -> str | None:
        return None

    def field(self, event: Any, t: Any, encoded: Any, text: str) -> Value:
        """The value of a field of an event.

        `text`: the field as the binding writes it. If the value is not of type t, raises
        ForeignValue, or UsageError if the field was never readable.
        """
        key = (text, self._name_type(t))
        try:
            value = self.read(t, encoded)
        except UnreadableValue as why:
            kind = ForeignValue if key in self.readable_fields else UsageError
            raise kind(f"{event.place}: `{text}`: {why}", why.hint) from None
        self.readable_fields.add(key)
        return value

    def field_reader(self, t: Any, text: str) -> FieldReader:
        """Returns the method `field` for one field, as a function of the event and JSON value."""
        return lambda event, encoded: self.field(event, t, encoded, text)
