"""`spectrace validate`: checks a log against a spec."""

from __future__ import annotations

import signal
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import asdict
from pathlib import Path, PurePath
from typing import TYPE_CHECKING, Any

from spectrace.base import arguments
from spectrace.base.command_result import CommandResult
from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.base.errors import UsageError
from spectrace.base.exits import Exit
from spectrace.conformance.events.binding import Binding, load_binding
from spectrace.conformance.events.expressions import ExpressionTooCostly
from spectrace.conformance.events.regex import limit_search_time
from spectrace.conformance.logs.encodings import is_compressed
from spectrace.conformance.logs.lines import Log, wait_for
from spectrace.conformance.records import record
from spectrace.conformance.records.record import is_record, validate_record
from spectrace.conformance.validation.coverage import Coverage
from spectrace.conformance.validation.diagnose import Diagnosis, diagnose
from spectrace.conformance.validation.itf import ItfValidation, is_itf
from spectrace.conformance.validation.validate import LogResult, Validation, find_binding
from spectrace.core.typed.model import Model
from spectrace.loading.api import model_of
from spectrace.loading.instances import locating_errors as binding_errors

if TYPE_CHECKING:
    from spectrace.report.diagrams.diagram import Diagram

# maximum lines of a rejection, and characters of a line
MAX_LINES = 40
WIDTH = 200


class Validated(CommandResult):
    """The answer of a validation.

    verdict: "accept", "reject", or "inconclusive" (a limit was reached).
    """

    traces: list[str]

    @property
    def place(self) -> str | None:
        """file:line of the first line that the spec does not allow."""
        return None

    def lines(self, coverage: bool = False) -> list[str]:
        """The text that the command prints, with `--coverage` or without."""
        raise NotImplementedError

    def _title(self) -> str:
        return f"{self.data()['spec']}, {', '.join(PurePath(t).name for t in self.traces)}"

    def picture(self) -> Diagram:
        """What `--html` shows: without a rejection only the text."""
        from spectrace.report.diagrams.diagram import Diagram

        claim, *facts = self.lines()
        return Diagram(
            ", ".join(self.traces), claim, self.verdict == "reject", [f.strip() for f in facts]
        )

    def draw(self, form: str = "html") -> str:
        from spectrace.report.diagrams.formats import render_diagram

        return render_diagram(self.picture(), form)


