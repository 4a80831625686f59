"""Audits an accepted isolation level: runs the transactions, in the order found, on a plain store.

This knows nothing of dependencies. A transaction reads from the store when it starts, and writes
when it commits. Under snapshot isolation others may commit in between, unless they write one of its
keys. Under read committed, a read may return any version that has been committed.

Of a rejection, it checks the edges that say when, or by whom, the transactions were run.
"""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass
from typing import Any

from spectrace.core.interface.runtime import report_bug
from spectrace.histories.isolation.anomalies import (
    PROCESS,
    READ_COMMITTED,
    REALTIME,
    SNAPSHOT_ISOLATION,
    Anomaly,
    split_level,
)
from spectrace.histories.isolation.transactions import Transaction, hashable
from spectrace.histories.objects.initial_values import InitialValues
from spectrace.logs.events.expressions import MISSING

EMPTY: tuple[Any, ...] = (None, [], "")  # what a key without a value may read as


@dataclass
class Execution:
    """The evidence for an isolation level."""

    initial: InitialValues
    order: list[Transaction]
    """A transaction starts where it first occurs, and commits where it last does."""


class _Key:
    """The committed writes of a register or a list."""

    def __init__(self) -> None:
        self.written: list[Any] = []
        self.is_list = False
        self.versions: set[Any] = set()  # the last value or item of each commit
        self.committed_at = -1

    def allows(self, value: Any, initial: Any, may_be_stale: bool) -> bool:
        """May a transaction that has not written the key read this value?"""
        if (may_be_stale or not self.written) and _is_same(value, initial):
            return True
        if not self.is_list:
            is_latest = bool(self.written) and _is_same(value, self.written[-1])
            return is_latest or (may_be_stale and _identify(value) in self.versions)
        if may_be_stale and _identify(value[-1]) in self.versions:
            return _are_same(value, self.written[: len(value)])
        return _are_same(value or [], self.written)


def audit_execution(execution: Execution, transactions: list[Transaction], level: str) -> None:
    """Raises AuditError unless the execution has the level, and gives the logged reads."""
    order, level = split_level(level)
    commits = {transaction: time for time, transaction in enumerate(execution.order)}
    for transaction in transactions:
        wrong_status = "fail" if transaction in commits else "ok"
        _require(transaction.status != wrong_status, transaction, "has another outcome")
    if order:
        _check_order(execution.order, commits, order)
    store = defaultdict[Any, _Key](_Key)
    running: dict[Transaction, tuple[int, dict[_Key, list[Any]]]] = {}
    for time, transaction in enumerate(execution.order):
        if transaction not in running:
            _require(not running or level == SNAPSHOT_ISOLATION, transaction, "overlaps another")
            running[transaction] = time, _run(transaction, store, execution.initial, level)
        if time == commits[transaction]:
            started_at, writes = running.pop(transaction)
            for key, values in writes.items():
                _require(key.committed_at < started_at, transaction, "has a write conflict")
                key.committed_at = time
                key.written += values
                key.versions.add(_identify(values[-1]))


def audit_cycle(anomaly: Anomaly) -> None:
    """Raises AuditError unless the lines bear out each edge of a session or of real time."""
    for edge, following in zip(anomaly.cycle, anomaly.cycle[1:] + anomaly.cycle[:1]):
        _require(edge.after is following.before, edge.after, "does not continue the cycle")
        if edge.kind in (PROCESS, REALTIME):
            fits = _precedes(edge.before, edge.after, edge.kind)
            _require(fits, edge.after, f"does not follow {edge.before.place}")


def _precedes(one: Transaction, other: Transaction, order: str) -> bool:
    a, b = one.operation, other.operation
    if order == REALTIME:
        return a.ret < b.call
    is_earlier = a.ret <= b.call + 1 and (a.call, a.ret, one.number) < (b.call, b.ret, other.number)
    return is_earlier and hashable(a.process) == hashable(b.process)


def _check_order(events: list[Transaction], commits: dict[Transaction, int], order: str) -> None:
    """None may commit after the start of one that it precedes."""
    latest: dict[Any, Transaction] = {}  # by client, or for all: the latest call that has started
    for time, t in enumerate(events):
        group = hashable(t.operation.process) if order == PROCESS else None
        other = latest.setdefault(group, t)
        _require(time != commits[t] or not _precedes(t, other, order), t, "commits too late")
        latest[group] = max(other, t, key=lambda x: (x.operation.call, x.operation.ret, x.number))


def _run(
    transaction: Transaction, store: dict[Any, _Key], initial: InitialValues, level: str
) -> dict[_Key, list[Any]]:
    """Checks the reads of a transaction, and returns its writes."""
    writes: dict[_Key, list[Any]] = {}
    may_be_stale = level == READ_COMMITTED
    for kind, name, value in transaction.accesses:
        key = store[hashable(name)]
        if kind != "r":
            key.is_list = kind == "append"
            writes.setdefault(key, []).append(value)
            continue
        own = writes.get(key)
        if not own:
            fits = key.allows(value, initial.of(name), may_be_stale)
        elif key.is_list:
            ends_with_own = bool(value) and _are_same(value[-len(own) :], own)
            fits = ends_with_own and key.allows(value[: -len(own)], None, may_be_stale)
        else:
            fits = _is_same(value, own[-1])
        _require(fits, transaction, "reads another value")
    return writes


def _identify(value: Any) -> Any:
    return None if value in EMPTY else hashable(value)


def _is_same(one: Any, other: Any) -> bool:
    if other is MISSING:
        return one in EMPTY
    return bool(one == other or _identify(one) == _identify(other))


def _are_same(items: list[Any], others: list[Any]) -> bool:
    return items == others or [*map(hashable, items)] == [*map(hashable, others)]


def _require(holds: bool, transaction: Transaction, otherwise: str) -> None:
    if not holds:
        finding = f"in the order that was found, this transaction {otherwise}"
        raise report_bug(transaction.place, "the search for an anomaly", finding, [])
