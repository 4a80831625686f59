"""Searches for an order of the writes that no read has ordered, such that no cycle arises.

This is the last step of checking a history of transactions against an isolation level (check.py).
The graph of the known dependencies (graph.py) has no cycle. But the log does not say in which order
most writes to a key took effect, and each order adds edges. The level holds if some choice keeps
the graph acyclic.

A *run* is a series of versions of one key that are known to follow each other directly, and a
*group* is the runs of one key. To put one run before another adds edges: from its last writer, and
from the readers of its last version, to the first writer of the other.

The problem is NP-complete (Papadimitriou, 1979), but real histories are easy:

1. The graph is split into the *parts* that the open orders can strongly connect.
2. In each part, a search that follows real time comes first (`find_conflict` in runs.py).
3. If it finds no order, `solve` rules out those that would close a cycle, as in Cobra (Tan and
   others, 2020): if T1 already reaches T2, the write of T2 cannot come before that of T1. That
   forces the opposite order, whose edges may force more.
4. When nothing more is forced, the order of real time is tried, and Z3 decides what is left.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from itertools import chain, combinations, pairwise

from spectrace.core.interface.machine import graphs
from spectrace.core.interface.runtime import perf_counter
from spectrace.histories.isolation.anomalies import Anomaly
from spectrace.histories.isolation.graph import DependencyGraph
from spectrace.histories.isolation.runs import Edge, OpenOrders, Run, TooManyOrders
from spectrace.histories.isolation.transactions import Transaction

MAX_NODES = 50_000  # of a part, as its reachability takes the square of that in bits
SMALL_PART = 1_000  # nodes; of a larger one, only the conflict is searched for the anomaly
MAX_PAIRS = 2_000_000  # of runs in a part
SOLVER_RESOURCES = 200_000_000  # Z3's `rlimit`, which is about a minute


def order_runs(
    graph: DependencyGraph,
    groups: list[list[Run]],
    transactions: list[Transaction],
    deadline: float | None,
    is_strict: Callable[[], bool],
) -> Anomaly | None:
    """Returns an anomaly if every order of the runs in each group gives a cycle, and else None.

    The edges of the order that is found are added to the graph.

    `is_strict` tries to show strict serializability, which implies that there is an order. Raises
    TooManyOrders at a limit.
    """
    # A ring through the runs of each group connects all the nodes that any order of them could.
    possible: dict[int, list[int]] = defaultdict(list)
    for group in groups:
        for a, b in pairwise([*group, group[0]]):
            for source, target in map(graph.ends, a.precede(b)):
                possible[source].append(target)
    parts = list(
        graphs.find_components(
            possible, lambda n: chain(graph.edges[n], possible.get(n, ())), min_size=2
        )
    )
    part_of = {node: index for index, part in enumerate(parts) for node in part}
    groups_by_part: dict[int, list[list[Run]]] = defaultdict(list)
    for group in groups:
        assert group[0].first is not None
        groups_by_part[part_of[graph.start(group[0].first)]].append(group)
    for index, part_groups in groups_by_part.items():
        part = _Part(graph.restrict(parts[index]), part_groups, transactions, deadline)
        try:
            # A conflict is a smaller `_Part` in which every order already gives a cycle. If the
            # heuristic gives up, the whole part takes its place.
            conflict = part.find_conflict()
        except TooManyOrders:
            if is_strict():
                return None
            conflict = part
        if conflict and len(parts[index]) > SMALL_PART:
            part = conflict
        if conflict and (anomaly := part.solve()):
            return anomaly
        for a, b in part.list_neighbors():
            for edge in a.precede(b):
                graph.add(edge)
    return None


@dataclass
class _Part(OpenOrders):
    """A part of the graph. No cycle can leave it, whatever the orders are."""

    deadline: float | None

    def solve(self) -> Anomaly | None:
        """Returns an anomaly if every order gives a cycle. Adds the forced edges to `graph`."""
        pair_count = sum(len(group) * (len(group) - 1) // 2 for group in self.groups)
        if len(self.graph.edges) > MAX_NODES or pair_count > MAX_PAIRS:
            raise TooManyOrders
        pairs = [pair for group in self.groups for pair in combinations(group, 2)]
        while (order := self.graph.sort()) is not None:
            still_open = self._rule_out(pairs, order)
            if len(still_open) == len(pairs):
                guess = self._guess()
                if guess.sort() is not None or self._has_solution(pairs):
                    return None
                # Every order gives a cycle. The one for the order of real time is reported.
                return guess.find_anomaly()
            pairs = still_open
        return self.graph.find_anomaly()

    def _time(self, node: int) -> int:
        """Returns a node's real time: the response for a commit, if known, or else the call."""
        if self.graph.is_moment(node):
            return 0
        operation = self.transactions[node // 2].operation
        is_commit = node == self.graph.commit(self.transactions[node // 2])
        return operation.ret if is_commit and operation.known else operation.call

    def _guess(self) -> DependencyGraph:
        """Returns the graph with the runs in the order of real time, where dependencies allow."""
        self.position = {node: i for i, node in enumerate(self.graph.sort(self._time) or ())}
        graph = self.graph.copy()
        for a, b in self.list_neighbors():
            for edge in self.dependencies(a, b):
                graph.add(edge)
        return graph

    def _rule_out(self, pairs: list[tuple[Run, Run]], order: list[int]) -> list[tuple[Run, Run]]:
        """Adds the edges of each pair of runs for which one order would close a cycle.

        Returns the pairs that are still open. `order` is a topological order of the nodes.
        """
        position = {node: i for i, node in enumerate(reversed(order))}
        reachable: dict[int, int] = {}  # as bits, by position
        for node in position:
            bits = 0
            for target in self.graph.edges[node]:
                bits |= reachable[target] | 1 << position[target]
            reachable[node] = bits

        def closes_cycle(a: Run, b: Run) -> bool:
            return any(reachable[to] >> position[source] & 1 for source, to in self.edges(a, b))

        still_open = []
        for a, b in pairs:
            # If both orders close a cycle, the one that real time suggests is shown.
            if self.graph.timed and a.first_end < b.first_end:
                a, b = b, a
            if closes_cycle(a, b):
                forced = self.dependencies(b, a)
            elif closes_cycle(b, a):
                forced = self.dependencies(a, b)
            else:
                still_open.append((a, b))
                continue
            for edge in forced:
                source, target = self.graph.ends(edge)
                # An edge that a path already implies is not needed.
                if not reachable[source] >> position[target] & 1:
                    self.graph.add(edge)
        return still_open

    def _has_solution(self, pairs: list[tuple[Run, Run]]) -> bool:
        """Asks Z3 for a time for each node, such that all edges lead forwards."""
        import z3

        def forwards(edges: list[Edge]) -> str:
            return "(and true " + " ".join(f"(< n{a} n{b})" for a, b in edges) + ")"

        lines = [f"(declare-const n{node} Int)" for node in self.graph.edges]
        for node, targets in self.graph.edges.items():
            lines.append(f"(assert {forwards([(node, target) for target in targets])})")
        for a, b in pairs:
            lines.append(f"(assert (or {forwards(self.edges(a, b))} {forwards(self.edges(b, a))}))")
        solver = z3.SolverFor("QF_IDL", ctx=z3.Context())
        solver.set(rlimit=SOLVER_RESOURCES)
        if self.deadline is not None:
            solver.set(timeout=max(1, int(1000 * (self.deadline - perf_counter()))))
        solver.from_string("\n".join(lines))
        answer = solver.check()
        if answer == z3.unknown:
            raise TooManyOrders
        if answer == z3.sat:
            model = solver.model()
            times = {int(name.name()[1:]): model[name].as_long() for name in model}
            self.position = defaultdict(int, times)
        return bool(answer == z3.sat)
