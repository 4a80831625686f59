"""The report of a check: the result, the reason for it, and whether the spec expects it; as text
and as JSON.
"""

from __future__ import annotations

import time
from contextlib import suppress
from dataclasses import asdict, dataclass, field
from typing import TYPE_CHECKING, Any

from rich.text import Text

from spectrace.base.command_result import CommandResult, to_lines
from spectrace.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.base.exits import VERDICTS, Exit
from spectrace.base.source import LINES_PER_MODULE
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Expect
from spectrace.engines.results import Limits, Result, Verdict
from spectrace.report import liveness
from spectrace.report import text as report
from spectrace.report.advice import suggest_next_step
from spectrace.report.audit import audit_line
from spectrace.report.crosscheck import CrossCheck
from spectrace.report.expectations import find_mismatches
from spectrace.report.explain import Explainer, Reason
from spectrace.report.named_values import strip_names
from spectrace.report.needed_sizes import needed_sizes_data
from spectrace.report.refinement import (
    RefinementMismatch,
    broken_fairness,
    find_refinement_mismatch,
)
from spectrace.report.stuck import BlockedAction, FaultReport, StuckStateExplainer
from spectrace.report.trace import JsonEncoder
from spectrace.report.watch import WatchedExpressions

if TYPE_CHECKING:
    from spectrace.report.diagrams.diagram import Diagram

EXPLAIN_SECONDS = 2.0  # seconds for the explanation, even after the time limit


