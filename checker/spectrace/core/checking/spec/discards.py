"""Checks that `discard` hides no failure.

A search removes a message as soon as its receiver would discard it. A real network may deliver it
later, when the condition is false again. So a pass is followed by up to two further searches, in
which discarded messages are kept (spec/instantiate/discard.py):

1. A brief search, or else walks, find the kinds of message that become useful again.
2. If there are any, the properties are checked again, with these messages delivered late.
   `simulate` and `run` take further walks in place of that search.
"""

from __future__ import annotations

from hashlib import sha256

from spectrace.core.base import cache
from spectrace.core.base.deadline import raise_if_stopped
from spectrace.core.base.errors import UnsupportedError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight, mark_intended
from spectrace.core.base.stops import STOPS, name_stop
from spectrace.core.checking.options import SearchOptions, shorten_limits
from spectrace.core.checking.spec.conclusion import SpecConclusion, add_scenarios, copy_failure
from spectrace.core.engines.results import Limits, Result, Verdict
from spectrace.core.report.spec import SpecReport
from spectrace.core.spec.typed.cache_keys import code_version, get_cache_key
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import InFlight, Sent
from spectrace.core.spec.typed.model import STAYS_USELESS
from spectrace.core.spec.typed.uses import walk_with_definitions

WALK_WORK = 200_000  # about microseconds; it is added again for so many transitions of the search:
TRANSITIONS, MAX_TRANSITIONS = 2_000_000, 100_000_000
# The second search may have this many states, unless the user gives a limit.
MIN_STATES, MAX_STATES, STATES_FACTOR = 500_000, 50_000_000, 30
BRIEF_STATES = 1_000  # after a larger search, the interpreter would not get through
PROVED, SAMPLED = "proved", "sampled"
ASSUMED = NotChecked(
    Unchecked.STATES,
    "discard",
    "only random walks have looked for one that becomes useful again",
    "write `require` in place of `discard`",
    Weight.INTENDED,
    Cause.ASSUMED,
)


def add_late_deliveries(
    conclusion: SpecConclusion,
    instance: Instance,
    options: SearchOptions,
    end: float | None,
    only_safety: bool = False,
) -> SpecConclusion:
    """Completes a check of an instance that has found no failure."""
    result = conclusion.result
    entries = _describe_all(instance)
    result.omit(*(x for x in entries.values() if x.intended))
    # The second search would take longer than a check that is compiled already.
    key = get_cache_key(instance)
    name = f"late deliveries {key} {options.deadlock} {options.limits.max_states} {only_safety}"
    try:
        revived, is_exact = find_revived(conclusion.instance, end, result)
        name += str(sorted(revived))
        is_open = revived and not (key and cache.read(name))
        second = _search_again(conclusion, revived, options, end, only_safety) if is_open else None
    except STOPS as stop:
        stopped = result.with_(verdict=Verdict.UNKNOWN, stopped_by=name_stop(stop), safety=None)
        return replace(conclusion, result=stopped)
    if second and second.has_failure:
        failure = copy_failure(result, second.result).with_(
            audit=None, advice=explain_late(revived)
        )
        return replace(conclusion, result=failure, shown=second.shown or second.instance)
    if second and second.result.verdict is not Verdict.HOLDS:
        result.omit(*(entries[name] for name in sorted(revived)))
        return conclusion
    if second and key:
        cache.write(name, b"holds")
    result.omit(*([] if is_exact else [ASSUMED]))
    return conclusion


def find_late_failure(
    instance: Instance, max_states: int, deadlock: bool, end: float | None
) -> tuple[list[NotChecked], SpecReport | None]:
    """Completes a proof. Returns the entries for its report, or a failure."""
    options = SearchOptions(Limits(max_states=max_states), deadlock=deadlock)
    proved = SpecConclusion(Result(Verdict.HOLDS), instance)
    found = add_late_deliveries(proved, instance, options, end, only_safety=True)
    if found.result.stopped_by == StopCause.INTERRUPT:
        raise KeyboardInterrupt
    if found.has_failure:
        return [], SpecReport(found.shown or instance, found.result).explain()
    if found.result.stopped_by:
        return list(_describe_all(instance).values()), None
    return found.result.omissions, None


def deliver_late(instance: Instance, revived: frozenset[str]) -> Instance:
    """Returns the instance in which these messages come back when their `discard` is false."""
    from spectrace.core.sizing.widening import rebind

    model = replace(instance.model, kept_messages=revived)
    return rebind(replace(instance, model=model), model.capacities)


def explain_late(revived: frozenset[str]) -> str:
    names = " or ".join(f"`{name}`" for name in sorted(revived))
    return f"a {names} may arrive here after its `discard` has become false again"


