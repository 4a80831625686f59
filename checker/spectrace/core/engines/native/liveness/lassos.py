"""Finds fair lassos in the state graph: a path to a state, and a fair cycle from there.

A behaviour of a finite graph ends in one strongly connected component. If a cycle through all of a
component is not fair, because a weakly fair action is always enabled and never taken, no cycle in
it is. For a strongly fair action that is never taken, a smaller cycle may avoid the states that
enable it. So `mark_fair` removes those, and finds the components of the rest, until nothing
changes.

The property comes as marks on the nodes, which are states paired with a valuation (`case`) of its
`forall`. A counterexample to "P leads to Q" BEGINS where P holds, and STAYS where Q does not. The
search adds RECURRENT for the nodes of fair components, and STOPS for those in which no fair action
is enabled, so that a behaviour may stutter there. The stem is the path to such a node.

The cycle of a counterexample must also pass a node marked VISITS. The `zone` of a node numbers the
subgraph that it is still searched in; in the end, each fair component has a negative zone of its
own. With symmetry, edges rename identities: `moves` says how that changes the valuation, and
`GraphWalk` (walk.py) turns a path into a real behaviour. The loops are in
../kernels/liveness/cycles.py.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property, partial
from itertools import pairwise

import numpy as np

from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.engines.native.kernels.fields import NO_PARENT
from spectrace.core.engines.native.kernels.liveness import graph_fields as g
from spectrace.core.engines.native.kernels.liveness.graph_fields import (
    Classes,
    Components,
    Stack,
    Steps,
)
from spectrace.core.engines.native.liveness.edge_collector import CYCLE_KERNELS
from spectrace.core.engines.native.liveness.edges import LivenessGraph
from spectrace.core.engines.native.liveness.graph import MAX_NODES, NO_MOVES, Array
from spectrace.core.engines.native.liveness.helpers import delegate
from spectrace.core.engines.native.liveness.walk import GraphWalk
from spectrace.core.engines.native.searching.memory import Region, is_paging
from spectrace.core.spec.semantics.lasso import (
    MAX_EXHAUSTIVE_STEPS,
    Lasso,
    find_shortest_lasso,
)
from spectrace.core.spec.typed.renaming import find_orbits

NODE_BYTES = 40  # approximate memory per node


class LassoFinder:
    """Finds fair lassos in a `LivenessGraph` (edges.py), for one set of marks at a time.

    Workers (helpers.py) may share it.
    """

    def __init__(self, edges: LivenessGraph) -> None:
        self.edges = edges
        self.search = edges.search

    def find(
        self,
        marks: Array,
        moves: Array = NO_MOVES,
        left_out: Array | None = None,
        may_begin_in_cycle: bool = False,
    ) -> tuple[Lasso, GraphWalk] | None:
        """A short fair lasso through the marked nodes, if there is one.

        It starts in a node marked BEGINS, then stays in nodes marked STAYS, and visits a node
        marked VISITS infinitely often.

        marks: one for each node; modified in place.
        moves: moves[perm, case] is the case after an edge with that permutation.
        left_out: for each edge, whether the lasso must avoid it once it has begun. Such an edge
            still counts as enabled for fairness.
        may_begin_in_cycle: the stem may end before a node marked BEGINS, if the cycle has one.
            That can give a shorter lasso.
        """
        edges = self.edges
        targets = edges.targets
        if left_out is not None:
            targets = np.where(left_out, np.int32(-1), targets)
        idle = edges.idle if moves.shape[1] == 1 else np.repeat(edges.idle, moves.shape[1])
        marks[(idle != 0) & (marks & (g.STAYS | g.VISITS) == g.STAYS | g.VISITS)] |= g.STOPS
        zone = np.where(marks & g.STAYS, np.int32(1), np.int32(-1))
        self.mark_fair(marks, zone, targets, moves)
        walk = GraphWalk(edges, targets, moves)

        def is_marked(mark: np.uint8, position: int) -> bool:
            return bool(marks[walk.node(position)] & mark)

        cycle = partial(walk.search_cycle, zone, partial(is_marked, g.VISITS))
        stems = self._stems(marks, targets, moves, walk)
        early_stems = self._early_stems(marks, walk) if may_begin_in_cycle else ()
        begins = partial(is_marked, g.BEGINS)
        lasso = delegate(find_shortest_lasso, stems, cycle, early_stems, begins)
        return None if lasso is None else (lasso, walk)

    # ── fair components ──

    @cached_property
    def _exchanged(self) -> tuple[Array, int]:
        """Returns the image of each label under each swap of adjacent identities, and the number of
        orbits of labels. The table has no columns if no renaming changes a label."""
        if self.edges.symmetric:
            _, exchanged = self.edges.exchanged
            orbit_count = len(find_orbits(exchanged.tolist()))
            if orbit_count < len(exchanged):
                return exchanged, orbit_count
        return np.zeros((self.edges.labels.count, 0), np.int32), self.edges.labels.count

    def mark_fair(self, marks: Array, zone: Array, targets: Array, moves: Array) -> None:
        """Marks as RECURRENT the nodes of the fair components that have a node marked VISITS.

        `zone` must be 1 for the nodes to consider, and -1 for the others. Each pass finds the
        components of one zone, `generation`, and gives the next zone to the nodes that have to be
        split again.
        """
        edges = self.edges
        n = len(zone)
        if n > MAX_NODES:
            raise MemoryLimitExceeded
        edges.reserve_memory(NODE_BYTES * n)
        # A component has at least two nodes, unless a renaming gives a node an edge to itself.
        bounds = np.empty(n // (1 if edges.symmetric else 2) + 2, np.int64)
        found = Components(zone, np.zeros(n, np.int32), np.empty(n, np.int32), bounds)
        pending, path, indices = (np.empty(n, np.int32) for _ in range(3))
        stack = Stack(pending, path, indices, next_edges=np.empty(n, np.int64))
        graph = edges.make_graph(targets, moves)
        todo = np.flatnonzero(zone == 1).astype(np.int32)
        generation = 1
        count = CYCLE_KERNELS.components(graph, found, stack, generation, todo)
        if not count:  # without a cycle, the labels need not be tracked, however many they are
            delegate(self.search.check_halt, True)
            return
        exchanged, orbit_count = delegate(lambda: self._exchanged)
        strong = any(f.strong for _, f in edges.kinds)
        tracks_identities = orbit_count < len(exchanged)
        width = 1 + len(edges.elements) if tracks_identities else 1
        edges.reserve_memory((NODE_BYTES + width) * n)
        memory = Region(n * width, n * width, scattered=is_paging())
        classes = Classes(
            facts=np.zeros((len(exchanged), g.COLUMNS), np.int64),
            permutations=edges.permutations,
            exchanged=exchanged,
            orbit_count=orbit_count,
            frames=memory.view(np.uint8, n * width).reshape(n, width),
            merged=np.zeros((g.MERGED_ROWS, 2), np.int64),
            queue=pending,
            scratch=edges.scratch,
        )
        labels = edges.labels
        caller = edges.make_caller()
        caller.enlarge(int(edges.caller.q[g.CAP]))  # which has room for the successors of any state
        steps = Steps(edges.partition.p, caller.q, labels.rows, labels.slots, strong)
        at = np.zeros(g.AT_FIELDS, np.int64)
        while count:
            unresolved = np.empty(len(todo), np.int32)
            at[g.AT] = at[g.REMAINING] = 0
            while status := CYCLE_KERNELS.mark_fair(
                graph, found, steps, classes, marks, count, generation + 1, unresolved, at
            ):
                delegate(self.search.check_halt, status == g.BUFFER_FULL)  # raises for HALTED
                caller.enlarge(2 * int(at[g.NEED]))
            delegate(self.search.check_halt, True)  # the kernel misses a halt in its last steps
            todo = unresolved[: at[g.REMAINING]]
            generation += 1
            count = CYCLE_KERNELS.components(graph, found, stack, generation, todo)

    @cached_property
    def has_fair_cycle(self) -> bool:
        """Can a fair behaviour change its state forever? If not, each ends in an `idle` state.

        A step to a renamed copy of a state is an edge, and so a cycle. Raises TooManyPermutations.
        """
        marks = np.full(self.edges.count, g.VISITS, np.uint8)
        self.mark_fair(marks, np.ones(len(marks), np.int32), self.edges.targets, NO_MOVES)
        return bool((marks & g.RECURRENT).any())

    # ── stems ──

    def _stems(
        self, marks: Array, targets: Array, moves: Array, walk: GraphWalk
    ) -> Iterator[list[int]]:
        """Short paths to the nearest nodes where a fair behaviour can stay forever."""
        edges = self.edges
        n = len(marks)
        cases = moves.shape[1]
        if not (marks & (g.STOPS | g.RECURRENT)).any():
            return
        before = np.zeros(n, np.int32)  # gets each node's predecessor + 1; -1 where a path begins
        queue = np.empty(n, np.int32)
        starts = np.zeros(MAX_EXHAUSTIVE_STEPS, np.int64)
        graph = edges.make_graph(targets, moves)
        count = CYCLE_KERNELS.nearest(graph, marks, edges.level_ends, before, queue, starts)
        for end in starts[:count]:
            node = int(end)
            path: list[int] = []
            while before[node] > 0:
                previous = int(before[node]) - 1
                candidates = self._between(previous // cases, node // cases, targets)
                path.append(next(e for e in candidates if walk.node_after(previous, e) == node))
                node = previous
            yield self._stem(node, path, walk)

    def _early_stems(self, marks: Array, walk: GraphWalk) -> Iterator[list[int]]:
        """Shortest paths, through any nodes, to those that a fair behaviour can visit forever."""
        for node in np.flatnonzero(marks & g.RECURRENT)[:MAX_EXHAUSTIVE_STEPS]:
            yield self._stem(int(node), [], walk)

    def _stem(self, node: int, path: list[int], walk: GraphWalk) -> list[int]:
        """Returns the positions of a shortest path to a node, continued by `path`.

        `path` has edges in reverse order. The way to the node follows the parents that the search
        stored, and so may use edges that the lasso must avoid later.
        """
        edges = self.edges
        state, case = divmod(node, walk.cases)
        while (parent := int(edges.parents[state])) != NO_PARENT:
            path.append(next(self._between(parent, state, edges.targets)))
            case = walk.case_before(path[-1], case)
            state = parent
        stem = [walk.begin(state, case)]
        for edge in reversed(path):
            stem.append(walk.after(stem[-1], edge))
        return stem

    def follow(self, nodes: list[int], walk: GraphWalk) -> list[int]:
        """The positions of a walk along a path of nodes."""
        stem = [walk.begin(*divmod(nodes[0], walk.cases))]
        for node, following in pairwise(nodes):
            edges = self._between(node // walk.cases, following // walk.cases, self.edges.targets)
            edge = next(e for e in edges if walk.node_after(node, e) == following)
            stem.append(walk.after(stem[-1], edge))
        return stem

    def _between(self, source: int, target: int, targets: Array) -> Iterator[int]:
        """The edges from one state to another."""
        first, last = self.edges.ends[source : source + 2]
        yield from (first + np.flatnonzero(targets[first:last] == target)).tolist()
