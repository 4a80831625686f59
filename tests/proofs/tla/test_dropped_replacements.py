"""A proof for any size lists a replacement of the configuration that it has done without."""


def test_a_finite_stand_in_for_the_natural_numbers(prove):
    module = r"""VARIABLE x
        Few == 0..2
        Init == x = 0
        Next == x' \in Nat
        Safe == x \in Nat"""
    result = prove(module, "CONSTANT Nat <- Few")
    assert result.verdict == "holds"
    [entry] = [entry for entry in result.not_checked if entry.subject == "Nat"]
    assert "the proof is without this replacement" in entry.reason
