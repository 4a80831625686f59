"""Random walks with the reference interpreter, for instances that are too large to explore.

A walk checks all properties on its way. It can find violations, but never prove that there are
none. First an action is chosen, by weight, among those that can change the state; then one of its
steps. The same seed gives the same walks.
"""

from __future__ import annotations

import random
from collections.abc import Iterator, Mapping
from itertools import islice

from spectrace.engines.python.explore import as_step
from spectrace.engines.results import Result, Step, Trace, Verdict
from spectrace.spec.semantics.bounds import is_within_bound
from spectrace.spec.semantics.initial import initial_states
from spectrace.spec.semantics.interpreter import (
    ActionOutcome,
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
    successors,
)
from spectrace.spec.typed.instance import Instance, Transition, Var
from spectrace.spec.typed.values import Value

Move = tuple[Transition, ActionOutcome]
MAX_LISTED = 10_000  # with more initial states, each walk builds one from random choices


def _list_initial_states(instance: Instance) -> list[State] | None:
    """The initial states within the bound; None if there are too many to list them."""
    states = list(islice(initial_states(instance), MAX_LISTED + 1))
    if len(states) <= MAX_LISTED:
        return [state for state in states if is_within_bound(instance, state)]
    if any(is_within_bound(instance, state) for state in initial_states(instance)):
        return None
    return []  # drawing states at random would never find one


