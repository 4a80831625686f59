"""The random walks of `simulate` through a TLA+ model: by machine code, or else in Python.

The way to walk depends on the model's effects: operators that print, draw random values, use
files, or read and write registers (`TLCGet`, `TLCSet`). There are three ways:

- A swarm (swarm.py) restarts walks in earlier states, and so needs a pure model: one whose steps
  can be repeated and rearranged, since they depend on neither chance nor registers, and have no
  effects but harmless ones such as `Print`.
- Plain walks in machine code (native_walks.py) allow effects. But they are repeated to be shown, so
  they cannot read what may have changed by then, such as the clock.
- The reference evaluator takes the walks of any model, slowly.

A failure that machine code finds is reported only after the reference evaluator has replayed it.
Only the counterexamples of a pure model are shortened.

The `Inspector` answers questions about the model with the reference evaluator, and replays paths.
`end` is the `perf_counter` time at which to stop, or None. The level of a state is its position
in a walk, from 1. Temporal properties are checked in pauses between the walks, by a search for
lassos in them (`WalkLiveness`); a walk is *unchecked* until that search has taken it.
"""

from __future__ import annotations

import math
import time
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING

from spectrace.core.base.deadline import (
    enforce_deadline,
    enforce_limits,
    limit_replay,
    memory_limit,
)
from spectrace.core.base.errors import Disagreement
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.stops import STOPS, name_stop
from spectrace.core.checking.reference_walks import RandomWalks, WalkFailure, remove_cycles
from spectrace.core.checking.simulation_result import Walks
from spectrace.core.checking.tla.conclusion import TlaConclusion
from spectrace.core.checking.tla.periodic import PeriodicCheck
from spectrace.core.checking.tla.sampling import StepSampler
from spectrace.core.checking.walk_options import WalkOptions
from spectrace.core.engines.results import Trace
from spectrace.core.models.search import Path
from spectrace.core.models.tla.machine import TlaMachine
from spectrace.core.report.tla.traces import ShownBehaviour
from spectrace.core.system.clocks import perf_counter
from spectrace.core.tla.replay import (
    Behaviour,
    Failure,
    FailureKind,
    Inspector,
    ReplayError,
    rehearse,
)
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.terms import Kind
from spectrace.core.tla.semantics.values import State

if TYPE_CHECKING:
    from spectrace.core.checking.tla.early_liveness import WalkLiveness

# Effects are matched by the end of their full names, such as "TLC!Print". A `TLCGet` that reads a
# register is excluded separately, by `Inspector.is_repeatable`.
HARMLESS_EFFECTS = ("!Print", "!PrintT", "!AssertEq", "!TLCGet")
MAX_UNCHECKED = 1_000  # walks of the reference evaluator that wait for the check of liveness
# Effects whose values may have changed when a walk is repeated to confirm it. The clock must be
# first, for `_walk_plainly`.
VOLATILE_EFFECTS = ("!JavaTime", "!CSVRead", "!CSVRecords", "Deserialize")
MAX_WORK = 100_000  # for the steps of one state; with more, a counterexample is not minimised
SHORTENING_SECONDS = 30.0
# Maps the kind of a machine's `Property` to the kind of failure that its violation is.
FAILURE_KINDS: dict[str, FailureKind] = {
    "invariant": "invariant",
    "initial": "initial_property",
    "step": "action_property",
}

# The outcome of a simulation, and the walks that can be shown, each made only when it is asked for.
Walked = tuple[TlaConclusion, Sequence[Trace]]


def walk_natively(inspector: Inspector, options: WalkOptions, end: float | None) -> Walked | None:
    """Takes walks in machine code. If that is impossible, the reference evaluator takes them.

    Returns None if a swarm is asked for, and the model allows none. Raises AuditError.
    """
    from spectrace.core.engines.native.tla import slowness
    from spectrace.core.engines.native.tla.heap import NotCompilable

    context = inspector.evaluator.context
    registers = dict(context.registers)
    try:
        return (_walk_as_swarm if options.swarm else _walk_plainly)(inspector, options, end)
    except NotCompilable as error:
        obstacle = str(error)
    except ReplayError as error:
        raise Disagreement(f"a random walk has found a counterexample, but {error}") from None
    # Undo what the abandoned attempt has done to the values that `TLCGet` reads.
    context.registers, context.other_registers = registers, []
    context.statistics.traces = context.statistics.generated = 0
    started = time.process_time()
    conclusion, traces = walk_with_reference(inspector, options, end)
    if time.process_time() - started > slowness.MIN_SECONDS:
        conclusion.result.advice = f"simulated without machine code, which is slower: {obstacle}"
    return conclusion, traces


