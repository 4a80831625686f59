"""`spectrace simulate`: random walks through an instance."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Literal, Unpack

from spectrace.core.base import arguments
from spectrace.core.base.errors import UsageError
from spectrace.core.base.exits import StopCause
from spectrace.core.checking.interface import CheckedModel, Conclusion, make_report
from spectrace.core.checking.loading import LoadOptions, TlaKeywords, choose_loader
from spectrace.core.checking.options import SearchOptions, find_end, loading_within
from spectrace.core.checking.simulation_result import Simulation as Simulation
from spectrace.core.checking.walk_options import (
    PLAIN_DEPTH,
    PLAIN_TRACES,
    SWARM_DEPTH,
    SWARM_SECONDS,
    WalkOptions,
    validate_weights,
)
from spectrace.core.engines.results import Limits
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.cores import count_cores

if TYPE_CHECKING:
    from spectrace.core.spec.typed.instance import Instance
    from spectrace.core.spec.typed.model import Model


@arguments.validate_arguments
def simulate(
    spec: str | Path | Model | Instance,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    traces: int | None = None,
    depth: int | None = None,
    seed: int | None = None,
    deadlock: bool = True,
    max_memory: int | None = None,
    time_limit: float | None = None,
    limits: Limits | None = None,
    faults: str | Sequence[str] = "",
    weights: Mapping[str, float] | None = None,
    engine: Literal["native", "python"] = "native",
    swarm: bool = False,
    threads: int | None = None,
    allow_writes: bool = False,
    on_print: Callable[[str], None] | None = None,
    strict: bool = False,
    **tla: Unpack[TlaKeywords],
) -> Simulation:
    """Walks through an instance at random: `traces` walks of at most `depth` steps.

        walks = spectrace.simulate("two_phase_commit", traces=5, seed=1)
        assert walks.verdict == "nothing_found" and len(walks.traces) == 5

    The same seed gives the same walks. Each step first chooses an action among those that can
    change the state, then one of its steps.

    - limits: May hold `max_memory` and `time_limit` instead.
    - weights: The relative probabilities of actions, by name; the default is 1. For example,
      {"Timeout": 0.1} makes time-outs rare.
    - engine: "python" is the slow reference interpreter. "native" falls back to it for instances
      that machine code cannot represent.
    - swarm: Let the walks vary their weights, leave out actions, and restart from states with new
      coverage, which `result.swarm` describes.
    - threads: For a swarm and for TLA+; by default all cores. The result does not depend on it.
    - on_print: As for `check`.

    The other keywords are like the flags of `spectrace simulate --help`, with times in seconds and
    memory in bytes.

    Raises what `bind` does, and TimeLimitExceeded or MemoryLimitExceeded if a limit is hit before
    the first step.
    """
    loader = choose_loader(
        spec, LoadOptions(instance, sizes, faults, allow_writes, on_print, **tla)
    )
    arguments.check_numbers(0, traces=traces, depth=depth, max_memory=max_memory)
    limits = limits or Limits()
    if max_memory is not None:
        limits = replace(limits, max_memory=max_memory)
    if time_limit is not None:
        limits = replace(limits, time_limit=time_limit)
    default_depth = SWARM_DEPTH if swarm else PLAIN_DEPTH
    options = WalkOptions(
        arguments.choose_seed(seed),
        traces=PLAIN_TRACES if traces is None and not swarm else traces,
        depth=default_depth if depth is None else depth,
        deadlock=deadlock,
        limits=limits,
        weights=weights or {},
        swarm=swarm,
        threads=_choose_threads(threads, swarm or loader.has_parallel_walks),
        until_saturated=swarm and traces is None and limits.time_limit is None,
        may_compile=engine == "native",
    )
    if swarm and engine == "python":
        raise UsageError("a swarm needs the native engine")
    end = find_end(limits)
    with loading_within(limits, end):
        model = loader.load_for_walks(options)
    validate_weights(model.name, model.actions, options.weights)
    if options.until_saturated:
        end = perf_counter() + SWARM_SECONDS
    return walk_model(model, options, end)


def walk_model[C: Conclusion](
    model: CheckedModel[C], options: WalkOptions, end: float | None
) -> Simulation:
    """Takes the walks, in machine code if possible, and returns their result with its report."""
    walked = model.walk_natively(options, end) if options.may_compile else None
    conclusion, traces = walked or model.walk_with_reference(options, end)
    result = model.report(conclusion, SearchOptions(options.limits, deadlock=options.deadlock))
    result.exhaustive = False
    if options.traces is None and result.stopped_by == StopCause.TIME and result.transitions:
        result.stopped_by = None  # without a number of walks, the time limit is their planned end
    if result.swarm and result.trace is not None:
        traces = [result.trace]
    report = make_report(result)
    report.walked = True
    simulation = partial(Simulation, options.seed, traces=traces, report=report)
    return simulation(result.with_(reporter=simulation))


def _choose_threads(threads: int | None, is_parallel: bool) -> int:
    if threads is None:
        return min(count_cores(), arguments.MAX_THREADS) if is_parallel else 1
    arguments.check_numbers(1, arguments.MAX_THREADS, threads=threads)
    if threads > 1 and not is_parallel:
        raise UsageError("--threads is only for --swarm and for TLA+", "other walks use one thread")
    return threads
