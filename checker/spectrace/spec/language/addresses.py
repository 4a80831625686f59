"""The addresses of a message that processes over several ranges handle.

Its addressee has the least range that includes them all. A number in a gap between the ranges is
nobody's address, so sending to it is a spec fault, like sending to a number outside.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import reduce

from spectrace.base.fast_dataclass import replace
from spectrace.spec.language.names import Names, Process
from spectrace.spec.typed import ir
from spectrace.spec.typed.types import BOOL, INT, Bound, Int, Set, Type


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
    args = tuple(x if isinstance(x, ir.Expr) else ir.Const(INT, x) for x in (a, b))
    return ir.Apply(INT, op, args)


def check_gaps(names: Names, body: tuple[ir.Stmt, ...]) -> tuple[ir.Stmt, ...]:
    """The statements, in which a `send` faults if its addressee lies between the ranges."""
    checked: list[ir.Stmt] = []
    for stmt in body:
        match stmt:
            case ir.IfStmt():
                then = check_gaps(names, stmt.then)
                stmt = replace(stmt, then=then, orelse=check_gaps(names, stmt.orelse))
            case ir.ForAll():
                stmt = replace(stmt, body=check_gaps(names, stmt.body))
            case ir.Send(to=ir.Expr(type=Int()) as to):
                handlers = [p for p, _ in names.messages[stmt.message].handlers]
                ranges = ranges_of(handlers)
                if len({(r.lo, r.hi) for r in ranges}) > 1 and to.type not in ranges:
                    stmt = replace(stmt, to=_fit_one_of(to, handlers, names.fresh("to")))
        checked.append(stmt)
    return tuple(checked)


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
