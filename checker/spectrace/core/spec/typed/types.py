"""The types of the spec language.

A type is an immutable tree. In a Model (the typed spec) the bounds of integers, sequences and bags
may be expressions over parameters. In an Instance (the spec with its sizes) they are numbers and
every sort has a size, so a type has finitely many values. `values(t)` lists them in the canonical
order, in which the position of a value is its rank, and `card(t)` is their number. values.py has
the Python objects that represent them.
"""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from functools import cache
from itertools import combinations_with_replacement, product, repeat
from operator import itemgetter
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.spec.typed.tree import Tree, memoized_in_tree
from spectrace.core.spec.typed.values import DICT as DICT
from spectrace.core.spec.typed.values import Bag, Id, Map, Rec, Sparse, Value

HUGE = 1 << 4096  # counts of values saturate here
MAX_DENSE_KEYS = 1 << 20  # maps from a larger sort or range of integers are Sparse
MANY_KEYS = 1 << 12  # a larger map is worth a shortcut for its equal values
MAX_CACHED_VALUES = 64  # scalar types with up to this many values keep a list of them
PAIRS = "items()"  # the field of a dictionary; it is printed as the call that reads it
# A Tree is an expression over parameters (ir.Expr), which has a value in an instance.
Bound = int | Tree | None


@dataclass(frozen=True)
class Type(Tree):
    """Base of all types."""


@dataclass(frozen=True)
class Bool(Type):
    """false, true."""


@dataclass(frozen=True)
class Int(Type):
    """The integers lo..hi, both included.

    A bound of None means that there is none. Only intermediate results have such a type, and no
    stored value does.
    """

    lo: Bound = None
    hi: Bound = None
    name: str | None = None  # the declared name, for messages
    # In an instance, equal ranges are one type, so the declared name is kept here, where it is not
    # compared. Only the reader of a log's values needs it (logs/spec/values.py).
    declared: str | None = field(default=None, compare=False, repr=False)


@dataclass(frozen=True)
class Enum(Type):
    """Named members, ordered as declared."""

    name: str
    members: tuple[str, ...]


@dataclass(frozen=True)
class Sort(Type):
    """Interchangeable identities; `size` is None until an instance gives it."""

    name: str
    size: int | None = None


@dataclass(frozen=True)
class Option(Type):
    """`none` or a value of `elem`, which is not an Option itself."""

    elem: Type


@dataclass(frozen=True)
class Record(Type):
    """Fields in declared order. A message type is a record, too."""

    name: str
    fields: tuple[tuple[str, Type], ...]

    def index(self, field: str) -> int:
        """Position of a field; ValueError if there is none."""
        return [f for f, _ in self.fields].index(field)


@memoized_in_tree
def positions(t: Record) -> dict[str, int]:
    """The position of each field."""
    return {name: i for i, (name, _) in enumerate(t.fields)}


@dataclass(frozen=True)
class Union(Type):
    """One of several records, told apart by name: `A or B`, or the messages of a network."""

    variants: tuple[Record, ...]

    def index(self, name: str) -> int:
        return [r.name for r in self.variants].index(name)


@dataclass(frozen=True)
class Tuple(Type):
    elems: tuple[Type, ...]


@dataclass(frozen=True)
class Set(Type):
    """A finite set of at most `cap` elements (None: no limit)."""

    elem: Type
    cap: Bound = None


@dataclass(frozen=True)
class BagOf(Type):
    """A multiset of at most `cap` elements, counted with multiplicity."""

    elem: Type
    cap: Bound = None


@dataclass(frozen=True)
class MapOf(Type):
    """A total map."""

    key: Type
    val: Type


def is_sparse(t: MapOf) -> bool:
    """Has this map type so many keys that its values are `Sparse`?

    Such a map stores a default, and only the entries that differ from it.
    """
    if isinstance(t.key, Sort):
        return (t.key.size or 0) > MAX_DENSE_KEYS
    return (
        isinstance(t.key, Int)
        and isinstance(t.key.lo, int)
        and isinstance(t.key.hi, int)
        and t.key.hi - t.key.lo >= MAX_DENSE_KEYS
    )


