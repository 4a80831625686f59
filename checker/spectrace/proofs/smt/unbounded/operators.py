"""The encodings of operators for any size. The method `_op_NAME` encodes the operator NAME.

A collection of unknown size cannot be listed, so it is a Python function that builds formulas
(terms/shapes.py). A set is its test of membership, a map its lookup, and a sequence a length with a
lookup. An operator composes these functions: the union of a and b is `lambda x: x in a or x in b`.
So the solver sees no union, but only the formula for the element that is asked about.

Where an operator is undefined, as for an index out of range, its result is arbitrary. expr.py
builds the conditions that rule this out.

A scalar is a `Term` of the solver or a `Numeral`, or is known only by predicates: a `Cut` by
comparisons with any x, and a `Pick` by equality with it. `theory` has the operations on values.
`NeedsIntegers` starts the encoding again, with integers in place of abstract total orders.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from functools import cached_property, partial
from typing import Any

from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import ir, join, types, variants
from spectrace.proofs.smt.unbounded.dictionaries import ABSENT, change_entry, find_entry, list_keys
from spectrace.proofs.smt.unbounded.terms import arithmetic, sequences
from spectrace.proofs.smt.unbounded.terms.formula import (
    TRUE,
    Formula,
    any_of,
    both,
    either,
    negation,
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
from spectrace.proofs.smt.unbounded.theories import arranging
from spectrace.proofs.smt.unbounded.theories.choice import choose_element, note_bound
from spectrace.proofs.smt.unbounded.theories.theory import Theory


def element_type(collection: ir.Expr) -> types.Type:
    """The type of the elements of a set or sequence."""
    return getattr(collection.type, "elem", types.Unknown())


@dataclass(frozen=True)
class UnboundedOperators:
    """Each `_op_NAME` takes the expression, and the values of its arguments."""

    theory: Theory

    def once(self, function: object, args: Collection[Value], apply: Callable[[], Value]) -> Value:
        """Returns the result of `apply`, which is cached if all arguments are terms.

        function: the object that is applied to them, such as a map or a definition.
        """
        if not all(isinstance(arg, Term) for arg in args):
            return apply()
        key = id(function), *(arg.term.ast.value for arg in args)
        if key not in self._results:
            self._results[key] = apply(), function, args  # these keep the addresses in use
        return self._results[key][0]

    @cached_property
    def _results(self) -> dict[tuple[int, ...], tuple[Value, object, object]]:
        return {}

    def fit(self, t: types.Type, value: Value) -> Value:
        """Converts a value to type t. The result is arbitrary if it does not fit."""
        if isinstance(t, types.Option):
            option = as_option(value)
            if option.value is None:
                return option
            return Opt(option.present, self.fit(t.elem, option.value))
        if isinstance(value, Opt):
            value = self.theory.undefined(t) if value.value is None else value.value
        match value, t:
            case Numeral(), types.Int():
                return Term(self.theory.literal(value.n, self.theory.sort(t)))
            # Ranges with different bounds are different sorts, unless both are integers.
            case Term() | Cut(), types.Int() if t.lo is not None:
                if self.theory.sort_of(value) != self.theory.sort(t):
                    raise NeedsIntegers
            case Parts() | SymbolicUnion(), types.Record():
                record = case_of(value, t.name).value or self.theory.undefined(t)
                return self._record(t, record.values)
            case Parts() | SymbolicUnion(), types.Union():
                cases = cases_of(value)
                names = [record.name for record in t.variants if record.name in cases]
                kept = LazyCases(names, cases.__getitem__)
                return SymbolicUnion(kept) if kept else self.theory.undefined(t)
            case Parts(), types.Tuple():
                pairs = zip(t.elems, value.values, strict=True)
                return Parts(tuple(x if types.is_scalar(u) else self.fit(u, x) for u, x in pairs))
            case SymbolicMap(), types.MapOf():
                return SymbolicMap(t.key, lambda key: self.fit(t.val, value.at(key)), value.term)
            case Members(), types.BagOf():
                return self.theory.bag(t.elem, partial(self.theory.occurrences, value))
            case Entries(), types.Set():
                return self.theory.entries(t.elem, partial(self._fit_entry, t.elem, value))
            case Members(), types.Set():
                return Members(t.elem, lambda x: self.theory.contains(value, x), value.term)
            case SymbolicSequence(), types.Seq():
                items = value.items and (lambda i: self.fit(t.elem, value.at(i)))
                return SymbolicSequence(t.elem, value.length, items, value.term)
        return value

    def _fit_entry(self, pair: types.Type, entries: Entries, key: Value) -> Opt:
        found = self.theory.look_up(entries, key)
        if found.value is None:
            return found
        return Opt(found.present, self.fit(types.children(pair)[1], found.value))

    def _record(self, t: types.Record, values: tuple[Value, ...]) -> Parts:
        fields = zip(t.fields, values, strict=True)
        return Parts(
            tuple(self.fit(field_type, value) for (_, field_type), value in fields), t.name
        )

    def _less(self, e: ir.Apply, a: Value, b: Value) -> Formula:
        return self.theory.less(join(e.args[0].type, e.args[1].type), a, b)

    def _op_not(self, _: ir.Apply, a: Formula) -> Formula:
        return negation(a)

    def _op_eq(self, _: ir.Apply, a: Value, b: Value) -> Formula:
        return self.theory.equal(a, b)

    def _op_ne(self, _: ir.Apply, a: Value, b: Value) -> Formula:
        return negation(self.theory.equal(a, b))

    def _op_lt(self, e: ir.Apply, a: Value, b: Value) -> Formula:
        return self._less(e, a, b)

    def _op_gt(self, e: ir.Apply, a: Value, b: Value) -> Formula:
        return self._less(e, b, a)

    def _op_le(self, e: ir.Apply, a: Value, b: Value) -> Formula:
        return negation(self._less(e, b, a))

    def _op_ge(self, e: ir.Apply, a: Value, b: Value) -> Formula:
        return negation(self._less(e, a, b))

    def _op_min2(self, e: ir.Apply, a: Value, b: Value) -> Value:
        return self.theory.merge(self._less(e, a, b), a, b)

    def _op_max2(self, e: ir.Apply, a: Value, b: Value) -> Value:
        return self.theory.merge(self._less(e, a, b), b, a)

    def _op_add(self, _: ir.Apply, a: Value, b: Value) -> Value:
        return self.theory.plus(a, b)

    def _op_sub(self, _: ir.Apply, a: Value, b: Value) -> Value:
        return self.theory.minus(a, b)

    def _op_mod(self, _: ir.Apply, a: Value, b: Value) -> Value:
        return arithmetic.remainder(self.theory, a, b)

    def _op_mul(self, _: ir.Apply, a: Value, b: Value) -> Value:
        if not (isinstance(a, Numeral) or isinstance(b, Numeral)):
            self.theory.multiplies = True  # so that the axiom for products is available
        return arithmetic.apply(self.theory, arithmetic.multiply, a, b)

    def _op_div(self, _: ir.Apply, a: Value, b: Value) -> Value:
        return arithmetic.apply(self.theory, arithmetic.divide, a, b)

    def _op_neg(self, _: ir.Apply, a: Value) -> Value:
        return self.theory.minus(Numeral(0), a)

    def _op_range(self, e: ir.Apply, a: Value, b: Value) -> Value:
        t = element_type(e)
        return Members(
            t, lambda x: both(negation(self.theory.less(t, x, a)), self.theory.less(t, x, b))
        )

    def _op_span(self, e: ir.Apply, a: Value, b: Value) -> Value:
        t = element_type(e)
        return Members(
            t,
            lambda x: both(
                negation(self.theory.less(t, x, a)), negation(self.theory.less(t, b, x))
            ),
        )

    def _op_only(self, e: ir.Apply, s: Members) -> Value:
        """Returns the only element of a set. It has no term, so it is given by predicates."""
        if not types.is_scalar(e.type) or isinstance(e.type, types.Bool):
            return choose_element(self.theory, s, "any")
        sort = self.theory.sort(e.type)
        if not isinstance(e.type, types.Int):
            return Pick(sort, lambda x: self.theory.contains(s, Term(x)))

        def exceeds(compare: Callable[[Value, Any], Formula], x: Any) -> Formula:
            return self.theory.exists(
                e.type, lambda y: both(self.theory.contains(s, y), compare(y, x))
            )

        only = Cut(sort, partial(exceeds, self.theory.ge), partial(exceeds, self.theory.gt))
        note_bound(self.theory, only)
        return only

    def _op_set(self, e: ir.Apply, *xs: Value) -> Value:
        return Members(element_type(e), lambda x: any_of(self.theory.equal(x, y) for y in xs))

    def _op_union(self, e: ir.Apply, a: Members, b: Members) -> Value:
        return Members(
            element_type(e),
            lambda x: either(self.theory.contains(a, x), self.theory.contains(b, x)),
        )

    def _op_inter(self, e: ir.Apply, a: Members, b: Members) -> Value:
        return Members(
            element_type(e), lambda x: both(self.theory.contains(a, x), self.theory.contains(b, x))
        )

    def _op_diff(self, e: ir.Apply, a: Members, b: Members) -> Value:
        elem = element_type(e)
        return Members(
            elem, lambda x: both(self.theory.contains(a, x), negation(self.theory.contains(b, x)))
        )

    def _op_subset(self, e: ir.Apply, a: Members, b: Members) -> Formula:
        return self.theory.subset(a, b)

    def _op_subsets(self, e: ir.Apply, s: Members) -> Value:
        return Members(element_type(e), lambda x: self._op_subset(e, x, s))

    def _op_count(self, _: ir.Apply, bag: Multiset, x: Value) -> Value:
        return self.theory.occurrences(bag, x)

    def _op_bag_add(self, e: ir.Apply, bag: Multiset, x: Value) -> Value:
        return self._change_count(e, bag, x, 1)

    def _op_bag_remove(self, e: ir.Apply, bag: Multiset, x: Value) -> Value:
        return self._change_count(e, bag, x, -1)

    def _change_count(self, e: ir.Apply, bag: Multiset, x: Value, change: int) -> Value:
        theory = self.theory

        def count(y: Value) -> Value:
            old = theory.occurrences(bag, y)
            return theory.merge(theory.equal(x, y), theory.plus(old, Numeral(change)), old)

        return theory.bag(element_type(e), count)

    def _op_index(self, e: ir.Apply, m: Value, k: Value) -> Value:
        if isinstance(m, SymbolicSequence):
            return self.once(m, [k], lambda: sequences.at(self.theory, m, k, e.type))
        return self.once(m, [k], lambda: m.at(self.fit(m.key, k)))

    def _op_with_index(self, e: ir.Apply, m: Value, k: Value, v: Value) -> Value:
        if isinstance(m, SymbolicSequence):
            m = self.fit(e.type, m)
            if m.items is None:
                return m
            return sequences.with_item(self.theory, m, k, self.fit(m.elem, v))
        return self.theory.with_entry(m, self.fit(m.key, k), v)

    def _op_dict_keys(self, _: ir.Apply, d: Parts) -> Members:
        return list_keys(self.theory, d.values[0])

    def _op_has_key(self, e: ir.Apply, d: Parts, key: Value) -> Formula:
        return self.theory.contains(self._op_dict_keys(e, d), key)

    def _op_entry(self, e: ir.Apply, d: Parts, key: Value) -> Value:
        found = self.once(d, [key], lambda: find_entry(self.theory, d.values[0], key))
        return self.theory.undefined(e.type) if found.value is None else found.value

    def _op_with_entry(self, e: ir.Apply, d: Parts, key: Value, value: Value) -> Value:
        return change_entry(self.theory, e.type, d, key, Opt(TRUE, value))

    def _op_without_key(self, e: ir.Apply, d: Parts, key: Value) -> Value:
        return change_entry(self.theory, e.type, d, key, ABSENT)

    def _op_last(self, e: ir.Apply, s: SymbolicSequence) -> Value:
        return sequences.at(self.theory, s, self.theory.minus(s.length, Numeral(1)), e.type)

    def _op_seq(self, e: ir.Apply, *xs: Value) -> Value:
        t = element_type(e)
        return sequences.literal(self.theory, t, tuple(self.fit(t, x) for x in xs))

    def _op_concat(self, e: ir.Apply, a: SymbolicSequence, b: SymbolicSequence) -> Value:
        t = types.Seq(element_type(e))
        return sequences.concat(self.theory, t.elem, self.fit(t, a), self.fit(t, b))

    def _op_slice(self, e: ir.Apply, s: SymbolicSequence, a: Value, b: Value) -> Value:
        return sequences.part(self.theory, element_type(e), s, a, b)

    def _op_sorted(self, _: ir.Apply, collection: SymbolicSequence | Members) -> Value:
        if not self.theory.numbers:
            raise NeedsIntegers
        if isinstance(collection, SymbolicSequence):
            return arranging.sort_sequence(self.theory, collection)
        return arranging.sort_set(self.theory, collection)

    def _op_elems(self, e: ir.Apply, s: SymbolicSequence) -> Value:
        return Members(element_type(e), lambda x: sequences.has(self.theory, s, x))

    def _op_indices(self, _: ir.Apply, s: SymbolicSequence) -> Value:
        return sequences.indices(self.theory, s)

    def _op_record(self, e: ir.Apply, *values: Value) -> Value:
        return self._record(e.attr, values)

    def _op_field(self, e: ir.Apply, r: Parts) -> Value:
        t = e.args[0].type
        assert isinstance(t, types.Record)
        return r.values[t.index(e.attr)]

    def _op_is(self, e: ir.Apply, r: Parts | SymbolicUnion) -> Formula:
        return case_of(r, e.attr).present

    def _op_shape_field(self, e: ir.Apply, union: Parts | SymbolicUnion) -> Value:
        """A field that several records of a union may have."""
        merged = None
        for record in variants(e.args[0].type):
            if e.attr in dict(record.fields) and (case := cases_of(union).get(record.name)):
                value = case.value.values[record.index(e.attr)]
                merged = value if merged is None else self.theory.merge(case.present, value, merged)
        return self.theory.undefined(e.type) if merged is None else merged

    def _op_with_field(self, e: ir.Apply, r: Parts, v: Value) -> Value:
        t = e.args[0].type
        assert isinstance(t, types.Record)
        i = t.index(e.attr)
        return Parts((*r.values[:i], v, *r.values[i + 1 :]), r.name)

    def _op_tuple(self, _: ir.Apply, *xs: Value) -> Value:
        return Parts(xs)

    def _op_item(self, e: ir.Apply, r: Parts) -> Value:
        return r.values[e.attr]

    def _op_with_item(self, e: ir.Apply, r: Parts, v: Value) -> Value:
        return Parts((*r.values[: e.attr], v, *r.values[e.attr + 1 :]))

    def _op_the(self, e: ir.Apply, x: Value) -> Value:
        option = as_option(x)
        return self.theory.undefined(e.type) if option.value is None else option.value
