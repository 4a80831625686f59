"""The elements of sets, bags and sequences: loops over them, membership, insertion and removal.

A set of few possible elements is a mask, one bit for each.  Other sets, and bags, have a length and
sorted slots; the slots beyond the length are zero.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from spectrace.core.lower.layout import WORD, Array, is_mask, layout
from spectrace.core.typed import types
from spectrace.engines.native.codegen.emit import Bit, FunctionBuilder, Num, ones
from spectrace.engines.native.codegen.operands import Mem, Val
from spectrace.engines.native.codegen.ranks import Ranks


class Slots(Ranks):
    """Generates code for elements of collections."""

    def set_member(self, x: Val, s: Val) -> Bit:
        assert isinstance(s.type, types.Set)
        if not is_mask(s.type):
            return self._in_slots(x, s)
        inside, at = self._rank_in(x, s.type.elem)
        hit = self.mask_bit(s, self.fn.select(inside, at, 0))
        return self.fn.and1(inside, hit)

    def _rank_in(self, x: Val, elem: types.Type) -> tuple[Bit, Num]:
        """Whether x is of the element type, and its rank in that type.

        Only numbers can be outside.
        """
        return self.offset(x, elem) if isinstance(elem, types.Int) else (True, self.rank(x))

    def mask_bit(self, s: Val, at: Num) -> Bit:
        """Is bit `at` of a mask set?"""
        how = layout(s.type)
        if not how.wide:
            word = self.num(s)
            shift = at
        else:
            word = self.fn.load(self.address(s), self.fn.bin("lshr", at, 6))
            shift = self.fn.bin("and", at, 63)
        return self.fn.icmp("ne", self.fn.bin("and", self.fn.bin("lshr", word, shift), 1), 0)

    def set_bit(self, s: Val, at: Num, on: bool = True) -> None:
        """Sets or clears bit `at` of a mask in memory."""
        m = s.mem
        fn = self.fn
        assert m
        word = m.word
        shift = fn.bin("add", m.shift, at)
        if layout(s.type).wide:
            word = fn.bin("add", m.word, fn.bin("lshr", at, 6))
            shift = fn.bin("and", at, 63)
        old = fn.load(m.ptr, word)
        bit = fn.bin("shl", 1, shift)
        fn.store(
            fn.bin("or", old, bit) if on else fn.bin("and", old, fn.bin("xor", bit, -1)),
            m.ptr,
            word,
        )

    def insert(self, s: Val, x: Val) -> None:
        """Adds an element to a set or bag in memory."""
        if isinstance(s.type, types.Set) and is_mask(s.type):
            self.set_bit(s, self.rank(x))
        else:
            self._call_slots("insert", s, x)

    def remove(self, s: Val, x: Val) -> None:
        """Removes one occurrence of an element from a set or bag in memory."""
        if isinstance(s.type, types.Set) and is_mask(s.type):
            self.set_bit(s, self.rank(x), on=False)
        else:
            self._call_slots("remove", s, x)

    def append(self, s: Val, x: Val) -> None:
        """Writes an element after the last one.

        For a set it must be larger than all others, so that the slots stay sorted.
        """
        n = self.length(s)
        self.put(s, n, x)
        self.set_length(s, self.fn.bin("add", n, 1))

    def put_slot(self, s: Val, i: Num, x: Val) -> None:
        """Writes slot i."""
        self.put(s, i, self.copied(x) if layout(x.type).wide else x)

    def truncate(self, s: Val, kept: Num, n: Num) -> None:
        """Removes the slots kept..n-1."""
        cut = self.fn.fresh("cut")
        done = self.fn.fresh("done")
        self.fn.branch(self.fn.icmp("eq", kept, n), done, cut)
        self.fn.label(cut)
        nothing = self.temp(s.type.elem)  # type: ignore[attr-defined]
        with self.fn.loop(self.fn.bin("sub", n, kept)) as (i, _, _):
            self.put(s, self.fn.bin("add", i, kept), nothing)
        self.set_length(s, kept)
        self.fn.jump(done)
        self.fn.label(done)

    @contextmanager
    def each(self, v: Val) -> Iterator[tuple[Val, str]]:
        """A loop over the elements of a set, bag (as often as they occur) or sequence: yields
        (element, label of the next iteration).
        """
        if isinstance(v.type, types.Set) and is_mask(v.type):
            how = layout(v.type)
            ptr = self.address(v) if how.wide else ""
            first = self.fn.load(ptr) if ptr else self.num(v)
            with self.fn.bits(first, how.words, ptr) as (i, more, _):
                yield self.of_rank(i, v.type.elem), more
        elif v.mem and (array := layout(v.type).array) and 1 < array.per < array.n:
            with self._across_words(v, v.mem, array) as found:
                yield found
        else:
            with self.fn.loop(self.length(v)) as (i, more, _):
                yield self.element(v, i), more

    @contextmanager
    def _across_words(self, v: Val, m: Mem, array: Array) -> Iterator[tuple[Val, str]]:
        """`each` for slots in several words, without divisions."""
        fn = self.fn
        word = fn.alloca()
        shift = fn.alloca()
        fn.store(m.word, word)
        fn.store(0, shift)
        with fn.loop(self.length(v)) as (_, more, _):
            at = fn.load(word)
            by = fn.load(shift)
            last = fn.icmp("eq", by, (array.per - 1) * array.bits)
            fn.store(fn.bin("add", at, fn.zext(last)), word)
            fn.store(fn.select(last, 0, fn.bin("add", by, array.bits)), shift)
            yield Val(array.elem, mem=Mem(m.ptr, at, by)), more

    def _in_slots(self, x: Val, s: Val) -> Bit:
        return self.fn.icmp("ne", self.occurrences(s, x), 0)

    def occurrences(self, s: Val, x: Val) -> Num:
        """How often `x` occurs in the collection `s`."""
        found = self.fn.alloca()
        self.fn.store(0, found)
        with self.each(s) as (y, _):
            self.fn.store(
                self.fn.bin("add", self.fn.load(found), self.fn.zext(self.equal(y, x))), found
            )
        return self.fn.load(found)

    def _call_slots(self, what: str, s: Val, x: Val) -> None:
        assert s.mem
        name = self._helper(what, s.type)
        how = layout(s.type)
        arg = f"ptr {self.address(x if layout(x.type).wide else self.copied(x))}"
        if how.wide or (
            s.mem.shift == 0 and how.words == 1 and s.mem.word == 0 and self._on_stack(s)
        ):
            self.fn.line(f"call void @{name}(ptr {self.fn.word(s.mem.ptr, s.mem.word)}, {arg})")
            return
        own = self.copied(s)
        assert own.mem
        self.fn.line(f"call void @{name}(ptr {own.mem.ptr}, {arg})")
        self.store(s.mem, self.force(own))

    def _on_stack(self, s: Val) -> bool:
        return bool(s.mem) and s.mem.ptr.startswith("%a")  # type: ignore[union-attr]

    def _helper(self, what: str, t: types.Type) -> str:
        key = (what, t)
        if key not in self.module.helpers:
            fn = FunctionBuilder(
                f"{what}{len(self.module.helpers)}",
                [("ptr", "c"), ("ptr", "x")],
                "void",
                "nounwind",
                "internal",
            )
            self.module.helpers[key] = fn
            inner = Slots(fn, self.module)
            elem = t.elem  # type: ignore[attr-defined]
            c = Val(t, mem=Mem("%c"))
            x = Val(elem, mem=Mem("%x"))
            x = x if layout(elem).wide else inner.force(x)
            (inner._insert if what == "insert" else inner._remove)(c, x)
            fn.ret("void")
        return self.module.helpers[key].head.split("@", 1)[1].split("(", 1)[0]

    def _insert(self, c: Val, x: Val) -> None:
        """Sorted insertion; into a set only if it is not there yet."""
        fn = self.fn
        array = layout(c.type).array
        if array and array.per > 1 and array.bits:
            self._insert_by_words(c, self.raw(x), array)
            return
        add, end, shift, put = (fn.fresh(n) for n in ("add", "end", "shift", "put"))
        if isinstance(c.type, types.Set):
            fn.branch(self._in_slots(x, c), end, add)
            fn.label(add)
        n = self.length(c)
        room = fn.fresh("room")
        fn.branch(fn.icmp("ult", n, c.type.cap), room, end)  # type: ignore[attr-defined]
        fn.label(room)
        at = fn.alloca()
        fn.store(n, at)
        head = fn.fresh("head")
        more = fn.fresh("more")
        fn.label(head)
        i = fn.load(at)
        fn.branch(fn.icmp("ne", i, 0), more, put)
        fn.label(more)
        before = self.element(c, fn.bin("sub", i, 1))
        fn.branch(self._packed_less(x, before), shift, put)
        fn.label(shift)
        self.put(c, i, before)
        fn.store(fn.bin("sub", i, 1), at)
        fn.jump(head)
        fn.label(put)
        self.put(c, fn.load(at), x)
        self.set_length(c, fn.bin("add", n, 1))
        fn.jump(end)
        fn.label(end)

    def _insert_by_words(self, c: Val, x: Num, array: Array) -> None:
        """Sorted insertion where a word has several slots: all of them are compared with the
        element at once (SWAR).
        """
        fn = self.fn
        bits = array.bits
        per = array.per
        assert c.mem
        words = c.mem.ptr
        n = self.length(c)
        full = ones(per * bits)
        width = WORD if layout(c.type).wide else per * bits  # a narrow value may share its word
        head, test, on, found, add, carry, end = (
            fn.fresh(s) for s in ("head", "test", "on", "found", "add", "carry", "end")
        )
        # `rest` slots are in use from word `w` on
        w = fn.alloca()
        rest = fn.alloca()
        pushed = fn.alloca()
        fn.store(0, w)
        fn.store(n, rest)

        def slots() -> Num:
            return self.load_bits(Mem(words, fn.load(w), array.slot.shift), width)

        def write(word: Num) -> None:
            self.store_bits(
                Mem(words, fn.load(w), array.slot.shift), width, fn.bin("and", word, full)
            )

        def last(word: Num) -> Num:
            return fn.bin("and", fn.bin("lshr", word, (per - 1) * bits), ones(bits))

        def advance() -> None:
            fn.store(fn.bin("add", fn.load(w), 1), w)
            fn.store(fn.bin("sub", fn.load(rest), per), rest)

        fn.branch(fn.icmp("ult", n, array.n), begin := fn.fresh("begin"), end)
        fn.label(begin)
        self.set_length(c, 0)  # it may share the last word
        fn.label(head)
        fn.branch(fn.icmp("sle", per, fn.load(rest)) if array.n > per else False, test, found)
        fn.label(test)
        fn.branch(fn.icmp("ult", last(slots()), x), on, found)
        fn.label(on)
        advance()
        fn.jump(head)
        fn.label(found)
        word = slots()
        used = fn.select(fn.icmp("slt", fn.load(rest), per), fn.load(rest), per - 1)
        at = self._first_not_less(word, x, used, array)
        there = fn.icmp("eq", fn.bin("and", fn.bin("lshr", word, at), ones(bits)), x)
        known = (
            fn.and1(there, fn.icmp("slt", at, fn.bin("mul", fn.load(rest), bits)))
            if isinstance(c.type, types.Set)
            else False
        )
        fn.branch(known, counted := fn.fresh("counted"), add)
        fn.label(add)
        before = fn.bin("and", word, fn.bin("sub", fn.bin("shl", 1, at), 1))
        write(self.join([(before, 0), (x, at), (fn.bin("xor", word, before), bits)]))
        fn.store(last(word), pushed)
        fn.label(carry)
        fn.branch(
            fn.icmp("sle", per, fn.load(rest)) if array.n > per else False,
            further := fn.fresh("further"),
            counted,
        )
        fn.label(further)
        advance()
        word = slots()
        write(self.join([(fn.load(pushed), 0), (word, bits)]))
        fn.store(last(word), pushed)
        fn.jump(carry)
        fn.label(counted)
        self.set_length(c, fn.bin("add", n, fn.zext(fn.not1(known))))
        fn.label(end)

    def _first_not_less(self, word: Num, x: Num, most: Num, array: Array) -> Num:
        """The bit offset of the first slot in a word that is not less than x, capped at the offset
        of slot `most`.
        """
        fn = self.fn
        lows = sum(1 << i * array.bits for i in range(array.per))
        tops = lows << array.bits - 1
        xs = fn.bin("mul", x, lows)
        # no slot borrows from the next
        below_top = fn.bin("sub", fn.bin("or", word, tops), fn.bin("and", xs, ~tops))
        differ = fn.bin("xor", word, xs)
        not_less = fn.bin(
            "or", fn.bin("and", differ, word), fn.bin("and", fn.bin("xor", differ, -1), below_top)
        )
        stop = fn.bin("shl", 1 << array.bits - 1, fn.bin("mul", most, array.bits))
        return fn.bin(
            "sub",
            fn.trailing_zeros(fn.bin("or", fn.bin("and", not_less, tops), stop)),
            array.bits - 1,
        )

    def _packed_less(self, a: Val, b: Val) -> Bit:
        """The order of slots: by packed words, the last word being the most significant."""
        how = layout(a.type)
        if not how.wide:
            return self.fn.icmp("ult", self.raw(a), self.raw(b))
        out: Bit = False
        pa = self.address(a)
        pb = self.address(b)
        for i in range(how.words):
            x = self.fn.load(pa, i)
            y = self.fn.load(pb, i)
            out = self.fn.or1(
                self.fn.icmp("ult", x, y), self.fn.and1(self.fn.icmp("eq", x, y), out)
            )
        return out

    def _remove(self, c: Val, x: Val) -> None:
        """Removes one occurrence and closes the gap."""
        fn = self.fn
        n = self.length(c)
        at = fn.alloca()
        fn.store(0, at)
        head, test, on, close, body, done, end = (
            fn.fresh(s) for s in ("head", "test", "on", "close", "body", "done", "end")
        )
        fn.label(head)
        i = fn.load(at)
        fn.branch(fn.icmp("slt", i, n), test, end)
        fn.label(test)
        fn.branch(self.equal(self.element(c, i), x), close, on)
        fn.label(on)
        fn.store(fn.bin("add", i, 1), at)
        fn.jump(head)
        fn.label(close)
        j = fn.load(at)
        following = fn.bin("add", j, 1)
        fn.branch(fn.icmp("slt", following, n), body, done)
        fn.label(body)
        self.put(c, j, self.element(c, following))
        fn.store(following, at)
        fn.jump(close)
        fn.label(done)
        self.put(c, j, self.zero(c.type.elem))  # type: ignore[attr-defined]
        self.set_length(c, fn.bin("sub", n, 1))
        fn.jump(end)
        fn.label(end)


__all__ = ["Slots"]
