"""The breadth-first search of a compiled TLA+ model in memory.

A state is a vector of ids, and the values behind the ids are in the heap (__init__.py). The
general search (../searching/) knows only these vectors. This subclass adds what depends on the heap
or on TLC:

- It stops when states and heap together fill the memory.
- Early on, it may stop so that a variable with very many values is split into parts with few. The
  search then starts again with these `partitions`. (`self.partition` is something else: the general
  search's table of states.)
- If it is deep and its values keep growing, as with a spec that follows a recorded trace, it starts
  an *archive* that stores them compactly, so that the heap can be emptied between slices of levels.
- Under a VIEW, it removes the values of successors that were not stored (collector.py).
- For temporal properties, it keeps the edges while memory is ample (../searching/edge_log.py).
- It has busy code optimised, once it has run long enough to repay that.
- It may pause once between two levels, for an `Interlude` (pausing.py).
- It obeys `TLCSet("exit", TRUE)`, and ends its counts at the first error, as TLC does.

The base class calls the methods that are overridden here. It advances by slices, which one thread
runs and which may span several levels, and by parallel rounds over a part of a level. `machine`
is the compiled model. Its `fallback` evaluates in Python what the machine code cannot, and its
`bank`, if it has one, holds the registers of `TLCSet`. `heap.words[h.TOP]` is the heap's size in
bytes.
"""

from __future__ import annotations

import time
from bisect import bisect_left
from collections.abc import Callable
from itertools import pairwise
from random import Random
from typing import Any

import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.exits import StopCause
from spectrace.core.engines.native.kernels import fields as k
from spectrace.core.engines.native.kernels.event_fields import CUT
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.searching.checkpoint import SavedLevels
from spectrace.core.engines.native.searching.edge_log import EdgeLog
from spectrace.core.engines.native.searching.search import FIRST_SLICE, MemorySearch, SearchOutcome
from spectrace.core.engines.native.searching.states import StateStore
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.native.tla.archive import Archive, adapt_kernel
from spectrace.core.engines.native.tla.collector import MIN_YOUNG_BYTES, Collector
from spectrace.core.engines.native.tla.machine import Machine
from spectrace.core.engines.native.tla.partition import Partition
from spectrace.core.engines.native.tla.pausing import (
    COUNTED_LEVELS,
    WATCHED_LEVEL,
    Interlude,
    LevelCounts,
)
from spectrace.core.engines.native.tla.splitting import choose_partitions
from spectrace.core.engines.profiles import ActionCounts
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.memory import UNLIMITED, address_space_left

EXIT_SECONDS = 1.0  # for finishing the level in which the spec evaluates `TLCSet("exit", TRUE)`
OPTIMISING_GROWTH = 1.2  # busy code is looked for when the expanded states grow by this factor
UNOPTIMISED_SECONDS = 0.15  # a search runs this long before any code is optimised
REPAYING_SECONDS = 0.5  # less work than this does not repay optimising
SEARCH_PER_OPTIMISING = 2  # the least ratio of the time for searching to that for optimising
MANY_INITIAL_STATES = 200_000  # these are checked at once, so the code is optimised before
REHEARSED_STATES = 10_000  # the sample of them on which the invariant runs for that purpose
TRIAL_SECONDS = 1.0  # a search that has taken longer does not start again to split variables
LATE_FACTOR = 5  # nor one with so many times `split_after` states
MIN_REMAINING = 0.5  # nor one with less work to do, as a multiple of the work that is done
# A search starts an archive when it is this deep and its heap has this many bytes: in all, for each
# state, and for each object.
ARCHIVE_DEPTH = 200
ARCHIVE_BYTES = 1 << 22
ARCHIVE_STATE_BYTES = 1 << 11
ARCHIVE_OBJECT_BYTES = 1 << 7
# Garbage is collected when the search has grown by this share of its memory; sooner before saving.
YOUNG_SHARE = 1 / 10
SAVED_YOUNG_SHARE = 1 / 32
SLICE_HEAP_BYTES = 1 << 21  # that a slice of many levels should add, since it cannot empty the heap


