"""The explorer and the reports show each failure, and a saved trace opens as it was."""

from __future__ import annotations

import json
import random
from pathlib import Path

import pytest

import spectrace
from spectrace import cli
from spectrace.core.explorer.page import render_view
from spectrace.core.explorer.session import Explorer
from spectrace.core.report.trace import ItfCodec
from spectrace.core.spec.typed.data import make_identity
from spectrace.core.spec.typed.types import Sort
from spectrace.core.spec.typed.values import Id

TRACES = Path(__file__).parents[2] / "traces"
DIAL = """protocol dial
var n: 0..2 = 0
action Up
    require n < 2
    n += 1
action Rest
    n := n
"""
RING = """protocol ring
var n: 0..2 = 0
fair action Turn
    n := (n + 1) % 2
liveness Ends: eventually n == 2
"""


def list_claims(run: Explorer) -> list[str]:
    """The failures on the page, which the terminal must have too."""
    claims = [failure["claim"] for failure in render_view(run)["failures"]]
    assert set(claims) <= set(run.lines())
    return claims


def reopen(run: Explorer, spec: str, folder: Path) -> Explorer:
    run.save(file := folder / "saved.json")
    again = spectrace.explorer(spec, start=file)
    assert (again.names, again.begin, again.state) == (run.names, run.begin, run.state)
    assert (len(again), again.trace.loop, again.next) == (len(run), run.trace.loop, run.next)
    assert list_claims(again) == list_claims(run)
    return again


def test_a_failed_refinement() -> None:
    run = spectrace.explorer("two_phase_commit", "early").take("TM: DecideCommit")
    assert list_claims(run) == []
    run.take("RM1 receives Commit")
    assert list_claims(run) == ["violated: atomic_commit"]
    assert "has no step like step 2" in str(run) and "violated: atomic_commit" in run.html()
    assert list_claims(run.take("RM2: Prepare")) == ["violated: atomic_commit (at step 2)"]
    assert list_claims(run.back(2).take("RM2: Prepare").take("RM3: Prepare")) == []


@pytest.mark.slow
def test_the_fairness_of_an_abstract_spec(tmp_path: Path) -> None:
    trace = spectrace.check("two_phase_commit", "undecided").trace
    run = spectrace.explorer("two_phase_commit", "undecided", start=trace)
    assert list_claims(run) == ["liveness atomic_commit is false"]
    reopen(run, "two_phase_commit", tmp_path)


@pytest.mark.parametrize(
    ("text", "claim"),
    [
        ("action Split\n    n := 1 // n\n", "evaluation error in Split"),
        ("reachable One: 1 // n == 1\n", "reachable One has no value"),
        ("terminal: 1 // n == 1\n", "condition terminal has no value"),
    ],
)
def test_an_evaluation_error(text: str, claim: str) -> None:
    assert list_claims(spectrace.explorer(DIAL + text)) == [claim]


