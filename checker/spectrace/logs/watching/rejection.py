"""The errors for a step of running code that the spec does not allow, or that cannot be read.

A watcher (`spectrace.watch`) raises them, or passes them to its callback `on_reject`.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from spectrace.core.interface.errors import Error, Exit, UsageError


class Rejection(Error, AssertionError):
    """A reported step that the spec does not allow. `str()` gives the whole report."""

    exit: int = Exit.REJECTED
    kind = "rejected"

    def __init__(
        self,
        text: str,
        key: str | None = None,
        step: str = "",
        reasons: Sequence[str] = (),
        history: Sequence[str] = (),
        violated: str | None = None,
    ) -> None:
        super().__init__(text)
        self.key = key  # None without `per`, or if the report has no key
        self.step = step  # as in the history: `Pay(a): status[a] = paid`
        self.reasons = list(reasons)
        self.history = list(history)  # the last steps of the key before this one
        self.property = violated  # the name of the property that the step violates

    def data(self) -> dict[str, Any]:
        """The fields, for a structured log."""
        return {
            "kind": self.kind,
            "key": self.key,
            "step": self.step,
            "reasons": self.reasons,
            "history": self.history,
            "property": self.property,
        }

    def __structlog__(self) -> str:
        return self.text


class UnreadableReport(Rejection, UsageError):
    """A report that is no step of the spec: an unknown name, no key, or a value of another type."""

    exit = Exit.USAGE
    kind = "unreadable"
