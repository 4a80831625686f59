"""The lanes of a behaviour as SVG elements.  Each element has its vertical extent, so that rows can
be drawn separately and printed pages break between steps.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from dataclasses import dataclass

from spectrace.report.diagrams.diagram import Arrow, DrawnStep
from spectrace.report.diagrams.layout import DiagramLayout
from spectrace.report.diagrams.text import escape_markup, truncate_middle

DOT = 5.5


@dataclass(frozen=True)
class SvgElement:
    """An SVG element between two heights."""

    top: float
    bottom: float
    text: str


def coord(x: float) -> str:
    """A coordinate with at most one decimal."""
    return f"{x:.1f}".removesuffix(".0")


def draw_lifelines(layout: DiagramLayout, top: float, bottom: float) -> str:
    """The lines of all lanes.  Those of stopped processes end."""
    path = ""
    for lane in layout.behaviour.lanes:
        end = min(bottom, layout.rows[layout.stops[lane]].y) if lane in layout.stops else bottom
        if end > top:
            path += f"M{coord(layout.x(lane) or 0)} {coord(top)}V{coord(end)}"
    return f'<path class="lane" d="{path}"/>' if path else ""


def draw_lane_names(layout: DiagramLayout, bottom: float) -> Iterator[str]:
    """The names above the lanes."""
    for lane, lines in zip(layout.behaviour.lanes, layout.names, strict=True):
        x = coord(layout.x(lane) or 0)
        first = bottom - 15 * (len(lines) - 1)
        rows = "".join(
            f'<tspan x="{x}" y="{coord(first + 15 * i)}">{escape_markup(t)}</tspan>'
            for i, t in enumerate(lines)
        )
        yield f'<text class="who"><title>{escape_markup(lane)}</title>{rows}</text>'


def draw_shapes(layout: DiagramLayout) -> list[SvgElement]:
    """Messages, and over them the marks of the steps."""
    b = layout.behaviour
    found = [s for i, a in enumerate(b.arrows) for s in _arrow(layout, i, a)]
    return found + [s for i, step in enumerate(b.steps, 1) for s in _mark(layout, i, step)]


def _mark(layout: DiagramLayout, i: int, s: DrawnStep) -> Iterator[SvgElement]:
    row = layout.rows[i]
    kind = s.event.kind
    x = layout.x(s.event.process)
    y = row.y
    side = layout.side(i)
    if x is None:
        # a step without a process
        if kind not in ("loss", "duplication") and layout.behaviour.lanes:
            yield SvgElement(
                y,
                y,
                f'<path class="all" d="M{coord(layout.left - 12)} {coord(y)}H{coord(layout.width - layout.right + 12)}"/>',
            )
        return
    look = {"crash": "crash", "stop": "crash", "byzantine": "byz"}.get(kind, "")
    if look == "crash":
        mark = f'<path class="cross" d="M{coord(x - 5)} {coord(y - 5)}l10 10m0 -10l-10 10"/>'
    else:
        mark = f'<circle class="dot {look}{" bad" if s.wrong else ""}" cx="{coord(x)}" cy="{coord(y)}" r="{DOT}"/>'
    word = {"crash": "crash", "stop": "stops"}.get(kind, s.event.name)
    if (cells := layout.cells * (1 + (len(layout.behaviour.lanes) == 1))) >= 4:
        anchor = ' text-anchor="end"' if side < 0 else ""
        text = f'<text class="did {look}" x="{coord(x + side * 11)}" y="{coord(y + 4)}"{anchor}>{escape_markup(truncate_middle(word, cells))}</text>'
        yield SvgElement(y - 8, y + 8, text)
    yield SvgElement(y - 6, y + 6, mark)


def _arrow(layout: DiagramLayout, i: int, a: Arrow) -> Iterator[SvgElement]:
    """A message: from the step that sends it to the one that receives or loses it."""
    rows = layout.rows
    there = layout.x(a.sender)
    to = layout.x(a.receiver)
    start = None if a.start is None else rows[a.start].y
    end = None if a.end is None else rows[a.end].y
    if end is None:  # still in the network
        if there is not None and to is not None and start is not None and there != to:
            x = there + math.copysign(layout.gap * 0.36, to - there)
            yield _line(i, "open", (there, start), (x, start + 13), False)
        return
    if a.fate == "lost":
        if there is not None:
            x = (there + to) / 2 if to is not None and to != there else there + layout.gap * 0.4
            first = (there, start) if start is not None and not layout.far(a) else (there, end - 12)
            yield _line(i, "lost", first, (x, end), False)
            yield SvgElement(
                end - 6,
                end + 6,
                f'<path class="cross" d="M{coord(x - 5)} {coord(end - 5)}l10 10m0 -10l-10 10"/>',
            )
        return
    if to is None:
        return
    if there is None:
        yield _line(i, "msg", (to - 26, end - 12), (to, end), True)
    elif there == to:
        yield _self_arrow(i, to, end if start is None or layout.far(a) else start, end)
    elif start is None or layout.far(a):  # a long arrow: draw only its two ends
        if start is not None:
            yield _line(
                i,
                "msg far",
                (there, start),
                (there + math.copysign(layout.gap * 0.36, to - there), start + 13),
                False,
            )
        yield _line(i, "msg far", (there, end), (to, end), True)
    else:
        yield _line(i, "msg", (there, start), (to, end), True)


def _self_arrow(i: int, x: float, start: float, end: float) -> SvgElement:
    """A message from a process to itself."""
    start = min(start, end - 14)
    way = (
        f"M{coord(x)} {coord(start)}C{coord(x + 30)} {coord(start + 4)} {coord(x + 30)} "
        f"{coord(end - 4)} {coord(x + DOT + 1)} {coord(end)}"
    )
    return SvgElement(start, end, f'<path class="msg a{i}" d="{way}"/>')


def _line(
    i: int, look: str, start: tuple[float, float], end: tuple[float, float], head: bool
) -> SvgElement:
    (x0, y0) = start
    (x1, y1) = end
    if not head:
        text = f'<path class="{look} a{i}" d="M{coord(x0)} {coord(y0)}L{coord(x1)} {coord(y1)}"/>'
        return SvgElement(min(y0, y1), max(y0, y1), text)
    way = math.hypot(x1 - x0, y1 - y0) or 1
    dx = (x1 - x0) / way
    dy = (y1 - y0) / way
    tip = (x1 - dx * (DOT + 1.5), y1 - dy * (DOT + 1.5))
    back = (x1 - dx * (DOT + 10), y1 - dy * (DOT + 10))
    side = -dy * 4, dx * 4
    corners = [tip, (back[0] + side[0], back[1] + side[1]), (back[0] - side[0], back[1] - side[1])]
    points = "L".join(f"{coord(x)} {coord(y)}" for x, y in corners) + "Z"
    text = f'<path class="{look} a{i}" d="M{coord(x0)} {coord(y0)}L{coord(back[0])} {coord(back[1])}"/><path class="tip a{i}" d="M{points}"/>'
    return SvgElement(min(y0, y1) - 6, max(y0, y1) + 6, text)
