"""Timers rule out what they should, and that hides no other failure."""

from __future__ import annotations

from pathlib import Path

import pytest

import spectrace
from spectrace.core.interface.search import Trace, as_step, outcomes
from spectrace.core.interface.spec import initial_states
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
