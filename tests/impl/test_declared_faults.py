"""The faults that an instance declares reach the protocol, within their budgets, or are listed."""

import json

import pytest

import spectrace
from spectrace_impl.runtime.simulation.faults import make_fault_rates, select_declared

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
    assert [(entry.subject, entry.is_excused) for entry in run.not_checked] == listed


@pytest.mark.parametrize(
    ("given", "declared", "injected"),
    [
        ("crash", [], ["crash"]),
        ("loss=0.1", [], ["loss"]),
        ("crash(Till)", ["crash(Till)"], ["crash"]),
        ("loss <= 2", ["loss <= 2"], ["loss"]),
        ("loss <= 0", ["loss <= 0"], []),
        ("stop", ["stop"], []),
        ({"loss": 0.1}, [], ["loss"]),
    ],
    ids=str,
)
def test_what_a_rate_cannot_say_is_added_to_the_instance(given, declared, injected):
    rates = make_fault_rates(given)
    assert select_declared(given) == declared
    assert [name for name in ("crash", "loss") if getattr(rates, name)] == injected


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("faults", "crashed"),
    [
        ({"crash": 0.1}, ["Payer", "Till"]),
        ("crash(Till) <= 99", ["Till"]),
        ("crash(Till) <= 99, loss <= 1", ["Till"]),
        ("crash(Till) <= 99, crash=0.1", ["Payer", "Till"]),
    ],
    ids=str,
)
def test_crashes_that_name_a_process_spare_the_others(tmp_path, faults, crashed):
    spec, record = write_spec(tmp_path, "loss <= 1"), tmp_path / "run.ndjson"
    spectrace.run(spec, faults=faults, explore=0, duration=60, record=record)
    lines = map(json.loads, record.read_text().splitlines())
    assert {line["node"] for line in lines if line["event"] == "crash"} == set(crashed)


def test_another_added_fault_spares_no_process_from_a_crash(tmp_path):
    run = spectrace.run(
        write_spec(tmp_path, "loss <= 1"), faults="loss <= 2", explore=0, duration=1
    )
    assert not [entry for entry in run.not_checked if entry.subject.startswith("crash")]
