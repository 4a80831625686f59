"""Lays out a state as a vector of Boolean solver variables, and converts between bits and values.

Proofs for one instance are purely Boolean. Expressions work on the structured symbolic values of
terms.py, so the bits before a step are read as such values, and the new values are written as bits:

    bool                 one bit
    number, enum, sort   a bit for each value (one-hot); one bit for two values, and none for one
    option               a bit "present", then the payload
    record, tuple, map   the parts, one after another
    union                a one-hot tag, then each record
    set of few values    a bit for each possible element
    other set, bag, seq  as many slots as its capacity, each a bit "in use" and an item

A `Bit` is a Python bool or a z3 formula. The class of a symbolic value follows its layout: `OneHot`
maps each value to the bit that says that it is taken, a `Mask` is a set of few values (`is_flat`),
and a `SlotList` has pairs of a guard, the bit "in use", and an item.

So `x: (0..2)?` has the bits `x?`, `x=0`, `x=1` and `x=2`. `CellReader._read`, `_names` and `_bits`
all walk this layout, and must agree on it.

Invariants: unused bits are false (the payload of none, items beyond the length of a sequence, empty
slots), and a vector satisfies the constraints in `rules` exactly if it encodes a value. So equal
vectors are equal values, and equal values have equal vectors up to the order of slots.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cache
from itertools import combinations, count, islice, pairwise
from typing import Any

import z3

from spectrace.core.interface.spec import Value, render, types
from spectrace.proofs.smt.bits import Bit, all_of, any_of, both, either, exactly_one, negation
from spectrace.proofs.smt.direct import variable
from spectrace.proofs.smt.terms import (
    FiniteMap,
    FiniteSequence,
    FiniteUnion,
    Mask,
    Maybe,
    OneHot,
    SlotList,
    Sym,
    TooLarge,
    at_most,
    equal,
    is_flat,
    product_of,
)

MAX_CASES = 512  # the most values of a type that is encoded one-hot: a number, an enum or a sort
MAX_BITS = 1 << 14  # the most bits of a state
# The kinds of bits, by which cti.py makes a counterexample small: an independent bit, one case of a
# one-hot value, or such a case for a negative number.
FACT = "fact"
CASE = "case"
NEGATIVE = "negative"


@dataclass
class CellReader:
    """Builds symbolic values from a stream of bits, and collects the rules for valid encodings.

    A value is *active* where it is in use: the payload of an option if that is present, for
    example.
    """

    bits: Iterator[Bit]
    rules: list[Bit] = field(default_factory=list)
    # Constraints that the slots of each set or bag are sorted, which gives it a single encoding.
    # They are apart from `rules`, because the slots that `_bits` writes need not be sorted.
    order: list[Bit] = field(default_factory=list)
    # Each decoded value with its bits, by the value's `id`. `_bits` reuses them for a value that a
    # step only copies. Keeping the value alive prevents another object from getting its `id`.
    origin: dict[int, tuple[Sym, list[Bit]]] = field(default_factory=dict)
    used: list[Bit] = field(default_factory=list)  # the bits that were read so far

    def read(self, t: types.Type, active: Bit = True) -> Sym:
        """A value of type t; its bits are false unless `active`."""
        start = len(self.used)
        value = self._read(t, active)
        if not isinstance(value, bool | z3.BoolRef):
            self.origin[id(value)] = value, self.used[start:]
        return value

    def _next(self, active: Bit) -> Bit:
        bit = next(self.bits)
        self.used.append(bit)
        self.rules.append(either(negation(bit), active))
        return bit

    def _read(self, t: types.Type, active: Bit) -> Sym:
        match t:
            case types.Option(e):
                present = self._next(active)
                return Maybe(present, self.read(e, present))
            case types.Record() if types.is_dict(t):
                pairs = self.read(types.pairs_of(t), active)
                self.rules += _list_key_rules(pairs)
                return product_of(t, [pairs])
            case types.Record() | types.Tuple():
                return product_of(t, (self.read(e, active) for e in types.children(t)))
            case types.Union(vs):
                tags = self._cases([v.name for v in vs], active)
                variants = {}
                for record in vs:
                    tag = tags.cases[record.name]
                    variants[record.name] = tag, self.read(record, both(active, tag))
                return FiniteUnion(variants)
            case types.Set(e, cap) if is_flat(t):
                mask = Mask({v: self._next(active) for v in types.values(e)})
                if isinstance(cap, int):
                    self.rules.append(at_most(cap, mask.bits.values()))
                return mask
            case types.Set(e, int(cap)) | types.BagOf(e, int(cap)) | types.Seq(e, int(cap)):
                return self._items(t, e, cap, active)
            case types.MapOf(k, e):
                return FiniteMap({x: self.read(e, active) for x in types.values(k)})
        return self._next(active) if t == types.BOOL else self._cases(list(types.values(t)), active)

    def _cases(self, keys: list[Any], active: Bit) -> OneHot:
        """A one-hot value. Two cases need only one bit, and a single case none."""
        if len(keys) <= 1:
            return OneHot(dict.fromkeys(keys, True))
        if len(keys) == 2:
            bit = self._next(active)
            return OneHot({keys[0]: negation(bit), keys[1]: bit})
        cases = {k: self._next(active) for k in keys}
        self.rules.append(either(negation(active), exactly_one(list(cases.values()))))
        return OneHot(cases)

    def _items(
        self, t: types.Type, e: types.Type, cap: int, active: Bit
    ) -> FiniteSequence | SlotList:
        """`cap` slots of which a prefix is in use; the items of a set are distinct."""
        items: list[tuple[Bit, Sym]] = []
        rows: list[list[Bit]] = []
        for _ in range(cap):
            start = len(self.used)
            # A slot can be in use only if the one before it is.
            present = self._next(items[-1][0] if items else active)
            items.append((present, self.read(e, present)))
            rows.append(self.used[start:])
        if isinstance(t, types.Seq):
            return FiniteSequence(_length([g for g, _ in items]), tuple(x for _, x in items), e)
        self.order += [_at_least(a, b) for a, b in pairwise(rows)]
        if isinstance(t, types.Set):
            pairs = [(a, b) for j, b in enumerate(items) for a in items[:j]]
            self.rules += [negation(both(g, equal(x, y))) for (_, x), (g, y) in pairs]
        return SlotList(tuple(items), isinstance(t, types.BagOf))


def _list_key_rules(pairs: Mask | SlotList) -> list[Bit]:
    """The rules that no two pairs of a dictionary have the same key."""
    if isinstance(pairs, SlotList):
        slots = combinations(pairs.items, 2)
        return [negation(both(g, equal(a.parts[0], b.parts[0]))) for (_, a), (g, b) in slots]
    by_key = defaultdict[Value, list[Bit]](list)
    for (key, _), bit in pairs.bits.items():
        by_key[key].append(bit)
    return [at_most(1, bits) for bits in by_key.values()]


def _at_least(xs: list[Bit], ys: list[Bit]) -> Bit:
    """Is xs >= ys, as numbers whose highest bit comes first?"""
    at_least: Bit = True
    for x, y in reversed(list(zip(xs, ys, strict=True))):
        at_least = either(both(x, negation(y)), both(either(x, negation(y)), at_least))
    return at_least


def _length(present: list[Bit]) -> OneHot:
    """Returns the length of a sequence whose slots in use are a prefix: where that prefix ends."""
    edges = [True, *present, False]
    return OneHot({n: both(edges[n], negation(edges[n + 1])) for n in range(len(present) + 1)})


@dataclass
class Row:
    """The solver's variables for one state, and the symbolic values that they encode."""

    bits: list[Any]
    kinds: list[str]  # FACT, CASE or NEGATIVE, for each bit
    state: dict[str, Sym]  # the values that the bits encode
    spans: dict[str, range]  # the positions of each variable's bits
    # As collected by `CellReader`:
    rules: list[Bit]
    order: list[Bit]
    origin: dict[int, tuple[Sym, list[Bit]]]

    def write(self, var: str, t: types.Type, v: Sym) -> list[Bit]:
        """The bits of a value of a variable's type."""
        return list(_bits(t, v, True, self.origin))

    def changes(self, var: str, t: types.Type, v: Sym) -> Iterator[tuple[int, Bit]]:
        """Yields (position, new bit) for the bits that change if a variable gets the value v.

        Parts that are the same object as in the old value are skipped.
        """
        return _changes(t, self.state[var], v, self.spans[var], self)


