"""How the types of the spec language relate: subtypes, and the least common type of two types.

An operator whose arguments need a common type finds it with `join`; `build.fit` then converts each
argument to it. For example, the join of `0..3` and `2..5` is `0..5`, and that of `T` and `T?` is
`T?`. Unknown, the element type of `{}`, joins with everything.

There are two relations. `fits` is what the type checker demands. It ignores ranges and capacities
(the most elements that a collection may have), which are checked when a value is stored.
`is_subtype` respects them, and so tells when that check is not needed. `0..5` fits `0..3`, but is
not a subtype of it.

A union, `A or B`, has records as its variants. The ends of a range and the capacity of a
collection are bounds, annotated as `Any` here. A bound is an int, None for no limit, or an
expression over the spec's parameters, which has a value only in an instance. `types.card` counts
the values of a type, and raises `Infinite` if it cannot.
"""

from __future__ import annotations

from typing import Any

from spectrace.core.base.source import Span
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.tree import memoized_in_tree


class TypeMismatch(Exception):
    """An operator does not accept these arguments.

    expected: what it accepts, or a description of the problem.
    position: the index of the wrong argument, if there is just one.
    actual: what it was given instead.
    span: the location of the operator, if it is known.
    """

    def __init__(
        self, expected: str, position: int | None = None, actual: str | None = None
    ) -> None:
        super().__init__(expected if actual is None else f"{expected}, not {actual}")
        self.expected = expected
        self.actual = actual
        self.position = position
        self.span: Span | None = None


def same_declaration(a: types.Type, b: types.Type) -> bool:
    """Are these the same sort, enum or record?

    The name is not enough, since two specs can declare it, and engines store members and fields by
    position. The caller compares the types of fields.
    """
    match a, b:
        case types.Record(n, fs), types.Record(m, gs):
            return n == m and [name for name, _ in fs] == [name for name, _ in gs]
        case types.Enum(), types.Enum():
            return a == b
        case types.Sort(n, _), types.Sort(m, _):
            return n == m
    return False


def join(a: types.Type, b: types.Type) -> types.Type:
    """The smallest type that has all values of both. Raises TypeMismatch."""
    if a is b or a == b:
        return a
    if type(a) is types.Int and type(b) is types.Int:
        return types.Int(_min_bound(a.lo, b.lo), _max_bound(a.hi, b.hi))
    match a, b:
        case (types.Unknown(), t) | (t, types.Unknown()):
            return t
        case (types.Option(x), types.Option(y)) | (types.Option(x), y) | (x, types.Option(y)):
            inner = join(x, y)
            return inner if isinstance(inner, types.Option) else types.Option(inner)
        case types.Set(x, _), types.Set(y, _):
            return _join_sets(a, b, join(x, y))
        case types.BagOf(x, c1), types.BagOf(y, c2):
            return types.BagOf(join(x, y), _max_bound(c1, c2))
        case types.Seq(x, c1), types.Seq(y, c2):
            return types.Seq(join(x, y), _max_bound(c1, c2))
        case types.Tuple(xs), types.Tuple(ys) if len(xs) == len(ys):
            return types.Tuple(tuple(map(join, xs, ys)))
        case types.MapOf(k1, v1), types.MapOf(k2, v2) if _unnamed(k1) == _unnamed(k2):
            return types.MapOf(k1, join(v1, v2))
        case types.Record(n, fs), types.Record(m, gs) if n == m:
            if not same_declaration(a, b):
                raise TypeMismatch(f"two records are called {n}")
            pairs = zip(fs, gs, strict=True)
            return types.Record(n, tuple((field, join(t, u)) for (field, t), (_, u) in pairs))
        case types.Union() | types.Record(), types.Union() | types.Record() if not (
            types.is_dict(a) or types.is_dict(b)
        ):
            own = {r.name: r for r in variants(a)}
            other = {r.name: r for r in variants(b)}
            # If one union includes the other, the result keeps its order of variants.
            if own.keys() < other.keys():
                own, other = other, own
            new = (r for n, r in other.items() if n not in own)
            return types.Union((*(join(r, other.get(n, r)) for n, r in own.items()), *new))  # type: ignore[arg-type]
    raise TypeMismatch(f"{types.show(a)} and {types.show(b)} have nothing in common")


