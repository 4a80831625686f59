"""Sequences of any length: a length, and a function from positions (whole numbers) to items.

Items at positions outside a sequence are arbitrary. Sequences in messages, in sets and under
quantifiers are elements of a sort, with functions for the length and the items. No axiom says that
two such elements with equal items are equal; instead, an asserted equality compares the elements
themselves, and a negated one their items.
Invariant: if the sort consists of all finite sequences, all formulas here are true.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import z3

from spectrace.core.typed.types import Int, Type
from spectrace.engines.smt.unbounded.formula import (
    FALSE,
    TRUE,
    F,
    all_of,
    both,
    every,
    implies,
    is_true,
    negation,
    same,
    some,
    unknown,
)
from spectrace.engines.smt.unbounded.shapes import Lit, Members, SymbolicSequence, Value
from spectrace.engines.smt.unbounded.values import World

POSITION = z3.IntSort()
NUMBER = Int(0, None)


def position(w: World, v: Value) -> Value:
    """A number as a term or cut of whole numbers."""
    return w.settle(v, POSITION)


def at(w: World, s: SymbolicSequence, i: Value) -> Value:
    return w.within(position(w, i), s.at)


def with_item(w: World, s: SymbolicSequence, i: Value, v: Value) -> SymbolicSequence:
    k = position(w, i)
    return SymbolicSequence(s.elem, s.length, lambda x: w.merge(w.is_(k, x), v, s.at(x)))


def literal(w: World, elem: Type, xs: tuple[Value, ...]) -> SymbolicSequence:
    def item(i: Any) -> Value:
        out = xs[-1]
        for n in reversed(range(len(xs) - 1)):
            out = w.merge(same(i == n), xs[n], out)
        return out

    return SymbolicSequence(elem, Lit(len(xs)), item if xs else None)


def concat(w: World, elem: Type, a: SymbolicSequence, b: SymbolicSequence) -> SymbolicSequence:
    if a.items is None or b.items is None:
        return b if a.items is None else a
    if isinstance(b.length, Lit) and b.length.n == 1:
        one = b.at(z3.IntVal(0))
        return SymbolicSequence(
            elem, w.plus(a.length, b.length, 1), lambda i: w.merge(w.before(i, a), a.at(i), one)
        )

    def item(i: Any) -> Value:
        return w.merge(
            w.before(i, a), a.at(i), w.within(position(w, a.length), lambda n: b.at(i - n))
        )

    return SymbolicSequence(elem, w.plus(a.length, b.length, 1), item)


def part(w: World, elem: Type, s: SymbolicSequence, a: Value, b: Value) -> SymbolicSequence:
    """s[a:b]"""
    if isinstance(a, Lit) and a.n == 0:
        return SymbolicSequence(elem, b, s.items)
    return SymbolicSequence(
        elem,
        w.plus(b, a, -1),
        s.items and (lambda i: w.within(position(w, a), lambda n: s.at(i + n))),
    )


def sliceable(w: World, s: SymbolicSequence, a: Value, b: Value) -> F:
    """0 <= a <= b <= len(s)"""

    def at_most(x: Value, y: Value) -> F:
        return negation(w.less(NUMBER, y, x))

    return all_of((at_most(Lit(0), a), at_most(a, b), at_most(b, s.length)))


def indices(w: World, s: SymbolicSequence) -> Members:
    return Members(NUMBER, lambda x: w.within(position(w, x), lambda i: w.inside(i, s)))


def all_items(w: World, s: SymbolicSequence, body: Callable[[Value], F]) -> F:
    if s.items is None:
        return TRUE
    i = unknown(POSITION, "i")
    condition = body(s.at(i))
    return TRUE if is_true(condition) else every([i], implies(w.inside(i, s), condition))


def has(w: World, s: SymbolicSequence, x: Value) -> F:
    """Is x one of the items?"""
    if s.items is None:
        return FALSE
    i = unknown(POSITION, "i")
    return some([i], both(w.inside(i, s), w.equal(s.at(i), x)))
