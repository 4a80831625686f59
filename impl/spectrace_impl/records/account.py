"""Lists the properties that a cluster run, or the validation of its record, did not check.

`spectrace run` and `validate` print this list, so that their verdict does not seem to cover more
than it does. Every property is entered in an `Account` with the reason why it may have been left
out, and those that were evaluated in every state are subtracted. The first reason that is entered
for a property counts, so the specific ones come first.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from spectrace.core.interface.machine import NEEDS_CHECK
from spectrace.core.interface.reports import (
    Account,
    NotChecked,
    Unchecked,
    list_unwritten,
    mark_intended,
)
from spectrace.core.interface.spec import Instance, InstanceDecl, find_disabled_actions
from spectrace_impl.records.follower import Follower

USE_CHECK = "use `spectrace check`"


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
) -> list[NotChecked]:
    """Returns an entry for each property that was not checked in every state of a run.

    follower: what has evaluated the properties along the run; None if nothing has.
    reason, remedy: the texts for a safety property that is left out for no more specific reason.
    gaps: reasons that the follower does not know, such as those of other runs.
    """
    # `unhidden` is the whole spec, if the instance hides some of its ghost variables.
    model = instance.unhidden or instance.model
    safety = {x.name: model.place(x) for x in model.properties if x.kind != "reachable"}
    # These are about whole behaviours, such as liveness, and are left to `spectrace check`.
    others = model.locate_behavioural()
    places = safety | others
    account = Account()

    # `supply` enters properties with a reason, and `account.use` subtracts them.
    def supply(names: Iterable[str], why: str, how: str = USE_CHECK) -> None:
        for name in filter(places.__contains__, names):
            account.supply(NotChecked(Unchecked.PROPERTY, name, why, how, places[name]))

    for name, why in (gaps or {}).items() if follower else ():
        supply([name], why, remedy)
    if follower and len(follower.started) < follower.processes:
        supply(safety, "not every process has started", "run all, and give all their records")
    elif follower:
        for name, why in (own := describe_gaps(follower)).items():
            supply([name], why)
        gaps = {**(gaps or {}), **own}
        # An invariant whose variables no step can write could not have failed.
        untaken = [x.name for x in instance.actions if not follower.step_counts[id(x)]]
        off = dict.fromkeys(find_disabled_actions(instance, untaken), "switched off")
        for entry in list_unwritten(instance, off):
            account.supply(entry)
            gaps[entry.subject] = entry.reason
        evaluated = {prop.name for prop in follower.instance.properties}
        account.use(Unchecked.PROPERTY, *evaluated - gaps.keys())
    supply(safety, reason, remedy)
    declared = model.instances.get(instance.name, InstanceDecl(instance.name))
    declared = replace(declared, view=())  # a run has no view, so that is no reason to omit them
    supply([name for name in others if model.checks(name, declared)], NEEDS_CHECK)
    return mark_intended(account.list_unused(), instance.intended)
