"""The page of `spectrace explore`: its initial HTML, and the JSON views that the server sends to it.

All text of specs and traces is escaped by report/pictures/text.py, or reaches the page as JSON and is set as text.
"""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Any

from spectrace.checker.report import text as report
from spectrace.checker.report.display import Change
from spectrace.checker.report.pictures.behaviour import of_trace
from spectrace.checker.report.pictures.layout import CELL, GUTTER, SCREEN, Layout
from spectrace.checker.report.pictures.page import data, document, header, part, table
from spectrace.checker.report.pictures.text import clipped, visible
from spectrace.checker.stepping.session import Explorer, Judged, Move

STEP_LIST_WIDTH = 370  # pixels beside the lanes, for the list of steps
MAX_CHANGE = 400  # characters of a change in the list of steps


@cache
def own(name: str) -> str:
    """The text of a file in this folder."""
    return Path(__file__).with_name(name).read_text(encoding="utf-8")


def page(run: Explorer, token: str, call: str) -> str:
    """The initial page; its script fetches everything else.  call: the command that shows the same spec."""
    i = run.instance
    title, sizes = f"{i.model.name} · {i.name}", report.sizes(i)
    body = [
        *header(title, "", False, [sizes] if sizes else []),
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
    for_script = {"token": token, "call": visible(call), "name": f"{i.model.name}.itf.json"}
    style = part("colours.css") + part("page.css") + own("explore.css")
    return document(title, style, body, for_script, own("explore.js"), asks=True)


def view(run: Explorer) -> dict[str, Any]:
    """What the page shows: the behaviour so far, the state, and what can happen next."""
    b = of_trace(run.instance, run._trace, title="", begin=run.begin)
    layout = Layout(b, SCREEN - STEP_LIST_WIDTH)
    told = data(b, layout)
    return {
        "choices": run.choices,
        "starts": len(run.starts),
        "rows": "".join(table(b, layout)),
        "wide": GUTTER + layout.width + round(layout.columns * CELL) + 28,
        "told": round(layout.columns * CELL) + 28,
        "first": told["first"],
        "groups": told["groups"],
        "steps": told["steps"],
        "network": [(visible(name), visible(value)) for name, value in run.display.hidden(run._state)],
        "next": [_move(m) for m in run.moves],
        "complete": run.complete,
        "properties": [_judged(j) for j in run.properties],
        "blocked": [(visible(", ".join(x.who)), visible(x.action), visible(x.why)) for x in run.blocked],
        "labels": [visible(text) for text in run.labels],
    }


def _move(m: Move) -> dict[str, Any]:
    changes = [_change(c) for c in m.changes] or ([] if m.fault else ["changes no variable"])
    notes = [f"fault: {m.fault}"] if m.fault else ["beyond the bound"] if m.beyond else []
    sends = [f"sends {', '.join(m.sends)}"] if m.sends else []
    told = [visible(clipped(text, MAX_CHANGE)) for text in (*notes, *sends, *changes)]
    return {"label": visible(m.label), "told": told, "fault": bool(m.fault)}


def _change(c: Change) -> str:
    return f"{c.path}: {c.short or f'{c.old} → {c.new}'}"


def _judged(j: Judged) -> dict[str, Any]:
    return {"kind": j.kind, "name": visible(j.name), "holds": j.holds, "why": [visible(line) for line in j.why]}
