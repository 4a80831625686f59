"""State graphs as SVG images, and as HTML pages that can be zoomed and walked (see graph.js)."""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.report.diagrams.document import (
    html_document,
    print_css,
    read_asset,
    render_header,
    svg_document,
    svg_text,
)
from spectrace.core.report.diagrams.graph_layout import MARGIN, Box, GraphLayout, Route
from spectrace.core.report.diagrams.lanes import coord
from spectrace.core.report.diagrams.layout import CHAR_WIDTH, LINE_HEIGHT, SMALL_LINE_HEIGHT
from spectrace.core.report.diagrams.text import display_width, escape_invisible, escape_markup
from spectrace.core.report.graph import GraphDrawing, GraphNode, node_lines

FOOTER = """<footer><nav>
<button id="back" title="back (←)">‹</button>
<button id="zoom-out" title="zoom out (-)">−</button>
<button id="zoom-in" title="zoom in (+)">+</button>
<button id="fit" title="show the whole graph (0)">fit</button><span id="scale" class="d"></span>
<span id="now" aria-live="polite"></span>
<span id="keys">click a state · drag to pan · Ctrl + wheel to zoom · ← back</span>
</nav><div id="state"></div></footer>"""


def render_graph_svg(drawing: GraphDrawing) -> str:
    """Renders the graph as an image, below its name and notes."""
    layout = GraphLayout(drawing)
    heading = [("b", escape_invisible(drawing.name))]
    heading += [("d", escape_invisible(note)) for note in drawing.notes]
    heading_width = max(display_width(text) for _, text in heading) * CHAR_WIDTH + 2 * MARGIN
    heading_height = LINE_HEIGHT * len(heading) + 14
    elements = [
        *svg_text(MARGIN, 28, [[piece] for piece in heading]),
        f'<g transform="translate(0 {heading_height})">',
        *_draw_graph(layout),
        "</g>",
    ]
    width = round(max(layout.width, heading_width))
    height = round(layout.height + heading_height)
    return svg_document(width, height, drawing.name, elements, read_asset("graph.css"))


def render_graph_html(drawing: GraphDrawing) -> str:
    layout = GraphLayout(drawing)
    width = round(layout.width)
    height = round(layout.height)
    size = f'width="{width}" height="{height}" viewBox="0 0 {width} {height}"'
    body = [
        *render_header(
            drawing.name, drawing.notes, claim="; ".join(drawing.violations), is_failure=True
        ),
        f'<main tabindex="0"><svg id="graph" {size} role="img" aria-label="states">',
        *_draw_graph(layout),
        "</svg></main>",
        FOOTER,
    ]
    route_index = {id(route.edge): i for i, route in enumerate(layout.routes)}
    edges = [
        {
            "source": edge.source,
            "target": edge.target,
            "labels": [escape_invisible(label) for label in edge.labels],
            "violation": escape_invisible(edge.wrong),
            "route": route_index.get(id(edge)),
        }
        for edge in drawing.edges
    ]
    nodes = [[escape_invisible(line) for line in node_lines(node)] for node in drawing.nodes]
    style = read_asset("graph.css") + ":root{--foot:170px}" + print_css(width, height)
    data = {"nodes": nodes, "edges": edges}
    return html_document(drawing.name, style, body, data, read_asset("graph.js"))


def _draw_graph(layout: GraphLayout) -> Iterator[str]:
    for index, route in enumerate(layout.routes):
        yield _draw_edge(index, route, is_back_edge=layout.descent(route.edge) <= 0)
    for index, (node, box) in enumerate(zip(layout.drawing.nodes, layout.boxes, strict=True)):
        yield _draw_node(index, node, box)


def _draw_edge(index: int, route: Route, is_back_edge: bool) -> str:
    """Draws an edge with its arrowhead, its label, and a tooltip that lists all its steps."""
    classes = ["edge"]
    if route.edge.is_highlighted:
        classes.append("bad")
    if is_back_edge:
        classes.append("back")
    tooltip = "\n".join(map(escape_markup, route.edge.lines))
    path = f"M{coord(*route.start)}"
    for first, second, end in route.curves:
        path += f"C{coord(*first, *second, *end)}"
    head = f"M{coord(*route.end)}l-4 {8 if is_back_edge else -8}h8z"
    markup = f'<title>{tooltip}</title><path d="{path}"/><path class="tip" d="{head}"/>'
    if route.label_at:
        x, y = route.label_at
        markup += f'<text x="{coord(x)}" y="{coord(y + 4)}">{escape_markup(route.label)}</text>'
    return f'<g class="{" ".join(classes)}" data-e="{index}">{markup}</g>'


def _draw_node(index: int, node: GraphNode, box: Box) -> str:
    classes = ["node"]
    if node.initial:
        classes.append("first")
    if node.wrong:
        classes.append("bad")
    left = box.x - box.width / 2
    size = f'width="{coord(box.width)}" height="{box.height}"'
    markup = f'<rect x="{coord(left)}" y="{coord(box.y)}" {size} rx="5"/><text>'
    for i, line in enumerate(box.lines):
        position = f'x="{coord(left + 8)}" y="{coord(box.y + 15 + SMALL_LINE_HEIGHT * i)}"'
        markup += f"<tspan {position}>{escape_markup(line)}</tspan>"
    return f'<g class="{" ".join(classes)}" data-n="{index}" tabindex="-1">{markup}</text></g>'


FORMATS = {"dot": GraphDrawing.dot, "html": render_graph_html, "svg": render_graph_svg}
