"""Spreads the faults of a random walk over its length.

A fault is enabled until its budget is used up. Drawn like any other step, the one crash of a walk
would come at its start, when there is nothing to lose yet. So a *pause* comes before each fault,
in which a walk takes one only if nothing else is enabled. kernels/walks/random_steps.py draws its
pauses in the same way.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from random import Random

BUDGETED_FAULTS = ("crash", "stop", "loss", "duplication", "disconnect")
# Short pauses bring faults in quick succession, and serve specs whose behaviours end early.
PAUSE_FACTORS = (0, 0.25, 1, 1)


def draw_pause(random: Random, steps_left: int) -> int:
    """Returns the number of steps before the next fault may come."""
    return int(min(steps_left, 1 << 31) * random.random() * random.choice(PAUSE_FACTORS))
