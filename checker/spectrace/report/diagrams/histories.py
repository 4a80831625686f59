"""A history that is not linearizable: operations as bars over time, in the order that was found, up
to where it gets stuck.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from spectrace.report.diagrams.layout import CELL, LANE_CELL, LINE
from spectrace.report.diagrams.page import html_document, print_css, read_asset, render_header
from spectrace.report.diagrams.svg import svg_document, svg_text
from spectrace.report.diagrams.text import (
    display_width,
    escape_invisible,
    escape_markup,
    truncate_middle,
)

# the height of a bar and of a row, and the width between two events
BAR = 20
ROW = 34
STEP = 12
MAX_CHARACTERS = 34  # characters in a bar
LEFT = 16


@dataclass(frozen=True)
class OperationBar:
    """A bar.  start, end: positions in the sequence of events; end is None without a response.
    order: its position in the partial linearization, or None.  state: the state after it.  lines:
    where the history has it, as text.
    """

    process: str
    text: str
    lines: str
    start: int
    end: int | None
    order: int | None = None
    state: str = ""
    stuck: bool = False


@dataclass
class Timeline:
    """What the picture shows.  before: the state before the first operation in it."""

    title: str
    claim: str
    facts: Sequence[str]
    operations: Sequence[OperationBar]
    why: Sequence[str]
    before: str = ""


class Chart:
    """The layout of the bars.

    Each is at least as wide as its text: the x axis shows only the order of events.
    """

    def __init__(self, t: Timeline) -> None:
        self.timeline = t
        self.rows = {p: i for i, p in enumerate(dict.fromkeys(o.process for o in t.operations))}
        self.left = (
            LEFT
            + max([40, *(display_width(truncate_middle(p, 24)) * LANE_CELL for p in self.rows)])
            + 14
        )
        ends = {o.end: o for o in t.operations if o.end is not None}
        self.x: dict[int, float] = {}
        last = float(self.left)
        for e in sorted({*ends, *(o.start for o in t.operations)}):
            last += STEP
            if e in ends:
                last = max(last, self.x[ends[e].start] + self._min_width(ends[e]))
            self.x[e] = last
        self.right = (
            max(
                [
                    last,
                    *(self.x[o.start] + self._min_width(o) for o in t.operations if o.end is None),
                ]
            )
            + 20
        )
        self.top = 30
        self.height = self.top + ROW * len(self.rows) + 12

    def _min_width(self, o: OperationBar) -> float:
        return display_width(truncate_middle(o.text, MAX_CHARACTERS)) * LANE_CELL + 26

    def effects(self) -> Iterator[tuple[OperationBar, float]]:
        """The x positions of the linearization points: inside the bars, in linearization order."""
        at = 0.0
        for o in sorted(
            (o for o in self.timeline.operations if o.order is not None), key=lambda o: o.order or 0
        ):
            at = max(at + 2, self.x[o.start] + 5)
            yield o, min(at, self.right if o.end is None else self.x[o.end] - 3)

    def names(self) -> Iterator[str]:
        """The processes, left of their bars."""
        for process, i in self.rows.items():
            name = escape_markup(truncate_middle(process, 24))
            y = self.top + ROW * i + 14
            yield f'<text class="who" x="{self.left - 14:g}" y="{y}" style="text-anchor: end">{name}</text>'

    def elements(self) -> Iterator[str]:
        """The chart as SVG."""
        for i in self.rows.values():
            yield f'<path class="lane" d="M{self.left:g} {self.top + ROW * i + BAR / 2:g}H{self.right:g}"/>'
        yield from map(self._bar, self.timeline.operations)
        yield from self._order()

    def _bar(self, o: OperationBar) -> str:
        x = self.x[o.start]
        y = self.top + ROW * self.rows[o.process]
        end = self.right if o.end is None else self.x[o.end]
        look = (
            "stuck" if o.stuck else "placed" if o.order is not None else "unplaced"
        ) + " unanswered" * (o.end is None)
        tooltip = [o.text, f"{o.process}, {o.lines}", *([f"then {o.state}"] if o.state else [])]
        mark = (
            "" if o.order is None else f' data-n="{o.order}" data-state="{escape_markup(o.state)}"'
        )
        title = "\n".join(map(escape_markup, tooltip))
        box = f'<rect x="{x:g}" y="{y}" width="{end - x:g}" height="{BAR}" rx="4"/>'
        shown = f'<text x="{x + 13:g}" y="{y + 14}">{escape_markup(truncate_middle(o.text, MAX_CHARACTERS))}</text>'
        return f'<g class="op {look}"{mark}><title>{title}</title>{box}{shown}</g>'

    def _order(self) -> Iterator[str]:
        """A line through the points where operations take effect, and the state above them."""
        points = [
            (x, self.top + ROW * self.rows[o.process] + BAR / 2, o) for o, x in self.effects()
        ]
        if not points:
            return
        yield f'<path class="msg" d="M{"L".join(f"{x:g} {y:g}" for x, y, _ in points)}"/>'
        yield from (f'<circle class="dot" cx="{x:g}" cy="{y:g}" r="3"/>' for x, y, _ in points)
        states = list[tuple[float, str]]()
        before = self.timeline.before
        for x, _, o in points:
            states += [(x, o.state)] * (o.state not in ("", before))
            before = o.state or before
        for (x, state), (after, _) in zip(states, [*states[1:], (self.right, "")], strict=True):
            if (cells := int((after - x - 8) / LANE_CELL)) >= 5:
                yield f'<text class="d" x="{x:g}" y="14">{escape_markup(truncate_middle(state, cells))}</text>'
                yield f'<path class="lane" d="M{x:g} 18V{self.top - 2}"/>'


STYLE = """
.chart { display: flex; width: max-content }
.names { position: sticky; left: 0; background: var(--back); z-index: 1 }
@media print {
  .chart { width: 1000px }
  .bars { flex: 1; min-width: 0; overflow: hidden; display: flex; justify-content: flex-end }
  .bars svg, .names { flex: none }
}
.op rect { fill: var(--soft); stroke: var(--lane) }
.op.placed rect { stroke: var(--msg) }
.op.unanswered rect { stroke-dasharray: 4 3 }
.op.stuck rect { stroke: var(--bad); stroke-width: 2.4 }
.op.stuck text { fill: var(--bad); font-weight: 600 }
.op.on rect { fill: var(--pick); stroke-width: 2.4 }
.msg { opacity: .5 }
.dot { fill: var(--msg); stroke: none }
"""


def render_timeline_html(t: Timeline) -> str:
    """The page."""
    chart = Chart(t)
    left = chart.left
    wide = chart.right + LEFT - chart.left
    size = f'width="{wide:g}" height="{chart.height}" viewBox="{left:g} 0 {wide:g} {chart.height}"'
    body = [*render_header(t.title, t.claim, True, t.facts), '<main tabindex="0">']
    body += [
        f'<div class="chart"><svg class="names" width="{left:g}" height="{chart.height}">',
        *chart.names(),
        "</svg>",
    ]
    body += [
        '<div class="bars">',
        f'<svg id="chart" {size} role="img" aria-label="operations over time">',
    ]
    body += [*chart.elements(), "</svg></div></div>"]
    body += [f'<div class="why">{chr(10).join(map(escape_markup, t.why))}</div></main>']
    body += [
        '<footer><nav><button id="back" title="back (←)">‹</button><button id="next" title="next (→)">›</button>'
    ]
    body += [
        '<span id="now" aria-live="polite"></span><span id="keys">← → in the order that was found</span></nav></footer>'
    ]
    sizes = ":root{--foot:44px}" + print_css(1020)  # of a longer chart, the end is printed
    return html_document(
        t.title,
        read_asset("colours.css") + read_asset("page.css") + STYLE + sizes,
        body,
        {},
        read_asset("history.js"),
    )


def render_timeline_svg(t: Timeline) -> str:
    """The image."""
    chart = Chart(t)
    head = [
        [("b", escape_invisible(t.title))],
        [("x", escape_invisible(t.claim))],
        *([("d", escape_invisible(f))] for f in t.facts),
    ]
    top = LINE * len(head) + 30
    why = [[("", escape_invisible(w))] for w in t.why]
    inside = [
        *svg_text(LEFT, 28, head),
        f'<g transform="translate(0 {top})">',
        *chart.names(),
        *chart.elements(),
        "</g>",
    ]
    inside += svg_text(LEFT, top + chart.height + 22, why)
    wide = max(chart.right, *(display_width(line[0][1]) * CELL + LEFT for line in (*head, *why)))
    return svg_document(
        round(wide + LEFT),
        top + chart.height + 22 + LINE * len(why),
        t.title,
        "\n".join(inside),
        STYLE,
    )
