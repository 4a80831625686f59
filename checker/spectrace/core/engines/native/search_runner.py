"""Runs the search for a compiled spec: in memory, from a saved search, and from disk.

A search begins in memory. When that is full, it *spills*: its finished levels move to a folder, and
it continues from disk (searching/__init__.py). It can also begin with the levels of an earlier one:

- *Saved* levels are in a folder, for `--resume`. Their format says whether the search continues in
  memory or from disk. They are read only under the same hash of the state layout.
- *Carried* levels are from a search in which a value outgrew the space reserved for it in a packed
  state (sizing/widening.py), and are repacked for the wider states. They are *converted* levels if
  that search was on disk. If carrying fails, the search starts over without them.

A subclass for each language supplies the machine code, as a `Kernel`: the addresses of the
functions that compute successors and evaluate properties. A *level* is the states at one depth.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack, closing, suppress
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple, cast

from spectrace.core.base.exits import StopCause
from spectrace.core.base.limits import MEMORY_LEFT, Limits, Progress
from spectrace.core.engines.native.searching.checkpoint import (
    FORMAT,
    Checkpoint,
    SavedLevels,
    SearchFolder,
)
from spectrace.core.engines.native.searching.converted import ConvertedLevels
from spectrace.core.engines.native.searching.findings import SearchCounters, SearchEvent
from spectrace.core.engines.native.searching.finished import CarriedLevels, CarryFailed
from spectrace.core.engines.native.searching.running import Upgrade
from spectrace.core.engines.native.searching.search import (
    Kernel,
    MemorySearch,
    SearchOutcome,
    memory_budget,
)
from spectrace.core.engines.native.searching.states import StateStore
from spectrace.core.engines.native.searching.worker import Worker
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.system.clocks import perf_counter

if TYPE_CHECKING:
    from spectrace.core.engines.native.searching.external import DiskSearch, SpilledSearch


class DiskSettings(NamedTuple):
    """What a search from disk shares with the search before it."""

    limits: Limits
    threads: int
    progress: Callable[[Progress], None] | None
    upgrade: Upgrade | None
    clock: tuple[float, float, float | None]
    """The fields of a `SearchClock`."""


class SearchRunner:
    """The part of an exploration that is the same for every input language."""

    def __init__(self) -> None:
        self.search: StateStore | None = None
        self.end: float | None = None  # the time limit, as a time of perf_counter
        self._cleanup = ExitStack()  # releases the folders that are in use
        self._resumable_folder: Path | None = None  # has levels that `--resume` can continue
        self.disk_folder: SearchFolder | None = None  # once the search has run there
        self.keeps_folder = False  # even one that cannot be resumed, after `close`

    def close(self) -> None:
        """Frees the memory, and releases the folders."""
        with self._cleanup:
            if self.search:
                self.search.close()

    def _hash_layout(self) -> str:
        """A hash of the layout of states. Saved states can be read only under the same hash."""
        raise NotImplementedError

    def _make_kernel(self) -> Kernel:
        """Describes the current machine code to the search."""
        raise NotImplementedError

    def _renumber(self, witnesses: dict[int, Any], get_row: Callable[[Any], Any]) -> dict[int, Any]:
        """Returns saved witnesses, each a state and its depth, under this search's bits."""
        return witnesses

    def _plan_upgrade(self) -> Upgrade | None:
        """Returns a callback that the search polls for optimised machine code, if any."""
        return None

    def _prepare_spill(self, search: MemorySearch) -> bool:
        """May this search, whose memory is full, continue from disk?"""
        return True

    def _note_failure(self, events: Sequence[SearchEvent]) -> None:
        """Remembers what has failed, in case a signal comes before its counterexample is there."""

    def _make_search(self, *settings: Any) -> MemorySearch:
        return MemorySearch(*settings)

    def _open_disk_search(
        self,
        folder: SearchFolder,
        kernel: Kernel,
        memory: int,
        counters: SearchCounters,
        saved: tuple[int, dict[str, Any]] | None = None,
    ) -> SpilledSearch:
        from spectrace.core.engines.native.searching.external import DiskSearch, SearchClock
        from spectrace.core.engines.native.searching.levels import DiskLevels

        limits, threads, progress, upgrade, clock = self._disk_settings
        levels = DiskLevels(folder, kernel.words, self._hash_layout(), saved[1] if saved else None)
        start = levels, counters, SearchClock(*clock)
        memory = MEMORY_LEFT.get()(memory)
        return DiskSearch(kernel, limits, threads, memory, *start, progress, upgrade)

    def _run_search(
        self,
        limits: Limits,
        threads: int,
        progress: Callable[[Progress], None] | None,
        folder: SearchFolder | None,
        disk: Callable[[], SearchFolder] | None,
        carried: CarriedLevels | ConvertedLevels | None,
    ) -> SearchOutcome:
        """Searches in memory, and then from disk if that is necessary and allowed.

        folder: where finished levels are saved, or resumed from.
        disk: returns the folder to spill to; None if the search must stop when memory is full.
        carried: the levels of a search with smaller capacities.
        """
        layout_hash = self._hash_layout()
        upgrade = self._plan_upgrade()
        saved = None
        if folder:
            self._hold(folder)
            saved = folder.read(layout_hash)
        clock = perf_counter(), time.process_time(), self.end
        self._disk_settings = DiskSettings(limits, threads, progress, upgrade, clock)
        kernel = self._make_kernel()
        # `saved` is (format, data), and FORMAT is that of a search in memory.
        if folder and saved and saved[0] != FORMAT:
            saved[1]["witnesses"] = self._renumber(saved[1]["witnesses"], lambda row: row)
            counters = SearchCounters.from_saved(saved[1])
            memory = memory_budget(limits)
            resumed = self._open_disk_search(folder, kernel, memory, counters, saved)
            return self._run_from_disk(resumed)
        if isinstance(carried, ConvertedLevels):
            assert folder
            with closing(carried.levels), suppress(CarryFailed):
                return self._run_converted(folder, kernel, carried)
            self.close()  # start over, without the carried levels
            limits = replace(limits, time_limit=seconds_until(self.end))
            return self._run_search(limits, threads, progress, folder, disk, None)
        checkpoint = None
        if folder:
            levels = SavedLevels.of(saved[1]) if saved else None
            checkpoint = Checkpoint(folder, kernel.words, layout_hash, levels)
            if levels:
                read = checkpoint.read
                levels.witnesses = self._renumber(levels.witnesses, lambda n: read(n, n + 1)[0][0])
                checkpoint.witnesses = dict(levels.witnesses)
        search = self._make_search(kernel, limits, threads, progress, upgrade, checkpoint, carried)
        outcome = self._run_in_memory(search, checkpoint)
        if outcome is None:  # start over, without the carried levels
            assert carried
            carried.levels.close()
            self.close()
            limits = replace(limits, time_limit=seconds_until(self.end))
            return self._run_search(limits, threads, progress, folder, disk, None)

        is_full = outcome.stopped_by == StopCause.MEMORY
        if not is_full or disk is None or not search.has_levels or not self._prepare_spill(search):
            return outcome
        try:
            target = disk()
            if target is not folder:
                self._hold(target)
            on_disk = self._open_disk_search(
                target, search.kernel, search.memory, search.counters()
            )
        except OSError:  # there is no usable folder
            return outcome
        return self._spill(search, outcome, on_disk)

    def _hold(self, folder: SearchFolder) -> None:
        """Reserves a folder for this search until `close`."""
        from spectrace.core.engines.native.searching.temporary import removing_at_termination

        self._cleanup.callback(folder.hold())
        self._cleanup.enter_context(removing_at_termination(folder.replaces or folder))

    def _run_converted(
        self, folder: SearchFolder, kernel: Kernel, carried: ConvertedLevels
    ) -> SearchOutcome:
        """Continues a search on disk that had smaller capacities. Raises CarryFailed."""
        worker = Worker(kernel, None)
        memory = memory_budget(self._disk_settings.limits)
        search = self._open_disk_search(folder, kernel, memory, carried.read_counters(worker))
        cast("DiskSearch", search).first_levels = carried.read_levels(worker, memory)
        return self._run_from_disk(search)

    def _spill(
        self, search: MemorySearch | DiskSearch, outcome: SearchOutcome, on_disk: SpilledSearch
    ) -> SearchOutcome:
        """Moves the finished levels of a search whose memory is full to disk, and continues."""
        if outcome.events:  # of the unfinished level, which is expanded again
            self._note_failure(outcome.events)
        # A limit or Ctrl-C may end the move itself.
        if stopped_by := on_disk.take_over(search):
            on_disk.close()
            if on_disk.levels.folder.temporary and not self._resumable_folder:
                self._cleanup.callback(on_disk.levels.folder.remove)
            return replace(outcome, stopped_by=stopped_by, witnesses={}, events=[])
        final = self._run_from_disk(on_disk)
        peak = max(outcome.peak_memory_bytes, final.peak_memory_bytes)
        return replace(final, peak_memory_bytes=peak)

    def _run_in_memory(
        self, search: MemorySearch, checkpoint: Checkpoint | None
    ) -> SearchOutcome | None:
        """Runs a search; None if the levels of the earlier search could not be carried over."""
        self.search = search
        try:
            return search.run()
        except CarryFailed:
            return None
        finally:
            if checkpoint:
                checkpoint.close()
                self._resumable_folder = checkpoint.folder.path if checkpoint.committed else None

    def _run_from_disk(self, search: SpilledSearch) -> SearchOutcome:
        self.search = search
        self.disk_folder = folder = search.levels.folder
        outcome = search.run()
        if search.levels.committed and folder.resumable:
            self._resumable_folder = folder.path
        # Any other folder stays until the whole check has a verdict (checking/saving.py).
        if folder.temporary and not folder.resumable:
            self._cleanup.callback(lambda: None if self.keeps_folder else folder.remove())
        return outcome


def seconds_until(end: float | None) -> float | None:
    return None if end is None else max(0.0, end - perf_counter())


def mark_untraced(result: Result, failure: str | None) -> Result:
    """The result of a search that was stopped between finding a failure and replaying its trace.

    There is no verdict, since only a counterexample that the interpreter has replayed gives one.
    """
    message = f"found a failure ({failure}), but had not yet rebuilt its counterexample"
    return result.with_(
        verdict=Verdict.UNKNOWN,
        exhaustive=False,
        property=failure,
        message=message if failure else "",
    )