def _unnamed(t: types.Type) -> types.Type:
    """The type without the names of its ranges, so that `Slot` equals `0..1`."""
    return types.Int(t.lo, t.hi) if isinstance(t, types.Int) else types.rebuild(t, _unnamed)


@memoized_in_tree
def has_unknown(t: types.Type) -> bool:
    """Does the type contain Unknown, from a literal such as `{}` or from an earlier error?"""
    return isinstance(t, types.Unknown) or any(map(has_unknown, types.children(t)))


def variants(t: types.Type) -> tuple[types.Record, ...]:
    """The records that a value of this type can be."""
    if isinstance(t, types.Union):
        return t.variants
    return (t,) if isinstance(t, types.Record) else ()


@memoized_in_tree
def union_shapes(t: types.Type) -> frozenset[frozenset[str]]:
    """The names of the records in each `A or B` of a type."""
    own = [frozenset(r.name for r in t.variants)] if isinstance(t, types.Union) else []
    return frozenset(own).union(*map(union_shapes, types.children(t)))


def comparison_type(a: types.Type, b: types.Type) -> types.Type:
    """Returns the common type of two values that are compared. Raises TypeMismatch.

    Two records of different names have a join, `A or B`, but comparing them is a mistake. So the
    join may contain no union that neither type has.
    """
    t = join(a, b)
    if union_shapes(t) - union_shapes(a) - union_shapes(b):
        raise TypeMismatch(f"{types.show(a)} and {types.show(b)} have nothing in common")
    return t


def _join_sets(a: types.Type, b: types.Type, elem: types.Type) -> types.Type:
    """Returns the common type of two sets, which has the larger capacity.

    If only one has a capacity, the other's is the number of its possible elements.
    """
    assert isinstance(a, types.Set) and isinstance(b, types.Set)
    # Either both have a capacity, or neither has one and the element type of one includes the
    # other's.
    if (a.cap is None) == (b.cap is None) and (a.cap is not None or elem in (a.elem, b.elem)):
        return types.Set(elem, _max_bound(a.cap, b.cap))
    return result_set_type(elem, _max_bound(max_elements(a), max_elements(b)))


def _min_bound(a: Any, b: Any) -> Any:
    """Returns the lesser of two bounds; None (no bound) unless both are ints or they are equal."""
    if isinstance(a, int) and isinstance(b, int):
        return min(a, b)
    return a if a == b else None


def _max_bound(a: Any, b: Any) -> Any:
    if isinstance(a, int) and isinstance(b, int):
        return max(a, b)
    return a if a == b else None


def fits(a: types.Type, b: types.Type) -> bool:
    """Can a value of type a be stored as a b, if ranges and capacities are ignored?"""
    match a, b:
        case _ if a is b or a == b:
            return True
        case types.Unknown(), _:
            return True
        case types.Int(), types.Int():
            return True
        case (
            (types.Set(x, _), types.Set(y, _))
            | (types.BagOf(x, _), types.BagOf(y, _))
            | (types.Seq(x, _), types.Seq(y, _))
            | (types.Option(x), types.Option(y))
        ):
            return fits(x, y)
        case x, types.Option(y):
            return fits(x, y)
        case types.Tuple(xs), types.Tuple(ys):
            return len(xs) == len(ys) and all(map(fits, xs, ys))
        case types.MapOf(k1, v1), types.MapOf(k2, v2):
            return fits(k1, k2) and fits(v1, v2)
        case types.Record(), types.Record():
            return same_declaration(a, b) and all(map(fits, types.children(a), types.children(b)))
        case (types.Union(), types.Union() | types.Record()) | (types.Record(), types.Union()):
            # One common variant is enough. Like a range, the variant is checked when it is stored.
            pairs = _common_variants(a, b)
            return bool(pairs) and all(fits(x, y) for x, y in pairs)
    return same_declaration(a, b)


