"""Encodes `len(s)`, the number of elements of a set, in a proof for any size (`prove --unbounded`).

There a set is only a test of membership (`Members`), and first-order logic cannot count. So each
set whose size the spec asks for is named by an element of a new uninterpreted sort, and an axiom
says which members that element has. On this sort, `size(a)` stands for |a| and `outside(a, b)` for
|a - b|, so that the intersection has size(a) - outside(a, b) elements.

The axioms tie these numbers to membership for small counts: size(a) >= 2 exactly if a has two
different members, and likewise for the difference and the intersection of any two sets. For
example, if b is a with one new element, then outside(b, a) = 1 and outside(a, b) = 0. Both ways to
compute the intersection must agree, so size(b) = size(a) + 1. The *costly* axioms, such as those
about any three sets, are added only if a proof fails without them. The axioms do not decide all
questions about sizes. Further ones link sizes to quorums (quorums.py) and to the greatest number of
Byzantine processes (byzantine.py).

Invariant: the axioms are true if the sort consists of all subsets of the element type, where the
"size" of an infinite one is 2. So if the type is infinite, two sets are only related if one is
known to be finite, and the other has at most one element outside it.

A `Formula` has two Z3 terms, one for each polarity: `pos` is the one to assert, and `lift` wraps a
plain term (../terms/formula.py).

`theory.at_least(members, n)` says, by quantifiers alone, that a set has n different members.
`theory.fits(t, x)` says that x is a value of the type t, such as a number within a range. The
*alternatives* of a type are the forms of its values, such as the variants of a union. A `Family` is
a set of quorums, whose `condition` says which sizes they have, or is None if more than the size
matters.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import reduce
from typing import Any

import z3

from spectrace.core.interface.spec import types
from spectrace.proofs.smt.unbounded.terms import names
from spectrace.proofs.smt.unbounded.terms.boxes import without_name
from spectrace.proofs.smt.unbounded.terms.formula import (
    TRUE,
    Formula,
    all_of,
    both,
    equivalent,
    fresh_const,
    implies,
    lift,
    negation,
)
from spectrace.proofs.smt.unbounded.terms.shapes import (
    Members,
    NeedsIntegers,
    Numeral,
    Parts,
    Term,
    Value,
)
from spectrace.proofs.smt.unbounded.terms.state import Symbols
from spectrace.proofs.smt.unbounded.theories.byzantine import ByzantineSets
from spectrace.proofs.smt.unbounded.theories.claims import at_size
from spectrace.proofs.smt.unbounded.theories.parameters import (
    Parameters,
    is_finite,
    number_of_values,
)
from spectrace.proofs.smt.unbounded.theories.quorums import Family, Quorums


def listed_values(theory: Parameters, t: types.Type) -> list[Value] | None:
    """Returns all values of `bool`, an enum or the empty tuple, and None for other types."""
    if t == types.Tuple(()):
        return [Parts(())]
    if not isinstance(t, types.Bool | types.Enum):
        return None
    (alternative,) = theory.alternatives(t)
    return [alternative.make([x]) for x in theory.finite_values(theory.sort(t)) or ()]


def for_all_sets(sets: list[Any], triggers: list[Any], *facts: Formula) -> Any:
    """Returns the axiom that the facts hold for all values of the variables `sets`.

    The solver instantiates it only for values at which it has met all the terms `triggers`.
    """
    pattern = z3.MultiPattern(*triggers) if len(triggers) > 1 else triggers[0]
    return z3.ForAll(sets, all_of(facts).pos, patterns=[pattern])


class CountedSets:
    """The solver's sort for the counted sets with one type of elements, and its axioms."""

    def __init__(self, counting: Counting, elem: types.Type, name: str) -> None:
        theory = counting.theory
        self.theory = theory
        self.quorums = counting.quorums
        self.byzantine = counting.byzantine
        self.elem = elem
        self.name = name
        self.sort = z3.DeclareSort(name)
        self.symbols = Symbols(theory, f"{name} ")
        self._members = self.symbols.value("has", types.Set(elem), (self.sort,))
        self.size = z3.Function(f"{name} size", self.sort, z3.IntSort())
        # the size of the first set without the second
        self.outside = z3.Function(f"{name} outside", self.sort, self.sort, z3.IntSort())
        self.is_finite = is_finite(theory, elem)
        # For an infinite type, the sets that are known to be finite: those that the state stores.
        self.finite = z3.Function(f"{name} finite", self.sort, z3.BoolSort())
        self.total = number_of_values(theory, elem)  # the size of the whole type, or None
        self._axioms: list[Any] = []

    def members(self, counted: Any) -> Members:
        members: Members = self._members([counted])
        return members

    def count(self, members: Members) -> Value:
        """Names a set by an element of the sort, and returns the term for its size.

        The size is arbitrary if the set has an element that does not fit the type.
        """
        theory = self.theory
        bound = theory.bound_values(self.elem)
        # `bound` has a pair (fresh variables, the arbitrary element made of them) for each
        # alternative of the type. Membership is defined by `pos` alone: where the set is undefined,
        # the two polarities may differ, and an axiom with both would be inconsistent.
        conditions = [members.has(value).pos for _, value in bound]
        variables = [x for xs, _ in bound for x in xs]
        # `family`, which has nothing to do with quorums, declares the name as a function of any
        # enclosing bound variables. The same set gets the same name again, and its definition only
        # the first time (`is_new`). The 0 says that the function has no further arguments.
        family = theory.definitions.family(self.name, z3.And(conditions), *variables)
        counted = family.function("set", 0, self.sort)()
        size = self.size(counted)
        definitions = []
        if isinstance(self.elem, types.Int) and self.is_finite:
            # A counted set has at most all numbers of the range, but `members` may have others.
            # Then the premise of the axiom below fails, and `excess` makes the size arbitrary.
            excess = family.function("excess", 0)()
            size += excess
            definitions.append(excess == 0)
        if members.is_stored and not self.is_finite:
            definitions.append(self.finite(counted))
        if family.is_new:
            fitting = []
            for (xs, value), condition in zip(bound, conditions, strict=True):
                fits = implies(lift(condition), theory.fits(self.elem, value)).pos
                definition = self.members(counted).has(value).pos == condition
                fitting.append(z3.ForAll(xs, fits) if xs else fits)
                definitions.append(z3.ForAll(xs, definition) if xs else definition)
            # The axiom: if all members fit the type (`fitting`), then the `definitions` hold.
            family.axiom([], fitting, *definitions, trigger=counted)
        return Term(size)

    def _where(self, inside: list[Any], outside: list[Any]) -> Members:
        """Returns the values that are in all of the sets `inside`, and in none of `outside`."""

        def has(x: Value) -> Formula:
            conditions = [self.members(counted).has(x) for counted in inside]
            conditions += [negation(self.members(counted).has(x)) for counted in outside]
            return all_of([TRUE if inside else self.theory.fits(self.elem, x), *conditions])

        return Members(self.elem, has)

    def _is_size(self, size: Any, members: Members, up_to: int) -> Formula:
        """States that `size >= n` exactly if the set has n or more members, for n <= `up_to`."""
        facts = [
            equivalent(lift(size >= n), self.theory.at_least(members, n))
            for n in range(1, up_to + 1)
        ]
        # An equivalence would hide from the solver which quantifiers are existential.
        return all_of([lift(size >= 0), *(_as_implications(fact) for fact in facts)])

    def _exceeds(self, more: Any, members: Members) -> Formula:
        """Returns the fact that the set has a member if the inequality `more` holds."""
        return implies(lift(more), self.theory.at_least(members, 1))

    def axioms(self, constants: list[Any]) -> list[Any]:
        """Returns the axioms about one set, two sets and quorums, given a query's constants."""
        # The axioms of `symbols` and about sizes are the same for all queries.
        if not self._axioms:
            self._axioms = [*self.symbols.axioms, *self._size_axioms()]
        axioms = [*self._axioms, *self._memberships(constants)]
        used = [x for x in self.quorums.families.values() if x.name in self.quorums.used]
        families = [x for x in used if x.member == self.elem and x.condition is not None]
        for family in families:
            axioms += self._quorum_axioms(family)
        a = fresh_const(self.sort, "a")
        # Two large quorums have a common member outside any set that is small enough.
        for fact in self.quorums.meet_outside(families, self.members(a), self.size(a)):
            axioms.append(z3.ForAll([a], fact.pos))  # clauses.py finds triggers for the quorums
        return axioms

    def _size_axioms(self) -> Iterator[Any]:
        """Yields the axioms that tie the sizes of sets, and of their differences, intersections and
        complements, to their members."""
        size = self.size
        a, b = (fresh_const(self.sort, name) for name in "ab")
        of_one = [self._is_size(size(a), self.members(a), 2)]
        common = size(a) - self.outside(a, b)
        of_two = [
            lift(common == size(b) - self.outside(b, a)),
            self._is_size(self.outside(a, b), self._where([a], [b]), 2),
            self._is_size(common, self._where([a, b], []), 1),
        ]
        if self.total is not None:
            of_one.append(self._is_size(self.total - size(a), self._where([], [a]), 1))
            in_neither = self.total - size(b) - self.outside(a, b)
            of_two.append(self._is_size(in_neither, self._where([], [a, b]), 1))
        yield for_all_sets([a], [size(a)], *of_one)
        if not self.is_finite:
            # Two sets are related only if b is finite and a has at most one element outside it, so
            # that a is finite too. The pair may then not be related in the other order, so `back`
            # adds what that would say about b - a.
            is_near = negation(self.theory.at_least(self._where([a], [b]), 2))
            back = self._is_size(self.outside(b, a), self._where([b], [a]), 2)
            facts = implies(both(lift(self.finite(b)), is_near), all_of([*of_two, back]))
            yield for_all_sets([a, b], [size(a), size(b)], facts)
            return
        yield for_all_sets([a, b], [size(a), size(b)], *of_two)
        # The Byzantine processes are a counted set too, whose size is within their budget.
        for faulty in self.byzantine.among(self.elem):
            counted = z3.Const(f"{self.name} of Byzantine {faulty.process}", self.sort)
            yield self.theory.equal(self.members(counted), faulty.members).pos
            yield size(counted) <= faulty.budget
            yield for_all_sets([a, b], [size(a), size(b)], *self._of_three(a, b, counted))

    def _of_three(self, a: Any, b: Any, c: Any) -> list[Formula]:
        """Returns four facts about any three finite sets.

        |a & b| > |c|       implies that a & b has an element outside c
        |a - b| > |c - b|   implies that a - b has an element outside c
        |a - c| <= |a - b| + |b - c|
        |b union c| <= |a| + |b - a| + |c - a|
        """
        size = self.size
        outside = self.outside
        return [
            self._exceeds(size(a) - outside(a, b) > size(c), self._where([a, b], [c])),
            self._exceeds(outside(a, b) > outside(c, b), self._where([a], [b, c])),
            lift(outside(a, c) <= outside(a, b) + outside(b, c)),
            lift(size(b) + outside(c, b) <= size(a) + outside(b, a) + outside(c, a)),
        ]

    def costly_axioms(self) -> list[Any]:
        """The axiom for any three sets, and that for a set which lacks two values."""
        if not self.is_finite:
            return []
        sets = [fresh_const(self.sort, name) for name in "abc"]
        axioms = [for_all_sets(sets, list(map(self.size, sets)), *self._of_three(*sets))]
        if self.total is not None:
            a = sets[0]
            lacks_two = self.theory.at_least(self._where([], [a]), 2)
            is_short = lift(self.size(a) + 2 <= self.total)
            axioms.append(for_all_sets([a], [self.size(a)], implies(lacks_two, is_short)))
        return axioms

    def _memberships(self, constants: list[Any]) -> Iterator[Any]:
        """Trivial axioms that make the solver ask whether the constants are in the counted sets."""
        if not types.is_scalar(self.elem):
            return
        a = fresh_const(self.sort, "a")
        sort = self.theory.sort(self.elem)
        for constant in constants:
            if constant.sort() == sort:
                fact = implies(self.members(a).has(Term(constant)), lift(self.size(a) > 0))
                yield for_all_sets([a], [self.size(a)], fact)

    def _quorum_axioms(self, family: Family) -> list[Any]:
        """Every quorum has a size that its family allows, and every such set is a quorum."""
        quorums = self.quorums
        sort = quorums.sort(family.name)
        # Quorums have a sort of their own. These functions convert between it and that of sets.
        as_set = z3.Function(f"{self.name} of {family.name}", sort, self.sort)
        as_quorum = z3.Function(f"{self.name} as {family.name}", self.sort, sort)
        quorum = fresh_const(sort, "q")
        a = fresh_const(self.sort, "a")
        nonempty = quorums.nonempty(family.name)
        has_size = lift(at_size(family.condition, self.size(as_set(quorum))))
        same_members = self.theory.equal(
            self.members(as_set(quorum)), quorums.members(family.name, quorum)
        )
        is_quorum = both(nonempty, lift(as_set(as_quorum(a)) == a))
        is_allowed = lift(at_size(family.condition, self.size(a)))
        anybody = Term(fresh_const(self.theory.sort(self.elem)))
        in_quorum = quorums.members(family.name, quorum).has(anybody)
        return [
            z3.ForAll([quorum], implies(nonempty, both(has_size, same_members)).pos),
            # This follows from the first axiom, but is triggered by each member of a quorum.
            for_all_sets(
                [quorum, anybody.term],
                [in_quorum.pos],
                implies(both(nonempty, in_quorum), self.members(as_set(quorum)).has(anybody)),
            ),
            for_all_sets([a], [self.size(a)], implies(is_allowed, is_quorum)),
        ]


