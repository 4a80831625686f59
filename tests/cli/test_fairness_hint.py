"""A counterexample to liveness proposes fairness only where it helps."""

import random
import re

import pytest
from tiers import chunks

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
        "`fair action Start` and `fair action Finish` together would exclude it."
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


@pytest.mark.slow
def test_an_action_that_only_supplies_work_is_not_proposed(tmp_path):
    """Its fairness leads out of the states near the hang, but never to the goal."""
    text = """protocol desk
var filed: 0..5000 = 0
var is_open: bool = false
var served: bool = false
action File
    require filed < 5000
    filed += 1
fair action Serve
    require is_open
    served := true
liveness Served: eventually served
terminal: true
"""
    assert hint(tmp_path, text) == []
    assert "Serve — line 9: `is_open` is false" in str(spectrace.check(text))


@pytest.mark.slow
@pytest.mark.parametrize("seed", chunks(12))
def test_a_proposed_fairness_makes_the_property_hold(seed):
    rng = random.Random(seed)
    proposed = 0
    for _ in range(40):
        text = "protocol maze\nvar at: 0..4 = 0\nliveness Out: eventually at == 4\n"
        for n in range(6):
            sources = ", ".join(map(str, rng.sample(range(4), 2)))
            text += f"{rng.choice(['', '', 'fair '])}action Go{n}\n"
            text += f"    require at in {{{sources}}}\n    at := {rng.randint(0, 4)}\n"
        report = str(spectrace.check(text, engine="python", deadlock=False))
        for line in (x for x in report.splitlines() if "would exclude" in x):
            for cure in line.split(" or "):
                fairer = text
                for fairness, action in re.findall(r"`(.*?fair) (action \w+)`", cure):
                    fairer = re.sub(f"(fair )?{action}", f"{fairness} {action}", fairer)
                assert spectrace.check(fairer, engine="python", deadlock=False).exit == 0, fairer
                proposed += 1
    assert proposed
