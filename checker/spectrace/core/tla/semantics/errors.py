"""The errors of evaluating TLA+."""

from __future__ import annotations

from spectrace.core.base.exits import Error, Exit
from spectrace.core.tla.semantics.terms import Location, Term

_MOST_TERMS = 200


class EvaluationError(Error):
    """An expression has no value, or none that can be computed."""

    exit = Exit.FAULT
    kind = "evaluation"

    def __init__(self, text: str, hint: str | None = None) -> None:
        super().__init__(text, hint)
        self.terms: list[Term] = []
        """The terms that were being evaluated, innermost first. Each has a location."""

    def add_term(self, term: Term) -> None:
        if term.location and len(self.terms) < _MOST_TERMS and term not in self.terms[-1:]:
            self.terms.append(term)

    @property
    def locations(self) -> list[Location]:
        """Where it was evaluating, innermost first; if possible, outside the built-in modules."""
        locations = [term.location for term in self.terms if term.location]
        return [each for each in locations if not each.source.name.startswith("<")] or locations

    @property
    def place(self) -> str | None:
        return self.locations[0].place if self.terms else None


class MissingValue(EvaluationError):
    """A variable or a parameter is read that has no value."""

    def __init__(self, text: str, hint: str | None, name: Term) -> None:
        super().__init__(text, hint)
        self.name = name


class IncompleteState(EvaluationError):
    """The initial predicate or an action gives no value to some variables."""

    state: tuple[object, ...] = ()
    """The partial state, with None for each variable that has no value."""
    action: Term | None = None


class SetTooLarge(EvaluationError):
    """A set has more elements than the Python evaluator builds. A compiled search builds more."""


class NotComputable(EvaluationError):
    """TLA+ defines the value, but it needs a number beyond 32 bits, or all of an infinite set."""


class AssertionFailed(EvaluationError):
    """The condition of an `Assert` is false."""

    kind = "assertion"
    shown = ""
    """The second argument of the `Assert`, as text."""


class OrderMatters(EvaluationError):
    """An operator such as CHOOSE could tell apart model values that `--reduce` permutes.

    The checks that core/tla/reduction/guards.py adds to a model raise it.
    """

    def __init__(self, values: frozenset[object], reason: str) -> None:
        super().__init__(reason)
        self.values = values


class UnsupportedOperator(EvaluationError):
    """An operator that TLC evaluates and spectrace does not, such as `IOExec`."""

    exit = Exit.SPEC
    kind = "unsupported"


# Raised for a limit of the evaluator, not for a mistake in the module.
EVALUATOR_LIMITS = (NotComputable, SetTooLarge, UnsupportedOperator)
