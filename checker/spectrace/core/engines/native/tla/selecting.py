r"""Rewrites a selection from a large set, so that the rejected elements are never built.

Machine code interns each element of a set that it lists. That takes longer than TLC needs to test
an element, and fills the heap. So a filter becomes a term that lists less:

    {s \in SUBSET S : \A e \in s : P(e)}         SUBSET {e \in S : P(e)}
    {s \in SUBSET S : P(Cardinality(s))}         the subsets of each size that passes
    {s \in UNION {[1..n -> T] : n \in N} : P}    a filter for each length
    {r \in [a : A, b : B] : P(r.a, r.b)}         a loop over A around one over B
    {f \in [S -> T] : P(f[i], f[j])}             the same, for the functions on each half of S

The last rule interns only the square root of the functions, and serves subsets too. Only the
leading conjuncts of a filter are used, and the others test the result. A condition on each entry of
a function needs a product of sets, which is no term, so expressions.py writes its code.

Invariant: a result evaluates at least what TLC evaluates for the original, and so meets each error.
If it meets another, the reference evaluator gets an enclosing unit, which has the original.
"""

from __future__ import annotations

import math
import operator
from collections.abc import Callable
from functools import cache, lru_cache, partial
from itertools import takewhile

from spectrace.core.engines.native.tla.analysis import INTERVAL, operator_of
from spectrace.core.engines.native.tla.rewriting import replace_part
from spectrace.core.tla.semantics.terms import (
    BINDERS,
    Kind,
    Term,
    conjuncts,
    make,
    new_bound,
    number,
    string,
    substitute,
    walk,
    with_operands,
)

MANY = 1 << 16  # elements, from which the further code of a rewritten filter pays
FEW = 32  # functions, below which testing all is faster than testing their entries
BUILDING_COST = 3  # of building and testing a function, over that of testing a cached one
TOO_MANY = 1 << 30  # only the reference evaluator may cope, by stopping at a first element
CARDINALITY = "FiniteSets!Cardinality"
EMPTY = make(Kind.SET)
_ARITHMETIC = {"Naturals!+": operator.add, "Naturals!-": operator.sub, "Naturals!*": operator.mul}


class Selector:
    """Rewrites filters. It caches the results, so that all code has the same bound names."""

    def __init__(self) -> None:
        self.rewrite = cache(_rewrite)
        self.find_pointwise = cache(_find_pointwise)
        self.preselect = cache(self._preselect)

    def _preselect(self, name: Term, elements: Term, rest: Term, missing: frozenset[Term]) -> Term:
        r"""Returns the set of `x' \in S /\ rest` or `\E x \in S : rest` in an action.

        If a rule applies, that is a filter by the leading guards. The caller still solves them,
        which counts their ways. The filter's result is interned, so the set must be a large one.
        """
        if elements.has_effects or not _guess_size(elements) >= MANY:
            return elements
        element = new_bound("element")
        guards = _list_guards(name, elements, conjuncts(rest), missing - {name})
        formula = substitute(make(Kind.AND, *guards), {name: element})
        selection = make(Kind.FILTER, elements, formula, data=element)
        if guards and guards[0].kind is Kind.FORALL and elements.kind is not Kind.POWERSET:
            is_faster = bool(self.find_pointwise(selection))  # the other rules stop at a FALSE
        else:
            is_faster = bool(guards and name in guards[0].free and self.rewrite(selection))
        return selection if is_faster and name not in formula.free else elements


def _list_guards(
    name: Term, elements: Term, rest: list[Term], missing: frozenset[Term]
) -> list[Term]:
    r"""Returns the leading conjuncts by which a set may be filtered.

    A first `\A` stands alone, and needs a rule that tests all its elements, whatever their order.
    """
    is_plain = partial(_is_plain_guard, missing)
    if not rest or rest[0].kind is not Kind.FORALL:
        return list(takewhile(is_plain, rest))
    base, body = rest[0].operands
    has_rule = elements.kind is not Kind.POWERSET or (base is name and name not in body.free)
    return rest[:1] if has_rule and is_plain(base) and is_plain(body) else []


def _is_plain_guard(missing: frozenset[Term], term: Term) -> bool:
    r"""Does a conjunct assign nothing, and evaluate no more in an action than as a formula?

    In an action, TLC tries each disjunct and each witness, and takes the elements of a `\A` in
    another order. So it may meet further errors.
    """
    if term.kind in (Kind.IF, Kind.IMPLIES, Kind.AND):
        parts = term.operands if term.kind is Kind.AND else term.operands[1:]
        if not all(_is_plain_guard(missing, part) for part in parts):
            return False
    is_branching = term.kind in (Kind.OR, Kind.EXISTS, Kind.FORALL, Kind.CALL, Kind.ACTION)
    return not (is_branching or term.has_effects) and term.free.isdisjoint(missing)


