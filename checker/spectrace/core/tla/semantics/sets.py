r"""The set operators of the TLA+ evaluator, and the sets that it does not list.

A set is either a frozenset or a `LazySet` (values.py), which keeps its *form*: the operator and
the operands that it was made from. A type invariant can thus test a function against `[S -> Nat]`
entry by entry, without listing that set. A lazy set is listed only when its elements are needed,
and an `OrderedSet` can generate them one at a time in TLC's order (order.py).

`is_finite` and `is_infinite` are both false where the form does not decide, as for a filter of
`Nat`. As in TLC, looking for a value among elements of another kind, as in `"a" \in Nat`, is an
error (comparison.py).

`LazySet` documents the methods of the classes here. `parts` gives the operands, by which two sets
of one class can be found equal without listing them, and `has_unique_form` says that different
operands also make different sets. `expand` lists a set, and keeps the frozenset in `_expanded`.
`reject_element` raises the error above, but returns False for an untyped model value, which may be
compared with anything.
"""

from __future__ import annotations

import itertools
import math
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import lru_cache

from spectrace.core.tla.semantics.comparison import (
    equal,
    has_no_fields,
    make_set,
    reject_element,
    require_insertable,
)
from spectrace.core.tla.semantics.errors import SetTooLarge
from spectrace.core.tla.semantics.operands import as_finite_set, as_number, as_set, wrong_operand
from spectrace.core.tla.semantics.order import Order, active_order
from spectrace.core.tla.semantics.values import (
    Function,
    LazyFunction,
    LazySet,
    Value,
    is_set,
)

Show = Callable[[Value], str]

LARGE = 1 << 16  # elements, from which a binder lists only candidates (listing.py)
_LONGEST_LISTED_INTERVAL = 1024  # a longer `a..b` is a lazy `Interval`
# A larger `OrderedSet` yields its elements on demand. This also limits a `CachingFilter`'s cache.
_LARGEST_LISTED_AT_ONCE = 20_000
_LARGEST_SORTED_AGAIN = 64  # a larger set that gains one element inherits its sorted order
_LARGEST_KEPT = 200_000  # the elements of a larger lazy set are generated again for each use
# The limit for an operand of a product, function set or SUBSET that is listed. The operand's
# elements are all in memory meanwhile.
_LARGEST_FACTOR = 1 << 22
_LARGEST_EXPONENT = 256
"""Exponents in the sizes of `SUBSET S` and `[S -> T]` are cut to this, so larger sizes are inexact.

They are far beyond the integers of TLC in either case.
"""


def member(value: Value, collection: Value) -> bool:
    if type(collection) is not frozenset:
        if not isinstance(collection, LazySet):
            raise wrong_operand("a set", collection)
        return collection.contains(value)
    if value in collection:
        return True
    require_insertable(value, collection)  # raises if it cannot be compared with the elements
    return False


def elements(collection: Value, order: Order) -> Iterable[Value]:
    """The elements of a set, least first."""
    if type(collection) is frozenset:
        return order.sort(collection)
    as_set(collection).require_finite()
    if isinstance(collection, OrderedSet):
        return collection.ordered(order)
    return order.sort(collection.expand())


def is_finite(collection: Value) -> bool:
    return type(collection) is frozenset or bool(as_set(collection).is_finite())


def is_infinite(collection: Value) -> bool:
    return type(collection) is not frozenset and bool(as_set(collection).is_infinite())


def _is_nonempty(collection: Value) -> bool:
    """Is the set known to have an element?"""
    return is_infinite(collection) or (is_finite(collection) and cardinality(collection) > 0)


def cardinality(collection: Value) -> int:
    if type(collection) is frozenset:
        return len(collection)
    as_set(collection).require_finite()
    return int(collection.size())


def max_size(collection: Value) -> int:
    """Returns a cheap upper bound of the size of a finite set. It runs no filter's test."""
    return len(collection) if type(collection) is frozenset else int(collection.max_size())


def _members(collection: Value) -> Iterable[Value]:
    """The elements of a set, in any order."""
    if type(collection) is frozenset:
        return collection
    collection.require_finite()
    return collection.members()  # type: ignore[no-any-return]


def is_subset(left: Value, right: Value) -> bool:
    if type(left) is frozenset and type(right) is frozenset and left <= right:
        return True
    # Two listed sets get here if the answer is no, so that `member` can raise its errors below.
    if type(left) is PowerSet and type(right) is PowerSet:
        return is_subset(left.base, right.base)
    if type(left) is Interval and type(right) is Interval:
        return right.low <= left.low and left.high <= right.high
    return all(member(element, right) for element in elements(left, active_order()))


