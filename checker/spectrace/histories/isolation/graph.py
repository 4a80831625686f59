"""The dependency graph of a history's transactions. An isolation level holds if it has no cycle.

`spectrace linearizable --isolation` builds it in check.py. An edge says that one transaction must
precede another, which has read its write ("wr"), overwritten it ("ww"), or overwritten what it has
read ("rw", an *anti-dependency*). Each level forbids other cycles. So the graph is shaped for the
level, such that exactly the forbidden ones remain:

- For serializability, transaction n is the single node 2n.
- Read committed leaves anti-dependencies out.
- For snapshot isolation each transaction has two nodes, its start 2n and its commit 2n + 1, with an
  edge between them. An anti-dependency leads from a start to a commit, and the other dependencies
  from a commit to a start. So only cycles without two anti-dependencies in a row remain (Cerone and
  Gotsman, *Analysing snapshot isolation*, 2016). Write skew, T1 -rw-> T2 -rw-> T1, is no cycle
  here, as no edge leaves either commit.

An edge for each pair that real time orders would be too many. So a chain of further nodes, the
*moments*, stands for time: each commit leads to the next moment, and the last moment before a call
leads to its start.
"""

from __future__ import annotations

import sys
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterator, Sequence
from heapq import heapify, heappop, heappush

from spectrace.core.interface.machine import graphs
from spectrace.histories.isolation.anomalies import (
    PROCESS,
    READ_COMMITTED,
    REALTIME,
    SNAPSHOT_ISOLATION,
    Anomaly,
    Dependency,
    name_cycle,
)
from spectrace.histories.isolation.transactions import Transaction

MAX_VISITS = 3_000_000  # edges that are followed in search of a shorter cycle
LENGTHS = (2, 4, sys.maxsize)  # up to which cycles are sought, in turn
MAX_COUNTING = 500_000  # edges that are followed to count the cycles


