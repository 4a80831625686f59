"""A proof of a TLA+ module lists what it does not cover, and says "proved" only of a theorem."""

SWITCH = r"""
VARIABLE x
Init == x = 0
Next == x' = 1 - x
Safe == x \in 0..1
Moves == <>(x = 1)
"""


def test_a_temporal_property_is_listed(prove):
    result = prove(SWITCH, "PROPERTY Moves")
    assert result.verdict == "holds"
    assert "property Moves" in [entry.title for entry in result.not_checked]


def test_a_translation_that_was_not_audited_is_listed(prove):
    reasons = [entry.reason for entry in prove(SWITCH, audit=1e-9).not_checked]
    assert "the translation was not compared with the TLA+ evaluator" in reasons


def test_a_failed_proof_does_not_call_its_claim_proved(prove):
    module = SWITCH.replace("1 - x", "IF x = 1 THEN 2 ELSE x")
    result = prove(module)
    assert result.verdict == "not_inductive"
    assert "to prove: Safe" in str(result) and "proved: Safe" not in str(result)
