"""`x := {e in x | …}`: filters a set in place.

Actions of specs that discard messages end with such filters, so they run in nearly every
transition.  A filter runs only if the step changed a variable that it reads
(`find_redundant_filters`), and then handles a word of slots at a time.  If its condition reads a
few fields of an element, it is evaluated for all their values at once (filter_tables.py), otherwise
for each element.  Optimised code memoises the results (filter_memos.py).
Invariant: the slots stay sorted, and those beyond the length are zero.
"""

from __future__ import annotations

from typing import TypeGuard

from spectrace.base.fast_dataclass import dataclass, replace
from spectrace.core.lower.layout import WORD, Array, is_mask, layout
from spectrace.core.lower.program import Program
from spectrace.core.typed.ir import Assign, Const, Expr, Local, Read, SetOf, Stmt
from spectrace.core.typed.traversal import assigned_variables, free_names, reads
from spectrace.core.typed.types import Set
from spectrace.engines.native.codegen import filter_memos
from spectrace.engines.native.codegen.emit import Num, ones
from spectrace.engines.native.codegen.expressions import ExpressionEmitter
from spectrace.engines.native.codegen.filter_tables import (
    TruthTable,
    look_up_element,
    look_up_word,
    tabulate,
)
from spectrace.engines.native.codegen.operands import Val

STRAIGHT_LINES = 80  # most code for a condition that is evaluated without jumps
MAX_SCALAR_SLOTS = 2  # up to this many slots per word, vector code does not pay off


# which assignments are filters


def is_filter(s: Stmt) -> TypeGuard[Assign]:
    """Does it filter a whole variable, by a condition on the element and other variables?"""
    if not (isinstance(s, Assign) and not s.path and isinstance(e := s.value, SetOf)):
        return False
    own = isinstance(e.domain, Read) and e.domain.var == s.var and e.domain.type == e.type
    return (
        own
        and e.body == Local(e.body.type, e.name)
        and not free_names(e) - {""}
        and s.var not in reads(e.where)
    )


def find_redundant_filters(program: Program) -> frozenset[Assign]:
    """The filters that remove nothing from any state of the search: initially their set is empty,
    and every action that may change a variable that they read ends with them (see
    core/instantiate/discard.py).
    """
    found = {s for a in program.actions for s in a.body if is_filter(s)}
    empty = [
        s
        for s in program.initial
        if isinstance(s, Assign) and s.value == Const(s.value.type, frozenset())
    ]
    start = {s.var for s in empty} - assigned_variables(
        s for s in program.initial if s not in empty
    )
    return frozenset(
        f for f in found if f.var in start and all(_ends_with(f, a.body) for a in program.actions)
    )


def _ends_with(f: Assign, body: tuple[Stmt, ...]) -> bool:
    """After the body, does the filter remove nothing, if it removed nothing before?"""
    at = max((i for i, s in enumerate(body) if s == f), default=-1)
    return not assigned_variables(body[at + 1 :]) & reads(f.value)


# the code


def write_filter(gen: ExpressionEmitter, e: Expr, place: Val, memo: bool) -> None:
    """Replaces the set at a place by the result of the filter `e`.

    memo: the function has the parameter `%memo`.
    """
    assert isinstance(e, SetOf) and isinstance(e.type, Set) and place.mem
    how = layout(e.type)
    if is_mask(e.type):
        if memo and filter_memos.filter_bit_set(gen, e, place):
            return
        if how.wide:
            _clear_failing(gen, e, place)
        else:
            gen.store(place.mem, gen.value(e, {}))
        return
    assert how.array
    if not (how.array.per and how.array.bits):
        _compact_slots(gen, e, place)
        return
    table = tabulate(gen, e, memo)
    by_word = _WordFilter(
        e,
        how.array,
        table,
        filter_memos.memoise_by_element(gen, e, how.array) if memo and not table else None,
        memo,
    )
    if not how.wide:
        shift = how.array.slot.shift
        slots, left = by_word(gen, gen.fn.bin("lshr", gen.num(place), shift), gen.length(place))
        gen.store(place.mem, Val(e.type, gen.join([(left, how.parts[0].shift), (slots, shift)])))
    elif by_word.is_straight(gen):
        _mostly_one_word(gen, place, by_word)
    else:
        _by_words(gen, place, by_word)


