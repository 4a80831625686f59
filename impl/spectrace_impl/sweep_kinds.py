"""Makes `run --simulate` and `compare` available to `spectrace sweep`.

A sweep repeats a command over many settings, and gives a row of *figures* (measured values) for
each run. A `RunKind` tells it which settings a command takes, which figures it has, and how to
measure one run. The sweep's registry loads `RUN` and `COMPARE` by name, since `spectrace` must not
import this package.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from functools import partial
from typing import Any

from spectrace.core.interface.errors import Exit, UsageError, suggest_name
from spectrace.core.interface.runtime import enforce_limits, memory_limit, perf_counter
from spectrace.core.interface.spec import Model, NetworkKind, types
from spectrace.experiments.sweeps.costs import message_figures
from spectrace.experiments.sweeps.kind import (
    OMISSIONS,
    SAMPLES,
    STRAY_LEADER,
    TIME,
    UNANSWERED,
    Figure,
    Row,
    RunKind,
    SweepRun,
    choice_reader,
    format_value,
    integer_reader,
    read_expressions,
    read_name,
    read_text,
)
from spectrace.experiments.sweeps.measured import sizes_of
from spectrace.experiments.sweeps.options import derive_settings, parse_with
from spectrace_impl.compare.cluster import CONDITIONS, FAILOVERS, choose_nodes
from spectrace_impl.compare.families import measure_protocol
from spectrace_impl.compare.figures import FIGURES, SPEC
from spectrace_impl.compare.spec import measure_spec
from spectrace_impl.records.faults import BREAKS
from spectrace_impl.runtime.account import list_idle, list_unused_links, list_unused_timing
from spectrace_impl.runtime.network_file import parse_network, with_network
from spectrace_impl.runtime.protocol import UNBOUNDED, parse_time
from spectrace_impl.runtime.simulation.api import plan_cluster
from spectrace_impl.runtime.simulation.api import run as run_cluster
from spectrace_impl.runtime.simulation.bugs import simulator_class
from spectrace_impl.runtime.simulation.clients import WORKLOADS
from spectrace_impl.runtime.simulation.faults import parse_faults
from spectrace_impl.runtime.simulation.measurement import STATISTICS, summarize_times
from spectrace_impl.runtime.simulation.metrics import FINAL, LEVEL, RATE, TIME_TO, read_metrics
from spectrace_impl.runtime.simulation.result import result_of
from spectrace_impl.runtime.timers import parse_timers

EVENTS = {  # figure: (event that the simulation counts, label)
    "lost": ("lost", "messages lost"),
    "duplicated": ("duplicated", "messages duplicated"),
    "crashes": ("crash", "crashes"),
    "partitions": ("partition", "partitions"),
}
TIMES = {
    "latency": "time until a client is answered",
    "leaderless": "time without a leader after its crash",
}


def _read_faults(value: Any) -> str:
    """Validates a value of --faults."""
    parse_faults(read_text(value))
    return str(value)


def _check_timer_actions(model: Model, value: str) -> None:
    """Raises UsageError unless each timer in `value` names an action that is not a handler."""
    actions = [action.name for action in model.actions if not (action.receive or action.peer)]
    for name in parse_timers(value):
        if name not in actions:
            raise UsageError(
                f"{model.name} has no action `{name}`",
                suggest_name(name, actions) or f"it has {', '.join(actions)}",
            )


def _read_warm_up(value: Any) -> float:
    return parse_time(format_value(value))


def _read_bug(value: Any) -> str:
    simulator_class(read_name(value))
    return str(value)


def _measure_run(model: Model, run: SweepRun) -> Row:
    settings: Row = {"explore": 0} | RUN.make_keywords(run)
    started = perf_counter()
    end = None if run.time_limit is None else started + run.time_limit
    with enforce_limits(end, memory_limit(run.max_memory)):
        result = run_cluster(model, run.instance, run.sizes, **settings)
    sizes = sizes_of(result.plan.nodes.instance)
    measured = result.outcome.measured
    counts = measured.counts
    samples = {
        "latency": measured.latencies,
        UNANSWERED: measured.unanswered,
        "leaderless": measured.leaderless,
    }
    actions = result.plan.nodes.instance.actions
    handlers = {action.name: action.receive.message for action in actions if action.receive}
    starts = sum(counts[f"start {name}"] for name in result.plan.nodes.processes)
    lifted = {*result.plan.protocol.sizes, *(n for n, v in sizes.items() if v == UNBOUNDED)}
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
        "sizes": {n: v for n, v in sizes.items() if n in run.sizes or n not in lifted},
        "steps": measured.steps + counts[BREAKS] - starts,
        **message_figures("messages", received),
        **{f"final.{name}": value for name, value in result.outcome.final.items()},
        **{f"time_to.{name}": value for name, value in result.outcome.time_to.items()},
        **result.outcome.average_series(),
        "simulated_seconds": result.outcome.seconds,
        "run_seconds": perf_counter() - started,
        "length": result.count_steps() if result.exit else None,
        "requests": measured.requests,
        "answers": len(measured.latencies),
        UNANSWERED: len(measured.unanswered),
        "throughput": measured.throughput,
        "dropped": measured.dropped,
        **{name: counts[event] for name, (event, _) in EVENTS.items()},
        **({"disconnects": counts[BREAKS]} if result.plan.network == NetworkKind.TCP else {}),
        **measured.summarize_latency(),
        **summarize_times("leaderless", measured.leaderless),
        **({"ends_leaderless": int(measured.ends_leaderless)} if measured.leaderless else {}),
        **({STRAY_LEADER: 1} if measured.has_stray_leader else {}),
        SAMPLES: {
            **{name: [round(1e6 * x) for x in times] for name, times in samples.items()},
            **({TIME: result.outcome.sample_times} if result.outcome.series else {}),
            **result.outcome.series,
        },
    }


def _list_conditions(model: Model, run: SweepRun) -> list[str]:
    return [
        f"{key}.{name}"
        for key in ("final", "level")
        for name, terms in read_metrics(f"--{key}", model, run.settings.get(key, ())).items()
        if [e.type for e in terms] == [types.BOOL]
    ]


NETWORK = {"read": parse_with(parse_network)["read"]}
EXPRESSIONS = {"read": read_expressions, "convert": list, "names_figures": True}
RUN = RunKind(
    ("run", "--simulate", "--explore", "0"),
    derive_settings(
        "spectrace_impl.commands.run",
        faults={"read": _read_faults},
        timers={**parse_with(parse_timers), "fits": _check_timer_actions},
        workload={"read": choice_reader(*WORKLOADS)},
        bug={"read": _read_bug},
        network=NETWORK,
        warm_up={"read": _read_warm_up, "convert": float},
        record={"is_input": False, "is_output": True},
        final={**EXPRESSIONS, "fits": partial(read_metrics, FINAL)},
        time_to={**EXPRESSIONS, "fits": partial(read_metrics, TIME_TO)},
        level={**EXPRESSIONS, "fits": partial(read_metrics, LEVEL)},
        rate={**EXPRESSIONS, "fits": partial(read_metrics, RATE)},
    ),
    (
        Figure("steps", "steps"),
        Figure("messages", "messages received", by_message=True),
        Figure("final", "at the end", by_name=True),
        Figure("time_to", "time until it holds", "s", by_name=True),
        Figure("level", "level", by_name=True, is_series=True),
        Figure("rate", "per second", by_name=True, is_series=True),
        Figure("length", "steps until the violation"),
        Figure("simulated_seconds", "simulated time", "s"),
        Figure("run_seconds", "time of the simulation", "s"),
        Figure("requests", "requests of clients"),
        Figure("answers", "answers to clients"),
        Figure(UNANSWERED, "requests without an answer"),
        Figure("ends_leaderless", "1 if the run ends without a leader"),
        Figure("throughput", "answers per second"),
        Figure("dropped", "messages dropped unhandled"),
        *(Figure(name, label) for name, (_, label) in EVENTS.items()),
        Figure("disconnects", "broken connections"),
        *(
            Figure(f"{name}_{key}", f"{label} ({words})", "s", samples=name, statistic=compute)
            for name, label in TIMES.items()
            for key, (words, compute) in STATISTICS.items()
        ),
    ),
    _measure_run,
    has_limits=False,
    is_seeded=True,
    list_conditions=_list_conditions,
)

# ── compare ──


def _measure_comparison(model: Model, run: SweepRun) -> Row:
    """Measures one run under a condition; for the condition SPEC, the spec itself."""
    settings = {"nodes": None, "seed": 0, "condition": "normal", **COMPARE.make_keywords(run)}
    if settings["condition"] == SPEC:
        return {
            "verdict": "nothing_found",
            "exit": 0,
            "sizes": run.sizes,
            **measure_spec(model, run.instance),
        }
    nodes = settings["nodes"] or choose_nodes(model, run.sizes)
    plan = plan_cluster(model, run.instance, nodes, run.sizes)
    plan = with_network(plan, settings.get("network"), is_shared=True)
    if outages := plan.topology.outages:
        plan = replace(plan, topology=replace(plan.topology, outages=()))
    figures, cluster = measure_protocol(plan, settings["seed"], settings["condition"])
    cluster.outcome.omissions += list_idle([("crashes", outages, "`run --simulate`")])
    links = cluster.network.links
    cluster.outcome.omissions += list_unused_links(links, settings["condition"] in FAILOVERS)
    cluster.outcome.omissions += list_unused_timing(plan.topology, cluster.outcome.counts, ())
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
        "delay_seconds": cluster.unit,
        **figures,
        **({STRAY_LEADER: 1} if links.stray_leader else {}),
    }


COMPARE = RunKind(
    ("compare",),
    derive_settings(
        "spectrace_impl.commands.compare",
        # A run has one seed and one condition, and the sweep has the jobs.
        seed={"read": integer_reader(0), "convert": int},
        condition={"read": choice_reader(*CONDITIONS, SPEC), "convert": str},
        jobs={"flag": None},
        network=NETWORK,
    ),
    FIGURES,
    _measure_comparison,
    has_limits=False,
    is_seeded=True,
)
