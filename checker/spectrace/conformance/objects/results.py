"""What the result of an operation says.  One that is not understood is an error."""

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
OUTCOME_HINT = "`status` says `fail` if it had no effect, and `unknown` if it may have had one"


def is_acknowledgement(result: Any) -> bool:
    return isinstance(result, str) and result.strip().lstrip(":").lower() in DONE


def is_echo(o: ClientOperation) -> bool:
    """Does the result only repeat the argument, as in Jepsen's histories?"""
    if o.explicit or o.answer is MISSING:
        return False
    return value_text(o.answer) == value_text(o.given)


def succeeded(o: ClientOperation) -> bool:
    """The result of an operation that answers true or false.  Raises UsageError.

    Without a result it is true, since false would have been logged as a failure."""
    envelope = o.answer if o.envelope is None else o.envelope
    said = o.answer
    if isinstance(envelope, dict) and not is_echo(o):
        said = first(normalize_fields(envelope), (*CHANGED, "ok", "value", "result"), envelope)
    if o.explicit and (stated := parse_bool(said)) is not None:
        return stated
    if o.changed not in (None, MISSING):
        said = o.changed
    elif not o.explicit and (said in (None, MISSING) or is_echo(o)):
        return True
    if is_acknowledgement(said):
        return True
    if (stated := parse_bool(said)) is None:
        what = f"the result of `{o.f}` is {value_text(said):.60}, which is neither true nor false"
        raise UsageError(f"{place_of(o)}: {what}", OUTCOME_HINT)
    return stated


def check_acknowledged(o: ClientOperation, written: set[str]) -> None:
    """Raises UsageError if an operation that has no result reports a failure in its place.

    `written`: the texts of the history's values, which a write may return."""
    if o.done is None or o.envelope is not None:
        return
    is_failure = o.answer is False or (isinstance(o.answer, str) and FAILURE.search(o.answer))
    if is_failure and value_text(o.answer) not in written:
        what = f"the result of `{o.f}` is {value_text(o.answer):.60}: did it take effect?"
        raise UsageError(f"{place_of(o)}: {what}", OUTCOME_HINT)


def missing_result(o: ClientOperation) -> UsageError:
    """The error for an operation whose result is needed, and is not in its line."""
    names = ", ".join(f"`{k}`" for k in (o.done or o.at).data)
    hint = f"`result` or `output` would; there are {names}"
    return UsageError(f"{place_of(o)}: no field says what `{o.f}` was answered", hint)


def place_of(o: ClientOperation) -> str:
    """The line with the result."""
    return (o.done or o.at).place
