"""Runs the compiled code of a TLA+ model for one machine of a distributed search.

On one machine, `TlaDiskSearch` lets its threads turn ranges of stored states into *batches* of
successors, and stores those that are new. In a cluster, another machine may have to decide what is
new. So this subclass keeps the threads and the memory management, but stores nothing: it hands each
batch to its `TlaShare` (share.py). It has three tasks:

    expand   lists the successors of the states, each with its key, which identifies it
    keys     lists the keys of the states themselves, to fill the sets of known keys
    check    finds the first state that violates an invariant

Invariants are a task of their own, since they are checked once it is known which states are new.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Literal

import numpy as np

from spectrace.core.base.limits import Limits
from spectrace.core.engines.native.kernels import fields as k
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.searching.external import SearchClock
from spectrace.core.engines.native.searching.findings import SearchCounters
from spectrace.core.engines.native.searching.partition import Partition
from spectrace.core.engines.native.searching.records import RecordFile
from spectrace.core.engines.native.tla.disk import Batch, TlaDiskSearch
from spectrace.core.engines.native.tla.machine import Machine
from spectrace.core.engines.native.tla.serialiser import SERIAL
from spectrace.core.system.clocks import perf_counter
from spectrace.distributed.tla.levels import SharedLevels


class Expander(TlaDiskSearch):
    """Processes ranges of states in threads, and gives the batches to `take`, in order."""

    def __init__(
        self,
        machine: Machine,
        threads: int,
        memory: int,
        levels: SharedLevels,
        take: Callable[[Batch], None],
    ) -> None:
        kernel = machine.make_kernel(machine.model.check_deadlock)
        counters = SearchCounters(stats=[0] * kernel.actions)
        clock = SearchClock(perf_counter(), time.process_time(), None)
        settings = Limits(), threads, memory, levels, counters, clock
        super().__init__(machine, kernel, *settings, lambda _: machine.optimise())
        # Under a SYMMETRY, the least permutation of a state must not depend on the ids of values.
        machine.heap.words[h.EXACT_ORDER] = 1
        self.machine = machine
        self._take = take
        self._start_afresh()  # empties the heap of values

    def forget_successors(self) -> None:
        """Forgets the successors that the threads have seen, so states can be expanded again."""
        self._start_afresh()

    def process(
        self, task: Literal["expand", "keys", "check"], states: RecordFile, ids: range, end: float
    ) -> None:
        """Performs a task on the states with these ids, until the time `end` at most.

        Raises LimitReached or OSError.
        """
        work = {"expand": self._expand, "keys": self._list_keys, "check": self._check}[task]
        self.levels.states = states
        self._end = end
        try:
            with self.machine.fallback.evaluator.session(), self._halt(end):
                self._run_rounds(work, ids.start, ids.stop)
        finally:
            # The compiled code leaves some terms to the Python evaluator, which keeps its error.
            if self.machine.fallback.error:
                self.machine.raise_error()

    def _store(self, batch: Batch) -> bool:
        """Hands a finished batch on, where the base class would store its new states."""
        self._take(batch)
        return True

    def _expand(self, part: Partition, first: int, last: int) -> Batch:
        """Lists the successors of the states first..last-1, with their keys and parents.

        part: the thread's own table and counters.
        """
        context = self.machine.context_of(part)
        counters = part.counters
        rows, parents = self._list_successors(part, first, last)
        keys = self._write_keys(rows, context)
        # If the whole state is compared, it is its own key.
        states = self._write_states(rows, context) if self.kernel.compared else keys
        # The third part would have the action of each step, which the shares do not store.
        successors = states, parents, np.zeros(0, np.uint64)
        events = {index: first + source for index, source in part.take_events().items()}
        self._require_running()
        return Batch(first, last, keys, successors, part.counters - counters, events)

    def _check(self, part: Partition, first: int, last: int) -> Batch:
        """Returns a batch whose event is the first of these states that violates an invariant."""
        context = self.machine.context_of(part)
        rows = np.zeros((last - first, self.kernel.words), np.uint64)
        states, _ = self.levels.states.read(first, last)
        self._serialiser.read(states, rows, context, with_keys=False)
        violation = SERIAL.find_violation(context.address, rows)
        self._require_running()
        events = {int(k.PREDICATES): first + violation} if violation >= 0 else {}
        return Batch(first, last, events=events)
