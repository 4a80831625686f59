"""Unfolds a graph of orbits as far as a temporal formula can tell the states of an orbit apart.

A search under symmetry stores one state of each orbit. An atom such as `done[n1]` has no value on
an orbit. But if the permutation g maps the state x to the stored state s, then an atom has the same
value in x as its image under g has in s. So the pair (s, g) stands for x. And if a step from s
leads to a state that the permutation p maps to the stored t, then x has a step to (t, p g).

Permutations that give the *tracked* atoms the same images need not be kept apart, and form one
frame. The graph of the pairs of a stored state and a frame, the *cover*, is then bisimilar to the
unreduced graph on these atoms. It has one frame if they are all symmetric, and n frames if they are
about one of n processes (Emerson and Sistla, Utilizing symmetry when model checking under fairness
assumptions, 1995).

Permutations are known by their numbers, and 0 is the identity.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import pairwise

import numpy as np

from spectrace.core.base.temporal.formulas import Atom
from spectrace.core.engines.native.liveness.graph import Array, Truths


class Group:
    """A table of the products of permutations, each of which maps all the names that any moves."""

    def __init__[Name](self, permutations: Sequence[Mapping[Name, Name]]) -> None:
        position = {name: n for n, name in enumerate(permutations[0])}
        images = np.array([[position[p[x]] for x in position] for p in permutations], np.uint8)

        def spell(rows: Array) -> Array:
            return np.ascontiguousarray(rows).view(f"V{len(position)}").ravel()

        order = np.argsort(spell(images)).astype(np.int16)
        known = spell(images)[order]
        self.products = np.array([order[np.searchsorted(known, spell(p[images]))] for p in images])
        """`products[p, g]` is g followed by p."""
        self.inverses = self.products.argmin(axis=1)


class Cover:
    """A `StateGraph` (graph.py), whose node `frame * len(states) + n` is about `states[n]`.

    truths: those of the graph of orbits.
    states: the orbits to unfold, in ascending order. Steps to others are left out.
    frames: the frame of each permutation; that of the identity is 0.
    images: gives the image of an atom under a permutation.
    list_moves: gives p g for each of the edges between these orbits, and a permutation g.
    """

    def __init__(
        self,
        truths: Truths,
        states: Array,
        frames: Array,
        images: Callable[[int, Atom], Atom],
        list_moves: Callable[[Array, int], Array],
    ) -> None:
        graph = truths.graph
        self._truths = truths
        self.states = states
        self._permutations = np.unique(frames, return_index=True)[1].tolist()
        self._images = images
        self._is_same = len(states) == truths.count and len(self._permutations) == 1
        if self._is_same:
            self.ends, self.targets, self.initial = graph.ends, graph.targets, graph.initial
            return
        position = np.full(truths.count, -1, np.int32)
        position[states] = np.arange(len(states))
        is_inside = np.repeat(position >= 0, np.diff(graph.ends)) & (position[graph.targets] >= 0)
        self._edges = edges = np.flatnonzero(is_inside)
        starts = np.searchsorted(edges, graph.ends[states])
        count = len(self._permutations)
        offsets = np.arange(count)[:, None]
        self.ends = np.append(starts + len(edges) * offsets, count * len(edges))
        targets = np.tile(position[graph.targets[edges]], (count, 1))
        first_nodes = (frames * len(states)).astype(np.int32)
        for row, permutation in zip(targets, self._permutations if count > 1 else ()):
            row += first_nodes[list_moves(edges, permutation)]
        self.targets = targets.ravel()
        initial = position[graph.initial]
        self.initial = (initial[initial >= 0] + len(states) * offsets).astype(np.int32).ravel()

    def state_truth(self, atom: int, states: Array) -> Array:
        if self._is_same:
            return self._truths.in_states(self._images(0, Atom(atom)), states)
        runs = self._translate(Atom(atom), states, self.states)
        return np.concatenate([self._truths.in_states(*run) for run in runs])

    def step_truth(self, atom: int, sources: Array, edges: Array) -> Array:
        if self._is_same:
            return self._truths.on_edges(Atom(atom, is_action=True), edges)
        runs = self._translate(Atom(atom, is_action=True), edges, self._edges)
        return np.concatenate([self._truths.on_edges(*run) for run in runs])

    def _translate(self, atom: Atom, places: Array, stored: Array) -> Iterator[tuple[Atom, Array]]:
        """For each run of places in one frame: the atom's image, and the places among orbits."""
        frames, positions = np.divmod(places, len(stored))
        for start, end in pairwise([0, *np.flatnonzero(np.diff(frames)) + 1, len(places)]):
            yield (
                self._images(self._permutations[frames[start]], atom),
                stored[positions[start:end]],
            )
