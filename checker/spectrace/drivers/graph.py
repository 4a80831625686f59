"""The state graph of a spec as `drive` explores it together with the code under test.

The graph is built only as far as the test goes. A `Node` is a state of the spec, identified by its
*key*. Its edges have *labels*, which are steps without their states, such as `Take(w1)` with the
choice `job = j2`. The user's driver divides the labels into two kinds:

- An *input* is what the test does to the code, such as a call of `Take(w1)`. It stands for several
  labels if the code decides the rest, such as which job it takes.
- An *output* is a step that the code takes by itself, and reports.

After an input with several labels, the test may know only a set of states in which the code can be,
which is a *situation*. It offers the inputs that all of these states allow. Situations remember
where each input has led, so they form a second graph, which strategies.py searches.

A *behaviour* is one sequence of inputs, on fresh objects of the code. A *signature* is a kind of
step, such as the action `Take`. A label *is beyond* if it leaves the bound of the spec's instance.
Its `actor` is the process that takes the step, and it is *forged* if it receives a message from a
Byzantine process. `spec.table.expand(key)` lists the steps of a state as (number of a label, key of
the successor). A *request* is a call by a client of the spec, through which the test causes an
action; such an action is *requested*, and is no input by itself.
"""

from __future__ import annotations

from collections.abc import Hashable, Sequence
from dataclasses import dataclass, field
from itertools import islice
from typing import Any

from spectrace.core.interface.errors import UnsupportedError, UsageError
from spectrace.core.interface.machine import Key, search_breadth_first
from spectrace.drivers.methods import RESULT, DriverMethods
from spectrace.drivers.models.machine import DrivenModel, Label, Message, Signature

MAX_INITIAL_STATES = 100_000
REFUSED_SUFFIX = ", which the spec refuses"  # ends the text of such an input

Edge = tuple[Label, Key]
Receipt = tuple[Signature, Any, Message]  # the handlers, the process and the message


@dataclass(eq=False, slots=True)
class AbstractInput:
    """The steps that differ only in what the code decides.

    Each time that it is taken, the driver gets an `Input` with values of its own.
    """

    label: Label | None
    """The label of one of these steps; None for TURN, which only lets the event loop run."""
    choices: tuple[str, ...]
    """The choices that the test makes."""
    text: str
    signature: Signature | None = None
    call: tuple[str, tuple[Any, ...]] | None = None
    """The driver's method and its arguments, if they are the same each time."""
    is_refused: bool = False
    """Does the spec disable it? Then it is no step of the spec: see refusals.py."""
    timer: Hashable = None
    """Identifies the timer that the input fires, if the driver lists its action in `late_timers`.

    Such a timer can still fire after the spec has disabled the action.
    """
    # For the delivery of a message that is not forged: who gets which message.
    receipt: Receipt | None = field(init=False, default=None)

    def __post_init__(self) -> None:
        label = self.label
        if label and label.message and label.signature.kind == "handler" and not label.is_forged:
            self.receipt = (label.signature, label.actor, label.message)

    @property
    def name(self) -> str:
        return self.signature.name if self.signature else self.text

    @property
    def owner(self) -> Hashable:
        """The process that gets the input."""
        return (self.label.signature.process, self.label.actor) if self.label else None

    def is_like(self, other: AbstractInput) -> bool:
        """Does the other input deliver the same message, or fire the same timer?"""
        return (self.receipt, self.timer) == (other.receipt, other.timer)


TURN = AbstractInput(None, (), "a turn of the event loop")


@dataclass(eq=False, slots=True)
class Node:
    """A state of the spec that the code may have reached."""

    key: Key
    inputs: dict[AbstractInput, tuple[Edge, ...]] | None = None
    """The outcomes of each input; None until the state is expanded."""
    outputs: Sequence[Edge] = ()
    due: Sequence[Label] = ()
    """The enabled outputs that are fair, so that the code must not stay idle here."""
    offered: tuple[AbstractInput, ...] = ()
    """The inputs of which at least one outcome stays within the bound."""
    situation: Situation | None = None
    """The situation in which the code is known to be in this state."""
    taken: tuple[Label, ...] = ()
    """The steps that the code has taken from this state, for coverage."""


@dataclass(frozen=True, slots=True)
class Plan:
    """All that is needed to repeat a behaviour."""

    start: int
    """The index of the initial state in `InputGraph.starts`."""
    seed: int
    """For the module `random`, which the code may use."""
    inputs: Sequence[AbstractInput] = ()


