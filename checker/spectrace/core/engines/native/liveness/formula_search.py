"""Checks a temporal formula on a state graph, such as a PROPERTY of a TLA+ model.

A counterexample is a lasso: a path from an initial state, its stem, followed by a cycle. It has
to satisfy the assumption, which is usually the spec's fairness, and the negated formula. The search
has three steps:

1. The tableau (base/temporal/tableau.py) is an automaton for these lassos. It reads a stem one
   letter at a time, which is the set of atomic conditions that are true at a position. Each of
   its nodes has endings: conditions that the cycle must then satisfy.
2. product.py runs the tableau along the graph. That gives the states at which a cycle with each
   ending may begin, and shortest stems to them.
3. endings.py finds the cycles that satisfy an ending and pass such a state.

Of the lassos that are tried, the shortest is returned.

The negated formula is first split into *goals*, such as one for each value of a quantifier.
`prepare` lets several threads begin the searches for them. These share only caches, so each gives
what it would give alone.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import chain, islice

import numpy as np

from spectrace.core.base.temporal.formulas import TRUE, Atom, Formula
from spectrace.core.base.temporal.normal_form import conjoin, normalize, split_violations
from spectrace.core.base.temporal.tableau import Tableau
from spectrace.core.engines.native.kernels.liveness.graph_fields import Graph
from spectrace.core.engines.native.liveness.endings import EndingCycles, Regions
from spectrace.core.engines.native.liveness.graph import (
    NO_MOVES,
    NO_PERMS,
    Array,
    StateGraph,
    Truths,
)
from spectrace.core.engines.native.liveness.helpers import count_helpers, delegate, work_ahead
from spectrace.core.engines.native.liveness.product import Letters, Product, collect_letters
from spectrace.core.spec.semantics.lasso import Lasso, keep_shorter

Found = tuple[EndingCycles, Iterator[list[int]]]
"""The cycles with one ending, and the stems that lead to them."""


class FormulaSearch:
    """Checks formulas on the behaviours of a graph that satisfy `assumption`, such as fairness."""

    def __init__(self, graph: StateGraph, assumption: Formula = TRUE) -> None:
        self.graph = graph
        self.truths = Truths(graph)
        self.regions = Regions(self.truths)
        self.assumption = normalize(assumption)
        self._prepared: dict[Formula, Iterable[Found]] = {}

    def prepare(self, formulas: Iterable[Formula], threads: int, memory: int) -> None:
        """Does the first work of `find_counterexample` for these formulas, on several threads.

        It ends early if one is violated. After an exception, the work so far is still used.

        memory: the bytes that the further threads may take.
        """

        def has_no_lasso(goal: Formula) -> bool:
            rest = self._find_endings(goal)
            first = list(islice(rest, 1))
            self._prepared[goal] = chain(first, rest)
            return not first

        goals = dict.fromkeys(goal for formula in formulas for goal in self._list_goals(formula))
        helpers = count_helpers(threads, memory, self.truths.count, len(self.graph.targets))
        work_ahead(has_no_lasso, goals, helpers)

    def find_counterexample(self, formula: Formula) -> Lasso | None:
        """A short lasso that satisfies the assumption and violates the formula, if there is one.

        Raises FormulaTooLarge, MemoryLimitExceeded.
        """
        best = None
        for goal in self._list_goals(formula):
            for cycles, stems in self._prepared.pop(goal, None) or self._find_endings(goal):
                best = keep_shorter(best, stems, cycles.search_from)
        return best

    def is_violated(self, formula: Formula) -> bool:
        """Is there a counterexample? It builds no lasso, and tries stuttering before cycles."""
        goals = self._list_goals(formula)
        searches = (self._find_endings(goal, quick) for quick in (True, False) for goal in goals)
        return any(next(search, None) for search in searches)

    def _list_goals(self, formula: Formula) -> list[Formula]:
        return [conjoin([each, self.assumption]) for each in split_violations(formula)]

    def _find_endings(self, formula: Formula, only_stutters: bool = False) -> Iterator[Found]:
        """The cycles of the lassos that satisfy a formula in normal form, with their stems."""
        graph = self.graph
        tableau = Tableau(formula)
        first_letters = collect_letters(
            tableau.initial_atoms,
            len(graph.initial),
            lambda atom: self.truths.in_states(atom, graph.initial),
        )
        edges = Graph(graph.ends, graph.targets, NO_PERMS, NO_MOVES)
        letters = self._collect_stem_letters(tableau)
        product = Product(tableau, edges, graph.initial, first_letters, letters)
        for ending, nodes in delegate(tableau.endings).items():
            cycles = EndingCycles(self.regions, ending, product.reached(nodes), only_stutters)
            if cycles.is_start.any():
                yield cycles, product.stems(nodes, cycles.is_start)

    def _collect_stem_letters(self, tableau: Tableau) -> Letters:
        """Returns the letter of each state, or of each edge if some atom is about steps."""
        truths = self.truths
        atoms = tableau.stem_atoms
        if not any(atom.is_action for atom in atoms):
            states = np.arange(truths.count, dtype=np.int32)
            return collect_letters(atoms, len(states), lambda atom: truths.in_states(atom, states))
        inside = np.flatnonzero(self.graph.targets >= 0)

        def on_all_edges(atom: Atom) -> Array:
            values = np.zeros(len(self.graph.targets), bool)
            values[inside] = truths.on_edges(atom, inside)
            return values

        return collect_letters(atoms, len(self.graph.targets), on_all_edges)
