"""Building typed expressions from typed arguments.

Some operators need arguments of a common type: both sides of an equality, the sets of a union.
`build` converts them with Fit.
"""

from __future__ import annotations

from typing import Any

from spectrace.base.source import Span
from spectrace.core.typed import ir, types
from spectrace.core.typed.operators import TABLE
from spectrace.core.typed.operators.table import FALSE, number, types_of
from spectrace.core.typed.subtyping import (
    TypeMismatch,
    check_keys,
    fits,
    is_subtype,
    join,
    with_sizes_from,
)
from spectrace.core.typed.values import Bag, Value


def elem_type(t: types.Type) -> types.Type:
    """The element type of a collection (Unknown if it is none)."""
    return getattr(t, "elem", types.Unknown())


def elem(d: ir.Expr) -> types.Type:
    """The element type of a domain."""
    return elem_type(d.type)


def build(
    op: str, args: tuple[ir.Expr, ...], attr: Any = None, span: Span | None = None
) -> ir.Expr:
    """An operator on typed arguments, which are converted to a common type if the operator needs
    one.
    """
    row = TABLE[op]
    if row.share:
        args = tuple(map(fit, args, row.share(types_of(args))))
    if op in ("member", "in_set", "count", "bag_remove"):
        return _element_op(op, args, span)
    if op == "record":
        args = tuple(fit(a, t, n) for a, (n, t) in zip(args, attr.fields, strict=True))
    if op in ("index", "with_index") and isinstance(args[0].type, types.MapOf):
        args = (args[0], fit(args[1], args[0].type.key, "the keys"), *args[2:])
    if op in ("with_field", "with_item", "with_index"):
        args = (_widened(op, args, attr), *args[1:])
        inner = TABLE[{"with_field": "field", "with_item": "item", "with_index": "index"}[op]]
        args = (*args[:-1], fit(args[-1], inner.type(types_of(args[:-1]), attr)))
    return ir.Apply(row.type(types_of(args), attr), op, args, attr, span=span)


def _widened(op: str, args: tuple[ir.Expr, ...], attr: Any) -> ir.Expr:
    """The collection to update, with a type that can hold the new value.

    Ranges are checked only when a value is stored.
    """
    base = args[0]
    t = args[0].type
    new = args[-1].type
    if op == "with_item" and isinstance(t, types.Tuple):
        return fit(
            base,
            types.Tuple(tuple(join(e, new) if i == attr else e for i, e in enumerate(t.elems))),
        )
    if isinstance(t, types.MapOf):
        return fit(base, types.MapOf(t.key, join(t.val, new)))
    return fit(base, types.Seq(join(t.elem, new), t.cap)) if isinstance(t, types.Seq) else base


def _element_op(op: str, args: tuple[ir.Expr, ...], span: Span | None) -> ir.Expr:
    """`x in S`, `count(b, x)` and `remove(b, x)`: x may have values that no element can have."""
    at = 0 if op in ("member", "in_set") else 1
    x = args[at]
    c = args[1 - at]
    if (
        isinstance(c, ir.Apply)
        and c.op == "all"
        and isinstance(getattr(x.type, "elem", x.type), types.Union)
    ):
        return ir.Apply(types.BOOL, "fits", (x,), c.attr, span=span)  # `x in Req` tests the variant
    of = elem_type(c.type)
    if isinstance(of, types.Unknown):
        return FALSE if op in ("member", "in_set") else number(0) if op == "count" else args[0]
    if (
        x.type == of
        or (isinstance(x.type, types.Int) and isinstance(of, types.Int))
        or is_subtype(x.type, of)
    ):
        if not isinstance(of, types.Int):
            x = fit(x, of)
        new = (x, c) if at == 0 else (c, x)
        return ir.Apply(TABLE[op].type(tuple(a.type for a in new), None), op, new, span=span)
    if op == "bag_remove":
        new = (c, fit(x, of, "the bag"))
        return ir.Apply(c.type, op, new, span=span)
    inside = ir.Apply(types.BOOL, "fits", (x,), of, span=span)
    check_keys(x.type, of, span)
    fitted = ir.Fit(of, x, "", span=span)
    new = (fitted, c) if at == 0 else (c, fitted)
    t = TABLE[op].type(tuple(a.type for a in new), None)
    return ir.If(
        t,
        inside,
        ir.Apply(t, op, new, span=span),
        FALSE if t == types.BOOL else number(0),
        span=span,
    )


def fit(e: ir.Expr, t: types.Type, what: str = "", span: Span | None = None) -> ir.Expr:
    """`e` as a value of type t, converted by a Fit if necessary.

    Missing bounds of t are taken from the type of `e`.
    """
    if e.type is t:
        return e
    t = with_sizes_from(e.type, t)
    if e.type == t:
        return e
    check_keys(e.type, t, span or e.span)
    if isinstance(e, ir.Const) and _constant_fits(e.value, e.type, t):
        v = Bag() if isinstance(t, types.BagOf) and not isinstance(e.value, Bag) else e.value
        return ir.Const(t, v, span=e.span)
    if (
        not fits(e.type, t)
        and not isinstance(e.type, types.Option)
        and not isinstance(t, types.BagOf)
    ):
        raise TypeMismatch(f"{types.show(t)}, not {types.show(e.type)}")
    return ir.Fit(t, e, what, span=span or e.span)


def _constant_fits(v: Value, a: types.Type, b: types.Type) -> bool:
    """Is a constant of type a also a value of b?"""
    if isinstance(b, types.BagOf) and isinstance(v, frozenset):
        return not v
    return types.is_member(v, b)
