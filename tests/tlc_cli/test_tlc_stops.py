"""`spectrace tlc` says when a run has ended before it was complete."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest
from tla_text import evaluator_for, module_text

import spectrace
from spectrace.core.base.errors import Disagreement
from spectrace.core.base.limits import Limits
from spectrace.core.checking.tla.early_liveness import PartialCheck
from spectrace.core.tla.replay import Inspector
from spectrace.tlc_cli import simulation
from spectrace.tlc_cli.api import TlcResult
from spectrace.tlc_cli.violations import list_violations

pytestmark = pytest.mark.verdict
COUNTER = r"""
VARIABLE n
Init == n = 0
Next == n' = (n + 1) % 9
Drawn == n' = RandomElement({0, 1})
Low == []<>(n < 9)
Digit == n < 9
Zero == n = 0
Exits == Next /\ TLCSet("exit", n = 1)
"""


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("Test.tla").write_text(module_text(COUNTER))


@pytest.fixture(autouse=True)
def patient_liveness(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("spectrace.core.checking.tla.early_liveness.LEAST_SECONDS", 1000.0)


def run(action: str, *flags: str) -> TlcResult:
    Path("Test.cfg").write_text(f"INIT Init NEXT {action}")
    return spectrace.tlc([*flags, "Test"])


def test_a_search_that_the_spec_ends_lists_the_other_states() -> None:
    result = run("Exits")
    assert result.verdict == "unknown"
    assert "states" in [entry.subject for entry in result.not_checked]


def test_walks_that_the_spec_ends() -> None:
    assert "cut short" not in str(run("Next", "-simulate", "num=2", "-depth", "5"))
    assert "cut short" in str(run("Exits", "-simulate", "num=2", "-depth", "5"))


def test_a_temporal_property_that_chance_leaves_undecided() -> None:
    result = run("Drawn PROPERTY Low")
    assert (result.verdict, result.exit) == ("unknown", 20)
    assert "cut short" not in str(result)


def test_walks_that_are_interrupted(monkeypatch: pytest.MonkeyPatch) -> None:
    def interrupt(*_: object) -> None:
        raise KeyboardInterrupt

    monkeypatch.setattr(PartialCheck, "search_walks", interrupt)
    result = run("Next PROPERTY Low", "-simulate", "num=2", "-depth", "5")
    assert "cut short" in str(result) and result.exit != 0


def test_walks_without_a_number_can_only_be_cut_short(monkeypatch: pytest.MonkeyPatch) -> None:
    walk = simulation.walk_model

    def walk_twice(model, options, end):
        return walk(model, replace(options, traces=2), end)

    monkeypatch.setattr(simulation, "walk_model", walk_twice)
    assert "cut short" in str(run("Next", "-simulate", "-depth", "5"))


def test_a_violation_that_the_evaluator_denies_is_not_listed(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    text = module_text(f"{COUNTER}Small == n < 8")
    evaluator = evaluator_for(text, "INIT Init NEXT Next INVARIANT Small")
    monkeypatch.setattr(Inspector, "check", lambda *_: None)
    with pytest.raises(Disagreement, match="nothing is wrong with it"):
        list_violations(evaluator, Limits())


@pytest.mark.parametrize(
    ("config", "flags", "verdict", "code"),
    [
        ("INVARIANT Digit", ["--strict"], "holds", 0),
        ("PROPERTY Zero", [], "unknown", 0),
        ("PROPERTY Zero", ["--strict"], "unknown", 20),
        ("PROPERTY Digit INVARIANT Zero", [], "violated", 12),
        ("INVARIANT Absent", [], "error", 151),
    ],
    ids=["no gap", "gap", "strict gap", "failure", "no search"],
)
def test_a_gap_that_tlc_shares_changes_the_verdict_but_not_the_exit_code(
    config: str, flags: list[str], verdict: str, code: int
) -> None:
    result = run(f"Next {config}", *flags)
    assert (result.verdict, result.exit) == (verdict, code)
