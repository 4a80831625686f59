"""Reasons why a verdict on a history says less than it seems to."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable, Iterator
from typing import Any

from spectrace.conformance.logs.tables import NUMBER
from spectrace.conformance.objects.fields import possible_actions
from spectrace.conformance.objects.histories import ClientOperation, History
from spectrace.conformance.objects.json_values import objects_in, value_text

GROUPED_DIGITS = re.compile(r"-?[1-9]\d{0,2}(?:[, ']\d{3})+(?:\.\d+)?", re.ASCII)


def why_vacuous(history: History) -> str | None:
    """Why it means nothing that this history is linearizable; None if it means something."""
    operations = history.operations
    if not operations:
        return "every operation failed, so there is nothing to check"
    if history.unknown == len(operations):
        return "no operation has a known outcome, so any results would be linearizable"
    if _all_overlap(operations):
        if history.order_lost:
            return "with this uncertainty, no operation is known to precede another"
        if operations[0].call == operations[-1].call:
            return "all operations begin at the same time, so none is known to precede another"
    return None


def warnings(history: History, verdict: str) -> Iterator[str]:
    """What a reader of this verdict should know about the history."""
    yield from history.warnings
    operations = history.operations
    if pair := _look_alikes(operation.key for operation in operations):
        yield f"{pair} are different keys"
    if verdict == "accept":
        if _all_overlap(operations):
            yield "all operations overlap in time, so their order was not checked"
        reads = [operation for operation in operations if "read" in possible_actions(operation.f)]
        if reads and not any(operation.known for operation in reads):
            yield "no read has a known outcome, so no value was checked"
    if verdict == "reject":
        if pair := _look_alikes(
            x for operation in operations for x in (operation.given, operation.answer)
        ):
            yield f"{pair} are different values"
        returned = next(
            (operation for operation in operations if _returns_unopened_object(operation)), None
        )
        if returned and not any(
            True for operation in operations for _ in objects_in(operation.given)
        ):
            yield (
                f"`{returned.f}` returns objects, but none is written; "
                "if a field of them holds the result, name it `value`"
            )


def _returns_unopened_object(operation: ClientOperation) -> bool:
    return (
        operation.known
        and isinstance(operation.answer, dict)
        and "read" in possible_actions(operation.f)
    )


def _all_overlap(operations: list[ClientOperation]) -> bool:
    """Are there several operations, of which none returns before another is called?"""
    return (
        len(operations) > 1 and min(operation.ret for operation in operations) > operations[-1].call
    )


def _look_alikes(values: Iterable[Any]) -> str | None:
    """Two values that differ only in spaces, in the encoding of accents, or in their notation."""
    spellings: dict[Any, Any] = {}
    for value in dict.fromkeys(x for x in values if type(x) in (str, int, float)):
        text = unicodedata.normalize("NFKC", str(value)).strip()
        if GROUPED_DIGITS.fullmatch(text):
            text = re.sub("[, ']", "", text)
        is_decimal = NUMBER.fullmatch(text) and len(text) < 16 and abs(float(text)) < 1e15
        other = spellings.setdefault(float(text) if is_decimal else text, value)
        if str(other) != str(value):
            return f"{value_text(other)} and {value_text(value)}"
    return None
