"""Turns paths through the graph of the stored states into real behaviours, for liveness traces.

With symmetry, a stored state stands for all renamings of its *identities*, and each edge has the
permutation that made its target canonical. If a token passes from n1 to n2, the graph may show an
edge from "n1 has the token" to itself, with the permutation that swaps them. A path in the graph is
therefore no behaviour, and a cycle in it may need several laps to close.

A walk undoes these renamings. Its *position* is a stored state together with the real name of each
identity in it, and with the *case*: the values of the property's outer `forall`. lassos.py searches
for a cycle among positions, and `trace` replays the result. Without symmetry, a position is just a
state.

A *label* is an action with the values of its parameters, and determines the fairness condition that
a step fulfils. A *node* is a state with a case, as the kernels number them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace

import numpy as np

from spectrace.core.engines.native.liveness.edges import LivenessGraph
from spectrace.core.engines.native.liveness.graph import Array
from spectrace.core.engines.results import Trace
from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.semantics.lasso import CycleSearch, Lasso
from spectrace.core.spec.semantics.liveness import FairnessCondition
from spectrace.core.spec.typed.renaming import identities_in, rename_identities
from spectrace.core.spec.typed.symmetry import display_names
from spectrace.core.spec.typed.values import Id, Rec

# (state, the walk's name for each identity in it, case of the property)
Position = tuple[int, tuple[int, ...], int]


class GraphWalk:
    """Follows edges from one `Position` to the next.

    Positions are numbered in the order visited, and the methods take and return these numbers.

    targets: the target of each edge; -1 for one that the cycle must not take. Such a step still
        counts as enabled, and `steps` gives it the target None.
    moves: moves[perm, case] is the case after an edge with that permutation.
    """

    def __init__(self, edges: LivenessGraph, targets: Array, moves: Array) -> None:
        self.edges = edges
        self.targets = targets
        self.moves = moves
        self.cases = int(moves.shape[1])
        self.positions: list[Position] = []
        self.numbers: dict[Position, int] = {}
        self._cached_steps: dict[int, list[tuple[int | None, frozenset[FairnessCondition]]]] = {}
        self.conditions: dict[tuple[Rec, tuple[int, ...]], frozenset[FairnessCondition]] = {}
        self.states: dict[int, State] = {}
        self.inverses: dict[int, list[int]] = {}  # of permutations, by their numbers

    def number(self, position: Position) -> int:
        if position not in self.numbers:
            self.numbers[position] = len(self.positions)
            self.positions.append(position)
        return self.numbers[position]

    def begin(self, state: int, case: int) -> int:
        return self.number((state, tuple(range(len(self.edges.elements))), case))

    def after(self, n: int, edge: int) -> int:
        """The position to which an edge leads."""
        _, names, case = self.positions[n]
        target = int(self.edges.targets[edge])
        if not names:
            return self.number((target, names, case))
        perm = int(self.edges.edge_perms[edge])
        if perm not in self.inverses:
            self.inverses[perm] = np.argsort(self.edges.permutations[perm]).tolist()
        # An identity of the target has the real name of the one that was mapped to it.
        new_names = tuple([names[x] for x in self.inverses[perm]])
        return self.number((target, new_names, self.case_after(edge, case)))

    def case_after(self, edge: int, case: int) -> int:
        return int(self.moves[self.edges.edge_perms[edge], case]) if self.cases > 1 else case

    def case_before(self, edge: int, case: int) -> int:
        return next(x for x in range(self.cases) if self.case_after(edge, x) == case)

    def node_after(self, node: int, edge: int) -> int:
        """The node to which an edge leads from a node."""
        return int(self.edges.targets[edge]) * self.cases + self.case_after(edge, node % self.cases)

    def node(self, n: int) -> int:
        """The node number that the kernels use for a position."""
        state, _, case = self.positions[n]
        return state * self.cases + case

    def following(self, n: int) -> Iterator[int]:
        """The positions to which steps lead."""
        # the search for a cycle may take long, and Ctrl-C only sets a flag
        self.edges.search.check_halt(True)
        first, last = self.edges.ends[self.positions[n][0] :][:2].tolist()
        return (self.after(n, edge) for edge in range(first, last) if self.targets[edge] >= 0)

    def steps(self, n: int) -> list[tuple[int | None, frozenset[FairnessCondition]]]:
        """The steps from a position, each with the fairness conditions that it fulfils."""
        if n not in self._cached_steps:
            self.edges.search.check_halt(True)
            self._cached_steps[n] = list(dict.fromkeys(self._steps(n)))
        return self._cached_steps[n]

    def _steps(self, n: int) -> Iterator[tuple[int | None, frozenset[FairnessCondition]]]:
        state, names, _ = self.positions[n]
        for edge, label in self.edges.steps(state):
            target = None if self.targets[edge] < 0 else self.after(n, edge)
            yield target, self._conditions_met(label, names)

    def _conditions_met(
        self, label: Rec | None, names: tuple[int, ...]
    ) -> frozenset[FairnessCondition]:
        if label is None:
            return frozenset()
        if (label, names) not in self.conditions:
            self.conditions[label, names] = frozenset(
                [self.edges.condition(rename_identities(label, self._renaming(names)))]
            )
        return self.conditions[label, names]

    def _renaming(self, names: tuple[int, ...]) -> dict[Id, Id]:
        return {x: self.edges.elements[i] for x, i in zip(self.edges.elements, names, strict=True)}

    def state(self, n: int) -> State:
        """Returns the state at a position, with the real names of its identities."""
        state, names, _ = self.positions[n]
        if state not in self.states:
            self.states[state] = self.edges.state(state)
        renaming = self._renaming(names)
        if not renaming:
            return self.states[state]
        return {var: rename_identities(v, renaming) for var, v in self.states[state].items()}

    def same(self, a: int, b: int) -> bool:
        """Are the states at two positions equal?"""
        return a == b or (
            self.positions[a][0] == self.positions[b][0] and self.state(a) == self.state(b)
        )

    def search_cycle(self, zone: Array, visits: Callable[[int], bool], start: int) -> CycleSearch:
        """Prepares the search for a fair cycle from a position.

        It stays among the nodes that have the same number in `zone`, and must pass a position for
        which `visits` is true.
        """
        component = zone[self.node(start)]

        def is_inside(n: int) -> bool:
            return bool(zone[self.node(n)] == component)

        return CycleSearch(start, is_inside, visits, self.steps, self.following, self.same)

    def trace(self, lasso: Lasso) -> Trace:
        """The lasso replayed by the reference interpreter.

        Identities are renumbered in the order in which the steps mention them.
        """
        trace = self.edges.exploration.replay_lasso(lasso, self.state)
        if not self.edges.symmetric:
            return trace
        mentioned: list[Id] = []
        for step in trace:
            arguments = tuple(value for _, value in step.binders)
            mentioned += identities_in((arguments, step.received))
        names = display_names(self.edges.instance, trace.initial, mentioned)

        def renamed_condition(condition: FairnessCondition) -> FairnessCondition:
            return replace(condition, given=rename_identities(condition.given, names))

        fair = {renamed_condition(condition): reason for condition, reason in lasso.fair.items()}
        cycle = [
            (n, frozenset(map(renamed_condition, conditions_met)))
            for n, conditions_met in lasso.cycle
        ]
        renamed = Lasso(lasso.stem, cycle, fair)
        return self.edges.exploration.replay_lasso(
            renamed,
            lambda n: {var: rename_identities(v, names) for var, v in self.state(n).items()},
        )