@dataclass
class CheckReport(CommandResult):
    """What `spectrace check` prints: a result and its explanation.

    deadlock, threads, limits, witnesses: the arguments of the check.  end: its deadline.  watched:
    expressions to show along behaviours.
    """

    instance: Instance
    result: Result
    deadlock: bool = True
    threads: int = 1
    limits: Limits = field(default_factory=Limits)
    witnesses: tuple[str, ...] = ()
    end: float | None = None
    cross: CrossCheck | None = None
    watched: WatchedExpressions | None = None
    reason: Reason | None = None
    stuck: list[BlockedAction] = field(default_factory=list)
    fault: FaultReport | None = None
    impossible: RefinementMismatch | None = None
    explained: bool = False

    def __post_init__(self) -> None:
        r = self.result
        if r.trace is not None or r.witness_traces:
            witnessed = {name: strip_names(t) for name, t in r.witness_traces.items()}
            self.result = r.with_(
                trace=None if r.trace is None else strip_names(r.trace), witness_traces=witnessed
            )

    @property
    def exit(self) -> int:
        if self.cross and self.cross.disagreements:
            return Exit.DISAGREE
        if self.result.stopped_by == "interrupt":
            return Exit.INTERRUPTED
        return Exit.NEVER if self._endless else VERDICTS[self.result.verdict]

    @property
    def _endless(self) -> bool:
        """Is a liveness property, or the fairness of an abstract spec, violated?"""
        r = self.result
        return r.verdict is Verdict.VIOLATED and (
            r.property in liveness.temporal_property_names(self.instance)
            or (r.trace is not None and r.trace.loop is not None)
        )

    @property
    def problems(self) -> list[str]:
        """The differences from what the spec expects."""
        expect = self.instance.expect
        return (
            find_mismatches(expect, self.result)
            if expect and self.result.verdict is not Verdict.UNKNOWN
            else []
        )

    def explain(self) -> CheckReport:
        """Finds out why a property is violated, why there is a deadlock, or which values led to a
        fault.
        """
        if not self.explained:
            self.explained = True
            with (
                suppress(TimeLimitExceeded),
                enforce_deadline(
                    None
                    if self.end is None
                    else max(self.end, time.perf_counter() + EXPLAIN_SECONDS)
                ),
            ):
                self._explain()
        return self

    def _explain(self) -> None:
        r = self.result
        instance = self.instance
        if r.trace is None:
            return
        last = r.trace.steps[-1].state if r.trace.steps else r.trace.initial
        match r.verdict:
            case Verdict.VIOLATED if r.property:
                self.reason = Explainer(instance).property(r.property, r.trace)
                self.impossible = find_refinement_mismatch(instance, r.property, r.trace)
            case Verdict.DEADLOCK:
                self.stuck = StuckStateExplainer(instance).blocked(last)
            case Verdict.SPEC_FAULT:
                self.fault = StuckStateExplainer(instance).fault(last, r.message, r.place)

    # text

    def lines(self) -> list[str]:
        self.explain()
        r = self.result
        model = self.instance.model
        scope = report.VerdictScope(self.deadlock, self.total)
        lines = report.format_verdict(self.instance, r, scope)
        lines += [Text("  " + audit_line(self.instance, r.audit))] if r.audit else []
        lines += report.format_witnesses(r)
        if r.verdict is not Verdict.UNKNOWN:
            lines += report.format_expectation(self.instance.expect, self.problems, r)
        lines += report.format_disabled_actions(self.instance, r)
        lines += report.format_warnings([*(_warning_text(w) for w in model.warnings), *r.warnings])
        lines += self._others()
        lines += self.cross.lines(self.instance) if self.cross else []
        if r.trace is not None:
            lines += [Text(""), *self.behaviour()]
        hint = suggest_next_step(self.instance, r)
        lines += [
            *self.why(),
            *self._witnessed(),
            *([Text(""), Text(f"hint: {hint}")] if hint else []),
        ]
        for other in self._reports():
            claim = report.format_verdict(other.instance, other.result, scope)[1]
            lines += [Text(""), claim, Text(""), *other.behaviour(), *other.why()]
        return to_lines(lines)

    def behaviour(self) -> report.Lines:
        """The counterexample."""
        t = self.result.trace
        return [] if t is None else report.format_trace(self.instance, t, watched=self.watched)

    def _reports(self) -> list[CheckReport]:
        """The reports of the further violations, if the check was asked to find all."""
        made = (r.reporter(r) for r in self.result.others if r.reporter and r.trace is not None)
        return [r.explain() for r in made if isinstance(r, CheckReport)]

    def _others(self) -> report.Lines:
        """The further violations, one line each."""
        scope = report.VerdictScope(self.deadlock)
        return [
            Text("  also ") + report.format_verdict(self.instance, r, scope)[1]
            for r in self.result.others
        ]

    def why(self) -> report.Lines:
        """The explanation, if there is one, after an empty line."""
        if self._endless:
            lines = ["", *liveness.explain_lasso(self.instance, self.result)]
            if (r := self.result).property in {
                x.name for x in self.instance.refinements
            } and r.trace:
                lines.insert(1, broken_fairness(self.instance, str(r.property), r.trace))
            return [Text(line) for line in lines]
        if self.result.property in {s.name for s in self.instance.scenarios}:
            return [Text(""), Text(self.result.message)]
        if self.reason:
            return [Text(""), *report.format_reason(self.reason)]
        if self.impossible:
            return [
                Text(""),
                *report.format_refinement_mismatch(
                    self.instance, self.impossible, len(self.result.trace or ())
                ),
            ]
        if self.stuck:
            return [Text(""), *report.format_blocked(self.stuck)]
        if self.fault:
            return [Text(""), *report.format_fault(self.instance, self.fault, self.result.message)]
        return []

    def _witnessed(self) -> report.Lines:
        out: report.Lines = []
        for name in self.witnesses:
            found = self.result.witness_traces.get(name)
            if found is None:
                out += [Text(""), Text(f"{name} was not reached")]
            else:
                head = Text(
                    f"{name} is reached after {report.format_count(len(found), 'step')}:",
                    report.BOLD,
                )
                out += [
                    Text(""),
                    head,
                    *report.format_trace(self.instance, found, watched=self.watched),
                ]
        return out

    # picture

    def draw(self, form: str = "html") -> str:
        from spectrace.report.diagrams.formats import render_diagram

        return render_diagram(self.picture(), form)

    def pictured(self) -> bool:
        r = self.result
        return (r.stopped_by == "event" and r.trace is not None) or any(
            n in r.witness_traces for n in self.witnesses
        )

    def picture(self) -> Diagram:
        """The counterexample as lanes; without one, the first witness that was asked for."""
        from spectrace.report.diagrams.diagram import Diagram, diagram_from_trace

        self.explain()
        r = self.result
        instance = self.instance
        _, claim, *facts = (
            line.plain.strip()
            for line in report.format_verdict(instance, r, report.VerdictScope(self.deadlock))
        )
        facts = [report.format_sizes(instance), *facts[:-1]]  # drop the line with time and memory
        heading: dict[str, Any] = {
            "title": f"{instance.model.name} · {instance.name}",
            "claim": claim,
            "facts": [f for f in facts if f],
        }
        witness = next((n for n in self.witnesses if n in r.witness_traces), None)
        if r.trace is not None and r.stopped_by == "event":
            return diagram_from_trace(
                instance,
                r.trace,
                **heading,
                wrong=True,
                why=[line.plain for line in self.why()[1:]],
            )
        if witness is None:
            return Diagram(**heading, wrong=r.verdict not in (Verdict.HOLDS, Verdict.UNKNOWN))
        heading["facts"].append(
            f"{witness} is reached after "
            f"{report.format_count(len(r.witness_traces[witness]), 'step')}:"
        )
        return diagram_from_trace(instance, r.witness_traces[witness], **heading)

    # JSON

    def data(self) -> dict[str, Any]:
        self.explain()
        r = self.result
        i = self.instance
        plain = JsonEncoder(self.instance)
        explore = r.seconds.get("explore", 0.0)
        return {
            "spec": i.model.name,
            "file": i.model.source.name,
            "instance": i.name,
            "sizes": {n: plain.value(v) for n, v in i.sizes.items()},
            "verdict": r.verdict.value,
            "property": r.property,
            "message": r.message,
            "place": r.place,
            "distinct_states": r.distinct_states,
            "transitions": r.transitions,
            "depth": r.depth,
            "exhaustive": r.exhaustive,
            "cut": r.cut,
            "excluded": r.excluded,
            "beyond_bound": "not checked" if r.cut or r.excluded else None,
            "bound": report.format_bound(i),
            "view": report.format_view(i) if r.viewed else None,
            "needed": needed_sizes_data(i, r.needed),
            "faults": report.format_faults(i),
            "symmetry": r.symmetry,
            "symmetric_sorts": report.symmetric_sorts(i) if r.symmetry else [],
            "reduced": r.reduced,
            "obstacles": r.obstacles,
            "advice": r.advice,
            "hint": suggest_next_step(self.instance, r),
            "deadlock_checked": self.deadlock,
            "stopped_by": None if r.stopped_by == "event" else r.stopped_by,
            "limits": _limits(self.limits),
            "engine": r.engine,
            "threads": self.threads,
            "seconds": {
                "compile": r.seconds.get("compile", 0.0),
                "explore": explore,
                "total": self.total,
            },
            "cpu_seconds": r.cpu_seconds,
            "states_per_second": r.distinct_states / explore if explore else None,
            "peak_memory_bytes": r.peak_memory_bytes,
            "bytes_per_state": r.bytes_per_state,
            "fired": r.fired,
            "warnings": [*(_warning_text(w) for w in i.model.warnings), *r.warnings],
            "switched_off": r.switched_off,
            "witnesses": r.witnesses,
            "expected": expectation_data(i.expect),
            "as_expected": None
            if i.expect is None or r.verdict is Verdict.UNKNOWN
            else not self.problems,
            "problems": self.problems,
            "trace": plain.trace(r.trace),
            "loop": r.trace.loop if r.trace else None,
            "fairness": liveness.explain_fairness(i, r.trace) if r.trace else [],
            "witness": plain.trace(
                r.witness_traces.get(self.witnesses[0]) if self.witnesses else None
            ),
            "reason": self.reason_data(),
            "others": [r.data() for r in self.result.others],
            "audit": asdict(r.audit) if r.audit else None,
            "crosscheck": self.cross.data(plain) if self.cross else None,
        }

    def reason_data(self) -> dict[str, Any] | None:
        """The explanation as data."""
        if self.reason:
            return {"property": self.reason.text, **_reason_data(self.reason)}
        if self.impossible:
            return impossible_data(self.instance, self.impossible)
        if self.stuck:
            return {
                "blocked": [{"who": b.who, "action": b.action, "why": b.why} for b in self.stuck]
            }
        if self.fault:
            return {
                "where": self.fault.where,
                "line": self.fault.span.line % LINES_PER_MODULE if self.fault.span else None,
                "values": dict(self.fault.values),
            }
        return None


