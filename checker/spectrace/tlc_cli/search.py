"""The model checking of `spectrace tlc`: runs our search, and writes what TLC would, in order.

The search is that of `spectrace check`. The spec's own output, as from `Print`, is *held*
(`session.held`) at first, because TLC prints its count of the initial states before the output of
any step.

Our search ends at the first violation, so `-continue` takes several. If the violation came early,
another pass lists all violations among the first LISTED_STATES states. That pass uses machine code
(violations.py) or the reference evaluator. Then the violated property is dropped and the search is
repeated, until none fails. Beyond the listed states, each property thus shows at most one
violation, and a message says so.
"""

from __future__ import annotations

import time
from contextlib import suppress
from pathlib import Path
from typing import cast

from spectrace.core.base.deadline import enforce_deadline
from spectrace.core.base.errors import AssumptionFails, UsageError
from spectrace.core.base.exits import Exit, StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.stops import format_bugs
from spectrace.core.checking.auditing.budget import Budget
from spectrace.core.checking.interface import make_report
from spectrace.core.checking.options import SearchOptions, loading_within, shorten_limits
from spectrace.core.checking.scheduler import DIED
from spectrace.core.checking.search import check_model
from spectrace.core.checking.tla.loader import UNRECORDED_DATA
from spectrace.core.checking.tla.model import TlaModel
from spectrace.core.checking.tla.search import TRIAL_SECONDS, CpuMeter
from spectrace.core.engines.python import tla as reference
from spectrace.core.engines.results import Progress, Result, Verdict
from spectrace.core.report.tla.check import TlaReport
from spectrace.core.system.cores import choose_threads
from spectrace.core.tla.effects import DRAWS
from spectrace.core.tla.replay import Behaviour, Failure, FailureKind, Inspector
from spectrace.core.tla.semantics.evaluator import Evaluator, Step
from spectrace.core.tla.semantics.model import Formula
from spectrace.tlc_cli.failures import Status, is_initial, make_error
from spectrace.tlc_cli.messages import Code, format_duration, format_now
from spectrace.tlc_cli.session import Session

# Whole states are compared, so the probability is exact.
SUCCESS = """\
Model checking completed. No error has been found.
  Estimates of the probability that TLC did not check all reachable states
  because two distinct states had the same fingerprint:
  calculated (optimistic):  val = 0.0"""
CONTINUED = "Model checking completed. It has found the violations above."
NOT_ALL_SHOWN = "Further states may violate the same properties. They are not shown."
UNSAVED = "With -continue, no checkpoints are made after the first violation."
MIN_ADVISED_SECONDS = 0.5  # of a search whose speed is worth a warning
LISTED_STATES = 100_000  # -continue shows each violation among these


