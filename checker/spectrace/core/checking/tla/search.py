"""Searches a TLA+ model: chooses the engine, and then checks what needs the whole search.

There are two engines. The reference evaluator starts at once, but is slow. Machine code is fast,
but has to be compiled. So the reference searches first, for a trial of about as long as compiling
would take, which suffices for small models. Then machine code starts again from the beginning
(native.py). A model that cannot be compiled returns to the reference. If memory runs out, the
search may be repeated with its arrays in files (../paging.py).

In the options, the engine "native" stands for all of this, "compiled" skips the trial, and "python"
uses only the reference.

A search that is given up must have no side effects. So the output of the trial is held back, and
the registers, which `TLCSet` writes, are restored before each new start.

`complete_search` comes last, for either engine. It checks the postconditions, and records what the
verdict does not cover.
"""

from __future__ import annotations

import math
import time
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from random import Random
from typing import TYPE_CHECKING, cast

from spectrace.core.base import hooks
from spectrace.core.base.deadline import enforce_limits, memory_limit
from spectrace.core.base.errors import UsageError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.base.phases import phase
from spectrace.core.checking.auditing.budget import Budget
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.paging import repeat_with_paging
from spectrace.core.checking.tla.conclusion import TlaConclusion
from spectrace.core.checking.tla.liveness import check_and_audit_liveness, check_liveness
from spectrace.core.checking.tla.vacuity import check_vacuity
from spectrace.core.engines.python import tla as reference
from spectrace.core.engines.results import Limits, Result, Verdict
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.report.tla.account import (
    format_never_enabled,
    list_narrowed_properties,
    tests_only_assumptions,
)
from spectrace.core.report.tla.trace_specs import MAX_DEEPEST, may_follow_log
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.memory import memory_in_use
from spectrace.core.tla.effects import (
    QUEUE,
    EffectRule,
    list_effects,
    list_terms,
    name_effect,
)
from spectrace.core.tla.replay import Behaviour, Failure, FailureKind, Inspector, rehearse
from spectrace.core.tla.semantics.context import Statistics
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Model

if TYPE_CHECKING:
    from spectrace.core.engines.native.searching.checkpoint import SearchFolder
    from spectrace.core.engines.native.tla.pausing import Interlude
    from spectrace.core.engines.native.tla.run import TlaExploration

ONLY_DRAWN = "only the values that were drawn are checked"
NOTHING_EXPLORED = "there is no initial state within the constraints, so nothing was explored"
NO_INITIAL_STATE = NotChecked(
    Unchecked.STATES,
    "states",
    NOTHING_EXPLORED,
    "weaken them, or correct the initial predicate",
    Weight.GAP,
    Cause.BOUND,
    warning=NOTHING_EXPLORED,
    declare_as=("no initial state",),
)
TRIAL_SECONDS = 0.25  # of CPU time for the reference search: about what compiling costs at least
TRIAL_TERMS = 8_000  # a model with more terms takes longer to compile, and gets a longer trial
TRIAL_STATES = 5  # the first states are slow, as the evaluator prepares each term at its first use
TRIAL_SHARE = 1 / 16  # of the trial's time, for measuring the speed of the states after these
PENDING_FACTOR = 2  # a cautious guess of the states to come, for each that waits to be expanded
TRIAL_OVERRUN = 2  # the clock ends a trial after this many times its allowed time
# The memory that a trial may take, by its allowed time. The process would keep what it has taken.
TRIAL_BYTES_PER_SECOND = 1 << 27
MEASURING_SECONDS = 0.005  # between two readings of the memory


