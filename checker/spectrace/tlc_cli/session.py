"""What a search and a simulation of `spectrace tlc` share: loading, output, and reporting the end.

search.py and simulation.py each work with one `Session`. It loads the model with TLC's messages,
and keeps the spec's own output (from `Print`) in the right order among those. At the end it writes
the failure, or why the run was cut short. It also warns of omissions, the parts of the spec or of
its states that were not checked, unless the configuration declares them as intended.

The spec's output goes from `_print` into `_batch`, which is flushed before each of TLC's messages.
At the start of a run, callers set `held` to a list, which collects the output instead until
`release_output`: TLC prints its count of the initial states before the output of any step.

An `Outcome` is an exit code with the messages that explain it. `writer.tool` is TLC's `-tool` mode,
whose messages are for programs, and SANY is TLC's parser. Within `rehearse`, expressions are
evaluated again without printing, writing files, or lasting changes to the registers of `TLCSet`.
"""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from spectrace.core.base.arguments import choose_seed
from spectrace.core.base.errors import SpecErrors, UsageError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.limits import Limits
from spectrace.core.base.not_checked import (
    Cause,
    DeclaredIn,
    NotChecked,
    Unchecked,
    Weight,
    format_declarations,
    format_not_checked,
    mark_intended,
)
from spectrace.core.checking.options import find_end
from spectrace.core.checking.tla.loader import TlaLoader
from spectrace.core.checking.tla.search import check_postconditions
from spectrace.core.engines.results import Result
from spectrace.core.engines.vacuity import NO_PROPERTY
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.models.loading.tla_options import LoadOptions, find_tla_options
from spectrace.core.report.account import NOT_IN_WALKS, USE_CHECK
from spectrace.core.report.text.verdicts import name_stop_cause
from spectrace.core.report.tla.account import describe_lost_update
from spectrace.core.tla.algorithms.loading import CHOICES
from spectrace.core.tla.replay import Failure, rehearse
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Model
from spectrace.tlc_cli import failures
from spectrace.tlc_cli.failures import Outcome, Status
from spectrace.tlc_cli.flags import EXTENDED_STATISTICS, Settings
from spectrace.tlc_cli.layout import wrap_values
from spectrace.tlc_cli.messages import Code, MessageWriter, format_now
from spectrace.tlc_cli.sany import render_parsing
from spectrace.tlc_cli.traces import TracePrinter

INTERRUPTED = 130
LOST_UPDATES = (Code.UNCHANGED_CHANGED, Code.MISSING_KEY)
PLANNED_STOPS = (StopCause.TIME, StopCause.EXIT)  # TLC ends with 0 after these
FIRST_PROGRESS_SECONDS = 3
BATCH_LINES = 1000  # of the spec's output. The first so many are written one by one.


