"""`spectrace.sweep`: many runs over sizes, parameters, faults and seeds.

A sweep file is expanded into a plan (plan.py): a set of runs, each one execution of a command
such as `check`, under a key that hashes its arguments and the text of its spec. `run_plan` looks
the keys up in the store, a SQLite file with a row for each finished run. It executes only the
missing runs, in local processes or on a Ray cluster, and stores each as it finishes. So an
interrupted or extended sweep does not repeat work.

An upgrade of spectrace may change the text of a spec that it ships, and with it the keys. So a run
is also looked up under the keys that it has with the other texts, and with resolved paths.
"""

from __future__ import annotations

import shlex
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import replace
from pathlib import Path

from spectrace.core.interface.errors import Exit, arguments
from spectrace.core.interface.loading import released
from spectrace.core.interface.reports import (
    Cause,
    DeclaredIn,
    NotChecked,
    Unchecked,
    Weight,
    mark_intended,
)
from spectrace.core.interface.runtime import count_cores, perf_counter
from spectrace.core.interface.search import expects_failure
from spectrace.experiments.sweeps.kind import OMISSIONS, SAMPLES, Row, SweepRun, format_value
from spectrace.experiments.sweeps.plan import (
    SweepPlan,
    hash_spec,
    join_texts,
    key_of,
    name_outputs,
    name_shipped,
    read_plan,
)
from spectrace.experiments.sweeps.registry import kind_of
from spectrace.experiments.sweeps.result import Sweep
from spectrace.experiments.sweeps.table import flatten_row

ProgressCallback = Callable[[int, int, str], None]  # finished runs, all runs, title of the last one
BIASED = NotChecked(
    Unchecked.RESULT,
    "stored runs",
    "an earlier release has measured some, and its figures differ from today's",
    "repeat them with `sweep --retry`, or name a new --store",
    Weight.REMARK,
    Cause.STALE,
)


@arguments.validate_arguments
def sweep(
    file: str | Path | Mapping[str, object],
    *,
    jobs: int | None = None,
    store: str | Path | None = None,
    retry: bool = False,
    ray: str | None = None,
    progress: Callable[[int, int, str], None] | None = None,
    strict: bool = False,
) -> Sweep:
    """Runs the sweep that a file or a dict describes, and returns a table with a row per run.

        run = {"spec": "two_phase_commit", "sizes": {"RM": range(1, 4)}}
        rows = spectrace.sweep({"run": run}, jobs=1)
        assert [row["orbits"] for row in rows] == [12, 34, 80]

    store: a SQLite file that keeps the runs, so that only new ones are executed the next time
        (default: for a file, the one beside it with the extension .sqlite).
    progress: called with the number of finished runs, the total, and the title of the last run.

    The other keywords are like the flags of `spectrace sweep --help`.

    Raises UsageError.
    """
    arguments.check_numbers(1, arguments.MAX_THREADS, jobs=jobs)
    return run_plan(read_plan(file), jobs, choose_store(file, store), retry, progress, ray)


def choose_store(file: str | Path | Mapping[str, object], store: str | Path | None) -> Path | None:
    """Returns the path of the database of finished runs; None if they are not to be kept."""
    if store is not None:
        return Path(store)
    if isinstance(file, Mapping):
        return None
    return Path(file).with_suffix(".sqlite")


def run_plan(
    plan: SweepPlan,
    jobs: int | None,
    path: Path | None,
    retry: bool,
    progress: ProgressCallback | None,
    ray: str | None = None,
) -> Sweep:
    """Executes the runs that are not in the store yet. The rows are in the order of the plan."""
    from spectrace.experiments.sweeps.store import RunStore, is_done
    from spectrace.experiments.sweeps.versions import IS_BIASED

    started = perf_counter()
    report = progress or (lambda done, total, title: None)
    names = {source: model.name for source, model in plan.models.items()}
    count = len(plan.runs)
    with RunStore(path) as store:
        releases = [_find_keys(plan, hashes) for hashes in _list_hashes(plan, store.list_shipped())]
        stored = store.rows([*plan.runs, *(key for keys in releases for key in keys.values())])
        missing = []
        # For each run, the key of the row that stands for it: its own, or an earlier release's.
        row_keys = []
        for key, run in plan.runs.items():
            earlier = [keys[key] for keys in releases if is_done(run, stored.get(keys[key]), retry)]
            if key not in stored and earlier:
                row_keys.append(earlier[0])
                continue
            row_keys.append(key)
            if not is_done(run, stored.get(key), retry):
                missing.append((key, name_outputs(run)))
        for source in dict.fromkeys(run.source for _, run in missing):
            model = plan.models[source]
            store.add_spec(hash_spec(model), name_shipped(model), join_texts(model))
        report(count - len(missing), count, "")
        with _execute(plan, missing, jobs, ray) as results:
            for done, (key, run, measured) in enumerate(results, count - len(missing) + 1):
                store.add(key, run, names[run.source], measured, shlex.join(command_line_of(run)))
                report(done, count, describe_run(run))
        stored = store.rows(row_keys)
    pairs = [(run, stored[key]) for run, key in zip(plan.runs.values(), row_keys, strict=True)]
    result = Sweep([_make_row(plan, run, row) for run, row in pairs], plan, len(missing))
    result.released = sum(not run.source.startswith(row["source"]) for run, row in pairs)
    result.samples = {key: stored[key][SAMPLES] for key in row_keys if stored[key][SAMPLES]}
    result.omissions = {key: _read_omissions(stored[key]) for key in row_keys}
    result.exits = {
        x["key"]: x["exit"] for run, x in pairs if x["exit"] and not _is_expected(run, x)
    }
    result.biased = {key for key in row_keys if stored[key][IS_BIASED]}
    for key in result.biased:
        result.omissions[key].append(BIASED)
    result.total = perf_counter() - started
    return result


