"""Audits the `holds` of a native search.

The reference interpreter runs the plain instance: no symmetry, no reduction, no guessed capacities.
Each state that it reaches must satisfy the properties and be represented among the stored states.
"""

from __future__ import annotations

from contextlib import suppress
from random import Random
from typing import TYPE_CHECKING

from spectrace.auditing.budget import Budget, deadline
from spectrace.auditing.disagreement import disagreement
from spectrace.auditing.reference import Path, ReferenceSearch, Refuted
from spectrace.auditing.stored import StoredStates
from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.core.semantics.interpreter import EvaluationError
from spectrace.core.semantics.meter import Meter, WorkLimitExceeded
from spectrace.core.typed.ir import ErrorKind
from spectrace.engines.results import AuditSummary, Limits, Result, Verdict
from spectrace.sizing import widening

if TYPE_CHECKING:
    from spectrace.core.typed.instance import Instance, Transition
    from spectrace.engines.native.run import Exploration

# The duration of a search is estimated from its counts, so that the audit is the same in every run.
SECONDS_PER_TRANSITION = 3e-9
SECONDS_PER_WORD = 10e-9  # of each successor

PHASES = 3  # breadth first, walks, stored states: each gets this part of the budget
# the budget is stretched by this much if the whole instance can then be compared
FINISHING_FACTOR = 2
UNITS_PER_SAMPLE = 50  # the least work that a stored state causes
MAX_SAMPLE = 1 << 20
MIN_WALK_STEPS = 20
SEED = 0


def audit_search(
    instance: Instance, exploration: Exploration, result: Result, budget: Budget, limits: Limits
) -> Result:
    """The result with a summary of its audit. Raises AuditError."""
    words = exploration.compiled.layout.words
    units = budget.units(result.transitions * (SECONDS_PER_TRANSITION + SECONDS_PER_WORD * words))
    audit = SearchAudit(widening.with_unlimited_capacities(instance), exploration, result, units)
    try:
        audit.run(limits)
    except Refuted as refuted:
        raise disagreement(audit.instance, refuted, "the search") from None
    except KeyboardInterrupt:
        return result.with_(verdict=Verdict.UNKNOWN, stopped_by="interrupt", exhaustive=False)
    return result.with_(audit=audit.summary(), warnings=[*result.warnings, *audit.warnings])