def impossible_data(instance: Instance, found: RefinementMismatch) -> dict[str, Any]:
    """A step that the abstract protocol does not have, as data."""
    plain = JsonEncoder(next(r.abstract for r in instance.refinements if r.name == found.name))
    before = None if found.before is None else plain.state(found.before)
    actions = [{"action": label, "why": why} for label, why in found.actions]
    return {
        "refines": found.name,
        "before": before,
        "after": plain.state(found.after),
        "actions": actions,
    }


def expectation_data(e: Expect | None) -> dict[str, Any] | None:
    """The `expect` of an instance as data."""
    if e is None:
        return None
    return {
        "verdict": e.verdict,
        "property": e.property,
        **{n: c.number for n, c in e.counts.items()},
    }


def _reason_data(r: Reason) -> dict[str, Any]:
    """A reason as data, with its parts."""
    parts = [
        {"text": p.text, "value": p.truth, "values": dict(p.values), **_reason_data(p)}
        for p in r.parts
    ]
    return {
        "line": r.line and r.line % LINES_PER_MODULE,
        "bindings": [list(b) for b in r.bindings],
        "parts": parts,
    }


def _warning_text(w: Any) -> str:
    return f"{w.message} ({w.source.name}:{w.span.line})"


def _limits(limits: Limits) -> dict[str, Any]:
    given = {
        "max_states": limits.max_states,
        "max_depth": limits.max_depth,
        "max_memory": limits.max_memory,
        "time_limit": limits.time_limit,
    }
    return {n: v for n, v in given.items() if v is not None}
