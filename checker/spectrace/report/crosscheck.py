"""The outcome of `check --crosscheck`, for people and for programs."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from rich.text import Text

from spectrace.core.typed.instance import Instance
from spectrace.engines.results import State, Trace
from spectrace.report import text as report

MAX_SHOWN = 3  # disagreements that are printed


@dataclass
class CrossCheck:
    """The comparison of the engines.  states: how many of the `chosen` states were compared.
    disagreements: each as a description and a state.  why_not: the reason if nothing was
    compared.
    """

    states: int = 0
    chosen: int = 0
    properties: int = 0
    actions: int = 0
    left_out: bool = False  # some properties or actions could not be encoded in time
    disagreements: list[tuple[str, State]] = field(default_factory=list)
    seconds: float = 0.0
    why_not: str = ""

    def lines(self, instance: Instance) -> report.Lines:
        """As text."""
        if self.why_not:
            return [Text(f"  not cross-checked: {self.why_not}", report.DOUBT)]
        rest = " (the others take too long to write)" if self.left_out else ""
        what = (
            f"{report.format_count(self.properties, 'property', 'properties')} and "
            f"{report.format_count(self.actions, 'action')}{rest}"
        )
        part = (
            f"{self.states:,} of {report.format_count(self.chosen, 'reachable state')} that were "
            "chosen, as the time was over"
        )
        states = (
            report.format_count(self.states, "reachable state")
            if self.states == self.chosen
            else part
        )
        where = f"{what} in {states}, {report.format_seconds(self.seconds)}"
        if not self.disagreements:
            return [Text(f"  cross-checked: solver and native code agree on {where}")]
        n = report.format_count(len(self.disagreements), "disagreement")
        out = [
            Text(""),
            Text(
                f"ENGINES DISAGREE: {n} on {where}. This is a bug in spectrace; trust no verdict.",
                report.BAD,
            ),
        ]
        for text, state in self.disagreements[:MAX_SHOWN]:
            out += [
                Text(f"  {text}; in this state:"),
                *report.format_trace(instance, Trace(state), "")[1:],
            ]
        return out

    def data(self, plain: Any) -> dict[str, Any]:
        """As JSON."""
        found = [{"what": what, "state": plain.state(state)} for what, state in self.disagreements]
        return {
            "agrees": None if self.why_not else not found,
            "states": self.states,
            "chosen": self.chosen,
            "left_out": self.left_out,
            "properties": self.properties,
            "actions": self.actions,
            "disagreements": found,
            "why_not": self.why_not or None,
            "seconds": self.seconds,
        }


__all__ = ["CrossCheck"]
