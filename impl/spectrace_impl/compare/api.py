"""`spectrace compare`: runs protocols under the same workload in the deterministic simulator."""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.base import arguments
from spectrace.base.errors import UsageError
from spectrace.core.typed.model import Model
from spectrace.language.settings import Size, validate_sizes
from spectrace.loading.api import model_of
from spectrace.tools.sweeps.api import run_plan
from spectrace.tools.sweeps.kind import SweepRun
from spectrace.tools.sweeps.plan import SweepPlan, read_plan
from spectrace_impl.compare.cluster import CONDITIONS
from spectrace_impl.compare.families import family_of
from spectrace_impl.compare.figures import NOTE, SPEC
from spectrace_impl.runtime.plan import size_name_of
from spectrace_impl.runtime.protocol import protocol_of
from spectrace_impl.runtime.simulation.api import plan_cluster

if TYPE_CHECKING:
    from spectrace_impl.compare.result import Comparison

SEEDS = "1..20"
NODES = 3  # of each kind of process, unless their sizes are given
PLOTS = ({"y": "latency"}, {"y": "latency_99", "log": "y"}, {"y": "silence", "log": "y"})


@arguments.validate_arguments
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
) -> Comparison:
    """Measures protocols under the same load, on the same simulated machines, network and disks.

        conditions = ["normal", "leader_stops"]
        found = spectrace.compare("raft", "zab", seed=range(2), condition=conditions)
        print(found)

    protocols: names or paths of specs, optionally with an instance (`raft:small`). instance: the
    instance of the protocols that name none (default: the first). nodes: the number of nodes of
    each kind of process (default: 3). seed: one or more seeds; each gives one run under each
    condition. condition: the conditions to measure, named as for `--condition` (default: all).
    sizes: values of sorts and parameters, for the protocols that have them. jobs: how many runs at
    the same time (default: one for each core). store: a SQLite file that keeps the runs.
    progress: as for `sweep`. Raises UsageError.
    """
    arguments.check_numbers(1, arguments.MAX_NODES, nodes=nodes)
    arguments.check_numbers(1, arguments.MAX_THREADS, jobs=jobs)
    conditions = [condition] if isinstance(condition, str) else list(condition)
    plan = plan_comparison(
        [str(p) for p in protocols], instance, nodes, seed, conditions, sizes or {}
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
        """The default number of nodes of each kind; None if the given sizes determine it."""
        return (
            None
            if any(
                size_name_of(p.ident, self.model) in self.sizes
                for p in self.model.processes.values()
            )
            else NODES
        )


def load_candidate(given: str, instance: str | None, sizes: Mapping[str, Size]) -> Candidate:
    """Loads the protocol that a command-line argument names. Raises UsageError."""
    spec, colon, name = given.rpartition(":")
    if not colon or not name.isidentifier() or Path(given).exists():
        spec = given
        name = ""
    if not (name or instance or Path(spec).is_file()) and (other := protocol_of(spec).compared_as):
        given = f"{spec} (as {other})"
        spec = other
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
) -> SweepPlan:
    """The sweep behind a comparison. Raises UsageError."""
    if not protocols:
        raise UsageError("there is nothing to compare", "for example `spectrace compare raft zab`")
    for name in conditions:
        arguments.check_choices([*CONDITIONS, SPEC], condition=name)
    entries = [load_candidate(given, instance, sizes) for given in dict.fromkeys(protocols)]
    validate_sizes(
        entries[0].model, {n: v for n, v in sizes.items() if not any(n in e.sizes for e in entries)}
    )
    node_counts = {e: nodes or e.nodes for e in entries}
    families = {
        e: family_of(plan_cluster(e.model, e.instance, node_counts[e], e.sizes)) for e in entries
    }
    runs = []
    # slowest first
    for name in [n for n in (SPEC, *CONDITIONS) if n in conditions or not conditions]:
        for e in entries:
            run = {"command": "compare", "spec": e.spec, "sizes": e.sizes, "condition": name}
            run |= {"instance": e.instance} if e.instance else {}
            if name not in families[e].without:
                run |= (
                    {}
                    if name == SPEC
                    else {"seed": seeds, **({"nodes": node_counts[e]} if node_counts[e] else {})}
                )
                runs.append(run)
    if not runs:
        raise UsageError(
            f"--condition {', '.join(conditions)}: that does not apply to {' and '.join(protocols)}"
        )
    try:
        read_plan({"run": runs[-1]})  # validate one run, so that a wrong setting is reported once
    except UsageError as why:
        raise UsageError(f"--{why.text.removeprefix('run 1, ')}", why.hint) from None
    drawn = [
        p
        for p in PLOTS
        if p["y"] != "silence" or any(family.silence for family in families.values())
    ]
    plots = [
        {"x": "condition", "by": "spec", "kind": "bar", "name": p["y"], "width": 18, **p}
        for p in drawn
    ]
    return read_plan(
        {
            "title": ", ".join(e.given for e in entries),
            "about": " ".join(NOTE),
            "run": runs,
            "plot": plots,
        }
    )


def run_comparison(
    plan: SweepPlan,
    jobs: int | None,
    store: Path | None,
    progress: Callable[[int, int, str], None] | None,
) -> Comparison:
    from spectrace_impl.compare.result import Comparison

    started = time.perf_counter()
    sweep = run_plan(plan, jobs, store, False, progress)
    names = _names(plan)
    answer = Comparison(
        [{**row, "spec": names[_column_key(plan.runs[row["key"]])]} for row in sweep.rows],
        plan,
        sweep.ran,
    )
    answer.total = time.perf_counter() - started
    return answer


def _column_key(run: SweepRun) -> tuple[str, str | None]:
    return run.source, run.instance


def _names(plan: SweepPlan) -> dict[tuple[str, str | None], str]:
    """A name for each column: the protocol's name, or its path or instance where that would be
    ambiguous.
    """
    given = {_column_key(run): run.spec for run in plan.runs.values()}
    names = Counter(plan.models[source].name for source in {source for source, _ in given})
    specs = {}
    for source, model in plan.models.items():
        if names[model.name] == 1:
            specs[source] = model.name
        else:
            specs[source] = next(spec for (key, _), spec in given.items() if key == source)
    instances = Counter(source for source, _ in given)
    first = {source: next(iter(m.instances), None) for source, m in plan.models.items()}
    return {
        (s, i): f"{specs[s]}:{i}" if instances[s] > 1 and i != first[s] else specs[s]
        for s, i in given
    }
