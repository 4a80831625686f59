"""Recomputes the outgoing edges of states, in one thread (kernels/liveness/graph.py).

A *labelled program* is the spec's actions, compiled to write after each successor the *label* of
the step: its action with the values of its parameters (edges.py).

The kernel cannot allocate. When a buffer or a table is full it returns, and `collect` enlarges that
and calls it again. Each thread numbers labels and permutations in tables of its own, so the kernel
needs no lock. After each chunk of states, its permutations are renumbered by the common table.
"""

from __future__ import annotations

import threading

import numpy as np

from spectrace.core.engines.native.kernels import fields as k
from spectrace.core.engines.native.kernels.event_fields import EVENT_WORDS
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.kernels.liveness import graph_fields as g
from spectrace.core.engines.native.liveness.chunks import EdgeChunk, enlarge
from spectrace.core.engines.native.liveness.graph import NO_MOVES, Array
from spectrace.core.engines.native.searching.calls import KernelArguments, allocate_successors
from spectrace.core.engines.native.searching.memory import address_of, allocate_private
from spectrace.core.engines.native.searching.plan import LIST_MASK_WORDS, CanonicalPlan
from spectrace.core.engines.native.searching.states import StateStore
from spectrace.core.engines.native.searching.worker import Kernel
from spectrace.core.spec.lower.packing import StateLayout

GRAPH_KERNELS = get_kernels("liveness/graph")
CYCLE_KERNELS = get_kernels("liveness/cycles")

# variables of a labelled program (see edges.py)
FAIR = "fair#"  # the fairness of a step: 0 for none, 1 for weak, 2 for strong
LABEL = "label#"
FIRST_CAP = 4 * g.BATCH  # initial capacity of the successor buffer
FIRST_TABLE_ROWS = 1 << 10  # initial capacity of the tables of labels and of permutations
RECENT_ROWS = 1 << 12  # size of a cache of successors, to avoid canonising one repeatedly


class RowTable:
    """A hash table that numbers distinct rows of words, for the kernels."""

    def __init__(self, words: int) -> None:
        self.words = words
        self.count = 0
        self._merging = threading.Lock()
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

    def merge(self, other: RowTable, first: int = 0) -> Array:
        """Enters the rows of another table from `first` on; returns their numbers here."""
        rows = other.rows[first : other.count]
        with self._merging:
            while len(self.rows) < self.count + len(rows):
                self.grow()
            return self._add(rows)

    def _add(self, rows: Array) -> Array:
        numbers = np.zeros(len(rows), np.int32)
        self.count = GRAPH_KERNELS.merge(address_of(rows), self.arrays, self.count, numbers)
        return numbers


class LabelledActions(KernelArguments):
    """The actions of a labelled program as the kernels call them, with buffers for one thread.

    The array `q` has their addresses, in the fields of kernels/liveness/graph_fields.py (here `g`).

    expand: the address of the compiled function that writes the successors of a state.
    kernel: that of the search, which says how long a state is, and which states are merged.
    """

    def __init__(self, expand: int, actions: int, layout: StateLayout, kernel: Kernel) -> None:
        super().__init__(g.Q_FIELDS)
        self.layout = layout
        self.words = words = kernel.words
        self.label_words = layout.words - layout.slots[LABEL].word
        self.symmetric = bool(kernel.sorts)
        self.set(
            {
                g.EXPAND: expand,
                g.WIDTH: layout.words,
                g.FAIR: layout.slots[FAIR].word,
                g.LABEL: layout.slots[LABEL].word,
                g.ROW: allocate_private(layout.words).view(np.uint64),
                g.RECENT_MASK: RECENT_ROWS - 1,
                g.SYMMETRIC: self.symmetric,
                g.TABLES: kernel.forget,
            }
        )
        if kernel.forget:
            self.set({g.FORGET: get_kernels("search/forget").address("forget")})
            self.allocate({g.MERGED: 3 * words + LIST_MASK_WORDS})  # two rows, and a mask
        self.allocate({g.STATS: actions, g.EVENT: EVENT_WORDS, g.RECENT: RECENT_ROWS * (words + 1)})
        self.enlarge(FIRST_CAP)

    def enlarge(self, cap: int) -> None:
        """Makes space for `cap` successors."""
        self.set({g.OUT: allocate_successors(cap, self.layout.words), g.CAP: cap})
        self.allocate({g.HASHES: cap, g.ROWS: cap, g.FORMS: cap * self.words * self.symmetric})


class EdgeCollector:
    """What one thread needs to collect edges. Its `labels` are those that it has seen.

    permutations: the table of all threads.
    degree: about how many edges a state has.
    """

    def __init__(
        self, caller: LabelledActions, search: StateStore, permutations: RowTable, degree: int
    ) -> None:
        self.labels = RowTable(caller.label_words)
        self.caller = caller
        self._degree = degree
        self._all_permutations = permutations
        self._permutations = RowTable(permutations.words)
        self._numbers = np.zeros(0, np.int32)  # of its permutations among all
        self._progress = allocate_private(g.AT_FIELDS)
        # The fields of the stored states. With symmetry, this copy gets the thread's own scratch
        # space for canonical forms.
        self._p = search.partition.p.copy()
        if caller.symmetric:
            kernel = search.kernel
            functions = kernel.refine, kernel.permute, kernel.key
            self._plan = CanonicalPlan(kernel.words, kernel.sorts, *functions)
            self._p[k.PLAN] = self._plan.address

    def collect(self, first: int, idle: Array) -> EdgeChunk:
        """Returns the edges of the states from `first` on, as many states as `idle` has entries.

        They are fewer if the search is halted. The columns are the targets and, with symmetry, the
        numbers of the permutations. `idle` gets 1 for each state without a fair step.
        """
        caller = self.caller
        at = self._progress
        at[g.AT] = 0
        ends = np.zeros(len(idle) + 1, np.int64)
        columns = list(np.empty((1 + caller.symmetric, self._degree * len(idle)), np.int32))
        if caller.symmetric:
            caller.buffers[g.RECENT].fill(0)  # it refers to the edges of the last chunk
        while True:
            graph = g.Graph(ends, columns[0], columns[-1], NO_MOVES)
            tables = self.labels.arrays, self._permutations.arrays
            status = GRAPH_KERNELS.find_edges(self._p, caller.q, first, graph, idle, *tables, at)
            self.labels.count = int(at[g.LABELS])
            self._permutations.count = int(at[g.PERMUTATIONS])
            if status in (g.DONE, g.HALTED):
                break
            if status == g.BUFFER_FULL:
                caller.enlarge(2 * int(at[g.NEED]))
            elif status == g.EDGES_FULL:
                columns = enlarge(columns, 2 * len(columns[0]))
            else:
                (self.labels if status == g.LABELS_FULL else self._permutations).grow()
        ends = ends[: at[g.AT] + 1]
        if caller.symmetric:
            new = self._all_permutations.merge(self._permutations, len(self._numbers))
            self._numbers = np.append(self._numbers, new)
            columns[1] = self._numbers.take(columns[1][: ends[-1]])
        return EdgeChunk(ends, columns)