class Session(TlaLoader):
    """One run. As a loader, it writes what TLC does until it checks the assumptions.

    print_line: gets the output of the spec.
    """

    def __init__(
        self, settings: Settings, writer: MessageWriter, print_line: Callable[[str], None]
    ) -> None:
        self.settings = settings
        self.writer = writer
        self.limits = Limits(max_memory=_limit_memory(settings), time_limit=settings.time_limit)
        self.end = find_end(self.limits)
        self.opened: OpenModel | None = None
        self.result: Result | None = None
        """The result of the first search, or of the simulation."""
        self.verdict = "error"
        """The verdict for callers of the library. It stays "error" if the run reaches no other."""
        self.seed = choose_seed(settings.seed)
        self.configuration: dict[str, Any] = {"seed": str(self.seed)}
        """What `TLCGet("config")` says of the command line."""
        self.held: list[str] | None = None
        """The output of the spec that waits for the message on the initial states."""
        self._omissions: list[NotChecked] = []  # in addition to `result.not_checked`
        self._has_checked_postconditions = False
        self._print_line = print_line
        self._printed = 0  # the number of lines that the spec has printed
        self._batch: list[str] = []
        self._flushing = threading.Lock()
        # Each message first flushes the spec's output, which keeps the two in order.
        self._emit = writer.emit
        writer.emit = self._emit_message
        self._next_progress = time.monotonic() + FIRST_PROGRESS_SECONDS
        folders = [Path(), *settings.library]
        paths = (folder / settings.module for folder in folders)
        module = next(filter(os.path.isfile, paths), settings.module)
        options = find_tla_options(module, LoadOptions(config=settings.config, library=folders))
        assert options
        super().__init__(
            replace(
                options,
                allow_writes=True,
                writes_below=() if settings.writes_anywhere else (Path(), module.parent),
                pluscal=settings.pluscal,
                tlc_actions=True,
                assumes_instances=False,
                on_print=self._print,
                invariants=tuple(settings.invariants),
                postconditions=tuple(settings.postconditions),
            )
        )

    @property
    def evaluator(self) -> Evaluator:
        assert self.opened
        return self.opened.evaluator

    # ── loading ──

    def open_model(self, **settings: Any) -> OpenModel:
        writer = self.writer
        if writer.tool:
            writer.write(Code.SANY_START, "Starting SANY...")
        try:
            self.opened = opened = super().open_model(**{"seed": self.seed, **settings})
            writer.emit(render_parsing(opened.model.sources))
        except SpecErrors as error:
            if failures.is_in_module(error.diagnostics[0]):
                writer.emit(render_parsing([], error.diagnostics))
            raise
        finally:
            if writer.tool:
                writer.write(Code.SANY_END, "SANY finished.")
            writer.write(Code.STARTING, f"Starting... ({format_now()})")
        # These are the Java properties of `-Dname=value`, which the spec reads with `TLCGet`.
        opened.evaluator.context.registers.update(self.settings.properties)
        opened.evaluator.statistics.configuration = self.configuration
        self._write_warnings(opened.model)
        if self.settings.properties.get(EXTENDED_STATISTICS, "").lower() == "true":
            writer.write_warning(f"{EXTENDED_STATISTICS}: these statistics are not collected")
        if self.settings.mode != "bfs" and opened.model.initial_properties:
            # Smoke tests rely on this: they begin in random states, and check a refinement.
            reason = "a simulation does not check what it says of the first state"
            self._omissions += [
                NotChecked(
                    Unchecked.PROPERTY,
                    each.name,
                    reason,
                    USE_CHECK,
                    Weight.GAP,
                    Cause.UNSUPPORTED,
                    each.location.place,
                )
                for each in opened.model.initial_properties
            ]
            opened.model = opened.evaluator.model = replace(opened.model, initial_properties=())
        return opened

    def _write_warnings(self, model: Model) -> None:
        """Writes the loader's warnings.

        Even -nowarning does not hide that the verdict may not be on the PlusCal algorithm.
        """
        for algorithm in model.algorithms:
            if algorithm.added_fairness and model.temporal_properties:
                text = (
                    f"{algorithm.location.place}: the translation has fairness that the PlusCal "
                    f"algorithm lacks; unless it was made with {algorithm.added_fairness}, it is "
                    "stale: use `spectrace tlc --translate`"
                )
                self.writer.write_warning(text, is_urgent=True)
        entries = mark_intended(model.omissions, model.intended)
        suppressed = set(self.settings.suppressed)
        unwanted = {x.warning for x in entries if x.is_excused or suppressed.intersection(x.codes)}
        for warning in (each for each in model.warnings if each not in unwanted):
            text = warning.replace(CHOICES, f"{CHOICES}, or use `spectrace tlc --translate`")
            self.writer.write_warning(text, is_urgent=warning in model.urgent_warnings)

    def describe_exception(self, error: Exception) -> Outcome:
        """Returns TLC's exit code and messages for an exception, such as an error in loading."""
        if isinstance(error, SpecErrors):
            if not failures.is_in_module(error.diagnostics[0]):
                return failures.describe_configuration(error.diagnostics[0])
            message = failures.make_error(
                Code.PARSING_FAILED, "Parsing or semantic analysis failed."
            )
            return Outcome(Status.MODULE, [message])
        outcome = failures.describe_exception(error)
        module = self.options.module
        has_config = os.path.exists(self.options.config or module.with_suffix(".cfg"))
        if isinstance(error, UsageError) and has_config and not os.path.isfile(module):
            return outcome._replace(exit=Status.MODULE)
        return outcome

    # ── output ──

    def _print(self, line: str) -> None:
        line = wrap_values(line, self.settings.width)
        self._printed += 1
        (self._batch if self.held is None else self.held).append(line)
        if self._printed < BATCH_LINES or len(self._batch) >= BATCH_LINES:
            self.flush_output()

    def flush_output(self) -> None:
        with self._flushing:  # other threads may be adding lines
            if lines := self._batch[:]:
                del self._batch[: len(lines)]
                self._print_line("\n".join(lines))

    def _emit_message(self, text: str) -> None:
        self.flush_output()
        self._emit(text)

    def set_quiet(self, quiet: bool) -> None:
        """Switches the spec's output and its writing of files off, or on again."""
        context = self.evaluator.context
        context.options = replace(context.options, quiet=quiet)

    def release_output(self) -> None:
        """Writes the output that was held, and stops holding it."""
        self._batch += self.held or []
        self.held = None
        self.flush_output()

    def write_initial(self, generated: int, distinct: int) -> None:
        plural = "" if generated == 1 else "s"
        code = Code.INITIAL_DISTINCT
        counts = f"{distinct} distinct state{plural} generated"
        if generated != distinct:
            code = Code.INITIAL_WITH_DUPLICATES
            counts = f"{generated} state{plural} generated, with {distinct} of them distinct"
        self.writer.write(code, f"Finished computing initial states: {counts} at {format_now()}.")

    def is_progress_due(self) -> bool:
        self.flush_output()
        now = time.monotonic()
        if now < self._next_progress:
            return False
        self._next_progress = now + self.settings.progress_seconds
        return True

    # ── the end ──

    def write_outcome(self, outcome: Outcome) -> int:
        self.release_output()
        for message in outcome.messages:
            self.writer.write(*message)
        return outcome.exit

    def write_failure(self, failure: Failure) -> int:
        """Reports a failure, writes the files of `-dumpTrace`, and returns the exit code."""
        self.verdict = "spec_fault" if failure.error else "violated"
        if failure.kind == "deadlock":
            self.verdict = "deadlock"
        with rehearse(self.evaluator):
            printer = TracePrinter(self.evaluator, self.settings)
            outcome = failures.describe_failure(failure, printer)
        status = self.write_outcome(outcome)
        is_lasso = failure.kind == "temporal_property" and not failure.bad_prefix
        if is_lasso and not self.evaluator.model.fairness:
            text = "The spec has no fairness conditions, so it may stop in any state."
            self.writer.write_warning(text, code=Code.NO_FAIRNESS)
        if failure.behaviour and self.settings.trace_files:
            from spectrace.tlc_cli.trace_files import write_trace_files

            with rehearse(self.evaluator):
                write_trace_files(failure.behaviour, printer, self.writer)
        return status

    def write_stop(self, cause: str, remark: str = "") -> int:
        """Says that the run was cut short, and returns the exit code.

        `cause` is a `StopCause`, or words such as "an error". `remark` becomes a second line.
        """
        self.release_output()
        if self.verdict == "error":
            self.verdict = "unknown"
        text = f"The run was cut short by {name_stop_cause(cause)}, and is not exhaustive."
        text += f"\n{remark}" if remark else ""
        if self.verdict == "unknown" and cause in PLANNED_STOPS:
            reason = f"beyond {name_stop_cause(cause)}"
            entry = NotChecked(
                Unchecked.STATES, "states", reason, "let it finish", Weight.GAP, Cause.LIMIT
            )
            self._omissions.append(replace(entry, declare_as=(f"states {reason}",)))
        if cause in (*PLANNED_STOPS, StopCause.INTERRUPT):
            self.writer.write(Code.GENERAL, text)
            return INTERRUPTED if cause == StopCause.INTERRUPT else Status.SUCCESS
        self.writer.write_error(Code.GENERAL, text)
        return Status.ERROR

    def list_omissions(self) -> list[NotChecked]:
        """Returns what was not checked, with the entries marked that the configuration intends."""
        model = self.opened.model if self.opened else None
        entries = self.result.not_checked if self.result is not None else []
        if model and self._has_checked_postconditions:
            # The result of a simulation lists the postconditions as unchecked, but this session has
            # evaluated them afterwards.
            names = {each.name for each in model.postconditions}
            entries = [x for x in entries if x.subject not in names or x.reason != NOT_IN_WALKS]
        return mark_intended(
            [*entries, *self._omissions], model.intended if model else (), DeclaredIn.CONFIGURATION
        )

    def list_escalated(self) -> list[tuple[int, NotChecked]]:
        """The entries that -messagesAsErrors makes errors of, each with its code."""
        entries = [x for x in self.list_omissions() if set(x.codes).isdisjoint(LOST_UPDATES)]
        if self.opened:  # TLC counts each lost update, even in a property
            model = self.opened.model
            lost = map(describe_lost_update, model.lost_updates.list_lost())
            entries += mark_intended(list(lost), model.intended)
        entries = [x for x in entries if not x.is_excused]
        return [(code, x) for x in entries for code in x.codes if code in self.settings.escalated]

    def write_omissions(self, entries: list[NotChecked], blocking: list[NotChecked]) -> None:
        """Warns of the omissions that are not intended, unless that has been done after loading.

        blocking: those that make the run fail.
        """
        fails = bool(blocking)
        written = self.opened.model.warnings if self.opened and not fails else ()
        new = [entry for entry in entries if not (entry.is_excused or entry.warning in written)]
        if self.opened and self.opened.model.lost_updates.list_lost():
            from spectrace.tlc_cli.warnings import write_lost_updates

            write_lost_updates(self.opened.model, self.writer)
        if not fails:
            unwanted = {*LOST_UPDATES, *self.settings.suppressed}
            new = [entry for entry in new if unwanted.isdisjoint(entry.codes)]
        # Even -nowarning must not hide that a property of the user's is in doubt.
        doubted = {entry.subject for entry in new if entry.kind is Unchecked.PROPERTY}
        is_urgent = fails or bool(doubted - {NO_PROPERTY.subject})
        for line in format_not_checked(new, verbose=True):
            self.writer.write_warning(line, is_urgent)
        if fails:
            self.writer.write_warning("\n".join(format_declarations(blocking)), is_urgent)

    def check_postconditions(self, found: Failure | None, has_counts: bool = True) -> int:
        """Evaluates the postconditions after a violation, a limit or a simulation, unlike `check`.

        Writes the first that fails, and returns the exit code.

        found: the run's failure, if any. The postconditions can read its counterexample.
        has_counts: has the run counted how often each predicate of the configuration's `_POSSIBLE`
        was true? Each must have been at least once, which is checked after the other
        postconditions. Without counts, such a failure is ignored.
        """
        self.set_quiet(False)
        if found and found.behaviour and self.evaluator.model.postconditions:
            from spectrace.tlc_cli.trace_files import Counterexample

            with rehearse(self.evaluator):
                printer = TracePrinter(self.evaluator, self.settings)
                graph = Counterexample(found.behaviour, printer).graph
            self.evaluator.context.counterexample = graph
        failure = check_postconditions(self.evaluator)
        self._has_checked_postconditions = True
        if failure and failure.formula and failure.formula.is_possibility and not has_counts:
            return Status.SUCCESS
        return self.write_failure(failure) if failure else Status.SUCCESS


def _limit_memory(settings: Settings) -> int | None:
    """Returns the limit of `-Xmx`, or None if it is more than is available, which a JVM allows."""
    if settings.max_memory is None:
        return None
    from spectrace.core.system.memory import available_memory

    return settings.max_memory if settings.max_memory < available_memory() else None