class Search:
    """One run of model checking, from loading the model to TLC's final counts.

    The `session` has the command line (`settings`), the opened model with its evaluator, and the
    `writer` of TLC's messages. The spec's output collects in `session.held` while that is a list,
    and is written without waiting while it is None.
    """

    def __init__(self, session: Session) -> None:
        self.session = session
        self.settings = settings = session.settings
        self.writer = session.writer
        self._coverage = self._dump = None
        if settings.coverage_minutes is not None:
            from spectrace.tlc_cli.coverage import Coverage

            self._coverage = Coverage(session)
        if settings.dump:
            from spectrace.tlc_cli.dump import create_dump

            self._dump = create_dump(settings.dump, settings.metadir)
        self.options = SearchOptions(
            session.limits,
            deadlock=settings.deadlock,
            threads=settings.workers or choose_threads(session.limits.max_memory),
            all_cores=settings.workers is None,
            save=self._choose_checkpoint_folder(),
            resume=settings.recover,
            disk=True,
            disk_parent=settings.metadir,
            audit=Budget(),
            tries_interpreter=True,
            checks_algorithms=False,
            early_liveness=settings.early_liveness,
            progress=self._report_progress,
            on_actions=self._coverage.update if self._coverage else None,
        )
        if settings.depth_first:
            self.options = replace(self.options, depth_first=True, threads=1)
        self._started = time.monotonic()
        self._has_counted_initial = False
        self._has_continued = False  # has -continue gone on after a violation?
        self._progress: Progress | None = None  # the latest report of the search

    def run(self) -> int:
        """Loads, searches and reports. Returns the exit code, and raises as `check` does."""
        session = self.session
        threads = self.options.threads
        workers = f"{threads} worker{'' if threads == 1 else 's'}"
        text = f"Running breadth-first search Model-Checking with seed {session.seed}"
        self.writer.write(Code.MODE_SEARCH, f"{text} with {workers}.")
        with loading_within(session.limits, session.end):
            model = session.load_for_search(self.options)
        model.opened.check_constant_conditions()
        if UNRECORDED_DATA in model.opened.model.warnings:
            self.writer.write_warning(UNRECORDED_DATA, is_urgent=True)
        if self.settings.continues and (self.options.save or self.options.resume):
            self.writer.write_warning(UNSAVED, is_urgent=True)
        if self.settings.recover:
            text = f"Starting recovery from checkpoint {self.settings.recover}"
            self.writer.write(Code.RECOVERY_START, text)
        else:
            self.writer.write(Code.COMPUTING_INITIAL, "Computing initial states...")
        session.held = []
        pristine = session.evaluator.copy()
        try:
            result, report = self._search(model)
            if self.settings.continues and _can_continue(report):
                result, report = self._continue(model, pristine, result, report)
        except AssumptionFails as error:
            # The configuration's `_PERIODIC` formula is evaluated after a report of progress, and
            # fails like an assumption.
            if self._progress is None:
                raise
            return self._conclude_periodic(error, self._progress)
        for warning in result.warnings:
            if warning.startswith(DIED):
                self.writer.write_warning(warning)
        return self._conclude(result, report)

    def _search(self, model: TlaModel) -> tuple[Result, TlaReport]:
        """Runs one search, and writes the count of initial states if that is still due.

        If the search cannot be saved, it is run without checkpoints.
        """
        try:
            result = check_model(model, self.options, self.session.end)
        except UsageError as error:
            if self.options.save is None:
                raise
            self.writer.write_warning(f"No checkpoints are made: {error.text}")
            self.options = replace(self.options, save=None)
            return self._search(model)
        if self.session.result is None:  # it keeps that of the first search
            self.session.result = result
        report = cast(TlaReport, make_report(result))
        if not (report.failure and is_initial(report.failure, report.model)):
            self._write_initial()
        # After a failure or a complete search, there is nothing to resume. EFFECTS means that the
        # search is complete, but a temporal property depends on an operator such as `TLCGet`.
        if self.options.save and (report.failure or result.stopped_by in (None, StopCause.EFFECTS)):
            self._remove_checkpoint(Path(self.options.save))
        return result, report

    # ── -continue ──

    def _continue(
        self, model: TlaModel, pristine: Evaluator, result: Result, report: TlaReport
    ) -> tuple[Result, TlaReport]:
        """Shows the violations, and returns the search without the violated properties.

        The listing pass comes first, if the first search was small. Then each round drops one
        violated property, shows its violation unless the listing has, and searches again.

        pristine: a copy of the evaluator from before the first search, for the listing pass.
        """
        session = self.session
        self._has_continued = True
        self.options = replace(self.options, save=None, resume=None, purpose="-continue")
        shown: set[str] = set()  # the names of the properties whose violations were listed
        has_all = False  # has the listing covered all states?
        if result.distinct_states <= LISTED_STATES:
            session.held = None  # drops the held output, which the listing prints again
            try:
                has_all = self._show_violations(pristine, shown)
            except KeyboardInterrupt:
                if report.failure and not shown:
                    session.write_failure(report.failure)
                raise
        while _can_continue(report):
            failure = report.failure
            assert failure and failure.formula
            if failure.formula.name not in shown:
                session.write_failure(failure)
            model = model.drop_safety(failure.formula.name)
            session.opened = model.opened
            session.set_quiet(has_all)  # the listing has printed all of the spec's output
            result, report = self._search(model)
        if not has_all:
            self.writer.write(Code.GENERAL, NOT_ALL_SHOWN)
        elif result.verdict is Verdict.HOLDS:
            # The postconditions hold, but the quiet search has not printed their output. None
            # stands for no failure.
            session.check_postconditions(None)
        return result, report

    def _show_violations(self, evaluator: Evaluator, shown: set[str]) -> bool:
        """Shows the violations in the first states, and adds their names to `shown`.

        Returns whether those states were all, so that there are no further violations.
        """
        failures, stopped_by = self._list_violations(evaluator)
        for failure in failures:
            assert failure.formula
            shown.add(failure.formula.name)
            self.session.write_failure(failure)
        if stopped_by == StopCause.INTERRUPT:
            raise KeyboardInterrupt
        return stopped_by in (None, StopCause.EXIT)

    def _list_violations(self, evaluator: Evaluator) -> tuple[list[Failure], str | None]:
        """Returns the violations for `-continue`, and the limit that has ended their search, if
        any.

        Machine code is used if the model is repeatable (it depends on neither chance nor the
        registers of `TLCSet`), takes the interpreter too long, and can be compiled. Otherwise the
        interpreter runs, and a warning names the operator to blame if that is slow.
        """
        inspector = Inspector(evaluator.model, evaluator)
        if inspector.is_repeatable() and not self._ends_soon(evaluator.copy(quiet=True)):
            from spectrace.tlc_cli.violations import NotCompilable, list_violations

            limits = shorten_limits(self.session.limits, self.session.end)
            limits = replace(limits, max_states=LISTED_STATES)
            with suppress(NotCompilable):
                return list_violations(evaluator, limits, self.options.depth_first)
        effect = inspector.name_effect((*DRAWS, "TLCGet")) or inspector.name_effect()
        with self.writer.warn_if_slow(f"-continue with {effect}" if effect else "-continue"):
            return self._list_with_reference(evaluator)

    def _ends_soon(self, evaluator: Evaluator) -> bool:
        """Does the interpreter finish the pass in a short trial, which saves compiling?"""
        with CpuMeter(TRIAL_SECONDS, evaluator.statistics).running():
            stopped_by = self._list_with_reference(evaluator)[1]
        if stopped_by == StopCause.INTERRUPT:
            raise KeyboardInterrupt
        return stopped_by != StopCause.WORK  # WORK means that the meter has ended the trial

    def _list_with_reference(self, evaluator: Evaluator) -> tuple[list[Failure], str | None]:
        failures: list[Failure] = []

        def add(kind: str, formula: Formula, trace: list[Step]) -> None:
            behaviour = Behaviour(trace[0].state, tuple(trace[1:]))
            failures.append(Failure(cast(FailureKind, kind), behaviour, formula))

        options = reference.TlaSearchOptions(
            max_states=LISTED_STATES, depth_first=self.options.depth_first, on_violation=add
        )
        with enforce_deadline(self.session.end):
            return failures, reference.search(evaluator, options).stopped_by

    # ── checkpoints ──

    def _choose_checkpoint_folder(self) -> Path | None:
        if not self.settings.checkpoint_minutes or self.settings.recover:
            return None
        parent = self.settings.metadir or Path("states")
        milliseconds = time.time_ns() // 10**6 % 1000
        return parent / f"{time.strftime('%y-%m-%d-%H-%M-%S')}.{milliseconds:03}"

    def _remove_checkpoint(self, folder: Path) -> None:
        import shutil

        shutil.rmtree(folder, ignore_errors=True)
        if self.settings.metadir is None:
            with suppress(OSError):  # it has other checkpoints
                folder.parent.rmdir()

    def _write_checkpoint(self, folder: str) -> None:
        self.writer.write(Code.CHECKPOINT_START, f"Checkpointing of run {folder}")
        self.writer.write(Code.CHECKPOINT_END, f"Checkpointing completed at ({format_now()})")

    # ── messages ──

    def _write_initial(self) -> None:
        statistics = self.session.evaluator.statistics
        if not (self._has_counted_initial or self.settings.recover):
            self.session.write_initial(statistics.initial, statistics.distinct_initial)
        self._has_counted_initial = True

    def _report_progress(self, progress: Progress) -> None:
        self._progress = progress
        statistics = self.session.evaluator.statistics
        if progress.transitions:
            self._write_initial()
            # With -continue, the output stays held as long as a listing pass may still repeat it.
            if not self.settings.continues or progress.distinct > LISTED_STATES:
                self.session.release_output()
        if self._has_counted_initial and self.session.is_progress_due():
            generated = statistics.initial + progress.transitions
            # `progress.depth` is the level being expanded, counted from 0. TLC counts from 1, and
            # names the level of the new states.
            self._write_progress(progress.depth + 2, generated, progress.distinct)

    def _write_progress(
        self, depth: int, generated: int, distinct: int, rates: bool = True
    ) -> None:
        minutes = (time.monotonic() - self._started) / 60
        counts = [f"{generated:,} states generated", f"{distinct:,} distinct states found"]
        if rates:
            counts[0] += f" ({int(generated / minutes):,} s/min)"
            counts[1] += f" ({int(distinct / minutes):,} ds/min)"
        counts.append(f"{self.session.evaluator.statistics.queue:,} states left on queue")
        text = f"Progress({depth}) at {format_now()}: {', '.join(counts)}."
        self.writer.write(Code.PROGRESS, text)

    def _conclude(self, result: Result, report: TlaReport) -> int:
        """Writes all that follows a search, from verdict to counts. Returns the exit code."""
        self.session.release_output()
        writer = self.writer
        failure = report.failure
        has_temporal = bool(report.model.temporal_properties) and result.stopped_by is None
        # `bad_prefix` is a finite behaviour that already violates the temporal property. TLC finds
        # that during its search, so there are no messages about checking temporal properties.
        if failure and failure.bad_prefix:
            failure = replace(failure, behaviour=failure.bad_prefix)
            has_temporal = False
        generated = result.generated_states or 0
        distinct = result.distinct_states
        depth = result.depth + 1 if distinct else 0
        if has_temporal:
            self._write_progress(depth, generated, distinct, rates=False)
            space = f"the complete state space with {distinct} total distinct states"
            text = f"Checking temporal properties for {space} at ({format_now()})"
            writer.write(Code.CHECKING_TEMPORAL, text)
        for caveat in report.caveats:
            writer.write_warning(caveat)
        if result.advice and result.cpu_seconds > MIN_ADVISED_SECONDS:
            writer.write_warning(result.advice)
        status = self._write_findings(result, failure)
        if has_temporal:
            seconds = max(0, time.monotonic() - self._started - sum(result.seconds.values()))
            duration = format_duration(seconds)  # all but compiling and searching
            text = f"Finished checking temporal properties in {duration} at {format_now()}"
            writer.write(Code.TEMPORAL_CHECKED, text)
        if bugs := format_bugs(result.internal_errors):
            text = f"The result is `{result.verdict}`, but: {'; '.join(bugs)}"
            writer.write(*make_error(Code.GENERAL, text))
            status = Exit.BUG
        elif result.verdict is Verdict.HOLDS and self._has_continued:
            writer.write(Code.GENERAL, CONTINUED)
        elif result.verdict is Verdict.HOLDS and not self.session.list_escalated():
            self.session.verdict = "holds"
            writer.write(Code.SUCCESS, SUCCESS)
        if self._dump:
            from spectrace.tlc_cli.dump import write_dump

            write_dump(self._dump, report, self.settings, writer)
        # No counts follow a violation in an initial state, but they do follow an evaluation error.
        if failure and is_initial(failure, report.model) and status != Status.EVALUATION:
            return status
        if self._coverage:
            self._coverage.finish(report)
        self._write_counts(depth, generated, distinct)
        return status

    def _conclude_periodic(self, error: AssumptionFails, progress: Progress) -> int:
        status = self.session.write_outcome(self.session.describe_exception(error))
        generated = self.session.evaluator.statistics.initial + progress.transitions
        self._write_counts(progress.depth + 2, generated, progress.distinct)
        return status

    def _write_counts(self, depth: int, generated: int, distinct: int) -> None:
        writer = self.writer
        statistics = self.session.evaluator.statistics
        if writer.tool:
            self._write_progress(depth, generated, distinct)
        counts = f"{generated} states generated, {distinct} distinct states found"
        writer.write(Code.COUNTS, f"{counts}, {statistics.queue} states left on queue.")
        writer.write(Code.DEPTH, f"The depth of the complete state graph search is {depth}.")

    def _write_findings(self, result: Result, failure: Failure | None) -> int:
        """Writes the failure or the limit that has ended the search, and returns the exit code."""
        session = self.session
        status: int = Status.SUCCESS
        if result.stopped_by == StopCause.EFFECTS:
            session.verdict = "unknown"  # a warning will name the properties
        # EVENT means that a failure has ended the search, which is written below.
        elif result.stopped_by not in (None, StopCause.EVENT):
            status = self._write_stop(result)
        # Has the search counted the predicates of the configuration's `_POSSIBLE`? If not,
        # `check_postconditions` does not report that one of them was never true.
        has_counts = result.engine == "python"
        if failure:
            status = session.write_failure(failure)
            if failure.kind not in ("error", "postcondition"):
                session.check_postconditions(failure, has_counts)  # the exit code stays
        elif result.stopped_by == StopCause.TIME:
            status = session.check_postconditions(None, has_counts)
        elif result.verdict is not Verdict.HOLDS and result.stopped_by in (None, StopCause.EVENT):
            status = session.write_stop("an error", result.message)
        return status

    def _write_stop(self, result: Result) -> int:
        assert result.stopped_by
        folder = result.saved_in
        if folder is None:
            return self.session.write_stop(result.stopped_by, result.message)
        self._write_checkpoint(folder)
        found = f"It has found a failure ({result.property}). " if result.property else ""
        return self.session.write_stop(result.stopped_by, f"{found}-recover {folder} continues it.")


def _can_continue(report: TlaReport) -> bool:
    return report.failure is not None and report.failure.kind in ("invariant", "action_property")
