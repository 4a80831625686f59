"""Memoises the verdicts of a filter, in a table for each receiver (receivers.py).

The bits that a receiver's verdict depends on are the index into its table, so entries have no keys
and are never replaced.  A look-up has no branch that depends on the elements.  Where a verdict is
still unknown, or `%memo` is null, a second function evaluates the condition and fills the entries.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import reduce

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.lower.layout import WORD, Array, layout
from spectrace.core.typed import ir, types
from spectrace.core.typed.traversal import parts
from spectrace.engines.native.codegen.emit import Bit, FunctionBuilder, Num, ones
from spectrace.engines.native.codegen.expressions import ExpressionEmitter
from spectrace.engines.native.codegen.operands import Val
from spectrace.engines.native.codegen.receivers import (
    Receivers,
    find_divisions,
    find_receiver_quantifier,
    get_field_name,
)
from spectrace.engines.native.kernels.fields import FILTER_MEMO_BYTES, MEMO_WORDS
from spectrace.engines.native.searching.memory import CACHE_LINE

PARAMETERS = [("ptr noalias", "row"), ("ptr noalias", "memo")]
MAX_TABLE_BYTES = FILTER_MEMO_BYTES // 2  # for the tables of one filter
MASK_WORDS = 3  # most words of a bit set whose filtering is memoised
MIN_SLOT_BITS = 7  # a word of narrower slots has too many to look them up one by one
# the verdict on one element as a byte: bit 0 says that it is known
DROPPED = 1
KEPT = 3

# writes the code that records a verdict: (offset of the receiver's entry, element stays)
Note = Callable[[Num, bool], None]


@dataclass(frozen=True)
class MemoTables:
    """The tables of one filter.

    starts: their offsets in the memo, in bytes.  An entry has 2**size bytes, all 0 at first.
    """

    receivers: Receivers
    starts: list[int]
    size: int

    def entries(self, gen: ExpressionEmitter) -> str:
        """An array with the offset of each receiver's entry for the current state."""
        fn = gen.fn
        found = fn.alloca(len(self.starts))
        for i, (start, where) in enumerate(
            zip(self.starts, self.receivers.footprints, strict=True)
        ):
            key: Num = 0
            for word, mask in enumerate(where):
                if mask:
                    key = fn.bin(
                        "or",
                        fn.bin("shl", key, mask.bit_count()),
                        _gathered(gen, fn.load(gen.cur, word), mask),
                    )
            fn.store(fn.bin("add", fn.bin("shl", key, self.size), start), found, i)
        return found

    def column(self, fn: FunctionBuilder, entries: str, word: int, op: str) -> Num:
        """Combines word number `word` of all receivers' entries by the operation `op`.

        entries: the result of `entries`.
        """
        words: list[Num] = [
            fn.load(_address(fn, fn.load(entries, i)), word) for i in range(len(self.starts))
        ]
        return reduce(lambda a, b: fn.bin(op, a, b), words)


def reserve_tables(gen: ExpressionEmitter, receivers: Receivers, size: int) -> MemoTables | None:
    """New tables with entries of 2**size bytes; None if they are too large."""
    sizes = [max(CACHE_LINE, 1 << bits + size) for bits in receivers.key_bits]
    used = gen.module.filter_bytes
    if sum(sizes) > min(MAX_TABLE_BYTES, FILTER_MEMO_BYTES - used):
        return None
    gen.module.filter_bytes += sum(sizes)
    return MemoTables(
        receivers, [8 * MEMO_WORDS + used + sum(sizes[:i]) for i in range(len(sizes))], size
    )


def _gathered(gen: ExpressionEmitter, word: Num, mask: int) -> Num:
    """The bits of a word at the ones of a mask, moved together."""
    fn = gen.fn
    runs = list(_runs(mask))
    if gen.module.extracts and len(runs) > 1:
        return fn.extract(word, mask)
    found: Num = 0
    for shift, bits in reversed(runs):
        found = fn.bin(
            "or", fn.bin("shl", found, bits), fn.bin("and", fn.bin("lshr", word, shift), ones(bits))
        )
    return found


def _runs(mask: int) -> Iterator[tuple[int, int]]:
    """The runs of ones in a mask, from the lowest: where each begins, and its length."""
    while mask:
        lowest = mask & -mask
        run = mask & ~(mask + lowest)
        yield lowest.bit_length() - 1, run.bit_count()
        mask ^= run


