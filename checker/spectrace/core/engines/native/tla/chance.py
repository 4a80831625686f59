"""Compiles the random choices of TLA+: `RandomElement`, the module Randomization, and simulation.

The functions here write LLVM IR through `code` (emitter.py). Values are the ids of interned values,
but sizes and positions are plain numbers.

Invariant: with the same seed, machine code and the reference evaluator in Python
(core/tla/semantics/sampling.py) draw the same values, so either can repeat a walk of the other.
Each rule here must therefore take its random numbers in the evaluator's order. Where it cannot, it
raises a *doubt*, which leaves the term to the evaluator.

A set such as `[1..30 -> S]` is too large to list. A `Population` draws from it by its form: here, a
value of S for each key.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from spectrace.core.engines.native.kernels.heap import heap_fields
from spectrace.core.engines.native.tla.analysis import DEFINED_SETS, INTERVAL, operator_of
from spectrace.core.engines.native.tla.emitter import Emitter, Rule
from spectrace.core.engines.native.tla.expressions import keys_of, list_set
from spectrace.core.engines.native.tla.heap import encode_number
from spectrace.core.engines.native.tla.writer import Code, Operand
from spectrace.core.tla.semantics.sampling import MAX_SHUFFLED
from spectrace.core.tla.semantics.terms import Kind, Term


class Population(NamedTuple):
    """A set to draw from, of which only the parts have been evaluated: `1..30` and S above.

    size: its number of elements, which saturates for a huge set.
    draw: writes the code that draws one element.
    build: writes the code that lists the whole set.
    """

    size: Operand
    draw: Code
    build: Code


def _evaluate_population(code: Emitter, term: Term) -> Population:
    """Emits the evaluation of the parts of a set, and returns the ways to draw from it.

    The kernel `scale_size(n, base, exponent)` gives `n * base**exponent`, saturated.
    """
    operator = operator_of(term)
    parts = term.operands
    # Listing the set evaluates its parts again, which would repeat their side effects.
    build: Code = partial(code.call, "doubt") if term.has_effects else partial(code.value, term)
    if operator == INTERVAL:
        low, high = map(code.value, parts)
        size = code.call("count_interval", low, high)
        draw = partial(code.call, "draw_number", low, size)
        return Population(size, draw, partial(code.call, "interval", low, high))
    if operator == "SequencesExt!TupleOf" and not term.has_effects:
        return _evaluate_population(code, code.expand(term))
    if operator is Kind.POWERSET:
        base, count = list_set(code, parts[0])
        size = code.call("scale_size", 1, 2, count)
        return Population(size, partial(_draw_part, code, base, 1, 2), build)
    if operator is Kind.FUNCTION_SET:
        keys, count = list_set(code, parts[0])
        target = _evaluate_population(code, parts[1])

        def draw_function() -> Operand:
            first = code.push_each(keys, count, lambda _: target.draw())
            return code.call("make_function", first, keys)

        return Population(code.call("scale_size", 1, target.size, count), draw_function, build)
    if operator in (Kind.PRODUCT, Kind.RECORD_SET):
        return _evaluate_product(code, term, build)
    listed = _from_elements(code, code.value(term))
    # The evaluator would draw from such a set by a form that is not visible in the term.
    if operator in (Kind.IF, *DEFINED_SETS) and code.analysis.is_lazy(term):
        return listed._replace(draw=partial(code.call, "doubt"))
    return listed


def _from_elements(code: Emitter, elements: Operand) -> Population:
    size = code.call("count_elements", elements)

    def draw() -> Operand:
        return _get_item(code, elements, code.call("draw_position", size))

    return Population(size, draw, lambda: elements)


def _get_item(code: Emitter, elements: Operand, position: Operand) -> Operand:
    """Emits the element at a position, or 0 after a doubt, when the set may lack that position."""
    item = partial(code.call, "item", elements, position)
    return code.choose(code.check("has_stopped"), lambda: 0, item)


def _evaluate_product(code: Emitter, term: Term, build: Code) -> Population:
    r"""Returns the population of `S \X T` or `[a : S, b : T]`, which draws in key order."""
    keys = keys_of(term)
    by_rank = dict(zip(map(code.units.encode_constant, keys.operands), term.operands, strict=True))
    factors = [_evaluate_population(code, by_rank[rank]) for rank in sorted(by_rank)]
    size: Operand = 1
    for factor in factors:
        size = code.call("scale_size", size, factor.size, 1)

    def draw() -> Operand:
        first = code.push_all([factor.draw() for factor in factors])
        return code.call("make_function", first, code.value(keys))

    return Population(size, draw, build)


def _draw_part(code: Emitter, whole: Operand, numerator: Operand, denominator: Operand) -> Operand:
    """Emits a random subset, which has each element with probability numerator / denominator."""

    def is_kept(_: Operand) -> Operand:
        return code.compare("slt", code.call("draw_position", denominator), numerator)

    first = code.push_each(whole, code.call("count_elements", whole), test=is_kept)
    return code.call("make_subset", first, whole)


def _read_count(code: Emitter, number: Operand, most: Operand) -> Operand:
    """Emits the plain number for an id, with a doubt unless it is between 0 and `most`.

    The number n is computed as the size of `0..n` minus 1. For a negative n that is -1, which the
    unsigned comparison refuses.
    """
    count = code.compute(f"sub i64 {code.call('count_interval', encode_number(0), number)}, 1")
    return code.choose(code.compare("ule", count, most), lambda: count, partial(code.call, "doubt"))


def _random_subset(code: Emitter, term: Term) -> Operand:
    """The rule for `RandomSubset(k, S)`: draws until it has k elements.

    S is listed first if at least half of it is wanted.
    """
    count = _read_count(code, code.value(term.operands[0]), MAX_SHUFFLED)  # inserting is quadratic
    whole = _evaluate_population(code, term.operands[1])
    wanted = code.select(code.compare("slt", count, whole.size), count, whole.size)

    def draw_from(population: Population) -> Operand:
        chosen = code.cell(code.call("make_set", code.mark(), 0))

        def insert(_: Operand) -> Operand:
            is_full = code.compare("eq", code.call("count_elements", code.load(chosen)), wanted)
            with code.when(code.negate(is_full)):
                code.store(chosen, code.call("insert", code.load(chosen), population.draw()))
            return code.any_of([lambda: is_full, partial(code.check, "has_stopped")])

        code.loop(heap_fields.MAX_NUMBER, insert)
        return code.load(chosen)

    is_dense = code.compare("sle", whole.size, code.compute(f"shl i64 {wanted}, 1"))
    return code.choose(
        is_dense, lambda: draw_from(_from_elements(code, whole.build())), lambda: draw_from(whole)
    )


def _random_subsets(code: Emitter, term: Term) -> Operand:
    """The rule for `RandomSetOfSubsets(count, mean, S)`. `mean` is the average size of a subset."""
    count, mean, whole = map(code.value, term.operands)
    size = code.call("count_elements", whole)
    mean = _read_count(code, mean, size)
    _read_count(code, count, code.call("scale_size", 1, 2, size))

    def push_subset(_: Operand) -> Operand:
        code.call("push", _draw_part(code, whole, mean, size))
        return code.check("has_stopped")

    first = code.mark()
    code.loop(_read_count(code, count, heap_fields.MAX_ITEMS), push_subset)
    return code.call("make_set", first, 0)


def shuffle_positions(code: Emitter, size: int, visit: Callable[[Operand], None]) -> None:
    """Visits the numbers below `size` in random order, until the code has stopped."""

    def step(index: Operand) -> Operand:
        visit(code.call("continue_shuffle", first, code.compute(f"sub i64 {size}, {index}")))
        return code.check("has_stopped")

    # The positions that remain are on the stack from `first` on, and are popped at the end.
    first = code.call("begin_shuffle", size)
    code.loop(size, step)
    code.store(code.word(heap_fields.STACK), first)


def shuffle_elements(code: Emitter, term: Term, visit: Callable[[Operand], Operand]) -> None:
    """Visits the elements of a set in random order, until the result of `visit` is true.

    The order is that of the evaluator's `RandomActions`. A small set is shuffled. From a large one,
    as many elements are drawn as it has, and only then is it listed, so that none is missed.
    """
    population = _evaluate_population(code, term)
    size = population.size
    is_small = code.compare("sle", size, MAX_SHUFFLED)
    # The loop has `draws` rounds that draw an element, and then `size` rounds that take a listed
    # one.
    draws = code.select(is_small, 0, size)
    listed = code.cell(0)

    def take_listed(index: Operand) -> Operand:
        with code.when(code.compare("eq", index, draws)):
            code.store(listed, population.build())
        position = code.choose(
            is_small,
            lambda: code.call("continue_shuffle", first, code.compute(f"sub i64 {size}, {index}")),
            lambda: code.compute(f"sub i64 {index}, {draws}"),
        )
        return _get_item(code, code.load(listed), position)

    def step(index: Operand) -> Operand:
        is_drawn = code.compare("slt", index, draws)
        return visit(code.choose(is_drawn, population.draw, partial(take_listed, index)))

    first = code.call("begin_shuffle", code.select(is_small, size, 0))
    code.loop(code.compute(f"add i64 {draws}, {size}"), step)
    code.store(code.word(heap_fields.STACK), first)


VALUES: dict[Kind | str, Rule] = {
    "TLC!RandomElement": lambda code, term: _evaluate_population(code, term.operands[0]).draw(),
    "Randomization!RandomSubset": _random_subset,
    "Randomization!RandomSetOfSubsets": _random_subsets,
}
