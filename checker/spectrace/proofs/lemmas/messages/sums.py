"""Finds the *balances* in the samples: relations between sums, such as that no money is lost.

    takings == revenue + sum(m.amount for m in copies(sent Credit))

A *quantity* is a number of the spec, or a count or sum over messages, elements or keys, which may
have a condition. Its values in the samples are a vector. A quantity whose vector is a combination
of simpler ones gives an equation. Inequalities are found by trying the sums of a few quantities.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import reduce
from itertools import combinations, islice, product

import numpy as np

from spectrace.core.interface.spec import types
from spectrace.proofs.lemmas.messages import terms as t
from spectrace.proofs.lemmas.messages.building import TermBuilder, has_all, is_like
from spectrace.proofs.lemmas.messages.tables import Column
from spectrace.proofs.lemmas.messages.terms import Scope, Term

MAX_QUANTITIES = 150
MAX_VALUE = 10_000  # of a quantity, so that floating point is exact enough
MAX_SUMMANDS = 6  # in an equation
MAX_BOUNDED = 12  # quantities of one class, of which up to three are added in an inequality

ListTests = Callable[[Scope], list[Term]]  # returns conditions on the last of some variables


def list_balances(builder: TermBuilder, scope: Scope, list_tests: ListTests) -> Iterator[Term]:
    """Yields atoms that hold in the samples. The scope is empty, or has one key."""
    numbers = [
        x
        for part in dict.fromkeys([scope, ()])
        for x in _list_numbers(builder, part)
        if not x.guards
    ]
    if not numbers:
        return
    table = builder.few_samples.get_table(scope)
    limits = [
        x for x in builder.model.params if any(n.kind and x in n.kind.constants for n in numbers)
    ]
    plain = [*map(builder.read, [*limits, *builder.model.sorts]), *numbers]
    quantities = [*plain, *sorted(_list_sums(builder, scope, list_tests), key=_count_conditions)]
    vectors = {x: table.read_numbers(x) for x in quantities[:MAX_QUANTITIES]}
    vectors = {
        x: vector for x, vector in vectors.items() if 0 < abs(vector).max(initial=0) < MAX_VALUE
    }

    def add(terms: Sequence[Term]) -> Term:
        return reduce(lambda a, b: builder.apply(t.PLUS, (a, b), types.INT, None), terms)

    for left, right in _find_equations(vectors):
        kinds = [x.kind for x in left + right if x.kind and x in numbers]
        if kinds and not _is_case_split(left + right):
            # Sums are hard to prove, and a mere counter seldom needs its equation.
            cost = 0 if any(x.is_summed or x.is_lowered for x in kinds) else 7
            cost += any(builder.read(x) in left + right for x in builder.model.sorts)
            cost += 4 * any(_counts_elements(x) for x in left + right)
            yield builder.test(t.EQUAL, add(left), add(right), cost=cost)
    for limit, parts in _find_bounds(vectors, [x for x in plain if x in vectors]):
        if not _is_case_split(parts):
            yield builder.test(t.LESS, limit, add(parts), cost=1)


def _is_amount(term: Term) -> bool:
    return bool(term.kind and term.kind.is_summed)


def _list_numbers(builder: TermBuilder, scope: Scope) -> Iterator[Term]:
    """Yields the plain terms over the last variable that the spec computes with."""
    for x in builder.get_terms(scope):
        if isinstance(x.type, types.Int) and not x.cost and set(scope[-1:]) <= set(x.variables):
            is_key = isinstance(x, t.Part) and x.variables[0].is_key
            is_length = getattr(x, "operator", None) is t.LENGTH
            if x.kind and (x.kind.is_summed or x.kind.offsets or is_length) and not is_key:
                yield x


def _list_sums(builder: TermBuilder, scope: Scope, list_tests: ListTests) -> Iterator[Term]:
    one = builder.make_constant(types.INT, 1)
    for x in builder.get_terms(scope):
        if isinstance(x.type, types.Set) and not (x.cost or x.guards) and has_all(scope, x):
            yield builder.apply(t.LENGTH, (x,), types.INT, None)
    for bound in builder.bound:
        if bound.message and builder.model.network.kind == "set":
            continue
        inner = *scope, bound
        weights = [x for x in _list_numbers(builder, inner) if _is_amount(x) or bound.is_key]
        tests: list[tuple[Term, ...]] = [(), *((x,) for x in list_tests(inner))]
        if bound.is_key and any(map(_is_amount, weights)):
            tests += [(x,) for x in _list_waits(builder, bound.parts[0])]
        owners: list[tuple[Term, ...]] = [()]
        for key, x in product((x.parts[0] for x in scope), builder.get_terms((bound,))):
            is_own = x.variables and not x.cost and bool(x.reads) >= bound.is_key
            if is_own and x.kind is key.kind and is_like(x, key.type):
                owners.append((builder.test(t.EQUAL, x, key),))
        for weight, owner, test in product([one, *weights], owners, tests):
            parts = weight, *owner, *test
            conditions = dict.fromkeys([*(g for x in parts for g in x.guards), *owner, *test])
            total = builder.count(bound, *conditions, weight=weight)
            if has_all(scope, total) and not (bound.message and any(x.reads for x in parts)):
                yield total
    amounts = [x for x in _list_numbers(builder, scope) if _is_amount(x)]
    for pair in product([one, *amounts], list_tests(scope)):
        if not any(x.guards for x in pair):
            yield builder.apply(t.WHEN, pair, types.INT, pair[0].kind)


def _list_waits(builder: TermBuilder, key: Term) -> Iterator[Term]:
    """Yields conditions such as `sent Reply(true) to key`, under which an amount is under way."""
    for message in (x for x in builder.bound if x.message):
        parts = message.parts.values()
        outcomes = [
            [builder.test(t.EQUAL, x, builder.make_constant(x.type, value))]
            for x in parts
            if isinstance(x.type, types.Bool | types.Enum)
            for value in types.values(x.type)
        ]
        for part, outcome in product(parts, [[], *outcomes]):
            if part.kind is key.kind and is_like(part, key.type):
                count = builder.count(message, builder.test(t.EQUAL, part, key), *outcome)
                yield builder.test(t.SOME, count)


def _is_case_split(summands: Sequence[Term]) -> bool:
    """Would a clause with a premise say the same more plainly?"""
    has_cases = any(getattr(x, "operator", None) is t.WHEN for x in summands)
    return has_cases and not any(isinstance(x, t.Count) for x in summands)


def _counts_elements(quantity: Term) -> bool:
    return isinstance(quantity, t.Count) and not (
        quantity.bound.message or quantity.bound.is_key or quantity.kind
    )


def _count_conditions(quantity: Term) -> int:
    if isinstance(quantity, t.Count):
        return len(quantity.conditions)
    return 2 * (getattr(quantity, "operator", None) is t.WHEN)


def _find_equations(vectors: dict[Term, Column]) -> Iterator[tuple[list[Term], list[Term]]]:
    """Yields the summands of both sides."""
    terms = list(vectors)
    matrix = np.array(list(vectors.values()), float)
    gram = matrix @ matrix.T
    basis: list[int] = []
    signed = product((x for x in reversed(terms) if isinstance(x, t.Count)), (1, -1))
    by_vector = {(sign * vectors[x]).astype(int).tobytes(): (x, sign) for x, sign in signed}

    def shorten(signs: dict[Term, int]) -> dict[Term, int]:
        """Replaces two sums by one, such as "all but the failed" by "the successful"."""
        for a, b in combinations((x for x in signs if isinstance(x, t.Count)), 2):
            both = (signs[a] * vectors[a] + signs[b] * vectors[b]).astype(int)
            other, sign = by_vector.get(both.tobytes(), (a, 0))
            if other not in signs:
                return shorten({x: signs[x] for x in signs if x not in (a, b)} | {other: sign})
        return signs

    for i, term in enumerate(terms):
        if twins := [x for x in terms[:i] if np.array_equal(vectors[x], vectors[term])]:
            yield twins[:1], [term]
            continue
        factors = np.linalg.solve(gram[np.ix_(basis, basis)], gram[basis, i])
        if gram[i, i] - factors @ gram[basis, i] > 1e-3:  # its squared distance from their span
            basis.append(i)
            continue
        signs = {terms[j]: x for j, x in zip(basis, factors.round(3), strict=True) if x}
        if set(signs.values()) <= {1, -1} and len(signs) < 2 * MAX_SUMMANDS:
            signs = shorten(signs | {term: -1})
            left, right = ([x for x in signs if signs[x] == sign] for sign in (1, -1))
            if left and right and len(signs) <= MAX_SUMMANDS:
                yield left, right


def _find_bounds(
    vectors: dict[Term, Column], limits: list[Term]
) -> Iterator[tuple[Term, tuple[Term, ...]]]:
    """Yields the limits with the largest sums that never exceed them."""
    for limit in limits:
        alike = (
            x
            for x in vectors
            if x is not limit and x.kind and x.kind.is_summed
            if x.kind is limit.kind or getattr(limit, "name", None) in x.kind.constants
        )
        smaller = (x for x in alike if (vectors[x] <= vectors[limit]).all())
        candidates = list(islice(smaller, MAX_BOUNDED))
        found = [vectors[x] for x in candidates if x in limits]  # plain comparisons have these
        for parts in (x for size in (3, 2, 1) for x in combinations(candidates, size)):
            total = np.sum([vectors[x] for x in parts], axis=0)
            if (total <= vectors[limit]).all() and not any((total <= x).all() for x in found):
                found.append(total)
                yield limit, parts
