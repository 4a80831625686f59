"""Instance → Result by native exploration: compile, search, and replay the counterexample.

The search stores rows of words. A trace is replayed from the rows on the path to a state:
the reference interpreter computes the successors, and the replay takes one that has the next row
(with symmetry: as its canonical form). So every trace is a behaviour of the reference interpreter,
whatever the machine code did.
"""

from __future__ import annotations

import hashlib
import time
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import ExitStack, suppress
from dataclasses import replace
from functools import cached_property
from itertools import islice
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_deadline,
    enforce_limits,
    memory_in_use,
    seconds_left,
)
from spectrace.base.errors import BindError
from spectrace.base.source import line_name
from spectrace.core.instantiate.binder import estimate_work
from spectrace.core.instantiate.switches import find_disabled_actions
from spectrace.core.lower.layout import TooWide
from spectrace.core.lower.lowering import lower
from spectrace.core.lower.packing import StateLayout, state_layout
from spectrace.core.lower.program import ErrorSite, Program, StepCheck
from spectrace.core.semantics.bounds import describes_overflow, undo_restore
from spectrace.core.semantics.initial import (
    InitialOverflowError,
    initial_states,
    initial_value_error,
)
from spectrace.core.semantics.interpreter import State
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.ir import ErrorKind, Expr, If, Read
from spectrace.core.typed.operators.table import TRUE, apply
from spectrace.core.typed.ranks import BOUND_RANK, STEP_RANK
from spectrace.core.typed.reduction import Reduction
from spectrace.core.typed.renaming import rename_identities
from spectrace.core.typed.symmetry import display_names
from spectrace.core.typed.traversal import rewrite
from spectrace.core.typed.types import BOOL, MapOf, Type, children, is_sparse, sorts_in
from spectrace.engines.native.codegen.property_bits import (
    has_shared_bits,
    merge_properties,
    predicate_bits,
    split_into_words,
    step_bits,
)
from spectrace.engines.native.codegen.shortcuts import ALL, Shortcuts
from spectrace.engines.native.jit import program_cache
from spectrace.engines.native.jit.compiled import CANONICAL_VERSION, MachineCode, Recipe
from spectrace.engines.native.jit.objects import load_module
from spectrace.engines.native.reduction_tables import ReductionTables
from spectrace.engines.native.searching.checkpoint import (
    SORTED,
    Checkpoint,
    SavedLevels,
    SearchFolder,
)
from spectrace.engines.native.searching.findings import SearchCounters
from spectrace.engines.native.searching.finished import CarriedLevels, CarryFailed
from spectrace.engines.native.searching.search import (
    Kernel,
    MemorySearch,
    SearchOutcome,
    memory_budget,
)
from spectrace.engines.native.searching.states import StateStore
from spectrace.engines.native.vacuous import ActionGuard, antecedents, false_guards, true_somewhere
from spectrace.engines.replay import as_step, evaluate_property, find_errors, outcomes
from spectrace.engines.results import (
    Finding,
    Limits,
    LocatedError,
    Progress,
    Result,
    Step,
    Trace,
    Verdict,
)

if TYPE_CHECKING:
    from spectrace.engines.native.carry import PreviousSearch
    from spectrace.engines.native.searching.external import DiskSearch
    from spectrace.engines.native.shared_bits import SharedBits

MAX_INITIAL = 10_000  # initial states that are searched for the first state of a trace
# the least memory for a search that is repeated beside the first one
MIN_REPETITION_BYTES = 1 << 24


