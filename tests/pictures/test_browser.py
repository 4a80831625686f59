"""Pages in a real browser: keys, clicks and layout; and diagrams as Mermaid and PlantUML draw
them.
"""

from __future__ import annotations

import html
import json
import os
import random
import re
import shutil
import subprocess
from collections.abc import Callable
from dataclasses import replace
from itertools import pairwise
from pathlib import Path

import pytest
from browser import Browser
from pictured import HOSTILE_TEXTS, behaviour
from tiers import long

import spectrace
from spectrace.core.report.changes import StateChange
from spectrace.core.report.diagrams import mermaid, plantuml
from spectrace.core.report.diagrams.diagram import Diagram, diagram_from_trace
from spectrace.core.report.diagrams.page import render_html as page
from spectrace.core.report.diagrams.text import escape_invisible, isolate_rtl

pytestmark = pytest.mark.slow

CURRENT = "document.querySelector('tr.on').dataset.n"


@pytest.fixture
def open_page(chromium: Browser, tmp_path: Path) -> Callable[..., Browser]:
    """Opens the page of a behaviour, and checks that it makes no other request."""

    def call(b: Diagram, fragment: str = "", width: int = 1280, dark: bool = False) -> Browser:
        file = tmp_path / "page.html"
        file.write_text(page(b), encoding="utf-8")
        chromium.look(width, 800, dark)
        chromium.open(file, fragment)
        assert chromium.requests == [file.as_uri()] and not chromium.errors
        return chromium

    return call


def test_keys_and_clicks(open_page: Callable[..., Browser]) -> None:
    b = behaviour(3, 12)
    window = open_page(b, "#0")
    assert window.run(CURRENT) == "0"
    for key, step in (
        ("ArrowRight", 1),
        ("ArrowDown", 2),
        ("ArrowLeft", 1),
        ("End", 12),
        ("ArrowRight", 12),
        ("Home", 0),
        ("ArrowUp", 0),
    ):
        window.press(key)
        assert window.run(CURRENT) == str(step)
    window.click("tr[data-n='5'] .told")
    window.run("new Promise(done => setTimeout(done, 300))")
    assert window.run(CURRENT) == "5" and window.run("location.hash") == "#5"
    window.click("#next")
    assert window.run(CURRENT) == "6" and not window.errors
    assert len(window.requests) == 1


def test_the_state_after_each_step(open_page: Callable[..., Browser]) -> None:
    b = behaviour(3, 12)
    window = open_page(b, "#0")
    state = dict(b.first)
    for n, step in enumerate(b.steps, 1):
        window.press("ArrowRight")
        state |= {c.path: c.new for c in step.changes}
        cards = window.run(
            "[...document.querySelectorAll('#state section')].map(c => [...c.children].map(x => "
            "x.textContent))"
        )
        shown = {
            f"{line.partition(': ')[0]}[{card[0]}]": line.partition(": ")[2]
            for card in cards
            for line in card[1:]
        }
        assert shown == state
        assert window.run("document.querySelectorAll('#state .new').length") == len(step.changes), n


IS_IN_VIEW = """(selector, container) => {
    const box = document.querySelector(selector).getBoundingClientRect();
    const view = document.querySelector(container).getBoundingClientRect();
    return box.height > 0 && box.top >= view.top - 1 && box.bottom <= view.bottom + 1;
}"""


@pytest.mark.parametrize("width", [390, 1280])
@pytest.mark.parametrize("loop", [None, 190])
def test_a_page_opens_at_the_failure(
    open_page: Callable[..., Browser], width: int, loop: int | None
) -> None:
    """The last step and the reason are on the first screen, however long the trace is."""
    window = open_page(behaviour(4, 200, loop=loop), width=width)
    assert window.run(CURRENT) == "200"
    assert window.run(f"({IS_IN_VIEW})('tr.wrong', 'main')")
    assert window.run(f"({IS_IN_VIEW})('.why', 'body')")
    window.press("Home")
    window.run("new Promise(done => setTimeout(done, 300))")
    assert window.run("location.hash") == "#0"
    assert window.run(f"({IS_IN_VIEW})('.why', 'body')")


def test_a_long_reason_leaves_space_for_the_failure(open_page: Callable[..., Browser]) -> None:
    diagram = behaviour(4, 50)
    diagram.why = [f"line {n} of the reason" for n in range(100)]
    assert open_page(diagram).run(f"({IS_IN_VIEW})('tr.wrong', 'main')")


