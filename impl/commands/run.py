"""`spectrace run`: runs a spec as a cluster, over TCP or simulated."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from contextlib import nullcontext
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import msgspec
from typer import Option

from spectrace.checker import arguments
from spectrace.checker.checking.api import model_of
from spectrace.checker.checking.instances import locating_errors
from spectrace.checker.commands import options
from spectrace.checker.core.model import Model
from spectrace.checker.errors import BindError, UsageError
from spectrace.checker.files import open_replacement
from spectrace.checker.report.output import print_json, print_lines
from spectrace.checker.settings import (
    Size,
    parse_definitions,
    parse_duration,
    parse_memory,
    validate_instance_name,
    validate_sizes,
)

if TYPE_CHECKING:
    from spectrace.impl.runtime.plan import ClusterPlan
    from spectrace.impl.runtime.simulation.result import Run


def plan_cluster(
    model: Model, instance: str | None, nodes: int | None, sizes: Mapping[str, Size], clients: int = 0
) -> ClusterPlan:
    """The plan of a cluster.  clients: the number of clients, if they are processes of the spec.  Raises UsageError, BindError."""
    from spectrace.checker.engines.python.module import DomainTooLarge, NotLocal
    from spectrace.impl.runtime.plan import make_plan

    arguments.check_numbers(1, arguments.MAX_NODES, nodes=nodes)
    given = validate_sizes(model, sizes)
    try:
        with locating_errors(model, bool(given)):
            return make_plan(model, validate_instance_name(model, instance), nodes, given, clients)
    except (DomainTooLarge, NotLocal) as why:
        with locating_errors(model, False):
            raise BindError(str(why), why.node.span) from None


@arguments.validate_arguments
def run(
    spec: str | Path | Model,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    nodes: int | None = None,
    seed: int | None = 0,
    faults: Mapping[str, float | None] | Iterable[str] = (),
    timers: Mapping[str, float | tuple[float, float]] | None = None,
    duration: float = 60.0,
    record: str | Path | None = None,
    whole_state: bool = False,
    check: bool = True,
    clients: int = 0,
    workload: str = "store",
    bug: str | None = None,
) -> Run:
    """Runs a spec as a simulated cluster, with simulated time, network and disks.

        assert spectrace.run("raft", faults=["crash", "loss"], duration=10).verdict == "nothing_found"

    The same seed gives the same run.  nodes: the number of nodes of each kind of process.  faults: a list of some of "crash",
    "leader", "partition", "loss", "duplicate", "torn", "delay" and "drift", or a dict with their rates.  timers: after how many
    seconds nodes try an action: {"Timeout": (0.15, 0.3)}; other actions keep the times of the protocol.  duration: simulated
    seconds.  record: a file for the record of the run; with `whole_state` it has all variables after each step.  check: also
    check the properties of the spec.  clients: how many clients use the store that the protocol serves, with the `workload`
    "store" or "lock".  bug: a known mistake to put into the runtime.  Raises the same errors as `bind`."""
    from spectrace.impl.runtime.records.record import Recorder
    from spectrace.impl.runtime.records.states import StateCollector
    from spectrace.impl.runtime.simulation.bugs import simulator_class
    from spectrace.impl.runtime.simulation.clients import WORKLOADS
    from spectrace.impl.runtime.simulation.faults import make_fault_rates
    from spectrace.impl.runtime.simulation.result import result_of
    from spectrace.impl.runtime.simulation.shadow import Shadow
    from spectrace.impl.runtime.timers import with_timers

    arguments.check_numbers(0, seed=seed)
    arguments.check_numbers(0, arguments.MAX_CLIENTS, clients=clients)
    arguments.check_choices(WORKLOADS, workload=workload)
    seconds, injected, simulator = arguments.validate_seconds(duration=duration), make_fault_rates(faults), simulator_class(bug)
    assert seconds
    plan = with_timers(plan_cluster(model_of(spec), instance, nodes, sizes or {}, clients), timers or {})
    if plan.protocol.lossy_alone and not clients:
        plan = replace(plan, protocol=replace(plan.protocol, reliable=False))
    if plan.clients:
        clients = 0  # the clients are nodes of the cluster
    elif clients and not plan.protocol.service:
        what = f"--clients {clients}: {plan.nodes.instance.model.name} does not serve a key-value store"
        own = "a spec of your own does with `def decided() = …`: see `spectrace docs compare`"
        raise UsageError(what, plan.protocol.instead or own)
    path = None if record is None else Path(record)
    shadow = Shadow(plan) if check else None
    states = StateCollector(plan) if path and path.name.endswith(".json") else None
    if states and not check:
        raise UsageError("--record FILE.json writes the states of the whole spec, which --no-check does not compute")
    try:
        with open_replacement(path) if path else nullcontext() as file:
            recorder = Recorder(plan, file.write, whole_state) if file and not states else None
            cluster = simulator(plan, arguments.choose_seed(seed), injected, recorder, shadow, clients, WORKLOADS[workload])
            cluster.states = states
            outcome = cluster.run(seconds)
            if file and states:
                file.write(msgspec.json.encode(states.data()))
    except BrokenPipeError:
        raise
    except OSError as why:
        raise UsageError(f"cannot write {path}: {(why.strerror or str(why)).lower()}") from None
    return result_of(plan, outcome, shadow, bug, str(path) if path else None)


# ── on the command line ──


def command(
    spec: options.Spec,
    instance: options.Instance = None,
    define: options.Defines = None,
    nodes: Annotated[
        int | None, Option("--nodes", metavar="N", help="How many of each kind of process (default: the instance's).", min=1)
    ] = None,
    simulate: Annotated[bool, Option("--simulate", help="One thread, simulated time, network and disks.")] = False,
    seed: Annotated[int, Option("--seed", metavar="S", help="The same seed, the same run.", min=0)] = 0,
    faults: Annotated[
        str, Option("--faults", metavar="LIST", help="crash, leader, partition, loss, duplicate, torn, delay, drift; loss=0.1")
    ] = "",
    timers: Annotated[
        str, Option("--timers", metavar="LIST", help="When nodes try an action: Timeout=150ms..300ms,Heartbeat=50ms (simulated).")
    ] = "",
    duration_: Annotated[
        str | None, Option("--duration", metavar="TIME", help="How long: 30s, 2m (simulated: 60s; real: until Ctrl-C).")
    ] = None,
    record: Annotated[
        Path | None,
        Option("--record", metavar="FILE", help="Write what happened, one JSON object a line; FILE.itf.json: states."),
    ] = None,
    no_record: Annotated[bool, Option("--no-record", help="With --data: the nodes keep no records.")] = False,
    record_size: Annotated[
        str,
        Option("--record-size", metavar="SIZE", help="Of real nodes: each keeps a record of at most this size, the last part."),
    ] = "100M",
    whole_state: Annotated[bool, Option("--whole-state", help="Record every variable of a node after each step.")] = False,
    no_check: Annotated[bool, Option("--no-check", help="Do not check the spec's properties along the run.")] = False,
    data: Annotated[Path | None, Option("--data", metavar="DIR", help="Where real nodes keep their variables.")] = None,
    clients: Annotated[int, Option("--clients", metavar="N", help="N clients use the key-value store (simulated).", min=0)] = 0,
    workload: Annotated[str, Option("--workload", metavar="NAME", help="What they do: store, lock.")] = "store",
    bug: Annotated[
        str | None, Option("--bug", metavar="NAME", help="Put a known mistake into the runtime, to see it found (simulated).")
    ] = None,
    json: options.Json = False,
) -> int:
    """Run a spec as a cluster: for real over TCP, or simulated.

    Exit code 0 says that nothing wrong was seen, which proves nothing; 12 violated, 14 not what the spec does, 75 spec fault."""
    from spectrace.impl.runtime.simulation.faults import parse_rates
    from spectrace.impl.runtime.timers import parse_timers

    sizes, aside = parse_definitions(define or ()), str(record) == "-"
    if no_record and record:
        raise UsageError("--no-record and --record cannot both be")
    if json and aside:
        raise UsageError("--json and --record - both write to standard output", "give a file with --record")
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
    from spectrace.impl.runtime.cluster import launch

    def tell(line: str) -> None:
        if not json:
            print_lines([line], aside)

    plan, seconds = plan_cluster(model_of(spec), instance, nodes, sizes), parse_duration(duration_) if duration_ else None
    max_bytes = None if no_record else parse_memory(record_size)
    summary = launch(plan, spec, instance, tuple(define or ()), nodes, seconds, data, record, whole_state, tell, max_bytes)
    if json:
        print_json(summary)
    else:
        lines = [f"{name}: {n:,} steps" for name, n in summary["steps"].items()] if summary["verdict"] != "interrupted" else []
        if summary["message"]:
            lines.append(summary["message"] + (f" ({summary['place']})" if summary["place"] else ""))
        print_lines(lines, aside)
    return int(summary["exit"])
