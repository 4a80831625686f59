"""What a simulated run, and the exploration before it, have found and counted."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field
from statistics import fmean
from typing import TYPE_CHECKING

from spectrace.core.interface.reports import NotChecked
from spectrace.core.interface.spec import EvaluationError, FaultDecl
from spectrace_impl.records.follower import PropertyFinding
from spectrace_impl.runtime.core import SpecFault
from spectrace_impl.runtime.network import Outage
from spectrace_impl.runtime.simulation.measurement import Measurement

if TYPE_CHECKING:
    from spectrace.core.interface.search import Obstacle
    from spectrace.core.interface.spec import SpecReport


@dataclass
class Exploration:
    """What exploration.py has done. The timed run follows it, unless it `has_failed`."""

    runs: int = 0  # the rounds of work that it was given
    walks: int = 0
    steps: int = 0  # of the walks
    replayed: int = 0  # passing walks
    short_runs: int = 0
    has_failed: bool = False
    hang: SpecReport | None = None  # a deadlock or a violation of liveness
    hang_lasts: bool = False  # while the nodes go on by themselves
    obstacle: Obstacle | None = None  # to the next step of `--replay`
    traced_steps: int | None = None  # those of `--replay`, if walks have gone on after them
    claimed: str | None = None  # the property that the trace of `--replay` violates, or "deadlock"
    has_other_trace: bool = False  # the failure of `--replay` remains, but not after its steps
    unplayed: SpecReport | None = None  # such a counterexample, if the instance allows it
    reached: set[str] = field(default_factory=set)  # `reachable` properties, within the instance
    reached_outside: set[str] = field(default_factory=set)
    dismissed: dict[str, str] = field(default_factory=dict)  # property → why that is no failure
    injected: set[FaultDecl] = field(default_factory=set)
    added_faults: list[str] = field(default_factory=list)  # for --faults, beyond the instance's
    gaps: dict[str, str] = field(default_factory=dict)  # property → why it is listed as not checked
    omissions: list[NotChecked] = field(default_factory=list)
    counts: Counter[str] = field(default_factory=Counter)


@dataclass
class RunOutcome:
    """The result of a run."""

    seed: int
    seconds: float = 0.0
    steps: int = 0
    counts: Counter[str] = field(default_factory=Counter)
    # A violated property, or a divergence: a node's step that disagrees with the whole spec.
    finding: PropertyFinding | None = None
    fault: SpecFault | None = None
    # A liveness property that stays unmet while the nodes go on after the run, or "deadlock".
    missed: str | None = None
    # Has the timed run come to rest in a state that the spec calls `terminal`?
    has_finished: bool = False
    # Do the flags or the settings ask for faults in it?
    has_fault_rates: bool = False
    witnesses: dict[str, int] = field(default_factory=dict)
    # What has happened after the warm-up.
    measured: Measurement = field(default_factory=Measurement)
    # The messages that nodes have dropped from a full inbox, by kind.
    overflowed: Counter[str] = field(default_factory=Counter)
    # The stated outages that have begun.
    outages: set[Outage] = field(default_factory=set)
    # What the check of the history of a spec's own requests has left out.
    omissions: list[NotChecked] = field(default_factory=list)
    # Whether each of those requests that clients could make has had a reply.
    answered: dict[str, bool] = field(default_factory=dict)
    # The instance's faults of messages that have happened.
    injected: set[FaultDecl] = field(default_factory=set)
    # How many requests the protocol has taken and then refused.
    refusals: int = 0
    # The user's own measurements (metrics.py), by name.
    final: dict[str, float] = field(default_factory=dict)
    time_to: dict[str, float | None] = field(default_factory=dict)
    # The values of each level and rate, as "rate.NAME", and the times of these samples.
    series: dict[str, list[float | None]] = field(default_factory=dict)
    sample_times: list[float] = field(default_factory=list)
    # The steps with a `choose` that had too many options to draw from all.
    large_choices: set[str] = field(default_factory=set)
    # The actions whose parameters were proposed (drawing.py), and not drawn uniformly.
    guessed: set[str] = field(default_factory=set)
    # What clients see if a replay goes on after its violation.
    lost_write: str | None = None
    exploration: Exploration = field(default_factory=Exploration)

    @property
    def latencies(self) -> list[float]:
        return self.measured.latencies

    @property
    def leaderless(self) -> list[float]:
        return self.measured.leaderless

    def average_series(self) -> dict[str, float | None]:
        """The mean of the samples of each level and rate."""
        known = {name: [x for x in xs if x is not None] for name, xs in self.series.items()}
        return {name: fmean(values) if values else None for name, values in known.items()}

    @property
    def all_counts(self) -> Counter[str]:
        return self.counts + self.exploration.counts

    @property
    def error(self) -> EvaluationError | None:
        """That of a node, a ghost variable or a property."""
        failure = self.fault or self.finding
        return failure.fault if failure else None

    @property
    def has_failed(self) -> bool:
        return bool(self.finding or self.fault)

    @property
    def has_diverged(self) -> bool:
        return bool(self.finding and self.finding.kind == "divergence")
