"""Memoises results that depend on a small part of the state: guards, and the fact that properties
hold.

Each thread of a search has a memo, with a direct-mapped cache for each memoised guard, and a larger
one for properties.
A key has all the bits that the result depends on, so a hit is exact.  Word 0 is not part of a table
(searching/partition.py).
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import reduce
from itertools import product
from math import prod
from operator import or_

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.lower.footprints import footprint, split_disjunction
from spectrace.core.lower.layout import WORD
from spectrace.core.lower.packing import StateLayout, unrank
from spectrace.core.typed import ir, types
from spectrace.core.typed.traversal import free_names, subst
from spectrace.engines.native.codegen.emit import Bit, FunctionBuilder, Num
from spectrace.engines.native.codegen.expressions import Env, ExpressionEmitter
from spectrace.engines.native.codegen.module import ModuleBuilder
from spectrace.engines.native.kernels.fields import MEMO_WORDS

TABLE_WORDS = 1 << 12
SCREEN_WORDS = 1 << 17  # size of the table for properties, at the end of the memo
# most words and bits of a state in a key
KEY_WORDS = 6
KEY_BITS = 63
MAX_KEY_SHARE = 0.5  # largest fraction of a state's bits in a key
MIN_COST = 150  # least cost of a guard that is worth a look-up
# least lines of code for properties that are worth one more look-up in every state
SCREEN_LINES = 100
MAX_GROUPS = 100  # most footprints in a screen
MAX_CASES = 64  # most combinations of the parameters of a guard
MULTIPLIER = 0x9E3779B97F4A7C15

Footprint = tuple[int, ...]


@dataclass(frozen=True)
class MemoEntry:
    """The place of a key in a table.  Results follow the key."""

    fn: FunctionBuilder
    at: str
    key: Sequence[Num]

    def hit(self) -> Bit:
        return self.fn.icmp("eq", self.difference(), 0)

    def difference(self) -> Num:
        """0 if the entry has the key."""
        different: Num = 0
        for i, word in enumerate(self.key):
            different = self.fn.bin(
                "or", different, self.fn.bin("xor", word, self.fn.load(self.at, i))
            )
        return different

    def fill(self, *results: Num) -> None:
        for i, word in enumerate((*self.key, *results)):
            self.fn.store(word, self.at, i)


def fits_in_memo(module: ModuleBuilder) -> bool:
    return (module.tables + 2) * TABLE_WORDS <= MEMO_WORDS - SCREEN_WORDS


def entry(
    fn: FunctionBuilder, module: ModuleBuilder, key: Sequence[Num], results: int
) -> MemoEntry:
    """The entry for a key in a new table of `%memo`, with `results` words after the key.

    At first all its words are 0.
    """
    module.tables += 1
    return _entry(fn, key, results, module.tables * TABLE_WORDS, TABLE_WORDS)


def _entry(
    fn: FunctionBuilder, key: Sequence[Num], results: int, first: int, words: int, shift: int = 0
) -> MemoEntry:
    """The entry for a key in the table of `words` words from word `first` on, `shift` slots after
    the slot of its hash.
    """
    size = (len(key) + results - 1).bit_length()
    mixed: Num = 0
    for i, word in enumerate(key):
        mixed = fn.bin("add", mixed, fn.bin("mul", word, pow(MULTIPLIER, i + 1, 1 << 64)))
    unused = 65 - words.bit_length() + size
    slot = fn.bin("lshr", fn.bin("add", mixed, shift << unused), unused)
    at = fn.bin("add", fn.bin("shl", slot, size), first)
    # not `inbounds`: it may be null
    return MemoEntry(fn, fn.new(f"getelementptr i64, ptr %memo, i64 {at}"), key)


def key_of(fn: FunctionBuilder, module: ModuleBuilder, row: str, where: Footprint) -> list[Num]:
    """The bits `where` of a row, at most KEY_BITS, as the words of a key.

    A key is never 0, which marks an empty entry.
    """
    if not module.extracts:
        return [
            fn.bin("or", fn.load(row, word), ~mask) for word, mask in enumerate(where) if mask
        ] or [1]
    key: Num = 1
    for word, mask in enumerate(where):
        key = (
            fn.bin("or", fn.bin("shl", key, mask.bit_count()), fn.extract(fn.load(row, word), mask))
            if mask
            else key
        )
    return [key]


def memoise(gen: ExpressionEmitter, key: list[Num], compute: Callable[[], Num]) -> Num:
    """The memoised result of `compute` for this key.  `%memo` may be null."""
    fn = gen.fn
    cell = fn.alloca()
    found = entry(fn, gen.module, key, 1)
    look, hit, miss, keep, done = (fn.fresh(x) for x in ("look", "hit", "miss", "keep", "done"))
    there = fn.new("icmp ne ptr %memo, null")
    fn.branch(fn.likely(there), look, miss)
    fn.label(look)
    fn.branch(fn.likely(found.hit()), hit, miss)
    fn.label(hit)
    fn.store(fn.load(found.at, len(key)), cell)
    fn.jump(done)
    fn.label(miss)
    fn.store(compute(), cell)
    fn.branch(there, keep, done)
    fn.label(keep)
    found.fill(fn.load(cell))
    fn.label(done)
    return fn.load(cell)


def bit_count(where: Footprint) -> int:
    return sum(map(int.bit_count, where))


def _is_small(state: StateLayout, where: Footprint) -> bool:
    """Is the footprint small enough for a key, so that many states agree in it?"""
    return (
        bit_count(where) <= min(KEY_BITS, bit_count(state.mask(state.types)) * MAX_KEY_SHARE)
        and sum(map(bool, where)) <= KEY_WORDS
    )


def guard(gen: ExpressionEmitter, cond: ir.Expr, env: Env) -> Bit | None:
    """Memoises a costly guard if it reads few bits for each value of its parameters; otherwise
    returns None.
    """
    if gen.costs(cond) < MIN_COST or not fits_in_memo(gen.module):
        return None
    fn = gen.fn
    given = {n: env[n] for n in sorted(free_names(cond) - {""})}
    known: dict[str, ir.Expr] = {n: v.const for n, v in given.items() if v.const is not None}
    varying = {n: v.type for n, v in given.items() if n not in known}
    if (
        not all(map(types.is_scalar, varying.values()))
        or prod(map(types.card, varying.values())) > MAX_CASES
    ):
        return None
    cases: list[Footprint] = []
    for values in product(
        *([ir.Const(t, unrank(t, i)) for i in range(types.card(t))] for t in varying.values())
    ):
        cases.append(
            footprint(gen.state, subst(cond, known | dict(zip(varying, values, strict=True))))
        )
        if not _is_small(gen.state, cases[-1]):
            return None
    columns = {
        word: list(masks) for word, masks in enumerate(zip(*cases, strict=True)) if any(masks)
    }
    if len(columns) > KEY_WORDS:
        return None
    case: Num = 0
    for name, t in varying.items():
        case = fn.bin("add", fn.bin("mul", case, types.card(t)), gen.rank(env[name]))
    key = [
        fn.bin("and", fn.load(gen.cur, w), fn.load(gen.module.constant(masks), case))
        for w, masks in columns.items()
    ]
    true = memoise(
        gen, [*key, fn.bin("add", case, 1)], lambda: fn.zext(gen.bit(gen.value(cond, env)))
    )
    return fn.icmp("ne", true, 0)


def groups(state: StateLayout, predicates: list[ir.Expr]) -> dict[Footprint, int]:
    """Groups the pieces of predicates by the bits they read.  Maps each small footprint to the mask
    of the predicates with a piece inside it.  A predicate is covered either completely or not at
    all.
    """
    parts: list[tuple[Footprint, int]] = []
    for k, e in enumerate(predicates):
        splits = (
            [footprint(state, piece) for piece in split_disjunction(e, most)] for most in (1, 4, 8)
        )
        parts += [
            (part, 1 << k)
            for part in next((s for s in splits if all(_is_small(state, p) for p in s)), [])
        ]
    found: dict[Footprint, int] = {}
    for part, bit in sorted(parts, key=lambda p: -bit_count(p[0])):
        joined = ((old, tuple(map(or_, old, part))) for old in found)
        alike = (
            (old, new)
            for old, new in joined
            if _is_small(state, new) and bit_count(new) - bit_count(old) <= bit_count(part) // 3
        )
        old, new = next(alike, (part, part))
        found[new] = found.pop(old, 0) | found.get(new, 0) | bit
    return found


def _entries(
    fn: FunctionBuilder, module: ModuleBuilder, row: str, found: dict[Footprint, int]
) -> list[MemoEntry]:
    """The entries of a row, one for each footprint.

    All footprints share one large table.  Each shifts the slots by its own number, so none finds
    the key of another.
    """
    keys = [key_of(fn, module, row, where) for where in found]
    padded = [[*key, *[0] * (max(map(len, keys)) - len(key))] for key in keys]
    return [
        _entry(fn, key, 0, MEMO_WORDS - SCREEN_WORDS, SCREEN_WORDS, number)
        for number, key in enumerate(padded)
    ]


def suspects(
    fn: FunctionBuilder, module: ModuleBuilder, found: dict[Footprint, int], words: int
) -> None:
    """The body of a function that returns a bit for each of `%n` <= 64 rows: might `screen` call
    `check`?  A first loop prefetches the entries and a second one reads them, so the cache misses
    of all rows overlap.
    """
    with fn.loop("%n") as (i, _, _):
        entries = _entries(fn, module, fn.word("%rows", fn.bin("mul", i, words)), found)
        each = 1 + len(entries[0].key)
        # for each row and footprint: the address of the entry, and the key
        noted = fn.alloca(WORD * each * len(entries))
        mine = fn.word(noted, fn.bin("mul", i, each * len(entries)))
        for k, word in enumerate(
            w for one in entries for w in (fn.new(f"ptrtoint ptr {one.at} to i64"), *one.key)
        ):
            fn.store(word, mine, k)
        for one in entries:
            fn.line(f"call void @llvm.prefetch.p0(ptr {one.at}, i32 0, i32 3, i32 1)")
    uncovered = fn.bin("and", "%want", ~reduce(or_, found.values()))
    wanted = [
        fn.select(fn.icmp("ne", fn.bin("and", "%want", bits), 0), -1, 0) for bits in found.values()
    ]
    fn.store(0, mask := fn.alloca())
    with fn.loop("%n") as (i, _, _):
        mine = fn.word(noted, fn.bin("mul", i, each * len(entries)))
        unknown = uncovered
        for k, is_wanted in enumerate(wanted):
            at, *key = (fn.load(mine, k * each + w) for w in range(each))
            one = MemoEntry(fn, fn.new(f"inttoptr i64 {at} to ptr"), key)
            unknown = fn.bin("or", unknown, fn.bin("and", one.difference(), is_wanted))
        fn.store(
            fn.bin("or", fn.load(mask), fn.bin("shl", fn.zext(fn.icmp("ne", unknown, 0)), i)), mask
        )
    fn.ret(f"i64 {fn.load(mask)}")


def screen(fn: FunctionBuilder, module: ModuleBuilder, found: dict[Footprint, int]) -> None:
    """The body of a function that calls `check`, but not for predicates that were false in earlier
    states with the same bits in their footprints.  found: the result of `groups`.
    """
    entries = _entries(fn, module, "%src", found)
    unknown: Num = ~reduce(or_, found.values())
    for one, bits in zip(entries, found.values(), strict=True):
        unknown = fn.bin("or", unknown, fn.select(one.hit(), 0, bits))
    want = fn.bin("and", "%want", unknown)
    look, keep, done, nothing = (fn.fresh(x) for x in ("look", "keep", "done", "nothing"))
    fn.branch(fn.icmp("ne", want, 0), look, nothing)
    fn.label(look)
    none = fn.new("icmp eq ptr %old, null")
    touched = fn.new(
        f"call i64 @touched(ptr %src, ptr {fn.new(f'select i1 {none}, ptr %src, ptr %old')})"
    )
    want = fn.bin("and", want, fn.select(none, -1, touched))
    hits = fn.new(f"call i64 @check(ptr %src, ptr %old, i64 {want}) noinline")
    fn.branch(fn.icmp("eq", hits, 0), keep, done)
    fn.label(keep)
    for one in entries:
        one.fill()
    fn.label(done)
    fn.ret(f"i64 {hits}")
    fn.label(nothing)
    fn.leave()
