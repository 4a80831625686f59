"""Translates the head of a `for` statement, which the IR has only over sets.

A loop over a sequence ranges over its indices. `enumerate`, `zip` and `reversed` only compute with
the index, and build no sequence. `for i, x in enumerate(q)` becomes:

    let s = q
    for k in indices(s), ascending
        let i = k
        let x = s[k]
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.spec.language.names import Names
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import apply

Items = Callable[[ir.Expr], ir.Expr]  # gives the item at an index


def index_sequence(names: Names, sequence: ir.Expr, out: list[ir.Stmt]) -> tuple[ir.Expr, Items]:
    """Returns the indices and the items of a sequence. `out` gets the `let`s that keep them."""
    length, items = _measure(names, sequence, out)
    if isinstance(length, ir.Apply) and length.op == "len":
        return ir.Apply(types.Set(types.INT), "indices", length.args), items
    return ir.Apply(types.Set(types.INT), "range", (ir.Const(types.INT, 0), length)), items


def _measure(names: Names, sequence: ir.Expr, out: list[ir.Stmt]) -> tuple[ir.Expr, Items]:
    """Returns the length and the items."""
    match sequence:
        case ir.Apply(op="enumerate", args=(inner,)):
            length, items = _measure(names, inner, out)
            return length, lambda i: apply("tuple", i, items(i))
        case ir.Apply(op="reversed", args=(inner,)):
            length, items = _measure(names, inner, out)
            last = _compute("sub", length, ir.Const(types.INT, 1))
            return length, lambda i: items(_compute("sub", last, i))
        case ir.Apply(op="zip", args=both):
            (m, left), (n, right) = (_measure(names, x, out) for x in both)
            return _compute("min2", m, n), lambda i: apply("tuple", left(i), right(i))
        case ir.Apply(op="sorted", args=(ir.Apply(op="range", args=ends),)):
            start, stop = (keep_value(names, x, out) for x in ends)
            return _compute("sub", stop, start), lambda i: _compute("add", start, i)
    kept = keep_value(names, sequence, out)
    assert isinstance(kept.type, types.Seq)
    t = kept.type.elem
    return _compute("len", kept), lambda i: ir.Apply(t, "index", (kept, i))


def _compute(op: str, *args: ir.Expr) -> ir.Expr:
    return ir.Apply(types.INT, op, args)


def keep_value(names: Names, e: ir.Expr, out: list[ir.Stmt]) -> ir.Expr:
    """Returns an expression for the value that `e` has now. `out` gets a `let`, if it needs one."""
    if isinstance(e, ir.Const | ir.Local | ir.Param):
        return e
    out.append(ir.LetStmt(name := names.fresh("value"), e, span=e.span))
    return ir.Local(e.type, name, span=e.span)
