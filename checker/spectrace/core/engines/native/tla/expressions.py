r"""Writes the machine code for the operators of TLA+ itself: logic, binders, sets and functions.

A rule writes the LLVM IR for one kind of term through an `Emitter`, and returns the operand that
has the result (writer.py). The rules in TESTS give a condition, and those in VALUES the id of an
interned value. Most only call a kernel, a precompiled function in ../kernels/heap/, with the ids
of their operands: `S \cap T` calls `intersection`. A collection is built by pushing its items on
a stack, and interning them.

A binder, such as a quantifier, has its bound name as `data`, and the operands (set, formula).
`code.divide` gives its code for each part of a set that is stored in parts (flat_parts.py), and
usually nothing. `code.known` maps terms to the operands that already have their values.

The special cases avoid interning values that are needed only for a moment. `S \cup {x}` inserts x
without making `{x}`, `<<a, b>> = <<c, d>>` compares the parts, and nested EXCEPTs intern only the
last function. They still evaluate every operand in which TLC could find an error. For an error,
such as a CHOOSE without a witness, the code calls `doubt`, and the reference evaluator takes over.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from ctypes import addressof
from functools import partial

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla import selecting
from spectrace.core.engines.native.tla.analysis import (
    are_parallel_tuples,
    find_written_part,
    list_updates,
)
from spectrace.core.engines.native.tla.emitter import Emitter, Rule
from spectrace.core.engines.native.tla.units import LISTING, Mode
from spectrace.core.engines.native.tla.writer import Code, Operand
from spectrace.core.tla.semantics.builtins import FUNCTIONS_FROM
from spectrace.core.tla.semantics.terms import Kind, Term, make, number, string, with_operands

NOTED = 1 << 20  # elements, from which the user is told that a set is built
_ATOMS = frozenset({Kind.BOOLEAN, Kind.STRING, Kind.MODEL_VALUE})


def strict(kernel: str) -> Rule:
    """The rule that calls a kernel with the values of all operands."""
    return lambda code, term: code.call(kernel, *map(code.value, term.operands))


def strict_test(kernel: str) -> Rule:
    return lambda code, term: code.check(kernel, *map(code.value, term.operands))


def noting_size(rule: Rule) -> Rule:
    """Extends the rule for a set, so that the user is told if it is large.

    That happens before it is built, except for some products and selections.
    """

    def evaluate(code: Emitter, term: Term) -> Operand:
        size = selecting.guess_size(term, True)
        if size > h.MAX_ITEMS:
            return code.call("doubt")
        is_unknown = math.isnan(size) and term.kind is not Kind.UNION
        if (
            term.has_effects
            or selecting.guess_size(term) < NOTED
            or not (is_unknown or size >= NOTED)
        ):
            return rule(code, term)
        note = code.units.get(Mode.REFERENCE, make(Kind.ACTION, term, data=LISTING))
        if not is_unknown:
            code.recall(note)
            return rule(code, term)
        if term.kind in (Kind.POWERSET, Kind.FUNCTION_SET):
            exponent, *others = map(code.count_elements, term.operands)
            count = _multiply(code, exponent, lambda _: others[0] if others else 2, 2 * h.MAX_ITEMS)
        else:
            count = code.call("count_elements", elements := rule(code, term))
        # A larger set is left to the reference evaluator, which may not have to list it.
        excess = code.compute(f"sub i64 {count}, {NOTED}")
        with code.when(code.compare("ule", excess, h.MAX_ITEMS - NOTED)):
            code.recall(note)
        return rule(code, term) if term.kind in (Kind.POWERSET, Kind.FUNCTION_SET) else elements

    return evaluate


# logic


def _test_not(code: Emitter, term: Term) -> Operand:
    return code.negate(code.test(term.operands[0]))


def _test_and(code: Emitter, term: Term) -> Operand:
    return code.all_of([partial(code.test, operand) for operand in term.operands])


def _test_or(code: Emitter, term: Term) -> Operand:
    return code.any_of([partial(code.test, operand) for operand in term.operands])


def _test_equivalent(code: Emitter, term: Term) -> Operand:
    left, right = map(code.test, term.operands)
    return code.compute(f"icmp eq i1 {left}, {right}")


def _test_equal(code: Emitter, term: Term) -> Operand:
    left, right = term.operands
    if are_parallel_tuples(left, right):
        return code.all_of(_compare_parts(code, left, right))
    # The special kernels take the empty value or the atom as their second operand.
    if _choose_equality(left) != "equal":
        left, right = right, left
    is_equal = code.compare_later(left, right, _choose_equality(right))()
    if code.units.lost_updates.find_flag(term) is not None:
        code.choose(is_equal, lambda: 0, partial(_note_lost_update, code, term, 0))
    return is_equal


def _note_lost_update(code: Emitter, term: Term, result: Operand) -> Operand:
    """Raises the flag of a term, and returns `result`. After a bail-out, operands may be wrong."""
    if (flag := code.units.lost_updates.find_flag(term)) is not None:
        pointer = f"inttoptr (i64 {addressof(flag)} to ptr)"
        state = code.compute(f"or i64 {code.load(pointer)}, {code.load(code.word(h.STATUS))}")
        with code.when(code.compare("eq", state, 0)):
            code.store(pointer, 1)
    return result


def _choose_equality(term: Term) -> str:
    """The kernel that compares a value with this term."""
    if term.kind in (Kind.SET, Kind.TUPLE) and not term.operands:
        return "equal_empty"
    return "equal_atom" if term.kind in _ATOMS else "equal"


def _compare_parts(code: Emitter, left: Term, right: Term) -> list[Code]:
    """Evaluates all parts of written tuples, since any may fail, and returns the tests to write."""
    if not are_parallel_tuples(left, right):
        return [code.compare_later(left, right)]
    pairs = zip(left.operands, right.operands, strict=True)
    return [test for parts in pairs for test in _compare_parts(code, *parts)]


def _evaluate_if(code: Emitter, term: Term) -> Operand:
    condition, then, otherwise = term.operands
    branches = partial(code.value, then), partial(code.value, otherwise)
    return code.choose(code.test(condition), *branches)


# binders


def list_set(code: Emitter, term: Term) -> tuple[Operand, Operand]:
    """The id of a set, and its size."""
    elements = code.value(term)
    return elements, code.call("count_elements", elements)


def _test_forall(code: Emitter, term: Term) -> Operand:
    if faster := code.units.selector.rewrite(term):
        return code.test(faster)
    if tests := code.divide(term, code.test):
        return code.all_of(tests)
    return code.for_all(term.data, *code.list_candidates(term), term.operands[1])


def _find_witness(code: Emitter, term: Term) -> tuple[Operand, Operand, Operand]:
    """The set of a binder, the position of its first witness, and whether there is one."""
    elements, size = code.list_candidates(term)
    index = code.each(term.data, elements, size, lambda _: code.test(term.operands[1]))
    return elements, index, code.compare("slt", index, size)


def _list_factors(code: Emitter, term: Term, key: Term, choices: Term) -> Operand:
    """For a binder over `[S -> T]`, emits the function from each key to the values that pass."""
    functions = term.operands[0]
    keys, size = list_set(code, functions.operands[0])
    with code.when(code.compare("eq", size, 0)):  # T is not needed, but may fail
        code.probe(functions)
    return code.map_items(key, keys, size, choices, "make_function", keys)


def _find_function(code: Emitter, term: Term, factors: Operand) -> Operand:
    """Emits the first witness among the functions whose values are in `factors`, or 0.

    They are built one at a time, in TLC's order: the digits of their index choose the values.
    """
    count = code.call("count_values", factors)
    witness = code.cell(0)

    def visit(index: Operand) -> Operand:
        rest, first = code.cell(index), code.mark()
        code.call("push_values", factors)

        def choose_value(step: Operand) -> None:
            position = code.compute(f"sub i64 {code.compute(f'sub i64 {count}, 1')}, {step}")
            choices = code.call("item", factors, position)
            size, digits = code.call("count_elements", choices), code.load(rest)
            value = code.call("item", choices, code.compute(f"urem i64 {digits}, {size}"))
            code.call("set_pushed", first, position, value)
            code.store(rest, code.compute(f"udiv i64 {digits}, {size}"))

        code.loop(count, choose_value)
        function = code.call("make_function", first, code.call("domain", factors))
        # With digits left over, the index is beyond the last function.
        is_past = partial(code.compare, "ne", code.load(rest), 0)

        def is_witness() -> Operand:
            with code.bind({term.data: function}):
                condition = code.test(term.operands[1])
            code.store(witness, code.select(condition, function, 0))
            return condition

        return code.any_of([is_past, partial(code.check, "has_stopped"), is_witness])

    def is_empty(position: Operand) -> Operand:
        return code.compare(
            "eq", code.call("count_elements", code.call("item", factors, position)), 0
        )

    with code.when(code.compare("eq", code.loop(count, is_empty), count)):
        tried = code.loop(h.MAX_ITEMS, visit)
        with code.when(code.compare("eq", tried, h.MAX_ITEMS)):
            code.call("doubt")  # or the heap would fill up
    return code.load(witness)


def _multiply(
    code: Emitter, count: Operand, factor: Callable[[Operand], Operand], limit: int = 0
) -> Operand:
    """Emits the product of `count` sizes, or the limit if that is less. By default that is MANY."""
    limit = limit or selecting.MANY
    product = code.cell(1)

    def visit(index: Operand) -> None:
        larger = code.compute(f"mul i64 {code.load(product)}, {factor(index)}")
        is_less = code.compare("slt", larger, limit)
        code.store(product, code.select(is_less, larger, limit))

    code.loop(count, visit)
    return code.load(product)


def _select_functions(
    code: Emitter,
    term: Term,
    use_factors: Callable[[Operand], Operand],
    use_all: Callable[[Term], Operand],
) -> Operand:
    """Emits a binder over `[S -> T]` with a condition on each entry, in the way that is faster.

    Building a function takes longer than testing one of a cached set. So `use_all` gets an equal
    binder if the set is small, and the condition leaves much of it. Only the run can tell.
    """
    selector = code.units.selector
    pointwise = selector.find_pointwise(term)
    assert pointwise
    list_factors = partial(_list_factors, code, term, *pointwise)
    if selector.find_pointwise(pointwise[1]) or selector.rewrite(pointwise[1]):
        return use_factors(list_factors())  # not even T is listed
    keys, count = list_set(code, term.operands[0].operands[0])
    # Without keys, T need not be finite.
    has_keys = code.compare("ne", count, 0)
    values = code.choose(has_keys, partial(code.value, term.operands[0].operands[1]), lambda: keys)
    size = code.call("count_elements", values)
    total = _multiply(code, count, lambda _: size)

    def keep_if_faster() -> Operand:
        factors = list_factors()
        left = _multiply(
            code, count, lambda at: code.call("count_elements", code.call("item", factors, at))
        )
        work = code.compute(f"mul i64 {left}, {selecting.BUILDING_COST}")
        is_large = partial(code.compare, "sge", total, selecting.MANY)
        pays = code.any_of([is_large, partial(code.compare, "slt", work, total)])
        return code.select(pays, factors, 0)

    def list_all() -> Operand:
        # As a constant, the set would be listed while compiling, however large it is.
        names = [code.units.name_for((Kind.FUNCTION_SET, term, position)) for position in (0, 1)]
        with code.bind(dict(zip(names, (keys, values), strict=True))):
            return use_all(with_operands(term, (make(Kind.FUNCTION_SET, *names), term.operands[1])))

    is_tiny = code.all_of([lambda: has_keys, partial(code.compare, "slt", total, selecting.FEW)])
    factors = code.choose(is_tiny, lambda: 0, keep_if_faster)
    return code.choose(code.compare("ne", factors, 0), partial(use_factors, factors), list_all)


def _test_exists(code: Emitter, term: Term) -> Operand:
    if code.units.selector.find_pointwise(term):
        found = _select_functions(
            code,
            term,
            partial(_find_function, code, term),
            lambda plain: code.select(_find_witness(code, plain)[2], 1, 0),
        )
        return code.compare("ne", found, 0)
    if faster := code.units.selector.rewrite(term):
        return code.test(faster)
    tests = code.divide(term, code.test)
    return code.any_of(tests) if tests else _find_witness(code, term)[2]


def _evaluate_choose(code: Emitter, term: Term) -> Operand:
    def use_factors(factors: Operand) -> Operand:
        found = _find_function(code, term, factors)
        return code.choose(code.compare("ne", found, 0), lambda: found, partial(code.call, "doubt"))

    if code.units.selector.find_pointwise(term):
        return _select_functions(code, term, use_factors, partial(_choose_from_all, code))
    faster = code.units.selector.rewrite(term)
    return code.value(faster) if faster else _choose_from_all(code, term)


def _choose_from_all(code: Emitter, term: Term) -> Operand:
    elements, index, is_found = _find_witness(code, term)
    witness = partial(code.call, "item", elements, index)
    return code.choose(is_found, witness, partial(code.call, "doubt"))


def push_matches(
    code: Emitter, name: Term, collection: Operand, size: Operand, formula: Term
) -> Operand:
    """Pushes the items that satisfy a formula, and returns the address of the first."""

    def visit(_: Operand) -> None:
        with code.when(code.test(formula)):
            code.call("push", code.value(name))

    first = code.mark()
    code.each(name, collection, size, visit)
    return first


def _build_functions(code: Emitter, factors: Operand) -> Operand:
    first = code.mark()
    code.call("push_values", factors)
    return code.call("product", first, code.call("domain", factors))


def _evaluate_filter(code: Emitter, term: Term) -> Operand:
    if parts := code.divide(term, code.value):
        return code.build("join_pushed", [part() for part in parts], len(parts))

    def keep_matches(elements: Operand, size: Operand) -> Operand:
        first = push_matches(code, term.data, elements, size, term.operands[1])
        return code.make_subset(first, elements)

    def use_factors(factors: Operand) -> Operand:
        elements = _build_functions(code, factors)
        return keep_matches(elements, code.call("count_elements", elements))

    def use_all(plain: Term) -> Operand:
        return keep_matches(*code.list_candidates(plain))

    if code.units.selector.find_pointwise(term):
        return _select_functions(code, term, use_factors, use_all)
    faster = code.units.selector.rewrite(term)
    return code.value(faster) if faster else use_all(term)


def _evaluate_map(code: Emitter, term: Term) -> Operand:
    elements, image = term.operands
    return code.map_items(term.data, *code.list_items(elements), image, "make_set", 0)


def _evaluate_function(code: Emitter, term: Term) -> Operand:
    keys, size = list_set(code, term.operands[0])
    return code.map_items(term.data, keys, size, term.operands[1], "make_function", keys)


def evaluate_call(code: Emitter, term: Term, mode: Mode = Mode.VALUE) -> Operand:
    """The rule for a call of a recursive operator, whose body is a unit: a function of its own."""
    function = term.data
    code.units.recursive_bodies.add(function.body)
    arguments = [code.value(operand) for operand in term.operands]
    with code.bind(dict(zip(function.parameters, arguments, strict=True))):
        return code.recall(code.units.get(mode, function.body))


# sets


def _evaluate_set(code: Emitter, term: Term) -> Operand:
    return code.build("make_set", list(map(code.value, term.operands)), 0)


def _only_element(term: Term) -> Term | None:
    is_singleton = term.kind is Kind.SET and len(term.operands) == 1
    return term.operands[0] if is_singleton else None


def _evaluate_cup(code: Emitter, term: Term) -> Operand:
    for elements, other in (term.operands, term.operands[::-1]):
        if element := _only_element(other):
            return code.call("insert", code.value(elements), code.value(element))
    return strict("union")(code, term)


def _evaluate_difference(code: Emitter, term: Term) -> Operand:
    if element := _only_element(term.operands[1]):
        return code.call("remove", code.value(term.operands[0]), code.value(element))
    return strict("difference")(code, term)


def keys_of(term: Term) -> Term:
    """The domain of a TUPLE or RECORD, or of the elements of a PRODUCT or RECORD_SET."""
    if term.kind in (Kind.RECORD, Kind.RECORD_SET):
        return make(Kind.SET, *map(string, term.data))
    return make(Kind.SET, *[number(index + 1) for index in range(len(term.operands))])


def _list_fields(code: Emitter, term: Term) -> tuple[list[Operand], Operand]:
    """Evaluates the operands. Returns them in the order of their keys, and the set of the keys."""
    keys = keys_of(term)
    # the ids of strings, and those of positive numbers, are in their order
    ranks = map(code.units.encode_constant, keys.operands)
    values = dict(zip(ranks, map(code.value, term.operands), strict=True))
    return [values[rank] for rank in sorted(values)], code.value(keys)


def _evaluate_product(code: Emitter, term: Term) -> Operand:
    r"""The rule for `S \X T` and `[a : S, b : T]`, where all their elements are needed."""
    factors, keys = _list_fields(code, term)
    return code.call("product", code.push_all(factors), keys)


# functions


def _evaluate_record(code: Emitter, term: Term) -> Operand:
    if term.kind is Kind.TUPLE and len(term.operands) == 2:
        return strict("pair")(code, term)
    return code.build("make_function", *_list_fields(code, term))


def _evaluate_domain(code: Emitter, term: Term) -> Operand:
    """The domain of a function. A loop over it finds the function's values by their position."""
    (function,) = term.operands
    values = code.value(function)
    domain = code.call("domain", values)
    # Only a register identifies this function's domain. A constant id may be that of another set.
    if not function.has_effects and isinstance(domain, str):
        code.domains[domain] = function, values
    return domain


