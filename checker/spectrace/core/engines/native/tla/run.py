"""Runs the exhaustive search of a TLA+ model in machine code, from compiling it to the outcome.

`TlaExploration` compiles the model to a `Machine`, in which a state is a vector of ids of values in
a heap, and drives the general search (../searching/) through these stages:

- The search begins in memory (search.py). It is a sequential one (sequential.py) if it goes depth
  first, continues after violations, or must give the spec exact statistics.
- Early on it may stop with the cause LAYOUT, to split a variable with very many values into parts
  (partition.py). The model is then compiled again, and the search starts over. A search that is
  saved makes this choice in a short trial first.
- When memory is full, it moves to disk: to sorted state vectors if the heap is small and the order
  of the states does not matter, and otherwise to serialised states (disk.py).

The machine code says only where something is wrong, as an event with the path to its state. The
caller has the reference evaluator in Python find out what.

The base class (../search_runner.py) runs the stages in `_run_search`, calls the methods under "for
SearchRunner", and keeps the current search in `self.search`. `partitions` lists the variables that
are split. `atoms` are the heap's strings and big numbers, except in `build_graph`, where they are
atomic propositions.

`heap.words` has the fields that Python shares with the machine code. HALT tells that code to stop
at once, LIMIT is the most bytes that the heap may take, and FULL says that it has reached them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from math import inf
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np

from spectrace.core.base.deadline import enforce_deadline
from spectrace.core.base.errors import UsageError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.limits import MEMORY_LEFT, Limits, Progress
from spectrace.core.base.phases import phase
from spectrace.core.base.stops import STOPS, name_stop
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.search_runner import SearchRunner, seconds_until
from spectrace.core.engines.native.searching.checkpoint import SORTED, SearchFolder
from spectrace.core.engines.native.searching.edge_log import EdgeLog
from spectrace.core.engines.native.searching.findings import SearchCounters, SearchEvent
from spectrace.core.engines.native.searching.memory import address_of, is_paging
from spectrace.core.engines.native.searching.search import (
    MemorySearch,
    SearchOutcome,
    memory_budget,
)
from spectrace.core.engines.native.searching.worker import Kernel, Rows
from spectrace.core.engines.native.tla.collector import Collector
from spectrace.core.engines.native.tla.graph import TlaGraph
from spectrace.core.engines.native.tla.heap import MIN_HEAP_BYTES, STEPS, SYMMETRY, Context
from spectrace.core.engines.native.tla.heap import NotCompilable as NotCompilable
from spectrace.core.engines.native.tla.machine import Machine, Tuning, limit_threads
from spectrace.core.engines.native.tla.partition import Partition
from spectrace.core.engines.native.tla.pausing import Interlude, run_interlude
from spectrace.core.engines.native.tla.saving import FolderWithHeap, read_forms, read_partitions
from spectrace.core.engines.native.tla.search import TRIAL_SECONDS, ActionTally, TlaMemorySearch
from spectrace.core.engines.native.tla.sequential import SequentialMachine, SequentialSearch
from spectrace.core.engines.profiles import ActionCounts
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.memory import UNLIMITED, address_space_left
from spectrace.core.tla.effects import EffectRule
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.terms import Term
from spectrace.core.tla.semantics.values import State

if TYPE_CHECKING:
    from spectrace.core.engines.native.searching.external import SpilledSearch
    from spectrace.core.engines.native.tla.disk import TlaDiskSearch

SMALL_HEAP = 1 / 4  # of its limit; a larger one would soon be full
FIRST_SUCCESSORS = 64  # the room for those of one state
# For each kind of event, its name in `TlaOutcome`. Of events at one depth, the first here wins.
_KINDS = {"predicate": "invariant", "step": "step", "fault": "error", "deadlock": "deadlock"}


@dataclass
class TlaOutcome:
    """The result of an exploration."""

    search: SearchOutcome
    generated: int
    """The states that TLC counts as generated, the initial ones included."""
    initial_generated: int
    levels: list[int]
    """The number of states at each depth."""
    fired: list[int]
    """The steps of each of the model's actions."""
    compile_seconds: float
    threads: int
    """How many threads the search was allowed to use."""
    resumable: Path | None
    """The folder from which a search that was stopped can be resumed."""
    kind: str | None = None
    """What is wrong with the last of `states`, if anything.

    "invariant": an invariant or a property of initial states is not true in it.
    "step": a step from it violates a property, or leaves the constraints and violates an invariant.
    "error": its steps cannot be evaluated; without states, the initial states cannot.
    "deadlock": it has no steps.
    """
    states: list[State] = field(default_factory=list)
    """A shortest behaviour that leads there."""


