"""The reference for `check` on `.spec` files: breadth-first search with the reference interpreter.

It is slow and simple. It runs for `--engine python` and for small models, and tests compare the
native engine with it: states, transitions, verdicts and lengths of counterexamples.

Each violation, deadlock or evaluation error (a *fault*) is noted as a *finding*. The search still
finishes the level, and reports the least finding in a fixed order, so neither the numbers nor the
verdict depend on the order of states. A step that leaves the spec's `bound` is *cut*: it is
counted, but its state is not stored.
"""

from __future__ import annotations

from collections import Counter
from typing import Any

from spectrace.core.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.core.base.exits import StopCause
from spectrace.core.base.phases import phase
from spectrace.core.engines.replay import as_step
from spectrace.core.engines.results import (
    Finding,
    Limits,
    LocatedError,
    Result,
    Step,
    Trace,
    Verdict,
)
from spectrace.core.engines.vacuity import IDLE
from spectrace.core.spec.semantics.bounds import is_within_bound
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import (
    ActionOutcome,
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
    successors,
)
from spectrace.core.spec.typed import view
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.ir import Expr
from spectrace.core.spec.typed.ranks import STEP_RANK
from spectrace.core.system.clocks import perf_counter

Key = frozenset[tuple[str, Any]]


def state_key(state: State) -> Key:
    """A state as a hashable value."""
    return frozenset(state.items())


