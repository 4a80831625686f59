"""Sizes that a spec leaves out: the length of `seq[Entry]`, the capacity of `network fifo`, the
range of `int`.

In a model such a size is `OpenSize`; in an instance it is a `Capacity`, a named number that starts
small.  A value that exceeds a room is not a spec fault: the search continues in an instance with a
larger room (sizing/widening.py).

Invariant: a search that has exceeded no room has the same result with any larger rooms.  So nothing
else may depend on a Room, and types that contain one are never enumerated.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from spectrace.base.fast_dataclass import dataclass, replace
from spectrace.core.typed import ir, types
from spectrace.core.typed.subtyping import variants
from spectrace.core.typed.tree import memoized_in_tree
from spectrace.core.typed.values import Sparse, Value

DEFAULT_KEY = ""  # the key of the default for all rooms without an entry
# the initial rooms, enough for a small search: 16 elements, numbers from -64 to 63
FIRST_ELEMENTS = 16
FIRST_MAGNITUDE = 64
MAX_UNSIZED_SET = 128  # a set of more possible elements may be stored as a list, which needs a size
# practically unlimited rooms, for engines that pack no states
UNLIMITED_CAPACITIES: Mapping[str, int] = {DEFAULT_KEY: 1 << 30}
MAX_MAGNITUDE = 1 << 62  # the limit of numbers with UNLIMITED_ROOMS
# prefix of the message of a fault that only means an exceeded room
OVERFLOW_TEXT = "there is no room for"
# prefixes of the room names for the ends of a range
LOWER_PREFIX = "least "
UPPER_PREFIX = "most "
# prefix of the room name for a recursion depth; the initial depth
DEPTH = "depth of "
FIRST_DEPTH = 5


@dataclass(frozen=True)
class OpenSize(ir.Param):
    """A size that the spec leaves out.  `name` identifies its place in the spec."""

    left_out = True  # see types.show


class Capacity(int):
    """The value of an `OpenSize` size in an instance, with the same `name`."""

    left_out = True

    name: str

    def __new__(cls, n: int, name: str = "") -> Capacity:
        made = super().__new__(cls, n)
        made.name = name
        return made

    def note(self, found: dict[str, int], n: int) -> None:
        """Records n in `found` if it is the largest need of this room so far (for the lower end of
        a range: the smallest).
        """
        worst = min if self.name.startswith(LOWER_PREFIX) else max
        found[self.name] = worst(n, found.get(self.name, n))


def get_capacity(capacities: Mapping[str, int], name: str) -> Capacity:
    """The room for a size that is left out.

    `rooms`: the sizes that differ from the initial ones.
    """
    if name in capacities:
        return Capacity(capacities[name], name)
    if name.startswith(DEPTH):
        return Capacity(capacities.get(DEFAULT_KEY, FIRST_DEPTH), name)
    most, elements = (
        (MAX_MAGNITUDE, capacities[DEFAULT_KEY])
        if DEFAULT_KEY in capacities
        else (FIRST_MAGNITUDE, FIRST_ELEMENTS)
    )
    return Capacity(
        -most
        if name.startswith(LOWER_PREFIX)
        else most - 1
        if name.startswith(UPPER_PREFIX)
        else elements,
        name,
    )


def capacity_for_set(
    elem: types.Type, t: types.Type, capacities: Mapping[str, int]
) -> Capacity | None:
    """The room for a model-level set type t without a capacity; None if `elem`, its element type
    here, is small or infinite.
    """
    try:
        few = types.card(elem) <= MAX_UNSIZED_SET
    except types.Infinite:
        return None
    return None if few else get_capacity(capacities, types.show(t))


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
    """An instance needs larger rooms, as for a constant or an initial value.

    `needs`: see `exceeded_capacities`.
    """

    def __init__(self, needs: dict[str, int]) -> None:
        super().__init__(", ".join(needs))
        self.needs = needs


def enlarge_capacities(
    capacities: Mapping[str, int], needs: Mapping[str, int], times: float = 1.5
) -> dict[str, int]:
    """The rooms, with those in `needs` enlarged to about `times` the need (a depth: by a third).
    Geometric growth reaches any size in few steps.
    """
    return {**capacities, **{name: _enlarged(name, n, times) for name, n in needs.items()}}


def _enlarged(name: str, n: int, times: float) -> int:
    if name.startswith(DEPTH):  # the number of calls may grow exponentially
        return n + n // 3
    if name.startswith((LOWER_PREFIX, UPPER_PREFIX)):  # whole bits
        bits = int(abs(n) * times).bit_length()
        return (
            min(n, 0) and -(1 << bits)
            if name.startswith(LOWER_PREFIX)
            else (1 << bits) - 1
            if n > 0
            else 0
        )
    return max(n + 1, int(n * times))


def with_capacities_of(t: types.Type, a: types.Type) -> types.Type:
    """Type t with its rooms replaced by the sizes of type a.

    A value of a that does not fit the result is a real spec fault.
    """
    match t, a:
        case types.Option(x), types.Option(y):
            return types.Option(with_capacities_of(x, y))
        case types.Option(x), _:
            return types.Option(with_capacities_of(x, a))
        case types.Int(lo, hi), types.Int(least, most):
            return replace(
                t,
                lo=least if isinstance(lo, Capacity) else lo,
                hi=most if isinstance(hi, Capacity) else hi,
            )
        case types.Seq(x, cap), types.Seq(y, cap_of_a):
            return types.Seq(
                with_capacities_of(x, y), cap_of_a if isinstance(cap, Capacity) else cap
            )
        case types.BagOf(x, cap), types.BagOf(y, cap_of_a):
            return types.BagOf(
                with_capacities_of(x, y), cap_of_a if isinstance(cap, Capacity) else cap
            )
        case types.Set(x, cap), types.Set(y, cap_of_a):
            return types.Set(
                with_capacities_of(x, y), cap_of_a if isinstance(cap, Capacity) else cap
            )
        case types.MapOf(k, x), types.MapOf(_, y):
            return types.MapOf(k, with_capacities_of(x, y))
        case types.Tuple(xs), types.Tuple(ys):
            return types.Tuple(tuple(map(with_capacities_of, xs, ys)))
        case types.Record(name, fs), types.Record(other, gs) if name == other:
            return types.Record(
                name,
                tuple((f, with_capacities_of(x, y)) for (f, x), (_, y) in zip(fs, gs, strict=True)),
            )
        case (types.Union(), types.Union() | types.Record()) | (types.Record(), types.Union()):
            given = {r.name: r for r in variants(a)}
            new = tuple(with_capacities_of(r, given.get(r.name, r)) for r in variants(t))
            return types.Union(new) if isinstance(t, types.Union) else new[0]  # type: ignore[arg-type]
    return t


def exceeded_capacities(v: Value, t: types.Type) -> dict[str, int]:
    """The rooms of type t that are too small for v, with the sizes needed.

    Empty also if v would not fit with any rooms.
    """
    found: dict[str, int] = {}
    capacities = {room.name: int(room) for room in capacities_in(t)}
    if not record_needs(v, t, found):
        return {}
    return {
        name: n
        for name, n in found.items()
        if (n < capacities[name] if name.startswith(LOWER_PREFIX) else n > capacities[name])
    }


def record_needs(v: Value, t: types.Type, found: dict[str, int]) -> bool:
    """Records in `found` the size that v needs for each room of t.

    False if v would not fit with any rooms.
    """
    match t:
        case types.Option(e):
            return v is None or record_needs(v, e, found)
        case _ if v is None:
            return False
        case types.Int(lo, hi):
            return _can_fit(v, lo, v >= lo, found) and _can_fit(v, hi, v <= hi, found)
        case types.Record(name, fs):
            return v.name == name and all(
                record_needs(x, f, found) for x, (_, f) in zip(v.values, fs, strict=True)
            )
        case types.Union(vs):
            return any(v.name == r.name and record_needs(v, r, found) for r in vs)
        case types.Tuple(es):
            return all(record_needs(x, e, found) for x, e in zip(v, es, strict=True))
        case types.Set(e, cap) | types.Seq(e, cap) | types.BagOf(e, cap):
            fits = cap is None or _can_fit(len(v), cap, len(v) <= cap, found)  # type: ignore[operator]
            return fits and all(record_needs(x, e, found) for x in v)
        case types.MapOf(_, e):
            return all(
                record_needs(x, e, found)
                for x in (v.image() if isinstance(v, Sparse) else v.values())
            )
    return True


def _can_fit(n: int, end: types.Bound, inside: bool, found: dict[str, int]) -> bool:
    if isinstance(end, Capacity):
        end.note(found, n)
    return inside or isinstance(end, Capacity)


__all__ = [
    "DEFAULT_KEY",
    "DEPTH",
    "FIRST_ELEMENTS",
    "LOWER_PREFIX",
    "MAX_UNSIZED_SET",
    "OVERFLOW_TEXT",
    "UNLIMITED_CAPACITIES",
    "UPPER_PREFIX",
    "Capacity",
    "CapacityExceeded",
    "OpenSize",
    "capacities_in",
    "capacity_for_set",
    "enlarge_capacities",
    "exceeded_capacities",
    "get_capacity",
    "has_capacities",
    "record_needs",
    "with_capacities_of",
]
