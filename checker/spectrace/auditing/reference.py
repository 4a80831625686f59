"""A search by the reference interpreter that tries to refute a `holds` for safety properties.

It has no limit of its own: run it under a `Meter`. After `WorkLimitExceeded` its counts are valid,
but it cannot continue.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator
from random import Random

from spectrace.base.errors import BindError
from spectrace.base.fast_dataclass import dataclass
from spectrace.core.semantics import refinement
from spectrace.core.semantics.initial import initial_states
from spectrace.core.semantics.interpreter import (
    ActionOutcome,
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
    successors,
)
from spectrace.core.semantics.meter import Meter
from spectrace.core.typed.instance import Instance, Transition
from spectrace.core.typed.ir import Expr
from spectrace.core.typed.values import Value
from spectrace.engines.replay import as_step
from spectrace.engines.results import Trace

StateKey = frozenset[tuple[str, Value]]

UNITS_PER_VARIABLE = 2  # the work of hashing and copying a state
UNITS_PER_ACTION = 3  # the work of trying an action, beside that of its statements


class Refuted(Exception):
    """The reference interpreter contradicts `holds`."""

    def __init__(self, finding: str, trace: Trace | None = None, from_start: bool = True) -> None:
        super().__init__(finding)
        self.finding = finding
        self.trace = trace
        # false if the trace begins in a state that an engine has stored
        self.from_start = from_start


@dataclass(frozen=True, slots=True)
class Path:
    """A state and the steps that led to it."""

    state: State
    previous: Path | None = None
    step: tuple[Transition, ActionOutcome] | None = None
    depth: int = 0
    from_start: bool = True

    def then(self, action: Transition, outcome: ActionOutcome) -> Path:
        assert outcome.state is not None
        return Path(outcome.state, self, (action, outcome), self.depth + 1, self.from_start)

    def refute(self, finding: str) -> Refuted:
        """The exception for a finding in the last state."""
        steps = []
        path = self
        while path.previous and path.step:
            steps.append(as_step(*path.step))
            path = path.previous
        return Refuted(finding, Trace(path.state, tuple(reversed(steps))), self.from_start)


def state_key(state: State) -> StateKey:
    return frozenset(state.items())


class ReferenceSearch:
    """Checks invariants, step properties, refinement mappings, evaluation errors and deadlocks.
    Its methods raise `Refuted`.

    A subclass can check more in the methods that begin with `on_`.
    """

    def __init__(
        self, instance: Instance, meter: Meter, deadlock: bool = False, max_depth: int | None = None
    ) -> None:
        """`max_depth`: the claim is only about traces of at most this many steps."""
        self.instance = instance
        self.meter = meter
        self.deadlock = deadlock
        self.max_depth = max_depth
        self.checked: set[StateKey] = set()
        self.witnessed: set[str] = set()  # the `reachable` properties that were true in some state
        self.depth = 0  # the most steps from an initial state that were checked
        self.transitions = 0  # of the breadth-first search
        self.complete = False  # has the breadth-first search checked every state?
        self._state_properties = [prop for prop, _ in instance.asked()]
        self._step_properties = [prop for prop in instance.properties if prop.kind == "step"]
        self._initial = self.initial_paths()
        self._queued: set[StateKey] = set()
        self._queue: deque[Path] = deque()

    # What a subclass can add

    def on_state(self, path: Path) -> None:
        """Called once for each state within the bound."""

    def on_cut(self, path: Path) -> None:
        """Called for each state outside the bound."""

    def on_error(self, path: Path, action: Transition, error: EvaluationError) -> None:
        """Called when an action runs into an evaluation error."""
        raise path.refute(
            f"{action.name} has a spec fault: {error.text} "
            f"({self.instance.model.place(error.node)})"
        )

    # Three ways to reach states

    def search(self, pause_at: float = float("inf")) -> None:
        """Searches breadth first.

        It returns early once the meter reads `pause_at`; a later call continues.
        """
        for path in self._initial:
            self._enqueue(path)
            if self.meter.spent >= pause_at:
                return
        while self._queue:
            if self.meter.spent >= pause_at:
                return
            for path in self.expand(self._queue.popleft()):
                self._enqueue(path)
        self.complete = True

    def walk(self, random: Random, max_steps: int) -> None:
        """Follows random steps from a random initial state."""
        path = next(self.initial_paths(random), None)
        for _ in range(max_steps):
            if path is None or path.depth == self.max_depth:
                return
            path = self._take_random_step(path, random)

    def expand(self, path: Path) -> Iterator[Path]:
        """Checks all steps from a state, and yields those that stay within the bound."""
        if path.depth == self.max_depth:
            return
        enabled = False
        for action in self.instance.actions:
            for outcome in self._outcomes(path, action):
                enabled = True
                if outcome.state is None:
                    continue
                self.transitions += 1
                following = path.then(action, outcome)
                if self._check_step(path, following):
                    yield following
        if not enabled:
            self._check_terminal(path)

    def initial_paths(self, random: Random | None = None) -> Iterator[Path]:
        """Checks and yields the initial states within the bound; with `random`, at most one."""

        def pick_one(_variable: object, _process: object, values: list[Value]) -> list[Value]:
            return [random.choice(values)] if random and values else []

        try:
            for state in initial_states(self.instance, pick_one if random else None):
                path = Path(state)
                if self.check_state(path):
                    self._check_refinements(None, path)
                    yield path
        except BindError as error:
            raise Refuted(error.text) from None

    def _enqueue(self, path: Path) -> None:
        key = state_key(path.state)
        if key not in self._queued:
            self._queued.add(key)
            self._queue.append(path)

    def _take_random_step(self, path: Path, random: Random) -> Path | None:
        """Takes a step of the first action, in random order, that changes the state.

        That is cheaper than trying all.
        """
        enabled = False
        for action in random.sample(self.instance.actions, len(self.instance.actions)):
            outcomes = list(self._outcomes(path, action))
            enabled = enabled or bool(outcomes)
            changes = [outcome for outcome in outcomes if outcome.state not in (None, path.state)]
            if changes:
                following = path.then(action, random.choice(changes))
                if self._check_step(path, following):
                    return following
        if not enabled:
            self._check_terminal(path)
        return None

    def _outcomes(self, path: Path, action: Transition) -> Iterator[ActionOutcome]:
        self.meter.spend(UNITS_PER_ACTION)
        for outcome in successors(self.instance, action, path.state):
            if outcome.fault:
                self.on_error(path, action, outcome.fault)
            yield outcome

    # The checks

    def check_state(self, path: Path) -> bool:
        """Checks the properties of a state. Returns whether it is within the bound."""
        self.meter.spend(1 + UNITS_PER_VARIABLE * len(path.state))
        key = state_key(path.state)
        if key in self.checked:
            return True
        scope = EvaluationScope(self.instance, path.state)
        bound = self.instance.bound
        if bound is not None and not self._evaluate("the bound", bound, scope, path):
            self.on_cut(path)
            return False
        for prop in self._state_properties:
            if prop.kind == "bound":
                continue
            value = self._evaluate(prop.name, prop.expr, scope, path)
            if prop.kind in ("invariant", "lemma") and not value:
                raise path.refute(f"{prop.name} is false")
            if prop.kind == "reachable" and value:
                self.witnessed.add(prop.name)
        self.on_state(path)
        self.checked.add(key)
        if path.from_start:
            self.depth = max(self.depth, path.depth)
        return True

    def _check_step(self, before: Path, after: Path) -> bool:
        """Checks a step and the state after it. Returns whether that is within the bound."""
        scope = EvaluationScope(self.instance, before.state, after.state)
        for prop in self._step_properties:
            if not self._evaluate(prop.name, prop.expr, scope, after):
                raise after.refute(f"{prop.name} is false of the last step")
        if not self.check_state(after):
            return False
        self._check_refinements(before.state, after)
        return True

    def _check_refinements(self, before: State | None, after: Path) -> None:
        for claim in self.instance.refinements:
            old = None if before is None else refinement.map_state(self.instance, claim, before)
            new = refinement.map_state(self.instance, claim, after.state)
            if not refinement.is_abstract_step(claim, old, new):
                what = "initial state" if before is None else "last step"
                raise after.refute(f"{claim.name} does not allow the {what}")

    def _check_terminal(self, path: Path) -> None:
        scope = EvaluationScope(self.instance, path.state)
        if self.deadlock and not self._evaluate("terminal", self.instance.terminal, scope, path):
            raise path.refute("there is a deadlock")

    def _evaluate(self, name: str, expr: Expr, scope: EvaluationScope, path: Path) -> Value:
        try:
            return evaluate(expr, {}, scope)
        except EvaluationError as error:
            raise path.refute(f"{name} has a spec fault: {error.text}") from None
