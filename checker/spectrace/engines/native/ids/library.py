"""The code for the built-in operators that are used most. The reference evaluator has the rest."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from spectrace.core.untyped.terms import Kind, Term, make
from spectrace.engines.native.ids.emitter import Emitter, Rule
from spectrace.engines.native.ids.expressions import list_set, push_matches, strict, strict_test
from spectrace.engines.native.ids.heap import encode_number
from spectrace.engines.native.ids.writer import Operand

ZERO = encode_number(0)
ONE = encode_number(1)
TWO = encode_number(2)

Combine = Callable[[Operand, Operand], Operand]
"""Gives the next result of a fold, from an item and the result so far."""


def _list_sequence(code: Emitter, term: Term) -> tuple[Operand, Operand]:
    sequence = code.value(term)
    return sequence, code.call("count_entries", sequence)


def _list_values(code: Emitter, term: Term) -> tuple[Operand, Operand]:
    function = code.value(term)
    return function, code.call("count_values", function)


# numbers and sets


def _negate(code: Emitter, term: Term) -> Operand:
    return code.call("subtract", ZERO, code.value(term.operands[0]))


def _cardinality(code: Emitter, term: Term) -> Operand:
    elements = term.operands[0]
    if elements.kind is Kind.FILTER and code.units.uses[elements] == 1:
        return _count_matches(code, elements)
    return code.to_id(list_set(code, elements)[1])


def _quantify(code: Emitter, term: Term) -> Operand:
    elements, test = term.operands
    return _count_matches(code, make(Kind.FILTER, elements, test.operands[0], data=test.data[0]))


def _count_matches(code: Emitter, matches: Term) -> Operand:
    """The size of a FILTER."""
    total = code.cell(ZERO)

    def visit(_: str) -> None:
        step = code.select(code.test(matches.operands[1]), ONE - ZERO, 0)
        code.store(total, code.compute(f"add i64 {code.load(total)}, {step}"))

    code.each(matches.data, *code.list_candidates(matches), visit)
    return code.load(total)


def _extreme(is_greatest: bool) -> Rule:
    return lambda code, term: code.call("extreme", code.value(term.operands[0]), int(is_greatest))


# sequences


def _length(code: Emitter, term: Term) -> Operand:
    return code.to_id(_list_sequence(code, term.operands[0])[1])


def _head(code: Emitter, term: Term) -> Operand:
    return code.call("apply", _list_sequence(code, term.operands[0])[0], ONE)


def _last(code: Emitter, term: Term) -> Operand:
    sequence, length = _list_sequence(code, term.operands[0])
    return code.call("apply", sequence, code.to_id(length))


def _tail(code: Emitter, term: Term) -> Operand:
    sequence, length = _list_sequence(code, term.operands[0])
    tail = partial(code.call, "subsequence", sequence, TWO, code.to_id(length))
    return code.choose(code.compare("ne", length, 0), tail, partial(code.call, "doubt"))


def _front(code: Emitter, term: Term) -> Operand:
    sequence, length = _list_sequence(code, term.operands[0])
    return code.call("subsequence", sequence, ONE, code.call("subtract", code.to_id(length), ONE))


def _remove_at(code: Emitter, term: Term) -> Operand:
    sequence, length = _list_sequence(code, term.operands[0])
    index = code.value(term.operands[1])
    code.call("apply", sequence, index)
    before = code.call("subsequence", sequence, ONE, code.call("subtract", index, ONE))
    after = code.call("subsequence", sequence, code.call("add", index, ONE), code.to_id(length))
    return code.call("concatenate", before, after)


def _select_sequence(code: Emitter, term: Term) -> Operand:
    sequence, test = term.operands
    first = push_matches(code, test.data[0], *_list_sequence(code, sequence), test.operands[0])
    return code.call("make_sequence", first)


def _set_to_sequence(code: Emitter, term: Term) -> Operand:
    elements, size = list_set(code, term.operands[0])
    first = code.mark()

    def visit(index: str) -> None:
        code.call("push", code.call("item", elements, index))

    code.loop(size, visit)
    return code.call("make_sequence", first)


def _test_contains(code: Emitter, term: Term) -> Operand:
    sequence, length = _list_sequence(code, term.operands[0])
    value = code.value(term.operands[1])
    index = code.loop(
        length, lambda at: code.check("equal", code.call("item", sequence, at), value)
    )
    return code.compare("slt", index, length)


# folds


def _fold(
    code: Emitter, collection: Operand, size: Operand, base: Operand, combine: Combine
) -> Operand:
    result = code.cell(base)

    def visit(index: str) -> None:
        code.store(result, combine(code.call("item", collection, index), code.load(result)))

    code.loop(size, visit)
    return code.load(result)


def _apply_operator(code: Emitter, operator: Term, *arguments: Operand) -> Operand:
    with code.bind(dict(zip(operator.data, arguments, strict=True))):
        return code.value(operator.operands[0])


def _fold_set(code: Emitter, term: Term) -> Operand:
    operator, base, elements = term.operands
    combine = partial(_apply_operator, code, operator)
    return _fold(code, *list_set(code, elements), code.value(base), combine)


def _reduce_set(code: Emitter, term: Term) -> Operand:
    operator, elements, base = term.operands
    return _fold_set(code, make(Kind.BUILTIN, operator, base, elements, data=term.data))


def _fold_function(code: Emitter, term: Term) -> Operand:
    operator, base, function = term.operands
    combine = partial(_apply_operator, code, operator)
    return _fold(code, *_list_values(code, function), code.value(base), combine)


def _fold_function_on_set(code: Emitter, term: Term) -> Operand:
    operator, base, function, keys = term.operands
    values = _list_values(code, function)[0]

    def combine(key: Operand, result: Operand) -> Operand:
        return _apply_operator(code, operator, code.call("apply", values, key), result)

    return _fold(code, *list_set(code, keys), code.value(base), combine)


def _fold_left(code: Emitter, term: Term) -> Operand:
    operator, base, sequence = term.operands

    def combine(item: Operand, result: Operand) -> Operand:
        return _apply_operator(code, operator, result, item)

    return _fold(code, *_list_sequence(code, sequence), code.value(base), combine)


def _sum_set(code: Emitter, term: Term) -> Operand:
    return _fold(code, *list_set(code, term.operands[0]), ZERO, partial(code.call, "add"))


def _sum_function(code: Emitter, term: Term) -> Operand:
    return _fold(code, *_list_values(code, term.operands[0]), ZERO, partial(code.call, "add"))


TESTS: dict[Kind | str, Rule] = {
    "Naturals!<": strict_test("less"),
    "Naturals!<=": strict_test("at_most"),
    "SequencesExt!IsPrefix": strict_test("is_prefix"),
    "SequencesExt!Contains": _test_contains,
}

VALUES: dict[Kind | str, Rule] = {
    "Naturals!+": strict("add"),
    "Naturals!-": strict("subtract"),
    "Naturals!*": strict("multiply"),
    "Naturals!%": strict("modulo"),
    "Naturals!\\div": strict("divide"),
    "Naturals!..": strict("interval"),
    "Integers!-.": _negate,
    "FiniteSets!Cardinality": _cardinality,
    "Sequences!Len": _length,
    "Sequences!Head": _head,
    "Sequences!Tail": _tail,
    "Sequences!Append": strict("append"),
    "Sequences!\\o": strict("concatenate"),
    "Sequences!SubSeq": strict("subsequence"),
    "Sequences!SelectSeq": _select_sequence,
    "TLC!:>": strict("singleton"),
    "TLC!@@": strict("override"),
    "Bags!BagToSet": strict("domain"),
    "Functions!Range": strict("image"),
    "Functions!FoldFunction": _fold_function,
    "Functions!FoldFunctionOnSet": _fold_function_on_set,
    "Functions!SumFunction": _sum_function,
    "FiniteSetsExt!FoldSet": _fold_set,
    "FiniteSetsExt!ReduceSet": _reduce_set,
    "FiniteSetsExt!SumSet": _sum_set,
    "FiniteSetsExt!Quantify": _quantify,
    "FiniteSetsExt!FlattenSet": strict("flatten"),
    "FiniteSetsExt!Max": _extreme(is_greatest=True),
    "FiniteSetsExt!Min": _extreme(is_greatest=False),
    "SequencesExt!ToSet": strict("image"),
    "SequencesExt!SetToSeq": _set_to_sequence,
    "SequencesExt!Last": _last,
    "SequencesExt!Front": _front,
    "SequencesExt!RemoveAt": _remove_at,
    "SequencesExt!FoldSeq": _fold_function,
    "SequencesExt!FoldLeft": _fold_left,
}
