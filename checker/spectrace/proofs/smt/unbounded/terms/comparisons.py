"""Equality, order and membership of symbolic values, and quantifiers, in a proof for any size.

Values (shapes.py) are compared by structure: two sets are equal if every value is in both or in
neither. A scalar v need not be a `Term` of the solver. It may be known only by predicates:

    Cut    `ge(x)` and `gt(x)` say that v >= x and v > x
    Pick   `at(x)` says that v == x

Comparing two of these needs a quantifier, and an `exists` below a `forall` can keep the solver from
terminating. So a `Formula` has one form for where it is asserted (`pos`) and one for where it is
negated (`neg`), and these are chosen so that the solver sees a universal quantifier in both. For
two picks, `a == b` is "every x is both or neither" if asserted, and "some x is both" if negated.

Both forms mean the same in a real state. shapes.py describes the other classes of values.

A collection may also have a box, its `term`: a solver's term that stands for it as a whole
(boxes.py). A range of numbers may be encoded as an abstract total order. If that does not suffice,
as when it is compared with another sort or indexes a sequence, `NeedsIntegers` makes the encoding
start again with integers.

`lift` turns a Z3 term into a `Formula`. `every` and `some` quantify over constants of the solver,
while `for_all` and `exists` quantify over the values of a type of the spec.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from itertools import combinations
from typing import Any

import z3

from spectrace.core.interface.spec import join, types, variants
from spectrace.proofs.smt.unbounded.terms.formula import (
    FALSE,
    TRUE,
    Formula,
    all_of,
    any_of,
    both,
    either,
    equivalent,
    every,
    fresh_const,
    implies,
    is_false,
    is_true,
    lift,
    negation,
    some,
)
from spectrace.proofs.smt.unbounded.terms.shapes import (
    Cut,
    Entries,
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
    as_option,
    cases_of,
)
from spectrace.proofs.smt.unbounded.terms.sorts import Sorts


class Comparisons(Sorts):
    """Builds the formulas that compare values or quantify over them.

    A variant (`Alternative`) of a type is one form of its values, such as `none` for an option
    (sorts.py).
    """

    def sort_of(self, *values: Value) -> Any:
        """The sort of the first scalar that has one; None if all are numerals."""
        for value in values:
            if isinstance(value, Term):
                return value.term.sort()
            if isinstance(value, Cut | Pick):
                return value.sort
        return None

    def to_sort(self, value: Value, sort: Any) -> Value:
        """Turns a numeral into a term of `sort`, if one is given. Other values are unchanged."""
        if isinstance(value, Numeral) and sort is not None:
            return Term(self.literal(value.n, sort))
        return value

    def equals_term(self, v: Value, x: Any) -> Formula:
        """Is the scalar v equal to the term x?"""
        match v:
            case Term(t):
                return TRUE if t.eq(x) else lift(t == x)
            case Numeral():
                return lift(self.literal(v.n, x.sort()) == x)
            case Cut():
                return both(v.ge(x), negation(v.gt(x)))
            case Pick():
                return v.at(x)
        raise AssertionError(v)

    def ge(self, v: Value, x: Any) -> Formula:
        """v >= x, for a scalar v and a term x."""
        return v.ge(x) if isinstance(v, Cut) else self.le(x, v.term)

    def gt(self, v: Value, x: Any) -> Formula:
        """v > x, for a scalar v and a term x."""
        return v.gt(x) if isinstance(v, Cut) else self.lt(x, v.term)

    def equal(self, a: Value, b: Value) -> Formula:
        """Returns the condition that two values are equal."""
        match a, b:
            case Formula(), Formula():
                return equivalent(a, b)
            case (Opt(), _) | (_, Opt()):
                return self._equal_options(as_option(a), as_option(b))
            case Parts(), Parts() if a.name == b.name:
                return all_of(self.equal(x, y) for x, y in zip(a.values, b.values, strict=True))
            case Parts() | SymbolicUnion(), _:
                return self._equal_unions(cases_of(a), cases_of(b))
            case Entries(), Entries():
                return self.for_all(
                    join(a.keys.elem, b.keys.elem),
                    lambda x: self._equal_options(self.look_up(a, x), self.look_up(b, x)),
                )
            case Members(), Members():
                elem = join(a.elem, b.elem)
                same_members = self.for_all(
                    elem, lambda x: equivalent(self.contains(a, x), self.contains(b, x))
                )
                return _equal_boxes(a, b, same_members)
            case SymbolicMap(), SymbolicMap():
                same_entries = self.for_all(
                    a.key, lambda x: implies(self.fits(a.key, x), self.equal(a.at(x), b.at(x)))
                )
                return _equal_boxes(a, b, same_entries)
            case SymbolicSequence(), SymbolicSequence():
                return self._equal_sequences(a, b)
            case Numeral(), Numeral():
                return TRUE if a.n == b.n else FALSE
        return self._equal_scalars(a, b)

    def _equal_scalars(self, a: Value, b: Value) -> Formula:
        sort, a, b = self._unify(a, b)
        if isinstance(a, Term):
            return self.equals_term(b, a.term)
        if isinstance(b, Term):
            return self.equals_term(a, b.term)
        # Neither is a term, so a quantifier is needed: one that is universal in either polarity.
        x = fresh_const(sort)
        share_a_value = some([x], both(self.equals_term(a, x), self.equals_term(b, x)))
        if isinstance(a, Cut):
            agree = both(equivalent(a.ge(x), b.ge(x)), equivalent(a.gt(x), b.gt(x)))
        else:
            agree = equivalent(a.at(x), b.at(x))
        return Formula(every([x], agree).pos, share_a_value.neg)

    def _equal_unions(self, a: Mapping[str, Opt], b: Mapping[str, Opt]) -> Formula:
        pairs = [(a[name], b[name]) for name in a if name in b]
        return any_of(
            all_of((x.present, y.present, self.equal(x.value, y.value))) for x, y in pairs
        )

    def _equal_options(self, a: Opt, b: Opt) -> Formula:
        neither = both(negation(a.present), negation(b.present))
        if a.value is None or b.value is None:
            return neither
        return either(neither, all_of((a.present, b.present, self.equal(a.value, b.value))))

    def _equal_sequences(self, a: SymbolicSequence, b: SymbolicSequence) -> Formula:
        """Compares lengths and items."""
        lengths = self.equal(a.length, b.length)
        if a.items is None or b.items is None:
            return lengths
        i = fresh_const(z3.IntSort(), "i")
        same_items = both(
            lengths, every([i], implies(self.inside(i, a), self.equal(a.at(i), b.at(i))))
        )
        return _equal_boxes(a, b, same_items)

    def before(self, i: Any, s: SymbolicSequence) -> Formula:
        """Returns the condition `i < len(s)`."""
        return self.gt(self.to_sort(s.length, z3.IntSort()), i)

    def inside(self, i: Any, s: SymbolicSequence) -> Formula:
        """Is i a position of the sequence?"""
        if isinstance(i, z3.ExprRef) and not z3.is_int(i):
            raise NeedsIntegers
        return both(lift(i >= 0), self.before(i, s))

    def _unify(self, a: Value, b: Value) -> tuple[Any, Value, Value]:
        """The common sort of two scalars, and both in that sort. Raises NeedsIntegers."""
        sort = self.sort_of(a, b)
        if sort is None:  # two numerals
            sort = z3.IntSort()
        a = self.to_sort(a, sort)
        b = self.to_sort(b, sort)
        if self.sort_of(a) != self.sort_of(b):
            raise NeedsIntegers
        return sort, a, b

    def less(self, t: types.Type, a: Value, b: Value) -> Formula:
        """a < b, both of type t."""
        t = t.elem if isinstance(t, types.Option) else t  # a value that is not none may be plain
        match a, b:
            case Numeral(), Numeral():
                return TRUE if a.n < b.n else FALSE
            case (Opt(), _) | (_, Opt()):
                return self._less_options(t, as_option(a), as_option(b))
            case Parts(), Parts():
                return self._lexicographic(t, a.values, b.values)
        sort, a, b = self._unify(a, b)
        if isinstance(t, types.Enum):
            members = [self.member(t, name) for name in t.members]
            pairs = zip(self._is_each(a, members), self._is_each(b, members), strict=True)
            # `pairs` has (a is m, b is m) for each member m in order. So a < b if a is some member
            # and b is a later one.
            return any_of(both(x, y) for (x, _), (_, y) in combinations(pairs, 2))
        if isinstance(a, Term):
            return self.gt(b, a.term)
        if isinstance(b, Term):
            return negation(self.ge(a, b.term))
        # Both are cuts. Where it is asserted, a < b is "every x <= a is below b". Where it is
        # negated, it is "some x <= b is above a".
        x = fresh_const(sort)
        return Formula(
            every([x], implies(self.ge(a, x), self.gt(b, x))).pos,
            some([x], both(self.ge(b, x), negation(self.ge(a, x)))).neg,
        )

    def _is_each(self, v: Value, members: list[Any]) -> list[Formula]:
        """Returns, for each member of an enum, the condition that v is that one.

        If v is literally one of them, the other conditions are simplified to FALSE.
        """
        tests = [self.equals_term(v, member) for member in members]
        if any(map(is_true, tests)):
            return [test if is_true(test) else FALSE for test in tests]
        return tests

    def _less_options(self, t: types.Type, a: Opt, b: Opt) -> Formula:
        """Returns a < b for options with values of type t. `none` is less than any value."""
        if is_false(b.present) or b.value is None:
            return FALSE
        if is_false(a.present) or a.value is None:
            return b.present
        return both(b.present, either(negation(a.present), self.less(t, a.value, b.value)))

    def _lexicographic(self, t: types.Type, a: tuple[Value, ...], b: tuple[Value, ...]) -> Formula:
        is_less = FALSE
        for part_type, x, y in reversed(list(zip(types.children(t), a, b, strict=True))):
            is_less = either(self.less(part_type, x, y), both(self.equal(x, y), is_less))
        return is_less

    def contains(self, members: Members, x: Value) -> Formula:
        """Is x in the set? x may have a wider type than the elements, such as an option."""
        possible, element = self.narrow(members.elem, x)
        return FALSE if is_false(possible) else both(possible, members.has(element))

    def entries(self, pair: types.Type, at: Callable[[Value], Opt]) -> Entries:
        """The pairs of the dictionary with this lookup."""

        def has(x: Parts) -> Formula:
            return self._equal_options(at(x.values[0]), Opt(TRUE, x.values[1]))

        keys = Members(types.children(pair)[0], lambda key: at(key).present)
        return Entries(pair, has, keys=keys, at=at)

    def look_up(self, entries: Entries, key: Value) -> Opt:
        return self.narrow_key(entries.keys.elem, entries.at, key)

    def narrow_key(self, t: types.Type, at: Callable[[Value], Opt], key: Value) -> Opt:
        """Applies a lookup for keys of type t to a value whose type may be wider."""
        possible, narrowed = self.narrow(t, key)
        if is_false(possible):
            return Opt(FALSE, None)
        found = at(narrowed)
        return Opt(both(possible, found.present), found.value)

    def subset(self, a: Members, b: Members) -> Formula:
        """Are all elements of a in b?"""
        return self.for_all(a.elem, lambda x: implies(a.has(x), self.contains(b, x)))

    def at_least(self, members: Members, n: int, known: tuple[Value, ...] = ()) -> Formula:
        """Does the set have n elements besides the `known` ones?"""
        if n == 0:
            return TRUE

        def is_next(x: Value) -> Formula:
            conditions = [members.has(x), *(negation(self.equal(x, y)) for y in known)]
            return all_of([*conditions, self.at_least(members, n - 1, (*known, x))])

        return self.exists(members.elem, is_next)

    def narrow(self, t: types.Type, x: Value) -> tuple[Formula, Value]:
        """Narrows x, whose type may be wider, to type t.

        Returns the condition that this is possible (ignoring ranges), and the narrowed value. For
        example, an option is narrowed to its element type as `(x.present, x.value)`, and a union to
        one record under the condition that it is that variant. The value means nothing where the
        condition is false, and may be None if that is FALSE.
        """
        if isinstance(t, types.Unknown):
            return FALSE, x
        if isinstance(t, types.Option):
            option = as_option(x)
            if option.value is None:
                return TRUE, option
            possible, value = self.narrow(t.elem, option.value)
            return implies(option.present, possible), Opt(option.present, value)
        if isinstance(x, Opt):
            if x.value is None:
                return FALSE, None
            possible, value = self.narrow(t, x.value)
            return both(x.present, possible), value
        # x is a record of type t, or both are tuples, whose name is empty.
        if isinstance(x, Parts) and x.name == getattr(t, "name", ""):
            parts = [
                self.narrow(u, part) for u, part in zip(types.children(t), x.values, strict=True)
            ]
            values = tuple(value for _, value in parts)
            return all_of(possible for possible, _ in parts), Parts(values, x.name)
        if isinstance(x, Parts | SymbolicUnion):
            return _narrow_union(t, cases_of(x))
        if isinstance(x, Members | SymbolicMap | SymbolicSequence):
            return self._has_narrow_contents(t, x), x
        is_scalar = isinstance(x, Numeral | Term | Cut | Pick)
        if is_scalar and isinstance(t, types.Int) and t.lo is not None:
            x = self.to_sort(x, self.sort(t))
            if self.sort_of(x) != self.sort(t):
                raise NeedsIntegers
        return TRUE, x

    def _has_narrow_contents(self, t: types.Type, collection: Value) -> Formula:
        """Can everything in a collection be narrowed to what type t contains?

        If not, as for `{none}` and `set[Node]`, no box of that type has these contents.
        """

        # The last child of a collection's type is that of its elements, or of a map's values.
        def can_narrow(x: Value) -> Formula:
            possible, _ = self.narrow(types.children(t)[-1], x)
            return possible

        if isinstance(collection, SymbolicMap):
            key = collection.key
            return self.for_all(
                key, lambda k: implies(self.fits(key, k), can_narrow(collection.at(k)))
            )
        if types.is_scalar(collection.elem) or types.children(t) == (collection.elem,):
            return TRUE
        if isinstance(collection, Members):
            return self.for_all(
                collection.elem, lambda x: implies(collection.has(x), can_narrow(x))
            )
        if collection.items is None:
            return TRUE
        i = fresh_const(z3.IntSort(), "i")
        return every([i], implies(self.inside(i, collection), can_narrow(collection.at(i))))

    def for_all(self, t: types.Type, body: Callable[[Value], Formula]) -> Formula:
        """Does `body` hold for all values of a type?"""
        return all_of(every(xs, body(value)) for xs, value in self.bound_values(t))

    def exists(self, t: types.Type, body: Callable[[Value], Formula]) -> Formula:
        """Does `body` hold for some value of a type?"""
        return any_of(some(xs, body(value)) for xs, value in self.bound_values(t))

    def bound_values(self, t: types.Type) -> list[tuple[list[Any], Value]]:
        """For each variant of a type, fresh constants and the value that is built from them."""
        if isinstance(t, types.Unknown):  # the element type of `{}`, which has no values
            return []
        bound = []
        for alternative in self.alternatives(t):
            xs = [fresh_const(sort) for sort in alternative.sorts]
            bound.append((xs, alternative.make(xs)))
        return bound


def _equal_boxes(a: Value, b: Value, same_contents: Formula) -> Formula:
    """Returns the equality of two collections, which compares their boxes where it is asserted.

    No axiom says that boxes with the same contents are equal, so the solver could not conclude
    that. It is true in a real state, which has one box for each value.
    """
    if a.term is not None and b.term is not None and a.term.sort() == b.term.sort():
        return Formula(a.term == b.term, same_contents.neg)
    return same_contents


def _narrow_union(t: types.Type, cases: Mapping[str, Opt]) -> tuple[Formula, Value]:
    """Keeps the variants of a union that are records of type t. Returns what `narrow` does."""
    kept = {record.name: cases[record.name] for record in variants(t) if record.name in cases}
    possible = any_of(case.present for case in kept.values())
    if isinstance(t, types.Union):
        return possible, SymbolicUnion(kept)
    return possible, next((case.value for case in kept.values()), None)
