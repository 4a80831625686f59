"""Finds the part of a TLA+ formula that tells model values apart.

When the audit of a declared SYMMETRY (core/checking/tla/audit_symmetry.py) finds a state that
behaves unlike one of its permutations, this gives the place in the spec to show to the user.

A term is symmetric if permuting its inputs permutes its value. If a term is not, then either one of
its operands is not, or its own operator is the cause. Following such operands downwards ends at a
`CHOOSE`, at an operator such as `SetToSeq`, or at a constant that singles out a value.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.symmetry import Permutation, permute
from spectrace.core.tla.semantics.terms import BINDERS, Kind, Location, Term
from spectrace.core.tla.semantics.values import Value

Values = dict[Term, Value]
"""The values of variables and of bound names."""


def locate_asymmetry(
    evaluator: Evaluator, term: Term, values: Values, permutation: Permutation
) -> Location | None:
    """The innermost part of the user's text that is not symmetric for these values, if any."""
    images = {name: permute(value, permutation, {}) for name, value in values.items()}
    try:
        expected = permute(evaluator.evaluate(term, bound=values), permutation, {})
        # The empty permutation only expands lazy sets, as the other one has done for `expected`.
        if permute(evaluator.evaluate(term, bound=images), {}, {}) == expected:
            return None
    except EvaluationError:  # an earlier condition excludes this part, or it is an infinite set
        return None
    with suppress(EvaluationError):
        for part, inner in _list_parts(evaluator, term, values):
            if location := locate_asymmetry(evaluator, part, inner, permutation):
                return location
    is_built_in = term.location and term.location.source.name.startswith("<")
    return None if is_built_in else term.location


def _list_parts(evaluator: Evaluator, term: Term, values: Values) -> Iterator[tuple[Term, Values]]:
    """The terms that are evaluated for a term, each with the values of its names."""
    if term.kind in BINDERS:
        domain, body = term.operands
        yield domain, values
        for element in evaluator.elements(evaluator.evaluate(domain, bound=values)):
            yield body, values | {term.data: element}
    elif term.kind is Kind.IF:
        condition, then, otherwise = term.operands
        yield condition, values
        yield (then if evaluator.holds(condition, bound=values) else otherwise), values
    else:
        yield from ((part, values) for part in term.operands if part.kind is not Kind.LAMBDA)
    if term.kind is Kind.CALL:
        arguments = [evaluator.evaluate(part, bound=values) for part in term.operands]
        yield term.data.body, values | dict(zip(term.data.parameters, arguments))
