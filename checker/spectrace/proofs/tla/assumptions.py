"""Finds facts about TLA+ constants that hold in the configuration, but that no ASSUME states.

A proof for all sizes (`prove --unbounded`) forgets the configured values, and so may lack a fact
that the author took for granted. Such a fact is a *guess*. The proof uses all guesses, and api.py
then finds out which it needs. A *sort* is a constant set of arbitrary size, such as `Node`, and a
*family* is a constant set of its subsets, such as `Quorum`. There are three kinds of guesses:

- A family contains only subsets of its sort. The translation for the prover relies on this.
- Any two sets of one family, or of two families, intersect.
- Two numbers are in their configured order, such as `Low <= High`.

If a guess of the first two kinds is needed, the module is not proved until the user adds that
ASSUME. An order needs no ASSUME: it becomes a hypothesis of the theorem.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from itertools import combinations_with_replacement, permutations
from typing import NamedTuple

from spectrace.core.interface.spec import Model
from spectrace.core.interface.tla import Kind, Term, Value, make, walk
from spectrace.proofs.tla.translation import forms
from spectrace.proofs.tla.translation.bounds import Linear
from spectrace.proofs.tla.translation.forms import is_in, is_same, symbol, symbol_name
from spectrace.proofs.tla.translation.spec import Problem, Translation

Pair = tuple[str, ...]  # two families whose sets intersect, in alphabetical order


class Guess(NamedTuple):
    """An assumption that the configuration satisfies, but that the module does not make."""

    text: str
    pair: Pair = ()
    condition: str = ""
    """For an order, its text in the prover's language. A guess with neither this nor a pair is of
    the first kind."""


def read_intersection(clause: Term, families: Mapping[str, str]) -> Pair:
    r"""Returns the pair of families if a clause says `\A a \in F, b \in G : a \cap b # {}`.

    The clause may also be written with `\E`. For any other, the result is `()`.
    """
    if clause.kind is not Kind.FORALL or (inner := clause.operands[1]).kind is not Kind.FORALL:
        return ()
    pair = tuple(sorted(symbol_name(term.operands[0]) for term in (clause, inner)))
    if not families.keys() >= set(pair):
        return ()
    body = inner.operands[1]
    for one, other in ((clause.data, inner.data), (inner.data, clause.data)):
        wordings = [forms.negation(forms.equals(make(Kind.CAP, one, other), forms.EMPTY_SET))]
        if body.kind is Kind.EXISTS:
            in_both = make(Kind.AND, is_in(body.data, one), is_in(body.data, other))
            wordings.append(make(Kind.EXISTS, body.operands[0], in_both, data=body.data))
            wordings.append(make(Kind.EXISTS, one, is_in(body.data, other), data=body.data))
        if any(is_same(body, wording) for wording in wordings):
            return pair
    return ()


def _says_subsets(clause: Term, family: Term, sort: Term) -> bool:
    """Does the clause say, in a usual wording, that the family has only subsets of the sort?"""
    subsets = make(Kind.POWERSET, sort)
    wordings = [make(Kind.SUBSETEQ, family, subsets), is_in(family, make(Kind.POWERSET, subsets))]
    if clause.kind is Kind.FORALL:
        bodies = [make(Kind.SUBSETEQ, clause.data, sort), is_in(clause.data, subsets)]
        wordings = [make(Kind.FORALL, family, body, data=clause.data) for body in bodies]
    return any(is_same(clause, wording) for wording in wordings)


def list_guesses(
    problem: Problem, translation: Translation, values: Mapping[str, Value]
) -> Iterator[Guess]:
    """The guesses that `values`, the configured constants, satisfy."""
    clauses = [formula.term for formula in problem.assumptions]
    for family, sort in problem.families.items():
        if not any(_says_subsets(x, symbol(family), symbol(sort)) for x in clauses):
            yield Guess(f"{family} \\subseteq SUBSET {sort}")
    stated = [read_intersection(clause, problem.families) for clause in clauses]
    for one, other in combinations_with_replacement(sorted(problem.families), 2):
        if (one, other) not in stated and all(x & y for x in values[one] for y in values[other]):
            yield Guess(f"\\A Q1 \\in {one}, Q2 \\in {other} : Q1 \\cap Q2 # {{}}", (one, other))
    numbers = [name for name in problem.sizes if type(values.get(name)) is int]
    for low, high in dict.fromkeys(_list_ordered_bounds(translation, numbers)):
        if not translation.bounds.is_ordered(low, high):
            condition = " <= ".join(map(translation.declared.bound, (low, high)))
            yield Guess(f"{low.show()} <= {high.show()}", (), condition)


def _list_ordered_bounds(
    translation: Translation, numbers: list[str]
) -> Iterator[tuple[Linear, Linear]]:
    """Yields pairs of constant expressions whose order may matter, in their configured order.

    They are the ends of a range, or two constants that one variable is compared with or set to.
    `numbers` are the names of the arbitrary integer constants.
    """
    sizes = translation.problem.sizes

    # Returns the linear expressions in `numbers` that a term is, stores in a function, or has as
    # the ends of a range.
    def read(term: Term) -> list[Linear]:
        if term.kind in (Kind.FUNCTION, Kind.EXCEPT):
            return read(term.operands[-1])
        if forms.operator(term) == "..":
            return [bound for end in term.operands for bound in read(end)]
        bound = translation.bounds.read(term)
        names = dict(bound.factors) if bound else {}
        return [bound] if bound and names and names.keys() <= set(numbers) else []

    # For each variable, the constant expressions that it is compared with or set to.
    limits: dict[object, list[Linear]] = defaultdict(list)
    for term in walk(translation.rewritten):
        sign = forms.operator(term)
        if sign == ".." and len(ends := read(term)) == 2:
            if ends[0].evaluate(sizes) <= ends[1].evaluate(sizes):
                yield ends[0], ends[1]
        elif sign in forms.COMPARISONS or term.kind in (Kind.EQUAL, Kind.IN):
            for one, other in permutations(term.operands):
                for variable in (x for x in one.free if x.kind is not Kind.BOUND):
                    limits[variable.data] += read(other)
    for bounds in limits.values():
        for low, high in permutations(dict.fromkeys(bounds), 2):
            if low.factors != high.factors and low.evaluate(sizes) < high.evaluate(sizes):
                yield low, high


def with_intersections(model: Model, translation: Translation, pairs: Iterable[Pair]) -> Model:
    """The model in which exactly these families are known to intersect."""
    rename = translation.declared.constant
    listed = list(filter(None, pairs))
    quorums = dict(model.quorums)
    for family in translation.problem.families:
        others = tuple(rename(other) for one, other in listed if one == family)
        quorums[rename(family)] = replace(quorums[rename(family)], meets=others)
    return replace(model, quorums=quorums)