def _make_row(plan: SweepPlan, run: SweepRun, stored: Row) -> Row:
    """The plan says what was run, since the stored run may be from another folder."""
    keys = kind_of(run.command).keys
    is_own = stored["key"] == key_of(run)  # else its record is named after its whole path
    named = _locate_files(name_outputs(run)) if is_own else name_outputs(_locate_files(run))
    outputs = {key: path for key, path in named.settings.items() if keys[key].is_output}
    planned = {
        "spec": plan.names[run.source],
        "settings": run.settings | outputs,
        "repeated_by": shlex.join(command_line_of(named)),
    }
    return flatten_row(stored | planned, run.varied)


def _locate_files(run: SweepRun) -> SweepRun:
    """The same run with paths that are relative to the working directory."""
    keys = kind_of(run.command).keys
    settings = {key: keys[key].locate(value, run.folder) for key, value in run.settings.items()}
    return replace(run, settings=settings, folder="")


def _is_expected(run: SweepRun, row: Row) -> bool:
    """Does the instance of a run expect its failure?"""
    if row["verdict"] not in ("violated", "deadlock", "spec_fault", "not_inductive"):
        return False
    return expects_failure(run.spec, run.instance, row["verdict"], row["property"])


def _read_omission(stored: Row) -> NotChecked:
    """Reverses `NotChecked.data`. Releases up to 0.16.0 have stored no weight and no cause."""
    weight = "intended" if stored["intended"] else "gap" if stored.get("gap") else "remark"
    return NotChecked(
        Unchecked(stored["kind"]),
        stored["subject"],
        stored["reason"],
        stored["remedy"],
        Weight(stored.get("weight", weight)),
        Cause(stored.get("cause", Cause.STALE)),
        stored["place"],
        covered_by=stored.get("covered_by"),
    )


def _read_omissions(row: Row) -> list[NotChecked]:
    """Returns what a stored run has reported as not checked."""
    if row[OMISSIONS] is None and row["exit"] == Exit.OK:
        reason = "an earlier release has stored it without what it left out"
        remedy = "name a new --store"
        return [
            NotChecked(Unchecked.RESULT, row["spec"], reason, remedy, Weight.REMARK, Cause.STALE)
        ]
    entries = [_read_omission(stored) for stored in row[OMISSIONS] or ()]
    # `repeated_by` is the command line that repeats the run, and so has the spec's file name.
    is_tla = ".tla" in row["repeated_by"]
    return mark_intended(entries, (), DeclaredIn.CONFIGURATION if is_tla else DeclaredIn.INSTANCE)


def _list_hashes(plan: SweepPlan, stored: list[tuple[str, str]]) -> Iterator[dict[str, str]]:
    """Yields hashes for the specs of a plan: the present ones, and then those of earlier texts.

    A store outlasts an upgrade, and each row names the version and the text that it measured.
    stored: the names and hashes of the shipped specs in the store.
    """
    present = {source: hash_spec(model) for source, model in plan.models.items()}
    yield present
    for source, model in plan.models.items():
        yield from (present | {source: old} for name, old in stored if name == name_shipped(model))
    for release in released.RELEASES:
        yield {source: hash_spec(model, release) for source, model in plan.models.items()}


def _find_keys(plan: SweepPlan, hashes: dict[str, str]) -> dict[str, str]:
    """Maps the key of each run to the one that it has with these hashes, and located paths."""
    runs = {key: replace(run, source=hashes[run.source]) for key, run in plan.runs.items()}
    return {key: key_of(name_outputs(_locate_files(run))) for key, run in runs.items()}


@contextmanager
def _execute(
    plan: SweepPlan, tasks: list[tuple[str, SweepRun]], jobs: int | None, ray: str | None
) -> Iterator[Iterable[tuple[str, SweepRun, Row]]]:
    """Executes runs locally or on a Ray cluster. The context's value yields each with its key and
    its measurements, in order of completion."""
    if ray is None or not tasks:
        from spectrace.experiments.sweeps.pool import WorkerPool

        with closing(WorkerPool(jobs or count_cores(), plan.models).run(tasks)) as results:
            yield results
        return
    from spectrace.distributed.cluster import connect
    from spectrace.experiments.sweeps.remote import RemotePool

    with (
        connect(ray, jobs or count_cores()) as cluster,
        closing(RemotePool(cluster, plan.models, jobs).run(tasks)) as results,
    ):
        yield results


def describe_run(run: SweepRun) -> str:
    """The title of a run in the progress bar."""
    given = (*run.sizes.items(), *run.settings.items())
    sizes = [f"{name} = {format_value(value)}" for name, value in given]
    return ", ".join([" ".join(filter(None, (run.command, run.spec, run.instance))), *sizes])


def command_line_of(run: SweepRun) -> list[str]:
    """The command line that repeats this run."""
    kind = kind_of(run.command)
    argv = ["spectrace", *kind.words, run.spec]
    if run.instance:
        argv += ["-i", run.instance]
    for name, value in run.sizes.items():
        argv += ["-D", f"{name}={format_value(value)}"]
    for name, value in _locate_files(run).settings.items():
        argv += kind.keys[name].to_arguments(value)
    if kind.has_limits and run.time_limit:
        argv += ["--time-limit", format_value(run.time_limit)]
    if kind.has_limits and run.max_memory:
        argv += ["--max-memory", str(run.max_memory)]
    return argv