@dataclass(frozen=True)
class Seq(Type):
    """A sequence of at most `cap` elements, indexed from 0."""

    elem: Type
    cap: Bound = None


@dataclass(frozen=True)
class Unknown(Type):
    """The element type of `{}` and `[]`, and the type of the value in `none`: it has no values.

    No variable has such a type.
    """


BOOL = Bool()
INT = Int()


def dict_with(pairs: Set) -> Record:
    """The type of a dictionary, which is stored as a record around the set of its pairs."""
    return Record(DICT, ((PAIRS, pairs),))


def dict_of(key: Type, value: Type) -> Record:
    return dict_with(Set(Tuple((key, value))))


def is_dict(t: Type | None) -> bool:
    return type(t) is Record and t.name == DICT


def pairs_of(dictionary: Type) -> Set:
    (pairs,) = children(dictionary)
    assert isinstance(pairs, Set)
    return pairs


def dict_parts(dictionary: Type) -> tuple[Type, Type]:
    """The types of the keys and of the values."""
    key, value = children(pairs_of(dictionary).elem) or (Unknown(), Unknown())
    return key, value


@memoized_in_tree
def has_dict(t: Type) -> bool:
    return is_dict(t) or any(map(has_dict, children(t)))


def children(t: Type) -> tuple[Type, ...]:
    """The types of the parts of a value."""
    if is_scalar(t):  # most types
        return ()
    match t:
        case Option() | Set() | BagOf() | Seq():
            return (t.elem,)
        case MapOf(k, v):
            return (k, v)
        case Tuple(items):
            return items
        case Record(_, fields):
            return tuple(ft for _, ft in fields)
        case Union(variants):
            return variants
    return ()


def walk_type(t: Type) -> Iterator[Type]:
    """Yields a type and all types within it, each before its parts."""
    yield t
    for part in children(t):
        yield from walk_type(part)


def has_sparse_map(t: Type) -> bool:
    return any(isinstance(part, MapOf) and is_sparse(part) for part in walk_type(t))


def sorts_in(t: Type) -> set[Sort]:
    """Every sort that occurs in a type."""
    if isinstance(t, Sort):
        return {t}
    return set().union(*(sorts_in(c) for c in children(t)))


def is_scalar(t: Type) -> bool:
    """Is a value a single number (bool, int, enum, sort)?"""
    return isinstance(t, (Bool, Int, Enum, Sort))


class Infinite(Exception):
    """The type does not have finitely many values: an unbounded integer, a sort without a size."""


@memoized_in_tree
@cache
def card(t: Type) -> int:
    """The number of values of a finite type, at most HUGE. Raises Infinite."""
    return min(_card(t), HUGE)


def _card(t: Type) -> int:
    match t:
        case Bool():
            return 2
        case Int(int(lo), int(hi)):
            return max(0, hi - lo + 1)
        case Enum(_, members):
            return len(members)
        case Sort(_, int(n)):
            return n
        case Unknown():
            return 0
        case Option(e):
            return 1 + card(e)
        case Record() | Tuple():
            return math.prod(map(card, children(t)))
        case Union(variants):
            return sum(map(card, variants))
        case Set(e, None):
            return _power(2, card(e))
        case Set(e, int(cap)):
            return _saturating_sum(_binomial(card(e), k) for k in range(min(cap, card(e)) + 1))
        case BagOf(e, int(cap)):
            return _binomial(card(e) + cap, cap)  # the sum of the numbers of bags of each size
        case MapOf(k, v):
            return _power(card(v), card(k))
        case Seq(e, int(cap)):
            if card(e) <= 1:
                return 1 + cap * card(e)
            return _saturating_sum(_power(card(e), k) for k in range(cap + 1))
    raise Infinite(t)