def _as_implications(fact: Formula) -> Formula:
    """Rewrites an equivalence as two implications. Other facts are unchanged."""
    if not z3.is_eq(fact.pos):
        return fact
    left, right = map(lift, fact.pos.children())
    return both(implies(left, right), implies(right, left))


class Counting:
    """Gives the sizes of sets, with one `CountedSets` for each type of elements."""

    def __init__(self, theory: Parameters, quorums: Quorums, byzantine: ByzantineSets) -> None:
        self.theory = theory
        self.quorums = quorums
        self.byzantine = byzantine
        self.by_type: dict[types.Type, CountedSets] = {}

    def count(self, members: Members) -> Value:
        """The number of elements of a set. Raises NeedsIntegers."""
        theory = self.theory
        # Only `{}` has no type of elements.
        if isinstance(members.elem, types.Unknown):
            return Numeral(0)
        if not theory.numbers:
            raise NeedsIntegers
        if (values := listed_values(theory, members.elem)) is not None:
            return add_up(theory, values, members.has, lambda _: Numeral(1))
        elem = without_name(members.elem)
        if elem not in self.by_type:
            self.by_type[elem] = CountedSets(self, elem, names.counted(len(self.by_type)))
        return self.by_type[elem].count(members)

    def axioms(self, mentioned: set[str], constants: list[Any]) -> list[Any]:
        """The axioms for a query with these symbols and constants."""
        return [
            axiom
            for sets in self.by_type.values()
            if sets.size.name() in mentioned
            for axiom in sets.axioms(constants)
        ]

    def costly_axioms(self) -> list[Any]:
        return [axiom for sets in self.by_type.values() for axiom in sets.costly_axioms()]


def add_up(
    theory: Parameters,
    values: list[Value],
    selects: Callable[[Value], Formula],
    weight: Callable[[Value], Value],
) -> Value:
    """The sum of the weights of the selected values."""
    terms = [theory.merge(selects(x), weight(x), Numeral(0)) for x in values]
    return reduce(theory.plus, terms, Numeral(0))
