"""Quantifiers that stop at the first number that decides them, as Python's `all` and `any` do.

That differs from a plain quantifier only if the body may fail for a later number.
"""

from __future__ import annotations

from spectrace.core.base.source import Span
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import can_fail, elem
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply, both, either, fresh_name
from spectrace.core.spec.typed.traversal import is_local, rewrite


def may_fail_late(name: str, domain: ir.Expr, body: ir.Expr) -> bool:
    """May the body fail? `q[i]` cannot, for an i in `indices(q)`."""

    def drop_safe_index(e: ir.Expr) -> ir.Expr:
        match domain, e:
            case ir.Apply(op="indices", args=(q,)), ir.Apply(op="index", args=(indexed, i)):
                if q == indexed and is_local(i, name):
                    return ir.Local(e.type, name)
        return e

    return can_fail(rewrite(body, drop_safe_index))


def scan(kind: str, name: str, domain: ir.Expr, body: ir.Expr, at: Span | None) -> ir.Expr:
    """kind: "forall" or "exists"."""
    pair = ir.Local(types.Tuple((types.BOOL, elem(domain))), fresh_name("round"))
    combine, start = (both, TRUE) if kind == "forall" else (either, FALSE)
    test = ir.Let(types.BOOL, name, apply("item", pair, attr=1), body)
    result = combine(apply("item", pair, attr=0), test)
    return ir.Reduce(types.BOOL, pair.name, start, domain, result, span=at)
