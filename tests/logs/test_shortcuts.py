"""Logs for which a shortcut of the search must not change the verdict."""

import json
from pathlib import Path

import pytest

import spectrace

BOOTS = """protocol boots
var boots: 0..9 = 0
var flag: bool = false
action Boot
    boots += 1
action Raise
    require boots == 3
    flag := true
action See
    require flag
"""
BOOTS_RULES = """
order = { by = "time", time = "ts", uncertainty = 1 }
event = [{ when = "ev == 'restart'", do = "Boot" }, { when = "ev == 'see'", do = "See" }]
unlogged = { when = "ev == 'restart'", do = "Raise" }
"""
TANK = """protocol tank
var level: 0..9 = 0
var size: 0..9 = 1
action Fill
    level := 1
action Look
    require level > 0
invariant NotEmpty: level > 0
"""
TANK_RULES = """
order = { by = "time", time = "ts", uncertainty = 1 }
[[event]]
when = "ev == 'start'"
set = { level = "level" }
[[event]]
when = "ev == 'size'"
set = { size = "size" }
[[event]]
when = "ev == 'fill'"
do = "Fill"
[[event]]
when = "ev == 'look'"
do = "Look"
after = { level = "level" }
"""
PINGS = """protocol pings
network {network}
sort Node
message Ping
process Node
    var got: 0..9 = 0
    action Send(to: Node)
        send Ping to to
    action Boot
        got := 0
    on Ping
        got += 1
"""
PINGS_RULES = """
sizes.Node = ["a", "b"]
names.self = "Node = node"
after."got[self]" = "got"
receive = {{ when = "ev == 'get'", message = "{{'type': 'Ping'}}", id = "id" }}
send = {{ each = "sent", message = "{{'type': 'Ping'}}", id = "it" }}
unlogged = {{ when = "ev == 'boot'", do = "{last}" }}
event = [
    {{ when = "ev == 'boot'", do = "Boot" }},
    {{ when = "ev == 'send'", do = "Send" }},
    {{ when = "ev == 'get'", do = "receive" }},
]
"""


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def validate(spec, binding, lines):
    Path("s.spec").write_text(spec)
    Path("b.toml").write_text(binding)
    Path("log").write_text("".join(json.dumps(line) + "\n" for line in lines))
    return spectrace.validate("s.spec", "log", "b.toml").verdict


def event(node, name, **fields):
    return {"node": node, "ev": name, **fields}


@pytest.mark.parametrize(("boots", "verdict"), [(3, "accept"), (2, "reject")])
def test_an_event_waits_for_the_last_step_before_a_distant_restart(boots, verdict):
    restarts = [event("b", "restart", ts=ts) for ts in [*[1.5] * boots, 100]]
    assert validate(BOOTS, BOOTS_RULES, [event("a", "see", ts=1), *restarts]) == verdict


@pytest.mark.parametrize(("level", "verdict"), [(1, "accept"), (2, "reject")])
def test_no_order_steps_from_a_violating_initial_state(level, verdict):
    """Only a step before the `set` would leave the level at 2."""
    lines = [
        event("a", "start", ts=1, level=2),
        event("b", "fill", ts=1),
        event("b", "look", ts=9, level=level),
    ]
    assert validate(TANK, TANK_RULES, lines) == verdict


@pytest.mark.parametrize(("first", "verdict"), [("start", "accept"), ("size", "reject")])
def test_no_silent_step_repairs_a_violating_initial_state(first, verdict):
    lines = [event("a", first, ts=1, level=1, size=2), event("a", "look", ts=9)]
    rules = f'not_checked = ["comparison level = level"]\n{TANK_RULES}[[silent]]\ndo = "Fill"'
    assert validate(TANK, rules, lines) == verdict


@pytest.mark.parametrize(
    ("last", "got", "verdict"),
    [("Send*", 3, "accept"), ("Send*", 4, "reject"), ("Send", 3, "reject")],
)
def test_the_last_steps_send_several_copies(last, got, verdict):
    lines = [event("a", "boot"), *(event("b", "get", id=n) for n in range(3))]
    lines[-1]["got"] = got
    assert validate(PINGS.format(network="bag"), PINGS_RULES.format(last=last), lines) == verdict


@pytest.mark.parametrize("network", ["bag", "set"])
@pytest.mark.parametrize(("last", "verdict"), [("Send", "accept"), ("Boot", "reject")])
def test_an_id_of_a_last_step_is_sent_again_after_the_restart(network, last, verdict):
    lines = [event("b", "get", id=1), event("a", "boot"), event("a", "send", sent=[1])]
    rules = PINGS_RULES.format(last=last) + 'not_checked = ["comparison got[self] = got"]'
    assert validate(PINGS.format(network=network), rules, lines) == verdict


def test_an_independent_event_waits_for_a_valid_initial_state():
    """Only the complete search tries the `look` before the `fill`."""
    spec = TANK + "action Grow\n    size += 1\n"
    rules = TANK_RULES + '[[event]]\nwhen = "ev == \'grow\'"\ndo = "Grow"\n'
    lines = [
        event("b", "grow", ts=1),
        event("a", "start", ts=1, level=2),
        event("b", "fill", ts=5),
        event("a", "look", ts=5, level=2),
    ]
    assert validate(spec, rules, lines) == "accept"
