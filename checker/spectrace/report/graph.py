"""The state graph of a small instance: a node for each state, an edge for each step.

The first node shows its whole state, and the others their differences from it. Violations and
deadlocks are marked, and so is a shortest path to one. In a large graph, states are merged if they
agree on all variables that the properties read.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property

from spectrace.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.base.errors import UnsupportedError, UsageError
from spectrace.core.semantics.bounds import is_within_bound
from spectrace.core.semantics.initial import initial_states
from spectrace.core.semantics.interpreter import (
    ActionOutcome,
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
)
from spectrace.core.typed.instance import Instance, Transition
from spectrace.core.typed.ir import Expr, Sent
from spectrace.core.typed.operators.table import TRUE
from spectrace.core.typed.traversal import parts, reads
from spectrace.engines.native.run import Exploration
from spectrace.engines.python.compiled import CompiledInstance
from spectrace.engines.python.explore import Key, as_step, state_key
from spectrace.engines.results import Limits
from spectrace.report.display import Display
from spectrace.sizing.exploring import reporting_unsupported
from spectrace.sizing.widening import with_unlimited_capacities

MAX_STATES = 20_000
MAX_UNMERGED_STATES = 200
NATIVE_COUNT_FROM = 2_000  # at this many states, the faster engine checks if there are too many
CHECK_SECONDS = 10.0  # the time limit for checking the properties
RED = ", color=red, fontcolor=red"

EdgeId = tuple[int, int]  # the numbers of the source and the target


@dataclass(frozen=True)
class GraphNode:
    """A state, or several merged states."""

    lines: tuple[str, ...]
    initial: bool = False
    wrong: str = ""
    """The violation in it, if any."""
    count: int = 1
    """How many states it stands for."""


@dataclass
class GraphEdge:
    """All steps from one node to another."""

    source: int
    target: int
    labels: dict[str, None] = field(default_factory=dict)
    wrong: str = ""
    """The violation by one of the steps, if any."""
    marked: bool = False
    """Whether it is on the shortest path to a violation."""

    @property
    def is_highlighted(self) -> bool:
        return self.marked or bool(self.wrong)

    @property
    def lines(self) -> list[str]:
        """The labels of the steps, followed by the violation."""
        return [*self.labels, self.wrong] if self.wrong else [*self.labels]


def node_lines(node: GraphNode) -> list[str]:
    """The text of a node: its values, its number of states, and its violation."""
    lines = list(node.lines)
    if node.count > 1:
        lines.append(f"({node.count:,} states)")
    if node.wrong:
        lines.append(node.wrong)
    return lines


@dataclass(frozen=True)
class GraphDrawing:
    """A state graph, ready to be rendered."""

    name: str
    nodes: list[GraphNode]
    edges: list[GraphEdge]
    merged: int = 0
    """The number of states if some were merged, else 0."""
    checked: bool = True
    """Whether the properties were checked everywhere."""

    @property
    def notes(self) -> list[str]:
        """Caveats to show with the graph."""
        notes = []
        if not self.nodes:
            notes.append("there is no initial state, or none within the bound")
        if self.merged:
            notes.append(
                f"{self.merged:,} states, merged where they agree on what the properties read"
            )
        if not self.checked:
            notes.append("checking the properties took too long, so violations may be unmarked")
        return notes

    def dot(self) -> str:
        """Renders the graph for Graphviz."""
        lines = [
            f"digraph {_quote(self.name.partition(' · ')[0])} {{",
            "  node [shape=box, fontname=monospace];",
            "  edge [fontname=monospace];",
            *(f"  // {note}" for note in self.notes),
        ]
        for n, node in enumerate(self.nodes):
            label = _quote("\n".join(node_lines(node)))
            style = ", style=bold" if node.initial else ""
            colour = RED if node.wrong else ""
            lines.append(f"  s{n} [label={label}{style}{colour}];")
        for edge in self.edges:
            label = _quote("\n".join(edge.lines))
            colour = RED if edge.is_highlighted else ""
            lines.append(f"  s{edge.source} -> s{edge.target} [label={label}{colour}];")
        return "\n".join([*lines, "}"]) + "\n"


class InstanceGraph:
    """All states and steps of an instance. States are numbered in breadth-first order.

    Raises UsageError if there are more than `max_states` states, and at an evaluation error.
    """

    def __init__(self, instance: Instance, max_states: int = MAX_STATES) -> None:
        self.original = instance
        self.instance = with_unlimited_capacities(instance)
        self.name = f"{instance.model.name} · {instance.name}"
        self.max_states = max_states
        self.display = Display(self.instance)
        self.states: dict[Key, State] = {}
        self.numbers: dict[Key, int] = {}
        self.initial_count = 0
        self.edges: dict[EdgeId, dict[str, None]] = {}  # with the labels of their steps
        self.parents: dict[int, int] = {}
        self.without_successors: set[int] = set()
        self.bad_states: dict[int, str] = {}  # with their violations
        self.bad_edges: dict[EdgeId, str] = {}
        self.checked = False
        self._label_cache: dict[tuple[object, ...], str] = {}
        try:
            self._explore()
            self._check_properties()
        except EvaluationError as error:
            message = f"{instance.model.place(error.node)}: a spec fault: {error.text}"
            raise UsageError(message, "`spectrace check` shows a trace that leads to it") from None

    # ── exploration ──

    def _explore(self) -> None:
        queue = [state for state in initial_states(self.instance) if self._add(state)]
        self.initial_count = len(queue)
        compiled = CompiledInstance(self.instance)
        for source, state in enumerate(queue):
            self.without_successors.add(source)
            for action in self.instance.actions:
                for outcome in compiled.successors(action, state):
                    if outcome.fault:
                        raise outcome.fault
                    assert outcome.state is not None
                    self.without_successors.discard(source)
                    if self._add(outcome.state):
                        self.parents[len(queue)] = source
                        queue.append(outcome.state)
                        if len(queue) == NATIVE_COUNT_FROM and self._has_too_many_states():
                            raise self._size_error()
                    target = self.numbers.get(state_key(outcome.state))
                    if target is not None:
                        labels = self.edges.setdefault((source, target), {})
                        labels[self._label(action, outcome, state)] = None

    def _add(self, state: State) -> bool:
        """Adds a state if it is new and within the bound, and returns whether it was."""
        key = state_key(state)
        if key in self.states or not is_within_bound(self.instance, state):
            return False
        if len(self.states) == self.max_states:
            raise self._size_error()
        self.numbers[key] = len(self.states)
        self.states[key] = state
        return True

    def _label(self, action: Transition, outcome: ActionOutcome, before: State) -> str:
        """The label of a step. It is cached, since most steps occur in many states."""
        if action.kind in ("loss", "duplication"):  # their labels depend on the state
            return self.display.label(as_step(action, outcome), before)
        step = (action.name, action.process, action.kind)
        cache_key = (*step, outcome.choices, outcome.received, outcome.sent)
        if cache_key not in self._label_cache:
            self._label_cache[cache_key] = self.display.label(as_step(action, outcome), before)
        return self._label_cache[cache_key]

    def _has_too_many_states(self) -> bool:
        """Counts the states with the native engine. False if that cannot run the instance."""
        without_properties = replace(
            self.original, properties=(), temporal=(), refinements=(), scenarios=(), terminal=TRUE
        )
        with suppress(UnsupportedError), reporting_unsupported():
            exploration = Exploration(without_properties, symmetry=False, deadlock=False)
            try:
                result = exploration.run(Limits(max_states=self.max_states + 1))
                return result.distinct_states > self.max_states
            finally:
                exploration.close()
        return False

    def _size_error(self) -> UsageError:
        return UsageError(
            f"{self.name} has more than {self.max_states:,} states, too many to draw",
            "use a smaller instance (-i) or smaller sizes (-D)",
        )

    # ── violations ──

    def _check_properties(self) -> None:
        """Checks all states and edges, or as many as CHECK_SECONDS allow."""
        instance = self.instance
        states = list(self.states.values())
        with suppress(TimeLimitExceeded), enforce_deadline(time.perf_counter() + CHECK_SECONDS):
            for n, state in enumerate(states):
                world = EvaluationScope(instance, state)
                if violation := self._describe_violation(world, ("invariant", "lemma")):
                    self.bad_states[n] = violation
                if n in self.without_successors and not evaluate(instance.terminal, {}, world):
                    self.bad_states.setdefault(n, "deadlock")
            for source, target in self.edges:
                world = EvaluationScope(instance, states[source], states[target])
                if violation := self._describe_violation(world, ("step",)):
                    self.bad_edges[source, target] = violation
            self.checked = True

    def _describe_violation(self, world: EvaluationScope, kinds: tuple[str, ...]) -> str:
        properties = [p for p in self.instance.properties if p.kind in kinds]
        violated = [p.name for p in properties if not evaluate(p.expr, {}, world)]
        return f"violates {', '.join(violated)}" if violated else ""

    def _shortest_path_to_violation(self) -> set[EdgeId]:
        paths = [self._path_to(n) for n in self.bad_states]
        paths += [self._path_to(edge[0]) | {edge} for edge in self.bad_edges]
        return min(paths, key=len, default=set())

    def _path_to(self, n: int) -> set[EdgeId]:
        path = set()
        while n in self.parents:
            path.add((self.parents[n], n))
            n = self.parents[n]
        return path

    # ── drawing ──

    def drawing(self, whole: bool = False) -> GraphDrawing:
        """The nodes and edges to draw. With `whole`, states are never merged."""
        states = list(self.states.values())
        merge = not whole and len(states) > MAX_UNMERGED_STATES and bool(self._observed_variables)
        node_of = self._merge_states(states) if merge else list(range(len(states)))

        members: dict[int, list[int]] = {}
        for n, node in enumerate(node_of):
            members.setdefault(node, []).append(n)
        nodes = []
        for group in members.values():
            violations = dict.fromkeys(self.bad_states[n] for n in group if n in self.bad_states)
            lines = self._describe_state(states[group[0]], states[0], merge)
            is_initial = group[0] < self.initial_count
            nodes.append(GraphNode(lines, is_initial, ", ".join(violations), len(group)))

        path = self._shortest_path_to_violation()
        edges: dict[EdgeId, GraphEdge] = {}
        for step, labels in self.edges.items():
            source, target = (node_of[n] for n in step)
            violation = self.bad_edges.get(step, "")
            if merge and source == target and not violation:
                continue  # it changes nothing that is shown
            edge = edges.setdefault((source, target), GraphEdge(source, target))
            edge.labels |= labels
            edge.wrong = edge.wrong or violation
            edge.marked = edge.marked or step in path
        merged = len(states) if merge else 0
        return GraphDrawing(self.name, nodes, list(edges.values()), merged, self.checked)

    def _merge_states(self, states: list[State]) -> list[int]:
        """For each state, the number of the node that it is merged into."""
        variables = sorted(self._observed_variables)
        nodes: dict[tuple[object, ...], int] = {}
        projections = (tuple(state[name] for name in variables) for state in states)
        return [nodes.setdefault(projection, len(nodes)) for projection in projections]

    @cached_property
    def _observed_variables(self) -> set[str]:
        """The variables that the properties read, including those of the network."""
        instance = self.instance
        expressions = [p.expr for p in instance.properties if p.kind != "lemma"]
        for temporal in instance.temporal:
            expressions += [e for e in (temporal.first, temporal.then) if e is not None]
            expressions += [domain for _, domain in temporal.binders if domain is not None]
        variables: set[str] = set()
        for e in expressions:
            variables.update(reads(e))
            variables.update(instance.messages[name].var for name in _messages_read(e))
        return variables

    def _describe_state(self, state: State, first: State, merge: bool) -> tuple[str, ...]:
        """The values in a node. With `merge`, only those that the properties read."""
        display = self.display
        shown = {name: state[name] for name in self._observed_variables} if merge else state
        if state is first:
            lines = [f"{name} = {value}" for name, value in display.state(shown)]
        else:
            lines = [
                f"{change.path} = {change.new}"
                for change in display.changes(first, state)
                if change.path.partition("[")[0].partition(".")[0] in shown
            ]
        if not merge:
            unchanged = display.hidden(first)
            changed = [row for row in display.hidden(state) if row not in unchanged]
            lines += [f"{name}: {value}" for name, value in changed]
        elif kinds := [name for name, m in self.instance.messages.items() if m.var in shown]:
            lines.append(f"in the network: {display.network(state, kinds)}")
        return tuple(lines)


def _messages_read(e: Expr) -> Iterator[str]:
    """The kinds of messages that an expression looks for in the network."""
    if isinstance(e, Sent):
        yield e.message
    for part in parts(e):
        yield from _messages_read(part)


def _quote(text: str) -> str:
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n") + '"'
