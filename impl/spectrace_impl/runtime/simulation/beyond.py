"""Repeats a simulation with larger values of the bounds that have stopped it.

An instance is small so that `check` can finish. With `require term < max_terms` and two terms, a
cluster is idle at once, and a flaw that needs three stays hidden. So the same simulation follows
with `-D max_terms=5`, and that flag reproduces whatever it finds. The instance does not allow such
a failure, so it is no verdict: it is shown, and listed as not checked.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace

from spectrace.core.interface.errors import BindError, UsageError
from spectrace.core.interface.reports import DeclaredIn, NotChecked, Unchecked, mark_intended
from spectrace.core.interface.spec import ir
from spectrace_impl.runtime.simulation.result import Run

GROWTH = ((2, 1), (2, 0), (1, 1))  # times and plus; the first that the spec allows
MAX_BOUND = 64  # walks would seldom get beyond a larger one


def look_beyond(
    result: Run, simulate: Callable[[dict[str, int]], Run], declared: Sequence[str]
) -> Run:
    """Adds to a passing run what happens beyond its bounds. simulate: takes the changed sizes."""
    bounds = {x: n for x, n in result.progress.bounds.items() if n < MAX_BOUND}
    if not bounds:
        return result
    subject = f"beyond {' and '.join(bounds)}"
    for times, plus in GROWTH:
        raised = {name: times * value + plus for name, value in bounds.items()}
        try:
            larger = simulate(raised)
        except (BindError, UsageError):  # an assumption may exclude these sizes
            continue
        error = larger.outcome.error
        if not (
            error and isinstance(error.node, ir.Fit)
        ):  # a fixed range may be too small for them
            break
    else:
        reason = "the assumptions or ranges of the spec allow no larger values"
        entry = NotChecked(Unchecked.STATES, subject, reason, "try -D", intended=True)
        return replace(result, omissions=[*result.omissions, entry])
    result = replace(result, raised=raised)
    if larger.verdict == "nothing_found":
        return result
    failure = f"{larger.property} is violated" if larger.property else "the run fails"
    reason = f"{failure} with {result.format_raised()}, which the instance does not allow"
    entry = NotChecked(Unchecked.STATES, subject, reason, "repeat the command with that")
    (entry,) = mark_intended(
        [entry], [*declared, *result.plan.nodes.instance.intended], DeclaredIn.FLAG
    )
    return replace(
        result, beyond=None if entry.intended else larger, omissions=[*result.omissions, entry]
    )
