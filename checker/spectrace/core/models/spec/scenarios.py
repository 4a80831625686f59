"""Searches for a trace of a `.spec` instance that follows a scenario.

A scenario is a list of lines, each a step or an `expect CONDITION`; a *loose* line may come after
any other steps. A spec declares scenarios as possible or impossible, which `spectrace check`
verifies, and users type them for `spectrace scenario` and the explorer.

The scenario is compiled into the instance as a line counter (the variable `LINES`), and an ordinary
search explores this product. Passing the last line violates an invariant of the product, so the
counterexample is the wanted trace. If that never happens, the guard that blocks the scenario is
reported.

Collections without a declared capacity get a guessed one. A step that exceeds it must not count as
impossible, so the search is then repeated with larger capacities.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import suppress
from itertools import islice
from typing import Any

from spectrace.core.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.engines.results import Limits, Result, State, Step, Trace, Verdict
from spectrace.core.models.outcomes import ScenarioOutcome, Violation, list_violations
from spectrace.core.models.spec.machine import SpecMachine
from spectrace.core.report.explanations.reasons import snippet
from spectrace.core.report.explanations.scenario_diagnosis import ScenarioDiagnosis, StepObstacle
from spectrace.core.report.units import format_count
from spectrace.core.sizing.exploring import explore_with
from spectrace.core.sizing.widening import (
    has_overflowed,
    needed_capacities,
    rebind,
    widen,
    with_finite_capacities,
    with_unlimited_capacities,
)
from spectrace.core.spec.instantiate.scenario import (
    LINES,
    ScenarioLine,
    bind_lines,
    build_scenario_instance,
)
from spectrace.core.spec.semantics.bounds import make_uncut_values
from spectrace.core.spec.semantics.interpreter import EvaluationError
from spectrace.core.spec.typed.capacities import UNLIMITED_CAPACITIES
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Scenario
from spectrace.core.system.clocks import perf_counter

COMPILED_FROM = 300  # the Python engine explores this many states before compiling pays off
OPTIONAL_STATES = 100_000  # in which an example for other sizes is looked for
MAX_DIAGNOSED_STATES = 20_000  # examined to explain why a line cannot be followed
EXPLAIN_SECONDS = 1.0  # for that explanation
FALLBACK_SECONDS = 20.0  # for the Python engine, after an evaluation error in the native search


def check_scenarios(instance: Instance, result: Result, limits: Limits) -> Result:
    """Checks the scenarios of an instance whose properties hold. Returns the updated result."""
    for scenario in instance.scenarios:
        # An example for other sizes may need more steps, or another quorum.
        is_optional = instance.is_resized and scenario.possible
        own_limits = replace(limits, max_states=OPTIONAL_STATES) if is_optional else limits
        outcome = follow_scenario(instance, scenario, own_limits)
        is_missed = outcome.status == "impossible" or outcome.stopped_by == StopCause.STATES
        if is_optional and is_missed and not outcome.violations:
            result = result.with_()
            result.omit(_describe_missed(instance, scenario))
            continue
        if outcome.status == "unknown":
            return result.with_(
                verdict=Verdict.UNKNOWN,
                stopped_by=outcome.stopped_by or StopCause.EVENT,
                message=f"the scenario {scenario.name}: {outcome.message}",
            )
        violated = result.with_(verdict=Verdict.VIOLATED, stopped_by=StopCause.EVENT)
        # With a view, the search may have missed a violation on this trace.
        if violation := next((v for v in outcome.violations if not v.is_fault), None):
            assert outcome.trace is not None
            prefix = Trace(outcome.trace.initial, outcome.trace.steps[: violation.step])
            return violated.with_(property=violation.property, trace=prefix)
        if not outcome.expected:
            message = outcome.message
            if not scenario.possible:
                message += ", but the spec declares them impossible"
            return violated.with_(property=scenario.name, message=message, trace=outcome.trace)
    return result


def _describe_missed(instance: Instance, scenario: Scenario) -> NotChecked:
    reason, remedy = "it was not followed with these sizes", "see why with `spectrace scenario`"
    place = instance.model.place(scenario)
    return NotChecked(
        Unchecked.PROPERTY, scenario.name, reason, remedy, Weight.REMARK, Cause.UNUSED, place
    )


def follow_scenario(
    instance: Instance, scenario: Scenario, limits: Limits | None = None, start: State | None = None
) -> ScenarioOutcome:
    """Searches for a shortest trace that follows a scenario, from `start` or an initial state.

    Raises BindError and UnsupportedError.
    """
    try:
        return _follow(instance, scenario, limits or Limits(), start)
    except _Overflow as overflow:
        if overflow.is_final:
            text = "a value grows without bound"
            return ScenarioOutcome(scenario, "unknown", text=text, stopped_by=StopCause.SIZE)
        return follow_scenario(rebind(instance, UNLIMITED_CAPACITIES), scenario, limits, start)


class _Overflow(Exception):
    """A value exceeded a capacity that the checker has guessed, so its step may be possible."""

    def __init__(self, instance: Instance) -> None:
        super().__init__()
        # Whether there are no larger capacities to try.
        self.is_final = instance.model.capacities == UNLIMITED_CAPACITIES


@dataclass(frozen=True)
class FinishedSearch:
    """The result of a search by either engine, with access to its states."""

    result: Result
    states: Callable[[], Iterator[State]]
    """Yields the states in the order of their discovery."""
    trace: Callable[[int], Trace]
    """Gives a shortest trace to the state with an index in that order."""


def _follow(
    instance: Instance, scenario: Scenario, limits: Limits, start: State | None
) -> ScenarioOutcome:
    """Tries the Python engine first, and the native one if there are many states."""
    start_time = perf_counter()
    finite = with_finite_capacities(instance, start)  # the native engine needs finite capacities
    instance = with_unlimited_capacities(instance)
    steps = bind_lines(instance, scenario)
    if not steps:
        return _follow_empty(instance, scenario, limits, start)
    product = build_scenario_instance(instance, steps, start)
    finite_product = build_scenario_instance(finite, bind_lines(finite, scenario), start)

    max_states = min(COMPILED_FROM, limits.max_states or COMPILED_FROM)
    search = search_in_python(product, replace(limits, max_states=max_states))
    if search.result.stopped_by != StopCause.STATES or max_states == limits.max_states:
        return _interpret(instance, scenario, steps, search)

    fallback_seconds = FALLBACK_SECONDS
    if limits.time_limit is not None:
        seconds_left = max(0.0, limits.time_limit - (perf_counter() - start_time))
        limits = replace(limits, time_limit=seconds_left)
        fallback_seconds = min(fallback_seconds, seconds_left)
    with explore_with(finite_product, limits, False, grows=False) as (exploration, result):
        if larger := needed_capacities(finite_product, result):
            return follow_scenario(widen(finite, larger), scenario, limits, start)
        if result.verdict is not Verdict.SPEC_FAULT:
            search = FinishedSearch(result, exploration.states, exploration.trace)
            return _interpret(instance, scenario, steps, search)
    # The native search has stopped at an evaluation error, which may lie on a step that the
    # scenario does not need. The Python search skips such steps.
    search = search_in_python(product, replace(limits, time_limit=fallback_seconds))
    return _interpret(instance, scenario, steps, search)


def _follow_empty(
    instance: Instance, scenario: Scenario, limits: Limits, start: State | None
) -> ScenarioOutcome:
    """A scenario without lines is possible if there is a state to start from."""
    if start is None:
        result = search_in_python(instance, replace(limits, max_states=1)).result
        if _has_no_initial_state(result):
            return ScenarioOutcome(scenario, "unknown", text=result.message)
    return ScenarioOutcome(scenario, "possible")


class FaultSkippingExploration(ReferenceSearch):
    """A search that skips steps with evaluation errors, where the native one stops at the first.

    It does stop where a value exceeds a guessed capacity.
    """

    def _add_finding(
        self,
        kind: str,
        index: int,
        steps: int,
        state: Any,
        text: str = "",
        fault: EvaluationError | None = None,
    ) -> None:
        if kind != "fault" or (fault and fault.needs):  # it needs larger capacities
            super()._add_finding(kind, index, steps, state, text, fault)


def search_in_python(product: Instance, limits: Limits) -> FinishedSearch:
    """Explores an instance with the Python engine."""
    exploration = FaultSkippingExploration(product, limits, deadlock=False)
    result = exploration.run()
    keys = list(exploration.states)
    return FinishedSearch(
        result,
        states=lambda: (state for _, _, state in exploration.states.values()),
        trace=lambda index: exploration.trace(keys[index]),
    )


def _interpret(
    instance: Instance, scenario: Scenario, steps: tuple[ScenarioLine, ...], search: FinishedSearch
) -> ScenarioOutcome:
    """Translates the result for the product, in which reaching the last line is a violation."""
    result = search.result
    if has_overflowed(result):
        raise _Overflow(instance)
    outcome = ScenarioOutcome(
        scenario, "unknown", states=result.distinct_states, stopped_by=result.stopped_by
    )
    if result.verdict is Verdict.VIOLATED and result.trace:
        outcome = replace(outcome, status="possible", stopped_by=None)
        return _with_trace(instance, outcome, result.trace)
    if result.verdict is Verdict.UNKNOWN and result.stopped_by:
        explored = format_count(result.distinct_states, "state")
        return replace(outcome, text=f"stopped after {explored}")
    if _has_no_initial_state(result):
        return replace(outcome, text=result.message)

    # The search is complete, so the scenario is impossible. The product has a `reachable` property
    # for each line, named by its index, so the largest one that was reached is the blocked line.
    index = max((int(name) for name in result.witnesses), default=0)
    line = steps[index]
    outcome = replace(
        outcome,
        status="impossible",
        at=index,
        text=snippet(instance.model.source, line.event.span),
        loose=line.loose,
        cut=bool(result.cut or result.excluded),
    )
    closest = _find_closest_state(instance, line, index, search)
    if closest is None:
        return outcome
    state_index, obstacle = closest
    if not (line.event.cond and line.loose):  # a condition that never holds has no single reason
        outcome = replace(outcome, why=obstacle.why)
    return _with_trace(instance, outcome, search.trace(state_index))


def _find_closest_state(
    instance: Instance, line: ScenarioLine, line_index: int, search: FinishedSearch
) -> tuple[int, StepObstacle] | None:
    """The index of the first state in which a line gets furthest, and what blocks it there."""
    diagnosis = ScenarioDiagnosis(instance)
    best: tuple[int, StepObstacle] | None = None
    with suppress(TimeLimitExceeded), enforce_deadline(perf_counter() + EXPLAIN_SECONDS):
        for index, state in enumerate(islice(search.states(), MAX_DIAGNOSED_STATES)):
            if state[LINES] != line_index:
                continue
            obstacle = diagnosis.find_obstacle(line, _strip_counters(state))
            if obstacle and (best is None or obstacle.progress > best[1].progress):
                best = (index, obstacle)
    return best


def _with_trace(instance: Instance, outcome: ScenarioOutcome, of_product: Trace) -> ScenarioOutcome:
    trace = strip_bookkeeping(of_product)
    return replace(outcome, trace=trace, violations=find_violations(instance, trace))


def find_violations(instance: Instance, trace: Trace) -> tuple[Violation, ...]:
    # The states may lack the hidden variables that record a step beyond the bound.
    uncut = make_uncut_values(instance)
    return list_violations(SpecMachine(instance), [uncut | state for state in trace.states])


def _has_no_initial_state(result: Result) -> bool:
    has_started = result.distinct_states or result.stopped_by or result.excluded
    return result.verdict is Verdict.UNKNOWN and not has_started


def strip_bookkeeping(trace: Trace) -> Trace:
    """Removes the steps, choices and variables that the product adds to the spec.

    It adds a step for each `expect`, choices whose names contain `#scenario`, and counters whose
    names begin with `LINES` (core/spec/instantiate/scenario.py).
    """
    steps = []
    for step in trace.steps:
        if step.kind != "expect":
            choices = tuple(binder for binder in step.binders if "#scenario" not in binder[0])
            state = _strip_counters(step.state)
            steps.append(
                Step(step.action, step.kind, step.process, choices, step.received, step.sent, state)
            )
    return Trace(_strip_counters(trace.initial), tuple(steps))


def _strip_counters(state: State) -> State:
    return {name: value for name, value in state.items() if not name.startswith(LINES)}
