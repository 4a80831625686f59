"""The reachable states of a small instance, and step properties for keys that stand still.

A step of one key is a stuttering step of every other. So a step property can be checked per key
only if it holds for stuttering steps, which depends on the states and not on the text alone.
"""

from __future__ import annotations

from collections.abc import Collection, Hashable, Iterable, Iterator

from spectrace.conformance.watching.independence import WHOLE_HINT, shared_state_error
from spectrace.models.compiled.steps import CompiledMachine
from spectrace.models.compiled.valuations import is_overflow
from spectrace.models.machine import TooManyOpenValues
from spectrace.spec.semantics.interpreter import EvaluationError, State

MAX_STATES = 1_000  # that are explored
MAX_TRANSITIONS = 10_000

States = dict[Hashable, State]  # by `identify`


def identify(state: State) -> Hashable:
    return tuple(state.values())


def all_successors(runner: CompiledMachine, state: State) -> Iterator[State | None]:
    """The states after each step; None stands for those that cannot be computed."""
    for action in runner.instance.actions:
        try:
            for outcome in runner.outcomes(action, {}, None, state):
                if outcome.state is not None or (outcome.fault and is_overflow(outcome.fault)):
                    yield outcome.state
        except TooManyOpenValues:
            yield None


def explore(runner: CompiledMachine, initial: Iterable[State]) -> tuple[States, bool]:
    """The states nearest to the initial ones, and whether there are no others."""
    seen = {identify(state): state for state in initial}
    queue = list(seen.values())
    is_complete = True
    transitions = 0
    for state in queue:
        for successor in all_successors(runner, state):
            transitions += 1
            if transitions > MAX_TRANSITIONS or len(seen) > MAX_STATES:
                return seen, False
            if successor is None:
                is_complete = False
            elif identify(successor) not in seen:
                seen[identify(successor)] = successor
                queue.append(successor)
    return seen, is_complete


class StutterCheck:
    """Checks that the step properties allow a key to stand still."""

    def __init__(self, runner: CompiledMachine, sort: str, skip: Collection[str]) -> None:
        self.runner = runner
        self.sort = sort
        self.properties = [
            prop
            for prop in runner.instance.properties
            if prop.kind == "step" and prop.name not in skip
        ]

    def check_first_states(self, initial: Iterable[State]) -> None:
        """Refuses most such specs before the first event. Raises SharedStateError."""
        if self.properties:
            for state in explore(self.runner, initial)[0].values():
                self.check(state)

    def check(self, state: State) -> None:
        """Raises SharedStateError if the step of another key would violate a property."""
        for prop in self.properties:
            try:
                holds = self.runner.valuations.value(prop.expr, {}, state, state)
            except EvaluationError as fault:
                holds = is_overflow(fault)
            if not holds:
                raise shared_state_error(
                    self.runner.instance.model,
                    self.sort,
                    prop,
                    f"the step property {prop.name} can fail for one {self.sort} that stands "
                    "still while another takes a step",
                    f'`skip = ["{prop.name}"]` leaves it unchecked; {WHOLE_HINT}',
                )
