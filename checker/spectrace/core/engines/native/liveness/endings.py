"""Finds the cycles of a state graph in which a counterexample to a temporal formula can end.

formula_search.py uses this for any `StateGraph` (graph.py), such as that of a TLA+ model. The
tableau of the negated formula (base/temporal/tableau.py) reduces what it demands of a cycle to an
*ending*, which is made of propositions about states and steps:

    stay     is true at every position of the cycle
    visits   each is true at some position
    pairs    each is `taken` at some position, or `enabled` at none, as in strong fairness

A cycle also has to pass an *entry*: a state that a path can reach with the tableau ready for this
ending. A behaviour may instead stutter at an entry forever, if that satisfies the ending.

Strongly connected components are refined until each satisfies all conditions (E. A. Emerson and
C.-L. Lei, Modalities for model checking: branching time logic strikes back, 1987). The graph is
first restricted to `stay`, and to the states that can reach a cycle at all. A component without an
entry, or without one of the visits, is dropped. If a pair is never taken in a component, the states
that enable it are removed, and the rest is split again. In each component that remains, a cycle
through all its edges satisfies the ending. `search_from` prepares the search for a short one.

Evaluating propositions is the costly part, so `Truths` does that on demand, for arrays of states or
edges.
"""

from __future__ import annotations

from functools import cached_property
from itertools import compress

import numpy as np

from spectrace.core.base.temporal.formulas import And, Formula, Not, Or, has_action
from spectrace.core.base.temporal.tableau import Ending
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.kernels.liveness.graph_fields import Components, Graph, Stack
from spectrace.core.engines.native.liveness.graph import NO_MOVES, NO_PERMS, Array, Truths
from spectrace.core.spec.semantics.lasso import Conditions, CycleSearch
from spectrace.core.spec.semantics.liveness import FairnessCondition

CYCLE_KERNELS = get_kernels("liveness/cycles")
EDGE_KERNELS = get_kernels("liveness/inner_edges")
PASSES = get_kernels("liveness/passes")

NO_COMPONENT = -1
# A witness in a large component is usually found in a sample, which saves evaluating the rest.
SAMPLE_STRIDES = (2048, 32, 1)
PIECE_EDGES = 1 << 17  # that are listed at once
KEPT_REGIONS = 2
MIN_DROPPED_SHARE = 1 / 16  # of the states that are left, for a further pass
BLOCK_STATES = 128  # states whose conditions are evaluated together while a cycle is built


def _drop_finite(ends: Array, targets: Array, is_left: Array) -> None:
    """Drops states from which no path goes on forever, for as long as a pass finds many."""
    left = np.count_nonzero(is_left)
    for step in (-1, 1):  # edges lead to earlier states if many are initial
        while left:
            dropped = PASSES.drop_finite(ends, targets, is_left, step)
            left -= dropped
            if dropped < MIN_DROPPED_SHARE * left:
                break


def _split(ends: Array, targets: Array, states: Array) -> tuple[Array, int]:
    """The component of each state in the subgraph of `states`, and the number of components."""
    size = len(ends) - 1
    is_left = np.zeros(size, bool)
    is_left[states] = True
    _drop_finite(ends, targets, is_left)
    states = states[is_left[states]]
    if not len(states):
        return _list_no_components(size), 0
    zone = is_left.astype(np.int32)
    low, pending, members, path, indices = (np.empty(size, np.int32) for _ in range(5))
    bounds = np.empty(size + 2, np.int64)
    count = CYCLE_KERNELS.components(
        Graph(ends, targets, NO_PERMS, NO_MOVES),
        Components(zone, low, members, bounds),
        Stack(pending, path, indices, np.empty(size, np.int64)),
        1,
        states,
    )
    component = np.full(size, NO_COMPONENT, np.int32)
    sizes = np.diff(bounds[: count + 1])
    component[members[: bounds[count]]] = np.repeat(np.arange(count, dtype=np.int32), sizes)
    return component, count


def _list_no_components(size: int) -> Array:
    """An array that takes no memory, and cannot be changed."""
    return np.broadcast_to(np.int32(NO_COMPONENT), size)