class TlaMemorySearch(MemorySearch):
    """A `MemorySearch` over the states of a `Machine`. `settings` are those of the base class."""

    compresses_early = True
    may_archive = False
    """May the search start an archive (archive.py)? Set it before `run`."""
    edge_log: EdgeLog | None = None
    """Keeps the edges until it is given up. Set it before `run`."""
    interlude: Interlude | None = None
    run_interlude: Callable[[TlaMemorySearch, Interlude], StopCause | None]
    """Set both before `run`."""

    def __init__(self, machine: Machine, *settings: Any) -> None:
        super().__init__(*settings)
        self._machine = machine
        self.collector: Collector | None = None
        """Removes garbage from the heap. Set it before `run`."""
        self._is_saving = False  # may the checkpoint's thread have read the heap lately?
        # The state of the reference evaluator in Python, which evaluates `TLCSet("exit", TRUE)`.
        self._context = machine.fallback.evaluator.context
        self._exit_time: float | None = None
        self._optimised_at = 0  # the expanded states when busy code was last looked for
        self._slice_levels = ARCHIVE_DEPTH  # the most levels for one call of the search's kernel
        self._heap_per_state = 1.0  # the bytes that the last round added for each expanded state
        self.split_after: int | None = None
        """The number of states after which the search stops if it finds variables to split."""
        self.is_trial = False
        """Is the search run only to choose the splits? Then it stops at `split_after` anyway."""
        self.partitions: list[Partition] = []
        """The splits with which to start again, if the search has stopped for LAYOUT."""

    def run(self) -> SearchOutcome:
        fallback = self._machine.fallback
        # Otherwise a constraint on the duration might cut every state after a long compilation.
        self._context.statistics.started = time.monotonic()
        outer = fallback.synchronise
        fallback.synchronise = self._synchronise
        try:
            return super().run()
        finally:
            fallback.synchronise = outer
            self.split_after = None

    def _resume(self, saved: SavedLevels) -> StopCause | None:
        if self._machine.bank is not None:  # the initial predicate has been evaluated again
            self._machine.bank.update(self._machine.saved_registers)
        if self.collector:
            self.collector.keep_all()
        return super()._resume(saved)

    def close(self) -> None:
        self.collector = self.edge_log = None  # they would keep the state vectors alive
        super().close()

    @property
    def used_bytes(self) -> int:
        return super().used_bytes + (self.edge_log.used_bytes if self.edge_log else 0)

    def take_edge_log(self) -> EdgeLog | None:
        """Stops keeping edges, and returns those so far."""
        log, self.edge_log = self.edge_log, None
        self.partition.put(EDGE_LOG=0)
        return log

    def _keep_edges(self, log: EdgeLog) -> None:
        """Gives the edges up if some are missing, or before they take memory that states need."""
        # The table may double before the next call.
        needed = super().used_bytes + self.partition.table.size + self._machine.used_bytes
        if not log.keep(self._rounds.records, self.memory - needed):
            self.take_edge_log()

    def _collect(self, share: float) -> None:
        if not self.collector or self._machine.archive or self._halt.cell[0]:
            return
        if self._checkpoint and self._is_saving:
            self._is_saving = self._checkpoint.is_writing()
            self.collector.keep_all()
        elif self.collector.collect_if_due(share):
            for worker in self._workers:
                worker.recent[:] = self.row(0)

    def _save(self) -> None:
        if self._checkpoint and self._checkpoint.due():
            self._collect(SAVED_YOUNG_SHARE)
            self._is_saving = True
            super()._save()

    def _compress(self, expanded: int) -> None:
        """Collects first, and compresses only old state vectors while there is much garbage."""
        if self._ends:  # otherwise saved levels are being loaded
            self._collect(YOUNG_SHARE)
        if not (self.collector and self.collector.is_useful and self.collector.has_young_rows):
            super()._compress(expanded)

    @property
    def is_readable(self) -> bool:
        """Has it state vectors, whose values can be decoded?"""
        return bool(self._parts and self._ends) and not self._machine.heap.words[h.FULL]

    def _generate_initial(self) -> tuple[Rows | None, NDArray[np.int64]]:
        rows, event = super()._generate_initial()
        if rows is not None and len(rows) >= MANY_INITIAL_STATES:
            stride = len(rows) // REHEARSED_STATES
            self._machine.rehearse_invariant(rows[::stride].copy(), 1 / stride)
        return rows, event

    def _synchronise(self) -> None:
        """Makes the running kernel stop after this level, once the spec has asked to exit."""
        if self._context.exit_requested:
            self.partition.put(LAST=self.partition.depth)

    @property
    def _last_level(self) -> int:
        if self._context.exit_requested:
            return self._depth
        if self.may_archive:
            return min(super()._last_level, self._depth + self._slice_levels - 1)
        return super()._last_level

    def _advance(self) -> int:
        """Explores a slice of levels, which is sized so that it adds about SLICE_HEAP_BYTES."""
        if not self.may_archive:
            status = super()._advance()
            if self.edge_log:
                self._keep_edges(self.edge_log)
            return status
        machine = self._machine
        if machine.archive:
            machine.archive.make_room()
        elif self._needs_archive():
            self._start_archive()
        top = machine.heap.words[h.TOP]
        status = super()._advance()
        added = max(1, machine.heap.words[h.TOP] - top)
        fitting = self._slice_levels * SLICE_HEAP_BYTES // added
        self._slice_levels = max(1, min(fitting, 2 * self._slice_levels, k.MAX_ENDS))
        return status

    def _needs_archive(self) -> bool:
        """Is the search deep and its values large, as when collections grow in each step?"""
        heap, bank = self._machine.heap, self._machine.bank
        return (
            self._depth >= ARCHIVE_DEPTH
            and heap.words[h.TOP] >= max(ARCHIVE_BYTES, ARCHIVE_STATE_BYTES * self._distinct)
            and heap.words[h.TOP] >= ARCHIVE_OBJECT_BYTES * heap.count_objects()
            and heap.has_room
            # Python would have to copy these each time that the heap is emptied.
            and (bank is None or not bank.list_collections())
            and address_space_left() == UNLIMITED
        )

    def _start_archive(self) -> None:
        machine = self._machine
        order = machine.fallback.evaluator.order
        machine.archive = Archive(machine.heap, order, machine.words, machine.forget_values)
        self.split_after = None  # choosing parts would read the state vectors
        self.kernel = adapt_kernel(self.kernel)
        for worker in self._workers:
            worker.use(self.kernel)

    def _end_level(self, level: int) -> StopCause | None:
        # Level -1 ends when the initial states are stored. Even after an exit, they are expanded.
        stopped = super()._end_level(level)
        if (
            self._context.exit_requested
            and level >= 0
            and stopped in (None, StopCause.DONE, StopCause.DEPTH)
        ):
            return StopCause.EXIT
        may_pause = stopped is None and level >= 0 and self._frontier >= WATCHED_LEVEL
        if may_pause and self.interlude and self.interlude.is_due(self._count_levels()):
            return StopCause.PAUSE
        return stopped

    def _count_levels(self) -> LevelCounts:
        ends = [0, *self._ends[-1 - COUNTED_LEVELS :]][-1 - COUNTED_LEVELS :]
        transitions = int(self._sum_counters()[0])
        permutations = 1 + len(self._machine.canonicalizer.permutations)
        sizes = tuple(end - start for start, end in pairwise(ends))
        return LevelCounts(self._depth, ends[-2], transitions, sizes, permutations)

    @property
    def _watched_level(self) -> int:
        return WATCHED_LEVEL if self.interlude else super()._watched_level

    def _run_until_stopped(self, explore: Callable[[], StopCause]) -> StopCause:
        stopped = super()._run_until_stopped(explore)
        if stopped != StopCause.PAUSE:
            return stopped
        interlude, self.interlude = self.interlude, None
        assert interlude
        return self.run_interlude(self, interlude) or self._run_until_stopped(self._explore_levels)

    def _halt_reason(self) -> StopCause | None:
        """Returns why the search has to stop, or None.

        It also extends the files of a heap that is paged to disk, and may set `partitions`.
        """
        machine = self._machine
        if machine.fallback.error:  # the caller raises this exception of a callback
            return StopCause.INTERRUPT
        if self._context.exit_requested:
            self._exit_time = self._exit_time or perf_counter() + EXIT_SECONDS
            if perf_counter() > self._exit_time:
                return StopCause.EXIT
        machine.heap.make_room()
        if self._chooses_partitions():
            return StopCause.LAYOUT
        is_full = machine.heap.words[h.FULL] or machine.heap.has_too_many_atoms
        if is_full or self.used_bytes + machine.used_bytes > self.memory:
            return super()._halt_reason() or StopCause.MEMORY
        return super()._halt_reason()

    def _chooses_partitions(self) -> bool:
        """Decides once, after `split_after` states, whether to stop and split variables."""
        # `cell[0]` is set if the search is being halted already, as by Ctrl-C or the time limit.
        if self.split_after is None or self._halt.cell[0] or self._distinct < self.split_after:
            return False
        is_early = self._distinct < LATE_FACTOR * max(self.split_after, FIRST_SLICE)
        is_early &= self._measure_spent() < TRIAL_SECONDS
        remaining = self._guess_remaining_share()
        may_restart = self._machine.heap.has_room and not self._machine.fallback.has_had_effects
        if is_early and may_restart and remaining >= MIN_REMAINING:
            rows = np.concatenate([*self.states()])
            self.partitions = choose_partitions(self._machine, rows, remaining)
        self.split_after = None
        return bool(self.partitions) or self.is_trial

    def _upgrade_if_due(self) -> None:
        if self.partition.source >= OPTIMISING_GROWTH * self._optimised_at and self.may_optimise:
            self._optimised_at = self.partition.source
            self._machine.optimise()

    @property
    def may_optimise(self) -> bool:
        """Has the search taken long enough to pay for more optimisation?

        With split variables it starts at once, since only optimised code works on their parts.
        """
        optimised = self._machine.optimising_seconds
        searched = self._measure_spent() - optimised
        if self._machine.partitions.listed:
            searched += UNOPTIMISED_SECONDS
        # The guess is too low for a deep search, so at least half as much again is assumed.
        elif searched * max(0.5, self._guess_remaining_share()) < REPAYING_SECONDS:
            return False
        return max(searched, 0) >= max(UNOPTIMISED_SECONDS, SEARCH_PER_OPTIMISING * optimised)

    def _run_round(self) -> int | None:
        """Runs a parallel round, and takes it back if a thread has found an evaluation error.

        The counts must end at the first error, but other threads have gone beyond it. So one thread
        repeats the round. Returns the status of the search's kernel, or None if the caller is to go
        on with one thread.
        """
        if self._list_failed():
            return None
        part = self.partition
        # These are the next state to expand, the number of stored states, and the numbers of
        # transitions: all, those that are cut, and then those of each action.
        source, count, counters = part.source, part.count, part.counters
        top = self._machine.heap.words[h.TOP]
        status = super()._run_round()
        if expanded := part.source - source:
            self._heap_per_state = max(1, (self._machine.heap.words[h.TOP] - top) / expanded)
        failed = self._list_failed()
        if not failed or part.source == source:  # a limit has left gaps in the round
            return status
        # The round is rewound to its first source, with its counters. The new states stay only if
        # their parents come before the first error. Events in later states are dropped, and this
        # thread may report an error again.
        count = bisect_left(part.parent_ids(), min(failed), count)
        part.put(SOURCE=source, COUNT=count, TRANSITIONS=counters[0])
        part.event[CUT], part.stats[:] = counters[1], counters[2:]
        for worker in self._workers:
            worker.event_states[worker.event_states > count] = 0
        self._machine.context_of(part).words[h.REPORTED] &= ~h.ERROR_EVENT
        return k.BUDGET_SPENT

    def _plan_sources(self) -> float:
        """Garbage is collected only between rounds, so one must not add too much of it."""
        if self.edge_log:  # there is no collector then
            return min(super()._plan_sources(), self.edge_log.plan_sources(self.threads))
        if not (self.collector and self.collector.is_useful):
            return super()._plan_sources()
        due = YOUNG_SHARE * (self.used_bytes + self._machine.used_bytes)
        return min(super()._plan_sources(), max(MIN_YOUNG_BYTES, due) / self._heap_per_state)

    def _list_failed(self) -> list[int]:
        """Returns the states in which threads have found an error, which they record plus 1."""
        return [int(n) - 1 for worker in self._workers if (n := worker.event_states[k.FAULTS])]

    def _choose_state(self, states: list[int]) -> int:
        """Returns the first of the states with an event, as TLC would.

        Each thread reports only its first event of a kind.
        """
        return min(states)

    def path(self, state_id: int) -> Rows:
        """Returns the state vectors up to a state, by following the parents.

        Choosing predecessors by the order of state vectors would not make the path unique, as ids
        vary.
        """
        return self.follow_parents(state_id)

    def sample(self, count: int) -> Rows:
        """Draws states by their numbers, which unlike their ids do not depend on the threads."""
        numbers = Random(0).sample(range(self._distinct), min(count, self._distinct))
        rows = np.empty((len(numbers), self.kernel.words), np.uint64)
        return self.partition.arena.gather(np.array(numbers, np.int64), rows)

    def count_steps(self) -> list[int]:
        """Returns the steps of each action so far.

        The three counters before these are for all steps, those that a constraint cuts, and the
        states in the middle of compositions.
        """
        return list(self._sum_counters()[3:].tolist())


class ActionTally:
    """Counts the stored states by the action that reached them first. It reads each state once.

    A state vector has that action's number in the word after the compared ones (layout.py), or 0
    for an initial state.
    """

    def __init__(self, machine: Machine) -> None:
        self._machine = machine
        self._read = 0  # state vectors
        self._distinct = np.zeros(1 + len(machine.model.actions), np.int64)

    def update(self, search: StateStore | None) -> ActionCounts:
        assert isinstance(search, TlaMemorySearch)
        actions = search.partition.rows()[self._read :, self._machine.layout.compared]
        self._distinct += np.bincount(actions.view(np.int64), minlength=len(self._distinct))
        self._read += len(actions)
        initial = self._machine.initial_generated or 0
        return ActionCounts(initial, tuple(search.count_steps()), (*self._distinct[1:].tolist(),))

    def finish(self, search: StateStore | None) -> ActionCounts:
        """Returns the final counts of the actions.

        Also removes the actions from all state vectors, since the audit compares them whole.
        """
        assert search
        counts = self.update(search)
        for rows in search.states():
            rows[:, self._machine.layout.compared] = 0
        return counts