class CpuMeter(Meter):
    """Ends a trial search as soon as its known states would take more than some CPU time.

    The evaluator calls `spend` on the running `Meter` as it works. An ordinary one counts units of
    work, which differ too much in their cost for this purpose, so this one reads the clock instead.
    It also ends a search whose states take too much memory.
    """

    def __init__(self, seconds: float, statistics: Statistics) -> None:
        super().__init__(math.inf)
        self._seconds = seconds
        self._statistics = statistics
        self._started = time.thread_time()
        # The seconds used and the states expanded when TRIAL_STATES were first reached.
        self._warm_up: tuple[float, int] | None = None
        self._max_memory = memory_in_use() + TRIAL_BYTES_PER_SECOND * seconds
        self._measured_at = 0.0  # the seconds at which the memory was last read

    def spend(self, units: int) -> None:
        seconds = time.thread_time() - self._started
        if seconds + self._estimate_rest(seconds) > self._seconds:
            raise WorkLimitExceeded
        if seconds > self._measured_at + MEASURING_SECONDS:
            self._measured_at = seconds
            if memory_in_use() > self._max_memory:
                raise WorkLimitExceeded

    def _estimate_rest(self, seconds: float) -> float:
        """Estimates the seconds for the states to come, from the speed after the first few.

        `seconds` have been used so far. Returns 0 while too little has been measured to tell.
        """
        waiting = self._statistics.queue
        expanded = self._statistics.distinct - waiting
        if not expanded:  # expanding a state takes longer than finding an initial one
            return PENDING_FACTOR * seconds if waiting > TRIAL_STATES else 0
        if self._warm_up is None and expanded >= TRIAL_STATES:
            self._warm_up = seconds, expanded
        first_seconds, first_states = self._warm_up or (seconds, expanded)
        if seconds - first_seconds < TRIAL_SHARE * self._seconds or expanded == first_states:
            return 0
        return PENDING_FACTOR * waiting * (seconds - first_seconds) / (expanded - first_states)


