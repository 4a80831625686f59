"""The state graph of a spec for liveness checking, rebuilt from the states that a search stored.

The search keeps no edges, so the kernels (../kernels/liveness/graph.py) compute the successors of
each state again, and look them up. properties.py and lassos.py then look for fair cycles in the
result.

Fairness refers to the *label* of a step: its action with the values of its parameters, such as
`send(n1)`. The code of the search does not report these. So the actions are compiled again as a
*labelled program*, which writes the fairness and the label into two extra variables after each
successor's state. Edges do not store labels; `steps` computes those of one state when they are
needed.

With symmetry, a stored state stands for all renamings of its *identities*, such as n1 and n2. Each
edge then records the permutation that made its target canonical, so that a label can be followed
along a path.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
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
MAX_ELEMENTS = 255  # identities that can be tracked from state to state
MAX_LABELS = 50_000  # including their images under renaming


class TooManyPermutations(Exception):
    """Tracking identities through the reduced graph would cost more than dropping symmetry."""


def label_fair_steps(program: Program) -> tuple[Program, StateLayout, list[tuple[int, Fairness]]]:
    """Makes the fair steps of a program write their labels.

    An action gets one copy, and one *kind* of label, for each of its fairness conditions. The label
    is a record of the action's choices (`way`), or an empty one if the condition is `joint`, that
    is, for all choices together.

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
    words = base.words + 1 + (layout(union).words if layout(union).wide else 1)
    row_layout = StateLayout(words, slots, {**base.types, FAIR: DEGREE, LABEL: union})
    labelled = strip_program(program, row_layout, actions=tuple(actions))
    return labelled, row_layout, [(n, fairness) for n, fairness, *_ in kinds]


class LivenessGraph:
    """The graph of the states that a search has found.

    After a limit, only the expanded states belong to the graph. A step that leaves it still counts
    as enabled.

    ends: the edges of state n are those from ends[n] to ends[n + 1].
    targets: the target of each edge; -1 if it leaves the graph.
    edge_perms: with symmetry, the index of each edge's permutation in `permutations`.
    idle: for each state, whether it has no fair step, so that a behaviour may stop there.
    labels: the table of the labels that occur.
    kinds: for each kind of label, the index of its action and its fairness.
    permutations: for each one, the number that each of the `elements` gets.
    partition: the stored states. Its array `p` describes them to the kernels.
    caller: the labelled program with buffers for one thread, which its array `q` describes.
    """

    def __init__(self, exploration: Exploration, without_faults: bool = False) -> None:
        """Builds the graph; if `without_faults`, with only the edges of actions and handlers."""
        assert exploration.search and exploration.outcome and not exploration.forgetting
        self.exploration = exploration
        self.search = exploration.search
        self.instance = exploration.instance
        self.partition = exploration.search.plain_partition
        is_whole = exploration.outcome.exhausted
        self.count = self.partition.count if is_whole else self.partition.source
        self.words = self.partition.words
        self.program = exploration.program
        program, self.row_layout, self.kinds = label_fair_steps(self.program)
        self._labels: dict[bytes, Rec] = {}
        if without_faults:
            pairs = zip(self.instance.actions, self.program.actions, strict=True)
            actions = tuple(lowered for a, lowered in pairs if a.kind in ("action", "handler"))
            program = replace(program, actions=actions)
        if len(self.elements) > MAX_ELEMENTS:
            raise TooManyPermutations
        self.size = self.peak = 0  # bytes of the edges; the most bytes in use at one time
        expand = exploration.compile_further(program, self.row_layout).addresses["expand"]
        settings = expand, len(program.actions), self.row_layout, self.words, self.symmetric
        make_caller = partial(LabelledActions, *settings)
        # A step is one edge for each fairness condition of its action.
        max_labels = max([1, *(len(a.fair) for a in self.instance.actions)])
        self._build(make_caller, exploration.outcome.transitions * max_labels)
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

    def _build(self, make_caller: Callable[[], LabelledActions], max_edges: int) -> None:
        size = 4 * (max_edges + 1)  # of the targets, and of the perms
        # A state takes 8 bytes in `ends`, and one in `idle`.
        self.reserve_memory(9 * self.count + size * (1 + self.symmetric))
        self.idle = np.zeros(self.count, np.uint8)
        self.ends = np.zeros(self.count + 1, np.int64)
        columns = [np.zeros(size // 4, np.int32) for _ in range(1 + self.symmetric)]
        permutations = RowTable(max(1, len(self.elements)))
        degree = 1 + 2 * max_edges // max(1, self.count)
        collectors: dict[int, EdgeCollector] = {}

        def collect(thread: int, states: range) -> EdgeChunk:
            if thread not in collectors:
                collectors[thread] = EdgeCollector(make_caller(), self.search, permutations, degree)
            return collectors[thread].collect(states.start, self.idle[states.start : states.stop])

        whole = EdgeChunk(self.ends, columns)
        done = join_edges(self.partition.pool, whole, collect, lambda: self.search.check_halt(True))
        assert done == self.count
        self.targets = columns[0][: self.ends[-1]]
        self.edge_perms = columns[-1][: self.ends[-1] if self.symmetric else 0]
        self.caller = make_caller()
        self.labels = RowTable(self.caller.label_words)
        for collector in collectors.values():
            self.labels.merge(collector.labels)
            if collector.caller.q[g.CAP] > self.caller.q[g.CAP]:  # `steps` needs room for any state
                self.caller = collector.caller
        self.size = self.peak = sum(
            x.nbytes for x in (self.ends, self.idle, self.targets, self.edge_perms)
        )
        # The kernel numbers an identity within its sort. `permutations` numbers it among all.
        offsets = np.zeros(1, np.int64)
        if self.symmetric:
            offsets = np.repeat(self._offsets, list(self.instance.sorts.values()))
        self.permutations = np.ascontiguousarray(
            permutations.rows[: permutations.count] + offsets, np.int32
        )

    def make_graph(self, targets: Array, moves: Array) -> g.Graph:
        """The graph for the kernels, with these targets in place of its own."""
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
        """Where the states of each depth end."""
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
        return list(accumulate([0, *self.instance.sorts.values()]))[:-1]

    @cached_property
    def neighbours(self) -> list[dict[Id, Id]]:
        """The swaps of adjacent identities; a swap is empty if their sorts differ."""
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
        """The labels closed under renaming, and the number of each one's image under each swap."""
        labels, numbers = close_under_renamings(
            map(self.label, self.labels.rows[: self.labels.count]), self.neighbours, MAX_LABELS
        )
        if len(numbers) < len(labels):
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
        """The edges from a state, each with the fair label that it takes."""
        count = GRAPH_KERNELS.successors(self.partition.p, self.caller.q, state)
        fair = self.row_layout.slots[FAIR].word
        label = self.row_layout.slots[LABEL].word
        rows = self.caller.buffers[g.OUT][:count]
        # Indexing by a mask copies the rows, so the buffer may be reused.
        source = self.caller.buffers[g.ROW][: self.words]
        changed = rows[(rows[:, : self.words] != source).any(axis=1)]
        for edge, row in enumerate(changed, int(self.ends[state])):
            yield edge, self.label(row[label:]) if row[fair] else None