def _builtin(name: str, *operands: Term) -> Term:
    return make(Kind.BUILTIN, *operands, data=name)


def _filter(name: Term, elements: Term, tests: list[Term]) -> Term:
    return make(Kind.FILTER, elements, make(Kind.AND, *tests), data=name) if tests else elements


# sizes


@lru_cache  # terms share their operands
def _fold(term: Term) -> float:
    """Returns the value of arithmetic on literal numbers, or else NaN."""
    if function := _ARITHMETIC.get(str(operator_of(term))):
        return float(function(*map(_fold, term.operands)))
    return float(term.data) if term.kind is Kind.NUMBER and abs(term.data) < 2**31 else math.nan


@lru_cache
def _guess_size(term: Term) -> float:
    """Returns an upper bound of a set's size, or NaN, which fails every comparison."""
    kind, operands = operator_of(term), term.operands
    if kind == INTERVAL:
        return max(_fold(operands[1]) - _fold(operands[0]) + 1, 0.0)
    if kind in (Kind.FILTER, Kind.MAP, Kind.DIFFERENCE):
        return _guess_size(operands[0])
    if kind in (Kind.POWERSET, Kind.FUNCTION_SET):
        base = _guess_size(operands[1]) if kind is Kind.FUNCTION_SET else 2
        return float(min(base, TOO_MANY) ** min(_guess_size(operands[0]), 32))
    if kind in (Kind.PRODUCT, Kind.RECORD_SET):
        return math.prod(map(_guess_size, operands))
    if parts := operands if kind is Kind.CUP else _divide_by_length(term):
        return sum(map(_guess_size, parts))
    return float(len(operands)) if kind is Kind.SET else math.nan


def _is_large(elements: Term) -> bool:
    return MANY <= _guess_size(elements) <= TOO_MANY


def _divide_by_length(term: Term) -> tuple[Term, ...]:
    """Returns the sets `[1..n -> T]` of which a set of sequences is the union, if it is one."""
    if operator_of(term) in ("SequencesExt!SeqOf", "SequencesExt!BoundedSeq"):
        items, low, high = term.operands[0], 0.0, _fold(term.operands[1])
    elif term.kind is Kind.UNION and term.operands[0].kind is Kind.MAP:
        length, (lengths, functions) = term.operands[0].data, term.operands[0].operands
        if operator_of(lengths) != INTERVAL or functions.kind is not Kind.FUNCTION_SET:
            return ()
        keys, items = functions.operands
        if keys is not _builtin(INTERVAL, number(1), length) or length in items.free:
            return ()
        low, high = map(_fold, lengths.operands)
    else:
        return ()
    span = range(int(low), int(high) + 1) if 0 <= low <= high <= 32 else ()
    domains = (_builtin(INTERVAL, number(1), number(n)) for n in span)
    return tuple(make(Kind.FUNCTION_SET, domain, items) for domain in domains)


# rules


def _list_tests(binder: Term) -> list[Term]:
    """Returns the conjuncts of a binder, with the domain of a function in place of `DOMAIN f`.

    There are none if moving them might repeat an effect, or give a name another meaning.
    """
    name, (elements, formula) = binder.data, binder.operands
    parts = list(walk([formula]))
    rebound = {part.data for part in parts if part.kind in BINDERS} & {name, *elements.free}
    if rebound or binder.has_effects or any(x.kind in (Kind.ENABLED, Kind.COMPOSE) for x in parts):
        return []
    if elements.kind is Kind.FUNCTION_SET:
        keys = elements.operands[0]
        formula = replace_part(formula, make(Kind.DOMAIN, name), keys)
        if operator_of(keys) == INTERVAL and keys.operands[0] is number(1):
            length = _builtin("Sequences!Len", name)
            formula = replace_part(formula, _builtin(INTERVAL, number(1), length), keys)
            formula = replace_part(formula, length, _builtin(CARDINALITY, keys))
    return conjuncts(formula)


