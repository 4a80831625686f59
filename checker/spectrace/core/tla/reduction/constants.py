r"""Collects the constants in a TLA+ model, which decide what `check --reduce` may permute.

`--reduce` looks for model values that the model treats alike, so that the search needs only one of
the states that differ by permuting them. Permuting must leave every constant unchanged. So this
module evaluates the largest constant subterms of all that a search uses, and sets.py keeps the
permutations that preserve their values.

Only the values matter: `{a, b}` is symmetric though `a` is not, and `CHOOSE n \in Node : TRUE`
singles out one node and leaves the others alike. A constant that is infinite, costly or undefined
is taken apart like any other term, which can only find less symmetry.

The same walk finds the unknown operators: those outside of constants that operators.py does not
list as symmetric. A single one prevents the reduction.
"""

from __future__ import annotations

from functools import cache
from typing import NamedTuple

from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.tla.effects import list_effects, list_terms
from spectrace.core.tla.reduction.operators import (
    FIELDS,
    get_operator,
    is_known,
)
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.terms import Kind, Location, Term
from spectrace.core.tla.semantics.values import ModelValue, Value, collect_names

CONSTANT_UNITS = 20_000  # of work, for one value

Names = frozenset[ModelValue | str]
"""The values that can be permuted: model values and strings."""


class Constant(NamedTuple):
    value: Value
    names: Names
    """Those that occur anywhere in the value."""
    location: Location | None
    """Where it is written, or else used."""


class Constants:
    """The constant parts of a model, and the unknown operators outside them."""

    def __init__(self, evaluator: Evaluator) -> None:
        self._evaluator = evaluator
        self._seen: set[Term] = set()
        # The operands of a UNION that is too large. By themselves, they would list all their sets.
        self._families: set[Term] = set()
        self.evaluate = cache(self._evaluate)
        self._definitions: dict[str, Term] = {}  # by the name of the definition they lie in
        self.fields: list[Constant] = []
        """The tuples of the field names that other terms use, which are strings too."""
        self.by_term: dict[Term, Constant] = {}
        """The largest constant subterms that could be evaluated."""
        model = evaluator.model
        # These formulas read no state, but they may read the counts of the search.
        effects = list_effects(list_terms(*model.postconditions, model.periodic))
        self.unknown = [effect for effect in effects if not is_known(effect)]
        for root in model.list_checked_terms():
            self._visit(root, None, is_within_constant=False)

    def is_outside(self, term: Term) -> bool:
        """Does a term occur outside the constants that have a value?"""
        return term in self._seen and term not in self.by_term

    def name_sets(self) -> dict[str, Term]:
        """Returns the sets of names or of numbers that have a name, for use in messages.

        These are the declared constants, and the definitions that share no name with those or with
        a smaller one.
        """
        declared = {formula.name: formula.term for formula in self._evaluator.model.constants}
        defined = sorted(self._definitions.items(), key=lambda x: len(self.by_term[x[1]].names))
        sets: dict[str, Term] = {}
        taken: Names = frozenset()
        for name, term in [*declared.items(), *defined]:
            constant = self.evaluate(term)
            is_new = constant and (name in declared or taken.isdisjoint(constant.names))
            if constant and is_new and _is_set_of_scalars(constant.value):
                sets[name] = term
                taken |= constant.names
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
        if constant := self.evaluate(term):
            self.by_term[term] = constant._replace(location=location)
            name = term.location.definition if term.location else ""
            if name in self._evaluator.model.constant_names and not is_within_constant:
                self._definitions[name] = term
            return
        if not is_known(term):
            self.unknown.append(term)
        fields = FIELDS.get(str(get_operator(term)).partition("!")[0], "").split()
        if fields := term.data if term.kind in (Kind.RECORD, Kind.RECORD_SET) else fields:
            self.fields.append(Constant(tuple(fields), frozenset(fields), location))
        body = [term.data.body] if term.kind is Kind.CALL else []
        for part in (*term.operands, *body):
            self._visit(part, location, is_within_constant or not term.free)

    def _evaluate(self, term: Term) -> Constant | None:
        if term.free or term.has_effects or term.kind is Kind.LAMBDA or term in self._families:
            return None
        try:
            with Meter(CONSTANT_UNITS).running():
                value = self._evaluator.evaluate(term)
            return Constant(value, collect_names(value), term.location)
        except EvaluationError, WorkLimitExceeded:
            if term.kind is Kind.UNION:
                self._families.add(term.operands[0])
            return None


def _is_set_of_scalars(value: Value) -> bool:
    is_set = isinstance(value, frozenset) and len(value) > 1
    return is_set and all(isinstance(element, ModelValue | str | int) for element in value)
