"""What a VIEW or a false SYMMETRY hides is searched for, and what stays open is listed."""

from unittest.mock import Mock

import pytest
from tla_text import module_text

import spectrace
from spectrace.core.base.errors import Disagreement
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.tla import merged_states
from spectrace.core.checking.tla.model import TlaModel
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.tla.replay import Inspector, ReplayError

pytestmark = pytest.mark.verdict

METER = r"""VARIABLES n, lit
Init == n = 0 /\ lit = FALSE
Next == n' = (n + 1) % 5 /\ lit' = ~lit
Draw == Next /\ RandomElement({0}) = 0
Lit == lit
Low == n < 4
Early == TLCGet("level") < 4
"""
PAIR = r"""CONSTANT Side
VARIABLES load, n
Init == load = [s \in Side |-> 0] /\ n = 0
First == CHOOSE s \in Side : TRUE
Next == \E s \in Side : /\ \A t \in Side \ {s} : load[t] = 0
                        /\ load' = [load EXCEPT ![s] = (@ + 1) % 3]
                        /\ n' = (n + 1) % 7
Either == load[First] = 1 \/ load[First] # 1
Lopsided == Next /\ (load'[First] = 2 => n < 9) /\ \A s \in Side \ {First} : load'[s] < 2
Young == n < 6
Loads == load
Swaps == Permutations(Side)
"""
SIDES = "CONSTANT Side = {a, b} INIT Init NEXT Lopsided SYMMETRY Swaps CHECK_DEADLOCK FALSE"


@pytest.fixture
def check(tmp_path):
    def call(body, config, engine="python", **options):
        (tmp_path / "Test.tla").write_text(module_text(body))
        (tmp_path / "Test.cfg").write_text(config)
        return spectrace.check(tmp_path / "Test.tla", engine=engine, **options)

    return call


def test_the_report_names_what_has_hidden_the_failure(check):
    result = check(METER, "INIT Init NEXT Next VIEW Lit INVARIANT Low")
    assert (result.exit, result.advice) == (
        12,
        "the VIEW hides this failure from the search, as in TLC",
    )


@pytest.mark.parametrize("config", ["NEXT Draw INVARIANT Low", "NEXT Next INVARIANT Early"])
def test_no_walk_looks_behind_a_view_if_it_could_not_be_repeated(config, check):
    assert check(METER, f"INIT Init VIEW Lit {config}").trace is None


def test_a_hidden_failure_that_cannot_be_replayed_is_no_verdict(check, monkeypatch):
    monkeypatch.setattr(Inspector, "find_failure", Mock(side_effect=ReplayError("no such step")))
    with pytest.raises(Disagreement, match="behind the VIEW cannot be replayed"):
        check(METER, "INIT Init NEXT Next VIEW Lit INVARIANT Low")


def find_entry(result):
    (entry,) = (x for x in result.not_checked if x.subject == "SYMMETRY")
    return entry


def test_a_false_symmetry_is_a_gap_until_a_search_without_it_has_ended(check, monkeypatch):
    ended = check(PAIR, SIDES, "compiled")
    assert ended.exit == 0 and not find_entry(ended).is_gap
    monkeypatch.setattr(merged_states, "GROWTH", 0)
    monkeypatch.setattr(merged_states, "MIN_STATES", 2)
    stopped = check(PAIR, SIDES, "compiled")
    assert stopped.exit == 20 and find_entry(stopped).is_gap


def test_a_true_symmetry_is_not_searched_twice(check, monkeypatch):
    monkeypatch.setattr(merged_states, "search_without_symmetry", Mock())
    result = check(PAIR, SIDES.replace("Lopsided", "Next") + " PROPERTY Young", "compiled")
    assert result.gaps and not merged_states.search_without_symmetry.called


def test_the_search_without_a_symmetry_closes_no_other_gap(check):
    result = check(PAIR, SIDES + " PROPERTY Young", "compiled")
    assert result.exit == 20 and [x.subject for x in result.gaps] == ["Young"]


