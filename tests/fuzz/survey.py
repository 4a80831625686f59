"""The whole state graph of a small instance, by the reference interpreter."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from agreement import renamed, renamings

import spectrace
from spectrace.core.engines.python.explore import state_key
from spectrace.core.engines.replay import as_step
from spectrace.core.models.loading.given_faults import with_faults
from spectrace.core.report.display import Display
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import (
    EvaluationError,
    EvaluationScope,
    evaluate,
    successors,
)

MAX_STATES = 400
MAX_STEPS = 4000


class TooLarge(Exception):
    """The instance has too many states or steps for a quick comparison."""


class Edge(NamedTuple):
    source: int
    target: int | None  # None: the bound cuts the step
    action: object
    outcome: object


@dataclass
class Survey:
    """Unlike a check, a survey goes on after a violation or a spec fault.  States are numbered
    breadth first, and a set of states is a number with one bit for each."""

    path: Path
    faults: list[str]
    sizes: dict[str, int]
    any_names: bool = False  # identity parameters may be any identities, as in a scenario

    def __post_init__(self) -> None:
        model = spectrace.load(self.path)
        if self.faults:
            model = with_faults(model, None, self.faults)
        self.instance = with_unlimited_capacities(spectrace.bind(model, sizes=self.sizes))
        self.states: list[dict] = []
        self.depths: list[int] = []
        self.edges: list[Edge] = []
        self.has_fault = False
        self._numbers: dict[object, int] = {}
        for state in initial_states(self.instance):
            for permutation in renamings(self.instance.sorts) if self.any_names else [None]:
                self._visit(_renamed(state, permutation) if permutation else state, 0)
        for number, state in enumerate(self.states):  # the list grows
            self._expand(number, state)

    def _visit(self, state: dict, depth: int) -> int | None:
        if self.instance.bound is not None and not self._value(self.instance.bound, state):
            return None
        number = self._numbers.setdefault(state_key(state), len(self.states))
        if number == len(self.states):
            self.states.append(state)
            self.depths.append(depth)
        if len(self.states) > MAX_STATES:
            raise TooLarge
        return number

    def _expand(self, number: int, state: dict) -> None:
        for action in self.instance.actions:
            for outcome in successors(self.instance, action, state):
                if outcome.state is None:
                    self.has_fault = True
                    continue
                target = self._visit(outcome.state, self.depths[number] + 1)
                self.edges.append(Edge(number, target, action, outcome))
                if len(self.edges) > MAX_STEPS:
                    raise TooLarge

    def _value(self, expression: object, state: dict) -> bool:
        try:
            return bool(evaluate(expression, {}, EvaluationScope(self.instance, state)))
        except EvaluationError:
            self.has_fault = True
            return False

    @property
    def everything(self) -> int:
        return (1 << len(self.states)) - 1

    @property
    def initial(self) -> int:
        return (1 << self.depths.count(0)) - 1

    @property
    def is_cut(self) -> bool:
        return any(edge.target is None for edge in self.edges)

    def where(self, name: str) -> int:
        """The states in which the property of this name is true."""
        expression = next(p.expr for p in self.instance.properties if p.name == name)
        return sum(self._value(expression, state) << i for i, state in enumerate(self.states))

    def depth_of(self, states: int) -> int:
        """The steps to the nearest of these states."""
        return self.depths[(states & -states).bit_length() - 1]

    @cached_property
    def arcs(self) -> list[tuple[int, int]]:
        """The pairs of states with a step between them, the nearest first."""
        return list(dict.fromkeys((e.source, e.target) for e in self.edges if e.target is not None))

    @cached_property
    def final(self) -> int:
        """The states from which every step can be undone: where a behaviour may end up."""
        reach = [1 << i for i in range(len(self.states))]
        before = None
        while before != reach:
            before = list(reach)
            for source, target in reversed(self.arcs):
                reach[source] |= reach[target]
        return sum(closure for closure in set(reach) if reach.count(closure) == closure.bit_count())

    @cached_property
    def labels(self) -> list[str]:
        """Each edge as a counterexample prints it."""
        display = Display(self.instance)
        return [
            display.label(as_step(e.action, e.outcome), self.states[e.source]) for e in self.edges
        ]

    def count_orbits(self) -> int:
        """The number of states up to a renaming of identities, by brute force."""
        permutations = list(renamings(self.instance.sorts))
        seen = set()
        orbits = 0
        for state in self.states:
            if state_key(state) not in seen:
                orbits += 1
                seen |= {state_key(_renamed(state, p)) for p in permutations}
        return orbits


def _renamed(state: dict, permutation: dict) -> dict:
    return {name: renamed(value, permutation) for name, value in state.items()}
