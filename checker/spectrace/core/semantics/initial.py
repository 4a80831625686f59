"""The definition of initial states: each variable in turn gets an initial value, which may depend
on those before it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from itertools import product

from spectrace.base.errors import BindError
from spectrace.core.semantics.interpreter import (
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
    sort_elements,
)
from spectrace.core.typed import types
from spectrace.core.typed.instance import Instance, Var, sort_by_dependency
from spectrace.core.typed.traversal import reads
from spectrace.core.typed.values import Map, Value

Pick = Callable[[Var, Value, list[Value]], Iterable[Value]]


class NoInitialValue(BindError):
    """The initial value of a variable has an evaluation error."""


class InitialOverflowError(BindError):
    """An initial value exceeds a room (capacities.py), which is not a mistake in the spec.

    `needs`: the required sizes.
    """

    needs: dict[str, int]


def initial_states(instance: Instance, pick: Pick | None = None) -> Iterator[State]:
    """Generates the initial states; there may be too many for a list.  `pick(variable, process or
    None, possible values)` returns the values to use (default: all).  Raises BindError if a value
    faults.
    """
    order = sort_by_dependency(instance.vars.values())
    cached: dict[str, list[list[Value]]] = {}  # the values of variables that depend on no other
    found: State = {}
    if not order:
        yield {}
        return
    # a stack: the remaining values of each variable so far
    open_ = [_values(instance, order[0], found, cached, pick)]
    while open_:
        value = next(open_[-1], None)
        if value is None:
            open_.pop()
            continue
        found = {**found, order[len(open_) - 1].name: value[0]}
        if len(open_) < len(order):
            open_.append(_values(instance, order[len(open_)], found, cached, pick))
        else:
            yield {name: found[name] for name in instance.vars}


def _values(
    instance: Instance,
    v: Var,
    state: State,
    cached: dict[str, list[list[Value]]],
    pick: Pick | None,
) -> Iterator[tuple[Value]]:
    """The possible initial values of a variable, given the values of the earlier ones.  The cell of
    the last process varies fastest.
    """
    keys: list[Value] = (
        list(types.values(v.type.key)) if v.keyed and isinstance(v.type, types.MapOf) else [None]
    )
    cells = cached.get(v.name) or [_cell(instance, v, k, state) for k in keys]
    if not reads(v.init):
        cached[v.name] = cells
    for chosen in product(
        *(pick(v, k, found) if pick else found for k, found in zip(keys, cells, strict=True))
    ):
        yield (Map(zip(keys, chosen, strict=True)) if v.keyed else chosen[0],)


def _cell(instance: Instance, v: Var, me: Value, state: State) -> list[Value]:
    """The possible initial values of a variable, or of its cell for the process `me`."""
    try:
        found = evaluate(
            v.init, {} if me is None else {"self": me}, EvaluationScope(instance, state)
        )
    except EvaluationError as why:
        raise initial_value_error(instance, v, why.text, why.needs) from None
    return list(sort_elements(found)) if v.choice else [found]


def initial_value_error(
    instance: Instance, v: Var, why: str, needs: dict[str, int] | None = None
) -> BindError:
    """The error that an initial value faults."""
    error = (InitialOverflowError if needs else NoInitialValue)(
        f"`{v.name}` has no initial value here: {why}", v.span
    )
    if isinstance(error, InitialOverflowError):
        error.needs = needs or {}
    error.source = instance.model.source
    return error


__all__ = ["InitialOverflowError", "NoInitialValue", "initial_states", "initial_value_error"]
