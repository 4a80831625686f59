"""Checks refinements with the reference semantics."""

from __future__ import annotations

import time
from collections.abc import Callable

from spectrace.checker.core.instance import Instance
from spectrace.checker.core.lasso import Cycle, Lasso, least, shortest_paths
from spectrace.checker.core.liveness import FairnessCondition
from spectrace.checker.core.refinement import FairnessViolation, neglected, violation
from spectrace.checker.deadline import limited, memory_limit
from spectrace.checker.engines import endless, replay
from spectrace.checker.engines.endless import remaining_limits, settled
from spectrace.checker.engines.refinement import checked, comes_first, due, violated
from spectrace.checker.verdict import Limits, Result


def judge(instance: Instance, result: Result, limits: Limits | None = None) -> Result:
    """The result of an exploration, updated by the check that the abstract specs allow every step."""

    def check() -> Result:
        for r in due(instance, result):
            states = violation(instance, r)
            if states and comes_first(trace := replay.behaviour(instance, states), result):
                return violated(result, r, trace)
        return result

    return _within_limits(instance, result, limits, check)


def judge_fairness(instance: Instance, result: Result, limits: Limits | None = None) -> Result:
    """The result of an exploration, updated by the check of the abstract specs' fairness conditions."""

    def check() -> Result:
        for r in instance.refinements:
            if found := neglected(instance, r):
                return violated(result, r, endless.behaviour(instance, lasso(found), found.whole.states.__getitem__))
        return settled(result)

    return _within_limits(instance, result, limits, check)


def _within_limits(instance: Instance, result: Result, limits: Limits | None, check: Callable[[], Result]) -> Result:
    left = remaining_limits(result, limits)
    end = None if left.time_limit is None else time.perf_counter() + left.time_limit

    def within() -> Result:
        with limited(end, memory_limit(left.max_memory)):
            return check()

    return checked(instance.refinements, result, within)


def lasso(found: FairnessViolation) -> Lasso:
    """A short fair behaviour that breaks the condition."""

    def steps(n: int) -> list[tuple[int | None, frozenset[FairnessCondition]]]:
        return [(target, conditions) for target, conditions, _ in found.graph.steps[n]]

    def cycle(start: int) -> Cycle:
        part = next(p for p in found.parts if start in p)
        return Cycle(start, part.__contains__, found.visits.__contains__, steps)

    ends = set[int]().union(*found.parts)
    stems = shortest_paths(
        found.whole.initial, lambda n: [t for t, _, _ in found.whole.steps[n] if t is not None], ends.__contains__
    )
    shortest = least(stems, cycle)
    assert shortest
    return shortest
