"""Finds the actions whose fairness would help a violated liveness property.

Nearly every counterexample is excluded by the fairness of some action, but often the next one is
just
as bad.  So an action is proposed only if it belongs to a minimal set of actions whose strong
fairness
leaves no counterexample.  This is decided on the whole state graph if that is small, and otherwise
on
the states near the counterexample.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import replace
from itertools import islice

from spectrace.core.semantics import liveness
from spectrace.core.semantics.initial import initial_states
from spectrace.core.semantics.liveness import FairnessCondition, ReferenceGraph
from spectrace.core.semantics.meter import Meter, WorkLimitExceeded
from spectrace.core.semantics.refinement import fairness_violations
from spectrace.core.typed.capacities import CapacityExceeded
from spectrace.core.typed.instance import Instance, Transition
from spectrace.core.typed.ir import base_name
from spectrace.core.typed.model import Fairness
from spectrace.engines.results import Trace

MAX_STATES = 1_000  # of the graph on which fairness is tried
MAX_WORK = 400_000  # for each stage, in the units of core/semantics/meter.py

# Words in the names of actions.  Nobody can promise that a failure happens, unlike its handling.
FAILURE = re.compile(
    r"crash(es)?|fail(s|ures?)?|faults?|los(e|es|s|t)|drops?|kill|dies?|stop|halt|partition"
    r"|disconnect|corrupt|garble|duplicate|outage"
)
REACTION = re.compile(r"detect|handle|notice|suspect|report|recover|repair|heal|restart|over|end")

ActionName = tuple[str | None, str]  # the process, and the action
# a graph, its fair components, the states to visit
Cycles = tuple[ReferenceGraph, list[set[int]], set[int]]


def is_failure(action: Transition) -> bool:
    """Does the name of an action say that it models a failure, as `Crash` or `LoseMessage` do?"""
    if action.receive:
        return False
    words = [
        word.lower() for word in re.findall(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+", base_name(action.name))
    ]
    return any(map(FAILURE.fullmatch, words)) and not any(map(REACTION.fullmatch, words))


def can_be_fairer(action: Transition) -> bool:
    """Could the spec sensibly promise more of this action than it does?"""
    is_own = action.kind in ("action", "handler")
    return (
        is_own and not any(f.strong and not f.joint for f in action.fair) and not is_failure(action)
    )


def helpful_actions(
    instance: Instance, name: str, trace: Trace, candidates: Collection[ActionName]
) -> set[ActionName]:
    """Those candidates whose fairness helps the property or refinement of this name, which `trace`
    violates.
    """
    experiment = _Experiment(instance, name, trace)
    needed = list(experiment.optional)
    if not experiment.holds_with(needed):
        return set()
    for action in experiment.optional:
        others = [a for a in needed if a != action]
        if experiment.holds_with(others):
            needed = others
    return {a for a in candidates if a in needed or (needed and experiment.holds_with([a]))}


class _Experiment:
    """The cycles that violate a property, for trying whether more fairness excludes them all."""

    def __init__(self, instance: Instance, name: str, trace: Trace) -> None:
        self.instance = instance
        self.optional = dict.fromkeys(
            (a.process, a.name) for a in instance.actions if can_be_fairer(a)
        )
        strong = Fairness(strong=True)
        actions = [
            replace(a, fair=(*a.fair, strong)) if can_be_fairer(a) else a for a in instance.actions
        ]
        self.graph = _neighbourhood(replace(instance, actions=tuple(actions)), trace)
        self.cycles: list[Cycles] = []
        with suppress(WorkLimitExceeded, CapacityExceeded), Meter(MAX_WORK).running():
            self.cycles.extend(self._violating_cycles(name))

    def _violating_cycles(self, name: str) -> Iterator[Cycles]:
        declared = replace(
            self.graph, steps=[self._steps(self.graph, n, ()) for n in range(len(self.graph.steps))]
        )
        for t in self.instance.temporal:
            for env in liveness.quantifier_cases(t) if t.name == name else ():
                if violation := liveness.find_violation(self.instance, declared, t, env):
                    _, _, visits, parts = violation
                    yield declared, parts, visits
        for r in self.instance.refinements:
            for broken in fairness_violations(self.instance, r, declared) if r.name == name else ():
                yield broken.graph, broken.parts, broken.visits

    def _steps(
        self, graph: ReferenceGraph, state: int, fair: Collection[ActionName]
    ) -> list[tuple[int | None, frozenset[FairnessCondition], bool]]:
        """The steps of `graph` from a state, with the declared fairness and that of the actions in
        `fair`.
        """

        def applies(p: FairnessCondition) -> bool:
            is_added = p.strong and p.given is not None and (p.process, p.action) in self.optional
            return not is_added or (p.process, p.action) in fair

        pairs = zip(graph.steps[state], self.graph.steps[state], strict=True)
        return [
            (target, frozenset(filter(applies, met)), own)
            for (target, _, own), (_, met, _) in pairs
        ]

    def holds_with(self, fair: Collection[ActionName]) -> bool:
        """Is no violating cycle left if these actions are strongly fair?"""
        for graph, parts, visits in self.cycles:
            fairer = replace(graph, steps=list(graph.steps))
            for part in parts:
                for state in part:
                    fairer.steps[state] = self._steps(graph, state, fair)
                if any(liveness.fair_components(part, fairer, visits)):
                    return False
        return True


def _neighbourhood(instance: Instance, trace: Trace) -> ReferenceGraph:
    """The state graph, or as much of it as the limits allow, breadth first from the trace.  Steps
    to
    other states count as cut, so every counterexample in it is one of the instance.
    """
    initial = [trace.initial]
    with suppress(WorkLimitExceeded), Meter(MAX_WORK).running():
        initial.extend(islice(initial_states(instance), MAX_STATES))
    on_trace = {
        frozenset(s.items()): s for s in (trace.initial, *(step.state for step in trace.steps))
    }
    graph = ReferenceGraph(states=list(on_trace.values()))
    with suppress(WorkLimitExceeded), Meter(MAX_WORK).running():
        for state in liveness.expand_graph(instance, graph, initial):
            if state >= len(on_trace) + MAX_STATES:
                break
    known = range(len(graph.steps))
    steps = [
        [(t if t is not None and t in known else None, met, own) for t, met, own in row]
        for row in graph.steps
    ]
    return ReferenceGraph(
        graph.states[: len(known)], [n for n in graph.initial if n in known], steps
    )


__all__ = ["ActionName", "can_be_fairer", "helpful_actions"]
