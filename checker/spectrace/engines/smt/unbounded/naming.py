"""Gives a name to the maximum or minimum of a set, so that its definition occurs only once."""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.engines.smt.unbounded.paths import ActionPath
from spectrace.engines.smt.unbounded.steps import SymbolicExecutor
from spectrace.engines.smt.unbounded.terms.formula import unknown
from spectrace.engines.smt.unbounded.terms.shapes import Cut, Term
from spectrace.spec.typed import ir


class NamingExecutor(SymbolicExecutor):
    """Binds a fresh constant where a `let` or a call binds an integer that is not a term."""

    def _statement(self, s: ir.Stmt, path: ActionPath) -> Iterator[ActionPath]:
        for after in super()._statement(s, path):
            value = after.env[s.name] if isinstance(s, ir.LetStmt) else None
            if isinstance(s, ir.LetStmt) and isinstance(value, Cut) and self.theory.numbers:
                constant = unknown(value.sort, ir.base_name(s.name))
                named = after.assume(self.theory.equals_term(value, constant))
                yield named.bind(s.name, Term(constant), [constant])
            else:
                yield after
