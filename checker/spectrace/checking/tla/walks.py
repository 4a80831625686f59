"""Random walks through a TLA+ model: by machine code, or else by the reference evaluator."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Sequence
from functools import cached_property
from typing import TYPE_CHECKING

from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.base.errors import Disagreement
from spectrace.checking.reference_walks import Move, ReferenceWalker
from spectrace.checking.simulation_result import Walks
from spectrace.checking.tla.conclusion import TlaConclusion
from spectrace.checking.tla.periodic import PeriodicCheck
from spectrace.checking.walk_options import WalkOptions
from spectrace.engines.results import Trace
from spectrace.report.tla.traces import ShownBehaviour
from spectrace.tla.replay import Behaviour, Failure, Inspector, ReplayError, rehearse
from spectrace.tla.semantics.errors import EvaluationError
from spectrace.tla.semantics.evaluator import Step
from spectrace.tla.semantics.terms import Kind
from spectrace.tla.semantics.values import State

if TYPE_CHECKING:
    from spectrace.checking.tla.early_liveness import WalkLiveness

HARMLESS_EFFECTS = ("!Print", "!PrintT", "!AssertEq", "!TLCGet")
MAX_UNCHECKED = 1_000  # walks of the reference evaluator that wait for the check of liveness

Walked = tuple[TlaConclusion, Sequence[Trace]]


def walk_natively(inspector: Inspector, options: WalkOptions, end: float | None) -> Walked | None:
    """None if the model needs the reference evaluator. Raises AuditError."""
    if inspector.model.periodic or not _can_compile(inspector):
        return None
    from spectrace.checking.tla.native_walks import ModelWalks, NotCompilable
    from spectrace.engines.native.swarm.crew import Pace

    evaluator = inspector.evaluator
    liveness = _prepare_liveness(inspector, options, end)
    walks = ModelWalks(inspector.model, evaluator, options, Pace(options.threads, end), liveness)
    try:
        states = walks.run()
    except NotCompilable:
        return None
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        states = None
        walks.result.stopped_by = limit.kind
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


def walk_with_reference(inspector: Inspector, options: WalkOptions, end: float | None) -> Walked:
    liveness = _prepare_liveness(inspector, options, end)
    walker = TlaWalker(inspector, options, liveness)
    conclusion = TlaConclusion(walker.result)
    memory = memory_limit(options.limits.max_memory)
    with conclusion.catch_limits(), enforce_limits(end, memory), inspector.evaluator.session():
        try:
            conclusion.failure = walker.run()
        except EvaluationError as error:  # in the initial predicate
            conclusion.failure = Failure("error", error=error)
    if liveness:
        liveness.conclude(conclusion, walker.take_unchecked)
    return conclusion, _show(inspector, len(walker.walks), walker.walks.__getitem__)


def _show(inspector: Inspector, count: int, get_walk: Callable[[int], Behaviour]) -> Walks:
    model = inspector.model
    return Walks(count, lambda n: ShownBehaviour(model, inspector.evaluator, get_walk(n)).trace())


class TlaWalker(ReferenceWalker[Behaviour, Failure]):
    def __init__(
        self, inspector: Inspector, options: WalkOptions, liveness: WalkLiveness | None = None
    ) -> None:
        super().__init__((action.name for action in inspector.model.actions), options)
        self.inspector = inspector
        self._periodic = PeriodicCheck(inspector.evaluator)
        self._liveness = liveness
        self._unchecked: deque[Behaviour] = deque()

    def take_unchecked(self) -> Behaviour | None:
        return self._unchecked.popleft() if self._unchecked else None

    @cached_property
    def _initial(self) -> list[State]:
        inspector = self.inspector
        if inspector.model.init is None:
            return []
        return [state for state in inspector.list_initial() if inspector.allows_state(state, 1)]

    def draw_start(self) -> Behaviour | None:
        if not self._initial:
            return None
        self.inspector.evaluator.statistics.traces += 1
        self.inspector.evaluator.statistics.distinct_initial = len(self._initial)
        return Behaviour(self.random.choice(self._initial))

    def extend(self, walk: Behaviour, step: Step) -> Behaviour:
        return walk.then(step)

    def check_end(self, walk: Behaviour) -> Failure | None:
        return self.inspector.check_state(walk)

    def expand(self, walk: Behaviour) -> tuple[Sequence[Move], Failure | None]:
        expansion = self.inspector.expand(walk)
        moves = [Move(str(step.action), step, step.state == walk.last) for step in expansion.steps]
        return moves, expansion.failure

    def should_end(self) -> bool:
        if liveness := self._liveness:
            if liveness.checks_all or len(self._unchecked) < MAX_UNCHECKED:
                self._unchecked.append(self.walks[-1])
            if liveness.is_due() and liveness.pause(self.take_unchecked):
                return True
        self._periodic.evaluate_if_due()
        return self.inspector.evaluator.context.exit_requested or self._periodic.is_exit_requested
