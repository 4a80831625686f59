"""Explores a small model as a graph: a node for each state, an edge for each step.

The first node shows its whole state, and the others their differences from it. Violations and
deadlocks are marked, and so is a shortest path to one. In a large graph, states are merged if they
agree on all variables that the properties read.

The same code serves both languages. The `Presenter` (presenter.py) turns states and steps into
text, and its `machine` takes the steps. States outside the model's bound are left out.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from contextlib import suppress
from functools import cached_property

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.command_result import embed_page
from spectrace.core.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.core.base.errors import UsageError
from spectrace.core.engines.results import State
from spectrace.core.models.machine import ModelError
from spectrace.core.models.presenter import Presenter
from spectrace.core.models.search import Path, search_breadth_first
from spectrace.core.report.diagrams.state_graph import FORMATS
from spectrace.core.report.graph import GraphDrawing, GraphEdge, GraphNode
from spectrace.core.system.clocks import perf_counter

MAX_STATES = 20_000
MAX_UNMERGED_STATES = 200
FAST_COUNT_FROM = 2_000  # at this many states, a faster engine checks if there are too many
CHECK_SECONDS = 10.0  # the time limit for checking the properties

EdgeId = tuple[int, int]  # the numbers of the source and the target


class ExploredGraph:
    """All states and steps of a model. States are numbered in breadth-first order.

    Raises UsageError if there are too many states, and at an evaluation error.
    """

    def __init__(self, presenter: Presenter) -> None:
        self.presenter = presenter
        self.machine = presenter.machine
        self.states: list[State] = []
        self.levels: list[int] = []  # the depth of each state, from 1
        self.numbers: dict[Hashable, int] = {}  # the hashable form of a state → its number
        # The labels of each edge's steps, as the keys of a dict, which keeps their order.
        self.edges: dict[EdgeId, dict[str, None]] = {}
        # Each state's predecessor on a shortest path. Exactly the initial states have none.
        self.parents: dict[int, int] = {}
        self.without_successors: set[int] = set()  # apart from faults; a cut step counts as one
        self.bad_states: dict[int, str] = {}  # the text is "violates NAMES" or "deadlock"
        self.bad_edges: dict[EdgeId, str] = {}
        self.checked = False  # whether the properties were checked everywhere in time
        self._explore()
        self._check_properties()

    # ── exploration ──

    def _explore(self) -> None:
        machine = self.machine
        starts = (Path(s) for s in machine.initial_states() if machine.is_within_bound(None, s))
        for n, path in enumerate(search_breadth_first(starts, self._expand, self._number)):
            if n == MAX_STATES or (n == FAST_COUNT_FROM and self.presenter.exceeds(MAX_STATES)):
                raise UsageError(
                    f"{self.presenter.title} has more than {MAX_STATES:,} states, too many to draw",
                    "use a smaller instance (-i) or smaller sizes (-D)",
                )
            self.states.append(path.state)
            self.levels.append(path.level)
            if path.previous:
                self.parents[n] = self._number(path.previous)

    def _number(self, path: Path) -> int:
        """Returns the number of a path's last state. A new state gets the next free number."""
        return self.numbers.setdefault(self.machine.key(path.state), len(self.numbers))

    def _expand(self, path: Path) -> Iterator[Path]:
        """Yields the path extended by each step within the bound, and records these as edges."""
        source = self._number(path)
        self.without_successors.add(source)
        for step in self.machine.steps(path.state, level=path.level):
            if step.action.is_own:
                self.without_successors.discard(source)
            longer = path.then(step)
            if self.machine.is_within_bound(path.state, longer.state, longer.level):
                label = self.presenter.label(path.state, step, path.level)
                self.edges.setdefault((source, self._number(longer)), {})[label] = None
                yield longer

    # ── violations ──

    def _check_properties(self) -> None:
        """Checks all states and edges, or as many as CHECK_SECONDS allow."""
        with suppress(TimeLimitExceeded), enforce_deadline(perf_counter() + CHECK_SECONDS):
            for n, state in enumerate(self.states):
                kinds = ["invariant", "lemma"] + ([] if n in self.parents else ["initial"])
                if violation := self._describe_violation(kinds, state, self.levels[n], None):
                    self.bad_states[n] = violation
                # A `terminal` state may have no step. In `holds(before, state, level)`, `before` is
                # None for a condition on one state.
                if n in self.without_successors and not self.machine.terminal.holds(None, state, 1):
                    self.bad_states.setdefault(n, "deadlock")
            for source, target in self.edges:
                after = self.states[target]
                level = self.levels[source] + 1
                if violation := self._describe_violation(
                    ["step"], after, level, self.states[source]
                ):
                    self.bad_edges[source, target] = violation
            self.checked = True

    def _describe_violation(
        self, kinds: list[str], state: State, level: int, before: State | None
    ) -> str:
        """Names the violated properties of these kinds, or returns "" if all hold.

        before: the source of the step for step properties, and otherwise None.
        """
        properties = [p for p in self.machine.properties if p.kind in kinds]
        violated = [p.name for p in properties if not p.holds(before, state, level)]
        for claim in self.machine.refinements if {"initial", "step"} & set(kinds) else ():
            try:
                violated += [] if claim.holds(before, state, level) else [claim.name]
            except ModelError as error:
                violated.append(f"{claim.name} ({error.message})")
        return f"violates {', '.join(dict.fromkeys(violated))}" if violated else ""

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
        """Returns the nodes and edges to draw. With `whole`, states are never merged."""
        states = self.states
        merge = not whole and len(states) > MAX_UNMERGED_STATES and bool(self._observed)
        node_of = self._merge_states(states) if merge else list(range(len(states)))

        members: dict[int, list[int]] = {}
        for n, node in enumerate(node_of):
            members.setdefault(node, []).append(n)
        nodes = []
        for group in members.values():
            violations = dict.fromkeys(self.bad_states[n] for n in group if n in self.bad_states)
            lines = self._describe_state(states[group[0]], states[0], merge)
            is_initial = group[0] not in self.parents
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
        title, steps = self.presenter.title, list(edges.values())
        return GraphDrawing(title, nodes, steps, merged, self.checked, self._list_caveats())

    def _list_caveats(self) -> list[str]:
        """What `check` would decide or mention, and the graph does not show."""
        presenter = self.presenter
        asked = (*self.machine.properties, *self.machine.refinements)
        checked = {p.name for p in asked if p.kind != "reachable"} - self.machine.liveness.keys()
        names = [name for name in dict.fromkeys(presenter.list_stated()) if name not in checked]
        names += [x.subject for x in presenter.omissions]
        names += [f"the fairness of {name}" for name in presenter.list_fair_refinements()]
        caveats = [f"the graph is {presenter.caveat}"] if presenter.caveat else []
        return [f"not checked here: {', '.join(names)}", *caveats] if names else caveats

    def _merge_states(self, states: list[State]) -> list[int]:
        """For each state, the number of the node that it is merged into."""
        variables = sorted(self._observed)
        nodes: dict[tuple[object, ...], int] = {}
        projections = (tuple(state[name] for name in variables) for state in states)
        return [nodes.setdefault(projection, len(nodes)) for projection in projections]

    @cached_property
    def _observed(self) -> set[str]:
        """The variables that the properties read."""
        return self.presenter.find_observed()

    def _describe_state(self, state: State, first: State, merge: bool) -> tuple[str, ...]:
        """Returns the lines of a node: all of `first`, and for another state what differs from it.

        With `merge`, only the variables that the properties read are shown.
        """
        presenter = self.presenter
        only = self._observed if merge else None
        if state is first:
            lines = [f"{name} = {value}" for name, value in presenter.format_state(state, only)]
        else:
            lines = [
                f"{change.path} = {change.new}"
                for change in presenter.list_changes(first, state)
                # A path such as `log[n1].term` begins with the name of its variable.
                if only is None or change.path.partition("[")[0].partition(".")[0] in only
            ]
        # A `.spec` also has rows for its messages in transit and its budgets of faults. Unless
        # states are merged, those that the first state has are left out.
        unchanged = [] if merge else presenter.format_network(first)
        network = [row for row in presenter.format_network(state, only) if row not in unchanged]
        return (*lines, *(f"{name}: {value}" for name, value in network))


class StateGraph:
    """The state graph of a small model.

    Args:
        presenter: That of the model to explore.
        every: Draw every state, even if there are so many that similar ones would be merged.
    """

    def __init__(self, presenter: Presenter, every: bool = False) -> None:
        graph = ExploredGraph(presenter)
        self.states = len(graph.states)
        self.drawing = graph.drawing(every)

    def __repr__(self) -> str:
        return f"<StateGraph {self.drawing.name}: {self.states:,} states>"

    def draw(self, form: str = "html") -> str:
        """Renders the graph as "html", "svg" or "dot". Raises UsageError if it is too large."""
        if form not in FORMATS:
            hint = suggest_name(str(form), FORMATS) or f"the formats are {', '.join(FORMATS)}"
            raise UsageError(f"unknown format `{form}` for a state graph", hint)
        return FORMATS[form](self.drawing)

    def html(self) -> str:
        """Renders a page on which one can walk from state to state."""
        return self.draw("html")

    def _repr_html_(self) -> str:
        """The representation in notebooks."""
        return embed_page(self.html())
