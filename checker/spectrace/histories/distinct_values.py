"""Decides registers and transactions whose written values are distinct, without the search.

Each read then shows its write, so the graph of dependencies (isolation/) finds a violation in
almost linear time, however many operations overlap or have timed out. A successful compare-and-set
is a read and a write. One that has failed shows no value, and is left out of the graph. That is
sound for a rejection, while an acceptance needs an order that has it.
"""

from __future__ import annotations

from contextlib import suppress
from functools import partial
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.histories.first_anomaly import find_first_anomaly
from spectrace.histories.isolation.anomalies import Anomaly
from spectrace.histories.isolation.audit import Execution
from spectrace.histories.isolation.check import decide_strictly
from spectrace.histories.isolation.transactions import Access, Transaction, hashable
from spectrace.histories.objects.decided import DecidedKey
from spectrace.histories.objects.distinct_register import order_versions
from spectrace.histories.objects.initial_values import InitialValues
from spectrace.histories.objects.operations import ClientOperation
from spectrace.histories.objects.plain_register import PlainRegister
from spectrace.histories.objects.quick_search import Interval
from spectrace.histories.objects.replies import read_transaction
from spectrace.histories.objects.store import StoreObject
from spectrace.logs.events.expressions import MISSING

FEW_OPERATIONS = 30  # so few are left to the search, unless they have an anomaly


def decide_register(
    register: PlainRegister, operations: list[ClientOperation], aborted: list[ClientOperation]
) -> DecidedKey | None:
    """Returns None if the search has to decide."""
    key = operations[0].key
    initial = register.initial
    first = initial.of(key)
    intervals = register.read_calls(operations)
    # An object as the initial value may name the variable of the register's spec.
    if intervals is None or (first is MISSING and initial.anything) or isinstance(first, dict):
        return None
    first = None if first is MISSING else first
    if register.name == "append_register":
        if first is not None or not all(map(_has_whole_text, intervals)):
            return None
        intervals = [
            (end, call, reads_only, (action, compared or None, written), operation)
            for end, call, reads_only, (action, compared, written), operation in intervals
        ]
    plain: list[Interval] = [
        (end, call, reads_only, (action, hashable(compared), hashable(written)), operation)
        for end, call, reads_only, (action, compared, written), operation in intervals
    ]
    values = [hashable(first), *(call[2] for _, _, reads_only, call, _ in plain if not reads_only)]
    if len(set(values)) < len(values):
        return None
    if (order := order_versions(plain, hashable(first))) is not None:
        is_long = len(operations) > FEW_OPERATIONS
        return DecidedKey(operations, len(order), order, initial=first) if is_long else None
    transactions = [_convert_call(n, interval, key) for n, interval in enumerate(intervals)]
    decide = partial(_decide, initial=initial, aborted=aborted, solve=False)
    found = decide(transactions)
    if not isinstance(found, Anomaly):
        return None
    find_first = partial(find_first_anomaly, transactions, found, decide)
    return DecidedKey(operations, 0, [], anomaly=found, find_first=find_first)


def _has_whole_text(interval: Interval) -> bool:
    """Without appends, a register of texts is a plain one, in which "" stands for null."""
    action, compared, written = interval[3]
    if action == "read":
        return compared is None or type(compared) is str
    return action == "write" and type(written) is str and written != ""


def _convert_call(number: int, interval: Interval, key: Any) -> Transaction:
    *_, (action, compared, written), operation = interval
    reads = action in ("read", "cas") and operation.known
    accesses = [Access("r", key, compared)] if reads else []
    accesses += [Access("w", key, written)] if action in ("write", "cas") else []
    return Transaction(number, "ok" if operation.known else "info", accesses, operation)


def _decide(
    transactions: list[Transaction],
    initial: InitialValues,
    aborted: list[ClientOperation],
    solve: bool,
) -> Anomaly | Execution | None:
    """A value that nobody has written may be that of a failed operation."""
    found = decide_strictly(transactions, initial, solve)
    if not (isinstance(found, Anomaly) and found.name == "garbage-read"):
        return found
    for operation in aborted:
        with suppress(UsageError):  # a failed operation need not be well-formed
            txn, _ = read_transaction(operation, set())
            accesses = [Access(*step) for step in txn.steps if step[0] != "r"]
            transactions.append(Transaction(len(transactions), "fail", accesses, operation))
    return decide_strictly(transactions, initial, solve) or found


def decide_transactions(
    store: StoreObject,
    operations: list[ClientOperation],
    initial: InitialValues,
    aborted: list[ClientOperation],
) -> DecidedKey | None:
    """Returns None if the search has to decide."""
    if initial.anything or (store.lists and initial.given):
        return None
    transactions = []
    for number, operation in enumerate(operations):
        txn, done = store.replies[id(operation)]
        accesses = [Access("r", *condition) for condition in txn.expects if done]
        accesses += [Access(*x) for x in txn.steps if done or (done is None and x[0] != "r")]
        if store.lists:  # then null and the empty list are one value, on every key
            accesses = [Access(x[0], x[1], None) if x[2] == [] else x for x in accesses]
        status = "ok" if operation.known else "info"
        transactions.append(Transaction(number, status, accesses, operation))
    decide = partial(_decide, initial=initial, aborted=aborted, solve=True)
    found = decide(transactions)
    if isinstance(found, Anomaly):
        find_first = partial(find_first_anomaly, transactions, found, decide)
        return DecidedKey(operations, 0, [], object=store, anomaly=found, find_first=find_first)
    if found is None or len(operations) <= FEW_OPERATIONS:
        return None
    order = [transaction.operation for transaction in found.order]
    # The graph has neither the conditions that failed, nor those with an unknown outcome.
    if all(fits for fits, _ in store.replay(order)):
        return DecidedKey(operations, len(order), order, object=store)
    return None
