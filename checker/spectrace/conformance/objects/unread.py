"""Finds the fields of a history that are not read, although they may hold a reply or a key."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from typing import Any

from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.objects import fields, results
from spectrace.conformance.objects.histories import ClientOperation, History
from spectrace.conformance.objects.json_values import identity_name, value_text
from spectrace.conformance.objects.transactions import from_micro_operations, kind
from spectrace.conformance.plain.scalars import is_same

REPLY = re.compile(r"(res|resp|results|ret|retval|return|returns|rv|out|got|reads?|observed)$")
# fields that tell keys of the same name apart
SCOPES = (
    "table",
    "bucket",
    "namespace",
    "collection",
    "database",
    "db",
    "tenant",
    "topic",
    "queue",
)
# fields that say where an operation ran, and not what it was about
PLACES = ("node", "host", "server", "replica", "region", "leader", "pid", "level", "logger", "term")
WITHOUT_REPLY = {*fields.NAMES, *fields.CLIENTS, *fields.KEYS, *fields.CALL_IDS, *fields.STAMPS}
WITHOUT_REPLY |= {*PLACES, *fields.CHANGED, "type", "ok", "index", "number"}


def list_unread_fields(
    history: History, parameters: Collection[str], verdict: str
) -> Iterator[str]:
    """A warning for each such field. `parameters`: the fields that the object reads itself."""
    answered = [op for op in history.operations if op.known and op.done]
    names = set[str]().union(*(op.done.data for op in answered if op.done))
    for name in sorted(names - WITHOUT_REPLY - {*history.time_fields, *parameters}):
        if operation := next((op for op in answered if _is_unread_reply(op, name)), None):
            assert operation.done is not None
            yield (
                f"{operation.done.place}: `{name}` is {value_text(operation.done.data[name]):.40} "
                "and is not read; a reply belongs in `result`, an outcome in `status`"
            )
    keys = _list_other_keys(history)
    if verdict == "accept":  # a rejection names these itself
        keys += [name for name in history.unread if name not in PLACES]
    for name in dict.fromkeys(name for name in keys if name not in parameters):
        yield f"`{name}` is not read; if it tells objects apart, make it a part of `key`"


def _is_unread_reply(operation: ClientOperation, name: str) -> bool:
    assert operation.done is not None
    data = operation.done.data
    value = data.get(name)
    if value is None or (
        name == "value" and not operation.explicit and operation.done is operation.at
    ):
        return False
    if name == "value" and not operation.explicit:
        # Jepsen's reply to a write repeats the value, so another one contradicts the call.
        is_write = "f" in data and kind(operation.f) in ("w", "append")
        return is_write and operation.answer is not None and not results.is_echo(operation)
    if name in fields.ANSWERS:
        return value is not data[fields.find_answer(data) or name] and not _repeats(
            operation, value
        )
    if fields.is_blank(value):
        return False
    if name in fields.OUTCOMES:
        return fields.parse_outcome(value) in ("fail", "info")
    if name in fields.ERRORS or results.FAILURE.match(name):
        return fields.is_error(value)
    if name in (*fields.ARGUMENTS, *fields.OLD, *fields.NEW):
        if kind(operation.f) == "r":
            return operation.answer is None and operation.envelope is None and value != []
        if operation.done is operation.at:
            return False
    if operation.done is not operation.at and is_same(value, operation.at.data.get(name)):
        return False
    if operation.explicit and operation.answer is not None:
        return False
    is_empty_read = kind(operation.f) == "r" and operation.answer in (None, MISSING)
    is_reply_field = REPLY.match(name) or (is_empty_read and name not in operation.at.data)
    return bool(
        is_reply_field or results.is_failure(value) or (value and from_micro_operations(value))
    )


def _repeats(operation: ClientOperation, value: Any) -> bool:
    return results.is_acknowledgement(value) or is_same(value, operation.answer)


def _list_other_keys(history: History) -> list[str]:
    """The fields with names of keys that are not the key, and that vary for one key."""
    rows = [operation.at.data for operation in history.operations]
    candidates = set[str]().union(*rows).intersection((*fields.KEYS, *SCOPES))
    candidates.discard(next((name for name in fields.KEYS if name in candidates), ""))
    found = []
    for name in sorted(candidates):
        having = [op for op in history.operations if op.at.data.get(name) is not None]
        pairs = {(identity_name(op.key), identity_name(op.at.data[name])) for op in having}
        if len(pairs) > len({key for key, _ in pairs}):
            found.append(name)
    return found
