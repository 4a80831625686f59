"""Builds the typed expressions (IR) of *unordered lists*, such as `[f(x) for x in S]` over a set.

Such a list has duplicates but no order. It is represented by a set of entries: the elements
themselves if they are certain to differ, and otherwise pairs of the loops' values and an element.

The set is wrapped in a tuple of one component, and a set of pairs in two. No spec can write such
types, so they mark the list wherever a `let` or a definition passes it on. `Infer.expr` refuses one
unless the rule that asks for it has declared that it uses no order.
"""

from __future__ import annotations

from spectrace.core.spec.typed import ir, types


def is_unordered(t: types.Type) -> bool:
    return isinstance(t, types.Tuple) and len(t.elems) == 1


def has_pairs(t: types.Type) -> bool:
    return is_unordered(types.children(t)[0])


def make_unordered(entries: ir.Expr, are_pairs: bool) -> ir.Expr:
    for _ in range(1 + are_pairs):
        entries = ir.Apply(types.Tuple((entries.type,)), "tuple", (entries,), span=entries.span)
    return entries


def get_entries(e: ir.Expr) -> ir.Expr:
    """For an unordered list, the set of its entries. Any other expression is returned unchanged."""
    while is_unordered(e.type):
        if isinstance(e, ir.Apply) and e.op == "tuple":
            (e,) = e.args
        else:
            e = ir.Apply(types.children(e.type)[0], "item", (e,), 0, span=e.span)
    return e


def get_element(t: types.Type, entry: ir.Expr) -> ir.Expr:
    """The element for an entry of a list of the type t."""
    if not has_pairs(t):
        return entry
    return ir.Apply(types.children(entry.type)[1], "item", (entry,), 1, span=entry.span)
