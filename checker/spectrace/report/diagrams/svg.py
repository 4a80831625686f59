"""A behaviour as one SVG image, with the text beside its lanes."""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.report.diagrams import lanes
from spectrace.report.diagrams.diagram import Diagram
from spectrace.report.diagrams.layout import CELL, GUTTER, LINE, PAD, DiagramLayout
from spectrace.report.diagrams.page import read_asset, render_line
from spectrace.report.diagrams.text import Line, escape_markup, wrap_pieces

MARGIN = 16


def svg_document(width: float, height: float, title: str, inside: str, more: str = "") -> str:
    """An SVG file.  more: further styles."""
    size = f'width="{width:g}" height="{height:g}" viewBox="0 0 {width:g} {height:g}"'
    style = (
        read_asset("colours.css")
        + ".told { font-size: 13px } .title { font-size: 16px; font-weight: 600 }"
        + more
    )
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" xml:space="preserve" {size} role="img">\n<title>{escape_markup(title)}</title>\n'
        f'<style>{style}</style>\n<rect width="100%" height="100%" style="fill: var(--back)"/>\n{inside}\n</svg>\n'
    )


def svg_text(x: float, y: float, lines: list[Line], look: str = "told") -> Iterator[str]:
    """Lines of text below each other."""
    for i, line in enumerate(lines):
        if line:
            yield f'<text class="{look}" x="{x:g}" y="{y + LINE * i:g}">{render_line(line, "tspan")}</text>'


def render_svg(b: Diagram) -> str:
    """The image."""
    layout = DiagramLayout(b)
    beside = GUTTER + layout.width + 12
    columns = int((beside + layout.columns * CELL) / CELL)
    head = [line for kind, t in _head(b) for line in wrap_pieces([(kind, t)], columns)]
    top = MARGIN + LINE * len(head) + 18
    body = top + layout.head
    out = list(svg_text(MARGIN, MARGIN + 13, head))
    out += [
        f'<g transform="translate({GUTTER} {top})">',
        *lanes.draw_lane_names(layout, layout.head - 4),
        "</g>",
    ]
    out += [
        f'<g transform="translate({GUTTER} {body})">',
        lanes.draw_lifelines(layout, 0, layout.height),
    ]
    out += [*(s.text for s in lanes.draw_shapes(layout)), "</g>"]
    for n, row in enumerate(layout.rows):
        y = body + row.top + PAD + 13
        out += (
            [f'<text class="told d" text-anchor="end" x="{GUTTER - 10}" y="{y:g}">{n}</text>']
            if n
            else []
        )
        out += svg_text(beside, y, row.lines)
    end = body + layout.height
    if b.loop is not None and b.ending:
        start = body + (layout.rows[b.loop + 1].top if b.loop < len(b.steps) else layout.height)
        out.append(
            f'<path d="M6 {start + 6:g}V{end + 14:g}" style="stroke: var(--byz); stroke-width: 3"/>'
        )
        out += svg_text(MARGIN, end + 18, [[("y", b.ending)]])
        end += 28
    why = [line for w in b.why for line in (wrap_pieces([("", w)], columns) or [[]])]
    out += svg_text(MARGIN, end + 26, why)
    height = end + MARGIN + (14 + LINE * len(why) if why else 0)
    return svg_document(
        round(beside + layout.columns * CELL + MARGIN), height, b.title, "\n".join(out)
    )


def _head(b: Diagram) -> Iterator[tuple[str, str]]:
    yield "b", b.title
    if b.claim:
        yield "x" if b.wrong else "b", b.claim
    yield from (("d", f) for f in b.facts)