def cup(left: Value, right: Value) -> Value:
    r"""The operator `\cup`. Adding one element, the usual case, needs no check of the whole set."""
    if type(left) is not frozenset or type(right) is not frozenset:
        return union([left, right])
    if len(left) < len(right):
        left, right = right, left
    if len(right) > 1:
        return make_set(left | right)
    # `right` has at most one element, so this loop runs at most once.
    for element in right - left:
        require_insertable(element, left)
        if len(left) > _LARGEST_SORTED_AGAIN:
            return active_order().insert(element, left)
    return left | right


def union(sets: Sequence[Value]) -> Value:
    if all(type(as_set(part)) is frozenset for part in sets):
        return make_set(frozenset().union(*sets))
    lengths = [_find_length(part) for part in sets]
    is_layered = all(
        a and b and a[0] is b[0] and a[1] < b[1] for a, b in itertools.pairwise(lengths)
    )
    if is_layered and isinstance(sets[0], OrderedSet):
        return LayeredUnion(tuple(sets))
    # The frozensets are put first, since TLC looks into a listed set first. So `1 \in Nat \cup
    # {"none"}` is an error.
    return Union(tuple(sorted(map(as_set, sets), key=lambda part: type(part) is not frozenset)))


def _find_length(collection: Value) -> tuple[type, int] | None:
    """For sequences or subsets of one length, returns their class and that length."""
    if type(collection) is Subsets:
        return frozenset, collection.count + len(collection.required)
    if type(collection) is Product:
        return tuple, len(collection.factors)
    if type(collection) is FunctionSet and type(keys := collection.domain) is frozenset:
        return (tuple, len(keys)) if keys == interval(1, len(keys)) else None
    return None


def cap(left: Value, right: Value) -> Value:
    r"""The operator `\cap`. The result is a frozenset if either operand is one."""
    if type(left) is frozenset:
        return frozenset([element for element in left if member(element, right)])
    if type(right) is frozenset:
        return cap(right, left)
    # The result filters a finite operand if there is one, so that it can be listed.
    if not is_finite(left):
        left, right = right, left
    return Filter(as_set(left), as_set(right).contains)


def difference(left: Value, right: Value) -> Value:
    if type(left) is frozenset:
        return frozenset([element for element in left if not member(element, right)])
    return Difference(as_set(left), as_set(right))


def interval(low: Value, high: Value) -> Value:
    if as_number(high) - as_number(low) < _LONGEST_LISTED_INTERVAL:
        return _list_interval(low, high)
    return Interval(low, high)


@lru_cache(maxsize=512)
def _list_interval(low: int, high: int) -> frozenset[int]:
    return frozenset(range(low, high + 1))


class OrderedSet(LazySet):
    """A lazy set that can list its elements in order, one at a time."""

    _ordered: tuple[Value, ...] | None = None

    def generate(self, listing: Callable[[Value], Iterable[Value]]) -> Iterable[Value]:
        """Generates the elements of the set from those of its operands.

        listing: gives the elements of an operand. If it gives them in order, the result is in order
        too. `ordered` passes such a function, and `members` one that need not sort.
        """
        raise NotImplementedError

    def members(self) -> Iterable[Value]:
        return self._expanded or self._ordered or self.generate(_members)

    def ordered(self, order: Order) -> Iterable[Value]:
        if self._ordered is not None:
            return self._ordered
        generated = self.generate(lambda part: elements(part, order))
        if self.max_size() > _LARGEST_LISTED_AT_ONCE:
            return self._keep_if_finished(generated)
        self._ordered = tuple(generated)
        return self._ordered

    def _keep_if_finished(self, generated: Iterable[Value]) -> Iterator[Value]:
        """Yields the elements, and caches them if all are taken and they are not too many."""
        kept: list[Value] = []
        for element in generated:
            if len(kept) <= _LARGEST_KEPT:
                kept.append(element)
            yield element
        if len(kept) <= _LARGEST_KEPT:
            self._ordered = tuple(kept)


