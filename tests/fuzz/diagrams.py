"""Compares `--engine symbolic` with the reference search, and with the oracle."""

from collections import Counter
from dataclasses import replace

import spectrace
from fuzz import thresholds
from fuzz.plain_graph import build_small_graph, is_violated
from fuzz.product import Finding
from spectrace.core.base.graphs import strong_components
from spectrace.core.checking.auditing.budget import Budget
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.spec.search import run_search
from spectrace.core.checking.spec.symbolic import search_symbolic
from spectrace.core.sizing.widening import with_unlimited_capacities

MAX_STATES = 1500
# A small spec would use neither the search for an order, nor the partitions of properties.
APART = {"core.engines.symbolic.conditions.MAX_LISTED": 0}
ORDERED = {
    "core.engines.symbolic.planning.DECLARED_WORK": -1,
    "core.engines.symbolic.planning.FIRST_WORK": -1,
    "core.engines.symbolic.order.MOVES_PER_KIND": 2,
    "core.engines.symbolic.order.WALKS": 2,
    "core.engines.symbolic.lassos.BREADTH_FIRST_WORK": -1,
}
THRESHOLDS = [{}, APART, APART | ORDERED, {"core.engines.symbolic.cells.MAX_CELLS": 2}]


def summarise(result) -> dict:
    summary = {"verdict": result.verdict, "property": result.property}
    if result.trace is not None:
        return summary | {"steps": len(result.trace) if result.trace.loop is None else "a lasso"}
    return summary | {
        "states": result.distinct_states,
        "bound": (bool(result.cut), result.excluded),
        "taken": {name for name, count in result.fired.items() if count},
        "reached": set(result.witnesses),
        "vacuous": {entry.subject for entry in result.omissions},
    }


def drop_unsupported(instance):
    simple = tuple(prop for prop in instance.temporal if prop.kind != "nested")
    return replace(instance, temporal=simple, refinements=())


def compare_cycles(text: str, seed: int = 0) -> Counter | None:
    """Decides each temporal property alone. Returns what was covered; None if it is too large."""
    instance = drop_unsupported(with_unlimited_capacities(spectrace.bind(text)))
    if not instance.temporal or not (graph := build_small_graph(instance)):
        return None
    parts = strong_components(set(range(len(graph.states))), graph.list_targets)
    totals = Counter(cyclic=any(len(part) > 1 for part in parts))
    unfair = replace(graph, steps=[[(n, frozenset(), x) for n, _, x in own] for own in graph.steps])
    for prop in instance.temporal:
        with thresholds.lowered(THRESHOLDS[seed % len(THRESHOLDS)]):
            alone = replace(instance, temporal=(prop,))
            trace = search_symbolic(alone, SearchOptions(deadlock=False), None).result.trace
        if (trace is not None) != is_violated(instance, graph, prop):
            raise Finding("the diagrams differ on liveness", f"{prop.name}, seed {seed}:\n{text}")
        if trace is None:
            totals["holds"] += 1
            totals["holds by fairness"] += is_violated(instance, unfair, prop)
        else:
            totals["violated"] += 1
            totals["lassos with a cycle"] += trace.loop not in (None, len(trace))
    return totals


def compare_diagrams(spec, seed: int, oracle=None) -> str | None:
    """Returns the verdict, or None if the spec is refused or too large. Raises Finding."""
    options = SearchOptions(deadlock=bool(oracle) or seed % 3 == 0)
    reference = replace(options, engine="python", limits=spectrace.Limits(MAX_STATES))
    try:
        instance = drop_unsupported(spectrace.bind(spec))
        expected = run_search(instance, reference, None).result
    except spectrace.SpecErrors, spectrace.BindError:
        return None
    if instance.view or expected.distinct_states >= MAX_STATES:
        return None
    with thresholds.lowered(THRESHOLDS[seed % len(THRESHOLDS)]):
        actual = search_symbolic(instance, replace(options, audit=Budget(0.003)), None).result
    if summarise(actual) != summarise(expected):
        raise Finding("the diagrams differ", f"{summarise(actual)}\n{summarise(expected)}")
    if oracle and actual.verdict == "holds":
        found = oracle.safety, oracle.counts["states"]
        if not oracle.graph.spec.abstract and found != (None, actual.distinct_states):
            raise Finding("the oracle contradicts the diagrams", str(found))
    return actual.verdict
