r"""Finds the *candidates* of a large set: a subset with all the elements that may pass a condition.

The condition is a list of conjuncts, its tests. A rule uses those that hold part by part:

    s \in SUBSET S      \A e \in s : P(e)      leaves SUBSET {e \in S : P(e)}, like s \subseteq T
                        T \subseteq s          leaves the subsets that include T, like x \in s
                        P(Cardinality(s))      leaves the subsets of each size that passes
    f \in [S -> T]      \A i \in S : P(f[i])   leaves the product of the sets {v \in T : P(v)}
    r \in [a : A, ...]  P(r.a)                 leaves [a : {v \in A : P(v)}, ...], also for tuples
    s \in SeqOf(T, n)                          is [1..k -> T] for each length k

The result is a term, which the reference evaluator (listing.py) and the compiler (selecting.py in
engines/native/tla/) evaluate. Its filters may have candidates in turn. Candidates keep their order,
so CHOOSE and the order of steps do not change, and an action has no way with a rejected element.

A rule evaluates a test on every part that an element can have, and so meets each evaluation error
that the test has for a rejected element. It may meet others, so after an error the caller must list
the whole set. Only the leading tests are used, since an earlier one may fail for a rejected
element. The exception is a set of more than HUGE elements, which would otherwise get no verdict.

Terms are compared by identity, so those given here must have no locations.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable
from functools import partial
from itertools import takewhile
from typing import NamedTuple

from spectrace.core.tla.semantics.builtins import FUNCTIONS_FROM, SUBSETS_WITH
from spectrace.core.tla.semantics.terms import (
    BINDERS,
    LITERALS,
    NAMES,
    TRUE,
    Kind,
    Term,
    make,
    new_bound,
    number,
    replace_part,
    string,
    substitute,
    walk,
    with_operands,
)

HUGE = 1 << 24  # elements; machine code lists no more
EMPTY = make(Kind.SET)
INTERVAL = "Naturals!.."
CARDINALITY = "FiniteSets!Cardinality"


class Selection(NamedTuple):
    """Candidates in layers. The elements of a layer come before those of a greater index."""

    name: Term
    """The bound name for the index, which is a size or a length if there are several layers."""
    indices: Term
    layer: Term
    rest: list[Term]
    """The tests that a candidate may still fail."""
    reads_parts: bool
    """Has a test of the element been used?"""

    @property
    def candidates(self) -> Term:
        return make(Kind.UNION, make(Kind.MAP, self.indices, self.layer, data=self.name))


def builtin(name: str, *operands: Term) -> Term:
    return make(Kind.BUILTIN, *operands, data=name)


def make_filter(name: Term, elements: Term, tests: list[Term]) -> Term:
    return make(Kind.FILTER, elements, make(Kind.AND, *tests), data=name) if tests else elements


def split_by_length(elements: Term, length: Term) -> tuple[Term, Term] | None:
    """For a set of bounded sequences, returns the lengths and `[1..length -> T]`."""
    if elements.data in ("SequencesExt!SeqOf", "SequencesExt!BoundedSeq") and elements.operands:
        items, lengths = elements.operands[0], builtin(INTERVAL, number(0), elements.operands[1])
    elif elements.kind is Kind.UNION and (family := elements.operands[0]).kind is Kind.MAP:
        lengths, functions = family.operands
        if functions.kind is not Kind.FUNCTION_SET:
            return None
        keys, items = functions.operands
        if keys is not builtin(INTERVAL, number(1), family.data) or family.data in items.free:
            return None
    else:
        return None
    return lengths, make(Kind.FUNCTION_SET, builtin(INTERVAL, number(1), length), items)


# tests


def _flatten(formula: Term) -> list[Term]:
    """Returns the conjuncts, also of the formula that an ACTION names."""
    if formula.kind is Kind.ACTION:
        return _flatten(formula.operands[0])
    is_conjunction = formula.kind is Kind.AND
    return [x for part in formula.operands for x in _flatten(part)] if is_conjunction else [formula]


def list_tests(binder: Term, missing: frozenset[Term] | None, may_skip: bool = False) -> list[Term]:
    r"""Returns the tests that an element must pass to matter: for `\A`, to be a counterexample.

    There are none if moving them might repeat an effect, or give a name another meaning.

    missing: if the binder is solved as a part of an action, the variables without a value.
    """
    name, (elements, formula) = binder.data, binder.operands
    parts = list(walk([formula]))
    rebound = {part.data for part in parts if part.kind in BINDERS} & {name, *elements.free}
    has_search = any(x.kind in (Kind.ENABLED, Kind.COMPOSE) for x in parts)
    if rebound or has_search or binder.has_effects or name in elements.free:
        return []
    if binder.kind is not Kind.FORALL:
        tests = _flatten(formula)
    elif formula.kind is Kind.IMPLIES or (formula.kind is Kind.IF and formula.operands[2] is TRUE):
        failure = [make(Kind.NOT, formula.operands[1])] if missing is None else []
        tests = _flatten(formula.operands[0]) + failure
    elif formula.kind is Kind.NOT:
        tests = _flatten(formula.operands[0])
    else:
        tests = [make(Kind.NOT, formula)] if missing is None else []
    if may_skip:
        for test in tests:  # this visits the appended ones too
            if test.kind is Kind.EXISTS:  # `\E y \in T : P /\ Q(y)` implies P
                tests += [x for x in _flatten(test.operands[1]) if test.data not in x.free]
        return [test for test in tests if test.free.isdisjoint(missing or ())]
    if missing is None:
        return tests

    def is_guard(test: Term) -> bool:
        if binder.kind is Kind.FORALL:  # a premise does not branch
            return test.free.isdisjoint(missing)
        # A rule takes all elements of a `\A`, so their order in an action does not matter.
        parts = test.operands if test.kind is Kind.FORALL else (test,)
        return all(is_plain_guard(missing, part) for part in parts)

    return list(takewhile(is_guard, tests))


def is_plain_guard(missing: frozenset[Term], term: Term) -> bool:
    r"""Does a conjunct assign nothing, and evaluate no more in an action than as a formula?

    In an action, TLC tries each disjunct and each witness, and takes the elements of a `\A` in
    another order. So it may meet further errors.
    """
    if term.kind in (Kind.IF, Kind.IMPLIES, Kind.AND):
        parts = term.operands if term.kind is Kind.AND else term.operands[1:]
        if not all(is_plain_guard(missing, part) for part in parts):
            return False
    is_branching = term.kind in (Kind.OR, Kind.EXISTS, Kind.FORALL, Kind.CALL, Kind.ACTION)
    return not (is_branching or term.has_effects) and term.free.isdisjoint(missing)


def normalise(name: Term, elements: Term, test: Term) -> Term:
    r"""Writes `~\E` as `\A`, and the domain and length of a function in terms of its set."""
    if test.kind is Kind.NOT and (some := test.operands[0]).kind is Kind.EXISTS:
        test = make(Kind.FORALL, some.operands[0], make(Kind.NOT, some.operands[1]), data=some.data)
    if elements.kind is Kind.FUNCTION_SET:
        keys = elements.operands[0]
        test = replace_part(test, make(Kind.DOMAIN, name), keys)
        if keys.data == INTERVAL and keys.operands[:1] == (number(1),):
            length = builtin("Sequences!Len", name)
            test = replace_part(test, builtin(INTERVAL, number(1), length), keys)
            test = replace_part(test, length, builtin(CARDINALITY, keys))
    return test


# rules


class _Rule(ABC):
    """Collects the tests that it can use, and builds the layers from them."""

    def __init__(self, name: Term, elements: Term) -> None:
        self.name = name
        self.elements = elements
        self.guards: list[Term] = []
        """Conditions without which there is no candidate."""
        self.is_exact = True
        """Do all candidates pass the tests so far?"""

    @abstractmethod
    def add(self, test: Term) -> bool:
        """Uses a test if possible, and returns whether it has."""

    @abstractmethod
    def build(self, index: Term, indices: Term) -> tuple[Term, Term]:
        """Returns the indices and the layer. It keeps `indices` unless it makes layers."""


class _Subsets(_Rule):
    def __init__(self, name: Term, elements: Term) -> None:
        super().__init__(name, elements)
        self._allowed = elements.operands[0]
        self._required = EMPTY
        self._size = new_bound("size")
        self._size_tests: list[Term] = []

    def add(self, test: Term) -> bool:
        name, item = self.name, new_bound("item")
        size_test = replace_part(test, builtin(CARDINALITY, name), self._size)
        is_zero = make(Kind.EQUAL, self._size, number(0))
        size_test = replace_part(size_test, make(Kind.EQUAL, name, EMPTY), is_zero)
        if name not in size_test.free:
            self._size_tests.append(size_test)
        elif test.kind is Kind.FORALL and self._find_other(test, 0):
            self._allowed = make_filter(test.data, self._allowed, [test.operands[1]])
        elif self._excludes(test):
            self.guards.append(substitute(test, {name: EMPTY}))  # it is true, unless it fails
            test = substitute(test, {name: make(Kind.SET, item)})
            self._allowed = make_filter(item, self._allowed, [test])
        elif part := self._find_required(test):
            self._required = make(Kind.CUP, self._required, part)
        else:
            return False
        return True

    def _find_other(self, term: Term, position: int) -> Term | None:
        """If the subset is one of two operands and is not in the other, returns that."""
        other = term.operands[1 - position]
        is_alone = term.operands[position] is self.name and self.name not in other.free
        return other if is_alone else None

    def _find_required(self, test: Term) -> Term | None:
        """If a test says that some values are in the subset, returns the set of these."""
        if test.kind is Kind.FORALL and self.name not in test.operands[0].free:
            part = self._find_required(test.operands[1])
            family = part and make(Kind.MAP, test.operands[0], part, data=test.data)
            return family and make(Kind.UNION, family)
        part = self._find_other(test, 1) if test.kind in (Kind.IN, Kind.SUBSETEQ) else None
        return make(Kind.SET, part) if part and test.kind is Kind.IN else part

    def _excludes(self, test: Term) -> bool:
        """Does a test say that some values are not in the subset?"""
        if test.kind is Kind.FORALL:
            return self.name not in test.operands[0].free and self._excludes(test.operands[1])
        if test.kind is Kind.NOT:
            return test.operands[0].kind is Kind.IN and bool(self._find_other(test.operands[0], 1))
        if test.kind is Kind.EQUAL:
            common, other = test.operands
            is_disjoint = common.kind is Kind.CAP and other is EMPTY
            return is_disjoint and any(self._find_other(common, side) for side in (0, 1))
        is_in_subsets = test.kind is Kind.IN and test.operands[1].kind is Kind.POWERSET
        return (is_in_subsets or test.kind is Kind.SUBSETEQ) and bool(self._find_other(test, 0))

    def build(self, index: Term, indices: Term) -> tuple[Term, Term]:
        base, allowed, required = self.elements.operands[0], self._allowed, self._required
        if not self._size_tests and required is EMPTY:
            return indices, make(Kind.POWERSET, allowed)
        total, least, most = (builtin(CARDINALITY, x) for x in (base, required, allowed))
        sizes = make_filter(self._size, builtin(INTERVAL, number(0), total), self._size_tests)
        # Each set is evaluated whatever the others are, since it may fail. So may comparing the
        # required elements with those that are not allowed.
        fits = make(Kind.AND, *[make(Kind.SUBSETEQ, required, x) for x in (base, allowed)])
        first = make(Kind.IF, fits, least, builtin("Naturals!+", total, number(1)))
        optional = make(Kind.DIFFERENCE, allowed, required)
        layer = builtin(SUBSETS_WITH, builtin("Naturals!-", index, least), optional, required)
        return make(Kind.CAP, sizes, builtin(INTERVAL, first, most)), layer


class _Fields(_Rule):
    """The rule for records and tuples."""

    def __init__(self, name: Term, elements: Term) -> None:
        super().__init__(name, elements)
        self._value = new_bound("value")
        self._tests: dict[Term, list[Term]] = {x: [] for x in list_fields(name, elements)}

    def add(self, test: Term) -> bool:
        for field, tests in self._tests.items():
            if self.name not in (own := replace_part(test, field, self._value)).free:
                tests.append(own)
                return True
        return False

    def build(self, index: Term, indices: Term) -> tuple[Term, Term]:
        select = partial(make_filter, self._value)
        factors = map(select, self.elements.operands, self._tests.values())
        return indices, with_operands(self.elements, factors)


def list_fields(name: Term, elements: Term) -> list[Term]:
    """For an element of a product or a set of records, returns its part for each operand."""
    positions = map(number, range(1, len(elements.operands) + 1))
    keys = map(string, elements.data) if elements.kind is Kind.RECORD_SET else positions
    return [make(Kind.APPLY, name, key) for key in keys]


class _Entries(_Rule):
    """The rule for functions."""

    def __init__(self, name: Term, elements: Term) -> None:
        super().__init__(name, elements)
        self._key, self._value = new_bound("key"), new_bound("value")
        self._tests: list[tuple[Term, Term]] = []  # the keys that each reads, and the test

    def add(self, test: Term) -> bool:
        if entry_test := self._test_entry(test) or self._test_one_entry(test):
            self._tests.append(entry_test)
            self.is_exact &= entry_test[0] is self.elements.operands[0]
        return bool(entry_test)

    def _test_entry(self, test: Term) -> tuple[Term, Term] | None:
        r"""Handles `\A i \in S : P(i, f[i])`, also within another `\A`, as in `\A i, j \in S`."""
        if test.kind is not Kind.FORALL or self.name in test.operands[0].free:
            return None
        keys, formula = test.operands
        body = replace_part(formula, test.data, self._key)
        body = replace_part(body, make(Kind.APPLY, self.name, self._key), self._value)
        if body.free.isdisjoint([self.name, test.data]):
            return keys, body
        inner = self._test_entry(formula)
        if inner is None or test.data in inner[0].free:
            return None
        return inner[0], with_operands(test, (keys, inner[1]))

    def _test_one_entry(self, test: Term) -> tuple[Term, Term] | None:
        """Handles `P(f[k])` for a key that cannot fail, and a test that does not read f."""
        if self.name not in test.free:
            self.is_exact = False  # without keys, it is never evaluated
            return self.elements.operands[0], test
        entry = next((x for x in walk([test]) if x.operands[:1] == (self.name,)), TRUE)
        if entry.kind is not Kind.APPLY or entry.operands[1].kind not in LITERALS | NAMES:
            return None
        body = replace_part(test, entry, self._value)
        key = entry.operands[1]
        is_only = self.name not in body.free and key.free <= test.free - {self.name}
        return (make(Kind.SET, key), body) if is_only else None

    def build(self, index: Term, indices: Term) -> tuple[Term, Term]:
        if not self._tests:
            return indices, self.elements
        keys, values = self.elements.operands
        tests: list[Term] = []
        for read, test in reversed(self._tests):
            if read is keys:
                tests = [test, *tests]
                continue
            # A test that reads other keys may fail, and so must get every function that is left.
            own = make(Kind.IF, make(Kind.IN, self._key, read), make(Kind.AND, test), TRUE)
            is_inside = make(Kind.SUBSETEQ, read, keys)
            tests = [make(Kind.IF, is_inside, make(Kind.AND, own, *tests), TRUE)]
        factors = make(Kind.FUNCTION, keys, make_filter(self._value, values, tests), data=self._key)
        return indices, builtin(FUNCTIONS_FROM, factors)


_RULES: dict[Kind, Callable[[Term, Term], _Rule]] = {
    Kind.POWERSET: _Subsets,
    Kind.FUNCTION_SET: _Entries,
    Kind.PRODUCT: _Fields,
    Kind.RECORD_SET: _Fields,
}


def _as_filter(elements: Term) -> Term | None:
    r"""Returns a filter itself, and one for the common `(SUBSET S) \ {{}}`."""
    if elements.kind is Kind.DIFFERENCE and elements.operands[1] is make(Kind.SET, EMPTY):
        name = new_bound("subset")
        is_empty = make(Kind.EQUAL, name, EMPTY)
        return make_filter(name, elements.operands[0], [make(Kind.NOT, is_empty)])
    return elements if elements.kind is Kind.FILTER else None


def select(binder: Term, missing: frozenset[Term] | None, may_skip: bool) -> Selection | None:
    """Returns the candidates of a binder's set, if a rule applies.

    missing: as for `list_tests`. may_skip: pass over the tests that no rule can use.
    """
    name, elements, index = binder.data, binder.operands[0], new_bound("index")
    base, filters = elements, []
    while inner_filter := _as_filter(base):
        base = base.operands[0]
        filters.append(inner_filter)
    by_length = split_by_length(base, index)
    indices, layer = by_length or (make(Kind.SET, number(0)), base)
    if layer.kind not in _RULES:
        return None
    may_skip &= not filters
    tests = list_tests(binder, missing, may_skip)
    own = len(tests)
    if not tests:
        return None
    for each in filters:  # the tests of a filter come before those of its elements
        inner = [substitute(x, {each.data: name}) for x in list_tests(each, None)]
        if not inner or any(x.data is name for x in walk(inner) if x.kind in BINDERS):
            return None
        tests = inner + tests
    rule = _RULES[layer.kind](name, layer)
    rest: list[Term] = []
    is_leading, reads_parts = True, False
    for position, written in enumerate(tests):
        test = normalise(name, layer, written)
        is_leading &= name not in test.free
        if is_leading:
            rule.guards.append(test)
        elif rule.add(test):
            reads_parts |= name in test.free
            rest += [] if rule.is_exact else [written]
        elif may_skip:
            rest.append(written)
        else:
            rest += tests[position:]
            break
    if len(rest) > own or not (reads_parts or rule.guards or by_length):
        return None
    indices, layer = rule.build(index, indices)
    if rule.guards and by_length:
        indices = make_filter(index, indices, rule.guards)
    elif rule.guards:
        indices = make(Kind.IF, make(Kind.AND, *rule.guards), indices, EMPTY)
    return Selection(index, indices, layer, rest, reads_parts)
