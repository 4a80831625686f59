r"""Rewrites a selection from a large set, so that the rejected elements are never built.

Machine code interns each element of a set that it lists. That takes longer than TLC needs to test
an element, and fills the heap. So a binder lists only the candidates of its set, by the rules in
core/tla/semantics/candidates.py, and a search goes through them layer by layer. A filter of a
constant set has further rules, which test every element:

    {r \in [a : A, b : B] : P(r.a, r.b)}         a loop over A around one over B
    {f \in [S -> T] : P(f[i], f[j])}             the same, for the functions on each half of S

The last rule interns only the square root of the functions, and serves subsets too. For a condition
on each entry of a function, expressions.py decides at run time whether the candidates pay.

Invariant: a result evaluates at least what TLC evaluates for the original, and so meets each error.
If it meets another, the reference evaluator gets an enclosing unit, which has the original.
"""

from __future__ import annotations

import math
import operator
from collections.abc import Callable
from functools import cache, lru_cache, partial, reduce
from itertools import takewhile

from spectrace.core.engines.native.tla.analysis import INTERVAL, operator_of
from spectrace.core.tla.semantics import candidates
from spectrace.core.tla.semantics.builtins import SUBSETS_WITH
from spectrace.core.tla.semantics.candidates import (
    CARDINALITY,
    EMPTY,
    Selection,
    builtin,
    list_tests,
    make_filter,
    split_by_length,
)
from spectrace.core.tla.semantics.terms import (
    TRUE,
    Kind,
    Term,
    make,
    new_bound,
    number,
    substitute,
    with_operands,
)

MANY = 1 << 16  # elements, from which the further code of a rewritten binder pays
FEW = 32  # functions, below which testing all is faster than testing their entries
FEW_ITEMS = 10  # in the operands of a SUBSET or a function set, below which it is listed whole
PRODUCT_FACTOR = 5  # by which the operands of a product must be larger than that
BUILDING_COST = 3  # of building and testing a function, over that of testing a cached one
TOO_MANY = 1 << 30  # only the reference evaluator may cope, by stopping at a first element
MAX_LENGTH = 256  # of the sequences whose number is computed
_ARITHMETIC = {"Naturals!+": operator.add, "Naturals!-": operator.sub, "Naturals!*": operator.mul}


class Selector:
    """Rewrites binders. It caches the results, so that all code has the same bound names.

    note_origin: is called with each result and its binder.
    """

    def __init__(self, note_origin: Callable[[Term, Term], None]) -> None:
        self._note_origin = note_origin
        self.rewrite = cache(partial(self._apply, _rewrite))
        self.preselect = cache(partial(self._apply, _preselect))
        self.find_pointwise = cache(_find_pointwise)

    def _apply(self, rule: Callable[..., Term | None], binder: Term, *more: object) -> Term | None:
        if made := rule(binder, *more):
            self._note_origin(made, binder)
        return made


def select(binder: Term, missing: frozenset[Term] | None = None) -> Selection | None:
    """Returns the candidates of a binder's set, unless they are not worth further code."""
    elements = binder.operands[0]
    size = guess_size(elements)
    if size < MANY or (math.isnan(size) and elements.kind in (Kind.FILTER, Kind.DIFFERENCE)):
        return None
    # The reference skips tests only in a huge set, and must agree about their errors.
    selection = candidates.select(binder, missing, guess_size(elements, True) > candidates.HUGE)
    if selection is None or selection.reads_parts:
        return selection
    if split_by_length(elements, selection.name):
        may_end_early = binder.kind is not Kind.FILTER and missing is None
        return selection if may_end_early or selection.indices.kind is Kind.FILTER else None
    return selection if size >= MANY else None


def _if_large(elements: Term, faster: Term, write_plain: Callable[[Term], Term]) -> Term:
    """Returns a term that is `faster` for a large set. write_plain: gives the other from a set."""
    condition = TRUE
    if math.isnan(guess_size(elements)) and elements.kind not in (Kind.UNION, Kind.BUILTIN):
        sizes = [builtin(CARDINALITY, part) for part in elements.operands]
        is_product = elements.kind in (Kind.PRODUCT, Kind.RECORD_SET)
        least = number(FEW_ITEMS * (PRODUCT_FACTOR if is_product else 1))
        condition = builtin("Naturals!<=", least, reduce(partial(builtin, "Naturals!+"), sizes))
    # The first test is true. It evaluates the parts of the set, which may fail even if none is
    # needed. The inner IF keeps the rules from being applied again.
    tests = make(Kind.AND, make(Kind.SUBSETEQ, EMPTY, elements), condition)
    plain = EMPTY if condition is TRUE else write_plain(make(Kind.IF, TRUE, elements, EMPTY))
    return make(Kind.IF, tests, faster, plain)


