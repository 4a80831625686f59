"""The state graph of a spec for liveness checking, rebuilt from the states that a search stored.

The search keeps no edges, so the kernels (../kernels/liveness/graph.py) compute the successors of
each state again, and look them up. properties.py and lassos.py then look for fair cycles in the
result. A state is named by its number in the search's store.

Fairness refers to the label of a step: its action with the values of its parameters, such as
`send(n1)`. The code of the search does not report these. So the actions are compiled again as a
*labelled program*, which writes the fairness and the label into two extra variables after each
successor's state. Edges do not store labels; `steps` computes those of one state when they are
needed.

With symmetry, a stored state stands for all renamings of its identities, such as n1 and n2. Each
edge then records the permutation that made its target canonical, so that a label can be followed
along a path.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import cached_property, partial
from itertools import accumulate

import numpy as np

from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.engines.native.kernels.liveness import graph_fields as g
from spectrace.core.engines.native.liveness.chunks import EdgeChunk, join_edges
from spectrace.core.engines.native.liveness.edge_collector import (
    FAIR,
    GRAPH_KERNELS,
    LABEL,
    EdgeCollector,
    LabelledActions,
    RowTable,
)
from spectrace.core.engines.native.liveness.graph import Array
from spectrace.core.engines.native.programs import strip_program
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.native.traces import unpack_row
from spectrace.core.spec.lower.layout import Slot, layout
from spectrace.core.spec.lower.lowering import Program, ProgramAction
from spectrace.core.spec.lower.packing import StateLayout, read, state_layout
from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.semantics.liveness import FairnessCondition
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.model import Fairness
from spectrace.core.spec.typed.operators.table import apply
from spectrace.core.spec.typed.renaming import close_under_renamings
from spectrace.core.spec.typed.values import Id, Rec

DEGREE = types.Int(0, 2)  # the type of FAIR: no fairness, weak or strong
MAX_ELEMENTS = 255  # identities that can be tracked around a cycle
MAX_LABELS = 50_000  # including their images under renaming


class TooManyPermutations(Exception):
    """Tracking identities through the reduced graph would cost more than dropping symmetry."""


def label_fair_steps(program: Program) -> tuple[Program, StateLayout, list[tuple[int, Fairness]]]:
    """Makes the fair steps of a program write their labels.

    An action gets one copy, and one kind of label, for each of its fairness conditions. The label
    is a record of the values that tell the action's steps apart for fairness (`way`): its process,
    parameters and message. The record is empty if the condition is `joint`, that is, for all these
    values together. An action without fairness stays as it is. A successor's state vector is then:

        the words of the state | one word for FAIR | the words of LABEL

    Returns the labelled program, its layout including the labels, and for each kind of label the
    index of its action and its fairness.
    """
    kinds: list[tuple[int, Fairness, ProgramAction, types.Record]] = []
    for n, (a, lowered) in enumerate(zip(program.instance.actions, program.actions, strict=True)):
        for fairness in a.fair:
            fields = (
                () if fairness.joint else tuple((str(i), e.type) for i, e in enumerate(lowered.way))
            )
            kinds.append((n, fairness, lowered, types.Record(f"label {len(kinds)}", fields)))
    # LABEL has one type for all kinds: a union with a record for each. `condition` reads the kind
    # back from the record's name.
    union = types.Union((types.Record("no label", ()), *(record for *_, record in kinds)))
    actions = [
        lowered
        for a, lowered in zip(program.instance.actions, program.actions, strict=True)
        if not a.fair
    ]
    for _, fairness, lowered, record in kinds:
        label = ir.Apply(record, "record", () if fairness.joint else lowered.way, record)
        writes = (
            ir.Assign(FAIR, (), ir.Const(DEGREE, 1 + fairness.strong)),
            ir.Assign(LABEL, (), apply("inject", label, attr=union)),
        )
        actions.append(replace(lowered, body=(*lowered.body, *writes)))
    base = state_layout(program.vars)
    slots = {**base.slots, FAIR: Slot(base.words, 0), LABEL: Slot(base.words + 1, 0)}
    # A type is `wide` if it does not fit in one word.
    words = base.words + 1 + (layout(union).words if layout(union).wide else 1)
    row_layout = StateLayout(words, slots, {**base.types, FAIR: DEGREE, LABEL: union})
    labelled = strip_program(program, row_layout, actions=tuple(actions))
    return labelled, row_layout, [(n, fairness) for n, fairness, *_ in kinds]


class LivenessGraph:
    """The graph of the states that a search has found.

    If a limit has ended the search, only the expanded states belong to the graph. A step that
    leaves it still counts as enabled. A step that changes no variable is no edge, and with
    `--reduce` neither is one between merged states.

    count, words: the number of states in the graph, and the number of words in each.
    ends: the edges of state n are those from ends[n] to ends[n + 1].
    targets: the target of each edge; -1 if it leaves the graph.
    edge_perms: with symmetry, the index of each edge's permutation in `permutations`.
    idle: for each state, whether it has no fair step, so that a behaviour may stop there.
    labels: the table of the labels that occur.
    kinds: for each kind of label, the index of its action and its fairness.
    permutations: a row for each permutation. The identity `elements[x]` of an edge's source is
        `elements[permutations[perm, x]]` in its target.
    partition: the stored states. Its array `p` describes them to the kernels.
    caller: the labelled program with buffers for one thread, which its array `q` describes.
    make_caller: returns another one, for a further thread.
    """

    def __init__(self, exploration: Exploration, without_faults: bool = False) -> None:
        """Builds the graph of a search that has ended.

        without_faults: leave out the steps of faults, such as crashes. `recoverable` needs that.

        Raises MemoryLimitExceeded, TimeLimitExceeded.
        """
        assert exploration.search and exploration.outcome
        self.exploration = exploration
        self.search = exploration.search
        self.instance = exploration.instance
        self.partition = exploration.search.plain_partition
        is_whole = exploration.outcome.exhausted
        # The states are stored in the order of expansion, and `source` is the next one to expand.
        self.count = self.partition.count if is_whole else self.partition.source
        self.words = self.partition.words
        self.program = exploration.program
        program, self.row_layout, self.kinds = label_fair_steps(self.program)
        self._labels: dict[bytes, Rec] = {}
        if without_faults:
            actions = tuple(action for action in self.program.actions if action.is_own)
            program = replace(program, actions=actions)
        self.size = self.peak = 0  # bytes of the edges; the most bytes in use at one time
        # This is the address of the machine code that writes the labelled successors of a state.
        expand = exploration.compile_further(program, self.row_layout).addresses["expand"]
        settings = expand, len(program.actions), self.row_layout, self.search.kernel
        self.make_caller = partial(LabelledActions, *settings)
        # A step is one edge for each fairness condition of its action, so the search's count of
        # transitions gives an upper bound on the edges.
        max_labels = max([1, *(len(a.fair) for a in self.instance.actions)])
        self._build(exploration.outcome.transitions * max_labels)
        if not is_whole:
            self.targets[self.targets >= self.count] = -1

    # ── building the edges ──

    @property
    def symmetric(self) -> bool:
        return self.exploration.symmetry

    def reserve_memory(self, size: int) -> None:
        """Raises MemoryLimitExceeded if `size` bytes do not fit beside the states and the edges."""
        size += self.size
        if size > self.partition.memory - self.partition.used_bytes:
            raise MemoryLimitExceeded
        self.peak = max(self.peak, size)

    def _build(self, max_edges: int) -> None:
        """Computes the edges in parallel, and sets `ends`, `targets`, `labels` and the like.

        The arrays are allocated once, for `max_edges`. Each thread collects the edges of a range of
        states at a time, and `join_edges` (chunks.py) copies these chunks into the arrays in order.
        The `columns` have an entry for each edge: its target and, with symmetry, its permutation.
        """
        size = 4 * (max_edges + 1)  # the bytes of one column
        # A state takes 8 bytes in `ends`, and one in `idle`.
        self.reserve_memory(9 * self.count + size * (1 + self.symmetric))
        self.idle = np.zeros(self.count, np.uint8)
        self.ends = np.zeros(self.count + 1, np.int64)
        columns = [np.zeros(size // 4, np.int32) for _ in range(1 + self.symmetric)]
        permutations = RowTable(max(1, len(self.elements)))
        # A collector begins with room for twice the mean number of edges of a state.
        degree = 1 + 2 * max_edges // max(1, self.count)
        collectors: dict[int, EdgeCollector] = {}

        def collect(thread: int, states: range) -> EdgeChunk:
            if thread not in collectors:
                caller = self.make_caller()
                collectors[thread] = EdgeCollector(caller, self.search, permutations, degree)
            return collectors[thread].collect(states.start, self.idle[states.start : states.stop])

        whole = EdgeChunk(self.ends, columns)
        # `check_halt` raises an exception after Ctrl-C or at the time limit.
        done = join_edges(self.partition.pool, whole, collect, lambda: self.search.check_halt(True))
        assert done == self.count
        self.targets = columns[0][: self.ends[-1]]
        self.edge_perms = columns[-1][: self.ends[-1] if self.symmetric else 0]
        # `steps` needs a buffer that holds the successors of any state. The threads have enlarged
        # theirs as needed, so the caller with the greatest capacity is kept.
        self.caller = self.make_caller()
        self.labels = RowTable(self.caller.label_words)
        for collector in collectors.values():
            self.labels.merge(collector.labels)
            if collector.caller.q[g.CAP] > self.caller.q[g.CAP]:
                self.caller = collector.caller
        self.size = self.peak = sum(
            x.nbytes for x in (self.ends, self.idle, self.targets, self.edge_perms)
        )
        # The kernel numbers an identity within its sort, and `permutations` numbers it among all.
        # For sorts of 2 and 3 identities, the offsets to add are [0, 0, 2, 2, 2].
        offsets = np.zeros(1, np.int64)
        if self.symmetric:
            offsets = np.repeat(self._offsets, list(self.instance.sorts.values()))
        self.permutations = np.ascontiguousarray(
            permutations.rows[: permutations.count] + offsets, np.int32
        )

    def make_graph(self, targets: Array, moves: Array) -> g.Graph:
        """Returns the graph for the kernels, with these targets in place of its own.

        `case` numbers a valuation of a property's outer `forall`. `moves[perm, case]` is the one
        that it is renamed to along an edge with that permutation.
        """
        return g.Graph(self.ends, targets, self.edge_perms, moves)

    @property
    def scratch(self) -> Array:
        """Scratch space for the kernels that rename identities."""
        return np.zeros((3, max(1, len(self.elements) ** 2)), np.int32)

    # ── the states ──

    def state(self, state: int) -> State:
        """The values of the variables in a stored state."""
        return unpack_row(self.exploration.compiled.layout, self.partition.rows()[state])

    @property
    def sources(self) -> Array:
        """The source state of each edge."""
        return np.repeat(np.arange(self.count, dtype=np.int32), np.diff(self.ends))

    @property
    def parents(self) -> Array:
        """The state from which the search found each one, or NO_PARENT."""
        return self.partition.parent_ids()[: self.count]

    @property
    def level_ends(self) -> Array:
        """For each depth of the search, the number of states up to and including that depth."""
        ends: Array = np.cumsum(self.search.level_sizes).clip(max=self.count)
        return ends

    # ── identities and labels ──

    @cached_property
    def elements(self) -> list[Id]:
        """The identities, in the order in which the search numbers them; none without symmetry."""
        if not self.symmetric:
            return []
        return [Id(sort, i) for sort, size in self.instance.sorts.items() for i in range(size)]

    @property
    def _offsets(self) -> list[int]:
        """The position in `elements` of the first identity of each sort."""
        return list(accumulate([0, *self.instance.sorts.values()]))[:-1]

    @cached_property
    def neighbours(self) -> list[dict[Id, Id]]:
        """The swap of each two adjacent `elements`, as a renaming; empty if their sorts differ.

        Every permutation within the sorts is a product of these swaps.
        """
        pairs = zip(self.elements, self.elements[1:], strict=False)
        return [{a: b, b: a} if a.sort == b.sort else {} for a, b in pairs]

    def label(self, row: Array) -> Rec:
        """Decodes a row of the table of labels."""
        key = row.tobytes()
        if key not in self._labels:
            self._labels[key] = read(
                np.frombuffer(key, np.uint64).tolist(), 0, 0, self.row_layout.types[LABEL]
            )
        return self._labels[key]

    @cached_property
    def exchanged(self) -> tuple[list[Rec], Array]:
        """All labels with their renamings, and a table of what the swaps do to them.

        `table[i, j]` is the index of label i after the swap `neighbours[j]`. So if `send(n1)`
        occurs, the list has `send(n2)` too. Raises TooManyPermutations beyond the limits.
        """
        if len(self.elements) > MAX_ELEMENTS:
            raise TooManyPermutations
        labels, numbers = close_under_renamings(
            map(self.label, self.labels.rows[: self.labels.count]), self.neighbours, MAX_LABELS
        )
        if len(numbers) < len(labels):  # the closure has stopped at MAX_LABELS
            raise TooManyPermutations
        return labels, np.array(numbers, np.int32).reshape(len(labels), len(self.neighbours))

    def condition(self, label: Rec) -> FairnessCondition:
        """The fairness condition that a step of this label fulfils."""
        n, fairness = self.kinds[int(label.name.split()[1])]  # the name is "label 3", for kind 3
        a = self.instance.actions[n]
        return FairnessCondition(
            a.name, a.process, fairness.strong, None if fairness.joint else label.values
        )

    def steps(self, state: int) -> Iterator[tuple[int, Rec | None]]:
        """Yields the index of each edge from a state, with its label, or None if it is not fair.

        The successors are computed again, and come in the same order as when the edges were built.
        """
        count = GRAPH_KERNELS.successors(self.partition.p, self.caller.q, state)
        fair = self.row_layout.slots[FAIR].word
        label = self.row_layout.slots[LABEL].word
        rows = self.caller.buffers[g.OUT][:count]
        # Only the successors that differ from the source are edges. Indexing by a mask copies them,
        # so the buffer may be reused while this generator is suspended.
        source = self.caller.buffers[g.ROW][: self.words]
        changed = rows[(rows[:, : self.words] != source).any(axis=1)]
        for edge, row in enumerate(changed, int(self.ends[state])):
            yield edge, self.label(row[label:]) if row[fair] else None
