"""The explorer for a TLA+ model."""

from __future__ import annotations

import time
from collections import deque
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import islice
from typing import TYPE_CHECKING, Any

from spectrace.base import arguments
from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.base.errors import UsageError
from spectrace.base.thread_stack import deepen_methods
from spectrace.core.untyped import evaluator, values
from spectrace.core.untyped.errors import EvaluationError
from spectrace.core.untyped.model import Formula
from spectrace.core.untyped.terms import Term
from spectrace.engines.results import Result, State, Step, Trace, Verdict
from spectrace.engines.untyped_replay import Behaviour, Inspector
from spectrace.loading.tla import OpenModel
from spectrace.report.stuck import BlockedAction
from spectrace.report.text import format_reason
from spectrace.report.untyped.calls import name_step
from spectrace.report.untyped.check import UntypedReport
from spectrace.report.untyped.explain import Scope, UntypedExplainer
from spectrace.report.untyped.traces import ShownBehaviour
from spectrace.report.untyped.values import states_from_itf, to_python
from spectrace.tools.explorer.session import (
    MAX_LISTED,
    MAX_MEMORY,
    EnabledStep,
    Explorer,
    PropertyValue,
    stop_at_limits,
)

if TYPE_CHECKING:
    from spectrace.report.diagrams.diagram import Diagram


@dataclass(frozen=True)
class TlaStep(Step):
    """A step whose `state` has plain Python values."""

    origin: evaluator.Step = field(kw_only=True, compare=False)
    """The step as the evaluator gave it."""


