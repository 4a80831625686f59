"""Finds the fields of a history that are not read, although they may hold a reply or a key.

A history is the log of clients' calls and replies that `spectrace linearizable` checks. Its
fields are recognised by their names, so one with an unusual name is skipped, and a wrong history
can pass. `account.py` lists every skipped field. This module picks out those that look like a
mistake, and gives them a warning with a specific remedy. There are three kinds:

    {"op": "put", "value": 1, "rv": "denied"}      a reply: the put counts as done, but has failed
    {"op": "dequeue", "arg": "jobs"}               an argument that the object's action lacks
    {"op": "get", "key": 1, "table": "users"}      a part of the key: two tables count as one

Nothing here changes a verdict: `doubt` makes an entry of the report's `not_checked` that is also a
warning. The *object* is the sequential model that the history is checked against, such as a queue,
and it has an *action* for each operation. The code uses these parts of a `ClientOperation`:

    f, title     its name, and that name as the history writes it. `kind(f)` is "r", "w", "append",
                 "cas" or "txn" for the operations of a key-value store, and else None
    at, done     the lines of the call and of the reply, which may be the same line
    known        it has a reply that says that it took effect; `ret` is NEVER otherwise
    given        the argument
    answer       the result. It is `explicit` if a field such as `result` had it, and `envelope` is
                 the JSON object from which it was taken, if any
    parameters   what its action has used, with "result" if that was compared

The constants of `fields` are groups of synonymous field names: KEYS (`key`, `path`), NAMES (`f`,
`op`), ANSWERS (`result`, `output`), CHANGED (`applied`, `success`), OUTCOMES (`type`, `status`) and
ERRORS. OTHER_FIELDS has all these and the names of arguments. The outcome "info" means unknown.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from spectrace.core.interface.reports import NotChecked, Unchecked
from spectrace.histories.objects import fields, results
from spectrace.histories.objects.columns import Columns
from spectrace.histories.objects.json_values import identity_name, value_text
from spectrace.histories.objects.operations import (
    NEVER,
    ClientOperation,
    History,
    doubt,
    select_named,
)
from spectrace.histories.objects.transactions import from_micro_operations, kind, transaction
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.look_alikes import is_same

# A field whose name matches REPLY may hold a result, and one that matches STATUS an outcome.
REPLY = re.compile(r"(res|resp|results|ret|retval|returns?|rv|out|got|reads?|observed)$")
STATUS = re.compile(r"(^|_)(status|code)$")
# fields that tell keys of the same name apart
SCOPES = ("table", "bucket", "namespace", "collection", "database", "db", "tenant", "topic")
# fields that say where an operation ran, and not what it was about
PLACES = ("node", "host", "server", "replica", "region", "leader", "pid", "level", "logger", "term")
# These fields are never suspected of holding a reply, and those in WITHOUT_KEY of holding a key.
WITHOUT_REPLY = {*fields.NAMES, *fields.CLIENTS, *fields.CALL_IDS, *fields.STAMPS, *PLACES}
WITHOUT_REPLY |= {"type", "ok", "index", "number"}
WITHOUT_KEY = {*fields.KNOWN, *fields.OTHER_FIELDS, *PLACES, "ok", "index", "number"}


def list_unread_fields(history: History, verdict: str) -> Iterator[NotChecked]:
    """Yields an entry for each unread reply, argument and part of a key, in this order."""
    operations = history.operations
    answered = [op for op in operations if op.ret != NEVER and op.done]
    replies = Columns([op.done for op in answered if op.done], history.fields)
    has_values = any(kind(op.f) == "r" and op.answer is not None for op in answered)
    # Each field is reported once, for the first reply in which it says something.
    for name in sorted(replies.names - WITHOUT_REPLY - set(history.time_fields)):
        for operation, value in _list_unused(answered, replies, name):
            if _is_unread(operation, name, has_values):
                what = f"`{name}` is {value_text(value):.40} and is not read"
                remedy = _suggest_place(name, operation)
                item = Unchecked.FIELD, name
                if _is_answer(name, operation):
                    item = Unchecked.RESULT, operation.title
                yield doubt(*item, what, remedy, results.place_of(operation))
                break
    # The operations of a key-value store are left out; `_list_unread_keys` covers the arguments of
    # reads. The reversal keeps the first operation of each name.
    others = select_named(operations, lambda f: not kind(f))  # reads have a warning of their own
    unread_by_name = {op.f: op for op in filter(has_unread_argument, reversed(others))}
    for unread in unread_by_name.values():
        what = f"the argument {value_text(unread.given):.40} of `{unread.f}` is not read"
        remedy = "if it tells objects apart, name it `key`"
        yield doubt(Unchecked.ARGUMENT, unread.title, what, remedy, unread.at.place)
    if verdict == "accept":  # a rejection shows the keys, and names the likely fields itself
        yield from _list_unread_keys(operations, history.fields)


def _list_unused(
    operations: list[ClientOperation], replies: Columns, name: str
) -> list[tuple[ClientOperation, Any]]:
    """Returns the operations whose replies have a value in the field `name`, each with that value.

    This is a quick filter before `_is_unread`. It drops a key field if the operation has a key, and
    a value that is the operation's result if that was compared or only repeats the argument.

    replies: the reply lines of `operations`, in the same order.
    """
    pairs = zip(operations, replies.first([name]), strict=True)
    if name in fields.KEYS:
        return [(op, x) for op, x in pairs if op.key is None and x is not None]
    if name != "value" and name not in fields.ANSWERS:
        return [(op, x) for op, x in pairs if x is not None]
    return [
        (op, x)
        for op, x in pairs
        if x is not None
        and not (x is op.answer and ("result" in op.parameters or is_same(x, op.given)))
    ]


def has_unread_argument(operation: ClientOperation) -> bool:
    """Does a call have an argument, although its action in the object takes none?"""
    if not set(operation.parameters) <= {"process", "result"}:
        return False
    if not (operation.known and operation.has_argument):
        return False
    if "process" in operation.parameters:  # `acquire` may name its own client, or give a flag
        return not (type(operation.given) is bool or is_same(operation.given, operation.process))
    # An argument that equals the checked result is no news: one `value` may serve as both.
    return "result" not in operation.parameters or not is_same(operation.given, operation.answer)


def _suggest_place(name: str, operation: ClientOperation) -> str:
    """The remedy for an unread field of a reply: where its value would be read."""
    if name in fields.KEYS:
        return "a key belongs in the call"
    if _is_answer(name, operation) or name in fields.CHANGED:
        return f"this `{operation.title}` counts as done unless `status` is `fail` or `unknown`"
    return "a reply belongs in `result`, an outcome in `status`"


def _is_answer(name: str, operation: ClientOperation) -> bool:
    """Is this the field from which the result of the operation was taken?"""
    assert operation.done is not None
    return name == (fields.find_answer(operation.done.data) or "value")


def _is_unread(operation: ClientOperation, name: str, has_values: bool) -> bool:
    """Returns whether the field `name` of a reply says something that the check has not used.

    has_values: some read in the history has a result, so the field that holds results has been
    recognised.
    """
    assert operation.done is not None
    value = operation.done.data[name]
    is_checked = "result" in operation.parameters or kind(operation.f) in ("r", "cas")

    # A field with a known name is unread if it says more than the check has assumed.
    if _is_answer(name, operation):  # a put with `"result": "stale"`
        return not is_checked and _has_unchecked_result(operation, operation.done.data)
    if name in fields.CHANGED:  # a put with `"applied": false`
        return not is_checked and kind(operation.f) != "txn" and fields.parse_bool(value) is False
    if name in fields.ANSWERS:  # a `response` that differs from the `result` beside it
        return not (results.is_acknowledgement(value) or is_same(value, operation.answer))
    if fields.is_blank(value) or name in operation.parameters:
        return False
    if name in fields.KEYS:  # only the reply has the key
        return operation.key is None and name not in operation.at.data
    if name in fields.OUTCOMES:  # `"status": 500` beside `"type": "ok"`
        return fields.parse_outcome(value) in ("fail", "info")
    if name in fields.ERRORS or results.FAILURE.match(name):
        return fields.is_error(value)

    # A part of the call is no reply, unless it is the only value that a read has.
    is_one_line = operation.done is operation.at
    is_empty_read = kind(operation.f) == "r" and operation.answer is None
    if is_one_line and name in fields.OTHER_FIELDS:  # an argument
        return is_empty_read and name in ("value", "val", "v") and not isinstance(value, dict)
    if not is_one_line and is_same(value, operation.at.data.get(name)):
        return False

    # Any other field is judged by how its name and its value look, as `"http_code": 409` is.
    if STATUS.search(name) and not is_checked and fields.parse_outcome(value) in ("fail", "info"):
        return True
    if operation.explicit and operation.answer is not None:  # the result is in another field
        return False
    if kind(operation.f) == "cas" and fields.parse_bool(value) is False:
        return True
    if REPLY.match(name) or results.is_failure(value) or (value and from_micro_operations(value)):
        return True
    # If no read returns a value, any field that only the reply has may be the result.
    return is_empty_read and not has_values and name not in operation.at.data


def _has_unchecked_result(operation: ClientOperation, reply: dict[str, Any]) -> bool:
    """Does the result of an update, or of a transaction's writes, do more than acknowledge it?"""
    answer = operation.answer
    given = operation.given
    if kind(operation.f) == "txn" and (
        txn := from_micro_operations(given) or transaction("txn", given)
    ):
        if not isinstance(answer, list):  # a failure in another form than a number is an error
            return type(answer) is int and not only_acknowledges(answer)
        # A reply that lists micro-operations, such as [["w", "x", 1]], raises no doubt. Any other
        # list has one result for each step (kind, key, value), and that of a write must only
        # acknowledge it.
        steps = () if from_micro_operations(answer) else zip(txn.steps, answer)
        return any(k != "r" and not only_acknowledges(x, value) for (k, _, value), x in steps)
    if operation.explicit:
        return not only_acknowledges(operation.envelope or answer, given)
    # In Jepsen's format, which has the field `f`, the reply to a write repeats its value. So a
    # different value contradicts the call.
    is_write = kind(operation.f) in ("w", "append")
    return is_write and "f" in reply and answer is not None and not results.is_echo(operation)


