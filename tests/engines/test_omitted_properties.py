"""`--strict` excuses a property in one instance only if some instance really checks it."""

from random import Random

import pytest
from tiers import chunks

import spectrace

pytestmark = pytest.mark.verdict
SPEC = """protocol excused
param most: int
var n: 0..most = 0
ghost g: bool = false
ghost h: bool = false
fair action Count
    require n < most
    n += 1
    g := true
    h := true
terminal: true
invariant Positive: most > 0
"""
WRONG = [  # each is false, also at other sizes
    "invariant Wrong: n == 0 or not ({})",
    "step Wrong: n' == n or ({})",
    "liveness Wrong: eventually (n > 0 and not ({}))",
    "scenario Wrong\n    Count\n    expect not ({})",
    "scenario Wrong in last\n    Count\n    expect not ({})",
]


def draw_spec(rng):
    """A spec with one false property, and the instances that may each leave it out."""
    text = SPEC + rng.choice(WRONG).format(rng.choice(["g", "g and h", "n > 0"])) + "\n"
    passing = []
    for name in ["first", "middle", "last"][-rng.randint(1, 3) :]:
        items = rng.choice([[], ["hide g"], ["hide g"], ["hide h"], ["view n"], ["view n"]])
        if "liveness" in text and not items and rng.random() < 0.5:
            items = ["asks Wrong"]
        if passing and rng.random() < 0.4:  # it fails at once, and so decides nothing else
            items = ["most = 0", "expect violates Positive", *items]
        else:
            items = ["most = 2", *items]
            passing.append(name)
        text += f"instance {name}: {', '.join(items)}\n"
    return text, passing


def check(text, instance=None, **sizes):
    return spectrace.check(spectrace.load(text), instance, sizes=sizes, engine="python")


def is_noticed(result):
    named = {entry.subject for entry in result.not_checked if not entry.is_excused}
    return result.property == "Wrong" or "Wrong" in named


@pytest.mark.parametrize("chunk", chunks(10))
def test_some_instance_refutes_or_names_a_false_property(chunk):
    for seed in range(40 * chunk, 40 * chunk + 40):
        rng = Random(seed)
        text, names = draw_spec(rng)
        sizes = rng.choice([{}, {"most": 2}])  # which repeats the declared size
        assert any(is_noticed(check(text, name, **sizes)) for name in names), text


def test_sizes_that_no_instance_declares_excuse_no_scenario():
    assert is_noticed(check(f"{SPEC}scenario Wrong\n    expect n > 0\n", most=2))


def test_other_sizes_keep_a_scenario():
    text = f"{SPEC}instance small: most = 2\nscenario Wrong\n    expect n > 0\n"
    assert is_noticed(check(text, most=3))
