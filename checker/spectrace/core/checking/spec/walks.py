"""The random walks of `simulate` through an instance of a `.spec` file.

There are three kinds: plain walks in machine code, a swarm of walks that vary their weights
(swarm.py), and plain walks by the slow reference interpreter (../reference_walks.py).

Where a spec leaves the size of a number or collection open, the instance has a guessed capacity. A
walk that overflows one has found no bug, so the walks are repeated with larger capacities.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial

from spectrace.core.base.deadline import TimeLimitExceeded, enforce_limits, memory_limit
from spectrace.core.base.errors import UnsupportedError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.checking.options import shorten_limits
from spectrace.core.checking.reference_walks import RandomWalks, WalkFailure, remove_cycles
from spectrace.core.checking.simulation_result import Walks
from spectrace.core.checking.spec.conclusion import SpecConclusion
from spectrace.core.checking.spec.initial_states import draw_initial, sample_initial
from spectrace.core.checking.walk_options import NO_START, WalkOptions
from spectrace.core.engines.results import Limits, Result, Trace, Verdict
from spectrace.core.engines.vacuity import IDLE, MAY_BE_IDLE
from spectrace.core.models.spec.machine import SpecMachine
from spectrace.core.report.names import TraceNamer
from spectrace.core.sizing.exploring import reporting_unsupported
from spectrace.core.sizing.widening import explore_with_widening, has_overflowed
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import LoweredRefinement

Walked = tuple[SpecConclusion, Sequence[Trace]]
Attempt = Callable[[Instance, WalkOptions, float | None], tuple[Instance, Result, Sequence[Trace]]]


def walk_natively(instance: Instance, options: WalkOptions, end: float | None) -> Walked | None:
    """Takes random walks in machine code; None if that cannot represent the instance.

    A swarm has no other engine, so for one it raises UnsupportedError instead.
    """
    if options.swarm:
        return _note_idle_states(_run_swarm(instance, options, end), options, end)
    with suppress(UnsupportedError):
        return _repeat_with_widening(_attempt_natively, instance, options, end)
    return None


def walk_with_reference(instance: Instance, options: WalkOptions, end: float | None) -> Walked:
    return _repeat_with_widening(_attempt_with_reference, instance, options, end)


def walk_with_late_messages[W: Walked | None](
    walk: Callable[[Instance, WalkOptions, float | None], W],
    instance: Instance,
    options: WalkOptions,
    end: float | None,
) -> W:
    """Takes walks in which a discarded message can still arrive, if it becomes useful again."""
    if not instance.discarded_messages:
        return walk(instance, options, end)
    from spectrace.core.checking.spec import discards

    revived: frozenset[str] = frozenset()
    with suppress(TimeLimitExceeded):  # the walks then report the limit
        revived, _ = discards.find_revived(instance, end)
    walked = walk(discards.deliver_late(instance, revived) if revived else instance, options, end)
    found: Walked | None = walked
    if found and revived and found[0].has_failure:
        found[0].result.advice = discards.explain_late(revived)
    return walked


def _run_swarm(instance: Instance, options: WalkOptions, end: float | None) -> Walked:
    """Runs a swarm of walks, and keeps a long one as the only sample trace."""
    from spectrace.core.checking.spec.swarm import InstanceSwarm
    from spectrace.core.engines.native.swarm.crew import Pace

    swarm = InstanceSwarm(instance, options, Pace(options.threads, end))
    result = swarm.run_past_hang()
    samples = Walks(int(swarm.hunt.deepest is not None), lambda _: swarm.build_sample())
    return _conclude(swarm.instance, result, samples)


def _repeat_with_widening(
    attempt: Attempt, instance: Instance, options: WalkOptions, end: float | None
) -> Walked:
    traces: Sequence[Trace] = ()
    reported = instance

    def walk(instance: Instance, _limits: Limits, _is_trial: bool) -> Result:
        nonlocal traces, reported
        reported, result, traces = attempt(instance, options, end)
        return result

    instance, result = explore_with_widening(instance, shorten_limits(options.limits, end), walk)
    walked = _conclude(reported if reported.draws else instance, result, traces)
    return _note_idle_states(walked, options, end)


def _note_idle_states(walked: Walked, options: WalkOptions, end: float | None) -> Walked:
    conclusion, traces = walked
    if options.deadlock and conclusion.result.trace is None and conclusion.instance.may_idle:
        from spectrace.core.checking.spec.idle_states import add_idle_states

        conclusion = add_idle_states(conclusion, None, end)
    result = conclusion.result
    result.omissions = [x for x in result.omissions if x not in (IDLE, MAY_BE_IDLE)]
    return conclusion, traces


def _conclude(instance: Instance, result: Result, traces: Sequence[Trace]) -> Walked:
    namer = TraceNamer(instance)
    instance = restore_refinements(instance, result)
    return SpecConclusion(result, instance), Walks(len(traces), lambda n: namer.trace(traces[n]))


def restore_refinements(instance: Instance, result: Result) -> Instance:
    """A violation is explained with the abstract instance, which walks do without."""
    model = instance.model
    if not (result.property in [x.name for x in model.refinements] and result.trace):
        return instance
    properties = tuple(x for x in model.properties if not isinstance(x, LoweredRefinement))
    instances = {name: replace(x, view=()) for name, x in model.instances.items()}
    model = replace(model, properties=properties, instances=instances)
    bound = bind(model, instance.name, instance.sizes)
    kept = tuple(x for x in instance.properties if not isinstance(x, LoweredRefinement))
    return replace(instance, model=model, properties=kept, refinements=bound.refinements)


def _attempt_natively(
    instance: Instance, options: WalkOptions, end: float | None
) -> tuple[Instance, Result, Sequence[Trace]]:
    from spectrace.core.engines.native.random_walks import NativeWalker

    assert options.traces is not None
    with reporting_unsupported():
        sample = partial(sample_initial, instance, options.seed)
        walker = NativeWalker(
            instance, options.seed, options.depth, options.deadlock, options.weights, sample
        )
        result, count = walker.explore(options.traces, shorten_limits(options.limits, end))
        if not len(walker.initial):
            result.message = NO_START
        is_final = walker.is_shortest or has_overflowed(result) or walker.draws.are_huge
        if result.trace and not is_final:
            from spectrace.core.checking.spec.swarm import minimise

            result = minimise(walker, result, end)
        elif result.trace is None and instance.temporal and not result.stopped_by:
            from spectrace.core.checking.spec.swarm import find_hang

            result = find_hang(walker, count, result, end)
    return walker.reported, result, Walks(count, walker.walk)


def _attempt_with_reference(
    instance: Instance, options: WalkOptions, end: float | None
) -> tuple[Instance, Result, Sequence[Trace]]:
    from spectrace.core.models.spec.presenter import SpecPresenter

    machine = SpecMachine(instance)
    machine.conditions = [*machine.bounds, *machine.conditions]  # a bound must have a value, too
    make_trace = SpecPresenter(machine).make_trace
    walker = RandomWalks(machine, options)
    result = walker.result
    conclusion = SpecConclusion(result, instance)
    with conclusion.catch_limits(), enforce_limits(end, memory_limit(options.limits.max_memory)):
        try:
            walker.run(draw_initial(machine, walker.random))
        except WalkFailure as failure:
            trace = make_trace(remove_cycles(machine, failure.path))
            conclusion.result = _add_failure(result.with_(trace=trace), failure)
    walks = Walks(len(walker.walks), lambda n: make_trace(walker.walks[n]))
    return instance, conclusion.result, walks


def _add_failure(result: Result, failure: WalkFailure) -> Result:
    name = failure.property.name if failure.property else None
    error = failure.error
    if error is None:
        return result.with_(verdict=Verdict.VIOLATED if name else Verdict.DEADLOCK, property=name)
    return result.with_(
        verdict=Verdict.SPEC_FAULT,
        message=f"{name}: {error.message}" if name else error.message,
        place=error.where,
        error_kind=error.cause.kind,
    )
