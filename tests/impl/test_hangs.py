"""A flaw that a simulation has seen fails it, unless there is evidence for an excuse."""

import itertools
import random

import pytest
from tiers import chunks

import spectrace
from spectrace.core.engines.native.swarm.hunt import Hunt

pytestmark = pytest.mark.slow

# A guest who knocks while the host is away is never let in, and a crash forgets the knock.
DOOR = """protocol door
param naps: bool = false
network fifo
message Knock
single process Guest
    var knocked: bool = false
    fair action Arrive
        require not knocked
        knocked := true
        send Knock
single process Host
    durable away: bool = false
    var heard: bool = false
    durable opened: bool = false
    action Leave
        require naps and not away and not heard
        away := true
    fair on Knock
        heard := not away
    fair action Open
        require heard and not opened
        opened := true
{claims}
instance awake: fault crash(Host) <= 1
instance napping: naps = true, fault crash(Host) <= 1
"""
LIVE = "liveness Admits: knocked leads_to opened\nterminal: true"
# Both step aside if they meet. With `slips`, one may also fall for good, late in the game.
CORRIDOR = """protocol corridor
param slips: bool = false
type Walker = 0..1
network fifo
message Meet
message Way(clear: bool)
process Walker
    var moving: bool = false
    var passed: bool = false
    var fallen: bool = false
    var bumps: 0..3 = 0
    fair action Step
        require not moving and not passed and not fallen
        moving := true
        send Meet to 1 - self
    fair on Meet
        send Way(not moving) to 1 - self
    fair on Way(clear)
        passed := clear
        moving := false
        bumps := 0 if clear or not slips else (bumps + 1) % 4
    action Slip
        require bumps == 3
        fallen := true
liveness Passes: eventually exists w: Walker. passed[w]
terminal: true
"""
# `Promote` is safe only as long as the primary's beats keep resetting its timer.
STANDBY = """protocol standby
param doubts: bool = false
network {network}
message Beat
message Poll
message Reply
message Doubt
single process Primary
    var polling: bool = false
    var doubted: 0..5 = 0
    action Pulse
        send Beat
    action Probe
        require not polling
        polling := true
        send Poll
    on Reply
        polling := false
    action Waver
        require doubts and doubted < 5
        doubted += 1
        send Doubt
single process Standby
    var leads: bool = false
    var heard: 0..5 = 0
    on Beat
        pass
    on Poll
        send Reply
    on Doubt
        heard += 1
        leads := leads or heard == 5
    action Promote
        leads := true
invariant Follows: not leads
instance one: bound in_flight <= 3
"""


def run(folder, text, settings="", instance=None, **options):
    (folder / "own.spec").write_text(text)
    (folder / "own.run.toml").write_text(settings)
    return spectrace.run(folder / "own.spec", instance, **{"explore": 20} | options)


@pytest.mark.parametrize(
    ("claims", "verdict", "code"),
    [(LIVE, "violated", 13), ("terminal: opened", "deadlock", 11), ("", "unknown", 20)],
    ids=["liveness", "terminal", "neither"],
)
def test_a_hang_has_the_exit_code_of_check(tmp_path, claims, verdict, code):
    text = DOOR.format(claims=claims)
    result = run(tmp_path, text)
    assert (result.verdict, result.exit) == (verdict, code) and result.progress.stalls
    assert "satisfied" not in str(result)
    assert run(tmp_path, text, not_checked=["deadlock stall"]).exit == (code if claims else 0)


def test_a_declaration_excuses_no_hang_that_was_seen(tmp_path):
    declared = {"not_checked": ["deadlock"]}
    assert run(tmp_path, DOOR.format(claims="terminal: opened"), **declared).exit == 11
    text = DOOR.format(claims="liveness Admits: knocked leads_to opened")
    assert run(tmp_path, text, **declared).exit == 13


def test_a_deadlock_calls_no_property_satisfied(tmp_path):
    result = run(tmp_path, DOOR.format(claims="liveness Knocks: eventually knocked"))
    assert result.exit == 11 and "satisfied" not in str(result)


@pytest.mark.verdict
@pytest.mark.parametrize("claims", [LIVE, "terminal: opened"], ids=["liveness", "terminal"])
def test_may_block_excuses_only_a_hang_that_needs_a_fault(tmp_path, claims):
    text, settings = DOOR.format(claims=claims), 'may_block = "nobody knocks twice"'
    options = {"strict": True, "not_checked": ["action"]}
    assert run(tmp_path, text, settings, "awake", **options).exit == 0
    result = run(tmp_path, text, settings, "napping", **options)
    assert result.exit in (11, 13) and all(step.kind != "crash" for step in result.trace)


def test_may_block_does_not_excuse_a_timed_run_without_faults(tmp_path):
    settings = 'may_block = "nobody knocks twice"\ntimers.Leave = "eager"'
    assert run(tmp_path, DOOR.format(claims=LIVE), settings, "napping", explore=0).exit == 13


def test_a_cycle_needs_stated_random_timers_to_be_only_a_note(tmp_path):
    options = {"strict": True, "not_checked": ["action"]}
    noted = run(tmp_path, CORRIDOR, 'timers.Step = "50ms..200ms"', **options)
    assert noted.exit == 0 and "random timers end its cycle" in str(noted)
    assert "satisfied" not in str(noted)
    assert run(tmp_path, CORRIDOR, **options).exit == 20


