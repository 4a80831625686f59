"""Renders a sequence diagram as an HTML page on which one can step through the trace.

The page is a table with a row for each step: its number, its slice of the actors' lanes, and its
details. The footer shows the state after the selected step, which page.js computes from the first
state and the changes in `script_data`. A *location* is one line of that state, such as
`log[N1].term`.
"""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator
from typing import Any

from spectrace.core.report.changes import LOOP_HEADING, REMOVED
from spectrace.core.report.diagrams import lanes
from spectrace.core.report.diagrams.diagram import Diagram
from spectrace.core.report.diagrams.document import (
    html_document,
    print_css,
    read_asset,
    render_header,
)
from spectrace.core.report.diagrams.layout import GUTTER, DiagramLayout
from spectrace.core.report.diagrams.text import escape_invisible, render_line
from spectrace.core.report.units import truncate

MAX_VALUE_LENGTH = 2_000  # characters of a value in the state panel
LOOP_ROW_HEIGHT = 34
CARDS_PER_ROW = 5  # about this many actors' states fit side by side

FOOTER = """<footer><nav>
<button id="first" title="first (Home)">«</button><button id="back" title="back (←)">‹</button>
<button id="next" title="next (→)">›</button><button id="last" title="last (End)">»</button>
<span id="now" aria-live="polite"></span><span id="keys">← → step</span>
</nav><div id="state"></div></footer>"""


def render_html(diagram: Diagram) -> str:
    """Renders the page. If the diagram shows a failure, the page opens at its last step."""
    layout = DiagramLayout(diagram)
    facts = list(diagram.facts)
    if diagram.idle and diagram.steps:
        others = "process takes" if diagram.idle == 1 else "processes take"
        facts.append(f"{diagram.idle} other {others} no step")
    body = [
        *render_header(
            diagram.title, facts, claim=diagram.claim, is_failure=diagram.wrong, reason=diagram.why
        ),
        '<main tabindex="0">',
        *render_table(layout),
        "</main>",
    ]
    if layout.rows:
        body.append(FOOTER)
    style = (
        f":root{{--told:{layout.details_width}px;--wide:{layout.total_width}px;"
        f"--foot:{_footer_height(diagram)}px}}{print_css(layout.total_width)}"
    )
    return html_document(diagram.title, style, body, script_data(layout), read_asset("page.js"))


def _list_locations(diagram: Diagram) -> list[str]:
    """All locations that have a value in some state of the diagram."""
    changed = (change.path for step in diagram.steps for change in step.changes)
    return list(dict.fromkeys([*(path for path, _ in diagram.first), *changed]))


def _footer_height(diagram: Diagram) -> int:
    """The height in pixels that the footer needs to show the state of every actor."""
    lines = Counter(diagram.owner(path)[0] for path in _list_locations(diagram))
    lines.update([actor for actor in lines if actor])  # the heading of each card
    card_rows = 2 if len(lines) > CARDS_PER_ROW else 1
    return 76 + 18 * max([2, *lines.values()]) * card_rows


def render_table(layout: DiagramLayout) -> Iterator[str]:
    """Renders a row for each step: its number, its slice of the lanes, and its details."""
    if not layout.rows:
        return
    diagram = layout.diagram
    size = f'width="{layout.width}" height="{layout.header_height}"'
    names = "".join(lanes.draw_lane_names(layout))
    yield f'<table><colgroup><col style="width:{GUTTER}px"><col style="width:{layout.width}px">'
    yield "<col></colgroup><thead><tr><th></th>"
    yield f'<th><svg {size} role="img" aria-label="processes">{names}</svg></th>'
    yield "<th></th></tr></thead><tbody>"
    shapes = _shapes_by_row(layout)
    for number, row in enumerate(layout.rows):
        classes = []
        if diagram.loop is not None and number > diagram.loop:
            classes.append("cycle")
            if number == diagram.loop + 1:
                yield _render_loop_row(layout, row.top, f"{LOOP_HEADING}:")
        if number > 0 and diagram.steps[number - 1].wrong:
            classes.append("wrong")
        details = "\n".join(render_line(line, "span") for line in row.lines)
        yield f'<tr data-n="{number}" class="{" ".join(classes)}">'
        yield f'<td class="no">{number or ""}</td>'
        yield f"<td>{_render_slice(layout, row.top, row.height, shapes[number])}</td>"
        yield f'<td class="told">{details}</td></tr>'
    if diagram.ending:
        yield _render_loop_row(layout, layout.height, diagram.ending)
    yield "</tbody></table>"


