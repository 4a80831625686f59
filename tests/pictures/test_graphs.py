"""State graphs as pictures, and what notebooks show."""

from __future__ import annotations

import json
import random
import re
from html import unescape
from itertools import combinations
from pathlib import Path
from xml.etree import ElementTree

import pytest
from browser import Browser
from pictured import HOSTILE_TEXTS, Page

import spectrace
from spectrace.report.diagrams import state_graph
from spectrace.report.diagrams.layout import LANE_CELL
from spectrace.report.diagrams.state_graph import ROW, GraphLayout
from spectrace.report.diagrams.text import display_width
from spectrace.report.graph import GraphDrawing, GraphEdge, GraphNode, InstanceGraph


def drawing(n: int, seed: int = 1, texts: tuple[str, ...] = ("x = 1",)) -> GraphDrawing:
    """A made-up graph in which every node can be reached."""
    r = random.Random(seed)
    nodes = [
        GraphNode(
            tuple(r.choices(texts, k=1 + i % 3)),
            i == 0,
            "breaks P" if i % 7 == 6 else "",
            1 + i % 2,
        )
        for i in range(n)
    ]
    pairs = {(r.randrange(i), i) for i in range(1, n)} | {
        (r.randrange(n), r.randrange(n)) for _ in range(n)
    }
    edges = [
        GraphEdge(a, b, dict.fromkeys(r.choices(texts, k=1 + b % 2)), marked=b % 5 == 0)
        for a, b in sorted(pairs)
    ]
    return GraphDrawing("made up", nodes, edges)


@pytest.mark.parametrize("n", [1, 2, 9, 30, 150])
def test_nothing_overlaps(n: int) -> None:
    for seed in range(4):
        places = GraphLayout(drawing(n, seed, ("x = 1", "a_rather_long_name = {1, 2, 3}", "y: 0")))
        boxes = [(b.x - b.width / 2, b.x + b.width / 2, b.y, b.y + b.height) for b in places.boxes]
        texts = [
            (
                c.at[0] - display_width(c.label) * LANE_CELL / 2,
                c.at[0] + display_width(c.label) * LANE_CELL / 2,
                c.at[1] - ROW / 2,
                c.at[1] + ROW / 2,
            )
            for c in places.curves
            if c.at
        ]
        for a, b in [
            *combinations(boxes, 2),
            *combinations(texts, 2),
            *((a, b) for a in boxes for b in texts),
        ]:
            assert a[1] <= b[0] or b[1] <= a[0] or a[3] <= b[2] + 1 or b[3] <= a[2] + 1
        assert all(
            left >= 0 and right <= places.width and top >= 0 and low <= places.height
            for left, right, top, low in boxes
        )


def test_steps_lead_at_most_one_layer_down() -> None:
    places = GraphLayout(drawing(60))
    assert all(
        places.boxes[e.target].layer <= places.boxes[e.source].layer + 1
        for e in places.drawing.edges
    )
    assert len(places.curves) == sum(e.source != e.target for e in places.drawing.edges)


def test_states_that_look_alike_are_one_node() -> None:
    """A large graph has one node for each combination of values of the variables that the
    properties read.
    """
    found = InstanceGraph(spectrace.bind("two_phase_commit", "hasty"))
    small = found.drawing()
    whole = found.drawing(whole=True)
    wanted = {s["rm_state"] for s in found.states.values()}
    assert (
        len(small.nodes) == len(wanted) < 100
        and sum(n.count for n in small.nodes) == len(whole.nodes) == small.merged == 623
    )
    wrong = {
        s["rm_state"]
        for s in found.states.values()
        if {"committed", "aborted"} <= set(s["rm_state"].values())
    }
    assert sum("breaks Consistent" in n.wrong for n in small.nodes) == len(wrong)
    assert any(e.marked for e in small.edges)


def test_labels_tell_states_apart() -> None:
    """Also by the order of messages in a fifo network."""
    nodes = InstanceGraph(spectrace.bind("chandy_lamport", "forgotten")).drawing(whole=True).nodes
    assert len({n.lines for n in nodes}) == len(nodes) == 293


def test_texts_are_escaped() -> None:
    plain = drawing(20)
    nasty = drawing(20, texts=HOSTILE_TEXTS)
    ElementTree.fromstring(state_graph.render_graph_svg(nasty))
    tags = [
        [t for t, _ in Page(state_graph.render_graph_html(d)).tags if t not in ("text", "tspan")]
        for d in (plain, nasty)
    ]
    assert tags[0] == tags[1]
    json.loads(Page(state_graph.render_graph_html(nasty)).scripts[0])


def test_a_graph_of_the_library() -> None:
    found = spectrace.graph("die_hard")
    assert found.states == 16 and found.draw("dot").count("label=") > 16
    assert "jugs = (0, 0)" in found.draw("svg")
    with pytest.raises(spectrace.Mistake, match="no state graph is called"):
        found.draw("png")


# ── notebooks ──


def test_what_a_notebook_shows() -> None:
    result = spectrace.check("two_phase_commit", "hasty", engine="python")
    assert result.trace
    graph = spectrace.graph("die_hard")
    for shown, page in (
        (result, result.html()),
        (result.trace, result.trace.draw()),
        (graph, graph.html()),
    ):
        frame = re.fullmatch(
            '<iframe srcdoc="([^"]*)" sandbox="allow-scripts" style="[^"]*"></iframe>',
            str(shown._repr_html_()),
        )
        assert frame and unescape(frame[1]) == page
    holds = spectrace.check("two_phase_commit", sizes={"RM": 1}, engine="python")._repr_html_()
    assert holds.startswith("<pre>") and "holds:" in holds


@pytest.mark.slow
def test_a_page_in_a_notebook(chromium: Browser, tmp_path: Path) -> None:
    """The page has no script errors, and makes no requests."""
    result = spectrace.check("two_phase_commit", "hasty", engine="python")
    page = tmp_path / "notebook.html"
    page.write_text(f"<!doctype html><meta charset=utf-8>{result._repr_html_()}", encoding="utf-8")
    chromium.look()
    chromium.open(page)
    chromium.click("iframe")
    assert (
        not chromium.errors
        and [r for r in chromium.requests if r not in (page.as_uri(), "about:srcdoc")] == []
    )


@pytest.mark.slow
def test_walking_from_state_to_state(chromium: Browser, tmp_path: Path) -> None:
    page = tmp_path / "graph.html"
    page.write_text(spectrace.graph("die_hard").html(), encoding="utf-8")
    chromium.look()
    chromium.open(page)
    now = "document.querySelector('.node.on').dataset.n"
    assert chromium.run(now) == "0"
    chromium.click("#state button")
    assert chromium.run(now) == "1"
    chromium.click("[data-n='2']")
    assert chromium.run(now) == "2"
    for before in ("1", "0", "0"):
        chromium.press("ArrowLeft")
        assert chromium.run(now) == before
    assert chromium.requests == [page.as_uri()] and not chromium.errors
