"""What the engines share for refinement: when it is checked, and how a failure is reported.

A spec that `refines` an abstract spec maps each of its states to an abstract state. Initial states
must map to initial states, and each step to an abstract step or to no change. An engine finds the
state where that fails (native/refinement.py, python/graph_checks.py). This module completes the
counterexample with the offending step, and has the reference interpreter confirm it. If the
interpreter does not, `Disagreement` is raised, which means a bug in the engine.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable

from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded
from spectrace.core.base.exits import StopCause
from spectrace.core.engines.liveness import confirm_fair_lasso, mark_unfinished
from spectrace.core.engines.replay import Disagreement, confirm_trace, extend_trace
from spectrace.core.engines.results import Result, State, Trace, Verdict
from spectrace.core.spec.semantics.bounds import is_within_bound
from spectrace.core.spec.semantics.refinement import (
    find_broken_fairness,
    is_abstract_step,
    map_state,
)
from spectrace.core.spec.typed.capacities import OVERFLOW_TEXT, CapacityExceeded
from spectrace.core.spec.typed.instance import BoundRefinement, Instance
from spectrace.core.spec.typed.ir import ErrorKind


def refinements_to_check(instance: Instance, result: Result) -> tuple[BoundRefinement, ...]:
    """Returns the refinements to check after a search with this result.

    These are all of them if the search holds, or hit the limit on states or depth. After a
    violation or deadlock, they are only those that the instance names with `asks`.
    """
    if result.verdict is Verdict.HOLDS or result.stopped_by in (StopCause.STATES, StopCause.DEPTH):
        return instance.refinements
    declared = instance.model.instances.get(instance.name)
    if declared is None or result.verdict not in (Verdict.VIOLATED, Verdict.DEADLOCK):
        return ()
    return tuple(
        refinement for refinement in instance.refinements if refinement.name in declared.asks
    )


def comes_first(trace: Trace, result: Result) -> bool:
    """Is this counterexample to a refinement no longer than the search's own? Then it wins."""
    return result.trace is None or len(trace) <= len(result.trace)


def run_refinement_check(
    refinements: Iterable[BoundRefinement], result: Result, check: Callable[[], Result]
) -> Result:
    """Runs `check`. If it hits a limit, `holds` becomes `unknown`."""
    try:
        return check()
    except CapacityExceeded as overflow:  # see sizing/widening.py
        return result.with_(
            verdict=Verdict.SPEC_FAULT,
            message=f"{OVERFLOW_TEXT} a step of the abstract spec",
            error_kind=ErrorKind.OVERFLOW,
            growing=overflow.needs,
        )
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        stopped_by = limit.kind
    except KeyboardInterrupt:
        stopped_by = StopCause.INTERRUPT
    if result.verdict is not Verdict.HOLDS:
        return result
    names = ", ".join(refinement.name for refinement in refinements)
    return mark_unfinished(result, stopped_by).with_(message=f"while {names} was checked")


def report_refinement_violation(
    instance: Instance, result: Result, refinement: BoundRefinement, trace: Trace
) -> Result:
    """Updates the result with this counterexample to a refinement. Raises Disagreement."""
    confirm_trace(instance, trace)
    if not _is_violation(instance, refinement, trace):
        raise Disagreement(f"{refinement.name} allows its counterexample")
    return result.with_(
        verdict=Verdict.VIOLATED,
        property=refinement.name,
        trace=trace,
        stopped_by=StopCause.EVENT,
        exhaustive=False,
    )


def _is_violation(instance: Instance, refinement: BoundRefinement, trace: Trace) -> bool:
    """Does the abstract spec forbid the cycle of a trace, its last step, or its only state?"""
    states = trace.states
    if trace.loop is not None:
        confirm_fair_lasso(instance, refinement.name, trace)
        return bool(find_broken_fairness(instance, refinement, states[trace.loop :]))
    before = map_state(instance, refinement, states[-2]) if trace.steps else None
    return not is_abstract_step(refinement, before, map_state(instance, refinement, states[-1]))


def append_wrong_step(instance: Instance, refinement: BoundRefinement, trace: Trace) -> Trace:
    """Extends the trace by a step that the abstract spec does not allow. Raises Disagreement."""
    image = map_state(instance, refinement, trace.states[-1])

    def violates(after: State) -> bool:
        if not is_within_bound(instance, after):
            return False
        return not is_abstract_step(refinement, image, map_state(instance, refinement, after))

    return extend_trace(instance, trace, refinement.name, violates)
