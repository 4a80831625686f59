"""Quorums of a large sort are counted: 31 nodes have a billion majorities, too many to list.

The quorums of a small sort stay a constant set, in which the engines look a value up at once.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from spectrace.core.instantiate.subsets import least_size
from spectrace.core.typed import ir, types
from spectrace.core.typed.traversal import free_names

MAX_LISTED_IDENTITIES = 10


def count_quorums(binder: Any, e: ir.Expr) -> ir.Expr:
    """An equivalent expression of the model that lists no quorums; `e` itself if there is none."""
    match e:
        case ir.Apply(op="member", args=(members, ir.Call(name=name))):
            family = _large_family(binder, name)
            if family is not None and isinstance(members.type, types.Set):
                return ir.Let(types.BOOL, family.name, members, family.where, span=e.span)
        case ir.Quant(kind="exists", domain=ir.Call(name=name)):
            # Sets of identities contain a quorum if they are as large as the smallest one.
            if size := least_quorum_size(binder, name):
                sort = types.Sort(binder.model.quorums[name].sort)
                return _with_count(e.body, e.name, sort, size) or e
    return e


def least_quorum_size(binder: Any, name: str) -> int | None:
    """The size of the smallest quorums, if the sort is large and only size matters."""
    family = _large_family(binder, name)
    if family is None:
        return None
    sort = binder.type(types.Sort(binder.model.quorums[name].sort))
    condition = binder.expr(family.where, {family.name: types.Set(sort)})
    return least_size(condition, family.name, types.card(sort))


def _large_family(binder: Any, name: str) -> ir.SetOf | None:
    """The definition `{q for q in subsets(Sort) if …}` of a quorum, if its sort is large."""
    quorum = binder.model.quorums.get(name)
    if quorum is None or types.card(binder.type(types.Sort(quorum.sort))) <= MAX_LISTED_IDENTITIES:
        return None
    match binder.model.defs[name].body:
        case ir.SetOf(domain=ir.Apply(op="subsets"), body=ir.Local()) as family:
            return family
    return None  # `weaken` has changed it


def _with_count(e: ir.Expr, quorum: str, sort: types.Sort, size: int) -> ir.Expr | None:
    """Replaces `forall x in quorum. P` by "P holds for `size` identities".

    None unless that is the only use of the quorum, with nothing but `and` and `exists` around
    it.
    """
    match e:
        case ir.Quant(kind="forall", domain=ir.Local(name=name)) if name == quorum:
            if quorum in free_names(e.body):
                return None
            everyone = ir.Apply(types.Set(sort), "all", (), sort)
            count = ir.Fold(types.INT, "sum", e.name, everyone, e.body, ir.Const(types.INT, 1))
            return ir.Apply(types.BOOL, "ge", (count, ir.Const(types.INT, size)), span=e.span)
        case ir.Quant(kind="exists") if quorum not in free_names(e.domain):
            body = _with_count(e.body, quorum, sort, size)
            return None if body is None else replace(e, body=body)
        case ir.If(orelse=ir.Const(value=False)) if quorum not in free_names(e.cond):
            then = _with_count(e.then, quorum, sort, size)
            return None if then is None else replace(e, then=then)
        case ir.If(orelse=ir.Const(value=False)) if quorum not in free_names(e.then):
            cond = _with_count(e.cond, quorum, sort, size)
            return None if cond is None else replace(e, cond=cond)
    return None


__all__ = ["count_quorums", "least_quorum_size"]
