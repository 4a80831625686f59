"""The operators of the modules that come with TLC: TLC, TLCExt, Toolbox, Randomization, _Possible.

`define` registers a function as an operator of the Python evaluator (registry.py). Many of these
print, draw random values, or read the progress of the search, all through the evaluator's `Context`
(../context.py). A function gets it if its first parameter is called `context`. `stored` lists the
positions of the arguments that are kept or shown, so that a small set such as `SUBSET S` is listed
first. The `delayed` arguments arrive unevaluated, as functions without parameters.

A *register* is a global cell outside the state, which `TLCSet(key, value)` writes and `TLCGet(key)`
reads. Its key is a natural number or a string that starts with "s:". Other strings, such as "level"
or "stats", ask for facts about the run, and those with "-D" for properties of Java.
"""

from __future__ import annotations

import itertools
import math
import time
import zlib
from collections.abc import Callable

from spectrace.core.tla.semantics import sets
from spectrace.core.tla.semantics.builtins import GET_RECENT, REQUIRE_UNMOVED
from spectrace.core.tla.semantics.comparison import equal, make_set
from spectrace.core.tla.semantics.context import Context
from spectrace.core.tla.semantics.errors import (
    AssertionFailed,
    EvaluationError,
    OrderMatters,
    UnsupportedOperator,
)
from spectrace.core.tla.semantics.library.registry import Operator, define, refuse
from spectrace.core.tla.semantics.operands import (
    as_finite_set,
    as_mapping,
    as_number,
    as_sequence,
    as_string,
    as_truth,
    expand,
    within_range,
    wrong_operand,
)
from spectrace.core.tla.semantics.operators import apply
from spectrace.core.tla.semantics.printing import show
from spectrace.core.tla.semantics.values import (
    FALSE,
    MAX_INT,
    TRUE,
    Function,
    LazySet,
    ModelValue,
    State,
    Value,
    boolean,
    collect_names,
    make_function,
)

define("TLC!:>", stored=(0, 1))(lambda key, value: make_function({key: value}))
define("TLC!Any")(lambda: sets.ANY)
define("TLC!TLCEval", stored=(0,))(lambda value: value)
define("TLC!JavaTime")(lambda: int(time.time()) & MAX_INT)


@define("TLC!@@")
def merge(left: Value, right: Value) -> Value:
    entries = as_mapping(right) | as_mapping(left)
    make_set(entries)  # only for its error if two keys cannot be compared
    return make_function(entries)


@define("TLC!ToString")
def to_string(context: Context, value: Value) -> str:
    return context.note_string(show(value, context.order))


def _print(context: Context, *values: Value) -> None:
    options = context.options
    if options.print is not None and not options.quiet:
        options.print("  ".join(show(value, context.order) for value in values))


@define("TLC!Print", stored=(0,))
def print_and_return(context: Context, output: Value, value: Value) -> Value:
    _print(context, output, value)
    return value


@define("TLC!PrintT", stored=(0,))
def print_true(context: Context, output: Value) -> Value:
    _print(context, output)
    return TRUE


@define("TLC!Assert")
def assert_true(context: Context, condition: Value, message: Value) -> Value:
    if condition is not TRUE:
        shown = show(message, context.order)
        error = AssertionFailed(f"assertion failed: {shown}")
        error.shown = shown
        raise error
    return TRUE


@define("TLC!Permutations")
def permutations(collection: Value) -> Value:
    keys = list(as_finite_set(collection))
    images = itertools.permutations(keys)
    return LazySet.collect(make_function(dict(zip(keys, image, strict=True))) for image in images)


@define(REQUIRE_UNMOVED, stored=(0,))
def require_unmoved(value: Value, moved: Value, reason: str) -> Value:
    """Fails if a value contains one of the names that `--reduce` permutes."""
    if found := collect_names(value).intersection(moved):
        raise OrderMatters(found, reason)
    return TRUE


@define("TLC!SortSeq")
def sort_sequence(sequence: Value, precedes: Operator) -> Value:
    """Sorts by insertion from the right, which decides the result for ties and partial orders."""
    ordered: list[Value] = []
    for item in as_sequence(sequence):
        position = len(ordered)
        while position and as_truth(precedes(item, ordered[position - 1])):
            position -= 1
        ordered.insert(position, item)
    return tuple(ordered)


# Registers, and facts about the run


def _is_register(key: Value) -> bool:
    return (type(key) is int and key >= 0) or (type(key) is str and key.startswith("s:"))


@define("TLC!TLCSet", stored=(1,))
def set_register(context: Context, key: Value, value: Value) -> Value:
    if _is_register(key) or (type(key) is str and key.startswith("-D")):
        context.registers[key] = value
    elif key == "exit":
        context.exit_requested |= value is TRUE
    elif key != "pause":
        raise wrong_operand('the number of a register, or "exit"', key)
    return TRUE


