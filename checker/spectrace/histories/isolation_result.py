"""`linearizable --isolation`: runs the check, and presents its result as text, JSON and a diagram.

The input is a recorded history of database transactions, and the question is whether it satisfies
read committed, snapshot isolation or serializability. `check_isolation`, at the end of this file,
lets isolation/ search for an anomaly, the evidence of a violation. That is a read that nothing
explains, or a cycle of dependencies. The base class adds the list of what the log contains and the
verdict does not cover.
"""

from __future__ import annotations

import re
from collections import Counter
from itertools import groupby
from typing import TYPE_CHECKING, Any

from spectrace.core.interface.errors import Exit, UsageError, suggest_name
from spectrace.core.interface.reports import (
    Cause,
    NotChecked,
    Unchecked,
    Weight,
    format_count,
    format_seconds,
)
from spectrace.core.interface.runtime import TimeLimitExceeded, enforce_deadline, perf_counter
from spectrace.histories.accounted import INTERRUPTED, AccountedResult, format_row
from spectrace.histories.isolation.anomalies import (
    LEVELS,
    PREFIXES,
    PROCESS,
    READ_COMMITTED,
    REALTIME,
    SERIALIZABLE,
    SNAPSHOT_ISOLATION,
    Anomaly,
    split_level,
)
from spectrace.histories.isolation.any_initial import find_anomaly_from_any_start
from spectrace.histories.isolation.audit import Execution
from spectrace.histories.isolation.check import decide_level
from spectrace.histories.isolation.explanation import (
    encode_anomaly,
    explain_anomaly,
    format_anomaly,
    list_facts,
    name_transactions,
)
from spectrace.histories.isolation.runs import TooManyOrders
from spectrace.histories.isolation.transactions import (
    Transaction,
    abbreviate,
    find_tie,
    has_observed_write,
    key_text,
    list_sessions,
    read_transactions,
)
from spectrace.histories.objects import caveats
from spectrace.histories.objects.initial_values import InitialValues
from spectrace.histories.objects.operations import History, doubt
from spectrace.logs.api.text import Report, section

if TYPE_CHECKING:
    from spectrace.core.interface.diagrams import Diagram

STRICT = "strict-serializable"
TIME_LIMIT = "time limit reached"
SPELLINGS = {
    "serializability": SERIALIZABLE,
    "serialisable": SERIALIZABLE,
    "snapshot": SNAPSHOT_ISOLATION,
    "si": SNAPSHOT_ISOLATION,
    "rc": READ_COMMITTED,
    "strict-serializability": STRICT,
}
TITLES = {
    READ_COMMITTED: "read committed",
    SNAPSHOT_ISOLATION: "snapshot isolation",
    SERIALIZABLE: "serializability",
}


def parse_level(text: str | None) -> str | None:
    """Returns the standard name of an isolation level. Raises UsageError.

    For strict serializability it is None, as the ordinary search for a linearization checks that.
    """
    name = re.sub(r"[\s_]+", "-", (text or STRICT).strip().lower())
    prefix = next(filter(name.startswith, PREFIXES), "")
    base = name.removeprefix(prefix)
    name = prefix + SPELLINGS.get(base, base)
    names = [*(prefix + level for prefix in ("", *PREFIXES) for level in LEVELS), STRICT]
    if name not in names:
        listed = f"there are {', '.join(LEVELS)}, each also with {' or '.join(PREFIXES)} before it"
        raise UsageError(f"`{text}` is not an isolation level", suggest_name(name, names) or listed)
    return None if name == STRICT else name


def _commit(transaction: Transaction, lists: dict[str, list[Any]]) -> str:
    """Applies the writes of a transaction, and describes what they leave in their keys."""
    written = {}
    for kind, key, value in transaction.accesses:
        name = key_text(key)
        if kind == "append":
            lists.setdefault(name, []).append(value)
            written[name] = lists[name]
        elif kind == "w":
            written[name] = value
    return ", ".join(f"{name} = {abbreviate(value)}" for name, value in written.items())


