"""Checks that a TLA+ value is of the kind that an operator needs, and converts it to that form.

TLA+ is untyped, so every operator of the evaluator passes its operands through an `as_...`
function, which raises EvaluationError for another kind. A *lazy* set or function, such as
`SUBSET S`, has not listed its elements (values.py); to *expand* it is to list them.
"""

from __future__ import annotations

from spectrace.core.tla.semantics.errors import EvaluationError, NotComputable
from spectrace.core.tla.semantics.printing import describe
from spectrace.core.tla.semantics.values import (
    FALSE,
    MAX_INT,
    MIN_INT,
    TRUE,
    Function,
    LazyFunction,
    LazySet,
    Value,
    describe_integers,
    fits_integer,
    is_set,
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
    if not (MIN_INT <= number <= MAX_INT or fits_integer(number)):
        raise overflow()
    return number


def overflow() -> EvaluationError:
    return NotComputable("integer overflow", describe_integers())


def settle(value: Value) -> Value:
    """Prepares a value to be put inside another one: a small lazy set is expanded."""
    if isinstance(value, LazySet) and value.is_finite() and value.max_size() <= _LARGEST_SETTLED:
        return value.expand()
    return value


def expand(value: Value) -> Value:
    """Prepares a value to be put into a state: any lazy set or function is expanded."""
    return value.expand() if isinstance(value, (LazySet, LazyFunction)) else value
