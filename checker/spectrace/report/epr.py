"""`prove --unbounded --show epr`: the quantifier graph of a model and its cycles, as text and as
JSON.
"""

from __future__ import annotations

from dataclasses import asdict, dataclass
from itertools import pairwise
from typing import Any

from rich.text import Text

from spectrace.base.command_result import CommandResult, to_lines
from spectrace.core.typed.instance import Instance
from spectrace.engines.smt.unbounded.epr import CHANGES, Edge, cycles, edges
from spectrace.engines.smt.unbounded.induction import Unbounded
from spectrace.report import text as report

MAX_SHOWN = 4  # causes that are printed for one edge


@dataclass
class EprReport(CommandResult):
    """The graph of one model."""

    instance: Instance
    edges: list[Edge]
    arithmetic: bool

    verdict = "done"
    trace = None

    def lines(self) -> list[str]:
        """Every edge; then every cycle, with what makes it and what would break it."""
        found = cycles(self.edges)
        out = [
            Text(
                f"{self.instance.model.name}, any sizes: which things exist for which", report.BOLD
            )
        ]
        for pair in dict.fromkeys((e.source, e.target) for e in self.edges):
            out += [Text(f"  {pair[0]} → {pair[1]}"), *self._causes(pair, "      ")]
        if self.arithmetic:
            out.append(
                Text(
                    "  numbers are whole numbers, with + and -: outside of EPR, whatever the graph"
                )
            )
        if not found:
            said = "no cycle" + (
                "" if self.arithmetic else ": the solver decides every query (EPR)"
            )
            return to_lines([*out, Text(""), Text(said, report.GOOD)])
        for cycle in found:
            out += [Text(""), Text("cycle: " + " → ".join(cycle), report.DOUBT)]
            for pair in pairwise(cycle):
                out += [Text(f"  {pair[0]} → {pair[1]}"), *self._causes(pair, "      ")]
                out += [Text(f"      to break it here: {x}") for x in self._changes([pair])]
        end = (
            "on a cycle the solver may make new things for ever; it need not: "
            "`spectrace prove` tries"
        )
        return to_lines([*out, Text(""), Text(end)])

    def data(self) -> dict[str, Any]:
        """The graph as data."""
        found = [
            {"sorts": c, "changes": self._changes(list(pairwise(c)))} for c in cycles(self.edges)
        ]
        return {
            "verdict": self.verdict,
            "spec": self.instance.model.name,
            "file": self.instance.model.source.name,
            "edges": [asdict(e) for e in self.edges],
            "arithmetic": self.arithmetic,
            "cycles": found,
            "seconds": {"total": self.total},
        }

    def _changes(self, pairs: list[tuple[str, str]]) -> list[str]:
        """The changes to the spec that would remove these edges."""
        return list(
            dict.fromkeys(CHANGES[e.kind] for e in self.edges if (e.source, e.target) in pairs)
        )

    def _causes(self, pair: tuple[str, str], pad: str) -> report.Lines:
        mine = [e for e in self.edges if (e.source, e.target) == pair]
        out = [
            Text(f"{pad}{e.why}" + (f" ({e.place})" if e.place else "")) for e in mine[:MAX_SHOWN]
        ]
        return out + (
            [Text(f"{pad}and {len(mine) - MAX_SHOWN} more")] if len(mine) > MAX_SHOWN else []
        )


def build_epr_report(instance: Instance, encoded: Unbounded) -> EprReport:
    """The graph of a model that has been encoded."""
    return EprReport(instance, edges(encoded), encoded.numbers)
