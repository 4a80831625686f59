"""Presents an anomaly as text and as JSON. A cycle looks like this write skew:

    T1 -rw-> T2  T1 read x without the write of T2
    T2 -rw-> T1  T2 read y without the write of T1

An edge is *inferred*, and marked with `*`, if it rests on an order of two writes that no read
shows.
"""

from __future__ import annotations

import re
from typing import Any

from spectrace.histories.isolation.anomalies import PROCESS, REALTIME, Anomaly
from spectrace.histories.isolation.transactions import Transaction, key_text
from spectrace.logs.api.text import section

REASONS = {
    "ww": "{after} wrote {key} after {before} did",
    "wr": "{after} read what {before} wrote to {key}",
    "rw": "{before} read {key} without the write of {after}",
    PROCESS: "one client ran {before} and later {after}",
    REALTIME: "{before} ended before {after} began",
}
# What is printed after a transaction, by its status.
OUTCOMES = {"ok": "", "fail": ", aborted", "info": ", outcome unknown"}
OPEN_ORDER = "* No read shows the order of these writes, but every other order also gives a cycle."


def name_transactions(anomaly: Anomaly) -> dict[Transaction, str]:
    """Names them T1, T2, and so on."""
    return {t: f"T{i}" for i, t in enumerate(dict.fromkeys(anomaly.transactions), 1)}


def explain_anomaly(anomaly: Anomaly) -> list[str]:
    names = name_transactions(anomaly)
    if not anomaly.cycle:
        # Without a cycle, `explanation` is a template for these two names and the details.
        first, last = (names[anomaly.transactions[i]] for i in (0, -1))
        return [anomaly.explanation.format(first, last, *anomaly.details)]
    lines = []
    for edge in anomaly.cycle:
        before, after = names[edge.before], names[edge.after]
        reason = REASONS[edge.kind].format(before=before, after=after, key=key_text(edge.key))
        lines.append(f"{before} -{edge.kind}-> {after}  {reason}{' *' if edge.is_inferred else ''}")
    if any(edge.is_inferred for edge in anomaly.cycle):
        lines.append(OPEN_ORDER)
    return lines


def format_anomaly(anomaly: Anomaly) -> list[str]:
    """The sections of a report."""
    rows = []
    for transaction, name in name_transactions(anomaly).items():
        rows.append(f"{name}  {transaction.place}{OUTCOMES[transaction.status]}")
        rows += [f"      {access}" for access in transaction.accesses]
    heading = "why:"
    if anomaly.cycle:
        heading = "shortest cycle:" if anomaly.is_shortest else "a short cycle:"
    return section(heading, explain_anomaly(anomaly)) + section("transactions:", rows)


def list_facts(anomaly: Anomaly) -> list[str]:
    """The lines below the verdict."""
    if anomaly.name == "garbage-read":
        return ["if a register began with this value, give --initial or --any-initial"]
    counts = ", ".join(f"{count:,} {name}" for name, count in anomaly.counts.most_common())
    return [f"anomalies: at least {counts}"] if anomaly.counts.total() > 1 else []


def encode_anomaly(anomaly: Anomaly) -> dict[str, Any]:
    names = name_transactions(anomaly)
    return {
        "name": anomaly.name,
        "elle_name": re.sub(r"^G-(single|nonadjacent)", r"\g<0>-item", anomaly.name),
        "description": anomaly.description,
        "explanation": explain_anomaly(anomaly),
        "counts": dict(anomaly.counts) or {anomaly.name: 1},
        "transactions": [
            {
                "name": name,
                "place": t.place,
                "status": t.status,
                "value": [*map(list, t.accesses)],
            }
            for t, name in names.items()
        ],
        "cycle": [
            {
                "from": names[e.before],
                "to": names[e.after],
                "kind": e.kind,
                "key": e.key,
                "inferred": e.is_inferred,
            }
            for e in anomaly.cycle
        ],
    }
