"""State graphs as diagrams, and what notebooks show."""

from __future__ import annotations

import json
import math
import random
import re
from collections.abc import Iterator
from html import unescape
from itertools import combinations, pairwise
from pathlib import Path
from xml.etree import ElementTree

import pytest
from browser import Browser
from pictured import HOSTILE_TEXTS, Page

import spectrace
from spectrace.core.models.graph import ExploredGraph
from spectrace.core.models.spec.presenter import present_instance
from spectrace.core.report.diagrams import state_graph
from spectrace.core.report.diagrams.graph_layout import GraphLayout, Point, Route
from spectrace.core.report.diagrams.layout import SMALL_LINE_HEIGHT
from spectrace.core.report.graph import GraphDrawing, GraphEdge, GraphNode


def drawing(n: int, seed: int = 1, texts: tuple[str, ...] = ("x = 1",)) -> GraphDrawing:
    """A made-up graph in which every node can be reached."""
    r = random.Random(seed)
    nodes = [
        GraphNode(
            tuple(r.choices(texts, k=1 + i % 3)),
            i == 0,
            "violates P" if i % 7 == 6 else "",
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


Rectangle = tuple[float, float, float, float]  # left, right, top, bottom
TEXTS = ("x = 1", "a_rather_long_name = {1, 2, 3}", "y: 0")


def node_rectangles(layout: GraphLayout) -> list[Rectangle]:
    return [(b.x - b.width / 2, b.x + b.width / 2, b.y, b.y + b.height) for b in layout.boxes]


def label_rectangles(layout: GraphLayout) -> list[Rectangle]:
    rectangles = []
    for route in layout.routes:
        if route.label:
            assert route.label_at
            x, y = route.label_at
            half = SMALL_LINE_HEIGHT / 2
            rectangles.append((x, x + route.label_width, y - half, y + half))
    return rectangles


def points_along(route: Route) -> Iterator[Point]:
    """Samples the Bézier curves of an edge about every five pixels."""
    start = route.start
    for curve in route.curves:
        controls = [start, *curve]
        samples = 2 + int(sum(math.dist(a, b) for a, b in pairwise(controls)) / 5)
        for i in range(samples + 1):
            t = i / samples
            weights = [(1 - t) ** 3, 3 * (1 - t) ** 2 * t, 3 * (1 - t) * t**2, t**3]
            x = sum(weight * point[0] for weight, point in zip(weights, controls, strict=True))
            y = sum(weight * point[1] for weight, point in zip(weights, controls, strict=True))
            yield x, y
        start = curve[-1]


@pytest.mark.parametrize("n", [1, 2, 9, 30, 150])
def test_nothing_overlaps(n: int) -> None:
    for seed in range(4):
        layout = GraphLayout(drawing(n, seed, TEXTS))
        rectangles = node_rectangles(layout) + label_rectangles(layout)
        for a, b in combinations(rectangles, 2):
            assert a[1] <= b[0] or b[1] <= a[0] or a[3] <= b[2] + 1 or b[3] <= a[2] + 1
        for left, right, top, bottom in rectangles:
            assert 0 <= left < right <= layout.width and 0 <= top < bottom <= layout.height


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(("n", "seed"), [(2, 0), (9, 1), (9, 2), (20, 3), (30, 4), (45, 5)])
def test_no_edge_crosses_a_label_or_a_state(n: int, seed: int) -> None:
    layout = GraphLayout(drawing(n, seed, TEXTS))
    labels = label_rectangles(layout)
    assert labels
    rectangles = labels + node_rectangles(layout)
    for route in layout.routes:
        for x, y in points_along(route):
            assert 0 <= x <= layout.width and 0 <= y <= layout.height
            for left, right, top, bottom in rectangles:
                assert not (left < x < right and top + 0.01 < y < bottom - 0.01)


def test_each_edge_joins_its_two_states() -> None:
    layout = GraphLayout(drawing(40))
    rectangles = node_rectangles(layout)
    for route in layout.routes:
        for node, (x, y) in ((route.edge.source, route.start), (route.edge.target, route.end)):
            left, right, top, bottom = rectangles[node]
            assert left < x < right and y in (top, bottom)


def test_steps_lead_at_most_one_layer_down() -> None:
    places = GraphLayout(drawing(60))
    assert all(
        places.boxes[e.target].layer <= places.boxes[e.source].layer + 1
        for e in places.drawing.edges
    )
    assert len(places.routes) == sum(e.source != e.target for e in places.drawing.edges)


@pytest.mark.slow
def test_states_that_look_alike_are_one_node() -> None:
    """A large graph has one node for each combination of values of the variables that the
    properties read.
    """
    graph = ExploredGraph(
        present_instance(spectrace.bind("two_phase_commit", "hasty"), compiled=True)
    )
    small = graph.drawing()
    whole = graph.drawing(whole=True)
    wanted = {s["rm_state"] for s in graph.states}
    assert (
        len(small.nodes) == len(wanted) < 100
        and sum(n.count for n in small.nodes) == len(whole.nodes) == small.merged == 623
    )
    wrong = {
        s["rm_state"]
        for s in graph.states
        if {"committed", "aborted"} <= set(s["rm_state"].values())
    }
    assert sum("violates Consistent" in n.wrong for n in small.nodes) == len(wrong)
    assert any(e.marked for e in small.edges)


def test_labels_tell_states_apart() -> None:
    """Also by the order of messages in a fifo network."""
    nodes = (
        ExploredGraph(present_instance(spectrace.bind("chandy_lamport", "forgotten")))
        .drawing(whole=True)
        .nodes
    )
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
    graph = spectrace.graph("die_hard")
    assert graph.states == 16 and graph.draw("dot").count("label=") > 16
    assert "jugs = (0, 0)" in graph.draw("svg")
    with pytest.raises(spectrace.UsageError, match="unknown format `png`"):
        graph.draw("png")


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


@pytest.mark.slow
def test_zooming_and_panning(chromium: Browser, tmp_path: Path) -> None:
    page = tmp_path / "graph.html"
    page.write_text(state_graph.render_graph_html(drawing(60, texts=TEXTS)), encoding="utf-8")
    chromium.look()
    chromium.open(page)

    def box(selector: str) -> dict[str, float]:
        script = f"document.querySelector({json.dumps(selector)}).getBoundingClientRect().toJSON()"
        return dict(chromium.run(script))

    def mouse(kind: str, x: float, y: float, **more: object) -> None:
        chromium.ask("Input.dispatchMouseEvent", type=kind, x=x, y=y, **more)
        chromium.run(
            "new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))"
        )

    width = box("#graph")["width"]
    chromium.click("#zoom-in")
    assert box("#graph")["width"] == pytest.approx(1.25 * width, abs=3)
    chromium.click("#zoom-out")
    assert box("#graph")["width"] == pytest.approx(width, abs=3)
    chromium.press("0")
    assert box("#graph")["width"] <= box("main")["width"]
    assert box("#graph")["height"] <= box("main")["height"]

    # Ctrl + wheel keeps the point under the pointer in place, once the graph fills the window.
    for _ in range(10):
        chromium.click("#zoom-in")
    before = box("#graph")
    mouse("mouseWheel", 600, 300, deltaX=0, deltaY=100, modifiers=2)
    after = box("#graph")
    assert after["width"] < before["width"]
    fractions = [(600 - each["left"]) / each["width"] for each in (before, after)]
    assert fractions[0] == pytest.approx(fractions[1], abs=0.01)

    mouse("mousePressed", 600, 300, button="left", clickCount=1)
    mouse("mouseMoved", 560, 270, button="left", buttons=1)
    mouse("mouseReleased", 560, 270, button="left", clickCount=1)
    assert box("#graph")["left"] == pytest.approx(after["left"] - 40, abs=1)
    assert chromium.run("document.querySelector('.node.on').dataset.n") == "0"
    assert not chromium.errors
