"""The lanes of a behaviour as SVG elements.  Each element has its vertical extent, so that rows can be drawn separately and
printed pages break between steps."""

from __future__ import annotations

import math
from collections.abc import Iterator
from dataclasses import dataclass

from spectrace.checker.report.pictures.behaviour import Arrow, DrawnStep
from spectrace.checker.report.pictures.layout import Layout
from spectrace.checker.report.pictures.text import cut, markup

DOT = 5.5


@dataclass(frozen=True)
class Shape:
    """An SVG element between two heights."""

    top: float
    bottom: float
    text: str


def n(x: float) -> str:
    """A coordinate with at most one decimal."""
    return f"{x:.1f}".removesuffix(".0")


def lifelines(layout: Layout, top: float, bottom: float) -> str:
    """The lines of all lanes.  Those of stopped processes end."""
    path = ""
    for lane in layout.behaviour.lanes:
        end = min(bottom, layout.rows[layout.stops[lane]].y) if lane in layout.stops else bottom
        if end > top:
            path += f"M{n(layout.x(lane) or 0)} {n(top)}V{n(end)}"
    return f'<path class="lane" d="{path}"/>' if path else ""


def names(layout: Layout, bottom: float) -> Iterator[str]:
    """The names above the lanes."""
    for lane, lines in zip(layout.behaviour.lanes, layout.names, strict=True):
        x = n(layout.x(lane) or 0)
        first = bottom - 15 * (len(lines) - 1)
        rows = "".join(f'<tspan x="{x}" y="{n(first + 15 * i)}">{markup(t)}</tspan>' for i, t in enumerate(lines))
        yield f'<text class="who"><title>{markup(lane)}</title>{rows}</text>'


def shapes(layout: Layout) -> list[Shape]:
    """Messages, and over them the marks of the steps."""
    b = layout.behaviour
    found = [s for i, a in enumerate(b.arrows) for s in _arrow(layout, i, a)]
    return found + [s for i, step in enumerate(b.steps, 1) for s in _mark(layout, i, step)]


def _mark(layout: Layout, i: int, s: DrawnStep) -> Iterator[Shape]:
    row, kind = layout.rows[i], s.event.kind
    x, y, side = layout.x(s.event.process), row.y, layout.side(i)
    if x is None:
        if kind not in ("loss", "duplication") and layout.behaviour.lanes:  # a step without a process
            yield Shape(y, y, f'<path class="all" d="M{n(layout.left - 12)} {n(y)}H{n(layout.width - layout.right + 12)}"/>')
        return
    look = {"crash": "crash", "stop": "crash", "byzantine": "byz"}.get(kind, "")
    if look == "crash":
        mark = f'<path class="cross" d="M{n(x - 5)} {n(y - 5)}l10 10m0 -10l-10 10"/>'
    else:
        mark = f'<circle class="dot {look}{" bad" if s.wrong else ""}" cx="{n(x)}" cy="{n(y)}" r="{DOT}"/>'
    word = {"crash": "crash", "stop": "stops"}.get(kind, s.event.name)
    if (cells := layout.cells * (1 + (len(layout.behaviour.lanes) == 1))) >= 4:
        anchor = ' text-anchor="end"' if side < 0 else ""
        text = f'<text class="did {look}" x="{n(x + side * 11)}" y="{n(y + 4)}"{anchor}>{markup(cut(word, cells))}</text>'
        yield Shape(y - 8, y + 8, text)
    yield Shape(y - 6, y + 6, mark)


def _arrow(layout: Layout, i: int, a: Arrow) -> Iterator[Shape]:
    """A message: from the step that sends it to the one that receives or loses it."""
    rows, there, to = layout.rows, layout.x(a.sender), layout.x(a.receiver)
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
            yield Shape(end - 6, end + 6, f'<path class="cross" d="M{n(x - 5)} {n(end - 5)}l10 10m0 -10l-10 10"/>')
        return
    if to is None:
        return
    if there is None:
        yield _line(i, "msg", (to - 26, end - 12), (to, end), True)
    elif there == to:
        yield _self_arrow(i, to, end if start is None or layout.far(a) else start, end)
    elif start is None or layout.far(a):  # a long arrow: draw only its two ends
        if start is not None:
            yield _line(i, "msg far", (there, start), (there + math.copysign(layout.gap * 0.36, to - there), start + 13), False)
        yield _line(i, "msg far", (there, end), (to, end), True)
    else:
        yield _line(i, "msg", (there, start), (to, end), True)


def _self_arrow(i: int, x: float, start: float, end: float) -> Shape:
    """A message from a process to itself."""
    start = min(start, end - 14)
    way = f"M{n(x)} {n(start)}C{n(x + 30)} {n(start + 4)} {n(x + 30)} {n(end - 4)} {n(x + DOT + 1)} {n(end)}"
    return Shape(start, end, f'<path class="msg a{i}" d="{way}"/>')


def _line(i: int, look: str, start: tuple[float, float], end: tuple[float, float], head: bool) -> Shape:
    (x0, y0), (x1, y1) = start, end
    if not head:
        text = f'<path class="{look} a{i}" d="M{n(x0)} {n(y0)}L{n(x1)} {n(y1)}"/>'
        return Shape(min(y0, y1), max(y0, y1), text)
    way = math.hypot(x1 - x0, y1 - y0) or 1
    dx, dy = (x1 - x0) / way, (y1 - y0) / way
    tip, back = (x1 - dx * (DOT + 1.5), y1 - dy * (DOT + 1.5)), (x1 - dx * (DOT + 10), y1 - dy * (DOT + 10))
    side = -dy * 4, dx * 4
    corners = [tip, (back[0] + side[0], back[1] + side[1]), (back[0] - side[0], back[1] - side[1])]
    points = "L".join(f"{n(x)} {n(y)}" for x, y in corners) + "Z"
    text = f'<path class="{look} a{i}" d="M{n(x0)} {n(y0)}L{n(back[0])} {n(back[1])}"/><path class="tip a{i}" d="M{points}"/>'
    return Shape(min(y0, y1) - 6, max(y0, y1) + 6, text)
