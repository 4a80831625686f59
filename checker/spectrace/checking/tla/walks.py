"""Random walks through a TLA+ model: by machine code, or else by the reference evaluator."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from spectrace.base.deadline import (
    MemoryLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.base.errors import Disagreement
from spectrace.base.stops import STOPS, name_stop
from spectrace.checking.reference_walks import RandomWalks, WalkFailure, remove_cycles
from spectrace.checking.simulation_result import Walks
from spectrace.checking.tla.conclusion import TlaConclusion
from spectrace.checking.tla.periodic import PeriodicCheck
from spectrace.checking.tla.sampling import StepSampler, estimate_waste
from spectrace.checking.walk_options import WalkOptions
from spectrace.engines.results import Trace
from spectrace.models.search import Path
from spectrace.models.tla.machine import TlaMachine
from spectrace.report.tla.traces import ShownBehaviour
from spectrace.tla.replay import (
    Behaviour,
    Failure,
    FailureKind,
    Inspector,
    ReplayError,
    is_level,
    rehearse,
)
from spectrace.tla.semantics.errors import EvaluationError
from spectrace.tla.semantics.terms import Kind, walk
from spectrace.tla.semantics.values import State

if TYPE_CHECKING:
    from spectrace.checking.tla.early_liveness import WalkLiveness

HARMLESS_EFFECTS = ("!Print", "!PrintT", "!AssertEq", "!TLCGet")
MAX_UNCHECKED = 1_000  # walks of the reference evaluator that wait for the check of liveness
# Machine code tries a few hundred choices while Python draws one. Since it also checks the steps
# that a walk does not take, `-simulate` keeps to it for longer.
MAX_WASTE = {"generate": 300, "simulate": 3_000}
TOO_WIDE = "the states have too many successors to evaluate all, so only one of each was drawn"
FAILURE_KINDS: dict[str, FailureKind] = {
    "invariant": "invariant",
    "initial": "initial_property",
    "step": "action_property",
}

Walked = tuple[TlaConclusion, Sequence[Trace]]


def walk_natively(inspector: Inspector, options: WalkOptions, end: float | None) -> Walked | None:
    """None if the model needs the reference evaluator. Raises AuditError."""
    if inspector.model.periodic or not _can_compile(inspector):
        return None
    if _should_draw_values(inspector, options):
        return _walk_by_drawing(inspector, options, end)
    from spectrace.checking.tla.native_walks import ModelWalks, NotCompilable
    from spectrace.engines.native.swarm.crew import Pace

    evaluator = inspector.evaluator
    liveness = _prepare_liveness(inspector, options, end)
    walks = ModelWalks(inspector.model, evaluator, options, Pace(options.threads, end), liveness)
    try:
        states = walks.run()
    except NotCompilable:
        return None
    except MemoryLimitExceeded:
        options = replace(options, limits=replace(options.limits, max_memory=walks.memory))
        return _walk_by_drawing(inspector, options, end)
    except STOPS as stop:
        states = None
        walks.result.stopped_by = name_stop(stop)
    conclusion = TlaConclusion(walks.result)
    if states is not None:
        try:
            with rehearse(evaluator):
                conclusion.failure = inspector.find_failure(states)
        except ReplayError as error:
            raise Disagreement(f"a random walk has found a counterexample, but {error}") from None
    if liveness:
        liveness.conclude(conclusion, walks.take_unchecked)

    def replay(number: int) -> Behaviour:
        with rehearse(evaluator):
            return inspector.replay(walks.list_states(number))

    return conclusion, _show(inspector, walks.count_traces(), replay)


def _prepare_liveness(
    inspector: Inspector, options: WalkOptions, end: float | None
) -> WalkLiveness | None:
    if not inspector.model.temporal_properties:
        return None
    from spectrace.checking.tla.early_liveness import WalkLiveness

    return WalkLiveness(inspector.evaluator, options, end)


def _can_compile(inspector: Inspector) -> bool:
    """Machine code repeats walks to show them, so they must not depend on chance or registers."""
    effects = [term.data for term in inspector.walk_terms() if term.kind is Kind.EFFECT]
    return inspector.is_repeatable() and all(name.endswith(HARMLESS_EFFECTS) for name in effects)


def _should_draw_values(inspector: Inspector, options: WalkOptions) -> bool:
    """Would it be slower to evaluate all steps, or print more than `-generate` does?"""
    if options.mode not in MAX_WASTE:
        return False
    terms = walk(action.term for action in inspector.model.actions)
    if options.mode == "generate" and any(t.kind is Kind.EFFECT and not is_level(t) for t in terms):
        return True
    return estimate_waste(inspector, options.depth) > MAX_WASTE[options.mode]


def _walk_by_drawing(inspector: Inspector, options: WalkOptions, end: float | None) -> Walked:
    conclusion, traces = walk_with_reference(inspector, options, end, draws_values=True)
    if options.mode != "generate":
        conclusion.result.warnings.append(TOO_WIDE)
    return conclusion, traces


def walk_with_reference(
    inspector: Inspector, options: WalkOptions, end: float | None, draws_values: bool = False
) -> Walked:
    evaluator = inspector.evaluator
    machine = TlaMachine(evaluator)
    walker = RandomWalks(machine, options)
    walker.random = evaluator.context.random  # two generators with one seed would be correlated
    draws_values |= options.mode == "generate"
    if draws_values or not _can_compile(inspector):
        walker.sampler = StepSampler(machine, options.mode, draws_values)
    liveness = _prepare_liveness(inspector, options, end)
    periodic = PeriodicCheck(evaluator)
    unchecked: deque[Behaviour] = deque()

    def take_unchecked() -> Behaviour | None:
        return unchecked.popleft() if unchecked else None

    def should_end(path: Path) -> bool:
        if liveness:
            if liveness.checks_all or len(unchecked) < MAX_UNCHECKED:
                unchecked.append(_make_behaviour(machine, path))
            if liveness.is_due() and liveness.pause(take_unchecked):
                return True
        periodic.evaluate_if_due()
        return evaluator.context.exit_requested or periodic.is_exit_requested

    conclusion = TlaConclusion(walker.result)
    memory = memory_limit(options.limits.max_memory)
    with conclusion.catch_limits(), enforce_limits(end, memory), evaluator.session():
        try:
            walker.run(map(machine.make_state, _draw_initial(inspector)), should_end)
        except WalkFailure as failure:
            if _can_compile(inspector) and not machine.reads_level:
                failure.path = remove_cycles(machine, failure.path)
            conclusion.failure = _convert_failure(machine, failure)
        except EvaluationError as error:  # before the first step
            conclusion.failure = Failure("error", error=error)
    if liveness:
        liveness.conclude(conclusion, take_unchecked)
    paths = walker.walks
    return conclusion, _show(inspector, len(paths), lambda n: _make_behaviour(machine, paths[n]))


def _draw_initial(inspector: Inspector) -> Iterator[State]:
    context = inspector.evaluator.context
    states = [state for state in inspector.list_initial() if inspector.allows_state(state, 1)]
    context.statistics.distinct_initial = len(states)
    while states:
        context.statistics.traces += 1
        context.action = None
        yield context.random.choice(states)


def _make_behaviour(machine: TlaMachine, path: Path) -> Behaviour:
    first, steps = path.unwind()
    return Behaviour(machine.key(first), tuple(step.origin for step in steps))


def _convert_failure(machine: TlaMachine, failure: WalkFailure) -> Failure:
    behaviour = _make_behaviour(machine, failure.path)
    failed = failure.property
    formula = failed.origin if failed else None
    if failure.error:
        return Failure("error", behaviour, formula, failure.error.cause)
    return Failure(FAILURE_KINDS[failed.kind] if failed else "deadlock", behaviour, formula)


def _show(inspector: Inspector, count: int, get_walk: Callable[[int], Behaviour]) -> Walks:
    model = inspector.model
    return Walks(count, lambda n: ShownBehaviour(model, inspector.evaluator, get_walk(n)).trace())
