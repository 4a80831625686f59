"""Looks for a failure in the states that a view or a SYMMETRY has kept a search from exploring.

They may lose states by design, so such a failure is no bug in spectrace. But its trace is a real
behaviour of the model, and becomes the verdict.
"""

from __future__ import annotations

from contextlib import suppress
from random import Random

from spectrace.core.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.checking.auditing.budget import Budget, deadline
from spectrace.core.checking.auditing.interface import AuditedModel, Refuted
from spectrace.core.checking.auditing.reference import ReferenceSearch
from spectrace.core.engines.results import HiddenFailure, Result, Verdict
from spectrace.core.models.machine import ModelError
from spectrace.core.models.search import Path

SHARE = 0.3  # of the audit's budget, after a search that has no other audit
MIN_WALK_STEPS = 20


def explore_plainly(search: ReferenceSearch, until: float, depth: int, random: Random) -> int:
    """Searches and then walks, until the meter reads `until`. Returns the number of walks.

    depth: that of the search which has merged states. Raises Refuted.
    """
    meter = search.meter
    search.search(pause_at=(meter.spent + until) / 2)
    walks = 0
    while not search.complete and meter.spent < until:
        walks += 1
        meter.spend(1)
        search.walk(random, max(MIN_WALK_STEPS, 2 * depth))
    return walks


def find_hidden(
    model: AuditedModel, result: Result, budget: Budget, end: float | None
) -> HiddenFailure | None:
    """Returns a failure that the search with this result has missed, if the budget finds one."""
    meter = Meter(budget.units())
    until = SHARE * min(meter.limit, Budget().units())
    try:
        with (
            suppress(WorkLimitExceeded, TimeLimitExceeded),
            enforce_deadline(deadline(meter.limit, end)),
            meter.running(),
        ):
            explore_plainly(ReferenceSearch(model, meter), until, result.depth, Random(0))
    except Refuted as refuted:
        return describe_hidden(refuted)
    return None


def describe_hidden(refuted: Refuted) -> HiddenFailure | None:
    """Returns the failure as plain data, which can leave the process of the audit."""
    if not isinstance(refuted.trace, Path):
        return None
    first, steps = refuted.trace.unwind()
    states = (first, *(step.require_state() for step in steps))
    if isinstance(error := refuted.cause, ModelError):
        kind = getattr(error.cause, "kind", None)  # only errors of a `.spec` have one
        failure = Result(Verdict.SPEC_FAULT, None, error.message, error.where, error_kind=kind)
    else:
        failure = Result(Verdict.VIOLATED if error else Verdict.DEADLOCK, error)
    return HiddenFailure(states, failure)
