"""Formats the line of a report that says what the audit of a search covered.

An audit guards against bugs in the fast engines: the slow reference interpreter recomputes some or
all states of the search, and the results are compared.
"""

from __future__ import annotations

from spectrace.core.engines.results import AuditSummary
from spectrace.core.report.units import format_count


def format_audit(audit: AuditSummary, has_liveness: bool) -> str:
    """What the reference interpreter has confirmed, or why it has checked nothing."""
    limit = f"; stopped by the {audit.stopped_by} limit" if audit.stopped_by else ""
    if not audit.states:
        return f"not audited: no state fits into the budget, which --audit raises{limit}"
    coverage = _format_coverage(audit) + _format_liveness(audit, has_liveness)
    if audit.rechecked:
        coverage += f"; {format_count(audit.rechecked, 'state')} rechecked with caching off"
    return f"audited: the reference interpreter agrees on {coverage}{limit}"


def _format_coverage(audit: AuditSummary) -> str:
    if audit.complete:
        return "the only state" if audit.states == 1 else f"all {audit.states:,} states"
    sources = ["breadth first"]
    if audit.walks:
        sources.append(format_count(audit.walks, "random walk"))
    if audit.sampled:
        sources.append(f"from {format_count(audit.sampled, 'stored state')}")
    # Spliced states are made of parts of stored ones; only the properties are compared in them.
    spliced = f" and {audit.spliced:,} synthetic ones" if audit.spliced else ""
    return f"{format_count(audit.states, 'state')} ({', '.join(sources)}){spliced}"


def _format_liveness(audit: AuditSummary, has_liveness: bool) -> str:
    if audit.liveness:
        return ", and on liveness"
    if has_liveness:
        return "; liveness was not compared"
    return ""
