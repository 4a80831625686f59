"""Replaces a bag by the set of its elements, if no property reads its counts.

Invariant: each step of the module is a step of the result, for the domains of the bags. A test of a
count may come out either way, and taking an element may or may not remove it. Any other use of a
count prevents the abstraction.
"""

from __future__ import annotations

from dataclasses import replace

from spectrace.core.interface.tla import (
    FALSE,
    TRUE,
    Kind,
    Model,
    Term,
    make,
    new_bound,
    walk,
    with_operands,
)
from spectrace.proofs.tla.translation import forms
from spectrace.proofs.tla.translation.bags import BAG_MAKERS
from spectrace.proofs.tla.translation.forms import EMPTY_SET, is_same, operator
from spectrace.proofs.tla.translation.paths import Choice


def abstract_bag(model: Model, variable: Term) -> Model | None:
    """The model in which the variable is the domain of the bag, if it is one and that is sound."""
    assert model.init
    assert model.next
    for is_positive in (True, False):
        bag = _Bag(variable, is_positive)
        init = bag.loosen(model.init, variable)
        starts = list(bag.values)
        action = bag.loosen(model.next, make(Kind.NEXT, data=variable.data))
        formulas = (*model.invariants, *model.action_properties)
        terms = [init, action, *(bag.read_keys(formula.term) for formula in formulas)]
        if is_positive and not all(map(bag.has_positive_counts, bag.values)):
            continue
        is_bag = any(map(_counts_copies, walk(bag.values))) and all(map(_is_new_bag, starts))
        if not is_bag or any(map(_is_assertion, walk(bag.dropped))) or any(map(bag.is_in, terms)):
            return None
        init, action, *terms = map(bag.restore_variable, terms)
        claims = tuple(replace(x, term=term) for x, term in zip(formulas, terms, strict=True))
        count = len(model.invariants)
        return replace(
            model,
            init=init,
            next=action,
            invariants=claims[:count],
            action_properties=claims[count:],
        )
    return None


