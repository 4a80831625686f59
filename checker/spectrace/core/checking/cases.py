"""The outcome of one test of `spectrace test`."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from spectrace.core.base.errors import Diagnostic
from spectrace.core.base.not_checked import NotChecked

NOT_IN_JSON = ("interrupted", "refuted", "has_crashed", "diagnostics", "steps")  # fields of a Case


@dataclass
class Case:
    """The result of testing one instance."""

    spec: str
    instance: str
    """Empty if the spec does not load."""
    status: str = "ok"
    """One of "ok", "FAIL", "unknown" and "skipped"."""
    expected: str = ""
    """The expected verdict, as text."""
    found: str = ""
    """The actual verdict, as text."""
    problems: list[str] = field(default_factory=list)
    """Why the status is not "ok"."""
    states: int = 0
    """The number of states without symmetry; 0 if they were not counted."""
    orbits: int | None = None
    """The number of states with symmetry."""
    transitions: int = 0
    seconds: float = 0.0
    cut: int = 0
    """The number of transitions that the bound left out."""
    faults: list[str] = field(default_factory=list)
    """The faults, such as crashes, that the checker adds to the spec's actions, as text."""
    bound: str | None = None
    """The text of the condition that limits the search to a part of the states, if any."""
    file: str = ""
    """With `line`, the location to report."""
    line: int | None = None
    counterexample: list[str] = field(default_factory=list)
    """The lines of an unexpected counterexample and its explanation, or of an error's details."""
    interrupted: bool = False
    diagnostics: list[Diagnostic] = field(default_factory=list)
    """The errors of a spec that does not load."""
    steps: list[tuple[str, int | None]] = field(default_factory=list)
    """The label of each step of the counterexample, with the line of its action."""
    view: str | None = None
    refuted: bool = False
    """Does the audit contradict the search?"""
    caveat: str | None = None
    """Says what was checked if the user may expect otherwise, as for a module with PlusCal."""
    has_crashed: bool = False
    """Has spectrace had an internal error?"""
    not_checked: list[NotChecked] = field(default_factory=list)
    """What the result does not cover."""

    @property
    def unintended(self) -> list[NotChecked]:
        """The entries of `not_checked` that are gaps or remarks."""
        return [entry for entry in self.not_checked if not entry.is_excused]

    @property
    def title(self) -> str:
        return f"{self.spec} · {self.instance}" if self.instance else self.spec

    @property
    def text(self) -> str:
        """The problems, and the counterexample."""
        lines = list(self.problems)
        if self.counterexample:
            lines += ["", *self.counterexample]
        return "\n".join(lines)

    def data(self) -> dict[str, Any]:
        data = {n: getattr(self, n) for n in self.__dataclass_fields__ if n not in NOT_IN_JSON}
        return {**data, "not_checked": [entry.data() for entry in self.not_checked]}
