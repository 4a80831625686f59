"""`spectrace simulate`: random walks through an instance."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Literal

from spectrace.base import arguments
from spectrace.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.base.errors import UnsupportedError
from spectrace.checking.simulation_result import Simulation as Simulation
from spectrace.checking.simulation_result import Walks
from spectrace.checking.weights import validate_weights
from spectrace.core.semantics.interpreter import State
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Model
from spectrace.engines.results import Limits, Result, Trace, Verdict
from spectrace.loading.api import bind_within
from spectrace.loading.tla_options import find_tla_options
from spectrace.report.check import CheckReport
from spectrace.report.names import TraceNamer
from spectrace.sizing.exploring import reporting_unsupported
from spectrace.sizing.widening import explore_with_widening

INITIAL_SAMPLE = 1_000  # random initial states, where there are too many to list


@arguments.validate_arguments
def simulate(
    spec: str | Path | Model | Instance,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    traces: int = 100,
    depth: int = 50,
    seed: int | None = None,
    deadlock: bool = True,
    max_memory: int | None = None,
    time_limit: float | None = None,
    limits: Limits | None = None,
    faults: str | Sequence[str] = "",
    weights: Mapping[str, float] | None = None,
    engine: Literal["native", "python"] = "native",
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

    - max_memory: A limit in bytes.
    - time_limit: A limit in seconds. Both may be given in `limits` instead.
    - faults: As for `check`.
    - weights: The relative probabilities of actions, by name; the default is 1. For example,
      {"Timeout": 0.1} makes time-outs rare.
    - engine: "python" is the slow reference interpreter. "native" falls back to it for instances
      that machine code cannot represent. TLA+ is always simulated by the reference evaluator.
    - config, library, allow_writes, on_print: For TLA+, as for `check`.

    Raises what `bind` does, and TimeLimitExceeded or MemoryLimitExceeded if a limit is hit before
    the first step.
    """
    tla = find_tla_options(locals())
    arguments.check_numbers(0, traces=traces, depth=depth, max_memory=max_memory)
    limits = limits or Limits()
    if max_memory is not None:
        limits = replace(limits, max_memory=max_memory)
    if time_limit is not None:
        limits = replace(limits, time_limit=time_limit)
    seed = arguments.choose_seed(seed)
    if tla:
        from spectrace.checking.tla.walks import WalkOptions, simulate_module

        walking = WalkOptions(traces, depth, seed, deadlock, limits, weights or {})
        return simulate_module(tla, walking)
    bound, remaining = bind_within(spec, instance, sizes, limits, faults)
    actions = {action.name for action in bound.actions}
    action_weights = validate_weights(bound.model.name, actions, weights or {})
    batches: list[WalkBatch] = []

    def walk(instance: Instance, remaining: Limits, _: bool) -> Result:
        batches.append(
            _walk_batch(instance, traces, depth, seed, deadlock, remaining, action_weights, engine)
        )
        return batches[-1].result

    bound, _ = explore_with_widening(bound, remaining, walk)
    last_batch = batches[-1]
    namer = TraceNamer(bound)
    result = last_batch.result.with_(trace=namer.trace(last_batch.result.trace), exhaustive=False)
    could_not_start = traces > 0 and not last_batch.traces
    if could_not_start and result.verdict is Verdict.UNKNOWN and not result.stopped_by:
        result.message = "there is no initial state to begin a walk in"
    walks = Walks(len(last_batch.traces), lambda n: namer.trace(last_batch.traces[n]))
    simulation = partial(
        Simulation, seed, traces=walks, report=CheckReport(bound, result, deadlock)
    )
    return simulation(result.with_(reporter=simulation))


@dataclass
class WalkBatch:
    """The result and the traces of a batch of walks."""

    result: Result
    traces: Sequence[Trace]


def _walk_batch(
    instance: Instance,
    number: int,
    depth: int,
    seed: int,
    deadlock: bool,
    limits: Limits,
    weights: dict[str, float],
    engine: str,
) -> WalkBatch:
    """Walks with the given engine, or in Python if the native one cannot represent the instance."""
    from spectrace.engines.python.walk import ReferenceWalker, run_walks

    if engine == "native":
        from spectrace.engines.native.random_walks import NativeWalker

        def sample_initial() -> list[State]:
            return ReferenceWalker(instance, seed, deadlock).some_initial(INITIAL_SAMPLE)

        with suppress(UnsupportedError), reporting_unsupported():
            native = NativeWalker(instance, seed, depth, deadlock, weights, sample_initial)
            result, walked = native.explore(number, limits)
            return WalkBatch(result, Walks(walked, native.walk))
    result = Result(Verdict.UNKNOWN, engine="python")
    walk_traces: list[Trace] = []
    end = None if limits.time_limit is None else time.perf_counter() + limits.time_limit
    try:
        with enforce_limits(end, memory_limit(limits.max_memory)):
            walker = ReferenceWalker(instance, seed, deadlock, weights)
            walk_traces = run_walks(walker, number, depth, result)
    except KeyboardInterrupt:
        result.stopped_by = "interrupt"
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        result.stopped_by = limit.kind
    return WalkBatch(result, walk_traces)
