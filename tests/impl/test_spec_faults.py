"""Spec faults in properties, capacity overflows, and specs without an initial state: in logs,
runs, records and histories.
"""

from __future__ import annotations

from pathlib import Path

import pytest

import spectrace
from spectrace.logs.events.binding import parse_binding

SPEC = """protocol p
record R(v: int)
single process P
    var x: int {initial}
    var log: seq[bool, 2] = []
    action A
        x := {value}
{property}
instance one:
"""
HUGE = "1000000000000 * 1000000000000"
BINDING = parse_binding("[[event]]\ndo = 'A'")


@pytest.fixture(autouse=True)
def in_a_folder_with_a_log(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("log").write_text("{}\n{}\n")


def spec(property: str = "", initial: str = "= 1", value: str = "0") -> str:
    Path("p.spec").write_text(SPEC.format(property=property, initial=initial, value=value))
    return "p.spec"


@pytest.mark.parametrize(
    ("property", "fault"),
    [
        ("invariant I: 5 // x > 0", "division by zero"),
        ("step I: 5 // x' > 0", "division by zero"),
        ("invariant I: exists k in {x, 1}. 5 // k > 0", "division by zero"),
        ("invariant I: log[0:x - 1] == log[0:x - 1]", "slice 0:-1 of a sequence of length 0"),
    ],
)
def test_a_fault_of_a_property_is_reported_with_its_location(property: str, fault: str) -> None:
    file = spec(property)
    run = spectrace.run(file, duration=1, record="record", explore=0)
    assert (run.verdict, run.message, run.place) == ("spec_fault", f"I: {fault}", "p.spec:8")
    for answer in (spectrace.validate(file, "log", BINDING), spectrace.validate(file, "record")):
        diagnosis = answer.data()["diagnosis"]
        assert answer.verdict == "reject" and diagnosis["property"] == "I"
        assert f"I: evaluation error: {fault} (p.spec:8)" in diagnosis["reasons"][0]


def test_a_property_that_overflows_is_named_as_not_checked() -> None:
    file = spec(f"invariant I: R((1 - x) * {HUGE}).v >= 0")
    answer = spectrace.validate(file, "log", BINDING)
    assert answer.exit == 20 and "not checked: property I" in str(answer)
    assert "I was not checked in every state" in answer.warnings()[0]
    run = spectrace.run(file, duration=1, record="record", explore=0)
    assert (run.verdict, run.unchecked) == ("unknown", ["I"])
    assert spectrace.validate(file, "record").data()["unchecked"] == ["I"]


def test_a_step_that_overflows_is_inconclusive() -> None:
    assert spectrace.validate(spec(value=f"x * {HUGE}"), "log", BINDING).verdict == "inconclusive"


def test_a_spec_without_an_initial_state_is_an_error() -> None:
    file = spec(initial="in {1} where x > 3")
    Path("object.spec").write_text(
        "protocol p\naction A\n    x := 0\nvar x: 0..5 in {1} where x > 3\n"
    )
    Path("history").write_text('{"op": "A", "start": 1, "end": 2}\n')
    for command in (
        lambda: spectrace.validate(file, "log", BINDING),
        lambda: spectrace.run(file, explore=0),
        lambda: spectrace.run(file, check=False, explore=0),
        lambda: spectrace.linearizable("history", "object.spec"),
    ):
        with pytest.raises(spectrace.UsageError, match=r"\.spec:4: p has no initial state"):
            command()


@pytest.mark.verdict
def test_a_fault_at_the_start_of_a_node_is_a_verdict() -> None:
    run = spectrace.run(spec(initial="= 5 // len(log)"), check=False, explore=0)
    assert (run.verdict, run.place) == ("spec_fault", "p.spec:4")
