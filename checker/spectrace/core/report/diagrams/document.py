"""What all HTML pages and SVG images share. Each is one file that needs no server or network."""

from __future__ import annotations

import base64
import hashlib
import re
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from pathlib import Path
from typing import Any

import msgspec

from spectrace.core.base.command_result import CommandResult
from spectrace.core.report.diagrams.layout import LINE_HEIGHT
from spectrace.core.report.diagrams.text import Line, escape_markup, render_line

# Printable width and height in pixels, and the name in CSS.
PAPERS = ((700, 1000, "portrait"), (1020, 660, "landscape"), (1500, 990, "A3 landscape"))
MIN_PRINT_SCALE = 0.6  # below this scale, larger paper is used
LONG_REASON = 14  # with more lines, it is set in columns
SVG_STYLE = """.told { font-size: 13px } .title { font-size: 16px; font-weight: 600 }
.canvas { fill: var(--back) } .cycle-bar { stroke: var(--byz); stroke-width: 3 }"""


@cache
def read_asset(name: str) -> str:
    """Reads a style sheet or script in this folder."""
    return Path(__file__).with_name(name).read_text(encoding="utf-8")


def html_document(
    title: str,
    style: str,
    body: Iterable[str],
    script_data: dict[str, Any],
    script: str,
    *,
    has_server: bool = False,
) -> str:
    """Builds a page whose Content Security Policy blocks all loading and all other scripts.

    Args:
        title: Plain text.
        style: CSS, which follows the common style sheets.
        body: Lines of markup.
        script_data: What the script finds in `data`.
        script: JavaScript, which follows common.js.
        has_server: Whether the script may send requests to the server that the page came from.
    """
    style = read_asset("colours.css") + read_asset("page.css") + style
    script = read_asset("common.js") + script
    digest = base64.b64encode(hashlib.sha256(script.encode()).digest()).decode()
    policy = [
        "default-src 'none'",
        "style-src 'unsafe-inline'",
        f"script-src 'sha256-{digest}'",
        "base-uri 'none'",
        "form-action 'none'",
    ]
    if has_server:
        policy.append("connect-src 'self'")
    lines = [
        "<!doctype html>",
        '<html lang="en">',
        "<head>",
        '<meta charset="utf-8">',
        f'<meta http-equiv="Content-Security-Policy" content="{"; ".join(policy)}">',
        '<meta name="viewport" content="width=device-width, initial-scale=1">',
        f"<title>{escape_markup(title)}</title>",
        f"<style>{style}</style>",
        "</head>",
        "<body>",
        *body,
        f'<script type="application/json" id="data">{embed_json(script_data)}</script>',
        f"<script>{script}</script>",
        "</body>",
        "</html>",
    ]
    return "\n".join(lines) + "\n"


def embed_json(data: dict[str, Any]) -> str:
    """Encodes JSON so that it is safe inside a <script> element."""
    text = msgspec.json.encode(data, enc_hook=float).decode()  # logs have subclasses of float
    return text.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026")


def render_header(
    title: str,
    facts: Iterable[str] = (),
    *,
    claim: str = "",
    is_failure: bool = False,
    reason: Sequence[str] = (),
    others: Iterable[Sequence[str]] = (),
    result: CommandResult | None = None,
    unfolds: bool = False,
) -> Iterator[str]:
    """Renders the top of a page, which stays in view: the verdict and the reason for it.

    others: further failures, which are folded to their first line.
    result: what the page is about. Its exit code, its omissions and its text are added here, so
        that no page says less than the terminal.
    unfolds: show that text at once, since nothing else gives the verdict in full.
    """
    unchecked = []
    if result is not None:
        is_failure = is_failure or bool(result.exit)
        unchecked = result.format_not_checked(verbose=True)
        if result.blocking:
            reason, unchecked = [*unchecked, *reason], []
    yield f"<header><h1>{escape_markup(title)}</h1>"
    if claim:
        css_class = "claim bad" if is_failure else "claim"
        yield f'<p class="{css_class}">{escape_markup(claim)}</p>'
    for row in (facts, unchecked):
        if spans := [f"<span>{escape_markup(fact)}</span>" for fact in row]:
            yield f'<p class="d">{" · ".join(spans)}</p>'
    if text := "\n".join(map(escape_markup, reason)):
        text = f'<div class="long">{text}</div>' if len(reason) > LONG_REASON else text
        yield f'<div class="why">{text}</div>'
    for headline, *lines in others:
        text = "\n".join(map(escape_markup, lines))
        yield f'<details><summary class="b x">{escape_markup(headline)}</summary>'
        yield f'<div class="why">{text}</div></details>'
    if result is not None:
        text = "\n".join(map(escape_markup, result.lines()))
        yield f'<details id="printed"{" open" * unfolds}><summary class="d">as text</summary>'
        yield f'<div class="text">{text}</div></details>'
    yield "</header>"


def print_css(width: float, height: float = 0) -> str:
    """CSS that selects a paper size and a scale. Give `height` if all must fit on one page."""
    options = []
    for paper_width, paper_height, paper in PAPERS:
        scale = min(1.0, paper_width / width, paper_height / height if height else 1.0)
        options.append((scale, paper))
    readable = [(scale, paper) for scale, paper in options if scale >= MIN_PRINT_SCALE]
    scale, paper = readable[0] if readable else max(options)
    return f":root{{--zoom:{scale:.3f}}}@page{{size:{paper};margin:10mm}}"


def _resolve_colours(sheet: str) -> str:
    """Writes the light colours into a style sheet, for renderers that lack CSS variables.

    Those draw black for a `var()`, even after a plain value, but they skip `@media` rules.
    """
    light = dict(reversed(re.findall(r"(--\w+): (#\w+)", sheet)))  # these are defined first
    rules = sheet[sheet.index("\n\n") :]
    plain = re.sub(r"var\((--\w+)\)", lambda use: light.get(use[1], use[0]), rules)
    return f"{plain}\n@media (prefers-color-scheme: dark) {{\n{sheet}\n}}"


def svg_document(
    width: float, height: float, title: str, elements: Iterable[str], style: str = ""
) -> str:
    """Builds an SVG file. `style` follows the common style sheet."""
    size = f'width="{width:g}" height="{height:g}" viewBox="0 0 {width:g} {height:g}"'
    sheet = read_asset("colours.css") + SVG_STYLE + style
    lines = [
        f'<svg xmlns="http://www.w3.org/2000/svg" xml:space="preserve" {size} role="img">',
        f"<title>{escape_markup(title)}</title>",
        f"<style>{_resolve_colours(sheet)}</style>",
        '<rect width="100%" height="100%" class="canvas"/>',
        *elements,
        "</svg>",
    ]
    return "\n".join(lines) + "\n"


def svg_text(x: float, y: float, lines: list[Line]) -> Iterator[str]:
    """Draws lines of text below each other."""
    for i, line in enumerate(lines):
        if line:
            position = f'x="{x:g}" y="{y + LINE_HEIGHT * i:g}"'
            yield f'<text class="told" {position}>{render_line(line, "tspan")}</text>'
