"""Reports the deadlocks that a set network hides.

It delivers an old message again and again. So a leader with an unguarded `on Vote` always has a
step, even if it waits for a vote that never comes. A state is *idle* if the protocol's steps there
change nothing. That is no deadlock, but it is a gap if the spec's `terminal` is false there.

Searches and walks note whether they have met such a state, and this module finds the steps to one.
It also looks for one after a reduced search or a proof, which cannot tell.
"""

from __future__ import annotations

from contextlib import suppress

from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded
from spectrace.core.base.errors import BindError, UnsupportedError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.not_checked import NotChecked
from spectrace.core.checking.options import shorten_limits
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.engines.replay import can_list_initial_values
from spectrace.core.engines.results import Limits, Result, Trace, Verdict
from spectrace.core.engines.vacuity import IDLE, MAY_BE_IDLE
from spectrace.core.report.display import Display
from spectrace.core.report.units import format_count
from spectrace.core.sizing.widening import rebind, with_unlimited_capacities
from spectrace.core.spec.typed.instance import Instance

SEARCH_WORK = 200_000  # of the interpreter: about a tenth of a second
WALK_WORK = 300_000  # about microseconds
SHOWN_STEPS = 12
GIVING_UP = (BindError, UnsupportedError, TimeLimitExceeded, MemoryLimitExceeded)


def add_idle_states(instance: Instance, result: Result, limits: Limits, end: float | None) -> None:
    """Completes the omissions of a search that holds, and that has looked for deadlocks."""
    if result.reduced:
        entries = list_idle_states(instance, end)
    elif IDLE in result.omissions and instance.model.terminal:
        entries = list_idle_states(instance, end, True, shorten_limits(limits, end))
    else:
        return
    result.omissions = [x for x in result.omissions if x != IDLE] + entries


def list_idle_states(
    instance: Instance, end: float | None, is_known: bool = False, limits: Limits | None = None
) -> list[NotChecked]:
    """Returns the entry for an idle state, or for not knowing of one, or none.

    is_known: a search or walks have noted such a state.
    limits: those of a search for its trace; without them, walks look for one.
    """
    from spectrace.core.engines.reduction.deadlocks import excludes_idle_states

    if not instance.may_idle or excludes_idle_states(with_unlimited_capacities(instance)):
        return []
    with suppress(*GIVING_UP):
        bare = replace(instance, properties=(), temporal=(), refinements=(), scenarios=())
        bare = replace(bare, model=replace(bare.model, is_idle_stuck=True))
        strict = rebind(bare, instance.model.capacities)
        result = _search_briefly(strict) or _search(strict, limits, end)
        if result.verdict is Verdict.DEADLOCK and result.trace is not None:
            return [_describe(instance, result.trace)]
        if result.verdict is Verdict.HOLDS and not result.swarm:
            return []
    return [_describe(instance, None) if is_known else MAY_BE_IDLE]


def _search_briefly(strict: Instance) -> Result | None:
    if not can_list_initial_values(strict):
        return None
    with suppress(WorkLimitExceeded), Meter(SEARCH_WORK).running():
        return ReferenceSearch(with_unlimited_capacities(strict), None, True, viewed=True).run()
    return None


def _search(strict: Instance, limits: Limits | None, end: float | None) -> Result:
    from spectrace.core.checking.spec.swarm import CountedSwarm
    from spectrace.core.sizing.exploring import explore_with

    if limits is None:
        return CountedSwarm(strict, 0, WALK_WORK, True, end).run()
    with explore_with(strict, limits, deadlock=True) as (_, result):
        return result


def _describe(instance: Instance, trace: Trace | None) -> NotChecked:
    if not (terminal := instance.model.terminal):
        return IDLE
    reason = "`terminal` is false in a state that can no longer change"
    if trace:
        display = Display(with_unlimited_capacities(instance))
        labels = list(map(display.label, trace.steps, trace.states))
        steps = "; ".join(labels if len(labels) <= SHOWN_STEPS else ["…", *labels[-SHOWN_STEPS:]])
        reason += f", after {format_count(len(labels), 'step')} ({steps})"
    remedy = "correct either; with `network bag`, no old message hides such a deadlock"
    place = instance.model.place(terminal)
    return replace(IDLE, reason=reason, remedy=remedy, place=place, intended=False)
