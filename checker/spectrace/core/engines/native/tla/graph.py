"""Builds the state graph of a finished TLA+ search, for the check of temporal properties.

The search stores states as vectors of ids. Unless it has also kept all edges, the machine code
computes the successors again, and looks them up. The edges of state n are targets[ends[n]:ends[n +
1]], without stuttering steps.

An atom is a formula without temporal operators, about a state or a step, such as P and Q in
`P ~> Q`. It is compiled, and evaluated on demand for many states or edges at once.

With a VIEW or a symmetry, the state that is stored for a target may differ from the successor that
led there. An atom about a step must see that successor, so it is kept for each edge, as its
*arrival*.

The search may have compressed its states. Atoms are then evaluated on restored copies of a few at a
time. Only what follows edges in machine code needs them all restored.

The work is done in batches. Between two, the limits are tested, and busy code may be optimised.
"""

from __future__ import annotations

import time
from collections.abc import Sequence
from contextlib import AbstractContextManager, nullcontext
from functools import cached_property

import numpy as np
from numpy.typing import NDArray

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.liveness.chunks import (
    EdgeChunk,
    Work,
    enlarge,
    join_edges,
    run_in_chunks,
)
from spectrace.core.engines.native.liveness.graph import MAX_NODES, Array
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.running import SearchOutcome
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.native.tla.heap import STEPS, SYMMETRY, NotCompilable, reserve
from spectrace.core.engines.native.tla.machine import Machine
from spectrace.core.engines.native.tla.search import (
    OPTIMISING_GROWTH,
    REPAYING_SECONDS,
    TlaMemorySearch,
)
from spectrace.core.tla.semantics.symmetry import Permutation
from spectrace.core.tla.semantics.terms import Term
from spectrace.core.tla.semantics.values import State

ROUND = 1 << 16  # states or steps for each thread, between two chances to optimise the code
PIECE_BYTES = 1 << 18  # of compressed state vectors that are restored at once
SAMPLE = 1 << 11  # so few states or steps are not worth interrupting

OTHER_STEPS = "the steps from a state are not the same each time"

Numbers = NDArray[np.int32]
Edges = NDArray[np.int64]
NO_EDGES: Edges = np.zeros(0, np.int64)


def _allocate(dtype: type[np.integer], count: int) -> Array:
    region = reserve(count * np.dtype(dtype).itemsize)
    region.grow(region.reserved)
    return region.view(dtype, count)


def _locate(rows: Rows, key_words: int, states: Numbers) -> NDArray[np.int64]:
    """The addresses of the ids of some states."""
    words: int = rows.shape[1]
    return address_of(rows) + 8 * (key_words + words * states.astype(np.int64))


