"""Compiles `rank`, which finds the canonical permutation of most states without a search tree.

It does what kernels/search/canon.py does at the root of its tree, with the same result. But the
number of identities is known here, so the colours stay in registers, and are ranked by comparing
all pairs instead of by loops that the processor mispredicts.

    colours   7 3 7      ranks   1 0 2      tied: the first and the third identity

Ties are common, as among clients that have not yet started. They need no tree if the tied
identities are *twins*, so that exchanging them changes nothing.

`rank(src, colours, perm, image)` writes the permutation, and returns 1 if that moves an
identity, or else 0. If it returns -1, the tree is needed, and `colours` are those of its root.
"""

from __future__ import annotations

from functools import reduce
from itertools import combinations

from spectrace.core.engines.native.codegen.canonical.signatures import (
    MULTIPLIER,
    RoleHasher,
    are_few,
)
from spectrace.core.engines.native.codegen.canonical.symmetry import Identities
from spectrace.core.engines.native.codegen.llvm.emit import FunctionBuilder, Num
from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.spec.lower.layout import WORD
from spectrace.core.spec.lower.packing import StateLayout

SEED = 0x9E3779B97F4A7C15  # as in kernels/table.py
MAX_WORDS = 256  # a wider state takes far longer to hash than its identities take to rank


def is_rank_useful(state: StateLayout, identities: Identities) -> bool:
    fit_one_mask = sum(identities.sizes.values()) <= WORD
    return are_few(identities) and fit_one_mask and state.words <= MAX_WORDS


def emit_rank(gen: Emitter, state: StateLayout, identities: Identities) -> None:
    """Emits the body of `rank`."""
    fn = gen.fn
    sorts = [identities.list_numbers(name) for name in identities.sizes]
    colours, tied = _refine_colours(gen, state, identities)
    with fn.only_if(fn.is_nonzero(tied)):
        _return_unless_twins(fn, state, sorts, tied)
    moved: Num = 0
    for sort in sorts:
        ranks: dict[int, Num] = {e: e - sort.start for e in sort}
        for a, b in combinations(sort, 2):
            is_inverted = fn.zext(fn.icmp("ult", colours[b], colours[a]))
            ranks[a] = fn.add(ranks[a], is_inverted)
            ranks[b] = fn.sub(ranks[b], is_inverted)
            moved = fn.or_(moved, is_inverted)
        for e in sort:
            fn.store(ranks[e], "%perm", e)
    fn.ret(f"i64 {moved}")


def _mix_bits(fn: FunctionBuilder, word: Num) -> Num:
    for _ in range(2):
        word = fn.mul(fn.xor(word, fn.lshr(word, 32)), MULTIPLIER)
    return fn.xor(word, fn.lshr(word, 32))


def _refine_colours(
    gen: Emitter, state: StateLayout, identities: Identities
) -> tuple[list[Num], Num]:
    """Refines until all colours differ, or a round resolves no tie.

    Returns the colours, and a bit for each identity that has the colour of an earlier one.
    """
    fn = gen.fn
    sorts = [identities.list_numbers(name) for name in identities.sizes]
    count = sorts[-1].stop
    for number, sort in enumerate(sorts, 1):
        for e in sort:
            fn.store(_mix_bits(fn, number), "%colours", e)
    signatures = fn.alloca(count)  # no call gets this address, so they stay in registers
    scratch = fn.alloca(count)
    sketches = fn.alloca(count)  # every round begins with the same ones
    fn.zero(sketches, count)
    fn.emit_void(f"call void @sketch(ptr %src, ptr {sketches}) noinline")
    fn.copy(signatures, sketches, count, count)
    RoleHasher(gen, identities, signatures).add_variables(state)
    earlier_ties = fn.variable(count)
    again = fn.fresh("again")
    fn.label(again)
    colours = []
    for e in range(count):
        old = fn.mul(fn.load("%colours", e), SEED)
        colours.append(_mix_bits(fn, fn.add(old, fn.load(signatures, e))))
        fn.store(colours[e], "%colours", e)
    tied: Num = 0
    for sort in sorts:
        for b in sort[1:]:
            matches = [fn.icmp("eq", colours[a], colours[b]) for a in range(sort.start, b)]
            tied = fn.or_(tied, fn.shl(fn.zext(reduce(fn.or1, matches)), b))
    ties = fn.popcount(tied)
    has_improved = fn.icmp("ult", ties, fn.load(earlier_ties))
    fn.store(ties, earlier_ties)
    with fn.only_if(fn.and1(fn.is_nonzero(ties), has_improved)):
        fn.copy(scratch, sketches, count, count)
        fn.emit_void(f"call void @roles(ptr %src, ptr %colours, ptr {scratch}) noinline")
        fn.copy(signatures, scratch, count, count)
        fn.jump(again)
    return colours, tied


def _return_unless_twins(
    fn: FunctionBuilder, state: StateLayout, sorts: list[range], tied: Num
) -> None:
    """Returns -1 unless each tied identity can be exchanged with the first of its colour."""
    for sort in sorts:
        for e in sort:
            fn.store(e - sort.start, "%perm", e)
    for sort in (sort for sort in sorts if len(sort) > 1):
        with fn.each_set_bit(fn.bit_field(tied, sort.start, len(sort))) as (later, _):
            colour = fn.load("%colours", fn.add(later, sort.start))
            first = later
            for e in reversed(sort[:-1]):
                matches = fn.icmp("eq", fn.load("%colours", e), colour)
                first = fn.select(matches, e - sort.start, first)
            perm = fn.word("%perm", sort.start)
            fn.store(first, perm, later)
            fn.store(later, perm, first)
            fn.emit_void("call void @permute(ptr %src, ptr %perm, ptr %image) noinline")
            fn.store(later, perm, later)
            fn.store(first, perm, first)
            changes = fn.fold_words("or", state.words, lambda i: fn.xor_words("%src", "%image", i))
            with fn.only_if(fn.is_nonzero(changes)):
                fn.ret("i64 -1")
