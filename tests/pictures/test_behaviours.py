"""Behaviours as pages, SVG, Mermaid and PlantUML: their structure, and the escaping of text."""

from __future__ import annotations

import json
import re
from dataclasses import replace
from xml.etree import ElementTree

import pytest
from hypothesis import given
from hypothesis import strategies as st
from pictured import HOSTILE_TEXTS, Page, behaviour

import spectrace
from spectrace.report.diagrams import mermaid, plantuml
from spectrace.report.diagrams.formats import FORMATS, render_diagram
from spectrace.report.diagrams.layout import MAX_LINES, DiagramLayout
from spectrace.report.diagrams.text import (
    INVISIBLE,
    display_width,
    escape_invisible,
    escape_markup,
    isolate_rtl,
    truncate_middle,
    wrap_pieces,
)
from spectrace.report.display import StateChange

SVG = "{http://www.w3.org/2000/svg}"


@pytest.fixture(scope="module")
def hasty() -> spectrace.Result:
    return spectrace.check("two_phase_commit", "hasty", engine="python")


@given(st.text())
def test_text_is_escaped_in_markup(text: str) -> None:
    assert ElementTree.fromstring(
        f"<a b='{escape_markup(text)}'>{escape_markup(text)}</a>"
    ).text == (isolate_rtl(escape_invisible(text)) or None)
    assert not INVISIBLE.search(escape_invisible(text))


@given(st.text(max_size=60), st.integers(8, 40))
def test_texts_fit(text: str, cells: int) -> None:
    assert display_width(truncate_middle(text, cells)) <= cells
    lines = wrap_pieces([("b", text), ("", " " + text)], cells, 2)
    assert all(display_width("".join(t for _, t in line).rstrip()) <= cells for line in lines)
    assert re.sub(r"\s", "", "".join(t for line in lines for _, t in line)) == re.sub(
        r"\s", "", 2 * escape_invisible(text)
    )


@pytest.mark.parametrize("form", FORMATS)
def test_texts_cannot_inject_markup(form: str) -> None:
    """The structure of a diagram does not depend on its texts."""
    for seed in range(12):
        plain, nasty = (
            render_diagram(behaviour(4, 30, seed, 10, names), form)
            for names in ((), HOSTILE_TEXTS[seed * 4 :])
        )
        assert _structure(form, plain) == _structure(form, nasty)


def _structure(form: str, text: str) -> object:
    match form:
        case "html":
            page = Page(text)
            json.loads(page.scripts[0])
            return [
                t for t, _ in page.tags if t not in ("span", "text", "tspan", "title")
            ], page.scripts[1:]
        case "svg":
            return [
                e.tag
                for e in ElementTree.fromstring(text).iter()
                if e.tag not in (f"{SVG}text", f"{SVG}tspan", f"{SVG}title")
            ]
        case "mermaid":
            return [
                re.match(r"\s*(\w+(?:-x|->>)\w+|\w+ ?\w*)", line)[1] for line in text.splitlines()
            ]  # type: ignore[index]
    return [re.match(r"(@?\w+(?: ->x? \w+)?)", line)[1] for line in text.splitlines()]  # type: ignore[index]


def test_syntax_characters_are_escaped() -> None:
    """Characters that are syntax in Mermaid or PlantUML are always escaped."""
    for text in HOSTILE_TEXTS:
        assert not re.search(
            r"[;<>%`$\"~\\\n]|#(?!\d+;)|\bend\b", re.sub(r"#\d+;", "", mermaid.escape_mermaid(text))
        )
        assert not re.search(
            r"[;<>%`$\"~\\\n!@'/|*#]", re.sub(r"<U\+[0-9A-F]+>", "", plantuml.escape_plantuml(text))
        )


def test_rows_and_lanes() -> None:
    for lanes, steps in ((1, 5), (2, 20), (7, 40), (30, 60)):
        layout = DiagramLayout(b := behaviour(lanes, steps))
        assert len(layout.rows) == steps + 1 and layout.rows[0].top == 0
        for row, after in zip(layout.rows, layout.rows[1:], strict=False):
            assert (
                row.bottom == after.top
                and row.top < row.y < row.bottom
                and len(row.lines) <= MAX_LINES
            )
        places = [layout.x(lane) for lane in b.lanes]
        assert places == sorted(places) and places[0] > 0 and places[-1] < layout.width  # type: ignore[type-var, operator]


