"""Renders the results of `spectrace sweep` as one self-contained HTML page, for `-o FILE.html`.

A sweep runs a command over ranges of arguments, and has a `Row` of results for each run. The page
has its plots, its summary tables, every run, and what is needed to repeat it: the versions, the
machine and the sweep's TOML file. Notebooks show only the part from `render_results`.
"""

from __future__ import annotations

from base64 import b64encode
from typing import Any

from spectrace.core.interface.diagrams import escape_markup
from spectrace.experiments.sweeps.cells import Cell
from spectrace.experiments.sweeps.kind import format_label
from spectrace.experiments.sweeps.plan import SweepPlan
from spectrace.experiments.sweeps.plots import draw

# the page loads and runs nothing
POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:"
STYLE = """
:root { color-scheme: light dark; --back: #fff; --ink: #1c2128; --dim: #5a6472;
  --rule: #dde2e8; --soft: #f5f7f9 }
@media (prefers-color-scheme: dark) {
  :root { --back: #12161c; --ink: #e4e9f0; --dim: #9ca8b7; --rule: #2a323d; --soft: #1a2029 }
}
body { font: 15px/1.5 system-ui, "Segoe UI", "DejaVu Sans", sans-serif; max-width: 70rem;
  margin: 2rem auto; padding: 0 1rem; background: var(--back); color: var(--ink) }
h1 { font-size: 1.5rem } h2 { font-size: 1.05rem; margin-top: 2rem }
img { max-width: 100%; background: white; margin: 0 1rem 1rem 0 }
.wide { overflow-x: auto }
table { border-collapse: collapse; font-size: 13px; font-variant-numeric: tabular-nums }
th, td { padding: .2rem .7rem; text-align: left; border-bottom: 1px solid var(--rule);
  white-space: nowrap }
th { color: var(--dim); font-weight: 600 }
td.number { text-align: right }
pre { font: 12.5px/1.45 ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace;
  white-space: pre-wrap; padding: .8rem; background: var(--soft) }
"""

Tables = list[tuple[str, list[list[str]]]]  # titles and cells


def render_page(plan: SweepPlan, results: str, columns: dict[str, list[Any]]) -> str:
    """results: the text of `render_results`."""
    title = plan.title or "Sweep"
    parts = [f"<h1>{escape_markup(title)}</h1>"]
    if plan.about:
        parts.append(f"<p>{_escape_lines(plan.about)}</p>")
    parts.append(results)
    parts.append("<h2>Versions and machine</h2>")
    parts += [
        f"<p>{escape_markup(x)}</p>"
        for x in dict.fromkeys(columns["versions"] + columns["machine"])
    ]
    if plan.text:
        parts.append(f"<h2>The file of this sweep</h2><pre>{_escape_lines(plan.text)}</pre>")
    cells = [[format_label(v) for v in row] for row in zip(*columns.values(), strict=True)]
    all_runs = _render_table([list(columns), *cells])
    parts.append(f"<details><summary>All {len(cells):,} runs</summary>{all_runs}</details>")
    head = f'<meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="{POLICY}">'
    head += '<meta name="viewport" content="width=device-width">'
    head += f"<title>{escape_markup(title)}</title><style>{STYLE}</style>"
    top = f'<html lang="en"><head>{head}</head><body>'
    return "\n".join(["<!doctype html>", top, *parts, "</body></html>\n"])


def render_results(plan: SweepPlan, plotted: list[Cell], tables: Tables, caveats: list[str]) -> str:
    """The plots, if there are cells to plot, and all that the terminal shows."""
    parts = []
    for plot in plan.plots if plotted else ():
        description = plot.title or ", ".join([plot.x, *plot.y])
        parts.append(_render_image(description, draw(plot, plotted, "svg")))
    parts += [f"<h2>{escape_markup(title)}</h2>{_render_table(cells)}" for title, cells in tables]
    text = "\n".join(caveats).strip()
    return "\n".join([*parts, f"<pre>{_escape_lines(text)}</pre>"])


def _escape_lines(text: str) -> str:
    return "\n".join(map(escape_markup, text.expandtabs().splitlines()))


def _render_table(cells: list[list[str]]) -> str:
    head = "".join(f"<th>{escape_markup(name)}</th>" for name in cells[0])
    body = "".join("<tr>" + "".join(map(_render_cell, row)) + "</tr>" for row in cells[1:])
    return f'<div class="wide"><table><tr>{head}</tr>{body}</table></div>'


def _render_cell(text: str) -> str:
    number = ' class="number"' if text[:1].isdigit() else ""
    return f"<td{number}>{escape_markup(text)}</td>"


def _render_image(title: str, svg: bytes) -> str:
    """Embeds an SVG as an image.

    That way it cannot inject markup, and its ids cannot clash with those of other plots.
    """
    source = f"data:image/svg+xml;base64,{b64encode(svg).decode()}"
    return f'<img alt="{escape_markup(title)}" src="{source}">'
