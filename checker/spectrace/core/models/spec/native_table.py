"""Lists the steps of a `.spec` instance with machine code, for drivers and `spectrace.state_space`.

This is a faster `StepTable` (../step_table.py): it knows a state by a hashable *key*, and a step by
the number of its *label*, the step without its two states. Symmetry is not used.

The native engine packs a state into words, so each collection needs a *capacity*, which is a guess
unless the spec declares it. That engine expands the states that fit the current capacities. The
Python engine has none, and expands the others, so that no state has to be converted to a wider
layout. The key of a state is its packed words (`bytes`) if it fits them, else the tuple of its
values.

Both engines must give a step the same label. They run separately bound instances, in which the
unique names of parameters and choices may differ, so the native engine's names are translated.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import cached_property
from typing import TYPE_CHECKING

from spectrace.core.base.errors import Error, UnsupportedError
from spectrace.core.base.exits import Exit
from spectrace.core.engines.labels import StepLabel
from spectrace.core.engines.replay import Disagreement, format_state
from spectrace.core.models.machine import State, Step
from spectrace.core.models.spec.machine import MESSAGE_FAULTS, SpecMachine
from spectrace.core.models.step_table import Key, StepTable
from spectrace.core.sizing.widening import with_finite_capacities
from spectrace.core.spec.lower.layout import TooWide
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.traversal import assigned_variables, statements
from spectrace.core.spec.typed.types import Infinite
from spectrace.core.spec.typed.values import Value

if TYPE_CHECKING:
    from spectrace.core.engines.native.successors import NativeSuccessors


class SpecFaultError(Error):
    """A step of the spec has an evaluation error."""

    exit = Exit.FAULT
    kind = "spec_fault"


class NativeStepTable(StepTable):
    """A step table that uses the native engine where it can.

    bound: the instance of the machine, with the capacities that are to be packed.
    """

    has_fixed_texts = True

    def __init__(self, machine: SpecMachine, bound: Instance) -> None:
        super().__init__(machine, SpecFaultError)
        self.instance = machine.instance
        # For each action, the machine's names for the native engine's parameters and choices.
        self._renamed: list[dict[str, str]] = []
        self._native = self._compile(with_finite_capacities(bound))
        if self._native:
            self.readers = {name: self._make_reader(name) for name in self.readers}
        networks = {message.var for message in self.instance.messages.values()}
        # For each action by which a fifo channel loses or duplicates a message, the network's
        # variable. Such a step chooses only a position, so the message is read from the state.
        self._channels = {
            number: min(assigned_variables(action.body) & networks)
            for number, action in enumerate(self.instance.actions)
            if action.kind in MESSAGE_FAULTS and self.instance.network == "fifo"
        }

    def _compile(self, finite: Instance) -> NativeSuccessors | None:
        """Compiles the native engine; returns None if Python has to expand all states."""
        from spectrace.core.engines.native.successors import NativeSuccessors

        if _outline(finite) != _outline(self.instance):
            return None
        for packed, unlimited in zip(finite.actions, self.instance.actions, strict=True):
            self._renamed.append(dict(zip(_binders(packed), _binders(unlimited), strict=True)))
        try:
            return NativeSuccessors(finite, self._intern_native)
        except TooWide, Infinite:
            return None

    @cached_property
    def _python(self) -> SpecMachine:
        from spectrace.core.engines.python.module import DomainTooLarge

        try:
            machine = SpecMachine(self.instance, compiled=True)
        except DomainTooLarge as error:
            raise UnsupportedError(f"the steps cannot be listed: {error}") from None
        machine.actions = self.machine.actions  # they are compared by identity
        return machine

    def key(self, state: State) -> Key:
        packed = self._native.pack(state) if self._native else None
        return super().key(state) if packed is None else packed

    def _make_reader(self, name: str) -> Callable[[Key], Value]:
        assert self._native
        unpack = self._native.make_reader(name)
        select = self.readers[name]
        return lambda key: unpack(key) if type(key) is bytes else select(key)

    def expand(self, key: Key) -> Sequence[tuple[int, Key]]:
        steps: Sequence[tuple[int, Key]] | None = None
        if self._native and type(key) is bytes:
            steps = self._native.expand(key)  # None after an overflow or an evaluation error
        if steps is None:
            steps = super().expand(key)
        if self._channels:
            return [(self._name_message(label, key), target) for label, target in steps]
        return steps

    def _list_steps(self, state: State, level: int) -> Iterator[Step]:
        for step in self._python.steps(state):
            if step.sent and self.instance.network == "set":
                step.sent = tuple(dict.fromkeys(step.sent))
            yield step

    def _intern_native(self, label: StepLabel) -> int:
        names = self._renamed[label.action]
        choices = tuple((names[name], value) for name, value in label.choices)
        return self._intern(label._replace(choices=choices))

    def _intern(self, label: StepLabel) -> int:
        is_fault = self.instance.actions[label.action].kind in MESSAGE_FAULTS
        # In a bag, the only choice of a loss or duplication is its message.
        if is_fault and self.instance.network == "bag":
            label = label._replace(message=label.choices[0][1])
        return super()._intern(label)

    def _name_message(self, number: int, source: Key) -> int:
        """Adds to a label the message that a fifo channel loses or copies. Returns its number."""
        label = self.labels[number]
        if label.action not in self._channels:
            return number
        sender, receiver, position = (value for _, value in label.choices)
        channel = self.readers[self._channels[label.action]](source)[sender][receiver]
        return self._intern(label._replace(message=channel[position]))

    def confirm_step(self, before: State, number: int, after: State) -> Step:
        wanted = self.make_step(number, after)
        for step in self.machine.steps(before, wanted.action):
            same_label = step.arguments == wanted.arguments and step.received == wanted.received
            if same_label and step.state == after and set(step.sent) == set(wanted.sent):
                return step
        states = f"from {format_state(before)} to {format_state(after)}"
        raise Disagreement(f"no step of {wanted.action.name} leads {states}")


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