def _common_variants(a: types.Type, b: types.Type) -> list[tuple[types.Record, types.Record]]:
    """The pairs of records of one name that values of a and b can be."""
    into = {r.name: r for r in variants(b)}
    return [(r, into[r.name]) for r in variants(a) if r.name in into]


def is_ordered(t: types.Type) -> bool:
    """Do its values have an order (for < and <=)?"""
    match t:
        case types.Int() | types.Enum() | types.Unknown():
            return True
        case types.Option() | types.Tuple() | types.Record():
            return all(map(is_ordered, types.children(t)))
    return False


def trim_capacity(elem: types.Type, cap: Any) -> types.Set:
    """set[elem, cap], without the capacity if no set can exceed it."""
    try:
        if isinstance(cap, int) and cap >= types.card(elem):
            cap = None
    except types.Infinite:
        pass
    return types.Set(elem, cap)


def max_elements(t: types.Type) -> Any:
    """The most elements that a set can have; None if unknown, and 0 for other types."""
    if not isinstance(t, types.Set):
        return 0
    try:
        return t.cap if t.cap is not None else types.card(t.elem)
    except types.Infinite:
        return 0 if isinstance(t.elem, types.Unknown) else None


MAX_UNCAPPED_SET = 4096  # sets of up to this many possible elements need no capacity


def result_set_type(elem: types.Type, cap: Any) -> types.Set:
    """The type of a computed set: it has a capacity only if `elem` has many values."""
    try:
        return types.Set(elem) if types.card(elem) <= MAX_UNCAPPED_SET else trim_capacity(elem, cap)
    except types.Infinite:
        return trim_capacity(elem, cap)


def with_sizes_from(a: types.Type, t: types.Type) -> types.Type:
    """Returns type t, with missing bounds and capacities taken from type a.

    For example, a value of `0..3` that is converted to an optional number of any range gets the
    type `(0..3)?`, which is finite.
    """
    if types.is_dict(t):  # unlike a record, it may have missing sizes
        pairs = types.pairs_of(a) if types.is_dict(a) else a
        return types.rebuild(t, lambda wanted: with_sizes_from(pairs, wanted))
    if isinstance(t, (types.Sort, types.Bool, types.Enum, types.Record, types.Union)):
        return t
    if type(t) is types.Int and t.lo is not None and t.hi is not None:
        return t
    match a, t:
        case types.Int() | types.Unknown(), types.Int(None, None):
            return a
        case (
            types.Unknown(),
            types.Tuple() | types.Set() | types.Seq() | types.BagOf() | types.MapOf(),
        ):
            return _make_finite(t)
        case types.Int(_, int(high)), types.Int(int(lo), None):
            return types.Int(lo, max(lo, high))
        case types.Int(int(low), _), types.Int(None, int(hi)):
            return types.Int(min(low, hi), hi)
        case types.Option(x), types.Option(y):
            return types.Option(with_sizes_from(x, y))
        case x, types.Option(y):
            return types.Option(with_sizes_from(x, y))
        case types.Set(x, _), types.Set(y, cap):
            inner = with_sizes_from(x, y)
            if inner == y:
                return t
            return result_set_type(inner, max_elements(a) if cap is None else cap)
        case (types.Seq(x, c), types.Seq(y, cap)) | (types.BagOf(x, c), types.BagOf(y, cap)):
            return type(t)(with_sizes_from(x, y), c if cap is None else cap)  # type: ignore[call-arg]
        case types.Tuple(xs), types.Tuple(ys) if len(xs) == len(ys):
            return types.Tuple(tuple(map(with_sizes_from, xs, ys)))
        case types.MapOf(_, x), types.MapOf(k, y):
            return types.MapOf(k, with_sizes_from(x, y))
    return t