class Exploration:
    """One native exploration of an instance. It keeps the states until closed."""

    walking = False  # see `generate_ir` in codegen/compile.py
    in_memory = True  # are the states available for liveness and refinement checks?

    def __init__(
        self,
        instance: Instance,
        symmetry: bool = True,
        deadlock: bool = True,
        shortcuts: Shortcuts = ALL,
        forgetting: Reduction | None = None,
    ) -> None:
        self.instance = instance
        self.deadlock = deadlock
        self.shortcuts = shortcuts
        self.forgetting = forgetting
        self.inexact_deadlocks = deadlock and forgetting is not None and not forgetting.exact
        self.symmetry = symmetry and any(n > 1 for n in instance.sorts.values())
        self.compile_seconds = 0.0
        self.search: StateStore | None = None
        self._held = ExitStack()  # the folders that are in use
        self._saved: Path | None = None  # the folder from which a later search can resume
        self.outcome: SearchOutcome | None = None
        # the levels of a search with smaller capacities, from which `run` continues
        self.earlier: PreviousSearch | None = None

    @property
    def seconds(self) -> float:
        """The duration of the search."""
        return self.outcome.seconds if self.outcome else 0.0

    @cached_property
    def _cached(self) -> program_cache.CachedProgram | None:
        """The cached program and recipe for this instance and these settings."""
        return None if self.forgetting else program_cache.read(self.instance, self._settings)

    @property
    def _settings(self) -> object:
        return self.symmetry, self.shortcuts, self.walking

    @cached_property
    def program(self) -> Program:
        return (
            self._cached.program if self._cached else lower(self.instance, self.shortcuts.certain)
        )

    @cached_property
    def antecedents(self) -> list[tuple[str, Expr]]:
        """For each invariant `A implies B`, its name and the condition A: it holds vacuously if A
        is never true.
        """
        return (
            self._cached.antecedents
            if self._cached
            else list(antecedents(self.instance, self.program))
        )

    @cached_property
    def compiled(self) -> MachineCode:
        """The machine code. Raises TooWide."""
        started = time.perf_counter()
        symmetry = self.symmetry

        # keeps this value of `symmetry`; the attribute may be switched off between two runs
        def write() -> list[str]:
            return self._prepared(symmetry=symmetry)[1]

        code = self._cached.recipe.kept(write) if self._cached else None
        if code is None:
            recipe, modules = self._prepared(unoptimised=True)
            code = recipe.compiled([load_module(ir, unoptimised=True) for ir in modules], write)
            if not self.forgetting:
                program_cache.write(
                    self.instance,
                    self._settings,
                    program_cache.CachedProgram(self.program, self.antecedents, recipe),
                )
        self.compile_seconds = time.perf_counter() - started
        return code

    def _prepared(
        self, unoptimised: bool = False, symmetry: bool | None = None
    ) -> tuple[Recipe, list[str]]:
        from spectrace.engines.native.codegen.compile import generate_ir

        symmetry = self.symmetry if symmetry is None else symmetry
        extra = {
            f"antecedents{i}": [e for _, e in word]
            for i, word in enumerate(split_into_words(self.antecedents))
        }
        if self.inexact_deadlocks:
            extra["terminal"] = [self.program.terminal]
        if self.forgetting and not self.forgetting.exact and self.program.steps:
            extra["idle"] = [_false_of_no_change(p) for p in merge_properties(self.program).steps]
        try:
            return generate_ir(
                self.program,
                symmetry,
                extra,
                self.shortcuts,
                self._state_layout(),
                self.walking,
                unoptimised,
            )
        except TooWide as why:
            raise TooWide(
                f"{why} ({self._file_and_line(why.span)})" if why.span else str(why)
            ) from None

    def _state_layout(self) -> StateLayout:
        return state_layout(self.program.vars)

    def _search(self, *settings: Any) -> MemorySearch:
        return MemorySearch(*settings)

    def run(
        self,
        limits: Limits | None = None,
        threads: int = 1,
        progress: Callable[[Progress], None] | None = None,
        folder: SearchFolder | None = None,
        disk: Callable[[], SearchFolder] | None = None,
    ) -> Result:
        """Explores; the result has traces and warnings. folder: where finished levels are saved.
        disk: gives the folder in which the search continues when memory is full. Raises TooWide,
        CheckpointError.
        """
        self.limits = limits = limits or Limits()
        started = time.perf_counter()
        self.end = None if limits.time_limit is None else started + limits.time_limit
        try:
            with enforce_limits(
                self.end, None if limits.max_memory is None else limits.max_memory + memory_in_use()
            ):
                self.compiled  # noqa: B018
                carried = self._carry_levels()
            rest = None if self.end is None else seconds_left(self.end)
        except (TimeLimitExceeded, MemoryLimitExceeded) as over:
            seconds = {
                "compile": time.perf_counter() - started,
                "explore": 0.0,
                "total": time.perf_counter() - started,
            }
            why = "time" if isinstance(over, TimeLimitExceeded) else "memory"
            return Result(
                Verdict.UNKNOWN,
                exhaustive=False,
                stopped_by=why,
                symmetry=self.symmetry,
                seconds=seconds,
            )
        bounds = replace(limits, time_limit=rest)
        try:
            outcome = self._run_search(bounds, threads, progress, folder, disk, carried)
            self.outcome = self.identify_properties(outcome, bounds, threads)
        except BaseException:
            self._held.close()
            raise
        return self._result(self.outcome)

    @cached_property
    def shared_bits(self) -> SharedBits:
        from spectrace.engines.native.shared_bits import SharedBits

        return SharedBits(self.program, self.compiled.layout)

    def identify_properties(
        self, outcome: SearchOutcome, limits: Limits, threads: int = 1
    ) -> SearchOutcome:
        """The outcome of the search with indices of the program's properties in place of the
        kernel's
        bits. limits: those that the search had.
        """
        if not has_shared_bits(self.program):
            return outcome
        from spectrace.engines.native.shared_bits import RepeatedSearch

        assert self.search
        if limits.max_memory is not None:
            limits = replace(
                limits,
                max_memory=max(limits.max_memory - self.search.used_bytes, MIN_REPETITION_BYTES),
            )
        end = (
            None
            if limits.time_limit is None
            else time.perf_counter() + limits.time_limit - outcome.seconds
        )

        def repeat(kernel: Kernel, max_depth: int | None) -> MemorySearch:
            seconds = None if end is None else max(0.0, end - time.perf_counter())
            return self._search(
                kernel, replace(limits, max_depth=max_depth, time_limit=seconds), threads
            )

        return RepeatedSearch(self.shared_bits, self.search, repeat).resolve(outcome)

    def _carry_levels(self) -> CarriedLevels | None:
        earlier = self.earlier
        self.earlier = None
        carried = earlier.carried(self.program, self.compiled.layout) if earlier else None
        if earlier and not carried:
            earlier.levels.close()
        return carried

    def finished_levels(self) -> PreviousSearch | None:
        """The finished levels that this search leaves for one with larger capacities; None if the
        states are not in memory. They stay valid after `close`.
        """
        from spectrace.engines.native.carry import PreviousSearch

        levels = self.search.finished() if isinstance(self.search, MemorySearch) else None
        return PreviousSearch(levels, self.program, self.compiled.layout) if levels else None

    @property
    def _graph_property(self) -> str | None:
        """The name of a property or refinement that needs all states in memory, if there is one."""
        names = [t.name for t in self.instance.temporal] + [
            r.name for r in self.instance.refinements
        ]
        return names[0] if names else None

    def _run_search(
        self,
        limits: Limits,
        threads: int,
        progress: Callable[[Progress], None] | None,
        folder: SearchFolder | None,
        disk: Callable[[], SearchFolder] | None,
        carried: CarriedLevels | None,
    ) -> SearchOutcome:
        """Searches in memory, and then from disk if that is necessary and allowed."""
        places = self._layout_hash()
        better = (self.compiled.break_even_seconds, self._optimise)
        if folder:
            self._held.callback(folder.hold())
        saved = folder.read(places) if folder else None
        self._began = time.perf_counter(), time.process_time()
        if folder and saved and saved[0] == SORTED:
            known = SearchCounters(
                **{name: saved[1][name] for name in SearchCounters.__dataclass_fields__}
            )
            settings = self._kernel(), limits, threads, memory_budget(limits)
            return self._from_disk(
                self._external(folder, saved[1], known, settings, (progress, better))
            )
        words = self.compiled.layout.words
        checkpoint = (
            Checkpoint(folder, words, places, SavedLevels.of(saved[1]) if saved else None)
            if folder
            else None
        )
        self.search = search = self._search(
            self._kernel(), limits, threads, progress, better, checkpoint, carried
        )
        try:
            outcome = search.run()
        except CarryFailed:
            outcome = None
        finally:
            if checkpoint:
                checkpoint.close()
                self._saved = checkpoint.folder.path if checkpoint.committed else None
        if outcome is None:
            assert carried
            carried.levels.close()
            search.close()
            self._held.close()
            return self._run_search(
                replace(limits, time_limit=self._seconds_left()),
                threads,
                progress,
                folder,
                disk,
                None,
            )
        if (
            outcome.stopped_by != "memory"
            or disk is None
            or self._graph_property
            or not search.has_levels
        ):
            return outcome
        settings = search.kernel, limits, threads, search.memory
        try:
            place = disk()
            if place is not folder:
                self._held.callback(place.hold())
            external = self._external(
                place, None, search.known(), settings, (progress, search.better)
            )
        except OSError:  # no usable folder on disk
            return outcome
        if stopped := external.take(search.hand_over()):
            external.close()
            if place.temporary:
                self._held.callback(place.remove)
            return replace(outcome, stopped_by=stopped, witnesses={}, events=[])
        later = self._from_disk(external)
        return replace(
            later, peak_memory_bytes=max(outcome.peak_memory_bytes, later.peak_memory_bytes)
        )

    def _seconds_left(self) -> float | None:
        """The seconds until the time limit."""
        return None if self.end is None else max(0.0, self.end - time.perf_counter())

    def _external(
        self,
        folder: SearchFolder,
        saved: dict[str, Any] | None,
        known: SearchCounters,
        settings: tuple[Kernel, Limits, int, int],
        callbacks: tuple[
            Callable[[Progress], None] | None, tuple[float, Callable[[], Kernel]] | None
        ],
    ) -> DiskSearch:
        """A search from disk. saved: the data of the checkpoint to resume from, if any. settings:
        the kernel, the limits, the number of threads, and the bytes of memory. callbacks:
        `progress` and `better`, as for `MemorySearch`.
        """
        from spectrace.engines.native.searching.external import DiskSearch, SearchClock
        from spectrace.engines.native.searching.levels import DiskLevels

        levels = DiskLevels(folder, self.compiled.layout.words, self._layout_hash(), saved)
        return DiskSearch(*settings, levels, known, SearchClock(*self._began, self.end), *callbacks)

    def _from_disk(self, search: DiskSearch) -> SearchOutcome:
        self.search = search
        folder = search.levels.folder
        outcome = search.run()
        if search.levels.committed and folder.resumable:
            self._saved = folder.path
        if folder.temporary and (outcome.stopped_by in (None, "event") or not folder.resumable):
            self._held.callback(folder.remove)
        return outcome

    def _optimise(self) -> Kernel:
        self.compiled.optimise()
        return self._kernel()

    def _layout_hash(self) -> str:
        """A hash of the state layout and of the version of canonical forms. Saved states can be
        read only under the same hash.
        """
        layout = self.compiled.layout
        forms = [CANONICAL_VERSION] if self.symmetry and not self.compiled.addresses["key"] else []
        # Rows are the same without these variables, unless identities in them affect canonical
        # forms.
        unused = {
            name
            for name, t in layout.types.items()
            if describes_overflow(name) and not (self.symmetry and sorts_in(t))
        }
        slots = {name: slot for name, slot in layout.slots.items() if name not in unused}
        types = {name: t for name, t in layout.types.items() if name not in unused}
        return hashlib.sha256(repr((layout.words, slots, types, *forms)).encode()).hexdigest()

    @cached_property
    def _tables(self) -> ReductionTables | None:
        return (
            ReductionTables(self.instance, self.compiled.layout, self.forgetting)
            if self.forgetting
            else None
        )

    def _kernel(self) -> Kernel:
        at = self.compiled.addresses
        predicates = [
            self.program.predicates[members[0]] for members in predicate_bits(self.program)
        ]
        stop = sum(1 << k for k, p in enumerate(predicates) if p.kind != "reachable")
        watch = sum(1 << k for k, p in enumerate(predicates) if p.kind == "reachable")
        symmetric: Any = {k: at[k] for k in ("refine", "permute", "key")} if self.symmetry else {}
        return Kernel(
            self.compiled.layout.words,
            len(self.program.actions),
            at["expand"],
            at["initial"],
            at["check"],
            stop,
            watch,
            self.compiled.sorts if self.symmetry else (),
            check_deadlock=self.deadlock and not self.inexact_deadlocks,
            touched=at["touched"] if self.shortcuts.touched else 0,
            successors=at.get("successors", 0),
            screen=at.get("screen", 0),
            suspects=at.get("suspects", 0),
            faults=len(self.compiled.sites),
            halts=self.compiled.halts,
            forget=self._tables.address if self._tables else 0,
            **symmetric,
        )

    # results

    def _result(self, outcome: SearchOutcome) -> Result:
        assert self.search
        result = Result(
            Verdict.HOLDS,
            stopped_by=outcome.stopped_by,
            symmetry=self.symmetry,
            depth=outcome.depth,
        )
        result.distinct_states = outcome.distinct
        result.transitions = outcome.transitions
        result.cut = outcome.cut
        result.excluded = outcome.outside
        result.viewed = bool(self.search.kernel.compared)
        result.exhaustive = (
            outcome.exhausted and not outcome.cut and not outcome.outside and not result.viewed
        )
        result.cpu_seconds = outcome.cpu_seconds
        result.peak_memory_bytes = outcome.peak_memory_bytes
        result.bytes_per_state = round(outcome.bytes_per_state)
        result.levels = self.search.finished_levels
        result.seconds = {
            "compile": self.compile_seconds,
            "explore": outcome.seconds,
            "total": self.compile_seconds + outcome.seconds,
        }
        result.fired = self._count_firings(outcome)
        predicates = self.program.predicates
        result.witnesses = {
            predicates[k].name: depth for k, (_, depth) in outcome.witnesses.items()
        }
        self._witness_ids = {
            predicates[k].name: state for k, (state, _) in outcome.witnesses.items()
        }
        if outcome.stopped_by not in (None, "event") and self._saved:
            result.message = f"--resume {self._saved} continues the search"
        elif outcome.stopped_by == "memory" and self._graph_property:
            result.message = f"{self._graph_property} needs all states in memory"
        if site := next(
            (self.compiled.sites[e.which] for e in outcome.events if e.state_id < 0), None
        ):
            if site.kind is not ErrorKind.OVERFLOW:
                raise self._initial_fault(site)
            return result.with_(
                verdict=Verdict.SPEC_FAULT,
                message=site.text,
                error_kind=site.kind,
                growing=self._initial_overflows(),
            )
        findings = [self._finding(e) for e in outcome.events]
        if findings:  # an overflow comes first
            return self._report(
                result, min(findings, key=lambda f: (f.error_kind is not ErrorKind.OVERFLOW, f.key))
            )
        # reduction might falsify the warnings
        if outcome.exhausted and outcome.distinct and not self.forgetting:
            with suppress(TimeLimitExceeded), enforce_deadline(self.end):
                result.warnings = self.warnings(result)
        return result.concluded(p.name for p in predicates if p.kind == "reachable")

    def _count_firings(self, outcome: SearchOutcome) -> dict[str, int]:
        fired: dict[str, int] = {}
        # the statistics have at least one entry
        for a, n in zip(self.program.actions, outcome.stats, strict=False):
            fired[a.name] = fired.get(a.name, 0) + int(n)
        return fired

    def _finding(self, e: Any) -> Finding:
        if e.kind == "predicate":
            p = self.program.predicates[e.which]
            place = self._file_and_line(p.site.span) if p.site else None
            if p.kind == "invariant":
                return Finding(e.depth, Finding.RANKS["invariant"], p.index, e.state_id)
            text = f"{p.name}: {p.site.text if p.site else ''}"
            return Finding(
                e.depth,
                Finding.RANKS["fault"],
                p.index,
                e.state_id,
                text,
                place,
                p.site.kind if p.site else None,
            )
        if e.kind == "step":
            return Finding(e.depth + 1, Finding.RANKS["step"], e.which, e.state_id)
        if e.kind == "fault":
            site = self.compiled.sites[e.which]
            asked = (
                i
                for i, p in enumerate(self.program.steps)
                if site in [ErrorSite.of(c) for c in p.checks]
            )
            index = next((STEP_RANK + i for i in asked), 0)
            return Finding(
                e.depth,
                Finding.RANKS["fault"],
                index,
                e.state_id,
                site.text,
                self._file_and_line(site.span),
                site.kind,
            )
        return Finding(e.depth, Finding.RANKS["deadlock"], 0, e.state_id)

    def _file_and_line(self, span: Any) -> str:
        name = self.instance.model.source.name
        return f"{name}:{span.line}" if span else name

    def _report(self, result: Result, f: Finding) -> Result:
        # no trace is shown: the search will continue with larger capacities
        if f.error_kind is ErrorKind.OVERFLOW:
            last_state = Trace(
                self.compiled.layout.unpack([int(w) for w in self.last_row(f.state)])
            )
            return result.with_(
                verdict=Verdict.SPEC_FAULT,
                message=f.text,
                place=f.place,
                error_kind=f.error_kind,
                trace=last_state,
            )
        trace = self.trace(f.state)
        if f.rank == Finding.RANKS["deadlock"]:
            return result.with_(verdict=Verdict.DEADLOCK, trace=trace)
        if f.rank == Finding.RANKS["invariant"]:
            return result.with_(
                verdict=Verdict.VIOLATED, property=self._property_name(f.index), trace=trace
            )
        last = trace.steps[-1].state if trace.steps else trace.initial
        if f.rank == Finding.RANKS["step"]:
            return result.with_(
                verdict=Verdict.VIOLATED,
                property=self.program.steps[f.index].name,
                trace=self._bad_step(trace, last, f.index),
            )
        return self._faulty(result, trace, last, f)

    def _initial_fault(self, site: ErrorSite) -> BindError:
        """The error for a spec fault in an initial value. It names the last variable that is
        declared on or before the line of the fault.
        """
        line = site.span.line if site.span else 0
        declared = [v for v in self.instance.vars.values() if v.span]
        v = max(declared, key=lambda v: (v.span.line <= line, v.span.line))  # type: ignore[union-attr]
        return initial_value_error(self.instance, v, site.text)

    def _initial_overflows(self) -> dict[str, int]:
        """The capacities that are too small for an initial value; empty if the first MAX_INITIAL
        states fit.
        """
        try:
            deque(islice(initial_states(self.instance), MAX_INITIAL), 0)
        except InitialOverflowError as why:
            return why.needs
        return {}

    def _property_name(self, index: int) -> str:
        return next(p.name for p, at in self.instance.asked() if at == index)

    def _bad_step(self, trace: Trace, last: State, index: int) -> Trace:
        prop = [p for p in self.instance.properties if p.kind == "step"][index]
        for action, outcome in outcomes(self.instance, last):
            if (
                outcome.state is not None
                and evaluate_property(self.instance, prop, last, outcome.state) is False
            ):
                return Trace(trace.initial, (*trace.steps, as_step(action, outcome)))
        raise AssertionError(
            "the native engine and the reference interpreter disagree about a step property"
        )

    def _faulty(self, result: Result, trace: Trace, last: State, f: Finding) -> Result:
        """The result for a spec fault, with the reference interpreter's message, which shows the
        values involved.
        """
        errors = self._faults(last, f.index)
        overflows = [error for error in errors if error.kind is ErrorKind.OVERFLOW]
        same_place = [error for error in errors if error.place == f.place]
        candidates = [*overflows, *same_place, *errors, LocatedError(f.text, f.place, f.error_kind)]
        return result.with_error(candidates[0], trace)

    def _faults(self, state: State, index: int) -> list[LocatedError]:
        """The spec faults in a state. index: that of a `Finding`; 0 for actions, STEP_RANK + i for
        step
        property i, otherwise a state property.
        """
        if index == 0:
            return find_errors(self.instance, state)
        if STEP_RANK <= index < BOUND_RANK:
            steps = [p for p in self.instance.properties if p.kind == "step"]
            return find_errors(self.instance, state, steps[index - STEP_RANK])
        return find_errors(
            self.instance, state, next(p for p, at in self.instance.asked() if at == index)
        )

    # behaviours

    def witness(self, name: str) -> Trace:
        """A shortest behaviour to a state where a `reachable` property is true."""
        return self.trace(self._witness_ids[name])

    def row(self, state: State) -> bytes:
        """The canonical packed row of a state."""
        assert self.search
        row = np.array(self.compiled.layout.pack(state), dtype=np.uint64)
        return bytes(self.search.canonical(row).tobytes())

    def last_row(self, state_id: int) -> NDArray[np.uint64]:
        """The row of the state with this id, which is the last state of `trace(state_id)`."""
        assert self.search
        return self.search.row(state_id)

    def trace(self, state_id: int) -> Trace:
        """A shortest behaviour to a state of the search."""
        assert self.search
        return self._replay([r.tobytes() for r in self.search.path(state_id)])

    def _replay(self, rows: list[bytes]) -> Trace:
        """The behaviour of the reference interpreter through these rows."""
        start = self._initial_state(rows[0])
        state = start
        steps: list[Step] = []
        for wanted in rows[1:]:
            action, outcome = next(
                (a, o)
                for a, o in outcomes(self.instance, state)
                if o.state is not None and self.row(o.state) == wanted
            )
            assert outcome.state is not None
            steps.append(as_step(action, outcome))
            state = outcome.state
        return Trace(start, tuple(steps))

    def _initial_state(self, row: bytes) -> State:
        """The first initial state with this row; if there are very many, or they take long to find,
        the unpacked row.
        """
        initial = initial_states(self.instance)
        is_sparse_state = any(map(_has_sparse_map, self.program.vars.values()))
        quick = sum(estimate_work(v.init) for v in self.instance.vars.values()) < MAX_INITIAL
        candidates = initial if is_sparse_state else islice(initial, MAX_INITIAL if quick else 0)
        found = next((s for s in candidates if self.row(s) == row), None)
        if found is not None:
            return found
        state = self.compiled.layout.unpack([int(w) for w in np.frombuffer(row, np.uint64)])
        # the canonical form may have renamed the identity parameters
        names = display_names(self.instance, state)
        return {name: rename_identities(value, names) for name, value in state.items()}

    def trace_through(self, states: list[State]) -> Trace | None:
        """A shortest behaviour to the first of these states, continued through the others; None if
        the search has not found the first. With symmetry, identities may be renamed.
        """
        assert self.search
        state_id = self.search.find(np.array(self.compiled.layout.pack(states[0]), dtype=np.uint64))
        if state_id is None:
            return None
        later = [self.row(undo_restore(state)) for state in states[1:]]
        return self._replay([*(r.tobytes() for r in self.search.path(state_id)), *later])

    def count_canonical(self, rows: NDArray[np.uint64]) -> int:
        """The number of distinct canonical forms of these rows."""
        search = MemorySearch(self._kernel(), Limits())
        try:
            return len({search.canonical(row).tobytes() for row in rows})
        finally:
            search.close()

    def needs_stuttering_steps(self, depth: int | None) -> bool:
        """Could stuttering steps, which an inexact reduction drops, change the verdict? A step
        property may be false of such a step, and a state whose only steps are such is no deadlock.
        depth: the last level in which to look for such states.
        """
        assert self.search
        at = self.compiled.addresses
        if "idle" in at and self.search.sweep(at["idle"], (1 << len(step_bits(self.program))) - 1):
            return True
        return self.inexact_deadlocks and self.search.has_deadlock(at["terminal"], depth)

    def states(self) -> Iterator[State]:
        """Every state found (one of each orbit, under symmetry); none if a limit came before the
        search.
        """
        for block in self.search.states() if self.search else ():
            for row in block:
                yield self.compiled.layout.unpack([int(w) for w in row])

    # warnings

    def warnings(self, result: Result) -> list[str]:
        """Actions that never happened, although the instance does not switch them off, and
        invariants that hold vacuously.
        """
        within = ""
        if not result.exhaustive:
            within = "under the view" if result.viewed else "within the bound"
        never = [name for name, count in result.fired.items() if count == 0]
        result.switched_off = find_disabled_actions(self.instance, never) if never else {}
        dead = [name for name in never if name not in result.switched_off]
        assert self.search
        guards = false_guards(self.program, dead, self.true_somewhere) if dead else {}
        out = [_dead_action_warning(name, guards.get(name), within) for name in dead]
        if self.antecedents:
            hit = self.true_antecedents()
            for k, (name, _) in enumerate(self.antecedents):
                if not hit >> k & 1:
                    truth = f"not true in any state {within}" if within else "never true"
                    out.append(
                        f"invariant {name} holds vacuously: what stands before its `implies` is "
                        f"{truth}"
                    )
        return out

    def true_somewhere(self, conditions: list[Expr]) -> set[Expr]:
        """The conditions that are true in some state found."""
        assert self.search
        return true_somewhere(self.search, self.program, self.compiled.layout, conditions)

    def true_antecedents(self) -> int:
        """A mask with bit k set if antecedents[k] is true in some state found."""
        assert self.search
        mask = first = 0
        for i, word in enumerate(split_into_words(self.antecedents)):
            mask |= (
                self.search.sweep(self.compiled.addresses[f"antecedents{i}"], (1 << len(word)) - 1)
                << first
            )
            first += len(word)
        return mask

    def close(self) -> None:
        """Frees the memory, and releases the folders."""
        if self.search:
            self.search.close()
        self._held.close()