class LogAnswer(Validated):
    """The answer for logs with a binding, and for ITF files."""

    def __init__(self, traces: list[str], result: LogResult, diagnosis: Diagnosis | None) -> None:
        self.traces = traces
        self.result = result
        self.diagnosis = diagnosis
        self.coverage = Coverage(result)

    @property
    def verdict(self) -> str:  # type: ignore[override]
        return self.result.verdict

    @property
    def place(self) -> str | None:
        return (
            self.result.stopped.event.place
            if self.result.verdict == "reject" and self.result.stopped
            else None
        )

    @property
    def exit(self) -> int:
        return (
            Exit.INTERRUPTED
            if self.result.interrupted and not self.result.stopped
            else self.result.exit
        )

    def pictured(self) -> bool:
        return self.diagnosis is not None

    def picture(self) -> Diagram:
        from spectrace.conformance.validation.diagrams import draw_rejected_log

        if self.result.stopped is None or self.diagnosis is None:
            return super().picture()
        claim = f"{self.verdict}: {self._claim().partition(', ')[0]}"
        facts = [f"reads as {self.diagnosis.reads_as}"]
        if self.result.explanations > 1:
            facts.append(
                f"{self.result.explanations:,} behaviours explain the events before; "
                "the values are those of one"
            )
        return draw_rejected_log(
            self.result,
            title=self._title(),
            claim=claim,
            facts=facts,
            why=self._diagnosis(self.diagnosis)[3:],
        )

    # ── JSON ──

    def data(self) -> dict[str, Any]:
        r = self.result
        return {
            "spec": r.instance.model.name,
            "traces": self.traces,
            "binding": r.binding.file,
            "verdict": r.verdict,
            "why": r.why or None,
            "interrupted": r.interrupted,
            "lines": r.lines,
            "events": r.events,
            "explained": r.explained,
            "explanations": r.explanations,
            "most_explanations": r.search.statistics.most,
            "thorough": r.thorough,
            "ignored": dict(r.rules.ignored),
            "unknown_messages": dict(r.rules.messages.unknown),
            "silent": {
                q.silent.do: n for q, n in zip(r.rules.silent_rules, self.silent(), strict=True)
            },
            "seconds": round(r.seconds, 3),
            "lines_per_second": round(r.lines / r.seconds) if r.seconds else None,
            "warnings": self.warnings(),
            "coverage": self.coverage.data(),
            "diagnosis": asdict(self.diagnosis) if self.diagnosis else None,
        }

    def warnings(self) -> list[str]:
        gaps = self.result.search.order.gaps if self.result.verdict == "accept" else []
        more = f" (and {len(gaps) - 1:,} more such places)" if len(gaps) > 1 else ""
        missing = [f"{gaps[0]}: are lines missing?{more}"] if gaps else []
        return [*self.result.warnings, *missing, *self.coverage.warnings()]

    def silent(self) -> tuple[int, ...]:
        """The number of silent steps of each kind, in the explanation with the fewest."""
        r = self.result
        return min(
            (c.used for c in r.search.frontier), key=sum, default=(0,) * len(r.rules.silent_rules)
        )

    # ── text ──

    def lines(self, coverage: bool = False) -> list[str]:
        r = self.result
        out = [f"{r.verdict.upper()}  {self._claim()}"]
        out += [f"  {text}" for text in self._counts()]
        if self.diagnosis:
            out += self._diagnosis(self.diagnosis)
        out += [f"  warning: {w}" for w in self.warnings()]
        out = out[:MAX_LINES] if self.diagnosis else out
        return [cut(x) for x in out] + (self.coverage.lines() if coverage else [])

    def _claim(self) -> str:
        r = self.result
        head = f"{r.instance.model.name}, {', '.join(self.traces)}"
        match r.verdict:
            case "accept":
                if r.interrupted:
                    return f"{head}: interrupted; the {r.events:,} events so far are explained"
                return f"{head}: all {r.events:,} events are explained"
            case "reject":
                assert r.stopped
                return (
                    f"{r.stopped.event.place}: nothing explains this event, "
                    f"the {r.explained + 1:,}. of {head}"
                )
        return f"{head}: {r.why}, after {r.explained:,} events"

    def _counts(self) -> list[str]:
        r = self.result
        rate = f", {r.lines / r.seconds:,.0f} lines/s" if r.seconds > 0.01 else ""
        out = [
            f"{r.lines:,} lines, {r.explanations:,} explaining states (at most "
            f"{r.search.statistics.most:,}), "
            f"{r.seconds:.2f} s{rate}"
        ]
        if r.rules.ignored:
            out.append(
                "ignored: " + ", ".join(f"{n:,} by `{text}`" for text, n in r.rules.ignored.items())
            )
        if r.rules.messages.unknown:
            out.append(
                "messages that the spec has not: "
                + ", ".join(f"{n:,} {k}" for k, n in r.rules.messages.unknown.items())
            )
        used = [(q.silent.do, n) for q, n in zip(r.rules.silent_rules, self.silent(), strict=True)]
        if used:
            out.append("silent steps: " + ", ".join(f"{n:,} {do}" for do, n in used))
        return out

    def _diagnosis(self, d: Diagnosis) -> list[str]:
        import msgspec

        out = [
            f"  {msgspec.json.encode(d.line).decode()}",
            f"  reads as {d.reads_as}",
            "",
            f"why ({d.about}):",
        ]
        out += [f"  {x}" for x in d.reasons] or ["  no step is possible"]
        for title, rows in (
            ("possible instead:", d.enabled[:6]),
            ("before it:", d.before),
            ("the message:", d.related),
            ("it would be explained by:", d.remedies),
        ):
            out += ["", title, *(f"  {x}" for x in rows)] if rows else []
        return out


def cut(text: str) -> str:
    return text if len(text) <= WIDTH else text[: WIDTH - 2] + " …"


