"""The addresses of a message that processes over several ranges handle.

Its addressee has the least range that includes them all. A number in a gap between the ranges is
nobody's address, so sending to it is a spec fault, like sending to a number outside.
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
    """The statements, in which a `send` faults if its addressee lies between the ranges."""

    def check(stmt: ir.Stmt) -> list[ir.Stmt]:
        if isinstance(stmt, ir.Send) and stmt.to and isinstance(stmt.to.type, Int):
            handlers = [p for p, _ in names.messages[stmt.message].handlers]
            ranges = ranges_of(handlers)
            if len({(r.lo, r.hi) for r in ranges}) > 1 and stmt.to.type not in ranges:
                return [replace(stmt, to=_fit_one_of(stmt.to, handlers, names.fresh("to")))]
        return [stmt]

    return rewrite_statements(body, check)


def _fit_one_of(to: ir.Expr, processes: list[Process], name: str) -> ir.Expr:
    """`to` if it is the identity of one of the processes, else a fault."""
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
