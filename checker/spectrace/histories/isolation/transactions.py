"""The transactions of a history, with what each of them read and wrote.

This is the input of `spectrace linearizable --isolation`. A history is a log of clients' calls and
replies, which ../objects/ has parsed into `ClientOperation`s. Each becomes a `Transaction`: a
committed call `[["r", "x", null], ["w", "y", 2]]` whose reply fills in x = 1 has the accesses
`read x = 1` and `write y ← 2`. A single read or write is a transaction with one access.

Aborted transactions are kept, since to read one of their writes is an anomaly.
"""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass
from typing import Any, NamedTuple

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import normalize
from spectrace.histories.objects.conventions import read_deletes
from spectrace.histories.objects.history_values import are_transactions
from spectrace.histories.objects.json_values import identity_name, value_text
from spectrace.histories.objects.operations import ClientOperation, History
from spectrace.histories.objects.replies import list_written, read_transaction, resolve_outer_keys
from spectrace.histories.objects.results import place_of
from spectrace.histories.objects.transactions import kind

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
    """Returns a dict key that is equal for the spellings of one value, such as 1, 1.0 and "1"."""
    # Other values become their JSON text in a tuple, which cannot collide with a string.
    if type(value) is str or type(value) is float:
        value = normalize(value)
    return value if type(value) is int or type(value) is str else (identity_name(value),)


def key_text(key: Any) -> str:
    if key is None:
        return "the value"
    return key if isinstance(key, str) and key.isidentifier() else f"key {value_text(key)}"


def abbreviate(value: Any) -> str:
    if isinstance(value, list) and len(value) > MAX_SHOWN_ITEMS:
        return "[…," + value_text(value[-MAX_SHOWN_ITEMS:])[1:]
    return value_text(value)


def read_transactions(history: History, whole: bool) -> list[Transaction]:
    """Returns all transactions, the aborted ones last. Raises UsageError.

    whole: the user has confirmed that all are on one store.
    """
    operations = [*history.operations, *history.aborted]
    if any(kind(op.f) != "txn" for op in operations) and are_transactions(operations):
        for operation in operations:
            operation.f = "txn"
    read_deletes(history, check_results=False)
    history.omissions += resolve_outer_keys(operations, whole)
    written = list_written(history.operations)
    return [_read(number, operation, written) for number, operation in enumerate(operations)]


def list_sessions(transactions: list[Transaction]) -> list[tuple[Transaction, Transaction]]:
    """Pairs each transaction with the last committed one of its client. Raises UsageError.

    None follows one with an unknown outcome, since that may commit after its client has gone on.
    """
    pairs = []
    latest: dict[Any, Transaction] = {}
    started = (t for t in transactions if t.status != "fail")
    for t in sorted(started, key=lambda t: (t.operation.call, t.operation.ret)):
        if t.operation.process is None:
            what = "this transaction has no `client` or `process`"
            raise UsageError(f"{t.place}: {what}", "the order of a session needs one")
        client = hashable(t.operation.process)
        if earlier := latest.get(client):
            if earlier.operation.ret > t.operation.call + 1:  # at the same time, it is 1 more
                what = f"this transaction overlaps that of the same client at {earlier.place}"
                raise UsageError(f"{t.place}: {what}", "give each session a `client` of its own")
            pairs.append((earlier, t))
        if t.status == "ok":
            latest[client] = t
    return pairs


def find_tie(transactions: list[Transaction]) -> Transaction | None:
    """One that begins at the very time at which a committed one of its client has ended."""
    ends = {(hashable(t.operation.process), t.operation.ret): t for t in transactions}
    for t in (t for t in transactions if t.status == "ok" and t.operation.process is not None):
        if ends.get((hashable(t.operation.process), t.operation.call + 1), t) is not t:
            return t
    return None


def has_observed_write(transactions: list[Transaction]) -> bool:
    """Does any read return a value, or a list with an item, that another transaction wrote?"""
    writers: dict[Any, set[Transaction]] = defaultdict(set)
    for writer in transactions:
        for step, key, value in writer.accesses:
            if step != "r" and value is not None:
                writers[hashable(key), hashable(value)].add(writer)
    return any(
        writers.get((hashable(key), hashable(item)), set()) - {reader}
        for reader in transactions
        for step, key, value in reader.accesses
        if step == "r"
        for item in ([*value, value] if isinstance(value, list) else [value])
    )


def _read(number: int, operation: ClientOperation, written: set[str]) -> Transaction:
    # `done` is true if it has committed. `written` has the values that the history writes.
    txn, done = read_transaction(operation, written)
    if txn.expects:
        raise UsageError(
            f"{operation.at.place}: isolation levels are not checked for conditional writes",
            "write the condition as a read, or check strict serializability without --isolation",
        )
    accesses = [Access(*step) for step in txn.steps if done or step[0] != "r"]
    status = "ok" if done else "fail" if operation.failed else "info"
    return Transaction(number, status, accesses, operation)
