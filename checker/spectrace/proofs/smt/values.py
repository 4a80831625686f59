"""The operators of the spec language on symbolic values, for the Boolean encoding of one instance.

The `smt` column of the operator table calls these methods, and so does not depend on how values are
represented. That is defined in terms.py, with Bits (Python bools or Z3 Booleans) at the leaves:

    OneHot     a number, enum member or identity: a bit for each value that it may have
    Mask       a set over a small domain (a *flat* set): a bit for each possible element
    SlotList   another set, or a bag: symbolic items, each with a *guard* that says it is present

The other values consist of parts, and a `Sym` is any symbolic value:

    Product         a record or tuple
    Maybe           an option: a bit `present`, and a payload that is arbitrary without it
    FiniteUnion     for each record type that it may be, by name, a bit and the record
    FiniteMap       a value, its *cell*, for each key
    FiniteSequence  a OneHot length, and as many items as it can have at most

A *case* is a plain value with the bit that says that a symbolic one has it. `merge(c, a, b)` is
`a if c else b`. `pick(pairs, c)` is the value of the (bit, value) pair whose bit is true; the map
or sequence `c` only supplies a value for when there is none.

Arithmetic goes by cases: `a + b` is 3 if a is 1 and b is 2, or a is 2 and b is 1, and so on.
Constants are folded. Operators are total: where one is undefined, its result is arbitrary, and is
not used.
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Iterable
from functools import cached_property, lru_cache
from typing import Any

from spectrace.core.interface.spec import Value, types, variants
from spectrace.proofs.smt.bits import Bit, all_of, any_of, both, either, negation
from spectrace.proofs.smt.terms import (
    FiniteMap,
    FiniteSequence,
    FiniteUnion,
    Mask,
    Maybe,
    OneHot,
    Product,
    SlotList,
    Sym,
    arbitrary,
    at_most,
    cases,
    check_cases,
    count,
    equal,
    in_mask,
    is_flat,
    merge,
    multiplicity,
    occurs,
    one_hot,
    pick,
    product_of,
)

MAX_LAZY_ITEMS = 8  # a set that is built from more items is not made a `_LazyMask`
ARITH: dict[str, Callable[[int, int], int]] = {
    "add": operator.add,
    "sub": operator.sub,
    "mul": operator.mul,
    "div": operator.floordiv,
    "mod": operator.mod,
}


class _LazyMask(Mask):
    """A set of a few symbolic records or sequences, whose bits are computed only on demand.

    A Mask needs a bit for each of the thousands of values that they may have. If the items only go
    into a SlotList, that work is saved.
    """

    items: list[tuple[Bit, Sym]]

    def __init__(self, items: list[tuple[Bit, Sym]]) -> None:
        vars(self)["items"] = items  # `Mask` is frozen

    @cached_property
    def bits(self) -> dict[Value, Bit]:
        return _to_bits(self.items)


def _to_bits(items: Iterable[tuple[Bit, Sym]]) -> dict[Value, Bit]:
    """Returns the bits of a Mask with these guarded items."""
    conditions: dict[Value, list[Bit]] = {}
    for guard, item in items:
        for element, bit in cases(item):
            conditions.setdefault(element, []).append(both(guard, bit))
    bits = {element: any_of(alternatives) for element, alternatives in conditions.items()}
    return {element: bit for element, bit in bits.items() if bit is not False}


def _to_slots(items: Iterable[tuple[Bit, Sym]]) -> SlotList:
    """Returns a set of these guarded items. An item that equals an earlier one is absent."""
    slots: list[tuple[Bit, Sym]] = []
    for guard, item in items:
        is_new = both(guard, negation(occurs(item, slots)))
        if is_new is not False:
            slots.append((is_new, item))
    return SlotList(tuple(slots))


class SymbolicOperations:
    """Operations on symbolic values. Types are given where the result depends on them."""

    # truth, numbers, order

    def not_(self, a: Bit) -> Bit:
        return negation(a)

    def equal(self, a: Sym, b: Sym) -> Bit:
        return equal(a, b)

    def choose(self, c: Bit, a: Sym, b: Sym) -> Sym:
        """a if c else b."""
        return merge(c, a, b)

    def arith(self, op: str, a: OneHot, b: OneHot) -> OneHot:
        """Combines each pair of cases; a division by zero gives no case."""
        f = ARITH[op]
        partial = op in ("div", "mod")
        check_cases(len(a.cases) * len(b.cases), "pairs of operands")
        pairs = ((x, y) for x in a.cases for y in b.cases if y or not partial)
        return one_hot((f(x, y), both(a.cases[x], b.cases[y])) for x, y in pairs)

    def less(self, t: types.Type, a: Any, b: Any) -> Bit:
        """The order of an ordered type: none is least, products are lexicographic."""
        match t:
            case types.Option(e):
                inner = either(negation(a.present), self.less(e, a.payload, b.payload))
                return both(b.present, inner)
            case types.Tuple() | types.Record():
                is_less: Bit = False
                parts = list(zip(types.children(t), a.parts, b.parts, strict=True))
                for e, x, y in reversed(parts):
                    is_less = either(self.less(e, x, y), both(equal(x, y), is_less))
                return is_less
            case types.Enum(_, ms):
                return self._less(a, b, {m: i for i, m in enumerate(ms)}.__getitem__)
        return self._less(a, b, lambda n: n)

    def _less(self, a: OneHot, b: OneHot, position: Callable[[Any], int]) -> Bit:
        """Returns the condition `a < b`, where `position` gives the rank of a plain value."""
        if len(a.cases) == 1:
            ((n, is_n),) = a.cases.items()
            return both(is_n, any_of(x for k, x in b.cases.items() if position(n) < position(k)))
        if len(b.cases) == 1:
            ((n, is_n),) = b.cases.items()
            return both(is_n, any_of(x for k, x in a.cases.items() if position(k) < position(n)))
        # One sweep instead of all pairs: `below` says that a has one of the values before k.
        below: Bit = False
        witnesses: list[Bit] = []
        for k in sorted({*a.cases, *b.cases}, key=position):
            witnesses.append(both(below, b.cases.get(k, False)))
            below = either(below, a.cases.get(k, False))
        return any_of(witnesses)

    # products, options, unions

    def product(self, t: types.Type, xs: tuple[Sym, ...]) -> Product:
        return product_of(t, xs)

    def part(self, v: Product, i: int) -> Sym:
        return v.parts[i]

    def with_part(self, v: Product, i: int, x: Sym) -> Product:
        return Product(v.name, (*v.parts[:i], x, *v.parts[i + 1 :]))

    def payload(self, v: Maybe) -> Sym:
        """The value of an option that is not none."""
        return v.payload

    def inject(self, _: types.Type, v: Product) -> FiniteUnion:
        """Returns a record as a value of a union."""
        assert v.name
        return FiniteUnion({v.name: (True, v)})

    def is_variant(self, v: FiniteUnion, name: str) -> Bit:
        return v.variants[name][0] if name in v.variants else False

    def project(self, t: types.Type, v: FiniteUnion, name: str) -> Sym:
        """Returns the record of type `t` that a union holds; arbitrary if it holds another."""
        return v.variants[name][1] if name in v.variants else arbitrary(t)

    # sets

    def set_member(self, x: Sym, s: Mask | SlotList) -> Bit:
        return in_mask(x, s) if isinstance(s, Mask) else occurs(x, s.items)

    def set_merge(self, op: str, t: types.Type, a: Sym, b: Sym) -> Sym:
        """The union (op "or"), intersection ("and") or difference ("andnot"), of type t."""
        # Merge the items themselves, so that no bits have to be computed yet.
        if isinstance(a, SlotList | _LazyMask) and isinstance(b, _LazyMask) and is_flat(t):
            merged = _merge_slots(op, self._keep_fitting(a, t), self._keep_fitting(b, t))
            return _LazyMask(list(merged.items))
        a = self.convert(a, t)
        b = self.convert(b, t)
        return _merge_masks(op, a, b) if isinstance(a, Mask) else _merge_slots(op, a, b)

    def set_literal(self, t: types.Type, xs: tuple[Sym, ...]) -> Sym:
        return self.set_of(t, ((True, x) for x in xs))

    def set_of(self, t: types.Type, items: Iterable[tuple[Bit, Sym]]) -> Sym:
        """The set of the items whose guards are true."""
        if not is_flat(t):
            return _to_slots(items)
        listed = list(items)
        is_compound = all(isinstance(x, Product | FiniteSequence) for _, x in listed)
        is_lazy = is_compound and 0 < len(listed) <= MAX_LAZY_ITEMS
        return _LazyMask(listed) if is_lazy else Mask(_to_bits(listed))

    def length(self, v: Any) -> OneHot:
        """How many elements a set, sequence or bag has."""
        match v:
            case FiniteSequence():
                return v.length
            case Mask():
                return count(v.bits.values())
        return count(g for g, _ in v.items)

    def each(self, t: types.Type, v: Any) -> list[tuple[Bit, Sym]]:
        """(guard, element) for every possible element of a set or bag, each once."""
        if isinstance(v, Mask):
            check_cases(len(v.bits), "elements to enumerate")
            return [(bit, self.constant(t.elem, k)) for k, bit in v.bits.items()]  # type: ignore[attr-defined]
        if not v.bag:
            return list(v.items)
        return [(both(g, negation(occurs(x, v.items[:i]))), x) for i, (g, x) in enumerate(v.items)]

    # maps and sequences

    def index(self, c: Any, i: Sym) -> Sym:
        if isinstance(c, FiniteMap):
            return pick([(bit, c.cells[k]) for k, bit in cases(i) if k in c.cells], c)
        assert isinstance(i, OneHot)
        return pick([(bit, c.items[k]) for k, bit in i.cases.items() if 0 <= k < len(c.items)], c)

    def with_index(self, c: Any, i: Sym, x: Sym) -> Sym:
        if isinstance(c, FiniteMap):
            new = {k: merge(bit, x, c.cells[k]) for k, bit in cases(i) if k in c.cells}
            return FiniteMap({**c.cells, **new})
        assert isinstance(i, OneHot)
        items = tuple(merge(i.cases.get(k, False), x, item) for k, item in enumerate(c.items))
        return FiniteSequence(c.length, items, c.elem)

    def seq_literal(self, t: types.Seq, xs: tuple[Sym, ...]) -> FiniteSequence:
        return FiniteSequence(OneHot({len(xs): True}), tuple(xs), t.elem)

    def seq_of(self, t: types.Seq, guarded: list[tuple[Bit, Sym]]) -> FiniteSequence:
        """The items whose guard is true, in this order."""
        # An item lands at position n if it is kept, and n of those before it are.
        before = OneHot({0: True})
        slots = dict[int, list[tuple[Bit, Sym]]]()
        for g, x in guarded:
            for n, bit in before.cases.items():
                slots.setdefault(n, []).append((both(g, bit), x))
            before = merge(g, OneHot({n + 1: bit for n, bit in before.cases.items()}), before)
        # After the loop, `before` is the length. This empty sequence only tells `pick` the type.
        items = FiniteSequence(before, (), t.elem)
        return FiniteSequence(before, tuple(pick(slots[n], items) for n in sorted(slots)), t.elem)

    def seq_concat(self, t: types.Seq, a: FiniteSequence, b: FiniteSequence) -> FiniteSequence:
        length = self.arith("add", a.length, b.length)

        def at(i: int) -> Sym:
            # If `a` has the length n, item i is `a[i]` or `b[i - n]`, unless `b` is too short for
            # it.
            reach = [(n, bit) for n, bit in a.length.cases.items() if i < n + len(b.items)]
            return pick([(bit, a.items[i] if i < n else b.items[i - n]) for n, bit in reach], a)

        return FiniteSequence(length, tuple(map(at, range(max(length.cases, default=0)))), t.elem)

    def seq_slice(self, t: types.Seq, s: FiniteSequence, a: OneHot, b: OneHot) -> FiniteSequence:
        """Returns the items from position `a` up to, but without, position `b`."""
        a, b = (self._at_most(end, s.length) for end in (a, b))
        n = self.arith("sub", b, a)
        length = OneHot({k: bit for k, bit in n.cases.items() if 0 <= k <= len(s.items)})

        def at(i: int) -> Sym:
            starts = [k for k in a.cases if k >= 0 and k + i < len(s.items)]
            return pick([(a.cases[k], s.items[k + i]) for k in starts], s)

        return FiniteSequence(length, tuple(map(at, range(max(length.cases, default=0)))), t.elem)

    def _at_most(self, n: OneHot, limit: OneHot) -> Any:
        return self.choose(self.less(types.INT, limit, n), limit, n)

    # bags

    def bag_count(self, b: SlotList, x: Sym) -> OneHot:
        return multiplicity(x, b)

    def bag_add(self, _: types.Type, b: SlotList, x: Sym) -> SlotList:
        return SlotList((*b.items, (True, x)), True)

    def bag_remove(self, _: types.Type, b: SlotList, x: Sym) -> SlotList:
        """The bag without one occurrence of the element."""
        items = []
        # `removed` says that an earlier item has matched. An item goes if it is the first match.
        removed = False
        for g, e in b.items:
            matches = both(g, equal(e, x))
            items.append((both(g, either(negation(matches), removed)), e))
            removed = either(removed, matches)
        return SlotList(tuple(item for item in items if item[0] is not False), True)

    # conversions between types

    def fits(self, v: Any, t: types.Type) -> Bit:
        """Returns the condition that v is a value of type t, within its ranges and capacities.

        A *capacity* is the most items that a collection may have. The order of the cases matters: a
        `_LazyMask` is also a `Mask`, and options are unwrapped before their contents are matched.
        """
        match v, t:
            case _LazyMask(), types.Set() if not is_flat(t):
                return self.fits(_to_slots(v.items), t)
            case OneHot(), types.Int(int(lo), int(hi)):
                return negation(any_of(bit for n, bit in v.cases.items() if not lo <= n <= hi))
            case Maybe(), types.Option(e):
                return either(negation(v.present), self.fits(v.payload, e))
            case Maybe(), _:
                return both(v.present, self.fits(v.payload, t))
            case _, types.Option(e):
                return self.fits(v, e)
            case Product(str(name)), types.Union() | types.Record():
                record = next((r for r in variants(t) if r.name == name), None)
                return record is not None and self._parts_fit(v, record)
            case FiniteUnion(), _:
                into = {r.name: r for r in variants(t)}
                return any_of(
                    both(tag, self.fits(x, into[n]))
                    for n, (tag, x) in v.variants.items()
                    if n in into
                )
            case Product(), _:
                return self._parts_fit(v, t)
            case FiniteMap(), types.MapOf(_, e):
                return all_of(self.fits(x, e) for x in v.cells.values())
            case (
                (Mask() | SlotList() | FiniteSequence()),
                (types.Set(e, cap) | types.Seq(e, cap) | types.BagOf(e, cap)),
            ):
                return both(self._within_capacity(v, cap), self._all_fit(v, e))
        return True

    def _parts_fit(self, v: Product, t: types.Type) -> Bit:
        return all_of(self.fits(x, e) for x, e in zip(v.parts, types.children(t), strict=True))

    def _within_capacity(self, v: Any, cap: Any) -> Bit:
        max_size = len(v.bits if isinstance(v, Mask) else v.items)
        if cap is None or max_size <= cap:
            return True
        if isinstance(v, FiniteSequence):
            return negation(v.longer(cap))
        return at_most(cap, v.bits.values() if isinstance(v, Mask) else (g for g, _ in v.items))

    def _all_fit(self, v: Any, e: types.Type) -> Bit:
        if isinstance(v, Mask):
            return negation(any_of(bit for k, bit in v.bits.items() if not types.is_member(k, e)))
        if isinstance(v, SlotList):
            return all_of(either(negation(g), self.fits(x, e)) for g, x in v.items)
        return all_of(either(negation(v.longer(i)), self.fits(x, e)) for i, x in enumerate(v.items))

    def convert(self, v: Any, t: types.Type) -> Any:
        """Returns a value in the representation of type t, such as a Mask for a flat set.

        The result is right only where `fits(v, t)` holds. Cases and items that do not fit are
        dropped without a check.
        """
        match v, t:
            case OneHot(), types.Int(int(lo), int(hi)):
                return OneHot({n: bit for n, bit in v.cases.items() if lo <= n <= hi})
            case Maybe(), types.Option(e):
                payload = arbitrary(e) if v.present is False else self.convert(v.payload, e)
                return Maybe(v.present, payload)
            case Maybe(), _:
                return self.convert(v.payload, t)
            case _, types.Option(e):
                return Maybe(True, self.convert(v, e))
            case Product(str(name)), types.Union(vs):
                return FiniteUnion({name: (True, self.convert(v, vs[t.index(name)]))})
            case FiniteUnion(), types.Union():
                into = {r.name: r for r in variants(t)}
                kept = {}
                for name, (tag, record) in v.variants.items():
                    if name in into:
                        kept[name] = tag, self.convert(record, into[name])
                return FiniteUnion(kept)
            case FiniteUnion(), types.Record(name):
                return self.convert(v.variants[name][1], t) if name in v.variants else arbitrary(t)
            case Product(), _:
                pairs = zip(v.parts, types.children(t), strict=True)
                return Product(v.name, tuple(self.convert(x, e) for x, e in pairs))
            case FiniteMap(), types.MapOf(_, e):
                return FiniteMap({k: self.convert(x, e) for k, x in v.cells.items()})
            case FiniteSequence(), types.Seq(e, int(cap)):
                length = OneHot({n: bit for n, bit in v.length.cases.items() if n <= cap})
                return FiniteSequence(length, tuple(self.convert(x, e) for x in v.items[:cap]), e)
            case _LazyMask(), types.Set() if not is_flat(t):
                return self._keep_fitting(v, t)
            case ((Mask() | SlotList()), (types.Set(e) | types.BagOf(e))):
                return self._convert_set(v, t, e)
        return v

    def _keep_fitting(self, v: SlotList | _LazyMask, t: types.Type) -> SlotList:
        """Returns the items that fit the element type of t, converted to that type."""
        (e,) = types.children(t)
        return _to_slots((both(g, self.fits(x, e)), self.convert(x, e)) for g, x in v.items)

    def _convert_set(self, v: Mask | SlotList, t: types.Type, e: types.Type) -> Mask | SlotList:
        """Converts a set or bag to the type t, whose elements have the type e."""
        flat = is_flat(t)
        bag = isinstance(t, types.BagOf)
        if isinstance(v, Mask):
            if flat and isinstance(e, types.Bool | types.Enum | types.Sort):
                return v
            outside = _find_outside(v, e)
            bits = {k: bit for k, bit in v.bits.items() if k not in outside} if outside else v.bits
            if flat:
                return Mask(bits)
            return SlotList(tuple((bit, self.constant(e, k)) for k, bit in bits.items()), bag)
        items = tuple((g, self.convert(x, e)) for g, x in v.items)
        converted = self.set_of(t, items) if flat else SlotList(items, bag)
        assert isinstance(converted, Mask | SlotList)
        return converted

    def constant(self, t: types.Type, v: Value) -> Any:
        """A plain value as a symbolic one."""
        # Unsorted elements would make the formula, and so the solver's time, depend on Python's
        # hash seed.
        if isinstance(t, types.Set):
            v = sorted(v, key=repr)
        match t:
            case types.Option(e):
                return Maybe(False, arbitrary(e)) if v is None else Maybe(True, self.constant(e, v))
            case types.Record(name):
                return Product(name, tuple(map(self.constant, types.children(t), v.values)))
            case types.Union(vs):
                return FiniteUnion({v.name: (True, self.constant(vs[t.index(v.name)], v))})
            case types.Tuple(es):
                return Product(None, tuple(map(self.constant, es, v)))
            case types.Set() if is_flat(t):
                return Mask(dict.fromkeys(v, True))
            case types.Set(e):
                return SlotList(tuple((True, self.constant(e, x)) for x in v))
            case types.BagOf(e):
                copies = [x for x in v for _ in range(v[x])]
                return SlotList(tuple((True, self.constant(e, x)) for x in copies), bag=True)
            case types.MapOf(k, e):
                return FiniteMap({x: self.constant(e, v[x]) for x in types.values(k)})
            case types.Seq(e):
                return self.seq_literal(t, tuple(self.constant(e, x) for x in v))
        return v if isinstance(v, bool) else OneHot({v: True})


def _combine_bits(op: str, a: Bit, b: Bit) -> Bit:
    if op == "or":
        return either(a, b)
    return both(a, b if op == "and" else negation(b))


@lru_cache(maxsize=64)
def _known_members(t: types.Type) -> set[Value]:
    """Returns the shared set of the values known to fit a type, which `_find_outside` fills."""
    return set()


def _find_outside(s: Mask, t: types.Type) -> set[Value]:
    """Returns the possible elements that do not fit a type.

    Those that fit are cached, since every action asks about the same ones.
    """
    known = _known_members(t)
    new = set(s.bits) - known
    known.update(element for element in new if types.is_member(element, t))
    return new - known


def _merge_masks(op: str, a: Mask, b: Mask) -> Mask:
    if op == "and":
        bits = {element: bit for element, bit in a.bits.items() if element in b.bits}
    else:
        bits = dict(a.bits)
    for element, in_b in b.bits.items():
        if op != "or" and element not in bits:
            continue
        bits[element] = _combine_bits(op, bits.get(element, False), in_b)
        if bits[element] is False:
            del bits[element]
    return Mask(bits)


def _merge_slots(op: str, a: SlotList, b: SlotList) -> SlotList:
    if op == "or":  # a, followed by b without a
        return SlotList((*a.items, *_merge_slots("andnot", b, a).items))
    items = [(_combine_bits(op, guard, occurs(x, b.items)), x) for guard, x in a.items]
    return SlotList(tuple((guard, x) for guard, x in items if guard is not False))
