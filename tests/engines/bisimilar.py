"""Checks that a reduction is a bisimulation: `check(instance, forgetting)` raises AssertionError if
it is not.
"""

from __future__ import annotations

from spectrace.core.semantics.initial import initial_states
from spectrace.core.semantics.interpreter import EvaluationError, EvaluationScope, State, evaluate
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.reduction import Reduction
from spectrace.engines.replay import is_deadlock, outcomes

MAX_STATES = 400
MAX_STEPS = 4000


class TooLarge(Exception):
    """A state has more than MAX_STEPS steps."""


def check(
    instance: Instance, forgetting: Reduction, max_states: int = MAX_STATES
) -> tuple[int, int]:
    """Asserts that each state and its representative agree on all properties, and that their
    successors have the same representatives.  Returns the numbers of states and of representatives
    that were visited.
    """
    seen: dict[frozenset, State] = {}
    todo = list(initial_states(instance))
    representatives = set()
    known = {}

    def observed(state: State) -> tuple[set, list[State]]:
        if key(state) not in known:
            known[key(state)] = observations(instance, forgetting, state)
        return known[key(state)]

    while todo and len(seen) < max_states:
        state = todo.pop()
        if key(state) in seen:
            continue
        seen[key(state)] = state
        other = forgetting.light(state)
        representatives.add(key(other))
        assert key(forgetting.light(other)) == key(other)
        mine, after = observed(state)
        theirs, _ = observed(other)
        assert mine == theirs, f"{state}\nis not like\n{other}\n{mine ^ theirs}"
        if (
            forgetting.exact
            and other != state
            and not any(terminal_faults(instance, x) for x in (state, other))
        ):
            assert is_deadlock(instance, state) == is_deadlock(instance, other), (
                f"{state}\nis stuck, or\n{other}"
            )
        todo += after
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


def observations(
    instance: Instance, forgetting: Reduction, state: State
) -> tuple[set, list[State]]:
    """What a state and its representative must agree on (values of properties, faults, and the
    steps that lead to another representative), and the state's successors within the bound.
    """
    found = set()
    after = []
    for p, index in instance.asked():
        x = value(instance, p.expr, state)
        found.add((index, "fault" if isinstance(x, EvaluationError) else x))
    steps = [p for p in instance.properties if p.kind == "step"]
    here = key(forgetting.light(state))
    for p in steps:
        x = value(instance, p.expr, state, state)
        found.add((p.name, isinstance(x, EvaluationError) or x))
    for n, (a, o) in enumerate(outcomes(instance, state)):
        if n == MAX_STEPS:
            raise TooLarge
        if o.state is None:
            found.add((a.name, "fault"))
            continue
        after.append(o.state)
        if within_bound(instance, o.state):
            there = key(forgetting.light(o.state))
            judged = tuple(
                isinstance(x := value(instance, p.expr, state, o.state), EvaluationError) or x
                for p in steps
            )
            if there != here or (forgetting.exact and not all(judged)):
                found.add((a.name, there, judged))
    return found, [s for s in after if within_bound(instance, s)]


def within_bound(instance: Instance, state: State) -> bool:
    return instance.bound is None or value(instance, instance.bound, state) is True
