"""Reports which actions of a TLA+ model an implementation has exercised.

When code or its log is checked against a model, a pass says little about the actions that never
occurred. The caller counts the steps of each action in `ActionCoverage.steps`, and the report lists
those with none, as text, JSON or an HTML page. Branches within an action are not counted.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from spectrace.core.base.command_result import CommandResult
from spectrace.core.tla.semantics.model import Action


class ActionCoverage:
    """The number of steps of each action."""

    def __init__(self, title: str, actions: Sequence[Action]) -> None:
        self._title = title
        self._locations = {action.name: action.location for action in actions}
        self.steps = dict.fromkeys(self._locations, 0)

    @property
    def never_taken(self) -> list[str]:
        return [name for name, count in self.steps.items() if not count]

    def lines(self) -> list[str]:
        missing = self.never_taken
        taken = len(self.steps) - len(missing)
        lines = [f"coverage of the spec: {taken} of {len(self.steps)} actions"]
        if missing:
            lines += ["never taken:", *(f"  {name}" for name in missing)]
        return lines

    def data(self) -> dict[str, Any]:
        return {
            "actions_taken": len(self.steps) - len(self.never_taken),
            "actions_total": len(self.steps),
            "branches_taken": 0,
            "branches_total": 0,
            "never_taken": [self._gap_data(name) for name in self.never_taken],
        }

    def _gap_data(self, name: str) -> dict[str, Any]:
        location = self._locations[name]
        place = {"file": location.source.name, "line": location.span.line}
        return {"kind": "action", "action": name, **place, "text": name}

    def draw(self, result: CommandResult | None = None) -> str:
        from spectrace.core.report.diagrams.diagram import Diagram
        from spectrace.core.report.diagrams.page import render_html

        return render_html(
            Diagram(self._title, facts=[line.strip() for line in self.lines()]), result
        )
