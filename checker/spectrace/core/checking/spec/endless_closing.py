"""Checks an instance that closes connections, which it may do for ever.

1. The usual search runs briefly. It decides small instances, and finds shallow failures.
2. The interpreter looks for a behaviour that never stops closing. Without one, the usual search
   goes on, so that it stays exhaustive wherever it can be.
3. A search with renumbered connections follows (spec/instantiate/recycling.py). If the limit of the
   backlog has cut nothing, its verdict is exact.
4. Otherwise liveness could hold only because a server never reads its closed connections, so that
   every hang leaves the limit. One search blocks the clients there, and must show that the backlog
   then shrinks. That gives the server a rest. If a handler could need it, another search lets the
   clients go on, and must find no hang. And `recoverable` must hold without the cut steps.
5. A limit that has cut a step, and that the instance does not declare, gives no pass. A usual
   search of counted size may still find a failure beyond it.

Each counterexample is replayed with the real numbers. None may exceed a declared backlog.
"""

from __future__ import annotations

from contextlib import suppress
from functools import reduce
from heapq import heappop, heappush
from itertools import count

from spectrace.core.base.deadline import enforce_deadline
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.stops import STOPS, name_stop
from spectrace.core.checking.options import KeptWork, SearchOptions, shorten_limits
from spectrace.core.checking.spec.conclusion import SpecConclusion
from spectrace.core.checking.spec.first_states import search_first_states
from spectrace.core.checking.spec.search import run_search
from spectrace.core.engines.liveness import mark_unfinished
from spectrace.core.engines.order import nothing_failed
from spectrace.core.engines.replay import can_list_initial_values, outcomes
from spectrace.core.engines.results import Result, State, Trace, Verdict
from spectrace.core.engines.retries import follow_steps, is_closed, show_fairness
from spectrace.core.sizing import widening
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.instantiate.recycling import list_starvable
from spectrace.core.spec.semantics.formulas import is_violated_on_lasso
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.renumbering import (
    exceeds_backlog,
    find_highest_number,
    measure_backlog,
    renumber,
)
from spectrace.core.spec.typed.capacities import FIRST_ELEMENTS
from spectrace.core.spec.typed.connections import NUMBERS
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Recycling

FIRST_STATES = 30_000  # less than a trial search, so that it is compiled once
FIRST_PYTHON_STATES = 1000
PATIENCE = 500  # the states that the interpreter expands in search of a higher number
WORK = 20_000_000  # of the interpreter: about ten seconds
FURTHER_STATES = 1_000_000  # of the search beyond an assumed backlog
FURTHER_PYTHON_STATES = 2000
LASSO_STATES = 100_000  # the first of them, among which a cycle is sought
STRONG = "strong fairness for each of endless connections is not supported; `fair` may suffice"


def search_closing(instance: Instance, options: SearchOptions, end: float | None) -> SpecConclusion:
    """Like `run_search`, for an instance without a bound whose numbers can be reused."""
    states = FIRST_PYTHON_STATES if options.engine == "python" else FIRST_STATES
    brief = replace(_limit_states(options, states), max_closes=FIRST_ELEMENTS)
    first = run_search(instance, brief, end)
    is_over = first.has_failure or first.result.stopped_by not in (StopCause.STATES, StopCause.SIZE)
    if is_over and not _is_excluded(first):
        return first
    plain = widening.with_unlimited_capacities(instance)
    try:
        with enforce_deadline(end):
            is_endless = is_over or closes_endlessly(plain)
    except STOPS as stop:
        return replace(first, result=first.result.with_(stopped_by=name_stop(stop)))
    if not is_endless:
        usual = run_search(instance, options, end)
        has_outgrown = usual.result.stopped_by == StopCause.SIZE and NUMBERS in usual.result.growing
        if not (has_outgrown or _is_excluded(usual)):
            return usual
    # What these searches keep for Ctrl-C would have the wrong numbers.
    options = replace(options, kept=KeptWork())
    # A goal or an action may need a larger backlog, so what the first search has met stays.
    rest = reduce(Instance.without, first.result.witnesses, plain)
    backlog = plain.model.get_backlog(plain.name)
    result = _search_renumbered(rest, backlog, options, end)
    is_open = result.verdict is Verdict.HOLDS or result.stopped_by == StopCause.BOUND
    if plain.declared_backlog is None and result.cut and is_open:
        result = _search_beyond(plain, result, options, end)
    result.witnesses |= first.result.witnesses
    result.witness_traces |= first.result.witness_traces
    result.fired = {name: n or first.result.fired.get(name, 0) for name, n in result.fired.items()}
    return SpecConclusion(result, instance, plain, end)


