"""The sorts, quorums, parameters and sequences of a model whose sizes are not known, and the axioms
about them.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import z3

from spectrace.core.typed import ir, types
from spectrace.core.typed.capacities import OpenSize
from spectrace.core.typed.model import Model
from spectrace.core.typed.subtyping import variants
from spectrace.engines.smt.unbounded import names, sequences
from spectrace.engines.smt.unbounded.arithmetic import LINEAR
from spectrace.engines.smt.unbounded.claims import intersecting_pairs, never_empty
from spectrace.engines.smt.unbounded.definitions import Definitions
from spectrace.engines.smt.unbounded.formula import (
    FALSE,
    TRUE,
    F,
    all_of,
    both,
    every,
    implies,
    is_false,
    negation,
    same,
    some,
    unknown,
)
from spectrace.engines.smt.unbounded.shapes import (
    Cut,
    Lit,
    Members,
    NeedsNumbers,
    NotEncodable,
    Parts,
    Term,
    Value,
    cases_of,
    lifted,
)
from spectrace.engines.smt.unbounded.state import Relations, Symbols
from spectrace.engines.smt.unbounded.values import World


class Theory(World):
    """The sorts of a model, its quorums and its parameters.

    `params`: the bool and enum parameters, whose values are fixed.
    """

    def __init__(self, model: Model, params: dict[str, Any], numbers: bool = False) -> None:
        super().__init__(numbers)
        self.model = model
        self.params = params
        self.relations = Relations(self, model.messages)
        self.definitions = Definitions()
        self.stopping: frozenset[str | None] = frozenset()  # the processes that may stop
        self.quorums: set[str] = set()
        self._never_empty: dict[str, bool] = {}
        self._sequences: dict[types.Type, tuple[Any, Any, Symbols]] = {}
        self._limits: dict[ir.Expr, Any] = {}  # bounds that are not linear

    # quorums

    def quorum(self, name: str) -> tuple[Any, Any]:
        """The sort of a family of quorums, and its membership relation."""
        self.quorums.add(name)
        sort = z3.DeclareSort(names.quorum(name))
        return sort, z3.Function(
            names.inside(name),
            self.sort(types.Sort(self.model.quorums[name].sort)),
            sort,
            z3.BoolSort(),
        )

    def members(self, name: str, q: Any) -> Members:
        of = types.Sort(self.model.quorums[name].sort)
        _, inside = self.quorum(name)
        return Members(of, lambda x: self.within(x, lambda t: same(inside(t, q))))

    def some_quorum(self, name: str) -> F:
        """Does the family have a quorum? The condition of a family may exclude all sets."""
        if name not in self._never_empty:
            self._never_empty[name] = never_empty(self.model, self.params, name)
        return TRUE if self._never_empty[name] else same(z3.Bool(names.some(name)))

    def quorum_axioms(self) -> list[Any]:
        """Quorums of families that intersect have a common member."""
        out = []
        for one, other in intersecting_pairs(self.model):
            if {one, other} <= self.quorums:
                (s, inside) = self.quorum(one)
                (t, there) = self.quorum(other)
                a = unknown(self.sort(types.Sort(self.model.quorums[one].sort)))
                q = unknown(s)
                r = unknown(t)
                meet = every([q, r], some([a], both(same(inside(a, q)), same(there(a, r)))))
                out.append(implies(both(self.some_quorum(one), self.some_quorum(other)), meet).pos)
        return out

    # numbers

    def bounds(self, t: types.Int) -> tuple[Any, Any]:
        return self._limit(t.lo), self._limit(t.hi)

    def at_most(self, low: types.Bound, high: types.Bound) -> F:
        """low <= high, for two bounds of types. True if one is left out."""
        terms = self._limit(low), self._limit(high)
        if any(x is None for x in terms) or not any(z3.is_expr(x) for x in terms):
            return TRUE
        return same(terms[0] <= terms[1])

    def _limit(self, b: Any) -> Any:
        """A bound as a term.

        One that is not linear in the parameters is an arbitrary number, the same at each
        occurrence.
        """
        match b:
            case None | int():
                return b
            case OpenSize():
                return None
            case ir.Const(_, int(n)):
                return n
            case ir.Param(_, name):
                return z3.Int(names.param(name))
            case ir.Apply(_, op, args) if op in LINEAR:
                operands = [self._limit(x) for x in args]
                if None not in operands:
                    return LINEAR[op](*operands)
        return self._limits.setdefault(b, z3.Int(names.limit(len(self._limits))))

    def in_range(self, t: types.Type, v: Value) -> F:
        if not (self.numbers and isinstance(t, types.Int)):
            return TRUE
        lo, hi = self.bounds(t)

        def as_term(bound: Any) -> Term:
            return Term(z3.IntVal(bound) if isinstance(bound, int) else bound)

        above_lo = TRUE if lo is None else negation(self.less(t, v, as_term(lo)))
        below_hi = TRUE if hi is None else negation(self.less(t, as_term(hi), v))
        return both(above_lo, below_hi)

    def fits(self, t: types.Type, v: Value) -> F:
        """Is the value, whose type may be wider, a value of type t? Raises NeedsNumbers."""
        match t:
            case types.Int():
                return self._fits_number(t, lifted(v).value)
            case types.Option(e):
                option = lifted(v)
                return (
                    TRUE
                    if option.value is None
                    else implies(option.present, self.fits(e, option.value))
                )
            case types.Record(name, fs) if isinstance(v, Parts) and v.name == name:
                return all_of(self.fits(f, x) for (_, f), x in zip(fs, v.values, strict=True))
            case types.Record() | types.Union():
                known = {r.name: r for r in variants(t)}
                return all_of(
                    implies(c.present, self.fits(known[n], c.value) if n in known else FALSE)
                    for n, c in cases_of(v).items()
                )
            case types.Tuple(es):
                return all_of(self.fits(e, x) for e, x in zip(es, v.values, strict=True))
            case types.Set(e, None):
                return self.for_all(v.elem, lambda x: implies(v.has(x), self.fits(e, x)))
            case types.Set():
                raise NotEncodable(
                    f"a value of type {types.show(t)}",
                    "omit the capacity: the proof covers any number of elements",
                )
            case types.Seq(e, cap):
                most = self.in_range(
                    types.Int(None, cap),
                    v.length if isinstance(v.length, Cut) else self.settle(v.length, z3.IntSort()),
                )
                return both(most, sequences.all_items(self, v, lambda x: self.fits(e, x)))
            case types.MapOf(k, e):
                return self.for_all(k, lambda x: implies(self.fits(k, x), self.fits(e, v.at(x))))
        return TRUE

    # sequences

    def sequences(self, elem: types.Type) -> tuple[Any, Any]:
        if not self.numbers:
            raise NeedsNumbers
        if elem not in self._sequences:
            name = names.sequence(len(self._sequences))
            sort = z3.DeclareSort(name)
            symbols = Symbols(self, name)
            make = symbols.value("", types.Seq(elem), (sort,))
            self._sequences[elem] = sort, (lambda x: replace(make([x]), term=x)), symbols
        return self._sequences[elem][:2]

    def sequence_axioms(self) -> list[Any]:
        return [a for *_, symbols in self._sequences.values() for a in symbols.axioms]

    def is_one(self, t: types.Type, x: Value) -> F:
        """Is x a value of type t?

        Unlike `fits`, this is false if x is none and t is not an option.
        """
        one, y = self.narrowed(t, x)
        return FALSE if is_false(one) else both(one, self.fits(t, y))

    def _fits_number(self, t: types.Int, v: Value) -> F:
        if self.numbers or v is None:
            return TRUE if v is None else self.in_range(t, v)
        if isinstance(v, Lit):
            self.literal(v.n, self.sort(t))
        elif self.sort_of(v) != self.sort(t):
            raise NeedsNumbers
        return TRUE
