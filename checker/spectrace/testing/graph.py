"""The state graph of a spec as a driver meets it. It is built as far as the behaviours go.

The test chooses a *stimulus*. The code decides the rest: the choices that its method does not
name, and the outputs that follow. So the test may know only a set of states in which the code can
be, which is a *situation*.
"""

from __future__ import annotations

from collections.abc import Hashable, Sequence
from dataclasses import dataclass
from itertools import islice
from typing import Any

from spectrace.base.errors import UnsupportedError, UsageError
from spectrace.models.driving.machine import Move, Signature
from spectrace.models.step_table import Key
from spectrace.testing.methods import DriverMethods

MAX_INITIAL_STATES = 100_000

Edge = tuple[Move, Key]


@dataclass(eq=False, slots=True)
class Stimulus:
    """A step that the test can choose, apart from what the code decides in it."""

    move: Move | None
    """One of its outcomes; None for a turn of the event loop."""
    choices: tuple[str, ...]
    """The choices that the test makes."""
    text: str
    signature: Signature | None = None
    call: tuple[str, tuple[Any, ...]] | None = None
    """The driver's method and its arguments, if they are the same each time."""

    @property
    def name(self) -> str:
        return self.signature.name if self.signature else self.text


TURN = Stimulus(None, (), "a turn of the event loop")


@dataclass(eq=False, slots=True)
class Node:
    """A state of the spec that the code may have reached."""

    key: Key
    inputs: dict[Stimulus, tuple[Edge, ...]] | None = None
    """The outcomes of each stimulus; None until the state is expanded."""
    outputs: Sequence[Edge] = ()
    due: Sequence[Move] = ()
    """The fair outputs."""
    offered: tuple[Stimulus, ...] = ()
    """The stimuli that can stay within the bound."""
    situation: Situation | None = None
    """That of this state alone."""
    taken: tuple[Move, ...] = ()


@dataclass(frozen=True, slots=True)
class Plan:
    """All that is needed to repeat a behaviour."""

    start: int
    """The position of the initial state."""
    seed: int
    """For the module `random`, which the code may use."""
    stimuli: Sequence[Stimulus] = ()


@dataclass(eq=False, slots=True)
class Situation:
    """The states in which the code may be between two steps."""

    nodes: tuple[Node, ...]
    stimuli: tuple[Stimulus, ...]
    """Those that are possible in all of the states."""
    is_restricted: bool
    """Are there others, which only some of the states allow?"""
    results: dict[Stimulus, Situation | None]
    """What each stimulus that was tried has led to last; None if it ended the behaviour."""
    groups: list[list[Stimulus]] | None = None
    """The stimuli by their signatures, once a walk has needed them."""
    origin: tuple[Plan, int] | None = None
    """The behaviour that reached it first, and after how many stimuli."""

    def offers(self, stimulus: Stimulus, is_busy: bool) -> bool:
        """is_busy: does the event loop have work for a turn?"""
        return is_busy if stimulus is TURN else stimulus in self.stimuli

    @property
    def untried(self) -> list[Stimulus]:
        if len(self.results) == len(self.stimuli):
            return []
        return [stimulus for stimulus in self.stimuli if stimulus not in self.results]


