"""`spectrace.run`: runs a spec as a simulated cluster, as `spectrace run --simulate` does.

It checks the arguments and assembles the parts: the plan (the compiled spec, its settings and its
nodes), the `Simulator`, a `Shadow` that takes every step in the whole spec to check its properties,
and a `Recorder` for the log. The result also lists what the run has not exercised.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping, Sequence
from contextlib import nullcontext
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.core.interface.commands import Size, validate_instance_name, validate_sizes
from spectrace.core.interface.errors import BindError, UsageError, arguments
from spectrace.core.interface.files import open_replacement, spec_files
from spectrace.core.interface.loading import locating_errors, model_of
from spectrace.core.interface.spec import Model
from spectrace_impl.local_instance import size_name_of
from spectrace_impl.runtime.detector import check_used, takes_detector
from spectrace_impl.runtime.plan import MAX_NODES

if TYPE_CHECKING:
    from spectrace_impl.runtime.plan import ClusterPlan
    from spectrace_impl.runtime.simulation.result import Run

DEFAULT_SECONDS = 60.0
ROUNDS_PER_SECOND = 5  # of the exploration, up to the default duration
MAX_CLIENTS = 100_000
OWN_STORE_HINT = (
    "declare requests in NAME.run.toml, or add `def decided() = …`: see `spectrace docs run`"
)


def plan_cluster(
    model: Model,
    instance: str | None,
    nodes: int | None,
    sizes: Mapping[str, Size],
    clients: int = 0,
) -> ClusterPlan:
    """Compiles a spec and its settings for a cluster of this size. Raises UsageError, BindError.

    clients: the number of clients, if they are processes of the spec.
    """
    from spectrace.core.interface.spec import DomainTooLarge, NotLocal
    from spectrace_impl.runtime.plan import make_plan

    arguments.check_numbers(1, MAX_NODES, nodes=nodes)
    given = validate_sizes(model, sizes)
    try:
        with locating_errors(model, bool(given)):
            return make_plan(model, validate_instance_name(model, instance), nodes, given, clients)
    except (DomainTooLarge, NotLocal) as why:
        with locating_errors(model, False):
            raise BindError(str(why), why.node.span) from None


@arguments.validate_arguments
@takes_detector
def run(
    spec: str | Path | Model,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    nodes: int | None = None,
    seed: int | None = 0,
    faults: str | Mapping[str, float | None] | Iterable[str] = (),
    timers: Mapping[str, float | tuple[float, float] | str] | None = None,
    network: str | Path | None = None,
    final: Mapping[str, str] | Sequence[str] = (),
    time_to: Mapping[str, str] | Sequence[str] = (),
    stop_early: bool = False,
    duration: float | None = None,
    warm_up: float | None = None,
    explore: int | None = None,
    replay: str | Path | None = None,
    record: str | Path | None = None,
    whole_state: bool = False,
    check: bool = True,
    clients: int = 0,
    workload: str = "store",
    bug: str | None = None,
    detector: Sequence[str | Path] | str | Path = (),
    not_checked: Sequence[str] = (),
    strict: bool = False,
) -> Run:
    """Runs a spec as a simulated cluster, with simulated time, network and disks.

        result = spectrace.run("raft", faults=["crash", "loss"], duration=10)
        assert result.verdict == "nothing_found"

    faults: a list of some of "crash", "leader", "partition", "loss", "duplicate", "torn", "delay"
        and "drift", or a dict with their rates.
    timers: after how many seconds nodes try an action, as in {"Timeout": (0.15, 0.3)}, or a text of
        the settings, such as "never". Other actions keep the times of the protocol.
    final: expressions by name, whose values at the end are in `result.outcome.final`.
    time_to: conditions by name. `result.outcome.time_to` has the seconds until each held, or None.
    duration: simulated seconds; by default 60, or as long as the instance has steps.
    check: also check the properties of the spec.
    not_checked: the entries of the result's `not_checked` that are intended.

    The other keywords are like the flags of `spectrace run --help`.

    Raises the same errors as `bind`.
    """
    from spectrace.core.interface.diagrams import read_itf
    from spectrace_impl.records.faults import read_budgets
    from spectrace_impl.runtime.account import (
        find_spared,
        list_biased_draws,
        list_idle,
        list_missing_faults,
        list_unexplored_timing,
        list_unused_handlers,
        list_unused_links,
        list_unused_timing,
    )
    from spectrace_impl.runtime.liveness import Obligations
    from spectrace_impl.runtime.network_file import with_network
    from spectrace_impl.runtime.records.record import Recorder
    from spectrace_impl.runtime.simulation.bugs import needs_store, simulator_class
    from spectrace_impl.runtime.simulation.clients import WORKLOADS
    from spectrace_impl.runtime.simulation.faults import make_fault_rates
    from spectrace_impl.runtime.simulation.metrics import Metrics
    from spectrace_impl.runtime.simulation.player import KeptRecord, Player
    from spectrace_impl.runtime.simulation.progress import check_progress
    from spectrace_impl.runtime.simulation.result import find_departure, result_of
    from spectrace_impl.runtime.simulation.shadow import Shadow
    from spectrace_impl.runtime.timers import with_timers

    arguments.check_numbers(0, seed=seed, explore=explore)
    arguments.check_numbers(0, MAX_CLIENTS, clients=clients)
    arguments.check_choices(WORKLOADS, workload=workload)
    seconds = arguments.validate_seconds(duration=duration) or DEFAULT_SECONDS
    warm_up = arguments.validate_seconds(warm_up=warm_up) or 0.0
    if warm_up >= seconds:
        raise UsageError("--warm-up leaves nothing to measure", "the duration includes it")
    if stop_early and not time_to:
        raise UsageError("--stop-early needs a condition", "state it with --time-to")
    injected = make_fault_rates(faults)
    simulator = simulator_class(bug)
    model = model_of(spec)
    itf = None
    if replay is not None:
        from spectrace_impl.runtime.simulation.traces import choose_sizes

        itf = read_itf(spec_files.load_bytes(Path(replay)), str(replay))
        instance, sizes = choose_sizes(model, itf, instance, sizes or {})
    plan = with_timers(plan_cluster(model, instance, nodes, sizes or {}, clients), timers or {})
    # The sizes that `check` would need for the same nodes, without what else the settings change.
    local = plan.nodes.instance
    counts = {size_name_of(process.ident, model) for process in model.processes.values()}
    given = {x: n for x, n in local.sizes.items() if x in counts or x in (sizes or {})}
    check_used(detector, [plan.protocol])
    if plan.protocol.lossy_alone and not clients:
        may_block = "`lossy_alone` lets messages be lost that the protocol never repeats"
        plan = replace(plan, protocol=replace(plan.protocol, reliable=False, may_block=may_block))
    if plan.clients:
        clients = 0  # the clients are nodes of the cluster
    elif plan.protocol.interface:
        if workload != "store":
            raise UsageError(f"--workload {workload} is for the store", "set it in NAME.run.toml")
    elif clients and not plan.protocol.service:
        name = plan.nodes.instance.model.name
        text = f"--clients {clients}: {name} does not serve a key-value store"
        raise UsageError(text, plan.protocol.instead or OWN_STORE_HINT)
    budgets = injected.select_budgets(read_budgets(plan.nodes.instance), plan.network)
    path = None if record is None else Path(record)

    metrics = Metrics(local, final, time_to, stop_early) if final or time_to else None

    def make_shadow(metrics: Metrics | None = None) -> Shadow | None:
        if not (check or metrics):
            return None
        obligations = Obligations(plan.nodes.instance, (), has_log=True) if check else None
        shadow = Shadow(plan, obligations, metrics)
        shadow.checks_safety = check
        return shadow

    is_itf = path and path.name.endswith(".json")
    if is_itf and not check:
        raise UsageError(
            "--record FILE.json writes the states of the whole spec, "
            "which --no-check does not compute"
        )
    seed = arguments.choose_seed(seed)
    common: dict[str, Any] = {
        "faults": injected,
        "clients": clients,
        "workload": WORKLOADS[workload],
        "spared": (spared := find_spared(plan, not_checked)),
    }
    linked = with_network(plan, network)
    make_cluster = partial(simulator, linked, seed, **common)
    player = Player(plan, simulator, seed, clients, check, bool(path), whole_state)
    rounds = math.ceil(ROUNDS_PER_SECOND * min(seconds, DEFAULT_SECONDS))
    declared = [*not_checked, *local.intended]
    explorer = None
    if explore != 0 and (check or clients) and not itf:
        from spectrace_impl.runtime.simulation.exploration import Explorer  # slow to import
        from spectrace_impl.runtime.simulation.timing import Timing

        timing = Timing.of(linked, injected, seconds)
        explorer = Explorer(player, timing, given, common, explore or rounds, declared)
    try:
        with open_replacement(path) if path else nullcontext() as file:
            played = explorer.find_failure() if explorer else None
            played = player.replay_file(str(replay), itf, given) if itf else played
            hung = explorer.hangs.hung if explorer and not explorer.hangs.is_excused else None
            if not (cluster := played):
                recorder = Recorder(plan, file.write, whole_state) if file else None
                if file and (hung or is_itf):
                    recorder = KeptRecord(plan, whole_state)
                cluster = make_cluster(recorder=recorder, shadow=make_shadow(metrics))
                if budgets:
                    cluster.spread_faults(budgets, make_cluster(), seconds)
                cluster.run(seconds, warm_up)
            reported = hung if hung and not cluster.outcome.has_failed else cluster
            if file and isinstance(kept := reported.recorder, KeptRecord):
                file.write(kept.convert() if is_itf else kept.lines.getvalue())
    except BrokenPipeError:
        raise
    except OSError as why:
        raise UsageError(f"cannot write {path}: {(why.strerror or str(why)).lower()}") from None
    outcome, shadow = cluster.outcome, cluster.shadow  # a recovery replaces both
    outcome.omissions += list_unused_links(cluster.links)
    outcome.omissions += list_unused_timing(cluster.plan.topology, outcome.counts, outcome.outages)
    outcome.omissions += list_biased_draws(plan, outcome.counts, outcome.large_choices)
    outcome.seed = seed
    if explorer:
        outcome.exploration = explorer.summary
        outcome.omissions += list_unexplored_timing(linked.topology, explorer.summary.dismissed)
    departure = find_departure(reported, given)  # before the recovery takes further steps
    progress = None if played or outcome.has_failed else check_progress(cluster)
    is_led = plan.protocol.leads or plan.protocol.service
    may_duplicate = not plan.reliable or any(fault.kind == "duplication" for fault in budgets)
    has_own_delay = injected.delay != make_fault_rates(()).delay
    has_spare_delay = (
        has_own_delay and cluster.plan.topology.rules and not cluster.has_default_delay
    )
    present = {
        *plan.addresses,
        *plan.nodes.processes,
        "clients",
        *(f"client{n + 1}" for n in range(clients)),
    }
    absent = sorted(cluster.plan.topology.places.keys() - present)
    # Each entry is a flag, whether it has had no effect, and what it needs to have one.
    idle: list[tuple[str, object, str]] = [
        ("--faults leader", injected.leader and not is_led, "`[leads]` in the settings"),
        (
            "--faults duplicate",
            injected.duplicate and not may_duplicate,
            "a network that may do that",
        ),
        ("--explore", explore and not (explorer or itf), "properties or clients to check"),
        (
            "--clients",
            clients and not (cluster.clients or cluster.callers),
            "steps that they can cause",
        ),
        ("--faults delay", has_spare_delay, "a message whose link states no delay"),
        *((f"the place of {name}", True, "that client") for name in absent),
        ("--network", network and played, "a timed run"),
        ("--final, --time-to", metrics and played, "a timed run"),
        ("--warm-up", warm_up and played, "a timed run"),
        ("--workload", workload != "store" and not clients, "clients of the store"),
        ("--bug", needs_store(bug) and not cluster.clients, "clients of the store"),
        ("--whole-state", whole_state and (is_itf or not path), "--record FILE.ndjson"),
    ]
    of_timed_run = {"faults": faults, "timers": timers, "duration": duration, "explore": explore}
    idle += [(f"--{name}", itf and x, "a timed run") for name, x in of_timed_run.items()]
    outcome.omissions += list_idle(idle)
    outcome.omissions += spared.values()
    outcome.omissions += list_unused_handlers(plan, outcome.all_counts)
    rates = {"loss": injected.loss, "duplication": injected.duplicate}
    rates["crash"] = injected.crash or injected.leader
    happened = outcome.injected | outcome.exploration.injected
    outcome.omissions += list_missing_faults(plan, outcome.all_counts, happened, rates)
    if duration is None:  # a finite instance may simply finish
        outcome.omissions = [x for x in outcome.omissions if x.subject != "--duration"]
    intended = list(not_checked)
    if itf:  # a trace is not meant to cover the spec
        hang = outcome.exploration.hang
        missed = hang.result.property if hang else outcome.missed
        intended += ["action", *(model.locate_behavioural().keys() - {missed})]
    checker = shadow if check or (played and outcome.has_failed) else None
    shown = cluster.plan if outcome.has_failed else plan
    result = result_of(
        shown, outcome, checker, bug, str(path) if path else None, intended, progress, departure
    )
    return replace(result, replayed=str(replay) if itf else None)
