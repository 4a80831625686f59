"""Upper bounds on the iterations of nested loops.

Loops that may take long poll the halt flag (searching/halt.py).
"""

from __future__ import annotations

from typing import Any

from spectrace.core.typed import ir
from spectrace.core.typed.traversal import parts
from spectrace.core.typed.types import HUGE, BagOf, MapOf, Set, card

INTERRUPTIBLE = 1 << 20  # a loop that may have more iterations than this polls the halt flag


class IterationBounds:
    """Bounds on iterations, memoised."""

    def __init__(self) -> None:
        self._known: dict[int, tuple[Any, int]] = {}

    def __call__(self, e: ir.Expr) -> int:
        """The bound for all loops in an expression."""
        if id(e) not in self._known:
            self._known[id(e)] = e, min(HUGE, self._count(e))
        return self._known[id(e)][1]

    def _count(self, e: ir.Expr) -> int:
        match e:
            case ir.Quant():
                return self(e.domain) + self.loop(e.domain, self(e.body))
            case ir.SetOf() | ir.Fold():
                return self(e.domain) + self.loop(e.domain, self(e.where) + self(e.body))
            case ir.Mapping():
                assert isinstance(e.type, MapOf)
                return card(e.type.key) * (1 + self(e.body))
        return sum(map(self, parts(e)))

    def loop(self, domain: ir.Expr, inside: int) -> int:
        """The bound for a loop over a domain whose body has `inside` iterations."""
        t = domain.type
        assert isinstance(t, Set | BagOf)
        most = (
            len(domain.value)
            if isinstance(domain, ir.Const)
            else t.cap
            if isinstance(t.cap, int)
            else card(t.elem)
        )
        return most * (1 + inside)

    def block(self, body: tuple[ir.Stmt, ...]) -> int:
        """The bound for statements; those after a choice are repeated for each value."""
        total = 0
        for i, s in enumerate(body):
            if isinstance(s, ir.Choose):
                return min(
                    HUGE, total + self(s.domain) + self.loop(s.domain, self.block(body[i + 1 :]))
                )
            if isinstance(s, ir.ForAll):
                total += self.loop(s.domain, self.block(s.body))
            elif isinstance(s, ir.IfStmt):
                total += (
                    self(s.cond)
                    + self.block((*s.then, *body[i + 1 :]))
                    + self.block((*s.orelse, *body[i + 1 :]))
                )
                return min(HUGE, total)
            else:
                total += sum(self(x) for x in vars(s).values() if isinstance(x, ir.Expr))
        return min(HUGE, total)


__all__ = ["INTERRUPTIBLE", "IterationBounds"]
