"""The TLA+ search that stores and checks each state at once, like a single worker of TLC.

The usual search inserts the successors of many states together. That is faster, but it cannot go
depth first, nor tell a constraint the exact `TLCGet("distinct")`. Here such a statistic is a
register, like those of `TLCSet`, that the search keeps up to date. For dumps of the graph, it can
record the edges on the way.

The loop is precompiled machine code (../kernels/heap/sequential.py), which Python calls for a
*slice* of steps at a time. It has three arrays: `partition` has the stored states, `_thread` is the
context in which the model's code runs, and `_own` has the statistics and settings of
sequential_fields.py, with the *ending*, the reason why the search is over.
"""

from __future__ import annotations

import ctypes
from collections.abc import Callable, Generator
from contextlib import closing
from functools import cached_property, partial
from typing import Any

import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.exits import StopCause
from spectrace.core.engines.native.kernels import fields as k
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.kernels.heap import sequential_fields as fields
from spectrace.core.engines.native.kernels.heap.register_fields import WALKER
from spectrace.core.engines.native.searching.findings import SearchEvent
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.search import SearchOutcome
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.native.tla.heap import SEQUENTIAL, Context
from spectrace.core.engines.native.tla.machine import Machine
from spectrace.core.engines.native.tla.rewriting import Rewriter
from spectrace.core.engines.native.tla.search import TlaMemorySearch

SLICE = 1 << 14  # the steps for one call of the kernel
_NOTE = ctypes.CFUNCTYPE(None, *[ctypes.c_int64] * 3)


class ExactRewriter(Rewriter):
    """A rewriter that allows the statistics which only this search can give."""

    refused = Rewriter.refused - {*fields.STATISTICS, "stats"}
    is_stateful = True


class SequentialMachine(Machine):
    """A compiled model whose code stores each successor at once."""

    make_rewriter = ExactRewriter
    emit_kernel = "emit_and_store"
    may_flatten = False

    def _can_skip_stuttering(self) -> bool:
        return False


