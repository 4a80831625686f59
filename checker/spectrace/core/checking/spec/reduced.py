"""The searches of `check --reduce`: first for safety, then for liveness and refinement.

Safety allows more reduction than the properties of whole behaviours do. So it is decided as if the
spec had none of those, and that result stands even if the second search meets a limit. A symbolic
search runs in a portfolio with both (rival.py).
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.spec.conclusion import SpecConclusion
from spectrace.core.checking.spec.rival import Race
from spectrace.core.checking.spec.search import SHORTENING_STATES, run_search
from spectrace.core.engines.reduction.sharing import SharedWork
from spectrace.core.engines.refinement import refinements_to_check
from spectrace.core.engines.results import Progress, Result, Verdict
from spectrace.core.report.text.verdicts import describe_safety, list_beyond_safety
from spectrace.core.sizing import widening
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import ErrorKind
from spectrace.core.spec.typed.operators.table import FALSE


def search_reduced(
    instance: Instance,
    options: SearchOptions,
    end: float | None,
    on_safety: Callable[[SpecConclusion], None] = lambda _: None,
) -> SpecConclusion:
    """Checks all properties of an instance. `on_safety` gets a pass that is not the last."""
    # The diagrams know no refinement, whose failure would come before one of liveness.
    raced = replace(instance, temporal=(), refinements=()) if instance.refinements else instance
    with Race(raced, options, end) as race:
        return _search_twice(instance, race, on_safety)


def _search_twice(
    instance: Instance, race: Race, on_safety: Callable[[SpecConclusion], None]
) -> SpecConclusion:
    options, end = race.options, race.end
    remaining = list_beyond_safety(instance)
    safety_part = replace(instance, temporal=(), refinements=()) if remaining else instance
    shared = SharedWork(is_wanted=bool(instance.temporal) and not instance.refinements)
    first = race.run(
        lambda own: run_search(safety_part, own, end, shared),
        only_safety=bool(remaining),
    )
    if instance.refinements:
        race.stop()
    elif not remaining or first is race.verdict:
        return first
    safety = first.result
    if safety.verdict is not Verdict.HOLDS:
        if refinements_to_check(instance, safety):
            # The first states may refute one, and that comes before this result.
            if safety.verdict is not Verdict.UNKNOWN:
                states = min(SHORTENING_STATES, options.limits.max_states or SHORTENING_STATES)
                options = replace(options, limits=replace(options.limits, max_states=states))
            second = _check_unreduced(instance, options, end)
            if second.result.verdict is not Verdict.UNKNOWN:
                return second
        return _restore_properties(first, instance)
    on_safety(first)
    if options.progress:
        note = describe_safety(instance, safety, options.deadlock)
        note += f".\nStill to check: {', '.join(remaining)}."
        counts = safety.distinct_states, safety.transitions, 0, safety.depth
        options.progress(Progress(*counts, 0.0, 0, note=note, is_safe=True))
    if instance.refinements:
        second = _check_unreduced(instance, options, end)
    else:
        second = race.run(lambda own: _check_liveness(instance, first, own, end, shared))
    if second is race.verdict:
        return second
    return replace(second, result=_join_results(safety, second.result))


def _check_liveness(
    instance: Instance,
    first: SpecConclusion,
    options: SearchOptions,
    end: float | None,
    shared: SharedWork,
) -> SpecConclusion:
    """Checks the temporal properties alone, since the others would keep more states apart."""
    safety = first.result
    shared.is_wanted = False
    part = instance
    if safety.distinct_states >= (widening.TRIAL.max_states or 0):  # a trial has measured the sizes
        part = widening.with_capacities_of(instance, first.instance)
    options = replace(options, deadlock=False, witnesses=())
    part = replace(part, terminal=FALSE, model=replace(part.model, terminal=None))
    if not options.strict:  # which fails for a vacuous property, and only this search finds one
        part = replace(part, properties=())
    second = run_search(part, options, end, shared)
    result = second.result
    result.fired = safety.fired | {name: count for name, count in result.fired.items() if count}
    result.witness_traces = safety.witness_traces
    if not options.strict:
        result.omit(*safety.omissions)
    return _restore_properties(replace(second, shown=second.shown or first.shown), instance)


def _check_unreduced(
    instance: Instance, options: SearchOptions, end: float | None
) -> SpecConclusion:
    conclusion = run_search(instance, replace(options, reduce=False), end)
    conclusion.result.obstacles = [f"{instance.refinements[0].name} needs the full state graph"]
    return conclusion


def _restore_properties(conclusion: SpecConclusion, whole: Instance) -> SpecConclusion:
    """Gives the instances of a conclusion the properties that its search has left out."""

    def restore(part: Instance) -> Instance:
        bound = widening.with_capacities_of(whole, part)
        # The actions stay, since a trace refers to the unique names of their choices.
        return replace(bound, actions=part.actions, vars=part.vars)

    shown = conclusion.shown and restore(conclusion.shown)
    if conclusion.instance.model.ignores_forgeries:  # which `--all` must not go on with
        instance = widening.with_capacities_of(whole, conclusion.instance)
        return replace(conclusion, instance=instance, shown=shown)
    return replace(conclusion, instance=restore(conclusion.instance), shown=shown)


def _join_results(safety: Result, second: Result) -> Result:
    """The verdict of the second search, with the findings and the cost of both."""
    if second.error_kind is ErrorKind.NETWORK_FULL:  # of messages that the first one has dropped
        return second
    has_passed = second.verdict is Verdict.HOLDS
    is_larger = safety.engine != "symbolic" and safety.distinct_states > second.distinct_states
    counted = safety if has_passed and is_larger else second
    is_sampled = second.audit and not (safety.audit and safety.audit.complete)
    phases = safety.seconds | second.seconds
    return second.with_(
        safety=safety if second.safety is None else second.safety,
        distinct_states=counted.distinct_states,
        transitions=counted.transitions,
        depth=counted.depth,
        audit=safety.audit if is_sampled else second.audit,
        advice=second.advice or safety.advice,
        witnesses=safety.witnesses | second.witnesses,
        obstacles=list(dict.fromkeys(safety.obstacles + second.obstacles)),
        unreduced=safety.unreduced,
        internal_errors=safety.internal_errors | second.internal_errors,
        seconds={x: safety.seconds.get(x, 0.0) + second.seconds.get(x, 0.0) for x in phases},
        cpu_seconds=safety.cpu_seconds + second.cpu_seconds,
        peak_memory_bytes=max(safety.peak_memory_bytes, second.peak_memory_bytes),
    )
