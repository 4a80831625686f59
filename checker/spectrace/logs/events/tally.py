"""Counts the occurrences of a problem in a log."""

from dataclasses import dataclass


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
