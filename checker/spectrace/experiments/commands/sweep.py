"""`spectrace sweep`: many runs over sizes, parameters, faults and seeds."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

from typer import Argument, Option

from spectrace.core.commands import options
from spectrace.core.report.output import is_stdout
from spectrace.experiments.sweeps.api import ProgressCallback, choose_store, run_plan
from spectrace.experiments.sweeps.interactive import run_and_save
from spectrace.experiments.sweeps.plan import read_plan
from spectrace.experiments.sweeps.result import Sweep


def command(
    file: Annotated[
        str, Argument(metavar="FILE", help="What to run, measure and plot: a TOML file.")
    ],
    output: options.Tables = None,
    jobs: options.Jobs = None,
    store: Annotated[
        Path | None,
        Option(
            "--store",
            metavar="FILE",
            help="Database of finished runs (default: beside FILE, ending in .sqlite).",
        ),
    ] = None,
    retry: Annotated[bool, Option("--retry", help="Repeat the runs that failed.")] = False,
    ray: options.Ray = None,
    strict: options.Strict = False,
    json: options.Json = False,
) -> int:
    """Run commands over ranges of sizes, parameters, faults and seeds.

    Finished runs are stored, so an interrupted sweep resumes, and after a change to FILE only new
    runs are executed.

    Exit codes: 0 every run has a row, whatever its verdict; 1 usage, or errors in FILE; 130
    interrupted.
    """
    plan = read_plan(file)
    aside = any(is_stdout(path, json) for path in output or ())
    store_path = choose_store(file, store)

    def run(bar: ProgressCallback) -> Sweep:
        result = run_plan(plan, jobs, store_path, retry, bar, ray)
        result.strict = strict
        return result

    result, lines = run_and_save(
        plan,
        run,
        output or (),
        resume_hint="run the same command to resume",
        title=Path(file).stem,
    )
    return options.print_result(result, json, aside, lines=lines)
