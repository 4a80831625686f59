"""Equality, order and membership of symbolic values, and quantifiers over all values of a type."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import z3

from spectrace.core.typed import types
from spectrace.core.typed.subtyping import join, variants
from spectrace.engines.smt.unbounded.formula import (
    FALSE,
    TRUE,
    F,
    all_of,
    any_of,
    both,
    either,
    equivalent,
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
    Opt,
    Parts,
    Pick,
    SymbolicMap,
    SymbolicSequence,
    SymbolicUnion,
    Term,
    Value,
    cases_of,
    lifted,
)
from spectrace.engines.smt.unbounded.sorts import Sorts


class Comparisons(Sorts):
    """Formulas about values."""

    def sort_of(self, *vs: Value) -> Any:
        for v in vs:
            if isinstance(v, Term):
                return v.term.sort()
            if isinstance(v, Cut | Pick):
                return v.sort
        return None

    def settle(self, v: Value, sort: Any) -> Value:
        """If v is a literal and a sort is given, v as a term of that sort; else v unchanged."""
        return Term(self.literal(v.n, sort)) if isinstance(v, Lit) and sort is not None else v

    def is_(self, v: Value, x: Any) -> F:
        """Is the scalar v equal to x?"""
        match v:
            case Term(t):
                return TRUE if t.eq(x) else same(t == x)
            case Lit():
                return same(self.literal(v.n, x.sort()) == x)
            case Cut():
                return both(v.ge(x), negation(v.gt(x)))
            case Pick():
                return v.at(x)
        raise AssertionError(v)

    def ge(self, v: Value, x: Any) -> F:
        """x <= v"""
        return v.ge(x) if isinstance(v, Cut) else self.le(x, v.term)

    def gt(self, v: Value, x: Any) -> F:
        """x < v"""
        return v.gt(x) if isinstance(v, Cut) else self.lt(x, v.term)

    def equal(self, a: Value, b: Value) -> F:
        match a, b:
            case F(), F():
                return equivalent(a, b)
            case Opt(), Opt():
                return self._same_options(a, b)
            case (Opt(), _) | (_, Opt()):
                return self.equal(lifted(a), lifted(b))
            case Parts(), Parts() if a.name == b.name:
                return all_of(self.equal(x, y) for x, y in zip(a.values, b.values, strict=True))
            case Parts() | SymbolicUnion(), _:
                pairs = [
                    (x, cases_of(b)[name]) for name, x in cases_of(a).items() if name in cases_of(b)
                ]
                return any_of(
                    all_of((x.present, y.present, self.equal(x.value, y.value))) for x, y in pairs
                )
            case Members(), Members():
                t = join(a.elem, b.elem)
                return self.for_all(
                    t, lambda x: equivalent(self.contains(a, x), self.contains(b, x))
                )
            case SymbolicMap(), SymbolicMap():
                return self.for_all(
                    a.key, lambda x: implies(self.fits(a.key, x), self.equal(a.at(x), b.at(x)))
                )
            case SymbolicSequence(), SymbolicSequence():
                return self._same_sequences(a, b)
            case Lit(), Lit():
                return TRUE if a.n == b.n else FALSE
        sort = self.sort_of(a, b)
        a = self.settle(a, sort)
        b = self.settle(b, sort)
        self._comparable(a, b)
        if isinstance(a, Term):
            return self.is_(b, a.term)
        if isinstance(b, Term):
            return self.is_(a, b.term)
        x = unknown(sort)
        meet = some([x], both(self.is_(a, x), self.is_(b, x)))
        if isinstance(a, Cut):
            alike = both(equivalent(a.ge(x), b.ge(x)), equivalent(a.gt(x), b.gt(x)))
        else:
            alike = equivalent(a.at(x), b.at(x))
        return F(every([x], alike).pos, meet.neg)

    def _same_options(self, a: Opt, b: Opt) -> F:
        neither = both(negation(a.present), negation(b.present))
        if a.value is None or b.value is None:
            return neither
        return either(neither, all_of((a.present, b.present, self.equal(a.value, b.value))))

    def _same_sequences(self, a: SymbolicSequence, b: SymbolicSequence) -> F:
        """Compares lengths and items.

        In positive polarity, two terms of the sequence sort are compared directly.
        """
        lengths = self.equal(a.length, b.length)
        if a.items is None or b.items is None:
            return lengths
        i = unknown(z3.IntSort(), "i")
        alike = both(lengths, every([i], implies(self.inside(i, a), self.equal(a.at(i), b.at(i)))))
        if a.term is not None and b.term is not None and a.term.sort() == b.term.sort():
            return F(a.term == b.term, alike.neg)
        return alike

    def before(self, i: Any, s: SymbolicSequence) -> F:
        """i < len(s)"""
        return self.gt(self.settle(s.length, z3.IntSort()), i)

    def inside(self, i: Any, s: SymbolicSequence) -> F:
        """Is i a position of the sequence?"""
        if isinstance(i, z3.ExprRef) and not z3.is_int(i):
            raise NeedsNumbers
        return both(same(i >= 0), self.before(i, s))

    def _comparable(self, a: Value, b: Value) -> None:
        if self.sort_of(a) != self.sort_of(b):
            raise NeedsNumbers

    def less(self, t: types.Type, a: Value, b: Value) -> F:
        """a < b, both of type t."""
        match a, b:
            case Lit(), Lit():
                return TRUE if a.n < b.n else FALSE
            case (Opt(), _) | (_, Opt()):
                return self._less_options(t, lifted(a), lifted(b))
            case Parts(), Parts():
                return self._lexicographic(t, a.values, b.values)
        sort = self.sort_of(a, b)
        a = self.settle(a, sort)
        b = self.settle(b, sort)
        self._comparable(a, b)
        if isinstance(t, types.Enum):
            ms = [self.member(t, m) for m in t.members]
            return any_of(
                both(self.is_(a, x), self.is_(b, y)) for i, x in enumerate(ms) for y in ms[i + 1 :]
            )
        if isinstance(a, Term):
            return self.gt(b, a.term)
        if isinstance(b, Term):
            return negation(self.ge(a, b.term))
        x = unknown(sort)
        return F(
            every([x], implies(self.ge(a, x), self.gt(b, x))).pos,
            some([x], both(self.ge(b, x), negation(self.ge(a, x)))).neg,
        )

    def _less_options(self, t: types.Type, a: Opt, b: Opt) -> F:
        if is_false(b.present) or b.value is None:
            return FALSE
        if is_false(a.present) or a.value is None:
            return b.present
        inner = t.elem if isinstance(t, types.Option) else t
        return both(b.present, either(negation(a.present), self.less(inner, a.value, b.value)))

    def _lexicographic(self, t: types.Type, a: tuple[Value, ...], b: tuple[Value, ...]) -> F:
        ts = (
            [f for _, f in t.fields]
            if isinstance(t, types.Record)
            else list(getattr(t, "elems", ()))
        )
        out = FALSE
        for u, x, y in reversed(list(zip(ts, a, b, strict=True))):
            out = either(self.less(u, x, y), both(self.equal(x, y), out))
        return out

    def contains(self, s: Members, x: Value) -> F:
        """Is x in the set? x may have a wider type than the elements, such as an option."""
        one, y = self.narrowed(s.elem, x)
        return both(one, s.has(y)) if not is_false(one) else FALSE

    def narrowed(self, t: types.Type, x: Value) -> tuple[F, Value]:
        """Narrows x, whose type may be wider, to type t. Returns the condition that this is
        possible (ignoring ranges), and the narrowed value.
        """
        if isinstance(t, types.Unknown):
            return FALSE, x
        if isinstance(t, types.Option):
            option = lifted(x)
            if option.value is None:
                return TRUE, option
            one, y = self.narrowed(t.elem, option.value)
            return implies(option.present, one), Opt(option.present, y)
        if isinstance(x, Opt):
            if x.value is None:
                return FALSE, None
            one, y = self.narrowed(t, x.value)
            return both(x.present, one), y
        if isinstance(x, SymbolicUnion) or (
            isinstance(x, Parts) and x.name != getattr(t, "name", "")
        ):
            kept = {r.name: c for r in variants(t) if (c := cases_of(x).get(r.name))}
            return any_of(c.present for c in kept.values()), SymbolicUnion(kept) if isinstance(
                t, types.Union
            ) else _first(kept)
        if isinstance(x, Parts):
            ts = (
                [f for _, f in t.fields]
                if isinstance(t, types.Record)
                else list(getattr(t, "elems", ()))
            )
            narrowed_parts = [self.narrowed(u, y) for u, y in zip(ts, x.values, strict=True)]
            return all_of(one for one, _ in narrowed_parts), Parts(
                tuple(y for _, y in narrowed_parts), x.name
            )
        if isinstance(t, types.Int) and t.lo is not None and isinstance(x, Lit | Term | Cut | Pick):
            x = self.settle(x, self.sort(t))
            if self.sort_of(x) != self.sort(t):
                raise NeedsNumbers
        return TRUE, x

    def for_all(self, t: types.Type, body: Callable[[Value], F]) -> F:
        """True for all values of a type. The unknown type has none."""
        return all_of(every(xs, body(make(xs))) for xs, make in self._bound(t))

    def exists(self, t: types.Type, body: Callable[[Value], F]) -> F:
        return any_of(some(xs, body(make(xs))) for xs, make in self._bound(t))

    def _bound(self, t: types.Type) -> list[tuple[list[Any], Callable[[list[Any]], Value]]]:
        return (
            []
            if isinstance(t, types.Unknown)
            else [([unknown(s) for s in sorts], make) for _, sorts, make in self.alternatives(t)]
        )


def _first(cases: dict[str, Opt]) -> Value:
    return next((c.value for c in cases.values()), None)