class IsolationResult(AccountedResult):
    """The result of `linearizable` with an isolation level.

    Attributes:
        verdict: "accept", "reject", or "inconclusive" (a limit was reached, or nothing was read).
        isolation: the level that was checked.
        anomaly: why the history is rejected, if it is.
        reason: why the result is inconclusive, if it is.
        warnings: what else limits the verdict.
    """

    execution: Execution  # of an accepted history

    def __init__(self, history: History, transactions: list[Transaction], isolation: str) -> None:
        self.provisional = "accept"
        self.history = history
        self.isolation = isolation
        self.transactions = transactions
        self.outcomes = Counter(transaction.status for transaction in transactions)
        self.anomaly: Anomaly | None = None
        self.reason: str | None = None
        self.seconds = 0.0

    def list_order(self, with_states: bool = False) -> list[dict[str, Any]]:
        """The rows of the starts and commits that explain an accepted history."""
        order = [transaction for transaction, _ in groupby(self.execution.order)]
        commits = {transaction: n for n, transaction in enumerate(order)}
        rows = []
        lists: dict[str, list[Any]] = {}
        state = "initial"
        for n, t in enumerate(order):
            label = ", ".join(map(str, t.accesses)) if n == commits[t] else "take a snapshot"
            rows.append({"label": label, "place": t.place, "process": t.operation.process})
            if with_states:
                if n == commits[t]:
                    state = _commit(t, lists) or state
                rows[-1]["state"] = state
        return rows

    def _claim(self) -> str:
        _, base = split_level(self.isolation)
        title = self.isolation.removesuffix(base).replace("-", " ") + TITLES[base]
        if self.anomaly:
            return f"violates {title}: {self.anomaly.description} ({self.anomaly.name})"
        return self.reason or f"the history satisfies {title}"

    def _list_details(self) -> list[str]:
        counts = self.outcomes
        facts = [
            f"{counts['ok']:,} committed, {counts['fail']:,} aborted, {counts['info']:,} unknown"
        ]
        if self.reason == TIME_LIMIT:
            facts.append("it is quicker if transactions append to lists, or read what they write")
        if self.history.ignored:
            facts.append(f"{format_count(self.history.ignored, 'other line')} ignored")
        # An inferred edge need not exist at a weaker level, where writes may have another order.
        if anomaly := self.anomaly:
            is_open = any(x.is_inferred or x.kind in (PROCESS, REALTIME) for x in anomaly.cycle)
            if not is_open and anomaly.level != self.isolation:
                facts.append(f"{TITLES[anomaly.level]} forbids this, too")
            facts += list_facts(anomaly)
        size = format_count(counts.total(), "transaction")
        return [*facts, f"{size}, {format_seconds(self.seconds)}"]

    def report(self, verbose: bool = False) -> Report:
        report = self._make_report(self.isolation, self._claim(), self._list_details(), verbose)
        if anomaly := self.anomaly:
            report.body = format_anomaly(anomaly)
            report.place = anomaly.transactions[0].place
        elif self.explanation:
            report.body = section("an execution:", list(map(format_row, self.explanation)))
        return report

    @property
    def verdict_exit(self) -> int:
        return Exit.INTERRUPTED if self.reason == INTERRUPTED else super().verdict_exit

    def data(self) -> dict[str, Any]:
        return {
            "history": self.history.name,
            "isolation": self.isolation,
            "verdict": self.verdict,
            "reason": self.reason,
            "committed": self.outcomes["ok"],
            "aborted": self.outcomes["fail"],
            "unknown": self.outcomes["info"],
            "ignored": self.history.ignored,
            "seconds": round(self.seconds, 3),
            "totals": self._count_totals(),
            "guesses": self.history.guesses,
            "warnings": self.warnings,
            "not_checked": self.not_checked_data(),
            "anomaly": self.anomaly and encode_anomaly(self.anomaly),
            "audit": self.audit and self.audit._asdict(),
            "explanation": self.explanation,
        }

    def pictured(self) -> bool:
        return self.anomaly is not None

    def draw(self, form: str = "html") -> str:
        from spectrace.core.interface.diagrams import render_diagram

        return render_diagram(self._diagram(), form, self)

    def _diagram(self) -> Diagram:
        """Returns a diagram with a lane for each transaction and an arrow for each dependency."""
        from spectrace.core.interface.diagrams import (
            Diagram,
            DrawnStep,
            TakenMessage,
            TraceEvent,
            mark_failure,
        )

        report = self.report()
        if self.anomaly is None:
            rows = self.explanation or ()
            events = [TraceEvent(str(row["process"]), "action", row["label"]) for row in rows]
            drawn = list(map(DrawnStep, map(format_row, rows), events))
            return Diagram(report.files, report.claim, False, report.facts, steps=drawn)
        names = name_transactions(self.anomaly)
        cycle = self.anomaly.cycle
        steps = []
        # A cycle ends with its first transaction once more, so that the last arrow has a target.
        for i, transaction in enumerate([*names, *(edge.after for edge in cycle[-1:])]):
            name = names[transaction]
            arrow = None
            if cycle and i:
                edge = cycle[i - 1]
                key = "" if edge.kind in (PROCESS, REALTIME) else f" {key_text(edge.key)}"
                arrow = TakenMessage(edge.kind + key, names[edge.before], name, i)
            label = f"{name}: {', '.join(map(str, transaction.accesses))}"
            if i == len(names):
                label = f"{name} again: it would have to come before itself"
            event = TraceEvent(name, "action", arrow.text if arrow else name, arrow)
            steps.append(DrawnStep(label, event))
        return Diagram(
            report.files,
            report.claim,
            True,
            report.facts,
            processes=list(names.values()),
            steps=mark_failure(steps),
            why=explain_anomaly(self.anomaly),
            begin="the cycle" if cycle else "the transactions",
        )


