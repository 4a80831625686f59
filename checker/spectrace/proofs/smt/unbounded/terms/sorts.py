"""Translates the types of a spec to solver sorts without fixed sizes, for a proof for any size.

A sort of the spec is uninterpreted. A range of numbers becomes an uninterpreted sort with a total
order, which keeps many queries decidable. If the spec needs arithmetic, `NeedsIntegers` is raised,
and the encoding starts again with integers for all ranges.

Compound types get no sort. Their values are split into scalars, once for each variant
(`alternatives`). A `(Node, Ballot)?` has two: `none` without scalars, and a pair with two. A
quantifier over the type becomes one for each variant. A collection counts as one scalar, its box
(boxes.py).

`Sorts` is the first of a chain of classes that ends in `Theory` (../theories/theory.py). The
methods from `boxes` on are placeholders, which that chain overrides.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from functools import cache
from itertools import count, product
from typing import Any, NamedTuple

import z3

from spectrace.core.interface.spec import OpenSize, types
from spectrace.proofs.smt.unbounded.terms import names
from spectrace.proofs.smt.unbounded.terms.formula import (
    FALSE,
    TRUE,
    Formula,
    both,
    fresh_const,
    lift,
)
from spectrace.proofs.smt.unbounded.terms.shapes import (
    ELEMENTS_HINT,
    NeedsIntegers,
    NotEncodable,
    Opt,
    Parts,
    Term,
    Value,
)

_enums: dict[str, Iterator[int]] = defaultdict(count)


@cache
def _declare_enum(name: str, members: tuple[str, ...]) -> Any:
    """Z3 rejects a second enum of the same name, so one with other members gets a new number."""
    n = next(_enums[name])
    return z3.EnumSort(names.enum(name, n), [names.member(name, m, n) for m in members])


class Alternative(NamedTuple):
    """One form that the values of a type can take, such as `none` for an option."""

    tag: str  # distinguishes it from the other variants of the type
    sorts: list[Any]  # of the scalars that such a value consists of
    make: Callable[[list[Any]], Value]  # builds the value from terms of these sorts


def _present(alternative: Alternative) -> Alternative:
    """A variant of a type, lifted to its option type."""
    tag, sorts, make = alternative
    return Alternative(f"some{tag}", sorts, lambda xs: Opt(TRUE, make(xs)))


def product_tag(tags: Iterable[str]) -> str:
    """The tag of a variant of a record or tuple, from those of its parts."""
    chosen = " ".join(tag for tag in tags if tag)
    return f"[{chosen}]" if chosen else ""


def _product(name: str, parts: tuple[Alternative, ...]) -> Alternative:
    """The variant of a record or tuple whose parts have these variants."""

    def make(terms: list[Any]) -> Value:
        remaining = iter(terms)
        values = [part.make([next(remaining) for _ in part.sorts]) for part in parts]
        return Parts(tuple(values), name)

    tag = product_tag(part.tag for part in parts)
    return Alternative(tag, [sort for part in parts for sort in part.sorts], make)


class Sorts:
    """The sorts of a model. With `numbers`, ranges are encoded as integers."""

    has_fixed_sizes = False  # see ../fixed/

    def __init__(self, numbers: bool = False) -> None:
        self.numbers = numbers
        self.stored_sets: set[str] = set()  # the names of their relations, which are finite
        self.enums: dict[types.Enum, tuple[Any, dict[str, Any]]] = {}  # sort and members
        self.ordered: dict[str, tuple[types.Int, Any]] = {}  # by the name of the sort
        self._ranges: dict[tuple[Any, Any], str] = {}  # the name of the sort, by its bounds
        self.tops: set[str] = set()  # the ordered sorts whose greatest element is used
        self._orders: dict[tuple[int, int], list[Any]] = {}

    def sort(self, t: types.Type) -> Any:
        """The solver's sort of a scalar type."""
        match t:
            case types.Bool():
                return z3.BoolSort()
            case types.Sort(name, _):
                return z3.DeclareSort(names.sort(name))
            case types.Enum(name, members):
                if t not in self.enums:
                    sort, consts = _declare_enum(name, tuple(members))
                    self.enums[t] = sort, dict(zip(members, consts, strict=True))
                return self.enums[t][0]
            case types.Int() if self.numbers:
                return z3.IntSort()
            case types.Int(lo, hi):
                if lo is None or hi is None or isinstance(lo, OpenSize):
                    raise NeedsIntegers
                if (lo, hi) not in self._ranges:
                    name = self._ranges[lo, hi] = names.ordered(t, self.ordered)
                    self.ordered[name] = t, z3.DeclareSort(name)
                return self.ordered[self._ranges[lo, hi]][1]
        raise NotEncodable(
            f"a value of type {types.show(t)} cannot be looked up here", ELEMENTS_HINT
        )

    def member(self, t: types.Enum, name: str) -> Any:
        """The constant for a member of an enum."""
        self.sort(t)
        _, members = self.enums[t]
        return members[name]

    def finite_values(self, sort: Any) -> list[Any] | None:
        """All values of the Boolean sort or of an enum; None for other sorts."""
        if sort == z3.BoolSort():
            return [z3.BoolVal(False), z3.BoolVal(True)]
        for enum_sort, members in self.enums.values():
            if enum_sort == sort:
                return list(members.values())
        return None

    def le(self, x: Any, y: Any) -> Formula:
        if x.sort() == z3.IntSort():
            return lift(x <= y)
        return TRUE if x.eq(y) else lift(self.order(x.sort())(x, y))

    def lt(self, x: Any, y: Any) -> Formula:
        if x.sort() == z3.IntSort():
            return lift(x < y)
        return FALSE if x.eq(y) else both(self.le(x, y), lift(x != y))

    def order(self, sort: Any) -> Any:
        """The relation <= of an ordered sort."""
        return z3.Function(f"{sort.name()} <=", sort, sort, z3.BoolSort())

    def least(self, sort: Any) -> Any:
        return z3.Const(f"least {sort.name()}", sort)

    def top(self, sort: Any) -> Any:
        self.tops.add(sort.name())
        return z3.Const(f"greatest {sort.name()}", sort)

    def literal(self, n: int, sort: Any) -> Any:
        """The number n as a term. Of an ordered sort, only the least element has one."""
        if sort == z3.IntSort():
            return z3.IntVal(n)
        t = self.ordered[sort.name()][0]
        if n != t.lo:
            raise NeedsIntegers
        return self.least(sort)

    def orders(self) -> list[Any]:
        """The axioms of the ordered sorts."""
        key = len(self.ordered), len(self.tops)  # both only grow
        if key not in self._orders:
            self._orders[key] = self._build_orders()
        return self._orders[key]

    def _build_orders(self) -> list[Any]:
        axioms = []
        for _, sort in self.ordered.values():
            le = self.order(sort)
            (x, y, z) = (fresh_const(sort) for _ in range(3))
            axioms += [
                z3.ForAll([x], le(x, x)),
                z3.ForAll([x, y], z3.Implies(z3.And(le(x, y), le(y, x)), x == y)),
                z3.ForAll([x, y, z], z3.Implies(z3.And(le(x, y), le(y, z)), le(x, z))),
                z3.ForAll([x, y], z3.Or(le(x, y), le(y, x))),
                z3.ForAll([x], le(self.least(sort), x)),
            ]
            if sort.name() in self.tops:
                axioms.append(z3.ForAll([x], le(x, self.top(sort))))
        return axioms

    def alternatives(self, t: types.Type) -> list[Alternative]:
        """The forms that a value of a type can take.

        An option has `none` and those of its element, a union those of its records, and a record
        one for each combination of those of its fields. Other types have one.
        """
        match t:
            case types.Bool():
                return [Alternative("", [z3.BoolSort()], lambda xs: lift(xs[0]))]
            case types.Sort() | types.Enum() | types.Int():
                return [Alternative("", [self.sort(t)], lambda xs: Term(xs[0]))]
            case types.Seq() | types.Set() | types.MapOf() | types.BagOf():
                sort, make = self.boxes(t)
                return [Alternative("", [sort], lambda xs: make(xs[0]))]
            case types.Option(elem):
                absent = Alternative("none", [], lambda _: Opt(FALSE, None))
                return [absent, *map(_present, self.alternatives(elem))]
            case types.Union(records):
                return [
                    alternative._replace(tag=record.name + alternative.tag)
                    for record in records
                    for alternative in self.alternatives(record)
                ]
            case types.Record() | types.Tuple():
                parts = [self.alternatives(part_type) for part_type in types.children(t)]
                return [_product(getattr(t, "name", ""), chosen) for chosen in product(*parts)]
            case types.Unknown():  # the elements of `{}`
                return []
        raise AssertionError(t)

    def alternative(self, t: types.Type, tag: str) -> Alternative:
        """The variant of a type that has this tag."""
        return next(alternative for alternative in self.alternatives(t) if alternative.tag == tag)

    def undefined(self, t: types.Type) -> Value:
        """The value of a partial operation that has nothing to take one from, such as `the(none)`.

        It consists of one constant for each sort, so it is the same wherever it is evaluated. A
        fresh constant would differ each time, and pass for a bound variable (definitions.py).
        """
        alternatives = self.alternatives(t)
        if not alternatives:
            raise NotEncodable("an element of `{}` or `[]`", "give the empty collection a type")
        _, sorts, make = alternatives[-1]
        return make([z3.Const(names.undefined(sort.name()), sort) for sort in sorts])

    def boxes(self, t: types.Type) -> tuple[Any, Callable[[Any], Value]]:
        """The sort of the collections of type t, and the function from its terms to values."""
        raise NotImplementedError

    def in_range(self, t: types.Type, v: Value) -> Formula:
        """Is an integer within its type? Subclasses know the parameters, and so the bounds."""
        return TRUE

    def is_zero(self, cap: types.Bound) -> bool:
        """Is the capacity 0 in every instance? Subclasses know the parameters."""
        return False

    def within_capacity(self, collection: Any, cap: types.Bound) -> Formula:
        """Does a set or bag have at most `cap` elements?"""
        return TRUE

    def fits(self, t: types.Type, v: Value) -> Formula:
        """Is v a value of type t?"""
        return TRUE
