"""Builds the atoms that test one term, or compare two of the same class (flows.py).

With a message `m`, these may be `m.ok`, `m.who in holders` and `m.token < issued`. A clause can
negate an atom, so there is no `>=` or `!=`. The plainest atoms cost nothing, and a constant or a
further operator adds 1. The costs below are for what often holds in samples but seldom matters.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import chain, combinations, islice, product

from spectrace.core.interface.spec import types
from spectrace.proofs.lemmas import terms as t
from spectrace.proofs.lemmas.building import (
    MAX_TERM_COST,
    TermBuilder,
    can_equal,
    has_all,
    is_like,
    is_number,
)
from spectrace.proofs.lemmas.flows import ITEM, ValueClass
from spectrace.proofs.lemmas.patterns import is_unbounded
from spectrace.proofs.lemmas.terms import Application, Term, Variable

UNUSUAL_COST = 2  # for a literal number, equal collections, or a gap of more than one
SAME_PHASE_COST = 3  # for two processes in the same phase, since a lemma should name the phase
SUM_COST = 3  # for adding two numbers; the sums that hold everywhere come cheaper from sums.py
ACCIDENT_COST = 4  # for the end of a range or the order of names, which small instances overrate
MAX_CONSTRUCTED = 20  # records of given terms; four terms in two fields still get all of theirs
UNLIKE_COST = 4  # of an equation between numbers that never meet in the spec

ORDERED = types.Record | types.Tuple | types.Enum  # beside numbers
ByClass = dict[ValueClass | None, list[Term]]


class Comparisons(TermBuilder):
    def test_members(self, term: Term, members: Sequence[str]) -> Term:
        """Returns the atom that a term is one of some members of its enum."""

        def write(names: Sequence[str]) -> str:
            return "{} == " + names[0] if len(names) == 1 else "{} in {{" + ", ".join(names) + "}}"

        assert isinstance(term.type, types.Enum)
        others = [x for x in term.type.members if x not in members]
        opposite = write(others) if others and all(map(self._can_name, others)) else ""
        return self.test(t.make_test(write(members), opposite, members.__contains__), term)

    def _can_name(self, member: str) -> bool:
        """Beside channel ghosts, the name of a message means its record, and no waiting step."""
        return not (self.is_ordered and member in self.model.messages)

    def list_comparisons(self, variables: t.Scope, max_cost: int = MAX_TERM_COST) -> list[Term]:
        """Returns the atoms that test or compare terms, and have all of these variables."""
        terms = self.get_terms(variables)
        by_class: ByClass = defaultdict(list)
        for term in terms:
            by_class[term.kind].append(term)
        atoms = [x for term in terms if has_all(variables, term) for x in self._examine(term)]
        for a, b in (pair for group in by_class.values() for pair in combinations(group, 2)):
            if a.cost + b.cost <= max_cost and has_all(variables, a, b):
                atoms += self._compare(a, b)
        atoms += self._find_members(terms)
        atoms = [x for x in dict.fromkeys(atoms) if has_all(variables, x)]
        return atoms + [self.test(t.NOT, x) for x in atoms if x.guards]

    def get_tests(self, variables: tuple[Variable, ...]) -> list[Term]:
        """Returns the plainest atoms that have the last of these variables, and their negations."""
        terms = [x for x in self.get_terms(variables) if not x.cost]
        flags = (x for x in terms if not isinstance(x.type, types.Int))
        atoms = [*chain.from_iterable(map(self._examine, flags)), *self._find_members(terms)]
        atoms = [x for x in atoms if x.reads or not all(v.is_key for v in x.variables)]
        atoms = [x for x in atoms if not x.cost and set(variables[-1:]) <= set(x.variables)]
        return atoms + [self.test(t.NOT, x) for x in atoms]

    def _find_members(self, terms: list[Term]) -> Iterator[Term]:
        for whole in terms:
            if isinstance(whole.type, types.Set | types.Seq | types.BagOf) and whole.kind:
                kind = whole.kind[ITEM]
                items = (x for x in terms if x.kind is kind and is_like(x, whole.type.elem))
                built = self._construct(whole.type.elem, kind, terms)
                yield from (self.test(t.MEMBER, x, whole) for x in (*items, *built))

    def _construct(self, record: types.Type, kind: ValueClass, terms: list[Term]) -> Iterator[Term]:
        """Yields records or tuples of plain terms, such as `(c, m.block)` or `(c, n - 1)`."""
        if isinstance(record, types.Record | types.Tuple):
            choices = [
                [x for x in terms if x.kind is kind[i] and x.type == field and not x.cost]
                for i, field in enumerate(types.children(record))
            ]
            plain = list(islice(product(*choices), MAX_CONSTRUCTED))
            lowered = [
                (*fields[:i], self.shift(t.MINUS, fields[i], 1), *fields[i + 1 :])
                for i in range(len(choices))
                if isinstance(record, types.Tuple)  # a record's field has a range that could fail
                and kind[i].is_lowered
                and 1 in kind[i].offsets
                for fields in plain
            ]
            for fields in plain + lowered:
                yield self.apply(t.make_constructor(record), fields, record, kind)

    def _examine(self, term: Term) -> Iterator[Term]:
        match term.type:
            case types.Bool():
                yield term
            case types.Option():
                yield self.test(t.PRESENT, term)
            case types.Union(records):
                yield from (self.test(t.make_variant(x)[0], term) for x in records)
            case types.Set() | types.BagOf():
                yield self.test(t.EMPTY, term, cost=1)
            case types.Enum(_, members):
                for member in filter(self._can_name, members):
                    yield self.test(t.EQUAL, term, self.make_constant(term.type, member))
            case types.Int() if term.kind:
                for value in sorted(term.kind.constants | {0}, key=str):
                    constant = self.make_constant(types.INT, value)
                    if value == getattr(term.type.hi, "name", None):
                        # Mostly the end of a range matters only in small instances.
                        yield self.test(t.LESS, term, constant, cost=ACCIDENT_COST)
                        continue
                    cost = (
                        1 if value == 0 or isinstance(value, str) else UNUSUAL_COST
                    ) - term.kind.is_summed
                    yield self.test(t.LESS, constant, term, cost=cost)
                    yield self.test(
                        t.LESS, term, constant, cost=cost + UNUSUAL_COST * isinstance(value, str)
                    )
                    if is_unbounded(term.type) or value != 0:
                        yield self.test(t.EQUAL, term, constant, cost=cost + isinstance(value, str))

    def _compare(self, a: Term, b: Term) -> Iterator[Term]:
        assert a.kind is not None
        is_unwrapped = any(isinstance(x, Application) and x.operator is t.THE for x in (a, b))
        if not is_unwrapped and can_equal(a.type, b.type):
            is_flag = isinstance(a.type, types.Bool | types.Enum)
            yield self.test(
                t.EQUAL, a, b, cost=SAME_PHASE_COST * (is_flag and bool(a.reads & b.reads))
            )
        if isinstance(a.type, types.Set | types.MapOf) and a.type == b.type:
            yield self.test(t.EQUAL, a, b, cost=UNUSUAL_COST)
        if is_number(a) and is_number(b) and types.Option in (type(a.type), type(b.type)):
            yield from (self.test_less(a, b), self.test_less(b, a)) if a.kind.is_ordered else ()
        for x, y in ((a, b), (b, a)) if is_like(a, b.type) else ():
            if isinstance(a.type, types.Seq):
                yield self.test(t.PREFIX, x, y)
            elif isinstance(a.type, types.Set):
                yield self.test(t.make_subset(a.type), x, y, cost=1)
            elif isinstance(a.type, types.Int):
                is_name = a.kind in self.identities and not a.kind.is_ordered
                yield self.test(t.LESS, x, y, cost=ACCIDENT_COST * is_name)
                for offset in sorted(a.kind.offsets, key=str):
                    yield self.test(
                        t.LESS, self.shift(t.PLUS, x, offset), y, cost=UNUSUAL_COST * (offset == 1)
                    )
                    yield self.test(t.EQUAL, self.shift(t.PLUS, x, offset), y, cost=1)
                    if offset != 1:
                        yield self.test(t.LESS, y, self.shift(t.PLUS, x, offset))
                yield from self._compare_times(x, y, a.kind)
            elif a.kind.is_ordered and isinstance(a.type, ORDERED):
                yield self.test(t.make_less(a.type), x, y)

    def _compare_times(self, a: Term, b: Term, kind: ValueClass) -> Iterator[Term]:
        """Yields comparisons with two parameters, such as `expires < asked + ttl + skew`."""
        durations = sorted(x for x in kind.offsets if isinstance(x, str))
        for first, second in combinations(durations, 2) if not (a.cost or b.cost) else ():
            later = self.shift(t.PLUS, a, first)
            pairs = [(b, self.shift(t.PLUS, later, second))]
            if kind.is_lowered:
                pairs.append((self.shift(t.PLUS, b, second), later))
            for x, y in pairs:
                yield self.test(t.LESS, x, y, cost=-1)  # as cheap as with one parameter
                yield self.test(t.LESS, y, x)

    def _compare_across(self, terms: list[Term]) -> Iterator[Term]:
        """Compares numbers that never meet in the spec, but may grow together."""
        numbers = [
            x for x in terms if isinstance(x.type, types.Int) and x.kind not in self.identities
        ]
        for a, b in combinations(numbers, 2):
            if a.kind is not b.kind:
                yield self.test(t.EQUAL, a, b, cost=UNLIKE_COST)
                yield self.test(t.LESS, a, b, cost=UNLIKE_COST + 1)
                yield self.test(t.LESS, b, a, cost=UNLIKE_COST + 1)
            elif a.kind and a.kind.is_summed:
                total = self.apply(t.PLUS, (a, b), types.INT, None, SUM_COST)
                limits = [self.read(x) for x in self.model.params if x in a.kind.constants]
                for c in [x for x in numbers if x.kind is a.kind and x not in (a, b)] + limits:
                    yield self.test(t.EQUAL, total, c)
                    yield self.test(t.LESS, c, total)
        for number, items in product(numbers, terms):
            if isinstance(items.type, types.Set):
                size = self.apply(t.LENGTH, (items,), types.INT, None)
                yield self.test(t.EQUAL, number, size, cost=UNLIKE_COST)
