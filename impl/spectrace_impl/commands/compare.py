"""`spectrace compare`: runs protocols under the same workload in the deterministic simulator."""

from __future__ import annotations

from pathlib import Path

from spectrace.core.interface.commands import (
    Flag,
    Printer,
    Size,
    derive_flags,
    is_stdout,
    reword,
    split_commas,
)
from spectrace.experiments.commands.sweep import TABLES
from spectrace.experiments.sweeps.interactive import run_and_save
from spectrace_impl.compare.api import SEEDS, compare, plan_comparison, run_comparison
from spectrace_impl.compare.cluster import CONDITIONS
from spectrace_impl.compare.figures import SPEC
from spectrace_impl.runtime.detector import takes_detector


def _parse_seeds(text: str) -> int | str:
    return int(text) if text.strip().isdecimal() and len(text) < 100 else text


FLAGS = [
    Flag(
        "PROTOCOL…", "Names or paths of specs; raft:small is an instance.", "protocols", list[str]
    ),
    Flag("--nodes N", "Nodes per kind of process (default: 3).", least=1),
    Flag("--seed RANGE", "Seeds, one run each: 7, or 1..20.", parse=_parse_seeds, default=SEEDS),
    Flag(
        "--condition LIST",
        f"Measure only these conditions: {', '.join([*CONDITIONS, SPEC])}.",
        parse=split_commas,
        default="",
    ),
    Flag("--network FILE", "Sites and links, as a TOML file or its text."),
    Flag("--detector FILE", "Allow SPEC.run.toml to use this failure detector.", kind=list[Path]),
    TABLES,
    Flag("--store FILE", "Keep the runs in this file, and run only new ones.", kind=Path),
    reword("verbose", "Also print all that was not checked."),
]


@derive_flags(compare, FLAGS)
@takes_detector
def command(
    printer: Printer,
    protocols: list[str],
    instance: str | None,
    nodes: int | None,
    seed: int | str,
    condition: list[str],
    sizes: dict[str, Size] | None,
    jobs: int | None,
    store: Path | None,
    strict: bool,
    network: str | None,
    detector: list[Path] | None = None,
    output: list[Path] | None = None,
) -> int:
    """Compare protocols under the same load, on the same simulated machines, network and disks.

    Metrics are means over seeds. Only statistically significant differences are reported.

    Exit codes: 0 every run passes, or fails as its instance expects; 1 usage; 2 error in a spec;
    10 assumption fails; 130 interrupted; otherwise that of the first other run, such as 12 or 20.
    """
    plan = plan_comparison(
        protocols, instance, nodes, seed, condition, sizes or {}, detector or (), network
    )
    resume_hint = (
        "run the same command to resume" if store else "use --store FILE to make it resumable"
    )
    aside = any(is_stdout(path, printer.json) for path in output or ())
    result, lines = run_and_save(
        plan,
        lambda bar: run_comparison(plan, jobs, store, bar),
        output or (),
        strict,
        resume_hint,
        verbose=printer.verbose,
    )
    return printer.print(result, aside, lines)
