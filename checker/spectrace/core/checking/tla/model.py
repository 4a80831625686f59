"""A TLA+ module with its configuration as a `CheckedModel`, which `check` and `simulate` use.

A check calls `search`, `complete` and `report`, in this order. `end` is always the deadline.

../interface.py says what each method is for. They pass the work on to search.py (reduction.py and
switching.py for a proved symmetry), early_liveness.py, walks.py and swarm.py.

`opened` has the model and its reference evaluator. An evaluator has state, above all the registers
of `TLCSet`. So a copy from before the search, `_pristine`, serves for whatever has to start afresh.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from copy import copy
from functools import partial
from typing import TYPE_CHECKING

from spectrace.core.base.errors import SpecErrors, UsageError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.limits import Progress
from spectrace.core.base.not_checked import Cause, Fix, Weight
from spectrace.core.base.stops import recording_bugs
from spectrace.core.checking.interface import CheckedModel, Discovery, SwarmFailure
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.tla.conclusion import TlaConclusion
from spectrace.core.checking.tla.search import ModelSearch, complete_search
from spectrace.core.checking.tla.switching import Switch, Switched, may_switch
from spectrace.core.engines.results import Result, Trace, Verdict
from spectrace.core.models.loading.tla import OpenModel, reject_unsupported
from spectrace.core.models.loading.tla_options import TlaOptions
from spectrace.core.report.tla.account import UNTESTED_SYMMETRY
from spectrace.core.report.tla.check import TlaReport
from spectrace.core.tla.effects import EffectRule
from spectrace.core.tla.replay import Inspector, ReplayError, is_level, rehearse, silence
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Formula, Model
from spectrace.core.tla.semantics.symmetry import Canonicalizer
from spectrace.core.tla.semantics.terms import Term, walk
from spectrace.core.tla.semantics.values import State

if TYPE_CHECKING:
    from spectrace.core.checking.walk_options import WalkOptions
    from spectrace.core.engines.native.swarm.crew import Pace

HINT_SECONDS = 10.0  # of a search, after which it looks for a symmetry to suggest


class TlaModel(CheckedModel[TlaConclusion]):
    """A model whose assumptions hold. It is searched or walked only once, as that sets registers.

    watched: the expressions whose values are shown along traces.

    dropped: the properties that `opened` lacks because they are known to fail.
    """

    def __init__(
        self, opened: OpenModel, watched: Mapping[str, Term], dropped: tuple[str, ...] = ()
    ) -> None:
        self.opened = opened
        self.watched = watched
        self.name = opened.model.name
        self.actions = {action.name for action in opened.model.actions}
        self.has_liveness = bool(opened.model.temporal_properties)
        self._dropped = dropped
        self._inspector = Inspector(opened.model, opened.evaluator)
        self._pristine = opened.evaluator.copy(quiet=True)

    def flags(self) -> list[str]:
        return [*self.opened.options.flags(), "--engine", "compiled"]

    # ── search ──

    def search(self, options: SearchOptions, end: float | None) -> TlaConclusion:
        def run(options: SearchOptions) -> TlaConclusion:
            if options.reduce:
                from spectrace.core.checking.tla.reduction import ReducedSearch

                return ReducedSearch(self.opened, options, end).run()
            switch = Switch(self.opened, options, end) if may_switch(options) else None
            try:
                if options.suggests_flags and options.symmetry:
                    return self._search_with_hint(options, end, switch)
                return ModelSearch(self.opened, options, end, switch).run()
            except Switched as switched:
                return switched.conclusion

        # `_PERIODIC` in a configuration names a formula that is evaluated now and then meanwhile.
        if self.opened.model.periodic is None:
            return run(options)
        from spectrace.core.checking.tla.periodic import PeriodicCheck

        return PeriodicCheck(self.opened.evaluator).accompany(run, options)

    def _search_with_hint(
        self, options: SearchOptions, end: float | None, switch: Switch | None
    ) -> TlaConclusion:
        """Searches, and looks for a symmetry to suggest once HINT_SECONDS have passed.

        The hint is shown at once with the progress, and again in the report.
        """
        hint: str | None = None  # None before the one attempt, and "" if that has found nothing
        errors: dict[str, str] = {}

        def watch(progress: Progress) -> None:
            nonlocal hint
            if switch and switch.has_failed:  # so `--reduce` would not help
                hint = ""
            if hint is None and progress.seconds >= HINT_SECONDS and not progress.note:
                from spectrace.core.checking.tla.symmetry_hint import suggest_symmetry

                hint = ""
                with recording_bugs(errors, "hint"):
                    hint = suggest_symmetry(self.opened.model, end)
                progress = replace(progress, note=f"hint: {hint}" if hint else "")
            if options.progress:
                options.progress(progress)

        conclusion = ModelSearch(self.opened, replace(options, progress=watch), end, switch).run()
        result = conclusion.result
        result.advice = "; ".join(filter(None, [result.advice, hint]))
        result.internal_errors.update(errors)
        return conclusion

    def complete(
        self, conclusion: TlaConclusion, options: SearchOptions, end: float | None
    ) -> TlaConclusion:
        if conclusion.holds and (self.opened.model.view or self.opened.model.symmetry):
            with conclusion.catch_limits():
                self._look_behind_merging(conclusion, options, end)
        if self.opened.model.init is not None:
            complete_search(self.opened.evaluator, conclusion, options.limits, end)
        if conclusion.holds and self.opened.model.symmetry and not options.audit:
            conclusion.result.omit(UNTESTED_SYMMETRY)
        # No step was taken, perhaps because of a condition that is false whatever the state.
        if conclusion.holds and not conclusion.result.depth:
            self.opened.check_constant_conditions()
        return conclusion

    def _look_behind_merging(
        self, conclusion: TlaConclusion, options: SearchOptions, end: float | None
    ) -> None:
        from spectrace.core.checking.tla import merged_states

        result = conclusion.result
        if self.opened.model.symmetry and options.audit and not self._inspector.is_repeatable():
            merged_states.audit_plain_symmetry(self._pristine, conclusion, options.audit, end)
        if not result.hidden and any(
            x.cause is Cause.SYMMETRY and x.is_gap for x in result.omissions
        ):
            plain = copy(self.opened)
            plain.evaluator = self._pristine.copy(quiet=True)
            plain.model = plain.evaluator.model = replace(
                self.opened.model, symmetry=None, swaps=(), temporal_properties=()
            )
            orbit = 1 + len(Canonicalizer(self._pristine).permutations)
            merged_states.search_without_symmetry(plain, orbit, conclusion, options, end)
        if conclusion.holds:
            merged_states.adopt_hidden(self._inspector, conclusion, options, end)

    def with_algorithms(self, options: SearchOptions) -> TlaModel | None:
        is_stale = any(x.translation == "stale" for x in self.opened.model.algorithms)
        if self.opened.options.pluscal or not is_stale:
            return None
        from spectrace.core.checking.tla.assumptions import check_assumptions

        # If it does not fit the configuration, the entry for the algorithm stays a gap.
        with suppress(SpecErrors, UsageError):
            translated = replace(self.opened.options, pluscal="algorithm")
            opened = OpenModel(translated, symmetry=options.symmetry, deadlock=options.deadlock)
            check_assumptions(opened, options.limits, may_compile=options.engine != "python")
            return TlaModel(opened, {text: opened.parse(text) for text in options.watch})
        return None

    def drop_failure(self, conclusion: TlaConclusion) -> TlaModel:
        """Returns a fresh model without the property that has failed, so that a check can go on.

        If the failure has no formula, the check for deadlocks is switched off instead.
        """
        assert conclusion.failure
        formula = conclusion.failure.formula
        dropped = (*self._dropped, formula.name) if formula else self._dropped
        model = _drop_properties(self.opened.model, dropped)
        return self._restart(model if formula else replace(model, check_deadlock=False), dropped)

    def drop_safety(self, name: str) -> TlaModel:
        """Returns the model without the safety part of a property; its temporal part stays."""
        model = _drop_properties(self.opened.model, [name])
        model = replace(model, temporal_properties=self.opened.model.temporal_properties)
        return self._restart(model, (*self._dropped, name))

    def _restart(self, model: Model, dropped: tuple[str, ...]) -> TlaModel:
        """Returns a `TlaModel` for a changed model, with the registers from before the search.

        It also makes that the model of this object's `_pristine`.
        """
        opened = copy(self.opened)
        opened.model = self._pristine.model = model
        opened.evaluator = self._pristine.copy()
        return TlaModel(opened, self.watched, dropped)

    def report(self, conclusion: TlaConclusion, options: SearchOptions) -> Result:
        """Makes the result of a search. Raises BindError for an unsupported operator."""
        model = self.opened.model
        evaluator = silence(self.opened.evaluator)
        reporter = partial(
            TlaReport,
            model,
            evaluator,
            failure=conclusion.failure,
            threads=conclusion.threads,
            limits=options.limits,
            watched=self.watched,
            caveats=conclusion.caveats,
            fairness=conclusion.fairness,
            deepest=conclusion.deepest,
            untaken=conclusion.untaken,
            symmetric_sets=conclusion.symmetric_sets,
        )
        warnings = [*model.warnings, *conclusion.result.warnings]
        result = conclusion.result.with_(
            reporter=reporter, warnings=warnings, printed=self.opened.printed
        )
        fix = Fix("give `spectrace check` the flag", ("--no-symmetry",))
        found = (
            replace(x, fix=fix) if x.cause is Cause.SYMMETRY and x.is_gap else x
            for x in result.omissions
        )
        result.omissions = [*model.omissions, *found]
        failure = conclusion.failure
        if failure is None:
            if self.has_liveness:
                # Random walks claim nothing about liveness.
                weight = Weight.GAP if result.stopped_by == StopCause.EFFECTS else Weight.REMARK
                result.omit(
                    *(replace(x, weight=weight) for x in EffectRule(model).list_not_checked())
                )
            return result
        result.verdict = Verdict.DEADLOCK if failure.kind == "deadlock" else Verdict.VIOLATED
        result.audit = None
        if failure.error:
            reject_unsupported(failure.error)
            result.verdict = Verdict.SPEC_FAULT
            result.message = failure.error.text
            result.place = failure.error.place
        elif failure.formula:
            result.property = failure.formula.name
        if failure.behaviour:
            from spectrace.core.report.tla.traces import ShownBehaviour

            shown = ShownBehaviour(model, evaluator, failure.behaviour)
            result.trace = shown.trace(failure.error.text if failure.error else None)
        return result

    # ── lassos before a search is complete ──

    def find_lasso(self, options: SearchOptions, end: float) -> TlaConclusion | None:
        from spectrace.core.checking.tla.early_liveness import PartialCheck

        check = PartialCheck(self._pristine, options.limits, end)
        return check.search_first_states(may_compile=options.engine != "python")

    def adopt_lasso(self, conclusion: TlaConclusion, found: TlaConclusion) -> TlaConclusion:
        conclusion.adopt_lasso(found)
        return conclusion

    # ── random walks ──

    def walk_natively(
        self, options: WalkOptions, end: float | None
    ) -> tuple[TlaConclusion, Sequence[Trace]] | None:
        from spectrace.core.checking.tla.walks import walk_natively

        return walk_natively(self._inspector, options, end)

    def walk_with_reference(
        self, options: WalkOptions, end: float | None
    ) -> tuple[TlaConclusion, Sequence[Trace]]:
        from spectrace.core.checking.tla.walks import walk_with_reference

        return walk_with_reference(self._inspector, options, end)

    # ── the walks beside a search ──

    def pack(self) -> Callable[[], TlaModel] | None:
        """Returns a picklable function that loads the model again, in the process of the walks.

        Returns None if the steps write files or depend on chance or registers, or if a property
        reads the depth of a state, `TLCGet("level")`.
        """
        if self.opened.options.allow_writes or not self._inspector.is_repeatable():
            return None
        model = self.opened.model
        properties = [each.term for each in (*model.invariants, *model.action_properties)]
        if any(map(is_level, walk(properties))):  # a walk reaches a state later than the search
            return None
        options = replace(self.opened.options, on_print=None)
        return partial(_reload, options, model.check_deadlock, self._dropped)

    def run_swarm(
        self, options: WalkOptions, pace: Pace, on_draft: Callable[[SwarmFailure], None]
    ) -> SwarmFailure | None:
        from spectrace.core.checking.tla.swarm import ModelSwarm

        walks = ModelSwarm(self.opened.model, silence(self.opened.evaluator), options, pace)
        # A draft is a counterexample that is not fully minimised yet.
        states = walks.run(lambda draft: on_draft(SwarmFailure(walks.result.swarm, draft)))
        return SwarmFailure(walks.result.swarm, states) if states else None

    def confirm_walk(self, content: Sequence[State]) -> Discovery | None:
        """Replays the states of a walk's failure; returns None if they show none here.

        That can happen if the files have changed since the search read them.
        """

        model = self.opened.model
        evaluator = Evaluator(model)  # that of the search is in use
        try:
            with rehearse(evaluator):
                failure = Inspector(model, evaluator).find_failure(content)
        except ReplayError:
            return None
        claim = "no action is enabled"
        if failure.error:
            claim = failure.error.text
        elif failure.formula:
            claim = f"{failure.formula.name} is violated"
        return Discovery(failure, claim, len(failure.behaviour.steps) if failure.behaviour else 0)

    def adopt_walk(self, conclusion: TlaConclusion, discovery: Discovery) -> TlaConclusion:
        adopted = TlaConclusion(conclusion.result, discovery.failure, conclusion.threads)
        return replace(adopted, symmetric_sets=conclusion.symmetric_sets)


def _reload(options: TlaOptions, deadlock: bool, dropped: Collection[str]) -> TlaModel:
    opened = OpenModel(options, symmetry=False, deadlock=deadlock)
    opened.model = _drop_properties(opened.model, dropped)
    return TlaModel(opened, {})


def _drop_properties(model: Model, names: Collection[str]) -> Model:
    def keep_others(formulas: tuple[Formula, ...]) -> tuple[Formula, ...]:
        return tuple(formula for formula in formulas if formula.name not in names)

    return replace(
        model,
        invariants=keep_others(model.invariants),
        initial_properties=keep_others(model.initial_properties),
        action_properties=keep_others(model.action_properties),
        temporal_properties=keep_others(model.temporal_properties),
        postconditions=keep_others(model.postconditions),
        constant_conditions=(),  # a false one would hide the failures that have been found
    )
