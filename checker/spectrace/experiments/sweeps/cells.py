"""Groups the runs of a sweep into *cells*, whose runs differ in nothing but their seed.

Only the runs of one cell are ever averaged. A cell is a line of a table, and a point of a plot. The
plan decides what belongs together, and not the results: a baseline that leaves out `network` has no
such column, and two copies of a spec have the same name.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from spectrace.experiments.sweeps.kind import (
    CUT_WALKS,
    SIMULATED,
    STRAY_LEADER,
    TIME,
    TIME_TO,
    UNANSWERED,
    Row,
    RunKind,
    SweepRun,
    format_label,
)
from spectrace.experiments.sweeps.means import Mean, compute_mean, pool_samples
from spectrace.experiments.sweeps.plan import VARIANT, SweepPlan, key_of
from spectrace.experiments.sweeps.registry import kind_of

EARLIER = "measured by an earlier release"
Samples = Mapping[str, Mapping[str, Sequence[Any]]]  # the `SAMPLES` of each row, by its key


@dataclass(frozen=True)
class Cell:
    """axes: the command, spec, instance, sizes and settings. No two cells have the same.

    conditions: the figures whose mean is a probability.
    """

    axes: Row
    rows: list[Row]
    samples: Samples
    conditions: Collection[str] = ()

    @property
    def kind(self) -> RunKind:
        return kind_of(self.axes["command"])

    def format_axis(self, name: str) -> str:
        return format_label(self.axes.get(name, "default"))

    def split(self, columns: Iterable[str]) -> list[Cell]:
        """Makes these columns axes, even the seed or the verdict."""
        new = [name for name in columns if name not in self.axes]
        parts = group_by(self.rows, lambda row: tuple(row.get(name) for name in new))
        return [replace(self, axes=self.axes | _select(rows[0], new), rows=rows) for rows in parts]

    def list_independent(self, figure: str) -> list[Row]:
        """One run for each seed. Repeating a seed tells something new only about a run's time."""
        if not self.kind.is_seeded or figure == "run_seconds":
            return self.rows
        return [rows[0] for rows in group_by(self.rows, lambda row: row.get("seed", 0))]

    def list_samples(self, name: str) -> list[list[float]]:
        """The seconds in a distribution such as "latency", for each seed."""
        stored = (self.samples.get(row["key"], {}) for row in self.list_independent(name))
        return [[x / 1e6 for x in samples.get(name, ())] for samples in stored]

    def summarise(self, name: str, confidence: bool) -> Mean | None:
        """The mean of a column. One with a caveat but without a value has the count 0."""
        rows = self.list_independent(name)
        pooled = self._pool(name, confidence)
        mean = pooled or compute_mean([row.get(name) for row in rows], confidence)
        caveats = [_describe_gaps(rows, name)]
        if name.startswith("latency") or (mean and "latency" in name):
            caveats.append(_describe_unanswered(rows))
        if name.startswith("leaderless") and (n := _add_up(rows, "ends_leaderless")):
            caveats.append(f"no leader at the end in {n} of {len(rows)}")
        if mean:
            caveats.append(describe_stray_leaders(rows))
        if mean and not pooled and (figure := self.kind.figure(name)) and figure.samples:
            caveats.append(EARLIER)
        is_series = (figure := self.kind.figure(name)) and figure.is_series
        if mean and is_series:
            values = [x for row in rows for x in self.samples.get(row["key"], {}).get(name, ())]
            if None in values:
                caveats.append(f"no value in {values.count(None):,} of {len(values):,} samples")
        if caveat := ", ".join(filter(None, caveats)):
            mean = replace(mean or Mean(0, None, 0), caveat=caveat)
        is_probability = name in self.conditions and not is_series  # that is a share of the time
        return mean and replace(mean, is_probability=is_probability and mean.count > 0)

    def summarise_series(self, name: str, confidence: bool) -> dict[float, Mean]:
        """The mean of a level or rate at each time, over the seeds that have a value then."""
        values: dict[float, list[float | None]] = {}
        rows = self.list_independent(name)
        for row in rows:
            samples = self.samples.get(row["key"], {})
            for time, value in zip(samples.get(TIME, ()), samples.get(name, ())):
                values.setdefault(time, []).append(value)
        means = {}
        for time, column in values.items():
            mean = compute_mean(column, confidence) or Mean(0, None, 0)
            missing = len(rows) - mean.count
            caveat = f"no value in {missing} of {len(rows)}" if missing else ""
            is_probability = name in self.conditions and mean.count > 0
            means[time] = replace(mean, caveat=caveat, is_probability=is_probability)
        return means

    def _pool(self, name: str, confidence: bool) -> Mean | None:
        """None unless the figure has samples, which a stored row may lack."""
        figure = self.kind.figure(name)
        measured = [row for row in self.rows if row.get(name) is not None]
        if not (figure and figure.statistic and measured):
            return None
        if any(row["key"] not in self.samples for row in measured):
            return None
        runs = self.list_samples(figure.samples)
        if figure.samples == "latency":
            runs = [times + waits for times, waits in zip(runs, self.list_samples(UNANSWERED))]
        return pool_samples(figure.statistic, list(filter(None, runs)), confidence)


