"""Random walks through a TLA+ model, by the reference evaluator."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from random import Random

from spectrace.base.deadline import (
    enforce_limits,
    memory_limit,
)
from spectrace.checking.simulation_result import Simulation, Walks
from spectrace.checking.tla.conclusion import Conclusion
from spectrace.checking.weights import validate_weights
from spectrace.core.untyped.errors import EvaluationError
from spectrace.core.untyped.evaluator import Step
from spectrace.core.untyped.values import State
from spectrace.engines.results import Limits, Result, Trace, Verdict
from spectrace.engines.untyped_replay import Behaviour, Failure, Inspector
from spectrace.loading.tla import OpenModel
from spectrace.loading.tla_options import TlaOptions
from spectrace.report.untyped.check import UntypedReport
from spectrace.report.untyped.traces import ShownBehaviour


@dataclass(frozen=True)
class WalkOptions:
    """The arguments of `spectrace.simulate`, which documents them."""

    traces: int
    depth: int
    seed: int
    deadlock: bool
    limits: Limits
    weights: Mapping[str, float]


def simulate_module(tla: TlaOptions, options: WalkOptions) -> Simulation:
    """Raises the errors of loading, and those of limits that are hit before the first walk."""
    limits = options.limits
    end = None if limits.time_limit is None else time.perf_counter() + limits.time_limit
    with enforce_limits(end, memory_limit(limits.max_memory)):
        opened = OpenModel(tla, deadlock=options.deadlock, seed=options.seed)
        opened.evaluator.statistics.mode = "simulate"
        opened.check_assumptions()
    model = opened.model
    validate_weights(model.name, {action.name for action in model.actions}, options.weights)
    walker = Walker(Inspector(model, opened.evaluator), options)
    conclusion = Conclusion(walker.result)
    with conclusion.within_limits(end, limits.max_memory), opened.evaluator.session():
        conclusion.failure = walker.run()
    result = conclusion.report(opened, limits, {})
    report = UntypedReport(model, opened.evaluator, result, conclusion.failure)

    def build_trace(number: int) -> Trace:
        return ShownBehaviour(model, report.evaluator, walker.walks[number]).trace()

    walks = Walks(len(walker.walks), build_trace)
    simulation = partial(Simulation, options.seed, traces=walks, report=report)
    return simulation(result.with_(reporter=simulation))


class Walker:
    """Chooses first an action among those that change the state, and then one of its steps."""

    def __init__(self, inspector: Inspector, options: WalkOptions) -> None:
        self.inspector = inspector
        self.options = options
        self.random = Random(options.seed)
        self.walks: list[Behaviour] = []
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
        for _ in range(self.options.traces):
            self.inspector.evaluator.statistics.traces += 1
            self.walks.append(Behaviour(self.random.choice(starts)))
            failure = self._walk()
            if failure or self.inspector.evaluator.context.exit_requested:
                return failure
        return None

    def _list_starts(self) -> list[State]:
        inspector = self.inspector
        if inspector.model.init is None:
            return []
        return [state for state in inspector.list_initial() if inspector.allows_state(state, 1)]

    def _walk(self) -> Failure | None:
        """Extends the last walk."""
        while not (failure := self.inspector.check_state(self.walks[-1])):
            behaviour = self.walks[-1]
            if len(behaviour.steps) == self.options.depth:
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
            elif self.options.weights.get(name, 1.0):
                by_action.setdefault(name, []).append(step)
        if not by_action:
            return None
        weights = [self.options.weights.get(name, 1.0) for name in by_action]
        (chosen,) = self.random.choices(list(by_action.values()), weights)
        return self.random.choice(chosen)