def resume_closing(instance: Instance, options: SearchOptions, end: float | None) -> SpecConclusion:
    """Continues a saved search, which has the real numbers and knows no declared backlog.

    It covers all that the backlog allows, so it is replaced only if it cannot end, or finds a
    failure beyond the backlog.
    """
    if not closes_endlessly(widening.with_unlimited_capacities(instance)):
        saved = run_search(instance, options, end)
        if not _is_excluded(saved):
            return saved
    found = search_closing(instance, replace(options, save=None, resume=None, ray=None), end)
    found.result.warnings.append(f"searched anew, since {options.resume} ignores the `backlog`")
    return found


def _is_excluded(conclusion: SpecConclusion) -> bool:
    trace = conclusion.result.trace if conclusion.has_failure else None
    return trace is not None and exceeds_backlog(conclusion.instance, trace.states)


def closes_endlessly(instance: Instance) -> bool:
    """Does a search that prefers high numbers find a cycle on new connections?"""
    if not can_list_initial_values(instance):
        return False
    backlog = instance.model.get_backlog(instance.name)
    order, seen = count(), set()
    queue: list[tuple[int, int, int, State, dict[object, int]]] = []

    def visit(state: State, path: dict[object, int]) -> bool:
        """`path` has the highest number in each state on the way here."""
        highest = find_highest_number(instance, state)
        key = frozenset(renumber(instance, state).items())
        if (key, highest) not in seen and (waiting := measure_backlog(instance, state)) <= backlog:
            seen.add((key, highest))
            heappush(queue, (-highest, waiting, next(order), state, path | {key: highest}))
        return highest > path.get(key, highest)

    with suppress(WorkLimitExceeded), Meter(WORK).running():
        for state, _ in zip(initial_states(instance), range(PATIENCE)):
            visit(state, {})
        record, tries = 0, PATIENCE
        while queue and tries:
            priority, _, _, state, path = heappop(queue)
            record, tries = (priority, PATIENCE) if priority < record else (record, tries - 1)
            if any(x.state and visit(x.state, path) for _, x in outcomes(instance, state)):
                return True
    return False


def _bind_renumbered(instance: Instance, recycling: Recycling) -> Instance:
    model = replace(instance.model, recycling=recycling, capacities={})
    if recycling.blocks_above is not None:
        return bind(model, instance.name, instance.sizes)
    return widening.rebind(replace(instance, model=model, scenarios=()), {})


def _search_renumbered(
    plain: Instance, backlog: int, options: SearchOptions, end: float | None
) -> Result:
    recycling = Recycling(backlog, _has_liveness(plain), None)
    result = run_search(_bind_renumbered(plain, recycling), options, end).result
    result.is_renumbered = True
    result.witness_traces = {x: _replay(plain, t) for x, t in result.witness_traces.items()}
    if result.trace is not None and result.trace.loop is not None:
        lasso = _replay_lasso(plain, str(result.property), result.trace)
        return result.with_(trace=lasso) if lasso else _give_up(result, STRONG)
    if result.trace is not None:
        result = result.with_(
            trace=_replay(plain, result.trace, result.verdict is Verdict.DEADLOCK)
        )
    elif result.cut and result.verdict is Verdict.VIOLATED:
        return _give_up(result, f"{result.property} may need a larger `backlog`")
    if not result.cut or result.verdict is Verdict.HOLDS or result.stopped_by != StopCause.BOUND:
        return result
    is_missing = any(
        x.kind == "reachable" and x.name not in result.witnesses for x in plain.properties
    )
    if is_missing:
        return result
    options = replace(_drop_extras(options), deadlock=False)
    if any(x.kind == "recoverable" for x in plain.temporal):
        confined = replace(recycling, has_liveness=False, is_confined=True)
        within = run_search(_bind_renumbered(plain, confined), options, end).result
        if within.verdict is Verdict.VIOLATED:
            return _give_up(result, f"{within.property} may need a larger `backlog`")
        if within.verdict is not Verdict.HOLDS:
            return mark_unfinished(result, within.stopped_by)
    passed = result.with_(verdict=Verdict.HOLDS, stopped_by=None, safety=None)
    if not _has_liveness(plain):
        return passed
    blocking = replace(recycling, blocks_above=backlog - plain.model.most_closes)
    drains = run_search(_bind_renumbered(plain, blocking), options, end).result
    if drains.verdict is Verdict.VIOLATED:
        client, server = str(drains.property).split()
        why = f"the connections that {client} has left can pile up for ever"
        return _give_up(result, f"{why}, since no fair step makes {server} finish them")
    if drains.verdict is not Verdict.HOLDS:
        return mark_unfinished(result, drains.stopped_by)
    if not list_starvable(plain):
        return passed
    liveness = tuple(x for x in plain.temporal if x.kind != "recoverable")
    bare = replace(plain, properties=(), temporal=liveness)
    forgetting = _bind_renumbered(bare, replace(recycling, forgets=True))
    starves = run_search(forgetting, replace(options, audit=None), end).result
    if nothing_failed(starves):
        return passed
    if starves.verdict is Verdict.UNKNOWN:
        return mark_unfinished(result, starves.stopped_by)
    why = f"{starves.property or 'liveness'} may fail if a client never pauses"
    return _give_up(result, f"{why}: its new connections can starve a handler of an old one")


