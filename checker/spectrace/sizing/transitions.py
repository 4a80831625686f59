"""The initial states and the labelled steps of an instance, state by state and without symmetry.

The native engine expands the states that fit the current capacities. The Python engine has none,
and expands the others, so that no state has to be converted to a wider layout.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import cached_property
from typing import TYPE_CHECKING, Any

from spectrace.base.errors import Error, UnsupportedError
from spectrace.base.exits import Exit
from spectrace.base.thread_stack import with_deep_stack
from spectrace.engines.labels import StepLabel
from spectrace.engines.replay import Disagreement, as_step, format_state
from spectrace.engines.results import State, Step
from spectrace.sizing.widening import with_finite_capacities, with_unlimited_capacities
from spectrace.spec.lower.layout import TooWide
from spectrace.spec.semantics.bounds import is_within_bound
from spectrace.spec.semantics.initial import initial_states
from spectrace.spec.semantics.interpreter import EvaluationError, successors
from spectrace.spec.typed import ir
from spectrace.spec.typed.instance import Instance, Transition
from spectrace.spec.typed.traversal import assigned_variables, statements
from spectrace.spec.typed.types import Infinite
from spectrace.spec.typed.values import Rec, Value

if TYPE_CHECKING:
    from spectrace.engines.native.successors import NativeSuccessors
    from spectrace.engines.python.compiled import CompiledInstance

# A state: its packed words if it fits them, else the tuple of its values.
Key = bytes | tuple[Value, ...]

MESSAGE_FAULTS = ("loss", "duplication")


class SpecFaultError(Error):
    """A step of the spec has an evaluation error."""

    exit = Exit.FAULT
    kind = "spec_fault"


class TransitionSystem:
    """The states and steps of an instance. Equal states have equal keys.

    native: use the native engine if it can represent the instance.
    """

    def __init__(self, instance: Instance, native: bool = True) -> None:
        self.instance = with_unlimited_capacities(instance)
        self.labels: list[StepLabel] = []
        """The labels so far, by their numbers."""
        self._numbers: dict[StepLabel, int] = {}
        self._renamed: list[dict[str, str]] = []
        self._native = self._compile(with_finite_capacities(instance)) if native else None
        self.readers = {name: self._make_reader(name) for name in self.instance.vars}
        """For each variable, the function from a key to its value."""
        # The message that a fifo channel loses is not among the choices, but in the state.
        self._channels = {
            number: min(assigned_variables(action.body) & self._network_variables())
            for number, action in enumerate(self.instance.actions)
            if action.kind in MESSAGE_FAULTS and self.instance.network == "fifo"
        }

    @property
    def engine(self) -> str:
        return "native" if self._native else "python"

    def _network_variables(self) -> set[str]:
        return {message.var for message in self.instance.messages.values()}

    def _compile(self, finite: Instance) -> NativeSuccessors | None:
        from spectrace.engines.native.successors import NativeSuccessors

        if _outline(finite) != _outline(self.instance):
            return None
        for packed, unlimited in zip(finite.actions, self.instance.actions, strict=True):
            self._renamed.append(dict(zip(_binders(packed), _binders(unlimited), strict=True)))
        try:
            return NativeSuccessors(finite, self._intern_native)
        except (TooWide, Infinite):
            return None

    @cached_property
    def _python(self) -> CompiledInstance:
        from spectrace.engines.python.compiled import CompiledInstance
        from spectrace.engines.python.module import DomainTooLarge

        try:
            return CompiledInstance(self.instance)
        except DomainTooLarge as error:
            raise UnsupportedError(f"the steps cannot be listed: {error}") from None

    # states

    def key(self, state: State) -> Key:
        packed = self._native.pack(state) if self._native else None
        return tuple(state[name] for name in self.instance.vars) if packed is None else packed

    def state(self, key: Key) -> State:
        return {name: read(key) for name, read in self.readers.items()}

    def _make_reader(self, name: str) -> Callable[[Any], Value]:
        position = list(self.instance.vars).index(name)
        if self._native is None:
            return lambda key: key[position]
        unpack = self._native.make_reader(name)
        return lambda key: unpack(key) if type(key) is bytes else key[position]

    def initial(self) -> Iterator[Key]:
        """The initial states within the bound."""
        for state in initial_states(self.instance):
            if is_within_bound(self.instance, state):
                yield self.key(state)

    # steps

    def expand(self, key: Key) -> Sequence[tuple[int, Key]]:
        """The number of the label and the target of each step. Raises SpecFaultError."""
        steps: Sequence[tuple[int, Key]] | None = None
        if self._native and type(key) is bytes:
            steps = self._native.expand(key)
        if steps is None:
            steps = self._expand_in_python(key)
        if self._channels:
            return [(self._name_message(label, key), target) for label, target in steps]
        return steps

    @with_deep_stack
    def _expand_in_python(self, key: Key) -> list[tuple[int, Key]]:
        state = self.state(key)
        steps = []
        for number, action in enumerate(self.instance.actions):
            for outcome in self._python.successors(action, state):
                if outcome.fault:
                    raise self._describe_fault(outcome.fault)
                assert outcome.state is not None
                sent = outcome.sent
                if self.instance.network == "set":
                    sent = tuple(dict.fromkeys(sent))
                beyond = not is_within_bound(self.instance, outcome.state)
                label = StepLabel(number, outcome.choices, outcome.received, sent, beyond)
                steps.append((self._intern(label), self.key(outcome.state)))
        return steps

    def _describe_fault(self, error: EvaluationError) -> SpecFaultError:
        text = f"{self.instance.model.place(error.node)}: evaluation error: {error.text}"
        return SpecFaultError(text, "`spectrace check` shows a trace that leads to it")

    def _intern_native(self, label: StepLabel) -> int:
        names = self._renamed[label.action]
        choices = tuple((names[name], value) for name, value in label.choices)
        return self._intern(label._replace(choices=choices))

    def _intern(self, label: StepLabel) -> int:
        is_fault = self.instance.actions[label.action].kind in MESSAGE_FAULTS
        if is_fault and self.instance.network == "bag":
            label = label._replace(message=label.choices[0][1])
        if label not in self._numbers:
            self._numbers[label] = len(self.labels)
            self.labels.append(label)
        return self._numbers[label]

    def _name_message(self, number: int, source: Key) -> int:
        label = self.labels[number]
        if label.action not in self._channels:
            return number
        sender, receiver, position = (value for _, value in label.choices)
        message: Rec = self.readers[self._channels[label.action]](source)[sender][receiver][
            position
        ]
        return self._intern(label._replace(message=message))

    def make_step(self, number: int, state: State) -> Step:
        """The step with this label that leads to `state`."""
        label = self.labels[number]
        action = self.instance.actions[label.action]
        received = label.message if action.receive else None
        return Step(
            action.name, action.kind, action.process, label.choices, received, label.sent, state
        )

    def confirm_step(self, before: State, number: int, after: State) -> Step:
        """A step as the reference interpreter takes it. Raises Disagreement if it does not."""
        label = self.labels[number]
        action = self.instance.actions[label.action]
        received = label.message if action.receive else None
        for outcome in successors(self.instance, action, before):
            same_label = outcome.choices == label.choices and outcome.received == received
            if same_label and outcome.state == after and set(outcome.sent) == set(label.sent):
                return as_step(action, outcome)
        raise Disagreement(
            f"no step of {action.name} leads from {format_state(before)} to {format_state(after)}"
        )


def _binders(action: Transition) -> list[str]:
    chosen = [s.name for s in statements(action.body) if isinstance(s, ir.Choose)]
    return [*(name for name, _ in action.params), *chosen]


def _outline(instance: Instance) -> object:
    """What must not depend on the capacities, if two engines are to share states and labels."""
    return (
        list(instance.vars),
        [message.var for message in instance.messages.values()],
        [(action.name, list(map(ir.base_name, _binders(action)))) for action in instance.actions],
    )
