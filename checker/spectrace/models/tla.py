"""A TLA+ module with its configuration as a `StateMachine`."""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any

from spectrace.engines.results import Limits, Result, State, Step, Trace, Verdict
from spectrace.models.labelled_scenarios import follow_labels
from spectrace.models.loading.tla import OpenModel
from spectrace.models.loading.tla_options import TlaOptions
from spectrace.models.machine import ModelError, Property, StateMachine, Successor
from spectrace.models.outcomes import ScenarioOutcome
from spectrace.report.display import StateChange
from spectrace.report.explanations.explain import Reason
from spectrace.report.explanations.stuck import BlockedAction
from spectrace.report.tla.calls import name_step
from spectrace.report.tla.check import TlaReport
from spectrace.report.tla.explain import Scope, TlaExplainer
from spectrace.report.tla.traces import ShownBehaviour
from spectrace.report.tla.values import states_from_itf, to_json, to_python
from spectrace.tla.replay import Behaviour, Inspector
from spectrace.tla.semantics import evaluator, values
from spectrace.tla.semantics.errors import EvaluationError
from spectrace.tla.semantics.model import Formula
from spectrace.tla.semantics.terms import Level, Variable, walk


class TlaState(dict[str, Any]):
    """The variables in plain Python values, beside the state as the evaluator has it."""

    row: values.State


@dataclass(frozen=True)
class TlaStep(Step):
    origin: evaluator.Step = field(kw_only=True, compare=False)
    """The step as the evaluator gave it."""


