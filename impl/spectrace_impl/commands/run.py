"""`spectrace run`: runs a spec as a cluster, over TCP or simulated."""

from __future__ import annotations

from dataclasses import asdict
from pathlib import Path
from typing import Annotated

from typer import Option

from spectrace.core.base.errors import UsageError
from spectrace.core.commands import options
from spectrace.core.models.loading.api import model_of
from spectrace.core.report.output import print_json, print_lines
from spectrace.core.spec.language.settings import parse_definitions, parse_duration, parse_memory
from spectrace_impl.runtime.simulation.api import plan_cluster, run


def command(
    spec: options.Spec,
    instance: options.Instance = None,
    define: options.Defines = None,
    nodes: Annotated[
        int | None,
        Option(
            "--nodes",
            metavar="N",
            help="Nodes per kind of process (default: the instance's).",
            min=1,
        ),
    ] = None,
    simulate: Annotated[
        bool, Option("--simulate", help="Simulate time, network and disks in one thread.")
    ] = False,
    seed: Annotated[
        int, Option("--seed", metavar="S", help="Random seed, to reproduce a run.", min=0)
    ] = 0,
    faults: Annotated[
        str,
        Option(
            "--faults",
            metavar="LIST",
            help=(
                "Faults to inject: crash, leader, partition, loss, duplicate, torn, delay, drift; "
                "set a rate as in loss=0.1."
            ),
        ),
    ] = "",
    timers: Annotated[
        str,
        Option(
            "--timers",
            metavar="LIST",
            help="Override timers: Timeout=150ms..300ms,Heartbeat=50ms (simulated).",
        ),
    ] = "",
    duration: Annotated[
        str | None,
        Option(
            "--duration",
            metavar="TIME",
            help="Length of the run: 30s, 2m (simulated: 60s; real: until Ctrl-C).",
        ),
    ] = None,
    record: Annotated[
        Path | None,
        Option(
            "--record",
            metavar="FILE",
            help="Record the run as NDJSON, or its states if FILE ends in .itf.json.",
        ),
    ] = None,
    no_record: Annotated[
        bool, Option("--no-record", help="With --data: the nodes keep no records.")
    ] = False,
    record_size: Annotated[
        str,
        Option(
            "--record-size",
            metavar="SIZE",
            help="Size limit of each real node's record; the oldest part is dropped.",
        ),
    ] = "100M",
    whole_state: Annotated[
        bool, Option("--whole-state", help="Record every variable of a node after each step.")
    ] = False,
    no_check: Annotated[
        bool, Option("--no-check", help="Do not check the spec's properties along the run.")
    ] = False,
    data: Annotated[
        Path | None, Option("--data", metavar="DIR", help="Where real nodes keep their variables.")
    ] = None,
    clients: Annotated[
        int,
        Option(
            "--clients", metavar="N", help="N clients use the key-value store (simulated).", min=0
        ),
    ] = 0,
    workload: Annotated[
        str, Option("--workload", metavar="NAME", help="Client workload: store or lock.")
    ] = "store",
    bug: Annotated[
        str | None,
        Option(
            "--bug",
            metavar="NAME",
            help="Inject a known bug into the runtime, to test its detection (simulated).",
        ),
    ] = None,
    strict: options.Strict = False,
    json: options.Json = False,
) -> int:
    """Run a spec as a cluster, over TCP or simulated.

    Exit codes: 0 no violation was found (which is not a proof), 12 violated, 14 the run diverged
    from the spec, 75 spec fault.
    """
    from spectrace_impl.runtime.simulation.faults import parse_rates
    from spectrace_impl.runtime.timers import parse_timers

    sizes = parse_definitions(define or ())
    aside = str(record) == "-"
    if no_record and record:
        raise UsageError("--no-record and --record cannot both be given")
    if json and aside:
        raise UsageError(
            "--json and --record - both write to standard output", "give a file with --record"
        )
    if clients and not simulate:
        raise UsageError("--clients needs --simulate")
    if bug and not simulate:
        raise UsageError("--bug needs --simulate")
    if simulate:
        if data:
            raise UsageError("--data is for real nodes", "leave out --simulate, or --data")
        result = run(
            spec,
            instance,
            sizes,
            nodes=nodes,
            seed=seed,
            faults=parse_rates(faults),
            timers=parse_timers(timers),
            duration=parse_duration(duration or "60s"),
            record=record,
            whole_state=whole_state,
            check=not no_check,
            clients=clients,
            workload=workload,
            strict=strict,
            bug=bug,
        )
        return options.print_result(result, json, aside)
    if faults or timers:
        raise UsageError(f"{'--faults' if faults else '--timers'} needs --simulate")
    from spectrace_impl.runtime.cluster import ClusterOptions, run_cluster

    plan = plan_cluster(model_of(spec), instance, nodes, sizes)
    cluster_options = ClusterOptions(
        spec=spec,
        instance=instance,
        define=tuple(define or ()),
        nodes=nodes,
        seconds=parse_duration(duration) if duration else None,
        data=data,
        record=record,
        whole_state=whole_state,
        max_record_bytes=None if no_record else parse_memory(record_size),
    )
    if json:
        summary = run_cluster(plan, cluster_options)
        print_json(asdict(summary))
    else:
        summary = run_cluster(plan, cluster_options, lambda line: print_lines([line], aside))
        print_lines(summary.lines(), aside)
    return int(summary.exit)
