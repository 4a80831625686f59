"""The closures into which terms are translated: their types, their errors and their memos.

The reference evaluator does not walk a term for each state. It translates the term once into a
Python closure (expressions.py), which takes an *environment*: a dict from the terms for variables
and bound names to their values. So `x + 1` can be written as
`strict(term, add, [code_for_x, code_for_1])`, where *strict* means that all operands are evaluated
first.

Reading a name is a plain lookup, so one without a value raises KeyError. A closure that catches a
failure passes it to `locate`, which turns it into an `EvaluationError` and adds the closure's term.
An error thus collects the terms around it on its way out, and correct specs pay little for that.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from operator import itemgetter
from typing import Any

from spectrace.core.tla.semantics.errors import EvaluationError, MissingValue
from spectrace.core.tla.semantics.terms import Kind, Term
from spectrace.core.tla.semantics.values import Value

Environment = dict[Any, Any]
# `Code` gives a value of TLA+, and a `Test` a truth value of Python.
Code = Callable[[Environment], Value]
Test = Callable[[Environment], bool]

FAILURES = (EvaluationError, KeyError)
"""What a closure raises: reading a name without a value is a KeyError until it is located."""

_MEMO_SIZE = 20_000


def locate(error: Exception, term: Term | None) -> Exception:
    """Notes that an error happened within a term."""
    if isinstance(error, KeyError) and error.args and isinstance(error.args[0], Term):
        error = _missing_value(error.args[0])
    if isinstance(error, EvaluationError) and term is not None:
        error.add_term(term)
    return error


def _missing_value(name: Term) -> MissingValue:
    hint = None
    if name.kind is Kind.NEXT:
        hint = f"conjuncts are evaluated in order: put `{name} = ...` before this one"
    elif name.kind is Kind.VARIABLE:
        hint = (
            f"in the initial predicate, put `{name} = ...` before this; a constant reads no state"
        )
    return MissingValue(f"{name} has no value here", hint, name)


def blame_argument(error: Exception, errors: dict[Term, Exception], call: Term) -> Exception:
    """Returns the error to report for a call whose body has failed.

    errors: for each parameter that has no value, the error of its argument. If the body has read
    such a parameter, that error is the cause.
    """
    error = locate(error, None)
    if isinstance(error, MissingValue):
        error = errors.get(error.name, error)
    return locate(error, call)


def conjoin(tests: list[Test]) -> Test:
    def conjunction(env: Environment) -> bool:
        for test in tests:  # noqa: SIM110 (a generator is slower)
            if not test(env):
                return False
        return True

    return conjunction


def delay(code: Code) -> Code:
    """Returns code whose value is a function that evaluates `code` when it is called."""
    return lambda env: partial(code, env)


def once(code: Code) -> Code:
    """Keeps the first result, for a term without free names."""
    result = None

    def constant(env: Environment) -> Value:
        nonlocal result
        if result is None:
            result = code(env)
        return result

    return constant


def memoize(
    names: frozenset[Term], code: Code, memo: dict[Any, Value], is_required: bool = False
) -> Code:
    """Returns code that keeps its results in `memo`, by the values of these names.

    A full memo is emptied. If it had no hit, it is also bypassed for a while, unless `is_required`
    says that the time might be exponential without it.
    """
    read_key = itemgetter(*names)
    hits = 0
    pause = 0  # the calls that still bypass a memo that has filled up without being of use

    def memoized(env: Environment) -> Value:
        nonlocal hits, pause
        if pause:
            pause -= 1
            return code(env)
        try:
            key = read_key(env)
            result = memo.get(key)
        except FAILURES:  # a name has no value yet, which the term may not need
            key = None
            result = None
        if result is not None:
            hits += 1
            return result
        result = code(env)
        if len(memo) >= _MEMO_SIZE:
            pause = 0 if hits or is_required else 10 * _MEMO_SIZE
            hits = 0
            memo.clear()
        if key is not None:
            memo[key] = result
        return result

    return memoized


def strict(term: Term, function: Callable[..., Any], operands: list[Code]) -> Code:
    """Applies a function to the values of operands. One and two operands are the usual case."""
    if len(operands) == 1:
        (only,) = operands

        def unary(env: Environment) -> Any:
            try:
                return function(only(env))
            except FAILURES as error:
                raise locate(error, term) from None

        return unary
    if len(operands) == 2:
        left, right = operands

        def binary(env: Environment) -> Any:
            try:
                return function(left(env), right(env))
            except FAILURES as error:
                raise locate(error, term) from None

        return binary

    def general(env: Environment) -> Any:
        try:
            return function(*[operand(env) for operand in operands])
        except FAILURES as error:
            raise locate(error, term) from None

    return general