class StimulusGraph:
    """The nodes and situations so far."""

    def __init__(self, methods: DriverMethods) -> None:
        self.spec = spec = methods.spec
        self.methods = methods
        self.starts = list(dict.fromkeys(islice(spec.table.initial(), MAX_INITIAL_STATES + 1)))
        if not self.starts:
            raise UsageError(f"{spec.name} has no initial state")
        if len(self.starts) > MAX_INITIAL_STATES:
            text = f"{spec.name} has more than {MAX_INITIAL_STATES:,} initial states"
            raise UnsupportedError(text, "drive a smaller instance")
        self.nodes: dict[Key, Node] = {}
        self.situations: dict[Hashable, Situation] = {}
        self.stored_edges = 0
        self.has_bound = False
        """Is there a move so far that leads outside the bound?"""
        self.taken = 0
        """The number of different transitions that the code has taken."""
        self._roles: dict[int, tuple[Move, Stimulus | None]] = {}
        self._stimuli: dict[Hashable, Stimulus] = {}

    def node(self, key: Key) -> Node:
        node = self.nodes.get(key)
        if node is None:
            node = self.nodes[key] = Node(key)
        return node

    def classify(self, label: int) -> tuple[Move, Stimulus | None]:
        """The move of a label, and its stimulus unless it is an output or skipped."""
        if label not in self._roles:
            move = self.spec.make_move(label)
            self.has_bound |= move.is_beyond
            self._roles[label] = (move, self._find_stimulus(move))
        return self._roles[label]

    def _find_stimulus(self, move: Move) -> Stimulus | None:
        signature = move.signature
        is_skipped = signature in self.methods.skipped
        is_skipped |= move.is_forged and "byzantine" in self.methods.driver.skip
        if is_skipped or signature in self.methods.outputs:
            return None
        choices = self.methods.list_dictated(signature)
        names = (*self.methods.list_given(signature), *choices)
        given = [name for name in names if name in move.values]
        values = tuple((name, move.values[name].value) for name in given)
        key = (signature, move.actor, values, move.message, move.sender, move.is_forged)
        if key not in self._stimuli:
            if signature in self.methods.returning:
                text = _describe_call(move, given)
            else:
                text = self.spec.describe(move, choices)
            self._stimuli[key] = Stimulus(move, choices, text, signature)
        return self._stimuli[key]

    def expand(self, node: Node) -> dict[Stimulus, tuple[Edge, ...]]:
        """Lists the steps of a node, if that is not done yet, and returns its inputs."""
        if node.inputs is not None:
            return node.inputs
        inputs: dict[Stimulus, tuple[Edge, ...]] = {}
        outputs = []
        roles = self._roles
        edges = self.spec.table.expand(node.key)
        for label, target in edges:
            move, stimulus = roles.get(label) or self.classify(label)
            if stimulus is None:
                if move.signature in self.methods.outputs:
                    outputs.append((move, target))
            elif stimulus in inputs:
                inputs[stimulus] += ((move, target),)
            else:
                inputs[stimulus] = ((move, target),)
        self.stored_edges += len(edges)
        node.inputs = inputs
        node.offered = tuple(inputs)
        if self.has_bound:
            node.offered = tuple(s for s in inputs if not all(m.is_beyond for m, _ in inputs[s]))
        if outputs:
            node.outputs = outputs
            node.due = [move for move, _ in outputs if move.is_fair and not move.is_beyond]
        return inputs

    def situation(self, nodes: tuple[Node, ...]) -> Situation:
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
            stimuli = tuple(stimulus for stimulus in nodes[0].offered if stimulus in common)
            is_restricted = any(len(node.offered) > len(stimuli) for node in nodes)
            situation = self.situations[key] = Situation(nodes, stimuli, is_restricted, {})
        return situation

    def mark(self, source: Node, move: Move) -> None:
        """Notes that the code has taken a transition for the first time."""
        source.taken += (move,)
        self.taken += not move.is_beyond
        self.spec.record(source.key, move.label)

    def has_untried(self) -> bool:
        """Is there an initial state, or a stimulus in a known situation, that was never tried?"""
        if any(key not in self.nodes or self.nodes[key].inputs is None for key in self.starts):
            return True
        certain = (node.situation for node in self.nodes.values() if node.situation)
        return any(situation.untried for situation in (*certain, *self.situations.values()))

    def count_transitions(self, limit: int) -> int | None:
        """The number of transitions of the spec within the bound; None if it exceeds `limit`."""
        queue = list(self.starts)
        seen = set(queue)
        count = 0
        roles = self._roles
        for key in queue:
            for label, target in self.spec.table.expand(key):
                move, _ = roles.get(label) or self.classify(label)
                if move.is_beyond:
                    continue
                count += 1
                if target not in seen:
                    seen.add(target)
                    queue.append(target)
            if count > limit:
                return None
        return count

    def forget_steps(self) -> None:
        """Frees most of the memory. Only the transitions that were taken are remembered."""
        self.situations.clear()
        self.stored_edges = 0
        for node in self.nodes.values():
            node.inputs = node.situation = None
            node.outputs = node.due = node.offered = ()


def _describe_call(move: Move, names: Sequence[str]) -> str:
    """A step with only these arguments."""
    arguments = ", ".join(move.values[name].shape.show(move.values[name].value) for name in names)
    call = f"{move.signature.name}({arguments})" if arguments else move.signature.name
    return f"{move.actor}: {call}" if move.signature.process else call
