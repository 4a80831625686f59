"""Distinguishes JSON objects that are stored values from *envelopes* that only carry one.

`spectrace linearizable` compares the results in a log of clients' operations with the values that
were written. `{"Value": 1, "Revision": 7}` may be a stored value, or an envelope around the value
1. That is decided from the objects that the history writes, once for all results of one kind of
operation. They are no envelopes if one of them was written. Otherwise they are if the content of
one was written, or if no written object has the same *shape*, that is, the same field names.

Arguments raise a similar question: `{"amount": 5}` may be an object, or just 5 (`SoleField`).
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

from spectrace.histories.objects.fields import (
    ERRORS,
    first,
    is_error,
    normalize_fields,
    parse_outcome,
)
from spectrace.histories.objects.json_values import objects_in, value_text
from spectrace.logs.events.expressions import MISSING

CONTENTS = ("value", "result", "ok")  # the fields that hold the content of an envelope
PRESENCE = ("exists", "found")


class SoleField(dict[str, Any]):
    """An input with one field, such as `{"amount": 5}`: a named argument, or an object."""


class WrittenObjects:
    """The objects in the arguments and initial values of a history."""

    def __init__(self, values: Iterable[Any]) -> None:
        objects = [x for value in values for x in objects_in(value)]
        self.texts = {value_text(x) for x in objects}
        self.shapes = {frozenset(x) for x in objects}

    def __contains__(self, x: Any) -> bool:
        return isinstance(x, dict) and value_text(x) in self.texts

    def are_envelopes(self, results: Sequence[Any]) -> bool:
        """Are the results of one kind of operation envelopes? Each must be an object or null."""
        if any(x in self or not isinstance(x, dict) for x in results if x is not None):
            return False
        objects = [x for x in results if x is not None]
        if any(content(x) in self for x in objects):
            return True
        return not any(frozenset(x) in self.shapes for x in objects)

    def says_unknown(self, result: Any) -> bool:
        """Is this result a report that the outcome is unknown, and not a value?"""
        if not isinstance(result, dict) or frozenset(result) in self.shapes:
            return False
        report = normalize_fields(result)
        error = first(report, ERRORS)
        if report.get("unknown") or parse_outcome(error) == "info":
            return True
        return is_error(error) and report.keys().isdisjoint(("value", "result"))


def content(envelope: dict[str, Any]) -> Any:
    """The content of an envelope; the object itself if it has no content field."""
    parts = normalize_fields(envelope)
    if first(parts, PRESENCE) is False:
        return None
    return first(parts, CONTENTS, envelope)


def resolve_sole_fields(arguments: Sequence[Any], results: Sequence[Any]) -> list[Any]:
    """Returns the arguments with each `SoleField` resolved.

    They stay objects if some result has an object of such a shape. Otherwise each becomes its
    value.
    """
    shapes = {frozenset(x) for x in arguments if isinstance(x, SoleField)}
    returned = (
        frozenset(x) for result in results if result is not MISSING for x in objects_in(result)
    )
    are_objects = bool(shapes) and not shapes.isdisjoint(returned)
    resolved = []
    for argument in arguments:
        if isinstance(argument, SoleField):
            argument = dict(argument) if are_objects else next(iter(argument.values()))
        resolved.append(argument)
    return resolved
