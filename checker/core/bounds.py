"""What the bound of an instance cuts: every step to a state that is not `is_within_bound`.

A bound on steps and a value that overflows are reduced to this test (cuts.py): such a step sets
the variable BEYOND, and states with BEYOND are outside the bound.
"""

from __future__ import annotations

from spectrace.checker.core.instance import Instance
from spectrace.checker.core.meaning import Fault, State, World, evaluate

BEYOND = "beyond the bound"
UNFINISHED = f"{BEYOND} unfinished"  # the cut step ended early, so its next state is unknown
OVERSIZED = f"{BEYOND} value "  # before the name of a variable: the value that did not fit it


def is_within_bound(instance: Instance, state: State) -> bool:
    """Is the state explored?  Yes if the bound has no value in it: the search reports that."""
    if instance.bound is None:
        return True
    try:
        return bool(evaluate(instance.bound, {}, World(instance, state)))
    except Fault:
        return True


def describes_cut(variable: str) -> bool:
    """Is this one of the variables above?  They have their initial values within the bound."""
    return variable.startswith(BEYOND)


def restore_oversized(state: State) -> State:
    """The state after a cut step as a trace shows it: with the values that did not fit."""
    if not state.get(BEYOND):
        return state
    oversized = {
        name.removeprefix(OVERSIZED): values[0] for name, values in state.items() if name.startswith(OVERSIZED) and values
    }
    return state | oversized
