"""The spec that stands for `network tcp` in a proof has what sockets can do, and little else."""

from textwrap import indent
from types import SimpleNamespace

import pytest

import spectrace
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.proofs.account import list_omissions
from spectrace.proofs.proof import Settings, make_unencoded_proof
from spectrace.proofs.smt.plan import POSSIBLE, Answered, Query
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable
from spectrace.proofs.tcp import lower_tcp

pytestmark = pytest.mark.verdict

SPEC = """network tcp
message Hello
message Reply(n: 0..1)
single process Guest
    dials Host
    durable has_greeted: bool = false
    durable has_reply: bool = false
    durable has_seen_end: bool = false
    action Greet
        require not has_greeted
        has_greeted := true
        send Hello
GREET
    on Reply(_)
        has_reply := true
    on disconnect(Host)
        has_seen_end := true
single process Host
    durable has_heard: bool = false
    durable has_lost: bool = false
    durable has_restarted: bool = false
    on Hello
        has_heard := true
ANSWER
    on disconnect(Guest)
        has_lost := true
    on restart
        has_restarted := true
RESTART
terminal: true
"""


def write(claim, fault="", greet="pass", answer="send Reply(0)", restart="pass"):
    text = SPEC
    for name, body in {"GREET": greet, "ANSWER": answer, "RESTART": restart}.items():
        text = text.replace(name, indent(body, " " * 8))
    return f"{text}{claim}\ninstance one: {fault and f'fault {fault} <= 1'}\n"


def check(instance):
    return ReferenceSearch(with_unlimited_capacities(instance), None, False).run().verdict


ENDED = "0 in ended_connections(Host, Guest)"
CLOSES = {"greet": "close Host"}
CLAIMS = {  # each with its verdict
    "a close follows its messages": ("has_lost implies has_heard", CLOSES, "holds"),
    "a close is noticed": ("not has_lost", CLOSES, "violated"),
    "no end without a close": ("has_lost implies has_greeted", CLOSES, "holds"),
    "no connection is missed without a fault": (f"({ENDED}) == has_lost", CLOSES, "holds"),
    "an unread reply is dropped": ("has_heard == (sent Reply)", CLOSES, "violated"),
    "a closed socket sends nothing": (
        "not has_reply",
        {"answer": "close\nsend Reply(0)"},
        "holds",
    ),
    "a reply precedes a close": (
        "has_seen_end implies has_reply",
        {"answer": "send Reply(0)\nclose"},
        "holds",
    ),
    "a kept socket sends": ("not has_reply", {"answer": "send Reply(0) on 0\nclose"}, "violated"),
    "the fields of a vain send are evaluated": (
        "true",
        {"answer": "close\nsend Reply(connection + 2)"},
        "spec_fault",
    ),
    "a reset loses messages": (
        "has_lost implies has_heard",
        CLOSES | {"fault": "disconnect"},
        "violated",
    ),
    "a client that was heard is not missed": (
        f"has_heard and connection(Host, Guest) == 0 and {ENDED} implies has_lost",
        {"fault": "crash(Guest)"},
        "holds",
    ),
    "a first dial follows a restart": (
        "has_heard and has_restarted and connection(Host, Guest) == 0 implies " + ENDED,
        {"fault": "crash(Host)", "restart": "has_heard := false"},
        "violated",
    ),
    "a restarted server has no socket to close": (
        "has_heard and has_restarted implies " + ENDED,
        {"fault": "crash(Host)", "restart": "has_heard := false\nclose Guest"},
        "violated",
    ),
    "both ends know that they have talked": (
        "have_talked(Host, Guest) == has_heard and have_talked(Guest, Host) == has_heard",
        {},
        "holds",
    ),
}


@pytest.mark.parametrize("name", CLAIMS)
def test_a_claim_has_the_same_verdict_with_and_without_the_lowering(name):
    claim, parts, verdict = CLAIMS[name]
    real = spectrace.bind(write(f"invariant Claim: {claim}", **parts))
    assert [check(real), check(lower_tcp(real))] == [verdict, verdict]


def test_a_reset_loses_a_message_that_is_under_way():
    claim = "step Heard: has_greeted and has_lost' != has_lost implies has_heard or has_seen_end"
    real = spectrace.bind(write(claim, "disconnect"))
    assert [check(real), check(lower_tcp(real))] == ["violated", "violated"]


def test_only_without_a_fault_is_a_send_on_a_closed_socket_left_out():
    parts = {"answer": "close\nsend Reply(0)"}
    texts = (write("invariant Claim: not (sent Reply)", x, **parts) for x in ("", "disconnect"))
    assert [check(lower_tcp(spectrace.bind(x))) for x in texts] == ["holds", "violated"]


def test_no_proof_overlooks_a_client_that_first_dials_after_a_restart():
    claim = "invariant Told: has_heard and has_restarted implies connection(Guest, Host) > 0"
    text = write(claim, "crash(Host)", restart="has_heard := false")
    result = spectrace.prove(text, method="bmc", audit=False)
    assert (result.verdict, result.data()["property"]) == ("violated", "Told")
    assert check(lower_tcp(spectrace.bind(text))) == "violated"


def test_a_step_property_may_read_the_current_connection_but_not_the_past():
    assert lower_tcp(spectrace.bind(write("step Up: connection(Guest, Host)' >= 0")))
    with pytest.raises(NotEncodable, match="reads the state of a tcp network"):
        lower_tcp(spectrace.bind(write("step Up: have_talked(Guest, Host) or has_heard'")))


def test_each_of_several_clients_has_its_unread_message_dropped():
    text = """sort Guest
network tcp
message Hello
process Guest
    dials Host
    var has_greeted: bool = false
    action Greet
        require not has_greeted
        has_greeted := true
        send Hello
        send Hello
single process Host
    on Hello
        close
invariant Unread: forall g: Guest. has_greeted[g] implies (sent Hello from g)
terminal: true
instance two: Guest = 2
"""
    assert check(lower_tcp(spectrace.bind(text))) == "violated"


@pytest.mark.parametrize("are_impossible", [False, True])
def test_the_added_steps_are_not_listed_as_unchecked(are_impossible):
    lowered = lower_tcp(spectrace.bind(write("", **CLOSES)))
    proof = make_unencoded_proof(lowered, Settings(), True)
    status = "proved" if are_impossible else "refuted"
    proof.answered = [Answered(Query(POSSIBLE, None, i), status, 0.0) for i in proof.plan.actions]
    audit = SimpleNamespace(encoding=SimpleNamespace(is_empty=False, actions=[]))
    listed = " ".join(x.subject for x in list_omissions(proof, audit))
    assert "drop" in " ".join(proof.actions) and "Greet" in listed and "drop" not in listed


@pytest.mark.parametrize(("fault", "verdict"), [("", "holds"), ("disconnect", "violated")])
def test_only_a_reset_is_a_step_that_changes_nothing(fault, verdict):
    flags = "(has_greeted, has_heard, has_reply)"
    assert (
        check(lower_tcp(spectrace.bind(write(f"step Moves: {flags}' != {flags}", fault))))
        == verdict
    )


def test_a_peer_restarts_on_a_connection_that_it_has_not_ended():
    claim = "invariant Open: connection(Host, Guest) not in ended_connections(Host, Guest)"
    text = write(claim, "crash(Host)", answer="send Reply(0)\nclose")
    assert check(lower_tcp(spectrace.bind(text.replace("    dials Host\n", "")))) == "holds"
