"""Recomputes the outgoing edges of the states of one partition (kernels/liveness/graph.py).

Each partition can have its own thread.
"""

from __future__ import annotations

from typing import Any

import numpy as np
from numpy.typing import NDArray

from spectrace.engines.native.kernels.kernel_code import get_kernels
from spectrace.engines.native.kernels.liveness import graph_fields as g
from spectrace.engines.native.searching.memory import Region, address_of
from spectrace.spec.lower.packing import StateLayout

GRAPH_KERNELS = get_kernels("liveness/graph")
CYCLE_KERNELS = get_kernels("liveness/cycles")

# variables of a labelled program (see edges.py)
FAIR = "fair#"
WAY = "way#"
FIRST_CAP = 4 * g.BATCH  # initial capacity of the successor buffer
FIRST_TABLE_ROWS = 1 << 10  # initial capacity of the tables of ways and of permutations
RECENT_ROWS = 1 << 12  # size of a cache of successors, to avoid canonising one repeatedly

Array = NDArray[Any]


class RowTable:
    """A hash table that numbers distinct rows of words, for the kernels."""

    def __init__(self, words: int) -> None:
        self.words = words
        self.count = 0
        self.rows, self.slots = self._allocate(FIRST_TABLE_ROWS)

    def _allocate(self, rows: int) -> tuple[Array, Array]:
        return np.zeros((rows, self.words), np.int64), np.zeros(4 * rows, np.int64)

    def grow(self, used: int | None = None) -> None:
        """Enlarges the table. `used`: the number of rows in use; None: all."""
        old = self.rows[:used]
        self.rows, self.slots = self._allocate(4 * len(self.rows))
        GRAPH_KERNELS.rehash(old, self.rows, self.slots)

    def merge(self, other: RowTable) -> Array:
        """Enters the rows of another table; returns the numbers that they have here."""
        while len(self.rows) < self.count + other.count:
            self.grow(self.count)
        numbers = np.zeros(other.count, np.int32)
        self.count = GRAPH_KERNELS.merge(
            address_of(other.rows), self.rows, self.slots, self.count, numbers
        )
        return numbers


class LabelledActions:
    """The actions of a labelled program as the kernels call them, with buffers for one thread.

    words: the length of a row without its labels.
    symmetric: make the successors canonical.
    """

    def __init__(
        self, expand: int, actions: int, layout: StateLayout, words: int, symmetric: bool
    ) -> None:
        self.layout = layout
        self.words = words
        self.symmetric = symmetric
        self.q = q = np.zeros(g.Q_FIELDS, np.int64)
        self.row = np.zeros(layout.words, np.uint64)
        self.stats = np.zeros(max(1, actions), np.int64)
        self.event = np.zeros(4, np.int64)
        self.recent = np.zeros(RECENT_ROWS * (words + 1), np.uint64)
        q[g.EXPAND] = expand
        q[g.WIDTH] = layout.words
        q[g.RECENT_MASK] = RECENT_ROWS - 1
        q[g.ROW], q[g.STATS], q[g.EVENT], q[g.RECENT] = map(
            address_of, (self.row, self.stats, self.event, self.recent)
        )
        q[g.FAIR] = layout.slots[FAIR].word
        q[g.LABEL] = layout.slots[WAY].word
        q[g.LABEL_WORDS] = layout.words - layout.slots[WAY].word
        self.enlarge(FIRST_CAP)

    def enlarge(self, cap: int) -> None:
        """Makes space for `cap` successors."""
        self.out = np.zeros((cap + 1) * self.layout.words, np.uint64)
        self.looked_up = np.zeros((2, cap), np.uint64)
        self.forms = np.zeros(cap * self.words if self.symmetric else 0, np.uint64)
        self.q[g.OUT] = address_of(self.out)
        self.q[g.CAP] = cap
        self.q[g.FORMS] = address_of(self.forms)
        self.q[g.HASHES], self.q[g.ROWS] = map(address_of, self.looked_up)


class EdgeCollector:
    """The edges from the states of one partition, indexed by global state number."""

    def __init__(self, caller: LabelledActions, states: int, max_edges: int, elements: int) -> None:
        self.caller = caller
        self.ends = np.zeros(states + 1, np.int64)
        self.memory = [
            Region(4 * (max_edges + 1), 4 * (max_edges + 1)) for _ in range(1 + caller.symmetric)
        ]
        self.targets, *turns = (m.view(np.int32, max_edges + 1) for m in self.memory)
        self.turns = turns[0] if turns else np.zeros(0, np.int32)
        self.ways = RowTable(int(caller.q[g.LABEL_WORDS]))
        self.permutations = RowTable(max(1, elements))

    def run(self, parts: Array, firsts: Array, part: int, idle: Array) -> None:
        """Computes the edges. Ends early if the search is halted."""
        at = np.zeros(g.AT_FIELDS, np.int64)
        at[g.AT] = firsts[part]
        while status := GRAPH_KERNELS.find_edges(
            parts, firsts, self.caller.q, part, self.ends, self.targets, self.turns, idle,
            self.ways.rows, self.ways.slots, self.permutations.rows, self.permutations.slots, at,
        ):  # fmt: skip
            if status == g.HALTED:
                return
            if status == g.BUFFER_FULL:
                self.caller.enlarge(2 * int(at[g.NEED]))
            else:
                (self.ways if status == g.LABELS_FULL else self.permutations).grow()
        self.ways.count = int(at[g.LABELS])
        self.permutations.count = int(at[g.PERMUTATIONS])
        last = self.ends[firsts[part + 1]]
        self.targets = self.targets[:last]
        self.turns = self.turns[:last]


__all__ = ["FAIR", "GRAPH_KERNELS", "WAY", "Array", "EdgeCollector", "LabelledActions", "RowTable"]
