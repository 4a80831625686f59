"""The results of `validate`, as text, JSON and diagrams.

`Validated` is the base class for every kind of input. `LogReport` presents a finished search, and
`Unfinished` one that a limit or Ctrl-C has stopped. Besides the verdict, a report has the
explanation (the steps that fit the lines so far), the diagnosis of a rejection, and what was not
checked. `scope` describes the model, `guesses` the ambiguous fields, and `totals` counts the
compared values and dropped lines.

A `LogResult` has the counts of the search, and in `stopped` the event at which it got stuck, if
any. Its `validation` supplies the parts that differ between `.spec` files and TLA+.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import PurePath
from textwrap import wrap
from typing import TYPE_CHECKING, Any

from spectrace.core.interface.errors import Exit, UsageError
from spectrace.core.interface.machine import Step
from spectrace.core.interface.reports import (
    NotChecked,
    Unchecked,
    format_count,
    format_groups,
    format_seconds,
    join_properties,
    truncate,
)
from spectrace.logs.api.text import COLUMNS, MAX_WIDTH, Report, ReportedResult, all_of, section
from spectrace.logs.diagnosis.diagnose import Diagnosis, Suspect, describe_suspect
from spectrace.logs.events.binding import format_toml
from spectrace.logs.events.event import LogEvent
from spectrace.logs.files.lines import json_text
from spectrace.logs.validation.account import (
    count_absent,
    count_totals,
    describe_idle,
    list_not_checked,
)
from spectrace.logs.validation.audit import LogAudit
from spectrace.logs.validation.coverage import Coverage
from spectrace.logs.validation.explanation import Explanation
from spectrace.logs.validation.line_uses import describe_absent
from spectrace.logs.validation.results import LogResult, choose_config
from spectrace.logs.validation.sizes import UsedInstance
from spectrace.logs.validation.validate import OpenGoal

if TYPE_CHECKING:
    from spectrace.core.interface.diagrams import Diagram, DrawnStep, TraceEvent
    from spectrace.core.interface.spec import SpecCoverage


MAX_IDS = 5  # that are named as unfinished, unless the report is verbose
MAX_LINES = 40  # of the report of a rejection, unless it is verbose


class Validated(ReportedResult):
    """The result of a validation.

    verdict: "accept", "reject", or "inconclusive" (a limit was reached, or there is a gap).
    instance: the sizes, parameters, network and faults that were used.
    audit: how much of an accepted log the reference interpreter has replayed, or None.
    explanation: with `explain`, the steps up to the end or the rejected line; otherwise None.
    suspect: without a verdict, the `place` and `reasons` of the furthest line reached, or None.
    hints: without a verdict, the features that make the search costly, each with a remedy.
    """

    traces: list[str]
    instance: UsedInstance | None = None
    audit: LogAudit | None = None
    explanation: Explanation | None = None
    suspect: Suspect | None = None
    hints: Sequence[str] = ()
    shows_steps = False  # in the text and in JSON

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
        """A page with the source of the spec, in which the parts in `never_taken` are marked."""
        return self._require_coverage().draw(self)

    def _require_coverage(self) -> SpecCoverage:
        if self.spec_coverage is None:
            raise UsageError("there is no coverage, as the validation did not finish")
        return self.spec_coverage

    def lines(self, coverage: bool = False, verbose: bool = False) -> list[str]:
        """The text that the command prints, also with `--coverage` and `--verbose`."""
        report = self.report(verbose)
        excess = len(report.lines()) - MAX_LINES
        if excess > 0 and not verbose:
            del report.body[-excess:]
        lines = report.lines()
        # A rejection ends with an empty line and its location. The coverage goes before these.
        end = len(lines) - 2 if report.place else len(lines)
        added = self._list_coverage() if coverage else []
        if self.explanation and self.shows_steps:
            added += section("the steps:", self.explanation.lines())
        return [*lines[:end], *added, *lines[end:]]

    def data(self) -> dict[str, Any]:
        """The object of `--json`, with the keys that every kind of input has.

        A key that is new for all of them is added here, and to docs/reference/logs.md.
        """
        shown = self.explanation if self.shows_steps else None
        return {
            "spec": None,
            "traces": self.traces,
            "binding": None,
            "verdict": self.verdict,
            "place": self.place,
            "why": None,
            "interrupted": self.verdict_exit == Exit.INTERRUPTED,
            **dict.fromkeys(["lines", "events", "explained", "totals", "seconds"]),
            "not_checked": self.not_checked_data(),
            "warnings": self.warnings(),
            "coverage": None,
            "diagnosis": None,
            "suspect": self.suspect and self.suspect._asdict(),
            "hints": list(self.hints),
            "instance": self.instance and self.instance._asdict(),
            "audit": self.audit and self.audit._asdict(),
            "explanation": shown and shown.data(),
            **self._collect_data(),
        }

    def _collect_data(self) -> dict[str, Any]:
        """Returns the values for `data` that this kind of input has, and its further keys."""
        raise NotImplementedError

    def warnings(self) -> list[str]:
        """The entries of `not_checked` that look like a mistake, as texts."""
        return list(dict.fromkeys(entry.warning for entry in self.not_checked if entry.warning))

    def _list_coverage(self) -> list[str]:
        return []

    def _title(self) -> str:
        return f"{self.data()['spec']}, {', '.join(PurePath(t).name for t in self.traces)}"

    def picture(self) -> Diagram:
        """What `--html` shows: without steps, only the text."""
        from spectrace.core.interface.diagrams import Diagram

        report = self.report()
        return Diagram(report.files, report.headline.plain, self.verdict == "reject", report.facts)

    def draw(self, form: str = "html") -> str:
        from spectrace.core.interface.diagrams import render_diagram

        return render_diagram(self.picture(), form, self)


class LogReport(Validated):
    """The result for logs with a binding, and for ITF files."""

    def __init__(self, traces: list[str], result: LogResult, diagnosis: Diagnosis | None) -> None:
        self.traces = traces
        self.result = result
        self.diagnosis = diagnosis
        self.coverage = Coverage(result)
        self.instance: UsedInstance = result.validation.describe_instance()
        self._not_checked = list_not_checked(result)
        has_totals = result.verdict == "accept" and not result.validation.compares_states
        self._totals = count_totals(result) if has_totals else None
        self._absent = count_absent(result) if has_totals else {}
        last = choose_config(result.search.frontier)
        if result.verdict == "accept" and result.audit and last.trail and not last.is_wrong_start:
            result.audit.add(last.trail, result.events + result.has_end)
            self.audit = result.audit.summarise(last.state)
        self.unfinished: list[OpenGoal] = []
        if result.verdict == "accept" and not result.binding.at_end:
            self.unfinished = result.validation.list_unfinished(result.search, last)
        if result.verdict == "inconclusive":
            self.suspect = describe_suspect(result.validation)
            self.hints = result.validation.list_costly()
        if result.validation.explains:
            self.explanation = result.validation.explain(result.search)

    @property
    def not_checked(self) -> list[NotChecked]:
        return self._not_checked

    @property
    def spec_coverage(self) -> SpecCoverage:
        coverage: SpecCoverage = self.coverage.of_spec
        return coverage

    @property
    def provisional(self) -> str:  # type: ignore[override]
        return self.result.verdict

    @property
    def place(self) -> str | None:
        stopped = self.result.stopped
        return stopped.event.place if stopped and self.verdict == "reject" else None

    @property
    def verdict_exit(self) -> int:
        # If the search had got stuck at an event before Ctrl-C, its verdict decides.
        is_interrupted = self.result.interrupted and not self.result.stopped
        return Exit.INTERRUPTED if is_interrupted else super().verdict_exit

    def pictured(self) -> bool:
        return self.diagnosis is not None

    def picture(self) -> Diagram:
        """The last steps, or with `explain` all, the lines to blame, and the rejected event."""
        result = self.result
        explanation = self.explanation or result.validation.explain(result.search)
        diagram = super().picture()
        if explanation:
            diagram = explanation.diagram(
                title=self._title(), claim=diagram.claim, facts=diagram.facts
            )
        if result.stopped is None or self.diagnosis is None:
            return diagram
        claim = f"{self.verdict}: {result.stopped.event.place}: {self._claim()}"
        facts = [f"reads as {self.diagnosis.reads_as}"]
        if self.result.explanations > 1:
            facts.append(
                f"{self.result.explanations:,} traces match the preceding events; "
                "the values shown are from one of them"
            )
        line = [] if result.stopped.event.is_end else [json_text(self.diagnosis.line)]
        why = (section("the event:", line) + _explain(self.diagnosis))[1:]  # the first is empty
        steps = [*diagram.steps, _draw_rejected(result, explanation, diagram)]
        diagram = replace(diagram, claim=claim, facts=facts, why=why, steps=steps, wrong=True)
        return _add_blamed(diagram, result, explanation, self.diagnosis).fold_lanes()

    # ── JSON ──

    def _collect_data(self) -> dict[str, Any]:
        result = self.result
        return {
            "spec": result.validation.name,
            "binding": result.binding.file or None,
            "why": result.why or None,
            "interrupted": result.interrupted,
            "lines": result.lines,
            "events": result.events,
            "explained": result.explained,
            "explanations": result.explanations,
            "most_explanations": result.search.tracker.most,
            "thorough": result.thorough,
            "ignored": dict(result.rules.ignored),
            "unknown_messages": dict(result.rules.unknown_messages),
            "silent": dict(self._count_silent_steps()),
            "seconds": round(result.seconds, 3),
            "lines_per_second": round(result.lines / result.seconds) if result.seconds else None,
            "scope": result.validation.list_scope_data(result),
            "totals": self._totals,
            "absent": self._absent,
            "unfinished": [goal.data() for goal in self.unfinished],
            "guesses": self._list_guesses(),
            "offsets": result.search.order.offsets,
            "coverage": self.coverage.data(),
            "diagnosis": self.diagnosis.data() if self.diagnosis else None,
        }

    def warnings(self) -> list[str]:
        return [*self.result.warnings, *super().warnings()]

    def silent(self) -> tuple[int, ...]:
        """Returns the number of steps of each [[silent]] rule of the binding, in the explanation
        that has the fewest in all."""
        used = (config.used for config in self.result.search.frontier)
        return min(used, key=sum, default=(0,) * len(self.result.rules.silent_rules))

    def _count_silent_steps(self) -> list[tuple[str, int]]:
        counts = zip(self.result.rules.silent_rules, self.silent(), strict=True)
        return [(rule.silent.do, n) for rule, n in counts if rule.is_counted]

    # ── text ──

    def report(self, verbose: bool = False) -> Report:
        body = []
        if (d := self.diagnosis) and (stopped := self.result.stopped):
            places = ", from ".join(dict.fromkeys([d.place, stopped.event.origin]))
            rows = [f"--> {places}", json_text(d.line), f"reads as {d.reads_as}"]
            if stopped.event.is_end:
                rows = [rows[0], "the log ends after this line"]
            body = section("the event:", rows) + _explain(d)
            handlers = {x.name for x in stopped.search.machine.actions if x.kind == "handler"}
            handlers -= {x.action.name for x in self.result.rules.calls()}
            handlers -= {x for x in handlers if x.startswith("missing ")}  # these are inferred
            notices = sorted(f"`{x}`" for x in handlers if x.startswith("on disconnect("))
            if not d.property and handlers:
                omitted = " or ".join(notices) or "deliveries"
                body += ["", f"hint: if the log omits {omitted}, add [[silent]] to the binding"]
            if not d.property and (hint := self.result.rules.suggest_cure()):
                body += ["", f"hint: {hint}"]
        spec = self.result.validation.name
        details = self._list_details(verbose)
        files = ", ".join(self.traces)
        warnings = self.result.warnings
        # A diagnosis needs the room, so what the user has meant to leave unchecked is not listed.
        # Ignored lines (EVENT) are, as they may be the cause of the rejection.
        if self.diagnosis and not verbose:
            entries = [x for x in self.not_checked if not x.is_excused or x.kind is Unchecked.EVENT]
            account = [truncate(line, COLUMNS - 2) for line in format_groups(entries)]
        else:
            account = self.format_not_checked(verbose)
        report = Report(
            spec, files, self.verdict, self._claim(), details, warnings, body, self.place, account
        )
        report.truncates_details = verbose or self.provisional != "accept"  # or their parts are
        # The scope takes room. `shorten` makes up for it, first by removing these two sections.
        if not verbose and self.result.validation.list_scope():
            report.shorten(MAX_LINES - 1, ["possible instead, for example:", "before it:"])
        return report

    def _list_coverage(self) -> list[str]:
        return self.coverage.lines()

    def _claim(self) -> str:
        result = self.result
        if result.verdict == "reject" and result.stopped and result.stopped.event.is_end:
            return f"`at_end` does not hold after {format_count(result.events, 'event')}"
        if result.verdict == "reject":
            return f"{result.validation.name} does not allow event {result.explained + 1:,}"
        if result.verdict != "accept":
            return f"{result.why}, after {format_count(result.explained, 'event')}"
        if gaps := self.describe_gaps():
            return gaps
        explained = f"{all_of(result.events, 'event')} explained"
        return f"interrupted; {explained} so far" if result.interrupted else explained

    def _list_guesses(self) -> list[str]:
        search = self.result.search
        return [*self.result.validation.list_guesses(search), *search.order.guesses]

    def _list_details(self, verbose: bool) -> list[str]:
        result = self.result
        silent = ", ".join(f"{n:,} {name}" for name, n in self._count_silent_steps())
        details = [f"silent steps: {silent}"] if silent else []
        is_short = result.verdict == "accept" and not verbose
        if self.suspect and self.diagnosis and self.suspect.place != self.diagnosis.place:
            details[:0] = self.suspect.lines()
        details += (f"hint: {x}" for x in self.hints)
        if result.is_impossible:
            details.append(
                "its message is received more often than the lines before it can send it"
            )
        if result.is_solved and result.stopped:
            details.append("no choice of the unlogged values explains it; the reason shows one")
        scope = result.validation.list_scope()
        shown = []
        partly = {x.subject for x in self.not_checked if x.kind is Unchecked.PROPERTY}
        held = [x for x in result.validation.list_held() if x not in partly]
        if held and result.verdict == "accept" and result.events:
            shown.append(f"checked: {join_properties(held, verbose)}")
        if result.has_end and result.verdict == "accept":
            shown.append("`at_end` holds")
        shown += [describe_goal(goal, verbose) for goal in self.unfinished]
        if result.stopped and not verbose:
            scope = [truncate(line, COLUMNS - 2) for line in scope]
        states = format_count(result.explanations, "possible end state")
        states = "open choices solved by Z3" if result.is_solved else states
        rate = ""
        if verbose:
            details[:0] = [f"binding: {result.binding.file}"] if result.binding.file else []
            states += "" if result.is_solved else f" (at most {result.search.tracker.most:,})"
            if result.seconds > 0.01:
                rate = f", {result.lines / result.seconds:,.0f} lines/s"
        lines = format_count(result.lines, "line")
        details += self._list_guesses()
        if offsets := result.search.order.offsets:
            shown.append(f"offsets = {format_toml(dict(sorted(offsets.items())))}")
        is_determined = result.explanations == 1 and not result.is_solved
        counts = lines if is_determined and not verbose else f"{lines}, {states}"
        work = [f"{counts}, {format_seconds(result.seconds)}{rate}"]
        if totals := self._totals:
            values = f"{totals['compared']:,} of {format_count(totals['values'], 'value')}"
            work.append(f"{values} compared")
            if totals["dropped"] or verbose:
                work[-1] += f"; {totals['dropped']:,} of {lines} dropped"
        work += describe_absent(self._absent, "event")
        work += describe_idle(result) if result.verdict == "accept" else []
        instance = wrap(self.instance.describe(), MAX_WIDTH - 2)
        notes = result.validation.list_notes()
        if is_short:
            groups = shown, [" ".join(instance), *scope, *notes, *details], work
            return ["; ".join(truncate(x, MAX_WIDTH) for x in group) for group in groups if group]
        audit = [self.audit.describe()] if self.audit else []
        return list(dict.fromkeys([*scope, *shown, *details, *work, *instance, *notes, *audit]))


def describe_goal(goal: OpenGoal, verbose: bool) -> str:
    ids = goal.describe_ids()
    if not verbose and len(ids) > MAX_IDS:
        ids = [*ids[:MAX_IDS], f"and {len(ids) - MAX_IDS:,} more"]
    if goal.name != "terminal":
        return f"{goal.name} is still pending" + (f" for {', '.join(ids)}" if ids else "")
    return f"{', '.join(ids) or 'the protocol'} {'have' if ids[1:] else 'has'} not finished"


def _draw_rejected(
    result: LogResult, explanation: Explanation | None, diagram: Diagram
) -> DrawnStep:
    from spectrace.core.interface.diagrams import DrawnStep

    assert result.stopped
    event = result.stopped.event
    label, drawn = _place_event(result, event, explanation.steps if explanation else (), diagram)
    if message := drawn.message:
        sender = diagram.steps[message.at - 1].event.process if message.at else None
        drawn = replace(drawn, message=replace(message, sender=sender))
        label += f" {message.text}"
    actor = f"{drawn.process}: " if drawn.process else ""
    return DrawnStep(f"{actor}{label}  ({event.origin})", drawn, wrong=True)


def _place_event(
    result: LogResult, event: LogEvent, steps: Sequence[Step], diagram: Diagram
) -> tuple[str, TraceEvent]:
    """The label and the lane of an event that has no step of the spec in the diagram."""
    from spectrace.core.interface.diagrams import TraceEvent

    stopped = result.stopped
    assert stopped
    kind = stopped.kind if event is stopped.event else stopped.search.rules.kind(event)
    label = result.validation.make_reasons(stopped, []).name_steps(event, kind) if kind else ""
    lane = None if event.node is None else str(event.node)
    lane = next((x for x in diagram.lanes if x.strip('"') == lane), lane)
    drawn = TraceEvent(lane, "action", label)
    return label, result.validation.place_rejected(drawn, replace(stopped, event=event), steps)


def _add_blamed(
    diagram: Diagram, result: LogResult, explanation: Explanation | None, diagnosis: Diagnosis
) -> Diagram:
    """Marks the steps of the lines that the report blames, and draws older ones before a gap."""
    from spectrace.core.interface.diagrams import DrawnStep

    blamed = {line.event.origin: line for line in diagnosis.blamed}
    places = [*explanation.places, None] if explanation else [None]
    steps = [
        replace(x, is_blamed=at in blamed) for x, at in zip(diagram.steps, places, strict=True)
    ]
    older = []
    for event, text in blamed.values() if explanation and explanation.omitted_events else ():
        if event.origin not in places:
            drawn = replace(_place_event(result, event, (), diagram)[1], message=None)
            older.append(DrawnStep(text, drawn, is_blamed=True))
    diagram = replace(diagram, steps=steps)
    return diagram.prepend(older) if older else diagram


def _explain(diagnosis: Diagnosis) -> list[str]:
    """Formats the sections of a diagnosis that follow the rejected event."""
    others = []
    for other in diagnosis.others:
        others += [f"{other['place']}  {other['reads_as']}", *(f"  {x}" for x in other["reasons"])]
    return [
        *section(f"why ({diagnosis.about}):", diagnosis.reasons or ["no step is possible"]),
        *section("the order may be to blame:", diagnosis.order),
        *section("other nodes are stuck at:", others),
        *section("possible instead, for example:", diagnosis.enabled[:6]),
        *section("before it:", diagnosis.before),
        *section("the message:", diagnosis.related),
        *section("it would be explained by:", diagnosis.remedies),
    ]


@dataclass(repr=False, eq=False)
class Unfinished(Validated):
    """The result when a limit of time or memory, or Ctrl-C, comes before a verdict."""

    provisional = "inconclusive"

    spec: str
    traces: list[str]
    why: str
    line: str  # file:line of the last one that was read, if any
    seconds: float
    interrupted: bool = False

    @property
    def verdict_exit(self) -> int:
        return Exit.INTERRUPTED if self.interrupted else super().verdict_exit

    def _collect_data(self) -> dict[str, Any]:
        return {
            "spec": self.spec,
            "why": self.why,
            "last_line": self.line or None,
            "seconds": round(self.seconds, 3),
        }

    def report(self, verbose: bool = False) -> Report:
        where = (
            f"the last line read was {self.line}" if self.line else "before the first line was read"
        )
        details = [where, *(self.suspect.lines() if self.suspect else ())]
        details += (f"hint: {x}" for x in self.hints)
        return Report(self.spec, ", ".join(self.traces), self.verdict, self.why, details)
