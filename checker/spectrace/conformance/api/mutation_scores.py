"""The result of `mutate`, as text and JSON."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from spectrace.base.command_result import CommandResult
from spectrace.conformance.api.text import truncate
from spectrace.conformance.mutation.mutate import (
    NEAR_EVENTS,
    MutantOutcome,
    Score,
    group_scores,
)

# maximum rows of fields, and of examples
MAX_FIELDS = 15
MAX_EXAMPLES = 12


class Scores(CommandResult):
    """How many changes of the logs were noticed, by kind, event and field."""

    verdict = "done"

    def __init__(
        self,
        spec: str,
        traces: list[str],
        binding: str | None,
        seed: int,
        lines: int,
        seconds: float,
    ) -> None:
        self.spec = spec
        self.traces = traces
        self.binding = binding
        self.seed = seed
        self.count = lines
        self.seconds = seconds
        self.outcomes: list[MutantOutcome] = []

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
            "seed": self.seed,
            "lines": self.count,
            "seconds": round(self.total or self.seconds, 3),
            "all": _total(self.outcomes).data(),
            "kinds": {k: s.data() for k, s in kinds.items()},
            "events": {k: s.data() for k, s in events.items()},
            "fields": [{"event": e, "field": f, **s.data()} for (e, f), s in fields.items()],
            "accepted": [outcome.data() for outcome in self.outcomes if outcome.is_ != "rejected"],
            "farthest": [outcome.data() for outcome in self._farthest()],
        }

    def _farthest(self) -> list[MutantOutcome]:
        far = [
            outcome
            for outcome in self.outcomes
            if outcome.is_ == "rejected" and outcome.distance > NEAR_EVENTS
        ]
        return sorted(far, key=lambda outcome: -outcome.distance)[:MAX_EXAMPLES]

    # ── text ──

    def lines(self) -> list[str]:
        whole = _total(self.outcomes)
        rate = f", {whole.all / self.seconds:,.0f} mutants/s" if self.seconds > 0.01 else ""
        out = [
            f"{self.spec}, {', '.join(self.traces)}: {_percent(whole.rejected, whole.different)} "
            f"of {whole.different:,} mutants "
            f"that are not equivalent are rejected",
            f"  {whole.rejected:,} of {whole.all:,} in all; {self.count:,} lines, "
            f"seed {self.seed}, {self.seconds:.1f} s{rate}",
            "",
            f"  {'':12}{'mutants':>9}{'rejected':>10}{'at it':>8}{f'within {NEAR_EVENTS}':>10}"
            f"{'same':>7}{'explained':>11}{'unread':>8}",
        ]
        out += [
            _row(k, s)
            for k, s in group_scores(self.outcomes, lambda outcome: outcome.mutant.kind).items()
        ]
        weak = sorted(
            ((s.rejected / s.all, k, s) for k, s in self._fields().items() if s.rejected < s.all),
            key=lambda x: x[:2],
        )
        if weak:
            wide = max(len(f"{e}: {f}") for _, (e, f), _ in weak[:MAX_FIELDS])
            out += ["", "fields whose changes are noticed least:"]
            out += [f"  {f'{e}: {f}':{wide}}  {_summary(s)}" for _, (e, f), s in weak[:MAX_FIELDS]]
        return [truncate(x) for x in out + self._examples()]

    def _examples(self) -> list[str]:
        accepted = [
            outcome
            for outcome in self.outcomes
            if outcome.is_ != "rejected" and outcome.mutant.kind == "field"
        ]
        out: list[str] = []
        for title, examples in (
            ("accepted, for example:", _one_for_each_field(accepted)),
            ("rejected far from the change:", self._farthest()),
        ):
            out += (
                ["", title, *(f"  {_example(outcome)}" for outcome in examples)] if examples else []
            )
        return out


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
    return sorted(first.values(), key=lambda outcome: (outcome.mutant.file, outcome.mutant.at))[
        :MAX_EXAMPLES
    ]


def _example(outcome: MutantOutcome) -> str:
    import msgspec

    m = outcome.mutant
    what = m.kind
    if m.kind == "field":
        old, new = (msgspec.json.encode(x).decode() for x in (m.old, m.new))
        what = f"`{m.field}` {old} → {new}"
    return f"{outcome.place} ({outcome.title}): {what}: " + (
        f"rejected at {outcome.at}" if outcome.is_ == "rejected" else outcome.is_
    )
