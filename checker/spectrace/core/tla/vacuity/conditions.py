r"""Makes the state predicates that show whether a TLA+ search has used a part of the model.

After a search that passes, `check` lists the branches of `Next` that were never taken, and the
premises of properties that were never true. parts.py gives each such *part* a *route*: a formula
that is true when the part is used. A route may be an action or a temporal formula, but the search
has stored only states. So this module turns it into a state predicate that is cheap to evaluate,
and has no effects. A stored state that satisfies the predicate is a *witness*.

For an action, the predicate is ENABLED without the assignments that cannot disable it:

    x < 3 /\ x' = x + 1 /\ y' = x        becomes    x < 3
    x' = x + 1 /\ UNCHANGED <<x, y>>     becomes    ENABLED (x' = x + 1 /\ x' = x)

Invariant: if a route is true in some explored state or step, its predicate is true in a stored
state. So a part without a witness is never used. To keep this, TRUE replaces every condition that

- has an effect, since its value may depend on the moment at which the search evaluated it;
- tells symmetric values apart, like `owner = n1`, since only a permuted state may be stored;
- is temporal, or a composition of actions.
"""

from __future__ import annotations

from collections import Counter
from contextlib import suppress
from functools import cache
from itertools import takewhile

from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.symmetry import Canonicalizer, permute
from spectrace.core.tla.semantics.terms import TRUE, Kind, Level, Term, conjuncts, make, walk
from spectrace.core.tla.semantics.values import LazySet

CONSTANT_UNITS = 20_000  # the most work that evaluating one constant expression may take


class Conditions:
    """Turns the routes of one model into state predicates."""

    def __init__(self, evaluator: Evaluator) -> None:
        self._evaluator = evaluator
        # The terms `x'` of all variables. A term's `free` has those that it mentions.
        self._primed = frozenset(evaluator.primed)
        self._permutations = Canonicalizer(evaluator).permutations
        self._relax = cache(self._relax_anew)
        self.is_symmetric = cache(self._is_symmetric)

    def make_predicate(self, route: Term) -> Term:
        parts = conjuncts(self._relax(_drop_time(route), frozenset()))
        # The conjuncts before the first one with a prime need no ENABLED.
        guards = list(takewhile(lambda part: part.level is not Level.ACTION, parts))
        if rest := parts[len(guards) :]:
            primed = tuple(self._evaluator.primed)
            guards.append(make(Kind.ENABLED, make(Kind.AND, *rest), data=primed))
        return guards[0] if len(guards) == 1 else make(Kind.AND, *guards)

    def _relax_anew(self, term: Term, shared: frozenset[Term]) -> Term:
        """Returns a formula that the term implies, without assignments and inexact conditions.

        shared: the primed variables that other conjuncts mention. An assignment to one of these
        stays, since it may contradict them.
        """
        kind = term.kind
        operands = term.operands
        if term.level <= Level.STATE and kind is not Kind.ACTION and self._is_exact(term):
            return term
        if kind is Kind.ACTION:
            return self._relax(operands[0], shared)
        if kind is Kind.AND:
            mentions = Counter(name for part in operands for name in part.free & self._primed)
            shared |= {name for name, count in mentions.items() if count > 1}
            parts = [self._relax(part, shared & part.free) for part in operands]
            parts = [part for part in parts if part is not TRUE]
            return make(kind, *parts) if parts else TRUE
        if kind is Kind.OR:
            parts = [self._relax(part, shared) for part in operands]
            return TRUE if TRUE in parts else make(kind, *parts)
        # The first operand is the condition or the set. It stays, and only the others are relaxed.
        # An `\E` stays even around TRUE, since its set may be empty.
        if kind in (Kind.IF, Kind.IMPLIES, Kind.EXISTS) and self._is_exact(operands[0]):
            shared |= operands[0].free & self._primed
            parts = [self._relax(part, shared) for part in operands[1:]]
            if kind is not Kind.EXISTS and set(parts) == {TRUE}:
                return TRUE
            return make(kind, operands[0], *parts, data=term.data)
        # Some step satisfies `x' = e` if nothing else constrains x'.
        if kind is Kind.EQUAL and operands[0] in self._primed - shared:
            return TRUE
        return term if self._is_exact(term) else TRUE

    def _is_exact(self, term: Term) -> bool:
        """Can a condition stay as it is? The module's docstring lists those that cannot."""
        if term.has_effects or term.level is Level.TEMPORAL or term.kind is Kind.COMPOSE:
            return False
        return self.is_symmetric(term)

    def _is_symmetric(self, term: Term) -> bool:
        """Does the SYMMETRY leave all constants in a term as they are?"""
        if not self._permutations:
            return True
        # A constant expression is judged by its value, so `{n1, n2}` may be symmetric although n1
        # is not. If the value is not to be had, the operands are judged instead.
        if not (term.free or term.has_effects):
            with suppress(EvaluationError, WorkLimitExceeded), Meter(CONSTANT_UNITS).running():
                value = self._evaluator.evaluate(term)
                if not isinstance(value, LazySet):
                    return all(permute(value, each, {}) == value for each in self._permutations)
        operands = list(term.operands)
        # The body of a called function is no operand, so its constant subterms are added here.
        if term.kind is Kind.CALL:
            open_terms = [part for part in walk([term.data.body]) if part.free]
            constants = [x for part in open_terms for x in part.operands if not x.free]
            operands += [constant for constant in constants if constant.kind is not Kind.CALL]
        return all(map(self.is_symmetric, operands))


def _drop_time(route: Term) -> Term:
    """Weakens a temporal route to a condition on one state, or to TRUE.

    A premise such as `[]<>P` needs P in some state. Of several such conjuncts only the first is
    kept, since they may be true in different states.
    """
    if route.level is not Level.TEMPORAL:
        return route
    operands = route.operands
    if route.kind is Kind.AND:
        constants = [part for part in operands if part.level is Level.CONSTANT]
        temporal = next(part for part in operands if part.level is Level.TEMPORAL)
        return make(Kind.AND, *constants, _drop_time(temporal))
    if route.kind in (Kind.ALWAYS, Kind.EVENTUALLY) and operands[0].level is not Level.ACTION:
        return _drop_time(operands[0])
    if route.kind in (Kind.OR, Kind.EXISTS):
        return make(route.kind, *map(_drop_time, operands), data=route.data)
    return TRUE
