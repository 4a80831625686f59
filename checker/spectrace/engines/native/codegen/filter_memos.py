"""Memoises the verdicts of a filter, in a table for each receiver (receivers.py).

The bits that a receiver's verdict depends on are the index into its table, so entries have no keys
and are never replaced. A look-up has no branch that depends on the elements. If a verdict is still
unknown, or `%memo` is null, a second function evaluates the condition and fills the entries.

All threads share the tables. Each bit that is set states a fact, so a lost update only causes
another miss.

Lists of messages are not used as keys: their tables would not fit the processor's cache.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial, reduce

from spectrace.base.fast_dataclass import dataclass
from spectrace.engines.native.codegen.canonical.symmetry import mask_of_parts
from spectrace.engines.native.codegen.expressions import ExpressionEmitter
from spectrace.engines.native.codegen.llvm.emit import Bit, FunctionBuilder, Num, format_num, ones
from spectrace.engines.native.codegen.llvm.module import Emitter
from spectrace.engines.native.codegen.receivers import (
    Receivers,
    find_divisions,
    find_receiver_quantifier,
    get_field_name,
)
from spectrace.engines.native.codegen.values.compounds import get_part
from spectrace.engines.native.codegen.values.elements import each_rank, lowest_bits
from spectrace.engines.native.codegen.values.operands import Val, element_type
from spectrace.engines.native.codegen.values.packed import as_word, decode, get_address, store
from spectrace.engines.native.codegen.values.ranks import from_rank, look_up_rank, to_rank
from spectrace.engines.native.codegen.values.updates import set_bit
from spectrace.engines.native.kernels.fields import FILTER_MEMO_BYTES
from spectrace.engines.native.searching.memory import CACHE_LINE
from spectrace.engines.native.searching.worker import MEMO_FILTERS
from spectrace.spec.lower.layout import WORD, Array, layout
from spectrace.spec.typed import ir, types
from spectrace.spec.typed.traversal import parts

FILTER_PARAMETERS = [("ptr noalias", "row"), ("ptr noalias", "memo")]
MAX_TABLE_BYTES = FILTER_MEMO_BYTES // 2  # for the tables of one filter
MASK_WORDS = 3  # the most words of a mask whose filtering is memoised
MIN_SLOT_BITS = 7  # a word of narrower slots has too many to look them up one by one

# The verdict on one element, as a byte. Bit 0 says that it is known.
DROPPED = 0b01
KEPT = 0b11

# Emits the code that records a verdict, given the offset of an entry and whether the element stays.
Recorder = Callable[[Num, bool], None]
# Emits a look-up. Returns the condition for a hit, and a function that emits the result of a hit.
LookUp = Callable[[], tuple[Bit, Callable[[], Num]]]


@dataclass(frozen=True)
class MemoTables:
    """The tables of one filter. At first all entries are 0."""

    receivers: Receivers
    starts: list[int]  # the offset of each table, in bytes
    log_entry_bytes: int

    def locate_entries(self, gen: ExpressionEmitter) -> str:
        """An array with the offset of each receiver's entry for the current state."""
        fn = gen.fn
        entries = fn.alloca(len(self.starts))
        for receiver, masks in enumerate(self.receivers.footprints):
            index: Num = 0
            for word, mask in enumerate(masks):
                if mask:
                    index = fn.shl(index, mask.bit_count())
                    index = fn.or_(index, _extract_bits(gen, fn.load(gen.row, word), mask))
            offset = fn.add(fn.shl(index, self.log_entry_bytes), self.starts[receiver])
            fn.store(offset, entries, receiver)
        return entries

    def combine(
        self, fn: FunctionBuilder, entries: str, word: int, op: str, order: str = "unordered"
    ) -> Num:
        """Combines one word of all entries from `locate_entries` by the instruction `op`."""
        words: list[Num] = []
        for receiver in range(len(self.starts)):
            offset = fn.add(fn.load(entries, receiver), 8 * word)
            words.append(_load_shared(fn, _address_in_memo(fn, offset), order))
        return reduce(partial(fn.bin, op), words)


def reserve_tables(gen: Emitter, receivers: Receivers, log_entry_bytes: int) -> MemoTables | None:
    """Allocates tables in the memo; None if they are too large."""
    sizes = [max(CACHE_LINE, 1 << (bits + log_entry_bytes)) for bits in receivers.key_bits]
    if sum(sizes) > min(MAX_TABLE_BYTES, FILTER_MEMO_BYTES - gen.module.filter_bytes):
        return None
    starts = []
    for table_bytes in sizes:
        starts.append(gen.module.filter_bytes)
        gen.module.filter_bytes += table_bytes
    return MemoTables(receivers, starts, log_entry_bytes)


