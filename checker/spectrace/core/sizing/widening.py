"""Widening: repeats a search with larger capacities until nothing overflows.

The native engine packs states into a fixed number of bits, but a spec may leave sizes out, as in
`log: seq[Entry]` or `count: int`. Each such size gets a guessed limit, its capacity. A value that
does not fit ends the search with an overflow. That is no error of the spec, so an instance with
larger capacities is made from the model (spec/instantiate/bind.py), and searched again.
`explore_with_widening` is that loop.

Breadth-first search finds most overflows early, in small levels, where a restart is cheap. After a
later overflow, the finished levels are carried over (engines/native/carry.py). The final capacities
are cached, so the next check of the instance starts with them.

The first search is a *trial* with generous capacities, since wide states cost nothing in a small
search. If it reaches the limits in TRIAL and is not nearly finished, the search restarts with 1.5
times what it has needed. The trial uses one thread, so the capacities do not depend on the machine.
If one overflows later, all that are near their limit grow with it.

Nothing is carried over if the old and new states do not fit in memory together; on several machines
or with `--reduce`; if a set overflows that had no capacity; or when capacities shrink after the
trial, as they may be too small for intermediate values of earlier steps.

In the code, capacities and needs, the sizes that values really take, are dicts by name. A name is
usually the place of the type in the source, and an `int` has a capacity for each end:

    {"raft.spec:12:10": 16, "least raft.spec:14:9": -64, "most raft.spec:14:9": 63}

The lower end is negative, so sizes are compared by `abs`. `model.capacities` has those that differ
from the first guess, and with DEFAULT_KEY in it they are practically unlimited. The depth to which
a recursive definition calls itself is a capacity too (`Instance.depths`).

A `Result` has two such dicts. `needed` has the largest sizes in the stored states. `growing` has
those that were still growing when a limit ended the search; after an overflow in an initial value
or in an abstract spec, one that this spec refines, it has the needs of that value instead.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.core.base import cache
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.source import LINES_PER_MODULE
from spectrace.core.engines.results import Limits, Result, State, Verdict
from spectrace.core.spec.language import model_cache
from spectrace.core.spec.language.parsing.pasted import normalize
from spectrace.core.spec.semantics.initial import InitialOverflowError
from spectrace.core.spec.typed.cache_keys import code_version, get_cache_key
from spectrace.core.spec.typed.capacities import (
    DEFAULT_KEY,
    LOWER_PREFIX,
    OVERFLOW_TEXT,
    ROUNDS,
    UNLIMITED_CAPACITIES,
    UPPER_PREFIX,
    capacities_in,
    enlarge_capacities,
    has_capacities,
    record_needs,
)
from spectrace.core.spec.typed.connections import NUMBERS
from spectrace.core.spec.typed.ir import Const, ErrorKind
from spectrace.core.spec.typed.relocation import find_code, move_capacities
from spectrace.core.system.clocks import perf_counter

if TYPE_CHECKING:
    from spectrace.core.base.source import Source
    from spectrace.core.engines.native.run import Exploration
    from spectrace.core.spec.typed.instance import Instance
    from spectrace.core.spec.typed.model import Model

Capacities = Mapping[str, int]
# Searches an instance within limits. The third argument is true in the trial.
Explore = Callable[["Instance", Limits, bool], Result]

MAX_ELEMENTS = 1 << 14  # a collection that needs more elements is taken to be unbounded
MAX_MAGNITUDE = 1 << 62  # likewise for the magnitude of a number
MAX_CLOSES = 100  # likewise for the connections of a spec that closes them, without a `bound`
# limits of the first search, whose generous capacities are only a guess
TRIAL = Limits(max_states=1 << 15, max_memory=1 << 28)
# The trial's limit for a spec with a view, a list of expressions that alone tell states apart.
# Counts of states then depend on the capacities, and so on this number, which must not change.
VIEW_TRIAL_STATES = 1 << 17
# A trial that is nearly finished may take this many times its states, which is about as costly as
# compiling again.
TRIAL_EXTENSION = 4
SMALL_SIZE = 4  # see `_extrapolate`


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
    """The sizes that the overflowing values need; empty if the search had no overflow."""
    if not has_overflowed(result):
        return {}
    # For an overflow in an abstract spec or in an initial value, the result has the needs.
    if result.growing:
        return result.growing
    needed: dict[str, int] = {}
    # The reference evaluator repeats the steps from the last state, and its errors tell the sizes.
    # If that finds none, all capacities are doubled.
    if result.trace is not None:  # else not even the initial states fit
        from spectrace.core.engines.replay import find_needs

        needed = find_needs(instance, result.trace.states[-1])
    return needed or {name: 2 * n + 1 for name, n in capacities_of(instance).items()}


@dataclass(frozen=True)
class BindArguments:
    """The arguments from which an instance was bound, to bind it again with other capacities.

    An instance carries them as `_bind_arguments`. That is no field, so `replace` drops it, and a
    changed instance is never swapped for the cached original.

    instance: the name of the instance in the spec.
    sizes: the values that the caller gives to sorts and parameters.
    bind: makes the instance for given capacities; None after unpickling.
    """

    source: Source
    instance: str | None
    sizes: Mapping[str, int | bool | str]
    bind: Callable[[Capacities], Instance] | None
    dependencies: tuple[str, ...] = ()
    """The texts of its modules and abstract specs."""

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.source, self.instance, self.sizes, None)

    @property
    def cache_key(self) -> str:
        sizes = sorted(self.sizes.items(), key=repr)
        code = model_cache.describe_code(self.source) + repr(self.dependencies)
        return f"capacities {code_version()} {self.instance!r} {sizes!r} {code}"

    def encode(self, capacities: Capacities) -> str:
        """Returns capacities as JSON that stays the same when comments in the spec change.

        The name of a capacity contains its line, which is replaced by its rank among the lines of
        code.
        """
        ranks = model_cache.rank_lines(self.source)
        return json.dumps(move_capacities(capacities, self.source.name, ranks), sort_keys=True)

    def decode(self, data: bytes) -> Capacities:
        lines = {rank: line for line, rank in model_cache.rank_lines(self.source).items()}
        return move_capacities(json.loads(data), self.source.name, lines)

    def with_capacities(self, capacities: Capacities) -> Instance:
        """Returns the instance with these capacities, from the cache of instances if it is
        there."""
        sizes = dict(self.sizes)
        if capacities:  # under a name that no size has, to make them part of the model cache's key
            sizes[""] = self.encode(capacities)
        assert self.bind
        instance = model_cache.instance_of(
            self.source, self.instance, sizes, partial(self.bind, capacities)
        )
        vars(instance)["_bind_arguments"] = self
        return instance


def bind_with_cached_capacities(
    source: Source,
    instance: str | None,
    sizes: Mapping[str, int | bool | str],
    bind: Callable[[Capacities], Instance],
) -> Instance:
    """Binds an instance with the capacities cached from earlier runs."""
    dependencies: tuple[str, ...] = ()
    if re.search(r"\b(import|refines)\b", source.text):  # otherwise the model need not be loaded
        dependencies = tuple(d.source.text for d in model_cache.model_of(source).dependencies)
    arguments = BindArguments(source, instance, dict(sizes), bind, dependencies)
    cached = cache.read(arguments.cache_key)
    return arguments.with_capacities(arguments.decode(cached) if cached else {})


def widen(instance: Instance, needed: Capacities, times: float = 1.5) -> Instance:
    """Binds an instance again, with `times` the capacities that are needed."""
    return _with_larger_capacities(
        instance, {**instance.model.capacities, **capacities_of(instance)}, needed, times
    )


def _with_larger_capacities(
    instance: Instance, capacities: Capacities, needed: Capacities, times: float = 1.5
) -> Instance:
    """Binds an instance with `capacities`, where those in `needed` become `times` the need.

    Lists are then rounded to whole words. A capacity that is in neither dict goes back to the first
    guess.
    """
    from spectrace.core.spec.lower.whole_words import round_capacities

    enlarged = enlarge_capacities(capacities, needed, times)
    types = (v.type for v in instance.vars.values())
    return _rebind_cached(instance, round_capacities(enlarged, needed, types))


def cache_capacities(instance: Instance) -> None:
    """Stores the capacities of a search, so that later runs of the instance start with them.

    It is not for the capacities of random walks, which would be too large.
    """
    arguments: BindArguments | None = vars(instance).get("_bind_arguments")
    capacities = instance.model.capacities
    # With a view, results may depend on the capacities, so every run must start afresh.
    if instance.view or not capacities or DEFAULT_KEY in capacities:
        return
    if arguments and arguments.bind and get_cache_key(instance):
        data = arguments.encode(capacities).encode()
        if cache.read(arguments.cache_key) != data:
            cache.write(arguments.cache_key, data)


def _rebind_cached(instance: Instance, capacities: Capacities) -> Instance:
    """Binds an instance with other capacities, through the cache of instances if possible.

    An instance that was changed after it was bound has no `get_cache_key`. It goes to `rebind`,
    which keeps its selection of properties.
    """
    arguments: BindArguments | None = vars(instance).get("_bind_arguments")
    if arguments and arguments.bind and get_cache_key(instance):
        return arguments.with_capacities(capacities)
    return rebind(instance, capacities)


def with_capacities_of(instance: Instance, other: Instance) -> Instance:
    """Gives an instance the capacities of another one, which may have other properties."""
    if instance.model.capacities == other.model.capacities:
        return instance
    return _rebind_cached(instance, other.model.capacities)


def with_unlimited_capacities(instance: Instance) -> Instance:
    """Gives an instance ample capacities, for code that does not pack states."""
    if instance.model.capacities == UNLIMITED_CAPACITIES:
        return instance
    if not _has_open_sizes(instance):
        from spectrace.core.spec.instantiate.recursion import find_recursive_definitions

        # A scenario may call a recursive definition that nothing else calls.
        if not find_recursive_definitions(instance.model.defs):
            return instance
    return _rebind_cached(instance, UNLIMITED_CAPACITIES)


def _has_open_sizes(instance: Instance) -> bool:
    """Does a variable, a record or an abstract spec leave out a size?"""
    if capacities_of(instance) or any(map(has_capacities, instance.records.values())):
        return True
    if instance.model.list_lowered():
        return True  # its abstract instance is not kept
    return any(_has_open_sizes(r.abstract) for r in instance.refinements)


def with_finite_capacities(instance: Instance, state: State | None = None) -> Instance:
    """Gives an instance small capacities that hold `state`, for code that packs states."""
    if DEFAULT_KEY not in instance.model.capacities:
        return instance
    needed: dict[str, int] = {}
    for name, v in (state or {}).items():
        record_needs(v, instance.vars[name].type, needed)
    return rebind(instance, enlarge_capacities({}, needed))


def start_in(instance: Instance, state: State) -> Instance:
    """Makes a state the only initial one, with capacities that hold it."""
    needed: dict[str, int] = {}
    for name in state.keys() & instance.vars.keys():
        record_needs(state[name], instance.vars[name].type, needed)
    capacities = {**instance.model.capacities, **capacities_of(instance)}
    if lacking := {x: n for x, n in needed.items() if abs(n) > abs(capacities.get(x, 0))}:
        instance = rebind(instance, enlarge_capacities(capacities, lacking))
    variables = {
        name: replace(var, init=Const(var.type, state[name]), choice=False, keyed=False)
        for name, var in instance.vars.items()
        if name in state
    }
    return replace(instance, vars=instance.vars | variables)


def rebind(instance: Instance, capacities: Capacities) -> Instance:
    """Binds an instance again with other capacities. Dropped properties stay dropped."""
    from spectrace.core.spec.instantiate.bind import bind
    from spectrace.core.spec.typed.antecedents import PREMISE, list_premise_goals

    rebound = bind(replace(instance.model, capacities=capacities), instance.name, instance.sizes)
    if any(x.name.startswith(PREMISE) for x in instance.properties):
        rebound = replace(rebound, properties=rebound.properties + list_premise_goals(rebound))
    kept: dict[str, Any] = {}  # the caller may have dropped some properties
    for part in ("properties", "temporal", "refinements"):
        names = {x.name for x in getattr(instance, part)}
        kept[part] = tuple(x for x in getattr(rebound, part) if x.name in names)
    for part in ("expect", "scenarios", "unhidden"):
        kept[part] = getattr(instance, part)
    return replace(rebound, **kept)


def with_lowered_refinements(instance: Instance, max_rounds: float, skips_cuts: bool) -> Instance:
    """Returns the instance with its refinements as step properties (instantiate/refining.py)."""
    if not instance.model.refinements:
        return instance
    from spectrace.core.spec.instantiate.refining import lower_refinements

    model, whole = (
        x and lower_refinements(x, instance.name, max_rounds, skips_cuts)
        for x in (instance.model, instance.unhidden)
    )
    assert model
    properties = instance.properties + model.properties[len(instance.model.properties) :]
    pending = replace(instance, model=model, unhidden=whole, properties=properties)
    return rebind(pending, model.capacities)


def ignore_forgeries(instance: Instance) -> Instance:
    """Returns the instance with one handler for correct and forged messages, as safety allows."""
    if not any(action.is_forged for action in instance.actions):
        return instance
    model = replace(instance.model, ignores_forgeries=True)
    return rebind(replace(instance, model=model), model.capacities)


def measure_usage(
    exploration: Exploration, result: Result
) -> tuple[dict[str, int], dict[str, int]]:
    """Returns a result's `needed` and `growing`: the sizes reached, and those that still grow.

    The second dict is empty unless the verdict is `unknown`. A size counts as growing unless it
    reaches its final value in the first quarter of the states.
    """
    from spectrace.core.engines.native.searching.search import MemorySearch
    from spectrace.core.sizing.usage import measure_sizes

    # A search from disk is too large to scan.
    if not isinstance(exploration.search, MemorySearch) or not capacities_of(exploration.instance):
        return {}, {}

    layout = exploration.compiled.layout
    stored = exploration.search.partition
    sizes = measure_sizes(layout, stored, stored.count)
    if result.verdict is not Verdict.UNKNOWN:
        return sizes, {}
    before = measure_sizes(layout, stored, stored.count // 4)
    return sizes, {name: n for name, n in sizes.items() if n != before.get(name)}


def explore_with_widening(
    instance: Instance,
    limits: Limits,
    explore: Explore,
    small: bool = True,
    masks: Capacities | None = None,
    max_closes: int | None = None,
) -> tuple[Instance, Result]:
    """Runs `explore` until nothing overflows. Returns the final instance and the result.

    The first capacities are generous, which costs a small search little. If that trial search
    exceeds TRIAL, it restarts with the sizes needed so far plus a margin.

    small: allow the trial search.
    masks: capacities with which the trial begins, and which it does not shrink. They are large
        enough for some sets to be stored as bit masks (`choose_masks`).
    max_closes: give up after so many connections, instead of MAX_CLOSES.
    """
    end = None if limits.time_limit is None else perf_counter() + limits.time_limit
    # Capacities in the model come from an earlier search, or are unlimited, so they need no trial.
    has_guesses = capacities_of(instance) != instance.depths  # for what states hold
    is_trial = small and has_guesses and not instance.model.capacities
    masks = dict(masks or {}) if is_trial else {}
    if masks:
        instance = _rebind_cached(instance, masks)
        is_trial = bool(capacities_of(instance))  # the masks may have left no size to guess
    trial = replace(TRIAL, max_states=VIEW_TRIAL_STATES) if instance.view else TRIAL
    # The last search that had an overflow, as `unknown`, in case no later one gets as far.
    overflowed: tuple[Instance, Result] | None = None
    while True:
        try:
            result = explore(instance, _cap_limits(limits, trial) if is_trial else limits, is_trial)
        except InitialOverflowError as overflow:
            result = Result(
                Verdict.SPEC_FAULT,
                message=f"{OVERFLOW_TEXT} an initial value",
                error_kind=ErrorKind.OVERFLOW,
                growing=overflow.needs,
            )
        if end is not None:
            limits = replace(limits, time_limit=max(end - perf_counter(), 0.0))
        # After an overflow, search again with more room. After a trial that was too large, search
        # again with tighter capacities. Any other result is final.
        if needed := needed_capacities(instance, result):
            unbounded = {name: size for name, size in needed.items() if _is_unbounded(name, size)}
            if (
                needed.get(NUMBERS, 0) > (max_closes or MAX_CLOSES)
                and instance.model.closing
                and (not instance.bound or instance.model.recycling)
            ):
                unbounded = needed
            if unbounded:
                return instance, give_up(result, StopCause.SIZE, unbounded)
            overflowed = instance, give_up(result, StopCause.TIME, needed)
            if limits.time_limit == 0:
                return overflowed
            if is_trial:
                instance = widen(instance, needed, 4.0)
            else:
                instance = widen(instance, _nearly_full(instance, result.needed) | needed)
        elif is_trial and _hit_trial_limit(result, limits, trial):
            if limits.time_limit == 0:
                return instance, result.with_(stopped_by=StopCause.TIME)
            is_trial = False
            needed = {name: n for name, n in _extrapolate(result).items() if name not in masks}
            # The trial's other capacities are not passed on, so they may shrink here.
            instance = _with_larger_capacities(instance, instance.depths | masks, needed)
        else:
            return _choose_result(instance, result, overflowed)


def extend_trial(instance: Instance, limits: Limits) -> int:
    """The states that a nearly finished trial may reach within the user's limits, or else 0."""
    # `_hit_trial_limit` recognises the trial of a refinement by its number of states.
    if instance.view or instance.refinements:
        return 0
    states = TRIAL_EXTENSION * (TRIAL.max_states or 0)
    return states if limits.max_states is None else min(states, limits.max_states)


