"""No simulation passes `--strict` on a small random spec that `check` fails for any reason."""

import random

import pytest
from judgements import judgement
from tiers import chunks

import spectrace

pytestmark = pytest.mark.verdict
DESK = """protocol desk
sort Guest
param visits: int = {visits}
network {network}
message Ask(n: 1..visits)
message Grant(n: 1..visits)

single process Desk
    durable granted: int = 0
    var recovered: bool = false
    fair on Ask(n) from g
        if {grants}
            granted := min(granted + 1, {granted})
            send Grant(n) to g
    on restart
        recovered := true

process Guest
    durable asked: 0..visits = 0
    durable served: 0..visits = 0
    durable left: bool = false
    fair action Call
        require asked == served and asked < visits
        asked += 1
        send Ask(asked)
    fair on Grant(n)
        served := max(served, n)
    fair action Leave
        require {leaves} and not left
        left := true

invariant Fair: forall g: Guest. {invariant}
step Rises: {step}
reachable Goal: {goal}
{liveness}
terminal: {terminal}
{scenario}
instance small: Guest = {guests}{faults}
"""
CORRECT = {
    "grants": "true",
    "granted": "4",
    "leaves": "served == visits",
    "invariant": "served[g] <= asked[g]",
    "step": "granted' >= granted",
    "goal": "exists g: Guest. left[g]",
    "liveness": "",
    "terminal": "true",
    "scenario": "",
    "faults": "",
}
ENDS = "liveness Ends: forall g: Guest. asked[g] > 0 leads_to left[g]"
SLIPS = {  # each is a flaw for some sizes
    "guard": {"leaves": "served > visits"},
    "goal after a crash": {"goal": "recovered"},
    "goal beyond the bound": {"goal": "exists g: Guest. served[g] > 2"},
    "invariant": {"invariant": "served[g] < visits or not left[g]"},
    "step": {"step": "granted' <= 1 or granted' == granted"},
    "deadlock": {"grants": "granted < 1", "terminal": "forall g: Guest. left[g]", "goal": "true"},
    "liveness": {"grants": "n < visits", "liveness": ENDS, "goal": "true"},
    "range": {"granted": "4 // (1 - granted)"},
    "scenario": {"scenario": "scenario Early\n    ...\n    expect granted > 4"},
    "impossible": {"scenario": "impossible scenario Once\n    ...\n    expect granted > 0"},
}


def write_spec(rng, slip, path):
    fields = {
        "visits": rng.randint(1, 2),
        "guests": rng.randint(1, 2),
        "network": rng.choice(["set", "bag", "fifo", "tcp"]),
        "liveness": rng.choice(["", ENDS]),
        "faults": rng.choice(["", "", ", fault crash(Guest) <= 1"]),
    }
    text = DESK.format(**CORRECT | fields | slip)
    if fields["network"] == "tcp":
        text = text.replace(
            "    on restart", "    on disconnect(Guest)\n        pass\n    on restart"
        )
    path.write_text(text)
    path.with_suffix(".run.toml").write_text(rng.choice(["", "[sizes]\nvisits = 4\n"]))
    return fields["network"]


def is_no_pass(result, slip):
    """No walk or run can decide a scenario, so there the report only has to name it."""
    if slip in ("scenario", "impossible") and not result.exit:
        return "only `check` covers" in str(result) and "possible" not in str(result)
    return bool(result.exit)


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("chunk", chunks(8))
@pytest.mark.parametrize("name", SLIPS)
def test_what_check_fails_passes_no_simulation(name, chunk, tmp_path):
    rng = random.Random(f"{name} {chunk}")
    spec = tmp_path / "desk.spec"
    for _ in range(20):
        network = write_spec(rng, SLIPS[name], spec)
        if spectrace.check(spec, engine="python").exit:
            break
    else:
        pytest.fail("no size makes this slip a flaw")
    assert is_no_pass(spectrace.simulate(spec, seed=chunk, strict=True), name)
    others = ["loss", "partition", "disconnect" if network == "tcp" else "delay"]
    for faults in ([], ["crash", rng.choice(others)]):
        result = spectrace.run(spec, seed=chunk, faults=faults, strict=True)
        assert is_no_pass(result, name), (faults, str(result))


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("network", ["set", "bag", "fifo", "tcp"])
def test_the_spec_without_a_slip_passes(network, tmp_path):
    spec = tmp_path / "desk.spec"
    spec.write_text(DESK.format(**CORRECT, visits=2, guests=2, network=network))
    assert not spectrace.check(spec, engine="python").exit
    assert not spectrace.simulate(spec, seed=0, strict=True).exit
    for faults in ([], ["crash", "loss"]):
        result = spectrace.run(spec, faults=faults, strict=True)
        assert not result.exit, str(result)


def write_desk(folder, **changes):
    fields = CORRECT | {"visits": 2, "guests": 1, "network": "bag"} | changes
    (folder / "desk.spec").write_text(DESK.format(**fields))
    return folder / "desk.spec"


