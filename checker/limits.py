"""Limits of a search, and its progress.  Separate from `verdict`, so that the native search need not import that."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Limits:
    """Where to stop early.  Memory in bytes, time in seconds; None: no limit (memory: 85% of what is available)."""

    max_states: int | None = None
    max_depth: int | None = None
    max_memory: int | None = None
    time_limit: float | None = None


@dataclass(frozen=True)
class Progress:
    """A running search: `frontier` is the number of states at `depth` that are not expanded yet; `memory` in bytes; `levels`: the
    sizes of the last finished levels; `disk`: bytes there, once the states no longer fit into memory."""

    distinct: int
    transitions: int
    frontier: int
    depth: int
    seconds: float
    memory: int
    levels: tuple[int, ...] = ()
    disk: int = 0


__all__ = ["Limits", "Progress"]
