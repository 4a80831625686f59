"""The result of `spectrace sweep`: its rows, and the tables, plots and files derived from them.

A sweep executes a command such as `check` for many combinations of arguments, which its plan
lists. Each execution is a run, and gives a row: a dict of its arguments, its verdict, its
measurements, and the command line that repeats it (`repeated_by`). Rows of earlier sweeps are
reused from a SQLite store. table.py, plots.py and page.py do the formatting.
"""

from __future__ import annotations

import re
import shutil
import textwrap
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import msgspec

from spectrace.core.interface.errors import Exit, UsageError
from spectrace.core.interface.files import OutputKind, check_output, is_stream, spec_files
from spectrace.core.interface.reports import (
    JudgedResult,
    NotChecked,
    format_count,
    format_not_checked,
)
from spectrace.core.interface.runtime import replace
from spectrace.experiments.sweeps import table
from spectrace.experiments.sweeps.cells import Cell, Samples, find_cells
from spectrace.experiments.sweeps.kind import FAILED, Row
from spectrace.experiments.sweeps.plan import Plot, SweepPlan

MAX_LINES = 60  # of a table in the terminal
MAX_REASONS = 5  # distinct failure messages shown
IMAGE_FORMATS = (".svg", ".png", ".pdf")
TABLE_FORMATS = (".csv", ".json", ".parquet")
FORMATS = (*TABLE_FORMATS, ".html", *IMAGE_FORMATS)


@dataclass
class Sweep(JudgedResult):
    """The results of a sweep, one row for each run, in the order of the file.

    `pandas.DataFrame(sweep.rows)` and `polars.DataFrame(sweep.columns)` are tables of them."""

    rows: list[Row]
    plan: SweepPlan = field(repr=False)
    ran: int = 0
    """The number of runs executed now rather than read from the store."""
    released: int = 0
    """The number of stored runs that were made with an earlier text of a shipped spec."""

    omissions: dict[str, list[NotChecked]] = field(default_factory=dict, repr=False)
    """What each run has not checked, by its `key`."""

    samples: Samples = field(default_factory=dict, repr=False)

    biased: set[str] = field(default_factory=set, repr=False)
    """The keys of the stored runs that `retry` would repeat for their figures."""

    exits: dict[str, int] = field(default_factory=dict, repr=False)
    """The exit code of each run that neither passes nor fails as its instance expects."""

    @property
    def provisional(self) -> str:  # type: ignore[override]
        """That of the first run that has failed or has no verdict, or else "done"."""
        return str(self._deciding["verdict"]) if self._deciding else "done"

    @property
    def verdict_exit(self) -> int:
        return self.exits[self._deciding["key"]] if self._deciding else Exit.OK

    @property
    def _exits_without_gaps(self) -> dict[str, int]:
        """The gaps of a run are in `not_checked`, which has the reasons."""
        explained = {key for key, entries in self.omissions.items() for x in entries if x.is_gap}
        return {k: x for k, x in self.exits.items() if x != Exit.UNKNOWN or k not in explained}

    @property
    def _deciding(self) -> Row | None:
        codes = self._exits_without_gaps
        rows = (row for row in self.rows if row["key"] in codes)
        return min(rows, key=lambda x: codes[x["key"]] in (Exit.USAGE, Exit.UNKNOWN), default=None)

    def _find_cells(self) -> list[Cell]:
        return find_cells(self.plan, self.rows, self.samples)

    @property
    def not_checked(self) -> list[NotChecked]:
        entries = (entry for run in self.omissions.values() for entry in run)
        # Seeds give entries that differ only in a time or the number of a step.
        alike = {replace(x, reason=re.sub(r"\b\d[\d.,]*", "", x.reason)): x for x in entries}
        return list(alike.values())

    def __len__(self) -> int:
        return len(self.rows)

    def __iter__(self) -> Iterator[Row]:
        return iter(self.rows)

    @property
    def columns(self) -> dict[str, list[Any]]:
        """The results by column."""
        return table.to_columns(self.rows, table.figures_of(self.plan), bool(self.plan.measure))

    def tables(self) -> list[tuple[str, list[list[str]]]]:
        """Titles and cells, with repetitions aggregated."""
        return table.build_tables(self._find_cells(), self.plan)

    @property
    def summary(self) -> list[Row]:
        """A row for each metric of each cell, with its mean or pooled value and 95% interval."""
        return table.to_rows(table.summarise_cells(self._find_cells(), self.plan, self.biased))

    def verbose(self) -> list[str]:
        return self.lines(verbose=True)

    def lines(self, verbose: bool = False) -> list[str]:
        lines = [self.plan.title] if self.plan.title else []
        for title, cells in self.tables():
            shown = cells[: MAX_LINES + 1]
            rest = len(cells) - MAX_LINES - 1
            if lines:
                lines.append("")
            lines += textwrap.wrap(
                title, shutil.get_terminal_size().columns, subsequent_indent="    "
            )
            lines += table.fit_table(shown, keys=shown[0].index("verdict"))
            if rest > 0:
                lines.append(f"  … and {rest:,} more lines; -o FILE.csv writes all")
        return lines + self._format_caveats(verbose)

    def _format_caveats(self, verbose: bool) -> list[str]:
        """All that follows the tables, in the terminal and on a page."""
        lines = []
        for row in find_distinct_failures(row for row in self.rows if row["verdict"] in FAILED):
            lines += ["", f"{row['verdict']}: {row['message']}", f"  {row['repeated_by']}"]
        for row in self.rows:
            if row["verdict"] not in FAILED and self.exits.get(row["key"]) == Exit.BUG:
                problem = "a bug in spectrace has left this result without its audit or a hint"
                lines += ["", f"{row['verdict']}: {problem}", f"  {row['repeated_by']}"]
        return lines + self._format_ending(verbose)

    def _format_ending(self, verbose: bool) -> list[str]:
        lines = ["", *format_not_checked(self.not_checked, verbose=verbose), self._format_totals()]
        if row := self._deciding:
            failure = f"{row['verdict']} {row.get('property') or ''}".rstrip()
            lines.append(f"exit code {self.verdict_exit}: {failure} in `{row['repeated_by']}`")
        return lines + self.format_declarations()

    def _format_totals(self) -> str:
        totals = format_count(len(self.rows), "run")
        if failed := sum(row["verdict"] in FAILED for row in self.rows):
            totals += f", {failed:,} failed"
        if stored := len(self.rows) - self.ran:
            totals += f", {stored:,} of them from the store"
        if self.released:
            totals += f", {self.released:,} of them with an earlier release's text of the spec"
        return totals

    def data(self) -> dict[str, Any]:
        rows = table.to_rows(self.columns)
        for row in rows:
            row["not_checked"] = [entry.data() for entry in self.omissions.get(row["key"], ())]
        return {
            "verdict": self.verdict,
            "not_checked": self.not_checked_data(),
            "title": self.plan.title,
            "ran": self.ran,
            "seconds": self.total,
            "runs": rows,
        }

    def _repr_html_(self) -> str:
        """Returns the plots and tables as HTML, which a notebook displays."""
        from spectrace.experiments.sweeps.page import render_results
        from spectrace.experiments.sweeps.plots import is_installed

        cells = self._find_cells() if is_installed() else []
        return render_results(self.plan, cells, self.tables(), self._format_caveats(True))

    def save(self, output: str | Path) -> list[str]:
        """Writes a file in the format of its extension: csv, json, parquet, html, svg, png or pdf.

        `-` is csv on stdout. With several plots, each file name also has the plot's name. Returns
        the files. Raises UsageError.
        """
        path = validate_output(output, self.plan)
        if path.suffix in IMAGE_FORMATS:
            from spectrace.experiments.sweeps.plots import draw

            files = _name_plots(path, self.plan)
            for file, plot in files.items():
                spec_files.write(
                    file, draw(plot, self._find_cells(), path.suffix[1:]), OutputKind.PLOT
                )
            return [str(file) for file in files]
        match path.suffix:
            case ".html":
                from spectrace.experiments.sweeps.page import render_page

                page = render_page(self.plan, self._repr_html_(), self.columns)
                spec_files.write(path, page, OutputKind.SWEEP_PAGE)
            case _:
                _write_table(path, self.columns, self.data(), OutputKind.TABLE)
        return [str(path)]

    def save_summary(self, output: str | Path) -> list[str]:
        """Like `save`, for the `summary`: csv, json or parquet."""
        path = validate_output(output, self.plan, is_summary=True)
        columns = table.summarise_cells(self._find_cells(), self.plan, self.biased)
        _write_table(path, columns, table.to_rows(columns), OutputKind.SUMMARY)
        return [str(path)]