class Interval(OrderedSet):
    """`low..high`, if it is long."""

    def __init__(self, low: int, high: int) -> None:
        self.low = low
        self.high = high

    def contains(self, value: Value) -> bool:
        if type(value) is not int:
            return reject_element(value, self)
        return self.low <= value <= self.high

    def is_finite(self) -> bool:
        return True

    def generate(self, listing: Callable[[Value], Iterable[Value]]) -> Iterable[Value]:
        return range(self.low, self.high + 1)

    def size(self) -> int:
        return self.high - self.low + 1

    def parts(self) -> object:
        return self.low, self.high

    def describe(self, show: Show) -> str:
        return f"{self.low}..{self.high}"


class InfiniteSet(LazySet):
    """`Nat`, `Int`, `STRING` or `Any`.

    kind: the Python class of its elements; None for `Any`, which contains everything.
    """

    has_unique_form = True

    def __init__(self, name: str, kind: type | None, least: int | None = None) -> None:
        self.name = name
        self.kind = kind
        self.least = least

    def contains(self, value: Value) -> bool:
        if type(value) is not self.kind:
            return self.kind is None or reject_element(value, self)
        return self.least is None or as_number(value) >= self.least

    def is_finite(self) -> bool:
        return False

    def parts(self) -> object:
        return self.name

    def is_infinite(self) -> bool:
        return True

    def describe(self, show: Show) -> str:
        return self.name


NAT = InfiniteSet("Nat", int, least=0)
INT = InfiniteSet("Int", int)
STRING = InfiniteSet("STRING", str)
ANY = InfiniteSet("Any", None)


class SequenceSet(LazySet):
    """`Seq(base)`."""

    has_unique_form = True

    def __init__(self, base: Value) -> None:
        self.base = base

    def contains(self, value: Value) -> bool:
        if type(value) is LazyFunction:
            value = value.expand()
        if type(value) is not tuple:
            return reject_element(value, self)
        base = self.base
        return all(member(item, base) for item in value)

    def is_finite(self) -> bool:
        return False

    def parts(self) -> object:
        return self.base

    def is_infinite(self) -> bool:
        return _is_nonempty(self.base)

    def describe(self, show: Show) -> str:
        return f"Seq({show(self.base)})"


def _list_factor(factor: Value, listing: Callable[[Value], Iterable[Value]]) -> list[Value]:
    """Lists an operand of a product, function set or SUBSET. Raises SetTooLarge."""
    if max_size(factor) > _LARGEST_FACTOR and cardinality(factor) > _LARGEST_FACTOR:
        raise SetTooLarge(
            f"cannot enumerate a set that is built from one with more than {_LARGEST_FACTOR:,} "
            "elements",
            "make the constants smaller, or only test for membership in this set",
        )
    return list(listing(factor))


class PowerSet(OrderedSet):
    """`SUBSET base`."""

    has_unique_form = True

    def __init__(self, base: Value) -> None:
        self.base = as_set(base)

    def contains(self, value: Value) -> bool:
        if not is_set(value):
            raise wrong_operand("a set, to look for it in a SUBSET", value)
        return is_subset(value, self.base)

    def is_finite(self) -> bool:
        return is_finite(self.base)

    def generate(self, listing: Callable[[Value], Iterable[Value]]) -> Iterable[Value]:
        items = _list_factor(self.base, listing)
        for count in range(len(items) + 1):
            yield from map(frozenset, itertools.combinations(items, count))

    def size(self) -> int:
        return 1 << min(cardinality(self.base), _LARGEST_EXPONENT)

    def max_size(self) -> int:
        return 1 << min(max_size(self.base), _LARGEST_EXPONENT)

    def parts(self) -> object:
        return self.base

    def is_infinite(self) -> bool:
        return is_infinite(self.base)

    def describe(self, show: Show) -> str:
        return f"SUBSET ({show(self.base)})"


class Subsets(OrderedSet):
    """The unions of `required` with `count` elements of `optional`. It is only listed.

    Two sets of one size are ordered by the least element that only one has, so the required
    elements do not change their order.
    """

    def __init__(self, count: int, optional: Value, required: Value) -> None:
        self.count = count
        self.optional = as_finite_set(optional)
        self.required = as_finite_set(required)

    def is_finite(self) -> bool:
        return True

    def generate(self, listing: Callable[[Value], Iterable[Value]]) -> Iterable[Value]:
        return map(self.required.union, itertools.combinations(listing(self.optional), self.count))

    def size(self) -> int:
        return math.comb(len(self.optional), self.count)


