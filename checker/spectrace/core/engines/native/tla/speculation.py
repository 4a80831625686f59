"""A writer of LLVM IR for speculative code, on which the specialised TLA+ code of flat.py is built.

`require(condition)` emits the test of an assumption, such as that a value is a small number. If it
fails, the function jumps to its block `miss`, which hands over to code without assumptions. The
function is laid out in this order:

    head       code without branches, which runs once (`_head`)
    prologue   the tests that are made only once, and the code that needs them (`_prologue`)
    body       all other code
    miss       the recovery from a failed test

Code is appended to `_lines`, in the basic block with the label `_block`. That is the body, except
inside `at_start`.

LLVM's optimiser is too slow for most of this code, so the writer does the cheap optimisations as it
goes. It folds constants (an operand that is a Python int), computes and tests nothing twice on one
path, and unrolls short loops. Two tables say what can be reused: `_available` has results by the
text of their instruction, and the base class's `known` has the values of TLA+ terms. Both may only
hold what is computed on every path to the current point, so they are restored after a branch.

Whether unrolling or inlining pays shows only once the code is written. So `attempt` writes it under
a limit, and takes it back if that is exceeded. Limits are on lines of IR and on *work*, an estimate
of the instructions that one run executes.

The base class (writer.py) has the plain instructions and control flow. A condition is a register,
or 0 or 1 if it is known at compile time. A `Code` is a Python function that writes some code, and
returns the operand with its result.
"""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from copy import copy
from dataclasses import dataclass
from math import inf

from spectrace.core.engines.native.tla.writer import Code, Operand, Writer

MAX_UNROLLED = 16  # the most iterations of a loop that is unrolled
LOOP_WEIGHT = 8  # a guess of how often a loop runs, which BRANCH_SHARE then reduces
BRANCH_SHARE = 0.4  # a guess of how often a branch, or the body of a loop, is entered

# The instructions that count as no work, and those whose results can be reused.
_FREE = ("getelementptr", "zext", "trunc")
_PURE = (*_FREE, "add", "sub", "mul", "and", "or", "xor", "shl", "lshr", "icmp", "select", "sext")
_ON_CONSTANTS = re.compile(r"(add|sub|mul|and|or|shl|lshr) i64 (\d+), (\d+)")
_OPERATIONS = {
    "add": operator.add,
    "sub": operator.sub,
    "mul": operator.mul,
    "and": operator.and_,
    "or": operator.or_,
    "shl": operator.lshift,
    "lshr": operator.rshift,
}
_RELATIONS = {name: getattr(operator, name) for name in ("eq", "ne", "lt", "le", "gt", "ge")}
# The suffix of a branch that tells LLVM that its first target is nearly always taken.
_LIKELY = ', !prof !{!"branch_weights", i32 2000, i32 1}'


@dataclass(frozen=True, eq=False)
class _Limit:
    """The values of `len(_lines)` and of `work` beyond which an attempt fails."""

    lines: float
    work: float


class _TooLong(Exception):
    """Aborts an attempt. Its argument is the limit that was exceeded."""