def _power(base: int, n: int) -> int:
    """Returns base ** n, or HUGE without computing it if it is sure to be larger."""
    return HUGE if base > 1 and n * (base.bit_length() - 1) > 4096 else int(base**n)


def _saturating_sum(ns: Iterator[int]) -> int:
    """The sum, at most HUGE."""
    total = 0
    for n in ns:
        total += n
        if total >= HUGE:
            return HUGE
    return total


def _binomial(n: int, k: int) -> int:
    return HUGE if min(k, n - k) > 4096 else math.comb(n, k)  # it is at least 2 ** min(k, n - k)


def values(t: Type) -> Iterator[Value]:
    """All values of a finite type, in rank order: the first has rank 0. Raises Infinite."""
    return iter(_cached_values(t) or _values(t))


@memoized_in_tree
def _cached_values(t: Type) -> tuple[Value, ...]:
    """The values of a small scalar type, which are needed often; empty for other types."""
    try:
        return tuple(_values(t)) if is_scalar(t) and card(t) <= MAX_CACHED_VALUES else ()
    except Infinite:
        return ()


def _values(t: Type) -> Iterator[Value]:
    match t:
        case Bool():
            yield from (False, True)
        case Int(int(lo), int(hi)):
            for x in range(lo, hi + 1):  # noqa: UP028 - a time limit must be able to interrupt it
                yield x
        case Enum(_, members):
            yield from members
        case Unknown():
            return
        case Sort(s, int(n)):
            yield from (Id(s, i) for i in range(n))
        case Option(e):
            yield None
            yield from values(e)
        case Record(n, fields):
            yield from (Rec(n, vs) for vs in _product([f for _, f in fields]))
        case Union(variants):
            for v in variants:
                yield from values(v)
        case Tuple(items):
            yield from _product(items)
        case Set(e, cap):
            elems = list(values(e))
            yield from map(frozenset, _subsets(elems, len(elems) if cap is None else cap))  # type: ignore[arg-type]
        case BagOf(e, int(cap)):
            elems = list(values(e))
            for k in range(cap + 1):
                yield from (Bag(Counter(c)) for c in combinations_with_replacement(elems, k))
        case MapOf(k, v):
            keys = list(values(k))
            for vs in _product([v] * len(keys)):
                yield Map(zip(keys, vs, strict=True))
        case Seq(e, int(cap)):
            for k in range(cap + 1):
                yield from _product([e] * k)
        case _:
            raise Infinite(t)


def default_value(t: Type) -> Value:
    """A default value of a type: the lowest, first or empty one."""
    match t:
        case Int(lo, _):
            return lo if isinstance(lo, int) else 0
        case Enum(_, members):
            return members[0]
        case Sort(name):
            return Id(name, 0)
        case Option():
            return None
        case Record(name, fields):
            return Rec(name, tuple(default_value(f) for _, f in fields))
        case Union(variants):
            return default_value(variants[0])
        case Tuple(items):
            return tuple(map(default_value, items))
        case Set():
            return frozenset()
        case Seq():
            return ()
        case BagOf():
            return Bag()
        case MapOf(k, v):
            return Map((x, default_value(v)) for x in values(k))
    return next(values(t))


def _subsets(elems: list[Value], cap: int) -> Iterator[tuple[Value, ...]]:
    """Subsets of at most `cap` elements, in the order of their bit masks."""
    yield ()
    if cap > 0:
        for i, last in enumerate(elems):
            yield from ((*rest, last) for rest in _subsets(elems[:i], cap - 1))


def _product(ts: Iterable[Type]) -> Iterator[tuple[Value, ...]]:
    """Tuples in mixed-radix order; the FIRST component is the least significant digit."""
    for reverse in product(*(list(values(t)) for t in reversed(list(ts)))):
        yield tuple(reversed(reverse))