class TlaGraph:
    """A `StateGraph` (../liveness/graph.py).

    States are numbered as the search has stored them, and edges by their positions in `targets`.

    state_atoms, action_atoms: formulas without free bound names, each list numbered from 0.
    searched: the search's outcome. If it was stopped, the edges end before the first state with an
        unknown successor.

    All methods raise EvaluationError, TimeLimitExceeded, MemoryLimitExceeded, KeyboardInterrupt.
    """

    def __init__(
        self,
        machine: Machine,
        search: TlaMemorySearch,
        state_atoms: Sequence[Term],
        action_atoms: Sequence[Term],
        searched: SearchOutcome,
    ) -> None:
        self._machine = machine
        self._search = search
        self._started = time.thread_time()
        self._items = 0  # the states and steps so far
        self._next_optimising: float = ROUND  # the items at which busy code is next looked for
        self._atoms = [*state_atoms, *action_atoms]
        self._first_action = len(state_atoms)
        self._units: dict[Term, int] = {}  # the number of each atom's compiled function
        self._compile(state_atoms)
        self._partition = search.partition  # the search's table of state vectors
        self._count = self._partition.count
        self._searched = searched
        self._has_arrivals = bool(machine.model.symmetry or (machine.model.view and action_atoms))
        self._known_arrivals: Rows | None = None
        self.initial = np.arange(sum(self._search.level_sizes[:1]), dtype=np.int32)
        log = search.take_edge_log()
        if log and searched.exhausted and log.states == self._count <= MAX_NODES:
            self.ends, self.targets = log.ends, log.targets
            return
        del log  # to free its memory
        self.ends, self.targets = self._collect_edges()

    @property
    def _arrivals(self) -> Rows | None:
        """The successor of each edge, if it may differ from the target. No log has these."""
        if self._has_arrivals and self._known_arrivals is None:
            ends, targets = self._collect_edges()
            if not (np.array_equal(ends, self.ends) and np.array_equal(targets, self.targets)):
                raise NotCompilable(OTHER_STEPS)
        return self._known_arrivals

    @cached_property
    def _rows(self) -> Rows:
        """All states, for kernels that follow edges. Compressed ones are restored for that."""
        return self._search.plain_partition.rows()

    def state(self, number: int) -> State:
        return self._machine.decode_row(self._search.row(number))

    def successor(self, edge: int) -> State:
        if self._arrivals is None:
            return self.state(self.targets[edge])
        key = np.zeros(self._machine.key_words, np.uint64)
        return self._machine.decode_row(np.concatenate([key, self._arrivals[edge]]))

    def state_truth(self, atom: int, states: Numbers) -> NDArray[np.bool_]:
        return self._evaluate(atom, states, NO_EDGES)

    def step_truth(self, atom: int, sources: Numbers, edges: Edges) -> NDArray[np.bool_]:
        if self._atoms[self._first_action + atom] not in self._units:  # only cycles may need them
            self._compile(self._atoms[self._first_action :])
        return self._evaluate(self._first_action + atom, sources, edges)

    def list_permutations(self) -> list[Permutation]:
        """The group of the symmetry, from the identity on. Each maps all names that any moves."""
        heap = self._machine.heap
        return [dict(heap.decode(each)) for each in heap.items(heap.words[h.GROUP])]

    def find_canonisers(self, places: Array, of_successors: bool = False) -> Array:
        """The number of a permutation that makes each state canonical, or each edge's successor."""
        heap = self._machine.heap
        numbers = {each: n for n, each in enumerate(heap.items(heap.words[h.GROUP]))}
        ties = self._find_ties(places, of_successors)
        sets = np.unique(ties)
        firsts = np.array([numbers[heap.items(tied)[0]] for tied in sets.tolist()], np.int16)
        return firsts[np.searchsorted(sets, ties)]

    def measure_orbits(self, states: Numbers) -> Array:
        """The number of different permutations of each state."""
        heap = self._machine.heap
        ties = [len(heap.items(tied)) for tied in self._find_ties(states, False).tolist()]
        return np.array([len(heap.items(heap.words[h.GROUP])) // count for count in ties])

    def _find_ties(self, places: Array, of_successors: bool) -> Array:
        """The id of the set of all permutations that `find_canonisers` could give."""
        ties = np.zeros(len(places), np.uint32)
        locate = self._locate_successors if of_successors else self._locate_states
        locate(places[:0])  # restoring the state vectors or finding the arrivals needs the threads

        def find(_thread: int, chunk: range) -> int:
            part = slice(chunk.start, chunk.stop)
            addresses = locate(places[part])
            with self._machine.borrow() as context:
                return chunk.start + SYMMETRY.find_ties(context.address, addresses, ties[part])

        if self._run_in_rounds(find, len(places)) < len(places):
            raise NotCompilable("a state has no canonical form")
        return ties

    def _compile(self, atoms: Sequence[Term]) -> None:
        self._units.update(zip(atoms, self._machine.add_formulas(atoms), strict=True))

    def _locate_successors(self, edges: Edges) -> NDArray[np.int64]:
        """Returns for each edge the address of the ids of its next state."""
        machine = self._machine
        if self._arrivals is not None:
            return address_of(self._arrivals) + 8 * machine.state_words * edges.astype(np.int64)
        return self._locate_states(self.targets[edges])

    def _locate_states(self, states: Numbers) -> NDArray[np.int64]:
        return _locate(self._rows, self._machine.key_words, states)

    def _collect_edges(self) -> tuple[Edges, Numbers]:
        """Returns the ends and the targets, and notes the arrivals. Threads take chunks."""
        max_edges = self._searched.transitions
        ends = np.zeros(len(self._rows) + 1, np.int64)
        columns = [_allocate(np.int32, max_edges + 1)]
        if self._has_arrivals:
            size = (max_edges + 1) * self._machine.state_words
            columns.append(_allocate(np.uint64, size).reshape(max_edges + 1, -1))
        degree = 1 + 2 * max_edges // len(ends)  # the room for each state: twice the mean

        def collect(_thread: int, states: range) -> EdgeChunk:
            empty = [column[:0] for column in columns]
            return self._collect_chunk(states, enlarge(empty, degree * len(states)))

        with self._machine.erase_effects(), self._watching(len(self._rows)):
            whole = EdgeChunk(ends, columns)
            done = join_edges(self._partition.pool, whole, collect, self._end_round)
        if self._searched.exhausted and done < self._count:  # each successor must be stored then
            raise NotCompilable(OTHER_STEPS)
        ends[done:] = ends[done]
        self._known_arrivals = columns[1] if self._has_arrivals else None
        return ends, columns[0][: ends[-1]]

    def _collect_chunk(self, states: range, columns: list[Array]) -> EdgeChunk:
        """Returns the edges of some states, in `columns`: the targets, and perhaps the arrivals.

        The kernel stops at a full buffer, which is then grown. It also stops at an error or an
        unknown successor, and the result then has fewer states.
        """
        ends = np.zeros(len(states) + 1, np.int64)
        buffer = np.empty((self._partition.cap, self._machine.words), np.uint64)
        done = 0
        with self._machine.borrow() as context:
            while True:
                arrivals = address_of(columns[1]) if self._has_arrivals else 0
                rest = states.start + done, ends[done:], columns[0], arrivals
                done += STEPS.collect_edges(context.address, self._partition.p, buffer, *rest)
                rows = context.words[h.ROWS] if done < len(states) else 0
                if rows > len(buffer):
                    (buffer,) = enlarge([buffer], 2 * rows)
                elif ends[done] + rows > len(columns[0]):
                    columns = enlarge(columns, 2 * (ends[done] + rows))
                else:
                    return EdgeChunk(ends[: done + 1], columns)

    def _evaluate(self, atom: int, sources: Numbers, edges: Edges) -> NDArray[np.bool_]:
        """Returns the truth of an atom in each state, or on each edge from these sources.

        If the machine code fails somewhere, the reference evaluator is run there to raise the
        error.
        """
        sources = np.ascontiguousarray(sources, np.int32)
        results = np.zeros(len(sources), np.bool_)
        unit = self._units[self._atoms[atom]]

        def evaluate(_thread: int, chunk: range) -> int:
            part = slice(chunk.start, chunk.stop)
            targets = self._locate_successors(edges[part]) if len(edges) else NO_EDGES
            arrays = self._rows, sources[part], targets, results[part]
            with self._machine.borrow() as context:
                return chunk.start + STEPS.evaluate_formula(context.address, unit, *arrays)

        def evaluate_compressed(_thread: int, chunk: range) -> int:
            machine, arena = self._machine, self._partition.arena
            size = min(len(chunk), max(1, PIECE_BYTES // (8 * machine.words)))
            rows, following = np.empty((2, size, machine.words), np.uint64)
            numbers = np.arange(size, dtype=np.int32)
            addresses = _locate(following, machine.key_words, numbers) if len(edges) else NO_EDGES
            with machine.borrow() as context:
                for first in chunk[::size]:
                    part = slice(first, min(first + size, chunk.stop))
                    count = len(arena.gather(sources[part], rows))
                    arena.gather(self.targets[edges[part]], following)
                    arrays = rows, numbers[:count], addresses, results[part]
                    if (done := STEPS.evaluate_formula(context.address, unit, *arrays)) < count:
                        return first + done
            return chunk.stop

        # The threads must not be the first to ask for the arrivals, which are found by threads.
        needs_arrivals = len(edges) and self._arrivals is not None
        is_compressed = self._partition.compressed and not needs_arrivals
        done = self._run_in_rounds(evaluate_compressed if is_compressed else evaluate, len(sources))
        if done < len(sources):
            following = self.successor(edges[done]) if len(edges) else None
            evaluator = self._machine.fallback.evaluator
            evaluator.holds(self._atoms[atom], self.state(sources[done]), following)
            raise NotCompilable("a temporal formula does not have the same value each time")
        return results

    def _run_in_rounds(self, work: Work, count: int) -> int:
        """Does some work on `count` items in all threads. Returns how many items are done."""
        pool = self._partition.pool
        done = 0
        with self._watching(count):
            while done < count:
                # Early rounds are short, so that optimised code is soon used.
                items = range(done, count)[: min(ROUND * pool.threads, ROUND + done)]
                done = run_in_chunks(pool, items, work)
                self._end_round(len(items))
                if done < items.stop:
                    break
        return done

    def _watching(self, count: int) -> AbstractContextManager[object]:
        """Returns a block that Ctrl-C and limits can halt, if the work is worth its thread."""
        return self._search.halting() if count > SAMPLE else nullcontext()

    def _end_round(self, items: int = ROUND) -> None:
        self._machine.raise_error()
        self._search.check_halt(True)
        self._machine.heap.make_room()
        self._items += items
        has_lasted = time.thread_time() - self._started > REPAYING_SECONDS
        if self._items >= self._next_optimising and has_lasted:
            self._next_optimising = max(self._items + ROUND, OPTIMISING_GROWTH * self._items)
            self._machine.optimise()
