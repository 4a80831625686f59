"""The transactions of a history, with what each of them read and wrote."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, NamedTuple

from spectrace.base.errors import UsageError
from spectrace.conformance.objects.histories import ClientOperation, History, are_transactions
from spectrace.conformance.objects.json_values import value_text
from spectrace.conformance.objects.results import missing_result, place_of
from spectrace.conformance.objects.store import FORMS_HINT, transaction_of
from spectrace.conformance.objects.transactions import Txn, from_micro_operations, kind

MAX_SHOWN_ITEMS = 6  # of a list that was read


class Access(NamedTuple):
    """One step of a transaction."""

    kind: str
    """"r", "w" or "append"."""
    key: Any
    value: Any
    """What was read or written."""

    def __str__(self) -> str:
        verb = {"r": "read", "w": "write", "append": "append"}[self.kind]
        sign = "=" if self.kind == "r" else "←"
        return f"{verb} {key_text(self.key)} {sign} {abbreviate(self.value)}"


@dataclass(eq=False, slots=True)
class Transaction:
    """A transaction. Unless it committed, its reads are unknown and left out."""

    number: int
    status: str
    """"ok", "fail", or "info" if the outcome is unknown."""
    accesses: list[Access]
    operation: ClientOperation

    @property
    def place(self) -> str:
        return place_of(self.operation)

    @property
    def is_read_only(self) -> bool:
        return all(access.kind == "r" for access in self.accesses)


def hashable(value: Any) -> Any:
    """A key that is equal for equal JSON values, and only for those."""
    return value if type(value) is int or type(value) is str else (value_text(value),)


def key_text(key: Any) -> str:
    if key is None:
        return "the value"
    return key if isinstance(key, str) and key.isidentifier() else f"key {value_text(key)}"


def abbreviate(value: Any) -> str:
    if isinstance(value, list) and len(value) > MAX_SHOWN_ITEMS:
        return "[…," + value_text(value[-MAX_SHOWN_ITEMS:])[1:]
    return value_text(value)


def read_transactions(history: History) -> list[Transaction]:
    """All transactions, the aborted ones last. Raises UsageError."""
    operations = [*history.operations, *history.aborted]
    all_are_lists = any(kind(op.f) != "txn" for op in operations) and are_transactions(operations)
    return [_read(number, op, all_are_lists) for number, op in enumerate(operations)]


def _read(number: int, operation: ClientOperation, is_list: bool) -> Transaction:
    txn = from_micro_operations(operation.given) if is_list else transaction_of(operation)
    if txn is None:
        what = f"`{operation.f}` of {value_text(operation.given) or 'nothing'}"
        raise UsageError(f"{operation.at.place}: {what} is not a transaction", FORMS_HINT)
    if txn.expects:
        raise UsageError(
            f"{operation.at.place}: isolation levels are not checked for conditional writes",
            "write the condition as a read, or check strict serializability without --isolation",
        )
    if not operation.known:
        writes = [Access(*step) for step in txn.steps if step[0] != "r"]
        return Transaction(number, "fail" if operation.failed else "info", writes, operation)
    accesses = [Access(*step) for step in _steps_with_results(operation, txn, is_list)]
    return Transaction(number, "ok", accesses, operation)


def _steps_with_results(
    operation: ClientOperation, txn: Txn, is_list: bool
) -> list[tuple[str, Any, Any]]:
    result = operation.answer
    if all(step[0] != "r" for step in txn.steps):
        return list(txn.steps)
    if not is_list and kind(operation.f) == "r":
        if value_text(result) == "":
            raise missing_result(operation)
        return [("r", operation.key, result)]
    if not isinstance(result, list):
        raise missing_result(operation)
    if len(result) == len(txn.steps):
        if from_micro_operations(operation.given) is None:
            pairs = zip(txn.steps, result, strict=True)
            return [(k, key, read if k == "r" else value) for (k, key, value), read in pairs]
        echoed = from_micro_operations(result)
        if echoed and all(map(_is_same_step, txn.steps, echoed.steps)):
            return list(echoed.steps)
    raise UsageError(
        f"{place_of(operation)}: {value_text(result)} is not a response to "
        f"{value_text(operation.given)}",
        FORMS_HINT,
    )


def _is_same_step(called: tuple[str, Any, Any], echoed: tuple[str, Any, Any]) -> bool:
    return called[:2] == echoed[:2] if called[0] == "r" else called == echoed
