"""Checks refinements and temporal properties of a `.spec` file with the reference interpreter.

This is the Python engine's second phase, after the search for safety violations (explore.py). Each
check takes the result of that search, and returns it with its own verdict. The reference semantics
decides whether there is a violation; this module enforces the limits and finds a short
counterexample.

For a temporal property that is a *lasso*: a *stem* from an initial state, and a fair cycle. A
violation is given as sets of states of the graph: those where it *begins*, those in which the
behaviour *stays* from then on, those that the cycle *visits* at least one of, and the strongly
connected *components* that have such a cycle. For "P leads to Q", it begins where P holds and Q
does not, and stays where Q is false.
"""

from __future__ import annotations

from collections.abc import Container, Iterable
from contextlib import AbstractContextManager
from functools import partial

from spectrace.core.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.core.base.exits import StopCause
from spectrace.core.base.temporal.tableau import name_formula
from spectrace.core.engines.liveness import (
    conclude_liveness,
    mark_unfinished,
    remaining_limits,
    replay_lasso,
    report_liveness_violation,
)
from spectrace.core.engines.order import check_state_graph
from spectrace.core.engines.refinement import (
    comes_first,
    refinements_to_check,
    report_refinement_violation,
    run_refinement_check,
)
from spectrace.core.engines.replay import replay_trace
from spectrace.core.engines.results import Limits, Result, Trace, Verdict
from spectrace.core.engines.vacuity import describe_idle_refinement
from spectrace.core.spec.semantics import formulas, liveness
from spectrace.core.spec.semantics.lasso import (
    Conditions,
    CycleSearch,
    Lasso,
    find_shortest_lasso,
    find_stems,
    keep_shorter,
    shortest_paths,
)
from spectrace.core.spec.semantics.refinement import (
    FairnessViolation,
    find_fairness_violation,
    find_violation,
    only_stutters,
)
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Temporal
from spectrace.core.system.clocks import perf_counter


def check_graph(instance: Instance, result: Result, limits: Limits | None = None) -> Result:
    """The result of a search, updated by the checks of refinements and temporal properties."""
    return check_state_graph(
        instance,
        result,
        refinement=partial(check_refinement, instance, limits=limits),
        liveness=partial(check_liveness, instance, limits=limits),
        fairness=partial(check_abstract_fairness, instance, limits=limits),
    )


def _enforce_remaining(result: Result, limits: Limits | None) -> AbstractContextManager[None]:
    """Enforces what the search has left of the limits."""
    remaining = remaining_limits(result, limits)
    deadline = None if remaining.time_limit is None else perf_counter() + remaining.time_limit
    return enforce_limits(deadline, memory_limit(remaining.max_memory))


# refinements


def check_refinement(instance: Instance, result: Result, limits: Limits | None = None) -> Result:
    """Do the abstract specs allow every step?"""

    def check() -> Result:
        with _enforce_remaining(result, limits):
            for refinement in refinements_to_check(instance, result):
                graph = liveness.build_graph(instance)
                states = find_violation(instance, refinement, graph)
                if states and comes_first(trace := replay_trace(instance, states), result):
                    return report_refinement_violation(instance, result, refinement, trace)
                if result.verdict is Verdict.HOLDS and only_stutters(instance, refinement, graph):
                    result.omit(describe_idle_refinement(refinement.name, result))
        return result

    return run_refinement_check(instance.refinements, result, check)


def check_abstract_fairness(
    instance: Instance, result: Result, limits: Limits | None = None
) -> Result:
    """Do the abstract specs' fairness conditions hold?"""

    def check() -> Result:
        with _enforce_remaining(result, limits):
            for refinement in instance.refinements:
                if violation := find_fairness_violation(instance, refinement):
                    lasso = _find_unfair_lasso(violation)
                    trace = replay_lasso(instance, lasso, violation.whole.states.__getitem__)
                    return report_refinement_violation(instance, result, refinement, trace)
        return conclude_liveness(result)

    return run_refinement_check(instance.refinements, result, check)


def _find_unfair_lasso(violation: FairnessViolation) -> Lasso:
    """Returns a short behaviour that is fair here, but breaks an abstract spec's fairness."""
    whole = violation.whole
    ends = set[int]().union(*violation.parts)
    stems = shortest_paths(whole.initial, whole.list_targets, ends.__contains__)
    search_cycle = partial(_search_cycle, violation.graph, violation.parts, violation.visits)
    shortest = find_shortest_lasso(stems, search_cycle)
    assert shortest
    return shortest


def _search_cycle(
    graph: liveness.ReferenceGraph,
    components: Iterable[Container[int]],
    visits: Container[int],
    start: int,
) -> CycleSearch:
    """The search for a cycle through `start` and one of `visits`, within its component."""
    component = next(nodes for nodes in components if start in nodes)
    steps = partial(_list_steps, graph)
    return CycleSearch(start, component.__contains__, visits.__contains__, steps)


# temporal properties


def check_liveness(instance: Instance, result: Result, limits: Limits | None = None) -> Result:
    """Do the temporal properties hold?"""
    try:
        with _enforce_remaining(result, limits):
            return _check_properties(instance, result)
    except TimeLimitExceeded:
        return mark_unfinished(result, StopCause.TIME)
    except MemoryLimitExceeded:
        return mark_unfinished(result, StopCause.MEMORY)
    except KeyboardInterrupt:
        return mark_unfinished(result, StopCause.INTERRUPT)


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
    ends = set[int]().union(*components)
    # For some kinds of property, the stem may reach the cycle first, and the violation begin in it.
    early_ends = ends if liveness.SHAPES[prop.kind].may_begin_in_cycle else set()
    early_stems = shortest_paths(graph.initial, graph.list_targets, early_ends.__contains__)
    return find_shortest_lasso(
        find_stems(graph.initial, begins, stays, ends, partial(_list_steps, graph)),
        partial(_search_cycle, graph, components, visits),
        early_stems,
        begins.__contains__,
    )


def _find_nested_counterexample(
    instance: Instance, graph: liveness.ReferenceGraph, prop: Temporal, env: liveness.Env
) -> Lasso | None:
    """Returns a counterexample for a formula with nested temporal operators.

    Its cycle may have to visit several sets of states, and not just one.
    """

    def search_cycle(violation: formulas.FormulaViolation, start: int) -> CycleSearch:
        any_state = range(len(graph.states))
        search = _search_cycle(graph, violation.components, any_state, start)
        return formulas.require_visits(search, [nodes.__contains__ for nodes in violation.visits])

    best = None
    for violation in formulas.find_formula_violations(instance, graph, prop, env):
        best = keep_shorter(best, violation.stems, partial(search_cycle, violation))
    return best and formulas.without_visits(best)
