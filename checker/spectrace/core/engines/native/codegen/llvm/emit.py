"""Builds the text of one LLVM function, and folds constants on the way.

An operand is a Python int (a constant), a Python bool (an i1 constant), or a string (the name of an
SSA value). Numbers have 64 bits by default. Constants are equal if their low bits are: 2^64 - 1 and
-1 are the same.

Invariant: after a terminator (jump, branch, return) the next line is a label.

All generated code of a spec is written through `FunctionBuilder`. A method such as `add` appends an
instruction and returns the name of its result. If the operands are constants, it returns the value
instead: `fn.add(2, 3)` is 5, and `fn.add("%x", 0)` is "%x". So the same generator serves a loop and
its unrolled copies, in which most instructions disappear. Mutable variables are words on the stack,
which LLVM turns into registers.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager

UNROLLED_WORDS = 16  # more words are handled in a loop
INLINE_WORDS = 8  # more words are copied by memcpy, or cleared by memset

SIGN_BIT = 1 << 63
Num = int | str  # an integer operand
Bit = bool | str  # an i1 operand


def ones(bits: int) -> int:
    return (1 << bits) - 1


def signed(x: int, bits: int = 64) -> int:
    """The signed number with these low bits: the normal form of a constant."""
    if -SIGN_BIT <= x < SIGN_BIT and bits == 64:
        return x
    top = 1 << (bits - 1)
    return ((x + top) & (2 * top - 1)) - top


def format_num(x: Num, bits: int = 64) -> str:
    return str(signed(x, bits)) if isinstance(x, int) else x


def format_bit(x: Bit) -> str:
    if isinstance(x, bool):
        return "true" if x else "false"
    return x


# Each entry computes an instruction on the constants a and b, which have n bits.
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
# The right operand with which an instruction returns its left one.
_RIGHT_IDENTITY = {"and": -1, "mul": 1, "udiv": 1}
_RIGHT_IDENTITY |= dict.fromkeys(("add", "sub", "or", "xor", "shl", "lshr"), 0)


class FunctionBuilder:
    """One LLVM function under construction. `params` are (type, name) pairs."""

    def __init__(
        self,
        name: str,
        params: list[tuple[str, str]],
        returns: str,
        attributes: str = "",
        linkage: str = "",
    ) -> None:
        self.name = name
        self.returns = returns
        declared = ", ".join(f"{type_} %{param}" for type_, param in params)
        head = f"define {linkage} {returns} @{name}({declared}) {attributes} {{"
        self._head = head.replace("  ", " ")
        self._allocas: list[str] = []
        self.body: list[str] = []
        self.stack_words = 0
        self.table_words = 0  # stack words used by the memo tables of repeats.py, which caps them
        self._names = 0  # values and labels named so far
        self._in_block = True  # False after a terminator

    def text(self) -> str:
        entry = ["entry:", *self._allocas, "  br label %start"]
        return "\n".join([self._head, *entry, "start:", *self.body, "}"])

    def emit(self, instruction: str) -> str:
        """Appends an instruction, and returns the name of its result."""
        assert self._in_block, instruction
        self._names += 1
        name = f"%t{self._names}"
        self.body.append(f"  {name} = {instruction}")
        return name

    def emit_void(self, instruction: str) -> None:
        """Appends an instruction without a result."""
        assert self._in_block, instruction
        self.body.append("  " + instruction)

    def mark(self) -> int:
        """The current position in the body, for code that may be taken back."""
        return len(self.body)

    def lines_since(self, mark: int) -> int:
        return len(self.body) - mark

    def roll_back(self, mark: int) -> None:
        """Removes the code after `mark`."""
        del self.body[mark:]

    # integers

    def bin(self, op: str, a: Num, b: Num, bits: int = 64) -> Num:
        """Emits a binary instruction on numbers of `bits` bits, unless its result is known."""
        if isinstance(a, str) and (isinstance(b, str) or (1 < b < SIGN_BIT and bits == 64)):
            return self.emit(f"{op} i{bits} {a}, {b}")  # the common case: nothing to simplify
        if isinstance(a, int):
            a = signed(a, bits)
        if isinstance(b, int):
            b = signed(b, bits)
            if isinstance(a, int):
                return signed(_FOLD[op](a, b, bits), bits)
            if b == _RIGHT_IDENTITY.get(op):
                return a
        if op in ("add", "or", "xor") and a == 0:
            return b
        if op in ("mul", "and") and 0 in (a, b):
            return 0
        if op == "urem" and b == 1:
            return 0
        if op in ("shl", "lshr") and a == 0:
            return 0
        return self.emit(f"{op} i{bits} {a}, {b}")

    def add(self, a: Num, b: Num, bits: int = 64) -> Num:
        return self.bin("add", a, b, bits)

    def sub(self, a: Num, b: Num, bits: int = 64) -> Num:
        return self.bin("sub", a, b, bits)

    def mul(self, a: Num, b: Num, bits: int = 64) -> Num:
        return self.bin("mul", a, b, bits)

    def and_(self, a: Num, b: Num) -> Num:
        return self.bin("and", a, b)

    def or_(self, a: Num, b: Num, bits: int = 64) -> Num:
        return self.bin("or", a, b, bits)

    def xor(self, a: Num, b: Num, bits: int = 64) -> Num:
        return self.bin("xor", a, b, bits)

    def invert(self, a: Num) -> Num:
        return self.bin("xor", a, -1)

    def shl(self, a: Num, b: Num, bits: int = 64) -> Num:
        return self.bin("shl", a, b, bits)

    def lshr(self, a: Num, b: Num, bits: int = 64) -> Num:
        return self.bin("lshr", a, b, bits)

    def mix(self, word: Num) -> Num:
        """A hash of a word, in the manner of SplitMix64."""
        for factor in (0xBF58476D1CE4E5B9, 0x94D049BB133111EB):
            word = self.mul(self.xor(word, self.lshr(word, 30)), factor)
        return self.xor(word, self.lshr(word, 31))

    def bit_field(self, word: Num, shift: Num, bits: int) -> Num:
        """The `bits` bits of a word from bit `shift` on."""
        return self.bin("and", self.bin("lshr", word, shift), ones(bits))

    def join(self, fields: list[tuple[Num, Num]]) -> Num:
        """A word that is made of bit fields, given as (value, shift)."""
        word: Num = 0
        for value, shift in fields:
            word = self.or_(word, self.shl(value, shift))
        return word

    def resize(self, x: Num, bits: int, to: int, sign: bool = True) -> Num:
        """Truncates or extends a number from `bits` to `to` bits; without `sign`, by zeros."""
        if isinstance(x, int):
            return signed(signed(x, bits) if sign else x & ones(bits), to)
        if bits == to:
            return x
        if to < bits:
            return self.emit(f"trunc i{bits} {x} to i{to}")
        return self.emit(f"{'sext' if sign else 'zext'} i{bits} {x} to i{to}")

    def zext(self, a: Bit, bits: int = 64) -> Num:
        return int(a) if isinstance(a, bool) else self.emit(f"zext i1 {a} to i{bits}")

    def select(self, condition: Bit, a: Num, b: Num, bits: int = 64) -> Num:
        if isinstance(condition, bool):
            return a if condition else b
        if a == b:
            return a
        operands = f"i{bits} {format_num(a, bits)}, i{bits} {format_num(b, bits)}"
        return self.emit(f"select i1 {condition}, {operands}")

    def popcount(self, a: Num) -> Num:
        if isinstance(a, int):
            return (a & ones(64)).bit_count()
        return self.emit(f"call i64 @llvm.ctpop.i64(i64 {a})")

    def trailing_zeros(self, a: Num) -> Num:
        assert isinstance(a, str)
        return self.emit(f"call i64 @llvm.cttz.i64(i64 {a}, i1 true)")

    def pext(self, a: Num, mask: Num) -> Num:
        """The bits of `a` at the ones of the mask, moved together (needs BMI2)."""
        operands = f"i64 {format_num(a)}, i64 {format_num(mask)}"
        return self.emit(f"call i64 @llvm.x86.bmi.pext.64({operands})")

    def pdep(self, a: Num, mask: int) -> Num:
        """The lowest bits of `a`, moved to the ones of the mask (needs BMI2)."""
        return self.emit(f"call i64 @llvm.x86.bmi.pdep.64(i64 {format_num(a)}, i64 {signed(mask)})")

    # conditions: values of type i1

    def icmp(self, predicate: str, a: Num, b: Num, bits: int = 64) -> Bit:
        if isinstance(a, int) and isinstance(b, int):
            return _COMPARE[predicate](signed(a, bits), signed(b, bits), bits)
        return self.emit(f"icmp {predicate} i{bits} {format_num(a, bits)}, {format_num(b, bits)}")

    def is_zero(self, a: Num) -> Bit:
        return self.icmp("eq", a, 0)

    def is_nonzero(self, a: Num) -> Bit:
        return self.icmp("ne", a, 0)

    def not1(self, a: Bit) -> Bit:
        return not a if isinstance(a, bool) else self.emit(f"xor i1 {a}, true")

    def and1(self, a: Bit, b: Bit) -> Bit:
        if isinstance(a, bool):
            return b if a else False
        if isinstance(b, bool):
            return a if b else False
        return self.emit(f"and i1 {a}, {b}")

    def or1(self, a: Bit, b: Bit) -> Bit:
        if isinstance(a, bool) or isinstance(b, bool):
            return self.not1(self.and1(self.not1(a), self.not1(b)))
        return self.emit(f"or i1 {a}, {b}")

    def xor1(self, a: Bit, b: Bit) -> Bit:
        if isinstance(a, bool):
            return self.not1(b) if a else b
        return self.emit(f"xor i1 {a}, {format_bit(b)}")

    def select1(self, condition: Bit, a: Bit, b: Bit) -> Bit:
        if isinstance(condition, bool):
            return a if condition else b
        return self.emit(f"select i1 {condition}, i1 {format_bit(a)}, i1 {format_bit(b)}")

    def likely(self, condition: Bit) -> Bit:
        """Tells LLVM that a condition is nearly always true."""
        return self.emit(f"call i1 @llvm.expect.i1(i1 {format_bit(condition)}, i1 true)")

    # memory: pointers to i64 words

    def alloca(self, words: int = 1) -> str:
        """Words on the stack, allocated once per call of the function."""
        self._names += 1
        name = f"%a{self._names}"
        self.stack_words += words
        self._allocas.append(f"  {name} = alloca [{max(1, words)} x i64], align 8")
        return name

    def variable(self, initial: Num) -> str:
        """A word on the stack with this initial value."""
        ptr = self.alloca()
        self.store(initial, ptr)
        return ptr

    def word(self, ptr: str, index: Num) -> str:
        """The address of a word."""
        if index == 0:
            return ptr
        return self.emit(f"getelementptr inbounds i64, ptr {ptr}, i64 {format_num(index)}")

    def load(self, ptr: str, index: Num = 0, bits: int = 64) -> str:
        return self.emit(f"load i{bits}, ptr {self.word(ptr, index)}, align 8")

    def store(self, value: Num, ptr: str, index: Num = 0, bits: int = 64) -> None:
        address = self.word(ptr, index)
        self.emit_void(f"store i{bits} {format_num(value, bits)}, ptr {address}, align 8")

    def increment(self, ptr: str, index: Num = 0, by: Num = 1) -> None:
        self.store(self.add(self.load(ptr, index), by), ptr, index)

    def copy(self, to: str, source: str, words: int, inline_words: int = INLINE_WORDS) -> None:
        """Copies words that do not overlap: a few one by one, so that LLVM knows their values."""
        if words <= inline_words:
            values = [self.load(source, i) for i in range(words)]
            for i, value in enumerate(values):
                self.store(value, to, i)
        else:
            arguments = f"ptr align 8 {to}, ptr align 8 {source}, i64 {8 * words}, i1 false"
            self.emit_void(f"call void @llvm.memcpy.p0.p0.i64({arguments})")

    def zero(self, to: str, words: int) -> None:
        if words <= INLINE_WORDS:
            for i in range(words):
                self.store(0, to, i)
        else:
            arguments = f"ptr align 8 {to}, i8 0, i64 {8 * words}, i1 false"
            self.emit_void(f"call void @llvm.memset.p0.i64({arguments})")

    def xor_words(self, a: str, b: str, index: Num) -> Num:
        """The bits in which the word with this index differs between two addresses."""
        return self.xor(self.load(a, index), self.load(b, index))

    # control flow

    def fresh(self, prefix: str) -> str:
        """A new label."""
        self._names += 1
        return f"{prefix}{self._names}"

    def fresh_labels(self, *prefixes: str) -> list[str]:
        return [self.fresh(prefix) for prefix in prefixes]

    def label(self, name: str) -> None:
        """Starts a block. The previous one falls through to it, unless it has a terminator."""
        if self._in_block:
            self.emit_void(f"br label %{name}")
        self.body.append(f"{name}:")
        self._in_block = True

    def jump(self, target: str) -> None:
        if self._in_block:
            self.emit_void(f"br label %{target}")
            self._in_block = False

    def branch(self, condition: Bit, yes: str, no: str) -> None:
        if isinstance(condition, bool):
            self.jump(yes if condition else no)
        else:
            self.emit_void(f"br i1 {condition}, label %{yes}, label %{no}")
            self._in_block = False

    def continue_if(self, condition: Bit, otherwise: str) -> None:
        """The code that follows runs if the condition is true; else it jumps to `otherwise`."""
        go = self.fresh("go")
        self.branch(condition, go, otherwise)
        self.label(go)

    def jump_if(self, condition: Bit, target: str) -> None:
        go = self.fresh("go")
        self.branch(condition, target, go)
        self.label(go)

    @contextmanager
    def only_if(self, condition: Bit) -> Iterator[None]:
        """The code in this context runs only if the condition is true."""
        done = self.fresh("done")
        self.continue_if(condition, done)
        yield
        self.label(done)

    def ret(self, operand: str) -> None:
        """Returns an operand that is written with its type, such as `i64 0`, or `void`."""
        self.emit_void(f"ret {operand}")
        self._in_block = False

    def ret_default(self) -> None:
        """Returns 0, or nothing if the function is void."""
        self.ret("void" if self.returns == "void" else f"{self.returns} 0")

    @contextmanager
    def loop(self, stop: Num, start: Num = 0) -> Iterator[tuple[str, str, str]]:
        """A counting loop. Yields (index, label of the next iteration, label after the loop)."""
        counter = self.variable(start)
        head, more, done = self.fresh_labels("head", "more", "done")
        self.label(head)
        i = self.load(counter)
        self.continue_if(self.icmp("slt", i, stop), done)
        yield i, more, done
        self.label(more)
        self.increment(counter)
        self.jump(head)
        self.label(done)

    def each_word(self, stop: int, start: int = 0) -> Iterator[Num]:
        """Yields the indices in a range: as constants, or as a loop variable if there are many.

        In the second case it yields once, and closes the loop when it is resumed. So the caller
        must not leave its `for` early.
        """
        if stop - start <= UNROLLED_WORDS:
            yield from range(start, stop)
            return
        with self.loop(stop, start) as (i, _, _):
            yield i

    def fold_words(self, op: str, stop: int, value: Callable[[Num], Num], start: int = 0) -> Num:
        """Combines `value(i)` for the indices in a range by an operation whose identity is 0."""
        if stop - start <= UNROLLED_WORDS:
            result: Num = 0
            for i in range(start, stop):
                result = self.bin(op, result, value(i))
            return result
        total = self.variable(0)
        for index in self.each_word(stop, start):
            self.store(self.bin(op, self.load(total), value(index)), total)
        return self.load(total)

    @contextmanager
    def each_set_bit(self, first: Num, words: int = 1, ptr: str = "") -> Iterator[tuple[Num, str]]:
        """A loop over the set bits of a mask. Yields (index of the bit, label of the next one).

        `first` is the first word of the mask; further words are read from `ptr`. The body must not
        change words that the loop has not reached.
        """
        remaining = self.alloca()  # the unvisited bits of the current word
        first_bit = self.alloca()  # the index of its bit 0 in the mask
        word_index = self.alloca()
        head, pick, more, next_word, done = self.fresh_labels(
            "head", "pick", "more", "next", "done"
        )
        self.store(first, remaining)
        self.store(0, first_bit)
        self.store(0, word_index)
        self.label(head)
        self.branch(self.is_nonzero(self.load(remaining)), pick, next_word)

        self.label(next_word)
        if words == 1:
            self.jump(done)
        else:
            following = self.add(self.load(word_index), 1)
            self.store(following, word_index)
            self.increment(first_bit, by=64)
            self.continue_if(self.icmp("slt", following, words), done)
            self.store(self.load(ptr, following), remaining)
            self.jump(head)

        self.label(pick)
        word = self.load(remaining)
        bit = self.add(self.trailing_zeros(word), self.load(first_bit))
        # `word & (word - 1)` clears the lowest set bit.
        self.store(self.and_(word, self.sub(word, 1)), remaining)
        yield bit, more
        self.label(more)
        self.jump(head)
        self.label(done)


BMI2_DECLARATIONS = """
declare i64 @llvm.x86.bmi.pext.64(i64, i64)
declare i64 @llvm.x86.bmi.pdep.64(i64, i64)
"""
DECLARATIONS = """
declare i1 @llvm.expect.i1(i1, i1)
declare void @llvm.sideeffect()
declare void @llvm.prefetch.p0(ptr, i32, i32, i32)
declare i64 @llvm.ctpop.i64(i64)
declare i64 @llvm.cttz.i64(i64, i1)
declare i64 @llvm.umin.i64(i64, i64)
declare void @llvm.memcpy.p0.p0.i64(ptr, ptr, i64, i1)
declare void @llvm.memset.p0.i64(ptr, i8, i64, i1)
"""
