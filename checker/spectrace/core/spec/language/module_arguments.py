"""Checks the arguments of an `import` against the declarations of the module.

The lines below an `import`, such as `room = 3`, give values to the module's sorts and parameters.
Some of what the module has declared can only be tested once an instance gives the sizes: that a
number lies in its parameter's range, and that two parameters of one sort are distinct. These tests
are returned as conditions, which load.py adds to the spec's assumptions.

The expansion of the import leaves an `ArgumentDecl` for each. Its `value` is None for a sort, and
`distinct` has the earlier parameters of the same sort.
"""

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
        # A `param` of a sort is represented as a variable, so `reads` tells it from `self`. Two
        # different ones are distinct by construction.
        if not reads(value) and not reads(other):
            conditions.append(ir.Apply(BOOL, "ne", (value, other), span=d.span))
        elif not reads(value) or not reads(other) or value == other:
            text = (
                f"`{earlier.name}` and `{d.value.name}` are distinct, but these values may not be"
            )
            infer.report.error("E503", text, d.value.value.span, "another parameter of the sort")
    return conditions


def for_each_identity(infer: Infer, condition: ir.Expr) -> ir.Expr:
    """Quantifies a condition over all processes of a kind, if it mentions `self`.

    That happens if a process contains the import, and gives the module `self` as an argument.
    """
    ident = infer.scope.self_type
    if ident is None or not infer.scope.footprint.uses_self:
        return condition
    everyone = ir.Apply(Set(ident), "all", (), ident)
    return ir.Quant(BOOL, "forall", "self", everyone, condition, span=condition.span)
