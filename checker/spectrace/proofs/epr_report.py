"""`prove --unbounded --show epr`: prints a spec's quantifier alternation graph and its cycles.

It tells the user why a proof for any size may not terminate. The nodes are sorts, and an edge A → B
stands for "for every A there is a B". Without cycles and arithmetic, the queries are in effectively
propositional logic (EPR), which is decidable. smt/unbounded/epr.py builds the graph.
"""

from __future__ import annotations

from dataclasses import asdict, dataclass
from itertools import pairwise
from typing import Any

from spectrace.core.interface.reports import JudgedResult, Text, text, to_lines
from spectrace.core.interface.spec import Instance
from spectrace.proofs.smt.unbounded.encoding import Encoding
from spectrace.proofs.smt.unbounded.epr import CHANGES, Edge, find_cycles, find_edges

MAX_CAUSES = 4  # that are printed for one edge

SortPair = tuple[str, str]


@dataclass
class EprReport(JudgedResult):
    """The graph of one spec. Without cycles and arithmetic, its queries are decidable."""

    instance: Instance
    edges: list[Edge]
    arithmetic: bool
    """Whether the spec computes with integers."""

    provisional = "done"
    trace = None
    is_prose = True

    def lines(self) -> list[str]:
        """Every edge with its causes; then every cycle, with the changes that would break it."""
        lines = [
            Text(f"{self.instance.model.name}, any sizes: quantifier alternation graph", text.BOLD)
        ]
        for pair in dict.fromkeys((edge.source, edge.target) for edge in self.edges):
            lines += self._format_edge(pair)
        if self.arithmetic:
            lines.append(Text("  integer arithmetic (+ and -) is outside EPR, whatever the graph"))

        all_cycles = find_cycles(self.edges)
        for cycle in all_cycles:
            lines += [Text(""), Text("cycle: " + " → ".join(cycle), text.DOUBT)]
            for pair in pairwise(cycle):
                lines += self._format_edge(pair)
                lines += [Text(f"      to break it here: {fix}") for fix in self._fixes([pair])]
        if all_cycles:
            end = Text("with a cycle the solver may not terminate; `spectrace prove` tries anyway")
        elif self.arithmetic:
            end = Text("no cycle", text.GOOD)
        else:
            end = Text("no cycle: the solver decides every query (EPR)", text.GOOD)
        return to_lines([*lines, Text(""), end])

    def data(self) -> dict[str, Any]:
        return {
            "verdict": self.verdict,
            "spec": self.instance.model.name,
            "file": self.instance.model.source.name,
            "edges": [asdict(edge) for edge in self.edges],
            "arithmetic": self.arithmetic,
            "cycles": [
                {"sorts": cycle, "changes": self._fixes(list(pairwise(cycle)))}
                for cycle in find_cycles(self.edges)
            ],
            "seconds": {"total": self.total},
        }

    def _edges_between(self, pairs: list[SortPair]) -> list[Edge]:
        return [edge for edge in self.edges if (edge.source, edge.target) in pairs]

    def _fixes(self, pairs: list[SortPair]) -> list[str]:
        """The changes to the spec that would remove these edges."""
        return list(dict.fromkeys(CHANGES[edge.kind] for edge in self._edges_between(pairs)))

    def _format_edge(self, pair: SortPair) -> text.Lines:
        causes = self._edges_between([pair])
        lines = [Text("  " + " → ".join(pair))]
        for cause in causes[:MAX_CAUSES]:
            location = f" ({cause.place})" if cause.place else ""
            lines.append(Text(f"      {cause.why}{location}"))
        if len(causes) > MAX_CAUSES:
            lines.append(Text(f"      and {len(causes) - MAX_CAUSES} more"))
        return lines


def build_epr_report(instance: Instance, encoded: Encoding) -> EprReport:
    """Builds the report for a spec that has been encoded for the solver."""
    return EprReport(instance, find_edges(encoded), encoded.numbers)