def _evaluate_apply(code: Emitter, term: Term) -> Operand:
    """The rule for `f[k]`. For `<<a, b>>[2]` it gives b without building the tuple."""
    part = find_written_part(term)
    if part is None:
        return strict("apply")(code, term)
    for operand in term.operands[0].operands:  # any may fail
        if operand is not part:
            code.probe(operand)
    return code.value(part)


def _evaluate_updates(code: Emitter, term: Term) -> Operand:
    """Emits nested EXCEPT terms, without interning the functions in between.

    For a key outside the domain, `locate` gives a negative position, which `set_pushed` ignores.
    """
    original, updates = list_updates(term)
    function = code.value(original)
    changes = []
    for update in updates:
        _, key, value = update.operands
        position = code.call("locate", function, code.value(key))
        is_inside = code.compare("sge", position, 0)
        miss = partial(_note_lost_update, code, update, 0)
        changes.append((position, code.choose(is_inside, partial(code.value, value), miss)))
    first = code.mark()
    code.call("push_values", function)
    for change in changes:
        code.call("set_pushed", first, *change)
    return code.call("make_function", first, code.call("domain", function))


def _evaluate_except(code: Emitter, term: Term) -> Operand:
    """The rule for `[f EXCEPT ![k] = v]`. Outside the domain it is f, and v is not evaluated.

    The position of k is found once, and also serves to read the old entry `@`.
    """
    earlier = term.operands[0]
    # An inner EXCEPT is built by itself if it is at hand anyway, or if `@` may read it.
    is_needed = earlier in code.known or make(Kind.APPLY, *term.operands[:2]) in code.units.uses
    if earlier.kind is Kind.EXCEPT and not is_needed:
        return _evaluate_updates(code, term)
    function, key = map(code.value, term.operands[:2])
    position = code.call("locate", function, key)

    def replace() -> Operand:
        old = make(Kind.APPLY, *term.operands[:2])
        if code.units.uses[old] and not old.has_effects:
            code.known[old] = code.call("item", function, position)
        return code.call("replace", function, position, code.value(term.operands[2]))

    miss = partial(_note_lost_update, code, term, function)
    return code.choose(code.compare("sge", position, 0), replace, miss)


