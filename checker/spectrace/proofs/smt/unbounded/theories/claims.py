"""Decides claims about the sizes of sets and sorts, for all values of a spec's parameters.

A proof for any size (`prove --unbounded`) keeps arithmetic out of its main queries where it can. If
quorums are defined by the number of members (`len(q) >= r`), whether they intersect is a question
about numbers: sets of i and j out of n elements can be disjoint exactly if i + j <= n. Such
questions are put to Z3 here, in small queries of their own under the spec's `assume` lines.
quorums.py and thresholds.py use the answers to choose the axioms and formulas of the main queries.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property
from typing import Any

import z3

from spectrace.core.interface.spec import Model, find_recursive_definitions, ir, types
from spectrace.proofs.smt.unbounded.terms import formula, names

# The work that the solver may do on one question. Unlike a time-out, it gives the same encoding on
# a busy machine.
RESOURCES = 2_000_000
MEMBERS = z3.Int("the number of members")  # the unknown in a condition on the size of a set
# The method of a Z3 term for each binary operator.
METHODS = {
    "add": "__add__",
    "sub": "__sub__",
    "mul": "__mul__",
    "lt": "__lt__",
    "le": "__le__",
    "gt": "__gt__",
    "ge": "__ge__",
    "eq": "__eq__",
    "ne": "__ne__",
}


class NotArithmetic(Exception):
    """An expression is not only about numbers."""


def _no_other(_: ir.Expr) -> Any:
    raise NotArithmetic


def at_size(condition: Any, size: Any) -> Any:
    """Returns a condition on the size of a set, with the term `size` in place of `MEMBERS`."""
    return z3.substitute(condition, (MEMBERS, size))


class SizeArithmetic:
    """Translates conditions on sizes, and decides them under the assumptions of a model."""

    def __init__(self, model: Model, params: dict[str, Any]) -> None:
        self.model = model
        self.params = params  # the values of bool and enum parameters
        self._proved: dict[str, bool] = {}

    def term(self, e: ir.Expr, other: Callable[[ir.Expr], Any] = _no_other) -> Any:
        """Translates an expression of the spec to a Z3 term. Raises NotArithmetic.

        `other` translates the parts that are not arithmetic, such as the size of a set.
        """
        match e:
            case ir.Const(types.Bool(), v):
                return z3.BoolVal(v)
            case ir.Const(_, int(v)):
                return z3.IntVal(v)
            case ir.Size(_, sort):
                return z3.Int(names.size(sort))
            case ir.Param(_, name) if name in self.params:
                return self.term(ir.Const(e.type, self.params[name]))
            case ir.Param(types.Int(), name):
                return z3.Int(names.param(name))
            # A conversion to another range keeps the number.
            case ir.Fit(types.Int(), value):
                return self.term(value, other)
            case ir.If():
                return z3.If(*(self.term(part, other) for part in (e.cond, e.then, e.orelse)))
            case ir.Call(_, name, ()) if name not in find_recursive_definitions(self.model.defs):
                try:
                    return self.term(self.model.defs[name].body)
                except NotArithmetic:
                    return other(e)
            case ir.Apply(_, "not", (operand,)):
                return z3.Not(self.term(operand, other))
            # Z3's division rounds down, like that of a spec, only if the divisor is positive.
            case ir.Apply(_, "div" | "mod" as op, (dividend, ir.Const(_, int(divisor)))) if (
                divisor > 0
            ):
                number = self.term(dividend, other)
                return number / divisor if op == "div" else number % divisor
            case ir.Apply(_, op, (left, right)) if op in METHODS:
                return getattr(self.term(left, other), METHODS[op])(self.term(right, other))
        return other(e)

    @cached_property
    def assumptions(self) -> list[Any]:
        """The assumptions about sizes.

        Those that cannot be translated are dropped, which is sound: more sizes are considered.
        """
        assumptions = [z3.Int(names.size(s)) >= 1 for s in self.model.sorts]
        for assumption in self.model.assumes:
            try:
                assumptions.append(self.term(assumption.expr))
            except NotArithmetic:
                continue
        return assumptions

    def proves(self, premises: list[Any], conclusion: Any) -> bool:
        """Do the premises imply the conclusion at all sizes? False if the solver cannot tell."""
        counterexample = z3.And(*premises, z3.Not(conclusion))
        key = counterexample.sexpr()
        if key not in self._proved:
            solver = z3.SimpleSolver()
            solver.set("rlimit", RESOURCES)
            solver.add(*self.assumptions, counterexample)
            self._proved[key] = solver.check() == z3.unsat
        return self._proved[key]

    def smallest(self, conditions: list[Any], total: Any) -> list[str]:
        """Returns sizes that satisfy the conditions, as `name = value`, with `total` as small as
        possible. The list is empty if the solver finds none."""
        solver = z3.Optimize()
        solver.set("rlimit", RESOURCES)
        solver.add(*self.assumptions, *conditions)
        solver.minimize(total)
        if solver.check() != z3.sat:
            return []
        witness = solver.model()
        values = {decl.name(): witness[decl] for decl in witness.decls()}
        counted = {symbol.name() for symbol in formula.symbols([total])}
        symbols = {
            **{x: names.size(x) for x in self.model.sorts if names.size(x) in counted},
            **{name: names.param(name) for name in self.model.params},
        }
        return [
            f"{name} = {values[symbol]}" for name, symbol in symbols.items() if symbol in values
        ]
