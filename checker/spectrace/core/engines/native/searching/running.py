"""The base class of the search in memory (search.py) and the one from disk (external.py).

Both count transitions, collect findings, report progress and switch to faster code in the same way,
and both return a `SearchOutcome`.

A `Kernel` is the spec's compiled functions. A search may begin with code that is quick to compile,
and *upgrade* to optimised code if enough work remains to repay that. The properties are known only
as numbered *predicates*, and an *event* is a violation, an evaluation error or a deadlock. The
*bound* is the spec's constraint on which states are explored.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence

import numpy as np

from spectrace.core.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.limits import Limits, Progress
from spectrace.core.engines.native.searching.checkpoint import SavedLevels
from spectrace.core.engines.native.searching.findings import (
    Findings,
    SearchCounters,
    SearchEvent,
    complete_stats,
)
from spectrace.core.engines.native.searching.states import StateStore
from spectrace.core.engines.native.searching.worker import Cells, Kernel, Worker
from spectrace.core.system.clocks import perf_counter

PROGRESS_SECONDS = 0.2
REPORTED_LEVELS = 8  # levels whose sizes are in a progress report

Upgrade = Callable[[float, float], Kernel | None]
"""Returns a faster kernel if one is ready. A search calls it between rounds, with the seconds that
each thread has spent, and a guess of those that remain.
"""


@dataclass
class SearchOutcome:
    """The result of a search, in terms of state ids and predicate numbers."""

    distinct: int
    transitions: int
    cut: int
    """The number of transitions that the bound left out."""
    outside: int
    """The number of initial states that the bound left out."""
    depth: int
    stats: Cells
    """The number of transitions of each action."""
    exhausted: bool
    """Did the last level add no state?"""
    stopped_by: StopCause | None
    """None if the search is complete."""
    events: list[SearchEvent]
    """After a limit, these may be events of the unfinished level."""
    witnesses: dict[int, tuple[int, int]]
    """For each watched predicate that was true, the id of a state and its depth."""
    seconds: float
    cpu_seconds: float
    peak_memory_bytes: int
    bytes_per_state: float
    threads: int = 1
    """The threads that were used."""


class Search(StateStore):
    """What both searches share. Call `run` once; then the states can be read until `close`.

    A subclass supplies `run` and `_measure_progress`. The states are in `_parts`, arrays of rows
    with their hash tables (partition.py), and `_end` is the deadline.
    """

    def __init__(
        self,
        kernel: Kernel,
        memory: int,
        limits: Limits,
        progress: Callable[[Progress], None] | None,
        upgrade: Upgrade | None,
    ) -> None:
        super().__init__(kernel, memory)
        self.limits = limits
        self.progress = progress
        self.upgrade = upgrade
        self._findings = Findings(kernel.stop, kernel.watch)
        self._exhausted = False
        self._outside = 0  # initial states that the bound excludes
        # the transitions that the present partitions have not counted, as in `Partition.counters`
        self._base_counters = np.zeros_like(self._parts[0].counters)
        self._peak = 0  # bytes
        self._began = self._reported = perf_counter()
        self._cpu = time.process_time()  # when the search began
        self._at_upgrade = 0, 0.0  # the states and the seconds when the kernel was last replaced

    @property
    def _workers(self) -> Sequence[Worker]:
        return self._parts

    def _continue_counting(self, earlier: SearchCounters | SavedLevels) -> None:
        stats = complete_stats(earlier.stats, self.kernel.actions)
        self._base_counters = np.array([earlier.transitions, earlier.cut, *stats], np.int64)
        self._outside = earlier.outside

    def _sum_counters(self) -> Cells:
        """The numbers of transitions: all, those that the bound cut, and those of each action."""
        return sum((part.counters for part in self._parts), self._base_counters)

    def _update_peak(self, more: int = 0) -> None:
        self._peak = max(self._peak, more + self.used_bytes)

    def _make_outcome(self, stopped: StopCause | None, stored_bytes: int) -> SearchOutcome:
        self._update_peak()
        counters = self._sum_counters()
        return SearchOutcome(
            distinct=self._distinct,
            transitions=int(counters[0]),
            cut=int(counters[1]),
            outside=self._outside,
            depth=max(0, len(self.level_sizes) - 1),
            stats=counters[2:],
            exhausted=self._exhausted,
            stopped_by=None if stopped == StopCause.DONE else stopped,
            events=self._findings.events,
            witnesses=self._findings.witnesses,
            seconds=perf_counter() - self._began,
            cpu_seconds=time.process_time() - self._cpu,
            peak_memory_bytes=self._peak,
            bytes_per_state=stored_bytes / max(1, self._distinct),
            threads=len(self._workers),
        )

    def _report_progress(self) -> None:
        now = perf_counter()
        if self.progress and now - self._reported >= PROGRESS_SECONDS:
            self._reported = now
            self.progress(self._measure_progress(int(self._sum_counters()[0]), now - self._began))

    def _measure_progress(self, transitions: int, seconds: float) -> Progress:
        raise NotImplementedError

    def _upgrade_if_due(self) -> None:
        """Switches to faster code, if there is some by now."""
        if not self.upgrade:
            return
        spent = self._measure_spent()
        old_states, old_seconds = self._at_upgrade
        per_state = (spent - old_seconds) / max(self._distinct - old_states, 1)  # with this kernel
        # The seconds that the work so far would have taken with this kernel, times the share to
        # come.
        remaining = min(per_state * self._distinct, spent) * self._guess_remaining_share()
        if self._end is not None:
            remaining = min(remaining, self._end - perf_counter())
        try:
            with enforce_deadline(self._end):
                kernel = self.upgrade(spent, remaining)
        except TimeLimitExceeded, KeyboardInterrupt:  # the search notices the limit by itself
            return
        if kernel is None:
            return
        self.halt_with(kernel.halts)
        self.kernel = kernel
        for worker in self._workers:
            worker.use(kernel)
        self._at_upgrade = self._distinct, self._measure_spent()

    def _measure_spent(self) -> float:
        """Returns the seconds that the search has taken: the lesser of CPU and wall-clock time.

        On a busy machine the clock would overrate the search, and with threads the CPU time would.
        """
        return min(time.process_time() - self._cpu, perf_counter() - self._began)

    def _guess_remaining_share(self) -> float:
        """The work that remains, as a multiple of the work that is done."""
        return 1.0