def is_member(v: Value, t: Type) -> bool:
    """Is `v` a value of the finite type `t`?

    Only ranges and capacities are checked: inference has checked the rest.
    """
    if v is None:
        return type(t) is Option
    if type(t) is Int:  # `match` would take three times as long
        return not (isinstance(t.lo, int) and isinstance(t.hi, int)) or t.lo <= v <= t.hi
    if type(t) in (Bool, Enum, Sort):
        return True
    if type(t) is Option:
        return is_member(v, t.elem)
    if type(t) is Record:
        return v.name == t.name and all(map(is_member, v.values, map(itemgetter(1), t.fields)))
    if type(t) is Union:
        for r in t.variants:
            if v.name == r.name:
                return is_member(v, r)
        return False
    return _has_valid_parts(v, t)


def _has_valid_parts(v: Value, t: Type) -> bool:
    if type(t) is MapOf:
        image = v.image() if isinstance(v, Sparse) or len(v) > MANY_KEYS else v.values()
        return all(map(is_member, image, repeat(t.val)))
    if type(t) is Tuple:
        return all(is_member(x, e) for x, e in zip(v, t.elems, strict=True))
    if not isinstance(t, (Seq, Set, BagOf)) or not v:
        return type(t) is not Unknown
    if t.cap is not None and len(v) > t.cap:  # type: ignore[operator]
        return False
    if type(t.elem) is Int and None not in v:  # a fast path for long sequences
        return is_member(min(v), t.elem) and is_member(max(v), t.elem)
    return all(map(is_member, v, repeat(t.elem)))


def show(t: Type) -> str:
    """A type as the user writes it."""
    match t:
        case Bool():
            return "bool"
        case Int(lo, hi, name):
            is_unbounded = _is_left_out(lo) and _is_left_out(hi)
            return name or ("int" if is_unbounded else f"{_show_bound(lo)}..{_show_bound(hi)}")
        case Record() if is_dict(t):
            return f"dict[{', '.join(map(show, dict_parts(t)))}]"
        case Enum(name, _) | Sort(name, _) | Record(name, _):
            return name
        case Option(e):
            return f"{show(e)}?"
        case Union(variants):
            return " or ".join(v.name for v in variants)
        case Tuple(items):
            return "(" + ", ".join(map(show, items)) + ")"
        case Set(e, cap):
            return f"set[{show(e)}{_show_capacity(cap)}]"
        case BagOf(e, cap):
            return f"bag[{show(e)}{_show_capacity(cap)}]"
        case Seq(e, cap):
            return f"seq[{show(e)}{_show_capacity(cap)}]"
        case MapOf(k, v):
            return f"map {show(k)} -> {show(v)}"
        case _:
            return "?"


def _show_bound(b: Any) -> str:
    return str(b) if isinstance(b, int) else "_"


def _show_capacity(cap: Any) -> str:
    return "" if _is_left_out(cap) else f", {_show_bound(cap)}"


def _is_left_out(b: Any) -> bool:
    """Does the spec leave this size out, as in `int` or `seq[T]`?

    A model then has an `OpenSize` in its place, and an instance has a `Capacity`, an int that the
    checker has chosen. Both have the attribute `left_out`.
    """
    return b is None or getattr(b, "left_out", False)


def rebuild(t: Type, f: Callable[[Type], Any]) -> Type:
    """The type with `f` applied to the types of its parts."""
    match t:
        case Option(e) | Set(e, _) | BagOf(e, _) | Seq(e, _):
            return replace(t, elem=f(e))
        case MapOf(k, v):
            return MapOf(f(k), f(v))
        case Tuple(items):
            return Tuple(tuple(f(e) for e in items))
        case Record(n, fields):
            return Record(n, tuple((name, f(ft)) for name, ft in fields))
        case Union(variants):
            return Union(tuple(f(v) for v in variants))
        case _:
            return t
