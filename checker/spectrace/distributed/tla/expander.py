"""Runs the machine code of a TLA+ model for one share."""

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
    """The rounds of the search from disk. It gives their batches to `take`, in order."""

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
        machine.heap.words[h.EXACT_ORDER] = 1
        self.machine = machine
        self._take = take
        self._start_afresh()

    def forget_successors(self) -> None:
        """Call it before states are expanded a second time."""
        self._start_afresh()

    def process(
        self, task: Literal["expand", "keys", "check"], states: RecordFile, ids: range, end: float
    ) -> None:
        """Performs a task on a range of states. Raises LimitReached or OSError."""
        work = {"expand": self._expand, "keys": self._list_keys, "check": self._check}[task]
        self.levels.states = states
        self._end = end
        try:
            with self.machine.fallback.evaluator.session(), self._halt(end):
                self._run_rounds(work, ids.start, ids.stop)
        finally:
            if self.machine.fallback.error:
                self.machine.raise_error()

    def _store(self, batch: Batch) -> bool:
        self._take(batch)
        return True

    def _expand(self, part: Partition, first: int, last: int) -> Batch:
        context = self.machine.context_of(part)
        counters = part.counters
        rows, parents = self._list_successors(part, first, last)
        keys = self._write_keys(rows, context)
        states = self._write_states(rows, context) if self.kernel.compared else keys
        successors = states, parents, np.zeros(0, np.uint64)
        events = {index: first + source for index, source in part.take_events().items()}
        self._require_running()
        return Batch(first, last, keys, successors, part.counters - counters, events)

    def _check(self, part: Partition, first: int, last: int) -> Batch:
        context = self.machine.context_of(part)
        rows = np.zeros((last - first, self.kernel.words), np.uint64)
        states, _ = self.levels.states.read(first, last)
        self._serialiser.read(states, rows, context, with_keys=False)
        violation = SERIAL.find_violation(context.address, rows)
        self._require_running()
        events = {int(k.PREDICATES): first + violation} if violation >= 0 else {}
        return Batch(first, last, events=events)
