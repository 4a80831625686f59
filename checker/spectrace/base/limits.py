"""Limits of a search, and its progress.

Separate from `verdict`, so that the native search need not import that.
"""

from __future__ import annotations

from dataclasses import dataclass

from spectrace.base import arguments


@dataclass(frozen=True)
class Limits:
    """Where to stop early.

    Memory in bytes, time in seconds; None: no limit (memory: 85% of what is available).
    """

    max_states: int | None = None
    max_depth: int | None = None
    max_memory: int | None = None
    time_limit: float | None = None

    def __post_init__(self) -> None:
        for name in ("max_states", "max_depth", "max_memory"):
            count = arguments.convert_argument(name, getattr(self, name), float | None)
            if count is not None:  # it may be fractional, infinite, or too large for machine code
                count = int(max(0, count)) if count < arguments.MAX_COUNT else None
            object.__setattr__(self, name, count)
        object.__setattr__(
            self, "time_limit", arguments.validate_seconds(over=True, time_limit=self.time_limit)
        )


@dataclass(frozen=True)
class Progress:
    """A running search: `frontier` is the number of states at `depth` that are not expanded yet;
    `memory` in bytes; `levels`: the sizes of the last finished levels; `disk`: the bytes on disk,
    once the states no longer fit into memory.
    """

    distinct: int
    transitions: int
    frontier: int
    depth: int
    seconds: float
    memory: int
    levels: tuple[int, ...] = ()
    disk: int = 0


__all__ = ["Limits", "Progress"]
