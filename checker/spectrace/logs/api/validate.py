"""`validate`: checks a log against a spec.

This module enforces the limits of time and memory, and chooses the checker for the input:

    a record of `spectrace run`   is checked in `spectrace_impl`, through `hooks`
    an ITF file                   is a model checker's trace of states: ../spec/itf.py
    a log, with `per`             each key, such as an order, is checked by itself: per_key.py
    any other log                 is checked in one instance of the spec: ../validation/

The last two use a binding; only TLA+ can do without one. A binding may take sizes of the instance
from the log, such as the set of nodes. If the log is read while it is written (`--follow`) and
these sizes grow, the validation starts again.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import closing, suppress
from dataclasses import dataclass, replace
from math import inf
from pathlib import Path
from typing import Unpack

from spectrace.core.interface.commands import hooks
from spectrace.core.interface.errors import UsageError, arguments
from spectrace.core.interface.files import OutputKind, spec_files
from spectrace.core.interface.loading import LoadOptions, TlaKeywords, locating_errors
from spectrace.core.interface.reports import DeclaredIn, format_count, mark_intended, one_line
from spectrace.core.interface.runtime import (
    SIGINT,
    Budget,
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    handle_signal,
    memory_in_use,
    memory_limit,
    parse_budget,
    perf_counter,
)
from spectrace.logs.api.languages import ChosenSpec, Model, Sizes, choose_spec, name_of
from spectrace.logs.api.per_key import run_per_key, whole_binding
from spectrace.logs.api.validation_results import LogReport, Unfinished, Validated
from spectrace.logs.diagnosis.diagnose import Diagnose, describe_suspect, diagnose, locate_rejection
from spectrace.logs.events.binding import Binding, OrderSection
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.regex import limit_search_time
from spectrace.logs.files import otlp
from spectrace.logs.files.encodings import Encodings
from spectrace.logs.files.following import FollowedLog, is_stdin_ndjson
from spectrace.logs.files.lines import Log, json_text
from spectrace.logs.files.output import validate_output_path
from spectrace.logs.files.records import is_record
from spectrace.logs.spec.itf import ItfValidation, is_itf
from spectrace.logs.spec.keys.independence import check_sort
from spectrace.logs.spec.keys.keyed_binding import validation_of_one_key
from spectrace.logs.spec.keys.keyed_search import KeyedSearch
from spectrace.logs.spec.validation import SpecValidation
from spectrace.logs.validation.growth import describe_position
from spectrace.logs.validation.offsets import find_offsets
from spectrace.logs.validation.results import LogResult
from spectrace.logs.validation.validate import Validation

INTERRUPTED = "it was interrupted"
PROGRESS_SECONDS = 5
STOPS = KeyboardInterrupt, TimeLimitExceeded, MemoryLimitExceeded
ECHO_TIME = 0.25  # `timeout` signals a process and then its group, which is one Ctrl-C
SUSPECT_SECONDS = 2  # after a limit, to find why the suspect fails
SUSPECT_BYTES = 50 << 20


class Progress:
    """Reports on the validation at work, which it keeps for the report after a limit."""

    def __init__(self, show: Callable[[str], object] | None) -> None:
        self.show = show
        self.validation: Validation | None = None
        # Makes the report of a rejection that is certain, in case its diagnosis is stopped.
        self.rejection: Callable[[Diagnose], LogReport] | None = None
        self._shown: LogEvent | None = None
        self.postpone()

    def note_running(self, validation: Validation) -> None:
        self.validation = validation

    def postpone(self) -> None:
        self._next_report = perf_counter() + PROGRESS_SECONDS

    def show_position(self, validation: Validation) -> None:
        if self.show and perf_counter() > self._next_report:
            self.postpone()
            self.show(describe_position(validation.furthest, validation.linking))
            validation.furthest.suspect_first()
            self._show_suspect(validation)

    def show_furthest(self, validation: Validation) -> None:
        self.show_position(validation)
        self._show_suspect(validation)

    def _show_suspect(self, validation: Validation) -> None:
        event, _ = validation.find_furthest().furthest.find_shown()
        if self.show and event is not self._shown and (suspect := describe_suspect(validation)):
            self._shown = event
            hints = [f"hint: {x}" for x in validation.list_costly() if x != validation.growth]
            self.show("\n".join(map(one_line, [*suspect.lines(), *hints])))


@dataclass(frozen=True)
class ValidateOptions:
    """What `validate` is asked to check."""

    spec: ChosenSpec
    traces: list[str]  # file names; "-" is standard input
    binding: str | Path | Binding | None  # None: a record, an ITF file, or the default binding
    follow: bool  # wait for more lines
    per: str | None  # the sort of the keys; None: as the binding says
    progress: Progress
    budget: Budget | None = None  # of the audit
    explains: bool = False
    max_memory: int | None = None

    def configure(self, validation: Validation) -> Validation:
        validation.progress = self.progress.show
        validation.show_furthest = self.progress.show_furthest
        validation.show_position = self.progress.show_position
        validation.note_running = self.progress.note_running
        self.progress.note_running(validation)
        validation.budget = self.budget
        validation.explains = self.explains
        validation.needs_one_explanation = True
        validation.max_memory = self.max_memory
        return validation


@arguments.validate_arguments
def validate(
    spec: str | Path | Model,
    traces: str | Path | Sequence[str | Path],
    binding: str | Path | Binding | None = None,
    instance: str | None = None,
    *,
    sizes: Sizes | None = None,
    per: str | None = None,
    follow: bool = False,
    max_memory: int | None = None,
    time_limit: float | None = None,
    not_checked: Sequence[str] = (),
    strict: bool = False,
    audit: bool | float | str = True,
    explain: bool = False,
    output: str | Path | None = None,
    progress: Callable[[str], object] | None = None,
    encoding: str | None = None,
    **tla: Unpack[TlaKeywords],
) -> Validated:
    """Checks logs of an implementation against a spec: can the spec explain every line?

        found = spectrace.validate("two_phase_commit", "run.ndjson", "binding.toml")
        print(found.verdict, found.place)

    Args:
        spec: a `.spec` or `.tla` file, the name of a shipped spec, or a loaded model.
        traces: the NDJSON files (also .gz) or OTLP JSON of one run, an ITF file, or a record of
            `spectrace run`.
        binding: maps lines to steps (default: binding.toml beside the log). TLA+ needs none
            if each line names an action in `ev`.
        sizes: sizes or constants that replace those of the binding and the instance.
        follow: wait for more lines, until Ctrl-C, a rejection, or the end of a pipe.
        explain: keep all steps, as the result's `explanation`.
        progress: gets a text when the candidate states multiply, and when a line is a suspect.

    The other keywords are like the flags of `spectrace validate --help`, with times in seconds and
    memory in bytes.

    Raises UsageError for a log or a binding that cannot be read, and whatever `bind` raises.
    """
    arguments.check_numbers(1, max_memory=max_memory)
    seconds = arguments.validate_seconds(time_limit=time_limit)
    names = arguments.validate_paths(traces=traces)
    budget = parse_budget(audit)
    validate_output_path(output)
    started = perf_counter()
    deadline = None if seconds is None else started + seconds
    Log.latest = None
    running = Progress(progress)

    def finish(result: Validated) -> Validated:
        result.shows_steps = explain
        if not_checked:
            entries = result.not_checked
            entries[:] = mark_intended(entries, not_checked, DeclaredIn.FLAG)
        if output is not None and result.explanation:
            spec_files.write(
                Path(output), json_text(result.explanation.itf()) + "\n", OutputKind.EXPLANATION
            )
        result.total = perf_counter() - started
        return result

    try:
        with enforce_limits(deadline, memory_limit(max_memory)), limit_search_time():
            chosen = choose_spec(spec, LoadOptions(instance, sizes, **tla))
            explains = explain or output is not None
            result = _validate(
                ValidateOptions(
                    chosen,
                    names,
                    binding,
                    follow,
                    per,
                    running,
                    budget,
                    explains,
                    max_memory,
                )
            )
            return finish(result)
    except KeyboardInterrupt:
        why = INTERRUPTED
    except TimeLimitExceeded:
        why = f"the time limit of {seconds:g} s was reached"
    except MemoryLimitExceeded:
        why = f"the memory limit of {(max_memory or 0) / 2**20:,.0f} MiB was reached"
    if running.rejection:
        return finish(running.rejection(locate_rejection))
    line = f"{Log.latest.name}:{Log.latest.at}" if Log.latest and Log.latest.at else ""
    elapsed = perf_counter() - started
    unfinished = Unfinished(name_of(spec), names, why, line, elapsed, why == INTERRUPTED)
    if running.validation:
        running.validation.furthest.suspect_first()
        end = perf_counter() + SUSPECT_SECONDS
        with suppress(*STOPS), enforce_limits(end, memory_in_use() + SUSPECT_BYTES):
            unfinished.suspect = describe_suspect(running.validation)
            unfinished.hints = running.validation.list_costly()
    return unfinished


def _validate(options: ValidateOptions) -> Validated:
    """Chooses the checker by the kind of input. A given binding always means a log of events."""
    if options.per:
        options.spec.require_model("--per")
    traces = options.traces
    Encodings.from_option().check_shared(traces)
    if options.follow:
        if len(traces) > 1:
            raise UsageError("--follow takes one file, or `-`")
        return _follow(_load_binding(options), options)
    if options.binding is None:
        logs = [Log(name) for name in traces]
        itf = next(filter(is_itf, logs), None)
        has_records = all(map(is_record, logs))
        if options.per and (itf or has_records):
            raise UsageError("--per takes a log with a binding, not a record or a trace of states")
        if has_records:
            chosen = options.spec.instance, options.spec.sizes or {}
            model = options.spec.require_model("a record of `spectrace run`")
            return hooks.report_record(
                model, traces, logs, options.budget, options.explains, chosen
            )
        if not itf and (record := next(filter(is_record, logs), None)):
            other = next(log for log in logs if not is_record(log))
            text = f"{other.name}:1: this does not begin a record, as {record.name} does"
            raise UsageError(text, "is the file damaged?")
        if itf:
            model = options.spec.require_model("a trace of states")
            if len(logs) > 1:
                raise UsageError(
                    f"{itf.name} is an ITF file, of a whole behaviour; "
                    "such files are validated one by one"
                )
            return _validate_itf(model, itf, options)
        return _validate_logs(_load_binding(options), logs, options)
    binding = _load_binding(options)
    if (
        traces == ["-"]
        and not options.explains
        and _is_decided_early(binding)
        and is_stdin_ndjson()
    ):
        with closing(FollowedLog("-", has_peeked=True)) as log:
            return _validate_logs(binding, [log], options)
    return _validate_logs(binding, [Log(name) for name in traces], options)


def _validate_itf(model: Model, itf: Log, options: ValidateOptions) -> Validated:
    """Validates a trace of states.

    One that was made from a record of `spectrace run` has the sizes of that run, unless the user
    chooses others.
    """
    spec = options.spec
    if not (spec.instance or spec.sizes):
        result: Validated | None = hooks.report_itf_of_run(
            model, options.traces, itf, options.budget, options.explains
        )
        if result is not None:
            return result
    with locating_errors(model, given=True):
        validation = ItfValidation(model, itf, spec.instance, spec.sizes)
        return _report(options, [itf], options.configure(validation).run())


def _load_binding(options: ValidateOptions) -> Binding:
    binding = options.spec.load_binding(options.binding, options.traces)
    return replace(binding, per=options.per) if options.per else binding


def _has_growing_sizes(binding: Binding) -> bool:
    """Does the binding derive a size from the log, other than the number of keys of `per`?

    Such a size is a table in the binding, and so a dict here.
    """
    sizes = binding.sizes.items()
    return any(isinstance(size, dict) and name != binding.per for name, size in sizes)


def _is_decided_early(binding: Binding) -> bool:
    """Is a rejection final whatever lines follow? Then the end of a pipe need not be awaited.

    It is not if the events may be taken in another order than that of the file, if later lines can
    enlarge the instance, or if the binding has `unlogged` steps.
    """
    needs_all = _has_growing_sizes(binding) or binding.unlogged.do
    return binding.order.by == "file" and not (needs_all or (binding.per and binding.at_end))


def _follow(binding: Binding, options: ValidateOptions) -> LogReport:
    """Reads a growing log until Ctrl-C, until a line is rejected, or until a pipe ends."""
    if binding.order.offsets:
        raise binding.error("`offsets` need a finished file, and not --follow", "offsets")
    if binding.per:  # before the wait for a first line
        check_sort(options.spec.require_model("`per`"), binding.per)
    echo_ends = inf
    with closing(FollowedLog(options.traces[0])) as log:
        log.on_idle = options.progress.postpone  # waiting for lines is no slow search

        def end(*_: object) -> None:
            """Ends the log. The search finishes its lines, unless it is stuck or this recurs."""
            nonlocal echo_ends
            validation = options.progress.validation
            is_stuck = validation and validation.find_furthest().furthest.find_shown()[0]
            if is_stuck or perf_counter() >= echo_ends:
                raise KeyboardInterrupt
            log.interrupted = True
            echo_ends = min(echo_ends, perf_counter() + ECHO_TIME)

        with handle_signal(SIGINT, end):
            return _validate_logs(binding, [log], options)


def _validate_logs(binding: Binding, logs: list[Log], options: ValidateOptions) -> LogReport:
    """Validates logs with a binding, key by key or as a whole.

    OpenTelemetry spans are events with a start and an end, which give their order.
    """
    for log in logs:  # a binding may read OpenTelemetry's export requests instead of their spans
        log.flattens_otlp = not binding.reads_field("resourceSpans")
    has_spans = all(log.is_otlp() for log in logs) and any(log.has_spans() for log in logs)
    order = _span_order(binding.order) if has_spans else None
    if order is not None:
        binding = replace(binding, order=order)
    followed = logs[0] if isinstance(logs[0], FollowedLog) else None
    if followed and binding.per:  # that needs one order
        binding = replace(binding, order=replace(binding.order, tied_logs={}))
    elif options.traces == ["-"] and not binding.states_order:
        binding = replace(binding, order=replace(binding.order, tied_logs=logs[0].read_tied_logs()))
    with options.spec.locating_errors():
        if binding.per:
            report = _validate_per_key(binding, logs, options, has_spans=order is not None)
        elif followed and order is not None:
            raise UsageError(
                "spans arrive late and out of order, so --follow needs --per for them",
                "for example `--per Order`",
            )
        else:
            report = _validate_whole(binding, logs, options)
    report.result.interrupted = any(log.interrupted for log in logs)
    if followed and (rotations := followed.source.rotations):
        rotated = f"{followed.name} was rotated {format_count(rotations, 'time')}"
        report.result.warnings.append(f"{rotated}; each file has its own line numbers")
    return report


def _span_order(given: OrderSection) -> OrderSection | None:
    """Returns the order of OpenTelemetry spans by their starts and ends, or None if the binding has
    an order of its own."""
    default = OrderSection()
    # `node`, `uncertainty` and `lateness` alone do not make an order of its own.
    if replace(given, node=default.node, uncertainty=0.0, lateness=default.lateness) != default:
        return None
    # Each span is a node of its own, so only times order them.
    return replace(given, by="time", time=otlp.START, until=otlp.END, node=otlp.REFERENCE)


def _validate_whole(binding: Binding, logs: list[Log], options: ValidateOptions) -> LogReport:
    """Validates logs in one instance of the spec, in contrast to `_validate_per_key`."""

    def make() -> Validation:
        return options.configure(options.spec.make_validation(binding, logs))

    def run(validation: Validation) -> LogReport:
        return _report(options, logs, validation.run(_is_open(logs[0])))

    log = logs[0]
    finds_offsets = binding.order.max_offset and binding.order.by == "time"
    if not isinstance(log, FollowedLog):
        return _report(options, logs, find_offsets(make())) if finds_offsets else run(make())
    report = _run_with_growing_sizes(make, run, log)
    result = report.result
    if log.source.has_ended and result.verdict != "accept" and result.search.reorders:
        return run(make())  # the search did not know that no more lines would come
    return report


def _validate_per_key(
    binding: Binding, logs: list[Log], options: ValidateOptions, has_spans: bool
) -> LogReport:
    """Validates the lines of each key, such as a customer's order, in an instance of its own.

    That tries only one order of the lines. If the binding allows others (`is_order_open`) and this
    one does not do, the logs are validated as a whole.
    """
    log = logs[0]
    model = options.spec.require_model("`per`")
    if binding.at_end and isinstance(log, FollowedLog):
        raise binding.error("`at_end` with --per needs a finished file", "at_end")
    if options.explains and options.follow:
        raise UsageError("--follow with --per keeps no steps for --explain or --output")

    def make() -> Validation:
        without_end = replace(binding, at_end=[])  # `run` checks that for all keys together
        return validation_of_one_key(model, without_end, logs, options.spec.instance)

    def run(validation: Validation) -> LogReport:
        assert isinstance(validation, SpecValidation)
        search = KeyedSearch(validation, binding, has_spans, options.budget)
        if search.is_order_open and isinstance(log, FollowedLog):
            raise binding.error(
                "--follow with --per needs the order of the lines, or that of spans",
                "[order]",
                "the orders that nodes allow link the keys; leave out [order], or --per",
            )
        log.follow = _is_open(log)
        result, make_report = run_per_key(model, search, options.traces, options.spec.instance)
        if not search.is_order_open and _is_final_rejection(result, logs):
            options.progress.rejection = make_report
        report = make_report(diagnose)
        order = search.search.order
        if search.is_order_open and (report.provisional != "accept" or order.misordered):
            # The order of each node links the keys, so other orders are searched for all together.
            return _validate_whole(whole_binding(search), logs, options)
        if binding.at_end and report.provisional == "accept":  # it may be about all keys together
            return _validate_whole(whole_binding(search), logs, options)
        if options.explains:  # one trace needs one instance, with all keys
            whole = _validate_whole(whole_binding(search), logs, options)
            if (whole.provisional, whole.place) == (report.provisional, report.place):
                report.explanation = whole.explanation
            else:
                report.result.warnings.append("no explanation: it needs the verdict without --per")
        return report

    if not isinstance(log, FollowedLog):
        return run(make())
    # Lines are stored only if growing sizes can make the validation start again.
    log.keeps_lines = _has_growing_sizes(binding)
    return _run_with_growing_sizes(make, run, log) if log.keeps_lines else run(make())


def _is_open(log: Log) -> bool:
    """May more lines come?"""
    return isinstance(log, FollowedLog) and not log.source.has_ended


def _run_with_growing_sizes(
    make: Callable[[], Validation], run: Callable[[Validation], LogReport], log: FollowedLog
) -> LogReport:
    """Validates a followed log, and starts again whenever the sizes derived from it have grown.

    A line may fail only because it names a node that was unknown when the instance was made. So
    after a failure the sizes are derived again from the lines so far. They may never stop growing,
    so a line that fails twice has failed for good.

    `make` derives the sizes and prepares a validation, and `run` runs it from the first line. The
    loop ends when the sizes stay the same, which they also do if no new validation is made.
    """
    validation = make()
    failed_at = None
    while True:
        before = validation.sizes
        failed_before_at = failed_at
        outcome: LogReport | UsageError
        try:
            outcome = run(validation)
            if log.interrupted and outcome.provisional == "accept":
                return outcome
            # A failure is identified by the number of events before it, or by its message.
            failed_at = None if outcome.provisional == "accept" else str(outcome.result.explained)
        except UsageError as error:  # perhaps a name that was not known yet
            outcome = error
            failed_at = error.text
        if failed_at is None or failed_at != failed_before_at or log.source.has_ended:
            log.follow = False  # so that `make` reads the lines so far, and waits for no more
            validation = make()
        if before == validation.sizes:
            if isinstance(outcome, UsageError):
                raise outcome
            return outcome


def _report(options: ValidateOptions, logs: list[Log], result: LogResult) -> LogReport:
    def make_report(explain: Diagnose) -> LogReport:
        return LogReport(options.traces, result, explain(result, logs) if result.stopped else None)

    if _is_final_rejection(result, logs):
        options.progress.rejection = make_report
    return make_report(diagnose)


def _is_final_rejection(result: LogResult, logs: list[Log]) -> bool:
    may_start_again = isinstance(logs[0], FollowedLog) and not _is_decided_early(result.binding)
    return result.verdict == "reject" and not may_start_again
