"""The operators of the TLA+ community modules SequencesExt and VectorClocks.

`define` registers a function as an operator of the Python evaluator (registry.py). A sequence is a
tuple, whose positions count from 1. As in TLC, some operators also take strings.
`context.note_string` gives each new string its place in TLC's order, which is that of first
appearance.
"""

from __future__ import annotations

import itertools
from collections.abc import Iterable
from functools import reduce

from spectrace.core.tla.semantics import sets
from spectrace.core.tla.semantics.comparison import equal, make_set
from spectrace.core.tla.semantics.context import Context
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.library.functions import fold_function, function_range
from spectrace.core.tla.semantics.library.registry import Operator, define
from spectrace.core.tla.semantics.library.standard import (
    concatenate,
    empty_sequence,
    length,
    modulo,
    subsequence,
)
from spectrace.core.tla.semantics.library.tlc import sort_sequence
from spectrace.core.tla.semantics.operands import (
    as_finite_set,
    as_mapping,
    as_number,
    as_sequence,
    as_truth,
    wrong_operand,
)
from spectrace.core.tla.semantics.operators import apply, look_up, replace
from spectrace.core.tla.semantics.values import LazySet, Value, boolean, make_function


def _text_or_sequence(value: Value) -> Value:
    return value if type(value) is str else as_sequence(value)


def _alike(*values: Value) -> list[Value]:
    """Returns the values if all are strings, and else requires that all are sequences."""
    if all(type(value) is str for value in values):
        return list(values)
    return [as_sequence(value) for value in values]


def _note(context: Context, value: Value) -> Value:
    return context.note_string(value) if type(value) is str else value


# Sets and sequences

define("SequencesExt!ToSet")(function_range)
define("SequencesExt!SetToSeq")(lambda context, items: tuple(context.elements(items)))
define("SequencesExt!TupleOf")(lambda base, size: sets.FunctionSet(sets.interval(1, size), base))


@define("SequencesExt!ToBag")
def to_bag(sequence: Value) -> Value:
    items = list(as_mapping(sequence).values())
    return make_function({item: items.count(item) for item in make_set(items)})


@define("SequencesExt!SetToSeqs")
def orderings(collection: Value) -> Value:
    return LazySet.collect(itertools.permutations(as_finite_set(collection)))


@define("SequencesExt!SetToSortSeq")
def sort_set(context: Context, collection: Value, precedes: Operator) -> Value:
    return sort_sequence(tuple(context.elements(collection)), precedes)


@define("SequencesExt!SetToAllKPermutations")
def partial_orderings(collection: Value) -> Value:
    items = as_finite_set(collection)
    by_size = (itertools.permutations(items, size) for size in range(len(items) + 1))
    return LazySet.collect(itertools.chain.from_iterable(by_size))


@define("SequencesExt!SeqOf")
@define("SequencesExt!BoundedSeq")
def bounded_sequences(base: Value, longest: Value) -> Value:
    sizes = range(as_number(longest) + 1)
    return sets.union([sets.FunctionSet(sets.interval(1, size), base) for size in sizes])


# Searching


def _find(items: tuple[Value, ...], positions: Iterable[int], test: Operator) -> int:
    return next((position for position in positions if as_truth(test(items[position - 1]))), 0)


def _positions(context: Context, sequence: Value, first: Value, last: Value) -> range:
    """Returns the positions `first..last`. Like SubSeq, it fails if the sequence lacks one."""
    subsequence(context, sequence, first, last)
    return range(first, last + 1)


@define("SequencesExt!Contains")
def contains(sequence: Value, wanted: Value) -> Value:
    return boolean(any(equal(item, wanted) for item in as_sequence(sequence)))


@define("SequencesExt!IsSorted")
def is_sorted(sequence: Value, precedes: Operator) -> Value:
    pairs = itertools.combinations(as_sequence(sequence), 2)
    return boolean(all(as_truth(precedes(*pair)) for pair in pairs))


@define("SequencesExt!SelectInSeq")
def find_first(sequence: Value, test: Operator) -> int:
    return _find(as_sequence(sequence), range(1, length(sequence) + 1), test)


@define("SequencesExt!SelectLastInSeq")
def find_last(sequence: Value, test: Operator) -> int:
    return _find(as_sequence(sequence), range(length(sequence), 0, -1), test)


@define("SequencesExt!SelectInSubSeq")
def find_first_in(
    context: Context, sequence: Value, first: Value, last: Value, test: Operator
) -> int:
    """Returns the position of the first match, counted in the whole sequence as in TLC."""
    return _find(as_sequence(sequence), _positions(context, sequence, first, last), test)


@define("SequencesExt!SelectLastInSubSeq")
def find_last_in(
    context: Context, sequence: Value, first: Value, last: Value, test: Operator
) -> int:
    return _find(as_sequence(sequence), _positions(context, sequence, first, last)[::-1], test)


# Changing

