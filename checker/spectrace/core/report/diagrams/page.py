"""Renders a sequence diagram as an HTML page on which one can step through the trace.

The page is a table with one row for each step: its number, its slice of the actors' lanes, and a
summary. A panel beside it has the details of the selected step, and the state after it, which
page.js computes from the first state and the changes in `script_data`. A location is one line of
that state, such as `log[N1].term`. What a reader can hide has its variable in `data-v`.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator
from itertools import takewhile
from operator import eq
from typing import Any

from spectrace.core.base.command_result import CommandResult
from spectrace.core.report.changes import (
    LOOP_HEADING,
    REMOVED,
    Effect,
)
from spectrace.core.report.diagrams import lanes
from spectrace.core.report.diagrams.diagram import Diagram
from spectrace.core.report.diagrams.document import (
    html_document,
    print_css,
    read_asset,
    render_header,
)
from spectrace.core.report.diagrams.layout import GUTTER, DiagramLayout, shorten
from spectrace.core.report.diagrams.overview import Overview
from spectrace.core.report.diagrams.text import escape_invisible, escape_markup, render_line

TABLE_WIDTH = 950  # leaves room for the panel and a scroll bar in a window of 1366 pixels
LOOP_ROW_HEIGHT = 22
SEPARATOR = ", "  # a value is stored by what changes between these

TOOLS = """<nav>
<button id="first" title="first (Home)">«</button><button id="back" title="back (←)">‹</button>
<button id="next" title="next (→)">›</button><button id="last" title="last (End)">»</button>
<span id="now" aria-live="polite"></span><span id="found" role="status"></span>
<label><input id="more" type="checkbox" checked>all changes (a)</label>
<input id="search" type="search" placeholder="search (/)" aria-label="search the steps"></nav>"""


def render_html(diagram: Diagram, result: CommandResult | None = None) -> str:
    """Renders the page. It opens at a failure, or at the first state if its values are marked."""
    layout = Overview(diagram, TABLE_WIDTH)
    facts = list(diagram.facts)
    if diagram.idle and diagram.steps:
        others = "process is" if diagram.idle == 1 else "processes are"
        facts.append(f"{diagram.idle} other {others} not drawn")
    body = [
        *render_header(
            diagram.title,
            facts,
            claim=diagram.claim,
            is_failure=diagram.wrong or diagram.is_alarming,
            reason=diagram.why,
            others=diagram.others,
            result=result,
            unfolds=not (layout.rows or diagram.why),
        ),
    ]
    if layout.rows:
        table = ['<main tabindex="0">', *render_table(layout), "</main>"]
        body += [TOOLS, '<div id="all">', *table, *_render_panel(diagram), "</div>"]
    style = f":root{{--wide:{layout.total_width}px}}"
    style += print_css(layout.total_width)
    return html_document(diagram.title, style, body, script_data(layout), read_asset("page.js"))


def _render_panel(diagram: Diagram) -> Iterator[str]:
    """Renders a switch for each variable, and the details of all steps, of which one is shown."""
    yield '<aside id="panel" tabindex="0"><details id="variables"><summary>variables (v)</summary>'
    for name in dict.fromkeys(map(diagram.find_variable, diagram.list_locations())):
        box = f'<input type="checkbox" checked value="{escape_markup(name, is_key=True)}">'
        yield f"<label>{box}{escape_markup(name)}</label>"
    yield f'</details><div class="detail"><h2>{escape_markup(diagram.begin)}</h2>'
    for path, value in diagram.summarise_first():  # on the screen, the state below shows them
        css_class = "" if path.startswith("* ") else "first"
        text = render_line(shorten([("", f"{path}: {value}")]), "span")
        yield f'<p class="{css_class}">{text}</p>'
    for number, step in enumerate(diagram.steps, 1):
        yield '</div><div class="detail">'
        yield f"<h2>{render_line(shorten([('', f'{number}  {step.label}')]), 'span')}</h2>"
        yield from (_render_effect(diagram, effect, "p") for effect in step.list_effects())
    yield '</div><div id="state"></div></aside>'


def _render_effect(diagram: Diagram, effect: Effect, tag: str, css_class: str = "") -> str:
    variable = escape_markup(diagram.find_variable(effect.location), is_key=True)
    attributes = f'data-v="{variable}"' + (f' class="{css_class}"' if css_class else "")
    return f"<{tag} {attributes}>{render_line(shorten(effect.line), 'span')}</{tag}>"


def _render_summary(layout: Overview, number: int) -> str:
    """The parts of a row of the overview, which the browser wraps as `Overview` has foreseen."""
    main, more = layout.summaries[number]
    parts = [_render_effect(layout.diagram, x, "span") for x in main]
    return "".join(parts + [_render_effect(layout.diagram, x, "span", "more") for x in more])


def render_table(layout: DiagramLayout) -> Iterator[str]:
    """Renders a row for each step: its number, its slice of the lanes, and its text."""
    if not layout.rows:
        return
    diagram = layout.diagram
    size = f'width="{layout.width}" height="{layout.header_height}"'
    names = "".join(lanes.draw_lane_names(layout))
    yield f'<table class="{"overview" if layout.is_overview else ""}">'
    yield f'<colgroup><col style="width:{GUTTER}px"><col style="width:{layout.width}px">'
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
        if isinstance(layout, Overview):
            details = _render_summary(layout, number)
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
        groups: Each actor with the index, name and variable of its locations.
        steps: The label, actor, changes and arrows of each step; step 0 is the first state.
            A change has the index of a location, and its edit (see `_find_edit`).
        loop: The step after which the cycle starts.
        start: The step at which the page opens.
    """
    diagram = layout.diagram
    index_of = {path: i for i, path in enumerate(diagram.list_locations())}

    groups: dict[str, list[tuple[int, str, str]]] = {
        actor: [] for actor in (*diagram.processes, *diagram.lanes, "")
    }
    for path, index in index_of.items():
        actor, name = diagram.owner(path)
        texts = diagram.mark(path) + name, diagram.find_variable(path)
        groups[actor].append((index, escape_invisible(texts[0]), escape_invisible(texts[1])))

    arrows_of_step: dict[int | None, list[int]] = {}
    for index, arrow in enumerate(diagram.arrows):
        for number in {arrow.start, arrow.end}:
            arrows_of_step.setdefault(number, []).append(index)

    steps: list[dict[str, Any]] = [
        {"label": diagram.begin, "process": "", "x": None, "changes": [], "arrows": []}
    ]
    first = dict(diagram.first)
    values = dict(first)
    for number, step in enumerate(diagram.steps, 1):
        changes = []
        for change in step.list_updates():
            edit = _find_edit(values.get(change.path, REMOVED), change.new)
            changes.append((index_of[change.path], edit))
            values[change.path] = change.new
        steps.append(
            {
                "label": escape_invisible(step.label),
                "process": escape_invisible(step.event.process or ""),
                "x": layout.x(step.event.process),
                "changes": changes,
                "arrows": arrows_of_step.get(number, []),
            }
        )

    return {
        "first": [escape_invisible(first[path]) if path in first else None for path in index_of],
        "groups": [(escape_invisible(actor), locations) for actor, locations in groups.items()],
        "steps": steps,
        "loop": diagram.loop,
        "start": len(diagram.steps) if diagram.wrong and not diagram.marked else 0,
    }


def _find_edit(old: str, new: str) -> tuple[int, int, list[str]] | None:
    """How many parts of a value stay at its start and its end, and the new ones between them.

    So a set that grows for 1,000 steps is stored once. None says that the location is removed.
    """
    if new == REMOVED:
        return None
    before = [] if old == REMOVED else escape_invisible(old).split(SEPARATOR)
    after = escape_invisible(new).split(SEPARATOR)
    start = _count_equal(before, after)
    end = _count_equal(before[start:][::-1], after[start:][::-1])
    return start, end, after[start : len(after) - end]


def _count_equal(one: list[str], other: list[str]) -> int:
    return sum(takewhile(bool, map(eq, one, other)))