class DependencyGraph:
    """A graph whose nodes are numbers.

    `edges[source][target]` is the dependency behind an edge, or None from a start to its commit,
    and to or from a moment. `timed` has the transactions if real time orders them.
    """

    def __init__(self, level: str, timed: Sequence[Transaction] = ()) -> None:
        self.level = level
        self.timed = timed
        self.edges: dict[int, dict[int, Dependency | None]] = defaultdict(dict)
        self._is_split = level == SNAPSHOT_ISOLATION

    def start(self, transaction: Transaction) -> int:
        return 2 * transaction.number

    def commit(self, transaction: Transaction) -> int:
        return 2 * transaction.number + self._is_split

    def ends(self, edge: Dependency) -> tuple[int, int]:
        """Returns the source and target nodes of the edge for a dependency."""
        if edge.kind == "rw":
            return self.start(edge.before), self.commit(edge.after)
        return self.commit(edge.before), self.start(edge.after)

    def add_transaction(self, transaction: Transaction) -> None:
        commit = self.commit(transaction)
        self.edges.setdefault(commit, {})
        if self._is_split:
            self.edges[self.start(transaction)][commit] = None

    def add(self, edge: Dependency) -> None:
        if edge.before is edge.after or (edge.kind == "rw" and self.level == READ_COMMITTED):
            return
        source, target = self.ends(edge)
        present = self.edges[source].get(target)
        # Of parallel edges, keep one that is no anti-dependency: its cycle violates a weaker level.
        if present is None or (present.kind == "rw" and edge.kind not in ("rw", PROCESS)):
            self.edges[source][target] = edge

    def add_moments(self, committed: Collection[Transaction]) -> None:
        """Orders these transactions by real time. The moments are numbered after all others."""
        events = [(t.operation.call, t.number, False) for t in committed]
        events += [(t.operation.ret, t.number, True) for t in committed if t.operation.known]
        moment = 2 * len(self.timed)
        self.edges[moment] = {}
        has_calls = False  # has any followed this moment?
        for _, number, is_end in sorted(events):
            if is_end and has_calls:
                self.edges[moment][moment + 1] = None
                moment += 1
                self.edges[moment] = {}
            if is_end:
                self.edges[self.commit(self.timed[number])][moment] = None
            else:
                self.edges[moment][self.start(self.timed[number])] = None
            has_calls = not is_end

    def is_moment(self, node: int) -> bool:
        return 0 < 2 * len(self.timed) <= node

    def restrict(self, nodes: Collection[int]) -> DependencyGraph:
        """A copy with only these nodes."""
        graph = DependencyGraph(self.level, self.timed)
        for node in nodes:
            graph.edges[node] = {n: e for n, e in self.edges[node].items() if n in nodes}
        return graph

    def copy(self) -> DependencyGraph:
        graph = DependencyGraph(self.level, self.timed)
        graph.edges.update((node, targets.copy()) for node, targets in self.edges.items())
        return graph

    def find_path(self, first: int, last: int, nodes: Collection[int]) -> list[int]:
        """A shortest path within a strongly connected component."""
        return graphs.find_path(first, last, lambda n: filter(nodes.__contains__, self.edges[n]))

    def sort(self, priority: Callable[[int], int] = int) -> list[int] | None:
        """The nodes in topological order, by priority where it is free; None for a cycle."""
        waiting = dict.fromkeys(self.edges, 0)
        for targets in self.edges.values():
            for target in targets:
                waiting[target] += 1
        ready = [(priority(node), node) for node, count in waiting.items() if not count]
        heapify(ready)
        order = []
        while ready:
            _, node = heappop(ready)
            order.append(node)
            for target in self.edges[node]:
                waiting[target] -= 1
                if not waiting[target]:
                    heappush(ready, (priority(target), target))
        return order if len(order) == len(waiting) else None

    def find_anomaly(self) -> Anomaly | None:
        """Returns the anomaly with the shortest cycle; None if there is no cycle."""
        components = graphs.find_components(self.edges, self.edges.__getitem__, min_size=2)
        # A lagging replica can make one component of the whole history, with many short cycles.
        starts = {
            node: component
            for component in components
            for node in component
            if node % 2 == 0 and not self.is_moment(node)
        }
        starts = dict(sorted(starts.items()))
        found = (self._find_shortest(starts, most) for most in LENGTHS)
        if anomaly := next(filter(None, found), None):
            cycles = self._list_disjoint(starts, anomaly)
            anomaly.counts = Counter(x.name for x in cycles if x.is_certain)
            anomaly.has_others = len(cycles) > 1
        return anomaly

    def _find_shortest(self, starts: dict[int, set[int]], most: int) -> Anomaly | None:
        """Searches breadth first from each start. After MAX_VISITS, the best so far will do."""
        best: list[Dependency] = []
        visits = 0
        for start, component in starts.items():
            # No cycle is shorter than 2, as `add` ignores self-loops.
            if len(best) == 2 or (visits > MAX_VISITS and (best or most < LENGTHS[-1])):
                break
            cycle, work = self._cycle_through(start, component, len(best) - 1 if best else most)
            best = cycle or best
            visits += work
        has_sessions = any(edge.kind == PROCESS for edge in best)  # which may have shortcuts
        is_shortest = len(best) == 2 or not (visits > MAX_VISITS or has_sessions)
        return name_cycle(best, is_shortest) if best else None

    def _list_disjoint(self, starts: dict[int, set[int]], first: Anomaly) -> list[Anomaly]:
        """Takes the cycles out of their components one by one, the short ones first."""
        taken = []

        def take(anomaly: Anomaly) -> None:
            taken.append(anomaly)
            nodes = {node for edge in anomaly.cycle for node in self.ends(edge)}
            starts[next(filter(starts.__contains__, nodes))].difference_update(nodes)

        take(first)
        visits = 0
        for most in LENGTHS:
            for start, component in starts.items():
                if start in component and visits < MAX_COUNTING:
                    cycle, work = self._cycle_through(start, component, most)
                    visits += work
                    if cycle:
                        take(name_cycle(cycle))
        return taken

    def _cycle_through(
        self, start: int, nodes: set[int], most: int
    ) -> tuple[list[Dependency], int]:
        """Returns a shortest cycle through `start` within `nodes`, and a count of the edges tried.

        The cycle is empty if there is none with at most so many dependencies.

        If A ends before B begins, and C before D, then A also ends before D, or C before B. So a
        shortest cycle has only one edge of real time, and it suffices to try it as the last one.
        """
        reached_by: dict[int, tuple[int, Dependency]] = {}
        level = [start]
        work = 0
        for _ in range(most):
            next_level = []
            for node in level:
                for target, edge in self._dependencies(node):
                    work += 1
                    if target in nodes and target not in reached_by:
                        reached_by[target] = (node, edge)
                        next_level.append(target)
            for node in level if self.timed and start not in reached_by else ():
                before, after = self.timed[node // 2], self.timed[start // 2]
                if before.operation.ret < after.operation.call:
                    reached_by.setdefault(start, (node, Dependency(REALTIME, before, after, None)))
            if start in reached_by or not next_level:
                break
            level = next_level
        cycle: list[Dependency] = []
        node = start
        while node in reached_by and (node != start or not cycle):
            node, edge = reached_by[node]
            cycle.append(edge)
        return cycle[::-1], work

    def _dependencies(self, node: int) -> Iterator[tuple[int, Dependency]]:
        """Yields a node's targets and dependencies; for a start, also those of its commit."""
        for target, edge in self.edges[node].items():
            if edge is not None:
                yield target, edge
            elif not self.is_moment(target):
                yield from self._dependencies(target)
