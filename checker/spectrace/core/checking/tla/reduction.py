"""Searches a TLA+ model with a symmetry that spectrace has found by itself.

core/tla/reduction/ finds the sets of model values, such as `Node = {n1, n2, n3}`, in which the text
of the model is symmetric. Some conditions cannot be decided from the text, such as that a CHOOSE
among nodes has only one candidate. So the model is searched with guards inserted, which raise an
evaluation error where such a condition is false.

An error may therefore be a guard's or the user's. It is the user's if the model without guards has
it at the same point. Otherwise the sets that are to blame are given up, and the search starts again
with fewer, and in the end with none.

A declared SYMMETRY gets the same guards. If one fails, and a state is seen to behave unlike its
permutation, the search goes on without that SYMMETRY. If no such state is found, the SYMMETRY may
well be right, and dropping it could cost hours. It is then used, and listed as not checked.

Temporal properties are checked on the orbits (orbits.py). A long plain search calls `run_if_faster`
by itself (switching.py).

The search stores the first state that it finds of each orbit, and not a canonical form. So its
counterexamples are behaviours of the model as it is written.
"""

from __future__ import annotations

from contextlib import suppress
from copy import copy

from spectrace.core.base.deadline import MemoryLimitExceeded, enforce_limits, memory_limit
from spectrace.core.base.errors import BindError, Disagreement, UsageError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.meter import Meter
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.tla.audit_symmetry import Screen, SymmetryAudit
from spectrace.core.checking.tla.conclusion import TlaConclusion
from spectrace.core.checking.tla.search import ModelSearch
from spectrace.core.checking.tla.symmetry_sample import OVERHEAD, SymmetrySample
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.tla.reduction.sets import MAX_UNFOLDING, SymmetricSets, count_permutations
from spectrace.core.tla.replay import Behaviour, Failure, Inspector, ReplayError, rehearse
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.order import Order
from spectrace.core.tla.semantics.symmetry import GuardFailedAhead, NeedsAllStates
from spectrace.core.tla.semantics.values import State

NO_SETS = "no set of model values, strings or numbers is left to permute"
SAMPLE_UNITS = 4_000  # of work, for each use of the sample before the search
SUSPECT_TURNS = 6
# A search that may be given up at its very end must gain so much that it adds only a fifth then.
RISKY_GAIN = 5 * OVERHEAD
PERMUTATION_COST = 1 / 12  # of trying one on a new value, relative to a cheap transition
REFUTING_UNITS = 20_000  # for looking for a state that refutes a declared SYMMETRY


