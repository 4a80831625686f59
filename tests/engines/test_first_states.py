"""A shallow failure of a refinement or of `recoverable` is found in an instance without an end."""

import random
from collections import Counter

import pytest
import refinement_specs
from tiers import split_seeds
from written import write

import spectrace
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.checking import early_liveness
from spectrace.core.checking.scheduler import Share
from spectrace.core.checking.spec.model import _select_early_properties
from spectrace.core.checking.spec.swarm import CountedSwarm
from spectrace.core.engines.native.searching import running
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.spec.instantiate.bind import bind

pytestmark = pytest.mark.verdict
CLOCK = "var clock: int = 0\naction Tick\n    clock += 1\n"
LEASE = """
network bag
message Grant
single process Holder
    var has: bool = false
    on Grant
        has := true
single process Issuer
    var issued: bool = false
    action Issue
        require not issued
        issued := true
        send Grant
recoverable Held: has
terminal: true
"""


@pytest.fixture(autouse=True)
def eager(monkeypatch):
    """Checks are due at once, and have all the time that they need."""
    monkeypatch.setattr(early_liveness, "WITHOUT_LIVENESS", Share(start=0, first=1))
    monkeypatch.setattr(early_liveness, "NEAR_END_SECONDS", 0)
    monkeypatch.setattr(early_liveness, "GRACE_SECONDS", 1000)
    monkeypatch.setattr(early_liveness.TimeShare, "available", 1000.0)
    monkeypatch.setattr(running, "PROGRESS_SECONDS", 0)


def check(spec, **options):
    return spectrace.check(spec, swarm=False, rivals="off", threads=1, **options)


def summarise(result):
    return result.verdict, result.property, len(result.trace or ())


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("seeds", split_seeds(4, 60, in_ci=12), ids=str)
def test_a_clock_hides_no_failure_of_a_refinement(seeds, tmp_path):
    verdicts = Counter()
    for seed in seeds:
        concrete, abstract = refinement_specs.pair(seed)
        (tmp_path / "abstract.spec").write_text(abstract, encoding="utf-8")
        (spec := tmp_path / "concrete.spec").write_text(concrete, encoding="utf-8")
        finite = check(spec, engine="python")
        verdicts[finite.verdict] += 1
        if finite.verdict == "violated":
            spec.write_text(concrete + CLOCK, encoding="utf-8")
            assert summarise(check(spec, time_limit=600)) == summarise(finite)
    assert verdicts["violated"]


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("seeds", split_seeds(4, 60, in_ci=12), ids=str)
def test_a_clock_changes_no_failure_of_recoverable(seeds, tmp_path):
    verdicts = Counter()
    for seed in seeds:
        text = refinement_specs.pair(seed)[1]
        goals = [
            x
            for x in refinement_specs.GUARDS
            if all(f"var {v}:" in text for v in refinement_specs.mentions(x))
        ]
        text += f"recoverable Back: exists p: P. {random.Random(seed).choice(goals)}\n"
        (spec := tmp_path / "abstract.spec").write_text(text, encoding="utf-8")
        finite = check(spec, engine="python")
        verdicts[finite.verdict] += 1
        spec.write_text(text + CLOCK, encoding="utf-8")
        endless = check(spec, max_states=2000)
        if finite.verdict == "violated":
            assert summarise(endless) == summarise(finite)
        else:
            assert endless.verdict == "unknown"
            assert "Back" in [x.subject for x in endless.not_checked if not x.is_excused]
    assert verdicts["violated"] and verdicts["holds"]


def test_the_cone_has_the_senders_of_messages_and_the_faults(tmp_path):
    assert check(write(tmp_path, LEASE + CLOCK), max_states=50).verdict == "unknown"
    lossy = check(write(tmp_path, LEASE + CLOCK), max_states=50, faults="loss <= 1")
    assert summarise(lossy) == ("violated", "Held", 2)


@pytest.mark.slow(drafts=True)
def test_a_way_back_may_lie_beyond_the_first_states(tmp_path):
    far = write(tmp_path, CLOCK + "recoverable Late: clock >= 1000000\n")
    result = check(far, max_states=3000)
    assert result.verdict == "unknown" and "no violation" not in str(result)


@pytest.mark.parametrize(("count", "is_early"), [("", True), ("    states 2\n", False)])
def test_an_expected_count_needs_the_whole_search(count, is_early, tmp_path):
    text = "var on: bool = true\naction Jam\n    on := false\nrecoverable On: on\n"
    text += f"instance one:\n    expect violates On\n{count}"
    instance = bind(spectrace.load(write(tmp_path, text)), "one")
    assert bool(_select_early_properties(instance).temporal) == is_early


@pytest.mark.slow(drafts=True)
def test_an_expected_failure_is_not_hidden_by_an_earlier_one(tmp_path):
    text = LEASE + CLOCK + "invariant Young: clock < 3000\ninstance lossy: fault loss <= 1\n"
    assert check(write(tmp_path, text + "    expect violates Young\n")).property == "Young"


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(
    "claim", ["refines single\n    count = seats\n", "recoverable Low: seats <= 1\n"]
)
def test_weaken_notices_a_change_that_makes_the_instance_endless(claim, tmp_path):
    write(tmp_path, "var count: 0..9 = 0\naction Book\n    count := 1\n", "single")
    booking = """
var seats: 0..2 = 0
var clock: int = 0
action Book
    require seats == 0
    seats := min(seats + 1, 2)
action Wait
    require seats == 2
    clock += 1
terminal: true
"""
    result = spectrace.weaken(write(tmp_path, booking + claim), max_states=200)
    assert result.data()["undecided"] == 2  # only the changes of the guard of Wait


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("is_compiled", [False, True])
def test_a_proof_says_that_a_limit_has_ended_its_search_for_a_hang(
    is_compiled, tmp_path, monkeypatch
):
    def stop(_):
        if not is_compiled:
            raise TimeLimitExceeded
        return Result(Verdict.UNKNOWN, stopped_by="time")

    spec = write(
        tmp_path,
        "var x: 0..2 = 0\naction Flip\n    x := 1 - x % 2\ninvariant Low: x < 2\nrecoverable Back: x == 0\n",
    )
    assert spectrace.prove(spec, strict=True, jobs=1, unbounded=False).exit == 0
    monkeypatch.setattr(CountedSwarm, "run", stop)
    stopped = spectrace.prove(spec, strict=True, jobs=1, unbounded=False)
    assert stopped.exit == 20 and "a limit ended the search" in " ".join(str(stopped).split())
    assert "not_checked" not in str(stopped)  # that would switch the search off
