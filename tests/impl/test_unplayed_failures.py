"""A simulation reports the failures that only the checker can show, and no pass without a property."""

import pytest
from written import write

import spectrace

pytestmark = pytest.mark.verdict
WITNESSES = """
param needed: int
sort Witness
network bag
message Seen
process Witness
    action Report
        require false
        send Seen
single process Judge
    var accusers: set[Witness] = {}
    var guilty: bool = false
    on Seen from w
        accusers += {w}
        guilty := len(accusers) >= needed
invariant Innocent: not guilty
terminal: true
instance hasty: Witness = 3, needed = 1, fault byzantine(Witness) <= 1
instance careful: Witness = 3, needed = 2, fault byzantine(Witness) <= 1
"""


@pytest.mark.parametrize(
    ("instance", "exit_code"),
    [("hasty", 12), pytest.param("careful", 0, marks=pytest.mark.slow(drafts=True))],
)
def test_a_simulation_agrees_with_check_on_forgeries(instance, exit_code, tmp_path):
    spec = write(tmp_path, WITNESSES)
    checked = spectrace.check(spec, instance)
    run = spectrace.run(spec, instance, duration=1, record=tmp_path / "run.ndjson")
    assert ("run.ndjson has the timed run, which does not" in str(run)) == bool(exit_code)
    assert (checked.exit, run.exit, run.property) == (exit_code, exit_code, checked.property)
    assert (
        ("the nodes cannot replay it" in str(run)) == bool(run.data()["trace"]) == bool(exit_code)
    )
    assert run.draw()


@pytest.mark.slow(drafts=True)
def test_a_strict_run_must_check_a_property(tmp_path):
    text = """
single process Oven
    var hot: bool = false
    fair action Heat
        hot := true
liveness Bakes: eventually hot
terminal: true
instance plain: network bag
instance declared: not_checked "property Bakes"
"""
    spec = write(tmp_path, text)
    assert [spectrace.run(spec, x, strict=True).exit for x in ("plain", "declared")] == [0, 20]
    proof = spectrace.prove(spec, "plain", unbounded=True, strict=True, jobs=1)
    assert proof.exit == 20 and "not_checked" not in str(proof)
