"""The state graph of a small instance: a node for each state, an edge for each step.

The first node shows its whole state, the others their differences from it; nodes also show the
messages in the network.  States and steps that violate a property and deadlocks are marked, and so
is a shortest path to one.  With more than MAX_DRAWN states, those that agree in all that the
properties read are one node.  With more than MAX_STATES, the graph is refused.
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
MAX_DRAWN = 200  # with more states, those that agree on what the properties read are merged
COUNTED_FROM = 2_000  # at this many states, the native engine checks whether there are too many
SECONDS = 10.0  # time limit for checking properties
RED = ", color=red, fontcolor=red"


class InstanceGraph:
    """All states and steps of an instance.

    Raises UsageError if there are more than `most` states, or at a spec fault.
    """

    def __init__(self, instance: Instance, most: int = MAX_STATES) -> None:
        self.original = instance
        self.most = most
        self.instance = instance = with_unlimited_capacities(instance)
        self.display = Display(instance)
        self.states: dict[Key, State] = {}
        self.ids: dict[Key, int] = {}
        self.edges: dict[tuple[int, int], dict[str, None]] = {}
        self.parents: dict[int, int] = {}
        self.labels: dict[tuple[object, ...], str] = {}
        self.stuck: list[int] = []
        self.wrong: dict[tuple[int, ...], str] = {}  # state (n,) or step (a, b) → its violation
        self.checked = False
        try:
            self._explore()
            self._check()
        except EvaluationError as fault:
            hint = "`spectrace check` shows how it comes about"
            raise UsageError(
                f"{instance.model.place(fault.node)}: a spec fault: {fault.text}", hint
            ) from None

    def _explore(self) -> None:
        frontier = [s for s in initial_states(self.instance) if self._add(s)]
        self.initial, compiled = len(frontier), CompiledInstance(self.instance)
        for state in frontier:
            n = self.ids[state_key(state)]
            stuck = True
            for action in self.instance.actions:
                for o in compiled.successors(action, state):
                    if o.fault:
                        raise o.fault
                    assert o.state is not None
                    stuck = False
                    if self._add(o.state):
                        frontier.append(o.state)
                        if len(frontier) == COUNTED_FROM and self._has_more():
                            raise self._too_many()
                        self.parents[self.ids[state_key(o.state)]] = n
                    if (to := self.ids.get(state_key(o.state))) is not None:
                        self.edges.setdefault((n, to), {})[self._label(action, o, state)] = None
            self.stuck += [n] if stuck else []

    def _label(self, action: Transition, o: ActionOutcome, before: State) -> str:
        """The label of a step.  Cached, since most steps occur in many states."""
        if action.kind in ("loss", "duplication"):
            return self.display.label(as_step(action, o), before)
        cache_key = action.name, action.process, action.kind, o.choices, o.received, o.sent
        if cache_key not in self.labels:
            self.labels[cache_key] = self.display.label(as_step(action, o), before)
        return self.labels[cache_key]

    def _check(self) -> None:
        """Checks all states and steps, within SECONDS."""
        states = list(self.states.values())
        with suppress(TimeLimitExceeded), enforce_deadline(time.perf_counter() + SECONDS):
            for n, state in enumerate(states):
                world = EvaluationScope(self.instance, state)
                self._check_properties((n,), world, ("invariant", "lemma"))
                if n in self.stuck and not evaluate(self.instance.terminal, {}, world):
                    self.wrong.setdefault((n,), "deadlock")
            for a, b in self.edges:
                self._check_properties(
                    (a, b), EvaluationScope(self.instance, states[a], states[b]), ("step",)
                )
            self.checked = True

    def _check_properties(
        self, place: tuple[int, ...], world: EvaluationScope, kinds: tuple[str, ...]
    ) -> None:
        broken = [
            p.name
            for p in self.instance.properties
            if p.kind in kinds and not evaluate(p.expr, {}, world)
        ]
        if broken:
            self.wrong[place] = f"breaks {', '.join(broken)}"

    def _path_to_violation(self) -> set[tuple[int, ...]]:
        """The steps of a shortest path to a violation."""
        ways = []
        for place in self.wrong:
            way: set[tuple[int, ...]] = {place} if len(place) == 2 else set()
            n = place[0]
            while n in self.parents:
                way.add((self.parents[n], n))
                n = self.parents[n]
            ways.append(way)
        return min(ways, key=len) if ways else set()

    def _add(self, state: State) -> bool:
        """Adds a state.  True if it is new and within the bound."""
        k = state_key(state)
        if k in self.states or not is_within_bound(self.instance, state):
            return False
        if len(self.states) == self.most:
            raise self._too_many()
        self.ids[k] = len(self.states)
        self.states[k] = state
        return True

    def _has_more(self) -> bool:
        """Does the instance have more than `most` states?"""
        bare = replace(
            self.original, properties=(), temporal=(), refinements=(), scenarios=(), terminal=TRUE
        )
        with suppress(UnsupportedError), reporting_unsupported():
            exploration = Exploration(bare, symmetry=False, deadlock=False)
            try:
                return exploration.run(Limits(max_states=self.most + 1)).distinct_states > self.most
            finally:
                exploration.close()
        return False

    def _too_many(self) -> UsageError:
        name = f"{self.instance.model.name} · {self.instance.name}"
        hint = "take a smaller instance (-i), or smaller sizes (-D)"
        return UsageError(f"{name} has more than {self.most:,} states, too many to draw", hint)

    def drawing(self, whole: bool = False) -> GraphDrawing:
        """The graph as it is drawn.  whole: with every state, also if there are many."""
        states = list(self.states.values())
        path = self._path_to_violation()
        merged = not whole and len(states) > MAX_DRAWN and bool(self._read)
        group = self._groups(states) if merged else list(range(len(states)))
        members: dict[int, list[int]] = {}
        for n, g in enumerate(group):
            members.setdefault(g, []).append(n)
        nodes = []
        for ids in members.values():
            wrong = dict.fromkeys(self.wrong[n,] for n in ids if (n,) in self.wrong)
            lines = self._lines_of(ids[0], states[0], states[ids[0]], merged)
            nodes.append(GraphNode(lines, ids[0] < self.initial, ", ".join(wrong), len(ids)))
        edges: dict[tuple[int, int], GraphEdge] = {}
        for (a, b), labels in self.edges.items():
            wrong_step = self.wrong.get((a, b), "")
            if merged and group[a] == group[b] and not wrong_step:
                continue  # it changes nothing that is shown
            e = edges.setdefault((group[a], group[b]), GraphEdge(group[a], group[b]))
            e.labels |= labels
            e.wrong, e.marked = e.wrong or wrong_step, e.marked or (a, b) in path
        name = f"{self.instance.model.name} · {self.instance.name}"
        return GraphDrawing(
            name, nodes, list(edges.values()), len(states) if merged else 0, self.checked
        )

    def _groups(self, states: list[State]) -> list[int]:
        """For each state the number of its group: the states that agree in what the properties
        read.
        """
        names = sorted(self._read)
        numbers = dict[tuple[object, ...], int]()
        return [numbers.setdefault(tuple(s[v] for v in names), len(numbers)) for s in states]

    @cached_property
    def _read(self) -> set[str]:
        """The variables that the properties read, including those of the network."""
        i = self.instance
        asked = [p.expr for p in i.properties if p.kind != "lemma"]  # lemmas are only for proofs
        for t in i.temporal:
            asked += [
                e for e in (t.first, t.then, *(domain for _, domain in t.binders)) if e is not None
            ]
        found = {v for e in asked for v in reads(e)}
        return found | {i.messages[m].var for e in asked for m in _messages(e)}

    def _lines_of(self, n: int, first: State, state: State, merged: bool) -> tuple[str, ...]:
        """The lines of a node.  merged: only what the properties read."""
        shown = [name for name in state if not merged or name in self._read]
        changes = [
            c
            for c in self.display.changes(first, state)
            if c.path.partition("[")[0].partition(".")[0] in shown
        ]
        lines = [f"{c.path} = {c.new}" for c in changes]
        if n == 0:
            lines = [
                f"{name} = {value}"
                for name, value in self.display.state({name: state[name] for name in shown})
            ]
        if merged:
            kinds = [name for name, m in self.instance.messages.items() if m.var in shown]
            return *lines, *(
                [f"in the network: {self.display.network(state, kinds)}"] if kinds else []
            )
        before = dict(self.display.hidden(first))
        return *lines, *(
            f"{name}: {value}"
            for name, value in self.display.hidden(state)
            if value != before[name]
        )


def _messages(e: Expr) -> Iterator[str]:
    """The kinds of messages that an expression asks for."""
    if isinstance(e, Sent):
        yield e.message
    for p in parts(e):
        yield from _messages(p)


@dataclass(frozen=True)
class GraphNode:
    """A state, or `count` merged states.  wrong: the violation in it, if any."""

    lines: tuple[str, ...]
    initial: bool = False
    wrong: str = ""
    count: int = 1


@dataclass
class GraphEdge:
    """The steps from one node to another.  marked: on a shortest path to a violation."""

    source: int
    target: int
    labels: dict[str, None] = field(default_factory=dict)
    wrong: str = ""
    marked: bool = False


@dataclass(frozen=True)
class GraphDrawing:
    """Nodes and edges.

    merged: the number of states if they were merged, else 0.  checked: checking the properties
    finished.
    """

    name: str
    nodes: list[GraphNode]
    edges: list[GraphEdge]
    merged: int = 0
    checked: bool = True

    @property
    def notes(self) -> list[str]:
        """Caveats to show with the graph."""
        found = [] if self.nodes else ["there is no initial state, or none within the bound"]
        if self.merged:
            found.append(
                f"{self.merged:,} states; those that agree in what the properties read are one node"
            )
        return (
            found
            if self.checked
            else [*found, "not all properties were looked at: that takes too long"]
        )

    def dot(self) -> str:
        """The graph in the language of Graphviz."""
        lines = [
            f"digraph {_quoted(self.name.partition(' · ')[0])} {{",
            "  node [shape=box, fontname=monospace];",
            "  edge [fontname=monospace];",
            *(f"  // {note}" for note in self.notes),
        ]
        for n, node in enumerate(self.nodes):
            style = (", style=bold" if node.initial else "") + (RED if node.wrong else "")
            lines.append(f"  s{n} [label={_quoted(chr(10).join(node_lines(node)))}{style}];")
        for e in self.edges:
            text = "\n".join([*e.labels, *([e.wrong] if e.wrong else [])])
            lines.append(
                f"  s{e.source} -> s{e.target} "
                f"[label={_quoted(text)}{RED if e.wrong or e.marked else ''}];"
            )
        return "\n".join([*lines, "}"]) + "\n"


def node_lines(node: GraphNode) -> list[str]:
    """All lines of a node."""
    several = [f"({node.count:,} states)"] if node.count > 1 else []
    return [*node.lines, *several, *([node.wrong] if node.wrong else [])]


def _quoted(text: str) -> str:
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n") + '"'
