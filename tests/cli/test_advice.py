"""Advice is printed only with evidence, and following it works."""

import re

import pytest

import spectrace
from spectrace.proofs.lemmas.gaps import name_blocking_range

NEWS = """protocol news
sort Reader
network fifo
message Issue(n: 1..2)
single process Press
    var done: bool = false
    action Print(r: Reader)
        require not done
        done := true
        send Issue(1) to r
        SENDS
process Reader
    var last: 0..2 = 0
    on Issue(n)
        last := n
invariant Ordered: forall r: Reader. last[r] > 0 implies done
terminal: true
instance two: Reader = 2
"""


def read_error(sends: str, spec: str = NEWS) -> str:
    with pytest.raises(spectrace.SpecErrors) as caught:
        spectrace.check(spec.replace("SENDS", sends), engine="python")
    return str(caught.value)


def test_the_set_that_replaces_a_broadcast_has_its_states() -> None:
    (receivers,) = re.findall(r"`(to \w+)`", read_error("send Issue(2)"))
    first = NEWS.replace("send Issue(1) to r", "send Issue(1)")
    advised = NEWS.replace("SENDS", f"send Issue(2) {receivers}").replace("to r", receivers)
    counts = [
        spectrace.check(spec, engine="python").distinct_states
        for spec in (advised, first.replace("SENDS", "send Issue(2)"))
    ]
    assert counts[0] == counts[1] > 2


def test_a_number_is_not_suggested_as_a_receiver() -> None:
    error = read_error("for n in {1, 2}\n            send Issue(n) to r")
    assert "E410" in error and "to n" not in error and "sorted" in error
    unaddressed = NEWS.replace("send Issue(1) to r", "")
    assert "to x`" in read_error("for x in Reader\n            send Issue(2)", unaddressed)


def test_a_violation_is_not_blamed_for_its_count_of_states() -> None:
    spec = NEWS.replace("SENDS", "").replace("implies done", "implies not done")
    text = str(spectrace.check(spec + "    expect holds\n    orbits 99\n", engine="python"))
    assert "expected `holds`" in text and "99" not in text


@pytest.mark.slow
def test_each_arm_of_a_case_is_negated_alone(tmp_path) -> None:
    (tmp_path / "Arms.tla").write_text(
        "---- MODULE Arms ----\nVARIABLE x\nInit == x = 0\nInv == x # 9\n"
        "Next == CASE x = 0 -> x' = 1 [] x = 7 -> x' = 9 [] OTHER -> x' = 0\n====\n"
    )
    (tmp_path / "Arms.cfg").write_text("INIT Init\nNEXT Next\nINVARIANT Inv\n")
    result = spectrace.weaken(tmp_path / "Arms.tla", kinds=["reversal"])
    assert [x.change.edit.text for x in result.unnoticed] == ["`x = 0` negated"]
    assert len(result.trials) == 2


@pytest.mark.slow
def test_a_failed_step_names_the_counter_that_overflows() -> None:
    spec = """protocol count
network bag
message Tick
single process Clock
    var sent_one: bool = false
    action Send
        require not sent_one
        sent_one := true
        send Tick
single process Counter
    var ticks: 0..1 = 0
    on Tick
        ticks += 1
instance one:
"""
    assert "range of `ticks`" in name_blocking_range(
        spectrace.prove(spec, unbounded=False, deadlock=False).proof
    )
    spec = spec.replace("0..1", "int").replace("instance", "invariant One: ticks <= 1\ninstance")
    assert not name_blocking_range(spectrace.prove(spec, unbounded=True, deadlock=False).proof)