def _render_loop_row(layout: DiagramLayout, top: float, text: str) -> str:
    """Renders the row that opens or closes the cycle of a lasso."""
    lifelines = _render_slice(layout, top, LOOP_ROW_HEIGHT, [])
    cells = f'<td class="no"></td><td>{lifelines}</td><td class="told">{text}</td>'
    return f'<tr class="again">{cells}</tr>'


def _shapes_by_row(layout: DiagramLayout) -> list[list[str]]:
    """For each row, the markup of all shapes that lie in it or cross it."""
    shapes: list[list[str]] = [[] for _ in layout.rows]
    tops = [row.top for row in layout.rows]
    for shape in lanes.draw_shapes(layout):
        first = max(0, bisect_right(tops, shape.top) - 1)
        end = max(first + 1, bisect_right(tops, shape.bottom))
        for number in range(first, end):
            shapes[number].append(shape.markup)
    return shapes


def _render_slice(layout: DiagramLayout, top: float, height: float, shapes: list[str]) -> str:
    """Renders a horizontal slice of the lanes as an image."""
    size = f'width="{layout.width}" height="{height:g}"'
    view = f'viewBox="0 {top:g} {layout.width} {height:g}"'
    content = lanes.draw_lifelines(layout, top, top + height) + "".join(shapes)
    return f'<svg {size} {view} aria-hidden="true">{content}</svg>'


def script_data(layout: DiagramLayout) -> dict[str, Any]:
    """The data for the page's script, which refers to locations and arrows by index.

    Keys:
        first: The value of each location in the first state, or None.
        groups: Each actor with the indices and names of its locations.
        steps: The label, actor, changes and arrows of each step; step 0 is the first state.
        loop: The step after which the cycle starts.
        start: The step at which the page opens.
    """
    diagram = layout.diagram
    index_of = {path: i for i, path in enumerate(_list_locations(diagram))}

    groups: dict[str, list[tuple[int, str]]] = {
        actor: [] for actor in ("", *diagram.processes, *diagram.lanes)
    }
    for path, index in index_of.items():
        actor, name = diagram.owner(path)
        groups[actor].append((index, escape_invisible(name)))

    arrows_of_step: dict[int | None, list[int]] = {}
    for index, arrow in enumerate(diagram.arrows):
        for number in {arrow.start, arrow.end}:
            arrows_of_step.setdefault(number, []).append(index)

    steps: list[dict[str, Any]] = [
        {"label": diagram.begin, "process": "", "x": None, "changes": [], "arrows": []}
    ]
    for number, step in enumerate(diagram.steps, 1):
        steps.append(
            {
                "label": escape_invisible(step.label),
                "process": escape_invisible(step.event.process or ""),
                "x": layout.x(step.event.process),
                "changes": [(index_of[c.path], _panel_value(c.new)) for c in step.changes],
                "arrows": arrows_of_step.get(number, []),
            }
        )

    first = dict(diagram.first)
    return {
        "first": [_panel_value(first.get(path, REMOVED)) for path in index_of],
        "groups": [(escape_invisible(actor), locations) for actor, locations in groups.items()],
        "steps": steps,
        "loop": diagram.loop,
        "start": len(diagram.steps) if diagram.wrong else 0,
    }


def _panel_value(value: str) -> str | None:
    """A value for the state panel; None hides its location."""
    return None if value == REMOVED else escape_invisible(truncate(value, MAX_VALUE_LENGTH))