# GET_RECENT is a `TLCGet` for which compiled code may use a value from a moment ago.
@define(GET_RECENT)
@define("TLC!TLCGet")
def get_register(context: Context, key: Value) -> Value:
    if key in context.registers:
        return context.registers[key]
    if _is_register(key):
        raise EvaluationError(
            f"the register {show(key)} has no value",
            f"set it first: `ASSUME TLCSet({show(key)}, ...)`",
        )
    if key == "level":
        return context.level
    if key in _FACTS:
        return _FACTS[key](context)
    if key in ("generated", "distinct", "queue", "diameter", "duration"):
        return _statistics(context)[key]
    if key == "-Dtlc2.tool.impl.Tool.cdot":
        return "true"  # specs that use `\cdot` assume that it is switched on
    if as_string(key).startswith("-D"):
        return key  # a property of the JVM that is not set
    known = ", ".join(["level", "diameter", "distinct", "generated", "queue", "duration", *_FACTS])
    raise EvaluationError(f"TLCGet does not know {show(key)}", f"it knows {known}")


def _statistics(context: Context) -> Function:
    """Returns the record of `TLCGet("stats")`. In mode "bfs" it lacks `traces` and `behavior`."""
    statistics = context.statistics
    record = Function(
        generated=min(statistics.generated, MAX_INT),
        distinct=min(statistics.distinct, MAX_INT),
        initial=statistics.initial,
        queue=statistics.queue,
        diameter=statistics.diameter,
        duration=int(time.monotonic() - statistics.started),
        worker=statistics.worker,
    )
    if statistics.mode != "bfs":
        record["traces"] = statistics.traces
        actions = make_function(statistics.count_actions())
        record["behavior"] = Function(id=statistics.traces, actions=actions)
    return record


def _configuration(context: Context) -> Function:
    """Returns the record of `TLCGet("config")`: defaults, overridden by the search's settings."""
    record = Function(
        mode=context.statistics.mode,
        deadlock=boolean(context.model.check_deadlock),
        worker=1,
        seed=str(context.options.seed),
        depth=-1,
        traces=-1,
        install="",
    )
    record.update(context.statistics.configuration)
    # As in TLC, strings are ordered by when they are first seen. This gives the field names their
    # places now; otherwise the first sort would see them in the order of their hashes.
    for field in record:
        context.order.rank(field)
    return record


def _specification(context: Context) -> Value:
    from spectrace.core.tla.semantics.library.specification import describe_specification

    return describe_specification(context)


def _all_registers(context: Context, kind: type) -> Value:
    """Returns the registers with keys of one type, each with its values in all workers."""
    keys = [key for key in context.registers if type(key) is kind and _is_register(key)]
    workers = [context.registers, *context.other_registers]
    return make_function({key: tuple(own[key] for own in workers if key in own) for key in keys})


# The keys of `TLCGet` whose values are records or functions.
_FACTS: dict[str, Callable[[Context], Value]] = {
    "stats": _statistics,
    "config": _configuration,
    "spec": _specification,
    "action": lambda context: Function(name=context.action or "Init"),
    # Specs compare these numbers with the release that introduced a feature, so they are the
    # greatest possible.
    "revision": lambda _: Function(
        timestamp=MAX_INT, count=MAX_INT, tag="spectrace", date="", calver=""
    ),
    "all": lambda context: _all_registers(context, int),
    "all:named": lambda context: _all_registers(context, str),
}


# TLCExt

define("TLCExt!TLCNoOp")(lambda value: value)
define("TLCExt!TLCCache", delayed=(1,))(lambda value, _: value)
define("TLCExt!TLCDefer", delayed=(0,))(lambda _: TRUE)
refuse("TLCExt!TLCEvalDefinition", "write the name of the definition, without the quotes")
refuse("Toolbox!_TETrace", "it has a value only in the trace explorer of the Toolbox")
refuse("Toolbox!_TEPosition", "it has a value only in the trace explorer of the Toolbox")


@define("TLCExt!PickSuccessor")
def pick_successor(condition: Value) -> Value:
    if not as_truth(condition):
        raise UnsupportedOperator(
            "PickSuccessor cannot ask which step to take", "`spectrace explore` lets you choose"
        )
    return TRUE


@define("TLCExt!AssertEq")
def assert_equal(context: Context, left: Value, right: Value) -> Value:
    if equal(left, right):
        return TRUE
    for output in ("Assertion failed", left, right):
        _print(context, output)
    return FALSE


@define("TLCExt!AssertError", delayed=(1,))
def assert_error(_: Value, expression: Callable[[], Value]) -> Value:
    """Is TRUE if the expression fails. Any error counts, because the messages differ from TLC's."""
    try:
        expression()
    except UnsupportedOperator:
        raise
    except EvaluationError:
        return TRUE
    return FALSE


@define("TLCExt!TLCGetOrDefault")
def get_or_default(context: Context, key: Value, default: Value) -> Value:
    return context.registers.get(key, default)


