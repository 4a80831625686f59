"""Takes a lemma apart, so that printing.py can find a finite set for an unbounded variable.

TLC cannot list all numbers. But `n in acked implies log[n]` is false only if `n in acked` and
`not log[n]`, so n need only range over `acked`.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import fields, replace
from itertools import chain

from spectrace.core.interface.spec import syntax as s


def list_conditions(formula: s.Expr, truth: bool) -> Iterator[s.Expr]:
    """Yields conjuncts that together say that a formula has the value `truth`."""
    match formula:
        case s.Unary(op="not"):
            yield from list_conditions(formula.operand, not truth)
        case s.Binary(op=op) if op in (("and",) if truth else ("or", "implies")):
            # The cases are a true `and`, a false `or`, and a false `implies`, whose left side is
            # true.
            yield from list_conditions(formula.left, truth or op == "implies")
            yield from list_conditions(formula.right, truth)
        case s.Binary(op="!=" | "not in") if not truth:
            yield replace(formula, op="==" if formula.op == "!=" else "in")
        case _:
            yield formula if truth else s.Unary(s.NOWHERE, "not", formula)


def list_names(node: object) -> Iterator[str]:
    """The names that a piece of syntax, or a list of them, mentions."""
    if isinstance(node, s.Name):
        yield node.name
    elif isinstance(node, list):
        yield from chain.from_iterable(map(list_names, node))
    elif isinstance(node, s.Expr | s.Binder | s.Generator):
        for field in fields(node):
            yield from list_names(getattr(node, field.name))
