"""Tells the actions that `--reduce` had no need to take from those that can never happen.

If nothing reads what a handler stores, the reduction drops its messages, and never runs it. A
plain search of the first states usually shows that it can run.
"""

from __future__ import annotations

from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.not_checked import mark_intended
from spectrace.core.checking.options import SearchOptions, shorten_limits
from spectrace.core.engines.results import Result
from spectrace.core.report.account import list_untaken
from spectrace.core.sizing.exploring import explore_with
from spectrace.core.spec.typed.instance import Instance

FIRST_STATES = 1 << 14
GROWTH = 16


def confirm_untaken(
    instance: Instance, result: Result, options: SearchOptions, end: float | None
) -> None:
    """Counts each such action as taken once. Only a strict check searches as far as it must."""
    states = FIRST_STATES
    while has_doubts(instance, result):
        most = min(states, options.limits.max_states or states)
        limits = replace(shorten_limits(options.limits, end), max_states=most)
        search = explore_with(instance, limits, deadlock=False, progress=options.progress)
        with search as (_, plain):
            for name, count in plain.fired.items():
                result.fired[name] = result.fired.get(name) or min(count, 1)
        if not options.strict or plain.stopped_by != StopCause.STATES or most < states:
            return
        states *= GROWTH


def has_doubts(instance: Instance, result: Result) -> bool:
    entries = list_untaken(instance, result, walked=False)
    return not all(x.is_excused for x in mark_intended(entries, instance.intended))
