r"""Compiles TLA+'s `\in` and `\subseteq` to machine code, without listing large sets.

A *lazy* set is one that is not listed, because it is infinite or large, such as
`[Node -> SUBSET Nat]`. To test whether f is in it, the code compares the domain of f with `Node`,
and tests each element of each value for being a natural number. `_FORMS` has one such rule for
each way to build a set, and the rules recurse by making smaller `\in` terms.

The rules may use the element several times, so it is a *path*: a term that is cheap to read again,
such as `log[i]`. Any other element is first bound to a name.

Invariant: the code evaluates everything in which TLC could find an error, even where the answer
does not depend on it. Otherwise an erroneous spec would pass.

The rules write LLVM IR through `code` (emitter.py), and return the operand with the condition.
`code.check` calls a precompiled test on the ids of interned values. On an error, the code raises a
*doubt*, which leaves the term to the reference evaluator in Python.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla.analysis import (
    DEFINED_SETS,
    INTERVAL,
    is_constant,
    operator_of,
)
from spectrace.core.engines.native.tla.emitter import Emitter, Rule
from spectrace.core.engines.native.tla.expressions import keys_of, list_set
from spectrace.core.engines.native.tla.writer import Code, Operand
from spectrace.core.tla.semantics.terms import Kind, Term, make

Form = Callable[[Emitter, Term, Term], Operand]
"""Tests whether a path is in a set of one form."""


def _test_in(code: Emitter, term: Term) -> Operand:
    element, elements = term.operands
    if operator_of(elements) == INTERVAL:
        value = code.value(element)
        return code.check("is_between", value, *map(code.value, elements.operands))
    # A constant `{a, b}` is built only once, so it takes the next case.
    if elements.kind is Kind.SET and elements.free and not term.has_effects:
        return _test_listed(code, code.value(element), elements)
    if not code.analysis.is_lazy(elements):
        value = code.value(element)
        return code.check("contains", code.value(elements), value)
    value = code.value(element)  # also if the form does not need it, since it may fail
    _evaluate_parts(code, elements)
    if code.analysis.is_path(element):
        return _FORMS[operator_of(elements)](code, element, elements)
    name = code.units.name_for(elements)  # a bound name that only tests for this set use
    with code.bind({name: value}):
        return code.test(make(Kind.IN, name, elements))


def _test_subseteq(code: Emitter, term: Term) -> Operand:
    left, right = term.operands
    if code.analysis.is_lazy(right) or operator_of(right) == INTERVAL:
        _evaluate_parts(code, right)
        return _test_items(code, *list_set(code, left), right)
    return code.check("is_subset", code.value(left), code.value(right))


def _evaluate_parts(code: Emitter, elements: Term) -> None:
    """Evaluates what a lazy set is made of. That may fail, even if no test gets as far."""
    if elements.has_effects or (is_constant(elements) and code.units.encode_constant(elements)):
        return
    operator = operator_of(elements)
    parts = elements.operands
    if operator is Kind.SET:
        code.value(elements)  # its elements may not be comparable with each other
    elif operator == INTERVAL:
        for part in parts:
            code.value(part)
    elif not code.analysis.is_lazy(elements):
        list_set(code, elements)
    elif operator in DEFINED_SETS:
        _evaluate_parts(code, code.expand(elements))
    elif operator is Kind.IF:
        with code.when(code.test(parts[0])):
            _evaluate_parts(code, parts[1])
        with code.when(code.negate(code.test(parts[0]))):
            _evaluate_parts(code, parts[2])
    elif operator is Kind.UNION and parts[0].kind is Kind.MAP:
        indices, body = parts[0].operands
        code.each(parts[0].data, *list_set(code, indices), lambda _: _evaluate_parts(code, body))
    else:
        if operator is Kind.UNION:
            parts = parts[0].operands
        elif elements.kind in (Kind.FILTER, Kind.BUILTIN):  # the other operand is no set
            parts = parts[:1]
        for part in parts:
            _evaluate_parts(code, part)


def _member(code: Emitter, element: Term, elements: Term) -> Code:
    return partial(code.test, make(Kind.IN, element, elements))


def _test_items(code: Emitter, collection: Operand, size: Operand, elements: Term) -> Operand:
    """Are all items of a set or function in `elements`?"""
    name = code.units.name_for(elements)
    return code.for_all(name, collection, size, make(Kind.IN, name, elements))


def _test_listed(code: Emitter, value: Operand, elements: Term) -> Operand:
    """Tests membership in a written set `{a, b, c}` by comparisons, without building the set."""
    result: Operand = 0
    for element in elements.operands:
        is_equal = code.check("equal", value, code.value(element))
        result = code.compute(f"or i1 {result}, {is_equal}")
    return result


def _in_naturals(code: Emitter, element: Term, _: Term) -> Operand:
    return code.check("is_natural", code.value(element))


def _in_class(wanted: int) -> Form:
    return lambda code, element, _: code.check("has_class", code.value(element), wanted)


def _in_powerset(code: Emitter, element: Term, elements: Term) -> Operand:
    return _test_subseteq(code, make(Kind.SUBSETEQ, element, elements.operands[0]))


def _test_values(code: Emitter, function: Operand, elements: Term) -> Operand:
    return _test_items(code, function, code.call("count_values", function), elements)


def _in_function_set(code: Emitter, element: Term, elements: Term) -> Operand:
    keys, values = elements.operands
    function = code.value(element)
    has_domain = partial(code.check, "has_domain", function, code.value(keys))
    return code.all_of([has_domain, partial(_test_values, code, function, values)])


def _in_sequences(code: Emitter, element: Term, elements: Term) -> Operand:
    """Tests membership in `Seq(S)`, or in the set of the sequences up to a length."""
    sequence = code.value(element)
    tests: list[Code] = [partial(code.check, "is_any_sequence", sequence)]
    if len(elements.operands) == 2:
        length = make(Kind.BUILTIN, element, data="Sequences!Len")
        is_short = make(Kind.BUILTIN, length, elements.operands[1], data="Naturals!<=")
        tests.append(partial(code.test, is_short))
    return code.all_of([*tests, partial(_test_values, code, sequence, elements.operands[0])])


def _in_product(code: Emitter, element: Term, elements: Term) -> Operand:
    r"""Tests membership in `S \X T` or `[a : S, b : T]`, component by component in TLC's order."""
    keys = keys_of(elements)
    fields = sorted(
        zip(keys.operands, elements.operands, strict=True),
        key=lambda field: code.units.encode_constant(field[0]),
    )
    members = [_member(code, make(Kind.APPLY, element, key), part) for key, part in fields]
    value = code.value(element)
    if elements.kind is Kind.PRODUCT:
        has_domain = partial(code.check, "has_domain", value, code.value(keys))
        return code.all_of([partial(code.check, "is_any_sequence", value), has_domain, *members])
    # TLC tests each field before it looks at the name of the next. `common` is the number of
    # leading names that are right.
    common = code.call("count_common_fields", value, code.value(keys))
    tests: list[Code] = []
    for position, member in enumerate(members):
        tests += [partial(code.compare, "sgt", common, position), member]
    return code.all_of(tests)