define("SequencesExt!Reverse")(lambda sequence: as_sequence(sequence)[::-1])
define("SequencesExt!Cons", stored=(0,))(lambda item, sequence: (item, *as_sequence(sequence)))
define("SequencesExt!Snoc", stored=(0,))(lambda item, sequence: (*as_sequence(sequence), item))
define("SequencesExt!Front")(lambda context, items: _note(context, _text_or_sequence(items)[:-1]))
define("SequencesExt!SeqMod")(lambda number, size: modulo(number, size) or size)


@define("SequencesExt!Last")
def last_item(sequence: Value) -> Value:
    items = as_sequence(sequence)
    if not items:
        raise empty_sequence("Last")
    return items[-1]


@define("SequencesExt!Remove")
def remove(sequence: Value, unwanted: Value) -> Value:
    return tuple([item for item in as_sequence(sequence) if not equal(item, unwanted)])


@define("SequencesExt!ReplaceAll", stored=(2,))
def replace_all(sequence: Value, old: Value, new: Value) -> Value:
    return tuple([new if equal(item, old) else item for item in as_sequence(sequence)])


@define("SequencesExt!InsertAt", stored=(2,))
def insert_at(context: Context, sequence: Value, position: Value, item: Value) -> Value:
    items = as_sequence(sequence)
    before = subsequence(context, items, 1, as_number(position) - 1)
    return (*before, item, *subsequence(context, items, position, len(items)))


@define("SequencesExt!ReplaceAt", stored=(2,))
def replace_at(sequence: Value, position: Value, item: Value) -> Value:
    return sequence if look_up(sequence, position) is None else replace(sequence, position, item)


@define("SequencesExt!RemoveAt")
def remove_at(context: Context, sequence: Value, position: Value) -> Value:
    before = subsequence(context, sequence, 1, as_number(position) - 1)
    after = subsequence(context, sequence, position + 1, length(sequence))
    return concatenate(context, before, after)


@define("SequencesExt!RemoveFirstMatch")
def remove_first_match(context: Context, sequence: Value, test: Operator) -> Value:
    position = find_first(sequence, test)
    return remove_at(context, sequence, position) if position else sequence


@define("SequencesExt!RemoveFirst")
def remove_first(context: Context, sequence: Value, unwanted: Value) -> Value:
    return remove_first_match(context, sequence, lambda item: boolean(equal(item, unwanted)))


# Prefixes, suffixes and parts


@define("SequencesExt!IsPrefix")
def is_prefix(prefix: Value, sequence: Value) -> Value:
    short, long = _alike(prefix, sequence)
    return boolean(equal(short, long[: len(short)]))


@define("SequencesExt!IsSuffix")
def is_suffix(suffix: Value, sequence: Value) -> Value:
    return is_prefix(as_sequence(suffix)[::-1], as_sequence(sequence)[::-1])


define("SequencesExt!IsStrictPrefix")(lambda a, b: boolean(is_prefix(a, b) and a != b))
define("SequencesExt!IsStrictSuffix")(lambda a, b: boolean(is_suffix(a, b) and a != b))


@define("SequencesExt!Prefixes")
def prefixes(context: Context, sequence: Value) -> frozenset[Value]:
    sizes = range(length(sequence) + 1)
    return frozenset([subsequence(context, sequence, 1, size) for size in sizes])


@define("SequencesExt!Suffixes")
def suffixes(sequence: Value) -> Value:
    items = as_sequence(sequence)
    return frozenset([items[start:] for start in range(len(items) + 1)])


@define("SequencesExt!CommonPrefixes")
def common_prefixes(context: Context, sequences: Value) -> frozenset[Value]:
    each = [prefixes(context, sequence) for sequence in context.elements(sequences)]
    return frozenset.intersection(*each) if each else frozenset()


@define("SequencesExt!LongestCommonPrefix")
def longest_common_prefix(context: Context, sequences: Value) -> Value:
    common = common_prefixes(context, sequences)
    if not common:
        raise wrong_operand("a nonempty set of sequences, or of strings", sequences)
    return max(common, key=len)


@define("SequencesExt!SubSeqs")
def contiguous_parts(context: Context, sequence: Value) -> Value:
    ends = range(length(sequence) + 1)
    return make_set([subsequence(context, sequence, i + 1, j) for j in ends for i in ends])


@define("SequencesExt!AllSubSeqs")
def scattered_parts(sequence: Value) -> Value:
    items = as_sequence(sequence)
    by_size = (itertools.combinations(items, size) for size in range(len(items) + 1))
    return make_set(itertools.chain.from_iterable(by_size))


def _index(part: Value, whole: Value, start: int = 0) -> int | None:
    """Returns the offset from 0 at which `part` first occurs in `whole`, or None."""
    offsets = range(start, len(whole) - len(part) + 1)
    return next((at for at in offsets if equal(whole[at : at + len(part)], part)), None)


@define("SequencesExt!IndexFirstSubSeq")
def index_of_part(part: Value, sequence: Value) -> int:
    offset = _index(*_alike(part, sequence))
    if offset is None:
        raise wrong_operand("a part of the sequence", part)
    return offset + 1


