"""A heuristic search for an order of each key's writes, guided by real time.

A history of transactions has an isolation level if its writes can be ordered so that the dependency
graph (graph.py) has no cycle. A *run* is a series of versions of one key that are known to follow
each other directly, often just one write. To put one run before another adds edges (`Run.precede`).
orders.py asks this module first, and falls back on a complete search.

Most stores commit a transaction between its call and its response. So each node of the graph has a
window in time, which its edges narrow. Sorted by the ends of their windows, the nodes are nearly an
execution. `find_conflict` repairs that order in rounds:

1. Sort the nodes, and order each key's runs accordingly. If all edges that this adds lead forwards,
   there is no cycle, and the search is done.
2. Otherwise two runs *overlap*, as when a reader of the earlier one comes after the later one's
   write. Of their two orders, the one that leaves more time becomes a constraint, and the nodes are
   sorted again (Smith and Cheng, *Slack-based heuristics for constraint satisfaction scheduling*,
   1993).
3. If the constraints form a cycle, Z3 chooses the cheapest set of them to reverse that avoids all
   cycles so far. If there is none, these pairs of runs are a *conflict*.

Unless the level includes it, real time only guides the choices, so wrong times cannot cause a wrong
answer. The node n belongs to the transaction n // 2, or is a moment.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass, field, replace
from itertools import filterfalse, pairwise
from typing import Any, Self

from spectrace.core.interface.machine import graphs
from spectrace.histories.isolation.anomalies import Dependency
from spectrace.histories.isolation.graph import DependencyGraph
from spectrace.histories.isolation.transactions import Transaction
from spectrace.histories.objects.operations import NEVER

MAX_ROUNDS = 150
SOLVER_RESOURCES = 5_000_000  # Z3's `rlimit` in each round, which is about a second
AGAINST_REAL_TIME = 10  # the cost of an order that contradicts the recorded times; others cost 1

Edge = tuple[int, int]


class TooManyOrders(Exception):
    """The search for an order of the writes reached a limit."""

    def __init__(self, reason: str = "too many writes have no known order") -> None:
        super().__init__(reason)


@dataclass(eq=False)
class Run:
    """Versions of a key that directly follow each other."""

    key: Any
    first: Transaction | None
    """The writer of the first version; None for the initial one."""
    last: Transaction | None
    readers: list[Transaction]
    """The transactions that read the last version."""
    first_end: int = NEVER
    """The earliest response of those who wrote or read its versions. It has begun by then."""
    last_call: int = 0
    """The latest call among them. It has not ended before that."""

    def precede(
        self, other: Run, is_inferred: bool = True, forced_by: str | None = None
    ) -> Iterator[Dependency]:
        """Yields the dependencies that arise if this run comes before another."""
        assert other.first is not None
        if self.last is not None:
            yield Dependency("ww", self.last, other.first, self.key, is_inferred, forced_by)
        for reader in self.readers:
            yield Dependency("rw", reader, other.first, self.key, is_inferred, forced_by)


Pair = tuple[Run, Run]


def list_entangled(runs: list[Run]) -> Iterator[Pair]:
    """Yields pairs of one key's runs that real time allows in neither order, the older one first.

    A can precede B if A's last call is before B's first end. Sorted by the sum of both times, each
    pair is in an order that is possible, if it has one (Gibbons and Korach, *Testing shared
    memories*, 1997). For a single key, that decides everything.
    """
    longest = None  # the run with the latest call so far
    for run in sorted(runs, key=lambda run: run.first_end + run.last_call):
        if longest and longest.last_call > run.first_end:
            yield (longest, run) if longest.first_end <= run.first_end else (run, longest)
        if not longest or run.last_call > longest.last_call:
            longest = run


@dataclass
class OpenOrders:
    """A graph without a cycle, and for each key the runs whose order is open."""

    graph: DependencyGraph
    groups: list[list[Run]]
    transactions: list[Transaction]
    position: dict[int, int] = field(init=False)  # of each node, in the order that was last tried

    def dependencies(self, a: Run, b: Run) -> list[Dependency]:
        """Returns the dependencies if `a` precedes `b`, except those from outside this graph."""
        return [edge for edge in a.precede(b) if self.graph.ends(edge)[0] in self.graph.edges]

    def edges(self, a: Run, b: Run) -> list[Edge]:
        """Returns the same as `dependencies`, as pairs of nodes."""
        return [edge for edge in map(self.graph.ends, a.precede(b)) if edge[0] in self.graph.edges]

    def list_neighbors(self) -> Iterator[Pair]:
        """Yields the pairs of a key's runs that are adjacent when sorted by their first commits."""

        def committed_at(run: Run) -> int:
            assert run.first is not None
            return self.position[self.graph.commit(run.first)]

        for group in self.groups:
            yield from pairwise(sorted(group, key=committed_at))

    def find_conflict(self) -> Self | None:
        """Returns a subproblem in which every order gives a cycle; None if an order was found.

        Raises TooManyOrders if it gives up.
        """
        pairs: list[Pair] = []  # the constraints, each in its preferred order
        costs: list[int] = []  # of reversing each
        reversed_pairs: set[int] | None = set()  # indices in `pairs`; None if no choice works
        cycles: list[dict[int, bool]] = []  # the pairs of each, and whether they were reversed
        on_cycles: set[int] = set()
        for _ in range(MAX_ROUNDS):
            if reversed_pairs is None:
                return self._restrict([pairs[n] for n in set[int]().union(*cycles)], on_cycles)
            graph, causes = self._constrain(pairs, reversed_pairs)
            order = graph.sort()
            if order is None:
                for cycle in _list_cycles(graph, causes):
                    numbers = [causes[edge] for edge in pairwise(cycle) if edge in causes]
                    cycles.append({number: number in reversed_pairs for number in numbers})
                    on_cycles.update(cycle)
                reversed_pairs = _avoid_cycles(cycles, costs)
            elif overlapping := dict(self._order_overlapping(graph, order)):
                pairs += overlapping
                costs += overlapping.values()
            else:
                return None
        raise TooManyOrders

    def _restrict(self, pairs: list[Pair], nodes: set[int]) -> Self:
        """Returns the subproblem with only these pairs of runs, on `nodes` and their writers."""
        writers = [run.first for pair in pairs for run in pair if run.first]
        nodes = {*nodes, *map(self.graph.start, writers), *map(self.graph.commit, writers)}
        return replace(self, graph=self.graph.restrict(nodes), groups=list(map(list, pairs)))

    def _constrain(
        self, pairs: list[Pair], reversed_pairs: set[int]
    ) -> tuple[DependencyGraph, dict[Edge, int]]:
        """Returns the graph with these orders, and for each new edge the index of its pair."""
        graph = self.graph.copy()
        causes = {}
        for number, pair in enumerate(pairs):
            for edge in self.dependencies(*(pair[::-1] if number in reversed_pairs else pair)):
                source, target = graph.ends(edge)
                if target not in graph.edges[source]:
                    causes[source, target] = number
                    graph.add(edge)
        return graph, causes

    def _order_overlapping(
        self, graph: DependencyGraph, order: list[int]
    ) -> Iterator[tuple[Pair, int]]:
        """Yields the pairs of runs that overlap if each node is as late as possible.

        Each pair comes in its better order, with the cost of the other one. `order` is topological.
        """
        earliest = dict.fromkeys(order, 0)
        latest = dict.fromkeys(order, NEVER)
        for node in filterfalse(graph.is_moment, order):
            operation = self.transactions[node // 2].operation
            earliest[node], latest[node] = operation.call, operation.ret
        for node in order:
            for target in graph.edges[node]:
                if earliest[target] < earliest[node]:
                    earliest[target] = earliest[node]
        for node in reversed(order):
            for target in graph.edges[node]:
                if latest[target] < latest[node]:
                    latest[node] = latest[target]
        # The sort is stable, so the order stays topological.
        position = {node: i for i, node in enumerate(sorted(order, key=latest.__getitem__))}
        self.position = position

        # The slack of an order is the time left for the tightest of its edges. It is negative if
        # that edge contradicts the recorded times.
        def find_slack(pair: Pair) -> int:
            return min(latest[target] - earliest[source] for source, target in self.edges(*pair))

        for a, b in self.list_neighbors():
            if any(position[source] > position[target] for source, target in self.edges(a, b)):
                better = max((a, b), (b, a), key=find_slack)
                yield better, 1 if find_slack(better[::-1]) >= 0 else AGAINST_REAL_TIME


def _list_cycles(graph: DependencyGraph, edges: Collection[Edge]) -> Iterator[list[int]]:
    """Yields, for each of these edges that lies on a cycle, the nodes of a shortest one."""
    sources = [source for source, _ in edges]
    components = graphs.find_components(sources, graph.edges.__getitem__, min_size=2)
    component_of = {node: component for component in components for node in component}
    for source, target in edges:
        if target in component_of.get(source, ()):
            yield [source, *graph.find_path(target, source, component_of[source])]


def _avoid_cycles(cycles: list[dict[int, bool]], costs: list[int]) -> set[int] | None:
    """Returns the cheapest set of pairs to reverse so that none of the cycles arises, or None.

    A cycle is avoided if one of its pairs has the other order. Raises TooManyOrders.
    """
    import z3

    numbers = set[int]().union(*cycles)
    lines = [
        f"(declare-const p{n} Bool) (assert-soft (not p{n}) :weight {costs[n]})" for n in numbers
    ]
    for cycle in cycles:
        changes = (f"(not p{n})" if was_reversed else f"p{n}" for n, was_reversed in cycle.items())
        lines.append(f"(assert (or {' '.join(changes)}))")
    solver = z3.Optimize(ctx=z3.Context())
    solver.set(rlimit=SOLVER_RESOURCES, ctrl_c=False)
    solver.from_string("\n".join(lines))
    answer = solver.check()
    if answer == z3.unknown:
        raise TooManyOrders
    if answer == z3.unsat:
        return None
    model = solver.model()
    return {int(name.name()[1:]) for name in model if z3.is_true(model[name])}