class TlaMachine(StateMachine):
    """Creating it raises UsageError, SpecErrors and AssumptionFails."""

    def __init__(self, options: TlaOptions) -> None:
        self._opened = opened = OpenModel(options)
        opened.check_assumptions()
        self._model = model = opened.model
        self._evaluator = opened.evaluator
        self._inspector = Inspector(model, self._evaluator)
        self._explainer = TlaExplainer(model, self._evaluator)
        self._report = TlaReport(model, self._evaluator, Result(Verdict.UNKNOWN))
        self._display = self._report.display
        self.names = self._report.names
        self.caveat = self._report.caveat
        self.file = model.sources[0].name
        groups = {
            "invariant": model.invariants,
            "initial": model.initial_properties,
            "step": model.action_properties,
        }
        self.properties = [Property(kind, x.name, x) for kind, xs in groups.items() for x in xs]

    # ── states and steps ──

    def _wrap(self, row: values.State) -> TlaState:
        named = self._display.name_values(row)
        state = TlaState({name: to_python(value) for name, value in named.items()})
        state.row = row
        return state

    def iterate_initial(self) -> Iterator[State]:
        with _converting_errors():
            yield from map(self._wrap, self._evaluator.initial_states())

    def is_within_bound(self, initial: State) -> bool:
        with _converting_errors():
            return self._inspector.allows_state(_unwrap(initial), 1)

    def iterate_successors(self, state: State, level: int) -> Iterator[Successor]:
        row = _unwrap(state)
        steps: list[evaluator.Step] = []
        failed = []
        self._evaluator.level = level
        try:
            self._evaluator.visit_successors(row, steps.append)
        except EvaluationError as error:
            failed.append(Successor("Next", error=convert_error(error)))
        for step in dict.fromkeys(steps):
            yield self._describe(row, step, level)
        yield from failed

    def _describe(self, before: values.State, step: evaluator.Step, level: int) -> Successor:
        self._evaluator.level = level
        call = name_step(self._display, self._evaluator, before, step)
        try:
            is_allowed = self._inspector.allows_step(before, step.state, level)
        except EvaluationError as error:
            return Successor(call.label, error=convert_error(error))
        state = self._wrap(step.state)
        taken = TlaStep(call.action, "action", None, (), None, (), state, origin=step)
        return Successor(call.label, taken, beyond=not is_allowed)

    def key(self, state: State) -> Hashable:
        return _unwrap(state)

    # ── properties ──

    def holds(self, prop: Property, state: State, level: int, before: State | None) -> bool:
        scope = self._enter(state, level, before)
        with _converting_errors():
            return self._evaluator.holds(prop.formula.term, scope.state, scope.next_state)

    def _enter(self, state: State, level: int, before: State | None) -> Scope:
        """Prepares the evaluation in a state, or on the step to it."""
        if before is None:
            self._evaluator.level = level
            return Scope(_unwrap(state))
        self._evaluator.level = level - 1
        return Scope(_unwrap(before), _unwrap(state))

    def may_stop(self, state: State) -> bool:
        return not self._model.check_deadlock

    def find_observed(self) -> set[str]:
        formulas = [*(prop.formula for prop in self.properties), *self._model.temporal_properties]
        terms = walk(formula.term for formula in formulas)
        return {term.data.name for term in terms if isinstance(term.data, Variable)}

    def explain(self, prop: Property, trace: Trace) -> Reason | None:
        states = trace.states
        scope = self._enter(states[-1], len(states), states[-2] if prop.kind == "step" else None)
        return self._explainer.explain(prop.formula, scope)

    def list_blocked(self, state: State, level: int) -> list[BlockedAction]:
        self._evaluator.level = level
        return self._explainer.list_blocked(_unwrap(state))

    # ── what users type ──

    def follow(
        self, text: str, limits: Limits, start: State | None = None, level: int = 1
    ) -> ScenarioOutcome:
        with self._evaluator.session():
            actions = self._list_action_names()
            return follow_labels(self, text, actions, self._parse_condition, limits, start, level)

    def _list_action_names(self) -> set[str]:
        """The names with which a label can begin; see `name_step`."""
        model = self._model
        names = {action.name for action in model.actions}
        whole = model.next and model.next.location and model.next.location.definition
        for action in model.actions:
            if not action.arguments and (len(model.actions) == 1 or action.name == whole):
                parts = [term for term in walk([action.term]) if term.level is Level.ACTION]
                names |= {part.location.definition for part in parts if part.location}
        return names

    def _parse_condition(self, text: str) -> Property:
        term = self._opened.parse(text)
        assert term.location
        return Property("reachable", text, Formula(text, term, term.location))

    def read_states(self, itf: dict[str, Any]) -> list[State]:
        return states_from_itf(itf)

    # ── display ──

    def format_sizes(self, defaults: bool = True) -> str:
        return self._report.format_sizes()

    def outline(self) -> dict[str, Any]:
        """The declarations, with the keys of `Outline.data` that apply."""
        model = self._model
        constants = self._report.constants
        properties = [(prop.kind, prop.formula) for prop in self.properties]
        properties += [("liveness", formula) for formula in model.temporal_properties]
        lines = {(kind, formula.name): formula.location.span.line for kind, formula in properties}
        actions = {action.name: action for action in model.actions}
        return {
            "spec": model.name,
            "file": self.file,
            "config": self._display.config_file,
            "params": {
                c.name: {
                    "default": self._display.value(constants[c.name])
                    if c.name in constants
                    else None
                }
                for c in model.constants
            },
            "variables": [{"name": variable.name, "kind": "var"} for variable in model.variables],
            "actions": [
                {"name": name, "params": dict.fromkeys(a.parameters), "line": a.location.span.line}
                for name, a in actions.items()
            ],
            "properties": [
                {"kind": kind, "name": name, "line": line} for (kind, name), line in lines.items()
            ],
        }

    def _name_values(self, state: State) -> dict[str, values.Value]:
        return self._display.name_values(_unwrap(state))

    def format_state(self, state: State, only: set[str] | None = None) -> list[tuple[str, str]]:
        rows = self._display.state(self._name_values(state))
        return [(name, value) for name, value in rows if only is None or name in only]

    def list_changes(self, before: State, after: State) -> list[StateChange]:
        return self._display.changes(self._name_values(before), self._name_values(after))

    def name_state(self, state: State) -> State:
        return dict(state)

    def encode_state(self, state: State) -> dict[str, Any]:
        order = self._evaluator.order
        return {name: to_json(value, order) for name, value in self._name_values(state).items()}

    def show(self, trace: Trace) -> ShownBehaviour:
        steps = tuple(step.origin for step in trace.steps if isinstance(step, TlaStep))
        return ShownBehaviour(
            self._model, self._evaluator, Behaviour(_unwrap(trace.initial), steps)
        )


def _unwrap(state: State) -> values.State:
    assert isinstance(state, TlaState)
    return state.row


def convert_error(error: EvaluationError) -> ModelError:
    return ModelError(error.text, error.place)


@contextmanager
def _converting_errors() -> Iterator[None]:
    try:
        yield
    except EvaluationError as error:
        raise convert_error(error) from None
