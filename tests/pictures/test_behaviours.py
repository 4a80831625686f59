"""Traces as HTML, SVG, Mermaid and PlantUML: their structure, and the escaping of text."""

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
from spectrace.core.report.changes import StateChange
from spectrace.core.report.diagrams import mermaid, plantuml
from spectrace.core.report.diagrams.formats import FORMATS, render_diagram
from spectrace.core.report.diagrams.layout import MAX_LINES, DiagramLayout
from spectrace.core.report.diagrams.text import (
    INVISIBLE,
    display_width,
    escape_invisible,
    escape_markup,
    isolate_rtl,
    truncate_middle,
    wrap_pieces,
)

SVG = "{http://www.w3.org/2000/svg}"


@pytest.fixture(scope="module")
def hasty() -> spectrace.Result:
    return spectrace.check("two_phase_commit", "hasty", engine="python")


@pytest.mark.slow
@given(st.text())
def test_text_is_escaped_in_markup(text: str) -> None:
    escaped = escape_markup(text)
    element = ElementTree.fromstring(f"<a b='{escaped}'>{escaped}</a>")
    assert element.text == (isolate_rtl(escape_invisible(text)) or None)
    assert not INVISIBLE.search(escape_invisible(text))


@pytest.mark.slow
@given(st.text(max_size=60), st.integers(8, 40))
def test_truncated_and_wrapped_text_fits(text: str, cells: int) -> None:
    assert display_width(truncate_middle(text, cells)) <= cells
    wrapped = wrap_pieces([("b", text), ("", " " + text)], cells, 2)
    lines = ["".join(piece for _, piece in line) for line in wrapped]
    assert all(display_width(line.rstrip()) <= cells for line in lines)
    assert re.sub(r"\s", "", "".join(lines)) == re.sub(r"\s", "", 2 * escape_invisible(text))


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("form", FORMATS)
def test_text_cannot_inject_markup(form: str) -> None:
    """The structure of a diagram does not depend on the text in it."""
    for seed in range(12):
        plain = render_diagram(behaviour(4, 30, seed, 10, ()), form)
        hostile = render_diagram(behaviour(4, 30, seed, 10, HOSTILE_TEXTS[seed * 4 :]), form)
        assert _structure(form, plain) == _structure(form, hostile)


def _structure(form: str, text: str) -> object:
    """Reduces a rendered diagram to its tags, or to the statement that begins each line."""
    text_tags = ("text", "tspan", "title")
    if form == "html":
        page = Page(text)
        json.loads(page.scripts[0])
        tags = [tag for tag, _ in page.tags if tag not in ("span", *text_tags)]
        # A longer text makes its row taller, and then fewer arrows reach into the next one.
        tags = [tag for n, tag in enumerate(tags) if not tag == tags[n - 1] == "path"]
        return tags, page.scripts[1:]
    if form == "svg":
        elements = ElementTree.fromstring(text).iter()
        return [e.tag for e in elements if e.tag.removeprefix(SVG) not in text_tags]
    pattern = r"\s*(\w+(?:-x|->>)\w+|\w+ ?\w*)" if form == "mermaid" else r"(@?\w+(?: ->x? \w+)?)"
    statements = []
    for line in text.splitlines():
        match = re.match(pattern, line)
        assert match, line
        statements.append(match[1])
    return statements


def test_syntax_characters_are_escaped() -> None:
    """Characters that are syntax in Mermaid or PlantUML are always escaped."""
    for text in HOSTILE_TEXTS:
        unescaped = re.sub(r"#\d+;", "", mermaid.escape_mermaid(text))
        assert not re.search(r"[;<>%`$\"~\\\n]|#(?!\d+;)|\bend\b", unescaped)
        unescaped = re.sub(r"<U\+[0-9A-F]+>", "", plantuml.escape_plantuml(text))
        assert not re.search(r"[;<>%`$\"~\\\n!@'/|*#]", unescaped)