class _Bag:
    """is_positive: assume that all its counts are. The caller must check that of its `values`."""

    def __init__(self, variable: Term, is_positive: bool) -> None:
        self.is_positive = is_positive
        primed = make(Kind.NEXT, data=variable.data)
        self.domains = {variable: new_bound("keys"), primed: new_bound("keys")}
        """A name for each, so that it shows whether the bag itself is still used."""
        self.values: list[Term] = []
        self.dropped: list[Term] = []
        """The tests and counts that are no longer evaluated."""
        self._choices: list[Choice] = []

    def is_in(self, term: Term) -> bool:
        return any(not part.free.isdisjoint(self.domains) for part in walk([term]))

    def restore_variable(self, term: Term) -> Term:
        variables = {name: variable for variable, name in self.domains.items()}
        return forms.rewrite(term, lambda part: variables.get(part, part))

    def loosen(self, term: Term, target: Term) -> Term:
        """A formula that follows from an action, or from the initial predicate."""
        operands = term.operands
        if term.free.isdisjoint(self.domains):
            return term
        if term.kind in (Kind.AND, Kind.OR, Kind.ACTION):
            return with_operands(term, [self.loosen(operand, target) for operand in operands])
        if term.kind is Kind.EXISTS and operands[0].kind is Kind.FILTER:
            body = make(Kind.AND, forms.body_at(operands[0], term.data), operands[1])
            return self.loosen(with_operands(term, [operands[0].operands[0], body]), target)
        first, self._choices = self._choices, []
        if term.kind in (Kind.EXISTS, Kind.IF, Kind.IMPLIES):
            rest = [self.loosen(operand, target) for operand in operands[1:]]
            term = with_operands(term, [self._guess_tests(operands[0]), *rest])
        elif term.kind is Kind.EQUAL and operands[0] is target:
            self.values.append(operands[1])
            keys = self._guess_tests(self._list_keys(operands[1]))
            term = with_operands(term, [self.domains[target], keys])
        else:
            term = self._guess_tests(term)
        for name, options in reversed(self._choices):
            term = make(Kind.EXISTS, self.read_keys(options), term, data=name)
        self._choices = first
        return term

    def _choose(self, options: Term | None = None) -> Term:
        name = new_bound("copies")
        self._choices.append(Choice(name, options or make(Kind.SET, FALSE, TRUE)))
        return name

    def _guess_tests(self, whole: Term) -> Term:
        """Replaces each test of a count by a choice, unless it is about a name bound inside."""
        whole = self.read_keys(whole)

        def guess(term: Term) -> Term:
            is_test = term.kind is Kind.EQUAL or operator(term) in (*forms.COMPARISONS, "BagIn")
            may_assign = any(name.kind is Kind.NEXT for name in term.free)
            if may_assign or not (is_test and self.is_in(term) and term.free <= whole.free):
                return term
            self.dropped.append(term)
            return self._choose()

        is_exact = not any(part.kind in (Kind.ENABLED, Kind.COMPOSE) for part in walk([whole]))
        return forms.rewrite(whole, guess) if is_exact else whole

    def read_keys(self, whole: Term) -> Term:
        """An equal term that uses the domain instead of the bag wherever it can."""

        def read(term: Term) -> Term:
            keys = self.domains.get(term.operands[-1]) if term.operands else None
            if keys and (term.kind is Kind.DOMAIN or operator(term) == "BagToSet"):
                return keys
            if keys and self.is_positive and operator(term) in ("BagIn", "IsABag"):
                return forms.is_in(term.operands[0], keys) if term.operands[1:] else TRUE
            if term.kind is Kind.EQUAL and term.operands[0] in self.domains:
                is_empty = forms.equals(self.domains[term.operands[0]], EMPTY_SET)
                return is_empty if _is_empty(term.operands[1]) else term
            return term

        return forms.rewrite(whole, read)

    def _list_keys(self, bag: Term) -> Term:
        """The domain of a bag, for some values of the new choices."""
        operands = bag.operands
        if _is_empty(bag):
            return EMPTY_SET
        if bag.kind in (Kind.EXCEPT, Kind.FUNCTION) or operator(bag) == ":>":
            self.dropped += operands[1:]
        match operator(bag) or bag.kind:
            case Kind.IF:
                return _join_branches(self._push(operands[0]), *map(self._list_keys, operands[1:]))
            case Kind.EXCEPT:
                return self._list_keys(operands[0])
            case Kind.FUNCTION | "SetToBag":
                return self._push(operands[0])
            case ":>":
                return make(Kind.SET, operands[0])
            case "@@" | "(+)":
                return make(Kind.CUP, *map(self._list_keys, operands))
            case "BagAdd" | "BagRemoveAll":
                kind = Kind.CUP if operator(bag) == "BagAdd" else Kind.DIFFERENCE
                return make(kind, self._list_keys(operands[0]), make(Kind.SET, operands[1]))
            case "BagRemove":
                return self._remove_some(operands[0], make(Kind.SET, operands[1]))
            case "(-)" if self.has_positive_counts(operands[0]):  # it drops all other counts
                return self._remove_some(operands[0], self._list_keys(operands[1]))
        return forms.domain(bag)

    def _push(self, term: Term) -> Term:
        """Applies `_list_keys` to the domains in a condition or a set, outside of binders."""
        if term.kind is Kind.DOMAIN or operator(term) == "BagToSet":
            return self._list_keys(term.operands[0])
        is_plain = term.kind in (Kind.IN, Kind.NOT, Kind.CUP, Kind.DIFFERENCE)
        return with_operands(term, map(self._push, term.operands)) if is_plain else term

    def _remove_some(self, bag: Term, elements: Term) -> Term:
        keys = self._list_keys(bag)
        if elements.kind is Kind.SET and len(elements.operands) == 1:
            return forms.conditional(self._choose(), make(Kind.DIFFERENCE, keys, elements), keys)
        return make(Kind.DIFFERENCE, keys, self._choose(make(Kind.POWERSET, elements)))

    def has_positive_counts(self, bag: Term) -> bool:
        operands = bag.operands
        match operator(bag) or bag.kind:
            case Kind.IF:
                return all(map(self.has_positive_counts, operands[1:]))
            case "(+)":
                return all(map(self.has_positive_counts, operands))
            case "BagAdd" | "BagRemove" | "BagRemoveAll":
                return self.has_positive_counts(operands[0])
            case "SetToBag" | "(-)":
                return True
        return _is_empty(bag) or (self.is_positive and bag in self.domains)


def _join_branches(test: Term, then: Term, otherwise: Term) -> Term:
    """`IF m \\in S THEN S ELSE S \\cup {m}` needs no test."""
    if test.kind is Kind.IN and is_same(test.operands[1], then):
        added = make(Kind.CUP, then, make(Kind.SET, test.operands[0]))
        if is_same(otherwise, added):
            return otherwise
    return forms.conditional(test, then, otherwise)


def _is_empty(bag: Term) -> bool:
    if bag.kind is Kind.FUNCTION:
        return is_same(bag.operands[0], EMPTY_SET)
    return operator(bag) == "EmptyBag" or is_same(bag, make(Kind.TUPLE))


def _is_new_bag(value: Term) -> bool:
    return _is_empty(value) or operator(value) in BAG_MAKERS


def _counts_copies(term: Term) -> bool:
    """Does it show that a function is meant as a bag?"""
    is_increment = term.kind is Kind.EXCEPT and operator(term.operands[2]) == "+"
    return is_increment or operator(term) in BAG_MAKERS


def _is_assertion(term: Term) -> bool:
    return term.kind is Kind.FAIL or operator(term) == "Assert"
