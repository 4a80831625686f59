"""An instance of a `.spec` file as a `StateMachine`."""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any

from spectrace.base.errors import UnsupportedError
from spectrace.engines.replay import as_step
from spectrace.engines.results import Limits, State, Step, Trace
from spectrace.models.loading.instances import locating_errors
from spectrace.models.machine import ModelError, Property, StateMachine, Successor
from spectrace.models.outcomes import ScenarioOutcome
from spectrace.report import text
from spectrace.report.display import Display, StateChange
from spectrace.report.explanations.explain import Explainer, Reason
from spectrace.report.explanations.stuck import BlockedAction, StuckStateExplainer
from spectrace.report.named_values import strip_names
from spectrace.report.names import TraceNamer
from spectrace.report.trace import JsonEncoder, states_from_itf, to_itf
from spectrace.sizing.exploring import reporting_unsupported
from spectrace.sizing.widening import with_unlimited_capacities
from spectrace.spec.semantics.bounds import is_within_bound
from spectrace.spec.semantics.initial import initial_states
from spectrace.spec.semantics.interpreter import (
    EvaluationError,
    EvaluationScope,
    evaluate,
    successors,
)
from spectrace.spec.typed.instance import Instance
from spectrace.spec.typed.ir import Expr, Sent
from spectrace.spec.typed.operators.table import TRUE
from spectrace.spec.typed.traversal import parts, reads

if TYPE_CHECKING:
    from spectrace.report.diagrams.diagram import Diagram

MESSAGE_FAULTS = ("loss", "duplication")


