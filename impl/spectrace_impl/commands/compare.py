"""`spectrace compare`: runs protocols under the same workload in the deterministic simulator."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

from typer import Argument, Option

from spectrace.core.commands import options
from spectrace.core.report.output import is_stdout
from spectrace.core.spec.language.settings import parse_definitions
from spectrace.experiments.sweeps.interactive import run_and_save
from spectrace_impl.compare.api import SEEDS, plan_comparison, run_comparison
from spectrace_impl.compare.cluster import CONDITIONS
from spectrace_impl.compare.figures import SPEC


def command(
    protocols: Annotated[
        list[str],
        Argument(metavar="PROTOCOL…", help="Names or paths of specs; raft:small is an instance."),
    ],
    instance: options.Instance = None,
    nodes: Annotated[
        int | None,
        Option("--nodes", metavar="N", help="Nodes per kind of process (default: 3).", min=1),
    ] = None,
    seed: Annotated[
        str, Option("--seed", metavar="RANGE", help="Seeds, one run each: 7, or 1..20.")
    ] = SEEDS,
    condition: Annotated[
        str,
        Option(
            "--condition",
            metavar="LIST",
            help=f"Measure only these conditions: {', '.join([*CONDITIONS, SPEC])}.",
        ),
    ] = "",
    define: options.Defines = None,
    output: options.Tables = None,
    jobs: options.Jobs = None,
    store: Annotated[
        Path | None,
        Option(
            "--store", metavar="FILE", help="Keep the runs in this file, and run only new ones."
        ),
    ] = None,
    strict: options.Strict = False,
    json: options.Json = False,
) -> int:
    """Compare protocols under the same load, on the same simulated machines, network and disks.

    Metrics are means over seeds. Only statistically significant differences are reported.

    Exit codes: 0 every run has a row, whatever its verdict; 1 usage; 130 interrupted.
    """
    conditions = [name for name in map(str.strip, condition.split(",")) if name]
    seeds = int(seed) if seed.strip().isdecimal() and len(seed) < 100 else seed
    plan = plan_comparison(
        protocols, instance, nodes, seeds, conditions, parse_definitions(define or ())
    )
    resume_hint = (
        "run the same command to resume" if store else "use --store FILE to make it resumable"
    )
    aside = any(is_stdout(path, json) for path in output or ())
    result, lines = run_and_save(
        plan, lambda bar: run_comparison(plan, jobs, store, bar), output or (), resume_hint
    )
    result.strict = strict
    return options.print_result(result, json, aside, lines=lines)
