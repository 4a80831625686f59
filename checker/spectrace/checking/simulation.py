"""`spectrace simulate`: random walks through an instance."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Literal

from spectrace.base import arguments
from spectrace.base.cores import count_cores
from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.base.errors import UnsupportedError, UsageError
from spectrace.checking.simulation_result import Simulation as Simulation
from spectrace.checking.simulation_result import Walks
from spectrace.checking.walk_options import (
    INITIAL_SAMPLE,
    PLAIN_DEPTH,
    PLAIN_TRACES,
    SWARM_DEPTH,
    WalkOptions,
)
from spectrace.checking.weights import validate_weights
from spectrace.engines.results import Limits, Result, Trace, Verdict
from spectrace.models.loading.api import bind_within
from spectrace.models.loading.tla_options import find_tla_options
from spectrace.report.names import TraceNamer
from spectrace.report.spec import SpecReport
from spectrace.sizing.exploring import reporting_unsupported
from spectrace.sizing.widening import explore_with_widening, has_overflowed
from spectrace.spec.semantics.interpreter import State
from spectrace.spec.typed.instance import Instance
from spectrace.spec.typed.model import Model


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
    config: str | Path | None = None,
    library: str | Path | Sequence[str | Path] = (),
    allow_writes: bool = False,
    on_print: Callable[[str], None] | None = None,
) -> Simulation:
    """Walks through an instance at random: `traces` walks of at most `depth` steps.

        walks = spectrace.simulate("two_phase_commit", traces=5, seed=1)
        assert walks.verdict == "nothing_found" and len(walks.traces) == 5

    The same seed gives the same walks. Each step first chooses an action among those that can
    change the state, then one of its steps.

    - traces: By default 100; a swarm has no limit.
    - depth: By default 50, or 10,000 for a swarm.
    - max_memory: A limit in bytes.
    - time_limit: A limit in seconds. Both may be given in `limits` instead.
    - faults: As for `check`.
    - weights: The relative probabilities of actions, by name; the default is 1. For example,
      {"Timeout": 0.1} makes time-outs rare.
    - engine: "python" is the slow reference interpreter. "native" falls back to it for instances
      that machine code cannot represent.
    - swarm: Let the walks vary their weights, leave out actions, and restart from states with new
      coverage, which `result.swarm` describes. Without `traces` and a time limit, they end after
      30 s, or when they find no new states.
    - threads: For a swarm; by default all cores. The result does not depend on it.
    - config, library, allow_writes, on_print: For TLA+, as for `check`.

    Raises what `bind` does, and TimeLimitExceeded or MemoryLimitExceeded if a limit is hit before
    the first step.
    """
    tla = find_tla_options(
        spec,
        instance,
        sizes,
        config=config,
        library=library,
        allow_writes=allow_writes,
        on_print=on_print,
        faults=faults,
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
        threads=_choose_threads(threads, swarm),
        engine=engine,
        until_saturated=swarm and traces is None and limits.time_limit is None,
    )
    if swarm and engine == "python":
        raise UsageError("a swarm needs the native engine")
    if tla:
        from spectrace.checking.tla.walks import simulate_module

        return simulate_module(tla, options)
    bound, remaining = bind_within(spec, instance, sizes, limits, faults)
    validate_weights(bound.model.name, {action.name for action in bound.actions}, options.weights)
    options = replace(options, limits=remaining)
    bound, last_batch = _run_swarm(bound, options) if swarm else _run_plain_walks(bound, options)
    namer = TraceNamer(bound)
    result = last_batch.result.with_(trace=namer.trace(last_batch.result.trace), exhaustive=False)
    could_not_start = options.traces != 0 and not swarm and not last_batch.traces
    if could_not_start and result.verdict is Verdict.UNKNOWN and not result.stopped_by:
        result.message = "there is no initial state to begin a walk in"
    walks = Walks(len(last_batch.traces), lambda n: namer.trace(last_batch.traces[n]))
    simulation = partial(
        Simulation, options.seed, traces=walks, report=SpecReport(bound, result, deadlock)
    )
    return simulation(result.with_(reporter=simulation))


def _choose_threads(threads: int | None, swarm: bool) -> int:
    if threads is None:
        return min(count_cores(), arguments.MAX_THREADS) if swarm else 1
    arguments.check_numbers(1, arguments.MAX_THREADS, threads=threads)
    if threads > 1 and not swarm:
        raise UsageError("--threads is only for --swarm", "plain walks use one thread")
    return threads


@dataclass
class WalkBatch:
    """The result and the traces of a batch of walks."""

    result: Result
    traces: Sequence[Trace]


def _run_swarm(instance: Instance, options: WalkOptions) -> tuple[Instance, WalkBatch]:
    """Its only trace is the counterexample, or else a long one among the walks."""
    from spectrace.checking.spec.swarm import InstanceSwarm
    from spectrace.engines.native.swarm.crew import Pace

    swarm = InstanceSwarm(instance, options, Pace(options.threads, options.find_end()))
    result = options.forgive_time_limit(swarm.run())
    if result.trace is not None:
        return swarm.instance, WalkBatch(result, [result.trace])
    samples = Walks(int(swarm.hunt.deepest is not None), lambda _: swarm.build_sample())
    return swarm.instance, WalkBatch(result, samples)


def _run_plain_walks(instance: Instance, options: WalkOptions) -> tuple[Instance, WalkBatch]:
    """The instance with the capacities that were needed, and the walks through it."""
    batches: list[WalkBatch] = []

    def walk(instance: Instance, remaining: Limits, _: bool) -> Result:
        batches.append(_walk_batch(instance, replace(options, limits=remaining)))
        return batches[-1].result

    instance, _ = explore_with_widening(instance, options.limits, walk)
    return instance, batches[-1]


def _walk_batch(instance: Instance, options: WalkOptions) -> WalkBatch:
    """Walks with the given engine, or in Python if the native one cannot represent the instance."""
    from spectrace.checking.spec.reference_walks import ReferenceWalker, run_walks

    assert options.traces is not None
    seed = options.seed
    deadlock = options.deadlock
    end = options.find_end()
    if options.engine == "native":
        from spectrace.engines.native.random_walks import NativeWalker

        def sample_initial() -> list[State]:
            return ReferenceWalker(instance, seed, deadlock).some_initial(INITIAL_SAMPLE)

        with suppress(UnsupportedError), reporting_unsupported():
            native = NativeWalker(
                instance, seed, options.depth, deadlock, options.weights, sample_initial
            )
            result, walked = native.explore(options.traces, options.limits)
            if result.trace and not native.is_shortest and not has_overflowed(result):
                from spectrace.checking.spec.swarm import minimise

                result = minimise(native, result, end)
            return WalkBatch(result, Walks(walked, native.walk))
    result = Result(Verdict.UNKNOWN, engine="python")
    walk_traces: list[Trace] = []
    try:
        with enforce_limits(end, memory_limit(options.limits.max_memory)):
            walker = ReferenceWalker(instance, seed, deadlock, options.weights)
            walk_traces = run_walks(walker, options.traces, options.depth, result)
    except KeyboardInterrupt:
        result.stopped_by = "interrupt"
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        result.stopped_by = limit.kind
    return WalkBatch(result, walk_traces)
