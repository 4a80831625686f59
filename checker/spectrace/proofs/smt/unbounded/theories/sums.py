"""Encodes sums over sets, such as the total of all balances, in a proof for any size.

The solver cannot add up an unknown number of terms. So the summands are taken as a function from
the element type to the integers, which is 0 outside the set. That function is named by an element a
of an uninterpreted sort: `at(a, x)` is its value at x, and `sum(a)` the sum. Axioms give the sum if
there are at most two summands, compare the sum with a summand if none is negative, and give the
difference of two sums whose summands differ in at most two places. That suffices for steps that
move an amount from one place to another.

For example, a transfer takes 5 from account a and gives it to b. The summands before and after it
differ only at a and b, by -5 and 5, so the two sums are equal, however many accounts there are.

The solver is slow to find those places, above all in a sum of sums. So where a summand names them,
as after an assignment, the sum also gets an *expansion*: the sum before the step, plus the change
at each place (../terms/points.py). A sum over records is a sum of sums, one for each field.

Invariant: the axioms are true if the sort consists of all functions with finitely many summands.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property, partial, reduce
from operator import add
from typing import Any

import z3

from spectrace.core.interface.spec import types
from spectrace.proofs.smt.unbounded.solving.hints import DIFFERENCE, ORDER, SINGLE
from spectrace.proofs.smt.unbounded.terms import names
from spectrace.proofs.smt.unbounded.terms.arithmetic import bound_products
from spectrace.proofs.smt.unbounded.terms.definitions import NUMBERED
from spectrace.proofs.smt.unbounded.terms.formula import (
    TRUE,
    Formula,
    applications,
    both,
    every,
    fresh_const,
    implies,
    is_closed,
    is_true,
    lift,
    mark,
    symbols_of,
)
from spectrace.proofs.smt.unbounded.terms.points import (
    assume_value,
    find_old_items,
    find_point,
    is_zero,
    list_equations,
    list_parts,
    mentions,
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

MAX_SPLITS = 6  # the most case distinctions, one inside the other, in an expansion


class Summands:
    """The sort that names the functions from `domain`, a sort of the solver, to the integers, and
    the axioms about their sums."""

    def __init__(self, domain: Any, name: str) -> None:
        self.domain = domain
        self.name = name
        self.sort = z3.DeclareSort(name)
        self.at = z3.Function(f"{name} at", self.sort, domain, z3.IntSort())
        self.sum = z3.Function(f"{name} sum", self.sort, z3.IntSort())

    def axioms(self, constants: list[Any]) -> Iterator[tuple[int, Any]]:
        """Yields the axioms about sums, each after its level.

        The solver is made to look at the summands at `constants`, which are those of the query.
        """
        yield from self._general_axioms
        a = z3.Const("a", self.sort)
        for constant in constants:
            if constant.sort() == self.domain:
                yield (
                    SINGLE,
                    for_all_sets([a], [self.sum(a)], self._is_part(a, self.at(a, constant))),
                )

    def _place(self, name: str, *functions: Any) -> Any:
        """A Skolem function: a place at which these functions have some property, if any has it."""
        sorts = [self.sort] * len(functions)
        return z3.Function(f"{self.name} {name}", *sorts, self.domain)(*functions)

    def _is_part(self, a: Any, amount: Any) -> Formula:
        """States that the sum is at least this amount, unless a summand is negative."""
        return lift(z3.Or(self.at(a, self._place("lowest", a)) < 0, amount <= self.sum(a)))

    @cached_property
    def _general_axioms(self) -> list[tuple[int, Any]]:
        a, b = (fresh_const(self.sort, name) for name in "ab")
        x = fresh_const(self.domain)
        at, total = partial(self.at, a), self.sum(a)
        one, other = self._place("one", a), self._place("other", a)
        has_two = z3.And(one != other, at(one) != 0, at(other) != 0)
        of_summand = [self._is_part(a, at(x)), lift(z3.Or(at(x) == 0, at(one) != 0))]
        if self.domain == z3.IntSort():  # the head of a queue, and one more item
            of_summand.append(implies(lift(x != 0), self._is_part(a, at(0) + at(x))))
        less = self._place("less", a, b)
        is_monotone = z3.Or(at(less) < self.at(b, less), total >= self.sum(b))
        # The sum also gains what any one summand does.
        is_strict = z3.Or(at(less) < self.at(b, less), total - at(x) >= self.sum(b) - self.at(b, x))
        zero = z3.Const(f"{self.name} zero", self.sort)
        pair = [total, self.sum(b)]
        return [
            (SINGLE, for_all_sets([a], [total], lift(z3.Or(has_two, total == at(one))))),
            (SINGLE, for_all_sets([a, x], [total, at(x)], *of_summand)),
            (SINGLE, for_all_sets([a, x], [total, mark(x)], self._is_part(a, at(x)))),
            (ORDER, for_all_sets([a, b], pair, lift(is_monotone))),
            (ORDER, for_all_sets([a, b, x], [*pair, at(x)], lift(is_strict))),
            (DIFFERENCE, self.sum(zero) == 0),
            (DIFFERENCE, z3.ForAll([x], self.at(zero, x) == 0)),
            (DIFFERENCE, for_all_sets([a, b], pair, *map(lift, self._of_two(a, b)))),
        ]

    def _of_two(self, a: Any, b: Any) -> list[Any]:
        """Two axioms that compare the sums of the functions a and b.

        Either they differ in three places, or the sums differ by the gains in two. And either a is
        less somewhere, or its sum exceeds that of b by at least each single gain. The places are
        Skolem functions of a and b.
        """

        def gain(x: Any) -> Any:
            return self.at(a, x) - self.at(b, x)

        x = fresh_const(self.domain)
        first, second, third = (self._place(name, a, b) for name in ("first", "second", "third"))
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
            z3.Or(gain(self._place("less", a, b)) < 0, z3.And(difference >= 0, never_less)),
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
        self.variables: set[str] = set()  # the names of those that are summed over
        self._levels: dict[int, tuple[int, Any]] = {}  # by the id of an axiom, with the axiom
        self._expansions: dict[int, tuple[Any, Any]] = {}  # by the id of a sum, with the sum

    def total(
        self,
        elem: types.Type,
        selects: Callable[[Value], Formula],
        weight: Callable[[Value], Value],
        is_bounded: bool = False,
        equal: Value = None,
    ) -> Value:
        """Returns the sum of the weights of the selected values of a type.

        `is_bounded` says that finitely many values are selected, even if the type is infinite, as
        for the positions of a sequence. `equal` is another term for a sum over scalars.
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
        if not (
            is_bounded or is_finite(theory, elem) or (is_bounded := self.are_few(elem, selects))
        ):
            raise NotEncodable(
                f"a sum over values of type {types.show(elem)}",
                "sum over a sort, an enum or a range with both ends, and look the values up; "
                "before a `send`, name a maximum with `let`",
            )
        totals = []
        for xs, value in theory.bound_values(elem):
            self.variables |= {x.decl().name() for x in xs}
            amount = position(theory, weight(value))
            if not isinstance(amount, Term):
                raise NotEncodable(
                    "a sum of numbers that are found by a quantifier",
                    "store the numbers in a map in one step, and add them in the next",
                )
            # One polarity only, so that the axiom is consistent where the condition is undefined.
            is_selected = selects(value).pos
            # Only the summands within the finite type are added, so that they are finitely many.
            fits = TRUE if is_bounded else theory.fits(elem, value)
            selected = lift(is_selected)
            if is_selected.eq(fits.pos):
                fits = TRUE
            summand = position(
                theory, theory.merge(lift(both(fits, selected).pos), amount, Numeral(0))
            ).term
            places = []
            if is_bounded and isinstance(elem, types.Int):
                summand = _without_offset(summand, xs[0])
                # A sequence changes at its ends and cursors, where the solver would not look.
                places = _list_places(is_selected, xs[0])
            totals.append(Term(self._add_over(xs, summand, places, equal)))
            if not is_true(fits):
                is_added = both(selected, lift(amount.term != 0))
                totals.append(self._name_excess(every(xs, implies(is_added, fits)).pos))
        return reduce(theory.plus, totals)

    def are_few(self, elem: types.Type, selects: Callable[[Value], Formula]) -> bool:
        """Is a number selected only if it is in a stored set or dictionary, or equals some term?

        Each of these atoms is true of finitely many numbers, also where a step is undefined.
        """
        if not isinstance(elem, types.Int):
            return False
        x = fresh_const(z3.IntSort())
        selected = selects(Term(x)).pos

        def is_rare(atom: Any) -> bool:
            operands = atom.children()
            others = [y for y in operands if not y.eq(x)]
            has_x_once = len(others) == len(operands) - 1 and all(_is_free_of(y, x) for y in others)
            is_stored = atom.decl().name() in self.theory.stored_sets
            return has_x_once and (z3.is_eq(atom) or (is_stored and operands[-1].eq(x)))

        rare = [(atom, z3.BoolVal(False)) for atom in list_parts(selected) if is_rare(atom)]
        return bool(z3.is_false(z3.simplify(z3.substitute(selected, *rare))))

    def _add_over(self, xs: list[Any], summand: Any, places: list[Any], equal: Value) -> Any:
        """Returns the term for the sum over several variables, and states its expansion."""
        inner = (self._expansions.get(part.get_id()) for part in applications([summand]))
        expansion = z3.substitute(summand, *filter(None, inner))
        for x in reversed(xs):
            expansion = self._expand(expansion, x, MAX_SPLITS, places)
            equals = [expansion, *([equal.term] if isinstance(equal, Term) else [])]
            summand = self._name(summand, x, places, equals)
        self._expansions[summand.get_id()] = summand, expansion
        return summand

    def _name_excess(self, all_fit: Any) -> Term:
        """Returns a term for the summands outside the type, which is 0 if there are none."""
        family = self.theory.definitions.family("sum out of range", all_fit)
        excess = family.function("excess", 0)()
        family.axiom([], [all_fit], excess == 0, trigger=excess)
        return Term(excess)

    def _expand(self, summand: Any, x: Any, splits: int, places: Sequence[Any] = ()) -> Any:
        """Returns the sum over x in terms of sums whose summands have no special cases."""
        if splits and (found := find_point(summand, x)):
            point, elsewhere = found
            change = z3.substitute(summand - elsewhere, (x, point))
            return self._expand(elsewhere, x, splits - 1, places) + change
        # An equation that is free of x may be a point of an enclosing sum, so it is moved out.
        for equation, left, right in list_equations(summand) if splits else ():
            is_variable = z3.is_const(left) and NUMBERED.search(left.decl().name())
            if is_variable and not mentions(equation, x):
                then, otherwise = (assume_value(summand, equation, b) for b in (True, False))
                # A sum is known by its summand, in terms of variables.
                if z3.is_app(right) and right.num_args():
                    then = z3.substitute(then, (right, left))
                cases = (self._expand(case, x, splits - 1, places) for case in (then, otherwise))
                return z3.If(equation, *cases)
        if splits and (found := find_old_items(summand, x)):
            is_old, simpler = found
            total = self._expand(simpler, x, splits - 1, places)
            return (
                total
                if z3.is_true(is_old)
                else z3.If(is_old, total, self._name(summand, x, places))
            )
        return self._name(summand, x, places)

    def _name(self, summand: Any, x: Any, places: Sequence[Any], equals: Sequence[Any] = ()) -> Any:
        """Returns the term for the sum over x, of finitely many summands that are not 0.

        places: values of x at which the solver should look. equals: other terms for this sum.
        """
        domain = x.sort()
        if is_zero(z3.simplify(summand)):
            return z3.IntVal(0)
        if (values := self.theory.finite_values(domain)) is not None:
            return reduce(add, (z3.substitute(summand, (x, value)) for value in values))
        if domain.name() not in self._by_sort:
            self._by_sort[domain.name()] = Summands(domain, names.summands(len(self._by_sort)))
        summands = self._by_sort[domain.name()]
        # `function` names the summands. It depends on any enclosing bound variables, and its
        # definition is added to each query that mentions it (../terms/definitions.py).
        family = self.theory.definitions.family(summands.name, summand, x)
        function = family.function("summands", 0, summands.sort)()
        total = summands.sum(function)
        equation = summands.at(function, x) == summand
        # Each instance for a sum of sums brings a new sum, so it is made only on demand.
        is_nested = any(y.sum.name() in symbols_of([summand])[0] for y in self._by_sort.values())
        triggers = [summands.at(function, x)] if is_nested else []
        everywhere = z3.ForAll([x], equation, weight=0 if is_nested else 1, patterns=triggers)
        instances = (z3.substitute(equation, (x, place)) for place in places)
        family.axiom([], [], everywhere, *instances, trigger=function)
        if others := [total == other for other in equals if not other.eq(total)]:
            # An expansion may have named this sum before, without any equalities.
            has_only_definition = len(family.definition.axioms) == 1
            replace(family, is_new=has_only_definition).axiom([], [], *others, trigger=function)
        return total

    def limit_axioms(self, formulas: list[Any], level: int) -> list[Any]:
        """Returns the formulas without the axioms about sums that are above this level."""
        if not self._levels:
            return formulas
        return [f for f in formulas if self._levels.get(f.get_id(), (0,))[0] <= level]

    def axioms(self, mentioned: set[str], constants: list[Any]) -> list[Any]:
        """The axioms for a query with these symbols and constants."""
        used = [summands for summands in self._by_sort.values() if summands.sum.name() in mentioned]
        entries = [entry for summands in used for entry in summands.axioms(constants)]
        self._levels |= {axiom.get_id(): (level, axiom) for level, axiom in entries}
        axioms = [axiom for _, axiom in entries]
        return [*axioms, bound_products()] if axioms and names.PRODUCT in mentioned else axioms
