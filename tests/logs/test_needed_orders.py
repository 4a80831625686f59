"""Logs that only one order of their events explains, which the complete search must not prune."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from unittest.mock import Mock

import pytest

import spectrace
from spectrace.logs.tla.footprints import TlaFootprints
from spectrace.logs.validation.orders import VISIBLE, AllOrders
from spectrace.logs.validation.validate import Validation

pytestmark = pytest.mark.verdict

Validate = Callable[..., str]

SPEC = """protocol relay
var held: 1..2 = 1
action HoldOne
    held := 1
action HoldTwo
    held := 2
action SeeOne
    require held == 1

var first: 0..1 = 0
var second: 0..1 = 0
var third: 0..1 = 0
action Raise
    first := 1
action Copy
    second := first
action Forward
    third := second
action SeeThird
    require third == 1

var lamps: map 0..1 -> 0..1 = {i: 0 for i in 0..1}
var lit: 0..2 = 0
action Light
    lamps[0] := 1
action Count
    lit := sum(lamps[i] for i in 0..1)
action SeeLit
    require lit == 1

var divisor: 0..1 = 1
var quotient: 0..1 = 0
action Zero
    divisor := 0
action One
    divisor := 1
action Divide
    quotient := 1 // divisor
"""
MODULE = r"""---- MODULE Relay ----
EXTENDS Integers
VARIABLES held, divisor, quotient, low, high
Keys == {"a", "b"}
Init == /\ held = 1 /\ divisor = 1 /\ quotient = 0
        /\ low = [k \in Keys |-> 0] /\ high = [k \in Keys |-> 0]
HoldOne == held' = 1 /\ UNCHANGED <<divisor, quotient, low, high>>
HoldTwo == held' = 2 /\ UNCHANGED <<divisor, quotient, low, high>>
SeeOne == held = 1 /\ UNCHANGED <<held, divisor, quotient, low, high>>
Zero == divisor' = 0 /\ UNCHANGED <<held, quotient, low, high>>
One == divisor' = 1 /\ UNCHANGED <<held, quotient, low, high>>
Divide == quotient' = 1 \div divisor /\ UNCHANGED <<held, divisor, low, high>>
RaiseLow == low' = [low EXCEPT !["a"] = @ + 1] /\ UNCHANGED <<held, divisor, quotient, high>>
RaiseHigh == high' = [high EXCEPT !["a"] = @ + 1] /\ UNCHANGED <<held, divisor, quotient, low>>
Read == low["a"] + high["a"] < 0 /\ UNCHANGED <<held, divisor, quotient, low, high>>
Next == Read \/ HoldOne \/ HoldTwo \/ SeeOne \/ Zero \/ One \/ Divide \/ RaiseLow \/ RaiseHigh
Ordered == \A k \in Keys: low[k] <= high[k]
====
"""
# The first search fails here, so it learns nothing about the events that follow.
DETOUR = "HoldOne HoldTwo, SeeOne"


@pytest.fixture(params=["deferred", "all orders"])
def validate(
    request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Validate:
    """Gives the verdict for steps such as "A B, C", where A and B are concurrent and precede C.

    Each step has a node of its own, unless it names one, as in "A@node".
    """
    if request.param == "all orders":
        monkeypatch.setattr(Validation, "_search_deferred", lambda *_: None)
    monkeypatch.chdir(tmp_path)
    Path("relay.spec").write_text(SPEC)
    Path("Relay.tla").write_text(MODULE)
    Path("Relay.cfg").write_text("INIT Init\nNEXT Next\nINVARIANT Ordered\n")

    def call(steps: str, spec: str = "relay.spec", setting: str = "") -> str:
        lines = [
            {"at": 10 * number, "step": step.split("@")[0], "node": step.split("@")[-1]}
            for number, group in enumerate(steps.split(", "))
            for step in group.split()
        ]
        rules = ['order = { by = "time", time = "at", uncertainty = 1, node = "node" }', setting]
        for step in sorted({line["step"] for line in lines}):
            rules.append(f'[[event]]\nwhen = "step == \'{step}\'"\ndo = "{step}"')
        Path("binding.toml").write_text("\n".join(rules))
        Path("log").write_text("".join(json.dumps(line) + "\n" for line in lines))
        result = spectrace.validate(spec, "log", "binding.toml")
        assert not result.gaps, str(result)
        return result.verdict

    return call


def test_an_event_waits_behind_one_that_waits_for_a_later_one(validate: Validate) -> None:
    assert validate("Copy Forward Raise, SeeThird") == "accept"
    assert validate("Copy Forward, Raise, SeeThird") == "reject"


def test_a_read_of_a_whole_map_waits_for_the_write_of_one_cell(validate: Validate) -> None:
    assert validate("Count Light, SeeLit") == "accept"
    assert validate("Count, Light, SeeLit") == "reject"


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("spec", ["relay.spec", "Relay.tla"])
def test_an_evaluation_error_makes_an_unread_variable_count(validate: Validate, spec: str) -> None:
    # In TLA+, the order that divides by zero is a gap if it was tried.
    errors = 'not_checked = ["states errors"]' * (spec == "Relay.tla")
    assert validate(f"{DETOUR}, One Zero, Divide", spec, errors) == "accept"
    assert validate(f"{DETOUR}, Zero One, Divide", spec, errors) == "accept"
    assert validate(f"{DETOUR}, One, Zero, Divide", spec, errors) != "accept"


def test_an_invariant_about_entries_orders_the_changes_of_one_key(validate: Validate) -> None:
    assert validate(f"{DETOUR}, RaiseLow RaiseHigh", "Relay.tla") == "accept"
    assert validate(f"{DETOUR}, RaiseLow, RaiseHigh", "Relay.tla") == "reject"


def test_a_last_step_may_link_two_independent_events(validate: Validate) -> None:
    """The process that restarts with `One` may have taken `Forward` without a line."""
    unlogged = 'unlogged = { when = "step == \'One\'", do = "Forward" }'
    assert validate("Copy SeeThird@b Raise HoldOne@b, One", setting=unlogged) == "accept"
    assert validate("Copy, SeeThird@b Raise HoldOne@b, One", setting=unlogged) == "reject"


def test_the_first_refusal_by_an_invariant_about_entries_outdates_the_footprints(
    validate: Validate, monkeypatch: pytest.MonkeyPatch
) -> None:
    is_outdated = TlaFootprints.is_outdated
    asked = []
    monkeypatch.setattr(TlaFootprints, "is_outdated", lambda self, _: asked.append(self))
    assert validate("RaiseHigh HoldOne, Read", "Relay.tla") == "reject"
    assert is_outdated(asked[0], {"Ordered"}) and not is_outdated(asked[0], set())


@pytest.mark.parametrize(
    ("position", "footprint", "starts"),
    [(5, {VISIBLE}, True), (4, {VISIBLE}, False), (5, set(), False)],
    ids=["the first visible event", "an earlier event", "an invisible event"],
)
def test_properties_are_checked_only_where_their_orders_are_kept_apart(
    position: int, footprint: set[object], starts: bool
) -> None:
    orders, event = Mock(), Mock(footprint=footprint)
    orders.lookahead.is_checked = lambda seq: seq >= 5
    event.decoded.event.seq = position
    assert AllOrders._starts_checks(orders, event) == starts
