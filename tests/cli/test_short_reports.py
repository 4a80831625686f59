"""A pass is short, `--strict` fails only for what a user can act on, and the commands agree."""

import re
from pathlib import Path

import pytest
import shipped

import spectrace

SAGA = """protocol saga
param sweeps: bool = true
sort Branch
message Try
message Cancel
single process Root
    durable begun: bool = false
    var live: bool = false
    action Begin
        require not begun
        begun := true
        live := true
        send Try
    fair action Finish
        require begun and (live or sweeps)
        send Cancel
process Branch
    durable stage: 0..2 = 0
    fair on Try
        require stage == 0
        stage := 1
    fair on Cancel
        stage := 2
invariant Asked: forall b: Branch. stage[b] == 1 implies sent Try
reachable Ends: forall b: Branch. stage[b] == 2
liveness Released: forall b: Branch. stage[b] == 1 leads_to stage[b] == 2
terminal: forall b: Branch. stage[b] == 2
instance two: Branch = 2, fault crash(Root) <= 1
"""
CLOCK = """protocol clock
param broken: bool = false
single process Clock
    var hand: 0..3 = 0
    fair action Tick
        hand := (hand + 1) % (4 if broken else 3)
invariant Small: hand < 3
liveness Rests: eventually always hand == 0
instance good: broken = false
    expect holds
instance bad: broken = true
    asks Rests
    expect violates Small
"""
GREETING = """protocol greeting
network tcp
message Hello
single process Client
    dials Server
    var has_sent: bool = false
    action Greet
        require not has_sent
        has_sent := true
        send Hello
single process Server
    var has_heard: bool = false
    on Hello
        has_heard := true
    on disconnect(Client)
        has_heard := false
invariant Caused: has_heard implies has_sent
terminal: has_heard
"""
RUN = {"duration": 2, "explore": 5}


def write_spec(folder: Path, text: str) -> Path:
    (spec := folder / "design.spec").write_text(text, encoding="utf-8")
    return spec


def run_commands(spec: Path) -> dict:
    record = spec.with_suffix(".ndjson")
    return {
        "check": spectrace.check(spec, engine="python", strict=True),
        "simulate": spectrace.simulate(spec, seed=0, strict=True),
        "prove": spectrace.prove(spec, unbounded=True, find_lemmas=True, jobs=1, strict=True),
        "run": spectrace.run(spec, record=record, strict=True, **RUN),
        "validate": spectrace.validate(spec, record, strict=True),
    }


def assert_is_short(result) -> None:
    """Lemmas to paste follow an empty line."""
    text = str(result).partition("\n\n")[0]
    assert len(text.splitlines()) <= 6 and len(text.split()) <= 70, text
    assert "audit" not in text


@pytest.mark.slow
@pytest.mark.parametrize("text", [SAGA, GREETING], ids=["saga", "greeting"])
def test_a_correct_design_passes_every_command_strictly_and_briefly(tmp_path, text):
    for name, result in run_commands(write_spec(tmp_path, text)).items():
        assert result.exit == 0, f"{name}: {result}"
        assert_is_short(result)


@pytest.mark.slow
def test_a_record_and_a_watcher_leave_a_reachable_property_to_check(tmp_path):
    spec, record = write_spec(tmp_path, SAGA), tmp_path / "record.ndjson"
    assert "Ends reachable" in str(run := spectrace.run(spec, record=record, **RUN))
    assert "Ends" not in [x.subject for x in run.not_checked]
    for result in (spectrace.validate(spec, record), spectrace.watch(spec).seen):
        assert "Ends" in [x.subject for x in result.not_checked if x.is_excused]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["two_phase_commit", "paxos", "raft"])
def test_the_pass_of_a_shipped_protocol_is_short(name):
    assert_is_short(spectrace.check(shipped.load(name)))


@pytest.mark.verdict
@pytest.mark.slow
def test_every_command_lists_a_property_that_no_instance_decides(tmp_path):
    spec = write_spec(tmp_path, CLOCK)
    (log := tmp_path / "log.ndjson").write_text('{"ev": "tick"}\n')
    (tmp_path / "binding.toml").write_text('[[event]]\nwhen = "ev == \'tick\'"\ndo = "Tick"\n')
    results = [*run_commands(spec).values(), spectrace.validate(spec, log, strict=True)]
    for result in [*results, spectrace.watch(spec).seen]:
        assert "Rests" in [x.subject for x in result.not_checked if not x.is_excused], str(result)
    assert {result.exit for result in results} == {20}


