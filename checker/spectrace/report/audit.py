"""The line that says what the audit of a search covered."""

from __future__ import annotations

from spectrace.core.typed.instance import Instance
from spectrace.engines.results import AuditSummary
from spectrace.report.text import format_count


def audit_line(instance: Instance, audit: AuditSummary) -> str:
    limit = f"; stopped by the {audit.stopped_by} limit" if audit.stopped_by else ""
    if not audit.states:
        return f"not audited: no state fits into the budget, which --audit raises{limit}"
    return (
        "audited: the reference interpreter agrees on "
        f"{_coverage(audit)}{_liveness(instance, audit)}{limit}"
    )


def _coverage(audit: AuditSummary) -> str:
    if audit.complete:
        return "the only state" if audit.states == 1 else f"all {audit.states:,} states"
    sources = ["breadth first"]
    if audit.walks:
        sources.append(format_count(audit.walks, "random walk"))
    if audit.sampled:
        sources.append(f"from {format_count(audit.sampled, 'stored state')}")
    return f"{format_count(audit.states, 'state')} ({', '.join(sources)})"


def _liveness(instance: Instance, audit: AuditSummary) -> str:
    if audit.liveness:
        return ", and on liveness"
    if instance.temporal or instance.refines_fairly:
        return "; liveness was not compared"
    return ""
