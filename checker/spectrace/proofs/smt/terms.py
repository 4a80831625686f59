"""Symbolic values for the Boolean encoding of one instance, and the operations that need no type.

An *instance* is a spec with fixed sizes. Its types are finite, so its states and steps can be given
to the solver as Boolean formulas.

A symbolic value (`Sym`) has the structure of a value of the spec, with Bits at its leaves. A Bit is
a Python bool or a Boolean term of Z3. A *plain* value is an ordinary one, as the interpreter has
it. For example, with a term c:

    1 if c else 2      OneHot({1: c, 2: not c})
    {1} if c else {}   Mask({1: c})
    the constant 3     OneHot({3: True})

Missing cases and elements are false bits, so constants stay small and are folded. At most one bit
of a one-hot is true, and at most one tag of a `FiniteUnion`. A *guard* is the Bit under which an
item is present or an alternative applies. values.py has the operations that depend on types.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import Any

import z3

from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import UNLIMITED_CAPACITIES, Bag, Map, Rec, Value, types
from spectrace.proofs.smt.bits import (
    Bit,
    all_of,
    any_of,
    both,
    either,
    if_then_else,
    negation,
    same,
)

MAX_CASES = 1 << 16  # the most cases of a value, and the most pairs of cases in an operation
MASK_DOMAIN = 256  # sets over a domain up to this size have a bit for each possible element
(UNLIMITED,) = UNLIMITED_CAPACITIES.values()  # in the instance for a log, this is no capacity


class TooLarge(Exception):
    """A value or a program has too many cases for the solver."""


def check_cases(n: int, what: str) -> None:
    """Raises TooLarge if there are too many cases."""
    if n > MAX_CASES:
        raise TooLarge(f"{n:,} {what}")


@dataclass(frozen=True)
class OneHot:
    """A number, enum member or identity: a bit for each possible plain value."""

    cases: dict[Any, Bit]


@dataclass(frozen=True)
class Maybe:
    """An option; the payload of none is arbitrary."""

    present: Bit
    payload: Any


@dataclass(frozen=True)
class Product:
    """A record or a tuple. name: that of the record type; None for a tuple."""

    name: str | None
    parts: tuple[Any, ...]


@dataclass(frozen=True)
class FiniteUnion:
    """A union: for each possible record a tag and the value."""

    variants: dict[str, tuple[Bit, Any]]


@dataclass(frozen=True)
class Mask:
    """A set over a small domain: a bit for each possible element."""

    bits: dict[Value, Bit]


@dataclass(frozen=True)
class SlotList:
    """A set over a large domain, or a bag: possible elements with guards.

    In a set, no two present elements are equal.
    """

    items: tuple[tuple[Bit, Any], ...]
    bag: bool = False


@dataclass(frozen=True)
class FiniteMap:
    """A map: the value for each key."""

    cells: dict[Value, Any]


@dataclass(frozen=True)
class FiniteSequence:
    """The first `length` of these items; `elem` is their type."""

    length: OneHot
    items: tuple[Any, ...]
    elem: types.Type

    def longer(self, i: int) -> Bit:
        """Is there an item i?"""
        return any_of(bit for n, bit in self.length.cases.items() if n > i)


Sym = Any  # a Bit, or one of the classes above


def is_flat(t: types.Type) -> bool:
    """Is this the type of a set that is held as a Mask, with a bit for each possible element?

    That is so if the set has no capacity (`cap`), or if its elements have few possible values.
    """
    try:
        return isinstance(t, types.Set) and (
            t.cap is None
            or (isinstance(t.cap, int) and t.cap >= UNLIMITED)
            or types.card(t.elem) <= MASK_DOMAIN
        )
    except types.Infinite:  # an empty set without an element type
        return True


def product_of(t: types.Type, parts: Iterable[Sym]) -> Product:
    """The record or tuple of type t with these parts."""
    return Product(t.name if isinstance(t, types.Record) else None, tuple(parts))


def arbitrary(t: types.Type) -> Sym:
    """Returns a placeholder of a type's shape, for a value that does not matter.

    It is no unknown for the solver, and need not be a valid value: `OneHot({})` has no true case.
    """
    match t:
        case types.Bool():
            return False
        case types.Option(e):
            return Maybe(False, arbitrary(e))
        case types.Record() | types.Tuple():
            return product_of(t, map(arbitrary, types.children(t)))
        case types.Set() | types.BagOf():
            return Mask({}) if is_flat(t) else SlotList((), isinstance(t, types.BagOf))
        case types.MapOf(k, e):
            return FiniteMap({x: arbitrary(e) for x in types.values(k)})
        case types.Seq(e):
            return FiniteSequence(OneHot({0: True}), (), e)
    return FiniteUnion({}) if isinstance(t, types.Union) else OneHot({})


def one_hot(pairs: Iterable[tuple[Any, Bit]]) -> OneHot:
    """Returns the one-hot value for (value, condition) pairs. A value may occur in several.

    The conditions of different values must exclude each other.
    """
    conditions: dict[Any, list[Bit]] = {}
    for value, bit in pairs:
        if bit is not False:
            conditions.setdefault(value, []).append(bit)
    bits = {value: any_of(alternatives) for value, alternatives in conditions.items()}
    for value, bit in bits.items():
        if bit is True:
            return OneHot({value: True})
    return OneHot(bits)


def at_most(n: int, bits: Iterable[Bit]) -> Bit:
    """Are no more than n true?"""
    more: list[Bit] = [True, *[False] * (n + 1)]  # more[i]: are at least i true so far?
    for b in bits:
        more = [True, *(either(more[i], both(more[i - 1], b)) for i in range(1, n + 2))]
    return negation(more[n + 1])


def count(bits: Iterable[Bit]) -> OneHot:
    """The number of true bits."""
    constant = 0  # of those that are known to be true
    totals: dict[int, Bit] = {0: True}  # n → exactly n of the other bits so far are true
    for bit in bits:
        if isinstance(bit, bool):
            constant += bit
            continue
        pairs = []
        for n, has_total in totals.items():
            pairs.append((n, both(has_total, negation(bit))))
            pairs.append((n + 1, both(has_total, bit)))
        totals = one_hot(pairs).cases
    return OneHot({n + constant: has_total for n, has_total in totals.items()})


# choosing


def merge(c: Bit, a: Sym, b: Sym) -> Sym:
    """a if c else b, part by part."""
    if a is b:
        return a
    if isinstance(c, bool):
        return a if c else b
    if isinstance(a, bool | z3.BoolRef):
        return if_then_else(c, a, b)
    return _mux([(c, a), (negation(c), b)])


def pick(alternatives: list[tuple[Bit, Sym]], among: FiniteMap | FiniteSequence) -> Sym:
    """The value whose guard is true, or else an arbitrary value of the item type of `among`."""
    alternatives = [(g, x) for g, x in alternatives if g is not False]
    certain = [x for g, x in alternatives if g is True]
    if certain:
        return certain[0]
    if alternatives:
        return _mux(alternatives)
    return (
        next(iter(among.cells.values())) if isinstance(among, FiniteMap) else arbitrary(among.elem)
    )


def _mux(choices: list[tuple[Bit, Any]]) -> Any:
    """A multiplexer: the value whose guard is true. The guards must exclude each other."""
    first = choices[0][1]
    if all(x is first for _, x in choices):
        return first
    match first:
        case OneHot():
            return one_hot((k, both(g, bit)) for g, x in choices for k, bit in x.cases.items())
        case Maybe():
            present = _mux([(g, x.present) for g, x in choices])
            payload = _mux([(g, x.payload) for g, x in choices])
            return Maybe(present, payload)
        case Product():
            parts = [_mux([(g, x.parts[i]) for g, x in choices]) for i in range(len(first.parts))]
            return Product(first.name, tuple(parts))
        case FiniteUnion():
            names = dict.fromkeys(name for _, x in choices for name in x.variants)
            return FiniteUnion({name: _mux_variant(name, choices) for name in names})
        case Mask():
            keys = dict.fromkeys(k for _, x in choices for k in x.bits)
            bits = {k: any_of(both(g, x.bits.get(k, False)) for g, x in choices) for k in keys}
            return Mask(bits)
        case SlotList():
            longest = max(len(x.items) for _, x in choices)
            return SlotList(tuple(_mux_slot(i, choices) for i in range(longest)), first.bag)
        case FiniteMap():
            return FiniteMap({k: _mux([(g, x.cells[k]) for g, x in choices]) for k in first.cells})
        case FiniteSequence():
            length = _mux([(g, x.length) for g, x in choices])
            items = []
            for i in range(max(len(x.items) for _, x in choices)):
                items.append(_mux([(g, x.items[i]) for g, x in choices if i < len(x.items)]))
            return FiniteSequence(length, tuple(items), first.elem)
    return any_of(both(g, x) for g, x in choices)


def _mux_variant(name: str, choices: list[tuple[Bit, Any]]) -> tuple[Bit, Any]:
    present = [(g, *x.variants[name]) for g, x in choices if name in x.variants]
    return any_of(both(g, tag) for g, tag, _ in present), _mux([(g, x) for g, _, x in present])


def _mux_slot(i: int, choices: list[tuple[Bit, Any]]) -> tuple[Bit, Any]:
    present = [(g, *x.items[i]) for g, x in choices if i < len(x.items)]
    return any_of(both(g, used) for g, used, _ in present), _mux([(g, x) for g, _, x in present])


# equality


def equal(a: Any, b: Any) -> Bit:
    """Returns the condition that two symbolic values of the same type are equal."""
    match a:
        case OneHot():
            return _equal_cases(a.cases, b.cases)
        case Maybe():
            same_presence = same(a.present, b.present)
            return both(same_presence, either(negation(a.present), equal(a.payload, b.payload)))
        case Product():
            return all_of(equal(x, y) for x, y in zip(a.parts, b.parts, strict=True))
        case FiniteUnion():
            pairs = [(*a.variants[n], *b.variants[n]) for n in a.variants if n in b.variants]
            return any_of(
                all_of((a_tag, b_tag, equal(x, y)))
                for a_tag, x, b_tag, y in pairs
                if a_tag is not False and b_tag is not False
            )
        case Mask():
            return _all_same(a.bits, b.bits)
        case SlotList():
            return _equal_slots(a, b)
        case FiniteMap():
            return all_of(equal(x, b.cells[k]) for k, x in a.cells.items())
        case FiniteSequence():
            items = (
                either(negation(a.longer(i)), equal(x, y))
                for i, (x, y) in enumerate(zip(a.items, b.items, strict=False))
            )
            return both(equal(a.length, b.length), all_of(items))
    return same(a, b)


def _equal_cases(a: dict[Any, Bit], b: dict[Any, Bit]) -> Bit:
    """Compares two one-hot values. If one has a single case, only that case is tested."""
    for one, other in ((a, b), (b, a)):
        if len(one) == 1:
            k, bit = next(iter(one.items()))
            return both(bit, other.get(k, False))
    return _all_same(a, b)


def _all_same(a: dict[Any, Bit], b: dict[Any, Bit]) -> Bit:
    return all_of(same(a.get(k, False), b.get(k, False)) for k in {**a, **b})


def occurs(x: Sym, items: Iterable[tuple[Bit, Sym]]) -> Bit:
    """Is x equal to an item whose guard is true?"""
    return any_of(both(g, equal(e, x)) for g, e in items)


def _equal_slots(a: SlotList, b: SlotList) -> Bit:
    if not a.bag:
        return both(_is_subset(a, b), _is_subset(b, a))
    return all_of(
        either(negation(guard), _all_same(multiplicity(x, a).cases, multiplicity(x, b).cases))
        for guard, x in (*a.items, *b.items)
    )


def _is_subset(a: SlotList, b: SlotList) -> Bit:
    return all_of(either(negation(guard), occurs(x, b.items)) for guard, x in a.items)


def multiplicity(x: Sym, bag: SlotList) -> OneHot:
    """How often x occurs in a bag."""
    return count(both(guard, equal(item, x)) for guard, item in bag.items)


def is_value(v: Any, x: Value) -> Bit:
    """Is the symbolic value v equal to the plain value x?"""
    match v:
        case OneHot():
            return v.cases.get(x, False)
        case Maybe():
            return negation(v.present) if x is None else both(v.present, is_value(v.payload, x))
        case Product():
            pairs = zip(v.parts, x.values if v.name else x, strict=True)
            return all_of(is_value(part, y) for part, y in pairs)
        case FiniteUnion():
            tag, record = v.variants.get(x.name, (False, None))
            return False if tag is False else both(tag, is_value(record, x))
        case Mask():
            return all_of(
                same(v.bits.get(k, False), k in x) for k in {**v.bits, **dict.fromkeys(x)}
            )
        case SlotList():
            return any_of(bit for y, bit in cases(v) if y == x)
        case FiniteMap():
            return all_of(is_value(cell, x[k]) for k, cell in v.cells.items())
        case FiniteSequence():
            return both(
                v.length.cases.get(len(x), False),
                all_of(is_value(e, y) for e, y in zip(v.items, x, strict=False)),
            )
    return same(v, bool(x))


def in_mask(x: Sym, s: Mask) -> Bit:
    """Is x an element of the set?"""
    try:
        return s.bits.get(constant_value(x), False)
    except ValueError:
        return any_of(both(bit, is_value(x, k)) for k, bit in s.bits.items())


# plain values


def cases(v: Any) -> list[tuple[Value, Bit]]:
    """Every possible plain value, with its condition."""
    match v:
        case OneHot():
            return list(v.cases.items())
        case Maybe():
            options: list[tuple[Value, Bit]] = [(None, negation(v.present))]
            if v.present is not False:
                options += [(x, both(v.present, bit)) for x, bit in cases(v.payload)]
            return [(x, bit) for x, bit in options if bit is not False]
        case Product():
            return [(Rec(v.name, xs) if v.name else xs, bit) for xs, bit in _cross(v.parts)]
        case FiniteUnion():
            return [
                (x, both(tag, bit))
                for tag, record in v.variants.values()
                if tag is not False
                for x, bit in cases(record)
            ]
        case Mask():
            return [
                (frozenset(k for k, x in zip(v.bits, xs, strict=True) if x), bit)
                for xs, bit in _cross(v.bits.values())
            ]
        case SlotList():
            return _slot_cases(v)
        case FiniteMap():
            return [
                (Map(zip(v.cells, xs, strict=True)), bit) for xs, bit in _cross(v.cells.values())
            ]
        case FiniteSequence():
            return [
                (xs, both(here, bit))
                for n, here in v.length.cases.items()
                for xs, bit in _cross(v.items[:n])
            ]
    return [(x, bit) for x in (False, True) if (bit := same(v, x)) is not False]


def _cross(parts: Iterable[Any]) -> list[tuple[tuple[Value, ...], Bit]]:
    """Every combination of plain values of the parts, with its condition."""
    combinations: list[tuple[tuple[Value, ...], Bit]] = [((), True)]
    for p in parts:
        inner = cases(p)
        check_cases(len(combinations) * len(inner), "distinct values")
        combinations = [((*xs, x), both(b, bit)) for xs, b in combinations for x, bit in inner]
    return combinations


def _slot_cases(v: SlotList) -> list[tuple[Value, Bit]]:
    conditions: dict[Value, list[Bit]] = {}
    # Each slot is listed as an option. Its item is wrapped in a tuple, as it may be none itself.
    for slots, bit in _cross(Maybe(g, Product(None, (x,))) for g, x in v.items):
        collection = _collect(v, [slot[0] for slot in slots if slot is not None])
        conditions.setdefault(collection, []).append(bit)
    return [(x, any_of(bits)) for x, bits in conditions.items()]


def constant_value(v: Any) -> Value:
    """The plain value of a constant. Raises ValueError if it is not constant."""
    return plain(_not_constant, v)


def _not_constant(_: Bit) -> bool:
    raise ValueError("the value is not constant")


def _collect(v: SlotList, xs: list[Value]) -> Value:
    return Bag({x: xs.count(x) for x in xs}) if v.bag else frozenset(xs)


def plain(holds: Callable[[Bit], bool], v: Any) -> Value:
    """Returns the plain value of v, given a function `holds` that tells whether a term is true.

    Raises ValueError unless each one-hot and union that it reads has exactly one true case.
    """
    match v:
        case OneHot():
            return _only(k for k, bit in v.cases.items() if _true(holds, bit))
        case Maybe():
            return plain(holds, v.payload) if _true(holds, v.present) else None
        case Product():
            xs = tuple(plain(holds, p) for p in v.parts)
            return Rec(v.name, xs) if v.name else xs
        case FiniteUnion():
            record = _only(record for tag, record in v.variants.values() if _true(holds, tag))
            return plain(holds, record)
        case Mask():
            return frozenset(k for k, bit in v.bits.items() if _true(holds, bit))
        case SlotList():
            return _collect(v, [plain(holds, x) for g, x in v.items if _true(holds, g)])
        case FiniteMap():
            return Map((k, plain(holds, x)) for k, x in v.cells.items())
        case FiniteSequence():
            return tuple(plain(holds, x) for x in v.items[: plain(holds, v.length)])
    return _true(holds, v)


def _true(holds: Callable[[Bit], bool], bit: Bit) -> bool:
    return bit if isinstance(bit, bool) else holds(bit)


def _only(candidates: Iterator[Any]) -> Any:
    values = list(candidates)
    if len(values) != 1:
        raise ValueError(f"not a value: {len(values)} cases hold")
    return values[0]