class SequentialSearch(TlaMemorySearch):
    """Numbers the states in the order in which it finds them. Set its attributes before it runs."""

    depth_first = False
    continues = False  # go on after a violation, and note it in `violations`
    heeds_exit = True  # stop at `TLCSet("exit", TRUE)`
    edge_words = 0  # 1 to record the source and target of each step; more for its state too

    def __init__(self, machine: Machine, *settings: Any) -> None:
        super().__init__(machine, *settings)
        self.edges: list[Rows] = []
        """The recorded steps, in blocks. Those of each source begin with a stuttering step."""
        self.violations: dict[tuple[int, int, int], None] = {}
        """The violations of a search that `continues`: source, step position, formula's field."""
        self._own = np.zeros(fields.SIZE, np.int64)
        self._thread = machine.context_of(self.partition)
        self._arguments = self._thread.address, address_of(self._own)

    def run_slices(self) -> Generator[str | None]:
        """Runs the search, and yields None after the initial states and after each slice.

        The last value is the ending instead. Meanwhile, the steps that the reference evaluator
        takes for the machine code are stored in the same way as the others.
        """
        part, machine, own, bank = self.partition, self._machine, self._own, self._machine.bank
        assert bank is not None
        note = _NOTE(lambda *found: self.violations.setdefault(found))
        own[fields.NOTE] = (ctypes.cast(note, ctypes.c_void_p).value or 0) if self.continues else 0
        own[fields.SEARCH] = address_of(part.p)
        own[fields.IS_DEPTH_FIRST] = self.depth_first
        own[fields.EDGE_WORDS] = self.edge_words
        # `bank` has the registers. The kernel updates only the statistics that the spec names.
        for field, name in enumerate(fields.STATISTICS, fields.REGISTERS):
            own[field] = bank.locate(name) if name in machine.model.strings else 0
        self._synchronise()  # an assumption may have asked to exit
        # The source -1 makes the kernel list the initial states first.
        part.put(SOURCE=-1, DEPTH=-1, LAST=self._last_level, QUOTA=self._quota)
        bank.words[WALKER] = address_of(own)
        self._thread.words[h.UNCHECKED] = 1  # for `emit`, which would check too early
        fallback = machine.fallback
        outer = fallback.emit_steps, fallback.emit, fallback.synchronise
        fallback.emit_steps = partial(self._emit_again, fallback.emit_steps)
        fallback.emit, fallback.synchronise = SEQUENTIAL.emit_and_store, self._synchronise
        try:
            stopped = self._explore(1)
            self._ends = [part.count]
            self._outside = self._thread.words[h.CUT]
            machine.initial_generated = self._thread.words[h.GENERATED]
            yield stopped
            while not stopped:
                yield (stopped := self._explore(SLICE))
        finally:
            fallback.emit_steps, fallback.emit, fallback.synchronise = outer
            for word in filter(None, [WALKER, *own[fields.REGISTERS : fields.SEARCH].tolist()]):
                bank.words[word] = 0

    def _emit_again(self, emit_steps: Callable[[Context], int], context: Context) -> int:
        """Takes back the steps of a state whose code has given up, and has Python emit them all."""
        SEQUENTIAL.undo_expansion(*self._arguments)
        self._synchronise()
        return emit_steps(context)

    def _synchronise(self) -> None:
        """Gives the reference evaluator the statistics, and tells the kernel whether to exit."""
        statistics = self._context.statistics
        for name, value in zip(fields.STATISTICS, self._own.tolist()):
            setattr(statistics, name, value)
        statistics.initial = self._machine.initial_generated or statistics.generated
        self._context.exit_requested &= self.heeds_exit
        self._own[fields.MUST_EXIT] = self._context.exit_requested

    def _start(self) -> StopCause | None:
        with closing(self.run_slices()) as slices:
            while not (stopped := next(slices)):
                self._report_progress()
        self._exhausted = stopped == StopCause.DONE
        # The endings from PREDICATE on are failures of the spec. A violated invariant is in the
        # newest state, and the others are in the one that is being expanded.
        if stopped not in fields.ENDINGS[fields.PREDICATE :]:
            return StopCause(stopped)
        state = self._distinct - 1 if stopped == "predicate" else self.partition.source
        self._findings.events.append(SearchEvent(stopped, 0, state, self._depth))
        return StopCause.EVENT

    def _explore(self, budget: int) -> str | None:
        """Takes about so many steps. Returns what has ended the search, if anything has."""
        part, own = self.partition, self._own
        part.put(BUDGET=budget)
        while True:
            edges = np.empty((budget + part.cap + 1, self.edge_words), np.uint64)
            own[fields.EDGES] = address_of(edges)
            status = SEQUENTIAL.explore(part.p, *self._arguments)
            if self.edge_words:
                size = int(own[fields.EDGES]) - address_of(edges)
                self.edges.append(edges[: size // edges.strides[0]].copy())
                self.memory -= size
            if self._halt.cell[0]:  # the last results are invalid
                return self._halt_reason() or StopCause.TIME
            if status == k.BUDGET_SPENT:
                return fields.ENDINGS[own[fields.ENDING]] or self._halt_reason()
            # The buffer for one state's successors, or else the table of states, has to grow.
            if status == k.BUFFER_FULL:
                SEQUENTIAL.undo_expansion(*self._arguments)
                part.put(NEED=2 * part.cap)
            if not (part.enlarge() if status == k.BUFFER_FULL else part.grow(part.cap)):
                return StopCause.MEMORY

    def _make_outcome(self, stopped: StopCause | None, stored_bytes: int) -> SearchOutcome:
        self._context.statistics.queue = self._frontier
        self._ends = np.bincount(self.depths).cumsum().tolist()
        return super()._make_outcome(stopped, stored_bytes)

    @property
    def _frontier(self) -> int:
        """The length of the queue. As in TLC, a state enters the queue only after its checks."""
        has_failed = self._own[fields.ENDING] == fields.PREDICATE
        return int(self._distinct - self._own[fields.TAKEN] - has_failed)

    @cached_property
    def depths(self) -> NDArray[np.int32]:
        depths = np.zeros(self._distinct, np.int32)
        SEQUENTIAL.measure_depths(self.partition.parent_ids(), depths)
        return depths

    def depth_of(self, state_id: int) -> int:
        return int(self.depths[state_id])