class FunctionSet(OrderedSet):
    """`[domain -> target]`."""

    def __init__(self, domain: Value, target: Value) -> None:
        self.domain = as_set(domain)
        self.target = as_set(target)

    def contains(self, value: Value) -> bool:
        if type(value) is LazyFunction:
            value = value.expand()
        if type(value) is tuple:
            keys = interval(1, len(value))
            items: Iterable[Value] = value
        elif type(value) is Function:
            keys = frozenset(value)
            items = map(value.get, active_order().sort(keys))
        else:
            return reject_element(value, self)
        target = self.target
        return equal(keys, self.domain) and all(member(item, target) for item in items)

    def is_finite(self) -> bool:
        return is_finite(self.domain) and (is_finite(self.target) or self.domain == frozenset())

    def generate(self, listing: Callable[[Value], Iterable[Value]]) -> Iterable[Value]:
        keys = _list_factor(self.domain, listing)
        targets = _list_factor(self.target, listing) if keys else []
        rows = itertools.product(targets, repeat=len(keys))
        # A function with the domain `1..n` must be a tuple (values.py).
        if self.domain == interval(1, len(keys)):
            return rows
        return (Function(zip(keys, row, strict=True)) for row in rows)

    def size(self) -> int:
        return self._count(cardinality)

    def max_size(self) -> int:
        return self._count(max_size)

    def _count(self, measure: Callable[[Value], int]) -> int:
        exponent = min(measure(self.domain), _LARGEST_EXPONENT)
        return int(measure(self.target) ** exponent) if exponent else 1

    def parts(self) -> object:
        return self.domain, self.target

    def is_infinite(self) -> bool:
        return is_infinite(self.target) and _is_nonempty(self.domain)

    def describe(self, show: Show) -> str:
        return f"[{show(self.domain)} -> {show(self.target)}]"


class Product(OrderedSet):
    """`A \\X B \\X ...`."""

    def __init__(self, factors: Iterable[Value]) -> None:
        self.factors = tuple(map(as_set, factors))

    def contains(self, value: Value) -> bool:
        if type(value) is LazyFunction:
            value = value.expand()
        if type(value) is tuple:
            return len(value) == len(self.factors) and all(map(member, value, self.factors))
        # A function on numbers other than `1..n` is no tuple, but asking for it is no error.
        if type(value) is Function and all(type(key) is int for key in value):
            return False
        return reject_element(value, self)

    def is_finite(self) -> bool:
        return all(map(is_finite, self.factors))

    def generate(self, listing: Callable[[Value], Iterable[Value]]) -> Iterable[Value]:
        return itertools.product(*(_list_factor(factor, listing) for factor in self.factors))

    def size(self) -> int:
        return math.prod(map(cardinality, self.factors))

    def max_size(self) -> int:
        return math.prod(map(max_size, self.factors))

    def parts(self) -> object:
        return self.factors

    def is_infinite(self) -> bool:
        return any(map(is_infinite, self.factors)) and all(map(_is_nonempty, self.factors))

    def describe(self, show: Show) -> str:
        return "(" + " \\X ".join(map(show, self.factors)) + ")"


class RecordSet(Product):
    """`[a : A, b : B]`. The fields are given in TLC's order."""

    def __init__(self, fields: Sequence[str], factors: Iterable[Value]) -> None:
        super().__init__(factors)
        self.fields = dict(zip(fields, self.factors, strict=True))

    def contains(self, value: Value) -> bool:
        if type(value) is LazyFunction:
            value = value.expand()
        if type(value) is not Function or has_no_fields(value):
            # The empty function is simply no element. Anything else that is no record is an error.
            return value != () and reject_element(value, self)
        if len(value) != len(self.fields):
            return False
        keys = active_order().sort(frozenset(value))
        for key, (field, allowed) in zip(keys, self.fields.items(), strict=True):
            if key != field or not member(value[field], allowed):
                return False
        return True

    def generate(self, listing: Callable[[Value], Iterable[Value]]) -> Iterable[Value]:
        for items in super().generate(listing):
            yield Function(zip(self.fields, items, strict=True))

    def parts(self) -> object:
        return self.fields

    def describe(self, show: Show) -> str:
        return f"[{', '.join(f'{name}: {show(part)}' for name, part in self.fields.items())}]"