def _extract_bits(gen: Emitter, word: Num, mask: int) -> Num:
    """The bits of a word at the ones of a mask, moved together."""
    fn = gen.fn
    runs = list(_find_runs(mask))
    if gen.module.use_bmi2 and len(runs) > 1:
        return fn.pext(word, mask)
    result: Num = 0
    for shift, bits in reversed(runs):
        result = fn.or_(fn.shl(result, bits), fn.bit_field(word, shift, bits))
    return result


def _find_runs(mask: int) -> Iterator[tuple[int, int]]:
    """Yields (shift, length) for each run of ones in a mask, from the lowest."""
    while mask:
        lowest = mask & -mask
        run = mask & ~(mask + lowest)
        yield lowest.bit_length() - 1, run.bit_count()
        mask ^= run


def _address_in_memo(fn: FunctionBuilder, offset: Num, memo: str = "%memo") -> str:
    tables = fn.emit(f"inttoptr i64 {fn.load(memo, MEMO_FILTERS)} to ptr")
    return fn.emit(f"getelementptr i8, ptr {tables}, i64 {offset}")


def _writable_address(fn: FunctionBuilder, offset: Num) -> str:
    """The address of a word in the tables; without a memo, that of a dummy on the stack."""
    has_memo = fn.emit("icmp ne ptr %memo, null")
    dummy = fn.alloca(MEMO_FILTERS + 1)
    memo = fn.emit(f"select i1 {has_memo}, ptr %memo, ptr {dummy}")
    return fn.emit(f"select i1 {has_memo}, ptr {_address_in_memo(fn, offset, memo)}, ptr {dummy}")


def _load_shared(fn: FunctionBuilder, address: str, order: str = "unordered") -> Num:
    return fn.emit(f"load atomic i64, ptr {address} {order}, align 8")


def _store_shared(fn: FunctionBuilder, word: Num, address: str) -> None:
    fn.emit_void(f"store atomic i64 {format_num(word)}, ptr {address} release, align 8")


def create_helper(
    gen: ExpressionEmitter, role: str, returns: str, *extra_params: str
) -> ExpressionEmitter:
    """Starts a further function of a filter, which is never inlined."""
    params = [*FILTER_PARAMETERS, *(("i64", name) for name in extra_params)]
    fn = FunctionBuilder(f"{gen.fn.name}_{role}", params, returns, "nounwind noinline", "internal")
    gen.module.helpers[role, gen.fn.name] = fn
    helper = ExpressionEmitter(fn, gen.module, gen.state, gen.costs)
    helper.row = "%row"
    return helper


def _create_miss_handler(
    gen: ExpressionEmitter, body: Callable[[ExpressionEmitter], Num], *extra_params: str
) -> str:
    """Emits the function that is called on a miss, and returns its name."""
    helper = create_helper(gen, "miss", "i64", *extra_params)
    helper.fn.ret(f"i64 {format_num(body(helper))}")
    return helper.fn.name


def _look_up_or_call(
    fn: FunctionBuilder, look_up: LookUp, miss_handler: str, *extra_args: Num
) -> Num:
    """The result of a hit, or else that of the miss handler."""
    result = fn.alloca()
    miss, done = fn.fresh_labels("miss", "done")
    fn.continue_if(fn.likely(fn.emit("icmp ne ptr %memo, null")), miss)
    is_hit, emit_hit = look_up()
    fn.continue_if(fn.likely(is_hit), miss)
    fn.store(emit_hit(), result)
    fn.jump(done)
    fn.label(miss)
    arguments = "".join(f", i64 {format_num(arg)}" for arg in extra_args)
    fn.store(fn.emit(f"call i64 @{miss_handler}(ptr %row, ptr %memo{arguments})"), result)
    fn.label(done)
    return fn.load(result)


def _get_receiver(gen: Emitter, receivers: Receivers, element: Val) -> Num:
    """The number of an element's only receiver."""
    if receivers.field is None:
        return 0
    assert isinstance(element.type, types.Record)
    return to_rank(gen, get_part(gen, element, element.type.index(receivers.field)))


