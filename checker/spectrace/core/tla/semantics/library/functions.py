"""The operators of the TLA+ community modules Folds, Functions and FiniteSetsExt.

`define` registers a function as an operator of the Python evaluator (registry.py). An `Operator`
argument is a Python function. `context.elements` lists a set in TLC's order, which decides the
result of a fold.
"""

from __future__ import annotations

import itertools

from spectrace.core.tla.semantics import sets
from spectrace.core.tla.semantics.builtins import (
    APPLY_OPERATOR,
    FUNCTIONS_FROM,
    SUBSETS_IN_ORDER,
    SUBSETS_WITH,
)
from spectrace.core.tla.semantics.comparison import equal, make_set
from spectrace.core.tla.semantics.context import Context
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.library.registry import Operator, define
from spectrace.core.tla.semantics.library.standard import add, multiply
from spectrace.core.tla.semantics.operands import (
    as_finite_set,
    as_mapping,
    as_number,
    as_truth,
    wrong_operand,
)
from spectrace.core.tla.semantics.operators import apply, domain
from spectrace.core.tla.semantics.values import LazySet, Value, boolean, make_function

define(APPLY_OPERATOR)(lambda operator, *arguments: operator(*arguments))


@define("Folds!MapThenFoldSet")
def map_then_fold(
    context: Context,
    combine: Operator,
    base: Value,
    image: Operator,
    choose: Operator,
    collection: Value,
) -> Value:
    """Folds the images of a set's elements. The element that is chosen first is combined last."""
    remaining = as_finite_set(collection)
    images = []
    while remaining:
        context.spend(len(remaining))
        element = choose(remaining)
        if element not in remaining:
            raise wrong_operand("an element of the set from which it was chosen", element)
        images.append(image(element))
        remaining -= {element}
    result = base
    for item in reversed(images):
        result = combine(item, result)
    return result


# Functions


@define("Functions!Range")
def function_range(function: Value) -> frozenset[Value]:
    return make_set(function if type(function) is tuple else as_mapping(function).values())


@define("Functions!Restrict")
def restrict(context: Context, function: Value, keys: Value) -> Value:
    return make_function({key: apply(function, key) for key in context.elements(keys)})


@define("Functions!RestrictDomain")
def restrict_domain(context: Context, function: Value, test: Operator) -> Value:
    keys = context.elements(domain(function))
    return make_function({key: apply(function, key) for key in keys if as_truth(test(key))})


@define("Functions!RestrictValues")
def restrict_values(context: Context, function: Value, test: Operator) -> Value:
    return restrict_domain(context, function, lambda key: test(apply(function, key)))


@define("Functions!IsRestriction")
def is_restriction(context: Context, narrow: Value, wide: Value) -> Value:
    keys = domain(narrow)
    return boolean(
        sets.is_subset(keys, domain(wide))
        and all(equal(apply(narrow, key), apply(wide, key)) for key in context.elements(keys))
    )


@define("Functions!Pointwise")
def pointwise(context: Context, left: Value, right: Value, combine: Operator) -> Value:
    keys = context.elements(domain(left))
    return make_function({key: combine(apply(left, key), apply(right, key)) for key in keys})


@define("Functions!Inverse")
def inverse(context: Context, function: Value, sources: Value, targets: Value) -> Value:
    """Maps each target to its least preimage, or to the least source if it is not in the range."""
    values = function_range(function)
    preimages = {}
    for target in context.elements(targets):
        for source in context.elements(sources):
            if not sets.member(target, values) or equal(apply(function, source), target):
                preimages[target] = source
                break
        else:
            raise wrong_operand("a value that has a preimage", target)
    return make_function(preimages)


@define("Functions!AntiFunction")
def invert(function: Value) -> Value:
    if not is_injective(function):
        raise wrong_operand("an injective function", function)
    return make_function({value: key for key, value in as_mapping(function).items()})


@define("Functions!IsInjective")
def is_injective(function: Value) -> Value:
    return boolean(len(function_range(function)) == len(as_mapping(function)))


@define("Functions!Injection")
def injections(sources: Value, targets: Value) -> Value:
    return sets.Filter(sets.FunctionSet(sources, targets), lambda f: bool(is_injective(f)))


@define("Functions!Surjection")
def surjections(sources: Value, targets: Value) -> Value:
    return sets.Filter(sets.FunctionSet(sources, targets), lambda f: function_range(f) == targets)


@define("Functions!Bijection")
def bijections(sources: Value, targets: Value) -> Value:
    return sets.Filter(injections(sources, targets), lambda f: function_range(f) == targets)


@define("Functions!ExistsInjection")
def has_injection(sources: Value, targets: Value) -> Value:
    return boolean(sets.cardinality(sources) <= sets.cardinality(targets))


