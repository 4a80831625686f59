r"""Replaces a TLA+ bag by the set of its elements, if no property reads its counts.

A bag is a function from elements to their numbers of copies, and specs often keep the messages in
transit in one. `prove --unbounded` does much better with a set, which needs no arithmetic. So the
variable is made to stand for the bag's domain, and what depends on a count becomes a free choice:

    msgs' = msgs (+) SetToBag({m})   msgs' = msgs \cup {m}
    msgs' = BagRemove(msgs, m)       \E c \in BOOLEAN : msgs' = IF c THEN msgs \ {m} ELSE msgs
    msgs[m] > 1 as a guard           \E c \in BOOLEAN : c

Invariant: each step of the module is a step of the result, for the domains of the bags. So what is
proved of the result holds of the module, though a counterexample may be spurious. Any other use of
a count prevents the abstraction. So does an Assert or CASE in a count or test that would be
dropped, since its failure would be lost.

To find other uses, the domain gets a temporary name while the terms are rewritten. If the variable
itself still occurs afterwards, the abstraction is given up.

In a `Term`, the kind NEXT is a primed variable, and `free` has the variables and bound names that
it reads. A binder such as EXISTS, FILTER or FUNCTION has the operands (set, body), and its name in
`data`. EXCEPT has (function, key, new value), and ACTION wraps the body of a named action.
`operator(term)` is the name of a library operator, or "". `forms.rewrite` applies a rule to all
parts of a term, the innermost first. The *keys* of a bag are its domain.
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
    """Returns the model in which a variable is the domain of its bag.

    Returns None if the variable is no bag, or if that would not be sound.
    """
    assert model.init
    assert model.next
    # If all counts are positive, `BagIn` is membership in the domain. That is assumed first, and
    # dropped unless the form of every assigned value guarantees it.
    for is_positive in (True, False):
        bag = _Bag(variable, is_positive)
        init = bag.loosen(model.init, variable)
        starts = list(bag.values)  # so far these are only the values that Init assigns
        action = bag.loosen(model.next, make(Kind.NEXT, data=variable.data))
        formulas = (*model.invariants, *model.action_properties)
        terms = [init, action, *(bag.read_keys(formula.term) for formula in formulas)]
        if is_positive and not all(map(bag.has_positive_counts, bag.values)):
            continue
        # It must look like a bag and start as one. No failure may be lost, and no count remain.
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
    """Rewrites terms about one bag variable to terms about its domain.

    With `is_positive`, it assumes that all counts are positive. The caller must then check that of
    its `values`.
    """

    def __init__(self, variable: Term, is_positive: bool) -> None:
        self.is_positive = is_positive
        primed = make(Kind.NEXT, data=variable.data)
        self.domains = {variable: new_bound("keys"), primed: new_bound("keys")}
        """The temporary names for the domains of the variable and of its primed form."""
        self.values: list[Term] = []
        """The expressions that are assigned to the variable."""
        self.dropped: list[Term] = []
        """The tests and counts that the result does not evaluate."""
        self._choices: list[Choice] = []
        """The free choices, each a name and its set, that `loosen` has yet to bind."""

    def is_in(self, term: Term) -> bool:
        """Does a term still mention the bag itself?"""
        return any(not part.free.isdisjoint(self.domains) for part in walk([term]))

    def restore_variable(self, term: Term) -> Term:
        variables = {name: variable for variable, name in self.domains.items()}
        return forms.rewrite(term, lambda part: variables.get(part, part))

    def loosen(self, term: Term, target: Term) -> Term:
        """Returns a formula about the domain that follows from an action, or from Init.

        `target` is what it assigns to: the primed variable, or for Init the variable. This recurses
        only into operands whose weakening weakens the whole. `target = e` becomes an equation of
        domains, and elsewhere each test of a count becomes a choice.
        """
        operands = term.operands
        if term.free.isdisjoint(self.domains):
            return term
        if term.kind in (Kind.AND, Kind.OR, Kind.ACTION):
            return with_operands(term, [self.loosen(operand, target) for operand in operands])
        # Move the filter of `\E m \in {x \in S : P(x)}` into the body, where P may test a count.
        if term.kind is Kind.EXISTS and operands[0].kind is Kind.FILTER:
            body = make(Kind.AND, forms.body_at(operands[0], term.data), operands[1])
            return self.loosen(with_operands(term, [operands[0].operands[0], body]), target)
        # The choices made for this term are bound just around it. `first` has the enclosing ones.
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
        """Returns a name for a new free choice, by default of a Boolean. `loosen` binds it."""
        name = new_bound("copies")
        self._choices.append(Choice(name, options or make(Kind.SET, FALSE, TRUE)))
        return name

    def _guess_tests(self, whole: Term) -> Term:
        """Returns the term with a free choice in place of each test of a count, where that is
        sound.

        The other tests stay, and so make `abstract_bag` give up.
        """
        whole = self.read_keys(whole)

        def guess(term: Term) -> Term:
            is_test = term.kind is Kind.EQUAL or operator(term) in (*forms.COMPARISONS, "BagIn")
            # A formula with a primed variable may assign it. And a test of a name that is bound
            # within `whole` would need one choice for each of its values.
            may_assign = any(name.kind is Kind.NEXT for name in term.free)
            if may_assign or not (is_test and self.is_in(term) and term.free <= whole.free):
                return term
            self.dropped.append(term)
            return self._choose()

        # Within ENABLED or `\cdot`, a test may be evaluated in other states than this one, so one
        # choice could not stand for it.
        is_exact = not any(part.kind in (Kind.ENABLED, Kind.COMPOSE) for part in walk([whole]))
        return forms.rewrite(whole, guess) if is_exact else whole

    def read_keys(self, whole: Term) -> Term:
        """An equal term that uses the domain instead of the bag wherever it can."""

        def read(term: Term) -> Term:
            # The bag is the last operand of `DOMAIN b`, `BagToSet(b)`, `BagIn(e, b)` and
            # `IsABag(b)`. Only `BagIn` has a second operand, and `IsABag` becomes TRUE.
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
        """Returns a term that is the domain of a bag expression, for some values of new choices."""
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
            # `(-)` also drops the keys whose counts were not positive before, so none may exist.
            case "(-)" if self.has_positive_counts(operands[0]):
                return self._remove_some(operands[0], self._list_keys(operands[1]))
        return forms.domain(bag)

    def _push(self, term: Term) -> Term:
        """Applies `_list_keys` to each `DOMAIN b` or `BagToSet(b)` within a condition or a set.

        It looks only through membership, negation, union and difference, and so never under a
        binder.
        """
        if term.kind is Kind.DOMAIN or operator(term) == "BagToSet":
            return self._list_keys(term.operands[0])
        is_plain = term.kind in (Kind.IN, Kind.NOT, Kind.CUP, Kind.DIFFERENCE)
        return with_operands(term, map(self._push, term.operands)) if is_plain else term

    def _remove_some(self, bag: Term, elements: Term) -> Term:
        """Returns the domain after copies of the elements are taken out: each may stay or go."""
        keys = self._list_keys(bag)
        if elements.kind is Kind.SET and len(elements.operands) == 1:
            return forms.conditional(self._choose(), make(Kind.DIFFERENCE, keys, elements), keys)
        return make(Kind.DIFFERENCE, keys, self._choose(make(Kind.POWERSET, elements)))

    def has_positive_counts(self, bag: Term) -> bool:
        """Does the form of a bag expression show that all its counts are positive?"""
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
    r"""Builds an IF, but simplifies `IF m \in S THEN S ELSE S \cup {m}` to its last branch."""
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
    """Does a term show that a function is meant as a bag, by adding to a count or using Bags?"""
    is_increment = term.kind is Kind.EXCEPT and operator(term.operands[2]) == "+"
    return is_increment or operator(term) in BAG_MAKERS


def _is_assertion(term: Term) -> bool:
    return term.kind is Kind.FAIL or operator(term) == "Assert"