def _describe_all(instance: Instance) -> dict[str, NotChecked]:
    """The entry for each discarded message, if its late delivery should remain unchecked."""
    messages = instance.discarded_messages
    entries = mark_intended([_describe(instance, name) for name in messages], instance.intended)
    return dict(zip(messages, entries, strict=True))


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


def find_revived(
    instance: Instance, end: float | None, search: Result | None = None
) -> tuple[frozenset[str], bool]:
    """Returns the undeclared messages that become useful again, and whether these are surely all.

    search: the finished search of the instance, whose size sets the work. Raises STOPS.
    """
    messages = frozenset(name for name, x in _describe_all(instance).items() if not x.intended)
    if not messages:
        return messages, True
    states, transitions = (0, 0) if search is None else (search.distinct_states, search.transitions)
    work = WALK_WORK * (1 + min(transitions, MAX_TRANSITIONS) // TRANSITIONS)
    is_small = states <= BRIEF_STATES
    # Walks and runs change their instance, which then has no key of its own.
    types = [(x.name, x.type) for x in instance.vars.values()]
    actions = [x.name for x in instance.actions]
    parts = instance.model.source.whole, instance.name, instance.sizes, types, actions
    digest = sha256(repr((code_version(), parts, sorted(messages), work, is_small)).encode())
    if stored := cache.read(name := f"revived {digest.hexdigest()}"):
        method, *found = stored.decode().split()
        return frozenset(found), method == PROVED
    revived, is_exact = _watch_messages(instance, messages, is_small, work, end)
    cache.write(name, " ".join([PROVED if is_exact else SAMPLED, *revived]).encode())
    return revived, is_exact


def _watch_messages(
    instance: Instance, messages: frozenset[str], is_small: bool, work: int, end: float | None
) -> tuple[frozenset[str], bool]:
    from spectrace.core.checking.spec.idle_states import search_briefly
    from spectrace.core.checking.spec.swarm import CountedSwarm

    revived: set[str] = set()
    if is_small:
        watching = _watch(instance, messages, in_network=False)
        while (result := search_briefly(watching, deadlock=False)) is not None and result.property:
            revived.add(result.property.removeprefix(STAYS_USELESS))
            watching = watching.without(result.property)
        if result is not None or revived == messages:
            return frozenset(revived), True
    watching = _watch(instance, messages, in_network=not _is_network_bounded(instance))
    try:
        swarm = CountedSwarm(watching, 0, work, False, end)
        while revived != messages:
            result = swarm.run()
            if not result.property:
                raise_if_stopped(result.stopped_by)
                break
            revived.add(result.property.removeprefix(STAYS_USELESS))
            swarm.ignore(result.property)
    except UnsupportedError:  # so any of them may
        return messages, True
    return frozenset(revived), revived == messages


def _watch(instance: Instance, messages: frozenset[str], in_network: bool) -> Instance:
    """Returns an instance whose only properties say that these messages stay useless."""
    from spectrace.core.spec.instantiate.bind import bind

    model = replace(instance.model, kept_messages=messages, keeps_in_network=in_network)
    keeping = bind(model, instance.name, instance.sizes)
    claims = tuple(x for x in keeping.properties if x.name.startswith(STAYS_USELESS))
    return replace(keeping, properties=claims, temporal=(), refinements=(), scenarios=(), view=())


def _is_network_bounded(instance: Instance) -> bool:
    model = instance.model
    declared = model.instances.get(instance.name)
    bounds = filter(None, (declared.bound, declared.steps) if declared else ())
    nodes = (node for bound in bounds for node in walk_with_definitions(model, bound))
    return bool(model.limited) or any(isinstance(node, Sent | InFlight) for node in nodes)


def _search_again(
    first: SpecConclusion,
    revived: frozenset[str],
    options: SearchOptions,
    end: float | None,
    only_safety: bool,
) -> SpecConclusion:
    from spectrace.core.checking.spec.search import run_search

    # More deliveries cannot make a scenario impossible.
    scenarios = tuple(x for x in first.instance.scenarios if not (x.possible or only_safety))
    instance = deliver_late(replace(first.instance, scenarios=scenarios), revived)
    if only_safety:
        safety = tuple(x for x in instance.properties if x.kind != "reachable")
        instance = replace(instance, properties=safety, temporal=(), refinements=())
    usual = min(max(MIN_STATES, STATES_FACTOR * first.result.distinct_states), MAX_STATES)
    limits = replace(
        shorten_limits(options.limits, end), max_states=options.limits.max_states or usual
    )
    plain = SearchOptions(limits, deadlock=options.deadlock, threads=options.threads)
    second = run_search(instance, plain, end)
    second = replace(second, result=add_scenarios(second, limits, end))
    if second.result.stopped_by != StopCause.STATES:
        raise_if_stopped(second.result.stopped_by)
    return second
