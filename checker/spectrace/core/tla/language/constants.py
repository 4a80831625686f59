r"""Imitates the way in which TLC evaluates constant definitions: once, before the search.

Here a definition is inlined wherever it is used (expand.py). For one without parameters, that
would differ from TLC in two cases, which `ConstantFolder` repairs:

- `Leader == RandomElement(Nodes)` would draw a new value at each use. So one value is drawn while
  the model is loaded, and a term for that value replaces the body.
- `Ok == \E n \in Nodes : n > 0` would, as a conjunct of an action, give the same step once for
  each witness, because an action branches at `\E` and `\/`. So the body is wrapped in `TLCEval`,
  whose argument is only tested.
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.base.meter import active_meter
from spectrace.core.tla.semantics import terms, values
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.operands import expand
from spectrace.core.tla.semantics.terms import Kind, Level, Location, Term, make

TERM_UNITS = 20  # the work of making a term, and of what its user then does with it
_BRANCHING = (Kind.OR, Kind.EXISTS)
# The kinds of formula that may give a variable its value in an initial predicate or an action.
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
    """Does the term draw random values, and have no other side effect?

    A formula that may assign a variable, such as `x = RandomElement(S)`, does not count.
    """
    if not term.has_effects or term.level > Level.STATE or term.kind in _ASSIGNING:
        return False
    return all(is_draw(part) for part in terms.walk([term]) if part.kind is Kind.EFFECT)


class ConstantFolder:
    """Keeps a constant definition from having several values, or several ways of being true.

    declarations: a model with only the variables and strings, which is enough to evaluate
    constants. finish: the last passes of loading, after which a term can be evaluated.
    """

    def __init__(self, declarations: Model, finish: Callable[[Term], Term]) -> None:
        self._declarations = declarations
        self._finish = finish
        self._evaluator: Evaluator | None = None

    def fold(self, body: Term) -> Term:
        """Returns the term to use for the body of a definition without parameters."""
        if body.level is Level.CONSTANT and body.kind in _BRANCHING:
            return make(Kind.BUILTIN, body, data="TLC!TLCEval", location=body.location)
        # Only a finished term shows the variables that a recursive operator in it reads.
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
    """Returns a constant term that evaluates to this value."""

    def write(part: values.Value) -> Term:
        if meter := active_meter():
            meter.spend(TERM_UNITS)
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
        """Joins functions with `@@` in a balanced tree, so that the term stays shallow."""
        if len(functions) == 1:
            return functions[0]
        middle = len(functions) // 2
        return call("TLC!@@", merge(functions[:middle]), merge(functions[middle:]))

    return write(value)