def _extrapolate(trial: Result) -> dict[str, int]:
    """The sizes that a trial has needed, plus one for those that are small or still growing.

    The usual margin is half of a size. For a small size, that leaves no room for a message that a
    step sends and then discards.
    """
    # The condition adds 1 if it is true. `n > 0` leaves out lower ends, and sizes never used.
    return {
        name: n + (n > 0 and (n < SMALL_SIZE or name in trial.growing))
        for name, n in trial.needed.items()
    }


def _is_unbounded(name: str, size: int) -> bool:
    is_number = name.startswith((LOWER_PREFIX, UPPER_PREFIX))
    limit = MAX_MAGNITUDE if is_number else MAX_ELEMENTS
    return abs(size) > limit and not name.startswith(ROUNDS)


def give_up(result: Result, stopped_by: StopCause, growing: dict[str, int]) -> Result:
    """Turns the result of a search that overflowed into `unknown`."""
    return result.with_(
        verdict=Verdict.UNKNOWN,
        exhaustive=False,
        message="",
        place=None,
        trace=None,
        stopped_by=stopped_by,
        growing=growing,
    )


def _choose_result(
    instance: Instance, result: Result, overflowed: tuple[Instance, Result] | None
) -> tuple[Instance, Result]:
    """Returns the last search, or the one that overflowed if a limit stopped the last earlier."""
    hit_limit = result.stopped_by in (
        StopCause.TIME,
        StopCause.MEMORY,
        StopCause.DISK,
        StopCause.INTERRUPT,
    )
    if not overflowed or result.verdict is not Verdict.UNKNOWN or not hit_limit:
        return instance, result
    earlier_instance, earlier = overflowed
    # A message in the last result tells why it has stopped, or what it has found.
    if result.distinct_states < earlier.distinct_states and not result.message:
        return earlier_instance, earlier.with_(stopped_by=result.stopped_by)
    if not result.needed:
        result = result.with_(growing=earlier.growing)
    return instance, result