def _walk_plainly(inspector: Inspector, options: WalkOptions, end: float | None) -> Walked:
    from spectrace.core.checking.tla.native_walks import PlainWalks
    from spectrace.core.engines.native.tla.heap import NotCompilable

    # The clock always changes, but files count as volatile only if the model writes some.
    volatile = VOLATILE_EFFECTS if inspector.writes_files() else VOLATILE_EFFECTS[:1]
    if effect := inspector.name_effect(volatile):
        raise NotCompilable(f"{effect} may have another value when a walk is repeated")
    machine = TlaMachine(inspector.evaluator)
    liveness = _prepare_liveness(inspector, options, end)
    walks = PlainWalks(inspector, options, end, liveness)
    conclusion = TlaConclusion(walks.result)
    with conclusion.catch_limits(), _catch_failure(machine, conclusion):
        walks.run()
    # A warning means that the walks had too many states or steps to list, as shortening would.
    if conclusion.failure and _is_pure(inspector) and not walks.result.warnings:
        conclusion.failure = _shorten(inspector, conclusion.failure, options, end)
    if liveness:
        liveness.conclude(conclusion, walks.take_unchecked)

    def replay(number: int) -> Behaviour:
        try:
            return machine.make_behaviour(walks.replay(number))
        except WalkFailure as failure:
            return machine.make_behaviour(failure.path)

    return conclusion, _show(inspector, walks.count, replay)


def _shorten(
    inspector: Inspector, failure: Failure, options: WalkOptions, end: float | None
) -> Failure:
    """Returns a failure with a shorter counterexample, or else the given one.

    A swarm's minimiser finds the states, and the reference evaluator replays them; `rehearse` keeps
    both from printing and from changing registers. Minimising evaluates all steps of many states,
    so it is left out where these are too many.
    """
    from spectrace.core.checking.tla.swarm import ModelSwarm
    from spectrace.core.engines.native.swarm.crew import Pace
    from spectrace.core.engines.native.tla.heap import NotCompilable

    behaviour = failure.behaviour
    if behaviour is None or not behaviour.steps:
        return failure
    states = behaviour.states
    end = min(end or math.inf, perf_counter() + SHORTENING_SECONDS)
    swarm = ModelSwarm(inspector.model, inspector.evaluator, options, Pace(options.threads, end))
    with suppress(*STOPS, WorkLimitExceeded, NotCompilable), rehearse(inspector.evaluator):
        # `in_step`: the failure belongs to the last step, and not to the last state. That is so for
        # an action property, and for a step that leaves the constraints.
        in_step = failure.formula in inspector.model.action_properties
        with suppress(EvaluationError), Meter(MAX_WORK).running():
            in_step |= not inspector.allows_step(states[-2], states[-1], len(states) - 1)
            # These two lists are not used. They test whether listing steps is affordable: too much
            # work raises WorkLimitExceeded, and the failure is returned as it is.
            inspector.list_steps(states[0], 1)
            inspector.list_steps(states[-2], len(states) - 1)
        shortest = swarm.shorten(states, in_step)
        # A step that the walk has not tried may fail, and then the replay does.
        with suppress(ReplayError), enforce_deadline(perf_counter() + SHORTENING_SECONDS):
            return inspector.find_failure(shortest)
    return failure


def _walk_as_swarm(inspector: Inspector, options: WalkOptions, end: float | None) -> Walked | None:
    """Takes the walks as a swarm. Returns None if the model is not pure or has a periodic check
    (periodic.py)."""
    if inspector.model.periodic or not _is_pure(inspector):
        return None
    from spectrace.core.checking.tla.swarm import ModelSwarm
    from spectrace.core.engines.native.swarm.crew import Pace

    evaluator = inspector.evaluator
    liveness = _prepare_liveness(inspector, options, end)
    walks = ModelSwarm(inspector.model, evaluator, options, Pace(options.threads, end), liveness)
    try:
        states = walks.run()
    except STOPS as stop:
        states = None
        walks.result.stopped_by = name_stop(stop)
    conclusion = TlaConclusion(walks.result)
    if states is not None:
        with conclusion.catch_limits(), limit_replay(end), rehearse(evaluator):
            conclusion.failure = inspector.find_failure(states)
    if liveness:
        liveness.conclude(conclusion, walks.take_unchecked)

    def replay(_: int) -> Behaviour:
        with rehearse(evaluator):
            return inspector.replay(walks.sample)

    return conclusion, _show(inspector, int(bool(walks.sample)), replay)


