"""Gives Z3 terms for the bounds of types, such as `0..max_term`, in a proof for any size.

Such a proof covers all values of a spec's numeric parameters and all sizes of its sorts. So each is
an integer constant of the solver, and "x is in the range" is a formula about these constants. Only
bool and enum parameters, and numbers that an `assume` fixes, have known values.

`Parameters` is the base class of `Theory` (theory.py), and the part of it on which quorums, counted
sets and sums are built. Its flag `numbers` says whether ranges are encoded as integers. If not,
each range is a sort with only an order (../terms/sorts.py), all of whose elements are in range.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import z3

from spectrace.core.interface.spec import Model, OpenSize, ir, types
from spectrace.proofs.smt.unbounded.terms import names
from spectrace.proofs.smt.unbounded.terms.arithmetic import IN_BOUNDS
from spectrace.proofs.smt.unbounded.terms.definitions import Definitions
from spectrace.proofs.smt.unbounded.terms.formula import (
    FALSE,
    TRUE,
    Formula,
    both,
    is_false,
    lift,
    negation,
)
from spectrace.proofs.smt.unbounded.terms.shapes import Members, Term, Value
from spectrace.proofs.smt.unbounded.terms.values import ValueOperations
from spectrace.proofs.smt.unbounded.theories.claims import SizeArithmetic


def _pinned_numbers(model: Model) -> dict[str, int]:
    """Returns the parameters that an assumption such as `queue == 0` fixes, with their values.

    Using the values simplifies formulas.
    """
    pinned = {}
    for assumption in model.assumes:
        match assumption.expr:
            case ir.Apply(op="eq", args=(ir.Param(types.Int(), name), ir.Const(_, int(value)))):
                pinned[name] = value
    return pinned


class Parameters(ValueOperations):
    """Operations on values that know the parameters of a model.

    `params`: the bool and enum parameters, whose values are fixed.
    """

    def __init__(self, model: Model, params: dict[str, Any], numbers: bool) -> None:
        super().__init__(numbers)
        self.model = model
        # The parameters whose values are known. Pinned numbers need integers.
        self.params = {**_pinned_numbers(model), **params} if numbers else params
        self.definitions = Definitions()
        self.arithmetic = SizeArithmetic(model, params)
        self._limits: dict[ir.Expr, Any] = {}  # bounds that are not arithmetic

    def bounds(self, t: types.Int) -> tuple[Any, Any]:
        """The bounds of a range, each an int, a term, or None if there is none."""
        return self._limit(t.lo), self._limit(t.hi)

    def is_zero(self, cap: types.Bound) -> bool:
        """Is a capacity a parameter that is known to be 0, so that the collection is empty?"""
        return isinstance(cap, ir.Param) and self.params.get(cap.name) == 0

    def at_most(self, low: types.Bound, high: types.Bound) -> Formula:
        """Returns the formula low <= high, for two bounds of types.

        It is `TRUE` if a bound is missing, or if both are plain numbers.
        """
        terms = self._limit(low), self._limit(high)
        if any(x is None for x in terms) or not any(z3.is_expr(x) for x in terms):
            return TRUE
        return lift(terms[0] <= terms[1])

    def _limit(self, bound: Any) -> Any:
        """The bound of a type, as in `bounds`.

        A bound with other operators than those of arithmetic becomes an uninterpreted constant.
        """
        match bound:
            case None | int():
                return bound
            # The spec leaves this bound out. Only a finite search gives it a value.
            case OpenSize():
                return None
            case ir.Const(_, int(n)):
                return n
            case ir.Param(_, name) if name in self.params:
                return self.params[name]
            case ir.Param(_, name):
                return z3.Int(names.param(name))
            case ir.Size(_, sort):
                return z3.Int(names.size(sort))
            case ir.Apply(_, op, args) if op in IN_BOUNDS:
                operands = [self._limit(x) for x in args]
                if None not in operands:
                    return IN_BOUNDS[op](*operands)
        return self._limits.setdefault(bound, z3.Int(names.limit(len(self._limits))))

    def in_range(self, t: types.Type, v: Value) -> Formula:
        """Returns the formula that v is within the bounds of t. It is `TRUE` if t is no range."""
        if not (self.numbers and isinstance(t, types.Int)):
            return TRUE
        lo, hi = self.bounds(t)

        def as_term(bound: Any) -> Term:
            return Term(z3.IntVal(bound) if isinstance(bound, int) else bound)

        above_lo = TRUE if lo is None else negation(self.less(t, v, as_term(lo)))
        below_hi = TRUE if hi is None else negation(self.less(t, as_term(hi), v))
        return both(above_lo, below_hi)

    def has_type(self, t: types.Type, x: Value) -> Formula:
        """Is x a value of type t?

        Unlike `fits`, this is false if x is none and t is not an option.
        """
        possible, value = self.narrow(t, x)
        return FALSE if is_false(possible) else both(possible, self.fits(t, value))

    def bind_entries(
        self, t: types.Type, is_key: Callable[[Value], Formula]
    ) -> tuple[list[Any], Value] | None:
        """Returns a set or map with fresh constants for each key, if fixed sizes list the keys."""
        return None

    def count_listed(self, xs: list[Any], condition: Formula) -> Term | None:
        """Counts the values of xs that satisfy a condition, if fixed sizes make these few."""
        return None

    def add_listed(
        self, t: types.Type, selects: Callable[[Value], Formula], weight: Callable[[Value], Value]
    ) -> Term | None:
        """Returns a sum with a term for each selected value, if fixed sizes make these few."""
        return None

    def all_values(self, t: types.Type) -> Members:
        """The set of all values of a type."""
        return Members(t, lambda x: self.has_type(t, x))


def is_finite(theory: Parameters, t: types.Type) -> bool:
    """Is it known that the type has finitely many values, and contains no collection?"""
    match t:
        case types.Int():
            return all(bound is not None for bound in theory.bounds(t))
        case types.Set() | types.Seq() | types.MapOf() | types.BagOf():
            return False
    return all(is_finite(theory, part) for part in types.children(t))


def number_of_values(theory: Parameters, t: types.Type) -> Any:
    """Returns the term for the size of a sort or finite range, and None for other types."""
    if isinstance(t, types.Sort):
        return z3.Int(names.size(t.name))
    if isinstance(t, types.Int) and is_finite(theory, t):
        low, high = theory.bounds(t)
        size = z3.IntVal(1) + high - low
        return z3.simplify(z3.If(size > 0, size, 0))
    return None
