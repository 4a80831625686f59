"""Builds well-typed IR expressions from typed arguments, inserting the conversions that they need.

Engines represent a value according to its type, so some operators need arguments of a common type:
both sides of an equality, the sets of a union. `build` converts them with `Fit`, the node that
changes the type of a value, and fails if the value is not one of the new type. For example, if x is
a `T?` and y a `T`, then `x == y` wraps y in a Fit to `T?`.

Operators are strict: an evaluation error in an operand is an error of the whole. So a
simplification that leaves out an operand must pass it to `keep_errors`.
"""

from __future__ import annotations

from typing import Any

from spectrace.core.base.source import Span
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators import TABLE
from spectrace.core.spec.typed.operators.table import FALSE, fresh_name, number, types_of
from spectrace.core.spec.typed.subtyping import (
    TypeMismatch,
    check_keys,
    fits,
    has_unknown,
    is_subtype,
    join,
    max_elements,
    result_set_type,
    with_sizes_from,
)
from spectrace.core.spec.typed.traversal import parts
from spectrace.core.spec.typed.values import Bag, Value


def elem_type(t: types.Type) -> types.Type:
    """The element type of a collection; Unknown for other types."""
    return getattr(t, "elem", types.Unknown())


def elem(domain: ir.Expr) -> types.Type:
    """The element type of a domain."""
    return elem_type(domain.type)


def keep_errors(result: ir.Expr, *omitted: ir.Expr) -> ir.Expr:
    """Returns an expression with the value of `result`, which fails where an omitted operand does.

    A Let is strict. Lowering keeps only its checks, so machine code does not compute the value.
    """
    for operand in reversed(omitted):
        if can_fail(operand):
            result = ir.Let(result.type, fresh_name("omitted"), operand, result, span=result.span)
    return result


def can_fail(e: ir.Expr) -> bool:
    """May the expression have an evaluation error? False is certain."""
    return isinstance(e, ir.Call) or is_partial(e) or any(map(can_fail, parts(e)))


def is_partial(e: ir.Node) -> bool:
    """May this node fail although its parts have values? Calls are not considered."""
    match e:
        case ir.Apply(op="index" | "with_index") if isinstance(e.args[0].type, types.MapOf):
            return False
        case ir.Apply(op="dict", attr=True):
            return False
        case ir.Apply():
            return TABLE[e.op].defined is not None
        case ir.Fit():
            return e.type != e.value.type
        case ir.Fold():
            return e.kind in ("min", "max", "only", "sort")
    return isinstance(e, ir.Enabled | ir.Recursion | ir.Recur)


def build(
    op: str, args: tuple[ir.Expr, ...], attr: Any = None, span: Span | None = None
) -> ir.Expr:
    """Applies an operator, converting its arguments to a common type if it needs one."""
    row = TABLE[op]
    if row.share:
        args = tuple(map(fit, args, row.share(types_of(args))))
    if op in ("member", "in_set", "count", "bag_remove"):
        return _build_element_op(op, args, span)
    if op == "record":
        args = tuple(fit(a, t, n) for a, (n, t) in zip(args, attr.fields, strict=True))
    if op in ("index", "with_index") and isinstance(args[0].type, types.MapOf):
        args = (args[0], fit(args[1], args[0].type.key, "the keys"), *args[2:])
    if op in ("with_field", "with_item", "with_index"):
        args = (_widen_for_update(op, args, attr), *args[1:])
        inner = TABLE[{"with_field": "field", "with_item": "item", "with_index": "index"}[op]]
        args = (*args[:-1], fit(args[-1], inner.type(types_of(args[:-1]), attr)))
    return ir.Apply(row.type(types_of(args), attr), op, args, attr, span=span)


def _widen_for_update(op: str, args: tuple[ir.Expr, ...], attr: Any) -> ir.Expr:
    """The collection to update, with a type that can hold the new value.

    Ranges are checked only when a value is stored.
    """
    collection = args[0]
    t = collection.type
    new = args[-1].type
    if op == "with_item" and isinstance(t, types.Tuple):
        items = tuple(join(item, new) if i == attr else item for i, item in enumerate(t.elems))
        return fit(collection, types.Tuple(items))
    if isinstance(t, types.MapOf):
        return fit(collection, types.MapOf(t.key, join(t.val, new)))
    if isinstance(t, types.Seq):
        return fit(collection, types.Seq(join(t.elem, new), t.cap))
    return collection


