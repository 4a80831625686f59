"""Shows and explains the states, steps and traces of a TLA+ module with its configuration.

It implements `Presenter` (../presenter.py, which documents the methods), through which tools such
as the explorer and the state graph work for both languages. It also explains why a step of a log is
rejected. Most methods delegate to ../../report/tla/.

A state has three forms here:

    State      a dict from the names of the variables to TLA+ values, as `machine` takes it
    row        the state vector, a tuple of those values, for the evaluator: `machine.key(state)`
    TlaState   an exported state: a dict of Python values, for users. These lose the
               difference between a string and a model value, so it carries its vector along

The `origin` of a step, property or expression is the evaluator's own object for it. A level is
the position of a state in its trace, from 1. A spec can read it as `TLCGet("level")`, so the
evaluator is given the level before a step or property of a trace is evaluated again.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any

from spectrace.core.base.errors import UsageError
from spectrace.core.base.not_checked import (
    Cause,
    DeclaredIn,
    NotChecked,
    Unchecked,
    Weight,
    mark_intended,
)
from spectrace.core.engines import results
from spectrace.core.engines.results import Limits, Result, Trace, Verdict
from spectrace.core.models.labelled_scenarios import follow_labels
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.models.loading.tla_options import TlaOptions
from spectrace.core.models.machine import (
    EMPTY,
    Action,
    Expression,
    Property,
    State,
    Step,
    Type,
    Value,
)
from spectrace.core.models.outcomes import ScenarioOutcome
from spectrace.core.models.presenter import Presenter
from spectrace.core.models.tla.mismatches import MismatchWriter
from spectrace.core.models.tla.named import NamedTlaMachine, make_pattern
from spectrace.core.models.tla.plain import Pattern
from spectrace.core.report.changes import StateChange, StepDescription
from spectrace.core.report.explanations.reasons import BlockedAction, Reason
from spectrace.core.report.text import format_reason
from spectrace.core.report.tla.calls import Call, name_step
from spectrace.core.report.tla.check import TlaReport
from spectrace.core.report.tla.coverage import ActionCoverage
from spectrace.core.report.tla.display import find_variables
from spectrace.core.report.tla.explain import Scope, TlaExplainer
from spectrace.core.report.tla.traces import ShownBehaviour, describe_call
from spectrace.core.report.tla.values import states_from_itf, to_json, to_python
from spectrace.core.tla.replay import Behaviour, rehearse
from spectrace.core.tla.semantics import evaluator, values
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.misses import NearestMisses
from spectrace.core.tla.semantics.terms import Level, walk

MAX_REASON_LINES = 10


class TlaState(dict[str, Any]):
    """The variables in plain Python values, beside the state as the evaluator has it."""

    row: values.State


@dataclass(frozen=True)
class TlaStep(results.Step):
    origin: evaluator.Step = field(kw_only=True, compare=False)
    """The step as the evaluator gave it."""


def present_module(options: TlaOptions) -> TlaPresenter:
    """The presenter of a new machine. Raises UsageError, SpecErrors and AssumptionFails."""
    opened = OpenModel(options)
    opened.check_assumptions()
    return TlaPresenter(NamedTlaMachine(opened))


class TlaPresenter(Presenter):
    machine: NamedTlaMachine

    def __init__(self, machine: NamedTlaMachine) -> None:
        self.machine = machine
        self._model = model = machine.model
        self._evaluator = machine.evaluator
        self._explainer = TlaExplainer(model, self._evaluator)
        self.report = TlaReport(model, self._evaluator, Result(Verdict.UNKNOWN))
        self.display = self.report.display
        self.names = self.report.names
        self.caveat = self.report.caveat
        self.omissions = mark_intended(model.omissions, model.intended, DeclaredIn.CONFIGURATION)
        self.file = model.sources[0].name

    def list_unapplied(self) -> list[NotChecked]:
        """Returns the entries of the configuration that have no effect on following a real run.

        They are its constraints, VIEW and SYMMETRY, and what the model omits anyway. The former
        cannot hide a fault of a run, so they are intended, like those in `not_checked`.
        """
        model = self._model
        reason = "a real run is not bounded or reduced by it"
        entries = [
            NotChecked(
                Unchecked.CONFIGURATION,
                formula.name,
                reason,
                "only `check` applies it",
                Weight.NOTE,
                Cause.UNSUPPORTED,
            )
            for formula in filter(None, (*model.bounds, model.view, model.symmetry))
        ]
        return mark_intended([*entries, *model.omissions], model.intended, DeclaredIn.CONFIGURATION)

    def list_files(self) -> list[str]:
        return [source.name for source in self._model.sources]

    # ── traces ──

    def export_state(self, state: State) -> TlaState:
        exported = TlaState({name: to_python(value) for name, value in state.items()})
        exported.row = self.machine.key(state)
        return exported

    def import_state(self, exported: State) -> State:
        return self.machine.make_state(_unwrap(exported))

    def export_step(self, step: Step) -> TlaStep:
        assert step.state is not None
        state = self.export_state(step.state)
        origin = replace(step.origin, state=state.row)
        # The process, the choices and the received and sent messages stay empty. `show` names the
        # step from its `origin`.
        return TlaStep(step.action.name, "action", None, (), None, (), state, origin=origin)

    def label(self, before: State, step: Step, level: int = 1) -> str:
        return step.action.name if step.error else self._find_call(before, step, level).label

    def name_step(self, before: State, step: Step, level: int = 1) -> results.Step:
        call = self._find_call(before, step, level)
        choices = tuple((name, to_python(value)) for name, value in call.arguments.items())
        return results.Step(call.action, "action", None, choices, None, (), {})

    def _find_call(self, before: State, step: Step, level: int) -> Call:
        """Finds the action and arguments, such as `Send(n1)`, that name a step from `before`."""
        assert step.state is not None
        self._evaluator.level = level
        origin = replace(step.origin, state=self.machine.key(step.state))
        return name_step(self.display, self._evaluator, self.machine.key(before), origin)

    # ── graphs and explanations ──

    def find_observed(self) -> set[str]:
        formulas = [
            *(prop.origin for prop in self.machine.properties),
            *self._model.temporal_properties,
        ]
        return find_variables(formula.term for formula in formulas)

    def explain(self, prop: Property, trace: Trace) -> Reason | None:
        # A step property needs the last two states, and the level of the first of them.
        rows = [_unwrap(state) for state in trace.states[-2 if prop.kind == "step" else -1 :]]
        self._evaluator.level = len(trace.states) + 1 - len(rows)
        return self._explainer.explain(prop.origin, Scope(rows[0], rows[1] if rows[1:] else None))

    def explain_lasso(self, trace: Trace) -> Iterator[tuple[str, list[str]]]:
        shown = self.show(trace)
        for formula in self._model.temporal_properties:
            if lines := shown.list_causes(formula):
                yield formula.name, lines

    def list_blocked(self, state: State, level: int) -> list[BlockedAction]:
        self._evaluator.level = level
        return self._explainer.list_blocked(self.machine.key(state))

    @property
    def _mismatches(self) -> MismatchWriter:
        return MismatchWriter(self.machine.reader, self.display)

    def explain_disabled(
        self, state: State, action: Action, arguments: Mapping[str, Value], **query: Any
    ) -> list[str]:
        """Explains why an action has no step with these arguments.

        It looks for the steps again, while `NearestMisses` collects the false conjuncts of the
        attempts that got furthest. `rehearse` keeps that from printing or changing registers.

        query: the keywords of `NamedTlaMachine.steps`.
        """
        nearest = NearestMisses(self._evaluator)
        with rehearse(self._evaluator):
            self.machine.steps(state, action, arguments, nearest=nearest, **query)
            return self._explainer.format_misses(nearest, self._mismatches.describe)

    def explain_false(
        self,
        condition: Expression | Property,
        state: State,
        after: State | None = None,
        env: Mapping[str, Value] = EMPTY,
    ) -> list[str]:
        """Returns lines that say why a condition is false in a state, or on the step to `after`.

        env: the values of the free names of an expression. A property has none.
        """
        row = self.machine.key(state)
        next_row = None if after is None else self.machine.key(after)
        nearest = NearestMisses(self._evaluator)
        with rehearse(self._evaluator):
            if isinstance(condition, Property):
                reason = self._explainer.explain(condition.origin, Scope(row, next_row))
                return [line.plain for line in format_reason(reason)][:MAX_REASON_LINES]
            bound = self.machine.make_scope(condition.origin, state, after, env)
            with suppress(EvaluationError):
                nearest.search(condition.origin.term, row, next_row, bound)
            return self._explainer.format_misses(nearest)

    def explain_difference(self, text: str, logged: Value, value: Value) -> str:
        """Says in one sentence how the logged value of an expression differs from the spec's."""
        return next(self._mismatches.list_differences(text, make_pattern(logged), value))

    def make_coverage(self, counts: Mapping[int, int]) -> ActionCoverage:
        coverage = ActionCoverage(self.title, self._model.actions)
        # A key of `counts` is a mask with a bit for each action, and its value a number of steps.
        for bit, action in enumerate(self.machine.actions):
            coverage.steps[action.name] = sum(n for bits, n in counts.items() if bits >> bit & 1)
        return coverage

    # ── what users type ──

    def follow(
        self, text: str, limits: Limits, start: State | None = None, level: int = 1
    ) -> ScenarioOutcome:
        with self._evaluator.session():
            actions = self._list_action_names()
            return follow_labels(self, text, actions, self._parse_condition, limits, start, level)

    def _list_action_names(self) -> set[str]:
        """Returns the names with which the label of a step can begin.

        If `Next` is not split into named actions, `name_step` may use the definitions inside it.
        """
        model = self._model
        names = {action.name for action in model.actions}
        # `whole` is the name of the definition that contains the next-state relation.
        whole = model.next and model.next.location and model.next.location.definition
        for action in model.actions:
            if not action.arguments and (len(model.actions) == 1 or action.name == whole):
                parts = [term for term in walk([action.term]) if term.level is Level.ACTION]
                names |= {part.location.definition for part in parts if part.location}
        return names

    def _parse_condition(self, text: str) -> Property:
        return self.machine.make_property("reachable", self.machine.opened.parse_condition(text))

    def read_states(self, itf: dict[str, Any]) -> list[State]:
        return states_from_itf(itf)

    def read_state(self, named: Mapping[str, Any]) -> State | None:
        # An exported state is a dict that the caller may have changed. Its row, which is exact, is
        # used only if exporting it again gives the same dict.
        if isinstance(named, TlaState) and self.name_state(self.import_state(named)) == named:
            return self.import_state(named)
        return {name: self._read_value(named[name]) for name in self.machine.variables}

    def _read_value(self, named: Any) -> Value:
        """Converts a Python value to a TLA+ value: the inverse of `to_python`.

        A string with the name of a model value is taken for that. If the module also has it as a
        string literal, it is ambiguous, and UsageError is raised. Raises TypeError for other types.
        """
        read = self._read_value
        match named:
            case bool():
                return values.TRUE if named else values.FALSE
            case str() if named in self._model.model_values:
                if any(f'"{named}"' in text for text in self._model.texts):
                    text = f'"{named}" may be the string or the model value'
                    raise UsageError(text, "take the state from `initial`, `successors` or `graph`")
                return values.ModelValue(named)
            case int() | str() | values.LazySet() | values.LazyFunction():
                return named
            case tuple():
                return tuple(map(read, named))
            case frozenset() | set():
                return frozenset(map(read, named))
            case dict():
                return values.make_function({read(key): read(x) for key, x in named.items()})
        raise TypeError

    # ── display ──

    def format_value(self, value: Value, type: Type = None) -> str:
        if isinstance(value, Pattern):
            # This is a plain value, as from a log, that stands for all TLA+ values written so.
            return self._mismatches.show_given(value.plain)
        return self.display.value(value)

    def format_sizes(self, defaults: bool = True) -> str:
        return self.report.format_sizes()

    def outline(self) -> dict[str, Any]:
        """The declarations, with the keys of `Outline.data` that apply."""
        model = self._model
        constants = self.report.constants
        properties = [(prop.kind, prop.origin) for prop in self.machine.properties]
        properties += [("liveness", formula) for formula in model.temporal_properties]
        lines = {(kind, formula.name): formula.location.span.line for kind, formula in properties}
        actions = {action.name: action for action in model.actions}
        return {
            "spec": model.name,
            "file": self.file,
            "config": self.display.config_file,
            "params": {
                c.name: {
                    "default": self.display.value(constants[c.name])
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

    def format_state(self, state: State, only: set[str] | None = None) -> list[tuple[str, str]]:
        rows = self.display.state(state)
        return [(name, value) for name, value in rows if only is None or name in only]

    def list_changes(self, before: State, after: State) -> list[StateChange]:
        return self.display.changes(before, after)

    def describe(self, before: State, step: Step, level: int = 1) -> StepDescription:
        call = self._find_call(before, step, level)
        return describe_call(self.display, call, before, step.require_state())

    def name_state(self, state: State) -> State:
        return self.export_state(state)

    def encode_state(self, state: State) -> dict[str, Any]:
        order = self._evaluator.order
        return {name: to_json(value, order) for name, value in state.items()}

    def show(self, trace: Trace) -> ShownBehaviour:
        steps = tuple(step.origin for step in trace.steps if isinstance(step, TlaStep))
        return ShownBehaviour(
            self._model, self._evaluator, Behaviour(_unwrap(trace.initial), steps, trace.loop)
        )


def _unwrap(state: State) -> values.State:
    assert isinstance(state, TlaState)
    return state.row
