"""Finds the *balances* in the samples: relations between sums, such as that no money is lost.

    takings == revenue + sum(m.amount for m in copies(sent Credit))

The values of a quantity (quantities.py) in the samples are a vector, and linear.py relates these.
Relations that hold only in some phase, such as before a decision, are atoms too: the search adds
the premise.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from functools import reduce
from itertools import combinations, islice, product

import numpy as np

from spectrace.core.interface.spec import types
from spectrace.proofs.lemmas import terms as t
from spectrace.proofs.lemmas.building import has_all
from spectrace.proofs.lemmas.comparisons import Comparisons
from spectrace.proofs.lemmas.linear import (
    MAX_BOUNDED,
    MAX_FALLING,
    Factors,
    find_bounded_sums,
    find_equations,
    find_falling_sums,
)
from spectrace.proofs.lemmas.quantities import (
    count_conditions,
    counts_distinct,
    counts_elements,
    is_amount,
    is_case_split,
    is_conditional,
    is_length,
    is_negated,
    list_numbers,
    list_sums,
)
from spectrace.proofs.lemmas.tables import Column
from spectrace.proofs.lemmas.terms import Scope, Term

MAX_QUANTITIES = 150  # the simplest; the work grows with their square
MAX_VALUE = 10_000  # of a quantity, so that floating point is exact enough
MAX_AMOUNTS = 3  # in a sum that stays below a limit
MAX_LEAKS = 8  # sums that only fall, in one scope
MAX_PHASES = 8  # conditions under which further equations are looked for
# Sums are hard to prove, so a balance is cheap only where the spec itself adds or takes away.
COUNTER_COST = 7  # for numbers that only grow, as versions do
SIZE_COST = 2  # instead, if the spec compares such a number with the size of something
ELEMENTS_COST = 4  # for counting the items of a collection, which needs induction over it
INDIRECT_COST = 9  # for counts that say "at most one" or "none twice" in a hard way
PHASE_COST = 1  # for holding only in some phase
AMOUNTS_COST = 1  # of an inequality between amounts
LEAK_COST = 2  # of one with a fixed limit, which every sampled step preserves by itself
SLACK_COST = 5  # of one between counters, since many of these hold by chance


def has_balances(builder: Comparisons, scope: Scope) -> bool:
    if not all(x.is_key for x in scope):
        return builder.is_extended and len(scope) == 1
    return len(scope) <= 1 or any(has_all(scope, x) for x in list_numbers(builder, scope))


class Balances:
    """The relations in a scope. They have sums only if that is empty, or has one key."""

    def __init__(self, builder: Comparisons, scope: Scope) -> None:
        self.builder = builder
        self.scope = scope
        self.table = builder.few_samples.get_table(scope)
        parts = (scope[:n] for n in range(len(scope), -1, -1))
        numbers = (x for part in parts for x in list_numbers(builder, part))
        self.numbers = [x for x in numbers if builder.is_extended or not x.guards]
        self.phases = [x for x in builder.get_tests(scope) if not x.guards][:MAX_PHASES]
        if builder.is_extended:  # 0 may mean that a timer is off, or that a slot is empty
            zero = builder.make_constant(types.INT, 0)
            tests = product((t.LESS, t.EQUAL), self.numbers[:MAX_PHASES])
            self.phases += [builder.test(operator, zero, x) for operator, x in tests]
        self.literals = {
            x for n in self.numbers if n.kind for x in n.kind.constants | n.kind.offsets
        }
        limits = [x for x in builder.model.params if x in self.literals]
        self.sorts = list(map(builder.read, builder.model.sorts))
        self.one = builder.make_constant(types.INT, 1)
        self.plain = [self.one, *map(builder.read, limits), *self.sorts, *self.numbers]
        has_sums = self.numbers and len(scope) <= 1 and all(x.is_key for x in scope)
        sums = list_sums(builder, scope) if has_sums else ()
        self.vectors: dict[Term, Column] = {}
        for x in [*self.plain, *sorted(sums, key=count_conditions)][:MAX_QUANTITIES]:
            if 0 < abs(vector := self.table.read_numbers(x)).max(initial=0) < MAX_VALUE:
                self.vectors[x] = vector

    def list_atoms(self) -> Iterator[Term]:
        if not self.numbers:
            return
        yield from self._list_equations(self.vectors, 0)
        for phase in self.phases:
            rows = self.table.evaluate(phase) == 1
            part = {x: v[rows] for x, v in self.vectors.items() if count_conditions(x) <= 1}
            varying = {x: v for x, v in part.items() if x is self.one or len(np.unique(v)) > 1}
            yield from self._list_equations(varying, PHASE_COST) if rows.any() else ()
        yield from self._list_bounds()
        yield from islice(self._list_leaks(), MAX_LEAKS)
        yield from self._list_congruences()

    def _list_equations(self, vectors: dict[Term, Column], cost: int) -> Iterator[Term]:
        allowed = {1, *self.literals} if cost else {1, 2, *self.literals}  # a step may serve a pair
        for factors in find_equations(vectors):
            sizes = {abs(n) for x, n in factors.items() if x is not self.one}
            has_number = any(x in self.numbers and not (cost and is_length(x)) for x in factors)
            is_new = not cost or np.any(sum(n * self.vectors[x] for x, n in factors.items()))
            if has_number and is_new and sizes <= allowed and not is_case_split(factors):
                factors = self._merge_phases(factors)
                # In one phase, several counts of processes only say "at most one" in a hard way.
                if cost and sum(isinstance(x, t.Count) and x.bound.is_key for x in factors) > 1:
                    continue
                left, right = (
                    self._add([self._scale(x, abs(n)) for x, n in factors.items() if n * side > 0])
                    for side in (1, -1)
                )
                yield self.builder.test(t.EQUAL, left, right, cost=cost + self._price(factors))

    def _merge_phases(self, factors: Factors) -> Factors:
        """Makes one count for `phase[n] in {a, b}` out of two, since that is easier to prove."""
        groups: dict[tuple[object, ...], dict[str, t.Count]] = defaultdict(dict)
        for x in (x for x in factors if isinstance(x, t.Count) and x.conditions):
            if test := t.split_enum_test(x.conditions[-1]):
                groups[test[0], x.weight, x.conditions[:-1], factors[x]][test[1]] = x
        for (phase, *_), counts in groups.items():
            first, *others = counts.values()
            if others and isinstance(phase, Term):
                conditions = *first.conditions[:-1], self.builder.test_members(phase, list(counts))
                merged = self.builder.count(first.bound, *conditions, weight=first.weight)
                factors = {
                    merged if x is first else x: n for x, n in factors.items() if x not in others
                }
        return factors

    def _price(self, summands: Collection[Term]) -> int:
        numbers = [x for x in summands if x in self.numbers]
        cost = COUNTER_COST
        if any(x.kind and (x.kind.is_summed or x.kind.is_lowered) for x in numbers):
            cost = 0
        elif any(x.kind and x.kind.is_size and not is_length(x) for x in numbers):
            cost = SIZE_COST
        if any(x in self.sorts for x in summands):
            cost += INDIRECT_COST if any(map(is_conditional, summands)) else 1
        cost += max(0, sum(isinstance(x, t.Count) and not x.kind for x in summands) - 1)
        if not any(isinstance(x, t.Count) for x in summands):
            cost += sum(map(is_conditional, summands))
        cost += INDIRECT_COST * any(map(counts_distinct, summands))
        return cost + ELEMENTS_COST * any(map(counts_elements, summands))

    def _list_bounds(self) -> Iterator[Term]:
        """Yields that a sum exceeds a limit, which never happens in the samples."""
        vectors, test = self.vectors, self.builder.test
        limits = [x for x in self.plain[1:] if x in vectors]
        for limit in limits:
            name = getattr(limit, "name", None)
            amounts = (x for x in vectors if x is not limit and is_amount(x))
            alike = [
                x for x in amounts if x.kind and (x.kind is limit.kind or name in x.kind.constants)
            ]
            most = MAX_AMOUNTS
            if self.builder.is_extended and name in self.literals and not alike:  # a daily quota
                alike, most = self._list_distinct(), MAX_FALLING
            for parts in find_bounded_sums(vectors, limit, alike, limits, most):
                if not is_case_split(parts):
                    yield test(t.LESS, limit, self._add(parts), cost=AMOUNTS_COST)
        # What is left of a stock, plus what was taken from it, is at most what it has been given.
        stocks = [x for x in limits if x.kind and x.kind.is_lowered]
        taken = [x for x in vectors if x.reads and not is_case_split([x])][:MAX_BOUNDED]
        given = [*combinations(limits, 1), *(x for x in combinations(limits, 2) if not x[0].reads)]
        for stock, part, whole in product(stocks, taken, given):
            if len({stock, part, *whole}) == 2 + len(whole):
                slack = sum(vectors[x] for x in whole) - vectors[stock] - vectors[part]
                is_tight = ((slack == 0) & (vectors[part] > 1) & (vectors[stock] > 0)).any()
                if is_tight and slack.min() == 0 < slack.max():
                    yield test(t.LESS, self._add(whole), self._add([stock, part]), cost=SLACK_COST)

    def _list_leaks(self) -> Iterator[Term]:
        """Yields that a sum exceeds its first value, although steps only move or lose its parts.

        An example is `window < credit + len(sent Job) + backlog`, if jobs can get lost.
        """
        vectors = self.vectors
        earlier = self.builder.earlier_samples.get_table(self.scope)
        changes = {x: vectors[x] - earlier.read_numbers(x) for x in self._list_distinct()}
        if not changes:
            return
        # Only the spec's own numbers: many counts of processes stay below the size of their sort.
        literals = sorted((self.literals | {1}) - {0}, key=str)
        constants = [self.builder.make_constant(types.INT, x) for x in literals]
        found: dict[tuple[Term, ...], list[set[Term]]] = defaultdict(list)
        for (parts, source), start in product(find_falling_sums(changes), [(), *zip(constants)]):
            whole = *start, *source
            if not whole or any(x.issuperset(parts) for x in found[whole]):
                continue
            slack = self._measure(whole) - self._measure(parts)
            if slack.min() == 0 and all(vectors[x][slack == 0].any() for x in parts):
                found[whole].append(set(parts))
                if slack.any() and not set(parts).isdisjoint(self.numbers):
                    merged = self._merge_phases(dict.fromkeys(parts, 1))
                    sides = self._add(whole), self._add(list(merged))
                    yield self.builder.test(
                        t.LESS, *sides, cost=COUNTER_COST if source else LEAK_COST
                    )

    def _list_distinct(self) -> list[Term]:
        """Returns the simplest quantities that can hold a part of something, without twins."""
        distinct: dict[bytes, Term] = {}
        for x, vector in self.vectors.items():
            if x.reads - {t.INSTANCE} and not (x.guards or is_negated(x)):
                distinct.setdefault(vector.tobytes(), x)
        return list(distinct.values())[:MAX_BOUNDED]

    def _measure(self, summands: Sequence[Term]) -> Column:
        return reduce(np.add, map(self.table.read_numbers, summands))

    def _list_congruences(self) -> Iterator[Term]:
        """Yields equations that wrap around, as in `(head + used) % size == tail`."""
        b = self.builder
        for total in (x for x in self.numbers if x in self.vectors):
            moduli = sorted(total.kind.moduli, key=str) if total.kind else ()
            others = [x for x in self.numbers if x is not total]
            for modulus, parts in product(moduli, [*zip(others), *combinations(others, 2)]):
                args = self._add(parts), b.make_constant(types.INT, modulus)
                atom = b.test(t.EQUAL, b.apply(t.REMAINDER_OF_SUM, args, types.INT, None), total)
                if (self.table.evaluate(atom) == 1).all():
                    yield atom

    def _scale(self, quantity: Term, factor: int) -> Term:
        number = self.builder.make_constant(types.INT, factor)
        if quantity is self.one or factor == 1:
            return number if quantity is self.one else quantity
        return self.builder.apply(t.TIMES, (number, quantity), types.INT, None)

    def _add(self, terms: Sequence[Term]) -> Term:
        return reduce(lambda a, b: self.builder.apply(t.PLUS, (a, b), types.INT, None), terms)
