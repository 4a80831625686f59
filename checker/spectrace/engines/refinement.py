"""Turns counterexamples to refinements into traces, replayed by the reference interpreter."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from spectrace.base.deadline import MemoryLimitExceeded, TimeLimitExceeded
from spectrace.core.semantics.bounds import is_within_bound
from spectrace.core.semantics.refinement import is_abstract_step, map_state
from spectrace.core.typed.capacities import OVERFLOW_TEXT, CapacityExceeded
from spectrace.core.typed.instance import BoundRefinement, Instance
from spectrace.core.typed.ir import ErrorKind
from spectrace.engines.liveness import mark_unfinished
from spectrace.engines.replay import Disagreement, as_step, outcomes
from spectrace.engines.results import Result, Trace, Verdict


def refinements_to_check(instance: Instance, result: Result) -> tuple[BoundRefinement, ...]:
    """The refinements to check after a search: all if it found nothing wrong and ended, or reached
    the limit of states or depth; after a violation or deadlock those that the instance asks for;
    else none.
    """
    if result.verdict is Verdict.HOLDS or result.stopped_by in ("states", "depth"):
        return instance.refinements
    declared = instance.model.instances.get(instance.name)
    if declared is None or result.verdict not in (Verdict.VIOLATED, Verdict.DEADLOCK):
        return ()
    return tuple(r for r in instance.refinements if r.name in declared.asks)


def comes_first(trace: Trace, result: Result) -> bool:
    """Is this refinement violation reported instead of the search's own result?

    Yes, unless its trace is longer.
    """
    return result.trace is None or len(trace) <= len(result.trace)


def run_refinement_check(
    refinements: Iterable[BoundRefinement], result: Result, check: Callable[[], Result]
) -> Result:
    """The result after the refinements were checked; if a limit comes first, `holds` becomes
    `unknown`.
    """
    try:
        return check()
    except CapacityExceeded as narrow:  # see checker/spectrace/sizing/widening.py
        return result.with_(
            verdict=Verdict.SPEC_FAULT,
            message=f"{OVERFLOW_TEXT} a step of the abstract spec",
            error_kind=ErrorKind.OVERFLOW,
            growing=narrow.needs,
        )
    except TimeLimitExceeded:
        why = "time"
    except MemoryLimitExceeded:
        why = "memory"
    except KeyboardInterrupt:
        why = "interrupt"
    if result.verdict is not Verdict.HOLDS:
        return result
    names = ", ".join(r.name for r in refinements)
    return mark_unfinished(result, why).with_(message=f"while {names} was checked")


def report_refinement_violation(result: Result, r: BoundRefinement, trace: Trace) -> Result:
    """Updates the result with this counterexample to a refinement."""
    return result.with_(
        verdict=Verdict.VIOLATED, property=r.name, trace=trace, stopped_by="event", exhaustive=False
    )


def append_wrong_step(instance: Instance, r: BoundRefinement, way: Trace) -> Trace:
    """Extends the trace by a step that the abstract spec does not allow. Raises Disagreement."""
    before = way.states[-1]
    image = map_state(instance, r, before)
    for action, outcome in outcomes(instance, before):
        if outcome.state is None or not is_within_bound(instance, outcome.state):
            continue
        if not is_abstract_step(r, image, map_state(instance, r, outcome.state)):
            return Trace(way.initial, (*way.steps, as_step(action, outcome)))
    raise Disagreement(f"every step is one of {r.name}")
