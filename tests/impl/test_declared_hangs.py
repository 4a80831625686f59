"""A hang that a run has seen fails it, whatever is declared, if the spec claims to go on."""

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
