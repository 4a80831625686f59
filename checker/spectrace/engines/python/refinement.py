"""Checks refinements with the reference interpreter."""

from __future__ import annotations

import time
from collections.abc import Callable

from spectrace.base.deadline import enforce_limits, memory_limit
from spectrace.engines import liveness, replay
from spectrace.engines.liveness import conclude_liveness, remaining_limits
from spectrace.engines.refinement import (
    comes_first,
    refinements_to_check,
    report_refinement_violation,
    run_refinement_check,
)
from spectrace.engines.results import Limits, Result
from spectrace.spec.semantics.lasso import CycleSearch, Lasso, find_shortest_lasso, shortest_paths
from spectrace.spec.semantics.liveness import FairnessCondition
from spectrace.spec.semantics.refinement import (
    FairnessViolation,
    find_fairness_violation,
    find_violation,
)
from spectrace.spec.typed.instance import Instance


def check_refinement(instance: Instance, result: Result, limits: Limits | None = None) -> Result:
    """Updates the result of a search: do the abstract specs allow every step?"""

    def check() -> Result:
        for refinement in refinements_to_check(instance, result):
            states = find_violation(instance, refinement)
            if states and comes_first(trace := replay.replay_trace(instance, states), result):
                return report_refinement_violation(instance, result, refinement, trace)
        return result

    return _within_limits(instance, result, limits, check)


def check_abstract_fairness(
    instance: Instance, result: Result, limits: Limits | None = None
) -> Result:
    """Updates the result of a search: do the abstract specs' fairness conditions hold?"""

    def check() -> Result:
        for refinement in instance.refinements:
            violation = find_fairness_violation(instance, refinement)
            if violation:
                lasso = find_unfair_lasso(violation)
                trace = liveness.replay_lasso(instance, lasso, violation.whole.states.__getitem__)
                return report_refinement_violation(instance, result, refinement, trace)
        return conclude_liveness(result)

    return _within_limits(instance, result, limits, check)


def _within_limits(
    instance: Instance, result: Result, limits: Limits | None, check: Callable[[], Result]
) -> Result:
    remaining = remaining_limits(result, limits)
    deadline = None if remaining.time_limit is None else time.perf_counter() + remaining.time_limit

    def check_within_limits() -> Result:
        with enforce_limits(deadline, memory_limit(remaining.max_memory)):
            return check()

    return run_refinement_check(instance.refinements, result, check_within_limits)


def find_unfair_lasso(violation: FairnessViolation) -> Lasso:
    """A short fair behaviour that breaks the condition."""

    def steps(node: int) -> list[tuple[int | None, frozenset[FairnessCondition]]]:
        return [(target, conditions) for target, conditions, _ in violation.graph.steps[node]]

    def search_cycle(start: int) -> CycleSearch:
        component = next(nodes for nodes in violation.parts if start in nodes)
        return CycleSearch(start, component.__contains__, violation.visits.__contains__, steps)

    ends = set[int]().union(*violation.parts)
    stems = shortest_paths(
        violation.whole.initial,
        lambda node: [target for target, _, _ in violation.whole.steps[node] if target is not None],
        ends.__contains__,
    )
    shortest = find_shortest_lasso(stems, search_cycle)
    assert shortest
    return shortest
