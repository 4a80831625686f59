"""A proof of a TLA+ module lists what it does not cover, and says "proved" only of a theorem."""

from unittest.mock import Mock

import pytest
from tla_text import evaluator_for, module_text

from spectrace.proofs.account import NOT_AUDITED
from spectrace.proofs.tla.account import list_audit_gaps

pytestmark = pytest.mark.verdict
SWITCH = r"""
VARIABLE x
Init == x = 0
Next == x' = 1 - x
Safe == x \in 0..1
Moves == <>(x = 0)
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


def test_an_action_that_the_audit_has_not_reached_is_listed():
    text = module_text(f"{SWITCH}Reset == x' = 0\nEither == Next \\/ Reset")
    evaluator = evaluator_for(text, "INIT Init NEXT Either")
    opened = Mock(model=evaluator.model, evaluator=evaluator)

    def list_gaps(states, actions):
        audit = Mock(states=states, actions=actions, sizes=[1, 2])
        return [(x.title, x.reason) for x in list_audit_gaps(opened, Mock(), audit, None)]

    assert list_gaps(2, ["Next"]) == [("action Reset", NOT_AUDITED)]
    assert list_gaps(0, []) == []
