"""The result of `mutate`, as text and JSON.

A *mutant* is an accepted log with one small change, which validation should notice. The report has
a row for each kind of change, with these columns:

    rejected    the share of the mutants that validation rejects
    at it       the share of those rejections that are at the changed event
    within 3    the share that are at most three events after it
    same        accepted, as the change makes no difference to what the line means
    explained   accepted, as the changed log is another behaviour of the spec
    unread      accepted, as nothing reads the changed field

"same" and "explained" mutants are *equivalent*: no checker of this spec could reject them, so the
score leaves them out.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from spectrace.core.interface.errors import Exit
from spectrace.core.interface.reports import NotChecked, format_count, format_seconds
from spectrace.logs.api.text import Report, ReportedResult, section
from spectrace.logs.files.lines import json_text
from spectrace.logs.mutation.mutate import (
    NEAR_EVENTS,
    MutantOutcome,
    Score,
    group_scores,
)

# maximum rows of fields, and of examples
MAX_FIELDS = 15
MAX_EXAMPLES = 12

HEADER = (
    f"                mutants  rejected   at it  within {NEAR_EVENTS}   same  explained  unread"
)


@dataclass(repr=False, eq=False)
class Scores(ReportedResult):
    """How many changes of the logs were noticed, by kind, event and field."""

    provisional = "done"

    spec: str
    traces: list[str]
    binding: str | None
    seed: int
    count: int  # of lines
    seconds: float
    outcomes: list[MutantOutcome]
    untried: int = 0  # mutants that were left after Ctrl-C
    omissions: Sequence[NotChecked] = ()  # of the validation of the original log

    def __post_init__(self) -> None:
        if self.untried:
            self.provisional = "inconclusive"

    @property
    def verdict_exit(self) -> int:
        return Exit.INTERRUPTED if self.untried else super().verdict_exit

    @property
    def not_checked(self) -> list[NotChecked]:
        return list(self.omissions)

    def _fields(self) -> dict[tuple[str, str], Score]:
        changed = (outcome for outcome in self.outcomes if outcome.mutant.kind == "field")
        return group_scores(changed, lambda outcome: (outcome.title, outcome.mutant.field))

    def data(self) -> dict[str, Any]:
        kinds = group_scores(self.outcomes, lambda outcome: outcome.mutant.kind)
        events = group_scores(self.outcomes, lambda outcome: outcome.title)
        fields = self._fields()
        return {
            "spec": self.spec,
            "traces": self.traces,
            "binding": self.binding,
            "verdict": self.verdict,
            "not_checked": self.not_checked_data(),
            "seed": self.seed,
            "lines": self.count,
            "seconds": round(self.total or self.seconds, 3),
            "all": _total(self.outcomes).data(),
            "kinds": {k: s.data() for k, s in kinds.items()},
            "events": {k: s.data() for k, s in events.items()},
            "fields": [{"event": e, "field": f, **s.data()} for (e, f), s in fields.items()],
            "accepted": [
                outcome.data() for outcome in self.outcomes if outcome.status != "rejected"
            ],
            "farthest": [outcome.data() for outcome in self._farthest()],
        }

    def _farthest(self) -> list[MutantOutcome]:
        """Returns the mutants whose rejection is farthest from the change."""
        far = [
            outcome
            for outcome in self.outcomes
            if outcome.status == "rejected" and outcome.distance > NEAR_EVENTS
        ]
        return sorted(far, key=lambda outcome: -outcome.distance)[:MAX_EXAMPLES]

    # ── text ──

    def report(self, verbose: bool = False) -> Report:
        whole = _total(self.outcomes)
        share = f"{_percent(whole.rejected, whole.different)} of {whole.different:,}"
        claim = f"{share} mutants that are not equivalent are rejected"
        if self.untried:
            claim = f"interrupted with {self.untried:,} mutants of later lines left; so far {claim}"
        counts = f"{whole.rejected:,} of {whole.all:,} in all; {format_count(self.count, 'line')}"
        cost = f"{counts}, seed {self.seed}, {format_seconds(self.seconds)}"
        if verbose and self.seconds > 0.01:
            cost += f", {whole.all / self.seconds:,.0f} mutants/s"
        kinds = group_scores(self.outcomes, lambda outcome: outcome.mutant.kind)
        accepted = [o for o in self.outcomes if o.status != "rejected" and o.mutant.kind == "field"]
        body = [
            "",
            HEADER,
            *(_row(kind, score) for kind, score in kinds.items()),
            *section("fields whose changes are noticed least:", self._list_weak_fields()),
            *section("accepted, for example:", list(map(_example, _one_for_each_field(accepted)))),
            *section("rejected far from the change:", list(map(_example, self._farthest()))),
        ]
        files = ", ".join(self.traces)
        account = self.format_not_checked(verbose)
        return Report(self.spec, files, self.verdict, claim, [cost], body=body, not_checked=account)

    def _list_weak_fields(self) -> list[str]:
        weak = [
            (s.rejected / s.all, name, s)
            for name, s in self._fields().items()
            if s.rejected < s.all
        ]
        weak.sort(key=lambda x: x[:2])
        rows = [(f"{event}: {field}", score) for _, (event, field), score in weak[:MAX_FIELDS]]
        width = max((len(name) for name, _ in rows), default=0)
        return [f"{name:{width}}  {_summary(score)}" for name, score in rows]


def _total(outcomes: Iterable[MutantOutcome]) -> Score:
    return group_scores(outcomes, lambda _: None).get(None) or Score()


def _percent(part: int, whole: int) -> str:
    return f"{100 * part / whole:.1f}%" if whole else "none"


def _row(kind: str, s: Score) -> str:
    at, near = (_percent(s.within(n), s.rejected) for n in (0, NEAR_EVENTS))
    same, explained, unread = (s.counts[x] for x in ("same", "explained", "unread"))
    return (
        f"  {kind:12}{s.all:9,}{_percent(s.rejected, s.all):>10}{at:>8}{near:>10}"
        f"{same:7,}{explained:11,}{unread:8,}"
    )


def _summary(s: Score) -> str:
    rest = ", ".join(
        f"{s.counts[x]:,} {x}"
        for x in ("explained", "same", "unread", "inconclusive")
        if s.counts[x]
    )
    return f"{s.rejected:,} of {s.all:,} rejected, {rest}"


def _one_for_each_field(outcomes: list[MutantOutcome]) -> list[MutantOutcome]:
    """One outcome for each field, at most MAX_EXAMPLES."""
    first = {(outcome.title, outcome.mutant.field): outcome for outcome in reversed(outcomes)}
    in_order = sorted(first.values(), key=lambda outcome: (outcome.mutant.file, outcome.mutant.at))
    return in_order[:MAX_EXAMPLES]


def _example(outcome: MutantOutcome) -> str:
    m = outcome.mutant
    what = f"`{m.field}` {json_text(m.old)} → {json_text(m.new)}" if m.kind == "field" else m.kind
    result = f"rejected at {outcome.at}" if outcome.status == "rejected" else outcome.status
    return f"{outcome.place} ({outcome.title}): {what}: {result}"
