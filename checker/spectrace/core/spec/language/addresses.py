"""Types and checks the addressee in `send M to p`, if processes over different ranges handle M.

Processes may be numbered by ranges, such as `0..2` for one kind and `5..6` for another. If both
handle M, its addressee has the least range that includes them all, here `0..6`. The numbers 3 and 4
in the gap are nobody's address, so a check is added that makes sending to them an evaluation error,
like sending to a number outside.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import reduce

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language.names import Names, Process
from spectrace.core.spec.language.typenames import as_expr
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import rewrite_statements
from spectrace.core.spec.typed.types import BOOL, INT, Bound, Int, Set, Type


def ranges_of(processes: Iterable[Process]) -> list[Int]:
    """The different ranges among the identities of these processes."""
    return list(dict.fromkeys(p.ident for p in processes if isinstance(p.ident, Int)))


def enclose(ranges: list[Int]) -> Int:
    """The least range that includes all of these."""
    return reduce(_enclose_two, ranges)


def _enclose_two(a: Int, b: Int) -> Int:
    if (a.lo, a.hi) == (b.lo, b.hi):
        return a
    return Int(_extreme("min2", a.lo, b.lo), _extreme("max2", a.hi, b.hi))


def _extreme(op: str, a: Bound, b: Bound) -> Bound:
    if a == b:
        return a
    if isinstance(a, int) and isinstance(b, int):
        return min(a, b) if op == "min2" else max(a, b)
    return ir.Apply(INT, op, (as_expr(a), as_expr(b)))


def check_gaps(names: Names, body: tuple[ir.Stmt, ...]) -> tuple[ir.Stmt, ...]:
    """Adds a check to each `send` whose addressee may lie between the ranges."""

    def check(stmt: ir.Stmt) -> list[ir.Stmt]:
        if isinstance(stmt, ir.Send) and stmt.to and isinstance(stmt.to.type, Int):
            handlers = [p for p, _ in names.messages[stmt.message].handlers]
            ranges = ranges_of(handlers)
            if len({(r.lo, r.hi) for r in ranges}) > 1 and stmt.to.type not in ranges:
                return [replace(stmt, to=_fit_one_of(stmt.to, handlers, names.fresh("to")))]
        return [stmt]

    return rewrite_statements(body, check)


def _fit_one_of(to: ir.Expr, processes: list[Process], name: str) -> ir.Expr:
    """Returns an expression that is `to`, but fails if none of the processes has that identity."""
    ranges = ranges_of(processes)
    kinds = dict.fromkeys(p.name for p in reversed(processes))
    what = "the identities of " + ", nor those of ".join(kinds)
    address = ir.Local(to.type, name, span=to.span)
    whole: Type = enclose(ranges)
    checked: ir.Expr = ir.Fit(ranges[-1], address, what, span=to.span)
    for t in ranges[:-1]:
        inside = ir.Apply(BOOL, "member", (address, ir.Apply(Set(t), "all", (), t)))
        checked = ir.If(whole, inside, ir.Fit(t, address, "to", span=to.span), checked)
    return ir.Let(whole, name, to, checked)
