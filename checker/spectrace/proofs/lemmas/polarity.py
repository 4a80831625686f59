"""Tells the lemma search which atoms a proof for any size can use, and in which polarity.

An atom is a condition whose *slots* a lemma fills with universally quantified variables. Atoms that
the first-order encoding refuses are dropped. Others contain a quantifier: if `$0` is a node, then
`exists m: Node. next[$0] == m` puts an `exists` inside a `forall` over the same sort, whereas its
negation does not.

With such an alternation the solver may not terminate, and the lemma may hold only because instances
are finite. Such literals are *cyclic*, and are tried last.
"""

from __future__ import annotations

from dataclasses import replace
from itertools import product
from typing import Any

import z3

from spectrace.proofs.lemmas.atoms import Atom, Expression
from spectrace.proofs.smt.unbounded.encoding import Encoding
from spectrace.proofs.smt.unbounded.terms.formula import Formula, bound_sorts, fresh_const
from spectrace.proofs.smt.unbounded.terms.shapes import Env, NeedsIntegers, NotEncodable


def keep_encodable(encoded: Encoding, atoms: list[Atom]) -> list[Atom]:
    """The atoms that can be encoded for any size, with their cyclic polarities marked."""
    alternating = _alternating_sorts(encoded)
    kept = []
    for atom in atoms:
        try:
            formula, slots = _atom_formula(encoded, atom)
        except (NotEncodable, NeedsIntegers):
            continue
        # An `exists` over one of these sorts makes the literal cyclic.
        universal = {slot.sort().name() for slot in slots} - alternating
        assert isinstance(atom.meaning, Expression)
        # A guarded atom is never cyclic. Its `exists` is typically about a later position in a
        # sequence, and these come to an end.
        if atom.meaning.pattern.guard:
            universal = set()
        negative = not universal.isdisjoint(_existential_sorts(formula.neg, False))
        positive = not universal.isdisjoint(_existential_sorts(formula.pos, True))
        kept.append(replace(atom, cyclic=(negative, positive)))
    return kept


def _alternating_sorts(encoded: Encoding) -> set[str]:
    """The sorts in which the spec has a forall-exists alternation, so that lemmas may too."""
    return set().union(
        *(_existential_sorts(f.pos, True, frozenset()) for f in encoded.good.values())
    )


def _atom_formula(encoded: Encoding, a: Atom) -> tuple[Formula, list[Any]]:
    """The formula of an atom with fresh constants in its slots, and these constants."""
    slots = []
    env: Env = {}
    assert isinstance(a.meaning, Expression)
    for n, t in a.meaning.slots:
        _, sorts, make = encoded.theory.alternatives(t)[0]
        xs = [fresh_const(s) for s in sorts]
        slots += xs
        env[n] = make(xs)
    return encoded.here.formula(a.meaning.expr, env), slots


def _existential_sorts(f: Any, asserted: bool, universal: frozenset[str] | None = None) -> set[str]:
    """The sorts of the existential quantifiers of a formula in this polarity.

    If `universal` is given, only the sorts that are in it or have an enclosing universal
    quantifier count.
    """
    if z3.is_quantifier(f):
        bound = {sort.name() for sort in bound_sorts(f)}
        if f.is_exists() == asserted:
            counted = bound if universal is None else bound & universal
            return counted | _existential_sorts(f.body(), asserted, universal)
        return _existential_sorts(
            f.body(), asserted, None if universal is None else universal | bound
        )

    operands: list[tuple[Any, bool]] = []  # each with its polarity
    if z3.is_not(f):
        operands = [(f.arg(0), not asserted)]
    elif z3.is_implies(f):
        operands = [(f.arg(0), not asserted), (f.arg(1), asserted)]
    elif z3.is_and(f) or z3.is_or(f):
        operands = [(child, asserted) for child in f.children()]
    elif z3.is_eq(f) and z3.is_bool(f.arg(0)):
        operands = list(product(f.children(), (True, False)))
    return set().union(*(_existential_sorts(x, polarity, universal) for x, polarity in operands))
