"""Takes apart a term about x at the *points* where it tests `x == c`, with c free of x.

After `balance[a] += 5`, the balance of x is `balance(a) + 5 if x == a else balance(x)`. Away from
the point a, that is `balance(x)`: the very term of the state before. So a sum after the step is the
sum before it, corrected at a (../theories/sums.py), and the solver has nothing to guess.

Z3's simplifier would reorder terms, and they would no longer be recognised. So `assume_value` folds
only what a replacement has made trivial.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import product
from typing import Any

import z3

from spectrace.proofs.smt.unbounded.terms.formula import (
    all_of,
    any_of,
    applications,
    lift,
    negation,
)


def mentions(term: Any, x: Any) -> bool:
    return any(map(x.eq, applications([term], functions=False)))


def list_parts(term: Any) -> Iterator[Any]:
    """Yields the parts of a term that are outside of quantifiers."""
    seen = set()
    todo = [term]
    while todo:
        part = todo.pop()
        if z3.is_app(part) and part.get_id() not in seen:
            seen.add(part.get_id())
            todo += reversed(part.children())
            yield part


def list_equations(term: Any) -> Iterator[tuple[Any, Any, Any]]:
    """Yields each equation with its sides, once in each order."""
    for equation in filter(z3.is_eq, list_parts(term)):
        yield equation, equation.arg(0), equation.arg(1)
        yield equation, equation.arg(1), equation.arg(0)


def _list_limits(term: Any, x: Any) -> list[Any]:
    """Returns the atoms `x < c`."""
    atoms = filter(z3.is_lt, list_parts(term))
    return [atom for atom in atoms if atom.arg(0).eq(x) and not mentions(atom.arg(1), x)]


def find_point(term: Any, x: Any) -> tuple[Any, Any] | None:
    """Returns a point, and a term that equals the given one wherever x is not that point."""
    for equation, left, right in list_equations(term):
        if left.eq(x) and not mentions(right, x):
            return right, assume_value(term, equation, False)
    # After an append, a sum runs over `x < n + 1`, which is `x < n` except at n.
    for atom in _list_limits(term, x):
        end = atom.arg(1)
        if z3.is_add(end) and end.num_args() == 2 and end.arg(1).eq(z3.IntVal(1)):
            return end.arg(0), z3.substitute(term, (atom, x < end.arg(0)))
    return None


def find_old_items(term: Any, x: Any) -> tuple[Any, Any] | None:
    """Simplifies a summand that is 0 unless `x < a`, and reads `old[x] if x < b else new`.

    Returns the condition `a <= b`, and a summand that is equal under it and reads `old[x]`.
    """
    if not (z3.is_app_of(term, z3.Z3_OP_ITE) and is_zero(term.arg(2))):
        return None
    # The range of positions is the first conjunct of the condition, at some depth.
    positions = term.arg(0)
    while z3.is_and(positions) and z3.is_and(positions.arg(0)):
        positions = positions.arg(0)
    kept = z3.Bool("the range")  # stands for it, as it may have the very atom `x < b`
    rest = z3.substitute(term, (positions, kept))
    for end, limit in product(_list_limits(positions, x), _list_limits(rest, x)):
        if z3.is_false(assume_value(positions, end, False)):
            simpler = z3.substitute(assume_value(rest, limit, True), (kept, positions))
            return z3.simplify(end.arg(1) <= limit.arg(1)), simpler
    return None


def assume_value(term: Any, atom: Any, value: bool) -> Any:
    """Returns a term that equals the given one wherever the atom has this value."""

    results = {atom.get_id(): z3.BoolVal(value)}

    def visit(part: Any) -> Any:
        if (key := part.get_id()) not in results:
            old = part.children() if z3.is_app(part) else []
            new = [visit(child) for child in old]
            results[key] = part if all(map(z3.eq, old, new)) else _fold(part, new)
        return results[key]

    return visit(term)


def _fold(term: Any, parts: list[Any]) -> Any:
    """Applies the operator of a term to other parts."""
    match term.decl().kind(), parts:
        case z3.Z3_OP_AND, _:
            return all_of(map(lift, parts)).pos
        case z3.Z3_OP_OR, _:
            return any_of(map(lift, parts)).pos
        case z3.Z3_OP_NOT, [part]:
            return negation(lift(part)).pos
        case z3.Z3_OP_ITE, [condition, then, otherwise]:
            if z3.is_true(condition) or then.eq(otherwise):
                return then
            if z3.is_false(condition):
                return otherwise
        case ((z3.Z3_OP_ADD | z3.Z3_OP_SUB), [left, right]) if is_zero(right):
            return left
        case z3.Z3_OP_SUB, [left, right] if left.eq(right):
            return z3.IntVal(0)
    return term.decl()(*parts)


def is_zero(term: Any) -> bool:
    return bool(term.eq(z3.IntVal(0)))
