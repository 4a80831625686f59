"""LLVM IR as text: one function under construction, with constants folded as they are written.

An operand is a Python int (a constant), a Python bool (an i1 constant), or a string (the name of an
SSA value).  Numbers have 64 bits by default.  Constants are equal if their low bits are: 2^64 - 1
and -1 are the same.
Invariant: after a terminator (jump, branch, return) the next line is a label.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager

UNROLLED_WORDS = 16  # more words are handled in a loop

HALF = 1 << 63  # signed 64-bit numbers are less than this
Num = int | str
Bit = bool | str


def ones(bits: int) -> int:
    return (1 << bits) - 1


def signed(x: int, bits: int = 64) -> int:
    """The signed number with these low bits: the normal form of a constant."""
    if -HALF <= x < HALF and bits == 64:
        return x
    top = 1 << (bits - 1)
    return ((x + top) & (2 * top - 1)) - top


_FOLD: dict[str, Callable[[int, int, int], int]] = {
    "add": lambda a, b, _: a + b,
    "sub": lambda a, b, _: a - b,
    "mul": lambda a, b, _: a * b,
    "and": lambda a, b, _: a & b,
    "or": lambda a, b, _: a | b,
    "xor": lambda a, b, _: a ^ b,
    "shl": lambda a, b, n: a << b if 0 <= b < n else 0,  # out of range: the result is not used
    "lshr": lambda a, b, n: (a & ones(n)) >> b if 0 <= b < n else 0,
    "udiv": lambda a, b, n: (a & ones(n)) // (b & ones(n)),
    "urem": lambda a, b, n: (a & ones(n)) % (b & ones(n)),
}
_COMPARE: dict[str, Callable[[int, int, int], bool]] = {
    "eq": lambda a, b, _: a == b,
    "ne": lambda a, b, _: a != b,
    "slt": lambda a, b, _: a < b,
    "sle": lambda a, b, _: a <= b,
    "ult": lambda a, b, n: a & ones(n) < b & ones(n),
    "ule": lambda a, b, n: a & ones(n) <= b & ones(n),
}
_NEUTRAL_RIGHT = {
    ("add", 0),
    ("sub", 0),
    ("mul", 1),
    ("or", 0),
    ("xor", 0),
    ("shl", 0),
    ("lshr", 0),
    ("udiv", 1),
    ("and", -1),
}


class FunctionBuilder:
    """One LLVM function.  params: (type, name) pairs; ret: the return type."""

    def __init__(
        self,
        name: str,
        params: list[tuple[str, str]],
        ret: str,
        attributes: str = "",
        linkage: str = "",
    ) -> None:
        ps = ", ".join(f"{t} %{n}" for t, n in params)
        self.head = f"define {linkage} {ret} @{name}({ps}) {attributes} {{".replace("  ", " ")
        self.name = name
        self.returns = ret
        self.entry: list[str] = []
        self.body: list[str] = []
        self.count = 0
        self.open = True

    def text(self) -> str:
        return "\n".join(
            [self.head, "entry:", *self.entry, "  br label %start", "start:", *self.body, "}"]
        )

    # values

    def new(self, text: str) -> str:
        """A new SSA value."""
        assert self.open, text
        self.count += 1
        name = f"%t{self.count}"
        self.body.append(f"  {name} = {text}")
        return name

    def line(self, text: str) -> None:
        assert self.open, text
        self.body.append("  " + text)

    def bin(self, op: str, a: Num, b: Num, bits: int = 64) -> Num:
        """An operation on two numbers of `bits` bits."""
        # the common case: nothing to simplify
        if isinstance(a, str) and (isinstance(b, str) or (1 < b < HALF and bits == 64)):
            return self.new(f"{op} i{bits} {a}, {b}")
        if isinstance(a, int):
            a = signed(a, bits)
        if isinstance(b, int):
            b = signed(b, bits)
            if isinstance(a, int):
                return signed(_FOLD[op](a, b, bits), bits)
            if (op, b) in _NEUTRAL_RIGHT:
                return a
        if isinstance(a, int) and op in ("add", "or", "xor") and a == 0:
            return b
        if op in ("mul", "and") and 0 in (a, b):
            return 0
        if op == "urem" and b == 1:
            return 0
        if op in ("shl", "lshr") and a == 0:
            return 0
        return self.new(f"{op} i{bits} {a}, {b}")

    def num(self, x: Num, bits: int = 64) -> str:
        return str(signed(x, bits)) if isinstance(x, int) else x

    def bit(self, x: Bit) -> str:
        return ("true" if x else "false") if isinstance(x, bool) else x

    def icmp(self, how: str, a: Num, b: Num, bits: int = 64) -> Bit:
        if isinstance(a, int) and isinstance(b, int):
            return _COMPARE[how](signed(a, bits), signed(b, bits), bits)
        return self.new(f"icmp {how} i{bits} {self.num(a, bits)}, {self.num(b, bits)}")

    def resized(self, x: Num, bits: int, to: int, sign: bool = True) -> Num:
        """A number of `bits` bits truncated or extended to `to` bits, by its sign or, without
        `sign`, by zeros.
        """
        if isinstance(x, int):
            return signed(signed(x, bits) if sign else x & ones(bits), to)
        if bits == to:
            return x
        return self.new(
            f"{'trunc' if to < bits else 'sext' if sign else 'zext'} i{bits} {x} to i{to}"
        )

    def not1(self, a: Bit) -> Bit:
        return not a if isinstance(a, bool) else self.new(f"xor i1 {a}, true")

    def and1(self, a: Bit, b: Bit) -> Bit:
        if isinstance(a, bool):
            return b if a else False
        if isinstance(b, bool):
            return a if b else False
        return self.new(f"and i1 {a}, {b}")

    def or1(self, a: Bit, b: Bit) -> Bit:
        return (
            self.not1(self.and1(self.not1(a), self.not1(b)))
            if isinstance(a, bool) or isinstance(b, bool)
            else self.new(f"or i1 {a}, {b}")
        )

    def likely(self, c: Bit) -> Bit:
        """A condition that is nearly always true."""
        return self.new(f"call i1 @llvm.expect.i1(i1 {self.bit(c)}, i1 true)")

    def zext(self, a: Bit, bits: int = 64) -> Num:
        return int(a) if isinstance(a, bool) else self.new(f"zext i1 {a} to i{bits}")

    def select(self, c: Bit, a: Num, b: Num, bits: int = 64) -> Num:
        if isinstance(c, bool):
            return a if c else b
        return (
            a
            if a == b
            else self.new(
                f"select i1 {c}, i{bits} {self.num(a, bits)}, i{bits} {self.num(b, bits)}"
            )
        )

    def select1(self, c: Bit, a: Bit, b: Bit) -> Bit:
        if isinstance(c, bool):
            return a if c else b
        return self.new(f"select i1 {c}, i1 {self.bit(a)}, i1 {self.bit(b)}")

    def popcount(self, a: Num) -> Num:
        return (
            (a & ones(64)).bit_count()
            if isinstance(a, int)
            else self.new(f"call i64 @llvm.ctpop.i64(i64 {a})")
        )

    def trailing_zeros(self, a: Num) -> Num:
        assert isinstance(a, str)
        return self.new(f"call i64 @llvm.cttz.i64(i64 {a}, i1 true)")

    def extract(self, a: Num, mask: Num) -> Num:
        """The bits of `a` at the ones of the mask, moved together (needs BMI2)."""
        return self.new(f"call i64 @llvm.x86.bmi.pext.64(i64 {self.num(a)}, i64 {self.num(mask)})")

    def deposit(self, a: Num, mask: int) -> Num:
        """The lowest bits of `a`, moved to the ones of the mask (needs BMI2)."""
        return self.new(f"call i64 @llvm.x86.bmi.pdep.64(i64 {self.num(a)}, i64 {signed(mask)})")

    # memory: pointers to i64 words

    def alloca(self, words: int = 1) -> str:
        """Words on the stack, allocated once per call of the function."""
        self.count += 1
        name = f"%a{self.count}"
        self.entry.append(f"  {name} = alloca [{max(1, words)} x i64], align 8")
        return name

    def word(self, ptr: str, index: Num) -> str:
        """The address of a word."""
        return (
            ptr
            if index == 0
            else self.new(f"getelementptr inbounds i64, ptr {ptr}, i64 {self.num(index)}")
        )

    def load(self, ptr: str, index: Num = 0, bits: int = 64) -> str:
        return self.new(f"load i{bits}, ptr {self.word(ptr, index)}, align 8")

    def store(self, value: Num, ptr: str, index: Num = 0, bits: int = 64) -> None:
        self.line(f"store i{bits} {self.num(value, bits)}, ptr {self.word(ptr, index)}, align 8")

    def copy(self, to: str, source: str, words: int, singly: int = 8) -> None:
        """Copies words that do not overlap; up to `singly` one by one, so that LLVM knows their
        values.
        """
        if words <= singly:
            for v, i in [(self.load(source, i), i) for i in range(words)]:
                self.store(v, to, i)
        else:
            self.line(
                f"call void @llvm.memcpy.p0.p0.i64(ptr align 8 {to}, ptr align 8 {source}, "
                f"i64 {8 * words}, i1 false)"
            )

    def zero(self, to: str, words: int) -> None:
        if words <= 8:
            for i in range(words):
                self.store(0, to, i)
        else:
            self.line(
                f"call void @llvm.memset.p0.i64(ptr align 8 {to}, i8 0, i64 {8 * words}, i1 false)"
            )

    def each_word(self, words: int, start: int = 0) -> Iterator[Num]:
        """Yields the indices from `start` to `words`: as constants, or as one loop variable if
        there are many.
        """
        if words - start <= UNROLLED_WORDS:
            yield from range(start, words)
            return
        with self.loop(words, start) as (i, _, _):
            yield i

    def total(self, op: str, words: int, value: Callable[[Num], Num], start: int = 0) -> Num:
        """Folds `value(i)` over the indices from `start` to `words` with an operation whose
        identity is 0.
        """
        if words - start <= UNROLLED_WORDS:
            out: Num = 0
            for i in range(start, words):
                out = self.bin(op, out, value(i))
            return out
        found = self.alloca()
        self.store(0, found)
        for word in self.each_word(words, start):
            self.store(self.bin(op, self.load(found), value(word)), found)
        return self.load(found)

    def differ(self, a: str, b: str, word: Num) -> Num:
        """The bits in which the word of this index differs between the addresses `a` and `b`."""
        return self.bin("xor", self.load(a, word), self.load(b, word))

    # control

    def fresh(self, base: str = "L") -> str:
        self.count += 1
        return f"{base}{self.count}"

    def label(self, name: str) -> None:
        """Starts a block; the one before continues here unless it has a terminator."""
        if self.open:
            self.line(f"br label %{name}")
        self.body.append(f"{name}:")
        self.open = True

    def jump(self, target: str) -> None:
        if self.open:
            self.line(f"br label %{target}")
            self.open = False

    def branch(self, c: Bit, yes: str, no: str) -> None:
        if isinstance(c, bool):
            self.jump(yes if c else no)
        else:
            self.line(f"br i1 {c}, label %{yes}, label %{no}")
            self.open = False

    def ret(self, value: str) -> None:
        self.line(f"ret {value}")
        self.open = False

    def leave(self) -> None:
        """Emits a return, with the value 0 unless the function is void."""
        self.ret("void" if self.returns == "void" else f"{self.returns} 0")

    @contextmanager
    def loop(self, n: Num, start: Num = 0) -> Iterator[tuple[str, str, str]]:
        """for i in start..n-1: yields (i, label of the next iteration, label after the loop)."""
        at = self.alloca()
        self.store(start, at)
        head, body, more, done = (self.fresh(x) for x in ("head", "body", "more", "done"))
        self.label(head)
        i = self.load(at)
        self.branch(self.icmp("slt", i, n), body, done)
        self.label(body)
        yield i, more, done
        self.label(more)
        self.store(self.bin("add", self.load(at), 1), at)
        self.jump(head)
        self.label(done)

    @contextmanager
    def bits(self, first: Num, words: int = 1, ptr: str = "") -> Iterator[tuple[Num, str, str]]:
        """A loop over the set bits of the word `first` and, if `words` > 1, of the words that
        follow it at `ptr`.  Words not yet reached must not change.  Yields (number of the bit,
        label of the next iteration, label after the loop).
        """
        rest = self.alloca()
        base = self.alloca()
        at = self.alloca()
        head, pick, more, nextw, done = (
            self.fresh(x) for x in ("head", "pick", "more", "next", "done")
        )
        self.store(first, rest)
        self.store(0, base)
        self.store(0, at)
        self.label(head)
        w = self.load(rest)
        self.branch(self.icmp("ne", w, 0), pick, nextw)
        self.label(nextw)
        if words == 1:
            self.jump(done)
        else:
            j = self.bin("add", self.load(at), 1)
            self.store(j, at)
            self.store(self.bin("add", self.load(base), 64), base)
            go = self.fresh("go")
            self.branch(self.icmp("slt", j, words), go, done)
            self.label(go)
            self.store(self.load(ptr, j), rest)
            self.jump(head)
        self.label(pick)
        w2 = self.load(rest)
        bit = self.bin("add", self.trailing_zeros(w2), self.load(base))
        self.store(self.bin("and", w2, self.bin("sub", w2, 1)), rest)
        yield bit, more, done
        self.label(more)
        self.jump(head)
        self.label(done)


EXTRACTING = """
declare i64 @llvm.x86.bmi.pext.64(i64, i64)
declare i64 @llvm.x86.bmi.pdep.64(i64, i64)
"""
DECLARATIONS = """
declare i1 @llvm.expect.i1(i1, i1)
declare void @llvm.sideeffect()
declare void @llvm.prefetch.p0(ptr, i32, i32, i32)
declare i64 @llvm.ctpop.i64(i64)
declare i64 @llvm.cttz.i64(i64, i1)
declare void @llvm.memcpy.p0.p0.i64(ptr, ptr, i64, i1)
declare void @llvm.memset.p0.i64(ptr, i8, i64, i1)
"""
