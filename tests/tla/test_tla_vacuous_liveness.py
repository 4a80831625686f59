"""Temporal properties that hold for a reason that their author has hardly meant."""

import pytest
from tla_text import module_text

import spectrace

pytestmark = pytest.mark.verdict

CLOCK = r"""VARIABLE x
Tick == x' = x + 1
Wrap == x' = (x + 1) % 3
Endless == x = 0 /\ [][Tick]_x /\ WF_x(Tick)
Assumed == WF_x(Wrap)
Cyclic == x = 0 /\ [][Wrap]_x /\ Assumed
Small == x < 3
Returns == x = 1 ~> x = 0
Wander == x = 0 /\ [][Wrap \/ x' = 3]_x /\ Assumed
Settles == <>[](x = 1) => <>(x = 7)
Never == x = 7 ~> x = 0
"""


@pytest.mark.parametrize(
    ("config", "exit_code", "reason"),
    [
        ("Cyclic PROPERTY Returns", 0, None),
        ("Cyclic PROPERTY Assumed", 0, "the SPECIFICATION assumes it"),
        ("Cyclic PROPERTY Never", 0, "never true"),
        ("Endless CONSTRAINT Small PROPERTY Returns", 20, "fair"),
        ("Endless CONSTRAINT Small PROPERTY Never", 20, "fair"),
    ],
)
def test_only_the_lack_of_a_fair_behaviour_is_a_gap(config, exit_code, reason, tmp_path):
    (tmp_path / "Test.tla").write_text(module_text(CLOCK))
    (tmp_path / "Test.cfg").write_text(f"SPECIFICATION {config}")
    result = spectrace.check(tmp_path / "Test.tla", engine="python")
    reasons = [x.reason for x in result.not_checked if x.subject == config.split()[-1]]
    assert result.exit == exit_code
    assert any(reason in x for x in reasons) if reason else not reasons


def test_a_vacuous_property_is_still_said_to_be_narrowed_by_the_constraint(tmp_path):
    (tmp_path / "Test.tla").write_text(module_text(CLOCK))
    (tmp_path / "Test.cfg").write_text("SPECIFICATION Wander CONSTRAINT Small PROPERTY Settles")
    result = spectrace.check(tmp_path / "Test.tla", engine="python")
    reasons = " ".join(x.reason for x in result.not_checked)
    assert result.exit == 20
    assert "vacuously" in reasons and "never leave the constraints" in reasons


def test_a_false_constant_condition_does_not_hide_a_violation(tmp_path):
    body = "CONSTANT N\nVARIABLE x\nInit == x = 0\nNext == x' = x\nSet == x = 1\nLarge == N > 1"
    (tmp_path / "Test.tla").write_text(module_text(body))
    config = "CONSTANT N = 1 INIT Init NEXT Next INVARIANT Set CONSTRAINT Large"
    (tmp_path / "Test.cfg").write_text(config)
    assert spectrace.check(tmp_path / "Test.tla", engine="python").property == "Set"
