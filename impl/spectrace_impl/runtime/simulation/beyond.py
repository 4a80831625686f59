"""Repeats a simulation with larger values of the bounds that have stopped it.

An instance is small so that `check` can finish. With `require term < max_terms` and two terms, a
cluster is idle at once, and a flaw that needs three stays hidden. So the same simulation follows
with `-D max_terms=5`, and that flag reproduces whatever it finds. The instance does not allow such
a failure, so it is no verdict: it is shown and listed as not checked, and the exit code is 20.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.errors import BindError
from spectrace.core.interface.reports import (
    Cause,
    DeclaredIn,
    Fix,
    NotChecked,
    Unchecked,
    Weight,
    mark_intended,
)
from spectrace_impl.runtime.goals import STALL
from spectrace_impl.runtime.simulation.result import Run

GROWTH = ((2, 1), (2, 0), (1, 1))  # times and plus; the first that the spec allows


def look_beyond(
    result: Run, simulate: Callable[[dict[str, int]], Run], declared: Sequence[str]
) -> Run:
    """Adds to a passing run what happens beyond its bounds. simulate: takes the changed sizes."""
    bounds = result.progress.bounds
    larger = None
    for times, plus in GROWTH if bounds else ():
        raised = {name: times * value + plus for name, value in bounds.items()}
        with suppress(BindError):  # an assumption may exclude these sizes
            larger, result = simulate(raised), replace(result, raised=raised)
            # A fixed range may be too small for the nodes, and hide a flaw.
            if larger.provisional != "spec_fault" or larger.unplayed:
                break
    if not bounds or not (reason := _describe_doubt(result, larger)):
        return result
    subject = f"beyond {' and '.join(bounds)}"
    remedy = f"repeat the command with that -D, or accept it with --not-checked '{subject}'"
    is_gap = larger is not None and larger.exit != 0
    weight = Weight.GAP if is_gap else Weight.REMARK
    fix = Fix("add to the command", (result.format_raised(),)) if is_gap else None
    entry = NotChecked(Unchecked.STATES, subject, reason, remedy, weight, Cause.BOUND, fix=fix)
    patterns = [*declared, *result.plan.nodes.instance.intended]
    (entry,) = mark_intended([entry], patterns, DeclaredIn.FLAG)
    is_shown = larger is not None and larger.provisional != "nothing_found" and not entry.is_excused
    return replace(
        result, beyond=larger if is_shown else None, omissions=[*result.omissions, entry]
    )


def _describe_doubt(result: Run, larger: Run | None) -> str | None:
    """Why the larger run is no pass, unless that is also true of the first one."""
    if larger is None:
        return "the spec's assumptions do not allow raising them together"
    where = f"with {result.format_raised()}, which the instance does not allow"
    if larger.provisional != "nothing_found":
        return f"{f'{larger.property} is violated' if larger.property else 'the run fails'} {where}"
    known = {entry.subject for entry in result.omissions if not entry.is_excused}
    safety = {x.name for x in larger.plan.nodes.instance.properties if x.kind != "reachable"}
    for entry in larger.omissions:
        if not entry.is_excused and entry.subject in {STALL, "--explore", *safety} - known:
            return f"{where}, {entry.title} is not checked: {entry.reason}"
    return None