class SearchAudit(ReferenceSearch):
    """A reference search that also compares what it reaches with the states and counts of a native
    search.
    """

    def __init__(
        self, plain: Instance, exploration: Exploration, result: Result, units: float
    ) -> None:
        super().__init__(plain, Meter(units), exploration.deadlock)
        self.result = result
        self.units = units
        self.stored = StoredStates(exploration, self.meter)
        self.warnings: list[str] = []
        self._end = exploration.end
        self._walks = 0
        self._sampled = 0
        self._liveness = False
        self._stopped_by: str | None = None

    def run(self, limits: Limits) -> None:
        """Raises Refuted."""
        try:
            with (
                enforce_limits(deadline(self.units, self._end), memory_limit(limits.max_memory)),
                suppress(WorkLimitExceeded),
                self.meter.running(),
            ):
                if self.result.viewed:
                    self._run_viewed()
                else:
                    self._run_phases()
        except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
            self._stopped_by = limit.kind
        try:
            self.stored.check_recorded()
        except TimeLimitExceeded:
            self._stopped_by = "time"
            return
        if self.complete and not self.result.viewed:
            self._compare_counts()

    def summary(self) -> AuditSummary:
        return AuditSummary(
            states=len(self.checked),
            depth=self.depth,
            walks=self._walks,
            sampled=self._sampled,
            complete=self.complete,
            liveness=self._liveness,
            stopped_by=self._stopped_by,
        )

    def on_state(self, path: Path) -> None:
        # Under a view, only the stored state of each view is expanded.
        expanded = path.previous is None or (path.depth == 1 and not path.from_start)
        if expanded or not self.result.viewed:
            self.stored.record(path)

    def on_cut(self, path: Path) -> None:
        if self.result.exhaustive:
            raise path.refute(
                "the bound cuts this state, though the search calls itself exhaustive"
            )

    def on_error(self, path: Path, action: Transition, error: EvaluationError) -> None:
        # The reduction drops useless messages, so they do not count against a declared capacity.
        if not (self.result.reduced and error.kind is ErrorKind.NETWORK_FULL):
            super().on_error(path, action, error)

    def _run_phases(self) -> None:
        share = self.units / PHASES
        self.search(pause_at=share)
        if not self.complete and self._can_finish():
            self.meter.limit = self.units * FINISHING_FACTOR
            self.search(pause_at=self.meter.limit - 2 * share)
        if self.complete:
            self._compare_liveness()
            return
        self.meter.limit = max(self.units, self.meter.spent + share)
        self._check_witnesses()
        self._expand_sample(until=(self.meter.spent + self.meter.limit) / 2)
        self._walk_until_stopped()

    def _run_viewed(self) -> None:
        """A view may lose states, so a violation among those is a warning about the view and no
        disagreement.
        """
        try:
            self._check_witnesses()
            self._expand_sample(until=self.units / PHASES)
            self.search(pause_at=2 * self.units / PHASES)
            if not self.complete:
                self._walk_until_stopped()
        except Refuted as refuted:
            if refuted.trace is None or not (refuted.from_start or refuted.trace.steps):
                raise
            self.warnings.append(f"the view hides a violation: without it, {refuted.finding}")

    def _can_finish(self) -> bool:
        """Would the breadth-first search end within the budget, judging by the share of the stored
        states that it has met?
        """
        expected = self.meter.spent * self.result.distinct_states / max(1, self.stored.recorded)
        return expected < self.units

    def _check_witnesses(self) -> None:
        for state in self.stored.witnesses():
            self.check_state(Path(state, from_start=False))
        self._require_witnesses("in the state that the search gives as its witness")

    def _require_witnesses(self, where: str) -> None:
        for prop in self.instance.properties:
            if prop.kind == "reachable" and prop.name not in self.witnessed:
                raise Refuted(f"{prop.name} is false {where}")

    def _expand_sample(self, until: float) -> None:
        count = int(min(MAX_SAMPLE, 1 + (until - self.meter.spent) / UNITS_PER_SAMPLE))
        for state in self.stored.sample(max(1, count)):
            path = Path(state, from_start=False)
            if not self.check_state(path):
                raise path.refute("this stored state is outside the bound")
            for _ in self.expand(path):
                pass
            self._sampled += 1
            if self.meter.spent >= until:
                return

    def _walk_until_stopped(self) -> None:
        random = Random(SEED)
        max_steps = max(MIN_WALK_STEPS, 2 * self.result.depth)
        while self.meter.limit < float("inf") or not self._walks:
            self._walks += 1
            self.meter.spend(1)
            self.walk(random, max_steps)

    def _compare_liveness(self) -> None:
        """Compares the verdicts that need the whole graph.

        Each builds it again, so they get a budget of their own.
        """
        self._require_witnesses("in every reachable state")
        if not (self.instance.temporal or self.instance.refines_fairly):
            return
        from spectrace.engines.python.graph_checks import check_graph

        self.meter.limit = self.meter.spent + FINISHING_FACTOR * self.units
        verdict = check_graph(
            self.instance, Result(Verdict.HOLDS, cut=self.result.cut, excluded=self.result.excluded)
        )
        if verdict.verdict is Verdict.VIOLATED:
            raise Refuted(f"{verdict.property} is violated", verdict.trace)
        if verdict.stopped_by == "interrupt":
            raise KeyboardInterrupt
        self._liveness = verdict.verdict is Verdict.HOLDS
        if verdict.stopped_by in ("time", "memory"):
            self._stopped_by = verdict.stopped_by

    def _compare_counts(self) -> None:
        result = self.result
        if result.reduced:
            return
        if self.stored.recorded != result.distinct_states:
            raise Refuted(
                f"{self.stored.recorded:,} of the {result.distinct_states:,} stored states are "
                "reachable"
            )
        if not result.symmetry and self.transitions != result.transitions:
            raise Refuted(f"there are {self.transitions:,} transitions, not {result.transitions:,}")
