"""The reference semantics of initial states: enumerates them for an instance, in plain Python.

Each variable in turn gets an initial value, which may depend on those before it. `var x: T in S`
may start as any element of S, so the states are enumerated by backtracking.

A variable of a process with identities is `keyed`: it is a map with one cell for each process, and
each cell chooses its initial value independently.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from itertools import product

from spectrace.core.base.errors import BindError
from spectrace.core.spec.semantics.interpreter import (
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
    sort_elements,
)
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.instance import Instance, Var, sort_by_dependency
from spectrace.core.spec.typed.traversal import reads
from spectrace.core.spec.typed.values import Map, Value

Pick = Callable[[Var, Value, list[Value]], Iterable[Value]]


class NoInitialValue(BindError):
    """The initial value of a variable has an evaluation error."""


class InitialOverflowError(BindError):
    """An initial value exceeds a capacity, which is not an error in the spec."""

    needs: dict[str, int]
    """The required capacities."""


def initial_states(instance: Instance, pick: Pick | None = None) -> Iterator[State]:
    """Yields the initial states. Raises BindError if an initial value has an evaluation error.

    `pick(variable, process or None, possible values)` returns the values to use (default: all).
    """
    order = sort_by_dependency(instance.vars.values())
    cached: dict[str, list[list[Value]]] = {}  # the values of variables that depend on no other
    state: State = {}
    if not order:
        yield {}
        return
    # a stack: the remaining values of each variable so far
    stack = [_possible_values(instance, order[0], state, cached, pick)]
    while stack:
        value = next(stack[-1], None)
        if value is None:
            stack.pop()
            continue
        state = {**state, order[len(stack) - 1].name: value[0]}
        if len(stack) < len(order):
            stack.append(_possible_values(instance, order[len(stack)], state, cached, pick))
        else:
            yield {name: state[name] for name in instance.vars}


def is_initial_state(instance: Instance, state: State) -> bool:
    """Is this an initial state? The others are not listed to decide it. Raises BindError."""

    def keep_own(v: Var, me: Value, possible: list[Value]) -> list[Value]:
        value = state[v.name] if me is None else state[v.name][me]
        return [value] if value in possible else []

    return next(initial_states(instance, keep_own), None) is not None


def _possible_values(
    instance: Instance,
    v: Var,
    state: State,
    cached: dict[str, list[list[Value]]],
    pick: Pick | None,
) -> Iterator[tuple[Value]]:
    """The possible initial values of a variable, given the values of the earlier ones.

    Each is wrapped in a tuple, since None is a value. The cell of the last process varies fastest.
    """
    keys: list[Value] = [None]
    if v.keyed and isinstance(v.type, types.MapOf):
        keys = list(types.values(v.type.key))
    cells = cached.get(v.name) or [_possible_cell_values(instance, v, k, state) for k in keys]
    if not reads(v.init):
        cached[v.name] = cells
    if pick:
        cells = [list(pick(v, key, values)) for key, values in zip(keys, cells, strict=True)]
    for chosen in product(*cells):
        yield (Map(zip(keys, chosen, strict=True)) if v.keyed else chosen[0],)


def _possible_cell_values(instance: Instance, v: Var, me: Value, state: State) -> list[Value]:
    """The possible initial values of a variable, or of its cell for the process `me`."""
    env = {} if me is None else {"self": me}
    try:
        value = evaluate(v.init, env, EvaluationScope(instance, state))
    except EvaluationError as error:
        raise initial_value_error(instance, v, error.text, error.needs) from None
    return list(sort_elements(value)) if v.choice else [value]


def initial_value_error(
    instance: Instance, v: Var, why: str, needs: dict[str, int] | None = None
) -> BindError:
    """The error for an initial value that cannot be computed."""
    text = f"`{v.name}` has no initial value here: {why}"
    error: BindError
    if needs:
        error = InitialOverflowError(text, v.span)
        error.needs = needs
    else:
        error = NoInitialValue(text, v.span)
    error.source = instance.model.source
    return error