def _search_beyond(
    plain: Instance, within: Result, options: SearchOptions, end: float | None
) -> Result:
    """Returns a failure that needs a larger backlog than the assumed one, or else `unknown`."""
    states = FURTHER_PYTHON_STATES if options.engine == "python" else FURTHER_STATES
    claims = replace(
        plain,
        properties=tuple(x for x in plain.properties if x.kind != "reachable"),
        temporal=tuple(x for x in plain.temporal if x.kind != "recoverable"),
        scenarios=(),
    )
    options = _limit_states(replace(_drop_extras(options), audit=None), states)
    claims = widening.rebind(claims, {})
    beyond = run_search(claims, options, end)
    if beyond.has_failure:
        return beyond.result
    if beyond.result.stopped_by == StopCause.INTERRUPT:
        return mark_unfinished(within, StopCause.INTERRUPT)
    if claims.temporal and options.engine != "python":  # a search that stops leaves them unchecked
        limits = shorten_limits(_limit_states(options, LASSO_STATES).limits, end)
        try:
            if (lasso := search_first_states(claims, limits, options.symmetry)[1]) is not None:
                return lasso
        except STOPS as stop:
            return mark_unfinished(within, name_stop(stop))
    if within.verdict is not Verdict.HOLDS:
        return within
    line = f"backlog {plain.model.get_backlog(plain.name)}"
    why = "closed connections can pile up at a server, and no search covers them all"
    return _give_up(within, f"{why}; if their number is limited, add `{line}` to the instance")


def _limit_states(options: SearchOptions, states: int) -> SearchOptions:
    most = min(states, options.limits.max_states or states)
    return replace(options, limits=replace(options.limits, max_states=most))


def _drop_extras(options: SearchOptions) -> SearchOptions:
    return replace(options, witnesses=(), deepest=False, profile=False)


def _has_liveness(instance: Instance) -> bool:
    return any(x.kind != "recoverable" for x in instance.temporal)


def _give_up(result: Result, why: str) -> Result:
    return mark_unfinished(result, StopCause.BOUND).with_(property=None, trace=None, message=why)


def _replay(plain: Instance, trace: Trace, settles: bool = False) -> Trace:
    real = follow_steps(plain, renumber(plain, trace.initial), trace.steps, settles)
    return replace(real, fault=trace.fault)


def _replay_lasso(plain: Instance, name: str, trace: Trace) -> Trace | None:
    """Returns the lasso with the real numbers, if it is fair with them."""
    prop = next(x for x in plain.temporal if x.name == name)
    stem = _replay(plain, Trace(trace.initial, trace.steps[: trace.loop]), settles=True)
    cycle = trace.steps[trace.loop :]
    # A part of the cycle may do, since the variables for fairness can double its length.
    for length in range(bool(cycle), len(cycle) + 1):
        steps = follow_steps(plain, stem.states[-1], cycle[:length], settles=True).steps
        lasso = Trace(stem.initial, stem.steps + steps, loop=len(stem))
        positions = lasso.states[:-1] if steps else lasso.states
        is_failure = is_closed(plain, lasso) and is_violated_on_lasso(
            plain, prop, positions, len(stem)
        )
        if is_failure and (fair := show_fairness(plain, lasso)):
            return fair
    return None
