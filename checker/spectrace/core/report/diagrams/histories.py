"""Draws a history of client operations as a timeline in HTML or SVG.

Each client has a row, in which an operation is a bar from its invocation to its response. A line
joins the linearization points in the longest valid order that was found, and the operation that
cannot come next is marked.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise

from spectrace.core.base.command_result import CommandResult
from spectrace.core.report.diagrams.document import (
    html_document,
    print_css,
    read_asset,
    render_header,
    svg_document,
    svg_text,
)
from spectrace.core.report.diagrams.layout import CHAR_WIDTH, LINE_HEIGHT, SMALL_CHAR_WIDTH
from spectrace.core.report.diagrams.text import (
    display_width,
    escape_invisible,
    escape_markup,
    truncate_middle,
)

MARGIN = 16
CHART_TOP = 30  # leaves space for the states above the bars
BAR_HEIGHT = 20
ROW_HEIGHT = 34
EVENT_GAP = 12  # the least distance between two consecutive events
MAX_BAR_COLUMNS = 34
MAX_NAME_COLUMNS = 24
PRINT_WIDTH = 1020  # of a wider chart, only the end is printed

FOOTER = """<footer><nav>
<button id="back" title="back (←)">‹</button><button id="next" title="next (→)">›</button>
<span id="now" aria-live="polite"></span><span id="keys">← → in linearization order</span>
</nav></footer>"""


@dataclass(frozen=True)
class OperationBar:
    """One operation of a client."""

    process: str
    text: str
    lines: str
    """Where it is in the history file, as text."""
    start: int
    """The position of its invocation in the sequence of events."""
    end: int | None
    """The position of its response, if it has one."""
    order: int | None = None
    """Its position in the partial linearization, if it is part of that."""
    state: str = ""
    """The state of the object after it."""
    stuck: bool = False
    """Whether it is the operation that cannot be linearized."""

    @property
    def caption(self) -> str:
        return truncate_middle(self.text, MAX_BAR_COLUMNS)

    @property
    def min_width(self) -> float:
        return display_width(self.caption) * SMALL_CHAR_WIDTH + 26


@dataclass
class Timeline:
    """A part of a history and its verdict, ready to be rendered."""

    title: str
    claim: str
    """The verdict in one line."""
    facts: Sequence[str]
    """Further lines about the verdict."""
    operations: Sequence[OperationBar]
    why: Sequence[str]
    """The lines that explain the failure; none for a history that is linearizable."""
    before: str = ""
    """The state of the object before the first operation that is shown."""


class Chart:
    """The layout of a timeline. The x axis shows the order of events, not their times."""

    def __init__(self, timeline: Timeline) -> None:
        self.timeline = timeline
        operations = timeline.operations
        processes = dict.fromkeys(op.process for op in operations)
        self.row_tops = {p: CHART_TOP + ROW_HEIGHT * i for i, p in enumerate(processes)}
        self.height = CHART_TOP + ROW_HEIGHT * len(processes) + 12
        name_columns = [display_width(truncate_middle(p, MAX_NAME_COLUMNS)) for p in processes]
        self.left = MARGIN + max([6, *name_columns]) * SMALL_CHAR_WIDTH + 14

        ending_at = {op.end: op for op in operations if op.end is not None}
        self.x: dict[int, float] = {}  # by the position of an event
        x = self.left
        for event in sorted({*ending_at, *(op.start for op in operations)}):
            x += EVENT_GAP
            if op := ending_at.get(event):
                x = max(x, self.x[op.start] + op.min_width)
            self.x[event] = x
        open_ends = [self.x[op.start] + op.min_width for op in operations if op.end is None]
        self.right = max([x, *open_ends]) + 20

    def linearization_points(self) -> Iterator[tuple[OperationBar, float]]:
        """Yields the linearized operations in order, each with an x position inside its bar."""
        linearized = [op for op in self.timeline.operations if op.order is not None]
        x = 0.0
        for op in sorted(linearized, key=lambda op: op.order or 0):
            x = max(x + 2, self.x[op.start] + 5)
            yield op, min(x, self.right if op.end is None else self.x[op.end] - 3)

    def draw_names(self) -> Iterator[str]:
        """Draws the name of each process to the left of its bars."""
        for process, top in self.row_tops.items():
            name = escape_markup(truncate_middle(process, MAX_NAME_COLUMNS))
            position = f'x="{self.left - 14:g}" y="{top + 14}" style="text-anchor: end"'
            yield f'<text class="who" {position}>{name}</text>'

    def draw_operations(self) -> Iterator[str]:
        """Draws the bars, the linearization and the states."""
        for top in self.row_tops.values():
            path = f"M{self.left:g} {top + BAR_HEIGHT / 2:g}H{self.right:g}"
            yield f'<path class="lane" d="{path}"/>'
        # The line passes behind the bars, and its points are on their edge, clear of the text.
        points = [(x, self.row_tops[op.process]) for op, x in self.linearization_points()]
        if path := "L".join(f"{x:g} {y:g}" for x, y in points):
            yield f'<path class="msg" d="M{path}"/>'
        yield from map(self._draw_bar, self.timeline.operations)
        yield from (f'<circle class="dot" cx="{x:g}" cy="{y:g}" r="3"/>' for x, y in points)
        yield from self._draw_states()

    def _draw_bar(self, op: OperationBar) -> str:
        x = self.x[op.start]
        y = self.row_tops[op.process]
        right = self.right if op.end is None else self.x[op.end]
        if op.stuck:
            css_class = "stuck"
        else:
            css_class = "unplaced" if op.order is None else "placed"
        if op.end is None:
            css_class += " unanswered"
        attributes = f'class="op {css_class}"'
        if op.order is not None:
            attributes += f' data-n="{op.order}" data-state="{escape_markup(op.state)}"'
        tooltip = [op.text, f"{op.process}, {op.lines}"]
        if op.state:
            tooltip.append(f"then {op.state}")
        title = "\n".join(map(escape_markup, tooltip))
        box = f'<rect x="{x:g}" y="{y}" width="{right - x:g}" height="{BAR_HEIGHT}" rx="4"/>'
        caption = f'<text x="{x + 13:g}" y="{y + 14}">{escape_markup(op.caption)}</text>'
        return f"<g {attributes}><title>{title}</title>{box}{caption}</g>"

    def _draw_states(self) -> Iterator[str]:
        """Draws the state above each point at which it changes, if there is enough space."""
        changes = []
        previous = self.timeline.before
        for op, x in self.linearization_points():
            if op.state and op.state != previous:
                changes.append((x, op.state))
                previous = op.state
        for (x, state), (next_x, _) in pairwise([*changes, (self.right, "")]):
            columns = int((next_x - x - 8) / SMALL_CHAR_WIDTH)
            if columns >= 5:
                text = escape_markup(truncate_middle(state, columns))
                yield f'<text class="d" x="{x:g}" y="14">{text}</text>'
                yield f'<path class="lane" d="M{x:g} 18V{CHART_TOP - 2}"/>'


def render_timeline_html(timeline: Timeline, result: CommandResult | None = None) -> str:
    """Renders a page that opens at the end of the linearization (see history.js)."""
    chart = Chart(timeline)
    width = chart.right + MARGIN - chart.left
    size = f'width="{width:g}" height="{chart.height}"'
    view = f'viewBox="{chart.left:g} 0 {width:g} {chart.height}"'
    body = [
        *render_header(
            timeline.title,
            timeline.facts,
            claim=timeline.claim,
            is_failure=bool(timeline.why),
            reason=timeline.why,
            result=result,
        ),
        '<main tabindex="0"><div class="chart">',
        f'<svg class="names" width="{chart.left:g}" height="{chart.height}">',
        *chart.draw_names(),
        '</svg><div class="bars">',
        f'<svg id="chart" {size} {view} role="img" aria-label="operations over time">',
        *chart.draw_operations(),
        "</svg></div></div></main>",
        FOOTER,
    ]
    style = read_asset("history.css") + ":root{--foot:44px}" + print_css(PRINT_WIDTH)
    return html_document(timeline.title, style, body, {}, read_asset("history.js"))


def render_timeline_svg(timeline: Timeline) -> str:
    """Renders an image: the heading, the chart, and the reason."""
    chart = Chart(timeline)
    claim = "x" if timeline.why else "b", timeline.claim
    pieces = [("b", timeline.title), claim, *(("d", f) for f in timeline.facts)]
    heading = [[(css_class, escape_invisible(text))] for css_class, text in pieces]
    reason = [[("", escape_invisible(text))] for text in timeline.why]
    chart_top = LINE_HEIGHT * len(heading) + 30
    reason_top = chart_top + chart.height + 22
    elements = [
        *svg_text(MARGIN, 28, heading),
        f'<g transform="translate(0 {chart_top})">',
        *chart.draw_names(),
        *chart.draw_operations(),
        "</g>",
        *svg_text(MARGIN, reason_top, reason),
    ]
    columns = max(display_width(text) for ((_, text),) in (*heading, *reason))
    width = round(max(chart.right, MARGIN + columns * CHAR_WIDTH) + MARGIN)
    height = reason_top + LINE_HEIGHT * len(reason)
    return svg_document(width, height, timeline.title, elements, read_asset("history.css"))
