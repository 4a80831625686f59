"""Widening: repeats a search with larger capacities until every size that the spec leaves out is
large enough (core/typed/capacities.py).

Breadth-first search finds most overflows early, in
small levels, where a restart is cheap. After a later overflow, the finished levels are carried
over (engines/native/carry.py).
"""

from __future__ import annotations

import json
import re
import time
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.base import cache
from spectrace.base.fast_dataclass import dataclass
from spectrace.core.semantics.initial import InitialOverflowError
from spectrace.core.semantics.interpreter import EvaluationError, EvaluationScope, evaluate
from spectrace.core.typed.cache_keys import code_version, get_cache_key
from spectrace.core.typed.capacities import (
    DEFAULT_KEY,
    LOWER_PREFIX,
    OVERFLOW_TEXT,
    UNLIMITED_CAPACITIES,
    UPPER_PREFIX,
    capacities_in,
    enlarge_capacities,
    has_capacities,
    record_needs,
)
from spectrace.core.typed.ir import ErrorKind
from spectrace.engines.results import Limits, Result, State, Verdict
from spectrace.language import model_cache

if TYPE_CHECKING:
    from spectrace.base.source import Source
    from spectrace.core.typed.instance import Instance
    from spectrace.core.typed.model import Model
    from spectrace.engines.native.run import Exploration

Capacities = Mapping[str, int]


def capacities_of(instance: Instance) -> dict[str, int]:
    """The current capacity of each size that the spec leaves out, by name."""
    return {
        capacity.name: int(capacity)
        for v in instance.vars.values()
        for capacity in capacities_in(v.type)
    } | instance.depths


def has_overflowed(result: Result) -> bool:
    """Did the search end because a value overflowed its capacity?"""
    return result.verdict is Verdict.SPEC_FAULT and result.error_kind is ErrorKind.OVERFLOW


def needed_capacities(instance: Instance, result: Result) -> dict[str, int]:
    """The sizes needed by the capacities that overflowed; empty if the search ended for another
    reason.
    """
    if not has_overflowed(result):
        return {}
    if result.growing:  # in an abstract spec, or in an initial value
        return result.growing
    if result.trace is None:  # not even the initial states fit
        return {name: 2 * n + 1 for name, n in capacities_of(instance).items()}
    state: State = result.trace.states[-1]
    needed: dict[str, int] = {}
    for fault in _faults(instance, state):
        needed = {
            name: max(n, needed.get(name, n), key=abs)
            for name, n in {**needed, **(fault.needs or {})}.items()
        }
    return needed or {name: 2 * n + 1 for name, n in capacities_of(instance).items()}


def _faults(instance: Instance, state: State) -> Iterator[EvaluationError]:
    """The faults of all steps and properties in a state."""
    from spectrace.engines.replay import outcomes

    after = [state]
    for _, outcome in outcomes(instance, state):
        if outcome.fault:
            yield outcome.fault
        after += [outcome.state] if outcome.state is not None else []
    asked = [
        (e, EvaluationScope(instance, state))
        for e in (*(p.expr for p, _ in instance.asked()), *instance.view)
    ]
    asked += [
        (p.expr, EvaluationScope(instance, state, s))
        for p in instance.properties
        if p.kind == "step"
        for s in after
    ]
    for expr, world in asked:
        try:
            evaluate(expr, {}, world)
        except EvaluationError as fault:
            yield fault


MAX_ELEMENTS = 1 << 14  # a collection that needs more elements is taken to be unbounded
MAX_MAGNITUDE = 1 << 62  # likewise for the magnitude of a number


@dataclass(frozen=True)
class BindArguments:
    """The arguments from which an instance was bound, to bind it again with other capacities.

    bind: None after unpickling.
    """

    source: Source
    instance: str | None
    sizes: Mapping[str, int | bool | str]
    bind: Callable[[Capacities], Instance] | None

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.source, self.instance, self.sizes, None)

    @property
    def name(self) -> str:
        given = sorted(self.sizes.items(), key=repr)
        return (
            f"rooms {code_version()} {self.instance!r} {given!r} "
            f"{self.source.name}\0{self.source.text}"
        )

    def with_capacities(self, capacities: Capacities) -> Instance:
        sizes = {
            **self.sizes,
            **({"": json.dumps(capacities, sort_keys=True)} if capacities else {}),
        }
        assert self.bind
        instance = model_cache.instance_of(
            self.source, self.instance, sizes, partial(self.bind, capacities)
        )
        vars(instance)["_asked"] = self
        return instance


def bind_with_cached_capacities(
    source: Source,
    instance: str | None,
    sizes: Mapping[str, int | bool | str],
    bind: Callable[[Capacities], Instance],
) -> Instance:
    """Binds an instance with the capacities cached from earlier runs."""
    asked = BindArguments(source, instance, dict(sizes), bind)
    known = cache.read(asked.name)
    return asked.with_capacities(json.loads(known) if known else {})


