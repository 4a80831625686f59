"""Translates a model's types to solver sorts without fixing their sizes.

A range of numbers (an ordered type) becomes a sort with a total order, or the whole numbers if the
spec needs arithmetic.
"""

from __future__ import annotations

from collections.abc import Callable
from itertools import count
from typing import Any

import z3

from spectrace.core.typed import types
from spectrace.core.typed.capacities import OpenSize
from spectrace.engines.smt.unbounded import names
from spectrace.engines.smt.unbounded.formula import FALSE, TRUE, F, both, same, unknown
from spectrace.engines.smt.unbounded.shapes import (
    ELEMENTS_HINT,
    NeedsNumbers,
    NotEncodable,
    Opt,
    Parts,
    SymbolicSequence,
    Term,
    Value,
)

_enums = count()

# a tag, the sorts of the parts, and a constructor from terms of these sorts
Case = tuple[str, list[Any], Callable[[list[Any]], Value]]


def _present(case: Case) -> Case:
    """A case of a type, lifted to its option type."""
    tag, sorts, make = case
    return f"some{tag}", sorts, lambda xs: Opt(TRUE, make(xs))


class Sorts:
    """The sorts of a model. `numbers`: ordered types are whole numbers."""

    def __init__(self, numbers: bool = False) -> None:
        self.numbers = numbers
        self.sorts: dict[str, Any] = {}
        self.enums: dict[types.Enum, tuple[Any, dict[str, Any]]] = {}
        self.ordered: dict[str, tuple[types.Int, Any]] = {}  # by the name of the sort
        self._ranges: dict[tuple[Any, Any], str] = {}
        self.tops: set[str] = set()

    def sort(self, t: types.Type) -> Any:
        """The solver's sort of a scalar type."""
        match t:
            case types.Bool():
                return z3.BoolSort()
            case types.Sort(name, _):
                return self.sorts.setdefault(name, z3.DeclareSort(names.sort(name)))
            case types.Enum(name, members):
                if t not in self.enums:
                    n = next(_enums)  # Z3 rejects a second enum of the same name
                    sort, consts = z3.EnumSort(
                        names.enum(name, n), [names.member(name, m, n) for m in members]
                    )
                    self.enums[t] = sort, dict(zip(members, consts, strict=True))
                return self.enums[t][0]
            case types.Int() if self.numbers:
                return z3.IntSort()
            case types.Int(lo, hi):
                if lo is None or hi is None or isinstance(lo, OpenSize):
                    raise NeedsNumbers
                if (lo, hi) not in self._ranges:
                    name = self._ranges[lo, hi] = names.ordered(t, self.ordered)
                    self.ordered[name] = t, z3.DeclareSort(name)
                return self.ordered[self._ranges[lo, hi]][1]
        raise NotEncodable(
            f"a value of type {types.show(t)} cannot be looked up here", ELEMENTS_HINT
        )

    def member(self, t: types.Enum, name: str) -> Any:
        self.sort(t)
        return self.enums[t][1][name]

    def le(self, x: Any, y: Any) -> F:
        if x.sort() == z3.IntSort():
            return same(x <= y)
        return TRUE if x.eq(y) else same(self.order(x.sort())(x, y))

    def lt(self, x: Any, y: Any) -> F:
        if x.sort() == z3.IntSort():
            return same(x < y)
        return FALSE if x.eq(y) else both(self.le(x, y), same(x != y))

    def order(self, sort: Any) -> Any:
        return z3.Function(f"{sort.name()} <=", sort, sort, z3.BoolSort())

    def least(self, sort: Any) -> Any:
        return z3.Const(f"least {sort.name()}", sort)

    def top(self, sort: Any) -> Any:
        self.tops.add(sort.name())
        return z3.Const(f"greatest {sort.name()}", sort)

    def literal(self, n: int, sort: Any) -> Any:
        if sort == z3.IntSort():
            return z3.IntVal(n)
        t = self.ordered[sort.name()][0]
        if n != t.lo:
            raise NeedsNumbers
        return self.least(sort)

    def orders(self) -> list[Any]:
        """The axioms of the ordered sorts."""
        out = []
        for _, s in self.ordered.values():
            le = self.order(s)
            (x, y, z) = (unknown(s) for _ in range(3))
            out += [
                z3.ForAll([x], le(x, x)),
                z3.ForAll([x, y], z3.Implies(z3.And(le(x, y), le(y, x)), x == y)),
                z3.ForAll([x, y, z], z3.Implies(z3.And(le(x, y), le(y, z)), le(x, z))),
                z3.ForAll([x, y], z3.Or(le(x, y), le(y, x))),
                z3.ForAll([x], le(self.least(s), x)),
            ]
            if s.name() in self.tops:
                out.append(z3.ForAll([x], le(x, self.top(s))))
        return out

    def alternatives(self, t: types.Type) -> list[Case]:
        """The forms that a value of a type can take: an option has none and some, a union has one
        for each record.
        """
        match t:
            case types.Bool():
                return [("", [z3.BoolSort()], lambda xs: same(xs[0]))]
            case types.Sort() | types.Enum() | types.Int():
                return [("", [self.sort(t)], lambda xs: Term(xs[0]))]
            case types.Seq(e, _):
                sort, make = self.sequences(e)
                return [("", [sort], lambda xs: make(xs[0]))]
            case types.Option(e):
                absent: Callable[[list[Any]], Value] = lambda _: Opt(FALSE, None)  # noqa: E731
                return [("none", [], absent), *map(_present, self.alternatives(e))]
            case types.Union(vs):
                return [
                    (r.name, sorts, make) for r in vs for _, sorts, make in self.alternatives(r)
                ]
            case types.Record(_, fs):
                return self._product([f for _, f in fs], t)
            case types.Tuple(es):
                return self._product(list(es), t)
        raise NotEncodable(
            f"a value of type {types.show(t)} cannot be used in a message, in a set, "
            "or under a quantifier",
            ELEMENTS_HINT,
        )

    def sequences(self, elem: types.Type) -> tuple[Any, Callable[[Any], SymbolicSequence]]:
        """The sort of sequences of such elements, and a function that turns its terms into
        Sequences.
        """
        raise NotEncodable(f"a sequence of {types.show(elem)} here")

    def _product(self, ts: list[types.Type], whole: types.Type) -> list[Case]:
        cases = [self.alternatives(x) for x in ts]
        if any(len(c) != 1 for c in cases):
            what = (
                "an option"
                if any(isinstance(x, types.Option) for x in ts)
                else "one of several records"
            )
            raise NotEncodable(
                f"{what} inside {types.show(whole)}", "make it a field of the message itself"
            )
        parts = [c[0] for c in cases]

        def make(xs: list[Any]) -> Value:
            out = []
            at = 0
            for _, sorts, f in parts:
                out.append(f(xs[at : at + len(sorts)]))
                at += len(sorts)
            return Parts(tuple(out), getattr(whole, "name", ""))

        return [("", [s for _, sorts, _ in parts for s in sorts], make)]

    def in_range(self, t: types.Type, v: Value) -> F:
        """Is a whole number within its type? Subclasses know the parameters, and so the bounds."""
        return TRUE

    def fits(self, t: types.Type, v: Value) -> F:
        """Is v a value of type t?"""
        return TRUE