def group_by[T](items: Iterable[T], identify: Callable[[T], Hashable]) -> list[list[T]]:
    groups: dict[Hashable, list[T]] = {}
    for item in items:
        groups.setdefault(identify(item), []).append(item)
    return list(groups.values())


def find_cells(plan: SweepPlan, rows: Sequence[Row], samples: Samples) -> list[Cell]:
    """rows: one for each run of the plan, in its order."""
    cells = []
    pairs = zip(plan.runs.values(), rows, strict=True)
    for group in group_by(pairs, lambda pair: key_of(_remove_seed(pair[0]))):
        run = _remove_seed(group[0][0])
        own = [row for _, row in group]
        conditions = kind_of(run.command).list_conditions(plan.models[run.source], run)
        cells.append(Cell(_read_axes(plan, run, own), own, samples, conditions))
    # Two expressions in `final` may have the same name, for example.
    for alike in group_by(cells, lambda cell: frozenset(map(repr, cell.axes.items()))):
        for number, cell in enumerate(alike if alike[1:] else (), 1):
            cell.axes[VARIANT] = number
    return cells


def list_varied(cells: Sequence[Cell]) -> list[str]:
    """The axes in which these cells differ. To leave a setting out is a difference too."""
    names = dict.fromkeys(name for cell in cells for name in cell.axes)
    return [name for name in names if len({repr(cell.axes.get(name)) for cell in cells}) > 1]


def _remove_seed(run: SweepRun) -> SweepRun:
    keys = kind_of(run.command).keys
    kept = {x: value for x, value in run.settings.items() if x != "seed" and not keys[x].is_output}
    return replace(run, settings=kept, repetition=1)


def _read_axes(plan: SweepPlan, run: SweepRun, rows: list[Row]) -> Row:
    kind = kind_of(run.command)
    model = plan.models[run.source]
    known = {name: value for row in rows for name, value in row.items()}  # a failure lacks sizes
    given = [*run.settings, *(["seed"] if "sizes.seed" in known else [])]
    sizes = {kind.column(name, given): name for name in (*model.sorts, *model.params)}
    settings = [key for key in run.settings if kind.keys[key].flag]
    names = {"command", "spec", "instance", *sizes, *settings, *run.varied}
    axes = _select(known, [name for name in known if name in names])
    return {name: run.templates.get(sizes.get(name, name), x) for name, x in axes.items()}


def _select(row: Row, names: Iterable[str]) -> Row:
    return {name: row[name] for name in names if row.get(name) is not None}


def describe_stray_leaders(rows: Sequence[Row]) -> str:
    count = _add_up(rows, STRAY_LEADER)
    return f"leader elsewhere in {count} of {len(rows)}" if count else ""


def _describe_gaps(rows: Sequence[Row], figure: str) -> str:
    """What the mean of a figure over these runs would hide: `never in 3 of 20`, `unfinished`."""
    if figure.startswith("witness_"):  # a shortest trace is final, however the search has ended
        return ""
    unfinished = sum(map(_is_unfinished, rows))
    missing = [row for row in rows if row.get(figure) is None and not _is_unfinished(row)]
    never = sum(figure in row for row in missing) if figure.startswith(f"{TIME_TO}.") else 0
    if not never and all(row.get(figure) is None for row in rows):
        return ""
    gaps = {"unfinished": unfinished, "never": never, "no value": len(missing) - never}
    return ", ".join(
        text if n == len(rows) else f"{text} in {n} of {len(rows)}" for text, n in gaps.items() if n
    )


def _describe_unanswered(rows: Sequence[Row]) -> str:
    if not (missing := _add_up(rows, UNANSWERED)):
        return ""
    if rows[0]["command"] == "compare":  # it has the fraction
        return f"{missing / len(rows):.1%} unanswered"
    return f"{missing:,} of {missing + _add_up(rows, 'answers'):,} unanswered"


def _add_up(rows: Sequence[Row], name: str) -> float:
    return sum(row.get(name) or 0 for row in rows)


def _is_unfinished(row: Row) -> bool:
    """Has a limit ended it, or a failure before the end of a simulation?"""
    is_simulated = row["command"] in SIMULATED
    has_failed = is_simulated and row["verdict"] != "nothing_found"
    return bool(has_failed or row.get("stopped_by") or row.get(CUT_WALKS))
