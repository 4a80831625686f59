"""What random walks by the reference interpreter (../reference_walks.py) need of an instance."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import islice
from random import Random

from spectrace.checking.reference_walks import Move, ReferenceWalker
from spectrace.checking.walk_options import WalkOptions
from spectrace.engines.replay import as_step
from spectrace.engines.results import Result, Step, Trace, Verdict
from spectrace.spec.semantics.bounds import is_within_bound
from spectrace.spec.semantics.initial import initial_states
from spectrace.spec.semantics.interpreter import (
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
    successors,
)
from spectrace.spec.typed.instance import Instance
from spectrace.spec.typed.values import Value

MAX_LISTED = 10_000  # with more initial states, each walk builds one from random choices
SAMPLE_SIZE = 1_000  # the initial states for machine code, where there are too many to list


def sample_initial(instance: Instance, seed: int) -> list[State]:
    """Some initial states: the first ones if all can be listed, else random ones."""
    listed = _list_initial(instance)
    states = _draw_initial(instance, Random(seed)) if listed is None else listed
    return list(islice(states, SAMPLE_SIZE))


def _list_initial(instance: Instance) -> list[State] | None:
    """The initial states within the bound; None if there are too many to list them."""
    states = list(islice(initial_states(instance), MAX_LISTED + 1))
    if len(states) <= MAX_LISTED:
        return [state for state in states if is_within_bound(instance, state)]
    if any(is_within_bound(instance, state) for state in initial_states(instance)):
        return None
    return []  # drawing states at random would never find one


def _draw_initial(instance: Instance, random: Random) -> Iterator[State]:
    """Generates random initial states within the bound."""

    def pick_one(_variable: object, _process: object, values: list[Value]) -> list[Value]:
        return [random.choice(values)] if values else []

    while True:
        yield from (s for s in initial_states(instance, pick_one) if is_within_bound(instance, s))


@dataclass(eq=False, repr=False, slots=True)
class Walk:
    """The end of a walk. It links to the rest, so a step costs the same at any depth."""

    state: State
    length: int = 0
    step: Step | None = None
    previous: Walk | None = None

    def to_trace(self) -> Trace:
        steps = []
        walk = self
        while walk.step and walk.previous:
            steps.append(walk.step)
            walk = walk.previous
        return Trace(walk.state, tuple(reversed(steps)))


class SpecWalker(ReferenceWalker[Walk, Result]):
    """A failure is a result that has only the verdict and the counterexample."""

    def __init__(self, instance: Instance, options: WalkOptions) -> None:
        super().__init__((action.name for action in instance.actions), options)
        self.instance = instance
        self._state_properties = [prop for prop, _ in instance.asked()]
        self._step_properties = [prop for prop in instance.properties if prop.kind == "step"]

    @cached_property
    def _initial(self) -> list[State] | None:
        return _list_initial(self.instance)

    def draw_start(self) -> Walk | None:
        if self._initial is None:
            return Walk(next(_draw_initial(self.instance, self.random)))
        return Walk(self.random.choice(self._initial)) if self._initial else None

    def extend(self, walk: Walk, step: Step) -> Walk:
        return Walk(step.state, walk.length + 1, step, walk)

    def check_end(self, walk: Walk) -> Result | None:
        return self._check_step(walk) or self._check_state(walk)

    def expand(self, walk: Walk) -> tuple[Sequence[Move], Result | None]:
        instance = self.instance
        state = walk.state
        steps = []
        for action in instance.actions:
            for outcome in successors(instance, action, state):
                if outcome.fault:
                    return (), self._report_error(walk, outcome.fault)
                steps.append(as_step(action, outcome))
        is_stuck = not steps and self.options.deadlock
        if is_stuck and not evaluate(instance.terminal, {}, EvaluationScope(instance, state)):
            return (), Result(Verdict.DEADLOCK, trace=_remove_cycles(walk))
        moves = []
        for step in steps:
            is_within = is_within_bound(instance, step.state)
            if is_within:
                moves.append(Move(step.action, step, step.state == state))
            may_be_taken = is_within and step.state != state and self.weights.get(step.action, 1.0)
            if not may_be_taken and (failure := self._check_step(self.extend(walk, step))):
                return moves, failure
        return moves, None

    def _check_state(self, walk: Walk) -> Result | None:
        """It also records the witnesses of `reachable` properties."""
        scope = EvaluationScope(self.instance, walk.state)
        witnesses = self.result.witnesses
        for prop in self._state_properties:
            try:
                holds = evaluate(prop.expr, {}, scope)
            except EvaluationError as error:
                return self._report_error(walk, error, f"{prop.name}: ")
            if prop.kind == "reachable" and holds:
                witnesses[prop.name] = min(walk.length, witnesses.get(prop.name, walk.length))
            elif prop.kind in ("invariant", "lemma") and not holds:
                return Result(Verdict.VIOLATED, prop.name, trace=_remove_cycles(walk))
        return None

    def _check_step(self, walk: Walk) -> Result | None:
        if walk.previous is None or not self._step_properties:
            return None
        scope = EvaluationScope(self.instance, walk.previous.state, walk.state)
        for prop in self._step_properties:
            try:
                if not evaluate(prop.expr, {}, scope):
                    return Result(Verdict.VIOLATED, prop.name, trace=_remove_cycles(walk))
            except EvaluationError as error:
                return self._report_error(walk, error, f"{prop.name}: ")
        return None

    def _report_error(self, walk: Walk, error: EvaluationError, prefix: str = "") -> Result:
        return Result(
            Verdict.SPEC_FAULT,
            message=prefix + error.text,
            place=self.instance.model.place(error.node),
            error_kind=error.kind,
            trace=_remove_cycles(walk),
        )


def _remove_cycles(walk: Walk) -> Trace:
    """Its trace without the cycles before the last step."""
    trace = walk.to_trace()
    steps: list[Step] = []
    for step in trace.steps[:-1]:
        steps.append(step)
        seen = [trace.initial, *(s.state for s in steps)]
        del steps[seen.index(step.state) :]
    return Trace(trace.initial, (*steps, *trace.steps[-1:]))
