"""Checks temporal properties with the reference interpreter."""

from __future__ import annotations

import time
from functools import partial

from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.base.temporal.tableau import name_formula
from spectrace.engines.liveness import (
    conclude_liveness,
    mark_unfinished,
    remaining_limits,
    replay_lasso,
    report_liveness_violation,
)
from spectrace.engines.replay import replay_trace
from spectrace.engines.results import Limits, Result, Trace
from spectrace.spec.semantics import formulas, liveness
from spectrace.spec.semantics.lasso import (
    Conditions,
    CycleSearch,
    Lasso,
    find_shortest_lasso,
    find_stems,
    keep_shorter,
    shortest_paths,
)
from spectrace.spec.typed.instance import Instance
from spectrace.spec.typed.model import Temporal


def check_liveness(instance: Instance, result: Result, limits: Limits | None = None) -> Result:
    """The result of an exploration, updated by the check of the temporal properties."""
    remaining = remaining_limits(result, limits)
    deadline = None if remaining.time_limit is None else time.perf_counter() + remaining.time_limit
    try:
        with enforce_limits(deadline, memory_limit(remaining.max_memory)):
            return _check_properties(instance, result)
    except TimeLimitExceeded:
        return mark_unfinished(result, "time")
    except MemoryLimitExceeded:
        return mark_unfinished(result, "memory")
    except KeyboardInterrupt:
        return mark_unfinished(result, "interrupt")


def _check_properties(instance: Instance, result: Result) -> Result:
    graph = liveness.build_graph(instance)
    for prop in instance.temporal:
        if prop.kind == "recoverable":
            trace = _find_unrecoverable_trace(instance, graph, prop)
        else:
            with name_formula(prop.name):
                trace = _find_shortest_counterexample(instance, graph, prop)
        if trace is not None:
            return report_liveness_violation(instance, result, prop, trace)
    return conclude_liveness(result)


def _list_steps(graph: liveness.ReferenceGraph, node: int) -> list[tuple[int | None, Conditions]]:
    return [(target, conditions) for target, conditions, _ in graph.steps[node]]


def _find_unrecoverable_trace(
    instance: Instance, graph: liveness.ReferenceGraph, prop: Temporal
) -> Trace | None:
    """A shortest trace to a state from which the condition cannot be reached."""
    unrecoverable = set(liveness.find_unrecoverable_states(instance, graph, prop))
    if not unrecoverable:
        return None
    paths = shortest_paths(graph.initial, graph.list_targets, unrecoverable.__contains__)
    return replay_trace(instance, [graph.states[node] for node in next(paths)])


def _find_shortest_counterexample(
    instance: Instance, graph: liveness.ReferenceGraph, prop: Temporal
) -> Trace | None:
    cases = liveness.quantifier_cases(prop)
    lassos = list(filter(None, (find_counterexample(instance, graph, prop, env) for env in cases)))
    if not lassos:
        return None
    shortest = min(lassos, key=lambda lasso: len(lasso.stem) + len(lasso.cycle))
    return replay_lasso(instance, shortest, graph.states.__getitem__)


def find_counterexample(
    instance: Instance, graph: liveness.ReferenceGraph, prop: Temporal, env: liveness.Env
) -> Lasso | None:
    """A counterexample for one combination of values of the outer `forall`."""
    if prop.kind == "nested":
        return _find_nested_counterexample(instance, graph, prop, env)
    violation = liveness.find_violation(instance, graph, prop, env)
    if violation is None:
        return None
    begins, stays, visits, components = violation
    list_steps = partial(_list_steps, graph)

    def search_cycle(start: int) -> CycleSearch:
        component = next(nodes for nodes in components if start in nodes)
        return CycleSearch(start, component.__contains__, visits.__contains__, list_steps)

    ends = set[int]().union(*components)
    early_ends = ends if liveness.SHAPES[prop.kind].may_begin_in_cycle else set()
    early_stems = shortest_paths(graph.initial, graph.list_targets, early_ends.__contains__)
    return find_shortest_lasso(
        find_stems(graph.initial, begins, stays, ends, list_steps),
        search_cycle,
        early_stems,
        begins.__contains__,
    )


def _find_nested_counterexample(
    instance: Instance, graph: liveness.ReferenceGraph, prop: Temporal, env: liveness.Env
) -> Lasso | None:
    def search_cycle(violation: formulas.FormulaViolation, start: int) -> CycleSearch:
        component = next(nodes for nodes in violation.components if start in nodes)
        steps = partial(_list_steps, graph)
        search = CycleSearch(start, component.__contains__, lambda _: True, steps)
        return formulas.require_visits(search, [nodes.__contains__ for nodes in violation.visits])

    best = None
    for violation in formulas.find_formula_violations(instance, graph, prop, env):
        best = keep_shorter(best, violation.stems, partial(search_cycle, violation))
    return best and formulas.without_visits(best)
