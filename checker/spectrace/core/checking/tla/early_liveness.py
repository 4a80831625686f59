"""Looks for violations of liveness in a part of a TLA+ model's graph: its first states, or walks.

temporal.py looks for a lasso in the complete graph. `PartialCheck` does the same on the first
states of a long search (../early_liveness.py), or on the graph that the steps of some random walks
form. `WalkLiveness` pauses a simulation now and then to pass it a batch of walks, within a share of
the time.

Fairness is a formula over ENABLED, which is evaluated on the spec and not on the edges. So a
missing edge cannot make a cycle look fair, and a lasso in a part of the graph is one of the whole
graph. Finding none says nothing.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import nullcontext, suppress
from dataclasses import replace
from itertools import pairwise

from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded, raise_if_stopped
from spectrace.core.base.errors import BindError, Disagreement
from spectrace.core.base.exits import StopCause
from spectrace.core.base.limits import Limits
from spectrace.core.base.not_checked import Unchecked, leave_to_check
from spectrace.core.base.temporal.formulas import And, Formula
from spectrace.core.base.temporal.tableau import FormulaTooLarge
from spectrace.core.checking.early_liveness import GRACE_SECONDS, OVERRUN, TimeShare, shorten_end
from spectrace.core.checking.tla.conclusion import TlaConclusion
from spectrace.core.checking.tla.graphs import ModelGraph, PartialGraph, ReferenceGraph
from spectrace.core.checking.tla.temporal import Claims, TemporalCheck, TemporalOutcome
from spectrace.core.checking.walk_options import WalkOptions
from spectrace.core.engines.native.liveness.formula_search import FormulaSearch
from spectrace.core.engines.python.tla import TlaSearchResult
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.report.units import format_count
from spectrace.core.tla.replay import Behaviour, ReplayError
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator, Step
from spectrace.core.tla.semantics.values import State
from spectrace.core.tla.vacuity.fairness import is_safety, list_doubtful_fairness

BATCH_STATES = 5_000  # of the walks that are joined into one graph
LEAST_SECONDS = 3.0  # that the checks of walks may take in all, however short these are
DUE_SECONDS = 0.5  # walks are paused only when the share of the time has grown to this
FIRST_WALKS = 50  # of a simulation without an end; they are checked at once

TakeWalk = Callable[[], Behaviour | None]  # returns a further walk, if any


class PartialCheck(TemporalCheck):
    """A check of the temporal properties on a part of the graph.

    `end` is its deadline on the clock `perf_counter`, which may be moved between searches.
    Evaluation errors in properties are left to the check of the whole graph, unless
    `reports_errors` is set. Its searches raise TimeLimitExceeded, MemoryLimitExceeded and
    KeyboardInterrupt.
    """

    # A search that these have stopped leaves a partial graph, which is checked all the same.
    accepted_stops = ("states", "depth", "exit")

    def __init__(
        self,
        evaluator: Evaluator,
        limits: Limits,
        end: float | None,
        reports_errors: bool = False,
        is_for_walks: bool = False,
    ) -> None:
        super().__init__(evaluator, limits, threads=1)
        self.end = end
        self._reports_errors = reports_errors
        self.is_possible = False
        """Has the model temporal properties, and could they all be translated in time?"""
        if not self.model.temporal_properties:
            return
        with (
            nullcontext() if reports_errors else suppress(BindError),
            suppress(EvaluationError, TimeLimitExceeded, MemoryLimitExceeded),
            self._within_limits(),
            self.evaluator.session(),
        ):
            translate = self._translate_all if is_for_walks else self._translate_liveness
            self._fairness, self._properties = translate()
            self.is_possible = True

    def search_first_states(self, may_compile: bool) -> TlaConclusion | None:
        """Searches within the limits on states and depth, and returns a lasso there, if any.

        may_compile: whether to try the native engine before the Python evaluator.
        """

        # With None in place of a finished search, the graph's builder explores the states itself.
        def search() -> TemporalOutcome:
            claims = self._fairness, self._properties
            if may_compile:
                from spectrace.core.engines.native.tla.heap import NotCompilable

                with suppress(NotCompilable):
                    return self._find_lasso(self._build_native_graph(None), *claims)
            return self._find_lasso(self._build_reference_graph(None), *claims)

        return self._conclude(search) if self.is_possible and self.rule.has_fixed_graph else None

    def search_walks(self, walks: Sequence[Behaviour]) -> TlaConclusion | None:
        """Returns a lasso that takes only steps of these walks, if there is one."""
        graph = ReferenceGraph(_join_walks([walk.states for walk in walks]), self.translator)
        found = self._conclude(lambda: self._find_lasso(graph, self._fairness, self._properties))
        return found or self._conclude(lambda: self._find_bad_start(graph))

    def _find_bad_start(self, graph: ModelGraph) -> TemporalOutcome:
        """Checks properties such as `[](P => []Q)` without the fairness, which needs a cycle.

        If every finite behaviour has a fair continuation, that cannot undo their violation. TLC,
        for which errors are reported, does not look for these.
        """
        properties = [x for x in self._properties if is_safety(x[0].term)]
        is_open = self.model.fairness and properties and not self._reports_errors
        if not is_open or list_doubtful_fairness(self.model):
            return TemporalOutcome()
        failure = self._find_lasso(graph, And(()), properties).failure
        return TemporalOutcome(failure and replace(failure, ignores_fairness=True))

    def _conclude(self, search: Callable[[], TemporalOutcome]) -> TlaConclusion | None:
        """Runs a search, and returns its failure as a conclusion; None if it has none to report.

        `catch_stops` turns a limit or Ctrl-C into an outcome. Here that is raised again.
        """
        outcome = self.catch_stops(search)
        raise_if_stopped(outcome.stopped_by)
        if not self._is_reported(outcome):
            return None
        return TlaConclusion(
            Result(Verdict.UNKNOWN),
            outcome.failure,
            caveats=outcome.caveats,
            fairness=outcome.reasons,
        )

    def _is_reported(self, outcome: TemporalOutcome) -> bool:
        failure = outcome.failure
        return failure is not None and (self._reports_errors or failure.kind == "temporal_property")

    def _find_lasso(
        self, built: ModelGraph, fairness: Formula, properties: Claims
    ) -> TemporalOutcome:
        """Returns the first failure of a property that is to be reported, or an empty outcome."""
        graph = PartialGraph(built, self.translator)
        finder = FormulaSearch(graph, fairness)
        for each, formula in self._list_formulas(built, properties):
            self.current = each
            try:
                with suppress(FormulaTooLarge, EvaluationError), self._within_limits():
                    outcome = self._check(graph, finder, fairness, formula)
                    if outcome and self._is_reported(outcome):
                        return outcome
            except ReplayError as error:
                # With a VIEW, or with effects that bear on the property, a lasso of the graph need
                # not be a behaviour. Otherwise this is a bug.
                if not (self.model.view or each in self.rule.obstacles):
                    raise Disagreement(f"a lasso is wrong: {error}") from None
        return TemporalOutcome()


def _join_walks(walks: Sequence[Sequence[State]]) -> TlaSearchResult:
    """Returns the graph of the steps of these walks, in which equal states are one node."""
    initial = dict.fromkeys(states[0] for states in walks)
    visited = list(initial | dict.fromkeys(state for states in walks for state in states))
    numbers = {state: number for number, state in enumerate(visited)}
    edges: list[list[tuple[int, Step]]] = [[] for _ in visited]
    parents = dict.fromkeys(initial, -1)  # the first predecessor, which gives a state's depth
    for states in walks:
        for before, after in pairwise(states):
            edges[numbers[before]].append((numbers[after], Step(after)))
            parents.setdefault(after, numbers[before])
    return TlaSearchResult(states=visited, parents=list(parents.values()), edges=edges)


class WalkLiveness:
    """Checks the walks of a simulation, in batches, as far as its share of the time goes.

    The share (`TimeShare`) is a fixed fraction of the time since the start. What the checks have
    not yet `spent` of it is `available`. A batch is given up after OVERRUN times its allowance.

    The walker asks `is_due` now and then, and if so calls `pause`. At its end it calls `conclude`.
    Both get a function that returns the next unchecked walk.
    """

    def __init__(self, evaluator: Evaluator, options: WalkOptions, end: float | None) -> None:
        evaluator = evaluator.copy(quiet=True)
        evaluator.model = replace(evaluator.model, view=None)  # walks have whole states
        self.end = end
        self.found: TlaConclusion | None = None
        self.is_interrupted = False
        self._share = TimeShare()
        first_end = shorten_end(end, OVERRUN * LEAST_SECONDS)
        self._check = PartialCheck(
            evaluator, options.limits, first_end, options.full_liveness, is_for_walks=True
        )
        # `full_liveness` is for `spectrace tlc`. With a number of walks, it checks all of them,
        # however long that takes.
        self.checks_all = options.full_liveness and options.traces is not None
        self._is_sample = not options.full_liveness
        self._checked = 0  # walks
        self._first_walks = FIRST_WALKS if options.traces is None else 0

    def is_due(self) -> bool:
        is_start = self._checked < self._first_walks and self._share.spent < LEAST_SECONDS
        return self._check.is_possible and (is_start or self._share.available >= DUE_SECONDS)

    def pause(self, take: TakeWalk) -> bool:
        """Checks some of the walks so far. Returns whether the walks should end."""
        self._check_walks(take, self.end, is_last=False)
        return self.found is not None or self.is_interrupted

    def conclude(self, conclusion: TlaConclusion, take: TakeWalk) -> None:
        """Adds a lasso to the conclusion of the walks, or says how many were checked."""
        if conclusion.failure or not self._check.is_possible:
            return
        result = conclusion.result
        if not self.is_interrupted:
            is_late = result.stopped_by in (StopCause.TIME, StopCause.INTERRUPT)
            end = shorten_end(None, GRACE_SECONDS) if is_late else self.end
            self._check_walks(take, end, is_last=True)
        if self.found:
            result.stopped_by = None
            conclusion.adopt_lasso(self.found)
            return
        if self.is_interrupted:
            result.stopped_by = StopCause.INTERRUPT
        formulas = self._check.model.temporal_properties
        names = {each.name: each.location.place for each in formulas}
        if self._is_sample:
            reason = "checked only on some of the walks"
            for name, place in names.items():
                result.omit(leave_to_check(Unchecked.PROPERTY, name, place, reason))
        walks = format_count(self._checked, "walk")
        conclusion.caveats = (f"{', '.join(names)}: no lasso in {walks}",)

    def _check_walks(self, take: TakeWalk, end: float | None, is_last: bool) -> None:
        """Checks batches until a lasso is found, or the walks or the available time run out.

        is_last: the simulation has ended, so what is left of LEAST_SECONDS may be used too.
        """
        share = self._share
        try:
            while not self.found:
                seconds = max(share.available, LEAST_SECONDS - share.spent)
                may_go_on = (seconds > 0 or self.checks_all) if is_last else self.is_due()
                if not may_go_on:
                    return
                batch_end = shorten_end(end, OVERRUN * max(seconds, LEAST_SECONDS))
                self._check.end = end if self.checks_all else batch_end
                with share.spending():
                    walks = self._take_batch(take)
                    if not walks:
                        return
                    self.found = self._check.search_walks(walks)
                self._checked += len(walks)
        except TimeLimitExceeded, MemoryLimitExceeded:
            return
        except KeyboardInterrupt:
            self.is_interrupted = True

    def _take_batch(self, take: TakeWalk) -> list[Behaviour]:
        """Takes the next walks to check, up to about BATCH_STATES states.

        The first batches are small, since the evaluator may be slow on this model.
        """
        walks: list[Behaviour] = []
        states = 0
        # Each batch makes the number of checked walks at most about four times as large.
        while states < BATCH_STATES and len(walks) <= 3 * self._checked and (taken := take()):
            walks.append(taken)
            states += taken.level
        return walks
