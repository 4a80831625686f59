"""Compiles the operators of TLA+'s standard and community modules: numbers, sequences, sets, folds.

Only the basic operators are here. The others are defined by these in TLA+ (definitions.py).

Each rule writes LLVM IR through `code` (emitter.py). Those in TESTS give a condition, and those
in VALUES the id of an interned value; sizes and positions are plain numbers until `to_id`
converts them. Many rules are one call of a kernel, a precompiled function in ../kernels/heap/, as
for `Append`. One with an operator argument, such as `SelectSeq`, emits a loop with that argument
inlined: it notes the top of a stack (`mark`), pushes items, and interns them once at the end.

A kernel that gets a wrong operand bails out, which leaves the term to the reference evaluator in
Python. So some calls are there only to check an operand, and their result is unused.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla import selecting
from spectrace.core.engines.native.tla.analysis import is_constant, operator_of
from spectrace.core.engines.native.tla.emitter import Emitter, Rule
from spectrace.core.engines.native.tla.expressions import (
    list_set,
    noting_size,
    push_matches,
    strict,
    strict_test,
)
from spectrace.core.engines.native.tla.heap import encode_number
from spectrace.core.engines.native.tla.units import Mode
from spectrace.core.engines.native.tla.writer import Operand
from spectrace.core.tla.semantics.builtins import APPLY_OPERATOR
from spectrace.core.tla.semantics.terms import Kind, Term, make

ZERO = encode_number(0)
ONE = encode_number(1)
TWO = encode_number(2)

_OPERATIONS: dict[Kind | str, int] = {
    "Naturals!+": h.ADD,
    "Naturals!-": h.SUBTRACT,
    "Integers!-.": h.SUBTRACT,
    "Naturals!*": h.MULTIPLY,
    "Naturals!\\div": h.DIVIDE,
    "Naturals!%": h.MODULO,
    "Naturals!^": h.POWER,
    "Bitwise!&": h.AND,
    "Bitwise!|": h.OR,
    "Bitwise!^^": h.XOR,
    "Bitwise!shiftR": h.SHIFT_RIGHT,
}

Combine = Callable[[Operand, Operand], Operand]
"""Gives the next result of a fold, from an item and the result so far."""


def _list_sequence(code: Emitter, term: Term) -> tuple[Operand, Operand]:
    """Emits the id of a sequence and its length, with a bail-out if the value is no sequence."""
    sequence = code.value(term)
    return sequence, code.call("count_entries", sequence)


def list_values(code: Emitter, term: Term) -> tuple[Operand, Operand]:
    """Emits the id of a function and its size, with a bail-out if the value is no function."""
    function = code.value(term)
    return function, code.call("count_values", function)


# numbers and sets


def _calculate(code: Emitter, term: Term, flags: int = 0) -> Operand:
    """The rule for arithmetic.

    A number from 2^30 on does not fit into an id, and is interned for good. So an operand that only
    this term uses, like the product in `(a * b) % c`, is marked INTERMEDIATE, which avoids that.
    """

    def evaluate(part: Term) -> Operand:
        is_own = code.units.uses[part] == 1 and not code.is_separate(part)
        if operator_of(part) in _OPERATIONS and is_own:
            return _calculate(code, part, h.INTERMEDIATE)
        return code.value(part)

    operands = [ZERO, *map(evaluate, term.operands)][-2:]  # a negation subtracts from 0
    return code.call("calculate", _OPERATIONS[term.data] | flags, *operands)


def _cardinality(code: Emitter, term: Term) -> Operand:
    elements = term.operands[0]
    selection = selecting.select(elements) if elements.kind is Kind.FILTER else None
    if selection and not selection.rest and is_constant(term):  # Python counts without listing
        return code.recall(code.units.get(Mode.REFERENCE, term))
    if elements.kind is Kind.FILTER and code.units.uses[elements] == 1 and not selection:
        return _count_matches(code, elements)
    return code.to_id(code.count_elements(elements))


def _quantify(code: Emitter, term: Term) -> Operand:
    elements, test = term.operands
    return _count_matches(code, make(Kind.FILTER, elements, test.operands[0], data=test.data[0]))


def _count_matches(code: Emitter, matches: Term) -> Operand:
    r"""Emits the size of `{x \in S : P}` without building that set. The count is kept as an id."""
    total = code.cell(ZERO)

    def visit(_: Operand) -> None:
        # The ids of consecutive numbers differ by ONE - ZERO.
        step = code.select(code.test(matches.operands[1]), ONE - ZERO, 0)
        code.store(total, code.compute(f"add i64 {code.load(total)}, {step}"))

    code.each(matches.data, *code.list_candidates(matches), visit)
    return code.load(total)


def _test_finite(code: Emitter, term: Term) -> Operand:
    """The rule for `IsFiniteSet`. A set with an id is finite; anything else bails out."""
    code.count_elements(term.operands[0])
    return 1


def _extreme(is_greatest: bool) -> Rule:
    return lambda code, term: code.call("extreme", code.value(term.operands[0]), int(is_greatest))


# sequences


def _head(code: Emitter, term: Term) -> Operand:
    return code.call("apply", _list_sequence(code, term.operands[0])[0], ONE)


def _last(code: Emitter, term: Term) -> Operand:
    sequence, length = _list_sequence(code, term.operands[0])
    return code.call("apply", sequence, code.to_id(length))


def _tail(code: Emitter, term: Term) -> Operand:
    sequence = code.value(term.operands[0])
    length = code.call("length", sequence)
    tail = partial(code.call, "subsequence", sequence, TWO, length)
    return code.choose(code.compare("ne", length, ZERO), tail, partial(code.call, "doubt"))


def _flatten(code: Emitter, term: Term) -> Operand:
    """The rule for `FlattenSeq`: joins strings if the first item is one, and else sequences."""
    parts, length = _list_sequence(code, term.operands[0])

    def visit(index: Operand) -> None:
        part = code.call("item", parts, index)
        code.call("count_entries", part)
        code.call("push_values", part)

    def join_sequences() -> Operand:
        first = code.mark()
        code.loop(length, visit)
        return code.call("make_sequence", first)

    def join_strings() -> Operand:
        rest = code.call("subsequence", parts, TWO, code.to_id(length))
        size = code.call("count_entries", rest)
        return _fold(
            code, rest, size, head, lambda part, text: code.call("concatenate", text, part)
        )

    head = code.call("peek", parts, ONE)
    return code.choose(_is_string(code, head), join_strings, join_sequences)


def _is_string(code: Emitter, value: Operand) -> Operand:
    return code.compare("eq", code.compute(f"and i64 {value}, {h.CLASS_MASK}"), h.STRING)


def _list_texts(code: Emitter, term: Term) -> tuple[Operand, list[Operand]]:
    """Emits whether the operands are strings, and the operands with strings as code points.

    A search among code points makes no strings on the way, which would each be interned for good.
    """
    values = list(map(code.value, term.operands))
    is_text = _is_string(code, values[-1])

    def convert(value: Operand) -> Operand:
        push = partial(code.call, "push_code_points", value)
        return code.choose(is_text, lambda: code.call("make_sequence", push()), lambda: value)

    return is_text, list(map(convert, values))


def _search(code: Emitter, term: Term) -> Operand:
    """The rule for finding or replacing a subsequence: its TLA+ definition, run on code points."""
    is_text, values = _list_texts(code, term)
    names = [code.units.name_for((term, index)) for index in range(len(values))]
    call = make(term.kind, *names, data=term.data)
    code.units.origins[call] = term
    with code.bind(dict(zip(names, values, strict=True))):
        result = code.value(code.expand(call))
    join = partial(code.call, "join_code_points", result)
    # `IndexFirstSubSeq` gives a number. The others give code points, which become a string again.
    return result if "Index" in term.data else code.choose(is_text, join, lambda: result)


def _sort(code: Emitter, term: Term) -> Operand:
    """Emits an insertion sort from the right. The method matters for ties and partial orders."""
    collection, precedes = term.operands
    items, length = (_list_sequence if term.data == "TLC!SortSeq" else list_set)(code, collection)
    first = code.mark()

    def insert(index: Operand) -> None:
        item = code.call("item", items, index)
        code.call("push", item)

        def move(moved: Operand) -> Operand:
            position = code.compute(f"sub i64 {index}, {moved}")
            before = code.compute(f"sub i64 {position}, 1")
            other = code.call("get_pushed", first, before)
            is_less = code.check("truth", apply_operator(code, precedes, item, other))
            with code.when(is_less):
                code.call("set_pushed", first, position, other)
                code.call("set_pushed", first, before, item)
            return code.negate(is_less)

        code.loop(index, move)

    code.loop(length, insert)
    return code.call("make_sequence", first)


def _select_sequence(code: Emitter, term: Term) -> Operand:
    sequence, test = term.operands
    first = push_matches(code, test.data[0], *_list_sequence(code, sequence), test.operands[0])
    return code.call("make_sequence", first)


def _set_to_sequence(code: Emitter, term: Term) -> Operand:
    return code.call("make_sequence", code.push_each(*list_set(code, term.operands[0])))


def _select_in_sequence(code: Emitter, term: Term) -> Operand:
    """The rule for `SelectInSeq` and `SelectLastInSeq`: the position of the match, or 0."""
    sequence, length = _list_sequence(code, term.operands[0])

    def position(index: Operand) -> Operand:
        step = f"sub i64 {length}," if "Last" in term.data else "add i64 1,"
        return code.to_id(code.compute(f"{step} {index}"))

    def matches(index: Operand) -> Operand:
        item = code.call("apply", sequence, position(index))
        return code.check("truth", apply_operator(code, term.operands[1], item))

    found = code.loop(length, matches)
    return code.choose(code.compare("slt", found, length), partial(position, found), lambda: ZERO)


def _reverse_items(code: Emitter, sequence: Operand, length: Operand) -> Operand:
    first = code.mark()
    last = code.compute(f"sub i64 {length}, 1")

    def visit(index: Operand) -> None:
        code.call("push", code.call("item", sequence, code.compute(f"sub i64 {last}, {index}")))

    code.loop(length, visit)
    return code.call("make_sequence", first)


def _reverse(code: Emitter, term: Term) -> Operand:
    return _reverse_items(code, *_list_sequence(code, term.operands[0]))


# functions


def build_function(code: Emitter, keys: Operand, image: Callable[[Operand], Operand]) -> Operand:
    first = code.push_each(keys, code.call("count_elements", keys), image)
    return code.call("make_function", first, keys)


def filter_keys(code: Emitter, function: Operand, test: Callable[[Operand], Operand]) -> Operand:
    keys = code.call("domain", function)
    first = code.push_each(keys, code.call("count_elements", keys), test=test)
    return code.call("make_subset", first, keys)


# folds


def _fold(
    code: Emitter, collection: Operand, size: Operand, base: Operand, combine: Combine
) -> Operand:
    result = code.cell(base)

    def visit(index: Operand) -> None:
        code.store(result, combine(code.call("item", collection, index), code.load(result)))

    code.loop(size, visit)
    return code.load(result)


def apply_operator(code: Emitter, operator: Term, *arguments: Operand) -> Operand:
    """Emits the body of an operator argument, a LAMBDA whose `data` are its parameters."""
    with code.bind(dict(zip(operator.data, arguments, strict=True))):
        return code.value(operator.operands[0])


def _apply(code: Emitter, term: Term) -> Operand:
    return apply_operator(code, term.operands[0], *map(code.value, term.operands[1:]))


def _fold_set(code: Emitter, term: Term) -> Operand:
    operator, base, elements = term.operands
    combine = partial(apply_operator, code, operator)
    return _fold(code, *code.list_items(elements), code.value(base), combine)


def _fold_function(code: Emitter, term: Term) -> Operand:
    operator, base, function = term.operands
    combine = partial(apply_operator, code, operator)
    return _fold(code, *code.list_entries(function), code.value(base), combine)


def _fold_left(code: Emitter, term: Term) -> Operand:
    operator, base, sequence = term.operands

    def combine(item: Operand, result: Operand) -> Operand:
        return apply_operator(code, operator, result, item)

    return _fold(code, *_list_sequence(code, sequence), code.value(base), combine)


def _map_then_fold(code: Emitter, term: Term) -> Operand:
    """The rule for `MapThenFoldSet`. The element that is chosen first is combined last."""
    operator, base, image, choose, collection = term.operands
    elements, size = list_set(code, collection)
    remaining = code.cell(elements)
    first = code.mark()

    def take(_: Operand) -> None:
        rest = code.load(remaining)
        chosen = apply_operator(code, choose, rest)
        with code.when(code.negate(code.check("contains", rest, chosen))):
            code.call("doubt")
        code.call("push", chosen)
        code.store(remaining, code.call("remove", rest, chosen))

    def combine(item: Operand, result: Operand) -> Operand:
        return apply_operator(code, operator, apply_operator(code, image, item), result)

    code.loop(size, take)
    taken = code.call("make_sequence", first)
    items = _reverse_items(code, taken, code.call("count_values", taken))
    return _fold(code, items, code.call("count_values", items), code.value(base), combine)


TESTS: dict[Kind | str, Rule] = {
    "Naturals!<": strict_test("less"),
    "Naturals!<=": strict_test("at_most"),
    "SequencesExt!IsPrefix": lambda code, term: code.check(
        "is_prefix", *_list_texts(code, term)[1]
    ),
    "FiniteSets!IsFiniteSet": _test_finite,
}

VALUES: dict[Kind | str, Rule] = {
    **dict.fromkeys(_OPERATIONS, _calculate),
    "Naturals!..": strict("interval"),
    "FiniteSets!Cardinality": _cardinality,
    "Sequences!Len": strict("length"),
    "Sequences!Head": _head,
    "Sequences!Tail": _tail,
    "Sequences!Append": strict("append"),
    "Sequences!\\o": strict("concatenate"),
    "Sequences!SubSeq": strict("subsequence"),
    "Sequences!SelectSeq": _select_sequence,
    "Json!ToJson": strict("to_json"),
    "TLCExt!TLCFP": strict("hash_value"),
    "TLC!:>": strict("singleton"),
    "TLC!@@": strict("override"),
    APPLY_OPERATOR: _apply,
    "Folds!MapThenFoldSet": _map_then_fold,
    "Functions!Range": strict("image"),
    "Functions!FoldFunction": _fold_function,
    "FiniteSetsExt!FoldSet": _fold_set,
    "FiniteSetsExt!Quantify": _quantify,
    "FiniteSetsExt!FlattenSet": strict("flatten"),
    "FiniteSetsExt!Max": _extreme(is_greatest=True),
    "FiniteSetsExt!Min": _extreme(is_greatest=False),
    "FiniteSetsExt!kSubset": noting_size(strict("subsets_of_size")),
    "TLC!SortSeq": _sort,
    "SequencesExt!SetToSortSeq": _sort,
    "SequencesExt!FlattenSeq": _flatten,
    "SequencesExt!IndexFirstSubSeq": _search,
    "SequencesExt!ReplaceFirstSubSeq": _search,
    "SequencesExt!ReplaceAllSubSeqs": _search,
    "SequencesExt!ToSet": strict("image"),
    "SequencesExt!SetToSeq": _set_to_sequence,
    "SequencesExt!Last": _last,
    "SequencesExt!Reverse": _reverse,
    "SequencesExt!SelectInSeq": _select_in_sequence,
    "SequencesExt!SelectLastInSeq": _select_in_sequence,
    "SequencesExt!FoldSeq": _fold_function,
    "SequencesExt!FoldLeft": _fold_left,
}