@pytest.mark.verdict
@pytest.mark.slow
def test_a_hang_is_the_verdict_unless_it_is_declared_and_then_it_is_named(tmp_path):
    text = SAGA.replace("terminal: forall b: Branch. stage[b] == 2", "terminal: true")
    spec = write_spec(tmp_path, text)
    flawed = {"sizes": {"sweeps": False}, "strict": True}
    proof = spectrace.prove(spec, unbounded=True, jobs=1, **flawed)
    assert proof.exit == 13 and proof.lines()[1].startswith("violated: Released")
    data = proof.data()
    assert (data["verdict"], data["property"]) == ("violated", "Released") and data["trace"]
    assert spectrace.run(spec, **RUN, **flawed).exit == 13
    spec.write_text(f'{text}    not_checked "property Released"\n')
    run = spectrace.run(spec, **RUN, **flawed)
    assert run.exit == 0 and "not checked (intended): property Released" in str(run)
    assert "  checked: Asked; Ends reachable" in run.lines()


@pytest.mark.verdict
def test_a_verdict_about_no_property_says_so_and_fails_strictly(tmp_path):
    spec = write_spec(tmp_path, CLOCK.split("invariant")[0] + "liveness Zero: eventually hand == 0")
    proof = spectrace.prove(spec, unbounded=True, jobs=1, audit=False)
    assert proof.exit == 20 and "no invariant to prove" in proof.lines()[2]
    assert spectrace.simulate(spec, traces=1, deadlock=False, strict=True).exit == 20
    assert spectrace.simulate(spec, traces=1, strict=True).exit == 0


@pytest.mark.verdict
@pytest.mark.slow
def test_a_false_liveness_property_alone_passes_no_command_strictly(tmp_path):
    text = CLOCK.split("invariant")[0] + "recoverable Three: hand == 3\nterminal: true"
    spec = write_spec(tmp_path, text)
    assert spectrace.prove(spec, method="bmc", strict=True).exit
    assert spectrace.prove(spec, jobs=1, strict=True).exit
    assert spectrace.simulate(spec, traces=1, depth=1, strict=True).exit
    assert spectrace.run(spec, duration=1, explore=0, strict=True).exit == 20


@pytest.mark.verdict
@pytest.mark.slow
def test_a_replay_that_passes_lists_what_it_has_left_out(tmp_path, cli):
    spec, trace = write_spec(tmp_path, CLOCK), tmp_path / "bad.itf.json"
    cli("export", spec, "-i", "bad", "--to", "itf", "-o", trace)
    skipped = spectrace.run(spec, replay=trace, check=False)
    assert "with --no-check" in str(skipped) and "Small" in skipped.lines()[-1]
    fixed = spectrace.run(spec, "good", replay=trace, strict=True)
    assert "no longer violates Small" in fixed.lines()[1]
    assert fixed.exit == 20 and "not checked: property Rests" in str(fixed)


def test_a_finished_run_blames_no_bound_and_no_fault(tmp_path):
    run = spectrace.run(write_spec(tmp_path, GREETING), duration=2, explore=0)
    assert run.lines()[1] == "no violation in one timed run (not a proof)"
    assert "finished after" in str(run) and "without faults" in str(run)


@pytest.mark.slow
def test_a_run_says_that_it_has_had_no_traitor(tmp_path):
    text = SAGA.replace("fault crash(Root) <= 1", "fault byzantine(Root) <= 1")
    # A traitor may stay silent, which the run reports as a deadlock, like `check`.
    assert spectrace.run(write_spec(tmp_path, text), **RUN).verdict == "deadlock"
    text = text.replace("terminal: forall b: Branch. stage[b] == 2", "terminal: true")
    text = re.sub(r"(?m)^liveness .*", "", text)
    report = str(spectrace.run(write_spec(tmp_path, text), **RUN))
    assert "random runs under byzantine(Root) <= 1" in report and "without faults" in report


def test_no_flag_of_a_main_command_lacks_a_heading(cli):
    for command in ("check", "simulate", "test", "prove", "run", "validate"):
        assert "Other options" not in cli(command, "--help").out
