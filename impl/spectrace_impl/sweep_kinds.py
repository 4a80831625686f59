"""Simulated cluster runs in a sweep: the settings of `run --simulate` and `compare`, and the
figures of a run.
"""

from __future__ import annotations

import time
from collections.abc import Sequence
from statistics import fmean, median, quantiles
from typing import Any

from spectrace.base.arguments import suggest_name
from spectrace.base.deadline import enforce_limits, memory_limit
from spectrace.base.errors import UsageError
from spectrace.base.exits import Exit
from spectrace.core.typed.model import Model
from spectrace.tools.sweeps.costs import message_figures
from spectrace.tools.sweeps.kind import (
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
from spectrace.tools.sweeps.measured import sizes_of
from spectrace_impl.compare.cluster import CONDITIONS
from spectrace_impl.compare.families import measure_protocol
from spectrace_impl.compare.figures import FIGURES, SPEC
from spectrace_impl.compare.spec import measure
from spectrace_impl.runtime.plan import ClusterPlan
from spectrace_impl.runtime.simulation.api import plan_cluster
from spectrace_impl.runtime.simulation.api import run as run_cluster
from spectrace_impl.runtime.simulation.bugs import simulator_class
from spectrace_impl.runtime.simulation.clients import WORKLOADS
from spectrace_impl.runtime.simulation.faults import make_fault_rates, parse_rates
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
PARTS = {"median": " (median)", "mean": " (mean)", "99": " (99th percentile)", "most": " (longest)"}


def _faults(value: Any) -> str:
    """Validates a value of --faults."""
    make_fault_rates(parse_rates(read_name(value) if value != "" else ""))
    return str(value)


def _timers(value: Any) -> str:
    """Validates a value of --timers."""
    parse_timers(read_text(value))
    return str(value)


def _fit_timers(model: Model, value: str) -> None:
    """Raises UsageError if a timer in `value` names a handler, or an action that the spec does not
    have.
    """
    actions = [a.name for a in model.actions if not a.receive]
    for name in parse_timers(value):
        if name not in actions:
            raise UsageError(
                f"{model.name} has no action `{name}`",
                suggest_name(name, actions) or f"it has {', '.join(actions)}",
            )


def _bug(value: Any) -> str:
    simulator_class(read_name(value))
    return str(value)


def _measure(model: Model, run: SweepRun) -> Row:
    settings = {
        "duration": 60.0,
        **run.settings,
        "faults": parse_rates(run.settings.get("faults", "")),
    }
    settings["timers"] = parse_timers(run.settings.get("timers", ""))
    started = time.perf_counter()
    end = None if run.time_limit is None else started + run.time_limit
    with enforce_limits(end, memory_limit(run.max_memory)):
        a = run_cluster(model, run.instance, run.sizes, **settings)
    sizes = sizes_of(a.plan.nodes.instance)
    counts = a.outcome.counts
    received = dict[str, int]()
    for name, message in {
        x.name: x.receive.message for x in a.plan.nodes.instance.actions if x.receive
    }.items():
        received[message] = received.get(message, 0) + counts[name]
    return {
        "verdict": a.verdict,
        "property": a.property,
        "message": a.message,
        "exit": int(a.exit),
        # Omit the sizes that the protocol makes unbounded
        "sizes": {
            n: v for n, v in sizes.items() if n in run.sizes or n not in a.plan.protocol.sizes
        },
        "steps": a.outcome.steps,
        **message_figures("messages", received),
        "simulated_seconds": a.outcome.seconds,
        "run_seconds": time.perf_counter() - started,
        "length": a.outcome.steps if a.exit else None,
        **{name: counts[event] for name, (event, _) in EVENTS.items()},
        **_times("latency", a.outcome.latencies),
        **_times("leaderless", a.outcome.leaderless),
    }


def _times(name: str, found: Sequence[float]) -> Row:
    """Simulated seconds: median, mean, 99th percentile and maximum."""
    if not found:
        return {}
    percentile_99 = quantiles(found, n=100, method="inclusive")[-1] if len(found) > 1 else found[0]
    return {
        f"{name}_median": median(found),
        f"{name}_mean": fmean(found),
        f"{name}_99": percentile_99,
        f"{name}_most": max(found),
    }


RUN = RunKind(
    ("run", "--simulate"),
    {
        "nodes": SweepSetting("--nodes", integer_reader(1)),
        "seed": SweepSetting("--seed", integer_reader(0)),
        "faults": SweepSetting("--faults", _faults),
        "timers": SweepSetting("--timers", _timers, fits=_fit_timers),
        "duration": SweepSetting("--duration", read_seconds),
        "clients": SweepSetting("--clients", integer_reader(0)),
        "workload": SweepSetting("--workload", choice_reader(*WORKLOADS)),
        "bug": SweepSetting("--bug", _bug),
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
            Figure(f"{name}_{part}", f"{label}{of}", "s")
            for name, label in TIMES.items()
            for part, of in PARTS.items()
        ),
    ),
    _measure,
    has_limits=False,
)

# compare


# cache: compiling a plan takes a quarter of a run's time
PLANS: dict[tuple[str, ...], ClusterPlan] = {}
MAX_PLANS = 16


def _planned(model: Model, run: SweepRun, nodes: int | None) -> ClusterPlan:
    key = run.source or model.source.text, str(run.instance), str(nodes), repr(run.sizes)
    if key not in PLANS:
        if len(PLANS) >= MAX_PLANS:
            PLANS.clear()
        PLANS[key] = plan_cluster(model, run.instance, nodes, run.sizes)
    return PLANS[key]


def _compare(model: Model, run: SweepRun) -> Row:
    """Measures one run under a condition; for the condition SPEC, the spec itself."""
    settings = {"nodes": None, "seed": 0, "condition": "normal", **run.settings}
    if settings["condition"] == SPEC:
        return {
            "verdict": "nothing_found",
            "exit": 0,
            "sizes": run.sizes,
            **measure(model, run.instance),
        }
    plan = _planned(model, run, settings["nodes"])
    figures, cluster = measure_protocol(plan, settings["seed"], settings["condition"])
    outcome = cluster.outcome
    result = result_of(plan, outcome, None, None, None)
    # No answer at all, not even during warm-up
    silent = set(figures) == {"family", "answers"} and result.verdict == "nothing_found"
    return {
        "verdict": "unknown" if silent else result.verdict,
        "property": result.property,
        "message": "nobody got an answer" if silent else result.message,
        "exit": int(Exit.UNKNOWN if silent else result.exit),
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
    _compare,
    has_limits=False,
)

__all__ = ["COMPARE", "RUN"]
