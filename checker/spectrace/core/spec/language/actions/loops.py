"""Translates the head of a `for` or a `while`. The IR has only loops over sets.

A loop over a sequence ranges over its indices. `enumerate`, `zip` and `reversed` only compute with
the index, and build no sequence. `for i, x in enumerate(q)` becomes:

    let s = q
    for k in indices(s), ascending
        let i = k
        let x = s[k]
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.infer import Infer
from spectrace.core.spec.language.names import Names
from spectrace.core.spec.language.rules.methods import fail_unless
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.capacities import ROUNDS, OpenSize
from spectrace.core.spec.typed.operators.table import apply

Items = Callable[[ir.Expr], ir.Expr]  # gives the item at an index
MAX_ROUNDS = 10_000  # of a `while`
NOT_ENDED = f"this loop has not ended after {MAX_ROUNDS:,} rounds"
GROWTH = 3  # the factor by which a `while` asks for more iterations, as each try is a new search
ONE = ir.Const(types.INT, 1)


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


def count_rounds(infer: Infer, loop: s.While) -> tuple[ir.Expr, Items]:
    """Returns the numbers of the iterations of a `while`, and the check with which each begins.

    How many there may be is an inferred capacity, which the check of the last one overflows. At
    MAX_ROUNDS, that is an evaluation error.
    """
    at = loop.span
    capacity = OpenSize(types.INT, f"{ROUNDS}{infer.names.source.name}:{at.line}", span=at)
    limit = ir.Const(types.INT, MAX_ROUNDS)
    last = _compute("min2", capacity, limit)

    def check(i: ir.Expr) -> ir.Expr:
        is_allowed = fail_unless(infer, apply("lt", last, limit), NOT_ENDED, loop)
        needed = _compute("mul", ir.Const(types.INT, GROWTH), _compute("add", i, ONE))
        overflow = ir.Fit(types.Int(0, capacity), needed, "the rounds of this loop", span=at)
        failure = ir.Let(types.INT, infer.names.fresh("allowed"), is_allowed, overflow)
        return ir.If(types.INT, apply("lt", i, last), i, failure, span=at)

    ends = ir.Const(types.INT, 0), _compute("add", last, ONE)
    return ir.Apply(types.Set(types.INT), "range", ends, span=at), check


def _compute(op: str, *args: ir.Expr) -> ir.Expr:
    return ir.Apply(types.INT, op, args)


def keep_value(names: Names, e: ir.Expr, out: list[ir.Stmt]) -> ir.Expr:
    """Returns an expression for the value that `e` has now. `out` gets a `let`, if it needs one."""
    if isinstance(e, ir.Const | ir.Local | ir.Param):
        return e
    out.append(ir.LetStmt(name := names.fresh("value"), e, span=e.span))
    return ir.Local(e.type, name, span=e.span)
