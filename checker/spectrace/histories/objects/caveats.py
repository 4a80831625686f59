"""Warnings for verdicts on histories that prove less than they seem to."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from spectrace.core.interface.reports import NotChecked, Unchecked
from spectrace.histories.objects.fields import is_read, possible_actions
from spectrace.histories.objects.json_values import objects_in, value_text
from spectrace.histories.objects.operations import (
    ClientOperation,
    History,
    doubt,
    select_named,
)
from spectrace.logs.look_alikes import find_look_alikes

KEY_TYPES = {str, int, float}


def why_vacuous(history: History) -> str | None:
    """Why this history is trivially linearizable; None if it is not."""
    operations = history.operations
    if not operations:
        return "every operation failed, so there is nothing to check"
    if not any(operation.known for operation in operations):
        return "no operation has a known outcome, so any results would be linearizable"
    if _all_overlap(operations):
        if history.order_lost:
            return "with this uncertainty, no operation is known to precede another"
        if operations[0].call == operations[-1].call:
            return "all operations begin at the same time, so none is known to precede another"
    return None


def reading_warnings(history: History, keys: Iterable[Any]) -> Iterator[str]:
    """The warnings about how a history with these keys was read."""
    yield from history.warnings
    keys = dict.fromkeys([key for key in keys if type(key) in KEY_TYPES])
    if pair := _find_look_alikes(keys):
        yield f"{pair} are different keys"
    for key in [key for key in keys if type(key) is not str and str(key) in keys][:1]:
        yield f'{key} and "{key}" are taken for one key'


def list_doubts(operations: list[ClientOperation]) -> Iterator[NotChecked]:
    """What a linearization does not show."""
    if _all_overlap(operations):
        reason = "all operations overlap in time, so their order was not checked"
        yield doubt(Unchecked.ORDER, "order", reason)
    reads = select_named(operations, is_read)
    answers = [operation.answer for operation in reads if operation.known]
    if reads and not answers:
        reason = "no read has a known outcome, so no value was checked"
        yield doubt(Unchecked.RESULT, reads[0].title, reason)
    if "" in answers and None in answers and all(op.given != "" for op in operations):
        reason = 'reads return both "" and null, which may both count as no value'
        yield doubt(Unchecked.RESULT, reads[0].title, reason)


def list_hints(operations: list[ClientOperation]) -> Iterator[str]:
    """What may be the cause of a rejection."""
    values = (x for operation in operations for x in (operation.given, operation.answer))
    if pair := _find_look_alikes(values):
        yield f"{pair} are different values"
    returned = next(filter(_reads_object, operations), None)
    written = [x for operation in operations for x in objects_in(operation.given)]
    if returned and not written:
        yield (
            f"`{returned.f}` returns objects, but none is written; "
            "if one of their fields holds the result, name it `value`"
        )


def _reads_object(operation: ClientOperation) -> bool:
    return (
        operation.known
        and isinstance(operation.answer, dict)
        and "read" in possible_actions(operation.f)
    )


def _all_overlap(operations: list[ClientOperation]) -> bool:
    """Are there several operations, of which none returns before another is called?"""
    if len(operations) < 2:
        return False
    return all(operation.ret > operations[-1].call for operation in operations)


def _find_look_alikes(values: Iterable[Any]) -> str | None:
    scalars = {str(x): x for x in values if type(x) in (str, int, float)}
    pair = find_look_alikes(scalars)
    return " and ".join(value_text(scalars[text]) for text in pair) if pair else None
