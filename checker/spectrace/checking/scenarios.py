"""Looks for a behaviour that follows a scenario; if there is none, says which guard prevents it."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any

from spectrace.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.checking.violations import Violation, find_violations
from spectrace.core.instantiate.scenario import (
    LINES,
    Candidate,
    ScenarioLine,
    bind_lines,
    build_scenario_instance,
    find_candidates,
)
from spectrace.core.semantics.interpreter import EvaluationError, EvaluationScope, evaluate
from spectrace.core.typed import ir
from spectrace.core.typed.capacities import UNLIMITED_CAPACITIES
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Scenario
from spectrace.core.typed.traversal import reads
from spectrace.engines.python.explore import ReferenceSearch
from spectrace.engines.results import Limits, Result, State, Step, Trace, Verdict
from spectrace.report.display import Display
from spectrace.report.explain import Explainer, snippet
from spectrace.report.stuck import Stop, stopped_at, stops
from spectrace.sizing.exploring import explore_with
from spectrace.sizing.widening import (
    has_overflowed,
    needed_capacities,
    rebind,
    widen,
    with_finite_capacities,
    with_unlimited_capacities,
)

COMPILED_FROM = 300  # states that the Python engine explores before compiling pays off
SAMPLE = 20_000  # states examined to explain why a step is not possible
EXPLAIN_SECONDS = 1.0  # seconds for that explanation
# seconds for the Python engine after the native search has hit a spec fault
FALLBACK_SECONDS = 20.0


@dataclass(frozen=True)
class ScenarioOutcome:
    """The outcome of a scenario.

    status: "possible", "impossible", or "unknown" if a limit was hit or there is no initial state.
    trace: the behaviour; if impossible, one that follows a longest prefix.  at: the index of the
    first line that cannot be followed.  text: that line, or why the status is unknown.  why: the
    guard that forbids the line.  loose: other steps may come before that line.  cut: the instance's
    bound excluded some states.
    """

    scenario: Scenario
    status: str
    trace: Trace | None = None
    at: int = 0
    text: str = ""
    why: str = ""
    loose: bool = False
    cut: bool = False
    states: int = 0
    stopped_by: str | None = None
    violations: tuple[Violation, ...] = ()  # the properties that fail along the trace

    @property
    def expected(self) -> bool:
        """Is it as the scenario claims?"""
        return self.status == ("possible" if self.scenario.possible else "impossible")

    @property
    def message(self) -> str:
        """The outcome in a line."""
        if self.status == "possible":
            return "these steps are possible"
        if self.status == "unknown":
            return self.text
        condition = self.text.removeprefix("expect ")
        if condition != self.text:
            claim = "never becomes true" if self.loose else "is false then"
        else:
            claim = "never becomes possible" if self.loose else "is not possible then"
        claim += " within the bound" * self.cut
        return f"`{condition}` {claim}" + (f": {self.why}" if self.why else "")


def follow_scenario(
    instance: Instance, scenario: Scenario, limits: Limits | None = None, start: State | None = None
) -> ScenarioOutcome:
    """Looks for a shortest behaviour that follows a scenario.

    start: where it begins.  Raises BindError, Unable.
    """
    try:
        return _follow(instance, scenario, limits or Limits(), start)
    except _Overflow as overflow:
        if overflow.is_final:
            return ScenarioOutcome(
                scenario, "unknown", text="a value grows without end", stopped_by="size"
            )
        return follow_scenario(rebind(instance, UNLIMITED_CAPACITIES), scenario, limits, start)


class _Overflow(Exception):
    """A value exceeded a capacity that the checker has guessed, so its step may well be
    possible.
    """

    def __init__(self, instance: Instance) -> None:
        super().__init__()
        self.is_final = instance.model.capacities == UNLIMITED_CAPACITIES


def _follow(
    instance: Instance, scenario: Scenario, limits: Limits, start: State | None
) -> ScenarioOutcome:
    began = time.perf_counter()
    narrow = with_finite_capacities(instance, start)
    instance = with_unlimited_capacities(instance)
    todo = bind_lines(instance, scenario)
    if not todo:
        first = (
            None
            if start is not None
            else python_search(instance, replace(limits, max_states=1)).result
        )
        return (
            ScenarioOutcome(scenario, "unknown", text=first.message)
            if first and _no_start(first)
            else ScenarioOutcome(scenario, "possible")
        )
    wide = build_scenario_instance(instance, todo, start)
    small = build_scenario_instance(narrow, bind_lines(narrow, scenario), start)
    python_states = min(COMPILED_FROM, limits.max_states or COMPILED_FROM)
    search = python_search(wide, replace(limits, max_states=python_states))
    if search.result.stopped_by != "states" or python_states == limits.max_states:
        return _outcome_of(instance, scenario, todo, search)
    rest = (
        None
        if limits.time_limit is None
        else max(0.0, limits.time_limit - (time.perf_counter() - began))
    )
    with explore_with(small, replace(limits, time_limit=rest), False, grows=False) as (
        exploration,
        result,
    ):
        if more := needed_capacities(small, result):
            return follow_scenario(
                widen(narrow, more), scenario, replace(limits, time_limit=rest), start
            )
        if result.verdict is not Verdict.SPEC_FAULT:
            return _outcome_of(
                instance,
                scenario,
                todo,
                FinishedSearch(result, exploration.states, exploration.trace),
            )
    seconds = min(FALLBACK_SECONDS, FALLBACK_SECONDS if rest is None else rest)
    return _outcome_of(
        instance, scenario, todo, python_search(wide, replace(limits, time_limit=seconds))
    )


class FaultSkippingExploration(ReferenceSearch):
    """An exploration that skips faulting steps and continues, whereas the native search stops at
    the first.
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
        if kind != "fault" or (fault and fault.needs):
            super()._add_finding(kind, index, steps, state, text, fault)