class SpeculatingWriter(Writer):
    """Writes a function with a block `miss`, which gets control when a test of `require` fails."""

    max_unrolled_lines = 0  # the most lines of IR for one unrolled loop; flat.py sets it
    _revocable: tuple[str, ...] = (
        "known",
        "_available",
        "_block",
        "_limits",
        "_is_unrolled",
        "work",
        "_open_loops",
        "_frequency",
    )
    """The attributes that a failed attempt restores, from shallow copies.

    The exception that ends an attempt skips the code with which `region` and the like undo their
    changes. So all that they change must be listed here.
    """

    def __init__(self, name_kernel: Callable[[str], str]) -> None:
        super().__init__(name_kernel)
        self.work = 0.0
        """About how many instructions a run of the code so far takes."""
        self._frequency = 1.0  # a guess of how often the code at this point runs
        self._available: dict[str, Operand] = {}  # instructions whose results are at hand
        # For each register that holds `constant if condition else 0`: that condition and constant.
        self._optional: dict[Operand, tuple[Operand, int]] = {}
        self._limits: tuple[_Limit, ...] = ()  # of the attempts that are open, outermost first
        self._is_unrolled = False  # is the innermost open loop unrolled? flat.py reads it
        self._prologue = ["br label %prologue", "prologue:"]
        # The last block of the prologue, and the results that are available there.
        self._prologue_end: tuple[str, dict[str, Operand]] = "prologue", {}
        self._block = "body"

    def finish_with_miss(self, name: str, result: Operand, recover: Code) -> str:
        """Returns the text of the whole function. `recover` writes the block `miss`."""
        self._lines.append(f"ret i64 {result}")
        self._available = {}
        self._start("miss")
        recovered = recover()
        self._lines = [*self._prologue, "br label %body", "body:", *self._lines]
        return self.finish(name, recovered)

    # instructions

    def compute(self, instruction: str) -> Operand:
        """Returns the result of an instruction. A pure one is folded or reused if possible."""
        if instruction.partition(" ")[0] not in _PURE:
            return self._append(instruction)
        if match := _ON_CONSTANTS.fullmatch(instruction):
            return int(_OPERATIONS[match[1]](int(match[2]), int(match[3]))) % 2**64
        return self.reuse(instruction, lambda: self._append(instruction))

    def reuse(self, key: str, write: Code) -> Operand:
        """Calls `write`, unless the result for this key is already available on this path."""
        if key not in self._available:
            result = write()
            self._available[key] = result
        return self._available[key]

    def add_work(self, instructions: int) -> None:
        self.work += instructions * self._frequency

    def _append(self, instruction: str) -> Operand:
        """Emits an instruction and counts its work. Only here are the limits of attempts tested."""
        self.add_work(not instruction.startswith(_FREE))
        for limit in self._limits:
            if len(self._lines) > limit.lines or self.work > limit.work:
                raise _TooLong(limit)
        return super().compute(instruction)

    def compare(self, relation: str, left: Operand, right: Operand) -> Operand:
        # In this range, signed and unsigned relations agree, so "slt" and "ult" are both "lt".
        if isinstance(left, int) and isinstance(right, int) and 0 <= left | right < 2**63:
            return int(_RELATIONS[relation[-2:]](left, right))
        return super().compare(relation, left, right)

    def select(self, condition: Operand, if_true: Operand, if_false: Operand) -> Operand:
        if isinstance(condition, int):
            return if_true if condition else if_false
        result = super().select(condition, if_true, if_false)
        if isinstance(if_true, int) and if_false == 0:
            self._optional[result] = condition, if_true
        return result

    def either(self, left: Operand, right: Operand) -> Operand:
        """The disjunction of two conditions, without a branch."""
        if isinstance(left, int):
            return 1 if left else right
        return self.compute(f"or i1 {left}, {right}")

    # assumptions

    def require(self, condition: Operand) -> None:
        """Emits a jump to `miss` unless the condition holds, if this path has not tested it yet."""

        def test() -> Operand:
            self.leave_unless(condition, "miss")
            return 1

        if condition != 1:
            self.reuse(f"require {condition}", test)

    def leave_unless(self, condition: Operand, target: str) -> None:
        following = self._new_label()
        self._lines.append(f"br i1 {condition}, label %{following}, label %{target}{_LIKELY}")
        self._start(following)

    def rarely(self, is_usual: Operand, usual: Operand, write_rare: Code) -> Operand:
        """Returns an operand that is `usual` if `is_usual` holds, and else the result of
        `write_rare`.

        The rare code adds no work, and the limits of the open attempts are not tested inside it.
        """
        before, rare, after = self._block, self._new_label(), self._new_label()
        self._lines.append(f"br i1 {is_usual}, label %{after}, label %{rare}{_LIKELY}")
        self._start(rare)
        work, limits, self._limits = self.work, self._limits, ()
        with self.region():
            result = f"[{write_rare()}, %{self._block}]"
        self.work, self._limits = work, limits
        self._jump(after)
        self._start(after)
        return self.compute(f"phi i64 [{usual}, %{before}], {result}")

    @contextmanager
    def at_start(self, has_tests: bool) -> Iterator[None]:
        """Sends the code of a `with` block to the start of the function, where it runs once.

        Code with `require` needs `has_tests`, and goes to the prologue. Other code goes to the
        head, and must not branch. Neither may use a register of the body, which runs later. It adds
        no work, and stays when an attempt is taken back.
        """
        # A block within code for the prologue stays there.
        if self._lines is self._prologue:
            yield
            return
        outer = self._lines, self._block, self._available, self.known, self._limits, self.work
        self._limits, self.known = (), {}
        self._lines, self._available = self._head, {}
        if has_tests:
            self._lines, (self._block, self._available) = self._prologue, self._prologue_end
        yield
        if has_tests:
            self._prologue_end = self._block, self._available
        self._lines, self._block, self._available, self.known, self._limits, self.work = outer

    # control

    @contextmanager
    def region(self) -> Iterator[None]:
        """A block of code that may not run, so its results and tests are forgotten after it."""
        outer = self._available, self._frequency
        self._available = dict(self._available)
        self._frequency *= BRANCH_SHARE
        with self.scope():
            yield
        self._available, self._frequency = outer

    def attempt(self, write: Code, lines: float, work: float = inf) -> Operand | None:
        """Returns the result of `write`, or takes its code back and returns None if it is too
        costly.

        lines: the most lines of IR that it may add.
        work: the most instructions that it may take each time that it is reached.
        """
        before = {name: copy(getattr(self, name)) for name in self._revocable}
        start = len(self._lines)
        limit = _Limit(start + lines, self.work + work * self._frequency)
        self._limits += (limit,)
        try:
            result = write()
        except _TooLong as error:
            if error.args[0] is not limit:  # an enclosing attempt has failed
                raise
            del self._lines[start:]
            vars(self).update(before)
            return None
        self._limits = self._limits[:-1]
        return result

    def loop(self, times: Operand, body: Callable[[Operand], Operand | None]) -> Operand:
        """Emits a loop over the indices 0 to `times` - 1, which is unrolled if it is short.

        `body` writes one iteration, and returns the condition for leaving the loop, or None. The
        result is the index at which the loop is left, or else `times`.
        """
        # A count such as `3 if c else 0` becomes a branch on `c` around a loop of 3 iterations,
        # which can be unrolled.
        if times in self._optional:
            condition, most = self._optional[times]
            return self.choose(condition, lambda: self.loop(most, body), lambda: 0)
        outer = self._is_unrolled
        if isinstance(times, int) and times <= MAX_UNROLLED:
            self._is_unrolled = True
            lines = self.max_unrolled_lines if times > 1 else inf
            index = self.attempt(lambda: self._unroll(times, body), lines)
            self._is_unrolled = outer
            if index is not None:
                return index
        return self.loop_plainly(times, body)

    def loop_plainly(self, times: Operand, body: Callable[[Operand], Operand | None]) -> Operand:
        outer, self._is_unrolled = self._is_unrolled, False
        work = self.work
        index = super().loop(times, body)
        # The body has been counted once, and as a region, so at BRANCH_SHARE of its work. With the
        # factor 2, a known count gives about `times` whole iterations.
        self.work += (self.work - work) * (2 * times if isinstance(times, int) else LOOP_WEIGHT)
        self._is_unrolled = outer
        return index

    def _unroll(self, times: int, body: Callable[[Operand], Operand | None]) -> Operand:
        """Writes the body once for each index. Returns the index at which it is done, or `times`.

        The body returns the condition for leaving the loop: 1 for always, 0 or None for never, or a
        register.
        """
        after = self._new_label()
        # For each way out of the loop, its index and its block, as an entry of the final phi node.
        exits: list[str] = []
        # Only the results at the first exit are available after the loop: every path has these.
        available: dict[str, Operand] = {}
        last = times
        for index in range(times):
            with self.repetition():
                is_done = body(index)
            if is_done == 1:
                last = index
                break
            if is_done:
                available = available if exits else dict(self._available)
                exits.append(f"[{index}, %{self._block}]")
                following = self._new_label()
                self._branch(is_done, after, following)
                self._start(following)
        if not exits:
            return last
        exits.append(f"[{last}, %{self._block}]")
        self._jump(after)
        self._start(after)
        self._available = available
        return self.compute(f"phi i64 {', '.join(exits)}")
