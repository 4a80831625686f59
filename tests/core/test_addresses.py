"""Kinds of process are distinguished, even if their identities are equal or overlap."""

from __future__ import annotations

from pathlib import Path

import pytest
from written import check_both, summarize, write

import spectrace
from spectrace.core.base.errors import SpecErrors

CROSSING = """
{types}
network fifo
message Up
message Down
process Low
    var said: bool = false
    var got: bool = false
    action Say
        require not said
        said := true
        send Up
    on Down
        got := true
process High
    var told: bool = false
    var heard: bool = false
    action Tell
        require not told
        told := true
        send Down
    on Up
        heard := true
terminal: true
instance i: {sizes}fault loss(Up) <= 1
"""


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    ("types", "sizes"),
    [
        ("type Low = 0..1\ntype High = 0..1", ""),
        ("sort Low\ntype High = Low", "Low = 2, "),
        ("enum Low = a, b\ntype High = Low", ""),
    ],
)
def test_equal_identities_share_no_channels(tmp_path: Path, types: str, sizes: str) -> None:
    apart = write(
        tmp_path, CROSSING.format(types="type Low = 0..1\ntype High = 2..3", sizes=""), "apart"
    )
    equal = write(tmp_path, CROSSING.format(types=types, sizes=sizes))
    assert summarize(spectrace.check(equal, symmetry=False)) == summarize(spectrace.check(apart))


def test_a_scenario_names_the_right_kind_of_process(tmp_path: Path) -> None:
    file = write(tmp_path, CROSSING.format(types="type Low = 0..1\ntype High = 0..1", sizes=""))
    assert spectrace.scenario(file, ["Low 0: Say", "High 1 receives Up from Low 0"]).exit == 0
    with pytest.raises(SpecErrors, match="High does not send `Up`"):
        spectrace.scenario(file, ["Low 0: Say", "High 1 receives Up from High 0"])


def test_a_scenario_finds_the_kind_of_process_by_its_step(tmp_path: Path) -> None:
    file = write(tmp_path, CROSSING.format(types="sort Low\ntype High = Low", sizes="Low = 2, "))
    assert spectrace.scenario(file, ["Low1: Tell", "Low2 receives Down from Low1"]).exit == 0
    with pytest.raises(SpecErrors, match="an identity of Low and of High"):
        spectrace.scenario(file, ["Low1 crashes"], faults="crash(Low), crash(High)")


CALLS = """
param n: int = 2
type Front = {front}
type Back = {back}
message Call
single process Caller
    var called: set[0..6] = {{}}
    action Dial(number: 0..6)
        require number in {numbers}
        called += {{number}}
        send Call to number
process Front
    var rang: bool = false
    on Call
        rang := true
process Back
    var woke: bool = false
    on Call
        woke := true
invariant OnlyCalled: (forall f: Front. rang[f] implies f in called) and (forall b: Back. woke[b] implies b in called)
"""
RANGES = [("0..1", "2..3", "{1, 3}"), ("2..n + 1", "1..n", "{1, 2}"), ("5..6", "0..1", "{0, 6}")]


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(("front", "back", "numbers"), RANGES)
def test_a_message_reaches_the_handlers_that_have_its_address(
    tmp_path: Path, front: str, back: str, numbers: str
) -> None:
    text = CALLS.format(front=front, back=back, numbers=numbers)
    text += "reachable Both: (exists f: Front. rang[f]) and (exists b: Back. woke[b])\n"
    file = write(tmp_path, text)
    assert check_both(file).verdict == "holds"
    assert spectrace.prove(file, method="bmc", depth=2).verdict != "violated"


@pytest.mark.parametrize("number", [3, 6])
def test_an_address_without_a_process_is_an_error(tmp_path: Path, number: int) -> None:
    file = write(tmp_path, CALLS.format(front="0..1", back="4..5", numbers=f"{{{number}}}"))
    result = check_both(file)
    assert (result.verdict, result.message) == (
        "spec_fault",
        f"{number} does not fit the identities of Back, nor those of Front",
    )


def test_a_byzantine_process_sends_to_existing_addresses(tmp_path: Path) -> None:
    text = CALLS.format(front="0..0", back="4..4", numbers="{0}").split("invariant")[0]
    file = write(tmp_path, text + "invariant Few: in_flight <= 2\nterminal: true\n")
    assert check_both(file, faults="byzantine(Caller)").verdict == "holds"