@dataclass(eq=False, slots=True)
class Situation:
    """The states in which the code may be between two steps."""

    nodes: tuple[Node, ...]
    inputs: tuple[AbstractInput, ...]
    """The inputs that are possible in all of the states."""
    is_restricted: bool
    """Are there further inputs, which only some of the states allow?"""
    results: dict[AbstractInput, Situation | None]
    """What each input that was tried has led to last; None if it ended the behaviour."""
    groups: list[list[AbstractInput]] | None = None
    """The inputs by their signatures, once a walk has needed them."""
    origin: tuple[Plan, int] | None = None
    """The behaviour that reached it first, and after how many inputs."""

    @property
    def is_empty(self) -> bool:
        return not self.inputs

    def offers(self, input: AbstractInput, is_busy: bool) -> bool:
        """Can the test give this input now? is_busy: does the event loop have work for a turn?"""
        return is_busy if input is TURN else input in self.inputs

    @property
    def untried(self) -> list[AbstractInput]:
        if len(self.results) == len(self.inputs):
            return []
        return [input for input in self.inputs if input not in self.results]


def list_starts(spec: DrivenModel, limit: int = MAX_INITIAL_STATES) -> list[Key]:
    """Returns the initial states. Raises an error if there are none, or more than `limit`."""
    starts = list(islice(search_breadth_first(spec.table.initial(), lambda _: ()), limit + 1))
    if not starts:
        raise UsageError(f"{spec.name} has no initial state")
    if len(starts) > limit:
        text = f"{spec.name} has more than {limit:,} initial states"
        raise UnsupportedError(text, "drive a smaller instance")
    return starts


