"""Predicates → machine code: which are true in a new state?

Only parts that the last step may have changed are evaluated.
"""

from __future__ import annotations

from spectrace.core.lower.footprints import footprint, split_disjunction
from spectrace.core.lower.packing import StateLayout
from spectrace.core.typed.ir import Expr
from spectrace.core.typed.miniscope import miniscope
from spectrace.engines.native.codegen.costs import CostModel
from spectrace.engines.native.codegen.differences import StateDiff
from spectrace.engines.native.codegen.emit import Bit, FunctionBuilder
from spectrace.engines.native.codegen.expressions import ExpressionEmitter
from spectrace.engines.native.codegen.module import ModuleBuilder

ALWAYS_LINES = 80  # predicates up to this size are always evaluated
STRAIGHT_LINES = 300  # predicates up to this size are evaluated without jumps
SPLIT_COST = 40  # predicates from this cost on are evaluated in pieces


class Predicates(ExpressionEmitter):
    """The body of a function that evaluates predicates in `%src`.

    `%old` is the state before the step, or null.
    """

    def __init__(
        self, fn: FunctionBuilder, module: ModuleBuilder, state: StateLayout, costs: CostModel
    ) -> None:
        super().__init__(fn, module, state, costs)
        self.found = fn.alloca()
        fn.store(0, self.found)
        none = fn.icmp("eq", fn.new("ptrtoint ptr %old to i64"), 0)
        old = fn.new(f"select i1 {fn.bit(none)}, ptr %src, ptr %old")
        self.no_old = fn.select(none, -1, 0)
        self.different = StateDiff(fn, "%src", old, state.words)

    def evaluate_if_short(self, k: int, e: Expr) -> bool:
        """Evaluates a short predicate into bit k of the result without jumps, even if it is not
        wanted: a mispredicted jump costs more.  False if it is too long.
        """
        mark = len(self.fn.body)
        bit = self.flat(self.miniscoped(e), {})
        if bit is None or len(self.fn.body) - mark > ALWAYS_LINES:
            del self.fn.body[mark:]
            return False
        self.fn.store(
            self.fn.bin("or", self.fn.load(self.found), self.fn.select(bit, 1 << k, 0)), self.found
        )
        return True

    def miniscoped(self, e: Expr) -> Expr:
        return miniscope(e) if self.module.shortcuts.sinking else e

    def note(self, k: int) -> None:
        self.fn.store(self.fn.bin("or", self.fn.load(self.found), 1 << k), self.found)

    def jump_if_true(self, e: Expr, hit: str) -> None:
        """Jumps to `hit` if the predicate is true."""
        e = self.miniscoped(e)
        mark = len(self.fn.body)
        bit = self.flat(e, {})
        if bit is not None and len(self.fn.body) - mark <= STRAIGHT_LINES:
            after = self.fn.fresh("next")
            self.fn.branch(bit, hit, after)
            self.fn.label(after)
            return
        del self.fn.body[mark:]
        found = (
            split_disjunction(e)
            if self.costs(e) >= SPLIT_COST and self.module.shortcuts.pieces
            else [e]
        )
        for piece in found:
            after = self.fn.fresh("next")
            if len(found) > 1:
                look = self.fn.fresh("piece")
                self.fn.branch(self.changed(footprint(self.state, piece)), look, after)
                self.fn.label(look)
            self.branch(piece, hit, after, {})
            self.fn.label(after)

    def changed(self, where: tuple[int, ...]) -> Bit:
        """Do old and new state differ in these bits, or is there no old one?"""
        return self.fn.icmp("ne", self.fn.bin("or", self.no_old, self.different.among(where)), 0)
