"""Bugs that the generator in tests/fuzz/ has found, each as a small spec."""

import pytest

import spectrace

pytestmark = pytest.mark.verdict


def write(folder, text):
    path = folder / "small.spec"
    path.write_text("protocol small\n" + text)
    return path


def test_a_scenario_names_a_process_with_a_negative_number(tmp_path):
    spec = write(
        tmp_path,
        """
type Floor = -1..1
process Floor
    var lit: bool = false
    action Light
        lit := true
scenario cellar
    Floor -1: Light
    expect lit[-1] and not lit[1]
""",
    )
    assert spectrace.check(spec).verdict == "holds"
    assert "Floor -1: Light" in spectrace.fmt(spec).text


def test_a_byzantine_message_reaches_the_second_of_two_handlers(tmp_path):
    spec = write(
        tmp_path,
        """
network bag
message Bid(price: 0..1)
single process Buyer
    action Offer
        require false
        send Bid(0)
single process Seller
    var sold: bool = false
    on Bid(low)
        require low == 0
    on Bid(high)
        require high == 1
        sold := true
invariant Unsold: not sold
instance i: fault byzantine(Buyer) <= 1
""",
    )
    assert "Seller receives Bid(1) from Byzantine Buyer" in str(
        spectrace.check(spec, deadlock=False)
    )


def test_two_lines_of_a_scenario_choose_in_one_action(tmp_path):
    spec = write(
        tmp_path,
        """
var total: 0..3 = 0
action Add
    if total < 2
        choose step_size in 1..2
        total += step_size
terminal: true
impossible scenario twice
    Add, choosing step_size = 1
    Add, choosing step_size = 2
""",
    )
    result = spectrace.check(spec)
    assert (result.verdict, result.property) == ("violated", "twice")


def test_a_spec_without_an_instance_has_its_scenarios_checked(tmp_path):
    spec = write(tmp_path, "action Idle\n    pass\nimpossible scenario never\n    Idle\n")
    assert spectrace.check(spec).property == "never"
