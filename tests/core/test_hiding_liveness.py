"""`hide` does not change the verdict of a property that reads no hidden ghost."""

import pytest

import spectrace

RETRY = """protocol retry
var delivered: bool = false
ghost attempts: {kind}
ghost seen: bool = false
{fairness} action Deliver
    require not delivered
    choose arrives in bool
    delivered := arrives
    attempts := {update}
    seen := true
terminal: true
{claim}
instance whole:
instance hiding: hide attempts, hide seen
"""
GOAL = (
    "protocol goal\nvar delivered: bool = false\nfair action Deliver\n    delivered := true\n"
    "instance i:\n"
)
EVENTUALLY = "liveness Delivered: eventually delivered"
CYCLIC = {"kind": "0..2 = 0", "update": "(attempts + 1) % 3"}
SATURATING = {"kind": "0..2 = 0", "update": "min(attempts + 1, 2)"}


def written(tmp_path, text):
    (tmp_path / "goal.spec").write_text(GOAL)
    path = tmp_path / "retry.spec"
    path.write_text(text)
    return path


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("ghost", "fairness", "claim", "engine", "verdict"),
    [
        (CYCLIC, "fair", EVENTUALLY, "native", "violated"),
        (CYCLIC, "strongly fair", EVENTUALLY, "python", "violated"),
        (CYCLIC, "fair", "refines goal", "native", "violated"),
        (CYCLIC, "fair", "recoverable Possible: delivered", "python", "holds"),
        (CYCLIC, "fair", "invariant Ready: enabled Deliver or delivered", "python", "holds"),
        (SATURATING, "fair", EVENTUALLY, "native", "holds"),
        (SATURATING, "fair", "refines goal", "python", "holds"),
    ],
)
def test_the_verdict_is_that_of_the_whole_protocol(
    tmp_path, ghost, fairness, claim, engine, verdict
):
    path = written(tmp_path, RETRY.format(**ghost, fairness=fairness, claim=claim))
    assert spectrace.check(path, "whole", engine="python").verdict == verdict
    result = spectrace.check(path, "hiding", engine=engine)
    assert result.verdict == verdict
    if verdict == "holds":
        assert result.distinct_states == 2
    else:
        assert "attempts: 0 → 1" in str(result)


def test_a_ghost_without_a_bound_stays_hidden_if_each_step_changes_more(tmp_path):
    text = """protocol clock
var hour: 0..2 = 0
ghost ticks: int = 0
fair action Tick
    hour := (hour + 1) % 3
    ticks += 1
liveness Midnight: always eventually hour == 0
instance i: hide ticks
"""
    result = spectrace.check(written(tmp_path, text))
    assert (result.verdict, result.distinct_states) == ("holds", 3)


@pytest.mark.verdict
def test_the_verdict_is_unknown_if_the_ghost_matters_and_has_no_bound(tmp_path):
    text = RETRY.format(kind="int = 0", update="attempts + 1", fairness="fair", claim=EVENTUALLY)
    result = spectrace.check(written(tmp_path, text), "hiding", max_states=500)
    assert (result.verdict, result.stopped_by) == ("unknown", "states")
    assert "`attempts`" in str(result)


def test_a_ghost_is_shown_with_those_that_it_is_computed_from(tmp_path):
    text = RETRY.format(
        kind="0..1 = 0", update="1 - attempts if armed else 0", fairness="fair", claim=EVENTUALLY
    )
    text = text.replace(
        "terminal", "ghost armed: bool = false\naction Arm\n    armed := true\nterminal"
    )
    path = written(tmp_path, text.replace("hide seen", "hide seen, hide armed"))
    assert spectrace.check(path, "hiding", engine="python").verdict == "violated"