def _address(fn: FunctionBuilder, offset: Num) -> str:
    return fn.new(f"getelementptr i8, ptr %memo, i64 {offset}")  # not `inbounds`: it may be null


def _writable(fn: FunctionBuilder, offset: Num) -> str:
    """The address of a word in the memo; without a memo, of one on the stack."""
    return fn.new(
        f"select i1 {fn.new('icmp ne ptr %memo, null')}, ptr {_address(fn, offset)}, "
        f"ptr {fn.alloca()}"
    )


def create_helper(gen: ExpressionEmitter, role: str, returns: str, *more: str) -> ExpressionEmitter:
    """A further function of a filter, which is never inlined.

    more: the names of parameters after PARAMETERS.
    """
    params = [*PARAMETERS, *(("i64", name) for name in more)]
    fn = FunctionBuilder(f"{gen.fn.name}_{role}", params, returns, "nounwind noinline", "internal")
    gen.module.helpers[role, gen.fn.name] = fn
    inner = ExpressionEmitter(fn, gen.module, gen.state, gen.costs)
    inner.cur = "%row"
    return inner


def _on_miss(gen: ExpressionEmitter, body: Callable[[ExpressionEmitter], Num], *more: str) -> str:
    """Writes the function for a miss and returns its name."""
    inner = create_helper(gen, "miss", "i64", *more)
    inner.fn.ret(f"i64 {inner.fn.num(body(inner))}")
    return inner.fn.name


def _looked_up(
    fn: FunctionBuilder, look: Callable[[], tuple[Bit, Callable[[], Num]]], on_miss: str, *more: Num
) -> Num:
    """The result of a hit, or that of the function `on_miss`.  `look` emits the look-up, and
    returns the condition for a hit and a function that emits the result of a hit.  more: further
    arguments of `on_miss`.
    """
    result = fn.alloca()
    there, hit, miss, done = (fn.fresh(x) for x in ("there", "hit", "miss", "done"))
    fn.branch(fn.likely(fn.new("icmp ne ptr %memo, null")), there, miss)
    fn.label(there)
    known, on_hit = look()
    fn.branch(fn.likely(known), hit, miss)
    fn.label(hit)
    fn.store(on_hit(), result)
    fn.jump(done)
    fn.label(miss)
    arguments = "".join(f", i64 {fn.num(x)}" for x in more)
    fn.store(fn.new(f"call i64 @{on_miss}(ptr %row, ptr %memo{arguments})"), result)
    fn.label(done)
    return fn.load(result)


def _receiver(gen: ExpressionEmitter, receivers: Receivers, x: Val) -> Num:
    """The number of an element's only receiver."""
    if receivers.field is None:
        return 0
    assert isinstance(x.type, types.Record)
    return gen.rank(gen.part(x, x.type.index(receivers.field)))


def _decide(
    gen: ExpressionEmitter,
    e: ir.SetOf,
    receivers: Receivers,
    entries: str,
    x: Val,
    note: Note,
    stays: str,
    goes: str,
) -> None:
    """Evaluates the condition for an element, notes the verdicts, and jumps to one of the
    labels.
    """
    fn = gen.fn
    env = {e.name: x}

    def noted(receiver: Num, *ways: tuple[str, bool, str]) -> None:
        for label, verdict, target in ways:
            fn.label(label)
            note(fn.load(entries, receiver), verdict)
            fn.jump(target)

    keeps = fn.fresh("keeps")
    drops = fn.fresh("drops")
    if receivers.broadcast:
        q = find_receiver_quantifier(e.where)
        assert q
        with fn.loop(len(receivers.footprints)) as (receiver, more, _):
            gen.branch(q.body, drops, keeps, {**env, q.name: gen.unrank(receiver, q.domain.attr)})  # type: ignore[attr-defined]
            noted(receiver, (keeps, True, stays), (drops, False, more))
        fn.jump(goes)
    else:
        only = _receiver(gen, receivers, x)
        gen.branch(e.where, keeps, drops, env)
        noted(only, (keeps, True, stays), (drops, False, goes))


# bit sets


