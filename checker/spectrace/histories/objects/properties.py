"""Evaluates the invariants and step properties of a user's object on the order that was found.

The search ignores them, since it merges states and skips operations that nobody observes. Its order
is replayed on a copy of the object that has only the steps which violate no property. If the order
fails there, another may still fit, so that copy is searched too.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.histories.objects.linearize import LinearizationResult, Subhistory
from spectrace.histories.objects.spec_object import SpecObject


def list_with_properties(parts: dict[str, Subhistory]) -> list[str]:
    """The keys whose object has properties to evaluate."""
    objects = {key: part.object for key, part in parts.items()}
    return [
        key
        for key, obj in objects.items()
        if isinstance(obj, SpecObject) and obj.is_custom and obj.machine.properties
    ]


def recheck(part: Subhistory, accepted: LinearizationResult) -> Subhistory | None:
    """Returns the search problem with the properties, unless the accepted order satisfies them."""
    plain = part.object
    assert isinstance(plain, SpecObject)
    obj = plain.with_properties()
    states = initial = obj.admit([plain.states[s] for s in part.initial])
    for operation in part.list_linearization(accepted):
        c = obj.operation(operation)
        states = list({after for s in states for after in obj.after(s, c)})
    if states:
        return None
    needed = [
        x for x, c in zip(part.operations, part.classes) if x.known or not plain.reads_only(c)
    ]
    return Subhistory(obj, needed, initial)


def list_unevaluated(obj: SpecObject) -> Iterator[NotChecked]:
    for name, why in obj.unevaluated.items():
        reason, remedy = f"not checked in every state: {why}", "correct the property"
        place = obj.places[name]
        yield NotChecked(Unchecked.PROPERTY, name, reason, remedy, Weight.GAP, Cause.LIMIT, place)
