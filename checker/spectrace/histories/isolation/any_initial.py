"""`--any-initial`: searches for initial values with which a history has an isolation level.

check.py looks for an *anomaly*, a violation of the level, in a recorded history of transactions,
and needs the initial value of each key (register) for that. If these are unknown, the history is to
be rejected only if every choice of them gives an anomaly. For example, a transaction that reads x =
1 and then is the only one to write x = 1 has read from the future, unless x began with 1.

A register from which a value was read that nobody wrote began with that value. Any other may have
begun with any value that was read, even if it is also written. To avoid trying all combinations,
the search is guided by counterexamples:

1. The transactions in the anomalies so far are the *suspects*. Drop the reads of all others.
2. Find a choice without an anomaly in this reduced history. Fewer reads only mean fewer
   constraints, so if there is none, there is none for the whole history either.
3. Check the whole history with that choice. If it has an anomaly, add suspects and repeat.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator
from dataclasses import replace
from itertools import count, product
from typing import Any, NamedTuple

from spectrace.histories.isolation.anomalies import Anomaly
from spectrace.histories.isolation.audit import Execution
from spectrace.histories.isolation.check import MAX_TRIED_TRANSACTIONS, decide_level
from spectrace.histories.isolation.runs import TooManyOrders
from spectrace.histories.isolation.transactions import (
    Access,
    Transaction,
    abbreviate,
    hashable,
    key_text,
)
from spectrace.histories.objects.initial_values import InitialValues
from spectrace.logs.events.expressions import MISSING

# The search gives up after checks of MAX_TRIED_TRANSACTIONS transactions in all, but is allowed
# this many checks however long the history is.
MIN_CHECKS = 10

Choice = tuple[tuple[Any, Any], ...]  # keys with their initial values


class Outcome(NamedTuple):
    """What was found, why that is inconclusive if it is, and the assumptions that were needed."""

    evidence: Anomaly | Execution
    reason: str | None
    warnings: list[str]


def find_anomaly_from_any_start(
    transactions: list[Transaction], level: str, initial: InitialValues, deadline: float | None
) -> Outcome:
    """Looks for an anomaly that no choice of initial values avoids.

    Raises TooManyOrders or UsageError.
    """
    known = replace(initial, keys=(*initial.keys, *_find_unwritten(transactions, initial)))
    checks = count()

    def check(history: list[Transaction], choice: Choice) -> Anomaly | Execution:
        if next(checks) > max(MIN_CHECKS, MAX_TRIED_TRANSACTIONS // (len(history) + 1)):
            raise TooManyOrders("the initial values are not known; give them with --initial")
        return decide_level(history, level, replace(known, keys=(*known.keys, *choice)), deadline)

    first = found = check(transactions, ())
    # There is nothing to choose if the only choice is the empty one.
    if not any(_list_choices(transactions, known)):
        return Outcome(found, None, [])
    suspects: set[int] = set()
    choice: Choice | None = ()
    while isinstance(found, Anomaly):
        numbers = {t.number for t in found.transactions}
        # An anomaly without a new suspect would bring no progress, so all become suspects then.
        suspects |= {t.number for t in transactions} if numbers <= suspects else numbers
        reduced = [t if t.number in suspects else _without_reads(t) for t in transactions]
        choices = _list_choices(reduced, known)
        choice = next((c for c in choices if isinstance(check(reduced, c), Execution)), None)
        if choice is None:
            return Outcome(found, None, [])
        found = check(transactions, choice)
    if isinstance(first, Execution) or not choice:
        return Outcome(found, None, [])
    values = " and ".join(f"{key_text(key)} began with {abbreviate(x)}" for key, x in choice[:3])
    # Without the choice, an aborted (G1a) or intermediate (G1b) write was read. That is far
    # likelier than a key that happened to begin with the same value, so the result is inconclusive.
    if first.name in ("G1a", "G1b"):
        return Outcome(found, f"{first.description}, unless {values}; give --initial", [])
    return Outcome(found, None, [f"this assumes that {values} (also written in the history)"])


def _list_outer_reads(transactions: Collection[Transaction]) -> Iterator[Access]:
    """Yields the reads of keys that the reading transaction has not written before."""
    for transaction in transactions:
        own = set()
        for access in transaction.accesses:
            if access.kind != "r":
                own.add(hashable(access.key))
            elif hashable(access.key) not in own:
                yield access


def _find_unwritten(transactions: list[Transaction], initial: InitialValues) -> Choice:
    """Returns, for each key without an initial value, the first value read that nobody wrote."""
    writes = (access for t in transactions for access in t.accesses if access.kind != "r")
    written = {(hashable(key), hashable(value)) for _, key, value in writes}
    found: dict[Any, tuple[Any, Any]] = {}
    for _, key, value in _list_outer_reads(transactions):
        if (hashable(key), hashable(value)) not in written and initial.of(key) is MISSING:
            found.setdefault(hashable(key), (key, value))
    return tuple(found.values())


def _list_choices(transactions: list[Transaction], known: InitialValues) -> Iterator[Choice]:
    """Yields all ways to give each key without a known initial value one that was read from it.

    The values that were read first are tried first.
    """
    values: dict[Any, dict[Any, tuple[Any, Any]]] = defaultdict(dict)
    for _, key, value in _list_outer_reads(transactions):
        if known.of(key) is MISSING:
            values[hashable(key)].setdefault(hashable(value), (key, value))
    return product(*(by_value.values() for by_value in values.values()))


def _without_reads(transaction: Transaction) -> Transaction:
    return replace(transaction, accesses=[a for a in transaction.accesses if a.kind != "r"])