def _prepare_liveness(
    inspector: Inspector, options: WalkOptions, end: float | None
) -> WalkLiveness | None:
    if not inspector.model.temporal_properties:
        return None
    from spectrace.core.checking.tla.early_liveness import WalkLiveness

    return WalkLiveness(inspector.evaluator, options, end)


def _is_pure(inspector: Inspector) -> bool:
    """May the steps of a model be repeated and rearranged?"""
    effects = [term.data for term in inspector.walk_terms() if term.kind is Kind.EFFECT]
    return inspector.is_repeatable() and all(name.endswith(HARMLESS_EFFECTS) for name in effects)


def walk_with_reference(inspector: Inspector, options: WalkOptions, end: float | None) -> Walked:
    evaluator = inspector.evaluator
    machine = TlaMachine(evaluator)
    walker = RandomWalks(machine, options)
    walker.random = evaluator.context.random  # two generators with one seed would be correlated
    if options.mode != "weighted" or not _is_pure(inspector):
        walker.sampler = StepSampler(machine, options.mode, options.mode == "generate")
    liveness = _prepare_liveness(inspector, options, end)
    periodic = PeriodicCheck(evaluator)
    unchecked: deque[Behaviour] = deque()

    def take_unchecked() -> Behaviour | None:
        return unchecked.popleft() if unchecked else None

    def should_end(path: Path) -> bool:
        if liveness:
            if liveness.checks_all or len(unchecked) < MAX_UNCHECKED:
                unchecked.append(machine.make_behaviour(path))
            if liveness.is_due() and liveness.pause(take_unchecked):
                return True
        periodic.evaluate_if_due()
        return evaluator.context.exit_requested or periodic.is_exit_requested

    conclusion = TlaConclusion(walker.result)
    memory = memory_limit(options.limits.max_memory)
    with (
        conclusion.catch_limits(),
        enforce_limits(end, memory),
        evaluator.session(),
        _catch_failure(machine, conclusion),
    ):
        walker.run(map(machine.make_state, _draw_initial(inspector)), should_end)
    if liveness:
        liveness.conclude(conclusion, take_unchecked)
    paths = walker.walks
    return conclusion, _show(inspector, len(paths), lambda n: machine.make_behaviour(paths[n]))


def _draw_initial(inspector: Inspector) -> Iterator[State]:
    """Yields a random initial state for each walk, without end, and updates what `TLCGet`
    reports."""
    context = inspector.evaluator.context
    states = [state for state in inspector.list_initial() if inspector.allows_state(state, 1)]
    context.statistics.distinct_initial = context.statistics.generated = len(states)
    while states:
        context.statistics.traces += 1
        context.statistics.diameter = context.statistics.traces
        yield context.random.choice(states)


@contextmanager
def _catch_failure(machine: TlaMachine, conclusion: TlaConclusion) -> Iterator[None]:
    """Ends a block of walks at its first failure, and stores that in `conclusion.failure`."""
    try:
        yield
    except WalkFailure as failure:
        # Cutting out a cycle changes the levels of the later states, so the model must not read
        # them.
        if _is_pure(Inspector(machine.model, machine.evaluator)) and not machine.reads_level:
            failure.path = remove_cycles(machine, failure.path)
        conclusion.failure = _convert_failure(machine, failure)
    except EvaluationError as error:  # before the first step
        conclusion.failure = Failure("error", error=error)


def _convert_failure(machine: TlaMachine, failure: WalkFailure) -> Failure:
    behaviour = machine.make_behaviour(failure.path)
    failed = failure.property
    formula = failed.origin if failed else None
    if failure.error:
        return Failure("error", behaviour, formula, failure.error.cause)
    return Failure(FAILURE_KINDS[failed.kind] if failed else "deadlock", behaviour, formula)


def _show(inspector: Inspector, count: int, get_walk: Callable[[int], Behaviour]) -> Walks:
    model = inspector.model
    return Walks(count, lambda n: ShownBehaviour(model, inspector.evaluator, get_walk(n)).trace())
