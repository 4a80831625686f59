"""Checks that a reduction is a bisimulation."""

from __future__ import annotations

from spectrace.core.engines.replay import is_deadlock, outcomes
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import (
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
)
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.reduction import Reduction

MAX_STATES = 400
MAX_STEPS = 4000


class TooLarge(Exception):
    """A state has more than MAX_STEPS steps."""


def check(
    instance: Instance, reduction: Reduction, max_states: int = MAX_STATES
) -> tuple[int, int]:
    """Asserts that each state and its representative are bisimilar.

    They must agree on all properties, and their successors must have the same representatives.
    Returns the numbers of visited states and representatives.
    """
    seen: dict[frozenset, State] = {}
    stack = list(initial_states(instance))
    representatives = set()
    cached = {}

    def observe(state: State) -> tuple[set, list[State]]:
        if key(state) not in cached:
            cached[key(state)] = observations(instance, reduction, state)
        return cached[key(state)]

    while stack and len(seen) < max_states:
        state = stack.pop()
        if key(state) in seen:
            continue
        seen[key(state)] = state
        representative = reduction.light(state)
        representatives.add(key(representative))
        assert key(reduction.light(representative)) == key(representative)
        original, after = observe(state)
        reduced, _ = observe(representative)
        assert original == reduced, f"{state}\ndiffers from\n{representative}\n{original ^ reduced}"
        if (
            reduction.exact
            and representative != state
            and not any(terminal_faults(instance, x) for x in (state, representative))
        ):
            assert is_deadlock(instance, state) == is_deadlock(instance, representative), (
                f"only one is a deadlock:\n{state}\n{representative}"
            )
        stack += after
    return len(seen), len(representatives)


def terminal_faults(instance: Instance, state: State) -> bool:
    """Does evaluating `terminal` fault?"""
    return isinstance(value(instance, instance.terminal, state), EvaluationError)


def key(state: State) -> frozenset:
    return frozenset(state.items())


def value(instance: Instance, e: object, state: State, after: State | None = None) -> object:
    try:
        return evaluate(e, {}, EvaluationScope(instance, state, after))
    except EvaluationError as fault:
        return fault


def observations(instance: Instance, reduction: Reduction, state: State) -> tuple[set, list[State]]:
    """What a state and its representative must agree on, and its successors within the bound.

    They must agree on the values of properties, on faults, and on the steps that lead to another
    representative.
    """
    observed = set()
    after = []
    for p, index in instance.asked():
        x = value(instance, p.expr, state)
        observed.add((index, "fault" if isinstance(x, EvaluationError) else x))
    steps = [p for p in instance.properties if p.kind == "step"]
    source = key(reduction.light(state))
    for p in steps:
        x = value(instance, p.expr, state, state)
        observed.add((p.name, isinstance(x, EvaluationError) or x))
    for n, (action, outcome) in enumerate(outcomes(instance, state)):
        if n == MAX_STEPS:
            raise TooLarge
        if outcome.state is None:
            observed.add((action.name, "fault"))
            continue
        after.append(outcome.state)
        if within_bound(instance, outcome.state):
            target = key(reduction.light(outcome.state))
            values = [value(instance, p.expr, state, outcome.state) for p in steps]
            verdicts = tuple(isinstance(x, EvaluationError) or x for x in values)
            if target != source or (reduction.exact and not all(verdicts)):
                observed.add((action.name, target, verdicts))
    return observed, [s for s in after if within_bound(instance, s)]


def within_bound(instance: Instance, state: State) -> bool:
    return instance.bound is None or value(instance, instance.bound, state) is True
