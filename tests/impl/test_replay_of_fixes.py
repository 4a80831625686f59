"""`run --simulate --replay` on an edited spec follows the actions of the trace."""

import pytest

import spectrace

pytestmark = pytest.mark.verdict
SHOP = """protocol shop
sort Buyer
network bag
message Order(n: 1..2)
process Buyer
    var asked: bool = false
    action Buy(n: 1..2)
        require not asked
        asked := true
        send Order(n)
single process Shop
    var sold: 0..4 = 0
    fair on Order(n)
        sold += n
invariant Stocked: sold < 4
terminal: true
instance two: Buyer = 2
"""
CHOICE = "choose spare in 0..1\n        sold += n - spare"
EDITS = {  # the edits, the exit code, and a part of the report
    "guard": ({"sold += n": "require sold < 2\n        sold += n"}, 14, "`sold < 2` is false"),
    "argument": ({"require not asked": "require n == 1"}, 14, "step 1 is not possible"),
    "no message": (
        {"send Order(n)": "if n == 1\n            send Order(n)"},
        14,
        "no longer sends",
    ),
    "no action": ({"Buy(": "Ask(", "asked": "done"}, 14, "has no `Buy`"),
    "effect": ({"sold += n": "sold := n"}, 0, "no violation in this trace"),
    "contents": ({"send Order(n)": "send Order(1)"}, 0, "no violation in this trace"),
    "variable": ({"    var sold": "    var open: bool = true\n    var sold"}, 12, "at step 4"),
    "sender": ({"on Order(n)": "on Order(n) from _"}, 12, "at step 4"),
    "parameter": (
        {"Buy(n: 1..2": "Buy(n: 1..2, gift: bool", "asked := true": "asked := gift"},
        12,
        "at step 4",
    ),
    "choice": ({"sold += n": CHOICE, "< 4": "!= 3", "asked": "done"}, 12, "at step 4"),
    "error": ({"0..4": "0..3"}, 75, "4 does not fit"),
}


@pytest.fixture(scope="module")
def trace(tmp_path_factory):
    path = tmp_path_factory.mktemp("shop") / "trace.json"
    spectrace.export(SHOP, to="itf", output=path)
    return path


@pytest.mark.parametrize("edit", EDITS)
def test_an_edit_gets_its_verdict(trace, edit):
    changes, code, phrase = EDITS[edit]
    text = SHOP
    for old, new in changes.items():
        text = text.replace(old, new)
    run = spectrace.run(text, replay=trace, strict=True)
    assert run.exit == code and phrase in str(run), str(run)


RELAY = """protocol relay
single process Relay
    var on_air: bool = false
    var blink: bool = false
    fair action Blink
        blink := not blink
    fair action Start
        require false
        on_air := true
liveness Airs: eventually on_air
"""


@pytest.mark.slow
def test_a_hang_must_not_remain_with_another_cycle(tmp_path):
    trace = tmp_path / "trace.json"
    spectrace.export(RELAY, to="itf", output=trace)
    assert spectrace.run(RELAY.replace("require false", ""), replay=trace, strict=True).exit == 0
    slower = RELAY.replace("bool = false\n    fair", "0..2 = 0\n    fair")
    slower = slower.replace("not blink", "(blink + 1) % 3")
    (tmp_path / "slower.spec").write_text(slower)
    (tmp_path / "slower.run.toml").write_text('may_block = "the trace has no fault to excuse"')
    assert spectrace.run(tmp_path / "slower.spec", replay=trace).exit == 13


def test_another_instance_may_lack_the_fault(tmp_path):
    text = (
        SHOP.replace("sold < 4", "sold < 3") + "instance noisy: Buyer = 1, fault duplication <= 1\n"
    )
    spectrace.export(text, instance="noisy", to="itf", output=tmp_path / "trace.json")
    run = spectrace.run(text, "two", replay=tmp_path / "trace.json")
    assert run.exit == 14 and "step 2 is not possible: the network duplicates" in str(run)


def test_another_instance_keeps_the_sizes_of_the_file(tmp_path):
    text = (
        SHOP.replace("sold < 4", "sold < 5").replace("0..4", "0..6") + "instance alike: Buyer = 2\n"
    )
    spectrace.export(text, sizes={"Buyer": 3}, to="itf", output=tmp_path / "trace.json")
    assert spectrace.run(text, "alike", replay=tmp_path / "trace.json").exit == 12


def test_a_new_choice_does_not_hide_a_deadlock(tmp_path):
    text = "protocol fork\nsingle process Fork\n    var at: 0..2 = 0\n    action Go\n"
    text += "        require at == 0\n        at := 1\nterminal: at == 0\n"
    spectrace.export(text, to="itf", output=tmp_path / "trace.json")
    edited = text.replace("at := 1", "choose n in 1..2\n        at := n").replace(
        ": at == 0", ": at < 2"
    )
    edited = edited.replace("    action", "    var is_new: bool = true\n    action")
    assert spectrace.run(edited, replay=tmp_path / "trace.json").exit == 11


def test_a_record_is_left_to_validate(tmp_path):
    spectrace.run(SHOP, explore=0, duration=1, record=tmp_path / "run.json")
    with pytest.raises(spectrace.UsageError, match="record of a run"):
        spectrace.run(SHOP, replay=tmp_path / "run.json")
