"""`spectrace.state_space` and `spectrace.graph`: the states of an instance, and their steps."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, fields, replace
from functools import cached_property
from pathlib import Path
from typing import Any, NamedTuple, overload

from spectrace.base import arguments
from spectrace.base.errors import UsageError
from spectrace.base.thread_stack import deepen_methods
from spectrace.engines.results import Limits, State, Step
from spectrace.models.graph import StateGraph
from spectrace.models.loading.api import bind_within
from spectrace.models.spec import SpecMachine
from spectrace.report.named_values import TraceCopier
from spectrace.report.names import TraceNamer
from spectrace.sizing.transitions import MESSAGE_FAULTS, Key, TransitionSystem
from spectrace.spec.typed.instance import Instance
from spectrace.spec.typed.model import Model
from spectrace.spec.typed.types import is_member

MAX_COPIES = 100_000  # named values that are kept for reuse


@dataclass(frozen=True)
class Successor(Step):
    """A step from a given state."""

    label: str = ""
    """The step as a trace shows it, and as a scenario takes it."""


class Edge(NamedTuple):
    """A step between two states of a `Graph`."""

    source: int
    target: int
    label: str
    """The step as a trace shows it."""
    action: str


@dataclass(frozen=True)
class Graph:
    """The reachable states of an instance, and the steps between them."""

    states: Sequence[State]
    """In breadth-first order. Each is decoded when it is read."""
    initial: Sequence[int]
    """The positions of the initial states."""
    edges: Sequence[Edge]

    def __repr__(self) -> str:
        return f"<Graph of {len(self.states):,} states and {len(self.edges):,} edges>"


class StateSpace:
    """The states and steps of an instance within its bound, without symmetry reduction.

    Nothing is explored in advance, so the instance may be of any size. Properties are not checked.
    """

    def __init__(self, instance: Instance) -> None:
        self._system = TransitionSystem(instance)
        self._namer = TraceNamer(self._system.instance)
        self._steps: dict[int, Successor] = {}  # by label, without their states

    def __repr__(self) -> str:
        instance = self._system.instance
        return f"<StateSpace of {instance.model.name} · {instance.name}>"

    @cached_property
    def initial(self) -> list[State]:
        """The initial states."""
        return [self._name_state(key) for key in self._system.initial()]

    def successors(self, state: Mapping[str, Any]) -> list[Successor]:
        """The steps from a state that the library has returned; each has its next `state`."""
        steps = []
        for label, target in self._list_steps(self._find_key(state)):
            step = self._describe(label)
            steps.append(replace(step, choices=step.binders, state=self._name_state(target)))
        return steps

    @arguments.validate_arguments
    def graph(self, max_states: int = 1_000_000) -> Graph:
        """Explores all states. Raises UsageError if there are more than `max_states`."""
        arguments.check_numbers(1, max_states=max_states)
        numbers: dict[Key, int] = {}
        keys: list[Key] = []

        def add(key: Key) -> int:
            if key not in numbers:
                if len(keys) == max_states:
                    hint = "raise `max_states`, or follow `successors` as far as you need"
                    raise UsageError(f"there are more than {max_states:,} states", hint)
                numbers[key] = len(keys)
                keys.append(key)
            return numbers[key]

        initial = list(dict.fromkeys(map(add, self._system.initial())))
        edges = []
        for source, key in enumerate(keys):
            for label, target in self._list_steps(key):
                step = self._describe(label)
                edges.append(Edge(source, add(target), step.label, step.action))
        return Graph(_States(self, keys), initial, edges)

    def _list_steps(self, key: Key) -> list[tuple[int, Key]]:
        labels = self._system.labels
        return [step for step in self._system.expand(key) if not labels[step[0]].beyond]

    def _describe(self, label: int) -> Successor:
        if label not in self._steps:
            step = shown = self._system.make_step(label, {})
            if step.kind in MESSAGE_FAULTS:
                shown = replace(step, choices=(("message", self._system.labels[label].message),))
            named = self._namer.step(step)
            given = {field.name: getattr(named, field.name) for field in fields(Step) if field.init}
            given["choices"] = named.binders
            self._steps[label] = Successor(**given, label=self._namer.display.label(shown))
        return self._steps[label]

    def _name_state(self, key: Key) -> State:
        if len(self._namer.copies) > MAX_COPIES:
            self._namer.copies.clear()
        return self._namer.state(self._system.state(key))

    def _find_key(self, state: Mapping[str, Any]) -> Key:
        variables = self._system.instance.vars
        hint = "take a state from `initial`, `successors`, `graph` or a trace of this instance"
        if not isinstance(state, Mapping):
            raise UsageError(f"a state is a dict, not {type(state).__name__}", hint)
        for name in state.keys() ^ variables.keys():
            problem = "lacks the variable" if name in variables else "has the unknown variable"
            raise UsageError(f"the state {problem} `{name}`", hint)
        # A value of another type fails somewhere on the way, or comes back changed.
        with suppress(AttributeError, TypeError, ValueError, LookupError):
            plain = TraceCopier().state(dict(state))
            if all(is_member(plain[name], var.type) for name, var in variables.items()):
                key = self._system.key(plain)
                if self._system.state(key) == plain:
                    return key
        raise UsageError("the state has a value that does not fit its variable", hint)


deepen_methods(StateSpace)


class _States(Sequence[State]):
    def __init__(self, space: StateSpace, keys: list[Key]) -> None:
        self._space = space
        self._keys = keys

    def __len__(self) -> int:
        return len(self._keys)

    def __iter__(self) -> Iterator[State]:
        return map(self._space._name_state, self._keys)

    @overload
    def __getitem__(self, at: int) -> State: ...
    @overload
    def __getitem__(self, at: slice) -> Sequence[State]: ...
    def __getitem__(self, at: int | slice) -> State | Sequence[State]:
        if isinstance(at, slice):
            return _States(self._space, self._keys[at])
        return self._space._name_state(self._keys[at])


class StateGraphWithEdges(StateGraph):
    """The drawing of a small instance, and its states and steps. `states` is their number."""

    def __init__(self, instance: Instance, every: bool = False) -> None:
        super().__init__(SpecMachine(instance, compiled=True), every)
        self._instance = instance

    @cached_property
    def _space(self) -> StateSpace:
        return StateSpace(self._instance)

    @cached_property
    def _graph(self) -> Graph:
        return self._space.graph()

    @property
    def initial(self) -> list[State]:
        """The initial states."""
        return self._space.initial

    @property
    def nodes(self) -> Sequence[State]:
        """All states, the nearest first. None are merged."""
        return self._graph.states

    @property
    def edges(self) -> Sequence[Edge]:
        """All steps, each with the positions of its two states in `nodes`."""
        return self._graph.edges

    def successors(self, state: Mapping[str, Any]) -> list[Successor]:
        """The steps from a state."""
        return self._space.successors(state)


@arguments.validate_arguments
def state_space(
    spec: str | Path | Model | Instance,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    faults: str | Sequence[str] = "",
) -> StateSpace:
    """The states and steps of an instance, computed as far as they are asked for.

        space = spectrace.state_space("two_phase_commit")
        steps = space.successors(space.initial[0])
        assert "RM1: Prepare" in [step.label for step in steps]
        print(len(space.graph().edges))

    Raises what `bind` does.
    """
    return StateSpace(bind_within(spec, instance, sizes, Limits(), faults)[0])


@arguments.validate_arguments
def graph(
    spec: str | Path | Model | Instance,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    every: bool = False,
) -> StateGraphWithEdges:
    """The state graph of a small instance, which a notebook shows. It has `nodes` and `edges`.

        page = spectrace.graph("die_hard").html()

    every: each state is a node; by default, those of a large graph that look alike to the
    properties are merged. Raises what `bind` does, and UsageError if there are too many states to
    draw.
    """
    return StateGraphWithEdges(bind_within(spec, instance, sizes, Limits())[0], every)
