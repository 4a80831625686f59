"""Makes `run --simulate` and `compare` available to `spectrace sweep`.

A sweep repeats a command over many settings, and gives a row of *figures* (measured values) for
each run. A `RunKind` tells it which settings a command takes, which figures it has, and how to
measure one run. The sweep's registry loads `RUN` and `COMPARE` by name, since `spectrace` must not
import this package.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from statistics import fmean, median, quantiles
from typing import Any

from spectrace.core.interface.errors import Exit, UsageError, suggest_name
from spectrace.core.interface.runtime import enforce_limits, memory_limit, perf_counter
from spectrace.core.interface.spec import Model
from spectrace.experiments.sweeps.costs import message_figures
from spectrace.experiments.sweeps.kind import (
    OMISSIONS,
    Figure,
    Row,
    RunKind,
    SweepRun,
    SweepSetting,
    choice_reader,
    integer_reader,
    read_bool,
    read_name,
    read_seconds,
    read_text,
)
from spectrace.experiments.sweeps.measured import sizes_of
from spectrace_impl.compare.cluster import CONDITIONS
from spectrace_impl.compare.families import measure_protocol
from spectrace_impl.compare.figures import FIGURES, SPEC
from spectrace_impl.compare.spec import measure_spec
from spectrace_impl.runtime.simulation.api import plan_cluster
from spectrace_impl.runtime.simulation.api import run as run_cluster
from spectrace_impl.runtime.simulation.bugs import simulator_class
from spectrace_impl.runtime.simulation.clients import WORKLOADS
from spectrace_impl.runtime.simulation.faults import parse_faults, parse_rates
from spectrace_impl.runtime.simulation.result import result_of
from spectrace_impl.runtime.timers import parse_timers

EVENTS = {  # figure: (event that the simulation counts, label)
    "requests": ("invoke", "requests of clients"),
    "answers": ("return", "answers to clients"),
    "lost": ("lost", "messages lost"),
    "duplicated": ("duplicated", "messages duplicated"),
    "crashes": ("crash", "crashes"),
    "partitions": ("partition", "partitions"),
}
TIMES = {
    "latency": "time until a client is answered",
    "leaderless": "time without a leader after its crash",
}
STATISTICS = {
    "median": " (median)",
    "mean": " (mean)",
    "99": " (99th percentile)",
    "most": " (longest)",
}


def _read_faults(value: Any) -> str:
    """Validates a value of --faults."""
    parse_faults(read_text(value))
    return str(value)


def _read_timers(value: Any) -> str:
    """Validates a value of --timers."""
    parse_timers(read_text(value))
    return str(value)


def _check_timer_actions(model: Model, value: str) -> None:
    """Raises UsageError unless each timer in `value` names an action that is not a handler."""
    actions = [action.name for action in model.actions if not action.receive]
    for name in parse_timers(value):
        if name not in actions:
            raise UsageError(
                f"{model.name} has no action `{name}`",
                suggest_name(name, actions) or f"it has {', '.join(actions)}",
            )


def _read_bug(value: Any) -> str:
    simulator_class(read_name(value))
    return str(value)


def _measure_run(model: Model, run: SweepRun) -> Row:
    settings = {
        **run.settings,
        "faults": parse_rates(run.settings.get("faults", "")),
        "timers": parse_timers(run.settings.get("timers", "")),
    }
    started = perf_counter()
    end = None if run.time_limit is None else started + run.time_limit
    with enforce_limits(end, memory_limit(run.max_memory)):
        result = run_cluster(model, run.instance, run.sizes, explore=0, **settings)
    sizes = sizes_of(result.plan.nodes.instance)
    counts = result.outcome.counts
    actions = result.plan.nodes.instance.actions
    handlers = {action.name: action.receive.message for action in actions if action.receive}
    received = Counter[str]()
    for handler, message in handlers.items():
        received[message] += counts[handler]
    return {
        "verdict": result.verdict,
        "property": result.property,
        "message": result.message,
        "exit": int(result.exit),
        OMISSIONS: result.not_checked_data(),
        # Omit the sizes that the protocol makes unbounded
        "sizes": {
            n: v for n, v in sizes.items() if n in run.sizes or n not in result.plan.protocol.sizes
        },
        "steps": result.outcome.steps,
        **message_figures("messages", received),
        "simulated_seconds": result.outcome.seconds,
        "run_seconds": perf_counter() - started,
        "length": result.outcome.steps if result.exit else None,
        **{name: counts[event] for name, (event, _) in EVENTS.items()},
        **_summarize_times("latency", result.outcome.latencies),
        **_summarize_times("leaderless", result.outcome.leaderless),
    }


def _summarize_times(name: str, times: Sequence[float]) -> Row:
    """Simulated seconds: median, mean, 99th percentile and maximum."""
    if not times:
        return {}
    percentile_99 = quantiles(times, n=100, method="inclusive")[-1] if len(times) > 1 else times[0]
    return {
        f"{name}_median": median(times),
        f"{name}_mean": fmean(times),
        f"{name}_99": percentile_99,
        f"{name}_most": max(times),
    }


RUN = RunKind(
    ("run", "--simulate", "--explore", "0"),
    {
        "nodes": SweepSetting("--nodes", integer_reader(1)),
        "seed": SweepSetting("--seed", integer_reader(0)),
        "faults": SweepSetting("--faults", _read_faults),
        "timers": SweepSetting("--timers", _read_timers, fits=_check_timer_actions),
        "duration": SweepSetting("--duration", read_seconds),
        "clients": SweepSetting("--clients", integer_reader(0)),
        "workload": SweepSetting("--workload", choice_reader(*WORKLOADS)),
        "bug": SweepSetting("--bug", _read_bug),
        "check": SweepSetting("--no-check", read_bool, False),
    },
    (
        Figure("steps", "steps"),
        Figure("messages", "messages received", by_message=True),
        Figure("length", "steps until the violation"),
        Figure("simulated_seconds", "simulated time", "s"),
        Figure("run_seconds", "time of the simulation", "s"),
        *(Figure(name, label) for name, (_, label) in EVENTS.items()),
        *(
            Figure(f"{name}_{statistic}", f"{label}{suffix}", "s")
            for name, label in TIMES.items()
            for statistic, suffix in STATISTICS.items()
        ),
    ),
    _measure_run,
    has_limits=False,
)

# ── compare ──


def _measure_comparison(model: Model, run: SweepRun) -> Row:
    """Measures one run under a condition; for the condition SPEC, the spec itself."""
    settings = {"nodes": None, "seed": 0, "condition": "normal", **run.settings}
    if settings["condition"] == SPEC:
        return {
            "verdict": "nothing_found",
            "exit": 0,
            "sizes": run.sizes,
            **measure_spec(model, run.instance),
        }
    plan = plan_cluster(model, run.instance, settings["nodes"], run.sizes)
    figures, cluster = measure_protocol(plan, settings["seed"], settings["condition"])
    result = result_of(plan, cluster.outcome, None, None, None)
    # These are the only figures if no client was ever answered, not even during the warm-up.
    silent = set(figures) == {"family", "answers"} and result.verdict == "nothing_found"
    return {
        "verdict": "unknown" if silent else result.verdict,
        "property": result.property,
        "message": "no client got a reply" if silent else result.message,
        "exit": int(Exit.UNKNOWN if silent else result.exit),
        OMISSIONS: result.not_checked_data(),
        "sizes": run.sizes,
        **figures,
    }


COMPARE = RunKind(
    ("compare",),
    {
        "nodes": SweepSetting("--nodes", integer_reader(1)),
        "seed": SweepSetting("--seed", integer_reader(0)),
        "condition": SweepSetting("--condition", choice_reader(*CONDITIONS, SPEC)),
    },
    FIGURES,
    _measure_comparison,
    has_limits=False,
)
