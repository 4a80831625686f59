"""Operators on collections in machine code.  The `native` column of the operator table calls the
methods of `Values`.

Operators are total: faults have been checked before.
"""

from __future__ import annotations

from spectrace.core.lower.layout import WORD, is_mask, layout
from spectrace.core.typed import types
from spectrace.engines.native.codegen.conversions import Conversions
from spectrace.engines.native.codegen.emit import Num, ones
from spectrace.engines.native.codegen.operands import Val


class Values(Conversions):
    """Generates code for operations on values into one function."""

    def set_merge(self, op: str, t: types.Set, a: Val, b: Val) -> Val:
        if not is_mask(t):
            return self._merge_slots(op, t, a, b)
        a = self.convert(a, types.Set(t.elem))
        b = self.convert(b, types.Set(t.elem))
        if not layout(t).wide:
            return Val(t, self._merge(op, self.num(a), self.num(b)))
        out = self.temp(t, zero=False)
        x = self.address(a)
        y = self.address(b)
        assert out.mem
        for i in self.fn.each_word(layout(t).words):
            self.fn.store(self._merge(op, self.fn.load(x, i), self.fn.load(y, i)), out.mem.ptr, i)
        return out

    def _merge(self, op: str, a: Num, b: Num) -> Num:
        return (
            self.fn.bin("and", a, self.fn.bin("xor", b, -1))
            if op == "andnot"
            else self.fn.bin(op, a, b)
        )

    def _merge_slots(self, op: str, t: types.Set, a: Val, b: Val) -> Val:
        out = self.temp(t)
        for v, keep in ((a, None if op == "or" else b), (b, None)):
            if v is b and op != "or":
                break
            with self.each(v) as (x, more):
                if keep is not None:
                    take = self.fn.fresh("take")
                    hit = self.set_member(x, keep)
                    self.fn.branch(hit if op == "and" else self.fn.not1(hit), take, more)
                    self.fn.label(take)
                self.insert(out, x)
        return self.loaded(out)

    def set_literal(self, t: types.Set, xs: tuple[Val, ...]) -> Val:
        if is_mask(t) and not layout(t).wide:
            return Val(t, self.join([(1, self.rank(x)) for x in xs]))
        out = self.temp(t)
        for x in xs:
            self.insert(out, x)
        return self.loaded(out)

    def index(self, c: Val, i: Val) -> Val:
        return self.element(c, self.rank(i) if isinstance(c.type, types.MapOf) else self.num(i))

    def with_index(self, c: Val, i: Val, x: Val) -> Val:
        at = self.rank(i) if isinstance(c.type, types.MapOf) else self.num(i)
        return self.replaced(c, lambda out: self.element(out, at), x)

    def seq_concat(self, t: types.Seq, a: Val, b: Val) -> Val:
        how = layout(t)
        fn = self.fn
        n = self.length(a)
        m = self.length(b)
        if not how.wide:
            assert how.array
            front = self._packed_elements(a)
            back = self._packed_elements(b)
            shifted = fn.bin("shl", back, fn.bin("mul", n, how.array.bits))
            body = fn.bin("or", front, shifted)
            return Val(
                t,
                self.join(
                    [(fn.bin("add", n, m), how.parts[0].shift), (body, how.array.slot.shift)]
                ),
            )
        out = self.temp(t)
        self._append(out, a, 0, 0, n)
        self._append(out, b, n, 0, m)
        self.set_length(out, fn.bin("add", n, m))
        return out

    def _append(self, out: Val, source: Val, to: Num, start: Num, n: Num) -> None:
        """Copies n elements of `source`, beginning at index `start`, into `out`, beginning at index
        `to`.
        """
        with self.fn.loop(n) as (i, _, _):
            self.put(
                out, self.fn.bin("add", to, i), self.element(source, self.fn.bin("add", start, i))
            )

    def _packed_elements(self, v: Val) -> Num:
        """The elements of a narrow sequence, without its length."""
        array = layout(v.type).array
        assert array
        raw = self.fn.bin("lshr", self.num(v), array.slot.shift) if array.slot.shift < WORD else 0
        return self.fn.bin("and", raw, ones(array.bits * array.n))

    def seq_slice(self, t: types.Seq, s: Val, a: Val, b: Val) -> Val:
        how = layout(t)
        fn = self.fn
        start = self.num(a)
        n = fn.bin("sub", self.num(b), self.num(a))
        if not how.wide:
            assert how.array
            bits = how.array.bits
            shifted = fn.bin(
                "lshr", self._packed_elements(s), self._clamped(fn.bin("mul", start, bits))
            )
            keep = fn.bin("sub", fn.bin("shl", 1, fn.bin("mul", n, bits)), 1)
            kept = fn.bin("and", shifted, keep)
            return Val(t, self.join([(n, how.parts[0].shift), (kept, how.array.slot.shift)]))
        out = self.temp(t)
        self._append(out, s, 0, start, n)
        self.set_length(out, n)
        return out

    def _clamped(self, shift: Num) -> Num:
        return (
            shift
            if isinstance(shift, int) and shift < WORD
            else self.fn.bin("and", shift, WORD - 1)
        )

    def bag_count(self, b: Val, x: Val) -> Num:
        return self.occurrences(b, x)

    def bag_add(self, t: types.BagOf, b: Val, x: Val) -> Val:
        out = self.temp(t)
        n = self.length(b)
        self._append(out, b, 0, 0, n)
        self.set_length(out, n)
        self.insert(out, x)
        return self.loaded(out)

    def bag_remove(self, t: types.BagOf, b: Val, x: Val) -> Val:
        out = self.copied(b)
        # an element that does not fit the type cannot be in the bag
        self.remove(out, self.convert(x, t.elem))
        return self.loaded(out)


__all__ = ["Values"]
