"""`spectrace run`: runs a spec as a cluster, over TCP or simulated."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.core.interface.commands import (
    SHARED,
    Flag,
    Printer,
    derive_flags,
    parse_definitions,
    parse_duration,
    parse_memory,
    print_json,
    print_lines,
    reword,
)
from spectrace.core.interface.errors import Exit, UsageError
from spectrace.core.interface.loading import model_of
from spectrace.core.interface.reports import (
    DeclaredIn,
    JudgedResult,
    NotChecked,
    mark_intended,
)
from spectrace_impl.runtime.detector import check_used, takes_detector
from spectrace_impl.runtime.protocol import parse_time
from spectrace_impl.runtime.simulation.api import plan_cluster, run

if TYPE_CHECKING:
    from spectrace_impl.runtime.cluster import ClusterOptions, ClusterSummary
    from spectrace_impl.runtime.plan import ClusterPlan

RECORD_SIZE = "100M"
MEASURING = (
    "network",
    "final",
    "time_to",
    "level",
    "rate",
    "sample_every",
    "stop_early",
    "warm_up",
)
ONLY_SIMULATED = ("clients", "bug", "faults", "timers", "explore", "replay", *MEASURING)
FLAGS: list[Flag | str] = [
    reword("spec", "A path, `-`, or the name of a shipped protocol."),
    SHARED["sizes"]._replace(parse=None),
    reword("verbose", "Also print the method, and all that was not checked."),
    "Common options",
    Flag("--simulate", "Simulate time, network and disks in one thread."),
    Flag("--nodes N", "Nodes per kind of process (default: the instance's).", least=1),
    Flag(
        "--duration TIME",
        "Length of the run: 30s, 2m (simulated: 60s; real: until Ctrl-C).",
        parse=parse_duration,
    ),
    "Simulation",
    Flag(
        "--faults LIST",
        "Faults to inject: crash, leader, partition, disconnect, loss, duplicate, torn, delay, "
        "drift; set a rate as in loss=0.1, or add to the instance as in crash(P) <= 1. "
        "Except on a set network, a lost message is repeated "
        "unless the instance has `fault loss`.",
        default="",
    ),
    SHARED["seed"],
    Flag("--clients N", "N clients make requests.", least=0),
    Flag(
        "--workload NAME",
        "What clients do: `store` reads and writes keys, `lock` takes a lock.",
    ),
    Flag(
        "--timers LIST",
        "Override timers: Timeout=150ms..300ms,Arrive=~5ms,Fail=never.",
        default="",
    ),
    Flag("--network FILE", "Sites, links, costs and crashes, as a TOML file or its text."),
    Flag(
        "--explore N",
        "Before the timed run, look for bugs in random runs, for N rounds of about 10 ms "
        "(default: 5 for each second of the duration, at most 300).",
        least=0,
    ),
    Flag(
        "--replay TRACE",
        "Replay this ITF counterexample, also on a fixed spec, and search on from its end.",
        kind=Path,
    ),
    Flag("--bug NAME", "Inject a known bug into the runtime, to test its detection."),
    "Measurement in a simulation",
    Flag("--final NAME=EXPR", "Report this number at the end.", kind=list[str]),
    Flag("--time-to NAME=EXPR", "Report when this first holds.", kind=list[str]),
    Flag("--level NAME=EXPR", "Sample this number over time.", kind=list[str]),
    Flag("--rate NAME=EXPR", "Sample its growth per second.", kind=list[str]),
    Flag(
        "--sample-every TIME",
        "Time between samples (default: 50 in all).",
        parse=parse_duration,
    ),
    Flag("--stop-early", "End the run once each --time-to has held."),
    Flag("--warm-up TIME", "Measure only after this time.", parse=parse_time),
    "Records and checks",
    Flag(
        "--record FILE",
        "Record the run as NDJSON, or its states if FILE ends in .itf.json.",
        kind=Path,
    ),
    Flag("--whole-state", "Record every variable of a node after each step."),
    Flag("--no-check", "Do not check the spec's properties."),
    reword(
        "not_checked",
        "Accept this `not checked` entry. With 'crash P', --faults also spares "
        "a process P for which the instance has no `fault crash`.",
    ),
    Flag("--no-record", "Real nodes keep no records, so the run is not checked.", "keeps_records"),
    Flag(
        "--record-size SIZE",
        "Size limit of each real node's record; the oldest part is dropped.",
    ),
    "Real cluster",
    Flag("--data DIR", "Where real nodes keep their variables.", kind=Path),
    Flag(
        "--addresses LIST",
        "Write the folder for several machines, and start nothing: NAME=HOST:PORT,…",
    ),
    Flag("--node NAMES", "Start only these nodes of the cluster in --data."),
    Flag("--max-data SIZE", "Refuse writes beyond this much data per node (new clusters: 200M)."),
    Flag(
        "--replace NAMES",
        "Replace these damaged nodes by empty ones, if that is known to be safe.",
    ),
    Flag("--force", "With --replace: do so even if acknowledged writes may be lost."),
    Flag("--detector FILE", "Allow SPEC.run.toml to use this failure detector.", kind=list[Path]),
]


@derive_flags(run, FLAGS)
@takes_detector
def command(
    printer: Printer,
    simulate: bool,
    sizes: list[str] | None,
    keeps_records: bool,
    record_size: str = RECORD_SIZE,
    data: Path | None = None,
    addresses: str | None = None,
    node: str | None = None,
    max_data: str | None = None,
    replace: str | None = None,
    force: bool = False,
    **keywords: Any,
) -> int:
    """Run a spec as a cluster, over TCP or simulated.

    Faults, clients, timers, networks, exploration, replays and measurements need --simulate.
    A real cluster runs until Ctrl-C or --duration, and is then checked from its records.

    Exit codes: 0 no violation was found (which is not a proof), 1 usage, 2 error in the spec,
    10 assumption fails, 11 deadlock, 12 violated, 13 liveness violated, 14 the run diverged from
    the spec or a step of --replay is not possible, 20 a possible hang, a failure at larger sizes,
    or there is a gap, 75 evaluation error, 130 a simulation was interrupted.
    """
    from spectrace_impl.runtime.account import list_idle
    from spectrace_impl.runtime.timers import parse_timers

    definitions = parse_definitions(sizes or ())
    record = keywords.get("record")
    aside = str(record) == "-"
    if record and not keeps_records:
        raise UsageError("--no-record and --record cannot both be given")
    if printer.json and aside:
        raise UsageError(
            "--json and --record - both write to standard output", "give a file with --record"
        )
    if simulate:
        real = {"--data": data, "--addresses": addresses, "--node": node, "--max-data": max_data}
        for flag, given in (real | {"--replace": replace, "--force": force or None}).items():
            if given is not None:
                raise UsageError(f"{flag} is for real nodes", f"leave out --simulate, or {flag}")
        keywords["timers"] = parse_timers(keywords["timers"])
        result = run(**keywords, sizes=definitions)
        # A flag that has no effect in this kind of run is listed as not checked.
        idle = list_idle([("--record-size", record_size != RECORD_SIZE, "real nodes")])
        result.omissions += mark_intended(idle, keywords.get("not_checked", ()), DeclaredIn.FLAG)
        return printer.print(result, aside)
    for name in ONLY_SIMULATED:
        if keywords.get(name):
            raise UsageError(f"--{name.replace('_', '-')} needs --simulate")
    from spectrace_impl.runtime.cluster import ClusterOptions, run_cluster

    options = ClusterOptions(
        spec=keywords["spec"],
        instance=keywords.get("instance"),
        define=tuple(sizes or ()),
        nodes=keywords.get("nodes"),
        seconds=keywords.get("duration"),
        data=data,
        record=record,
        whole_state=keywords["whole_state"],
        max_record_bytes=parse_memory(record_size) if keeps_records else None,
        only=() if node is None else tuple(name.strip() for name in node.split(",")),
        addresses={} if addresses is None else _parse_addresses(addresses),
        max_data=None if max_data is None else parse_memory(max_data),
        replace=() if replace is None else tuple(name.strip() for name in replace.split(",")),
        force=force,
        check=keywords["check"],
    )
    if options.only or options.addresses:
        options = options.inherit_sizes()
        definitions = parse_definitions(options.define)
    plan = plan_cluster(model_of(options.spec), options.instance, options.nodes, definitions)
    check_used(keywords.get("detector") or (), [plan.protocol])
    if options.addresses:
        return _write_addresses(printer, plan, options)
    if printer.json:
        summary = run_cluster(plan, options)
    else:
        summary = run_cluster(plan, options, lambda line: print_lines([line], aside))
    defaults = {"seed": 0, "workload": "store"}
    idle = list_idle((f"--{n}", keywords.get(n, x) != x, "--simulate") for n, x in defaults.items())
    idle += list_idle((key, True, "--simulate") for key in plan.protocol.network_keys)
    entries = [] if summary.exit else summary.check.not_checked + idle
    # A user who runs only some nodes, or switches the check off, has not asked for a verdict.
    is_whole = options.max_record_bytes and not options.only
    is_checked = options.check and (is_whole or keywords["strict"])
    declared = keywords.get("not_checked", ()) if is_checked else [x.title for x in entries]
    entries = mark_intended(entries, declared, DeclaredIn.FLAG)
    judged = _ClusterResult(summary, entries)
    judged.strict = keywords["strict"]
    if printer.json:
        print_json(judged.data())
    else:
        print_lines(judged.verbose() if printer.verbose else judged.lines(), aside)
    return int(judged.exit)


class _ClusterResult(JudgedResult):
    """The summary of a real run, with what the check of its records has left out."""

    def __init__(self, summary: ClusterSummary, entries: list[NotChecked]) -> None:
        self.provisional = summary.verdict
        self._summary = summary
        self._entries = entries

    @property
    def verdict_exit(self) -> int:
        return self._summary.exit

    @property
    def not_checked(self) -> list[NotChecked]:
        return self._entries

    def lines(self) -> list[str]:
        return [*self._summary.lines(), *self.format_not_checked()]

    def verbose(self) -> list[str]:
        return [*self._summary.lines(), *self.format_not_checked(verbose=True)]

    def data(self) -> dict[str, Any]:
        judged = {"verdict": self.verdict, "exit": int(self.exit)}
        return {**self._summary.to_json(), **judged, "not_checked": self.not_checked_data()}


def _parse_addresses(text: str) -> dict[str, str]:
    addresses = {}
    for item in text.split(","):
        name, equals, address = (part.strip() for part in item.partition("="))
        if not equals or name in addresses:
            raise UsageError(f"--addresses {item}: it takes NAME=HOST:PORT, once for each node")
        addresses[name] = address
    return addresses


def _write_addresses(printer: Printer, plan: ClusterPlan, options: ClusterOptions) -> int:
    from spectrace_impl.runtime.cluster import write_folder

    if options.seconds is not None or options.record or options.replace or options.force:
        raise UsageError(
            "--addresses starts nothing, so it takes no --duration, --record or --replace"
        )
    assert options.data
    lines: list[str] = []
    config = write_folder(plan, options.data, options, lines.append)
    addresses = config.list_addresses()
    if printer.json:
        print_json({"data": str(options.data), "addresses": addresses, "exit": 0})
    else:
        lines += [f"{name} will listen at {address}" for name, address in addresses.items()]
        print_lines([*lines, f"copy {options.data} to each machine, and run it with --node NAME"])
    return Exit.OK
