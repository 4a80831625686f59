"""The library functions `check` and `explore`, which the command line calls too.

They validate their arguments, collect them in a `SearchOptions`, load the model in its language,
and pass it to search.py. Engines and reports are imported on demand, to keep start-up fast.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Literal, Unpack

from spectrace.core.base import arguments
from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded
from spectrace.core.base.errors import AuditError, UsageError
from spectrace.core.base.limits import Limits
from spectrace.core.base.phases import PhaseClock
from spectrace.core.base.spec_files import is_tla
from spectrace.core.checking.auditing.budget import parse_budget
from spectrace.core.checking.loading import LoadOptions, TlaKeywords, choose_loader
from spectrace.core.checking.options import SearchOptions, find_end, loading_within
from spectrace.core.system.cores import choose_threads

if TYPE_CHECKING:
    from spectrace.core.base.command_result import CommandResult
    from spectrace.core.checking.interface import ModelLoader
    from spectrace.core.engines.results import Progress, Result
    from spectrace.core.spec.typed.instance import Instance
    from spectrace.core.spec.typed.model import Model


@arguments.validate_arguments
def check(
    spec: str | Path | Model,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    symmetry: bool = True,
    reduce: bool | None = None,
    deadlock: bool = True,
    threads: int | None = 1,
    engine: Literal["native", "compiled", "python", "auto", "symbolic"] = "native",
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
    early_liveness: bool = True,
    progress: Callable[[Progress], None] | None = None,
    allow_writes: bool = False,
    on_print: Callable[[str], None] | None = None,
    depth_first: bool = False,
    strict: bool = False,
    rivals: Literal["off", "first"] = "first",
    **tla: Unpack[TlaKeywords],
) -> Result:
    """Explores every reachable state of an instance.

        result = spectrace.check("two_phase_commit", sizes={"RM": 4})
        assert result.verdict == "holds" and result.exhaustive

    - spec: A path (`.spec` or `.tla`), the name of a shipped protocol, or a model from `load`.
    - sizes: Overrides of sort sizes and parameters, or of the constants of a TLA+ module.
    - reduce: With None, only a long search of TLA+ is reduced, by a proved symmetry.
    - threads: None, as in the command, means all cores once the search is large.
    - witnesses: The `reachable` properties whose traces go into `result.witness_traces`.
    - every: Continue after the first violation; the others are in `result.others`.
    - disk: Where to continue when memory is full: a folder, or True for the cache.
    - audit: How long the reference interpreter tries to refute `holds`: seconds, "full" or False.
    - progress: Called now and then during the search.
    - on_print: Called with each line that a TLA+ module prints.
    - rivals: With "off", the counts are those of the plain search, however long it takes.

    The other keywords are like the flags of `spectrace check --help`, with times in seconds and
    memory in bytes.

    Raises what `bind` does, UnsupportedError if the engine cannot represent the instance, and
    AuditError if the reference interpreter refutes the verdict.
    """
    clock = PhaseClock()
    arguments.check_numbers(0, max_states=max_states, max_depth=max_depth, max_memory=max_memory)
    arguments.check_numbers(1, threads=threads)
    if depth_first:
        _validate_depth_first(spec, bool(save or resume))
        threads, swarm = 1, False
    if engine == "symbolic" and is_tla(spec):
        raise UsageError("--engine symbolic is only for .spec files")
    if profile and engine == "python":
        raise UsageError("--profile cannot be combined with --engine python")
    options = arguments.gather(
        SearchOptions,
        locals(),
        limits=Limits(max_states, max_depth, max_memory, time_limit),
        threads=threads or (1 if ray else choose_threads(max_memory)),
        all_cores=threads is None,
        reduce=bool(reduce),
        may_reduce=reduce is None,
        engine="native" if engine == "auto" else engine,
        tries_interpreter=engine == "auto",
        suggests_flags=not (ray or depth_first),
        witnesses=tuple(witnesses),
        watch=tuple(watch),
        audit=parse_budget(audit),
        strict=strict or arguments.is_strict_test(),
    )
    loading = LoadOptions(instance, sizes, faults, allow_writes, on_print, **tla)
    loader = choose_loader(spec, loading, witnesses=options.witnesses, crosscheck=crosscheck)
    return _load_and_check(loader, options, clock)


def _load_and_check(loader: ModelLoader, options: SearchOptions, clock: PhaseClock) -> Result:
    from spectrace.core.checking.search import check_model
    from spectrace.core.engines.results import Result, Verdict

    end = find_end(options.limits)
    options = _choose_start(options)
    try:
        with loading_within(options.limits, end):
            model = loader.load_for_search(options)
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        return Result(
            Verdict.UNKNOWN,
            exhaustive=False,
            stopped_by=limit.kind,
            engine="python" if options.engine == "python" else "native",
            reporter=partial(_report_limit, limit),
        )
    try:
        with clock.running():
            result = check_model(model, options, end)
    except AuditError as error:
        from spectrace.core.checking.auditing.disagreement import add_reproducer

        add_reproducer(error, ["check", *model.flags(), *options.flags()])
        raise
    result = result.weigh_gaps()
    result.note_phases(clock.read())
    result.total = sum(seconds["wall"] for seconds in result.phase_seconds.values())
    return result


def _choose_start(options: SearchOptions) -> SearchOptions:
    if options.save is None and options.resume is None:
        return options
    from spectrace.core.checking.saving import choose_start

    return choose_start(options)


def _validate_depth_first(spec: object, is_saved: bool) -> None:
    if not is_tla(spec):
        raise UsageError("--depth-first is only for TLA+ modules, which end in .tla")
    if is_saved:
        raise UsageError("--depth-first does not work with --save or --resume")


def _report_limit(limit: Exception, _: Result) -> CommandResult:
    """The report of a check that has hit a limit while loading."""
    from spectrace.core.report.failures import failure_from

    return failure_from(limit)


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
    strict: bool = False,
) -> Result:
    """Explores an instance that `bind` made, as `check` does.

        spectrace.explore(spectrace.bind("paxos"), spectrace.Limits(max_states=1000))

    deepest: without a counterexample, `trace` is a shortest path to one of the farthest states
    (with one thread).

    The other keywords are those of `check`.
    """
    from spectrace.core.checking.search import check_model

    arguments.check_numbers(1, threads=threads)
    options = arguments.gather(
        SearchOptions,
        locals(),
        limits=limits or Limits(),
        witnesses=tuple(witnesses),
        audit=parse_budget(audit),
    )
    options = _choose_start(options)
    model = choose_loader(instance, LoadOptions()).load_for_search(options)
    return check_model(model, options, find_end(options.limits)).weigh_gaps()
