"""`spectrace sweep`: many runs over sizes, parameters, faults and seeds, as a table and as
plots.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Annotated

from typer import Argument, Option

from spectrace.base.errors import Error
from spectrace.base.exits import Exit
from spectrace.commands import options
from spectrace.report.output import is_stdout
from spectrace.tools.sweeps.api import ProgressCallback, _store, run_plan
from spectrace.tools.sweeps.plan import SweepPlan, read_plan
from spectrace.tools.sweeps.result import Sweep, validate_output


class Interrupted(Error):
    """Ctrl-C."""

    exit = Exit.INTERRUPTED
    kind = "interrupted"


# ── on the command line ──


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
            help="Where runs are kept (default: beside FILE, ending in .sqlite).",
        ),
    ] = None,
    retry: Annotated[bool, Option("--retry", help="Run again what failed.")] = False,
    ray: options.Ray = None,
    json: options.Json = False,
) -> int:
    """Run commands over ranges of sizes, parameters, faults and seeds, and compare what they
    measure.

    Finished runs are kept, so an interrupted sweep goes on where it was, and a changed FILE runs
    only what is new.  Exit codes: 0 every run has a row, whatever its verdict; 1 usage, or mistakes
    in FILE; 130 interrupted.
    """
    plan = read_plan(file)
    go_on = "the same command goes on there"
    kept = _store(file, store)
    return run_and_report(
        plan,
        lambda bar: run_plan(plan, jobs, kept, retry, bar, ray),
        output,
        json,
        go_on,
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
    """Runs a plan with a progress bar, writes its tables, prints the answer and returns the exit
    code.  resume_hint: shown after an interrupt.  title: used if the plan has none.
    """
    from spectrace.tools.sweeps.progress import ProgressBar

    aside = any(is_stdout(path, json) for path in output or ())
    for path in output or ():
        validate_output(path, plan)
    with ProgressBar(plan.title or title) as bar:
        try:
            answer = run(bar)
        except KeyboardInterrupt:
            raise Interrupted(
                f"interrupted after {bar.done:,} of {len(plan.runs):,} runs", resume_hint
            ) from None
    files = [name for path in output or () for name in answer.save(path)]
    lines = [*answer.lines(), *(f"wrote {name}" for name in files if name != "-")]
    return options.print_result(answer, json, aside, lines=lines)