class ReducedSearch:
    """A `ModelSearch` with `--reduce`. Its conclusion refers to the model without guards."""

    def __init__(
        self,
        opened: OpenModel,
        options: SearchOptions,
        end: float | None,
        texts: list[str] | None = None,
    ) -> None:
        """texts: the order of the strings before any search, if one has begun."""
        self._opened = opened
        self._options = options
        self._end = end
        # Computed strings are ordered by their first appearance. A plain search may follow, and
        # must not find those of the attempts before it.
        texts = opened.evaluator.order.list_texts() if texts is None else texts
        self._evaluator = opened.evaluator.copy(order=Order(texts))
        self._inspector = Inspector(opened.model, self._evaluator)
        self.has_searched = False
        # States of the user's model with their levels, first those in which a guard has failed.
        self._suspects: list[tuple[State, int]] = []

    def run(self) -> TlaConclusion:
        """Searches the model with `--reduce`. Raises UsageError or AuditError."""
        if self._options.ray or self._options.depth_first:
            raise UsageError("--reduce cannot be combined with --ray or --depth-first")
        conclusion = TlaConclusion(Result(Verdict.UNKNOWN, generated_states=0))
        with conclusion.catch_limits():
            return self._analyse_and_search()
        return conclusion

    def run_if_faster(self, found: list[State], share: float) -> TlaConclusion | None:
        """Searches with the proved symmetry if that pays, and else returns None.

        It never searches the plain model, and leaves a SYMMETRY that is not proved as it is.

        found: a sample of the states of a plain search, which has this share of its work left.
        """
        try:
            with enforce_limits(self._end, memory_limit(self._options.limits.setup_memory)):
                sets = SymmetricSets(self._evaluator.copy(quiet=True))
                if self._bound_gain(sets) * share < OVERHEAD:
                    return None
                sample = SymmetrySample(sets, SAMPLE_UNITS, found)
                sample.screen()
        except MemoryLimitExceeded:  # which the plain search may stay within
            return None
        conclusion = None
        while conclusion is None and self._choose_faster(sets, sample, share):
            conclusion = self._try_sets(sets)
        return conclusion

    def _bound_gain(self, sets: SymmetricSets) -> int:
        """Without this search, temporal properties would not even use the declared SYMMETRY."""
        chosen = sets.choose()
        if self._opened.model.temporal_properties:
            return count_permutations(chosen)
        return sets.compute_gain(chosen) if sets.adds_permutations(chosen) else 1

    def _choose_faster(self, sets: SymmetricSets, sample: SymmetrySample, share: float) -> bool:
        """Shrinks the sets until they are worth their cost. Returns whether any are."""
        while (chosen := sets.choose()) and (most := self._bound_gain(sets)) > 1:
            gain = sample.estimate_gain(chosen) * most / max(1, sets.compute_gain(chosen))
            if gain * share >= OVERHEAD + most * PERMUTATION_COST:
                may_unfold = self._opened.model.temporal_properties and most > MAX_UNFOLDING * gain
                may_fail = may_unfold or sets.make_guarded_model(chosen).may_fail
                return gain >= RISKY_GAIN or not may_fail
            if not sets.adds_permutations(chosen):
                break
            sets.shrink()
        return False

    def _analyse_and_search(self) -> TlaConclusion:
        plain = ModelSearch(self._opened, self._options, self._end)
        if not self._opened.model.actions:
            return plain.run()
        try:
            with enforce_limits(self._end, memory_limit(self._options.limits.setup_memory)):
                sets = SymmetricSets(self._evaluator.copy(quiet=True))
                if sets.choose() or (sets.doubt and self._may_refute()):
                    sample = SymmetrySample(sets, SAMPLE_UNITS)
                    sample.screen()
                    self._suspects = [(sets.restore(x), level) for x, level in sample.states]
        except EvaluationError:  # in the SYMMETRY, which the search reports
            return plain.run()
        conclusion = None
        while conclusion is None and sets.choose():
            conclusion = self._try_sets(sets)
        if sets.doubt and self._may_refute() and (refuted := self._refute_declared()):
            return self._search_without_declared(refuted[0])
        conclusion = conclusion or plain.run()
        result = conclusion.result
        result.obstacles = sets.list_obstacles() or ([] if result.reduced else [NO_SETS])
        model = self._opened.model
        is_listed = model.temporal_properties or any(
            x.cause is Cause.SYMMETRY for x in result.omissions
        )
        if model.symmetry and sets.doubt and conclusion.holds and not is_listed:
            reason = f"it is used, but not proved: {sets.doubt}"
            remedy = "add --no-symmetry"
            place = model.symmetry.location.place
            result.omit(
                NotChecked(
                    Unchecked.STATES,
                    "SYMMETRY",
                    reason,
                    remedy,
                    Weight.REMARK,
                    Cause.SYMMETRY,
                    place,
                )
            )
        return conclusion

    def _may_refute(self) -> bool:
        return self._inspector.is_repeatable() and not self._opened.model.temporal_properties

    def _refute_declared(self) -> list[NotChecked]:
        """Finds a reason to search without the declared SYMMETRY, which is not proved.

        The audit takes any failure of a permuted state for an asymmetry. If the state itself fails
        too, that shows none, but the search must still not miss the failure.
        """
        findings = self._audit_suspects()
        if not findings:
            return []
        failing = replace(findings[0], reason="it is not proved, and could hide a failure")
        return self._audit_suspects(self._passes_checks) or [failing]

    def _audit_suspects(self, screen: Screen | None = None) -> list[NotChecked]:
        audit = SymmetryAudit(self._inspector, Meter(REFUTING_UNITS), screen)
        return audit.run(self._suspects, self._end)

    def _passes_checks(self, state: State, image: State, level: int) -> bool:
        inspector = Inspector(replace(self._opened.model, initial_properties=()), self._evaluator)
        return inspector.check_last(Behaviour(state)) is None

    def _search_without_declared(self, finding: NotChecked) -> TlaConclusion:
        """Removes the SYMMETRY from the opened model, so that the report does not claim it."""
        opened = self._opened
        opened.model = opened.evaluator.model = replace(opened.model, symmetry=None)
        conclusion = ReducedSearch(opened, self._options, self._end).run()
        obstacle = f"the SYMMETRY is left out, as {finding.reason} ({finding.place})"
        conclusion.result.obstacles.append(obstacle)
        return conclusion

    def _try_sets(self, sets: SymmetricSets) -> TlaConclusion | None:
        """The conclusion of a reduced search, or None if it has made `sets` give some up."""
        chosen = sets.choose()
        self.has_searched = True
        guarded = copy(self._opened)
        guarded.model = sets.make_guarded_model(chosen)
        guarded.evaluator = self._evaluator.copy(model=guarded.model)
        try:
            conclusion = ModelSearch(guarded, self._options, self._end).run()
        except GuardFailedAhead as ahead:
            self._give_up(sets, [sets.restore(ahead.state)], ahead.error)
            return None
        except (NeedsAllStates, BindError) as error:  # a guard can hide the form of an action
            sets.give_up_all(f"a temporal property needs all states, since {error}")
            return None

        if sets.adds_permutations(chosen) and (findings := _list_asymmetries(conclusion.result)):
            sets.give_up_all(sets.restore_text(findings[0]))
            return None
        failure = conclusion.failure
        path = failure.behaviour.states if failure and failure.behaviour else []
        states = list(map(sets.restore, path))
        if failure and failure.error:
            conclusion.failure = self._reproduce_error(states, failure.error)
            if conclusion.failure is None:
                self._give_up(sets, states, failure.error)
                return None
        elif failure:
            self._restore_terms(conclusion, states, guarded.model)
        may_restart = conclusion.result.stopped_by not in (StopCause.TIME, StopCause.INTERRUPT)
        if may_restart and not sets.check_strings(sets.order, has_failed=bool(failure)):
            return None
        # The postconditions and the report are still to come.
        for text in sets.list_computed(sets.order):
            self._opened.evaluator.order.rank(text)
        self._opened.evaluator.context.registers = guarded.evaluator.context.registers
        conclusion.deepest = [(sets.restore(x), level) for x, level in conclusion.deepest]
        if sets.adds_permutations(chosen):
            conclusion.result.reduced = True
            conclusion.symmetric_sets = tuple(map(sets.describe, chosen))
        return conclusion

    def _give_up(self, sets: SymmetricSets, states: list[State], error: EvaluationError) -> None:
        """Drops the sets whose guard has failed in the last of these states."""
        # One permutation may not show the difference, so that state has several turns.
        self._suspects[:0] = [(x, len(states)) for x in states[-1:] * SUSPECT_TURNS]
        sets.give_up(error)

    def _reproduce_error(self, states: list[State], error: EvaluationError) -> Failure | None:
        """Returns the same error at the same point of the model without guards, or else None."""
        for prefix in (states, states[:-1]):  # it is in the last state, or in the step to it
            with suppress(ReplayError), rehearse(self._evaluator):
                found = self._inspector.find_failure(prefix)
                path = found.behaviour.states if found.behaviour else []
                if found.error and _identify(found.error) == _identify(error) and path == states:
                    return found
        return None

    def _restore_terms(self, found: TlaConclusion, states: list[State], guarded: Model) -> None:
        """Gives a violation or deadlock the user's unguarded formula and actions."""
        from spectrace.core.checking.tla.temporal import replay_lasso

        failure = found.failure
        assert failure
        try:
            if failure.formula and failure.behaviour and failure.behaviour.loop is not None:
                loop = failure.behaviour.loop
                outcome = replay_lasso(self._evaluator, failure.formula.name, states, loop)
                found.failure, found.fairness = outcome.failure, outcome.reasons
                return
            with rehearse(self._evaluator):
                behaviour = self._inspector.replay(states)
        except (ReplayError, EvaluationError) as error:
            raise Disagreement(f"--reduce has found a counterexample, but {error}") from None
        originals = dict(zip(guarded.properties, self._opened.model.properties, strict=True))
        formula = originals[failure.formula] if failure.formula else None
        found.failure = replace(failure, behaviour=behaviour, formula=formula)


def _identify(error: EvaluationError) -> tuple[str, str | None]:
    return error.text, error.place


def _list_asymmetries(result: Result) -> list[str]:
    """What the audit has found against the symmetry, such as an error that no guard covers."""
    # Until `complete_search` has run, only the audit lists states as not checked.
    entries = [entry for entry in result.omissions if entry.kind is Unchecked.STATES]
    entries.sort(key=lambda entry: entry.place is None)
    return [f"{x.reason} ({x.place})" if x.place else x.reason for x in entries]