def test_what_only_a_search_finds(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    (spec := tmp_path / "dial.spec").write_text(DIAL + "recoverable Zero: n == 0\n")
    assert render_view(spectrace.explorer(spec))["undecided"] == ["Zero"]
    assert cli.run(["explore", str(spec), "--counterexample", "--json"]) == 0
    (shown,) = json.loads(capsys.readouterr().out)["properties"]
    assert (shown["name"], shown["holds"]) == ("Zero", False)
    run = spectrace.explorer(spec).take("Up")
    run._note_violation("Zero", shown["why"])
    assert list_claims(reopen(run, str(spec), tmp_path)) == ["violated: Zero"]
    assert list_claims(spectrace.explorer(tmp_path / "saved.json").take(0))
    assert not list_claims(spectrace.explorer(spec, start=tmp_path / "saved.json", step=0))


def test_a_report_has_all_violations() -> None:
    text = DIAL + "invariant Low: n < 1\ninvariant Middle: n < 2\n"
    result = spectrace.check(text, engine="python", every=True)
    for form in ("html", "svg", "mermaid", "plantuml"):
        assert "Low" in result.draw(form) and "Middle" in result.draw(form)


def test_a_report_without_a_verdict_is_no_pass() -> None:
    text = DIAL + "invariant Small: n < 2 or n == 2\n"
    assert 'class="claim bad"' in spectrace.check(text, engine="python", max_states=1).html()
    assert 'class="claim bad"' not in spectrace.check(text, engine="python").html()


def test_a_saved_lasso(tmp_path: Path) -> None:
    run = spectrace.explorer(RING, start=spectrace.check(RING, engine="python").trace)
    assert list_claims(reopen(run, RING, tmp_path)) == ["liveness Ends is false"]
    one_way = RING.replace("    n := (", "    require n == 0\n    n := (")
    assert "loop is left out" in str(spectrace.explorer(one_way, start=tmp_path / "saved.json"))


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("spec", "keywords"),
    [
        ("two_phase_commit", {"start": "early_commit.ndjson"}),
        ("two_phase_commit", {"start": "run_false_guard.ndjson.gz"}),
        ("two_phase_commit", {"instance": "early"}),
        ("paxos", {"start": "own_value.ndjson"}),
        ("two_phase_commit", {"instance": "hasty", "sizes": {"RM": 2}, "faults": "crash"}),
        ("alternating_bit", {"instance": "noise_only"}),
    ],
    ids=["log", "record", "refinement", "messages", "changed", "fifo"],
)
def test_random_steps_are_saved(spec: str, keywords: dict, tmp_path: Path) -> None:
    if "start" in keywords:
        keywords = {"start": TRACES / spec / "rejected" / keywords["start"]}
    run = spectrace.explorer(spec, **keywords)
    rng = random.Random(1)
    for _ in range(2):  # a reopened trace is saved again
        for _ in range(2):
            if run.moves:
                run.take(rng.randrange(len(run.moves)))
        assert spectrace.explorer(spec, **keywords).go(run.choices).state == run.state
        again = reopen(run, spec, tmp_path)
        reopen(again, spec, tmp_path)


def test_identities_of_a_huge_sort_are_read_back() -> None:
    """A cluster's record has such a sort for the data of its clients."""
    instance = spectrace.bind(DIAL)
    codec, sort = ItfCodec(instance), Sort("Key", 1 << 600)
    for identity in (Id("Key", 4), make_identity("Key", ["put", 1])):
        assert codec.decode(sort, codec.encode(sort, identity)) == identity
    with pytest.raises(spectrace.UsageError):
        codec.decode(sort, "Other1")


@pytest.mark.parametrize("steps", [0, 2])
def test_a_scenario_can_be_pasted(steps: int) -> None:
    text = DIAL + "param top: int\ninstance one: top = 1\ninstance two: top = 2\n"
    run = spectrace.explorer(text, "two").go([0] * (steps + 1))
    (scenario,) = spectrace.load(text + render_view(run)["scenario"] + "\n").scenarios
    assert scenario.instances == ("two",) and len(scenario.events) == max(steps, 1)


def test_an_edit_is_noticed(tmp_path: Path) -> None:
    (spec := tmp_path / "dial.spec").write_text(DIAL)
    run = spectrace.explorer(spec)
    assert render_view(run)["remarks"] == []
    spec.write_text(DIAL + "invariant Low: n < 1\n")
    assert "has changed" in render_view(run)["remarks"][0] and "has changed" in str(run)


def test_a_goal_may_name_a_property() -> None:
    run = spectrace.explorer(DIAL + "invariant Low: n < 1\nreachable Top: n == 2\n")
    assert run.reach("not Low") and len(run) == 1 and run.reach("Top") and len(run) == 2


def test_handlers_of_one_message_are_told_apart() -> None:
    run = spectrace.explorer("alternating_bit", "noise_only").go([0, 0, 1])
    assert len(set(run.next)) == 1 and len({x["label"] for x in render_view(run)["next"]}) == 2


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    "log", ["own_value.ndjson", "received_before_sent.ndjson", "run_altered_message.ndjson.gz"]
)
def test_a_rejected_line_is_in_the_lane_of_its_node(log: str) -> None:
    diagram = spectrace.validate("paxos", TRACES / "paxos" / "rejected" / log).picture()
    assert set(diagram.lanes) <= set(diagram.processes) or log.startswith("run")
    assert diagram.steps[0].label != "None"
    assert log.startswith("run") or '"node":' in diagram.why[1]