def _preselect(binder: Term, missing: frozenset[Term], if_small: Term | None) -> Term | None:
    r"""Returns a smaller set for a quantifier in an action, if there is one.

    For `x' \in S /\ rest`, the binder is `\E x' \in S : rest`. The caller still solves the guards,
    which counts their ways.
    """
    name, elements = binder.data, binder.operands[0]
    if selection := select(binder, missing):
        return _if_large(elements, selection.candidates, lambda whole: if_small or whole)
    if binder.kind is Kind.FORALL or not _is_large(elements):
        return None
    guards = takewhile(partial(candidates.is_plain_guard, missing), list_tests(binder, missing))
    element = new_bound("element")
    formula = substitute(make(Kind.AND, *guards), {name: element})
    matches = make(Kind.FILTER, elements, formula, data=element)
    is_useful = element in formula.free and name not in formula.free
    return matches if is_useful and _rewrite(matches) else None


# sizes


@lru_cache  # terms share their operands
def _fold(term: Term) -> float:
    """Returns the value of arithmetic on literal numbers, or else NaN."""
    if function := _ARITHMETIC.get(str(operator_of(term))):
        return float(function(*map(_fold, term.operands)))
    return float(term.data) if term.kind is Kind.NUMBER and abs(term.data) < 2**31 else math.nan


@lru_cache
def guess_size(term: Term, is_exact: bool = False) -> float:
    """Returns a set's size or an upper bound of it, or else NaN, which fails every comparison."""
    kind, operands = operator_of(term), term.operands
    guess = partial(guess_size, is_exact=is_exact)
    if is_exact and (term.free or kind in (Kind.FILTER, Kind.MAP, Kind.DIFFERENCE, Kind.CUP)):
        return math.nan
    if kind == INTERVAL:
        return max(_fold(operands[1]) - _fold(operands[0]) + 1, 0.0)
    if kind in (Kind.FILTER, Kind.MAP, Kind.DIFFERENCE):
        return guess(operands[0])
    if kind in (Kind.POWERSET, Kind.FUNCTION_SET):
        base = guess(operands[1]) if kind is Kind.FUNCTION_SET else 2
        return float(min(base, TOO_MANY) ** min(guess(operands[0]), 32))
    if kind in (Kind.PRODUCT, Kind.RECORD_SET):
        return math.prod(map(guess, operands))
    if parts := operands if kind is Kind.CUP else _divide_by_length(term):
        return sum(map(guess, parts))
    return float(len(set(operands))) if kind is Kind.SET else math.nan


def _is_large(elements: Term) -> bool:
    return MANY <= guess_size(elements) <= TOO_MANY


def _divide_by_length(term: Term) -> tuple[Term, ...]:
    """Returns the sets `[1..n -> T]` of which a set of sequences is the union, if it is one."""
    length = new_bound("length")
    lengths, functions = split_by_length(term, length) or (EMPTY, EMPTY)
    low, high = map(_fold, lengths.operands) if operator_of(lengths) == INTERVAL else (1, 0)
    span = range(int(low), int(high) + 1) if 0 <= low <= high <= MAX_LENGTH else ()
    return tuple(substitute(functions, {length: number(n)}) for n in span)


# rules


def _find_pointwise(binder: Term) -> tuple[Term, Term] | None:
    r"""For `{f \in [S -> T] : \A i \in S : P(i, f[i])}`, returns i and `{v \in T : P(i, v)}`.

    Only the product of these sets need be listed. The same goes for `\E` and CHOOSE.
    """
    selection = select(binder) if binder.operands[0].kind is Kind.FUNCTION_SET else None
    if not selection or selection.indices.kind is Kind.IF:  # it has a guard
        return None
    (factors,) = selection.layer.operands
    return factors.data, factors.operands[1]


def _rewrite(binder: Term) -> Term | None:
    """Returns a faster term with the value of a filter, a quantifier or a CHOOSE, if any."""
    name, (elements, formula) = binder.data, binder.operands
    tests = list_tests(binder, None) if binder.kind is Kind.FILTER and _is_large(elements) else []
    if tests and (parts := _divide_by_length(elements)):
        faster = make(Kind.UNION, make(Kind.SET, *[make_filter(name, x, tests) for x in parts]))
    elif selection := select(binder):
        if binder.kind is Kind.FORALL:
            failure = make(Kind.AND, *list_tests(binder, None))
            return make(Kind.NOT, make(Kind.EXISTS, elements, failure, data=name))
        faster = _loop_over_layers(binder, selection)
    elif tests and (passed := _nest_loops(name, elements, tests)):
        faster = make_filter(name, passed[0], tests[passed[1] :])
    else:
        return None
    return _if_large(elements, faster, lambda whole: with_operands(binder, (whole, formula)))


