"""`spectrace run`: runs a spec as a cluster, over TCP or simulated."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

from typer import Option

from spectrace.base.errors import UsageError
from spectrace.commands import options
from spectrace.language.settings import (
    parse_definitions,
    parse_duration,
    parse_memory,
)
from spectrace.loading.api import model_of
from spectrace.report.output import print_json, print_lines
from spectrace_impl.runtime.simulation.api import plan_cluster, run

if TYPE_CHECKING:
    pass


# ── on the command line ──


def command(
    spec: options.Spec,
    instance: options.Instance = None,
    define: options.Defines = None,
    nodes: Annotated[
        int | None,
        Option(
            "--nodes",
            metavar="N",
            help="How many of each kind of process (default: the instance's).",
            min=1,
        ),
    ] = None,
    simulate: Annotated[
        bool, Option("--simulate", help="One thread, simulated time, network and disks.")
    ] = False,
    seed: Annotated[
        int, Option("--seed", metavar="S", help="The same seed, the same run.", min=0)
    ] = 0,
    faults: Annotated[
        str,
        Option(
            "--faults",
            metavar="LIST",
            help="crash, leader, partition, loss, duplicate, torn, delay, drift; loss=0.1",
        ),
    ] = "",
    timers: Annotated[
        str,
        Option(
            "--timers",
            metavar="LIST",
            help="When nodes try an action: Timeout=150ms..300ms,Heartbeat=50ms (simulated).",
        ),
    ] = "",
    duration_: Annotated[
        str | None,
        Option(
            "--duration",
            metavar="TIME",
            help="How long: 30s, 2m (simulated: 60s; real: until Ctrl-C).",
        ),
    ] = None,
    record: Annotated[
        Path | None,
        Option(
            "--record",
            metavar="FILE",
            help="Write what happened, one JSON object a line; FILE.itf.json: states.",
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
            help="Of real nodes: each keeps a record of at most this size, the last part.",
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
        str, Option("--workload", metavar="NAME", help="What they do: store, lock.")
    ] = "store",
    bug: Annotated[
        str | None,
        Option(
            "--bug",
            metavar="NAME",
            help="Put a known mistake into the runtime, to see it found (simulated).",
        ),
    ] = None,
    json: options.Json = False,
) -> int:
    """Run a spec as a cluster: for real over TCP, or simulated.

    Exit code 0 says that nothing wrong was seen, which proves nothing; 12 violated, 14 not what the
    spec does, 75 spec fault.
    """
    from spectrace_impl.runtime.simulation.faults import parse_rates
    from spectrace_impl.runtime.timers import parse_timers

    sizes = parse_definitions(define or ())
    aside = str(record) == "-"
    if no_record and record:
        raise UsageError("--no-record and --record cannot both be")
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
        answer = run(
            spec,
            instance,
            sizes,
            nodes=nodes,
            seed=seed,
            faults=parse_rates(faults),
            timers=parse_timers(timers),
            duration=parse_duration(duration_ or "60s"),
            record=record,
            whole_state=whole_state,
            check=not no_check,
            clients=clients,
            workload=workload,
            bug=bug,
        )
        return options.print_result(answer, json, aside)
    if faults or timers:
        raise UsageError(f"{'--faults' if faults else '--timers'} needs --simulate")
    from spectrace_impl.runtime.cluster import launch

    def tell(line: str) -> None:
        if not json:
            print_lines([line], aside)

    plan = plan_cluster(model_of(spec), instance, nodes, sizes)
    seconds = parse_duration(duration_) if duration_ else None
    max_bytes = None if no_record else parse_memory(record_size)
    summary = launch(
        plan,
        spec,
        instance,
        tuple(define or ()),
        nodes,
        seconds,
        data,
        record,
        whole_state,
        tell,
        max_bytes,
    )
    if json:
        print_json(summary)
    else:
        lines = (
            [f"{name}: {n:,} steps" for name, n in summary["steps"].items()]
            if summary["verdict"] != "interrupted"
            else []
        )
        if summary["message"]:
            lines.append(
                summary["message"] + (f" ({summary['place']})" if summary["place"] else "")
            )
        print_lines(lines, aside)
    return int(summary["exit"])
