"""Timers rule out what they should, and that hides no other failure."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace

import pytest

import spectrace
from spectrace.core.interface.errors import StopCause
from spectrace.core.interface.search import Result, Trace, Verdict, as_step, outcomes
from spectrace.core.interface.spec import initial_states
from spectrace_impl.runtime.simulation import exploration, timing
from spectrace_impl.runtime.simulation.result import BY_TIMERS, adopt_unplayed
from spectrace_impl.runtime.simulation.traces import still_fails

pytestmark = pytest.mark.verdict
ALARM = """protocol alarm
sort Sensor
param votes: int = 1
message Fire
process Sensor
    var ticks: bool = false
    var is_silent: bool = false
    action Tick
        require not is_silent
        ticks := not ticks
    action Panic
        require not is_silent
        is_silent := true
        send Fire
single process Siren
    var heard: set[Sensor] = {}
    on Fire from s
        heard += {s}
invariant Quiet: len(heard) < votes
invariant Few: len(heard) <= 2
terminal: true
instance one: Sensor = 2, fault byzantine(Sensor) <= 1
"""
PINGS = """protocol pings
sort Node
network fifo
message Ping
message Pong
single process Leader
    var open: set[Node] = {}
    fair action Call(n: Node)
        require n not in open
        open += {n}
        send Ping to n
    fair on Pong from n
        open -= {n}
process Node
    var is_lonely: bool = false
    fair on Ping
        send Pong
    action Despair
        require not is_lonely
        is_lonely := true
invariant Reached: forall n: Node. not is_lonely[n]
terminal: true
instance three: Node = 3
"""


def simulate(folder: Path, text: str, timers: str, **options):
    (folder / "it.spec").write_text(text, encoding="utf-8")
    (folder / "it.run.toml").write_text(f"[timers]\n{timers}\n", encoding="utf-8")
    return spectrace.run(folder / "it.spec", seed=1, duration=3, **options)


@pytest.mark.parametrize(
    ("votes", "timers", "exit"),
    [
        (1, 'Tick = "50ms"\nPanic = { after = "2s", resets = "Tick" }', 12),
        pytest.param(
            2, 'Tick = "50ms"\nPanic = { after = "2s", resets = "Tick" }', 0, marks=pytest.mark.slow
        ),
    ],
    ids=["one forgery suffices", "it needs a time-out too"],
)
def test_a_forgery_is_sought_after_the_timers_have_ruled_out_a_failure(
    tmp_path, votes, timers, exit
):
    run = simulate(tmp_path, ALARM, timers, sizes={"votes": votes})
    assert "Quiet" in run.outcome.exploration.dismissed and run.exit == exit


def test_a_trace_with_added_steps_is_judged_by_its_states():
    instance = spectrace.bind(PINGS)
    start = next(iter(initial_states(instance)))
    for action, outcome in outcomes(instance, start):
        trace = Trace(start, (as_step(action, outcome),))
        assert still_fails(instance, trace, "Reached") == (action.name == "Despair")
        assert not still_fails(instance, trace, "deadlock")


def test_with_each_every_value_has_a_deadline(tmp_path):
    timers = 'Call = { after = "100ms", each = true }\n'
    run = simulate(tmp_path, PINGS, timers + 'Despair = { after = "2s", resets = "on Ping" }')
    assert run.exit == 0 and "Reached" in run.outcome.exploration.dismissed


@pytest.mark.parametrize(
    ("each", "most", "deadlines"), [("true", 3, 3), ("true", 2, 1), ("false", 3, 1)]
)
def test_each_gives_deadlines_only_to_values_that_a_node_tries_all_of(
    tmp_path, monkeypatch, each, most, deadlines
):
    plan = simulate(tmp_path, PINGS, f'Call = {{ after = "1s", each = {each} }}', explore=0).plan
    monkeypatch.setattr(timing, "MAX_COMBINATIONS", most)
    instance = spectrace.bind(PINGS)
    schedule = timing.Schedule(timing.Timing(plan, 3, None, 0), instance)
    steps = (as_step(*x) for x in outcomes(instance, next(iter(initial_states(instance)))))
    assert len({schedule._identify(x) for x in steps if x.action == "Call"}) == deadlines


def test_a_timer_expires_again_only_after_its_time(tmp_path):
    text = """protocol race
