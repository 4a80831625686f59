r"""The operators of TLA+'s standard modules Naturals, Integers, Reals, Sequences and FiniteSets.

`define` registers a function as an operator of the Python evaluator (registry.py). As in TLC, a
number beyond 32 bits is an error, and `Len`, `\o`, `Tail` and `SubSeq` also take strings.
`context.note_string` gives each new string its place in TLC's order, which is that of first
appearance.
"""

from __future__ import annotations

from spectrace.core.tla.semantics import sets
from spectrace.core.tla.semantics.context import Context
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.library.registry import Operator, define, refuse
from spectrace.core.tla.semantics.operands import (
    as_number,
    as_sequence,
    as_set,
    as_string,
    as_truth,
    overflow,
    within_range,
)
from spectrace.core.tla.semantics.printing import describe
from spectrace.core.tla.semantics.values import FALSE, INTEGER_BITS, TRUE, Value, boolean

define("Naturals!Nat")(lambda: sets.NAT)
define("Integers!Int")(lambda: sets.INT)
define("Naturals!..")(sets.interval)
define("Naturals!-")(lambda a, b: within_range(as_number(a) - as_number(b)))
define("Integers!-.")(lambda a: within_range(-as_number(a)))
define("Naturals!<")(lambda a, b: TRUE if as_number(a) < as_number(b) else FALSE)
define("Naturals!>")(lambda a, b: TRUE if as_number(a) > as_number(b) else FALSE)
define("Naturals!<=")(lambda a, b: TRUE if as_number(a) <= as_number(b) else FALSE)
define("Naturals!>=")(lambda a, b: TRUE if as_number(a) >= as_number(b) else FALSE)

for _name in ("Real", "/", "Infinity"):
    refuse(f"Reals!{_name}", "as in TLC, there are only integers; `\\div` divides them")


@define("Naturals!+")
def add(left: Value, right: Value) -> int:
    return within_range(as_number(left) + as_number(right))


@define("Naturals!*")
def multiply(left: Value, right: Value) -> int:
    return within_range(as_number(left) * as_number(right))


@define("Naturals!\\div")
def divide(dividend: Value, divisor: Value) -> int:
    if as_number(divisor) == 0:
        raise EvaluationError("division by zero")
    return within_range(as_number(dividend) // divisor)


@define("Naturals!%")
def modulo(dividend: Value, divisor: Value) -> int:
    if as_number(divisor) <= 0:
        raise EvaluationError(f"the second operand of % must be positive, but is {divisor}")
    return as_number(dividend) % as_number(divisor)


@define("Naturals!^")
def power(base: Value, exponent: Value) -> int:
    if as_number(exponent) < 0:
        raise EvaluationError(f"an exponent must not be negative, but this one is {exponent}")
    if as_number(base) == 0 and exponent == 0:
        raise EvaluationError("0 ^ 0 is undefined")
    if abs(base) > 1 and exponent > INTEGER_BITS.get():
        raise overflow()
    return within_range(base**exponent)


@define("FiniteSets!IsFiniteSet")
def is_finite_set(collection: Value) -> Value:
    if not (sets.is_finite(collection) or sets.is_infinite(collection)):
        raise EvaluationError(f"cannot decide whether {describe(collection)} is finite")
    return boolean(sets.is_finite(collection))


define("FiniteSets!Cardinality")(lambda collection: within_range(sets.cardinality(collection)))
define("Sequences!Seq")(lambda base: sets.SequenceSet(as_set(base)))


@define("Sequences!Len")
def length(sequence: Value) -> int:
    return len(sequence if type(sequence) in (tuple, str) else as_sequence(sequence))


@define("Sequences!\\o")
def concatenate(context: Context, left: Value, right: Value) -> Value:
    if type(left) is str:
        return context.note_string(left + as_string(right))
    return as_sequence(left) + as_sequence(right)


@define("Sequences!Append", stored=(1,))
def append(sequence: Value, item: Value) -> Value:
    return (*as_sequence(sequence), item)


def empty_sequence(operator: str) -> EvaluationError:
    return EvaluationError(
        f"{operator} of the empty sequence",
        "test `s # <<>>` in an earlier conjunct; an action evaluates both sides of `\\/`",
    )


@define("Sequences!Head")
def head(sequence: Value) -> Value:
    items = as_sequence(sequence)
    if not items:
        raise empty_sequence("Head")
    return items[0]


@define("Sequences!Tail")
def tail(context: Context, sequence: Value) -> Value:
    size = length(sequence)
    if size == 0:
        raise empty_sequence("Tail")
    return subsequence(context, sequence, 2, size)


@define("Sequences!SubSeq")
def subsequence(context: Context, sequence: Value, first: Value, last: Value) -> Value:
    items = sequence if type(sequence) is str else as_sequence(sequence)
    if as_number(first) > as_number(last):
        part = items[:0]
    elif first < 1 or last > len(items):
        raise EvaluationError(f"the positions {first}..{last} are not all in {describe(items)}")
    else:
        part = items[first - 1 : last]
    return context.note_string(part) if isinstance(part, str) else part


@define("Sequences!SelectSeq")
def select(sequence: Value, test: Operator) -> Value:
    return tuple([item for item in as_sequence(sequence) if as_truth(test(item))])
