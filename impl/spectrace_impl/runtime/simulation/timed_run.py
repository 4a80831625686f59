"""Plays the timed run of a simulation, and does not blame a spec for what its instance rules out.

The timed run crashes any node and ignores the `bound`, which tests the runtime harder. But with
`fault crash(Worker)`, a design never claimed to survive the crash of its database. And with
`bound len(queue) <= 2`, the capacity of `queue` was only chosen to suffice for a search. After such
a failure, the run is played again without its cause, and the failure is listed as not checked.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection

from spectrace.core.interface.reports import NotChecked, Unchecked
from spectrace_impl.runtime.simulation.simulator import Simulator


def play_within_instance(
    play: Callable[[float, Collection[str]], Simulator], duration: float, spared: Collection[str]
) -> Simulator:
    """play: runs a new cluster for some seconds, without crashes of some processes.

    spared: the processes that the instance does not let crash, although it lets others.
    """
    omissions = []
    cluster = play(duration, ())
    finding = cluster.outcome.finding
    is_divergence = finding and finding.kind == "divergence"  # the runtime has no such excuse
    crashed = [name for name in spared if cluster.outcome.counts[f"restart {name}"]]
    if crashed and cluster.outcome.has_failed and not is_divergence:
        failure = (
            f"violates {finding.name}" if finding and not finding.fault else "has a spec fault"
        )
        reason = f"the instance has no such fault, and a run with it {failure}"
        remedy = "to see that run, declare the fault"
        omissions += [NotChecked(Unchecked.ACTION, f"crash {x}", reason, remedy) for x in crashed]
        cluster = play(duration, spared)
    shadow = cluster.shadow
    if shadow and shadow.left_bound_at is not None and shadow.may_be_cut(cluster.outcome.error):
        assert cluster.outcome.error
        place = cluster.plan.nodes.instance.model.place(cluster.outcome.error.node)
        reason = "the run ends early, since a variable overflows outside the instance's `bound`"
        remedy = "give it a larger type, with -D or in `[sizes]`"
        omissions.append(NotChecked(Unchecked.CONFIGURATION, "--duration", reason, remedy, place))
        cluster = play(math.nextafter(cluster.now, 0), cluster.spared)
    cluster.outcome.omissions += omissions
    return cluster
