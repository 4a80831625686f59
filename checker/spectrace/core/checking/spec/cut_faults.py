"""Finds the faults that a bound switches off, for a proof, which counts no steps."""

from __future__ import annotations

from contextlib import suppress

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.not_checked import NotChecked
from spectrace.core.checking.spec.idle_states import GIVING_UP, SEARCH_WORK
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.engines.replay import can_list_initial_values
from spectrace.core.report.account import describe_cut_fault
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.instantiate.switches import find_disabled_actions
from spectrace.core.spec.typed.instance import Instance


def list_cut_faults(instance: Instance, work: int, end: float | None) -> list[NotChecked]:
    """Lists the faults of which neither a brief search nor walks take a step that is not cut."""
    faults = {x.name: x for x in instance.actions if x.is_fault}
    if instance.bound is None or not faults:
        return []
    bare = replace(instance, properties=(), temporal=(), refinements=())
    taken = _list_first_steps(bare)
    if faults.keys() - taken:
        from spectrace.core.checking.spec.swarm import CountedSwarm

        with suppress(*GIVING_UP):
            fired = CountedSwarm(bare, 0, work, False, end).run().fired
            taken.update(name for name, count in fired.items() if count)
    taken.update(find_disabled_actions(instance, faults.keys() - taken))
    return [describe_cut_fault(instance, x) for name, x in faults.items() if name not in taken]


def _list_first_steps(instance: Instance) -> set[str]:
    """The actions that a brief search takes."""
    search = ReferenceSearch(with_unlimited_capacities(instance), None, False)
    if can_list_initial_values(instance):
        with suppress(WorkLimitExceeded), Meter(SEARCH_WORK).running():
            search.run()
    return {name for name, count in search.fired.items() if count}
