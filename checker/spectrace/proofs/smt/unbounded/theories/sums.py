"""Encodes sums over sets, such as the total of all balances, in a proof for any size.

The solver cannot add up an unknown number of terms. So the summands are taken as a function from
the element type to the integers, which is 0 outside the set. That function is named by an element a
of an uninterpreted sort: `at(a, x)` is its value at x, and `sum(a)` the sum. Axioms give the sum if
there are at most two summands, compare the sum with a summand if none is negative, and give the
difference of two sums whose summands differ in at most two places. That suffices for steps that
move an amount from one place to another.

For example, a transfer takes 5 from account a and gives it to b. The summands before and after it
differ only at a and b, by -5 and 5, so the two sums are equal, however many accounts there are.

Invariant: the axioms are true if the sort consists of all functions with finitely many summands.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

import z3

from spectrace.core.interface.spec import types
from spectrace.proofs.smt.unbounded.terms import names
from spectrace.proofs.smt.unbounded.terms.formula import (
    Formula,
    applications,
    fresh_const,
    is_closed,
    lift,
)
from spectrace.proofs.smt.unbounded.terms.sequences import position
from spectrace.proofs.smt.unbounded.terms.shapes import (
    NeedsIntegers,
    NotEncodable,
    Numeral,
    Term,
    Value,
)
from spectrace.proofs.smt.unbounded.theories.counting import (
    add_up,
    for_all_sets,
    listed_values,
)
from spectrace.proofs.smt.unbounded.theories.parameters import Parameters, is_finite


class Summands:
    """The sort that names the functions from `domain`, a sort of the solver, to the integers, and
    the axioms about their sums."""

    def __init__(self, domain: Any, name: str) -> None:
        self.domain = domain
        self.name = name
        self.sort = z3.DeclareSort(name)
        self.at = z3.Function(f"{name} at", self.sort, domain, z3.IntSort())
        self.sum = z3.Function(f"{name} sum", self.sort, z3.IntSort())

    def axioms(self, constants: list[Any]) -> Iterator[Any]:
        """Yields the axioms about sums.

        The solver is made to look at the summands at `constants`, which are those of the query.
        """
        a, b = (fresh_const(self.sort, name) for name in "ab")
        zero = z3.Const(f"{self.name} zero", self.sort)
        x = fresh_const(self.domain)
        yield self.sum(zero) == 0
        yield z3.ForAll([x], self.at(zero, x) == 0)
        yield for_all_sets([a, b], [self.sum(a), self.sum(b)], *map(lift, self._of_two(a, b)))
        # A Skolem function: the place of a negative summand, if there is one. If there is none, no
        # summand exceeds the sum.
        lowest = z3.Function(f"{self.name} lowest", self.sort, self.domain)(a)
        if self.domain == z3.IntSort():  # the head of a queue, and one more item
            with_head = z3.Or(x == 0, self.at(a, 0) + self.at(a, x) <= self.sum(a))
            are_parts = z3.Or(self.at(a, lowest) < 0, with_head)
            yield for_all_sets([a, x], [self.sum(a), self.at(a, x)], lift(are_parts))
        for constant in constants:
            if constant.sort() == self.domain:
                is_part = z3.Or(self.at(a, lowest) < 0, self.at(a, constant) <= self.sum(a))
                yield for_all_sets([a], [self.sum(a)], lift(is_part))

    def _of_two(self, a: Any, b: Any) -> list[Any]:
        """Two axioms that compare the sums of the functions a and b.

        Either they differ in three places, or the sums differ by the gains in two. And either a is
        less somewhere, or its sum exceeds that of b by at least each single gain. The places are
        Skolem functions of a and b.
        """

        def place(name: str) -> Any:
            return z3.Function(f"{self.name} {name}", self.sort, self.sort, self.domain)(a, b)

        def gain(x: Any) -> Any:
            return self.at(a, x) - self.at(b, x)

        x = fresh_const(self.domain)
        first, second, third = map(place, ("first", "second", "third"))
        difference = self.sum(a) - self.sum(b)
        differ_in_three = z3.And(
            z3.Distinct(first, second, third), *(gain(y) != 0 for y in (first, second, third))
        )
        differ_in_two = z3.And(
            z3.ForAll([x], z3.Or(x == first, x == second, gain(x) == 0)),
            difference == gain(first) + z3.If(first == second, 0, gain(second)),
        )
        never_less = z3.ForAll([x], z3.And(gain(x) >= 0, gain(x) <= difference))
        return [
            z3.Or(differ_in_three, differ_in_two),
            z3.Or(gain(place("less")) < 0, z3.And(difference >= 0, never_less)),
        ]


def _without_offset(summand: Any, x: Any) -> Any:
    """The summand moved along the integers, so that it reads `s[x]` instead of `s[x + n]`.

    This changes no sum, and those over `s` and `s[1:]` then differ in one place only.
    """
    for index in (part for term in applications([summand]) for part in term.children()):
        if z3.is_add(index) and is_closed(index):
            offset = z3.simplify(index - x)
            if _is_free_of(offset, x):
                return z3.simplify(z3.substitute(summand, (x, x - offset)))
    return summand


def _list_places(condition: Any, x: Any) -> list[Any]:
    """Returns 0 and the numbers in a condition on the position x that do not depend on x."""
    numbers = (term for term in applications([condition]) if term.sort() == x.sort())
    return [z3.IntVal(0), *(term for term in numbers if _is_free_of(term, x))]


def _is_free_of(term: Any, x: Any) -> bool:
    return is_closed(term) and not any(x.eq(part) for part in applications([term]))


class Sums:
    """Gives the terms for sums, with one `Summands` for each sort that is summed over."""

    def __init__(self, theory: Parameters) -> None:
        self.theory = theory
        self._by_sort: dict[str, Summands] = {}

    def total(
        self,
        elem: types.Type,
        selects: Callable[[Value], Formula],
        weight: Callable[[Value], Value],
        is_bounded: bool = False,
    ) -> Value:
        """Returns the sum of the weights of the selected values of a type.

        `is_bounded` says that finitely many values are selected, even if the type is infinite, as
        for the positions of a sequence.
        """
        theory = self.theory
        if not theory.numbers:
            raise NeedsIntegers
        if isinstance(elem, types.Unknown):
            return Numeral(0)
        if (values := listed_values(theory, elem)) is not None:
            return add_up(theory, values, selects, weight)
        if total := theory.add_listed(elem, selects, weight):
            return total
        if not (types.is_scalar(elem) and (is_bounded or is_finite(theory, elem))):
            raise NotEncodable(
                f"a sum over values of type {types.show(elem)}",
                "sum over a sort, an enum or a range with both ends, and look the values up",
            )
        domain = theory.sort(elem)
        x = fresh_const(domain)
        amount = position(theory, weight(Term(x)))
        if not isinstance(amount, Term):
            raise NotEncodable(
                "a sum of numbers that are found by a quantifier",
                "store the numbers in a map in one step, and add them in the next",
            )
        # One polarity only, so that the axiom is consistent where the condition is undefined.
        is_selected = selects(Term(x)).pos
        summand = z3.If(is_selected, amount.term, 0)
        if is_bounded:
            summand = _without_offset(summand, x)
        if domain.name() not in self._by_sort:
            self._by_sort[domain.name()] = Summands(domain, names.summands(len(self._by_sort)))
        summands = self._by_sort[domain.name()]
        # `function` names the summands. It depends on any enclosing bound variables, and its
        # definition is added to each query that mentions it (../terms/definitions.py).
        family = theory.definitions.family(summands.name, summand, x)
        function = family.function("summands", 0, summands.sort)()
        # The premise that all summands lie within the finite type, so that there are finitely many.
        fits = z3.ForAll([x], z3.Implies(summand != 0, theory.fits(elem, Term(x)).pos))
        equation = summands.at(function, x) == summand
        # A sequence changes at its ends and cursors, where the solver would not look by itself.
        places = _list_places(is_selected, x) if is_bounded else []
        definitions = [z3.ForAll([x], equation), *(z3.substitute(equation, (x, p)) for p in places)]
        family.axiom([], [] if is_bounded else [fits], *definitions, trigger=function)
        return Term(summands.sum(function))

    def axioms(self, mentioned: set[str], constants: list[Any]) -> list[Any]:
        """The axioms for a query with these symbols and constants."""
        return [
            axiom
            for summands in self._by_sort.values()
            if summands.sum.name() in mentioned
            for axiom in summands.axioms(constants)
        ]