def widen(instance: Instance, needed: Capacities, times: float = 1.5) -> Instance:
    """The same instance with `times` the capacities that are needed."""
    return _with_larger_capacities(
        instance, {**instance.model.capacities, **capacities_of(instance)}, needed, times
    )


def _with_larger_capacities(
    instance: Instance, capacities: Capacities, needed: Capacities, times: float = 1.5
) -> Instance:
    from spectrace.core.lower.whole_words import round_capacities

    enlarged = enlarge_capacities(capacities, needed, times)
    types = (v.type for v in instance.vars.values())
    return _rebind_and_cache(instance, round_capacities(enlarged, needed, types))


def _rebind_and_cache(instance: Instance, capacities: Capacities) -> Instance:
    """The same instance with these capacities, which are cached for later runs."""
    asked: BindArguments | None = vars(instance).get("_asked")
    if asked and asked.bind and get_cache_key(instance):
        # under a view, results may depend on the capacities, so every run must start from the same
        # ones
        if not instance.view:
            cache.write(asked.name, json.dumps(capacities).encode())
        return asked.with_capacities(capacities)
    return rebind(instance, capacities)


def with_unlimited_capacities(instance: Instance) -> Instance:
    """The same instance with ample capacities, for code that steps by the reference interpreter and
    does not pack states.
    """
    if instance.model.capacities == UNLIMITED_CAPACITIES:
        return instance
    if not _has_open_sizes(instance):
        from spectrace.core.instantiate.recursion import find_recursive_definitions

        # A scenario may call a recursive definition that nothing else calls.
        if not find_recursive_definitions(instance.model.defs):
            return instance
    asked: BindArguments | None = vars(instance).get("_asked")
    if asked and asked.bind and get_cache_key(instance):
        return asked.with_capacities(UNLIMITED_CAPACITIES)  # cached, as every audit needs it
    return rebind(instance, UNLIMITED_CAPACITIES)


def _has_open_sizes(instance: Instance) -> bool:
    """Does a variable, a record or an abstract spec leave out a size?"""
    if capacities_of(instance) or any(map(has_capacities, instance.records.values())):
        return True
    return any(_has_open_sizes(r.abstract) for r in instance.refinements)


def with_finite_capacities(instance: Instance, state: State | None = None) -> Instance:
    """The same instance for an engine that packs states: with small capacities, but large enough
    for `state`.
    """
    if DEFAULT_KEY not in instance.model.capacities:
        return instance
    needed: dict[str, int] = {}
    for name, v in (state or {}).items():
        record_needs(v, instance.vars[name].type, needed)
    return rebind(instance, enlarge_capacities({}, needed))


def rebind(instance: Instance, capacities: Capacities) -> Instance:
    """The same instance with these capacities."""
    from spectrace.core.instantiate.bind import bind

    rebound = bind(replace(instance.model, capacities=capacities), instance.name, instance.sizes)
    kept: dict[str, Any] = {
        part: tuple(
            x for x in getattr(rebound, part) if x.name in {y.name for y in getattr(instance, part)}
        )
        for part in ("properties", "temporal", "refinements")
    }
    return replace(rebound, expect=instance.expect, scenarios=instance.scenarios, **kept)