def _build_element_op(op: str, args: tuple[ir.Expr, ...], span: Span | None) -> ir.Expr:
    """Builds `x in S`, `count(b, x)` or `remove(b, x)`.

    x may have values that no element can have. For those, `in` is false and `count` is 0, so x is
    tested before it is converted to the element type. Only `remove` fails.
    """
    is_membership = op in ("member", "in_set")
    x, collection = args if is_membership else args[::-1]

    def apply_to(element: ir.Expr) -> ir.Expr:
        operands = (element, collection) if is_membership else (collection, element)
        return ir.Apply(TABLE[op].type(types_of(operands), None), op, operands, span=span)

    is_union = isinstance(getattr(x.type, "elem", x.type), types.Union)
    if is_union and isinstance(collection, ir.Apply) and collection.op == "all":
        # `x in Req` tests the variant
        return ir.Apply(types.BOOL, "fits", (x,), collection.attr, span=span)
    element_type = elem(collection)
    if_absent = FALSE if is_membership else number(0)
    # The collection is a literal such as `{}`, so it is empty.
    if isinstance(element_type, types.Unknown):
        if op == "bag_remove":  # fails, as the bag is empty
            return build(op, (fit(collection, types.BagOf(x.type, 1)), x), None, span)
        return keep_errors(if_absent, *args)
    # So are some parts of its elements, as in `{none}`, and x cannot be converted to their type.
    if has_unknown(element_type):
        common = join(element_type, x.type)
        collection = fit(collection, _with_elements(collection.type, common))
        element_type = elem(collection)
    # These operators accept a number of any range.
    if isinstance(x.type, types.Int) and isinstance(element_type, types.Int):
        return apply_to(x)
    if is_subtype(x.type, element_type):
        return apply_to(x if isinstance(element_type, types.Int) else fit(x, element_type))
    if op == "bag_remove":
        operands = (collection, fit(x, element_type, "the bag"))
        return ir.Apply(collection.type, op, operands, span=span)
    check_keys(x.type, element_type, span)
    can_be_element = ir.Apply(types.BOOL, "fits", (x,), element_type, span=span)
    lookup = apply_to(ir.Fit(element_type, x, "", span=span))
    absent = keep_errors(if_absent, collection)
    return ir.If(lookup.type, can_be_element, lookup, absent, span=span)


def _with_elements(collection: types.Type, element: types.Type) -> types.Type:
    """The type of the same collections, with a wider type for their elements."""
    if isinstance(collection, types.Set):
        return result_set_type(element, max_elements(collection))
    return types.rebuild(collection, lambda _: element)


def fit(e: ir.Expr, t: types.Type, what: str = "", span: Span | None = None) -> ir.Expr:
    """`e` as a value of type t, converted by a Fit if necessary.

    Missing bounds of t are taken from the type of `e`.
    """
    if e.type is t:
        return e
    t = with_sizes_from(e.type, t)
    if e.type == t:
        return e
    if isinstance(e.type, types.Unknown) and not has_unknown(t):  # `last([])` always fails
        return keep_errors(ir.Const(t, types.default_value(t), span=e.span), e)
    check_keys(e.type, t, span or e.span)
    if isinstance(e, ir.Const) and _constant_fits(e.value, t):
        v = Bag() if isinstance(t, types.BagOf) and not isinstance(e.value, Bag) else e.value
        return ir.Const(t, v, span=e.span)
    unwraps = isinstance(e.type, types.Option) and not has_unknown(t)
    if not (fits(e.type, t) or unwraps or isinstance(t, types.BagOf)):
        raise TypeMismatch(types.show(t), actual=types.show(e.type))
    return ir.Fit(t, e, what, span=span or e.span)


def _constant_fits(value: Value, t: types.Type) -> bool:
    if isinstance(t, types.BagOf) and isinstance(value, frozenset):
        return not value  # `{}` is also the empty bag
    return types.is_member(value, t)
