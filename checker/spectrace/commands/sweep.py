"""`spectrace sweep`: many runs over sizes, parameters, faults and seeds."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Annotated

from typer import Argument, Option

from spectrace.base.errors import Error
from spectrace.base.exits import Exit
from spectrace.commands import options
from spectrace.report.output import is_stdout
from spectrace.tools.sweeps.api import ProgressCallback, choose_store, run_plan
from spectrace.tools.sweeps.plan import SweepPlan, read_plan
from spectrace.tools.sweeps.result import Sweep, validate_output


class Interrupted(Error):
    """The user pressed Ctrl-C during a sweep."""

    exit = Exit.INTERRUPTED
    kind = "interrupted"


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
    json: options.Json = False,
) -> int:
    """Run commands over ranges of sizes, parameters, faults and seeds.

    Finished runs are stored, so an interrupted sweep resumes, and after a change to FILE only new
    runs are executed.

    Exit codes: 0 every run has a row, whatever its verdict; 1 usage, or errors in FILE; 130
    interrupted.
    """
    plan = read_plan(file)
    resume_hint = "run the same command to resume"
    store_path = choose_store(file, store)
    return run_and_report(
        plan,
        lambda bar: run_plan(plan, jobs, store_path, retry, bar, ray),
        output,
        json,
        resume_hint,
        Path(file).stem,
    )


def run_and_report(
    plan: SweepPlan,
    run: Callable[[ProgressCallback], Sweep],
    output: Sequence[Path] | None,
    json: bool,
    resume_hint: str,
    title: str = "",
) -> int:
    """Runs a plan with a progress bar, writes and prints its tables, and returns the exit code.

    resume_hint: shown after an interrupt.
    title: used if the plan has none.
    """
    from spectrace.tools.sweeps.progress import ProgressBar

    aside = any(is_stdout(path, json) for path in output or ())
    for path in output or ():
        validate_output(path, plan)
    with ProgressBar(plan.title or title) as bar:
        try:
            result = run(bar)
        except KeyboardInterrupt:
            raise Interrupted(
                f"interrupted after {bar.done:,} of {len(plan.runs):,} runs", resume_hint
            ) from None
    files = [name for path in output or () for name in result.save(path)]
    lines = [*result.lines(), *(f"wrote {name}" for name in files if name != "-")]
    return options.print_result(result, json, aside, lines=lines)