@define("Functions!ExistsSurjection")
def has_surjection(sources: Value, targets: Value) -> Value:
    source_count = sets.cardinality(sources)
    return boolean(min(source_count, 1) <= sets.cardinality(targets) <= source_count)


@define("Functions!ExistsBijection")
def has_bijection(sources: Value, targets: Value) -> Value:
    return boolean(sets.cardinality(sources) == sets.cardinality(targets))


@define("Functions!FoldFunctionOnSet")
def fold_function_on(
    context: Context, combine: Operator, base: Value, function: Value, keys: Value
) -> Value:
    return fold_set(context, lambda key, result: combine(apply(function, key), result), base, keys)


@define("Functions!FoldFunction")
def fold_function(context: Context, combine: Operator, base: Value, function: Value) -> Value:
    return fold_function_on(context, combine, base, function, domain(function))


define("Functions!SumFunction")(lambda context, f: fold_function(context, add, 0, f))
define("Functions!SumFunctionOnSet")(
    lambda context, f, keys: fold_function_on(context, add, 0, f, keys)
)


# FiniteSetsExt


@define("FiniteSetsExt!FoldSet")
def fold_set(context: Context, combine: Operator, base: Value, collection: Value) -> Value:
    result = base
    for element in context.elements(collection):
        result = combine(element, result)
    return result


define("FiniteSetsExt!SumSet")(lambda context, items: fold_set(context, add, 0, items))
define("FiniteSetsExt!ProductSet")(lambda context, items: fold_set(context, multiply, 1, items))
define("FiniteSetsExt!FlattenSet")(lambda family: sets.union(list(as_finite_set(family))))
define("FiniteSetsExt!Max")(lambda numbers: max(_numbers(numbers, "Max")))
define("FiniteSetsExt!Min")(lambda numbers: min(_numbers(numbers, "Min")))


def _numbers(collection: Value, operator: str) -> list[int]:
    numbers = [as_number(element) for element in as_finite_set(collection)]
    if not numbers:
        raise EvaluationError(f"{operator} of the empty set", "test `S # {}` first")
    return numbers


@define("FiniteSetsExt!ReduceSet")
def reduce_set(context: Context, combine: Operator, collection: Value, base: Value) -> Value:
    return fold_set(context, combine, base, collection)


@define("FiniteSetsExt!MapThenSumSet")
def sum_images(context: Context, image: Operator, collection: Value) -> Value:
    return fold_set(context, lambda element, total: add(image(element), total), 0, collection)


@define("FiniteSetsExt!SymDiff")
def symmetric_difference(left: Value, right: Value) -> Value:
    return sets.cup(sets.difference(left, right), sets.difference(right, left))


@define("FiniteSetsExt!Quantify")
def count_matches(context: Context, collection: Value, test: Operator) -> int:
    return sum([as_truth(test(element)) for element in context.elements(collection)])


@define("FiniteSetsExt!kSubset")
def subsets_of_size(size: Value, collection: Value) -> Value:
    if as_number(size) <= 0 and sets.is_infinite(collection):
        collection = frozenset()  # no element is needed
    if not sets.is_finite(collection):
        return sets.Filter(sets.PowerSet(collection), lambda x: sets.cardinality(x) == size)
    if size < 0 or size > len(as_finite_set(collection)):
        return frozenset()
    return LazySet.collect(map(frozenset, itertools.combinations(as_finite_set(collection), size)))


@define(SUBSETS_IN_ORDER)
def list_subsets_of_size(context: Context, size: Value, collection: Value) -> Value:
    """Lists a `kSubset` as TLC does, by greatest elements: {1, 2}, {1, 3}, {2, 3}, {1, 4}."""
    subsets = as_finite_set(subsets_of_size(size, collection))
    # Item 2 of a set's sort key has the keys of its elements, least first.
    return tuple(sorted(subsets, key=lambda subset: context.order.key(subset)[2][::-1]))


define(SUBSETS_WITH)(lambda size, optional, required: sets.Subsets(size, optional, required))


@define(FUNCTIONS_FROM)
def functions_from(context: Context, factors: Value) -> Value:
    if type(factors) is tuple:
        return sets.Product(factors)
    by_key = as_mapping(factors)
    keys = context.order.sort(frozenset(by_key))
    return sets.RecordSet(keys, [by_key[key] for key in keys])


@define("FiniteSetsExt!Choices")
def choices(family: Value) -> Value:
    results: set[frozenset[Value]] = {frozenset()}
    for options in as_finite_set(family):
        results = {chosen | {option} for chosen in results for option in as_finite_set(options)}
    return make_set(map(make_set, results))


@define("FiniteSetsExt!ChooseUnique")
def choose_unique(context: Context, collection: Value, test: Operator) -> Value:
    matches = [element for element in context.elements(collection) if as_truth(test(element))]
    if len(matches) != 1:
        raise EvaluationError(f"ChooseUnique needs one matching element, but has {len(matches)}")
    return matches[0]
