"""Random walks through a TLA+ model: by machine code, or else by the reference evaluator."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from itertools import count, islice
from random import Random

from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.base.errors import Disagreement
from spectrace.checking.simulation_result import Simulation, Walks
from spectrace.checking.tla.conclusion import Conclusion
from spectrace.checking.walk_options import WalkOptions
from spectrace.checking.weights import validate_weights
from spectrace.engines.results import Result, Trace, Verdict
from spectrace.models.loading.tla import OpenModel
from spectrace.models.loading.tla_options import TlaOptions
from spectrace.report.tla.check import TlaReport
from spectrace.report.tla.traces import ShownBehaviour
from spectrace.tla.replay import (
    Behaviour,
    Failure,
    Inspector,
    ReplayError,
    rehearse,
    silence,
)
from spectrace.tla.semantics.errors import EvaluationError
from spectrace.tla.semantics.evaluator import Step
from spectrace.tla.semantics.terms import Kind
from spectrace.tla.semantics.values import State

HARMLESS_EFFECTS = ("!Print", "!PrintT", "!AssertEq", "!TLCGet")
SWARM_FACTORS = (0, 1, 1, 16, 16, 16, 16, 256, 256)  # of which each walk draws one for each action
SWARM_LENGTHS = (50, 50, 100, 200, 1000)

Walked = tuple[Conclusion, int, Callable[[int], Behaviour]]
"""What walks have found, how many of them can be shown, and the function that returns one."""


def simulate_module(tla: TlaOptions, options: WalkOptions) -> Simulation:
    """Raises the errors of loading, and those of limits that are hit before the first walk."""
    limits = options.limits
    end = options.find_end()
    with enforce_limits(end, memory_limit(limits.max_memory)):
        opened = OpenModel(tla, symmetry=False, deadlock=options.deadlock, seed=options.seed)
        opened.evaluator.statistics.mode = "simulate"
        opened.check_assumptions()
    model = opened.model
    validate_weights(model.name, {action.name for action in model.actions}, options.weights)
    inspector = Inspector(model, opened.evaluator)
    if options.swarm:  # its steps are too many, and are repeated
        silence(opened.evaluator)
    is_compiled = options.engine == "native" and _can_compile(inspector)
    walked = _walk_natively(inspector, options, end) if is_compiled else None
    conclusion, shown, get_walk = walked or _walk_with_reference(inspector, options, end)
    conclusion.result = options.forgive_time_limit(conclusion.result)
    result = conclusion.report(opened, limits, {})
    report = TlaReport(model, opened.evaluator, result, conclusion.failure)

    def build_trace(number: int) -> Trace:
        return ShownBehaviour(model, report.evaluator, get_walk(number)).trace()

    walks: Sequence[Trace] = Walks(shown, build_trace)
    if result.swarm and result.trace is not None:
        walks = [result.trace]
    simulation = partial(Simulation, options.seed, traces=walks, report=report)
    return simulation(result.with_(reporter=simulation))


def _can_compile(inspector: Inspector) -> bool:
    """Machine code repeats walks to show them, so they must not depend on chance or registers."""
    effects = [term.data for term in inspector.walk_terms() if term.kind is Kind.EFFECT]
    return inspector.is_repeatable() and all(name.endswith(HARMLESS_EFFECTS) for name in effects)


def _walk_natively(inspector: Inspector, options: WalkOptions, end: float | None) -> Walked | None:
    """None if the model needs the reference evaluator. Raises AuditError."""
    from spectrace.checking.tla.native_walks import ModelWalks, NotCompilable
    from spectrace.engines.native.swarm.crew import Pace

    evaluator = inspector.evaluator
    walks = ModelWalks(inspector.model, evaluator, options, Pace(options.threads, end))
    try:
        states = walks.run()
    except NotCompilable:
        return None
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        states = None
        walks.result.stopped_by = limit.kind
    conclusion = Conclusion(walks.result)
    if states is not None:
        try:
            with rehearse(evaluator):
                conclusion.failure = inspector.find_failure(states)
        except ReplayError as error:
            raise Disagreement(f"a random walk has found a counterexample, but {error}") from None

    def get_walk(number: int) -> Behaviour:
        with rehearse(evaluator):
            return inspector.replay(walks.list_states(number))

    return conclusion, walks.count_traces(), get_walk


def _walk_with_reference(inspector: Inspector, options: WalkOptions, end: float | None) -> Walked:
    walker = Walker(inspector, options)
    conclusion = Conclusion(walker.result)
    memory = memory_limit(options.limits.max_memory)
    with conclusion.catch_limits(), enforce_limits(end, memory), inspector.evaluator.session():
        conclusion.failure = walker.run()
    return conclusion, len(walker.walks), walker.walks.__getitem__


class Walker:
    """Chooses first an action among those that change the state, and then one of its steps.

    As a swarm, it varies the weights and lengths of its walks, but never restarts.
    """

    def __init__(self, inspector: Inspector, options: WalkOptions) -> None:
        self.inspector = inspector
        self.options = options
        self.random = Random(options.seed)
        self.walks: list[Behaviour] = []
        self._weights = options.weights
        self._depth = options.depth
        fired = {action.name: 0 for action in inspector.model.actions}
        self.result = Result(Verdict.UNKNOWN, exhaustive=False, engine="python", fired=fired)

    def run(self) -> Failure | None:
        """Walks until the first failure. `result` and `walks` stay valid after an interrupt."""
        try:
            starts = self._list_starts()
        except EvaluationError as error:
            return Failure("error", error=error)
        if not starts:
            self.result.message = "there is no initial state to begin a walk in"
            return None
        for _ in islice(count(), self.options.traces):
            if self.options.swarm:
                self._vary()
            self.inspector.evaluator.statistics.traces += 1
            self.walks.append(Behaviour(self.random.choice(starts)))
            failure = self._walk()
            if failure or self.inspector.evaluator.context.exit_requested:
                return failure
        return None

    def _vary(self) -> None:
        self._depth = min(self.options.depth, self.random.choice(SWARM_LENGTHS))
        self._weights = {
            name: self.options.weights.get(name, 1.0) * self.random.choice(SWARM_FACTORS)
            for name in self.result.fired
        }

    def _list_starts(self) -> list[State]:
        inspector = self.inspector
        if inspector.model.init is None:
            return []
        return [state for state in inspector.list_initial() if inspector.allows_state(state, 1)]

    def _walk(self) -> Failure | None:
        """Extends the last walk."""
        while not (failure := self.inspector.check_state(self.walks[-1])):
            behaviour = self.walks[-1]
            if len(behaviour.steps) == self._depth:
                return None
            expansion = self.inspector.expand(behaviour)
            step = self._choose(expansion.steps, behaviour.last)
            if step is None:
                return expansion.failure
            self.walks[-1] = behaviour.then(step)
            self.result.fired[str(step.action)] += 1
            self.result.transitions += 1
            self.result.depth = max(self.result.depth, behaviour.level)
        return failure

    def _choose(self, steps: Sequence[Step], state: State) -> Step | None:
        by_action: dict[str, list[Step]] = {}
        for step in steps:
            name = str(step.action)
            if step.state == state:  # it counts as taken, but is never chosen
                self.result.fired[name] = self.result.fired[name] or 1
            elif self._weights.get(name, 1.0):
                by_action.setdefault(name, []).append(step)
        if not by_action:
            return None
        weights = [self._weights.get(name, 1.0) for name in by_action]
        (chosen,) = self.random.choices(list(by_action.values()), weights)
        return self.random.choice(chosen)
