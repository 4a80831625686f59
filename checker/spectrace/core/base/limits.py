"""The limits at which a search stops early, and the snapshots by which it reports its progress.

They are not in engines/results.py because the native search must not import that.
"""

from __future__ import annotations

from collections.abc import Callable
from contextvars import ContextVar

from spectrace.core.base import arguments
from spectrace.core.base.fast_dataclass import strict_dataclass

# Loading and compiling may take this much memory, however small `max_memory` is.
PROGRAM_BYTES = 100 << 20
# What the methods beside a search leave of its threads, and of its memory once it is on disk.
THREADS_LEFT: ContextVar[Callable[[int], int]] = ContextVar("threads_left", default=int)
MEMORY_LEFT: ContextVar[Callable[[int], int]] = ContextVar("memory_left", default=int)


@strict_dataclass(frozen=True)
class Limits:
    """Where a search stops early. None means no limit."""

    max_states: int | None = None
    """Distinct states."""
    max_depth: int | None = None
    """Steps from an initial state."""
    max_memory: int | None = None
    """Bytes. Without it, a search uses up to 85% of the available memory."""
    time_limit: float | None = None
    """Seconds."""

    def __post_init__(self) -> None:
        for name in ("max_states", "max_depth", "max_memory"):
            count = arguments.convert_argument(name, getattr(self, name), float | None)
            if count is not None:  # it may be fractional, infinite, or too large for machine code
                count = int(max(0, count)) if count < arguments.MAX_COUNT else None
            object.__setattr__(self, name, count)
        seconds = arguments.validate_seconds(over=True, time_limit=self.time_limit)
        object.__setattr__(self, "time_limit", seconds)

    @property
    def setup_memory(self) -> int | None:
        """The limit for loading and compiling, which a small limit for states must not prevent."""
        return None if self.max_memory is None else max(self.max_memory, PROGRAM_BYTES)


@strict_dataclass(frozen=True)
class Progress:
    """A snapshot of a running search."""

    distinct: int
    """Distinct states found so far."""
    transitions: int
    """Transitions taken so far."""
    frontier: int
    """States at `depth` that are not expanded yet."""
    depth: int
    """The level that is being expanded."""
    seconds: float
    """Time since the search began."""
    memory: int
    """Bytes of memory in use."""
    levels: tuple[int, ...] = ()
    """The sizes of the last finished levels."""
    disk: int = 0
    """Bytes on disk, once the states no longer fit into memory."""
    found: str = ""
    """What the random walks beside the search have found, such as "Safe is violated"."""
    note: str = ""
    """In place of counts, something that the user should know before a long wait."""
    is_safe: bool = False
    """With a note: safety holds, and only liveness or refinement remains to be checked."""
    nodes: int | None = None
    """In place of counts, the nodes that a search on decision diagrams has made."""
    methods: tuple[str, ...] = ()
    """The methods that run beside the search, such as "walks" and "diagrams"."""