def _make_finite(t: types.Type) -> types.Type:
    """Fills in the missing sizes of the type of a value that cannot exist, so any will do."""
    match t:
        case types.Int(None, None):
            return types.Int(0, 0)
        case types.Seq(elem, None) | types.BagOf(elem, None):
            return type(t)(_make_finite(elem), 1)
    return types.rebuild(t, _make_finite)


def card_of(t: types.Type) -> int:
    """The number of values of a type. Raises TypeMismatch if it is infinite."""
    try:
        return types.card(t)
    except types.Infinite:
        raise TypeMismatch(f"a set of {types.show(t)}, which has no bounds here") from None


def is_subtype(a: types.Type, b: types.Type) -> bool:
    """Is every value of the finite type a also a value of b, so that a conversion cannot fail?"""
    match a, b:
        case _ if a == b:
            return True
        case types.Unknown(), _:
            return True
        case types.Int(int(l1), int(h1)), types.Int(int(l2), int(h2)):
            return l2 <= l1 and h1 <= h2
        case types.Option(x), types.Option(y):
            return is_subtype(x, y)
        case _, types.Option(y):
            return is_subtype(a, y)
        case (
            (types.Set(x, c1), types.Set(y, c2))
            | (types.Seq(x, c1), types.Seq(y, c2))
            | (types.BagOf(x, c1), types.BagOf(y, c2))
        ):
            return _has_size_at_most(a, c1, c2) and is_subtype(x, y)
        case types.Set(types.Unknown(), _), types.BagOf():  # `{}` is the empty bag too
            return True
        case types.Tuple(xs), types.Tuple(ys):
            return all(map(is_subtype, xs, ys))
        case types.MapOf(k1, v1), types.MapOf(k2, v2):
            return k1 == k2 and is_subtype(v1, v2)
        case types.Record(), types.Record():
            return same_declaration(a, b) and all(
                map(is_subtype, types.children(a), types.children(b))
            )
        case (types.Union(), types.Union() | types.Record()) | (types.Record(), types.Union()):
            into = {r.name: r for r in variants(b)}
            return all(r.name in into and is_subtype(r, into[r.name]) for r in variants(a))
    return False


def check_keys(a: types.Type, b: types.Type, span: Span | None) -> None:
    """Raises TypeMismatch if a conversion from a to b would change the keys of a map."""
    match a, b:
        case types.MapOf(k1, _), types.MapOf(k2, _) if not _same_keys(k1, k2):
            text = f"this map has the keys {types.show(k1)}, and it must have {types.show(k2)}"
            error = TypeMismatch(text)
            error.span = span
            raise error
        case _, types.Option(y) if not isinstance(a, types.Option):
            check_keys(a, y, span)
        case types.Record() | types.Union(), _:
            for own, other in _common_variants(a, b):
                if own != other:  # two specs can declare different records of one name
                    for x, y in zip(types.children(own), types.children(other)):
                        check_keys(x, y, span)
        case _:
            for x, y in zip(types.children(a), types.children(b)):
                check_keys(x, y, span)


def _same_keys(a: types.Type, b: types.Type) -> bool:
    """Do the types have the same values in the same order? Engines store a map by position."""
    return is_subtype(a, b) and is_subtype(b, a) and _variant_order(a) == _variant_order(b)


def _variant_order(t: types.Type) -> list[str]:
    own = [r.name for r in variants(t)]
    return own + [name for part in types.children(t) for name in _variant_order(part)]


def _has_size_at_most(t: types.Type, own_capacity: Any, capacity: Any) -> bool:
    """Does no collection of type t have more than `capacity` elements (None: no limit)?"""
    if capacity is None or (own_capacity is not None and own_capacity <= capacity):
        return True
    return isinstance(t, types.Set) and card_of(t.elem) <= capacity
