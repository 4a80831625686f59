"""Checks that `discard` hides no failure.

A search removes a message as soon as its receiver would discard it. A real network may deliver it
later, when the condition is false again. So a pass is followed by up to two further searches, in
which discarded messages are kept (spec/instantiate/discard.py):

1. A brief search, or else walks, find the kinds of message that become useful again.
2. If there are any, the properties are checked again, with these messages delivered late.
"""

from __future__ import annotations

from contextlib import suppress

from spectrace.core.base import cache
from spectrace.core.base.errors import UnsupportedError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight, mark_intended
from spectrace.core.base.stops import STOPS, name_stop
from spectrace.core.checking.options import SearchOptions, shorten_limits
from spectrace.core.checking.spec.conclusion import SpecConclusion, copy_failure
from spectrace.core.engines.results import Verdict
from spectrace.core.spec.typed.cache_keys import get_cache_key
from spectrace.core.spec.typed.instance import Instance

WALK_WORK = 200_000  # about microseconds; it is added again for so many transitions of the search:
TRANSITIONS, MAX_TRANSITIONS = 2_000_000, 100_000_000
# The second search may have this many states, unless the user gives a limit.
MIN_STATES, MAX_STATES, STATES_FACTOR = 500_000, 50_000_000, 30
PROVED, SAMPLED = b"proved", b"sampled"
ASSUMED = NotChecked(
    Unchecked.STATES,
    "discard",
    "only random walks have looked for one that becomes useful again",
    "write `require` in place of `discard`",
    Weight.INTENDED,
    Cause.ASSUMED,
)


def add_late_deliveries(
    conclusion: SpecConclusion, instance: Instance, options: SearchOptions, end: float | None
) -> SpecConclusion:
    """Completes a check of an instance that has found no failure."""
    result = conclusion.result
    messages = instance.discarded_messages
    entries = mark_intended([_describe(instance, name) for name in messages], instance.intended)
    watched = {name: x for name, x in zip(messages, entries, strict=True) if not x.intended}
    result.omit(*(x for x in entries if x.intended))
    if not watched:
        return conclusion
    work = WALK_WORK * (1 + min(result.transitions, MAX_TRANSITIONS) // TRANSITIONS)
    # The searches would take longer than a small check that is compiled already.
    key = get_cache_key(instance)
    name = f"discards {key} {work} {options.deadlock} {options.limits.max_states}"
    if key and (method := cache.read(name)):
        result.omit(*([] if method == PROVED else [ASSUMED]))
        return conclusion
    try:
        revived, is_exact = _find_revived(instance, frozenset(watched), work, end)
        second = _search_again(conclusion, revived, options, end) if revived else None
    except STOPS as stop:
        stopped = result.with_(verdict=Verdict.UNKNOWN, stopped_by=name_stop(stop), safety=None)
        return replace(conclusion, result=stopped)
    if not second or second.result.verdict is Verdict.HOLDS:
        result.omit(*([] if is_exact else [ASSUMED]))
        if key:
            cache.write(name, PROVED if is_exact else SAMPLED)
    elif second.has_failure:
        names = " or ".join(f"`{name}`" for name in sorted(revived))
        advice = f"this needs a late {names}, which `discard` removes too early"
        failure = copy_failure(result, second.result).with_(audit=None, advice=advice)
        return replace(conclusion, result=failure, shown=second.shown or second.instance)
    else:
        result.omit(*(watched[name] for name in sorted(revived)))
    return conclusion


def _describe(instance: Instance, message: str) -> NotChecked:
    handler = next(x for x in instance.model.actions if x.receive and x.receive.message == message)
    reason = (
        "a discarded message may become useful again, and the search that delivers it has not ended"
    )
    remedy = "discard it only when it is useless for good, or raise --max-states"
    place = instance.model.place(handler)
    return NotChecked(
        Unchecked.STATES, f"discard {message}", reason, remedy, Weight.GAP, Cause.LIMIT, place
    )


def _find_revived(
    instance: Instance, messages: frozenset[str], work: int, end: float | None
) -> tuple[frozenset[str], bool]:
    """Returns those messages that become useful again, and whether these are certainly all."""
    from spectrace.core.checking.spec.idle_states import search_briefly
    from spectrace.core.checking.spec.swarm import CountedSwarm
    from spectrace.core.spec.instantiate.bind import bind
    from spectrace.core.spec.instantiate.discard import STAYS_USELESS

    keeping = bind(replace(instance.model, kept_messages=messages), instance.name, instance.sizes)
    claims = tuple(x for x in keeping.properties if x.name.startswith(STAYS_USELESS))
    keeping = replace(
        keeping, properties=claims, temporal=(), refinements=(), scenarios=(), view=()
    )
    revived: set[str] = set()
    while (result := search_briefly(keeping, deadlock=False)) is not None and result.property:
        revived.add(result.property.removeprefix(STAYS_USELESS))
        keeping = keeping.without(result.property)
    if result is not None or revived == messages:
        return frozenset(revived), True
    with suppress(UnsupportedError):  # then only the brief search has looked
        swarm = CountedSwarm(keeping, 0, work, False, end)
        while revived != messages and (name := swarm.run().property):
            revived.add(name.removeprefix(STAYS_USELESS))
            swarm.ignore(name)
    return frozenset(revived), revived == messages


def _search_again(
    first: SpecConclusion, revived: frozenset[str], options: SearchOptions, end: float | None
) -> SpecConclusion:
    from spectrace.core.checking.spec.search import run_search
    from spectrace.core.sizing.widening import rebind

    model = replace(first.instance.model, kept_messages=revived)
    instance = rebind(replace(first.instance, model=model, scenarios=()), model.capacities)
    usual = min(max(MIN_STATES, STATES_FACTOR * first.result.distinct_states), MAX_STATES)
    limits = replace(
        shorten_limits(options.limits, end), max_states=options.limits.max_states or usual
    )
    plain = SearchOptions(limits, deadlock=options.deadlock, threads=options.threads)
    second = run_search(instance, plain, end)
    if second.result.stopped_by == StopCause.INTERRUPT:
        raise KeyboardInterrupt
    return second
