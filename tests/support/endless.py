"""Validates a counterexample to a liveness property: is it a behaviour, is it fair, is the property
false on it?

It shares only the definitions of steps and of fairness conditions with the engines.
"""

from __future__ import annotations

from spectrace.core.semantics.initial import initial_states
from spectrace.core.semantics.interpreter import EvaluationScope, State, evaluate, successors
from spectrace.core.semantics.liveness import conditions_met, quantifier_cases
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Temporal
from spectrace.engines.results import Trace
from spectrace.report.named_values import strip_names


def is_counterexample(instance: Instance, t: Temporal, trace: Trace) -> bool:
    trace = strip_names(trace)
    states = [trace.initial, *(s.state for s in trace.steps)]
    assert trace.initial in initial_states(instance)
    for before, step in zip(states, trace.steps, strict=False):
        assert any(
            o.state == step.state
            for a in instance.actions
            if a.name == step.action
            for o in successors(instance, a, before)
        )
    if t.kind == "recoverable":
        return not can_return(instance, t, states[-1])
    assert trace.loop is not None
    cycle = states[trace.loop :]
    assert cycle[-1] == cycle[0], "it does not return"
    assert is_fair(instance, trace, cycle), "it is not fair"
    return any(
        is_false(instance, t, env, states[: trace.loop + 1], cycle) for env in quantifier_cases(t)
    )


def is_fair(instance: Instance, trace: Trace, cycle: list[State]) -> bool:
    """Does the cycle fulfil every fairness condition?"""
    assert trace.loop is not None
    possible = []
    for s in cycle:
        steps = [
            (a, o)
            for a in instance.actions
            if a.fair
            for o in successors(instance, a, s)
            if o.state not in (None, s)
        ]
        possible.append({p for a, o in steps for p in conditions_met(instance, a, o)})
    taken = set()
    for before, step in zip(cycle, trace.steps[trace.loop :], strict=False):
        for a in instance.actions:
            if (a.name, a.process) == (step.action, step.process):
                same = (
                    o
                    for o in successors(instance, a, before)
                    if o.state == step.state and o.choices == step.binders
                )
                taken |= {
                    p
                    for o in same
                    if o.received == step.received
                    for p in conditions_met(instance, a, o)
                }
    weak = {p for p in set.intersection(*possible) if not p.strong}
    strong = {p for found in possible for p in found if p.strong}
    return not (weak | strong) - taken


def is_false(
    instance: Instance, t: Temporal, env: dict, stem: list[State], cycle: list[State]
) -> bool:
    """Is the property false on the lasso of `stem` and `cycle`?

    env: the values of its quantified variables.
    """

    def true(e: object, s: State) -> bool:
        return bool(evaluate(e, env, EvaluationScope(instance, s)))

    match t.kind:
        case "eventually":
            return not any(true(t.first, s) for s in (*stem, *cycle))
        case "always eventually":
            return not any(true(t.first, s) for s in cycle)
        case "eventually always":
            return not all(true(t.first, s) for s in cycle)
        case "leads_to always":
            return any(true(t.first, s) for s in (*stem, *cycle)) and not all(
                true(t.then, s) for s in cycle
            )
    run = [*stem, *cycle]
    return any(
        true(t.first, s) and not any(true(t.then, x) for x in (*run[i:], *cycle))
        for i, s in enumerate(run)
    )


def can_return(instance: Instance, t: Temporal, state: State) -> bool:
    seen = [state]
    todo = [state]
    while todo:
        s = todo.pop()
        if evaluate(t.first, {}, EvaluationScope(instance, s)):
            return True
        for a in instance.actions:
            if a.kind in ("action", "handler"):
                for o in successors(instance, a, s):
                    if o.state is not None and o.state not in seen:
                        seen.append(o.state)
                        todo.append(o.state)
    return False
