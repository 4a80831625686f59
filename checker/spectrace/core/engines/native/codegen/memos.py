"""Emits code that caches which properties have nothing to report.

Millions of states agree in the few bits that a costly invariant reads, its *footprint*. So the
generated code uses these bits as the key of a cache. Each thread of a search has a *memo*, a block
of memory with a direct-mapped table. A key has all the bits that the result depends on, so a hit is
exact. Word 0 of the memo is not part of the table (`Kernel.successors` in ../searching/worker.py).

A property is compiled as a *predicate* that is true if there is something to report, such as a
violation. It is split into *pieces* whose disjunction it is: `not P(a)` for each a, for the
invariant `forall a: A. P(a)`. Pieces with similar footprints form a group. An entry has no value:
it says that a state with these bits had nothing to report. The function `screen` skips a predicate
if all its groups hit, and `suspects` does the look-ups for many states at once. An entry covers
only the predicates that were wanted, so the search clears the memo when it wants more.

The functions here run at compile time: `fn` appends LLVM instructions, and a `Num` or `Bit` is a
word or a truth value of the generated code. A *row* is a state packed into 64-bit words. In a mask
of predicates, such as `want`, bit k stands for predicate k. The generated `check(src, old, want)`
evaluates without a cache: it returns the mask of the wanted predicates that are true in the row
`src`. `old` is null, or a predecessor in which they were all false.

Keys have at most 63 bits, because larger ones rarely repeat. Short properties are cheaper to
evaluate than to look up.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import reduce
from operator import or_

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.native.codegen.llvm.emit import Bit, FunctionBuilder, Num
from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.engines.native.kernels.fields import MEMO_WORDS
from spectrace.core.spec.lower.footprints import footprint, split_disjunction
from spectrace.core.spec.lower.layout import WORD
from spectrace.core.spec.lower.packing import StateLayout
from spectrace.core.spec.typed import ir

SCREEN_WORDS = 1 << 17  # the size of the table for properties, at the end of the memo
KEY_WORDS = 6  # the most words of a state that a key is taken from
KEY_BITS = 63  # the most bits of a state in a key
MAX_KEY_SHARE = 0.5  # the largest fraction of a state's bits in a key
SCREEN_LINES = 100  # the least lines of code for properties that are worth a look-up in every state
MAX_GROUPS = 100  # the most footprints that `screen` looks up
MULTIPLIER = 0x9E3779B97F4A7C15  # 2**64 divided by the golden ratio, for Fibonacci hashing

Footprint = tuple[int, ...]  # some bits of a state, as a mask for each word
Groups = dict[Footprint, int]  # the mask of the predicates that have a piece within each footprint


@dataclass(frozen=True)
class MemoEntry:
    """The slot for a key in the table."""

    fn: FunctionBuilder
    ptr: str
    key: Sequence[Num]

    def is_hit(self) -> Bit:
        return self.fn.is_zero(self.compare_key())

    def compare_key(self) -> Num:
        """Emits a number that is 0 if the slot holds the key."""
        fn = self.fn
        difference: Num = 0
        for i, word in enumerate(self.key):
            difference = fn.or_(difference, fn.xor(word, fn.load(self.ptr, i)))
        return difference

    def fill(self) -> None:
        for i, word in enumerate(self.key):
            self.fn.store(word, self.ptr, i)


def _find_entry(fn: FunctionBuilder, key: Sequence[Num], rotation: int = 0) -> MemoEntry:
    """The slot for a key. It lies `rotation` slots after the one that the hash selects."""
    log_entry_words = (len(key) - 1).bit_length()
    log_slots = SCREEN_WORDS.bit_length() - 1 - log_entry_words
    # A multiplicative hash, whose top bits select the slot. Entries are padded to a power of 2.
    hashed: Num = 0
    for i, word in enumerate(key):
        hashed = fn.add(hashed, fn.mul(word, pow(MULTIPLIER, i + 1, 1 << WORD)))
    slot = fn.lshr(fn.add(hashed, rotation << (WORD - log_slots)), WORD - log_slots)
    index = fn.add(fn.shl(slot, log_entry_words), MEMO_WORDS - SCREEN_WORDS)
    ptr = fn.emit(f"getelementptr i64, ptr %memo, i64 {index}")  # not `inbounds`: it may be null
    return MemoEntry(fn, ptr, key)


def count_bits(masks: Footprint) -> int:
    return sum(map(int.bit_count, masks))


def _is_small(state: StateLayout, masks: Footprint) -> bool:
    """Is the footprint small enough for a key, so that many states agree in it?"""
    max_bits = min(KEY_BITS, count_bits(state.mask(state.types)) * MAX_KEY_SHARE)
    return count_bits(masks) <= max_bits and sum(map(bool, masks)) <= KEY_WORDS


def group_by_footprint(state: StateLayout, predicates: list[ir.Expr]) -> Groups:
    """Groups the pieces of predicates by the bits that they read.

    A predicate is covered either completely or not at all.
    """
    covered: list[tuple[Footprint, int]] = []  # each piece, with the bit of its predicate
    for k, predicate in enumerate(predicates):
        # Take the coarsest split, into at most 1, 4 or 8 pieces, whose footprints are all small
        # enough.
        for granularity in (1, 4, 8):
            footprints = [
                footprint(state, piece) for piece in split_disjunction(predicate, granularity)
            ]
            if all(_is_small(state, masks) for masks in footprints):
                covered += [(masks, 1 << k) for masks in footprints]
                break

    groups: Groups = {}
    for masks, bits in sorted(covered, key=lambda piece: -count_bits(piece[0])):
        # The pieces come largest first. Each joins the first group to which it adds at most a third
        # of its own bits, and the group is then stored under the enlarged footprint.
        for group in groups:
            union = tuple(map(or_, group, masks))
            growth = count_bits(union) - count_bits(group)
            if _is_small(state, union) and growth <= count_bits(masks) // 3:
                bits |= groups.pop(group)
                masks = union
                break
        groups[masks] = groups.get(masks, 0) | bits
    return groups


def is_worth_screening(groups: Groups, lines: list[int]) -> bool:
    """Do the predicates cost more than their look-ups? `lines` is the size of each predicate."""
    covered = reduce(or_, groups.values(), 0)
    saved_lines = sum(n for k, n in enumerate(lines) if covered >> k & 1)
    return saved_lines > SCREEN_LINES * len(groups) and len(groups) <= MAX_GROUPS


def _make_key(gen: Emitter, row: str, masks: Footprint) -> list[Num]:
    """The bits of a row in a footprint, as a key. It is never 0, which marks an empty slot."""
    fn = gen.fn
    words = [(word, mask) for word, mask in enumerate(masks) if mask]
    if not gen.module.use_bmi2:
        # Without `pext`, the key has a word for each word that is read, with all other bits set.
        return [fn.or_(fn.load(row, word), ~mask) for word, mask in words] or [1]
    # With `pext`, the bits are packed into one word, behind a leading 1.
    key: Num = 1
    for word, mask in words:
        key = fn.or_(fn.shl(key, mask.bit_count()), fn.pext(fn.load(row, word), mask))
    return [key]


def _find_screen_entries(gen: Emitter, row: str, groups: Groups) -> list[MemoEntry]:
    """Returns the slots of a row in the table for properties, one for each group.

    All groups share the table, and a key does not say which group it is from. So group i moves its
    slot on by i: equal keys of two groups then lie in different slots, and neither can hit the
    other.
    """
    keys = [_make_key(gen, row, masks) for masks in groups]
    key_words = max(map(len, keys))
    entries = []
    for i, key in enumerate(keys):
        padded = key + [0] * (key_words - len(key))
        entries.append(_find_entry(gen.fn, padded, i))
    return entries


def emit_screen(gen: Emitter, groups: Groups) -> None:
    """Emits the body of `screen(src, old, want, memo)`, which has the same result as `check`.

    It skips predicates that were false in earlier states with the same bits in their footprints.
    """
    fn = gen.fn
    entries = _find_screen_entries(gen, "%src", groups)
    # The predicates that need evaluation: those in no group, and those of each group that misses.
    unknown: Num = ~reduce(or_, groups.values())
    for entry, bits in zip(entries, groups.values(), strict=True):
        unknown = fn.or_(unknown, fn.select(entry.is_hit(), 0, bits))
    want = fn.and_("%want", unknown)
    skip = fn.fresh("skip")
    fn.continue_if(fn.is_nonzero(want), skip)
    # A predicate whose variables are the same as in `old` is still false, so only those that
    # `touched` returns are evaluated. Without `old`, `touched` compares `src` with itself, and its
    # result is replaced by -1, the mask of all.
    old_is_null = fn.emit("icmp eq ptr %old, null")
    old = fn.emit(f"select i1 {old_is_null}, ptr %src, ptr %old")
    touched = fn.emit(f"call i64 @touched(ptr %src, ptr {old})")
    want = fn.and_(want, fn.select(old_is_null, -1, touched))
    result = fn.emit(f"call i64 @check(ptr %src, ptr %old, i64 {want}) noinline")
    # Nothing is to be reported, so all groups remember the bits of this state.
    with fn.only_if(fn.is_zero(result)):
        for entry in entries:
            entry.fill()
    fn.ret(f"i64 {result}")

    fn.label(skip)
    fn.ret_default()


def emit_suspects(gen: Emitter, groups: Groups, row_words: int) -> None:
    """Emits the body of `suspects(rows, n, want, memo)`, for at most 64 rows.

    Its result has a bit for each row for which `screen` might call `check`. A first loop prefetches
    the slots and a second one reads them, so that the cache misses of all rows overlap.
    """
    fn = gen.fn
    with fn.loop("%n") as (i, _, _):
        entries = _find_screen_entries(gen, fn.word("%rows", fn.mul(i, row_words)), groups)
        # For each row and group, the stack gets a record with the address of the slot and the key.
        # There is room for WORD rows, one for each bit of the result.
        record_words = 1 + len(entries[0].key)
        records = fn.alloca(WORD * record_words * len(entries))
        row_records = fn.word(records, fn.mul(i, record_words * len(entries)))
        for k, entry in enumerate(entries):
            address = fn.emit(f"ptrtoint ptr {entry.ptr} to i64")
            for offset, word in enumerate((address, *entry.key)):
                fn.store(word, row_records, k * record_words + offset)
        for entry in entries:
            # The arguments mean: for reading, into all levels of cache, as data.
            fn.emit_void(f"call void @llvm.prefetch.p0(ptr {entry.ptr}, i32 0, i32 3, i32 1)")

    # A row is a suspect if a wanted predicate is in no group, or if a group with a wanted predicate
    # misses. `wanted` has all bits set for such a group and else none, to mask the comparison of
    # keys without a branch.
    uncovered = fn.and_("%want", ~reduce(or_, groups.values()))
    wanted = [fn.select(fn.is_nonzero(fn.and_("%want", bits)), -1, 0) for bits in groups.values()]
    result = fn.variable(0)
    with fn.loop("%n") as (i, _, _):
        row_records = fn.word(records, fn.mul(i, record_words * len(entries)))
        unknown = uncovered
        for k, is_wanted in enumerate(wanted):
            address, *key = (
                fn.load(row_records, k * record_words + w) for w in range(record_words)
            )
            entry = MemoEntry(fn, fn.emit(f"inttoptr i64 {address} to ptr"), key)
            unknown = fn.or_(unknown, fn.and_(entry.compare_key(), is_wanted))
        fn.store(fn.or_(fn.load(result), fn.shl(fn.zext(fn.is_nonzero(unknown)), i)), result)
    fn.ret(f"i64 {fn.load(result)}")
