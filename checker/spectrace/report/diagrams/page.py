"""A behaviour as an HTML page of one file, which needs no server and loads nothing."""

from __future__ import annotations

import base64
import hashlib
from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

import msgspec

from spectrace.report.diagrams import lanes
from spectrace.report.diagrams.diagram import REMOVED, Diagram
from spectrace.report.diagrams.layout import CELL, GUTTER, DiagramLayout, StepRow
from spectrace.report.diagrams.text import Line, escape_invisible, escape_markup, truncate

# width and height in pixels, name
PAPERS = ((700, 1000, "portrait"), (1020, 660, "landscape"), (1500, 990, "A3 landscape"))
MAX_VALUE = 2_000  # characters of a value in the state
MIN_SCALE = 0.6  # below this scale, larger paper is used


@cache
def read_asset(name: str) -> str:
    """The text of a file in this folder."""
    return Path(__file__).with_name(name).read_text(encoding="utf-8")


def render_html(b: Diagram) -> str:
    """The page."""
    layout = DiagramLayout(b)
    text_width = round(layout.columns * CELL) + 28
    wide = GUTTER + layout.width + text_width
    style = f":root{{--told:{text_width}px;--wide:{wide}px;--foot:{_foot(b)}px}}{print_css(wide)}"
    idle = [f"{b.idle} other processes take no step"] if b.idle and b.steps else []
    body = [
        *render_header(b.title, b.claim, b.wrong, [*b.facts, *idle]),
        '<main tabindex="0">',
        *render_table(b, layout),
        *_why(b),
        "</main>",
        *_footer(b),
    ]
    return html_document(
        b.title,
        read_asset("colours.css") + read_asset("page.css") + style,
        body,
        script_data(b, layout),
        read_asset("page.js"),
    )


def print_css(width: float, height: float = 0) -> str:
    """The CSS for printing: the paper size, and the scale of the picture.

    height: given if it must fit on one page.
    """
    scales = [(min(1.0, w / width, h / height if height else 1.0), name) for w, h, name in PAPERS]
    scale, paper = next((s for s in scales if s[0] >= MIN_SCALE), max(scales))
    return f":root{{--zoom:{scale:.3f}}}@page{{size:{paper};margin:10mm}}"


def html_document(
    title: str,
    style: str,
    body: list[str],
    content: dict[str, Any],
    script: str,
    asks: bool = False,
) -> str:
    """An HTML page whose Content Security Policy blocks other scripts and all loading.  content:
    the data for the script.  asks: allow requests to its own server.
    """
    digest = base64.b64encode(hashlib.sha256(script.encode()).digest()).decode()
    policy = (
        f"default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-{digest}'; "
        "base-uri 'none'; form-action 'none'"
    )
    policy += "; connect-src 'self'" * asks
    lines = [
        "<!doctype html>",
        '<html lang="en">',
        "<head>",
        '<meta charset="utf-8">',
        f'<meta http-equiv="Content-Security-Policy" content="{policy}">',
        '<meta name="viewport" content="width=device-width, initial-scale=1">',
        f"<title>{escape_markup(title)}</title>",
        f"<style>{style}</style>",
        "</head>",
        "<body>",
        *body,
        f'<script type="application/json" id="data">{embed_json(content)}</script>',
        f"<script>{script}</script>",
        "</body>",
        "</html>",
    ]
    return "\n".join(lines) + "\n"


def embed_json(content: dict[str, Any]) -> str:
    """JSON that is safe inside a <script> element."""
    return (
        msgspec.json.encode(content)
        .decode()
        .replace("<", "\\u003c")
        .replace(">", "\\u003e")
        .replace("&", "\\u0026")
    )


def _foot(b: Diagram) -> int:
    """The height of the footer that shows the state of every process."""
    places = {*(p for p, _ in b.first), *(c.path for s in b.steps for c in s.changes)}
    lines = Counter(b.owner(path)[0] for path in places)
    return 64 + 19 * max([2, *(n + (lane != "") for lane, n in lines.items())]) * (
        1 + (len(lines) > 5)
    )


def render_header(title: str, claim: str, wrong: bool, facts: Iterable[str]) -> Iterator[str]:
    """The HTML header of a page."""
    yield f"<header><h1>{escape_markup(title)}</h1>"
    if claim:
        yield f'<p class="claim{" bad" * wrong}">{escape_markup(claim)}</p>'
    yield from (f'<p class="d">{escape_markup(f)}</p>' for f in facts)
    yield "</header>"


def render_line(line: Line, tag: str) -> str:
    """A line of text with its classes."""
    return "".join(
        f'<{tag} class="{kind}">{escape_markup(t)}</{tag}>' if kind else escape_markup(t)
        for kind, t in line
    )


