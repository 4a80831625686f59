"""Sets that loops iterate over without building them, because they have very many possible
elements, though few actual ones.
"""

from __future__ import annotations

from typing import TypeGuard

from spectrace.core.lower.layout import WORD
from spectrace.core.typed.ir import Apply, Const, Expr, Fit, Local, Quant, SetOf
from spectrace.core.typed.operators.table import apply
from spectrace.core.typed.subtyping import max_elements
from spectrace.core.typed.traversal import free_names
from spectrace.core.typed.types import Set, card

MAX_BUILT_SET = 1 << 12  # a filtered set is built only up to this many possible elements


def simplify_full_set(e: Expr) -> Expr:
    """Rewrites a large constant set that has all values of its type to `all`, which a counting loop
    can enumerate.
    """
    if (
        isinstance(e, Const)
        and isinstance(e.type, Set)
        and MAX_BUILT_SET < len(e.value) == card(e.type.elem)
    ):
        return apply("all", attr=e.type.elem)
    return e


def _is_filter(e: Expr) -> TypeGuard[SetOf]:
    return (
        isinstance(e, SetOf)
        and e.body == Local(e.body.type, e.name)
        and e.domain.type.elem == e.body.type
    )  # type: ignore[attr-defined]


def is_long_filter(e: Expr) -> TypeGuard[SetOf]:
    """Is it `{x for x in S if P}` with more than MAX_BUILT_SET possible elements?"""
    return _is_filter(e) and card(e.body.type) > MAX_BUILT_SET


def is_long_conversion(e: Expr) -> TypeGuard[Fit]:
    """Is it a conversion between set types, from one with more than MAX_BUILT_SET possible
    elements?
    """
    return (
        isinstance(e, Fit)
        and isinstance(e.type, Set)
        and isinstance(e.value.type, Set)
        and card(e.value.type.elem) > MAX_BUILT_SET
    )


def match_subsets(e: Expr) -> Expr | None:
    """S, if the expression is the expansion of `subsets(S)`: all sets q with
    `forall x in q. x in S`.  None for other expressions, and if the set of subsets fits in a
    word.
    """
    if not (
        _is_filter(e)
        and isinstance(e.domain, Apply)
        and e.domain.op == "all"
        and isinstance(e.body.type, Set)
    ):
        return None
    if card(e.body.type.elem) < WORD.bit_length():
        return None
    match e.where:
        case Quant(
            kind="forall",
            name=x,
            domain=Local(name=q),
            body=Apply(op="in_set", args=(Local(name=y), whole)),
        ):
            fits = whole.type.elem == e.body.type.elem and max_elements(whole.type) <= max_elements(
                e.body.type
            )  # type: ignore[attr-defined]
            return (
                whole
                if fits and q == e.name and x == y and not free_names(whole) & {q, x}
                else None
            )
    return None


__all__ = ["is_long_conversion", "is_long_filter", "match_subsets", "simplify_full_set"]
