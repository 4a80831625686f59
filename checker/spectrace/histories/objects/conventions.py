"""Translates the usual ways of logging deletes, locks and decrements for the shipped objects.

`spectrace linearizable` checks a log of clients' operations against a sequential object. The
*shipped* ones, such as `register`, `mutex` and `counter`, have few actions, so other operations are
rewritten in place: their name `f`, argument `given` and result `answer`. A spec of the user's own
gets the operations as they are written.

The register has no delete, so what a delete becomes depends on its reply:

    none, or not checked           a `write` of null
    whether there was a value      `unset`, with that result
    the value that was there       a `cas` from that value to null

A reply does not always show which it is: `true` may also mean "done". Likewise, the argument of
`acquire` may name a lock or its owner. Such a case adds to `history.questions`. ../api.py then
checks a second reading, with the other meaning, and asks the user if the verdicts differ.

`kind(f)` is "r", "w", "append", "cas" or "txn" for the operations of a key-value store. MISSING
stands for an absent field, and None for JSON's null. Values are compared by `identity_name`, a text
that is the same for 1, 1.0 and "1". `history.omissions` lists what the verdict does not cover, and
`doubt` makes such an entry that is also a warning. An operation (operations.py) also has:

    at, done   the lines of its call and of its reply, which may be the same
    process    its client
    known      it certainly took effect; those that certainly had none are in `history.aborted`
    envelope   the object from which `answer` was taken, if any
    explicit   `answer` is a real result, and not an *echo*, which only repeats the argument

`has_result_as_argument` says that it is one line whose `value` may be its argument or its result.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import normalize
from spectrace.core.interface.reports import Unchecked
from spectrace.histories.objects import fields, results
from spectrace.histories.objects.json_values import canonical, identity_name, value_text
from spectrace.histories.objects.operations import (
    ClientOperation,
    History,
    doubt,
    select_named,
)
from spectrace.histories.objects.transactions import is_delete, kind
from spectrace.logs.events.expressions import MISSING

LOCK_FIELDS = ("lock", "lockname", "mutex")  # as `action_key` writes them
# The fields of a reply, and the replies in words, that say whether a delete has found a value.
EXISTED = ("deleted", "existed", "removed", "found")
DELETE_WORDS = {"deleted": True, "notfound": False}
IGNORE_DELETES = "--object register (or append_register, transactions) ignores them"


def _select_actions(operations: list[ClientOperation], *actions: str) -> list[ClientOperation]:
    """Returns the operations that have one of these names, or a synonym of one."""
    return select_named(operations, lambda f: set(actions) & set(fields.possible_actions(f)))


def read_deletes(history: History, check_results: bool | None) -> None:
    """Turns each delete of a key into a write of null, unless its reply says what was there.

    `check_results` says whether the replies are taken to say that:

        True    They are. Raises UsageError if they cannot be checked.
        False   They are ignored, which is listed as an omission.
        None    The user has not chosen. They are checked if they are evidently flags of a
                register. Otherwise the first reading ignores them and adds a question, and the
                second reading is like True.

    A *flag* is a reply that says whether there was a value: true, false, 1 or 0.
    """
    operations = [*history.operations, *history.aborted]
    deletes = _find_deletes(operations)
    if not deletes:
        return
    # First decide, for all deletes together, whether their replies are checked, and whether these
    # are flags or the deleted values. Then rewrite each. Values are compared as JSON texts.
    written = {identity_name(op.given) for op in operations if kind(op.f) == "w"}
    replies = {id(op): x for op in deletes if (x := _reply_to_delete(op)) is not MISSING}
    distinct = set(map(identity_name, replies.values()))
    are_flags = distinct <= {"false", "true", "0", "1"}
    is_checked = False
    if replies:
        first = next(op for op in deletes if id(op) in replies)
        example = f"{value_text(replies[id(first)]):.40}"
        place = results.place_of(first)
        subject = f"the results of `{first.f}`, such as {example},"
        what = f"{place}: {subject}"
        is_register = not any(kind(op.f) in ("txn", "append") for op in operations)
        # Only `deletable_register` can check replies, and only if they are flags or written values.
        can_check = is_register and (are_flags or bool(distinct & written))
        # Replies that are all true, or all 0, may only acknowledge; 0 and 1 may be deleted values.
        is_evident = "false" in distinct or (distinct == {"0", "1"} and "0" not in written)
        if check_results is False:
            reason = f"{subject} are not checked; each counts as done"
            history.omissions.append(doubt(Unchecked.RESULT, first.f, reason, place=place))
        elif (
            check_results or history.is_second_reading or (is_register and are_flags and is_evident)
        ):
            if not can_check:
                raise UsageError(f"{what} cannot be checked", IGNORE_DELETES)
            is_checked = True
        else:
            check = "--object deletable_register checks them, and " if can_check else ""
            history.questions.append(f"{what} may say what was there: {check}{IGNORE_DELETES}")
        if are_flags and (bare := [op for op in deletes if op.known and id(op) not in replies]):
            reason = f"this `{bare[0].f}` does not say if there was a value"
            place = results.place_of(bare[0])
            history.omissions.append(doubt(Unchecked.RESULT, bare[0].f, reason, place=place))
    for operation in deletes:
        reply = replies.get(id(operation), MISSING)
        # Where deletes return the old value, null means that there was none.
        if not are_flags and operation.known and operation.answer is None and reply is MISSING:
            reply = None
        # The old answer is cleared, unless it only reports that the delete has failed.
        if reply is not MISSING or not results.is_failure(operation.answer):
            operation.answer = operation.envelope = None
        _rewrite_delete(operation, reply if is_checked else MISSING, are_flags)


def _rewrite_delete(operation: ClientOperation, reply: Any, is_flag: bool) -> None:
    """Rewrites a delete as a `write`, `unset` or `cas`, depending on its reply.

    `reply`: whether there was a value, or that value; MISSING if it is not checked.
    """
    operation.given = None
    if reply is MISSING:
        operation.rename("write")
        return
    operation.explicit = True
    if is_flag:
        operation.rename("unset")
        operation.answer = bool(reply)
    else:
        operation.rename("cas")
        operation.given = [reply, None]
        operation.answer = True


def _find_deletes(operations: list[ClientOperation]) -> list[ClientOperation]:
    """Returns the operations that delete a key, and not an element of a set.

    A delete with an argument, or on a key that has `add` or `contains`, is left to the set. Raises
    UsageError if one with an argument is on a key that is written like a register.
    """
    candidates = select_named(operations, is_delete)
    if not candidates:
        return []
    sets = {identity_name(op.key) for op in _select_actions(operations, "add", "contains")}
    written = {identity_name(op.key) for op in operations if kind(op.f) in ("w", "cas", "append")}
    deletes = []
    for operation in candidates:
        key = identity_name(operation.key)
        # In a single line, `"value": true` is the delete's reply, and not an argument.
        if key in written and type(operation.given) is bool and operation.has_result_as_argument:
            operation.given = None
        is_on_store = key in written or (operation.key is None and written and key not in sets)
        if operation.has_argument and is_on_store:
            raise UsageError(
                f"{operation.at.place}: `{operation.f}` has the argument "
                f"{value_text(operation.given):.40}, but takes only a key",
                "name the key `key` and a reply `result`; a conditional delete is a `cas` to null",
            )
        if not operation.has_argument and key not in sets:
            deletes.append(operation)
    return deletes


def _reply_to_delete(operation: ClientOperation) -> Any:
    """Returns what a delete has replied: a flag, or the deleted value.

    A field such as `"existed": true` comes first, then a word such as "not_found", and then the
    answer itself. The result is MISSING if there is no reply, or if it is blank, an echo, or only
    says whether the delete was done. A plain false does count, as "there was no value".
    """
    if not (operation.known and operation.done):
        return MISSING
    reply = operation.envelope or operation.answer
    parts = fields.normalize_fields(reply) if isinstance(reply, dict) else operation.done.data
    if (existed := fields.first(parts, EXISTED)) is not None:
        return normalize(existed)
    reply = operation.answer
    if reply is MISSING or fields.is_blank(reply) or results.is_echo(operation):
        return MISSING
    if isinstance(reply, str) and (word := fields.action_key(reply)) in DELETE_WORDS:
        return DELETE_WORDS[word]
    is_outcome = results.is_acknowledgement(reply) or results.is_failure(reply)
    return MISSING if is_outcome and reply is not False else normalize(reply)


def read_lock_names(history: History, are_named: bool) -> None:
    """Makes the name of a lock its key, if all operations on locks have a name and no key.

    Each key is a lock of its own, so without keys all operations are on a single lock. A field such
    as `"lock": "a"` clearly names one. The argument in `acquire("a")` is taken as a name too,
    unless it is always the client's own id. If it may be an owner or a token, only the first
    reading takes it as a name.

    `are_named`: the user has said that the arguments are names, and not owners or tokens.
    """
    operations = _select_actions(history.operations, "acquire", "release")
    if any(op.key is not None for op in operations):
        return
    names = [_find_lock_field(op, LOCK_FIELDS) for op in operations]
    if None in names:
        # No field clearly names the lock in every operation, so the argument may.
        names = list(map(_find_possible_name, operations))
        if not all(type(name) in (str, int) and not fields.is_blank(name) for name in names):
            return
        uses = {(identity_name(x), identity_name(op.process)) for x, op in zip(names, operations)}
        if not are_named and all(name == client for name, client in uses):
            return
        if not are_named and _may_be_owners(uses):
            if history.is_second_reading:
                return
            history.questions.append(
                f"{operations[0].at.place}: {value_text(names[0]):.40} may be the name of a lock "
                "(--object named_locks), or an owner or token of a single lock (--whole)"
            )
        elif not are_named and len(set(names)) > 1 and all(str(x)[0].isdigit() for x in names):
            reason = "numbers were taken for the names of locks, and not for the length of a lease"
            remedy = "pass --object named_locks, or --whole for a single lock"
            place = operations[0].at.place
            history.omissions.append(doubt(Unchecked.ARGUMENT, "locks", reason, remedy, place))
    for name, operation in zip(names, operations):
        operation.key = canonical(name)
        history.unread = ()  # the report need not suggest other fields as keys


def _may_be_owners(uses: set[tuple[str, str]]) -> bool:
    """May the arguments of lock operations be owners or tokens, rather than names of locks?

    They may if each has one client, as tokens do, or each client has one, such as the name of its
    host. `uses` has the pairs of an argument and a client.
    """
    names = {name for name, _ in uses}
    clients = {client for _, client in uses}
    return len(names) > 1 and len(uses) in (len(names), len(clients))


def _find_lock_field(operation: ClientOperation, names: tuple[str, ...]) -> Any:
    """The value of a field that names a lock, in the line or in the argument; None if none does."""
    argument = operation.given if isinstance(operation.given, dict) else {}
    outer = {fields.action_key(name): x for name, x in operation.at.data.items()}
    inner = {fields.action_key(name): x for name, x in argument.items()}
    return fields.first(outer, names, fields.first(inner, (*names, *fields.KEYS, "name")))


def _find_possible_name(operation: ClientOperation) -> Any:
    """Returns what may name an operation's lock: a field such as `lock_id`, else its argument.

    Without either, it is the field `name`, unless that names the operation. None if there is
    nothing.
    """
    if (lock_id := _find_lock_field(operation, (*LOCK_FIELDS, "lockid"))) is not None:
        return lock_id
    if operation.has_argument:
        given = operation.given
        return given[0] if isinstance(given, list) and len(given) == 1 else given
    name = operation.at.data.get("name")
    return None if name == operation.f else name


def read_decrements(history: History) -> None:
    """Turns a decrement by an amount into the addition of its negative."""
    for operation in _select_actions(history.operations, "decrement"):
        # Its `value` may be the counter's new value, and not an amount.
        if operation.has_result_as_argument:
            continue
        amount = normalize(operation.given)
        if type(amount) is int and amount >= 0:
            if results.is_echo(operation):
                operation.answer = None
            operation.given = -amount
            operation.f = "add"


def read_absent_counters(
    history: History, operations: list[ClientOperation], initial: Sequence[Any]
) -> None:
    """A store has no such key before the first addition, so a read of null is one of 0."""
    reads = _select_actions(operations, "read")
    absent = [op for op in reads if op.known and op.answer is None]
    for operation in absent:
        operation.answer = 0
    amounts = [normalize(op.given) for op in _select_actions(operations, "add")]
    may_return = any(initial) or any(type(x) is int and x <= 0 for x in amounts)
    if absent and (may_return or _select_actions(operations, "decrement")):
        reason = "null was taken for 0, although it may mean that the counter was lost"
        place = results.place_of(absent[0])
        subject = f"{absent[0].title} null"
        history.omissions.append(doubt(Unchecked.RESULT, subject, reason, place=place))
