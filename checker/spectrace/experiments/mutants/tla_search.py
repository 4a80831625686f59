"""The search of `check` for a TLA+ model, which also keeps the states and steps that it has found.

A mutant that no property notices is compared with the original, to tell a change that allows new
behaviour from one without any effect. Each search has its own ids for values, so states are
compared as the reference evaluator has them, up to the SYMMETRY and the VIEW.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator
from contextlib import contextmanager
from typing import Any

from spectrace.core.checking.tla.conclusion import TlaConclusion
from spectrace.core.checking.tla.search import ModelSearch
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.native.tla.run import TlaExploration, TlaOutcome
from spectrace.core.engines.python.tla import TlaSearchResult
from spectrace.core.tla.replay import rehearse
from spectrace.core.tla.semantics.values import State

Edge = tuple[int, int]


class Graph:
    """The states and steps of a model. Those of a mutant are kept only as far as they matter.

    key: what identifies a state.
    original: for a mutant, the graph of the unchanged model, whose numbers its states get.
    """

    def __init__(self, key: Callable[[State], Hashable], original: Graph | None = None) -> None:
        self.key = key
        self.original = original
        self.numbers: dict[Hashable, int] = original.numbers if original else {}
        self.states: set[int] = set()
        self.edges: set[Edge] = set()
        """Without stuttering steps, and only if the states are those of the original."""
        self.path_to_new: list[State] = []
        """A shortest behaviour that ends in a state which the original lacks."""

    def number(self, state: State) -> int:
        """The number of a state in the original; -1 if that lacks it."""
        if self.original:
            return self.numbers.get(self.key(state), -1)
        return self.numbers.setdefault(self.key(state), len(self.numbers))

    def fill(
        self, states: list[int], edges: Iterable[Edge], find_path: Callable[[int], list[State]]
    ) -> None:
        """states: in the order of the search. find_path: takes a position in that order."""
        self.states = set(states)
        if -1 in self.states:
            self.path_to_new = find_path(states.index(-1))
        elif self.original is None or self.states == self.original.states:
            self.edges = {(source, target) for source, target in edges if source != target}


class GraphSearch(ModelSearch):
    """Fills `graph`, if that is set and the search finds all states, with either engine."""

    graph: Graph | None = None

    @contextmanager
    def _open_exploration(self) -> Iterator[TlaExploration]:
        exploration = _GraphExploration(self.model, self.evaluator, self.model.check_deadlock)
        exploration.graph = self.graph
        yield exploration

    def _record(self, conclusion: TlaConclusion, found: TlaSearchResult) -> None:
        super()._record(conclusion, found)
        graph = self.graph
        if graph is None or found.outcome != "complete":
            return

        def find_path(position: int) -> list[State]:
            path = []
            while position >= 0:
                path.append(found.states[position])
                position = found.parents[position]
            return path[::-1]

        edges = (
            (graph.number(state), graph.number(step.state))
            for state, level in zip(found.states, found.list_levels(), strict=True)
            for step in self.inspector.list_steps(state, level)
            if self.inspector.allows_step(state, step.state, level)
        )
        with rehearse(self.evaluator):
            graph.fill(list(map(graph.number, found.states)), edges, find_path)


class _GraphExploration(TlaExploration):
    may_split = False  # that would compile each mutant twice
    graph: Graph | None = None

    def run(self, *arguments: Any, **keywords: Any) -> TlaOutcome:
        outcome = super().run(*arguments, **keywords)
        if self.graph and not (outcome.kind or outcome.search.stopped_by):
            with rehearse(self.evaluator):
                self._fill(self.graph)
        return outcome

    def _fill(self, graph: Graph) -> None:
        machine, search = self.machine, self.search
        assert search
        rows = [row for block in search.states() for row in block.copy()]
        numbers: dict[bytes, int] = {}

        def number(row: Rows) -> int:
            key = row[: machine.key_words or None].tobytes()
            if key not in numbers:
                numbers[key] = graph.number(machine.decode_row(row))
            return numbers[key]

        def list_edges() -> Iterator[Edge]:
            with machine.borrow() as context:
                for source, row in zip(states, rows, strict=True):
                    targets = self.expand_row(row, context)
                    yield from ((source, number(x)) for x in (() if targets is None else targets))

        states = list(map(number, rows))
        graph.fill(states, list_edges(), lambda n: list(map(machine.decode_row, search.path(n))))