def _changes(t: types.Type, old: Any, new: Any, span: range, row: Row) -> Iterator[tuple[int, Bit]]:
    """Like `Row.changes`, for the part of a variable that has the bits at `span`.

    Maps and masks are taken apart, so that writing one cell does not encode all the others.
    """
    if new is old:
        return
    if isinstance(t, types.MapOf) and len(old.cells) == len(new.cells):
        width = len(span) // len(old.cells)
        for i, (k, x) in enumerate(old.cells.items()):
            yield from _changes(t.val, x, new.cells[k], span[i * width : (i + 1) * width], row)
        return
    if isinstance(new, Mask) and isinstance(old, Mask):
        positions = _bit_positions(t)
        for element, bit in old.bits.items():
            if new.bits.get(element) is not bit:
                yield span[positions[element]], new.bits.get(element, False)
        return
    for i, bit in zip(span, _bits(t, new, True, row.origin), strict=True):
        if bit is not row.bits[i] and (isinstance(bit, bool) or not bit.eq(row.bits[i])):
            yield i, bit


@cache
def _bit_positions(t: types.Set) -> dict[Value, int]:
    """The position of each possible element's bit."""
    return {v: i for i, v in enumerate(types.values(t.elem))}


def declare_row(vars: dict[str, types.Type], prefix: str = "") -> Row:
    """Fresh bits for the values of some variables. Raises TooLarge."""
    all_names = ((n, k, f"{prefix}{v}{n}") for v, t in vars.items() for n, k in _names(t))
    named = list(islice(all_names, MAX_BITS + 1))  # naming all bits of a huge state would take long
    if len(named) > MAX_BITS:
        raise TooLarge(f"a state has more than {MAX_BITS:,} bits")
    seen: set[str] = set()
    bits = [variable(_unique_name(name, seen)) for *_, name in named]
    reader = CellReader(iter(bits))
    state: dict[str, Sym] = {}
    spans: dict[str, range] = {}
    for v, t in vars.items():
        start = len(reader.used)
        state[v] = reader.read(t)
        spans[v] = range(start, len(reader.used))
    rules = [r for r in reader.rules if r is not True]
    return Row(bits, [k for _, k, _ in named], state, spans, rules, reader.order, reader.origin)


