"""`compare` has the verdict and the exit code of a run that fails unexpectedly."""

from __future__ import annotations

from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.experiments.sweeps import pool
from spectrace.experiments.sweeps.worker import measure_run

pytestmark = pytest.mark.verdict
VOTES = """protocol votes
sort Node
network set
message Vote
process Node
    var voted: bool = false
    var heard: set[Node] = {}
    def decided() = heard == Node
    action Go
        require not voted
        voted := true
        send Vote
    on Vote from n
        heard += {n}
        require 1 // (3 - len(heard)) >= 0
terminal: true
instance wrong: Node = 3
instance known: Node = 3
    expect fault
"""


@pytest.mark.parametrize(
    ("instance", "verdict", "code"), [("wrong", "spec_fault", 75), ("known", "done", 0)]
)
def test_an_evaluation_error_in_a_comparison(
    instance, verdict, code, tmp_path: Path, monkeypatch
) -> None:
    def run(self, tasks):
        yield from ((key, run, measure_run(self.models[run.source], run)) for key, run in tasks)

    monkeypatch.setattr(pool.WorkerPool, "run", run)
    (spec := tmp_path / "votes.spec").write_text(VOTES)
    result = spectrace.compare(spec, instance=instance, seed=1, condition="one_client")
    assert [row["verdict"] for row in result] == ["spec_fault"]
    assert (result.verdict, result.exit) == (verdict, code)


@pytest.mark.parametrize(("has_gap", "code"), [(False, 20), (True, 0)])
def test_a_comparison_needs_figures_but_claims_no_property(
    has_gap: bool, code: int, tmp_path: Path, monkeypatch
) -> None:
    gap = NotChecked(
        Unchecked.PROPERTY, "Few", "never evaluated", "evaluate it", Weight.GAP, Cause.LIMIT
    ).data()
    row = {"verdict": "unknown", "exit": 20, "not_checked": [gap] * has_gap, "sizes": {}}
    monkeypatch.setattr(pool.WorkerPool, "run", lambda _, tasks: ((*x, row) for x in tasks))
    (spec := tmp_path / "votes.spec").write_text(VOTES)
    assert spectrace.compare(spec, seed=1, condition="one_client").exit == code