class Union(LazySet):
    """The union of sets of which some are lazy."""

    def __init__(self, sets: tuple[Value, ...]) -> None:
        self.sets = sets

    def contains(self, value: Value) -> bool:
        return any(member(value, part) for part in self.sets)

    def is_finite(self) -> bool:
        return all(map(is_finite, self.sets))

    def members(self) -> Iterable[Value]:
        seen = set()
        for element in itertools.chain.from_iterable(map(_members, self.sets)):
            if element not in seen:
                seen.add(element)
                yield element

    def expand(self) -> frozenset[Value]:
        if self._expanded is None:
            self.require_finite()
            self._expanded = make_set(self.collect(self.members()))
        return self._expanded

    def max_size(self) -> int:
        return sum(map(max_size, self.sets))

    def parts(self) -> object:
        return self.sets

    def is_infinite(self) -> bool:
        return any(map(is_infinite, self.sets))

    def describe(self, show: Show) -> str:
        return "(" + " \\cup ".join(map(show, self.sets)) + ")"


class LayeredUnion(OrderedSet, Union):
    """A union in which the elements of each set are shorter than those of the next."""

    def generate(self, listing: Callable[[Value], Iterable[Value]]) -> Iterable[Value]:
        return itertools.chain.from_iterable(map(listing, self.sets))

    def size(self) -> int:
        return sum(map(cardinality, self.sets))


class Filter(OrderedSet):
    """The elements of a lazy set that pass a test."""

    has_condition = True

    def __init__(self, base: Value, test: Callable[[Value], bool]) -> None:
        self.base = base
        self.test = test

    def contains(self, value: Value) -> bool:
        return member(value, self.base) and self.test(value)

    def is_finite(self) -> bool:
        return is_finite(self.base)

    def generate(self, listing: Callable[[Value], Iterable[Value]]) -> Iterable[Value]:
        return filter(self.test, listing(self.base))

    def ordered(self, order: Order) -> Iterable[Value]:
        base = self.base.base if type(self.base) is Narrowed else self.base
        return super().ordered(order) if isinstance(base, OrderedSet) else order.sort(self.expand())

    def size(self) -> int:
        candidates, all_pass = self.base.find() if type(self.base) is Narrowed else (None, False)
        return cardinality(candidates) if all_pass else super().size()

    def max_size(self) -> int:
        return max_size(self.base) if self._expanded is None else len(self._expanded)

    def describe(self, show: Show) -> str:
        return f"{{x \\in {show(self.base)} : ...}}"


class Narrowed(Filter):
    """The set of one binder, of which only some candidates are listed (listing.py).

    find: gives these, and whether all pass the binder's condition.
    watch: takes a set and its elements, and yields them.
    """

    def __init__(
        self,
        base: Value,
        find: Callable[[], tuple[Value, bool]],
        watch: Callable[[Value, Iterable[Value]], Iterable[Value]],
    ) -> None:
        super().__init__(base, lambda _: True)
        self.find = find
        self._watch = watch

    def generate(self, listing: Callable[[Value], Iterable[Value]]) -> Iterable[Value]:
        candidates = self.find()[0]
        return self._watch(candidates, listing(candidates))

    def ordered(self, order: Order) -> Iterable[Value]:
        return self.generate(lambda part: elements(part, order))

    def describe(self, show: Show) -> str:
        return show(self.base)


class CachingFilter(Filter):
    """A filter whose test has no effects. It tests a value only once, if the base is finite.

    A recursion such as Warshall's closure builds each filter from tests of the one before, so the
    time would otherwise be exponential.
    """

    def __init__(self, base: Value, test: Callable[[Value], bool]) -> None:
        super().__init__(base, test)
        self._passes: dict[Value, bool] = {}

    def contains(self, value: Value) -> bool:
        if not member(value, self.base):
            return False
        if not self.is_finite():  # the value may be an infinite set, which cannot be looked up
            return self.test(value)
        if value not in self._passes:
            if len(self._passes) > _LARGEST_LISTED_AT_ONCE:
                self._passes.clear()
            self._passes[value] = self.test(value)
        return self._passes[value]


class Difference(Filter):
    """`base \\ removed`, for a lazy `base`."""

    def __init__(self, base: Value, removed: Value) -> None:
        super().__init__(base, lambda value: not member(value, removed))
        self.removed = removed

    def parts(self) -> object:
        return self.base, self.removed

    def is_infinite(self) -> bool:
        return is_infinite(self.base) and is_finite(self.removed)

    def describe(self, show: Show) -> str:
        return f"({show(self.base)} \\ {show(self.removed)})"