def _loop_over_layers(binder: Term, selection: Selection) -> Term:
    r"""Returns a filter, `\E` or CHOOSE that builds one layer of candidates at a time."""
    index, indices, layer, rest, _ = selection
    if binder.kind is Kind.FILTER:
        return selection._replace(layer=make_filter(binder.data, layer, rest)).candidates
    if not rest and layer.data == SUBSETS_WITH:  # the first subset is a witness
        count, optional, required = layer.operands
        layer = with_operands(layer, (count, _take(count, optional), required))
    has_witness = make(Kind.EXISTS, layer, make(Kind.AND, *rest), data=binder.data)
    search = make(binder.kind, indices, has_witness, data=index)
    if binder.kind is Kind.EXISTS:
        return search
    # A set of one element binds the index.
    chosen = make(Kind.CHOOSE, *has_witness.operands, data=binder.data)
    only = make(Kind.MAP, make(Kind.SET, search), chosen, data=index)
    return make(Kind.CHOOSE, only, TRUE, data=index)


def _nest_loops(name: Term, elements: Term, tests: list[Term]) -> tuple[Term, int] | None:
    """Returns the elements that pass some leading tests, and the number of these.

    They read only parts of an element, and no state: it would be slow to join the parts often.
    """
    if elements.kind in (Kind.RECORD_SET, Kind.PRODUCT):
        parts, whole, read = _divide_into_fields(name, elements)
    elif elements.kind in (Kind.FUNCTION_SET, Kind.POWERSET):
        parts, whole, read = _divide_into_halves(name, elements)
    else:
        return None

    @cache
    def visit(term: Term) -> Term:
        return read(with_operands(term, map(visit, term.operands))) if name in term.free else term

    normal = (visit(candidates.normalise(name, elements, test)) for test in tests)
    usable = list(takewhile(lambda test: test.free <= parts.keys(), normal))
    if not usable or elements.free:
        return None
    *outer, (innermost, choices) = parts.items()
    selected = make(Kind.MAP, make_filter(innermost, choices, usable), whole, data=innermost)
    for part, choices in reversed(outer):
        selected = make(Kind.UNION, make(Kind.MAP, choices, selected, data=part))
    return selected, len(usable)


Division = tuple[dict[Term, Term], Term, Callable[[Term], Term]]
"""The names for the parts of an element, with their sets; the element as a term of these names; and
a function that makes an operator read the parts in place of the element, if it can."""


def _divide_into_fields(name: Term, elements: Term) -> Division:
    parts = {new_bound("field"): choices for choices in elements.operands}
    is_record = elements.kind is Kind.RECORD_SET
    fields = dict(zip(candidates.list_fields(name, elements), parts, strict=True))
    whole = make(Kind.RECORD if is_record else Kind.TUPLE, *parts, data=elements.data)
    return parts, whole, lambda term: fields.get(term, term)


def _divide_into_halves(name: Term, elements: Term) -> Division:
    base, *others = elements.operands
    halves = _halve(base)
    low, high = new_bound("low"), new_bound("high")
    sets = [make(elements.kind, half, *others) for half in halves]

    def read_function(term: Term) -> Term:
        if term.kind is not Kind.APPLY or term.operands[0] is not name:
            return term
        key = term.operands[1]
        entries = (make(Kind.APPLY, part, key) for part in (low, high))
        return make(Kind.IF, make(Kind.IN, key, halves[0]), *entries)

    def read_set(term: Term) -> Term:
        kind = operator_of(term)
        position = int(kind is Kind.IN)
        if kind not in _JOINS or term.operands[position] is not name:
            return term
        before, after = term.operands[:position], term.operands[position + 1 :]
        return _JOINS[kind](*[with_operands(term, (*before, x, *after)) for x in (low, high)])

    parts = dict(zip((low, high), sets, strict=True))
    if elements.kind is Kind.POWERSET:
        return parts, make(Kind.CUP, low, high), read_set
    return parts, builtin("TLC!@@", low, high), read_function


# For the operators that can take the halves of a set one by one, how their results are joined.
_JOINS: dict[Kind | str, Callable[[Term, Term], Term]] = {
    Kind.IN: partial(make, Kind.OR),
    Kind.EXISTS: partial(make, Kind.OR),
    Kind.FORALL: partial(make, Kind.AND),
    CARDINALITY: partial(builtin, "Naturals!+"),
}


def _halve(elements: Term) -> tuple[Term, Term]:
    """Returns the first half of a set in TLC's order, and the rest."""
    first = _take(builtin(r"Naturals!\div", builtin(CARDINALITY, elements), number(2)), elements)
    return first, make(Kind.DIFFERENCE, elements, first)


def _take(count: Term, elements: Term) -> Term:
    """Returns the set of the first elements of a set in TLC's order."""
    position = new_bound("position")
    element = make(Kind.APPLY, builtin("SequencesExt!SetToSeq", elements), position)
    return make(Kind.MAP, builtin(INTERVAL, number(1), count), element, data=position)