class Regions:
    """The components of the part of a graph in which a proposition about states is true.

    Many endings have the same `stay`, in one formula and in those under one quantifier. So the
    latest results are kept. Nobody may change their arrays, or the dictionary of them, which
    workers (helpers.py) share.
    """

    def __init__(self, truths: Truths) -> None:
        self.truths = truths
        self._kept: dict[Formula, tuple[Array, Array, int]] = {}

    @cached_property
    def cyclic(self) -> Array:
        """The states that may be on a cycle. Many graphs have none."""
        graph = self.truths.graph
        is_left = np.ones(self.truths.count, bool)
        _drop_finite(graph.ends, graph.targets, is_left)
        return np.flatnonzero(is_left).astype(np.int32)

    def split(self, stay: Formula) -> tuple[Array, Array, int]:
        """The `cyclic` states with `stay`, the component of each state, and their number."""
        if (found := self._kept.get(stay)) is None:
            graph = self.truths.graph
            states = self.cyclic[self.truths.in_states(stay, self.cyclic)]
            found = states, *_split(graph.ends, graph.targets, states)
        others = [item for item in self._kept.items() if item[0] != stay]
        self._kept = dict([*others, (stay, found)][-KEPT_REGIONS:])
        return found


class EndingCycles:
    """The cycles that satisfy an ending and pass through a state that is marked in `is_entry`.

    only_stutters: look only for those that stay in one state, which needs no components.
    """

    def __init__(
        self, regions: Regions, ending: Ending, is_entry: Array, only_stutters: bool = False
    ) -> None:
        self.truths = truths = regions.truths
        self.ending = ending
        self.targets = truths.graph.targets
        self.component = _list_no_components(truths.count)
        """For each state of such a cycle, a number that identifies its component."""
        # Each condition, where it is enabled, and where it is taken. A visit is treated as a weak
        # condition that is enabled until it is made.
        self._conditions: list[tuple[FairnessCondition, Formula, Formula]] = []
        for visit in ending.visits:
            self._add_condition(Not(visit), visit, strong=False)
        for pair in ending.pairs:
            self._add_condition(And((pair.enabled, Not(pair.taken))), pair.taken, strong=True)
        self._enabled: dict[int, Conditions] = {}
        self._steps: dict[int, list[tuple[int | None, Conditions]]] = {}

        entries = np.flatnonzero(is_entry).astype(np.int32)
        entries = entries[truths.in_states(ending.stay, entries)]
        self.is_start = np.zeros(truths.count, bool)
        """The entries at which such a cycle, or stuttering, can begin."""
        if len(entries):
            if not only_stutters and len(regions.cyclic):
                self._find_components(regions, entries)
            # Stuttering forever satisfies the ending where no condition is enabled.
            for _, enabled, _ in self._conditions:
                entries = entries[~truths.in_states(enabled, entries)]
            self.is_start[entries] = True

    def _add_condition(self, enabled: Formula, taken: Formula, strong: bool) -> None:
        condition = FairnessCondition(str(len(self._conditions)), None, strong, None)
        self._conditions.append((condition, enabled, taken))

    # ── components ──

    def _find_components(self, regions: Regions, entries: Array) -> None:
        """Fills `component` and `is_start`. Each pass splits `states`, and decides some."""
        truths = self.truths
        states, component, count = regions.split(self.ending.stay)
        must_filter_edges = has_action(self.ending.stay)
        numbered = 0
        while count:
            is_candidate = np.zeros(count + 1, bool)  # the last entry is for NO_COMPONENT
            is_candidate[component[entries]] = True
            is_candidate[NO_COMPONENT] = False
            states = states[is_candidate[component[states]]]
            if not len(states):
                return
            # If `stay` is about steps too, remove the edges on which it is false, and split again.
            # This waits for the first pass, which leaves fewer to evaluate.
            if must_filter_edges:
                must_filter_edges = False
                self.targets = self.targets.copy()
                for piece in self._divide(states):
                    edges = self._list_inner_edges(component, piece)
                    self.targets[edges[~truths.on_edges(self.ending.stay, edges)]] = -1
                component, count = _split(truths.graph.ends, self.targets, states)
                continue
            for visit in self.ending.visits:
                is_candidate &= ~self._lacks(visit, component, is_candidate, states)
            is_unfair = np.zeros(truths.count, bool)
            for pair in self.ending.pairs:
                is_untaken = self._lacks(pair.taken, component, is_candidate, states)
                suspects = states[is_untaken[component[states]]]
                is_unfair[suspects[truths.in_states(pair.enabled, suspects)]] = True
            states = states[is_candidate[component[states]]]
            # A component without unfair states is accepted. The others are split again without
            # them.
            must_refine = np.zeros(count + 1, bool)
            must_refine[component[is_unfair]] = True
            fair = states[~must_refine[component[states]]]
            if len(fair):
                self.component = np.require(self.component, requirements="W")
                self.component[fair] = numbered + component[fair]
                self.is_start[entries] = self.component[entries] != NO_COMPONENT
            numbered += count
            states = states[must_refine[component[states]] & ~is_unfair[states]]
            component, count = _split(truths.graph.ends, self.targets, states)

    def _list_inner_edges(self, component: Array, states: Array) -> Array:
        """The edges from these states that stay in their components."""
        ends = self.truths.graph.ends
        edges = np.empty((ends[states + 1] - ends[states]).sum(), np.int64)
        return edges[: EDGE_KERNELS.list_inner_edges(ends, self.targets, component, states, edges)]

    def _divide(self, states: Array) -> list[Array]:
        """Divides states into pieces with about PIECE_EDGES edges, which limits the memory."""
        ends = self.truths.graph.ends
        edges = np.cumsum(ends[states + 1] - ends[states])
        bounds = np.searchsorted(edges, np.arange(PIECE_EDGES, edges.max(initial=0), PIECE_EDGES))
        return np.split(states, bounds)

    def _lacks(self, goal: Formula, component: Array, is_candidate: Array, states: Array) -> Array:
        """For each component, whether it is a candidate in which `goal` is true nowhere."""
        truths = self.truths
        lacks = is_candidate.copy()
        # Edges are tried only from states in which the goal is false, as then are these operands.
        on_steps = Or(tuple(filter(has_action, goal.operands))) if isinstance(goal, Or) else goal
        for stride in SAMPLE_STRIDES:
            if lacks.any():
                sample = states[::stride]
                sample = sample[lacks[component[sample]]]
                lacks[component[sample[truths.in_states(goal, sample)]]] = False
                for piece in self._divide(sample) if has_action(goal) else ():
                    edges = self._list_inner_edges(component, piece[lacks[component[piece]]])
                    lacks[component[self.targets[edges[truths.on_edges(on_steps, edges)]]]] = False
        return lacks

    # ── one cycle ──

    def search_from(self, start: int) -> CycleSearch:
        """The search for a cycle from a state that is marked in `is_start`."""
        own = self.component[start]
        return CycleSearch(
            start,
            inside=lambda state: bool(self.component[state] == own),
            visits=lambda _: True,
            steps=self._list_steps,
            targets=self._list_targets,
            enabled=self._find_enabled,
        )

    def _list_targets(self, state: int) -> list[int]:
        first, last = self.truths.graph.ends[state : state + 2]
        return [target for target in self.targets[first:last].tolist() if target >= 0]

    def _list_steps(self, state: int) -> list[tuple[int | None, Conditions]]:
        if state not in self._steps:
            self._label_block(state)
        return self._steps[state]

    def _find_enabled(self, state: int) -> Conditions:
        if self.component[state] == NO_COMPONENT:  # a start at which the behaviour stutters
            return frozenset()
        if state not in self._enabled:
            self._label_block(state)
        return self._enabled[state]

    def _label_block(self, state: int) -> None:
        """Fills `_enabled` and `_steps` for the block of states that contains `state`.

        A step is its target with the conditions that it takes. Only those within a component are
        listed.
        """
        truths = self.truths
        first = state - state % BLOCK_STATES
        last = min(first + BLOCK_STATES, truths.count)
        states = np.arange(first, last, dtype=np.int32)
        states = states[self.component[states] != NO_COMPONENT]
        edges = self._list_inner_edges(self.component, states)
        enabled = [truths.in_states(formula, states) for _, formula, _ in self._conditions]
        taken = [truths.on_edges(formula, edges) for _, _, formula in self._conditions]
        self._enabled.update(zip(states.tolist(), self._gather(enabled, len(states)), strict=True))
        self._steps.update((number, []) for number in range(first, last))
        sources = truths.find_sources(edges).tolist()
        targets = self.targets[edges].tolist()
        for source, target, met in zip(
            sources, targets, self._gather(taken, len(edges)), strict=True
        ):
            self._steps[source].append((target, met))

    def _gather(self, columns: list[Array], count: int) -> list[Conditions]:
        """For each of `count` places, the conditions whose column is true there."""
        rows = list(zip(*(column.tolist() for column in columns), strict=True)) or [()] * count
        conditions = [condition for condition, _, _ in self._conditions]
        sets = {row: frozenset(compress(conditions, row)) for row in set(rows)}
        return [sets[row] for row in rows]
