"""Tells the actions that `--reduce` had no need to take from those that can never happen.

If nothing reads what a handler stores, the reduction drops its messages, and never runs it. A
plain search of the first states usually shows that it can run.

Likewise, the premise of a property may be true only in states that the reduction merges. A reduced
search that has the premise as a goal then finds it.
"""

from __future__ import annotations

from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.not_checked import mark_intended
from spectrace.core.checking.options import SearchOptions, shorten_limits
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.report.account import list_untaken
from spectrace.core.sizing.exploring import explore_with
from spectrace.core.spec.typed.antecedents import list_premise_goals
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
    return not all(x.intended for x in mark_intended(entries, instance.intended))


def has_true_premises(instance: Instance, options: SearchOptions, end: float | None) -> bool:
    """Is no property vacuous? It is a reduced search in which each premise must be reachable."""
    from spectrace.core.checking.spec.search import run_search

    goals = list_premise_goals(instance)
    options = replace(options, deadlock=False, witnesses=(), audit=None, strict=False)
    result = run_search(replace(instance, properties=goals), options, end).result
    return result.verdict is Verdict.HOLDS and all(x.name in result.witnesses for x in goals)
