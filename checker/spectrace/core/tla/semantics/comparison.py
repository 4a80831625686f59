"""Equality of TLA+ values as in TLC, where comparing values of two kinds is an error.

Python's `==` would say that `1 = "a"` is false, but TLC stops with an error, and so must the
evaluator here. The kinds are numbers, strings, Booleans, sets, functions, and each type of model
value. Only a model value without a type can be compared with everything.

TLC walks two values in step, in their order (`order.py`), and stops at the first difference. It is
an error if the parts that differ there are of two kinds: `<<1>> = <<"a">>` fails, but
`<<1, 2>> = <<2, "a">>` is false. A set is sorted by such comparisons, so building one, or looking
for a value in it, can fail too.

The answer itself comes from Python's `==` and hashing. Only for values that differ is TLC's walk
repeated, to see whether it would have failed.
"""

from __future__ import annotations

from bisect import bisect
from collections.abc import Iterable
from functools import lru_cache
from itertools import pairwise
from typing import Any

from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.operands import as_mapping, settle
from spectrace.core.tla.semantics.order import Order, active_order
from spectrace.core.tla.semantics.printing import describe, show_briefly
from spectrace.core.tla.semantics.values import (
    Boolean,
    Function,
    LazyFunction,
    LazySet,
    ModelValue,
    Value,
    is_function,
    is_record,
)

_PLACEHOLDER_HINT = (
    "only a model value can be compared with values of every kind: for a placeholder, declare "
    "`CONSTANT None` and write `None = None` in the configuration"
)
_SCALARS = frozenset({int, str, Boolean})

Pair = tuple[Value, Value]


def equal(left: Value, right: Value) -> bool:
    """The operator `=`."""
    if type(left) is type(right) and type(left) in _SCALARS:
        return left == right  # type: ignore[no-any-return]
    if left == right:
        return True
    _require_comparable(left, right, is_equation=True)
    return False


def make_set(elements: Iterable[Value]) -> frozenset[Value]:
    """The set of these values, which must be comparable with each other."""
    collection = frozenset(elements)
    kinds = set(map(type, collection))
    if len(collection) > 1 and not (len(kinds) == 1 and kinds <= _SCALARS):
        _require_sortable(collection, active_order())
    return collection


def require_insertable(value: Value, collection: frozenset[Value]) -> None:
    """Fails if a value that a set does not have cannot be compared with its elements."""
    kind = type(value)
    if kind is ModelValue and not value.type:
        return
    # First the outermost kinds are compared, and then, for a compound value, its parts.
    for element in collection if len(collection) < 8 else _one_of_each_kind(collection):
        if (type(element) is not kind or kind is ModelValue) and _clash(value, element):
            raise _incomparable((value, element), (value, element))
    if collection and kind not in _SCALARS and not isinstance(settle(value), LazySet):
        # if any element clashes with it, a neighbour does
        order = active_order()
        ordered = order.sort(collection)
        position = bisect(ordered, order.key(value), key=order.key)
        for neighbour in ordered[max(position - 1, 0) : position + 1]:
            _require_comparable(value, neighbour)


def reject_element(value: Value, collection: Value) -> bool:
    """The answer to `value \\in collection` for a value of another kind than its elements."""
    if type(value) is ModelValue and not value.type:
        return False
    raise EvaluationError(
        f"cannot decide whether {describe(value)} is in {describe(collection)}", _PLACEHOLDER_HINT
    )


def has_no_fields(function: Value) -> bool:
    """Does a function have keys, and is none of them a string?"""
    if type(function) is tuple:
        return bool(function)
    return str not in map(type, function)


def forget_sets() -> None:
    _require_sortable.cache_clear()
    _one_of_each_kind.cache_clear()


@lru_cache(maxsize=1024)
def _require_sortable(collection: frozenset[Value], order: Order) -> None:
    for smaller, greater in pairwise(order.sort(collection)):
        _require_comparable(smaller, greater)


@lru_cache(maxsize=256)
def _one_of_each_kind(collection: frozenset[Value]) -> Iterable[Value]:
    kinds = set(map(type, collection))
    if len(kinds) == 1 and ModelValue not in kinds:
        return list(collection)[-1:]
    return {_kind_of(element): element for element in collection}.values()


def _require_comparable(left: Value, right: Value, is_equation: bool = False) -> None:
    """Raises EvaluationError if TLC would fail to compare two values that differ.

    In an equation it matters which is on the left: `<<1, 2>> = [a |-> 1]` is false, but the reverse
    is an error. In a set, either may be on the left.
    """
    parts: Pair | None = left, right
    while parts:
        first, second = map(_list_parts, parts)
        # A sequence on the right of an equation refuses what it would refuse on the left.
        is_either_way = not is_equation or type(second) is tuple
        if _clash(first, second) or _refuses(first, second):
            raise _incomparable((left, right), parts)
        if is_either_way and _refuses(second, first):
            raise _incomparable((left, right), parts)
        parts = _find_difference(first, second)


def _list_parts(value: Value) -> Value:
    """Returns a lazy function or a small lazy set in its listed form, and else the value."""
    if type(value) is LazyFunction and value.is_finite():
        return value.expand()
    return settle(value)


def _clash(left: Value, right: Value) -> bool:
    """Are two values of different kinds, and is neither a model value without a type?"""
    left_kind = _kind_of(left)
    right_kind = _kind_of(right)
    return bool(left_kind != right_kind and left_kind != "" and right_kind != "")


def _kind_of(value: Value) -> Any:
    """Returns a key that is equal for values of one kind, or "" for an untyped model value."""
    if type(value) is ModelValue:
        return value.type
    if is_function(value):
        return Function
    return frozenset if isinstance(value, LazySet) else type(value)


def _refuses(left: Value, right: Value) -> bool:
    """Does TLC fail to compare these two functions, with `left` on the left?

    A record cannot be compared with a function that has no string among its keys. A sequence cannot
    be compared with a function of its size that has a model value as a key.
    """
    if type(left) is tuple:
        has_same_size = type(right) is Function and len(left) == len(right)
        return has_same_size and ModelValue in map(type, right)
    return type(right) in (tuple, Function) and has_no_fields(right) and is_record(left)


def _find_difference(left: Value, right: Value) -> Pair | None:
    """The first parts that differ; None if the values have none, or differ in size."""
    kinds = {type(left), type(right)}
    if not kinds <= {tuple, Function, frozenset} or len(left) != len(right):
        return None
    pairs: Iterable[Pair]
    if kinds == {tuple}:
        pairs = zip(left, right, strict=True)
    elif kinds == {frozenset}:
        pairs = zip(*map(active_order().sort, (left, right)), strict=True)
    else:
        keys = frozenset(as_mapping(left))
        other_keys = frozenset(as_mapping(right))
        if keys != other_keys:
            return keys, other_keys
        pairs = ((left[key], right[key]) for key in active_order().sort(keys))
    return next((pair for pair in pairs if pair[0] != pair[1]), None)


def _incomparable(values: Pair, parts: Pair) -> EvaluationError:
    text = f"cannot compare {describe(parts[0])} with {describe(parts[1])}"
    if parts[0] is not values[0]:
        text += f", in {show_briefly(values[0])} and {show_briefly(values[1])}"
    return EvaluationError(text, _PLACEHOLDER_HINT)
