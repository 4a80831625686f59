"""`--faults`: faults that the instance does not declare."""

from __future__ import annotations

import pytest
from called import Command

import spectrace
from spectrace.core.models.loading.given_faults import describe_added, with_faults

PYTHON = ("--engine", "python")


@pytest.mark.slow
def test_given_faults_are_like_declared_ones(cli: Command) -> None:
    declared = cli("check", "two_phase_commit", "-i", "blocking", *PYTHON, "--json").json
    given = cli(
        "check", "two_phase_commit", "-i", "three", "--faults", "stop(TM)", *PYTHON, "--json"
    ).json
    same = ("verdict", "distinct_states", "transitions", "depth", "faults", "trace")
    assert {k: given[k] for k in same} == {k: declared[k] for k in same}
    assert given["faults"] == ["stop(TM) <= 1"] and given["expected"] is None


def test_a_declared_fault_gets_another_budget() -> None:
    model = with_faults(
        spectrace.load("two_phase_commit"), "blocking", "stop(TM) <= 0, crash(RM) <= 2"
    )
    assert spectrace.check(model, "blocking", engine="python", max_depth=3).data()["faults"] == [
        "stop(TM) <= 0",
        "crash(RM) <= 2",
    ]


@pytest.mark.slow
def test_simulate_and_prove_take_faults(cli: Command) -> None:
    assert cli("simulate", "two_phase_commit", "--faults", "stop(TM)", "--seed", 1).code == 11
    assert (
        "under stop(RM) <= 1"
        in cli(
            "prove", "two_phase_commit", "--faults", "stop(RM)", "--instance-only", "--jobs", 1
        ).out
    )


@pytest.mark.parametrize(
    ("given", "said", "hint"),
    [
        ("stp(TM)", "there is no such fault", "did you mean `stop`?"),
        ("stop(Tm)", "it names no process", "did you mean `TM`?"),
        ("loss=much", "`much` is not a number", "for example loss=0.1"),
        ("loss(TM) <= 2", "it names no message", "two_phase_commit has Prepared, Commit, Abort"),
        (
            "stop(TM) <= -1",
            "there is no such fault",
            "for example `crash`, `stop(P)`, `loss <= 2`, `loss=0.1`",
        ),
    ],
)
def test_usage_errors(cli: Command, given: str, said: str, hint: str) -> None:
    outcome = cli("check", "two_phase_commit", "--faults", given)
    assert (outcome.code, outcome.err) == (1, f"error: --faults {given}: {said}\n  hint: {hint}\n")


TALLY = """protocol tally
network bag capacity 2
message Tick
single process Clock
    durable has_sent: bool = false
    action Send
        require not has_sent
        has_sent := true
        send Tick
single process Counter
    var count: 0..2 = 0
    on Tick
        count += 1
terminal: true
step Kept: count' >= count
invariant Once: count <= 1
instance one:
"""


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    ("faults", "violated"),
    [
        ("duplication <= 1", "Once"),
        ("crash", "Kept"),
        ("crash=0.2, partition, delay=0.01, torn, drift", "Kept"),
        ("crash(Counter) <= 1", "Kept"),
        ("crash(Clock)", None),
        ("duplicate(Tick) = 0.9", "Once"),
        ("duplicate <= 0, crash=0", None),
        ("loss <= 1, stop(Clock), partition", None),
    ],
)
def test_one_text_means_the_same_in_a_search_and_a_simulation(faults, violated, tmp_path) -> None:
    spec, record = tmp_path / "tally.spec", tmp_path / "run.ndjson"
    spec.write_text(TALLY)
    assert spectrace.check(spec, faults=faults).property == violated
    assert spectrace.run(spec, faults=faults, duration=5, record=record).property == violated
    validated = spectrace.validate(spec, record)
    assert f"{violated} is violated" in str(validated) if violated else not validated.exit


@pytest.mark.parametrize(
    ("network", "faults", "added"),
    [
        ("bag", "leader", "crash(Clock) <= 1"),
        ("bag", "crash <= 2", "crash(Counter) <= 2, crash(Clock) <= 2"),
        ("bag", "partition", ""),
        ("tcp", "partition", "disconnect <= 1"),
    ],
)
def test_what_a_search_takes_for_the_faults_of_a_simulation(network, faults, added) -> None:
    text = TALLY.replace("bag capacity 2", network).replace(
        "one:", "one: fault crash(Counter) <= 3"
    )
    model = with_faults(spectrace.load(text), None, faults)
    assert describe_added(model, "one") == added
