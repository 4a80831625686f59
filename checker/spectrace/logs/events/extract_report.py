"""Counts the lines of text logs: the events of each rule, and what was left out."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field
from typing import Any

from spectrace.core.interface.reports import format_count
from spectrace.logs.events.extract_rules import ExtractionRules


@dataclass
class Tally:
    """How often something happened, and where it happened first."""

    count: int = 0
    first: str = ""

    def add(self, place: str, count: int = 1) -> None:
        self.first = self.first or place
        self.count += count

    def __str__(self) -> str:
        return f"{self.count:,} (first: {self.first})"


@dataclass
class ExtractionReport:
    """The counts of one extraction."""

    rules: ExtractionRules
    lines: int = 0  # without empty ones
    matches: Counter[int] = field(default_factory=Counter)  # by the index of the rule
    unreadable: Tally = field(default_factory=Tally)  # lines that do not have the format
    unmatched: Tally = field(default_factory=Tally)  # lines or objects to which no rule applies
    problems: dict[str, Tally] = field(default_factory=dict)
    empty_logs: list[str] = field(default_factory=list)

    def note(self, problem: str, place: str) -> None:
        self.problems.setdefault(problem, Tally()).add(place)

    def warnings(self) -> list[str]:
        warnings = [f"{name} has no events" for name in self.empty_logs]
        return warnings + [f"{problem}: {tally}" for problem, tally in self.problems.items()]

    def counts(self) -> dict[str, Any]:
        """The counts as JSON."""
        rules = [
            {
                "line": rule.at,
                "matches": self.matches[i],
                "events": self.matches[i] if rule.give else 0,
            }
            for i, rule in enumerate(self.rules.events)
        ]
        return {
            "lines": self.lines,
            "unreadable": self.unreadable.count,
            "unmatched": self.unmatched.count,
            "rules": rules,
        }

    def summary(self) -> list[str]:
        """The counts, for people."""
        lines = [f"lines read: {self.lines:,}"]
        for index, rule in enumerate(self.rules.events):
            count = format_count(self.matches[index], "event" if rule.give else "line")
            lines.append(f"  {self.rules.place_of(rule)}: {count}")
        if self.unreadable.count:
            lines.append(f"  not in the format of a line: {self.unreadable}")
        if self.unmatched.count:
            lines.append(f"  no [[event]] applies: {self.unmatched}")
        return lines
