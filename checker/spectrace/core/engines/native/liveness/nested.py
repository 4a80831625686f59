"""Finds counterexamples to the temporal formulas of a spec that are nested beyond the simple forms.

A counterexample is a lasso: a path, its stem, followed by a fair cycle. A simple form such as
`P leads_to Q` needs only marks on the states (lassos.py). A nested one needs the tableau of its
negation (base/temporal/tableau.py), an automaton that reads the stem. Each of its nodes has
endings, which say what the cycle must do: `stay` where one proposition is true, and pass each of
the `visits`.

product.py runs the tableau along the graph. That gives the entries, at which a cycle with an
ending may begin, and the stems to them. The cycles are then found as for the simple forms, since
that code follows the fairness of actions and the outer `forall` through the renamings of a
symmetric graph. A node of the graph is a state with a valuation (`case`) of that `forall`.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

import numpy as np

from spectrace.core.base.temporal.formulas import And, Atom, Formula
from spectrace.core.base.temporal.normal_form import is_shown_by_prefix, split_violations
from spectrace.core.base.temporal.tableau import Ending, Tableau
from spectrace.core.engines.native.kernels.fields import NO_PARENT
from spectrace.core.engines.native.kernels.liveness import graph_fields as g
from spectrace.core.engines.native.liveness.graph import Array, evaluate_in_bulk
from spectrace.core.engines.native.liveness.helpers import delegate
from spectrace.core.engines.native.liveness.lassos import LassoFinder
from spectrace.core.engines.native.liveness.product import Product, collect_letters
from spectrace.core.engines.native.liveness.walk import GraphWalk
from spectrace.core.spec.semantics.formulas import require_visits, without_visits
from spectrace.core.spec.semantics.lasso import CycleSearch, Lasso, keep_shorter


class NestedSearch:
    """Checks a nested formula for one group of valuations, which symmetry maps to each other.

    moves: moves[perm, case] is the case after an edge with that permutation.
    truth: gives the values of an atom, a condition on states in the formula, in all nodes.
    """

    def __init__(self, finder: LassoFinder, moves: Array, truth: Callable[[Atom], Array]) -> None:
        self.finder = finder
        self.edges = finder.edges
        self.moves = moves
        self.truth = truth
        self.walk = GraphWalk(self.edges, self.edges.targets, moves)
        self.nodes = np.arange(self.edges.count * self.walk.cases, dtype=np.int32)

    def find(self, formula: Formula) -> tuple[Lasso, GraphWalk] | None:
        """A short fair lasso that violates the formula, if there is one."""
        best = None
        for violation in split_violations(formula):
            tableau = Tableau(violation)
            product = self._explore(tableau)
            endings = delegate(tableau.endings).items()
            # A violation of safety stays one if the behaviour stops after it. So unless it can do
            # that somewhere, fairly or not, there is none, and no cycles are needed.
            if is_shown_by_prefix(violation) and not any(
                (product.reached(nodes) & self._evaluate(And((ending.stay, *ending.visits)))).any()
                for ending, nodes in endings
            ):
                continue
            for ending, tableau_nodes in endings:
                best = self._improve(best, product, ending, tableau_nodes)
        return None if best is None else (without_visits(best), self.walk)

    def _explore(self, tableau: Tableau) -> Product:
        edges = self.edges
        initial = np.flatnonzero(np.repeat(edges.parents == NO_PARENT, self.walk.cases))
        return Product(
            tableau,
            edges.make_graph(edges.targets, self.moves),
            initial,
            collect_letters(tableau.initial_atoms, len(initial), lambda a: self.truth(a)[initial]),
            collect_letters(tableau.stem_atoms, len(self.nodes), self.truth),
            edges.reserve_memory,
        )

    def _evaluate(self, proposition: Formula) -> Array:
        return evaluate_in_bulk(proposition, self.nodes, lambda a, nodes: self.truth(a)[nodes])

    def _improve(
        self, best: Lasso | None, product: Product, ending: Ending, tableau_nodes: list[int]
    ) -> Lasso | None:
        """Returns the shorter of `best` and the lassos with this ending.

        The ending has no `pairs`: those stand for strong fairness, which is not part of a spec's
        formula.
        """
        delegate(self.edges.search.check_halt, True)
        stays = self._evaluate(ending.stay)
        is_entry = product.reached(tableau_nodes) & stays
        if not is_entry.any():
            return best
        visits = [self._evaluate(visit) for visit in ending.visits]
        if not all((visit & stays).any() for visit in visits):
            return best
        # `mark_fair` keeps the fair components that have a node marked VISITS, here an entry.
        marks = np.where(is_entry, g.VISITS, np.uint8(0))
        zone = np.where(stays, np.int32(1), np.int32(-1))
        self.finder.mark_fair(marks, zone, self.edges.targets, self.moves)
        # Each fair component has a zone of its own, and must contain every visit. A behaviour may
        # instead stop at an entry without a fair step, if all visits are true there.
        is_recurrent = marks & g.RECURRENT != 0
        can_stop = np.repeat(self.edges.idle, self.walk.cases) != 0
        for visit in visits:
            is_recurrent &= np.isin(zone, zone[is_recurrent & visit])
            can_stop &= visit
        is_start = is_entry & (is_recurrent | can_stop)
        if not is_start.any():
            return best
        paths = product.stems(tableau_nodes, is_start)
        stems = (self.finder.follow(path, self.walk) for path in paths)
        return delegate(keep_shorter, best, stems, partial(self._search_cycle, zone, visits))

    def _search_cycle(self, zone: Array, visits: list[Array], start: int) -> CycleSearch:
        def is_marked(marked: Array, position: int) -> bool:
            return bool(marked[self.walk.node(position)])

        search = self.walk.search_cycle(zone, lambda _: True, start)
        return require_visits(search, [partial(is_marked, visit) for visit in visits])