def _in_union(code: Emitter, element: Term, elements: Term) -> Operand:
    r"""Tests membership in `S \cup T`, `UNION {S, T}` or `UNION {F(i) : i \in I}`."""
    family = elements.operands[0]
    if elements.kind is Kind.UNION and family.kind is Kind.MAP:
        if family.data in element.free:  # the quantifier below would capture that name
            return code.check("doubt")
        is_member = make(Kind.IN, element, family.operands[1])
        return code.test(make(Kind.EXISTS, family.operands[0], is_member, data=family.data))
    parts = elements.operands if elements.kind is Kind.CUP else family.operands
    # TLC looks into a listed set first, so `1 \in Nat \cup {"none"}` is an error.
    listed_first = sorted(parts, key=code.analysis.is_lazy)
    return code.any_of([_member(code, element, part) for part in listed_first])


def _in_intersection(code: Emitter, element: Term, elements: Term) -> Operand:
    return code.all_of([_member(code, element, part) for part in elements.operands])


def _in_difference(code: Emitter, element: Term, elements: Term) -> Operand:
    is_kept, is_removed = (_member(code, element, part) for part in elements.operands)
    return code.all_of([is_kept, lambda: code.negate(is_removed())])


def _in_filter(code: Emitter, element: Term, elements: Term) -> Operand:
    def passes() -> Operand:
        with code.bind({elements.data: code.value(element)}):
            return code.test(elements.operands[1])

    return code.all_of([_member(code, element, elements.operands[0]), passes])


def _in_if(code: Emitter, element: Term, elements: Term) -> Operand:
    condition, then, otherwise = elements.operands
    branches = _member(code, element, then), _member(code, element, otherwise)
    return code.choose(code.test(condition), *branches, kind="i1")


def _in_definition(code: Emitter, element: Term, elements: Term) -> Operand:
    """Tests membership in a set such as `Injection(S, T)` by its definition in TLA+."""
    return code.test(make(Kind.IN, element, code.expand(elements)))


_FORMS: dict[Kind | str, Form] = {
    **dict.fromkeys(DEFINED_SETS, _in_definition),
    "Naturals!Nat": _in_naturals,
    "Integers!Int": _in_class(h.NUMBER),
    "Sequences!Seq": _in_sequences,
    "SequencesExt!SeqOf": _in_sequences,
    "SequencesExt!BoundedSeq": _in_sequences,
    Kind.STRING_SET: _in_class(h.STRING),
    Kind.POWERSET: _in_powerset,
    Kind.FUNCTION_SET: _in_function_set,
    Kind.RECORD_SET: _in_product,
    Kind.PRODUCT: _in_product,
    Kind.CUP: _in_union,
    Kind.UNION: _in_union,
    Kind.CAP: _in_intersection,
    Kind.DIFFERENCE: _in_difference,
    Kind.FILTER: _in_filter,
    Kind.IF: _in_if,
}

TESTS: dict[Kind | str, Rule] = {Kind.IN: _test_in, Kind.SUBSETEQ: _test_subseteq}
