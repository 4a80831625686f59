"""Checks the arguments of an `import` against the declarations of the module."""

from __future__ import annotations

from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.infer import Infer
from spectrace.core.spec.language.typenames import as_expr, has_open
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.operators.table import FALSE
from spectrace.core.spec.typed.traversal import reads
from spectrace.core.spec.typed.types import BOOL, Int, Set


def check_declared(infer: Infer, d: s.ArgumentDecl) -> list[ir.Expr]:
    """Checks the type of an argument. Returns what each instance must satisfy in addition."""
    t = infer.types.read(d.type, stored=False)
    if d.value is None:
        return []
    value = infer.expr(d.value)
    conditions: list[ir.Expr] = []
    if isinstance(t, Int) and t.lo is not None and not has_open(t):
        above = ir.Apply(BOOL, "le", (as_expr(t.lo), value), span=d.span)
        below = ir.Apply(BOOL, "le", (infer.expr(d.value), as_expr(t.hi)), span=d.span)
        conditions.append(ir.If(BOOL, above, below, FALSE, span=d.span))
    for earlier in d.distinct:
        other = infer.expr(earlier)
        if not reads(value) and not reads(other):
            conditions.append(ir.Apply(BOOL, "ne", (value, other), span=d.span))
        elif not reads(value) or not reads(other) or value == other:
            text = (
                f"`{earlier.name}` and `{d.value.name}` are distinct, but these values may not be"
            )
            infer.report.error("E503", text, d.value.value.span, "another parameter of the sort")
    return conditions


def for_each_identity(infer: Infer, condition: ir.Expr) -> ir.Expr:
    """The condition for all processes of a kind, which may give a module `self` as an argument."""
    ident = infer.scope.self_type
    if ident is None or not infer.scope.footprint.uses_self:
        return condition
    everyone = ir.Apply(Set(ident), "all", (), ident)
    return ir.Quant(BOOL, "forall", "self", everyone, condition, span=condition.span)
