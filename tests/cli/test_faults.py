"""`--faults`: faults that the instance does not declare."""

from __future__ import annotations

import pytest
from called import Command

import spectrace
from spectrace.core.models.loading.instances import with_faults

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
        in cli("prove", "two_phase_commit", "--faults", "stop(RM)", "--jobs", 1).out
    )


@pytest.mark.parametrize(
    ("given", "said", "hint"),
    [
        ("stp(TM)", "there is no such fault", "did you mean `stop`?"),
        ("stop(Tm)", "it names no process", "did you mean `TM`?"),
        ("crash", "it names no process", "two_phase_commit has TM, RM"),
        ("loss(TM) <= 2", "it names no message", "two_phase_commit has Prepared, Commit, Abort"),
        (
            "stop(TM) <= -1",
            "there is no such fault",
            "for example `crash(P) <= 1`, `stop(P)`, `loss <= 2`",
        ),
    ],
)
def test_usage_errors(cli: Command, given: str, said: str, hint: str) -> None:
    outcome = cli("check", "two_phase_commit", "--faults", given)
    assert (outcome.code, outcome.err) == (1, f"error: --faults {given}: {said}\n  hint: {hint}\n")
