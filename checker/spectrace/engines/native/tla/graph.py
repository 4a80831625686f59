"""The graph of the stored states, and the values of formulas in it, for temporal properties."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import nullcontext

import numpy as np
from numpy.typing import NDArray

from spectrace.engines.native.searching.memory import address_of
from spectrace.engines.native.searching.partition import Rows
from spectrace.engines.native.searching.running import SearchOutcome
from spectrace.engines.native.tla.heap import STEPS, NotCompilable, reserve
from spectrace.engines.native.tla.machine import Machine
from spectrace.engines.native.tla.search import TlaMemorySearch
from spectrace.tla.semantics.terms import Term
from spectrace.tla.semantics.values import State

CHUNK = 1 << 16  # states or steps between two chances to optimise the code
SAMPLE = 1 << 11  # so few states or steps are not worth interrupting

Numbers = NDArray[np.int32]
Edges = NDArray[np.int64]
NO_EDGES: Edges = np.zeros(0, np.int64)


class TlaGraph:
    """A `StateGraph` (../liveness/graph.py). States are numbered partition by partition.

    state_atoms, action_atoms: formulas without free bound names, each list numbered from 0. Those
        with effects are not compiled, and cannot be evaluated here.
    searched: if it was stopped, the edges end before the first state with an unknown successor.

    Everything raises EvaluationError, TimeLimitExceeded, MemoryLimitExceeded, KeyboardInterrupt.
    """

    def __init__(
        self,
        machine: Machine,
        search: TlaMemorySearch,
        state_atoms: Sequence[Term],
        action_atoms: Sequence[Term],
        searched: SearchOutcome,
    ) -> None:
        max_edges = searched.transitions
        self._machine = machine
        self._search = search
        self._since_optimising = 0  # states and steps
        self._atoms = [*state_atoms, *action_atoms]
        self._first_action = len(state_atoms)
        pure = [atom for atom in self._atoms if not atom.has_effects]
        self._units = dict(zip(pure, machine.add_formulas(pure), strict=True))
        partitions = search.partitions
        self._parts = np.array([address_of(part.p) for part in partitions], np.int64)
        self._firsts = np.cumsum([0, *(part.count for part in partitions)], dtype=np.int64)
        initial = zip(self._firsts, search.initial_counts, strict=False)
        self.initial = np.concatenate([np.arange(n, dtype=np.int32) + int(at) for at, n in initial])
        self.ends = np.zeros(self._firsts[-1] + 1, np.int64)
        self._arrivals: Rows | None = None  # the successor of each edge, if a view may hide it
        if machine.model.view and action_atoms:
            size = (max_edges + 1) * machine.state_words
            self._arrivals = reserve(8 * size).view(np.uint64, size).reshape(max_edges + 1, -1)
        self.targets = self._collect_edges(max_edges, searched.exhausted)

    def state(self, number: int) -> State:
        return self._machine.decode_row(self._row(number))

    def successor(self, edge: int) -> State:
        if self._arrivals is None:
            return self.state(self.targets[edge])
        key = np.zeros(self._machine.key_words, np.uint64)
        return self._machine.decode_row(np.concatenate([key, self._arrivals[edge]]))

    def list_parents(self) -> list[int]:
        """The state from which each was first reached, or -1. It needs a single partition."""
        (partition,) = self._search.partitions
        parents: list[int] = partition.parent_ids()[: partition.count].tolist()
        return [-1] * len(self.initial) + parents[len(self.initial) :]

    def state_truth(self, atom: int, states: Numbers) -> NDArray[np.bool_]:
        return self._evaluate(atom, states, NO_EDGES)

    def step_truth(self, atom: int, sources: Numbers, edges: Edges) -> NDArray[np.bool_]:
        return self._evaluate(self._first_action + atom, sources, edges)

    def _row(self, number: int) -> Rows:
        part = int(np.searchsorted(self._firsts, number, side="right")) - 1
        return np.array(self._search.partitions[part].rows()[number - self._firsts[part]])

    def _locate_successors(self, edges: Edges) -> NDArray[np.int64]:
        machine = self._machine
        if self._arrivals is not None:
            return address_of(self._arrivals) + 8 * machine.state_words * edges.astype(np.int64)
        arenas = np.array([address_of(part.rows()) for part in self._search.partitions], np.int64)
        origins = arenas + 8 * (machine.key_words - machine.words * self._firsts[:-1])
        targets = self.targets[edges].astype(np.int64)
        owners = np.searchsorted(self._firsts, targets, side="right") - 1
        addresses: NDArray[np.int64] = origins[owners] + 8 * machine.words * targets
        return addresses

    def _collect_edges(self, max_edges: int, is_whole: bool) -> Numbers:
        targets = reserve(4 * max_edges + 4).view(np.int32, max_edges + 1)
        cap = max(part.cap for part in self._search.partitions)
        buffer = np.zeros((cap, self._machine.words), np.uint64)
        arrivals = 0 if self._arrivals is None else address_of(self._arrivals)

        def collect(context: int, first: int, last: int) -> int:
            ends = self.ends[: last + 1]
            return STEPS.collect_edges(
                context, self._parts, self._firsts, buffer, first, ends, targets, arrivals
            )

        # The steps were taken before, so they print and write nothing now.
        fallback = self._machine.fallback
        evaluator = fallback.evaluator
        fallback.evaluator = evaluator.copy(quiet=True) if self._machine.has_effects else evaluator
        try:
            done = self._run_in_chunks(collect, len(self.ends) - 1)
        finally:
            fallback.evaluator = evaluator
        if is_whole and done < len(self.ends) - 1:
            raise NotCompilable("the steps from a state are not the same each time")
        self.ends[done:] = self.ends[done]
        return targets[: self.ends[-1]]

    def _evaluate(self, atom: int, sources: Numbers, edges: Edges) -> NDArray[np.bool_]:
        sources = np.ascontiguousarray(sources, np.int32)
        results = np.zeros(len(sources), np.bool_)

        def evaluate(context: int, first: int, last: int) -> int:
            targets = self._locate_successors(edges[first:last]) if len(edges) else NO_EDGES
            chunks = sources[first:last], targets, results[first:last]
            unit = self._units[self._atoms[atom]]
            return first + STEPS.evaluate_formula(context, unit, self._parts, self._firsts, *chunks)

        done = self._run_in_chunks(evaluate, len(sources))
        if done < len(sources):
            following = self.successor(edges[done]) if len(edges) else None
            evaluator = self._machine.fallback.evaluator
            evaluator.holds(self._atoms[atom], self.state(sources[done]), following)
            raise NotCompilable("a temporal formula does not have the same value each time")
        return results

    def _run_in_chunks(self, work: Callable[[int, int, int], int], count: int) -> int:
        """Calls `work(context, first, last)`, which returns how far it got. Returns the same."""
        done = 0
        # Many calls are for a small sample, and watching for a halt costs a thread.
        watching = self._search.halting() if count > SAMPLE else nullcontext()
        with self._machine.borrow() as context, watching:
            for first in range(0, count, CHUNK):
                last = min(count, first + CHUNK)
                done = work(context.address, first, last)
                self._machine.raise_error()
                self._search.check_halt(True)
                if done < last:
                    break
                self._since_optimising += last - first
                if self._since_optimising >= CHUNK:
                    self._since_optimising = 0
                    self._machine.optimise()
        return done
