"""Plays the timed run of a simulation, and does not blame a spec for an overflow beyond its bound.

The timed run ignores the `bound`, which tests the runtime harder. But with `bound len(queue) <= 2`,
the capacity of `queue` was only chosen to suffice for a search. After such an overflow, the run is
played again up to that moment, and the rest of its duration is listed as not checked.
"""

from __future__ import annotations

import math
from collections.abc import Callable

from spectrace.core.interface.reports import NotChecked, Unchecked
from spectrace_impl.runtime.simulation.simulator import Simulator


def play_until_overflow(play: Callable[[float], Simulator], duration: float) -> Simulator:
    """play: runs a new cluster for some seconds."""
    cluster = play(duration)
    shadow = cluster.shadow
    if shadow and shadow.is_beyond_bound(cluster.outcome.error):
        assert cluster.outcome.error
        place = cluster.plan.nodes.instance.model.place(cluster.outcome.error.node)
        reason = "the run ends early, since a variable overflows outside the instance's `bound`"
        remedy = "give it a larger type, with -D or in `[sizes]`"
        entry = NotChecked(Unchecked.CONFIGURATION, "--duration", reason, remedy, place)
        cluster = play(math.nextafter(cluster.now, 0))
        cluster.outcome.omissions.append(entry)
    return cluster
