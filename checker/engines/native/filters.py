"""`x := {e in x | …}`: filters a set in place.

Actions of specs that discard messages end with such filters, so they run in every transition, and usually remove nothing.  Three
things make them cheap.  A filter runs only if the step changed a variable that it reads (`settled`).  If it depends on a few
fields of an element, it is evaluated for all their values at once (filter_tables.py).  The elements that stay are moved together
with instructions that extract bits, a word of slots at a time.
Invariant: the slots stay sorted, and those beyond the length are zero.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import TypeGuard

from spectrace.checker.core.ir import Assign, Const, Expr, Local, Read, SetOf, Stmt
from spectrace.checker.core.layout import Array, is_mask, layout
from spectrace.checker.core.program import Program
from spectrace.checker.core.traversal import assigned, free, reads
from spectrace.checker.core.types import Set
from spectrace.checker.engines.native.emit import Fn, Num, ones
from spectrace.checker.engines.native.expressions import Expressions
from spectrace.checker.engines.native.filter_tables import Table, bit_of, looked_up, table_of
from spectrace.checker.engines.native.lanes import LANES
from spectrace.checker.engines.native.operands import Mem, Val

STRAIGHT_LINES = 80  # most code for a condition that is evaluated without jumps
PACKED_WORDS = 8  # most words of slots that are packed without a loop
FEW_SLOTS = 2  # that are not worth a vector


# which assignments are filters


def is_filter(s: Stmt) -> TypeGuard[Assign]:
    """Does it filter a whole variable, by a condition on the element and other variables?"""
    if not (isinstance(s, Assign) and not s.path and isinstance(e := s.value, SetOf)):
        return False
    own = isinstance(e.domain, Read) and e.domain.var == s.var and e.domain.type == e.type
    return own and e.body == Local(e.body.type, e.name) and not free(e) - {""} and s.var not in reads(e.where)


def settled(program: Program) -> frozenset[Assign]:
    """The filters that remove nothing from any state of the search: initially their set is empty, and every action that may
    change a variable that they read ends with them (see core/discard.py)."""
    found = {s for a in program.actions for s in a.body if is_filter(s)}
    empty = [s for s in program.initial if isinstance(s, Assign) and s.value == Const(s.value.type, frozenset())]
    start = {s.var for s in empty} - assigned(s for s in program.initial if s not in empty)
    return frozenset(f for f in found if f.var in start and all(_ends_with(f, a.body) for a in program.actions))


def _ends_with(f: Assign, body: tuple[Stmt, ...]) -> bool:
    """After the body, does the filter remove nothing, if it removed nothing before?"""
    at = max((i for i, s in enumerate(body) if s == f), default=-1)
    return not assigned(body[at + 1 :]) & reads(f.value)


# the code


def write_filter(gen: Expressions, e: Expr, place: Val, memo: bool) -> None:
    """Replaces the set at a place by the result of the filter `e`.  memo: the function has the parameter `%memo`,
    and the set is not empty."""
    assert isinstance(e, SetOf) and isinstance(e.type, Set) and place.mem
    if is_mask(e.type):
        if layout(e.type).wide:
            _cleared(gen, e, place)
        else:
            gen.store(place.mem, gen.value(e, {}))
        return
    array = layout(e.type).array
    assert array
    if array.per and array.bits and array.n <= LANES:
        _packed(gen, e, place, array, memo)
    else:
        _moved(gen, e, place, None)


def _cleared(gen: Expressions, e: SetOf, place: Val) -> None:
    """Clears the bits of a mask whose elements do not stay."""
    fn = gen.fn
    with fn.bits(fn.load(words := gen.address(place)), layout(e.type).words, words) as (i, more, _):
        gen.branch(e.where, more, gone := fn.fresh("gone"), {e.name: gen.unrank(i, e.body.type)})
        fn.label(gone)
        gen.set_bit(place, i, on=False)  # of a word that the loop has read


def _packed(gen: Expressions, e: SetOf, place: Val, array: Array, memo: bool) -> None:
    fn = gen.fn
    n = gen.length(place)
    some, done = fn.fresh("some"), fn.fresh("done")
    table = table_of(gen, e, memo)
    if table and place.mem and memo and gen.module.extracts and array.n > FEW_SLOTS:
        kept = fn.bin("and", looked_up(gen, table, place.mem, array), fn.bin("lshr", -1, fn.bin("sub", 64, n)))
    else:
        kept = _kept(gen, e, place, array, table)
    fn.branch(fn.icmp("eq", fn.popcount(kept), n), done, some)
    fn.label(some)
    words = -(-array.n // array.per)
    if gen.module.extracts and words <= PACKED_WORDS:
        _pack(gen, kept, place, array, words)
        gen.set_length(place, fn.popcount(kept))
    else:
        _moved(gen, e, place, kept)
    fn.label(done)


def _kept(gen: Expressions, e: SetOf, place: Val, array: Array, table: Table | None) -> Num:
    """Bit i: slot i stays."""
    fn, n = gen.fn, gen.length(place)
    kept = fn.alloca()
    fn.store(0, kept)
    with _slots(gen, place, array, n) as (i, x, more):
        env = {e.name: x}
        bit = bit_of(gen, table, gen.raw(x)) if table else _straight(gen, e.where, env)
        if bit is None:
            stay, bit = fn.fresh("stay"), 1
            gen.branch(e.where, stay, more, env)
            fn.label(stay)
        fn.store(fn.bin("or", fn.load(kept), fn.bin("shl", bit, i)), kept)
    return fn.load(kept)


def _straight(gen: Expressions, cond: Expr, env: dict[str, Val]) -> Num | None:
    """A condition without jumps, or None if that takes too much code."""
    mark = len(gen.fn.body)
    bit = gen.flat(cond, env)
    if bit is None or len(gen.fn.body) - mark > STRAIGHT_LINES:
        del gen.fn.body[mark:]
        return None
    return gen.fn.zext(bit)


@contextmanager
def _slots(gen: Expressions, place: Val, array: Array, n: Num) -> Iterator[tuple[Num, Val, str]]:
    """A loop over slots, without divisions: yields (number, element in a register, label of the next iteration)."""
    fn, m = gen.fn, place.mem
    assert m
    word, shift = fn.alloca(), fn.alloca()
    fn.store(fn.bin("add", m.word, array.slot.word), word)
    fn.store(fn.bin("add", m.shift, array.slot.shift), shift)
    with fn.loop(n) as (i, more, _):
        at, by = fn.load(word), fn.load(shift)
        x = gen.force(Val(array.elem, mem=Mem(m.ptr, at, by)))
        then = fn.bin("add", by, array.bits)
        if array.n > array.per:
            last = fn.icmp("eq", then, array.per * array.bits)
            fn.store(fn.bin("add", at, fn.zext(last)), word)
            then = fn.select(last, 0, then)
        fn.store(then, shift)
        yield i, x, more


def _pack(gen: Expressions, kept: Num, place: Val, array: Array, words: int) -> None:
    """Moves the slots in `kept` to the front, and clears the others."""
    fn, m = gen.fn, place.mem
    assert m and isinstance(m.word, int) and isinstance(m.shift, int)
    first, low = m.word + array.slot.word, m.shift + array.slot.shift
    sizes = [min(array.per, array.n - w * array.per) for w in range(words)]
    old = [fn.load(m.ptr, first + w) for w in range(words)]
    packed: list[Num] = []
    for w, size in reversed(list(enumerate(sizes))):
        stay = fn.bin("and", fn.bin("lshr", kept, w * array.per), ones(size))
        bits = fn.bin("mul", fn.deposit(stay, sum(1 << low + j * array.bits for j in range(size))), ones(array.bits))
        by = fn.bin("mul", fn.popcount(stay), array.bits)
        packed = _prepended(fn, fn.extract(old[w], bits), by, packed, array.per * array.bits)
    for w, size in enumerate(sizes):
        others = fn.bin("and", old[w], ~(ones(size * array.bits) << low))
        fn.store(fn.bin("or", others, fn.bin("shl", packed[w], low)), m.ptr, first + w)


def _prepended(fn: Fn, first: Num, bits: Num, rest: list[Num], width: int) -> list[Num]:
    """The `bits` bits of `first`, followed by the rest, in words of `width` bits."""

    def shifted(op: str, word: Num, by: Num) -> Num:
        return fn.bin(op, word, by) if width < 64 else fn.select(fn.icmp("eq", by, 64), 0, fn.bin(op, word, by))

    words = [first]
    for word in rest:
        words[-1] = fn.bin("or", words[-1], fn.bin("and", shifted("shl", word, bits), ones(width)))
        words.append(shifted("lshr", word, fn.bin("sub", width, bits)))
    return words


def _moved(gen: Expressions, e: SetOf, place: Val, kept: Num | None) -> None:
    """Moves the remaining slots to the front one by one: those in `kept`, or, without it, those that satisfy the condition."""
    fn = gen.fn
    n, left = gen.length(place), fn.alloca()
    fn.store(0, left)
    with fn.loop(n) as (i, more, _):
        x, stay, move = gen.element(place, i), fn.fresh("stay"), fn.fresh("move")
        if kept is None:
            gen.branch(e.where, stay, more, {e.name: x})
        else:
            fn.branch(fn.icmp("ne", fn.bin("and", fn.bin("lshr", kept, i), 1), 0), stay, more)
        fn.label(stay)
        to = fn.load(left)
        fn.store(fn.bin("add", to, 1), left)
        fn.branch(fn.icmp("eq", to, i), more, move)
        fn.label(move)
        gen.put_slot(place, to, x)
    gen.truncate(place, fn.load(left), n)


__all__ = ["is_filter", "settled", "write_filter"]
