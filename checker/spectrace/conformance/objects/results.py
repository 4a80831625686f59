"""Interprets the results of operations. A result that is not understood is an error."""

from __future__ import annotations

import re
from typing import Any

from spectrace.base.errors import UsageError
from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.objects.fields import CHANGED, first, normalize_fields, parse_bool
from spectrace.conformance.objects.histories import ClientOperation
from spectrace.conformance.objects.json_values import value_text

DONE = ("ok", "done", "success")  # results that only acknowledge
FAILURE = re.compile(
    r"err(or)?\b|fail|denied|refus|reject|timeout|timed.out|abort|conflict|exception|unavailable",
    re.IGNORECASE,
)
OUTCOME_HINT = "set `status` to `fail` if it had no effect, or to `unknown` if it may have had one"


def is_acknowledgement(result: Any) -> bool:
    return isinstance(result, str) and result.strip().lstrip(":").lower() in DONE


def is_echo(operation: ClientOperation) -> bool:
    """Does the result only repeat the argument, as in Jepsen's histories?"""
    if operation.explicit or operation.answer is MISSING:
        return False
    return value_text(operation.answer) == value_text(operation.given)


def succeeded(operation: ClientOperation) -> bool:
    """The result of an operation that returns true or false. Raises UsageError.

    Without a result it is true, since false would have been logged as a failure.
    """
    envelope = operation.answer if operation.envelope is None else operation.envelope
    reported = operation.answer
    if isinstance(envelope, dict) and not is_echo(operation):
        reported = first(normalize_fields(envelope), (*CHANGED, "ok", "value", "result"), envelope)
    if operation.explicit and (stated := parse_bool(reported)) is not None:
        return stated
    if operation.changed not in (None, MISSING):
        reported = operation.changed
    elif not operation.explicit and (reported in (None, MISSING) or is_echo(operation)):
        return True
    if is_acknowledgement(reported):
        return True
    if (stated := parse_bool(reported)) is None:
        what = (
            f"the result of `{operation.f}` is {value_text(reported):.60}, "
            "which is neither true nor false"
        )
        raise UsageError(f"{place_of(operation)}: {what}", OUTCOME_HINT)
    return stated


def check_acknowledged(operation: ClientOperation, written: set[str]) -> None:
    """Raises UsageError if an operation that has no result reports a failure in its place.

    `written`: the history's values as JSON, which a write may return.
    """
    if operation.done is None or operation.envelope is not None:
        return
    is_failure = operation.answer is False or (
        isinstance(operation.answer, str) and FAILURE.search(operation.answer)
    )
    if is_failure and value_text(operation.answer) not in written:
        what = (
            f"the result of `{operation.f}` is {value_text(operation.answer):.60}: "
            "did it take effect?"
        )
        raise UsageError(f"{place_of(operation)}: {what}", OUTCOME_HINT)


def missing_result(operation: ClientOperation) -> UsageError:
    """The error for an operation whose result is needed, and is not in its line."""
    names = ", ".join(f"`{k}`" for k in (operation.done or operation.at).data)
    hint = f"name it `result` or `output`; the line has {names}"
    return UsageError(f"{place_of(operation)}: the result of `{operation.f}` is missing", hint)


def place_of(operation: ClientOperation) -> str:
    """The line with the result."""
    return (operation.done or operation.at).place
