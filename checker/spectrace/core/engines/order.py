"""The order in which the properties of the whole state graph are checked after a search.

The search itself decides invariants and deadlocks. Three checks need the finished graph: that the
spec refines its abstract specs, that its temporal properties hold, and that it keeps the fairness
conditions of the abstract specs. The Python engine and the native engine each have their own
functions for these, and both call them through this module, so that they report the same failure.
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.base.exits import StopCause
from spectrace.core.base.phases import phase
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.spec.typed.instance import Instance

Check = Callable[[Result], Result]


def nothing_failed(result: Result) -> bool:
    """Does the result say `holds`, or `unknown` only because of the instance's state constraint?"""
    if result.verdict is Verdict.UNKNOWN:
        return result.stopped_by == StopCause.BOUND
    return result.verdict is Verdict.HOLDS


@phase("liveness")
def check_state_graph(
    instance: Instance, result: Result, refinement: Check, liveness: Check, fairness: Check
) -> Result:
    """Applies an engine's checks of refinement, liveness and abstract fairness to a result.

    A check is called only if the instance needs it.
    """
    if instance.refinements:
        result = refinement(result)
    if result.verdict is not Verdict.HOLDS:
        return result
    # Fairness is checked even if the state constraint has left liveness undecided, since a
    # violation is a better answer than `unknown`.
    safe = result
    if instance.temporal:
        result = liveness(safe)
    if instance.refines_fairly and nothing_failed(result):
        result = fairness(safe)
    return result
