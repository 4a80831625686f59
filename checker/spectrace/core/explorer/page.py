"""The page of `spectrace explore`: its initial HTML, and the JSON views that the server sends it.

All text from specs and traces is escaped here, or sent as JSON and set as text by the script.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

from spectrace.core.explorer.session import INITIALLY, EnabledStep, Explorer, PropertyValue
from spectrace.core.report.diagrams.document import html_document, render_header
from spectrace.core.report.diagrams.layout import SCREEN_WIDTH, DiagramLayout
from spectrace.core.report.diagrams.page import render_table, script_data
from spectrace.core.report.diagrams.text import escape_invisible
from spectrace.core.report.units import truncate

STEP_LIST_WIDTH = 370  # pixels
MAX_CHANGE_LENGTH = 400  # characters of a change in the list of steps

BODY = """<div id="failures" class="why" role="alert" hidden></div>
<div id="remarks" role="status" hidden></div><div id="ask">
<input id="goal" size="48" spellcheck="false" autocomplete="off" aria-label="condition"
 placeholder="shortest path to …"><button id="reach">go</button>
<span id="said" role="status"></span>
</div>
<div id="all"><main tabindex="0"></main><aside>
<section><h2>properties</h2><div id="properties"></div></section>
<section><h2>next</h2><div id="next"></div></section>
<section><h2>disabled</h2><div id="blocked"></div></section>
</aside></div>
<footer><nav>
<button id="first" title="restart (Home)">«</button><button id="back" title="back (←)">‹</button>
<button id="forth" title="forward (→)">›</button><span id="now" aria-live="polite"></span>
<button id="scenario">as scenario</button><button id="save">save</button>
</nav><div id="state"></div>
<div id="texts" hidden><pre id="text"></pre><pre id="replay"></pre><pre id="call"></pre></div>
</footer>"""


def render_page(explorer: Explorer, token: str, command: str) -> str:
    """Renders the empty page, whose script fetches everything else.

    Args:
        explorer: The session to show.
        token: The secret that the script must send with each request.
        command: The command line that opens the same spec again.
    """
    body = [_render_title(explorer), BODY]
    data = {
        "token": token,
        "call": escape_invisible(command),
        "name": f"{explorer.names[0]}.itf.json",
    }
    style = Path(__file__).with_name("explore.css").read_text(encoding="utf-8")
    script = Path(__file__).with_name("explore.js").read_text(encoding="utf-8")
    return html_document(explorer.title, style, body, data, script, has_server=True)


def _render_title(explorer: Explorer) -> str:
    return "".join(render_header(explorer.title, filter(None, [explorer.sizes_text()])))


def render_view(explorer: Explorer) -> dict[str, Any]:
    """What the page shows: the trace so far, the state, and the steps that are enabled in it."""
    failures = explorer._list_failures()
    is_wrong = any(failure.step is None for failure in failures)
    diagram = explorer.diagram(title="", wrong=is_wrong)
    failed = {failure.name for failure in failures}
    layout = DiagramLayout(diagram, SCREEN_WIDTH - STEP_LIST_WIDTH)
    trace = script_data(layout)
    blocked = [(", ".join(row.who), row.action, row.why) for row in explorer.blocked]
    return {
        "choices": explorer.choices,
        "header": _render_title(explorer),
        "starts": len(explorer.starts),
        "initial": explorer.begin == INITIALLY,
        "rows": "".join(render_table(layout)),
        "wide": layout.total_width,
        "told": layout.details_width,
        "first": trace["first"],
        "groups": trace["groups"],
        "steps": trace["steps"],
        "network": [tuple(map(escape_invisible, row)) for row in explorer.network()],
        "next": [_step_data(step) for step in explorer.moves],
        "complete": explorer.complete,
        "properties": [_property_data(x) for x in explorer.properties if x.name not in failed],
        "failures": list(map(_property_data, failures)),
        "undecided": list(map(escape_invisible, explorer._list_undecided(failed))),
        "remarks": list(map(escape_invisible, explorer._list_remarks())),
        "blocked": [tuple(map(escape_invisible, row)) for row in blocked],
        "labels": [escape_invisible(label) for label in explorer.labels],
    }


def _step_data(step: EnabledStep) -> dict[str, Any]:
    details = []
    if step.fault:
        details.append(f"evaluation error: {step.fault}")
    elif step.beyond:
        details.append("beyond the bound")
    details += [effect.text for effect in step.list_effects()]
    return {
        "label": escape_invisible(step.caption),
        "told": [escape_invisible(truncate(text, MAX_CHANGE_LENGTH)) for text in details],
        "fault": bool(step.fault),
    }


def _property_data(value: PropertyValue) -> dict[str, Any]:
    return {
        "kind": value.kind,
        "name": escape_invisible(value.name),
        "holds": value.holds,
        "claim": escape_invisible(value.claim),
        "why": [escape_invisible(line) for line in value.why],
    }
