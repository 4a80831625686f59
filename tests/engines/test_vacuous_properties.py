"""The properties of a `.spec` that could not have failed. tla/test_tla_vacuity.py has TLA+."""

from __future__ import annotations

import pytest

import spectrace

pytestmark = pytest.mark.verdict
DIAL = """protocol dial
param spare: int = 0
var x: 0..7 = 0
var seen: set[0..7] = {}
var broken: bool = false
fair action Turn
    x := (x + 1) % 3
    seen -= {x}
action Break
    require spare > 0
    broken := true
"""
PROPERTIES = """
def small(n: 0..7) = x == n implies x < 2
invariant Partly: x < 3 and (x == 1 implies (x == 2 implies broken))
invariant Empty: forall a in seen. a > x implies broken
invariant Budget: x < spare implies broken
invariant Waits: broken implies x == 0
invariant WaitsToo: forall n in 0..2. x == n and broken implies x == 0
invariant Hidden: forall n in 5..6. not broken and x == n implies x == 0
invariant Pairs: forall a in 0..2. forall b in 3..4. a > b implies broken
invariant Spares: forall n in 1..spare. x == n
def spent() = x < spare implies broken
invariant Called: x < 3 and spent()
liveness Unspent: x < spare leads_to broken
step Late: x == 6 and x' == 0 implies broken
step Arrives: x == 2 and x' == 6 implies broken
step Both: x == 5 and x' == 6 implies broken
step Breaks: not broken and broken' implies x == 0
liveness Untriggered: forall n in 5..6. x == n leads_to broken
liveness Nested: always (x == 6 implies always broken)

invariant Waived: x == 6 or spare == 0
invariant Helper: small(1) and small(6)
invariant Denial: x == 6 implies false
step Moves: x == 1 and x' == 2 implies not broken
step Wraps: x' < x implies x == 2
liveness Triggered: forall n in 2..6. x == n leads_to x == 0
liveness Later: x == 1 leads_to (x == 2 implies not broken)
"""


@pytest.mark.parametrize("engine", ["native", "python"])
def test_antecedents(tmp_path, engine):
    path = tmp_path / "dial.spec"
    path.write_text(DIAL + PROPERTIES)
    result = spectrace.check(path, engine=engine)
    assert result.verdict.value == "holds"
    assert {x.subject: x.reason for x in result.not_checked if x.kind == "property"} == {
        "Partly": "holds vacuously in part: the left side of its `implies` is never true",
        "Empty": "holds vacuously: the set of its `forall` is always empty",
        "Budget": "the left side of its `implies` is switched off by spare",
        "Waits": "the left side of its `implies` is switched off by spare",
        "WaitsToo": "the left side of its `implies` is switched off by spare",
        "Hidden": "holds vacuously: the left side of its `implies` is never true",
        "Pairs": "holds vacuously: the left side of its `implies` is never true",
        "Spares": "the set of its `forall` is switched off by spare",
        "Called": "the left side of its `implies` is switched off by spare",
        "Unspent": "the left side of its `leads_to` is switched off by spare",
        "Late": "holds vacuously: the left side of its `implies` is never true",
        "Arrives": "holds vacuously: the left side of its `implies` is never true",
        "Both": "holds vacuously: the left side of its `implies` is never true",
        "Breaks": "the left side of its `implies` is switched off by spare",
        "Untriggered": "holds vacuously: the left side of its `leads_to` is never true",
        "Nested": "holds vacuously: the left side of its `implies` is never true",
    }


TRIVIAL = """var start: 0..1 in {0, 1}
invariant Later: true
invariant Unfinished: forall n in 0..2. x == n implies true
liveness Starts: eventually x == 0
liveness Leaves: forall n in 1..2. x == n implies eventually x == 0
liveness Same: forall n in 1..2. x == n leads_to x == n
liveness Weaker: x == 1 and not broken leads_to x == 2 or x == 1

liveness Stays: not broken leads_to always not broken
liveness Stronger: start == 1 leads_to start == 1 and x == 2
liveness Arrives: forall n in 0..1. eventually x == n
liveness Meets: eventually x == start
liveness Moves: start == 1 implies eventually x == 1
"""


