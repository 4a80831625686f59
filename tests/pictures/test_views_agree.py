"""All views of a random behaviour show the same effects for each step."""

from __future__ import annotations

import html
import json
import random
import re
from pathlib import Path
from xml.etree import ElementTree

import pytest
from fuzz.fair_protocols import FairProtocol
from fuzz.tcp_protocols import TcpProtocol
from tiers import split_seeds

import spectrace
from spectrace.core.explorer.page import render_view
from spectrace.core.report.diagrams.diagram import diagram_from_trace
from spectrace.core.report.diagrams.formats import render_diagram
from spectrace.core.report.text import format_trace
from spectrace.core.report.watch import parse_watched

Steps = list[list[str]]  # for each step, the lines below its label
WATCHED = "exists p: P. P.flag[p]"


def read_text(lines: list[str]) -> Steps:
    steps = re.split(r"^ ?[1-9]\d*  .*", "\n".join(lines), flags=re.M)[1:]
    return [[line.strip() for line in step.strip().splitlines()] for step in steps]


def read_page(page: str) -> Steps:
    details = page.split('<div class="detail">')[2:]
    lines = [re.findall(r"<p data-v[^>]*>(.*)</p>", detail) for detail in details]
    return [[html.unescape(re.sub(r"<[^>]*>", "", line)) for line in step] for step in lines]


def read_notes(source: str, separator: str) -> Steps:
    notes = re.findall(r"^ *[Nn]ote over [^:]*: (\d+ .*)", source, flags=re.M)

    def unescape(line: str) -> str:
        line = re.sub(r"#(\d+);", lambda code: chr(int(code[1])), line)
        return re.sub(r"<U\+(\w+)>", lambda code: chr(int(code[1], 16)), line)

    return [list(map(unescape, note.split(separator)[1:])) for note in notes]


def read_image(image: str) -> list[str]:
    """The details of each step, without spaces, since its lines are wrapped."""
    steps: list[str] = []
    for element in ElementTree.fromstring(image).iter():
        if element.get("class") == "told d":
            steps.append("")
        elif element.get("class") == "told" and steps:
            steps[-1] += "".join(element.itertext()).replace(" ", "")
    return steps


def list_subjects(steps: Steps) -> list[set[str]]:
    """What each line is about. A file has its values in another notation, and no multicasts."""
    return [{re.split(r"[ :.\[]", line)[0] for line in step} - {"(changes"} for step in steps]


def check_views(seed: int, folder: Path) -> set[str]:
    rng = random.Random(seed)
    text = (TcpProtocol if seed % 3 else FairProtocol)(seed).text()
    run = spectrace.explorer(text)
    offered: Steps = []
    while len(run) < 14 and (possible := [n for n, x in enumerate(run.moves) if x.step]):
        choice = rng.choice(possible)
        offered.append([x for x in render_view(run)["next"][choice]["told"] if "bound" not in x])
        run.take(choice)
    watched = parse_watched(run.instance, [WATCHED] if seed % 3 else [])
    lines = format_trace(run.instance, run.trace, watched=watched)
    printed = read_text([line.plain for line in lines])
    diagram = diagram_from_trace(run.instance, run.trace, watched, title="")

    assert read_page(render_diagram(diagram, "html")) == printed
    assert read_notes(render_diagram(diagram, "mermaid"), "<br/>") == printed
    assert read_notes(render_diagram(diagram, "plantuml"), "\\n") == printed
    whole = [(label + "".join(x)).replace(" ", "") for label, x in zip(run.labels, printed)]
    assert read_image(render_diagram(diagram, "svg")) == whole

    unwatched = [[line for line in step if WATCHED not in line] for step in printed]
    assert offered == unwatched
    run.save(file := folder / "trace.json")
    shown = read_text(spectrace.show(file).lines())
    # Only the view of a file repeats the forged message that the step's label names.
    for label, saved, live in zip(run.labels, list_subjects(shown), list_subjects(unwatched)):
        assert saved == live | ({"sends"} & saved if label.startswith("Byzantine ") else set())
    assert len(shown) == len(unwatched) == len(run.labels)
    assert read_page(spectrace.show(file, form="html").text) == shown
    hidden = json.loads(run.itf())["#meta"]["hidden"]
    assert not any(f" {name}[" in str(spectrace.show(file)) for name in hidden)

    # The states are a witness that shares no code with the descriptions.
    states = run.trace.states
    for old, new, subjects in zip(states, states[1:], list_subjects(unwatched)):
        changed = {
            name.partition(".")[0] for name in new if name not in hidden and old[name] != new[name]
        }
        assert changed == subjects - {"sends", "closes", "lost"}
    return set().union(*list_subjects(printed))


def test_one_behaviour(tmp_path: Path) -> None:
    assert "sends" in check_views(1, tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(4, 200, in_ci=45), ids=str)
def test_no_view_omits_an_effect(seeds: range, tmp_path: Path) -> None:
    seen = set().union(*(check_views(seed, tmp_path) for seed in seeds))
    assert seen >= {"sends", "closes", "lost", "exists", "P"}
