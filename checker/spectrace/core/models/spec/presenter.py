"""Shows and explains the states, steps and traces of a `.spec` instance.

It implements `Presenter` (../presenter.py, which documents the methods), through which tools such
as the explorer and the state graph work for both languages. Most methods delegate to the report
package.

Two versions of the instance are kept. The native engine packs states, so it needs a capacity for
each collection, which is a guess unless the spec declares it: that version is `bound`. The machine
runs in Python, which needs no such limits, so its `instance` has only the declared ones.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import islice
from pathlib import PurePath
from typing import TYPE_CHECKING, Any

from spectrace.core.base.errors import UnsupportedError
from spectrace.core.engines import results
from spectrace.core.engines.results import Limits, Trace
from spectrace.core.models.loading.instances import locating_errors
from spectrace.core.models.machine import Action, Property, State, Step, Type, Value
from spectrace.core.models.outcomes import ScenarioOutcome
from spectrace.core.models.presenter import Coverage, Presenter
from spectrace.core.models.spec.machine import MESSAGE_FAULTS, SpecMachine
from spectrace.core.report import text
from spectrace.core.report.changes import StateChange, StepDescription
from spectrace.core.report.display import Display
from spectrace.core.report.explanations import refinement
from spectrace.core.report.explanations.explain import Explainer, find_read
from spectrace.core.report.explanations.reasons import BlockedAction, Reason
from spectrace.core.report.explanations.stuck import StuckStateExplainer, obstacle, run_action
from spectrace.core.report.named_values import TraceCopier, strip_names
from spectrace.core.report.names import TraceNamer
from spectrace.core.report.trace import JsonEncoder, states_from_itf, to_itf
from spectrace.core.sizing.exploring import reporting_unsupported
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.semantics.refinement import find_broken_fairness
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.values import base_name

if TYPE_CHECKING:
    from spectrace.core.report.diagrams.diagram import Diagram

MAX_RUNS = 2_500  # of a disabled action that are looked at
MAX_OBSTACLES = 50  # reasons that are given for a disabled action
MAX_COPIES = 100_000  # named values that are kept for reuse


def present_instance(bound: Instance, compiled: bool = False) -> SpecPresenter:
    """The presenter of a new machine that has no guessed capacities."""
    return SpecPresenter(SpecMachine(with_unlimited_capacities(bound), compiled), bound)


class SpecPresenter(Presenter):
    """The presenter of a `SpecMachine`.

    bound: the instance for the native engine, which needs the guessed capacities.
    """

    machine: SpecMachine

    def __init__(self, machine: SpecMachine, bound: Instance | None = None) -> None:
        self.machine = machine
        self.instance = instance = machine.instance
        self.bound = bound or instance
        self.names = instance.model.name, instance.name
        self.file = instance.model.source.name
        self.display = Display(instance)
        self._labels: dict[tuple[object, ...], str] = {}

    def list_files(self) -> list[str]:
        model = self.instance.model
        others = (*model.source.imported, *(x.source for x in model.dependencies))
        return [self.file, *(source.name for source in others)]

    def list_stated(self) -> list[str]:
        model = self.instance.model
        return [
            x.name for group in (model.properties, model.temporal, model.refinements) for x in group
        ]

    def locate(self, action: Action) -> str:
        return PurePath(self.instance.model.place(action.origin)).name

    def list_fair_refinements(self) -> list[str]:
        asked = {x.name for x in (*self.machine.properties, *self.machine.refinements)}
        claims = (x for x in self.instance.model.refinements if x.name in asked)
        return [x.name for x in claims if any(action.fair for action in x.spec.actions)]

    # ── traces ──

    def export_state(self, state: State) -> State:
        return state

    def export_step(self, step: Step) -> results.Step:
        return _convert_step(step, step.state or {})

    def label(self, before: State, step: Step, level: int = 1) -> str:
        return self._label(
            _convert_step(step, before if step.state is None else step.state), before
        )

    def _label(self, step: results.Step, before: State) -> str:
        """The label of a step. Labels are cached, since most steps occur in many states."""
        if step.kind in MESSAGE_FAULTS:  # their labels depend on the state
            return self.display.label(step, before)
        key = (step.action, step.process, step.kind, step.binders, step.received, step.sent)
        if key not in self._labels:
            self._labels[key] = self.display.label(step, before)
        return self._labels[key]

    # ── graphs and explanations ──

    def exceeds(self, states: int) -> bool:
        from spectrace.core.engines.native.run import Exploration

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

    def find_observed(self) -> set[str]:
        variables, messages = find_read(self.instance)
        return variables | {self.instance.messages[name].var for name in messages}

    def explain(self, prop: Property, trace: Trace) -> Reason | None:
        return Explainer(self.instance).property(prop.name, trace)

    def explain_refinement(self, name: str, trace: Trace) -> list[str]:
        mismatch = refinement.find_refinement_mismatch(self.instance, name, trace)
        assert mismatch
        lines = text.format_refinement_mismatch(self.instance, mismatch, len(trace))
        return [line.plain for line in lines]

    def explain_lasso(self, trace: Trace) -> Iterator[tuple[str, list[str]]]:
        from spectrace.core.report.explanations.liveness import list_causes  # rarely needed

        for prop in self.instance.temporal:
            if lines := list_causes(self.instance, prop, trace):
                yield prop.name, lines
        for claim in self.instance.refinements if self.instance.refines_fairly else ():
            if find_broken_fairness(self.instance, claim, trace.states[trace.loop :]):
                why = refinement.explain_abstract_fairness(self.instance, claim.name, trace)
                yield claim.name, [why]

    def list_blocked(self, state: State, level: int) -> list[BlockedAction]:
        return StuckStateExplainer(self.instance).blocked(state)

    def explain_disabled(
        self, state: State, action: Action, arguments: Mapping[str, Value]
    ) -> list[str]:
        transition = action.origin
        for unique, t in transition.params:
            name = base_name(unique)
            if name in arguments and not types.is_member(arguments[name], t):
                return [
                    f"`{name}` is {self.format_value(arguments[name])}, outside {types.show(t)}"
                ]
        # A run is one execution of the body, for one choice of arguments and message. It ends as
        # "blocked" at a false guard (report/explanations/stuck.py).
        runs = islice(run_action(self.instance, transition, state, arguments), MAX_RUNS)
        ends = [end for _, end in runs if end.kind != "nothing to receive"]
        if transition.receive and not ends:
            return [f"no such message {transition.receive.message} can be received"]
        blocked = [
            end
            for end in ends
            if end.kind == "blocked"
            and all(arguments.get(base_name(n), x) == x for n, x in end.env.items())
        ]
        explainer = Explainer(self.instance)
        obstacles = [obstacle(explainer, end) for end in blocked[:MAX_OBSTACLES]]
        return obstacles or [f"{action.name} cannot choose these values"]

    def make_coverage(self, counts: Mapping[int, int]) -> Coverage:
        from spectrace.core.engines.python.branches import number_branches
        from spectrace.core.report.coverage import SpecCoverage

        coverage = SpecCoverage(self.instance)
        # `Step.covered` has two bits for each `if`, and then one for each action.
        first_bit = 2 * len(number_branches(self.instance))
        for covered, count in counts.items():
            for bit, action in enumerate(self.instance.actions, first_bit):
                if covered >> bit & 1:
                    coverage.add(action, covered, count)
        return coverage

    # ── what users type ──

    def follow(
        self, text: str, limits: Limits, start: State | None = None, level: int = 1
    ) -> ScenarioOutcome:
        # Slow to import, and drivers rarely need them.
        from spectrace.core.models.spec.scenarios import follow_scenario
        from spectrace.core.spec.language.load import parse_steps

        bound = self.bound
        for declared in bound.model.scenarios:
            if declared.name == text:
                return follow_scenario(bound, declared, limits, start)
        extended, scenario = parse_steps(bound.model, text, bound.names)
        with locating_errors(extended, False):
            bound = replace(bound, model=replace(bound.model, source=extended.source))
            return follow_scenario(bound, scenario, limits, start)

    def read_states(self, itf: dict[str, Any]) -> list[State]:
        return states_from_itf(self.instance, itf)

    def read_trace(self, trace: Trace) -> Trace:
        return strip_names(trace)

    def read_state(self, named: Mapping[str, Any]) -> State | None:
        state = TraceCopier().state(dict(named))
        fits = all(types.is_member(state[name], t) for name, t in self.machine.variables.items())
        return state if fits else None

    # ── display ──

    def format_value(self, value: Value, type: Type = None) -> str:
        return self.display.value(value, type)

    def format_sizes(self, defaults: bool = True) -> str:
        return text.format_sizes(self.instance, defaults)

    def format_state(self, state: State, only: set[str] | None = None) -> list[tuple[str, str]]:
        return self.display.state({name: state[name] for name in only or state})

    def format_network(self, state: State, only: set[str] | None = None) -> list[tuple[str, str]]:
        if only is None:
            return self.display.hidden(state)
        kinds = [name for name, message in self.instance.messages.items() if message.var in only]
        return [("in the network", self.display.network(state, kinds))] if kinds else []

    def list_changes(self, before: State, after: State) -> list[StateChange]:
        return list(self.display.changes(before, after))

    def describe(self, before: State, step: Step, level: int = 1) -> StepDescription:
        return self.display.describe(self.export_step(step), before)

    @cached_property
    def namer(self) -> TraceNamer:
        return TraceNamer(self.instance)

    def name_state(self, state: State) -> State:
        if len(self.namer.copies) > MAX_COPIES:
            self.namer.copies.clear()
        return self.namer.state(state)

    def name_step(self, before: State, step: Step, level: int = 1) -> results.Step:
        return self.namer.step(_convert_step(step, {}))

    def encode_state(self, state: State) -> dict[str, Any]:
        return JsonEncoder(self.instance).state(state)

    def show(self, trace: Trace) -> SpecTrace:
        return SpecTrace(self, trace)


@dataclass(frozen=True)
class SpecTrace:
    """A trace of a `.spec` instance in the forms in which it is shown: a `ShownTrace`."""

    presenter: SpecPresenter
    plain: Trace

    @property
    def labels(self) -> list[str]:
        return list(map(self.presenter._label, self.plain.steps, self.plain.states))

    def trace(self) -> Trace:
        return self.presenter.namer.trace(self.plain)

    def lines(self, head: str | None = None) -> text.Lines:
        return text.format_trace(self.presenter.instance, self.plain, head)

    def data(self) -> Any:
        return JsonEncoder(self.presenter.instance).trace(self.plain)

    def itf(self) -> dict[str, Any]:
        from spectrace.core.models.loading.given_faults import describe_added  # slow to import

        instance = self.presenter.instance
        document = to_itf(instance, self.plain)
        if faults := describe_added(instance.model, instance.name):
            document["#meta"]["faults"] = faults
        return document

    def diagram(self, **fields: Any) -> Diagram:
        from spectrace.core.report.diagrams.diagram import diagram_from_trace

        return diagram_from_trace(self.presenter.instance, self.plain, **fields)


def _convert_step(step: Step, state: State) -> results.Step:
    action = step.action
    effects = step.arguments, step.received, step.sent
    return results.Step(action.name, action.kind, action.process, *effects, state)
