"""The search of `check` for a TLA+ model, extended to record the state graph for `weaken`.

`weaken` checks mutants, that is, copies of the model with one small edit. If a mutant violates no
property, tla_trials.py compares its `Graph` with the original's, to tell a change that allows new
behaviour from one without any effect.

The search of the original numbers its states. That of a mutant looks its states up in the same
table, and gives -1 to each that is missing. The compiled engine stores a state as a *row* of words
with ids for values, and each search has its own ids. So rows are decoded, and states are compared
as the reference evaluator (the Python interpreter of TLA+) has them, up to the SYMMETRY and the
VIEW.

There are two hooks, one for each engine: `GraphSearch._record` for the Python search, and
`_GraphExploration.run` for the compiled one. Neither engine hands over its edges, so they are
recomputed from the states, lazily: they are needed only if the mutant has no new state.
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
        """The steps other than stuttering. Empty if there are states that the original lacks."""
        self.path_to_new: list[State] = []
        """A shortest behaviour that ends in a state which the original lacks."""

    def number(self, state: State) -> int:
        """Returns the number of a state in the original's graph; -1 if the original lacks it."""
        if self.original:
            return self.numbers.get(self.key(state), -1)
        return self.numbers.setdefault(self.key(state), len(self.numbers))

    def fill(
        self, states: list[int], edges: Iterable[Edge], find_path: Callable[[int], list[State]]
    ) -> None:
        """Records the result of a complete search.

        states: the numbers of the states, in the order of the search.
        edges: consumed only if they are needed.
        find_path: returns the behaviour that leads to the state at a position in `states`.
        """
        self.states = set(states)
        if -1 in self.states:
            self.path_to_new = find_path(states.index(-1))
        else:
            self.edges = {(source, target) for source, target in edges if source != target}


class GraphSearch(ModelSearch):
    """A search that fills `graph`, if that is set and all states are found, with either engine."""

    graph: Graph | None = None

    @contextmanager
    def _open_exploration(self) -> Iterator[TlaExploration]:
        exploration = _GraphExploration(self.model, self.evaluator, self.model.check_deadlock)
        exploration.graph = self.graph
        yield exploration

    def _record(self, conclusion: TlaConclusion, found: TlaSearchResult) -> None:
        """Fills `graph` from the result of the Python search."""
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
        # The edges evaluate the actions once more, so `rehearse` keeps them from printing again.
        with rehearse(self.evaluator):
            graph.fill(list(map(graph.number, found.states)), edges, find_path)


class _GraphExploration(TlaExploration):
    """The compiled engine's search, which fills `graph` after a complete run without a failure."""

    # The search may not restart with variables stored in parts: that compiles each mutant twice.
    may_split = False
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
            # Only the first `key_words` words identify a state; 0 means all of them.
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