class TlaExploration(SearchRunner):
    """Compiles a model and searches it. Call `run`, read the states, then `close`.

    evaluator: evaluates what the machine code leaves open.
    """

    may_split = True
    """May the search start again with some variables in parts?"""
    may_archive = True
    """May growing values be stored compactly (archive.py)? States then need `restore_rows`."""
    may_collect = True
    """May values move in the heap (collector.py)?"""
    may_keep_edges = True
    """May the search keep its edges for `build_graph`, which otherwise computes them again?"""
    times_symmetry = False
    """Does the search measure `symmetry_share`, the part of its time for canonical forms?"""
    symmetry_share = 0.0
    interlude: Interlude | None = None
    """For which the search may pause while it is in memory."""

    def __init__(
        self,
        model: Model,
        evaluator: Evaluator,
        deadlock: bool = True,
        tuning: Tuning | None = None,
    ) -> None:
        super().__init__()
        self.model = model
        self.evaluator = evaluator
        self.deadlock = deadlock
        self.depth_first = self.continues = False  # as for `SequentialSearch`
        self.on_actions: Callable[[ActionCounts], None] | None = None
        """Gets each action's counts with each progress, and at the end. Set it before `run`."""
        self._tuning = tuning or Tuning()
        self._compile_seconds = 0.0
        self._is_compiled = False
        self._serialised: TlaDiskSearch | None = None  # the search over serialised states, if any
        self.disk_folder: SearchFolder | None = None  # once the search has run there
        # After how many states the search considers splitting. None once the layout is final.
        self._split_after: int | None = None
        self._is_trial = False
        self._is_saved = False
        self._reported = 0  # the states last reported before a restart; progress never goes back
        self._peak_bytes = 0  # before the search moved to disk
        self.failing_state: State | None = None  # it is known before the path to it

    @with_deep_stack
    @phase("search")
    def run(
        self,
        limits: Limits | None = None,
        threads: int = 1,
        progress: Callable[[Progress], None] | None = None,
        folder: SearchFolder | None = None,
        disk: Callable[[], SearchFolder] | None = None,
    ) -> TlaOutcome:
        """Checks the safety properties.

        folder: where finished levels are saved, or resumed from.
        disk: returns the folder in which the search continues when memory is full.

        Raises NotCompilable, CheckpointError, UsageError; EvaluationError for the SYMMETRY; and
        TimeLimitExceeded or MemoryLimitExceeded before the search starts.
        """
        limits = limits or Limits()
        self.end = None if limits.time_limit is None else perf_counter() + limits.time_limit
        self._memory = memory_budget(limits)
        threads = limit_threads(threads)
        self._is_saved = folder is not None
        is_resumed = bool(folder and folder.resumes)
        variables = len(self.model.variables)
        partitions = read_partitions(folder, variables) if folder and is_resumed else []
        self.machine = machine = self._make_machine(threads, partitions)
        if folder and is_resumed:
            machine.heap.words[h.FORMS] = read_forms(folder)
        if machine.has_effects or self.is_sequential:  # the order of evaluation matters
            threads = 1
        if folder and machine.sets_registers and not EffectRule(self.model).is_resumable():
            raise UsageError(
                "a search whose verdict may depend on TLCSet or _POSSIBLE cannot be saved",
                "leave out --save",
            )
        if folder and self.is_sequential:
            raise NotCompilable("it goes depth first, or the spec reads statistics")
        # Only flat code, which is specialised to the values (flat.py), gains from parts. A resumed
        # search has its layout already, and a saved one would repeat the effects of its trial.
        if (
            self.may_split
            and machine.is_flat
            and not (folder and (is_resumed or machine.has_effects))
        ):
            self._split_after = self._tuning.split_after
        try:
            with self.evaluator.session():
                searched = None
                if self._split_after is not None:
                    searched = self._try_layout(limits, threads, progress, folder, disk)
                if searched is None:
                    searched = self._search(limits, threads, progress, folder, disk)
                return self._conclude(searched, threads)
        except BaseException:
            self.close()
            raise

    def _try_layout(
        self,
        limits: Limits,
        threads: int,
        progress: Callable[[Progress], None] | None,
        folder: SearchFolder | None,
        disk: Callable[[], SearchFolder] | None,
    ) -> SearchOutcome | None:
        """Runs a search that may stop to split variables.

        Returns its outcome if that is final. Otherwise it closes the search and returns None, and
        `run` searches again from the start, with a new `self.machine` if variables are split or the
        old one was halted.

        Without a folder, this is the real search, and it is final unless it stops with LAYOUT. With
        a folder it is only a trial that saves nothing, and is final only after Ctrl-C.
        """
        if folder:
            searched = self._search_briefly(limits, threads)
        else:
            searched = self._search(limits, threads, progress, None, disk)
        self._split_after = None
        if searched.stopped_by != StopCause.LAYOUT and (
            not folder or searched.stopped_by == StopCause.INTERRUPT
        ):
            return searched
        assert isinstance(self.search, TlaMemorySearch)
        if self.search.partitions or self.machine.heap.words[h.HALT]:
            self.machine.forget_values()  # its reference cycles keep it alive for a long time
            self.machine = self._make_machine(threads, self.search.partitions)
            self._is_compiled = False
        self.close()
        return None

    def _search_briefly(self, limits: Limits, threads: int) -> SearchOutcome:
        """Runs the trial for a saved search, whose folder must have only the final layout."""
        self._make_kernel()
        end, self.end = self.end, min(self.end or inf, perf_counter() + TRIAL_SECONDS)
        on_actions, self.on_actions = self.on_actions, None
        self._is_trial = True
        try:
            return self._search(limits, threads, None, None, None)
        finally:
            self.end, self.on_actions, self._is_trial = end, on_actions, False

    def _search(
        self,
        limits: Limits,
        threads: int,
        progress: Callable[[Progress], None] | None,
        folder: SearchFolder | None,
        disk: Callable[[], SearchFolder] | None,
    ) -> SearchOutcome:
        """Runs one search with the current machine, in memory and then perhaps on disk."""
        machine = self.machine
        tally = ActionTally(machine)
        saved = FolderWithHeap.of(folder, machine) if folder else None

        def find_disk() -> SearchFolder:
            """Returns the folder for the move to disk. If it is `folder`, `saved` is reused."""
            assert disk
            found = disk()
            return saved if saved and found is folder else FolderWithHeap.of(found, machine)

        def report(snapshot: Progress) -> None:
            """Passes the progress on, and uses the occasion to optimise busy machine code."""
            if not isinstance(self.search, TlaMemorySearch) or self.search.may_optimise:
                machine.optimise()
            if snapshot.distinct < self._reported:  # the search has started again
                return
            if self._split_after is not None:
                self._reported = snapshot.distinct
            if self.on_actions:
                on_disk = self._serialised
                self.on_actions(on_disk.count_actions() if on_disk else tally.update(self.search))
            if progress:
                self._update_statistics(snapshot)
                progress(replace(snapshot, memory=snapshot.memory + machine.used_bytes))

        with machine.share_registers():
            # The last argument would be levels carried over from an earlier search.
            searched = self._run_search(
                limits, threads, report, saved, find_disk if disk else None, None
            )
        if self.on_actions and searched.stopped_by != StopCause.LAYOUT:
            on_disk = self._serialised
            counts = on_disk.count_actions() if on_disk else tally.finish(self.search)
            machine.stop_naming_actions()
            self.on_actions(counts)
        return searched

    def _make_machine(self, threads: int, partitions: Sequence[Partition]) -> Machine:
        """Returns the usual machine, or the sequential one if the options or the spec need that."""
        start = self.model, self.evaluator, self._memory
        if not (self.depth_first or self.continues):
            # `Machine` refuses a spec that needs exact statistics, which it reads by `TLCGet`.
            with suppress(NotCompilable):
                return Machine(*start, threads, self._tuning, bool(self.on_actions), partitions)
        return SequentialMachine(*start, 1, self._tuning, bool(self.on_actions))

    @property
    def is_sequential(self) -> bool:
        return isinstance(self.machine, SequentialMachine)

    def _update_statistics(self, progress: Progress) -> None:
        """Gives the reference evaluator the counts of the search so far, for `TLCGet`."""
        count = self.search.count_to_level if self.search else lambda _: 0
        statistics = self.evaluator.statistics
        statistics.initial = self.machine.initial_generated or 0
        statistics.distinct_initial = count(0)
        statistics.queue = progress.frontier + progress.distinct - count(progress.depth)

    def close(self) -> None:
        super().close()
        self.search = None
        if self._is_compiled:
            self.machine.stop_optimiser(only_subprocess=True)

    @property
    def disk_obstacle(self) -> str | None:
        """The feature that forbids moving to disk, if any. That move takes some steps twice."""
        if self.machine.sets_registers:
            return "TLCSet or _POSSIBLE"
        if self.is_sequential:
            return "a depth-first search" if self.depth_first else "TLCGet"
        return "a temporal property" if self.model.temporal_properties else None

    @property
    def serialised_search(self) -> TlaDiskSearch | None:
        """The search, if its values are on disk."""
        return self._serialised if self._serialised is self.search else None

    @property
    def ordered_search(self) -> TlaMemorySearch | TlaDiskSearch | None:
        """The search, if it numbers its states in the order of TLC."""
        return self.search if isinstance(self.search, TlaMemorySearch) else self.serialised_search

    # for SearchRunner

    def _hash_layout(self) -> str:
        return self.machine.hash_layout()

    def _make_kernel(self) -> Kernel:
        if not self._is_compiled:
            started = perf_counter()
            with enforce_deadline(self.end):
                self.machine.compile()
            if self.times_symmetry and self.model.symmetry:
                self.machine.heap.words[h.CANONICAL] = SYMMETRY.address("timed_canonical")
            self._is_compiled = True
            self._compile_seconds += perf_counter() - started
        return self.machine.make_kernel(self.deadlock)

    def _make_search(self, *settings: Any) -> MemorySearch:
        # `settings` are the arguments of `MemorySearch`.
        kernel, limits, *others = settings
        limits = replace(limits, max_memory=self._memory, time_limit=seconds_until(self.end))
        if self.is_sequential:
            exact = SequentialSearch(self.machine, kernel, limits, *others)
            exact.depth_first, exact.continues = self.depth_first, self.continues
            return exact
        search = TlaMemorySearch(self.machine, kernel, limits, *others)
        # What another search prints or counts would be repeated.
        search.interlude = None if self.machine.has_effects else self.interlude
        search.run_interlude = partial(run_interlude, self.machine, self.expand_row)
        search.split_after, search.is_trial = self._split_after, self._is_trial
        # Counting actions and computing edges again read the stored state vectors directly.
        model = self.model
        has_graph = model.temporal_properties and not self._has_second_search
        search.may_compress = not self.on_actions and (not has_graph or self._can_keep_edges())
        # An archive stores growing values outside the heap. But a saved folder and the files of a
        # paged heap have only the heap, and under symmetry the least permutation may depend on ids.
        search.may_archive = self.may_archive and not (model.temporal_properties or self.on_actions)
        search.may_archive &= not (self._is_saved or self.model.symmetry or is_paging())
        # Registers hold ids too, and a state vector with an action holds more than ids.
        has_other_ids = self.machine.bank is not None or self.on_actions
        if self.model.view and self.may_collect and not (has_other_ids or is_paging()):
            search.collector = Collector(self.machine, search.partition)
        if self._can_keep_edges():
            permuted_words = self.machine.state_words if model.symmetry else 0
            search.edge_log = EdgeLog(search.partition, search.threads, permuted_words)
        return search

    @property
    def _has_second_search(self) -> bool:
        """Would temporal properties be checked after another search, without the SYMMETRY?"""
        return bool(self.model.symmetry) and not self.model.unguarded

    def _can_keep_edges(self) -> bool:
        """Are the steps of the search those of the graph, and may they take memory early?

        The graph is that of the model without effects, and without a SYMMETRY that is not proved.
        It needs more under a VIEW.
        """
        model = self.model
        is_wanted = self.may_keep_edges and bool(model.temporal_properties)
        is_same = not (self._has_second_search or model.view or self.machine.has_effects)
        return is_wanted and is_same and not is_paging() and address_space_left() == UNLIMITED

    def _prepare_spill(self, search: MemorySearch) -> bool:
        """Returns whether the search may move to disk. Strings and big numbers stay in memory."""
        self._peak_bytes = search.used_bytes + self.machine.used_bytes
        return not (self.disk_obstacle or self.machine.heap.has_too_many_atoms)

    def _open_disk_search(
        self,
        folder: SearchFolder,
        kernel: Kernel,
        memory: int,
        counters: SearchCounters,
        saved: tuple[int, dict[str, Any]] | None = None,
    ) -> SpilledSearch:
        """Returns a search over sorted levels if that will do, and else one over serialised states.

        Sorted levels are far smaller, but they lose the order, and keep the heap in memory.

        saved: the format and the data of a checkpoint to resume. Its format decides.
        """
        from spectrace.core.engines.native.searching.external import SearchClock
        from spectrace.core.engines.native.searching.levels import DiskLevels
        from spectrace.core.engines.native.tla.disk import SortedSearch, TlaDiskSearch
        from spectrace.core.engines.native.tla.levels import SerialLevels

        heap = self.machine.heap
        heap.words[h.LIMIT] = min(heap.words[h.LIMIT], max(MIN_HEAP_BYTES, self._memory // 2))
        is_small = heap.used_bytes < SMALL_HEAP * heap.words[h.LIMIT] and not heap.words[h.FULL]
        if self.machine.archive:  # its rows are restored and serialised
            is_small = False
            kernel = self._make_kernel()
        limits, threads, progress, _, clock = self._disk_settings
        data = saved[1] if saved else None
        start = counters, SearchClock(*clock), progress
        # `kernel.compared` is not 0 if only the first words of a state vector identify its state.
        # The order then decides which of several equivalent state vectors is stored. And sorted
        # levels have no parents, so a path is found by taking steps again, which effects may
        # change.
        needs_order = kernel.compared or self.machine.has_effects
        # A checkpoint has decided already. Otherwise the heap and the need for order decide.
        if saved[0] == SORTED if saved else is_small and not needs_order:
            sorted_levels = DiskLevels(folder, kernel.words, self._hash_layout(), data)
            memory = self._memory // 2
            return SortedSearch(heap, kernel, limits, threads, memory, sorted_levels, *start)
        memory = MEMORY_LEFT.get()(self._memory)
        levels = SerialLevels(folder, self._hash_layout(), memory, data)
        settings = limits, threads, memory, levels, *start
        self._serialised = TlaDiskSearch(self.machine, kernel, *settings)
        return self._serialised

    def _run_from_disk(self, search: SpilledSearch) -> SearchOutcome:
        """Continues the search on disk.

        A search over sorted levels (a `DiskSearch`) keeps the heap in memory. If that fills up, the
        search moves once more, to serialised states: `_open_disk_search` chooses those for a full
        heap.
        """
        from spectrace.core.engines.native.searching.external import DiskSearch

        self.disk_folder = folder = search.levels.folder
        outcome = super()._run_from_disk(search)
        if not (isinstance(search, DiskSearch) and self.machine.heap.words[h.FULL]):
            return outcome
        try:
            on_disk = self._open_disk_search(folder, search.kernel, self._memory, search.counters())
        except OSError:
            return outcome
        return self._spill(search, outcome, on_disk)

    # the outcome

    def _conclude(self, searched: SearchOutcome, threads: int) -> TlaOutcome:
        """Turns the outcome of the general search into a `TlaOutcome`.

        It raises any exception of the reference evaluator that has halted the machine code. The
        general search does not know the heap, so this adds its memory, and reports a full one as a
        memory limit.
        """
        machine = self.machine
        assert self.search
        if machine.fallback.error:
            machine.raise_error()
        if machine.heap.words[h.FULL]:
            searched = replace(searched, stopped_by=StopCause.MEMORY, exhausted=False)
        machine.heap.words[h.HALT] = 0
        # If the checkpoint lacks this count, list the initial states again.
        if machine.initial_generated is None and searched.distinct:
            TlaMemorySearch(machine, self._make_kernel(), Limits()).initial_states()
        initial = machine.initial_generated or 0
        self._searched = searched
        seconds = max(searched.seconds, searched.cpu_seconds, 1e-9)
        self.symmetry_share = machine.heap.words[h.SYMMETRY_NANOSECONDS] / 1e9 / seconds
        uncounted = 0 if self._serialised else machine.used_bytes
        peak = max(self._peak_bytes, searched.peak_memory_bytes + uncounted)
        heap_bytes = 0 if self._serialised else machine.value_bytes
        per_state = searched.bytes_per_state + heap_bytes / max(1, searched.distinct)
        levels = self.search.level_sizes
        outcome = TlaOutcome(
            replace(searched, peak_memory_bytes=peak, bytes_per_state=per_state),
            # `stats` has the states in the middle of compositions, and then each action's steps.
            generated=initial + searched.transitions + int(searched.stats[0]),
            initial_generated=initial,
            levels=levels if sum(levels) >= searched.distinct else [],  # else not all were loaded
            fired=searched.stats[1:].tolist(),
            compile_seconds=self._compile_seconds,
            threads=threads,
            resumable=self._resumable_folder,
        )
        if searched.events:
            self._note_failure(searched.events)
            try:
                outcome.kind, outcome.states = self._describe(min(searched.events, key=self._rank))
            except STOPS as stop:
                outcome.search = replace(outcome.search, stopped_by=name_stop(stop))
        machine.release_contexts()
        return outcome

    def _note_failure(self, events: Sequence[SearchEvent]) -> None:
        assert self.search
        event = min(events, key=lambda event: event.depth)
        if event.state_id >= 0 and not self.machine.heap.words[h.FULL]:
            self.failing_state = self.machine.decode_row(self.search.row(event.state_id))

    def _rank(self, event: SearchEvent) -> tuple[int, int]:
        """Returns a key that sorts events in the order in which TLC would find them.

        TLC checks the invariants of a new state (a "predicate" event) while it expands the parent,
        and finds all other events while it expands the state itself. So the key is the id of the
        state that is being expanded, or -1 before the first, and then 0 for a predicate and 1 for
        the rest. If the ids are not in TLC's order, it is the depth of that state, and then the
        position in `_KINDS`.
        """
        search = self.ordered_search
        is_predicate = event.kind == "predicate"
        if event.state_id < 0:  # found while the initial states were listed
            return -1, 1
        if search is None:
            return event.depth - is_predicate, list(_KINDS).index(event.kind)
        source = search.parent(event.state_id) if is_predicate else event.state_id
        return (-1 if source is None else source), int(not is_predicate)

    def _describe(self, event: SearchEvent) -> tuple[str, list[State]]:
        """Returns the `kind` and the `states` of the outcome for an event."""
        assert self.search
        if event.state_id < 0:  # the replay finds out what fails among the initial states
            return "error", []
        on_disk = self.serialised_search
        rows = (on_disk.follow_path if on_disk else self.search.path)(event.state_id)
        return _KINDS[event.kind], [self.machine.decode_row(row) for row in rows]

    # queries after the search

    def states(self) -> Iterator[State]:
        assert self.search
        for block in self.search.states():
            yield from map(self.machine.decode_row, block)

    def list_deepest(self, count: int) -> list[tuple[State, int]]:
        """Returns up to `count` of the deepest states of a search in memory, the deepest first.

        Each comes with its level as TLC counts it, which is 1 for an initial state. The list is
        empty after a search on disk.
        """
        search = self.search
        if not isinstance(search, TlaMemorySearch):
            return []
        last = reversed(range(search.partition.count)[-count:])
        if isinstance(search, SequentialSearch):
            last = np.argsort(-search.depths, kind="stable")[:count].tolist()
        return [(self.machine.decode_row(search.row(n)), search.depth_of(n) + 1) for n in last]

    def expand_row(self, row: Rows, context: Context) -> Rows | None:
        """Returns a state's successors within the constraints, or None after an evaluation error.

        A step to the same state may be left out.
        """
        words = self.machine.words
        if archive := self.machine.archive:
            ((row,),) = archive.restore(row[None])  # one block with one state vector
        count = FIRST_SUCCESSORS
        out = np.zeros((0, words), np.uint64)
        # `list_steps` returns the number of successors, or -1 after an error. If there was too
        # little room for them, it is called again with enough.
        while count > len(out):
            out = np.zeros((count, words), np.uint64)
            count = STEPS.list_steps(context.address, address_of(row), address_of(out), count)
            self.machine.raise_error()
        if archive and count > 0:
            archive.store(out[:count])
        return None if count < 0 else out[:count].copy()

    @with_deep_stack
    def build_graph(self, state_atoms: Sequence[Term], action_atoms: Sequence[Term]) -> TlaGraph:
        """Returns the graph of a search in memory, on which temporal properties are checked.

        The atoms are the conditions on states and on steps that the graph has to evaluate.
        """
        assert isinstance(self.search, TlaMemorySearch)
        assert not self.machine.archive
        return TlaGraph(self.machine, self.search, state_atoms, action_atoms, self._searched)
