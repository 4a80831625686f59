"""The report of bounded model checking (`prove --method bmc`), as text and as JSON.

Finding no counterexample up to the depth is `unknown`. The verdict is `holds` only if no behaviour
is longer. The *bound* is something else: the instance's constraint on the states to consider.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from spectrace.core.interface.diagrams import JsonEncoder
from spectrace.core.interface.errors import StopCause
from spectrace.core.interface.reports import (
    NotChecked,
    Text,
    Unchecked,
    format_count,
    paragraph,
    text,
)
from spectrace.core.interface.search import Result, Verdict
from spectrace.core.interface.spec import Instance, SpecReport
from spectrace.proofs.account import list_assumed


def format_report(
    report: SpecReport, cost: Sequence[str], verbose: bool, seeks_witnesses: bool
) -> text.Lines:
    """The report as text. `cost`: the lines about the time and the audit."""
    lines = report.format_heading(text.with_verdict(report.result, format_claim(report)), verbose)
    lines += [Text(f"  {line}") for line in _list_scope(report, seeks_witnesses)]
    if verbose:
        lines += text.format_witnesses(report.result)
    lines += [Text(f"  {line}") for line in cost]
    return lines + paragraph(report.behaviour()) + report.why() + report.format_footer()


def format_claim(report: SpecReport) -> str:
    """The text after the verdict."""
    if report.result.verdict is Verdict.HOLDS:
        prefix = "" if report.instance.properties else "no invariant to prove; "
        return prefix + _format_coverage(report)
    if report.result.verdict is Verdict.UNKNOWN and report.result.stopped_by:
        return _format_unknown(report.instance, report.result)
    if report.result.verdict is Verdict.UNKNOWN and report.result.depth >= 0:
        steps = format_count(report.result.depth, "step")
        return f"no counterexample of up to {steps}; {report.result.message}"
    return report.format_claim()


def _format_unknown(instance: Instance, result: Result) -> str:
    if result.stopped_by == StopCause.BOUND:
        if result.depth < 0:
            return "no initial state is within the bound, so nothing was checked"
        unreached = ", ".join(text.unreached_properties(instance, result))
        return f"{unreached} was not reached within the bound; no state beyond it was checked"
    stop = f"stopped by {text.STOPS.get(result.stopped_by or '', 'a limit')}"
    if result.depth < 0:
        return f"nothing was decided ({stop})"
    rest = "longer traces were not checked" if result.stopped_by == StopCause.DEPTH else stop
    return f"no counterexample of up to {format_count(result.depth, 'step')}; {rest}"


def _format_coverage(report: SpecReport) -> str:
    """Says why the verdict covers all behaviours: none is longer than the depth reached."""
    steps = format_count(report.result.depth, "step")
    if report.instance.bound is not None:
        limit = text.name_bound(report.instance)
        return f"within {limit}; apart from stuttering, it allows at most {steps}"
    return f"in all behaviours; apart from stuttering, they have at most {steps}"


def list_idle_entries(report: SpecReport) -> list[NotChecked]:
    """What "no deadlock" leaves open, as old messages keep a handler enabled."""
    return [x for x in report.result.omissions if x.kind == Unchecked.DEADLOCK]


def _list_scope(report: SpecReport, seeks_witnesses: bool) -> Iterator[str]:
    """What the verdict is about, and what it depends on."""
    instance = report.instance
    result = report.result
    if result.verdict is Verdict.HOLDS:
        safety = replace(instance, temporal=(), refinements=(), scenarios=())
        has_no_deadlock = report.deadlock and not list_idle_entries(report)
        yield f"checked: {text.format_properties(safety, has_no_deadlock)}"
    if result.verdict is Verdict.VIOLATED and result.trace is None:
        yield f"searched {_format_coverage(report)}"
    if conditions := text.format_conditions(instance):
        yield conditions
    if not report.has_failed:
        yield from text.describe_assumptions(list_assumed(instance, report.deadlock))
    unreached = text.unreached_properties(instance, result) if seeks_witnesses else []
    if result.verdict is Verdict.UNKNOWN and unreached and result.stopped_by != StopCause.BOUND:
        yield f"not reached so far: {', '.join(unreached)}"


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
        "stopped_by": None if result.stopped_by == StopCause.EVENT else result.stopped_by,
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