single process Clock
    var ticks: 0..2 = 0
    var rang: bool = false
    action Tick
        require ticks < 2
        ticks += 1
    action Ring
        require not rang
        rang := true
invariant Early: ticks == 2 implies rang
terminal: true
"""
    run = simulate(tmp_path, text, 'Tick = "1s"\nRing = "1.5s"', explore=2)
    assert run.exit == 0 and run.outcome.exploration.dismissed == {"Early": BY_TIMERS}


def test_timers_for_different_values_run_at_the_same_time(tmp_path):
    text = """protocol race
single process Clock
    var done: set[0..1] = {}
    var rang: bool = false
    action Finish(n: 0..1)
        require n not in done
        done += {n}
    action Ring
        require not rang
        rang := true
invariant Early: len(done) == 2 implies rang
terminal: true
"""
    timers = 'Finish = { after = "1s..1000s", per = "n" }\nRing = "1.5s"'
    assert simulate(tmp_path, text, timers, explore=2).property == "Early"


def test_a_forgery_is_searched_for_hangs_without_a_terminal(tmp_path):
    text = """protocol jam
sort Sensor
message Jam
process Sensor
    action Warn
        require false
        send Jam
single process Radio
    var jammed: bool = false
    var hums: bool = false
    on Jam
        jammed := true
    fair action Hum
        hums := not hums
liveness Free: always eventually not jammed
instance one: Sensor = 1, fault byzantine(Sensor) <= 1
"""
    assert simulate(tmp_path, text, "", explore=20).property == "Free"


RADIO = """protocol radio
param jams: bool = true
sort Sensor
message Jam
process Sensor
    action Warn
        require false
        send Jam
single process Radio
    var jammed: bool = false
    var on_air: bool = false
    var hums: bool = false
    on Jam
        jammed := jams
    fair action Hum
        hums := not hums
    action Start
        require not jammed and not on_air
        on_air := true
