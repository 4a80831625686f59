"""`weaken --all-instances` says of a change what `spectrace test` says of the changed spec."""

import json
import random
from dataclasses import replace

import pytest
from tiers import long

import spectrace
from spectrace.cli import run
from spectrace.core.base.errors import UsageError
from spectrace.core.base.source import Source
from spectrace.core.checking.spec.loader import make_test
from spectrace.core.checking.testing import run_case
from spectrace.core.engines.results import Limits
from spectrace.core.spec.language.load import load_model
from spectrace.experiments.mutants.changes import generate_mutants, survives_crash

AUCTION = """protocol auction
param bids: int
var best: 0..3 = 0
var seen: set[1..3] = {}
action Bid(b: 1..3)
    require len(seen) < bids
    seen += {b}
    best := max(best, b)
action Close
    require best > 0 and max(seen) >= 1
invariant Highest: len(seen) < 2 or best == max(seen)
terminal: true
instance one: bids = 1
"""
TWO_BIDS = "instance two: bids = 2\n"


def load(text):
    return load_model(Source("spec", text))


def outcomes(text, **options):
    result = spectrace.weaken(load(text), all_instances=True, **options)
    return {trial.change.edit.text: trial for trial in result.trials}


def test_comparisons_are_reversed_and_extremes_swapped():
    model = load(AUCTION)
    edits = [mutant.edit for mutant in generate_mutants(model, model.instances["one"])]
    assert [edit.text for edit in edits if edit.kind in ("reversal", "extremum")] == [
        "`len(seen) > bids` instead of `len(seen) < bids`",
        "`best < 0` instead of `best > 0`",
        "`max(seen) <= 1` instead of `max(seen) >= 1`",
        "`min` instead of `max(best, b)`",
        "`min` instead of `max(seen)`",
    ]


def test_a_larger_instance_notices_what_the_first_misses():
    trials = outcomes(AUCTION + TWO_BIDS, kinds=["extremum"])
    lowest_bid = trials["`min` instead of `max(best, b)`"]
    assert (lowest_bid.verdict, lowest_bid.by, lowest_bid.instance) == (
        "noticed",
        ["Highest"],
        "two",
    )
    assert trials["`min` instead of `max(seen)`"].verdict == "same"


@pytest.mark.slow
def test_a_declared_count_notices_unless_counts_are_ignored():
    text = AUCTION + "    expect holds\n    states 4\n"
    change = "`len(seen) > bids` instead of `len(seen) < bids`"
    assert outcomes(text, kinds=["reversal"])[change].by == ["states"]
    ignored = outcomes(text, kinds=["reversal"], counts=False)[change]
    assert (ignored.verdict, ignored.more, ignored.less) == ("unnoticed", False, True)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize(
    "ending",
    ["    expect holds\n    states 5\n", "    expect deadlock\n", "invariant Low: best < 2\n"],
)
def test_the_unchanged_spec_must_be_as_expected(ending):
    with pytest.raises(UsageError, match="auction · one is not as expected"):
        outcomes(AUCTION + ending)


@pytest.mark.slow
def test_the_command_names_the_instances_that_it_skips(tmp_path, capsys):
    file = tmp_path / "auction.spec"
    file.write_text(AUCTION + TWO_BIDS + "instance three: bids = 3\n    slow\n")
    assert run(["weaken", str(file), "--all-instances", "--max-states", "5", "--json"]) == 0
    data = json.loads(capsys.readouterr().out)
    assert (data["instances"], data["skipped"]) == (["one"], ["three", "two"])
    assert run(["weaken", str(file), "--all-instances", "-i", "one"]) == 1


@pytest.mark.slow
def test_a_scenario_may_need_more_states_than_its_instance_declares():
    text = """protocol dials
sort Dial
var position: map Dial -> 0..9 = {_d: 0 for _d in Dial}
action Turn(d: Dial)
    position[d] := (position[d] + 1) % 10
action Reset(d: Dial)
    require position[d] > 0
    position[d] := 0
instance four: Dial = 4
    expect holds
    orbits 715
scenario resets
    ...
    Reset(Dial1)
"""
    (never_resets,) = outcomes(text, kinds=["reversal"]).values()
    assert (never_resets.verdict, never_resets.by) == ("noticed", ["resets"])


def fails_test(model, mutant):
    """Does `spectrace test` fail on the changed spec? None if a limit leaves that open."""
    statuses = set()
    for declaration in mutant.model.instances.values():
        site = mutant.site
        original = model.instances[declaration.name]
        if site.kind == "variable" and not survives_crash(model.vars[site.key], original):
            continue
        case = run_case(make_test(mutant.model, declaration), limits=Limits(max_states=200_000))
        if case.status == "FAIL":
            return True
        statuses.add(case.status)
    return None if "unknown" in statuses else False


# Between them: crashes, all networks, `discard`, `steps`, bounds, liveness and refinements.
@pytest.mark.parametrize(
    "name",
    [
        pytest.param("lock_server", marks=pytest.mark.slow),
        *map(long, ("alternating_bit", "peterson", "article_paxos")),
    ],
)
def test_each_change_is_judged_as_test_judges_it(name):
    model = spectrace.load(name)
    trials = spectrace.weaken(name, all_instances=True).trials
    decided = [t for t in trials if t.verdict != "undecided" and t.by != ["assumption"]]
    rng = random.Random(name)
    noticed = [trial for trial in decided if trial.verdict == "noticed"]
    survivors = [trial for trial in decided if trial.verdict != "noticed"]
    for trial in rng.sample(noticed, 3) + rng.sample(survivors, min(1, len(survivors))):
        fails = fails_test(model, trial.change)
        assert fails in (trial.verdict == "noticed", None), trial.change.edit


@pytest.mark.slow
@pytest.mark.parametrize("name", ["replicated_log", "dining_philosophers", "mutual_exclusion"])
def test_a_schema_finds_the_effects_that_single_changes_have(name):
    model = spectrace.load(name)
    first, *others = model.instances.values()
    skipped = {other.name: replace(other, slow=True) for other in others}
    alone = replace(model, instances={first.name: first, **skipped})
    merged = spectrace.weaken(alone, all_instances=True, counts=False).trials
    single = spectrace.weaken(alone).trials
    assert [(t.verdict, t.more, t.less) for t in merged] == [
        (t.verdict, t.more, t.less) for t in single
    ]
