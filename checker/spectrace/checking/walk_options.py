"""The options of random walks."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from spectrace.base.limits import Limits

if TYPE_CHECKING:
    from spectrace.engines.native.swarm.crew import Pace
    from spectrace.engines.native.swarm.hunt import Hunt

PLAIN_TRACES = 100
PLAIN_DEPTH = 50
SWARM_DEPTH = 10_000
SWARM_SECONDS = 30.0  # if neither the walks nor the time are limited
NO_START = "there is no initial state to begin a walk in"


@dataclass(frozen=True)
class WalkOptions:
    """`spectrace.simulate` documents each option for users."""

    seed: int
    traces: int | None = None
    """None for no limit, which only a swarm may have."""
    depth: int = SWARM_DEPTH
    deadlock: bool = True
    limits: Limits = field(default_factory=Limits)
    weights: Mapping[str, float] = field(default_factory=dict)
    swarm: bool = True
    threads: int = 1
    until_saturated: bool = False
    """End when the walks find no new states."""

    def make_hunt(self, pace: Pace) -> Hunt:
        """Prepares the walks by machine code."""
        from spectrace.engines.native.swarm.hunt import Hunt
        from spectrace.engines.native.swarm.walker import WalkSettings

        settings = WalkSettings(self.seed, self.depth, self.weights, self.swarm)
        return Hunt(settings, pace, self.traces, self.until_saturated)
