"""Finds the response with which a history of distinct values stops being linearizable.

The graph of the whole history gives some cycle, whose members need not include that response:

    write 1 and write 2, at once; read 1; read 2

The cycle has `read 1` and `write 2`, but all is well until `read 2`. So the graph is built again
for beginnings of the history. The search starts at the end of the cycle, where the answer mostly
is. Of a long history, it takes only the part near the cycle, so that the report stays cheap.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Hashable, Iterator
from dataclasses import replace
from functools import cache

from spectrace.histories.isolation.anomalies import Anomaly
from spectrace.histories.isolation.transactions import Transaction, hashable
from spectrace.histories.objects.operations import NEVER

NEAR = 1_500  # responses on either side of the cycle
MAX_EARLIER = 10_000  # responses before these, in which another anomaly is sought
MAX_MOVES = 4  # to such an earlier anomaly


def find_first_anomaly(
    transactions: list[Transaction], found: Anomaly, decide: Callable[[list[Transaction]], object]
) -> Anomaly:
    """Returns an anomaly of the shortest beginning that has one, with its `last` transaction."""
    ended = sorted((x for x in transactions if x.status == "ok"), key=lambda x: x.operation.ret)
    writers = {item: x for x in transactions if x.status != "fail" for item in _list_items(x, "w")}
    counts = found.counts
    for moves_left in reversed(range(MAX_MOVES + 1)):
        members = {*found.transactions}
        guess = max((n for n, x in enumerate(ended) if x in members), default=0)
        start = max(0, guess - NEAR)
        is_alone = bool(found.cycle) and found.counts.total() == 1 and not found.has_others
        if is_alone or not (moves_left and 0 < start < MAX_EARLIER):
            break
        if (earlier := _decide_part(ended[: start + 1], writers, decide)) is None:
            break
        found = earlier
    older = [x for x in ended[:start] if x in members]

    @cache
    def decide_until(end: int) -> Anomaly | None:
        anomaly = _decide_part([*older, *ended[start : end + 1]], writers, decide)
        if anomaly:
            anomaly.last = ended[end]
        return anomaly

    ends = range(start, min(guess + NEAR, len(ended)))
    if ends and decide_until(guess):
        is_first = guess == start or not decide_until(guess - 1)
        ends = range(guess if is_first else start, guess + 1)
    n = bisect_left(ends, True, key=lambda end: decide_until(end) is not None)
    first = decide_until(ends[n]) if n < len(ends) else None
    if first is None:
        return found
    if first.cycle and first.last not in first.transactions:
        first.transactions.append(ended[ends[n]])
    first.counts = counts
    return first


def _decide_part(
    ended: list[Transaction],
    writers: dict[Hashable, Transaction],
    decide: Callable[[list[Transaction]], object],
) -> Anomaly | None:
    """Decides some transactions, together with the writes of others that they have read."""
    now = ended[-1].operation.ret
    copies = {x: replace(x) for x in ended}
    for item in (item for x in ended for item in _list_items(x, "r")):
        if (writer := writers.get(item)) and writer not in copies:
            writes = [access for access in writer.accesses if access.kind != "r"]
            copy = copies[writer] = replace(writer, accesses=writes)
            if writer.operation.ret > now:
                copy.status, copy.operation = "info", replace(writer.operation, ret=NEVER)
    part = sorted(copies.values(), key=lambda x: x.number)
    for number, copy in enumerate(part):
        copy.number = number
    anomaly = decide(part)
    if not isinstance(anomaly, Anomaly):
        return None
    originals = {copy: original for original, copy in copies.items()}
    anomaly.transactions = [originals.get(x, x) for x in anomaly.transactions]
    anomaly.cycle = [
        x._replace(before=originals[x.before], after=originals[x.after]) for x in anomaly.cycle
    ]
    return anomaly


def _list_items(transaction: Transaction, kind: str) -> Iterator[Hashable]:
    """What it reads ("r") or writes, each with its key. To read a list is to read its items too."""
    for access in transaction.accesses:
        if (access.kind == "r") == (kind == "r"):
            inside = access.value if kind == "r" and isinstance(access.value, list) else []
            yield from ((hashable(access.key), hashable(x)) for x in [access.value, *inside])
