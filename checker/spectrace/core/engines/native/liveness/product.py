"""Finds the paths of a state graph that the tableau of a temporal formula can follow.

A counterexample to such a formula is a path, its stem, followed by a cycle. The tableau
(base/temporal/tableau.py) is an automaton that reads the stem, one letter at a time: the set of
the formula's atomic conditions (atoms) that are true in a state or on an edge. The tableau node
that it reaches says what the cycle must satisfy.

`Product` searches the pairs of a graph node and a tableau node breadth first
(../kernels/liveness/product.py). nested.py and formula_search.py ask it where a cycle may begin,
and for shortest stems to there. A graph node is a state, for a spec together with values for the
property's outer `forall`. With `count` of them, a pair has the number tableau_node * count + node.

Only a violation needs stems. For a small tableau, a pass with a mask of its nodes for each state
tells where a cycle may begin (../kernels/liveness/passes.py), and the pairs are searched on demand.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

import numpy as np

from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.base.temporal.formulas import Atom
from spectrace.core.base.temporal.tableau import Letter, Tableau
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.kernels.liveness.graph_fields import Graph
from spectrace.core.engines.native.liveness.graph import Array
from spectrace.core.engines.native.liveness.helpers import delegate

PASSES = get_kernels("liveness/passes")
PRODUCT_KERNELS = get_kernels("liveness/product")

MAX_PAIRS = 2**31 - 1  # pairs are numbered with 32 bits
PAIR_BYTES = 8
MASK_NODES = 8  # of a tableau whose sets of nodes fit into a byte
MASK_LETTERS = 1 << 10
MASK_BYTES = 6  # for each node of the graph


class Letters(NamedTuple):
    """The values of some atoms in many places."""

    numbers: Array
    """The number of each place's letter."""
    alphabet: list[Letter]
    """The letters that occur."""


def collect_letters(atoms: Sequence[Atom], count: int, truth: Callable[[Atom], Array]) -> Letters:
    """The letters of `count` places. `truth` gives the values of an atom in all of them."""
    numbers = np.zeros(count, np.int32)
    alphabet: list[Letter] = [frozenset()]
    for atom in atoms:
        # Each letter splits into one without the atom and one with it. Only those that occur are
        # kept and numbered again, so the alphabet does not grow to all subsets.
        numbers += numbers
        numbers += truth(atom)
        occurs = np.zeros(2 * len(alphabet), bool)
        occurs[numbers] = True
        if not occurs.all():
            numbers = (np.cumsum(occurs, dtype=np.int32) - 1).take(numbers)
        extended = [letter for old in alphabet for letter in (old, old | {atom})]
        alphabet = [extended[number] for number in np.flatnonzero(occurs)]
    return Letters(numbers, alphabet)


class Product:
    """The reachable pairs of a node of the graph and a node of the tableau.

    initial: the initial nodes of the graph.
    first_letters: theirs, over the tableau's `initial_atoms`.
    letters: over its `stem_atoms`; of each edge if one of them is an action, else of each node.
    reserve_memory: called with the bytes that are needed.
    """

    def __init__(
        self,
        tableau: Tableau,
        edges: Graph,
        initial: Array,
        first_letters: Letters,
        letters: Letters,
        reserve_memory: Callable[[int], None] = lambda _: None,
    ) -> None:
        self.count = (len(edges.ends) - 1) * edges.moves.shape[1]
        starts = delegate(lambda: list(map(tableau.start, first_letters.alphabet)))
        self._starts = [
            (node, initial[first_letters.numbers == number])
            for number, nodes in enumerate(starts)
            for node in nodes
        ]
        self._steps = delegate(_tabulate, tableau, letters.alphabet)
        self._edges = edges
        self._letters = letters.numbers, any(atom.is_action for atom in tableau.stem_atoms)
        self._size = len(tableau.nodes) * self.count
        self._reserve_memory = reserve_memory
        self._searched: tuple[Array, Array] | None = None
        is_small = len(tableau.nodes) <= MASK_NODES and len(letters.alphabet) <= MASK_LETTERS
        self._masks = self._spread_masks() if is_small and edges.moves.shape[1] == 1 else None

    def _spread_masks(self) -> Array:
        """For each node of the graph, a bit for each tableau node with which it is reached."""
        self._reserve_memory(MASK_BYTES * self.count)
        rows, successors = self._steps
        following = np.zeros((rows.shape[1] - 1, 1 << len(rows)), np.uint8)
        for node, bounds in enumerate(rows.tolist()):
            own = [np.bitwise_or.reduce(1 << successors[a:b]) for a, b in pairwise(bounds)]
            lower = following[:, : 1 << node]
            following[:, 1 << node : 2 << node] = lower | np.array(own, np.uint8)[:, None]
        masks, is_waiting = np.zeros((2, self.count), np.uint8)
        for node, states in self._starts:
            masks[states] |= 1 << node
        graph = self._edges.ends, self._edges.targets, *self._letters
        PASSES.spread_nodes(*graph, following, masks, is_waiting, np.empty(self.count, np.int32))
        result: Array = masks
        return result

    def _search(self) -> tuple[Array, Array]:
        """Returns the reached pairs in breadth-first order, and an entry for each of all pairs.

        That is its predecessor + 1, -1 if it is initial, or 0 if it is not reached.
        """
        if self._searched:
            return self._searched
        if self._size > MAX_PAIRS:
            raise MemoryLimitExceeded
        self._reserve_memory(PAIR_BYTES * self._size)
        before = np.zeros(self._size, np.int32)
        for node, states in self._starts:
            before[node * self.count + states] = -1
        first_pairs = np.flatnonzero(before)
        queue = np.empty(self._size, np.int32)
        queue[: len(first_pairs)] = first_pairs
        reached = PRODUCT_KERNELS.explore_product(
            self._edges, *self._letters, *self._steps, before, queue, len(first_pairs)
        )
        self._searched = queue[:reached], before
        return self._searched

    def reached(self, tableau_nodes: Sequence[int]) -> Array:
        """For each node of the graph, whether it is reached with one of these tableau nodes."""
        if self._masks is not None:
            return (self._masks & sum(1 << node for node in set(tableau_nodes))).astype(bool)
        _, before = self._search()
        is_reached = np.zeros(self.count, bool)
        for node in tableau_nodes:
            is_reached |= before[node * self.count : (node + 1) * self.count] != 0
        return is_reached

    def stems(self, tableau_nodes: Sequence[int], is_goal: Array) -> Iterator[list[int]]:
        """A shortest path to each goal that ends in one of these tableau nodes, nearest first."""
        pairs, before = self._search()
        is_end = is_goal[pairs % self.count]
        is_end &= np.isin(pairs // self.count, tableau_nodes)
        seen = set()
        for end in pairs[is_end]:
            pair = int(end)
            if pair % self.count in seen:
                continue
            seen.add(pair % self.count)
            path = [pair % self.count]
            while before[pair] > 0:
                pair = int(before[pair]) - 1
                path.append(pair % self.count)
            yield path[::-1]


def _tabulate(tableau: Tableau, alphabet: list[Letter]) -> tuple[Array, Array]:
    """Completes a tableau, and returns its steps as `explore_product` takes them."""
    rows = []
    successors: list[int] = []
    for node, _ in enumerate(tableau.nodes):  # `step` appends to this list
        rows.append(len(successors))
        for letter in alphabet:
            successors += tableau.step(node, letter)
            rows.append(len(successors))
    return np.array(rows, np.int64).reshape(-1, len(alphabet) + 1), np.array(successors, np.int32)