def _name_plots(path: Path, plan: SweepPlan) -> dict[Path, Plot]:
    several = len(plan.plots) > 1
    return {path.with_stem(f"{path.stem}-{p.name}") if several else path: p for p in plan.plots}


def _write_table(
    path: Path, columns: dict[str, list[Any]], as_json: object, kind: OutputKind
) -> None:
    if path.suffix == ".json":
        spec_files.write(
            path, msgspec.json.format(msgspec.json.encode(as_json), indent=1) + b"\n", kind
        )
    elif path.suffix == ".parquet":
        spec_files.write(path, table.to_parquet(columns), kind)
    else:
        spec_files.write(path, table.to_csv(columns), kind)


def find_distinct_failures(failed: Iterable[Row]) -> list[Row]:
    """Returns the first failed run with each error message, for at most MAX_REASONS messages."""
    by_message: dict[str, Row] = {}
    for row in failed:
        by_message.setdefault(row["message"] or row["verdict"], row)
    return list(by_message.values())[:MAX_REASONS]


def validate_output(output: str | Path, plan: SweepPlan, is_summary: bool = False) -> Path:
    """Checks that this output can be written for the plan, and returns its path.

    Raises UsageError.
    """
    path = Path(output)
    formats = TABLE_FORMATS if is_summary else FORMATS
    if path.suffix not in formats and not is_stream(path):
        raise UsageError(
            f"{output}: the file extension must name a known format", f"one of {', '.join(formats)}"
        )
    if path.suffix in IMAGE_FORMATS and not plan.plots:
        raise UsageError(
            f"{output}: the sweep describes no plot",
            "begin one with [[plot]], and name its columns x and y",
        )
    if path.suffix in IMAGE_FORMATS or (path.suffix == ".html" and plan.plots):
        from spectrace.experiments.sweeps.plots import check_installed

        check_installed()
    if path.suffix in IMAGE_FORMATS:
        for file in _name_plots(path, plan):
            check_output(file, OutputKind.PLOT)
    elif path.suffix == ".html":
        check_output(path, OutputKind.SWEEP_PAGE)
    else:
        check_output(path, OutputKind.SUMMARY if is_summary else OutputKind.TABLE)
    return path
