"""Sequences in a proof for any size: a length, and a function from integer positions to items.

An operation declares no symbol, but composes these Python functions. Item i of `a + b` is
`a[i] if i < len(a) else b[i - len(a)]`. Items at positions outside a sequence are arbitrary, which
is harmless because every index is proved to be in range. A position may be a `Cut`, a number that
is known only by comparisons (shapes.py), so lookups go through `theory.with_term`.

Sequences in messages, in sets and under quantifiers are elements of a sort, with functions for the
length and the items. No axiom says that two such elements with equal items are equal; instead, an
asserted equality compares the elements themselves, and a negated one their items.

Invariant: if the sort consists of all finite sequences, all formulas here are true.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import z3

from spectrace.core.interface.spec import types
from spectrace.proofs.smt.unbounded.terms.formula import (
    FALSE,
    TRUE,
    Formula,
    any_of,
    both,
    either,
    every,
    fresh_const,
    implies,
    is_true,
    lift,
    negation,
    some,
)
from spectrace.proofs.smt.unbounded.terms.shapes import (
    Cut,
    Members,
    NeedsIntegers,
    Numeral,
    SymbolicSequence,
    Term,
    Value,
    is_numeral,
)
from spectrace.proofs.smt.unbounded.terms.values import ValueOperations

POSITION = z3.IntSort()
MAX_APPENDED = 3
NUMBER = types.Int(0, None)


def position(theory: ValueOperations, v: Value) -> Value:
    """A number as a term or cut of the integer sort. Raises NeedsIntegers."""
    if isinstance(v, Cut) and not v.sort.eq(POSITION):
        raise NeedsIntegers
    return theory.to_sort(v, POSITION)


def at(theory: ValueOperations, s: SymbolicSequence, i: Value, elem: types.Type) -> Value:
    """s[i], of type `elem`. The literal `[]` does not know that type."""
    if s.items is None:
        return theory.undefined(elem)
    return theory.with_term(position(theory, i), s.at)


def with_item(theory: ValueOperations, s: SymbolicSequence, i: Value, v: Value) -> SymbolicSequence:
    """The sequence with the item at position i replaced by v."""
    k = position(theory, i)
    return SymbolicSequence(
        s.elem, s.length, lambda x: theory.merge(theory.equals_term(k, x), v, s.at(x))
    )


def literal(
    theory: ValueOperations, elem: types.Type, items: tuple[Value, ...]
) -> SymbolicSequence:
    """The sequence of these items."""

    def item_at(i: Any) -> Value:
        item = items[-1]
        for n in reversed(range(len(items) - 1)):
            item = theory.merge(lift(i == n), items[n], item)
        return item

    return SymbolicSequence(elem, Numeral(len(items)), item_at if items else None)


def concat(
    theory: ValueOperations, elem: types.Type, a: SymbolicSequence, b: SymbolicSequence
) -> SymbolicSequence:
    """The items of a, followed by those of b."""
    if a.items is None:
        return b
    if b.items is None:
        return a
    # Appending a single item, the common case, needs no arithmetic on positions.
    appended = b.at(z3.IntVal(0)) if is_numeral(b.length, 1) else None

    def item_of_b(i: Any) -> Value:
        if appended is not None:
            return appended
        return theory.with_term(position(theory, a.length), lambda n: b.at(i - n))

    def item_at(i: Any) -> Value:
        return theory.merge(theory.before(i, a), a.at(i), item_of_b(i))

    return SymbolicSequence(elem, theory.plus(a.length, b.length), item_at)


def part(
    theory: ValueOperations, elem: types.Type, s: SymbolicSequence, start: Value, stop: Value
) -> SymbolicSequence:
    """Returns the slice `s[start:stop]`."""
    stop = _least(theory, stop, s.length)
    if is_numeral(start, 0):
        return SymbolicSequence(elem, stop, s.items)

    def item_at(i: Any) -> Value:
        return theory.with_term(position(theory, start), lambda offset: s.at(i + offset))

    length = theory.minus(stop, _least(theory, start, stop))
    return SymbolicSequence(elem, length, item_at if s.items else None)


def _least(theory: ValueOperations, a: Value, b: Value) -> Value:
    return a if a is b else theory.merge(theory.less(NUMBER, b, a), b, a)


def sliceable(theory: ValueOperations, s: SymbolicSequence, a: Value, b: Value) -> Formula:
    """Returns the condition that `s[a:b]` is defined: `0 <= a` and `min(a, len(s)) <= b`."""

    def at_most(x: Value, y: Value) -> Formula:
        return negation(theory.less(NUMBER, y, x))

    return both(at_most(Numeral(0), a), either(at_most(a, b), at_most(s.length, b)))


def has_index(theory: ValueOperations, s: SymbolicSequence, index: Value) -> Formula:
    """Returns the condition `0 <= index < len(s)`."""
    index = position(theory, index)
    if isinstance(index, Cut):
        return both(index.ge(z3.IntVal(0)), theory.less(NUMBER, index, s.length))
    in_bounds: Formula = theory.with_term(index, lambda i: theory.inside(i, s))
    return in_bounds


def indices(theory: ValueOperations, s: SymbolicSequence) -> Members:
    """The set of the positions of a sequence."""
    return Members(NUMBER, lambda index: has_index(theory, s, index))


def all_items(
    theory: ValueOperations, s: SymbolicSequence, body: Callable[[Value], Formula]
) -> Formula:
    """Does `body` hold for every item?"""
    if s.items is None:
        return TRUE
    i = fresh_const(POSITION, "i")
    condition = body(s.at(i))
    return TRUE if is_true(condition) else every([i], implies(theory.inside(i, s), condition))


def has(theory: ValueOperations, s: SymbolicSequence, x: Value) -> Formula:
    """Is x one of the items?"""
    if s.items is None:
        return FALSE

    def is_at(i: Any) -> Formula:
        return both(theory.inside(i, s), theory.equal(s.at(i), x))

    i = fresh_const(POSITION, "i")
    somewhere = some([i], is_at(i))
    # Where this is denied, the solver has no term that leads it to the new positions.
    return any_of([somewhere, *map(is_at, list_appended(s))])


def list_appended(s: Value) -> list[Any]:
    """Returns the positions of the last few items, if the length shows that they were appended."""

    def visit(length: Any) -> list[Any]:
        if z3.is_app_of(length, z3.Z3_OP_ITE):
            return visit(length.arg(1)) + visit(length.arg(2))
        if z3.is_add(length) and z3.is_int_value(added := length.arg(1)):
            before = length.arg(0)
            count = min(added.as_long(), MAX_APPENDED)
            return [*(before + n if n else before for n in range(count)), *visit(before)]
        return []

    is_known = isinstance(s, SymbolicSequence) and s.items and isinstance(s.length, Term)
    return visit(s.length.term)[:MAX_APPENDED] if is_known else []