def _false_of_no_change(p: StepCheck) -> Expr:
    """The condition that a step property is false or undefined for a step from a state to
    itself.
    """
    is_false = apply("not", p.expr)
    for c in reversed(p.checks):
        is_false = If(BOOL, c.cond, is_false, TRUE)
    return rewrite(is_false, lambda e: replace(e, primed=False) if isinstance(e, Read) else e)


def _has_sparse_map(t: Type) -> bool:
    return (isinstance(t, MapOf) and is_sparse(t)) or any(map(_has_sparse_map, children(t)))


def _dead_action_warning(action: str, guard: ActionGuard | None, within: str) -> str:
    """The warning about an action that never happened.

    within: what kept the search from some states, if anything did.
    """
    line = f" (line {line_name(guard.line)})" if guard and guard.line else ""
    if not within:
        return f"action {action} never happens" + (
            f": its guard{line} is never true" if guard else ""
        )
    why = f": its guard{line} is not true in any state there" if guard else ""
    return f"action {action} cannot happen {within}{why}"


def explore(
    instance: Instance,
    limits: Limits | None = None,
    symmetry: bool = True,
    threads: int = 1,
    deadlock: bool = True,
    progress: Callable[[Progress], None] | None = None,
) -> Result:
    """Explores an instance natively. Raises TooWide."""
    exploration = Exploration(instance, symmetry, deadlock)
    try:
        result = exploration.run(limits, threads, progress)
        result.witness_traces = {}
        return result
    finally:
        exploration.close()
