"""`validate`: checks a log against a spec."""

from __future__ import annotations

import signal
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from spectrace.base import arguments
from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.base.errors import UsageError
from spectrace.conformance.api.validation_results import (
    LogReport,
    RecordAnswer,
    Unfinished,
    Validated,
)
from spectrace.conformance.events.binding import Binding, load_binding
from spectrace.conformance.events.expressions import ExpressionTooCostly
from spectrace.conformance.events.regex import limit_search_time
from spectrace.conformance.logs.encodings import is_compressed
from spectrace.conformance.logs.lines import Log, wait_for
from spectrace.conformance.records.record import is_record, validate_record
from spectrace.conformance.validation.diagnose import diagnose
from spectrace.conformance.validation.itf import ItfValidation, is_itf
from spectrace.conformance.validation.validate import LogResult, Validation, find_binding
from spectrace.core.typed.model import Model
from spectrace.loading.api import model_of
from spectrace.loading.instances import locating_errors as binding_errors


def _validate_record(model: Model, traces: list[str], logs: list[Log]) -> RecordAnswer:
    started = time.perf_counter()
    with binding_errors(model, given=True):
        result = validate_record(model, logs)
    return RecordAnswer(traces, result, time.perf_counter() - started, logs)


@dataclass(frozen=True)
class ValidateOptions:
    """What `validate` is asked to check."""

    spec: str | Path | Model
    traces: list[str]  # file names; "-" is standard input
    binding: str | Path | Binding | None  # None: a record, an ITF file, or the default binding
    instance: str | None  # the name of an instance of the spec
    follow: bool  # wait for more lines


@arguments.validate_arguments
def validate(
    spec: str | Path | Model,
    traces: str | Path | Sequence[str | Path],
    binding: str | Path | Binding | None = None,
    instance: str | None = None,
    *,
    follow: bool = False,
    max_memory: int | None = None,
    time_limit: float | None = None,
) -> Validated:
    """Checks logs of an implementation against a spec: can the spec explain every line?

        found = spectrace.validate("two_phase_commit", "run.ndjson", "binding.toml")
        print(found.verdict, found.place)

    Args:
        spec: a file, the name of a shipped spec, or a loaded model.
        traces: the NDJSON files (also .gz) of one run, an ITF file, or a record of `spectrace run`.
        binding: maps lines to steps (default: binding.toml beside the trace).
        instance: the name of an instance of the spec.
        follow: wait for more lines, until Ctrl-C or a rejection.
        max_memory: in bytes.
        time_limit: in seconds.

    Raises UsageError for a log or a binding that cannot be read, and whatever `bind` raises.
    """
    arguments.check_numbers(1, max_memory=max_memory)
    seconds = arguments.validate_seconds(time_limit=time_limit)
    names = arguments.validate_paths(traces=traces)
    started = time.perf_counter()
    deadline = None if seconds is None else started + seconds
    Log.latest = None
    try:
        with enforce_limits(deadline, memory_limit(max_memory)), limit_search_time():
            result = _validate(ValidateOptions(spec, names, binding, instance, follow))
            result.total = time.perf_counter() - started
            return result
    except ExpressionTooCostly as costly:
        at = f"{Log.latest.name}:{Log.latest.at}: " if Log.latest else ""
        raise UsageError(f"{at}{costly.text}", costly.hint) from None
    except TimeLimitExceeded:
        why = f"the time limit of {seconds:g} s was reached"
    except MemoryLimitExceeded:
        why = f"the memory limit of {(max_memory or 0) / 2**20:,.0f} MiB was reached"
    line = f"{Log.latest.name}:{Log.latest.at}" if Log.latest and Log.latest.at else ""
    return Unfinished(name_of(spec), names, why, line, time.perf_counter() - started)


def name_of(spec: str | Path | Model) -> str:
    """The name of a spec in messages."""
    return spec.name if isinstance(spec, Model) else str(spec)


def _validate(options: ValidateOptions) -> Validated:
    model = model_of(options.spec)
    traces = options.traces
    if options.follow:
        if len(traces) > 1 or traces == ["-"]:
            raise UsageError("--follow takes one file")
        wait_for(traces[0])
        return _follow(model, traces, _load_binding(options), options.instance)
    if options.binding is None:
        logs = [Log(name) for name in traces]
        if all(map(is_record, logs)):
            return _validate_record(model, traces, logs)
        if itf := next(filter(is_itf, logs), None):
            if len(logs) > 1:
                raise UsageError(
                    f"{itf.name} is an ITF file, of a whole behaviour; "
                    "such files are validated one by one"
                )
            return _run(model, traces, [itf], lambda: ItfValidation(model, itf, options.instance))
    binding = _load_binding(options)
    logs = [Log(name) for name in traces]
    return _run(model, traces, logs, lambda: Validation(model, binding, logs, options.instance))


def _load_binding(options: ValidateOptions) -> Binding:
    if isinstance(options.binding, Binding):
        return options.binding
    return load_binding(options.binding or find_binding(name_of(options.spec), options.traces))


def _follow(model: Model, traces: list[str], rules: Binding, instance: str | None) -> LogReport:
    """Reads a growing log until Ctrl-C, or until a line is rejected."""
    log = Log(traces[0])
    if is_compressed(log.path):
        raise UsageError("--follow takes a file that is not compressed")

    def end(*_: object) -> None:
        log.follow = False
        log.interrupted = True

    with _handle_signal(signal.SIGINT, end):
        return _run(model, traces, [log], lambda: Validation(model, rules, [log], instance), True)


@contextmanager
def _handle_signal(number: int, handler: Callable[..., None]) -> Iterator[None]:
    """Handles a signal in the block. Only the main thread can; in others this does nothing."""
    if threading.current_thread() is not threading.main_thread():
        yield
        return
    before = signal.signal(number, handler)
    try:
        yield
    finally:
        signal.signal(number, before)


def _validate_growing(make: Callable[[], Validation]) -> LogResult:
    """Validates a growing log.

    The log may determine the sizes of the instance. If they have grown since the start, a
    rejected log is read again from the beginning.
    """
    now = make()
    while (result := now.run(True)).verdict == "reject":
        before = now.instance
        now = make()
        if (before.sizes, before.names) == (now.instance.sizes, now.instance.names):
            break
    return result


def _run(
    model: Model,
    traces: list[str],
    logs: list[Log],
    make: Callable[[], Validation],
    follow: bool = False,
) -> LogReport:
    with binding_errors(model, given=True):
        result = _validate_growing(make) if follow else make().run()
    result.interrupted = any(log.interrupted for log in logs)
    result.warnings = [
        f"{log.name}:{log.truncated_line}: this last line is cut off, and left out"
        for log in logs
        if log.truncated_line
    ]
    return LogReport(traces, result, diagnose(result, logs) if result.stopped else None)
