"""Assumptions that the prover has special support for, and those that a module may lack.

The configuration may look as if quorums intersect, or as if a number is never negative. A proof may
try that, but then it is no proof of the module until the user has added the ASSUME.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from itertools import combinations_with_replacement
from typing import NamedTuple

from spectrace.core.interface.spec import Model
from spectrace.core.interface.tla import Kind, Term, Value, make
from spectrace.proofs.tla.translation import forms
from spectrace.proofs.tla.translation.forms import is_in, is_same, symbol, symbol_name
from spectrace.proofs.tla.translation.spec import Problem, Translation

Pair = tuple[str, ...]  # two families whose sets intersect, in alphabetical order


class Guess(NamedTuple):
    """An assumption that the configuration satisfies, but that the module does not make."""

    text: str
    pair: Pair = ()
    condition: str = ""
    """In the typed language. Without this or a pair, the translation itself depends on it."""


def read_intersection(clause: Term, families: Mapping[str, str]) -> Pair:
    """Recognises `\\A a \\in F, b \\in G : a \\cap b # {}`, also if it is written with `\\E`."""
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
    subsets = make(Kind.POWERSET, sort)
    wordings = [make(Kind.SUBSETEQ, family, subsets), is_in(family, make(Kind.POWERSET, subsets))]
    if clause.kind is Kind.FORALL:
        bodies = [make(Kind.SUBSETEQ, clause.data, sort), is_in(clause.data, subsets)]
        wordings = [make(Kind.FORALL, family, body, data=clause.data) for body in bodies]
    return any(is_same(clause, wording) for wording in wordings)


def list_guesses(
    problem: Problem, translation: Translation, values: Mapping[str, Value]
) -> Iterator[Guess]:
    """values: the configured ones."""
    clauses = [formula.term for formula in problem.assumptions]
    for family, sort in problem.families.items():
        if not any(_says_subsets(x, symbol(family), symbol(sort)) for x in clauses):
            yield Guess(f"{family} \\subseteq SUBSET {sort}")
    stated = [read_intersection(clause, problem.families) for clause in clauses]
    for one, other in combinations_with_replacement(sorted(problem.families), 2):
        if (one, other) not in stated and all(x & y for x in values[one] for y in values[other]):
            yield Guess(f"\\A Q1 \\in {one}, Q2 \\in {other} : Q1 \\cap Q2 # {{}}", (one, other))
    for name, size in problem.sizes.items():
        if name not in translation.bounds.least and type(values[name]) is int and size >= 0:
            yield Guess(f"{name} \\in Nat", (), f"{translation.declared.constant(name)} >= 0")


def with_intersections(model: Model, translation: Translation, pairs: Iterable[Pair]) -> Model:
    """The model in which exactly these families are known to intersect."""
    rename = translation.declared.constant
    listed = list(filter(None, pairs))
    quorums = dict(model.quorums)
    for family in translation.problem.families:
        others = tuple(rename(other) for one, other in listed if one == family)
        quorums[rename(family)] = replace(quorums[rename(family)], meets=others)
    return replace(model, quorums=quorums)