def measure_usage(
    exploration: Exploration, result: Result
) -> tuple[dict[str, int], dict[str, int]]:
    """The values that the open sizes have reached and, if a limit ended the search, those that
    still grow. A size counts as growing if it does not reach its final value within the first
    quarter of the states.
    """
    from spectrace.engines.native.searching.search import MemorySearch
    from spectrace.sizing.usage import measure_sizes

    # A search from disk is too large to scan.
    if not isinstance(exploration.search, MemorySearch) or not capacities_of(exploration.instance):
        return {}, {}

    where = exploration.compiled.layout
    blocks = list(exploration.search.states())
    sizes = measure_sizes(where, blocks)
    if result.verdict is not Verdict.UNKNOWN:
        return sizes, {}
    before = measure_sizes(where, [rows[: len(rows) // 4] for rows in blocks])
    return sizes, {name: n for name, n in sizes.items() if n != before.get(name)}


# limits of the first search, whose generous capacities are only a guess
TRIAL = Limits(max_states=1 << 17, max_memory=1 << 28)


Explore = Callable[["Instance", Limits, bool], Result]


def explore_with_widening(
    instance: Instance, limits: Limits, explore: Explore, small: bool = True
) -> tuple[Instance, Result]:
    """Runs `explore`, widening the instance until nothing overflows. Returns the final instance
    and the result.

    The first capacities are generous, which costs a small search little. If that search exceeds
    TRIAL, it restarts with the sizes needed so far plus a margin. small: allow this trial search.
    The third argument of `explore` is true on a restart.
    """
    end = None if limits.time_limit is None else time.perf_counter() + limits.time_limit
    first = small and bool(capacities_of(instance)) and not instance.model.capacities
    again = False
    # the last search that had too small a capacity
    overflowed: tuple[Instance, Result] | None = None
    while True:
        try:
            result = explore(instance, _cap_limits(limits, TRIAL) if first else limits, again)
        except InitialOverflowError as why:
            result = Result(
                Verdict.SPEC_FAULT,
                message=f"{OVERFLOW_TEXT} an initial value",
                error_kind=ErrorKind.OVERFLOW,
                growing=why.needs,
            )
        again = True
        if end is not None:
            limits = replace(limits, time_limit=max(end - time.perf_counter(), 0.0))
        if needed := needed_capacities(instance, result):
            unknown = {
                "verdict": Verdict.UNKNOWN,
                "exhaustive": False,
                "message": "",
                "place": None,
                "trace": None,
            }
            if unbounded := {
                n: k
                for n, k in needed.items()
                if abs(k)
                > (MAX_MAGNITUDE if n.startswith((LOWER_PREFIX, UPPER_PREFIX)) else MAX_ELEMENTS)
            }:
                return instance, result.with_(**unknown, stopped_by="size", growing=unbounded)
            overflowed = instance, result.with_(**unknown, stopped_by="time", growing=needed)
            if limits.time_limit == 0:
                return overflowed
            instance = (
                widen(instance, needed, 4.0)
                if first
                else widen(instance, _nearly_full(instance, result.needed) | needed)
            )
        elif first and _hit_trial_limit(result, limits):
            if limits.time_limit == 0:
                return instance, result.with_(stopped_by="time")
            first = False
            instance = _with_larger_capacities(instance, instance.depths, result.needed)
        elif (
            overflowed
            and result.verdict is Verdict.UNKNOWN
            and result.stopped_by in ("time", "memory", "disk")
        ):
            # Report the search that got further, unless this one has a message, which names the
            # saved levels.
            if result.distinct_states < overflowed[1].distinct_states and not result.message:
                return overflowed[0], overflowed[1].with_(stopped_by=result.stopped_by)
            return instance, result if result.needed else result.with_(
                growing=overflowed[1].growing
            )
        else:
            return instance, result


def _nearly_full(instance: Instance, used: Capacities) -> dict[str, int]:
    """The sizes that are close to their capacities.

    They are widened too, or they would soon end the next search.
    """
    capacities = capacities_of(instance)
    return {
        name: used[name]
        for name, n in enlarge_capacities({}, used).items()
        if abs(n) > abs(capacities.get(name, n))
    }


def _hit_trial_limit(result: Result, limits: Limits) -> bool:
    """Did a search end at TRIAL, before the given limits?"""
    assert TRIAL.max_states is not None
    # A refinement is also checked after a limit; its violation then replaces `stopped_by`.
    stopped_by = "states" if result.distinct_states >= TRIAL.max_states else result.stopped_by
    ends = {
        "states": (limits.max_states, TRIAL.max_states),
        "memory": (limits.max_memory, TRIAL.max_memory),
    }
    given, of_trial = ends.get(stopped_by or "", (0, 0))
    return of_trial is not None and (given is None or given > of_trial)


def _cap_limits(a: Limits, b: Limits) -> Limits:
    """The limits `a`, with states and memory capped by `b`."""

    def least(*both: int | None) -> int | None:
        return min((x for x in both if x is not None), default=None)

    return replace(
        a,
        max_states=least(a.max_states, b.max_states),
        max_memory=least(a.max_memory, b.max_memory),
    )


def with_saved_capacities(instance: Instance, folder: Path) -> Instance:
    """The instance with the capacities of the search that is saved in `folder`."""
    from spectrace.engines.native.searching.checkpoint import read_capacities

    paths = {Path(name).name: name for name in _source_names(instance.model)}
    capacities = {}
    for name, n in read_capacities(folder).items():
        if type(n) is int and abs(n) <= MAX_MAGNITUDE:
            capacities[_relocate(name, paths)] = n
    return (
        instance
        if capacities == instance.model.capacities
        else _rebind_and_cache(instance, capacities)
    )


def _source_names(model: Model) -> Iterator[str]:
    for refinement in model.refinements:
        yield from _source_names(refinement.spec)
    for source in (*model.source.imported, model.source):
        yield source.name


def _relocate(name: str, paths: Mapping[str, str]) -> str:
    """The name of a capacity contains the path of its spec, which may have been spelled otherwise
    when it was saved.
    """
    parts = re.fullmatch(rf"({LOWER_PREFIX}|{UPPER_PREFIX}|)(.+)(:\d+:\d+)", name)
    if not parts:
        return name
    prefix, path, position = parts.groups()
    return prefix + paths.get(Path(path).name, path) + position