class RecordAnswer(Validated):
    """The answer for a record of `spectrace run`."""

    def __init__(
        self,
        traces: list[str],
        found: record.RecordResult,
        seconds: float,
        logs: Sequence[Log] = (),
    ) -> None:
        self.traces = traces
        self.found = found
        self.seconds = seconds
        self.verdict = found.verdict
        self.logs = logs

    def pictured(self) -> bool:
        return True

    def picture(self) -> Diagram:
        """The recorded run, up to the rejected line."""
        from spectrace.report.diagrams.records import diagram_from_record, lines_until

        f = self.found
        why = self.found.rejected
        file, _, number = f.place.rpartition(":")
        lines = (e.lines[0] for e in record.read_in_order(self.logs)[1])
        told = {
            "wrong": why is not None,
            "why": [f"why ({why.about}):", *(f"  {x}" for x in why.reasons)] if why else [],
        }
        claim = (
            f"{f.verdict}: {f.place}: the spec does not allow this"
            if why
            else f"{f.verdict}: all {f.lines:,} lines are explained"
        )
        return diagram_from_record(
            lines_until(lines, file, int(number or 0)), title=self._title(), claim=claim, **told
        )

    @property
    def place(self) -> str | None:
        return self.found.place if self.found.rejected else None

    def data(self) -> dict[str, Any]:
        f = self.found
        why = self.found.rejected
        return {
            "spec": f.instance.model.name,
            "traces": self.traces,
            "binding": None,
            "verdict": f.verdict,
            "lines": f.lines,
            "events": f.counts.total() + bool(why),
            "explained": f.counts.total(),
            "seconds": round(self.seconds, 3),
            "coverage": {"actions": dict(sorted(f.actions.items()))},
            "unchecked": f.unchecked,
            "clients": {
                "requests": f.counts["invoke"],
                "answers": f.counts["return"],
                "explained": f.served,
            },
            "diagnosis": {
                "place": f.place,
                "line": f.line,
                "about": why.about,
                "reasons": why.reasons,
                "property": why.property,
            }
            if why
            else None,
        }

    def lines(self, coverage: bool = False) -> list[str]:
        import msgspec

        f = self.found
        why = self.found.rejected
        name = f"{f.instance.model.name}, {', '.join(self.traces)}"
        head = (
            f"{f.place}: the spec does not allow this, in {name}"
            if why
            else f"{name}: all {f.lines:,} lines are explained"
        )
        out = [
            f"{f.verdict.upper()}  {head}",
            f"  a record of `spectrace run`; {f.steps:,} steps, {self.seconds:.2f} s",
        ]
        if why:
            out += [
                f"  {msgspec.json.encode(f.line).decode()}",
                "",
                f"why ({why.about}):",
                *(f"  {x}" for x in why.reasons),
            ]
        if not why and f.counts["return"]:
            told = (
                "linearizable, in the order in which nodes executed it"
                if f.served
                else "nothing says where it was executed"
            )
            out.append(
                f"  {f.counts['invoke']:,} requests of clients, {f.counts['return']:,} answers: "
                f"{told}"
            )
        out += (
            [f"  not checked, as it needs too many or too large values: {', '.join(f.unchecked)}"]
            if f.unchecked
            else []
        )
        late = "not checked, as the record does not begin with the run"
        out += [f"  {late}: {', '.join(f.unknown)}"] if f.unknown else []
        never = sorted({a.name for a in f.instance.actions} - f.actions.keys())
        if coverage:
            out += [f"  {n:,} × {a}" for a, n in sorted(f.actions.items())] + [
                f"  never: {', '.join(never)}"
            ] * bool(never)
        return [cut(x) for x in out]


def _recorded(model: Model, traces: list[str], logs: list[Log]) -> RecordAnswer:
    started = time.perf_counter()
    with binding_errors(model, given=True):
        found = validate_record(model, logs)
    return RecordAnswer(traces, found, time.perf_counter() - started, logs)