@pytest.mark.slow(drafts=True)
def test_what_never_happened_is_listed_unless_it_is_switched_off(tmp_path):
    result = spectrace.run(write_desk(tmp_path, leaves="served > visits"))
    reasons = {x.subject: x.reason for x in result.not_checked if not x.is_excused}
    assert reasons == {"Goal": "not reached", "Leave": "never enabled"}
    spec = write_desk(tmp_path, **SLIPS["goal beyond the bound"])
    spec.with_suffix(".run.toml").write_text("[sizes]\nvisits = 4\n")
    reasons = {x.subject: x.reason for x in spectrace.run(spec).not_checked if not x.is_excused}
    assert reasons == {"Goal": "reached only outside the instance"}
    result = spectrace.run(write_desk(tmp_path, leaves="visits > 5", goal="true"), strict=True)
    assert result.exit == 0, str(result)


@pytest.mark.slow(drafts=True)
def test_a_flaw_beyond_a_bound_is_no_pass_and_no_verdict(tmp_path):
    spec = write_desk(tmp_path, invariant="served[g] < 3")
    result = spectrace.run(spec, record=tmp_path / "run.ndjson")
    assert "run.ndjson has the timed run, which does not have this failure" in str(result)
    assert "but a failure with -D visits=5" in result.lines()[1] and "also with" not in str(result)
    assert (result.exit, result.verdict, result.raised) == (20, "unknown", {"visits": 5})
    assert "with -D visits=5, Fair is violated" in str(result)
    repeated = spectrace.run(spec, sizes=result.raised)
    assert repeated.exit == 12 and repeated.data()["trace"] == result.data()["beyond"]["trace"]
    assert spectrace.run(spec, strict=True, not_checked=["states beyond visits"]).exit == 0


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(
    "flaw",
    [
        {"granted": "4 // (2 - granted)"},
        {"terminal": "forall g: Guest. 6 // (5 - served[g]) >= 0"},
        {"visits": 64, "invariant": "served[g] < 65"},
    ],
    ids=["error", "not shown by nodes", "large"],
)
def test_no_doubt_beyond_a_bound_is_dropped(flaw, tmp_path):
    result = spectrace.run(write_desk(tmp_path, **flaw))
    assert judgement(result) == ("unknown", 20, "states beyond visits")
    assert [x.subject for x in result.not_checked if not x.is_excused] == ["beyond visits"]


@pytest.mark.slow(drafts=True)
def test_reconnects_do_not_hide_that_a_run_is_idle(tmp_path):
    spec = write_desk(tmp_path, network="tcp")
    greeting = "    var greeted: bool = false\n    action Greet\n        require not greeted\n"
    greeting += "        greeted := true\n        send Ask(1)\n"
    greeting += "    on disconnect(Desk)\n        greeted := false\n"
    spec.write_text(spec.read_text().replace("    fair action Call", greeting + "    action Call"))
    result = spectrace.run(spec, faults=["disconnect"], duration=20, explore=0)
    assert result.progress.bounds == {"visits": 2}
    assert "--duration" in [entry.subject for entry in result.not_checked]


RETRY = (
    "true\nsingle process Clock\n    var odd: bool = false\n    action Tick\n        odd := not odd"
)
LATE = {  # the flaw, a fix that only postpones it, and the exit code
    "deadlock": ({"grants": "n < 1"}, {"grants": "n < 2"}, 11),
    "livelock": ({"grants": "n < 1"}, {"grants": "n < 1", "liveness": ENDS, "step": RETRY}, 13),
    "invariant": ({"invariant": "served[g] < 1"}, {"invariant": "not left[g]"}, 12),
}


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("network", ["bag", "fifo"])
@pytest.mark.parametrize("kind", LATE)
def test_a_replay_goes_on_after_its_trace(kind, network, tmp_path):
    flaw, wrong_fix, code = LATE[kind]
    common = {"terminal": "forall g: Guest. left[g]", "network": network}
    trace = tmp_path / "trace.itf.json"
    spectrace.simulate(write_desk(tmp_path, **common, **flaw), seed=0).save(trace)
    result = spectrace.run(write_desk(tmp_path, **common, **wrong_fix), replay=trace)
    assert result.exit == code and "and continued after its" in str(result), str(result)
    assert spectrace.run(write_desk(tmp_path, **common), replay=trace, strict=True).exit == 0


@pytest.mark.slow(drafts=True)
def test_the_walks_try_only_some_of_a_million_choices(tmp_path):
    spec = write_desk(tmp_path)
    guess = "    action Guess(n: 1..1000000)\n        left := left or n * n == asked + 6\n"
    spec.write_text(
        spec.read_text().replace("    fair action Call", guess + "    fair action Call")
    )
    reasons = [entry.reason for entry in spectrace.run(spec, duration=1).not_checked]
    assert any("only some choices" in reason for reason in reasons)


@pytest.mark.slow(drafts=True)
def test_a_replay_finds_the_same_failure_by_other_steps(tmp_path):
    crash, trace = ", fault crash(Desk) <= 1", tmp_path / "trace.itf.json"
    flawed = write_desk(tmp_path, step="recovered' == recovered or granted > 0", faults=crash)
    spectrace.simulate(flawed, seed=0).save(trace)
    moved = write_desk(tmp_path, step="recovered' == recovered or granted < 2", faults=crash)
    result = spectrace.run(moved, replay=trace)
    assert result.exit == 12 and "but it fails by other steps" in str(result), str(result)