@define("SequencesExt!ReplaceSubSeqAt")
def replace_part_at(
    context: Context, position: Value, new: Value, old: Value, sequence: Value
) -> Value:
    before = subsequence(context, sequence, 1, as_number(position) - 1)
    after = subsequence(context, sequence, position + length(old), length(sequence))
    return concatenate(context, concatenate(context, before, new), after)


@define("SequencesExt!ReplaceFirstSubSeq")
def replace_first_part(context: Context, new: Value, old: Value, sequence: Value) -> Value:
    if type(new) is type(old) is type(sequence) is str:
        return context.note_string(sequence.replace(old, new, 1))
    offset = _index(*_alike(old, sequence))
    return sequence if offset is None else replace_part_at(context, offset + 1, new, old, sequence)


@define("SequencesExt!ReplaceAllSubSeqs")
def replace_all_parts(context: Context, new: Value, old: Value, sequence: Value) -> Value:
    """Replaces each occurrence of `old`. An empty `old` occurs in front of each item."""
    new, old, rest = _alike(new, old, sequence)
    if rest == old:
        return new
    result = rest[:0]
    while rest:
        if rest[: len(old)] == old:
            result += new
            rest = rest[len(old) :]
            if old:
                continue
        result += rest[:1]
        rest = rest[1:]
    return _note(context, result)


# Folding and combining

define("SequencesExt!FoldSeq")(fold_function)


@define("SequencesExt!FoldLeft")
def fold_left(combine: Operator, base: Value, sequence: Value) -> Value:
    return reduce(combine, as_sequence(sequence), base)


@define("SequencesExt!FoldRight")
def fold_right(combine: Operator, sequence: Value, base: Value) -> Value:
    return fold_left(lambda result, item: combine(item, result), base, as_sequence(sequence)[::-1])


@define("SequencesExt!FoldLeftDomain")
def fold_positions_left(combine: Operator, base: Value, sequence: Value) -> Value:
    return fold_left(combine, base, tuple(range(1, len(as_sequence(sequence)) + 1)))


@define("SequencesExt!FoldRightDomain")
def fold_positions_right(combine: Operator, sequence: Value, base: Value) -> Value:
    return fold_right(combine, tuple(range(1, len(as_sequence(sequence)) + 1)), base)


@define("SequencesExt!FlattenSeq")
def flatten(context: Context, sequences: Value) -> Value:
    if sequences == "":
        return sequences
    parts = as_sequence(sequences)
    return reduce(lambda left, right: concatenate(context, left, right), parts) if parts else ()


@define("SequencesExt!Zip")
def zip_sequences(left: Value, right: Value) -> Value:
    return tuple(zip(as_sequence(left), as_sequence(right), strict=False))


@define("SequencesExt!Interleave")
def interleave(left: Value, right: Value) -> Value:
    """Alternates the items of two sequences, each wrapped in a sequence of its own.

    Two empty sequences give `<<<<>>, <<>>>>`.
    """
    if length(left) != length(right):
        raise EvaluationError("Interleave needs two sequences of the same length")
    return tuple([(item,) for pair in zip_sequences(left, right) for item in pair]) or ((), ())


# VectorClocks


@define("VectorClocks!IsCausalOrder")
def is_causal_order(context: Context, log: Value, clock: Operator) -> Value:
    """Is it true that no entry of the log has a clock that is at most that of an earlier one?"""
    clocks = [as_mapping(clock(entry)) for entry in as_sequence(log)]
    for earlier, later in itertools.combinations(clocks, 2):
        nodes = context.elements(frozenset(later))  # their order decides which error is reached
        if all(as_number(later[node]) <= as_number(earlier.get(node, 0)) for node in nodes):
            return boolean(False)
    return boolean(True)


@define("VectorClocks!CausalOrder")
def sort_causally(
    context: Context, log: Value, clock: Operator, node: Operator, nodes: Operator
) -> Value:
    """Sorts a log so that each entry follows all entries that its vector clock has seen.

    Each node has a queue of its entries. In rounds, each gives its next one if that is ready.
    """
    queues: dict[Value, list[Value]] = {}
    for entry in as_sequence(log):
        queues.setdefault(node(entry), []).append(entry)
    for owner, queue in queues.items():
        queue.sort(key=lambda entry: as_number(apply(clock(entry), owner)))
    taken = dict.fromkeys(context.elements(frozenset(queues)), 0)

    def is_ready(owner: Value) -> bool:
        if taken[owner] == len(queues[owner]):
            return False
        times = clock(queues[owner][taken[owner]])
        others = as_finite_set(nodes(times)) - {owner}
        return all(as_number(apply(times, other)) <= taken.get(other, 0) for other in others)

    ordered: list[Value] = []
    while len(ordered) < length(log):
        before = len(ordered)
        for owner in taken:
            if is_ready(owner):
                ordered.append(queues[owner][taken[owner]])
                taken[owner] += 1
        if len(ordered) == before:
            raise EvaluationError("the vector clocks of this log have no causal order")
    return tuple(ordered)