class Unfinished(Validated):
    """The answer when the time or memory limit is reached before a verdict."""

    verdict = "inconclusive"

    def __init__(self, spec: str, traces: list[str], why: str, line: str, seconds: float) -> None:
        self.spec = spec
        self.traces = traces
        self.why = why
        self.line = line
        self.seconds = seconds

    def data(self) -> dict[str, Any]:
        told = {
            "spec": self.spec,
            "traces": self.traces,
            "verdict": self.verdict,
            "why": self.why,
            "interrupted": False,
        }
        return {
            **told,
            "last_line": self.line or None,
            "seconds": round(self.seconds, 3),
            "diagnosis": None,
        }

    def lines(self, coverage: bool = False) -> list[str]:
        where = (
            f"the last line read was {self.line}" if self.line else "before the first line was read"
        )
        return [f"INCONCLUSIVE  {self.spec}, {', '.join(self.traces)}: {self.why}; {where}"]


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

    traces: NDJSON files (.gz too), of one run; an ITF file; or a record of `spectrace run`.
    binding: maps lines to steps (default: binding.toml beside the trace).  follow: waits for more
    lines, until Ctrl-C or a rejection.  max_memory is in bytes, time_limit in seconds.  Raises
    UsageError for a log or a binding that cannot be read, and what `bind` does.
    """
    arguments.check_numbers(1, max_memory=max_memory)
    seconds = arguments.validate_seconds(time_limit=time_limit)
    names = arguments.validate_paths(traces=traces)
    started = time.perf_counter()
    Log.latest = None
    try:
        with (
            enforce_limits(
                None if seconds is None else started + seconds, memory_limit(max_memory)
            ),
            limit_search_time(),
        ):
            found = _validated(spec, names, binding, instance, follow)
            found.total = time.perf_counter() - started
            return found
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


def _validated(
    spec: str | Path | Model,
    traces: list[str],
    binding: str | Path | Binding | None,
    instance: str | None,
    follow: bool,
) -> Validated:
    model = model_of(spec)
    if binding is None and not follow:
        logs = [Log(t) for t in traces]
        if all(map(is_record, logs)):
            return _recorded(model, traces, logs)
        if itf := next(filter(is_itf, logs), None):
            if len(logs) > 1:
                raise UsageError(
                    f"{itf.name} is an ITF file, of a whole behaviour; "
                    "such files are validated one by one"
                )
            return _answer(model, traces, [itf], lambda: ItfValidation(model, itf, instance))
    if follow:
        if len(traces) > 1 or traces == ["-"]:
            raise UsageError("--follow takes one file")
        wait_for(traces[0])
    rules = (
        binding
        if isinstance(binding, Binding)
        else load_binding(binding or find_binding(name_of(spec), traces))
    )
    if follow:
        return _followed(model, traces, rules, instance)
    logs = [Log(t) for t in traces]
    return _answer(model, traces, logs, lambda: Validation(model, rules, logs, instance))


def _followed(model: Model, traces: list[str], rules: Binding, instance: str | None) -> LogAnswer:
    """Reads a growing log until Ctrl-C, or until a line is rejected."""
    log = Log(traces[0])
    if is_compressed(log.path):
        raise UsageError("--follow takes a file that is not packed")

    def end(*_: object) -> None:
        log.follow = False
        log.interrupted = True

    with handling(signal.SIGINT, end):
        return _answer(
            model, traces, [log], lambda: Validation(model, rules, [log], instance), True
        )


@contextmanager
def handling(number: int, handler: Callable[..., None]) -> Iterator[None]:
    """Handles a signal in the block.  Only the main thread can; in others this does nothing."""
    if threading.current_thread() is not threading.main_thread():
        yield
        return
    before = signal.signal(number, handler)
    try:
        yield
    finally:
        signal.signal(number, before)


def _validate_growing(make: Callable[[], Validation]) -> LogResult:
    """The verdict on a growing log.  The log may determine the sizes of the instance: if they have
    grown since the start, a rejected log is read again from the beginning.
    """
    now = make()
    while (result := now.run(True)).verdict == "reject":
        before = now.instance
        now = make()
        if (before.sizes, before.names) == (now.instance.sizes, now.instance.names):
            break
    return result


def _answer(
    model: Model,
    traces: list[str],
    logs: list[Log],
    make: Callable[[], Validation],
    follow: bool = False,
) -> LogAnswer:
    with binding_errors(model, given=True):
        result = _validate_growing(make) if follow else make().run()
    result.interrupted = any(log.interrupted for log in logs)
    result.warnings = [
        f"{log.name}:{log.truncated_line}: this last line is cut off, and left out"
        for log in logs
        if log.truncated_line
    ]
    return LogAnswer(traces, result, diagnose(result, logs) if result.stopped else None)
