"""Checks temporal properties with the reference semantics."""

from __future__ import annotations

import time

from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.core.semantics import liveness
from spectrace.core.semantics.lasso import (
    CycleSearch,
    Lasso,
    find_shortest_lasso,
    find_stems,
    shortest_paths,
)
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Temporal
from spectrace.engines.liveness import (
    conclude_liveness,
    mark_unfinished,
    remaining_limits,
    replay_lasso,
    report_liveness_violation,
)
from spectrace.engines.replay import replay_trace as replayed
from spectrace.engines.results import Limits, Result


def check_liveness(instance: Instance, result: Result, limits: Limits | None = None) -> Result:
    """The result of an exploration, updated by the check of the temporal properties."""
    left = remaining_limits(result, limits)
    end = None if left.time_limit is None else time.perf_counter() + left.time_limit
    try:
        with enforce_limits(end, memory_limit(left.max_memory)):
            return _judge(instance, result)
    except TimeLimitExceeded:
        return mark_unfinished(result, "time")
    except MemoryLimitExceeded:
        return mark_unfinished(result, "memory")
    except KeyboardInterrupt:
        return mark_unfinished(result, "interrupt")


def _judge(instance: Instance, result: Result) -> Result:
    graph = liveness.build_graph(instance)
    for t in instance.temporal:
        if t.kind == "recoverable":
            lost = set(liveness.find_unrecoverable_states(instance, graph, t))
            if lost:
                way = next(
                    shortest_paths(
                        graph.initial,
                        lambda n: [x for x, _, _ in graph.steps[n] if x is not None],
                        lost.__contains__,
                    )
                )
                return report_liveness_violation(
                    result, t, replayed(instance, [graph.states[n] for n in way])
                )
            continue
        found = [
            x
            for env in liveness.quantifier_cases(t)
            if (x := find_counterexample(instance, graph, t, env))
        ]
        if found:
            shortest = min(found, key=lambda x: len(x.stem) + len(x.cycle))
            return report_liveness_violation(
                result, t, replay_lasso(instance, shortest, graph.states.__getitem__)
            )
    return conclude_liveness(result)


def find_counterexample(
    instance: Instance, graph: liveness.ReferenceGraph, t: Temporal, env: liveness.Env
) -> Lasso | None:
    """A counterexample for one combination of values of the outer `forall`."""
    found = liveness.find_violation(instance, graph, t, env)
    if found is None:
        return None
    begins, stays, visits, parts = found

    def steps(n: int) -> list[tuple[int | None, frozenset[liveness.FairnessCondition]]]:
        return [(target, conditions) for target, conditions, _ in graph.steps[n]]

    def cycle(start: int) -> CycleSearch:
        part = next(p for p in parts if start in p)
        return CycleSearch(start, part.__contains__, visits.__contains__, steps)

    def targets(n: int) -> list[int]:
        return [target for target, _ in steps(n) if target is not None]

    ends = set[int]().union(*parts)
    early_ends = ends if liveness.SHAPES[t.kind].may_begin_in_cycle else set()
    early_stems = shortest_paths(graph.initial, targets, early_ends.__contains__)
    return find_shortest_lasso(
        find_stems(graph.initial, begins, stays, ends, steps),
        cycle,
        early_stems,
        begins.__contains__,
    )
