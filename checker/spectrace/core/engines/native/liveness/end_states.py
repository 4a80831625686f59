"""Removes the quantifiers inside a temporal formula, for behaviours that end in a state.

With symmetry, the edges rename identities, and a tableau for `forall p. always eventually P(p)`
would have to be renamed with them. But if no fair cycle exists (`LassoFinder.has_fair_cycle`),
every fair behaviour ends by stuttering in one state. That formula then means that `forall p. P(p)`
is true in the end state, which is one condition, and the same for a whole orbit.

`strengthen` replaces each quantified part by such a condition. That is exact for `always
eventually` and `eventually always`. Other parts also depend on the way to the end, as `eventually
P` does if P is false there. These count against the property, and since each operator is monotone
or antitone in each operand, a behaviour that ends and satisfies the result satisfies the original.
"""

from __future__ import annotations

from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply
from spectrace.core.spec.typed.temporal import TemporalExpr, TemporalOp, TemporalQuant
from spectrace.core.spec.typed.types import BOOL


def strengthen(formula: TemporalExpr, value: bool = True) -> TemporalExpr:
    """Returns a formula without temporal quantifiers. Wherever it has `value` in a behaviour that
    ends, the given one has it too."""
    if isinstance(formula, TemporalQuant):
        at_end = TemporalOp("always", (TemporalOp("eventually", (_ensure(formula, value),)),))
        return at_end if value else TemporalOp("not", (at_end,))
    if not isinstance(formula, TemporalOp):
        return formula
    first, *rest = formula.operands
    is_negated = formula.op in ("not", "implies", "leads_to")
    parts = strengthen(first, value != is_negated), *(strengthen(x, value) for x in rest)
    return TemporalOp(formula.op, parts)


def _ensure(formula: TemporalExpr, value: bool, only_at_end: bool = False) -> ir.Expr:
    """Returns a condition on the end state by which the formula has `value` at every position.

    only_at_end: the value is asked for only at the end, where the temporal operators do nothing.
    """
    match formula:
        case TemporalQuant(kind=kind, name=name, domain=domain, body=body):
            kind = "forall" if (kind == "forall") == value else "exists"
            return ir.Quant(BOOL, kind, name, domain, _ensure(body, value, only_at_end))
        case TemporalOp(op="always" | "eventually" as op, operands=(body,)):
            # The end lies ahead of every position. So it alone makes `eventually` true there, and
            # `always` false.
            return _ensure(body, value, only_at_end or (op == "eventually") == value)
        case TemporalOp(op="not", operands=(body,)):
            return _ensure(body, not value, only_at_end)
        case TemporalOp(op="leads_to", operands=(left, right)):
            step = TemporalOp("implies", (left, TemporalOp("eventually", (right,))))
            return _ensure(TemporalOp("always", (step,)), value, only_at_end)
        case TemporalOp(op=op, operands=(left, right)):
            first = _ensure(left, value != (op == "implies"), only_at_end)
            second = _ensure(right, value, only_at_end)
            needs_both = (op == "and") == value
            return ir.If(BOOL, first, *((second, FALSE) if needs_both else (TRUE, second)))
    assert isinstance(formula, ir.Expr)
    if not only_at_end:
        return FALSE
    return formula if value else apply("not", formula)
