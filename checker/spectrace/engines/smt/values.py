"""Operations on symbolic values. The `smt` column of the operator table calls the methods of
`SymbolicOperations`.

Numbers, enum members and identities are one-hot; other values consist of parts; constants are
folded. The operator table does not use this structure. Operators are total: where one is
undefined, its result is arbitrary, and is not used.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from itertools import pairwise
from typing import Any

import z3

from spectrace.core.typed import types
from spectrace.core.typed.subtyping import variants
from spectrace.core.typed.values import Value
from spectrace.engines.smt.bits import Bit, all_of, any_of, both, either, exactly_one, negation
from spectrace.engines.smt.direct import variable
from spectrace.engines.smt.terms import (
    FiniteMap,
    FiniteSequence,
    FiniteUnion,
    Mask,
    Maybe,
    OneHot,
    Product,
    SlotList,
    Sym,
    at_most,
    cases,
    check_cases,
    chosen_of,
    count,
    equal,
    is_flat,
    junk,
    occurs,
    one_hot,
    pick,
    plain,
    within_mask,
)

ARITH: dict[str, Callable[[int, int], int]] = {
    "add": lambda a, b: a + b,
    "sub": lambda a, b: a - b,
    "mul": lambda a, b: a * b,
    "div": lambda a, b: a // b,
    "mod": lambda a, b: a % b,
}


class SymbolicOperations:
    """Operations on symbolic values. Types are given where the result depends on them."""

    # truth, numbers, order

    def not_(self, a: Bit) -> Bit:
        return negation(a)

    def equal(self, a: Sym, b: Sym) -> Bit:
        return equal(a, b)

    def choose(self, c: Bit, a: Sym, b: Sym) -> Sym:
        """a if c else b."""
        return chosen_of(c, a, b)

    def arith(self, op: str, a: OneHot, b: OneHot) -> OneHot:
        """Combines each pair of cases; a division by zero gives no case."""
        f = ARITH[op]
        partial = op in ("div", "mod")
        check_cases(len(a.cases) * len(b.cases), "pairs of numbers to compute with")
        pairs = ((x, y) for x in a.cases for y in b.cases if y or not partial)
        return one_hot((f(x, y), both(a.cases[x], b.cases[y])) for x, y in pairs)

    def less(self, t: types.Type, a: Any, b: Any) -> Bit:
        """The order of an ordered type: none is least, products are lexicographic."""
        match t:
            case types.Option(e):
                inner = either(negation(a.present), self.less(e, a.payload, b.payload))
                return both(b.present, inner)
            case types.Tuple() | types.Record():
                out: Bit = False
                for e, x, y in reversed(list(zip(_parts(t), a.parts, b.parts, strict=True))):
                    out = either(self.less(e, x, y), both(equal(x, y), out))
                return out
            case types.Enum(_, ms):
                return self._less(a, b, {m: i for i, m in enumerate(ms)}.__getitem__)
        return self._less(a, b, lambda n: n)

    def _less(self, a: OneHot, b: OneHot, place: Callable[[Any], int]) -> Bit:
        below: Bit = False
        found: list[Bit] = []
        for k in sorted({*a.cases, *b.cases}, key=place):
            found.append(both(below, b.cases.get(k, False)))
            below = either(below, a.cases.get(k, False))
        return any_of(found)

    # products, options, unions

    def product(self, t: types.Type, xs: tuple[Sym, ...]) -> Product:
        return Product(t.name if isinstance(t, types.Record) else None, tuple(xs))

    def part(self, v: Product, i: int) -> Sym:
        return v.parts[i]

    def with_part(self, v: Product, i: int, x: Sym) -> Product:
        return Product(v.name, (*v.parts[:i], x, *v.parts[i + 1 :]))

    def payload(self, v: Maybe) -> Sym:
        """The value of an option that is not none."""
        return v.payload

    def inject(self, _: types.Type, v: Product) -> FiniteUnion:
        assert v.name
        return FiniteUnion({v.name: (True, v)})

    def is_variant(self, v: FiniteUnion, name: str) -> Bit:
        return v.variants[name][0] if name in v.variants else False

    def project(self, t: types.Type, v: FiniteUnion, name: str) -> Sym:
        """The record of type `t` in a union."""
        return v.variants[name][1] if name in v.variants else junk(t)

    # sets

    def set_member(self, x: Sym, s: Mask | SlotList) -> Bit:
        return within_mask(x, s) if isinstance(s, Mask) else occurs(x, s.items)

    def set_merge(self, op: str, t: types.Type, a: Sym, b: Sym) -> Sym:
        """The union (op "or"), intersection ("and") or difference ("andnot") of two sets, as a set
        of type t.
        """
        x = self.convert(a, t)
        y = self.convert(b, t)
        if isinstance(x, Mask):
            assert isinstance(y, Mask)
            if op == "and":
                x = Mask({k: bit for k, bit in x.bits.items() if k in y.bits})
            changed = {
                k: _combine_bits(op, x.bits.get(k, False), bit)
                for k, bit in y.bits.items()
                if op == "or" or k in x.bits
            }
            gone = {k for k, bit in changed.items() if bit is False}
            every = {**x.bits, **changed}
            return Mask({k: bit for k, bit in every.items() if k not in gone} if gone else every)
        assert isinstance(x, SlotList) and isinstance(y, SlotList)
        if op == "or":
            return SlotList(
                (
                    *x.items,
                    *(
                        (g, e)
                        for h, e in y.items
                        if (g := both(h, negation(occurs(e, x.items)))) is not False
                    ),
                )
            )
        return SlotList(
            tuple(
                (g, e)
                for h, e in x.items
                if (g := _combine_bits(op, h, occurs(e, y.items))) is not False
            )
        )

    def set_literal(self, t: types.Type, xs: tuple[Sym, ...]) -> Sym:
        return self.set_of(t, ((True, x) for x in xs))

    def set_of(self, t: types.Type, found: Iterable[tuple[Bit, Sym]]) -> Sym:
        """The set of the items whose guards are true."""
        if not is_flat(t):
            out: tuple[tuple[Bit, Sym], ...] = ()
            for g, x in found:
                new = both(g, negation(occurs(x, out)))
                out = out if new is False else (*out, (new, x))
            return SlotList(out)
        bits: dict[Value, list[Bit]] = {}
        for g, x in found:
            for v, bit in cases(x):
                bits.setdefault(v, []).append(both(g, bit))
        return Mask({v: bit for v, every in bits.items() if (bit := any_of(every)) is not False})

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
            check_cases(len(v.bits), "elements to go through")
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
            new = {k: chosen_of(bit, x, c.cells[k]) for k, bit in cases(i) if k in c.cells}
            return FiniteMap({**c.cells, **new})
        assert isinstance(i, OneHot)
        return FiniteSequence(
            c.length,
            tuple(chosen_of(i.cases.get(k, False), x, v) for k, v in enumerate(c.items)),
            c.elem,
        )

    def seq_literal(self, t: types.Seq, xs: tuple[Sym, ...]) -> FiniteSequence:
        return FiniteSequence(OneHot({len(xs): True}), tuple(xs), t.elem)

    def seq_of(self, t: types.Seq, found: list[tuple[Bit, Sym]]) -> FiniteSequence:
        """The items whose guard is true, in this order."""
        before = OneHot({0: True})
        places = dict[int, list[tuple[Bit, Sym]]]()
        for g, x in found:
            for n, bit in before.cases.items():
                places.setdefault(n, []).append((both(g, bit), x))
            before = chosen_of(g, OneHot({n + 1: bit for n, bit in before.cases.items()}), before)
        items = FiniteSequence(before, (), t.elem)
        return FiniteSequence(before, tuple(pick(places[n], items) for n in sorted(places)), t.elem)

    def seq_concat(self, t: types.Seq, a: FiniteSequence, b: FiniteSequence) -> FiniteSequence:
        length = self.arith("add", a.length, b.length)

        def at(i: int) -> Sym:
            reach = [(n, bit) for n, bit in a.length.cases.items() if i < n + len(b.items)]
            return pick([(bit, a.items[i] if i < n else b.items[i - n]) for n, bit in reach], a)

        return FiniteSequence(length, tuple(map(at, range(max(length.cases, default=0)))), t.elem)

    def seq_slice(self, t: types.Seq, s: FiniteSequence, a: OneHot, b: OneHot) -> FiniteSequence:
        n = self.arith("sub", b, a)
        length = OneHot({k: bit for k, bit in n.cases.items() if 0 <= k <= len(s.items)})

        def at(i: int) -> Sym:
            return pick(
                [
                    (bit, s.items[k + i])
                    for k, bit in a.cases.items()
                    if k >= 0 and k + i < len(s.items)
                ],
                s,
            )

        return FiniteSequence(length, tuple(map(at, range(max(length.cases, default=0)))), t.elem)

    # bags

    def bag_count(self, b: SlotList, x: Sym) -> OneHot:
        return count(both(g, equal(e, x)) for g, e in b.items)

    def bag_add(self, _: types.Type, b: SlotList, x: Sym) -> SlotList:
        return SlotList((*b.items, (True, x)), True)

    def bag_remove(self, _: types.Type, b: SlotList, x: Sym) -> SlotList:
        """The bag without one occurrence of the element."""
        out = []
        gone = False
        for g, e in b.items:
            here = both(g, equal(e, x))
            out.append((both(g, either(negation(here), gone)), e))
            gone = either(gone, here)
        return SlotList(tuple(item for item in out if item[0] is not False), True)

    # conversions between types

    def fits(self, v: Any, t: types.Type) -> Bit:
        """Is it a value of type t?"""
        match v, t:
            case OneHot(), types.Int(int(lo), int(hi)):
                return negation(any_of(bit for n, bit in v.cases.items() if not lo <= n <= hi))
            case Maybe(), types.Option(e):
                return either(negation(v.present), self.fits(v.payload, e))
            case Maybe(), _:
                return both(v.present, self.fits(v.payload, t))
            case _, types.Option(e):
                return self.fits(v, e)
            case Product(str(name)), types.Union() | types.Record() if name not in [
                r.name for r in variants(t)
            ]:
                return False
            case Product(str(name)), types.Union(vs):
                return self.fits(v, vs[t.index(name)])
            case FiniteUnion(), _:
                into = {r.name: r for r in variants(t)}
                return any_of(
                    both(tag, self.fits(x, into[n]))
                    for n, (tag, x) in v.variants.items()
                    if n in into
                )
            case Product(), _:
                return all_of(self.fits(x, e) for x, e in zip(v.parts, _parts(t), strict=True))
            case FiniteMap(), types.MapOf(_, e):
                return all_of(self.fits(x, e) for x in v.cells.values())
            case (
                (Mask() | SlotList() | FiniteSequence()),
                (types.Set(e, cap) | types.Seq(e, cap) | types.BagOf(e, cap)),
            ):
                return both(self._within_capacity(v, cap), self._all_fit(v, e))
        return True

    def _within_capacity(self, v: Any, cap: Any) -> Bit:
        most = len(v.bits if isinstance(v, Mask) else v.items)
        if cap is None or most <= cap:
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
        """The value, which must fit, as one of type t."""
        match v, t:
            case OneHot(), types.Int(int(lo), int(hi)):
                return OneHot({n: bit for n, bit in v.cases.items() if lo <= n <= hi})
            case Maybe(), types.Option(e):
                return Maybe(
                    v.present, junk(e) if v.present is False else self.convert(v.payload, e)
                )
            case Maybe(), _:
                return self.convert(v.payload, t)
            case _, types.Option(e):
                return Maybe(True, self.convert(v, e))
            case Product(str(name)), types.Union(vs):
                return FiniteUnion({name: (True, self.convert(v, vs[t.index(name)]))})
            case FiniteUnion(), types.Union():
                into = {r.name: r for r in variants(t)}
                return FiniteUnion(
                    {
                        n: (tag, self.convert(x, into[n]))
                        for n, (tag, x) in v.variants.items()
                        if n in into
                    }
                )
            case FiniteUnion(), types.Record(name):
                return self.convert(v.variants[name][1], t) if name in v.variants else junk(t)
            case Product(), _:
                return Product(
                    v.name,
                    tuple(self.convert(x, e) for x, e in zip(v.parts, _parts(t), strict=True)),
                )
            case FiniteMap(), types.MapOf(_, e):
                return FiniteMap({k: self.convert(x, e) for k, x in v.cells.items()})
            case FiniteSequence(), types.Seq(e, int(cap)):
                length = OneHot({n: bit for n, bit in v.length.cases.items() if n <= cap})
                return FiniteSequence(length, tuple(self.convert(x, e) for x in v.items[:cap]), e)
            case ((Mask() | SlotList()), (types.Set(e) | types.BagOf(e))):
                return self._convert_set(v, t, e)
        return v

    def _convert_set(self, v: Mask | SlotList, t: types.Type, e: types.Type) -> Mask | SlotList:
        flat = is_flat(t)
        bag = isinstance(t, types.BagOf)
        if isinstance(v, Mask):
            if flat and isinstance(e, types.Bool | types.Enum | types.Sort):
                return v
            bits = {k: bit for k, bit in v.bits.items() if types.is_member(k, e)}
            return (
                Mask(bits)
                if flat
                else SlotList(tuple((bit, self.constant(e, k)) for k, bit in bits.items()), bag)
            )
        items = tuple((g, self.convert(x, e)) for g, x in v.items)
        out = self.set_of(t, items) if flat else SlotList(items, bag)
        assert isinstance(out, Mask | SlotList)
        return out

    # constants, unknowns, and back

    def constant(self, t: types.Type, v: Value) -> Any:
        """A plain value as a symbolic one."""
        match t:
            case types.Option(e):
                return Maybe(False, junk(e)) if v is None else Maybe(True, self.constant(e, v))
            case types.Record(name):
                return Product(name, tuple(map(self.constant, _parts(t), v.values)))
            case types.Union(vs):
                return FiniteUnion({v.name: (True, self.constant(vs[t.index(v.name)], v))})
            case types.Tuple(es):
                return Product(None, tuple(map(self.constant, es, v)))
            case types.Set(e):
                return (
                    Mask(dict.fromkeys(v, True))
                    if is_flat(t)
                    else SlotList(tuple((True, self.constant(e, x)) for x in v))
                )
            case types.BagOf(e):
                return SlotList(
                    tuple((True, self.constant(e, x)) for x in v for _ in range(v[x])), True
                )
            case types.MapOf(k, e):
                return FiniteMap({x: self.constant(e, v[x]) for x in types.values(k)})
            case types.Seq(e):
                return FiniteSequence(
                    OneHot({len(v): True}), tuple(self.constant(e, x) for x in v), e
                )
        return v if isinstance(v, bool) else OneHot({v: True})

    def declare(self, t: types.Type, name: str) -> tuple[Any, Bit]:
        """An arbitrary value of a finite type, made of new variables, and the condition that they
        encode a valid value.
        """
        rules: list[Bit] = []
        out = self._declare(t, name, rules)
        return out, all_of(rules)

    def _declare(self, t: types.Type, name: str, rules: list[Bit]) -> Any:
        def inner(e: types.Type, part: object) -> Any:
            return self._declare(e, f"{name}.{part}", rules)

        match t:
            case types.Option(e):
                return Maybe(variable(f"{name}?"), inner(e, "the"))
            case types.Record(n, fs):
                return Product(n, tuple(inner(e, f) for f, e in fs))
            case types.Union(vs):
                tag = self._one_of(f"{name}.is", [v.name for v in vs], rules)
                return FiniteUnion({v.name: (tag.cases[v.name], inner(v, v.name)) for v in vs})
            case types.Tuple(es):
                return Product(None, tuple(inner(e, i) for i, e in enumerate(es)))
            case types.Set(e, cap) if is_flat(t):
                out = Mask({v: variable(f"{name}[{v}]") for v in types.values(e)})
                rules.append(self._within_capacity(out, cap))
                return out
            case types.Set(e, int(cap)) | types.BagOf(e, int(cap)):
                return self._declare_slots(t, [inner(e, i) for i in range(cap)], name, rules)
            case types.MapOf(k, e):
                return FiniteMap({x: inner(e, x) for x in types.values(k)})
            case types.Seq(e, int(cap)):
                length = self._one_of(f"{name}.len", list(range(cap + 1)), rules)
                return FiniteSequence(length, tuple(inner(e, i) for i in range(cap)), e)
        if t == types.BOOL:
            return variable(name)
        return self._one_of(name, list(types.values(t)), rules)

    def _declare_slots(
        self, t: types.Type, items: list[Any], name: str, rules: list[Bit]
    ) -> SlotList:
        """Slots of which a prefix is in use; the items of a set are distinct."""
        there = [variable(f"{name}.{i}!") for i in range(len(items))]
        rules += [either(a, negation(b)) for a, b in pairwise(there)]
        if isinstance(t, types.Set):
            pairs = [(i, j) for j in range(len(items)) for i in range(j)]
            rules += [negation(both(there[j], equal(items[i], items[j]))) for i, j in pairs]
        return SlotList(tuple(zip(there, items, strict=True)), isinstance(t, types.BagOf))

    def _one_of(self, name: str, keys: list[Any], rules: list[Bit]) -> OneHot:
        """A one-hot choice among `keys`.

        Two keys need only one variable, and a single key none.
        """
        if len(keys) == 1:
            return OneHot({keys[0]: True})
        if len(keys) == 2:
            bit = variable(f"{name}={keys[1]}")
            return OneHot({keys[0]: negation(bit), keys[1]: bit})
        out = OneHot({k: variable(f"{name}={k}") for k in keys})
        rules.append(exactly_one(list(out.cases.values())))
        return out

    def value_of(self, model: Any, v: Sym) -> Value:
        """The plain value of v in a model of Z3. The model may be None if v is constant."""
        return plain(lambda bit: z3.is_true(model.eval(bit, model_completion=True)), v)


def _combine_bits(op: str, a: Bit, b: Bit) -> Bit:
    if op == "or":
        return either(a, b)
    return both(a, b if op == "and" else negation(b))


def _parts(t: Any) -> tuple[types.Type, ...]:
    """The types of the parts of a record or tuple."""
    return tuple(e for _, e in t.fields) if isinstance(t, types.Record) else t.elems
