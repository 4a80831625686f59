"""Each comparison of the audit refutes a search that is wrong in just that respect."""

from __future__ import annotations

from pathlib import Path

import pytest
from written import write

import spectrace
from spectrace.core.checking.auditing.search import SearchAudit
from spectrace.core.checking.spec.audit import SpecEngine

pytestmark = pytest.mark.verdict
DIAL = """
var x: 0..4 = 0
action Up
    require x < 3
    x += 1
terminal: true
"""


def misreport(monkeypatch: pytest.MonkeyPatch, **wrong: object) -> None:
    """Gives the audit a result of the search with these wrong fields."""
    initialise = SearchAudit.__init__

    def initialise_wrongly(self, model, engine, result, meter):
        initialise(self, model, engine, result.with_(**wrong), meter)

    monkeypatch.setattr(SearchAudit, "__init__", initialise_wrongly)


@pytest.mark.parametrize(
    ("more", "wrong", "finding"),
    [
        ("", {"distinct_states": 5}, "4 of the 5 stored states are reachable"),
        ("", {"transitions": 2}, "there are 3 transitions, not 2"),
        ("", {"witnesses": {"Four": 4}}, "Four is false in every reachable state"),
        ("instance low: bound x < 2", {"cut": 0, "excluded": 0}, "the search has cut nothing"),
    ],
    ids=["states", "transitions", "witness", "bound"],
)
def test_a_wrong_total(
    more: str, wrong: dict, finding: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    spec = write(tmp_path, f"{DIAL}{more}\n")
    assert spectrace.check(spec, symmetry=False).audit.complete
    misreport(monkeypatch, **wrong)
    with pytest.raises(spectrace.AuditError, match=finding):
        spectrace.check(spec, symmetry=False)


def test_equivalent_states_with_different_representatives(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(SpecEngine, "rename", lambda _, state, __: {"x": 3 - state["x"]})
    with pytest.raises(spectrace.AuditError, match="another canonical form after a renaming"):
        spectrace.check(write(tmp_path, DIAL))


def test_a_state_that_is_stored_in_place_of_a_different_one(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(SpecEngine, "is_equivalent", lambda *_: False)
    with pytest.raises(spectrace.AuditError, match="stored a different state in place of this"):
        spectrace.check(write(tmp_path, DIAL))
