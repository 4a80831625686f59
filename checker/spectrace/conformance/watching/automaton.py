"""A deterministic automaton over sets of states, built on demand and shared by all keys.

A key only points to its node. Keys mostly repeat each other's steps, so a step usually costs one
lookup, and the spec runs only for a pair of node and event that is new.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple
from weakref import WeakValueDictionary

from spectrace.core.semantics.interpreter import State
from spectrace.core.typed.instance import Instance, Transition
from spectrace.core.typed.values import Rec, Value
from spectrace.report.coverage import SpecCoverage

MAX_CACHED_STATES = 50_000  # in the edges that are remembered
MAX_UNRECORDED_EDGES = 1_000  # that wait to be added to the coverage


@dataclass(eq=False, slots=True, weakref_slot=True)
class Node:
    """The candidate states of a key."""

    candidates: tuple[Any, ...]
    limit: str = ""  # the limit that has left candidates out, if any
    is_finished: bool | None = None  # the key is at its end; None until somebody asks


class Taken(NamedTuple):
    """A step of the spec that can explain an event."""

    action: Transition
    before: State
    choices: tuple[tuple[str, Value], ...]
    received: Rec | None


@dataclass(eq=False, slots=True)
class Edge:
    """What an event does to a node."""

    event: Any
    target: Node | None  # None: no candidate explains the event
    taken: tuple[Taken, ...] = ()


class Automaton:
    """Remembers nodes while they are in use, and a bounded number of edges.

    `compute` makes the edge for a node and an event.
    """

    def __init__(self, compute: Callable[[Node, Any], Edge]) -> None:
        self.compute = compute
        self.edges: dict[tuple[Node, Hashable], Edge] = {}
        self._nodes = WeakValueDictionary[tuple[frozenset[Hashable], str], Node]()
        self._cached_states = 0

    def node(self, candidates: Mapping[Hashable, Any], limit: str = "") -> Node:
        """The node of these candidates, which are given by what identifies them."""
        identity = frozenset(candidates), limit
        node = self._nodes.get(identity)
        if node is None:
            node = self._nodes[identity] = Node(tuple(candidates.values()), limit)
        return node

    def advance(self, node: Node, event: Hashable) -> Edge:
        edge = self.edges.get((node, event))
        if edge is None:
            edge = self.compute(node, event)
            self.remember(node, event, edge)
        return edge

    def remember(self, node: Node, event: Hashable, edge: Edge) -> None:
        if self._cached_states > MAX_CACHED_STATES:
            self.edges.clear()
            self._cached_states = 0
        self.edges[node, event] = edge
        self._cached_states += len(node.candidates) + len(edge.taken) or 1


class EdgeCoverage:
    """Counts edges, and turns them into coverage of the spec when that is read."""

    def __init__(self, instance: Instance) -> None:
        self._coverage = SpecCoverage(instance)
        self._counts: dict[Edge, int] = {}

    def add(self, edge: Edge) -> None:
        counts = self._counts
        if edge in counts:
            counts[edge] += 1
            return
        if len(counts) >= MAX_UNRECORDED_EDGES:
            self.update()
        counts[edge] = 1

    def update(self) -> SpecCoverage:
        for edge, count in self._counts.items():
            self._record(edge.taken, count)
        self._counts.clear()
        return self._coverage

    def _record(self, taken: Iterable[Taken], count: int) -> None:
        """Each action counts once for an event, however many candidates can take it."""
        actions: dict[int, Transition] = {}
        recorded = Counter[int]()
        for step in taken:
            self._coverage.record(step.action, step.before, dict(step.choices), step.received)
            actions[id(step.action)] = step.action
            recorded[id(step.action)] += 1
        for identity, action in actions.items():
            self._coverage.add(action, steps=count - recorded[identity])