def python_search(product: Instance, limits: Limits) -> FinishedSearch:
    """A search with the Python engine."""
    explorer = FaultSkippingExploration(product, limits, deadlock=False)
    result = explorer.run()
    keys = list(explorer.states)
    return FinishedSearch(
        result,
        lambda: (s for _, _, s in explorer.states.values()),
        lambda n: explorer.trace(keys[n]),
    )


@dataclass(frozen=True)
class FinishedSearch:
    """A finished search: its states in order of discovery, and a shortest trace to the state with a
    given index.
    """

    result: Result
    states: Callable[[], Iterator[State]]
    trace: Callable[[int], Trace]


def _outcome_of(
    instance: Instance, scenario: Scenario, todo: tuple[ScenarioLine, ...], search: FinishedSearch
) -> ScenarioOutcome:
    """The outcome in terms of the spec."""
    r = search.result
    if has_overflowed(r):
        raise _Overflow(instance)
    found = ScenarioOutcome(scenario, "unknown", states=r.distinct_states, stopped_by=r.stopped_by)
    if r.verdict is Verdict.VIOLATED and r.trace:
        return _with_trace(
            instance, replace(found, status="possible", stopped_by=None), strip_bookkeeping(r.trace)
        )
    if r.verdict is Verdict.UNKNOWN and r.stopped_by:
        return replace(found, text=f"stopped after {r.distinct_states:,} states")
    if _no_start(r):
        return replace(found, text=r.message)
    at = max((int(name) for name in r.witnesses), default=0)
    event = todo[at].event
    text = " ".join(snippet(instance.model.source, event.span).split())
    nearest = _furthest_obstacle(instance, todo[at], at, search)
    trace = strip_bookkeeping(search.trace(nearest.state)) if nearest else None
    # A condition that never holds has no single reason.
    why = nearest.why if nearest and not (event.cond and todo[at].loose) else ""
    cut = bool(r.cut or r.excluded)
    found = replace(
        found, status="impossible", at=at, text=text, why=why, loose=todo[at].loose, cut=cut
    )
    return found if trace is None else _with_trace(instance, found, trace)


def _with_trace(instance: Instance, outcome: ScenarioOutcome, trace: Trace) -> ScenarioOutcome:
    return replace(outcome, trace=trace, violations=find_violations(instance, trace))


def _no_start(r: Result) -> bool:
    """Did the search find that there is no initial state?"""
    return r.verdict is Verdict.UNKNOWN and not (r.distinct_states or r.stopped_by or r.excluded)


def check_scenarios(instance: Instance, result: Result, limits: Limits) -> Result:
    """Checks the scenarios of an instance whose properties hold, and updates the result."""
    for scenario in instance.scenarios:
        f = follow_scenario(instance, scenario, limits)
        if f.status == "unknown":
            why = f.stopped_by or "event"
            return result.with_(
                verdict=Verdict.UNKNOWN,
                stopped_by=why,
                message=f"the scenario {scenario.name}: {f.message}",
            )
        # a view can hide it
        if violation := next((v for v in f.violations if not v.is_fault), None):
            assert f.trace is not None
            trace = Trace(f.trace.initial, f.trace.steps[: violation.step])
            return result.with_(
                verdict=Verdict.VIOLATED,
                property=violation.property,
                trace=trace,
                stopped_by="event",
            )
        if not f.expected:
            text = f.message + (
                "" if scenario.possible else ", and the spec says that they are not"
            )
            return result.with_(
                verdict=Verdict.VIOLATED,
                property=scenario.name,
                message=text,
                trace=f.trace,
                stopped_by="event",
            )
    return result


def strip_bookkeeping(t: Trace) -> Trace:
    """The behaviour without the line counter and the other bookkeeping of the scenario."""
    steps = [
        Step(
            s.action,
            s.kind,
            s.process,
            tuple(c for c in s.binders if "#scenario" not in c[0]),
            s.received,
            s.sent,
            _plain(s.state),
        )
        for s in t.steps
        if s.kind != "expect"
    ]
    return Trace(_plain(t.initial), tuple(steps))