def filter_bit_set(gen: ExpressionEmitter, e: ir.SetOf, place: Val) -> bool:
    """Filters a bit set by memoised masks; False if it cannot.  An entry has a mask of the elements
    that the receiver keeps, then one of those that it drops.
    """
    fn = gen.fn
    how = layout(e.type)
    tables = how.words <= MASK_WORDS and reserve_tables(
        gen, find_divisions(gen.state, e)[0], (16 * how.words - 1).bit_length()
    )
    if not tables:
        return False

    def look() -> tuple[Bit, Callable[[], Num]]:
        entries = tables.entries(gen)
        old = _words(gen, place)
        kept = [tables.column(fn, entries, w, "or") for w in range(how.words)]
        unknown: Num = 0
        for w, word in enumerate(old):
            dropped = tables.column(
                fn, entries, how.words + w, "and" if tables.receivers.broadcast else "or"
            )
            unknown = fn.bin(
                "or",
                unknown,
                fn.bin("and", word, fn.bin("xor", fn.bin("or", kept[w], dropped), -1)),
            )
        return fn.icmp("eq", unknown, 0), lambda: _put_words(
            gen, place, [fn.bin("and", *pair) for pair in zip(old, kept)]
        )

    _looked_up(fn, look, _on_miss(gen, lambda inner: _clear_bits(inner, e, place, tables)))
    return True


def _words(gen: ExpressionEmitter, place: Val) -> list[Num]:
    how = layout(place.type)
    return (
        [gen.fn.load(gen.address(place), w) for w in range(how.words)]
        if how.wide
        else [gen.num(place)]
    )


def _put_words(gen: ExpressionEmitter, place: Val, words: list[Num]) -> Num:
    assert place.mem
    if layout(place.type).wide:
        for w, word in enumerate(words):
            gen.fn.store(word, gen.address(place), w)
    else:
        gen.store(place.mem, Val(place.type, words[0]))
    return 0


def _clear_bits(gen: ExpressionEmitter, e: ir.SetOf, place: Val, tables: MemoTables) -> Num:
    fn = gen.fn
    how = layout(e.type)
    entries = tables.entries(gen)
    with fn.bits(_words(gen, place)[0], how.words, gen.address(place) if how.wide else "") as (
        i,
        more,
        _,
    ):

        def note(entry: Num, stays: bool) -> None:
            word = fn.bin("add", fn.bin("lshr", i, 6), 0 if stays else how.words)
            at = _writable(fn, fn.bin("add", entry, fn.bin("shl", word, 3)))
            fn.store(fn.bin("or", fn.load(at), fn.bin("shl", 1, fn.bin("and", i, 63))), at)

        _decide(
            gen,
            e,
            tables.receivers,
            entries,
            gen.of_rank(i, e.body.type),
            note,
            more,
            goes := fn.fresh("goes"),
        )
        fn.label(goes)
        gen.set_bit(place, i, on=False)  # safe: the loop has already read this word
    return 0


# sets in slots


def memoise_union(
    gen: ExpressionEmitter, receivers: Receivers, masks: Callable[[ExpressionEmitter], list[Num]]
) -> Num | None:
    """The union of the receivers' `masks`, memoised; None if it cannot be.  An entry is a mask and
    a word that is 1 once the mask is known.
    """
    fn, tables = gen.fn, reserve_tables(gen, receivers, 4)
    if not tables:
        return None

    def compute(inner: ExpressionEmitter) -> Num:
        fn = inner.fn
        entries = tables.entries(inner)
        union: Num = 0
        for receiver, mask in enumerate(masks(inner)):
            fn.store(mask, _writable(fn, entry := fn.load(entries, receiver)))
            fn.store(1, _writable(fn, fn.bin("add", entry, 8)))
            union = fn.bin("or", union, mask)
        return union

    def look() -> tuple[Bit, Callable[[], Num]]:
        entries = tables.entries(gen)
        return fn.icmp("ne", tables.column(fn, entries, 1, "and"), 0), lambda: tables.column(
            fn, entries, 0, "or"
        )

    return _looked_up(fn, look, _on_miss(gen, compute))


