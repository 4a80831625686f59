"""The answer of a comparison: a sweep whose tables have a column for each protocol."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from statistics import fmean
from typing import Any

import msgspec

from spectrace.report.text import format_count
from spectrace.tools.sweeps.kind import FAILED
from spectrace.tools.sweeps.result import Sweep
from spectrace.tools.sweeps.table import align_table, compute_mean, format_number, format_quantity
from spectrace_impl.compare.differences import find_significant, format_ranking
from spectrace_impl.compare.figures import LABELS, NOTE, OMITTED_IF_ZERO, SPEC, TABLES
from spectrace_impl.compare.spec import Tolerance, decode_tolerances

DIFFERENCES = "differences"  # heading of the column of differences
MAX_COLUMNS = 120  # characters
MAX_REASONS = 5  # messages shown for runs that failed or found something wrong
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
        found: dict[str, list[Any]] = {name: [] for name in self.protocols}
        for row in self.rows:
            if row.get("condition") == condition and row.get(figure) is not None:
                found[row["spec"]].append(row[figure])
        return found

    @cached_property
    def families(self) -> dict[str, list[str]]:
        """The protocols of each family ("requests", "transactions", "decisions", "locks")."""
        found: dict[str, list[str]] = {}
        for row in self.rows:
            if row.get("family") and row["spec"] not in found.setdefault(row["family"], []):
                found[row["family"]].append(row["spec"])
        return found

    def measured(self, family: str, condition: str, figure: str) -> dict[str, list[float]]:
        """The values of a figure for the protocols of a family."""
        values = self.values(condition, figure)
        return {name: values[name] for name in self.families[family]}

    def _rows(self) -> Iterator[Row]:
        """Every row of the tables that has values."""
        every = [(condition, figure) for _, cells in TABLES for _, condition, figure in cells]
        yield from (
            (f, *row)
            for f in self.families
            for row in every
            if any(self.measured(f, *row).values())
        )

    @cached_property
    def supported(self) -> set[tuple[Row, str, str]]:
        """The differences that can be claimed: a row of the tables, the protocol with the lower
        mean, and the other.
        """
        return find_significant({row: self.measured(*row) for row in self._rows()})

    def claimed(self, *row: str) -> str:
        """The supported differences of a row: `raft < zab, multi_paxos`"""
        values = {name: fmean(found) for name, found in self.measured(*row).items() if found}
        below = {(low, high) for of, low, high in self.supported if of == row}
        return format_ranking(sorted(values, key=lambda name: values[name]), below)

    # ── tables ──

    def tables(self) -> list[tuple[str, list[list[str]]]]:
        found: list[tuple[str, list[str], Iterable[list[str]]]] = []
        for family, protocols in self.families.items():
            title = f"{family}: " if len(self.families) > 1 else ""
            head = ["", *protocols, *([DIFFERENCES] if len(protocols) > 1 else [])]
            found += [(title + of, head, self._lines(family, cells)) for of, cells in TABLES]
        found.append(("The specs", ["", *self.protocols], self._specs()))
        head = ["", "properties", "instance", "that may stop", "that may crash and restart"]
        found.append(
            (
                "Processes that may fail until a property breaks, as a search found",
                head,
                self._tolerances(),
            )
        )
        return [(title, [head, *lines]) for title, head, rows in found if (lines := list(rows))]

    def _lines(self, family: str, cells: Iterable[tuple[str, str, str]]) -> Iterator[list[str]]:
        for label, condition, figure in cells:
            values = self.measured(family, condition, figure)
            if any(values.values()) and (
                figure not in OMITTED_IF_ZERO or any(map(any, values.values()))
            ):
                means = [compute_mean(found) for found in values.values()]
                claim = [self.claimed(family, condition, figure)] if len(values) > 1 else []
                yield [label, *(format_quantity(m, "") if m else "" for m in means), *claim]

    def _specs(self) -> Iterator[list[str]]:
        for figure in ("lines", "orbits", "proof"):
            values = [found[0] if found else "" for found in self.values(SPEC, figure).values()]
            if any(values):
                yield [
                    LABELS[figure],
                    *(v if isinstance(v, str) else format_number(v) for v in values),
                ]

    def _tolerances(self) -> Iterator[list[str]]:
        for protocol, texts in self.values(SPEC, "tolerates").items():
            found: dict[tuple[str, str], dict[str, str]] = {}
            for t in decode_tolerances(texts[0]) if texts else ():
                where = t.instance + (f": {t.sizes}" if t.sizes else "")
                found.setdefault((_names(t.properties), where), {})[t.fault] = _tolerated(t)
            for (names, instance), faults in found.items():
                yield [protocol, names, instance, faults.get("stop", ""), faults.get("crash", "")]

    # ── the answer ──

    def lines(self) -> list[str]:
        lines = [self.plan.title]
        for title, cells in self.tables():
            lines += ["", title, *(f"  {line}" for line in _shown(cells))]
        several = any(len(names) > 1 for names in self.families.values())
        lines += ["", *(NOTE if several else NOTE[:1])]
        lines += (
            ["No difference is supported here; more seeds may support some."]
            if several and not self.supported
            else []
        )
        wrong = {
            row["message"] or row["verdict"]: row
            for row in reversed(self.rows)
            if row["verdict"] != "nothing_found"
        }
        for text, row in list(reversed(wrong.items()))[:MAX_REASONS]:
            lines += [
                "",
                f"{row['spec']}: {row['verdict'].replace('_', ' ')}: {text}",
                f"  {row['repeated_by']}",
            ]
        failed = sum(row["verdict"] in FAILED for row in self.rows)
        return [
            *lines,
            "",
            format_count(len(self.rows), "run") + (f", {failed:,} failed" if failed else ""),
        ]

    def data(self) -> dict[str, Any]:
        compared = [self._compared(*row) for row in self._rows()]
        tolerated = {
            name: msgspec.to_builtins(decode_tolerances(t[0]))
            for name, t in self.values(SPEC, "tolerates").items()
            if t
        }
        return {**super().data(), "compared": compared, "tolerates": tolerated}

    def _compared(self, *row: str) -> dict[str, Any]:
        means = {
            name: m for name, found in self.measured(*row).items() if (m := compute_mean(found))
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


def _shown(cells: list[list[str]]) -> list[str]:
    """The lines of a table.  If it is too wide, the differences go below their rows."""
    lines = align_table(cells)
    if cells[0][-1] != DIFFERENCES or max(map(len, lines)) <= MAX_COLUMNS:
        return lines
    values = align_table([row[:-1] for row in cells])
    claims = ["", *(row[-1] for row in cells[1:])]
    return [
        x
        for pair in zip(values, claims, strict=True)
        for x in (pair[0], *([f"    {pair[1]}"] if pair[1] else []))
    ]


def _names(properties: list[str]) -> str:
    rest = len(properties) - MAX_NAMES
    return (
        ", ".join(properties)
        if rest < 2
        else f"{', '.join(properties[:MAX_NAMES])} and {rest} more"
    )


def _tolerated(t: Tolerance) -> str:
    """The tolerated faults as text: `all`, `1 Acceptor, 0 Proposer`, or `2 of each` (more crashes
    were not tried).
    """
    if t.together:
        return "all of one kind"
    if t.breaks:
        return ", ".join(f"{n - 1} {process}" for process, n in t.breaks.items())
    return "all" if t.fault == "stop" else f"{max(t.most.values())} of each"


__all__ = ["Comparison"]