def test_a_counterexample(hasty: spectrace.Result) -> None:
    page = Page(hasty.html())
    rows = [a for t, a in page.tags if t == "tr" and "data-n" in a]
    assert [r["data-n"] for r in rows] == ["0", "1", "2", "3"] and rows[-1]["class"] == "wrong"
    words = "".join(page.words)
    assert "violated: Consistent" in words and "RM2 receives Commit" in words
    assert "rm_state[a] == aborted is true, as rm_state[a] = aborted" in words
    told = json.loads(page.scripts[0])
    assert [name for name, _ in told["groups"]] == ["", "TM", "RM1", "RM2", "RM3"]
    assert (
        told["steps"][1]["arrows"] == told["steps"][3]["arrows"] == [0]
        and told["steps"][2]["arrows"] == []
    )


def test_a_page_loads_nothing(hasty: spectrace.Result) -> None:
    page = Page(hasty.html())
    assert not any({"src", "href", "action", "srcset"} & a.keys() for _, a in page.tags)
    policy = next(a["content"] for t, a in page.tags if t == "meta" and "http-equiv" in a)
    assert (
        policy
        and policy.startswith("default-src 'none'; ")
        and "unsafe-inline" not in policy.partition("script-src")[2]
    )


def test_mermaid(hasty: spectrace.Result) -> None:
    assert hasty.draw("mermaid").splitlines()[:9] == [
        "sequenceDiagram",
        "    participant p0 as TM",
        "    participant p1 as RM1",
        "    participant p2 as RM2",
        "    participant p3 as RM3",
        "    Note over p0,p3: two_phase_commit · hasty<br/>violated: "
        "Consistent (shortest counterexample: 3 steps)<br/>"
        "tm: init<br/>ready: {}<br/>rm_state: working (for each)",
        "    Note over p0: 1 TM: DecideCommit<br/>tm: init → done_commit",
        "    Note over p1: 2 RM1: ChooseToAbort<br/>rm_state[RM1]: working → aborted",
        "    p0->>p2: 3 Commit",
    ]


def test_a_long_behaviour_fits_into_an_issue() -> None:
    text = mermaid.render_mermaid(behaviour(6, 2000))
    assert 0.9 * mermaid.MAX_DIAGRAM < len(text) <= mermaid.MAX_DIAGRAM
    assert text.count("are omitted") == 1 and re.search(r"steps 6 to \d+ are omitted", text)
    assert " 2000 " in text


def test_long_values_are_shortened() -> None:
    """A page stays small enough to open at once, whatever the values are."""
    b = behaviour(3, 100)
    value = "{" + ", ".join(map(str, range(20_000))) + "}"
    b.steps = [
        replace(s, changes=(StateChange("log[N1]", value, f"{value} + {n}"),))
        for n, s in enumerate(b.steps)
    ]
    for form in FORMATS:
        assert len(render_diagram(b, form)) < 500_000


def test_without_a_behaviour() -> None:
    holds = spectrace.check("two_phase_commit", sizes={"RM": 1}, engine="python")
    assert holds.verdict == "holds" and "holds: " in "".join(Page(holds.html()).words)
    for form in FORMATS:
        assert "holds" in holds.draw(form)
    with pytest.raises(spectrace.UsageError, match="unknown diagram format"):
        holds.draw("png")


@pytest.mark.parametrize(
    ("spec", "instance", "wanted"),
    [
        ("alternating_bit", "gives_up", {"lost"}),
        ("byzantine_generals", "three_lieutenant", {"dot byz", "msg"}),
    ],
)
def test_faults_are_marked(spec: str, instance: str, wanted: set[str]) -> None:
    image = ElementTree.fromstring(
        spectrace.check(spec, instance, engine="python", max_states=3000).draw("svg")
    )
    looks = {re.sub(r" a\d+$", "", e.get("class", "")) for e in image.iter()}
    assert wanted <= looks
