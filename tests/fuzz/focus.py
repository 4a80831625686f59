"""What a seed concentrates on.

If every spec had a little of everything, two given features would seldom affect each other.  So
each seed tests one part of the checker, and has much of a few features (swarm testing).
"""

from __future__ import annotations

import random
from dataclasses import dataclass

FEATURES = (
    "identity parameter",
    "initial states",
    "named types",
    "module",
    "ghosts",
    "ranges",
    "several receivers",
    "several sends",
    "guarded handlers",
    "loops",
    "choices",
    "steps",
    "faults",
    "bound",
    "enabled",
)
SAFETY_MODES = ("view", "disk")  # their trials leave out the temporal properties


@dataclass(frozen=True)
class Focus:
    """A part of the checker, the commands and modes that run it, and the features that it reads."""

    name: str
    weight: int
    features: tuple[str, ...]
    commands: tuple[str, str] = ("check", "check")
    modes: tuple[str, ...] = ()
    excluded_modes: tuple[str, ...] = ()  # with these, a trial would not test this part

    def draw_features(self, rng: random.Random) -> frozenset[str]:
        """One entry of `features`, which may name several."""
        return frozenset(rng.choice(self.features).split(" + "))


FOCUSES = (
    Focus("safety", 3, FEATURES),
    Focus(
        "control flow",
        2,
        ("steps + faults", "steps + faults", "loops + enabled"),
        modes=("oracle",),
    ),
    Focus("reduction", 4, ("several sends", "identity parameter"), modes=("reduce",)),
    Focus("scenarios", 1, ("choices",), modes=("scenario",)),
    Focus(
        "liveness",
        3,
        ("identity parameter", "steps", "ghosts", "bound"),
        excluded_modes=SAFETY_MODES,
    ),
    Focus("refinement", 2, ("identity parameter", "named types"), excluded_modes=SAFETY_MODES),
    Focus("proof", 2, ("identity parameter", "loops"), ("bmc", "k-induction")),
    Focus("spec faults", 2, FEATURES, ("induction", "induction"), ("unbounded",)),
    Focus("weakening", 1, ("enabled",), ("weaken", "check"), ("oracle",)),
)


def draw_focus(rng: random.Random) -> Focus:
    return rng.choices(FOCUSES, [focus.weight for focus in FOCUSES])[0]