def test_the_search_without_a_symmetry_keeps_the_gaps_of_the_first(monkeypatch):
    second = Mock(holds=True, failure=None, result=Result(Verdict.HOLDS))
    monkeypatch.setattr(merged_states, "ModelSearch", lambda *_: Mock(run=lambda: second))
    causes = (Cause.SYMMETRY, Cause.ASSUMED)
    gaps = [NotChecked(Unchecked.STATES, "SYMMETRY", "", "", Weight.GAP, x) for x in causes]
    first = Mock(result=Result(Verdict.HOLDS, omissions=gaps))
    merged_states.search_without_symmetry(Mock(), 2, first, SearchOptions(), None)
    assert [x.is_gap for x in first.result.omissions] == [False, True]


def test_the_search_without_a_symmetry_looks_behind_the_view(check, monkeypatch):
    """The first audit looks too, and is made to find nothing."""
    search = merged_states.search_without_symmetry
    look = TlaModel._look_behind_merging

    def forget(model, conclusion, *rest):
        conclusion.result.hidden = None
        look(model, conclusion, *rest)

    monkeypatch.setattr(TlaModel, "_look_behind_merging", forget)
    monkeypatch.setattr(merged_states, "search_without_symmetry", Mock(wraps=search))
    result = check(PAIR, SIDES + " VIEW Loads INVARIANT Young", "compiled")
    assert result.property == "Young" and merged_states.search_without_symmetry.called


def test_a_symmetry_that_a_reduction_cannot_prove_is_a_remark(check):
    config = SIDES.replace("Lopsided", "Next") + " INVARIANT Either"
    result = check(PAIR, config, "compiled", reduce=True)
    assert result.exit == 0 and "not proved" in find_entry(result).reason


@pytest.mark.parametrize(
    ("config", "is_listed"),
    [(SIDES, True), (SIDES.replace("SYMMETRY Swaps", ""), False)],
    ids=["with", "without"],
)
def test_a_symmetry_that_no_audit_has_tested_is_listed(config, is_listed, check):
    result = check(PAIR, config, audit=False)
    assert ("SYMMETRY" in [x.subject for x in result.not_checked]) == is_listed


@pytest.mark.parametrize(
    ("algorithm", "value", "exit_code"),
    [
        ("variable on = FALSE; { a: skip }", "TRUE", 12),  # a failure of the translation stands
        ("variable on = FALSE; { a: on := TRUE }", "FALSE", 12),
        ("variable on = FALSE; { a: skip }", "FALSE", 0),
        ("variable lit = FALSE; { a: skip }", "FALSE", 20),  # it does not fit the invariant
    ],
    ids=["translation fails", "algorithm fails", "both hold", "algorithm does not load"],
)
def test_a_stale_translation_passes_only_with_its_algorithm(algorithm, value, exit_code, tmp_path):
    module = tmp_path / "Flip.tla"
    module.with_suffix(".cfg").write_text("INIT Init NEXT Next INVARIANT Off")
    module.write_text(
        f"---- MODULE Flip ----\n(* --algorithm Flip {{ {algorithm} }} *)\n"
        '\\* BEGIN TRANSLATION (chksum(pcal) = "1" /\\ chksum(tla) = "1")\n'
        f"VARIABLE on\nInit == on = FALSE\nNext == on' = {value}\n"
        "\\* END TRANSLATION\nOff == ~on\n====\n"
    )
    assert spectrace.check(module, engine="python").exit == exit_code


def test_an_algorithm_without_a_translation_is_only_a_remark(tmp_path):
    module = tmp_path / "Flip.tla"
    module.with_suffix(".cfg").write_text("INIT Init NEXT Next")
    algorithm = "(* --algorithm Flip { variable on = FALSE; { a: skip } } *)"
    own = "VARIABLE on\nInit == on = FALSE\nNext == on' = on"
    module.write_text(f"---- MODULE Flip ----\n{algorithm}\n{own}\n====\n")
    result = spectrace.check(module, engine="python", pluscal="translation")
    assert [x.is_gap for x in result.not_checked if x.subject == "PlusCal"] == [False]
