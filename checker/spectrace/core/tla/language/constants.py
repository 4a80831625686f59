"""Definitions that TLC evaluates once, before the search: constants without parameters."""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.tla.semantics import terms, values
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.operands import expand
from spectrace.core.tla.semantics.terms import Kind, Level, Location, Term, make

_BRANCHING = (Kind.OR, Kind.EXISTS)
_ASSIGNING = (Kind.AND, Kind.OR, Kind.EXISTS, Kind.FORALL, Kind.EQUAL, Kind.IN)
_RANDOM = frozenset(
    {
        "TLC!RandomElement",
        "TLC!JavaTime",
        "Randomization!RandomSubset",
        "Randomization!RandomSetOfSubsets",
    }
)


def is_draw(term: Term) -> bool:
    return term.kind is Kind.EFFECT and term.data in _RANDOM


def is_random(term: Term) -> bool:
    """Is drawing values the term's only effect? A formula that may assign does not count."""
    if not term.has_effects or term.level > Level.STATE or term.kind in _ASSIGNING:
        return False
    return all(is_draw(part) for part in terms.walk([term]) if part.kind is Kind.EFFECT)


class ConstantFolder:
    """Keeps such a definition from having several values, or several ways of being true."""

    def __init__(self, declarations: Model, finish: Callable[[Term], Term]) -> None:
        self._declarations = declarations
        self._finish = finish
        self._evaluator: Evaluator | None = None

    def fold(self, body: Term) -> Term:
        """Hides a disjunction from actions, and replaces a random value by one that is drawn."""
        if body.level is Level.CONSTANT and body.kind in _BRANCHING:
            return make(Kind.BUILTIN, body, data="TLC!TLCEval", location=body.location)
        if body.free or not is_random(body) or self._finish(body).free:
            return body
        self._evaluator = self._evaluator or Evaluator(self._declarations)
        try:
            value = self._evaluator.evaluate(self._finish(body))
            self._declarations.constant_draws.append(body)
            return quote_value(value, self._evaluator, body.location)
        except EvaluationError:
            return body  # it is an error only where it is used


def quote_value(value: values.Value, evaluator: Evaluator, location: Location | None) -> Term:
    """A term that has this value."""

    def write(part: values.Value) -> Term:
        part = expand(part)
        if isinstance(part, values.Boolean):
            return terms.TRUE if part is values.TRUE else terms.FALSE
        if isinstance(part, int):
            return terms.number(part)
        if isinstance(part, str):
            return terms.string(part)
        if isinstance(part, values.ModelValue):
            return make(Kind.MODEL_VALUE, data=part.name)
        if isinstance(part, tuple):
            return make(Kind.TUPLE, *map(write, part), location=location)
        if isinstance(part, frozenset):
            return make(Kind.SET, *map(write, evaluator.elements(part)), location=location)
        points = evaluator.order.items(part)
        return merge([call("TLC!:>", write(key), write(image)) for key, image in points])

    def call(name: str, *operands: Term) -> Term:
        return make(Kind.BUILTIN, *operands, data=name, location=location)

    def merge(functions: list[Term]) -> Term:
        if len(functions) == 1:
            return functions[0]
        middle = len(functions) // 2
        return call("TLC!@@", merge(functions[:middle]), merge(functions[middle:]))

    return write(value)
