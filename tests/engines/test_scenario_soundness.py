"""A scenario matches exactly the steps that it describes, and hides nothing that it finds."""

from __future__ import annotations

from pathlib import Path

import pytest

import spectrace
from spectrace.core.models.spec import scenarios

pytestmark = pytest.mark.verdict


def write(folder: Path, text: str) -> Path:
    path = folder / "story.spec"
    path.write_text(f"protocol story\n{text}")
    return path


DICE = """
var total: 0..9 = 0
var rolls: 0..2 = 0
action Arm
    require rolls < 2
    rolls += 1
action Roll
    require total == 0
    if rolls > 0
        choose pips in 1..3
        total += pips
    if rolls > 1
        choose pips in 1..3
        total += pips
instance i:
"""


@pytest.mark.parametrize(
    ("steps", "verdict"),
    [
        (["Roll, choosing pips = 1"], "impossible"),
        (["Arm", "Roll, choosing pips = 2", "expect total == 2"], "possible"),
        (["Arm", "Roll, choosing pips = 2, pips = 2"], "impossible"),
        (["Arm", "Arm", "Roll, choosing pips = 1, pips = 3", "expect total == 4"], "possible"),
        (["...", "Roll, choosing pips = 3", "expect total < 3"], "impossible"),
        (["...", "Roll, choosing pips = 3", "expect total == 4"], "possible"),
    ],
)
def test_a_step_must_make_the_choices_of_its_line(
    tmp_path: Path, steps: list[str], verdict: str
) -> None:
    assert spectrace.scenario(write(tmp_path, DICE), steps).verdict == verdict


def test_a_missing_choice_is_explained(tmp_path: Path) -> None:
    (outcome,) = spectrace.scenario(write(tmp_path, DICE), ["Roll, choosing pips = 1"]).found
    assert outcome.why == "the step does not make this choice"


def test_a_handler_without_the_choice_does_not_match(tmp_path: Path) -> None:
    text = """
message Go
single process A
    var side: bool = false
    action Start
        send Go
    on Go
        require side
        choose b in bool
        side := b
single process B
    on Go
        pass
instance i:
"""
    assert (
        spectrace.scenario(
            write(tmp_path, text), ["A: Start", "_ receives Go, choosing b = true"]
        ).verdict
        == "impossible"
    )


@pytest.mark.parametrize(
    ("declaration", "value"),
    [
        ("record Box(n: int)", "Box(size).n"),
        ("type Many = int\ndef same(n: Many) = n", "same(size)"),
    ],
)
def test_a_guessed_capacity_makes_no_step_impossible(
    tmp_path: Path, declaration: str, value: str
) -> None:
    text = f"""
{declaration}
var size: 0..500 = 400
action Shrink
    size := {value} // 2
terminal: true
instance i:
"""
    assert (
        spectrace.scenario(write(tmp_path, text), ["Shrink", f"expect {value} == 200"]).verdict
        == "possible"
    )


TANK = """
var level: 0..3 = 0
ghost fills: 0..3 = 0
action Fill
    require level < 3
    level += 1
    fills += 1
terminal: true
"""


def test_properties_that_fail_on_the_way_are_named(tmp_path: Path) -> None:
    path = write(
        tmp_path,
        TANK
        + (
            "invariant Odd: level != 2\nstep Slow: level' < 3\ninvariant Fine: level < 4\n"
            "instance i:\n"
        ),
    )
    result = spectrace.scenario(path, ["Fill"] * 3)
    violations = result.data()["scenarios"][0]["violations"]
    assert [(v["property"], v["step"]) for v in violations] == [("Odd", 2), ("Slow", 3)]
    assert "Odd is false after step 2" in str(result)
    assert (result.verdict, result.exit) == ("possible", 0)


def test_check_reports_a_violation_that_only_a_scenario_reaches(tmp_path: Path) -> None:
    text = (
        "invariant Low: level < 2\nscenario full\n    Fill\n    Fill\n    Fill\ninstance i:\n"
        "    view level > 0\n"
    )
    result = spectrace.check(write(tmp_path, TANK + text))
    assert (result.verdict, result.property, len(result.trace)) == ("violated", "Low", 2)


def test_a_scenario_that_reads_a_hidden_ghost(tmp_path: Path) -> None:
    text = (
        "def counted = fills\nscenario twice\n    Fill\n    expect counted == 2\n"
        "instance i: hide fills\n"
    )
    path = write(tmp_path, TANK + text)
    assert [entry.title for entry in spectrace.check(path).gaps] == ["property twice"]
    assert spectrace.scenario(path).verdict == "impossible"


def test_a_line_names_an_identity_of_one_of_two_sorts(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(scenarios, "COMPILED_FROM", 1)
    text = """
sort Key, Door
var key: Key in Key
var door: Door in Door
action Take(k: Key)
    key := k
instance i: Key = 2, Door = 3
"""
    assert (
        spectrace.scenario(write(tmp_path, text), ["Take(Key2)", "expect key == Key2"]).verdict
        == "possible"
    )
