"""The errors of evaluating TLA+."""

from __future__ import annotations

from typing import Any

from spectrace.base.exits import Error, Exit


class EvaluationError(Error):
    """An expression has no value, or none that can be computed."""

    exit = Exit.FAULT
    kind = "evaluation"

    def __init__(self, text: str, hint: str | None = None) -> None:
        super().__init__(text, hint)
        self.terms: list[Any] = []
        """The terms that were being evaluated, innermost first."""


class AssertionFailed(EvaluationError):
    """The condition of an `Assert` is false."""

    kind = "assertion"


class UnsupportedOperator(EvaluationError):
    """An operator that TLC evaluates and spectrace does not, such as `IOExec`."""

    exit = Exit.SPEC
    kind = "unsupported"
