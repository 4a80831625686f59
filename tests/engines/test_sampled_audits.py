"""An audit that cannot repeat the whole search still refutes a wrong state in its sample."""

from __future__ import annotations

from pathlib import Path

import pytest
from written import write

import spectrace
from spectrace.core.checking.auditing.search import ReferenceSearch, SearchAudit
from spectrace.core.checking.spec import audit

pytestmark = pytest.mark.verdict
DIAL = """
var x: 1..4 = 1
action Up
    require x < 3
    x += 1
invariant Divides: 12 // x > 3
terminal: true
"""
LAMPS = """
sort Lamp
process Lamp
    var lit: bool = false
    action Flip
        lit := not lit
instance two: Lamp = 2
"""


@pytest.fixture
def spec(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr(SearchAudit, "_search_breadth_first", lambda _: None)
    monkeypatch.setattr("spectrace.core.checking.auditing.budget.OVERRUN_SECONDS", 1000.0)
    return write(tmp_path, DIAL)


def test_a_stored_state_with_a_failure(spec: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(audit.SpecEngine, "expand", lambda *_: None)
    with pytest.raises(spectrace.AuditError, match="now reports a failure in this state"):
        spectrace.check(spec, audit=0.01)


def test_a_stored_state_outside_the_bound(spec: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ReferenceSearch, "check_step", lambda *_: False)
    with pytest.raises(spectrace.AuditError, match="this stored state is outside the bound"):
        spectrace.check(spec, audit=0.01)


def test_a_fault_in_a_property_that_was_compiled_as_total(
    spec: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    evaluate = audit.evaluate_property
    monkeypatch.setattr(audit, "evaluate_property", lambda *given: evaluate(*given[:2], {"x": 0}))
    with pytest.raises(spectrace.AuditError, match="Divides has an evaluation error"):
        spectrace.check(spec, audit=0.01)


def test_a_stored_state_that_is_not_canonical(spec: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    check_canonical = SearchAudit._check_canonical

    def check_with_other_forms(self: SearchAudit, until: float) -> None:
        with monkeypatch.context() as patch:
            patch.setattr(self, "_expand_stored", lambda _: None)
            patch.setattr(self.store, "canonical", lambda rows: rows ^ 1)
            check_canonical(self, until)

    monkeypatch.setattr(SearchAudit, "_check_canonical", check_with_other_forms)
    with pytest.raises(spectrace.AuditError, match="is not in its canonical form"):
        spectrace.check(write(spec.parent, LAMPS), audit=0.01)