def render_table(b: Diagram, layout: DiagramLayout) -> Iterator[str]:
    if not layout.rows:
        return
    names = "".join(lanes.draw_lane_names(layout, layout.head - 4))
    head = f'<svg width="{layout.width}" height="{layout.head}" role="img" aria-label="processes">{names}</svg>'
    columns = f'<colgroup><col style="width:{GUTTER}px"><col style="width:{layout.width}px"><col></colgroup>'
    yield f"<table>{columns}<thead><tr><th></th><th>{head}</th><th></th></tr></thead><tbody>"
    inside = _by_row(layout)
    for n, row in enumerate(layout.rows):
        if b.loop is not None and n == b.loop + 1:
            yield _loop_row(layout, row.top, "again and again:")
        look = "cycle" * (b.loop is not None and n > b.loop) + " wrong" * (
            n > 0 and b.steps[n - 1].wrong
        )
        yield f'<tr data-n="{n}" class="{look.strip()}"><td class="no">{n or ""}</td><td>{_picture(layout, row, inside[n])}</td>'
        yield f'<td class="told">{chr(10).join(render_line(line, "span") for line in row.lines)}</td></tr>'
    if b.ending:
        yield _loop_row(layout, layout.height, b.ending)
    yield "</tbody></table>"


def _loop_row(layout: DiagramLayout, top: float, text: str) -> str:
    """A row between two steps."""
    box = f'width="{layout.width}" height="34" viewBox="0 {top:g} {layout.width} 34"'
    lines = f'<svg {box} aria-hidden="true">{lanes.draw_lifelines(layout, top, top + 34)}</svg>'
    return (
        f'<tr class="again"><td class="no"></td><td>{lines}</td><td class="told">{text}</td></tr>'
    )


def _by_row(layout: DiagramLayout) -> list[list[str]]:
    """The elements of each row, also those that only cross it."""
    found: list[list[str]] = [[] for _ in layout.rows]
    starts = [r.top for r in layout.rows]
    for s in lanes.draw_shapes(layout):
        first = max(0, bisect_right(starts, s.top) - 1)
        last = bisect_right(starts, s.bottom)
        for n in range(first, max(first + 1, last)):
            found[n].append(s.text)
    return found


def _picture(layout: DiagramLayout, row: StepRow, inside: list[str]) -> str:
    box = f'width="{layout.width}" height="{row.height:g}" viewBox="0 {row.top:g} {layout.width} {row.height:g}"'
    return f'<svg {box} aria-hidden="true">{lanes.draw_lifelines(layout, row.top, row.bottom)}{"".join(inside)}</svg>'


def _why(b: Diagram) -> Iterator[str]:
    if b.why:
        yield f'<div class="why">{chr(10).join(map(escape_markup, b.why))}</div>'


def _footer(b: Diagram) -> Iterator[str]:
    if not b.steps and not b.first:
        return
    yield '<footer><nav><button id="first" title="first (Home)">«</button><button id="back" title="back (←)">‹</button>'
    yield '<button id="next" title="next (→)">›</button><button id="last" title="last (End)">»</button>'
    yield '<span id="now" aria-live="polite"></span><span id="keys">← → step</span></nav><div id="state"></div></footer>'


def script_data(b: Diagram, layout: DiagramLayout) -> dict[str, Any]:
    """What the script needs: the locations of the state by process, their first values, and the
    changes of each step.
    """
    first = dict(b.first)
    places = {
        p: i
        for i, p in enumerate(
            dict.fromkeys([*first, *(c.path for s in b.steps for c in s.changes)])
        )
    }
    groups: dict[str, list[tuple[int, str]]] = {"": [], **{p: [] for p in (*b.processes, *b.lanes)}}
    for path, i in places.items():
        lane, name = b.owner(path)
        groups[lane].append((i, escape_invisible(name)))
    arrows: dict[int | None, list[int]] = {}
    for i, a in enumerate(b.arrows):
        arrows.setdefault(a.start, []).append(i)
        if a.end != a.start:
            arrows.setdefault(a.end, []).append(i)
    steps: list[dict[str, Any]] = [
        {"label": b.begin, "process": "", "x": None, "changes": [], "arrows": []}
    ]
    for n, s in enumerate(b.steps, 1):
        changes = [
            (
                places[c.path],
                None if c.new == REMOVED else escape_invisible(truncate(c.new, MAX_VALUE)),
            )
            for c in s.changes
        ]
        who = {"process": escape_invisible(s.event.process or ""), "x": layout.x(s.event.process)}
        steps.append(
            {
                "label": escape_invisible(s.label),
                **who,
                "changes": changes,
                "arrows": arrows.get(n, []),
            }
        )
    return {
        "first": [
            escape_invisible(truncate(first[p], MAX_VALUE)) if p in first else None for p in places
        ],
        "groups": [(escape_invisible(name), found) for name, found in groups.items()],
        "steps": steps,
        "loop": b.loop,
    }
