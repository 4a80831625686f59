"""Filtering and sorting sequences of any length.

Axiomatized functions map each result position to its source position.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import z3

from spectrace.core.typed import types
from spectrace.engines.smt.unbounded.formula import F, implies, is_true, same, unknown
from spectrace.engines.smt.unbounded.sequences import POSITION, position
from spectrace.engines.smt.unbounded.shapes import (
    Members,
    NotEncodable,
    Opt,
    Parts,
    SymbolicSequence,
    Term,
    Value,
)
from spectrace.engines.smt.unbounded.theory import Theory


def filtered(w: Theory, s: SymbolicSequence, keeps: Callable[[Any], F]) -> SymbolicSequence:
    """The items at the positions that are kept.

    rank(i): how many are kept before i. source(k): the position of item k.
    """
    i, j, k = (unknown(POSITION, name) for name in "ijk")
    if s.items is None or is_true(condition := keeps(i)):
        return s
    # the same encoding in all axioms, so that they are consistent also where the condition faults
    kept = condition.pos
    f = w.definitions.family("filtered", kept, i)
    rank = f.function("rank")
    source = f.function("source")
    after = rank(i) + z3.If(kept, 1, 0)
    f.axiom([i], [i >= 0], rank(i) >= 0, rank(i) <= i)
    f.axiom([i, j], [i >= 0, i < j], after <= rank(j), rank(j) < after + j - i)
    f.axiom([i], [i >= 0, kept], source(rank(i)) == i)
    there = source(k)
    f.axiom(
        [j, k],
        [j >= 0, k >= 0, k < rank(j)],
        there >= 0,
        there < j,
        rank(there) == k,
        z3.substitute(kept, (i, there)),
    )
    gap = f.function("gap")(j)  # a position before j that is not kept, if there is one
    f.axiom([j], [j >= 0, rank(j) < j], gap >= 0, gap < j, z3.Not(z3.substitute(kept, (i, gap))))
    return SymbolicSequence(
        s.elem, w.within(position(w, s.length), lambda n: Term(rank(n))), lambda x: s.at(source(x))
    )


def sorted_items(w: Theory, s: SymbolicSequence) -> SymbolicSequence:
    """source(n, k): the position in the sequence of the k-th smallest of its first n items.

    rank: its inverse.
    """
    if s.items is None:
        return s
    i, j, n = (unknown(POSITION, name) for name in "ijn")
    # a `Cut` or `Pick` (shapes.py) may denote no value, and then the items have no total order
    if not _is_term(s.at(i)):
        raise NotEncodable(
            "`sorted` of items that are found by a quantifier",
            "store the sequence in one step, sort it in the next",
        )
    less = w.less(s.elem, s.at(i), s.at(j)).pos
    f = w.definitions.family("sorted", less, i, j)
    rank = f.function("rank", 2)
    source = f.function("source", 2)
    for there, back in ((rank, source), (source, rank)):
        f.axiom(
            [n, i], [i >= 0, i < n], there(n, i) >= 0, there(n, i) < n, back(n, there(n, i)) == i
        )
    f.axiom(
        [n, i, j],
        [j >= 0, j < i, i < n],
        z3.Not(z3.substitute(less, (i, source(n, i)), (j, source(n, j)))),
    )
    return SymbolicSequence(
        s.elem,
        s.length,
        lambda x: w.within(position(w, s.length), lambda length: s.at(source(length, x))),
    )


def sorted_numbers(w: Theory, s: Members) -> SymbolicSequence:
    """A set of numbers as an ascending sequence. The axioms are guarded by all elements being in
    the range of their type, since an infinite set cannot be sorted.
    """
    if not isinstance(s.elem, types.Int) or any(end is None for end in w.bounds(s.elem)):
        raise NotEncodable(
            f"`sorted` of a set of {types.show(s.elem)}",
            "a set of numbers in a range, or a sequence, can be sorted",
        )
    x, i, j = (unknown(POSITION, name) for name in "xij")
    has = w.contains(s, Term(x)).pos
    finite = z3.ForAll([x], implies(same(has), w.in_range(s.elem, Term(x))).pos)
    f = w.definitions.family("ascending", has, x)
    item = f.function("item")
    rank = f.function("rank")
    n = f.function("length", 0)()
    least, most = w.bounds(s.elem)
    f.axiom([], [finite], n >= 0, z3.Or(n == 0, n <= most - least + 1))
    f.axiom([x], [finite, has], rank(x) >= 0, rank(x) < n, item(rank(x)) == x)
    f.axiom([i], [finite, i >= 0, i < n], rank(item(i)) == i, z3.substitute(has, (x, item(i))))
    f.axiom([i, j], [finite, i >= 0, i < j, j < n], item(i) < item(j))
    return SymbolicSequence(s.elem, Term(n), lambda k: Term(item(k)))


def _is_term(v: Value) -> bool:
    """Is the value made of terms, without relations?"""
    if isinstance(v, Opt):
        return v.present.plain and (v.value is None or _is_term(v.value))
    return all(map(_is_term, v.values)) if isinstance(v, Parts) else isinstance(v, Term)
