"""A simulated cluster has to recover once its faults end, and an idle one says why it is."""

import json
from pathlib import Path

import pytest

import spectrace

SPECS = Path(__file__).parents[2] / "specs"
FAULTS = "crash=1,leader=1,partition=1,loss,duplicate,drift"
ECHO = """protocol echo
sort Caller
param repeats: bool = false
param most: int = 1000000
network set
message Ping
message Pong
single process Wall
    on Ping from c
        send Pong to c
process Caller
    durable waits: bool = false
    durable calls: 0..most = 0
    action Shout
        require not waits and calls < most
        waits := true
        calls += 1
        send Ping
    action Again
        require repeats and waits
        send Ping
    on Pong
        waits := false
instance small: Caller = 3
"""
SHOUT = 'timeout = "200ms"\nrequests.shout = { action = "Shout", reply = { step = "on Pong" } }\n'
OFFICE = """protocol office
type Clerk = 0..1
network fifo
message Keys
process Clerk
    durable open: bool = self == 0
    durable stamps: 0..3 = 3
    action Serve
        require open
    action Sell
        require stamps > 0
        stamps -= 1
    action Retire
        require open and self == 0
        open := false
        send Keys to 1
    on Keys
        open := true
"""


def write_spec(folder, text, settings=""):
    spec = folder / f"{text.split()[1]}.spec"
    spec.write_text(text)
    spec.with_suffix(".run.toml").write_text(settings)
    return spec


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("seed", range(8))
def test_exactly_the_nodes_that_have_lost_a_message_for_good_are_named(tmp_path, seed):
    spec, record = write_spec(tmp_path, ECHO, SHOUT), tmp_path / "run.ndjson"
    options = {"clients": 3, "faults": "loss=0.01", "duration": 1, "seed": seed, "strict": True}
    run = spectrace.run(spec, record=record, explore=0, **options)
    lines = [json.loads(line) for line in record.read_text().splitlines()]
    losses = [line for line in lines if line.get("event") == "lost"]
    victims = {name for x in losses for name in (x["node"], x["id"].split(".")[0])} - {"Wall"}
    assert {stall["node"] for stall in run.data()["stalls"]} == victims
    assert run.exit == (20 if victims else 0)
    assert run.outcome.counts["invoke"] == sum(x.get("event") == "invoke" for x in lines)
    assert spectrace.run(spec, sizes={"repeats": True}, explore=0, **options).exit == 0


def test_a_stall_leads_the_report_unless_it_is_declared(tmp_path):
    options = {"nodes": 1, "clients": 1, "faults": "loss=0.1", "duration": 2, "strict": True}
    _, verdict, scope, node, guard, *_ = spectrace.run(
        write_spec(tmp_path, ECHO, SHOUT), explore=0, **options
    ).lines()
    assert verdict.startswith("stalled:")
    assert "the instance allows" in scope
    assert "Caller1 does not answer `shout`; last progress: at 0." in node
    assert "Shout: `require not waits and calls < most`" in guard and "echo.spec:15" in guard
    run = spectrace.run(
        write_spec(tmp_path, ECHO, SHOUT + 'may_block = "no retry"'), explore=0, **options
    )
    assert run.exit == 0 and "stalled" not in str(run) and "no retry" in str(run)


@pytest.mark.slow
def test_a_former_leader_and_an_empty_stock_are_no_stalls(tmp_path):
    settings = (
        'requests = { serve.action = "Serve", sell.action = "Sell" }\ntimers.Retire = "500ms"'
    )
    spec = write_spec(tmp_path, OFFICE, settings)
    assert spectrace.run(spec, clients=3, duration=1, strict=True, explore=0).exit == 0
    write_spec(tmp_path, OFFICE.replace("open := true", "open := false"), settings)
    stalls = spectrace.run(spec, clients=3, duration=1, explore=0).progress.stalls
    assert [(x.node, x.problem) for x in stalls] == [("Clerk-0", "does not answer `serve`")]


@pytest.mark.parametrize(("settings", "clients"), [("", 0), (SHOUT, 2)])
def test_an_idle_run_names_its_bound(tmp_path, settings, clients):
    spec = write_spec(tmp_path, ECHO, settings)
    run = spectrace.run(
        spec, sizes={"most": 2}, clients=clients, duration=3, strict=True, explore=0
    )
    assert (run.exit, run.progress.bounds, run.progress.stalls) == (20, {"most": 2}, [])
    assert 0 < run.progress.idle_since < 1 and "limited by most = 2" in str(run)
    assert "calls < most" in "\n".join(run.verbose())


