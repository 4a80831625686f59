"""Interprets the replies in a history: as an acknowledgement, as true or false, or as a failure.

A history is the log of clients' calls and replies that `spectrace linearizable` checks. A result
that is not understood is an error. If a write that is logged as done returns "denied", for example,
either guess about its effect could give a wrong verdict.

The functions look at these attributes of a `ClientOperation`:

    given, answer   the argument and the result; MISSING if the log has no such field
    explicit        the result is from a field such as `result`. Otherwise it is from `value`,
                    where it may be an *echo*: Jepsen's replies repeat the argument
    changed         the value of a separate field such as `success`
    envelope        the object from which the result was unwrapped, as in {"value": 1, "rev": 7}
    at, done        the lines of the call and of the reply
"""

from __future__ import annotations

import re
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.histories.objects.fields import (
    CHANGED,
    find_flag,
    first,
    normalize_fields,
    parse_bool,
)
from spectrace.histories.objects.json_values import identity_name, value_text
from spectrace.histories.objects.operations import ClientOperation
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.look_alikes import is_same

DONE = ("ok", "done", "success", "committed")  # results that only acknowledge
FAILURE = re.compile(
    r"err(or)?\b|fail|denied|refus|reject|timeout|timed.out|abort|conflict|exception|unavailable"
    r"|cancel|roll(ed)?.?back|^false$",
    re.IGNORECASE,
)
OUTCOME_HINT = "set `status` to `fail` if it had no effect, or to `unknown` if it may have had one"


def is_acknowledgement(result: Any) -> bool:
    return isinstance(result, str) and result.strip().lstrip(":").lower() in DONE


def is_echo(operation: ClientOperation) -> bool:
    """Does the result only repeat the argument, as in Jepsen's histories?"""
    if operation.explicit or operation.answer is MISSING:
        return False
    return operation.given is not MISSING and is_same(operation.answer, operation.given)


def is_unstated(operation: ClientOperation) -> bool:
    """Has the reply neither a result nor a field that says whether it changed anything?"""
    if operation.explicit or operation.changed not in (None, MISSING):
        return False
    return operation.answer in (None, MISSING) or is_echo(operation)


def succeeded(operation: ClientOperation) -> bool:
    """Returns the result of an operation that answers true or false, such as a `cas`.

    An explicit truth value counts first, and then a field such as `success`. Without a result it is
    true, since false would have been logged as a failure. Raises UsageError.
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

    `written`: the history's values by `identity_name`, which a write may return.
    """
    reply = operation.answer if operation.envelope is None else operation.envelope
    if operation.done and is_failure(reply) and identity_name(reply) not in written:
        raise doubtful_result(operation)


def is_failure(reply: Any) -> bool:
    """Is a reply false, an error message, or an object that says so and has no value?"""
    if isinstance(reply, dict):
        parts = normalize_fields(reply)
        if len(parts) == 1 and (
            parse_bool(find_flag(parts)) is False or parts.get("result") is False
        ):
            return True
        return any(is_failure(parts.get(name)) for name in ("status", "outcome"))
    return reply is False or (isinstance(reply, str) and FAILURE.search(reply) is not None)


def doubtful_result(operation: ClientOperation) -> UsageError:
    """The error for an operation that is logged as done, with a reply that says otherwise."""
    reply = operation.answer if operation.envelope is None else operation.envelope
    shown = value_text(False if parse_bool(operation.changed) is False else reply)
    what = f"the result of `{operation.title}` is {shown:.60}: did it take effect?"
    return UsageError(f"{place_of(operation)}: {what}", OUTCOME_HINT)


def missing_result(operation: ClientOperation) -> UsageError:
    """The error for an operation whose result is needed, and is not in its line."""
    names = (operation.done or operation.at).format_fields()
    hint = f"name it `result` or `output`; the line has {names}"
    return UsageError(f"{place_of(operation)}: the result of `{operation.f}` is missing", hint)


def place_of(operation: ClientOperation) -> str:
    """Returns the file and line of an operation's reply, or without one, of its call."""
    return (operation.done or operation.at).place