def test_a_page_without_a_failure_opens_at_the_start(open_page: Callable[..., Browser]) -> None:
    diagram = behaviour(3, 12)
    diagram.wrong = False
    assert open_page(diagram).run(CURRENT) == "0"


def test_a_page_without_a_trace_has_no_script_error(open_page: Callable[..., Browser]) -> None:
    assert open_page(Diagram("a spec", "holds")).run("document.querySelector('tr')") is None


def test_stepping_wraps_around_a_cycle(open_page: Callable[..., Browser]) -> None:
    window = open_page(behaviour(2, 6, loop=3), "#6")
    assert window.run(CURRENT) == "6"
    window.press("ArrowRight")
    assert window.run(CURRENT) == "4"


def test_every_text_is_shown_as_it_is(open_page: Callable[..., Browser]) -> None:
    for at in range(0, len(HOSTILE_TEXTS), 8):
        b = behaviour(8, 8, names=HOSTILE_TEXTS[at : at + 8])
        window = open_page(b, "#8")
        assert window.run("document.querySelector('h1').textContent") == isolate_rtl(
            escape_invisible(b.title)
        )
        names = window.run("[...document.querySelectorAll('thead title')].map(x => x.textContent)")
        assert names == [isolate_rtl(escape_invisible(p)) for p in b.lanes]
        cards = window.run("[...document.querySelectorAll('#state h2')].map(x => x.textContent)")
        assert cards == [escape_invisible(p) for p in b.processes]


@pytest.mark.parametrize("width", [390, 1280])
@pytest.mark.parametrize(("lanes", "long"), [(2, False), (7, True), (30, False)])
def test_texts_do_not_overlap(
    open_page: Callable[..., Browser], width: int, lanes: int, long: bool
) -> None:
    """Checks the texts in the lanes and those beside them."""
    names = ("a_rather_long_name_of_something",) if long else ()
    window = open_page(behaviour(lanes, 40, names=names), width=width)
    overlaps = window.run("""[...document.querySelectorAll('td svg, th svg')].flatMap(svg => {
        const boxes = [...svg.querySelectorAll('text')].map(t => t.getBoundingClientRect());
        const edge = svg.getBoundingClientRect();
        const isClipped = a => a.left < edge.left - 1 || a.right > edge.right + 1;
        const overlap = (a, b) => a.left < b.right - 1 && b.left < a.right - 1
            && a.top < b.bottom - 1 && b.top < a.bottom - 1;
        return boxes.filter((a, i) => isClipped(a) || boxes.slice(0, i).some(b => overlap(a, b)));
    }).length""")
    assert overlaps == 0
    assert window.run("$('panel').scrollWidth <= $('panel').clientWidth")
    assert window.run(
        "[...document.querySelectorAll('tr[data-n]')].every(r => r.offsetHeight === "
        "r.querySelector('svg').clientHeight)"
    )


def test_colours_have_contrast(open_page: Callable[..., Browser]) -> None:
    """Each text colour has a contrast ratio of at least 4.5 on each background, as WCAG asks."""
    script = """(() => {
        const linear = c => (c /= 255) <= 0.03928 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4;
        const luminance = name => {
            const probe = document.createElement('i');
            probe.style.color = `var(--${name})`;
            document.body.append(probe);
            const channels = getComputedStyle(probe).color.match(/[\\d.]+/g);
            probe.remove();
            const [r, g, b] = channels.map(Number).map(linear);
            return .2126 * r + .7152 * g + .0722 * b;
        };
        const colours = ['ink', 'dim', 'msg', 'new', 'bad', 'byz'];
        return ['back', 'soft', 'pick'].flatMap(background => colours.map(colour => {
            const [light, dark] = [colour, background].map(luminance).sort((x, y) => y - x);
            return [colour, background, (light + .05) / (dark + .05)];
        }));
    })()"""
    for dark in (False, True):
        ratios = open_page(behaviour(), dark=dark).run(script)
        assert len(ratios) == 18 and [r for r in ratios if r[2] < 4.5] == []


