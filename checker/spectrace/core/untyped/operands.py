"""Checks that an operand is of the kind that its operator needs."""

from __future__ import annotations

from typing import Any

from spectrace.core.untyped.errors import EvaluationError
from spectrace.core.untyped.printing import describe
from spectrace.core.untyped.values import (
    FALSE,
    MAX_INT,
    MIN_INT,
    TRUE,
    Function,
    LazyFunction,
    LazySet,
    ModelValue,
    Value,
    is_set,
)

_PLACEHOLDER_HINT = (
    "only a model value can be compared with values of every kind: for a placeholder, declare "
    "`CONSTANT None` and write `None = None` in the configuration"
)
_LARGEST_SETTLED = 4096


def wrong_operand(expected: str, value: Value, hint: str | None = None) -> EvaluationError:
    return EvaluationError(f"expected {expected}, but found {describe(value)}", hint)


def as_truth(value: Value) -> bool:
    if value is TRUE:
        return True
    if value is FALSE:
        return False
    raise wrong_operand("TRUE or FALSE", value)


def as_number(value: Value) -> int:
    if type(value) is not int:
        raise wrong_operand("a number", value)
    return value


def as_string(value: Value) -> str:
    if type(value) is not str:
        raise wrong_operand("a string", value)
    return value


def as_sequence(value: Value) -> tuple[Value, ...]:
    if type(value) is LazyFunction:
        value = value.expand()
    if type(value) is not tuple:
        raise wrong_operand("a sequence", value, "a sequence is a function with the domain 1..n")
    return value


def as_mapping(value: Value) -> dict[Value, Value]:
    """The keys and values of a function. The caller must not change the result."""
    if type(value) is LazyFunction:
        value = value.expand()
    if type(value) is Function:
        return value
    if type(value) is tuple:
        return dict(enumerate(value, 1))
    raise wrong_operand("a function", value)


def as_set(value: Value) -> Value:
    """A set, which may be lazy."""
    if not is_set(value):
        raise wrong_operand("a set", value)
    return value


def as_finite_set(value: Value) -> frozenset[Value]:
    if type(value) is frozenset:
        return value
    if isinstance(value, LazySet):
        return value.expand()
    raise wrong_operand("a set", value)


def within_range(number: int) -> int:
    if not MIN_INT <= number <= MAX_INT:
        raise overflow()
    return number


def overflow() -> EvaluationError:
    return EvaluationError(
        "integer overflow", f"as in TLC, numbers lie between {MIN_INT} and {MAX_INT}"
    )


def settle(value: Value) -> Value:
    """A value to put inside another one: a small lazy set is expanded."""
    if isinstance(value, LazySet) and value.is_finite() and value.max_size() <= _LARGEST_SETTLED:
        return value.expand()
    return value


def expand(value: Value) -> Value:
    """A value to put into a state."""
    return value.expand() if isinstance(value, (LazySet, LazyFunction)) else value


def equal(left: Value, right: Value) -> bool:
    """The operator `=`. Like TLC it fails for values of two kinds, but only at the top level."""
    if type(left) is not type(right) or type(left) is ModelValue:
        require_comparable(left, right)
    return left == right  # type: ignore[no-any-return]


def require_comparable(left: Value, right: Value) -> None:
    left_kind = comparable_kind(left)
    right_kind = comparable_kind(right)
    if left_kind != right_kind and left_kind != "" and right_kind != "":
        raise EvaluationError(
            f"cannot compare {describe(left)} with {describe(right)}", _PLACEHOLDER_HINT
        )


def comparable_kind(value: Value) -> Any:
    """Equal for values that can be compared; "" for a model value without a type."""
    kind = type(value)
    if kind is ModelValue:
        return value.type
    if kind is tuple or kind is LazyFunction:
        return Function
    return frozenset if isinstance(value, LazySet) else kind


def reject_element(value: Value, collection: Value) -> bool:
    """The answer to `value \\in collection` for a value of another kind than its elements."""
    if type(value) is ModelValue and not value.type:
        return False
    raise EvaluationError(
        f"cannot decide whether {describe(value)} is in {describe(collection)}", _PLACEHOLDER_HINT
    )
