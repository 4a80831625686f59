"""The report of bounded model checking, as text and as JSON."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from rich.text import Text

from spectrace.engines.results import Result, Verdict
from spectrace.report import text
from spectrace.report.explanations import liveness
from spectrace.report.spec import SpecReport
from spectrace.report.trace import JsonEncoder
from spectrace.spec.typed.instance import Instance


def format_report(
    report: SpecReport, total: float, audit_lines: Sequence[str], warnings: Sequence[str]
) -> text.Lines:
    """The report as text. `total` is the duration of the request in seconds."""
    result = report.result
    colour = text.COLOURS.get(result.verdict, text.BAD)
    verdict = "spec fault" if result.verdict is Verdict.SPEC_FAULT else result.verdict.value
    timing = (
        f"{text.format_seconds(total)}: "
        f"encoded in {text.format_seconds(result.seconds['compile'])}, "
        f"solved in {text.format_seconds(result.seconds['explore'])}, bounded model checking"
    )
    lines = [
        text.format_title(report.instance),
        Text.assemble((f"{verdict}:", colour), " " + format_claim(report)),
    ]
    lines += [Text("  " + line) for line in (*_format_caveats(report), timing, *audit_lines)]
    lines += text.format_witnesses(result)
    lines += text.format_warnings(warnings)
    if result.trace is not None:
        lines += [Text(""), *text.format_trace(report.instance, result.trace)]
    return lines + report.why() + report.format_footer()


def format_claim(report: SpecReport) -> str:
    """The text after the verdict."""
    instance = report.instance
    result = report.result
    match result.verdict:
        case Verdict.HOLDS:
            safety = replace(instance, temporal=(), refinements=(), scenarios=())
            properties = text.format_properties(safety, report.deadlock)
            return f"{properties} — {_format_coverage(instance, result)}"
        case Verdict.VIOLATED if result.trace is None:
            return f"{result.property} — {result.message}: {_format_coverage(instance, result)}"
        case Verdict.UNKNOWN:
            return _format_unknown(instance, result)
    return text.format_claim(instance, result)


def _format_unknown(instance: Instance, result: Result) -> str:
    if result.stopped_by is None:
        return text.format_claim(instance, result)
    if result.stopped_by == "bound":
        if result.depth < 0:
            return "no initial state is within the bound of the instance, so nothing was checked"
        unreached = ", ".join(text.unreached_properties(instance, result))
        return (
            f"{unreached} was not reached within the bound of the instance; "
            "states beyond it were not checked"
        )
    reason = ""
    if result.stopped_by != "depth":
        reason = f" (stopped by {text.STOPS.get(result.stopped_by, 'a limit')})"
    if result.depth < 0:
        return f"nothing was decided{reason}"
    steps = text.format_count(result.depth, "step")
    return f"no counterexample of up to {steps}{reason}; longer traces were not checked"


def _format_coverage(instance: Instance, result: Result) -> str:
    """Says why the verdict covers all behaviours: none is longer than the depth reached."""
    steps = text.format_count(result.depth, "step")
    conditions = text.format_conditions(instance)
    if instance.bound is not None:
        return f"{conditions}: apart from stuttering, behaviours have at most {steps} there"
    scope = f"in all behaviours {conditions}".rstrip()
    return f"{scope}: apart from stuttering, they have at most {steps}"


def _format_caveats(report: SpecReport) -> list[str]:
    """What the verdict does not cover."""
    instance = report.instance
    result = report.result
    caveats = []
    if not report.deadlock:
        caveats.append("deadlocks were not checked (--no-deadlock)")
    if instance.bound is not None and result.verdict is not Verdict.HOLDS:
        caveats.append("only within the bound of the instance")
    unreached = text.unreached_properties(instance, result)
    if result.verdict is Verdict.UNKNOWN and unreached and result.stopped_by != "bound":
        caveats.append(f"not reached so far: {', '.join(unreached)}")
    return caveats + liveness.skipped_lines(instance)


def to_json(report: SpecReport, total: float) -> dict[str, Any]:
    """The report as JSON."""
    result = report.result
    return {
        "verdict": result.verdict.value,
        "property": result.property,
        "message": result.message,
        "place": result.place,
        "depth": result.depth,
        "exhaustive": result.exhaustive,
        "within_bound": report.instance.bound is not None,
        "stopped_by": None if result.stopped_by == "event" else result.stopped_by,
        "deadlock_checked": report.deadlock,
        "witnesses": result.witnesses,
        "seconds": {
            "encode": result.seconds["compile"],
            "solve": result.seconds["explore"],
            "total": total,
        },
        "trace": JsonEncoder(report.instance).trace(result.trace),
        "reason": report.explain().reason_data(),
    }