def test_five_hundred_steps(open_page: Callable[..., Browser], chromium: Browser) -> None:
    """A long page is slow if it is laid out again for each step that it shows."""
    chromium.ask("Performance.enable")

    def layouts() -> float:
        metrics = chromium.ask("Performance.getMetrics")["metrics"]
        return next(float(m["value"]) for m in metrics if m["name"] == "LayoutCount")

    chromium.open(Path(__file__).with_name("conftest.py"))
    start = layouts()
    open_page(behaviour(7, 500), "#0")
    shown = layouts()
    chromium.run(
        "(async () => { for (let i = 0; i < 50; i++) { next(); "
        "await new Promise(requestAnimationFrame); } })()"
    )
    assert chromium.run(CURRENT) == "50"
    assert shown - start < 20 and layouts() - shown <= 3 * 50


@pytest.mark.parametrize("dark", [False, True])
@pytest.mark.parametrize(("lanes", "loop"), [(3, None), (7, 12)])
def test_twenty_steps_fit_into_a_window(
    open_page: Callable[..., Browser], lanes: int, loop: int | None, dark: bool
) -> None:
    diagram = behaviour(lanes, 20, loop=loop)
    diagram.why = [f"line {n} of the reason" for n in range(4)]
    diagram.facts = ["a fact"] * 100
    window = open_page(diagram, dark=dark)
    window.look(1440, 850, dark)
    assert window.run("main.scrollHeight <= main.clientHeight")
    assert window.run("main.scrollWidth <= main.clientWidth")


def test_the_overview_has_what_the_property_reads(open_page: Callable[..., Browser]) -> None:
    diagram = behaviour(3, 30)
    diagram.focus = {"term"}
    window = open_page(diagram, "#0")
    window.press("a")
    shown = "[...rows[current].querySelectorAll('[data-v]')]"
    shown += ".filter(x => x.dataset.v)"
    shown += ".filter(x => x.offsetWidth).map(x => x.textContent)"
    for step in diagram.steps:
        window.press("j")
        terms = [f"term: {x.new}" for x in step.changes if x.path.startswith("term")]
        assert window.run(shown) == terms or not terms  # then other changes fill the line
        window.press("a")
        assert len(window.run(shown)) == len(step.changes)
        window.press("a")
        details = window.run("document.querySelector('.detail.on').innerText")
        assert all(f"{x.path}: {x.old} → {x.new}" in details for x in step.changes)


def test_the_overview_shows_the_vote_and_the_panel_what_is_new(
    open_page: Callable[..., Browser],
) -> None:
    result = spectrace.check("paxos", "free_value")
    window = open_page(
        diagram_from_trace(spectrace.bind("paxos", "free_value"), result.trace, title=""), "#16"
    )
    lines = window.run("[...document.querySelectorAll('td.told')].map(x => x.innerText)")
    assert any(x.startswith("receives Promise(bal = 1, vote = Vote(0, ") for x in lines)
    assert any("promises: gains Acceptor" in x for x in lines)
    assert not any("acc = " in x for x in lines)
    cards = window.run("[...document.querySelectorAll('#state section')].map(x => x.innerText)")
    assert cards[-1].startswith("in the network:") and "\nPrepare(0),\n" in cards[-1]
    marked = window.run("[...document.querySelectorAll('.item .new')].map(x => x.innerText)")
    assert len(marked) == 1 and marked[0].startswith("Accepted(")
    window.press("/")
    window.ask("Input.insertText", text="phase: proposed")
    assert window.run("$('found').textContent") == "2 found"


@pytest.mark.parametrize(("spec", "instance"), [("paxos", "amnesia"), ("raft", "figure_8")])
def test_no_row_is_cut(chromium: Browser, tmp_path: Path, spec: str, instance: str) -> None:
    (file := tmp_path / "page.html").write_text(spectrace.check(spec, instance).html(), "utf-8")
    chromium.look(1366, 768)
    chromium.open(file, "#99")
    assert chromium.run("$('found').textContent") == "there is no step 99"
    is_whole = "x => x.scrollWidth <= x.clientWidth && x.scrollHeight <= x.clientHeight"
    assert chromium.run(f"[...document.querySelectorAll('td.told, .why')].every({is_whole})")
    assert chromium.run("rows.every(r => r.offsetHeight === r.querySelector('svg').clientHeight)")
    assert chromium.run("main.scrollWidth <= main.clientWidth")
    assert chromium.run(f"({IS_IN_VIEW})('tr.wrong', 'main')")
    assert chromium.run(f"({IS_IN_VIEW})('#state .on h2', '#panel')")


