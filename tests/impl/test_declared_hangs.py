"""A hang that a run has seen fails it, whatever is declared, if the spec claims to go on."""

from dataclasses import replace

import pytest
from written import write

import spectrace

pytestmark = pytest.mark.verdict
DOOR = """single process Door
    var knocked: bool = false
    var opened: bool = false
    fair action Knock
        require not knocked
        knocked := true
    fair action Open
        require false
        opened := true
"""


@pytest.mark.parametrize(
    ("claim", "declared", "verdict", "code"),
    [
        ("liveness Opens: eventually opened\nterminal: true", ["deadlock stall"], "violated", 13),
        ("terminal: opened", ["deadlock stall"], "deadlock", 11),
        ("", ["deadlock stall"], "nothing_found", 0),
        ("", [], "unknown", 20),
    ],
    ids=["liveness", "terminal", "no claim", "nothing is declared"],
)
def test_only_a_hang_without_a_claim_can_be_declared(tmp_path, claim, declared, verdict, code):
    spec = write(tmp_path, f"{DOOR}{claim}\n")
    run = spectrace.run(spec, explore=1, duration=1, not_checked=declared)
    assert (run.verdict, run.exit) == (verdict, code)


def test_a_step_that_is_named_done_is_not_the_end(tmp_path):
    text = """network bag
message Done
single process Waiter
    fair steps order
        on Done
            pass
single process Cook
    action Finish
        require false
        send Done
terminal: order == Done
"""
    assert spectrace.run(write(tmp_path, text), explore=1, duration=1).exit == 11


def test_a_goal_that_no_recovery_has_waited_for_is_a_remark(tmp_path):
    spec = write(tmp_path, f"{DOOR}liveness Shuts: opened leads_to not opened\nterminal: true\n")
    run = spectrace.run(spec, explore=0, duration=1, faults="crash")
    assert "Shuts" in [x.subject for x in run.not_checked if not x.is_excused]
    assert not run.gaps


def test_a_divergence_is_neither_within_the_instance_nor_outside(tmp_path):
    run = spectrace.run(write(tmp_path, f"{DOOR}invariant Shy: not knocked\n"), explore=0)
    assert run.data()["within_instance"] is True
    assert replace(run, provisional="diverged").data()["within_instance"] is None


def test_only_a_run_without_a_failure_says_what_it_has_checked(tmp_path):
    for claim, passes in ("not opened", True), ("not knocked", False):
        spec = write(tmp_path, f"{DOOR}invariant Shut: {claim}\nterminal: true\n")
        text = str(spectrace.run(spec, explore=0, duration=1))
        assert ("checked: Shut" in text, "not checked" in text) == (passes, passes)


@pytest.mark.parametrize("may_block", [False, True])
def test_the_settings_may_excuse_a_hang_after_a_crash(tmp_path, may_block):
    text = """single process Door
    durable knocked: bool = false
    var waits: bool = false
    durable opened: bool = false
    fair action Knock
        require not knocked
        knocked, waits := true, true
    fair action Open
        require waits
        opened, waits := true, false
    action Bolt
        require opened and waits
        opened := false
liveness Opens: eventually opened
terminal: true
instance one: fault crash(Door) <= 1
"""
    spec = write(tmp_path, text)
    spec.with_suffix(".run.toml").write_text('may_block = "it knocks once"' * may_block)
    assert spectrace.run(spec, explore=2, duration=1).exit == (0 if may_block else 13)
