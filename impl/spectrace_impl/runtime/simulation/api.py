"""`spectrace.run`: runs a spec as a simulated cluster, as `spectrace run --simulate` does.

It plans the cluster, and leaves the rest to phases.py, which is slow to import.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from spectrace.core.interface.commands import Size, validate_instance_name, validate_sizes
from spectrace.core.interface.errors import BindError, arguments
from spectrace.core.interface.files import spec_files
from spectrace.core.interface.loading import given_faults, locating_errors, model_of, with_faults
from spectrace.core.interface.spec import Model
from spectrace_impl.records.lines import refuse_compressed_name
from spectrace_impl.runtime.detector import check_used, takes_detector
from spectrace_impl.runtime.plan import MAX_NODES

if TYPE_CHECKING:
    from spectrace_impl.runtime.plan import ClusterPlan
    from spectrace_impl.runtime.simulation.result import Run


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
    level: Mapping[str, str] | Sequence[str] = (),
    rate: Mapping[str, str] | Sequence[str] = (),
    sample_every: float | None = None,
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

    faults: a list of some of "crash", "leader", "partition", "disconnect", "loss", "duplicate",
        "torn", "delay" and "drift", a dict with their rates, or the text of `--faults`.
    timers: after how many seconds nodes try an action, as in {"Timeout": (0.15, 0.3)}, or a text of
        the settings, such as "never". Other actions keep the times of the protocol.
    final: expressions by name, whose values at the end are in `result.outcome.final`.
    time_to: conditions by name. `result.outcome.time_to` has the seconds until each held, or None.
    level: expressions by name. `result.outcome.series` has their samples as "level.NAME".
    rate: likewise, as "rate.NAME". The times are in `result.outcome.sample_times`.
    duration: simulated seconds; by default 60, or as long as the instance has steps.

    The other keywords are like the flags of `spectrace run --help`.

    Raises the same errors as `bind`.
    """
    from spectrace.core.interface.diagrams import read_itf
    from spectrace_impl.runtime.simulation import phases
    from spectrace_impl.runtime.simulation.beyond import look_beyond
    from spectrace_impl.runtime.simulation.faults import select_declared
    from spectrace_impl.runtime.timers import with_timers

    options = phases.RunOptions(
        seed=seed,
        faults=faults,
        timers=timers,
        network=network,
        final=final,
        time_to=time_to,
        level=level,
        rate=rate,
        sample_every=sample_every,
        stop_early=stop_early,
        duration=duration,
        warm_up=warm_up,
        explore=explore,
        replay=replay,
        record=None if record is None else Path(record),
        whole_state=whole_state,
        check=check,
        clients=clients,
        workload=workload,
        bug=bug,
        not_checked=not_checked,
    )
    rates = options.validate()
    refuse_compressed_name(record)
    options = replace(options, seed=arguments.choose_seed(seed))  # one for both simulations
    model = model_of(spec)
    itf = None
    if replay is not None:
        from spectrace_impl.runtime.simulation.traces import choose_sizes

        itf = read_itf(spec_files.load_bytes(Path(replay)), str(replay))
        instance, sizes = choose_sizes(model, itf, instance, sizes or {})

    if declared := select_declared(faults):
        model = with_faults(model, instance, declared)
        # If crashes are asked for only by process, the processes without any are spared.
        crashes = [x for x in given_faults.parse(faults) if x.kind in ("crash", "leader")]
        if crashes and all(x.target for x in crashes):
            spared = [f"crash {x}" for x in model.processes.keys() - {x.target for x in crashes}]
            options = replace(options, not_checked=[*not_checked, *sorted(spared)])

    def simulate(raised: Mapping[str, int]) -> Run:
        named = {**(sizes or {}), **raised}
        plan = with_timers(plan_cluster(model, instance, nodes, named, clients), timers or {})
        check_used(detector, [plan.protocol])
        setup = phases.prepare(
            plan, replace(options, record=None) if raised else options, rates, named
        )
        return phases.report(setup, phases.play(setup, itf))

    result = simulate({})
    if check and result.outcome.exploration.runs and result.provisional == "nothing_found":
        return look_beyond(result, simulate, not_checked)
    return result