@pytest.mark.parametrize("engine", ["native", "python"])
def test_properties_that_no_action_can_break(tmp_path, engine):
    path = tmp_path / "dial.spec"
    path.write_text(DIAL + TRIVIAL)
    result = spectrace.check(path, engine=engine)
    assert {x.subject: x.reason for x in result.not_checked if x.kind == "property"} == {
        "Later": "holds vacuously: it is true whatever values the variables have",
        "Unfinished": "holds vacuously: it is true whatever values the variables have",
        "Same": "holds vacuously: its goal is already true whenever it is due",
        "Weaker": "holds vacuously: its goal is already true whenever it is due",
        "Starts": "holds vacuously: its goal is already true in every initial state",
        "Leaves": "holds vacuously: the left side of its `implies` is not true in any initial state",
    }


def test_a_premise_that_only_a_cut_step_makes_true(tmp_path):
    path = tmp_path / "dial.spec"
    path.write_text(DIAL + "step Leaves: x' == 2 implies x == 1\ninstance low: bound x < 2\n")
    assert spectrace.check(path, engine="python", strict=True).exit == 0


def test_a_reduced_search_says_that_it_skips_premises(tmp_path):
    path = tmp_path / "dial.spec"
    path.write_text(DIAL + "invariant Late: x == 6 implies broken\n")
    entries = spectrace.check(path, reduce=True).not_checked
    assert [(x.subject, x.is_excused) for x in entries if x.kind == "property"] == [
        ("vacuity", True)
    ]


@pytest.mark.parametrize("deadlock", [False, True])
def test_a_check_without_properties(tmp_path, deadlock):
    path = tmp_path / "dial.spec"
    path.write_text(DIAL)
    entries = spectrace.check(path, deadlock=deadlock).not_checked
    assert [x.subject for x in entries if not x.is_excused] == ([] if deadlock else ["property"])


MAIL = """protocol mail
network set
message Note(n: 0..1)
single process Writer
    var done: bool = false
    action Write
        send Note(0)
        done := true
single process Reader
    var last: 0..1 = 1
    on Note(n)
        last := n
step First: not sent Note(0) and (sent Note(0))' implies done'
step Other: not done and (sent Note(1))' implies done'
"""


@pytest.mark.parametrize("engine", ["native", "python"])
def test_premises_about_what_a_step_sends(tmp_path, engine):
    path = tmp_path / "mail.spec"
    path.write_text(MAIL)
    result = spectrace.check(path, engine=engine)
    assert [x.subject for x in result.not_checked] == ["deadlock", "Other"]
    assert not result.internal_errors


ALARM = """protocol alarm
param is_armed: bool = {armed}
message Bell
var ticks: 0..2 = 0
var rings: bool = false
action Tick
    ticks := (ticks + 1) % 3
action Test
    require is_armed
    {effect}
invariant Quiet: {claim}
"""


@pytest.mark.parametrize(
    ("armed", "effect", "claim", "reason"),
    [
        ("true", "ticks := 0", "not rings", "no step writes its variables"),
        ("false", "rings := true", "not rings", "switched off by is_armed = false"),
        ("true", "rings := ticks > 2", "not rings", None),
        ("true", "send Bell", "not (rings and sent Bell)", None),
    ],
)
def test_an_invariant_that_no_step_can_violate_is_listed(armed, effect, claim, reason):
    text = ALARM.format(armed=armed, effect=effect, claim=claim)
    result = spectrace.check(text, strict=True)
    listed = [entry.reason for entry in result.not_checked if entry.subject == "Quiet"]
    assert result.exit == 0
    assert [x.endswith(reason) for x in listed] == [True] * bool(reason)
    assert ("  checked: Quiet" in str(result)) == (reason is None)
