"""One native exploration of an instance: compiles it, runs the search, and builds the result.

This is how `check` searches a `.spec` file with fixed sizes (an *instance*). The base classes
supply the machine code (compilation.py) and run the breadth-first search (search_runner.py). That
search knows only *rows*, which are states packed into words, and reports *events*: a violation, an
evaluation error or a deadlock, each with the id of a row. This module turns that outcome into a
`Result` with names, traces and warnings.

Sizes that the spec leaves open have provisional *capacities*, and one check may make several
explorations to find them (sizing/widening.py). The first may be a *trial*, whose code is hardly
worth optimising. After an overflow, the next one may continue from the finished levels of the last.

An `Exploration` keeps the stored states until it is closed, for the checks that need them later:
liveness, refinement, the audit and the measurement of capacities.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.deadline import (
    TimeLimitExceeded,
    enforce_deadline,
    enforce_limits,
    limit_replay,
    memory_limit,
    seconds_left,
)
from spectrace.core.base.exits import StopCause
from spectrace.core.base.phases import phase
from spectrace.core.base.stops import STOPS, name_stop, recording_bugs
from spectrace.core.engines.native import vacuous
from spectrace.core.engines.native.codegen.property_bits import (
    has_shared_bits,
    merge_properties,
    split_into_words,
    step_bits,
)
from spectrace.core.engines.native.compilation import NativeInstance
from spectrace.core.engines.native.jit.background import BackgroundOptimiser
from spectrace.core.engines.native.jit.compiled import MachineCode, estimate_seconds
from spectrace.core.engines.native.jit.machine import Effort
from spectrace.core.engines.native.programs import strip_program
from spectrace.core.engines.native.search_runner import mark_untraced, seconds_until
from spectrace.core.engines.native.searching.checkpoint import SearchFolder
from spectrace.core.engines.native.searching.converted import ConvertedLevels
from spectrace.core.engines.native.searching.finished import CarriedLevels
from spectrace.core.engines.native.searching.running import Upgrade
from spectrace.core.engines.native.searching.search import (
    Kernel,
    MemorySearch,
    SearchEvent,
    SearchOutcome,
)
from spectrace.core.engines.native.traces import pack_row, replay_rows, unpack_row
from spectrace.core.engines.native.verdicts import EventReporter
from spectrace.core.engines.results import Limits, Progress, Result, Trace, Verdict
from spectrace.core.engines.vacuity import IDLE, NOT_WITH_REDUCTION, UNFINISHED
from spectrace.core.spec.lower.packing import StateLayout
from spectrace.core.spec.lower.program import Program
from spectrace.core.spec.semantics.interpreter import (
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
)
from spectrace.core.spec.typed.ir import Expr
from spectrace.core.system.clocks import perf_counter

if TYPE_CHECKING:
    from spectrace.core.engines.native.carry import PreviousSearch
    from spectrace.core.engines.native.shared_bits import SharedBits
    from spectrace.core.spec.semantics.lasso import Lasso
    from spectrace.core.spec.typed.instance import Instance

# A search counts as long if its trial has reached the limit on states, and is estimated to have
# more than this many states left to expand for each one that it has expanded.
LONG_GROWTH = 3
MIN_REPETITION_BYTES = 1 << 24  # the least memory for a search that is repeated beside the first


class Exploration(NativeInstance):
    """One native exploration of an instance. Call `run`, read the states, then `close`.

    These attributes come from the base classes:

        program      the instance in the lowered form from which code is generated
        compiled     its machine code; the first access compiles it
        search       the search, which owns the stored rows; None until it has begun
        antecedents  the premises of the properties, such as A in `A implies B`
        forgetting   the data that `--reduce` erases from each state; None without that option
        _cleanup     an `ExitStack`, which `close` unwinds

    A `Kernel` has the addresses of the compiled functions, and is all that the search knows of the
    spec. A *level* is the states at one depth.
    """

    in_memory = True  # False if the states are on a cluster, out of reach for later checks
    outcome: SearchOutcome | None = None
    # the levels of a search with smaller capacities, from which `run` continues
    earlier: PreviousSearch | None = None
    is_trial = False  # will the code be discarded if the search is long?
    states_to_finish = 0  # as in a `MemorySearch`
    search_class = MemorySearch
    _threads = 1
    _failure: str | None = None  # its name, which is known before its trace

    @property
    def seconds(self) -> float:
        """The duration of the search, without the time that it has waited for a core."""
        return min(self.outcome.seconds, self.outcome.cpu_seconds) if self.outcome else 0.0

    def compile_further(
        self,
        program: Program,
        layout: StateLayout | None = None,
        conditions: dict[str, list[Expr]] | None = None,
    ) -> MachineCode:
        """Compiles a program that will run on the stored states, and halts with the search.

        `conditions` names further functions to generate. Each evaluates its list of conditions on a
        state, and gives one bit for each.
        """
        from spectrace.core.engines.native.codegen.compile import compile_program

        assert self.search
        # False: the code needs no symmetry.
        code = compile_program(program, False, conditions, layout=layout, seconds=self.seconds)
        self.search.halt_with(code.halts)
        self.compiled.engines += code.engines  # kept alive: the search writes to their halt flags
        return code

    def without_symmetry(self) -> Exploration:
        """A new exploration of the same states, which ignores symmetry and deadlocks."""
        return Exploration(self.instance, symmetry=False, deadlock=False)

    # the search

    @phase("search")
    def run(
        self,
        limits: Limits | None = None,
        threads: int = 1,
        progress: Callable[[Progress], None] | None = None,
        folder: SearchFolder | None = None,
        disk: Callable[[], SearchFolder] | None = None,
    ) -> Result:
        """Checks the safety properties. Raises TooWide, CheckpointError.

        folder: where finished levels are saved, or resumed from.
        disk: returns the folder in which the search continues when memory is full.
        """
        self.limits = limits = limits or Limits()
        self._threads = threads
        started = perf_counter()
        self.end = None if limits.time_limit is None else started + limits.time_limit
        try:
            with enforce_limits(self.end, memory_limit(limits.setup_memory)):
                self.compiled  # noqa: B018  # compiles the code, under the limits
                carried = self._carry_levels()
            if self.end is not None:
                limits = replace(limits, time_limit=seconds_left(self.end))
        except STOPS as stop:
            seconds = perf_counter() - started
            return Result(
                Verdict.UNKNOWN,
                exhaustive=False,
                stopped_by=name_stop(stop),
                symmetry=self.symmetry,
                seconds={"compile": seconds, "explore": 0.0, "total": seconds},
            )
        try:
            self.outcome = outcome = self._run_search(
                limits, threads, progress, folder, disk, carried
            )
            try:
                self.outcome = self.identify_properties(outcome, limits, threads)
                return self._build_result(self.outcome)
            except STOPS as stop:  # as while a counterexample is rebuilt from disk
                if outcome.events:
                    self._note_failure(outcome.events)
                result = self._collect_statistics(outcome).with_(stopped_by=name_stop(stop))
                return mark_untraced(result, self._failure)
        except BaseException:
            self._cleanup.close()
            raise

    def _plan_upgrade(self) -> Upgrade:
        """Returns the callback by which the search gets optimised code, once that is ready."""
        optimiser = BackgroundOptimiser(self.compiled, self._threads)
        self._cleanup.callback(optimiser.close)

        # Callbacks run in reverse order, so this one comes before `optimiser.close`.
        @self._cleanup.callback
        def wait_unless_stopped() -> None:
            if self.outcome and self.outcome.stopped_by in (None, StopCause.EVENT):
                optimiser.wait()

        def upgrade(spent: float, remaining: float) -> Kernel | None:
            # `spent` and `remaining` are the seconds for which the search has run and will probably
            # run. A trial claims that none remain, so it optimises only once it has taken several
            # times as long as optimising does.
            has_changed = optimiser.poll(spent, 0.0 if self.is_trial else remaining)
            return self._make_kernel() if has_changed else None

        return upgrade

    def predicts_long_search(self) -> bool:
        """Would the whole search, of which this was the beginning, gain by optimised code?"""
        if not (self.outcome and isinstance(self.search, MemorySearch)):
            return False
        # An estimate of the states still to expand, for each one that has been expanded.
        growth = self.search.guess_growth()
        if self.is_trial and self.outcome.stopped_by == StopCause.STATES and growth > LONG_GROWTH:
            return True
        seconds = self.outcome.cpu_seconds * (1 + growth)
        return seconds > estimate_seconds(sum(self.compiled.lines), Effort.QUICK)

    def _make_search(self, *settings: Any) -> MemorySearch:
        search = self.search_class(*settings)
        # The checks of the state graph read the rows directly, so they need them uncompressed.
        search.may_compress = not self._graph_property
        search.states_to_finish = self.states_to_finish
        return search

    def _prepare_spill(self, search: MemorySearch) -> bool:
        """May the search continue on disk, since its memory is full?"""
        return not self._graph_property

    @property
    def _graph_property(self) -> str | None:
        """The name of a property or refinement that needs all states in memory, if there is one."""
        if self.instance.temporal:
            return self.instance.temporal[0].name
        return self.instance.refinements[0].name if self.instance.refinements else None

    def _renumber(self, witnesses: dict[int, Any], get_row: Callable[[Any], Any]) -> dict[int, Any]:
        """The saved bits cannot be trusted, since they depend on which evaluation errors the
        compiler has ruled out. But the first state that reaches a goal is among the saved ones.
        """
        goals = {p.name: p.expr for p, _ in self.instance.asked() if p.kind == "reachable"}
        predicates = merge_properties(self.program).predicates
        found: dict[int, Any] = {}
        for witness in sorted(witnesses.values(), key=lambda x: (x[1], x[0])):
            row = np.array(get_row(witness[0]), np.uint64)
            scope = EvaluationScope(self.instance, unpack_row(self.compiled.layout, row))
            for bit, predicate in enumerate(predicates):
                if predicate.kind == "reachable" and bit not in found:
                    with suppress(EvaluationError):  # the search reports it
                        if evaluate(goals[predicate.name], {}, scope):
                            found[bit] = witness
        return found

    def _carry_levels(self) -> CarriedLevels | ConvertedLevels | None:
        earlier = self.earlier
        self.earlier = None
        return earlier.carry_over(self.program, self.compiled.layout) if earlier else None

    def finished_levels(self) -> PreviousSearch | None:
        """The finished levels, for a search with larger capacities. They outlive `close`."""
        from spectrace.core.engines.native.carry import PreviousSearch

        # The next search needs these to interpret the rows, as its own layout differs.
        meaning = self.program, self.compiled.layout, self._hash_layout()
        if folder := self.disk_folder:
            self.keeps_folder = True
            return PreviousSearch(folder.replaces or folder, *meaning)
        levels = self.search.export_levels() if isinstance(self.search, MemorySearch) else None
        return PreviousSearch(levels, *meaning) if levels else None

    @cached_property
    def shared_bits(self) -> SharedBits:
        from spectrace.core.engines.native.shared_bits import SharedBits

        return SharedBits(self.program, self.compiled.layout)

    def identify_properties(
        self, outcome: SearchOutcome, limits: Limits, threads: int = 1
    ) -> SearchOutcome:
        """Replaces the kernel's bits in an outcome by indices of the program's properties.

        The two differ only if properties share a bit (shared_bits.py).

        limits: those that the search had.
        """
        if not has_shared_bits(self.program):
            return outcome
        from spectrace.core.engines.native.shared_bits import RepeatedSearch

        assert self.search
        if limits.max_memory is not None:
            free_bytes = limits.max_memory - self.search.used_bytes
            limits = replace(limits, max_memory=max(free_bytes, MIN_REPETITION_BYTES))
        end = None
        if limits.time_limit is not None:
            end = perf_counter() + limits.time_limit - outcome.seconds

        def repeat(kernel: Kernel, max_depth: int | None) -> MemorySearch:
            remaining = replace(limits, max_depth=max_depth, time_limit=seconds_until(end))
            return self._make_search(kernel, remaining, threads)

        return RepeatedSearch(self.shared_bits, self.search, repeat).resolve(outcome)

    # the result

    def _build_result(self, outcome: SearchOutcome) -> Result:
        """Turns the outcome of the search into a result with a verdict, a trace and warnings."""
        result = self._collect_statistics(outcome)
        predicates = self.program.predicates
        self._witness_ids = {}
        for index, (state_id, depth) in outcome.witnesses.items():
            result.witnesses[predicates[index].name] = depth
            self._witness_ids[predicates[index].name] = state_id
        if outcome.stopped_by == StopCause.MEMORY and self._graph_property:
            result.message = f"{self._graph_property} needs all states in memory"
        if outcome.events:
            with limit_replay(self.end):
                return self._report_events(result, outcome.events)
        # It was found in memory, and the search was stopped before it came there again on disk.
        if self._failure and outcome.stopped_by:
            return mark_untraced(result, self._failure)
        if self.counts_idle and self.deadlock and outcome.stats[-1] and not self.forgetting:
            result.omit(IDLE)
        # With `--reduce`, a premise may be true only in states that were merged. The search for
        # liveness keeps those apart.
        if self.forgetting and not self.instance.temporal:
            if outcome.exhausted and self.antecedents:
                result.omit(NOT_WITH_REDUCTION)
        elif outcome.exhausted and outcome.distinct:
            try:
                with recording_bugs(result.internal_errors, "warnings"), enforce_deadline(self.end):
                    self._add_warnings(result)
            except TimeLimitExceeded:
                if self.antecedents:
                    result.omit(UNFINISHED)
            except KeyboardInterrupt:
                result = result.with_(stopped_by=StopCause.INTERRUPT, exhaustive=False)
        return result.concluded(p.name for p in predicates if p.kind == "reachable")

    def _collect_statistics(self, outcome: SearchOutcome) -> Result:
        """Returns a result with the counts of the search. Its verdict HOLDS is only provisional."""
        assert self.search
        has_view = bool(self.search.kernel.compared)  # only some words of a row tell states apart
        fired: dict[str, int] = {}
        # The lengths may differ, as `stats` has one entry even for a spec without actions.
        for action, count in zip(self.program.actions, outcome.stats, strict=False):
            fired[action.name] = fired.get(action.name, 0) + int(count)
        return Result(
            Verdict.HOLDS,
            stopped_by=outcome.stopped_by,
            symmetry=self.symmetry,
            depth=outcome.depth,
            distinct_states=outcome.distinct,
            transitions=outcome.transitions,
            cut=outcome.cut,
            excluded=outcome.outside,
            viewed=has_view,
            exhaustive=outcome.exhausted and not (outcome.cut or outcome.outside or has_view),
            cpu_seconds=outcome.cpu_seconds,
            peak_memory_bytes=outcome.peak_memory_bytes,
            bytes_per_state=round(outcome.bytes_per_state),
            levels=self.search.finished_levels,
            fired=fired,
            threads=outcome.threads,
            seconds={
                "compile": self.compile_seconds,
                "explore": outcome.seconds,
                "total": self.compile_seconds + outcome.seconds,
            },
        )

    @phase("replay")
    def _report_events(self, result: Result, events: Sequence[SearchEvent]) -> Result:
        return self._make_reporter().report(result, events)

    def _make_reporter(self) -> EventReporter:
        return EventReporter(self.traced, self.program, self.compiled, self.trace, self.last_row)

    def _note_failure(self, events: Sequence[SearchEvent]) -> None:
        if not (self.forgetting or has_shared_bits(self.program)):
            self._failure = self._make_reporter().name_failure(events)
        elif all(event.kind != "fault" for event in events):  # their numbers name no property
            self._failure = "a property"

    @phase("vacuity")
    def _add_warnings(self, result: Result) -> None:
        """Warns about actions that never happened and properties that hold vacuously."""
        unused = [name for name, count in result.fired.items() if count == 0]
        if unused:
            from spectrace.core.spec.instantiate.switches import find_disabled_actions

            result.switched_off = find_disabled_actions(self.instance, unused)
        dead = [name for name in unused if name not in result.switched_off]
        if not self.forgetting:  # `--reduce` does not take an action that is of no use
            result.omit(*vacuous.describe_dead(result, self.instance, dead, self.true_somewhere))
        if self.antecedents:
            mask = self.true_antecedents()
            if false := [pair for i, pair in enumerate(self.antecedents) if not mask >> i & 1]:
                result.omit(
                    *vacuous.list_vacuous(result, self.instance, false, self.true_somewhere)
                )

    # traces

    @property
    def traced(self) -> Instance:
        """The instance to which the traces belong."""
        return self.instance

    def replay_lasso(self, lasso: Lasso, state: Callable[[int], State]) -> Trace:
        """The trace of a lasso through stored states, which `state` gives for its numbers."""
        from spectrace.core.engines.liveness import replay_lasso

        return replay_lasso(self.instance, lasso, state)

    def witness(self, name: str) -> Trace:
        """A shortest trace to a state where a `reachable` property is true."""
        return self.trace(self._witness_ids[name])

    def trace(self, state_id: int) -> Trace:
        """A shortest trace to a stored state."""
        assert self.search
        return self._replay([row.tobytes() for row in self.search.path(state_id)])

    def trace_through(self, states: list[State]) -> Trace | None:
        """A shortest trace to the first of these states, continued through the others.

        None if the first is not stored. With symmetry, identities may be renamed.
        """
        assert self.search
        state_id = self.search.find(pack_row(self.compiled.layout, states[0]))
        if state_id is None:
            return None
        suffix = [self.row(state) for state in states[1:]]
        prefix = [row.tobytes() for row in self.search.path(state_id)]
        return self._replay(prefix + suffix)

    def _replay(self, rows: list[bytes]) -> Trace:
        return replay_rows(self.instance, self.compiled.layout, rows, self.row)

    # queries of the stored states

    def row(self, state: State) -> bytes:
        """The canonical packed row of a state."""
        assert self.search
        return self.search.canonical(pack_row(self.compiled.layout, state)).tobytes()

    def last_row(self, state_id: int) -> NDArray[np.uint64]:
        """The row of the state with this id, which is the last state of `trace(state_id)`."""
        assert self.search
        return self.search.row(state_id)

    def states(self) -> Iterator[State]:
        """Every stored state; none if a limit was hit before the search began."""
        for block in self.search.states() if self.search else ():
            for row in block:
                yield unpack_row(self.compiled.layout, row)

    def count_canonical(self, rows: NDArray[np.uint64]) -> int:
        """The number of distinct canonical forms of these rows."""
        search = MemorySearch(self._make_kernel(), Limits())
        try:
            return len({row.tobytes() for row in search.canonical(rows)})
        finally:
            search.close()

    def true_somewhere(self, conditions: list[Expr]) -> set[Expr]:
        """The conditions that are true in some stored state."""
        assert self.search
        return vacuous.find_satisfied(self.search, self.program, self.compiled.layout, conditions)

    def true_antecedents(self) -> int:
        """Returns a mask with bit i set if the premise `antecedents[i]` is true in a stored
        state."""
        assert self.search
        mask = 0
        offset = 0
        for i, word in enumerate(split_into_words(self.antecedents)):
            # Each group of premises has a compiled function, which gives a bit for each. `sweep`
            # runs it on the stored states, and returns those of the wanted bits that some state
            # sets.
            function = self.compiled.addresses[f"antecedents{i}"]
            mask |= self.search.sweep(function, (1 << len(word)) - 1) << offset
            offset += len(word)
        return mask

    def needs_stuttering_steps(self, depth: int | None) -> bool:
        """Could the stuttering steps that `--reduce` has dropped change the verdict?

        A reduction that drops them is called *inexact*. Such a step may violate a step property,
        which the compiled function "idle" tests. And a state that has one is not a deadlock, so the
        search has reported none, and this looks for states that may be one.

        depth: the last level in which to look for deadlocks.
        """
        assert self.search
        addresses = self.compiled.addresses
        all_step_bits = (1 << len(step_bits(self.program))) - 1
        if "idle" in addresses and self.search.sweep(addresses["idle"], all_step_bits):
            return True
        if not self.inexact_deadlocks:
            return False
        expand = addresses["expand"]
        if self.instance.has_faults:
            own = tuple(action for action in self.program.actions if action.is_own)
            program = strip_program(self.program, self.compiled.layout, actions=own)
            program = replace(program, bound=self.program.bound)
            expand = self.compile_further(program, self.compiled.layout).addresses["expand"]
        return self.search.has_deadlock(expand, addresses["terminal"], depth)
