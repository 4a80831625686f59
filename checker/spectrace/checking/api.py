"""The library functions `check`, `explore` and `graph`, which the command line calls too.

`check` binds an instance, searches it (search.py), checks its scenarios, and attaches a reporter to
the result. Engines and reports are imported on demand, to keep start-up fast.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Literal

from spectrace.base import arguments
from spectrace.base.cores import choose_threads
from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
    seconds_left,
)
from spectrace.base.errors import AuditError, UsageError
from spectrace.base.fast_dataclass import dataclass
from spectrace.base.limits import Limits
from spectrace.checking.auditing.budget import parse_budget
from spectrace.checking.options import SearchOptions
from spectrace.models.loading.api import bind_within, model_of
from spectrace.models.loading.tla_options import find_tla_options

if TYPE_CHECKING:
    from spectrace.base.command_result import CommandResult
    from spectrace.checking.spec.state_space import StateGraphWithEdges
    from spectrace.engines.results import Progress, Result
    from spectrace.report.crosscheck import CrossCheck
    from spectrace.report.watch import WatchedExpressions
    from spectrace.spec.typed.instance import Instance
    from spectrace.spec.typed.model import Model


@arguments.validate_arguments
def check(
    spec: str | Path | Model,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    symmetry: bool = True,
    reduce: bool = False,
    deadlock: bool = True,
    threads: int | None = 1,
    engine: Literal["native", "compiled", "python"] = "native",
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
    audit: bool | float | str = True,
    profile: bool = False,
    swarm: bool = True,
    seed: int = 0,
    progress: Callable[[Progress], None] | None = None,
    config: str | Path | None = None,
    library: str | Path | Sequence[str | Path] = (),
    allow_writes: bool = False,
    on_print: Callable[[str], None] | None = None,
) -> Result:
    """Explores every reachable state of an instance.

        result = spectrace.check("two_phase_commit", sizes={"RM": 4})
        assert result.verdict == "holds" and result.exhaustive

    - spec: A path (`.spec` or `.tla`), the name of a shipped protocol, or a model from `load`.
    - instance: The name of an instance; by default the first.
    - sizes: Overrides of sort sizes and parameters, or of the constants of a TLA+ module.
    - symmetry: Use symmetry reduction.
    - reduce: Merge states with equal futures. The counts then differ from TLC's.
    - deadlock: Report deadlocks.
    - threads: The number of threads. None, as in the command: all cores once the search is large.
    - engine: "python" is the slow reference interpreter. "native" is machine code, except for TLA+
      models that take less time to explore than to compile; "compiled" makes no such exception.
    - max_states: A limit. At any limit the verdict is "unknown".
    - max_depth: A limit on the number of steps.
    - max_memory: A limit in bytes.
    - time_limit: A limit in seconds.
    - witnesses: The `reachable` properties whose traces go into `result.witness_traces`.
    - crosscheck: Compare a sample of the states with the solver's encoding.
    - faults: Faults in addition to those of the instance, such as "crash(P) <= 1, loss".
    - every: Continue after the first violation; the others are in `result.others`.
    - watch: Expressions whose values the report shows along traces.
    - save: A folder for the finished levels.
    - resume: Such a folder, to continue its search.
    - disk: Where to continue when memory is full: a folder, or True for the cache.
    - ray: The address of a Ray cluster, or "local" for several processes on this machine.
    - audit: How long the reference interpreter tries to refute `holds`: seconds, "full" or False.
    - profile: Measure which actions and properties take the time, and which variables make the
      states, for `result.profile`.
    - swarm: Give a share of a long search's time to the walks of `simulate(swarm=True)`. If the
      search does not get as far, their counterexample is the result, and `result.swarm` says so.
    - seed: Of these walks.
    - progress: Called now and then during the search.
    - config: For TLA+, the configuration; by default the `.cfg` with the name of the module.
    - library: For TLA+, folders with further modules.
    - allow_writes: Let a TLA+ module write files.
    - on_print: Called with each line that a TLA+ module prints.

    Raises what `bind` does, UnsupportedError if the engine cannot represent the instance, and
    AuditError if the reference interpreter refutes the verdict.
    """
    options = SearchOptions(
        symmetry=symmetry,
        reduce=reduce,
        deadlock=deadlock,
        threads=(1 if ray else choose_threads(max_memory)) if threads is None else threads,
        all_cores=threads is None,
        engine=engine,
        witnesses=tuple(witnesses),
        save=save,
        resume=resume,
        disk=disk,
        ray=ray,
        audit=parse_budget(audit),
        profile=profile,
        swarm=swarm,
        seed=seed,
        progress=progress,
    )
    tla = find_tla_options(
        spec,
        instance,
        sizes,
        config=config,
        library=library,
        allow_writes=allow_writes,
        on_print=on_print,
        faults=faults,
        reduce=reduce,
        witnesses=options.witnesses,
        crosscheck=crosscheck,
        profile=profile,
        ray=ray,
    )
    from spectrace.engines.results import Result, Verdict

    started = time.perf_counter()
    arguments.check_numbers(0, max_states=max_states, max_depth=max_depth, max_memory=max_memory)
    limits = Limits(max_states, max_depth, max_memory, time_limit)
    if engine == "compiled" and not tla:
        options = replace(options, engine="native")
    try:
        if tla:
            from spectrace.checking.tla.api import check_module

            arguments.check_numbers(1, arguments.MAX_THREADS, threads=options.threads)
            return check_module(tla, replace(options, limits=limits), every, watch)
        released = None if resume is None else _find_released_spec(spec, resume)
        bound, remaining = bind_within(released or spec, instance, sizes, limits, faults)
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        return Result(
            Verdict.UNKNOWN,
            exhaustive=False,
            stopped_by=limit.kind,
            engine="python" if engine == "python" else "native",
            reporter=_LimitReporter(limit),
        )
    watched = None
    if watch:  # parsed before the search, so that errors show early
        from spectrace.report.watch import parse_watched

        watched = parse_watched(bound, watch)
    options = replace(options, limits=remaining)
    end = None if remaining.time_limit is None else time.perf_counter() + remaining.time_limit
    try:
        result = _explore(bound, options)
        assert isinstance(result.reporter, _Reporter)
        reporter = replace(result.reporter, limits=limits, watched=watched)
        result.reporter = reporter
        if every:
            result.others = tuple(_find_further_violations(result, reporter, options, end))
    except AuditError as error:
        from spectrace.checking.auditing.disagreement import add_reproducer
        from spectrace.checking.spec.audit_reference import instance_flags

        flags = [*options.flags(), "--all"] if every else options.flags()
        add_reproducer(error, ["check", *instance_flags(bound, sizes, faults), *flags])
        raise
    bound = reporter.instance  # the search may have widened it
    if crosscheck:
        from spectrace.checking.spec.crosscheck import crosscheck as compare

        result.reporter = replace(reporter, cross=compare(bound))
    if sizes:
        result.warnings += _warn_about_removed_sizes(bound.model, sizes)
    if released:
        result.warnings += [
            f"{resume} was saved with an earlier release's text of {released.name}, "
            "so the result is for that text"
        ]
    result.total = time.perf_counter() - started
    return result


def _find_released_spec(spec: str | Path | Model, folder: str | Path) -> Model | None:
    from spectrace.checking.saving import find_saved_model
    from spectrace.spec.typed.instance import Instance

    return None if isinstance(spec, Instance) else find_saved_model(model_of(spec), folder)


def _warn_about_removed_sizes(model: Model, names: Iterable[str]) -> list[str]:
    from spectrace.spec.typed.removed_params import removed_sizes

    return [
        f"{model.name} has no `{name}` any more: capacities grow as needed"
        for name in names
        if name in removed_sizes(model)
    ]


def _find_further_violations(
    first: Result, reporter: _Reporter, options: SearchOptions, end: float | None
) -> Iterator[Result]:
    """Explores again without the properties known to be false, until nothing is found."""
    from spectrace.checking.background_walks import was_interrupted

    instance = reporter.instance
    reporter = replace(reporter, witnesses=())
    disk = options.disk is not False  # the given folder may be in use by the first search
    options = replace(options, witnesses=(), save=None, resume=None, disk=disk, profile=False)
    result = first
    while result.verdict in ("violated", "deadlock") and not was_interrupted(result):
        if result.verdict == "deadlock":
            options = replace(options, deadlock=False)
        else:
            instance = instance.without(str(result.property))
        if end is not None:
            seconds = max(0.001, end - time.perf_counter())
            options = replace(options, limits=replace(options.limits, time_limit=seconds))
        result = _explore(instance, options)
        if result.verdict != "holds":
            reporter = replace(reporter, instance=instance, deadlock=options.deadlock)
            yield result.with_(reporter=reporter)


@arguments.validate_arguments
def graph(
    spec: str | Path | Model | Instance,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    every: bool = False,
) -> StateGraphWithEdges:
    """The state graph of a small instance, which a notebook shows. It has `nodes` and `edges`.

        page = spectrace.graph("die_hard").html()

    every: each state is a node; by default, those of a large graph that look alike to the
    properties are merged. Raises what `bind` does, and UsageError if there are too many states to
    draw.
    """
    from spectrace.checking.spec.state_space import StateGraphWithEdges

    return StateGraphWithEdges(bind_within(spec, instance, sizes, Limits())[0], every)


@arguments.validate_arguments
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
    audit: bool | float | str = True,
    progress: Callable[[Progress], None] | None = None,
) -> Result:
    """Explores an instance that `bind` made, as `check` does.

        spectrace.explore(spectrace.bind("paxos"), spectrace.Limits(max_states=1000))

    deepest: without a counterexample, `trace` is a shortest path to one of the farthest states
    (with one thread).
    """
    options = SearchOptions(
        limits or Limits(),
        symmetry=symmetry,
        reduce=reduce,
        deadlock=deadlock,
        threads=threads,
        engine=engine,
        witnesses=tuple(witnesses),
        deepest=deepest,
        save=save,
        resume=resume,
        disk=disk,
        ray=ray,
        audit=parse_budget(audit),
        progress=progress,
    )
    return _explore(instance, options)


def _explore(instance: Instance, options: SearchOptions) -> Result:
    """Searches, checks the scenarios, and prepares the report."""
    from spectrace.checking.spec.hidden_ghosts import search_and_confirm
    from spectrace.engines.order import nothing_failed
    from spectrace.engines.results import Verdict
    from spectrace.report.names import TraceNamer

    limits = options.limits
    end = None if limits.time_limit is None else time.perf_counter() + limits.time_limit
    arguments.check_numbers(1, threads=options.threads)
    for name in options.witnesses:
        _check_witness(instance, name)
    instance, result = search_and_confirm(instance, options, end)
    threads = result.threads if instance.view or options.all_cores else options.threads
    reporter = _Reporter(instance, options.deadlock, threads, limits, options.witnesses, end)
    if instance.scenarios and nothing_failed(result):
        from spectrace.models.spec_scenarios import check_scenarios

        try:
            with enforce_limits(end, memory_limit(limits.max_memory)):
                if end is not None:
                    limits = replace(limits, time_limit=seconds_left(end))
                result = check_scenarios(instance, result, limits)
        except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
            result = result.with_(verdict=Verdict.UNKNOWN, stopped_by=limit.kind)
    namer = TraceNamer(instance)
    witnessed = {name: namer.trace(t) for name, t in result.witness_traces.items()}
    audit = None if result.stopped_by else result.audit  # it says nothing about a failed scenario
    return result.with_(
        trace=namer.trace(result.trace), witness_traces=witnessed, reporter=reporter, audit=audit
    )


def _check_witness(instance: Instance, name: str) -> None:
    """Raises UsageError if there is no `reachable` property of this name."""
    from spectrace.base.arguments import suggest_name

    names = [p.name for p in instance.properties if p.kind == "reachable"]
    if name not in names:
        hint = suggest_name(name, names) or f"it has {', '.join(names) or 'none'}"
        raise UsageError(f"{instance.model.name} has no `reachable {name}`", hint)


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
    watched: WatchedExpressions | None = None

    def __call__(self, result: Result) -> CommandResult:
        from spectrace.report.spec import SpecReport

        settings = {name: getattr(self, name) for name in self.__dataclass_fields__}
        return SpecReport(result=result, **settings)


@dataclass(frozen=True)
class _LimitReporter:
    """Makes the report of a check that hit a limit while binding the instance."""

    limit: TimeLimitExceeded | MemoryLimitExceeded

    def __call__(self, result: Result) -> CommandResult:
        from spectrace.report.failures import failure_from

        return failure_from(self.limit)
