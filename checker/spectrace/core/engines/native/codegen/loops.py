"""Emits LLVM loops over a set that is already evaluated; expressions.py chooses among these forms.

They serve the quantifiers, comprehensions and choices of a spec. A set is stored either as a *mask*
with a bit for each possible element, or as a sorted array, like a bag.

Each function calls `body(element, label of the next iteration)` to emit the body of its loop.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable

from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.engines.native.codegen.values.comparisons import are_equal
from spectrace.core.engines.native.codegen.values.compounds import get_element, get_length
from spectrace.core.engines.native.codegen.values.conversions import convert
from spectrace.core.engines.native.codegen.values.elements import each_element, is_bit_set
from spectrace.core.engines.native.codegen.values.operands import Val
from spectrace.core.engines.native.codegen.values.packed import (
    allocate,
    as_word,
    load_if_small,
    make_constant,
    snapshot,
)
from spectrace.core.engines.native.codegen.values.updates import insert_element
from spectrace.core.spec.lower.layout import is_mask, layout
from spectrace.core.spec.lower.packing import unrank
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.values import Value

MAX_ITERATIONS = 1 << 62

LoopBody = Callable[[Val, str], None]


def loop_over_distinct(gen: Emitter, collection: Val, body: LoopBody) -> None:
    """Loops over the elements of a set, or the distinct elements of a bag."""
    if not isinstance(collection.type, types.BagOf):
        with each_element(gen, collection) as (element, more):
            body(element, more)
        return
    fn = gen.fn
    with fn.loop(get_length(gen, collection)) as (i, more, _):
        # Equal elements are adjacent, so only the first of each run is visited.
        element = get_element(gen, collection, i)
        take = fn.fresh("take")
        fn.jump_if(fn.is_zero(i), take)
        previous = get_element(gen, collection, fn.sub(i, 1))
        fn.branch(are_equal(gen, element, previous), more, take)
        fn.label(take)
        body(element, more)


def unroll_constants(gen: Emitter, t: types.Type, values: Iterable[Value], body: LoopBody) -> None:
    """Emits the body once for each of these values."""
    for value in values:
        more = gen.fn.fresh("more")
        body(make_constant(gen, t, value), more)
        gen.fn.label(more)


def unroll_mask(gen: Emitter, mask: Val, t: types.Type, body: LoopBody) -> None:
    """Emits the body once for each value of type t, behind a test of its bit in the mask."""
    fn = gen.fn
    for i in range(types.card(t)):
        more = fn.fresh("more")
        fn.continue_if(is_bit_set(gen, mask, i), more)
        body(make_constant(gen, t, unrank(t, i)), more)
        fn.label(more)


def loop_over_subsets(gen: Emitter, superset: Val, t: types.Type, body: LoopBody) -> None:
    """Loops over the subsets of a set, as values of type t."""
    if is_mask(t) and not layout(t).wide:
        _loop_over_submasks(gen, convert(gen, superset, t), body)
        return
    fn = gen.fn
    superset = snapshot(gen, superset)

    # Count the subsets. The count saturates, but no run lasts long enough to notice.
    scratch = fn.variable(1)
    with each_element(gen, superset):
        count = fn.load(scratch)
        fn.store(fn.select(fn.icmp("ult", count, MAX_ITERATIONS), fn.shl(count, 1), count), scratch)

    # Bit k of the loop counter says whether element k is in the subset.
    with fn.loop(fn.load(scratch)) as (i, more, _):
        subset = allocate(gen, t)
        fn.store(i, scratch)
        with each_element(gen, superset) as (element, skip):
            bits = fn.load(scratch)
            fn.store(fn.lshr(bits, 1), scratch)
            fn.continue_if(fn.is_nonzero(fn.and_(bits, 1)), skip)
            insert_element(gen, subset, element)
        body(load_if_small(gen, subset), more)


def _loop_over_submasks(gen: Emitter, superset: Val, body: LoopBody) -> None:
    """Loops over the submasks of a one-word mask, in increasing order."""
    fn = gen.fn
    mask = as_word(gen, superset)
    submask = fn.variable(0)
    head, more, done = fn.fresh_labels("head", "more", "done")
    fn.label(head)
    body(Val(superset.type, fn.load(submask)), more)
    fn.label(more)
    # `(s - mask) & mask` adds 1 to s within the bits of the mask, and gives 0 after the last.
    following = fn.and_(fn.sub(fn.load(submask), mask), mask)
    fn.store(following, submask)
    fn.branch(fn.is_zero(following), done, head)
    fn.label(done)