def _nearly_full(instance: Instance, used: Capacities) -> dict[str, int]:
    """Returns the sizes in `used` that, with the usual margin, would exceed their capacities.

    They are widened too, or they would soon end the next search.
    """
    capacities = capacities_of(instance)
    return {
        name: used[name]
        for name, n in enlarge_capacities({}, used).items()
        if abs(n) > abs(capacities.get(name, n))
    }


def _hit_trial_limit(result: Result, limits: Limits, trial: Limits) -> bool:
    """Did a search end at a limit of the `trial` that is tighter than the user's `limits`?"""
    assert trial.max_states is not None
    # A refinement is also checked after a limit; its violation then replaces `stopped_by`.
    stopped_by = (
        StopCause.STATES if result.distinct_states == trial.max_states else result.stopped_by
    )
    ends = {  # by `StopCause`: the user's limit and the trial's; None is no limit
        "states": (limits.max_states, trial.max_states),
        "memory": (limits.max_memory, trial.max_memory),
    }
    # For any other cause, the default makes the answer false.
    requested, trial_limit = ends.get(stopped_by or "", (0, 0))
    return trial_limit is not None and (requested is None or requested > trial_limit)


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
    from spectrace.core.engines.native.searching.checkpoint import read_capacities, read_code_lines

    code = list(list_code(instance.model))
    paths = {Path(name).name: name for name, _, _ in code}
    capacities = {}
    for name, n in read_capacities(folder).items():
        if type(n) is int and abs(n) <= MAX_MAGNITUDE:
            capacities[_relocate(name, paths)] = n
    # Comments may have moved the lines. Those of the modules are numbered on from their spec's.
    saved = read_code_lines(folder)
    moves = {name: dict(zip(saved.get(Path(name).name, ()), lines)) for name, _, lines in code}
    imported = {
        old: new for x in moves.values() for old, new in x.items() if old > LINES_PER_MODULE
    }
    for name, own in moves.items():
        capacities = move_capacities(capacities, name, imported | own)
    if capacities == instance.model.capacities:
        return instance
    return _rebind_cached(instance, capacities)


def list_code(model: Model) -> Iterator[tuple[str, str, list[int]]]:
    """Yields for each file its name, its text without comments, and its lines with code."""
    for refinement in model.refinements:
        yield from list_code(refinement.spec)
    for index, source in reversed(list(enumerate([model.source, *model.source.imported]))):
        code = find_code(normalize(source).text)
        yield source.name, "\n".join(code.values()), [index * LINES_PER_MODULE + n for n in code]


def _relocate(name: str, paths: Mapping[str, str]) -> str:
    """Updates the path in the name of a saved capacity, since the spec may have moved.

    paths: the present path of each source file, by its file name.
    """
    # A name such as "most specs/raft.spec:14:9" has a prefix, a path and a position.
    parts = re.fullmatch(rf"({LOWER_PREFIX}|{UPPER_PREFIX}|)(.+)(:\d+:\d+)", name)
    if not parts:
        return name
    prefix, path, position = parts.groups()
    return prefix + paths.get(Path(path).name, path) + position
