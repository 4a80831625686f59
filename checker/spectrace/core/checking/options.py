"""The options of a search, which `check` and `test` pass on to the engines of either language.

The time limit is passed around as `end`, a time of `perf_counter`, so that loading, the search and
the checks after it all share one limit.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal

from spectrace.core.base.deadline import enforce_limits, memory_limit, seconds_left
from spectrace.core.base.exits import require_posix
from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.base.limits import Limits, Progress
from spectrace.core.checking.auditing.budget import Budget
from spectrace.core.system.clocks import perf_counter

if TYPE_CHECKING:
    from spectrace.core.checking.scheduler import Scheduler
    from spectrace.core.engines.native.searching.checkpoint import SearchFolder
    from spectrace.core.engines.profiles import ActionCounts


@dataclass
class KeptWork:
    """What a search leaves with `check_model`, so that a signal between two phases loses none."""

    folders: list[SearchFolder] = field(default_factory=list)
    """Those in which it may have stored levels."""
    conclusion: Any = None
    """The latest `Conclusion` of the engine."""


@dataclass(frozen=True)
class SearchOptions:
    """How an instance is explored. `spectrace.check` documents each option for users."""

    limits: Limits = field(default_factory=Limits)
    symmetry: bool = True
    reduce: bool = False
    may_reduce: bool = False
    """May a long search of TLA+ switch to `reduce` by itself?"""
    deadlock: bool = True
    threads: int = 1
    all_cores: bool = False
    """The number of threads was not given, but taken from the machine."""

    engine: Literal["native", "compiled", "python", "symbolic"] = "native"
    """With "compiled", a small model gets machine code too, and a `.spec` has no rivals."""

    tries_interpreter: bool = False
    """Plain Python may search a small `.spec`, and the cycles of a small TLA+ model."""
    witnesses: tuple[str, ...] = ()
    """The `reachable` properties whose traces are wanted."""

    watch: tuple[str, ...] = ()
    """Expressions whose values are shown along traces."""

    every: bool = False
    """Continue after the first violation."""

    crosscheck: bool = False
    """Compare the machine code with the solver's encoding of the spec, on reachable states."""

    deepest: bool = False
    """Without a counterexample, return a trace to one of the farthest states."""

    save: str | Path | None = None
    resume: str | Path | None = None

    disk: str | Path | bool = False
    """Where the search continues when memory is full: a folder, or True for the cache."""

    disk_parent: Path | None = None
    """The folder that takes the place of the cache if `disk` is True."""

    checks_algorithms: bool = True
    """Check a PlusCal algorithm too if its translation is stale, which TLC does not."""

    purpose: str = ""
    """What tells a further search of one check from the first, such as the properties it lacks."""

    kept: KeptWork = field(default_factory=KeptWork)

    ray: str | None = None
    """The address of a Ray cluster."""

    audit: Budget | None = None
    """The size of the audit of `holds`; None for no audit."""

    strict: bool = False
    """What is not checked fails the command, so it is worth more work."""

    profile: bool = False
    """Measure the parts of the spec after the search."""

    swarm: bool = False
    """Give random walks a share of the time, if the search is long."""

    seed: int = 0
    """The seed of these walks."""

    progress: Callable[[Progress], None] | None = None

    scheduler: Scheduler | None = None
    """Runs the methods beside the search. `check_model` sets it."""

    depth_first: bool = False
    """Expand the newest state first. Only TLA+ has this."""

    early_liveness: bool = False
    """Look for lassos during a long search, and after one that was stopped."""

    on_actions: Callable[[ActionCounts], None] | None = None
    """Only for TLA+ in machine code: called with each `progress`, and at the end of the search.

    States then take up to twice the memory.
    """

    suggests_flags: bool = False
    """May a long search of TLA+ suggest `--reduce`, which only `check` has?"""

    max_closes: int | None = None
    """After so many connections between two processes, the search gives up."""

    single_steps: bool = False
    """`reduce` must join no steps, so that a counterexample is a shortest one."""

    rivals: Literal["off", "first"] | None = None
    """Does any method's verdict end the check? With None, only `reduce` has a rival."""

    def __post_init__(self) -> None:
        if self.ray:
            require_posix("check --ray")

    def list_state_flags(self) -> list[str]:
        """The given flags that need a list of the states."""
        flags = {
            "--save": self.save,
            "--resume": self.resume,
            "--disk": not isinstance(self.disk, bool),
            "--ray": self.ray,
            "--profile": self.profile,
            "--max-states": self.limits.max_states is not None,
            "--max-depth": self.limits.max_depth is not None,
        }
        return [flag for flag, is_set in flags.items() if is_set]

    def flags(self) -> list[str]:
        """The flags of `spectrace check` that repeat this search."""
        switches = {
            "--no-symmetry": not self.symmetry,
            "--reduce": self.reduce,
            "--no-deadlock": not self.deadlock,
            "--all": self.every,
            "--depth-first": self.depth_first,
        }
        values = {
            "--engine": self.engine if self.engine == "symbolic" else None,
            "--threads": self.threads if self.threads > 1 else None,
            "--max-memory": self.limits.max_memory,
            "--resume": self.resume,
            "--ray": self.ray,
            "--audit": self.audit and self.audit.text(),
        }
        words = [flag for flag, is_set in switches.items() if is_set]
        for flag, value in values.items():
            if value is not None:
                words += [flag, str(value)]
        return words


def find_end(limits: Limits) -> float | None:
    """The time limit as a time of `perf_counter`, counted from now."""
    return None if limits.time_limit is None else perf_counter() + limits.time_limit


def shorten_limits(limits: Limits, end: float | None) -> Limits:
    """The limits with the time that is left."""
    return limits if end is None else replace(limits, time_limit=max(0, end - perf_counter()))


@contextmanager
def loading_within(limits: Limits, end: float | None) -> Iterator[None]:
    """Enforces the limits on a block that loads a model, and raises if no time is left after it."""
    with enforce_limits(end, memory_limit(limits.setup_memory)):
        yield
    seconds_left(end)
