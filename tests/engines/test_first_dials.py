"""A client's first connection begins when it dials, like every later one."""

import pytest

import spectrace

pytestmark = pytest.mark.verdict
GUEST = """network tcp
message Hello
message Welcome
single process Guest
    dials Host
    durable has_greeted: bool = false
    durable is_welcome: bool = false
    durable has_seen_end: bool = false
    fair action Greet
        require not has_greeted
        has_greeted := true
        send Hello
    fair on Welcome
        is_welcome := true
    fair on disconnect(Host)
        has_seen_end := true
single process Host
    durable knows: bool = false
    durable has_restarted: bool = false
    durable has_heard: bool = false
    var has_met: bool = false
    fair on Hello
        knows := true
        has_heard := true
        has_met := true
    fair on disconnect(Guest)
        knows := true
    on restart
        has_restarted := true
        RESTART
terminal: true
"""


def check(claim, fault, restart="pass"):
    text = f"{GUEST.replace('RESTART', restart)}{claim}\ninstance one: fault {fault} <= 1\n"
    if "Welcome" not in restart:
        text = text.replace(
            "    on restart",
            "    action Wave\n        require false\n        send Welcome\n    on restart",
        )
    return spectrace.check(text, engine="python", swarm=False, rivals="off", audit=False)


@pytest.mark.parametrize("fault", ["stop(Guest)", "crash(Guest)", "disconnect"])
def test_a_server_may_never_learn_of_a_client_that_has_delivered_nothing(fault):
    assert check("liveness Known: eventually knows", fault).verdict == "violated"


def test_a_server_learns_of_the_end_of_a_client_that_it_has_heard():
    claim = "liveness Ends: eventually always (has_heard and connection(Guest, Host) == 1 implies "
    assert check(f"{claim}0 in ended_connections(Host, Guest))", "crash(Guest)").verdict == "holds"


def test_a_first_dial_may_follow_a_restart():
    claim = "invariant Told: has_restarted and has_met implies has_seen_end"
    assert check(claim, "crash(Host)").verdict == "violated"


@pytest.mark.parametrize(
    ("restart", "claim"),
    [
        ("send Welcome", "invariant Mute: not is_welcome"),
        (
            "close Guest",
            "reachable Open: has_restarted and has_met and connection(Guest, Host) == 0",
        ),
    ],
)
def test_a_restarted_server_has_no_socket_until_it_hears_of_its_client(restart, claim):
    assert check(claim, "crash(Host)", restart).verdict == "holds"


def test_a_property_can_ask_whether_two_have_talked():
    same = "have_talked(Host, Guest) == has_heard and have_talked(Guest, Host) == has_heard"
    assert check(f"invariant Same: {same}", "crash(Guest)").verdict == "holds"
    calm = GUEST.replace("RESTART", "send Welcome") + f"invariant Same: {same}\n"
    assert spectrace.check(calm, engine="python").verdict == "holds"
    with pytest.raises(spectrace.BindError, match="neither Host nor Guest dials"):
        spectrace.bind(calm.replace("    dials Host\n", ""))


def test_a_pass_names_what_is_still_assumed_of_the_first_connection():
    text = GUEST.replace("RESTART", "send Welcome")
    pushing = spectrace.check(text, engine="python").data()["assumptions"]
    peers = spectrace.check(text.replace("    dials Host\n", ""), engine="python")
    assert pushing == ["a client has dialled before Host first sends to it"]
    assert peers.data()["assumptions"] == ["peers are connected from the start"]
