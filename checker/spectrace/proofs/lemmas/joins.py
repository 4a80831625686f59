"""Builds the atoms that say that some key links one or two stored relations.

    a projection   exists d: Doc. has[t][d][w]
    a join         exists n: Node. n in up and b in disk[n]
    a vote         sent Signed(n, m.build, _), as a part of a join or of a quorum

A lemma needs a join if an action forgets the key that has allowed it. There are many, so they are
tried only after a run has failed without them.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations, islice, product

from spectrace.core.interface.spec import types
from spectrace.proofs.lemmas import terms as t
from spectrace.proofs.lemmas.building import can_equal, has_all, is_like
from spectrace.proofs.lemmas.comparisons import Comparisons
from spectrace.proofs.lemmas.terms import Scope, Term, Variable
from spectrace.proofs.lemmas.variables import RECEIVER

MAX_VOTES = 4  # patterns for one kind of message, the most specific first
MAX_FREE = 3  # variables of such an atom
MAX_JOINS = 40  # for one scope, key and number of relations


def list_joins(builder: Comparisons, scope: Scope, relations: int) -> Iterator[Term]:
    if not builder.is_extended or len(scope) > MAX_FREE:
        return
    for key in (x for x in builder.bound_keys if x not in scope):
        groups = combinations(_list_links(builder, scope, key), relations)
        for links in islice((x for x in groups if has_all((*scope, key), *x)), MAX_JOINS):
            yield builder.test(t.SOME, builder.count(key, *links), cost=relations)


def _list_links(builder: Comparisons, scope: Scope, key: Variable) -> list[Term]:
    """Returns the plain conditions on the key's part of the state, such as `b in disk[n]`."""
    subsets = [x for n in range(len(scope) + 1) for x in combinations(scope, n)]
    tests = [x for subset in subsets for x in builder.list_comparisons((*subset, key), 0)]
    plain = [x for x in tests if x.reads and not (x.cost or x.guards)]
    # `n == owner` would only give the key another name.
    links = [x for x in plain if not (_is_equation(x) and key.last in getattr(x, "args", ()))]
    links += [builder.test(t.NOT, x) for x in links if x.variables == (key,)]
    if builder.model.messages:
        links += [x for subset in subsets for x in list_votes(builder, subset, key)]
    return links


def _is_equation(atom: Term) -> bool:
    return getattr(atom, "operator", None) is t.EQUAL


def list_votes(b: Comparisons, scope: Scope, voter: Variable) -> Iterator[Term]:
    """Yields conditions that a message or record has the voter, and terms of the scope."""
    terms = [x for x in b.get_terms(scope) if not (x.cost or x.guards)]
    if not all(x.is_key for x in scope):  # a certificate is about what the message itself says
        terms = [x for x in terms if not x.reads]
    is_kept = b.model.network.kind == "set"
    for vote in (x for x in b.bound if x.is_record or (x.message and is_kept)):
        fields = b.list_fields(vote)
        names = (x for x in fields if x is not vote.parts.get(RECEIVER))  # that is no vote
        for name in (x for x in names if is_like(x, voter.last.type)):
            choices = [[*_match(b, field, terms), None] for field in fields if field is not name]
            patterns = sorted(product(*choices), key=lambda x: x.count(None))
            is_own = b.test(t.EQUAL, name, voter.last)
            counts = (b.count(vote, is_own, *filter(None, x)) for x in patterns)
            complete = (x for x in counts if has_all((*scope, voter), x))
            yield from (b.test(t.SOME, x) for x in islice(complete, MAX_VOTES))


def _match(b: Comparisons, field: Term, terms: list[Term]) -> list[Term]:
    if isinstance(field.type, types.Bool):
        terms = [b.make_constant(types.BOOL, True)]
    elif isinstance(field.type, types.Option):  # it reports a vote, and is none itself
        terms = []
    alike = (x for x in terms if x.kind in (field.kind, None) and can_equal(x.type, field.type))
    return [b.test(t.EQUAL, field, x) for x in islice(alike, MAX_VOTES)]