class ModelSearch:
    """One check of a model whose assumptions hold. `end` is its deadline."""

    def __init__(
        self,
        opened: OpenModel,
        options: SearchOptions,
        end: float | None,
        interlude: Interlude | None = None,
    ) -> None:
        self.opened = opened
        self._interlude = interlude
        self.model = opened.model
        self.evaluator = opened.evaluator
        self.inspector = Inspector(self.model, self.evaluator)
        self.options = options
        self.end = end
        # Does the check need all states at once, so that the engine's own search on disk is not
        # enough? Then running out of memory is a reason to repeat it with paging.
        self._needs_all_states = bool(self.model.temporal_properties)
        # The folder of a search on disk that has still run out of memory. Paging resumes from it.
        self._overflowed: SearchFolder | None = None

    def run(self) -> TlaConclusion:
        """Searches the model, again in files if memory runs out.

        Raises UsageError or AuditError.
        """
        context = self.evaluator.context
        context.first_registers = registers = dict(context.registers)

        def repeat(options: SearchOptions) -> TlaConclusion:
            context.registers = dict(registers)
            resume = self._overflowed.path if self._overflowed else options.resume
            options = replace(options, engine="compiled", resume=resume)
            return ModelSearch(self.opened, options, self.end).run()

        first = self._run_once()
        if self._may_write:
            return first
        return repeat_with_paging(first, repeat, self.options, self._needs_all_states)

    def _run_once(self) -> TlaConclusion:
        """Runs the trial, then machine code if needed, and the reference if that cannot be used."""
        if self.model.init is None:  # the model has only assumptions
            return TlaConclusion(Result(Verdict.HOLDS, generated_states=0, engine="python"))
        options = self.options
        is_local = options.engine == "python" or options.depth_first
        if options.ray and (is_local or not isinstance(options.disk, bool)):
            raise UsageError(
                "--ray cannot be combined with --depth-first, --disk or --engine python"
            )
        if self._may_try_reference() and (conclusion := self._try_reference()):
            return conclusion
        text = "\n".join(self.model.texts)
        from spectrace.core.checking.saving import open_folders

        # These are the folders for checkpoints and for spilling to disk, as far as they are wanted.
        folders = open_folders(self.model.name, text, self._describe, self._list_code, options)
        if options.engine == "python":
            return self._search_with_reference(self.end)
        with phase("load"):  # NumPy and LLVM
            from spectrace.core.checking.tla.native import NativeModelSearch, NotCompilable

        context = self.evaluator.context
        registers = dict(context.registers)
        # A temporal property may read the length of the queue with `TLCGet`, which only the
        # reference search records for each state (recorded.py). `plain` is the model without the
        # side effects whose values are known beforehand.
        temporal = list_effects(list_terms(*EffectRule(self.model).plain.temporal_properties))
        try:
            if QUEUE in map(name_effect, temporal) and not self._is_saved:
                raise NotCompilable(f"a temporal property reads `{QUEUE}`")
            native = NativeModelSearch(self.inspector, options, self.end)
            with self._open_exploration() as exploration:
                exploration.interlude = self._interlude
                conclusion = native.run(exploration, *folders)
            self._overflowed = native.overflowed
            self._needs_all_states = native.needs_paging
            return conclusion
        except NotCompilable as error:
            obstacle = str(error)
        # The model cannot be compiled. Undo what the attempt has changed, and use the reference.
        self._needs_all_states = False  # the states of Python cannot be paged
        if self._is_saved:
            raise UsageError(f"this search cannot be saved: {obstacle}")
        context.registers = registers
        context.exit_requested = False
        # Restart the spec's clock, or a constraint on the search's duration may cut every state.
        context.statistics.started = time.monotonic()
        conclusion = self._search_with_reference(self.end)
        slowness = f"explored without machine code, which is slower: {obstacle}"
        conclusion.result.advice = "; ".join(filter(None, [slowness, conclusion.result.advice]))
        return conclusion

    @contextmanager
    def _open_exploration(self) -> Iterator[TlaExploration]:
        from spectrace.core.checking.tla.possibilities import drop_trackers
        from spectrace.core.engines.native.tla.run import TlaExploration

        if self.options.ray is None:
            yield TlaExploration(
                drop_trackers(self.model), self.evaluator, self.model.check_deadlock
            )
            return
        with hooks.connect(self.options.ray, self.options.threads) as cluster:
            yield hooks.DistributedTlaExploration(self.opened, cluster)

    @property
    def _is_saved(self) -> bool:
        return self.options.save is not None or self.options.resume is not None

    @property
    def _may_write(self) -> bool:
        """Can the spec write files? That cannot be undone, so its search runs only once."""
        return self.opened.options.allow_writes and self.inspector.writes_files()

    def _describe(self) -> dict[str, object]:
        """Returns the settings that must be the same to resume a saved search."""
        from spectrace.core.checking.saving import join_settings

        options = self.opened.options
        settings = join_settings({"spec": self.model.name}, options.constants, self.options)
        # What TLC's command line adds to the model. Other properties only tune the run.
        settings["-inv"] = ", ".join(options.invariants) or "none"
        for name in self.model.strings:
            if name.startswith("-D"):
                settings[name] = str(self.evaluator.context.registers.get(name, "none"))
        return settings

    def _list_code(self) -> Iterator[tuple[str, str, list[int]]]:
        """Yields what must be the same in each file, as a `FileCode`. No line numbers are saved."""
        from spectrace.core.tla.language.text import strip_comments

        model = self.model
        translations = "\n".join(model.texts[len(model.sources) :])
        for source in model.sources:
            # `TLCGet("spec")` tells a spec its own line numbers.
            code = source.text if '"spec"' in source.text else strip_comments(source)
            yield source.name, code + translations, []

    # ── the reference search ──

    def _may_try_reference(self) -> bool:
        """Is a trial allowed? Folders, profiles and clusters need machine code from the start."""
        has_folder = self._is_saved or not isinstance(self.options.disk, bool)
        needs_code = has_folder or self.options.profile or self.options.ray
        return self.options.engine == "native" and not needs_code and not self._may_write

    def _try_reference(self) -> TlaConclusion | None:
        """Runs the trial. Returns its conclusion, or None if compiling would be faster."""
        context = self.evaluator.context
        settings = context.options
        registers = dict(context.registers)
        lines: list[str] = []
        context.options = replace(settings, print=lines.append)
        seconds = TRIAL_SECONDS * max(1, len(list(self.inspector.walk_terms())) / TRIAL_TERMS)
        # The meter is not enough, since one operator may take long without counting any work.
        end = min(perf_counter() + TRIAL_OVERRUN * seconds, self.end or math.inf)
        try:
            meter = CpuMeter(seconds, context.statistics)
            conclusion = self._search_with_reference(end, meter)
        finally:
            context.options = settings
        has_time = self.end is None or perf_counter() < self.end
        if conclusion.result.stopped_by in (StopCause.WORK, StopCause.TIME) and has_time:
            context.registers = registers
            context.exit_requested = False
            return None
        for line in lines:
            self.opened.print_line(line)
        return conclusion

    def _search_with_reference(
        self, end: float | None, meter: Meter | None = None
    ) -> TlaConclusion:
        """Searches with the reference evaluator, and then checks the temporal properties.

        `end` and `meter` limit only the search.
        """
        limits = self.options.limits
        settings = reference.TlaSearchOptions(
            max_states=limits.max_states,
            max_depth=limits.max_depth,
            progress=self.options.progress,
            keep_graph=bool(self.model.temporal_properties),
            depth_first=self.options.depth_first,
        )
        conclusion = TlaConclusion(Result(Verdict.UNKNOWN, generated_states=0, engine="python"))
        started = perf_counter()
        cpu_started = time.process_time()
        with conclusion.catch_limits(), enforce_limits(end, memory_limit(limits.max_memory)):
            with meter.running() if meter else nullcontext():
                found = reference.search(self.evaluator, settings)
            self._record(conclusion, found)
        stopped_by = conclusion.result.stopped_by
        is_given_up = meter and stopped_by in (StopCause.WORK, StopCause.TIME)  # for machine code
        if stopped_by not in (None, StopCause.EVENT) and not is_given_up:
            from spectrace.core.checking.tla.growth import find_growing, report_growth

            report_growth(
                conclusion.result,
                lambda: find_growing(self.model, len(found.states), found.states.__getitem__),
            )
        if conclusion.holds and may_follow_log(self.model):
            conclusion.deepest = found.list_deepest(MAX_DEEPEST)
        if conclusion.holds:
            check_and_audit_liveness(self.evaluator, found, conclusion, self.options, self.end)
            check_vacuity(self.evaluator, found.states, conclusion, self.end)
        elif conclusion.result.stopped_by == StopCause.EXIT and not self.model.symmetry:
            # A trace spec that stops itself may still reject its log by a temporal property.
            expanded = found.keep_expanded()
            check_liveness(self.evaluator, expanded, conclusion, self.options, self.end)
        budget = self.options.audit
        if conclusion.holds and self.model.symmetry and budget and self.inspector.is_repeatable():
            with conclusion.catch_limits():
                conclusion.result.omit(*audit_symmetry(self.inspector, found, budget, self.end))
        conclusion.result.seconds = {"explore": perf_counter() - started}
        conclusion.result.cpu_seconds = time.process_time() - cpu_started
        return conclusion

    def _record(self, conclusion: TlaConclusion, found: reference.TlaSearchResult) -> None:
        """Copies the counts of a reference search, and its failure if any, into the conclusion."""
        conclusion.result = conclusion.result.with_(
            verdict=Verdict.HOLDS if found.outcome == "complete" else Verdict.UNKNOWN,
            distinct_states=found.distinct,
            generated_states=found.generated,
            transitions=found.generated - found.initial_generated,
            depth=found.depth,
            cut=found.cut,
            stopped_by=found.stopped_by,
            fired={action.name: found.fired[action.name] for action in self.model.actions},
            # A limit may have left the last level incomplete.
            levels=found.levels[:-1] if found.stopped_by else found.levels,
        )
        if self.options.depth_first:
            conclusion.result = conclusion.result.with_(depth_first=True, levels=[])
        if found.outcome == "complete" and self.model.constraints:
            conclusion.result.excluded = self._count_excluded(found)
        if found.outcome in ("complete", "limit"):
            return
        trace = found.trace
        behaviour = Behaviour(trace[0].state, tuple(trace[1:])) if trace else None
        kind = cast(FailureKind, found.outcome)
        conclusion.failure = Failure(kind, behaviour, found.violated, found.error)
        conclusion.result.stopped_by = StopCause.EVENT

    def _count_excluded(self, found: reference.TlaSearchResult) -> int:
        """The number of initial states outside the constraints."""
        if found.initial_generated == len(found.initial):
            return 0
        inspector = self.inspector
        with rehearse(self.evaluator):
            return sum(not inspector.allows_state(state, 1) for state in inspector.list_initial())


