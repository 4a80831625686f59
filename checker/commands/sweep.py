"""`spectrace sweep`: many runs over sizes, parameters, faults and seeds, as a table and as plots."""

from __future__ import annotations

import os
import shlex
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Annotated

from typer import Argument, Option

from spectrace.checker import arguments
from spectrace.checker.commands import options
from spectrace.checker.errors import Error
from spectrace.checker.exits import Exit
from spectrace.checker.report.output import is_stdout
from spectrace.checker.sweeps.kind import Row, SweepRun, format_value
from spectrace.checker.sweeps.plan import SweepPlan, kind_of, read_plan
from spectrace.checker.sweeps.result import Sweep, rows_of, validate_output


class Interrupted(Error):
    """Ctrl-C."""

    exit, kind = Exit.INTERRUPTED, "interrupted"


ProgressCallback = Callable[[int, int, str], None]  # finished runs, all runs, title of the last one


@arguments.validate_arguments
def sweep(
    file: str | Path | Mapping[str, object],
    *,
    jobs: int | None = None,
    store: str | Path | None = None,
    retry: bool = False,
    ray: str | None = None,
    progress: Callable[[int, int, str], None] | None = None,
) -> Sweep:
    """Runs what a file describes, or a dict with the same keys, and returns a table with one row for each run.

        found = spectrace.sweep({"run": {"spec": "two_phase_commit", "sizes": {"RM": range(1, 4)}}}, jobs=1)
        assert [row["orbits"] for row in found] == [12, 34, 80]

    jobs: how many runs at the same time (default: one for each core).  store: a SQLite file that keeps the runs, so that only new
    ones are run the next time (default: for a file, the one beside it with the ending .sqlite).  retry: run again what failed.
    ray: the address of a Ray cluster that runs them, or "local".  progress: is called with the number of finished runs, the
    number of all, and the title of the last one.  Raises Mistake."""
    arguments.check_numbers(1, arguments.MAX_THREADS, jobs=jobs)
    return run_plan(read_plan(file), jobs, _store(file, store), retry, progress, ray)


def _store(file: str | Path | Mapping[str, object], store: str | Path | None) -> Path | None:
    return Path(store) if store is not None else None if isinstance(file, Mapping) else Path(file).with_suffix(".sqlite")


def run_plan(
    plan: SweepPlan, jobs: int | None, path: Path | None, retry: bool, progress: ProgressCallback | None, ray: str | None = None
) -> Sweep:
    """Executes the runs that are not in the store yet."""
    from spectrace.checker.sweeps.store import RunStore, is_done

    started, report = time.perf_counter(), progress or (lambda done, of, name: None)
    names = {source: model.name for source, model in plan.models.items()}
    count = len(plan.runs)
    with RunStore(path) as store:
        stored = store.rows(plan.runs)
        missing = [(key, run) for key, run in plan.runs.items() if not is_done(run, stored.get(key), retry)]
        report(count - len(missing), count, "")
        with _results(plan, missing, jobs, ray) as results:
            for done, (key, run, found) in enumerate(results, count - len(missing) + 1):
                store.add(key, run, names[run.source], found, shlex.join(command_line_of(run)))
                report(done, count, describe_run(run))
        stored = store.rows(plan.runs)
    answer = Sweep(rows_of([stored[key] for key in plan.runs]), plan, len(missing))
    answer.total = time.perf_counter() - started
    return answer


@contextmanager
def _results(
    plan: SweepPlan, tasks: list[tuple[str, SweepRun]], jobs: int | None, ray: str | None
) -> Iterator[Iterable[tuple[str, SweepRun, Row]]]:
    """The runs with their measurements, in order of completion; locally or on a Ray cluster."""
    if ray is None or not tasks:
        from spectrace.checker.sweeps.pool import WorkerPool

        with closing(WorkerPool(jobs or count_cores(), plan.models).run(tasks)) as results:
            yield results
        return
    from spectrace.checker.distributed.cluster import connect
    from spectrace.checker.sweeps.elsewhere import RemotePool

    with connect(ray, jobs or count_cores()) as cluster, closing(RemotePool(cluster, plan.models, jobs).run(tasks)) as results:
        yield results


def count_cores() -> int:
    """The processors that this process may use."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def describe_run(run: SweepRun) -> str:
    """A run, in a few words."""
    sizes = [f"{name} = {format_value(value)}" for name, value in {**run.sizes, **run.settings}.items()]
    return ", ".join([" ".join(filter(None, (run.command, run.spec, run.instance))), *sizes])


def command_line_of(run: SweepRun) -> list[str]:
    """The command line of this run alone."""
    kind = kind_of(run.command)
    found = ["spectrace", *kind.words, run.spec, *(["-i", run.instance] if run.instance else [])]
    for name, value in run.sizes.items():
        found += ["-D", f"{name}={format_value(value)}"]
    for name, value in run.settings.items():
        found += kind.keys[name].words(value)
    if kind.has_limits:
        found += ["--time-limit", format_value(run.time_limit)] if run.time_limit else []
        found += ["--max-memory", str(run.max_memory)] if run.max_memory else []
    return found


# ── on the command line ──


def command(
    file: Annotated[str, Argument(metavar="FILE", help="What to run, measure and plot: a TOML file.")],
    output: options.Tables = None,
    jobs: options.Jobs = None,
    store: Annotated[
        Path | None, Option("--store", metavar="FILE", help="Where runs are kept (default: beside FILE, ending in .sqlite).")
    ] = None,
    retry: Annotated[bool, Option("--retry", help="Run again what failed.")] = False,
    ray: options.Ray = None,
    json: options.Json = False,
) -> int:
    """Run commands over ranges of sizes, parameters, faults and seeds, and compare what they measure.

    Finished runs are kept, so an interrupted sweep goes on where it was, and a changed FILE runs only what is new.  Exit codes: 0
    every run has a row, whatever its verdict; 1 usage, or mistakes in FILE; 130 interrupted."""
    plan = read_plan(file)
    go_on = "the same command goes on there"
    kept = _store(file, store)
    return run_and_report(plan, lambda bar: run_plan(plan, jobs, kept, retry, bar, ray), output, json, go_on, Path(file).stem)


def run_and_report(
    plan: SweepPlan,
    run: Callable[[ProgressCallback], Sweep],
    output: Sequence[Path] | None,
    json: bool,
    resume_hint: str,
    title: str = "",
) -> int:
    """Runs a plan with a progress bar, writes its tables, prints the answer and returns the exit code.  resume_hint: shown after
    an interrupt.  title: used if the plan has none."""
    from spectrace.checker.sweeps.progress import ProgressBar

    aside = any(is_stdout(path, json) for path in output or ())
    for path in output or ():
        validate_output(path, plan)
    with ProgressBar(plan.title or title) as bar:
        try:
            answer = run(bar)
        except KeyboardInterrupt:
            raise Interrupted(f"interrupted after {bar.done:,} of {len(plan.runs):,} runs", resume_hint) from None
    files = [name for path in output or () for name in answer.save(path)]
    lines = [*answer.lines(), *(f"wrote {name}" for name in files if name != "-")]
    return options.print_result(answer, json, aside, lines=lines)


__all__ = ["command", "run_and_report", "sweep"]
