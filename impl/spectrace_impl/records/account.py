"""Lists the properties that a cluster run, or the validation of its record, did not check.

`spectrace run` and `validate` print this list, so that their verdict does not seem to cover more
than it does. This module finds those that a run has evaluated in every state, and why it has missed
others. `list_omitted_properties` then decides as it does for every command.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from spectrace.core.interface.reports import (
    NotChecked,
    list_omitted_properties,
    list_unwritten,
    mark_intended,
)
from spectrace.core.interface.spec import Instance, find_disabled_actions
from spectrace_impl.local_ends import list_readers_of_ended
from spectrace_impl.records.follower import Follower

USE_CHECK = "use `spectrace check`"
NO_ENDED = "running nodes do not keep `ended_connections` or `have_talked`"


def describe_gaps(follower: Follower) -> dict[str, str]:
    """The safety properties that it has not checked in every state, each with the reason."""
    gaps = dict.fromkeys(follower.unchecked(), "it needs too many or too large values")
    for name, step in sorted(follower.sampled.items()):
        gaps.setdefault(
            name, f"from step {step:,} on, checked in only some states, as it is costly"
        )
    return gaps


def list_reached(follower: Follower) -> list[str]:
    """The `reachable` properties that were true before the run left its instance, if it did."""
    left = follower.departure.step if follower.departure else None
    starts = len(follower.started)
    return [x for x, taken in follower.witnesses.items() if left is None or taken - starts < left]


def list_unchecked_properties(
    instance: Instance,
    follower: Follower | None,
    reason: str,
    remedy: str = USE_CHECK,
    gaps: Mapping[str, str] | None = None,
    judged: Collection[str] = (),
    checks_more: bool = True,
) -> list[NotChecked]:
    """Returns an entry for each property that was not checked in every state of a run.

    follower: what has evaluated the properties along the run; None if nothing has.
    reason, remedy: the texts for a safety property that is left out for no more specific reason.
    gaps: reasons that the follower does not know, such as those of other runs.
    judged: the liveness properties that the run has found to be satisfied.
    checks_more: the verdict is also about deadlocks or replies, or about a user's record.
    """
    safety = [x.name for x in instance.properties if x.kind != "reachable"]
    missed = dict.fromkeys(safety, (reason, remedy))
    unwritten = []
    if follower and len(follower.started) < follower.processes:
        missed = dict.fromkeys(
            safety, ("not every process has started", "run all, and give all their records")
        )
    elif follower:
        for prop in follower.instance.properties:
            missed.pop(prop.name, None)
        missed |= {name: (why, USE_CHECK) for name, why in describe_gaps(follower).items()}
        # An invariant whose variables no step can write could not have failed.
        untaken = [x.name for x in instance.actions if not follower.step_counts[id(x)]]
        off = dict.fromkeys(find_disabled_actions(instance, untaken), "switched off")
        unwritten = list(list_unwritten(instance, off))
    if follower and gaps:
        missed |= {name: (why, remedy) for name, why in gaps.items()}
    unknowable = list_readers_of_ended(instance.model)
    reachable = {x.name for x in instance.model.properties if x.kind == "reachable"}
    missed |= {name: (NO_ENDED, USE_CHECK) for name in unknowable if name not in reachable}
    checks_more = checks_more and follower is not None
    entries = list_omitted_properties(
        instance, [*safety, *judged], missed, checks_more, is_run=True
    )
    entries = [replace(x, reason=NO_ENDED) if x.subject in unknowable else x for x in entries]
    entries += [entry for entry in unwritten if entry.subject not in missed]
    return mark_intended(entries, instance.intended)
