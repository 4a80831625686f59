"""The typed nodes of nested temporal formulas, such as `always (P implies eventually Q)`.

Their leaves, here P and Q, are ordinary expressions about one state (ir.py).
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.spec.typed import ir, types


@dataclass(frozen=True)
class TemporalOp(ir.Node):
    op: str
    """"always", "eventually", "not", "and", "or", "implies" or "leads_to"."""
    operands: tuple[TemporalExpr, ...]


@dataclass(frozen=True)
class TemporalQuant(ir.Node):
    """A quantifier around a temporal formula."""

    kind: str
    """"forall" or "exists"."""
    name: str
    domain: ir.Expr
    """A set that does not depend on the state."""
    body: TemporalExpr


TemporalExpr = TemporalOp | TemporalQuant | ir.Expr


def list_parts(formula: TemporalExpr) -> list[TemporalExpr]:
    """A formula and all its subformulas, down to the conditions on a state."""
    if isinstance(formula, TemporalOp):
        return [formula, *(part for operand in formula.operands for part in list_parts(operand))]
    if isinstance(formula, TemporalQuant):
        return [formula, *list_parts(formula.body)]
    return [formula]


def join_conditions(formula: TemporalExpr, name: str) -> ir.Expr:
    """Returns an expression that evaluates every condition of a formula, for all bound values.

    Its value means nothing. It serves to find the variables that the conditions read, and the
    states in which one has an evaluation error. `name` is a prefix for the names that it binds.
    """
    if isinstance(formula, TemporalQuant):
        body = join_conditions(formula.body, name)
        return ir.Quant(types.BOOL, "forall", formula.name, formula.domain, body)
    if not isinstance(formula, TemporalOp):
        return formula
    joined = join_conditions(formula.operands[-1], f"{name}r")
    if len(formula.operands) == 1:
        return joined
    return ir.Let(types.BOOL, name, join_conditions(formula.operands[0], f"{name}l"), joined)
