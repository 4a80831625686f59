"""A false property of any kind fails a run and its record, or is listed; a true one does neither."""

from __future__ import annotations

import json
import random
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.cli import run as run_command

pytestmark = pytest.mark.verdict
SEEDS = [*range(6), *(pytest.param(n, marks=pytest.mark.long) for n in range(6, 120))]
SPEC = """protocol relay
sort Node
message Token(n: 0..3)
process Node
    var last: 0..3 = 0
    action Pass
        require last < 3
        send Token(last + 1)
    on Token(n)
        require n > last
        last := n
terminal: true
instance small: Node = 2
"""
CLAIMS = [  # each is false for a limit below 3
    "invariant Claim: (forall p: Node. last[p] <= {})",
    "step Claim: forall p: Node. last'[p] <= {}",
    "liveness Claim: eventually always (forall p: Node. last[p] <= {})",
]


def run_and_validate(claim: str, seed: int, folder: Path, **options: Any) -> list[Any]:
    spec, record = folder / "relay.spec", folder / "run.ndjson"
    spec.write_text(f"{SPEC}{claim}\n")
    run = spectrace.run(spec, seed=seed, duration=5, record=record, strict=True, **options)
    return [run, spectrace.validate(spec, record, strict=True)]


@pytest.mark.parametrize("seed", SEEDS)
def test_break_one_thing(seed: int, tmp_path: Path) -> None:
    rng = random.Random(seed)
    claim = CLAIMS[seed % len(CLAIMS)].format(rng.randrange(3))
    for result in run_and_validate(claim, seed, tmp_path):
        listed = [entry["subject"] for entry in result.data()["not_checked"]]
        expected = ["Claim", "stall"] if result.data().get("stalls") else ["Claim"]
        if result.verdict == "accept":  # no record refutes liveness
            assert claim.startswith("liveness") and "only `check` covers Claim" in str(result)
        else:
            assert result.exit in (12, 13, 14) or (result.exit, listed) == (20, expected), result
    run, _ = run_and_validate(claim, seed, tmp_path, check=False)
    assert run.exit == 0 and "not checked (intended): property Claim" in str(run)


@pytest.mark.parametrize("seed", SEEDS[3:])
def test_add_nothing(seed: int, tmp_path: Path) -> None:
    rng = random.Random(seed)
    claim = rng.choice([CLAIMS[0], *CLAIMS[:2], "reachable Claim: true"]).format(3)
    run, record = run_and_validate(claim, seed, tmp_path, whole_state=rng.random() < 0.5)
    assert (run.exit, run.not_checked) == (0, []), run
    left_to_check = ["Claim"] if claim.startswith("reachable") else []
    assert (record.exit, [x.subject for x in record.not_checked]) == (0, left_to_check), record


def test_an_entry_can_be_declared(tmp_path: Path) -> None:
    run, _ = run_and_validate(CLAIMS[2].format(0), 0, tmp_path, not_checked=["Claim"])
    assert run.exit == 0
    (tmp_path / "relay.spec").write_text(f'{SPEC}    not_checked "Claim"\n{CLAIMS[2].format(0)}\n')
    assert (
        spectrace.validate(tmp_path / "relay.spec", tmp_path / "run.ndjson", strict=True).exit == 0
    )


@pytest.mark.slow
def test_a_real_cluster_without_records_lists_its_properties(tmp_path: Path, capsys: Any) -> None:
    (tmp_path / "relay.spec").write_text(f"{SPEC}{CLAIMS[0].format(0)}\n")
    command = ["run", str(tmp_path / "relay.spec"), "--duration", "0.2s", "--strict", "--json"]
    assert run_command([*command, "--no-record"]) == 20
    data = json.loads(capsys.readouterr().out)
    assert (data["exit"], [entry["subject"] for entry in data["not_checked"]]) == (20, ["Claim"])
