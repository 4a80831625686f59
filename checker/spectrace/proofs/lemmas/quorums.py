"""Builds the atoms that say that all members of some quorum have done something.

    exists q: Quorum. forall a in q. sent Accepted(a, m.bal, m.val)
    exists q: Quorum. forall a in q. sent Accepted(a, m.bal, m.val) or promised[a] <= m.bal

The second says that a proposal is still *choosable* (Padon et al., "Paxos Made EPR", 2017). There
are thousands of such disjunctions, and the sampled steps tell which matter: the first half only
ever becomes true, the second only false, and the whole never becomes true again.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cache
from itertools import combinations, islice, product

from spectrace.core.interface.spec import Instance, types
from spectrace.proofs.lemmas import terms as t
from spectrace.proofs.lemmas.building import has_all
from spectrace.proofs.lemmas.comparisons import Comparisons
from spectrace.proofs.lemmas.families import list_families
from spectrace.proofs.lemmas.joins import list_joins, list_votes
from spectrace.proofs.lemmas.patterns import slot_text, type_check
from spectrace.proofs.lemmas.phrases import compile_phrase
from spectrace.proofs.lemmas.terms import Scope, Term, Variable

QUORUM_COST = 2  # as much as a further literal, for its quantifiers
MAX_TEST_COST = 1  # of a condition on a voter, since pairs of these are tried
MAX_DISJUNCTIONS = 6  # in one scope; further ones mostly say the same with other words

Rows = tuple[int, int]  # in which a literal holds before and after a step, as bit sets


class _Choosable(t.Either):
    """A voter has voted, or still can."""


class QuorumAtoms:
    def __init__(self, builder: Comparisons, instances: Sequence[Instance]) -> None:
        self.builder = builder
        sorts = list_families(builder.model)
        self.families = [
            (compile_phrase(test, instances)[0], voter)
            for test in type_check(builder.model, list(sorts))
            for voter in builder.bound
            if voter.is_key and slot_text(voter.last.type) == sorts[test.pattern]
        ]
        self._get_tests = cache(self._list_tests)
        self.forget_atoms()

    def forget_atoms(self) -> None:
        self.get_atoms = cache(lambda scope: list(self._list_atoms(scope)))
        self._get_conditions = cache(self._list_conditions)

    def _list_atoms(self, scope: Scope) -> Iterator[Term]:
        if len(scope) > (2 if all(x.is_key for x in scope) else 1):
            return
        instance = self.builder.read(t.INSTANCE)
        for operator, voter in self.families:
            for test in self._get_conditions(scope, voter):
                head = types.Set(voter.last.type), None, QUORUM_COST, scope, test.reads, ()
                yield self.builder.test(operator, t.Members(*head, voter, (test,), None), instance)

    def _list_tests(self, scope: Scope, voter: Variable) -> list[Term]:
        tests = self.builder.list_comparisons((*scope, voter), MAX_TEST_COST)
        return [x for x in tests if x.reads and x.cost <= MAX_TEST_COST and _is_about(x, voter)]

    def _list_conditions(self, scope: Scope, voter: Variable) -> list[Term]:
        """Returns conditions on a voter that have all variables of the scope."""
        inner = *scope, voter
        subsets = (x for n in range(len(scope) + 1) for x in combinations(scope, n))
        tests = [x for subset in subsets for x in self._get_tests(subset, voter)]
        tests.sort(key=lambda x: (x.cost, len(x.guards)))
        votes = [*list_votes(self.builder, scope, voter), *list_joins(self.builder, inner, 1)]
        tests += votes
        now = self.builder.few_samples.get_table(inner)
        earlier = self.builder.earlier_samples.get_table(inner)
        everywhere = (1 << len(now.states)) - 1
        # Of the literals with the same rows, the simplest is kept.
        literals: dict[Rows, tuple[Term, bool]] = {}
        for x, sign in product(tests, (True, False)):
            flip = 0 if sign else everywhere
            literals.setdefault((earlier.test(x) ^ flip, now.test(x) ^ flip), (x, sign))
        rising = [x for x in literals if x[0] != x[1] and not x[0] & ~x[1]]
        rising = [x for x in rising if literals[x][1] or literals[x][0] not in votes]
        falling = [x for x in literals if x[0] != x[1] and not x[1] & ~x[0]]
        singles = [
            x if sign else _join(inner, (x, sign))
            for rows, (x, sign) in literals.items()
            if has_all(inner, x) and (rows in rising or (_is_plain(x, sign) and x not in votes))
        ]
        if self.builder.is_extended:
            singles += _list_rare(inner, literals)
        pairs: dict[Term, Term] = {}
        # The rarest disjunction says most about which votes can still be cast.
        for done, possible in sorted(product(rising, falling), key=_count_rows):
            before, after = done[0] | possible[0], done[1] | possible[1]
            is_new = before != after and after not in (done[1], possible[1])
            vote, sign = literals[done]
            is_vote = sign and getattr(vote, "operator", None) in (t.SOME, t.MEMBER, t.INDEX)
            if is_vote and is_new and not after & ~before and has_all(inner, vote):
                pairs.setdefault(
                    vote, _join(inner, literals[done], literals[possible], kind=_Choosable)
                )
        return [*singles, *islice(pairs.values(), MAX_DISJUNCTIONS)]


def _list_rare(scope: Scope, literals: dict[Rows, tuple[Term, bool]]) -> Iterator[Term]:
    """Yields what no quorum may satisfy, as `version[n] < stable`, and `k in cache[n] or …`."""
    plain = {rows: x for rows, x in literals.items() if has_all(scope, x[0]) and _is_plain(*x)}
    yield from (_join(scope, (atom, not sign)) for atom, sign in plain.values())
    for a, b in combinations(plain, 2):
        before, after = a[0] | b[0], a[1] | b[1]
        if before != after and not before & ~after and after not in (a[1], b[1]):
            yield _join(scope, plain[a], plain[b])


def _count_rows(pair: tuple[Rows, Rows]) -> int:
    return (pair[0][1] | pair[1][1]).bit_count()


def _is_plain(atom: Term, sign: bool) -> bool:
    """Can all members be expected to satisfy it, although it may become false again?"""
    operator = getattr(atom, "operator", None)
    is_lower_bound = not sign if operator in (t.LESS, t.LESS_OR_NONE) else sign
    return not (atom.cost or atom.guards) and (is_lower_bound or operator in (t.INDEX, t.PRESENT))


def _is_about(atom: Term, voter: Variable) -> bool:
    """Does it speak of more than the voter's name, and not of the state of a message's sender?"""
    operands = getattr(atom, "args", ())
    if getattr(atom, "operator", None) is t.EQUAL and voter.last in operands:
        return False
    others = (x for x in operands if x.reads and voter not in x.variables)
    return all(variable.is_key for x in others for variable in x.variables)


def _join(scope: Scope, *literals: tuple[Term, bool], kind: type[t.Either] = t.Either) -> Term:
    atoms, signs = zip(*literals, strict=True)
    reads = frozenset[str]().union(*(x.reads for x in atoms))
    return kind(types.BOOL, None, 0, scope, reads, (), atoms, signs)


def is_choosable(atom: Term) -> bool:
    return any(isinstance(x, _Choosable) for x in t.walk([atom]))
