"""A counterexample to liveness proposes fairness only where it helps."""

import pytest

import spectrace

JOB = """protocol job
var stage: 0..2 = 0
var blink: bool = false
action Start
    require stage == 0
    stage := 1
action {finish}
    require stage == 1 and {guard}
    stage := 2
action Blink
    blink := not blink
{claim}
instance i:
"""
DONE = "liveness Done: eventually stage == 2"
GOAL = (
    "protocol goal\nvar stage: 0..2 = 0\nfair action Next\n    require stage < 2\n"
    "    stage += 1\ninstance i:\n"
)


def hint(tmp_path, text):
    path = tmp_path / "job.spec"
    path.write_text(text)
    result = spectrace.check(path)
    assert result.verdict == "violated"
    return [line for line in str(result).splitlines() if "would exclude" in line]


@pytest.mark.slow
def test_an_action_that_only_keeps_busy_is_not_proposed(tmp_path):
    assert hint(tmp_path, JOB.format(finish="Finish", guard="true", claim=DONE)) == [
        "`fair action Start` would exclude it."
    ]


@pytest.mark.slow
def test_nothing_is_proposed_where_no_fairness_helps(tmp_path):
    assert hint(tmp_path, JOB.format(finish="Finish", guard="stage == 0", claim=DONE)) == []


@pytest.mark.parametrize(
    ("name", "is_proposed"),
    [("WorkerCrash", False), ("lose_job", False), ("DetectCrash", True), ("Close", True)],
)
def test_a_failure_is_not_proposed(tmp_path, name, is_proposed):
    text = JOB.format(finish=name, guard="true", claim=DONE).replace(
        "action Start", "fair action Start"
    )
    assert hint(tmp_path, text) == (
        [f"`fair action {name}` would exclude it."] if is_proposed else []
    )


@pytest.mark.slow
def test_the_fairness_that_an_abstract_spec_needs_is_proposed(tmp_path):
    (tmp_path / "goal.spec").write_text(GOAL)
    text = JOB.format(finish="Finish", guard="true", claim="refines goal").replace(
        "action Start", "fair action Start"
    )
    assert hint(tmp_path, text) == ["`fair action Finish` would exclude it."]


def test_joint_fairness_may_be_too_weak(tmp_path):
    text = """protocol lamps
sort Lamp
var lit: set[Lamp] = {}
jointly strongly fair action Toggle(lamp: Lamp)
    lit := lit - {lamp} if lamp in lit else lit | {lamp}
liveness Used: forall lamp: Lamp. eventually lamp in lit
instance i: Lamp = 2
"""
    assert hint(tmp_path, text) == ["`fair action Toggle` would exclude it."]
