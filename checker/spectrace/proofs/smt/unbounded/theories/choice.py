"""Encodes the only, least or greatest element of a set of compound values, for any size.

The element consists of new constants, one for each scalar in it. For the least of a set S of pairs,
these are (c, d), with the axiom: if any (x, y) is in S, then so is (c, d), and (x, y) is not less.
If the type has several *alternatives* (../terms/sorts.py), flags select one of them.

Invariant: the axiom is stated only for a finite set, since another may have no least element.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import z3

from spectrace.core.interface.spec import types
from spectrace.proofs.smt.unbounded.solving.clauses import is_ground
from spectrace.proofs.smt.unbounded.terms.formula import Formula, every, implies, lift, negation
from spectrace.proofs.smt.unbounded.terms.shapes import Cut, Members, NotEncodable, Value
from spectrace.proofs.smt.unbounded.theories.parameters import is_finite
from spectrace.proofs.smt.unbounded.theories.theory import Theory

HINT = "in an action, choose it: `choose x in S where forall y in S. y <= x`"


def note_bound(theory: Theory, cut: Cut) -> None:
    """Is told of each number that may be undefined, and then lies beyond all others.

    A range that ends there is infinite. Mostly its formula shows that risk by a quantifier.
    """
    if theory.numbers and is_ground(cut.ge(z3.Int("bound")).pos):
        theory.has_endless_ranges = True


def choose_element(
    theory: Theory, members: Members, kind: str, rank: Callable[[Value], Any] | None = None
) -> Value:
    """Returns an element of a set, if it has one. kind: "min", "max" or "any".

    rank: the integer term by which elements are compared, if not by their own order.
    """
    t = members.elem
    if theory.has_fixed_sizes:  # a bounded check needs a model, which the axioms prevent
        raise NotEncodable(f"a single element of a set of {types.show(t)}", HINT)
    bound = theory.bound_values(t)
    if not bound:
        return theory.undefined(t)
    # One polarity only, so that the axiom is consistent where the set is undefined.
    cases = [(xs, value, members.has(value).pos) for xs, value in bound]
    variables = [x for xs, _ in bound for x in xs]
    about = z3.And([condition for *_, condition in cases])
    ranks = [rank(value) >= 0 for _, value in bound] if rank else []  # only to tell them apart
    text = z3.And(about, *ranks) if ranks else about
    family = theory.definitions.family(f"{kind} of {t!r}", text, *variables)

    chosen: Value = None
    is_member = z3.BoolVal(False)
    for (tag, sorts, make), (xs, _, condition) in zip(theory.alternatives(t), cases, strict=True):
        terms = [family.function(f"{tag} part {i}", 0, sort)() for i, sort in enumerate(sorts)]
        has_terms = z3.substitute(condition, *zip(xs, terms, strict=True))
        if chosen is None:
            chosen, is_member = make(terms), has_terms
        else:
            flag = family.function(f"is {tag}", 0, z3.BoolSort())()
            chosen = theory.merge(lift(flag), make(terms), chosen)
            is_member = z3.If(flag, has_terms, is_member)

    def for_members(claim: Callable[[Value], Formula]) -> list[Any]:
        return [every(xs, implies(lift(has), claim(value))).pos for xs, value, has in cases]

    def is_no_better(x: Value) -> Formula:
        low, high = (chosen, x) if kind == "min" else (x, chosen)
        return lift(rank(low) <= rank(high)) if rank else negation(theory.less(t, high, low))

    family.axiom([], [], *for_members(lambda _: lift(is_member)))
    if kind == "any":
        return chosen
    # Only an undefined end makes a set infinite, as in `0..min(S)` for an empty S.
    finite = []
    if theory.numbers and (theory.has_endless_ranges or not is_ground(about)):
        if not is_finite(theory, t):
            raise NotEncodable(f"the {kind} of computed values of type {types.show(t)}", HINT)
        finite = for_members(lambda x: theory.fits(t, x))
    family.axiom([], finite, *for_members(is_no_better))
    return chosen
