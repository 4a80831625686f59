"""Checks refinements with the reference semantics."""

from __future__ import annotations

import time
from collections.abc import Callable

from spectrace.base.deadline import enforce_limits, memory_limit
from spectrace.core.semantics.lasso import CycleSearch, Lasso, find_shortest_lasso, shortest_paths
from spectrace.core.semantics.liveness import FairnessCondition
from spectrace.core.semantics.refinement import (
    FairnessViolation,
    find_fairness_violation,
    find_violation,
)
from spectrace.core.typed.instance import Instance
from spectrace.engines import liveness, replay
from spectrace.engines.liveness import conclude_liveness, remaining_limits
from spectrace.engines.refinement import (
    comes_first,
    refinements_to_check,
    report_refinement_violation,
    run_refinement_check,
)
from spectrace.engines.results import Limits, Result


def check_refinement(instance: Instance, result: Result, limits: Limits | None = None) -> Result:
    """The result of an exploration, updated by the check that the abstract specs allow every
    step.
    """

    def check() -> Result:
        for r in refinements_to_check(instance, result):
            states = find_violation(instance, r)
            if states and comes_first(trace := replay.replay_trace(instance, states), result):
                return report_refinement_violation(result, r, trace)
        return result

    return _within_limits(instance, result, limits, check)


def check_abstract_fairness(
    instance: Instance, result: Result, limits: Limits | None = None
) -> Result:
    """The result of an exploration, updated by the check of the abstract specs' fairness
    conditions.
    """

    def check() -> Result:
        for r in instance.refinements:
            if found := find_fairness_violation(instance, r):
                return report_refinement_violation(
                    result,
                    r,
                    liveness.replay_lasso(
                        instance, find_unfair_lasso(found), found.whole.states.__getitem__
                    ),
                )
        return conclude_liveness(result)

    return _within_limits(instance, result, limits, check)


def _within_limits(
    instance: Instance, result: Result, limits: Limits | None, check: Callable[[], Result]
) -> Result:
    left = remaining_limits(result, limits)
    end = None if left.time_limit is None else time.perf_counter() + left.time_limit

    def within() -> Result:
        with enforce_limits(end, memory_limit(left.max_memory)):
            return check()

    return run_refinement_check(instance.refinements, result, within)


def find_unfair_lasso(found: FairnessViolation) -> Lasso:
    """A short fair behaviour that breaks the condition."""

    def steps(n: int) -> list[tuple[int | None, frozenset[FairnessCondition]]]:
        return [(target, conditions) for target, conditions, _ in found.graph.steps[n]]

    def cycle(start: int) -> CycleSearch:
        part = next(p for p in found.parts if start in p)
        return CycleSearch(start, part.__contains__, found.visits.__contains__, steps)

    ends = set[int]().union(*found.parts)
    stems = shortest_paths(
        found.whole.initial,
        lambda n: [t for t, _, _ in found.whole.steps[n] if t is not None],
        ends.__contains__,
    )
    shortest = find_shortest_lasso(stems, cycle)
    assert shortest
    return shortest
