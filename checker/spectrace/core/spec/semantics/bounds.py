"""What the bound of an instance cuts: every step to a state that is not `is_within_bound`.

A bound on steps and a value that overflows are reduced to this test (cuts.py): such a step sets
the variable BEYOND, and states with BEYOND are outside the bound.
"""

from __future__ import annotations

from spectrace.core.spec.semantics.interpreter import (
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
)
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.values import Value

BEYOND = "beyond the bound"
UNFINISHED = f"{BEYOND} unfinished"  # the cut step ended early, so its next state is unknown
OVERSIZED = f"{BEYOND} value "  # + a variable's name: the value that did not fit it


def is_within_bound(instance: Instance, state: State) -> bool:
    """Is the state explored? Yes if the bound is undefined in it: the search reports that."""
    if instance.bound is None:
        return True
    try:
        return bool(evaluate(instance.bound, {}, EvaluationScope(instance, state)))
    except EvaluationError:
        return True


def describes_cut(variable: str) -> bool:
    """Is this one of the variables above? They have their initial values within the bound."""
    return variable.startswith(BEYOND)


def make_uncut_values(instance: Instance) -> State:
    """The values that the variables which describe a cut have within the bound.

    An instance with smaller capacities may lack these variables.
    """
    return {name: evaluate(v.init, {}) for name, v in instance.vars.items() if describes_cut(name)}


def describes_overflow(variable: str) -> bool:
    """Is it a variable that only step properties read? Its bits are 0 within the bound."""
    return describes_cut(variable) and variable != BEYOND


def restore_oversized(state: State) -> State:
    """The state after a cut step as a trace shows it: with the values that did not fit."""
    if not state.get(BEYOND):
        return state
    shown = dict(state)
    for variable, (oversized,) in _overflows(state):
        shown[variable] = oversized
        shown[OVERSIZED + variable] = oversized, state[variable]  # for `undo_restore`
    return shown


def undo_restore(shown: State) -> State:
    """A state of a trace as the engines have it, so that all its values fit their types."""
    state = dict(shown)
    for variable, (oversized, stored) in _overflows(shown):
        state[variable] = stored
        state[OVERSIZED + variable] = (oversized,)
    return state


def _overflows(state: State) -> list[tuple[str, Value]]:
    return [
        (name.removeprefix(OVERSIZED), content)
        for name, content in state.items()
        if name.startswith(OVERSIZED) and content
    ]