def check_isolation(
    history: History,
    level: str,
    whole: bool,
    initial: InitialValues,
    started: float,
    deadline: float | None,
) -> IsolationResult:
    """Checks a history that has been read against an isolation level. Raises UsageError.

    whole: the user has confirmed that all transactions are on one store.
    initial: the values with which the keys begin. With `anything`, they are unknown.
    started, deadline: times of `perf_counter`.
    """
    transactions = read_transactions(history, whole)
    result = IsolationResult(history, transactions, level)
    order, _ = split_level(level)
    is_unordered = order == PROCESS and not list_sessions(transactions)
    if order == REALTIME:
        is_unordered = caveats.are_all_concurrent(history.operations)
    assumptions: list[str] = []
    try:
        with enforce_deadline(deadline):
            if initial.anything:
                found = find_anomaly_from_any_start(transactions, level, initial, deadline)
                evidence, result.reason, assumptions = found
            else:
                evidence = decide_level(transactions, level, initial, deadline)
        if isinstance(evidence, Anomaly):
            result.anomaly = evidence
        else:
            result.execution = evidence
    except TimeLimitExceeded:
        result.reason = TIME_LIMIT
    except KeyboardInterrupt:
        result.reason = INTERRUPTED
    except TooManyOrders as limit:
        result.reason = str(limit)
    if not any(access.kind == "r" for t in transactions for access in t.accesses):
        result.reason = "no committed transaction reads anything"
    if result.anomaly:
        result.provisional = "reject"
    elif result.reason:
        result.provisional = "inconclusive"
    keys = [access.key for t in transactions for access in t.accesses]
    # A doubt is an entry for the list of what the verdict does not cover, which `_settle`
    # completes.
    doubts = [doubt(Unchecked.ASSUMPTION, "initial", x) for x in assumptions]
    # Without real time, a reader may be ordered before all writers. A history that
    # reads only initial values is therefore accepted even if the store loses every write.
    if result.provisional == "accept" and not has_observed_write(transactions):
        reason = "no transaction reads a value that another one wrote"
        remedy = "let the clients read what they write"
        doubts.append(
            NotChecked(Unchecked.EVENT, "unobserved", reason, remedy, Weight.REMARK, Cause.VACUOUS)
        )
    if result.provisional == "accept" and is_unordered:
        reason = "no transaction follows another in time or within a session, as the level asks"
        doubts.append(doubt(Unchecked.ORDER, "order", reason))
    if result.provisional == "accept" and order == REALTIME and (tied := find_tie(transactions)):
        reason = "this transaction begins as its client's last one ends, so the two are concurrent"
        remedy = "log finer times, or check strong-session- as well"
        doubts.append(doubt(Unchecked.ORDER, "ties", reason, remedy, tied.place))
    result._settle(keys, initial, doubts)
    result.seconds = perf_counter() - started
    return result
