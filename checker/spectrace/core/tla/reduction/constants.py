r"""Collects the constants in a TLA+ model, which decide what `check --reduce` may permute.

`--reduce` looks for model values that the model treats alike, so that the search needs only one of
the states that differ by permuting them. Permuting must leave every constant unchanged. So this
module evaluates the largest constant subterms of all that a search uses, and sets.py keeps the
permutations that preserve their values.

Only the values matter: `{a, b}` is symmetric though `a` is not, and `CHOOSE n \in Node : TRUE`
singles out one node and leaves the others alike. A constant that is infinite, costly or undefined
is taken apart like any other term, which can only find less symmetry.

The same walk finds the *unknown* operators: those outside of constants that operators.py does not
list as symmetric. A single one prevents the reduction.
"""

from __future__ import annotations

from typing import NamedTuple

from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.tla.effects import list_effects, list_terms
from spectrace.core.tla.reduction.operators import (
    SPELLING,
    find_ordered_set,
    get_operator,
    is_known,
)
from spectrace.core.tla.replay import is_level
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.terms import Kind, Location, Term
from spectrace.core.tla.semantics.values import ModelValue, Value, collect_model_values

CONSTANT_UNITS = 20_000  # of work, for one value

ModelValues = frozenset[ModelValue]


class Constant(NamedTuple):
    value: Value
    model_values: ModelValues
    """The model values that occur anywhere in the value."""
    location: Location | None
    """Where it is written, or else used."""


class Constants:
    """The constant parts of a model, and the unknown operators outside them."""

    def __init__(self, evaluator: Evaluator) -> None:
        self._evaluator = evaluator
        self._seen: set[Term] = set()
        self._definitions: dict[str, Constant] = {}  # by the name of the definition they lie in
        self.by_term: dict[Term, Constant] = {}
        """The largest constant subterms that could be evaluated."""
        model = evaluator.model
        # These formulas read no state, but they may read the counts of the search.
        effects = list_effects(list_terms(*model.postconditions, model.periodic))
        self.unknown = [effect for effect in effects if not is_known(effect)]
        for root in model.list_searched_terms():
            self._visit(root, None, is_within_constant=False)
            if root is model.init and any(map(_needs_guard, self._seen - self.by_term.keys())):
                # An initial predicate with a CHOOSE or the like may be asymmetric. Then
                # permutations of one state may lie at different depths, so `TLCGet("level")` is not
                # symmetric either.
                self.unknown += filter(is_level, list_effects(model.list_searched_terms()))

    def name_sets(self) -> dict[str, ModelValues]:
        """Returns the sets of model values that have names, for use in messages.

        These are the declared constants, and the definitions that share no element with those or
        with a smaller one.
        """
        sets: dict[str, ModelValues] = {}
        for formula in self._evaluator.model.constants:
            constant = self._evaluate(formula.term, None)
            if constant and _is_set_of_model_values(constant):
                sets[formula.name] = constant.model_values
        by_size = sorted(self._definitions.items(), key=lambda item: len(item[1].model_values))
        for name, constant in by_size:
            is_new = all(map(constant.model_values.isdisjoint, sets.values()))
            if is_new and _is_set_of_model_values(constant):
                sets[name] = constant.model_values
        return sets

    def _visit(self, term: Term, location: Location | None, is_within_constant: bool) -> None:
        """Records the term if it is a constant with a value, and else visits its parts.

        location: of the nearest term around it in the user's files. is_within_constant: is it a
        part of a constant that could not be evaluated? Then it is not the whole of a definition,
        and does not get its name.
        """
        if term in self._seen:
            return
        self._seen.add(term)
        # A source whose name is like "<Apalache>" is built in, so the place of the use is kept.
        if term.location and not term.location.source.name.startswith("<"):
            location = term.location
        if constant := self._evaluate(term, location):
            self.by_term[term] = constant
            name = term.location.definition if term.location else ""
            if name in self._evaluator.model.constant_names and not is_within_constant:
                self._definitions[name] = constant
            return
        if not is_known(term):
            self.unknown.append(term)
        body = [term.data.body] if term.kind is Kind.CALL else []
        for part in (*term.operands, *body):
            self._visit(part, location, is_within_constant or not term.free)

    def _evaluate(self, term: Term, location: Location | None) -> Constant | None:
        if term.free or term.has_effects or term.kind is Kind.LAMBDA:
            return None
        try:
            with Meter(CONSTANT_UNITS).running():
                value = self._evaluator.evaluate(term)
            return Constant(value, collect_model_values(value), location)
        except (EvaluationError, WorkLimitExceeded):
            return None


def _needs_guard(term: Term) -> bool:
    """May the operator of a term depend on the order or the names of model values?"""
    return get_operator(term) in SPELLING or find_ordered_set(term) is not None


def _is_set_of_model_values(constant: Constant) -> bool:
    return len(constant.model_values) > 1 and constant.value == constant.model_values
