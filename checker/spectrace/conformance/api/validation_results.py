"""The results of `validate`, as text, JSON and diagrams."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict
from pathlib import PurePath
from typing import TYPE_CHECKING, Any

from spectrace.base.command_result import CommandResult
from spectrace.base.errors import UsageError
from spectrace.base.exits import Exit
from spectrace.conformance.api.text import all_of, count_of, indent, section, truncate
from spectrace.conformance.diagnosis.diagnose import Diagnosis
from spectrace.conformance.logs.lines import Log
from spectrace.conformance.records import record
from spectrace.conformance.validation.coverage import Coverage
from spectrace.conformance.validation.validate import LogResult

if TYPE_CHECKING:
    from spectrace.report.coverage import SpecCoverage
    from spectrace.report.diagrams.diagram import Diagram


MAX_LINES = 40  # of the report of a rejection


class Validated(CommandResult):
    """The result of a validation.

    verdict: "accept", "reject", or "inconclusive" (a limit was reached).
    """

    traces: list[str]

    @property
    def place(self) -> str | None:
        """file:line of the first line that the spec does not allow."""
        return None

    @property
    def spec_coverage(self) -> SpecCoverage | None:
        """Which actions, handlers and branches the log exercised; None if that is not known."""
        return None

    @property
    def never_taken(self) -> list[str]:
        """The actions, handlers and branches that the log did not exercise."""
        return self._require_coverage().never_taken

    def coverage_html(self) -> str:
        """A page with the source of the spec, in which these are marked."""
        return self._require_coverage().draw()

    def _require_coverage(self) -> SpecCoverage:
        if self.spec_coverage is None:
            raise UsageError("there is no coverage, as the validation did not finish")
        return self.spec_coverage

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
            ", ".join(self.traces),
            claim,
            self.verdict == "reject",
            [recorded.strip() for recorded in facts],
        )

    def draw(self, form: str = "html") -> str:
        from spectrace.report.diagrams.formats import render_diagram

        return render_diagram(self.picture(), form)


class LogReport(Validated):
    """The result for logs with a binding, and for ITF files."""

    def __init__(self, traces: list[str], result: LogResult, diagnosis: Diagnosis | None) -> None:
        self.traces = traces
        self.result = result
        self.diagnosis = diagnosis
        self.coverage = Coverage(result)

    @property
    def spec_coverage(self) -> SpecCoverage:
        return self.coverage.of_spec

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
        from spectrace.conformance.diagnosis.diagrams import draw_rejected_log

        if self.result.stopped is None or self.diagnosis is None:
            return super().picture()
        claim = f"{self.verdict}: {self._rejection()}"
        facts = [f"reads as {self.diagnosis.reads_as}"]
        if self.result.explanations > 1:
            facts.append(
                f"{self.result.explanations:,} traces match the preceding events; "
                "the values shown are from one of them"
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
        result = self.result
        return {
            "spec": result.instance.model.name,
            "traces": self.traces,
            "binding": result.binding.file,
            "verdict": result.verdict,
            "why": result.why or None,
            "interrupted": result.interrupted,
            "lines": result.lines,
            "events": result.events,
            "explained": result.explained,
            "explanations": result.explanations,
            "most_explanations": result.search.statistics.most,
            "thorough": result.thorough,
            "ignored": dict(result.rules.ignored),
            "unknown_messages": dict(result.rules.messages.unknown),
            "silent": {
                q.silent.do: n
                for q, n in zip(result.rules.silent_rules, self.silent(), strict=True)
            },
            "seconds": round(result.seconds, 3),
            "lines_per_second": round(result.lines / result.seconds) if result.seconds else None,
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
        result = self.result
        return min(
            (c.used for c in result.search.frontier),
            key=sum,
            default=(0,) * len(result.rules.silent_rules),
        )

    # ── text ──

    def lines(self, coverage: bool = False) -> list[str]:
        result = self.result
        out = [f"{result.verdict.upper()}  {self._claim()}"]
        out += [f"  {text}" for text in self._counts()]
        if self.diagnosis:
            out += self._diagnosis(self.diagnosis)
        out += [f"  warning: {w}" for w in self.warnings()]
        out = out[:MAX_LINES] if self.diagnosis else out
        return [truncate(x) for x in out] + (self.coverage.lines() if coverage else [])

    def _claim(self) -> str:
        result = self.result
        files = ", ".join(self.traces)
        if result.verdict == "reject":
            return f"{self._rejection()} of {files}"
        head = f"{result.instance.model.name}, {files}"
        if result.verdict != "accept":
            return f"{head}: {result.why}, after {count_of(result.explained, 'event')}"
        if result.interrupted:
            return f"{head}: interrupted; {all_of(result.events, 'event')} explained so far"
        return f"{head}: {all_of(result.events, 'event')} explained"

    def _rejection(self) -> str:
        result = self.result
        assert result.stopped
        spec = result.instance.model.name
        return f"{result.stopped.event.place}: {spec} does not allow event {result.explained + 1:,}"

    def _counts(self) -> list[str]:
        result = self.result
        rate = f", {result.lines / result.seconds:,.0f} lines/s" if result.seconds > 0.01 else ""
        out = [
            f"{count_of(result.lines, 'line')}, {count_of(result.explanations, 'candidate state')} "
            f"(at most {result.search.statistics.most:,}), {result.seconds:.2f} s{rate}"
        ]
        if result.rules.ignored:
            out.append(
                "ignored: "
                + ", ".join(f"{n:,} by `{text}`" for text, n in result.rules.ignored.items())
            )
        if result.rules.messages.unknown:
            out.append(
                "messages that are not in the spec: "
                + ", ".join(f"{n:,} {k}" for k, n in result.rules.messages.unknown.items())
            )
        used = [
            (q.silent.do, n) for q, n in zip(result.rules.silent_rules, self.silent(), strict=True)
        ]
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
            out += section(title, indent(rows))
        return out


class RecordAnswer(Validated):
    """The result for a record of `spectrace run`."""

    def __init__(
        self,
        traces: list[str],
        result: record.RecordResult,
        seconds: float,
        logs: Sequence[Log] = (),
    ) -> None:
        self.traces = traces
        self.found = result
        self.seconds = seconds
        self.verdict = result.verdict
        self.logs = logs

    @property
    def spec_coverage(self) -> SpecCoverage | None:
        return self.found.coverage

    def pictured(self) -> bool:
        return True

    def picture(self) -> Diagram:
        """The recorded run, up to the rejected line."""
        from spectrace.report.diagrams.records import diagram_from_record, lines_until

        recorded = self.found
        rejection = self.found.rejected
        file, _, number = recorded.place.rpartition(":")
        lines = (e.lines[0] for e in record.read_in_order(self.logs)[1])
        details = {
            "wrong": rejection is not None,
            "why": [f"why ({rejection.about}):", *(f"  {x}" for x in rejection.reasons)]
            if rejection
            else [],
        }
        claim = (
            f"{recorded.verdict}: {recorded.place}: the spec does not allow this"
            if rejection
            else f"{recorded.verdict}: {all_of(recorded.lines, 'line')} explained"
        )
        return diagram_from_record(
            lines_until(lines, file, int(number or 0)), title=self._title(), claim=claim, **details
        )

    @property
    def place(self) -> str | None:
        return self.found.place if self.found.rejected else None

    def data(self) -> dict[str, Any]:
        recorded = self.found
        rejection = self.found.rejected
        return {
            "spec": recorded.instance.model.name,
            "traces": self.traces,
            "binding": None,
            "verdict": recorded.verdict,
            "lines": recorded.lines,
            "events": recorded.counts.total() + bool(rejection),
            "explained": recorded.counts.total(),
            "seconds": round(self.seconds, 3),
            "coverage": {
                "actions": dict(sorted(recorded.actions.items())),
                "spec": self._require_coverage().data(),
            },
            "unchecked": recorded.unchecked,
            "clients": {
                "requests": recorded.counts["invoke"],
                "answers": recorded.counts["return"],
                "explained": recorded.served,
            },
            "diagnosis": {
                "place": recorded.place,
                "line": recorded.line,
                "about": rejection.about,
                "reasons": rejection.reasons,
                "property": rejection.property,
            }
            if rejection
            else None,
        }

    def lines(self, coverage: bool = False) -> list[str]:
        import msgspec

        recorded = self.found
        rejection = self.found.rejected
        name = f"{recorded.instance.model.name}, {', '.join(self.traces)}"
        head = (
            f"{recorded.place}: the spec does not allow this, in {name}"
            if rejection
            else f"{name}: {all_of(recorded.lines, 'line')} explained"
        )
        out = [
            f"{recorded.verdict.upper()}  {head}",
            f"  a record of `spectrace run`; {count_of(recorded.steps, 'step')}, "
            f"{self.seconds:.2f} s",
        ]
        if rejection:
            out += [
                f"  {msgspec.json.encode(recorded.line).decode()}",
                "",
                f"why ({rejection.about}):",
                *(f"  {x}" for x in rejection.reasons),
            ]
        if not rejection and recorded.counts["return"]:
            summary = (
                "linearizable, in the order in which nodes executed it"
                if recorded.served
                else "nothing says where it was executed"
            )
            out.append(
                f"  {recorded.counts['invoke']:,} requests of clients, "
                f"{recorded.counts['return']:,} answers: {summary}"
            )
        if recorded.unchecked:
            names = ", ".join(recorded.unchecked)
            out.append(f"  not checked, as it needs too many or too large values: {names}")
        if recorded.unknown:
            names = ", ".join(recorded.unknown)
            out.append(f"  not checked, as the record does not begin with the run: {names}")
        if coverage:
            out += [f"  {n:,} × {action}" for action, n in sorted(recorded.actions.items())]
            out += self._require_coverage().lines()
        return [truncate(x) for x in out]


class Unfinished(Validated):
    """The result when the time or memory limit is reached before a verdict."""

    verdict = "inconclusive"

    def __init__(self, spec: str, traces: list[str], why: str, line: str, seconds: float) -> None:
        self.spec = spec
        self.traces = traces
        self.why = why
        self.line = line
        self.seconds = seconds

    def data(self) -> dict[str, Any]:
        common = {
            "spec": self.spec,
            "traces": self.traces,
            "verdict": self.verdict,
            "why": self.why,
            "interrupted": False,
        }
        return {
            **common,
            "last_line": self.line or None,
            "seconds": round(self.seconds, 3),
            "diagnosis": None,
        }

    def lines(self, coverage: bool = False) -> list[str]:
        where = (
            f"the last line read was {self.line}" if self.line else "before the first line was read"
        )
        return [f"INCONCLUSIVE  {self.spec}, {', '.join(self.traces)}: {self.why}; {where}"]
