"""The steps of a `StateMachine` as small numbers, for tools that hold a large state graph.

`spectrace.state_space` and the drivers, which test code against the steps of a spec, hold millions
of steps. They cannot afford a dict for each state or an object for each step. So they know a state
by its *key*, a compact hashable form, and a step by the number of its *label*, which is the step
without its two states. `Prepare(r1)` has one number, in however many states it is taken.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from operator import itemgetter
from typing import Any

from spectrace.core.base.errors import Error
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.engines.labels import StepLabel
from spectrace.core.models.machine import ModelError, State, StateMachine, Step, Value

Key = Any


class StepTable:
    """Lists the steps of states on demand, and numbers their labels as it meets them.

    error: what `initial` and `expand` raise at an evaluation error.
    """

    has_fixed_texts = False
    """Are the steps with one label shown alike, whatever their states?"""

    def __init__(self, machine: StateMachine, error: type[Error]) -> None:
        self.machine = machine
        self.labels: list[StepLabel] = []
        """The labels so far, by their numbers."""
        self.readers: dict[str, Callable[[Key], Value]] = {
            name: itemgetter(position) for position, name in enumerate(machine.variables)
        }
        """For each variable, the function from a key to its value."""
        self.levels: dict[Key, int] = {}
        """The depth, from 1, at which each state was first met; only if the model reads that."""
        self._error = error
        self._positions = {action: n for n, action in enumerate(machine.actions)}
        self._numbers: dict[StepLabel, int] = {}
        self._origins: dict[int, Any] = {}  # `Step.origin` of the first step with each label

    def key(self, state: State) -> Key:
        return self.machine.key(state)

    def state(self, key: Key) -> State:
        return {name: read(key) for name, read in self.readers.items()}

    def initial(self) -> Iterator[Key]:
        """The initial states within the bound, always in the same order."""
        try:
            for state in self.machine.initial_states():
                if self.machine.is_within_bound(None, state):
                    yield self.key(state)
        except ModelError as error:
            raise self._convert(error) from None

    @with_deep_stack
    def expand(self, key: Key) -> Sequence[tuple[int, Key]]:
        """The number of the label and the target of each step, always in the same order."""
        machine = self.machine
        level = self.levels.setdefault(key, 1) if machine.reads_level else 1
        try:
            with machine.session():
                edges = list(self._iterate_edges(self.state(key), level))
        except ModelError as error:
            raise self._convert(error) from None
        if machine.reads_level:
            for _, target in edges:
                self.levels.setdefault(target, level + 1)
        return edges

    def _iterate_edges(self, state: State, level: int) -> Iterator[tuple[int, Key]]:
        # In TLA+, steps with the same action and arguments can lead to different states. They get
        # serial numbers, so that a state and a label determine the target.
        outcomes = Counter[StepLabel]()
        for step in self._list_steps(state, level):
            after = step.require_state()
            beyond = not self.machine.is_within_bound(state, after, level + 1)
            action = self._positions[step.action]
            label = StepLabel(action, step.arguments, step.received, step.sent, beyond)
            earlier = outcomes[label]
            outcomes[label] = earlier + 1
            number = self._intern(label._replace(outcome=earlier) if earlier else label)
            self._origins.setdefault(number, step.origin)
            yield number, self.key(after)

    def _list_steps(self, state: State, level: int) -> Iterable[Step]:
        return self.machine.distinct_steps(state, level)

    def _intern(self, label: StepLabel) -> int:
        number = self._numbers.setdefault(label, len(self.labels))
        if number == len(self.labels):
            self.labels.append(label)
        return number

    def _convert(self, error: ModelError) -> Error:
        text = ": ".join(filter(None, (error.where, "evaluation error", error.message)))
        return self._error(text, error.hint)

    def make_step(self, number: int, after: State) -> Step:
        """The step with this label that leads to a state."""
        label = self.labels[number]
        action = self.machine.actions[label.action]
        received = label.message if action.kind == "handler" else None
        origin = self._origins.get(number)
        return Step(action, label.choices, after, None, received, label.sent, origin=origin)

    def confirm_step(self, before: State, number: int, after: State) -> Step:
        """Returns a step as the reference interpreter takes it. Raises Disagreement if it does not.

        Only a subclass that lists the steps with another engine has something to compare.
        """
        return self.make_step(number, after)