def declare_value(t: types.Type, name: str) -> tuple[Sym, Bit]:
    """A value made of fresh bits, and the condition that they are a valid encoding."""
    reader = CellReader(variable(f"{name} {i}") for i in count())
    return reader.read(t), all_of(reader.rules)


def _unique_name(name: str, seen: set[str]) -> str:
    """A unique name: bits of the same name would be the same bit."""
    while name in seen:
        name += "'"
    seen.add(name)
    return name


def _names(t: types.Type) -> Iterator[tuple[str, str]]:
    """Yields the name and kind of each bit of a type, in the order of the layout.

    A name is a suffix for the variable's name: `?` for "present", `.0!` for "slot 0 is in use",
    `[k]` for an element or key, `.f` for a part, and `=v` for a case.
    """

    def inner(part: object, e: types.Type) -> Iterator[tuple[str, str]]:
        return ((f".{part}{n}", k) for n, k in _names(e))

    match t:
        case types.Option(e):
            yield "?", FACT
            yield from _names(e)
        case types.Record(_, fs):
            yield from (x for f, e in fs for x in inner(f, e))
        case types.Tuple(es):
            yield from (x for i, e in enumerate(es) for x in inner(i, e))
        case types.Union(vs):
            yield from _case_names([v.name for v in vs])
            yield from (x for v in vs for x in inner(v.name, v))
        case types.Set(e) if is_flat(t):
            yield from ((f"[{render(v)}]", FACT) for v in types.values(e))
        case types.Set(e, int(cap)) | types.BagOf(e, int(cap)) | types.Seq(e, int(cap)):
            for i in range(cap):
                yield f".{i}!", FACT
                yield from inner(i, e)
        case types.MapOf(k, e):
            for key in types.values(k):
                yield from ((f"[{render(key)}]{name}", kind) for name, kind in _names(e))
        case _ if t == types.BOOL:
            yield "", FACT
        case _ if types.card(t) > MAX_CASES:
            raise TooLarge(f"{types.show(t)} has {types.card(t):,} values")
        case _:
            yield from _case_names(list(types.values(t)))


