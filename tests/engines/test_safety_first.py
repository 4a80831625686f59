"""`--reduce` decides safety as if the spec had no liveness or refinement, and then checks those."""

from pathlib import Path

import pytest
from agreement import instance_of

import spectrace
from spectrace.core.checking import early_liveness
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.scheduler import Scheduler
from spectrace.core.checking.spec.model import SpecModel

# Only liveness and refinement read `bits`, so safety needs few of the states.
DIALS = """protocol dials
single process P
    var bits: set[1..6] = {}
    var done: bool = false
    fair action Add(n: 1..6)
        bits += {n}
    action Finish
        done := true
invariant Safe: done or not done
step Stays: done implies done'
reachable Finished: done
"""
LIVENESS = "liveness Full: forall n: 1..6. eventually n in bits\n"
REFINEMENT = "refines growing\n    seen = bits\n"
GROWING = "protocol growing\nvar seen: set[1..6] = {}\naction Add(n: 1..6)\n    seen += {n}\n"


def write(folder: Path, text: str, abstract: str = GROWING) -> Path:
    (folder / "growing.spec").write_text(abstract)
    (folder / "dials.spec").write_text(text)
    return folder / "dials.spec"


@pytest.mark.parametrize(
    ("claim", "name"),
    [(LIVENESS, "Full"), pytest.param(REFINEMENT, "growing", marks=pytest.mark.slow(drafts=True))],
    ids=["liveness", "refinement"],
)
def test_safety_stands_after_a_limit(claim: str, name: str, tmp_path: Path) -> None:
    heard = []
    spec = write(tmp_path, DIALS + claim)
    result = spectrace.check(spec, reduce=True, max_states=20, progress=heard.append)
    assert (result.verdict, result.stopped_by) == ("unknown", "states")
    assert result.data()["safety"] == {
        "verdict": "holds",
        "properties": ["Safe", "Stays", "Finished"],
        "deadlock_checked": True,
        "distinct_states": 2,
        "exhaustive": True,
    }
    sentence = "safety holds (Safe, Stays; Finished reachable; no deadlock) in all 2 reachable"
    report = " ".join(str(result).split())
    assert sentence in report and f"property {name}: undecided" in report
    (note,) = [progress.note for progress in heard if progress.is_safe]
    assert note.startswith(sentence) and note.endswith(f"Still to check: {name}.")


def test_safety_is_not_claimed_after_its_own_limit(tmp_path: Path) -> None:
    result = spectrace.check(write(tmp_path, DIALS + LIVENESS), reduce=True, max_states=1)
    assert (result.verdict, result.data()["safety"]) == ("unknown", None)
    assert "safety holds" not in str(result)


@pytest.mark.slow(drafts=True)
def test_a_pass_has_the_findings_of_both_searches(tmp_path: Path) -> None:
    spec = write(tmp_path, DIALS + LIVENESS)
    result = spectrace.check(spec, reduce=True, witnesses=["Finished"])
    assert "checked: Safe, Stays, Full; Finished reachable; no deadlock" in str(result)
    assert [step.action for step in result.witness_traces["Finished"]] == ["Finish"]
    assert all(entry.is_excused for entry in result.not_checked)


@pytest.mark.slow(drafts=True)
def test_all_goes_on_from_safety_to_liveness(tmp_path: Path) -> None:
    text = f"{DIALS}invariant Busy: not done\nliveness Ends: eventually done\n{LIVENESS}"
    result = spectrace.check(write(tmp_path, text), reduce=True, every=True)
    assert [each.property for each in (result, *result.others)] == ["Busy", "Ends"]


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
def test_a_refinement_is_refuted_although_safety_meets_a_limit(tmp_path: Path) -> None:
    text = f"{DIALS}step Grows: bits subset bits'\n{REFINEMENT}"
    spec = write(tmp_path, text, GROWING.replace("n: 1..6", "n: 1..5"))
    result = spectrace.check(spec, reduce=True, max_depth=2)
    assert (result.verdict, result.property, result.safety) == ("violated", "growing", None)


@pytest.mark.slow(drafts=True)
def test_a_refinement_that_is_asked_for_keeps_its_precedence(tmp_path: Path) -> None:
    text = f"{DIALS}invariant Busy: not done\n{REFINEMENT}instance asked: asks growing\n"
    spec = write(tmp_path, text, GROWING.replace("n: 1..6", "n: 1..5"))
    assert spectrace.check(spec, reduce=True).property == "growing"


@pytest.mark.slow(drafts=True)
def test_a_pass_has_the_counts_of_the_larger_search(tmp_path: Path) -> None:
    text = f"{DIALS}step Grows: bits subset bits'\nrecoverable Ends: done\n"
    assert spectrace.check(write(tmp_path, text), reduce=True).distinct_states == 128


def test_early_lassos_wait_for_safety(monkeypatch) -> None:
    checks = []
    monkeypatch.setattr(early_liveness.TimeShare, "elapsed", 10.0)
    monkeypatch.setattr(early_liveness.EarlyLiveness, "_check", lambda *_: checks.append(1))
    model = SpecModel(instance_of(DIALS + LIVENESS))
    scheduler = Scheduler(spectrace.Limits(), None)
    early = early_liveness.EarlyLiveness(model, SearchOptions(reduce=True), scheduler, None)
    for is_safe in (False, True):
        early.watch(spectrace.Progress(10**6, 0, 0, 0, 10.0, 0, is_safe=is_safe))
        assert bool(checks) == is_safe
