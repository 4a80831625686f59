"""Conditionals, sums and function application for the symbolic values of a proof for any size.

These are hard only because a scalar v need not be a term of the solver. Without integers, the value
of a map at a key is given by relations, since a function between sorts could make the solver create
elements for ever (the quantifier graph of ../epr.py). If its sort is ordered, v is a cut: the
relations "x <= v" and "x < v". Otherwise it is a pick: the relation "x == v".

So `up[next[n]]` has no term to pass to `up`. `with_term` makes it "up(x) for every x that is
next[n]" where it is asserted, and "for some such x" where it is negated. Both are the same in a
real state, which has exactly one such x. Likewise, `a if c else b` (`merge`) is pushed into the
parts of the values, down to formulas.

`decompose` splits a value into the scalars that a relation can take as arguments, once for each
variant of its type, such as `none` or a value for an option. A collection is one scalar, its box:
a term that stands for it as a whole (boxes.py).

A `Formula` has two equivalent Z3 terms: `pos` to use where it is asserted, and `neg` where it is
negated. It is `plain` if they are the same. shapes.py describes the other classes of `Value`.

With `self.numbers`, ranges are encoded as integers. Otherwise they are sorts with only a total
order, and arithmetic raises NeedsIntegers, upon which the encoding starts over with integers.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from itertools import product
from typing import Any, NamedTuple

import z3

from spectrace.core.interface.spec import join, types
from spectrace.proofs.smt.unbounded.terms.comparisons import Comparisons
from spectrace.proofs.smt.unbounded.terms.formula import (
    FALSE,
    TRUE,
    Formula,
    all_of,
    both,
    choose,
    either,
    every,
    fresh_const,
    implies,
    is_false,
    is_true,
    negation,
    some,
)
from spectrace.proofs.smt.unbounded.terms.shapes import (
    Cut,
    Entries,
    LazyCases,
    Members,
    Multiset,
    NeedsIntegers,
    Numeral,
    Opt,
    Parts,
    Pick,
    SymbolicMap,
    SymbolicSequence,
    SymbolicUnion,
    Term,
    Value,
    as_option,
    case_of,
    cases_of,
)
from spectrace.proofs.smt.unbounded.terms.sorts import product_tag


class Decomposition(NamedTuple):
    """A value, split into the scalars of one variant of its type."""

    condition: Formula  # that the value has this variant
    tag: str  # names the variant: "none" or "some" for an option, "" if it is the only one
    scalars: list[Value]


class ValueOperations(Comparisons):
    """Builds values from other values, and applies functions to them."""

    def plus(self, a: Value, b: Value) -> Value:
        if isinstance(a, Numeral) and isinstance(b, Numeral):
            return Numeral(a.n + b.n)
        return self.with_integers([a, b], lambda xs: Term(xs[0] + xs[1]))

    def minus(self, a: Value, b: Value) -> Value:
        if isinstance(a, Numeral) and isinstance(b, Numeral):
            return Numeral(a.n - b.n)
        if isinstance(a, Cut) and isinstance(b, Numeral) and a.sort == z3.IntSort():
            # The cut is shifted, so that comparisons need no term for a: x <= a - n is x + n <= a.
            def shift(body: Callable[[Any], Value]) -> Value:
                return self.with_term(a, lambda x: body(x - b.n))

            with_term = shift if a.with_term else None
            return Cut(a.sort, lambda x: a.ge(x + b.n), lambda x: a.gt(x + b.n), with_term)
        return self.with_integers([a, b], lambda xs: Term(xs[0] - xs[1]))

    def one_if(self, condition: Formula) -> Value:
        """Returns `1 if condition else 0`. Raises NeedsIntegers."""
        if not self.numbers:
            raise NeedsIntegers
        return self.merge(condition, Numeral(1), Numeral(0))

    def with_entry(self, old: SymbolicMap, key: Value, value: Value) -> SymbolicMap:
        """The map with a new value for one key."""
        return SymbolicMap(old.key, lambda x: self.merge(self.equal(x, key), value, old.at(x)))

    def bag(self, elem: types.Type, count: Callable[[Value], Value]) -> Multiset:
        """The bag in which each value occurs `count(value)` times."""
        return Multiset(elem, lambda x: self.less(types.INT, Numeral(0), count(x)), count=count)

    def occurrences(self, bag: Members, x: Value) -> Value:
        """How often x is in the bag. x may have a wider type than the elements."""
        possible, element = self.narrow(bag.elem, x)
        if is_false(possible) or not isinstance(bag, Multiset):  # `{}` is also a bag
            return Numeral(0)
        return self.merge(possible, bag.count(element), Numeral(0))

    def equal(self, a: Value, b: Value) -> Formula:
        is_bag = isinstance(a, Multiset) or isinstance(b, Multiset)
        if not is_bag or isinstance(a, Opt) or isinstance(b, Opt):
            return super().equal(a, b)
        return self.for_all(
            join(a.elem, b.elem),
            lambda x: self.equal(self.occurrences(a, x), self.occurrences(b, x)),
        )

    def with_integers(self, scalars: list[Value], body: Callable[[list[Any]], Value]) -> Value:
        """`body` applied to the values as integer terms."""
        if not self.numbers:
            raise NeedsIntegers
        return self.with_terms([self.to_sort(v, z3.IntSort()) for v in scalars], body)

    def merge(self, c: Formula, a: Value, b: Value) -> Value:
        """Returns the value `a if c else b`."""
        if is_true(c) or a is b:
            return a
        if is_false(c):
            return b
        match a, b:
            case Formula(), Formula():
                return choose(c, a, b)
            case (Opt(), _) | (_, Opt()):
                return self._merge_options(c, as_option(a), as_option(b))
            case Parts(), Parts() if a.name == b.name:
                pairs = zip(a.values, b.values, strict=True)
                return Parts(tuple(self.merge(c, x, y) for x, y in pairs), a.name)
            case Parts() | SymbolicUnion(), _:  # records of different kinds give a union
                names = [*cases_of(a), *cases_of(b)]
                return SymbolicUnion(
                    LazyCases(names, lambda name: self.merge(c, case_of(a, name), case_of(b, name)))
                )
            case (Multiset(), _) | (_, Multiset()):
                return self.bag(
                    join(a.elem, b.elem),
                    lambda x: self.merge(c, self.occurrences(a, x), self.occurrences(b, x)),
                )
            case Entries(), Entries():
                return self.entries(
                    join(a.elem, b.elem),
                    lambda k: self.merge(c, self.look_up(a, k), self.look_up(b, k)),
                )
            case Members(), Members():
                return Members(
                    join(a.elem, b.elem),
                    lambda x: choose(c, self.contains(a, x), self.contains(b, x)),
                )
            case SymbolicMap(), SymbolicMap():
                return SymbolicMap(a.key, lambda k: self.merge(c, a.at(k), b.at(k)))
            case SymbolicSequence(), SymbolicSequence():
                return self._merge_sequences(c, a, b)
        return self._merge_scalars(c, a, b)

    def _merge_options(self, c: Formula, a: Opt, b: Opt) -> Opt:
        if a.value is None:
            value = b.value
        elif b.value is None:
            value = a.value
        else:
            value = self.merge(c, a.value, b.value)
        return Opt(choose(c, a.present, b.present), value)

    def _merge_sequences(
        self, c: Formula, a: SymbolicSequence, b: SymbolicSequence
    ) -> SymbolicSequence:
        length = self.merge(c, a.length, b.length)
        if a.items is None:
            return SymbolicSequence(b.elem, length, b.items)
        if b.items is None:
            return SymbolicSequence(a.elem, length, a.items)
        return SymbolicSequence(a.elem, length, lambda i: self.merge(c, a.at(i), b.at(i)))

    def _merge_scalars(self, c: Formula, a: Value, b: Value) -> Value:
        sort, a, b = self._unify(a, b)
        if isinstance(a, Term) and isinstance(b, Term):
            if a.term.eq(b.term):
                return a
            # An if-then-else term of an uninterpreted sort would add edges to the quantifier graph.
            if c.plain and (self.numbers or sort.kind() != z3.Z3_UNINTERPRETED_SORT):
                return Term(z3.If(c.pos, a.term, b.term))
        if self._is_ordered(sort):

            def split(body: Callable[[Any], Value]) -> Value:
                return self.merge(c, self.with_term(a, body), self.with_term(b, body))

            return Cut(
                sort,
                lambda x: choose(c, self.ge(a, x), self.ge(b, x)),
                lambda x: choose(c, self.gt(a, x), self.gt(b, x)),
                split if any(isinstance(v, Cut) and v.with_term for v in (a, b)) else None,
            )
        return Pick(sort, lambda x: choose(c, self.equals_term(a, x), self.equals_term(b, x)))

    def _is_ordered(self, sort: Any) -> bool:
        return bool(sort.name() in self.ordered or sort == z3.IntSort())

    def with_term(self, v: Value, body: Callable[[Any], Value]) -> Value:
        """`body(x)` for the term x that equals the scalar v. The result may be any value."""
        if isinstance(v, Formula):
            return self._split_on(v, body)
        if isinstance(v, Term):
            return body(v.term)
        if isinstance(v, Cut) and v.with_term:
            return v.with_term(body)
        return self._eliminate(v, body, body(fresh_const(v.sort)))

    def _split_on(self, v: Formula, body: Callable[[Any], Value]) -> Value:
        """Implements `with_term` for a Boolean, by one case for true and one for false."""
        if v.plain and z3.is_const(v.pos):
            return body(v.pos)
        return self.merge(v, body(z3.BoolVal(True)), body(z3.BoolVal(False)))

    def _eliminate(self, scalar: Value, body: Callable[[Any], Value], sample: Value) -> Value:
        """Implements `with_term` for a cut or pick, which has no term to pass to `body`.

        A formula becomes "`body(x)` for the x that equals `scalar`". Other results are taken apart
        until formulas remain: if `body` gives a set, the result is the set whose `has(y)` is the
        formula "`body(x).has(y)` for that x". A scalar becomes a cut or pick in the same way.

        `sample` is any result of `body`; only its shape is used. `part(select, part_sample)`
        recurses into the component that `select` takes from a result.
        """

        def part(select: Callable[[Value], Value], part_sample: Value) -> Value:
            return self._eliminate(scalar, lambda x: select(body(x)), part_sample)

        match sample:
            case Formula():
                x = fresh_const(scalar.sort)
                is_value = self.equals_term(scalar, x)
                result = body(x)
                universal = every([x], implies(is_value, result))
                existential = some([x], both(is_value, result))
                # No axiom says that a box with these contents exists, and without one `universal`
                # is vacuously true and `existential` false. So the formula says that it exists,
                # both where it is asserted (`both`) and where it is negated (`either`).
                if isinstance(scalar, Pick) and scalar.is_box:
                    return Formula(
                        both(universal, existential).pos, either(universal, existential).neg
                    )
                return Formula(universal.pos, existential.neg)
            case Opt():
                value = None if sample.value is None else part(lambda v: v.value, sample.value)
                return Opt(part(lambda v: v.present, sample.present), value)
            case Parts():
                values = [part(partial(_item, i), item) for i, item in enumerate(sample.values)]
                return Parts(tuple(values), sample.name)
            case SymbolicUnion():
                cases = {
                    name: part(partial(_case, name), case) for name, case in sample.cases.items()
                }
                return SymbolicUnion(cases)
            case Multiset():
                return self.bag(sample.elem, lambda y: part(lambda v: v.count(y), sample.count(y)))
            case Entries():
                return self.entries(sample.elem, lambda k: part(lambda v: v.at(k), sample.at(k)))
            case Members():
                # Here and below, FALSE is only a sample that says that the part is a formula.
                return Members(sample.elem, lambda y: part(lambda v: v.has(y), FALSE))
            case SymbolicMap():
                return SymbolicMap(
                    sample.key, lambda key: part(lambda v: v.at(key), sample.at(key))
                )
            case SymbolicSequence():
                items = sample.items and (lambda i: part(lambda v: v.at(i), sample.at(i)))
                return SymbolicSequence(sample.elem, part(lambda v: v.length, sample.length), items)
            case Numeral():
                return sample
        sort = self.sort_of(sample)
        if self._is_ordered(sort):
            return Cut(
                sort,
                lambda y: part(lambda v: self.ge(v, y), FALSE),
                lambda y: part(lambda v: self.gt(v, y), FALSE),
            )
        return Pick(sort, lambda y: part(lambda v: self.equals_term(v, y), FALSE))

    def with_terms(self, scalars: list[Value], body: Callable[[list[Any]], Value]) -> Value:
        """Like `with_term`, for several scalars."""
        if not scalars:
            return body([])
        return self.with_term(
            scalars[0], lambda x: self.with_terms(scalars[1:], lambda xs: body([x, *xs]))
        )

    def decompose(self, t: types.Type, value: Value) -> list[Decomposition]:
        """Splits a value into scalars, once for each variant of type t that it may have.

        An optional pair o of scalars gives (o is absent, "none", []) and (o is present, "some",
        [its first, its second]). A record has every combination of the variants of its fields.
        """
        if isinstance(t, types.Option):
            option = as_option(value)
            forms = [Decomposition(negation(option.present), "none", [])]
            if option.value is not None:
                for condition, tag, scalars in self.decompose(t.elem, option.value):
                    forms.append(
                        Decomposition(both(option.present, condition), f"some{tag}", scalars)
                    )
            return forms
        if isinstance(t, types.Union):
            return [
                Decomposition(both(case.present, condition), record.name + tag, scalars)
                for record in t.variants
                if (case := cases_of(value).get(record.name))
                for condition, tag, scalars in self.decompose(record, case.value)
            ]
        if isinstance(t, types.Record | types.Tuple):
            parts = map(self.decompose, types.children(t), value.values)
            return [
                Decomposition(
                    all_of(form.condition for form in forms),
                    product_tag(form.tag for form in forms),
                    [scalar for form in forms for scalar in form.scalars],
                )
                for forms in product(*parts)
            ]
        return [Decomposition(TRUE, "", [self._scalar(t, value)])]

    def _scalar(self, t: types.Type, value: Value) -> Value:
        """A scalar in the sort of its type, or the box of a collection."""
        if isinstance(value, Formula):
            return value
        if types.is_scalar(t):
            return self.to_sort(value, self.sort(t))
        # `make` gives the collection that a box stands for. `value.term` is the value's own box, if
        # it has one. Otherwise the result is "the box whose contents equal the value".
        sort, make = self.boxes(t)
        if value.term is not None and value.term.sort() == sort:
            return Term(value.term)
        is_sequence = isinstance(value, SymbolicSequence)
        # The flags are `is_box`, with which `_eliminate` says that the box exists, and
        # `is_sequence`.
        return Pick(sort, lambda x: self.equal(make(x), value), not is_sequence, is_sequence)


def _item(i: int, parts: Parts) -> Value:
    return parts.values[i]


def _case(name: str, union: SymbolicUnion) -> Value:
    return union.cases[name]
