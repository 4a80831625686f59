"""`spectrace compare`: runs protocols under the same workload in the deterministic simulator.

A comparison is a *sweep*, a batch of runs that can be executed in parallel and resumed. It has a
run for each protocol, seed and *condition*, such as "the leader stops" (cluster.py). The special
condition `SPEC` measures the spec itself, once. ../sweep_kinds.py executes each run.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.core.interface.commands import Size, validate_sizes
from spectrace.core.interface.errors import UsageError, arguments
from spectrace.core.interface.files import spec_files
from spectrace.core.interface.loading import model_of
from spectrace.core.interface.reports import NotChecked
from spectrace.core.interface.runtime import perf_counter
from spectrace.core.interface.spec import Model
from spectrace.experiments.sweeps.api import BIASED, ProgressCallback, run_plan
from spectrace.experiments.sweeps.plan import SweepPlan, read_plan
from spectrace_impl.compare.cluster import CONDITIONS, DELAY, choose_nodes, choose_unit
from spectrace_impl.compare.families import family_of
from spectrace_impl.compare.figures import NOTE, SPEC
from spectrace_impl.records.versions import is_shipped
from spectrace_impl.runtime.detector import check_used, takes_detector
from spectrace_impl.runtime.network_file import parse_network, with_network
from spectrace_impl.runtime.plan import MAX_NODES
from spectrace_impl.runtime.protocol import find_named
from spectrace_impl.runtime.run_file import protocol_for
from spectrace_impl.runtime.simulation.api import plan_cluster
from spectrace_impl.settings import KEYS_OF_NETWORK, read_run_file

if TYPE_CHECKING:
    from spectrace_impl.compare.result import Comparison

SEEDS = "1..20"
PLOTS = ({"y": "latency"}, {"y": "latency_99", "log": "y"}, {"y": "silence", "log": "y"})


@arguments.validate_arguments
@takes_detector
def compare(
    *protocols: str | Path,
    instance: str | None = None,
    nodes: int | None = None,
    seed: str | int | Iterable[int] = SEEDS,
    condition: str | Iterable[str] = (),
    sizes: Mapping[str, int | bool | str] | None = None,
    jobs: int | None = None,
    store: str | Path | None = None,
    progress: Callable[[int, int, str], None] | None = None,
    strict: bool = False,
    detector: Sequence[str | Path] | str | Path = (),
    network: str | Path | None = None,
) -> Comparison:
    """Measures protocols under the same load, on the same simulated machines, network and disks.

        conditions = ["normal", "leader_stops"]
        comparison = spectrace.compare("raft", "zab", seed=range(2), condition=conditions)
        print(comparison)

    protocols: names or paths of specs, optionally with an instance (`raft:small`).
    instance: the instance of the protocols that name none (default: the first).
    seed: one or more seeds; each gives one run under each condition.
    sizes: values of sorts and parameters, for the protocols that have them.
    progress: as for `sweep`.

    The other keywords are like the flags of `spectrace compare --help`.

    Raises UsageError.
    """
    arguments.check_numbers(1, MAX_NODES, nodes=nodes)
    arguments.check_numbers(1, arguments.MAX_THREADS, jobs=jobs)
    conditions = [condition] if isinstance(condition, str) else list(condition)
    plan = plan_comparison(
        [str(p) for p in protocols],
        instance,
        nodes,
        seed,
        conditions,
        sizes or {},
        detector,
        network,
    )
    return run_comparison(plan, jobs, None if store is None else Path(store), progress)


@dataclass(eq=False)
class Candidate:
    """One protocol to compare: `raft`, or `raft:pre_vote` for an instance.

    `sizes`: the given sizes that its spec has.
    """

    given: str
    spec: str
    instance: str | None
    model: Model
    sizes: dict[str, Size]

    @property
    def nodes(self) -> int | None:
        return choose_nodes(self.model, self.sizes)


def load_candidate(given: str, instance: str | None, sizes: Mapping[str, Size]) -> Candidate:
    """Loads the protocol that a command-line argument names. Raises UsageError."""
    spec, colon, name = given.rpartition(":")
    if not colon or not name.isidentifier() or Path(given).exists():
        spec = given
        name = ""
    model = model_of(spec)
    # The settings may name another spec that stands in for this one. It is looked for beside the
    # user's spec first.
    other = protocol_for(model, read_run_file(model)).compared_as
    if other and not (name or instance):
        given = f"{spec} (as {other})"
        is_beside = not is_shipped(model) and spec_files.find_abstract_spec(
            model.source.name, other
        )
        spec = str(is_beside or other)
        model = model_of(spec)
    own = {n: value for n, value in sizes.items() if n in model.sorts or n in model.params}
    return Candidate(given, spec, name or instance, model, own)


def plan_comparison(
    protocols: list[str],
    instance: str | None,
    nodes: int | None,
    seeds: Any,
    conditions: list[str],
    sizes: Mapping[str, Size],
    detector: Sequence[str | Path] | str | Path = (),
    network: str | Path | None = None,
) -> SweepPlan:
    """Returns the plan of the sweep behind a comparison. Raises UsageError."""
    if not protocols:
        raise UsageError("there is nothing to compare", "for example `spectrace compare raft zab`")
    for name in conditions:
        arguments.check_choices([*CONDITIONS, SPEC], condition=name)
    candidates = [load_candidate(given, instance, sizes) for given in dict.fromkeys(protocols)]
    used_sizes = {name for candidate in candidates for name in candidate.sizes}
    unknown_sizes = {name: value for name, value in sizes.items() if name not in used_sizes}
    validate_sizes(candidates[0].model, unknown_sizes)  # raises if there are any
    families = {}
    settings = []
    units = set()
    for candidate in candidates:
        count = nodes or candidate.nodes
        cluster = plan_cluster(candidate.model, candidate.instance, count, candidate.sizes)
        families[candidate] = family_of(cluster)
        settings.append(cluster.protocol)
        units.add(choose_unit(with_network(cluster, network, is_shared=True)))
    check_used(detector, settings)
    steps = dict.fromkeys(step.name for x in candidates for step in x.model.actions)
    parse_network(network or "").table("costs", steps, "step")  # raises if no spec has one
    if len(units) > 1:
        raise UsageError("the settings describe different networks", "give one with --network")

    runs = []
    for condition in (SPEC, *CONDITIONS):  # slowest first
        if conditions and condition not in conditions:
            continue
        for candidate in candidates:
            if condition not in families[candidate].without:
                runs.append(_make_run_table(candidate, condition, nodes, seeds))
                if network and condition != SPEC:
                    runs[-1]["network"] = str(network)
    if not runs:
        names = " and ".join(protocols)
        raise UsageError(f"--condition {', '.join(conditions)} does not apply to {names}")
    try:
        read_plan({"run": runs[-1]})  # validate one run, so that a wrong setting is reported once
    except UsageError as error:
        raise UsageError(f"--{error.text.removeprefix('run 1, ')}", error.hint) from None

    has_silence = any(family.silence for family in families.values())
    plots = [
        {"x": "condition", "by": "spec", "kind": "bar", "name": plot["y"], "width": 18, **plot}
        for plot in PLOTS
        if plot["y"] != "silence" or has_silence
    ]
    title = ", ".join(candidate.given for candidate in candidates)
    if units != {DELAY}:
        title += f"; one delay is {1000 * units.pop():.4g} ms"
    return read_plan({"title": title, "about": " ".join(NOTE), "run": runs, "plot": plots})


def _make_run_table(
    candidate: Candidate, condition: str, nodes: int | None, seeds: Any
) -> dict[str, Any]:
    """The [[run]] table of a sweep that measures one protocol under one condition."""
    table: dict[str, Any] = {
        "command": "compare",
        "spec": candidate.spec,
        "sizes": candidate.sizes,
        "condition": condition,
    }
    if candidate.instance:
        table["instance"] = candidate.instance
    if condition != SPEC:
        table["seed"] = seeds
        if count := nodes or candidate.nodes:
            table["nodes"] = count
    return table


def run_comparison(
    plan: SweepPlan, jobs: int | None, store: Path | None, progress: ProgressCallback | None
) -> Comparison:
    """Executes the sweep that `plan_comparison` has made."""
    from spectrace_impl.compare.result import Comparison

    started = perf_counter()
    sweep = run_plan(plan, jobs, store, False, progress)
    names = _name_columns(plan)
    rows = [
        {**row, "spec": names[run.source, run.instance]}
        for run, row in zip(plan.runs.values(), sweep.rows, strict=True)
    ]
    comparison = Comparison(rows, plan, sweep.ran, sweep.released)
    comparison.exits = sweep._exits_without_gaps
    comparison.omissions = {
        row["key"]: [
            x for x in sweep.omissions[row["key"]] if _affects_figures(x, plan.models[run.source])
        ]
        for run, row in zip(plan.runs.values(), rows, strict=True)
    }
    comparison.total = perf_counter() - started
    return comparison


def _affects_figures(entry: NotChecked, model: object) -> bool:
    """A comparison claims no property, and a cost may be meant for another spec."""
    key, _, step = entry.subject.partition(".")
    if key == "costs" and isinstance(model, Model):
        return any(find_named(x.name, [step]) for x in model.actions)
    return entry is BIASED or key.startswith(KEYS_OF_NETWORK)


def _name_columns(plan: SweepPlan) -> dict[tuple[str, str | None], str]:
    """Names each column after its protocol, or its path or instance if that is ambiguous."""
    given = dict.fromkeys((run.source, run.instance) for run in plan.runs.values())
    instances = Counter(source for source, _ in given)
    titles = {}
    for source, instance in given:
        titles[source, instance] = plan.names[source]
        is_first = instance == next(iter(plan.models[source].instances), None)
        if instances[source] > 1 and not is_first:
            titles[source, instance] += f":{instance}"
    return titles
