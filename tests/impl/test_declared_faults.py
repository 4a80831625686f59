"""The faults that an instance declares reach the protocol, within their budgets, or are listed."""

import json

import pytest

import spectrace

SPEC = """protocol coins
network {network}
message Coin
message Note
single process Payer
    durable paid: 0..4 = 0
    action Pay
        require paid < 4
        paid += 1
        send Coin
        send Note
single process Till
    durable got: 0..9 = 0
    on Coin
        got += 1
    on Note
        got := got
invariant Claim: {claim}
terminal: true
instance small: fault {fault}
"""
FLAGS = "loss=0.9,duplicate=0.9"


def write_spec(folder, fault, claim="true", network="fifo"):
    (folder / "coins.spec").write_text(SPEC.format(network=network, claim=claim, fault=fault))
    return folder / "coins.spec"


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=5)
@pytest.mark.parametrize("network", ["bag", "fifo"])
@pytest.mark.parametrize(
    ("fault", "claim"),
    [
        ("loss(Coin) <= 1", "got + in_flight >= paid"),
        ("loss <= 1", "got + in_flight + 1 >= paid"),
        ("loss(Note) <= 3", "got + in_flight >= paid"),
        ("duplication(Coin) <= 2", "got <= paid + 1"),
        ("duplication(Coin) <= 2", "got <= paid + 2"),
    ],
)
def test_a_run_and_its_record_agree_with_check(tmp_path, network, fault, claim):
    spec = write_spec(tmp_path, fault, claim, network)
    is_violated = spectrace.check(spec, engine="python").verdict == "violated"
    run = spectrace.run(spec, faults=FLAGS, duration=10, record=tmp_path / "run.ndjson", explore=0)
    assert run.verdict == ("violated" if is_violated else "nothing_found")
    assert spectrace.validate(spec, run.recorded).verdict == ("reject" if is_violated else "accept")


@pytest.mark.slow
def test_a_budget_is_spread_over_the_run(tmp_path):
    spec, record = write_spec(tmp_path, "loss(Coin) <= 1"), tmp_path / "run.ndjson"
    lost = []
    for seed in range(20):
        spectrace.run(spec, faults=FLAGS, duration=1, seed=seed, record=record, explore=0)
        lines = map(json.loads, record.read_text().splitlines())
        lost += [line["id"] for line in lines if line.get("event") == "lost"]
    assert (len(lost), len(set(lost))) == (20, 4)


@pytest.mark.verdict
@pytest.mark.parametrize("kind", ["loss", "duplication"])
def test_a_record_beyond_the_budget_is_rejected(tmp_path, kind):
    record = tmp_path / "run.ndjson"
    spectrace.run(
        write_spec(tmp_path, f"{kind} <= 2"), faults=FLAGS, duration=1, record=record, explore=0
    )
    result = spectrace.validate(write_spec(tmp_path, f"{kind} <= 1"), record)
    assert f"budget of a `fault {kind}`" in result.data()["diagnosis"]["reasons"][0]


@pytest.mark.parametrize(
    ("fault", "flags", "listed"),
    [
        ("duplication <= 1", "duplicate=1", []),
        ("loss <= 1", "", [("loss", True)]),
        ("loss <= 1", "loss=0.000001", [("loss", False)]),
        ("crash(Till) <= 1", "crash=0.1", []),
        ("stop(Till) <= 1", "crash=0.1", [("stop Till", True)]),
    ],
)
def test_a_fault_that_has_not_happened_is_listed(tmp_path, fault, flags, listed):
    run = spectrace.run(write_spec(tmp_path, fault), faults=flags, duration=3, explore=0)
    assert [(entry.subject, entry.intended) for entry in run.not_checked] == listed
