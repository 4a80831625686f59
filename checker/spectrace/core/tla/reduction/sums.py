r"""Recognises a recursive sum over a set, whose CHOOSE needs no guard under `check --reduce`.

    Sum(S) == IF S = {} THEN 0 ELSE LET x == CHOOSE y \in S : TRUE IN f[x] + Sum(S \ {x})

visits each element once, and adds a term that depends on nothing but that element. So the order
does not matter. The same goes for the other commutative operators, for an IF that skips elements,
and for an accumulator, as in `Sum(S \ {x}, total + f[x])`.
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.tla.reduction.operators import COMMUTATIVE, get_operator
from spectrace.core.tla.semantics.terms import TRUE, Function, Kind, Term, make, number, walk


def list_harmless_choices(function: Function) -> set[Term]:
    """Returns the CHOOSE terms that take the next element, if the function is such a sum."""
    if function.body.kind is not Kind.IF or function.has_effects:
        return set()
    condition, base, step = function.body.operands
    if condition.kind is Kind.NOT:
        condition, step = condition.operands[0], base
    elif get_operator(condition) == "Naturals!>" and condition.operands[1] is number(0):
        condition, step = make(Kind.EQUAL, *condition.operands), base
    if condition.kind is not Kind.EQUAL:
        return set()
    empty, rest = sorted(condition.operands, key=lambda side: len(side.free))
    if get_operator(rest) == "FiniteSets!Cardinality" and empty is number(0):
        rest = rest.operands[0]
    elif empty.kind is not Kind.SET or empty.operands:
        return set()
    if rest not in function.parameters:
        return set()
    recursion = _Recursion(function, rest)
    is_sum = recursion.adds_to(step, recursion.is_next_call) and len(recursion.operators) <= 1
    return recursion.choices if is_sum else set()


class _Recursion:
    """A function whose parameter `rest` has the elements that are still to come."""

    def __init__(self, function: Function, rest: Term) -> None:
        self._function = function
        self._rest = rest
        terms = list(walk([function.body]))
        self.choices = {x for x in terms if x.kind is Kind.CHOOSE and x.operands == (rest, TRUE)}
        self.operators: set[Kind | str] = set()
        passed = [zip(function.parameters, x.operands) for x in terms if x.data is function]
        self._changing = {old for pairs in passed for old, new in pairs if new is not old}

    def adds_to(self, term: Term, is_total: Callable[[Term], bool]) -> bool:
        """Does a term combine one running total with values that depend only on the element?"""
        if is_total(term):
            return True
        if term.kind is Kind.IF:
            condition, *branches = term.operands
            if self._is_domain_test(term):
                return self.adds_to(branches[0], is_total)
            return self._is_summand(condition) and all(self.adds_to(x, is_total) for x in branches)
        self.operators.add(get_operator(term))
        totals = [operand for operand in term.operands if not self._is_summand(operand)]
        has_one_total = get_operator(term) in COMMUTATIVE and len(totals) == 1
        return has_one_total and self.adds_to(totals[0], is_total)

    def is_next_call(self, term: Term) -> bool:
        return term.data is self._function and all(
            self._is_remainder(new) if old is self._rest else self.adds_to(new, {old}.__contains__)
            for old, new in zip(self._function.parameters, term.operands)
        )

    def _is_remainder(self, term: Term) -> bool:
        r"""Is a term `S \ {x}`?"""
        if term.kind is not Kind.DIFFERENCE or term.operands[0] is not self._rest:
            return False
        removed = term.operands[1]
        return removed.kind is Kind.SET and [x in self.choices for x in removed.operands] == [True]

    def _is_domain_test(self, conditional: Term) -> bool:
        r"""Is an IF the test with which a function `Sum[S \in SUBSET T]` is applied?"""
        test, _, otherwise = conditional.operands
        if otherwise.kind is not Kind.FAIL or test.kind is not Kind.IN:
            return False
        argument, domain = test.operands
        is_fixed = domain.kind is Kind.POWERSET and domain.free.isdisjoint(self._changing)
        return is_fixed and self._is_remainder(argument)

    def _is_summand(self, term: Term) -> bool:
        if term in self.choices or term.free.isdisjoint(self._changing):
            return True
        return term not in self._changing and all(map(self._is_summand, term.operands))
