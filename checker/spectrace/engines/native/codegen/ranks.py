"""Equality and order of values, their ranks (positions among the values of their type), and arrays.

Generated code may unrank an invalid rank as long as the result is unused; the result is then
arbitrary.
"""

from __future__ import annotations

from spectrace.core.lower.layout import WORD, Layout, is_number, is_tabled, layout, rank_table
from spectrace.core.lower.packing import pack, unrank
from spectrace.core.typed import types
from spectrace.engines.native.codegen.emit import Bit, Num, ones
from spectrace.engines.native.codegen.operands import Mem, Val, part_types
from spectrace.engines.native.codegen.packed import Packed

LISTED_RANKS = 512  # most values of a type for which `of_rank` uses a look-up table


class Ranks(Packed):
    """Generates code for comparisons and ranks."""

    def equal(self, a: Val, b: Val) -> Bit:
        if isinstance(a.type, types.Int) and isinstance(b.type, types.Int):
            return self.compare("eq", a, b)
        how = layout(a.type)
        if isinstance(a.type, types.Bool):
            x, y = self.bit(a), self.bit(b)
            if isinstance(y, bool):
                return x if y else self.fn.not1(x)
            return self.fn.not1(self._xor(x, y))
        if not how.wide:
            return self.fn.icmp("eq", self.num(a), self.num(b))
        x, y = self.address(a), self.address(b)
        return self.fn.icmp(
            "eq", self.fn.total("or", how.words, lambda i: self.fn.differ(x, y, i)), 0
        )

    def _xor(self, a: Bit, b: Bit) -> Bit:
        if isinstance(a, bool):
            return self.fn.not1(b) if a else b
        return self.fn.new(f"xor i1 {a}, {self.fn.bit(b)}")

    def less(self, a: Val, b: Val) -> Bit:
        match a.type:
            case types.Int():
                return self.compare("slt", a, b)
            case types.Enum():
                return self.fn.icmp("ult", self.num(a), self.num(b))
            case types.Option() if is_number(a.type):
                return self.fn.icmp("ult", self.num(a), self.num(b))
            case types.Option():
                inner = self.less(self.payload(a), self.payload(b))
                some = self.fn.or1(self.fn.not1(self.present(a)), inner)
                return self.fn.and1(self.present(b), some)
        out: Bit = False
        for i in reversed(range(len(part_types(a.type)))):
            x = self.part(a, i)
            y = self.part(b, i)
            out = self.fn.or1(self.less(x, y), self.fn.and1(self.equal(x, y), out))
        return out

    def rank(self, v: Val) -> Num:
        """The position of a value among those of its type."""
        match v.type:
            case types.Bool() | types.Int() | types.Enum() | types.Sort() | types.Unknown():
                return self.raw(v)
            case types.Option():
                if is_number(v.type):
                    return self.raw(v)
                inner = self.fn.bin("add", self.rank(self.payload(v)), 1)
                return self.fn.select(self.present(v), inner, 0)
            case types.Record() | types.Tuple():
                return self._rank_of_parts(
                    [self.part(v, i) for i in range(len(part_types(v.type)))]
                )
            case types.MapOf(k, _):
                return self._rank_of_parts([self.element(v, i) for i in range(types.card(k))])
            case _ if is_tabled(v.type):
                return self._looked_up(v)
            case types.Set():
                return self.num(v)
            case types.Union(vs):
                out: Num = 0
                base = 0
                for t in vs:
                    here = self.fn.bin("add", self.rank(self.project(v, t.name)), base)
                    out = self.fn.select(self.is_variant(v, t.name), here, out)
                    base += types.card(t)
                return out
            case types.Seq(e, int(cap)):
                digits = self._rank_of_parts([self.element(v, i) for i in range(cap)])
                n = self.length(v)
                base = 0
                offset = digits
                for i in range(cap):
                    base += types.card(e) ** i
                    offset = self.fn.select(
                        self.fn.icmp("eq", n, i + 1), self.fn.bin("add", digits, base), offset
                    )
                return offset
        raise AssertionError(v.type)

    def _looked_up(self, v: Val) -> Num:
        """The rank of a value in the table of its type."""
        out = self.fn.alloca()
        self.fn.store(0, out)
        with self.fn.loop(types.card(v.type)) as (i, _, _):
            hit = self.equal(self._tabled(i, v.type), v)
            self.fn.store(self.fn.select(hit, i, self.fn.load(out)), out)
        return self.fn.load(out)

    def _tabled(self, i: Num, t: types.Type) -> Val:
        """The value of rank i in the table of its type; an arbitrary value for an invalid rank."""
        words = layout(t).words
        if not isinstance(i, int):
            i = self.fn.select(self.fn.icmp("ult", i, types.card(t)), i, 0)
        ptr = self.module.constant([w for x in rank_table(t)[0] for w in pack(t, x)])
        place = Val(t, mem=Mem(ptr, self.fn.bin("mul", i, words)))
        return place if layout(t).wide else self.force(place)

    def _rank_of_parts(self, parts: list[Val]) -> Num:
        out: Num = 0
        stride = 1
        for p in parts:
            out = self.fn.bin("add", out, self.fn.bin("mul", self.rank(p), stride))
            stride *= types.card(p.type)
        return out

    def of_rank(self, i: Num, t: types.Type) -> Val:
        """`unrank` for a rank known to be valid.

        Optimised code uses a look-up table instead of divisions.
        """
        if (
            self.module.unoptimised
            or types.is_scalar(t)
            or layout(t).wide
            or not 1 < types.card(t) <= LISTED_RANKS
        ):
            return self.unrank(i, t)
        packed = [pack(t, unrank(t, k))[0] for k in range(types.card(t))]
        return self.decode(
            i
            if packed == list(range(len(packed)))
            else self.fn.load(self.module.constant(packed), i),
            t,
        )

    def unrank(self, i: Num, t: types.Type) -> Val:
        """The value of rank i."""
        if isinstance(i, int):
            return self.constant(t, unrank(t, i & ones(WORD)))
        match t:
            case types.Bool() | types.Int() | types.Enum() | types.Sort() | types.Unknown():
                return self.decode(i, t)
            case types.Option(e):
                if is_number(t):
                    return Val(t, i)
                inner = self.wrap(self.unrank(self.fn.bin("sub", i, 1), e), t)
                return self.choose(self.fn.icmp("ne", i, 0), inner, self.constant(t, None))
            case types.Record() | types.Tuple():
                return self.product(t, tuple(self._parts_of_rank(i, list(part_types(t)))))
            case types.MapOf(k, x):
                return self.array(t, list(enumerate(self._parts_of_rank(i, [x] * types.card(k)))))
            case _ if is_tabled(t):
                return self._tabled(i, t)
            case types.Set():
                return Val(t, i)
            case types.Union(vs):
                base = 0
                out = None
                for v in vs:
                    here = self.inject(t, self.unrank(self.fn.bin("sub", i, base), v))
                    out = (
                        here
                        if out is None
                        else self.choose(self.fn.icmp("slt", i, base), out, here)
                    )
                    base += types.card(v)
                assert out
                return out
            case types.Seq(e, int(cap)):
                out = self.constant(t, ())
                base = 1
                for n in range(1, cap + 1):
                    xs = self._parts_of_rank(self.fn.bin("sub", i, base), [e] * n)
                    out = self.choose(
                        self.fn.icmp("slt", i, base), out, self.seq_literal(t, tuple(xs))
                    )
                    base += types.card(e) ** n
                return out
        raise AssertionError(t)

    def _parts_of_rank(self, i: Num, ts: list[types.Type]) -> list[Val]:
        out = []
        for at, t in enumerate(ts):
            last = at == len(ts) - 1
            digit = i if last else self.fn.bin("urem", i, types.card(t))
            out.append(self.unrank(digit, t))
            i = i if last else self.fn.bin("udiv", i, types.card(t))
        return out

    def choose(self, c: Bit, a: Val, b: Val) -> Val:
        """a if c else b, both computed."""
        how = layout(a.type)
        if isinstance(a.type, types.Bool):
            return Val(a.type, self.fn.select1(c, self.bit(a), self.bit(b)))
        if not how.wide:
            return Val(a.type, self.fn.select(c, self.num(a), self.num(b)))
        if isinstance(c, bool):
            return a if c else b
        ptr = self.fn.new(f"select i1 {c}, ptr {self.address(a)}, ptr {self.address(b)}")
        return Val(a.type, mem=Mem(ptr))

    def length(self, v: Val) -> Num:
        how = layout(v.type)
        if how.kind != "mask":
            return self._count_field(v, how)
        if not how.wide:
            return self.fn.popcount(self.num(v))
        at = self.address(v)
        return self.fn.total("add", how.words, lambda i: self.fn.popcount(self.fn.load(at, i)))

    def _count_field(self, v: Val, how: Layout) -> Num:
        m, slot, bits = v.mem, how.parts[0], v.type.cap.bit_length()  # type: ignore[attr-defined]
        if m is not None:
            place = self.at(v, slot.word, slot.shift, types.BOOL).mem
            assert place
            return self.load_bits(place, bits)
        return self.fn.bin("and", self.fn.bin("lshr", self.num(v), slot.shift), ones(bits))

    def set_length(self, v: Val, n: Num) -> None:
        """Writes the length of a counted value in memory."""
        slot = layout(v.type).parts[0]
        place = self.at(v, slot.word, slot.shift, types.BOOL).mem
        assert place
        self.store_bits(place, v.type.cap.bit_length(), n)  # type: ignore[attr-defined]

    def put(self, c: Val, i: Num, x: Val) -> None:
        m = self.element(c, i).mem
        assert m
        self.store(m, x)

    def array(self, t: types.Type, xs: list[tuple[int, Val]], length: int | None = None) -> Val:
        """A map or sequence with these elements at these positions."""
        how = layout(t)
        assert how.array
        if not how.wide:
            pieces: list[tuple[Num, Num]] = [(self.raw(x), how.array.at(i).shift) for i, x in xs]
            if length is not None:
                pieces.append((length, how.parts[0].shift))
            return Val(t, self.join(pieces))
        out = self.temp(t)
        for i, x in xs:
            self.put(out, i, x)
        if length is not None:
            self.set_length(out, length)
        return out

    def seq_literal(self, t: types.Seq, xs: tuple[Val, ...]) -> Val:
        return self.array(t, list(enumerate(xs)), len(xs))


__all__ = ["Ranks"]
