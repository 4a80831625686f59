"""The interface between a state graph and the search for temporal formulas (formula_search.py).

That search knows no spec language. It sees numbered states and edges, and atoms: the numbered
conditions of which a formula is made. An atom is about a state, or, if it is an action, about a
step. A proposition combines atoms with not, and, or.

A language provides a `StateGraph`, as ../tla/graph.py does. `Truths` evaluates propositions in it,
for whole arrays of places, which are states or edges. Atoms may be costly, so they are evaluated
only where they are needed, and remembered. An action atom counts as false on a stuttering step.
"""

from __future__ import annotations

import threading
from collections import Counter
from collections.abc import Callable
from typing import Any, Protocol

import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.temporal.formulas import And, Atom, Formula, Not, Or
from spectrace.core.engines.native.liveness.helpers import delegate

Array = NDArray[Any]

MAX_NODES = 2**31 - 2  # they are numbered with 32 bits, and a negative one is outside the graph
NO_MOVES = np.zeros((1, 1), np.int32)  # `moves` for a single valuation, which no edge changes
NO_PERMS = np.zeros(1, np.int32)  # not empty, so that the kernel `components` counts self-loops

UNKNOWN = 0  # the entries of a cache of truth values
IS_FALSE = 1
IS_TRUE = IS_FALSE + 1
# An action gets a cache over all edges only once it was evaluated on this share of them. For most,
# a sample is enough.
DENSE_SHARE = 1 / 32


class StateGraph(Protocol):
    """The reachable states, by number. Each can also stutter, which needs no edge."""

    ends: Array
    """int64: the edges of state n have the numbers from ends[n] to ends[n + 1] - 1."""
    targets: Array
    """int32: the target of each edge; -1 if it leaves the graph."""
    initial: Array
    """int32: the initial states."""

    def state_truth(self, atom: int, states: Array) -> Array:
        """The values of an atom in these states."""

    def step_truth(self, atom: int, sources: Array, edges: Array) -> Array:
        """The values of an action atom on these edges, which begin in these states."""


def evaluate_in_bulk(
    proposition: Formula, places: Array, truth: Callable[[Atom, Array], Array]
) -> Array:
    """The values of a proposition in many places. An operand is evaluated only where it matters."""
    if isinstance(proposition, Atom):
        return truth(proposition, places)
    if isinstance(proposition, Not):
        return ~evaluate_in_bulk(proposition.body, places, truth)
    assert isinstance(proposition, And | Or)
    neutral = isinstance(proposition, And)
    values = np.full(len(places), neutral)
    for operand in proposition.operands:
        is_undecided = values == neutral
        undecided = slice(None) if is_undecided.all() else np.flatnonzero(is_undecided)
        values[undecided] = evaluate_in_bulk(operand, places[undecided], truth)
    return values


class Truths:
    """The values of propositions in a graph. Atoms are evaluated on demand, and remembered.

    Workers (helpers.py) may share it. The cache of an atom is used only under the atom's lock.
    """

    def __init__(self, graph: StateGraph) -> None:
        self.graph = graph
        self.count = len(graph.ends) - 1
        self._known: dict[Atom, Array] = {}
        self._locks: dict[Atom, threading.Lock] = {}
        self._asked: Counter[Atom] = Counter()  # on how many edges each action was evaluated

    def find_sources(self, edges: Array) -> Array:
        """The source state of each of these edges, which are in ascending order."""
        ends = self.graph.ends
        if len(edges):
            first, last = np.searchsorted(ends, edges[[0, -1]], "right") - 1
            if last - first < len(edges):  # then it is faster to look for the states
                counts = np.diff(np.searchsorted(edges, ends[first : last + 2]))
                return np.repeat(np.arange(first, last + 1, dtype=np.int32), counts)
        return (np.searchsorted(ends, edges, "right") - 1).astype(np.int32)

    def in_states(self, proposition: Formula, states: Array) -> Array:
        """The values of a proposition on the stuttering steps of these states."""
        return evaluate_in_bulk(proposition, states, self._atom_in_states)

    def on_edges(self, proposition: Formula, edges: Array) -> Array:
        """The values of a proposition on ascending edges, which must not leave the graph."""
        return evaluate_in_bulk(proposition, edges, self._atom_on_edges)

    def _atom_in_states(self, atom: Atom, states: Array) -> Array:
        return np.zeros(len(states), bool) if atom.is_action else self._look_up(atom, states)

    def _atom_on_edges(self, atom: Atom, edges: Array) -> Array:
        if not atom.is_action:
            return self._look_up(atom, self.find_sources(edges))
        self._asked[atom] += len(edges)
        if len(edges) and self._asked[atom] < DENSE_SHARE * len(self.graph.targets):
            return self._evaluate(atom, edges)
        return self._look_up(atom, edges)

    def _evaluate(self, atom: Atom, places: Array) -> Array:
        if atom.is_action:
            return delegate(self.graph.step_truth, atom.number, self.find_sources(places), places)
        return delegate(self.graph.state_truth, atom.number, places.astype(np.int32, copy=False))

    def _look_up(self, atom: Atom, places: Array) -> Array:
        if not len(places):
            return np.zeros(0, bool)
        with self._locks.setdefault(atom, threading.Lock()):
            return self._read_cache(atom, places)

    def _read_cache(self, atom: Atom, places: Array) -> Array:
        if atom not in self._known:
            size = len(self.graph.targets) if atom.is_action else self.count
            self._known[atom] = np.zeros(size, np.uint8)
        known = self._known[atom]
        entries = known.take(places)
        is_missing = entries == UNKNOWN
        if is_missing.any():
            is_missing[1:] &= places[1:] != places[:-1]  # the sources of consecutive edges repeat
            missing = places if is_missing.all() else places[is_missing]
            values = self._evaluate(atom, missing)
            known[missing] = IS_FALSE + values.astype(np.uint8)
            if missing is places:
                return values.astype(bool, copy=False)
            entries = known.take(places)
        values_here: Array = entries == IS_TRUE
        return values_here
