"""The state graph of a finished search, with steps that can be filtered and reversed.

The search has learnt a step as a guard and edits. Now that all values are known, it becomes a table
of *moves* for each cell. For `require term == 1; term += 1; send Ping` in a set network, these are

    term      1 → 2
    channel   {} → {Ping},  {Ping} → {Ping}

Each step here changes the state, since one that stutters does not count for fairness.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator
from functools import cache
from itertools import zip_longest

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.graphs import find_components
from spectrace.core.engines.native.kernels.diagrams import diagram_fields as d
from spectrace.core.engines.symbolic import cells as c
from spectrace.core.engines.symbolic.cells import Cell, Edits
from spectrace.core.engines.symbolic.search import Search
from spectrace.core.engines.symbolic.steps import CUT, RECEIVED, STEP, Run
from spectrace.core.spec.semantics.interpreter import ActionOutcome
from spectrace.core.spec.semantics.liveness import FairnessCondition, conditions_met
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import statements

Moves = frozenset[tuple[int, int]]  # the old and new labels of one cell
FORWARDS, BACKWARDS, GUARD = "forwards", "backwards", "guard"  # the diagrams of a step


@dataclass(eq=False)
class Step:
    """A step that the bound cuts has only its guard, as moves that change nothing."""

    run: Run
    conditions: frozenset[FairnessCondition]
    moves: dict[Cell, Moves]


class Graph:
    """The `steps` between the reachable `states`, and those that the bound has `cut`.

    A step that changes only `ignored` variables counts as stuttering.
    """

    def __init__(self, search: Search, states: int, ignored: Container[str] = ()) -> None:
        self._ignored = ignored
        self.search = search
        self.forest = search.forest
        self.states = states
        self._labels: dict[Cell, list[int]] = defaultdict(list)
        for label in sorted(self.list_labels(states)):
            self._labels[search.cells.meanings[label][0]].append(label)
        self._moves = cache(self._list_moves)
        self._edges = cache(self._list_edges)
        self._path = cache(self._make_path)
        self.changes = cache(lambda moves: frozenset(x for x in moves if x[0] != x[1]))
        self.cut = [self._describe(run) for run in search.finished if run.end == CUT]
        steps = [self._describe(run) for run in search.finished if run.end == STEP]
        self.steps = [part for step in steps for part in self._drop_stuttering(step)]

    def list_labels(self, states: int) -> set[int]:
        labels: set[int] = set()
        nodes = {states}
        for _ in self.search.order:
            self.search.poll()
            edges = list(map(self.forest.read_edges, nodes))
            labels.update(*edges)
            nodes = {child for own in edges for child in own.values()}
        return labels

    # Steps

    def _describe(self, run: Run) -> Step:
        self.search.poll()
        cells = self.search.cells
        moves = {}
        for cell in self.search.find_guard(run) if run.end == CUT else run.known | run.edits:
            if cell not in cells.constants:
                known = cells.label_value(cell, run.known[cell]) if cell in run.known else None
                moves[cell] = self._moves(cell, known, run.edits.get(cell, ()), run.end == CUT)
        return Step(run, self._list_conditions(run), moves)

    def _list_moves(self, cell: Cell, known: int | None, edits: Edits, is_cut: bool) -> Moves:
        cells = self.search.cells
        moves = []
        for old in [known] if known else self._labels[cell]:
            value = c.apply_edits(edits, cells.meanings[old][1])
            new = old if is_cut else cells.find_label(cell, value)
            if new and value is not c.DISABLED:
                moves.append((old, new))
        return frozenset(moves)

    def _list_conditions(self, run: Run) -> frozenset[FairnessCondition]:
        action = run.action
        names = [name for name, _ in action.params]
        if action.drawn:
            chosen = [s.name for s in statements(action.body) if isinstance(s, ir.Choose)]
            names += chosen[: action.drawn]
        choices = tuple((name, run.env[name]) for name in names)
        outcome = ActionOutcome(None, choices, run.env.get(RECEIVED))
        return conditions_met(self.search.steps.instance, action, outcome)

    def _drop_stuttering(self, step: Step) -> list[Step]:
        """Unless some cell is sure to change, returns a step for each one that may."""
        cells = [cell for cell in step.moves if cell.variable not in self._ignored]
        changes = {cell: self.changes(step.moves[cell]) for cell in cells}
        if any(len(changes[cell]) == len(step.moves[cell]) for cell in cells):
            return [step]
        parts = (step.moves | {cell: own} for cell, own in changes.items() if own)
        return [Step(step.run, step.conditions, moves) for moves in parts]

    def keep_cyclic(self, steps: list[Step], states: int) -> list[Step]:
        """Drops the steps that no cycle within these states can take, as one cell shows."""
        labels = self.list_labels(states) if steps else set()
        while True:
            self.search.poll()
            tables = {moves for step in steps for moves in step.moves.values()}
            targets = defaultdict(set)
            for old, new in frozenset().union(*tables):
                if new in labels:
                    targets[old].add(new)
            part = {x: own for own in find_components(labels, targets.__getitem__) for x in own}
            cyclic = {x for x in tables if any(new in part.get(old, ()) for old, new in x)}
            if cyclic == tables:
                return steps
            steps = [step for step in steps if cyclic.issuperset(step.moves.values())]

    # Diagrams

    def _list_edges(self, cell: Cell, moves: Moves, form: str) -> list[tuple[int, ...]]:
        """The labels for some moves. An operation has one result, so it may take several."""
        cells = self.search.cells
        by_source = defaultdict(list)
        for move in sorted(moves):
            source, target = reversed(move) if form == BACKWARDS else move
            by_source[source].append((source, source if form == GUARD else target))
        edges: list[tuple[int, ...]] = []
        for column in zip_longest(*by_source.values()):
            pairs = list(filter(None, column))
            if len(pairs) == 1:
                edges.append(pairs[0][:1] if form == GUARD else pairs[0])
            else:
                table = {cells.meanings[a][1]: cells.meanings[b][1] for a, b in pairs}
                edges.append((cells.label_edits(cell, ((c.LOOK_UP, table.get),)),))
        return edges

    def _make_path(self, step: Step, form: str) -> int:
        self.search.poll()
        forest = self.forest
        node = d.LEAF
        below = 0  # the level of `node`, once it has one
        for cell in sorted(step.moves, key=lambda cell: -cell.level):
            gap = (d.ANY,) * (below - cell.level - 1)
            edges = self._edges(cell, step.moves[cell], form)
            node = forest.unite_all([forest.prefix(labels + gap, node) for labels in edges])
            below = cell.level
        return forest.prefix([d.ANY] * below, node)

    def unite(self, steps: Iterable[Step], form: str = FORWARDS) -> int:
        return self.forest.unite_all(self._path(step, form) for step in steps)

    def make_chain(self, steps: Iterable[Step], form: str = FORWARDS) -> list[int]:
        """Returns a relation for each level at which some of the steps begin, from the bottom."""
        by_top = defaultdict(list)
        for step in steps:
            by_top[min(cell.level for cell in step.moves)].append(step)
        return [self.unite(by_top[top], form) for top in sorted(by_top, reverse=True)]

    # Searching

    def follow(self, states: int, relation: int, within: int) -> int:
        self.search.poll()
        return self.forest.intersect(self.forest.image(0, states, relation), within)

    def grow(self, states: int, chain: list[int], within: int) -> Iterator[int]:
        """Yields ever larger sets, each with some successors of the one before, until none is left.

        Taking the relations in turn needs fewer rounds and smaller diagrams than breadth first.
        """
        yield states
        before = d.EMPTY
        while states not in (before, within):
            before = states
            for relation in chain:
                larger = self.forest.unite(states, self.follow(states, relation, within))
                if larger != states:
                    states = larger
                    yield states

    def reach(self, states: int, chain: list[int], within: int) -> int:
        *_, reached = self.grow(states, chain, within)
        return reached
