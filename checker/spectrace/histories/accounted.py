"""The base class of the results of `spectrace linearizable`, with and without `--isolation`.

A history is a log of clients' calls and replies, in a format that is largely guessed. ACCEPT would
mislead if, say, the field with the replies had never been read. So each result carries an
account: a list of `NotChecked` entries for whatever the log contains and the verdict does not
cover. The user can declare an entry as intended (`--not-checked field:node`, or in the log's
header).

This module gathers the entries, most of which come from objects/account.py and objects/caveats.py.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Any

from spectrace.core.interface.reports import (
    Account,
    DeclaredIn,
    NotChecked,
    Unchecked,
    format_count,
    mark_intended,
)
from spectrace.histories.objects.account import list_assumed, list_unused
from spectrace.histories.objects.caveats import list_changed_types, list_doubtful_keys, only_reads
from spectrace.histories.objects.dropped_replies import list_dropped_replies
from spectrace.histories.objects.initial_values import InitialValues
from spectrace.histories.objects.operations import History
from spectrace.histories.objects.unread import list_unread_fields
from spectrace.logs.api.text import Report, ReportedResult
from spectrace.logs.validation.audit import LogAudit

INTERRUPTED = "interrupted"  # the `reason` of a result after Ctrl-C


def format_row(row: dict[str, Any]) -> str:
    """An operation of an explanation, such as `3: write(1)  (history.edn:7)`."""
    client = "" if row["process"] is None else f"{row['process']}: "
    return f"{client}{row['label']}  ({row['place']})"


class AccountedResult(ReportedResult):
    """The result for a history, with what it has not checked."""

    history: History
    warnings: list[str]
    audit: LogAudit | None = None
    explanation: list[dict[str, Any]] | None = None
    intended: Sequence[str] = ()
    """The patterns of the entries that the user has declared with `--not-checked`."""

    @property
    def not_checked(self) -> list[NotChecked]:
        """The entries for what the history and the object contain, and the check has not used."""
        return self._mark(self._entries)

    def _mark(self, entries: Iterable[NotChecked]) -> list[NotChecked]:
        return mark_intended(entries, [*self.intended, *self.history.intended], DeclaredIn.FLAG)

    def _list_unread_fields(self) -> list[str]:
        """Returns the fields that were neither read nor declared, and may explain a rejection."""
        unread = (self._spell(x) for x in list_unused(self.history) if x.kind is Unchecked.FIELD)
        return sorted({entry.subject for entry in self._mark(unread) if not entry.is_excused})

    def _spell(self, entry: NotChecked) -> NotChecked:
        """Returns the entry with its field's name as the file spells it."""
        if entry.kind not in (Unchecked.FIELD, Unchecked.CLOCK):
            return entry
        return replace(entry, subject=self.history.spellings.get(entry.subject, entry.subject))

    def _settle(
        self, keys: list[Any], initial: InitialValues, doubts: Iterable[NotChecked] = ()
    ) -> None:
        """Computes the entries and the warnings. A subclass calls this once the verdict is known.

        keys: those that the history uses.
        doubts: further entries from the subclass.
        """
        history = self.history
        entries = [*history.omissions, *list_unread_fields(history, self.provisional)]
        entries += [*initial.list_unused(keys), *doubts, *list_assumed(history)]
        entries += list_doubtful_keys(keys)
        if self.provisional != "reject":
            entries += list_dropped_replies(history)
            entries += list_changed_types(history)
        self.warnings = [entry.warning for entry in entries if entry.warning]
        # `list_unused` has a generic entry for all that was not read. An `Account` keeps what is
        # supplied and not used, so a specific entry with the same subject replaces the generic one.
        account = Account()
        for entry in list_unused(history) if self.provisional != "reject" else ():
            account.supply(entry)
        for entry in entries:
            account.use(entry.kind, entry.subject)
        self._entries = list(map(self._spell, dict.fromkeys([*entries, *account.list_unused()])))

    def _count_totals(self) -> dict[str, int]:
        """Counts all operations, and the dropped ones, which cannot affect the verdict: they
        failed, or are reads with an unknown outcome."""
        history = self.history
        lost_reads = sum(not op.known and only_reads(op) for op in history.operations)
        operations = len(history.operations) + history.failed
        return {"operations": operations, "dropped": history.failed + lost_reads}

    def _make_report(self, spec: str, claim: str, details: list[str], verbose: bool) -> Report:
        if audit := self.audit:
            answered = format_count(audit.total_steps, "answered operation")
            details = [*details, f"audited: {audit.steps:,} of {answered} replayed"]
        if self.provisional == "accept":
            totals = self._count_totals()
            operations = format_count(totals["operations"], "operation")
            dropped = f"{totals['dropped']:,} of {operations} dropped"
            details = [*details, "; ".join([dropped, *self.history.guesses])]
        # A warning that belongs to an entry is printed with that entry, and not a second time.
        repeated = {entry.warning for entry in self._entries}
        claim = self.describe_gaps() or claim
        warnings = [warning for warning in self.warnings if warning not in repeated]
        report = Report(spec, self.history.name, self.verdict, claim, details, warnings)
        report.not_checked = self.format_not_checked(verbose)
        return report
