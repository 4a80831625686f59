"""A time limit or Ctrl-C, at any point, never lets a flawed input pass, and crashes nothing."""

import re
from pathlib import Path

import pytest
from refinement_specs import pair
from stopping import stop_calls
from tiers import chunks

import spectrace

pytestmark = pytest.mark.verdict

ROOT = Path(__file__).parents[2]
DESIGNS = ROOT / "tests" / "corpus" / "check" / "designs"
CONNECTIONS = DESIGNS.with_name("connections")
RELEASED = ROOT / "tests" / "released" / "specs"
TRACES = ROOT / "traces"
METERS = ROOT / "tests" / "corpus" / "logs" / "meters"
FAILURES = {11, 12, 13, 14, 15}
STOPPED = {20, 130}

VALVE = """
sort Gauge
var is_stuck: bool = false
var level: map Gauge -> 0..3 = {g: 0 for g in Gauge}
action Stick
    is_stuck := true
fair action Fill(g: Gauge)
    level[g] := (level[g] + 1) % 4
invariant InRange: forall g: Gauge. level[g] <= 3
{}
instance three: Gauge = 3
"""
SPECS = {
    "stuck.spec": VALVE.replace("{}", "recoverable Turns: not is_stuck"),
    "late.spec": VALVE.replace("{}", "liveness Turns: always eventually not is_stuck"),
    "full.spec": VALVE.replace("{}", "invariant Room: exists g: Gauge. level[g] < 3"),
}


def check(spec, instance=None, **keywords):
    return "check", {"spec": spec, "instance": instance, "threads": 1, **keywords}


def prove(spec, instance=None, **keywords):
    return "prove", {"spec": spec, "instance": instance, "jobs": 1, **keywords}


def validate(spec, log, **keywords):
    return "validate", {"spec": spec, "traces": log, **keywords}


FLAWED = {
    "safety": [check("full.spec"), check(DESIGNS / "lease.spec", "flawed", engine="compiled")],
    "deadlock": [check(DESIGNS / "outbox.spec", "dual_write"), check(RELEASED / "login.spec")],
    "liveness": [check("late.spec", engine="python"), check(DESIGNS / "waiter.spec", "flawed")],
    "recoverable": [check("stuck.spec"), check("stuck.spec", engine="symbolic")],
    "reduced": [check("late.spec", reduce=True), check("full.spec", reduce=True)],
    "retries": [check(CONNECTIONS / "trap_pile.spec", "lazy")],
    "reconnects": [check(CONNECTIONS / "health.spec", "flawed")],
    "tla": [check(RELEASED / "Turns.tla", "TurnsUnfair", engine=x) for x in (None, "compiled")],
    "logs": [
        validate("paxos", TRACES / "paxos" / "rejected" / "promise_lost.ndjson"),
        validate("etcd_raft", TRACES / "etcd_raft" / "rejected" / "leads_twice.ndjson.gz"),
    ],
    "records": [validate("paxos", TRACES / "paxos" / "rejected" / "run_altered_message.ndjson.gz")],
    "restarts": [
        validate(METERS / "token.spec", METERS / "twice.ndjson", binding=METERS / "token.toml")
    ],
    "proofs": [prove("full.spec"), prove("full.spec", method="bmc", depth=10)],
    "any size": [prove("full.spec", unbounded=True, find_lemmas=True)],
    "hangs in proofs": [prove("stuck.spec"), prove(RELEASED / "login.spec")],
}


def judge(calls, stops, seed, folder):
    for name, text in SPECS.items():
        (folder / name).write_text(text)
    outcomes = stop_calls(calls, stops, seed, folder)
    for (command, _), outcome in zip(calls, outcomes, strict=True):
        whole = outcome["whole"]
        assert whole["exit"] in FAILURES or whole["data"]["verdict"] == "unknown", whole["text"]
        for stopped in outcome["stopped"]:
            report = f"{stopped.get('stop')}\n{stopped['text']}"
            assert stopped["exit"] in FAILURES | STOPPED, report
            assert "bug in spectrace" not in stopped["text"], report
            assert not stopped.get("data", {}).get("internal_errors"), report
            if "data" in stopped and stopped["data"]["verdict"] in ("holds", "accept"):
                # A proof of safety stands, if it lists the search for a hang that it has dropped.
                assert command == "prove" and whole["data"]["hang"] and stopped["exit"], report
            if command == "check" and stopped["exit"] in STOPPED and "data" in stopped:
                assert is_named_if_late(whole, stopped), report
    stopped = [x for outcome in outcomes for x in outcome["stopped"]]
    assert any(x["exit"] in STOPPED for x in stopped)


def is_named_if_late(whole, stopped):
    """A property that is evaluated after the states were found is named, as open or as violated."""
    name = whole["data"]["property"]
    is_late = whole["exit"] == 13 or name in ("Turns", "abstract")
    lines = re.findall(
        r"(?m)^ *(?:violated|not checked|unknown|.*not evaluated).*", stopped["text"]
    )
    if not is_late or "before the search started" in stopped["text"]:
        return True
    return name in stopped["listed"] or any(name in line for line in lines)


def test_a_few_stops(tmp_path):
    judge([check("stuck.spec", engine="python")], 6, 0, tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("seed", chunks(5))
@pytest.mark.parametrize("kind", FLAWED)
def test_a_flawed_input_never_passes(kind, seed, tmp_path):
    judge(FLAWED[kind], 40 // len(FLAWED[kind]), seed, tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(5))
def test_a_random_refinement_that_fails_never_passes(chunk, tmp_path):
    calls = []
    for seed in range(12 * chunk, 12 * chunk + 12):
        folder = tmp_path / str(seed)
        folder.mkdir()
        for name, text in zip(["concrete", "abstract"], pair(seed, fair=seed % 2), strict=True):
            (folder / f"{name}.spec").write_text(text)
        if spectrace.check(folder / "concrete.spec", deadlock=False).verdict == "violated":
            calls.append(check(folder / "concrete.spec", deadlock=False))
    judge(calls[:3], 15, chunk, tmp_path)
