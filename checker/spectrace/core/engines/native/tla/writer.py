"""Builds the text of one LLVM IR function: the lowest layer of the compiler for TLA+.

The function takes the address of a context, the memory of the running thread (`%c`, or `%p` as a
pointer), and returns the id of an interned value. Nearly every operator is one call of a
kernel, a precompiled function. Unoptimised, that compiles quickly; the optimiser inlines the
short kernels.

An operand is the text of a register, or a constant as a Python int: i64 for ids and numbers, i1 for
conditions. Control flow takes functions that write the branches, and adds the labels and phi nodes:

    code.choose(code.check("less", a, b), lambda: b, lambda: a)

`known` remembers which terms already have a register. It is restored after each branch, so that a
register is reused only where its definition is sure to have run.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from itertools import count

from spectrace.core.tla.semantics.terms import Term

Operand = str | int
Code = Callable[[], Operand]
"""Writes some code, and returns its result."""


class Writer:
    """The blocks of one function. `name_kernel` gives the operand by which to call a kernel."""

    def __init__(self, name_kernel: Callable[[str], str]) -> None:
        self._name_kernel = name_kernel
        self.loop_depth = 0
        """The most loops that are open at once."""
        self._open_loops = 0
        self.known: dict[Term, Operand] = {}
        """The values that are available at this point of the code."""
        # The instructions at the start of the function, which all blocks may use.
        self._head = ["%p = inttoptr i64 %c to ptr"]
        self._in_head: dict[str, str] = {}
        self._lines: list[str] = []
        self._numbers = count()
        self._block = "start"

    def finish(self, name: str, result: Operand) -> str:
        lines = [f"define i64 @{name}(i64 %c) nounwind {{", "start:", *self._head, *self._lines]
        return "\n".join([*lines, f"ret i64 {result}", "}"])

    # instructions

    def compute(self, instruction: str) -> Operand:
        register = f"%r{next(self._numbers)}"
        self._lines.append(f"{register} = {instruction}")
        return register

    def compute_once(self, instruction: str) -> str:
        """Like `compute`, at the start of the function."""
        if instruction not in self._in_head:
            self._in_head[instruction] = f"%r{next(self._numbers)}"
            self._head.append(f"{self._in_head[instruction]} = {instruction}")
        return self._in_head[instruction]

    def call(self, kernel: str, *arguments: Operand) -> Operand:
        listed = "".join([f", i64 {argument}" for argument in arguments])
        return self.compute(f"call i64 {self._name_kernel(kernel)}(i64 %c{listed})")

    def check(self, kernel: str, *arguments: Operand) -> Operand:
        """Calls a kernel that is a test."""
        return self.compare("ne", self.call(kernel, *arguments), 0)

    def compare(self, relation: str, left: Operand, right: Operand) -> Operand:
        return self.compute(f"icmp {relation} i64 {left}, {right}")

    def negate(self, condition: Operand) -> Operand:
        if isinstance(condition, int):
            return 1 - condition
        return self.compute(f"xor i1 {condition}, 1")

    def select(self, condition: Operand, if_true: Operand, if_false: Operand) -> Operand:
        return self.compute(f"select i1 {condition}, i64 {if_true}, i64 {if_false}")

    def to_id(self, number: Operand) -> Operand:
        """The id of a small natural number."""
        return self.compute(f"or i64 {self.compute(f'shl i64 {number}, 1')}, 1")

    # memory

    def word(self, field: int) -> Operand:
        """A pointer to a word of the context."""
        return self.compute(f"getelementptr i64, ptr %p, i64 {field}")

    def cell(self, initial: Operand) -> str:
        """A pointer to a new variable."""
        pointer = f"%r{next(self._numbers)}"
        self._head.append(f"{pointer} = alloca i64")
        self.store(pointer, initial)
        return pointer

    def allocate(self, words: int) -> str:
        """The address of a new buffer, as a number."""
        pointer = f"%r{next(self._numbers)}"
        self._head.append(f"{pointer} = alloca [{words} x i64]")
        return self.compute_once(f"ptrtoint ptr {pointer} to i64")

    def load(self, pointer: Operand) -> Operand:
        return self.compute(f"load i64, ptr {pointer}")

    def store(self, pointer: Operand, value: Operand, kind: str = "i64") -> None:
        self._lines.append(f"store {kind} {value}, ptr {pointer}")

    # control

    @contextmanager
    def scope(self) -> Iterator[None]:
        """A block whose results are not available after it."""
        outer = self.known
        self.known = dict(outer)
        yield
        self.known = outer

    def region(self) -> AbstractContextManager[None]:
        """A scope for a block of code that may not run."""
        return self.scope()

    def repetition(self) -> AbstractContextManager[None]:
        """A scope for one of several copies of some code."""
        return self.scope()

    @contextmanager
    def when(self, condition: Operand) -> Iterator[None]:
        inside = self._new_label()
        after = self._new_label()
        self._branch(condition, inside, after)
        self._start(inside)
        with self.region():
            yield
        self._jump(after)
        self._start(after)

    def choose(
        self, condition: Operand, if_true: Code, if_false: Code, kind: str = "i64"
    ) -> Operand:
        if isinstance(condition, int):
            return if_true() if condition else if_false()
        labels = [self._new_label(), self._new_label()]
        after = self._new_label()
        self._branch(condition, *labels)
        results = []
        for label, code in zip(labels, (if_true, if_false), strict=True):
            self._start(label)
            with self.region():
                results.append(f"[{code()}, %{self._block}]")
            self._jump(after)
        self._start(after)
        return self.compute(f"phi {kind} {', '.join(results)}")

    def all_of(self, tests: Sequence[Code]) -> Operand:
        return self._short_circuit(tests, False)

    def any_of(self, tests: Sequence[Code]) -> Operand:
        return self._short_circuit(tests, True)

    def _short_circuit(self, tests: Sequence[Code], decisive: bool) -> Operand:
        """Emits tests in order until one gives `decisive`: False for "and", True for "or"."""
        if not tests:
            return int(not decisive)
        condition = tests[0]()
        if len(tests) == 1 or condition == int(decisive):
            return condition
        if condition == int(not decisive):
            return self._short_circuit(tests[1:], decisive)
        after = self._new_label()
        results = []
        with self.region():
            for test in tests[1:]:
                label = self._new_label()
                results.append(f"[{int(decisive)}, %{self._block}]")
                self._branch(condition, *((after, label) if decisive else (label, after)))
                self._start(label)
                condition = test()
        results.append(f"[{condition}, %{self._block}]")
        self._jump(after)
        self._start(after)
        return self.compute(f"phi i1 {', '.join(results)}")

    def loop(self, times: Operand, body: Callable[[Operand], Operand | None]) -> Operand:
        """Emits a loop that runs `body` for 0, 1, ... until the body's result is true.

        Returns the operand with that index, or with `times` if it never is.
        """
        head, inside, step, after = (self._new_label() for _ in range(4))
        following = f"%r{next(self._numbers)}"
        before = self._block
        self._jump(head)
        self._start(head)
        index = self.compute(f"phi i64 [0, %{before}], [{following}, %{step}]")
        self._branch(self.compare("slt", index, times), inside, after)
        self._start(inside)
        self._open_loops += 1
        self.loop_depth = max(self.loop_depth, self._open_loops)
        with self.region():
            is_done = body(index)
        self._open_loops -= 1
        if is_done is None:
            self._jump(step)
        else:
            self._branch(is_done, after, step)
        self._start(step)
        self._lines.append(f"{following} = add i64 {index}, 1")
        self._jump(head)
        self._start(after)
        return index

    def _new_label(self) -> str:
        return f"b{next(self._numbers)}"

    def _start(self, label: str) -> None:
        self._lines.append(f"{label}:")
        self._block = label

    def _jump(self, label: str) -> None:
        self._lines.append(f"br label %{label}")

    def _branch(self, condition: Operand, if_true: str, if_false: str) -> None:
        self._lines.append(f"br i1 {condition}, label %{if_true}, label %{if_false}")
