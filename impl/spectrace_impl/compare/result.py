"""The result of `spectrace compare`: tables with a column for each protocol.

It is a `Sweep`, whose `rows` have the *figures* (measured values) of each run: of one protocol with
one seed under one *condition*, such as "the leader stops". The tables show their means over the
seeds, and which differences are significant. Only protocols of one *family*, such as locks, are
compared with each other. The condition `SPEC` has the figures of the spec itself (spec.py).

"Row" has two meanings. `self.rows` has a dict for each run, with the protocol under "spec", its
"family", "condition" and "verdict", and each figure under its name. A `Row` is a row of a table.
`TABLES` (figures.py) lists the tables as (title, cells), with a cell (label, condition, figure) for
each of their rows.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from statistics import fmean
from typing import Any

import msgspec

from spectrace.experiments.sweeps.cells import describe_stray_leaders
from spectrace.experiments.sweeps.means import compute_mean
from spectrace.experiments.sweeps.result import Sweep, find_distinct_failures
from spectrace.experiments.sweeps.table import (
    fit_table,
    format_number,
    format_quantity,
)
from spectrace_impl.compare.differences import find_significant, format_ranking
from spectrace_impl.compare.figures import LABELS, NOTE, OMITTED_IF_ZERO, SPEC, TABLES
from spectrace_impl.compare.spec import Tolerance, decode_tolerances

DIFFERENCES = "differences"  # heading of the column of differences
MAX_NAMES = 2  # names shown of properties with the same tolerance
Row = tuple[str, str, str]  # a row of a table: family, condition and figure


@dataclass
class Comparison(Sweep):
    """The results of a comparison.

    `rows` has every run; `tables()` the means, and the differences that the runs support.
    """

    @cached_property
    def protocols(self) -> list[str]:
        return list(dict.fromkeys(row["spec"] for row in self.rows))

    def values(self, condition: str, figure: str) -> dict[str, list[Any]]:
        """The values of a figure for each protocol, one for each run."""
        values: dict[str, list[Any]] = {name: [] for name in self.protocols}
        for row in self.rows:
            if row.get("condition") == condition and row.get(figure) is not None:
                values[row["spec"]].append(row[figure])
        return values

    @cached_property
    def families(self) -> dict[str, list[str]]:
        """The protocols of each family ("requests", "transactions", "decisions", "locks")."""
        families: dict[str, list[str]] = {}
        for row in self.rows:
            if row.get("family") and row["spec"] not in families.setdefault(row["family"], []):
                families[row["family"]].append(row["spec"])
        return families

    def _family_values(self, family: str, condition: str, figure: str) -> dict[str, list[float]]:
        """The values of a figure for the protocols of a family."""
        values = self.values(condition, figure)
        return {name: values[name] for name in self.families[family]}

    def _rows(self) -> Iterator[Row]:
        """Every row of the tables that has values."""
        for family in self.families:
            for _, cells in TABLES:
                for _, condition, figure in cells:
                    if any(self._family_values(family, condition, figure).values()):
                        yield family, condition, figure

    @cached_property
    def supported(self) -> set[tuple[Row, str, str]]:
        """The significant differences: a table row, the protocol with the lower mean, the other."""
        return find_significant({row: self._family_values(*row) for row in self._rows()})

    def _format_differences(self, *row: str) -> str:
        """The supported differences of a row: `raft < zab, multi_paxos`"""
        values = {
            name: fmean(samples) for name, samples in self._family_values(*row).items() if samples
        }
        below = {(low, high) for of, low, high in self.supported if of == row}
        return format_ranking(sorted(values, key=values.__getitem__), below)

    # ── tables ──

    def tables(self) -> list[tuple[str, list[list[str]]]]:
        """Returns each table that has values: its title, and its rows of texts, the head first."""
        tables: list[tuple[str, list[str], Iterable[list[str]]]] = []
        for family, protocols in self.families.items():
            title = f"{family}: " if len(self.families) > 1 else ""
            head = ["", *protocols]
            if len(protocols) > 1:
                head.append(DIFFERENCES)
            for name, cells in TABLES:
                tables.append((title + name, head, self._metric_lines(family, cells)))
        tables.append(("The specs", ["", *self.protocols], self._spec_lines()))
        head = ["", "properties", "instance", "that may stop", "that may crash and restart"]
        title = "Process failures that each property tolerates, found by model checking"
        tables.append((title, head, self._tolerance_lines()))
        return [(title, [head, *lines]) for title, head, rows in tables if (lines := list(rows))]

    def _metric_lines(
        self, family: str, cells: Iterable[tuple[str, str, str]]
    ) -> Iterator[list[str]]:
        for label, condition, figure in cells:
            values = self._family_values(family, condition, figure)
            if not any(values.values()):
                continue
            if figure in OMITTED_IF_ZERO and not any(map(any, values.values())):
                continue
            line = [label, *(self._format_mean(name, condition, values[name]) for name in values)]
            if len(values) > 1:
                line.append(self._format_differences(family, condition, figure))
            yield line

    def _format_mean(self, protocol: str, condition: str, values: list[float]) -> str:
        if not (mean := compute_mean(values)):
            return ""
        runs = [x for x in self.rows if (x["spec"], x.get("condition")) == (protocol, condition)]
        caveat = describe_stray_leaders(runs)
        return format_quantity(mean, "") + (f" ({caveat})" if caveat else "")

    def _spec_lines(self) -> Iterator[list[str]]:
        """Yields the rows about the specs: length, states up to symmetry ("orbits"), and proof."""
        for figure in ("lines", "orbits", "proof"):
            values = [
                samples[0] if samples else "" for samples in self.values(SPEC, figure).values()
            ]
            if any(values):
                yield [
                    LABELS[figure],
                    *(v if isinstance(v, str) else format_number(v) for v in values),
                ]

    def _tolerance_lines(self) -> Iterator[list[str]]:
        """Yields a row for each protocol, group of properties and instance.

        The figure "tolerates" is a list of `Tolerance` as JSON text. Each is for one kind of fault,
        "stop" or "crash", and these become the last two columns.
        """
        for protocol, texts in self.values(SPEC, "tolerates").items():
            if not texts:
                continue
            rows: dict[tuple[str, str], dict[str, str]] = {}
            for tolerance in decode_tolerances(texts[0]):
                instance = tolerance.instance
                if tolerance.sizes:
                    instance += f": {tolerance.sizes}"
                faults = rows.setdefault((_format_names(tolerance.properties), instance), {})
                faults[tolerance.fault] = _format_tolerance(tolerance)
            for (names, instance), faults in rows.items():
                yield [protocol, names, instance, faults.get("stop", ""), faults.get("crash", "")]

    # ── output ──

    def lines(self, verbose: bool = False) -> list[str]:
        lines = [self.plan.title]
        for title, cells in self.tables():
            lines += ["", title, *_format_table(cells)]
        return lines + self._format_caveats(verbose)

    def _format_caveats(self, verbose: bool) -> list[str]:
        several = any(len(names) > 1 for names in self.families.values())
        lines = ["", *(NOTE if several else NOTE[:1])]
        if several and not self.supported:
            lines.append("No difference is significant; more seeds may reveal some.")
        failed = (row for row in self.rows if row["verdict"] != "nothing_found")
        for row in find_distinct_failures(failed):
            verdict = row["verdict"].replace("_", " ")
            text = row["message"] or row["verdict"]
            lines += ["", f"{row['spec']}: {verdict}: {text}", f"  {row['repeated_by']}"]
        return lines + self._format_ending(verbose)

    def data(self) -> dict[str, Any]:
        compared = [self._row_data(*row) for row in self._rows()]
        tolerated = {
            name: msgspec.to_builtins(decode_tolerances(texts[0]))
            for name, texts in self.values(SPEC, "tolerates").items()
            if texts
        }
        return {**super().data(), "compared": compared, "tolerates": tolerated}

    def _row_data(self, *row: str) -> dict[str, Any]:
        means = {
            name: m
            for name, samples in self._family_values(*row).items()
            if (m := compute_mean(samples))
        }
        return {
            **dict(zip(("family", "condition", "figure"), row, strict=True)),
            "protocols": {
                n: {"mean": m.value, "deviation": m.deviation, "runs": m.count}
                for n, m in means.items()
            },
            "supported": [
                {"lower": a, "higher": b} for of, a, b in sorted(self.supported) if of == row
            ],
        }


def _format_table(cells: list[list[str]]) -> list[str]:
    """The lines of a table. If it is too wide, the differences go below it."""
    lines = fit_table(cells, keys=1)
    if cells[0][-1] != DIFFERENCES:
        return lines
    claims = [f"    {row[0]}: {row[-1]}" for row in cells[1:] if row[-1]]
    # A table that fits has one line for each row. Without any claim, the column is dropped.
    if claims and len(lines) == len(cells):
        return lines
    return [*fit_table([row[:-1] for row in cells], keys=1), *claims]


def _format_names(properties: list[str]) -> str:
    rest = len(properties) - MAX_NAMES
    if rest < 2:
        return ", ".join(properties)
    return f"{', '.join(properties[:MAX_NAMES])} and {rest} more"


def _format_tolerance(tolerance: Tolerance) -> str:
    """Describes how many faults of one kind (stops or crashes) the properties tolerate.

    all of one kind          only faults of several kinds of process together break them
    1 Acceptor, 0 Proposer   one more of either breaks them
    all                      every process may stop
    2 of each                that many crashes break nothing, and more were not tried
    """
    if tolerance.together:
        return "all of one kind"
    if tolerance.breaks:
        return ", ".join(f"{n - 1} {process}" for process, n in tolerance.breaks.items())
    return "all" if tolerance.fault == "stop" else f"{max(tolerance.most.values())} of each"
