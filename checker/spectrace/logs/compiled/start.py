"""Lists the initial states from which a log is followed, and explains if there is none."""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.base.errors import UsageError
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.typed.instance import Instance, Var
from spectrace.core.spec.typed.ir import Node
from spectrace.core.spec.typed.values import Value


def start_states(instance: Instance) -> Iterator[State]:
    """Yields the initial states, with every choice for the variables that have several.

    Raises UsageError if there is none, BindError if an initial value cannot be evaluated.
    """
    without_value: dict[str, Var] = {}

    def every(v: Var, _: Value, values: list[Value]) -> list[Value]:
        if not values:
            without_value[v.name] = v
        return values

    states = initial_states(instance, every)
    if (first := next(states, None)) is None:
        raise no_initial_state(instance, next(iter(without_value.values())))
    yield first
    yield from states


def no_initial_state(instance: Instance, variable: Node) -> UsageError:
    """The error for a spec without an initial state.

    `variable`: the declaration whose set of initial values is empty.
    """
    model = instance.model
    return UsageError(
        f"{model.place(variable)}: {model.name} has no initial state, "
        "as this variable has no value to choose from"
    )
