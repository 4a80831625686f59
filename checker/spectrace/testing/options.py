"""The settings of one run of a driver."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class DriveOptions:
    seed: int
    steps: int
    """The length of all random walks together."""
    depth: int
    """The length of the longest one."""
    tour: bool
    """Take every transition after the walks, or in a large graph walk towards what is new."""
    max_transitions: int
    """A graph with more transitions is too large for a tour."""
    time_limit: float | None
    """For the search, in seconds. Shrinking takes at most as long again."""
    shrink: bool