def test_restarts_do_not_hide_the_bound(tmp_path):
    greeting = "    var is_up: bool = false\n    action Boot\n        is_up := true\n    on Pong"
    spec = write_spec(tmp_path, ECHO.replace("    on Pong", greeting))
    options = {
        "faults": "crash=0.3",
        "duration": 6,
        "strict": True,
        "not_checked": ["property any"],
    }
    run = spectrace.run(spec, sizes={"most": 2, "repeats": True}, explore=0, **options)
    assert (run.exit, run.progress.bounds) == (20, {"most": 2})
    assert spectrace.run(spec, sizes={"repeats": True}, explore=0, **options).exit == 0


@pytest.mark.parametrize(
    ("send", "unused", "exit"),
    [("send Ping", ["on Ping", "on Pong"], 20), ("send Pong to c", ["on Pong"], 0)],
)
def test_handlers_that_never_ran_are_listed(tmp_path, send, unused, exit):
    text = ECHO.replace(send, f"if speaks\n            {send}")
    for process in ("process Wall\n", "process Caller\n"):
        text = text.replace(process, f"{process}    var speaks: bool = false\n")
    spec = write_spec(tmp_path, text)
    run = spectrace.run(spec, duration=1, strict=True, explore=0, not_checked=["property any"])
    assert ([x.subject for x in run.not_checked if x.kind == "action"], run.exit) == (unused, exit)


@pytest.mark.slow
def test_a_server_outside_the_configuration_of_pacifica_catches_up():
    options = {"faults": "crash=0.4,partition=1,loss=0.2,delay", "duration": 10, "seed": 6}
    assert spectrace.run(
        "pacifica", sizes={"reports_gaps": False}, clients=2, explore=0, **options
    ).progress.stalls
    run = spectrace.run("pacifica", clients=2, explore=0, **options)
    assert (run.verdict, run.progress.stalls) == ("nothing_found", [])


@pytest.mark.slow
def test_followers_that_never_learn_of_a_commit_are_no_backups(tmp_path):
    spec = tmp_path / "raft.spec"
    for file in spec, spec.with_suffix(".run.toml"):
        text = (SPECS / "raft" / file.name).read_text()
        file.write_text(text.replace("min(leaderCommit, lastNew)", "0"))
    run = spectrace.run(spec, nodes=3, clients=1, duration=1, seed=1, check=False, explore=0)
    assert len(run.progress.stalls) == 2


@pytest.mark.slow
@pytest.mark.parametrize("instance", ["no_disk", "small"])
def test_blocking_may_depend_on_a_parameter(instance):
    options = {"clients": 2, "faults": "crash=0.3", "duration": 2, "seed": 1, "check": False}
    run = spectrace.run("viewstamped_replication", instance=instance, explore=0, **options)
    assert bool(run.plan.protocol.may_block) == bool(run.progress.stalls) == (instance == "no_disk")
    assert "stalled" not in str(run)


@pytest.mark.slow
def test_a_replica_has_to_catch_up():
    options = {"nodes": 3, "clients": 1, "faults": "loss", "duration": 8, "check": False}
    stalls = spectrace.run(
        "multi_paxos", sizes={"asks": False}, explore=0, **options
    ).progress.stalls
    assert stalls and all("does not catch up" in stall.problem for stall in stalls)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "old", "new"),
    [
        ("raft", "votedFor := none", "role := follower"),
        ("lock_queue", "durable queue", "var queue"),
    ],
)
def test_a_planted_stall_is_noticed(tmp_path, name, old, new):
    spec = tmp_path / f"{name}.spec"
    for file in spec, spec.with_suffix(".run.toml"):
        file.write_text((SPECS / name / file.name).read_text().replace(old, new))
    assert spectrace.run(
        spec, clients=3, faults=FAULTS, duration=8, check=False, explore=0
    ).progress.stalls


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", [2, pytest.param(50, marks=pytest.mark.long)])
@pytest.mark.parametrize("name", ["raft", "zab", "multi_paxos", "lock_queue", "three_phase_commit"])
def test_a_shipped_protocol_recovers(name, seeds):
    for seed in range(seeds):
        run = spectrace.run(
            name, clients=3, faults=FAULTS, duration=2, seed=seed, check=False, explore=0
        )
        assert "stall" not in [entry.subject for entry in run.not_checked]
