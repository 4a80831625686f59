"""Recognises sets that a generated loop should visit without building them.

To compile `forall x in D`, expressions.py normally evaluates D to a packed set, whose size depends
on the number of its *possible* elements. Some sets have very many of those, though few actual ones.
The functions here match such domains in the syntax tree, so that a cheaper loop can be emitted:

    all values of a type          count through them
    {x for x in S if P}           loop over S, and skip an element if P is false
    S converted to another type   loop over S, and convert each element
    subsets(S)                    enumerate the subsets of S, not all sets of the type
"""

from __future__ import annotations

from typing import TypeGuard

from spectrace.core.engines.native.codegen.values.operands import element_type
from spectrace.core.spec.lower.layout import WORD
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import apply
from spectrace.core.spec.typed.subtyping import max_elements
from spectrace.core.spec.typed.traversal import free_names

MAX_BUILT_SET = 1 << 12  # a filtered set is built only up to this many possible elements


def simplify_full_set(e: ir.Expr) -> ir.Expr:
    """Rewrites a large constant set of all values of a type to `all`, for a counting loop."""
    if not (isinstance(e, ir.Const) and isinstance(e.type, types.Set)):
        return e
    if MAX_BUILT_SET < len(e.value) == types.card(e.type.elem):
        return apply("all", attr=e.type.elem)
    return e


def is_set_filter(e: ir.Expr) -> TypeGuard[ir.SetOf]:
    """Is it `{x for x in S if P}`?"""
    if not isinstance(e, ir.SetOf):
        return False
    return e.body == ir.Local(e.body.type, e.name) and element_type(e.domain.type) == e.body.type


def is_long_filter(e: ir.Expr) -> TypeGuard[ir.SetOf]:
    """Is it `{x for x in S if P}` with more than MAX_BUILT_SET possible elements?"""
    return is_set_filter(e) and types.card(e.body.type) > MAX_BUILT_SET


def is_long_conversion(e: ir.Expr) -> TypeGuard[ir.Fit]:
    """Does it convert a set with more than MAX_BUILT_SET possible elements to another set type?"""
    return (
        isinstance(e, ir.Fit)
        and isinstance(e.type, types.Set)
        and isinstance(e.value.type, types.Set)
        and types.card(e.value.type.elem) > MAX_BUILT_SET
    )


def match_subsets(e: ir.Expr) -> ir.Expr | None:
    """Returns S if the expression is the lowered form of `subsets(S)`.

    That form is the set of all q with `forall x in q. x in S`. Returns None for other expressions,
    and if the set of subsets fits in a word.
    """
    if not (is_set_filter(e) and isinstance(e.domain, ir.Apply) and e.domain.op == "all"):
        return None
    t = e.body.type
    # Up to 6 possible elements have at most 64 subsets, whose set is a mask of one word.
    if not isinstance(t, types.Set) or types.card(t.elem) < WORD.bit_length():
        return None
    match e.where:
        case ir.Quant(
            kind="forall",
            name=x,
            domain=ir.Local(name=q),
            body=ir.Apply(op="in_set", args=(ir.Local(name=member), superset)),
        ) if q == e.name and member == x and not free_names(superset) & {q, x}:
            same_elements = element_type(superset.type) == t.elem
            if same_elements and max_elements(superset.type) <= max_elements(t):
                return superset
    return None