@define("TLCExt!TLCGetAndSet")
def get_and_set(
    context: Context, key: Value, combine: Operator, value: Value, default: Value
) -> Value:
    old = get_or_default(context, key, default)
    set_register(context, key, combine(old, value))
    return old


@define("TLCExt!TLCModelValue")
def make_model_value(context: Context, name: Value) -> Value:
    return ModelValue(context.note_string(as_string(name)))


@define("TLCExt!TLCFP")
def fingerprint(value: Value) -> int:
    return zlib.crc32(show(expand(value)).encode()) & MAX_INT


def _state_record(context: Context, state: State) -> Value:
    names = [variable.name for variable in context.model.variables]
    return make_function(dict(zip(names, state, strict=True)))


@define("TLCExt!Trace")
def trace(context: Context) -> Value:
    if context.behaviour is None:
        raise UnsupportedOperator("Trace has no value here: the states so far are not known")
    return tuple([_state_record(context, state) for state in context.behaviour()])


@define("TLCExt!CounterExample")
def counterexample(context: Context) -> Value:
    return context.counterexample


@define("TLCExt!ToTrace")
def to_trace(graph: Value) -> Value:
    """Returns the states of a `CounterExample` as a sequence.

    The field `state` of that record is a set of pairs <<position, state>>.
    """
    nodes = as_finite_set(apply(graph, "state"))
    return make_function({apply(node, 1): apply(node, 2) for node in nodes})


# Randomness. The results depend on the seed, and differ from TLC's.


@define("TLC!RandomElement")
def random_element(context: Context, collection: Value) -> Value:
    """Draws an element. Ranges and sets of subsets, functions, tuples or records are not listed."""
    if sets.cardinality(collection) == 0:
        raise EvaluationError("RandomElement of the empty set")
    if isinstance(collection, sets.Interval):
        return context.random.randint(collection.low, collection.high)
    if isinstance(collection, sets.PowerSet):
        return _random_part(context, collection.base, 0.5)
    if isinstance(collection, sets.FunctionSet):
        keys = context.elements(collection.domain)
        return make_function({key: random_element(context, collection.target) for key in keys})
    if isinstance(collection, sets.Product):
        items = tuple([random_element(context, factor) for factor in collection.factors])
        if isinstance(collection, sets.RecordSet):
            return Function(zip(collection.fields, items, strict=True))
        return items
    return context.random.choice(context.order.sort(as_finite_set(collection)))


def _random_part(context: Context, collection: Value, probability: float) -> Value:
    """Returns a subset that has each element with this probability."""
    elements = context.elements(collection)
    return frozenset([element for element in elements if context.random.random() < probability])


@define("Randomization!RandomSubset")
def random_subset(context: Context, count: Value, collection: Value) -> Value:
    size = sets.cardinality(collection)
    wanted = max(0, min(as_number(count), size))
    # A set that is much larger than the sample is not listed: single elements are drawn instead.
    if size <= 2 * wanted:
        return frozenset(context.random.sample(list(context.elements(collection)), wanted))
    chosen: set[Value] = set()
    while len(chosen) < wanted:
        chosen.add(random_element(context, collection))
    return frozenset(chosen)


@define("Randomization!RandomSetOfSubsets")
def random_subsets(context: Context, count: Value, mean_size: Value, collection: Value) -> Value:
    size = within_range(sets.cardinality(collection))
    if not 0 <= as_number(mean_size) <= size:
        raise wrong_operand(f"a mean size between 0 and {size}", mean_size)
    if as_number(count) < 0 or math.log2(max(count, 1)) > size:
        raise wrong_operand(f"a number of subsets between 0 and 2^{size}", count)
    probability = mean_size / max(size, 1)
    return frozenset([_random_part(context, collection, probability) for _ in range(count)])


@define("Randomization!TestRandomSetOfSubsets")
def sample_sizes(context: Context, count: Value, mean_size: Value, collection: Value) -> Value:
    return tuple([len(random_subsets(context, count, mean_size, collection)) for _ in range(5)])


# The module _Possible counts how often each predicate under `_POSSIBLE` in the .cfg file was true.
# The counts are a function from its name to a number, kept in a register that specs may read.

POSSIBLE_REGISTER = "s:_possible"


@define("_Possible!_Counts")
def get_counts(context: Context) -> Value:
    return context.registers.get(POSSIBLE_REGISTER, ())


@define("_Possible!_Track")
def track(context: Context, condition: Value, name: Value) -> Value:
    counts = dict(as_mapping(get_counts(context)))
    counts[name] = min(as_number(counts.get(name, 0)) + as_truth(condition), MAX_INT)
    return set_register(context, POSSIBLE_REGISTER, make_function(counts))


@define("_Possible!_CheckName")
def was_true(context: Context, name: Value) -> Value:
    return boolean(as_mapping(get_counts(context)).get(name, 0) != 0)


@define("_Possible!_PrintCounts")
def print_counts(context: Context) -> Value:
    return print_true(context, get_counts(context))
