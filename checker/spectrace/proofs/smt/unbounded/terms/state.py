"""Declares the solver's symbols for an arbitrary state, for induction at any size.

A variable is taken apart by its type. The keys of the maps around a part, and the positions in the
sequences around it, become the arguments of its symbols:

    map Node -> bool        a relation up(n)
    map Node -> set[Node]   a relation votes(n, m)
    map Node -> Node        a relation "x is next[n]", called a *pick*
    map Node -> 0..k        two relations "x <= ballot[n]" and "x < ballot[n]", called a *cut*
    seq[Node]               a length, and a function from positions to items

Picks and cuts avoid functions between sorts, with which the solver could create new elements for
ever (../epr.py). Their axioms allow at most one value for a key. *Totality*, that there is one, is
asserted only for the terms of a query, and for all keys only as a last resort; `lookups` lists the
relations that need it. With integers, queries are undecidable anyway, so all maps are functions.

A relation takes only scalars. So a key or element of a compound type gets symbols for each variant
of that type, such as `none` for an option (sorts.py).
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import field, replace
from functools import partial
from typing import Any

import z3

from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import types
from spectrace.proofs.smt.unbounded.terms import names
from spectrace.proofs.smt.unbounded.terms.formula import (
    FALSE,
    Formula,
    both,
    either,
    every,
    fresh_const,
    implies,
    is_true,
    lift,
)
from spectrace.proofs.smt.unbounded.terms.shapes import (
    Cut,
    LazyCases,
    Members,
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
)
from spectrace.proofs.smt.unbounded.terms.values import Decomposition, ValueOperations

ValueAtKeys = Callable[[list[Any]], Value]  # from the terms of the keys to the value


@dataclass(frozen=True)
class SymbolLookup:
    """A total function that is encoded as a relation."""

    name: str
    keys: tuple[Any, ...]  # the sorts of its arguments
    sort: Any  # of its value
    at: Callable[[list[Any], Any], Any]  # at(keys, x): the value at these keys is x


@dataclass
class Symbols:
    """Declares the symbols of a state, and collects axioms about them."""

    theory: ValueOperations
    prefix: str = ""  # of the name of each symbol
    axioms: list[Any] = field(default_factory=list)
    lookups: list[SymbolLookup] = field(default_factory=list)
    functions: bool = False  # whether all maps are functions, which need no totality axioms
    # The records whose collections are boxes, as in a message. With those in the log of a channel,
    # the axioms that tie it to the network need not invent a box for each item, again and again.
    boxed: Sequence[str] = ()

    def value(self, name: str, t: types.Type, keys: tuple[Any, ...] = ()) -> ValueAtKeys:
        """Declares the symbols for a value of type t that depends on keys of the sorts `keys`."""
        match t:
            case types.Bool():
                f = self._function(name, keys, z3.BoolSort())
                return lambda key_terms: lift(f(*key_terms))
            case types.Option(elem):
                present = self.value(name + "?", types.Bool(), keys)
                inner = self.value(name, elem, keys)
                return lambda key_terms: Opt(present(key_terms), inner(key_terms))
            case types.Record() if types.is_dict(t):
                return self._dictionary(name, *types.dict_parts(t), keys)
            case types.Record(_, fields):
                return self._parts([(f"{name}:{n}", f) for n, f in fields], keys, t.name)
            case types.Union():
                return self._union(name, t, keys)
            case types.Tuple(items):
                return self._parts([(f"{name}[{i}]", elem) for i, elem in enumerate(items)], keys)
            case types.Set(elem, cap):
                return self._limited(self._set(name, elem, keys), cap, keys)
            case types.BagOf(elem, cap):
                return self._limited(self._bag(name, elem, keys), cap, keys)
            case types.MapOf(key_type, value_type):
                return self._map(name, key_type, value_type, keys)
            case types.Seq():
                return self._sequence(name, t, keys)
        return self._scalar(name, t, keys)

    def _function(self, name: str, keys: tuple[Any, ...], sort: Any) -> Any:
        if keys:
            return z3.Function(self.prefix + name, *keys, sort)
        return lambda *_: z3.Const(self.prefix + name, sort)

    def _parts(
        self, named: list[tuple[str, types.Type]], keys: tuple[Any, ...], record: str = ""
    ) -> ValueAtKeys:
        declare = self._box if record in self.boxed else self.value
        parts = [declare(n, t, keys) for n, t in named]
        return lambda key_terms: Parts(tuple(p(key_terms) for p in parts), record)

    def _box(self, name: str, t: types.Type, keys: tuple[Any, ...]) -> ValueAtKeys:
        """Like `value`, but a collection is one term."""
        if not isinstance(t, types.Set | types.MapOf | types.Seq):
            return self.value(name, t, keys)
        sort, make = self.theory.boxes(t)
        box = self._function(name, keys, sort)
        any_keys = [fresh_const(key) for key in keys]
        self.axioms.append(every(any_keys, self.theory.fits(t, make(box(*any_keys)))).pos)
        return lambda key_terms: make(box(*key_terms))

    def _union(self, name: str, t: types.Union, keys: tuple[Any, ...]) -> ValueAtKeys:
        """A tag, and separate symbols for each record."""
        tags = types.Enum(types.show(t), tuple(record.name for record in t.variants))
        tag = self.value(f"{name} is", tags, keys)
        records = {r.name: self.value(f"{name} as {r.name}", r, keys) for r in t.variants}

        def case(record: str, terms: list[Any]) -> Opt:
            has_tag = self.theory.equals_term(tag(terms), self.theory.member(tags, record))
            return Opt(has_tag, records[record](terms))

        return lambda terms: SymbolicUnion(LazyCases(records, partial(case, terms=terms)))

    def _set(self, name: str, elem: types.Type, keys: tuple[Any, ...]) -> ValueAtKeys:
        """A membership relation for each variant of the element type."""
        theory = self.theory
        relations = {
            tag: self._function(f"{name} {tag}", (*keys, *sorts), z3.BoolSort())
            for tag, sorts, _ in theory.alternatives(elem)
        }

        def apply(tag: str, key_terms: list[Any], element_terms: list[Any]) -> Formula:
            return lift(relations[tag](*key_terms, *element_terms))

        def has(key_terms: list[Any], element: Value) -> Formula:
            is_member = FALSE
            for condition, tag, scalars in theory.decompose(elem, element):
                related = theory.with_terms(scalars, partial(apply, tag, key_terms))
                is_member = either(is_member, both(condition, related))
            if theory.has_fixed_sizes and not self.functions:  # so its elements can be listed
                return both(theory.fits(elem, element), is_member)
            return is_member

        if theory.numbers:
            any_keys = [fresh_const(sort) for sort in keys]
            in_range = theory.for_all(
                elem, lambda x: implies(has(any_keys, x), theory.fits(elem, x))
            )
            self.axioms.append(every(any_keys, in_range).pos)
        is_stored = self.prefix == names.VARIABLE
        theory.stored_sets |= {f"{self.prefix}{name} {tag}" for tag in relations if is_stored}
        return lambda key_terms: Members(elem, partial(has, key_terms), is_stored=is_stored)

    def _bag(self, name: str, elem: types.Type, keys: tuple[Any, ...]) -> ValueAtKeys:
        """A map from the values to their numbers of copies."""
        theory = self.theory
        if not theory.numbers:
            raise NeedsIntegers
        counts = self._map(f"{name} copies", elem, types.Int(0, None), keys)
        any_keys = [fresh_const(sort) for sort in keys]
        bag = theory.bag(elem, counts(any_keys).at)
        self.axioms.append(every(any_keys, theory.fits(types.BagOf(elem), bag)).pos)
        return lambda key_terms: theory.bag(elem, counts(key_terms).at)

    def _limited(
        self, collection: ValueAtKeys, cap: types.Bound, keys: tuple[Any, ...]
    ) -> ValueAtKeys:
        """Adds the axiom that a set or bag is within its capacity."""
        any_keys = [fresh_const(sort) for sort in keys]
        is_within = self.theory.within_capacity(collection(any_keys), cap)
        if not is_true(is_within):
            self.axioms.append(every(any_keys, is_within).pos)
        return collection

    def _map(
        self, name: str, key_type: types.Type, value_type: types.Type, keys: tuple[Any, ...]
    ) -> ValueAtKeys:
        """The symbols of the value type, with the map's key as further arguments."""
        theory = self.theory
        cells = {
            tag: self.value(f"{name} {tag}".rstrip(), value_type, (*keys, *sorts))
            for tag, sorts, _ in theory.alternatives(key_type)
        }

        def at_form(outer_terms: list[Any], form: Decomposition) -> Value:
            cell = cells[form.tag]
            return theory.with_terms(form.scalars, lambda terms: cell([*outer_terms, *terms]))

        def at(outer_terms: list[Any], key: Value) -> Value:
            *others, last = theory.decompose(key_type, key)
            value = at_form(outer_terms, last)
            for form in others:
                value = theory.merge(form.condition, at_form(outer_terms, form), value)
            return value

        return lambda outer_terms: SymbolicMap(key_type, partial(at, outer_terms))

    def _dictionary(
        self, name: str, key_type: types.Type, value_type: types.Type, keys: tuple[Any, ...]
    ) -> ValueAtKeys:
        """The set of the keys, and a map to their values."""
        present = self._set(f"{name} has", key_type, keys)
        values = self._map(name, key_type, value_type, keys)

        def at(terms: list[Any]) -> Parts:
            own, cells = present(terms), values(terms)
            pair = types.Tuple((key_type, value_type))
            entries = self.theory.entries(pair, lambda key: Opt(own.has(key), cells.at(key)))
            return Parts((replace(entries, keys=own, is_stored=own.is_stored),), types.DICT)

        return at

    def _sequence(self, name: str, t: types.Seq, keys: tuple[Any, ...]) -> ValueAtKeys:
        if not self.theory.numbers:
            raise NeedsIntegers
        if self.theory.is_zero(t.cap):
            return lambda _: SymbolicSequence(t.elem, Numeral(0), None)
        length = self._number(f"{name}#", types.Int(0, t.cap), keys)
        items = self.value(f"{name}[]", t.elem, (*keys, z3.IntSort()))
        return lambda key_terms: SymbolicSequence(
            t.elem, length(key_terms), lambda i: items([*key_terms, i])
        )

    def _scalar(self, name: str, t: types.Type, keys: tuple[Any, ...]) -> ValueAtKeys:
        sort = self.theory.sort(t)
        if isinstance(t, types.Int) and self.theory.numbers:
            return self._number(name, t, keys)
        # A constant, or a function into an enum, cannot make the solver create new elements.
        if self.functions or self.theory.numbers or not keys or isinstance(t, types.Enum):
            function = self._function(name, keys, sort)
            return lambda key_terms: Term(function(*key_terms))
        if isinstance(t, types.Int):
            return self._cut(name, keys, sort)
        return self._pick(name, keys, sort)

    def _number(self, name: str, t: types.Int, keys: tuple[Any, ...]) -> ValueAtKeys:
        """An integer function, with the axiom that its values are within the range of t."""
        function = self._function(name, keys, z3.IntSort())
        key_terms = [fresh_const(k) for k in keys]
        self.axioms.append(
            every(key_terms, self.theory.in_range(t, Term(function(*key_terms)))).pos
        )
        return lambda key_terms: Term(function(*key_terms))

    def _cut(self, name: str, keys: tuple[Any, ...], sort: Any) -> ValueAtKeys:
        """The relations "value >= x" and "value > x", with axioms that allow at most one value."""
        theory = self.theory
        ge, gt = (
            z3.Function(f"{self.prefix}{name} {op}", *keys, sort, z3.BoolSort())
            for op in (">=", ">")
        )
        key_terms = [fresh_const(k) for k in keys]
        x = fresh_const(sort)
        y = fresh_const(sort)
        below = theory.lt(y, x).pos
        # For the value v: v > x implies v >= x, and v >= x > y implies v > y. If v is x, it exceeds
        # every other y that it reaches. And v is at least the least element.
        self.axioms += [
            z3.ForAll([*key_terms, x], z3.Implies(gt(*key_terms, x), ge(*key_terms, x))),
            z3.ForAll(
                [*key_terms, x, y], z3.Implies(z3.And(ge(*key_terms, x), below), gt(*key_terms, y))
            ),
            z3.ForAll(
                [*key_terms, x, y],
                z3.Implies(
                    z3.And(ge(*key_terms, x), z3.Not(gt(*key_terms, x)), ge(*key_terms, y), x != y),
                    gt(*key_terms, y),
                ),
            ),
            z3.ForAll([*key_terms], ge(*key_terms, theory.least(sort))),
        ]
        self.lookups.append(
            SymbolLookup(
                name,
                keys,
                sort,
                lambda key_terms, x: z3.And(ge(*key_terms, x), z3.Not(gt(*key_terms, x))),
            )
        )
        return lambda key_terms: Cut(
            sort, lambda x: lift(ge(*key_terms, x)), lambda x: lift(gt(*key_terms, x))
        )

    def _pick(self, name: str, keys: tuple[Any, ...], sort: Any) -> ValueAtKeys:
        """The relation "value == x", with the axiom that there is at most one value."""
        is_value = z3.Function(self.prefix + name, *keys, sort, z3.BoolSort())
        key_terms = [fresh_const(k) for k in keys]
        x = fresh_const(sort)
        y = fresh_const(sort)
        self.axioms.append(
            z3.ForAll(
                [*key_terms, x, y],
                z3.Implies(z3.And(is_value(*key_terms, x), is_value(*key_terms, y)), x == y),
            )
        )
        self.lookups.append(
            SymbolLookup(name, keys, sort, lambda key_terms, x: is_value(*key_terms, x))
        )
        return lambda key_terms: Pick(sort, lambda x: lift(is_value(*key_terms, x)))