class ReferenceWalker:
    """Random walks through one instance."""

    def __init__(
        self,
        instance: Instance,
        seed: int,
        deadlock: bool,
        weights: Mapping[str, float] | None = None,
    ) -> None:
        self.instance = instance
        self.deadlock = deadlock
        self.weights = weights or {}
        self.random = random.Random(seed)
        self.initial = _list_initial_states(instance)
        self.asked = [p for p, _ in instance.asked()]
        self.fired = {a.name: 0 for a in instance.actions}
        self._taken = dict(self.fired)  # without stuttering steps
        self.witnesses: dict[str, int] = {}

    def walk(self, depth: int) -> tuple[Trace, Result | None]:
        """A walk of at most `depth` steps, and the violation at its end, if any."""
        if self.initial:
            start = self.random.choice(self.initial)
        else:
            start = next(self._random_initial_states())
        state = start
        steps = list[Step]()
        violation = self._check_state(state, 0)
        while not violation and len(steps) < depth:
            moves = self._list_moves(state)
            if isinstance(moves, Result):
                violation = moves
                break
            if untaken := self._check_untaken(state, moves):
                step, violation = untaken
                steps.append(step)
                break
            moves = [move for move in moves if self._may_take(state, move)]
            if not moves:
                break
            action, outcome = self._choose_move(moves)
            assert outcome.state is not None
            self._taken[action.name] += 1
            self.fired[action.name] = self._taken[action.name]
            steps.append(as_step(action, outcome))
            violation = self._check_step(state, outcome.state)
            state = outcome.state
            violation = violation or self._check_state(state, len(steps))
        trace = Trace(start, tuple(steps))
        return trace, violation.with_(trace=remove_cycles(trace)) if violation else None

    def _choose_move(self, moves: list[Move]) -> Move:
        weights = {a.name: self.weights.get(a.name, 1.0) for a, _ in moves}
        (name,) = self.random.choices(list(weights), list(weights.values()))
        return self.random.choice([move for move in moves if move[0].name == name])

    def some_initial(self, number: int) -> list[State]:
        """Up to `number` initial states: the first ones if all are listed, else random ones."""
        if self.initial is not None:
            return self.initial[:number]
        return list(islice(self._random_initial_states(), number))

    def _random_initial_states(self) -> Iterator[State]:
        """Generates random initial states within the bound."""

        def pick(v: Var, me: Value, options: list[Value]) -> list[Value]:
            return [self.random.choice(options)] if options else []

        while True:
            yield from (
                s for s in initial_states(self.instance, pick) if is_within_bound(self.instance, s)
            )

    def _list_moves(self, state: State) -> list[Move] | Result:
        """All steps from a state; a Result instead for an evaluation error or a deadlock."""
        moves = [
            (a, outcome)
            for a in self.instance.actions
            for outcome in successors(self.instance, a, state)
        ]
        for a in {a.name for a, outcome in moves if outcome.state == state}:
            # a stuttering step counts as fired, but is never chosen
            self.fired[a] = self.fired[a] or 1
        error = next((outcome.fault for _, outcome in moves if outcome.fault), None)
        if error:
            return self._report_error(error)
        if (
            not moves
            and self.deadlock
            and not evaluate(self.instance.terminal, {}, EvaluationScope(self.instance, state))
        ):
            return Result(Verdict.DEADLOCK)
        return moves

    def _may_take(self, state: State, move: Move) -> bool:
        """Does the step change the state, stay within the bound, and have a weight above 0?"""
        action, outcome = move
        assert outcome.state is not None
        if outcome.state == state or not self.weights.get(action.name, 1.0):
            return False
        return is_within_bound(self.instance, outcome.state)

    def _check_untaken(self, state: State, moves: list[Move]) -> tuple[Step, Result] | None:
        """A violation of a step property by a step that no walk takes, such as a cut one."""
        if not any(p.kind == "step" for p in self.instance.properties):
            return None
        for action, outcome in moves:
            assert outcome.state is not None
            if self._may_take(state, (action, outcome)):
                continue
            if violation := self._check_step(state, outcome.state):
                return as_step(action, outcome), violation
        return None

    def _check_state(self, state: State, steps: int) -> Result | None:
        """The violation in a state, if any. Also records witnesses of reachable properties."""
        scope = EvaluationScope(self.instance, state)
        for p in self.asked:
            try:
                holds = bool(evaluate(p.expr, {}, scope))
            except EvaluationError as error:
                return self._report_error(error, f"{p.name}: ")
            if p.kind == "reachable" and holds:
                self.witnesses[p.name] = min(steps, self.witnesses.get(p.name, steps))
            elif p.kind in ("invariant", "lemma") and not holds:
                return Result(Verdict.VIOLATED, p.name)
        return None

    def _check_step(self, before: State, after: State) -> Result | None:
        scope = EvaluationScope(self.instance, before, after)
        for p in self.instance.properties:
            try:
                if p.kind == "step" and not evaluate(p.expr, {}, scope):
                    return Result(Verdict.VIOLATED, p.name)
            except EvaluationError as error:
                return self._report_error(error, f"{p.name}: ")
        return None

    def _report_error(self, error: EvaluationError, prefix: str = "") -> Result:
        return Result(
            Verdict.SPEC_FAULT,
            message=prefix + error.text,
            place=self.instance.model.place(error.node),
            error_kind=error.kind,
        )


def remove_cycles(trace: Trace) -> Trace:
    """The trace without the cycles before its last step."""
    steps: list[Step] = []
    for step in trace.steps[:-1]:
        steps.append(step)
        seen = [trace.initial, *(s.state for s in steps)]
        del steps[seen.index(step.state) :]
    return Trace(trace.initial, (*steps, *trace.steps[-1:]))


def run_walks(walker: ReferenceWalker, number: int, depth: int, result: Result) -> list[Trace]:
    """Runs `number` walks, and stops at the first violation.

    `result` is updated after each walk, so it is valid after an interrupt.
    """
    traces: list[Trace] = []
    result.fired = walker.fired
    result.witnesses = walker.witnesses
    while walker.initial != [] and len(traces) < number and result.verdict is Verdict.UNKNOWN:
        trace, violation = walker.walk(depth)
        traces.append(trace)
        result.transitions += len(trace)
        result.depth = max(result.depth, len(trace))
        if violation:
            for name in ("verdict", "property", "message", "place", "error_kind", "trace"):
                setattr(result, name, getattr(violation, name))
    return traces


__all__ = ["ReferenceWalker", "run_walks"]
