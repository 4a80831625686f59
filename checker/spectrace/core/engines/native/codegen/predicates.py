"""Compiles `check` and `touched`, by which the search evaluates the properties in each new state.

Properties are compiled as *predicates*. A predicate is true if something has to be reported: an
invariant is violated, a `reachable` property is reached, or a property has an evaluation error.
Predicate k is bit k of a mask.

Only the parts that the last step may have changed are evaluated. That is sound because the wanted
predicates were false in the predecessor. `touched` tells the search which predicates read a changed
variable. `check` goes further, and splits a long predicate into *pieces* whose disjunction it is:
the invariant `forall a: A. P(a)` has a piece `not P(a)` for each a. A piece is skipped unless the
two states differ in its *footprint*, the bits that it reads (spec/lower/footprints.py).

Quantifiers are first moved inwards (miniscoping). Short predicates are evaluated without branches.
"""

from __future__ import annotations

from spectrace.core.engines.native.codegen.differences import StateDiff
from spectrace.core.engines.native.codegen.expressions import ExpressionEmitter
from spectrace.core.engines.native.codegen.llvm.emit import (
    Bit,
    FunctionBuilder,
    Num,
    format_bit,
    format_num,
)
from spectrace.core.spec.lower.footprints import footprint, split_disjunction
from spectrace.core.spec.lower.packing import StateLayout
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.miniscope import miniscope
from spectrace.core.spec.typed.operators.table import FALSE, apply
from spectrace.core.spec.typed.traversal import reads

ALWAYS_LINES = 80  # predicates up to this size are evaluated even if they are not wanted
STRAIGHT_LINES = 300  # predicates up to this size are evaluated without branches
SPLIT_COST = 40  # predicates from this cost on are evaluated in pieces


def emit_check(gen: ExpressionEmitter, predicates: list[ir.Expr]) -> list[int]:
    """Emits the body of `check(src, old, want)`, and returns the lines of code of each predicate.

    Bit k of the function's result is set if predicate k is in the mask `want` and true in `src`.
    `old` is null, or a predecessor in which the wanted predicates were false.
    """
    fn = gen.fn
    check = _CheckEmitter(gen)
    lines = [0] * len(predicates)
    long_ones = []
    for k, predicate in enumerate(predicates):
        mark = fn.mark()
        if not check.evaluate_if_short(k, predicate):
            long_ones.append(k)
        lines[k] = fn.lines_since(mark)

    while long_ones:
        k = long_ones.pop(0)
        mark = fn.mark()
        guarded = _match_guarded(predicates[k], predicates[k + 1]) if k + 1 in long_ones else None
        if guarded:
            check.evaluate_pair(k, guarded)
            k = long_ones.pop(0)
        else:
            check.evaluate_if_wanted(k, predicates[k])
        lines[k] = fn.lines_since(mark)
    fn.ret(f"i64 {format_num(fn.and_(fn.load(check.result), '%want'))}")
    return lines


def emit_touched(fn: FunctionBuilder, state: StateLayout, predicates: list[ir.Expr]) -> None:
    """Emits the body of `touched(src, old)`.

    Bit k of its result is set if the two states differ in a variable that predicate k reads.
    """
    readers: dict[tuple[int, ...], int] = {}  # the mask of the predicates that read these bits
    for k, predicate in enumerate(predicates):
        masks = state.mask(reads(predicate))
        readers[masks] = readers.get(masks, 0) | 1 << k
    diff = StateDiff(fn, "%src", "%old", state.words)
    result: Num = 0
    for masks, bits in readers.items():
        result = fn.or_(result, fn.select(fn.is_nonzero(diff.within(masks)), bits, 0))
    fn.ret(f"i64 {format_num(result)}")


def _match_guarded(first: ir.Expr, second: ir.Expr) -> ir.If | None:
    """Returns `second` if it is `c and …` and `first` is `not c`; otherwise None.

    A property whose evaluation can fail gives such a pair, in which c says that it is defined.
    """
    if isinstance(second, ir.If) and second.orelse == FALSE and first == apply("not", second.cond):
        return second
    return None


