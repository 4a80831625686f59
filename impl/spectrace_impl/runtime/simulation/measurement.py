"""What a simulated run has measured after its warm-up.

Requests are counted at the client, since a node never sees one that a cut link has lost. Each
counts when it ends, even if it began in the warm-up, or a short run would miss the slow ones. One
without an answer must not vanish from the latencies, or else slower servers would improve them. So
it counts with the time that its client was willing to wait, or has waited until the run ended.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from statistics import fmean, median, quantiles
from typing import Protocol


def compute_percentile_99(times: Sequence[float]) -> float:
    return quantiles(times, n=100, method="inclusive")[-1] if len(times) > 1 else times[0]


# By the ending of a figure's name: its words, and its function.
STATISTICS: dict[str, tuple[str, Callable[[Sequence[float]], float]]] = {
    "median": ("median", median),
    "mean": ("mean", fmean),
    "99": ("99th percentile", compute_percentile_99),
    "most": ("longest", max),
}


def summarize_times(name: str, times: Sequence[float]) -> dict[str, float]:
    return {f"{name}_{key}": compute(times) for key, (_, compute) in STATISTICS.items() if times}


class Totals(Protocol):
    """What a run has counted from its start."""

    seconds: float
    steps: int
    counts: Counter[str]
    overflowed: Counter[str]


@dataclass
class Wait:
    """A request, with all its retries. `end` is None while the client still waits."""

    start: float
    end: float | None = None
    is_answered: bool = False


@dataclass
class Measurement:
    """All times are simulated seconds. The warm-up ends at `start`."""

    start: float = 0.0
    requests: int = 0
    # The times until each answer, and the waits of the requests without one.
    latencies: list[float] = field(default_factory=list)
    unanswered: list[float] = field(default_factory=list)
    throughput: float | None = None  # answers per second
    # The time from each crash of the leader until there was a new one.
    leaderless: list[float] = field(default_factory=list)
    ends_leaderless: bool = False  # the last of these lasted until the end
    has_stray_leader: bool = False  # one has led from another site than the network gives it
    steps: int = 0
    counts: Counter[str] = field(default_factory=Counter)
    dropped: int = 0  # by full inboxes
    _warm_up: tuple[int, Counter[str], int] = field(default_factory=lambda: (0, Counter(), 0))

    def restart(self, outcome: Totals) -> None:
        """Ends the warm-up."""
        self._warm_up = outcome.steps, outcome.counts.copy(), outcome.overflowed.total()
        self.leaderless.clear()

    def add_open_period(self, seconds: float) -> None:
        """The run ends without a leader. Like a request, that counts only if it is overdue."""
        if seconds > max(self.leaderless, default=0.0):
            self.leaderless.append(seconds)
            self.ends_leaderless = True

    def finish(self, outcome: Totals, waits: Iterable[Wait]) -> None:
        if outcome.seconds < self.start:  # it has failed during the warm-up
            self.restart(outcome)
        steps, counts, dropped = self._warm_up
        self.steps = outcome.steps - steps
        self.counts = outcome.counts - counts
        self.dropped = outcome.overflowed.total() - dropped
        pending = []
        for wait in waits:
            if wait.end is None:
                pending.append(outcome.seconds - wait.start)
            elif wait.end >= self.start:
                times = self.latencies if wait.is_answered else self.unanswered
                times.append(wait.end - wait.start)
        self.requests = len(self.latencies) + len(self.unanswered) + len(pending)
        # The end of the run cuts off a request of each client. It counts only if it is overdue.
        longest = max(self.latencies, default=0.0)
        self.unanswered += [seconds for seconds in pending if seconds > longest]
        if self.requests and outcome.seconds > self.start:
            self.throughput = len(self.latencies) / (outcome.seconds - self.start)

    def summarize_latency(self) -> dict[str, float]:
        return summarize_times("latency", self.latencies + self.unanswered)
