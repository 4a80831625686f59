r"""Finds where a TLA+ model may depend on the order of the strings that it computes.

Such strings are ordered by their first appearance (semantics/order.py). `--reduce` changes that: it
evaluates constants early, its guards evaluate more than the model does, and it skips states. So

    CHOOSE t \in {ToString(x), ToString(y)} : TRUE

may have another value than in the plain search, though no permuted value occurs in it.
"""

from __future__ import annotations

from spectrace.core.tla.effects import list_terms
from spectrace.core.tla.reduction.constants import Constants
from spectrace.core.tla.reduction.flow import Flow
from spectrace.core.tla.reduction.operators import (
    SPELLING,
    find_ordered_set,
    get_operator,
    is_known,
)
from spectrace.core.tla.reduction.sums import list_harmless_choices
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.terms import Kind, Term, walk


def find_string_ordering(model: Model, constants: Constants, has_failed: bool) -> Term | None:
    """Returns a term whose value may depend on that order, even one within a constant.

    The order in which a set is only visited decides which failure is met, and what a VIEW hides.
    """
    roots = [*model.list_checked_terms(), *list_terms(*model.postconditions)]
    ordered: dict[Term, Term] = {}  # each value whose order is used, with a term that uses it
    harmless: set[Term] = set()
    for term in walk(roots):
        if term.kind is Kind.CALL:
            harmless |= list_harmless_choices(term.data)
        visits = term.kind in (Kind.EXISTS, Kind.FORALL, Kind.IN) and (has_failed or model.view)
        if visits or get_operator(term) in SPELLING or not is_known(term):
            ordered |= dict.fromkeys(term.operands, term)
        elif term not in harmless and (elements := find_ordered_set(term)):
            ordered[elements] = term
    flow = Flow(constants, [*roots, *ordered], opens_constants=True)
    uses = (term for value, term in ordered.items() if flow.may_have_computed_string(value))
    return next(uses, None)
