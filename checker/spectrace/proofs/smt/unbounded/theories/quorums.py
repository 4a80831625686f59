"""Encodes quorums without arithmetic, for a proof for any size (`prove --unbounded`).

A *family* is a set of quorums, such as all majorities of `Node`. It is declared with `quorum`, or
stands for a condition such as `2 * len(s) > len(Node)` (thresholds.py). Proofs seldom need to count
members; they need that quorums intersect. So each family is an uninterpreted sort with a membership
relation, and gets axioms such as

    forall q1, q2. exists n. n in q1 and n in q2

An axiom is added if the spec declares it with `meets`, or if a separate query about sizes alone
shows it for all sizes (claims.py). Here that query is: i > N / 2 and j > N / 2 imply i + j > N. In
the same way, three quorums may have a common member, and two may have one that is not Byzantine, if
they overlap in more processes than may be Byzantine.

Invariant: the axioms are true if the sort of each family consists of exactly its quorums. A
solver's sort cannot be empty but a family can, so what is said of its quorums is guarded by
`nonempty`.

A `Formula` has one Z3 term for where it is asserted (`pos`), and one for where it is negated
(`neg`). `every` and `some` are its quantifiers, and `lift` makes one of a plain Z3 term. `Members`
is a set, given by its test `has`. `arithmetic.proves(premises, conclusion)` is the query about
sizes; it is False also if the solver cannot tell, which only costs an axiom.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import combinations_with_replacement
from typing import Any

import z3

from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import ir, types
from spectrace.proofs.smt.unbounded.terms import names
from spectrace.proofs.smt.unbounded.terms.boxes import without_name
from spectrace.proofs.smt.unbounded.terms.formula import (
    TRUE,
    Formula,
    all_of,
    both,
    every,
    fresh_const,
    implies,
    lift,
    negation,
    some,
)
from spectrace.proofs.smt.unbounded.terms.shapes import Members, NotEncodable, Term, Value
from spectrace.proofs.smt.unbounded.theories.byzantine import ByzantineSets
from spectrace.proofs.smt.unbounded.theories.claims import MEMBERS, NotArithmetic, at_size
from spectrace.proofs.smt.unbounded.theories.parameters import Parameters, number_of_values

ONE = z3.Int("one")  # the sizes of two quorums
OTHER = z3.Int("other")


@dataclass(frozen=True, eq=False)
class Family:
    """A set of subsets of a sort or range.

    `total` and `condition` are Z3 terms. For the majorities of `Node`, `total` is the size of
    `Node`, and `condition` is `total < 2 * MEMBERS`, where `MEMBERS` stands for the size of a
    subset.
    """

    name: str
    member: types.Type  # the type of the members: a sort, or a range without its name
    total: Any  # the number of values of `member`
    condition: Any  # on the size `MEMBERS`; None if the family depends on more than sizes
    node: ir.Node  # where the spec has it

    def has_size(self, size: Any) -> list[Any]:
        """The conditions under which the sets of this size are quorums."""
        return [size >= 0, size <= self.total, at_size(self.condition, size)]


class Quorums:
    """The families that a spec declares or its conditions imply, and the axioms about them."""

    def __init__(self, theory: Parameters, byzantine: ByzantineSets) -> None:
        self.theory = theory
        self.byzantine = byzantine
        self.arithmetic = theory.arithmetic
        self.families = {name: self._declared(name) for name in theory.model.quorums}
        self.used: set[str] = set()  # the families that formulas mention; only they get axioms
        self._tested: set[str] = set()  # the families for which `is_within` was asked
        # A cache. `used` and `_tested` only grow, so their sizes serve as its key.
        self._axioms: dict[tuple[int, int], list[Any]] = {}

    def _declared(self, name: str) -> Family:
        """Returns the family of a `quorum` declaration. Its `binder` is the name that its predicate
        has for the set, so `len(binder)` becomes `MEMBERS`."""
        quorum = self.theory.model.quorums[name]
        member = without_name(self.theory.model.types.get(quorum.sort, types.Sort(quorum.sort)))
        total = number_of_values(self.theory, member)
        if total is None:
            hint = f"declare `sort {quorum.sort}`, or a range such as `1..n`"
            raise NotEncodable(f"the number of values of {quorum.sort}", hint, node=quorum)

        def size_of_binder(e: ir.Expr) -> Any:
            match e:
                case ir.Apply(_, "len", (ir.Local(_, quorum.binder),)):
                    return MEMBERS
                case ir.Apply(_, "len", (ir.Apply(op="all", attr=t),)) if without_name(t) == member:
                    return total
            raise NotArithmetic

        condition = total < 2 * MEMBERS if quorum.majority else None
        if quorum.predicate is not None and not quorum.majority:
            try:
                condition = self.arithmetic.term(quorum.predicate, size_of_binder)
            except NotArithmetic:
                condition = None
        return Family(quorum.name, member, total, condition, quorum)

    def adopt(self, family: Family) -> str:
        """Returns the name of a known family with the same quorums, or else adds `family`."""
        possible = [MEMBERS >= 0, family.total >= MEMBERS]
        for known in self.families.values():
            is_comparable = known.member == family.member and known.condition is not None
            if is_comparable and self.arithmetic.proves(
                possible, known.condition == family.condition
            ):
                return known.name
        self.families[family.name] = family
        return family.name

    def sort(self, name: str) -> Any:
        """The sort whose elements are the quorums of a family."""
        self.used.add(name)
        return z3.DeclareSort(names.quorum(name))

    def members(self, name: str, quorum: Any) -> Members:
        """The set of the members of a quorum."""
        theory = self.theory
        member = self.families[name].member
        relation = z3.Function(
            names.inside(name), theory.sort(member), self.sort(name), z3.BoolSort()
        )

        def has(value: Value) -> Any:
            return theory.with_term(value, lambda x: lift(relation(x, quorum)))

        return Members(member, has)

    def nonempty(self, name: str) -> Formula:
        """Does the family have a quorum? The condition of a family may exclude all sets."""
        family = self.families[name]
        if family.condition is not None:
            has_some = z3.Exists([ONE], z3.And(family.has_size(ONE)))
            if self._has_everybody(family) or self.arithmetic.proves([], has_some):
                return TRUE
        return lift(z3.Bool(names.some(name)))

    def contains(self, name: str, candidate: Members) -> Formula:
        """Is the set a quorum of the family?"""
        theory = self.theory
        family = self.families[name]
        quorum = fresh_const(self.sort(name), name)
        members = self.members(name, quorum)
        is_quorum = some([quorum], theory.equal(candidate, members))
        if self.is_upward_closed(family) and without_name(candidate.elem) == family.member:
            # If supersets of quorums are quorums, "is a quorum" and "contains one" are equivalent.
            # Where the test is negated, the second form tells the solver more.
            fits = theory.fits(types.Set(family.member), candidate)
            is_quorum = Formula(is_quorum.pos, both(fits, self.is_within(name, candidate)).neg)
        return both(self.nonempty(name), is_quorum)

    def is_within(self, name: str, candidate: Members) -> Formula:
        """Does the set contain all members of some quorum?"""
        self._tested.add(name)
        quorum = fresh_const(self.sort(name), name)
        is_subset = self.theory.subset(self.members(name, quorum), candidate)
        return both(self.nonempty(name), some([quorum], is_subset))

    # what arithmetic says

    def is_upward_closed(self, family: Family) -> bool:
        """Is every superset of a quorum a quorum?"""
        if family.condition is None:
            return False
        larger = [*family.has_size(ONE), ONE <= OTHER, family.total >= OTHER]
        return self.arithmetic.proves(larger, at_size(family.condition, OTHER))

    def _has_everybody(self, family: Family) -> bool:
        """Is the set of all members a quorum at all sizes?"""
        if family.condition is None:
            return False
        return self.arithmetic.proves([], z3.And(family.has_size(family.total)))

    def share_more_than(self, one: Family, other: Family | None, number: Any) -> bool:
        """Do any two quorums have more than `number` common members at all sizes?

        If `other` is None: does every quorum of `one` have more members than that?
        """
        if one.condition is None or (other is not None and other.condition is None):
            return False
        if other is None:
            return self.arithmetic.proves(one.has_size(ONE), number < ONE)
        sizes = [*one.has_size(ONE), *other.has_size(OTHER)]
        return self.arithmetic.proves(sizes, one.total + number < ONE + OTHER)

    def _has_every_majority(self, family: Family) -> bool:
        is_majority = [family.total < 2 * MEMBERS, family.total >= MEMBERS]
        return self.arithmetic.proves(is_majority, family.condition)

    def _always_meet(self, families: Sequence[Family]) -> bool:
        """Do any quorums, one of each family, have a common member? Fast quorums rely on three."""
        first = families[0]
        if any(family.condition is None or family.member != first.member for family in families):
            return False
        sizes = [z3.Int(f"size {index}") for index in range(len(families))]
        allowed = [z3.And(x.has_size(size)) for x, size in zip(families, sizes, strict=True)]
        # They must meet if together they leave out fewer members than there are.
        left_out = sum(first.total - size for size in sizes)
        return self.arithmetic.proves(allowed, left_out < first.total)

    def _declared_pairs(self) -> list[tuple[str, str]]:
        """The pairs of families that the spec declares to intersect."""
        return [
            (name, other)
            for name, quorum in self.theory.model.quorums.items()
            for other in quorum.meets
            # That two majorities meet needs no declaration.
            if other != name or not quorum.majority
        ]

    # axioms

    def axioms(self) -> list[Any]:
        """What is known of the quorums of the families in use."""
        key = len(self.used), len(self._tested)
        if key not in self._axioms:
            families = [family for name, family in self.families.items() if name in self.used]
            axioms = [axiom for family in families for axiom in self._axioms_of(family)]
            for one, other in combinations_with_replacement(families, 2):
                if one.member == other.member:
                    axioms += self._intersection(one, other)
            for three in combinations_with_replacement(families, 3):
                if self._always_meet(three):
                    axioms.append(self._have_common_member(three))
            self._axioms[key] = [axiom.pos for axiom in axioms]
        return self._axioms[key]

    def _axioms_of(self, family: Family) -> Iterator[Formula]:
        """Yields the axioms about one quorum of a family."""
        theory = self.theory
        quorum = fresh_const(self.sort(family.name))
        members = self.members(family.name, quorum)
        # With `numbers`, ranges are encoded as integers. The relation is then over all integers,
        # but members lie in the range.
        if theory.numbers and isinstance(family.member, types.Int):
            yield every([quorum], theory.fits(types.Set(family.member), members))
        # If the set of all members is a quorum, the solver needs an element that stands for it.
        if family.name in self._tested and self._has_everybody(family):
            yield some([quorum], theory.subset(theory.all_values(family.member), members))
        yield from self._intersection(family, None)

    def _intersection(self, one: Family, other: Family | None) -> Iterator[Formula]:
        """Yields the axiom that two quorums have a common member, if that is declared or proved.

        If the sizes guarantee it, the axiom also says that this member is not Byzantine. If `other`
        is None, it says that every quorum of `one` has such a member.
        """
        families = [one] if other is None else [one, other]
        pair = tuple(family.name for family in families)
        # These are the sets of Byzantine processes whose greatest size (`budget`) is less than the
        # overlap of the quorums. The axiom names only the first: a member outside each of them need
        # not be outside all.
        faulty = [
            byzantine.members
            for byzantine in self.byzantine.among(one.member)
            if self.share_more_than(one, other, byzantine.budget)
        ]
        declared = self._declared_pairs()
        if other is None and not faulty and self.share_more_than(one, one, 0):
            return  # it follows from the axiom for two quorums
        is_declared = pair in declared or pair[::-1] in declared
        if not (faulty or is_declared or self.share_more_than(one, other, 0)):
            return
        yield self._have_common_member(families, *faulty[:1])

    def _have_common_member(self, families: Sequence[Family], *excluded: Members) -> Formula:
        """Returns the formula that any quorums, one of each family, share a member.

        That member is in none of the sets `excluded`.
        """
        member = fresh_const(self.theory.sort(families[0].member))
        quorums = [fresh_const(self.sort(family.name)) for family in families]
        conditions = [
            self.members(family.name, quorum).has(Term(member))
            for family, quorum in zip(families, quorums, strict=True)
        ]
        conditions += [negation(members.has(Term(member))) for members in excluded]
        nonempty = all_of(self.nonempty(family.name) for family in families)
        return implies(nonempty, every(quorums, some([member], all_of(conditions))))

    def meet_outside(self, families: list[Family], few: Members, size: Any) -> Iterator[Formula]:
        """Yields the facts that two quorums meet outside the set `few`, if its `size` is small.

        Two quorums of at least i and j members out of N share at least i + j - N, so the facts are
        conditional on `size < i + j - N`. A spec needs them if it keeps its faulty nodes in a
        variable.
        """
        # Two majorities may share a single member, so only larger quorums leave room for `few`.
        # `least` stands for the size of a family's smallest quorum.
        large = [family for family in families if not self._has_every_majority(family)]
        least = {family: z3.Int(f"{names.quorum(family.name)} least size") for family in large}
        for family in large:
            yield implies(self.nonempty(family.name), lift(z3.And(family.has_size(least[family]))))
        for one, other in combinations_with_replacement(large, 2):
            is_small = lift(size < least[one] + least[other] - one.total)
            yield implies(is_small, self._have_common_member([one, other], few))

    # the report

    def assumptions(self) -> list[str]:
        """Returns a report line for each `meets`: whether it is true at all sizes, or assumed."""
        return [self._describe(*map(self.families.__getitem__, x)) for x in self._declared_pairs()]

    def _describe(self, one: Family, other: Family) -> str:
        if one is other:
            claim = f"every two {one.name} meet"
        else:
            claim = f"every {one.name} and every {other.name} have a member in common"
        if self.share_more_than(one, other, 0):
            return f"{claim}, whatever the sizes"
        assumption = f"assuming the claim that {claim}"
        if one.condition is None or other.condition is None:
            return assumption
        # Look for sizes at which two quorums can be disjoint, to show where the claim is false.
        disjoint = [*one.has_size(ONE), *other.has_size(OTHER), one.total >= ONE + OTHER]
        sizes = self.arithmetic.smallest(disjoint, one.total)
        return f"{assumption} (not at {', '.join(sizes)})" if sizes else assumption