TESTS: dict[Kind | str, Rule] = {
    Kind.NOT: _test_not,
    Kind.AND: _test_and,
    Kind.OR: _test_or,
    Kind.EQUIVALENT: _test_equivalent,
    Kind.EQUAL: _test_equal,
    Kind.FORALL: _test_forall,
    Kind.EXISTS: _test_exists,
}

VALUES: dict[Kind | str, Rule] = {
    Kind.IF: _evaluate_if,
    Kind.FAIL: lambda code, _: code.call("doubt"),
    Kind.ACTION: lambda code, term: code.value(term.operands[0]),
    Kind.CHOOSE: _evaluate_choose,
    Kind.FILTER: _evaluate_filter,
    Kind.MAP: _evaluate_map,
    Kind.FUNCTION: _evaluate_function,
    Kind.CALL: evaluate_call,
    Kind.SET: _evaluate_set,
    Kind.CUP: _evaluate_cup,
    Kind.CAP: strict("intersection"),
    Kind.DIFFERENCE: _evaluate_difference,
    Kind.POWERSET: noting_size(strict("powerset")),
    Kind.UNION: noting_size(strict("flatten")),
    Kind.PRODUCT: noting_size(_evaluate_product),
    Kind.RECORD_SET: noting_size(_evaluate_product),
    Kind.FUNCTION_SET: noting_size(strict("function_set")),
    FUNCTIONS_FROM: noting_size(lambda code, x: _build_functions(code, code.value(x.operands[0]))),
    Kind.TUPLE: _evaluate_record,
    Kind.RECORD: _evaluate_record,
    Kind.APPLY: _evaluate_apply,
    Kind.DOMAIN: _evaluate_domain,
    Kind.EXCEPT: _evaluate_except,
}
