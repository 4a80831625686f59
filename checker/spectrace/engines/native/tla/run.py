"""One exploration of a TLA+ model by machine code.

The machine code says only where something is wrong. The reference evaluator finds out what.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import numpy as np

from spectrace.base.deadline import enforce_deadline
from spectrace.base.errors import UsageError
from spectrace.base.limits import Limits, Progress
from spectrace.base.thread_stack import with_deep_stack
from spectrace.engines.native.kernels.heap import heap_fields as h
from spectrace.engines.native.search_runner import SearchRunner, seconds_until
from spectrace.engines.native.searching.checkpoint import SearchFolder
from spectrace.engines.native.searching.findings import SearchEvent
from spectrace.engines.native.searching.memory import address_of
from spectrace.engines.native.searching.partition import Kernel, Rows
from spectrace.engines.native.searching.search import MemorySearch, SearchOutcome, memory_budget
from spectrace.engines.native.tla.graph import TlaGraph
from spectrace.engines.native.tla.heap import STEPS, Context
from spectrace.engines.native.tla.heap import NotCompilable as NotCompilable
from spectrace.engines.native.tla.machine import Machine, Tuning, limit_threads
from spectrace.engines.native.tla.saving import FolderWithHeap
from spectrace.engines.native.tla.search import ActionTally, TlaMemorySearch
from spectrace.engines.profiles import ActionCounts
from spectrace.tla.semantics.evaluator import Evaluator
from spectrace.tla.semantics.model import Model
from spectrace.tla.semantics.terms import Term
from spectrace.tla.semantics.values import State

FIRST_SUCCESSORS = 64  # the room for those of one state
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
    """How many were allowed."""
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
        self.on_actions: Callable[[ActionCounts], None] | None = None
        """If it is set before `run`, it is called with each progress, and at the end."""
        self._tuning = tuning or Tuning()
        self._compile_seconds = 0.0
        self._is_compiled = False

    @with_deep_stack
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
        self.end = None if limits.time_limit is None else time.perf_counter() + limits.time_limit
        self._memory = memory_budget(limits)
        threads = limit_threads(threads)
        self.machine = machine = Machine(
            self.model, self.evaluator, self._memory, threads, self._tuning, bool(self.on_actions)
        )
        tally = ActionTally(machine)
        if machine.has_effects:  # the order of evaluation matters
            threads = 1
        if folder and machine.sets_registers:
            raise UsageError(
                "a search that uses TLCSet or _POSSIBLE cannot be saved", "leave out --save"
            )
        saved = FolderWithHeap.of(folder, machine) if folder else None

        def find_disk() -> SearchFolder:
            assert disk
            found = disk()
            return saved if saved and found is folder else FolderWithHeap.of(found, machine)

        def report(snapshot: Progress) -> None:
            machine.optimise()
            if self.on_actions:
                self.on_actions(tally.update(self.search))
            if progress:
                self._update_statistics(snapshot)
                progress(replace(snapshot, memory=snapshot.memory + machine.used_bytes))

        try:
            with self.evaluator.session():
                searched = self._run_search(
                    limits, threads, report, saved, find_disk if disk else None, None
                )
                if self.on_actions:
                    self.on_actions(tally.finish(self.search))
                return self._conclude(searched, threads)
        except BaseException:
            self.close()
            raise

    def _update_statistics(self, progress: Progress) -> None:
        sizes = self.search.level_sizes if self.search else []
        statistics = self.evaluator.statistics
        statistics.initial = self.machine.initial_generated or 0
        statistics.distinct_initial = sum(sizes[:1])
        statistics.queue = progress.frontier + progress.distinct - sum(sizes[: progress.depth + 1])

    def close(self) -> None:
        super().close()
        self.search = None

    @property
    def can_use_disk(self) -> bool:
        """The search from disk compares whole rows, so all of their words must count."""
        return not self.machine.layout.compared and not self.model.temporal_properties

    # for SearchRunner

    def _hash_layout(self) -> str:
        return self.machine.hash_layout()

    def _make_kernel(self) -> Kernel:
        if not self._is_compiled:
            started = time.perf_counter()
            with enforce_deadline(self.end):
                self.machine.compile()
            self._is_compiled = True
            self._compile_seconds = time.perf_counter() - started
        return self.machine.make_kernel(self.deadlock)

    def _make_search(self, *settings: Any) -> MemorySearch:
        kernel, limits, *others = settings
        limits = replace(limits, max_memory=self._memory, time_limit=seconds_until(self.end))
        search = TlaMemorySearch(self.machine, kernel, limits, *others)
        search.may_compress = not (self.model.temporal_properties or self.on_actions)
        return search

    def _prepare_spill(self, search: MemorySearch) -> bool:
        """The heap stays in memory, and gets the space to double."""
        machine = self.machine
        for_rows = min(self._memory // 2, self._memory - 2 * machine.used_bytes)
        if not self.can_use_disk or machine.heap.words[h.FULL] or for_rows < self._memory // 8:
            return False
        search.memory = for_rows
        shared = machine.heap.words
        shared[h.LIMIT] = min(shared[h.LIMIT], self._memory - for_rows)
        return True

    # the outcome

    def _conclude(self, searched: SearchOutcome, threads: int) -> TlaOutcome:
        machine = self.machine
        assert self.search
        if machine.fallback.error:
            machine.raise_error()
        if machine.heap.words[h.FULL]:
            searched = replace(searched, stopped_by="memory", exhausted=False)
        machine.heap.words[h.HALT] = 0
        if machine.initial_generated is None and searched.distinct:  # it was resumed from disk
            TlaMemorySearch(machine, self._make_kernel(), Limits()).initial_states()
        initial = machine.initial_generated or 0
        self._searched = searched
        outcome = TlaOutcome(
            replace(searched, peak_memory_bytes=searched.peak_memory_bytes + machine.used_bytes),
            generated=initial + searched.transitions + int(searched.stats[0]),
            initial_generated=initial,
            levels=self.search.level_sizes,
            fired=searched.stats[1:].tolist(),
            compile_seconds=self._compile_seconds,
            threads=threads,
            resumable=self._resumable_folder,
        )
        if searched.events:
            outcome.kind, outcome.states = self._describe(min(searched.events, key=self._rank))
        machine.release_contexts()
        return outcome

    def _rank(self, event: SearchEvent) -> tuple[int, int]:
        """When TLC would find an event: a new state is checked while its parent is expanded."""
        search = self.search
        is_predicate = event.kind == "predicate"
        if event.state_id < 0:
            return -1, 1
        if not isinstance(search, TlaMemorySearch):
            return event.depth - is_predicate, list(_KINDS).index(event.kind)
        source = search.parent(event.state_id) if is_predicate else event.state_id
        return (-1 if source is None else source), int(not is_predicate)

    def _describe(self, event: SearchEvent) -> tuple[str, list[State]]:
        assert self.search
        if event.state_id < 0:
            failed = self.machine.failed_initial
            return ("error", []) if failed is None else ("invariant", [failed])
        rows = self.search.path(event.state_id)
        return _KINDS[event.kind], [self.machine.decode_row(row) for row in rows]

    # queries after the search

    def states(self) -> Iterator[State]:
        assert self.search
        for block in self.search.states():
            yield from map(self.machine.decode_row, block)

    def expand_row(self, row: Rows, context: Context) -> Rows | None:
        """The successors within the constraints, but perhaps not the state itself.

        None after an evaluation error.
        """
        words = self.machine.words
        count = FIRST_SUCCESSORS
        out = np.zeros((0, words), np.uint64)
        while count > len(out):
            out = np.zeros((count, words), np.uint64)
            count = STEPS.list_steps(context.address, address_of(row), address_of(out), count)
            self.machine.raise_error()
        return None if count < 0 else out[:count].copy()

    @with_deep_stack
    def build_graph(self, state_atoms: Sequence[Term], action_atoms: Sequence[Term]) -> TlaGraph:
        """The graph of a search in memory."""
        assert isinstance(self.search, TlaMemorySearch)
        return TlaGraph(self.machine, self.search, state_atoms, action_atoms, self._searched)