class _CheckEmitter:
    """Evaluates predicates into the bits of the variable `result`."""

    def __init__(self, gen: ExpressionEmitter) -> None:
        self.gen = gen
        self.fn = fn = gen.fn
        self.result = fn.variable(0)
        # Without a predecessor, the state is compared with itself, and `_all_changed` overrides the
        # result.
        old_is_null = fn.is_zero(fn.emit("ptrtoint ptr %old to i64"))
        old = fn.emit(f"select i1 {format_bit(old_is_null)}, ptr %src, ptr %old")
        self._all_changed = fn.select(old_is_null, -1, 0)
        self._diff = StateDiff(fn, "%src", old, gen.state.words)

    def evaluate_if_short(self, k: int, predicate: ir.Expr) -> bool:
        """Evaluates a short predicate even if it is not wanted: a mispredicted branch costs more.

        Returns False, and emits nothing, if the predicate is too long.
        """
        fn = self.fn
        bit = self.gen.try_branch_free(self._miniscope(predicate), {}, ALWAYS_LINES)
        if bit is None:
            return False
        fn.store(fn.or_(fn.load(self.result), fn.select(bit, 1 << k, 0)), self.result)
        return True

    def evaluate_if_wanted(self, k: int, predicate: ir.Expr) -> None:
        fn = self.fn
        hit, after = self._skip_unless_wanted(1 << k)
        self._jump_if_true(predicate, hit)
        fn.jump(after)
        fn.label(hit)
        self._set_bit(k)
        fn.label(after)

    def evaluate_pair(self, k: int, guarded: ir.If) -> None:
        """Evaluates the predicates k, `not c`, and k + 1, `c and …`, with one evaluation of c."""
        fn = self.fn
        hit, after = self._skip_unless_wanted(3 << k)
        undefined = fn.fresh("fault")
        self._jump_if_true(apply("not", guarded.cond), undefined)
        self._jump_if_true(guarded.then, hit)
        fn.jump(after)
        fn.label(undefined)
        self._set_bit(k)
        fn.jump(after)
        fn.label(hit)
        self._set_bit(k + 1)
        fn.label(after)

    def _skip_unless_wanted(self, bits: int) -> tuple[str, str]:
        """Returns new labels for a true predicate, and for the code that follows."""
        fn = self.fn
        hit, after = fn.fresh_labels("hit", "after")
        fn.continue_if(fn.is_nonzero(fn.and_("%want", bits)), after)
        return hit, after

    def _set_bit(self, k: int) -> None:
        self.fn.store(self.fn.or_(self.fn.load(self.result), 1 << k), self.result)

    def _miniscope(self, e: ir.Expr) -> ir.Expr:
        return miniscope(e) if self.gen.module.shortcuts.miniscoping else e

    def _jump_if_true(self, e: ir.Expr, hit: str) -> None:
        """Jumps to `hit` if a predicate is true, and falls through otherwise."""
        gen = self.gen
        fn = self.fn
        e = self._miniscope(e)
        bit = gen.try_branch_free(e, {}, STRAIGHT_LINES)
        if bit is not None:
            fn.jump_if(bit, hit)
            return
        should_split = gen.costs(e) >= SPLIT_COST and gen.module.shortcuts.pieces
        disjuncts = split_disjunction(e) if should_split else [e]
        is_split = len(disjuncts) > 1
        pieces = [(piece, footprint(gen.state, piece) if is_split else ()) for piece in disjuncts]
        if all(masks == pieces[0][1] for _, masks in pieces):  # none could be skipped alone
            pieces = [(e, pieces[0][1])]
        for disjunct, masks in pieces:
            after = fn.fresh("next")
            if is_split:
                fn.continue_if(self._has_changed(masks), after)
            gen.branch(disjunct, hit, after, {})
            fn.label(after)

    def _has_changed(self, masks: tuple[int, ...]) -> Bit:
        """Do the old and the new state differ in these bits, or is there no old state?"""
        return self.fn.is_nonzero(self.fn.or_(self._all_changed, self._diff.within(masks)))
