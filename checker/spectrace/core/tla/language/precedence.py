r"""Groups a flat run of TLA+ operators and operands by precedence, as TLC's parser SANY does.

tree-sitter gives each operator one precedence, and so accepts `a /\ b \/ c`. In TLA+ an operator
has a range (operators.py), and operators with overlapping ranges need parentheses. So parse.py
flattens tree-sitter's grouping, and `group` redoes it with the shunting-yard algorithm.
"""

from __future__ import annotations

from typing import NamedTuple

from spectrace.core.tla.language import errors
from spectrace.core.tla.language.operators import Operator
from spectrace.core.tla.language.syntax import Construct, Expression, Reference
from spectrace.core.tla.semantics.terms import Kind, Location


class Occurrence(NamedTuple):
    """An operator in the text."""

    operator: Operator
    location: Location
    is_prefix: bool


class Operand(NamedTuple):
    expression: Expression
    location: Location
    """Where the expression stands, including any parentheses around it."""


def group(items: list[Occurrence | Operand]) -> Expression:
    """The expression for prefix operators, operands and infix operators in the written order."""
    operands: list[Operand] = []
    pending: list[Occurrence] = []
    products: set[Expression] = set()

    def reduce() -> None:
        occurrence = pending.pop()
        right = operands.pop()
        if occurrence.is_prefix:
            arguments = [right.expression]
            start = occurrence.location
        else:
            left = operands.pop()
            arguments = [left.expression, right.expression]
            start = left.location
        location = Location(start.source, start.span.to(right.location.span), start.definition)
        result: Expression = Reference(location, occurrence.operator.spelling, arguments)
        # `A \X B \X C` is one set of triples, unlike `(A \X B) \X C`. So only a product that this
        # run has made is extended.
        if occurrence.operator.spelling == "\\X":
            first = arguments[0]
            if first in products and isinstance(first, Construct):
                arguments[:1] = first.operands
            result = Construct(location, Kind.PRODUCT, arguments)
            products.add(result)
        operands.append(Operand(result, location))

    for item in items:
        if isinstance(item, Operand):
            operands.append(item)
            continue
        while not item.is_prefix and pending and _binds_first(pending[-1], item):
            reduce()
        pending.append(item)
    while pending:
        reduce()
    return operands[0].expression


def _binds_first(left: Occurrence, right: Occurrence) -> bool:
    first = left.operator
    second = right.operator
    if first.low > second.high or (first == second and first.is_associative):
        return True
    if first.high < second.low:
        return False
    message = f"`{left.location.text}` and `{right.location.text}` need parentheses between them"
    hint = "neither binds more tightly than the other"
    if {first.spelling, second.spelling} == {"/\\", "\\/"}:
        hint = "add parentheses, or align the bullets of each list in one column"
    raise errors.error(errors.PRECEDENCE, message, right.location, hint)
