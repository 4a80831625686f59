"""A search of a TLA+ model lists what it leaves out, and merges only states that are equivalent."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from tla_text import evaluator_for, module_text

import spectrace
from spectrace.core.tla.replay import Inspector, ReplayError

pytestmark = pytest.mark.verdict
MODULE = r"""---- MODULE Lamps ----
EXTENDS Integers, FiniteSetsExt, TLC
CONSTANT Lamp, a, b
VARIABLE lit
Init == lit = {}
Next == \E lamp \in Lamp : lit' = lit \cup {lamp}
%s
====
"""


@pytest.fixture
def check(tmp_path: Path) -> Any:
    def call(definitions: str, settings: str, **options: Any) -> spectrace.Result:
        (tmp_path / "Lamps.tla").write_text(MODULE % definitions)
        head = "CONSTANTS Lamp = {a, b} a = a b = b INIT Init NEXT Next"
        (tmp_path / "Lamps.cfg").write_text(f"{head} {settings}")
        return spectrace.check(tmp_path / "Lamps.tla", engine="python", **options)

    return call


def list_reasons(result: spectrace.Result) -> list[str]:
    return [entry.reason for entry in result.not_checked]


def test_steps_that_an_action_constraint_excludes_are_listed(check: Any) -> None:
    result = check("Slow == Cardinality(lit') < 2", "ACTION_CONSTRAINT Slow")
    assert (result.verdict, result.exhaustive) == ("holds", False)
    assert "beyond the constraint" in list_reasons(result)


def test_a_constraint_without_any_state_is_listed(check: Any) -> None:
    result = check("Lit == lit # {}", "CONSTRAINT Lit")
    assert any("no initial state within the constraints" in x for x in list_reasons(result))


@pytest.mark.parametrize("swaps", ["1", "{1}", "{1 :> 3 @@ 3 :> 1}", "{a :> b @@ b :> b}"])
def test_a_symmetry_must_consist_of_permutations_of_model_values(check: Any, swaps: str) -> None:
    result = check(f"Swaps == {swaps}", "SYMMETRY Swaps")
    assert result.verdict == "spec_fault"
    assert "SYMMETRY needs a set of permutations of model values" in result.message


def test_a_replay_must_begin_in_an_initial_state() -> None:
    module = module_text("VARIABLE x\nInit == x = 0\nNext == x' = x + 1")
    evaluator = evaluator_for(module, "INIT Init NEXT Next")
    inspector = Inspector(evaluator.model, evaluator)
    states = inspector.replay([*evaluator.initial_states()]).states
    [step] = inspector.iterate_steps(states[0], 1)
    with pytest.raises(ReplayError, match="its first state is not initial"):
        inspector.replay([step.state])


def test_a_reduction_keeps_what_a_fold_can_tell_apart(check: Any) -> None:
    """`+` is commutative, but the rest of this operator is not."""
    weigh = (
        "FoldSet(LAMBDA lamp, sum : sum + (IF sum = 0 /\\ lamp \\in lit THEN 1 ELSE 2), 0, Lamp)"
    )
    result = check(f"Weighed == {weigh} > 0", "INVARIANT Weighed", reduce=True)
    assert result.verdict == "holds" and result.data()["symmetric_sorts"] == []


def test_an_overridden_entry_of_the_configuration_is_listed(check: Any) -> None:
    result = check("", "CONSTANT Lamp = {a}")
    assert "configuration Lamp" in [entry.title for entry in result.not_checked]