def test_searching_and_hiding_with_the_keyboard(open_page: Callable[..., Browser]) -> None:
    diagram = behaviour(4, 1000)
    found = [n for n, x in enumerate(diagram.steps, 1) if "term[N2]" in str(x.changes)]
    window = open_page(diagram, "#1")
    window.press("/")
    window.ask("Input.insertText", text="TERM[n2]:")
    assert window.run("$('found').textContent") == f"{len(found)} found"
    later = [n for n in found if n > 1]
    for key, step in (("Enter", 0), ("n", 1), ("n", 2), ("N", 1)):
        window.press(key)
        assert window.run(CURRENT) == str(later[step])
    assert "term" in window.run("$('panel').lastChild.innerText")
    window.press("v")
    window.press("Tab")
    window.press(" ")
    assert "term" not in window.run("main.innerText + $('panel').lastChild.innerText")
    assert "term" not in window.run("document.querySelector('.detail.on').innerText")
    assert window.run("matches.filter(n => n > 0).length") == 0 and not window.errors


def test_a_long_value_is_whole_in_the_state(open_page: Callable[..., Browser]) -> None:
    rng = random.Random(0)
    diagram = behaviour(2, 15)
    values = [str(sorted(rng.sample(range(1500), rng.choice((0, 1, 1498))))) for _ in range(16)]
    diagram.first = [("all", values[0])]
    changes = [(StateChange("all", *pair),) for pair in pairwise(values)]
    diagram.steps = [replace(x, changes=c) for x, c in zip(diagram.steps, changes, strict=True)]
    window = open_page(diagram, "#0")
    for value in values:
        assert window.run("$('state').textContent") == f"all: {value}"
        window.press("j")


def test_print(open_page: Callable[..., Browser], tmp_path: Path) -> None:
    """A long behaviour is printed on several pages."""
    window = open_page(behaviour(4, 80))
    window.paper(tmp_path / "page.pdf")
    assert (tmp_path / "page.pdf").read_bytes().count(b"/Type /Page\n") > 2


# ── other programs ──


@pytest.mark.parametrize("count", [4, long(20)])
def test_mermaid_draws_it(count: int, chromium: Browser, tmp_path: Path) -> None:
    script = os.environ.get("SPECTRACE_MERMAID")
    if not script:
        pytest.skip("SPECTRACE_MERMAID does not name a mermaid.min.js")
    draw = "async text => { document.body.innerHTML = (await mermaid.render('g', text)).svg;"
    draw += " return [...document.querySelectorAll('text')].map(t => t.textContent).join('\\n') }"
    (tmp_path / "page.html").write_text(
        f'<meta charset="utf-8"><body><script src="{Path(script).as_uri()}"></script>'
    )
    chromium.open(tmp_path / "page.html")
    chromium.run("mermaid.initialize({startOnLoad: false})")
    for seed in range(count):  # unescaped syntax would break the rest of the diagram
        source = mermaid.render_mermaid(behaviour(4, 30, seed, 10, HOSTILE_TEXTS))
        assert "repeat forever" in chromium.run(f"({draw})({json.dumps(source)})")
    for text in HOSTILE_TEXTS:
        b = behaviour(2, 6, names=(text,))
        assert isolate_rtl(escape_invisible(text))[:40].strip() in chromium.run(
            f"({draw})({json.dumps(mermaid.render_mermaid(b))})"
        )


def test_plantuml_draws_it(tmp_path: Path) -> None:
    if not shutil.which("plantuml"):
        pytest.skip("there is no PlantUML")
    for n, text in enumerate(HOSTILE_TEXTS):
        (tmp_path / f"{n:02}.puml").write_text(
            plantuml.render_plantuml(behaviour(2, 6, names=(text,))), encoding="utf-8"
        )
    files = sorted(tmp_path.glob("*.puml"))
    subprocess.run(
        ["plantuml", "-tsvg", "-charset", "UTF-8", *map(str, files)],
        capture_output=True,
        check=True,
    )
    for text, file in zip(HOSTILE_TEXTS, files, strict=True):
        image = file.with_suffix(".svg").read_text(encoding="utf-8")
        shown = re.sub(r"\s", "", html.unescape("".join(re.findall(r">([^<>]*)</text>", image))))
        assert re.sub(r"\s", "", isolate_rtl(escape_invisible(text)))[:30] in shown, text