liveness Airs: eventually on_air
instance one: Sensor = 1, fault byzantine(Sensor) <= 1
"""


@pytest.mark.parametrize(("jams", "exit"), [(True, 13), (False, 0)])
def test_a_forgery_may_make_a_hang_last_that_a_timer_would_end(tmp_path, jams, exit):
    run = simulate(tmp_path, RADIO, 'Start = "50ms"', sizes={"jams": jams}, explore=2)
    assert "Airs" in run.outcome.exploration.dismissed and run.exit == exit


# In the following tests, a stand-in for the checker's walks finds what the test wants.

PANIC_NEVER_COMES = 'Tick = "50ms"\nPanic = { after = "2s", resets = "Tick" }'
LATE_PANIC = 'Tick = "never"\nPanic = "1000s"'


def find_alarm(instance, is_forged):
    """A shortest trace to an alarm, which either a forgery or a panic causes."""
    start = next(iter(initial_states(instance)))
    paths = [()]
    for path in paths:
        for action, outcome in outcomes(instance, path[-1].state if path else start):
            is_other_cause = action.name == "Panic" if is_forged else action.kind == "byzantine"
            if outcome.state and not is_other_cause and action.name != "Tick":
                paths.append((*path, as_step(action, outcome)))
                if outcome.state["heard"]:
                    return Trace(start, paths[-1])
    raise AssertionError("there is no alarm")


@pytest.fixture
def walks(monkeypatch):
    """It lists the walks with forgeries, and `findings` are what their runs return in turn."""
    walks = SimpleNamespace(dismissed={}, findings=[], begun=[], weights=[], ignored=[])

    class Swarm:
        hunt = SimpleNamespace(tally=SimpleNamespace(walks=1, steps=1))
        set_weights, ignore = walks.weights.append, walks.ignored.append

        def __init__(self, instance, seed, work, may_hang, *_):
            self.instance, self.work = instance, work
            walks.begun.append(([x.name for x in instance.temporal], may_hang))

        def run(self):
            return walks.findings.pop(0)(self.instance) if walks.findings else Result(Verdict.HOLDS)

    def search(explorer, *_):
        explorer.summary.dismissed |= walks.dismissed

    monkeypatch.setattr(exploration, "CountedSwarm", Swarm)
    monkeypatch.setattr(exploration.Explorer, "_search", search)
    monkeypatch.setattr(exploration.Explorer, "_play_short_runs", lambda _: None)
    return walks


def alarm(is_forged, verdict=Verdict.VIOLATED, **more):
    name = "Quiet" if verdict is Verdict.VIOLATED else None
    return lambda x: Result(verdict, property=name, trace=find_alarm(x, is_forged), **more)


def list_doubts(run):
    return [x.reason for x in run.gaps if x.subject == "--explore"]


@pytest.mark.parametrize(
    ("dismissed", "is_forged", "timers", "exit"),
    [
        (None, False, PANIC_NEVER_COMES, 12),
        (BY_TIMERS, False, PANIC_NEVER_COMES, 0),
        (BY_TIMERS, True, PANIC_NEVER_COMES, 12),
        ("the sizes rule it out", True, PANIC_NEVER_COMES, 12),
        ("the sizes rule it out", False, LATE_PANIC, 0),
        (BY_TIMERS, False, LATE_PANIC, 12),
    ],
    ids=[
        "nothing was dismissed",
        "the timers rule it out again",
        "a forgery fits the timers",
        "a forgery is new",
        "the sizes rule it out again",
        "another trace fits the timers",
    ],
)
def test_a_counterexample_stands_unless_the_same_reason_dismisses_it(
    tmp_path, walks, dismissed, is_forged, timers, exit
):
    walks.dismissed = {"Quiet": dismissed} if dismissed else {}
    walks.findings = [alarm(is_forged)]
    assert simulate(tmp_path, ALARM, timers, explore=1).exit == exit


@pytest.mark.parametrize(("count", "gives_up"), [(5, False), (6, True)])
def test_walks_that_give_up_on_a_property_leave_a_gap(tmp_path, walks, count, gives_up):
    walks.dismissed, walks.findings = {"Quiet": BY_TIMERS}, [alarm(False)] * count
    run = simulate(tmp_path, ALARM, PANIC_NEVER_COMES, explore=1)
    assert list_doubts(run) == ["the walks with forgeries have given up on Quiet"] * gives_up
    assert (run.exit, walks.ignored) == (20 * gives_up, ["Quiet"] * gives_up)
    seldom = exploration.SELDOM
    assert [x["Panic"] for x in walks.weights[1:5]] == [seldom, seldom, 0, 0]


def test_walks_end_at_an_error_that_they_give_up_on(tmp_path, walks):
    walks.dismissed = {"evaluation error": BY_TIMERS}
    walks.findings = [alarm(False, Verdict.SPEC_FAULT)] * 7
    run = simulate(tmp_path, ALARM, PANIC_NEVER_COMES, explore=1)
    assert list_doubts(run) == ["the walks with forgeries have given up on evaluation error"]
    assert (len(walks.findings), walks.ignored) == (1, [])


def test_a_deadlock_that_the_timers_rule_out_again_is_no_failure(tmp_path, walks):
    walks.dismissed, walks.findings = {"deadlock": BY_TIMERS}, [alarm(False, Verdict.DEADLOCK)]
    assert simulate(tmp_path, ALARM, PANIC_NEVER_COMES, explore=1).exit == 0


def test_a_failure_of_the_nodes_comes_before_one_that_only_the_checker_has(tmp_path):
    run = simulate(tmp_path, ALARM, 'Panic = "1s"', explore=0)
    run.outcome.exploration.unplayed = object()
    assert adopt_unplayed(run) is run and run.property == "Quiet"


@pytest.mark.parametrize("verdict", [Verdict.VIOLATED, Verdict.SPEC_FAULT])
def test_only_an_error_is_fitted_to_the_timers_with_its_failing_step(
    tmp_path, monkeypatch, walks, verdict
):
    fitted = []
    monkeypatch.setattr(exploration.Schedule, "fit", lambda _, trace: fitted.append(trace))
    failing = "    action Burst\n        require 1 // (1 - len(heard)) < 0\ninvariant Quiet"
    walks.dismissed = dict.fromkeys(["Quiet", "evaluation error"], BY_TIMERS)
    walks.findings = [alarm(True, verdict)]
    simulate(tmp_path, ALARM.replace("invariant Quiet", failing), PANIC_NEVER_COMES, explore=1)
    assert [x.steps[-1].action == "Burst" for x in fitted] == [verdict is Verdict.SPEC_FAULT]


def test_a_counterexample_that_cannot_be_fitted_to_the_timers_is_a_gap(
    tmp_path, monkeypatch, walks
):
    monkeypatch.setattr(exploration.Schedule, "fit", lambda *_: None)
    walks.dismissed, walks.findings = {"Quiet": BY_TIMERS}, [alarm(True)]
    run = simulate(tmp_path, ALARM, PANIC_NEVER_COMES, explore=1)
    assert run.exit == 20 and "neither fitted" in list_doubts(run)[0]


@pytest.mark.parametrize("has_found", [False, True])
def test_walks_that_run_out_of_time_leave_a_gap(tmp_path, walks, has_found):
    stop = {"stopped_by": StopCause.TIME}
    walks.findings = [alarm(True, **stop) if has_found else lambda _: Result(Verdict.HOLDS, **stop)]
    run = simulate(tmp_path, ALARM, PANIC_NEVER_COMES, explore=1)
    assert run.exit == (12 if has_found else 20)
    assert len(run.outcome.exploration.omissions) == (not has_found)


BACK = "recoverable Back: on_air\ninstance"


@pytest.mark.parametrize(
    ("edit", "dismissed", "declared", "begun"),
    [
        (("", ""), [], [], [(["Airs"], True)]),
        (("", ""), ["Airs"], [], [([], True), (["Airs"], True)]),
        (("instance", BACK), ["Airs", "Back"], [], [(["Back"], True), (["Airs"], True)]),
        (("", ""), [], ["property Airs"], [([], True)]),
        (("", ""), [], ["deadlock stall"], [([], False)]),
        (("liveness Airs: eventually on_air", ""), [], [], [([], False)]),
    ],
    ids=["liveness", "dismissed", "recoverable", "declared", "hangs are declared", "no claim"],
)
def test_forgeries_are_searched_for_the_hangs_that_would_fail_the_run(
    tmp_path, walks, edit, dismissed, declared, begun
):
    walks.dismissed = dict.fromkeys(dismissed, BY_TIMERS)
    simulate(tmp_path, RADIO.replace(*edit), 'Start = "50ms"', explore=1, not_checked=declared)
    assert walks.begun == begun


def test_the_first_failure_with_forgeries_ends_the_search(tmp_path, walks):
    text = ALARM.replace("terminal", "liveness Rings: eventually len(heard) >= 0\nterminal")
    walks.dismissed, walks.findings = {"Rings": BY_TIMERS}, [alarm(True)]
    assert simulate(tmp_path, text, PANIC_NEVER_COMES, explore=1).exit == 12
    assert len(walks.begun) == 1


def test_assumptions_that_allow_no_larger_walks_are_a_remark(tmp_path, walks):
    text = ALARM.replace("message Fire", "assume votes == 1 or votes > 1000\nmessage Fire")
    run = simulate(tmp_path, text, '[sizes]\nvotes = "unbounded"', explore=1)
    reasons = [x.reason for x in run.not_checked if x.subject == "--explore"]
    assert reasons == ["the spec's assumptions allow no walks with more votes"]
    assert not list_doubts(run)


@pytest.mark.parametrize(
    ("claims", "name", "fails"),
    [
        ("step Mute: heard' == heard", "Mute", True),
        ("step Grows: len(heard) <= len(heard')", "Grows", False),
        ("", "Few", False),
    ],
)
def test_a_trace_with_added_steps_is_judged_by_the_named_property(claims, name, fails):
    instance = spectrace.bind(f"{ALARM}{claims}\n")
    assert still_fails(instance, find_alarm(instance, False), name) == fails


@pytest.mark.parametrize(
    ("step", "name"), [("require false", "deadlock"), ("n := 1 // n", "evaluation error")]
)
def test_a_trace_with_added_steps_may_still_end_in_a_hang_or_an_error(step, name):
    instance = spectrace.bind(f"protocol end\nvar n: 0..1 = 0\naction Go\n    {step}\n")
    assert still_fails(instance, Trace(next(iter(initial_states(instance))), ()), name)