def _branch_and_record(
    gen: ExpressionEmitter,
    e: ir.SetOf,
    receivers: Receivers,
    entries: str,
    element: Val,
    record: Recorder,
    stays: str,
    goes: str,
) -> None:
    """Evaluates the condition for an element, records the verdicts, and jumps to a label."""
    fn = gen.fn
    env = {e.name: element}
    keeps, drops = fn.fresh_labels("keeps", "drops")

    def record_verdict(receiver: Num, after_drop: str) -> None:
        for label, verdict, target in ((keeps, True, stays), (drops, False, after_drop)):
            fn.label(label)
            record(fn.load(entries, receiver), verdict)
            fn.jump(target)

    if receivers.broadcast:
        forall = find_receiver_quantifier(e.where)
        assert forall
        with fn.loop(len(receivers.footprints)) as (i, more, _):
            env[forall.name] = from_rank(gen, i, element_type(forall.domain.type))
            gen.branch(forall.body, drops, keeps, env)
            record_verdict(i, more)
        fn.jump(goes)
    else:
        receiver = _get_receiver(gen, receivers, element)
        gen.branch(e.where, keeps, drops, env)
        record_verdict(receiver, goes)


# sets that are masks


def try_memoised_mask_filter(gen: ExpressionEmitter, e: ir.SetOf, target: Val) -> bool:
    """Filters a mask by memoised masks. Returns False, and emits nothing, if that is too large.

    An entry has a mask of the elements that the receiver keeps, then one of those that it drops.
    """
    fn = gen.fn
    words = layout(e.type).words
    if words > MASK_WORDS:
        return False
    tables = reserve_tables(gen, find_divisions(gen.state, e)[0], (16 * words - 1).bit_length())
    if tables is None:
        return False
    combine_drops = "and" if tables.receivers.broadcast else "or"

    def look_up() -> tuple[Bit, Callable[[], Num]]:
        entries = tables.locate_entries(gen)
        present = _load_mask(gen, target)
        kept = [tables.combine(fn, entries, i, "or") for i in range(words)]
        unknown: Num = 0
        for i in range(words):
            dropped = tables.combine(fn, entries, words + i, combine_drops)
            unknown = fn.or_(unknown, fn.and_(present[i], fn.invert(fn.or_(kept[i], dropped))))

        def emit_hit() -> Num:
            _store_mask(gen, target, [fn.and_(present[i], kept[i]) for i in range(words)])
            return 0

        return fn.is_zero(unknown), emit_hit

    handler = _create_miss_handler(
        gen, lambda helper: _filter_mask_on_miss(helper, e, target, tables)
    )
    _look_up_or_call(fn, look_up, handler)
    return True


def _load_mask(gen: Emitter, mask: Val) -> list[Num]:
    shape = layout(mask.type)
    if not shape.wide:
        return [as_word(gen, mask)]
    return [gen.fn.load(get_address(gen, mask), i) for i in range(shape.words)]


def _store_mask(gen: Emitter, mask: Val, words: list[Num]) -> None:
    if layout(mask.type).wide:
        for i, word in enumerate(words):
            gen.fn.store(word, get_address(gen, mask), i)
    else:
        store(gen, mask.location, Val(mask.type, words[0]))


def _filter_mask_on_miss(
    gen: ExpressionEmitter, e: ir.SetOf, target: Val, tables: MemoTables
) -> Num:
    fn = gen.fn
    shape = layout(e.type)
    entries = tables.locate_entries(gen)
    with each_rank(gen, target) as (i, more):

        def record(entry: Num, stays: bool) -> None:
            word = fn.add(fn.lshr(i, 6), 0 if stays else shape.words)
            address = _writable_address(fn, fn.add(entry, fn.shl(word, 3)))
            bit = fn.shl(1, fn.and_(i, 63))
            _store_shared(fn, fn.or_(_load_shared(fn, address), bit), address)

        element = look_up_rank(gen, i, e.body.type)
        goes = fn.fresh("goes")
        _branch_and_record(gen, e, tables.receivers, entries, element, record, more, goes)
        fn.label(goes)
        set_bit(gen, target, i, on=False)
    return 0


# sets in slots


def memoise_union(
    gen: ExpressionEmitter,
    receivers: Receivers,
    compute_masks: Callable[[ExpressionEmitter], list[Num]],
) -> Num | None:
    """The union of one mask for each receiver, memoised; None if the tables would be too large.

    An entry is a mask, and a word that is 1 once the mask is known.
    """
    tables = reserve_tables(gen, receivers, 4)  # entries of 2**4 bytes
    if tables is None:
        return None

    def on_miss(helper: ExpressionEmitter) -> Num:
        fn = helper.fn
        entries = tables.locate_entries(helper)
        union: Num = 0
        for receiver, mask in enumerate(compute_masks(helper)):
            entry = fn.load(entries, receiver)
            _store_shared(fn, mask, _writable_address(fn, entry))
            _store_shared(fn, 1, _writable_address(fn, fn.add(entry, 8)))
            union = fn.or_(union, mask)
        return union

    def look_up() -> tuple[Bit, Callable[[], Num]]:
        entries = tables.locate_entries(gen)
        all_known = gen.fn.is_nonzero(tables.combine(gen.fn, entries, 1, "and", "acquire"))
        return all_known, lambda: tables.combine(gen.fn, entries, 0, "or")

    return _look_up_or_call(gen.fn, look_up, _create_miss_handler(gen, on_miss))


