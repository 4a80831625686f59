"""Decides liveness on the diagram of the reachable states.

Most steps of a bounded protocol lie on no cycle: they raise a term, use up a budget, or add a
message to a set. Without them further ones lose their way back, such as the handler of a message
that nobody sends any more. Often none is left, and then a fair behaviour ends *at rest*, where no
fair step is enabled. The steps that remain get the fixed point of Emerson and Lei.

internals/symbolic-liveness.md has the argument, and numbers the rules.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable
from itertools import product
from typing import NamedTuple

from spectrace.core.engines.native.kernels.diagrams import diagram_fields as d
from spectrace.core.engines.symbolic.conditions import Conditions
from spectrace.core.engines.symbolic.graph import BACKWARDS, GUARD, Graph, Step
from spectrace.core.spec.semantics.liveness import SHAPES, Env, FairnessCondition
from spectrace.core.spec.typed.model import Temporal


class Hull(NamedTuple):
    """States and steps among which all fair cycles of interest lie."""

    states: int
    steps: list[Step]


class Violation(NamedTuple):
    """The sets of a `LassoShape`. All of the hull can be reached from `begins` within `stays`."""

    begins: int
    stays: int
    visits: int
    hull: Hull


def group_by_condition(steps: list[Step]) -> dict[FairnessCondition, list[Step]]:
    groups = defaultdict(list)
    for step in steps:
        for condition in step.conditions:
            groups[condition].append(step)
    return groups


class Cycles:
    """The fair cycles of a graph. `enabled` has the patterns of each fairness condition."""

    def __init__(self, graph: Graph, conditions: Conditions) -> None:
        self.graph = graph
        self.forest = graph.forest
        self.conditions = conditions
        self._fair = group_by_condition(graph.steps + graph.cut)
        self.enabled = {x: graph.unite(steps, GUARD) for x, steps in self._fair.items()}
        self._candidates = self._prune(graph.states, graph.steps)

    def _prune(self, states: int, steps: list[Step]) -> Hull:
        """Applies rules 1 and 2, which need no search."""
        graph = self.graph
        before = d.EMPTY
        while states and states != before:
            before = states
            steps = graph.keep_cyclic(steps, states)
            moving = {cell for x in steps for cell, own in x.moves.items() if graph.changes(own)}
            repeated = group_by_condition(steps)
            owed = []
            for condition, own in self._fair.items():
                if condition not in repeated:
                    stable = [x for x in own if condition.strong or moving.isdisjoint(x.moves)]
                    is_whole = len(stable) == len(own)
                    owed.append(self.enabled[condition] if is_whole else graph.unite(stable, GUARD))
            states = self.forest.reject(states, self.forest.unite_all(owed))
        return Hull(states, steps)

    def _narrow(self, hull: Hull, within: int, visits: int) -> Hull:
        """Keeps the fair cycles `within` some states that meet `visits`, or else nothing."""
        graph, forest = self.graph, self.forest
        states, steps = forest.intersect(hull.states, within), hull.steps
        before = d.EMPTY
        while states and states != before:
            before = states
            states, steps = self._prune(states, steps)
            chain = graph.make_chain(steps)
            taken = group_by_condition(steps)
            states = graph.reach(forest.intersect(states, visits), chain, states)
            for condition, enabled in self.enabled.items():
                disabled = forest.reject(states, enabled)
                if disabled != states:
                    met = graph.follow(states, graph.unite(taken[condition]), states)
                    start = met if condition.strong else forest.unite(met, disabled)
                    states = forest.unite(disabled, graph.reach(start, chain, states))
        return Hull(states, steps)

    def find_violation(self, prop: Temporal, env: Env) -> Violation | None:
        """env: one case of the property's outer `forall`."""
        graph = self.graph
        shape = SHAPES[prop.kind]
        first, then = (
            self.conditions.reader.rewrite(e or prop.first) for e in (prop.first, prop.then)
        )

        def select(test: Callable[[bool, bool], bool], states: int) -> int:
            parts = []
            for p, q in product((False, True), repeat=2):
                own = states if test(p, q) else d.EMPTY
                if not test(not p, q):  # a condition is evaluated only if it matters
                    own = self.conditions.select(first, env, own, p)
                if not test(p, not q):
                    own = self.conditions.select(then, env, own, q)
                parts.append(own)
            return self.forest.unite_all(parts)

        candidates = select(shape.stays, self._candidates.states)
        visits = select(shape.visits, candidates)
        hull = self._narrow(self._candidates, candidates, visits)
        if not hull.states:
            return None
        stays = select(shape.stays, graph.states)
        begins = select(shape.begins, graph.search.initial if shape.initially else stays)
        found = self._narrow(hull, begins, visits)  # this often saves the search of the whole graph
        if not found.states:
            reached = graph.reach(begins, graph.make_chain(graph.steps), stays)
            found = self._narrow(hull, reached, visits)
        return Violation(begins, stays, visits, found) if found.states else None


def find_unrecoverable(graph: Graph, goals: int) -> int:
    """The states from which only faults, or no steps at all, lead to a goal or beyond the bound."""

    def drop_faults(steps: list[Step]) -> list[Step]:
        return [step for step in steps if step.run.action.is_own]

    forest = graph.forest
    leaving = forest.select(graph.states, graph.unite(drop_faults(graph.cut), GUARD))
    chain = graph.make_chain(drop_faults(graph.steps), BACKWARDS)
    recovering = graph.reach(forest.unite(goals, leaving), chain, graph.states)
    return forest.subtract(graph.states, recovering)