def _clear_failing(gen: ExpressionEmitter, e: SetOf, place: Val) -> None:
    """Clears the bits of the elements that fail the condition."""
    fn = gen.fn
    with fn.bits(fn.load(words := gen.address(place)), layout(e.type).words, words) as (i, more, _):
        gen.branch(e.where, more, gone := fn.fresh("gone"), {e.name: gen.of_rank(i, e.body.type)})
        fn.label(gone)
        gen.set_bit(place, i, on=False)  # safe: the loop has already read this word


@dataclass(frozen=True)
class _WordFilter:
    """Filters a word of slots: by a table of the condition, by memoised verdicts on its elements,
    or by evaluating it.
    """

    e: SetOf
    array: Array
    table: TruthTable | None
    verdicts: filter_memos.ElementMemo | None
    memo: bool

    def is_straight(self, gen: ExpressionEmitter) -> bool:
        """Is its code free of loops?"""
        return (
            self.memo
            and gen.module.extracts
            and bool(self.verdicts or (self.table and self.array.per > MAX_SCALAR_SLOTS))
        )

    def __call__(self, gen: ExpressionEmitter, slots: Num, n: Num) -> tuple[Num, Num]:
        """Filters the first n slots of the word `slots`.

        Returns those that stay, moved together, and their number.
        """
        fn = gen.fn
        array = self.array
        kept = self.verdicts.staying(gen, slots, n) if self.verdicts else None
        if not self.is_straight(gen):
            return self._one_by_one(gen, slots, n, kept)
        if kept is None:
            assert self.table
            bits = fn.bin(
                "and",
                look_up_word(gen, self.table, slots, array),
                fn.bin("lshr", -1, fn.bin("sub", WORD, n)),
            )
            kept = fn.deposit(bits, filter_memos.lowest_bits(array))
        return fn.extract(slots, fn.bin("mul", kept, ones(array.bits))), fn.popcount(kept)

    def _one_by_one(
        self, gen: ExpressionEmitter, slots: Num, n: Num, kept: Num | None
    ) -> tuple[Num, Num]:
        """kept: the lowest bit of each slot that stays, if that is known already."""
        fn = gen.fn
        array = self.array
        out = gen.fn.alloca()
        left = gen.fn.alloca()
        fn.store(0, out)
        fn.store(0, left)
        with fn.loop(n) as (i, more, _):
            shift = fn.bin("mul", i, array.bits)
            raw = fn.bin("and", fn.bin("lshr", slots, shift), ones(array.bits))
            env = {self.e.name: gen.decode(raw, array.elem)}
            if kept is not None:
                bit: Num | None = fn.bin("and", fn.bin("lshr", kept, shift), 1)
            else:
                bit = (
                    look_up_element(gen, self.table, raw)
                    if self.table
                    else _without_jumps(gen, self.e.where, env)
                )
            if bit is None:
                stay = fn.fresh("stay")
                bit = 1
                gen.branch(self.e.where, stay, more, env)
                fn.label(stay)
            moved = fn.bin("shl", fn.bin("mul", raw, bit), fn.bin("mul", fn.load(left), array.bits))
            fn.store(fn.bin("or", fn.load(out), moved), out)
            fn.store(fn.bin("add", fn.load(left), bit), left)
        return fn.load(out), fn.load(left)


def _without_jumps(gen: ExpressionEmitter, cond: Expr, env: dict[str, Val]) -> Num | None:
    """A condition without jumps, or None if that takes too much code."""
    mark = len(gen.fn.body)
    bit = gen.flat(cond, env)
    if bit is None or len(gen.fn.body) - mark > STRAIGHT_LINES:
        del gen.fn.body[mark:]
        return None
    return gen.fn.zext(bit)


