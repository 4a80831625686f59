"""No fault helps a property to hold, and no search for a deadlock claims more than it has seen."""

import pytest

import spectrace
from spectrace.core.checking.spec import idle_states
from spectrace.core.engines.vacuity import MAY_BE_IDLE

pytestmark = pytest.mark.verdict
RUMOUR = """protocol rumour
sort Node
network set
message Tell
def correct() = Node - byzantine(Node)
process Node
    var has_heard: bool = false
    var has_told: bool = false
    action Speak
        require not has_told
        has_told := true
        send Tell
    fair on Tell
        has_heard := true
def heard() = {n for n in correct() if has_heard[n]}
liveness Total: heard() != {} leads_to heard() == correct()
terminal: true
instance honest: Node = 3
instance lying: Node = 3, fault byzantine(Node) <= 1
"""
ECHO = """protocol echo
network set
message Ping
single process Caller
    var calls: 0..3 = 0
    action Call
        require calls < 3
        calls += 1
        send Ping
single process Callee
    var has_heard: bool = false
    on Ping
        has_heard := true
terminal: calls == 3 and has_heard
"""


@pytest.mark.parametrize(("instance", "verdict"), [("honest", "holds"), ("lying", "violated")])
def test_a_forgery_need_not_reach_everybody(instance, verdict):
    assert spectrace.check(RUMOUR, instance, engine="python").verdict == verdict


@pytest.mark.parametrize("network", ["bag", "fifo"])
def test_a_handler_of_forgeries_may_end_with_an_empty_branch(network):
    text = ECHO.replace("network set", f"network {network} capacity 3")
    branches = "if has_heard\n            pass\n        else\n            has_heard := true"
    text = text.replace("has_heard := true", branches)
    text += "invariant Asked: has_heard implies calls > 0\n"
    text += "instance lying: fault byzantine(Caller) <= 1\n"
    assert spectrace.check(text, engine="python", deadlock=False).verdict == "violated"


def test_walks_do_not_exclude_a_deadlock_that_old_messages_hide(monkeypatch):
    instance = spectrace.bind(ECHO)
    assert idle_states.find_idle_states(instance, None).entries == []
    monkeypatch.setattr(idle_states, "SEARCH_WORK", 1)
    monkeypatch.setattr(idle_states, "WALK_WORK", 1000)
    assert idle_states.find_idle_states(instance, None).entries == [MAY_BE_IDLE]
