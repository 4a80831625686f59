"""The layout of a sequence diagram.

All texts have a font of fixed width, so their sizes are known without a browser.  Each step is a
row, and rows are as high as the text beside them.  Coordinates are pixels.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from itertools import accumulate

from rich.cells import chop_cells

from spectrace.report.diagrams.diagram import Arrow, Diagram, DrawnStep
from spectrace.report.diagrams.text import (
    Line,
    display_width,
    escape_invisible,
    truncate,
    truncate_middle,
    wrap_pieces,
)

# the width of a character in the text beside the lanes, and in the lanes
CELL = 7.83
LANE_CELL = 6.63
# the height of a line, and the space above and below the lines of a row
LINE = 18
PAD = 8
COLUMNS = (58, 84)  # minimum and maximum columns of the text beside the lanes
MIN_COLUMNS = 32  # minimum columns if all lines are short
SCREEN = 1250  # the target width; the text gets fewer columns to stay within it
MAX_LINES = 12  # lines of text beside one step; the page shows the rest when the step is selected
GUTTER = 46  # for the numbers of the steps
MAX_ARROW_ROWS = 16  # rows; a message that takes longer is drawn as two ends


@dataclass(frozen=True)
class StepRow:
    """One step and the text beside it.  y: of its mark in the lanes."""

    top: float
    height: float
    lines: list[Line]

    @property
    def y(self) -> float:
        return self.top + PAD + LINE / 2

    @property
    def bottom(self) -> float:
        return self.top + self.height


class DiagramLayout:
    """The positions of lanes and rows.  screen: the target width."""

    def __init__(self, b: Diagram, screen: int = SCREEN) -> None:
        self.behaviour = b
        self.stops = {
            s.event.process: n for n, s in enumerate(b.steps, 1) if s.event.kind == "stop"
        }
        self.place: dict[str | None, int] = {lane: i for i, lane in enumerate(b.lanes)}
        n = max(1, len(b.lanes))
        longest = max(
            [
                9,
                *(display_width(s.event.name) for s in b.steps),
                *(display_width(p) / 2 for p in b.lanes),
            ]
        )
        room = (screen - GUTTER - COLUMNS[0] * CELL - 30) / (n + 0.6)  # with the margins
        self.gap = round(min(longest * LANE_CELL + 34, max(room, 76), 168))
        self.cells = int((self.gap - 22) / LANE_CELL)  # characters that fit between two lanes
        self.sides = dict(map(self._side, b.arrows))
        self.names = [_name(p, int((self.gap - 8) / LANE_CELL)) for p in b.lanes]
        self.left = self._margin(0, -1)
        self.right = self._margin(-1, 1)
        self.width = round(self.left + self.right + (n - 1) * self.gap)
        self.head = max([1, *map(len, self.names)]) * 15 + 14
        room = int((screen - GUTTER - self.width - 30) / CELL)
        self.columns = min(max(room, COLUMNS[0]), COLUMNS[1])
        texts = (
            [_beginning(b, self.columns), *(step_text(s, self.columns) for s in b.steps)]
            if b.steps or b.first
            else []
        )
        lines = (sum(display_width(part) for _, part in line) for text in texts for line in text)
        self.columns = min(self.columns, max([MIN_COLUMNS, *lines]))
        heights = [max(1, len(t)) * LINE + 2 * PAD for t in texts]
        tops = [0, *accumulate(heights)]
        self.rows = [
            StepRow(top, height, text)
            for top, height, text in zip(tops, heights, texts, strict=False)
        ]
        self.height = tops[-1]

    def _side(self, a: Arrow) -> tuple[int | None, int]:
        """The receiving step of an arrow, and the side for its text: opposite to where the arrow
        comes from.
        """
        at = self.place
        return a.end, -1 if a.sender in at and a.receiver in at and at[a.sender] > at[
            a.receiver
        ] else 1

    def _margin(self, lane: int, side: int) -> float:
        """The space beside the first or last lane, for its name and the texts of its steps."""
        b = self.behaviour
        if not b.lanes:
            return 24
        own = [
            display_width(s.event.name)
            for n, s in enumerate(b.steps, 1)
            if s.event.process == b.lanes[lane] and self.side(n) == side
        ]
        name = max(map(display_width, self.names[lane])) * LANE_CELL / 2
        return max(
            name + 6,
            18,
            min(max(own, default=0), 2 * self.cells if len(b.lanes) == 1 else self.cells)
            * LANE_CELL
            + 18,
        )

    def side(self, n: int) -> int:
        """The side for the text of step n: 1 is right, -1 left."""
        return self.sides.get(n, 1)

    def x(self, lane: str | None) -> float | None:
        """The x position of a lane."""
        return self.left + self.place[lane] * self.gap if lane in self.place else None

    def far(self, a: Arrow) -> bool:
        return a.start is not None and a.end is not None and a.end - a.start > MAX_ARROW_ROWS


def _name(name: str, cells: int) -> list[str]:
    """The name of a lane in up to three lines."""
    lines = [""]
    for part in re.findall(r"[^\s_./:-]*[\s_./:-]*", escape_invisible(name)):
        for word in [part] if display_width(part) <= cells else chop_cells(part, cells):
            if display_width(lines[-1] + word) > cells:
                lines.append("")
            lines[-1] += word
    return lines if len(lines) <= 3 else [*lines[:2], truncate_middle("".join(lines[2:]), cells)]


def _beginning(b: Diagram, columns: int) -> list[Line]:
    """The initial state.

    If all cells of a variable have the same value, they share a line: `phase[…]: idle`.
    """
    groups: dict[str, list[tuple[str, str]]] = {}
    for path, value in b.first:
        groups.setdefault(path.partition("[")[0], []).append((path, value))
    rows: list[tuple[str, str]] = []
    for name, cells in groups.items():
        same = len(cells) > 1 and len({v for _, v in cells}) == 1
        rows += [(f"{name}[…]", cells[0][1])] if same else cells
    return _limited(
        [
            wrap_pieces([("b", b.begin)], columns),
            *(
                wrap_pieces(
                    [("", p), ("d", ": "), ("", truncate(v, MAX_LINES * columns))], columns, 2
                )
                for p, v in rows
            ),
        ]
    )


def step_text(s: DrawnStep, columns: int) -> list[Line]:
    """The text beside a step: what happens, what it sends, and what it changes."""
    most = MAX_LINES * columns  # more of a text is never shown
    out = [wrap_pieces([("b", truncate(s.label, most))], columns)]
    out += (
        [wrap_pieces([("d", "sends "), ("m", truncate(", ".join(s.sends), most))], columns, 2)]
        if s.sends
        else []
    )
    for c in s.changes:
        new = [("n", truncate(c.short or c.new, most))]
        old = [("", truncate(c.old, most)), ("d", " → ")] if c.old and not c.short else []
        out.append(wrap_pieces([("", c.path), ("d", ": "), *old, *new], columns, 2))
    return _limited(out)


def _limited(parts: list[list[Line]]) -> list[Line]:
    """The lines of all parts, truncated to MAX_LINES with a count of the omitted parts."""
    lines = [line for part in parts for line in part]
    if len(lines) <= MAX_LINES:
        return lines
    shown: list[Line] = []
    for n, part in enumerate(parts):
        if len(shown) + len(part) >= MAX_LINES:
            # show at least the start of a long first value
            rest = part[: MAX_LINES - 1 - len(shown)] if n < 2 else []
            more = len(parts) - n
            return [*shown, *rest, [("d", f"  … and {more} more" if not rest else "  …")]]
        shown += part
    return shown
