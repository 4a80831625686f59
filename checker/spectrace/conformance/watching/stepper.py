"""Runs reported steps on the candidate states of a key, and checks the properties."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import islice

from spectrace.base.errors import UsageError
from spectrace.base.thread_stack import with_deep_stack
from spectrace.conformance.watching.automaton import Automaton, Edge, Node
from spectrace.conformance.watching.dependence import SharedStateError
from spectrace.conformance.watching.options import WatchOptions
from spectrace.conformance.watching.reports import Observation, ReportReader, Step
from spectrace.conformance.watching.stuttering import (
    States,
    StutterCheck,
    all_successors,
    explore,
    identify,
)
from spectrace.models.compiled.properties import PropertyChecker
from spectrace.models.compiled.start import start_states
from spectrace.models.compiled.steps import CompiledMachine, StepOutcome
from spectrace.models.compiled.valuations import fault_text, is_overflow
from spectrace.models.machine import TooManyOpenValues
from spectrace.spec.semantics.interpreter import ActionOutcome, EvaluationError, State
from spectrace.spec.typed.instance import Instance, Transition
from spectrace.spec.typed.operators.table import TRUE
from spectrace.spec.typed.symmetry import with_free_parameters
from spectrace.spec.typed.values import Value

ANY_STEPS = Step("")  # stands for an event that could not be read
LOST_TRACK = "the state of a key is unknown, as it was forgotten or a step of it was rejected"


class LimitReached(Exception):
    """The candidate states cannot be computed."""


class Stepper:
    """The automaton of an instance for reported steps.

    A node with a `limit` has no candidates and allows everything: its key is no longer checked.
    """

    def __init__(self, instance: Instance, reader: ReportReader, options: WatchOptions) -> None:
        self.instance = instance
        self.reader = reader
        self.max_states = options.max_states
        self.runner = CompiledMachine(instance, network_outside=False)
        self.properties = PropertyChecker(self.runner.valuations, options.skip)
        self.silent = [a for name in options.silent for a in reader.signature(name).actions]
        self.automaton = Automaton(self._compute)
        self.initial = self._initial_node()
        self.stuttering = None
        if options.per:
            self.stuttering = StutterCheck(self.runner, options.per, options.skip)
            self.stuttering.check_first_states(self.initial.candidates)

    def _initial_node(self) -> Node:
        model = self.instance.model
        initial = start_states(with_free_parameters(self.instance))
        states = list(islice(initial, self.max_states + 1))
        if len(states) > self.max_states:
            text = f"{model.name} has more than {self.max_states:,} initial states"
            raise UsageError(text, "raise `max_states`")
        valid = [state for state in states if not self.properties.breach(None, state)]
        if not valid:
            breach = self.properties.breach(None, states[0])
            assert breach is not None
            name = breach.property.name
            raise UsageError(f"{model.place(breach.property)}: {name} is false from the start")
        return self.automaton.node({identify(state): state for state in valid})

    def unchecked(self, why: str) -> Node:
        return self.automaton.node({}, why)

    @cached_property
    def anywhere(self) -> Node:
        """The node of a key of which nothing is known."""
        states, is_complete = with_deep_stack(explore)(self.runner, self.initial.candidates)
        return self.automaton.node(states) if is_complete else self.unchecked(LOST_TRACK)

    def union(self, first: Node, second: Node) -> Node:
        if first is second or first.limit:
            return first
        if second.limit:
            return second
        states = {identify(state): state for state in (*first.candidates, *second.candidates)}
        return self.automaton.node(states) if len(states) <= self.max_states else self.anywhere

    def recover(self, node: Node, step: Step) -> Node:
        """The node after a rejected step: it had no effect, or one that it has in some state."""
        effect = self.automaton.advance(self.anywhere, step).target
        return self.union(node, effect or self.anywhere)

    def is_finished(self, node: Node) -> bool:
        """Is a key at its start or its end, so that it is the first to be forgotten?"""
        if node.is_finished is None:
            at_rest = node is self.initial or all(map(self._is_at_end, node.candidates))
            node.is_finished = at_rest
        return node.is_finished

    @with_deep_stack
    def _is_at_end(self, state: State) -> bool:
        terminal = self.instance.terminal
        try:
            if terminal != TRUE and self.runner.valuations.value(terminal, {}, state):
                return True
        except EvaluationError:
            return False
        return all(successor == state for successor in all_successors(self.runner, state))

    @with_deep_stack
    def _compute(self, node: Node, step: Step) -> Edge:
        if node.limit:
            return Edge(step, node)
        if step is ANY_STEPS:
            return Edge(step, self.anywhere)
        try:
            return self._take(node, step)
        except (LimitReached, TooManyOpenValues) as limit:
            return Edge(step, self.unchecked(str(limit)))
        except SharedStateError as error:
            return Edge(step, self.unchecked(error.text))

    def _take(self, node: Node, step: Step) -> Edge:
        successors: States = {}
        covered = 0
        for state, covered_silently in self.after_silent_steps(node.candidates):
            for action, outcome in self.outcomes(step, state):
                after = self._allowed_state(state, outcome)
                if after is None or any(look_up(after, o) != o.value for o in step.observed):
                    continue
                successors[identify(after)] = after
                self._check_size(successors)
                covered |= covered_silently | self._covered_by(action, outcome)
        return Edge(step, self.automaton.node(successors) if successors else None, covered)

    def _covered_by(self, action: Transition, outcome: StepOutcome) -> int:
        return self.runner.action_bits[id(action)] | outcome.branches

    def outcomes(self, step: Step, state: State) -> Iterator[tuple[Transition, StepOutcome]]:
        for action in self.reader.signature(step.name).actions:
            for outcome in self.runner.outcomes(action, dict(step.arguments), None, state):
                yield action, outcome

    def after_silent_steps(self, states: Sequence[State]) -> list[tuple[State, int]]:
        """The states after any number of silent steps, each with what a shortest way covers."""
        reached = [(state, 0) for state in states]
        if not self.silent:
            return reached
        seen = {identify(state): state for state in states}
        for state, covered in reached:
            for action in self.silent:
                for outcome in self.runner.outcomes(action, {}, None, state):
                    after = self._allowed_state(state, outcome)
                    if after is not None and identify(after) not in seen:
                        seen[identify(after)] = after
                        self._check_size(seen)
                        reached.append((after, covered | self._covered_by(action, outcome)))
        return reached

    def _allowed_state(self, before: State, outcome: ActionOutcome) -> State | None:
        """The state after a step, unless the step fails or violates a property."""
        if outcome.fault and is_overflow(outcome.fault):
            raise LimitReached(fault_text(self.instance, outcome.fault))
        if outcome.state is None or self.properties.breach(before, outcome.state):
            return None
        if self.stuttering:
            self.stuttering.check(outcome.state)
        return outcome.state

    def _check_size(self, states: States) -> None:
        if len(states) > self.max_states:
            raise LimitReached(f"a key has more than {self.max_states:,} candidate states")


def look_up(state: State, observation: Observation) -> Value:
    """What a state has where an observation was made."""
    value = state[observation.variable]
    for index in observation.path:
        value = index in value if isinstance(value, frozenset) else value[index]
    return value
