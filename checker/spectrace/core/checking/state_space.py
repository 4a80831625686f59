"""`spectrace.state_space` and `spectrace.graph`: the states of an instance, and their steps.

They let a Python program explore a spec by itself: `StateSpace` computes successors on demand, and
`Graph` has all states and edges.

Internally a state is a compact *key* and a step is a number, both from a step table
(models/step_table.py). The `Presenter` of the spec's language converts them to the dicts and labels
that users see, and back.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, fields, replace
from functools import cached_property
from itertools import islice
from typing import Any, NamedTuple, Unpack, overload

from spectrace.core.base import arguments
from spectrace.core.base.errors import UsageError
from spectrace.core.base.thread_stack import deepen_methods
from spectrace.core.checking.any_spec import AnySpec
from spectrace.core.checking.loading import LoadOptions, TlaKeywords, choose_loader
from spectrace.core.engines.results import State, Step
from spectrace.core.models.graph import StateGraph
from spectrace.core.models.opening import make_table
from spectrace.core.models.presenter import Presenter
from spectrace.core.models.search import search_breadth_first
from spectrace.core.models.step_table import Key


@dataclass(frozen=True)
class LabelledStep(Step):
    """A step with its label."""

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

    def __init__(self, presenter: Presenter) -> None:
        self._presenter = presenter
        self._table = make_table(presenter)
        self._steps: dict[int, LabelledStep] = {}  # by label, without their states

    def __repr__(self) -> str:
        return f"<StateSpace of {self._presenter.title}>"

    @cached_property
    def initial(self) -> list[State]:
        """The initial states."""
        return [self._name_state(key) for key in dict.fromkeys(self._table.initial())]

    def successors(self, state: Mapping[str, Any]) -> list[LabelledStep]:
        """The steps from a state that the library has returned; each has its next `state`."""
        return [
            replace(step, choices=step.binders, state=self._name_state(target))
            for step, target in self._list_steps(self._find_key(state))
        ]

    @arguments.validate_arguments
    def graph(self, max_states: int = 1_000_000) -> Graph:
        """Explores all states. Raises UsageError if there are more than `max_states`."""
        arguments.check_numbers(1, max_states=max_states)
        # A search without steps lazily drops duplicates among the initial states.
        distinct = search_breadth_first(self._table.initial(), lambda _: ())
        starts = list(islice(distinct, max_states + 1))
        numbers = {key: number for number, key in enumerate(starts)}
        edges = []

        def expand(key: Key) -> Iterator[Key]:
            source = numbers[key]
            for step, target in self._list_steps(key):
                if target not in numbers:
                    numbers[target] = len(numbers)
                    yield target
                edges.append(Edge(source, numbers[target], step.label, step.action))

        keys = list(islice(search_breadth_first(starts, expand), max_states + 1))
        if len(keys) > max_states:
            hint = "raise `max_states`, or follow `successors` as far as you need"
            raise UsageError(f"there are more than {max_states:,} states", hint)
        return Graph(_States(self, keys), list(range(len(starts))), edges)

    def _list_steps(self, key: Key) -> list[tuple[LabelledStep, Key]]:
        """Returns the steps from a state with their targets, but none that leave the bound."""
        labels = self._table.labels
        return [
            (self._steps.get(number) or self._describe(key, number, target), target)
            for number, target in self._table.expand(key)
            if not labels[number].beyond
        ]

    def _describe(self, source: Key, number: int, target: Key) -> LabelledStep:
        """Builds a step for the user, and caches it if its text is the same in all states."""
        table = self._table
        before = table.state(source)
        step = table.make_step(number, table.state(target))
        level = table.levels.get(source, 1)
        named = self._presenter.name_step(before, step, level)
        given = {field.name: getattr(named, field.name) for field in fields(Step) if field.init}
        given["choices"] = named.binders
        described = LabelledStep(**given, label=self._presenter.label(before, step, level))
        if table.has_fixed_texts:
            self._steps[number] = described
        return described

    def _name_state(self, key: Key) -> State:
        return self._presenter.name_state(self._table.state(key))

    def _find_key(self, state: Mapping[str, Any]) -> Key:
        """Converts a state from the user back to its key. Raises UsageError if it does not fit."""
        variables = self._table.readers
        hint = "take a state from `initial`, `successors`, `graph` or a trace of this instance"
        if not isinstance(state, Mapping):
            raise UsageError(f"a state is a dict, not {type(state).__name__}", hint)
        for name in state.keys() ^ variables.keys():
            problem = "lacks the variable" if name in variables else "has the unknown variable"
            raise UsageError(f"the state {problem} `{name}`", hint)
        # A value of another type fails somewhere on the way, or comes back changed.
        with suppress(AttributeError, TypeError, ValueError, LookupError):
            if (plain := self._presenter.read_state(state)) is not None:
                key = self._table.key(plain)
                if self._table.state(key) == plain:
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

    def __init__(self, presenter: Presenter, every: bool = False) -> None:
        super().__init__(presenter, every)
        self._presenter = presenter

    @cached_property
    def _space(self) -> StateSpace:
        return StateSpace(self._presenter)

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

    def successors(self, state: Mapping[str, Any]) -> list[LabelledStep]:
        """The steps from a state."""
        return self._space.successors(state)


@arguments.validate_arguments
def state_space(
    spec: AnySpec,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    faults: str | Sequence[str] = "",
    **tla: Unpack[TlaKeywords],
) -> StateSpace:
    """The states and steps of an instance, computed as far as they are asked for.

        space = spectrace.state_space("two_phase_commit")
        steps = space.successors(space.initial[0])
        assert "RM1: Prepare" in [step.label for step in steps]
        print(len(space.graph().edges))

    The other keywords are like the flags of `spectrace check --help`.

    Raises what `bind` does.
    """
    loader = choose_loader(spec, LoadOptions(instance, sizes, faults, **tla))
    return StateSpace(loader.open_presenter())


@arguments.validate_arguments
def graph(
    spec: AnySpec,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    every: bool = False,
    **tla: Unpack[TlaKeywords],
) -> StateGraphWithEdges:
    """The state graph of a small instance, which a notebook shows. It has `nodes` and `edges`.

        page = spectrace.graph("die_hard").html()

    every: each state is a node; by default, those of a large graph that look alike to the
    properties are merged.

    The other keywords are like the flags of `spectrace check --help`.

    Raises what `bind` does, and UsageError if there are too many states to draw.
    """
    loader = choose_loader(spec, LoadOptions(instance, sizes, **tla))
    return StateGraphWithEdges(loader.open_presenter(compiled=True), every)
