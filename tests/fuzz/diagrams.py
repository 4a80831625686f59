"""Compares `--engine symbolic` with the reference search, and with the oracle."""

from dataclasses import replace

import spectrace
from fuzz import thresholds
from fuzz.product import Finding
from spectrace.core.checking.auditing.budget import Budget
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.spec.search import run_search
from spectrace.core.checking.spec.symbolic import search_symbolic

MAX_STATES = 1500
# A small spec would use neither the search for an order, nor the partitions of properties.
APART = {"engines.symbolic.conditions.MAX_LISTED": 0}
ORDERED = {
    "engines.symbolic.planning.DECLARED_WORK": -1,
    "engines.symbolic.planning.FIRST_WORK": -1,
    "engines.symbolic.order.MOVES_PER_KIND": 2,
    "engines.symbolic.order.WALKS": 2,
}
THRESHOLDS = [{}, APART, APART | ORDERED, {"engines.symbolic.cells.MAX_CELLS": 2}]


def summarise(result) -> dict:
    summary = {"verdict": result.verdict, "property": result.property}
    if result.trace is not None:
        return summary | {"steps": len(result.trace)}
    return summary | {
        "states": result.distinct_states,
        "bound": (bool(result.cut), result.excluded),
        "taken": {name for name, count in result.fired.items() if count},
        "reached": set(result.witnesses),
        "vacuous": {entry.subject for entry in result.omissions},
    }


def compare_diagrams(spec, seed: int, oracle=None) -> str | None:
    """Returns the verdict, or None if the spec is refused or too large. Raises Finding."""
    options = SearchOptions(deadlock=bool(oracle) or seed % 3 == 0)
    reference = replace(options, engine="python", limits=spectrace.Limits(MAX_STATES))
    try:
        instance = replace(spectrace.bind(spec), temporal=(), refinements=())
        expected = run_search(instance, reference, None).result
    except (spectrace.SpecErrors, spectrace.BindError):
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
