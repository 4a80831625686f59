"""Conditional values, and functions of symbolic values.

A value v of a sort without a size that is looked up in a map is not a function term. If the sort
is ordered, v is a *cut*: the relations x <= v and x < v. Otherwise it is a *pick*: the relation x
= v. So such maps add no edges from their keys to their values to the quantifier graph.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

import z3

from spectrace.core.typed import types
from spectrace.core.typed.subtyping import join
from spectrace.engines.smt.unbounded.comparisons import Comparisons
from spectrace.engines.smt.unbounded.formula import (
    FALSE,
    TRUE,
    F,
    both,
    choose,
    every,
    implies,
    is_false,
    is_true,
    negation,
    some,
    unknown,
)
from spectrace.engines.smt.unbounded.shapes import (
    Cut,
    Lit,
    Members,
    NeedsNumbers,
    Opt,
    Parts,
    Pick,
    SymbolicMap,
    SymbolicSequence,
    SymbolicUnion,
    Term,
    Value,
    case_of,
    cases_of,
    lifted,
)


class World(Comparisons):
    """Builds values from other values, and applies functions to them."""

    def plus(self, a: Value, b: Value, sign: int) -> Value:
        """a + b if `sign` is 1, a - b if it is -1, as whole numbers."""
        if isinstance(a, Lit) and isinstance(b, Lit):
            return Lit(a.n + sign * b.n)
        return self.whole_numbers(
            [a, b], lambda xs: Term(xs[0] + xs[1] if sign > 0 else xs[0] - xs[1])
        )

    def whole_numbers(self, vs: list[Value], body: Callable[[list[Any]], Value]) -> Value:
        """`body` applied to the values as integer terms."""
        if not self.numbers:
            raise NeedsNumbers
        return self.within_all([self.settle(v, z3.IntSort()) for v in vs], body)

    def merge(self, c: F, a: Value, b: Value) -> Value:
        """a if c else b"""
        if is_true(c) or a is b:
            return a
        if is_false(c):
            return b
        match a, b:
            case F(), F():
                return choose(c, a, b)
            case (Opt(), _) | (_, Opt()):
                a = lifted(a)
                b = lifted(b)
                if a.value is None:
                    value = b.value
                elif b.value is None:
                    value = a.value
                else:
                    value = self.merge(c, a.value, b.value)
                return Opt(choose(c, a.present, b.present), value)
            case Parts(), Parts() if a.name == b.name:
                return Parts(
                    tuple(self.merge(c, x, y) for x, y in zip(a.values, b.values, strict=True)),
                    a.name,
                )
            case Parts() | SymbolicUnion(), _:
                return SymbolicUnion(
                    {
                        name: self.merge(c, case_of(a, name), case_of(b, name))
                        for name in cases_of(a) | cases_of(b)
                    }
                )
            case Members(), Members():
                return Members(
                    join(a.elem, b.elem),
                    lambda x: choose(c, self.contains(a, x), self.contains(b, x)),
                )
            case SymbolicMap(), SymbolicMap():
                return SymbolicMap(a.key, lambda k: self.merge(c, a.at(k), b.at(k)))
            case SymbolicSequence(), SymbolicSequence():
                return self._merged_sequences(c, a, b)
        return self._merged_scalars(c, a, b)

    def _merged_sequences(self, c: F, a: SymbolicSequence, b: SymbolicSequence) -> SymbolicSequence:
        items = a.items or b.items
        if a.items is not None and b.items is not None:
            items = lambda i: self.merge(c, a.at(i), b.at(i))  # noqa: E731
        return SymbolicSequence(
            a.elem if a.items is not None else b.elem, self.merge(c, a.length, b.length), items
        )

    def _merged_scalars(self, c: F, a: Value, b: Value) -> Value:
        sort = (
            self.sort_of(a, b) if not (isinstance(a, Lit) and isinstance(b, Lit)) else z3.IntSort()
        )
        a = self.settle(a, sort)
        b = self.settle(b, sort)
        self._comparable(a, b)
        if (
            isinstance(a, Term)
            and isinstance(b, Term)
            and (a.term.eq(b.term) or (c.plain and self._allows_terms(sort)))
        ):
            return a if a.term.eq(b.term) else Term(z3.If(c.pos, a.term, b.term))
        if sort.name() in self.ordered or sort == z3.IntSort():
            return Cut(
                sort,
                lambda x: choose(c, self.ge(a, x), self.ge(b, x)),
                lambda x: choose(c, self.gt(a, x), self.gt(b, x)),
            )
        return Pick(sort, lambda x: choose(c, self.is_(a, x), self.is_(b, x)))

    def _allows_terms(self, sort: Any) -> bool:
        """May a term of this sort occur under a quantifier without new edges in the quantifier
        graph?
        """
        return bool(sort == z3.IntSort() or sort.kind() != z3.Z3_UNINTERPRETED_SORT)

    def within(self, v: Value, body: Callable[[Any], Value]) -> Value:
        """`body(x)` for the term x that equals the scalar v. The result may be any value."""
        if isinstance(v, F):
            return self._split_on(v, body)
        if isinstance(v, Term):
            return body(v.term)
        return self._over(v, body, body(unknown(v.sort)))

    def _split_on(self, v: F, body: Callable[[Any], Value]) -> Value:
        if v.plain and z3.is_const(v.pos):
            return body(v.pos)
        return self.merge(v, body(z3.BoolVal(True)), body(z3.BoolVal(False)))

    def _over(self, v: Value, body: Callable[[Any], Value], probe: Value) -> Value:
        match probe:
            case F():
                x = unknown(v.sort)
                here = self.is_(v, x)
                inner = body(x)
                return F(every([x], implies(here, inner)).pos, some([x], both(here, inner)).neg)
            case Opt():
                value = (
                    None
                    if probe.value is None
                    else self._over(v, lambda x: body(x).value, probe.value)
                )
                return Opt(self._over(v, lambda x: body(x).present, probe.present), value)
            case Parts():
                every_part = enumerate(probe.values)
                return Parts(
                    tuple(self._over(v, partial(_part, body, i), p) for i, p in every_part),
                    probe.name,
                )
            case SymbolicUnion():
                return SymbolicUnion(
                    {
                        name: self._over(v, partial(_case, body, name), c)
                        for name, c in probe.cases.items()
                    }
                )
            case Members():
                return Members(probe.elem, lambda y: self._over(v, lambda x: body(x).has(y), FALSE))
            case SymbolicMap():
                return SymbolicMap(
                    probe.key, lambda k: self._over(v, lambda x: body(x).at(k), probe.at(k))
                )
            case SymbolicSequence():
                items = probe.items and (
                    lambda i: self._over(v, lambda x: body(x).at(i), probe.at(i))
                )
                return SymbolicSequence(
                    probe.elem, self._over(v, lambda x: body(x).length, probe.length), items
                )
            case Lit():
                return probe
        sort = self.sort_of(probe)
        if sort.name() in self.ordered or sort == z3.IntSort():
            return Cut(
                sort,
                lambda y: self._over(v, lambda x: self.ge(body(x), y), FALSE),
                lambda y: self._over(v, lambda x: self.gt(body(x), y), FALSE),
            )
        return Pick(sort, lambda y: self._over(v, lambda x: self.is_(body(x), y), FALSE))

    def within_all(self, vs: list[Value], body: Callable[[list[Any]], Value]) -> Value:
        if not vs:
            return body([])
        return self.within(vs[0], lambda x: self.within_all(vs[1:], lambda xs: body([x, *xs])))

    def scalars(self, t: types.Type, v: Value) -> list[tuple[F, str, list[Value]]]:
        """The cases of a value of type t, as in `alternatives`: condition, tag and parts."""
        if isinstance(t, types.Option):
            v = lifted(v)
            out: list[tuple[F, str, list[Value]]] = [(negation(v.present), "none", [])]
            if v.value is not None:
                out += [
                    (both(v.present, c), f"some{tag}", xs)
                    for c, tag, xs in self.scalars(t.elem, v.value)
                ]
            return out
        if isinstance(t, types.Union):
            return [
                (c.present, r.name, self.scalars(r, c.value)[0][2])
                for r in t.variants
                if (c := cases_of(v).get(r.name))
            ]
        if isinstance(t, types.Record | types.Tuple):
            ts = [f for _, f in t.fields] if isinstance(t, types.Record) else list(t.elems)
            return [
                (
                    TRUE,
                    "",
                    [
                        s
                        for u, x in zip(ts, v.values, strict=True)
                        for s in self.scalars(u, x)[0][2]
                    ],
                )
            ]
        if isinstance(v, SymbolicSequence):
            sort, make = self.sequences(t.elem)  # type: ignore[attr-defined]
            if v.term is not None and v.term.sort() == sort:
                return [(TRUE, "", [Term(v.term)])]
            return [(TRUE, "", [Pick(sort, lambda x: self.equal(make(x), v))])]
        return [(TRUE, "", [v if isinstance(v, F) else self.settle(v, self.sort(t))])]


def _part(body: Callable[[Any], Parts], i: int, x: Any) -> Value:
    return body(x).values[i]


def _case(body: Callable[[Any], SymbolicUnion], name: str, x: Any) -> Value:
    return body(x).cases[name]
