"""The phases of `spectrace.run`: `prepare` the cluster, `play` it, and `report` what has happened.

The parts are the plan (the compiled spec, its settings and its nodes), the `Simulator`, a `Shadow`
that takes every step in the whole spec to check its properties, and a `Recorder` for the log. The
result also lists what the run has not exercised.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import closing, nullcontext
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from spectrace.core.interface.errors import UsageError, arguments
from spectrace.core.interface.files import open_replacement
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, leave_to_check
from spectrace.core.interface.spec import Value
from spectrace_impl.local_instance import size_name_of
from spectrace_impl.records.account import USE_CHECK, list_reached
from spectrace_impl.records.faults import Budgets, read_budgets
from spectrace_impl.records.lines import CountingWriter
from spectrace_impl.records.liveness import Obligations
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
from spectrace_impl.runtime.network_file import with_network
from spectrace_impl.runtime.plan import ClusterPlan
from spectrace_impl.runtime.protocol import NEVER
from spectrace_impl.runtime.records.record import Recorder
from spectrace_impl.runtime.simulation.bugs import needs_store, simulator_class
from spectrace_impl.runtime.simulation.clients import WORKLOADS
from spectrace_impl.runtime.simulation.faults import FaultRates, make_fault_rates
from spectrace_impl.runtime.simulation.metrics import (
    FINAL,
    LEVEL,
    RATE,
    TIME_TO,
    Metrics,
    list_sample_times,
)
from spectrace_impl.runtime.simulation.outcome import RunOutcome
from spectrace_impl.runtime.simulation.player import KeptRecord, Player
from spectrace_impl.runtime.simulation.progress import check_progress
from spectrace_impl.runtime.simulation.result import (
    Run,
    adopt_unplayed,
    find_departure,
    find_other_sizes,
    result_of,
)
from spectrace_impl.runtime.simulation.shadow import Shadow
from spectrace_impl.runtime.simulation.simulator import Simulator
from spectrace_impl.runtime.simulation.view import View, can_view

if TYPE_CHECKING:
    from spectrace_impl.runtime.simulation.exploration import Explorer

DEFAULT_SECONDS = 60.0
ROUNDS_PER_SECOND = 5  # of the exploration, up to the default duration
MAX_CLIENTS = 100_000
OWN_STORE_HINT = (
    "declare requests in NAME.run.toml, or add `def decided() = …`: see `spectrace docs run`"
)


@dataclass(frozen=True)
class RunOptions:
    """The keywords of `run`, as the user has given them."""

    seed: int | None
    faults: Any
    timers: object
    network: str | Path | None
    final: Mapping[str, str] | Sequence[str]
    time_to: Mapping[str, str] | Sequence[str]
    level: Mapping[str, str] | Sequence[str]
    rate: Mapping[str, str] | Sequence[str]
    sample_every: float | None
    stop_early: bool
    duration: float | None
    warm_up: float | None
    explore: int | None
    replay: str | Path | None
    record: Path | None
    whole_state: bool
    check: bool
    clients: int
    workload: str
    bug: str | None
    not_checked: Sequence[str]

    @property
    def seconds(self) -> float:
        return arguments.validate_seconds(duration=self.duration) or DEFAULT_SECONDS

    @property
    def records_itf(self) -> bool:
        return bool(self.record and self.record.name.endswith(".json"))

    @property
    def warm_up_seconds(self) -> float:
        return arguments.validate_seconds(warm_up=self.warm_up or None) or 0.0

    def validate(self) -> FaultRates:
        """Raises UsageError for the mistakes that show without the spec."""
        arguments.check_numbers(0, seed=self.seed, explore=self.explore)
        arguments.check_numbers(0, MAX_CLIENTS, clients=self.clients)
        arguments.check_choices(WORKLOADS, workload=self.workload)
        if self.seconds <= self.warm_up_seconds:
            raise UsageError("--warm-up leaves nothing to measure", "the duration includes it")
        if self.stop_early and not self.time_to:
            raise UsageError("--stop-early needs a condition", "state it with --time-to")
        if self.sample_every is not None and not (self.level or self.rate):
            raise UsageError(
                "--sample-every needs an expression", "state it with --level or --rate"
            )
        rates = make_fault_rates(self.faults)
        simulator_class(self.bug)
        return rates


class Setup(NamedTuple):
    """What is fixed before anything runs."""

    options: RunOptions
    player: Player
    linked: ClusterPlan  # the player's plan, with the network of the timed run
    rates: FaultRates
    budgets: Budgets
    metrics: Metrics | None
    sizes: dict[str, Value]  # those that `check` would need for the same nodes
    spared: dict[str, NotChecked]

    @property
    def keywords(self) -> dict[str, Any]:
        """Those of the `Simulator`, for the timed run and the short runs."""
        return {
            "faults": self.rates,
            "clients": self.player.clients,
            "workload": WORKLOADS[self.options.workload],
            "spared": self.spared,
        }


class Played(NamedTuple):
    cluster: Simulator
    is_timed: bool  # otherwise it has replayed a trace, or is a short run that has failed
    reported: Simulator  # the same, or the one that has replayed a hang
    explorer: Explorer | None


def prepare(
    plan: ClusterPlan, options: RunOptions, rates: FaultRates, named: Mapping[str, object]
) -> Setup:
    """named: the sizes that the user has given. Raises UsageError."""
    local = plan.nodes.instance
    counts = {size_name_of(x.ident, local.model) for x in local.model.processes.values()}
    sizes = {x: n for x, n in local.sizes.items() if x in counts or x in named}
    if plan.protocol.lossy_alone and not options.clients:
        may_block = "`lossy_alone` lets messages be lost that the protocol never repeats"
        plan = replace(plan, protocol=replace(plan.protocol, reliable=False, may_block=may_block))
    clients = _count_clients(plan, options)
    budgets = rates.select_budgets(read_budgets(local), plan.network)
    metrics = _make_metrics(plan, options)
    if options.records_itf and not options.check:
        raise UsageError(
            "--record FILE.json writes the states of the whole spec, "
            "which --no-check does not compute"
        )
    simulator = simulator_class(options.bug)
    seed = arguments.choose_seed(options.seed)
    player = Player(
        plan, simulator, seed, clients, options.check, bool(options.record), options.whole_state
    )
    spared = find_spared(plan, options.not_checked)
    linked = with_network(plan, options.network)
    return Setup(options, player, linked, rates, budgets, metrics, sizes, spared)


def _make_metrics(plan: ClusterPlan, options: RunOptions) -> Metrics | None:
    given = {FINAL: options.final, TIME_TO: options.time_to}
    sampled = {LEVEL: options.level, RATE: options.rate}
    times = []
    if any(sampled.values()):
        start = options.warm_up_seconds
        every = arguments.validate_seconds(sample_every=options.sample_every)
        times = list_sample_times(start, options.seconds, every)
    elif not any(given.values()):
        return None
    return Metrics(plan.nodes.instance, given | sampled, times, options.stop_early)


def _count_clients(plan: ClusterPlan, options: RunOptions) -> int:
    """The clients that are no nodes of the cluster. Raises UsageError."""
    if plan.clients:
        return 0
    if plan.protocol.interface:
        if options.workload != "store":
            text = f"--workload {options.workload} is for the store"
            raise UsageError(text, "set it in NAME.run.toml")
    elif options.clients and not plan.protocol.service:
        name = plan.nodes.instance.model.name
        text = f"--clients {options.clients}: {name} does not serve a key-value store"
        raise UsageError(text, plan.protocol.instead or OWN_STORE_HINT)
    return options.clients


def play(setup: Setup, itf: dict[str, Any] | None) -> Played:
    """Replays the trace `itf`, or else explores and plays the timed run. Writes the record."""
    path = setup.options.record
    explorer = None if itf else _make_explorer(setup)
    try:
        with open_replacement(path) if path else nullcontext() as file:
            if not file or setup.options.records_itf:
                return _play(setup, itf, explorer, file.write if file else None)
            with closing(CountingWriter(file)) as writer:
                return _play(setup, itf, explorer, writer.write)
    except BrokenPipeError:
        raise
    except OSError as why:
        raise UsageError(f"cannot write {path}: {(why.strerror or str(why)).lower()}") from None


def _make_explorer(setup: Setup) -> Explorer | None:
    options, player = setup.options, setup.player
    if options.explore == 0 or not (options.check or player.clients):
        return None
    from spectrace_impl.runtime.simulation.exploration import Explorer  # slow to import
    from spectrace_impl.runtime.simulation.timing import Timing

    rounds = options.explore or math.ceil(ROUNDS_PER_SECOND * min(options.seconds, DEFAULT_SECONDS))
    declared = [*options.not_checked, *player.plan.nodes.instance.intended]
    timing = Timing.of(setup.linked, setup.rates, options.seconds)
    return Explorer(player, timing, setup.sizes, setup.keywords, rounds, declared)


def _play(
    setup: Setup,
    itf: dict[str, Any] | None,
    explorer: Explorer | None,
    write: Callable[[bytes], object] | None,
) -> Played:
    options, player = setup.options, setup.player
    led = explorer.find_failure() if explorer else None
    led = player.replay_file(str(options.replay), itf, setup.sizes) if itf else led
    hung = explorer.hangs.hung if explorer and not explorer.hangs.is_excused else None
    if not (cluster := led):
        recorder = Recorder(player.plan, write, options.whole_state) if write else None
        if write and (hung or options.records_itf):
            recorder = KeptRecord(player.plan, options.whole_state)
        cluster = _play_timed(setup, recorder)
    reported = hung if hung and not cluster.outcome.has_failed else cluster
    if write and isinstance(kept := reported.recorder, KeptRecord):
        write(kept.convert() if options.records_itf else kept.lines.getvalue())
    return Played(cluster, not led, reported, explorer)


def _play_timed(setup: Setup, recorder: Recorder | None) -> Simulator:
    options, player = setup.options, setup.player
    shadow: Shadow | None = None
    if setup.metrics and not options.check and can_view(player.plan, setup.metrics):
        shadow = View(player.plan, setup.metrics)
    elif options.check or setup.metrics:
        local = player.plan.nodes.instance
        obligations = Obligations(local, (), has_log=True) if options.check else None
        shadow = Shadow(player.plan, obligations, setup.metrics)
        shadow.checks_safety = options.check
    make_cluster = partial(player.simulator, setup.linked, player.seed, **setup.keywords)
    cluster = make_cluster(recorder=recorder, shadow=shadow)
    if setup.budgets:
        cluster.spread_faults(setup.budgets, make_cluster(), options.seconds)
    cluster.run(options.seconds, options.warm_up_seconds)
    return cluster


def report(setup: Setup, played: Played) -> Run:
    """Lets a timed run recover, and returns the result with all that was not exercised."""
    options, plan, cluster = setup.options, setup.player.plan, played.cluster
    outcome, shadow = cluster.outcome, cluster.shadow  # a recovery replaces both
    outcome.seed = setup.player.seed
    has_cuts = any(x.values.get("cut") or x.values.get("loss") for x in cluster.network.links.used)
    has_crashes = bool(setup.linked.topology.outages)
    outcome.has_fault_rates = setup.rates != FaultRates() or has_crashes or has_cuts
    if played.explorer:
        outcome.exploration = played.explorer.summary
    outcome.omissions += _list_unused_settings(setup, cluster)
    if options.check and shadow and options.replay is None:
        # Without walks, nothing runs at the instance's sizes, and those of the settings must do.
        if not (outcome.exploration.walks and find_other_sizes(cluster, setup.sizes)):
            outcome.exploration.reached.update(list_reached(shadow))
        outcome.omissions += _list_unreached(plan, outcome)
    departure = find_departure(played.reported, setup.sizes)  # before the recovery takes steps
    progress = check_progress(cluster) if played.is_timed and not outcome.has_failed else None
    outcome.omissions += list_idle(_list_idle_flags(setup, played))
    outcome.omissions += _list_unused_steps(setup, outcome)
    # A finite instance may simply finish.
    if options.duration is None or (outcome.has_finished and not setup.player.clients):
        outcome.omissions = [x for x in outcome.omissions if x.subject != "--duration"]
    intended = list(options.not_checked)
    if options.replay is not None:  # a trace is not meant to cover the spec
        intended.append("action")
    checker = shadow if options.check or (outcome.has_failed and not played.is_timed) else None
    shown = cluster.plan if outcome.has_failed else plan
    path = str(options.record) if options.record else None
    result = result_of(shown, outcome, checker, options.bug, path, intended, progress, departure)
    if options.replay is not None and "action" not in options.not_checked:
        result.omissions = [  # the user has not written that declaration
            replace(x, covered_by=None) if x.covered_by == "action" else x for x in result.omissions
        ]
    return replace(
        adopt_unplayed(result), replayed=None if options.replay is None else str(options.replay)
    )


def _list_unreached(plan: ClusterPlan, outcome: RunOutcome) -> Iterator[NotChecked]:
    """What the spec claims to be possible, and nothing has shown."""
    local = plan.nodes.instance
    explored = outcome.exploration
    for prop in (x for x in local.properties if x.kind == "reachable"):
        if prop.name not in explored.reached:
            is_seen = prop.name in {*explored.reached_outside, *outcome.witnesses}
            reason = "reached only outside the instance" if is_seen else "not reached"
            yield NotChecked(
                Unchecked.PROPERTY,
                prop.name,
                reason,
                USE_CHECK,
                Weight.REMARK,
                Cause.LIMIT,
                local.model.place(prop),
            )
    for scenario in local.model.scenarios:
        if local.name in scenario.instances or not scenario.instances:
            reason, place = "no run evaluates a scenario", local.model.place(scenario)
            yield leave_to_check(Unchecked.PROPERTY, scenario.name, place, reason)


def _list_unused_settings(setup: Setup, cluster: Simulator) -> list[NotChecked]:
    outcome = cluster.outcome
    entries = list_unused_links(cluster.network.links, bool(setup.rates.leader))
    off = [name for name, timer in cluster.plan.protocol.timers.items() if timer.low >= NEVER]
    entries += list_unused_timing(cluster.plan.topology, [*outcome.counts, *off], outcome.outages)
    entries += list_biased_draws(setup.player.plan, outcome.large_choices, outcome.guessed)
    if outcome.exploration.runs:
        entries += list_unexplored_timing(setup.linked.topology, outcome.exploration.dismissed)
    return entries


def _list_unused_steps(setup: Setup, outcome: RunOutcome) -> Iterator[NotChecked]:
    plan, faults = setup.player.plan, setup.rates
    yield from setup.spared.values()
    yield from list_unused_handlers(plan, outcome.all_counts)
    rates = {"loss": faults.loss, "duplication": faults.duplicate, "disconnect": faults.disconnect}
    rates["crash"] = faults.crash or faults.leader
    happened = outcome.injected | outcome.exploration.injected
    yield from list_missing_faults(plan, outcome.all_counts, happened, rates)


def _list_idle_flags(setup: Setup, played: Played) -> Iterator[tuple[str, object, str]]:
    """Yields each flag, whether it has had no effect, and what it needs to have one."""
    options, rates, cluster = setup.options, setup.rates, played.cluster
    plan, clients = setup.player.plan, setup.player.clients
    is_replay = options.replay is not None
    is_led = plan.protocol.leads or plan.protocol.service
    yield "--faults leader", rates.leader and not is_led, "`[leads]` in the settings"
    may_duplicate = not plan.reliable or any(x.kind == "duplication" for x in setup.budgets)
    yield "--faults duplicate", rates.duplicate and not may_duplicate, "a network that may do that"
    has_connections = any(x.kind == "disconnect" for x in plan.nodes.instance.actions)
    yield "--faults disconnect", rates.disconnect and not has_connections, "`network tcp`"
    is_explored = played.explorer or is_replay
    yield "--explore", options.explore and not is_explored, "properties or clients to check"
    has_clients = cluster.clients or cluster.callers
    yield "--clients", clients and not has_clients, "steps that they can cause"
    has_own_delay = rates.delay != FaultRates().delay
    is_stated = cluster.plan.topology.rules and not cluster.network.has_default_delay
    yield "--faults delay", has_own_delay and is_stated, "a message whose link states no delay"
    present = {*plan.addresses, *plan.nodes.processes, "clients"}
    present.update(f"client{n + 1}" for n in range(clients))
    for name in sorted(cluster.plan.topology.places.keys() - present):
        yield f"the place of {name}", True, "that client"
    yield "--network", options.network and not played.is_timed, "a timed run"
    is_measured = options.final or options.time_to
    yield "--final, --time-to", is_measured and not played.is_timed, "a timed run"
    is_sampled = options.level or options.rate
    yield "--level, --rate", is_sampled and not played.is_timed, "a timed run"
    yield "--warm-up", options.warm_up and not played.is_timed, "a timed run"
    yield "--workload", options.workload != "store" and not clients, "clients of the store"
    yield "--bug", needs_store(options.bug) and not cluster.clients, "clients of the store"
    has_lines = options.record and not options.records_itf
    yield "--whole-state", options.whole_state and not has_lines, "--record FILE.ndjson"
    for name in ("faults", "timers", "duration", "explore"):
        yield f"--{name}", is_replay and getattr(options, name), "a timed run"
