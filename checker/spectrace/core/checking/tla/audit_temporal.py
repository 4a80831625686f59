"""Decides in plain Python whether a state graph has a fair behaviour that violates a formula.

This is a second opinion on a `holds` for the temporal properties of a TLA+ model (temporal.py). It
shares the tableau (base/temporal/tableau.py) with the native search for fair cycles, and nothing
else.

A counterexample is a *stem*, a path from an initial state, followed by a cycle. The tableau is an
automaton for the negated formula and the fairness. It reads the stem, and gives each of its nodes
some *endings*, which are conditions on the cycle:

    stay     a condition that is true throughout the cycle
    visits   conditions that are each true somewhere in it
    pairs    strong fairness conditions: each is taken somewhere, or enabled nowhere

`_find_stems` explores the product of graph and tableau. `_has_cycle` looks for a strongly connected
component of the edges that satisfy `stay`, which has all `visits`. If the component enables a pair
that it never takes, the enabling states are removed, and the rest is searched again.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import cache

from spectrace.core.base.graphs import reachable_from, strong_components
from spectrace.core.base.meter import Meter
from spectrace.core.base.temporal.evaluation import holds_on_lasso
from spectrace.core.base.temporal.formulas import Atom, Formula
from spectrace.core.base.temporal.normal_form import conjoin, normalize, split_violations
from spectrace.core.base.temporal.tableau import Ending, Letter, Tableau

UNITS_PER_EDGE = 4  # the work of following one, or of evaluating a proposition on it

Edge = tuple[int, int]  # the source and the target; equal for a stuttering step


class BehaviourSearch:
    """Looks for behaviours in a graph whose states can all stutter.

    targets: the successors of each state.
    truth: the value of an atom on an edge. That of a state atom is its value in the source.
    """

    def __init__(
        self,
        initial: Sequence[int],
        targets: Sequence[Sequence[int]],
        truth: Callable[[Atom, Edge], bool],
        meter: Meter,
    ) -> None:
        self._initial = initial
        self._edges = [[(n, target) for target in (n, *row)] for n, row in enumerate(targets)]
        self._cached_truth = cache(truth)
        self._meter = meter

    def is_violated(self, formula: Formula, fairness: Formula) -> bool:
        """Does a behaviour that satisfies `fairness` violate the formula?"""
        for violation in split_violations(formula):
            tableau = Tableau(conjoin([violation, normalize(fairness)]))
            pairs = self._find_stems(tableau)
            for ending, nodes in tableau.endings().items():
                entries = {state for node, state in pairs if node in nodes}
                if self._has_cycle(ending, entries):
                    return True
        return False

    def evaluate_everywhere(self, atoms: set[Atom]) -> None:
        """Evaluates the atoms on the whole graph, so that any evaluation error is raised."""
        for atom in atoms:
            for edges in self._edges:
                for edge in edges if atom.is_action else edges[:1]:
                    self._truth(atom, edge)

    def _find_stems(self, tableau: Tableau) -> set[tuple[int, int]]:
        """Returns the reachable pairs (node of the tableau, state), in which a stem can end."""

        def read(atoms: Sequence[Atom], edge: Edge) -> Letter:
            return frozenset(atom for atom in atoms if self._truth(atom, edge))

        def list_following(pair: tuple[int, int]) -> list[tuple[int, int]]:
            node, state = pair
            self._meter.spend(UNITS_PER_EDGE * len(self._edges[state]))
            return [
                (following, edge[1])
                for edge in self._edges[state]
                for following in tableau.step(node, read(tableau.stem_atoms, edge))
            ]

        starts = [
            (node, state)
            for state in self._initial
            for node in tableau.start(read(tableau.initial_atoms, (state, state)))
        ]
        return reachable_from(starts, list_following)

    def _has_cycle(self, ending: Ending, entries: set[int]) -> bool:
        """Does a cycle through one of the entries satisfy the ending?"""
        targets = [[e[1] for e in edges if self._holds(ending.stay, e)] for edges in self._edges]
        todo = [set(range(len(targets)))]
        while todo:
            for part in strong_components(todo.pop(), targets.__getitem__):
                inner = [(n, target) for n in part for target in targets[n] if target in part]
                if not (inner and part & entries):
                    continue
                if not all(self._holds_on_some(visit, inner) for visit in ending.visits):
                    continue
                untaken = [p for p in ending.pairs if not self._holds_on_some(p.taken, inner)]
                unfair = {n for n in part for p in untaken if self._truth(p.enabled, (n, n))}
                if not unfair:
                    return True
                todo.append(part - unfair)
        return False

    def _holds_on_some(self, proposition: Formula, edges: Sequence[Edge]) -> bool:
        return any(self._holds(proposition, edge) for edge in edges)

    def _holds(self, proposition: Formula, edge: Edge) -> bool:
        self._meter.spend(UNITS_PER_EDGE)
        return holds_on_lasso(proposition, 1, 0, lambda atom, _: self._truth(atom, edge))

    def _truth(self, atom: Atom, edge: Edge) -> bool:
        source, target = edge
        if not atom.is_action:
            return self._cached_truth(atom, (source, source))
        return source != target and self._cached_truth(atom, edge)
