"""Forms that have their own translation, and similar texts that mean something else."""

from __future__ import annotations

import pytest

from spectrace.core.base.errors import UnsupportedError

LOG = r"""
    VARIABLES log, total
    Init == log = <<>> /\ total = 0
    Next == \E n \in 1..3 : log' = Append(log, n) /\ total' = total + n
    RECURSIVE F(_)
    """


@pytest.mark.slow
@pytest.mark.parametrize("total", ["F(log)", "SumFunction(log)"])
def test_the_sum_of_a_sequence_is_proved(prove, total):
    module = LOG + "INSTANCE Functions F(s) == IF s = <<>> THEN 0 ELSE Head(s) + F(Tail(s))"
    assert prove(f"{module} Safe == total = {total}").verdict == "holds"


@pytest.mark.parametrize(
    ("base", "step"),
    [
        ("0", "Head(s) - F(Tail(s))"),
        ("0", "Len(s) + F(Tail(s))"),
        ("Len(s)", "Head(s) + F(Tail(s))"),
        ("0", "F(Tail(s)) + F(Tail(s))"),
        ("0", "Head(s) + F(Tail(Tail(s)))"),
        ("0", "IF Head(s) > 1 THEN Head(s) ELSE F(Tail(s))"),
    ],
)
def test_other_recursion_is_refused(prove, base, step):
    with pytest.raises(UnsupportedError, match="`F` is recursive"):
        prove(f"{LOG} F(s) == IF s = <<>> THEN {base} ELSE {step} Safe == F(log) = F(log)")


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize(
    ("claim", "holds"),
    [(r"\A i \in DOMAIN x : x[i] # 1", True), ("Len(x) < 3", False), ("x # <<>>", False)],
)
def test_a_chosen_sequence_may_have_any_length(prove, claim, holds):
    module = r"VARIABLE x Few(S) == [1..2 -> S] Init == x \in Seq({0, 2}) Next == x' = x"
    result = prove(f"{module} Safe == {claim}", "CONSTANT Seq <- Few")
    assert result.verdict == ("holds" if holds else "violated")


@pytest.mark.slow
def test_the_maximum_of_an_empty_set_does_not_disable_an_action(prove):
    module = r"VARIABLE x Max(S) == CHOOSE m \in S : \A n \in S : m >= n"
    module += " Init == x = 1 Next == x' = Max(1..x) - 1 Safe == x >= 0"
    assert prove(module, audit=False).verdict == "spec_fault"


def test_the_middle_state_of_a_composition_is_not_confused_with_the_first(prove):
    module = r"VARIABLE x Init == x = 0 A == x' = x + 1 C == CHOOSE k \in {x} : TRUE"
    step = r"C = 0 /\ (A \cdot (x' = C))"
    result = prove(
        f"{module} Next == {step} Safe == [][x' = 1]_x", "CHECK_DEADLOCK FALSE", "PROPERTY Safe"
    )
    assert result.verdict == "holds"
    result = prove(f"{module} Next == {step} Safe == x = 0", method="bmc", unbounded=False)
    assert result.verdict == "violated"
    nested = rf"{module} Next == x < 6 /\ (A \cdot (A \cdot A))"
    with pytest.raises(UnsupportedError, match="left operand"):
        prove(f"{nested} Safe == x # 4")
    assert prove(f"{nested} Safe == x # 3").exit == 12


@pytest.mark.slow
def test_a_domain_with_a_gap_needs_no_lemma(prove):
    module = r"""CONSTANT N ASSUME N > 0 VARIABLE pc
        Init == pc = [p \in 1..N \cup {N + 5} |-> "a"]
        Next == \E p \in 1..N : pc[N + 5] = pc[p] /\ pc' = [pc EXCEPT ![p] = "b"]
        Safe == pc[N + 5] # "b"
        """
    assert prove(module, "CONSTANT N = 2 CHECK_DEADLOCK FALSE").verdict == "holds"


@pytest.mark.slow
def test_an_infinite_set_may_have_no_initial_value(prove):
    module = r"VARIABLE x Init == x \in Nat /\ x < 0 Next == x' = x Safe == x = 5"
    assert prove(module).verdict == "unknown"
