"""Draws the pictures of the guides from their examples: `python tests/generate_pictures.py`.

It needs Chromium. Screenshots depend on the machine's fonts, so no test compares them.
"""

from __future__ import annotations

import base64
import json
import re
from contextlib import chdir
from pathlib import Path
from tempfile import TemporaryDirectory

from support.browser import Browser, browser
from support.code_blocks import read_blocks

import spectrace
from spectrace.core.explorer.page import render_page, render_view

DOCS = Path(__file__).resolve().parent.parent / "docs"
IMAGES = DOCS / "images"


def save_example(guide: str, language: str, file: Path) -> Path:
    """Saves the first code block that a guide has in this language."""
    file.write_text(read_blocks(DOCS / "how-to" / guide, language)[0].text, encoding="utf-8")
    return file


def save_hasty_commit() -> Path:
    """Saves the two-phase commit of the benchmarks, with a coordinator that needs only one vote."""
    text = (DOCS.parent / "benchmarks/tla/TwoPhaseCommit.tla").read_text(encoding="utf-8")
    module = Path("TwoPhaseCommit.tla")
    module.write_text(text.replace("tmPrepared = RM", "tmPrepared # {}"), encoding="utf-8")
    config = "INIT Init\nNEXT Next\nCONSTANT RM = {r1, r2, r3}\nINVARIANT Consistent\n"
    module.with_suffix(".cfg").write_text(config, encoding="utf-8")
    return module


def draw_diagrams() -> None:
    history = save_example("linearizable.md", "json", Path("history.ndjson"))
    results = {
        "sequence.svg": spectrace.check("two_phase_commit", "hasty"),
        "tla.svg": spectrace.check(save_hasty_commit()),
        "history.svg": spectrace.linearizable(history),
    }
    for name, result in results.items():
        (IMAGES / name).write_text(result.draw("svg"), encoding="utf-8")
    sweep = save_example("sweep.md", "toml", Path("growth.toml"))
    spectrace.sweep(sweep, jobs=1).save(IMAGES / "sweep.svg")


def render_explorer() -> str:
    """The explorer's page, with the reply of its server built in."""
    run = spectrace.explorer("two_phase_commit")
    for step in ("RM1: Prepare", "TM receives Prepared(RM1)", "RM2: Prepare"):
        run.take(step)
    page = render_page(run, "", "spectrace explore two_phase_commit")
    reply = f"fetch = async () => ({{ok: true, json: () => ({json.dumps(render_view(run))})}});"
    page = re.sub(r'<meta http-equiv="Content-Security-Policy"[^>]*>', "", page)
    return page.replace("<script", f"<script>{reply}</script><script", 1)


def render_overview() -> str:
    """The page that `check --html` writes for the example of the README."""
    spec = Path("commit.spec")
    spec.write_text(read_blocks(DOCS.parent / "README.md", "spectrace")[0].text, encoding="utf-8")
    return spectrace.check(spec).draw("html")


def take_screenshot(chromium: Browser, html: str, page: Path, height: int = 800) -> None:
    page.write_text(html, encoding="utf-8")
    chromium.look(1280, height)
    chromium.open(page)
    assert not chromium.errors, chromium.errors
    image = chromium.ask("Page.captureScreenshot")["data"]
    (IMAGES / f"{page.stem}.png").write_bytes(base64.b64decode(image))


def main() -> None:
    with TemporaryDirectory(ignore_cleanup_errors=True) as name:
        folder = Path(name)
        with chdir(folder):  # the pictures show the paths of their inputs
            draw_diagrams()
            overview = render_overview()
        graph = spectrace.export("die_hard", to="html").text
        with browser(folder / "profile") as chromium:
            take_screenshot(chromium, graph, folder / "states.html")
            take_screenshot(chromium, render_explorer(), folder / "explorer.html")
            take_screenshot(chromium, overview, folder / "overview.html", height=460)


if __name__ == "__main__":
    main()
