"""The page of `spectrace explore`: its initial HTML, and the JSON views that the server sends to
it.

All text of specs and traces is escaped by report/diagrams/text.py, or reaches the page as JSON and
is set as text.
"""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Any

from spectrace.report import text as report
from spectrace.report.diagrams.diagram import diagram_from_trace
from spectrace.report.diagrams.layout import CELL, GUTTER, SCREEN, DiagramLayout
from spectrace.report.diagrams.page import (
    html_document,
    read_asset,
    render_header,
    render_table,
    script_data,
)
from spectrace.report.diagrams.text import escape_invisible, truncate
from spectrace.report.display import StateChange
from spectrace.tools.explorer.session import EnabledStep, Explorer, PropertyValue

STEP_LIST_WIDTH = 370  # pixels beside the lanes, for the list of steps
MAX_CHANGE = 400  # characters of a change in the list of steps


@cache
def read_explorer_asset(name: str) -> str:
    """The text of a file in this folder."""
    return Path(__file__).with_name(name).read_text(encoding="utf-8")


def render_page(run: Explorer, token: str, call: str) -> str:
    """The initial page; its script fetches everything else.

    call: the command that shows the same spec.
    """
    i = run.instance
    title = f"{i.model.name} · {i.name}"
    sizes = report.format_sizes(i)
    body = [
        *render_header(title, "", False, [sizes] if sizes else []),
        '<div id="ask"><input id="goal" size="48" spellcheck="false" autocomplete="off" aria-label="condition"',
        ' placeholder="shortest way to …"><button id="reach">go</button><span id="said" role="status"></span></div>',
        '<div id="all"><main tabindex="0"></main><aside><section><h2>next</h2><div id="next"></div></section>',
        '<section><h2>properties</h2><div id="properties"></div></section>',
        '<section><h2>not possible</h2><div id="blocked"></div></section></aside></div>',
        '<footer><nav><button id="first" title="start again (Home)">«</button><button id="back" title="back (←)">‹</button>',
        '<button id="forth" title="forward (→)">›</button><span id="now" aria-live="polite"></span>',
        '<button id="scenario">as scenario</button><button id="save">save</button></nav>',
        '<div id="state"></div><pre id="text" hidden></pre></footer>',
    ]
    for_script = {
        "token": token,
        "call": escape_invisible(call),
        "name": f"{i.model.name}.itf.json",
    }
    style = read_asset("colours.css") + read_asset("page.css") + read_explorer_asset("explore.css")
    return html_document(
        title, style, body, for_script, read_explorer_asset("explore.js"), asks=True
    )


def render_view(run: Explorer) -> dict[str, Any]:
    """What the page shows: the behaviour so far, the state, and what can happen next."""
    b = diagram_from_trace(run.instance, run._trace, title="", begin=run.begin)
    layout = DiagramLayout(b, SCREEN - STEP_LIST_WIDTH)
    told = script_data(b, layout)
    return {
        "choices": run.choices,
        "starts": len(run.starts),
        "rows": "".join(render_table(b, layout)),
        "wide": GUTTER + layout.width + round(layout.columns * CELL) + 28,
        "told": round(layout.columns * CELL) + 28,
        "first": told["first"],
        "groups": told["groups"],
        "steps": told["steps"],
        "network": [
            (escape_invisible(name), escape_invisible(value))
            for name, value in run.display.hidden(run._state)
        ],
        "next": [_move(m) for m in run.moves],
        "complete": run.complete,
        "properties": [_judged(j) for j in run.properties],
        "blocked": [
            (
                escape_invisible(", ".join(x.who)),
                escape_invisible(x.action),
                escape_invisible(x.why),
            )
            for x in run.blocked
        ],
        "labels": [escape_invisible(text) for text in run.labels],
    }


def _move(m: EnabledStep) -> dict[str, Any]:
    changes = [_change(c) for c in m.changes] or ([] if m.fault else ["changes no variable"])
    notes = [f"fault: {m.fault}"] if m.fault else ["beyond the bound"] if m.beyond else []
    sends = [f"sends {', '.join(m.sends)}"] if m.sends else []
    told = [escape_invisible(truncate(text, MAX_CHANGE)) for text in (*notes, *sends, *changes)]
    return {"label": escape_invisible(m.label), "told": told, "fault": bool(m.fault)}


def _change(c: StateChange) -> str:
    return f"{c.path}: {c.short or f'{c.old} → {c.new}'}"


def _judged(j: PropertyValue) -> dict[str, Any]:
    return {
        "kind": j.kind,
        "name": escape_invisible(j.name),
        "holds": j.holds,
        "why": [escape_invisible(line) for line in j.why],
    }