@dataclass(frozen=True)
class ElementMemo:
    """Memoised verdicts on single elements.  read: the mask of the bits of an element that the
    condition reads; an entry has a byte for each value of these bits.  on_miss: the name of the
    function that computes missing verdicts.
    """

    tables: MemoTables
    array: Array
    read: int
    on_miss: str

    def staying(self, gen: ExpressionEmitter, slots: Num, n: Num) -> Num:
        """A mask with the lowest bit of each slot whose element stays, among the first n > 0 slots
        of the word `slots`.
        """
        fn = gen.fn
        array = self.array

        def look() -> tuple[Bit, Callable[[], Num]]:
            entries = self.tables.entries(gen)
            found: Num = 0
            # an unused slot is 0, which can be looked up too
            for shift in range(0, array.per * array.bits, array.bits):
                raw = fn.bin("and", fn.bin("lshr", slots, shift), ones(array.bits))
                entry = fn.load(
                    entries, _receiver(gen, self.tables.receivers, gen.decode(raw, array.elem))
                )
                byte = fn.new(
                    "load i8, ptr "
                    f"{_address(fn, fn.bin('add', entry, _gathered(gen, raw, self.read)))}"
                )
                found = fn.bin(
                    "or", found, fn.bin("shl", fn.resized(byte, 8, WORD, sign=False), shift)
                )
            used = fn.bin(
                "and",
                fn.bin("lshr", -1, fn.bin("sub", WORD, fn.bin("mul", n, array.bits))),
                lowest_bits(array),
            )
            return fn.icmp("eq", fn.bin("and", found, used), used), lambda: fn.bin(
                "and", fn.bin("lshr", found, 1), used
            )

        return _looked_up(fn, look, self.on_miss, slots, n)


def memoise_by_element(gen: ExpressionEmitter, e: ir.SetOf, array: Array) -> ElementMemo | None:
    """Reserves tables for verdicts on single elements.  None if a word has too many slots, or if
    the tables would be too large.
    """
    receivers = next(found for found in find_divisions(gen.state, e) if not found.broadcast)
    read = _bits_read(e, receivers.field)
    tables = array.bits >= MIN_SLOT_BITS and reserve_tables(gen, receivers, read.bit_count())
    if not tables:
        return None
    return ElementMemo(
        tables,
        array,
        read,
        _on_miss(gen, lambda inner: _staying(inner, e, array, tables, read), "slots", "n"),
    )


def lowest_bits(array: Array) -> int:
    """The lowest bit of each slot of a word."""
    return sum(1 << i * array.bits for i in range(array.per))


def _staying(
    gen: ExpressionEmitter, e: ir.SetOf, array: Array, tables: MemoTables, read: int
) -> Num:
    fn = gen.fn
    entries = tables.entries(gen)
    fn.store(0, found := fn.alloca())
    with fn.loop("%n") as (i, more, _):
        shift = fn.bin("mul", i, array.bits)
        raw = fn.bin("and", fn.bin("lshr", "%slots", shift), ones(array.bits))

        def note(entry: Num, stays: bool) -> None:
            fn.line(
                f"store i8 {KEPT if stays else DROPPED}, ptr "
                f"{_writable(fn, fn.bin('add', entry, _gathered(gen, raw, read)))}"
            )

        _decide(
            gen,
            e,
            tables.receivers,
            entries,
            gen.decode(raw, array.elem),
            note,
            stays := fn.fresh("stays"),
            more,
        )
        fn.label(stays)
        fn.store(fn.bin("or", fn.load(found), fn.bin("shl", 1, shift)), found)
    return fn.load(found)


def _bits_read(e: ir.SetOf, without: str | None) -> int:
    """The bits of an element that the condition reads, apart from one field."""
    t = e.body.type
    read = set(_fields_read(e, e.where))
    if None in read or not isinstance(t, types.Record):
        return ones(layout(t).bits)
    places = zip(t.fields, layout(t).parts, strict=True)
    return sum(
        ones(layout(of).bits) << at.shift
        for (name, of), at in places
        if name in read and name != without
    )


def _fields_read(e: ir.SetOf, x: ir.Expr) -> Iterator[str | None]:
    """The fields of the element that an expression reads; None for the element as a whole."""
    if (name := get_field_name(e, x)) or x == e.body:
        yield name
    else:
        for part in parts(x):
            yield from _fields_read(e, part)


__all__ = [
    "PARAMETERS",
    "ElementMemo",
    "create_helper",
    "filter_bit_set",
    "lowest_bits",
    "memoise_by_element",
    "memoise_union",
]
