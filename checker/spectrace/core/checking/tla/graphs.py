"""The state graph of a TLA+ model, in the form that the search for fair cycles needs (temporal.py).

States are numbers. The edges of state n are `targets[ends[n] : ends[n + 1]]`. The cycle search asks
the graph for the values of atoms, the numbered state predicates and actions of a temporal formula
(formulas.py), on whole arrays of states or edges.

The search by machine code builds such a graph itself. `ReferenceGraph` builds one from a search by
the reference evaluator. `PartialGraph` wraps either, and handles atoms whose evaluation fails in
some states.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from itertools import accumulate
from typing import Protocol

import numpy as np

from spectrace.core.base.temporal.formulas import Always, And, Atom, Eventually, Formula, Not, Or
from spectrace.core.checking.tla.recorded import RecordedStates
from spectrace.core.engines.native.liveness.graph import Array, StateGraph
from spectrace.core.engines.python.tla import TlaSearchResult
from spectrace.core.spec.semantics.lasso import shortest_paths
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.values import State
from spectrace.core.tla.temporal_formulas import Translator


class ModelGraph(StateGraph, Protocol):
    def state(self, number: int) -> State:
        """The state that was stored. With a VIEW it stands for others, too."""


class ReferenceGraph(RecordedStates):
    """The graph of a reference search with `keep_graph`. States not expanded have no edges."""

    def __init__(self, searched: TlaSearchResult, translator: Translator) -> None:
        super().__init__(searched, translator)
        # Steps that change nothing are dropped, but only if they stay at their node: with the level
        # in the VIEW, they lead to another one.
        edges = [
            dict.fromkeys(
                (target, step.state)
                for target, step in steps
                if target != source or step.state != searched.states[source]
            )
            for source, steps in enumerate(searched.edges)
        ]
        edges += [{}] * (searched.distinct - len(edges))
        self.ends: Array = np.array([0, *accumulate(map(len, edges))], np.int64)
        self.targets: Array = np.array([target for row in edges for target, _ in row], np.int32)
        self.initial: Array = np.array(searched.initial, np.int32)
        # The state after each edge. With a VIEW it may differ from the stored state of the target.
        self._successors = [state for row in edges for _, state in row]

    def state_truth(self, atom: int, states: Array) -> Array:
        holds = self.translator.evaluator.holds
        term = self.translator.state_terms[atom]
        return np.array([holds(term, self.state(state)) for state in states.tolist()])

    def step_truth(self, atom: int, sources: Array, edges: Array) -> Array:
        holds = self.translator.evaluator.holds
        term = self.translator.action_terms[atom]
        steps = zip(sources.tolist(), edges.tolist(), strict=True)
        return np.array([holds(term, self.state(n), self._successors[e]) for n, e in steps])


class UndefinedAtom(Exception):
    """An atom has no value in a state, or on a step."""

    def __init__(self, error: EvaluationError, source: int, target: int | None = None) -> None:
        super().__init__(error)
        self.error = error
        self.source = source
        self.target = target


class PartialGraph:
    """A graph whose atoms may have no value. It raises UndefinedAtom where they have none.

    In `x \\in DOMAIN f ~> f[x] = 1` the right side needs no value until the left side is true.
    `strengthen` gives a formula for which that is no error.
    """

    def __init__(self, graph: ModelGraph, translator: Translator) -> None:
        self.graph = graph
        self.translator = translator
        self.ends = graph.ends
        self.targets = graph.targets
        self.initial = graph.initial
        self.state = graph.state

    def strengthen(self, formula: Formula, is_positive: bool = True) -> Formula:
        """Returns a formula that implies this one, whatever values its undefined state atoms had.

        An atom in a positive position becomes "it is true, without an error". One under a negation
        becomes "it is not false without an error". So an undefined atom always counts against the
        formula, and if the new formula holds, the errors do not matter.
        """
        match formula:
            case Atom(number, is_action=False):
                has_value = Atom(~(2 * number + is_positive))  # negative numbers are free
                return has_value if is_positive else Not(has_value)
            case Not(body):
                return Not(self.strengthen(body, not is_positive))
            case Always(body) | Eventually(body):
                return type(formula)(self.strengthen(body, is_positive))
            case And(operands) | Or(operands):
                return type(formula)(tuple(self.strengthen(part, is_positive) for part in operands))
        return formula

    def state_truth(self, atom: int, states: Array) -> Array:
        if atom < 0:
            number, wanted = divmod(~atom, 2)
            return self._has_value(number, states, bool(wanted))
        try:
            return self.graph.state_truth(atom, states)
        except EvaluationError as error:
            index = _find_error(len(states), lambda at: self.graph.state_truth(atom, states[at]))
            raise UndefinedAtom(error, int(states[index])) from None

    def step_truth(self, atom: int, sources: Array, edges: Array) -> Array:
        def evaluate(at: slice) -> Array:
            return self.graph.step_truth(atom, sources[at], edges[at])

        try:
            return evaluate(slice(None))
        except EvaluationError as error:
            index = _find_error(len(edges), evaluate)
            target = int(self.targets[edges[index]])
            raise UndefinedAtom(error, int(sources[index]), target) from None

    def _has_value(self, atom: int, states: Array, wanted: bool) -> Array:
        """Returns for each state whether the atom evaluates to `wanted` there, without an error."""
        term = self.translator.state_terms[atom]
        with suppress(EvaluationError):
            values: Array = self.graph.state_truth(atom, states) == wanted
            return values
        values = np.zeros(len(states), bool)
        for index, state in enumerate(states.tolist()):
            with suppress(EvaluationError):
                values[index] = self.translator.evaluator.holds(term, self.state(state)) == wanted
        return values

    def find_path(self, goal: int) -> list[int]:
        """A shortest path from an initial state to this one."""

        def list_targets(state: int) -> list[int]:
            return list(self.targets[self.ends[state] : self.ends[state + 1]].tolist())

        return next(shortest_paths(self.initial.tolist(), list_targets, goal.__eq__))


def _find_error(count: int, evaluate: Callable[[slice], Array]) -> int:
    """The first of `count` places at which an evaluation fails, by bisection."""
    low = 0
    high = count
    while high - low > 1:
        middle = (low + high) // 2
        try:
            evaluate(slice(low, middle))
        except EvaluationError:
            high = middle
        else:
            low = middle
    return low