def _find_pointwise(binder: Term) -> tuple[Term, Term] | None:
    r"""For `{f \in [S -> T] : \A i \in S : P(i, f[i])}`, returns i and `{v \in T : P(i, v)}`.

    Only the product of these sets need be listed. The same goes for `\E` and CHOOSE.
    """
    functions = binder.operands[0]
    if functions.kind is not Kind.FUNCTION_SET or _guess_size(functions) < MANY:
        return None
    keys, choices = functions.operands
    key, value = new_bound("key"), new_bound("value")

    def test_entry(test: Term) -> Term | None:
        r"""Returns P(key, value). The `\A` over S may lie within others, as in `\A i, j \in S`."""
        if test.kind is not Kind.FORALL or binder.data in test.operands[0].free:
            return None
        body = replace_part(test.operands[1], test.data, key)
        body = replace_part(body, make(Kind.APPLY, binder.data, key), value)
        if test.operands[0] is keys and body.free.isdisjoint([binder.data, test.data]):
            return body
        inner = test_entry(test.operands[1])
        return inner and with_operands(test, (test.operands[0], inner))

    tests = list(filter(None, takewhile(bool, map(test_entry, _list_tests(binder)))))
    return (key, _filter(value, choices, tests)) if tests else None


def _rewrite(term: Term) -> Term | None:
    """Returns a faster term with the value of a filter, if there is one."""
    name, elements = term.data, term.operands[0]
    tests = _list_tests(term) if _is_large(elements) else []
    if not tests:
        return None
    if parts := _divide_by_length(elements):
        selected = make(Kind.UNION, make(Kind.SET, *[_filter(name, x, tests) for x in parts]))
    elif name not in tests[0].free:
        selected = make(Kind.IF, tests[0], _filter(name, elements, tests[1:]), EMPTY)
    elif fewer := _select_subsets(name, elements, tests[0]):
        selected = _filter(name, fewer, tests[1:])
    elif passed := _nest_loops(name, elements, tests):
        selected = _filter(name, passed[0], tests[passed[1] :])
    else:
        return None
    # The test is true. It evaluates the parts of the set, which may fail even if none is needed.
    return make(Kind.IF, make(Kind.SUBSETEQ, EMPTY, elements), selected, EMPTY)


def _select_subsets(name: Term, subsets: Term, test: Term) -> Term | None:
    """Returns the subsets that pass a condition on each element, or on their size."""
    if subsets.kind is not Kind.POWERSET:
        return None
    (base,) = subsets.operands
    if test.kind is Kind.FORALL and test.operands[0] is name and name not in test.operands[1].free:
        return make(Kind.POWERSET, _filter(test.data, base, [test.operands[1]]))
    size = new_bound("size")
    test = replace_part(test, _builtin(CARDINALITY, name), size)
    if name in test.free:
        return None
    sizes = _filter(size, _builtin(INTERVAL, number(0), _builtin(CARDINALITY, base)), [test])
    of_size = _builtin("FiniteSetsExt!kSubset", size, base)
    return make(Kind.UNION, make(Kind.MAP, sizes, of_size, data=size))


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

    usable = list(takewhile(lambda test: test.free <= parts.keys(), map(visit, tests)))
    if not usable or elements.free:
        return None
    *outer, (innermost, choices) = parts.items()
    selected = make(Kind.MAP, _filter(innermost, choices, usable), whole, data=innermost)
    for part, choices in reversed(outer):
        selected = make(Kind.UNION, make(Kind.MAP, choices, selected, data=part))
    return selected, len(usable)


Division = tuple[dict[Term, Term], Term, Callable[[Term], Term]]
"""The names for the parts of an element, with their sets; the element as a term of these names; and
a function that makes an operator read the parts in place of the element, if it can."""


def _divide_into_fields(name: Term, elements: Term) -> Division:
    parts = {new_bound("field"): choices for choices in elements.operands}
    is_record = elements.kind is Kind.RECORD_SET
    keys = map(string, elements.data) if is_record else map(number, range(1, len(parts) + 1))
    fields = {make(Kind.APPLY, name, key): part for key, part in zip(keys, parts, strict=True)}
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
    return parts, _builtin("TLC!@@", low, high), read_function


# For the operators that can take the halves of a set one by one, how their results are joined.
_JOINS: dict[Kind | str, Callable[[Term, Term], Term]] = {
    Kind.IN: partial(make, Kind.OR),
    Kind.EXISTS: partial(make, Kind.OR),
    Kind.FORALL: partial(make, Kind.AND),
    CARDINALITY: partial(_builtin, "Naturals!+"),
}


def _halve(elements: Term) -> tuple[Term, Term]:
    """Returns the first half of a set in TLC's order, and the rest."""
    position = new_bound("position")
    element = make(Kind.APPLY, _builtin("SequencesExt!SetToSeq", elements), position)
    middle = _builtin(r"Naturals!\div", _builtin(CARDINALITY, elements), number(2))
    first = make(Kind.MAP, _builtin(INTERVAL, number(1), middle), element, data=position)
    return first, make(Kind.DIFFERENCE, elements, first)
