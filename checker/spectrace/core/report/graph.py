"""A drawing of a state graph: its nodes and edges, and their text for Graphviz."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from spectrace.core.base.escaping import one_line

RED = ", color=red, fontcolor=red"


@dataclass(frozen=True)
class GraphNode:
    """A state, or several merged states."""

    lines: tuple[str, ...]
    initial: bool = False
    wrong: str = ""
    """The violation in it, if any."""
    count: int = 1
    """How many states it stands for."""


@dataclass
class GraphEdge:
    """All steps from one node to another."""

    source: int
    target: int
    labels: dict[str, None] = field(default_factory=dict)
    wrong: str = ""
    """The violation by one of the steps, if any."""
    marked: bool = False
    """Whether it is on the shortest path to a violation."""

    @property
    def is_highlighted(self) -> bool:
        return self.marked or bool(self.wrong)

    @property
    def lines(self) -> list[str]:
        """The labels of the steps, followed by the violation."""
        return [*self.labels, self.wrong] if self.wrong else [*self.labels]


def node_lines(node: GraphNode) -> list[str]:
    """The text of a node: its values, its number of states, and its violation."""
    lines = list(node.lines)
    if node.count > 1:
        lines.append(f"({node.count:,} states)")
    if node.wrong:
        lines.append(node.wrong)
    return lines


@dataclass(frozen=True)
class GraphDrawing:
    """A state graph, ready to be rendered."""

    name: str
    nodes: list[GraphNode]
    edges: list[GraphEdge]
    merged: int = 0
    """The number of states if some were merged, else 0."""
    checked: bool = True
    """Whether the properties were checked everywhere."""
    caveats: Sequence[str] = ()

    @property
    def violations(self) -> list[str]:
        """What is marked anywhere in the graph."""
        parts: list[GraphNode | GraphEdge] = [*self.nodes, *self.edges]
        return list(dict.fromkeys(part.wrong for part in parts if part.wrong))

    @property
    def notes(self) -> list[str]:
        """Caveats to show with the graph."""
        notes = []
        if not self.nodes:
            notes.append("there is no initial state, or none within the bound")
        if self.merged:
            notes.append(
                f"{self.merged:,} states, merged where they agree on what the properties read"
            )
        if not self.checked:
            notes.append("checking the properties took too long, so violations may be unmarked")
        return [*notes, *self.caveats]

    def dot(self) -> str:
        """Renders the graph for Graphviz."""
        lines = [
            f"digraph {_quote(self.name.partition(' · ')[0])} {{",
            "  node [shape=box, fontname=monospace];",
            "  edge [fontname=monospace];",
            *(f"  // {one_line(note)}" for note in self.notes),
        ]
        for n, node in enumerate(self.nodes):
            label = _quote("\n".join(node_lines(node)))
            style = ", style=bold" if node.initial else ""
            colour = RED if node.wrong else ""
            lines.append(f"  s{n} [label={label}{style}{colour}];")
        for edge in self.edges:
            label = _quote("\n".join(edge.lines))
            colour = RED if edge.is_highlighted else ""
            lines.append(f"  s{edge.source} -> s{edge.target} [label={label}{colour}];")
        return "\n".join([*lines, "}"]) + "\n"


def _quote(text: str) -> str:
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n") + '"'
