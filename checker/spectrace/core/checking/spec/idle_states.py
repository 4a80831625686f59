"""Reports the deadlocks that a set network hides.

It delivers an old message again and again. So a leader with an unguarded `on Vote` always has a
step, even if it waits for a vote that never comes. A state is *idle* if the protocol's steps there
change nothing. That is a deadlock if the spec declares `terminal`, and it is false there.

Searches and walks note whether they have met such a state, and this module finds the steps to one.
It also looks for one after a reduced search or a proof, which cannot tell.
"""

from __future__ import annotations

from contextlib import suppress
from typing import NamedTuple

from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded
from spectrace.core.base.errors import BindError, UnsupportedError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.not_checked import NotChecked, Weight
from spectrace.core.checking.options import shorten_limits
from spectrace.core.checking.spec.conclusion import SpecConclusion, copy_failure
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.engines.replay import can_list_initial_values
from spectrace.core.engines.results import Limits, Result, Verdict
from spectrace.core.engines.vacuity import IDLE, MAY_BE_IDLE
from spectrace.core.report.spec import SpecReport
from spectrace.core.sizing.widening import rebind, with_unlimited_capacities
from spectrace.core.spec.typed.instance import Instance

SEARCH_WORK = 200_000  # of the interpreter: about a tenth of a second
WALK_WORK = 300_000  # about microseconds
GIVING_UP = (BindError, UnsupportedError, TimeLimitExceeded, MemoryLimitExceeded)


IDLE_DEADLOCK = "only old messages can be received, which changes nothing"


class IdleStates(NamedTuple):
    """What is known of the idle states of an instance."""

    entries: list[NotChecked]
    deadlock: SpecReport | None = None


def add_idle_states(
    conclusion: SpecConclusion, limits: Limits | None, end: float | None
) -> SpecConclusion:
    """Completes a search or walks that have looked for deadlocks, and have found no failure.

    limits: those of the search; None after walks.
    """
    instance, result = conclusion.instance, conclusion.result
    is_known = IDLE in result.omissions
    if result.reduced:
        idle = find_idle_states(instance, end)
    elif instance.model.terminal and (is_known or (not limits and result.engine == "python")):
        idle = find_idle_states(instance, end, is_known, limits and shorten_limits(limits, end))
    else:
        return conclusion
    result.omissions = [x for x in result.omissions if x != IDLE] + idle.entries
    if not idle.deadlock:
        return conclusion
    failure = idle.deadlock.result
    result = copy_failure(result, failure).with_(audit=None, is_from_walk=failure.is_from_walk)
    return replace(conclusion, result=result, shown=idle.deadlock.instance)


def find_idle_states(
    instance: Instance, end: float | None, is_known: bool = False, limits: Limits | None = None
) -> IdleStates:
    """Returns the deadlock, or the entry for an idle state, or for not knowing of one.

    is_known: a search or walks have noted such a state.
    limits: those of a search for its trace; without them, walks look for one.
    """
    from spectrace.core.engines.reduction.deadlocks import excludes_idle_states

    if not instance.may_idle or excludes_idle_states(with_unlimited_capacities(instance)):
        return IdleStates([])
    with suppress(*GIVING_UP):
        bare = replace(instance, properties=(), temporal=(), refinements=(), scenarios=())
        bare = replace(bare, model=replace(bare.model, is_idle_stuck=True))
        strict = rebind(bare, instance.model.capacities)
        if (result := search_briefly(strict, deadlock=True)) is None:
            result = _search(strict, limits, end)
        if result.verdict is Verdict.DEADLOCK and not instance.model.terminal:
            return IdleStates([IDLE])
        if result.verdict is Verdict.DEADLOCK:
            result = result.with_(message=IDLE_DEADLOCK, is_from_walk=bool(result.swarm))
            return IdleStates([], SpecReport(with_unlimited_capacities(strict), result))
        if result.verdict is Verdict.HOLDS and not result.swarm:
            return IdleStates([])
    return IdleStates([_describe(instance) if is_known else MAY_BE_IDLE])


def search_briefly(instance: Instance, deadlock: bool) -> Result | None:
    """Searches with the interpreter. Returns None if that takes too much work."""
    if not can_list_initial_values(instance):
        return None
    with suppress(WorkLimitExceeded), Meter(SEARCH_WORK).running():
        return ReferenceSearch(
            with_unlimited_capacities(instance), None, deadlock, viewed=True
        ).run()
    return None


def _search(strict: Instance, limits: Limits | None, end: float | None) -> Result:
    from spectrace.core.checking.spec.swarm import CountedSwarm
    from spectrace.core.sizing.exploring import explore_with

    if limits is None:
        return CountedSwarm(strict, 0, WALK_WORK, True, end).run()
    with explore_with(strict, limits, deadlock=True) as (_, result):
        return result


def _describe(instance: Instance) -> NotChecked:
    """The entry for an idle state that was met, but to which no trace was found."""
    if not (terminal := instance.model.terminal):
        return IDLE
    reason = "`terminal` is false in a state that can no longer change"
    remedy = "a plain `spectrace check` with higher limits shows the steps"
    place = instance.model.place(terminal)
    return replace(IDLE, reason=reason, remedy=remedy, place=place, weight=Weight.GAP)
