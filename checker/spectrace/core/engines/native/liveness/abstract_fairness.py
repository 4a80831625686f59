"""Checks the liveness half of a refinement: that the fairness of the abstract spec is implemented.

../refinement.py shows that each step maps to an abstract step, or to none. This module looks for a
fair behaviour whose image is unfair. From some point on, such a behaviour never takes a step that
fulfils an abstract fairness condition, although that is enabled always (weak fairness) or
infinitely often (strong). So for each condition, the edges that fulfil it are left out, and
lassos.py searches the rest of the graph of the stored states for a fair cycle.

There are far fewer abstract states and steps than concrete ones, so the reference interpreter can
evaluate the fairness conditions once for each distinct one.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from operator import attrgetter
from typing import Any

import numpy as np

from spectrace.core.base.deadline import enforce_deadline
from spectrace.core.engines.liveness import conclude_liveness, mark_unfinished, remaining_limits
from spectrace.core.engines.native.kernels.liveness import graph_fields as g
from spectrace.core.engines.native.liveness.edges import LivenessGraph, TooManyPermutations
from spectrace.core.engines.native.liveness.graph import Array
from spectrace.core.engines.native.liveness.lassos import LassoFinder
from spectrace.core.engines.native.refinement import RefinementChecker, RefinementFunctions
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.native.traces import unpack_row
from spectrace.core.engines.refinement import report_refinement_violation, run_refinement_check
from spectrace.core.engines.results import Limits, Result, Trace
from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.semantics.liveness import FairnessCondition
from spectrace.core.spec.semantics.refinement import AbstractFairness
from spectrace.core.spec.typed.instance import BoundRefinement, Instance
from spectrace.core.spec.typed.symmetry import skip_symmetric


def check_abstract_fairness(
    exploration: Exploration, result: Result, limits: Limits | None
) -> Result:
    """Checks the fairness of the abstract specs after a search that found no violation.

    A fairness condition may refer to a single identity, so the states are needed without symmetry
    reduction, unless those in which behaviours end show that all conditions are met.
    """
    refinements = [
        refinement
        for refinement in exploration.instance.refinements
        if any(action.fair for action in refinement.abstract.actions)
    ]
    plain = exploration

    def check() -> Result:
        nonlocal plain
        if exploration.symmetry:
            if _ends_fairly(exploration, refinements):
                return conclude_liveness(result)
            plain = Exploration(exploration.instance, symmetry=False, deadlock=False)
        searched = result if plain is exploration else plain.run(remaining_limits(result, limits))
        if searched.stopped_by is not None:
            return mark_unfinished(result, searched.stopped_by)
        assert plain.search
        with enforce_deadline(plain.end), plain.search.halting():
            edges = LivenessGraph(plain)
            for refinement in refinements:
                trace = AbstractFairnessChecker(edges, refinement).counterexample()
                if trace is not None:
                    return report_refinement_violation(plain.instance, result, refinement, trace)
        return conclude_liveness(result)

    try:
        return run_refinement_check(exploration.instance.refinements, result, check)
    finally:
        if plain is not exploration:
            plain.close()


def _ends_fairly(exploration: Exploration, refinements: list[BoundRefinement]) -> bool:
    """Does every fair behaviour end in a state whose images enable no abstract fairness condition?

    A condition that is disabled from some point on is met, whether it is weak or strong. The
    mapping commutes with renamings, so one state of each orbit suffices.
    """
    assert exploration.search
    with enforce_deadline(exploration.end), exploration.search.halting():
        edges = LivenessGraph(exploration)
        with suppress(TooManyPermutations):
            ends = np.flatnonzero(edges.idle)
            return not LassoFinder(edges).has_fair_cycle and not any(
                any(map(AbstractFairness(each).possible, _map_states(edges, each, ends)[0]))
                for each in refinements
            )
    return False


def _map_states(
    edges: LivenessGraph, refinement: BoundRefinement, states: Array
) -> tuple[list[State], Array]:
    """Returns the distinct images of some stored states, and the index among them for each."""
    check = RefinementChecker(edges.exploration, refinement)
    images = check.images(edges.partition, RefinementFunctions(check), states)
    rows, indices = np.unique(images, axis=0, return_inverse=True)
    return [unpack_row(check.abstract.layout, row) for row in rows], indices.reshape(-1)


def _drop_symmetric(
    instance: Instance, conditions: Iterable[FairnessCondition]
) -> Iterator[FairnessCondition]:
    """The conditions up to renaming of identities: symmetric ones have the same verdict."""
    ordered = sorted(conditions, key=lambda condition: condition.order)
    return skip_symmetric(instance, ordered, key=attrgetter("process", "action", "strong", "given"))


class AbstractFairnessChecker:
    """Checks the fairness of one abstract spec.

    `states` has the distinct abstract states, and `image` the index among them for each stored
    state. Likewise, `pairs` has the distinct abstract steps, as source * len(states) + target, and
    `pair` the index among them for each edge.
    """

    def __init__(self, edges: LivenessGraph, refinement: BoundRefinement) -> None:
        self.edges = edges
        self.conditions = AbstractFairness(refinement)
        stored = np.arange(edges.count, dtype=np.int64)
        self.states, self.image = _map_states(edges, refinement, stored)
        sources = self.image[edges.sources]
        self.pairs, self.pair = np.unique(
            sources * len(self.states) + self.image[edges.targets], return_inverse=True
        )

    def counterexample(self) -> Trace | None:
        """A short fair behaviour that breaks a fairness condition of the abstract spec."""
        possible = [self.conditions.possible(s) for s in self.states]
        steps = [divmod(int(x), len(self.states)) for x in self.pairs]
        met = [
            self.conditions.met(self.states[a], self.states[b]) if a != b else frozenset()
            for a, b in steps
        ]
        conditions = frozenset[FairnessCondition]().union(*possible)
        for condition in _drop_symmetric(self.edges.instance, conditions):
            is_enabled = np.array([condition in enabled for enabled in possible])
            is_met = np.array([condition in fulfilled for fulfilled in met], bool)
            trace = self._find_lasso(condition, is_enabled, is_met)
            if trace is not None:
                return trace
        return None

    def _find_lasso(self, condition: FairnessCondition, possible: Any, met: Any) -> Trace | None:
        """A fair behaviour that violates an abstract fairness condition by never fulfilling it.

        possible: for each abstract state, whether the condition is enabled.
        met: for each abstract step, whether it fulfils the condition.
        """
        # To violate weak fairness, the cycle STAYS among the states that enable the condition. For
        # strong fairness it may go anywhere, but VISITS such a state.
        enabled = possible[self.image]
        stays = np.ones(len(enabled), bool) if condition.strong else enabled
        marks = (stays * (g.BEGINS | g.STAYS) | enabled * g.VISITS).astype(np.uint8)
        lasso = LassoFinder(self.edges).find(marks, left_out=met[self.pair])
        return lasso[1].trace(lasso[0]) if lasso else None
