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
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator
from heapq import heapify, heappop, heappush

from spectrace.core.interface.machine import graphs
from spectrace.histories.isolation.anomalies import (
    READ_COMMITTED,
    SNAPSHOT_ISOLATION,
    Anomaly,
    Dependency,
    name_cycle,
)
from spectrace.histories.isolation.transactions import Transaction

MAX_VISITS = 3_000_000  # edges that are followed in search of a shorter cycle


class DependencyGraph:
    """A graph whose nodes are numbers.

    `edges[source][target]` is the dependency behind an edge, or None from a start to its commit.
    """

    def __init__(self, level: str) -> None:
        self.level = level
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
        if present is None or (present.kind == "rw" and edge.kind != "rw"):
            self.edges[source][target] = edge

    def restrict(self, nodes: Collection[int]) -> DependencyGraph:
        """A copy with only these nodes."""
        graph = DependencyGraph(self.level)
        for node in nodes:
            graph.edges[node] = {n: e for n, e in self.edges[node].items() if n in nodes}
        return graph

    def copy(self) -> DependencyGraph:
        graph = DependencyGraph(self.level)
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
        """Returns the anomaly with the shortest cycle; None if there is no cycle.

        It searches breadth first from each start node. After MAX_VISITS, the best so far will do.
        """
        best: list[Dependency] = []
        visits = 0
        for component in graphs.find_components(self.edges, self.edges.__getitem__, min_size=2):
            for start in sorted(node for node in component if node % 2 == 0):
                # No cycle is shorter than 2, as `add` ignores self-loops.
                if best and (len(best) == 2 or visits > MAX_VISITS):
                    return name_cycle(best, len(best) == 2)
                cycle, work = self._cycle_through(start, component, len(best) or len(component) + 1)
                best = cycle or best
                visits += work
                component.remove(start)  # all cycles through it are known now
        return name_cycle(best) if best else None

    def _cycle_through(
        self, start: int, nodes: set[int], bound: int
    ) -> tuple[list[Dependency], int]:
        """Returns a shortest cycle through `start` within `nodes`, and a count of the edges tried.

        The cycle is empty if there is none with fewer than `bound` dependencies.
        """
        reached_by: dict[int, tuple[int, Dependency]] = {}
        level = [start]
        work = 0
        for _ in range(bound - 1):
            next_level = []
            for node in level:
                for target, edge in self._dependencies(node):
                    work += 1
                    if target in nodes and target not in reached_by:
                        reached_by[target] = (node, edge)
                        next_level.append(target)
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
            if edge is None:
                yield from self._dependencies(target)
            else:
                yield target, edge
