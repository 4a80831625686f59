"""The code for the built-in operators that are used most. The reference evaluator has the rest."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from spectrace.engines.native.kernels.heap import heap_fields as h
from spectrace.engines.native.tla.analysis import operator_of
from spectrace.engines.native.tla.emitter import Emitter, Rule
from spectrace.engines.native.tla.expressions import list_set, push_matches, strict, strict_test
from spectrace.engines.native.tla.heap import encode_number
from spectrace.engines.native.tla.writer import Operand
from spectrace.tla.semantics.terms import Kind, Term, make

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
    sequence = code.value(term)
    return sequence, code.call("count_entries", sequence)


def list_values(code: Emitter, term: Term) -> tuple[Operand, Operand]:
    function = code.value(term)
    return function, code.call("count_values", function)


# numbers and sets


def _calculate(code: Emitter, term: Term, flags: int = 0) -> Operand:
    """The product in `(a * b) % c` is intermediate: however big it is, it takes no memory."""

    def evaluate(part: Term) -> Operand:
        is_own = code.units.uses[part] == 1 and not code.is_separate(part)
        if operator_of(part) in _OPERATIONS and is_own:
            return _calculate(code, part, h.INTERMEDIATE)
        return code.value(part)

    operands = [ZERO, *map(evaluate, term.operands)][-2:]  # a negation subtracts from 0
    return code.call("calculate", _OPERATIONS[term.data] | flags, *operands)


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


def _test_finite(code: Emitter, term: Term) -> Operand:
    list_set(code, term.operands[0])
    return 1


def _extreme(is_greatest: bool) -> Rule:
    return lambda code, term: code.call("extreme", code.value(term.operands[0]), int(is_greatest))


def _symmetric_difference(code: Emitter, term: Term) -> Operand:
    left, right = map(code.value, term.operands)
    halves = code.call("difference", left, right), code.call("difference", right, left)
    return code.call("union", *halves)


def _choose_unique(code: Emitter, term: Term) -> Operand:
    collection, test = term.operands
    elements, size = list_set(code, collection)
    first = push_matches(code, test.data[0], elements, size, test.operands[0])
    matches = code.call("make_subset", first, elements)
    is_unique = code.compare("eq", code.call("count_elements", matches), 1)
    only = partial(code.call, "item", matches, 0)
    return code.choose(is_unique, only, partial(code.call, "doubt"))


# sequences


def _bounded_sequences(code: Emitter, term: Term) -> Operand:
    elements = list_set(code, term.operands[0])[0]
    lengths = code.call("interval", ZERO, code.value(term.operands[1]))

    def add(length: Operand, shorter: Operand) -> Operand:
        positions = code.call("interval", ONE, length)
        return code.call("union", shorter, code.call("function_set", positions, elements))

    nothing = code.value(make(Kind.SET))
    return _fold(code, lengths, code.call("count_elements", lengths), nothing, add)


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


def _front(code: Emitter, term: Term) -> Operand:
    sequence = code.value(term.operands[0])
    last = code.call("subtract", code.call("length", sequence), ONE)
    return code.call("subsequence", sequence, ONE, last)


def _remove_at(code: Emitter, term: Term) -> Operand:
    return _remove_item(code, *_list_sequence(code, term.operands[0]), code.value(term.operands[1]))


def _remove_first_match(code: Emitter, term: Term) -> Operand:
    if term.operands[0].has_effects:  # it would be evaluated twice
        return code.call("doubt")
    sequence, length = _list_sequence(code, term.operands[0])
    index = _select_in_sequence(code, term)
    remove = partial(_remove_item, code, sequence, length, index)
    return code.choose(code.compare("ne", index, ZERO), remove, lambda: sequence)


def _remove_item(code: Emitter, sequence: Operand, length: Operand, index: Operand) -> Operand:
    code.call("apply", sequence, index)
    before = code.call("subsequence", sequence, ONE, code.call("subtract", index, ONE))
    after = code.call("subsequence", sequence, code.call("add", index, ONE), code.to_id(length))
    return code.call("concatenate", before, after)


def _insert_at(code: Emitter, term: Term) -> Operand:
    sequence, length = _list_sequence(code, term.operands[0])
    index, item = map(code.value, term.operands[1:])
    before = code.call("subsequence", sequence, ONE, code.call("subtract", index, ONE))
    after = code.call("subsequence", sequence, index, code.to_id(length))
    return code.call("concatenate", code.call("append", before, item), after)


def _replace_at(code: Emitter, term: Term) -> Operand:
    sequence, index, item = map(code.value, term.operands)
    position = code.call("locate", sequence, index)
    replace = partial(code.call, "replace", sequence, position, item)
    return code.choose(code.compare("sge", position, 0), replace, lambda: sequence)


def _cons(code: Emitter, term: Term) -> Operand:
    item, sequence = map(code.value, term.operands)
    return code.call("concatenate", code.call("make_sequence", code.push_all([item])), sequence)


def _flatten(code: Emitter, term: Term) -> Operand:
    parts, length = _list_sequence(code, term.operands[0])
    first = code.mark()

    def visit(index: str) -> None:
        part = code.call("item", parts, index)
        code.call("count_entries", part)
        code.call("push_values", part)

    code.loop(length, visit)
    return code.call("make_sequence", first)


def _sort(code: Emitter, term: Term) -> Operand:
    """By insertion from the right, which decides the result for ties and for partial orders."""
    collection, precedes = term.operands
    items, length = (_list_sequence if term.data == "TLC!SortSeq" else list_set)(code, collection)
    first = code.mark()

    def insert(index: str) -> None:
        item = code.call("item", items, index)
        code.call("push", item)

        def move(moved: str) -> Operand:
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


def _test_contains(code: Emitter, term: Term) -> Operand:
    sequence, length = _list_sequence(code, term.operands[0])
    value = code.value(term.operands[1])
    index = code.loop(
        length, lambda at: code.check("equal", code.call("item", sequence, at), value)
    )
    return code.compare("slt", index, length)


def _select_in_sequence(code: Emitter, term: Term) -> Operand:
    """The position of the first or the last match, or 0."""
    sequence, length = _list_sequence(code, term.operands[0])
    low: Operand = ONE
    high: Operand = code.to_id(length)
    if len(term.operands) > 2:
        low, high = map(code.value, term.operands[1:3])
        length = code.choose(
            code.check("at_most", low, high),
            partial(_count_positions, code, sequence, low, high),
            lambda: 0,
        )

    def position(index: str) -> str:
        if "Last" in term.data:
            return code.call("subtract", high, code.to_id(index))
        return code.call("add", low, code.to_id(index))

    def matches(index: str) -> Operand:
        item = code.call("apply", sequence, position(index))
        return code.check("truth", apply_operator(code, term.operands[-1], item))

    found = code.loop(length, matches)
    return code.choose(code.compare("slt", found, length), partial(position, found), lambda: ZERO)


def _count_positions(code: Emitter, sequence: Operand, low: Operand, high: Operand) -> Operand:
    """How many lie between two positions, both of which the sequence must have."""
    ends = [code.call("apply", sequence, position) for position in (low, high)]
    count = code.compute(f"lshr i64 {code.call('add', code.call('subtract', high, low), ONE)}, 1")
    are_inside = code.all_of([partial(code.compare, "ne", end, 0) for end in ends])
    return code.select(are_inside, count, 0)


def _reverse_items(code: Emitter, sequence: Operand, length: Operand) -> Operand:
    first = code.mark()
    last = code.compute(f"sub i64 {length}, 1")

    def visit(index: str) -> None:
        code.call("push", code.call("item", sequence, code.compute(f"sub i64 {last}, {index}")))

    code.loop(length, visit)
    return code.call("make_sequence", first)


def _reverse(code: Emitter, term: Term) -> Operand:
    return _reverse_items(code, *_list_sequence(code, term.operands[0]))


def _remove(code: Emitter, term: Term) -> Operand:
    sequence, length = _list_sequence(code, term.operands[0])
    unwanted = code.value(term.operands[1])

    def differs(item: Operand) -> Operand:
        return code.negate(code.check("equal", item, unwanted))

    return code.call("make_sequence", code.push_each(sequence, length, test=differs))


def _test_strict_prefix(code: Emitter, term: Term) -> Operand:
    left, right = map(code.value, term.operands)
    is_prefix = code.check("is_prefix", left, right)
    return code.compute(f"and i1 {is_prefix}, {code.compare('ne', left, right)}")


# functions


def build_function(code: Emitter, keys: Operand, image: Callable[[Operand], Operand]) -> Operand:
    first = code.push_each(keys, code.call("count_elements", keys), image)
    return code.call("make_function", first, keys)


def filter_keys(code: Emitter, function: Operand, test: Callable[[Operand], Operand]) -> Operand:
    keys = code.call("domain", function)
    first = code.push_each(keys, code.call("count_elements", keys), test=test)
    return code.call("make_subset", first, keys)


def _restrict(code: Emitter, term: Term) -> Operand:
    function, keys = map(code.value, term.operands)
    return build_function(code, keys, partial(code.call, "apply", function))


def _filter_function(code: Emitter, term: Term) -> Operand:
    """Keeps the entries whose key, or whose value, passes a test."""
    function = code.value(term.operands[0])
    look_up = partial(code.call, "apply", function)

    def passes(key: Operand) -> Operand:
        tested = key if term.data == "Functions!RestrictDomain" else look_up(key)
        return code.check("truth", apply_operator(code, term.operands[1], tested))

    return build_function(code, filter_keys(code, function, passes), look_up)


def _pointwise(code: Emitter, term: Term) -> Operand:
    left, right = map(code.value, term.operands[:2])

    def combine(key: Operand) -> Operand:
        values = code.call("apply", left, key), code.call("apply", right, key)
        return apply_operator(code, term.operands[2], *values)

    return build_function(code, code.call("domain", left), combine)


def _test_injective(code: Emitter, term: Term) -> Operand:
    function, size = list_values(code, term.operands[0])
    return code.compare("eq", code.call("count_elements", code.call("image", function)), size)


# folds


def _fold(
    code: Emitter, collection: Operand, size: Operand, base: Operand, combine: Combine
) -> Operand:
    result = code.cell(base)

    def visit(index: str) -> None:
        code.store(result, combine(code.call("item", collection, index), code.load(result)))

    code.loop(size, visit)
    return code.load(result)


def apply_operator(code: Emitter, operator: Term, *arguments: Operand) -> Operand:
    with code.bind(dict(zip(operator.data, arguments, strict=True))):
        return code.value(operator.operands[0])


def _fold_set(code: Emitter, term: Term) -> Operand:
    operator, base, elements = term.operands
    combine = partial(apply_operator, code, operator)
    return _fold(code, *list_set(code, elements), code.value(base), combine)


def _reduce_set(code: Emitter, term: Term) -> Operand:
    operator, elements, base = term.operands
    return _fold_set(code, make(Kind.BUILTIN, operator, base, elements, data=term.data))


def _fold_function(code: Emitter, term: Term) -> Operand:
    operator, base, function = term.operands
    combine = partial(apply_operator, code, operator)
    return _fold(code, *list_values(code, function), code.value(base), combine)


def _fold_function_on_set(code: Emitter, term: Term) -> Operand:
    operator, base, function, keys = term.operands
    values = list_values(code, function)[0]

    def combine(key: Operand, result: Operand) -> Operand:
        return apply_operator(code, operator, code.call("apply", values, key), result)

    return _fold(code, *list_set(code, keys), code.value(base), combine)


def _fold_left(code: Emitter, term: Term) -> Operand:
    operator, base, sequence = term.operands

    def combine(item: Operand, result: Operand) -> Operand:
        return apply_operator(code, operator, result, item)

    return _fold(code, *_list_sequence(code, sequence), code.value(base), combine)


def _fold_right(code: Emitter, term: Term) -> Operand:
    operator, sequence, base = term.operands
    items = _reverse_items(code, *_list_sequence(code, sequence))
    combine = partial(apply_operator, code, operator)
    return _fold(code, items, code.call("count_values", items), code.value(base), combine)


def _map_then_fold(code: Emitter, term: Term) -> Operand:
    """The element that is chosen first is combined last."""
    operator, base, image, choose, collection = term.operands
    elements, size = list_set(code, collection)
    remaining = code.cell(elements)
    first = code.mark()

    def take(_: str) -> None:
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


def _sum_set(code: Emitter, term: Term) -> Operand:
    return _fold(code, *list_set(code, term.operands[0]), ZERO, partial(code.call, "add"))


def _sum_images(code: Emitter, term: Term) -> Operand:
    image, elements = term.operands

    def add(element: Operand, total: Operand) -> Operand:
        return code.call("add", apply_operator(code, image, element), total)

    return _fold(code, *list_set(code, elements), ZERO, add)


def _sum_function(code: Emitter, term: Term) -> Operand:
    return _fold(code, *list_values(code, term.operands[0]), ZERO, partial(code.call, "add"))


TESTS: dict[Kind | str, Rule] = {
    "Naturals!<": strict_test("less"),
    "Naturals!<=": strict_test("at_most"),
    "SequencesExt!IsPrefix": strict_test("is_prefix"),
    "FiniteSets!IsFiniteSet": _test_finite,
    "Functions!IsInjective": _test_injective,
    "SequencesExt!IsStrictPrefix": _test_strict_prefix,
    "SequencesExt!Contains": _test_contains,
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
    "TLC!:>": strict("singleton"),
    "TLC!@@": strict("override"),
    "Folds!MapThenFoldSet": _map_then_fold,
    "Functions!Restrict": _restrict,
    "Functions!RestrictDomain": _filter_function,
    "Functions!RestrictValues": _filter_function,
    "Functions!Pointwise": _pointwise,
    "Functions!Range": strict("image"),
    "Functions!FoldFunction": _fold_function,
    "Functions!FoldFunctionOnSet": _fold_function_on_set,
    "Functions!SumFunction": _sum_function,
    "Bags!BagCardinality": _sum_function,
    "FiniteSetsExt!FoldSet": _fold_set,
    "FiniteSetsExt!ReduceSet": _reduce_set,
    "FiniteSetsExt!SumSet": _sum_set,
    "FiniteSetsExt!Quantify": _quantify,
    "FiniteSetsExt!FlattenSet": strict("flatten"),
    "FiniteSetsExt!Max": _extreme(is_greatest=True),
    "FiniteSetsExt!Min": _extreme(is_greatest=False),
    "FiniteSetsExt!MapThenSumSet": _sum_images,
    "FiniteSetsExt!SymDiff": _symmetric_difference,
    "FiniteSetsExt!kSubset": strict("subsets_of_size"),
    "FiniteSetsExt!ChooseUnique": _choose_unique,
    "TLC!SortSeq": _sort,
    "SequencesExt!SeqOf": _bounded_sequences,
    "SequencesExt!BoundedSeq": _bounded_sequences,
    "SequencesExt!RemoveFirstMatch": _remove_first_match,
    "SequencesExt!SetToSortSeq": _sort,
    "SequencesExt!Cons": _cons,
    "SequencesExt!InsertAt": _insert_at,
    "SequencesExt!ReplaceAt": _replace_at,
    "SequencesExt!FlattenSeq": _flatten,
    "SequencesExt!SelectInSubSeq": _select_in_sequence,
    "SequencesExt!SelectLastInSubSeq": _select_in_sequence,
    "SequencesExt!ToSet": strict("image"),
    "SequencesExt!SetToSeq": _set_to_sequence,
    "SequencesExt!Last": _last,
    "SequencesExt!Front": _front,
    "SequencesExt!RemoveAt": _remove_at,
    "SequencesExt!Remove": _remove,
    "SequencesExt!Reverse": _reverse,
    "SequencesExt!SelectInSeq": _select_in_sequence,
    "SequencesExt!SelectLastInSeq": _select_in_sequence,
    "SequencesExt!FoldRight": _fold_right,
    "SequencesExt!FoldSeq": _fold_function,
    "SequencesExt!FoldLeft": _fold_left,
}