@pytest.mark.verdict
def test_rows_and_lanes_are_in_order() -> None:
    for lanes, steps in ((1, 5), (2, 20), (7, 40), (30, 60)):
        diagram = behaviour(lanes, steps)
        layout = DiagramLayout(diagram)
        assert len(layout.rows) == steps + 1 and layout.rows[0].top == 0
        for row, next_row in zip(layout.rows, layout.rows[1:], strict=False):
            assert row.bottom == next_row.top
            assert row.top < row.y < row.bottom
            assert len(row.lines) <= MAX_LINES
        positions = [layout.x(lane) for lane in diagram.lanes]
        assert positions == sorted(positions)  # type: ignore[type-var]
        assert positions[0] > 0 and positions[-1] < layout.width  # type: ignore[operator]


def test_a_counterexample(hasty: spectrace.Result) -> None:
    page = Page(hasty.html())
    rows = [a for t, a in page.tags if t == "tr" and "data-n" in a]
    assert [r["data-n"] for r in rows] == ["0", "1", "2", "3"] and rows[-1]["class"] == "wrong"
    words = "".join(page.words)
    assert "violated: Consistent" in words and "RM2 receives Commit" in words
    assert "rm_state[a] == aborted is true" in words
    data = json.loads(page.scripts[0])
    assert [name for name, _ in data["groups"]] == ["TM", "RM1", "RM2", "RM3", ""]
    assert data["steps"][1]["arrows"] == data["steps"][3]["arrows"] == [0]
    assert data["steps"][2]["arrows"] == []


def test_a_page_loads_nothing(hasty: spectrace.Result) -> None:
    page = Page(hasty.html())
    assert not any({"src", "href", "action", "srcset"} & a.keys() for _, a in page.tags)
    policy = next(a["content"] for t, a in page.tags if t == "meta" and "http-equiv" in a)
    assert policy and policy.startswith("default-src 'none'; ")
    assert "unsafe-inline" not in policy.partition("script-src")[2]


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
        "    Note over p0: 1 TM: DecideCommit<br/>sends Commit<br/>tm: init → done_commit",
        "    Note over p1: 2 RM1: ChooseToAbort<br/>rm_state[RM1]: working → aborted",
        "    p0->>p2: 3 Commit",
    ]


@pytest.mark.slow
def test_a_long_trace_fits_into_an_issue() -> None:
    text = mermaid.render_mermaid(behaviour(6, 2000))
    assert 0.9 * mermaid.MAX_DIAGRAM < len(text) <= mermaid.MAX_DIAGRAM
    assert text.count("are omitted") == 1 and re.search(r"steps 6 to \d+ are omitted", text)
    assert " 2000 " in text


@pytest.mark.slow
def test_long_values_are_shortened() -> None:
    """A page stays small enough to open at once, whatever the values are."""
    diagram = behaviour(3, 100)
    value = "{" + ", ".join(map(str, range(20_000))) + "}"
    diagram.steps = [
        replace(s, changes=(StateChange("log[N1]", value, f"{value} + {n}"),))
        for n, s in enumerate(diagram.steps)
    ]
    for form in FORMATS:
        assert len(render_diagram(diagram, form)) < 500_000


def test_a_result_without_a_trace() -> None:
    holds = spectrace.check("two_phase_commit", sizes={"RM": 1}, engine="python")
    assert holds.verdict == "holds" and "holds: " in "".join(Page(holds.html()).words)
    for form in FORMATS:
        assert "holds" in holds.draw(form)
    with pytest.raises(spectrace.UsageError, match="unknown diagram format"):
        holds.draw("png")


@pytest.mark.parametrize(
    ("spec", "instance", "expected"),
    [
        ("alternating_bit", "gives_up", {"lost"}),
        ("byzantine_generals", "three_lieutenant", {"dot byz", "msg"}),
    ],
)
def test_faults_are_marked(spec: str, instance: str, expected: set[str]) -> None:
    image = ElementTree.fromstring(
        spectrace.check(spec, instance, engine="python", max_states=3000).draw("svg")
    )
    classes = {re.sub(r" a\d+$", "", e.get("class", "")) for e in image.iter()}
    assert expected <= classes
