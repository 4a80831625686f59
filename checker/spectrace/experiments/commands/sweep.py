"""`spectrace sweep`: many runs over sizes, parameters, faults and seeds.

This is only the command line. ../sweeps/ reads the TOML file, executes its runs and writes the
tables and plots. `derive_flags` takes the options from the signature of the library function
`sweep`; FLAGS adds to them or rewords their help.
"""

from __future__ import annotations

from pathlib import Path

from spectrace.core.interface.commands import Flag, Printer, derive_flags, is_stdout, reword
from spectrace.experiments.sweeps.api import choose_store, run_plan, sweep
from spectrace.experiments.sweeps.interactive import run_and_save
from spectrace.experiments.sweeps.plan import read_plan

TABLES = reword(
    "output",
    "Also write .csv, .json, .parquet, .html, .svg, .png or .pdf (`-`: csv on stdout).",
    kind=list[Path],
)
FLAGS = [
    Flag("FILE", "What to run, measure and plot: a TOML file."),
    TABLES,
    Flag(
        "--summary FILE",
        "Also write the means and intervals over seeds, as .csv, .json or .parquet.",
        kind=list[Path],
    ),
    Flag(
        "--store FILE",
        "Database of finished runs (default: beside FILE, ending in .sqlite).",
        kind=Path,
    ),
    Flag("--retry", "Repeat the runs that failed, or that an old release has simulated."),
    reword("verbose", "Also print all that was not checked."),
]


@derive_flags(sweep, FLAGS)
def command(
    printer: Printer,
    file: str,
    jobs: int | None,
    store: Path | None,
    retry: bool,
    ray: str | None,
    strict: bool,
    output: list[Path] | None = None,
    summary: list[Path] | None = None,
) -> int:
    """Run commands over ranges of sizes, parameters, faults and seeds.

    Finished runs are stored, so an interrupted sweep resumes, and after a change to FILE only new
    runs are executed.

    Exit codes: 0 every run passes, or fails as its instance expects; 1 usage, or errors in FILE;
    130 interrupted; otherwise that of the first other run, such as 12 or 20.
    """
    plan = read_plan(file)
    # If a table is written to stdout, the report must not be mixed into it.
    aside = any(is_stdout(path, printer.json) for path in [*(output or ()), *(summary or ())])
    store_path = choose_store(file, store)
    result, lines = run_and_save(
        plan,
        lambda bar: run_plan(plan, jobs, store_path, retry, bar, ray),
        output or (),
        strict,
        resume_hint="run the same command to resume",
        title=Path(file).stem,
        verbose=printer.verbose,
        summaries=summary or (),
    )
    return printer.print(result, aside, lines)
