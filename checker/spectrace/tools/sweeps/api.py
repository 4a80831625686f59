"""`spectrace sweep`: many runs over sizes, parameters, faults and seeds, as a table and as
plots.
"""

from __future__ import annotations

import os
import shlex
import time
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import closing, contextmanager
from pathlib import Path

from spectrace.base import arguments
from spectrace.tools.sweeps.kind import Row, SweepRun, format_value
from spectrace.tools.sweeps.plan import SweepPlan, kind_of, read_plan
from spectrace.tools.sweeps.result import Sweep, rows_of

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
    """Runs what a file describes, or a dict with the same keys, and returns a table with one row
    for each run.

        run = {"spec": "two_phase_commit", "sizes": {"RM": range(1, 4)}}
        rows = spectrace.sweep({"run": run}, jobs=1)
        assert [row["orbits"] for row in rows] == [12, 34, 80]

    jobs: how many runs at the same time (default: one for each core). store: a SQLite file that
    keeps the runs, so that only new ones are run the next time (default: for a file, the one beside
    it with the ending .sqlite). retry: run again what failed. ray: the address of a Ray cluster
    that runs them, or "local". progress: is called with the number of finished runs, the number of
    all, and the title of the last one. Raises UsageError.
    """
    arguments.check_numbers(1, arguments.MAX_THREADS, jobs=jobs)
    return run_plan(read_plan(file), jobs, _store(file, store), retry, progress, ray)


def _store(file: str | Path | Mapping[str, object], store: str | Path | None) -> Path | None:
    return (
        Path(store)
        if store is not None
        else None
        if isinstance(file, Mapping)
        else Path(file).with_suffix(".sqlite")
    )


def run_plan(
    plan: SweepPlan,
    jobs: int | None,
    path: Path | None,
    retry: bool,
    progress: ProgressCallback | None,
    ray: str | None = None,
) -> Sweep:
    """Executes the runs that are not in the store yet."""
    from spectrace.tools.sweeps.store import RunStore, is_done

    started = time.perf_counter()
    report = progress or (lambda done, of, name: None)
    names = {source: model.name for source, model in plan.models.items()}
    count = len(plan.runs)
    with RunStore(path) as store:
        stored = store.rows(plan.runs)
        missing = [
            (key, run) for key, run in plan.runs.items() if not is_done(run, stored.get(key), retry)
        ]
        report(count - len(missing), count, "")
        with _results(plan, missing, jobs, ray) as results:
            for done, (key, run, measured) in enumerate(results, count - len(missing) + 1):
                store.add(key, run, names[run.source], measured, shlex.join(command_line_of(run)))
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
        from spectrace.tools.sweeps.pool import WorkerPool

        with closing(WorkerPool(jobs or count_cores(), plan.models).run(tasks)) as results:
            yield results
        return
    from spectrace.checking.distributed.cluster import connect
    from spectrace.tools.sweeps.remote import RemotePool

    with (
        connect(ray, jobs or count_cores()) as cluster,
        closing(RemotePool(cluster, plan.models, jobs).run(tasks)) as results,
    ):
        yield results


def count_cores() -> int:
    """The processors that this process may use."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def describe_run(run: SweepRun) -> str:
    """A run, in a few words."""
    sizes = [
        f"{name} = {format_value(value)}" for name, value in {**run.sizes, **run.settings}.items()
    ]
    return ", ".join([" ".join(filter(None, (run.command, run.spec, run.instance))), *sizes])


def command_line_of(run: SweepRun) -> list[str]:
    """The command line of this run alone."""
    kind = kind_of(run.command)
    argv = ["spectrace", *kind.words, run.spec, *(["-i", run.instance] if run.instance else [])]
    for name, value in run.sizes.items():
        argv += ["-D", f"{name}={format_value(value)}"]
    for name, value in run.settings.items():
        argv += kind.keys[name].words(value)
    if kind.has_limits:
        argv += ["--time-limit", format_value(run.time_limit)] if run.time_limit else []
        argv += ["--max-memory", str(run.max_memory)] if run.max_memory else []
    return argv
