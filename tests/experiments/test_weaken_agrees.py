"""`weaken` says of a change what `check` says of the changed text."""

import pytest

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model

pytestmark = pytest.mark.verdict
PUMP = """protocol pump
var level: 0..2 = 0
{fair}action Fill
    require level != 2
    level := min(level + 1, 2)
action Rain
    level := min(level + 1, 2)
action Drain
    require level > 0
    level := 0
{claim}
"""
MAIL = """protocol mail
message Letter
single process Sender
    var posted: bool = false
    action Post
        require not posted
        posted := true
        send Letter
single process Reader
    var read: bool = false
    on Letter
        discard read
        read := true
terminal: true
invariant Removed: read implies not sent Letter
instance i:
"""
SPECS = {
    "enabled in an invariant": PUMP.format(
        fair="", claim="def busy = enabled Fill\ninvariant P: busy != (level == 2)\ninstance i:"
    ),
    "enabled in a step property": PUMP.format(
        fair="", claim="step P: level == 0 implies not enabled Drain\ninstance i:"
    ),
    "enabled in a bound": PUMP.format(
        fair="", claim="invariant P: level < 2\ninstance i: bound enabled Fill"
    ),
    "enabled in a liveness property": PUMP.format(
        fair="fair ", claim="recoverable P: not enabled Fill\ninstance i:"
    ),
    "fairness": PUMP.format(
        fair="fair ", claim="liveness P: always eventually level > 0\ninstance i:"
    ),
    "a scenario": PUMP.format(
        fair="", claim="scenario P\n    Fill\n    expect level == 1\ninstance i:"
    ),
    "an impossible scenario": PUMP.format(
        fair="", claim="impossible scenario P\n    Drain\ninstance i:"
    ),
    "discard": MAIL,
}


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("name", SPECS)
def test_a_line_that_is_left_out(name):
    lines = SPECS[name].splitlines()
    trials = spectrace.weaken(
        load_model(Source("spec", SPECS[name])), kinds=["require", "assignment"]
    ).trials
    for trial in trials:
        at = trial.change.edit.span.line - 1
        indent = lines[at].removesuffix(lines[at].lstrip())
        changed = "\n".join([*lines[:at], indent + "require true", *lines[at + 1 :], ""])
        result = spectrace.check(load_model(Source("spec", changed)), engine="python")
        assert (trial.verdict == "noticed") == (result.verdict != "holds"), trial.change.edit
        assert result.property is None or result.property in trial.by
    assert any(trial.verdict == "noticed" for trial in trials)


def test_a_definition_is_also_changed_for_the_restart():
    text = """protocol cache
def is_full(n: 0..2) = n >= 2
single process Store
    durable size: 0..2 = 1
    var alarm: bool = false
    on restart
        alarm := is_full(size)
    action Grow
        size := 2
reachable Alarmed: alarm
instance i: fault crash(Store) <= 1
"""
    (trial,) = spectrace.weaken(load_model(Source("spec", text)), kinds=["comparison"]).trials
    assert trial.by == ["Alarmed"]