def _case_names(keys: list[Any]) -> Iterator[tuple[str, str]]:
    if len(keys) <= 2:  # one value needs no bit, and two values need one
        keys = keys[1:]
    for key in keys:
        yield f"={render(key)}", NEGATIVE if isinstance(key, int) and key < 0 else CASE


# encoding values as bits


def _bits(
    t: types.Type, v: Any, active: Bit, origin: dict[int, tuple[Sym, list[Bit]]]
) -> Iterator[Bit]:
    """The bits of a value of type t, all false unless `active`."""
    decoded, original_bits = origin.get(id(v), (None, []))
    if decoded is v:
        yield from (both(active, bit) for bit in original_bits)
        return

    def inner(e: types.Type, x: Any, part_active: Bit) -> Iterator[Bit]:
        return _bits(e, x, part_active, origin)

    match t:
        case types.Option(e):
            present = both(active, v.present)
            yield present
            yield from inner(e, v.payload, present)
        case types.Record() | types.Tuple():
            for e, part in zip(types.children(t), v.parts, strict=True):
                yield from inner(e, part, active)
        case types.Union(vs):
            tags = {n: both(active, tag) for n, (tag, _) in v.variants.items()}
            yield from _case_bits([r.name for r in vs], tags, active)
            for r in vs:
                tag = tags.get(r.name, False)
                yield from _blank(r) if tag is False else inner(r, v.variants[r.name][1], tag)
        case types.Set(e) if is_flat(t):
            yield from (both(active, v.bits.get(k, False)) for k in types.values(e))
        case types.Set(e, int(cap)) | types.BagOf(e, int(cap)):
            items = _compact(e, [(both(active, g), x) for g, x in v.items], origin, cap)
            for there, bits in items:
                yield there
                yield from bits
            for _ in range(cap - len(items)):
                yield from (False, *_blank(e))
        case types.Seq(e, int(cap)):
            for i in range(cap):
                there = both(active, v.longer(i))
                yield there
                yield from _blank(e) if there is False else inner(e, v.items[i], there)
        case types.MapOf(_, e):
            yield from (b for x in v.cells.values() for b in inner(e, x, active))
        case _ if t == types.BOOL:
            yield both(active, v)
        case _:
            yield from _case_bits(list(types.values(t)), v.cases, active)


def _case_bits(keys: list[Any], cases: dict[Any, Bit], active: Bit) -> Iterator[Bit]:
    if len(keys) == 2:
        yield both(active, cases.get(keys[1], False))
    elif len(keys) > 2:
        yield from (both(active, cases.get(k, False)) for k in keys)


def _blank(t: types.Type) -> list[Bit]:
    return [False for _ in _names(t)]


def _compact(
    elem: types.Type, items: list[tuple[Bit, Sym]], origin: Any, cap: int
) -> list[tuple[Bit, list[Bit]]]:
    """Moves the items that are present to the front. Returns the guard and bits of each slot.

    The layout needs the slots in use to be a prefix, but which items are present is only known to
    the solver. So an item lands in slot n on the condition that it is present and exactly n earlier
    ones are. For items a and b with the guards g and h, slot 0 has a if g, and b if h and not g;
    slot 1 has b if both hold. Slots beyond `cap` are dropped.
    """
    rows = [(guard, list(_bits(elem, x, True, origin))) for guard, x in items if guard is not False]
    rank: list[Bit] = [True]  # rank[n]: n of the items before this one are present
    slots: list[list[tuple[Bit, list[Bit]]]] = []  # for each slot, the items that may land in it
    for guard, bits in rows:
        slots.append([])
        present = [both(guard, has_rank) for has_rank in rank]
        absent = [both(negation(guard), has_rank) for has_rank in rank]
        for slot, lands in zip(slots, present, strict=True):
            slot.append((lands, bits))
        rank = [either(a, b) for a, b in zip([*absent, False], [False, *present], strict=True)]

    width = len(rows[0][1]) if rows else 0
    compacted = []
    for slot in slots[:cap]:
        is_used = any_of(lands for lands, _ in slot)
        content = [any_of(both(lands, bits[i]) for lands, bits in slot) for i in range(width)]
        compacted.append((is_used, content))
    return compacted
