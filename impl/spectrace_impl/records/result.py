"""Presents the result of `spectrace validate` for a record, the log that `spectrace run` writes.

record.py computes the result. The classes here turn it into text, JSON and a diagram, through the
same interface (`Validated`) as the result for any other log.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from spectrace.core.interface.diagrams import Diagram
from spectrace.core.interface.loading import locating_errors
from spectrace.core.interface.reports import (
    DeclaredIn,
    NotChecked,
    Unchecked,
    format_count,
    format_seconds,
    mark_intended,
    text,
)
from spectrace.core.interface.runtime import Budget, perf_counter
from spectrace.core.interface.spec import Model, SpecCoverage
from spectrace.logs.api.text import Report, all_of, section
from spectrace.logs.api.validation_results import Validated, describe_goal
from spectrace.logs.files.lines import Log, json_text
from spectrace.logs.spec.instance import describe_instance
from spectrace.logs.validation.sizes import UsedInstance
from spectrace_impl.records import record
from spectrace_impl.records.behaviour import RecordedBehaviour
from spectrace_impl.records.diagrams import diagram_from_record, lines_until
from spectrace_impl.records.header import Chosen, list_set_sizes
from spectrace_impl.records.itf import read_itf_of_run
from spectrace_impl.records.versions import UNBOUNDED

MAX_PARAMETERS = 4  # that are always shown


def report_record(
    model: Model,
    traces: list[str],
    logs: list[Log],
    budget: Budget | None = None,
    explains: bool = False,
    chosen: Chosen = (None, {}),
) -> RecordAnswer:
    started = perf_counter()
    with locating_errors(model, given=True):
        result = record.validate_record(model, logs, budget=budget, chosen=chosen)
    answer = RecordAnswer(traces, result, perf_counter() - started, logs)
    if explains:
        answer.explanation = RecordedBehaviour(model, *logs, chosen=chosen).explain()
    return answer


def report_itf_of_run(
    model: Model, traces: list[str], log: Log, budget: Budget | None = None, explains: bool = False
) -> ItfAnswer | None:
    """The result for an ITF file, if `spectrace run` has written it."""
    started = perf_counter()
    with locating_errors(model, given=True):
        behaviour = read_itf_of_run(model, log, budget)
    if behaviour is None:
        return None
    answer = ItfAnswer(traces, behaviour.result, perf_counter() - started, [behaviour.log])
    answer.explanation = behaviour.explain() if explains else None
    return answer


def _describe_run(result: record.RecordResult) -> UsedInstance:
    """The instance of a record, in which nodes may crash whatever faults the spec declares."""
    used = describe_instance(result.instance, result.instance.name)
    if result.counts["crash"] or result.counts["restart"]:
        return used._replace(faults=[*(used.faults or ()), "crashes as recorded"])
    return used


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
        result.not_checked = mark_intended(result.not_checked, (), DeclaredIn.FLAG)
        self.seconds = seconds
        self.provisional = result.verdict
        self.logs = logs
        self.instance = _describe_run(result)
        self.audit = None if result.rejected else result.audit

    @property
    def spec_coverage(self) -> SpecCoverage | None:
        return self.found.coverage

    @property
    def not_checked(self) -> list[NotChecked]:
        return self.found.not_checked

    def pictured(self) -> bool:
        return True

    def picture(self) -> Diagram:
        """The recorded run, up to the rejected line."""
        file, _, number = self.found.place.rpartition(":")
        lines = (e.lines[0] for e in record.read_in_order(self.logs)[1])
        place = f"{self.place}: " if self.place else ""
        return diagram_from_record(
            lines_until(lines, file, int(number or 0)),
            title=self._title(),
            claim=f"{self.verdict}: {place}{self.report().claim}",
            wrong=self.found.rejected is not None,
            why=self._explain()[1:],
        )

    @property
    def place(self) -> str | None:
        return self.found.place if self.found.rejected else None

    def _collect_data(self) -> dict[str, Any]:
        recorded = self.found
        rejection = self.found.rejected
        return {
            "spec": recorded.instance.model.name,
            "lines": recorded.lines,
            "unread": recorded.unread,
            "events": recorded.counts.total() + bool(rejection),
            "explained": recorded.counts.total(),
            "seconds": round(self.seconds, 3),
            "coverage": {
                "actions": dict(sorted(recorded.actions.items())),
                "spec": self._require_coverage().data(),
            },
            "unchecked": recorded.unchecked,
            "unfinished": [goal.data() for goal in recorded.unfinished],
            "sampled": recorded.sampled,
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

    def report(self, verbose: bool = False) -> Report:
        recorded = self.found
        claim = f"{all_of(recorded.lines, 'line')} explained"
        if recorded.unread:
            claim = (
                f"{recorded.lines:,} of {recorded.lines + recorded.unread:,} lines are explained"
            )
        shown = [describe_goal(goal, verbose) for goal in recorded.unfinished]
        counts = []
        if rejection := recorded.rejected:
            claim = "the spec does not allow this line"
            if rejection.is_fault:
                claim = "the spec has an evaluation error at this line"
            elif rejection.reasons[0].startswith("a line is missing"):
                claim = "a line is missing before this one"
            elif rejection.property:
                claim = f"{rejection.property} is violated at this line"
        elif recorded.counts["return"]:
            served = ": linearizable, in the order in which nodes executed it" * recorded.has_store
            requests = format_count(recorded.counts["invoke"], "request")
            answers = format_count(recorded.counts["return"], "answer")
            counts.append(f"{requests} of clients, {answers}{served}")
        steps = format_count(recorded.steps - recorded.starts, "step")
        steps += f" of {format_count(recorded.starts, 'node')}"
        counts.append(f"a record of `spectrace run`; {steps}, {format_seconds(self.seconds)}")
        omitted = {x.subject for x in self.not_checked}
        safety = [x.name for x in recorded.instance.properties if x.kind != "reachable"]
        if self.provisional == "accept" and (held := [x for x in safety if x not in omitted]):
            is_whole = all(x.kind is not Unchecked.EVENT for x in self.not_checked)
            scope = "this run" if is_whole else "the recorded steps"
            shown.insert(0, f"properties that held in {scope}: {', '.join(held)}")
        details = [*text.join_lines(shown, verbose), self._describe_instance(verbose)]
        details += text.join_lines(counts, verbose)
        details += [self.audit.describe()] if self.audit and verbose else []
        spec = recorded.instance.model.name
        files = ", ".join(self.traces)
        claim = self.describe_gaps() or claim
        report = Report(spec, files, self.verdict, claim, details, (), self._explain(), self.place)
        report.not_checked = self.format_not_checked(verbose)
        report.truncates_details = False
        return report

    def _describe_instance(self, verbose: bool) -> str:
        """Unless `verbose`, it leaves out the parameters that have their defaults or settings."""
        assert self.instance
        instance = self.found.instance
        defaults = {x: getattr(p.default, "value", None) for x, p in instance.model.params.items()}
        defaults |= {x: instance.sizes.get(x) for x in list_set_sizes(instance.model)}
        sizes = dict(self.instance.sizes)
        for name, value in instance.sizes.items():
            if isinstance(value, int) and value >= UNBOUNDED:
                sizes[name] = "unbounded"
            elif not verbose and len(defaults) > MAX_PARAMETERS and value == defaults.get(name):
                del sizes[name]
        used = self.instance._replace(sizes=sizes)
        faults = list(used.faults or ())
        if used.network == "set":
            network = "set, which allows loss and duplication"
            return used._replace(network=network, faults=faults or None).describe()
        if self.found.counts["disconnect"]:
            faults.append("broken connections as recorded")
        elif self.found.counts["lost"] or self.found.counts["duplicated"]:
            faults.append("faults of messages as recorded")
        return used._replace(faults=faults).describe()

    def _explain(self) -> list[str]:
        if not (rejection := self.found.rejected):
            return []
        line = section("the line:", [f"--> {self.found.place}", json_text(self.found.line)])
        return line + section(f"why ({rejection.about}):", rejection.reasons)

    def _list_coverage(self) -> list[str]:
        counts = [f"  {n:,} × {action}" for action, n in sorted(self.found.actions.items())]
        return counts + self._require_coverage().lines()


class ItfAnswer(RecordAnswer):
    """The result for the ITF file of a run. It also has the JSON keys of any other ITF file."""

    def data(self) -> dict[str, Any]:
        data = super().data()
        data |= {"explanations": 1, "most_explanations": 1, "thorough": False, "scope": []}
        data |= {"ignored": {}, "unknown_messages": {}, "silent": {}, "binding": self.traces[0]}
        data["lines_per_second"] = round(self.found.lines / self.seconds) if self.seconds else None
        data["coverage"] |= {key: {} for key in ("rules", "compared", "guards", "properties")}
        data["coverage"]["unread"] = []
        if diagnosis := data["diagnosis"]:
            lists = "different", "enabled", "before", "related", "remedies"
            diagnosis |= {key: [] for key in lists}
            diagnosis |= {"reads_as": self.found.line.get("action", "a state"), "expected": {}}
        return data
