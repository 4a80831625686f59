"""Builds the text of expressions in spectrace's typed language, for the translation of TLA+.

An expression is a string. An `Operation` also remembers its outermost operator and operands, so
that parentheses are written only where needed, and a conjunction can be taken apart again. Constant
parts are simplified away: `a and true` is `a`.

`ERROR` stands for what is undefined in TLA+, and the prover must show that it is never evaluated.
`and` and `or` evaluate from left to right. So `a and false` becomes `false` only if `a` does not
contain `ERROR`, and whatever follows `ERROR` is dropped.
"""

from __future__ import annotations

from collections.abc import Iterable

from spectrace.core.interface.spec import PRECEDENCE

TRUE = "true"
FALSE = "false"
ERROR = "(1 // 0 == 0)"  # a condition that always has an evaluation error
OPPOSITES = {"==": "!=", "!=": "==", "in": "not in", "not in": "in"}


class Operation(str):
    """Text that may need parentheses as an operand. A plain `str` never does."""

    sign: str
    operands: tuple[str, ...]

    def __new__(cls, text: str, sign: str, *operands: str) -> Operation:
        operation = super().__new__(cls, text)
        operation.sign = sign
        operation.operands = operands
        return operation


def enclose(text: str, outer: str = "unary -") -> str:
    """Returns the text as an operand of `outer`, by default of any operator."""
    is_loose = isinstance(text, Operation) and PRECEDENCE[text.sign] <= PRECEDENCE[outer]
    return f"({text})" if is_loose else text


def infix(sign: str, *operands: str) -> str:
    if len(operands) == 1:
        return operands[0]
    return Operation(f" {sign} ".join(enclose(x, sign) for x in operands), sign, *operands)


def truth(value: object) -> str:
    return TRUE if value else FALSE


def all_of(conditions: Iterable[str]) -> str:
    return _join("and", TRUE, FALSE, conditions)


def any_of(conditions: Iterable[str]) -> str:
    return _join("or", FALSE, TRUE, conditions)


def _join(sign: str, neutral: str, decisive: str, conditions: Iterable[str]) -> str:
    """Joins conditions by `and` or `or`. `neutral` has no effect, and `decisive` settles it."""
    kept: list[str] = []
    for condition in conditions:
        if condition == decisive and not any(ERROR in earlier for earlier in kept):
            return decisive
        if condition != neutral:
            kept += split(sign, condition)
        if condition in (decisive, ERROR):
            break
    return infix(sign, *dict.fromkeys(kept)) if kept else neutral


def split(sign: str, text: str) -> tuple[str, ...]:
    """Returns the operands of the text if its operator is `sign`, and otherwise the text alone."""
    return text.operands if isinstance(text, Operation) and text.sign == sign else (text,)


def negate(condition: str) -> str:
    if condition in (TRUE, FALSE, ERROR):
        return condition if condition == ERROR else truth(condition == FALSE)
    if isinstance(condition, Operation) and condition.sign == "not":
        return condition.operands[0]
    if isinstance(condition, Operation) and condition.sign in OPPOSITES:
        return infix(OPPOSITES[condition.sign], *condition.operands)
    return Operation(f"not {enclose(condition)}", "not", condition)


def implies(premise: str, conclusion: str) -> str:
    if {premise, conclusion} & {TRUE, FALSE}:
        return any_of([negate(premise), conclusion])
    return infix("implies", premise, conclusion)


def choose(condition: str, then: str, otherwise: str) -> str:
    return f"({then} if {condition} else {otherwise})"


def choose_formula(condition: str, then: str, otherwise: str) -> str:
    """Writes a conditional formula, with `and`, `or` or `implies` if a branch is constant."""
    if otherwise == FALSE:
        return all_of([condition, then])
    if otherwise == TRUE:
        return implies(condition, then)
    if then == TRUE:
        return any_of([condition, otherwise])
    if then == FALSE:
        return all_of([negate(condition), otherwise])
    return choose(condition, then, otherwise)