def _plain(state: State) -> State:
    return {n: v for n, v in state.items() if not n.startswith(LINES)}


# why not


@dataclass(order=True)
class StepObstacle:
    """Why a step is disabled in the state with index `state`.  far: a sort key that is larger the
    further the action gets before it is blocked.
    """

    far: tuple[int, int, int]
    state: int = field(compare=False)
    why: str = field(compare=False)


def _furthest_obstacle(
    instance: Instance, line: ScenarioLine, at: int, search: FinishedSearch
) -> StepObstacle | None:
    """The obstacle in the state where the line gets furthest; the first in case of a tie."""
    blame = ScenarioDiagnosis(instance)
    best = None
    with suppress(TimeLimitExceeded), enforce_deadline(time.perf_counter() + EXPLAIN_SECONDS):
        for n, state in enumerate(search.states()):
            if n == SAMPLE:
                break
            if state[LINES] != at:
                continue
            found = blame.obstacle(line, _plain(state), n)
            if found and (best is None or found > best):
                best = found
    return best


class ScenarioDiagnosis:
    """Says why a line of a scenario cannot be followed in a state."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.display = Display(instance)
        self.explainer = Explainer(instance)

    def obstacle(self, line: ScenarioLine, state: State, n: int = 0) -> StepObstacle | None:
        event = line.event
        if event.cond is not None:
            try:
                if evaluate(event.cond, {}, EvaluationScope(self.instance, state)):
                    return None
            except EvaluationError as fault:
                return StepObstacle((0, 0, 0), n, fault.text)
            return StepObstacle(
                (0, 0, 0), n, self._why_false(event.cond, EvaluationScope(self.instance, state))
            )
        found: StepObstacle | None = None
        ways = [w for _, w in find_candidates(self.instance, event)]
        for way in ways:
            for _, stop in stops(self.instance, way.alone(), state | way.counters):
                if stop.kind != "done":
                    here = self._stopped(way, stop, state, n)
                    found = here if found is None or here > found else found
        return (
            found
            if ways
            else StepObstacle((0, 0, 0), n, self._undeclared_fault_text(event.kind, event.process))
        )

    def _stopped(self, way: Candidate, stop: Stop, state: State, n: int) -> StepObstacle:
        s = stop.statement
        if stop.kind == "nothing to receive" or (isinstance(s, ir.Require) and s.cond in way.conds):
            return StepObstacle((0, 0, 0), n, self._no_match_text(way, state))
        if stop.fault:
            return StepObstacle((0, 1, 0), n, f"it runs into a fault: {stop.fault.text}")
        if isinstance(s, ir.Require) and reads(s.cond) & way.counters.keys():
            return StepObstacle((3, 0, 0), n, "the step does not make this choice")
        if s is None or s.span is None:
            return StepObstacle(
                (1, 0, 0), n, "it has stopped, is Byzantine, or the budget of the fault is used up"
            )
        return StepObstacle((2, s.span.line, s.span.column), n, self._statement_text(stop))

    def _statement_text(self, stop: Stop) -> str:
        assert stop.statement
        text, values = stopped_at(self.explainer, stop.statement, stop)
        return text + (f", as {values}" if values else "")

    def _why_false(self, cond: ir.Expr, world: EvaluationScope) -> str:
        """The parts of a condition, and the values, that make it false."""
        reason = self.explainer.condition(cond, {}, world)
        parts = list(reason.leaves())
        told = [
            f"`{p.text}` is {'true' if p.truth else 'false'}"
            for p in parts
            if p.text != reason.text
        ]
        values = dict(pair for r in (reason, *parts) for pair in (*r.bindings, *r.values))
        return ", as ".join(
            filter(None, [", and ".join(told), ", ".join(f"{n} = {v}" for n, v in values.items())])
        )

    def _no_match_text(self, way: Candidate, state: State) -> str:
        """Explains that no matching message exists, or that no step has these values."""
        if way.action.receive is None:
            return "there is none with these values"
        name = way.action.receive.message
        there = self.display.network(state, [name])
        return (
            f"there is no {name} to receive"
            if there == "nothing"
            else f"there is no such {name} to receive, only {there}"
        )

    def _undeclared_fault_text(self, kind: str, process: str | None) -> str:
        where = f"the instance {self.instance.name}"
        if kind in ("crash", "stop"):
            return f"{where} has no `fault {kind}({process or '…'}) <= …`"
        if kind in ("loss", "duplication"):
            return f"{where} has no `fault {kind} <= …`"
        return f"{where} has no `fault byzantine(…) <= …`"


__all__ = ["ScenarioDiagnosis", "ScenarioOutcome", "follow_scenario", "strip_bookkeeping"]
