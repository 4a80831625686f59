"""The functions of the library that load, bind and check a spec.  The command line calls them, too."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal

from spectrace.checker import arguments
from spectrace.checker.deadline import Full, Late, left, limited, memory_limit
from spectrace.checker.errors import Mistake

if TYPE_CHECKING:
    from spectrace.checker.answer import Answer
    from spectrace.checker.core.instance import Instance
    from spectrace.checker.core.model import Model
    from spectrace.checker.distributed.cluster import Cluster
    from spectrace.checker.engines.native.carry import Earlier
    from spectrace.checker.engines.native.searching.checkpoint import Folder
    from spectrace.checker.report.crosscheck import CrossCheck
    from spectrace.checker.report.pictures.states import StateGraph
    from spectrace.checker.report.watch import Watched
    from spectrace.checker.verdict import Limits, Progress, Result

ADVICE_AFTER_SECONDS = 10.0  # after a longer search, check whether `reduce` would help
MAX_SORT_SIZE = 1 << 20  # maximum size of a sort: the engines enumerate its identities


@arguments.checked
def load(spec: str | Path) -> Model:
    """Reads a spec: the path of a file, or the name of a shipped protocol.

        spectrace.load("paxos").instances

    Raises Mistake (no such file) or SpecErrors (errors in its text)."""
    from spectrace.checker.library import read
    from spectrace.checker.model_cache import model_of

    return model_of(read(str(spec)))


def model_of(spec: str | Path | Model) -> Model:
    """The model of a spec that may be loaded already.  Raises what `load` does."""
    from spectrace.checker.core.model import Model

    return spec if isinstance(spec, Model) else load(spec)


@arguments.checked
def bind(spec: str | Path | Model, instance: str | None = None, sizes: Mapping[str, int | bool | str] | None = None) -> Instance:
    """An instance of a spec, the first one by default, with some sizes or parameters changed.

        spectrace.bind("paxos", sizes={"Acceptor": 5}).sizes

    Raises what `load` does, and BindError or AssumptionFails if there can be no such instance."""
    from spectrace.checker import model_cache
    from spectrace.checker.library import read
    from spectrace.checker.sizing import widening

    if not isinstance(spec, str | Path):
        return _bound(spec, instance, sizes)
    source = read(str(spec))

    def bound(rooms: Mapping[str, int]) -> Instance:
        return _bound(replace(model_cache.model_of(source), rooms=rooms), instance, sizes)

    return widening.remembered(source, instance, sizes or {}, bound)


def _bound(model: Model, instance: str | None, sizes: Mapping[str, int | bool | str] | None) -> Instance:
    from spectrace.checker.checking.instances import binding
    from spectrace.checker.core.bind import bind as bind_model
    from spectrace.checker.settings import checked, checked_name

    given = checked(model, sizes or {})
    with binding(model, bool(given)):
        found = bind_model(model, checked_name(model, instance), given, MAX_SORT_SIZE)
    return replace(found, expect=None) if given else found


def bind_within(
    spec: str | Path | Model | Instance,
    instance: str | None,
    sizes: Mapping[str, int | bool | str] | None,
    limits: Limits,
    faults: str | Sequence[str] = "",
) -> tuple[Instance, Limits]:
    """Binds an instance, with `faults` added to its own; a bound instance is returned as it is.  Also returns the remaining
    limits.  Raises what `bind` does, and Late or Full if a limit is reached."""
    from spectrace.checker.checking.instances import with_faults
    from spectrace.checker.core.instance import Instance

    if isinstance(spec, Instance):
        other_sizes = any(spec.sizes.get(name) != value for name, value in (sizes or {}).items())
        if instance not in (None, spec.name) or other_sizes or faults:
            text = f"the instance {spec.name} of {spec.model.name} is bound already: its name, sizes and faults cannot change"
            raise arguments.WrongArgument(text, "pass the spec instead of the instance")
        return spec, limits
    end = None if limits.time_limit is None else time.perf_counter() + limits.time_limit
    with limited(end, memory_limit(limits.max_memory)):
        found = bind(with_faults(model_of(spec), instance, faults) if faults else spec, instance, sizes)
    return found, limits if end is None else replace(limits, time_limit=left(end))


@arguments.checked
def check(
    spec: str | Path | Model,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    symmetry: bool = True,
    reduce: bool = False,
    deadlock: bool = True,
    threads: int = 1,
    engine: Literal["native", "python"] = "native",
    max_states: int | None = None,
    max_depth: int | None = None,
    max_memory: int | None = None,
    time_limit: float | None = None,
    witnesses: Iterable[str] = (),
    crosscheck: bool = False,
    faults: str | Sequence[str] = "",
    every: bool = False,
    watch: Iterable[str] = (),
    save: str | Path | None = None,
    resume: str | Path | None = None,
    disk: str | Path | bool = False,
    ray: str | None = None,
    progress: Callable[[Progress], None] | None = None,
) -> Result:
    """Explores every reachable state of an instance.

        result = spectrace.check("two_phase_commit", sizes={"RM": 4})
        assert result.verdict == "holds" and result.exhaustive

    max_memory is in bytes, time_limit in seconds; at a limit the verdict is "unknown".  reduce: merge states that differ only
    in what can no longer matter, so the counts differ from TLC's.  witnesses: names of `reachable` properties whose traces are
    wanted, in `result.witness_traces`.  faults: in addition to those of the instance, such as "crash(P) <= 1, loss" or a list.
    every: go on after the first violation; `result.others` has a result for each other property that is false.  watch:
    expressions whose values the report shows along behaviours.  save: a folder for finished levels.  resume: such a folder, to
    continue its search.  disk: where the search continues when memory is full: a folder, or True for the cache.  ray: the address
    of a Ray cluster whose machines share the states, or "local" for several processes on this machine.  Raises what `bind` does,
    and Unable if the engine cannot represent the instance."""
    from spectrace.checker.core.sizes import superfluous
    from spectrace.checker.verdict import Limits, Result, Verdict

    started = time.perf_counter()
    arguments.check_numbers(0, max_states=max_states, max_depth=max_depth, max_memory=max_memory)
    limits = Limits(max_states, max_depth, max_memory, time_limit)
    try:
        bound, left = bind_within(spec, instance, sizes, limits, faults)
    except (Late, Full) as why:
        return Result(Verdict.UNKNOWN, exhaustive=False, stopped_by=why.kind, engine=engine, reporter=_LimitReporter(why))
    from spectrace.checker.report.watch import watched

    shown = watched(bound, watch) if watch else None  # before the search, so that errors show early
    settings: dict[str, Any] = {
        "symmetry": symmetry,
        "reduce": reduce,
        "threads": threads,
        "engine": engine,
        "ray": ray,
        "progress": progress,
    }
    end = None if left.time_limit is None else time.perf_counter() + left.time_limit
    result = explore(bound, left, deadlock=deadlock, witnesses=witnesses, save=save, resume=resume, disk=disk, **settings)
    assert isinstance(result.reporter, _Reporter)
    bound = result.reporter.instance  # the search may have widened it
    result.reporter = replace(result.reporter, limits=limits, watched=shown)
    if every:
        settings["disk"] = disk is not False  # the given folder may be in use by the first search
        result.others = tuple(_further_violations(bound, result, replace(result.reporter, witnesses=()), end, settings))
    if crosscheck:
        from spectrace.checker.proving.crosscheck import crosscheck as compare

        result.reporter = replace(result.reporter, cross=compare(bound))
    former = [name for name in sizes or () if name in superfluous(bound.model)]
    result.warnings += [
        f"{bound.model.name} has no `{name}` any more: the checker makes the room that is needed" for name in former
    ]
    result.total = time.perf_counter() - started
    return result


def _further_violations(
    instance: Instance, first: Result, reporter: _Reporter, end: float | None, settings: dict[str, Any]
) -> Iterator[Result]:
    """The further violations: explores again without the properties known to be false, until nothing is found."""
    limits, deadlock, found = reporter.limits, reporter.deadlock, first
    while found.verdict in ("violated", "deadlock"):
        if found.verdict == "deadlock":
            deadlock = False
        else:
            instance = instance.without(str(found.property))
        left_over = limits if end is None else replace(limits, time_limit=max(0.001, end - time.perf_counter()))
        found = explore(instance, left_over, deadlock=deadlock, **settings)
        if found.verdict != "holds":
            yield found.with_(reporter=replace(reporter, instance=instance, deadlock=deadlock))


@arguments.checked
def graph(
    spec: str | Path | Model | Instance,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    every: bool = False,
) -> StateGraph:
    """The state graph of a small instance, which a notebook shows.

        page = spectrace.graph("die_hard").html()

    every: each state is a node; by default, those of a large graph that look alike to the properties are merged.  Raises what
    `bind` does, and Mistake if there are too many states to draw."""
    from spectrace.checker.report.pictures.states import StateGraph
    from spectrace.checker.verdict import Limits

    return StateGraph(bind_within(spec, instance, sizes, Limits())[0], every)


@arguments.checked
def explore(
    instance: Instance,
    limits: Limits | None = None,
    *,
    symmetry: bool = True,
    reduce: bool = False,
    deadlock: bool = True,
    threads: int = 1,
    engine: Literal["native", "python"] = "native",
    witnesses: Iterable[str] = (),
    deepest: bool = False,
    save: str | Path | None = None,
    resume: str | Path | None = None,
    disk: str | Path | bool = False,
    ray: str | None = None,
    progress: Callable[[Progress], None] | None = None,
) -> Result:
    """Explores an instance that `bind` made, as `check` does.

        spectrace.explore(spectrace.bind("paxos"), spectrace.Limits(max_states=1000))

    deepest: without a counterexample, `trace` is a shortest path to one of the farthest states (with one thread)."""
    from spectrace.checker.report.names import Namer
    from spectrace.checker.sizing import widening
    from spectrace.checker.sizing.exploring import representable
    from spectrace.checker.verdict import Limits, Result, Verdict

    limits, names = limits or Limits(), tuple(witnesses)
    arguments.check_numbers(1, threads=threads)
    for name in names:
        _check_witness(instance, name)
    end = None if limits.time_limit is None else time.perf_counter() + limits.time_limit
    if ray is not None and (engine != "native" or reduce or not isinstance(disk, bool)):
        raise Mistake("--ray does not go with --reduce, --disk or --engine python")
    if instance.view:
        _check_view(instance, reduce=reduce, ray=ray, save=save, resume=resume, disk=not isinstance(disk, bool))
    fewer_threads, folder, place = bool(instance.view) and threads > 1, None, None
    if instance.view:
        threads, disk = 1, False
    if resume is not None:
        instance = widening.saved(instance, Path(resume))
    if save is not None or resume is not None or disk is not False:
        from spectrace.checker.checking.saving import folders_of

        folder, place = folders_of(instance, save, resume, disk, engine == "native", reduce, symmetry, deadlock, ray is not None)

    earlier: list[Earlier] = []

    def explored(instance: Instance, limits: Limits, restarted: bool) -> Result:
        if engine == "python":
            return _explore_in_python(instance, limits, deadlock, deepest)
        if folder and restarted and not earlier:  # the checkpoint has a narrower layout
            folder.remove()
        rooms = dict(instance.model.rooms)
        used = folder and replace(folder, resumes=folder.resumes and not restarted, rooms=rooms, replaces=bool(earlier))
        later = None if place is None else lambda: used or replace(place(), rooms=rooms)
        try:
            with representable():
                return _explore_natively(
                    instance, limits, symmetry, reduce, deadlock, threads, names, deepest, progress, used, later, cluster, earlier
                )
        except (Late, Full) as why:  # before the search began, as in the analysis for `reduce`
            return Result(Verdict.UNKNOWN, exhaustive=False, stopped_by=why.kind)

    if engine == "python":
        instance = widening.unlimited(instance)
    with _connected(ray, threads) as cluster:
        if cluster and end is not None:  # connecting may have taken a while
            limits = replace(limits, time_limit=max(0.001, end - time.perf_counter()))
        instance, result = widening.explored(instance, limits, explored, small=folder is None)
    earlier.clear()
    result.warnings += ["one thread was used: with a view, the counts would depend on the order of several"] * fewer_threads
    reporter = _Reporter(instance, deadlock, threads, limits, names, end)
    if instance.scenarios and result.verdict == "holds":
        from spectrace.checker.stepping.scenarios import judge

        try:
            with limited(end, memory_limit(limits.max_memory)):
                result = judge(instance, result, limits if end is None else replace(limits, time_limit=left(end)))
        except (Late, Full) as why:
            result = result.with_(verdict=Verdict.UNKNOWN, stopped_by=why.kind)
    namer = Namer(instance)
    witnessed = {name: namer.trace(t) for name, t in result.witness_traces.items()}
    return result.with_(trace=namer.trace(result.trace), witness_traces=witnessed, reporter=reporter)


def _check_view(instance: Instance, **flags: object) -> None:
    """Raises Mistake if any of `flags` is set: none of them can be combined with a view."""
    if flag := next((name for name, given in flags.items() if given), None):
        hint = "a search with a view runs in memory, in one thread, and merges nothing else"
        raise Mistake(f"--{flag} does not go with the `view` of the instance {instance.name}", hint)


def _connected(ray: str | None, threads: int) -> AbstractContextManager[Cluster | None]:
    if ray is None:
        return nullcontext()
    from spectrace.checker.distributed.cluster import connected

    return connected(ray, threads)


def _explore_in_python(instance: Instance, limits: Limits, deadlock: bool, deepest: bool) -> Result:
    from spectrace.checker.engines.python.explore import Explorer

    explorer = Explorer(instance, limits, deadlock, viewed=True)
    result = explorer.run()
    if instance.refinements:
        from spectrace.checker.engines.python import refinement

        result = refinement.judge(instance, result, limits)
    if instance.temporal and result.verdict == "holds":
        from spectrace.checker.engines.python import endless

        result = endless.judge(instance, result, limits)
    if instance.refines_fairly and result.verdict == "holds":
        from spectrace.checker.engines.python import refinement

        result = refinement.judge_fairness(instance, result, limits)
    last = list(explorer.states)[-1:]
    return result.with_(trace=explorer.trace(last[0])) if deepest and last and result.trace is None else result


def _explore_natively(
    instance: Instance,
    limits: Limits,
    symmetry: bool,
    reduce: bool,
    deadlock: bool,
    threads: int,
    witnesses: tuple[str, ...],
    deepest: bool,
    progress: Callable[[Progress], None] | None,
    folder: Folder | None,
    disk: Callable[[], Folder] | None,
    cluster: Cluster | None,
    earlier: list[Earlier],
) -> Result:
    """earlier: an in/out list.  It holds the levels of the previous search if that ran out of room and they can be carried over,
    and receives this search's levels in the same case."""
    from spectrace.checker.engines.native.run import Exploration
    from spectrace.checker.sizing import widening

    if instance.refinements:
        from spectrace.checker.engines.native import refinement

        refinement.KERNELS.load()  # load now, outside the time limit
    if reduce:
        from spectrace.checker.reduction.explore import explored

        exploration, result = explored(instance, limits, symmetry, deadlock, threads, progress, disk)
    else:
        exploration = Exploration(instance, symmetry, deadlock)
        if cluster:
            from spectrace.checker.distributed.exploration import Distributed

            exploration = Distributed(instance, cluster, symmetry, deadlock)
        if instance.view:
            from spectrace.checker.engines.native.viewed import Viewed

            exploration = Viewed(instance, symmetry, deadlock)
        exploration.earlier = earlier.pop() if earlier else None
        result = exploration.run(limits, threads, progress, folder, disk)
    try:
        if widening.is_narrow(result) and result.trace is None:  # not even the initial states fit
            return result
        if exploration.in_memory:
            result.needed, result.growing = widening.used(exploration, result)
        if not reduce and not instance.view and result.seconds["explore"] > ADVICE_AFTER_SECONDS:
            from spectrace.checker.reduction.explore import advice

            result.advice = advice(exploration)
        result.witness_traces = {name: exploration.witness(name) for name in witnesses if name in result.witnesses}
        if instance.refinements and exploration.in_memory:
            result = refinement.judge(exploration, result, limits)
        if instance.temporal and result.verdict == "holds":
            from spectrace.checker.engines.native.liveness import endless

            result = endless.judge(exploration, result)
        if instance.refines_fairly and result.verdict == "holds":
            from spectrace.checker.engines.native.liveness import abstract_fairness

            result = abstract_fairness.judge(exploration, result, limits)
        if deepest and result.trace is None and result.distinct_states and threads == 1:
            result.trace = exploration.trace(result.distinct_states - 1)
        if widening.is_narrow(result) and not reduce and not cluster and (levels := exploration.finished_levels()):
            earlier.append(levels)
        return result
    finally:
        exploration.close()


def _check_witness(instance: Instance, name: str) -> None:
    """Raises Mistake if there is no `reachable` property of this name."""
    from spectrace.checker.settings import nearest

    known = [p.name for p in instance.properties if p.kind == "reachable"]
    if name not in known:
        has = f"it has {', '.join(known)}" if known else "it has none"
        raise Mistake(f"{instance.model.name} has no `reachable {name}`", nearest(name, known) or has)


@dataclass(frozen=True)
class _Reporter:
    """Makes the report of a result when it is first read: the explanation may take a while."""

    instance: Instance
    deadlock: bool
    threads: int
    limits: Limits
    witnesses: tuple[str, ...]
    end: float | None
    cross: CrossCheck | None = None
    watched: Watched | None = None

    def __call__(self, result: Result) -> Answer:
        from spectrace.checker.report.answer import Report

        return Report(result=result, **{n: getattr(self, n) for n in self.__dataclass_fields__})


@dataclass(frozen=True)
class _LimitReporter:
    """The report of a check that a limit ended before there was an instance."""

    why: Late | Full

    def __call__(self, result: Result) -> Answer:
        from spectrace.checker.failures import failure

        return failure(self.why)
