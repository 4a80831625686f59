"""A fault that is always cut has not happened, and a ghost hides no idle state, in any command."""

import itertools
import json

import pytest
from written import write

import spectrace

pytestmark = pytest.mark.verdict
MAIL = """
network {network} capacity {room}
message Letter
single process Sender
    var sent_one: bool = false
    action Post
        require not sent_one
        sent_one := true
        send Letter
single process Reader
    var seen: bool = false
    ghost copies: 0..2 = 0
    on Letter
        seen := true
        copies := min(copies + 1, 2)
    on restart
        copies := 2
invariant Posted: seen or sent Letter implies sent_one
terminal: true
instance drawn: fault {fault} <= 1
"""
ENGINES = [{"engine": x} for x in ("python", "compiled", "symbolic")] + [{"reduce": True}, {}]


def list_missing_faults(result):
    return [x.subject for x in result.not_checked if "within the bound" in x.reason]


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(("network", "room"), list(itertools.product(["bag", "fifo"], [1, 2])))
def test_a_duplicate_needs_room(network, room, tmp_path):
    spec = write(tmp_path, MAIL.format(network=network, room=room, fault="duplication"))
    results = [spectrace.check(spec, strict=True, **options) for options in ENGINES]
    results += [
        spectrace.prove(spec, strict=True, jobs=1, method=x, unbounded=False)
        for x in ("induction", "bmc")
    ]
    assert {result.verdict for result in results} == {"holds"}
    assert {result.exit for result in results} == {20 if room == 1 else 0}


def test_a_bound_that_cuts_every_crash(tmp_path):
    text = MAIL.format(network="bag", room=2, fault="crash(Reader)") + "    bound copies <= 1\n"
    result = spectrace.check(write(tmp_path, text), strict=True)
    assert (result.exit, list_missing_faults(result)) == (20, ["crash Reader"])


def test_a_declaration_of_the_states_beyond_a_capacity_covers_the_fault(tmp_path):
    text = MAIL.format(network="bag", room=1, fault="duplication") + '    not_checked "states"\n'
    accepted = spectrace.check(write(tmp_path, text), strict=True)
    assert accepted.exit == 0 and "the fault duplication" in " ".join(str(accepted).split())


POLL = """
sort Peer
message Beat(p: Peer)
process Peer
    var has_beaten: bool = false
    action Pulse
        require not has_beaten
        has_beaten := true
        send Beat(self)
single process Monitor
    var alive: set[Peer] = {{}}
    ghost latest: Peer? = none
    ghost heard: set[Peer] = {{}}
    on Beat(p)
        latest := p
        {effect}
invariant Known: latest == none or has_beaten[latest]
terminal: {terminal}
instance three: Peer = 3{fault}
"""


@pytest.mark.parametrize(
    "options",
    [ENGINES[0], *(pytest.param(x, marks=pytest.mark.slow(drafts=True)) for x in ENGINES[1:])],
    ids=str,
)
@pytest.mark.parametrize("fault", ["", ", fault stop(Peer) <= 1"])
def test_a_ghost_changes_no_verdict_about_deadlocks(options, fault, tmp_path):
    spec = write(
        tmp_path, POLL.format(effect="alive += {p}", terminal="alive == Peer", fault=fault)
    )
    result = spectrace.check(spec, strict=True, **options)
    assert result.verdict == ("deadlock" if fault else "holds")


def test_a_ghost_that_terminal_reads_is_progress(tmp_path):
    spec = write(tmp_path, POLL.format(effect="heard += {p}", terminal="heard == Peer", fault=""))
    assert "no deadlock" in str(spectrace.check(spec, engine="python"))


FEED = """
network tcp
message Subscribe
message News
single process Reader
    dials Feed
    var subscribed: bool = false
    action Join
        require not subscribed
        subscribed := true
        send Subscribe
    on News
        pass
single process Feed
    var due: bool = false
    ghost ever: bool = false
    on Subscribe
        due := true
        ever := true
    action Publish
        require due
        due := false
        send News
invariant Asked: due implies ever
terminal: true
instance calm: network tcp
instance crashing: fault crash(Feed) <= 1
"""


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(
    "command", ["check", "simulate", "prove", "prove --unbounded", "run --simulate --duration 1s"]
)
def test_every_command_names_the_same_assumptions(command, cli, tmp_path):
    spec = write(tmp_path, FEED)
    expected = [
        "a client has dialled before Feed first sends to it",
        "Feed sends on the newest socket, except to reply",
    ]
    for name, assumptions in ("crashing", expected), ("calm", expected[:1]):
        assert (
            json.loads(cli(*command.split(), spec, "-i", name, "--json").out)["assumptions"]
            == assumptions
        )
    text = " ".join(cli(*command.split(), spec, "-i", "crashing").out.split())
    assert f"assuming that {' and that '.join(expected)}" in text