class InputGraph:
    """The nodes and situations that one run has met so far."""

    def __init__(self, methods: DriverMethods) -> None:
        self.spec = spec = methods.spec
        self.methods = methods
        self.starts = list_starts(spec)
        self.nodes: dict[Key, Node] = {}
        self.situations: dict[Hashable, Situation] = {}
        """The situations so far, except the `situation` that each node has for itself."""
        self.stored_edges = 0
        """A measure of the memory that `forget_steps` would free."""
        self.has_bound = False
        """Is there a label so far that leads outside the bound?"""
        self.taken = 0
        """The number of different transitions that the code has taken."""
        self.taken_steps: set[Signature] = set()
        # The results of `classify`, by the number of the label.
        self._roles: dict[int, tuple[Label, AbstractInput | None]] = {}
        # The inputs by all that the test chooses in them. Each exists once, as they are compared by
        # identity.
        self._inputs: dict[Hashable, AbstractInput] = {}
        self.calls: dict[Label, AbstractInput] = {}
        """The input for each request that the test can make."""
        if requests := methods.requests:
            for label, call in requests.calls.items():
                if requests.actions[label.signature] not in methods.skipped:
                    text = requests.service.describe(call)
                    self.calls[label] = AbstractInput(label, (), text, label.signature)

    def node(self, key: Key) -> Node:
        node = self.nodes.get(key)
        if node is None:
            node = self.nodes[key] = Node(key)
        return node

    def classify(self, number: int) -> tuple[Label, AbstractInput | None]:
        """Returns the label with a number, and its input.

        The input is None if the test does not take the step directly: if it is an output, is caused
        by a request, or is listed in the driver's `skip`.
        """
        if number not in self._roles:
            label = self.spec.make_label(number)
            self.has_bound |= label.is_beyond
            self._roles[number] = (label, self._find_input(label))
        return self._roles[number]

    def _find_input(self, label: Label) -> AbstractInput | None:
        """Returns a label's input. Labels share one if they agree in all that the test chooses."""
        signature = label.signature
        is_skipped = signature in self.methods.skipped
        is_skipped |= label.is_forged and "byzantine" in self.methods.driver.skip
        if is_skipped or signature in self.methods.outputs or signature in self.methods.requested:
            return None
        # The test chooses the action's parameters (`list_given`), and those names of its `choose`
        # statements that the driver asks for (`list_dictated`). The code decides the others.
        choices = self.methods.list_dictated(signature)
        names = (*self.methods.list_given(signature), *choices)
        given = [name for name in names if name in label.values]
        values = tuple((name, label.values[name].value) for name in given)
        delivery = label.message, label.sender, label.is_forged
        key = (signature, label.actor, values, delivery, label.outcome)
        if key not in self._inputs:
            # The parameter `result` of such an action is what the code returns, so the text of the
            # input leaves it out.
            if signature in self.methods.returning:
                text = describe_call(label, given)
            else:
                text = self.spec.describe(label, choices)
            self._inputs[key] = AbstractInput(label, choices, text, signature)
            if signature in self.methods.late_timers:
                self._inputs[key].timer = signature, *self.list_timer_arguments(label).items()
        return self._inputs[key]

    def list_timer_arguments(self, label: Label) -> dict[str, Any]:
        """What tells the timers of one action apart: the process and the parameters."""
        names = {"self", *label.signature.parameters} - {RESULT}
        return {name: x.value for name, x in label.values.items() if name in names}

    def find_input(self, key: Key, label: Label) -> AbstractInput | None:
        """The input that causes a step from a state; None if the test cannot cause it."""
        inputs = self.expand(self.node(key))
        return next((x for x in inputs if any(own is label for own, _ in inputs[x])), None)

    def expand(self, node: Node) -> dict[AbstractInput, tuple[Edge, ...]]:
        """Lists the steps of a node, if that is not done yet, and returns its inputs."""
        if node.inputs is not None:
            return node.inputs
        inputs: dict[AbstractInput, tuple[Edge, ...]] = {}
        outputs = []
        roles = self._roles
        edges = self.spec.table.expand(node.key)
        for number, target in edges:
            label, input = roles.get(number) or self.classify(number)
            if input is None:
                if label.signature in self.methods.outputs:
                    outputs.append((label, target))
            elif input in inputs:
                inputs[input] += ((label, target),)
            else:
                inputs[input] = ((label, target),)
        # A client's request is an input, too. Its outcomes are the edges of the action behind it.
        if requests := self.methods.requests:
            labelled = [(roles[number][0], target) for number, target in edges]
            for label, caused in requests.assign_steps(node.key, labelled):
                if label in self.calls:
                    inputs[self.calls[label]] = caused
        self.stored_edges += len(edges)
        node.inputs = inputs
        node.offered = tuple(inputs)
        if self.has_bound:
            node.offered = tuple(i for i in inputs if not all(e[0].is_beyond for e in inputs[i]))
        if outputs:
            node.outputs = outputs
            node.due = [label for label, _ in outputs if label.is_fair and not label.is_beyond]
        return inputs

    def situation(self, nodes: tuple[Node, ...]) -> Situation:
        """Returns the situation with these states, which is the same object until
        `forget_steps`."""
        if len(nodes) == 1:
            (node,) = nodes
            if node.situation is None:
                self.expand(node)
                node.situation = Situation(nodes, node.offered, False, {})
            return node.situation
        key = frozenset(nodes)
        situation = self.situations.get(key)
        if situation is None:
            for node in nodes:
                self.expand(node)
            common = set(nodes[0].offered).intersection(*(node.offered for node in nodes[1:]))
            inputs = tuple(input for input in nodes[0].offered if input in common)
            is_restricted = any(len(node.offered) > len(inputs) for node in nodes)
            situation = self.situations[key] = Situation(nodes, inputs, is_restricted, {})
        return situation

    def mark(self, source: Node, label: Label) -> None:
        """Adds a transition to the coverage. The caller makes sure that it is new."""
        source.taken += (label,)
        self.taken_steps.add(label.signature)
        self.taken += not label.is_beyond
        self.spec.record(source.key, label.number)

    def has_untried(self) -> bool:
        """Is there an initial state, or an input in a known situation, that was never tried?"""
        if any(key not in self.nodes or self.nodes[key].inputs is None for key in self.starts):
            return True
        certain = (node.situation for node in self.nodes.values() if node.situation)
        return any(situation.untried for situation in (*certain, *self.situations.values()))

    def count_transitions(self, limit: int) -> int | None:
        """The number of transitions of the spec within the bound; None if it exceeds `limit`."""
        count = 0
        roles = self._roles

        def expand(key: Key) -> list[Key]:
            nonlocal count
            edges = self.spec.table.expand(key) if count <= limit else ()
            targets = [to for n, to in edges if not (roles.get(n) or self.classify(n))[0].is_beyond]
            count += len(targets)
            return targets

        for _ in search_breadth_first(self.starts, expand):
            if count > limit:
                break
        return count if count <= limit else None

    def forget_steps(self) -> None:
        """Frees most of the memory. Only the transitions that were taken are remembered."""
        self.situations.clear()
        self.stored_edges = 0
        for node in self.nodes.values():
            node.inputs = node.situation = None
            node.outputs = node.due = node.offered = ()


def describe_call(label: Label, names: Sequence[str]) -> str:
    """Returns the text of a step with only the arguments of these names."""
    arguments = ", ".join(label.values[name].shape.show(label.values[name].value) for name in names)
    call = f"{label.signature.name}({arguments})" if arguments else label.signature.name
    return f"{label.actor}: {call}" if label.signature.process else call
