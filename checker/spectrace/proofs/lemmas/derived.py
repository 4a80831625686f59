"""Builds atoms with quantifiers from the plain ones, for the lemma search.

An atom is a condition with slots for variables, such as `($0, $1) in votes` (atoms.py). A lemma is
a disjunction of atoms under `forall`, so every other quantifier has to be inside an atom:

    projection   exists r: Round. ($0, r) in votes
    join         the same with two atoms that share the bound variable
    quorum       exists q: Quorum. forall n in q. (n, $0) in votes

What all members of a quorum satisfy may also be a combination of two literals. Such a fact is
usually of use only if it is *stable*: it stays true, or stays false. Of the thousands of
combinations, few are stable without being trivially so. An example is "has voted in round r or has
not left it yet". The sampled steps tell which these are.

Atoms are recognised by their text and their *cost*, a measure of how complex they make a lemma.
`Atom.costs` is a pair that is indexed by the sign: `costs[False]` is for the negated literal, and
`costs[True]` for the positive one. A plain test such as `($0, $1) in votes` costs 2. The `pattern`
with its text has a `cost` on another scale: 1 for such a test, and 0 for a comparison of slots.

An atom refers to others by their indices in `atoms`. A `Literal` is such an index, the variable
that fills each slot, and a sign: `(7, (1, 0), False)` is the negation of atom 7 with its slots
swapped. Variables are numbered, and `types` gives the type of each. A *family* is the set of the
quorums of one sort. Truth tables are `Sliced`: each word has a bit for each of 64 states, so `&`,
`|` and `~` work on all states at once.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import combinations, permutations, product

import numpy as np

from spectrace.proofs.lemmas.atoms import Atom, Expression, Family, Literal, Quantified
from spectrace.proofs.lemmas.circuit import Sliced
from spectrace.proofs.lemmas.instances import SmallInstance, Table
from spectrace.proofs.lemmas.patterns import ANY_INT, is_element
from spectrace.proofs.lemmas.walks import Sample

MAX_STEPS = 8192  # sampled steps in which stability is tested
MIXED_STATES = 1024  # states in which atoms are compared
MAX_BODY_SLOTS = 4
MAX_PAIRS = 40  # stable conditions with two literals, for each quorum family
MAX_JOINS = 150
QUORUM_COST = 2  # in addition to that of the condition


def find_distinct(atoms: Sequence[Atom], small: SmallInstance, sample: Sample) -> list[int]:
    """Returns the indices of the atoms to keep.

    It drops the phrases (atoms taken from the spec's text) that are constant, or that repeat
    another atom up to negation and the order of slots. Atoms are compared in states whose variables
    come from different samples, since two that agree in all reachable states may still both be
    needed.
    """
    random = np.random.default_rng(0)
    # A state is a row of bits, in which each variable has a span of columns.
    mixed = np.empty((MIXED_STATES, sample.states.shape[1]), np.uint8)
    for span in small.template.pre.spans.values():
        chosen = random.integers(len(sample.states), size=MIXED_STATES)
        mixed[:, span.start : span.stop] = sample.states[chosen, span.start : span.stop]
    table = small.tabulate(mixed)

    seen: set[tuple[tuple[str, ...], bytes]] = set()
    kept = []
    # The phrases come last, so that a generated atom is preferred to a phrase that repeats it.
    for i in sorted(range(len(atoms)), key=lambda i: atoms[i].is_phrase):
        truth = _truth(table, small, atoms, i)
        forms = {
            (tuple(atoms[i].types[slot] for slot in order), signed.transpose(*order, -1).tobytes())
            for order in permutations(range(len(atoms[i].types)))
            for signed in (truth, ~truth)
        }
        if not atoms[i].is_phrase or (truth.any() and (~truth).any() and seen.isdisjoint(forms)):
            kept.append(i)
        seen |= forms
    return sorted(kept)


def _truth(table: Table, small: SmallInstance, atoms: Sequence[Atom], index: int) -> Sliced:
    """Returns the truth of one atom, with an axis for each slot and a last one for the states."""
    shape = [len(small.domains[kind]) for kind in atoms[index].types]
    rows = table.truth[table.offsets[index] : table.offsets[index + 1]]
    return rows.reshape(*shape, rows.shape[1])


# exists


def _is_relation(atom: Atom) -> bool:
    """Is the atom a generated test for membership, or a cell of a map of Booleans?

    These look like `($0, $1) in votes` and `voted[$0]`. An atom with a `guard`, a condition without
    which it is undefined, does not count.
    """
    if not isinstance(atom.meaning, Expression) or atom.meaning.pattern.cost != 1:
        return False
    text = atom.meaning.pattern.text
    if atom.meaning.pattern.guard or text.startswith("len(") or " for " in text:
        return False
    return " in " in text or (text.endswith("]") and " " not in text)


def _is_record(atom: Atom) -> bool:
    """Does the atom equate a term with a record, as in `x == R($0, $1)`?

    In such a test, `_` cannot leave a field open, so that takes an `exists`.
    """
    if not isinstance(atom.meaning, Expression) or atom.is_phrase or atom.meaning.pattern.guard:
        return False
    text = atom.meaning.pattern.text
    return atom.meaning.pattern.cost == 1 and " == " in text and text.endswith(")")


def project(atoms: Sequence[Atom]) -> list[Atom]:
    """Returns atoms that bind some slots of a relation or record with `exists`.

    A negated `exists` is only a `forall`, so it costs as much as a plain test, and a positive one
    costs more. An atom with a single slot is left out: for a set, the result would repeat
    `s == {}`.
    """
    return [
        _exists(atom.types, bound, [(i, tuple(range(len(atom.types))), True)], (2, 3))
        for i, atom in enumerate(atoms)
        if _is_relation(atom) or _is_record(atom)
        for count in range(1, len(atom.types) + 1)
        for bound in combinations(range(len(atom.types)), count)
        if (count < len(atom.types) or count > 1) and _can_bind(atom.types, bound)
    ]


def project_quorums(atoms: Sequence[Atom], first: int) -> list[Atom]:
    """Returns atoms that bind one slot of a quorum atom with `exists`.

    An example is "chosen in some round", which a spec needs if a decision forgets its round.

    first: the index of the first atom to look at.
    """
    return [
        _exists(atom.types, (slot,), [(i, tuple(range(len(atom.types))), True)], atom.costs)
        for i, atom in enumerate(atoms[first:], first)
        if len(atom.types) > 1 and _is_quorum_of_plain_atom(atom, atoms)
        for slot in range(len(atom.types))
        if _can_bind(atom.types, [slot])
    ]


def _can_bind(types: Sequence[str], bound: Sequence[int]) -> bool:
    """May `exists` bind these slots? Not those for an `int`, or for a stored set's elements."""
    return all(types[slot] != ANY_INT and not is_element(types[slot]) for slot in bound)


def _is_quorum_of_plain_atom(atom: Atom, atoms: Sequence[Atom]) -> bool:
    """Does the atom say that all members of a quorum satisfy one plain, positive literal?"""
    meaning = atom.meaning
    if not isinstance(meaning, Quantified) or not meaning.family or len(meaning.literals) > 1:
        return False
    inner, _, sign = meaning.literals[0]
    return sign and isinstance(atoms[inner].meaning, Expression) and atoms[inner].costs[True] <= 2


def join(atoms: Sequence[Atom]) -> list[Atom]:
    """Returns atoms that say that some value makes two plain atoms true at once.

    One slot of the first atom is shared with one of the second, and is bound. The other slots stay
    free. `$0 == $1` is not joined, since that would only rename a slot.
    """
    joins = []
    plain = [
        (i, atom)
        for i, atom in enumerate(atoms)
        if isinstance(atom.meaning, Expression) and atom.costs[True] <= 2
    ]
    for (i, first), (j, second) in combinations(plain, 2):
        count = len(first.types)
        if count + len(second.types) - 2 > MAX_BODY_SLOTS or second.compares_slots:
            continue
        for shared, slot in product(range(count), range(len(second.types))):
            if first.types[shared] != second.types[slot] or _is_equality(first):
                continue
            if not _can_bind(first.types, [shared]):
                continue
            # The first atom has the variables below `count`, and the second gets the next ones.
            others = iter(range(count, count + len(second.types)))
            variables = tuple(
                shared if k == slot else next(others) for k in range(len(second.types))
            )
            types = (*first.types, *second.types[:slot], *second.types[slot + 1 :])
            literals = [(i, tuple(range(count)), True), (j, variables, True)]
            joins.append(_exists(types, (shared,), literals, (5, 5)))
    return sorted(joins, key=lambda atom: len(atom.types))[:MAX_JOINS]


def _is_equality(atom: Atom) -> bool:
    return isinstance(atom.meaning, Expression) and atom.meaning.pattern.text == "$0 == $1"


def _exists(
    types: Sequence[str], bound: Sequence[int], literals: Sequence[Literal], costs: tuple[int, int]
) -> Atom:
    """Returns the atom `exists bound. literals`, whose slots are the other variables.

    types: the type of each variable of the literals.
    bound: the numbers of the variables to bind.
    """
    free, renumbered = _bind_last(types, bound, literals)
    bound_types = tuple(types[v] for v in bound)
    # In a lemma, the slots are under `forall`. An `exists` over the type of one of them makes the
    # positive literal *cyclic*, which is hard for the solver, and is tried last (polarity.py).
    is_cyclic = not set(free).isdisjoint(bound_types)
    return Atom(free, Quantified(bound_types, renumbered), costs, (False, is_cyclic))


def _bind_last(
    types: Sequence[str], bound: Sequence[int], literals: Sequence[Literal]
) -> tuple[tuple[str, ...], tuple[Literal, ...]]:
    """The types of the free variables, and the literals with the bound variables numbered last."""
    free = [v for v in range(len(types)) if v not in bound]
    order = [*free, *bound]
    renumbered = tuple(
        (atom, tuple(map(order.index, variables)), sign) for atom, variables, sign in literals
    )
    return tuple(types[v] for v in free), renumbered


# quorums


class _Condition:
    """The truth of a condition before and after each sampled step."""

    def __init__(self, before: Sliced, after: Sliced) -> None:
        self.before = before
        self.after = after
        # Whether some step makes it true, and whether some step makes it false.
        self.rises = bool((after & ~before).any())
        self.falls = bool((before & ~after).any())

    @property
    def is_stable(self) -> bool:
        """Does the condition change, but only in one direction?"""
        return self.rises != self.falls

    def negate(self) -> _Condition:
        return _Condition(~self.before, ~self.after)


def _is_elaborate(atom: Atom) -> bool:
    """Does the atom cost more than a plain test, or have a slot that `exists` cannot bind?"""
    return atom.costs[False] > 2 or any(x == ANY_INT or is_element(x) for x in atom.types)


class QuorumAtoms:
    """Builds the atoms `exists q: Family. forall n in q. …`.

    is_crowded: there are too many atoms to try all pairs, so only the plainest are used.
    """

    def __init__(
        self, atoms: Sequence[Atom], small: SmallInstance, sample: Sample, is_crowded: bool = False
    ) -> None:
        self.atoms = atoms
        steps = np.random.default_rng(0).permutation(len(sample.states))[:MAX_STEPS]
        before = small.tabulate(sample.states[sample.parents[steps]])
        after = small.tabulate(sample.states[steps])
        self.conditions = {
            i: _Condition(_truth(before, small, atoms, i), _truth(after, small, atoms, i))
            for i, atom in enumerate(atoms)
            if not atom.compares_slots
            and 0 < len(atom.types) <= MAX_BODY_SLOTS
            and not (is_crowded and _is_elaborate(atom))
        }

    def build(self, families: Sequence[Family]) -> list[Atom]:
        built: list[Atom] = []
        for family in families:
            built += self._singles(family)
            # Each condition gives two atoms: the disjunction, and its negation.
            built += sorted(self._pairs(family), key=lambda atom: atom.costs)[: 2 * MAX_PAIRS]
        return built

    def _singles(self, family: Family) -> Iterator[Atom]:
        """Yields a quorum atom for each atom about a member, and for each stable one negated."""
        for i, condition in self.conditions.items():
            types = self.atoms[i].types
            for member in (slot for slot, kind in enumerate(types) if kind == family.sort):
                for sign in (True, False) if condition.is_stable else (True,):
                    literal = (i, tuple(range(len(types))), sign)
                    yield self._atom(family, types, member, [literal], True)

    def _pairs(self, family: Family) -> Iterator[Atom]:
        """Yields quorum atoms for the stable disjunctions of two literals, and for their negations.

        The variables are the slots of the first atom. The second one takes some of these.
        """
        seen = {
            signed.tobytes()
            for condition in self.conditions.values()
            for signed in (condition.after, ~condition.after)
        }
        for i, j in product(self.conditions, repeat=2):
            types = self.atoms[i].types
            inner = self.atoms[j].types
            # Each pair is tried in one order only, with the atom that has more slots first.
            if family.sort not in inner or (len(inner), j) > (len(types), i):
                continue
            for variables in permutations(range(len(types)), len(inner)):
                if tuple(types[v] for v in variables) != inner:
                    continue
                for signs in self._stable_signs(i, j, variables, seen):
                    literals = [(i, tuple(range(len(types))), signs[0]), (j, variables, signs[1])]
                    negated = [(atom, slots, not sign) for atom, slots, sign in literals]
                    for member in (v for v in variables if types[v] == family.sort):
                        # All members satisfy `A or B`; or all satisfy `not A and not B`.
                        yield self._atom(family, types, member, literals, False)
                        yield self._atom(family, types, member, negated, True)

    def _stable_signs(
        self, outer: int, inner: int, variables: tuple[int, ...], seen: set[bytes]
    ) -> Iterator[tuple[bool, bool]]:
        """Yields the polarities in which a disjunction of two atoms is more stable than its parts.

        variables: the slots of `outer` that fill those of `inner`.
        seen: the truth tables of the conditions so far, which are not repeated.
        """
        first = self.conditions[outer]
        # Give the table of the inner atom the axes of the outer one.
        grid = np.indices(first.before.shape[:-1], sparse=True)
        index = tuple(grid[v] for v in variables)
        second = _Condition(
            self.conditions[inner].before[index], self.conditions[inner].after[index]
        )
        for (one_sign, one), (other_sign, other) in product(
            [(True, first), (False, first.negate())], [(True, second), (False, second.negate())]
        ):
            # If both literals change only in the same direction, the result is trivially stable.
            if not ((one.rises or other.rises) and (one.falls or other.falls)):
                continue
            either = _Condition(one.before | other.before, one.after | other.after)
            # Neither literal implies the other in the samples.
            needs_both = (one.after & ~other.after).any() and (other.after & ~one.after).any()
            if either.is_stable and needs_both and either.after.tobytes() not in seen:
                seen.add(either.after.tobytes())
                yield one_sign, other_sign

    def _atom(
        self,
        family: Family,
        types: Sequence[str],
        member: int,
        literals: Sequence[Literal],
        conjunctive: bool,
    ) -> Atom:
        """Returns the atom that all members of some quorum satisfy the literals.

        types: those of the variables in the literals, of which `member` ranges over the quorum.
        conjunctive: whether a member must satisfy all literals, or only one.
        """
        free, renumbered = _bind_last(types, (member,), literals)
        cost = QUORUM_COST + max(self.atoms[atom].costs[False] for atom, _, _ in literals)
        meaning = Quantified((family.sort,), renumbered, conjunctive, family)
        return Atom(free, meaning, (cost, cost))
