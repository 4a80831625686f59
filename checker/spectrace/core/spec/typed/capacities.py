"""Sizes that a spec leaves out, such as the length of `seq[Entry]` or the range of `int`.

States are packed into a fixed number of bits, so every type needs a size. In a model (the typed
spec) a missing size is an `OpenSize`. In an instance (the spec with finite sizes) it is a
`Capacity`: a named number that starts small. A value that overflows a capacity is not an error in
the spec: the search continues in an instance with a larger one (sizing/widening.py). The sizes that
such a value would take are its `needs`, a dict by the names of the capacities.

A name is usually the place of the type in the text, such as "raft.spec:12:10". An `int` has two
capacities, whose names have the prefixes "least " and "most ".

Invariant: a search without an overflow has the same result with any larger capacities. So nothing
else may depend on a Capacity, and types that contain one are never enumerated. The exception is a
search with a view (view.py), whose result may depend on them.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.subtyping import variants
from spectrace.core.spec.typed.tree import memoized_in_tree
from spectrace.core.spec.typed.values import Sparse, Value

DEFAULT_KEY = ""  # the key of the default for all capacities without an entry

# The initial capacities, which are enough for a small search.
FIRST_ELEMENTS = 16
FIRST_MAGNITUDE = 64  # numbers from -64 to 63
FIRST_DEPTH = 5  # of recursive calls

# Practically unlimited capacities, for engines that do not pack states.
UNLIMITED_CAPACITIES: Mapping[str, int] = {DEFAULT_KEY: 1 << 30}
MAX_MAGNITUDE = 1 << 62  # the limit of numbers with these

# The names of capacities begin with these, unless they limit a number of elements.
LOWER_PREFIX = "least "  # the lower end of a range
UPPER_PREFIX = "most "  # the upper end
DEPTH = "depth of "  # the depth of a recursion
ROUNDS = "rounds of "  # those of a `while`, which has a limit of its own

MAX_UNSIZED_SET = 128  # a set of more possible elements may be stored as a list, which needs a size
OVERFLOW_TEXT = "overflow in"  # the beginning of the message of an overflow


@dataclass(frozen=True)
class OpenSize(ir.Param):
    """A size that the spec leaves out. `name` identifies its location in the spec."""

    left_out = True  # see types.show


class Capacity(int):
    """The value of an `OpenSize` in an instance, with the same `name`."""

    left_out = True

    name: str

    def __new__(cls, n: int, name: str = "") -> Capacity:
        capacity = super().__new__(cls, n)
        capacity.name = name
        return capacity

    def note(self, needs: dict[str, int], n: int) -> None:
        """Records n in `needs` if it is the most extreme value for this capacity so far."""
        extreme = min if self.name.startswith(LOWER_PREFIX) else max
        needs[self.name] = extreme(n, needs.get(self.name, n))


def get_capacity(capacities: Mapping[str, int], name: str) -> Capacity:
    """The capacity of this name. `capacities` has those that differ from the initial ones."""
    if name in capacities:
        return Capacity(capacities[name], name)
    if name.startswith(DEPTH):
        return Capacity(capacities.get(DEFAULT_KEY, FIRST_DEPTH), name)
    # A default is set only by UNLIMITED_CAPACITIES.
    magnitude = MAX_MAGNITUDE if DEFAULT_KEY in capacities else FIRST_MAGNITUDE
    if name.startswith(LOWER_PREFIX):
        return Capacity(-magnitude, name)
    if name.startswith(UPPER_PREFIX):
        return Capacity(magnitude - 1, name)
    return Capacity(capacities.get(DEFAULT_KEY, FIRST_ELEMENTS), name)


def capacity_for_set(
    elem: types.Type, t: types.Type, capacities: Mapping[str, int]
) -> Capacity | None:
    """The capacity for a set type `t` of the model that declares none.

    None if `elem`, its element type in the instance, is small or infinite.
    """
    try:
        is_small = types.card(elem) <= MAX_UNSIZED_SET
    except types.Infinite:
        return None
    return None if is_small else get_capacity(capacities, types.show(t))


def capacities_in(t: types.Type) -> Iterator[Capacity]:
    """The sizes of an instance's type that the spec leaves out."""
    for size in (getattr(t, "cap", None), getattr(t, "lo", None), getattr(t, "hi", None)):
        if isinstance(size, Capacity):
            yield size
    for part in types.children(t):
        yield from capacities_in(part)


@memoized_in_tree
def has_capacities(t: types.Type) -> bool:
    return any(True for _ in capacities_in(t))


class CapacityExceeded(Exception):
    """An instance needs larger capacities, for example for a constant or an initial value.

    needs: see `exceeded_capacities`.
    """

    def __init__(self, needs: dict[str, int]) -> None:
        super().__init__(", ".join(needs))
        self.needs = needs


def enlarge_capacities(
    capacities: Mapping[str, int], needs: Mapping[str, int], times: float = 1.5
) -> dict[str, int]:
    """The capacities, with those in `needs` enlarged to about `times` the need.

    Geometric growth reaches any size in few steps.
    """
    return {**capacities, **{name: _enlarge(name, n, times) for name, n in needs.items()}}