class SpecMachine(StateMachine):
    """compiled: compute the steps with generated Python, and not with the interpreter."""

    def __init__(self, bound: Instance, compiled: bool = False) -> None:
        self.bound = bound
        self.instance = instance = with_unlimited_capacities(bound)
        self.names = instance.model.name, instance.name
        self.file = instance.model.source.name
        self.properties = [Property(p.kind, p.name, p.expr) for p in instance.properties]
        self._display = Display(instance)
        self._labels: dict[tuple[object, ...], str] = {}
        self._successors: Any = partial(successors, instance)
        if compiled:
            from spectrace.engines.python.compiled import CompiledInstance

            self._successors = CompiledInstance(instance).successors

    # ── states and steps ──

    def iterate_initial(self) -> Iterator[State]:
        try:
            yield from initial_states(self.instance)
        except EvaluationError as error:
            raise self._convert(error) from None

    def is_within_bound(self, initial: State) -> bool:
        try:
            return is_within_bound(self.instance, initial)
        except EvaluationError as error:
            raise self._convert(error) from None

    def iterate_successors(self, state: State, level: int) -> Iterator[Successor]:
        for action in self.instance.actions:
            for outcome in self._successors(action, state):
                if outcome.state is None:
                    effects = (outcome.choices, outcome.received, outcome.sent)
                    step = Step(action.name, action.kind, action.process, *effects, state)
                    yield Successor(self._label(step, state), error=self._convert(outcome.fault))
                else:
                    step = as_step(action, outcome)
                    beyond = not self.is_within_bound(outcome.state)
                    yield Successor(self._label(step, state), step, beyond=beyond)

    def _label(self, step: Step, before: State) -> str:
        """It is cached, since most steps occur in many states."""
        if step.kind in MESSAGE_FAULTS:  # their labels depend on the state
            return self._display.label(step, before)
        key = (step.action, step.process, step.kind, step.binders, step.received, step.sent)
        if key not in self._labels:
            self._labels[key] = self._display.label(step, before)
        return self._labels[key]

    def _convert(self, error: EvaluationError) -> ModelError:
        return ModelError(error.text, self.instance.model.place(error.node))

    def key(self, state: State) -> Hashable:
        return frozenset(state.items())

    def exceeds(self, states: int) -> bool:
        from spectrace.engines.native.run import Exploration

        without_properties = replace(
            self.bound, properties=(), temporal=(), refinements=(), scenarios=(), terminal=TRUE
        )
        with suppress(UnsupportedError), reporting_unsupported():
            exploration = Exploration(without_properties, symmetry=False, deadlock=False)
            try:
                return exploration.run(Limits(max_states=states + 1)).distinct_states > states
            finally:
                exploration.close()
        return False

    # ── properties ──

    def holds(self, prop: Property, state: State, level: int, before: State | None) -> bool:
        states = (state,) if before is None else (before, state)
        return self._evaluate(prop.formula, *states)

    def may_stop(self, state: State) -> bool:
        return self._evaluate(self.instance.terminal, state)

    def _evaluate(self, condition: Expr, *states: State) -> bool:
        try:
            return bool(evaluate(condition, {}, EvaluationScope(self.instance, *states)))
        except EvaluationError as error:
            raise self._convert(error) from None

    def find_observed(self) -> set[str]:
        instance = self.instance
        expressions = [p.expr for p in instance.properties if p.kind != "lemma"]
        for temporal in instance.temporal:
            expressions += [e for e in (temporal.first, temporal.then) if e is not None]
            expressions += [domain for _, domain in temporal.binders if domain is not None]
        variables: set[str] = set()
        for e in expressions:
            variables.update(reads(e))
            variables.update(instance.messages[name].var for name in _find_messages(e))
        return variables

    def explain(self, prop: Property, trace: Trace) -> Reason | None:
        return Explainer(self.instance).property(prop.name, trace)

    def list_blocked(self, state: State, level: int) -> list[BlockedAction]:
        return StuckStateExplainer(self.instance).blocked(state)

    # ── what users type ──

    def follow(
        self, text: str, limits: Limits, start: State | None = None, level: int = 1
    ) -> ScenarioOutcome:
        # Slow to import, and drivers rarely need them.
        from spectrace.models.spec_scenarios import follow_scenario
        from spectrace.spec.language.load import parse_steps

        bound = self.bound
        extended, scenario = parse_steps(bound.model, text, bound.names)
        with locating_errors(extended, False):
            bound = replace(bound, model=replace(bound.model, source=extended.source))
            return follow_scenario(bound, scenario, limits, start)

    def read_states(self, itf: dict[str, Any]) -> list[State]:
        return states_from_itf(self.instance, itf)

    def read_trace(self, trace: Trace) -> Trace:
        return strip_names(trace)

    # ── display ──

    def format_sizes(self, defaults: bool = True) -> str:
        return text.format_sizes(self.instance, defaults)

    def format_state(self, state: State, only: set[str] | None = None) -> list[tuple[str, str]]:
        return self._display.state({name: state[name] for name in only or state})

    def format_network(self, state: State, only: set[str] | None = None) -> list[tuple[str, str]]:
        if only is None:
            return self._display.hidden(state)
        kinds = [name for name, message in self.instance.messages.items() if message.var in only]
        return [("in the network", self._display.network(state, kinds))] if kinds else []

    def list_changes(self, before: State, after: State) -> list[StateChange]:
        return list(self._display.changes(before, after))

    def list_sends(self, step: Step) -> list[str]:
        if step.kind in (*MESSAGE_FAULTS, "byzantine"):
            return []
        return [self._display.sent(message) for message in step.sent]

    @cached_property
    def namer(self) -> TraceNamer:
        return TraceNamer(self.instance)

    def name_state(self, state: State) -> State:
        return self.namer.state(state)

    def encode_state(self, state: State) -> dict[str, Any]:
        return JsonEncoder(self.instance).state(state)

    def show(self, trace: Trace) -> SpecTrace:
        return SpecTrace(self, trace)


@dataclass(frozen=True)
class SpecTrace:
    """Implements `ShownTrace`."""

    machine: SpecMachine
    plain: Trace

    @property
    def labels(self) -> list[str]:
        return list(map(self.machine._label, self.plain.steps, self.plain.states))

    def trace(self) -> Trace:
        return self.machine.namer.trace(self.plain)

    def lines(self) -> text.Lines:
        return text.format_trace(self.machine.instance, self.plain)

    def data(self) -> Any:
        return JsonEncoder(self.machine.instance).trace(self.plain)

    def itf(self) -> dict[str, Any]:
        return to_itf(self.machine.instance, self.plain)

    def diagram(self, **fields: Any) -> Diagram:
        from spectrace.report.diagrams.diagram import diagram_from_trace

        return diagram_from_trace(self.machine.instance, self.plain, **fields)


def _find_messages(e: Expr) -> Iterator[str]:
    """The kinds of messages that an expression looks for in the network."""
    if isinstance(e, Sent):
        yield e.message
    for part in parts(e):
        yield from _find_messages(part)
