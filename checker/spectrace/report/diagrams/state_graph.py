"""State graphs as SVG and HTML, without other programs.

A node's layer is its distance from the initial states, so no edge skips a layer downwards. Back
edges are drawn as single curves, not split by dummy nodes as in general layered layouts.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise

from spectrace.base.arguments import suggest_name
from spectrace.base.command_result import embed_page
from spectrace.base.errors import UsageError
from spectrace.core.typed.instance import Instance
from spectrace.report.diagrams.layout import CELL, LANE_CELL, LINE
from spectrace.report.diagrams.page import html_document, print_css, read_asset, render_header
from spectrace.report.diagrams.svg import svg_document, svg_text
from spectrace.report.diagrams.text import (
    display_width,
    escape_invisible,
    escape_markup,
    truncate,
    truncate_middle,
    wrap_pieces,
)
from spectrace.report.graph import GraphDrawing, GraphEdge, InstanceGraph, node_lines

MAX_NODES = 400  # a larger picture is unreadable
MAX_LABELLED = 60  # with more forward edges, only those on the path to a violation are labelled
# characters of a line in a node, and of the text of an edge
MAX_NODE_LINE = 46
MAX_EDGE_TEXT = 34
MAX_ROWS = 8  # of a value in a node
ROW = 14  # the height of a line
# between two nodes, between two layers, and around the picture
NODE_GAP = 26
LAYER_GAP = 54
MARGIN = 24
SWEEPS = 12


@dataclass
class Box:
    """A node and its position.  x, y: the middle of its top edge."""

    lines: list[str]
    width: float
    height: float
    layer: int = 0
    x: float = 0.0
    y: float = 0.0


@dataclass
class Curve:
    """An edge as a cubic Bézier curve.  at: the position of its label."""

    edge: GraphEdge
    points: tuple[tuple[float, float], ...] = ()
    label: str = ""
    at: tuple[float, float] | None = None

    def point(self, t: float) -> tuple[float, float]:
        """A point of the curve, from 0 to 1."""
        u = 1 - t
        weights = (u * u * u, 3 * u * u * t, 3 * u * t * t, t * t * t)
        return sum(w * p[0] for w, p in zip(weights, self.points)), sum(
            w * p[1] for w, p in zip(weights, self.points)
        )


class GraphLayout:
    """The layout of nodes and edges.  Raises UsageError if there are too many."""

    def __init__(self, d: GraphDrawing) -> None:
        if len(d.nodes) > MAX_NODES:
            hint = (
                "take a smaller instance (-i) or smaller sizes (-D); "
                "--to dot writes it for Graphviz"
            )
            raise UsageError(
                f"{d.name} has {len(d.nodes):,} states to draw, "
                f"and more than {MAX_NODES} cannot be read",
                hint,
            )
        self.drawing = d
        self.boxes = [self._box(node_lines(node)) for node in d.nodes]
        self.next: list[list[int]] = [[] for _ in d.nodes]
        for e in d.edges:
            self.next[e.source].append(e.target)
        self.layers = self._layers()
        self._order()
        self._place_columns()
        self.curves = [Curve(e) for e in d.edges if e.source != e.target]
        self._place_rows()
        self.width = (
            max(b.x + b.width / 2 for b in self.boxes) + MARGIN + 40 if self.boxes else 100.0
        )

    def _box(self, lines: Sequence[str]) -> Box:
        shown: list[str] = []
        for line in lines or ["(no variables)"]:
            rows = wrap_pieces([("", truncate(line, MAX_NODE_LINE * MAX_ROWS))], MAX_NODE_LINE)
            shown += ["".join(t for _, t in row) for row in rows[:MAX_ROWS]]
        return Box(shown, max(map(display_width, shown)) * LANE_CELL + 16, len(shown) * ROW + 10)

    def _layers(self) -> list[list[int]]:
        """The nodes by their distance from the initial ones."""
        found = {n: 0 for n, node in enumerate(self.drawing.nodes) if node.initial}
        waiting = deque(found)
        while waiting:
            n = waiting.popleft()
            for m in self.next[n]:
                if m not in found:
                    found[m] = found[n] + 1
                    waiting.append(m)
        layers: list[list[int]] = [[] for _ in range(max(found.values(), default=-1) + 1)]
        for n, layer in found.items():
            self.boxes[n].layer = layer
            layers[layer].append(n)
        return layers

    def _order(self) -> None:
        """Orders each layer by the barycentres of its neighbours in the adjacent layers, to reduce
        crossings.
        """
        beside: list[list[int]] = [[] for _ in self.boxes]
        for a, targets in enumerate(self.next):
            for b in targets:
                if abs(self.boxes[a].layer - self.boxes[b].layer) == 1:
                    beside[a].append(b)
                    beside[b].append(a)
        self.beside = beside
        place = {n: i / len(layer) for layer in self.layers for i, n in enumerate(layer)}
        for sweep in range(SWEEPS):
            step = 1 if sweep % 2 == 0 else -1
            for layer in self.layers[::step]:
                near = {
                    n: [
                        place[m]
                        for m in beside[n]
                        if (self.boxes[n].layer - self.boxes[m].layer) == step
                    ]
                    for n in layer
                }
                layer.sort(key=lambda n: (sum(near[n]) / len(near[n])) if near[n] else place[n])
                place.update((n, (i + 0.5) / len(layer)) for i, n in enumerate(layer))

    def _place_columns(self) -> None:
        """Moves nodes towards the middle of their neighbours, in their order and without
        overlaps.
        """
        for layer in self.layers:
            at = 0.0
            for n in layer:
                self.boxes[n].x = at + self.boxes[n].width / 2
                at += self.boxes[n].width + NODE_GAP
            for n in layer:
                self.boxes[n].x -= at / 2
        for sweep in range(SWEEPS):
            for layer in self.layers[:: 1 if sweep % 2 == 0 else -1]:
                wanted = [
                    [self.boxes[m].x for m in self.beside[n]] or [self.boxes[n].x] for n in layer
                ]
                self._place_layer(layer, [sum(xs) / len(xs) for xs in wanted])
        left = min((b.x - b.width / 2 for b in self.boxes), default=0.0) - MARGIN
        for b in self.boxes:
            b.x -= left

    def _place_layer(self, layer: list[int], wanted: list[float]) -> None:
        """Places a layer at the least squared distance from `wanted`, by pooling: neighbours that
        would overlap move as one block.
        """
        room = [0.0]
        for a, b in pairwise(layer):
            room.append(room[-1] + (self.boxes[a].width + self.boxes[b].width) / 2 + NODE_GAP)
        blocks: list[tuple[float, int]] = []  # mean and count
        for w, r in zip(wanted, room, strict=True):
            mean = w - r
            count = 1
            while blocks and blocks[-1][0] > mean:
                before, n = blocks.pop()
                mean = (before * n + mean * count) / (n + count)
                count = n + count
            blocks.append((mean, count))
        means = [mean for mean, count in blocks for _ in range(count)]
        for n, mean, r in zip(layer, means, room, strict=True):
            self.boxes[n].x = mean + r

    # ── edges ──

    def _place_rows(self) -> None:
        """Places the layers below each other, with room for the texts of the edges between them."""
        down = sum(
            self.boxes[c.edge.source].layer <= self.boxes[c.edge.target].layer for c in self.curves
        )
        every = down <= MAX_LABELLED
        gaps: dict[int, list[Curve]] = {}
        for c in self.curves:
            down = self.boxes[c.edge.source].layer <= self.boxes[c.edge.target].layer
            if (every and down) or c.edge.wrong or c.edge.marked:
                names = [*c.edge.labels, *([c.edge.wrong] if c.edge.wrong else [])]
                short = names[0].partition(" from ")[0]  # an arrow has no room for the sender
                c.label = truncate_middle(short, MAX_EDGE_TEXT) + (
                    f" +{len(names) - 1}" if len(names) > 1 else ""
                )
            a = self.boxes[c.edge.source]
            b = self.boxes[c.edge.target]
            gaps.setdefault(a.layer if b.layer >= a.layer else a.layer - 1, []).append(c)
        y = float(MARGIN)
        levels: dict[int, int] = {}
        for i, layer in enumerate(self.layers):
            for n in layer:
                self.boxes[n].y = y
            levels[i] = self._label_lines(gaps.get(i, []))
            far = max(
                (
                    abs(self.boxes[c.edge.source].x - self.boxes[c.edge.target].x)
                    for c in gaps.get(i, [])
                ),
                default=0.0,
            )
            y += (
                max(self.boxes[n].height for n in layer)
                + LAYER_GAP
                + max(levels[i] * (ROW + 2), min(far / 8, 110))
            )
        self.height = max(y - LAYER_GAP, 0) + MARGIN
        for c in self.curves:
            c.points = self._curve(c.edge)
        self._place_labels([c for c in self.curves if c.label])

    def _label_lines(self, curves: list[Curve]) -> int:
        """How many lines of text a gap needs at least."""
        room = sum(display_width(c.label) * LANE_CELL + 12 for c in curves if c.label)
        wide = max((b.x for b in self.boxes), default=1.0) + 100
        return min(10, round(2.2 * room / wide + 0.5)) if room else 0

    def _curve(self, e: GraphEdge) -> tuple[tuple[float, float], ...]:
        a = self.boxes[e.source]
        b = self.boxes[e.target]
        bottom = a.y + a.height
        if b.layer > a.layer:
            reach = (b.y - bottom) / 2
            return (a.x, bottom), (a.x, bottom + reach), (b.x, b.y - reach), (b.x, b.y)
        if b.layer == a.layer:
            low = max(bottom, b.y + b.height) + 34
            return (a.x, bottom), (a.x, low), (b.x, low), (b.x, b.y + b.height)
        start = (a.x + a.width / 4, a.y)
        end = (b.x + b.width / 4, b.y + b.height)
        reach = max(30.0, (start[1] - end[1]) / 2)
        # around the layers between
        side = 0.0 if a.layer - b.layer == 1 else 60.0 + abs(a.x - b.x) / 8
        return start, (start[0] + side, start[1] - reach), (end[0] + side, end[1] + reach), end

    def _place_labels(self, curves: list[Curve]) -> None:
        """Puts each text on its curve, where no other text and no node is."""
        taken: list[tuple[float, float, float]] = []  # left, right, y
        for c in sorted(
            curves, key=lambda c: (not c.edge.wrong, not c.edge.marked, c.points[0][0])
        ):
            half = display_width(c.label) * LANE_CELL / 2 + 5
            for t in (0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.15, 0.85, 0.1, 0.9):
                x, y = c.point(t)
                x = max(x, half + 4)
                free = all(
                    x + half < left or x - half > right or abs(y - other) > ROW
                    for left, right, other in taken
                )
                if free and not self._on_node(x, y, half):
                    c.at = x, y
                    taken.append((x - half, x + half, y))
                    break

    def _on_node(self, x: float, y: float, half: float) -> bool:
        return any(
            abs(b.x - x) < b.width / 2 + half and b.y - 9 < y < b.y + b.height + 9
            for b in self.boxes
        )

    # ── SVG ──

    def elements(self) -> Iterator[str]:
        """The picture: edges, nodes, and the texts of edges."""
        for i, c in enumerate(self.curves):
            (x0, y0), *rest = c.points
            look = (
                "edge"
                + " bad" * bool(c.edge.wrong or c.edge.marked)
                + " back" * (rest[-1][1] <= y0)
            )
            way = " ".join(f"{x:.1f} {y:.1f}" for x, y in rest)
            names = "\n".join(
                map(escape_markup, [*c.edge.labels, *([c.edge.wrong] if c.edge.wrong else [])])
            )
            yield f'<g class="{look}" data-e="{i}"><title>{names}</title><path d="M{x0:.1f} {y0:.1f}C{way}"/>{_head(c)}</g>'
        for n, (node, b) in enumerate(zip(self.drawing.nodes, self.boxes, strict=True)):
            look = "node" + " first" * node.initial + " bad" * bool(node.wrong)
            box = f'<rect x="{b.x - b.width / 2:.1f}" y="{b.y:.1f}" width="{b.width:.1f}" height="{b.height}" rx="5"/>'
            rows = "".join(
                f'<tspan x="{b.x - b.width / 2 + 8:.1f}" y="{b.y + 15 + ROW * i:.1f}">{escape_markup(line)}</tspan>'
                for i, line in enumerate(b.lines)
            )
            yield f'<g class="{look}" data-n="{n}" tabindex="-1">{box}<text>{rows}</text></g>'
        for i, c in enumerate(self.curves):
            if c.at:
                look = "did" + " crash" * bool(c.edge.wrong or c.edge.marked)
                place = f'x="{c.at[0]:.1f}" y="{c.at[1] + 4:.1f}" text-anchor="middle"'
                yield f'<text class="{look}" data-l="{i}" {place}>{escape_markup(c.label)}</text>'


def _head(c: Curve) -> str:
    """The head of an arrow that arrives from below or above."""
    x, y = c.points[-1]
    up = 1 if c.points[-2][1] > y else -1
    return f'<path class="tip" d="M{x:.1f} {y:.1f}l-4 {8 * up}h8z"/>'


STYLE = """
.edge path { fill: none; stroke: var(--dim); stroke-width: 1.2 }
.edge.back path { opacity: .45 }
.edge path.tip { fill: var(--dim); stroke: none; opacity: 1 }
.edge.bad path { stroke: var(--bad); stroke-width: 2; opacity: 1 }
.edge.bad path.tip { fill: var(--bad) }
.node rect { fill: var(--soft); stroke: var(--lane) }
.node.first rect { stroke: var(--ink); stroke-width: 2.4 }
.node.bad rect { stroke: var(--bad); stroke-width: 2 }
.node.bad tspan:last-child { fill: var(--bad); font-weight: 600 }
.node { cursor: pointer; outline: none }
.node.on rect { fill: var(--pick); stroke: var(--msg); stroke-width: 2.4 }
.edge.on path { stroke: var(--msg); stroke-width: 2; opacity: 1 }
.edge.on path.tip { fill: var(--msg) }
"""


def render_graph_svg(d: GraphDrawing) -> str:
    """The image."""
    places = GraphLayout(d)
    head = [
        [("b", escape_invisible(d.name))],
        *([("d", escape_invisible(note))] for note in d.notes),
    ]
    top = LINE * len(head) + 14
    inside = [
        *svg_text(MARGIN, 28, head),
        f'<g transform="translate(0 {top})">',
        *places.elements(),
        "</g>",
    ]
    wide = max(places.width, *(display_width(line[0][1]) * CELL + 2 * MARGIN for line in head))
    return svg_document(round(wide), round(places.height + top), d.name, "\n".join(inside), STYLE)


def render_graph_html(d: GraphDrawing) -> str:
    """A page in which one can walk from state to state."""
    places = GraphLayout(d)
    size = f'width="{places.width:.0f}" height="{places.height:.0f}"'
    body = [*render_header(d.name, "", False, d.notes), '<main tabindex="0">']
    body += [
        f'<svg id="graph" {size} role="img" aria-label="states">',
        *places.elements(),
        "</svg></main>",
    ]
    body += [
        '<footer><nav><button id="back" title="back (←)">‹</button><span id="now" aria-live="polite"></span>'
    ]
    body += [
        '<span id="keys">click a state, or choose the next step below; ← back</span></nav><div id="state"></div></footer>'
    ]
    edges = [
        (e.source, e.target, [*map(escape_invisible, e.labels)], escape_invisible(e.wrong))
        for e in d.edges
    ]
    drawn = {id(c.edge): i for i, c in enumerate(places.curves)}
    data = {
        "nodes": [[escape_invisible(line) for line in node_lines(node)] for node in d.nodes],
        "edges": [(*e, drawn.get(id(edge))) for e, edge in zip(edges, d.edges, strict=True)],
    }
    sizes = ":root{--foot:190px}" + print_css(places.width, places.height)
    return html_document(
        d.name,
        read_asset("colours.css") + read_asset("page.css") + STYLE + sizes,
        body,
        data,
        read_asset("graph.js"),
    )


FORMATS = {"dot": GraphDrawing.dot, "html": render_graph_html, "svg": render_graph_svg}


class StateGraph:
    """The state graph of a small instance.

    states: how many it has.  every: draw each state, without merging any.
    """

    def __init__(self, instance: Instance, every: bool = False) -> None:
        found = InstanceGraph(instance)
        self.states = len(found.states)
        self.drawing = found.drawing(every)

    def __repr__(self) -> str:
        return f"<StateGraph {self.drawing.name}: {self.states:,} states>"

    def draw(self, form: str = "html") -> str:
        """The graph as text: "html" (a page), "svg", or "dot", the language of Graphviz.

        Raises UsageError if it is too large.
        """
        if form not in FORMATS:
            raise UsageError(
                f"no state graph is called `{form}`",
                suggest_name(str(form), FORMATS) or f"there are {', '.join(FORMATS)}",
            )
        return FORMATS[form](self.drawing)

    def html(self) -> str:
        """A page in which one can walk from state to state."""
        return self.draw("html")

    def _repr_html_(self) -> str:
        """For notebooks."""
        return embed_page(self.html())