def audit_symmetry(
    inspector: Inspector, found: reference.TlaSearchResult, budget: Budget, end: float | None
) -> list[NotChecked]:
    """Tests on the found states whether the declared SYMMETRY holds, within the audit's budget.

    Returns the entries for the result's list of what was not checked.
    """
    from spectrace.core.checking.tla.audit_symmetry import SymmetryAudit

    states = list(zip(found.states, found.list_levels()))
    Random(0).shuffle(states)  # the budget may not reach all, and the first are the poorest
    return SymmetryAudit(inspector, Meter(budget.units())).run(states, end)


def complete_search(
    evaluator: Evaluator, conclusion: TlaConclusion, limits: Limits, end: float | None
) -> None:
    """Checks the postconditions, and records in the conclusion what its verdict does not cover.

    The result is `exhaustive` only if no state can have been missed: through a limit, a constraint
    (`cut` steps, `excluded` initial states), a VIEW, a random operator or a doubtful SYMMETRY.
    `result.omit` adds entries to the report's list of what was not checked.
    """
    model = evaluator.model
    result = conclusion.result
    is_whole = result.stopped_by is None
    result.symmetry = model.symmetry is not None or result.reduced
    result.viewed = model.view is not None
    draws = _list_draws(model)
    result.exhaustive = is_whole and not (result.cut or result.excluded or result.viewed or draws)
    if model.skips_choices or any(entry.cause is Cause.SYMMETRY for entry in result.omissions):
        result.exhaustive = False
    if conclusion.failure is None:
        result.omit(*draws)
    if is_whole and not result.distinct_states:
        if result.excluded or not tests_only_assumptions(model):
            result.omit(NO_INITIAL_STATE)
    elif is_whole and (warning := format_never_enabled(result)):
        result.warnings.append(warning)
    has_passed = conclusion.failure is None and result.stopped_by in (None, StopCause.EXIT)
    if has_passed and model.postconditions:
        with conclusion.catch_limits(), enforce_limits(end, memory_limit(limits.max_memory)):
            conclusion.failure = check_postconditions(evaluator)
    # A temporal property that depends on a side effect cannot be checked exactly, so it must not be
    # reported to hold.
    if conclusion.holds and model.temporal_properties and EffectRule(model).obstacles:
        conclusion.stop(StopCause.EFFECTS)
    if conclusion.holds:
        # `unfair` has the temporal properties that no fair behaviour triggers. That is implied, and
        # not said again, for one that is already listed because its premise is never true.
        listed = {entry.subject for entry in result.omissions}
        result.omit(*(x for x in conclusion.unfair if x.is_gap or x.subject not in listed))
        unfair = {entry.subject for entry in conclusion.unfair if entry.is_gap}
        result.omit(
            *(x for x in list_narrowed_properties(model, result) if x.subject not in unfair)
        )


def _list_draws(model: Model) -> list[NotChecked]:
    """An entry for each random operator of a definition, unless its draws decide nothing."""
    entries: dict[str, NotChecked] = {}
    remedy = "choose with `\\E` to check them all"
    for term in EffectRule(model).list_deciding_draws():
        name, location = name_effect(term), term.location
        place = location.place if location else model.sources[0].name
        entry = NotChecked(
            Unchecked.STATES, name, ONLY_DRAWN, remedy, Weight.GAP, Cause.ASSUMED, place
        )
        title = f"{entry.title} in {(location and location.definition) or 'ASSUME'}"
        warning = f"`{name}` at {place}: {ONLY_DRAWN}"
        entries.setdefault(title, replace(entry, warning=warning, declare_as=(title,)))
    return list(entries.values())


def check_postconditions(evaluator: Evaluator) -> Failure | None:
    for formula in evaluator.model.postconditions:
        try:
            if not evaluator.holds(formula.term):
                return Failure("postcondition", formula=formula)
        except EvaluationError as error:
            return Failure("postcondition", formula=formula, error=error)
    return None
