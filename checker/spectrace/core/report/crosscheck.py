"""The result of `check --crosscheck`, which compares the solver with the native code.

The symbolic encoding for the SMT solver and the compiled search are two implementations of one
semantics. Both evaluate the properties and actions in some reachable states, and a disagreement is
a bug in spectrace. This module only holds and formats the outcome.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.styled_text import Text
from spectrace.core.engines.results import State
from spectrace.core.report.display import Display
from spectrace.core.report.text import BAD, DOUBT, Lines, format_state
from spectrace.core.spec.typed.instance import Instance

if TYPE_CHECKING:
    from spectrace.core.report.trace import JsonEncoder
from spectrace.core.report.units import format_count, format_seconds

MAX_SHOWN = 3  # disagreements


@dataclass
class CrossCheck:
    """What was compared, and where the engines disagree."""

    states: int = 0
    """How many of the chosen states were compared before the time limit."""
    chosen: int = 0
    properties: int = 0
    actions: int = 0
    left_out: bool = False
    """Whether some properties or actions could not be encoded in time."""
    disagreements: list[tuple[str, State]] = field(default_factory=list)
    """The description of each disagreement, and the state in which it occurs."""
    seconds: float = 0.0
    why_not: str = ""
    """The reason if nothing was compared."""

    def lines(self, instance: Instance) -> Lines:
        if self.why_not:
            return [Text(f"  not cross-checked: {self.why_not}", DOUBT)]
        if not self.disagreements:
            return [Text(f"  cross-checked: solver and native code agree on {self._coverage()}")]
        count = format_count(len(self.disagreements), "disagreement")
        warning = "This is a bug in spectrace; trust no verdict."
        lines = [Text(""), Text(f"ENGINES DISAGREE: {count} on {self._coverage()}. {warning}", BAD)]
        for description, state in self.disagreements[:MAX_SHOWN]:
            lines.append(Text(f"  {description}; in this state:"))
            lines += format_state(Display(instance), state)
        return lines

    def _coverage(self) -> str:
        compared = format_count(self.properties, "property", "properties")
        compared += f" and {format_count(self.actions, 'action')}"
        if self.left_out:
            compared += " (the others take too long to encode)"
        states = format_count(self.chosen, "reachable state")
        if self.states != self.chosen:
            states = f"{self.states:,} of {states} (time limit reached)"
        return f"{compared} in {states}, {format_seconds(self.seconds)}"

    def data(self, encoder: JsonEncoder) -> dict[str, Any]:
        return {
            "agrees": None if self.why_not else not self.disagreements,
            "states": self.states,
            "chosen": self.chosen,
            "left_out": self.left_out,
            "properties": self.properties,
            "actions": self.actions,
            "disagreements": [
                {"what": description, "state": encoder.state(state)}
                for description, state in self.disagreements
            ],
            "why_not": self.why_not or None,
            "seconds": self.seconds,
        }