def _enlarge(name: str, need: int, times: float) -> int:
    if name.startswith(DEPTH):
        return 2 * need
    magnitude = 1 << int(abs(need) * times).bit_length()  # ranges use whole bits
    if name.startswith(LOWER_PREFIX):
        return -magnitude if need < 0 else 0
    if name.startswith(UPPER_PREFIX):
        return magnitude - 1 if need > 0 else 0
    return max(need + 1, int(need * times))


def with_capacities_of(t: types.Type, a: types.Type) -> types.Type:
    """Returns type t with its capacities replaced by the sizes of type a.

    Only the sizes that the spec declares remain as limits. So if a value of a does not fit the
    result, that is an error in the spec and not an overflow. For example, if t is a sequence of
    `0..3` with a capacity of 16, and a is a sequence of at most 20 of `0..9`, the result has at
    most 20 of `0..3`.
    """
    match t, a:
        case types.Option(x), types.Option(y):
            return types.Option(with_capacities_of(x, y))
        case types.Option(x), _:
            return types.Option(with_capacities_of(x, a))
        case types.Int(lo, hi), types.Int(least, most):
            return replace(t, lo=_replace_capacity(lo, least), hi=_replace_capacity(hi, most))
        case types.Seq(x, cap), types.Seq(y, size):
            return types.Seq(with_capacities_of(x, y), _replace_capacity(cap, size))
        case types.BagOf(x, cap), types.BagOf(y, size):
            return types.BagOf(with_capacities_of(x, y), _replace_capacity(cap, size))
        case types.Set(x, cap), types.Set(y, size):
            return types.Set(with_capacities_of(x, y), _replace_capacity(cap, size))
        case types.MapOf(k, x), types.MapOf(_, y):
            return types.MapOf(k, with_capacities_of(x, y))
        case types.Tuple(xs), types.Tuple(ys):
            return types.Tuple(tuple(map(with_capacities_of, xs, ys)))
        case types.Record(name, own_fields), types.Record(other, other_fields) if name == other:
            pairs = zip(own_fields, other_fields, strict=True)
            fields = tuple((field, with_capacities_of(x, y)) for (field, x), (_, y) in pairs)
            return types.Record(name, fields)
        case (types.Union(), types.Union() | types.Record()) | (types.Record(), types.Union()):
            by_name = {r.name: r for r in variants(a)}
            new = tuple(with_capacities_of(r, by_name.get(r.name, r)) for r in variants(t))
            return types.Union(new) if isinstance(t, types.Union) else new[0]  # type: ignore[arg-type]
    return t


def _replace_capacity(bound: types.Bound, replacement: types.Bound) -> types.Bound:
    return replacement if isinstance(bound, Capacity) else bound


def exceeded_capacities(v: Value, t: types.Type) -> dict[str, int]:
    """Returns the capacities of type t that are too small for v, with the sizes needed.

    The result is empty if v fits, but also if v breaks a declared limit, so that no capacity would
    help.
    """
    needs: dict[str, int] = {}
    if not record_needs(v, t, needs):
        return {}
    # Those of a fold may differ under one name. The tightest comes last, and counts.
    limits = {each.name: int(each) for each in sorted(capacities_in(t), key=abs, reverse=True)}
    return {name: n for name, n in needs.items() if _exceeds(name, n, limits[name])}


def _exceeds(name: str, need: int, limit: int) -> bool:
    return need < limit if name.startswith(LOWER_PREFIX) else need > limit


def record_needs(v: Value, t: types.Type, needs: dict[str, int]) -> bool:
    """Records in `needs` the size that v needs for each capacity of t.

    Returns False if v would not fit with any capacities.
    """
    match t:
        case types.Option(e):
            return v is None or record_needs(v, e, needs)
        case _ if v is None:
            return False
        case types.Int(lo, hi):
            return _can_fit(v, lo, v >= lo, needs) and _can_fit(v, hi, v <= hi, needs)
        case types.Record(name, fields):
            return v.name == name and all(
                record_needs(x, f, needs) for x, (_, f) in zip(v.values, fields, strict=True)
            )
        case types.Union(vs):
            return any(v.name == r.name and record_needs(v, r, needs) for r in vs)
        case types.Tuple(items):
            return all(record_needs(x, e, needs) for x, e in zip(v, items, strict=True))
        case types.Set(e, cap) | types.Seq(e, cap) | types.BagOf(e, cap):
            fits = cap is None or _can_fit(len(v), cap, len(v) <= cap, needs)  # type: ignore[operator]
            return fits and all(record_needs(x, e, needs) for x in v)
        case types.MapOf(_, e):
            image = v.image() if isinstance(v, Sparse) else v.values()
            return all(record_needs(x, e, needs) for x in image)
    return True


def _can_fit(n: int, bound: types.Bound, inside: bool, needs: dict[str, int]) -> bool:
    """Is n within a bound (`inside`), or is the bound a capacity? If so, the need is recorded."""
    if isinstance(bound, Capacity):
        bound.note(needs, n)
    return inside or isinstance(bound, Capacity)