class TlaExplorer(Explorer):
    """An explorer whose conditions are TLA+ expressions."""

    def __init__(self, opened: OpenModel) -> None:
        opened.check_assumptions()
        self._opened = opened
        self._model = opened.model
        self._evaluator = opened.evaluator
        self._inspector = Inspector(self._model, self._evaluator)
        self._explainer = UntypedExplainer(self._model, self._evaluator)
        self._report = UntypedReport(self._model, self._evaluator, Result(Verdict.UNKNOWN))
        self._display = self._report.display
        self._initial = list(islice(self._evaluator.iterate_initial_states(), MAX_LISTED))
        self._open([self._to_plain(state) for state in self._initial], "initially")

    def _to_plain(self, state: values.State) -> State:
        return {name: to_python(x) for name, x in self._display.name_values(state).items()}

    # ── the trace so far ──

    @property
    def _behaviour(self) -> Behaviour:
        steps = [step.origin for step in self._steps if isinstance(step, TlaStep)]
        return Behaviour(self._initial[self.choices[0]], tuple(steps))

    @property
    def _shown(self) -> ShownBehaviour:
        return ShownBehaviour(self._model, self._evaluator, self._behaviour)

    @property
    def state(self) -> State:
        return dict(self._state)

    @property
    def trace(self) -> Trace:
        return self._shown.trace()

    @property
    def labels(self) -> list[str]:
        return self._shown.labels

    @property
    def names(self) -> tuple[str, str]:
        return self._model.name, self._display.config_name

    # ── next steps and properties ──

    def _find_steps(self, steps: list[EnabledStep]) -> None:
        behaviour = self._behaviour
        found: list[evaluator.Step] = []
        fault = None
        self._evaluator.level = behaviour.level
        try:
            self._evaluator.visit_successors(behaviour.last, found.append)
        except EvaluationError as error:
            fault = error.text
        for step in islice(dict.fromkeys(found), MAX_LISTED):
            steps.append(self._describe(behaviour, step))
        if fault:
            steps.append(EnabledStep("Next", fault=fault))

    def _describe(self, behaviour: Behaviour, step: evaluator.Step) -> EnabledStep:
        display = self._display
        label = name_step(display, self._evaluator, behaviour.last, step).label
        try:
            is_allowed = self._inspector.allows_step(behaviour.last, step.state, behaviour.level)
        except EvaluationError as error:
            return EnabledStep(label, fault=error.text)
        changes = display.changes(*map(display.name_values, (behaviour.last, step.state)))
        state = self._to_plain(step.state)
        plain = TlaStep(str(step.action), "action", None, (), None, (), state, origin=step)
        return EnabledStep(label, tuple(changes), step=plain, beyond=not is_allowed)

    @property
    def blocked(self) -> list[BlockedAction]:
        self._evaluator.level = len(self) + 1
        with stop_at_limits():
            return self._explainer.list_blocked(self._behaviour.last)
        return []

    @property
    def properties(self) -> list[PropertyValue]:
        model = self._model
        states = self._behaviour.states
        here = Scope(states[-1])
        rows = [self._judge("invariant", x, here, len(states)) for x in model.invariants]
        if self._steps:
            step = Scope(states[-2], states[-1])
            rows += [self._judge("step", x, step, len(self)) for x in model.action_properties]
        else:
            rows += [self._judge("initial", x, here, 1) for x in model.initial_properties]
        if model.check_deadlock and self.complete and not self.moves:
            rows.append(PropertyValue("deadlock", "deadlock", False, ("no action is enabled",)))
        return rows

    def _judge(self, kind: str, formula: Formula, scope: Scope, level: int) -> PropertyValue:
        self._evaluator.level = level
        with stop_at_limits():
            try:
                if self._evaluator.holds(formula.term, scope.state, scope.next_state):
                    return PropertyValue(kind, formula.name, True)
            except EvaluationError as error:
                return PropertyValue(kind, formula.name, None, (error.text,))
            reason = self._explainer.explain(formula, scope)
            why = tuple(line.plain for line in format_reason(reason))
            return PropertyValue(kind, formula.name, False, why)
        return PropertyValue(kind, formula.name, None, ("evaluation takes too long",))

    # ── taking steps ──

    @arguments.validate_arguments
    def reach(self, condition: str, time_limit: float | None = 30.0) -> bool:
        goal = self._opened.parse(condition)
        end = None if time_limit is None else time.perf_counter() + time_limit
        try:
            with enforce_limits(end, memory_limit(MAX_MEMORY)), self._evaluator.session():
                path = self._find_path(goal)
        except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
            raise UsageError(f"no path was found within the {limit.kind} limit") from None
        for step in path or ():
            self._follow(self._to_plain(step.state), self._display.label(step))
        return path is not None

    def _find_path(self, goal: Term) -> tuple[evaluator.Step, ...] | None:
        """A shortest path within the constraints to a state in which the goal is true."""
        start = self._behaviour.last
        seen = {start}
        queue = deque([Behaviour(start)])
        while queue:
            path = queue.popleft()
            level = self._evaluator.level = len(self) + path.level
            if self._evaluator.holds(goal, path.last):
                return path.steps
            for step in self._inspector.list_steps(path.last, level):
                if step.state in seen:
                    continue
                if self._inspector.allows_step(path.last, step.state, level):
                    seen.add(step.state)
                    queue.append(path.then(step))
        return None

    def _read_states(self, data: dict[str, Any]) -> list[State]:
        return states_from_itf(data)

    def _find_unlisted_start(self, wanted: State) -> None:
        with suppress(EvaluationError):
            for state in self._evaluator.iterate_initial_states():
                plain = self._to_plain(state)
                if wanted.items() <= plain.items():
                    self._initial.append(state)
                    self.starts.append(plain)
                    return

    # ── output ──

    def sizes_text(self) -> str:
        return self._report.format_sizes()

    def diagram(self, **fields: Any) -> Diagram:
        return self._shown.diagram(**fields)

    def network(self) -> list[tuple[str, str]]:
        return []

    def _format_state(self) -> list[tuple[str, str]]:
        return self._display.state(self._display.name_values(self._behaviour.last))

    def _state_data(self) -> dict[str, Any]:
        return dict(self._shown.data()[-1]["state"])

    def _itf_data(self) -> dict[str, Any]:
        return self._shown.itf()


deepen_methods(TlaExplorer)
