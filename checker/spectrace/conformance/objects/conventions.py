"""Translates the usual ways of logging deletes, locks and decrements for the shipped objects.

A spec of the user's own gets the operations as they are written.
"""

from __future__ import annotations

from collections import defaultdict
from typing import Any

from spectrace.base.errors import UsageError
from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.objects import fields, results
from spectrace.conformance.objects.json_values import canonical, identity_name, value_text
from spectrace.conformance.objects.operations import ClientOperation, History
from spectrace.conformance.objects.transactions import is_delete, kind
from spectrace.models.plain.scalars import is_same, normalize

LOCK_FIELDS = ("lock", "lockname", "lockid", "mutex")  # as `action_key` writes them
EXISTED = ("deleted", "existed", "removed", "found")


def _means(operation: ClientOperation, *actions: str) -> bool:
    return any(action in actions for action in fields.possible_actions(operation.f))


def read_deletes(history: History, check_results: bool | None) -> None:
    """Turns each delete of a key into a write of null, unless it says whether there was a value.

    `check_results`: whether replies are taken to say that; None: if they evidently do.
    Raises UsageError.
    """
    operations = [*history.operations, *history.aborted]
    deletes = _find_deletes(operations)
    if not deletes:
        return
    writes = [op for op in operations if kind(op.f) == "w"]
    acknowledgements = {identity_name(op.answer) for op in writes if op.explicit}
    replies = {id(op): x for op in deletes if (x := _reply_to_delete(op)) is not MISSING}
    distinct = set(map(identity_name, replies.values()))
    # Replies that are all true, or all 0, may only acknowledge; 0 and 1 may be the deleted values.
    are_flags = distinct in ({"false"}, {"false", "true"})
    are_counts = distinct == {"0", "1"} and not any(is_same(op.given, 0) for op in writes)
    if check_results is None:
        check_results = are_flags or are_counts
    is_checked = check_results and distinct <= {"false", "true", "0", "1"}
    is_checked = is_checked and not any(kind(op.f) in ("txn", "append") for op in operations)
    if replies and not is_checked and not (len(distinct) == 1 and distinct == acknowledgements):
        first = next(op for op in deletes if id(op) in replies)
        history.warnings.append(
            f"{results.place_of(first)}: the results of `{first.f}`, such as "
            f"{value_text(replies[id(first)]):.40}, are not checked; each counts as done"
        )
    bare = [op for op in deletes if op.known and id(op) not in replies]
    if is_checked and replies and bare:
        history.warnings.append(
            f"{results.place_of(bare[0])}: this `{bare[0].f}` does not say if there was a value"
        )
    for operation in deletes:
        operation.given = None
        if id(operation) in replies or not results.is_failure(operation.answer):
            operation.answer = operation.envelope = None
        if is_checked and id(operation) in replies:
            operation.rename("unset")
            operation.answer = bool(replies[id(operation)])
            operation.explicit = True
        else:
            operation.rename("write")


def _find_deletes(operations: list[ClientOperation]) -> list[ClientOperation]:
    """The operations that delete a key, and not an element of a set. Raises UsageError."""
    candidates = [op for op in operations if is_delete(op.f)]
    if not candidates:
        return []
    sets = {identity_name(op.key) for op in operations if _means(op, "add", "contains")}
    written = {identity_name(op.key) for op in operations if kind(op.f) in ("w", "cas", "append")}
    deletes = []
    for operation in candidates:
        key = identity_name(operation.key)
        if key in written and type(operation.given) is bool and operation.has_result_as_argument:
            operation.given = None
        if operation.has_argument and key in written:
            raise UsageError(
                f"{operation.at.place}: `{operation.f}` has the argument "
                f"{value_text(operation.given):.40}, but takes only a key",
                "name the key `key` and a reply `result`; a conditional delete is a `cas` to null",
            )
        if not operation.has_argument and key not in sets:
            deletes.append(operation)
    return deletes


def _reply_to_delete(operation: ClientOperation) -> Any:
    """What a delete returned; MISSING if that only says whether it was done."""
    if not (operation.known and operation.done):
        return MISSING
    reply = operation.envelope or operation.answer
    parts = fields.normalize_fields(reply) if isinstance(reply, dict) else operation.done.data
    if (existed := fields.first(parts, EXISTED)) is not None:
        return normalize(existed)
    reply = operation.answer
    if reply is MISSING or fields.is_blank(reply) or results.is_echo(operation):
        return MISSING
    is_outcome = results.is_acknowledgement(reply) or results.is_failure(reply)
    return MISSING if is_outcome and reply is not False else normalize(reply)


def read_lock_names(history: History) -> None:
    """Makes the name of a lock its key, if all operations on locks have a name and no key."""
    operations = [op for op in history.operations if _means(op, "acquire", "release")]
    if any(op.key is not None for op in operations):
        return
    names = [_find_lock_field(op) for op in operations]
    if None in names:
        names = [op.given if op.has_argument else _find_name_field(op) for op in operations]
        names = [x[0] if isinstance(x, list) and len(x) == 1 else x for x in names]
        if not all(type(name) in (str, int) and not fields.is_blank(name) for name in names):
            return
        if all(is_same(name, op.process) for name, op in zip(names, operations)):
            return
        clients = defaultdict(set)
        for name, operation in zip(names, operations):
            clients[identity_name(name)].add(identity_name(operation.process))
        if len(clients) > 1 and all(len(users) == 1 for users in clients.values()):
            history.warnings.append(
                "the arguments are read as names of locks, but no two clients use the same; "
                "if they are owners or tokens of one lock, pass --whole"
            )
    for name, operation in zip(names, operations):
        operation.key = canonical(name)
        history.unread = ()


def _find_lock_field(operation: ClientOperation) -> Any:
    """The value of a field that names a lock, in the line or in the argument; None if none does."""
    argument = operation.given if isinstance(operation.given, dict) else {}
    outer = {fields.action_key(name): x for name, x in operation.at.data.items()}
    inner = {fields.action_key(name): x for name, x in argument.items()}
    return fields.first(
        outer, LOCK_FIELDS, fields.first(inner, (*LOCK_FIELDS, *fields.KEYS, "name"))
    )


def _find_name_field(operation: ClientOperation) -> Any:
    name = operation.at.data.get("name")
    return None if name == operation.f else name


def read_decrements(history: History) -> None:
    """Turns a decrement by an amount into the addition of its negative."""
    for operation in history.operations:
        if not _means(operation, "decrement") or operation.has_result_as_argument:
            continue
        amount = normalize(operation.given)
        if type(amount) is int and amount >= 0:
            if results.is_echo(operation):
                operation.answer = None
            operation.given = -amount
            operation.f = "add"
