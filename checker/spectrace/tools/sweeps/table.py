"""The rows of a sweep as columns, as tables with repetitions aggregated, and as CSV or Parquet."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from statistics import fmean, stdev
from typing import Any

from spectrace.base.errors import UsageError
from spectrace.tools.sweeps.kind import (
    AFTER,
    BASE,
    Figure,
    Row,
    find_figure,
    format_label,
    format_value,
)
from spectrace.tools.sweeps.plan import SweepPlan, kind_of

REPEATED = ("seed", "repetition")  # runs that differ only in these are repetitions
# a spreadsheet reads a cell that starts with one of these as a formula
FORMULA = ("=", "+", "-", "@", "\t", "\r")
UNITS = {
    "s": ((1e-6, "µs"), (1e-3, "ms"), (1.0, "s"), (60.0, "min"), (3600.0, "h")),
    "B": ((1.0, "B"), (1e3, "kB"), (1e6, "MB"), (1e9, "GB")),
}


def flatten_row(stored: Mapping[str, Any]) -> Row:
    """A stored run as one row."""
    kind = kind_of(stored["command"])
    column = kind.column
    settings = {n: value for n, value in stored["settings"].items() if kind.keys[n].flag}
    sizes = {column(name): value for name, value in stored["sizes"].items()}
    first = {name: stored[name] for name in ("command", "spec", "instance")}
    answer = {
        name: stored[name]
        for name in ("repetition", "verdict", "property", "message", "stopped_by")
    }
    return {
        **first,
        **sizes,
        **settings,
        **answer,
        **stored["figures"],
        **{name: stored[name] for name in AFTER},
    }


def figures_of(plan: SweepPlan) -> dict[str, Figure]:
    """The figures that the plan asks for; by default all that its commands can measure."""
    by_name = {
        f.name: f
        for c in dict.fromkeys(run.command for run in plan.runs.values())
        for f in kind_of(c).figures
    }
    return (
        {name: f for name in plan.measure if (f := find_figure(name, by_name))}
        if plan.measure
        else by_name
    )


def to_columns(rows: Sequence[Row], figures: Iterable[str], wanted: bool) -> dict[str, list[Any]]:
    """The rows as columns of equal length, each of one type.

    wanted: if true, only the figures in `figures` are kept.
    """
    named: dict[str, None] = {}
    for row in rows:
        named |= dict.fromkeys(row)
    head = [name for name in named if name not in AFTER]
    if wanted:
        kinds = [kind_of(c) for c in {row["command"] for row in rows}]
        wanted_names = set(figures)
        settings = {name for row in rows for name in kind_of(row["command"]).keys if name in row}
        head = [
            n
            for n in head
            if n in settings or n in wanted_names or not any(kind.figure(n) for kind in kinds)
        ]
    return {
        name: _uniform([row.get(name) for row in rows])
        for name in [*head, *(name for name in AFTER if name in named)]
    }


# repetitions


@dataclass(frozen=True)
class Mean:
    """The mean of a figure, its standard deviation (None for a single value), and the number of
    values.
    """

    value: float
    deviation: float | None = None
    count: int = 1

    def scaled(self, factor: float) -> Mean:
        """The mean and the deviation divided by `factor`."""
        return Mean(
            self.value / factor,
            None if self.deviation is None else self.deviation / factor,
            self.count,
        )


def compute_mean(values: Sequence[Any]) -> Mean | None:
    """The mean of the numeric values, or None if there are none."""
    numbers = [v for v in values if isinstance(v, int | float) and not isinstance(v, bool)]
    if not numbers:
        return None
    value = numbers[0] if len(set(numbers)) == 1 else fmean(numbers)
    return Mean(value, stdev(numbers) if len(numbers) > 1 else None, len(numbers))


def choose_scale(largest: float, unit: str) -> tuple[float, str]:
    """A factor and its unit, so that numbers up to `largest` are easy to read."""
    fitting = [
        (factor, name) for factor, name in UNITS.get(unit, ((1.0, unit),)) if abs(largest) >= factor
    ]
    return fitting[-1] if fitting else UNITS.get(unit, ((1.0, unit),))[0]


def format_quantity(found: Mean, unit: str) -> str:
    """A mean as text, with its deviation and unit: `1,145`, `12.3 ± 0.4 ms`."""
    factor, name = choose_scale(found.value, unit)
    scaled = found.scaled(factor)
    text = format_number(scaled.value) + (
        f" ± {format_number(float(f'{scaled.deviation:.2g}'))}" if scaled.deviation else ""
    )
    return f"{text} {name}" if name else text


def axes_of(rows: Sequence[Row]) -> list[str]:
    """The columns that identify what was run: instance, sizes and settings, except seed and
    repetition.
    """
    present = dict.fromkeys(name for row in rows for name in row)
    others = {*AFTER, *BASE, *REPEATED} - {"instance"}
    return [name for name in present if name not in others and not _measured(name, rows)]


def _measured(name: str, rows: Sequence[Row]) -> bool:
    """Is this column a measured figure rather than a size or setting?"""
    return all(
        name not in kind_of(c).keys for c in {row["command"] for row in rows if name in row}
    ) and any(kind_of(c).figure(name) for c in {row["command"] for row in rows})


def format_number(value: float) -> str:
    """A number as text: whole, or with three significant digits."""
    if float(value).is_integer():
        return f"{int(value):,}"
    return f"{value:,.0f}" if abs(value) >= 1000 else f"{value:.3g}"


# as text


def build_tables(
    rows: Sequence[Row], figures: Mapping[str, Figure]
) -> list[tuple[str, list[list[str]]]]:
    """One table for each command and spec: a title with the values that all its runs share, and the
    cells, header row first.
    """
    parts: dict[tuple[str, str], list[Row]] = {}
    for row in rows:
        parts.setdefault((row["command"], row["spec"]), []).append(row)
    return [_table(command, spec, part, figures) for (command, spec), part in parts.items()]


def _table(
    command: str, spec: str, rows: list[Row], figures: Mapping[str, Figure]
) -> tuple[str, list[list[str]]]:
    kind = kind_of(command)
    axes = axes_of(rows)
    shared = [
        name
        for name in axes
        if len({str(row[name]) for row in rows if row.get(name) is not None}) < 2
    ]
    varied = [name for name in axes if name not in shared]
    measured = [
        f
        for name, f in figures.items()
        if kind.figure(name) and any(row.get(name) is not None for row in rows)
    ]
    same: dict[tuple[str, ...], list[Row]] = {}
    for row in rows:
        same.setdefault(tuple(format_label(row.get(name)) for name in varied), []).append(row)
    cells = [[*varied, "verdict", *(f.name for f in measured)]]
    for key, part in same.items():
        means = [(compute_mean([row.get(f.name) for row in part]), f.unit) for f in measured]
        cells.append(
            [
                *key,
                _answers(part),
                *(format_quantity(found, unit) if found else "" for found, unit in means),
            ]
        )
    values = {
        name: next((row[name] for row in rows if row.get(name) is not None), None)
        for name in shared
    }
    title = f"{command} {spec}" + (f" · {values['instance']}" if values.get("instance") else "")
    given = [
        f"{name} = {format_label(value)}"
        for name, value in values.items()
        if value is not None and name != "instance"
    ]
    return title + (f": {', '.join(given)}" if given else ""), cells


def _answers(rows: list[Row]) -> str:
    """The verdicts of repetitions: `holds`, `violated Agreement 3 of 10`"""
    counts: dict[str, int] = {}
    for row in rows:
        why = row.get("property") or row.get("stopped_by")
        text = str(row["verdict"]).replace("_", " ") + (f" {why}" if why else "")
        counts[text] = counts.get(text, 0) + 1
    return (
        next(iter(counts))
        if len(counts) == 1
        else ", ".join(f"{text} {n} of {len(rows)}" for text, n in counts.items())
    )


def align_table(cells: list[list[str]]) -> list[str]:
    """The lines of a table. Columns of numbers are aligned on the right."""
    widths = [max(map(len, column)) for column in zip(*cells, strict=True)]
    right = [
        all(not x or x[0].isdigit() or x[0] == "-" for x in column[1:])
        for column in zip(*cells, strict=True)
    ]
    return [
        "  ".join(
            x.rjust(w) if r else x.ljust(w) for x, w, r in zip(line, widths, right, strict=True)
        ).rstrip()
        for line in cells
    ]


# as files


def to_csv(found: Mapping[str, list[Any]]) -> str:
    """The columns as CSV.

    Strings that a spreadsheet would read as formulas are prefixed with an apostrophe.
    """
    file = io.StringIO()
    writer = csv.writer(file, lineterminator="\n")
    writer.writerow(found)
    writer.writerows([_plain(value) for value in row] for row in zip(*found.values(), strict=True))
    return file.getvalue()


def _plain(value: Any) -> Any:
    if isinstance(value, str):
        return f"'{value}" if value.startswith(FORMULA) else value
    return "" if value is None else str(value).lower() if isinstance(value, bool) else value


def to_parquet(found: Mapping[str, list[Any]]) -> bytes:
    """The columns as a Parquet file, written by pyarrow or Polars. Raises UsageError."""
    file = io.BytesIO()
    try:
        import pyarrow
        import pyarrow.parquet

        pyarrow.parquet.write_table(pyarrow.table(dict(found)), file)
    except ImportError:
        try:
            import polars
        except ImportError:
            raise UsageError(
                "writing Parquet needs pyarrow or polars",
                "python -m pip install 'spectrace[sweep]'",
            ) from None
        polars.DataFrame(found).write_parquet(file)
    return file.getvalue()


def _uniform(values: list[Any]) -> list[Any]:
    """Converts the values of a column to a single type."""
    types = {type(v) for v in values if v is not None}
    if types <= {int, float} and all(abs(v) < 1 << 63 for v in values if v is not None):
        return [None if v is None else float(v) for v in values] if float in types else values
    return (
        values
        if len(types) < 2 and int not in types
        else [None if v is None else format_value(v) for v in values]
    )


__all__ = [
    "Mean",
    "align_table",
    "axes_of",
    "build_tables",
    "choose_scale",
    "compute_mean",
    "figures_of",
    "flatten_row",
    "format_number",
    "format_quantity",
    "to_columns",
    "to_csv",
    "to_parquet",
]
