"""The operators of the TLA+ modules Bags and BagsExt, for the Python evaluator.

A bag is a function from its elements to their positive counts. `define` registers a function as an
operator (registry.py). As in TLC, it is an error if the elements of a bag cannot be compared with
each other, such as a number and a string.
"""

from __future__ import annotations

import itertools
from collections.abc import Iterable

from spectrace.core.tla.semantics.comparison import make_set, require_insertable
from spectrace.core.tla.semantics.context import Context
from spectrace.core.tla.semantics.library import standard
from spectrace.core.tla.semantics.library.registry import Operator, define
from spectrace.core.tla.semantics.operands import (
    as_finite_set,
    as_mapping,
    as_number,
    within_range,
    wrong_operand,
)
from spectrace.core.tla.semantics.values import LazySet, Value, boolean, is_function, make_function


def _counts(bag: Value) -> dict[Value, int]:
    counts = as_mapping(bag)
    for count in counts.values():
        as_number(count)
    return counts


def _positive_counts(bag: Value) -> dict[Value, int]:
    """The counts of a bag, which must be positive. As in TLC, only some operators insist."""
    counts = _counts(bag)
    if any(count <= 0 for count in counts.values()):
        raise wrong_operand("a bag", bag)
    return counts


def _count(bag: Value, element: Value) -> int:
    counts = as_mapping(bag)
    if element not in counts:
        require_insertable(element, frozenset(counts))
    return as_number(counts.get(element, 0))


def _total(pairs: Iterable[tuple[Value, int]]) -> Value:
    counts: dict[Value, int] = {}
    for element, count in pairs:
        counts[element] = within_range(counts.get(element, 0) + count)
    make_set(counts)  # the elements must be comparable
    return make_function(counts)


def _positive(counts: Iterable[tuple[Value, int]]) -> Value:
    return make_function({element: count for element, count in counts if count > 0})


define("Bags!EmptyBag")(lambda: ())
define("Bags!BagToSet")(lambda bag: frozenset(as_mapping(bag)))
define("Bags!SetToBag")(lambda elements: make_function(dict.fromkeys(as_finite_set(elements), 1)))
define("Bags!BagIn")(lambda element, bag: boolean(_count(bag, element) > 0))
define("Bags!CopiesIn")(lambda element, bag: _count(bag, element))
define("Bags!BagCardinality")(lambda bag: within_range(sum(_positive_counts(bag).values())))


@define("Bags!(+)")
def add_bags(left: Value, right: Value) -> Value:
    return _total([*_positive_counts(left).items(), *_positive_counts(right).items()])


@define("Bags!IsABag")
def is_bag(bag: Value) -> Value:
    if not is_function(bag):
        return boolean(False)
    return boolean(all(type(count) is int and count > 0 for count in as_mapping(bag).values()))


@define("Bags!(-)")
def subtract(left: Value, right: Value) -> Value:
    removed = _counts(right)
    if removed.keys() <= _counts(left).keys():  # so the elements are comparable
        return _positive((key, n - removed.get(key, 0)) for key, n in as_mapping(left).items())
    return _positive((key, count - _count(right, key)) for key, count in _counts(left).items())


@define("Bags!BagUnion")
def add_all(bags: Value) -> Value:
    return _total(pair for bag in as_finite_set(bags) for pair in _counts(bag).items())


@define("Bags!\\sqsubseteq")
def is_subbag(left: Value, right: Value) -> Value:
    return boolean(not subtract(left, right))


@define("Bags!SubBag")
def subbags(bag: Value) -> Value:
    counts = _counts(bag)
    choices = itertools.product(*[range(count + 1) for count in counts.values()])
    return LazySet.collect(_positive(zip(counts, choice, strict=True)) for choice in choices)


@define("Bags!BagOfAll")
def map_bag(context: Context, image: Operator, bag: Value) -> Value:
    counts = _counts(bag)
    return _total((image(key), counts[key]) for key in context.elements(frozenset(counts)))


@define("BagsExt!BagAdd", stored=(1,))
def add(bag: Value, element: Value) -> Value:
    return make_function(as_mapping(bag) | {element: within_range(_count(bag, element) + 1)})


@define("BagsExt!BagRemove")
def remove(bag: Value, element: Value) -> Value:
    counts = as_mapping(bag)
    if as_number(counts.get(element, 1)) == 1:
        return remove_all(bag, element)
    return make_function(counts | {element: counts[element] - 1})


@define("BagsExt!BagRemoveAll")
def remove_all(bag: Value, element: Value) -> Value:
    _count(bag, element)  # it must be comparable with the others
    return make_function({key: count for key, count in as_mapping(bag).items() if key != element})


def _copies(context: Context, bag: Value) -> Iterable[tuple[Value, int]]:
    counts = _positive_counts(bag)
    for element in context.elements(frozenset(counts)):
        context.spend(counts[element])
        yield element, counts[element]


@define("BagsExt!FoldBag")
def fold(context: Context, combine: Operator, base: Value, bag: Value) -> Value:
    result = base
    for element, count in _copies(context, bag):
        for _ in range(count):
            result = combine(result, element)
    return result


@define("BagsExt!MapThenFoldBag")
def map_then_fold(
    context: Context, combine: Operator, base: Value, image: Operator, _: Operator, bag: Value
) -> Value:
    """Folds the copies of each element from `base`, and then folds those results."""
    result = base
    for element, count in reversed(list(_copies(context, bag))):
        copies = base
        for _copy in range(count):
            copies = combine(copies, image(element))
        result = combine(copies, result)
    return result


define("BagsExt!SumBag")(lambda context, bag: fold(context, standard.add, 0, bag))
define("BagsExt!ProductBag")(lambda context, bag: fold(context, standard.multiply, 1, bag))
