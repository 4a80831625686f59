"""Recomputes the outgoing edges of the states of one partition (kernels/liveness/graph.py).

Each partition can have its own thread.
"""

from __future__ import annotations

import numpy as np

from spectrace.engines.native.kernels.event_fields import EVENT_WORDS
from spectrace.engines.native.kernels.kernel_code import get_kernels
from spectrace.engines.native.kernels.liveness import graph_fields as g
from spectrace.engines.native.liveness.graph import NO_MOVES, Array
from spectrace.engines.native.searching.calls import KernelArguments, allocate_successors
from spectrace.engines.native.searching.memory import Region, address_of
from spectrace.spec.lower.packing import StateLayout

GRAPH_KERNELS = get_kernels("liveness/graph")
CYCLE_KERNELS = get_kernels("liveness/cycles")

# variables of a labelled program (see edges.py)
FAIR = "fair#"
LABEL = "label#"
FIRST_CAP = 4 * g.BATCH  # initial capacity of the successor buffer
FIRST_TABLE_ROWS = 1 << 10  # initial capacity of the tables of labels and of permutations
RECENT_ROWS = 1 << 12  # size of a cache of successors, to avoid canonising one repeatedly


class RowTable:
    """A hash table that numbers distinct rows of words, for the kernels."""

    def __init__(self, words: int) -> None:
        self.words = words
        self.count = 0
        self._allocate(FIRST_TABLE_ROWS)

    def _allocate(self, rows: int) -> None:
        self.rows = np.zeros((rows, self.words), np.int64)
        self.slots = np.zeros(4 * rows, np.int64)

    @property
    def arrays(self) -> g.Table:
        return g.Table(self.rows, self.slots)

    def grow(self) -> None:
        rows = self.rows[: self.count]
        self._allocate(4 * len(self.rows))
        self.count = 0
        self._add(rows)

    def merge(self, other: RowTable) -> Array:
        """Enters the rows of another table; returns the numbers that they have here."""
        while len(self.rows) < self.count + other.count:
            self.grow()
        return self._add(other.rows[: other.count])

    def _add(self, rows: Array) -> Array:
        numbers = np.zeros(len(rows), np.int32)
        self.count = GRAPH_KERNELS.merge(address_of(rows), self.arrays, self.count, numbers)
        return numbers


class LabelledActions(KernelArguments):
    """The actions of a labelled program as the kernels call them, with buffers for one thread.

    words: the length of a row without its labels.
    symmetric: make the successors canonical.
    """

    def __init__(
        self, expand: int, actions: int, layout: StateLayout, words: int, symmetric: bool
    ) -> None:
        super().__init__(g.Q_FIELDS)
        self.layout = layout
        self.words = words
        self.symmetric = symmetric
        self.set(
            {
                g.EXPAND: expand,
                g.WIDTH: layout.words,
                g.FAIR: layout.slots[FAIR].word,
                g.LABEL: layout.slots[LABEL].word,
                g.ROW: np.zeros(layout.words, np.uint64),
                g.RECENT_MASK: RECENT_ROWS - 1,
            }
        )
        self.allocate({g.STATS: actions, g.EVENT: EVENT_WORDS, g.RECENT: RECENT_ROWS * (words + 1)})
        self.enlarge(FIRST_CAP)

    def enlarge(self, cap: int) -> None:
        """Makes space for `cap` successors."""
        self.set({g.OUT: allocate_successors(cap, self.layout.words), g.CAP: cap})
        self.allocate({g.HASHES: cap, g.ROWS: cap, g.FORMS: cap * self.words * self.symmetric})


class EdgeCollector:
    """The edges from the states of one partition, indexed by global state number."""

    def __init__(self, caller: LabelledActions, states: int, max_edges: int, elements: int) -> None:
        self.caller = caller
        self.ends = np.zeros(states + 1, np.int64)
        self.memory = [
            Region(4 * (max_edges + 1), 4 * (max_edges + 1)) for _ in range(1 + caller.symmetric)
        ]
        self.targets, *edge_perms = (m.view(np.int32, max_edges + 1) for m in self.memory)
        self.edge_perms = edge_perms[0] if edge_perms else np.zeros(0, np.int32)
        self.labels = RowTable(caller.layout.words - caller.layout.slots[LABEL].word)
        self.permutations = RowTable(max(1, elements))

    def run(self, parts: Array, firsts: Array, part: int, idle: Array) -> None:
        """Computes the edges. Ends early if the search is halted."""
        at = np.zeros(g.AT_FIELDS, np.int64)
        at[g.AT] = firsts[part]
        graph = g.Graph(self.ends, self.targets, self.edge_perms, NO_MOVES)
        while True:
            tables = self.labels.arrays, self.permutations.arrays
            q = self.caller.q
            status = GRAPH_KERNELS.find_edges(parts, firsts, q, part, graph, idle, *tables, at)
            self.labels.count = int(at[g.LABELS])
            self.permutations.count = int(at[g.PERMUTATIONS])
            if status == g.DONE:
                break
            if status == g.HALTED:
                return
            if status == g.BUFFER_FULL:
                self.caller.enlarge(2 * int(at[g.NEED]))
            else:
                (self.labels if status == g.LABELS_FULL else self.permutations).grow()
        last = self.ends[firsts[part + 1]]
        self.targets = self.targets[:last]
        self.edge_perms = self.edge_perms[:last]