def only_acknowledges(result: Any, written: Any = None) -> bool:
    """Is a result empty, a word or status of success, or a copy of what was written?"""
    if fields.is_blank(result) or result in ([], {}) or is_same(result, written):
        return True
    if isinstance(result, dict):
        flag = fields.find_flag(result)
        if flag is not MISSING:
            return fields.parse_bool(flag) is not False
        return any(map(results.is_acknowledgement, result.values())) or all(
            only_acknowledges(part, written) for part in result.values()
        )
    is_success = fields.parse_bool(result) or fields.parse_outcome(result) == "ok"
    return is_success or results.is_acknowledgement(result)


def _list_unread_keys(
    operations: list[ClientOperation], all_names: set[str]
) -> Iterator[NotChecked]:
    """The fields and arguments that may tell apart objects which were checked as one.

    If the history has keys, only names such as `table` are suspected. If it has none, so is every
    unknown field whose values recur.
    """
    keyless = [op for op in operations if op.key is None and kind(op.f) != "txn"]
    has_keys = any(op.key is not None for op in operations)
    if keyless and has_keys:
        what = "the operations without a key are on an object of their own"
        yield doubt(Unchecked.ARGUMENT, "key", what, place=keyless[0].at.place)
    names = all_names.intersection((*fields.KEYS, *SCOPES)) if has_keys else all_names
    names = {name for name in names if any(name in op.at.data for op in operations)}
    # Of several synonyms, such as `key` and `path`, the first that occurs is read, and no suspect.
    for synonyms in (fields.KEYS, fields.NAMES):
        names.discard(next((name for name in synonyms if name in names), ""))
    # A `likely` field is suspect by its name. Any other is suspect only if its values recur.
    likely = names.intersection((*fields.KEYS, *SCOPES, *(() if has_keys else ["name"])))
    for name in sorted(likely if has_keys else likely | (names - WITHOUT_KEY)):
        values = [(op.key, op.at.data.get(name)) for op in operations if name not in op.parameters]
        if _divides_keys(values, must_recur=name not in likely):
            remedy = "if it tells objects apart, make it a part of `key`"
            yield doubt(Unchecked.FIELD, name, f"`{name}` is not read", remedy)

    # In `{"op": "get", "arg": "x"}`, the argument is probably the key.
    reads = [op for op in operations if op.given is not MISSING and op.given is not None]
    reads = select_named(reads, lambda f: kind(f) == "r")
    reads = [op for op in reads if op.known and set(op.parameters) <= {"result"}]
    arguments = [(op.key, op.given) for op in reads if not is_same(op.given, op.answer)]
    if _divides_keys(arguments, must_recur=False):
        remedy = "if they tell objects apart, name them `key`"
        yield doubt(
            Unchecked.ARGUMENT, reads[0].title, "the arguments of reads are not read", remedy
        )


def _divides_keys(pairs: list[tuple[Any, Any]], must_recur: bool) -> bool:
    """Does some key occur with several values, among these pairs of a key and a field's value?

    must_recur: answer no if the values rarely recur, since they may be serial numbers.
    """
    given = [(key, x) for key, x in pairs if not fields.is_blank(x) and type(x) is not bool]
    distinct = {(identity_name(key), identity_name(x)) for key, x in given}
    is_plausible = not must_recur or len(distinct) <= max(2, len(given) / 2)
    return is_plausible and len(distinct) > len({key for key, _ in distinct})
