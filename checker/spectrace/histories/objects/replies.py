"""Reads an operation as a transaction, with its reply: for the store and for isolation levels.

`spectrace linearizable` has parsed a log into operations, each with a name `f`, an argument `given`
and a result `answer`. This module makes a `Txn` of each, for store.py and ../isolation/.

A transaction has conditions (`expects`) and *steps*, or micro-operations, such as
`[["r", "x", null], ["w", "y", 2]]`. A single read, write or compare-and-set is a transaction too.
The reply fills in what the reads returned, in one of three forms:

    [["r", "x", 1], ["w", "y", 2]]    it repeats the steps
    [1, "ok"]                         it lists a result for each step
    "ok"                              it only acknowledges, which suffices if no step reads

Any other reply is a UsageError, since a read that is not compared could hide a violation.

A step is `(kind, key, value)`, and a condition is `(key, the value that it must have)`. In the log,
a transaction is a list of steps, or a pair `[conditions, steps]`. `kind(f)` is "r", "w", "append",
"cas" or "txn". An operation is `known` if its response is in the log. MISSING marks an argument or
a result that the log does not have, in contrast to null.

An *outer key* is the `key` of a transaction as a whole, beside those of its steps. Jepsen writes
`[key, steps]` to test several independent stores in one history.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.reports import NotChecked, Unchecked
from spectrace.histories.objects import results
from spectrace.histories.objects.envelopes import content
from spectrace.histories.objects.fields import find_flag, old_and_new, parse_bool
from spectrace.histories.objects.json_values import NestedKey, format_value, identity_name
from spectrace.histories.objects.operations import ClientOperation, doubt
from spectrace.histories.objects.transactions import Txn, from_micro_operations, kind, transaction
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.look_alikes import is_same

FORMS_HINT = (
    'a transaction is [["r", key, null], ["w", key, value], ["append", key, item], …]; '
    "see `spectrace docs linearizable`"
)


def resolve_outer_keys(operations: Sequence[ClientOperation], whole: bool) -> list[NotChecked]:
    """Sets the outer keys of the operations to None, unless they name separate stores.

    They do so if there are different ones, written as Jepsen's [key, steps]. A key from a field of
    the line may also be a shard, or the id of a transaction. Dropping it may be wrong, so the
    result has a warning for the report, unless the user has confirmed with `--whole` that there is
    one store.

    Raises UsageError if there are separate stores, and an operation does not name one.
    """
    transactions = [op for op in operations if kind(op.f) == "txn"]
    keyed = [op for op in transactions if op.key is not None]
    has_pairs = any(op.has_paired_key for op in keyed)
    if has_pairs and len({identity_name(op.key) for op in transactions}) > 1:
        if other := next((op for op in operations if op.key is None or kind(op.f) != "txn"), None):
            raise UsageError(
                f"{other.at.place}: `{other.f}` does not say which store it is for, but the "
                f"transaction at {keyed[0].at.place} has the key {format_value(keyed[0].key)}",
                "write every operation as a transaction with a key, or give no transaction one",
            )
        return []
    warnings = [] if whole else _warn_of_shared_keys(keyed)
    for operation in keyed:
        operation.key = None
    return warnings


def _warn_of_shared_keys(transactions: Sequence[ClientOperation]) -> list[NotChecked]:
    """Returns a warning if transactions with different outer keys touch the same key.

    The verdict could then change if the outer keys named separate stores.
    """
    first_users: dict[str, ClientOperation] = {}
    for operation in transactions:
        for key in _parse(operation).keys:
            first = first_users.setdefault(identity_name(key), operation)
            if not is_same(first.key, operation.key):
                pair = f"{format_value(first.key)} and {format_value(operation.key)}"
                reason = f"the transactions with the keys {pair} are taken to be on one store"
                hint = "write [key, micro-operations] for separate stores, or confirm with --whole"
                return [doubt(Unchecked.FIELD, "key", reason, hint)]
    return []


def list_written(operations: Sequence[ClientOperation]) -> set[str]:
    """Returns the arguments of all operations but transactions, each as a text that identifies it.

    A write may return such a value, which is then not taken for an error message.
    """
    return {identity_name(op.given) for op in operations if kind(op.f) != "txn"}


def read_transaction(operation: ClientOperation, written: set[str]) -> tuple[Txn, bool | None]:
    """Returns an operation as a transaction, and whether its conditions held (None: unknown).

    If they held, each read has the value that it returned. `written` is from `list_written`. Raises
    UsageError.
    """
    txn = _parse(operation)
    done = _is_done(operation, txn, written) if operation.known else None
    if done and kind(operation.f) == "r":
        if operation.answer is MISSING:
            raise results.missing_result(operation)
        txn = Txn((), (("r", operation.key, operation.answer),))
    elif done and kind(operation.f) == "txn":
        txn = Txn(txn.expects, _read_steps(operation, txn))
    # An outer key that is still there names a store. Pairing it with each key of the transaction
    # keeps the stores apart.
    if operation.key is not None and kind(operation.f) == "txn":
        expects = tuple((NestedKey([operation.key, key]), x) for key, x in txn.expects)
        txn = Txn(
            expects, tuple((k, NestedKey([operation.key, key]), x) for k, key, x in txn.steps)
        )
    return txn, done


def _parse(operation: ClientOperation) -> Txn:
    txn = None
    match kind(operation.f):
        case "txn":
            txn = from_micro_operations(operation.given) or transaction("txn", operation.given)
        case "r":
            txn = transaction("r", [operation.key])
        case "cas" if isinstance(pair := old_and_new(operation.given), list):
            txn = transaction("cas", [operation.key, *pair])
        case "w" | "append" if operation.given is not MISSING:
            txn = transaction(operation.f, [operation.key, operation.given])
    if txn is None:
        given = "nothing" if operation.given is MISSING else format_value(operation.given)
        what = f"`{operation.f}` of {given} is not a transaction"
        raise UsageError(f"{operation.at.place}: {what}", FORMS_HINT)
    return txn


def _is_done(operation: ClientOperation, txn: Txn, written: set[str]) -> bool:
    """Did the conditions of a completed operation hold? Raises UsageError for a doubtful reply."""
    match kind(operation.f):
        case "cas":
            return operation.answer is not False and results.succeeded(operation)
        case "w" | "append":
            results.check_acknowledged(operation, written)
        case "txn":
            # The envelope is the whole JSON object from which `answer` was taken. A field of the
            # line (`changed`) or of the reply, such as `"ok": false`, may say that nothing was
            # done. Only a transaction with conditions can be refused in that way.
            reply = operation.envelope or operation.answer
            flags = (operation.changed, find_flag(reply))
            is_refused = operation.answer is False or False in map(parse_bool, flags)
            if is_refused and txn.expects:
                return False
            if is_refused or results.is_failure(reply):
                raise results.doubtful_result(operation)
    return True


def _read_steps(operation: ClientOperation, txn: Txn) -> tuple[tuple[str, Any, Any], ...]:
    """Returns the steps of a committed transaction, with the value that each read has returned.

    The three branches are the forms of a reply: it repeats the steps, it only acknowledges, or it
    lists a result for each step. Anything else raises UsageError.
    """
    reply = content(operation.answer) if isinstance(operation.answer, dict) else operation.answer
    repeated = from_micro_operations(reply) if _has_micro_operations(operation) else None
    if repeated and len(reply) == len(txn.steps):
        # A repeated read like `["r", "x"]` lacks its value.
        if any(len(step) < 3 and kind(step[0]) == "r" for step in reply):
            raise results.missing_result(operation)
        if all(map(_is_same_step, txn.steps, repeated.steps)):
            return repeated.steps
    elif _is_bare(reply) or results.is_echo(operation):
        if any(step[0] == "r" for step in txn.steps):
            raise results.missing_result(operation)
        return txn.steps
    elif isinstance(reply, list) and len(reply) == len(txn.steps):
        pairs = list(zip(txn.steps, reply, strict=True))
        if all(_may_return(step, x) for step, x in pairs):
            return tuple((k, key, x if k == "r" else value) for (k, key, value), x in pairs)
    what = f"{format_value(reply)} is not a response to {format_value(operation.given)}"
    raise UsageError(f"{results.place_of(operation)}: {what}", FORMS_HINT)


def _has_micro_operations(operation: ClientOperation) -> bool:
    """Is a transaction a list of steps, and not a pair of conditions and steps?"""
    return all(part and isinstance(part[0], str) for part in operation.given)


def _is_bare(reply: Any) -> bool:
    """Does a reply only acknowledge, perhaps with a revision or a number of rows?"""
    if isinstance(reply, dict):
        return any(map(results.is_acknowledgement, reply.values())) or find_flag(reply) is True
    is_positive = isinstance(reply, int) and reply > 0
    return reply is MISSING or reply is None or is_positive or results.is_acknowledgement(reply)


def _is_same_step(called: tuple[str, Any, Any], repeated: tuple[str, Any, Any]) -> bool:
    if called[0] != repeated[0] or not is_same(called[1], repeated[1]):
        return False
    return called[0] == "r" or is_same(called[2], repeated[2])


def _may_return(step: tuple[str, Any, Any], result: Any) -> bool:
    """Can `result`, an item of a reply that lists results, belong to a step that took effect?

    A read may return anything, and a write anything but a failure, unless that is the written
    value. The exception is an item like `["r", "x", 1]` for a read of x. That is a repeated step in
    a reply that is otherwise not of that form, so it is refused instead of being taken for the
    value of x.
    """
    if step[0] != "r" and is_same(result, step[2]):
        return True
    if isinstance(result, list) and len(result) > 1 and kind(result[0]) == step[0]:
        return not is_same(result[1], step[1])
    return step[0] == "r" or not results.is_failure(result)
