"""Encodes filtered and sorted sequences for Z3, in a proof for any size (`prove --unbounded`).

The solver cannot run a loop over a sequence of unknown length. So the result is described by two
uninterpreted functions with axioms: `source` gives the old position of each item of the result, and
`rank` the new position of an old item. Keeping the even items of `[3, 4, 7, 8]` has source(0) = 1
and source(1) = 3. Item k of the result is then the old item at source(k).

Such functions form a group (../terms/definitions.py), and
`family.axiom(xs, premises, *conclusions)` states that for all xs the premises imply the
conclusions. A condition has two Z3 terms, `pos` for where it is asserted and `neg` for where it is
negated (../terms/formula.py).
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

import z3

from spectrace.core.interface.spec import types
from spectrace.proofs.smt.unbounded.terms.definitions import FunctionFamily
from spectrace.proofs.smt.unbounded.terms.formula import (
    Formula,
    fresh_const,
    implies,
    is_true,
    lift,
)
from spectrace.proofs.smt.unbounded.terms.sequences import POSITION, position
from spectrace.proofs.smt.unbounded.terms.shapes import (
    Members,
    NotEncodable,
    Numeral,
    Opt,
    Parts,
    SymbolicSequence,
    Term,
    Value,
)
from spectrace.proofs.smt.unbounded.theories.theory import Theory


def filter_sequence(
    theory: Theory, sequence: SymbolicSequence, keeps: Callable[[Any], Formula]
) -> SymbolicSequence:
    """Returns the subsequence of the items at the positions that satisfy `keeps`.

    `rank(i)` counts the kept positions before i, and `source(k)` is the original position of item k
    of the result.
    """
    i, j, k = (fresh_const(POSITION, name) for name in "ijk")
    if sequence.items is None:
        return sequence
    condition = keeps(i)
    if is_true(condition):
        return sequence

    # All axioms use one polarity, so that they stay consistent where the condition is undefined.
    kept = condition.pos
    family = theory.definitions.family("filtered", kept, i)
    rank = family.function("rank")
    source = family.function("source")
    next_rank = rank(i) + z3.If(kept, 1, 0)
    # From i to j, `rank` grows by 1 if i is kept, and by at most 1 at each later position. The
    # solver does no induction, so this is stated for any i < j, not only for neighbours.
    family.axiom([i], [i >= 0], rank(i) >= 0, rank(i) <= i)
    family.axiom([i, j], [i >= 0, i < j], next_rank <= rank(j), rank(j) < next_rank + j - i)
    family.axiom([i], [i >= 0, kept], source(rank(i)) == i)

    # Conversely, each of the first rank(j) items comes from a kept position before j.
    origin = source(k)
    family.axiom(
        [j, k],
        [j >= 0, k >= 0, k < rank(j)],
        origin >= 0,
        origin < j,
        rank(origin) == k,
        z3.substitute(kept, (i, origin)),
    )
    # These two witnesses show that in a sorted sequence, a count of small items is a position.
    gap = family.function("gap")(j)  # the first position before j that is not kept, if any
    gap_is_dropped = z3.Not(z3.substitute(kept, (i, gap)))
    family.axiom([j], [j >= 0, rank(j) < j], gap >= 0, gap <= rank(j), gap_is_dropped)
    last = family.function("last")(j)  # the last position before j that is kept, if any
    last_is_kept = z3.substitute(kept, (i, last))
    family.axiom([j], [j >= 0, rank(j) > 0], last >= rank(j) - 1, last < j, last_is_kept)
    if family.is_new:
        theory.definitions.filters.append(own := _Filter(family, i, kept))
        for other in theory.definitions.filters:
            if other is not own or family.enclosing:
                family.definition.links[other.family.definition.prefix] = _compare(own, other)

    length = theory.with_term(position(theory, sequence.length), lambda n: Term(rank(n)))
    return SymbolicSequence(sequence.elem, length, lambda x: sequence.at(source(x)))


class _Filter(NamedTuple):
    family: FunctionFamily
    position: Any
    kept: Any  # the condition on that position


def _compare(first: _Filter, second: _Filter) -> list[Any]:
    """Returns the axioms that two filters agree as far as their conditions do.

    The solver would need induction for that. `split` is the first position at which the conditions
    differ, or negative if there is none. The filters may be one, for other enclosing variables.
    """
    copies = [fresh_const(x.sort()) for x in second.family.enclosing]
    renamed = zip(second.family.enclosing, copies, strict=True)
    a, b = first.family, replace(second.family, enclosing=copies)
    both = replace(a, enclosing=[*a.enclosing, *copies])
    split = both.function(f"split {b.definition.prefix}", 0)()
    one = z3.substitute(first.kept, (first.position, split))
    other = z3.substitute(second.kept, (second.position, split), *renamed)
    differ = z3.Or(z3.And(one, z3.Not(other)), z3.And(z3.Not(one), other))
    n, k = fresh_const(POSITION, "n"), fresh_const(POSITION, "k")
    count, other_count = a.function("rank")(n), b.function("rank")(n)
    source, other_source = a.function("source")(k), b.function("source")(k)
    agree = z3.And(n >= 0, z3.Or(split < 0, n <= split))
    counts = z3.And(z3.Implies(split >= 0, differ), z3.Implies(agree, count == other_count))
    sources = z3.Implies(z3.And(agree, k >= 0, k < count), source == other_source)
    triggers = [z3.MultiPattern(count, other_count, x) for x in (source, other_source)]
    return [
        z3.ForAll([*both.enclosing, n], counts, patterns=[z3.MultiPattern(count, other_count)]),
        z3.ForAll([*both.enclosing, n, k], sources, patterns=triggers),
    ]


def sort_sequence(theory: Theory, sequence: SymbolicSequence) -> SymbolicSequence:
    """Returns the sequence with its items in ascending order.

    `source(n, k)` is the position of the k-th smallest of the first n items, and `rank` is its
    inverse.
    """
    if sequence.items is None:
        return sequence
    i, j, n = (fresh_const(POSITION, name) for name in "ijn")
    # Comparing one term at two positions gives a total preorder, also where it is undefined.
    item_at_i = sequence.at(i)
    less = theory.less(sequence.elem, item_at_i, _moved(item_at_i, i, j)).pos
    family = theory.definitions.family("sorted", less, i, j)
    rank = family.function("rank", 2)
    source = family.function("source", 2)
    for permutation, inverse in ((rank, source), (source, rank)):
        image = permutation(n, i)
        family.axiom([n, i], [i >= 0, i < n], image >= 0, image < n, inverse(n, image) == i)
    out_of_order = z3.substitute(less, (i, source(n, i)), (j, source(n, j)))
    # No item of the result is less than an earlier one.
    family.axiom([n, i, j], [j >= 0, j < i, i < n], z3.Not(out_of_order))

    def item(k: Any) -> Value:
        length = position(theory, sequence.length)
        return theory.with_term(length, lambda count: sequence.at(source(count, k)))

    return SymbolicSequence(sequence.elem, sequence.length, item)


def sort_set(theory: Theory, members: Members) -> SymbolicSequence:
    """Returns a set of numbers as an ascending sequence.

    `item(k)` is the k-th smallest element, and `rank` is its inverse. An infinite set cannot be
    sorted, so the elements must be stored, or else the axioms apply only if all are within the
    range of their type.
    """
    has_range = isinstance(members.elem, types.Int) and all(
        end is not None for end in theory.bounds(members.elem)
    )
    if not (has_range or theory.sums.are_few(members.elem, partial(theory.contains, members))):
        raise NotEncodable(
            f"`sorted` of a set of {types.show(members.elem)}",
            "only a sequence, or numbers that are stored or from a range, can be sorted",
        )
    x, i, j = (fresh_const(POSITION, name) for name in "xij")
    is_member = theory.contains(members, Term(x)).pos
    finite = z3.ForAll([x], implies(lift(is_member), theory.in_range(members.elem, Term(x))).pos)
    family = theory.definitions.family("ascending", is_member, x)
    item = family.function("item")
    rank = family.function("rank")
    length = family.function("length", 0)()
    assert isinstance(members.elem, types.Int)
    least, most = theory.bounds(members.elem)
    limits = [z3.Or(length == 0, length <= most - least + 1)] if has_range else []
    family.axiom([], [finite], length >= 0, *limits)
    family.axiom([x], [finite, is_member], rank(x) >= 0, rank(x) < length, item(rank(x)) == x)
    family.axiom(
        [i],
        [finite, i >= 0, i < length],
        rank(item(i)) == i,
        z3.substitute(is_member, (x, item(i))),
    )
    family.axiom([i, j], [finite, i >= 0, i < j, j < length], item(i) < item(j))
    return SymbolicSequence(members.elem, Term(length), lambda k: Term(item(k)))


def _moved(item: Value, old: Any, new: Any) -> Value:
    """Returns an item of a sequence with the term `new` for its position `old`.

    Raises NotEncodable.
    """
    match item:
        case None | Numeral():
            return item
        case Term(term):
            return Term(z3.substitute(term, (old, new)))
        case Parts(values, name):
            return Parts(tuple(_moved(value, old, new) for value in values), name)
        case Opt(present, value) if present.plain:
            return Opt(lift(z3.substitute(present.pos, (old, new))), _moved(value, old, new))
    # A value that is given by a relation instead of a term (`Cut`, `Pick`) may not exist in a
    # model of the solver, and then the items are not totally ordered.
    raise NotEncodable(
        "`sorted` of items that are found by a quantifier",
        "store the sequence in one step, and sort it in the next",
    )