@pytest.mark.verdict
@pytest.mark.parametrize("premise", ["eventually", "forall v: Walker. moving[v] leads_to"])
def test_a_cycle_that_ends_does_not_hide_a_hang_that_lasts(tmp_path, premise):
    text = CORRIDOR.replace("eventually", premise) + "ghost steps: int = 0\n"
    text = text.replace("fallen := true", "fallen := true\n        steps += 100")  # it widens
    result = run(tmp_path, text, 'timers.Step = "50ms..200ms"', sizes={"slips": True})
    assert result.exit == 13 and all(result.trace.states[-1]["fallen"].values())


@pytest.mark.verdict
@pytest.mark.parametrize("seed", chunks(60, always=4))
def test_stated_timers_rule_out_exactly_what_they_contradict(tmp_path, seed):
    """Whatever else is periodic, a beat comes in time if its period is well below the time-out."""
    rng = random.Random(seed)
    timeout = rng.choice([0.5, 3, 20])
    is_late, doubts = [(True, False), (False, True), (False, False)][seed % 3]
    settings = (
        f"[timers]\nPulse = {timeout * (1.5 if is_late else rng.choice([0.05, 0.4]))}\n"
        f"Probe = {rng.choice([0.01, 0.07, 1])}\n"
        f'Promote = {{ after = {timeout}, resets = ["on Beat"] }}'
    )
    text = STANDBY.format(network=rng.choice(["bag", "fifo"]))
    result = run(tmp_path, text, settings, sizes={"doubts": doubts}, seed=seed, duration=40)
    assert result.outcome.exploration.has_failed == (is_late or doubts), settings
    if not result.exit:
        assert "(Follows), but the stated timers rule it out" in str(result)
        assert "checked: no property" in str(result) and "neither" not in str(result)


def test_a_timer_beyond_the_duration_rules_nothing_out(tmp_path):
    text = STANDBY.format(network="fifo")
    assert run(tmp_path, text, '[timers]\nProbe = "100ms"\nPromote = "2m"').exit == 12


def test_giving_up_is_not_ruling_out(tmp_path, monkeypatch):
    monkeypatch.setattr("spectrace_impl.runtime.simulation.timing.MAX_ADDED", 20)
    text = (
        "protocol fuse\nsingle process Fuse\n    var ticks: 0..9999 = 0\n"
        "    var blown: bool = false\n    action Tick\n        ticks := (ticks + 1) % 10000\n"
        "    action Blow\n        blown := true\ninvariant Whole: not blown or ticks > 1000\n"
    )
    result = run(tmp_path, text, '[timers]\nTick = "1ms"\nBlow = "2s"', duration=2, strict=True)
    assert result.exit == 20 and "rule it out" not in str(result) and "neither" in str(result)


@pytest.mark.parametrize("assumed", ["true", "most % 2 == 0"])
def test_walks_go_beyond_a_size_that_the_settings_lift(tmp_path, assumed):
    text = (
        "protocol pile\nparam most: int = 2\nsingle process Pile\n    var n: 0..most = 0\n"
        "    action Add\n        require n < most\n        n += 1\ninvariant Low: n < 4\n"
        f"assume {assumed}\n"
    )
    result = run(tmp_path, text, "sizes.most = 1000", duration=0.01)
    assert result.exit == 12 and result.data()["departure"]["kind"] == "sizes"


def test_the_nodes_replay_walks_with_huge_choices(tmp_path):
    text = (
        "protocol dial\nsingle process Dial\n    var at: 0..999999 = 0\n"
        "    action Turn(n: 0..999999)\n        at := n\ninvariant Sane: at >= 0\n"
    )
    result = run(tmp_path, text, duration=1)
    assert result.exit == 0 and result.outcome.exploration.replayed


def test_a_swarm_goes_on_after_a_hang(monkeypatch):
    text = (
        "protocol safe\nvar code: 0..9 = 0\naction Dial\n    code := (code + 1) % 10\n"
        "invariant Shut: code != 7\nliveness Done: eventually code > 9\n"
    )
    search, calls = Hunt.search, itertools.count()

    def miss_once(*arguments):
        """As with a rare flaw, the walks before the first look for hangs find nothing."""
        path = search(*arguments)
        return path if next(calls) else None

    monkeypatch.setattr(Hunt, "search", miss_once)
    assert spectrace.simulate(text, swarm=True, seed=0, threads=1).exit == 12
    assert next(calls) > 1


def test_a_deadlock_of_the_timed_run_fails_it(tmp_path):
    text = DOOR.format(claims="terminal: opened") + "instance calm: naps = true\n"
    assert run(tmp_path, text, 'timers.Leave = "eager"', "calm", explore=0).exit == 11
    assert run(tmp_path, text, 'timers.Leave = "never"', "calm", explore=0).exit == 0


def test_a_proof_of_safety_shows_a_hang():
    text = DOOR.format(claims=f"{LIVE}\ninvariant Home: away implies naps")
    proof = spectrace.prove(text, unbounded=False)
    assert proof.exit == 13 and proof.data()["hang"]["property"] == "Admits"
    assert "violated: Admits" in str(proof) and "Host crashes" in str(proof)
    declared = text.replace("instance awake:", 'instance awake: not_checked "Admits",')
    assert spectrace.prove(declared, unbounded=False).data()["hang"] is None


def test_validate_names_the_violated_invariant(tmp_path):
    record = tmp_path / "run.ndjson"
    run(tmp_path, DOOR.format(claims="invariant Shut: not opened"), explore=0, record=record)
    lines = spectrace.validate(tmp_path / "own.spec", record).lines()
    assert "Shut is violated" in lines[1] and "Shut is violated" in lines[-1]
