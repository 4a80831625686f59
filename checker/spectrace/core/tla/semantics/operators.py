"""Application, DOMAIN and EXCEPT on the TLA+ values that are functions.

A function is a tuple if its domain is `1..n`, a `LazyFunction` if its values are computed on
demand, and else a `Function`, which is a dict (values.py). As in TLC, a key that cannot be compared
with those of the domain is an error.
"""

from __future__ import annotations

from spectrace.core.tla.semantics.comparison import require_insertable
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.operands import as_number, wrong_operand
from spectrace.core.tla.semantics.printing import describe, show_briefly
from spectrace.core.tla.semantics.sets import interval, member
from spectrace.core.tla.semantics.values import (
    Function,
    LazyFunction,
    Value,
    find_layers,
    is_record,
)


def apply(function: Value, key: Value) -> Value:
    value = look_up(function, key)
    if value is not None:
        return value
    if is_record(function) and type(key) is str:
        # without its values: the record may be IOEnv
        raise EvaluationError(
            f"the record has no field {key}, only {show_briefly(domain(function))}",
            f'check the spelling, or test `"{key}" \\in DOMAIN ...` first',
        )
    raise EvaluationError(
        f"{show_briefly(key)} is not in the domain of {describe(function)}",
        f"the domain is {show_briefly(domain(function))}",
    )


def look_up(function: Value, key: Value) -> Value | None:
    """`function[key]`, or None outside the domain."""
    kind = type(function)
    if kind is Function:
        value = function.get(key)
        if value is None and type(key) is not str and is_record(function):
            raise wrong_operand("the name of a field", key)
        if value is None:
            require_insertable(key, frozenset(function))
        return value
    if kind is tuple:
        return function[key - 1] if 0 < as_number(key) <= len(function) else None
    if kind is LazyFunction:
        return function.at(key) if member(key, function.domain) else None
    raise wrong_operand("a function, sequence or record", function)


def domain(function: Value) -> Value:
    kind = type(function)
    if kind is Function:
        return frozenset(function)
    if kind is tuple:
        return interval(1, len(function))
    if kind is LazyFunction:
        return function.domain
    raise wrong_operand("a function, sequence or record", function)


def replace(function: Value, key: Value, value: Value) -> Value:
    """`[function EXCEPT ![key] = value]`, for a key in the domain."""
    if type(function) is tuple:
        return (*function[: key - 1], value, *function[key:])
    if type(function) is LazyFunction:
        if layers := find_layers(function):
            return LazyFunction(function.domain, layers.replace(key, value))
        return LazyFunction(function.domain, lambda at: value if at == key else function.at(at))
    changed = Function(function)
    changed[key] = value
    return changed
