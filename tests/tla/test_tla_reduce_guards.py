"""`--reduce` finds an asymmetry also where it is far from the operator that is guarded."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from tla_text import evaluator_for, module_text

import spectrace
from spectrace.core.base.limits import Limits
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.tla.reduction import ReducedSearch
from spectrace.core.tla.reduction.constants import Constants
from spectrace.core.tla.semantics.terms import Kind

pytestmark = pytest.mark.verdict
BALL = r"""
CONSTANT Kid
VARIABLES team, holder
Init == team = Kid /\ holder \in team /\ %s
Next == holder' \in team /\ UNCHANGED team
Inv == %s
"""


def check(folder: Path, invariant: str, start: str = "TRUE", **options: Any) -> spectrace.Result:
    (folder / "Test.tla").write_text(module_text(BALL % (start, invariant)))
    config = "CONSTANT Kid = {a, b} INIT Init NEXT Next INVARIANT Inv"
    (folder / "Test.cfg").write_text(config)
    defaults = {"reduce": True, "engine": "python", "audit": False}  # an audit could mask a bug
    return spectrace.check(folder / "Test.tla", **defaults | options)


def test_a_choice_in_the_argument_of_a_chosen_function(tmp_path: Path) -> None:
    has_ball = r"(CHOOSE f \in {[k \in team |-> k = holder]} : TRUE)"
    result = check(tmp_path, has_ball + r"[CHOOSE k \in team : TRUE]")
    assert result.verdict == "violated"


def test_levels_differ_after_initial_states_that_spell_a_model_value(tmp_path: Path) -> None:
    result = check(tmp_path, 'TLCGet("level") # 2', start='ToString(holder) = "a"')
    assert result.verdict == "violated"


def test_an_effect_without_variables_is_no_constant(tmp_path: Path) -> None:
    assert check(tmp_path, r"holder \in Kid").reduced
    result = check(tmp_path, r"RandomElement(Kid) \in Kid")
    assert not result.reduced and "RandomElement" in result.obstacles[0]


def test_a_reduction_is_refused_on_several_machines(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ReducedSearch, "_analyse_and_search", lambda _: pytest.fail("it searches"))
    evaluator = evaluator_for(
        module_text("VARIABLE x\nInit == x = 0\nNext == x' = x"), "INIT Init NEXT Next"
    )
    opened = SimpleNamespace(model=evaluator.model, evaluator=evaluator)
    with pytest.raises(spectrace.UsageError, match="--reduce cannot be combined"):
        ReducedSearch(opened, SearchOptions(Limits(), ray="local"), None).run()


@pytest.mark.parametrize(
    "invariant",
    [
        r"[n \in Nat |-> CHOOSE k \in team : TRUE][Cardinality(team)] = holder",
        r"Cardinality(team) \in {n \in Nat : holder = CHOOSE k \in team : TRUE}",
    ],
)
def test_a_choice_within_an_infinite_value(invariant: str, tmp_path: Path) -> None:
    assert check(tmp_path, invariant).verdict == "violated"


def list_constant_terms(invariant: str) -> list[Any]:
    text = module_text(BALL % ("TRUE", invariant), "Sequences")
    evaluator = evaluator_for(text, "CONSTANT Kid = {a, b} INIT Init NEXT Next INVARIANT Inv")
    return list(Constants(evaluator).by_term)


def test_a_term_with_a_variable_is_no_constant_even_if_it_has_a_value() -> None:
    terms = list_constant_terms(r"Kid # {} \/ holder \in team")
    assert terms and not any(term.free for term in terms)


def test_a_lambda_is_no_constant() -> None:
    terms = list_constant_terms(r"SelectSeq(<<holder>>, LAMBDA k: k \in Kid) # <<>>")
    assert terms and Kind.LAMBDA not in [term.kind for term in terms]
