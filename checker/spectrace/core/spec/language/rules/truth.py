"""Builds the typed expressions (IR) for the truth of a value, as Python defines it.

`none`, 0 and empty collections are false. Identities, members of enums, records and tuples are
always true, so they are conditions only inside an option.
"""

from __future__ import annotations

from spectrace.core.spec.language.names import Names
from spectrace.core.spec.language.rules.dictionaries import as_keys
from spectrace.core.spec.language.rules.options import unwrap
from spectrace.core.spec.language.rules.unordered import get_entries, is_unordered
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import FALSE, TRUE
from spectrace.core.spec.typed.traversal import rename_locals
from spectrace.core.spec.typed.values import Value


def is_always_true(t: types.Type) -> bool:
    if types.is_dict(t) or is_unordered(t):
        return False
    return isinstance(t, types.Sort | types.Enum | types.Record | types.Union | types.Tuple)


def build_truth(names: Names, e: ir.Expr) -> ir.Expr | None:
    """The condition that a value is true; None if its type is no condition."""

    def differs(x: ir.Expr, t: types.Type, empty: Value) -> ir.Expr:
        return ir.Apply(types.BOOL, "ne", (x, ir.Const(t, empty)), span=e.span)

    match e.type:
        case types.Bool():
            return e
        case types.Int():
            return differs(e, types.INT, 0)
        case types.Seq():
            return differs(e, types.Seq(types.Unknown()), ())
        case types.Set():
            return differs(e, types.Set(types.Unknown()), frozenset())
        case types.BagOf():
            return differs(ir.Apply(types.INT, "len", (e,), span=e.span), types.INT, 0)
        case types.Option(elem):
            is_present = differs(e, types.Option(types.Unknown()), None)
            if is_always_true(elem) or isinstance(elem, types.Unknown):
                return is_present
            inner = build_truth(names, unwrap(rename_locals(e, {}, names.fresh)))
            return inner and ir.If(types.BOOL, is_present, inner, FALSE, span=e.span)
    if types.is_dict(e.type):
        return ir.Quant(types.BOOL, "exists", names.fresh("pair"), as_keys(e), TRUE, span=e.span)
    return build_truth(names, get_entries(e)) if is_unordered(e.type) else None


def as_number(e: ir.Expr) -> ir.Expr:
    """1 or 0 for a bool. Any other expression is returned unchanged."""
    if not isinstance(e.type, types.Bool):
        return e
    return ir.If(types.INT, e, ir.Const(types.INT, 1), ir.Const(types.INT, 0), span=e.span)
