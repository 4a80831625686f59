"""Evaluates the spec's safety properties on the transitions that the code has taken.

Code that follows a wrong spec differs from it nowhere, and still has its bug. So after a run
without a mismatch, a false property is the verdict, with the steps that lead to it.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.interface.machine import Key, ModelError, Property
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.core.interface.runtime import TimeLimitExceeded, enforce_deadline
from spectrace.drivers.graph import InputGraph
from spectrace.drivers.result import DriveResult

Arrival = tuple[Key, int] | None  # the state before and the number of the label; None at the start


def judge_properties(result: DriveResult, graph: InputGraph, end: float | None) -> None:
    """Makes the verdict "violated" if a property is false. `end` is the time limit."""
    spec = graph.spec
    machine = spec.machine
    safety = [p for p in (*machine.properties, *machine.refinements) if p.kind != "reachable"]
    skipped = [p for p in safety if p.name in graph.methods.driver.skip]
    safety = [p for p in safety if p not in skipped]
    _omit(result, skipped, "in `skip`", "take it out", intended=True)
    arrivals: dict[Key, Arrival] = {}
    try:
        with enforce_deadline(end), machine.session():
            for arrival, key in _list_steps(graph) if safety else ():
                is_new = key not in arrivals
                arrivals.setdefault(key, arrival)
                if prop := _find_false(safety, graph, arrival, key, is_new):
                    break
            else:
                return
    except TimeLimitExceeded:
        _omit(result, safety, "the time limit has ended its evaluation", "allow more time")
        return
    edges = []
    while arrival:
        edges.append((arrival[1], key))
        key, arrival = arrival[0], arrivals[arrival[0]]
    trace = spec.make_trace((key, edges[::-1]))
    result.provisional, result.violation = "violated", prop.name
    result.report = spec.presenter.show(trace)
    result.scenario = spec.format_scenario(trace)


def _omit(
    result: DriveResult, props: list[Property], reason: str, remedy: str, intended: bool = False
) -> None:
    for prop in props:
        weight = Weight.INTENDED if intended else Weight.GAP
        entry = NotChecked(
            Unchecked.PROPERTY, prop.name, reason, remedy, weight, Cause.NOT_EVALUATED, prop.place
        )
        result.add_not_checked(entry)


def _list_steps(graph: InputGraph) -> Iterator[tuple[Arrival, Key]]:
    """Yields the initial states that the run has met, and then its transitions, breadth first.

    Those that leave the instance's state constraint (`is_beyond`) are left out.
    """
    queue = [key for key in graph.starts if key in graph.nodes]
    seen = set(queue)
    yield from ((None, key) for key in queue)
    for key in queue:
        node = graph.nodes.get(key)
        taken = {label.number for label in node.taken if not label.is_beyond} if node else ()
        for number, target in graph.spec.table.expand(key) if taken else ():
            if number in taken:
                yield (key, number), target
                if target not in seen:
                    seen.add(target)
                    queue.append(target)


def _find_false(
    safety: list[Property], graph: InputGraph, arrival: Arrival, key: Key, is_new: bool
) -> Property | None:
    """Returns a property that a step violates. An evaluation error counts as a violation."""
    table = graph.spec.table
    due = [p for p in safety if p.kind == "refinement" or p.is_required(arrival is None)]
    due = [p for p in due if is_new or p.kind not in ("invariant", "lemma")]
    if not due:
        return None
    before, state = table.state(arrival[0]) if arrival else None, table.state(key)
    for prop in due:
        try:
            if not prop.holds(before, state, table.levels.get(key, 1)):
                return prop
        except ModelError:
            return prop
    return None