class ReferenceSearch:
    """One search of an instance, which is a spec with values for its parameters.

    `states` has every state found, by its key: the parent's key, the first step that led to it, and
    the state.

    viewed: identify states by the instance's `view`, if it has one, and not by all variables.
    """

    def __init__(
        self,
        instance: Instance,
        limits: Limits | None = None,
        deadlock: bool = True,
        viewed: bool = False,
    ) -> None:
        self.view_parts = view.view_expressions(instance) if viewed and instance.view else []
        instance = view.with_view_check(instance) if self.view_parts else instance
        self.instance = instance
        self.limits = limits or Limits()
        self.deadlock = deadlock
        self.states: dict[Key, tuple[Key | None, Step | None, State]] = {}
        self.findings: list[Finding] = []
        # For each `reachable` property, the depth and the key of the first state that satisfies it.
        self.witnesses: dict[str, tuple[int, Key]] = {}
        self.fired: Counter[str] = Counter()  # the number of steps of each action
        self.transitions = 0
        self.cut = 0  # steps that leave the bound
        self.has_idle_state = False
        self.excluded = 0  # initial states outside the bound
        self.depth = 0
        self.exhausted = False
        # The properties to evaluate in every state, by their `index` in a finding (ranks.py). They
        # include the bound and `terminal`, only to find evaluation errors in these.
        self.asked = {index: p for p, index in instance.asked()}
        self.step_properties = [p for p in instance.properties if p.kind == "step"]
        self.reachable = [p for p in instance.properties if p.kind == "reachable"]

    def key(self, state: State) -> Key:
        """The key that identifies a state.

        All states with an undefined view share one key; the first of them reports the error.
        """
        if not self.view_parts:
            return state_key(state)
        try:
            return frozenset(
                (str(i), evaluate(e, {}, EvaluationScope(self.instance, state)))
                for i, e in enumerate(self.view_parts)
            )
        except EvaluationError:
            return frozenset()

    @phase("search")
    def run(self) -> Result:
        """Explores until there are no new states, a property fails, or a limit is reached."""
        started = perf_counter()
        seconds = self.limits.time_limit
        deadline = None if seconds is None else started + seconds
        stopped: StopCause | None = None
        try:
            with enforce_limits(deadline, memory_limit(self.limits.max_memory)):
                stopped = self._explore_levels()
        except TimeLimitExceeded:
            stopped = StopCause.TIME
        except MemoryLimitExceeded:
            stopped = StopCause.MEMORY
        except KeyboardInterrupt:
            stopped = StopCause.INTERRUPT
        if self.findings:
            stopped = StopCause.EVENT
        return self._build_result(stopped, self.exhausted, perf_counter() - started)

    def _explore_levels(self) -> StopCause | None:
        """Explores all levels. Returns the limit that was reached, if any."""
        frontier: list[State] = []
        for s in initial_states(self.instance):
            inside = is_within_bound(self.instance, s)
            self.excluded += not inside
            if inside and self._visit(s, None, None, 0):
                frontier.append(s)
                if self._has_max_states():
                    return StopCause.STATES
        while frontier and not self.findings:
            if self.limits.max_depth is not None and self.depth >= self.limits.max_depth:
                return StopCause.DEPTH
            next_level: list[State] = []
            for state in frontier:
                next_level += self._expand(state)
                if self._has_max_states():
                    self.depth += bool(next_level)
                    return StopCause.STATES
            self.depth += bool(next_level)
            frontier = next_level
        self.exhausted = not frontier
        return None

    def examine(self, starts: list[tuple[State, int]]) -> Result:
        """Checks some states, given with their depths, and their steps. A trace begins in one."""
        for state, depth in starts:
            self._visit(state, None, None, depth)
        for state, depth in sorted(starts, key=lambda start: start[1]):
            self.depth = depth
            self._expand(state)
        return self._build_result(None, False, 0.0)

    def _has_max_states(self) -> bool:
        return self.limits.max_states is not None and len(self.states) >= self.limits.max_states

    def _is_terminal(self, state: State) -> bool:
        """The value of `terminal`; true if it is undefined, because `_visit` reports that error."""
        try:
            return bool(evaluate(self.instance.terminal, {}, EvaluationScope(self.instance, state)))
        except EvaluationError:
            return True

    def _expand(self, state: State) -> list[State]:
        """The new successors of a state."""
        new: list[State] = []
        has_step = has_change = False
        source = self.key(state)
        for action in self.instance.actions:
            for outcome in successors(self.instance, action, state):
                has_step |= action.is_own
                if outcome.state is None:  # the action has an evaluation error
                    has_change |= action.is_own
                    error = outcome.fault
                    assert error
                    step = state, action, outcome
                    self._add_finding("fault", 0, self.depth, step, error.text, error)
                    continue
                self.transitions += 1
                is_cut = not is_within_bound(self.instance, outcome.state)
                if action.is_own or not is_cut:  # a fault that is cut has not happened
                    self.fired[action.name] += 1
                if action.is_own and not has_change:
                    has_change = is_cut or self.instance.has_progressed(state, outcome.state)
                if self.step_properties:
                    self._check_step(state, action, outcome)
                if is_cut:
                    self.cut += 1
                    continue
                if self._visit(outcome.state, source, (action, outcome), self.depth + 1):
                    new.append(outcome.state)
        if self.deadlock and not has_change and not self._is_terminal(state):
            self.has_idle_state = True
            if not has_step or self.instance.model.is_idle_stuck:
                self._add_finding("deadlock", 0, self.depth, state)
        return new

    def _visit(
        self,
        state: State,
        parent: Key | None,
        step: tuple[Transition, ActionOutcome] | None,
        depth: int,
    ) -> bool:
        """Adds a state and checks its properties, if it is new. Returns whether it is."""
        key = self.key(state)
        if key in self.states:
            return False
        self.states[key] = (parent, step and as_step(*step), state)
        scope = EvaluationScope(self.instance, state)
        for index, p in self.asked.items():
            try:
                holds = evaluate(p.expr, {}, scope)
            except EvaluationError as error:
                self._add_finding("fault", index, depth, state, f"{p.name}: {error.text}", error)
                continue
            if p.kind in ("invariant", "lemma") and not holds:
                self._add_finding("invariant", index, depth, state)
            if p.kind == "reachable" and holds:
                self.witnesses.setdefault(p.name, (depth, key))
        return True

    def _check_step(self, state: State, action: Transition, outcome: ActionOutcome) -> None:
        scope = EvaluationScope(self.instance, state, outcome.state)
        for i, p in enumerate(self.step_properties):
            try:
                if not evaluate(p.expr, {}, scope):
                    self._add_finding("step", i, self.depth + 1, (state, action, outcome))
            except EvaluationError as error:
                text = f"{p.name}: {error.text}"
                step = state, action, outcome
                self._add_finding("fault", STEP_RANK + i, self.depth, step, text, error)

    def _add_finding(
        self,
        kind: str,
        index: int,
        steps: int,
        state: Any,
        text: str = "",
        error: EvaluationError | None = None,
    ) -> None:
        """Notes a failure. The one with the least (steps, rank of its kind, index) is reported.

        kind: "invariant", "step", "fault" or "deadlock", in the order of their ranks.
        index: orders the findings of one kind. It is the key in `asked`, or the position in
        `step_properties` (plus STEP_RANK for a fault). It is 0 for a deadlock or the fault of an
        action.
        steps: the length of the trace to it. The trace of a fault in a step ends before that step.
        state: a state, which is a dict, or (state, action, outcome) for the failure of a step.
        """
        location = self.instance.model.place(error.node) if error else None
        error_kind = error.kind if error else None
        rank = Finding.RANKS[kind]
        self.findings.append(Finding(steps, rank, index, state, text, location, error_kind))

    # the result

    def _build_result(self, stopped: StopCause | None, exhaustive: bool, seconds: float) -> Result:
        result = Result(
            Verdict.HOLDS,
            engine="python",
            stopped_by=stopped,
            depth=self.depth,
            excluded=self.excluded,
        )
        result.viewed = bool(self.view_parts)
        result.exhaustive = (
            exhaustive and not self.cut and not self.excluded and not self.view_parts
        )
        result.distinct_states = len(self.states)
        result.transitions = self.transitions
        result.cut = self.cut
        result.fired = {a.name: self.fired[a.name] for a in self.instance.actions}
        result.witnesses = {name: depth for name, (depth, _) in self.witnesses.items()}
        result.witness_traces = {name: self.trace(key) for name, (_, key) in self.witnesses.items()}
        result.seconds = {"compile": 0.0, "explore": seconds, "total": seconds}
        if self.has_idle_state and self.instance.may_idle and not self.findings:
            result.omit(IDLE)
        if self.findings:
            return self._report(result, min(self.findings, key=lambda finding: finding.key))
        return result.concluded(p.name for p in self.reachable)

    def _report(self, result: Result, finding: Finding) -> Result:
        if finding.rank == Finding.RANKS["deadlock"]:
            return result.with_(verdict=Verdict.DEADLOCK, trace=self.trace(self.key(finding.state)))
        if finding.rank == Finding.RANKS["invariant"]:
            return result.with_(
                verdict=Verdict.VIOLATED,
                property=self.asked[finding.index].name,
                trace=self.trace(self.key(finding.state)),
            )
        before = finding.state if isinstance(finding.state, dict) else finding.state[0]
        trace = self.trace(self.key(before))
        if finding.rank == Finding.RANKS["step"]:
            _, action, outcome = finding.state
            trace = Trace(trace.initial, (*trace.steps, as_step(action, outcome)))
            return result.with_(
                verdict=Verdict.VIOLATED,
                property=self.step_properties[finding.index].name,
                trace=trace,
            )
        return result.with_error(
            LocatedError(finding.text, finding.place, finding.error_kind), trace
        )

    def may_be_true(self, condition: Expr) -> bool:
        """Is a condition true, or undefined, in some stored state?"""
        states = (state for _, _, state in reversed(self.states.values()))
        try:
            return any(evaluate(condition, {}, EvaluationScope(self.instance, s)) for s in states)
        except EvaluationError:
            return True

    def trace(self, key: Key) -> Trace:
        """A shortest trace that leads to a state."""
        steps: list[Step] = []
        parent, step, state = self.states[key]
        while parent is not None:
            assert step is not None
            steps.append(step)
            parent, step, state = self.states[parent]
        return Trace(state, tuple(reversed(steps)))


def explore(instance: Instance, limits: Limits | None = None, deadlock: bool = True) -> Result:
    return ReferenceSearch(instance, limits, deadlock).run()
