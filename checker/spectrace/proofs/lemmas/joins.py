"""Builds the atoms that say that some key links one or two stored relations.

    a projection   exists d: Doc. has[t][d][w]
    a join         exists n: Node. n in up and b in disk[n]

A lemma needs one if an action forgets the key that has allowed it. There are many, so they are
tried only after a run has failed without them.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations, islice

from spectrace.proofs.lemmas import terms as t
from spectrace.proofs.lemmas.building import has_all
from spectrace.proofs.lemmas.comparisons import Comparisons
from spectrace.proofs.lemmas.terms import Scope, Term, Variable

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
    subsets = (x for n in range(len(scope) + 1) for x in combinations(scope, n))
    tests = [x for subset in subsets for x in builder.list_comparisons((*subset, key), 0)]
    plain = [x for x in tests if x.reads and not (x.cost or x.guards)]
    # `n == owner` would only give the key another name.
    links = [x for x in plain if not (_is_equation(x) and key.last in getattr(x, "args", ()))]
    return links + [builder.test(t.NOT, x) for x in links if x.variables == (key,)]


def _is_equation(atom: Term) -> bool:
    return getattr(atom, "operator", None) is t.EQUAL
