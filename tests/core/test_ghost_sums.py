"""A sum into a ghost that is hoisted out of its loop, where ghosts are left out."""

import pytest

import spectrace

PLAIN = """
single process P
    var done: bool = false
    action Finish
        require not done
        done := true
"""
WITH_GHOST = f"""{PLAIN}        for step in -1..1
            balance += step
ghost balance: -1..1 = 0
invariant Even: balance == 0
terminal: done
"""


@pytest.mark.slow(drafts=True)
def test_an_abstract_spec_can_have_one(tmp_path):
    (tmp_path / "high.spec").write_text(WITH_GHOST)
    (path := tmp_path / "low.spec").write_text(f'{PLAIN}terminal: done\nrefines "high.spec"\n')
    assert spectrace.check(path).verdict == "holds"


@pytest.mark.slow
def test_a_running_node_can_have_one(tmp_path):
    (path := tmp_path / "high.spec").write_text(WITH_GHOST)
    assert spectrace.run(path, duration=2, explore=40).verdict == "nothing_found"
