"""A sequence diagram as one SVG image."""

from __future__ import annotations

from spectrace.core.report.diagrams import lanes
from spectrace.core.report.diagrams.diagram import Diagram
from spectrace.core.report.diagrams.document import svg_document, svg_text
from spectrace.core.report.diagrams.layout import (
    CHAR_WIDTH,
    GUTTER,
    LINE_HEIGHT,
    ROW_PADDING,
    DiagramLayout,
)
from spectrace.core.report.diagrams.text import Line, wrap_pieces

MARGIN = 16
ASCENT = 13  # from the top of a line of text to its baseline


def render_svg(diagram: Diagram) -> str:
    """Renders the heading, below it the lanes with the details of each step, then the reason."""
    layout = DiagramLayout(diagram)
    details_x = GUTTER + layout.width + 12
    text_width = details_x + layout.columns * CHAR_WIDTH
    columns = int(text_width / CHAR_WIDTH)

    heading = _heading(diagram, columns)
    names_top = MARGIN + LINE_HEIGHT * (len(heading) + 1)
    lanes_top = names_top + layout.header_height
    elements = [
        *svg_text(MARGIN, MARGIN + ASCENT, heading),
        f'<g transform="translate({GUTTER} {names_top})">',
        *lanes.draw_lane_names(layout),
        "</g>",
        f'<g transform="translate({GUTTER} {lanes_top})">',
        lanes.draw_lifelines(layout, 0, layout.height),
        *(shape.markup for shape in lanes.draw_shapes(layout)),
        "</g>",
    ]
    for number, row in enumerate(layout.rows):
        y = lanes_top + row.top + ROW_PADDING + ASCENT
        if number:
            position = f'text-anchor="end" x="{GUTTER - 10}" y="{y:g}"'
            elements.append(f'<text class="told d" {position}>{number}</text>')
        elements += svg_text(details_x, y, row.lines)

    bottom = lanes_top + layout.height
    if diagram.loop is not None and diagram.ending:  # a bar beside the steps of the cycle
        bar = f"M6 {lanes_top + layout.rows[diagram.loop].bottom + 6:g}V{bottom + 14:g}"
        elements.append(f'<path d="{bar}" class="cycle-bar"/>')
        elements += svg_text(MARGIN, bottom + LINE_HEIGHT, [[("y", diagram.ending)]])
        bottom += 28
    if diagram.why:
        reason = [line for text in diagram.why for line in wrap_pieces([("", text)], columns)]
        elements += svg_text(MARGIN, bottom + 26, reason)
        bottom += 14 + LINE_HEIGHT * len(reason)
    return svg_document(round(text_width + MARGIN), bottom + MARGIN, diagram.title, elements)


def _heading(diagram: Diagram, columns: int) -> list[Line]:
    pieces = [("b", diagram.title)]
    if diagram.claim:
        pieces.append(("x" if diagram.wrong or diagram.is_alarming else "b", diagram.claim))
    pieces += [("d", fact) for fact in diagram.facts]
    return [line for piece in pieces for line in wrap_pieces([piece], columns)]
