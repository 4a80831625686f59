"""Values in registers and in memory: loads, stores, constants, and the parts of records, tuples,
options and unions.
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.lower.layout import WORD, Array, is_number, layout, packed_size
from spectrace.core.lower.packing import pack
from spectrace.core.typed import types
from spectrace.core.typed.ir import Const
from spectrace.core.typed.values import Value
from spectrace.engines.native.codegen.emit import Bit, FunctionBuilder, Num, ones, signed
from spectrace.engines.native.codegen.module import ModuleBuilder
from spectrace.engines.native.codegen.numbers import Numbers, width
from spectrace.engines.native.codegen.operands import Mem, Val, in_memory, part_types, tag_bits


class Packed(Numbers):
    """Generates code for the packed bits of values."""

    def __init__(self, fn: FunctionBuilder, module: ModuleBuilder) -> None:
        self.fn = fn
        self.module = module

    def not1(self, a: Val) -> Bit:
        return self.fn.not1(self.bit(a))

    def num(self, v: Val) -> Num:
        """A 64-bit register with the value of an int that fits, or with the packed bits of any
        other type except bool.
        """
        if isinstance(v.type, types.Int):
            return self.number(v, WORD)
        x = self.force(v).x
        assert isinstance(x, int | str)
        return x

    def bit(self, v: Val) -> Bit:
        x = self.force(v).x
        assert isinstance(x, bool | str)
        return x

    def force(self, v: Val) -> Val:
        """Loads a narrow value, or an integer of any width, into a register."""
        if v.mem is None:
            return v
        how = layout(v.type)
        if how.wide and isinstance(v.type, types.Int):
            return self.decode(self.fn.load(v.mem.ptr, v.mem.word, how.bits), v.type)
        assert not how.wide, v.type
        return self.decode(self.load_bits(v.mem, how.bits), v.type)

    def load_bits(self, m: Mem, bits: int) -> Num:
        if bits == 0:
            return 0
        x = self.fn.bin("lshr", self.fn.load(m.ptr, m.word), m.shift)
        if isinstance(m.shift, int) and m.shift + bits == WORD:
            return x
        return self.fn.bin("and", x, ones(bits))

    def decode(self, raw: Num, t: types.Type) -> Val:
        """The value with these packed bits."""
        if isinstance(t, types.Bool):
            return Val(t, self.fn.icmp("ne", raw, 0))
        if isinstance(t, types.Int):
            assert isinstance(t.lo, int)
            bits = width(t)
            return Val(
                t,
                self.fn.bin(
                    "add",
                    self.fn.resized(raw, max(WORD, layout(t).bits), bits, sign=False),
                    t.lo,
                    bits,
                ),
            )
        return Val(t, raw)

    def raw(self, v: Val) -> Num:
        """The packed bits of a narrow value, or of a number."""
        x = self.force(v).x
        if isinstance(v.type, types.Bool):
            return self.fn.zext(x)
        if isinstance(v.type, types.Int):
            assert isinstance(v.type.lo, int)
            bits = width(v.type)
            return self.fn.resized(
                self.fn.bin("sub", x, v.type.lo, bits),
                bits,
                max(WORD, layout(v.type).bits),
                sign=False,
            )
        assert isinstance(x, int | str)
        return x

    def store_bits(self, m: Mem, bits: int, raw: Num) -> None:
        if bits == 0:
            return
        if bits == WORD:
            self.fn.store(raw, m.ptr, m.word)
            return
        old = self.fn.load(m.ptr, m.word)
        hole = self.fn.bin("xor", self.fn.bin("shl", ones(bits), m.shift), -1)
        kept = self.fn.bin("and", old, hole)
        self.fn.store(self.fn.bin("or", kept, self.fn.bin("shl", raw, m.shift)), m.ptr, m.word)

    def store(self, m: Mem, v: Val) -> None:
        """Writes a value to a memory location that is laid out for its type."""
        how = layout(v.type)
        if how.wide and v.mem is None:
            assert isinstance(v.type, types.Int)
            self.fn.store(self.raw(v), m.ptr, m.word, how.bits)
        elif how.wide:
            self.fn.copy(self.fn.word(m.ptr, m.word), self.address(v), how.words)
        else:
            self.store_bits(m, how.bits, self.raw(v))

    def address(self, v: Val) -> str:
        """The address of the first word of a wide value.

        A number in a register is stored first.
        """
        m = v.mem or self.copied(v).mem
        assert m
        return self.fn.word(m.ptr, m.word)

    def temp(self, t: types.Type, zero: bool = True) -> Val:
        """New words on the stack for a value of this type."""
        how = layout(t)
        ptr = self.fn.alloca(how.words)
        if zero:
            self.fn.zero(ptr, how.words)
        return Val(t, mem=Mem(ptr))

    def snapshot(self, v: Val) -> Val:
        """The value, copied from memory that may change."""
        if v.mem is None:
            return v
        return self.copied(v) if in_memory(v.type) else self.force(v)

    def copied(self, v: Val) -> Val:
        """A copy in new memory, at the start of a word."""
        out = self.temp(v.type, zero=False)
        assert out.mem
        if layout(v.type).wide:
            self.store(out.mem, v)
        else:
            self.fn.store(self.raw(v), out.mem.ptr)
        return out

    def loaded(self, v: Val) -> Val:
        """The value loaded into a register if it is narrow or a number; otherwise the value as it
        is.
        """
        return v if in_memory(v.type) else self.force(v)

    def constant(self, t: types.Type, v: Value) -> Val:
        """A constant."""
        if isinstance(t, types.Int):
            return Val(t, v, const=Const(t, v))
        known = Const(t, v)
        words = pack(t, v)
        if layout(t).wide:
            return Val(t, mem=Mem(self.module.constant(words)), const=known)
        return Val(t, bool(v) if isinstance(t, types.Bool) else signed(words[0]), const=known)

    def at(self, v: Val, word: Num, shift: Num, t: types.Type) -> Val:
        """The part of type t at this word and bit offset in a value."""
        if v.mem is not None:
            return Val(
                t,
                mem=Mem(
                    v.mem.ptr,
                    self.fn.bin("add", v.mem.word, word),
                    self.fn.bin("add", v.mem.shift, shift),
                ),
            )
        bits, _ = packed_size(t)
        raw = self.fn.bin("and", self.fn.bin("lshr", self.num(v), shift), ones(bits))
        return self.decode(raw, t)

    def part(self, v: Val, i: int) -> Val:
        """A field of a record, a component of a tuple."""
        t = part_types(v.type)[i]
        slot = layout(v.type).parts[i]
        return self.at(v, slot.word, slot.shift, t)

    def element(self, v: Val, i: Num) -> Val:
        """The i-th element of an array (map in key order, sequence, slots)."""
        array = layout(v.type).array
        assert array
        word, shift = self._offset(array, i)
        return self.at(v, word, shift, array.elem)

    def _offset(self, a: Array, i: Num) -> tuple[Num, Num]:
        fn = self.fn
        if isinstance(i, int):
            slot = a.at(i)
            return slot.word, slot.shift
        if a.per == 0:
            return fn.bin("add", fn.bin("mul", i, a.words), a.slot.word), 0
        if a.n <= a.per:
            return a.slot.word, fn.bin("add", fn.bin("mul", i, a.bits), a.slot.shift)
        return fn.bin("add", fn.bin("udiv", i, a.per), a.slot.word), fn.bin(
            "mul", fn.bin("urem", i, a.per), a.bits
        )

    def product(self, t: types.Type, xs: tuple[Val, ...]) -> Val:
        """A record or tuple of these parts."""
        how = layout(t)
        if not how.wide:
            return Val(
                t, self.join([(self.raw(x), s.shift) for x, s in zip(xs, how.parts, strict=True)])
            )
        out = self.temp(t)
        for i, x in enumerate(xs):
            m = self.part(out, i).mem
            assert m
            self.store(m, x)
        return out

    def join(self, pieces: list[tuple[Num, Num]]) -> Num:
        out: Num = 0
        for raw, shift in pieces:
            out = self.fn.bin("or", out, self.fn.bin("shl", raw, shift))
        return out

    def with_part(self, v: Val, i: int, x: Val) -> Val:
        return self.replaced(v, lambda out: self.part(out, i), x)

    def replaced(self, v: Val, where: Callable[[Val], Val], x: Val) -> Val:
        out = self.copied(v)
        m = where(out).mem
        assert m
        self.store(m, x)
        return self.loaded(out)

    def wrap(self, v: Val, t: types.Option) -> Val:
        """Some(v)."""
        if is_number(t):
            return Val(t, self.fn.bin("add", self.raw(v), 1))
        return self._tagged(t, 1, v)

    def _tagged(self, t: types.Type, tag: int, v: Val) -> Val:
        how = layout(t)
        if not how.wide:
            return Val(t, self.join([(tag, how.parts[0].shift), (self.raw(v), how.parts[1].shift)]))
        out = self.temp(t)
        assert out.mem
        first, second = (self.at(out, s.word, s.shift, types.BOOL).mem for s in how.parts)
        assert first and second
        self.store_bits(first, tag_bits(t), tag)
        self.store(second, v)
        return out

    def payload(self, v: Val) -> Val:
        """The value of an option that is not none."""
        assert isinstance(v.type, types.Option)
        t = v.type.elem
        if is_number(v.type):
            return self.decode(self.fn.bin("sub", self.num(v), 1), t)
        slot = layout(v.type).parts[1]
        return self.at(v, slot.word, slot.shift, t)

    def present(self, v: Val) -> Bit:
        """Is an option not none?"""
        assert isinstance(v.type, types.Option)
        tag = self.num(v) if is_number(v.type) else self.tag(v)
        return self.fn.icmp("ne", tag, 0)

    def tag(self, v: Val) -> Num:
        slot = layout(v.type).parts[0]
        bits = tag_bits(v.type)
        if v.mem is not None:
            place = self.at(v, slot.word, slot.shift, types.BOOL).mem
            assert place
            return self.load_bits(place, bits)
        return self.fn.bin("and", self.fn.bin("lshr", self.num(v), slot.shift), ones(bits))

    def inject(self, t: types.Union, v: Val) -> Val:
        assert isinstance(v.type, types.Record)
        return self._tagged(t, t.index(v.type.name), v)

    def is_variant(self, v: Val, name: str) -> Bit:
        assert isinstance(v.type, types.Union)
        return self.fn.icmp("eq", self.tag(v), v.type.index(name))

    def project(self, v: Val, name: str) -> Val:
        assert isinstance(v.type, types.Union)
        slot = layout(v.type).parts[1]
        return self.at(v, slot.word, slot.shift, v.type.variants[v.type.index(name)])

    def zero(self, t: types.Type) -> Val:
        return self.temp(t) if layout(t).wide else self.decode(0, t)


__all__ = ["Packed"]