@dataclass(frozen=True)
class ElementMemo:
    """Memoised verdicts on single elements. An entry has a byte for each value of `read_bits`."""

    tables: MemoTables
    array: Array
    read_bits: int  # the mask of the bits of an element that the condition reads
    miss_handler: str  # the name of the function that computes missing verdicts

    def find_kept(self, gen: ExpressionEmitter, slots: Num, count: Num) -> Num:
        """The lowest bit of each slot that stays, among the first `count` > 0 of a word."""
        fn = gen.fn
        array = self.array

        def look_up() -> tuple[Bit, Callable[[], Num]]:
            entries = self.tables.locate_entries(gen)
            verdicts: Num = 0
            # An unused slot is 0, which can be looked up too.
            for shift in range(0, array.per * array.bits, array.bits):
                raw = fn.bit_field(slots, shift, array.bits)
                receiver = _get_receiver(gen, self.tables.receivers, decode(gen, raw, array.elem))
                offset = fn.add(fn.load(entries, receiver), _extract_bits(gen, raw, self.read_bits))
                address = _address_in_memo(fn, offset)
                verdict = fn.emit(f"load atomic i8, ptr {address} unordered, align 1")
                verdicts = fn.or_(verdicts, fn.shl(fn.resize(verdict, 8, WORD, sign=False), shift))
            used = fn.and_(fn.lshr(-1, fn.sub(WORD, fn.mul(count, array.bits))), lowest_bits(array))
            all_known = fn.icmp("eq", fn.and_(verdicts, used), used)
            return all_known, lambda: fn.and_(fn.lshr(verdicts, 1), used)

        return _look_up_or_call(fn, look_up, self.miss_handler, slots, count)


def memoise_by_element(gen: ExpressionEmitter, e: ir.SetOf, array: Array) -> ElementMemo | None:
    """Sets up an `ElementMemo`; None if a word has too many slots or the tables are too large."""
    if array.bits < MIN_SLOT_BITS:
        return None
    receivers = next(each for each in find_divisions(gen.state, e) if not each.broadcast)
    read_bits = _find_read_bits(e, receivers.field)
    tables = reserve_tables(gen, receivers, read_bits.bit_count())
    if tables is None:
        return None

    def on_miss(helper: ExpressionEmitter) -> Num:
        return _find_kept_on_miss(helper, e, array, tables, read_bits)

    return ElementMemo(tables, array, read_bits, _create_miss_handler(gen, on_miss, "slots", "n"))


def _find_kept_on_miss(
    gen: ExpressionEmitter, e: ir.SetOf, array: Array, tables: MemoTables, read_bits: int
) -> Num:
    fn = gen.fn
    entries = tables.locate_entries(gen)
    kept = fn.variable(0)
    with fn.loop("%n") as (i, more, _):
        shift = fn.mul(i, array.bits)
        raw = fn.bit_field("%slots", shift, array.bits)

        def record(entry: Num, stays: bool) -> None:
            address = _writable_address(fn, fn.add(entry, _extract_bits(gen, raw, read_bits)))
            verdict = KEPT if stays else DROPPED
            fn.emit_void(f"store atomic i8 {verdict}, ptr {address} unordered, align 1")

        element = decode(gen, raw, array.elem)
        stays = fn.fresh("stays")
        _branch_and_record(gen, e, tables.receivers, entries, element, record, stays, more)
        fn.label(stays)
        fn.store(fn.or_(fn.load(kept), fn.shl(1, shift)), kept)
    return fn.load(kept)


def _find_read_bits(e: ir.SetOf, ignored_field: str | None) -> int:
    """The bits of an element that the condition reads, apart from one field."""
    t = e.body.type
    names = set(_find_read_fields(e, e.where))
    if None in names or not isinstance(t, types.Record):
        return ones(layout(t).bits)
    names.discard(ignored_field)
    return mask_of_parts(t, [i for i, (name, _) in enumerate(t.fields) if name in names])


def _find_read_fields(e: ir.SetOf, x: ir.Expr) -> Iterator[str | None]:
    """Yields the fields of the element that `x` reads; None for the element as a whole."""
    name = get_field_name(e, x)
    if name or x == e.body:
        yield name
    else:
        for child in parts(x):
            yield from _find_read_fields(e, child)
