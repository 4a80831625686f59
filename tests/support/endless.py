"""Validates a counterexample to a liveness property.

It must be a behaviour, be fair, and violate the property. This module shares only the definitions
of steps and of fairness conditions with the engines.
"""

from __future__ import annotations

from spectrace.core.engines.results import Trace
from spectrace.core.report.named_values import strip_names
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import EvaluationScope, State, evaluate, successors
from spectrace.core.spec.semantics.liveness import conditions_met, quantifier_cases
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Temporal
from spectrace.core.spec.typed.temporal import TemporalExpr, TemporalOp, TemporalQuant


def is_counterexample(instance: Instance, prop: Temporal, trace: Trace) -> bool:
    trace = strip_names(trace)
    states = [trace.initial, *(s.state for s in trace.steps)]
    assert trace.initial in initial_states(instance)
    for before, step in zip(states, trace.steps, strict=False):
        assert any(
            outcome.state == step.state
            for action in instance.actions
            if action.name == step.action
            for outcome in successors(instance, action, before)
        )
    if prop.kind == "recoverable":
        return not can_recover(instance, prop, states[-1])
    assert trace.loop is not None
    cycle = states[trace.loop :]
    assert cycle[-1] == cycle[0], "the cycle is not closed"
    assert is_fair(instance, trace, cycle), "the cycle is not fair"
    return any(
        is_false(instance, prop, env, states[: trace.loop + 1], cycle)
        for env in quantifier_cases(prop)
    )


def is_fair(instance: Instance, trace: Trace, cycle: list[State]) -> bool:
    """Does the cycle fulfil every fairness condition?"""
    assert trace.loop is not None
    enabled_per_state = []
    for state in cycle:
        enabled = set()
        for action in instance.actions:
            if not action.fair:
                continue
            for outcome in successors(instance, action, state):
                if outcome.state not in (None, state):
                    enabled.update(conditions_met(instance, action, outcome))
        enabled_per_state.append(enabled)

    taken = set()
    for before, step in zip(cycle, trace.steps[trace.loop :], strict=False):
        wanted = (step.state, step.binders, step.received)
        for action in instance.actions:
            if (action.name, action.process) != (step.action, step.process):
                continue
            for outcome in successors(instance, action, before):
                if (outcome.state, outcome.choices, outcome.received) == wanted:
                    taken.update(conditions_met(instance, action, outcome))

    weak = {condition for condition in set.intersection(*enabled_per_state) if not condition.strong}
    strong = {condition for condition in set.union(*enabled_per_state) if condition.strong}
    return not (weak | strong) - taken


def is_false(
    instance: Instance, prop: Temporal, env: dict, stem: list[State], cycle: list[State]
) -> bool:
    """Is the property false on the lasso of `stem` and `cycle`?

    env: the values of its quantified variables.
    """

    def holds(e: object, s: State) -> bool:
        return bool(evaluate(e, env, EvaluationScope(instance, s)))

    match prop.kind:
        case "nested":
            return not is_true_from(instance, prop.formula, env, [*stem, *cycle], len(stem), 0)
        case "eventually":
            return not any(holds(prop.first, s) for s in (*stem, *cycle))
        case "always eventually":
            return not any(holds(prop.first, s) for s in cycle)
        case "eventually always":
            return not all(holds(prop.first, s) for s in cycle)
        case "leads_to always":
            triggered = any(holds(prop.first, s) for s in (*stem, *cycle))
            return triggered and not all(holds(prop.then, s) for s in cycle)
    run = [*stem, *cycle]
    return any(
        holds(prop.first, s) and not any(holds(prop.then, x) for x in (*run[i:], *cycle))
        for i, s in enumerate(run)
    )


def is_true_from(
    instance: Instance, formula: TemporalExpr, env: dict, run: list[State], loop: int, start: int
) -> bool:
    """Is a formula true at position `start` of a run that repeats `run[loop:]` forever?"""

    def value(part: TemporalExpr, at: int = start, names: dict = env) -> bool:
        return is_true_from(instance, part, names, run, loop, at)

    def future(at: int) -> range:
        return range(min(at, loop), len(run))

    match formula:
        case TemporalQuant(kind=kind, name=name, domain=domain, body=body):
            values = (value(body, start, {**env, name: x}) for x in evaluate(domain, env))
            return all(values) if kind == "forall" else any(values)
        case TemporalOp(op="always", operands=[body]):
            return all(value(body, at) for at in future(start))
        case TemporalOp(op="eventually", operands=[body]):
            return any(value(body, at) for at in future(start))
        case TemporalOp(op="not", operands=[body]):
            return not value(body)
        case TemporalOp(op="and", operands=[left, right]):
            return value(left) and value(right)
        case TemporalOp(op="or", operands=[left, right]):
            return value(left) or value(right)
        case TemporalOp(op="implies", operands=[left, right]):
            return not value(left) or value(right)
        case TemporalOp(op="leads_to", operands=[left, right]):
            triggers = [at for at in future(start) if value(left, at)]
            return all(any(value(right, later) for later in future(at)) for at in triggers)
    return bool(evaluate(formula, env, EvaluationScope(instance, run[start])))


def can_recover(instance: Instance, prop: Temporal, state: State) -> bool:
    seen = [state]
    stack = [state]
    while stack:
        s = stack.pop()
        if evaluate(prop.first, {}, EvaluationScope(instance, s)):
            return True
        for action in instance.actions:
            if action.kind in ("action", "handler"):
                for outcome in successors(instance, action, s):
                    if outcome.state is not None and outcome.state not in seen:
                        seen.append(outcome.state)
                        stack.append(outcome.state)
    return False