def _mostly_one_word(gen: ExpressionEmitter, place: Val, by_word: _WordFilter) -> None:
    """Filters a set inline if it fills only its first word, as most do.  For longer ones it calls a
    separate function, because their code needs more registers.
    """
    fn = gen.fn
    words = gen.address(place)
    n = gen.length(place)
    inner = filter_memos.create_helper(gen, "long", "void", "mask")
    _by_words(
        inner, place, replace(by_word, table=by_word.table and replace(by_word.table, mask="%mask"))
    )
    inner.fn.ret("void")
    one, several, done = (fn.fresh(x) for x in ("one", "several", "done"))
    fn.branch(fn.likely(fn.icmp("ule", n, by_word.array.per)), one, several)
    fn.label(one)
    slots, left = by_word(gen, fn.load(words), n)
    fn.store(slots, words)
    gen.set_length(place, left)
    fn.jump(done)
    fn.label(several)
    fn.line(
        f"call void @{inner.fn.name}(ptr %row, ptr %memo, i64 "
        f"{fn.num(by_word.table.mask if by_word.table else 0)})"
    )
    fn.label(done)


def _by_words(gen: ExpressionEmitter, place: Val, by_word: _WordFilter) -> None:
    """Filters the used words one by one, and compacts the surviving slots."""
    fn = gen.fn
    array = by_word.array
    words = gen.address(place)
    n = gen.length(place)
    # `filled` slots of word `to` are written
    w, rest, left, to, filled = cells = [fn.alloca() for _ in range(5)]
    for cell in cells:
        fn.store(n if cell == rest else 0, cell)
    gen.set_length(place, 0)  # it may share the last word
    head, body, first, append, more, done = (
        fn.fresh(x) for x in ("head", "body", "first", "append", "more", "done")
    )
    fn.label(head)
    fn.branch(fn.icmp("slt", 0, fn.load(rest)), body, done)
    fn.label(body)
    used = fn.select(fn.icmp("slt", fn.load(rest), array.per), fn.load(rest), array.per)
    slots, count = by_word(gen, fn.load(words, fn.load(w)), used)
    fn.store(fn.bin("add", fn.load(left), count), left)
    fn.branch(fn.icmp("eq", fn.load(w), 0), first, append)
    fn.label(first)
    fn.store(slots, words)
    fn.store(count, filled)
    fn.jump(more)
    fn.label(append)
    fn.store(0, words, fn.load(w))
    both = fn.bin(
        "shl",
        fn.resized(slots, WORD, 128, sign=False),
        fn.resized(fn.bin("mul", fn.load(filled), array.bits), WORD, 128),
        128,
    )
    low = fn.bin("and", fn.resized(both, 128, WORD), ones(array.per * array.bits))
    fn.store(fn.bin("or", fn.load(words, fn.load(to)), low), words, fn.load(to))
    total = fn.bin("add", fn.load(filled), count)
    over = fn.zext(fn.icmp("slt", array.per, total))
    fn.store(fn.bin("sub", total, fn.bin("mul", over, array.per)), filled)
    fn.store(fn.bin("add", fn.load(to), over), to)
    # 0 unless the word overflowed
    high = fn.resized(fn.bin("lshr", both, array.per * array.bits, 128), 128, WORD)
    fn.store(fn.bin("or", fn.load(words, fn.load(to)), high), words, fn.load(to))
    fn.label(more)
    fn.store(fn.bin("add", fn.load(w), 1), w)
    fn.store(fn.bin("sub", fn.load(rest), array.per), rest)
    fn.jump(head)
    fn.label(done)
    gen.set_length(place, fn.load(left))


def _compact_slots(gen: ExpressionEmitter, e: SetOf, place: Val) -> None:
    """Moves the slots that stay to the front, one by one."""
    fn = gen.fn
    n = gen.length(place)
    left = fn.alloca()
    fn.store(0, left)
    with fn.loop(n) as (i, more, _):
        x = gen.element(place, i)
        stay = fn.fresh("stay")
        move = fn.fresh("move")
        gen.branch(e.where, stay, more, {e.name: x})
        fn.label(stay)
        to = fn.load(left)
        fn.store(fn.bin("add", to, 1), left)
        fn.branch(fn.icmp("eq", to, i), more, move)
        fn.label(move)
        gen.put_slot(place, to, x)
    gen.truncate(place, fn.load(left), n)


__all__ = ["find_redundant_filters", "is_filter", "write_filter"]
